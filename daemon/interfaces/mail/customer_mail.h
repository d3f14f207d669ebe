/* customer_mail.h - converts an email that was sent to a customer's reply address into a note for their case.
 * Errors:  negative errno from the store. */
#pragma once

#include "mail/message.h"
#include "txn/txn.h"

typedef struct CustomerMail {
        Text note;       /* The note's text, in the transaction's arena. */
        Text channel;    /* CHANNEL_EMAIL, CHANNEL_OTHER_SENDER or CHANNEL_AUTOMATIC; see case.h. */
        bool is_partial; /* The note omits an attachment, or text beyond the length limit. */
} CustomerMail;

int customer_mail_read(Txn *tx, const MailMessage *mail, int64_t case_number, CustomerMail *ret) MUST_CHECK;
