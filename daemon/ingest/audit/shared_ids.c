#include "audit/shared_ids.h"

#include "base/buffer.h"
#include "store/responses.h"
#include "text/name_index.h"
#include "values/placeholder.h"

enum {
        PEOPLE_MIN = 6, /* fewer people are plausible as the contacts of one real account */
        CASES_MAX = 32,
        RESPONSES_MAX = 64 /* only this many of a case's newest responses are examined */
};

/* Returns a key that identifies the respondent: the name, email or phone number, or TEXT_NONE. The name is
 * preferred, because the address may be the shared ID, and one person may have several addresses. */
static Text person_key(const ResponseRow *row, Arena *arena)
{
        static const char *const names[] = { "name", "email", "phone" };
        const JsonValue *fields;
        if (json_read_in(arena, row->fields, &fields) != JSON_FAULT_NONE)
                return TEXT_NONE;
        const Text customer = json_text(json_get(fields, TEXT("customer")));
        for (size_t i = 0; i < COUNT_OF(names); i++) {
                const Text text = json_text(json_get(fields, text_from(names[i])));
                if (text.len > 0 && !placeholder_is_identity(text) && !names_match(text, customer))
                        return name_key(arena, text);
        }
        return TEXT_NONE;
}

static int case_distinct_people_count(Store *store, int64_t case_number)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(16384);
        Text people[RESPONSES_MAX];
        size_t count = 0;
        ResponseRow *rows;
        const int r = store_responses_of_case(store, case_number, (Page){ .limit = RESPONSES_MAX }, arena, &rows);
        for (int i = 0; i < r; i++) {
                const Text key = person_key(&rows[i], arena);
                if (key.len > 0 && !text_is_among(key, people, count))
                        people[count++] = key;
        }
        return r < 0 ? r : (int)count;
}

int shared_customer_ids_find(Store *store, SharedIds *ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        SharedIds found = { 0 };
        int64_t *numbers;
        const int count = store_unclosed_cases_by_responses(store, PEOPLE_MIN, CASES_MAX, arena, &numbers);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                const int people = case_distinct_people_count(store, numbers[i]);
                if (people < 0)
                        return people;
                if (people >= PEOPLE_MIN && found.cases++ == 0) {
                        found.case_number = numbers[i];
                        found.people = people;
                }
        }
        *ret = found;
        return 0;
}

Text shared_customer_ids_text(const SharedIds *found, Arena *arena)
{
        Buffer b = buffer_in(arena);
        buffer_putf(&b, "case %lld has responses from at least %d people", (long long)found->case_number,
                    found->people);
        if (found->cases > 1) {
                buffer_put_literal(&b, "; the same applies to ");
                buffer_put_count(&b, found->cases - 1, "other case");
        }
        return buffer_text(&b);
}
