#include "jobs/address_changes.h"

#include "access/link_address.h"
#include "case/delivery_key.h"
#include "case/work.h"
#include "cluster/cluster.h"
#include "config/team_channel.h"
#include "outbox/outbox.h"
#include "store/case_scan.h"
#include "store/cases.h"
#include "text/phrase.h"

static int changes_load(Store *store, Arena *arena, AddressChanges *ret)
{
        Text text;
        const int r = store_address_changes_text(store, arena, &text);
        if (r < 0)
                return r;
        *ret = address_changes_parse(text, arena);
        return 0;
}

static int changes_save(Txn *tx, AddressChanges all)
{
        cluster_invalidate(tx->writer->cluster, STALE_ADDRESSES);
        return store_address_changes_save(tx->store, all);
}

/* ---- recording --------------------------------------------------------------------------------------------------- */

/* `last` is the previous change with this key, or NULL. */
static AddressChange change_new(Text key, Text address, const AddressChange *last, WallTime now)
{
        const WallTime after = last ? wall_later(now, last->links_from) : now;
        return (AddressChange){ .key = key,
                                .address = address,
                                .changed_at = now,
                                .links_from = { (after.us / SPAN_MINUTE.us + 1) * SPAN_MINUTE.us } };
}

static int personal_changes_record(Txn *tx, const Roster *roster, const JsonValue *previous)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        AddressChanges stored;
        const int r = changes_load(tx->store, arena, &stored);
        if (r < 0)
                return r;

        AddressChanges all = stored;
        size_t capacity = all.count;
        bool has_changed = false;
        for (JsonWalk walk = json_walk(previous); json_next(&walk);) {
                const Text key = json_text(json_get(walk.value, TEXT("key")));
                const Person *person = roster_person_last(roster, roster_id_of_key(roster, key), tx->now);
                /* Only the entries that were stored are sorted. */
                AddressChange *last = address_changes_find((AddressChanges){ all.items, stored.count }, key);
                const Text former = last ? last->address : json_text(json_get(walk.value, TEXT("email")));
                const bool is_first_address = !last && former.len == 0;
                if (!person || is_first_address || email_addresses_match(former, person->email))
                        continue;

                has_changed = true;
                if (last) {
                        *last = change_new(person_key(person), person->email, last, tx->now);
                        continue;
                }
                all.items = arena_grow(arena, all.items, all.count, &capacity, sizeof(AddressChange));
                all.items[all.count++] = change_new(person_key(person), person->email, NULL, tx->now);
        }
        return has_changed ? changes_save(tx, all) : 0;
}

/* Returns the keys of the people who list the channel now, one on each line. */
static Text channel_members_text(const Roster *roster, const Channel *channel, WallTime now, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if (channel_is_listed_by_person(channel, p) && roster_person(roster, p->id, now) == p)
                        buffer_putf(&b, TEXT_F "\n", TEXT_ARG(person_key(p)));
        return b.len > 0 ? buffer_text(&b) : TEXT("");
}

static bool channel_has_lost_member(const Roster *roster, const Channel *channel, Text former_members, WallTime now)
{
        for (Text key; former_members.len > 0 && text_split(&former_members, '\n', &key);)
                if (!channel_is_listed_by_person(channel, roster_person(roster, roster_id_of_key(roster, key), now)))
                        return true;
        return false;
}

/* Keeps the members of each team channel up to date, and records a change if one of them has left. Returns 1 if it has
 * saved anything, 0 if not, or a negative errno. */
static int team_changes_record(Txn *tx, const Config *config)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        AddressChanges stored;
        int r = changes_load(tx->store, arena, &stored);
        if (r < 0)
                return r;

        AddressChanges all = stored;
        size_t capacity = all.count;
        bool has_changed = false;
        for (const Channel *channel = config->channels; channel < config->channels + config->channel_count; channel++) {
                if (!channel->is_team)
                        continue;
                const Text key = team_address_key(channel->name, arena);
                const Text members = channel_members_text(&config->roster, channel, tx->now, arena);
                /* Only the entries that were stored are sorted. */
                AddressChange *last = address_changes_find((AddressChanges){ all.items, stored.count }, key);
                if (last && text_equal(last->address, members))
                        continue;

                has_changed = true;
                if (!last) {
                        all.items = arena_grow(arena, all.items, all.count, &capacity, sizeof(AddressChange));
                        last = &all.items[all.count++];
                        *last = (AddressChange){ .key = key };
                } else if (channel_has_lost_member(&config->roster, channel, last->address, tx->now)) {
                        *last = change_new(key, members, last, tx->now);
                }
                last->address = members;
                last->is_announced = true; /* A list of everybody's work would flood the channel. */
        }
        if (!has_changed)
                return 0;
        r = changes_save(tx, all);
        return r < 0 ? r : 1;
}

int address_changes_record(Txn *tx, const Config *config, const JsonValue *previous)
{
        const int r = team_changes_record(tx, config);
        return r < 0 ? r : personal_changes_record(tx, &config->roster, previous);
}

