#include "commands/action_json.h"

#include "base/notice.h"
#include "store/id.h"
#include "values/number.h"

static const JsonLimits BODY_LIMITS = { 64 * 1024, 4 };

const Parameter *api_parameter(const Request *q, Text key)
{
        Buffer b = buffer_in(q->arena);
        for (size_t i = 0; i < key.len; i++)
                buffer_put(&b, key.data[i] == '_' ? TEXT("-") : (Text){ &key.data[i], 1 });
        return arguments_option(q, buffer_text(&b));
}

static bool argument_set_from_json(Request *q, Text key, const JsonValue *value)
{
        const Parameter *p = api_parameter(q, key);
        Buffer b = buffer_in(q->arena);
        JsonWriter w = json_writer(&b);
        int64_t integer;
        double real;
        if (!p)
                return request_fail(q, ERROR_USAGE, "%s has no field \"" TEXT_F "\"", q->command->name, TEXT_ARG(key));
        if (parameter_is_flag(p)) {
                if (json_type(value) != JSON_BOOL)
                        return request_fail(q, ERROR_USAGE, TEXT_F " must be true or false", TEXT_ARG(key));
                return !json_is_true(value) || arguments_set(q, p, TEXT(""));
        }
        if (p->type == PARAMETER_AMOUNT && json_number(value, &real))
                return arguments_set(q, p, amount_argument(real, q->arena));
        if (json_integer(value, &integer))
                json_put_integer(&w, integer);
        else if (json_number(value, &real))
                json_put_number(&w, real);
        Text text = TEXT_NONE;
        if (json_type(value) == JSON_TEXT)
                text = json_text(value);
        else if (b.len > 0)
                text = buffer_text(&b);
        if (!text.data || memchr(text.data, '\0', text.len))
                return request_fail(q, ERROR_USAGE, TEXT_F " must be a string", TEXT_ARG(key));
        return arguments_set(q, p, text);
}

static bool action_read(Request *q, int64_t number, const JsonValue *body)
{
        const JsonValue *named = json_get(body, TEXT("case"));
        const Command *command = command_find(json_text(json_get(body, TEXT("act"))), q->interface);
        const bool has_id = id_parse(json_text(named), &q->case_id);
        int64_t named_number = 1; /* A placeholder if the case is given by ID; the engine then looks up the number. */
        const bool is_named = has_id || (json_integer(named, &named_number) && named_number > 0);
        if (number == 0 && !is_named)
                return request_fail(q, ERROR_USAGE, "case is required: give its number or ID");
        if (json_type(body) != JSON_OBJECT)
                return request_fail(q, ERROR_USAGE,
                                    "an action must be an object, such as {\"act\": \"contact\", \"by\": \"ana\"}");
        if (!command || !command->is_action) {
                Buffer names = buffer_in(q->arena);
                EACH_ACTION (c)
                        buffer_putf(&names, "%s%s", c->id > 0 ? ", " : "", c->name);
                return request_fail(q, ERROR_USAGE, "act must be one of %s", buffer_text(&names).data);
        }
        ((ActionArgs *)arguments_begin(q, command))->number = number > 0 ? number : named_number;
        const bool body_has_other_number = named && !has_id && (!is_named || named_number != number);
        if (number > 0 && body_has_other_number)
                return request_fail(q, ERROR_USAGE, "the case in the body does not match the case in the URL");
        for (JsonWalk field = json_walk(body); json_next(&field);)
                if (!text_is(field.key, "case") && !text_is(field.key, "act") && json_type(field.value) != JSON_NULL &&
                    !argument_set_from_json(q, field.key, field.value))
                        return false;
        return true;
}

void action_json_read(Request *q, int64_t number, Text json)
{
        const JsonValue *body;
        const JsonFault fault = json_read(q->arena, json, BODY_LIMITS, &body);
        /* Every action needs the same permission, so `note` can stand in for an action that cannot be parsed. */
        ((ActionArgs *)arguments_begin(q, command_get(COMMAND_NOTE)))->number = number;
        if (fault != JSON_FAULT_NONE)
                (void)request_fail(q, ERROR_MALFORMED, "%s%s", number > 0 ? "invalid body: " : "",
                                   json_fault_text(fault));
        else
                (void)action_read(q, number, body);
}

void arguments_json_read(Request *q, Text json)
{
        const JsonValue *body;
        const JsonFault fault = json_read(q->arena, json.len > 0 ? json : TEXT("{}"), BODY_LIMITS, &body);
        if (fault != JSON_FAULT_NONE)
                (void)request_fail(q, ERROR_MALFORMED, "invalid body: %s", json_fault_text(fault));
        else if (json_type(body) != JSON_OBJECT)
                (void)request_fail(q, ERROR_USAGE, "the body must be a JSON object");
        else
                for (JsonWalk field = json_walk(body); !q->error && json_next(&field);)
                        if (json_type(field.value) != JSON_NULL)
                                (void)argument_set_from_json(q, field.key, field.value);
}

const char *action_record_read(const Backend *backend, const DeadLetterRow *record, Arena *arena, Act *ret)
{
        /* A producer on the actions topic may act as any person, but not as the administrator. */
        static const Principal producer = { .kind = PRINCIPAL_TOKEN, .scope = API_ACT };
        Request q;
        request_init(&q, backend, arena, NULL, NULL);
        q.interface = INTERFACE_KAFKA;
        q.door = TEXT("kafka");
        q.caller = place_text(&record->place, arena);
        q.told_at = record->place.is_undated ? WALL_NONE : record->place.record_time;
        *ret = (Act){ .door = q.door };
        if (!record->value.data)
                return "tombstone";
        action_json_read(&q, 0, json_unframed(record->value));
        command_run(&producer, &q);
        if (q.error)
                return request_plain_reason(&q).data;
        if (q.warning.data)
                notice_log(NOTICE_ACT_AMBIGUOUS,
                           about_record(record->place.topic, record->place.partition, record->place.offset),
                           TEXT_F ": " TEXT_F, TEXT_ARG(q.caller), TEXT_ARG(q.warning));
        *ret = q.act;
        if (!ret->key.data)
                ret->key = arena_join(arena, TEXT("kafka "), q.caller);
        return NULL;
}
