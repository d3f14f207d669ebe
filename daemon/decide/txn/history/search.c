#include "search.h"

#include "store/outbox.h"

enum {
        DELIVERIES_MAX = 1000 /* how many of a case's newest deliveries are searched */
};

int history_select(const HistoryQuery *query, DeliveryTest test, Delivery **ret)
{
        const DeliveryFilter filter = { .case_number = query->c->number, .limit = DELIVERIES_MAX };
        Delivery *rows;
        const int count = store_deliveries(query->tx->store, &filter, query->tx->arena, &rows);
        if (count < 0)
                return count;

        int selected = 0;
        for (int i = 0; i < count; i++)
                if (test(query, &rows[i]))
                        rows[selected++] = rows[i];
        *ret = rows;
        return selected;
}

int history_has(const HistoryQuery *query, DeliveryTest test)
{
        const ArenaMark start = arena_mark(query->tx->arena);
        Delivery *rows;
        const int count = history_select(query, test, &rows);
        arena_rewind(query->tx->arena, start);
        return MIN_OF(count, 1);
}
