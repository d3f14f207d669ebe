#include "setup/field_detect.h"

#include "detect/score_detect.h"
#include "detect/tone.h"
#include "files/csv_scan.h"
#include "files/field_guess.h"
#include "rules/threat.h"
#include "values/spelling.h"

enum {
        TIER = 100000, /* A rank is a multiple of TIER, plus a tie-breaker. */
        STEP = 200,
        RECENT_DAYS = 30,
};

static const char ID_WORDS[] = "id|uuid|guid|uid|oid|token|ref|reference|key|no|nr|number|nummer|numero|n°|nº|codigo";

typedef struct Detector {
        const ResponseSample *sample;
        Arena *arena;
        const SampleLeaf *score;
        WallTime now;
        bool is_for_alerts;
        Detection found;
} Detector;

/* Rates how well the leaf fits the field. Higher is better, and 0 means that it does not fit. */
typedef int LeafRank(const Detector *d, const SampleLeaf *leaf, FieldId field);

static const SampleLeaf *best_ranked_leaf(const Detector *d, LeafRank *rank_of, FieldId field, int *ret_rank)
{
        const SampleLeaf *found = NULL;
        *ret_rank = 0;
        for (const SampleLeaf *leaf = d->sample->leaves; leaf < d->sample->leaves + d->sample->leaf_count; leaf++) {
                const size_t filled = leaf->filled + (field == FIELD_TERRITORY ? leaf->na_count : 0);
                int rank = leaf->is_label || filled == 0 || leaf == d->score ? 0 : rank_of(d, leaf, field);
                /* A value that all responses of a record share is the last resort. */
                if (rank > 0 && leaf_is_in_envelope(leaf))
                        rank = 1 + rank / TIER;
                if (rank > *ret_rank) {
                        *ret_rank = rank;
                        found = leaf;
                }
        }
        return found;
}

/* Returns true if a name refers to the response, to the message that carries it, or to nothing in particular. */
static bool referent_may_be_response(Referent referent)
{
        return referent == REFERENT_UNKNOWN || referent == REFERENT_RESPONSE || referent == REFERENT_EVENT;
}

/* Returns true if a name refers to an account, staff, the survey, or another thing such as an order. */
static bool referent_is_not_response_or_customer(Referent referent)
{
        return !referent_may_be_response(referent) && referent != REFERENT_PERSON;
}

static bool is_top_level_or_in_envelope(const SampleLeaf *leaf)
{
        return spelling_is_one_of(leaf->parent, "|data|payload|after|result|event_data|hidden|values");
}

/* Returns a rank bonus that is positive if the leaf's object also contains the score, and higher the closer the two
 * are. The bonus outweighs field_name_rank(). */
static int score_proximity_bonus(const Detector *d, const SampleLeaf *leaf)
{
        const size_t len = leaf->holder.len;
        if (len == 0 || !d->score)
                return is_top_level_or_in_envelope(leaf) * STEP;
        const bool holds = text_starts(d->score->path, leaf->holder) && strchr(".[", d->score->path.data[len]);
        return holds ? STEP * (1 + (int)MIN_OF(len, (size_t)TIER / STEP / 2)) : 0;
}

static int name_rank(const Detector *d, const SampleLeaf *leaf, FieldId field)
{
        const bool needs_parent = !is_top_level_or_in_envelope(leaf) && spelling_is_one_of(leaf->name, "id|name|uuid");
        const int alone = needs_parent ? 0 : field_name_rank(field, leaf->name);
        const int qualified = field_name_rank(field, arena_join(d->arena, leaf->parent, TEXT(" "), leaf->name));
        return MAX_OF(alone, qualified > 1 ? qualified : 0);
}

/* ---- Ids ---- */

static bool is_unqualified_id_name(const SampleLeaf *leaf)
{
        return text_is(leaf->words, " unique id ") ||
               (words_count(leaf->words) == 1 && words_have(leaf->words, ID_WORDS));
}

/* Returns the kind of thing that an ID such as "member_no", "member.id" or "ID du client" identifies, or
 * REFERENT_MAX if the name does not look like an ID. */
static Referent id_referent(const Detector *d, const SampleLeaf *leaf)
{
        const Text words = leaf->words;
        if (words_are_question(words) || words_have(words, "contact number|contact no"))
                return REFERENT_MAX;
        if (is_unqualified_id_name(leaf)) {
                const Text parent = words_from(d->arena, leaf->parent);
                if (words_have(parent, "author"))
                        return REFERENT_MAX;
                return text_ends(parent, TEXT(" team member ")) ? REFERENT_STAFF : words_referent(words_last(parent));
        }
        if (words_have(words, "team member"))
                return REFERENT_STAFF;
        if (words_have(words_last(words), ID_WORDS))
                return words_referent(words_last(words_without_last(words)));
        return words_have(words_first(words), ID_WORDS) ? words_referent(words_last(words)) : REFERENT_MAX;
}

static bool is_external_id(const SampleLeaf *leaf)
{
        return words_have(leaf->words, "external|remote|crm") && words_have(words_last(leaf->words), ID_WORDS);
}

/* SurveyMonkey's export calls the response ID "Respondent ID". */
static bool is_surveymonkey_response_id(const Detector *d, const SampleLeaf *leaf)
{
        return csv_heading_equal(leaf->name, TEXT("respondent id")) &&
               sample_find_non_staff_leaf(d->sample, "collector id");
}

static bool values_are_present_and_differ(Text a, Text b)
{
        return a.len > 0 && b.len > 0 && !text_equal(a, b);
}

