#include "config/known_people.h"

#include <stdlib.h>

#include "config/roster_load.h"
#include "roster/author.h"
#include "text/name_index.h"

enum {
        RECORD_BYTES_MAX = 256 << 20,
        ENTRY_BYTES = 256,    /* The estimated size of one entry in the record, without its cells. */
        RETURN_DAYS_MAX = 31, /* After a longer gap, an email address may belong to a namesake. */
};

#define INACTIVE_KEY "is_inactive"

typedef struct KnownPeople {
        const CsvColumn *columns;
        int64_t today;
        KnownPerson *all; /* Sorted by ID. */
        size_t count;
        NameIndex *keys;
        /* Maps from email address to ID. named_addresses includes the name in its keys, for shared mailboxes. */
        NameIndex *addresses, *named_addresses;
        bool ignores_status;
} KnownPeople;

/* ---- the previous record ---------------------------------------------------------------------------------------- */

static Text member_text(const JsonValue *object, const char *name)
{
        return json_text(json_get(object, text_from(name)));
}

static int64_t member_day_number(const JsonValue *object, const char *name)
{
        int64_t day;
        return json_integer(json_get(object, text_from(name)), &day) ? MIN_OF(MAX_OF(day, INT64_C(0)), (int64_t)DAY_MAX)
                                                                     : 0;
}

static TextList member_texts(const JsonValue *object, const char *name, Arena *arena)
{
        const JsonValue *list = json_get(object, text_from(name));
        if (json_count(list) == 0)
                return (TextList){ 0 };
        Text *texts = arena_array(arena, Text, json_count(list));
        size_t count = 0;
        for (JsonWalk walk = json_walk(list); json_next(&walk);)
                texts[count++] = json_text(walk.value);
        return (TextList){ texts, count };
}

/* An old record may have reserved IDs. */
static KnownPerson entry_read(const JsonValue *o, Arena *arena)
{
        return (KnownPerson){ member_text(o, "key"),
                              id_avoid_reserved(member_text(o, "id")),
                              member_text(o, "name"),
                              member_text(o, "email"),
                              id_avoid_reserved(member_text(o, "manager")),
                              id_avoid_reserved(member_text(o, "director")),
                              member_texts(o, "former_ids", arena),
                              member_day_number(o, "first_day"),
                              member_day_number(o, "last_day"),
                              member_day_number(o, "dropped_day"),
                              json_get(o, TEXT("row")),
                              json_is_true(json_get(o, TEXT(INACTIVE_KEY))),
                              member_texts(o, "former_names", arena),
                              member_texts(o, "former_addresses", arena) };
}

static int entry_order(const void *left, const void *right)
{
        const KnownPerson *a = left, *b = right;
        return text_compare(a->id, b->id) ?: text_compare(a->key, b->key);
}

static Text address_and_name_key(Arena *arena, Text email, Text name)
{
        return email.len > 0 && name.len > 0 ? arena_join(arena, email, TEXT(","), name) : TEXT_NONE;
}

static bool is_present_or_recently_dropped(const KnownPeople *known, const KnownPerson *k)
{
        return k->id.data && (k->dropped_day == 0 || known->today - k->dropped_day <= RETURN_DAYS_MAX);
}

static bool entry_has_left(const KnownPeople *known, const KnownPerson *k)
{
        return k->dropped_day > 0 || k->last_day < known->today || k->is_inactive;
}

bool known_people_record_is_old(Text record)
{
        const Text key = TEXT("\"" INACTIVE_KEY "\":");
        return record.len == 0 || !memmem(record.data, record.len, key.data, key.len);
}

bool known_entry_is_former(const JsonValue *entry)
{
        return member_day_number(entry, "dropped_day") > 0;
}

/* It searches the text, because parsing it may be what exceeds the memory limit. A quote inside a value is escaped, so
 * only a member's name can match. */
