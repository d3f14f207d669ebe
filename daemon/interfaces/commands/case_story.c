/* case_story.c - one case as it can be read aloud, and its counterpart: of a case that was missed one of its kind that
 * was won, of any other one that was missed. Colleagues are named for a win only, customers only if they have agreed. */
#include <errno.h>
#include <math.h>
#include <stdlib.h>

#include "answers.h"
#include "report/period.h"
#include "stats/figures.h"
#include "store/cases.h"
#include "store/outbox.h"
#include "store/reporting.h"
#include "text/mask.h"
#include "text/outside.h"
#include "txn/credit.h"

enum {
        NEAR_DAYS = 90,      /* before and after, in which the counterpart is looked for */
        CANDIDATES_MAX = 16, /* the best may be forgotten, or the same customer's */
        STEPS_SHOWN = 10,    /* with these lengths, two cases fit on one sheet */
        COMMENT_CHARACTERS = 400,
        NOTES_CHARACTERS = 560, /* of a case, which share them */
        NAME_CHARACTERS = 60,
        MESSAGES_MAX = 1000,
};

typedef struct Teller {
        Request *q;
        Session *session;
        const Config *config;
        Reader eyes;
        Notation notation;
        WallTime now;
        FactTest may_see;
        const void *userdata;
} Teller;

typedef struct TaleStep {
        WallTime at;
        Text words, note;
        bool is_key; /* it is told however many there are */
} TaleStep;

typedef struct Tale {
        const Teller *by;
        Case c;
        Fact fact;
        Deeds deeds;
        Mask mask;
        bool has_full_access; /* without it, the reader sees no notes and no amounts */
        FigureId sum;         /* the sum of money that the case adds to ... */
        double worth;         /* ... and how much; 0 without full access */
        TaleStep *steps;
        size_t step_count, step_capacity;
} Tale;

#define say(t, english, ...) phrase_with((t)->q->arena, (t)->eyes.language, (english), __VA_ARGS__)

/* ---- the counterpart -------------------------------------------------------------------------------------------- */

typedef struct Candidate {
        int64_t number;
        double likeness;
} Candidate;

typedef struct CounterpartSearch {
        const Tale *of;
        Candidate best[CANDIDATES_MAX + 1];
        size_t count;
} CounterpartSearch;

/* Nobody was there in the promised time, and nothing has mended that since. */
static bool is_missed(const Fact *f, WallTime now)
{
        double in_time;
        bool is_bad = f->outcome == OUTCOME_MAX || f->outcome == OUTCOME_LOST || f->outcome == OUTCOME_UNREACHABLE;
        return is_bad && fact_value(f, FIGURE_IN_TIME, now, &in_time) && in_time < 1;
}

static bool both_have(Text a, Text b)
{
        return a.len > 0 && text_equal(a, b);
}

/* Each counts more than all that follow it together. How it has ended does not: the worst is not sought out. */
static double likeness_of(const Fact *a, const Fact *b)
{
        double days = fabs((double)wall_since(a->asked_at, b->asked_at).us / (double)SPAN_DAY.us);
        return 8 * both_have(a->cause, b->cause) + 4 * both_have(a->department, b->department) +
               2 * both_have(a->territory, b->territory) - days / NEAR_DAYS;
}

static int candidate_look(const Fact *f, void *userdata)
{
        CounterpartSearch *s = userdata;
        const Fact *own = &s->of->fact;
        const WallTime now = s->of->by->now;
        if (f->mode != MODE_LIVE || !text_equal(f->rule, own->rule) || !text_equal(f->source, own->source) ||
            !(is_missed(own, now) ? f->outcome == OUTCOME_RECOVERED : is_missed(f, now)))
                return 0;
        if (s->of->by->may_see && !s->of->by->may_see(f, s->of->by->userdata))
                return 0;
        const Candidate found = { f->number, likeness_of(own, f) };
        size_t at = s->count;
        for (; at > 0 && s->best[at - 1].likeness < found.likeness; at--)
                s->best[at] = s->best[at - 1];
        s->best[at] = found;
        s->count += s->count < CANDIDATES_MAX;
        return 0;
}

