#include "engine/change.h"

#include <errno.h>
#include <stdlib.h>

#include "change_details.h"
#include "change_lookups.h"
#include "config/known_people.h"
#include "config/team_channel.h"
#include "engine/in_force.h"
#include "store/people.h"

enum {
        MANY = 20,  /* of anything */
        ONE_IN = 5, /* of those there were, from two on */
        NAMES_SHOWN = 5,
        CASES_MAX = 100000, /* are looked at; of more it is many in any case */
};

/* ---- who and what is gone --------------------------------------------------------------------------------------- */

typedef struct RosterRows {
        const void *first; /* each begins with its name */
        size_t count, bytes;
} RosterRows;
_Static_assert(offsetof(Person, id) == 0 && offsetof(Group, id) == 0 && offsetof(Territory, pattern) == 0 &&
                       offsetof(Channel, name) == 0 && offsetof(Source, name) == 0 && offsetof(Rule, name) == 0,
               "RosterRows");

static RosterRows rows_of(const Config *config, ChangeKind kind)
{
        const Roster *roster = &config->roster;
        switch (kind) {
        case CHANGE_PEOPLE:
                return (RosterRows){ roster->persons, roster->person_count, sizeof(Person) };
        case CHANGE_GROUPS:
                return (RosterRows){ roster->groups, roster->group_count, sizeof(Group) };
        case CHANGE_TERRITORIES:
                return (RosterRows){ roster->territories, roster->territory_count, sizeof(Territory) };
        case CHANGE_CHANNELS:
                return (RosterRows){ config->channels, config->channel_count, sizeof(Channel) };
        case CHANGE_SOURCES:
                return (RosterRows){ config->sources, config->source_count, sizeof(Source) };
        case CHANGE_RULES:
                return (RosterRows){ config->rules.rules, config->rules.count, sizeof(Rule) };
        case CHANGE_OWNERS:
        case CHANGE_ADDRESSES:
        case CHANGE_ROWS:
        case CHANGE_ROW_OWNERS:
        case CHANGE_KIND_MAX:
        default:
                must(false);
        }
}

static Text row_name(RosterRows rows, size_t i)
{
        return *(const Text *)(const void *)((const char *)rows.first + i * rows.bytes);
}

static bool is_there(const Config *config, ChangeKind kind, Text name, WallTime now)
{
        if (kind == CHANGE_PEOPLE || kind == CHANGE_GROUPS)
                return roster_has(&config->roster, name, now);
        if (kind == CHANGE_TERRITORIES)
                return roster_covers(&config->roster, name, now);
        if (kind == CHANGE_CHANNELS)
                return config_channel(config, name) != NULL;
        RosterRows rows = rows_of(config, kind);
        for (size_t i = 0; i < rows.count; i++)
                if (text_equal(row_name(rows, i), name))
                        return true;
        return false;
}

/* The first of them. */
static void name_put(Buffer *names, Text name, size_t number)
{
        if (number <= NAMES_SHOWN)
                buffer_putf(names, "%s" TEXT_F, number > 1 ? ", " : "", TEXT_ARG(name));
        else if (number == NAMES_SHOWN + 1)
                buffer_put_literal(names, ", ...");
}

/* Of those that `config` has now, how many `other` has not. A name may have several rows, next to each other. */
static size_t missing_count(const Config *config, const Config *other, ChangeKind kind, WallTime now, size_t *ret_all,
                            Buffer *names)
{
        RosterRows rows = rows_of(config, kind);
        size_t missing = 0, all = 0;
        for (size_t i = 0; i < rows.count; i++) {
                Text name = row_name(rows, i);
                if ((i > 0 && text_equal(name, row_name(rows, i - 1))) || !is_there(config, kind, name, now))
                        continue;
                all++;
                const Text there = kind == CHANGE_PEOPLE ? roster_id_in(&other->roster, &config->roster, name) : name;
                if (!is_there(other, kind, there, now))
                        name_put(names, there.data ? there : name, ++missing);
        }
        *ret_all = all;
        return missing;
}