static void entries_count(Loader *l, Text record)
{
        const Text key = TEXT("\"dropped_day\":");
        l->present_people_count = l->former_people_count = 0;
        for (const char *at; record.len > 0 && (at = memmem(record.data, record.len, key.data, key.len));) {
                record = text_from_offset(record, (size_t)(at - record.data) + key.len);
                if (text_starts(record, TEXT("0")))
                        l->present_people_count++;
                else
                        l->former_people_count++;
        }
}

bool known_people_ignore_status(const Loader *l)
{
        return l->known->ignores_status;
}

void known_people_load(Loader *l, const CsvColumn *columns)
{
        Arena *arena = l->scratch;
        KnownPeople *known = l->known = arena_new_of(arena, KnownPeople);
        Text text = l->purpose.known_people;
        const JsonValue *list = NULL;
        if (!text.data && l->config->sqlite_path.data)
                (void)!file_read(arena,
                                 arena_join(arena, l->config->sqlite_path, TEXT(".in-force/" KNOWN_PEOPLE_FILE)).data,
                                 RECORD_BYTES_MAX, &text);
        entries_count(l, text);
        if (!text.data || json_read_in(arena, text, &list) != JSON_FAULT_NONE)
                list = NULL;
        *known = (KnownPeople){ columns,
                                zone_day(l->zone, l->now),
                                arena_array(arena, KnownPerson, json_count(list) + 1),
                                0,
                                name_index_new(arena),
                                name_index_new(arena),
                                name_index_new(arena) };
        const bool reads_accepted_tables = l->purpose.own || (l->lists && l->purpose.known_people.data);
        known->ignores_status = reads_accepted_tables && known_people_record_is_old(text);
        for (JsonWalk walk = json_walk(list); json_next(&walk);) {
                const KnownPerson k = entry_read(walk.value, arena);
                if (!k.key.data)
                        continue;
                known->all[known->count++] = k;
                name_index_add(known->keys, k.key, k.key);
                if (!is_present_or_recently_dropped(known, &k))
                        continue;
                const int rank = entry_has_left(known, &k)    ? EMPLOYMENT_PAST
                                 : k.first_day > known->today ? EMPLOYMENT_FUTURE
                                                              : EMPLOYMENT_CURRENT;
                name_index_add(known->addresses, k.email, k.id);
                name_index_add_ranked(known->named_addresses, address_and_name_key(arena, k.email, k.name), k.id, rank);
        }
        qsort(known->all, known->count, sizeof(KnownPerson), entry_order);
}

static KnownPerson *entry_of_id(const KnownPeople *known, Text id)
{
        const size_t at = FIRST_INDEX(known->count, i, text_compare(known->all[i].id, id) >= 0);
        return id.len > 0 && at < known->count && text_equal(known->all[at].id, id) ? &known->all[at] : NULL;
}

static KnownPerson *entry_of_address(const KnownPeople *known, Text address)
{
        return address.len > 0 ? entry_of_id(known, name_index_find(known->addresses, address)) : NULL;
}

static bool former_id_name_or_email_matches(const KnownPerson *k, Text written)
{
        return text_is_among(written, k->former_ids.texts, k->former_ids.count) || names_match(written, k->name) ||
               names_match(written, k->email);
}

const KnownPerson *known_person_named(const Loader *l, Text written)
{
        if (!l->known) /* people.csv did not fit into memory */
                return NULL;
        const KnownPerson *found = entry_of_id(l->known, written) ?: entry_of_address(l->known, written);
        for (const KnownPerson *k = l->known->all; !found && k < l->known->all + l->known->count; k++)
                if (!k->match && written.len > 0 && former_id_name_or_email_matches(k, written))
                        found = k;
        return found;
}

/* ---- rows ------------------------------------------------------------------------------------------------------- */

static bool word_next(Text *rest, Text *ret)
{
        size_t start = 0, end;
        while (start < rest->len && strchr(" ,.-()'", rest->data[start]))
                start++;
        for (end = start; end < rest->len && !strchr(" ,.-()'", rest->data[end]);)
                end++;
        *ret = (Text){ rest->data + start, end - start };
        *rest = text_from_offset(*rest, end);
        return end > start;
}