/* 0: there is none. */
static int counterpart_find(const Tale *tale, Case *ret)
{
        Store *store = session_store(tale->by->session);
        const Span near = span_times(SPAN_DAY, NEAR_DAYS);
        CounterpartSearch s = { .of = tale };
        int r = store_facts(store, wall_sub(tale->fact.asked_at, near), wall_add(tale->fact.asked_at, near),
                            candidate_look, &s);
        for (size_t i = 0; i < s.count && r >= 0; i++) {
                r = store_case_load(store, s.best[i].number, tale->by->q->arena, ret);
                if (r >= 0 && !case_is_forgotten(ret) && !both_have(ret->customer, tale->c.customer))
                        return 1;
        }
        return MIN_OF(r, 0);
}

/* ---- who did what when ------------------------------------------------------------------------------------------ */

/* In the order of their times. */
static void step_add(Tale *tale, WallTime at, const char *english, Text who, Text note, bool is_key)
{
        const Teller *t = tale->by;
        Arena *arena = t->q->arena;
        Text name = who.data && case_is_won(&tale->c) ? credit_name(t->config, who, t->now) : TEXT_NONE;
        Text words = say(t, english,
                         { "who", name.data ? name : text_from(phrase(t->eyes.language, PHRASE("a colleague"))) });
        tale->steps = arena_grow(arena, tale->steps, tale->step_count, &tale->step_capacity, sizeof(TaleStep));
        size_t i = tale->step_count++;
        for (; i > 0 && wall_before(at, tale->steps[i - 1].at); i--)
                tale->steps[i] = tale->steps[i - 1];
        tale->steps[i] = (TaleStep){ at, arena_capital(arena, words), note, is_key };
        const Person *person = name.data ? NULL : roster_person_last(&t->config->roster, who, t->now);
        if (person) /* nor in what anybody wrote */
                mask_add(&tale->mask, person->name, arena);
}

/* The first who was asked to call, and the first who was asked to help: when it has arrived. */
static int messages_add(Tale *tale)
{
        Delivery *rows;
        bool is_told[2] = { false, false };
        const DeliveryFilter filter = { .case_number = tale->c.number, .limit = MESSAGES_MAX };
        int count = store_deliveries(session_store(tale->by->session), &filter, tale->by->q->arena, &rows);
        for (int i = count - 1; i >= 0; i--) {
                const Delivery *d = &rows[i];
                bool is_alert = is_owner_alert(d->message, d->why);
                if (d->state != DELIVERY_ACCEPTED || is_told[is_alert] ||
                    !(is_alert || d->message == MESSAGE_HELP_NEEDED) || d->why == RECIPIENT_CHANNEL)
                        continue;
                is_told[is_alert] = true;
                step_add(tale, d->ended_at,
                         is_alert ? PHRASE("%who% was asked to call.") : PHRASE("%who% was asked to help."),
                         d->recipient, TEXT_NONE, is_alert);
        }
        return MIN_OF(count, 0);
}

/* Notes and pleas for help are between colleagues, and no part of it. */
static void act_add(Tale *tale, const CaseEvent *e)
{
        static const char *const WORDS[EVENT_KIND_MAX] = {
                [EVENT_ATTEMPT] = PHRASE("%who% tried to reach the customer."),
                [EVENT_CONTACT] = PHRASE("%who% contacted the customer."),
                [EVENT_CLAIM] = PHRASE("%who% took the case."),
                [EVENT_ASSIGN] = PHRASE("%who% took the case."),
                [EVENT_APPOINTMENT] = PHRASE("%who% made an appointment."),
                [EVENT_COMMIT] = PHRASE("%who% made a commitment."),
                [EVENT_REFER] = PHRASE("%who% was asked to help."),
                [EVENT_KEPT] = PHRASE("%who% marked the commitment as done."),
                [EVENT_CLOSE] = PHRASE("%who% closed the case."),
        };
        if (!WORDS[e->kind] || case_event_is_nobodys(e) || (e->kind == EVENT_CLOSE && e != tale->deeds.close))
                return;
        const WallTime at = case_event_done_at(e);
        bool is_contact = e->kind == EVENT_CONTACT,
             is_visit = is_contact && (text_is(e->channel, "visit") || text_is(e->result, "visited"));
        step_add(tale, at, is_visit ? PHRASE("%who% visited the customer.") : WORDS[e->kind],
                 e->kind == EVENT_ASSIGN  ? e->owner
                 : e->kind == EVENT_REFER ? e->keeper
                                          : e->by,
                 e->kind == EVENT_ASSIGN || !tale->has_full_access ? TEXT_NONE : e->note,
                 e->kind == EVENT_CLOSE || (is_contact && at.us == tale->fact.reached_at.us));
}

