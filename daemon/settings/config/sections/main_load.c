/* The main file: where answers come from, where state is kept, who operates it. */
#include <sys/un.h>
#include <sys/utsname.h>
#include <syslog.h>

#include "config/kafka_access.h"
#include "config/loader.h"
#include "files/file.h"

enum {
        TLS_FILE_BYTES_MAX = 4 << 20
};

/* ---- kafka ------------------------------------------------------------------------------------------------------ */

typedef struct RefusedProperty {
        const char *name;
        const char *reason;
} RefusedProperty;

static const char EAGER_REASON[] =
        "the daemon requires an eager assignor, because with a cooperative one a stalled instance could keep reading "
        "reassigned partitions";

/* What the daemon promises rests on these. */
static const RefusedProperty REFUSED_PROPERTIES[] = {
        { "bootstrap.servers", "use kafka.brokers instead" },
        { "metadata.broker.list", "use kafka.brokers instead" },
        { "group.id", "use kafka.group instead" },
        { "group.instance.id", "use kafka.static_member = true, which takes the name from store.instance" },
        { "group.protocol", EAGER_REASON },
        { "partition.assignment.strategy", EAGER_REASON },
        { "enable.auto.commit", "offsets are kept in the database, in the same transaction as the cases" },
        { "auto.commit.enable", "offsets are kept in the database, in the same transaction as the cases" },
        { "auto.commit.interval.ms", "offsets are kept in the database, in the same transaction as the cases" },
        { "enable.auto.offset.store", "offsets are kept in the database, in the same transaction as the cases" },
        { "offset.store.method", "offsets are kept in the database, in the same transaction as the cases" },
        { "auto.offset.reset", "use source.start instead (an offset that is out of range is reported, never reset)" },
        { "enable.partition.eof", "the daemon sets this property itself" },
        { "allow.auto.create.topics", "a misspelt topic would be created and remain empty" },
        { "check.crcs", "corrupt records must be detected" },
        { "enable.idempotence", "published records must not be duplicated" },
        { "acks", "published records must be acknowledged by all replicas" },
        { "request.required.acks", "published records must be acknowledged by all replicas" },
        { "transactional.id", "the daemon does not use Kafka transactions" },
        { "statistics.interval.ms", "the daemon needs these statistics to discover new partitions" },
        { "log.queue", "the daemon reads the client's log itself" },
        { "plugin.library.paths", "the daemon does not load plugins" },
        { "sasl.password", "use kafka.password, because secrets are not allowed in this file" },
        { "sasl.oauthbearer.client.secret", "secrets are not allowed in this file" },
        { "ssl.key.pem", "use ssl.key.location, because secrets are not allowed in this file" },
        { "ssl.key.password", "secrets are not allowed in this file, so use a key file that only the daemon can read" },
        { "ssl.keystore.password", "use ssl.key.location, because secrets are not allowed in this file" },
};

static void properties_check(Loader *l, const Setting *kafka)
{
        const Setting *list = setting_get(kafka, "properties");
        for (const Setting *item = setting_item(list, NULL); item; item = setting_item(list, item)) {
                Text value = item->text, name;
                if (item->is_bad)
                        continue;
                if (!text_split(&value, '=', &name) || !value.data || text_is_empty(text_trim(name)))
                        setting_error(l, item, "kafka.properties must have the form name=value");
                for (size_t i = 0; i < COUNT_OF(REFUSED_PROPERTIES); i++)
                        if (value.data && text_is(text_trim(name), REFUSED_PROPERTIES[i].name))
                                setting_error(l, item, "kafka.properties: %s cannot be set; %s",
                                              quoted(l, text_trim(name)), REFUSED_PROPERTIES[i].reason);
        }
}

static const char *const TLS_FILE_PROPERTIES[] = { "ssl.ca.location", "ssl.certificate.location", "ssl.key.location",
                                                   "ssl.keystore.location", "ssl.crl.location" };

uint64_t kafka_tls_files_hash(const KafkaConfig *kafka)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1024);
        uint64_t hash = 0;
        for (size_t i = 0; i < kafka->property_count; i++) {
                Text path = kafka->properties[i], name, content;
                if (!text_split(&path, '=', &name) || !text_is_one_of(text_trim(name), TLS_FILE_PROPERTIES))
                        continue;
                if (file_read(scratch, arena_text(scratch, text_trim(path)).data, TLS_FILE_BYTES_MAX, &content) >= 0)
                        hash = hash * 31 + text_hash(content);
        }
        return hash;
}