/* Counts the words of a that also occur in b, and stores the number of a's words in *ret_all. Single letters are
 * ignored. */
static size_t shared_words_count(Text a, Text b, size_t *ret_all)
{
        size_t shared = 0, all = 0;
        for (Text word; word_next(&a, &word);) {
                bool is_shared = false;
                for (Text more = b, other; !is_shared && word_next(&more, &other);)
                        is_shared = text_equal(word, other);
                all += word.len > 1;
                shared += word.len > 1 && is_shared;
        }
        *ret_all = all;
        return shared;
}

/* Returns whether the names share no word. "LIMA, Ana" and "Ana Lima-Roth" do not differ, and a missing name differs
 * from none. */
static bool names_share_no_word(Arena *arena, Text a, Text b)
{
        size_t all;
        return !text_is_empty(a) && !text_is_empty(b) && !text_equal(a, b) &&
               shared_words_count(name_normalize_and_fold_case(arena, a), name_normalize_and_fold_case(arena, b),
                                  &all) == 0;
}

static Text given_name(Text name)
{
        const char *comma = memchr(name.data, ',', name.len);
        Text rest = comma ? text_from_offset(name, (size_t)(comma - name.data)) : name, word;
        (void)word_next(&rest, &word);
        return word;
}

/* Returns whether one name contains all the words of the other, like "LIMA, Ana" and "Ana Lima-Roth", or either name
 * is missing. */
static bool names_agree(Arena *arena, Text first, Text second)
{
        if (text_is_empty(first) || text_is_empty(second))
                return true;
        const Text a = name_normalize_and_fold_case(arena, first), b = name_normalize_and_fold_case(arena, second);
        size_t in_a, in_b;
        return shared_words_count(a, b, &in_a) == in_a || shared_words_count(b, a, &in_b) == in_b;
}

/* Returns whether both names may be the same person's, when the email address or ID has changed. A shared surname is
 * not enough: Ana Lima may become Ana Roth, but not Ivo Lima. */
static bool names_may_be_same_person(Arena *arena, Text before, Text after)
{
        return names_agree(arena, before, after) || text_equal(given_name(name_normalize_and_fold_case(arena, before)),
                                                               given_name(name_normalize_and_fold_case(arena, after)));
}

KnownPerson *known_person_of_row(const RosterRow *row, TextList raw)
{
        const KnownPeople *known = row->l->known;
        KnownPerson *k = raw.count > 0 ? NULL : entry_of_address(known, row->cells[PERSON_EMAIL]);
        if (!k || names_share_no_word(row->l->scratch, k->name, row->cells[PERSON_NAME]))
                k = entry_of_id(known, row->id);
        for (size_t i = 0; !k && i < raw.count; i++)
                k = entry_of_address(known, raw.texts[i]);
        return k && k->dropped_day == 0 ? k : NULL;
}

void known_person_see(const RosterRow *row)
{
        const int64_t today = row->l->known->today;
        KnownPerson *k = known_person_of_row(row, (TextList){ 0 });
        if (k && row->first_day <= today && today <= row->last_day)
                k->has_row_today = true;
}

static void row_fill_from_record(RosterRow *row, KnownPerson *k)
{
        Loader *l = row->l;
        Text *cells = arena_array(l->arena, Text, PERSON_COLUMNS);
        for (size_t i = 0; i < PERSON_COLUMNS; i++)
                cells[i] = arena_text(l->arena, member_text(k->row, l->known->columns[i].name));
        k->has_row_today = true;
        row->cells = cells;
        row->id = cells[PERSON_ID] = arena_text(l->arena, k->id);
        row->first_day = k->first_day;
        row->last_day = k->last_day;
        row->is_inactive = k->is_inactive;
}

