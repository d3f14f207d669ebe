#include "setup/value_column.h"

#include <math.h>

#include "text/name_index.h"
#include "values/number.h"
#include "values/spelling.h"

/* ---- Currencies and multiples ---- */

static const struct {
        const char *sign, *code, *words;
} CURRENCIES[] = {
        { "€", "EUR", "eur|euro|euros|keur|teur|meur" },
        { "£", "GBP", "gbp|kgbp|mgbp" },
        { "R$", "BRL", "brl|reais" },
        { "$", "USD", "usd|kusd|tusd|musd" },
        { "¥", "JPY", "jpy|yen" },
        { "CHF", "CHF", "chf|kchf|tchf|mchf" },
};

/* Returns the currency sign or code that the NUL-terminated text mentions, or TEXT_NONE. */
static Text currency_find_in_text(Arena *arena, Text text)
{
        const Text words = words_from(arena, text);
        for (size_t i = 0; i < COUNT_OF(CURRENCIES); i++) {
                if (strstr(text.data, CURRENCIES[i].sign))
                        return text_from(CURRENCIES[i].sign);
                if (words_have(words, CURRENCIES[i].words))
                        return text_from(CURRENCIES[i].code);
        }
        return TEXT_NONE;
}

Text currency_code(Text written)
{
        for (size_t i = 0; i < COUNT_OF(CURRENCIES); i++)
                if (text_is(written, CURRENCIES[i].sign) || spelling_is_one_of(written, CURRENCIES[i].words))
                        return text_from(CURRENCIES[i].code);
        return text_is(written, "US$") ? TEXT("USD") : written;
}

bool currency_equal(Text a, Text b)
{
        return text_equal(a, b) || names_match(currency_code(a), currency_code(b));
}

/* Returns the text before or after the digits of an amount, which is its currency. The result may be empty. */
static Text currency_from_amount(Text amount, Arena *arena)
{
        char buffer[PLAIN_BYTES];
        Text rest = spelling_plain(amount, buffer);
        rest = text_from_offset(rest, strspn(rest.data, "0123456789.,'+-() "));
        return arena_text(arena, text_trim((Text){ rest.data, strcspn(rest.data, "0123456789+-()") }));
}

/* Returns the multiplier that a heading states, such as 1,000 for "kEUR", "(000)" or "in Tsd.", or else 1. "12M"
 * means months, and "mil" means a million only in English. */
static double multiplier_from_heading(Arena *arena, Text heading)
{
        const Text words = words_from(arena, heading);
        const bool is_months = words_have(words, "3 m|6 m|12 m|24 m|36 m|per m") || strchr(heading.data, '/');
        const bool has_m = words_have(words, "m|mm|m€|€m|m£|£m") && !is_months &&
                           (currency_find_in_text(arena, heading).data || strchr(heading.data, '('));
        if (words_have(words, "bn|billion*|mrd|milliard*|*مليار*"))
                return 1e9;
        if (has_m || words_have(words, "mio*|mn|mln|million*|millon*|milho*|meur|musd|mgbp|mchf|*مليون|*ملايين") ||
            (words_have(words, "mil") && words_have(words, "revenue*|sales|turnover|value|spend")))
                return 1e6;
        return words_have(words, "k|k€|€k|k£|£k|t€|keur|teur|kusd|tusd|kgbp|kchf|tchf|ksek|knok|kdkk|000|1000|"
                                 "thousand*|tsd*|tausend*|mil|miles|millier*|milhar*|*الاف|الف|بالالف")
                       ? 1e3
                       : 1;
}

/* ---- The column with the amounts ---- */

static Text column_currency(Arena *arena, const SampleLeaf *leaf)
{
        return currency_find_in_text(arena, arena_join(arena, leaf->name, TEXT(" "), leaf->example));
}

bool leaf_holds_amounts(const ResponseSample *s, const SampleLeaf *leaf)
{
        size_t count = 0, small = 0, years = 0;
        for (size_t i = 0; i < s->count; i++) {
                Number n;
                if (!number_parse(leaf->values[i], &n) && !text_number(leaf->values[i], &n.grouped))
                        continue;
                count++;
                small += n.grouped == floor(n.grouped) && n.grouped <= 10;
                years += n.grouped == floor(n.grouped) && n.grouped >= 1980 && n.grouped <= 2050;
        }
        const bool look_like_years = years == count && leaf->distinct != 1;
        return count_is_majority_of_values(leaf, count) &&
               (column_currency(s->arena, leaf).data || (small < count && !look_like_years));
}

