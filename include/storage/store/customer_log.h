/* customer_log.h - records, for each customer address, the messages that were sent to it and whether it is blocked.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

/* The numbers are stored. */
typedef enum CustomerLogKind {
        CUSTOMER_LOG_MESSAGE,
        CUSTOMER_LOG_ACKNOWLEDGEMENT,
        CUSTOMER_LOG_UNSUBSCRIBED, /* By the customer. This kind and the next two survive erasure. */
        CUSTOMER_LOG_BOUNCED,
        CUSTOMER_LOG_STOPPED, /* by staff */
        CUSTOMER_LOG_KIND_MAX,
} CustomerLogKind;

static inline const char *customer_log_kind_text(CustomerLogKind kind)
{
        return (const char *const[]){ "message", "acknowledgement", "unsubscribed", "bounced", "stopped" }[kind];
}

typedef struct CustomerLogRow {
        int64_t row;
        Text address; /* a keyed hash */
        CustomerLogKind kind;
        WallTime at;
        int64_t case_number; /* 0: erased */
        int64_t delivery;    /* 0 if the row records no message */
        Text text;           /* The message without its link. It is absent if it was erased, or sent by release 0.4.0. */
        Text zone;           /* The time zone of the message's times. Releases up to 0.8.0 did not store it. */
        bool is_reply;       /* The message answers the customer's own, so it does not count towards per_address. */
} CustomerLogRow;

int store_customer_log_add(Store *store, const CustomerLogRow *row) MUST_CHECK;
int store_customer_log_remove(Store *store, Text address, CustomerLogKind kind) MUST_CHECK;
int store_customer_log_of_address(Store *store, Text address, Arena *arena, CustomerLogRow **ret_rows) MUST_CHECK;
int store_customer_log_of_case(Store *store, int64_t case_number, Arena *arena, CustomerLogRow **ret_rows) MUST_CHECK;
int store_customer_messages_count(Store *store, WallTime since, int64_t *ret) MUST_CHECK;
/* Returns 1 if a message to any customer that was sent after `since` was accepted by `until`, else 0. */
int store_customer_message_succeeded(Store *store, WallTime since, WallTime until) MUST_CHECK;
/* Deletes the case's messages. Blocked addresses stay, without the link to the case. */
int store_customer_log_erase(Store *store, int64_t case_number) MUST_CHECK;
int store_customer_log_erase_texts(Store *store, int64_t case_number, WallTime before) MUST_CHECK;

/* Records when the customer was first asked whether the case is resolved. Later calls change nothing. */
int store_customer_asked_at_set_once(Store *store, int64_t case_number, WallTime at) MUST_CHECK;