bool known_row_restore(RosterRow *row, TextList raw)
{
        KnownPerson *k = known_person_of_row(row, raw);
        if (!k || k->has_row_today)
                return false;
        row_fill_from_record(row, k);
        return true;
}

RosterRow *known_rows_recall(Loader *l, Text file, size_t *ret_count)
{
        RosterRow *rows = arena_array(l->scratch, RosterRow, l->known->count + 1);
        size_t count = 0;
        for (KnownPerson *k = l->known->all; k < l->known->all + l->known->count; k++) {
                if (!k->row)
                        continue;
                rows[count] = (RosterRow){ l, LIST_PEOPLE, file };
                row_fill_from_record(&rows[count++], k);
        }
        *ret_count = count;
        return rows;
}

static int address_compare(const RosterRow *a, const RosterRow *b)
{
        const Text x = a->cells[PERSON_EMAIL], y = b->cells[PERSON_EMAIL];
        return x.len != y.len ? (x.len > y.len) - (x.len < y.len) : x.len > 0 ? strncasecmp(x.data, y.data, x.len) : 0;
}

static int address_order(const void *left, const void *right)
{
        const RosterRow *a = left, *b = right;
        return address_compare(a, b) ?: (a->first_day > b->first_day) - (a->first_day < b->first_day);
}

/* Joins the rows of one email address under the latest row's ID. If any two periods overlap, the address is a shared
 * mailbox and nothing is joined. */
static void same_address_rows_unify_ids(RosterRow *rows, size_t count)
{
        for (size_t i = 1; i < count; i++)
                if (rows[i].first_day <= rows[i - 1].last_day)
                        return;
        for (RosterRow *next = rows + count - 1, *row; next > rows; next = row) {
                row = next - 1;
                const bool has_same_id = text_equal(row->id, next->cells[PERSON_ID]);
                if (text_equal(row->id, next->id) ||
                    (!has_same_id &&
                     (next->first_day - row->last_day > RETURN_DAYS_MAX ||
                      !names_may_be_same_person(row->l->scratch, row->cells[PERSON_NAME], next->cells[PERSON_NAME]))))
                        continue;
                row->written_id = row->id;
                row->id = next->id;
        }
}

void known_rows_join(RosterRow *rows, size_t count)
{
        qsort(rows, count, sizeof(RosterRow), address_order);
        for (size_t first = 0, next = 1; first < count; first = next++) {
                while (next < count && address_compare(&rows[first], &rows[next]) == 0)
                        next++;
                if (rows[first].cells[PERSON_EMAIL].len > 0)
                        same_address_rows_unify_ids(&rows[first], next - first);
        }
}

/* ---- matching people with the previous record ---- */

/* Returns whether p is the row that represents its person: today's row, or else the next one, or else the last. */
static bool is_representative_row(const Loader *l, const Person *p)
{
        const Roster *roster = &l->config->roster;
        const bool is_first = p == roster->persons || !text_equal(p[-1].id, p->id);
        const bool is_last = p + 1 == roster->persons + roster->person_count || !text_equal(p[1].id, p->id);
        return (is_first || !wall_before(l->now, p[-1].until)) && (is_last || wall_before(l->now, p->until));
}

typedef enum MatchBasis {
        SAME_ID_AND_ADDRESS,
        SAME_ADDRESS,
        SAME_ID,
        /* The remaining ones apply if both the ID and the address have changed. */
        STATED_FORMER_ID,
        SAME_NAME,
        SAME_GIVEN_NAME_AND_FIRST_DAY,
        MATCH_BASIS_MAX,
} MatchBasis;

/* Maps from one identifying detail to the ID, in the previous file and in the new one. */
typedef struct DetailIndex {
        NameIndex *before, *after;
} DetailIndex;

/* Returns the detail that this basis compares, or an absent text. */
static Text identifying_detail(Arena *arena, MatchBasis basis, Text name, int64_t first_day)
{
        if (basis == SAME_NAME)
                return name;
        if (first_day <= 0 || text_is_empty(name))
                return TEXT_NONE;
        return arena_textf(arena, "%lld," TEXT_F, (long long)first_day, TEXT_ARG(given_name(name)));
}

