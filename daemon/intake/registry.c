#include "intake/registry.h"

#include <errno.h>

#include "base/clock.h"
#include "core/sink.h"
#include "deliver/oauth.h"
#include "format/schema_cache.h"

enum {
        REFERENCES_MAX = 256,
        RESPONSE_BYTES_MAX = 4 << 20,
        BUNDLE_BYTES_MAX = 16 << 20,
        TIMEOUT_SECONDS = 10,
};

/* In this file, -ENOENT means that the registry works but has no usable schema. */
typedef struct SchemaFetch {
        const RegistryConfig *registry;
        const atomic_bool *is_cancelled;
        Arena *arena;
        bool is_protobuf;
        JsonWriter bundle;
        Text visited[REFERENCES_MAX];
        size_t visited_count;
        int status; /* of the last response */
        Text error;
} SchemaFetch;

static int fetch_fail(SchemaFetch *f, int error, Text message)
{
        f->error = error == -EIO ? arena_join(f->arena, TEXT("Schema Registry "), f->registry->url, TEXT(": "), message)
                                 : message;
        return error;
}

/* Only the registry's own error codes prove that a schema is unknown. A plain 404 comes from a wrong URL or a gateway. */
static int status_fail(SchemaFetch *f, const JsonValue *body)
{
        int64_t code;
        if (f->status == 404 && json_integer(json_get(body, TEXT("error_code")), &code) && code / 100 == 404)
                return fetch_fail(f, -ENOENT, TEXT(SCHEMA_UNKNOWN));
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
                buffer_put_literal(&b, ", not a registry's response; check kafka.schema_registry.url");
        return fetch_fail(f, -EIO, buffer_text(&b));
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
        const int r = oauth_fetch(registry->oauth, &request, f->arena, &response);
        f->status = response.status;
        *ret = NULL;
        if (r < 0)
                return fetch_fail(f, r == -EFBIG ? -ENOENT : -EIO, response.error);
        (void)json_read_in(f->arena, response.body, ret);
        return f->status == 200 && *ret ? 0 : status_fail(f, *ret);
}

static int schema_get(SchemaFetch *f, Text url, const JsonValue **ret)
{
        const int r = json_fetch(f, url, ret);
        return r < 0 || json_text(json_get(*ret, TEXT("schema"))).data ? r : status_fail(f, *ret);
}

/* Of { "subject": ..., "version": ... }. Old records may depend on a version that was deleted since. */
static Text version_url(const SchemaFetch *f, const JsonValue *reference)
{
        const Text subject = json_text(json_get(reference, TEXT("subject")));
        int64_t version = -1;
        (void)json_integer(json_get(reference, TEXT("version")), &version);
        Buffer b = buffer_in(f->arena);
        buffer_putf(&b, TEXT_F "/subjects/", TEXT_ARG(f->registry->url));
        buffer_put(&b, sink_url(f->arena, subject));
        buffer_putf(&b, "/versions/%lld?deleted=true%s", (long long)version,
                    f->is_protobuf ? "&format=serialized" : "");
        return buffer_text(&b);
}

/* Karapace fails to serialize a schema with imports by id, but does so by subject and version. */
static int descriptor_get(SchemaFetch *f, Text url, const JsonValue **ret)
{
        const JsonValue *versions;
        const int r = schema_get(f, arena_join(f->arena, url, TEXT("?format=serialized")), ret);
        const Text error = f->error;
        if (f->status == 500 && json_fetch(f, arena_join(f->arena, url, TEXT("/versions")), &versions) == 0 &&
            json_at(versions, 0) && schema_get(f, version_url(f, json_at(versions, 0)), ret) == 0)
                return 0;
        f->error = error;
        return r;
}

/* References first, each once. */
static int bundle_add(SchemaFetch *f, const JsonValue *schema)
{
        for (JsonWalk reference = json_walk(json_get(schema, TEXT("references"))); json_next(&reference);) {
                const Text url = version_url(f, reference.value);
                if (text_is_among(url, f->visited, f->visited_count))
                        continue;
                if (f->visited_count == REFERENCES_MAX || f->bundle.buffer->len > BUNDLE_BYTES_MAX)
                        return fetch_fail(f, -ENOENT,
                                          arena_textf(f->arena, "more than %d references, or more than %d MiB of them",
                                                      REFERENCES_MAX, BUNDLE_BYTES_MAX >> 20));
                f->visited[f->visited_count++] = url;
                const JsonValue *referenced;
                int r = schema_get(f, url, &referenced);
                if (r == -ENOENT)
                        return fetch_fail(f, r, arena_join(f->arena, TEXT("reference "), url, TEXT(": "), f->error));
                if (r == 0)
                        r = bundle_add(f, referenced);
                if (r < 0)
                        return r;
        }
        json_put_text(&f->bundle, json_text(json_get(schema, TEXT("schema"))));
        return 0;
}

static int bundle_fetch(SchemaFetch *f, Text url)
{
        const JsonValue *schema;
        int r = schema_get(f, url, &schema);
        if (r < 0)
                return r;
        const Text type = json_text(json_get(schema, TEXT("schemaType")));
        f->is_protobuf = text_is(type, "PROTOBUF");
        if (f->is_protobuf)
                r = descriptor_get(f, url, &schema);
        json_open(&f->bundle, '{');
        json_field_text(&f->bundle, "type", type.data ? type : TEXT("AVRO"));
        json_field_open(&f->bundle, "schemas", '[');
        if (r == 0 && !text_is(type, "JSON"))
                r = bundle_add(f, schema);
        json_close(&f->bundle, ']');
        json_close(&f->bundle, '}');
        return r;
}

int registry_fetch(const RegistryConfig *registry, Text schema_url, const atomic_bool *is_cancelled, Arena *arena,
                   Text *ret_bundle, Text *reterr_message)
{
        Buffer bundle = buffer_in(arena);
        SchemaFetch f = { registry, is_cancelled, arena, .bundle = json_writer(&bundle) };
        const WallTime asked_at = clock_wall();
        const int r = bundle_fetch(&f, schema_url);
        if (r == -EIO && !schema_cache_get(schema_url, arena).schema) {
                *reterr_message = f.error;
                return r;
        }
        *ret_bundle = TEXT_NONE;
        if (r < 0)
                schema_cache_fail(schema_url, arena_text(arena, f.error).data, asked_at);
        else if (schema_cache_put(schema_url, buffer_text(&bundle), asked_at))
                *ret_bundle = buffer_text(&bundle);
        return 0;
}

DecodedRecord registry_decode(const Config *config, const Source *source, Text value, SchemaHeader header, Arena *arena)
{
        Text bundle, error = TEXT_NONE;
        DecodedRecord d = record_decode(source, value, header, arena);
        if (!decoded_needs_lookup(&d, SCHEMA_EVER))
                return d;
        if (registry_fetch(config->kafka.registry, d.schema_url, NULL, arena, &bundle, &error) == 0)
                return record_decode(source, value, header, arena);
        d.error = error.data;
        return d;
}

/* Asks for an id that does not exist: unlike a list of subjects, that takes no more permissions than the daemon needs. */
int registry_probe(const RegistryConfig *registry, Arena *arena, Text *reterr_message)
{
        const JsonValue *schema;
        SchemaFetch f = { .registry = registry, .arena = arena };
        if (schema_get(&f, arena_join(arena, registry->url, TEXT("/schemas/ids/2147483647")), &schema) != -EIO)
                return 0;
        *reterr_message = f.error;
        return -EIO;
}
