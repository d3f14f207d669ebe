#include "message/wording_names.h"

#include "message/call_wording.h"
#include "message/layout.h"
#include "roster/people.h"
#include "rules/guest.h"
#include "text/grapheme.h"
#include "text/localize.h"
#include "text/outside.h"
#include "values/contact_address.h"

/* From the facts of a case to short texts. Three kinds of readers: who is asked to act or gets a full copy sees the whole
 * response, others see no words of the customer, and a room sees neither the customer nor how anybody is doing. */

enum {
        COMMENT_CHARACTERS = 140,
        NAME_CHARACTERS = 40,
        CUSTOMER_CHARACTERS = 120, /* a person's whole name */
        SHORT_CHARACTERS = 30, /* touchpoint, territory */
        EMAIL_CHARACTERS = 64, /* a longer one is none that anybody types */
        NOTE_CHARACTERS = 300,
        OPERATOR_NOTE_CHARACTERS = 1500,
        ID_BYTES_MAX = 40,      /* of an id in a command line */
};

#define WORDING_NAME(constant, name, meaning) name,
#define WORDING_MEANING(constant, name, meaning) meaning,
const char *const WORDING_NAMES[] = { WORDING_ROWS(WORDING_NAME) };
const char *const WORDING_MEANINGS[] = { WORDING_ROWS(WORDING_MEANING) };
const size_t WORDING_NAME_COUNT = WORDING_MAX;

typedef struct Values {
        const Facts *facts;
        const Language *language; /* the reader's */
        const Case *c;            /* NULL: none */
        Arena *arena;
        Text *texts;
        bool is_asked; /* the reader is asked to act */
} Values;

static Text say(const Values *v, const char *english)
{
        return text_from(phrase(v->language, english));
}

#define say_with(v, english, ...) phrase_with((v)->arena, (v)->language, (english), __VA_ARGS__)

static void flag_put(Values *v, int name, bool is_set)
{
        v->texts[name] = is_set ? TEXT("yes") : TEXT_NONE;
}

/* What somebody in the company wrote; for customers there is outside.h. */
static Text inside_text(const Values *v, Text text, size_t characters)
{
        return grapheme_isolate(v->arena, grapheme_excerpt(v->arena, text, characters));
}

static Text field_text(const Values *v, FieldId field)
{
        return v->facts->response ? response_text(v->facts->response, field) : TEXT_NONE;
}

static Text field_name(const Values *v, FieldId field, size_t characters)
{
        return outside_name(v->arena, field_text(v, field), characters);
}

static bool stands_for_owner(const Facts *facts)
{
        bool is_owner = facts->reader_id.data && facts->c && text_equal(facts->reader_id, facts->c->owner);
        return is_owner || facts->why == RECIPIENT_OWNER || facts->why == RECIPIENT_DELEGATE;
}

bool wording_asks_to_act(const Facts *facts)
{
        if (facts->is_shared || facts->is_restricted || facts->why == RECIPIENT_CHANNEL)
                return false;
        if (stands_for_owner(facts))
                return true;
        if (facts->is_full_copy || is_alert_copy(facts->message, facts->why) || facts->why == RECIPIENT_INFORM)
                return false;
        return facts->why == RECIPIENT_CATCH_ALL || message_has(facts->message, KIND_ASKS_ANY_RECIPIENT);
}

bool wording_shows_response(const Facts *facts)
{
        return facts->is_full_copy || wording_asks_to_act(facts);
}

/* --- times --- */

static const char *const DAYS[] = { PHRASE("Mon"), PHRASE("Tue"), PHRASE("Wed"), PHRASE("Thu"),
                                    PHRASE("Fri"), PHRASE("Sat"), PHRASE("Sun") };

Text wording_zone(Arena *arena, const Zone *zone)
{
        if (!text_starts(zone->name, TEXT("Etc/")))
                return zone->name;
        /* These zones are fixed offsets, and their names have the opposite sign: Etc/GMT-2 is two hours ahead of UTC. */
        const int hours = zone->changes[0].offset_seconds / 3600;
        return hours == 0 ? TEXT("UTC") : arena_textf(arena, "UTC%+d", hours);
}

Text wording_date(Arena *arena, const Language *language, Civil at)
{
        return localize_day(at.month, at.day, language, arena);
}

Text wording_full_date(Arena *arena, const Language *language, int64_t day)
{
        const Civil at = civil_from_days(day);
        return arena_join(arena, wording_date(arena, language, at), arena_textf(arena, " %d", at.year));
}

Text wording_day(Arena *arena, const Reader *reader, WallTime t)
{
        Civil at = zone_local(reader->zone, t);
        return arena_join(arena, text_from(phrase(reader->language, DAYS[(int)at.weekday])), TEXT(" "),
                          wording_date(arena, reader->language, at));
}

static const struct {
        const char *weekday, *dated;
        const char *near[3]; /* yesterday, today, tomorrow; NULL: like any other day */
} TIME_PATTERNS[] = {
        [DAY_NAMED] = { PHRASE("%day% %time%"), PHRASE("%day% %date% %time%"), { NULL, "%time%", NULL } },
        [DAY_TOMORROW] = { PHRASE("%day% %time%"), PHRASE("%day% %date% %time%"), { NULL, "%time%", PHRASE("tomorrow %time%") } },
        [DAY_NEAR] = { PHRASE("%day% %time%"), PHRASE("%day% %date% %time%"),
                       { PHRASE("yesterday %time%"), PHRASE("today %time%"), PHRASE("tomorrow %time%") } },
        [DAY_NEAR_AT] = { PHRASE("%day% at %time%"), PHRASE("%day% %date% at %time%"),
                          { PHRASE("yesterday at %time%"), PHRASE("today at %time%"), PHRASE("tomorrow at %time%") } },
        [DAY_NEAR_LAST] = { PHRASE("%time% on %day%"), PHRASE("%time% on %day% %date%"),
                            { PHRASE("%time% yesterday"), PHRASE("%time% today"), PHRASE("%time% tomorrow") } },
        [DAY_NAMED_AT] = { PHRASE("on %day% at %time%"), PHRASE("on %day% %date% at %time%"), { NULL, PHRASE("at %time%"), NULL } },
};

