#include "api/api.h"

#include "api_token.h"
#include "base/clock.h"
#include "commands/action_json.h"
#include "web/base_path.h"
#include "web/problem.h"

#define JSON "application/json"

enum {
        HEADERS_MAX = 4 /* of an answer */
};

/* One request, from its token to its answer. */
typedef struct ApiVisit {
        WebRequest *request;
        Config *config; /* a reference */
        Request q;
        const char *headers[2 * HEADERS_MAX + 1];
        size_t header_count;
} ApiVisit;

static void header_add(ApiVisit *v, const char *name, const char *value)
{
        must(v->header_count < HEADERS_MAX);
        v->headers[2 * v->header_count] = name;
        v->headers[2 * v->header_count++ + 1] = value;
}

static void visit_end(ApiVisit *v, unsigned status, const char *type, Text body)
{
        WebRequest *request = v->request;
        (void)config_unref(v->config);
        web_answer(request, status, type, body, v->headers);
}

static void refuse(ApiVisit *v, unsigned status, const char *detail)
{
        const Text problem = problem_text(v->request->arena, status, text_from(detail), buffer_text(&v->q.data));
        visit_end(v, status, PROBLEM_TYPE, problem);
}

/* The same question about what comes behind the last one. */
static void next_add(ApiVisit *v, const CasesArgs *a)
{
        const JsonValue *list;
        must(json_read_in(v->q.arena, buffer_text(&v->q.data), &list) == JSON_FAULT_NONE);
        Buffer b = buffer_in(v->request->arena);
        int64_t last = 0;
        Text piece, rest = v->request->query;
        (void)json_integer(json_get(json_at(list, json_count(list) - 1), TEXT("number")), &last);
        const bool is_by_number = !text_is(text_trim(a->sort), "urgent") && !text_is(text_trim(a->sort), "value");
        if (is_by_number)
                buffer_putf(&b, "<?cursor=%lld", (long long)last);
        else
                buffer_putf(&b, "<?skip=%lld", (long long)a->skip + (long long)json_count(list));
        while (text_split(&rest, '&', &piece))
                if (piece.len > 0 && !(is_by_number && text_starts(piece, TEXT("cursor="))) &&
                    !text_starts(piece, TEXT("skip=")))
                        buffer_putf(&b, "&" TEXT_F, TEXT_ARG(piece));
        buffer_put_literal(&b, ">; rel=\"next\"");
        header_add(v, "Link", buffer_text(&b).data);
}

static void api_respond(Request *q)
{
        ApiVisit *v = q->userdata;
        if (q->sequence > 0 && (q->error == 0 || q->error == ERROR_REFUSED))
                header_add(v, "ETag", arena_textf(q->arena, "\"%d\"", (int)q->sequence).data);
        if (q->error == 0 && q->command->id == COMMAND_CASES && q->about.len > 0)
                next_add(v, q->arguments);
        if (q->error != 0 && q->error != ERROR_REFUSED)
                q->data.len = 0; /* only a refusal shows the case */
        if (q->error == 0)
                visit_end(v, 200, JSON, buffer_text(&q->data));
        else if (q->error == ERROR_REFUSED && q->command->is_action)
                refuse(v, q->act.is_outdated ? 412 : 409, q->act.reason);
        else if (q->error == ERROR_REFUSED && q->command->route.is_post)
                refuse(v, 409, q->reason.data);
        else if (q->error == ERROR_NOT_FOUND) /* the same for one that the token may not see */
                refuse(v, 404,
                       arguments_find(q, PARAMETER_CASE) ? "there is no such case" : request_plain_reason(q).data);
        else if (q->error == ERROR_USAGE || q->error == ERROR_MALFORMED || q->error == ERROR_FORBIDDEN)
                refuse(v,
                       q->error == ERROR_USAGE       ? 422
                       : q->error == ERROR_FORBIDDEN ? 403
                                                     : 400,
                       request_plain_reason(q).data);
        else
                refuse(v, 503,
                       q->is_long && q->error == ERROR_TEMPORARY ? q->reason.data : "the database is not responding");
}

static bool pair_read(Request *q, Text key, Text value)
{
        const Parameter *p = api_parameter(q, key);
        if (!p && text_is(key, "state") && (p = api_parameter(q, value)) && parameter_is_flag(p))
                return arguments_set(q, p, value); /* deliveries?state=failed */
        if (!api_parameter(q, key))
                return request_fail(q, ERROR_USAGE, "unknown parameter \"" TEXT_F "\" for this endpoint", TEXT_ARG(key));
        if (parameter_is_flag(p) && !text_is(value, "true"))
                return text_is(value, "false") ||
                       request_fail(q, ERROR_USAGE, TEXT_F " must be true or false", TEXT_ARG(key));
        return value.data ? arguments_set(q, p, value)
                          : request_fail(q, ERROR_USAGE, TEXT_F " must be UTF-8 text", TEXT_ARG(key));
}

bool api_is_in_path(const Parameter *p)
{
        return p->type == PARAMETER_CASE || (p->type == PARAMETER_NUMBER && p->is_operand);
}

