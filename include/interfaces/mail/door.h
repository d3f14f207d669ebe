/* door.h - people answer a message by replying to it: an interface. Whose answer it is, and about which case, is signed
 * in the address that it went to; what it means, the first line says. They hear by mail what came of it. Mails that come back
 * mark the address, and the person's next channel is used.
 * Owns:    the mailbox, and the mail under way.
 * Errors:  in the journal, by the mailbox.
 * Called:  from the loop thread only. */
#pragma once

#include <systemd/sd-event.h>

#include "base/notice.h"
#include "commands/request.h"

typedef struct MailDoor MailDoor;

int mail_door_new(sd_event *event, const Backend *backend, MailDoor **ret) MUST_CHECK;
/* A mail that came another way; may be called at any time. */
void mail_door_take(MailDoor *door, Text bytes, MailDone done, void *userdata);
const char *mail_door_state(const MailDoor *door); /* why no replies are read, in words; NULL: they are, or need not be */
NoticeId mail_door_notice(const MailDoor *door); /* classifies a state that is not NULL */
void mail_door_configure(MailDoor *door); /* after a reload */
/* The backend's threads have been stopped before. NULL: there is none. */
MailDoor *mail_door_free(MailDoor *door);
