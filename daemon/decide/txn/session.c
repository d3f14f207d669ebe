#include "txn/session.h"

#include <openssl/rand.h>

#include "base/hex.h"
#include "store/channels.h"
#include "store/erasure_journal.h"
#include "store/meta.h"
#include "store/people.h"
#include "store/policies.h"
#include "store/silences.h"

typedef struct OldPolicy {
        struct OldPolicy *next;
        Policy policy;
} OldPolicy;

struct Session {
        Arena *memory, *scratch;
        Store *store;
        Config *config;
        Channels *channels;
        const WriterModules *writer;
        Text reply_key, hash_keys, installation;
        bool is_new;

        unsigned stale;
        Arena *policy_memory, *silence_memory, *absence_memory, *disabled_memory, *change_memory;
        OldPolicy *old_policies;
        SilenceList silences;
        AbsenceList absences;    /* from the configuration and the database */
        int64_t absence_version; /* -1: not loaded */
        LostAddress *disabled;
        size_t disabled_count, disabled_capacity;
        AddressChanges changes;
        Text changes_text; /* from which they were parsed */
        ForgettingRow erasures;
};

Session *session_new(Store *store, Channels *channels)
{
        static const WriterModules none;
        Arena *memory = arena_new(1024);
        Session *session = arena_new_of(memory, Session);
        *session = (Session){
                .memory = memory,
                .store = store,
                .channels = channels_ref(channels),
                .writer = &none,
                .policy_memory = arena_new(4096),
                .silence_memory = arena_new(1024),
                .disabled_memory = arena_new(256),
        };
        return session;
}

int session_new_reader(const Session *writer, Session **ret)
{
        Store *store;
        int r = store_open_reader(writer->store, &store);
        if (r < 0)
                return r;
        *ret = session_new(store, writer->channels);
        (*ret)->reply_key = writer->reply_key;
        (*ret)->hash_keys = writer->hash_keys;
        (*ret)->installation = writer->installation;
        return 0;
}

Session *session_free(Session *session)
{
        if (!session)
                return NULL;
        (void)store_free(session->store);
        (void)config_unref(session->config);
        (void)channels_unref(session->channels);
        Arena *const arenas[] = { session->scratch,        session->policy_memory,   session->silence_memory,
                                  session->absence_memory, session->disabled_memory, session->change_memory,
                                  session->memory };
        for (size_t i = 0; i < COUNT_OF(arenas); i++)
                (void)arena_free(arenas[i]);
        return NULL;
}

/* So many random bytes, made once and kept as long as the store. */
static int random_word_make(Session *session, const char *name, size_t count, Text *ret)
{
        uint8_t bytes[24];
        int r = store_meta_get(session->store, name, session->memory, ret);
        if (r < 0 || ret->data)
                return r;
        must(count <= sizeof(bytes) && RAND_bytes(bytes, (int)count) == 1);
        r = store_begin(session->store);
        if (r >= 0) /* an instance that starts at the same moment may have made it */
                r = store_meta_get(session->store, name, session->memory, ret);
        if (r >= 0 && !ret->data) {
                *ret = hex_text((Text){ (const char *)bytes, count }, session->memory);
                session->is_new |= ret == &session->reply_key;
                r = store_meta_set(session->store, name, *ret);
        }
        return store_end(session->store, r);
}

/* Readers share the text, so an earlier one stays valid. */
static int hash_keys_load(Session *session)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        Text former = TEXT_NONE;
        const int r = store_meta_get(session->store, STORE_FORMER_KEYS, arena, &former);
        const Text keys = former.data ? arena_join(arena, session->reply_key, TEXT(" "), former) : session->reply_key;
        if (r >= 0 && !text_equal(keys, session->hash_keys))
                session->hash_keys = arena_text(session->memory, keys);
        return r;
}

int session_attach(Session *session, const WriterModules *modules)
{
        session->writer = modules;
        session->scratch = arena_new(256 * 1024);
        int r = random_word_make(session, "reply_key", 24, &session->reply_key);
        if (r >= 0)
                r = hash_keys_load(session);
        return r < 0 ? r : random_word_make(session, "installation", 8, &session->installation);
}

void session_configure(Session *session, const Config *config)
{
        Config *before = session->config;
        session->config = config_ref(config);
        (void)config_unref(before);
        session->absences = (AbsenceList){ 0 }; /* they point into the configuration */
        session->absence_version = -1;
        session->stale |= STALE_ABSENCES;
}

/* Of a feed that is no longer subscribed to, nothing counts. */
bool absence_counts(const Config *config, const Absence *a)
{
        bool is_known = !a->origin.data;
        for (size_t i = 0; i < config->absence_feed_count; i++)
                is_known |= text_equal(a->origin, config->absence_feeds[i].name);
        return is_known;
}

static int absences_read(Store *store, const Config *config, const Absence *assumed, Arena *arena, AbsenceList *ret)
{
        Absence *rows;
        AbsenceList all = { 0 };
        int count = store_absences(store, arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++)
                if (absence_counts(config, &rows[i]) && !(assumed && absence_is_replaced(&rows[i], assumed)))
                        absences_add(&all, &rows[i], arena);
        if (assumed)
                absences_add(&all, assumed, arena);
        for (size_t i = 0; i < config->absences.count; i++)
                absences_add(&all, &config->absences.items[i], arena);
        absences_sort(&all, &config->roster);
        *ret = all;
        return 0;
}

