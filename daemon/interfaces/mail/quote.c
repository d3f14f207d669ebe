#include "quote.h"

#include "base/buffer.h"
#include "text/fold.h"

enum {
        MARK_BYTES_MAX = 500, /* longer lines are somebody's words */
        INTRODUCTION_LINES_MAX = 3,
        BLOCK_LINES_MAX = 8,
        LABEL_BYTES_MAX = 32,
        DATE_DIGITS_MIN = 7,
        SUBJECT_BYTES_MIN = 8,
        SIGNATURE_BYTES_MAX = 120,
        RULE_TITLE_BYTES_MAX = 64
};

/* What introduces a quote: "On Fri, 20 Nov 2026 at 08:43, Alerts <alerts@example.com> wrote:" */
static const char *const STARTS[] = { "on ", "am ", "vom ", "el ", "em ", "le ", "في " };
static const char *const VERBS[] = { "wrote",    "schrieb", "geschrieben", "escribió", "escribio",
                                     "escreveu", "a écrit", "كتب",         "كتابة" };

/* "From: Alerts" and what stands around it. */
static const char *const LABELS[] = {
        "from",    "sent",       "date",    "to",      "cc",      "subject", /* en */
        "von",     "gesendet",   "datum",   "an",      "betreff",            /* de */
        "de",      "enviado",    "fecha",   "para",    "asunto",             /* es */
        "enviada", "enviada em", "data",    "assunto",                       /* pt */
        "envoyé",  "envoyé le",  "à",       "objet",                         /* fr */
        "من",      "إلى",        "الموضوع", "التاريخ", "تاريخ",   "تم الإرسال", "تاريخ الإرسال",
        "أرسلت",   "مرسل", /* ar */
};

/* Lines that programs add to what was written on a telephone: how they begin, and what they name. */
static const char *const SIGNATURES[] = {
        "sent from ",
        "sent with ",
        "get outlook",
        "get [outlook",
        "yahoo mail: ",
        "von meinem ",
        "von meinem/meiner ",
        "von samsung",
        "von outlook",
        "von yahoo",
        "gesendet von ",
        "gesendet mit ",
        "gesendet über ",
        "diese nachricht wurde von ",
        "holen sie sich ",
        "outlook für ",
        "enviado desde ",
        "enviado con ",
        "obtener ",
        "obtén ",
        "enviado do ",
        "enviado de ",
        "enviado pelo ",
        "enviado a partir ",
        "enviado com ",
        "obter ",
        "baixe o ",
        "envoyé de ",
        "envoyé depuis ",
        "envoyé à partir ",
        "envoyé avec ",
        "obtenir ",
        "télécharger ",
        "أرسلت من ",
        "أُرسلت من ",
        "تم الإرسال من ",
        "مُرسل من ",
        "مرسل من ",
        "الحصول على ",
        "احصل على ",
};
static const char *const PROGRAMS[] = {
        "iphone",     "ipad",      "ios",          "android",    "samsung", "galaxy", "huawei",   "xiaomi",
        "blackberry", "outlook",   "yahoo",        "gmx",        "web.de",  "proton", "mail for", "mail für",
        "mail para",  "mail pour", "mail app",     "smartphone", "handy",   "móvil",  "celular",  "telemóvel",
        "téléphone",  "mobile",    "mobiltelefon", "my phone",   "آيفون",   "هاتفي",
};

/* Whole lines behind which only names, addresses and disclaimers come; folded. */
static const char *const FAREWELLS[] = {
        "regards",
        "kind regards",
        "best regards",
        "warm regards",
        "many regards",
        "sincerely",
        "yours sincerely",
        "best wishes",
        "all the best",
        "mfg",
        "lg",
        "vg",
        "gruss",
        "grüsse",
        "viele grüsse",
        "liebe grüsse",
        "beste grüsse",
        "schöne grüsse",
        "freundliche grüsse",
        "mit freundlichen grüssen",
        "mit freundlichem gruss",
        "saludos",
        "un saludo",
        "saludos cordiales",
        "un cordial saludo",
        "atentamente",
        "cumprimentos",
        "com os melhores cumprimentos",
        "atenciosamente",
        "att",
        "abraço",
        "abraços",
        "cordialement",
        "bien cordialement",
        "bien à vous",
        "salutations",
        "مع التحية",
        "تحياتي",
        "مع أطيب التحيات",
        "وتفضلوا بقبول فائق الاحترام",
};

