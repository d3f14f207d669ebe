#include "reply/reply.h"

#include "reply_clauses.h"
#include "text/phrase.h"

enum {
        LINES_MAX = 4,         /* greetings before the first line that says something */
        WRAPPED_BYTES_MIN = 60 /* so long is a line that a program has wrapped, and that goes on in the next */
};

const char *reply_ready(ReplyKind kind)
{
        static const char *const ready[] = {
                [REPLY_SPOKE] = PHRASE("I spoke to them"),
                [REPLY_VOICEMAIL] = PHRASE("I left a message"),
                [REPLY_NO_ANSWER] = PHRASE("I could not reach them"),
                [REPLY_NOT_MINE] = PHRASE("Not mine"),
                [REPLY_CLAIM] = PHRASE("I'll take this case"),
                [REPLY_UNDO] = PHRASE("Undo my last action"),
                [REPLY_RECOVERED] = PHRASE("Close as recovered"),
                [REPLY_PARTLY] = PHRASE("Close as partly recovered"),
                [REPLY_LOST] = PHRASE("Close as lost"),
                [REPLY_KEPT] = PHRASE("Mark as done"),
                [REPLY_MARK_YES] = PHRASE("Yes, resolved"),
                [REPLY_MARK_NO] = PHRASE("No, not resolved"),
                [REPLY_DISMISS] = PHRASE("No reply needed"),
                [REPLY_LEAVING] = PHRASE("They are leaving"),
        };
        _Static_assert(COUNT_OF(ready) == REPLY_KIND_MAX, "a ready reply is missing");
        return ready[kind];
}

static const char *const reply_kind_texts[REPLY_KIND_MAX] = {
        [REPLY_NOTE] = "note",           [REPLY_SPOKE] = "spoke",         [REPLY_VOICEMAIL] = "voicemail",
        [REPLY_NO_ANSWER] = "no-answer", [REPLY_NOT_MINE] = "not-mine",   [REPLY_CLAIM] = "claim",
        [REPLY_UNDO] = "undo",           [REPLY_RECOVERED] = "recovered", [REPLY_PARTLY] = "partly",
        [REPLY_LOST] = "lost",           [REPLY_KEPT] = "kept",           [REPLY_MARK_YES] = "yes",
        [REPLY_MARK_NO] = "no",          [REPLY_DISMISS] = "dismiss",     [REPLY_LEAVING] = "leaving",
};
DEFINE_TEXT(ReplyKind, reply_kind)
DEFINE_PARSE(ReplyKind, reply_kind)

/* --- the reply --- */

typedef struct ReplyFound {
        ReplyReading reading;
        bool is_greeting;   /* says nothing at all: the next line counts */
        bool is_ready;      /* it begins with a ready reply ... */
        const char *behind; /* ... and other words begin here; NULL: none do */
} ReplyFound;

static bool begins_with(const ReplyWords *w, const ReplyWords *ready)
{
        bool ends = ready->count <= w->count && (ready->count == w->count || w->list[ready->count].sign != 0);
        for (size_t i = 0; ends && i < ready->count; i++)
                ends = text_equal(w->list[i].plain, ready->list[i].plain);
        return ends && !sign_is_question(w->sign) &&
               (ready->count == w->count || !sign_is_question(w->list[ready->count].sign));
}

/* A reply that we made ready, alone or with more behind it. line: the first line; all: with the lines after it. */
static bool ready_read(const ReplyWords *line, const ReplyWords *all, const ReplyLanguage *languages, Arena *arena,
                       ReplyFound *ret)
{
        for (size_t i = 0; i < LANGUAGE_MAX; i++) {
                for (ReplyKind kind = REPLY_SPOKE; kind <= REPLY_LOST; kind++) {
                        ReplyWords ready = words_read(text_from(phrase(language_of(i), reply_ready(kind))), arena);
                        const ReplyWord *behind = ready.count < line->count ? &line->list[ready.count] : NULL;
                        bool closes = kind >= REPLY_RECOVERED;
                        if (!begins_with(line, &ready) || (closes && behind && !sign_ends_sentence(behind->sign)))
                                continue;
                        ReplyIntent intent = { .kind = kind };
                        if (kind == REPLY_SPOKE)
                                intent = reply_clauses_read(&languages[i], all, line->count, ready.count).intent;
                        else if (closes)
                                intent = (ReplyIntent){ .outcome = reply_kind_text(kind) };
                        *ret = (ReplyFound){ .reading = { .intent = intent,
                                                          .is_all_said = closes || intent.kind == kind },
                                             .is_ready = true,
                                             .behind = behind ? behind->source.data : NULL };
                        return true;
                }
        }
        return false;
}

