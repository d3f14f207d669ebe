/* lookup_owners.c - checks the people whom the lookups' tables name as owners, and lists them for config/vacancies.h. */
#include <stdlib.h>

#include "config/lookup_load.h"
#include "config/roster_load.h"

typedef struct OwnerCell {
        Text name;
        unsigned line;
} OwnerCell;

typedef struct OwnerCells {
        OwnerCell *items;
        size_t count;
} OwnerCells;

static int cell_order(const void *left, const void *right)
{
        const OwnerCell *a = left, *b = right;
        const int order = text_compare(a->name, b->name);
        return order != 0 ? order : (a->line > b->line) - (a->line < b->line);
}

static void cell_add(OwnerCells *all, const Roster *roster, const Value *value, unsigned line)
{
        if (value->type != VALUE_TEXT)
                return;
        const Text id = roster_resolve_with_leavers(roster, value->text);
        all->items[all->count++] = (OwnerCell){ id.data ? id : value->text, line };
}

/* Returns the values of the lookup's field with this index, sorted by name. */
static OwnerCells cells_collect(const Loader *l, const FieldLookup *lookup, size_t index)
{
        const Roster *roster = &l->config->roster;
        const LookupTable *table = &lookup->table;
        OwnerCells all = { arena_array(l->scratch, OwnerCell, table->count + roster->territory_count + 1) };
        for (size_t i = 0; i < table->count; i++)
                cell_add(&all, roster, &lookup_row_values(table, &table->rows[i])[index], table->rows[i].line);
        for (size_t i = 0; lookup->is_of_territories && i < roster->territory_count; i++)
                if (wall_before(l->now, roster->territories[i].until))
                        cell_add(&all, roster, &roster->territories[i].values[index], l->territory_rows[i].line);
        qsort(all.items, all.count, sizeof(OwnerCell), cell_order);
        return all;
}

/* A leaver is no fault, but a vacancy. */
static void owner_check(Loader *l, Text heading, const TableOwner *owner)
{
        if (roster_resolve_with_leavers(&l->config->roster, owner->name).data)
                return;
        const Text rows = owner->rows > 1 ? arena_textf(l->scratch, "these %zu rows", owner->rows) : TEXT("this row");
        loader_fault(l, owner->file, owner->line, arena_join(l->scratch, owner->file, TEXT(": "), owner->name),
                     TEXT_F " %s (the cases of " TEXT_F " go to a later route's owner)", TEXT_ARG(heading),
                     loader_unknown_party_text(l, owner->name), TEXT_ARG(rows));
}

static void column_check(Loader *l, const FieldLookup *lookup, FieldId field)
{
        const size_t index = lookup_field_index(lookup, field);
        const OwnerCells all = cells_collect(l, lookup, index);
        for (size_t first = 0, next = 1; first < all.count; first = next++) {
                const OwnerCell *cell = &all.items[first];
                while (next < all.count && text_equal(all.items[next].name, cell->name))
                        next++;
                TableOwner *owner = arena_new_of(l->arena, TableOwner);
                *owner = (TableOwner){ l->config->table_owners, lookup->file, cell->name, cell->line, next - first };
                l->config->table_owners = owner;
                owner_check(l, lookup->headings[lookup->fields[index].columns[0]], owner);
        }
}

void load_lookup_owners(Loader *l)
{
        const FieldTable *fields = &l->config->fields;
        const uint64_t owner_fields = l->people_are_incomplete ? 0 : routes_owner_fields(&l->config->routes);
        for (const FieldLookup *lookup = fields->lookups; lookup < fields->lookups + fields->lookup_count; lookup++) {
                (void)loader_charge_to(l, lookup->file);
                for (uint64_t rest = lookup->filled_fields & owner_fields; rest != 0; rest &= rest - 1)
                        column_check(l, lookup, (FieldId)__builtin_ctzll(rest));
        }
}
