#include "setup/column_guess.h"

#include <stdlib.h>

#include "config/syntax.h"
#include "values/datetime.h"

/* ---- Values ---- */

/* Rates how well a column's values fit a meaning. 0 rules the column out, and otherwise the highest rating wins. */
typedef size_t ValueRating(const TableProfile *t, const TableColumn *column, const ColumnEvidence *evidence);

static size_t values_count_if(const TableProfile *t, const TableColumn *column, bool (*test)(Text value))
{
        size_t count = 0;
        for (size_t row = 0; row < t->row_count; row++)
                count += column->values[row].len > 0 && test(column->values[row]);
        return count;
}

static size_t count_if_majority(const TableColumn *column, size_t count)
{
        return count * 2 > column->filled ? count : 0;
}

static size_t any_values(const TableProfile *t UNUSED, const TableColumn *column, const ColumnEvidence *evidence UNUSED)
{
        return column->filled;
}

static size_t distinct_values(const TableProfile *t, const TableColumn *column, const ColumnEvidence *evidence UNUSED)
{
        return table_column_is_mostly_distinct(t, column) ? column->filled : 0;
}

static size_t unique_ids(const TableProfile *t, const TableColumn *column, const ColumnEvidence *evidence UNUSED)
{
        if (!table_column_is_mostly_distinct(t, column))
                return 0;
        return count_if_majority(column, values_count_if(t, column, name_is_id));
}

static bool is_address(Text value)
{
        Text name, address;
        return mailbox_parse(value, &name, &address);
}

static size_t addresses(const TableProfile *t, const TableColumn *column, const ColumnEvidence *evidence UNUSED)
{
        return count_if_majority(column, values_count_if(t, column, is_address));
}

static bool date_parse_in_any_order(Text value, DateTime *ret)
{
        return datetime_parse(value, DATE_ORDER_DAY_FIRST, ret) || datetime_parse(value, DATE_ORDER_MONTH_FIRST, ret);
}

static bool is_date(Text value)
{
        return date_parse_in_any_order(value, &(DateTime){ 0 });
}

/* A salary also reads as a spreadsheet's day number. */
static bool is_written_date(Text value)
{
        return is_date(value) && !text_number(value, &(double){ 0 });
}

/* Exports that cannot leave a date empty write one such as 9999-12-31 or 1900-01-01. */
static bool is_real_date(Text value)
{
        DateTime t;
        return date_parse_in_any_order(value, &t) && t.civil.year > 1900 && t.civil.year < 2099;
}

/* The column is empty if nobody has left yet. */
static size_t dates_or_nothing(const TableProfile *t, const TableColumn *column, const ColumnEvidence *evidence UNUSED)
{
        return column->filled == 0 ? 1 : values_count_if(t, column, is_date);
}

/* Everybody has a date of birth and a first day, but only some have a last one. */
static size_t dates_of_some(const TableProfile *t, const TableColumn *column, const ColumnEvidence *evidence UNUSED)
{
        if (count_if_majority(column, values_count_if(t, column, is_written_date)) == 0)
                return 0;
        return t->row_count - values_count_if(t, column, is_real_date);
}

static size_t some_people(const TableProfile *t, const TableColumn *column, const ColumnEvidence *evidence)
{
        size_t count = 0;
        for (size_t row = 0; row < t->row_count; row++)
                count += column->values[row].len > 0 && roster_resolve(evidence->roster, column->values[row]).data;
        return count;
}

static size_t mostly_people(const TableProfile *t, const TableColumn *column, const ColumnEvidence *evidence)
{
        return count_if_majority(column, some_people(t, column, evidence));
}

static size_t mostly_territories(const TableProfile *t, const TableColumn *column, const ColumnEvidence *evidence)
{
        size_t count = 0;
        for (size_t row = 0; row < t->row_count; row++)
                count += roster_covers(evidence->roster, column->values[row], evidence->now);
        return count_if_majority(column, count);
}

/* Takes the column for a table of territories, and rates the best field by its certainty and then by its matches. A
 * column of people may match too, because some surveys name the engineer. */
static size_t sampled_territories(const TableProfile *t, const TableColumn *column, const ColumnEvidence *evidence)
{
        if (!table_column_is_mostly_distinct(t, column) || mostly_people(t, column, evidence) > 0)
                return 0;
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Territory *rows = arena_array(scratch, Territory, column->filled);
        Roster roster = { .territories = rows };
        for (size_t row = 0; row < t->row_count; row++)
                if (column->values[row].len > 0)
                        rows[roster.territory_count++] = (Territory){ column->values[row], .until = WALL_NEVER };
        qsort(rows, roster.territory_count, sizeof(Territory), territory_order);
        roster_index_territories(&roster, scratch);
        const FieldMatch match = territory_field_find(evidence->sample, evidence->plan, &roster, evidence->now);
        return match.certainty >= CERTAINTY_LIKELY ? (size_t)match.certainty * SAMPLE_RESPONSES_MAX + match.matched : 0;
}

