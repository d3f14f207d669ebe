/* daily_summary.c - assembles a daily summary at the moment when it leaves. The queued entries decide whether it is sent;
 * summary_lines.c adds all other overdue work. Each case gets one line, and each line is stored as a delivery. */
#include <errno.h>
#include <stdlib.h>

#include "case/delivery_key.h"
#include "config/team_channel.h"
#include "outbox/lists.h"
#include "outbox/miss_context.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "store/events.h"
#include "store/grouping.h"
#include "store/outbox.h"

enum {
        ENTRIES_MAX = 500,    /* Further lines are only counted. */
        CORRECTION_DAYS = 14, /* how long a correction waits for a summary that is sent anyway */
        ESCALATION_DAYS = 7   /* how long an escalation may have waited before it was sent */
};

typedef struct SummaryLine {
        Delivery *entry; /* The entry is not stored yet if its row is 0. */
        bool is_overdue, is_correction;
} SummaryLine;

typedef struct SummaryDraft {
        const Delivery *list;
        Arena *memory; /* for rewritten notes, because tx->arena is rewound after each entry */
        SummaryLine *lines;
        size_t count;
        bool is_needed;
        Delivery *escalations; /* the reader's recent ones */
        int escalation_count;
} SummaryDraft;

static void draft_reserve(Txn *tx, SummaryDraft *draft, int more)
{
        draft->lines = arena_stretch(tx->arena, draft->lines, draft->count * sizeof(SummaryLine),
                                     (draft->count + (size_t)more) * sizeof(SummaryLine));
}

/* ---- cases that an escalation has just reported ------------------------------------------------------------------ */

static int recent_escalations_load(Txn *tx, Text reader, Delivery **ret)
{
        const RecentEscalations which = { .recipient = reader,
                                          .due_since = wall_sub(tx->now, span_times(SPAN_DAY, ESCALATION_DAYS)),
                                          .accepted_since = wall_sub(tx->now, SPAN_HOUR),
                                          .now = tx->now,
                                          .limit = ENTRIES_MAX };
        return store_recent_escalations(tx->store, &which, tx->arena, ret);
}

int daily_summary_awaits_escalation(Txn *tx, const Delivery *list)
{
        /* The due time is still ahead if the clock was set back. */
        const bool is_first_minute =
                !wall_before(tx->now, list->due_at) && wall_before(tx->now, wall_add(list->due_at, SPAN_MINUTE));
        if (list_kind(list, NULL) != LIST_OF_SUMMARY || !is_first_minute)
                return 0;
        Delivery *rows;
        const int count = recent_escalations_load(tx, list->recipient, &rows);
        for (int i = 0; i < count; i++)
                if (rows[i].state == DELIVERY_PENDING && rows[i].attempts == 0)
                        return 1;
        return MIN_OF(count, 0);
}

/* Returns whether the line would only repeat an escalation that the reader has received within the hour. */
static bool line_repeats_escalation(const SummaryDraft *draft, const Delivery *line)
{
        const bool is_about_missed_call = delivery_is_of_step(line) || line->message == MESSAGE_WINDOW_MISSED;
        for (int i = 0; i < draft->escalation_count && is_about_missed_call; i++) {
                const Delivery *sent = &draft->escalations[i];
                const bool is_same_opening = sent->case_number == line->case_number && sent->epoch == line->epoch;
                if (is_same_opening && sent->state == DELIVERY_ACCEPTED && sent->message == MESSAGE_WINDOW_MISSED)
                        return true;
        }
        return false;
}

/* ---- queued entries ---------------------------------------------------------------------------------------------- */

/* Keeps a private entry out of a summary that goes to a team channel. The entry waits for the next summary, or is
 * dropped if its recipient has only a team channel. */
static int private_entry_postpone_or_drop(Txn *tx, Delivery *row)
{
        if (person_is_team_only(tx->config, txn_recipient(tx, row)))
                return outbox_drop(tx, row, TEXT("not sent: the recipient has only a team channel"));
        const int r = outbox_entry_release(tx, row, HOLD_UNASKED);
        return r < 0 ? r : outbox_postpone(tx, row, wall_add(tx->now, SPAN_HOUR));
}

