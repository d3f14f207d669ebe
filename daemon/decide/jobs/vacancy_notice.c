#include "vacancy_notice.h"

#include "base/number_set.h"
#include "config/vacancies.h"
#include "outbox/outbox.h"
#include "store/meta.h"

enum {
        LINES_MAX = 40 /* in one notice */
};

static const char RECORD[] = "reported vacancies"; /* "marks:", then each vacancy's mark after a space */

/* Identifies what the operators are told. It survives a changed ID, reordered routes, and the removal of a leaver's
 * row. */
static int64_t vacancy_mark(const Vacancy *vacancy, Arena *arena)
{
        const Party owner = vacancy->owner;
        const Text key = owner.person ? person_key(owner.person) : owner.group->id;
        Text what = vacancy->rows ? vacancy->rows->file : TEXT_NONE;
        if (vacancy->route)
                what = arena_join(arena, TEXT("route "), vacancy->route->when_text);
        if (vacancy->territory)
                what = vacancy->territory->pattern;
        const Text whole = arena_textf(arena, "%lld " TEXT_F "\n" TEXT_F, (long long)vacancy->from.us, TEXT_ARG(key),
                                       TEXT_ARG(what));
        return (int64_t)(text_hash(whole) >> 1) | 1;
}

/* Returns whether the owner left before the first check, as at an upgrade. An inactive status is news even then,
 * because earlier releases ignored it. */
static bool is_history(const Vacancy *vacancy, const Roster *roster, WallTime now)
{
        const Person *row = roster_person_last(roster, party_id(vacancy->owner), now);
        const bool is_inactive = row && row->until.us == row->from.us;
        return !wall_is_set(vacancy->from) && !is_inactive;
}

static Text notice_text(const Config *config, const Vacancies *news, Arena *arena)
{
        bool has_begun = false;
        Buffer lines = buffer_in(arena);
        for (size_t i = 0; i < news->count; i++) {
                const Vacancy *vacancy = &news->items[i];
                has_begun |= !wall_is_set(vacancy->from);
                if (i < LINES_MAX)
                        buffer_putf(&lines, "- %s: %s\n", vacancy_subject(config, vacancy, arena).data,
                                    vacancy_cause(vacancy, arena).data);
        }
        if (news->count > LINES_MAX)
                buffer_putf(&lines, "- and %zu more; closedloopctl doctor lists them\n", news->count - LINES_MAX);
        return arena_textf(arena,
                           "%s\n" TEXT_F
                           "\nWithout an owner, their cases go to the next route that matches, or else to "
                           "the catch-all owner.\n\nWhat to do: Name a successor in closedloopd.conf (routes), "
                           "territories.csv or the table named above, then run closedloopctl reload.",
                           has_begun ? "routes or territories have lost their owner"
                                     : "routes or territories will lose their owner",
                           TEXT_ARG(buffer_text(&lines)));
}

static void marks_parse(Text record, NumberSet *marks)
{
        int64_t mark;
        for (Text word; text_split(&record, ' ', &word);)
                if (text_integer(word, &mark) && mark > 0)
                        number_set_add(marks, mark);
}

int vacancies_notify(Txn *tx)
{
        Text stored;
        int r = store_meta_get(tx->store, RECORD, tx->arena, &stored);
        if (r < 0)
                return r;

        CLEANUP(number_set_done) NumberSet reported = { 0 };
        marks_parse(stored, &reported);
        const Vacancies all = vacancies_find(tx->config, tx->now, tx->arena);
        Vacancies news = { .items = arena_array(tx->arena, Vacancy, all.count + 1) };
        Buffer record = buffer_in(tx->arena);
        buffer_put_literal(&record, "marks:");
        for (const Vacancy *vacancy = all.items; vacancy < all.items + all.count; vacancy++) {
                const int64_t mark = vacancy_mark(vacancy, tx->arena);
                buffer_putf(&record, " %lld", (long long)mark);
                const bool is_known = stored.data ? number_set_has(&reported, mark)
                                                  : is_history(vacancy, &tx->config->roster, tx->now);
                if (!is_known)
                        news.items[news.count++] = *vacancy;
        }
        if (text_equal(stored, buffer_text(&record)))
                return 0;

        r = store_meta_set(tx->store, RECORD, buffer_text(&record));
        if (r < 0 || news.count == 0)
                return r;
        return outbox_notify_operators(tx, notice_text(tx->config, &news, tx->arena));
}