static ChangeCount count_change(const Config *before, const Config *next, ChangeKind kind, WallTime now, Arena *arena)
{
        Buffer gone = buffer_in(arena), fresh = buffer_in(arena);
        ChangeCount c;
        size_t all;
        c.gone = missing_count(before, next, kind, now, &c.before, &gone);
        c.fresh = missing_count(next, before, kind, now, &all, &fresh);
        c.gone_names = buffer_text(&gone);
        return c;
}

/* ---- a column that was sorted by itself ------------------------------------------------------------------------- */

typedef struct ChangeMark {
        Text name; /* may come again */
        bool is_moved;
} ChangeMark;

static int mark_order(const void *left, const void *right)
{
        const ChangeMark *a = left, *b = right;
        int order = text_compare(a->name, b->name);
        return order != 0 ? order : b->is_moved - a->is_moved; /* those first */
}

static ChangeCount marks_count(ChangeMark *marks, size_t count, Arena *arena)
{
        ChangeCount c = { 0 };
        Buffer names = buffer_in(arena);
        qsort(marks, count, sizeof(*marks), mark_order);
        for (size_t i = 0; i < count; i++) {
                if (i > 0 && text_equal(marks[i].name, marks[i - 1].name))
                        continue;
                c.before++;
                if (marks[i].is_moved)
                        name_put(&names, marks[i].name, ++c.gone);
        }
        c.gone_names = buffer_text(&names);
        return c;
}

static ChangeCount owners_change(const Roster *before, const Roster *next, WallTime now, Arena *arena)
{
        ChangeMark *marks = arena_array(arena, ChangeMark, before->territory_count + 1);
        for (size_t i = 0; i < before->territory_count; i++) {
                Text pattern = before->territories[i].pattern;
                const Territory *was = roster_territory(before, pattern, now),
                                *is = roster_territory(next, pattern, now);
                marks[i].name = was ? was->owner : before->territories[i].owner;
                const Text owner = was ? roster_id_in(next, before, was->owner) : TEXT_NONE;
                marks[i].is_moved = was && is && !text_equal(owner, is->owner) && roster_has(next, owner, now);
        }
        return marks_count(marks, before->territory_count, arena);
}

static int address_order(const void *left, const void *right)
{
        const Person *const *a = left, *const *b = right;
        return text_compare((*a)->email, (*b)->email);
}

static ChangeCount addresses_change(const Roster *before, const Roster *next, WallTime now, Arena *arena)
{
        const Person **by_address = arena_array(arena, const Person *, before->person_count + 1);
        ChangeMark *marks = arena_array(arena, ChangeMark, next->person_count + 1);
        for (size_t i = 0; i < before->person_count; i++)
                by_address[i] = &before->persons[i];
        qsort(by_address, before->person_count, sizeof(*by_address), address_order);
        for (size_t i = 0; i < next->person_count; i++) {
                const Person *is = &next->persons[i], *was = roster_person(before, roster_id_in(before, next, is->id), now);
                marks[i].name = is->id;
                if (!was || text_is_empty(is->email) || text_equal(was->email, is->email))
                        continue;
                const Person **other =
                        bsearch(&is, by_address, before->person_count, sizeof(*by_address), address_order);
                marks[i].is_moved = other && !text_equal((*other)->id, is->id) && roster_has(next, (*other)->id, now);
        }
        return marks_count(marks, next->person_count, arena);
}

/* ---- is it much? ------------------------------------------------------------------------------------------------ */

static bool is_many(size_t gone, size_t before)
{
        return gone > MANY || (gone > 1 && gone * ONE_IN > before);
}

/* What an administrator names himself may get another name; people and territories have theirs from elsewhere. */
static bool is_much(const Change *change)
{
        for (ChangeKind kind = 0; kind < CHANGE_ROWS; kind++) {
                const ChangeCount *c = &change->counts[kind];
                size_t replaced = kind == CHANGE_PEOPLE || kind == CHANGE_TERRITORIES ? 0 : MIN_OF(c->fresh, c->gone);
                if (is_many(c->gone - replaced, c->before))
                        return true;
        }
        return change->cases > MANY;
}

/* ---- whose cases ------------------------------------------------------------------------------------------------ */