Text wording_time(Arena *arena, const Reader *reader, WallTime now, WallTime t, WordingDay day)
{
        enum {
                NAME_IS_ENOUGH = 6,
                YEAR_IS_CLEAR = 300
        };
        if (!wall_is_set(t) || t.us == WALL_NEVER.us)
                return TEXT_NONE;
        const Zone *zone = reader->zone ? reader->zone : &ZONE_UTC;
        Civil at = zone_local(zone, t), today = zone_local(zone, now);
        int64_t ahead = civil_days(at.year, at.month, at.day) - civil_days(today.year, today.month, today.day);
        int64_t distance = ahead < 0 ? -ahead : ahead;
        Text time = arena_textf(arena, "%02d:%02d%s", at.hour, at.minute, reader->zone ? "" : " UTC");
        Text name = text_from(phrase(reader->language, DAYS[(int)at.weekday]));
        if (distance <= 1 && TIME_PATTERNS[day].near[ahead + 1])
                return phrase_with(arena, reader->language, TIME_PATTERNS[day].near[ahead + 1], { "time", time });
        if (distance <= NAME_IS_ENOUGH && (ahead > 0 || !reader->dates_past))
                return phrase_with(arena, reader->language, TIME_PATTERNS[day].weekday, { "day", name }, { "time", time });
        Text date = wording_date(arena, reader->language, at);
        if (distance > YEAR_IS_CLEAR)
                date = arena_textf(arena, TEXT_F " %d", TEXT_ARG(date), (int)at.year);
        return phrase_with(arena, reader->language, TIME_PATTERNS[day].dated, { "day", name }, { "date", date },
                           { "time", time });
}

static Text overdue_mark(const Language *language, WallTime now, WallTime deadline)
{
        return wall_is_set(deadline) && !wall_before(now, deadline) ? text_from(phrase(language, OVERDUE_MARK)) : TEXT_NONE;
}

Text wording_deadline(Arena *arena, const Reader *reader, WallTime now, WallTime t)
{
        const Text time = wording_time(arena, reader, now, t, DAY_NAMED), mark = overdue_mark(reader->language, now, t);
        return mark.data ? arena_join(arena, time, TEXT(" "), mark) : time;
}

static Text time_text(const Values *v, WallTime t, WordingDay day)
{
        /* These two messages have no tense that tells last Tuesday from the next. */
        const bool is_tenseless = v->facts->message == MESSAGE_COMMITMENT || v->facts->message == MESSAGE_APPOINTMENT;
        /* Nor should a contact last Friday stand beside a deadline next Friday. */
        const bool has_both = v->facts->has_full_layout && wall_before(v->facts->now, v->c->resolve_by);
        const Reader reader = { v->facts->reader_zone, v->language, v->facts->dates_past || is_tenseless || has_both };
        return wording_time(v->arena, &reader, v->facts->now, t, day);
}

static Text say_count(const Values *v, const char *one, const char *many, int64_t n)
{
        return localize_count(one, many, n, v->language, v->arena);
}

/* "first, more", or what there is of them. */
static Text say_both(const Values *v, Text one, Text other)
{
        if (!one.data || !other.data)
                return one.data ? one : other;
        return say_with(v, PHRASE("%first%, %more%"), { "first", one }, { "more", other });
}

/* One or two units, the second only if there is something of it. */
static Text span_words(const Values *v, int64_t minutes)
{
        static const struct {
                int64_t minutes;
                const char *one, *many;
        } UNITS[] = { { 1440, PHRASES("%n% day", "%n% days") },
                      { 60, PHRASES("%n% h", "%n% h") },
                      { 1, PHRASES("%n% min", "%n% min") } };
        Text words = TEXT_NONE;
        size_t first = minutes >= 1440 ? 0 : minutes >= 60 ? 1 : 2;
        for (size_t i = first; i < MIN_OF(first + 2, COUNT_OF(UNITS)); i++) {
                int64_t n = minutes / UNITS[i].minutes;
                minutes %= UNITS[i].minutes;
                if (n == 0 && i > first)
                        continue;
                Text unit = say_count(v, UNITS[i].one, UNITS[i].many, n);
                words = words.data ? say_with(v, PHRASE("%first% %more%"), { "first", words }, { "more", unit }) : unit;
        }
        return words;
}

/* As people say it: "2 h" and not "1 h 59 min", as a message may come a moment after its time. */
static Text span_rounded(const Values *v, Span span)
{
        int64_t five_minutes = 5 * SPAN_MINUTE.us;
        int64_t unit = span.us < SPAN_HOUR.us       ? SPAN_MINUTE.us
                       : span.us < 4 * SPAN_HOUR.us ? five_minutes
                       : span.us < 3 * SPAN_DAY.us  ? SPAN_HOUR.us
                                                    : SPAN_DAY.us;
        int64_t rounded = (span.us + unit / 2) / unit * unit;
        return span_words(v, MAX_OF(rounded, SPAN_MINUTE.us) / SPAN_MINUTE.us);
}

static void call_progress_put(Values *v, CallProgress progress)
{
        const Reader reader = { v->facts->reader_zone, v->language, v->facts->dates_past };
        v->texts[WORDING_APPOINTMENT_RESULT] = call_wording_appointment(v->c, &reader, v->facts->now, v->arena);
        flag_put(v, WORDING_DEADLINE_MET, progress.is_deadline_met);
        flag_put(v, WORDING_NOT_TRIED, progress.stage == CALL_NOT_TRIED && !v->facts->occasion.attempts.has_owner_note);
        flag_put(v, WORDING_NOT_REACHED, progress.stage == CALL_NOT_REACHED);
        flag_put(v, WORDING_NO_RESULT, progress.stage == CALL_APPOINTMENT_UNRECORDED);
        flag_put(v, WORDING_CANCELLED, progress.stage == CALL_APPOINTMENT_CANCELLED);
}

static void promise_put(Values *v)
{
        const CallProgress progress = call_progress(v->c, v->facts->now);
        call_progress_put(v, progress);
        if (progress.stage == CALL_APPOINTMENT_AHEAD) {
                v->texts[WORDING_BY] = time_text(v, progress.appointment_at, DAY_NAMED_AT);
                return;
        }
        const WallTime due_at = v->c->window_ends_at;
        Text end = time_text(v, due_at, DAY_NAMED);
        if (!end.data)
                return;
        if (!wall_before(v->facts->now, due_at)) {
                v->texts[WORDING_ENDED] = end;
                v->texts[WORDING_BY] = say(v, PHRASE("as soon as you can"));
                return;
        }
        v->texts[WORDING_ENDS] = end;
        v->texts[WORDING_BY] = say_with(v, PHRASE("by %time%"), { "time", end });
        v->texts[WORDING_LEFT] = span_rounded(v, wall_since(due_at, v->facts->now));
}

