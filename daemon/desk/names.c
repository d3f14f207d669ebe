#include "names.h"

void ask_resolve_names(Ask *q, const Roster *roster)
{
        static const char *const people[] = { "to", "owner", "from-owner", "delegate" };
        const bool is_action = verb_option(q->verb, TEXT("key")).data; /* in reports, --by is a grouping */
        for (size_t i = 0; i < q->option_count; i++) {
                Text name = q->options[i].name, *value = &q->options[i].value;
                if (text_is_one_of(name, people) || (is_action && text_is(name, "by")))
                        *value = arena_text(q->arena, roster_canonical_id(roster, *value));
                else if (text_is(name, "unit"))
                        *value = arena_text(q->arena, roster_canonical_unit(roster, *value));
        }
}