/* Returns true if the values are distinct enough for a response ID. An ID may repeat, because a record may be sent
 * again, but never with different customers. */
static bool is_unique_enough_for_id(const Detector *d, const SampleLeaf *id)
{
        const SampleLeaf *customer = d->found.fields[FIELD_CUSTOMER];
        for (size_t i = 0; customer && i < d->sample->count; i++)
                for (size_t j = 0; j < i; j++)
                        if (id->values[i].len > 0 && text_equal(id->values[i], id->values[j]) &&
                            values_are_present_and_differ(customer->values[i], customer->values[j]))
                                return false;
        return id->distinct * (customer ? 4 : 2) >= id->filled;
}

static int response_id_rank(const Detector *d, const SampleLeaf *leaf, FieldId field)
{
        const Referent referent = is_surveymonkey_response_id(d, leaf) ? REFERENT_RESPONSE : id_referent(d, leaf);
        const bool is_unique = leaf->distinct == leaf->filled;
        const int close = score_proximity_bonus(d, leaf), tie = close + field_name_rank(field, leaf->name);
        const bool is_often_missing = leaf->filled * 10 < d->sample->count * 9;
        const bool has_addresses_or_sentences = leaf->addresses > 0 || leaf->sentences > 0;
        if (referent == REFERENT_MAX || is_often_missing || has_addresses_or_sentences)
                return 0;
        if (leaf_is_in_envelope(leaf) || strchr(leaf->holder.data, '['))
                return 0;
        if (leaf == d->found.fields[FIELD_CUSTOMER] || !is_unique_enough_for_id(d, leaf))
                return 0;
        if (referent == REFERENT_RESPONSE && leaf->owner != REFERENT_PERSON)
                return 5 * TIER + tie;
        const bool may_identify_record = referent_may_be_response(referent) || referent == REFERENT_OTHER;
        if (is_unqualified_id_name(leaf) && close > 0 && may_identify_record)
                return (is_unique ? 4 : 3) * TIER + tie;
        if (referent == REFERENT_EVENT && is_unique)
                return 2 * TIER + tie;
        const bool is_proven = is_unique && leaf->filled >= 3 && !is_external_id(leaf);
        const bool is_unnamed_beside_score = referent == REFERENT_UNKNOWN && close > 0;
        return is_unnamed_beside_score && is_proven && d->found.fields[FIELD_CUSTOMER] ? TIER : 0;
}

static void response_id_detect(Detector *d)
{
        int rank;
        const SampleLeaf *id = d->found.fields[FIELD_ID] = best_ranked_leaf(d, response_id_rank, FIELD_ID, &rank);
        if (id && rank < 2 * TIER)
                d->found.doubts[FIELD_ID] = "it is unique in the sample, but its name does not say what it identifies";
        else if (id && rank < 5 * TIER && id->distinct < id->filled)
                d->found.doubts[FIELD_ID] = "it repeats in the sample, so it may identify the customer instead";
}

/* ---- The customer ---- */

static bool is_about_staff_or_survey(const SampleLeaf *leaf)
{
        const Referent referent = leaf_referent(leaf);
        return referent == REFERENT_STAFF || leaf->owner == REFERENT_STAFF || referent == REFERENT_SURVEY;
}

static int email_rank(const Detector *d, const SampleLeaf *leaf, FieldId field)
{
        const Referent referent = leaf_referent(leaf);
        const int named = name_rank(d, leaf, field);
        if (!leaf_holds_email_addresses(leaf) || is_about_staff_or_survey(leaf) || leaf_is_constant(leaf))
                return 0;
        if (words_have(leaf->words, "from|cc|bcc|reply to|by|mailbox") || text_is(leaf->parent, "mailbox"))
                return 0;
        if (referent == REFERENT_PERSON || (named > 0 && referent_may_be_response(referent)))
                return 2 * TIER + named;
        return named > 0 || leaf->distinct * 2 > leaf->filled ? TIER + named : 0;
}

/* Returns true if the values vary enough to describe individual people. The surveying company's own account, or a
 * type of client, is the same for many. */
static bool varies_by_person(const Detector *d, const SampleLeaf *leaf)
{
        const SampleLeaf *email = d->found.fields[FIELD_EMAIL];
        if (email && email->filled <= leaf->filled && email->distinct > (leaf->distinct == 1 ? 1 : leaf->distinct * 3))
                return false;
        return !leaf_is_constant(leaf) && (leaf->distinct > 3 || leaf->distinct * 4 > leaf->filled) &&
               !spelling_is_one_of(leaf->example, "true|false|yes|no");
}

/* Survey platforms give every browser an ID such as "respondentId" or "hotjar_user_id". */
static bool is_browser_id_name(Text words)
{
        return words_have(words, "respondent|responder|visitor") ||
               (words_have(words, "user") && !words_have(words_first(words), "user|end|external|id"));
}

static int customer_rank(const Detector *d, const SampleLeaf *leaf, FieldId field)
{
        const Referent referent = id_referent(d, leaf);
        const int named = name_rank(d, leaf, field);
        if (leaf->owner == REFERENT_STAFF || leaf->owner == REFERENT_SURVEY || is_surveymonkey_response_id(d, leaf) ||
            !varies_by_person(d, leaf))
                return 0;
        if (referent == REFERENT_ACCOUNT)
                return TIER + named;
        if (referent == REFERENT_PERSON && is_browser_id_name(leaf->words))
                return 2 * TIER;
        const bool names_customer = referent == REFERENT_PERSON || named > 1;
        if (names_customer || (is_external_id(leaf) && leaf->owner == REFERENT_PERSON))
                return 4 * TIER + named + (leaf->owner == REFERENT_PERSON && !is_unqualified_id_name(leaf));
        if (leaf == d->found.fields[FIELD_EMAIL])
                return 3 * TIER;
        return is_external_id(leaf) && leaf->owner == REFERENT_UNKNOWN ? 2 * TIER : 0;
}