static void times_put(Values *v)
{
        promise_put(v);
        v->texts[WORDING_SINCE] = time_text(v, v->c->submitted_at, DAY_NAMED);
        v->texts[WORDING_NEXT] = time_text(v, v->facts->next_at, DAY_TOMORROW);
        v->texts[WORDING_REACHED] = time_text(v, v->c->contacted_at, DAY_NAMED);
        v->texts[WORDING_REACHED_AT] = time_text(v, v->c->contacted_at, DAY_NAMED_AT);
        /* This message also names the day of the contact, which a bare time would seem to share. */
        const Zone *zone = v->facts->reader_zone ?: &ZONE_UTC;
        const bool says_today = v->facts->message == MESSAGE_UNRESOLVED &&
                                zone_day(zone, v->c->resolve_by) == zone_day(zone, v->facts->now);
        v->texts[WORDING_RESOLVE_BY] = time_text(v, v->c->resolve_by, says_today ? DAY_NEAR_LAST : DAY_NAMED);
        const FollowUp *f = v->facts->follow_up;
        const bool has_own_deadline = f && (f->kind == FOLLOW_UP_COMMITMENT || f->kind == FOLLOW_UP_REPLY);
        v->texts[WORDING_OVERDUE] = overdue_mark(v->language, v->facts->now, has_own_deadline ? f->due_at : v->c->resolve_by);
        if (wall_is_set(v->c->silenced_until) && v->c->silence == 0)
                v->texts[WORDING_SILENCED] = say_with(v, PHRASE("Notifications for this case were paused until %time%."),
                                                      { "time", time_text(v, v->c->silenced_until, DAY_NAMED) });
}

/* --- the customer --- */

static Text spaced(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < text.len; i++)
                buffer_put_char(&b, text.data[i] == '_' ? ' ' : text.data[i]);
        return buffer_text(&b);
}

static Text touchpoint_text(const Values *v)
{
        Text text = arena_text(v->arena, grapheme_excerpt(v->arena, field_text(v, FIELD_TOUCHPOINT), SHORT_CHARACTERS));
        if (text_starts(text, TEXT("after ")))
                text = text_from_offset(text, strlen("after "));
        Buffer b = buffer_in(v->arena);
        buffer_put(&b, spaced(text, v->arena));
        /* "Installation" stands in a sentence now, "NPS" stays. */
        if (!v->language && b.len > 1 && b.data[0] >= 'A' && b.data[0] <= 'Z' && b.data[1] >= 'a' && b.data[1] <= 'z')
                b.data[0] = (char)(b.data[0] + ('a' - 'A'));
        return outside_name(v->arena, buffer_text(&b), SHORT_CHARACTERS);
}

static Text number_text(const Values *v, double number)
{
        return arena_textf(v->arena, "%.6g", number);
}

static Text score_of(const Values *v, FieldId field)
{
        const Response *response = v->facts->response;
        const Value *value = response_value(v->facts->response, field);
        const FieldPlace *place = response->source ? response->source->place_of[field] : NULL;
        double from = 0, to = field == FIELD_NPS ? 10 : 0; /* only the NPS has the same scale everywhere */
        if (place && place->has_scale) {
                from = place->scale_min;
                to = place->scale_max;
        }
        if (to <= from)
                return say_with(v, PHRASE("score %n%"), { "n", number_text(v, value->number) });
        if (from < 0 || from > 1)
                return say_with(v, PHRASE("%n% on a scale of %from% to %to%"), { "n", number_text(v, value->number) },
                                { "from", number_text(v, from) }, { "to", number_text(v, to) });
        return say_with(v, PHRASE("%n% of %to%"), { "n", number_text(v, value->number) }, { "to", number_text(v, to) });
}

/* "0 of 1" is our coding of a choice such as good or bad; the customer saw its label. */
static Text choice_text(const Values *v, FieldId field, Text score)
{
        const FieldPlace *place = v->facts->response->source ? v->facts->response->source->place_of[field] : NULL;
        Text labels = TEXT_NONE;
        for (size_t i = 0; place && place->scale_max - place->scale_min == 1 && !place->is_reversed && i < place->label_count; i++)
                if (place->labels[i].number == response_value(v->facts->response, field)->number)
                        labels = arena_join(v->arena, labels, labels.data ? TEXT(" / ") : TEXT(""), place->labels[i].label);
        return labels.data ? inside_text(v, labels, NAME_CHARACTERS) : score;
}

static const char *const QUESTIONS[FIELDS_MAX] = { [FIELD_NPS] = PHRASE("Likelihood to recommend: %score%"),
                                                   [FIELD_CSAT] = PHRASE("Satisfaction: %score%"),
                                                   [FIELD_CES] = PHRASE("Customer effort: %score%") };

static bool has_label(const Response *r, FieldId field)
{
        return r->source && r->source->place_of[field] && r->source->place_of[field]->label.len > 0;
}

/* Bit n: field n is a score that the customer has given. The company's own scores with a label are details. */
static uint64_t scores_given(Response *r)
{
        uint64_t scores = 0;
        for (FieldId field = 0; r && field < FIELDS_MAX; field++) {
                const FieldPlace *place = r->source ? r->source->place_of[field] : NULL;
                if ((QUESTIONS[field] || (place && place->has_scale && !has_label(r, field))) && response_value(r, field)->type == VALUE_NUMBER)
                        scores |= UINT64_C(1) << field;
        }
        return scores;
}

/* The first score that makes the deciding rule true by itself, or else that the rule reads, or else the first. */
static FieldId score_leading(const Facts *facts, uint64_t scores, Arena *arena)
{
        Verdict verdict;
        if (!facts->rules || __builtin_popcountll(scores) == 1)
                return (FieldId)__builtin_ctzll(scores);
        Response r = *facts->response; /* see rules_words() */
        r.arena = arena;
        r.folded = NULL;
        rules_judge(facts->rules, &r, arena, &verdict);
        const uint64_t read = verdict.rule ? scores & expr_reads(verdict.rule->when) : 0;
        for (uint64_t rest = read; rest != 0; rest &= rest - 1) {
                const FieldId field = (FieldId)__builtin_ctzll(rest);
                Response alone = r;
                for (FieldId other = 0; other < FIELDS_MAX; other++)
                        if (other != field && read >> other & 1)
                                alone.values[other] = (Value){ VALUE_UNKNOWN };
                if (expr_eval(verdict.rule->when, &alone, arena) == TRUTH_TRUE)
                        return field;
        }
        return (FieldId)__builtin_ctzll(read ?: scores);
}