static int fact_take(const Fact *f, void *userdata)
{
        Tale *tale = userdata;
        if (f->number != tale->c.number)
                return 0;
        tale->fact = *f;
        tale->fact.has_own_value = tale->by->config->reports.is_value_per_case;
        tale->fact.resolutions = resolutions_copy(tale->by->q->arena, f->resolutions);
        tale->fact.owner = tale->fact.rep = tale->fact.unit = TEXT_NONE;
        Text *kept[] = { &tale->fact.department, &tale->fact.territory, &tale->fact.rule, &tale->fact.source,
                         &tale->fact.cause };
        for (size_t i = 0; i < COUNT_OF(kept); i++)
                *kept[i] = arena_text(tale->by->q->arena, *kept[i]);
        return 0;
}

/* What the case adds to the report of its month. A loss counts in the month in which it was recorded. */
static int worth_find(Tale *tale)
{
        const Teller *t = tale->by;
        const Zone *zone = t->eyes.zone;
        const ValueClass class = fact_value_class(&tale->fact);
        const WallTime at = class == VALUE_LOST ? fact_lost_at(&tale->fact) : tale->fact.asked_at;
        ReportPeriod month;
        must(report_period_named(TEXT("month"), zone_day(zone, at), &month));
        const FigureQuery query = { zone_day_begins(zone, month.from), zone_day_begins(zone, month.until), t->now };
        CaseAmount *amounts;
        tale->sum = class == VALUE_KEPT ? FIGURE_KEPT : class == VALUE_LOST ? FIGURE_LOST_IN_PERIOD : FIGURE_AT_RISK;
        if (tale->sum == FIGURE_KEPT && t->config->reports.hides_kept)
                return 0;
        const int count = figures_amounts(session_store(t->session), t->config, &query, tale->sum, t->q->arena, &amounts);
        for (int i = 0; i < count; i++)
                if (amounts[i].number == tale->c.number)
                        tale->worth = amounts[i].amount;
        return MIN_OF(count, 0);
}

static int tale_read(Tale *tale)
{
        const Teller *t = tale->by;
        const Deeds *deeds = &tale->deeds;
        const WallTime at = tale->c.measure.asked_at;
        int r = store_facts(session_store(t->session), at, wall_add(at, SPAN_SECOND), fact_take, tale);
        if (r >= 0)
                r = tale->fact.number > 0 ? deeds_load(t->session, &tale->c, t->now, t->q->arena, &tale->deeds)
                                          : -ENOENT;
        tale->has_full_access = access_decide(&t->q->principal, OPERATION_READ_CASES, &tale->c) == ACCESS_FULL;
        if (r >= 0 && tale->has_full_access)
                r = worth_find(tale);
        if (r < 0)
                return r;
        tale->mask = deeds_mask(deeds, t->config, !tale->deeds.may_quote, t->q->arena);
        for (size_t i = 0; i < deeds->answer_count; i++)
                step_add(tale, deeds->answers[i].submitted,
                         source_is_manual(deeds->answers[i].source->name) ? PHRASE("%who% entered the complaint.")
                                                                    : PHRASE("The customer responded to the survey."),
                         deeds->answers[i].entered_by, TEXT_NONE, false);
        if (case_mode_tells_nobody(tale->fact.mode))
                step_add(tale, at, PHRASE("No one was alerted because the unit was not live yet."), TEXT_NONE, TEXT_NONE,
                         true);
        r = messages_add(tale);
        for (size_t i = deeds->act_count; i-- > 0;)
                act_add(tale, &deeds->acts[i].event);
        if (is_missed(&tale->fact, t->now) && fact_was_promised(&tale->fact))
                step_add(tale, tale->fact.promised_at, PHRASE("The deadline passed."), TEXT_NONE, TEXT_NONE, true);
        return r;
}

