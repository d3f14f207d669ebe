#include "calendar/event_title.h"

#include "text/unaccent.h"

/* Each list has phrases separated by "|", spelled as text_unaccent() returns them. */
static const char CANCELLED[] =
        "canceled|cancelled|declined|rejected|denied|refused|withdrawn|revoked|not approved|disapproved|"
        "abgesagt|storniert|abgelehnt|zuruckgezogen|nicht genehmigt|"
        "cancelado|cancelada|canceladas|rechazado|rechazada|rechazadas|denegado|denegada|anulado|anulada|no aprobado|"
        "no aprobada|recusado|recusada|rejeitado|rejeitada|reprovado|reprovada|nao aprovado|nao aprovada|"
        "annule|annulee|annules|refuse|refusee|rejete|rejetee|non approuve|non approuvee|non valide|non validee|"
        "ملغي|ملغاه|مرفوض|مرفوضه|تم الالغاء";
static const char BY[] = "by|von|vom|durch|por|pelo|pela|par";
/* The following four lists apply only to a status. In a title, their words may mean anything. */
static const char DISCARDED[] = "deleted|void|voided|recalled|geloscht|eliminado|eliminada|excluido|supprime|supprimee";
static const char CANCELLATION[] = "cancel|cancellation|cancelation|withdrawal|stornierung|cancelacion|anulacion|"
                                   "cancelamento|annulation";
static const char APPROVED[] = "approved|accepted|confirmed|taken|genehmigt|approuve|approuvee|valide|validee|aprobado|"
                               "aprobada|aprovado|aprovada";
static const char IN_PART[] = "partially|partly|teilweise|parcialmente|partiellement";
static const char LEAVE[] = "leave|vacation|holiday|holidays|pto|ooo|off|out|sick|ill|away|absent|absence|sabbatical|"
                            "urlaub|sonderurlaub|ferien|krank|abwesend|elternzeit|frei|vacaciones|baja|permiso|ausente|"
                            "ferias|licenca|folga|baixa|conge|conges|vacances|rtt|maladie|absente|اجازه|عطله|"
                            "sickness|illness|krankheit|enfermedad|doenca";
static const char AT_WORK[] =
        "home office|homeoffice|wfh|from home|working elsewhere|remote|remotely|telework|teleworking|in the office|"
        "in office|office day|mobiles arbeiten|mobile arbeit|telearbeit|heimarbeit|im buro|teletrabajo|remoto|"
        "desde casa|teletrabalho|trabalho em casa|teletravail|travail a distance|عن بعد|من المنزل|"
        "home working|homeworking|home work|telecommute|telecommuting|work from anywhere|"
        "working from anywhere|working from abroad|work from abroad|workation|hybrid work|hybrid working|mobile work|"
        "mobile working|mobile office|smart working|from office|trabajo en casa|trabajo a distancia|trabalho a "
        "distancia";
/* Some HR systems call every kind "leave". */
static const char AT_WORK_AS_LEAVE[] = "wfh leave|from home leave|remote work leave|home office leave";
static const char CELEBRATIONS[] = "birthday|work anniversary|geburtstag|cumpleanos|aniversario|anniversaire";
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

/* Returns the number of words of the first phrase that begins at this word, or 0 if none does. */
static size_t phrase_length_at(const TitleWords *title, size_t at, const char *phrases)
{
        for (Text rest = text_from(phrases), phrase, word; text_split(&rest, '|', &phrase);) {
                bool matches = true;
                size_t i = at;
                for (; matches && text_split(&phrase, ' ', &word); i++)
                        matches = i < title->count && text_equal(title->list[i].key, word);
                if (matches)
                        return i - at;
        }
        return 0;
}

static bool phrase_is_at(const TitleWords *title, size_t at, const char *phrases)
{
        return phrase_length_at(title, at, phrases) > 0;
}

/* Returns the index of the first word from `from` at which one of the phrases begins, or title->count if there is
 * none. */
static size_t phrase_find(const TitleWords *title, size_t from, const char *phrases)
{
        while (from < title->count && !phrase_is_at(title, from, phrases))
                from++;
        return MIN_OF(from, title->count);
}

static bool title_has_phrase(const TitleWords *title, const char *phrases)
{
        return phrase_find(title, 0, phrases) < title->count;
}

/* The word must refer to the event itself, so "ill, meetings cancelled" does not count. */
bool title_says_cancelled(const TitleWords *title)
{
        size_t at = phrase_find(title, 0, CANCELLED);
        if (at == title->count)
                return false;
        const size_t end = at + phrase_length_at(title, at, CANCELLED);
        bool ends_part = end == title->count || title->list[end].sign || phrase_is_at(title, end, BY);
        return at == 0 || (ends_part && (title->list[at].sign || phrase_is_at(title, at - 1, LEAVE)));
}

LeaveStatus leave_status_read(const TitleWords *status)
{
        const size_t at = MIN_OF(phrase_find(status, 0, CANCELLED), phrase_find(status, 0, DISCARDED));
        const bool says_cancelled = at < status->count, says_approved = title_has_phrase(status, APPROVED);
        /* Leave stands until its cancellation is approved. */
        if (title_has_phrase(status, CANCELLATION))
                return says_approved && !title_has_phrase(status, NEGATIONS) ? LEAVE_CANCELLED : LEAVE_UNKNOWN;
        if (title_has_phrase(status, IN_PART))
                return LEAVE_UNKNOWN;
        if (says_cancelled)
                return at > 0 && phrase_is_at(status, at - 1, NEGATIONS) ? LEAVE_UNKNOWN : LEAVE_CANCELLED;
        return says_approved && !title_has_phrase(status, NEGATIONS) ? LEAVE_APPROVED : LEAVE_UNKNOWN;
}

bool title_says_leave(const TitleWords *title)
{
        return title_has_phrase(title, LEAVE);
}

bool title_says_at_work(const TitleWords *title)
{
        size_t at = phrase_find(title, 0, AT_WORK);
        if (at == title->count) /* Google's working locations are one word */
                return title->count == 1 && phrase_is_at(title, 0, WORK_LOCATIONS);
        if (phrase_find(title, 0, NEGATIONS) < at)
                return false;
        const size_t leave = phrase_find(title, 0, LEAVE), named = phrase_find(title, 0, AT_WORK_AS_LEAVE);
        if (leave == title->count)
                return true;
        const bool is_part_of_name = leave + 1 == named + phrase_length_at(title, named, AT_WORK_AS_LEAVE);
        return is_part_of_name && !title->list[leave].sign;
}

bool title_says_celebration(const TitleWords *title)
{
        return title_has_phrase(title, CELEBRATIONS) && !title_says_leave(title);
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