static bool roster_has_dated_address_change(const Roster *roster)
{
        for (size_t i = 1; i < roster->person_count; i++) {
                const Person *earlier = &roster->persons[i - 1], *later = &roster->persons[i];
                if (text_equal(earlier->id, later->id) && !email_addresses_match(earlier->email, later->email))
                        return true;
        }
        return false;
}

static int dated_changes_record(Txn *tx)
{
        const Config *config = tx->config;
        if (!config->known_people.data || !roster_has_dated_address_change(&config->roster))
                return 0;

        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const JsonValue *loaded = NULL;
        if (json_read_in(arena, config->known_people, &loaded) != JSON_FAULT_NONE)
                return 0;
        const int r = personal_changes_record(tx, &config->roster, loaded);
        return r < 0 ? r : session_reload(tx->session, STALE_ADDRESSES);
}

/* ---- announcing -------------------------------------------------------------------------------------------------- */

/* Returns 1 if the person or one of their groups owns an unclosed case, 0 if not, or a negative errno. */
static int owns_case(Txn *tx, const Person *person, Arena *arena)
{
        const Roster *roster = &tx->config->roster;
        Case *cases;
        int count = store_cases_of_owner(tx->store, person->id, 1, arena, &cases);
        for (size_t i = 0; i < roster->group_count && count == 0; i++)
                if (group_has(&roster->groups[i], person->id))
                        count = store_cases_of_owner(tx->store, roster->groups[i].id, 1, arena, &cases);
        return count;
}

static bool has_open_work(Txn *tx, const Person *person, const Case *cases, int count)
{
        const Staff staff = txn_staff(tx);
        const ArenaMark start = arena_mark(tx->arena);
        bool has_work = false;
        for (const Case *c = cases; c < cases + count && !has_work; c++) {
                has_work = work_list_involves(case_work(c, &staff, tx->arena), person->id);
                arena_rewind(tx->arena, start);
        }
        return has_work;
}

/* The row has only the headline and the reason. work_list_fill() adds the work when the message leaves. */
static int work_list_enqueue(Txn *tx, const Person *person, const AddressChange *change)
{
        const Language *language = language_find(person->language);
        const char *headline = phrase(language, PHRASE("Your open work"));
        const char *reason = phrase(
                language, PHRASE("Your email address has changed, so the links in earlier messages no longer work."));
        Delivery row = {
                .key = delivery_key_of_work_list(change->links_from),
                .recipient = person->id,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_SIGNAL,
                .due_at = hours_next_open(&person->hours, person->zone, tx->now),
                .note = arena_textf(tx->arena, "%s\n%s", headline, reason),
        };
        return outbox_enqueue_plain(tx, &row);
}

/* `cases` are those that have follow-ups. */
static int change_announce(Txn *tx, const AddressChange *change, const Case *cases, int count, Arena *arena)
{
        const Roster *roster = &tx->config->roster;
        const Person *person = roster_person(roster, roster_id_of_key(roster, change->key), tx->now);
        if (!person || person->email.len == 0 || !outbox_private_channel(tx, person->id))
                return 0;
        const int owns = owns_case(tx, person, arena);
        if (owns < 0)
                return owns;
        if (owns == 0 && !has_open_work(tx, person, cases, count))
                return 0;
        return work_list_enqueue(tx, person, change);
}

static bool all_are_announced(AddressChanges all)
{
        for (size_t i = 0; i < all.count; i++)
                if (!all.items[i].is_announced)
                        return false;
        return true;
}

static int changes_announce(Txn *tx)
{
        if (all_are_announced(session_address_changes(tx->session)))
                return 0;

        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        AddressChanges all;
        int r = changes_load(tx->store, arena, &all);
        if (r < 0 || all.count == 0)
                return r;
        Case *cases = NULL;
        const int count = store_work_with_follow_ups(tx->store, arena, &cases);
        if (count < 0)
                return count;

        for (AddressChange *change = all.items; change < all.items + all.count; change++) {
                r = change->is_announced ? 0 : change_announce(tx, change, cases, count, arena);
                if (r < 0)
                        return r;
                change->is_announced = true;
        }
        r = changes_save(tx, all);
        return r < 0 ? r : session_reload(tx->session, STALE_ADDRESSES);
}

int address_changes_follow(Txn *tx)
{
        int r = team_changes_record(tx, tx->config);
        if (r > 0)
                r = session_reload(tx->session, STALE_ADDRESSES);
        if (r >= 0)
                r = dated_changes_record(tx);
        return r < 0 ? r : changes_announce(tx);
}

WallTime address_changes_next_joiner(const Config *config, WallTime after)
{
        const Roster *roster = &config->roster;
        WallTime next = WALL_NEVER;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                for (size_t i = 0; i < p->channel_count && wall_before(after, p->from); i++) {
                        const Channel *channel = config_channel(config, p->channels[i]);
                        if (channel && channel->is_team)
                                next = wall_earlier(next, p->from);
                }
        return next;
}