static Text rating_of(const Values *v, FieldId field)
{
        const Text score = choice_text(v, field, score_of(v, field));
        if (QUESTIONS[field])
                return say_with(v, QUESTIONS[field], { "score", score });
        const Text name = spaced(v->facts->response->fields->fields[field].name, v->arena);
        return say_with(v, PHRASE("%label%: %value%"), { "label", arena_capital(v->arena, name) }, { "value", score });
}

Text wording_score(Arena *arena, const Language *language, const RuleSet *rules, Response *response)
{
        const Facts facts = { .response = response, .rules = rules };
        const uint64_t scores = scores_given(response);
        return scores ? score_of(&(Values){ &facts, language, .arena = arena }, score_leading(&facts, scores, arena)) : TEXT_NONE;
}

TextList wording_other_scores(const Facts *facts, Arena *arena)
{
        const Values v = { facts, facts->language, .arena = arena };
        const uint64_t scores = facts->is_shared ? 0 : scores_given(facts->response);
        if (__builtin_popcountll(scores) < 2)
                return (TextList){ 0 };
        const FieldId leading = score_leading(facts, scores, arena);
        TextList others = { arena_array(arena, Text, FIELDS_MAX) };
        for (FieldId field = 0; field < FIELDS_MAX; field++)
                if (scores >> field & 1 && field != leading && !has_label(facts->response, field))
                        others.texts[others.count++] = rating_of(&v, field);
        return others;
}

static Text wish_text(const Values *v)
{
        const Value *wish = v->facts->response ? response_value(v->facts->response, FIELD_CONTACT_ME) : NULL;
        if (!wish || wish->type != VALUE_FLAG)
                return TEXT_NONE;
        return say(v, wish->flag ? PHRASE("asked for a call") : PHRASE("asked not to be contacted"));
}

/* "2 of 10, after installation, asks for a call", or what there is of it. */
static Text answer_text(const Values *v, Text score, Text touchpoint)
{
        Text after = touchpoint.data ? say_with(v, PHRASE("after %what%"), { "what", touchpoint }) : TEXT_NONE;
        Text answer = say_both(v, say_both(v, score, after), wish_text(v));
        return score.data || !answer.data ? answer : arena_capital(v->arena, answer);
}

/* An id that nobody reads as anything else, neither people nor a shell. */
static bool id_is_plain(Text id)
{
        return id.len > 0 && id.len <= ID_BYTES_MAX && !strchr("-._@+:", id.data[0]) && text_is_word(id, "-._@+:");
}

/* A value and, in the row behind it, the same at the start of a sentence: words of ours get a capital there. */
static void subject_put(Values *v, int value, const char *words, Text name)
{
        v->texts[value] = words ? say_with(v, words, { "name", name }) : name;
        v->texts[value + 1] = words ? arena_capital(v->arena, v->texts[value]) : name;
}

static void customer_put(Values *v)
{
        Text name = field_name(v, FIELD_NAME, CUSTOMER_CHARACTERS);
        Text id = v->c ? v->c->customer : field_text(v, FIELD_CUSTOMER);
        if (v->facts->is_shared)
                name = id = TEXT_NONE;
        if (text_starts(id, TEXT(GUEST_ID_PREFIX))) /* It means nothing to a rep. */
                id = TEXT_NONE;
        if (!id_is_plain(id))
                id = outside_name(v->arena, id, SHORT_CHARACTERS);
        if (v->c && v->c->unit.data)
                name = inside_text(v, v->c->unit, NAME_CHARACTERS);
        if (name.data)
                subject_put(v, WORDING_CUSTOMER, NULL, name);
        else
                subject_put(v, WORDING_CUSTOMER, id.data ? PHRASE("customer %name%") : PHRASE("a customer"), id);
        for (int i = WORDING_CUSTOMER; i <= WORDING_CUSTOMER_FIRST && v->c && v->c->is_drill; i++)
                v->texts[i] = arena_join(v->arena, TEXT(DRILL_MARK), v->texts[i]);
}

/* Explains an alert whose score is good or missing. It would be pointless to repeat most of a short comment. */
static Text flagged_for_text(const Values *v)
{
        const Text comment = field_text(v, FIELD_COMMENT);
        const TextList words = v->facts->words;
        if (words.count == 1 && comment.len <= COMMENT_CHARACTERS && words.texts[0].len * 2 > comment.len)
                return TEXT_NONE;
        Text list = TEXT_NONE;
        for (size_t i = 0; i < words.count; i++)
                list = say_both(v, list, outside_words(v->arena, words.texts[i], COMMENT_CHARACTERS));
        return list.data ? say_with(v, PHRASE("Flagged for: %words%"), { "words", list }) : TEXT_NONE;
}

static bool is_manual(const Values *v)
{
        return v->facts->response && v->facts->response->source && source_is_manual(v->facts->response->source->name);
}

/* Stands in for the score, so that every template says where the complaint comes from. */
static Text entered_by_text(const Values *v)
{
        const Response *r = v->facts->response;
        const Roster *roster = r->fields->roster;
        const Person *person = roster && r->entered_by.data ? roster_person_last(roster, r->entered_by, v->facts->now) : NULL;
        return person ? say_with(v, PHRASE("Complaint entered by %who%"),
                                 { "who", inside_text(v, party_name((Party){ .person = person }), NAME_CHARACTERS) })
                      : say(v, PHRASE("Complaint entered by staff"));
}

/* How the customer can be reached and what they wrote. */
static void contact_put(Values *v)
{
        Text email = email_normalise(field_text(v, FIELD_EMAIL), v->arena);
        v->texts[WORDING_PHONE] = outside_phone(v->arena, field_text(v, FIELD_PHONE));
        v->texts[WORDING_EMAIL] = email.len <= EMAIL_CHARACTERS ? email : TEXT_NONE;
        v->texts[WORDING_COMMENT] = outside_words(v->arena, field_text(v, FIELD_COMMENT), COMMENT_CHARACTERS);
        v->texts[WORDING_FLAGGED_FOR] = flagged_for_text(v);
        v->texts[WORDING_REACH] = v->texts[WORDING_PHONE].data ? v->texts[WORDING_PHONE]
                                  : v->texts[WORDING_EMAIL].data
                                          ? v->texts[WORDING_EMAIL]
                                  : is_manual(v) ? say(v, PHRASE("No phone number was entered."))
                                          : say(v, PHRASE("No phone number provided"));
}