void api_query_read(Request *q, const Command *command, int64_t number, Text query)
{
        (void)arguments_begin(q, command);
        const int64_t *limit = arguments_find(q, PARAMETER_LIMIT);
        for (const Parameter *p = command->parameters; p->member; p++)
                if (api_is_in_path(p))
                        *(int64_t *)arguments_value(q, p) = number;
        for (Text key, value; query.len > 0 && web_pair(q->arena, &query, &key, &value);)
                if (!pair_read(q, key, value))
                        return;
        if (limit && *limit > API_ROWS_MAX)
                (void)request_fail(q, ERROR_USAGE, "limit must be at most %d", API_ROWS_MAX);
}

/* -1: no case is like that. */
static int32_t expected_of(Text match)
{
        int64_t sequence;
        if (!match.data || text_is(match, "*"))
                return 0;
        bool is_quoted = match.len > 2 && match.data[0] == '"' && match.data[match.len - 1] == '"';
        bool is_number = is_quoted && text_integer((Text){ match.data + 1, match.len - 2 }, &sequence);
        return is_number && sequence > 0 && sequence <= INT32_MAX ? (int32_t)sequence : -1;
}

static bool path_fits(const char *pattern, Text path, int64_t *ret_number)
{
        *ret_number = 0;
        Text own, given, rest = text_from(pattern);
        while (text_split(&rest, '/', &own)) {
                if (!text_split(&path, '/', &given))
                        return false;
                if (text_is(own, "{number}") ? !text_integer(given, ret_number) || *ret_number <= 0
                                             : !text_equal(own, given))
                        return false;
        }
        return !path.data;
}

/* A key in the body takes precedence. */
static void key_read(Request *q, const WebRequest *r)
{
        const Text key = text_trim(web_header(r, "Idempotency-Key"));
        const Parameter *p = arguments_option(q, TEXT("key"));
        if (p && key.len > 0)
                (void)arguments_set(q, p, key);
}

static void action_read(Request *q, const WebRequest *r, int64_t number)
{
        action_json_read(q, number, r->body);
        q->sequence = expected_of(web_header(r, "If-Match"));
}

static const Command *route_find(Text path, bool is_post, int64_t *ret_number)
{
        if (is_post && path_fits(API_ACTIONS_PATH, path, ret_number))
                return command_get(0); /* the body says which action */
        EACH_COMMAND (c)
                if (c->route.path && c->route.is_post == is_post && path_fits(c->route.path, path, ret_number))
                        return c;
        return NULL;
}

static void endpoint_run(ApiVisit *v, const Principal *principal)
{
        const WebRequest *r = v->request;
        int64_t number;
        const Command *c = route_find(r->path, r->is_post, &number);
        if (c) {
                if (c->is_action)
                        action_read(&v->q, r, number);
                else
                        api_query_read(&v->q, c, number, r->query);
                if (c->route.is_post)
                        arguments_json_read(&v->q, r->body);
                key_read(&v->q, r);
                command_run(principal, &v->q);
        } else if (route_find(r->path, !r->is_post, &number)) {
                header_add(v, "Allow", r->is_post ? "GET, HEAD" : "POST");
                refuse(v, 405, r->is_post ? "only GET and HEAD are allowed" : "only POST is allowed");
        } else {
                refuse(v, 404, "no such endpoint; see /v1/openapi.json");
        }
}

void api_answer(void *userdata, WebRequest *r)
{
        const Backend *backend = userdata;
        if (text_is(r->path, "openapi.json") && !r->is_post) {
                web_answer(r, 200, JSON, openapi_text(base_path_of((*backend->config)->web.url), r->arena), NULL);
                return;
        }
        ApiVisit *v = arena_new_of(r->arena, ApiVisit);
        *v = (ApiVisit){ r, config_ref(*backend->config) };
        const ApiToken *token = api_token_find(v->config, web_header(r, "Authorization"));
        const Principal principal = token ? principal_of_token(v->config, token, clock_wall()) : (Principal){ 0 };
        request_init(&v->q, backend, r->arena, api_respond, v);
        v->q.interface = INTERFACE_API;
        v->q.has_left = web_has_left;
        v->q.client = r;
        v->q.door = TEXT("api");
        v->q.caller = token ? token->name : TEXT_NONE;
        Span wait = token ? api_token_take(token, clock_mono()) : (Span){ 0 };
        if (!token) {
                header_add(v, "WWW-Authenticate", "Bearer realm=\"closedloopd\"");
                refuse(v, 401, "a token is required: send Authorization: Bearer TOKEN");
        } else if (principal.kind == PRINCIPAL_NOBODY) {
                header_add(v, "WWW-Authenticate", "Bearer realm=\"closedloopd\", error=\"invalid_token\"");
                refuse(v, 401, "this token belongs to a person who is not currently in people.csv");
        } else if (wait.us > 0) {
                header_add(v, "Retry-After",
                           arena_textf(r->arena, "%lld", (long long)wait.us / SPAN_SECOND.us + 1).data);
                refuse(v, 429, "rate limit exceeded: more than 20 requests per second");
        } else {
                endpoint_run(v, &principal);
        }
}