#define REVENUE_WORDS "revenue*|*umsatz|affaires|facturacion|faturamento|*ايرادات"
#define AMOUNT_WORDS                                                                                                   \
        "arr|acv|mrr|ltv|clv|turnover|ca|ingresos|receita|spend|spent|value|wert|kundenwert|auftragswert|bestellwert|" \
        "vertragswert|valeur|valor|amount|*betrag|montant|importe|sales|ventes|ventas|vendas|*مبلغ|*قيمه|*مبيعات"
#define SUBJECT_WORDS                                                                                           \
        "order|invoice|contract|deal|purchase|transaction|booking|basket|subscription|customer|account|client|" \
        "cliente|pedido|compra|contrato|factura|fatura|commande|contrat|facture|achat|الطلب|العقد|الفاتوره"

/* Returns the words of a heading without its trailing year and currency, or TEXT_NONE if they name no amount of
 * money. */
static Text heading_words_if_money(const SampleLeaf *leaf)
{
        Text words = leaf->words;
        while (words.len > 1 && (char_is_digit(words_last(words).data[1]) ||
                                 words_have(words_last(words), "€|£|eur|usd|gbp|chf|in|en|em")))
                words = words_without_last(words);
        if (words_have(words,
                       "id|no|nr|nº|n°|number|num|nummer|numero|code|count|rank|band|tier|range|class|growth|change|"
                       "share|pct|percent*|custom|money|rep|رقم|عدد") ||
            words_have(words_last(words), "year|month|quarter|date|jahr") >
                    words_have(words, "last|per|prior|previous|this") ||
            memchr(leaf->name.data, '%', leaf->name.len))
                return TEXT_NONE;
        const bool is_amount = words_have(words, AMOUNT_WORDS) &&
                               !(words_have(words, "sales") && words_have(words_last(words), SUBJECT_WORDS));
        return is_amount || words_have(words, REVENUE_WORDS) ? words : TEXT_NONE;
}

/* Rates how clearly the heading names revenue, from 0 to 3. Words such as "sales" and "amount" are also used for
 * people and counts, so they need a currency, or else every other word must fit money. */
static int money_heading_rank(const ResponseSample *s, const SampleLeaf *leaf)
{
        const Text words = heading_words_if_money(leaf);
        if (!words.data || words_are_question(leaf->words))
                return 0;
        if (words_have(words, REVENUE_WORDS))
                return 3;
        const bool fits = words_are_all(
                words, AMOUNT_WORDS
                "|" SUBJECT_WORDS "|annual*|anual*|annuel*|yearly|monthly|mensu*|mensal|lifetime|total*|net|gross|paid|"
                "ytd|last|per|this|year|month|of|de|del|du|do|da|la|السنوي*|اجمالي");
        if (!fits && !column_currency(s->arena, leaf).data)
                return 0;
        return words_have(words, "arr|acv|turnover|mrr|ltv|clv") ? 2 : 1;
}

static void value_column_detect(const ResponseSample *s, const SourcePlan *plan, ValueColumn *v)
{
        LeafList all = { 0 };
        int best = 0;
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                if (!heading_words_if_money(leaf).data || !source_plan_leaf_is_available(plan, s, leaf) ||
                    !leaf_holds_amounts(s, leaf))
                        continue;
                const int rank = money_heading_rank(s, leaf);
                leaves_add(s->arena, &all, leaf);
                v->leaf = rank > best ? leaf : v->leaf;
                best = MAX_OF(best, rank);
        }
        for (size_t i = 0; i < all.count && v->leaf; i++)
                if (all.items[i] != v->leaf)
                        leaves_add(s->arena, &v->rivals, all.items[i]);
        v->is_guessed = v->rivals.count > 0 || (v->leaf && best == 1 && !column_currency(s->arena, v->leaf).data);
}

static char last_separator(Text text)
{
        for (size_t i = text.len; i > 0; i--)
                if (text.data[i - 1] == '.' || text.data[i - 1] == ',')
                        return text.data[i - 1];
        return 0;
}

/* Returns the column's decimal mark, or 0 if no value shows it. "12,5" or "1.200,50" shows how to read "1.200" in
 * the same column. */
