/* roster_overlap.c - decides between rows of one person or territory whose dates overlap. */
#include "config/known_people.h"
#include "config/roster_load.h"
#include "text/name_index.h"

static Text owner_of(const RosterRow *row)
{
        return roster_canonical_id(&row->l->config->roster, row->cells[TERRITORY_OWNER]);
}

/* Returns whether other data supports the row: a territory's owner is in the roster, or a person's email address
 * equals the previously known one. This decides between two rows for the same days. */
static bool row_is_corroborated(const RosterRow *row)
{
        if (row->list == LIST_TERRITORIES)
                return roster_has(&row->l->config->roster, owner_of(row), row->l->now);
        const KnownPerson *known = known_person_named(row->l, row->id);
        return known && names_match(known->email, row->cells[PERSON_EMAIL]);
}

static void overlap_report(const RosterRow *faulty, const RosterRow *other, const char *effect)
{
        row_fault(faulty, "this row's dates overlap those on line %u%s", other->line, effect);
}

/* Decides between two rows that begin on the same day, and leaves the winner in *kept. */
static void same_start_conflict_resolve(RosterRow *kept, const RosterRow *row)
{
        const bool is_territory = row->list == LIST_TERRITORIES,
                   is_tie = row_is_corroborated(kept) == row_is_corroborated(row);
        if (is_territory && is_tie && kept->last_day == row->last_day && !text_equal(owner_of(kept), owner_of(row))) {
                row_fault(row, "line %u names a different owner for the same dates" TO_CATCH_ALL, kept->line);
                kept->fault = "several owners";
                return;
        }
        const bool replaces = !kept->fault && (is_tie ? row->last_day > kept->last_day : row_is_corroborated(row));
        overlap_report(replaces ? kept : row, replaces ? row : kept, " (the row is skipped)");
        if (replaces)
                *kept = *row;
}

static bool rows_differ_only_in_status(const RosterRow *a, const RosterRow *b)
{
        for (size_t i = 0; i < PERSON_COLUMNS; i++)
                if (i != PERSON_STATUS && !text_equal(a->cells[i], b->cells[i]))
                        return false;
        return true;
}

/* An export may have a row for each of a person's jobs. An active row then replaces an inactive one that does not begin
 * later. Returns false if the statuses do not decide, and otherwise leaves the winner in *kept. */
static bool status_conflict_resolve(RosterRow *kept, const RosterRow *row)
{
        if (row->list != LIST_PEOPLE)
                return false;
        if (kept->is_inactive) {
                *kept = *row;
                return true;
        }
        return row->first_day == kept->first_day && (row->is_inactive || rows_differ_only_in_status(kept, row));
}

size_t rows_separate(RosterRow *rows, size_t count)
{
        size_t kept = MIN_OF(count, (size_t)1);
        for (size_t i = 1; i < count; i++) {
                RosterRow *last = &rows[kept - 1];
                const RosterRow *row = &rows[i];
                if (!text_equal(last->id, row->id) || row->first_day > last->last_day) {
                        rows[kept++] = *row;
                } else if (status_conflict_resolve(last, row)) {
                        continue;
                } else if (row->first_day == last->first_day) {
                        same_start_conflict_resolve(last, row);
                } else if (row->last_day < last->last_day) {
                        /* The row lies inside the previous one, and would end its period early. */
                        overlap_report(row, last, " (the row is skipped)");
                } else {
                        overlap_report(last, row, " (this row ends where that one begins)");
                        last->last_day = row->first_day - 1;
                        rows[kept++] = *row;
                }
        }
        return kept;
}
