/* openapi.c - generates the OpenAPI description from the command table and the result schemas. */
#include "api/api.h"
#include "templates.h"
#include "web/problem.h"

#define REFERENCE(name) "{\"$ref\":\"#/components/schemas/" name "\"}"
#define CONTENT(type, schema) "{\"" type "\":{\"schema\":" schema "}}"
#define HEADER(name, about) "{\"" name "\":{\"description\":\"" about "\",\"schema\":{\"type\":\"string\"}}}"

static const char ACTION_BODY[] = "{\"required\":true,\"content\":" CONTENT("application/json", REFERENCE("Act")) "}";
static const char LIST[] = CONTENT("application/json", "{\"type\":\"array\",\"items\":" REFERENCE("%s") "}");
static const char OBJECT[] = CONTENT("application/json", REFERENCE("%s"));

static const struct {
        const char *status, *description;
        bool is_of_posts, shows_case;
} ERRORS[] = {
        { "400", "the body is not JSON", true },
        { "401", "the token is missing or unknown" },
        { "403", "the token's scope is insufficient" },
        { "404", "it does not exist, or the token may not see it" },
        { "409", "not possible in the current state, which is returned in case", true, true },
        { "412", "the case has changed or has a different ID", true, true },
        { "413", "the body is larger than 64 KiB", true },
        { "415", "the body is not application/json", true },
        { "422", "a field or parameter is invalid; detail says which" },
        { "429", "more than 20 requests per second; see Retry-After" },
        { "503", "the database is unavailable; see Retry-After" },
};

static bool parameter_is_integer(const Parameter *p)
{
        return p->type == PARAMETER_NUMBER || p->type == PARAMETER_CASE || p->type == PARAMETER_LIMIT;
}

static const char *parameter_json_type(const Parameter *p)
{
        if (parameter_is_integer(p))
                return "integer";
        if (parameter_is_flag(p))
                return "boolean";
        return p->type == PARAMETER_AMOUNT ? "number" : "string";
}

/* Adds the parameter's type, limits, description and choices to the open schema object. */
static void parameter_schema_write(JsonWriter *w, const Parameter *p, Text choices)
{
        json_members(w, J_WORD("type", parameter_json_type(p)));
        if (parameter_is_integer(p))
                json_field_integer(w, "minimum", 1);
        if (p->max > 0 || p->type == PARAMETER_LIMIT)
                json_field_integer(w, "maximum", p->max > 0 ? p->max : API_ROWS_MAX);
        if (p->type == PARAMETER_DAY)
                json_field_text(w, "format", TEXT("date"));
        if (p->about)
                json_field_text(w, "description", text_from(p->about));
        if (choices.len == 0)
                return;
        json_field_open(w, "enum", '[');
        for (Text word; text_split(&choices, '|', &word);)
                json_put_text(w, word);
        json_close(w, ']');
}

static void parameter_write(JsonWriter *w, const Parameter *p, Text name, const char *place)
{
        json_open(w, '{');
        json_members(w, J_TEXT("name", name), J_WORD("in", place),
                     J_BOOL("required", p->is_required || p->type == PARAMETER_CASE));
        json_field_open(w, "schema", '{');
        parameter_schema_write(w, p, text_from(p->choices));
        json_close(w, '}');
        json_close(w, '}');
}

static void responses_write(JsonWriter *w, const Command *c)
{
        const char *schema = c->is_action ? "Done" : c->route.schema;
        const char *headers = "{}";
        if (c->id == COMMAND_CASES)
                headers = HEADER("Link", "the next page, if there is one");
        else if (c->id == COMMAND_CASE || c->is_action)
                headers = HEADER("ETag", "for If-Match");
        json_field_open(w, "responses", '{');
        json_key(w, "200");
        json_object(w, J_WORD("description", "success"), J_RAW("headers", text_from(headers)),
                    J_RAW("content", arena_textf(w->buffer->arena, c->route.is_list ? LIST : OBJECT, schema)));
        for (size_t i = 0; i < COUNT_OF(ERRORS); i++) {
                const char *content = ERRORS[i].shows_case ? CONTENT(PROBLEM_TYPE, REFERENCE("Refused"))
                                                           : CONTENT(PROBLEM_TYPE, REFERENCE("Problem"));
                if (ERRORS[i].is_of_posts && !c->is_action && (!c->route.is_post || ERRORS[i].shows_case))
                        continue;
                json_key(w, ERRORS[i].status);
                json_object(w, J_WORD("description", ERRORS[i].description), J_RAW("content", text_from(content)));
        }
        if (c->route.is_post) {
                json_key(w, "409");
                json_object(w, J_WORD("description", "not possible in the current state or version"),
                            J_RAW("content", TEXT(CONTENT(PROBLEM_TYPE, REFERENCE("Problem")))));
        }
        json_close(w, '}');
}

static void request_body_write(JsonWriter *w, const Command *c)
{
        static const char *const NESTING[] = { "requestBody", "content", "application/json", "schema" };
        for (size_t i = 0; i < COUNT_OF(NESTING); i++)
                json_field_open(w, NESTING[i], '{');
        json_members(w, J_WORD("type", "object"), J_BOOL("additionalProperties", false));
        json_field_open(w, "required", '[');
        for (const Parameter *p = c->parameters; p->member; p++)
                /* A personal token implies the actor, so that parameter is optional. */
                if (p->is_required && !api_is_in_path(p) && p->type != PARAMETER_ACTOR)
                        json_put_text(w, text_from(p->member));
        json_close(w, ']');
        json_field_open(w, "properties", '{');
        for (const Parameter *p = c->parameters; p->member; p++)
                if (!api_is_in_path(p)) {
                        json_field_open(w, p->member, '{');
                        parameter_schema_write(w, p, text_from(p->choices));
                        json_close(w, '}');
                }
        for (size_t i = 0; i <= COUNT_OF(NESTING); i++)
                json_close(w, '}');
}