static bool begins_with_any(Text line, const char *const *list, size_t count)
{
        for (size_t i = 0; i < count; i++)
                if (text_starts(line, text_from(list[i])))
                        return true;
        return false;
}

static bool has_any(Text line, const char *const *list, size_t count)
{
        for (size_t i = 0; i < count; i++)
                if (folded_contains(line, text_from(list[i])))
                        return true;
        return false;
}

/* In the form in which lines are compared: folded, one plain space for any white space, no marks of direction or stars
 * of bold text. */
static Text line_plain(Text line, Arena *arena)
{
        Buffer b = buffer_in(arena);
        line = text_trim(text_cut(line, MARK_BYTES_MAX + 1));
        while (line.len > 0) {
                size_t blank = text_blank_bytes(line, 0);
                Character c = blank == 0 ? text_next(&line) : (Character){ 0 };
                if (blank > 0) {
                        buffer_put_char(&b, ' ');
                        line = text_from_offset(line, blank);
                } else if (!character_steers(c.code) && c.code != '*')
                        buffer_put(&b, c.bytes);
        }
        return text_fold(arena, text_trim(buffer_text(&b)));
}

/* The Arabic ones, too: from 0xd9 0xa0 on. */
static size_t digits_in(Text line)
{
        size_t digits = 0;
        for (size_t i = 0; i < line.len; i++)
                digits +=
                        char_is_digit(line.data[i]) || (i > 0 && line.data[i - 1] == '\xd9' &&
                                                        (uint8_t)line.data[i] >= 0xa0 && (uint8_t)line.data[i] <= 0xa9);
        return digits;
}

/* Does it begin with a time, in one of our languages? */
static bool begins_with_time(Text line)
{
        return begins_with_any(line, STARTS, COUNT_OF(STARTS)) && digits_in(line) > 0;
}

/* "Alerts <alerts@example.com>", or Outlook's "Alerts [mailto:alerts@example.com]" */
static bool has_bracketed_address(Text line)
{
        const char *at = line.len > 0 ? memchr(line.data, '@', line.len) : NULL;
        if (!at)
                return false;
        const Text before = { line.data, (size_t)(at - line.data) }, after = text_from_offset(line, before.len);
        return (memchr(before.data, '<', before.len) && memchr(after.data, '>', after.len)) ||
               memmem(before.data, before.len, "[mailto:", 8);
}

/* It names a time and who wrote. */
static bool is_introduction(Text line)
{
        return text_ends(line, TEXT(":")) && digits_in(line) >= 3 &&
               (begins_with_time(line) || folded_contains(line, TEXT("@"))) &&
               (has_any(line, VERBS, COUNT_OF(VERBS)) || text_ends(line, TEXT(">:")) || has_bracketed_address(line));
}

/* How many lines introduce a quote here. Programs wrap them, and put them right behind what the person wrote. */
static size_t introduction_lines(Text rest, Arena *arena)
{
        Buffer b = buffer_in(arena);
        Text line;
        for (size_t lines = 1; lines <= INTRODUCTION_LINES_MAX && text_split(&rest, '\n', &line); lines++) {
                line = line_plain(line, arena);
                bool can_begin = begins_with_time(line) || folded_contains(line, TEXT("@"));
                bool begins_anew = lines > 1 && (begins_with_time(line) || is_introduction(line));
                if (line.len == 0 || b.len + line.len > MARK_BYTES_MAX || begins_anew || (lines == 1 && !can_begin))
                        return 0;
                if (lines > 1)
                        buffer_put_char(&b, ' ');
                buffer_put(&b, line);
                if (is_introduction(buffer_text(&b)))
                        return lines;
        }
        return 0;
}