static Text topic_read(Loader *l, const Setting *kafka, const char *name)
{
        const Setting *topic = setting_get(kafka, name);
        if (topic && !topic_is_good(topic->text))
                setting_error(l, topic, "kafka.%s %s is not a valid topic name; use at most 249 letters, digits, dots, underscores and hyphens", name,
                              quoted(l, topic->text));
        return setting_text(kafka, name);
}

/* From its beginning: whatever stands there is meant for this service. */
static void acts_read(Loader *l, const Setting *kafka)
{
        static const char *const WRITTEN[] = { "dead_letters", "events" };
        Text topic = topic_read(l, kafka, "acts");
        if (!topic.data)
                return;
        for (size_t i = 0; i < COUNT_OF(WRITTEN); i++)
                if (text_equal(topic, setting_text(kafka, WRITTEN[i])))
                        setting_error(l, setting_get(kafka, "acts"),
                                      "kafka.acts %s is the same topic as kafka.%s, so the daemon would consume its own output; use separate topics",
                                      quoted(l, topic), WRITTEN[i]);
        Source *acts = arena_new_of(l->arena, Source);
        *acts = (Source){ .topic = topic, .start = START_EARLIEST };
        l->config->acts = acts;
}

/* librdkafka validates the properties by creating a client, which would open the key files and run kinit. */
static void properties_make_offline(Loader *l, const Setting *kafka, KafkaConfig *config)
{
        Text *kept = arena_array(l->arena, Text, config->property_count + 1);
        size_t count = 0;
        for (size_t i = 0; i < config->property_count; i++) {
                Text value = config->properties[i], name = TEXT_NONE;
                (void)text_split(&value, '=', &name);
                name = text_trim(name);
                if (text_is_one_of(name, TLS_FILE_PROPERTIES))
                        loader_note_unchecked(l, setting_get(kafka, "properties"), name, text_trim(value));
                else
                        kept[count++] = config->properties[i];
        }
        kept[count++] = TEXT("sasl.kerberos.min.time.before.relogin=0");
        config->properties = kept;
        config->property_count = count;
}

static void kafka_read(Loader *l)
{
        const Setting *kafka = setting_get(l->tree->main, "kafka"), *brokers = setting_get(kafka, "brokers");
        KafkaConfig *config = &l->config->kafka;
        config->brokers = setting_text(kafka, "brokers");
        if (brokers && !brokers_are_good(brokers->text))
                setting_error(l, brokers, "kafka.brokers %s must be a comma-separated list of host:port",
                              quoted(l, brokers->text));
        config->group = setting_text(kafka, "group");
        config->properties = setting_texts(l->arena, kafka, "properties", &config->property_count);
        properties_check(l, kafka);
        if (l->purpose.is_offline)
                properties_make_offline(l, kafka, config);
        config->tls_files_hash = kafka_tls_files_hash(config);
        if (config->tls_files_hash != 0) /* so that a reload lists the change */
                setting_note_hidden(setting_get(kafka, "properties"),
                                    arena_textf(l->scratch, "%llx", (unsigned long long)config->tls_files_hash));
        (void)secret_read(l, kafka, "password", &config->password);
        config->dead_letters = topic_read(l, kafka, "dead_letters");
        config->unready_after = setting_span(kafka, "unready_after");
        config->stuck_after = setting_span(kafka, "stuck_after");
        config->blocked_after = setting_span(kafka, "blocked_after");
        config->commits_offsets = setting_flag(kafka, "commit_offsets");
        config->events = topic_read(l, kafka, "events");
        acts_read(l, kafka);
        load_kafka_access(l, kafka);
}

/* ---- store ------------------------------------------------------------------------------------------------------ */

/* In either form: "host=a password=x", "postgresql://user:x@a/db". */
static bool conninfo_has_password(const char *conninfo)
{
        static const char KEY[] = "password";
        for (const char *at = conninfo; (at = strstr(at, KEY));) {
                at += strlen(KEY);
                if (at[strspn(at, " \t\r\n")] == '=')
                        return true;
        }
        const char *scheme = strstr(conninfo, "://"), *user = scheme ? scheme + strlen("://") : "";
        const size_t bytes = strcspn(user, "@/");
        return user[bytes] == '@' && memchr(user, ':', bytes);
}