static int cases_change(Store *store, const Config *before, const Config *next, WallTime now, Arena *arena,
                        Change *change)
{
        Buffer owners = buffer_in(arena);
        Text owner = TEXT("");
        size_t count = 0;
        int r;
        while ((r = store_owner_after(store, owner, arena, &owner)) >= 0) {
                int64_t cases = 0;
                const Text id = roster_id_in(&next->roster, &before->roster, owner);
                if (roster_has(&before->roster, owner, now) && !roster_has(&next->roster, id, now) &&
                    (r = store_owner_load(store, owner, CASES_MAX, &cases)) < 0)
                        return r;
                change->cases += cases;
                if (cases > 0)
                        name_put(&owners, arena_textf(arena, "%lld of " TEXT_F, (long long)cases, TEXT_ARG(id)),
                                 ++count);
        }
        change->owners = buffer_text(&owners);
        return r == -ENOENT ? 0 : r;
}

/* ---- the whole -------------------------------------------------------------------------------------------------- */

static int change_find(const Config *before, const Config *next, Store *store, const InForce *files, WallTime now,
                       Arena *arena, Change *ret)
{
        Change change = { .policies = policies_changed(next, store, files, arena) };
        for (ChangeKind kind = 0; kind < CHANGE_OWNERS; kind++)
                change.counts[kind] = count_change(before, next, kind, now, arena);
        change.counts[CHANGE_OWNERS] = owners_change(&before->roster, &next->roster, now, arena);
        change.counts[CHANGE_ADDRESSES] = addresses_change(&before->roster, &next->roster, now, arena);
        int r = store ? cases_change(store, before, next, now, arena, &change) : 0;
        if (r < 0)
                return r;
        change.is_large = change_lookups_count(before, next, now, arena, &change) || is_much(&change);
        *ret = change;
        return 0;
}

/* The same files but for the lists of people and the lookups' tables, which others write. In the arena. */
static Config config_before(const Config *next, const InForce *files, WallTime now, Arena *arena)
{
        Config before = *next;
        const Text record = files->known_people.data ? files->known_people : TEXT("[]");
        bool is_same = !known_people_record_is_old(record);
        for (ListId i = 0; i < LIST_MAX; i++)
                is_same &= text_equal(files->lists[i], next->lists[i]);
        if (!is_same && (files->lists[LIST_PEOPLE].data || files->known_people.data))
                before.roster = config_roster_read(next, files->lists, before.known_people = record, now, arena);
        before.fields.lookups = config_lookups_read(next, files->copies, arena);
        return before;
}

int change_plan(Session *session, const Config *next, WallTime now, Arena *arena, Change *ret)
{
        int r = change_find(session_config(session), next, session_store(session), NULL, now, arena, ret);
        if (r < 0)
                return r;
        ret->next = next;
        ret->diff = config_diff(session_config(session), next, arena);
        r = change_details_find(session, next, now, arena, ret);
        return r < 0 ? r : roster_plan(session, next, now, arena, &ret->open_cases);
}

int change_at_start(const Config *in_force, const Config *next, Store *store, WallTime now, Arena *arena, Change *ret)
{
        Config before = *next;
        before.roster = in_force->roster;
        before.fields = in_force->fields;
        return change_find(&before, next, store, NULL, now, arena, ret);
}

int change_look(const Config *next, WallTime now, Arena *arena, Change *ret)
{
        InForce files;
        int r = in_force_read(next->sqlite_path, arena, &files);
        if (r < 0)
                return r;
        Config before = config_before(next, &files, now, arena);
        return change_find(&before, next, NULL, &files, now, arena, ret);
}

int change_check(const Change *change, bool is_meant, Arena *arena, Text *reterr_message)
{
        Buffer b = buffer_in(arena);
        bool is_too_much = change->is_large && !is_meant;
        if (change->policies.data)
                buffer_putf(&b, TEXT_F "\n", TEXT_ARG(change->policies));
        if (is_too_much || (change->has_unknown_owner && !is_meant)) {
                change_put(change, &b);
                buffer_putf(&b, "%s\n", is_too_much ? CHANGE_ADVICE : "Correct the route's owner. To apply it anyway: closedloopctl reload --yes");
        }
        if (b.len == 0)
                return 0;
        *reterr_message = buffer_text(&b);
        return change->policies.data ? -EEXIST : -ECANCELED;
}

