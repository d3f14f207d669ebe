/* doctor.c - closedloopctl doctor: checks the whole installation, also while the daemon is down, and changes nothing.
 * Exits with 0 unless there is a fault: 78 for the configuration, 69 for anything else. */
#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/timex.h>
#include <sysexits.h>
#include <systemd/sd-bus.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/json.h"
#include "base/memory.h"
#include "base/notice.h"
#include "chat/slack_socket.h"
#include "classify/classify.h"
#include "commands/command.h"
#include "config/config.h"
#include "config/credential_directory.h"
#include "deliver/oauth.h"
#include "deliver/pages_probe.h"
#include "deliver/probe.h"
#include "doctor_certificate.h"
#include "files/file.h"
#include "platforms/poll_page.h"
#include "platforms/poll_period.h"
#include "intake/probe.h"
#include "intake/registry.h"
#include "mail/probe.h"
#include "control/peer.h"
#include "rehearsal/stories.h"
#include "rules/guest.h"
#include "rules/response.h"
#include "store/file.h"

#define UNIT_PATH "/org/freedesktop/systemd1/unit/closedloopd_2eservice"
#define UNIT "org.freedesktop.systemd1.Unit"
#define UNIT_SERVICE "org.freedesktop.systemd1.Service"

static const Span PATIENCE = { 5 * INT64_C(1000000) };
static const int64_t FREE_BYTES_MIN = INT64_C(256) << 20;

enum {
        GROUPS_MAX = 64
};

typedef enum Level {
        LEVEL_OK,
        LEVEL_NOTE, /* could not be looked at, or is as it is */
        LEVEL_WARNING,
        LEVEL_FAULT,
        LEVEL_MAX,
} Level;

typedef struct Doctor {
        Arena *arena;
        JsonWriter json;
        int counts[LEVEL_MAX];
        int exit;
        Config *config;
        const struct passwd *user; /* the service's; NULL: there is none, or it is ours */
        gid_t groups[GROUPS_MAX];
        int group_count;
        sd_bus *bus; /* to systemd; NULL: it does not run here */
        const char *socket;
        bool lacks_secrets; /* only root may read them */
        Text installation;  /* of the running daemon; absent: none has answered */
} Doctor;

/* advice: NULL: there is nothing to do. */
static void PRINTF_LIKE(5, 6)
        find(Doctor *d, Level level, const char *what, const char *advice, const char *format, ...)
{
        static const char *const names[LEVEL_MAX] = { "ok", "note", "warning", "fault" };
        va_list args;
        va_start(args, format);
        Text words = arena_textv(d->arena, format, args);
        va_end(args);
        d->counts[level]++;
        if (level == LEVEL_FAULT && d->exit != EX_CONFIG)
                d->exit = strcmp(what, "configuration") == 0 ? EX_CONFIG : EX_UNAVAILABLE;
        json_open(&d->json, '{');
        json_members(&d->json, J_WORD("check", what), J_WORD("level", names[level]), J_TEXT("words", words));
        if (advice)
                json_field_text(&d->json, "advice", text_from(advice));
        json_close(&d->json, '}');
}

/* This user may see less than the service does. */
static bool is_unprivileged(const Doctor *d)
{
        return d->user && geteuid() != 0 && geteuid() != d->user->pw_uid;
}

static void root_note(Doctor *d, const char *check, const char *what)
{
        find(d, LEVEL_NOTE, check, "Run sudo closedloopctl doctor.", "not checked without root: %s", what);
}

/* ---- what systemd knows of the unit ----------------------------------------------------------------------------- */

/* A flag ('b') or a size ('t'). */
static bool unit_number(const Doctor *d, const char *interface, const char *name, char type, void *ret)
{
        return d->bus && sd_bus_get_property_trivial(d->bus, "org.freedesktop.systemd1", UNIT_PATH, interface, name,
                                                     NULL, type, ret) >= 0;
}

static bool unit_text(const Doctor *d, const char *interface, const char *name, Text *ret)
{
        char *words = NULL;
        if (!d->bus || sd_bus_get_property_string(d->bus, "org.freedesktop.systemd1", UNIT_PATH, interface, name, NULL,
                                                  &words) < 0)
                return false;
        *ret = arena_text(d->arena, text_from(words));
        free(words);
        return true;
}

