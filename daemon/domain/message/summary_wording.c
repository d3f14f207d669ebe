#include "message/summary_wording.h"

#include "message/call_wording.h"
#include "message/wording_names.h"
#include "text/grapheme.h"
#include "text/outside.h"

enum {
        OTHER_WORK_MAX = 4,
        WORK_CHARACTERS = 80
};

static const char *const HEADINGS[SUMMARY_SECTION_MAX] = {
        [SUMMARY_UNREACHED] = PHRASE("Not contacted yet"),
        [SUMMARY_UNANSWERED] = PHRASE("Waiting for a reply"),
        [SUMMARY_UNRESOLVED] = PHRASE("Resolution or commitment overdue"),
        [SUMMARY_TOO_OLD] = PHRASE("Arrived too late for an alert: decide whether to call"),
        [SUMMARY_OUTCOMES] = PHRASE("Outcomes to check"),
        [SUMMARY_REVIEWS] = PHRASE("Responses to review: open a case if the customer needs a call"),
        [SUMMARY_SETTLED] = PHRASE("Contacted or closed since the escalation"),
};

Text summary_wording_title(const SummaryCounts *counts, const Language *language, Arena *arena)
{
        const char *overdue = phrase_of(language, PHRASES("%n% overdue case", "%n% overdue cases"), counts->overdue);
        const char *waiting = phrase_of(language, PHRASES("%n% case waiting", "%n% cases waiting"), counts->waiting);
        const char *reviews =
                phrase_of(language, PHRASES("%n% response to review", "%n% responses to review"), counts->reviews);
        if (counts->is_about_team) {
                overdue = phrase(language, PHRASE("%n% overdue"));
                waiting = phrase(language, PHRASE("%n% waiting"));
                reviews = phrase(language, PHRASE("%n% to review"));
        }
        const struct {
                int64_t count;
                const char *words;
        } parts[] = {
                { counts->overdue, overdue },
                { counts->waiting, waiting },
                { counts->outcomes,
                  phrase_of(language, PHRASES("%n% outcome to check", "%n% outcomes to check"), counts->outcomes) },
                { counts->reviews, reviews },
        };
        Text all = TEXT_NONE;
        for (size_t i = 0; i < COUNT_OF(parts); i++) {
                if (parts[i].count == 0)
                        continue;
                const PhrasePart number[] = { { "n", arena_textf(arena, "%lld", (long long)parts[i].count) },
                                              { NULL, TEXT_NONE } };
                const Text part = phrase_make(arena, parts[i].words, number);
                all = all.data ? phrase_with(arena, language, PHRASE("%first%, %more%"), { "first", all },
                                             { "more", part })
                               : part;
        }
        if (all.data && !counts->is_about_team)
                return phrase_with(arena, language, PHRASE("You have %work%"), { "work", all });
        if (!all.data)
                all = text_from(phrase(language, HEADINGS[SUMMARY_SETTLED]));
        const char *whose = counts->is_about_team ? PHRASE("Your team") : PHRASE("Your cases");
        return phrase_with(arena, language, PHRASE("%label%: %value%"), { "label", text_from(phrase(language, whose)) },
                           { "value", all });
}

static Text time_text(const Facts *entry, WallTime t, WordingDay day, Arena *arena)
{
        return wording_time(arena, &(Reader){ entry->reader_zone, entry->language }, entry->now, t, day);
}

static Text work_text(const Facts *entry, const FollowUp *work, Text due, Text what, Arena *arena)
{
        const char *words;
        if (work->kind == FOLLOW_UP_REPLY)
                words = PHRASE("reply was due %time%");
        else if (work->kind == FOLLOW_UP_RESOLUTION)
                words = PHRASE("resolution was due %time%");
        else if (wall_before(entry->now, work->due_at))
                words = PHRASE("commitment due %time%: %what%");
        else
                words = PHRASE("commitment was due %time%: %what%");
        return phrase_with(arena, entry->language, words, { "time", due }, { "what", what });
}