static void answer_put(Values *v)
{
        const uint64_t scores = scores_given(v->facts->response);
        const FieldId leading = scores ? score_leading(v->facts, scores, v->arena) : FIELD_ID;
        v->texts[WORDING_ACCOUNT] = field_name(v, FIELD_ACCOUNT, NAME_CHARACTERS);
        v->texts[WORDING_SCORE] = scores ? score_of(v, leading) : TEXT_NONE;
        v->texts[WORDING_TOUCHPOINT] = touchpoint_text(v);
        v->texts[WORDING_ANSWER] = answer_text(v, v->texts[WORDING_SCORE], v->texts[WORDING_TOUCHPOINT]);
        v->texts[WORDING_RATING] = answer_text(v, scores ? rating_of(v, leading) : TEXT_NONE, v->texts[WORDING_TOUCHPOINT]);
        if (is_manual(v))
                v->texts[WORDING_ANSWER] = v->texts[WORDING_RATING] = entered_by_text(v);
        if (wording_shows_response(v->facts))
                contact_put(v);
}

/* --- the people --- */

static void owner_put(Values *v)
{
        Text given = v->facts->owner_name.data ? v->facts->owner_name : v->c ? v->c->owner : TEXT_NONE;
        Text name = inside_text(v, given, NAME_CHARACTERS);
        bool is_group = v->c && v->c->owner_is_group;
        subject_put(v, WORDING_OWNER,
                    !name.data ? PHRASE("the owner")
                    : is_group ? PHRASE("the group %name%")
                               : NULL,
                    name);
}

static void manager_put(Values *v)
{
        Text name = inside_text(v, v->facts->manager_name, NAME_CHARACTERS);
        subject_put(v, WORDING_MANAGER, name.data ? NULL : PHRASE("your manager"), name);
}

static bool reader_keeps_work(const Values *v)
{
        for (size_t i = 0; i < v->c->follow_ups.count; i++) {
                const FollowUp *f = &v->c->follow_ups.items[i];
                if ((f->kind == FOLLOW_UP_COMMITMENT || f->is_appointment) && text_equal(f->who, v->facts->reader_id))
                        return true;
        }
        return false;
}

static void who_put(Values *v)
{
        flag_put(v, WORDING_KEEPS_WORK, v->c && reader_keeps_work(v));
        bool has_who = v->facts->message == MESSAGE_CLAIMED || v->facts->message == MESSAGE_CONTACTED;
        Text name = has_who ? inside_text(v, v->facts->note, NAME_CHARACTERS) : TEXT_NONE;
        v->texts[WORDING_WHO] = name.data ? name : v->texts[WORDING_OWNER];
        v->texts[WORDING_WHO_FIRST] = name.data ? name : v->texts[WORDING_OWNER_FIRST];
}

static Text attempt_text(const Values *v)
{
        const Case *c = v->c;
        Text when = time_text(v, c->last_attempt_at, DAY_NAMED_AT);
        if (c->attempts < 1 || !when.data)
                return TEXT_NONE;
        const char *bounced = text_is(c->last_attempt_channel, "phone") ? PHRASE("number did not work")
                                                                        : PHRASE("message bounced");
        const char *unanswered = text_is(c->last_attempt_channel, "email")   ? PHRASE("email sent")
                                 : text_is(c->last_attempt_channel, "visit") ? PHRASE("visited but missed them")
                                                                             : PHRASE("no answer");
        Text result = say(v, text_is(c->last_attempt_result, "no-answer")     ? unanswered
                             : text_is(c->last_attempt_result, "bounced")     ? bounced
                             : text_is(c->last_attempt_result, "voicemail")   ? PHRASE("voicemail")
                             : text_is(c->last_attempt_result, "written")     ? PHRASE("message sent")
                             : text_is(c->last_attempt_result, "undelivered") ? PHRASE("message not delivered")
                                                                              : PHRASE("not contacted"));
        if (c->attempts == 1)
                return say_with(v, PHRASE("%first% %more%"), { "first", result }, { "more", when });
        return say_both(v, say_count(v, PHRASES("%n% attempt", "%n% attempts"), c->attempts),
                        say_with(v, PHRASE("latest: %result% %time%"), { "result", result }, { "time", when }));
}

Text wording_attempt(Arena *arena, const Reader *reader, WallTime now, const Case *c)
{
        const Facts facts = { .now = now, .reader_zone = reader->zone, .dates_past = reader->dates_past };
        return attempt_text(&(Values){ &facts, reader->language, c, arena });
}

Text wording_attempt_author(Arena *arena, const Facts *facts, Text attempt)
{
        const Text name = facts->occasion.attempts.latest;
        if (!attempt.data || !name.data)
                return attempt;
        return phrase_with(arena, facts->language, PHRASE("%attempt% (by %who%)"), { "attempt", attempt },
                           { "who", grapheme_isolate(arena, grapheme_excerpt(arena, name, NAME_CHARACTERS)) });
}

static void history_put(Values *v)
{
        const WallTime told_at = wall_is_set(v->facts->told_at) ? v->facts->told_at : v->c->told_at;
        Text told = time_text(v, told_at, DAY_NAMED_AT);
        Text attempt = wording_attempt_author(v->arena, v->facts, attempt_text(v)), owner = v->texts[WORDING_OWNER_FIRST];
        v->texts[WORDING_TOLD] = time_text(v, told_at, DAY_NAMED);
        v->texts[WORDING_TOLD_AT] = told;
        v->texts[WORDING_ATTEMPT] = attempt;
        if (v->c->state != CASE_OPEN && v->texts[WORDING_REACHED].data) {
                v->texts[WORDING_HISTORY] = say_with(v, PHRASE("%owner% owns this case. The customer was contacted %time%"),
                                                     { "owner", owner }, { "time", v->texts[WORDING_REACHED_AT] });
                return;
        }
        /* The ladder waits for the owner's alert: who was not told has not had it. */
        const bool is_request = v->facts->message == MESSAGE_HELP_NEEDED && v->facts->note.len > 0;
        const AttemptAuthors authors = v->facts->occasion.attempts;
        const bool is_owners_attempt = attempt.data && !authors.has_others;
        const char *words;
        if (told.data && is_owners_attempt)
                words = PHRASE("%owner% was notified %time% and tried to reach them: %attempt%");
        else if (told.data && authors.is_owner_missing)
                words = PHRASE("%owner% was notified %time% and has recorded no attempt");
        else if (told.data)
                words = PHRASE("%owner% was notified %time%");
        else if (is_owners_attempt)
                words = PHRASE("%owner% tried to reach them: %attempt%");
        else if (is_request || (attempt.data && !authors.is_owner_missing))
                words = PHRASE("%owner% owns this case");
        else
                words = PHRASE("%owner% may not have been notified yet");
        Text history = say_with(v, words, { "owner", owner }, { "time", told }, { "attempt", attempt });
        if (attempt.data && authors.has_others)
                history = say_with(v, PHRASE("%history%. Tried so far: %attempt%"), { "history", history }, { "attempt", attempt });
        v->texts[WORDING_HISTORY] = history;
}

