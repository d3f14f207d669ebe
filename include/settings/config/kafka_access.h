/* kafka_access.h - settings for the Schema Registry and for OAuth with Kafka.
 * Owns:    nothing; all values live in their Config.
 * Sources: sections/kafka_access_load.c. */
#pragma once

#include "config/outbound.h"
#include "format/decode.h"

typedef struct RegistryConfig {
        Text url; /* without a trailing slash */
        SchemaIdKind prefix_ids;
        Text user;
        Secret password;
        const OAuthClient *oauth;
        const Proxy *proxy;
        Text ca_file, certificate_file, key_file;
        Text headers; /* "name: value\r\n" lines */
} RegistryConfig;

/* Reads kafka.oauth, kafka.oauth_extensions and kafka.schema_registry. Runs before the sources are loaded. */
void load_kafka_access(struct Loader *l, const struct Setting *kafka);
