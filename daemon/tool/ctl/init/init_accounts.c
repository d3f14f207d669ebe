#include "init_accounts.h"

#include "base/clock.h"
#include "init_account_key.h"
#include "init_mapping.h"
#include "rules/expr.h"
#include "setup/table_value.h"

typedef struct AccountsDialog {
        InitRun *run;
        Arena *arena;
        InitTable *table;
        LookupPlan *lookup;
        ColumnEvidence evidence;
        const char *key_name; /* The name under which a --column flag has chosen the key; NULL: none has. */
} AccountsDialog;

/* ---- The file ---- */

/* Returns the first error, with the line if it has one, or NULL. */
static const char *report_first_error(const Report *report, Arena *arena)
{
        for (const Problem *p = report->problems; p < report->problems + report->count; p++) {
                if (p->is_warning)
                        continue;
                const Text line = p->line > 0 ? arena_textf(arena, "line %u: ", p->line) : TEXT("");
                return arena_join(arena, line, p->message).data;
        }
        return NULL;
}

static bool accounts_read(InitRun *x)
{
        static const CsvLayout NO_COLUMNS;
        Arena *arena = x->q->arena;
        InitAnswers *a = &x->answers;
        const Text path = x->args->accounts;
        if (!init_table_file_read(x->q, path, x->args->encoding, &a->accounts, &a->account_lookup.encoding))
                return false;

        CLEANUP(report_freep) Report *report = report_new();
        const CsvHeader header = csv_header_read(arena, a->accounts, &NO_COLUMNS, NULL);
        a->account_table.profile = table_profile_read(arena, path, a->accounts, &header, report);
        const char *fault = report_first_error(report, arena);
        if (!fault && a->account_table.profile.count < 2)
                fault = "it needs headings for at least two columns, such as the account and its manager";
        if (!fault && a->account_table.profile.row_count == 0)
                fault = "it has no rows below its headings";
        return !fault ||
               request_fail(x->q, ERROR_CONFIG, "cannot use \"%s\", so nothing was written: %s", path.data, fault);
}

/* ---- Flags ---- */

/* Splits "accounts.NAME=HEADING". Returns false for a flag about another table. */
static bool flag_split(Text flag, Text *ret_name, Text *ret_heading)
{
        if (!text_scan(&flag, "accounts."))
                return false;
        (void)text_split(&flag, '=', ret_name);
        *ret_heading = flag;
        /* Anybody who has just mapped people.id or people.manager would write these. */
        if (text_is(*ret_name, "manager") || text_is(*ret_name, "owner"))
                *ret_name = TEXT(INIT_ACCOUNT_MANAGER);
        if (text_is(*ret_name, "id"))
                *ret_name = TEXT("match");
        if (text_is(*ret_name, "revenue"))
                *ret_name = TEXT("value");
        return true;
}

static bool flags_check(const AccountsDialog *x)
{
        const TextList flags = x->run->args->column;
        for (size_t i = 0; i < flags.count; i++) {
                Text name, heading;
                if (!flag_split(flags.texts[i], &name, &heading))
                        continue;
                if (!heading.data || !expr_is_field_name(name))
                        return request_fail(x->run->q, ERROR_USAGE,
                                            "--column %s is invalid; write it as accounts.FIELD=HEADING, with a field "
                                            "name of letters, digits and underscores",
                                            report_quote(x->arena, flags.texts[i]));
                if (text_is(heading, "-") && x->table->profile.count > 0)
                        continue;
                TableColumn *column = init_flag_column_find(x->run->q, x->table, flags.texts[i], heading);
                if (!column)
                        return false;
                column->is_taken = true;
        }
        return true;
}

/* Returns whether a flag names the field. *ret gets its column, or NULL if the flag declines the field with "-". */
static bool flag_column_find(const AccountsDialog *x, Text wanted, TableColumn **ret)
{
        const TextList flags = x->run->args->column;
        for (size_t i = flags.count; i-- > 0;) {
                Text name, heading;
                if (flag_split(flags.texts[i], &name, &heading) && text_equal(name, wanted)) {
                        *ret = text_is(heading, "-") ? NULL : table_profile_find(&x->table->profile, heading);
                        return true;
                }
        }
        return false;
}

/* ---- The lookup ---- */

