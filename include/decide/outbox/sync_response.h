/* sync_response.h - adapts the view of a case to a system that keeps one record per case.
 * Errors:  those of the store. */
#pragma once

#include "txn/subject.h"

/* Adapts s->response for a sync request. If it has no comment, it gets the case's latest one. The fields that the
 * channel's url uses get their earliest values, so that the request always addresses the same record. If the case
 * never had such a field, *ret_missing is set to its name; otherwise it is unchanged. */
int sync_response_fill_fields(Txn *tx, const Channel *channel, Subject *s, Text *ret_missing) MUST_CHECK;