/* Those of before as they were, and who is new. Shares what the rows point to with both. */
static RosterRows rows_rescue(const Config *config, const Config *before, ChangeKind kind, WallTime now,
                              int (*order)(const void *, const void *))
{
        const RosterRows from[] = { rows_of(before, kind), rows_of(config, kind) };
        size_t bytes = from[0].bytes, count = 0;
        char *rows = arena_alloc(config->arena, (from[0].count + from[1].count + 1) * bytes);
        for (size_t i = 0; i < COUNT_OF(from); i++)
                for (size_t j = 0; j < from[i].count; j++)
                        if (is_there(before, kind, row_name(from[i], j), now) == (i == 0))
                                memcpy(rows + count++ * bytes, (const char *)from[i].first + j * bytes, bytes);
        qsort(rows, count, bytes, order);
        return (RosterRows){ rows, count, bytes };
}

static void roster_rescue(Config *config, const Config *before, WallTime now)
{
        RosterRows persons = rows_rescue(config, before, CHANGE_PEOPLE, now, person_order),
                   groups = rows_rescue(config, before, CHANGE_GROUPS, now, group_order),
                   territories = rows_rescue(config, before, CHANGE_TERRITORIES, now, territory_order);
        config->roster = (Roster){ persons.first, persons.count,     groups.first,
                                   groups.count,  territories.first, territories.count,
                                   .tables = before->roster.tables, .leavers = before->roster.leavers };
        roster_index_people(&config->roster, now, config->arena);
        roster_index_territories(&config->roster, config->arena);
        config->known_people = arena_text(config->arena, before->known_people);
        config_operators_resolve(config); /* the new file may lack them too, and they must hear of it */
        config_days_off_mark(config);
        team_channels_detect(config);
        config_summary_recipients_mark(config);
}

/* A reload would refuse it, and what is in force would go on. So it does. */
static void config_rescue(Config *config, const Config *before, const Change *change, Store *store, WallTime now)
{
        Buffer words = buffer_in(config->arena);
        Text why;
        if (change_check(change, false, config->arena, &why) == 0)
                return;
        if (config->rescued.data)
                buffer_putf(&words, TEXT_F "\n", TEXT_ARG(config->rescued));
        buffer_put(&words, text_trim(why));
        config->rescued = buffer_text(&words);
        if (change->is_large) {
                roster_rescue(config, before, now);
                config->fields.lookups = before->fields.lookups;
        }
        if (change->policies.data)
                policies_restore(config, store);
}

int engine_start(Engine *engine, Config *config, WallTime now, Arena *arena, Text *reterr_message)
{
        const Session *session = engine_session(engine);
        InForce files = { 0 };
        Change change;
        const Text place = in_force_place(session_store(session), config);
        if (in_force_read(place, arena, &files) < 0) { /* a new machine has only the database's record of people */
                files.known_people = in_force_get(place, KNOWN_PEOPLE_FILE, arena);
                for (ListId i = 0; i < LIST_MAX; i++)
                        files.lists[i] = i == LIST_PEOPLE ? TEXT_NONE : config->lists[i];
        }
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Config before = config_before(config, &files, now, scratch);
        int r = change_at_start(&before, config, session_store(session), now, arena, &change);
        if (r < 0) {
                *reterr_message = arena_textf(arena, "%s", store_error(session_store(session)));
                return r;
        }
        if (change.is_large) /* the rescued rows outlive this function */
                before = config_before(config, &files, now, config->arena);
        config_rescue(config, &before, &change, session_store(session), now);
        return engine_reload(engine, config, now, arena, reterr_message);
}

/* ---- words ------------------------------------------------------------------------------------------------------ */

static const struct {
        const char *name, *gone;
} KINDS[CHANGE_KIND_MAX] = {
        [CHANGE_PEOPLE] = { "people", "removed" },
        [CHANGE_GROUPS] = { "groups", "removed" },
        [CHANGE_TERRITORIES] = { "territories", "removed" },
        [CHANGE_CHANNELS] = { "channels", "removed" },
        [CHANGE_SOURCES] = { "sources", "removed" },
        [CHANGE_RULES] = { "rules", "removed" },
        [CHANGE_OWNERS] = { "owners", "lose territories to others" },
        [CHANGE_ADDRESSES] = { "addresses", "belonged to somebody else" },
        [CHANGE_ROWS] = { "rows", "removed" },
        [CHANGE_ROW_OWNERS] = { "assignments", "rows name another owner" },
};