/* As the unit gives them to the service: its folder is open to the group of Group=, of which the user is no member. */
static void groups_find(Doctor *d)
{
        Text name = TEXT("");
        char **more = NULL;
        if (unit_text(d, UNIT_SERVICE, "Group", &name))
                (void)sd_bus_get_property_strv(d->bus, "org.freedesktop.systemd1", UNIT_PATH, UNIT_SERVICE,
                                               "SupplementaryGroups", NULL, &more);
        const struct group *group = getgrnam(name.len > 0 ? name.data : PEER_GROUP);
        d->group_count = GROUPS_MAX / 2;
        if (getgrouplist(SERVICE_USER, group ? group->gr_gid : d->user->pw_gid, d->groups, &d->group_count) < 0)
                d->group_count = GROUPS_MAX / 2;
        for (size_t i = 0; more && more[i]; i++) {
                group = getgrnam(more[i]);
                if (group && d->group_count < GROUPS_MAX)
                        d->groups[d->group_count++] = group->gr_gid;
                free(more[i]);
        }
        free(more);
}

/* ---- configuration and files ------------------------------------------------------------------------------------ */

/* Secrets that systemd hands over are looked for where it takes them from. */
static void credentials_place(Doctor *d, const char *path)
{
        const char *slash = strrchr(path, '/');
        int len = slash ? (int)(slash - path) : 1;
        Text folder = arena_textf(d->arena, "%.*s/credentials", len, slash ? path : ".");
        (void)setenv("CREDENTIALS_DIRECTORY", folder.data, 0);
}

static bool configuration_look(Doctor *d, const char *path)
{
        CLEANUP(report_freep) Report *report = report_new();
        credentials_place(d, path);
        if (access(path, R_OK) < 0) {
                const char *advice = errno == EACCES
                                             ? "Run this as root."
                                             : "Create one with closedloopctl init, or pass another file with -c.";
                find(d, LEVEL_FAULT, "configuration", advice, "could not read \"%s\": %s", path, strerror(errno));
                return false;
        }
        int r = config_load(path, clock_wall(), report, &d->config);
        d->lacks_secrets = r < 0 && is_unprivileged(d);
        if (d->lacks_secrets) {
                (void)report_free(report);
                report = report_new();
                r = config_load_trial(path, clock_wall(), report, &d->config);
        }
        Buffer b = buffer_in(d->arena);
        report_write(report, &b);
        Text words = text_trim(buffer_text(&b));
        if (r >= 0 && intake_check(&d->config->kafka, d->arena, &words) < 0)
                r = -EINVAL;
        if (r < 0)
                find(d, LEVEL_FAULT, "configuration", "Fix the errors above, then check with closedloopd -t.", TEXT_F,
                     TEXT_ARG(words));
        else if (report->count > 0)
                find(d, LEVEL_WARNING, "configuration", "The configuration is usable, but review the warnings above.",
                     TEXT_F, TEXT_ARG(words));
        else
                find(d, LEVEL_OK, "configuration", NULL, "\"%s\" is valid", path);
        return r >= 0;
}

static void stories_look(Doctor *d)
{
        const StoryResults stories = stories_play(d->config->path.data, d->arena);
        if (stories.refusal.data)
                find(d, LEVEL_WARNING, "stories",
                     "Reloads are rejected unless these tests were already failing when the daemon started.", TEXT_F,
                     TEXT_ARG(text_trim(stories.refusal)));
        else if (stories.passed > 0)
                find(d, LEVEL_OK, "stories", NULL, "%zu passed", stories.passed);
}

static bool user_can(const Doctor *d, const struct stat *st, mode_t bits)
{
        if (!d->user)
                return true;
        bool is_member = false;
        for (int i = 0; i < d->group_count; i++)
                is_member = is_member || d->groups[i] == st->st_gid;
        mode_t shift = st->st_uid == d->user->pw_uid ? 6 : is_member ? 3 : 0;
        return (st->st_mode >> shift & bits) == bits;
}

static void secret_look(Doctor *d, const Secret *secret, size_t *good)
{
        struct stat st;
        Text path =
                secret->name.len > 0 && secret->name.data[0] == '/'
                        ? secret->name
                        : arena_textf(d->arena, TEXT_F "/" TEXT_F, TEXT_ARG(d->config->folder), TEXT_ARG(secret->name));
        if (secret->kind == SECRET_FILE && stat(arena_text(d->arena, path).data, &st) == 0 && !user_can(d, &st, 4))
                find(d, LEVEL_FAULT, "secrets", "chown " SERVICE_USER " FILE && chmod 0400 FILE",
                     "\"" TEXT_F "\" cannot be read by the user " SERVICE_USER, TEXT_ARG(path));
        else
                (*good)++;
}

