/* Secrets: where they are is written in the configuration, what they are is read here and goes nowhere else. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/encoding.h"
#include "config/credential_directory.h"
#include "config/loader.h"
#include "files/file.h"

enum {
        SECRET_BYTES_MAX = 65536
};

#define fail(l, where, ...) (setting_error(l, (where), __VA_ARGS__), false)

/* Where the administrator stores a credential. */
static Text credential_original(const Loader *l, Text name)
{
        return loader_path(l, arena_join(l->scratch, TEXT("credentials/"), name));
}

static bool is_absent(const char *path)
{
        return access(path, F_OK) < 0 && (errno == ENOENT || errno == ENOTDIR);
}

static WallTime file_time(struct timespec t)
{
        return (WallTime){ t.tv_sec * SPAN_SECOND.us + t.tv_nsec / 1000 };
}

static void copy_note(Loader *l, Text name, const struct stat *copy)
{
        Config *c = l->config;
        for (size_t i = 0; i < c->copy_count; i++)
                if (text_equal(c->copies[i].name, name))
                        return;
        c->copies = arena_grow(l->arena, c->copies, c->copy_count, &c->copy_capacity, sizeof(CredentialCopy));
        c->copies[c->copy_count++] = (CredentialCopy){
                .name = arena_text(l->arena, name),
                .original = arena_text(l->arena, credential_original(l, name)),
                .copied_at = file_time(copy->st_mtim),
        };
}

/* It compares the status change time, which also a rename sets. If the file is missing, or the service may not enter the
 * directory, the directory's own time decides. */
bool credential_copy_is_stale(const CredentialCopy *copy)
{
        struct stat link, file;
        if (lstat(copy->original.data, &link) == 0 && stat(copy->original.data, &file) == 0)
                return wall_before(copy->copied_at, wall_later(file_time(link.st_ctim), file_time(file.st_ctim)));
        CLEANUP(arena_freep) Arena *scratch = arena_new(1024);
        const Text folder = arena_text(scratch, text_cut(copy->original, copy->original.len - copy->name.len));
        return stat(folder.data, &file) == 0 && wall_before(copy->copied_at, file_time(file.st_ctim));
}

static bool credential_name_check(Loader *l, const Setting *where, Text name, const char *what)
{
        if (memchr(name.data, '/', name.len) || text_starts(name, TEXT(".")))
                return fail(l, where, "%s is not a valid file name", what);

        /* A daemon that is starting has got past systemd, or does not run under it. It reports a problem instead. */
        const char *fault = l->purpose.is_start ? NULL : credential_name_fault(name);
        if (fault)
                return fail(l, where, "%s: %s. Rename the file, or the service will not start again", what, fault);
        return true;
}

/* systemd would pass this root-only file to the service at its next start. */
static void restart_key_note(Loader *l, Text name)
{
        Report *report = l->report;
        const Text key = arena_join(l->scratch, TEXT("credentials/"), name);
        for (Text rest = report->restart_keys, noted; rest.len > 0 && text_split(&rest, ',', &noted);)
                if (text_equal(text_trim(noted), key))
                        return;
        report->restart_keys = report->restart_keys.data ? arena_join(l->scratch, report->restart_keys, TEXT(", "), key) : key;
}

/* Where the credential is read, or NULL after reporting. systemd never refreshes its copies, so a readable original comes first. */
static const char *credential_path(Loader *l, const Setting *where, Text name, const char *what)
{
        const char *folder = getenv("CREDENTIALS_DIRECTORY");
        if (!credential_name_check(l, where, name, what))
                return NULL;
        if (!folder) {
                setting_error(l, where,
                              "%s could not be read because $CREDENTIALS_DIRECTORY is not set. Set it to the "
                              "directory that contains the secrets, or use LoadCredential= under systemd",
                              what);
                return NULL;
        }
        const char *path = arena_textf(l->scratch, "%s/" TEXT_F, folder, TEXT_ARG(name)).data;
        if (!is_absent(path))
                return path;
        const char *original = credential_original(l, name).data;
        if (access(original, R_OK) == 0)
                return original;
        const char *prefixed = arena_textf(l->scratch, "%s/" CREDENTIAL_PREFIX TEXT_F, folder, TEXT_ARG(name)).data;
        struct stat copy;
        if (stat(prefixed, &copy) == 0) {
                copy_note(l, name, &copy);
                return prefixed;
        }
        if (!process_is_in_container() && access(original, F_OK) == 0)
                restart_key_note(l, name);
        return process_is_in_container() && !is_absent(original) ? original : path;
}

