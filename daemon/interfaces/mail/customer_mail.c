#include "customer_mail.h"

#include "banner.h"
#include "commands/request.h"
#include "message/wording_customer.h"
#include "outbox/customer.h"
#include "outbox/customer_link.h"
#include "quote.h"

enum {
        MARKS_BYTES_MAX = 16
};

/* Returns all text that a reply may be quoting: the conversation so far, and the labels of the links in the messages
 * to the customer. */
static Text quotable_text_collect(const Txn *tx, const Subject *s, const CustomerHistory *h)
{
        const Language *language = customer_language(tx->config, s->response);
        Buffer b = buffer_in(tx->arena);
        for (int i = 0; i < h->log_count; i++)
                buffer_putf(&b, TEXT_F "\n", TEXT_ARG(h->log[i].text));
        for (int i = 0; i < h->event_count; i++)
                if (case_event_is_customers(&h->events[i].event))
                        buffer_putf(&b, TEXT_F "\n", TEXT_ARG(h->events[i].event.note));
        for (Message m = MESSAGE_CUSTOMER_RECEIVED; is_for_customer(m); m++)
                buffer_putf(&b, "%s\n", phrase(language, wording_customer_link_label(m)));
        buffer_put(&b, text_from(phrase(language, PHRASE("Stop these messages"))));
        return buffer_text(&b);
}

/* Returns the text that the customer wrote, without quotes and links. The subject is included if it does not occur
 * in `known`, or if the body has no new text. */
static Text customer_text_extract(const Txn *tx, const MailMessage *mail, Text known)
{
        const Channel *channel = tx->config->customers.channel;
        const Text subject = subject_own_text(mail->subject, &(bool){ false });
        const Text body = words_new(customer_link_tokens_remove(mail->whole_text, tx->arena), known,
                                    channel ? channel->from_address : TEXT_NONE,
                                    channel ? channel->from_name : TEXT_NONE, tx->arena);
        const bool has_subject = subject.len > 0 && !memmem(known.data, known.len, subject.data, subject.len);
        if (!body.data)
                return customer_link_tokens_remove(mail->subject, tx->arena);
        return has_subject ? arena_join(tx->arena, customer_link_tokens_remove(subject, tx->arena), TEXT("\n"), body)
                           : body;
}

int customer_mail_read(Txn *tx, const MailMessage *mail, int64_t case_number, CustomerMail *ret)
{
        Subject s;
        CustomerHistory history;
        int r = customer_history_load(tx, case_number, &history);
        if (r < 0 || (r = subject_load(tx, case_number, true, &s)) < 0)
                return r;
        const bool is_theirs = mail->from.data &&
                               text_equal(address_stored_hash(tx, mail->from), customer_current_address_hash(tx, &s));
        const Text from = is_theirs ? TEXT("")
                                    : arena_join(tx->arena, TEXT(OTHER_SENDER_MARK),
                                                 mail->from.data ? mail->from : TEXT("?"), TEXT("] "));
        const Text words =
                arena_join(tx->arena, from, customer_text_extract(tx, mail, quotable_text_collect(tx, &s, &history)));
        const Text kept = text_cut(words, REQUEST_TEXT_BYTES_MAX - MARKS_BYTES_MAX);
        subject_done(&s);
        const bool is_cut = kept.len < words.len;
        const Text ellipsis = is_cut || words.len == 0 ? TEXT(" [\u2026]") : TEXT("");
        const Text paperclip = mail->has_attachment ? TEXT(" [\U0001f4ce]") : TEXT("");
        const Text sender_channel = is_theirs ? TEXT(CHANNEL_EMAIL) : TEXT(CHANNEL_OTHER_SENDER);
        *ret = (CustomerMail){
                .note = arena_join(tx->arena, kept, ellipsis, paperclip),
                .channel = mail->is_automatic ? TEXT(CHANNEL_AUTOMATIC) : sender_channel,
                .is_partial = is_cut || mail->has_attachment,
        };
        return 0;
}