static DetailIndex detail_index_build(const Loader *l, MatchBasis basis)
{
        const Roster *roster = &l->config->roster;
        const DetailIndex index = { name_index_new(l->scratch), name_index_new(l->scratch) };
        for (const KnownPerson *k = l->known->all; k < l->known->all + l->known->count; k++)
                if (k->dropped_day == 0)
                        name_index_add(index.before, identifying_detail(l->scratch, basis, k->name, k->first_day),
                                       k->id);
        for (size_t i = 0; i < roster->person_count; i++) {
                const Person *p = &roster->persons[i];
                name_index_add(index.after, identifying_detail(l->scratch, basis, p->name, l->person_rows[i].first_day),
                               p->id);
        }
        return index;
}

static bool cell_has_changed(const KnownPerson *k, const RosterRow *row, size_t column)
{
        const Text before = member_text(k->row, row->l->known->columns[column].name), after = row->cells[column];
        return before.len > 0 && after.len > 0 && !names_match(before, after);
}

/* Returns whether the row differs from the entry in a way that a new ID and address do not explain. A manager who was
 * renumbered too is no such difference. */
static bool row_suggests_namesake(const KnownPerson *k, const RosterRow *row)
{
        if (row->first_day != k->first_day)
                return true;
        if (cell_has_changed(k, row, PERSON_MANAGER) && roster_knows_person(row->l, k->manager))
                return true;
        return cell_has_changed(k, row, PERSON_PHONE) || cell_has_changed(k, row, PERSON_UNIT) ||
               cell_has_changed(k, row, PERSON_COUNTRY) || cell_has_changed(k, row, PERSON_TIME_ZONE);
}

/* Finds the entry whose row p's row has replaced in this very load, if nobody else in either file has their detail. */
static KnownPerson *replaced_entry_find(const Loader *l, const Person *p, MatchBasis basis, DetailIndex index)
{
        const RosterRow *row = &l->person_rows[p - l->config->roster.persons];
        const Text detail = identifying_detail(l->scratch, basis, p->name, row->first_day);
        if (!name_index_find(index.after, detail).data)
                return NULL;
        KnownPerson *k = entry_of_id(l->known, name_index_find(index.before, detail));
        if (!k || entry_has_left(l->known, k) || row_suggests_namesake(k, row))
                return NULL;
        /* Two joiners may well share a first day, and one of them may have withdrawn. */
        return basis == SAME_NAME || k->first_day < l->known->today ? k : NULL;
}

/* Finds the previous entry of a person whose ID has changed, by email address. `addresses` indexes the new file. */
static KnownPerson *renumbered_find(const Loader *l, const Person *p, const NameIndex *addresses)
{
        const KnownPeople *known = l->known;
        if (text_is_empty(p->email))
                return NULL;
        KnownPerson *k = name_index_find(addresses, p->email).data ? entry_of_address(known, p->email) : NULL;
        if (!k && p->name.len > 0)
                k = entry_of_id(known, name_index_find(known->named_addresses,
                                                       address_and_name_key(l->scratch, p->email, p->name)));
        if (!k || names_share_no_word(l->scratch, k->name, p->name))
                return NULL;
        /* If the old ID is still in the file under the same name, nobody was renumbered: only the addresses were
         * mixed up. */
        const Person *holder = roster_person_last(&l->config->roster, k->id, WALL_NEVER);
        return holder && names_match(holder->name, k->name) ? NULL : k;
}

