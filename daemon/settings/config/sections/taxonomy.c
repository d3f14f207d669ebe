#include "config/taxonomy.h"

#include "config/loader.h"
#include "config/topic_cache.h"
#include "text/fold.h"

/* Builds a condition that matches keywords in the comment. `latin` covers the five languages in Latin script, and
 * must match at the start of a word. `arabic` may match anywhere, because Arabic attaches its article to the word.
 * The last alternative only speeds up the search. */
#define WORDS(latin, arabic) "comment matches /(?<!\\pL)(" latin ")|" arabic "|[a-z]+\\W?(*SKIP)(*F)/i"

/* Builds an alternative for words that have other common meanings: they match only if the comment also contains one
 * of `signs`. The last part makes the word itself the reported match. */
#define AMBIGUOUS(words, signs) "^(?s)(?=.*(?<!\\pL)(" words "))(?=.*(?<!\\pL)(" signs ")).*?(?<!\\pL)\\K(" words ")"

static const struct {
        const char *name, *when;
} STARTER_TOPICS[] = {
        { PHRASE("billing"),
          WORDS("bill(s|ed|ing)?(?!\\pL)|invoic|overcharg|charge[ds](?!\\pL)|refund|payment|direct debit|"
                "\\w*rechnung|abgebucht|abbuchung|erstattung|mahnung|factur|fatura|cobr[oa]|reembols|rembours|"
                "prélèv|paiement|pagament|" AMBIGUOUS("statement", "bank|account|monthly|annual|card|balance|amount"),
                "فاتور|فواتير|استرداد") },
        { PHRASE("price"),
          WORDS("pric(e|ing)|overpriced|expensive|cost(s|ly)?(?!\\pL)|fees?(?!\\pL)|cheaper|afford|value for money|"
                "rip.?off|preis|teuer|gebühr|precio|preço|caros?(?!\\pL)|prix(?!\\pL)|trop cher|tarif",
                "سعر|أسعار|غالي|رسوم") },
        { PHRASE("delivery"),
          WORDS("deliver|shipp|shipment|parcel|courier|dispatch|packaging|never (arrived|came)|liefer|geliefert|"
                "paket|versand|entreg|envío|encomenda|livr(aison|é|eur)|colis(?!\\pL)",
                "توصيل|تسليم|شحن") },
        { PHRASE("waiting time"),
          WORDS("wait|queu|slow|delay|late(?!\\pL)|long (lines?|time)(?!\\pL)|(too|so|very|how) long|long(er)? (to|"
                "for|than)(?!\\pL)|on hold|ages(?!\\pL)|forever|quicker|faster|sooner|speed|(\\d+|two|three|four|"
                "five|six|several|an|half) ?(hours?|hrs?|weeks|mins|minutes)(?!\\pL)|response times?|on time|warte|"
                "gewartet|verspät|langsam|zu lange|espera(r|ndo)?(?!\\pL)|esperé|demor|retras|tard(a|ó)|"
                "lent[oae]?(?!\\pL)|atras[oa]|attente(?!\\pL)|attend(u|re)(?!\\pL)|retard",
                "انتظار|انتظر|تأخ|بطي|بطء") },
        { PHRASE("staff"),
          WORDS("staff|rude|unfriendly|impolite|unhelpful|attitude|employee|unprofessional|incompeten|disrespect|"
                "dismissive|arrogant|patroni[sz]|abrupt|manner|empath|compassion|train(ed|ing)|(agent|advis[eo]r|"
                "engineer|technician|receptionist|waiter|cashier|"
                "doctor|nurse|crew)s?(?!\\pL)|unfreundlich|unhöflich|mitarbeiter|techniker|berater|groser|"
                "maleducad|empleado|técnico|grosseir|funcionári|atendente|impoli|désagréable|conseill(er|ère)|"
                "technicien|personnel(?!\\pL)|" AMBIGUOUS(
                        "(driver|manager|operator|handler|assistant|worker)s?(?!\\pL)",
                        "(s?he|his|her|him|who|late|left|came|met)(?!\\pL)|said|told|spoke|speak|talk|ask|call|phone|"
                        "arriv|refus|help|polite|friendly|kn[eo]w|listen|shout|drove|store|shop|branch|account|deliver|"
                        "sales|support|social|care"),
                "موظف|وقح") },
        { PHRASE("quality"),
          WORDS("quality|broke|defect|fault(s|y)?(?!\\pL)|damaged|leak|not work|(doesn|didn|isn).?t work|"
                "stopped working|unreliable|outage|wrong (item|size|part|order)|missing|kaputt|defekt|beschädigt|"
                "störung|funktioniert nicht|qualit[äé]|calidad|rot[oa](?!\\pL)|dañad|avería|n(o|ão) funciona|"
                "qualidade|defeito|quebrad|panne(?!\\pL)|cassé|abîmé|ne (fonctionne|marche) p",
                "جودة|عطل|تالف|لا يعمل") },
        { PHRASE("communication"),
          WORDS("no (reply|answer|response|contact)|(nobody|no.one|never|not|n.t) (\\w+ )?(call|answer|repl|told|"
                "tell|respond|contact|hear|rang|ring)|(call|ring|rang|get|got)\\w* (me )?back|communicat|listen|"
                "ignor|explain|explanation|inform|follow.?up|unclear|misleading|rückruf|"
                "keine antwort|erreichbar|auskunft|sin respuesta|nadie (contest|respond|llam)|comunica|explica|"
                "sem resposta|ninguém (atend|respond|lig)|(sans|aucune) réponse|injoignable|" AMBIGUOUS(
                        "update[sd]?(?!\\pL)",
                        "(no|any|more|without|an) updates?(?!\\pL)|never|kept|keep (me|us|pat|cust|people)|status|"
                        "progress|regular|chas(e|ing)|wait|order|(me|us)(?!\\pL)"),
                "تواصل|معلومات|لم يرد") },
        { PHRASE("support"),
          WORDS("(?<!does not |doesn.t )support(?! for |ed (format|file|browser|version))|"
                "customer (service|care)|help(ed|ing|line|desk)?(?!\\pL)|advice|unresolved|(re)?solv|"
                "not (fixed|sorted)|passed (around|on|from)|complain|cared?(?!\\pL)|treat(ed|ment)|kunden(dienst|"
                "service)|hotline|hilfe|geholfen|beschwerde|soporte|ayud|atención al|reclam|suporte|ajud|"
                "atendimento|service (client|après)|assistance|aidé?e?(?!\\pL)|réclam",
                "دعم|خدمة العملاء|مساعد|شكوى") },
        { PHRASE("appointments"),
          WORDS("appointment|appts?(?!\\pL)|booking|booked|reserv(at|ier|a(?!\\pL))|reschedul|rearrang|"
                "no.show|turn(ed)? up|opening (hours|times)|referral|"
                "termine?s?(?!\\pL)|buchung|öffnungszeit|citas?(?!\\pL)|horario|horário|agendam|marcação|"
                "rendez.vous|réserv|horaires|" AMBIGUOUS(
                        "availab|schedul|cancell?ed|show(ed)? up|slots?(?!\\pL)|referr",
                        "visit|doctor|nurse|engineer|technician|clinic|hospital|consult|specialist|surgery|operation|"
                        "flight|meeting|session|class|lesson|nobody|no.one|last minute|morning|evening|weekend|"
                        "(gp|s?he|dates?|times|time slots?|days?|weeks?|months?)(?!\\pL)"),
                "موعد|مواعيد|حجز") },
        { PHRASE("ease of use"),
          WORDS("web ?site|apps?(?!\\pL)|online|portal|log.?in|password|crash|bug(s|gy)?(?!\\pL)|confus|"
                "complicated|(hard|difficult|impossible) to (use|find|navigate)|paperwork|forms?(?!\\pL)|automated|"
                "questions|webseite|passwort|kompliziert|umständlich|página web|aplica(ción|tivo)|contraseña|"
                "complicad|senha|site (web|internet)|appli(cation)?(?!\\pL)|mot de passe|compliqué",
                "تطبيق|الموقع|معقد") },
        { PHRASE("facilities"),
          WORDS("dirty|filthy|clean(li|er|ing|ed)|smell|nois[ey]|toilet|bathroom|shower|rooms?(?!\\pL| for | to )|"
                "beds?(?!\\pL)|parking|car park|seating|uncomfortable|crowded|facilities|wi.?fi|schmutzig|sauber|"
                "zimmer|parkpl|sucio|limpie|habitaci|aparcamiento|sujo|limpeza|estacionamento|saleté|propreté|"
                "chambre|bruit|ruido|" AMBIGUOUS(
                        "environment|building|facility|clean|seat",
                        "ward|hospital|clinic|hotel|office|restaurant|waiting|floor|cramped|comfort|sleep|quiet|calm|"
                        "entrance|stairs|flight|train|broken|(not|n.t) (very )?clean|"
                        "(cold|hot|warm|dark|loud|air|old|area|place|shop|store|bus|sit)(?!\\pL)"),
                "نظاف|غرف|مواقف") },
        { PHRASE("food and drink"),
          WORDS("food|meals?(?!\\pL)|breakfast|lunch|dinner|drinks?(?!\\pL)|coffee|taste|portion(?! of)|"
                "essen(?!\\pL)|frühstück|getränk|comida|desayuno|bebida|refeiç|nourriture|repas(?!\\pL)|déjeuner|"
                "boisson|" AMBIGUOUS("menus?(?!\\pL)",
                                     "restaurant|caf[eé]|dish|vegan|v[eé]g[eé]tari|dessert|wine|kitchen|waiter|gluten|"
                                     "allerg|diet|(eat|eating|kids|plats?|pratos?)(?!\\pL)"),
                "طعام|وجب[ةا]") },
};