static const char *linked_phrase(const Linked *linked, const Case *c, Text reader_id)
{
        const bool is_readers = text_equal(linked->owner, reader_id);
        const bool was_contacted = wall_is_set(linked->reached_at);
        if (!linked->is_same_customer && was_contacted)
                return is_readers ? PHRASE("You contacted someone else at this company %time% (#%number%).")
                                  : PHRASE("%who% contacted someone else at this company %time% (#%number%).");
        if (!linked->is_same_customer)
                return is_readers ? PHRASE("You also have case #%number% for someone else at this company.")
                                  : PHRASE("%who% is due to call someone else at this company (#%number%).");
        if (was_contacted)
                return is_readers ? PHRASE("You contacted this customer %time% (#%number%).")
                                  : PHRASE("%who% contacted this customer %time% (#%number%).");
        if (is_readers)
                return PHRASE("You also have case #%number% for this customer.");
        return text_equal(linked->owner, c->owner)
                       ? PHRASE("%who% also has case #%number% for this customer.")
                       : PHRASE("%who% is also due to call this customer (#%number%). Agree who will make the call.");
}

Text wording_linked(Arena *arena, const Reader *reader, Text reader_id, WallTime now, const Case *c, const Linked *linked)
{
        return phrase_with(arena, reader->language, linked_phrase(linked, c, reader_id),
                           { "who", grapheme_isolate(arena, grapheme_excerpt(arena, linked->owner_name, NAME_CHARACTERS)) },
                           { "time", wording_time(arena, reader, now, linked->reached_at, DAY_NEAR_AT) },
                           { "number", arena_textf(arena, "%lld", (long long)linked->number) });
}

/* --- how it ended --- */

const char *outcome_words(Outcome outcome)
{
        static const char *const words[OUTCOME_MAX] = {
                [OUTCOME_RECOVERED] = PHRASE("recovered"),
                [OUTCOME_PARTLY] = PHRASE("partly recovered"),
                [OUTCOME_LOST] = PHRASE("lost"),
                [OUTCOME_DECLINED] = PHRASE("no call wanted"),
                [OUTCOME_WRONG_PERSON] = PHRASE("wrong person"),
                [OUTCOME_ALREADY_HANDLED] = PHRASE("already handled"),
                [OUTCOME_DUPLICATE] = PHRASE("a duplicate"),
                [OUTCOME_NOT_A_COMPLAINT] = PHRASE("not a complaint"),
                [OUTCOME_UNREACHABLE] = PHRASE("could not be contacted"),
                [OUTCOME_WITHDRAWN] = PHRASE("the response no longer asks for a call"),
                [OUTCOME_REACHED_BEFORE] = PHRASE("contacted in another case"),
                [OUTCOME_FORGOTTEN] = PHRASE("the customer's data was erased"),
        };
        return words[outcome];
}

static void win_put(Values *v)
{
        enum {
                NAMES_CHARACTERS = 100
        };
        const Credit *credit = v->facts->credit;
        v->texts[WORDING_WIN] = v->texts[WORDING_OUTCOME];
        v->texts[WORDING_CALLER] = v->texts[WORDING_OWNER];
        if (!credit)
                return;
        v->texts[WORDING_CALLER] = credit->callers.data ? inside_text(v, credit->callers, NAMES_CHARACTERS)
                                                        : say(v, PHRASE("a colleague"));
        v->texts[WORDING_HELPERS] = inside_text(v, credit->helpers, NAMES_CHARACTERS);
        v->texts[WORDING_FIXERS] = inside_text(v, credit->departments, NAMES_CHARACTERS);
}

static void outcome_put(Values *v)
{
        /* The outcome may have been amended while the message waited. A room is told of that separately. */
        const bool shows_original = v->facts->is_shared || !v->c->outcome.data;
        Text given = v->facts->message == MESSAGE_CLOSED && v->facts->note.data && shows_original ? v->facts->note : v->c->outcome;
        Outcome outcome;
        if (!given.data || !outcome_parse(given, &outcome))
                return;
        v->texts[WORDING_OUTCOME] = say(v, outcome_words(outcome));
        flag_put(v, WORDING_LOST, outcome == OUTCOME_LOST);
        flag_put(v, WORDING_QUESTIONED, case_outcome_is_questioned(v->c));
        if (outcome == OUTCOME_RECOVERED || outcome == OUTCOME_PARTLY)
                win_put(v);
        v->texts[WORDING_CAUSE] = inside_text(v, v->c->cause, SHORT_CHARACTERS);
}

/* --- what was promised, or planned --- */

static void follow_up_put(Values *v)
{
        const FollowUp *f = v->facts->follow_up;
        bool is_theirs = v->facts->why == RECIPIENT_OWNER || v->facts->why == RECIPIENT_PERSON;
        if (!f)
                return;
        v->texts[WORDING_PROMISED] = inside_text(v, f->what, v->facts->has_full_layout ? QUOTE_CHARACTERS : NOTE_CHARACTERS);
        v->texts[WORDING_DUE] = time_text(v, f->due_at, DAY_NAMED);
        v->texts[WORDING_DUE_AT] = time_text(v, f->due_at, DAY_NAMED_AT);
        if (f->is_appointment)
                v->texts[WORDING_APPOINTMENT] = TEXT("yes");
        if (!is_theirs)
                v->texts[WORDING_KEEPER] = inside_text(v, v->facts->keeper_name, NAME_CHARACTERS);
}

/* --- command lines, or a button --- */

/* Who would act: only an id that no shell reads as something else. */
static Text command_reader(const Values *v)
{
        Text id = v->facts->reader_id;
        if (!id.data && stands_for_owner(v->facts) && !v->c->owner_is_group)
                id = v->c->owner;
        return id_is_plain(id) ? id : TEXT_NONE;
}