/* Returns 1 if the entry by itself justifies sending a summary, 0 if not, or a negative errno. */
static int entry_justifies_summary(Txn *tx, const SummaryLine *line, const Case *c)
{
        const Delivery *entry = line->entry;
        if (delivery_is_of_step(entry)) /* an attempt or an appointment may have paused the escalation since */
                return !wall_before(tx->now, c->paused_until);
        if (entry->message == MESSAGE_WINDOW_MISSED) {
                const int is_reported = summary_miss_is_reported(tx, c, entry->recipient);
                return is_reported < 0 ? is_reported : !is_reported;
        }
        if (daily_summary_section(entry) == SUMMARY_SETTLED)
                return line->is_correction &&
                       wall_since(tx->now, entry->due_at).us > span_times(SPAN_DAY, CORRECTION_DAYS).us;
        if (entry->message != MESSAGE_OUTCOME_CHECK || !case_is_lost(c))
                return 1;
        Delivery *rows; /* A loss has a message of its own, so it needs a summary only if that has failed. */
        const int count =
                store_deliveries(tx->store, &(DeliveryFilter){ c->number, .limit = ENTRIES_MAX }, tx->arena, &rows);
        for (int i = 0; i < count; i++)
                if (rows[i].message == MESSAGE_LOST && rows[i].sequence == entry->sequence &&
                    !delivery_has_ended_unsent(&rows[i]))
                        return 0;
        return count < 0 ? count : 1;
}

/* Returns the sequence of the case's latest appointment that was not undone, 0 without one, or a negative errno. */
static int latest_appointment_find(Txn *tx, const Case *c)
{
        EventRow *newest;
        const int count = store_acts(tx->store, c->number, PAGE_ALL, tx->arena, &newest);
        for (int i = 0; i < count; i++)
                if (newest[i].event.kind == EVENT_APPOINTMENT && !events_is_undone(newest, i))
                        return newest[i].sequence;
        return MIN_OF(count, 0);
}

/* Checks a warning about an appointment again. Returns 1 if it is obsolete, 0 if not, or a negative errno.
 * A warning about repeated appointments outlasts a cancellation and only loses its date. Otherwise, booking and
 * cancelling every day would keep the case from the manager (L5). */
static int appointment_warning_update(Txn *tx, const Subject *s, Arena *memory, Delivery *row)
{
        const FollowUp *appointment = follow_up_find(s->c.follow_ups, row->sequence);
        if (appointment && wall_before(tx->now, appointment->due_at))
                return 0;
        const int latest = latest_appointment_find(tx, &s->c);
        if (latest < 0)
                return latest;
        if (latest != row->sequence || s->c.appointments <= s->policy->appointments_max)
                return 1;
        const Person *reader = txn_recipient(tx, row);
        row->note = phrase_with(memory, reader ? language_find(reader->language) : NULL,
                                PHRASE("%count% appointments have been booked with no contact recorded."),
                                { "count", arena_textf(tx->arena, "%d", (int)s->c.appointments) });
        return 0;
}

/* Returns 1 if the event that caused the entry has also sent its reader "Not lost after all", 0 if not, or a negative
 * errno. */
static int entry_repeats_loss_withdrawal(Txn *tx, const Delivery *entry)
{
        Delivery *rows;
        const DeliveryFilter filter = { entry->case_number, .limit = ENTRIES_MAX };
        const int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        for (int i = 0; i < count; i++) {
                const Delivery *row = &rows[i];
                if (row->message != MESSAGE_LOSS_UNDONE || delivery_has_ended_unsent(row))
                        continue;
                if (row->sequence == entry->sequence && text_equal(row->recipient, entry->recipient))
                        return 1;
        }
        return MIN_OF(count, 0);
}

