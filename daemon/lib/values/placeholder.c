#include "values/placeholder.h"

#include "values/customer_id.h"
#include "values/spelling.h"

enum {
        PLACEHOLDER_BYTES_MAX = 80,
        MASK_LETTERS_MIN = 3 /* The shortest mask is "xxx". */
};

/* Words that are sent instead of a real identity, in lower case and without punctuation. "test" is missing on
 * purpose: people expect an alert for their test. */
static const char *const IDENTITIES[] = {
        "anon",          "anonimo",      "anonym",      "anonyme", "anonymous",    "anonymoususer", "anónimo",
        "anônimo",       "convidado",    "customerid",  "default", "desconhecido", "desconocido",   "dummy",
        "empty",         "false",        "gast",        "guest",   "guestuser",    "hiddenvalue",   "inconnu",
        "invitado",      "invité",       "missing",     "na",      "nan",          "nil",           "none",
        "notapplicable", "notavailable", "notprovided", "notset",  "null",         "placeholder",   "tbd",
        "unassigned",    "unbekannt",    "undefined",   "unknown", "userid",       "visitor",       "walkin",
};

/* The local parts of placeholder email addresses. The list is shorter than IDENTITIES, because Gast, Nan and Nil are
 * also names. */
static const char *const MAILBOXES[] = { "anonymous", "donotreply", "dummy", "guest",   "noemail",  "nomail",
                                         "none",      "noreply",    "null",  "unknown", "undefined" };

static bool has_digit(Text text)
{
        for (size_t i = 0; i < text.len; i++)
                if (char_is_digit(text.data[i]))
                        return true;
        return false;
}

/* Matches "{{id}}", "${e://Field/id}", "%%id%%", "*|ID|*" and "[id]", but not a GUID in braces or an address in
 * angle brackets, which are real values. */
static bool looks_like_variable(Text text)
{
        if (text.len < 3 || !memchr("{[<%*$", text.data[0], 6))
                return false;
        if (text_starts(text, TEXT("{{")) || text_starts(text, TEXT("${")) || text_starts(text, TEXT("%7B%7B")))
                return true;
        return memchr("}]>%*$", text.data[text.len - 1], 6) && !has_digit(text) && !customer_is_address(text);
}

/* Returns the length of the template variable at the start of the text, or 0 if there is none. */
static size_t variable_length(Text text)
{
        static const char *const MARKS[][2] = {
                { "{{", "}}" }, { "${", "}" }, { "%%", "%%" }, { "*|", "|*" }, { "%7B%7B", "%7D%7D" }
        };
        if (text.len == 0 || text.len > PLACEHOLDER_BYTES_MAX || !memchr("{$%*", text.data[0], 4))
                return 0;
        for (size_t i = 0; i < COUNT_OF(MARKS); i++) {
                const Text start = text_from(MARKS[i][0]), end = text_from(MARKS[i][1]);
                if (!text_starts(text, start))
                        continue;
                const Text rest = text_from_offset(text, start.len);
                const char *found = memmem(rest.data, rest.len, end.data, end.len);
                if (found && found != rest.data)
                        return (size_t)(found - text.data) + end.len;
        }
        return 0;
}

bool placeholder_is_variable(Text text)
{
        return text.len > 0 && variable_length(text) == text.len;
}

bool placeholder_is_template(Text text)
{
        size_t length = variable_length(text);
        while (length > 0 && length < text.len) {
                text = text_trim(text_from_offset(text, length));
                length = variable_length(text);
        }
        return length > 0;
}

bool placeholder_is_explicit(Text text)
{
        return placeholder_is_variable(text) || (text.len <= strlen("undefined") && text_means_null(text));
}

bool placeholder_is_value(Text text)
{
        /* Every response ID passes here, so the usual ones leave early. */
        if (text.len == 0 || text.len > PLACEHOLDER_BYTES_MAX || char_is_digit(text.data[text.len - 1]))
                return false;
        return looks_like_variable(text) || placeholder_is_explicit(text);
}

/* Returns the text in lower case, without ASCII punctuation and leading zeros. Returns TEXT_NONE if it contains a
 * digit from 1 to 9, as most real IDs do. */
static Text placeholder_candidate_normalize(Text text, char buffer[static PLACEHOLDER_BYTES_MAX])
{
        size_t len = 0;
        for (size_t i = 0; i < text.len; i++) {
                const char c = text.data[i];
                if (c >= '1' && c <= '9')
                        return TEXT_NONE;
                if (char_is_letter(c) || (unsigned char)c >= 0x80 || (c == '0' && len > 0))
                        buffer[len++] = char_lower(c);
        }
        return (Text){ buffer, len };
}

static bool is_masked_with_x(Text letters)
{
        for (size_t i = 0; i < letters.len; i++)
                if (letters.data[i] != 'x')
                        return false;
        return letters.len >= MASK_LETTERS_MIN;
}

bool placeholder_is_identity(Text text)
{
        char buffer[PLACEHOLDER_BYTES_MAX];
        Text mailbox;
        if (text.len > PLACEHOLDER_BYTES_MAX)
                return false;
        if (looks_like_variable(text) || text_is(text, "-1"))
                return true;
        if (customer_is_address(text) && text_split(&text, '@', &mailbox))
                return text_is_one_of(placeholder_candidate_normalize(mailbox, buffer), MAILBOXES);
        const Text letters = placeholder_candidate_normalize(text, buffer);
        if (!letters.data)
                return false;
        return letters.len == 0 || is_masked_with_x(letters) || text_is_one_of(letters, IDENTITIES) ||
               text_means_null(text);
}