static KnownPerson *unmatched_entry_find(const Loader *l, const Person *p, MatchBasis basis, const NameIndex *addresses)
{
        KnownPerson *k = basis == SAME_ADDRESS ? renumbered_find(l, p, addresses) : entry_of_id(l->known, p->id);
        if (!k || k->match)
                return NULL;
        if (basis == SAME_ID_AND_ADDRESS)
                return p->email.len > 0 && names_match(k->email, p->email) ? k : NULL;
        /* A leaver's links must not work again for a joiner of a similar name. */
        if (entry_has_left(l->known, k) && p->until.us > l->now.us && !names_agree(l->scratch, k->name, p->name))
                return NULL;
        const bool has_no_address = text_is_empty(k->email) && text_is_empty(p->email);
        return basis == SAME_ADDRESS || has_no_address || names_may_be_same_person(l->scratch, k->name, p->name) ? k
                                                                                                                 : NULL;
}

/* Returns the ID as the key, or "ID:2", "ID:3" and so on if that key is taken. No ID contains a colon, so such a key
 * cannot clash with one. */
static Text key_new(const Loader *l, Text id)
{
        const bool is_taken = text_equal(name_index_find(l->known->keys, id), id) ||
                              (name_index_has(l->known->keys, id) && !name_index_find(l->known->keys, id).data);
        Text key = id;
        for (int n = 2; is_taken && name_index_has(l->known->keys, key); n++)
                key = arena_textf(l->arena, TEXT_F ":%d", TEXT_ARG(id), n);
        return key;
}

static void former_id_add(const Loader *l, Text id, Text *ids, size_t *count)
{
        if (id.len > 0 && !roster_knows_person(l, id) && !text_is_among(id, ids, *count))
                ids[(*count)++] = arena_text(l->arena, id);
}

/* Sets the key and the former IDs in all rows of the person. k is their previous entry, or NULL for a new person. */
static void identity_set(Loader *l, Person *persons, const Person *main, const KnownPerson *k)
{
        const size_t first = roster_first_row(&l->config->roster, main->id);
        size_t end = first, count = 0;
        while (end < l->config->roster.person_count && text_equal(persons[end].id, main->id))
                end++;
        Text *former = arena_array(l->arena, Text, (k ? k->former_ids.count : 0) + end - first + 1);
        for (size_t i = 0; k && i <= k->former_ids.count; i++)
                former_id_add(l, i < k->former_ids.count ? k->former_ids.texts[i] : k->id, former, &count);
        for (size_t i = first; i < end; i++)
                former_id_add(l, l->person_rows[i].written_id, former, &count);
        const Text key = k ? arena_text(l->arena, k->key) : key_new(l, main->id);
        for (size_t i = first; i < end; i++) {
                persons[i].key = key;
                persons[i].former_ids = (TextList){ former, count };
        }
}

static void entries_match(Loader *l, Person *persons, MatchBasis basis, Employment employment,
                          const NameIndex *addresses)
{
        const Roster *roster = &l->config->roster;
        for (const Person *p = persons; p < persons + roster->person_count; p++) {
                if (p->key.data || !is_representative_row(l, p) ||
                    roster_employment(roster, p->id, l->now) != employment)
                        continue;
                KnownPerson *k = unmatched_entry_find(l, p, basis, addresses);
                if (!k)
                        continue;
                k->match = p;
                identity_set(l, persons, p, k);
        }
}

/* A matched entry must not have a row of its own any more. */
static void replaced_entries_match(Loader *l, Person *persons, MatchBasis basis)
{
        const Person *end = persons + l->config->roster.person_count;
        DetailIndex index = { 0 };
        for (const Person *p = persons; p < end && l->known->count > 0; p++) {
                if (p->key.data || !is_representative_row(l, p))
                        continue;
                const RosterRow *row = &l->person_rows[p - persons];
                if (basis != STATED_FORMER_ID && !index.before)
                        index = detail_index_build(l, basis);
                KnownPerson *k = basis == STATED_FORMER_ID ? entry_of_id(l->known, row->cells[PERSON_FORMER_ID])
                                                           : replaced_entry_find(l, p, basis, index);
                if (!k || k->match || roster_knows_person(l, k->id))
                        continue;
                k->match = p;
                identity_set(l, persons, p, k);
        }
}

