/* notice.h - what the daemon says to an administrator: each message is a row of notice_tbl.h, with its cause and what to
 * do, and reaches the journal with its MESSAGE_ID and with fields; standard error where there is no journal.
 * Owns:    what was left out lately: of one message about one subject a few pass each minute, of the rest the last.
 * Errors:  none: who cannot log goes on.
 * Called:  from the loop thread, by the edge only (main, service, ctl); what is below returns errors. No secret, no
 *          customer's text and nobody's address in any argument (promise S10): identifiers only. */
#pragma once

#include "base/notice_tbl.h"
#include "base/text.h"

typedef enum NoticeId {
#define NOTICE_ENUM(symbol, ...) NOTICE_##symbol,
        NOTICES(NOTICE_ENUM)
#undef NOTICE_ENUM
        NOTICE_MAX,
} NoticeId;

/* What it is about: CL_CASE, CL_DELIVERY, CL_CHANNEL, CL_TOPIC, CL_PARTITION and CL_OFFSET of the journal. */
typedef struct NoticeAbout {
        int64_t case_number, delivery; /* 0: none */
        Text channel, topic;           /* absent: none */
        int32_t partition;             /* of the topic */
        int64_t offset;                /* in the partition */
        bool has_partition, has_offset;
} NoticeAbout;

#define ABOUT_NOTHING ((NoticeAbout){ 0 })
#define about_channel(name) ((NoticeAbout){ .channel = (name) })
#define about_topic(name) ((NoticeAbout){ .topic = (name) })
#define about_partition(name, number) ((NoticeAbout){ .topic = (name), .partition = (number), .has_partition = true })
#define about_record(name, number, at) \
        ((NoticeAbout){ .topic = (name), .partition = (number), .offset = (at), .has_partition = true, .has_offset = true })
#define about_delivery(of_case, row, over) \
        ((NoticeAbout){ .case_number = (of_case), .delivery = (row), .channel = (over) })

/* "SUBJECT: what the format makes of its arguments", where the subject is the row's. Lower case, no full stop, outside
 * text in quotes. Which messages count as the same is decided by id, channel, topic and partition. */
void notice_log(NoticeId id, NoticeAbout about, const char *format, ...) PRINTF_LIKE(3, 4);
/* The subject says it all. */
void notice_log_plain(NoticeId id, NoticeAbout about);

/* For a caller that has its own rate limit. */
void notice_log_unlimited(NoticeId id, NoticeAbout about, Text detail);

/* Suppresses messages that are less severe than this syslog priority; LOG_INFO until it is set. */
void notice_set_level(int priority);

/* Writes each message as a JSON object on one line; in the journal, that is the MESSAGE. */
void notice_set_json(bool is_json);
bool notice_is_json(void);

/* Writes the warnings about a configuration in full, whatever the level. */
void notice_warnings(Text lines);

/* A diagnostic for log.level = "debug", without MESSAGE_ID or rate limit. Unlike the rest, these two may be called from any
 * thread and from any module that does I/O. S10 applies: no secrets, URL paths, addresses of people or customer text. */
void notice_debug(const char *format, ...) PRINTF_LIKE(1, 2);
bool notice_is_debug(void);

/* Writes the last of those that were left out, once their minute is over; at the end of the process at once. */
void notice_flush(bool is_end);

/* Is standard error the journal? Then a report for people goes there as a notice. */
bool notice_has_journal(void);

/* A row, for the catalog and the documentation. */
typedef struct NoticeRow {
        const char *symbol;
        int priority; /* LOG_ERR ... of syslog.h */
        const char *message_id;
        const char *subject, *cause, *cure;
} NoticeRow;

const NoticeRow *notice_row(NoticeId id);