static bool changes_case(const ReplyReading *reading)
{
        return reading->intent.kind != REPLY_NOTE || reading->intent.outcome;
}

/* In a person's own words, in the language in which most of them are known; where two know as many and disagree, nothing
 * is sure. */
static ReplyFound own_words_read(const ReplyWords *line, const ReplyWords *all, const ReplyLanguage *languages)
{
        enum {
                ADDRESS_WORDS_MAX = 4 /* "Dear Mrs Smith," */
        };
        ReplyReading best = { .unknown = SIZE_MAX };
        bool is_disputed = false;
        for (size_t i = 0; i < LANGUAGE_MAX; i++) {
                ReplyReading reading = reply_clauses_read(&languages[i], all, line->count, 0);
                bool is_rival = reading.unknown == best.unknown && changes_case(&reading);
                if (reading.unknown < best.unknown || (is_rival && !changes_case(&best))) {
                        best = reading;
                        is_disputed = false;
                } else if (is_rival && reading.intent.kind != best.intent.kind) {
                        is_disputed = true;
                }
        }
        if (is_disputed)
                return (ReplyFound){ 0 };
        bool is_address = best.unknown == 0 || (line->count <= ADDRESS_WORDS_MAX && line->sign == ',');
        return (ReplyFound){ .reading = best, .is_greeting = best.is_empty && is_address };
}

ReplyWords words_extend(const ReplyWords *line, Text rest, Arena *arena)
{
        ReplyWords all = *line;
        for (Text text; line->is_all && all.count < REPLY_WORDS_MAX && text_split(&rest, '\n', &text);) {
                ReplyWords more = words_read(text, arena);
                if (more.count == 0)
                        continue;
                more.list[0].sign = all.sign != 0 ? all.sign : '!';
                for (size_t i = 0; i < more.count && all.count < REPLY_WORDS_MAX; i++)
                        all.list[all.count++] = more.list[i];
                all.sign = more.sign;
        }
        return all;
}

/* One line as it was written, before a program wrapped it. */
static Text written_line_cut(Text *rest)
{
        Text line, written = TEXT_NONE;
        while (text_split(rest, '\n', &line)) {
                written = written.data ? (Text){ written.data, (size_t)(line.data + line.len - written.data) } : line;
                Text ahead = *rest, next = TEXT_NONE;
                (void)text_split(&ahead, '\n', &next);
                if (line.len < WRAPPED_BYTES_MIN || text_is_empty(text_trim(next)))
                        break;
        }
        return written;
}

ReplyIntent reply_intent(Text text, Text customer, Arena *arena)
{
        ArenaMark mark = arena_mark(arena);
        ReplyLanguage languages[LANGUAGE_MAX];
        for (size_t i = 0; i < LANGUAGE_MAX; i++)
                languages[i] = language_words(language_tag(language_of(i)), arena);
        ReplyFound found = { .is_greeting = true };
        Text rest = text_trim(text), note = rest;
        for (int lines = 0; lines < LINES_MAX && found.is_greeting && rest.data;) {
                ReplyWords line = words_read(text_trim(written_line_cut(&rest)), arena);
                if (line.count == 0)
                        continue;
                ReplyWords all = words_extend(&line, rest, arena);
                names_mark(&all, customer, arena);
                if (!ready_read(&line, &all, languages, arena, &found))
                        found = own_words_read(&line, &all, languages);
                lines++;
        }
        arena_rewind(arena, mark);
        if (found.is_ready && found.reading.is_all_said)
                note = found.behind ? text_from_offset(note, (size_t)(found.behind - note.data)) : text_trim(rest);
        bool says_more = !found.reading.is_all_said || found.behind || !text_is_empty(text_trim(rest));
        found.reading.intent.note = says_more && note.len > 0 ? note : TEXT_NONE;
        return found.reading.intent;
}

ReplyKind reply_read(Text text, Text customer, Arena *arena, Text *ret_note)
{
        ReplyIntent intent = reply_intent(text, customer, arena);
        *ret_note = intent.note;
        return intent.kind;
}