/* Returns the earlier values and the previous one, without the current value of the person `id`, and those that others use. */
static TextList former_values(const Loader *l, TextList earlier, Text previous, Text current, Text id,
                              const NameIndex *in_use)
{
        Text *values = NULL;
        size_t count = 0;
        for (size_t i = 0; i <= earlier.count; i++) {
                const Text value = i < earlier.count ? earlier.texts[i] : previous;
                const bool is_taken = name_index_has(in_use, value) && !text_equal(name_index_find(in_use, value), id);
                if (text_is_empty(value) || names_match(value, current) || is_taken)
                        continue;
                values = values ?: arena_array(l->arena, Text, earlier.count + 1);
                values[count++] = arena_text(l->arena, value);
        }
        return (TextList){ values, count };
}

/* A former name or address ends for good once somebody else has it, because tables may then mean that person. */
static void former_names_set(const Loader *l, Person *persons, const NameIndex *addresses)
{
        const Roster *roster = &l->config->roster;
        NameIndex *names = name_index_new(l->scratch);
        for (size_t i = 0; i < roster->person_count; i++)
                name_index_add(names, persons[i].name, persons[i].id);
        for (const KnownPerson *k = l->known->all; k < l->known->all + l->known->count; k++) {
                /* A wholly different name is a successor's, who has taken over an ID and a mailbox. */
                if (!k->match || names_share_no_word(l->scratch, k->name, k->match->name))
                        continue;
                const TextList former_names =
                        former_values(l, k->former_names, k->name, k->match->name, k->match->id, names);
                const TextList former_addresses =
                        former_values(l, k->former_addresses, k->email, k->match->email, k->match->id, addresses);
                for (size_t i = roster_first_row(roster, k->match->id);
                     i < roster->person_count && text_equal(persons[i].id, k->match->id); i++) {
                        persons[i].former_names = former_names;
                        persons[i].former_addresses = former_addresses;
                }
        }
}

static bool name_and_address_have_changed(const KnownPerson *previous, const Person *p)
{
        const bool has_both_names = p->name.len > 0 && previous->name.len > 0;
        return has_both_names && !names_match(previous->name, p->name) && !names_match(previous->email, p->email);
}

/* Returns the leaver's ID, or "KEY:former" if the ID has been reused, so that their cases and statistics do not pass
 * to its new holder. No row's ID has a colon. */
static Text leaver_unique_id(const Loader *l, const KnownPerson *k)
{
        return roster_knows_person(l, k->id) ? arena_join(l->scratch, k->key, TEXT(":former")) : k->id;
}

static const Roster *leavers_roster_build(const Loader *l)
{
        Roster *leavers = arena_new_of(l->arena, Roster);
        Person *persons = NULL;
        size_t capacity = 0;
        for (const KnownPerson *k = l->known->all; k < l->known->all + l->known->count; k++) {
                if (k->match || !k->id.data)
                        continue;
                persons = arena_grow(l->arena, persons, leavers->person_count, &capacity, sizeof(Person));
                persons[leavers->person_count++] = (Person){ .id = arena_text(l->arena, leaver_unique_id(l, k)),
                                                             .name = arena_text(l->arena, k->name),
                                                             .email = arena_text(l->arena, k->email),
                                                             .manager = arena_text(l->arena, k->manager),
                                                             .director = arena_text(l->arena, k->director),
                                                             .key = arena_text(l->arena, k->key) };
        }
        if (persons)
                qsort(persons, leavers->person_count, sizeof(Person), person_order);
        leavers->persons = persons;
        roster_index_people(leavers, l->now, l->arena);
        return leavers;
}

