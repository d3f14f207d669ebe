#include "reply_clauses.h"

#define BIT(meaning) (1U << (meaning))

enum {
        FAILED = BIT(VOICEMAIL) | BIT(NO_ANSWER),
        FILLER = BIT(SMALL) | BIT(BREAK) | BIT(BUT) | BIT(WHO),
        DOUBTS = FAILED | BIT(OPEN) | BIT(CAVEAT) | BIT(NOT_MINE),
        /* Words with these meanings may reverse or redirect the rest of their clause. */
        OBSCURE = BIT(UNKNOWN) | BIT(NEGATION) | BIT(ASIDE) | BIT(RETRACT) | BIT(OPEN) | BIT(CAVEAT),
        OUTCOMES = BIT(RECOVERED) | BIT(PARTLY) | BIT(LOST),
        ATTEMPT_UNKNOWN_MAX = 3, /* Unknown words allowed in a failed attempt: "no answer from the front desk". */
};

typedef struct Clause {
        unsigned all;     /* The meanings of all the clause's phrases, as bits. */
        unsigned leading; /* The meanings that no OBSCURE phrase precedes in the clause. */
        size_t phrases;   /* The number of phrases, not counting filler. */
        size_t unknown;
        size_t sentence;
        uint32_t end_sign;
        bool is_theirs; /* The clause's subject is the customer. */
        bool is_question;
} Clause;

typedef struct Clauses {
        Clause list[REPLY_WORDS_MAX + 1];
        size_t count;
        size_t line_count;  /* The number of clauses in the first line. */
        unsigned line;      /* All the meanings in the first line, as bits. */
        size_t after_close; /* The index of the word after a CLOSE phrase; 0 if there is none. */
        bool is_truncated, is_one_tap;
} Clauses;

/* Marks the clauses that are questions. A question mark applies back to the previous punctuation, so it covers both
 * clauses of "spoken to her and all fine?". */
static void questions_mark(Clauses *cs)
{
        bool is_question = false;
        for (size_t i = cs->count; i-- > 0;) {
                if (cs->list[i].end_sign != 0)
                        is_question = sign_is_question(cs->list[i].end_sign);
                cs->list[i].is_question = is_question;
        }
}

static void clauses_split(const ReplyLanguage *l, const ReplyWords *w, size_t line_words, size_t contact_words,
                          Clauses *cs)
{
        const ReplyScan scan = reply_scan(l, w);
        Clause *c = cs->list;
        *cs = (Clauses){ .count = 1, .is_truncated = !w->is_all, .is_one_tap = contact_words > 0 };
        for (size_t at = 0, count = contact_words; at < w->count; at += count) {
                Meaning meaning = at < contact_words ? SPOKE : meaning_at(&scan, at, &count);
                const ReplyWord *word = &w->list[at];
                /* "Will leave her a voicemail" stays one clause. */
                bool is_subject = meaning == WHO && !(c->all & OBSCURE);
                const bool is_conjunction = word->after_and.data || meaning == BREAK || meaning == BUT;
                const bool begins_clause = word->sign != 0 || is_subject || is_conjunction;
                if (at > 0 && begins_clause) {
                        c->end_sign = word->sign;
                        c[1].sentence = c->sentence + (sign_ends_sentence(word->sign) || at == line_words);
                        c = &cs->list[cs->count++];
                }
                if (meaning == ABSENT) /* "On leave, not reachable" is about the writer */
                        meaning = c->is_theirs || cs->line & BIT(CALLED) || !(cs->line & OBSCURE) ? NO_ANSWER : CAVEAT;
                c->is_theirs |= meaning == WHO && c->phrases == 0;
                c->leading |= c->all & OBSCURE ? 0 : BIT(meaning);
                c->all |= BIT(meaning);
                c->phrases += !(BIT(meaning) & (FILLER | BIT(LEAD)));
                c->unknown += meaning == UNKNOWN;
                if (at >= line_words)
                        continue;
                cs->line |= BIT(meaning);
                cs->line_count = cs->count;
                if (meaning == CLOSE)
                        cs->after_close = at + count;
        }
        c->end_sign = w->sign;
        questions_mark(cs);
}