enum {
        LABEL_COLUMNS = 14
};

static void line_put(Buffer *b, const char *label, Buffer *words)
{
        buffer_putf(b, "%-*s", LABEL_COLUMNS, label);
        buffer_put_wrapped(b, buffer_text(words), LABEL_COLUMNS, LABEL_COLUMNS);
        buffer_put_char(b, '\n');
}

void change_put(const Change *change, Buffer *b)
{
        for (ChangeKind kind = 0; kind < CHANGE_KIND_MAX; kind++) {
                const ChangeCount *c = &change->counts[kind];
                Buffer words = buffer_in(b->arena);
                if (c->gone > 0 && (kind != CHANGE_OWNERS || change->is_large)) /* else the details say it */
                        buffer_putf(&words, "%zu of %zu %s: " TEXT_F, c->gone, c->before, KINDS[kind].gone,
                                    TEXT_ARG(c->gone_names));
                if (c->fresh > 0)
                        buffer_putf(&words, "%s%zu new", c->gone > 0 ? "; " : "", c->fresh);
                if (words.len > 0)
                        line_put(b, KINDS[kind].name, &words);
        }
        for (size_t i = 0; i < change->detail_count; i++) {
                line_put(b, change->details[i].kind, &change->details[i].text);
                if (change->details[i].command.data)
                        buffer_putf(b, "%*s%s\n", LABEL_COLUMNS, "", change->details[i].command.data);
        }
        if (change->unlisted_count > 0)
                buffer_putf(b, "%zu further details are not listed, because of the memory limit\n", change->unlisted_count);
        Buffer words = buffer_in(b->arena);
        const char *least = change->open_cases.is_more ? "at least " : "";
        if (change->cases > 0 && change->open_cases.handed > change->cases)
                buffer_putf(&words, "%s%lld will be reassigned; still to be called: " TEXT_F, least,
                            (long long)change->open_cases.handed, TEXT_ARG(change->owners));
        else if (change->cases > 0)
                buffer_putf(&words, "%lld will be reassigned: " TEXT_F, (long long)change->cases, TEXT_ARG(change->owners));
        else if (change->open_cases.handed > 0)
                buffer_putf(&words, "%s%lld will be reassigned", least, (long long)change->open_cases.handed);
        if (change->open_cases.retimed > 0)
                buffer_putf(&words, "%s%s%lld will be rescheduled", words.len > 0 ? "; " : "", least,
                            (long long)change->open_cases.retimed);
        if (words.len > 0)
                line_put(b, "open cases", &words);
        words = buffer_in(b->arena);
        buffer_putf(&words, "%lld will be reassigned", (long long)change->open_cases.commitments);
        if (change->open_cases.commitments > 0)
                line_put(b, "commitments", &words);
        buffer_put(b, change->open_cases.lines);
}

void change_write(const Change *change, JsonWriter *w)
{
        json_open(w, '{');
        for (ChangeKind kind = 0; kind < CHANGE_KIND_MAX; kind++) {
                const ChangeCount *c = &change->counts[kind];
                json_key(w, KINDS[kind].name);
                json_object(w, J_INTEGER("before", c->before), J_INTEGER("gone", c->gone), J_INTEGER("new", c->fresh));
        }
        json_members(w, J_INTEGER("cases", change->cases), J_INTEGER("retimed", change->open_cases.retimed),
                     J_BOOL("is_large", change->is_large), J_BOOL("needs_yes", change->is_large || change->has_unknown_owner));
        json_field_open(w, "details", '[');
        for (size_t i = 0; i < change->detail_count; i++)
                json_object(w, J_WORD("kind", change->details[i].kind),
                            J_TEXT("text", buffer_text(&change->details[i].text)),
                            J_TEXT("command", change->details[i].command));
        json_close(w, ']');
        json_key(w, "edits");
        config_diff_write(&change->diff, w);
        json_close(w, '}');
}
