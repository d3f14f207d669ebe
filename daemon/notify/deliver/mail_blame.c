#include "deliver/mail_blame.h"

#include "base/buffer.h"
#include "text/marker.h"

static const char *const VAGUE[] = { "", "5.0.0", "5.0.350", "5.1.0", "5.2.1", "5.3.0", "5.4.1", "5.5.0" };
static const char *const NO_ADDRESS[] = { "5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.4.4", "5.4.310" };
/* The codes in the next two tables omit their leading class digit, 4 or 5. */
static const char *const UNAUTHENTICATED[] = { "7.20", "7.21", "7.22", "7.23",  "7.24", "7.26",
                                               "7.27", "7.32", "7.40", "7.509", "7.515" };
static const char *const SENDER_REFUSED[] = { "1.7",   "1.8",   "1.90",  "7.233", "7.25",  "7.28",  "7.29",  "7.64",
                                              "7.501", "7.502", "7.503", "7.511", "7.606", "7.705", "7.708", "7.750" };

static const char SENDER_ADDRESS_WORDS[] =
        "sender address|sender verify|sender rejected|sender domain|submission quota";
static const char AUTHENTICATION_WORDS[] = " spf|(spf|dkim|dmarc|unauthenticated";
static const char SENDER_WORDS[] =
        "relay access denied|relaying denied|relay not permitted|unable to relay|not permitted to relay|blacklist|"
        "blocklist|block list|blocked using|spamhaus|reputation|client host rejected|reverse dns|ptr record|"
        "rcpthosts|relay denied|credentials for relay";
static const char NO_MAILBOX_WORDS[] =
        "no such user|no such mailbox|no such recipient|no such address|user unknown|unknown user|unknown recipient|"
        "recipient unknown|user not found|recipient not found|address not found|mailbox not found|no mailbox here|"
        "does not exist|doesn't exist|unrouteable address|invalid recipient|mailbox unavailable|disabled|inactive";
static const char PASSING_WORDS[] = "quota|is full|spam|policy";
static const char CONTENT_WORDS[] = "content|spam|unsolicited|virus|malware|phishing|too large|too big|too long";
/* These only hint at the sender. They suffice to try again, but not to blame our sender for a customer's bounce. */
static const char ACCOUNT_WORDS[] = "sender|sending|from address|verified|not authorized to|account";

enum {
        SMTP_TOO_LARGE = 552 /* the message is, or the mailbox has no room for it */
};

Text mail_status_find(Text text)
{
        for (size_t begin = 0, end = 0; begin < text.len; begin = ++end) {
                size_t dots = 0;
                for (; end < text.len && (char_is_digit(text.data[end]) || text.data[end] == '.'); end++)
                        dots += text.data[end] == '.';
                Text code = { text.data + begin, end - begin };
                if (dots == 2 && code.len <= strlen("5.999.999") && marker_prefix_length(code, "4.|5.") &&
                    !text_ends(code, TEXT(".")))
                        return code;
        }
        return TEXT_NONE;
}

/* Returns the text's words, each preceded by a space. Email addresses are dropped, because anybody can put a keyword
 * into an address. */
static Text words_without_addresses(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (Text line; text_split(&text, '\n', &line);)
                for (Text word; text_split(&line, ' ', &word);)
                        if (text_trim(word).len > 0 && !memchr(word.data, '@', word.len))
                                buffer_putf(&b, " " TEXT_F, TEXT_ARG(text_trim(word)));
        return buffer_text(&b);
}

/* Returns whether the explanation says that the mailbox does not exist. In doubt it returns false, since another
 * bounce costs less than a person who gets no more mail. */
static bool words_mean_unknown_address(Text status, Text words)
{
        /* In Exchange Online, 5.4.1 means an unknown recipient; elsewhere, that a host did not respond. */
        if (text_is(status, "5.4.1"))
                return marker_occurs(words, "recipient address rejected");
        return marker_occurs(words, NO_MAILBOX_WORDS) && !marker_occurs(words, PASSING_WORDS);
}

bool mail_mentions_ehlo(Text explanation, Arena *arena)
{
        const Text words = words_without_addresses(explanation, arena);
        for (size_t begin = 0, end = 0; begin < words.len; begin = ++end) {
                while (end < words.len && char_is_letter(words.data[end]))
                        end++;
                const Text word = { words.data + begin, end - begin };
                if (text_is_in_any_case(word, "helo") || text_is_in_any_case(word, "ehlo"))
                        return true;
        }
        return false;
}