static char decimal_mark_find(const ResponseSample *s, const SampleLeaf *leaf)
{
        for (size_t i = 0; i < s->count; i++) {
                Number n;
                if (number_parse(leaf->values[i], &n) && n.decimal == n.grouped && n.decimal != floor(n.decimal))
                        return last_separator(leaf->values[i]);
        }
        return 0;
}

/* ---- The currency and account columns ---- */

static const SampleLeaf *currency_column_find(const ResponseSample *s)
{
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                size_t codes = 0;
                for (size_t i = 0; i < s->count && leaf->numbers == 0 && leaf->example.len <= strlen("EUR"); i++)
                        codes += leaf->values[i].len > 0 &&
                                 number_parse(arena_join(s->arena, TEXT("1 "), leaf->values[i]), &(Number){ 0 });
                const bool is_named =
                        words_have(leaf->words, "currency|ccy|*wahrung*|moneda|divisa|devise|monnaie|moeda|*عمله");
                if (leaf->filled > 0 && leaf->numbers == 0 && (is_named || codes == leaf->filled))
                        return leaf;
        }
        return NULL;
}

/* Returns the column that names the customer's account, or NULL. A constant column is skipped, because it names the
 * survey's owner. An ID is preferred to a name, which people spell differently. */
static const SampleLeaf *account_column_find(const ResponseSample *s, const SourcePlan *plan)
{
#define ACCOUNT_WORDS                                                                                            \
        "account|company|organi*|org|firma|firmen*|unternehmen*|konto|cuenta|empresa|compte|entreprise|societe|" \
        "conta|*حساب|*شركه"
#define ID_WORDS "id|no|nr|number|nummer|numero|n°|nº|code|codigo|key|رقم"
        const SampleLeaf *found = NULL;
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                const bool is_named =
                        (words_have(leaf->words, ACCOUNT_WORDS) || leaf->owner == REFERENT_ACCOUNT) &&
                        words_are_all(leaf->words, ACCOUNT_WORDS "|" ID_WORDS "|customer|client|crm|name|nom|nombre|"
                                                                 "nome|de|du|da|la|l|اسم");
                if (!is_named && leaf != plan->detected.fields[FIELD_ACCOUNT])
                        continue;
                if (leaf->owner == REFERENT_STAFF || leaf->filled == 0 || leaf_may_name_own_company(s, leaf))
                        continue;
                const bool is_yes_or_no =
                        leaf->numbers == 0 && leaf->distinct <= 2 && flag_parse(leaf->example, &(bool){ false });
                if (is_yes_or_no)
                        continue;
                if (!found || (words_have(leaf->words, ID_WORDS) && leaf->filled >= found->filled))
                        found = leaf;
        }
        return found;
}

/* Returns true if different customers with the same entry in the column have the same amount, with few exceptions. */
static bool determines_amount(const ResponseSample *s, const SampleLeaf *column, const SampleLeaf *amounts,
                              const SampleLeaf *customer)
{
        enum {
                REPEATS_MIN = 5
        };
        size_t same = 0, different = 0;
        for (size_t i = 0; i < s->count; i++) {
                for (size_t j = i; j-- > 0 && column->values[i].len > 0 && amounts->values[i].len > 0;) {
                        if (!text_equal(column->values[i], column->values[j]) || amounts->values[j].len == 0 ||
                            (customer && text_equal(customer->values[i], customer->values[j])))
                                continue;
                        const bool is_same = text_equal(amounts->values[i], amounts->values[j]);
                        same += is_same;
                        different += !is_same;
                        break;
                }
        }
        return same >= REPEATS_MIN && same >= 4 * different;
}

/* Returns a column that determines the amount and so may be the account, or NULL. A plan, a product or a number of
 * seats also determines an amount, and any column determines a constant one. So the heading must refer to a customer
 * or an account, or else there must be many different amounts. */