/* ---- its words -------------------------------------------------------------------------------------------------- */

static Text quote_of(const Tale *tale, Text text, size_t characters)
{
        Arena *arena = tale->by->q->arena;
        text = mask_apply(&tale->mask, text, arena);
        return text_is(text, WORDS_ERASED) ? TEXT_NONE : outside_words(arena, text, characters);
}

static void steps_write(const Tale *tale, JsonWriter *w)
{
        const Teller *t = tale->by;
        size_t room = STEPS_SHOWN, left_out = 0, notes = 0;
        for (size_t i = 0; i < tale->step_count && notes < STEPS_SHOWN; i++)
                notes += tale->steps[i].note.len > 0;
        for (size_t i = 0; i < tale->step_count && room > 0; i++)
                room -= tale->steps[i].is_key;
        json_field_open(w, "steps", '[');
        for (const TaleStep *s = tale->steps; s < tale->steps + tale->step_count; s++) {
                if (!s->is_key && room == 0) {
                        left_out++;
                        continue;
                }
                room -= !s->is_key;
                const Civil local = zone_local(t->eyes.zone, s->at);
                json_object(w, J_TIME("at", s->at), J_TEXT("day", wording_day(t->q->arena, &t->eyes, s->at)),
                            J_TEXT("time", arena_textf(t->q->arena, "%02d:%02d", local.hour, local.minute)),
                            J_TEXT("words", s->words),
                            J_TEXT("note", quote_of(tale, s->note, NOTES_CHARACTERS / MAX_OF(notes, (size_t)2))));
        }
        json_close(w, ']');
        json_field_integer(w, "left_out", left_out);
}

static const char *number_title(const Tale *tale, FigureId id)
{
        if (id == FIGURE_WAIT && fact_is_met_by_appointment(&tale->fact))
                return PHRASE("time to agree an appointment");
        return FIGURE_KINDS[id].title;
}

/* What this case adds to the report. */
static void numbers_write(const Tale *tale, JsonWriter *w)
{
        static const FigureId SHOWN[] = { FIGURE_WAIT, FIGURE_KEPT, FIGURE_LOST_IN_PERIOD, FIGURE_AT_RISK,
                                          FIGURE_SECOND_SCORE };
        const Teller *t = tale->by;
        json_field_open(w, "numbers", '[');
        for (size_t i = 0; i < COUNT_OF(SHOWN); i++) {
                const FigureKind *kind = &FIGURE_KINDS[SHOWN[i]];
                double value = tale->worth;
                if ((kind->quantity == QUANTITY_MONEY ? SHOWN[i] != tale->sum || value <= 0
                                                      : !fact_value(&tale->fact, SHOWN[i], t->now, &value)) ||
                    (SHOWN[i] == FIGURE_WAIT && !wall_is_set(tale->fact.reached_at)))
                        continue;
                json_object(w, J_WORD("key", kind->key), J_WORD("title", phrase(t->eyes.language, number_title(tale, SHOWN[i]))),
                            J_TEXT("text", quantity_text(kind->quantity, value, &t->notation, t->q->arena)));
        }
        json_close(w, ']');
}

static void customer_write(const Tale *tale, JsonWriter *w)
{
        const Teller *t = tale->by;
        Arena *arena = t->q->arena;
        Text values[WORDING_MAX], name = TEXT_NONE, account = TEXT_NONE, comment = TEXT_NONE;
        Response *r = NULL; /* the first with words, else the first */
        for (size_t i = tale->deeds.answer_count; i-- > 0 && !comment.data;) {
                comment = quote_of(tale, response_text(&tale->deeds.answers[i], FIELD_COMMENT), COMMENT_CHARACTERS);
                r = comment.data || !r ? &tale->deeds.answers[i] : r;
        }
        /* A story has its case's number and times, so a mask hides nobody from a reader with partial access. */
        if (!tale->deeds.may_quote && access_decide(&t->q->principal, OPERATION_READ_CASES, &tale->c) == ACCESS_PARTIAL)
                comment = TEXT_NONE;
        if (r) /* only the steps name staff, and only those who agree to it */
                r->entered_by = TEXT_NONE;
        wording_values(&(Facts){ .now = t->now, .c = &tale->c, .response = r, .rules = &t->config->rules, .language = t->eyes.language }, arena,
                       values);
        if (r && tale->deeds.may_quote) {
                name = outside_name(arena, response_text(r, FIELD_NAME), NAME_CHARACTERS);
                account = values[WORDING_ACCOUNT];
        }
        json_members(w, J_BOOL("may_quote", tale->deeds.may_quote),
                     J_TEXT("customer", name.data ? name
                                                  : arena_capital(arena, text_from(phrase(t->eyes.language,
                                                                                          PHRASE("a customer"))))),
                     J_TEXT("account", account), J_TEXT("answer", values[WORDING_ANSWER]), J_TEXT("comment", comment));
}

