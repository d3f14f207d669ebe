#include "query/case_list.h"

#include "case_search.h"

static bool comments_are_visible(const CaseQuery *query, const Case *c)
{
        Principal reader = query->principal;
        for (size_t i = 0; i < query->grantors.count; i++)
                if (access_decide(&query->grantors.items[i], OPERATION_READ_COMMENTS, c) == ACCESS_NONE)
                        reader.has_counted_cases = false;
        return access_decide(&reader, OPERATION_READ_COMMENTS, c) != ACCESS_NONE;
}

static bool case_is_visible(const CaseQuery *query, const Case *c)
{
        const Principal *p = &query->principal;
        if ((query->scope == SCOPE_FILTER_MINE && !principal_has_owner_rights(p, c->owner)) ||
            (query->scope == SCOPE_FILTER_TEAM && !principal_supervises(p, c->owner)))
                return false;
        if (query->reads_fields && access_decide(p, OPERATION_READ_CASES, c) != ACCESS_FULL)
                return false;
        if (query->lists_comments)
                return comments_are_visible(query, c);
        return access_decide(p, OPERATION_READ_CASES, c) >= (query->topic ? ACCESS_FULL : ACCESS_PARTIAL);
}

static Text visible_owners_json(const CaseQuery *query, Case example, Arena *arena)
{
        const Roster *roster = &query->config->roster;
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '[');
        for (size_t i = 0; i < roster->person_count + roster->group_count; i++) {
                example.owner =
                        i < roster->person_count ? roster->persons[i].id : roster->groups[i - roster->person_count].id;
                if (case_is_visible(query, &example))
                        json_put_text(&w, example.owner);
        }
        for (size_t i = 0; roster->leavers && i < roster->leavers->person_count; i++) {
                example.owner = roster->leavers->persons[i].id;
                if (case_is_visible(query, &example))
                        json_put_text(&w, example.owner);
        }
        json_close(&w, ']');
        return buffer_text(&b);
}

/* The filter is derived by asking access_decide() about example cases, so that the access rules are not duplicated
 * here. */
CaseFilter case_list_filter(const CaseQuery *query, Arena *arena)
{
        const Principal *p = &query->principal;
        const Case of_stranger = { .owner = TEXT(""), .territory = p->territory };
        const Case drill = { .owner = p->person, .territory = p->territory, .is_drill = true };
        const Case shadow = { .owner = p->person, .territory = p->territory, .mode = MODE_SHADOW };
        const Operation operation = query->lists_comments ? OPERATION_READ_COMMENTS : OPERATION_READ_CASES;
        CaseFilter filter = query->filter;
        filter.visible.owners =
                case_is_visible(query, &of_stranger) ? TEXT_NONE : visible_owners_json(query, of_stranger, arena);
        filter.visible.hides_drills = access_decide(p, operation, &drill) == ACCESS_NONE;
        filter.visible.hides_silent = access_decide(p, operation, &shadow) == ACCESS_NONE;
        if (filter.is_by_value) { /* The sort order must not reveal a value that the case page hides. */
                const CaseQuery in_full = { *p, query->config, .reads_fields = true };
                filter.valued_owners = case_is_visible(&in_full, &of_stranger)
                                               ? TEXT_NONE
                                               : visible_owners_json(&in_full, of_stranger, arena);
        }
        if (p->territory.data) {
                filter.visible.territory[0] = p->territory;
                filter.visible.territory[1] = roster_canonical_territory(&query->config->roster, p->territory);
        }
        return filter;
}

static size_t page_offset_clamp(const CaseQuery *query, size_t total)
{
        const CaseFilter *f = &query->filter;
        if (!query->is_counted || f->skip < total || f->limit == 0)
                return MIN_OF(f->skip, total);
        return total > 0 ? (total - 1) / f->limit * f->limit : 0;
}

static int page_load_by_search(Store *store, const CaseQuery *query, CaseFilter filter, Arena *arena, CaseResults *ret)
{
        int r = case_search(store, query, filter, arena, ret);
        if (r < 0)
                return r;
        ret->total = ret->count;
        ret->skipped = page_offset_clamp(query, ret->total);
        ret->hits += ret->skipped;
        ret->count -= ret->skipped;
        for (size_t i = 0; i < MIN_OF(ret->count, filter.limit); i++) {
                Case *c = arena_new_of(arena, Case);
                r = store_case_load(store, ret->hits[i].number, arena, c);
                ret->hits[i].c = c;
                if (r < 0)
                        return r;
        }
        return r;
}

static int page_load_by_sql(Store *store, const CaseQuery *query, CaseFilter filter, Arena *arena, CaseResults *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        int64_t total = INT64_MAX, *numbers = NULL;
        Case *cases = NULL;
        int count = query->is_counted ? store_case_count(store, &filter, &total) : 0;
        filter.skip = page_offset_clamp(query, (size_t)total);
        filter.limit += filter.limit > 0; /* One extra row shows whether there is a next page. */
        if (count >= 0 && total > 0)
                count = filter.limit > 0 ? store_cases(store, &filter, arena, &cases)
                                         : store_case_numbers(store, &filter, scratch, &numbers);
        if (count < 0)
                return count;
        must(count == 0 || cases || numbers);
        *ret = (CaseResults){ arena_array(arena, CaseHit, (size_t)count), (size_t)count, filter.skip, (size_t)total };
        for (int i = 0; i < count; i++)
                ret->hits[i] = cases ? (CaseHit){ cases[i].number, .c = &cases[i] } : (CaseHit){ numbers[i] };
        return 0;
}

int case_list(Store *store, const CaseQuery *query, Arena *arena, CaseResults *ret)
{
        const bool is_search = query->search.data || query->topic || query->lists_comments;
        CaseFilter filter = case_list_filter(query, arena);
        if (query->principal.has_counted_cases && !is_search && !query->reads_fields && filter.account == 0)
                /* Include the counted cases that now have another owner. Their rows are shown blank. */
                filter.visible.owners = TEXT_NONE;
        const int r = (is_search ? page_load_by_search : page_load_by_sql)(store, query, filter, arena, ret);
        if (r < 0)
                return r;
        ret->has_more = filter.limit > 0 && ret->count > filter.limit;
        ret->count = ret->has_more ? filter.limit : ret->count;
        return 0;
}
