#include "message/wording.h"
#include "templates.h" /* made of conf/templates */

/* Words: no reproach, no exclamation mark, nothing that a tired person on a phone has to read twice. */
#define KIND_TEMPLATE(constant, ...) TEMPLATE_##constant,
static const char *const DEFAULTS[MESSAGE_MAX] = { MESSAGE_KINDS(KIND_TEMPLATE) };

/* For each kind with KIND_FOR_ROOMS: somebody needs a call, and who has it. */
static const char *const ROOM_DEFAULTS[MESSAGE_MAX] = {
        [MESSAGE_ALERT] = TEMPLATE_ALERT_SHARED,
        [MESSAGE_CLAIMED] = TEMPLATE_CLAIMED_SHARED,
        [MESSAGE_CONTACTED] = TEMPLATE_CONTACTED_SHARED,
        [MESSAGE_CLOSED] = TEMPLATE_CLOSED_SHARED,
        [MESSAGE_WIN_UNDONE] = TEMPLATE_WIN_UNDONE_SHARED,
        [MESSAGE_LIST] = TEMPLATE_LIST_SHARED,
        [MESSAGE_TEST] = TEMPLATE_TEST_SHARED,
};

/* An operator's note may speak of anything. */
static const char ROOM_OPERATOR[] = "closedloopd: please check the service status\n"
                                    "More: closedloopctl status\n";

/* What is not for rooms at all says only that somebody has it. */
static const char *room_default(Message message)
{
        if (message == MESSAGE_OPERATOR)
                return ROOM_OPERATOR;
        return message_has(message, KIND_FOR_ROOMS) ? ROOM_DEFAULTS[message] : TEMPLATE_CLAIMED_SHARED;
}

/* conf/templates/de/alert.mustache, ... */
static const struct {
        const char *language, *name, *text;
} TRANSLATED[] = { TRANSLATIONS };

static const char *translation_find(const char *tag, Text name)
{
        for (size_t i = 0; i < COUNT_OF(TRANSLATED); i++)
                if (strcmp(TRANSLATED[i].language, tag) == 0 && text_is(name, TRANSLATED[i].name))
                        return TRANSLATED[i].text;
        return NULL;
}

Text wording_default(Message message, bool is_shared, const Language *language)
{
        must(message < MESSAGE_MAX);
        const char *found = language && !is_shared
                                    ? translation_find(language_tag(language), text_from(message_text(message)))
                                    : NULL;
        return text_from(found ? found : is_shared ? room_default(message) : DEFAULTS[message]);
}
