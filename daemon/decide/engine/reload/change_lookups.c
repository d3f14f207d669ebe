#include "change_lookups.h"

#include "rules/lookup.h"

enum {
        ROWS_MANY = 20,
        ONE_IN_FEW = 5,   /* Such a share is large in any table, from two rows on. */
        ONE_IN_MANY = 20, /* Accounts come and go every night, so a big table may lose this share unasked. */
};

typedef struct TableChange {
        size_t gone, moved;
} TableChange;

static const FieldLookup *counterpart_find(const FieldTable *fields, const FieldLookup *lookup)
{
        for (size_t i = 0; i < fields->lookup_count && lookup->copy_name.data; i++) {
                const FieldLookup *other = &fields->lookups[i];
                if (text_equal(other->copy_name, lookup->copy_name) && other->key_count == lookup->key_count)
                        return other;
        }
        return NULL;
}

static Text row_text(const FieldLookup *lookup, const LookupRow *row, FieldId field)
{
        const Value *value = &lookup_row_values(&lookup->table, row)[lookup_field_index(lookup, field)];
        return value->type == VALUE_TEXT ? value->text : TEXT_NONE;
}

/* A leaver's rows need a successor, so they do not count. */
static bool owner_is_replaced(const Roster *roster, Text was, Text is, WallTime now)
{
        if (!was.data || text_equal(was, is))
                return false;
        const Text former = roster_canonical_id(roster, was);
        return roster_has(roster, former, now) && !text_equal(former, roster_canonical_id(roster, is));
}

static TableChange tables_compare(const Config *before, const FieldLookup *was, const Config *next,
                                  const FieldLookup *is, WallTime now)
{
        /* Fields are numbered anew at each load, so the first that names owners is found by its name. */
        const uint64_t owner_fields = is->filled_fields & routes_owner_fields(&next->routes);
        const FieldId field = owner_fields != 0 ? (FieldId)__builtin_ctzll(owner_fields) : FIELD_ID;
        FieldId old_field = FIELD_ID;
        (void)field_find(&before->fields, next->fields.fields[field].name, &old_field);
        const bool has_owners = was->filled_fields >> old_field & 1;

        TableChange change = { 0 };
        for (const LookupRow *old = was->table.rows; old < was->table.rows + was->table.count; old++) {
                const LookupRow *row = lookup_table_find(&is->table, old->key);
                if (!row)
                        change.gone++;
                else if (has_owners)
                        change.moved += owner_is_replaced(&next->roster, row_text(was, old, old_field),
                                                          row_text(is, row, field), now);
        }
        return change;
}

static bool is_large(const TableChange *change, size_t rows)
{
        if (change->gone > 1 && change->gone * ONE_IN_FEW > rows)
                return true;
        if (change->gone > ROWS_MANY && change->gone * ONE_IN_MANY > rows)
                return true;
        return change->moved > ROWS_MANY && change->moved * ONE_IN_FEW > rows;
}

static void count_add(ChangeCount *count, const FieldLookup *was, size_t gone, Arena *arena)
{
        count->before += was->table.count;
        count->gone += gone;
        if (gone > 0)
                count->gone_names = arena_textf(arena, TEXT_F "%s%zu in " TEXT_F, TEXT_ARG(count->gone_names),
                                                count->gone_names.len > 0 ? ", " : "", gone, TEXT_ARG(was->file));
}

bool change_lookups_count(const Config *before, const Config *next, WallTime now, Arena *arena, Change *change)
{
        bool has_large = false;
        for (size_t i = 0; i < next->fields.lookup_count; i++) {
                const FieldLookup *is = &next->fields.lookups[i], *was = counterpart_find(&before->fields, is);
                if (!was || was->checksum == is->checksum)
                        continue;
                const TableChange table = tables_compare(before, was, next, is, now);
                count_add(&change->counts[CHANGE_ROWS], was, table.gone, arena);
                count_add(&change->counts[CHANGE_ROW_OWNERS], was, table.moved, arena);
                change->counts[CHANGE_ROWS].fresh += is->table.count - (was->table.count - table.gone);
                has_large |= is_large(&table, was->table.count);
        }
        return has_large;
}