/* The default of outcomes.causes. */
static const char *const DEFAULT_CAUSES[] = { PHRASE("product"),  PHRASE("implementation"), PHRASE("billing"),
                                              PHRASE("delivery"), PHRASE("people"),         PHRASE("expectation") };

static size_t starter_topic_index(Text name)
{
        size_t i = 0;
        while (i < COUNT_OF(STARTER_TOPICS) && !text_is(name, STARTER_TOPICS[i].name))
                i++;
        return i;
}

static const Category *category_find(const Category *items, size_t count, Text name)
{
        for (size_t i = 0; i < count; i++)
                if (text_equal(items[i].name, name))
                        return &items[i];
        return NULL;
}

const Category *topic_find(const Config *config, Text name)
{
        const Taxonomy *t = config->reports.taxonomy;
        return category_find(t->topics, t->topic_count, name);
}

Text topic_label(const Category *topic, const Language *language)
{
        const Text own = topic->labels[language_index(language)], english = topic->labels[0];
        if (own.data || english.data)
                return own.data ? own : english;
        for (size_t i = 0; i < COUNT_OF(DEFAULT_CAUSES); i++)
                if (text_is(topic->name, DEFAULT_CAUSES[i]))
                        return text_from(phrase(language, DEFAULT_CAUSES[i]));
        const size_t i = starter_topic_index(topic->name);
        return i < COUNT_OF(STARTER_TOPICS) ? text_from(phrase(language, STARTER_TOPICS[i].name)) : topic->name;
}

