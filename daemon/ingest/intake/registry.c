#include "intake/registry.h"

#include <errno.h>

#include "base/clock.h"
#include "deliver/oauth.h"
#include "format/schema_cache.h"
#include "text/sink.h"

enum {
        REFERENCES_MAX = 256,
        RESPONSE_BYTES_MAX = 4 << 20,
        BUNDLE_BYTES_MAX = 16 << 20,
        TIMEOUT_SECONDS = 10,
};

/* The state of fetching one schema. In this file, -ENOENT means that the registry works but has no usable schema,
 * and -EIO that it is unavailable. */
typedef struct SchemaFetch {
        const RegistryConfig *registry;
        const atomic_bool *is_cancelled;
        Arena *arena;
        bool is_protobuf;
        JsonWriter bundle;
        Text visited[REFERENCES_MAX];
        size_t visited_count;
        int status; /* the HTTP status of the last response */
        Text body;  /* the body of the last response */
        Text error;
        bool is_forbidden, is_ambiguous;
} SchemaFetch;

/* A registry's five-digit error code begins with its HTTP status, as in 40403. */
static int64_t error_code_status(int64_t code)
{
        return code / 100;
}

static int fetch_set_error(SchemaFetch *f, int error, Text message)
{
        f->error = error == -EIO ? arena_join(f->arena, TEXT("Schema Registry "), f->registry->url, TEXT(": "), message)
                                 : message;
        return error;
}

/* Sets the error for an unusable response, and returns -ENOENT or -EIO. Only the registry's own error codes (404xx)
 * prove that a schema is unknown. A plain 404 comes from a wrong URL or a gateway. */
static int fetch_set_error_from_response(SchemaFetch *f, const JsonValue *body)
{
        int64_t code;
        if (f->status == 404 && json_integer(json_get(body, TEXT("error_code")), &code) &&
            error_code_status(code) == 404)
                return fetch_set_error(f, -ENOENT, TEXT(SCHEMA_UNKNOWN));
        Buffer b = buffer_in(f->arena);
        const Text message = text_cut(json_text(json_get(body, TEXT("message"))), 120);
        buffer_putf(&b, "HTTP %d", f->status);
        if (message.len > 0 && !text_has_control(message))
                buffer_putf(&b, " \"" TEXT_F "\"", TEXT_ARG(message));
        if (f->status == 401 || f->status == 403)
                buffer_putf(&b, "; check kafka.schema_registry.%s",
                            f->registry->oauth ? "oauth, its scope and its permissions"
                                               : "user, its password and its permissions");
        else if (f->status < 400 || f->status == 404)
                buffer_put_literal(&b, ", which is not a Schema Registry response; check kafka.schema_registry.url");
        return fetch_set_error(f, -EIO, buffer_text(&b));
}

static int json_fetch(SchemaFetch *f, Text url, const JsonValue **ret)
{
        const RegistryConfig *registry = f->registry;
        const HttpRequest request = {
                .url = url,
                .headers = registry->headers,
                .user = registry->user,
                .password = registry->password.value,
                .proxy = registry->proxy,
                .ca_file = registry->ca_file,
                .certificate_file = registry->certificate_file,
                .key_file = registry->key_file,
                .allows_private_network = true,
                .allows_plain_http = true,
                .timeout = span_times(SPAN_SECOND, TIMEOUT_SECONDS),
                .response_bytes_max = RESPONSE_BYTES_MAX,
                .is_cancelled = f->is_cancelled,
        };
        HttpResponse response = { 0 };
        const int r = http_fetch_with_oauth(registry->oauth, &request, f->arena, &response);
        f->status = response.status;
        f->body = response.body;
        *ret = NULL;
        if (r < 0)
                return fetch_set_error(f, r == -EFBIG ? -ENOENT : -EIO, response.error);
        (void)json_read_in(f->arena, response.body, ret);
        return f->status == 200 ? 0 : fetch_set_error_from_response(f, *ret);
}