static void tale_write(const Tale *tale, const char *key)
{
        const Teller *t = tale->by;
        JsonWriter *w = &t->q->json;
        const Credit credit = case_is_won(&tale->c) ? tale->deeds.credit : (Credit){ 0 };
        const char *ending = tale->fact.outcome == OUTCOME_RECOVERED ? PHRASE("recovered")
                             : tale->fact.outcome != OUTCOME_MAX     ? outcome_words(tale->fact.outcome)
                             : tale->c.state == CASE_OPEN            ? PHRASE("waiting for a call")
                             : is_missed(&tale->fact, t->now)        ? PHRASE("contacted late")
                                                                     : PHRASE("contacted");
        json_field_open(w, key, '{');
        json_members(w, J_INTEGER("number", tale->c.number),
                     J_INTEGER("year", zone_local(t->eyes.zone, tale->fact.asked_at).year),
                     J_BOOL("is_won", case_is_won(&tale->c)), J_BOOL("is_missed", is_missed(&tale->fact, t->now)),
                     J_WORD("ending", phrase(t->eyes.language, ending)),
                     J_TEXT("cause", mask_apply(&tale->mask, tale->c.cause, t->q->arena)),
                     J_TEXT("callers", credit.callers), J_TEXT("helpers", credit.helpers),
                     J_TEXT("departments", credit.departments));
        customer_write(tale, w);
        numbers_write(tale, w);
        steps_write(tale, w);
        json_close(w, '}');
}

static int tales_write(const Teller *t, const Case *c)
{
        JsonWriter *w = &t->q->json;
        Tale own = { .by = t, .c = *c }, other = { .by = t };
        int r = tale_read(&own), found = r < 0 ? r : counterpart_find(&own, &other.c);
        r = found > 0 ? tale_read(&other) : found;
        if (r < 0)
                return r;
        json_open(w, '{');
        json_members(w, J_WORD("language", language_tag(t->eyes.language)), J_TEXT("zone", t->eyes.zone->name),
                     J_INTEGER("days", NEAR_DAYS));
        tale_write(&own, "story");
        if (found)
                tale_write(&other, "counterpart");
        else
                json_field_text(w, "counterpart", TEXT_NONE);
        json_close(w, '}');
        return 0;
}

void story_write(Request *q, Session *session, WallTime now, int64_t number, FactTest may_see, const void *userdata)
{
        const Config *config = session_config(session);
        const Person *reader = roster_person(&config->roster, q->principal.person, now);
        const Reader eyes =
                reader ? (Reader){ reader->zone, language_find(reader->language) } : (Reader){ config->zone };
        const Notation notation = request_notation(q, eyes.language, config->reports.currency);
        Case c;
        int r = store_case_load(session_store(session), number, q->arena, &c);
        if (r >= 0 && (c.is_drill || c.mode == MODE_UNIT || case_is_forgotten(&c)))
                (void)request_fail(q, ERROR_REFUSED, "cannot summarise the case: %s",
                                   case_is_forgotten(&c) ? "the customer's data was erased" : "it has no customer");
        else if (r >= 0)
                r = tales_write(&(Teller){ q, session, config, eyes, notation, now, may_see, userdata }, &c);
        if (r < 0)
                (void)request_fail(q, r == -ENOENT ? ERROR_NOT_FOUND : ERROR_IO, "%s",
                                   r == -ENOENT ? "there is no such case" : store_error(session_store(session)));
}

void command_story(Request *q, const StoryArgs *a, Session *session, WallTime now)
{
        story_write(q, session, now, a->number, NULL, NULL);
}
