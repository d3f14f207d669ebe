/* probe.h - logs in to the inbox and opens its folder as the daemon does, without changing any message.
 * Called:  from a thread that may wait. */
#pragma once

#include "base/notice.h"
#include "config/config.h"

bool inbox_is_polled(const InboxAccess *inbox); /* Returns whether the inbox is fetched over IMAP or Microsoft Graph. */

/* On failure *reterr_notice classifies the fault and *reterr_detail has the server's error text. */
bool inbox_probe(const Config *config, Arena *arena, NoticeId *reterr_notice, Text *reterr_detail);