static int schema_fetch(SchemaFetch *f, Text url, const JsonValue **ret)
{
        const int r = json_fetch(f, url, ret);
        return r < 0 || json_text(json_get(*ret, TEXT("schema"))).data ? r : fetch_set_error_from_response(f, *ret);
}

/* Returns the part of the URL before `mark`, or the whole URL if it has no such character. */
static Text url_before(Text url, char mark)
{
        Text part = url;
        (void)text_split(&url, mark, &part);
        return part;
}

/* Marks a reference as visited. Returns 1 if it is new, 0 if it was visited before, or -ENOENT if a limit is
 * exceeded. */
static int reference_mark_visited(SchemaFetch *f, Text url)
{
        if (text_is_among(url, f->visited, f->visited_count))
                return 0;
        if (f->visited_count == REFERENCES_MAX || f->bundle.buffer->len > BUNDLE_BYTES_MAX)
                return fetch_set_error(f, -ENOENT,
                                       arena_textf(f->arena,
                                                   "the schema has more than %d references, or they "
                                                   "exceed %d MiB",
                                                   REFERENCES_MAX, BUNDLE_BYTES_MAX >> 20));
        f->visited[f->visited_count++] = url;
        return 1;
}

static int reference_error_prefix(SchemaFetch *f, int r, Text url)
{
        return r == -ENOENT ? fetch_set_error(f, r, arena_join(f->arena, TEXT("reference "), url, TEXT(": "), f->error))
                            : r;
}

static void bundle_begin(SchemaFetch *f, Text type)
{
        json_open(&f->bundle, '{');
        json_field_text(&f->bundle, "type", type);
        json_field_open(&f->bundle, "schemas", '[');
}

/* ---- Confluent's API -------------------------------------------------------------------------------------------- */

/* Returns the subject's context prefix, such as ":.eu:" for ":.eu:orders-value". It is empty for the default
 * context. */
static Text subject_context(Text subject)
{
        const char *end = text_starts(subject, TEXT(":.")) ? memchr(subject.data + 1, ':', subject.len - 1) : NULL;
        return end ? (Text){ subject.data, (size_t)(end + 1 - subject.data) } : TEXT("");
}

/* Fetches the schema's references recursively and adds each to the bundle once, followed by the schema itself. A
 * reference that names no context inherits its parent's. */
static int bundle_add_schema(SchemaFetch *f, const JsonValue *schema, Text context)
{
        for (JsonWalk reference = json_walk(json_get(schema, TEXT("references"))); json_next(&reference);) {
                Text subject = json_text(json_get(reference.value, TEXT("subject")));
                if (subject_context(subject).len == 0)
                        subject = arena_join(f->arena, context, subject);
                int64_t version = -1;
                (void)json_integer(json_get(reference.value, TEXT("version")), &version);
                /* Old records may depend on a version that was deleted since. */
                const Text escaped = sink_url(f->arena, subject);
                const Text url = arena_textf(f->arena, TEXT_F "/subjects/" TEXT_F "/versions/%lld?deleted=true%s",
                                             TEXT_ARG(f->registry->url), TEXT_ARG(escaped), (long long)version,
                                             f->is_protobuf ? "&format=serialized" : "");
                const JsonValue *referenced;
                int r = reference_mark_visited(f, url);
                if (r == 0)
                        continue;
                if (r > 0)
                        r = reference_error_prefix(f, schema_fetch(f, url, &referenced), url);
                if (r == 0)
                        r = bundle_add_schema(f, referenced, subject_context(subject));
                if (r < 0)
                        return r;
        }
        json_put_text(&f->bundle, json_text(json_get(schema, TEXT("schema"))));
        return 0;
}

/* Finds the registry context that holds the schema's ID. Only recent registries name the subject along with the
 * schema; for others the schema's versions are requested. */