void known_people_match(Loader *l, Person *persons)
{
        const Person *end = persons + l->config->roster.person_count;
        NameIndex *addresses = name_index_new(l->scratch);
        for (const Person *p = persons; p < end; p++)
                name_index_add(addresses, p->email, p->id);
        for (MatchBasis basis = 0; basis <= SAME_ID; basis++)
                for (Employment employment = 0; employment < EMPLOYMENT_MAX; employment++)
                        entries_match(l, persons, basis, employment, addresses);
        for (MatchBasis basis = STATED_FORMER_ID; basis < MATCH_BASIS_MAX; basis++)
                replaced_entries_match(l, persons, basis);
        former_names_set(l, persons, addresses);
        for (const Person *p = persons; p < end; p++) {
                const KnownPerson *previous = is_representative_row(l, p) ? entry_of_id(l->known, p->id) : NULL;
                if (!p->key.data)
                        identity_set(l, persons, p, NULL);
                if (previous && previous->match != p)
                        row_fault(&l->person_rows[p - persons], "this ID used to belong to somebody else (settings and "
                                                                "tables that use it now refer to this person)");
                else if (previous && name_and_address_have_changed(previous, p))
                        row_report(&l->person_rows[p - persons], true,
                                   "both the name and the email address have changed (%s keeps their cases and links "
                                   "under the new name)",
                                   quoted(l, previous->name));
        }
        l->config->roster.leavers = leavers_roster_build(l);
}

/* ---- the next record -------------------------------------------------------------------------------------------- */

static void texts_write(JsonWriter *w, const char *name, TextList list)
{
        json_field_open(w, name, '[');
        for (size_t i = 0; i < list.count; i++)
                json_put_text(w, list.texts[i]);
        json_close(w, ']');
}

static void entry_write_open(JsonWriter *w, const KnownPerson *k)
{
        json_open(w, '{');
        json_members(w, J_TEXT("key", k->key), J_TEXT("id", k->id), J_TEXT("name", k->name), J_TEXT("email", k->email),
                     J_TEXT("manager", k->manager), J_TEXT("director", k->director),
                     J_INTEGER("first_day", k->first_day), J_INTEGER("last_day", k->last_day),
                     J_INTEGER("dropped_day", k->dropped_day));
        texts_write(w, "former_ids", k->former_ids);
}

static void person_write(const Loader *l, const Person *p, JsonWriter *w)
{
        const RosterRow *row = &l->person_rows[p - l->config->roster.persons];
        entry_write_open(w, &(KnownPerson){ p->key, p->id, p->name, p->email, p->manager, p->director, p->former_ids,
                                            row->first_day, row->last_day });
        if (p->former_names.count > 0)
                texts_write(w, "former_names", p->former_names);
        if (p->former_addresses.count > 0)
                texts_write(w, "former_addresses", p->former_addresses);
        if (!l->known->ignores_status)
                json_field_bool(w, INACTIVE_KEY, row->is_inactive);
        json_field_open(w, "row", '{');
        for (size_t i = PERSON_ID + 1; i < PERSON_COLUMNS; i++)
                if (row->cells[i].data)
                        json_field_text(w, l->known->columns[i].name, row->cells[i]);
        json_close(w, '}');
        json_close(w, '}');
}

/* A leaver's key stays reserved, so that their links never open for somebody else. */
static void leaver_write(const Loader *l, KnownPerson k, JsonWriter *w)
{
        k.dropped_day = k.dropped_day ?: l->known->today;
        k.id = leaver_unique_id(l, &k);
        entry_write_open(w, &k);
        json_close(w, '}');
}

void known_people_save(Loader *l)
{
        const Roster *roster = &l->config->roster;
        Buffer b = buffer_in(l->scratch);
        JsonWriter w = json_writer(&b);
        /* Growing would leave a copy behind at each doubling. */
        (void)buffer_room(&b, 2 * l->config->lists[LIST_PEOPLE].len + ENTRY_BYTES * roster->person_count);
        json_open(&w, '[');
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if (is_representative_row(l, p))
                        person_write(l, p, &w);
        for (const KnownPerson *k = l->known->all; k < l->known->all + l->known->count; k++)
                if (!k->match)
                        leaver_write(l, *k, &w);
        json_close(&w, ']');
        l->config->known_people = arena_text(l->arena, buffer_text(&b));
}
