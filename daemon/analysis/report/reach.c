#include "report/reach.h"

typedef struct ReachScan {
        const Principal *reader;
        bool reads_fields;
        Reach *found;
} ReachScan;

static AccessLevel owner_access(const Principal *reader, Operation operation, Text owner)
{
        return access_decide(reader, operation, &(Case){ .owner = owner });
}

bool reader_has_owner_or_rep_access(const Principal *reader, Operation operation, const Fact *f)
{
        return owner_access(reader, operation, f->owner) != ACCESS_NONE ||
               owner_access(reader, operation, f->rep) != ACCESS_NONE;
}

/* Partial access does not include a case's value or cause. */
static bool reads_cases_in_full(Text owner, const void *reader)
{
        return owner_access(reader, OPERATION_READ_CASES, owner) == ACCESS_FULL;
}

FigureReader figure_reader_of(const Principal *reader)
{
        /* A reader who may fully read a stranger's case may read every case. */
        return (FigureReader){ reads_cases_in_full(TEXT(""), reader), reads_cases_in_full, reader };
}

/* Returns whether the reader may list this case and its comments. A list that is filtered by a response field needs
 * full access. */
static Reach case_listing_rights(const ReachScan *scan, const Fact *f)
{
        if (scan->reads_fields && owner_access(scan->reader, OPERATION_READ_CASES, f->owner) != ACCESS_FULL)
                return (Reach){ 0 };
        return (Reach){ reader_has_owner_or_rep_access(scan->reader, OPERATION_READ_CASES, f),
                        reader_has_owner_or_rep_access(scan->reader, OPERATION_READ_COMMENTS, f) };
}

/* Clears the flags in scan->found if the reader cannot list this case. It is used as a query filter to visit every
 * case in scope, and always returns false. */
static bool case_visit_narrow_listing_rights(const Fact *f, const void *userdata)
{
        const ReachScan *scan = userdata;
        if (fact_was_promised(f) && (scan->found->has_cases || scan->found->has_comments)) {
                const Reach one = case_listing_rights(scan, f);
                scan->found->has_cases &= one.has_cases;
                scan->found->has_comments &= one.has_comments;
        }
        return false;
}

int reach_find(Store *store, const Principal *reader, const FigureQuery *query, Reach *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(256);
        const ReachScan scan = { reader, query->field.data != NULL, ret };
        const bool has_feedback = access_decide(reader, OPERATION_READ_COMMENTS, NULL) != ACCESS_NONE;
        /* Test a stranger's case first: access to it implies access to anybody's. */
        *ret = case_listing_rights(&scan, &(Fact){ .owner = TEXT(""), .rep = TEXT("") });
        if (!principal_has_team(reader) || (ret->has_cases && ret->has_comments == has_feedback))
                return 0;
        *ret = (Reach){ true, has_feedback };
        if (query->under.count > 0 && text_equal(query->under.ids[0], reader->person) && reader->is_manager &&
            !scan.reads_fields)
                return 0;
        FigureQuery inspection = *query;
        Text none;
        inspection.includes = case_visit_narrow_listing_rights;
        inspection.userdata = &scan;
        /* These subsets cover the period's cases, its missed deadlines, and the cases that are open now. */
        static const Subset WALKS[] = { SUBSET_CASES, SUBSET_MISSED, SUBSET_WAITING };
        int r = 0;
        for (size_t i = 0; i < COUNT_OF(WALKS) && (ret->has_cases || ret->has_comments); i++) {
                r = figures_cases(store, reader->config, &inspection, WALKS[i], scratch, &none);
                if (r < 0)
                        return r;
        }
        return r;
}

int reach_has_any(Store *store, const Config *config, const FigureQuery *query)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Text numbers;
        const int r = figures_cases(store, config, query, SUBSET_CASES, scratch, &numbers);
        return r < 0 ? r : !text_is(numbers, "[]");
}

static int comments_count_as_administrator(Store *store, CaseQuery list, const FigureQuery *query, Arena *arena,
                                           CaseResults *ret)
{
        list.principal = PRINCIPAL_OF_ADMINISTRATOR;
        list.lists_comments = true;
        list.filter.from = query->from;
        list.filter.until = query->until;
        list.filter.limit = 1;
        const int r = list.filter.numbers.data
                              ? 0
                              : figures_cases(store, list.config, query, SUBSET_CASES, arena, &list.filter.numbers);
        return r < 0 ? r : case_list(store, &list, arena, ret);
}

int reach_has_comment(Store *store, const Config *config, const FigureQuery *query, Text numbers, Text cause)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        const CaseQuery list = { .config = config,
                                 .filter = { .cause = cause, .numbers = numbers },
                                 .extent = EXTENT_FIRST };
        CaseResults found;
        const int r = comments_count_as_administrator(store, list, query, scratch, &found);
        return r < 0 ? r : found.comments > 0;
}

int comment_topics_count(Store *store, const Config *config, const FigureQuery *query, Text numbers, Arena *arena,
                         CaseResults *ret)
{
        const CaseQuery list = { .config = config, .filter.numbers = numbers, .extent = EXTENT_SAMPLE };
        return comments_count_as_administrator(store, list, query, arena, ret);
}