/* An entry may have waited for days. Returns 1 if its reason has ended since, 0 if not, or a negative errno. */
static int entry_recheck(Txn *tx, const Subject *s, Arena *memory, Delivery *row)
{
        if (delivery_is_of_step(row)) /* All escalation waits for an appointment. */
                return wall_before(tx->now, s->c.agreed_until);
        if (row->message == MESSAGE_HELP_NEEDED)
                return appointment_warning_update(tx, s, memory, row);
        if (row->message == MESSAGE_REOPENED || daily_summary_section(row) == SUMMARY_SETTLED)
                return entry_repeats_loss_withdrawal(tx, row);
        return 0;
}

static int entry_add_to_draft_or_drop(Txn *tx, SummaryDraft *draft, Subject *s, Delivery *row)
{
        const Case *c = &s->c;
        const SummarySection section = daily_summary_section(row);
        int r = outbox_readdress(tx, s, row, tx->now);
        if (r != 0)
                return MIN_OF(r, 0);
        r = entry_recheck(tx, s, draft->memory, row);
        if (r != 0)
                return r < 0 ? r : outbox_drop(tx, row, TEXT(SUMMARY_LINE_OBSOLETE));
        const FollowUp *work = delivery_follow_up(c, row);
        const SummaryLine line = { row, section < SUMMARY_TOO_OLD && work_or_first_contact_is_overdue(c, work, tx->now),
                                   section == SUMMARY_SETTLED && daily_summary_is_correction(c, row->due_at) };
        if (section < SUMMARY_TOO_OLD && summary_is_silenced(tx, c, row->message))
                return outbox_drop(tx, row, TEXT("the case is silenced"));
        if (delivery_is_computed_line(row) && !line.is_overdue)
                return outbox_drop(tx, row, TEXT("the due time has changed"));
        if (line_repeats_escalation(draft, row))
                return outbox_drop(tx, row, TEXT("an escalation has just reported the same"));
        if ((section == SUMMARY_REVIEWS ||
             (section == SUMMARY_OUTCOMES && !person_is_team_only(tx->config, txn_recipient(tx, row)))) &&
            config_channel(tx->config, draft->list->channel)->is_team)
                return private_entry_postpone_or_drop(tx, row);
        r = entry_justifies_summary(tx, &line, c);
        /* On an earlier try, this line may have replaced the entry that caused the summary. */
        draft->is_needed |= r > 0 || (line.is_overdue && draft->list->hold != HOLD_UNASKED);
        draft->lines[draft->count++] = line;
        return MIN_OF(r, 0);
}

/* Adds the list's queued entries to the draft, except those that are dropped or forwarded. Returns how many were
 * queued. */
static int entries_add_to_draft(Txn *tx, SummaryDraft *draft)
{
        Delivery *rows;
        const int count = store_entries(tx->store, delivery_list_number(draft->list), true,
                                        (Page){ .limit = ENTRIES_MAX }, tx->arena, &rows);
        if (count < 0)
                return count;
        draft_reserve(tx, draft, count);
        for (int i = 0; i < count; i++) {
                const ArenaMark start = arena_mark(tx->arena);
                Subject s = { 0 };
                int r = rows[i].case_number > 0 ? subject_load(tx, rows[i].case_number, false, &s)
                                                : subject_of_message(tx, &rows[i], tx->arena, &s);
                if (r >= 0)
                        r = entry_add_to_draft_or_drop(tx, draft, &s, &rows[i]);
                else if (r == -ENOENT)
                        r = outbox_drop(tx, &rows[i], TEXT_NONE);
                if (rows[i].case_number > 0)
                        subject_done(&s);
                arena_rewind(tx->arena, start);
                if (r < 0)
                        return r;
        }
        return count;
}

/* ---- one line for each case -------------------------------------------------------------------------------------- */

static int keys_compare(const int64_t keys[][2], size_t count)
{
        for (size_t i = 0; i < count; i++)
                if (keys[i][0] != keys[i][1])
                        return keys[i][0] < keys[i][1] ? -1 : 1;
        return 0;
}