/* "Von: Alerts" */
static bool has_label(Text line, Arena *arena)
{
        Text label;
        line = line_plain(line, arena);
        return memchr(line.data ? line.data : "", ':', line.len) && text_split(&line, ':', &label) &&
               text_is_one_of(text_trim(label), LABELS);
}

/* Outlook's way: the first headers of the mail that is answered, in the reader's language. */
static bool is_header_block(Text rest, Arena *arena)
{
        Text line;
        size_t labels = 0;
        for (size_t i = 0; i < BLOCK_LINES_MAX && text_split(&rest, '\n', &line); i++) {
                bool is_label = has_label(line, arena);
                if (i == 0 && !is_label)
                        return false;
                labels += is_label;
        }
        return labels >= 3;
}

/* Returns what follows a short label in any language, as in "Onderwerp: Call Marta"; absent if there is no label. */
static Text labelled_value(Text line, Arena *arena)
{
        line = line_plain(line, arena);
        for (size_t i = 1; i < MIN_OF(line.len, (size_t)LABEL_BYTES_MAX); i++) {
                const Text rest = text_from_offset(line, i);
                const size_t colon = rest.data[0] == ':' ? 1 : text_starts(rest, TEXT("：")) ? strlen("：") : 0;
                if (colon > 0)
                        return digits_in((Text){ line.data, i }) == 0 ? text_from_offset(rest, colon) : TEXT_NONE;
        }
        return TEXT_NONE;
}

/* The same block in a language whose labels we do not know. People write labelled lines too, so it must begin with a
 * sender's address, or repeat the subject that the reply answers, and go on with a date or a recipient. */
static bool is_unknown_header_block(Text rest, Text subject, Arena *arena)
{
        Text line;
        bool begins_with_sender = false, has_date = false, has_subject = false;
        size_t labels = 0;
        for (; labels < BLOCK_LINES_MAX && text_split(&rest, '\n', &line); labels++) {
                const Text labelled = labelled_value(line, arena), value = text_trim(labelled);
                const bool is_date = digits_in(value) >= DATE_DIGITS_MIN && memchr(value.data, ' ', value.len);
                if (!labelled.data || (labels == 1 && !is_date && !has_bracketed_address(value)))
                        break;
                begins_with_sender |= labels == 0 && has_bracketed_address(value);
                has_date |= is_date;
                has_subject |= value.len >= SUBJECT_BYTES_MIN && folded_contains(line_plain(subject, arena), value);
        }
        return has_date && ((labels >= 3 && has_subject) || (labels >= 4 && begins_with_sender));
}

/* Some phones put no line break before "-------- Original message --------From: Alerts". Returns what precedes such a
 * rule in the line; absent if there is none. */
static Text words_before_inline_rule(Text line, Arena *arena)
{
        const char *rule = line.len > 0 ? memmem(line.data, line.len, "----", 4) : NULL;
        if (!rule)
                return TEXT_NONE;
        const Text before = { line.data, (size_t)(rule - line.data) };
        Text rest = text_from_offset(line, before.len);
        while (text_starts(rest, TEXT("-")))
                rest = text_from_offset(rest, 1);
        const char *closing = memmem(rest.data, MIN_OF(rest.len, (size_t)RULE_TITLE_BYTES_MAX), "----", 4);
        if (!closing)
                return TEXT_NONE;
        rest = text_from_offset(rest, (size_t)(closing - rest.data));
        while (text_starts(rest, TEXT("-")))
                rest = text_from_offset(rest, 1);
        return text_trim(rest).len == 0 || labelled_value(rest, arena).data ? before : TEXT_NONE;
}

