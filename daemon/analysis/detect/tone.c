#include "detect/tone.h"

#include "detect/naming.h"

enum {
        TEXT_BYTES_MAX = 600,
        NEGATION_WORDS = 3 /* A negation applies to this many following words. */
};

/* The keywords are in the form that words_from() produces: lower case, without accents. */
static const char PRAISE[] =
        "good|great|best|excellent*|amazing|awesome|fantasti*|wonderful*|brilliant|superb|outstanding|perfe*|nice|fine|"
        "well|lovely|love|loved|enjoyed|happy|pleased|delighted|satisf*|friendly|helpful|kind|thank*|easy|likely|"
        "positiv*|agree|useful|"
        "gut|gute*|besten|bestens|beste|super|toll*|prima|ausgezeichnet*|hervorragend*|zufrieden*|freundlich*|danke|"
        "dank|"
        "einfach|leicht|wahrscheinlich|"
        "bueno|buena|buen|bien|excelente*|genial|encant*|contento|contenta|amable*|gracias|facil*|probable|"
        "bon|bonne|parfait*|ravi*|aimable*|agreable*|merci|"
        "bom|boa|bem|otim*|ador*|simpatic*|obrigad*|provavel|"
        "محتمل*|مرجح*|جيد*|ممتاز*|رايع*|راض|راضي*|راضون|شكرا|سهل*|سعيد*|الافضل|لطيف*";
static const char COMPLAINT[] =
        "bad|badly|worst|worse|poor*|terrible|awful|horrible|dreadful|appalling|disgust*|unacceptable|disappoint*|"
        "dissatisf*|unsatisf*|unhappy|unlikely|unfriendly|unhelpful|useless|rude*|wrong*|late|slow*|delay*|waited|"
        "broke*|"
        "dirty|expensive|overcharg*|ignored|problem*|complain*|fail*|lack*|missing|damaged|confus*|difficult*|hard|too|"
        "frustrat*|negativ*|disagree|"
        "schlecht*|unzufrieden*|unfreundlich*|unwahrscheinlich|mangelhaft|ungenugend|enttausch*|falsch*|*spat|verspat*|"
        "langsam*|kaputt|defekt*|teuer|schmutzig*|schwer|schwierig*|fehler*|"
        "mal|malo|mala|peor|pesim*|insatisf*|improbable|decepcion*|groser*|incorrect*|equivocad*|tarde|retras*|lent|"
        "lento|lenta|roto|rota|caro|suci*|dificil*|demasiado|"
        "mauvais*|pire|nul|mecontent*|decu*|impoli*|desagreable*|faux|fausse|erreur*|erron*|retard*|lente|casse*|trop|"
        "difficile*|"
        "mau|ruim|pior|pessim*|improvavel|errad*|atras*|demor*|quebrad*|sujo|grosseir*|"
        "سي|سيي*|الاسوا|ضعيف*|مستا*|خاطي*|خطا|متاخر*|تاخر*|بطي*|صعب*|مشكل*|مشاكل|وقح*|تالف*";
static const char NEGATIONS[] =
        "not|no|never|nobody|nothing|neither|nor|without|t|cannot|nicht|kein*|nie|niemand|ohne|"
        "weder|nada|nunca|nadie|ni|sin|poco|ningun*|pas|jamais|aucun*|sans|peu|nao|nem|sem|pouco|"
        "nenhum*|ninguem|غير|لا|لم|لن|ليس|بدون";

static void clause_count_keywords(Tone *t, Text words)
{
        int reach = 0;
        for (Text word; words.len > 1; words = text_from_offset(words, word.len - 1)) {
                word = words_first(words);
                const bool is_praise = words_have(word, PRAISE),
                           is_complaint = !is_praise && words_have(word, COMPLAINT);
                if (is_praise || is_complaint) {
                        t->praise += is_praise == (reach == 0);
                        t->complaint += is_praise != (reach == 0);
                        t->negations -= reach > 0;
                        reach = 0;
                } else if (words_have(word, NEGATIONS)) {
                        t->negations += reach == 0;
                        reach = NEGATION_WORDS;
                } else if (reach > 0) {
                        reach--;
                }
        }
}

Tone tone_of(Text text, Arena *scratch)
{
        Tone t = { 0 };
        text = text_cut(text, TEXT_BYTES_MAX);
        for (size_t start = 0, end = 0; end <= text.len; end++) {
                if (end < text.len && !strchr(".,;!?/\n", text.data[end]))
                        continue;
                clause_count_keywords(&t, words_from(scratch, (Text){ text.data + start, end - start }));
                start = end + 1;
        }
        return t;
}

bool words_ask_for_praise(Text question)
{
        static const char LIKED[] =
                "most sat*|most useful|most valuable|most helpful|like most|like best|like the most|like "
                "about|liked|did you like|do you like|enjoy*|love|loved|"
                "favo*|appreciate*|did well|do well|does well|doing well|done well|went well|worked well|was good|"
                "best part|best thing*|highlight*|positive*|positivo*|positif*|praise|compliment*|strengths|pros|"
                "gefallen|gefiel|gefallt|war gut|besonders gut|lob|gusto|gustado|gusta|lo mejor|elogio*|"
                "plu|aime|aimez|apprecie*|points forts|gostou|gosta|اعجب*|يعجب*|الايجابي*";
        static const char DISLIKED[] =
                "not|t|least|dislike*|improv*|better|negati*|cons|worst|change|nicht|weniger|wenigsten|*besser*|kritik|"
                "no|menos|mejorar|peor|pas|moins|ameliorer|nao|melhorar|لم|لا|تحسين*";
        return words_have(question, LIKED) && !words_have(question, DISLIKED);
}

bool words_mention_sensitive_topic(Text comment)
{
        return words_have(
                comment,
                "abus*|assault*|violen*|rape*|sexu*|suicid*|self harm*|overdos*|died|death|dying|cancer|"
                "miscarri*|pregnan*|diagnos*|police|husband|wife|daughter*|my son*|mother|father|mum|mom|dad|"
                "sister|brother|my partner|her partner|his partner|missbrauch*|gewalt*|gestorben|krebs|polizei|"
                "mein mann|meine frau|tochter|sohn|mutter|vater|murio|muerte|policia|marido|esposa|hija|hijo|"
                "madre|padre|deces|decede*|mari|ma femme|ma fille|mon fils|mere|pere|morte|morreu|filha|filho|"
                "mae|pai|*عنف|*اعتدا*|*انتحار|*وفاه|*سرطان|زوج*|ابنتي|ابني|والدت*|والدي");
}
