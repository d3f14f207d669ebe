#include "init_account_key.h"

#include "init_mapping.h"

/* The field for a key that is neither the account nor another standard field. */
#define CUSTOM_KEY_FIELD "account_key"

/* The standard fields that may identify an account, best first. */
static const FieldId KEY_FIELDS[] = { FIELD_ACCOUNT, FIELD_CUSTOMER, FIELD_NAME, FIELD_EMAIL };

typedef struct AccountKey {
        TableColumn *column;
        const SampleLeaf *leaf; /* NULL: no field was found */
        size_t matched;
} AccountKey;

/* ---- The proposal ---- */

/* Finds the field that matches the column most often. Small numbers match a column of counts or row numbers by
 * chance, so they need a fitting heading. A field that is not mapped yet needs one too. */
static AccountKey column_match(const InitRun *x, TableColumn *column, bool is_named)
{
        const ResponseSample *s = &x->input.sample;
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        const LookupTable index = table_column_index(&x->answers.account_table.profile, column, scratch);
        AccountKey best = { column };
        for (size_t i = 0; i < COUNT_OF(KEY_FIELDS); i++) {
                const SampleLeaf *leaf = source_mapped_leaf(x->loaded, KEY_FIELDS[i], s);
                if (!leaf || (!is_named && count_is_majority_of_values(leaf, leaf->numbers)))
                        continue;
                const size_t matched = key_match_count(s, leaf, &index);
                if (matched > best.matched)
                        best = (AccountKey){ column, leaf, matched };
        }
        const FieldMatch other = key_field_find(s, &x->source, &index);
        const bool is_credible =
                other.certainty >= CERTAINTY_LIKELY && (is_named || words_name_account(other.leaf->words));
        return is_credible && other.matched > best.matched ? (AccountKey){ column, other.leaf, other.matched } : best;
}

static AccountKey key_find_by_values(const InitRun *x)
{
        const TableProfile *t = &x->answers.account_table.profile;
        AccountKey best = { 0 };
        for (TableColumn *column = t->columns; column < t->columns + t->count; column++) {
                if (!table_column_is_mostly_distinct(t, column))
                        continue;
                const AccountKey key = column_match(x, column, words_name_account(column->words));
                if (key.matched > best.matched)
                        best = key;
        }
        return best;
}

/* Returns the mapped field that suits a column whose values match nothing, or NULL. */
static const SampleLeaf *leaf_for_heading(const InitRun *x, const TableColumn *column)
{
        const SampleLeaf *account = source_mapped_leaf(x->loaded, FIELD_ACCOUNT, &x->input.sample);
        const SampleLeaf *customer = source_mapped_leaf(x->loaded, FIELD_CUSTOMER, &x->input.sample);
        if (account && words_name_id(account->words) == words_name_id(column->words))
                return account;
        return customer && words_name_id(column->words) ? customer : account;
}

/* A small sample, or none, may have no response of a listed account. */
static AccountKey key_find_by_headings(const InitRun *x, const ColumnEvidence *evidence)
{
        const TableProfile *t = &x->answers.account_table.profile;
        const SampleLeaf *account = source_mapped_leaf(x->loaded, FIELD_ACCOUNT, &x->input.sample);
        const bool has_name = account && !words_name_id(account->words);
        TableColumn *column =
                column_guess(t, has_name ? MEANING_ACCOUNT_NAME : MEANING_ACCOUNT_ID, evidence).columns[0];
        const SampleLeaf *leaf = column ? leaf_for_heading(x, column) : NULL;
        return (AccountKey){ leaf ? column : NULL, leaf };
}

/* ---- Questions ---- */

static void match_explain(const InitRun *x, const AccountKey *key)
{
        Arena *arena = x->q->arena;
        fprintf(stderr, "The column %s matches the field %s in %zu of %zu sampled responses.\n",
                report_quote(arena, key->column->heading), sample_example_text(arena, key->leaf->path), key->matched,
                x->input.sample.count);
}

static bool key_column_ask(InitRun *x, const ColumnEvidence *evidence, AccountKey *ret)
{
        static const ColumnQuestion QUESTION = { "match", "the account's name or ID, as it appears in the responses",
                                                 .is_required = true };
        InitTable *table = &x->answers.account_table;
        AccountKey key = key_find_by_values(x);
        if (key.matched == 0)
                key = key_find_by_headings(x, evidence);
        if (x->prompt.is_interactive)
                init_table_list(table);
        if (x->prompt.is_interactive && key.matched > 0)
                match_explain(x, &key);

        const ColumnGuess guess = { { key.column }, key.column ? CERTAINTY_LIKELY : CERTAINTY_NONE };
        ColumnChoice choice;
        if (!init_column_choose(&x->prompt, table, &QUESTION, guess, &choice))
                return false;
        must(choice.columns[0] != NULL); /* The column is required. */
        *ret = choice.columns[0] == key.column ? key : column_match(x, choice.columns[0], true);
        if (x->prompt.is_interactive && ret->column != key.column && ret->matched > 0)
                match_explain(x, ret);
        return true;
}

/* Chooses the field for a column that matches no sampled response. */
static bool key_field_ask(InitRun *x, AccountKey *key)
{
        const ResponseSample *s = &x->input.sample;
        const char *heading = report_quote(s->arena, key->column->heading);
        const char *menu = leaves_menu_text(s->arena, sample_menu_leaves(s));
        key->leaf = leaf_for_heading(x, key->column);
        if (x->prompt.is_interactive && s->count > 0) {
                fprintf(stderr, "No sampled response matches the column %s. The fields are:%s\n", heading, menu);
                return init_field_ask(&x->prompt, s, "Which field is compared with it? Enter its number or path", true,
                                      &key->leaf);
        }
        return key->leaf || request_fail(x->q, ERROR_USAGE,
                                         "no field matches the column %s of \"%s\"; choose one with --account PATH%s%s",
                                         heading, x->args->accounts.data, s->count > 0 ? ":" : "", menu);
}

/* Returns the name of the field that has the key, and maps one if there is none yet. A number would be a poor account
 * name in alerts. */
static Text key_field_map(InitRun *x, const AccountKey *key)
{
        for (size_t i = 0; i < COUNT_OF(KEY_FIELDS); i++) {
                const SampleLeaf *mapped = source_mapped_leaf(x->loaded, KEY_FIELDS[i], &x->input.sample);
                if (mapped && text_equal(mapped->path, key->leaf->path))
                        return text_from(field_known(KEY_FIELDS[i])->name);
        }
        const bool has_account = x->loaded->place_of[FIELD_ACCOUNT] || x->source.chosen[FIELD_ACCOUNT];
        if (!has_account && !words_name_id(key->column->words)) {
                x->source.chosen[FIELD_ACCOUNT] = key->leaf;
                return TEXT("account");
        }
        source_plan_add_custom(&x->source, (CustomField){ TEXT(CUSTOM_KEY_FIELD), key->leaf }, x->q->arena);
        return TEXT(CUSTOM_KEY_FIELD);
}

bool init_account_key_ask(InitRun *x, TableColumn *given, const ColumnEvidence *evidence)
{
        AccountKey key = { 0 };
        if (given)
                key = column_match(x, given, true);
        else if (!key_column_ask(x, evidence, &key))
                return false;
        if (key.matched == 0 && !key_field_ask(x, &key))
                return false;
        x->answers.account_lookup.key = (LookupPlanField){ key_field_map(x, &key), key.column->heading };
        return true;
}
