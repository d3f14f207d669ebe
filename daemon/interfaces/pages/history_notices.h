/* history_notices.h - collects the notifications that were sent between two other entries of a case's history, and
 * writes those that repeat as one entry.
 * Owns:    nothing; the notices are in the request's arena.
 * Called:  while the page's "story" array is open. */
#pragma once

#include "page_parts.h"

typedef struct Notice Notice;

/* An all-zero value is empty. */
typedef struct HistoryNotices {
        Notice *items;
        size_t count, capacity;
} HistoryNotices;

/* Adds the escalation notifications that the event caused. `outcome` is the result of replaying the event, because a
 * step that the event lists as due may still have been held back. */
void history_notices_add(const PageView *p, const CaseEvent *e, const CaseOutcome *outcome, HistoryNotices *notices);

/* Writes the collected notices as history entries, and empties the list. */
void history_notices_flush(const PageView *p, HistoryNotices *notices);
