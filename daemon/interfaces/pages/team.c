#include "team.h"

#include <errno.h>

#include "access/link.h"
#include "page_parts.h"
#include "web/web.h"

enum {
        SECTION_ROWS_MAX = 200
};

bool person_is_user_or_team_member(const PageView *p, Text id)
{
        return roster_person(&p->config->roster, id, p->now) &&
               access_decide(&p->principal, OPERATION_RECORD_ABSENCE, &(Case){ .owner = id }) != ACCESS_NONE;
}

TextList team_members_except_user(const PageView *p)
{
        const Roster *roster = &p->config->roster;
        TextList members = { arena_array(p->q->arena, Text, roster->person_count), 0 };
        for (const Person *person = roster->persons; person < roster->persons + roster->person_count; person++)
                if (person != p->reader && person == roster_person(roster, person->id, p->now) &&
                    person_is_user_or_team_member(p, person->id))
                        members.texts[members.count++] = person->id;
        return members;
}

int owner_has_cases_in_state(const PageView *p, Text owner, StateFilter state)
{
        const CaseFilter filter = { state, .owner = owner, .visible = { .hides_drills = true, .hides_silent = true } };
        return store_case_exists(session_store(p->session), &filter);
}

void person_and_absences_write(const PageView *p, Text id)
{
        json_members(&p->q->json, J_TEXT("id", id), J_TEXT("name", page_name(p, id)));
        json_key(&p->q->json, "absences");
        absences_write(p->q, p->session, id, p->eyes.language, p->now);
}

static int row_write(const PageView *p, const WorkRow *work, Text person)
{
        const WorkItem *item = work->items[0];
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        JsonWriter *w = &p->q->json;
        const bool has_words = item->kind == WORK_HELP || item->kind == WORK_REPLY;
        PageView view = *p;
        Case c;
        ListRow row;
        int r = store_case_load(session_store(p->session), item->case_number, scratch, &c);
        if (r < 0)
                return r;
        /* For work in another team's case, grant the same access as the link in its notification does. */
        const WorkList all = page_case_work(p, &c, scratch);
        const Work *request = work_find(all, WORK_HELP);
        if (item->kind == WORK_HELP && request && work_belongs_to(request, p->principal.person))
                view.principal.covered_case = c.number;
        if (principal_has_part_in_work(&p->principal, all))
                view.principal.linked_case = c.number;
        r = list_row_load(&view, &(CaseHit){ .number = c.number, .c = &c }, scratch, &row);
        json_open(w, '{');
        page_work_kind_and_due_write(p, item, &c);
        json_members(
                w, J_INTEGER("case", c.number), J_TEXT("who", page_name(p, person)),
                J_TEXT("what", r >= 0 && (!has_words || row.is_full) ? page_work_excerpt(item, scratch) : TEXT_NONE));
        json_field_text(w, "substitute", item->substitute.data ? page_name(p, item->substitute) : TEXT_NONE);
        if (r >= 0) {
                page_other_work_write(p, work, &c, row.is_full);
                r = list_row_write(p, &row, false, scratch);
        }
        json_close(w, '}');
        return r == -ENOENT ? 0 : r;
}

int team_item_write(const PageView *p, const WorkItem *item, Text person)
{
        return row_write(p, &(WorkRow){ &item, 1 }, person);
}

/* ---- one member's queue ------------------------------------------------------------------------------------------ */

static int section_write(const PageView *p, const WorkRows *all, WorkSection section)
{
        JsonWriter *w = &p->q->json;
        size_t shown = 0;
        json_open(w, '{');
        json_field_open(w, "items", '[');
        for (size_t i = 0; i < all->count && shown < SECTION_ROWS_MAX; i++)
                if (all->rows[i].items[0]->section == section) {
                        const int r = row_write(p, &all->rows[i], TEXT_NONE);
                        if (r < 0)
                                return r;
                        shown++;
                }
        json_close(w, ']');
        json_members(w, J_WORD("section", work_section_text(section)), J_INTEGER("count", all->counts[section]),
                     J_INTEGER("omitted", all->counts[section] - shown));
        json_close(w, '}');
        return 0;
}

int team_queue_page(const PageView *p)
{
        JsonWriter *w = &p->q->json;
        Text person = web_parameter(p->q->arena, p->query, "person");
        WorkQueue *queue = NULL;
        if (!person_is_user_or_team_member(p, person))
                return -ENOENT;
        int r = work_queues(p->session, (TextList){ &person, 1 }, p->now, p->q->arena, &queue);
        if (r < 0)
                return r;
        const WorkRows rows = work_rows_group(queue, p->q->arena);
        json_open(w, '{');
        person_and_absences_write(p, person);
        json_field_bool(w, "has_open", owner_has_cases_in_state(p, person, STATE_FILTER_OPEN) > 0);
        json_field_open(w, "sections", '[');
        for (WorkSection section = 0; section < WORK_REFERRED; section++) {
                r = section_write(p, &rows, section);
                if (r < 0)
                        return r;
        }
        json_close(w, ']');
        json_close(w, '}');
        return r;
}