static bool is_clear_statement(const Clause *c)
{
        return !(c->all & OBSCURE) && !c->is_question;
}

/* Returns the first clause in which the writer states this meaning, or NULL. Every word up to the clause's end must
 * be understood: in "rang Eva, spoke to her" it is not the customer who was reached. */
static const Clause *statement_find(const Clauses *cs, Meaning meaning)
{
        for (const Clause *c = cs->list; c < cs->list + cs->line_count && is_clear_statement(c); c++)
                if (c->all & BIT(meaning) && !(c->all & BIT(LEAD)) && !c->is_theirs)
                        return c;
        return NULL;
}

/* ---- contacts ---------------------------------------------------------------------------------------------------- */

/* Returns whether the character is a closing quotation mark, a cross, an empty check box or a thumbs-down. */
static bool symbol_casts_doubt(uint32_t sign)
{
        return sign == '"' || sign == 0xbb || sign == 0x201c || sign == 0x201d || sign == 0x274c || sign == 0x2717 ||
               sign == 0x2610 || sign == 0x1f44e;
}

/* Returns whether other words of the reply contradict the reported contact. In the contact's own sentence, any
 * doubtful phrase does. In a later sentence the phrase must stand alone, so "Spoke to her. That was last year" is
 * contradicted and "Spoke to her. Sales has to call back" is not. Later lines count less, because they may be a
 * signature. */
static bool contact_is_contradicted(const Clauses *cs, const Clause *contact)
{
        const Clause *end = cs->list + cs->count, *line_end = cs->list + cs->line_count, *next = contact + 1;
        if (cs->is_truncated && end[-1].sentence == contact->sentence)
                return true;
        if (symbol_casts_doubt(contact->end_sign) && (next < line_end || contact->end_sign > 0x2600))
                return true;
        /* The reply looks like a form field with an unknown value: "Reached customer: n". */
        if (contact->end_sign == ':' || contact->end_sign == '=') {
                if (next == end)
                        return true;
                const bool is_one_unknown_word = next->phrases == 1 && next->unknown == 1;
                if (is_one_unknown_word && !next->is_theirs && !cs->is_one_tap)
                        return true;
        }
        bool is_detached = false;
        for (const Clause *c = cs->list; c < end; c++) {
                unsigned doubts = BIT(RETRACT) | (c->sentence <= contact->sentence ? DOUBTS : 0);
                /* A caveat in the middle of a later clause is about something else: "Spoke to her, the delivery last
                 * week was late". */
                if (is_detached && !(c->leading & BIT(CAVEAT)))
                        doubts &= ~BIT(CAVEAT);
                if (c->all & BIT(BUT) && c < line_end)
                        doubts |= BIT(CAVEAT) | (c->leading & BIT(NEGATION));
                is_detached |= c >= contact && c->end_sign != 0;
                if (c->phrases == 1 && c <= line_end)
                        doubts |= DOUBTS | BIT(NEGATION) | (c < line_end ? BIT(ASIDE) : 0);
                if (c->all & doubts)
                        return true;
        }
        return false;
}

static bool shows_conversation(const Clause *c)
{
        if (c->is_question)
                return false;
        if (c->leading & BIT(HEARD))
                return true;
        if (c->leading & BIT(TOLD) && !(c->all & (BIT(ASIDE) | BIT(NEGATION))))
                return true;
        const bool customer_affirms = c->is_theirs && !(c->all & BIT(NEGATION));
        return c->leading & BIT(FINE) && (is_clear_statement(c) || customer_affirms);
}

/* A call or a visit is a contact if what follows shows a conversation and nothing anywhere suggests otherwise. */
static bool call_is_confirmed_as_contact(const Clauses *cs, const Clause *call)
{
        const Clause *end = cs->list + cs->count, *c = call;
        for (const Clause *any = cs->list; any < end; any++)
                if (any->all & DOUBTS)
                        return false;
        while (c < end && is_clear_statement(c) && !shows_conversation(c))
                c++;
        return c < end && shows_conversation(c);
}

/* Returns whether the first line has no unknown or doubtful words, and the next clause holds at most a name, such as
 * a signature. */