static Text instance_read(Loader *l, const Setting *store)
{
        enum {
                INSTANCE_BYTES_MAX = 64 /* as of a host's name */
        };
        const Setting *said = setting_get(store, "instance");
        struct utsname host;
        must(uname(&host) == 0);
        Text name = arena_text(l->arena, said ? said->text : text_from(host.nodename));
        if (name.len == 0 || name.len > INSTANCE_BYTES_MAX || !text_is_word(name, "._-"))
                setting_error(l, said ? said : store,
                              "store.instance %s is not a valid name; use at most %d letters, digits, dots, underscores and hyphens", quoted(l, name),
                              INSTANCE_BYTES_MAX);
        return name;
}

static void postgresql_read(Loader *l, const Setting *store, const Setting *conninfo)
{
        PostgresAccess *access = &l->config->postgresql;
        Text folder = setting_text(store, "folder");
        access->conninfo = arena_text(l->arena, conninfo->text);
        if (conninfo_has_password(access->conninfo.data))
                setting_error(l, conninfo,
                              "store.postgresql contains a password, but secrets are not allowed in this file; use "
                              "store.password = { credential = \"db\"; }");
        (void)secret_read(l, store, "password", &access->password);
        access->instance = instance_read(l, store);
        access->lease = setting_span(store, "lease");
        l->config->sqlite_path = loader_path(l, arena_join(l->arena, folder, TEXT("/closedloop.db")));
}

static void member_read(Loader *l)
{
        const Setting *kafka = setting_get(l->tree->main, "kafka");
        l->config->kafka.lease = l->config->postgresql.lease;
        if (!setting_flag(kafka, "static_member"))
                return;
        l->config->kafka.member = l->config->postgresql.instance;
        if (!l->config->postgresql.conninfo.data)
                setting_error(l, setting_get(kafka, "static_member"),
                              "kafka.static_member requires store.postgresql, because the daemon joins no consumer group with SQLite");
}

static void store_read(Loader *l)
{
        const Setting *store = setting_get(l->tree->main, "store"), *postgresql = setting_get(store, "postgresql");
        l->config->pauses_for_dead_letters = text_is(setting_text(store, "dead_letters_full"), "pause");
        l->config->dead_letter_bytes_max = setting_integer(store, "dead_letters");
        l->config->query_timeout = setting_span(store, "query_timeout");
        const Setting *sqlite = setting_get(store, "sqlite");
        if (!postgresql) {
                l->config->ballast_bytes = setting_integer(store, "ballast");
                l->config->sqlite_path = sqlite ? loader_path(l, sqlite->text) : TEXT_NONE;
                return;
        }
        postgresql_read(l, store, postgresql);
        if (sqlite && !sqlite->is_default)
                setting_error(l, postgresql,
                              "store.postgresql and store.sqlite cannot be combined; remove one");
        else if (sqlite)
                setting_child(store, "sqlite")->is_bad = true; /* -T does not print it */
}

static void backup_read(Loader *l)
{
        const Setting *backup = setting_get(l->tree->main, "backup"), *directory = setting_get(backup, "directory");
        Text store_folder = l->config->sqlite_path;
        while (store_folder.len > 0 && !text_ends(store_folder, TEXT("/")))
                store_folder.len--;
        l->config->backup = (BackupPlan){
                .directory = directory ? loader_path(l, directory->text)
                                       : arena_join(l->arena, store_folder, TEXT("backups")),
                .keep = setting_integer(backup, "keep"),
                .every = setting_span(backup, "every"),
        };
        if (l->config->postgresql.conninfo.data && (directory || l->config->backup.every.us > 0))
                setting_warning(l, backup, "backup has no effect with store.postgresql; use pg_dump or WAL archiving");
}

/* ---- the rest --------------------------------------------------------------------------------------------------- */

static Text listen_read(Loader *l, const Setting *group, const char *where)
{
        const Setting *listen = setting_get(group, "listen");
        if (listen && !listen_is_good(listen->text))
                setting_error(l, listen, "%s.listen %s must be an address and a port, such as 127.0.0.1:9464", where,
                              quoted(l, listen->text));
        return setting_text(group, "listen");
}

