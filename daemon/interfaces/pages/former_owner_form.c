/* former_owner_form.c - turns the case form of somebody who no longer has the case into a report for its owner. Only
 * the owner may close the case, plan its work or pause its reminders, so the report describes those parts in words. */
#include "former_owner_form.h"

#include "reply/reply.h"

static Text sentences_join(Arena *arena, Text first, Text second)
{
        if (first.len == 0 || second.len == 0)
                return first.len > 0 ? first : second;
        return arena_join(arena, first, text_ends(first, TEXT(".")) ? TEXT(" ") : TEXT(". "), second);
}

/* A form's time is "2027-01-18T15:00". */
static Text time_readable(Arena *arena, Text time)
{
        Text day;
        return text_split(&time, 'T', &day) && time.data ? arena_join(arena, day, TEXT(" "), time) : day;
}

static Text attempt_describe(const Visit *v, const ActionArgs *a)
{
        Arena *arena = v->request->arena;
        const ReplyKind kind = text_is(a->result, "voicemail") ? REPLY_VOICEMAIL : REPLY_NO_ANSWER;
        const Text words = text_from(phrase(v->language, reply_ready(kind)));
        return a->at.data ? arena_join(arena, words, TEXT(" ("), time_readable(arena, a->at), TEXT(")")) : words;
}

/* Returns what the report says about an action, besides its note. The result is empty if the note says it all, and
 * absent if the action cannot be reported. */
static Text action_describe(const Visit *v, const Request *action)
{
        Arena *arena = v->request->arena;
        const ActionArgs *a = action->arguments;
        const CommandId id = action->command->id;
        Outcome outcome;
        if (id == COMMAND_CONTACT || id == COMMAND_NOTE)
                return TEXT("");
        if (id == COMMAND_ATTEMPT)
                return attempt_describe(v, a);
        if (id == COMMAND_CLOSE && outcome_parse(a->outcome, &outcome))
                return phrase_with(arena, v->language, PHRASE("Suggested outcome: %what%"),
                                   { "what", text_from(phrase(v->language, outcome_words(outcome))) });
        if (id == COMMAND_COMMIT)
                return phrase_with(arena, v->language, PHRASE("Promised by %at%: %what%"), { "at", a->due },
                                   { "what", a->what });
        if (id == COMMAND_APPOINTMENT)
                return phrase_with(arena, v->language, PHRASE("Agreed appointment: %at%"),
                                   { "at", time_readable(arena, a->at) });
        return TEXT_NONE;
}

bool former_owner_form_convert(Visit *v)
{
        Arena *arena = v->request->arena;
        Text report = TEXT_NONE;
        const char *unsaved = NULL;
        for (const Request *action = v->actions; action < v->actions + v->action_count; action++) {
                const Text words = action_describe(v, action);
                const CommandId id = action->command->id;
                if (!words.data)
                        return false;
                report = sentences_join(arena, report, words);
                report = sentences_join(arena, report, ((const ActionArgs *)action->arguments)->note);
                if (words.len > 0 && id != COMMAND_ATTEMPT)
                        unsaved = action->command->name;
        }
        if (v->action_count == 0)
                return false;

        Request *first = &v->actions[0];
        const bool is_call = first->command->id == COMMAND_CONTACT;
        ActionArgs *a = is_call ? first->arguments : arguments_begin(first, command_get(COMMAND_NOTE));
        a->is_by_former_owner = is_call;
        a->note = report;
        v->action_count = 1;
        v->unsaved_action = unsaved;
        return true;
}