static void secrets_look(Doctor *d)
{
        size_t good = 0;
        int faults = d->counts[LEVEL_FAULT];
        for (size_t i = 0; i < d->config->secret_count; i++)
                secret_look(d, &d->config->secrets[i], &good);
        const Text unloadable = credential_directory_fault(d->config->folder, d->arena);
        if (unloadable.data)
                find(d, LEVEL_FAULT, "secrets", "Rename or remove the file, or the service will not start again.", TEXT_F,
                     TEXT_ARG(unloadable));
        if (d->lacks_secrets)
                root_note(d, "secrets", "the secrets and the logins to Kafka, PostgreSQL, the survey platforms, the "
                                        "channels and the inbox");
        else if (faults == d->counts[LEVEL_FAULT])
                find(d, LEVEL_OK, "secrets", NULL, "%zu found, all readable by the service", good);
}

static void folder_look(Doctor *d)
{
        struct stat st;
        struct statvfs mount;
        Text path = arena_text(d->arena, d->config->folder);
        if (stat(path.data, &st) < 0)
                return;
        const bool is_read_only = statvfs(path.data, &mount) == 0 && (mount.f_flag & ST_RDONLY);
        if ((st.st_mode & 0002) && !is_read_only) /* the mode of a ConfigMap's directory is 2777 */
                find(d, LEVEL_FAULT, "permissions",
                     "Any local user could redirect customer data. Run chmod o-w on the directory and its contents.",
                     "\"%s\" is world-writable", path.data);
        else if (!user_can(d, &st, 5))
                find(d, LEVEL_FAULT, "permissions",
                     "systemd-tmpfiles --create closedloop.conf grants access to the service's group, "
                     "closedloop-admin.",
                     "the user " SERVICE_USER " cannot read \"%s\"", path.data);
        else
                find(d, LEVEL_OK, "permissions", NULL, "\"%s\" is %s", path.data,
                     is_read_only ? "mounted read-only" : "not world-writable");
}

/* ---- store, clock, unit ----------------------------------------------------------------------------------------- */

static void space_look(Doctor *d, const char *folder)
{
        struct statvfs disk;
        if (statvfs(folder, &disk) < 0)
                return;
        int64_t bytes = (int64_t)(disk.f_bavail * disk.f_frsize);
        bool is_low = bytes < FREE_BYTES_MIN + 2 * d->config->ballast_bytes;
        find(d, is_low ? LEVEL_WARNING : LEVEL_OK, "disk",
             is_low ? "Consuming stops when the disk is full. Free some space, or move store.sqlite to another disk."
                    : NULL,
             "%lld MiB free in \"%s\"", (long long)(bytes >> 20), folder);
}

static void store_file_look(Doctor *d, const char *path)
{
        Text words;
        struct stat st;
        uid_t user = d->user ? d->user->pw_uid : stat(path, &st) == 0 ? st.st_uid : geteuid();
        int r = store_look(path, user, d->arena, &words);
        const int verified = r > 0 ? store_verify_stopped(path, d->arena, &words) : 0;
        if (verified < 0)
                r = verified;
        if (r < 0)
                find(d, LEVEL_FAULT, "store",
                     r == -EUCLEAN ? "Stop the service, run closedloopd --restore BACKUP, and start it again. The "
                                     "corrupt file is kept in the same directory."
                                   : "The service cannot run until this is fixed.",
                     TEXT_F, TEXT_ARG(words));
        else
                find(d, LEVEL_OK, "store", NULL, "\"%s\" %s", path,
                     verified > 0 ? "is writable and passed the integrity check"
                     : r > 0      ? "exists and is writable"
                                  : "will be created at the first start");
}

static void postgresql_look(Doctor *d)
{
        const PostgresAccess *access = &d->config->postgresql;
        Text words;
        int r = store_look_shared(access->conninfo.data, access->password.value.data, d->arena, &words);
        if (r < 0)
                find(d, LEVEL_FAULT, "store", "The service cannot run until this is fixed.", TEXT_F, TEXT_ARG(words));
        else
                find(d, LEVEL_OK, "store", NULL, "PostgreSQL is reachable%s",
                     r > 0 ? ", and the schema is up to date"
                           : "; the schema will be created or upgraded at the next start");
}