static void trusted_proxy_read(Loader *l, const Setting *group, const char *where, Network *ret)
{
        const Setting *proxy = setting_get(group, "proxy");
        if (proxy && !network_read(proxy->text, ret))
                setting_error(l, proxy, "%s.proxy %s must be an IP address or a network, such as 172.18.0.0/16", where,
                              quoted(l, proxy->text));
}

/* Whoever guesses the key can write links for everybody. */
static void link_key_read(Loader *l, const Setting *web, const char *name, Secret *ret)
{
        enum {
                KEY_BYTES_MIN = 16
        };
        if (secret_read(l, web, name, ret) && ret->kind != SECRET_NONE && ret->value.len < KEY_BYTES_MIN)
                setting_error(l, setting_get(web, name),
                              "web.%s is shorter than %d characters and could be guessed; generate one with: head -c "
                              "32 /dev/urandom | base64",
                              name, KEY_BYTES_MIN);
}

const char *page_fault(Loader *l, Text url)
{
        enum {
                PAGE_URL_BYTES_MAX = 100 /* so that a link fits into the 200 that every chat and QR code takes */
        };
        const char *fault = url_fault(url, "https|http", true, l->scratch);
        if (fault)
                return fault;
        if (!text_is_word(url, "-._~/:[]%"))
                return "contains a character that breaks links in some chat apps; use only letters, digits and - . _ ~ / : %";
        return url.len > PAGE_URL_BYTES_MAX ? "is too long to use in links (limit: 100 bytes)" : NULL;
}

/* Whoever reaches the port could say to be anybody. */
static void user_header_read(Loader *l, const Setting *web)
{
        const Setting *header = setting_get(web, "user_header");
        l->config->web.requires_login = setting_get(web, "require_login") ? setting_flag(web, "require_login") : header != NULL;
        if (!header && l->config->web.requires_login)
                setting_error(l, setting_get(web, "require_login"), "web.require_login requires web.user_header");
        if (!header)
                return;
        if (header->text.len == 0 || !text_is_word(header->text, "-"))
                setting_error(l, header, "web.user_header %s is not a valid header name", quoted(l, header->text));
        else if (!text_starts(l->config->web.listen, TEXT("127.")) &&
                 !text_starts(l->config->web.listen, TEXT("[::1]")))
                setting_error(
                        l, header,
                        "web.user_header is trusted, so web.listen must be a loopback address, such "
                        "as 127.0.0.1:8080");
        l->config->web.user_header = header->text;
}

/* False after reporting. */
static bool pem_read(Loader *l, const Setting *where, Text *ret)
{
        enum {
                PEM_BYTES_MAX = 65536
        };
        int r = file_read(l->arena, loader_path(l, where->text).data, PEM_BYTES_MAX, ret);
        if (r < 0)
                setting_error(l, where, "web." TEXT_F " %s could not be read: %s", TEXT_ARG(where->name),
                              quoted(l, where->text), file_error_text(l->scratch, r, PEM_BYTES_MAX));
        else
                setting_note_hidden(where, *ret);
        return r >= 0;
}

static void certificate_read(Loader *l, const Setting *web)
{
        const Setting *chain = setting_get(web, "certificate"), *key = setting_get(web, "private_key");
        Certificate found;
        if (!chain && !key)
                return;
        if (!chain || !key) {
                setting_error(l, web, "web.certificate and web.private_key must be set together");
                return;
        }
        const bool key_is_path = key->type == SETTING_TEXT;
        if (l->purpose.is_offline) {
                loader_note_unchecked(l, chain, TEXT("file"), chain->text);
                loader_note_unchecked(l, key, key_is_path ? TEXT("file") : key->first->name,
                                      key_is_path ? key->text : key->first->text);
        }
        if (l->purpose.is_trial)
                return;
        if (!pem_read(l, chain, &found.chain))
                return;
        if (!(key_is_path ? pem_read(l, key, &found.key) : secret_key_read(l, web, "private_key", &found.key)))
                return;
        found.path = loader_setting_path(l, web, "certificate");
        const char *fault = certificate_fault(&found);
        if (fault)
                setting_error(l, chain, "web.certificate %s cannot be used with this key: %s", quoted(l, chain->text),
                              fault);
        else if (key_is_path && file_is_public(loader_path(l, key->text).data))
                setting_warning(l, key, "web.private_key %s is readable by all users on this machine; restrict its permissions",
                                quoted(l, key->text));
        l->config->web.certificate = found;
}