static void customer_and_email_detect(Detector *d)
{
        int rank;
        d->found.fields[FIELD_EMAIL] = best_ranked_leaf(d, email_rank, FIELD_EMAIL, &rank);
        const SampleLeaf *customer = d->found.fields[FIELD_CUSTOMER] =
                best_ranked_leaf(d, customer_rank, FIELD_CUSTOMER, &rank);
        if (customer && id_referent(d, customer) == REFERENT_ACCOUNT && customer->distinct < 2)
                d->found.doubts[FIELD_CUSTOMER] = "it may be your own account, which would put everybody in one case";
}

/* ---- The time ---- */

typedef enum TimeTier {
        TIME_NONE,
        TIME_UNNAMED,
        TIME_OF_CHANGE,
        TIME_OF_RECORD,
        TIME_OF_ROW_CHANGE, /* A table's row may be created with the invitation, and updated with the answer. */
        TIME_OF_RESPONSE,
} TimeTier;

static TimeTier time_tier(const Detector *d, const SampleLeaf *leaf)
{
        static const char PLAIN[] =
                "received|created|create|creation|date|time|timestamp|stamp|ts|at|on|utc|gmt|local|ms|epoch|"
                "unix|iso|survey|event|record|of|datum|zeit|uhrzeit|erstellt|am|fecha|data|hora|"
                "heure|et|und|y|de";
        const Referent referent = leaf_referent(leaf);
        const bool is_own = referent_may_be_response(leaf->owner) ||
                            (leaf->owner == REFERENT_OTHER && score_proximity_bonus(d, leaf) > 0);
        /* Beside a response ID, as in Qualtrics exports, "start date" is when the survey was started, not a contract
         * or a job. */
        if (is_own && !d->is_for_alerts && text_is(leaf->words, " start date ") &&
            sample_find_non_staff_leaf(d->sample, "response id"))
                return TIME_UNNAMED;
        if (!is_own ||
            words_have(leaf->words, "start*|begin*|beginn|debut|inicio|landed|sent|opened|invit*|shown|seen|"
                                    "due|expir*|sign*|joined|enrol*|regist*|since|seit|*birth*|dob|geburts*|first|"
                                    "export*|import*|ingest*|loaded|sync*|renew*|closed|resolved|prev*|next"))
                return TIME_NONE;
        if (referent == REFERENT_PERSON || referent == REFERENT_ACCOUNT || referent == REFERENT_STAFF)
                return TIME_NONE;
        if (referent == REFERENT_OTHER && leaf->owner != REFERENT_OTHER)
                return d->is_for_alerts ? TIME_NONE : TIME_UNNAMED;
        if (words_have(leaf->words, "submi*|answer*|respon*|repl*|complet*|finish*|end|ended|recorded|rated|feedback|"
                                    "scored|voted|publi*|posted|review*|veroffentlich*|"
                                    "antwort*|beantwortet|abgeschlossen|reponse|respuesta|resposta"))
                return TIME_OF_RESPONSE;
        if (words_are_all(leaf->words, PLAIN) || field_name_rank(FIELD_SUBMITTED, leaf->name) > 0)
                return TIME_OF_RECORD;
        if (!words_have(leaf->words, "update*|modifi*|changed"))
                return TIME_UNNAMED;
        return d->sample->is_debezium ? TIME_OF_ROW_CHANGE : TIME_OF_CHANGE;
}

static int submission_time_rank(const Detector *d, const SampleLeaf *leaf, FieldId field)
{
        const TimeTier tier = count_is_majority_of_values(leaf, leaf->times) ? time_tier(d, leaf) : TIME_NONE;
        if (tier == TIME_NONE)
                return 0;
        if (tier > TIME_UNNAMED)
                return (leaf_is_constant(leaf) ? TIME_OF_CHANGE : (int)tier + 1) * TIER +
                       score_proximity_bonus(d, leaf) + field_name_rank(field, leaf->name);
        /* Without a fitting name, numbers do not count: phone numbers look like epoch times, and postcodes like a
         * spreadsheet's day numbers. */
        const bool is_old = wall_is_set(d->now) && leaf->mean_day < (double)(zone_day(&ZONE_UTC, d->now) - RECENT_DAYS);
        if (leaf->numbers > 0 || leaf_is_constant(leaf))
                return 0;
        return is_old || words_have(leaf->words, "last") ? 0 : TIER;
}

static void submission_time_detect(Detector *d)
{
        int rank;
        const SampleLeaf *best = best_ranked_leaf(d, submission_time_rank, FIELD_SUBMITTED, &rank);
        const char **doubt = &d->found.doubts[FIELD_SUBMITTED];
        d->found.fields[FIELD_SUBMITTED] = best;
        if (!best || time_tier(d, best) == TIME_OF_RESPONSE)
                return;
        if (time_tier(d, best) == TIME_OF_ROW_CHANGE)
                *doubt = "any change to a row makes its response look new. Use a column with the submission time "
                         "instead";
        if (time_tier(d, best) == TIME_UNNAMED)
                *doubt = "it contains times, but they may not be submission times";
        /* A plain "created_at" may be when the survey was sent, or when the customer signed up. */
        for (const SampleLeaf *leaf = d->sample->leaves; leaf < d->sample->leaves + d->sample->leaf_count; leaf++) {
                const double days_later = leaf->mean_day - best->mean_day;
                if (days_later < 1 || leaf_is_constant(leaf) || leaf_is_in_envelope(leaf) ||
                    submission_time_rank(d, leaf, FIELD_SUBMITTED) == 0)
                        continue;
                const SampleLeaf *other = days_later > RECENT_DAYS ? best : leaf;
                *doubt = arena_textf(d->arena, "%s might be the time of the response", other->path.data).data;
                best = d->found.fields[FIELD_SUBMITTED] = other == best ? leaf : best;
        }
}

