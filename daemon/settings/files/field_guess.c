#include "files/field_guess.h"

#include <strings.h>

#include "files/csv_scan.h"

/* For each field, `names` lists complete names, best first, and `words` lists substrings that identify a question or
 * a longer key. */
static const struct {
        const char *names, *words;
} GUESSES[FIELD_KNOWN_MAX] = {
        [FIELD_ID] = { "response id|survey response id|submission id|feedback id|answer id|record id|id|respondent "
                       "id|token|uuid|event id|antwort id|id de respuesta|id da resposta|id de réponse" },
        [FIELD_SUBMITTED] = { "submitted|submitted at|submit date|submit date (utc)|submission date|submission "
                              "time|completed at|"
                              "completion time|answered at|responded at|response date|recorded date|end "
                              "date|timestamp|created at|created|date created|date|time|ts|"
                              "zeitstempel|marca temporal|horodateur|carimbo de data/hora|datum|fecha" },
        [FIELD_CUSTOMER] = { "customer id|customer|customer number|customer no|customer key|customer ref|cust "
                             "id|client id|client|contact id|person id|"
                             "user id|requester id|external data reference|external reference|account id|"
                             "kundennummer|kundennr|kunden id|kunde|id cliente|cliente|id client" },
        [FIELD_NAME] = { "customer name|client name|contact name|person name|respondent name|user name|full "
                         "name|name" },
        [FIELD_PHONE] = { "customer phone|contact phone|phone|phone number|telephone|mobile|tel" },
        [FIELD_EMAIL] = { "customer email|contact email|recipient email|email|email address|mail" },
        [FIELD_ACCOUNT] = { "account name|account|company name|company|organization|organisation" },
        [FIELD_TERRITORY] = { "territory|territory code|territory id|territory name|sales territory|region" },
        [FIELD_DEPARTMENT] = { "department|department name" },
        [FIELD_TOUCHPOINT] = { "touchpoint" },
        [FIELD_COMMENT] = { "comment|comments|verbatim|reason|feedback|text|message",
                            "comment|kommentar|coment|reason|why |improve" },
        [FIELD_LANGUAGE] = { "language|user language|locale|lang" },
        [FIELD_NPS] = { "nps|nps score|nps rating|net promoter score|ltr",
                        "recommend|empfehlen|recomendar|recommander" },
        [FIELD_CSAT] = { "csat|csat score|csat rating|osat", "satisf|zufrieden" },
        [FIELD_CES] = { "ces|ces score", "effort" },
        [FIELD_CONTACT_ME] = { "contact me|may contact|call me|callback" },
};

static bool contains_ignoring_case(Text text, Text word)
{
        for (size_t i = 0; i + word.len <= text.len; i++)
                if (strncasecmp(text.data + i, word.data, word.len) == 0)
                        return true;
        return false;
}

int field_name_rank(FieldId field, Text name)
{
        int rank = 100;
        /* Qualtrics adds a column with the NPS group (1 to 3) under the text of the question. */
        if (field >= FIELD_KNOWN_MAX || text_ends(name, TEXT(" - Group")))
                return 0;
        for (Text rest = text_from(GUESSES[field].names), known; text_split(&rest, '|', &known); rank--)
                if (csv_heading_equal(name, known))
                        return rank;
        for (Text rest = text_from(GUESSES[field].words), word; text_split(&rest, '|', &word);)
                if (contains_ignoring_case(name, word))
                        return 1;
        return 0;
}