static void store_place_look(Doctor *d)
{
        struct stat st;
        const char *path = arena_text(d->arena, d->config->sqlite_path).data, *slash = strrchr(path, '/');
        const char *folder =
                slash && slash > path ? arena_text(d->arena, (Text){ path, (size_t)(slash - path) }).data : "/";
        if (is_unprivileged(d) && (d->config->postgresql.conninfo.data ? d->lacks_secrets : access(path, R_OK) < 0)) {
                root_note(d, "store", "the database");
                return;
        }
        if (stat(folder, &st) < 0) {
                find(d, LEVEL_FAULT, "store",
                     "The unit's StateDirectory= creates /var/lib/closedloop. Create any other directory yourself, "
                     "owned by the user " SERVICE_USER ".",
                     "could not access \"%s\": %s", folder, strerror(errno));
                return;
        }
        if (!user_can(d, &st, 7) || (d->user && stat(path, &st) == 0 && !user_can(d, &st, 6)))
                find(d, LEVEL_FAULT, "store", "Run chown -R " SERVICE_USER ": on its directory.",
                     "the user " SERVICE_USER " cannot write to \"%s\"", path);
        else if (d->config->postgresql.conninfo.data)
                postgresql_look(d);
        else
                store_file_look(d, path);
        if (!d->config->postgresql.conninfo.data)
                space_look(d, folder);
}

/* The unit's sandbox keeps the service from asking the kernel; then it goes by systemd-timesyncd. */
static bool unit_sees_clock(const Doctor *d)
{
        int is_kept_out = 0;
        (void)unit_number(d, UNIT_SERVICE, "ProtectClock", 'b', &is_kept_out);
        return !is_kept_out || clock_is_kept_by_timesyncd();
}

static void clock_look(Doctor *d)
{
        struct timex state = { 0 };
        if (adjtimex(&state) < 0 && !clock_is_kept_by_timesyncd())
                find(d, LEVEL_NOTE, "clock", NULL, "could not get the synchronisation status from the kernel");
        else if (state.status & STA_UNSYNC)
                find(d, LEVEL_WARNING, "clock",
                     "Deadlines and escalations depend on the clock. Run timedatectl set-ntp true, or check chrony or "
                     "ntpd.",
                     "not synchronised");
        else if (!unit_sees_clock(d))
                find(d, LEVEL_WARNING, "clock",
                     "The unit only lets the service query systemd-timesyncd. With chrony or ntpd, run systemctl edit "
                     "closedloopd and add under [Service] the two lines ProtectClock=no and "
                     "SystemCallFilter=adjtimex clock_adjtime; then restart the service.",
                     "synchronised, but the sandbox hides that from the service");
        else
                find(d, LEVEL_OK, "clock", NULL, "synchronised");
}

static void unit_look(Doctor *d)
{
        int is_confined = 0, needs_reload = 0;
        Text state = TEXT(""), system = TEXT("");
        if (!unit_text(d, UNIT, "LoadState", &state))
                find(d, LEVEL_NOTE, "unit", NULL, "not checked: systemd is not running");
        else if (!text_is(state, "loaded"))
                find(d, LEVEL_WARNING, "unit", "Install the package or run make install, then run systemctl "
                                               "daemon-reload.",
                     "closedloopd.service: " TEXT_F, TEXT_ARG(state));
        else if (!unit_number(d, UNIT_SERVICE, "NoNewPrivileges", 'b', &is_confined) ||
                 !unit_number(d, UNIT, "NeedDaemonReload", 'b', &needs_reload) ||
                 !unit_text(d, UNIT_SERVICE, "ProtectSystem", &system))
                find(d, LEVEL_NOTE, "unit", NULL, "could not get the sandbox settings from systemd");
        else if (needs_reload)
                find(d, LEVEL_WARNING, "unit", "Run systemctl daemon-reload.",
                     "the unit file has changed since systemd read it");
        else if (!is_confined || !text_is(system, "strict"))
                find(d, LEVEL_WARNING, "unit",
                     "Check for a drop-in that overrides it with systemctl cat closedloopd and systemd-analyze "
                     "security closedloopd.",
                     "sandboxing is weakened or disabled");
        else
                find(d, LEVEL_OK, "unit", NULL, "loaded and sandboxed");
}

/* The unit's; where there is none, this command has the container's limit as well as the service. */
static void memory_look(Doctor *d)
{
        uint64_t most = UINT64_MAX, high = UINT64_MAX;
        (void)unit_number(d, UNIT_SERVICE, "MemoryMax", 't', &most);
        (void)unit_number(d, UNIT_SERVICE, "MemoryHigh", 't', &high);
        int64_t limit = (int64_t)MIN_OF((uint64_t)memory_limit(), MIN_OF(most, high));
        bool is_little = limit < MEMORY_ENOUGH;
        find(d, is_little ? LEVEL_WARNING : LEVEL_OK, "memory",
             is_little ? notice_row(NOTICE_MEMORY_LITTLE)->cure : NULL, "the memory limit is %lld MiB; %lld MiB is "
                                                                        "enough",
             (long long)(limit >> 20), (long long)(MEMORY_ENOUGH >> 20));
}