/* ---- Other fields ---- */

static bool holds_phone_numbers(const Detector *d, const SampleLeaf *leaf)
{
        enum {
                DIGITS_MIN = 6
        };
        size_t count = 0;
        for (const Text *value = leaf->values; value < leaf->values + d->sample->count; value++) {
                size_t digits = 0;
                for (size_t i = 0; i < value->len; i++)
                        digits += char_is_digit(value->data[i]);
                count += digits >= DIGITS_MIN && digits * 2 > value->len;
        }
        return count_is_majority_of_values(leaf, count) && leaf->times <= leaf->numbers;
}

#define PHONE_WORDS "*phone|phonenumber|mobile|cell|tel"

/* Returns the entity whose phone a name such as "repPhone" or "store_phone" refers to. */
static Referent phone_referent(Text words)
{
        for (; words.len > 1; words = words_without_last(words)) {
                const Text word = words_last(words);
                if (text_ends(words, TEXT(" team member ")))
                        return REFERENT_STAFF;
                if (!words_have(word, PHONE_WORDS) && words_referent(word) != REFERENT_UNKNOWN)
                        return words_referent(word);
        }
        return REFERENT_UNKNOWN;
}

/* Returns true if a word of the name or question means a phone, and the field is not about staff. */
static bool may_be_customers_phone(const Detector *d, const SampleLeaf *leaf)
{
        const Text words = arena_join(d->arena, leaf->words, leaf->about);
        if (!words_have(words, PHONE_WORDS) || is_about_staff_or_survey(leaf) || leaf_is_constant(leaf))
                return false;
        if (!strpbrk(leaf->example.data, "0123456789") && !holds_phone_numbers(d, leaf))
                return false;
        if (words_are_question(leaf->words))
                return true;
        return phone_referent(leaf->words) != REFERENT_STAFF &&
               !words_have(words_last(leaf->words), "id|uuid|at|date|time|duration|seconds|version|count|imei|model");
}

/* A whole name such as "phone" ranks above one that only has the word, such as "workPhone". Of those, the field with
 * the most values wins. */
static int phone_rank(const Detector *d, const SampleLeaf *leaf, FieldId field)
{
        enum {
                FILL_RANKS = 50
        };
        if (!may_be_customers_phone(d, leaf))
                return 0;
        const int named = name_rank(d, leaf, field);
        if (named > 0)
                return TIER + named;
        const bool is_of_another =
                !words_are_question(leaf->words) && referent_is_not_response_or_customer(phone_referent(leaf->words));
        if (is_of_another || !holds_phone_numbers(d, leaf))
                return 0;
        return TIER + (int)(leaf->filled * FILL_RANKS / d->sample->count);
}

/* Ranks the fields that might hold the phone number, although phone_rank() has rejected them. */
static int possible_phone_rank(const Detector *d, const SampleLeaf *leaf, FieldId field UNUSED)
{
        if (!may_be_customers_phone(d, leaf) || leaf_looks_like_rating(d->sample, leaf))
                return 0;
        return 1 + holds_phone_numbers(d, leaf);
}

static bool holds_mostly_words(const SampleLeaf *leaf)
{
        return !count_is_majority_of_values(leaf, leaf->sentences + leaf->numbers + leaf->times + leaf->addresses);
}

/* Returns true if the name ends with a word for the customer and one of `endings`, as "Contact first name" does. */
static bool is_called_customers_name(const Detector *d, const SampleLeaf *leaf, const char *endings)
{
        for (Text rest = text_from(endings), ending; text_split(&rest, '|', &ending);) {
                if (!text_ends(leaf->words, arena_join(d->arena, TEXT(" "), ending, TEXT(" "))))
                        continue;
                const Text before = { leaf->words.data, leaf->words.len - ending.len - 1 };
                const bool names_customer =
                        words_referent(words_last(before)) == REFERENT_PERSON || words_have(words_last(before), "your");
                if (names_customer && words_referent(words_without_last(before)) != REFERENT_STAFF)
                        return true;
        }
        return false;
}

/* Many customers share a first or last name, so it need not vary as much as a full name. */
static bool may_be_name_part(const SampleLeaf *leaf)
{
        return !leaf->is_label && leaf->filled > 0 && leaf->owner != REFERENT_STAFF && !leaf_is_constant(leaf);
}

/* Finds a first or last name: by its whole name, or else by its words. */
static const SampleLeaf *name_part_find(const Detector *d, const char *whole_names, const char *endings)
{
        const SampleLeaf *first = d->sample->leaves, *end = first + d->sample->leaf_count;
        for (Text rest = text_from(whole_names), name; text_split(&rest, '|', &name);)
                for (const SampleLeaf *leaf = first; leaf < end; leaf++)
                        if (may_be_name_part(leaf) && csv_heading_equal(leaf->name, name))
                                return leaf;
        for (const SampleLeaf *leaf = first; leaf < end; leaf++)
                if (may_be_name_part(leaf) && is_called_customers_name(d, leaf, endings) && holds_mostly_words(leaf))
                        return leaf;
        return NULL;
}