/* ---- Headings ---- */

/* The words are patterns for words_have(). */
typedef struct ColumnRule {
        ColumnMeaning meaning;
        Certainty certainty;
        ValueRating *rate;
        const char *needed;   /* The heading has one of these; NULL: it needs none. */
        const char *others;   /* All its other words are among these; NULL: they do not matter. */
        const char *excluded; /* It has none of these; may be NULL. */
} ColumnRule;

#define STAFF_WORDS "employee|employees|emp|staff|personnel|payroll|worker|person|colleague|associate"
#define EMAIL_WORDS "e|email|mail|address"
#define WORK_WORDS "work|business|company|office|corporate|primary"
#define NAME_WORDS "name|names|s|legal|" STAFF_WORDS
#define ACCOUNT_WORDS "account|acct|company|customer|client|organi*|business|firma|kunde*|cliente|empresa"
#define ACCOUNT_MANAGER_WORDS "account manager|account mgr|acct mgr|account owner|account executive|kam|csm|*betreuer*"
#define DATE_WORDS "date|dt|day|of|on|actual|effective|employment|" STAFF_WORDS

/* For each meaning, the first rule that finds a column applies. A rule that lists the other words keeps out headings
 * such as "Personal Email", "Emergency Phone" and "Probation End Date". */
static const ColumnRule RULES[] = {
        { MEANING_PERSON_ID, CERTAINTY_SURE, unique_ids, STAFF_WORDS, IDENTIFIER_WORDS },
        { MEANING_PERSON_ID, CERTAINTY_LIKELY, unique_ids, "personal|matricul*|badge|clock|login|engineer|rep",
          IDENTIFIER_WORDS },

        { MEANING_PERSON_NAME, CERTAINTY_SURE, any_values, "name", "full|engineer|rep|" NAME_WORDS },
        { MEANING_PERSON_NAME, CERTAINTY_LIKELY, distinct_values, STAFF_WORDS "|engineer|rep", "member" },
        { MEANING_FIRST_NAME, CERTAINTY_SURE, any_values, "forename*|firstname*|first|given*", NAME_WORDS },
        { MEANING_FIRST_NAME, CERTAINTY_LIKELY, any_values, "vorname|prenom|nombre|nome|preferred", NAME_WORDS },
        { MEANING_LAST_NAME, CERTAINTY_SURE, any_values, "surname|lastname|last|family*", NAME_WORDS },
        { MEANING_LAST_NAME, CERTAINTY_LIKELY, any_values, "nachname|nom|apellido*|sobrenome|apelido", NAME_WORDS },

        { MEANING_EMAIL, CERTAINTY_SURE, addresses, "email|mail", EMAIL_WORDS "|" WORK_WORDS "|" STAFF_WORDS },
        { MEANING_EMAIL, CERTAINTY_LIKELY, addresses, "email|mail|upn|principal|courriel|correo",
          "e|user|name|contact|adresse|dienstlich|professionnel|electronico" },

        { MEANING_MANAGER, CERTAINTY_SURE, some_people, "manager|managers|mgr|supervisor|reports to",
          "line|direct|immediate|reporting|reports|to|full|" NAME_WORDS "|" IDENTIFIER_WORDS "|" EMAIL_WORDS },
        { MEANING_MANAGER, CERTAINTY_LIKELY, some_people,
          "manager|managed|supervisor|boss|lead*|reports to|reporting to|vorgesetzte*|responsable|jefe|gestor" },

        { MEANING_PHONE, CERTAINTY_SURE, any_values, "mobile|mob|cell*|telephone|tel|phone",
          WORK_WORDS "|" IDENTIFIER_WORDS },
        { MEANING_PHONE, CERTAINTY_LIKELY, any_values, "handy|mobil*|telefon*|portable|movil|celular",
          IDENTIFIER_WORDS },

        { MEANING_UNIT, CERTAINTY_SURE, any_values, "region", "sales|service|name|" WORK_WORDS },
        { MEANING_UNIT, CERTAINTY_LIKELY, any_values, "area|district|branch|depot|unit",
          "sales|service|name|" WORK_WORDS },

        { MEANING_LEAVING_DATE, CERTAINTY_SURE, dates_or_nothing,
          "leaving|leaver|left|exit|terminat*|departure|separation", DATE_WORDS },
        { MEANING_LEAVING_DATE, CERTAINTY_SURE, dates_or_nothing,
          "last day|last working|employment end*|end of employment", "last|working|work|worked|end*|" DATE_WORDS },
        { MEANING_LEAVING_DATE, CERTAINTY_LIKELY, dates_or_nothing,
          "leave date|term date|finish date|austritt*|sortie|baja|saida|desligamento",
          "leave|term|finish|austritt*|sortie|baja|saida|desligamento|datum|fecha|data|de|" DATE_WORDS },
        { MEANING_LEAVING_DATE, CERTAINTY_POSSIBLE, dates_of_some },

        { MEANING_TERRITORY, CERTAINTY_LIKELY, sampled_territories },

        { MEANING_OWNER, CERTAINTY_LIKELY, mostly_people, "owner|engineer|technician|rep|representative|assigned" },
        { MEANING_OWNER, CERTAINTY_LIKELY, mostly_people },
        { MEANING_REGION, CERTAINTY_LIKELY, any_values, "region*|zone|division|area",
          "sales|service|name|" WORK_WORDS },

        { MEANING_ACCOUNT_NAME, CERTAINTY_LIKELY, distinct_values, "name", "trading|legal|" ACCOUNT_WORDS },
        { MEANING_ACCOUNT_NAME, CERTAINTY_LIKELY, distinct_values, ACCOUNT_WORDS, "key" },
        { MEANING_ACCOUNT_ID, CERTAINTY_LIKELY, unique_ids, ACCOUNT_WORDS "|id", "crm|" IDENTIFIER_WORDS },

        { MEANING_ACCOUNT_MANAGER, CERTAINTY_LIKELY, some_people, ACCOUNT_MANAGER_WORDS },
        { MEANING_ACCOUNT_MANAGER, CERTAINTY_LIKELY, mostly_people, "manager|mgr|owner|rep|representative|sales*" },
        { MEANING_ACCOUNT_MANAGER, CERTAINTY_LIKELY, any_values, ACCOUNT_MANAGER_WORDS "|sales rep",
          "key|account|acct|manager|mgr|owner|executive|sales|rep|name|" EMAIL_WORDS "|" IDENTIFIER_WORDS },
        { MEANING_ACCOUNT_MANAGER, CERTAINTY_LIKELY, mostly_people, .excluded = "creat*|modif*|updat*|edit*|entered" },

        { MEANING_ACCOUNT_TERRITORY, CERTAINTY_LIKELY, mostly_territories, PLACE_WORDS },
        { MEANING_TIER, CERTAINTY_LIKELY, any_values, "tier|segment", "service|" ACCOUNT_WORDS },
};