/* ---- Kafka, channels, libraries, the daemon --------------------------------------------------------------------- */

/* A topic that is not there, by what it is for. */
static NoticeId missing_notice(const KafkaConfig *kafka, Text topic)
{
        return text_equal(topic, kafka->dead_letters) ? NOTICE_DEAD_LETTERS_WAIT
               : text_equal(topic, kafka->events)     ? NOTICE_EVENTS_WAIT
                                                      : KAFKA_HEALTHS[KAFKA_NO_TOPIC].notice;
}

static void topic_say(Doctor *d, Text topic, const KafkaFinding *f)
{
        if (f->health == KAFKA_OK) {
                find(d, LEVEL_OK, "kafka", NULL, "topic \"" TEXT_F "\" exists, with %d partition%s", TEXT_ARG(topic),
                     f->partitions, f->partitions == 1 ? "" : "s");
                return;
        }
        const NoticeRow *row = notice_row(KAFKA_HEALTHS[f->health].notice);
        NoticeId missing = missing_notice(&d->config->kafka, topic);
        find(d, LEVEL_FAULT, "kafka", f->health == KAFKA_NO_TOPIC ? notice_row(missing)->cure : row->cure,
             "%s: topic \"" TEXT_F "\": " TEXT_F, row->subject, TEXT_ARG(topic), TEXT_ARG(f->words));
}

/* The provider may replace a refresh token at each use, which would lock the daemon out. True: skip the check. */
static bool spares_refresh_token(Doctor *d, const char *check, const OAuthClient *client)
{
        if (!client || client->grant != OAUTH_REFRESH_TOKEN)
                return false;
        find(d, LEVEL_NOTE, check,
             "With the daemon running, closedloopctl status and notify test show whether it can log in.",
             "not checked: the refresh token of OAuth client \"" TEXT_F "\" may be valid only once", TEXT_ARG(client->name));
        return true;
}

static void registry_look(Doctor *d, const RegistryConfig *registry)
{
        Text error;
        if (registry_probe(registry, d->arena, &error) < 0)
                find(d, LEVEL_FAULT, "registry", notice_row(NOTICE_SCHEMA_REGISTRY)->cure, TEXT_F, TEXT_ARG(error));
        else
                find(d, LEVEL_OK, "registry", NULL, "Schema Registry " TEXT_F " accepts our requests",
                     TEXT_ARG(registry->url));
}

/* Only a write would show it, and doctor changes nothing. */
static void write_permission_note(Doctor *d, Text topic)
{
        find(d, LEVEL_NOTE, "kafka",
             "If the brokers have ACLs, check with kafka-acls.sh --list --topic NAME that this user has Write.",
             "not checked: permission to write to topic \"" TEXT_F "\"", TEXT_ARG(topic));
}

static void kafka_look(Doctor *d)
{
        const Text written[] = { d->config->kafka.dead_letters, d->config->kafka.events };
        size_t count = d->config->source_count, all;
        Text *topics = arena_array(d->arena, Text, count + 1 + COUNT_OF(written));
        KafkaFinding *findings = arena_array(d->arena, KafkaFinding, count + 1 + COUNT_OF(written));
        for (size_t i = 0; i < count; i++)
                topics[i] = d->config->sources[i].topic;
        if (d->config->acts)
                topics[count++] = d->config->acts->topic;
        all = count;
        for (size_t i = 0; i < COUNT_OF(written); i++)
                if (written[i].data)
                        topics[all++] = written[i];
        if (spares_refresh_token(d, "kafka", d->config->kafka.oauth))
                return;
        intake_probe(&d->config->kafka, topics, all, PATIENCE, d->arena, findings);
        bool is_reached = all == 0 || findings[0].health == KAFKA_OK || findings[0].health == KAFKA_NO_TOPIC ||
                          findings[0].health == KAFKA_ACL;
        for (size_t i = 0; i < (is_reached ? all : 1); i++)
                topic_say(d, topics[i], &findings[i]);
        for (size_t i = 0; i < all; i++) {
                const Source *source = i < d->config->source_count ? &d->config->sources[i] : NULL;
                const bool is_written = source ? source->webhook || source->poll || source == d->config->drill.source : i >= count;
                if (is_written && findings[i].health == KAFKA_OK)
                        write_permission_note(d, topics[i]);
        }
        if (d->config->kafka.registry && !spares_refresh_token(d, "registry", d->config->kafka.registry->oauth))
                registry_look(d, d->config->kafka.registry);
}

