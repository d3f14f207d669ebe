#include "text/outside.h"

#include <unicase.h>
#include <unictype.h>
#include <uninorm.h>

#include "base/buffer.h"
#include "text/fold.h"
#include "text/grapheme.h"

enum {
        LOOKED_AT_BYTES = 1024, /* of a name or a number */
};

static Text quoted(Arena *arena, Text text)
{
        return arena_textf(arena, "\u201c" TEXT_F "\u201d", TEXT_ARG(grapheme_isolate(arena, text)));
}

/* --- quotation marks --- */

/* Whatever looks like a quotation mark of English, single or double; two single ones would look like a double one. */
static bool is_quotation_mark(ucs4_t c)
{
        static const ucs4_t marks[] = { 0xb4,   0x2b9,  0x2ba,  0x2bb,  0x2bc,  0x2bd,  0x2ca,  0x2cb,  0x2dd,  0x2ee,
                                        0x2f4,  0x2f5,  0x2f6,  0x384,  0x55a,  0x5f3,  0x5f4,  0x7f4,  0x7f5,  0x1fbf,
                                        0x1fef, 0x1ffd, 0x1ffe, 0x2057, 0x275b, 0x275c, 0x275d, 0x275e, 0x275f, 0x2760,
                                        0x3003, 0x301d, 0x301e, 0x301f, 0xa78b, 0xa78c, 0xff02, 0xff07, 0xff40 };
        if (c < 0x80)
                return c == '"' || c == '\'' || c == '`';
        for (size_t i = 0; i < COUNT_OF(marks); i++)
                if (marks[i] == c)
                        return true;
        return (c >= 0x2018 && c <= 0x201f) || (c >= 0x2032 && c <= 0x2037) || (c >= 0x1f676 && c <= 0x1f678);
}

Text outside_words(Arena *arena, Text text, size_t characters)
{
        Buffer b = buffer_in(arena);
        Text rest = grapheme_excerpt(arena, text, characters > 2 ? characters - 2 : 0);
        for (ucs4_t before = ' '; rest.len > 0;) {
                ucs4_t c = text_next(&rest).code;
                bool is_mark = is_quotation_mark(c), follows_mark = is_quotation_mark(before);
                if (is_mark && !follows_mark)
                        buffer_put_character(&b, before == ' ' || before == '(' ? 0x2018 : 0x2019);
                else if (!is_mark)
                        buffer_put_character(&b, c);
                before = c;
        }
        return b.len > 0 ? quoted(arena, buffer_text(&b)) : TEXT_NONE;
}

