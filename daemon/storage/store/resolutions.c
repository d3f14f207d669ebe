#include "store/resolutions.h"

#include "store/events.h"
#include "store/internal.h"

/* ---- the stored form ---------------------------------------------------------------------------------------------- */

/* Each attempt is stored as a JSON array, which the view v_resolution also reads:
 * [sequence, outcome, answer, spares_rep, is_corrected, 7 times, rep, unit, missed_by, missed_unit] */
#define TIMES_OF(r)                                                                                                    \
        {                                                                                                              \
                &(r)->began_at, &(r)->first_due_at, &(r)->due_at, &(r)->missed_at, &(r)->closed_at, &(r)->answered_at, \
                        &(r)->ended_at                                                                                 \
        }
#define TEXTS_OF(r)                                                       \
        {                                                                 \
                &(r)->rep, &(r)->unit, &(r)->missed_by, &(r)->missed_unit \
        }

static void resolution_write(const Resolution *r, JsonWriter *w)
{
        const int64_t numbers[] = { r->sequence, r->outcome, r->answer, r->spares_rep, r->is_corrected };
        const WallTime *const times[] = TIMES_OF(r);
        const Text *const texts[] = TEXTS_OF(r);
        json_open(w, '[');
        for (size_t i = 0; i < COUNT_OF(numbers); i++)
                json_put_integer(w, i == 1 && r->outcome == OUTCOME_MAX ? -1 : numbers[i]);
        for (size_t i = 0; i < COUNT_OF(times); i++)
                json_put_integer(w, times[i]->us);
        for (size_t i = 0; i < COUNT_OF(texts); i++)
                json_put_text(w, *texts[i]);
        json_close(w, ']');
}

static bool resolution_read(const JsonValue *array, Resolution *r)
{
        int64_t numbers[5];
        WallTime *const times[] = TIMES_OF(r);
        Text *const texts[] = TEXTS_OF(r);
        JsonWalk walk = json_walk(array);
        for (size_t i = 0; i < COUNT_OF(numbers); i++)
                if (!json_next(&walk) || !json_integer(walk.value, &numbers[i]))
                        return false;
        for (size_t i = 0; i < COUNT_OF(times); i++)
                if (!json_next(&walk) || !json_integer(walk.value, &times[i]->us))
                        return false;
        for (size_t i = 0; i < COUNT_OF(texts) && json_next(&walk); i++)
                *texts[i] = json_text(walk.value);
        r->sequence = (int32_t)numbers[0];
        r->outcome = numbers[1] < 0 ? OUTCOME_MAX : (Outcome)numbers[1];
        r->answer = (CustomerView)numbers[2];
        r->spares_rep = numbers[3] != 0;
        r->is_corrected = numbers[4] != 0;
        return numbers[1] < OUTCOME_MAX && numbers[2] >= 0 && numbers[2] < CUSTOMER_VIEW_MAX && r->rep.data;
}

static int column_bind(Db *db, const void *row UNUSED, const void *member, BoundValue *ret)
{
        const ResolutionList *list = member;
        *ret = (BoundValue)V_TEXT(TEXT_NONE);
        if (list->count == 0)
                return 0;
        Buffer b = buffer_in(db->scratch);
        JsonWriter w = json_writer(&b);
        json_open(&w, '[');
        for (size_t i = 0; i < list->count; i++)
                resolution_write(&list->items[i], &w);
        json_close(&w, ']');
        *ret = (BoundValue)V_TEXT(buffer_text(&b));
        return 0;
}

static int column_read(Db *db, Cursor *cursor, int column, Arena *arena, void *row UNUSED, void *member)
{
        const Text text = db->driver->text(cursor, column);
        ResolutionList *list = member;
        const JsonValue *array = NULL;
        if (!text.data)
                return 1;
        if (json_read_in(arena, text, &array) != JSON_FAULT_NONE || json_type(array) != JSON_ARRAY)
                return 0;
        *list = (ResolutionList){ arena_array(arena, Resolution, json_count(array)), 0 };
        for (JsonWalk walk = json_walk(array); json_next(&walk);)
                if (!resolution_read(walk.value, &list->items[list->count++]))
                        return 0;
        return 1;
}

const Codec resolutions_codec = { column_bind, column_read };

ResolutionList resolutions_copy(Arena *arena, ResolutionList list)
{
        const ResolutionList copy = { arena_array(arena, Resolution, list.count), list.count };
        for (size_t i = 0; i < list.count; i++) {
                copy.items[i] = list.items[i];
                Text *const texts[] = TEXTS_OF(&copy.items[i]);
                for (size_t j = 0; j < COUNT_OF(texts); j++)
                        *texts[j] = arena_text(arena, *texts[j]);
        }
        return copy;
}

static const char *const question_texts[QUESTION_MAX] = { "off",      "no-address", "stopped", "bounced",
                                                          "not-sent", "commitment", "pending", "asked" };
DEFINE_TEXT(QuestionState, question)

/* ---- rebuilding --------------------------------------------------------------------------------------------------- */

STATEMENT(SQL_EVENTS_OF_RANGE, SCAN,
          "SELECT {case_event} FROM case_event WHERE case_number BETWEEN ? AND ? ORDER BY case_number, sequence");
ROW_TYPE(REBUILT, "rebuilt", Case, { CODED(resolutions_codec, "resolutions", Case, resolutions) });
STATEMENT(SQL_REBUILT_SAVE, KEYED, "UPDATE cases SET {rebuilt=} WHERE number = ?", .rows = &REBUILT);

int store_resolutions_rebuild(Store *store, int64_t first, int64_t last, Arena *arena)
{
        EventRow *events = NULL;
        const int count =
                rows_find(store->db, &SQL_EVENTS_OF_RANGE, VALUES(V_INTEGER(first), V_INTEGER(last)), arena, &events);
        if (count < 0)
                return count;
        Case c = { 0 };
        for (int i = 0; i < count; i++) {
                CaseOutcome outcome;
                if (c.number != events[i].case_number)
                        c = (Case){ .number = events[i].case_number };
                c.sequence = events[i].sequence - 1;
                case_step(&c, &events[i].event, arena, &outcome);
                c = outcome.next;
                const bool is_last_event = i + 1 == count || events[i + 1].case_number != c.number;
                if (!is_last_event || c.resolutions.count == 0)
                        continue;
                const int r = statement_run(store->db, &SQL_REBUILT_SAVE, &c, VALUES(V_INTEGER(c.number)));
                if (r < 0)
                        return r;
        }
        return 0;
}
