/* lines.c - gives each case one line, puts the lines in reading order, and stores them. */
#include <stdlib.h>

#include "case/delivery_key.h"
#include "draft.h"
#include "outbox/lists.h"
#include "store/outbox.h"

enum {
        SHOWN_IN_CHAT = 20,
        SHOWN_IN_MAIL = 50
};

void draft_add(SummaryDraft *draft, SummaryLine line)
{
        draft->lines = arena_grow(draft->scratch, draft->lines, draft->count, &draft->capacity, sizeof(SummaryLine));
        draft->lines[draft->count++] = line;
}

SummaryLine line_of_entry(Delivery *entry)
{
        return (SummaryLine){
                .case_number = entry->case_number,
                .rank = entry->rank,
                .section = daily_summary_section(entry),
                .entry = entry,
        };
}

SummaryLine line_of_work(const Case *c, const Work *work, ReaderRole role)
{
        const Message message = work_rules(work->kind)->overdue;
        return (SummaryLine){
                .case_number = c->number,
                .rank = list_rank(c, NULL),
                .section = daily_summary_section_of_kind(message),
                .is_overdue = true,
                .message = message,
                .epoch = c->epoch,
                .sequence = c->sequence,
                .follow_up_number = work->follow_up ? work->follow_up->number : 0,
                .role = role,
        };
}

Delivery line_delivery(const Txn *tx, const SummaryLine *line, const Person *reader)
{
        return (Delivery){
                .case_number = line->case_number,
                .epoch = line->epoch,
                .key = delivery_key_of_summary_line(zone_day(reader->zone, tx->now), line->follow_up_number),
                .sequence = line->sequence,
                .recipient = reader->id,
                .instead_of = line->role.instead_of,
                .why = line->role.why,
                .message = line->message,
                .due_at = tx->now,
                .next_at = tx->now,
                .rank = line->rank,
        };
}

/* ---- order ------------------------------------------------------------------------------------------------------- */

static int keys_compare(const int64_t keys[][2], size_t count)
{
        for (size_t i = 0; i < count; i++)
                if (keys[i][0] != keys[i][1])
                        return keys[i][0] < keys[i][1] ? -1 : 1;
        return 0;
}

/* Lines with an entry come first, the oldest leading. */
static int64_t line_queue_position(const SummaryLine *line)
{
        return line->entry ? line->entry->row : INT64_MAX;
}

/* Within a case, the line that will stand for the others comes first. */
static int lines_compare_by_case(const void *left, const void *right)
{
        const SummaryLine *a = left, *b = right;
        const int64_t keys[][2] = {
                { a->case_number, b->case_number },
                { b->is_overdue, a->is_overdue },
                { a->section, b->section },
                { line_queue_position(a), line_queue_position(b) },
                { a->follow_up_number, b->follow_up_number },
                { a->role.why, b->role.why },
        };
        return keys_compare(keys, COUNT_OF(keys));
}

static int lines_compare_for_reading(const void *left, const void *right)
{
        const SummaryLine *a = left, *b = right;
        const int64_t keys[][2] = {
                { a->section, b->section },
                { a->rank, b->rank },
                { line_queue_position(a), line_queue_position(b) },
                { a->case_number, b->case_number },
        };
        return keys_compare(keys, COUNT_OF(keys));
}

/* ---- one line for each case -------------------------------------------------------------------------------------- */

static bool line_is_about_team(const SummaryLine *line)
{
        if (!line->entry)
                return line->role.why != RECIPIENT_OWNER;
        return !delivery_is_to_assignee(line->entry) && line->section != SUMMARY_TOO_OLD;
}

/* Counts one case, given all its candidates. An outcome to check counts even if the case has overdue work too. */
static void case_count(const SummaryLine *candidates, size_t count, SummaryCounts *counts)
{
        const SummaryLine *line = &candidates[0];
        bool has_outcome = false;
        for (size_t i = 0; i < count; i++) {
                has_outcome |= candidates[i].section == SUMMARY_OUTCOMES;
                counts->is_about_team |= line_is_about_team(&candidates[i]);
        }
        counts->lines++;
        counts->overdue += line->is_overdue;
        counts->waiting += line->section <= SUMMARY_TOO_OLD && !line->is_overdue;
        counts->outcomes += has_outcome;
        counts->reviews += line->section == SUMMARY_REVIEWS;
}

static bool entry_has_note(const Delivery *entry)
{
        return !delivery_is_of_step(entry) && message_has(entry->message, KIND_SHOWS_NOTE) && entry->note.data;
}