/* "-----Original Message-----", also with more behind it, or "________________________________" */
static bool is_rule(Text line)
{
        line = text_trim(line);
        size_t same = 0;
        while (same < line.len && line.data[same] == line.data[0])
                same++;
        Text behind = text_from_offset(line, same);
        return same >= 4 && ((line.data[0] == '_' && same >= 10 && behind.len == 0) ||
                             (line.data[0] == '-' && folded_contains(behind, TEXT("----"))));
}

static bool is_signature(Text line, Arena *arena)
{
        if (text_is(line, "-- ") || text_is(line, "--"))
                return true;
        line = line_plain(line, arena);
        return line.len <= SIGNATURE_BYTES_MAX && begins_with_any(line, SIGNATURES, COUNT_OF(SIGNATURES)) &&
               has_any(line, PROGRAMS, COUNT_OF(PROGRAMS));
}

/* Returns whether a capitalised word begins here, although no sentence can: a line break has been lost. */
static bool is_lost_line_start(Text text, size_t at)
{
        const char first = text.data[at], second = text.data[at + 1];
        if (first == char_lower(first) || second != char_lower(second))
                return false;
        return text.data[at - 1] != ' ' || (at > 1 && !strchr(".!?:", text.data[at - 2]));
}

/* Cuts a signature off the end of the last line, as in "I spoke to themSent from my Galaxy". */
static Text without_inline_signature(Text text, Arena *arena)
{
        const char *line_end = memrchr(text.data, '\n', text.len);
        const size_t line_at = line_end ? (size_t)(line_end - text.data) + 1 : 0;
        const size_t earliest = text.len - MIN_OF(text.len, (size_t)SIGNATURE_BYTES_MAX);
        for (size_t at = MAX_OF(line_at + 1, earliest); at + 1 < text.len; at++)
                if (is_lost_line_start(text, at) && is_signature(text_from_offset(text, at), arena))
                        return text_trim((Text){ text.data, at });
        return text;
}

static bool is_farewell(Text line, Arena *arena)
{
        line = line_plain(line, arena);
        while (text_ends(line, TEXT(",")) || text_ends(line, TEXT(".")) || text_ends(line, TEXT("!")))
                line.len--;
        return text_is_one_of(line, FAREWELLS);
}

static bool is_quoted(Text line)
{
        return text_starts(line, TEXT(">"));
}

/* Passes a quote that begins here, with its introduction, if each of its lines is marked. */
static Text quote_passed(Text rest, size_t introduction)
{
        Text line, ahead = rest;
        bool has_marks = false;
        for (size_t i = 0; text_split(&ahead, '\n', &line); i++) {
                has_marks = has_marks || is_quoted(line);
                if (i >= introduction && !is_quoted(line) && !text_is_empty(text_trim(line)))
                        break;
                rest = ahead;
        }
        return has_marks ? rest : TEXT_NONE;
}

/* Collects the text above, between and below marked quotes. A signature ends it, unless nothing came before. */
Text words_own(Text text, Text subject, Arena *arena)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Buffer own = buffer_in(arena);
        Text rest = text, line, before;
        bool has_words = false, is_in_signature = false;
        while (before = rest, text_split(&rest, '\n', &line)) {
                arena_reset(scratch);
                size_t introduction = introduction_lines(before, scratch);
                if (is_rule(line) || is_header_block(before, scratch) || is_unknown_header_block(before, subject, scratch))
                        break;
                const Text last_words = is_quoted(line) ? TEXT_NONE : words_before_inline_rule(line, scratch);
                if (last_words.data) {
                        line = last_words;
                        rest = TEXT_NONE;
                        introduction = 0;
                }
                if (introduction > 0 || is_quoted(line)) {
                        rest = quote_passed(before, introduction);
                        is_in_signature = false;
                } else if (is_signature(line, scratch) || (has_words && is_farewell(line, scratch))) {
                        if (has_words)
                                break;
                        is_in_signature = true;
                } else if (!is_in_signature) {
                        has_words |= !text_is_empty(text_trim(line));
                        buffer_put(&own, line);
                        buffer_put_char(&own, '\n');
                }
        }
        return has_words ? without_inline_signature(text_trim(buffer_text(&own)), scratch) : TEXT_NONE;
}

