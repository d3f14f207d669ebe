#include "rules/embedded_json.h"

struct EmbeddedDocument {
        EmbeddedDocument *next;
        const JsonValue *string;
        const JsonValue *root; /* NULL if the string is not valid JSON */
};

const JsonValue *embedded_json_open(EmbeddedJson *embedded, const JsonValue *value)
{
        if (!embedded || json_type(value) != JSON_TEXT)
                return value;
        const Text text = text_trim(json_text(value));
        if (!text_starts(text, TEXT("{")) && !text_starts(text, TEXT("[")))
                return NULL;
        for (const EmbeddedDocument *known = embedded->documents; known; known = known->next)
                if (known->string == value)
                        return known->root;

        EmbeddedDocument *document = arena_new_of(embedded->arena, EmbeddedDocument);
        *document = (EmbeddedDocument){ .next = embedded->documents, .string = value };
        if (json_read(embedded->arena, text, embedded->limits, &document->root) != JSON_FAULT_NONE)
                document->root = NULL;
        embedded->documents = document;
        return document->root;
}
