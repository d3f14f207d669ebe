#include "message/sms.h"

#include "message/wording_names.h"

static const char GSM_BEYOND_ASCII[] = "£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà€";

/* clang-format off */
static const char *const SUBSTITUTES[][2] = {
        { "áâãª", "a" }, { "êë", "e" }, { "íîï", "i" }, { "óôõº", "o" }, { "úû", "u" }, { "ç", "c" }, { "œ", "oe" },
        { "ÁÀÂÃ", "A" }, { "ÈÊË", "E" }, { "ÍÌÎÏ", "I" }, { "ÓÒÔÕ", "O" }, { "ÚÙÛ", "U" },
        { "‘’‚`", "'" }, { "“”„«»", "\"" }, { "‐‑–—", "-" }, { "…", "..." }, { "\t\u00a0\u202f", " " },
};
/* clang-format on */

static bool is_among(const char *characters, Text character)
{
        return memmem(characters, strlen(characters), character.data, character.len) != NULL;
}

/* Returns the character or its substitute in the GSM alphabet, or an absent text if there is neither. */
static Text gsm_character(Text character)
{
        const char c = character.data[0];
        for (size_t i = 0; i < COUNT_OF(SUBSTITUTES); i++)
                if (is_among(SUBSTITUTES[i][0], character))
                        return text_from(SUBSTITUTES[i][1]);
        const bool is_ascii = c == '\n' || c == '\r' || (c >= ' ' && c <= '~');
        return is_ascii || is_among(GSM_BEYOND_ASCII, character) ? character : TEXT_NONE;
}

static Sms sms_encode(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (Text rest = text; rest.len > 0;) {
                const Text character = gsm_character(text_next(&rest).bytes);
                if (!character.data)
                        return (Sms){ text, true };
                buffer_put(&b, character);
        }
        return (Sms){ buffer_text(&b) };
}

/* The customer's page has the opt-out, and a second link would cost another segment. */
Sms sms_make(const Wording *wording, const Text *values, bool is_for_customer, const Language *language, Arena *arena)
{
        const Text subject = values[WORDING_NOTE].data  ? values[WORDING_NOTE]
                             : values[WORDING_DUE].data ? values[WORDING_DUE]
                                                        : values[WORDING_FORMER];
        Buffer b = buffer_in(arena);
        if (is_for_customer && values[WORDING_OUR_NAME].len > 0)
                buffer_putf(&b, TEXT_F ": ", TEXT_ARG(values[WORDING_OUR_NAME]));
        buffer_put(&b, wording->title);
        if (is_for_customer && subject.len > 0)
                buffer_putf(&b, "\n" TEXT_F, TEXT_ARG(subject));
        if (is_for_customer)
                buffer_putf(&b, "\n" TEXT_F " / %s (%s):", TEXT_ARG(wording->label),
                            phrase(language, PHRASE("Stop these messages")), phrase(language, PHRASE("use the link")));
        if (wording->link.data)
                buffer_putf(&b, "\n" TEXT_F, TEXT_ARG(wording->link));
        return sms_encode(buffer_text(&b), arena);
}