Text cause_label(const Config *config, Text cause, const Language *language)
{
        const Taxonomy *t = config->reports.taxonomy;
        const Category *found = category_find(t->causes, t->cause_count, cause);
        return topic_label(found ? found : &(Category){ cause }, language);
}

/* Returns how well `written` matches the category: 3 for its exact name, 2 for its name in another case, 1 for a
 * label in any language, and 0 for no match. */
static int category_match_rank(const Category *category, Text written, Arena *scratch)
{
        if (text_fold_equal(scratch, category->name, written))
                return text_equal(category->name, written) ? 3 : 2;
        for (size_t i = 0; i < LANGUAGE_MAX; i++)
                if (text_fold_equal(scratch, topic_label(category, language_of(i)), written))
                        return 1;
        return 0;
}

static Text category_canonical(const Category *items, size_t count, Text written, Arena *scratch)
{
        Text name = written;
        int best = 0;
        for (size_t i = 0; i < count; i++) {
                const int fit = category_match_rank(&items[i], written, scratch);
                name = fit > best ? items[i].name : name;
                best = MAX_OF(best, fit);
        }
        return name;
}

Text topic_canonical(const Config *config, Text written, Arena *scratch)
{
        const Taxonomy *t = config->reports.taxonomy;
        return category_canonical(t->topics, t->topic_count, written, scratch);
}

Text cause_canonical(const Config *config, Text written, Arena *scratch)
{
        const Taxonomy *t = config->reports.taxonomy;
        Category *causes = arena_array(scratch, Category, config->cause_count + 1);
        for (size_t i = 0; i < config->cause_count; i++) {
                const Category *labelled = category_find(t->causes, t->cause_count, config->causes[i]);
                causes[i] = labelled ? *labelled : (Category){ config->causes[i] };
        }
        return category_canonical(causes, config->cause_count, written, scratch);
}

/* Finds the model's label for a cause, by name or by display name. The model may have been trained on an export,
 * which has display names. */
static bool cause_find_model_label(const Config *config, Text cause, const Model *model, Arena *scratch, size_t *ret)
{
        bool is_found = model_label_find(model, cause, scratch, ret);
        for (size_t i = 0; i < LANGUAGE_MAX && !is_found; i++)
                is_found = model_label_find(model, cause_label(config, cause, language_of(i)), scratch, ret);
        return is_found;
}