typedef struct ItemCounts {
        size_t ignored, scored, identified, anonymous, reachable;
} ItemCounts;

static bool has_score(Response *r)
{
        for (const FieldPlace *field = r->source->places; field < r->source->places + r->source->place_count; field++)
                if (response_value(r, field->field)->type == VALUE_NUMBER)
                        return true;
        return false;
}

static ItemCounts items_count(Doctor *d, const Source *source, const JsonValue *items)
{
        const Place place = { .topic = source->topic, .record_time = clock_wall() };
        ItemCounts counts = { 0 };
        for (JsonWalk item = json_walk(items); json_next(&item);) {
                Response r;
                if (response_read(source, &d->config->fields, item.value, &place, d->arena, &r))
                        continue;
                if (response_is_ignored(&r)) {
                        counts.ignored++;
                        continue;
                }
                counts.scored += has_score(&r);
                counts.identified += response_text(&r, FIELD_CUSTOMER).data != NULL;
                counts.anonymous += response_is_anonymous(&r);
                counts.reachable += response_text(&r, FIELD_PHONE).data || response_text(&r, FIELD_EMAIL).data;
        }
        return counts;
}

/* Missing contact details are no fault: a rep can look the customer up by ID. */
static void poll_items_look(Doctor *d, const Source *source, const PollPage *page, WallTime since)
{
        const ItemCounts n = items_count(d, source, page->items);
        const size_t count = json_count(page->items);
        char digits[ISO8601_BYTES];
        Buffer b = buffer_in(d->arena);
        buffer_putf(&b, "source \"%s\": the first page since %s has %zu item%s", source->name.data,
                    wall_format(since, digits).data, count, count == 1 ? "" : "s");
        if (count > 0)
                buffer_putf(&b, " (%zu with a score, %zu with a customer ID, %zu with a phone number or email address, "
                                "%zu ignored)", n.scored, n.identified, n.reachable, n.ignored);
        if (page->next_url.data)
                buffer_put_literal(&b, ", and another page follows");
        const char *summary = buffer_text(&b).data;
        if (count > 0 && n.scored == 0 && !source->is_of_churn)
                find(d, LEVEL_WARNING, "poll", "Compare the source's fields with one item, using closedloopctl map test.",
                     "%s; no item of the first page has a readable ID and score", summary);
        else if (count > 0 && n.anonymous + n.ignored == count && !source->is_confidential)
                find(d, LEVEL_WARNING, "poll",
                     "Pass a customer ID or email address to the survey, and map it as the source's field customer.",
                     "%s; without a customer ID, none of them can trigger an alert", summary);
        else
                find(d, LEVEL_OK, "poll", NULL, "%s", summary);
}

/* One request, because it counts against the platform's quota. */
static void poll_look(Doctor *d, const Source *source)
{
        if (!source->poll || spares_refresh_token(d, "poll", source->poll->http.oauth))
                return;
        const WallTime since = poll_since(source, poll_first_cursor(source, clock_wall()));
        const Text url = source_poll_url(source->poll, since, d->arena);
        const PollPage page = poll_page_fetch(&(PollRequest){ source->poll, url, url, memory_available() }, d->arena);
        const Text error = page.error.data ? page.error : page.paging_error;
        if (error.data)
                find(d, LEVEL_FAULT, "poll", notice_row(NOTICE_POLL_FAILED)->cure, "source \"%s\": " TEXT_F,
                     source->name.data, TEXT_ARG(error));
        else
                poll_items_look(d, source, &page, since);
}

static void diagnosis_say(Doctor *d, const char *check, Diagnosis diagnosis)
{
        Level level = diagnosis.is_fault ? LEVEL_FAULT : diagnosis.advice ? LEVEL_WARNING : LEVEL_OK;
        find(d, level, check, diagnosis.advice, TEXT_F, TEXT_ARG(diagnosis.finding));
}

static void channels_look(Doctor *d)
{
        const Config *config = d->config;
        for (size_t i = 0; i < config->oauth_client_count; i++) {
                const OAuthClient *client = &config->oauth_clients[i];
                const char *check = arena_textf(d->arena, "oauth \"" TEXT_F "\"", TEXT_ARG(client->name)).data;
                if (!spares_refresh_token(d, check, client))
                        diagnosis_say(d, check, oauth_probe(client, d->arena));
        }
        for (const Channel *channel = config->channels; channel < config->channels + config->channel_count; channel++) {
                const char *check = arena_textf(d->arena, "channel \"" TEXT_F "\"", TEXT_ARG(channel->name)).data;
                if (!spares_refresh_token(d, check, channel->oauth))
                        diagnosis_say(d, check, channel_probe(channel, d->arena));
        }
}

