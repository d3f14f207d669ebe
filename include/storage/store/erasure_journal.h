/* erasure_journal.h - erasures and unsubscriptions as text, which can outlive the database. Each line is one of:
 *     key KEY...               the keys of the hashes
 *     erased HASH TIME         a customer ID, email address or case ID; microseconds since 1970
 *     address HASH TIME KIND   an address that takes no messages; KIND is a CustomerLogKind
 * Journals can be concatenated.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/stored_values.h"

/* Keys in the meta table. */
#define STORE_FORMER_KEYS "former_reply_keys"      /* the hash keys of earlier databases, separated by spaces */
#define STORE_REPLACED_JOURNAL "replaced_erasures" /* the journal of the database that a restore replaced, until the next start */
#define STORE_UNBLOCKED_AT "address_unblocked_at"  /* when staff last unblocked any address */

/* These also run on the schemas of earlier releases that have the table. */
#define JOURNAL_KEYS "SELECT 'key ' || value AS text FROM meta WHERE key IN ('reply_key', '" STORE_FORMER_KEYS "')"
#define JOURNAL_ERASURES "SELECT 'erased ' || mark || ' ' || at AS text FROM forgotten"
#define JOURNAL_ADDRESSES                                                                     \
        "SELECT 'address ' || address || ' ' || at || ' ' || kind AS text FROM customer_log " \
        "WHERE kind IN (" N_CUSTOMER_LOG_UNSUBSCRIBED ", " N_CUSTOMER_LOG_STOPPED ")"

int store_erasure_journal(Store *store, Arena *arena, Text *ret) MUST_CHECK;
/* Lists the customer IDs in rows that belong to no case: promoters, silences, reviews and partial responses. */
int store_customers_in_caseless_data(Store *store, Arena *arena, Text **ret_rows) MUST_CHECK;