/* Orders the lines by case. Within a case, the line that will represent the others comes first. */
static int lines_compare_by_case(const void *left, const void *right)
{
        const SummaryLine *a = left, *b = right;
        const Delivery *x = a->entry, *y = b->entry;
        const int64_t keys[][2] = { { x->case_number, y->case_number },
                                    { b->is_overdue, a->is_overdue },
                                    { daily_summary_section(x), daily_summary_section(y) },
                                    { x->row == 0, y->row == 0 },
                                    { x->row, y->row },
                                    { x->occurrence, y->occurrence },
                                    { x->why, y->why } };
        return keys_compare(keys, COUNT_OF(keys));
}

static int lines_compare_for_display(const void *left, const void *right)
{
        const Delivery *x = *(Delivery *const *)left, *y = *(Delivery *const *)right;
        const int64_t keys[][2] = { { daily_summary_section(x), daily_summary_section(y) },
                                    { x->rank, y->rank },
                                    { x->row == 0, y->row == 0 },
                                    { x->row, y->row },
                                    { x->case_number, y->case_number } };
        return keys_compare(keys, COUNT_OF(keys));
}

/* Merges the draft into one line for each case, in reading order, and fills `counts`. A case's further entries are
 * dropped, except those with a note or about other work, which the case's line also shows. */
static int lines_merge(Txn *tx, SummaryDraft *draft, Delivery **merged, SummaryCounts *counts)
{
        int r = 0;
        int64_t last_outcome = 0;
        qsort(draft->lines, draft->count, sizeof(SummaryLine), lines_compare_by_case);
        for (SummaryLine *line = draft->lines; line < draft->lines + draft->count && r >= 0; line++) {
                Delivery *entry = line->entry, *first = counts->lines > 0 ? merged[counts->lines - 1] : NULL;
                const SummarySection section = daily_summary_section(entry);
                const bool has_note =
                        !delivery_is_of_step(entry) && message_has(entry->message, KIND_SHOWS_NOTE) && entry->note.data;
                if (section == SUMMARY_OUTCOMES && entry->case_number != last_outcome) {
                        counts->outcomes++;
                        last_outcome = entry->case_number;
                }
                counts->is_about_team |= !delivery_is_to_assignee(entry) && section != SUMMARY_TOO_OLD;
                if (!first || entry->case_number == 0 || entry->case_number != first->case_number) {
                        counts->overdue += line->is_overdue;
                        counts->waiting += section <= SUMMARY_TOO_OLD && !line->is_overdue;
                        counts->reviews += section == SUMMARY_REVIEWS;
                        merged[counts->lines++] = entry;
                } else if (has_note) {
                        first->merged_notes =
                                text_trim(arena_join(tx->arena, first->merged_notes, TEXT(" "), entry->note));
                } else if (entry->row > 0 && is_of_follow_up(entry->message) &&
                           (entry->message != first->message || entry->occurrence != first->occurrence)) {
                        counts->has_merged_work = true;
                } else if (entry->row > 0) {
                        r = outbox_drop(tx, entry, TEXT("it duplicates another line of the summary"));
                }
        }
        qsort(merged, (size_t)counts->lines, sizeof(Delivery *), lines_compare_for_display);
        return r;
}

static int line_store(Txn *tx, const Delivery *list, Delivery *line)
{
        line->channel = list->channel;
        const int r = store_delivery_add(tx->store, line);
        line->list = delivery_list_number(list);
        line->hold = HOLD_MORNING;
        line->next_at = WALL_NONE;
        return r <= 0 ? r : store_delivery_save(tx->store, line);
}

static bool line_reports_new_event(const Delivery *line)
{
        return line->row > 0 && !delivery_is_of_step(line) && daily_summary_section(line) != SUMMARY_SETTLED;
}

/* Stores up to `room` computed lines, moves the lines that the message shows to the front, and returns their count.
 * Up to half of the message is reserved for new events, which a long backlog of overdue work would otherwise hide. */
