/* case_search.h - the part of case_list() that reads responses. */
#pragma once

#include "query/case_list.h"

/* Returns all hits, sorted and without paging. `filter` must come from case_list_filter(). */
int case_search(Store *store, const CaseQuery *query, CaseFilter filter, Arena *arena, CaseResults *ret) MUST_CHECK;