static void login_look(Doctor *d)
{
        const Config *config = d->config;
        const WebAccess *web = &config->web;
        if (!web->user_header.data)
                return;
        diagnosis_say(d, "web.url", login_probe(web->url, web->user_header, config->proxy, d->arena));
        if (config->customers.url.data && !text_equal(config->customers.url, web->url))
                diagnosis_say(d, "customer_messages.url",
                              login_probe(config->customers.url, web->user_header, config->proxy, d->arena));
}

static void inbox_look(Doctor *d)
{
        NoticeId notice;
        Text detail;
        if (!inbox_is_polled(&d->config->inbox) || spares_refresh_token(d, "inbox", d->config->inbox.oauth))
                return;
        if (inbox_probe(d->config, d->arena, &notice, &detail))
                find(d, LEVEL_OK, "inbox", NULL, "logged in and opened the folder; no message was changed");
        else
                find(d, LEVEL_FAULT, "inbox", notice_row(notice)->cure, "%s: " TEXT_F, notice_row(notice)->subject,
                     TEXT_ARG(detail));
}

static void socket_mode_look(Doctor *d)
{
        for (size_t i = 0; i < d->config->channel_count; i++) {
                const Channel *channel = &d->config->channels[i];
                Text error;
                if (channel->app_token.value.len == 0)
                        continue;
                const char *name = arena_textf(d->arena, "channel \"" TEXT_F "\"", TEXT_ARG(channel->name)).data;
                if (slack_socket_probe(channel, d->arena, &error))
                        find(d, LEVEL_OK, name, NULL, "connected in Socket Mode");
                else
                        find(d, LEVEL_FAULT, name, "Check app_token, and that the proxy allows WebSockets to Slack.",
                             "Socket Mode: " TEXT_F, TEXT_ARG(error));
        }
}

/* Faults of library versions that matter here; what is worked around in any version is not named. */
static void libraries_look(Doctor *d)
{
        int major = 0, minor = 0;
        Text kafka = intake_library(d->arena);
        bool is_kerberos = false;
        for (size_t i = 0; i < d->config->kafka.property_count; i++) {
                Text property = d->config->kafka.properties[i];
                is_kerberos |= text_starts(property, TEXT("sasl.mechanism")) &&
                               memmem(property.data, property.len, "GSSAPI", 6) != NULL;
        }
        (void)sscanf(kafka.data, "librdkafka %d.%d", &major, &minor);
        bool is_old = is_kerberos && (major < 2 || (major == 2 && minor < 11));
        find(d, is_old ? LEVEL_WARNING : LEVEL_OK, "libraries",
             is_old ? "Before version 2.11, librdkafka cannot log in to Kafka 4.0.0 with Kerberos. Kafka 4.0.1 and "
                      "later are not affected."
                    : NULL,
             TEXT_F "; " TEXT_F "; " TEXT_F, TEXT_ARG(kafka), TEXT_ARG(store_library(d->arena)),
             TEXT_ARG(channel_library(d->arena)));
}

static void daemon_look(Doctor *d)
{
        Text socket = d->socket ? text_from(d->socket) : d->config ? d->config->control_socket : TEXT(PEER_SOCKET);
        Text answer = TEXT_NONE;
        const JsonValue *root;
        int fd = peer_connect(arena_text(d->arena, socket).data);
        int r = fd < 0 ? fd : peer_ask(arena_text(d->arena, socket).data, fd, TEXT("{\"args\":[\"status\"]}\n"), d->arena, &answer);
        if (fd >= 0)
                (void)close(fd);
        if (r < 0 || json_read_in(d->arena, answer, &root) != JSON_FAULT_NONE) {
                find(d, r == -ETIMEDOUT ? LEVEL_FAULT : LEVEL_WARNING, "daemon", "Check systemctl status "
                                                                                 "closedloopd and journalctl -u "
                                                                                 "closedloopd -x -n 50.",
                     "not responding on \"" TEXT_F "\": %s", TEXT_ARG(socket), strerror(r < 0 ? -r : EPROTO));
                return;
        }
        const JsonValue *status = json_get(root, TEXT("data"));
        int64_t code = 0;
        d->installation = json_text(json_get(status, TEXT("installation")));
        if (json_integer(json_get(root, TEXT("exit")), &code) && code == EX_NOPERM)
                find(d, LEVEL_NOTE, "daemon", NULL, "running, but not checked: " TEXT_F,
                     TEXT_ARG(json_text(json_get(root, TEXT("reason")))));
        else if (!json_get(status, TEXT("well")))
                find(d, LEVEL_FAULT, "daemon", "closedloopctl status shows the error.",
                     "running, but it rejected the status request");
        else if (json_is_true(json_get(status, TEXT("well"))))
                find(d, LEVEL_OK, "daemon", NULL, "running and healthy");
        for (JsonWalk key = json_walk(json_get(status, TEXT("restart_needed"))); json_next(&key);)
                find(d, LEVEL_WARNING, "daemon", notice_row(NOTICE_RESTART_NEEDED)->cure,
                     "a restart is needed to apply " TEXT_F, TEXT_ARG(json_text(key.value)));
        for (JsonWalk problem = json_walk(json_get(status, TEXT("troubles"))); json_next(&problem);) {
                Text what = json_text(json_get(problem.value, TEXT("what"))),
                     detail = json_text(json_get(problem.value, TEXT("words")));
                find(d, LEVEL_FAULT, "daemon", "closedloopctl status shows the cause and what to do.", TEXT_F,
                     TEXT_ARG(detail.len > 0 ? arena_join(d->arena, what, TEXT(": "), detail) : what));
        }
}

