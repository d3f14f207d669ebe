#include "values/currency.h"

#include <unictype.h>

#include "values/spelling.h"

/* Each currency's ISO 4217 code, signs and names. They are listed explicitly, because the words in "5 MIO" and "2 DAY"
 * look like codes too. */
static const char *const CURRENCIES[] = {
        "aed|درهم|د.ا",
        "ars|$|pesos",
        "aud|$|a$|au$|dollar|dollars",
        "bhd",
        "brl|$|r$|reais",
        "cad|$|c$|ca$|dollar|dollars",
        "chf|fr.",
        "clp|$|pesos",
        "cny|¥",
        "cop|$|pesos",
        "czk",
        "dkk|kr|kr.",
        "egp|£|pounds|جنيه",
        "eur|€|euro|euros",
        "gbp|£|pounds",
        "hkd|$|dollar|dollars",
        "huf",
        "idr",
        "ils|₪",
        "inr|₹",
        "jod|د.ا",
        "jpy|¥",
        "krw|₩",
        "kwd",
        "mad|درهم",
        "mxn|$|mx$|pesos",
        "myr",
        "ngn|₦",
        "nok|kr|kr.",
        "nzd|$|dollar|dollars",
        "omr|ريال",
        "pen",
        "php|₱|pesos",
        "pln",
        "qar|ريال",
        "ron",
        "sar|ريال|ر.س",
        "sek|kr|kr.",
        "sgd|$|dollar|dollars",
        "thb|฿",
        "tnd",
        "try|₺",
        "usd|$|us$|dollar|dollars",
        "zar",
};

/* Stands for every currency sign that the table lacks. */
#define CURRENCY_UNLISTED (UINT64_C(1) << 63)
_Static_assert(COUNT_OF(CURRENCIES) < 63, "each currency needs a bit of its own");

static CurrencySet currencies_search(Text word)
{
        CurrencySet set = 0;
        for (size_t i = 0; i < COUNT_OF(CURRENCIES); i++)
                if (spelling_is_one_of(word, CURRENCIES[i]))
                        set |= UINT64_C(1) << i;
        if (set != 0)
                return set;

        const bool is_sign = uc_is_property_currency_symbol(text_next(&word).code);
        return is_sign && word.len == 0 ? CURRENCY_UNLISTED : 0;
}

/* The search costs far more than the rest of reading an amount, and a table's column repeats one currency. */
CurrencySet currencies_named(Text word)
{
        static _Thread_local struct {
                char word[8];
                size_t len;
                CurrencySet set;
        } last;
        if (word.len == 0)
                return 0;
        if (word.len > sizeof(last.word))
                return currencies_search(word);

        if (!text_equal(word, (Text){ last.word, last.len })) {
                memcpy(last.word, word.data, word.len);
                last.len = word.len;
                last.set = currencies_search(word);
        }
        return last.set;
}

CurrencySet currencies_of_unit(Text unit)
{
        const CurrencySet set = currencies_named(unit);
        const bool may_have_multiple = set == 0 && unit.len > 1 && strchr("kKtTmM", unit.data[0]);
        return may_have_multiple ? currencies_named(text_trim(text_from_offset(unit, 1))) : set;
}