/* Returns the context of a follow-up, or with NULL that of the case's own item. */
static WorkContext work_context(const Facts *entry, const FollowUp *work)
{
        const Occasion *o = &entry->occasion;
        if (!work || !o->follow_up_work)
                return o->own_work;
        return o->follow_up_work[work - entry->c->follow_ups.items];
}

/* Says why the assignee had no chance to do the work; absent if they had one. */
static Text miss_text(const Facts *entry, const FollowUp *work, Arena *arena)
{
        static const char *const WORDS[] = {
                [MISS_TAKEN_OVER] = PHRASE("taken over from %who%"),
                [MISS_AWAY] = PHRASE("was away then"),
                [MISS_DAY_OFF] = PHRASE("had a day off"),
                [MISS_ALERT_DELAYED] = PHRASE("the alert did not arrive in time"),
                [MISS_NO_WORKING_TIME] = PHRASE("too little working time so far"),
        };
        const MissContext context = work_context(entry, work).miss;
        if (context.reason == MISS_UNEXPLAINED)
                return TEXT_NONE;
        const Text former = context.former.data ? grapheme_isolate(arena, context.former) : TEXT_NONE;
        return phrase_with(arena, entry->language, WORDS[context.reason], { "who", former });
}

/* Names the assignee. During an absence it adds their substitute, and when they are back. */
static Text assignee_text(const Facts *entry, const FollowUp *work, Text name, Arena *arena)
{
        const Language *language = entry->language;
        const WorkContext context = work_context(entry, work);
        const bool has_date = wall_is_set(context.back_at);
        if (context.substitute.data && has_date)
                return phrase_with(arena, language, PHRASE("%name%, covering for %who% until %time%"),
                                   { "name", context.substitute }, { "who", name },
                                   { "time", time_text(entry, context.back_at, DAY_NAMED, arena) });
        if (context.substitute.data)
                return phrase_with(arena, language, PHRASE("%name%, covering for %who%"),
                                   { "name", context.substitute }, { "who", name });
        if (has_date)
                return phrase_with(arena, language, PHRASE("%who%, back %time%"), { "who", name },
                                   { "time", time_text(entry, context.back_at, DAY_NAMED_AT, arena) });
        return name;
}

/* Lists the case's other overdue work and open commitments. Each item names its assignee if that differs from the
 * entry's. */
static Text other_work_text(const Facts *entry, const Roster *roster, Arena *arena)
{
        const Case *c = entry->c;
        const bool is_task = entry->follow_up && entry->follow_up->kind != FOLLOW_UP_RESOLUTION;
        Text parts[OTHER_WORK_MAX + 1] = { 0 };
        size_t count = 0;
        for (size_t i = 0; i < c->follow_ups.count && count <= OTHER_WORK_MAX; i++) {
                const FollowUp *work = &c->follow_ups.items[i];
                const bool is_listed = work->kind == FOLLOW_UP_COMMITMENT || work_context(entry, work).is_overdue;
                if (work == entry->follow_up || !is_listed)
                        continue;
                Text text = work_text(entry, work, time_text(entry, work->due_at, DAY_NAMED_AT, arena),
                                      outside_name(arena, work->what, WORK_CHARACTERS), arena);
                const Party who =
                        roster_party(roster, work->kind == FOLLOW_UP_RESOLUTION ? c->owner : work->who, entry->now);
                if (party_is_somebody(who) && !text_equal(party_id(who), is_task ? entry->follow_up->who : c->owner))
                        text = arena_join(arena, text, TEXT(" ("), assignee_text(entry, work, party_name(who), arena),
                                          TEXT(")"));
                text = wording_join((Text[]){ text, miss_text(entry, work, arena) }, 2, arena);
                parts[count] = count < OTHER_WORK_MAX ? text : TEXT("…");
                count++;
        }
        return count > 0 ? wording_join(parts, count, arena) : TEXT_NONE;
}