/* A flag for the customer or the account selects the row too, if the responses have that field. */
static bool key_ask(AccountsDialog *x)
{
        static const char *const NAMES[] = { "match", "customer", "account" };
        const bool applies[] = { true, true, x->run->loaded->place_of[FIELD_ACCOUNT] != NULL };
        TableColumn *given = NULL;
        for (size_t i = 0; i < COUNT_OF(NAMES) && !given; i++)
                if (applies[i] && flag_column_find(x, text_from(NAMES[i]), &given) && given)
                        x->key_name = NAMES[i];
        return init_account_key_ask(x->run, given, &x->evidence);
}

/* Sets *ret to the column for the question's field, or to NULL if there is none. */
static bool field_column_choose(AccountsDialog *x, const ColumnQuestion *question, ColumnGuess guess, TableColumn **ret)
{
        ColumnChoice choice = { 0 };
        if (flag_column_find(x, text_from(question->key), ret))
                return true;
        if (init_table_unused_text(x->table).len > 0 &&
            !init_column_choose(&x->run->prompt, x->table, question, guess, &choice))
                return false;
        *ret = choice.columns[0];
        return true;
}

static bool manager_ask(AccountsDialog *x)
{
        static const ColumnQuestion QUESTION = { INIT_ACCOUNT_MANAGER,
                                                 "the account manager, who then gets the account's cases" };
        const ColumnGuess guess = column_guess(&x->table->profile, MEANING_ACCOUNT_MANAGER, &x->evidence);
        TableColumn *column;
        if (!field_column_choose(x, &QUESTION, guess, &column))
                return false;
        if (column)
                lookup_plan_add_text(x->lookup, TEXT(INIT_ACCOUNT_MANAGER), column->heading, x->arena);
        return true;
}

static bool value_add(AccountsDialog *x, const TableColumn *column)
{
        InitRun *run = x->run;
        if (!table_column_holds_numbers(&x->table->profile, column))
                return request_fail(run->q, ERROR_REFUSED,
                                    "the column %s of \"%s\" contains no amounts of money, so nothing was written",
                                    report_quote(x->arena, column->heading), run->args->accounts.data);
        TableValue value = table_value_read(&x->table->profile, column, run->args->currency);
        if (value.unit.len == 0 && !value.mixes_currencies && !init_currency_ask(&run->prompt, &value.unit))
                return false;
        if (value.mixes_currencies)
                run->answers.mixed_currency_column = column->heading;
        const Text options = amount_options_text(value.unit, value.decimal_mark, x->arena);
        lookup_plan_add(x->lookup, (LookupPlanField){ TEXT("value"), column->heading, options }, x->arena);
        return true;
}

/* With --value, the responses have their own amounts, and the table's may be in another unit. */
static bool value_ask(AccountsDialog *x)
{
        static const ColumnQuestion QUESTION = { "value", "the account's value, such as its annual revenue",
                                                 .accepts = table_column_holds_numbers,
                                                 .expected = "a column with amounts of money" };
        const Text path = x->run->args->value;
        const bool responses_have_value = path.data && !text_is(path, "none");
        TableColumn *column = NULL;
        if (responses_have_value)
                (void)flag_column_find(x, TEXT("value"), &column);
        else if (!field_column_choose(x, &QUESTION, table_value_guess(&x->table->profile), &column))
                return false;
        return !column || value_add(x, column);
}

/* Adds the field without a question if the table has a clear column for it, and no flag decides. */
static void field_add_if_found(AccountsDialog *x, const char *name, ColumnMeaning meaning)
{
        if (flag_column_find(x, text_from(name), &(TableColumn *){ NULL }))
                return;
        TableColumn *column = column_guess(&x->table->profile, meaning, &x->evidence).columns[0];
        if (!column)
                return;
        column->is_taken = true;
        lookup_plan_add_text(x->lookup, text_from(name), column->heading, x->arena);
}

static bool responses_lack_territory(const AccountsDialog *x)
{
        const InitRun *run = x->run;
        if (!run->answers.territories.data || source_plan_leaf(&run->source, FIELD_TERRITORY))
                return false;
        const ColumnEvidence *e = &x->evidence;
        return territory_field_find(e->sample, e->plan, e->roster, e->now).certainty < CERTAINTY_LIKELY;
}

static void useful_fields_add(AccountsDialog *x)
{
        const InitRun *run = x->run;
        if (!run->loaded->place_of[FIELD_ACCOUNT] && !text_is(x->lookup->key.name, "account"))
                field_add_if_found(x, "account", MEANING_ACCOUNT_NAME);
        if (responses_lack_territory(x))
                field_add_if_found(x, "territory", MEANING_ACCOUNT_TERRITORY);
        if (!lookup_plan_fills(&run->answers.territory_lookup, "region"))
                field_add_if_found(x, "region", MEANING_REGION);
        field_add_if_found(x, "tier", MEANING_TIER);
}

