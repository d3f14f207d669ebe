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

Blame mail_blame(Text status, Text explanation, bool is_of_recipient, Arena *arena)
{
        const Text words = words_without_addresses(explanation, arena), quoted = mail_status_find(words);
        if (text_is_one_of(status, VAGUE) && quoted.data)
                status = quoted;
        const Text subject = status.len > 2 ? text_from_offset(status, 2) : TEXT_NONE;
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
        return is_of_recipient || text_starts(subject, TEXT("2.")) ? BLAME_MAILBOX : BLAME_SENDER;
}