/* A reload opens no listener, so a URL that comes with a new one would lead nowhere until the restart. */
static void listener_compare(Loader *l, WebAccess *access)
{
        const Config *running = l->purpose.running;
        const Text scheme = access->certificate.chain.data ? TEXT("https://") : TEXT("http://");
        const Text wanted = access->listen.data ? arena_join(l->arena, scheme, access->listen) : TEXT_NONE;
        access->served = running ? arena_text(l->arena, running->web.served) : wanted;
        access->awaits_restart = running && wanted.data && !text_equal(wanted, access->served);
        if (access->awaits_restart)
                access->url = arena_text(l->arena, running->web.url);
}

static void web_read(Loader *l)
{
        const Setting *web = setting_get(l->tree->main, "web"), *url = setting_get(web, "url");
        WebAccess *access = &l->config->web;
        access->listen = listen_read(l, web, "web");
        link_key_read(l, web, "key", &access->key);
        link_key_read(l, web, "old_key", &access->old_key);
        const char *fault = url ? page_fault(l, url->text) : NULL;
        if (fault)
                setting_error(l, url, "web.url %s", fault);
        access->url = setting_text(web, "url");
        while (text_ends(access->url, TEXT("/")))
                access->url.len--;
        user_header_read(l, web);
        access->checks_host = setting_flag(web, "check_host");
        certificate_read(l, web);
        trusted_proxy_read(l, web, "web", &access->proxy);
        listener_compare(l, access);
}

static void intake_listener_read(Loader *l)
{
        const Setting *intake = setting_get(l->tree->main, "intake");
        l->config->intake_listen = listen_read(l, intake, "intake");
        trusted_proxy_read(l, intake, "intake", &l->config->intake_proxy);
}

static void control_read(Loader *l)
{
        const Setting *control = setting_get(l->tree->main, "control"), *socket = setting_get(control, "socket");
        if (!socket)
                return;
        l->config->control_socket = loader_path(l, socket->text);
        l->config->control_group = setting_text(control, "group");
        size_t max = sizeof(((struct sockaddr_un *)NULL)->sun_path) - 1;
        if (l->config->control_socket.len > max)
                setting_error(l, socket, "control.socket is longer than %zu bytes", max);
}

static void causes_read(Loader *l)
{
        const Setting *outcomes = setting_get(l->tree->main, "outcomes");
        const Text *causes = setting_texts(l->arena, outcomes, "causes", &l->config->cause_count);
        l->config->causes = causes;
        for (size_t i = 0; i < l->config->cause_count; i++)
                for (size_t j = 0; j < i; j++)
                        if (text_equal(causes[i], causes[j]))
                                setting_error(l, setting_child(outcomes, "causes"), "outcomes.causes lists %s twice",
                                              quoted(l, causes[i]));
}

static int log_level_read(const Setting *log)
{
        static const char *const NAMES[] = { [LOG_ERR] = "error",
                                             [LOG_WARNING] = "warning",
                                             [LOG_NOTICE] = "notice",
                                             [LOG_INFO] = "info",
                                             [LOG_DEBUG] = "debug" };
        for (int priority = LOG_ERR; priority <= LOG_DEBUG; priority++)
                if (text_is(setting_text(log, "level"), NAMES[priority]))
                        return priority;
        return LOG_INFO;
}

void load_main(Loader *l)
{
        const Setting *zone = setting_get(l->tree->main, "time_zone"), *clock = setting_get(l->tree->main, "clock");
        const char *fault = NULL;
        kafka_read(l);
        store_read(l);
        member_read(l);
        backup_read(l);
        l->config->metrics_listen = listen_read(l, setting_get(l->tree->main, "metrics"), "metrics");
        web_read(l);
        intake_listener_read(l);
        control_read(l);
        l->config->clock = (DoubtLimits){ setting_span(clock, "step"), setting_span(clock, "hold") };
        l->config->log_level = log_level_read(setting_get(l->tree->main, "log"));
        l->config->logs_json = text_is(setting_text(setting_get(l->tree->main, "log"), "format"), "json");
        causes_read(l);
        const Zone *found = zone ? loader_zone(l, zone->text, &fault) : NULL;
        if (found)
                l->config->zone = l->zone = found;
        if (fault)
                setting_error(l, zone, "time_zone: %s", fault);
}
