/* events.h - the event log of each case, and the queue of events to publish to Kafka.
 * Errors and conventions: store/connection.h.
 * Sources: case_codec.c, events.c. */
#pragma once

#include "case/case.h"
#include "store/connection.h"

/* These convert an event to its stored JSON and back, without loss (guarantee S5). */
void case_event_write(const CaseEvent *event, JsonWriter *w);
bool case_event_read(Arena *arena, const JsonValue *object, EventKind kind, CaseEvent *ret);

typedef struct EventRow {
        int64_t case_number;
        int32_t sequence;
        CaseEvent event;
} EventRow;
/* Returns whether any of the events made this person the case's owner. */
bool events_name_owner(const EventRow *events, int count, Text id);
bool events_is_undone(const EventRow *newest, int index);
/* Returns whether staff have yet to mark a reply: the customer has written since the case was closed as resolved,
 * but has said neither yes nor no. */
bool events_await_mark(const Case *c, const EventRow *newest, int count);
const EventRow *events_last_owner(const EventRow *newest, int count); /* Returns the latest event that set the owner, or NULL. */

int store_event_add(Store *store, const EventRow *row) MUST_CHECK;
/* Finds when the event was recorded. *ret is unset if there is no such event. */
int store_event_time(Store *store, int64_t case_number, int64_t sequence, WallTime *ret) MUST_CHECK;
/* Loads the event with this idempotency key, preferring one of this case. Returns -ENOENT if there is none. */
int store_event_of_key(Store *store, Text key, int64_t case_number, Arena *arena, EventRow *ret) MUST_CHECK;
/* Lists the case's events, newest first. */
int store_events(Store *store, int64_t case_number, Page page, Arena *arena, EventRow **ret_rows) MUST_CHECK;
/* Lists only the events that are actions by people, newest first. */
int store_acts(Store *store, int64_t case_number, Page page, Arena *arena, EventRow **ret_rows) MUST_CHECK;
/* Returns 1 if the case has an event of this kind, else 0. It can be prefetched. */
int store_case_has_event(Store *store, int64_t case_number, EventKind kind) MUST_CHECK;
/* Lists the events that may hold or undo a correction of contact details, for all corrected cases: by case, newest
 * first. */
int store_contact_details_corrections(Store *store, Arena *arena, EventRow **ret_rows) MUST_CHECK;
/* Lists the events that have OTHER_SENDER_MARK in any of their texts. */
int store_events_by_other_senders(Store *store, Arena *arena, EventRow **ret_rows) MUST_CHECK;

/* An event that waits to be published to kafka.events. */
typedef struct EventOut {
        int64_t row; /* a serial number, in the order of commits */
        int64_t case_number;
        int32_t sequence;
        Text type; /* as other systems know it: "case.opened" */
} EventOut;
/* Queues the event, and sets row->row. No number is used twice while the store is open. */
int store_event_out_add(Store *store, EventOut *row) MUST_CHECK;
/* Lists the next `limit` queued events after row `after`, sorted by case and sequence. */
int store_events_out(Store *store, int64_t after, size_t limit, Arena *arena, EventOut **ret_rows) MUST_CHECK;
/* Deletes the queued events up to this row, once they are published. */
int store_events_out_trim(Store *store, int64_t up_to) MUST_CHECK;

/* Loads an event, and the case as it stood after that event. From event 101 on, it gives the case as it stands now. */
int store_case_then(Store *store, int64_t number, int32_t sequence, Arena *arena, CaseEvent *ret_event,
                    Case *ret) MUST_CHECK;