static int absences_cache(Session *session, const Absence *assumed, int64_t version)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        const int r = absences_read(session->store, session->config, assumed, arena, &session->absences);
        if (r < 0)
                return r;
        (void)arena_free(session->absence_memory);
        session->absence_memory = steal(arena);
        session->absence_version = version;
        return 0;
}

static int absences_load(Session *session)
{
        int64_t version;
        const int r = store_absences_version(session->store, &version);
        return r < 0 || version == session->absence_version ? r : absences_cache(session, NULL, version);
}

int session_assume_absence(Session *session, const Absence *a)
{
        return absences_cache(session, a, -1);
}

static int silences_load(Session *session)
{
        arena_reset(session->silence_memory);
        int count = store_silences(session->store, false, session->silence_memory, &session->silences.items);
        session->silences.count = (size_t)MAX_OF(count, 0);
        return MIN_OF(count, 0);
}

static int disabled_load(Session *session)
{
        arena_reset(session->disabled_memory);
        int count = store_addresses_lost(session->store, session->disabled_memory, &session->disabled);
        session->disabled_count = session->disabled_capacity = (size_t)MAX_OF(count, 0);
        return MIN_OF(count, 0);
}

static int address_changes_load(Session *session)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        Text text;
        const int r = store_address_changes_text(session->store, arena, &text);
        if (r < 0 || text_equal(text, session->changes_text))
                return r;
        session->changes_text = text;
        session->changes = address_changes_parse(text, arena);
        (void)arena_free(session->change_memory);
        session->change_memory = steal(arena);
        return 0;
}

int session_reload(Session *session, unsigned stale)
{
        stale |= session->stale;
        int r = stale & STALE_ADDRESSES ? disabled_load(session) : 0;
        if (r >= 0 && (stale & STALE_ADDRESSES))
                r = address_changes_load(session);
        if (r >= 0 && (stale & STALE_ABSENCES))
                r = absences_load(session);
        if (r >= 0 && (stale & (STALE_SILENCES | STALE_CUSTOMER)))
                r = silences_load(session);
        if (r >= 0 && (stale & (STALE_FORGETTING | STALE_CUSTOMER)))
                r = store_forgetting(session->store, &session->erasures);
        if (r >= 0 && (stale & STALE_CUSTOMER))
                r = hash_keys_load(session);
        session->stale = r < 0 ? stale : 0;
        return MIN_OF(r, 0);
}

int session_begin_read(Session *session, const Config *config)
{
        if (session->config != config)
                session_configure(session, config);
        session->old_policies = NULL;
        arena_reset(session->policy_memory);
        int r = store_begin(session->store);
        return r < 0 ? r : session_reload(session, STALE_ADDRESSES | STALE_ABSENCES | STALE_SILENCES);
}

void session_end_read(Session *session)
{
        store_rollback(session->store);
}

WallTime session_address_disabled_at(const Session *session, Text channel, Text recipient)
{
        for (size_t i = 0; i < session->disabled_count; i++)
                if (text_equal(session->disabled[i].channel, channel) &&
                    text_equal(session->disabled[i].recipient, recipient))
                        return session->disabled[i].disabled_at;
        return WALL_NEVER;
}

bool session_address_is_disabled(const Session *session, Text channel, Text recipient)
{
        return session_address_disabled_at(session, channel, recipient).us != WALL_NEVER.us;
}

void session_address_disable(Session *session, Text channel, Text recipient, WallTime now)
{
        Arena *memory = session->disabled_memory;
        session->disabled = arena_grow(memory, session->disabled, session->disabled_count, &session->disabled_capacity,
                                       sizeof(LostAddress));
        session->disabled[session->disabled_count++] =
                (LostAddress){ arena_text(memory, channel), arena_text(memory, recipient), now };
}

const Policy *session_archived_policy(Session *session, Text name, int version)
{
        for (const OldPolicy *old = session->old_policies; old; old = old->next)
                if (old->policy.version == version && text_equal(old->policy.name, name))
                        return &old->policy;
        Text text;
        OldPolicy *old = arena_new_of(session->policy_memory, OldPolicy);
        if (store_policy_text(session->store, name, version, session->policy_memory, &text) < 0 ||
            config_policy_read(session->policy_memory, text, &old->policy) < 0)
                return NULL;
        old->next = session->old_policies;
        session->old_policies = old;
        return &old->policy;
}

const Policy *session_policy(Session *session, Text name, int version)
{
        const Policy *current = config_policy(session->config, name);
        return current && current->version == version ? current : session_archived_policy(session, name, version);
}

Arena *session_scratch(Session *session)
{
        arena_reset(session->scratch);
        return session->scratch;
}

Store *session_steal_store(Session *session)
{
        return steal(session->store);
}

const WriterModules *session_writer(const Session *session)
{
        return session->writer;
}

Store *session_store(const Session *session)
{
        return session->store;
}

const Config *session_config(const Session *session)
{
        return session->config;
}

Channels *session_channels(const Session *session)
{
        return session->channels;
}

Text session_reply_key(const Session *session)
{
        return session->reply_key;
}

Text session_hash_keys(const Session *session)
{
        return session->hash_keys;
}

Text session_installation(const Session *session)
{
        return session->installation;
}

bool session_is_new(const Session *session)
{
        return session->is_new;
}

SilenceList session_silences(const Session *session)
{
        return session->silences;
}

AbsenceList session_absences(const Session *session)
{
        return session->absences;
}

AddressChanges session_address_changes(const Session *session)
{
        return session->changes;
}

ForgettingRow session_erasures(const Session *session)
{
        return session->erasures;
}