static int full_name_rank(const Detector *d, const SampleLeaf *leaf, FieldId field)
{
        if (is_about_staff_or_survey(leaf) || leaf_is_constant(leaf))
                return 0;
        const int named = name_rank(d, leaf, field);
        if (named > 0)
                return TIER + named;
        const bool is_asked = words_have(arena_join(d->arena, leaf->words, leaf->about), "your name|your full name") ||
                              words_have(leaf->about, "full name");
        if (!is_asked && !is_called_customers_name(d, leaf, "name|full name|fullname"))
                return 0;
        return varies_by_person(d, leaf) && holds_mostly_words(leaf) ? TIER : 0;
}

static int simple_field_rank(const Detector *d, const SampleLeaf *leaf, FieldId field)
{
        const int rank = leaf->owner == REFERENT_STAFF ? 0 : name_rank(d, leaf, field);
        return rank > 0 ? TIER + rank : 0;
}

/* Many platforms name their own client, the company that runs the survey, in every record. */
bool leaf_may_name_own_company(const ResponseSample *s, const SampleLeaf *leaf)
{
        return leaf->distinct == 1 && leaf->filled > 1 && leaf->filled * 2 > s->count;
}

static int account_rank(const Detector *d, const SampleLeaf *leaf, FieldId field)
{
        return leaf_may_name_own_company(d->sample, leaf) ? 0 : simple_field_rank(d, leaf, field);
}

static void account_detect(Detector *d)
{
        int rank;
        const SampleLeaf *account = d->found.fields[FIELD_ACCOUNT] =
                best_ranked_leaf(d, account_rank, FIELD_ACCOUNT, &rank);
        if (!account)
                d->found.constant_account = best_ranked_leaf(d, simple_field_rank, FIELD_ACCOUNT, &rank);
        else if (d->sample->count == 1 && account->owner != REFERENT_PERSON)
                d->found.doubts[FIELD_ACCOUNT] = "one record does not show whether it is the customer's company or "
                                                 "your own. If it is yours, use --account none";
}

static void contact_details_detect(Detector *d)
{
        int rank;
        d->found.fields[FIELD_NAME] = best_ranked_leaf(d, full_name_rank, FIELD_NAME, &rank);
        d->found.first_name = name_part_find(d, "first name|given name|recipient first name|vorname|prénom|first",
                                             "first name|firstname|given name|vorname|prenom");
        d->found.last_name = name_part_find(d, "last name|family name|surname|recipient last name|nachname|nom|last",
                                            "last name|lastname|family name|surname|nachname");
        d->found.fields[FIELD_PHONE] = best_ranked_leaf(d, phone_rank, FIELD_PHONE, &rank);
        if (!d->found.fields[FIELD_PHONE])
                d->found.possible_phone = best_ranked_leaf(d, possible_phone_rank, FIELD_PHONE, &rank);
}

static bool is_mapped(const Detector *d, const SampleLeaf *leaf)
{
        for (FieldId field = 0; field < (FieldId)FIELD_KNOWN_MAX; field++)
                if (d->found.fields[field] == leaf)
                        return true;
        return leaf == d->score || leaf == d->found.first_name || leaf == d->found.last_name;
}

#define COMMENT_WORDS \
        "comment*|*kommentar*|coment*|verbatim|remark*|anmerkung*|bemerkung*|freitext|opmerking*|*تعليق*|*ملاحظ*"
#define WHY_WORDS "why|begrundung|warum|por que|pourquoi|لماذا"
#define OPEN_WORDS                                                                \
        "improve*|suggestion*|anything else|tell "                                \
        "us|verbesser*|mejorar|sugerencia*|remarque*|ameliorer|melhorar|sugest*|" \
        "toelichting|تحسين*|*اقتراح*"
#define REASON_WORDS WHY_WORDS "|reason|reasons|motivo"

/* Returns the words of the leaf's heading and question, without the French "comment", which means "how". */
static Text heading_words(const Detector *d, const SampleLeaf *leaf)
{
        const Text words = arena_join(d->arena, leaf->words, leaf->about);
        const char *how = strstr(words.data, " comment ");
        if (!how || !words_have(words, "vous|nous|votre|vos|tu|est|etait"))
                return words;
        const size_t at = (size_t)(how - words.data);
        return arena_join(d->arena, (Text){ words.data, at }, text_from_offset(words, at + strlen(" comment")));
}

/* Returns true if the heading asks for a comment. A long question that asks why counts only if it is about the
 * score, and not about why the customer came. */
static bool asks_for_comments(const SampleLeaf *leaf, Text words)
{
        static const char ASKING[] = COMMENT_WORDS "|" OPEN_WORDS "|feedback|complaint*|like least|dislike*|not like|"
                                                   "better|went wrong|besser|melhoria*|mejora*|amelioration*|mejorarse";
        static const char SCORE[] = "*score|*rating|rate|rated|answer*|response|above|*bewertung|note|nota|puntuacion|"
                                    "calificacion|avaliacao|respuesta|resposta|reponse|*تقييم*";
        if (words_have(words, ASKING))
                return true;
        if (!words_are_question(leaf->words))
                return words_have(words, REASON_WORDS "|review|message") ||
                       field_name_rank(FIELD_COMMENT, leaf->name) > 1;
        return words_have(words, REASON_WORDS) && (words_have(words, SCORE) || score_kind(leaf) != FIELD_KNOWN_MAX);
}