static Text state_text(const Facts *entry, const Text *values, Arena *arena)
{
        const Language *language = entry->language;
        if (entry->follow_up)
                return work_text(entry, entry->follow_up, values[WORDING_DUE_AT], values[WORDING_PROMISED], arena);
        if ((entry->message == MESSAGE_CONTACTED || entry->message == MESSAGE_CLOSED) &&
            daily_summary_is_correction(entry->c, entry->now))
                return wording_join(
                        (Text[]){
                                phrase_with(arena, language, PHRASE("contacted %time%, before the deadline"),
                                            { "time", time_text(entry, entry->c->contacted_at, DAY_NAMED_AT, arena) }),
                                values[WORDING_OUTCOME] },
                        2, arena);
        if (entry->c->state == CASE_CLOSED)
                return phrase_with(arena, language, PHRASE("outcome: %outcome%"),
                                   { "outcome", values[WORDING_OUTCOME] });
        if (entry->c->state == CASE_CONTACTED)
                return phrase_with(arena, language, PHRASE("contacted %time%"), { "time", values[WORDING_REACHED_AT] });
        if (values[WORDING_ENDS].data)
                return phrase_with(arena, language, PHRASE("call due by %time%"), { "time", values[WORDING_ENDS] });
        if (!values[WORDING_ENDED].data || values[WORDING_DEADLINE_MET].data)
                return TEXT_NONE; /* The line says instead when the appointment is, or what became of it. */
        return phrase_with(arena, language, PHRASE("deadline was %ends%"), { "ends", values[WORDING_ENDED] });
}

static Text details_text(const Facts *entry, SummarySection section, const Roster *roster, const Text *values,
                         Arena *arena)
{
        const bool is_own = entry->follow_up ? !values[WORDING_KEEPER].data : values[WORDING_TO_OWNER].data != NULL;
        const Text assignee = values[entry->follow_up ? WORDING_KEEPER : WORDING_OWNER];
        const Text note = values[WORDING_NOTE];
        const bool is_in_note = note.data && assignee.data && memmem(note.data, note.len, assignee.data, assignee.len);
        const Text reach = values[values[WORDING_PHONE].data ? WORDING_PHONE : WORDING_EMAIL];
        const Text severity = section == SUMMARY_SETTLED ? TEXT_NONE : values[WORDING_SEVERE];
        const Text who = is_own || is_in_note ? TEXT_NONE : assignee_text(entry, entry->follow_up, assignee, arena);
        const Text state = state_text(entry, values, arena);
        const Text progress = section == SUMMARY_UNREACHED ? call_wording_line(entry, arena) : TEXT_NONE;
        const bool shows_other_work = section < SUMMARY_TOO_OLD && !entry->is_restricted;
        const Text other_work = shows_other_work ? other_work_text(entry, roster, arena) : TEXT_NONE;
        const Text reach_or_value = is_own ? reach : values[WORDING_ACCOUNT_VALUE];
        const Text miss = miss_text(entry, entry->follow_up, arena);
        const Text parts[] = { severity,          who,         state, miss, progress, other_work, reach_or_value, note,
                               entry->next_steps, entry->cover };
        return wording_join(parts, COUNT_OF(parts), arena);
}

TableRow summary_wording_row(const Facts *entry, SummarySection section, const Roster *roster, Arena *arena)
{
        Text values[WORDING_MAX];
        wording_values(entry, arena, values);
        TableRow row = { values[WORDING_CUSTOMER_FIRST], .url = entry->link,
                         .section = text_from(phrase(entry->language, HEADINGS[section])) };
        if (entry->c)
                row.label = arena_join(arena, TEXT("#"), values[WORDING_NUMBER], TEXT(" "), row.label);
        if (values[WORDING_ACCOUNT].data)
                row.label = phrase_with(arena, entry->language, PHRASE("%first%, %more%"), { "first", row.label },
                                        { "more", values[WORDING_ACCOUNT] });
        values[WORDING_ACCOUNT] = TEXT_NONE;
        const bool shows_response = !entry->c || (section == SUMMARY_TOO_OLD && entry->response);
        row.value = shows_response ? wording_review_details(entry, values, arena)
                                   : details_text(entry, section, roster, values, arena);
        return row;
}