static const char *read_hint(const Loader *l, const char *path, const Secret *secret, int error)
{
        if (error == -EACCES && process_is_in_container())
                return arena_textf(l->scratch, "; the container's user %u must be able to read the file and enter its directory",
                                   (unsigned)geteuid()).data;
        const Text original = credential_original(l, secret->name);
        if (secret->kind != SECRET_CREDENTIAL || error != -ENOENT || text_is(original, path))
                return "";
        if (process_is_in_container())
                return arena_textf(l->scratch, "; mount a secret there, or add the file %s to the mounted configuration",
                                   original.data).data;
        /* Of root-only files, a running service sees only the copies that systemd made when it started. */
        return arena_textf(l->scratch,
                           ". Under systemd, give a new credential in %s the group closedloop and mode 0440, or run "
                           "systemctl restart closedloopd",
                           loader_path(l, TEXT("credentials")).data).data;
}

/* Returns, for example: password: credential "smtp" */
static const char *reference_text(const Loader *l, const char *key, Text form, Text name)
{
        return arena_textf(l->scratch, "%s: " TEXT_F " %s", key, TEXT_ARG(form), quoted(l, name)).data;
}

void loader_note_unchecked(Loader *l, const Setting *where, Text form, Text name)
{
        Config *c = l->config;
        const char *key = arena_text(l->scratch, setting_key(l, where)).data;
        c->unchecked = arena_grow(l->arena, c->unchecked, c->unchecked_count, &c->unchecked_capacity, sizeof(Text));
        c->unchecked[c->unchecked_count++] = arena_textf(l->arena, TEXT_F ":%u: %s%s", TEXT_ARG(where->file), where->line,
                                                         setting_context(l, where), reference_text(l, key, form, name));
}

/* Checks only the reference to a secret. Returns a stand-in, which is the same for the same reference, so that the checks
 * that ask whether a secret is set or shared still work. */
static Secret offline_stand_in(Loader *l, const Setting *where, const char *key)
{
        const Setting *form = where->first;
        const SecretKind kind = text_is(form->name, "env")    ? SECRET_ENV
                                : text_is(form->name, "file") ? SECRET_FILE
                                                              : SECRET_CREDENTIAL;
        if (kind == SECRET_CREDENTIAL)
                (void)credential_name_check(l, where, form->text, reference_text(l, key, form->name, form->text));
        loader_note_unchecked(l, where, form->name, form->text);
        const unsigned long long hash = text_hash(form->text);
        return (Secret){ kind, form->text, arena_textf(l->arena, "unchecked-%d-%016llx", (int)kind, hash) };
}

static bool value_read(Loader *l, const Setting *where, const char *key, Secret *secret)
{
        const Setting *form = where->first;
        const char *what = reference_text(l, key, form->name, form->text);
        secret->name = form->text;
        if (text_is(form->name, "env")) {
                secret->kind = SECRET_ENV;
                secret->value = text_from(getenv(secret->name.data));
                return secret->value.data ||
                       fail(l, where, "%s: environment variable %s is not set", key, quoted(l, secret->name));
        }
        secret->kind = text_is(form->name, "file") ? SECRET_FILE : SECRET_CREDENTIAL;
        const char *path = secret->kind == SECRET_FILE ? loader_path(l, secret->name).data
                                                       : credential_path(l, where, secret->name, what);
        int r = path ? file_read(l->arena, path, SECRET_BYTES_MAX, &secret->value) : 0;
        if (r < 0)
                return fail(l, where, "%s could not be read: %s: %s%s", what, path,
                            file_error_text(l->scratch, r, SECRET_BYTES_MAX), read_hint(l, path, secret, r));
        if (path && secret->kind == SECRET_FILE && file_is_public(path))
                setting_warning(l, where, "%s is readable by all users on this machine; restrict its permissions", what);
        if (path)
                secret->path = arena_text(l->arena, text_from(path));
        return path != NULL;
}

