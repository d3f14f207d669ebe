#include "reply/reply_question.h"

#include "reply_clauses.h"

enum {
        GREETING_WORDS_MAX = 4 /* "Good morning, team," */
};

/* The short answers of one language, separated by "|". They are compared like the words of reply_tbl.h. */
typedef struct ShortAnswers {
        const char *language, *yes, *no, *done;
} ShortAnswers;

static const ShortAnswers SHORT_ANSWERS[] = {
        { "en", "yes|yep|yeah|yup|yes i did|yes we did|yes i have|i did|we did",
          "no|nope|no i didnt|no we didnt|no i did not|i didnt|i did not|unfortunately not|sadly not",
          "done|all done|completed|yes done|yes all done|this is done|thats done|its done" },
        { "de", "ja|jawohl|ja habe ich|ja hab ich", "nein|leider nicht|leider nein",
          "erledigt|ist erledigt|ja erledigt" },
        { "es", "sí", "no|lamentablemente no", "hecho|ya está hecho|sí hecho" },
        { "pt", "sim", "não|infelizmente não", "feito|já está feito|concluído|sim feito" },
        { "fr", "oui", "non|malheureusement non", "fait|cest fait|oui cest fait" },
        { "ar", "نعم|أجل", "لا|كلا", "تم" },
};

/* Returns the number of words in `answer` if it is the line's whole first clause, and otherwise 0. */
static size_t answer_length(const ReplyWords *line, Text answer, Arena *arena)
{
        const ReplyWords wanted = words_read(answer, arena);
        if (wanted.count > line->count)
                return 0;
        for (size_t i = 0; i < wanted.count; i++)
                if (!text_equal(line->list[i].plain, wanted.list[i].plain))
                        return 0;
        const bool is_whole_line = wanted.count == line->count;
        const uint32_t end_sign = is_whole_line ? line->sign : line->list[wanted.count].sign;
        if (sign_is_question(end_sign))
                return 0;
        return is_whole_line || end_sign != 0 ? wanted.count : 0;
}

static size_t longest_answer_length(const ReplyWords *line, const char *answers, Arena *arena)
{
        Text rest = text_from(answers);
        size_t longest = 0;
        for (Text answer; text_split(&rest, '|', &answer);)
                longest = MAX_OF(longest, answer_length(line, answer, arena));
        return longest;
}

/* One line of a reply, read in one language. */
typedef struct AnswerLine {
        const ShortAnswers *answers;
        ReplyLanguage language;
        const ReplyWords *line;
        const ReplyWords *all; /* the line, and the following ones */
} AnswerLine;

static QuestionAnswer call_answer_read(ReplyQuestion question, const AnswerLine *l, Arena *arena)
{
        const size_t yes = longest_answer_length(l->line, l->answers->yes, arena);
        if (yes > 0 && reply_clauses_support_yes(&l->language, l->all, l->line->count, yes))
                return (QuestionAnswer){ .intent.kind = REPLY_SPOKE };

        const size_t no = longest_answer_length(l->line, l->answers->no, arena);
        if (no == 0)
                return (QuestionAnswer){ 0 };
        const bool is_bare = no == l->line->count;
        const bool has_tried = is_bare ? question == ASKED_PLANNED_CALL
                                       : reply_clauses_blame_customer(&l->language, l->all, l->line->count, no);
        return (QuestionAnswer){ .intent.kind = has_tried ? REPLY_NO_ANSWER : REPLY_NOTE, .is_no = true };
}

static QuestionAnswer line_answer_read(ReplyQuestion question, const AnswerLine *l, Arena *arena)
{
        if (question == ASKED_OUTCOME)
                return (QuestionAnswer){ .intent.outcome = reply_clauses_bare_outcome(&l->language, l->line) };
        if (question != ASKED_COMMITMENT)
                return call_answer_read(question, l, arena);
        const size_t done = longest_answer_length(l->line, l->answers->done, arena);
        const bool is_done = done > 0 && reply_clauses_support_done(&l->language, l->line, done);
        return (QuestionAnswer){ .intent.kind = is_done ? REPLY_KEPT : REPLY_NOTE };
}

static bool answer_changes_case(const QuestionAnswer *answer)
{
        return answer->intent.kind != REPLY_NOTE || answer->intent.outcome;
}

static QuestionAnswer any_language_answer_read(ReplyQuestion question, const ReplyWords *line, const ReplyWords *all,
                                               Arena *arena)
{
        bool is_no = false;
        for (const ShortAnswers *answers = SHORT_ANSWERS; answers < SHORT_ANSWERS + COUNT_OF(SHORT_ANSWERS);
             answers++) {
                const AnswerLine l = { answers, language_words(answers->language, arena), line, all };
                const QuestionAnswer answer = line_answer_read(question, &l, arena);
                if (answer_changes_case(&answer))
                        return answer;
                is_no |= answer.is_no;
        }
        return (QuestionAnswer){ .is_no = is_no };
}

QuestionAnswer reply_answer_read(ReplyQuestion question, Text text, Text customer, Arena *arena)
{
        QuestionAnswer answer = { 0 };
        const ArenaMark mark = arena_mark(arena);
        Text rest = text_trim(text);
        for (Text written; question != ASKED_NOTHING && text_split(&rest, '\n', &written);) {
                const ReplyWords line = words_read(text_trim(written), arena);
                if (line.count == 0)
                        continue;
                ReplyWords all = words_extend(&line, rest, arena);
                names_mark(&all, customer, arena);
                answer = any_language_answer_read(question, &line, &all, arena);
                const bool is_greeting = line.count <= GREETING_WORDS_MAX && line.sign == ',';
                if (answer_changes_case(&answer) || answer.is_no || !is_greeting)
                        break;
        }
        arena_rewind(arena, mark);
        answer.intent.note = text_trim(text);
        return answer;
}
