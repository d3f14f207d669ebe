/* events.h - the event log of each case, and the queue of events to publish to Kafka.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/case.h"
#include "store/connection.h"

/* The stored form of an event. Its JSON is complete: reading it back gives the same event (S5). */
void case_event_write(const CaseEvent *event, JsonWriter *w);
bool case_event_read(Arena *arena, const JsonValue *object, EventKind kind, CaseEvent *ret);

typedef struct EventRow {
        int64_t case_number;
        int32_t sequence;
        CaseEvent event;
} EventRow;
/* Has the case been with them? */
bool events_name_owner(const EventRow *events, int count, Text id);
bool events_is_undone(const EventRow *newest, int index);
/* A reply to the closing question waits: the customer has written since the case was closed as resolved, but said neither
 * yes nor no. */
bool events_await_mark(const Case *c, const EventRow *newest, int count);
const EventRow *events_last_owner(const EventRow *newest, int count); /* the latest that set the owner; NULL: none */

int store_event_add(Store *store, const EventRow *row) MUST_CHECK;
/* When it was recorded; unset: there is no such event. */
int store_event_time(Store *store, int64_t case_number, int64_t sequence, WallTime *ret) MUST_CHECK;
/* What this key stands for; that of the case, if several have it. -ENOENT */
int store_event_of_key(Store *store, Text key, int64_t case_number, Arena *arena, EventRow *ret) MUST_CHECK;
/* The newest first. */
int store_events(Store *store, int64_t case_number, Page page, Arena *arena, EventRow **ret_rows) MUST_CHECK;
/* Of these, what people did. */
int store_acts(Store *store, int64_t case_number, Page page, Arena *arena, EventRow **ret_rows) MUST_CHECK;
/* Of all corrected cases, the events that may hold or undo a correction: by case, the newest first. */
int store_corrections(Store *store, Arena *arena, EventRow **ret_rows) MUST_CHECK;
/* The events that have OTHER_SENDER_MARK in any of their texts. */
int store_other_senders(Store *store, Arena *arena, EventRow **ret_rows) MUST_CHECK;

/* An event that kafka.events does not have yet. */
typedef struct EventOut {
        int64_t row; /* counts them in the order in which they were committed */
        int64_t case_number;
        int32_t sequence;
        Text type; /* as other systems know it: "case.opened" */
} EventOut;
/* Hands out row->row: never the same one twice, as long as the store is open. */
int store_event_out_add(Store *store, EventOut *row) MUST_CHECK;
/* The next `limit` behind `after`, those of a case together and in their order. */
int store_events_out(Store *store, int64_t after, size_t limit, Arena *arena, EventOut **ret_rows) MUST_CHECK;
/* They are there now, up to this row. */
int store_events_out_trim(Store *store, int64_t up_to) MUST_CHECK;

/* An event, and the case as it stood after it. Of a case with more than a hundred events: as it stands now. */
int store_case_then(Store *store, int64_t number, int32_t sequence, Arena *arena, CaseEvent *ret_event,
                    Case *ret) MUST_CHECK;