static int schema_context_find(SchemaFetch *f, Text url, const JsonValue *schema, Text *ret)
{
        const Text path = url_before(url, '?'), query = text_from_offset(url, path.len);
        const JsonValue *versions;
        if (query.len > 0 && !json_get(schema, TEXT("subject")) &&
            json_count(json_get(schema, TEXT("references"))) > 0) {
                const Text versions_url = arena_join(f->arena, path, TEXT("/versions"), query, TEXT("&deleted=true"));
                if (json_fetch(f, versions_url, &versions) < 0 && f->status != 403 && f->status != 404)
                        return -EIO;
                schema = json_at(versions, 0);
        }
        *ret = subject_context(json_text(json_get(schema, TEXT("subject"))));
        return 0;
}

/* Fetches a Protobuf schema again as a serialized descriptor, replacing *schema. Karapace fails with HTTP 500 on a
 * schema with imports; a real outage differs in having an error code of the form 500xx. */
static int protobuf_descriptor_fetch(SchemaFetch *f, Text url, const JsonValue **schema)
{
        const bool has_imports = json_count(json_get(*schema, TEXT("references"))) > 0;
        const Text separator = url_before(url, '?').len < url.len ? TEXT("&") : TEXT("?");
        const int r = schema_fetch(f, arena_join(f->arena, url, separator, TEXT("format=serialized")), schema);
        int64_t code = 0;
        (void)json_integer(json_get(*schema, TEXT("error_code")), &code);
        if (f->status == 500 && has_imports && error_code_status(code) != 500)
                return fetch_set_error(
                        f, -ENOENT,
                        TEXT("the registry cannot return a schema with imports in format=serialized; set the "
                             "source's schema_file"));
        return r;
}

static int confluent_bundle_build(SchemaFetch *f, Text url, const JsonValue *schema)
{
        const Text type = json_text(json_get(schema, TEXT("schemaType")));
        bundle_begin(f, type.data ? type : TEXT("AVRO"));
        if (text_is(type, "JSON"))
                return 0;
        Text context = TEXT("");
        int r = schema_context_find(f, url, schema, &context);
        f->is_protobuf = text_is(type, "PROTOBUF");
        if (r == 0 && f->is_protobuf)
                r = protobuf_descriptor_fetch(f, url, &schema);
        return r < 0 ? r : bundle_add_schema(f, schema, context);
}

/* Fetches a JSON array such as "/subjects", or returns NULL. The status and the error in *f stay unchanged. */
static const JsonValue *list_fetch(const SchemaFetch *f, Text path)
{
        SchemaFetch other = { f->registry, f->is_cancelled, f->arena };
        const JsonValue *list;
        const int r = json_fetch(&other, arena_join(f->arena, f->registry->url, path), &list);
        return r == 0 && json_type(list) == JSON_ARRAY ? list : NULL;
}

/* Decides what HTTP 403 means; Redpanda sends it for an ID that does not exist. If the login can see the topic's
 * subject, that is the likely cause, and the result is -ENOENT. Otherwise it is -EIO: every record would be refused,
 * and waiting is better than a flood of dead letters. */
static int forbidden_status_classify(SchemaFetch *f, Text subject)
{
        for (JsonWalk item = json_walk(list_fetch(f, TEXT("/subjects"))); json_next(&item);)
                if (text_equal(json_text(item.value), subject))
                        return fetch_set_error(
                                f, -ENOENT,
                                TEXT("HTTP 403: the ID does not exist, or the user may not read its subject"));
        f->is_forbidden = true;
        return -EIO;
}

static int confluent_fetch(SchemaFetch *f, Text url)
{
        const Text path = url_before(url, '?');
        const Text subject = path.len < url.len ? text_from_offset(url, path.len + strlen(SCHEMA_SUBJECT)) : TEXT_NONE;
        const JsonValue *schema;
        int r = schema_fetch(f, url, &schema);
        /* Retry without the subject, which may be named after the record type instead of the topic. After a 403, do
         * so only if the registry lists no second context, so that another context's schema is never used. */
        if (subject.data &&
            (f->status == 404 || (f->status == 403 && json_count(list_fetch(f, TEXT("/contexts"))) < 2))) {
                url = path;
                r = schema_fetch(f, url, &schema);
        }
        if (f->status == 403)
                return forbidden_status_classify(f, subject);
        return r < 0 ? r : confluent_bundle_build(f, url, schema);
}