static Text command(const Values *v, const char *act, Text by, const char *rest)
{
        return arena_textf(v->arena, "closedloopctl %s %lld --by " TEXT_F "%s", act, (long long)v->c->number,
                           TEXT_ARG(by), rest);
}

/* Replies and buttons cannot do everything that the case page can. */
static void instructions_put(Values *v)
{
        const Text by = v->c->number > 0 && !v->facts->link.data ? command_reader(v) : TEXT_NONE;
        flag_put(v, WORDING_BY_REPLY, v->facts->takes_mail);
        if (!v->is_asked && !v->texts[WORDING_ASKS_BACK].data)
                return;
        if (v->facts->takes_mail)
                v->texts[WORDING_HOW_TO_ASSIGN] = say_with(v, PHRASE("To assign it to a colleague, reply \"%reply%\"."),
                        { "reply", say_with(v, PHRASE("%name% should call"), { "name", say(v, PHRASE("NAME")) }) });
        else if (v->facts->link.data)
                v->texts[WORDING_HOW_TO_ASSIGN] = say(v, PHRASE("Open the case to assign it to a colleague, or to record your own call."));
        else if (by.data)
                v->texts[WORDING_HOW_TO_ASSIGN] = arena_join(v->arena, say(v, PHRASE("To assign it to a colleague:")), TEXT("\n"),
                                                             command(v, "assign", by, " --to PERSON"));
        if (!by.data)
                return;
        v->texts[WORDING_AMEND_COMMAND] = command(v, "amend", by, " --outcome OUTCOME");
        v->texts[WORDING_REOPEN_COMMAND] = command(v, "reopen", by, " --note REASON");
}

static void how_to_mark_put(Values *v)
{
        const Facts *facts = v->facts;
        const Text by = command_reader(v);
        const bool is_message = facts->occasion.is_from_customer && facts->occasion.kind == EVENT_NOTE;
        const bool takes_answer = case_takes_customer_view(v->c) && case_claims_resolution(v->c);
        if (!(is_message || (facts->message == MESSAGE_UNANSWERED && takes_answer)) || (!facts->link.data && !by.data))
                return;
        if (!takes_answer && facts->link.data) {
                v->texts[WORDING_HOW_TO_MARK] = say(v, PHRASE("If the customer has asked us to stop sending messages, record this in the case."));
                return;
        }
        if (!takes_answer) {
                v->texts[WORDING_HOW_TO_MARK] = arena_join(v->arena, say(v, PHRASE("If the customer has asked us to stop sending messages, record this:")),
                                                           TEXT("\n"), command(v, "mark", by, " --as stop"));
                return;
        }
        const Text question = say(v, PHRASE("Is the customer saying yes (resolved), no (not resolved), stop (no more messages), or that they are leaving?"));
        const Text commands = arena_join(v->arena, command(v, "mark", by, " --as ANSWER"), TEXT("\n"),
                                         command(v, "amend", by, " --outcome lost"));
        const Text how = !facts->link.data ? arena_join(v->arena, say(v, PHRASE("If so, record it:")), TEXT("\n"), commands)
                                           : say(v, PHRASE("If so, open the case and record it."));
        v->texts[WORDING_HOW_TO_MARK] = arena_join(v->arena, question, TEXT(" "), how);
}

static void commands_put(Values *v)
{
        bool has_button = v->facts->link.data || v->facts->takes_replies;
        if (has_button)
                v->texts[WORDING_BUTTON] = TEXT("yes");
        if (v->facts->is_mail)
                v->texts[WORDING_BY_MAIL] = TEXT("yes");
        if (v->c->number <= 0 || has_button)
                return;
        v->texts[WORDING_CASE_COMMAND] = arena_textf(v->arena, "closedloopctl case %lld", (long long)v->c->number);
        Text by = command_reader(v);
        if (!v->is_asked || !by.data)
                return;
        v->texts[WORDING_CONTACT_COMMAND] = command(v, "contact", by, "");
        v->texts[WORDING_ATTEMPT_COMMAND] = command(v, "attempt", by, "");
        v->texts[WORDING_ASSIGN_COMMAND] = command(v, "assign", by, " --to PERSON");
        v->texts[WORDING_CLOSE_COMMAND] = command(v, "close", by, " --outcome recovered");
        if (v->facts->follow_up)
                v->texts[WORDING_KEPT_COMMAND] = command(
                        v, "kept", by, arena_textf(v->arena, " --event %d", (int)v->facts->follow_up->number).data);
        if (v->c->owner_is_group)
                v->texts[WORDING_CLAIM_COMMAND] = command(v, "claim", by, "");
}

/* --- all of it --- */

static Text value_text(const Values *v, bool is_for_programs)
{
        const Notation notation = { v->language, v->facts->currency, is_for_programs };
        const Text amount = localize_money(v->c->measure.value.number, MONEY_WHOLE, &notation, v->arena);
        const bool is_turned = language_is_from_right(v->language); /* its groups of digits would change places */
        return arena_textf(v->arena, "%s %s" TEXT_F "%s", say(v, PHRASE("Account value:")).data,
                           is_turned ? "\u2066" : "", TEXT_ARG(amount), is_turned ? "\u2069" : "");
}

static void urgency_put(Values *v)
{
        v->texts[WORDING_SEVERITY] = say(v, severity_text(v->c->severity));
        if (v->c->severity >= SEVERITY_HIGH)
                v->texts[WORDING_SEVERE] = arena_capital(v->arena, v->texts[WORDING_SEVERITY]);
        if (!wording_shows_response(v->facts) || !v->c->measure.value.is_known)
                return;
        v->texts[WORDING_VALUE] = value_text(v, true);
        v->texts[WORDING_ACCOUNT_VALUE] = value_text(v, false);
}

static void case_put(Values *v)
{
        if (v->c->number > 0)
                v->texts[WORDING_NUMBER] = arena_textf(v->arena, "%lld", (long long)v->c->number);
        Text territory = v->c->territory.data ? v->c->territory : field_text(v, FIELD_TERRITORY);
        v->texts[WORDING_TERRITORY] = outside_name(v->arena, territory, SHORT_CHARACTERS);
        times_put(v);
        outcome_put(v);
        follow_up_put(v);
        commands_put(v);
        instructions_put(v);
        how_to_mark_put(v);
        urgency_put(v);
        v->texts[WORDING_RULE] = inside_text(v, v->c->rule, NAME_CHARACTERS);
        history_put(v);
        if (v->facts->linked)
                v->texts[WORDING_LINKED] = wording_linked(v->arena, &(Reader){ v->facts->reader_zone, v->language },
                                                          v->facts->reader_id, v->facts->now, v->c, v->facts->linked);
}