static int lines_store_and_select(Txn *tx, const Delivery *list, Delivery **lines, int count, int room)
{
        const ChannelDriver *driver = config_channel(tx->config, list->channel)->driver;
        int shown_max = LIST_SHOWN_MAX;
        if (driver->is_mail || driver->is_system)
                shown_max = SUMMARY_SHOWN_IN_MAIL;
        else if (driver->has_full_layout)
                shown_max = SUMMARY_SHOWN_IN_CHAT;
        int shown = 0, reserved = 0, r = 0;
        for (int i = 0; i < count && reserved < shown_max / 2; i++)
                reserved += line_reports_new_event(lines[i]);
        for (int i = 0; i < count && r >= 0; i++) {
                reserved -= reserved > 0 && line_reports_new_event(lines[i]);
                if (lines[i]->row == 0 && room-- <= 0)
                        continue;
                r = lines[i]->row == 0 ? line_store(tx, list, lines[i]) : 0;
                if (shown + reserved < shown_max)
                        lines[shown++] = lines[i];
        }
        return r < 0 ? r : shown;
}

int daily_summary_collect(Txn *tx, const Delivery *list, Arena *memory, Delivery **ret_lines, SummaryCounts *ret_counts)
{
        SummaryDraft draft = { .list = list, .memory = memory };
        draft.escalation_count = recent_escalations_load(tx, list->recipient, &draft.escalations);
        if (draft.escalation_count < 0)
                return draft.escalation_count;
        const int queued = entries_add_to_draft(tx, &draft);
        if (queued < 0)
                return queued;
        int r = 0;
        for (size_t i = 0; i < draft.count && !draft.is_needed; i++) {
                if (draft.lines[i].is_correction)
                        continue;
                r = outbox_drop(tx, draft.lines[i].entry, TEXT("not enough for a daily summary on its own"));
                if (r < 0)
                        return r;
        }
        if (!draft.is_needed)
                return r;

        Delivery *computed;
        const int computed_count = summary_lines_compute(tx, list->recipient, &computed);
        if (computed_count < 0)
                return computed_count;
        draft_reserve(tx, &draft, computed_count);
        for (int i = 0; i < computed_count; i++)
                if (!line_repeats_escalation(&draft, &computed[i]))
                        draft.lines[draft.count++] = (SummaryLine){ &computed[i], .is_overdue = true };
        Delivery **lines = arena_array(tx->arena, Delivery *, draft.count);
        r = lines_merge(tx, &draft, lines, ret_counts);
        if (r < 0)
                return r;
        ret_counts->is_partial = queued == ENTRIES_MAX;
        const int shown = lines_store_and_select(tx, list, lines, (int)ret_counts->lines, ENTRIES_MAX - queued);
        if (shown < 0)
                return shown;
        *ret_lines = arena_array(tx->arena, Delivery, (size_t)shown);
        for (int i = 0; i < shown; i++)
                (*ret_lines)[i] = *lines[i];
        return shown;
}

int daily_summary_describe(Txn *tx, Subject *s, const Delivery *line)
{
        const Person *reader = txn_recipient(tx, line);
        const FollowUp *work = delivery_follow_up(&s->c, line);
        const Person *assignee =
                daily_summary_section(line) < SUMMARY_TOO_OLD ? responsible_party(tx, s, work).person : NULL;
        if (!assignee || !reader)
                return 0;
        const WallTime back_at = absence_back_at(s->scene.absences, assignee->id,
                                                 hours_next_open(&assignee->hours, assignee->zone, tx->now));
        if (zone_day(assignee->zone, back_at) > zone_day(assignee->zone, tx->now) &&
            wall_before(back_at, assignee->until))
                s->occasion.back_at = back_at;
        const Party substitute = absence_at(s->scene.absences, assignee->id, tx->now)
                                         ? recipient_substitute(tx, NULL, assignee->id, TEXT_NONE, tx->now)
                                         : (Party){ 0 };
        s->occasion.substitute = party_is_somebody(substitute) ? party_name(substitute) : TEXT_NONE;
        return miss_context_describe(tx, s, reader);
}