static void operation_write(JsonWriter *w, const Command *c)
{
        Arena *arena = w->buffer->arena;
        const Text schema = text_from(c->route.schema);
        const char *tag = text_is(schema, "Delivery")      ? "deliveries"
                          : text_is(schema, "Improvement") ? "improvements"
                                                           : "cases";
        const bool is_post = c->is_action || c->route.is_post;
        json_field_open(w, is_post ? "post" : "get", '{');
        json_members(w, J_WORD("operationId", c->is_action ? "act" : c->route.operation_id),
                     J_TEXT("summary", c->is_action ? TEXT("record an action") : command_summary(c)),
                     J_RAW("tags", arena_textf(arena, "[\"%s\"]", tag)));
        json_field_open(w, "parameters", '[');
        for (const Parameter *p = c->parameters; p->member; p++) {
                const bool selects_output_format = p->type == PARAMETER_HTML || p->type == PARAMETER_CSV;
                const bool is_in_query = !is_post && !(p->excluded & INTERFACE_API) && !selects_output_format;
                if (api_is_in_path(p))
                        parameter_write(w, p, TEXT("number"), "path");
                else if (is_in_query)
                        parameter_write(w, p, p->api_name ? text_from(p->api_name) : parameter_name(p, '_', arena),
                                        "query");
        }
        if (c->is_action || c->id == COMMAND_OPEN)
                parameter_write(w, &(Parameter){ PARAMETER_TEXT, .about = "the same as key" }, TEXT("Idempotency-Key"),
                                "header");
        if (c->is_action)
                parameter_write(w, &(Parameter){ PARAMETER_TEXT, .about = "the case's ETag" }, TEXT("If-Match"),
                                "header");
        json_close(w, ']');
        if (c->is_action)
                json_members(w, J_RAW("requestBody", text_from(ACTION_BODY)));
        else if (is_post)
                request_body_write(w, c);
        responses_write(w, c);
        json_close(w, '}');
}

static bool shares_path(const Command *a, const Command *b)
{
        return a == b || (a->route.path && b->route.path && strcmp(a->route.path, b->route.path) == 0);
}

/* Writes a path with the operations of all commands that share it. Does nothing unless `first` is the first of those
 * commands, so that each path is written once. */
static void path_write_once(JsonWriter *w, const Command *first)
{
        EACH_COMMAND (c)
                if (c->id < first->id && shares_path(c, first))
                        return;
        json_key_text(w, arena_textf(w->buffer->arena, "/%s", first->is_action ? API_ACTIONS_PATH : first->route.path));
        json_open(w, '{');
        EACH_COMMAND (c)
                if (shares_path(c, first))
                        operation_write(w, c);
        json_close(w, '}');
}

/* Writes a property of the Act schema, with the choices of all actions that have the field. Does nothing unless
 * `field` belongs to the first of those actions, so that each property is written once. */
static void action_property_write_once(JsonWriter *w, const Parameter *field)
{
        Buffer choices = buffer_in(w->buffer->arena);
        const Parameter *first = NULL;
        Parameter common = *field;
        EACH_ACTION (c)
                for (const Parameter *p = c->parameters; p->member; p++)
                        if (p->offset == field->offset) {
                                first = first ? first : p;
                                if (!text_is(text_from(p->about), field->about))
                                        common.about = NULL;
                                if (p->choices && !strstr(buffer_text(&choices).data, p->choices))
                                        buffer_putf(&choices, "%s%s", choices.len > 0 ? "|" : "", p->choices);
                        }
        if (first != field || field->is_operand || field->excluded & INTERFACE_API)
                return;
        json_field_open(w, field->member, '{');
        parameter_schema_write(w, &common, buffer_text(&choices));
        json_close(w, '}');
}

static void action_schema_write(JsonWriter *w)
{
        json_field_open(w, "Act", '{');
        json_members(w, J_WORD("type", "object"), J_RAW("required", TEXT("[\"act\"]")),
                     J_BOOL("additionalProperties", false),
                     J_WORD("description", "docs/integrations/api.md lists the fields of each action"));
        json_field_open(w, "properties", '{');
        json_members(w, J_RAW("case", TEXT(REFERENCE("CaseReference"))));
        json_field_open(w, "act", '{');
        json_field_open(w, "enum", '[');
        EACH_ACTION (c)
                json_put_text(w, text_from(c->name));
        json_close(w, ']');
        json_close(w, '}');
        EACH_ACTION (c)
                for (const Parameter *p = c->parameters; p->member; p++)
                        action_property_write_once(w, p);
        json_close(w, '}');
        json_close(w, '}');
}

Text openapi_text(Text base_path, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        buffer_putf(&b,
                    "{\"openapi\":\"3.1.0\",\"info\":{\"title\":\"closedloopd\",\"version\":\"1\"},"
                    "\"servers\":[{\"url\":\"" TEXT_F "/v1\"}],\"security\":[{\"token\":[]}],\"paths\":{",
                    TEXT_ARG(base_path));
        EACH_COMMAND (c)
                /* All actions share one path, which is written for the first action. */
                if (c->route.path || c->id == 0)
                        path_write_once(&w, c);
        buffer_put_literal(&b, "},\"components\":{\"securitySchemes\":{\"token\":{\"type\":\"http\",\"scheme\":"
                               "\"bearer\"}},\"schemas\":{");
        w = json_writer(&b);
        action_schema_write(&w);
        buffer_putf(&b, ",%s}}", &PAGE_API_SCHEMAS_JSON[1]);
        return buffer_text(&b);
}
