#include "rules/embedded_json.h"

struct EmbeddedDocument {
        EmbeddedDocument *next;
        const JsonValue *string;
        const JsonValue *root; /* NULL if there is a fault */
        JsonFault fault;
};

static const EmbeddedDocument *document_find(const EmbeddedJson *embedded, const JsonValue *string)
{
        const EmbeddedDocument *document = embedded->documents;
        while (document && document->string != string)
                document = document->next;
        return document;
}

static const EmbeddedDocument *document_add(EmbeddedJson *embedded, const JsonValue *string, Text text)
{
        EmbeddedDocument *document = arena_new_of(embedded->arena, EmbeddedDocument);
        *document = (EmbeddedDocument){ .next = embedded->documents, .string = string };
        document->fault = json_read(embedded->arena, text, embedded->limits, &document->root);
        if (document->fault != JSON_FAULT_NONE)
                document->root = NULL;
        embedded->documents = document;
        return document;
}

const JsonValue *embedded_json_open(EmbeddedJson *embedded, const JsonValue *value)
{
        if (!embedded || json_type(value) != JSON_TEXT)
                return value;
        const Text text = text_trim(json_text(value));
        if (!text_starts(text, TEXT("{")) && !text_starts(text, TEXT("[")))
                return NULL;

        const EmbeddedDocument *document = document_find(embedded, value);
        if (!document)
                document = document_add(embedded, value, text);
        if (document->fault != JSON_FAULT_NONE)
                embedded->fault = document->fault;
        return document->root;
}

const JsonValue *embedded_json_opened(const EmbeddedJson *embedded, const JsonValue *string)
{
        const EmbeddedDocument *document = document_find(embedded, string);
        return document ? document->root : NULL;
}

const char *embedded_json_fault_text(JsonFault fault)
{
        if (fault == JSON_FAULT_TOO_DEEP)
                return "embedded JSON is nested too deep";
        if (fault == JSON_FAULT_DUPLICATE_KEY)
                return "embedded JSON has a duplicate key";
        return "embedded JSON is invalid or cut off";
}