static void flag_fields_add(AccountsDialog *x)
{
        const TextList flags = x->run->args->column;
        for (size_t i = 0; i < flags.count; i++) {
                Text name, heading;
                TableColumn *column = NULL;
                if (!flag_split(flags.texts[i], &name, &heading) || text_is(name, "match"))
                        continue;
                const bool is_key = x->key_name && text_is(name, x->key_name);
                if (is_key || lookup_plan_fills(x->lookup, arena_text(x->arena, name).data))
                        continue;
                if (flag_column_find(x, name, &column) && column)
                        lookup_plan_add_text(x->lookup, name, column->heading, x->arena);
        }
}

bool init_accounts_ask(InitRun *x, const Roster *roster)
{
        InitAnswers *a = &x->answers;
        const ColumnEvidence evidence = { roster, &x->input.sample, &x->source, clock_wall() };
        AccountsDialog dialog = { x, x->q->arena, &a->account_table, &a->account_lookup, evidence };
        a->account_table = (InitTable){ "accounts", { x->q->arena } };
        a->account_lookup.file = INIT_ACCOUNTS_FILE;
        if (!x->args->accounts.data)
                return flags_check(&dialog);

        if (!accounts_read(x) || !flags_check(&dialog))
                return false;
        if (!key_ask(&dialog) || !manager_ask(&dialog) || !value_ask(&dialog))
                return false;
        useful_fields_add(&dialog);
        flag_fields_add(&dialog);
        if (a->account_lookup.count == 0)
                return request_fail(x->q, ERROR_CONFIG,
                                    "no column of \"%s\" would be used, so nothing was written. Choose one with "
                                    "--column accounts." INIT_ACCOUNT_MANAGER "=HEADING or --column "
                                    "accounts.value=HEADING. The file has these columns:%s",
                                    x->args->accounts.data, init_table_menu_text(&a->account_table).data);

        const CsvLayout layout =
                lookup_plan_layout(&a->account_lookup, (CsvLayout){ .keeps_misfits = true }, x->q->arena);
        CLEANUP(report_freep) Report *ignored = report_new();
        const Text copy =
                csv_copy_used_columns(x->q->arena, TEXT(""), a->accounts, &layout, NULL, ignored, &(CsvTable){ 0 });
        a->accounts_copy = copy.data ? copy : a->accounts;
        return true;
}

/* ---- Checks ---- */

static void accounts_notes_print(const InitRun *x)
{
        const InitAnswers *a = &x->answers;
        init_table_unused_print(&x->prompt, &a->account_table, "FIELD");
        if (!lookup_plan_fills(&a->account_lookup, INIT_ACCOUNT_MANAGER))
                fprintf(x->prompt.out, "No account manager was found (--column accounts." INIT_ACCOUNT_MANAGER
                                       "=HEADING), so the accounts do not decide who gets a case.\n");
        else if (!a->people.data)
                fprintf(x->prompt.out, "An account manager gets cases only if they are in people.csv. Add them to it, "
                                       "or run init with --people.\n");
}

/* The user's own file is loaded in place of the copy, so that the line numbers are those of that file. */
bool init_accounts_check(InitRun *x)
{
        Buffer *warnings = &x->preview.warnings;
        if (!x->answers.accounts.data)
                return true;
        InitAnswers uncopied = x->answers;
        uncopied.accounts_copy = uncopied.accounts;
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *config = init_config_try_load_with_report(x->q, &uncopied, report);
        if (!config)
                return false;

        for (const Problem *p = report->problems; p < report->problems + report->count; p++) {
                if (!text_is(p->file, INIT_ACCOUNTS_FILE))
                        continue;
                if (p->line > 0)
                        buffer_putf(warnings, "line %u of ", p->line);
                buffer_putf(warnings, "%s: " TEXT_F "\n", x->args->accounts.data, TEXT_ARG(p->message));
        }
        if (x->answers.mixed_currency_column.data)
                buffer_putf(warnings,
                            "the column %s has amounts in several currencies, which reports add up without converting "
                            "them. Convert them, or leave them out with --column accounts.value=-\n",
                            report_quote(x->q->arena, x->answers.mixed_currency_column));
        accounts_notes_print(x);
        return true;
}
