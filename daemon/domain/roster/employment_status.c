#include "roster/employment_status.h"

#include "values/spelling.h"

/* What one column says. If the columns of a row disagree, the later meaning in this list wins: an account may be
 * disabled during sick leave, and may still be enabled after a dismissal. */
typedef enum StatusMeaning {
        STATUS_UNKNOWN,
        STATUS_NO,
        STATUS_YES,
        STATUS_INACTIVE,
        STATUS_EMPLOYED,
        STATUS_TERMINATED,
        STATUS_MEANING_MAX,
} StatusMeaning;

/* The values are in lower case, without accents, and with one space in place of any punctuation. */
static const char *const VALUES[STATUS_MEANING_MAX] = {
        [STATUS_UNKNOWN] = "",
        [STATUS_NO] = "no|n|false|0|0 0|nein|falsch|non|faux|nao|falso|لا",
        [STATUS_YES] = "yes|y|true|1|1 0|ja|wahr|oui|vrai|si|sim|verdadero|verdadeiro|نعم",
        [STATUS_INACTIVE] = "inactive|in active|not active|non active|no longer active|disabled|deactivated|"
                            "deprovisioned|deleted|archived|separated|"
                            "inaktiv|nicht aktiv|deaktiviert|"
                            "inactivo|inactiva|no activo|no activa|desactivado|desactivada|deshabilitado|"
                            "deshabilitada|baja|"
                            "inactif|non actif|desactive|desactivee|"
                            "inativo|inativa|nao ativo|nao ativa|desativado|desativada|"
                            "غير نشط|غير نشطة|غير فعال|غير مفعل|معطل",
        [STATUS_EMPLOYED] = "active|employed|leave|loa|sick|absent|furlough|furloughed|sabbatical|"
                            "aktiv|krank|beurlaubt|elternzeit|mutterschutz|ruhend|"
                            "activo|activa|alta|medica|enfermedad|maternidad|excedencia|licencia|"
                            "actif|conge|maladie|"
                            "ativo|ativa|afastado|afastada|licenca|ferias|"
                            "نشط|نشطة|اجازة",
        [STATUS_TERMINATED] = "terminated|termed|left|left company|left the company|has left|leaver|former|"
                              "former employee|ex employee|not employed|no longer employed|employment ended|resigned|"
                              "retired|dismissed|laid off|deceased|withdrawn|offboarded|off boarded|exited|departed|"
                              "ausgeschieden|ausgetreten|gekundigt|gekuendigt|entlassen|ehemalig|verstorben|"
                              "baja definitiva|baja voluntaria|dado de baja|dada de baja|despedido|despedida|cesado|"
                              "cesada|desvinculado|desvinculada|terminado|terminada|jubilado|jubilada|fallecido|"
                              "fallecida|"
                              "sorti|sortie|parti|partie|licencie|licenciee|demissionnaire|retraite|retraitee|decede|"
                              "decedee|"
                              "desligado|desligada|demitido|demitida|rescindido|aposentado|aposentada|falecido|"
                              "falecida|"
                              "منتهي|منتهي الخدمة|منتهية الخدمة|مستقيل|مستقيلة|متقاعد|متقاعدة|مفصول|مفصولة",
};

/* These words add nothing that could mean a return: "Terminated - Voluntary", "Inactivo/a", "Sorti(e)". */
static const char QUALIFIERS[] = "voluntary|involuntary|a|e|ve";

/* Copies the value with one space between its words, and without punctuation. */
static Text words_of(Text value, char buffer[static PLAIN_BYTES])
{
        const Text plain = spelling_plain(value, buffer);
        size_t length = 0;
        for (size_t i = 0; i < plain.len; i++) {
                const char c = plain.data[i];
                const bool is_in_word = (unsigned char)c >= 0x80 || char_is_letter(c) || char_is_digit(c);
                if (is_in_word)
                        buffer[length++] = c;
                else if (length > 0 && buffer[length - 1] != ' ')
                        buffer[length++] = ' ';
        }
        return text_trim((Text){ buffer, length });
}

static StatusMeaning exact_meaning(Text words)
{
        for (StatusMeaning meaning = STATUS_NO; meaning < STATUS_MEANING_MAX; meaning++)
                if (spelling_is_one_of(words, VALUES[meaning]))
                        return meaning;
        return STATUS_UNKNOWN;
}

/* One word such as "leave" means that the person is employed. To mean that they have left, every word must say so,
 * as in "Inactive (left)". */
static StatusMeaning combined_meaning(Text words)
{
        StatusMeaning strongest = STATUS_UNKNOWN;
        bool has_other_word = false;
        for (Text word; text_split(&words, ' ', &word);) {
                const StatusMeaning meaning = exact_meaning(word);
                if (meaning == STATUS_EMPLOYED)
                        return STATUS_EMPLOYED;
                if (meaning == STATUS_INACTIVE || meaning == STATUS_TERMINATED)
                        strongest = MAX_OF(strongest, meaning);
                else if (!spelling_is_one_of(word, QUALIFIERS))
                        has_other_word = true;
        }
        return has_other_word ? STATUS_UNKNOWN : strongest;
}

static StatusMeaning value_meaning(Text value)
{
        char buffer[PLAIN_BYTES];
        const Text words = words_of(value, buffer);
        if (words.len == 0)
                return STATUS_UNKNOWN;
        const StatusMeaning meaning = exact_meaning(words);
        return meaning != STATUS_UNKNOWN ? meaning : combined_meaning(words);
}

bool employment_status_is_inactive(Text status)
{
        StatusMeaning strongest = STATUS_UNKNOWN;
        for (Text value; text_split(&status, '|', &value);) {
                const StatusMeaning meaning = value_meaning(value);
                strongest = MAX_OF(strongest, meaning);
        }
        return strongest == STATUS_NO || strongest == STATUS_INACTIVE || strongest == STATUS_TERMINATED;
}
