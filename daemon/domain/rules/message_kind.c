#include "rules/message_kind.h"

#define KIND_ROW(constant, ...) { __VA_ARGS__ },
static const MessageKind KINDS[MESSAGE_MAX] = { MESSAGE_KINDS(KIND_ROW) };

#define KIND_NAME(constant, name, ...) name,
static const char *const message_texts[MESSAGE_MAX] = { MESSAGE_KINDS(KIND_NAME) };
DEFINE_TEXT(Message, message)
DEFINE_PARSE(Message, message)

const MessageKind *message_kind(Message message)
{
        must(message < MESSAGE_MAX);
        return &KINDS[message];
}