/* ---- Apicurio's API --------------------------------------------------------------------------------------------- */

/* Fetches a URL of Apicurio's own API. Its 404 for a missing artifact (-ENOENT) differs from that for a wrong path
 * (-EIO) only in the name of the exception. */
static int artifact_fetch(SchemaFetch *f, Text url, const JsonValue **ret)
{
        const int r = json_fetch(f, url, ret);
        if (f->status == 404 && json_get(*ret, TEXT("error_code")) &&
            !text_is(json_text(json_get(*ret, TEXT("name"))), "NotFoundException"))
                return fetch_set_error(f, -ENOENT, TEXT(SCHEMA_UNKNOWN));
        if (f->status == 403 || f->status == 404)
                return fetch_set_error(f, -EIO,
                                       arena_textf(f->arena,
                                                   "HTTP %d for " TEXT_F "; Apicurio IDs require access to "
                                                   "Apicurio's own API",
                                                   f->status, TEXT_ARG(url)));
        return r;
}

static Text member_url_escaped(const SchemaFetch *f, const JsonValue *object, Text key, Text fallback)
{
        const Text text = json_text(json_get(object, key));
        return sink_url(f->arena, text.len > 0 ? text : fallback);
}

/* Fetches the artifact's references recursively and adds each to the bundle once, followed by `content`. */
static int bundle_add_artifact(SchemaFetch *f, Text api, Text url, Text content)
{
        const JsonValue *references, *json;
        int r = artifact_fetch(f, arena_join(f->arena, url, TEXT("/references")), &references);
        if (r == -EIO && f->status != 404) /* versions before 2.3 have no references */
                return r;
        for (JsonWalk item = json_walk(r == 0 ? references : NULL); json_next(&item);) {
                const Text version = arena_join(
                        f->arena, api, TEXT("/groups/"),
                        member_url_escaped(f, item.value, TEXT("groupId"), TEXT("default")), TEXT("/artifacts/"),
                        member_url_escaped(f, item.value, TEXT("artifactId"), TEXT("")), TEXT("/versions/"),
                        member_url_escaped(f, item.value, TEXT("version"), TEXT("latest")));
                r = reference_mark_visited(f, version);
                if (r == 0)
                        continue;
                if (r > 0)
                        r = reference_error_prefix(f, artifact_fetch(f, version, &json), version);
                if (r == 0)
                        r = bundle_add_artifact(f, api, version, f->body);
                if (r < 0)
                        return r;
        }
        json_put_text(&f->bundle, content);
        return 0;
}

/* Guesses from its shape whether a schema is Avro, because the API returns no type. The other schemas are JSON
 * Schema or Kafka Connect schemas, whose records are JSON. */
static bool artifact_is_avro(const JsonValue *schema)
{
        const JsonValue *items = json_get(schema, TEXT("items")), *inner = items ? items : schema;
        const Text type = json_text(json_get(inner, TEXT("type")));
        return json_type(inner) != JSON_OBJECT || text_is(type, "record") || text_is(type, "map");
}

/* Fetches a schema from Apicurio. Its Confluent-compatible API takes content IDs, or global IDs in legacy mode, and
 * does not say which. That API is used if it has the same schema under the ID, since only it can serialize Protobuf. */