/* Returns an enhanced status code without its class: "1.1" for "5.1.1". */
static Text status_subject(Text status)
{
        return status.len > 2 ? text_from_offset(status, 2) : TEXT_NONE;
}

/* Returns BLAME_UNKNOWN if neither the code nor the words say who is at fault. */
static Blame stated_blame(Text status, Text words, bool is_of_recipient, Arena *arena)
{
        const Text quoted = mail_status_find(words);
        if (text_is_one_of(status, VAGUE) && quoted.data)
                status = quoted;
        const Text subject = status_subject(status);
        const bool is_vague = text_is_one_of(status, VAGUE),
                   words_decide = is_vague || text_starts(subject, TEXT("7."));

        if (text_is_one_of(subject, UNAUTHENTICATED) || (words_decide && marker_occurs(words, AUTHENTICATION_WORDS)))
                return BLAME_AUTHENTICATION;
        if (text_is_one_of(subject, SENDER_REFUSED) || marker_occurs(words, SENDER_ADDRESS_WORDS) ||
            (words_decide && marker_occurs(words, SENDER_WORDS)))
                return BLAME_SENDER;
        if (text_is_one_of(status, NO_ADDRESS) ||
            (is_of_recipient && is_vague && words_mean_unknown_address(status, words)))
                return BLAME_ADDRESS;
        if (text_starts(subject, TEXT("2.")))
                return BLAME_MAILBOX;
        return mail_mentions_ehlo(words, arena) ? BLAME_SENDER : BLAME_UNKNOWN;
}

Blame mail_blame(Text status, Text explanation, bool is_of_recipient, Arena *arena)
{
        const Blame stated = stated_blame(status, words_without_addresses(explanation, arena), is_of_recipient, arena);
        if (stated != BLAME_UNKNOWN)
                return stated;
        return is_of_recipient ? BLAME_MAILBOX : BLAME_SENDER;
}

static MailCause recipient_refusal_cause(const Reply *reply, Text status, Text words, Arena *arena)
{
        const Blame stated = stated_blame(status, words, true, arena);
        if (stated != BLAME_UNKNOWN)
                return blame_is_ours(stated) ? MAIL_CAUSE_SENDER : MAIL_CAUSE_RECIPIENT;
        if (marker_occurs(words, ACCOUNT_WORDS))
                return MAIL_CAUSE_SENDER;
        if (reply->status == SMTP_TOO_LARGE || words_mean_unknown_address(status, words))
                return MAIL_CAUSE_RECIPIENT;
        return MAIL_CAUSE_UNCLEAR;
}

static bool reply_names_content(const Reply *reply, Text status, Text words)
{
        const Text subject = status_subject(status);
        if (text_starts(subject, TEXT("6.")) || text_is(subject, "3.4") || text_is(subject, "2.3"))
                return true;
        return reply->status == SMTP_TOO_LARGE || marker_occurs(words, CONTENT_WORDS);
}

/* A blocklist that is named here is unclear: it may list our IP address, or a link in the message. */
static MailCause message_refusal_cause(const Reply *reply, Text status, Text words, Arena *arena)
{
        const Blame stated = stated_blame(status, words, false, arena);
        const bool names_sender = stated == BLAME_AUTHENTICATION || marker_occurs(words, ACCOUNT_WORDS) ||
                                  text_is_one_of(status_subject(status), SENDER_REFUSED);
        if (stated == BLAME_ADDRESS)
                return MAIL_CAUSE_RECIPIENT;
        if (reply_names_content(reply, status, words))
                return names_sender || stated == BLAME_SENDER ? MAIL_CAUSE_UNCLEAR : MAIL_CAUSE_CONTENT;
        if (stated == BLAME_MAILBOX)
                return MAIL_CAUSE_RECIPIENT;
        return names_sender ? MAIL_CAUSE_SENDER : MAIL_CAUSE_UNCLEAR;
}

MailCause mail_cause(const Reply *reply, Text status, Arena *arena)
{
        if (reply->is_of_sender)
                return MAIL_CAUSE_SENDER;

        const Text words = words_without_addresses(reply->line, arena);
        return reply->is_of_recipient ? recipient_refusal_cause(reply, status, words, arena)
                                      : message_refusal_cause(reply, status, words, arena);
}
