#include "config/taxonomy.h"

#include "config/loader.h"

/* Beginnings of words in the five languages in Latin script; Arabic attaches its article, so those may stand anywhere. */
#define WORDS(latin, arabic) "comment matches /(?<!\\pL)(" latin ")|" arabic "/i"

static const struct {
        const char *name, *when;
} STARTER_TOPICS[] = {
        { PHRASE("billing"),
          WORDS("bill(s|ed|ing)?(?!\\pL)|invoic|overcharg|charged|refund|payment|\\w*rechnung|abgebucht|"
                "erstattung|factur|fatura|cobr[oa]|reembols|rembours",
                "فاتور|فواتير") },
        { PHRASE("price"),
          WORDS("pric(e|ing)|overpriced|expensive|costs?(?!\\pL)|fees?(?!\\pL)|preis|teuer|precio|preço|"
                "caros?(?!\\pL)|prix(?!\\pL)|trop cher|tarif",
                "سعر|أسعار") },
        { PHRASE("delivery"),
          WORDS("deliver|shipp|shipment|parcel|courier|liefer|geliefert|paket|entreg|envío|encomenda|livraison|"
                "livré|colis(?!\\pL)",
                "توصيل|تسليم") },
        { PHRASE("waiting time"),
          WORDS("wait(s|ed|ing)?(?!\\pL)|queue|slow|delay|late(?!\\pL)|long lines?(?!\\pL)|on hold|warte|"
                "gewartet|verspät|espera(?!\\pL)|demor|retras|atras[oa]|attente(?!\\pL)|retard",
                "انتظار|تأخ") },
        { PHRASE("staff"),
          WORDS("staff|rude|unfriendly|impolite|unhelpful|attitude|employee|unfreundlich|mitarbeiter|groser|"
                "empleado|grosseir|funcionári|impoli|personnel(?!\\pL)",
                "موظف") },
        { PHRASE("quality"),
          WORDS("quality|broke|defect|faulty|damaged|not work|doesn.t work|kaputt|defekt|qualit[äé]|calidad|"
                "rot[oa](?!\\pL)|qualidade|defeito|quebrad|panne(?!\\pL)|cassé",
                "جودة|عطل") },
        { PHRASE("communication"),
          WORDS("no (reply|answer|response)|(nobody|no.one|never) (called|answered|replied|told)|"
                "call(ed)? (me )?back|communicat|rückruf|keine antwort|sin respuesta|sem resposta|(sans|"
                "aucune) réponse",
                "تواصل") },
};

/* The default of outcomes.causes. */
static const char *const DEFAULT_CAUSES[] = { PHRASE("product"),  PHRASE("implementation"), PHRASE("billing"),
                                              PHRASE("delivery"), PHRASE("people"),         PHRASE("expectation") };

static size_t starter_index(Text name)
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
        const size_t i = starter_index(topic->name);
        return i < COUNT_OF(STARTER_TOPICS) ? text_from(phrase(language, STARTER_TOPICS[i].name)) : topic->name;
}

Text cause_label(const Config *config, Text cause, const Language *language)
{
        const Taxonomy *t = config->reports.taxonomy;
        const Category *found = category_find(t->causes, t->cause_count, cause);
        return topic_label(found ? found : &(Category){ cause }, language);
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
                        setting_warning(l, s, "the label in %s is ignored; the languages are en, de, es, fr, pt and ar",
                                        quoted(l, s->name));
                else if (!s->is_bad)
                        c->labels[language_index(language_find(s->name))] = s->text;
        return c;
}

/* False: it is no topic of the starter set, or the comment is not text. */
static bool starter_compile(Loader *l, Category *topic)
{
        const size_t i = starter_index(topic->name);
        Expr *when;
        TextFault fault;
        if (i == COUNT_OF(STARTER_TOPICS))
                return false;
        topic->when_text = text_from(STARTER_TOPICS[i].when);
        if (expr_compile(l->arena, topic->when_text, &l->config->fields, &when, &fault) < 0)
                return false;
        topic->when = when;
        return true;
}

static void topics_read(Loader *l, Taxonomy *t)
{
        const Setting *list = setting_get(l->tree->main, "topics");
        t->topics = arena_array(l->arena, Category, (list ? setting_count(list) : COUNT_OF(STARTER_TOPICS)) + 1);
        for (size_t i = 0; !list && i < COUNT_OF(STARTER_TOPICS); i++) {
                t->topics[t->topic_count].name = text_from(STARTER_TOPICS[i].name);
                t->topic_count += starter_compile(l, &t->topics[t->topic_count]);
        }
        for (const Setting *group = NULL; list && (group = setting_item(list, group));) {
                Category *topic = category_read(l, group, t->topics, &t->topic_count);
                if (topic && setting_child(group, "when")) {
                        topic->when = loader_condition(l, group);
                        topic->when_text = setting_text(group, "when");
                } else if (topic && !starter_compile(l, topic)) {
                        setting_error(l, group, "key \"when\" is missing; only topics of the starter set can omit it");
                }
        }
}

static void causes_read(Loader *l, Taxonomy *t)
{
        const Setting *list = setting_get(setting_get(l->tree->main, "outcomes"), "labels");
        if (!list)
                return;
        t->causes = arena_array(l->arena, Category, setting_count(list) + 1);
        for (const Setting *group = NULL; (group = setting_item(list, group));) {
                const Category *cause = category_read(l, group, t->causes, &t->cause_count);
                if (cause && !text_is_among(cause->name, l->config->causes, l->config->cause_count))
                        setting_warning(l, group, "%s is not among outcomes.causes, so only earlier cases can have it",
                                        quoted(l, cause->name));
        }
}

void load_taxonomy(Loader *l)
{
        Taxonomy *t = arena_new_of(l->arena, Taxonomy);
        topics_read(l, t);
        causes_read(l, t);
        l->config->reports.taxonomy = t;
}