static bool entry_is_about_other_work(const Delivery *entry, const SummaryLine *line)
{
        if (!is_of_follow_up(entry->message))
                return false;
        if (!line->entry) /* The entry would be the line's own if it were about the same item. */
                return true;
        return entry->message != line->entry->message || entry->occurrence != line->entry->occurrence;
}

/* A further entry of the line's case is sent with the summary if the line shows its note or its work. */
static int line_absorb(Txn *tx, SummaryLine *line, Delivery *entry, SummaryCounts *counts)
{
        if (entry_has_note(entry)) {
                line->notes = text_trim(arena_join(tx->arena, line->notes, TEXT(" "), entry->note));
                return 0;
        }
        if (entry_is_about_other_work(entry, line)) {
                counts->has_merged_work = true;
                return 0;
        }
        return outbox_drop(tx, entry, TEXT("it duplicates another line of the summary"));
}

/* Returns how many candidates from `first` on belong to one case. Each response to review stands alone. */
static size_t case_candidate_count(const SummaryDraft *draft, size_t first)
{
        const int64_t number = draft->lines[first].case_number;
        if (number == 0)
                return 1;
        size_t end = first;
        while (end < draft->count && draft->lines[end].case_number == number)
                end++;
        return end - first;
}

int draft_reduce(SummaryDraft *draft, SummaryCounts *counts)
{
        qsort(draft->lines, draft->count, sizeof(SummaryLine), lines_compare_by_case);
        size_t kept = 0, first = 0;
        while (first < draft->count) {
                SummaryLine *candidates = &draft->lines[first];
                const size_t count = case_candidate_count(draft, first);
                case_count(candidates, count, counts);
                for (size_t i = 1; i < count; i++) {
                        if (!candidates[i].entry)
                                continue;
                        const int r = line_absorb(draft->tx, &candidates[0], candidates[i].entry, counts);
                        if (r < 0)
                                return r;
                }
                draft->lines[kept++] = candidates[0];
                first += count;
        }
        draft->count = kept;
        return 0;
}

/* ---- what the message shows -------------------------------------------------------------------------------------- */

static int channel_lines_max(const ChannelDriver *driver)
{
        if (driver->is_mail || driver->is_system)
                return SHOWN_IN_MAIL;
        return driver->has_full_layout ? SHOWN_IN_CHAT : LIST_SHOWN_MAX;
}

static bool line_reports_new_event(const SummaryLine *line)
{
        return line->entry && !delivery_is_of_step(line->entry) && line->section != SUMMARY_SETTLED;
}

/* Up to half of the message is reserved for new events, which a long backlog of overdue work would otherwise hide. */
static int reserved_line_count(const SummaryDraft *draft, int lines_max)
{
        int count = 0;
        for (size_t i = 0; i < draft->count; i++)
                count += line_reports_new_event(&draft->lines[i]);
        return MIN_OF(count, lines_max / 2);
}

static int line_store(const SummaryDraft *draft, const SummaryLine *line, Delivery *ret)
{
        Txn *tx = draft->tx;
        Delivery row = line_delivery(tx, line, txn_recipient(tx, draft->list));
        row.channel = draft->list->channel;
        row.instead_of = arena_text(tx->arena, row.instead_of);
        const int is_new = store_delivery_add(tx->store, &row);
        if (is_new < 0)
                return is_new;

        row.list = delivery_list_number(draft->list);
        row.hold = HOLD_MORNING;
        row.next_at = WALL_NONE;
        *ret = row;
        return is_new ? store_delivery_save(tx->store, &row) : 0;
}

int draft_store_and_select(SummaryDraft *draft, int room, Delivery **ret_shown)
{
        Txn *tx = draft->tx;
        qsort(draft->lines, draft->count, sizeof(SummaryLine), lines_compare_for_reading);
        const int lines_max = channel_lines_max(config_channel(tx->config, draft->list->channel)->driver);
        int reserved = reserved_line_count(draft, lines_max);
        Delivery *shown = arena_array(tx->arena, Delivery, (size_t)lines_max);
        int count = 0;

        for (size_t i = 0; i < draft->count; i++) {
                const SummaryLine *line = &draft->lines[i];
                if (reserved > 0 && line_reports_new_event(line))
                        reserved--;
                const bool is_shown = count + reserved < lines_max;

                Delivery row;
                if (line->entry) {
                        row = *line->entry;
                } else if (is_shown || room > 0) {
                        room--;
                        const int r = line_store(draft, line, &row);
                        if (r < 0)
                                return r;
                } else {
                        continue;
                }
                row.merged_notes = line->notes;
                if (is_shown)
                        shown[count++] = row;
        }
        *ret_shown = shown;
        return count;
}