/* Returns true if the values look like multiple choice: fewer than a tenth contain a part that no other value has.
 * Parts are separated by commas, semicolons or '|'. */
static bool has_only_choices(const ResponseSample *s, const SampleLeaf *leaf)
{
        enum {
                FILLED_MIN = 8
        };
        size_t unique = 0;
        for (size_t i = 0; i < s->count; i++) {
                bool is_unique = false;
                for (Text rest = leaf->values[i]; rest.len > 0 && !is_unique;) {
                        const Text part = { rest.data, strcspn(rest.data, ",;|") };
                        size_t uses = 0;
                        for (size_t j = 0; j < s->count && uses < 2; j++)
                                uses += memmem(leaf->values[j].data, leaf->values[j].len, part.data, part.len) != NULL;
                        is_unique = uses < 2;
                        rest = text_trim(text_from_offset(rest, MIN_OF(part.len + 1, rest.len)));
                }
                unique += is_unique;
        }
        return leaf->filled >= FILLED_MIN && unique * 10 < leaf->filled;
}

/* Returns true if the column holds choices or categories instead of free text. A column that is called a comment
 * counts as free text, and so does an open question with a few recurring sentences. Neither exception applies to a
 * row of a grid, "Question [row]". */
static bool is_closed_question(const Detector *d, const SampleLeaf *leaf, Text words)
{
        enum {
                COMBINATIONS_MIN = 20
        };
        const bool is_open = (words_have(words, OPEN_WORDS "|" WHY_WORDS) && asks_for_comments(leaf, words)) ||
                             words_are_all(leaf->words, "reason|feedback|text|customer");
        const bool is_called_comment =
                words_have(words, COMMENT_WORDS) && (leaf->sentences > 0 || !words_are_question(leaf->words));
        /* Such a column holds categories that an analyst has assigned. */
        if (!text_ends(leaf->name, TEXT("?")) &&
            words_have(words_last(leaf->words), "insight|label|category|theme|tags"))
                return true;
        const bool is_grid_row = text_ends(leaf->name, TEXT("]"));
        const bool is_open_with_recurring_sentences =
                is_open && count_is_majority_of_values(leaf, leaf->sentences) && leaf->distinct < COMBINATIONS_MIN;
        if (!is_grid_row && (is_called_comment || is_open_with_recurring_sentences))
                return false;
        return has_only_choices(d->sample, leaf);
}

static const char COMMENT_NAMES[] = COMMENT_WORDS "|" OPEN_WORDS "|" REASON_WORDS "|feedback|complaint";

/* Returns true if at least a fifth of the values praise or complain. A bare negation counts half, because of "prefer
 * not to say". */
static bool holds_opinions(const ResponseSample *s, const SampleLeaf *leaf)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        size_t halves = 0;
        for (size_t i = 0; i < s->count; i++) {
                const Tone tone = tone_of(leaf->values[i], scratch);
                halves += tone.praise + tone.complaint > 0 ? 2U : tone.negations > 0;
        }
        return halves > 0 && halves * 5 >= leaf->filled * 2;
}

/* Returns true if at least a fifth of the values threaten to leave. */
static bool values_often_threaten_to_leave(const ResponseSample *s, const SampleLeaf *leaf)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        const ThreatFinder *finder = threat_finder_new(scratch);
        size_t threats = 0;
        for (size_t i = 0; i < s->count; i++)
                threats += threat_find(finder, leaf->values[i], scratch).data != NULL;
        return threats > 0 && threats * 5 >= leaf->filled;
}

bool leaf_holds_short_labels(const ResponseSample *s, const SampleLeaf *leaf)
{
        return leaf->filled >= 3 && leaf->sentences * 3 < leaf->filled && !holds_opinions(s, leaf);
}

/* Returns true if the leaf is the write-in box of another question, as "Q3_4_TEXT" is for "Q3". The box of a score
 * or of a question for comments does not count. */
static bool is_write_in(const Detector *d, const SampleLeaf *leaf)
{
        for (const SampleLeaf *q = d->sample->leaves; q < d->sample->leaves + d->sample->leaf_count; q++) {
                const bool is_prefix =
                        q->words.len > 1 && q->words.len < leaf->words.len && text_starts(leaf->words, q->words);
                if (!is_prefix || !text_equal(q->holder, leaf->holder))
                        continue;
                if (!is_mapped(d, q) && !leaf_is_labelled_as_score(d->sample, q) &&
                    !asks_for_comments(q, heading_words(d, q)))
                        return true;
        }
        return false;
}

static bool may_hold_complaints(const Detector *d, const SampleLeaf *leaf, Text words)
{
        const bool is_staffs = !words_are_question(words) && words_have(words, "reply|replies|internal");
        return !is_staffs && !words_ask_for_praise(words) && !is_closed_question(d, leaf, words);
}

/* Returns true if "tell us" is the only sign that the heading asks for a comment, as in "Tell us about yourself" but
 * not in "Tell us why". */
static bool tell_us_is_only_comment_cue(const Detector *d, const SampleLeaf *leaf, Text words)
{
        const char *at = strstr(words.data, " tell us ");
        return at && !words_have(words, REASON_WORDS) &&
               !asks_for_comments(leaf, arena_join(d->arena, (Text){ words.data, (size_t)(at - words.data) },
                                                   text_from(at + strlen(" tell us"))));
}