static void certificate_look(Doctor *d)
{
        Diagnosis *faults;
        const size_t count = self_signed_faults_find(d->config, d->arena, &faults);
        for (size_t i = 0; i < count; i++)
                diagnosis_say(d, "certificate", faults[i]);
}

static void pages_look(Doctor *d)
{
        const Text url = d->config->web.url;
        const bool is_self_signed = url_has_self_signed_certificate(d->config, url, d->arena);
        const Text ca_file = is_self_signed ? d->config->web.certificate.path : TEXT_NONE;
        if (url.data && d->installation.len == 0)
                find(d, LEVEL_NOTE, "pages", NULL, "web.url was not checked because the daemon's status is "
                                                   "unavailable");
        else if (url.data)
                diagnosis_say(d, "pages", pages_probe(url, d->installation, d->config->proxy, ca_file, d->arena));
}

/* ---- all of it -------------------------------------------------------------------------------------------------- */

/* A pod's configuration has a "..data" link, and all its processes have the user ID that the cluster chose. */
static void user_find(Doctor *d, const char *path)
{
        const char *slash = strrchr(path, '/');
        const Text link = arena_textf(d->arena, "%.*s..data", slash ? (int)(slash - path) + 1 : 0, path);
        if (geteuid() != 0 && access(link.data, F_OK) == 0)
                return;
        d->user = getpwnam(SERVICE_USER);
        if (!d->user)
                find(d, LEVEL_NOTE, "user", "Run systemd-sysusers to create the user.",
                     "there is no user " SERVICE_USER ", so its access to the files was not checked");
        else
                groups_find(d);
}

static void all_look(Doctor *d, const char *path)
{
        user_find(d, path);
        bool is_good = configuration_look(d, path);
        if (is_good) {
                stories_look(d);
                folder_look(d);
                secrets_look(d);
                store_place_look(d);
        }
        clock_look(d);
        unit_look(d);
        memory_look(d);
        if (is_good && !d->lacks_secrets) {
                libraries_look(d);
                kafka_look(d);
                for (size_t i = 0; i < d->config->source_count; i++)
                        poll_look(d, &d->config->sources[i]);
                channels_look(d);
                socket_mode_look(d);
                inbox_look(d);
                login_look(d);
                certificate_look(d);
        }
        daemon_look(d);
        if (is_good && !d->lacks_secrets)
                pages_look(d);
}

void command_doctor(Request *q, const DoctorArgs *a, const ClientOptions *options)
{
        const char *path =
                a->config.data ? config_main_path(a->config.data, q->arena).data : "/etc/closedloop/closedloopd.conf";
        Doctor d = { .arena = q->arena, .socket = options->socket };
        (void)sd_bus_open_system(&d.bus);
        d.json = q->json;
        json_open(&d.json, '{');
        json_field_open(&d.json, "findings", '[');
        all_look(&d, path);
        oauth_shutdown();
        if (d.config)
                request_names_add(q, &d.config->roster);
        json_close(&d.json, ']');
        json_members(&d.json, J_BOOL("good", d.counts[LEVEL_FAULT] == 0), J_INTEGER("faults", d.counts[LEVEL_FAULT]),
                     J_INTEGER("warnings", d.counts[LEVEL_WARNING]));
        json_close(&d.json, '}');
        (void)config_unref(d.config);
        (void)sd_bus_flush_close_unref(d.bus);
        q->error = (RequestError)d.exit;
}