static bool reply_has_no_doubtful_words(const Clauses *cs)
{
        const Clause *below = &cs->list[cs->line_count];
        return !(cs->line & (OBSCURE | DOUBTS)) && below->unknown <= 2 &&
               !(below->all & (DOUBTS | BIT(NEGATION) | BIT(ASIDE)));
}

static bool reports_contact(const Clauses *cs)
{
        const Clause *spoke = statement_find(cs, SPOKE), *likely = statement_find(cs, LIKELY);
        const Clause *call = likely ? likely : statement_find(cs, CALLED);
        if (spoke)
                return !contact_is_contradicted(cs, spoke);
        if (!call || contact_is_contradicted(cs, call))
                return false;
        return call_is_confirmed_as_contact(cs, call) || (likely && reply_has_no_doubtful_words(cs));
}

/* ---- other reports ----------------------------------------------------------------------------------------------- */

/* Returns the bit of the failed attempt that the first line reports, VOICEMAIL or NO_ANSWER, or 0. Replies such as
 * "haven't tried", "asked billing, no reply" and "no answer at first, then we spoke" give 0. */
static unsigned failed_attempt_meaning_bit(const Clauses *cs)
{
        unsigned found = 0, before = 0;
        for (const Clause *c = cs->list; c < cs->list + cs->line_count; c++) {
                if (c->all & BIT(SPOKE) || c->leading & BIT(HEARD))
                        return 0;
                before |= c->all;
                if (!c->is_question && !(before & BIT(ASIDE)) && c->unknown <= ATTEMPT_UNKNOWN_MAX)
                        found |= c->leading & FAILED;
        }
        return found & BIT(VOICEMAIL) ? BIT(VOICEMAIL) : found;
}

static ReplyKind reply_kind_decide(const Clauses *cs)
{
        unsigned said = reports_contact(cs) ? BIT(SPOKE) : failed_attempt_meaning_bit(cs);
        bool is_only_mistake = statement_find(cs, MISTAKE) && !(cs->line & ~(BIT(MISTAKE) | BIT(SMALL))) &&
                               reply_has_no_doubtful_words(cs);
        if (statement_find(cs, UNDO) || is_only_mistake)
                said |= BIT(UNDO);
        if (statement_find(cs, NOT_MINE) && !(cs->line & (BIT(SPOKE) | BIT(CLAIM))))
                said |= BIT(NOT_MINE);
        if (said == 0 && statement_find(cs, CLAIM) &&
            !(cs->line & (BIT(SPOKE) | BIT(OPEN) | BIT(CAVEAT) | BIT(NOT_MINE))))
                return REPLY_CLAIM;
        for (ReplyKind kind = REPLY_SPOKE; kind < REPLY_SAID_MAX; kind++)
                if (said == BIT(kind))
                        return kind;
        return REPLY_NOTE;
}

/* ---- closing ----------------------------------------------------------------------------------------------------- */

/* Returns the outcome whose name begins at word `from`, as in "close: duplicate", or NULL. These outcomes need no
 * contact, so they are accepted only by their exact names, at the end of a sentence. */
static const char *no_contact_outcome_find_by_name(const ReplyWords *w, size_t from)
{
        static const char *const names[] = { "declined",  "wrong-person",    "already-handled",
                                             "duplicate", "not-a-complaint", "unreachable" };
        for (size_t i = 0; i < COUNT_OF(names); i++) {
                Text rest = text_from(names[i]), word;
                size_t at = from;
                bool matches = true;
                for (; matches && text_split(&rest, '-', &word); at++)
                        matches = at < w->count && text_equal(w->list[at].plain, word);
                uint32_t sign = at < w->count ? w->list[at].sign : w->sign;
                if (matches && !sign_is_question(sign) && (at == w->count || sign_ends_sentence(sign)))
                        return names[i];
        }
        return NULL;
}

/* Returns the outcome if the bits hold exactly its meaning, and otherwise NULL. */
static const char *outcome_of_meanings(unsigned meanings)
{
        if (meanings == BIT(RECOVERED))
                return "recovered";
        if (meanings == BIT(PARTLY))
                return "partly";
        if (meanings == BIT(LOST))
                return "lost";
        return NULL;
}

/* Returns the outcome that a request to close states in free words, or NULL. The request's whole sentence must be
 * understood: "if she agrees, close as recovered" closes nothing. */