static const SampleLeaf *possible_account_column_find(const ResponseSample *s, const SourcePlan *plan,
                                                      const SampleLeaf *amounts)
{
        enum {
                AMOUNTS_MIN = 8
        };
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                const bool is_id = words_have(words_last(leaf->words), ID_WORDS);
                const bool has_suffix = is_id || words_have(words_last(leaf->words), "name");
                const Referent referent =
                        words_referent(words_last(has_suffix ? words_without_last(leaf->words) : leaf->words));
                const bool is_named = referent == REFERENT_PERSON || referent == REFERENT_ACCOUNT;
                const bool holds_ids_or_names = is_id || leaf->numbers + leaf->times == 0;
                const bool has_fitting_values = amounts->distinct >= AMOUNTS_MIN && holds_ids_or_names;
                const bool may_be_account = referent == REFERENT_UNKNOWN && has_fitting_values &&
                                            !heading_words_if_money(leaf).data &&
                                            !words_have(leaf->words, "produ*|item|sku|arti*|model*|tari*|package|tier");
                if (!is_named && !may_be_account)
                        continue;
                if (leaf != amounts && leaf->distinct > 2 && source_plan_leaf_is_available(plan, s, leaf) &&
                    determines_amount(s, leaf, amounts, source_plan_leaf(plan, FIELD_CUSTOMER)))
                        return leaf;
        }
        return NULL;
}

void value_column_detect_missing_settings(const ResponseSample *s, const SourcePlan *plan, Text currency,
                                          ValueColumn *v)
{
        if (!v->leaf)
                value_column_detect(s, plan, v);
        if (!v->leaf || !v->leaf->path.data) {
                *v = (ValueColumn){ 0 };
                return;
        }
        const Text heading = arena_join(s->arena, v->leaf->name, TEXT(" "), sample_question(s, v->leaf));
        v->account = v->account ? v->account : account_column_find(s, plan);
        v->possible_account = v->account || v->is_per_case ? NULL : possible_account_column_find(s, plan, v->leaf);
        v->account = v->account && v->account->path.data && !v->is_per_case ? v->account : NULL;
        v->label = currency;
        v->currency = currency_find_in_text(s->arena, heading);
        /* A heading that names the currency says that the amounts were converted. */
        v->currencies = v->currency.data ? NULL : currency_column_find(s);
        v->factor = currency.data && multiplier_from_heading(s->arena, currency) > 1
                            ? 1
                            : multiplier_from_heading(s->arena, heading);
        v->decimal_mark = decimal_mark_find(s, v->leaf);
}

bool value_column_parse_cell(const ValueColumn *v, const JsonValue *cell, Arena *arena, Amount *ret)
{
        const Text text = json_text(cell);
        Amount amount = { 0 };
        Number n;
        if (number_parse(text, &n)) {
                amount.value = last_separator(text) == v->decimal_mark ? n.decimal : n.grouped;
                amount.currency = currency_from_amount(text, arena);
                /* text_number() also reads exponents, such as 1.2E+07. */
        } else if (!json_number(cell, &amount.value) && !text_number(text, &amount.value)) {
                return false;
        }
        amount.value *= v->factor;
        *ret = amount;
        return true;
}

/* ---- The mapping ---- */

bool value_column_is_mostly_numeric(const ResponseSample *s, const SampleLeaf *leaf)
{
        size_t count = 0;
        for (size_t i = 0; i < s->count && leaf->filled > 0; i++)
                count += number_parse(leaf->values[i], &(Number){ 0 }) || text_number(leaf->values[i], &(double){ 0 });
        return count > 0 && count_is_majority_of_values(leaf, count);
}

void value_column_map(const ResponseSample *s, const ValueColumn *v, SourcePlan *plan)
{
        Text found = v->currency;
        plan->value.leaf = v->leaf;
        plan->value.decimal_mark = v->decimal_mark;
        for (size_t i = 0; i < s->count; i++) {
                const Text amount = v->leaf->values[i];
                Number n;
                if (!number_parse(amount, &n))
                        continue;
                if (!plan->value.decimal_mark && n.decimal != n.grouped && !n.has_currency) /* "1.200" is 1200 */
                        plan->value.decimal_mark = last_separator(amount) == '.' ? ',' : '.';
                const Text currency = v->currencies ? v->currencies->values[i] : currency_from_amount(amount, s->arena);
                plan->value.mixes_currencies |= found.len > 0 && currency.len > 0 && !currency_equal(found, currency);
                found = found.len > 0 ? found : currency;
        }
        const Text unit = v->label.data ? v->label : plan->value.mixes_currencies ? TEXT_NONE : currency_code(found);
        const char *multiple = v->factor == 1e3 ? "k" : v->factor == 1e6 ? "M" : v->factor == 1e9 ? "bn" : "";
        /* A field mapping cannot multiply, so the factor becomes part of the unit. */
        plan->value.unit = arena_join(s->arena, text_from(multiple), unit);
}