static bool heading_fits(const ColumnRule *rule, Text words, Arena *arena)
{
        if (rule->excluded && words_have(words, rule->excluded))
                return false;
        if (rule->needed && !words_have(words, rule->needed))
                return false;
        return !rule->others || words_are_all(words, arena_textf(arena, "%s|%s", rule->needed, rule->others).data);
}

static ColumnGuess rule_apply(const ColumnRule *rule, const TableProfile *t, const ColumnEvidence *evidence)
{
        ColumnGuess guess = { 0 };
        size_t best = 0, found = 0;
        for (TableColumn *column = t->columns; column < t->columns + t->count; column++) {
                if (column->is_taken || !column->values || !heading_fits(rule, column->words, t->arena))
                        continue;
                const size_t rating = rule->rate(t, column, evidence);
                found += rating > 0;
                if (rating > best) {
                        best = rating;
                        guess = (ColumnGuess){ { column }, rule->certainty };
                }
        }
        if (found > 1)
                guess.certainty = MIN_OF(guess.certainty, CERTAINTY_LIKELY);
        return guess;
}

static ColumnGuess single_column_guess(const TableProfile *t, ColumnMeaning meaning, const ColumnEvidence *evidence)
{
        ColumnGuess guess = { 0 };
        for (const ColumnRule *rule = RULES; rule < RULES + COUNT_OF(RULES) && !guess.columns[0]; rule++)
                if (rule->meaning == meaning)
                        guess = rule_apply(rule, t, evidence);
        return guess;
}

ColumnGuess column_guess(const TableProfile *t, ColumnMeaning meaning, const ColumnEvidence *evidence)
{
        const ColumnGuess whole = single_column_guess(t, meaning, evidence);
        if (whole.columns[0] || meaning != MEANING_PERSON_NAME)
                return whole;

        const ColumnGuess first = single_column_guess(t, MEANING_FIRST_NAME, evidence);
        const ColumnGuess last = single_column_guess(t, MEANING_LAST_NAME, evidence);
        if (!first.columns[0] || !last.columns[0])
                return whole;
        return (ColumnGuess){ { first.columns[0], last.columns[0] }, MIN_OF(first.certainty, last.certainty) };
}
