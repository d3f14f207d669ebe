/* customer_mail.h - what a mail to a customer's reply address adds to their case.
 * Errors:  those of the store. */
#pragma once

#include "mail/message.h"
#include "txn/txn.h"

typedef struct CustomerMail {
        Text note;       /* in the transaction's arena */
        Text channel;    /* "email", or one of those in case.h */
        bool is_partial; /* the mail has more: an attachment, or text beyond the limit */
} CustomerMail;

int customer_mail_read(Txn *tx, const MailMessage *mail, int64_t case_number, CustomerMail *ret) MUST_CHECK;
