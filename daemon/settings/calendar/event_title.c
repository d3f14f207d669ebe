#include "calendar/event_title.h"

#include "text/unaccent.h"

/* Each list has phrases separated by "|", spelled as text_unaccent() returns them. */
static const char CANCELLED[] = "canceled|cancelled|declined|rejected|denied|withdrawn|abgesagt|storniert|abgelehnt|"
                                "cancelado|cancelada|canceladas|rechazado|rechazada|anulado|recusado|rejeitado|"
                                "annule|annulee|annules|refuse|refusee|ملغي|ملغاه|مرفوض|مرفوضه|تم الالغاء";
static const char LEAVE[] = "leave|vacation|holiday|holidays|pto|ooo|off|out|sick|ill|away|absent|absence|sabbatical|"
                            "urlaub|sonderurlaub|ferien|krank|abwesend|elternzeit|frei|vacaciones|baja|permiso|ausente|"
                            "ferias|licenca|folga|baixa|conge|conges|vacances|rtt|maladie|absente|اجازه|عطله";
static const char AT_WORK[] =
        "home office|homeoffice|wfh|from home|working elsewhere|remote|remotely|telework|teleworking|in the office|"
        "in office|office day|mobiles arbeiten|mobile arbeit|telearbeit|heimarbeit|im buro|teletrabajo|remoto|"
        "desde casa|teletrabalho|trabalho em casa|teletravail|travail a distance|عن بعد|من المنزل|"
        "birthday|work anniversary|geburtstag|cumpleanos|aniversario|anniversaire";
static const char WORK_LOCATIONS[] = "home|office|zuhause|buro|casa|oficina|escritorio|domicile|bureau";
static const char NEGATIONS[] = "no|not|kein|nicht|sin|sem|nao|pas";
static const char STAND_IN[] = "ask|cover|covered|backup|deputy|substitute|approved by|entered by|vertretung|vertreter|"
                               "genehmigt von|sustituto|suplente|substituto|remplacant|remplace par|البديل";
static const char COVERS_FOR[] =
        "covers for|covering for|cover for|vertritt|vertretung fur|cubre a|sustituye a|substitui";
static const char PREPOSITIONS[] = "in|to|at|with|until|back|im|nach|auf|mit|bis|en|a|con|em|na|no|com|au|avec";
static const char COMMON[] =
        "annual|paid|unpaid|parental|maternity|paternity|family|personal|private|medical|public|bank|summer|winter|"
        "spring|christmas|easter|new|year|break|trip|time|day|days|week|half|full|all|of|the|on|my|office|may|april|"
        "june|august|approved|accepted|confirmed|updated|tentative|request|fw|fyi|genehmigt|privat|halber|tag|tage|"
        "aprobado|aprovado|anuales|payes|annuels|de";

TitleWords title_words(Text title, Arena *arena)
{
        TitleWords words = { 0 };
        Text rest = arena_text(arena, title);
        char sign = 0;
        while (rest.len > 0 && words.count < TITLE_WORDS_MAX) {
                Text word = { rest.data, 0 };
                Character c = { 0 };
                while (rest.len > 0) {
                        c = text_next(&rest);
                        bool is_accent = (c.code >= 0x300 && c.code < 0x370) || (c.code >= 0x64b && c.code < 0x660);
                        if (c.is_broken || !(is_accent || character_is_of_word(c.bytes.data)))
                                break;
                        word.len += c.bytes.len;
                }
                if (word.len > 0) {
                        words.list[words.count++] =
                                (TitleWord){ text_unaccent(word, arena), sign, character_is_capital(word.data) };
                        sign = 0;
                }
                if (c.code > ' ' && c.code < 0x7f)
                        sign = (char)c.code;
                else if (c.code == 0x2013 || c.code == 0x2014)
                        sign = '-';
        }
        return words;
}

bool title_has_word(const TitleWords *title, Text key)
{
        for (size_t i = 0; i < title->count; i++)
                if (text_equal(title->list[i].key, key))
                        return true;
        return false;
}

static bool phrase_is_at(const TitleWords *title, size_t at, const char *phrases)
{
        for (Text rest = text_from(phrases), phrase, word; text_split(&rest, '|', &phrase);) {
                bool matches = true;
                for (size_t i = at; matches && text_split(&phrase, ' ', &word); i++)
                        matches = i < title->count && text_equal(title->list[i].key, word);
                if (matches)
                        return true;
        }
        return false;
}

/* Returns the index of the first word from `from` at which one of the phrases begins, or title->count if there is
 * none. */
static size_t phrase_find(const TitleWords *title, size_t from, const char *phrases)
{
        while (from < title->count && !phrase_is_at(title, from, phrases))
                from++;
        return MIN_OF(from, title->count);
}

/* The word must refer to the event itself, so "ill, meetings cancelled" does not count. */
bool title_says_cancelled(const TitleWords *title)
{
        size_t at = phrase_find(title, 0, CANCELLED);
        if (at == title->count)
                return false;
        bool ends_part = at + 1 == title->count || title->list[at + 1].sign;
        return at == 0 || (ends_part && (title->list[at].sign || phrase_is_at(title, at - 1, LEAVE)));
}

bool title_says_leave(const TitleWords *title)
{
        return phrase_find(title, 0, LEAVE) < title->count;
}

bool title_says_at_work(const TitleWords *title)
{
        size_t at = phrase_find(title, 0, AT_WORK);
        if (at == title->count) /* Google's working locations are one word */
                return title->count == 1 && phrase_is_at(title, 0, WORK_LOCATIONS);
        return !title_says_leave(title) && phrase_find(title, 0, NEGATIONS) > at;
}

/* Removes the substitute's name from a title such as "Ben covers for Ana", because the event is Ana's absence. */
static void leading_substitute_remove(TitleWords *title)
{
        size_t at = phrase_find(title, 0, COVERS_FOR);
        if (at >= phrase_find(title, 0, LEAVE))
                return;
        for (size_t i = 1; i <= at; i++)
                if (title->list[i].sign)
                        return;
        title->count -= at;
        memmove(title->list, title->list + at, title->count * sizeof(TitleWord));
}

void title_remove_substitute(TitleWords *title)
{
        leading_substitute_remove(title);
        size_t at = phrase_find(title, 1, STAND_IN);
        if (at < title->count && (title->list[at].sign || phrase_is_at(title, at - 1, LEAVE)))
                title->count = at;
}

bool title_word_may_be_name(const TitleWords *title, size_t at)
{
        if (at >= title->count || !title->list[at].is_capitalised)
                return false;
        const bool precedes_prepositions = phrase_find(title, 0, PREPOSITIONS) > at;
        return precedes_prepositions && !phrase_is_at(title, at, LEAVE) && !phrase_is_at(title, at, COMMON);
}