Text cause_suggest(const Config *config, Response *r, Arena *scratch)
{
        const NamedModel *named = config->reports.taxonomy->cause_model;
        double probabilities[MODEL_LABELS_MAX], highest = 0.5;
        Text suggested = TEXT_NONE;
        if (!named || !model_predict(&named->model, response_text(r, named->field), scratch, probabilities))
                return TEXT_NONE;
        for (size_t i = 0, label = 0; i < config->cause_count; i++)
                if (cause_find_model_label(config, config->causes[i], &named->model, scratch, &label) &&
                    probabilities[label] > highest) {
                        highest = probabilities[label];
                        suggested = config->causes[i];
                }
        return suggested;
}

/* ---- loading ---- */

static Category *category_read(Loader *l, const Setting *group, Category *items, size_t *count)
{
        const Setting *label = setting_get(group, "label");
        const Text name = setting_text(group, "name");
        if (!name.data)
                return NULL;
        if (category_find(items, *count, name))
                setting_error(l, group, "the name %s is used twice", quoted(l, name));
        Category *c = &items[(*count)++];
        c->name = name;
        if (label && label->type == SETTING_TEXT)
                c->labels[0] = label->text;
        for (const Setting *s = label ? label->first : NULL; s; s = s->next)
                if (!language_is_known(s->name))
                        setting_warning(
                                l, s, "ignoring the label in %s; the supported languages are en, de, es, fr, pt and ar",
                                quoted(l, s->name));
                else if (!s->is_bad)
                        c->labels[language_index(language_find(s->name))] = s->text;
        return c;
}

/* Gives the topic its built-in condition. Returns false if the name is not in STARTER_TOPICS. */
static bool starter_topic_compile(Loader *l, Category *topic)
{
        const size_t i = starter_topic_index(topic->name);
        if (i == COUNT_OF(STARTER_TOPICS))
                return false;
        topic->when_text = text_from(STARTER_TOPICS[i].when);
        topic->when = expr_builtin(l->arena, topic->when_text, &l->config->fields);
        return true;
}

static void topics_read(Loader *l, Taxonomy *t)
{
        const Setting *list = setting_get(l->tree->main, "topics");
        t->topics = arena_array(l->arena, Category, (list ? setting_count(list) : COUNT_OF(STARTER_TOPICS)) + 1);
        for (size_t i = 0; !list && i < COUNT_OF(STARTER_TOPICS); i++) {
                t->topics[t->topic_count].name = text_from(STARTER_TOPICS[i].name);
                t->topic_count += starter_topic_compile(l, &t->topics[t->topic_count]);
        }
        for (const Setting *group = NULL; list && (group = setting_item(list, group));) {
                Category *topic = category_read(l, group, t->topics, &t->topic_count);
                if (topic && setting_child(group, "when")) {
                        topic->when = loader_condition(l, group, 0);
                        topic->when_text = setting_text(group, "when");
                } else if (topic && !starter_topic_compile(l, topic)) {
                        setting_error(l, group, "key \"when\" is missing; only topics of the starter set can omit it");
                }
        }
}

static void cause_labels_read(Loader *l, Taxonomy *t)
{
        const Setting *list = setting_get(setting_get(l->tree->main, "outcomes"), "labels");
        if (!list)
                return;
        t->causes = arena_array(l->arena, Category, setting_count(list) + 1);
        for (const Setting *group = NULL; (group = setting_item(list, group));) {
                const Category *cause = category_read(l, group, t->causes, &t->cause_count);
                if (cause && !text_is_among(cause->name, l->config->causes, l->config->cause_count))
                        setting_warning(l, group,
                                        "%s is not in outcomes.causes, so its label applies only to earlier cases",
                                        quoted(l, cause->name));
        }
}

static void cause_model_read(Loader *l, Taxonomy *t)
{
        const Setting *name = setting_get(setting_get(l->tree->main, "outcomes"), "model");
        size_t matched = 0, label = 0;
        if (!name || l->has_unusable_model)
                return;
        t->cause_model = field_model_find(&l->config->fields, name->text);
        if (!t->cause_model) {
                setting_error(l, name, "outcomes.model %s is not defined in models", quoted(l, name->text));
                return;
        }
        for (size_t i = 0; i < l->config->cause_count; i++)
                matched += cause_find_model_label(l->config, l->config->causes[i], &t->cause_model->model, l->scratch,
                                                  &label);
        if (matched < t->cause_model->model.label_count)
                setting_warning(l, name,
                                "outcomes.causes contains only %zu of the model's %zu labels, so the others cannot be "
                                "suggested",
                                matched, t->cause_model->model.label_count);
}

void load_taxonomy(Loader *l)
{
        Taxonomy *t = arena_new_of(l->arena, Taxonomy);
        topics_read(l, t);
        t->cache = topic_cache_new(l->arena);
        cause_labels_read(l, t);
        l->config->reports.taxonomy = t;
        cause_model_read(l, t);
}