static int apicurio_fetch(SchemaFetch *f, Text api, Text key)
{
        const Text url = url_before(key, '#');
        const char *id = (const char *)memrchr(url.data, '/', url.len) + 1;
        const Text compatible = arena_join(f->arena, f->registry->url, TEXT("/schemas/ids/"),
                                           text_from_offset(url, (size_t)(id - url.data)));
        const bool is_assumed = url.len < key.len;
        const bool is_content = text_starts(text_from_offset(url, api.len), TEXT("/ids/contentIds/"));
        const JsonValue *json, *other = NULL;
        const int r = artifact_fetch(f, url, &json);
        const bool is_unknown_global_id = r == -ENOENT && is_assumed;
        const bool is_api_inaccessible = r == -EIO && (f->status == 403 || f->status == 404);
        if (is_unknown_global_id || (is_content && is_api_inaccessible))
                return confluent_fetch(f, compatible);
        if (r < 0)
                return r;

        const Text content = f->body;
        if ((is_assumed || !json) && schema_fetch(f, compatible, &other) == -EIO && f->status / 100 != 4)
                return -EIO;
        const Text other_content = json_text(json_get(other, TEXT("schema")));
        if (other_content.data && text_equal(text_trim(other_content), text_trim(content)))
                return confluent_bundle_build(f, compatible, other);
        if (!json)
                return fetch_set_error(f, -ENOENT,
                                       TEXT("Apicurio has the schema only as .proto text; set the source's "
                                            "schema_file"));
        f->is_ambiguous = other_content.data != NULL;
        bundle_begin(f, artifact_is_avro(json) ? TEXT("AVRO") : TEXT("JSON"));
        return artifact_is_avro(json) ? bundle_add_artifact(f, api, url, content) : 0;
}

/* ---- interface -------------------------------------------------------------------------------------------------- */

RegistryResult registry_fetch_into_cache(const RegistryConfig *registry, Text schema_url,
                                         const atomic_bool *is_cancelled, Arena *arena)
{
        Buffer bundle = buffer_in(arena);
        SchemaFetch f = { registry, is_cancelled, arena, .bundle = json_writer(&bundle) };
        const WallTime asked_at = clock_wall();
        const Text api = apicurio_url(registry->url, arena);
        const int r = api.data && text_starts(schema_url, api) ? apicurio_fetch(&f, api, schema_url)
                                                               : confluent_fetch(&f, schema_url);
        if (r == -EIO && !schema_cache_get(schema_url, arena).schema)
                return (RegistryResult){ .error = f.error, .is_forbidden = f.is_forbidden };
        if (r < 0) {
                schema_cache_put_failure(schema_url, arena_text(arena, f.error).data, asked_at);
                return (RegistryResult){ 0 };
        }
        json_close(&f.bundle, ']');
        json_close(&f.bundle, '}');
        if (!schema_cache_compile_and_put(schema_url, buffer_text(&bundle), asked_at))
                return (RegistryResult){ 0 };
        return (RegistryResult){ .bundle = buffer_text(&bundle), .is_ambiguous = f.is_ambiguous };
}

DecodedRecord registry_decode(const Config *config, const Source *source, Text value, RecordContext context,
                              Arena *arena)
{
        DecodedRecord d = record_decode(source, value, context, arena);
        for (int i = 0; i < RECORD_SCHEMAS_MAX && decoded_needs_lookup(&d, SCHEMA_EVER); i++) {
                const Text error = registry_fetch_into_cache(config->kafka.registry, d.schema_url, NULL, arena).error;
                if (error.data) {
                        d.error = error.data;
                        return d;
                }
                d = record_decode(source, value, context, arena);
        }
        return d;
}

/* Asks for an id that does not exist: unlike a list of subjects, that takes no more permissions than the daemon needs.
 * Redpanda answers that with 403, even for a correct login. */
int registry_probe(const RegistryConfig *registry, Arena *arena, Text *reterr_message)
{
        const JsonValue *schema;
        SchemaFetch f = { .registry = registry, .arena = arena };
        if (schema_fetch(&f, arena_join(arena, registry->url, TEXT("/schemas/ids/2147483647")), &schema) != -EIO ||
            (f.status == 403 && list_fetch(&f, TEXT("/subjects"))))
                return 0;
        *reterr_message = f.error;
        return -EIO;
}
