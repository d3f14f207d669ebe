/* board.c - how it goes, for those above the reps: what waits, what was kept, and who waits longest. */
#include <sysexits.h>

#include "answers.h"
#include "desk/page.h"
#include "desk/sheet.h"
#include "page_parts.h"
#include "store/cases.h"

enum {
        OLDEST_MAX = 10,
        BROKEN_MAX = 16, /* channels */
};

static void line_write(JsonWriter *w, const Figures *f, const Notation *notation)
{
        json_members(w, J_TEXT("name", f->name), J_INTEGER("waiting", f->waiting), J_INTEGER("overdue", f->overdue));
        json_key(w, "in_time");
        figure_write(w, f, FIGURE_IN_TIME, notation);
}

static void groups_write(JsonWriter *w, const char *key, FigureGroups groups, const Notation *notation)
{
        json_field_open(w, key, '[');
        for (size_t i = 0; i < groups.count; i++) {
                json_open(w, '{');
                line_write(w, &groups.items[i], notation);
                json_close(w, '}');
        }
        json_close(w, ']');
}

static void owners_write(const PageView *p, const Facets *owners)
{
        const Staff staff = query_staff(p->session, p->now);
        json_field_open(&p->q->json, "owners", '[');
        for (size_t i = 0; i < owners->count; i++) {
                const Facet *f = &owners->items[i];
                if (f->cases > 0)
                        json_object(&p->q->json, J_TEXT("id", f->value), J_TEXT("name", page_name(p, f->value)),
                                    J_INTEGER("open", f->cases), J_INTEGER("waiting", f->waiting),
                                    J_INTEGER("overdue", f->overdue),
                                    J_BOOL("is_away", absence_at(staff.absences, f->value, p->now) != NULL));
        }
        json_close(&p->q->json, ']');
}

/* The workload of each owner, and the waiting cases with the earliest deadlines. */
static int open_cases_write(const PageView *p, const SheetReader *reader)
{
        JsonWriter *w = &p->q->json;
        const CaseQuery query = { .access = page_access(p), .state = STATE_FILTER_OPEN, .scope = SCOPE_FILTER_TEAM };
        CaseResults open;
        int r = case_search(session_store(p->session), &query, p->q->arena, &open);
        if (r < 0)
                return r;
        /* The counts of a report reader include cases that they may not list. */
        json_members(w, J_BOOL("has_team", access_has_team(&query.access)),
                     J_BOOL("has_lists", p->sees_all || reader->under.data));
        owners_write(p, &open.owners);
        json_field_open(w, "oldest", '[');
        for (size_t i = 0, written = 0;
             i < open.count && open.hits[i].state == CASE_OPEN && written < OLDEST_MAX && r >= 0; i++) {
                Case c;
                r = store_case_load(session_store(p->session), open.hits[i].number, p->q->arena, &c);
                if (r >= 0 && c.mode != MODE_UNIT) {
                        page_case_write(p, &c);
                        written++;
                }
        }
        json_close(w, ']');
        return r;
}

static int broken_write(const PageView *p)
{
        Waiting *waits = arena_array(p->q->arena, Waiting, BROKEN_MAX);
        size_t count = 0;
        int r = query_waiting(p->session, p->now, p->q->arena, waits, BROKEN_MAX, &count);
        json_field_open(&p->q->json, "broken", '[');
        for (size_t i = 0; i < count; i++)
                json_object(&p->q->json, J_TEXT("channel", waits[i].channel), J_INTEGER("messages", waits[i].count),
                            J_TEXT("since", page_time(p, waits[i].since)));
        json_close(&p->q->json, ']');
        return r;
}

bool page_shows(const PageView *p, Text owner)
{
        return p->sees_all || roster_is_under(&p->config->roster, owner, p->reader->id, p->now);
}

static int weeks_write(const PageView *p, const SheetReader *reader)
{
        JsonWriter *w = &p->q->json;
        FigureTable week, before;
        const int64_t monday = zone_day(reader->zone, p->now) - zone_local(reader->zone, p->now).weekday;
        const FigureQuery this = { .from = zone_day_begins(reader->zone, monday),
                                   .now = p->now,
                                   .zone = reader->zone,
                                   .under = reader->under,
                                   .with_all_waiting = true,
                                   .by = { BY_TERRITORY, BY_UNIT } };
        const FigureQuery last = { zone_day_begins(reader->zone, monday - 7), this.from, p->now,
                                   .under = reader->under };
        int r = figures_make(session_store(p->session), p->config, &this, p->q->arena, &week);
        if (r >= 0)
                r = figures_make(session_store(p->session), p->config, &last, p->q->arena, &before);
        if (r < 0)
                return r;
        figures_write(w, &week.all, &reader->notation);
        json_key(w, "before");
        figure_write(w, &before.all, FIGURE_IN_TIME, &reader->notation);
        groups_write(w, "territories", week.by[0], &reader->notation);
        groups_write(w, "units", week.by[1], &reader->notation);
        return 0;
}

void desk_board(Ask *q, Session *session, WallTime now)
{
        PageView p;
        SheetReader reader;
        if (!page_view(q, session, now, &p) || !sheet_reader(q, p.config, now, &reader))
                return;
        json_open(&q->json, '{');
        json_field_text(&q->json, "reader", p.reader->name);
        int r = weeks_write(&p, &reader);
        if (r >= 0)
                r = open_cases_write(&p, &reader);
        if (r >= 0)
                r = broken_write(&p);
        json_close(&q->json, '}');
        if (r < 0)
                (void)ask_fail(q, EX_IOERR, "the store could not be read");
}