/* What a room may hear: of a promise while it runs, never that one has passed. */
static const bool IS_FOR_ROOMS[WORDING_MAX] = {
        [WORDING_NUMBER] = true,    [WORDING_CUSTOMER] = true,    [WORDING_CUSTOMER_FIRST] = true,
        [WORDING_TERRITORY] = true, [WORDING_BY] = true,          [WORDING_ENDS] = true,
        [WORDING_OWNER] = true,     [WORDING_OWNER_FIRST] = true, [WORDING_WHO] = true,
        [WORDING_WHO_FIRST] = true, [WORDING_WIN] = true,         [WORDING_TO_GROUP] = true,
        [WORDING_HELD] = true,      [WORDING_OF_ALERTS] = true,   [WORDING_OF_UPDATES] = true,
        [WORDING_COUNT] = true,     [WORDING_CALLER] = true,      [WORDING_HELPERS] = true,
        [WORDING_FIXERS] = true,    [WORDING_SINGLE] = true,
};

static void occasion_put(Values *v)
{
        const Occasion *occasion = &v->facts->occasion;
        const Text note = v->facts->note;
        v->texts[WORDING_AUTHOR] = inside_text(v, occasion->author, NAME_CHARACTERS);
        flag_put(v, WORDING_FROM_CUSTOMER, occasion->is_from_customer);
        flag_put(v, WORDING_CUSTOMER_YES, occasion->is_from_customer && occasion->kind == EVENT_CONFIRM);
        flag_put(v, WORDING_CUSTOMER_NO, occasion->is_from_customer && occasion->kind == EVENT_REJECT);
        flag_put(v, WORDING_ASKS_BACK,
                 v->facts->message == MESSAGE_ANSWER && (text_ends(note, TEXT("?")) || text_ends(note, TEXT("\u061f"))));
}

static void message_put(Values *v)
{
        const Facts *facts = v->facts;
        bool is_ours = message_has(facts->message, KIND_SHOWS_NOTE) || !facts->c;
        v->texts[WORDING_READER] = inside_text(v, facts->reader_name, NAME_CHARACTERS);
        Text note = facts->note, headline;
        const bool has_headline = message_has(facts->message, KIND_HAS_HEADLINE) || facts->list_kind == LIST_OF_SUMMARY;
        if (has_headline && is_ours && text_split(&note, '\n', &headline))
                v->texts[WORDING_HEADLINE] = inside_text(v, headline, NOTE_CHARACTERS);
        if (facts->message == MESSAGE_ANSWER && text_split(&note, '\n', &headline)) {
                v->texts[WORDING_ADVICE] = inside_text(v, note, NOTE_CHARACTERS);
                note = headline;
        }
        if (is_ours)
                v->texts[WORDING_NOTE] = inside_text(
                        v, note, facts->has_full_layout ? QUOTE_CHARACTERS : facts->message == MESSAGE_OPERATOR ? OPERATOR_NOTE_CHARACTERS : NOTE_CHARACTERS);
        if (facts->message == MESSAGE_REOPENED && !v->texts[WORDING_NOTE].data && is_manual(v))
                v->texts[WORDING_NOTE] = say(v, PHRASE("The customer has complained again, so the case has been reopened."));
        _Static_assert(WORDING_OF_SUMMARY - WORDING_OF_ALERTS == LIST_KIND_MAX - 1, "a name for each kind");
        if (facts->message == MESSAGE_LIST)
                v->texts[WORDING_OF_ALERTS + (int)facts->list_kind] = TEXT("yes");
        flag_put(v, WORDING_OTHER_WORK, facts->list_kind == LIST_OF_ALERTS && facts->has_other_work);
        if (facts->review > 0 && !facts->link.data && id_is_plain(facts->reader_id))
                v->texts[WORDING_REVIEW_COMMAND] = arena_textf(v->arena, "closedloopctl review open %lld --by " TEXT_F,
                                                               (long long)facts->review, TEXT_ARG(facts->reader_id));
        if (!facts->c && facts->linked) /* a review */
                v->texts[WORDING_LINKED] = say_with(v, PHRASE("This customer already has a case: #%number% (%who%)."),
                        { "number", arena_textf(v->arena, "%lld", (long long)facts->linked->number) },
                        { "who", inside_text(v, facts->linked->owner_name, NAME_CHARACTERS) });
        if (facts->hold > HOLD_NONE && facts->held.us >= SPAN_SECOND.us)
                v->texts[WORDING_HELD] = span_rounded(v, facts->held);
        if (facts->message == MESSAGE_LIST || (facts->count > 1 && !facts->is_shared))
                v->texts[WORDING_COUNT] = arena_textf(v->arena, "%lld", (long long)facts->count);
        flag_put(v, WORDING_SINGLE, facts->message == MESSAGE_LIST && facts->count == 1);
        if (facts->late.us >= SPAN_MINUTE.us)
                v->texts[WORDING_LATE] = span_rounded(v, facts->late);
        manager_put(v);
}

void wording_values(const Facts *facts, Arena *arena, Text *ret_values)
{
        must(facts->c || message_has(facts->message, KIND_NO_CASE));
        Values v = { .facts = facts, .language = facts->language, .c = facts->c, .arena = arena, .texts = ret_values };
        for (size_t i = 0; i < WORDING_MAX; i++)
                ret_values[i] = TEXT_NONE;
        v.is_asked = wording_asks_to_act(facts);
        flag_put(&v, WORDING_TO_OWNER, stands_for_owner(facts));
        flag_put(&v, WORDING_TO_GROUP, facts->c && facts->c->owner_is_group);
        flag_put(&v, WORDING_TO_ACT, v.is_asked);
        customer_put(&v);
        owner_put(&v);
        who_put(&v);
        answer_put(&v);
        message_put(&v);
        occasion_put(&v);
        if (facts->c)
                case_put(&v);
        if (ret_values[WORDING_ENDED].data && facts->is_shared)
                ret_values[WORDING_BY] = TEXT_NONE;
        for (size_t i = 0; i < WORDING_MAX && facts->is_shared; i++)
                if (!IS_FOR_ROOMS[i])
                        ret_values[i] = TEXT_NONE;
}