static bool is_for_intake(const Loader *l, const Setting *where)
{
        static const char *const GROUPS[] = { "kafka", "oauth", "proxy" };
        while (where && where->parent != l->tree->main)
                where = where->parent;
        return where && text_is_one_of(where->name, GROUPS);
}

/* A trial also works for a user who may not read secrets. It takes those for Kafka and the registry if it can. */
static bool trial_read(const Loader *l, const Setting *where, Secret *secret)
{
        CLEANUP(report_freep) Report *discarded = report_new();
        Loader quiet = *l;
        quiet.report = discarded;
        return is_for_intake(l, where) && value_read(&quiet, where, "", secret);
}

bool secret_key_read(Loader *l, const Setting *group, const char *name, Text *ret)
{
        const Setting *written = setting_get(group, name);
        if (!written)
                return false;
        Setting where = *written, file = { .name = TEXT("file"), .text = written->text };
        Secret secret = { 0 };
        if (where.type == SETTING_TEXT)
                where.first = &file;
        if (l->purpose.is_offline) {
                (void)offline_stand_in(l, &where, name);
                return false;
        }
        if (!(l->purpose.is_trial ? trial_read(l, &where, &secret) : value_read(l, &where, name, &secret)))
                return false;
        setting_note_hidden(written, secret.value);
        *ret = arena_text(l->arena, secret.value);
        return true;
}

/* Removes what editors add: the encoding, the line end and blank lines. Spaces within the line are part of the secret. */
static Text secret_line(Loader *l, const Setting *group, Text content)
{
        /* A link key keeps its byte order mark, because links that were signed with it must stay valid. */
        bool keeps_mark = text_is(group->name, "web") && text_starts(content, TEXT("\ufeff"));
        bool is_wide = content.len > 0 && memchr(content.data, '\0', content.len);
        Text text = keeps_mark ? content
                    : is_wide  ? text_decode_if_marked(l->scratch, content)
                               : text_without_bom(content);
        size_t end = 0;
        while (end < text.len && text.data[end] != '\r' && text.data[end] != '\n')
                end++;
        return text_trim(text_from_offset(text, end)).len == 0 ? (Text){ text.data, end } : text;
}

bool secret_read(Loader *l, const Setting *group, const char *name, Secret *ret)
{
        const Setting *where = setting_get(group, name);
        Secret secret = { .kind = SECRET_NONE };
        if (where && where->type == SETTING_GROUP) {
                const char *key = arena_text(l->scratch, setting_key(l, where)).data;
                if (l->purpose.is_offline) {
                        *ret = offline_stand_in(l, where, key);
                        return false;
                }
                bool is_needed = !l->purpose.is_trial || (l->purpose.reads_kafka && ret == &l->config->kafka.password);
                if (!(is_needed ? value_read(l, where, key, &secret)
                                : trial_read(l, where, &secret) && text_trim(secret.value).len > 0))
                        return false;
                const Text place = secret.path.data ? arena_textf(l->scratch, " (%s)", secret.path.data) : TEXT("");
                secret.value = secret_line(l, group, secret.value);
                if (text_is_empty(secret.value))
                        return fail(l, where, "%s: the secret is empty%s", key, place.data);
                if (text_has_control(secret.value))
                        return fail(l, where, "%s: the secret must be a single line without control characters%s", key, place.data);
                secret.value = arena_text(l->arena, secret.value);
                Config *c = l->config;
                c->secrets = arena_grow(l->arena, c->secrets, c->secret_count, &c->secret_capacity, sizeof(Secret));
                c->secrets[c->secret_count++] = secret;
                setting_note_hidden(where, secret.value);
        }
        *ret = secret;
        return true;
}
