/* kafka_access_load.c - loads the settings of the OAuth login to Kafka, and of the Schema Registry. */
#include "config/kafka_access.h"
#include "config/loader.h"

/* Returns whether the text has the form "name=value" or "name: value", with the given separator. */
static bool pair_is_valid(Text pair, char separator, const char *name_characters)
{
        Text name;
        if (text_has_control(pair) || !text_split(&pair, separator, &name))
                return false;
        return name.len > 0 && text_is_word(name, name_characters) && pair.len > 0;
}

static Text url_read(Loader *l, const Setting *group)
{
        Text url = setting_text(group, "url");
        while (text_ends(url, TEXT("/")))
                url.len--;
        url = arena_text(l->arena, url);
        const bool is_http = text_starts(url, TEXT("http://")) || text_starts(url, TEXT("https://"));
        if (url.data && (!is_http || text_has_control(url) || strpbrk(url.data, "@?#, ")))
                setting_error(l, setting_get(group, "url"),
                              "kafka.schema_registry.url must be a single http or https URL without credentials or a "
                              "query string");
        return url;
}

static Text headers_read(Loader *l, const Setting *group)
{
        size_t count;
        const Text *lines = setting_texts(l->arena, group, "headers", &count);
        Buffer b = buffer_in(l->arena);
        buffer_put_literal(&b, "Accept: application/vnd.schemaregistry.v1+json, application/json\r\n");
        for (size_t i = 0; i < count; i++) {
                if (!pair_is_valid(lines[i], ':', "-_"))
                        setting_error(l, setting_get(group, "headers"),
                                      "kafka.schema_registry.headers must have the form \"Name: value\"");
                buffer_putf(&b, TEXT_F "\r\n", TEXT_ARG(lines[i]));
        }
        return buffer_text(&b);
}

static const RegistryConfig *registry_read(Loader *l, const Setting *group)
{
        RegistryConfig *registry = arena_new_of(l->arena, RegistryConfig);
        registry->url = url_read(l, group);
        const Text ids = setting_text(group, "apicurio_ids");
        if (ids.data)
                registry->prefix_ids = text_is(ids, "global") ? SCHEMA_ID_GLOBAL : SCHEMA_ID_CONTENT;
        if (ids.data && registry->url.data && !apicurio_url(registry->url, l->scratch).data)
                setting_error(l, group,
                              "kafka.schema_registry.apicurio_ids requires a url that contains /apis/ccompat/");
        registry->user = setting_text(group, "user");
        (void)secret_read(l, group, "password", &registry->password);
        registry->oauth = loader_oauth(l, group);
        registry->proxy = loader_proxy(l, group);
        registry->ca_file = loader_setting_path(l, group, "ca_file");
        registry->certificate_file = loader_setting_path(l, group, "certificate");
        registry->key_file = loader_setting_path(l, group, "private_key");
        registry->headers = headers_read(l, group);
        if (!setting_child(group, "user") != !setting_child(group, "password") ||
            (registry->user.data && registry->oauth))
                setting_error(l, group, "kafka.schema_registry requires either both user and password, or oauth");
        return registry;
}

void load_kafka_access(Loader *l, const Setting *kafka)
{
        KafkaConfig *config = &l->config->kafka;
        const Setting *registry = setting_get(kafka, "schema_registry");
        config->oauth = loader_oauth(l, kafka);
        if (config->oauth && setting_child(kafka, "password"))
                setting_error(l, kafka, "kafka.oauth and kafka.password cannot be combined; remove one");
        config->oauth_extensions = setting_texts(l->arena, kafka, "oauth_extensions", &config->oauth_extension_count);
        for (size_t i = 0; i < config->oauth_extension_count; i++)
                if (!pair_is_valid(config->oauth_extensions[i], '=', ""))
                        setting_error(l, setting_get(kafka, "oauth_extensions"),
                                      "kafka.oauth_extensions must have the form \"name=value\"");
        config->registry = registry ? registry_read(l, registry) : NULL;
}