static const char *outcome_find_in_request(const Clauses *cs)
{
        const Clause *end = cs->list + cs->line_count, *request = cs->list;
        unsigned said = 0;
        while (!(request->all & BIT(CLOSE)))
                request++;
        for (const Clause *c = cs->list; c < end; c++) {
                if (c->sentence == request->sentence && !is_clear_statement(c))
                        return NULL;
                if (!c->is_question && (c->sentence == request->sentence || !(cs->line & OBSCURE)))
                        said |= c->all;
        }
        return outcome_of_meanings((said & OUTCOMES) | (said & BIT(FINE) ? BIT(RECOVERED) : 0));
}

ReplyReading reply_clauses_read(const ReplyLanguage *l, const ReplyWords *w, size_t line_words, size_t contact_words)
{
        Clauses cs;
        clauses_split(l, w, line_words, contact_words, &cs);
        ReplyReading reading = { .intent.kind = reply_kind_decide(&cs),
                                 .is_empty = !(cs.line & ~(FILLER | BIT(UNKNOWN))) };
        ReplyKind kind = reading.intent.kind;
        /* "Closed, unreachable" may describe a shop, so only a colon or a space may follow the word in a command. */
        bool is_command = cs.list[0].leading & BIT(CLOSE) && cs.after_close < w->count &&
                          (w->list[cs.after_close].sign == ':' || w->list[cs.after_close].sign == 0);
        const char *named = is_command ? no_contact_outcome_find_by_name(w, cs.after_close) : NULL;
        if (named)
                return (ReplyReading){ .intent.outcome = named };
        if (cs.after_close > 0 && (kind == REPLY_NOTE || kind == REPLY_SPOKE))
                reading.intent.outcome = outcome_find_in_request(&cs);
        for (size_t i = 0; i < cs.line_count; i++)
                reading.unknown += cs.list[i].unknown;
        unsigned implied = FILLER | BIT(kind) | BIT(CALLED) | BIT(MISTAKE) | (BIT(kind) & FAILED ? FAILED : 0);
        reading.is_all_said = kind != REPLY_NOTE && !(cs.line & ~implied);
        return reading;
}

/* ---- answers to a question --------------------------------------------------------------------------------------- */

/* Returns the meanings of the first line's first sentence, as bits. If that is a question, it counts as unknown. */
static unsigned first_sentence_meanings(const Clauses *cs)
{
        unsigned meanings = 0;
        for (const Clause *c = cs->list; c < cs->list + cs->line_count && c->sentence == 0; c++)
                meanings |= c->is_question ? BIT(UNKNOWN) : c->all;
        return meanings;
}

bool reply_clauses_support_yes(const ReplyLanguage *l, const ReplyWords *w, size_t line_words, size_t answer_words)
{
        Clauses cs;
        clauses_split(l, w, line_words, answer_words, &cs);
        return reply_kind_decide(&cs) == REPLY_SPOKE && !(first_sentence_meanings(&cs) & BIT(ASIDE));
}

bool reply_clauses_blame_customer(const ReplyLanguage *l, const ReplyWords *w, size_t line_words, size_t answer_words)
{
        Clauses cs;
        clauses_split(l, w, line_words, answer_words, &cs);
        const Clause *reason = &cs.list[1];
        if (cs.line_count < 2 || reason->is_question || cs.line & (BIT(ASIDE) | BIT(HEARD)))
                return false;
        return reason->is_theirs || reason->all & FAILED;
}

bool reply_clauses_support_done(const ReplyLanguage *l, const ReplyWords *line, size_t answer_words)
{
        Clauses cs;
        clauses_split(l, line, line->count, answer_words, &cs);
        if (cs.line & (BIT(BUT) | (OBSCURE & ~BIT(UNKNOWN))))
                return false;
        for (const Clause *c = cs.list; c < cs.list + cs.line_count; c++)
                if (c->is_question)
                        return false;
        return true;
}

const char *reply_clauses_bare_outcome(const ReplyLanguage *l, const ReplyWords *line)
{
        Clauses cs;
        clauses_split(l, line, line->count, 0, &cs);
        return outcome_of_meanings(first_sentence_meanings(&cs) & ~BIT(SMALL));
}
