#include "banner.h"

#include "text/fold.h"
#include "text/marker.h"

enum {
        BANNER_LINES_MAX = 24,
        LINE_BYTES_MAX = 600,
        WRAPPED_BYTES_MIN = 60,
};

/* A warning sentence must begin with one of OPENINGS and contain one of TOPICS and one of MAIL_WORDS, so that
 * "Caution, she is angry" and "External technician booked" are not removed. A line that begins with one of LABELS is
 * removed too. The lists are case-folded. */
static const char OPENINGS[] =
        "caution|warning|attention|notice|extern|this email|this e-mail|this mail|this message|you don|some people|do "
        "not|"
        "don't|please do not|be careful|use caution|learn why|report suspicious|zjqcmqryfpfpt|"
        "achtung|vorsicht|warnung|hinweis|diese e-mail|diese mail|diese nachricht|sie erhalten|klicken sie|öffnen sie|"
        "precaución|atención|aviso|advertencia|cuidado|este correo|este mensaje|correo extern|no suele|no haga|no abra|"
        "atenção|este e-mail|este email|esta mensagem|e-mail extern|não clique|não abra|"
        "avertissement|prudence|ce courriel|ce message|ce mail|cet e-mail|cet email|courriel extern|ne cliquez|"
        "تحذير|تنبيه|هذه الرسالة|هذا البريد|لا تنقر|لا تفتح";
static const char TOPICS[] = "extern|outside|often get|links|attachments|phishing|suspicious|is important|banner|"
                             "ausserhalb|anhänge|e-mails von|fuera de|enlaces|adjuntos|recibir correo|fora d|anexos|"
                             "extérieur|liens|pièces jointes|خارج|روابط|مرفقات";
static const char MAIL_WORDS[] =
        "mail|sender|message|organi|link|attachment|suspicious|learn why|banner|nachricht|anhänge|"
        "correo|mensaje|remitente|enlaces|adjuntos|mensagem|remetente|anexos|courriel|expéditeur|liens|jointes|رسالة|"
        "بريد|روابط|مرفقات";
static const char LABELS[] =
        "classification:|sensitivity:|classified as |klassifizierung:|clasificación:|classificação:";
static const char TAGS[] = "[external]|[extern]|[ext]|[externo]|[externe]|[external email]|[external sender]|external:";
static const char REPLY_PREFIXES[] = "re:|re :|aw:|antw:|res:|rv:|fw:|fwd:|wg:|tr:|tr :|enc:|رد:";

/* Skips punctuation, and symbols such as a warning sign. */
static Text leading_symbols_skip(Text text)
{
        for (Text rest = text; rest.len > 0; text = rest) {
                uint32_t code = text_next(&rest).code;
                if (code < 0x80 ? char_is_letter((char)code) || char_is_digit((char)code)
                                : code > 0xa0 && code < 0x2000)
                        break;
        }
        return text;
}

/* `words` is a case-folded line without its leading symbols. */
static bool line_is_banner(Text words)
{
        if (marker_prefix_length(words, OPENINGS) && marker_occurs(words, TOPICS) && marker_occurs(words, MAIL_WORDS))
                return true;
        return text_is(words, "external") || marker_prefix_length(words, LABELS);
}

Text banner_skip(Text body, Arena *scratch)
{
        bool is_in_banner = false, is_wrapped = false;
        Text rest = body, line;
        for (size_t i = 0; i < BANNER_LINES_MAX && text_split(&rest, '\n', &line); i++) {
                line = text_trim(line);
                size_t tag = marker_prefix_length(line, TAGS);
                Text words =
                        leading_symbols_skip(text_fold(scratch, text_cut(text_from_offset(line, tag), LINE_BYTES_MAX)));
                bool is_banner = line_is_banner(words) || (is_wrapped && words.len > 0);
                if (text_starts(line, TEXT(">")))
                        break;
                if (!is_banner && words.len > 0)
                        return tag > 0 ? text_from_offset(body, (size_t)(line.data - body.data) + tag) : body;
                is_in_banner |= is_banner || tag > 0;
                is_wrapped = is_banner && line.len >= WRAPPED_BYTES_MIN && !strchr(".!]>*", line.data[line.len - 1]) &&
                             !marker_occurs(words, "important|wichtig");
                if (is_in_banner)
                        body = rest;
        }
        return body;
}

static Text separators_trim(Text text)
{
        while (text.len > 0 && strchr(" -:/|,)", text.data[0]))
                text = text_from_offset(text, 1);
        while (text.len > 0 && strchr(" -:/|,", text.data[text.len - 1]))
                text.len--;
        return text.len > 0 ? text : TEXT_NONE;
}

/* Returns what follows the case number, or absent if there is none. A notification's subject ends in "(#12)", and a
 * one-tap reply's subject is "#12". The last number counts, because a customer's name may contain another. */
static Text after_case_number(Text subject)
{
        Text after = TEXT_NONE;
        for (size_t i = 0; i < subject.len; i++) {
                Text rest = text_from_offset(subject, i);
                const bool has_mark = text_scan(&rest, "(#") || (i == 0 && text_scan(&rest, "#"));
                if (!has_mark || rest.len == 0 || !char_is_digit(rest.data[0]))
                        continue;
                while (rest.len > 0 && char_is_digit(rest.data[0]))
                        rest = text_from_offset(rest, 1);
                after = rest;
        }
        return after;
}

/* Returns what was typed in front of "Re:", or absent. A first word such as "SV:" is a reply prefix that we do not
 * know; a later "Re:" then belongs to our own subject, where it may be part of a customer's name. */
static Text before_reply_prefix(Text subject)
{
        const char *space = subject.len > 0 ? memchr(subject.data, ' ', subject.len) : NULL;
        if (!space || text_ends((Text){ subject.data, (size_t)(space - subject.data) }, TEXT(":")))
                return TEXT_NONE;
        for (size_t i = 0; i < subject.len; i++)
                if (subject.data[i] == ' ' && marker_prefix_length(text_from_offset(subject, i + 1), REPLY_PREFIXES))
                        return (Text){ subject.data, i };
        return TEXT_NONE;
}

Text subject_own_text(Text subject, bool *ret_is_edited)
{
        bool is_reply = false;
        for (;;) {
                size_t prefix = marker_prefix_length(subject, REPLY_PREFIXES),
                       tag = marker_prefix_length(subject, TAGS);
                if (prefix + tag == 0)
                        break;
                is_reply |= prefix > 0;
                subject = text_trim(text_from_offset(subject, prefix + tag));
        }
        const Text before = is_reply ? TEXT_NONE : before_reply_prefix(subject);
        const Text typed = before.data ? before : after_case_number(subject);
        *ret_is_edited = typed.data || !is_reply;
        return separators_trim(typed.data ? typed : subject);
}