/* Returns true if the heading asks for a comment and the values fit that. The values matter because "To help us
 * improve" also introduces questions about the customer. */
static bool is_explicit_comment(const Detector *d, const SampleLeaf *leaf)
{
        const Text words = heading_words(d, leaf);
        if (!asks_for_comments(leaf, words) || !may_hold_complaints(d, leaf, words))
                return false;
        if (is_write_in(d, leaf) || tell_us_is_only_comment_cue(d, leaf, words))
                return holds_opinions(d->sample, leaf);
        return words_have(words, COMMENT_WORDS) || field_name_rank(FIELD_COMMENT, leaf->name) > 1 ||
               !leaf_holds_short_labels(d->sample, leaf);
}

/* Returns true if the values read like comments, whatever the heading says. */
static bool is_likely_comment(const Detector *d, const SampleLeaf *leaf)
{
        if (!may_hold_complaints(d, leaf, heading_words(d, leaf)) || is_write_in(d, leaf))
                return false;
        return holds_opinions(d->sample, leaf) || values_often_threaten_to_leave(d->sample, leaf);
}

static void texts_split_into_comments_and_others(Detector *d, LeafList texts)
{
        for (size_t i = 0; i < texts.count; i++) {
                const SampleLeaf *leaf = texts.items[i];
                const bool is_asked = is_explicit_comment(d, leaf);
                const bool is_guessed = !is_asked && is_likely_comment(d, leaf);
                leaves_add(d->arena, is_asked || is_guessed ? &d->found.comments : &d->found.other_texts, leaf);
                if (is_guessed)
                        leaves_add(d->arena, &d->found.guessed_comments, leaf);
        }
}

static bool is_comment_candidate(const Detector *d, const SampleLeaf *leaf)
{
        const bool is_short = !words_are_question(leaf->words);
        if (leaf->is_label || leaf_is_in_envelope(leaf) || is_mapped(d, leaf))
                return false;
        if (referent_is_not_response_or_customer(leaf->owner) && score_proximity_bonus(d, leaf) == 0 &&
            !leaf->is_question)
                return false;
        if (count_is_majority_of_values(leaf, leaf->numbers + leaf->times + leaf->addresses) ||
            spelling_is_one_of(leaf->example, "true|false") ||
            words_have(leaf->about, "*choice*|radio|dropdown|checkbox*"))
                return false;
        if (is_short && (leaf_referent(leaf) == REFERENT_STAFF || words_have(leaf->words, "internal|translat*|error") ||
                         words_have(words_last(leaf->words), "id|uuid|type|tags|topics|url|link|status|at|date|count|"
                                                             "code|category|sentiment|language|source|channel")))
                return false;
        /* A text that has a matching ID field was chosen from a list, unless that is the response's own ID. */
        const SampleLeaf *id =
                sample_find_non_staff_leaf(d->sample, arena_join(d->arena, leaf->name, TEXT(" id")).data);
        if (id && id != d->found.fields[FIELD_ID])
                return false;
        if (words_have(leaf->words, COMMENT_NAMES) || words_have(leaf->about, COMMENT_NAMES))
                return true;
        if (words_have(leaf->about, "long text|long answer|textarea|essay|open ended") ||
            (words_have(leaf->about, "qid") && words_have(leaf->about, "text")))
                return true;
        const bool is_near =
                is_top_level_or_in_envelope(leaf) || (d->score && text_equal(leaf->parent, d->score->parent));
        if (!is_near || leaf_is_constant(leaf))
                return false;
        if (field_name_rank(FIELD_COMMENT, leaf->name) > 1 || words_have(leaf->words, "text"))
                return true;
        const bool has_varied_sentences =
                leaf->sentences > 0 && leaf->sentences * 3 >= leaf->filled && leaf->distinct * 4 > leaf->filled;
        if (!has_varied_sentences)
                return false;
        if (!is_short || words_have(leaf->words, "question|q|answer|frage|pregunta|pergunta|*سوال"))
                return true;
        return !referent_is_not_response_or_customer(words_referent(leaf->words)) &&
               !words_have(leaf->words, "name|title|subject|address|street|city|description");
}

/* Returns true if the status marks unanswered surveys. "Not responded" may also mean that the company has not
 * replied to a review, so the status counts only if its rows have 0 as a placeholder for the score. */
static bool status_marks_unanswered(const Detector *d, const SampleLeaf *column, Text status)
{
        enum {
                ZEROS_MIN = 3
        };
        size_t zeros = 0;
        for (size_t i = 0; d->score && i < d->sample->count; i++) {
                double score;
                if (!text_is_in_any_case(column->values[i], status.data) || d->score->values[i].len == 0)
                        continue;
                if (!text_number(d->score->values[i], &score) || score != 0)
                        return false;
                zeros++;
        }
        return zeros >= ZEROS_MIN;
}

/* An assessment reads the whole file, whose few previews may all lie outside the sample. */
static bool status_may_occur(const Detector *d, const SampleLeaf *column, Text status)
{
        if (!d->is_for_alerts && d->sample->count == SAMPLE_RESPONSES_MAX)
                return true;
        for (size_t i = 0; i < d->sample->count; i++)
                if (text_is_in_any_case(column->values[i], status.data))
                        return true;
        return false;
}