/* ---- only what is known to be a quote ---------------------------------------------------------------------------- */

enum {
        UNMARKED_BYTES_MIN = 5 /* of a line without a quotation mark: a "No" between our lines is the customer's */
};

static Text line_unquoted(Text line)
{
        while (is_quoted(line = text_trim(line)))
                line = text_from_offset(line, 1);
        return line;
}

/* Programs wrap and decorate what they quote, so only letters and digits are compared, and no addresses of links. */
static Text skeleton_of(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (Text line; text_split(&text, '\n', &line);)
                for (Text word; text_split(&line, ' ', &word);) {
                        const char *url = memmem(word.data, word.len, "http", 4);
                        for (Text rest = { word.data, url ? (size_t)(url - word.data) : word.len }; rest.len > 0;) {
                                const Character c = text_next(&rest);
                                if (character_is_of_word(c.bytes.data))
                                        buffer_put(&b, c.bytes);
                        }
                }
        return buffer_text(&b);
}

static bool text_has(Text text, Text part)
{
        return part.len > 0 && text.len >= part.len && memmem(text.data, text.len, part.data, part.len);
}

/* How many lines at the start of `rest` say that a quote begins. */
static size_t quote_head_lines(Text rest, Arena *arena)
{
        size_t count = 0;
        if (!is_header_block(rest, arena))
                return introduction_lines(rest, arena);
        for (Text line; count < BLOCK_LINES_MAX && text_split(&rest, '\n', &line) && has_label(line, arena);)
                count++;
        return count;
}

Text words_new(Text text, Text known, Text sender, Text sender_name, Arena *arena)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Buffer unquoted = buffer_in(arena), kept = buffer_in(arena);
        Text line;
        for (Text rest = text; text_split(&rest, '\n', &line);)
                buffer_putf(&unquoted, TEXT_F "\n", TEXT_ARG(line_unquoted(line)));
        known = skeleton_of(known, arena);

        bool is_below_quote = false, was_blank = true, was_known = false;
        size_t skipped = 0;
        for (Text rest = buffer_text(&unquoted), plain, here = rest; text_split(&text, '\n', &line) && text_split(&rest, '\n', &plain); here = rest) {
                arena_reset(scratch);
                Text head = here, after = here;
                const size_t head_lines = skipped > 0 ? 0 : quote_head_lines(here, scratch);
                for (size_t i = 0; i < head_lines; i++)
                        (void)text_split(&after, '\n', &head);
                head = (Text){ here.data, here.len - after.len };
                if (text_has(head, sender) || text_has(head, sender_name)) {
                        skipped = head_lines;
                        is_below_quote = true;
                }
                const Text letters = skeleton_of(plain, scratch);
                const bool is_known = (is_below_quote || is_quoted(line)) && plain.len > 0 &&
                                      (letters.len == 0 ? was_known || text_has(plain, TEXT("customer/")) || !text_has(plain, TEXT("http")) : text_has(known, letters) && (is_quoted(line) || letters.len >= UNMARKED_BYTES_MIN));
                const bool is_blank = plain.len == 0;
                was_known = is_blank ? was_known : is_known && letters.len > 0; /* a link below its label is ours, however rewritten */
                if (skipped > 0)
                        skipped--;
                else if (!is_known && !(is_blank && was_blank) && !is_rule(plain) && !is_signature(plain, scratch)) {
                        buffer_putf(&kept, TEXT_F "\n", TEXT_ARG(is_blank ? plain : line));
                        was_blank = is_blank;
                }
        }
        const Text words = text_trim(buffer_text(&kept));
        return words.len > 0 ? words : TEXT_NONE;
}
