#include "init_prompt.h"

#include <limits.h>
#include <unistd.h>

#include "config/syntax.h"
#include "values/spelling.h"

bool prompt_is_mailbox(Text text)
{
        Text name, address;
        return mailbox_parse(text, &name, &address);
}

bool prompt_line(InitPrompt *p, const char *prompt, Text fallback, Text *ret)
{
        char line[PATH_MAX];
        (void)fflush(p->out);
        fprintf(stderr, fallback.len > 0 ? "%s [" TEXT_F "]: " : "%s" TEXT_F ": ", prompt, TEXT_ARG(fallback));
        if (!fgets(line, sizeof(line), stdin))
                return request_fail(p->q, ERROR_NOT_FOUND, "cancelled; nothing was written");
        Text answer = text_trim(text_from(line));
        *ret = answer.len > 0 ? arena_text(p->q->arena, answer) : fallback;
        return true;
}

bool prompt_ask(InitPrompt *p, const InitQuestion *question, Text given, Text *answer)
{
        const Text fallback = *answer;
        if (given.data) {
                *answer = given;
                return !question->is_valid || question->is_valid(given) ||
                       request_fail(p->q, ERROR_USAGE, "--%s must be %s", question->option, question->expected);
        }
        if (!p->is_interactive) {
                if (fallback.len > 0)
                        buffer_putf(&p->defaults, "  --%s " TEXT_F "\n", question->option, TEXT_ARG(fallback));
                return true;
        }
        while (prompt_line(p, question->prompt, fallback, answer)) {
                if (!question->is_valid || question->is_valid(*answer))
                        return true;
                fprintf(stderr, "Please enter %s.\n", question->expected);
        }
        return false;
}

static bool is_yes_or_no(Text text)
{
        return flag_parse(text, &(bool){ false });
}

bool prompt_confirm(InitPrompt *p, const char *prompt, bool *answer)
{
        const InitQuestion question = { "yes", prompt, is_yes_or_no, "yes or no" };
        Text text = text_from(*answer ? "yes" : "no");
        return !p->is_interactive || (prompt_ask(p, &question, TEXT_NONE, &text) && flag_parse(text, answer));
}

/* getpass() does not distinguish the end of input from an empty line, so both cancel. */
bool prompt_secret(InitPrompt *p, const char *prompt, Text *ret)
{
        const char *line = getpass(arena_textf(p->q->arena, "%s: ", prompt).data);
        if (!line || !line[0])
                return request_fail(p->q, ERROR_USAGE, "no answer was given; nothing was written");
        *ret = arena_text(p->q->arena, text_from(line));
        return true;
}