Text outside_lines(Arena *arena, Text text, size_t characters)
{
        Buffer b = buffer_in(arena);
        for (Text rest = grapheme_lines(arena, text, characters > 2 ? characters - 2 : 0), line; text_split(&rest, '\n', &line);)
                buffer_putf(&b, "%s" TEXT_F "%s", b.len > 0 ? "" : "\u201c", TEXT_ARG(grapheme_isolate(arena, line)), rest.data ? "\n" : "\u201d");
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

Text outside_words_bare(Text words)
{
        const size_t mark = strlen("\u201c");
        return words.len > 0 ? (Text){ words.data + mark, words.len - 2 * mark } : words;
}

/* --- names --- */

/* What may follow a name in one of our sentences, or sounds as if a case were over. A test tries all our titles. */
static const char *const OUR_WORDS[] = {
        /* English */
        "again", "answered", "by", "call", "called", "calls", "changed", "closed", "did", "done", "has", "help", "how",
        "ignore", "left", "may", "needed", "no", "not", "open", "promised", "reached", "recorded", "resolved", "since",
        "solved", "soon", "thank", "told", "until", "unhappy", "waiting", "wanted", "what", "who",
        "appointment", "commitment", "complaint", "contacted", "negative", "responded", "note", "now", "resolve", "unresolved",
        "assigned", "escalation", "reopened", "please", "lost", "outcome", "overdue",
        /* German */
        "anruf", "anrufen", "antwort", "antworten", "ausgegangen", "bis", "danke", "erledigt", "geklappt", "helfen",
        "hilfe", "kontakt", "noch", "notiert", "weiterhin", "kritik", "kritische", "offen", "ruft", "seit", "wartet",
        "zugesagt", "zusage", "übernimmt", "unzufriedene", "abgeschlossen", "kontaktiert", "termin",
        "gelöst", "lösen", "notiz", "jetzt", "erreicht", "zugewiesen", "prüfen", "verloren", "zugestellt", "überfällig",
        /* Spanish and Portuguese */
        "ajudar", "ayudar", "assumiu", "até", "caso", "cerrado", "conversaram", "descontentos", "insatisfeitos",
        "encarga", "encerrado", "espera", "ainda", "anotado", "aún", "hasta", "todavía", "falou", "habló", "hablar",
        "hecho", "feito", "liga", "ligar", "ligue", "llama", "llamará", "llame", "pode", "prometido", "prometimos",
        "prometemos", "puede", "queixa", "queixas", "queja", "quejas", "quem", "quién", "reaberto", "reabierto",
        "respondeu", "resposta", "llamada", "ligação", "respuesta", "respondió", "tardar", "terminó", "terminou",
        "gracias", "agradeça", "cita", "compromiso", "compromisso", "contactó", "contatou", "marcado",
        "verdad", "mesmo", "resolver", "resuelto", "resolvido", "solução", "nota", "ahora", "agora", "revisar", "perdido", "entregue",
        "resolución", "resolução",
        /* French */
        "mécontents", "aider", "êtes", "encore", "jusqu", "appel", "appeler", "appelle", "avant", "charge", "clos",
        "critique", "fait", "joindre", "parlé", "promesse", "noté", "rappeler", "réponse", "réponses", "rouvert",
        "attente", "souhaité", "merci", "contacté", "contacter", "engagement", "rendez", "résolu", "résoudre", "désormais", "résultat", "vérifier", "perdu", "alerte", "résolution",
        /* Arabic */
        "استياء", "التنبيه", "مكالمة", "التسجيل", "بحلول", "حالة", "بشأن", "تواصل", "التواصل", "الوعد", "وعد", "الأمر", "الانتظار",
        "رد", "ردود", "مساعدة", "شكر", "موعد", "التزام", "الالتزام", "الحل", "تُحل", "حُلّت", "ملاحظة", "لديك", "للمراجعة", "خسرنا"
};

static bool is_of_word(char c)
{
        return (c >= 'a' && c <= 'z') || (c & 0x80);
}

/* Small letters of other scripts, each before the Latin one that it, or its capital, is mistaken for. */
static const char LOOKALIKES[][4] = { "\u0430a", "\u0432b", "\u0441c", "\u0435e", "\u043dh", "\u0456i", "\u043ak",
                                      "\u043cm", "\u043eo", "\u0440p", "\u0455s", "\u0442t", "\u0445x", "\u0443y",
                                      "\u044cb", "\u0501d", "\u04cfl", "\u051dw", "\u03b1a", "\u03b2b", "\u03b5e",
                                      "\u03b7n", "\u03b9i", "\u03bak", "\u03bcm", "\u03bdn", "\u03bfo", "\u03c1p",
                                      "\u03c4t", "\u03c5y", "\u03c7x", "\u03c9w" };

static void look_put(Buffer *b, Text rest)
{
        while (rest.len > 0) {
                Text letter = { rest.data, text_next_character(rest, 0) };
                rest = text_from_offset(rest, letter.len);
                for (size_t i = 0; letter.len == 2 && i < COUNT_OF(LOOKALIKES); i++)
                        if (memcmp(LOOKALIKES[i], letter.data, 2) == 0)
                                letter = (Text){ LOOKALIKES[i] + 2, 1 };
                buffer_put(b, letter);
        }
}

/* In small letters and as it looks: full-width, mathematical and Cyrillic letters are Latin ones. */
static Text folded_look(Arena *arena, Text text)
{
        enum {
                GROWTH_MAX = 12 /* U+FDFA, a whole sentence in one sign */
        };
        size_t len = text.len * GROWTH_MAX;
        uint8_t *room = arena_alloc(arena, len);
        uint8_t *folded = u8_casefold((const uint8_t *)text.data, text.len, "", UNINORM_NFKC, room, &len);
        must(folded == room); /* it fits, or there is no memory left at all */
        Buffer b = buffer_in(arena);
        look_put(&b, (Text){ (const char *)folded, len });
        return buffer_text(&b);
}

static bool has_our_word(Text folded)
{
        for (size_t at = 0, end; at < folded.len; at = end + 1) {
                for (end = at; end < folded.len && is_of_word(folded.data[end]);)
                        end++;
                if (text_is_one_of(((Text){ folded.data + at, end - at }), OUR_WORDS))
                        return true;
        }
        return false;
}

/* The sign as it is written; 0: this is no part of a name. */
static ucs4_t name_sign(ucs4_t c)
{
        static const ucs4_t signs[] = { '.', ',', '&', '/', '+', '@', 0xb7, 0x30fb };
        if (is_quotation_mark(c))
                return 0x2019;
        if (uc_is_general_category_withtable(c, UC_CATEGORY_MASK_Pd))
                return '-';
        for (size_t i = 0; i < COUNT_OF(signs); i++)
                if (signs[i] == c)
                        return c;
        return 0;
}

static bool is_of_name(ucs4_t c)
{
        bool is_modifier = c >= 0x2b0 && c <= 0x2ff; /* some look like colons */
        return c == 0x200c || c == 0x200d ||         /* see grapheme.h */
               (!is_modifier && uc_is_general_category_withtable(c, UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_M |
                                                                            UC_CATEGORY_MASK_N | UC_CATEGORY_MASK_So));
}

static Text name_form(Arena *arena, Text rest)
{
        Buffer b = buffer_in(arena);
        for (ucs4_t before = ' '; rest.len > 0;) {
                ucs4_t c = text_next(&rest).code, sign = name_sign(c);
                c = sign ? sign : is_of_name(c) ? c : ' ';
                if ((c == ' ' || sign) && c == before)
                        continue;
                buffer_put_character(&b, c);
                before = c;
        }
        Text form = text_trim(buffer_text(&b));
        while (form.len > 0 && strchr(",/-&", form.data[form.len - 1]))
                form = text_trim((Text){ form.data, form.len - 1 });
        return form;
}

static bool is_ascii(Text text)
{
        for (size_t i = 0; i < text.len; i++)
                if (text.data[i] & 0x80)
                        return false;
        return true;
}

static bool could_be_ours(Arena *arena, Text name)
{
        return has_our_word(is_ascii(name) ? text_fold(arena, name)
                                           : folded_look(arena, name)); /* the library is slow */
}

Text outside_name(Arena *arena, Text text, size_t characters)
{
        Text form = name_form(arena, grapheme_clean(arena, text, LOOKED_AT_BYTES));
        Text name = grapheme_cut(arena, form, characters);
        if (name.len == 0)
                return TEXT_NONE;
        if (could_be_ours(arena, name))
                return quoted(arena, grapheme_cut(arena, form, characters > 2 ? characters - 2 : 0));
        return grapheme_isolate(arena, name);
}

/* --- telephone numbers --- */

enum {
        PHONE_BYTES_MAX = 40,
        DIGITS_MIN = 3,             /* an extension in one's own house */
        DIGITS_MIN_AMONG_WORDS = 6, /* not a year, not a room */
};

/* Digits of every script as ASCII, letters as small ones or "a", what separates as it is, anything else as ";". */
static Text phone_plain(Arena *arena, Text rest)
{
        Buffer b = buffer_in(arena);
        while (rest.len > 0) {
                ucs4_t c = text_next(&rest).code;
                int digit = uc_decimal_value(c);
                bool is_letter = uc_is_property_alphabetic(c);
                if (digit >= 0)
                        buffer_put_char(&b, (char)('0' + digit));
                else if (c == '+' || c == 0xff0b)
                        buffer_put_char(&b, '+');
                else if (uc_is_general_category_withtable(c, UC_CATEGORY_MASK_Pd))
                        buffer_put_char(&b, '-');
                else if (is_letter)
                        buffer_put_char(&b, c < 0x80 ? (char)(c | 0x20) : 'a');
                else
                        buffer_put_char(&b, c < 0x80 && strchr(" ./()", (int)c) ? (char)c : ';');
        }
        return buffer_text(&b);
}

static size_t digits_count(Text text)
{
        size_t count = 0;
        for (size_t i = 0; i < text.len; i++)
                count += char_is_digit(text.data[i]);
        return count;
}

/* From `at` on, without what separates it from the rest. */
static Text number_at(Text text, size_t at)
{
        size_t len = 1 + strspn(text.data + at + 1, "0123456789 -./()");
        Text number = { text.data + at, MIN_OF(len, (size_t)PHONE_BYTES_MAX) };
        if (number.len < len) /* two numbers, or more: whole ones stay */
                while (number.len > 0 && char_is_digit(number.data[number.len]))
                        number.len--;
        bool is_open = memchr(number.data, '(', number.len) != NULL;
        while (number.len > 0 && strchr(is_open ? " -./(" : " -./()", number.data[number.len - 1]))
                number.len--;
        return number;
}

/* Two numbers are about equally long, and a slash is more likely to separate them than a space. */
Text outside_phone_first(Text phone)
{
        enum {
                DIGITS_MAX = 15, /* E.164 */
                WHOLE_MIN = 7
        };
        const Text numbers = { phone.data, phone.len > 0 ? strcspn(phone.data, "e") : 0 }; /* without " ext. 12" */
        const size_t total = digits_count(numbers);
        const size_t prefixes = 2U * text_starts(phone, TEXT("00")) + (phone.len > 0 && strstr(phone.data, "(0)"));
        size_t best = SIZE_MAX;
        Text first = phone;
        for (size_t i = 1; i < numbers.len && total > DIGITS_MAX + prefixes; i++) {
                const Text before = { phone.data, i };
                const size_t digits = digits_count(before), separators = strspn(phone.data + i, " -./()");
                const size_t cost = MAX_OF(digits, total - digits) + (memchr(phone.data + i, '/', separators) ? 0 : total);
                if (char_is_digit(phone.data[i - 1]) && separators > 0 && digits >= WHOLE_MIN && digits <= DIGITS_MAX + prefixes &&
                    total - digits >= WHOLE_MIN && cost < best) {
                        best = cost;
                        first = before;
                }
        }
        return first;
}

/* " ext. 12" */
static Text extension_at(Arena *arena, const char *after)
{
        static const char *const words[] = { "extension", "ext", "x" };
        after += strspn(after, " ");
        for (size_t i = 0; i < COUNT_OF(words); i++) {
                size_t len = strlen(words[i]);
                if (strncmp(after, words[i], len) != 0)
                        continue;
                const char *digits = after + len + strspn(after + len, " .");
                size_t count = strspn(digits, "0123456789");
                if (count > 0 && count <= 6)
                        return arena_textf(arena, " ext. %.*s", (int)count, digits);
        }
        return TEXT("");
}

Text outside_phone(Arena *arena, Text text)
{
        Text plain = phone_plain(arena, grapheme_clean(arena, text, LOOKED_AT_BYTES));
        bool has_words = false;
        for (size_t i = 0; i < plain.len; i++)
                has_words |= char_is_letter(plain.data[i]);
        for (size_t at = 0; at < plain.len; at++) {
                if (!char_is_digit(plain.data[at]) && !strchr("+(", plain.data[at]))
                        continue;
                Text number = number_at(plain, at);
                const char *after = number.data + number.len;
                Text extension = extension_at(arena, after);
                /* "4.93055E+11" is what a spreadsheet has made of one */
                bool is_joined = (at > 0 && char_is_letter(plain.data[at - 1]) && char_is_digit(plain.data[at])) ||
                                 (char_is_letter(*after) && extension.len == 0);
                if (!is_joined && digits_count(number) >= (has_words ? DIGITS_MIN_AMONG_WORDS : DIGITS_MIN))
                        return arena_textf(arena, TEXT_F TEXT_F, TEXT_ARG(number), TEXT_ARG(extension));
                at += number.len > 0 ? number.len - 1 : 0;
        }
        return TEXT_NONE;
}