static void ignored_statuses_detect(Detector *d)
{
        static const struct {
                const char *statuses;
                bool (*applies)(const Detector *d, const SampleLeaf *column, Text status);
        } KINDS[] = {
                { "survey preview|survey test|preview|test|spam", status_may_occur },
                { "not responded|no response|not answered|unanswered|not started|sent|invited|pending|bounced|expired",
                  status_marks_unanswered },
        };
        const SampleLeaf *column =
                sample_find_non_staff_leaf(d->sample, "response type|response status|survey status|status");
        Buffer b = buffer_in(d->arena);
        for (size_t i = 0; column && referent_may_be_response(column->owner) && i < COUNT_OF(KINDS); i++)
                for (Text rest = text_from(KINDS[i].statuses), status; text_split(&rest, '|', &status);)
                        if (KINDS[i].applies(d, column, arena_text(d->arena, status)))
                                buffer_putf(&b, "%s" TEXT_F, b.len > 0 ? "|" : "", TEXT_ARG(status));
        d->found.status = b.len > 0 ? column : NULL;
        d->found.ignored_statuses = buffer_text(&b);
}

Detection fields_detect(const ResponseSample *s, const SampleLeaf *score, WallTime now, bool is_for_alerts)
{
        static const FieldId PLAIN[] = { FIELD_TERRITORY, FIELD_DEPARTMENT, FIELD_LANGUAGE, FIELD_TOUCHPOINT,
                                         FIELD_CONTACT_ME };
        Detector d = { s, s->arena, score, now, is_for_alerts };
        customer_and_email_detect(&d);
        response_id_detect(&d);
        submission_time_detect(&d);
        if (!d.found.fields[FIELD_SUBMITTED])
                d.found.other_time = best_ranked_leaf(&(Detector){ s, s->arena, score }, submission_time_rank,
                                                      FIELD_SUBMITTED, &(int){ 0 });
        for (size_t i = 0; i < COUNT_OF(PLAIN); i++)
                d.found.fields[PLAIN[i]] = best_ranked_leaf(&d, simple_field_rank, PLAIN[i], &(int){ 0 });
        account_detect(&d);
        contact_details_detect(&d);
        d.found.test_flag = sample_find_non_staff_leaf(s, "is test|is test data|test mode|is preview");
        d.found.channel = sample_find_non_staff_leaf(s, "distribution channel|collection mode");
        ignored_statuses_detect(&d);
        LeafList texts = { 0 };
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++)
                if (is_comment_candidate(&d, leaf))
                        leaves_add(s->arena, &texts, leaf);
        texts_split_into_comments_and_others(&d, texts);
        return d.found;
}

/* ---- Records with several responses ---- */

/* Returns true if the records name a customer outside of any array. An account ID does not count, because it may
 * belong to the survey's owner. */
static bool has_record_level_customer(const ResponseSample *s)
{
        const Detector d = { s, s->arena };
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++)
                if (leaf->filled > 0 && !strchr(leaf->path.data, '[') &&
                    (customer_rank(&d, leaf, FIELD_CUSTOMER) >= 2 * TIER || email_rank(&d, leaf, FIELD_EMAIL) > 0))
                        return true;
        return false;
}

static bool is_filled_in_most_responses(const ResponseSample *s, const SampleLeaf *leaf)
{
        return leaf && leaf->filled * 2 > s->count;
}

/* Returns true if the array's items are whole responses. The answers within one response also have IDs and scores,
 * but they name a question and no customer. */
static bool array_holds_responses(const ResponseSample *records, const JsonValue *array)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        ResponseSample items = { scratch };
        for (JsonWalk w = json_walk(array); items.count < SAMPLE_RESPONSES_MAX && json_next(&w);) {
                if (json_type(w.value) != JSON_OBJECT)
                        return false;
                items.responses[items.count++] = w.value;
        }
        sample_analyse(&items);
        const LeafList scores = score_candidates(&items).leaves;
        if (scores.count == 0 && !sample_find_non_staff_leaf(&items, "score"))
                return false;
        const bool has_known_score = scores.count > 0 && score_kind(scores.items[0]) != FIELD_KNOWN_MAX;
        const SampleLeaf *question = sample_find_non_staff_leaf(&items, "question|question id");
        const Detection found = fields_detect(&items, scores.count > 0 ? scores.items[0] : NULL, WALL_NONE, false);
        if (!has_known_score && has_record_level_customer(records))
                return false;
        if (is_filled_in_most_responses(&items, found.fields[FIELD_CUSTOMER]))
                return true;
        const bool names_own_question = question && !question->parent.data;
        if (names_own_question || !is_filled_in_most_responses(&items, found.fields[FIELD_ID]))
                return false;
        if (is_filled_in_most_responses(&items, found.fields[FIELD_SUBMITTED]))
                return true;
        return has_known_score && !scores.items[0]->is_question && scores.items[0]->about.len == 0;
}

static Text response_array_path_find(const ResponseSample *s, Text at, const JsonValue *value)
{
        Text path = TEXT_NONE;
        if (json_type(value) == JSON_ARRAY)
                return array_holds_responses(s, value) ? at : TEXT_NONE;
        for (JsonWalk w = json_walk(value); !path.data && json_next(&w);)
                path = response_array_path_find(s, path_append_key(s->arena, at, w.key), w.value);
        return path;
}

Text response_array_path_detect(const ResponseSample *s)
{
        Text path = TEXT_NONE;
        for (size_t i = 0; i < s->count && !path.data; i++)
                path = response_array_path_find(s, TEXT(""), s->responses[i]);
        /* A record with a score of its own is a response, whatever else it lists. */
        for (size_t i = 0; i < s->leaf_count && path.data; i++)
                if (!text_starts(s->leaves[i].path, path) && leaf_is_labelled_as_score(s, &s->leaves[i]))
                        return TEXT_NONE;
        return path;
}
