/* threat_tbl.h - regular expressions that recognise threats in one sentence, in lower case and without accents.
 * A word such as "cancel" proves nothing. A threat is an intention followed by a way of leaving ("will ... cancel"),
 * a refusal to stay ("won't ... renew") or a set phrase. As no list of wordings is complete, a second row for each
 * language accepts a keyword alone, with a wider `innocent` pattern. Add a sentence to tests/rules/threats.tsv with
 * every change. */
#pragma once

enum {
        THREAT_PATTERNS_MAX = 4,
        THREAT_ENGLISH_ROWS = 2 /* The English rows come first in THREAT_ROWS. */
};

typedef struct ThreatRow {
        const char *threats[THREAT_PATTERNS_MAX]; /* A sentence is a threat if one of these patterns matches. */
        const char *innocent;                     /* A match of this pattern overrules `threats`. */
} ThreatRow;

#define WORD_START "\\b(?=\\w)"
#define UP_TO(count) "([^ ,]+ ){0," #count "}?" /* Matches up to `count` words of the same clause. */
#define CLAUSE_START "(^|[,:-] )"
#define CLAUSE_END "\\W*$| ?[,:(]| -"

/* A sentence with one of these words is English, and is not tested against the other languages' rows. */
#define THREAT_IS_ENGLISH WORD_START "(the|and|you|with|very|not|my|of|to|is|were|it|have|good|staff)\\b"

#define EN_ADVERBS \
        "(" \
            "(" \
                "(?!hardly|nearly|rarely|accidentally|mistakenly)\\w+ly|now|just|also|soon|already|all|both|still|be|" \
                "then|rather|very|well|most|much|even|ever|almost|perhaps|maybe|instead|better|end up|therefore|hereby|" \
                "start|have to|need to|forced to|going to" \
            ") " \
        "){0,4}"

/* The subjects that can make a threat. This excludes "the engineer will be leaving". */
#define EN_SPEAKER "(^|[,:-] |\\b(i|we|and|so|but|or|then|company|team|business|board|firm|family|wife|husband) )"

/* The words of intention before the verb: "I will", "we are thinking of", "no choice but to". */
#define EN_INTEND \
        "(" \
            EN_SPEAKER EN_ADVERBS "(will|shall|may|might|must|should|would|could well) |" \
            CLAUSE_START \
              "(?=(\\w+ly |now |already )?\\w+ing\\b|(cancel|close|delete|terminate|end) (my|our|it|the|every))|" \
            "\\b(?=\\w)(" \
                "(i|we)('?ll|'d|'ve)?|gonna|wanna|i'?m|am|we'?re|(we|and) are|" \
                "(company|team|business|board|procurement|management|boss) (is|are)|" \
                "(" \
                    "going|wants?( us| me)?|wish|expect|mean|aim|paperwork|form|request|decided \\w+|like|intends?|" \
                    "intention|plan(s|ning)?|about|ready|prepared|preparing|decided|decision|whether|have|has|need|" \
                    "forced|(forc|push|driv)\\w+ (me|us)|time|tempt\\w+|inclined|likely|looking|trying|tried|close|" \
                    "started|can'?t wait|hesitate|reason|enough|how|agreed|voted|" \
                    "(choice|option|alternative) (but|than|other than)|" \
                    "(told|asked|advised|instructed|telling) (me|us|\\w+ \\w+)" \
                ") to|" \
                "plan(ning)? on|hop(e|ing) to|(plan|intention|aim) is to|hesitation in|" \
                "(time|way|best|better) for (me|us) to|so (i|we) can|(how|where|when) (do|can) (i|we)|" \
                "(chance|likelihood|risk) of|(re)?consider(ing)?|contemplating|" \
                "(think(ing)?|thoughts?|talking) (\\w+ )?(of|about)|(verge|brink|process|point) of|away from|" \
                "looking (at|into)|leaning towards?|feel like|recommend(ing)?|started|begun|been|mind to|reason not to|" \
                "please|(makes?|making|made|let|got|has) (me|us)( (think|want) \\w+)?" \
            ") " \
        ")" EN_ADVERBS

/* Requires that no object or destination follows the verb. This excludes "leave a tip", "switch to paperless" and
 * "return the shoes". */
#define EN_END \
        "\\b(?!" \
            "'|-\\w|" \
            " (" \
                "an?|the(?! (moment|minute|day|second|first chance))|my|our|your|his|her|their|it|them|him|me|us|you|" \
                "this(?! (week|month|year|time|summer|autumn|winter|spring))|that|these|those|some|any(?! (day|time))|" \
                "all|every\\w*|to|into|from|of|off|on|up|out|down|back|through|between|there|home|early|late|with|around|" \
                "about|for(?! (good|sure|real|this|much|long|another year|a (cheaper|better)))|" \
                "at (\\d|the (?!end|first|earliest|next)|home|noon)|" \
                "in (the (morning|evening|afternoon)|an? \\w+|my|your|touch|bed|hospital)|by (car|bus|train|taxi)|work|" \
                "school|hospital|feedback|reviews?|comments?|things|smoking|drinking|plans?|tariffs?|rooms?|seats|jobs?|" \
                "items?|calls?|parcels?|deliveries|slots?|transport|tomorrow and|\\w+(?<!ur)ing|is|was|were|are|has|had" \
            ")\\b" \
        ")"

#define EN_CONTRACT \
        "(" \
            "accounts?|subscriptions?|contracts?|memberships?|polic(y|ies)|services?|plans?|agreements?|relationship|" \
            "partnership|licen[cs]es?|direct debit|(credit )?card|insurance|cover|lease|tenancy|renewal|broadband|" \
            "package|business|custom|mortgage|savings|money|funds|spend|seats|lines?|retainer|engagement" \
        ")"

#define EN_SELLER \
        "(" \
            "providers?|suppliers?|vendors?|compan(y|ies)|banks?|insurers?|carriers?|networks?|airlines?|brands?|firms?|" \
            "agenc(y|ies)|shops?|stores?|dealer(ship)?s?|garages?|gyms?|hotels?|restaurants?|practices?|surger(y|ies)|" \
            "dentists?|doctors?|gps?|vets?|pharmacy|clinics?|operators?|platforms?|partners?|retailers?|supermarkets?|" \
            "couriers?|contractors?|isps?|chain|salon|outfit|accountants?|brokers?|agents?|lenders?|hosts?|makes?|" \
            "mechanics?|builders?|plumbers?|cleaners?|opticians?|hairdressers?|manufacturers?|distributors?|wholesalers?|" \
            "sellers?|systems?|nursery|school|solutions?|software|tools?|crm|services?" \
        ")"

#define EN_RIVAL \
        "(" \
            "elsewhere|(somewhere|someplace|(?<=to |with |from |use |find )some(one|body)) else|" \
            "(" \
                "somewhere|(?<=to |find )something(?= cheaper| better| more reliable)|(?<=to |find |with )some(one|body)|" \
                "an? " EN_SELLER \
            ") (that|who|which|with|where|cheaper|better|more)|" \
            "competitors?|competition|rivals?|competing \\w+|alternatives|" \
            "(alternative|replacement)s? (to|for) (you|your|this)|" \
            "(" \
                "an alternative|a replacement|a (better|cheaper) (option|deal|offer)|(other|our|my) options|quotes" \
            ")" EN_END "|" \
            "(another|different|other|new|cheaper|better|alternative|old|previous|reliable|replacement) " \
              "(\\w+ )?" EN_SELLER \
        ")"

#define EN_YOU \
        "(you|u|y'all|your \\w+|here|there|them|(this|that) (\\w+ )?(" EN_SELLER "|service|product|app|site|place|lot))"

#define EN_BUY \
        "(" \
            "us(e|ing)\\b|buy|shop|order|book|fly|stay|eat|din(e|ing)|bank|visit|deal|work(?=\\w* with)|travel|purchas|" \
            "rent|hir(e|ing)|com(e|ing)|go|set(ting)? foot|do(ing)? business|spend|choos|trust|pay|bother|sign" \
        ")\\w*"

/* A refusal or a doubt, and the words up to its verb. */
#define EN_DOUBT \
        "\\b(?=\\w)(" \
            "won'?t|shan'?t|wouldn'?t|aren'?t|don'?t|can'?t|cannot|(?<!did |was |were |had |has |have |could )not|" \
            "(?<!have |had |'ve |was )never|no (longer|way|chance|intention|plans?|reason|point|desire)|unlikely|" \
            "doubt(s|ful)?(?<!no doubt|a doubt)|whether|(wonder|question)\\w*|unsure|refuse|reluctant|" \
            "hard to (see|justify)|think(ing)? twice|second thoughts|rethink\\w*|reconsider\\w*|done|" \
            "(rather|sooner) " UP_TO(5) "than|regret(?=\\w* (renew|stay))" \
        ") (" \
            "(?!" \
                "(" \
                    "and|but|so|or|because|will|hesita\\w+|wait|when|able|disappoint\\w*|regret|fail|need|have to|" \
                    "problem|help" \
                ")\\b" \
            ")[^ ,]+ |" \
            "(?<=i |we )will " \
        "){0,6}?"

#define EN_LEAVE_VERB \
        "(" \
            "cancel\\w*|terminat\\w+|leav(e|ing)|switch\\w*|su(e|ing)|quit\\w*|mov(e|ing)|chang(e|ing)|clos(e|ing)|" \
            "look\\w*|shop(ping)? around|tak(e|ing)|drop\\w*|stop\\w*|los(e|ing)" \
        ")"

#define EN_LAWYER "(lawyer|solicitor|attorney|counsel|legal (team|department|counsel))s?"

/* Matches harmless sentences: unqualified praise, a denial, a past intention, or cancelling or leaving something
 * other than the company. */
#define EN_INNOCENT \
        "^(?!" \
            ".*" WORD_START "(but|however|though|although|unless|if|or|nothing|not|no|used to|" EN_RIVAL ")\\b" \
        ").*?" WORD_START "(" \
            "thanks|thank you|loved?|wonderful|brilliant|excellent|fantastic|amazing|lovely|the best|well done|grateful" \
        ")\\b|" \
        WORD_START "(" \
            "(" \
                "(?<!reason )not|never|no|can't think of a|nothing (would|will|could)|without|cannot|\\w+n't|dont|wont|" \
                "cant|wouldnt|why would (i|we)|avoid\\w*" \
            ") (" \
                "(?!" \
                    "(" \
                        "i|we|you|so|or|and|but|will|let|wait|hesita\\w+|am|now|then|if|unless|until|because|renewing|" \
                        "longer|alternative|please|time|resolved|fixed|sorted|happy|good|again|how|option|choice|i'?ll|" \
                        "we'?ll|i'?m|we're" \
                    ")\\b" \
                ")[\\w']+ " \
            "){0,4}(" \
                EN_LEAVE_VERB "(?! (is|has|and|i|we)\\b)|legal action|(go|going|use|shop|buy|bank) " UP_TO(1) EN_RIVAL "|" \
                EN_LAWYER \
            ")|" \
            "(don't|not|can't) (think|see|imagine) (i|we|us|myself)\\S* (would |will |ever )*" EN_LEAVE_VERB "|" \
            "(was|were|had been|used to be) " EN_ADVERBS \
              "(going|about|ready|planning|tempted|close|thinking|considering|looking|on the verge) " \
              "(to |of |about |on )?" EN_LEAVE_VERB "|" \
            "changed (my|our) minds?|(decided|convinced \\w+|persuaded \\w+) to stay|" \
            "(glad|happy|pleased) (that )?(i|we) (stayed|switched|moved|didn'?t)|won (me|us) (back|over)|" \
            "thought (about|of) \\w+ing,? but|(hard|difficult|rare|impossible) to (find|get|beat)|" \
            "my (colleague|successor|job|role)|(sorry|sad) to " UP_TO(2) "leav\\w+|" \
            "hope(fully)? " UP_TO(3) "(not|never|won't|don't)|" \
            "cancel\\w* " UP_TO(3) "(" \
                "item|add-on|appointment|meeting|visit|session|class|lesson|call|slot|holiday|trip|table|demo|ambulance|" \
                "transport" \
            ")s?|" \
            "(switch|mov|chang|com|cam|transferr?|bring|brought)\\w* ((?!back)\\w+ ){0,6}" \
              "(to (you|your (?!compet|rival)\\w+)|(?<=thing )here)|" \
            "(cancel|clos|leav|left|end)\\w* (\\w+ ){0,3}(old|previous|former|other|duplicate) \\w+|" \
            "(old|previous|former|last) " EN_SELLER " \\w+ed|" \
            "(moved|switched|came|changed|transferred) (over |here )?from|" \
            "(i'm|i am|we're|we are|i'll be|we'll be) (staying|sticking) (put|with (you|this))|" \
            "(never|not|n't) " UP_TO(2) "back to (my|our|the) (old|previous)|" \
            "(if|when|whenever|in case|should) (i|we|you) (ever )?(need|want|have|wish|decide) to " EN_LEAVE_VERB "|" \
            "(any(one|body)|others|people|friends) (who is |who's )?(think|consider|look|want)\\w*|" \
            "cancel the (engineer|technician|taxi|reminder)|(sure|know) (which|what|when)|" \
            "(easy|simple|free|able|option) to cancel|update (my|our|the)|(anywhere|anyone|anybody) else|" \
            "by (mistake|accident)|^(cancell?|leav|switch|clos|mov|chang)ing " UP_TO(5) "(was|were|took|went|saved)" \
        ")\\b"

#define DE_SELLER \
        "(anbieter|lieferant|dienstleister|bank|versicher|provider|handler|firma|werkstatt|hersteller|partner|kasse)\\w*"

#define DE_INTEND \
        "(" \
            "werden?|wird|mochten?|will|wollen|muss|mussen|uberlegen?|erwagen?|planen?|denken?|gezwungen|entschieden|" \
            "beschlossen|kurz davor|zeit|bitte|wie kann|behalten?" \
        ")"

#define ES_SELLER \
        "(" \
            "proveedor|compania|empresa|banco|operador|aseguradora|tienda|marca|sitio|lado|lugar|parte|taller|hotel|" \
            "restaurante|gimnasio|clinica|supermercado|aerolinea|seguro" \
        ")\\w*"

#define ES_INTEND \
        "(" \
            "voy a|vamos a|quiero|queremos|quisiera|deseo|pienso|pensamos|pensando( seriamente)? en|planteando(me|nos)?|" \
            "considerando|decidido|decidi|(tendre|tendremos|tengo|tenemos) que|obligad[oa]s? a|a punto de|como puedo|" \
            "solicito|hora de" \
        ")"

#define FR_SELLER \
        "(" \
            "fournisseur|operateur|banque|prestataire|assur|enseigne|magasin|societe|cremerie|garage|hotel|restaurant|" \
            "marque|agence" \
        ")\\w*"

#define FR_INTEND \
        "(" \
            "vais|allons|veux|voulons|voudrais|souhaite|souhaitons|compte|comptons|pense|pensons|envisage|envisageons|" \
            "songe|decide|obligee?s?|contrainte?s?|sur le point|comment|merci de|veuillez|temps de|devoir" \
        ")"

#define PT_SELLER \
        "(" \
            "fornecedor|empresa|banco|operadora|seguradora|loja|marca|lugar|lado|provedor|oficina|hotel|restaurante|" \
            "academia|clinica" \
        ")\\w*"

#define PT_INTEND \
        "(" \
            "vou|vamos|irei|iremos|quero|queremos|gostaria de|desejo|pretendo|pretendemos|pensando( seriamente)? em|" \
            "a pensar em|considerando|a ponderar|decidi|decidimos|(terei|teremos|tenho|temos) (que|de)|obrigad[oa]s? a|" \
            "prestes a|como (faco para|posso)|solicito|favor|podem" \
        ")"

#define AR_INTEND \
        "(" \
            "سوف |انوي |ننوي |اريد |نريد |ارغب |افكر |نفكر |قررت |قررنا |ساضطر |سنضطر |ساقوم |سنقوم |ارجو |يرجي |كيف |" \
            "راح |ابغي |ابي |عايز |بدي " \
        ")"

#define AR_RIVAL "((شركه|شركات|مزود|بنك|متجر|مكان|مورد|مشغل)\\S* (\\S+ )?(اخر|ثاني|تاني|غيركم)|منافس|بديل)"

static const ThreatRow THREAT_ROWS[] = {
        /* English */
        { .threats = {
            /* Intentions to leave: "I will cancel", "we are thinking of leaving", "looking for another supplier". */
            EN_INTEND "((?!\\w+ed )" UP_TO(7) "and (just |then )?(?=cancel|leave|switch|go|move|close|take|find))?("
                "cancel(l?ing)?\\b|unsubscrib(e|ing)" EN_END "|churn|"
                "("
                    "terminat|clos|end|delet|deactivat|discontinu|stop|withdraw|pull|dropp?|exit|mov|transferr?|switch|"
                    "review|reconsider|rethink|re-?evaluat|reassess|scal(e|ing) back|void|rescind|forfeit|abandon|"
                    "wind(ing)? down|(get|gett|pull)(ing)? out of|giv(e|ing) up|break|port|shut(ting)?( down)?"
                ")(e|ing|ping)? (all )?(of )?(my|our|the|this) (\\w+ )?"
                  "(" EN_CONTRACT "|suppliers|vendors|use of|app|payments|orders|number)\\b"
                  "(?! ((over )?to (the new|my|our)|into your))|"
                "let(ting)? " UP_TO(3) "(lapse|expire|run out)|"
                "("
                    "(?<!^)leav(e|ing)|quit(ting)?|switch(ing)?|"
                    "(?<=to |ll |or we |and we |or i |and i )walk(?! next| again)|(?<!^|how to )mov(e|ing) (on|away)|"
                    "call(ing)? it (quits|a day)|look(ing)? around|gone|(?<=be )off|(make|making) the (switch|move)|"
                    "(?<=time to )change"
                ")" EN_END "|"
                "("
                    "terminat(e|ing)(?! (the|a) (cable|wire|call|session|process))|walk(ing)? away|"
                    "pull(ing)? (out|the plug)|jump(ing)? ship|part(ing)? (ways|company)|"
                    "(cut|cutt|sever)(ing)? (all )?(ties|(my|our) losses)|"
                    "shop(ping)? (around|for a (new|better|cheaper) (" EN_CONTRACT "|deal))|"
                    "(try|trying) a (different|rival)(?! colou?r| size| flavou?r| model| dish| room| day| time)|"
                    "out( of|ta) (here|(the|this|my|our) " EN_CONTRACT ")"
                ")\\b|"
                "(leav|dropp?|ditch|dump|quitt?|fir|replac|boycott|avoid|phas\\w+ out|giv\\w+ up on)(e|ing)? ("
                    "you( guys)?" EN_END "|you (for|with|as)\\b|"
                    "(your|this) (" EN_SELLER "|service|product|software|system|tool|place)\\b"
                ")|"
                "leav(e|ing) for (good|a cheaper)|"
                "(switch|mov|migrat|walk|transition|transferr?|tak)(e|ing)? ((all )?(my|our|the) (\\w+ ){1,2})?"
                  "(away\\b|off (of )?(you|this))|"
                "(withdraw|back(ing)? out|opt(ing)? out|exit)(ing)? (from|of) (the|this|my|our) " EN_CONTRACT "|"
                "go(ing)? in (another|a different) direction|in.house|"
                "(go|going|switch|switching|move|moving) back to "
                  "(?!you|the |an? |my |our |work|school|bed|sleep|normal|hospital)|"
                "(switch|chang|swapp?|mov)(e|ing)? (my |our )?" EN_SELLER "\\b|"
                "(switch|defect)(ing)? (back |over )?to "
                  "(?!you|the |an? |my |our |paper|annual|month|online|direct|premium|e-?mail|auto)|"
                "stop(ping)? (" EN_BUY "|being) (\\w+ )?(" EN_YOU "|customer)\\b|"
                "((shopp?|bank|fly|buy|order|go|stick|mov)(e|ing)? (at|with|from|to)|us(e|ing)) "
                  "(?!you|the |an? |my |our )" UP_TO(2) "(instead|from now on|in future|next time)|"
                "remove (me|us) (from|as) (your |a )?(service|customer|books)|"
                "("
                    "tak|go|mov|switch|chang|look|shop|buy|find|try|us|get|evaluat|push|explor|consider|compar|talk|"
                    "speak|sign|order|book|spend|seek|search|trial|test|transfer|migrat|giv|choos|leav|research|review|"
                    "assess|pric|bank|stay|fly|check|weigh|pay|send|head|join|sourc|shift|award|off|in talks|need|found|"
                    "lin|hunt|ask|invit|call|contact|approach|bring|return|opt|pick|turn|vett?"
                ")(e|[tlrp]?ing)? " UP_TO(6) EN_RIVAL "\\b"
            ")",

            /* Refusals to stay: "won't renew", "not sure we will stay". */
            EN_DOUBT "("
                "(auto-?)?renew(ing)?\\b|(count on|expect) (a|my|our) renewal|"
                "(willing|prepared|going) to (keep )?pay(ing)? (for )?(this|that|you)|set(ting)? foot|resubscrib|"
                "re-?sign(ing)?\\b|(extend|keep|continu)\\w* (you as|(the|my|our|this) (\\w+ )?" EN_CONTRACT "\\b)|"
                "(return(ing)?|(be|com(e|ing)|go(ing)?) back)"
                  "(" EN_END "| here| there| again| any ?time| to (you|this|that))|"
                "(stay|continu|remain|stick|carry on)(e|ing)?("
                    EN_END "|"
                    " (on |around )?("
                        "with (you|this|an? " EN_SELLER "|(the|my|our) " EN_CONTRACT ")|past|beyond|(much |any )?longer|"
                        "(using|paying|to use|to pay)"
                    ")"
                ")|"
                "(be|being|remain|stay|as) (an? |your )?(\\w+ )?(customer|client|member|subscriber)s?\\b|"
                "(see|seeing) (me|us) (here |there )?again|(get|getting|have) (my|our) (business|custom|money again)|"
                "(another|one more) (penny|cent|dime|dollar|pound)|more of (my|our) (money|business)|"
                "sign(ing)? (another|a new|up again|on again)|"
                "(get|getting|see|be|place|placing) (another|any more|any further|a second) (order|booking|purchase)|"
                "(?<!to )" EN_BUY " (" UP_TO(2) "(" EN_YOU "|this) " UP_TO(2) ")?(ever )?"
                  "(again|any ?more|any longer|in (the )?future|next time)|"
                EN_BUY " " UP_TO(2) EN_YOU " (ever )?(again|any ?more)|"
                "(buy|purchas|order)\\w* (another|any ?more|anything (else|more|from))\\b|"
                "("
                    "using|"
                    "(buy|order|shop|book|fly|deal|work|bank|insur|partner|do business|doing business|purchas|be)\\w* "
                      "(\\w+ )?(from|with)"
                ") (you(" EN_END "| any ?more| any longer)|(your|this) " EN_SELLER ")|"
                "(shop|shopping|eat|eating|be staying) here" EN_END "|be (using|needing|requiring) your"
            ")",

            /* Set phrases, and steps that the customer has already taken. */
            WORD_START "("
                "(lost|lose|losing) (yourself |yourselves )?("
                    "(an?|another|this|one|two|three|four|several) " UP_TO(3)
                      "(customer|client|member|subscriber|(?<=[oer] )account)s?|"
                    "(me|us) as|(my|our) (business|custom|loyalty)"
                ")|"
                "you('\\w+)? " UP_TO(4) "(lost|lose|losing) (me|us|(my|our) (account|contract))|"
                "(i'?m|i am|we'?re|we are|that's (me|us)) (so |now |just )?("
                    "(about |pretty much |completely |totally |officially )?(done|finished|through) with "
                      "(you|your (company|service|products?|brand)|this " EN_SELLER ")|"
                    "(out|off)(?=\\W*$)"
                ")|"
                "(^|enough,? |it,? |but |so |then |again,? |honestly,? )(i'?m|i am|we'?re|we are) done(?=\\W*$)|"
                "(^|the |is |was )last time (i|we)('ll| will|'m| am)? (ever )?"
                  "(use|buy|shop|order|book|fly|stay|eat|visit|deal|come|rent)(ing)?|"
                "(is|was|(?<!n't |not )be|'s|placed) (probably )?((my|our) (first and )?(last|final)|the last) "
                  "(order|purchase|visit|stay|year|month|booking|flight|renewal|payment|time)"
                  "(" EN_END "| with| here| from| you)|"
                "(?<!n't |not )be (my|our) last" EN_END "|last you('ll| will)? (see|hear) of|"
                "never(,? ever)? again(?=" CLAUSE_END "| (will|would)\\b)|"
                "(this|here) (is |as )?(my|our|formal|\\w+ days'?) " UP_TO(3) "(notice|cancell?ation)|"
                "(giv(e|en|ing)|serv(e|ed|ing)|(hand|handed|handing|put|putting) in) "
                  "(you )?(my |our )?(\\w+ (days|months)'? )?notice(" EN_END "| on)|"
                "notice (of|to) (cancel|terminat|end|leav|quit)\\w*|"
                "(expect|sent|send|sending|submitted|process|confirm|requested) (you )?(a|my|our|the) "
                  "(cancell?ation|termination)|"
                "(what is|what's) (the|my|our) (notice period|(cancell?ation|exit|early termination) (fee|process))|"
                "(break|exit|termination) clause|out (to|for) (tender|bid)|(issu|start|open|runn?)\\w* an? (rfp|tender)|"
                "(want|let me|let us) out(" EN_END "| of (the|this|my|our) " EN_CONTRACT ")|"
                "(" CLAUSE_START "|(i|we|and|so)('ve| have)? )" EN_ADVERBS "("
                    "(cancell?ed|closed|terminated|ended|deleted|pulled) (my|our|the) (\\w+ )?" EN_CONTRACT "|"
                    "("
                        "switched|moved|signed( up)?|gone|found|changed|taken|joined|contacted|asked|shortlisted|chosen|"
                        "picked|approached|decided on|lined up"
                    ") " UP_TO(3) EN_RIVAL
                ")|"
                "((i|we)('ve| have) " EN_ADVERBS "|^(i |we )?(just|already) )cancell?ed(" EN_END "| it)|"
                "already (signed up with|switched to|moved to) (?!you|the)\\w+|"
                "(my|our) (business|custom|money) (is |will be |will )?(go|going|goes) " UP_TO(2) EN_RIVAL "|"
                "(want " UP_TO(2) "|consider " UP_TO(2) "|" CLAUSE_START ")" EN_CONTRACT " "
                  "(cancell?ed|closed|terminated|deleted)(?=\\W*$| (now|today|immediately))|"
                "(renewal|contract|relationship|account|partnership) " UP_TO(2) "("
                    "at (\\w+ )?risk|in doubt|in jeopardy|under review|on the line|unlikely|"
                    "(won't|will not|not going to) (happen|be renewed|continue)"
                ")|"
                "(quote|offer|deal|price)s? from (\\w+ ){0,3}?" EN_RIVAL "(?! and you| but| was| were)|"
                "my next \\w+ will (not |never )?be (from )?(a different|another|elsewhere)|"
                "(competitor|rival|another " EN_SELLER ")s? (\\w+ )?(offer|quot)\\w+ (me|us)|"
                "(vote|voting) with (my|our) (feet|wallets?)|(ex|former)[- ]customer" EN_END "|"
                "nothing (more|further) to do with (you|your|this)|good riddance|(your|one) (last|final) chance"
            ")\\b",

            /* legal action */
            WORD_START "("
                "(legal|court) (action|proceedings|steps|claim|options|route|remed\\w+|recourse)|"
                "(seek|seeking|take|taking|taken|get|getting|sought) legal (advice|counsel)|small claims|lawsuit|"
                "class action|(commenc|start|issu|begin|initiat)\\w* proceedings|"
                "(to|consider|considering|pursue|start|begin) litigation|"
                "(you|this|it|matter) " UP_TO(3) "(in|to) (the )?courts?" EN_END "|through the courts|"
                "(tak|escalat)\\w+ (this|it|the matter|things) further|(pursue|pursuing|settle) " UP_TO(3) "legally|"
                "(fil|mak|bring|lodg)\\w+ (a )?(claim|suit) against|letter before (action|claim)|trading standards|"
                "ombudsman|attorney general|better business bureau|chargeback|dispute the charges?|"
                "(report|complain)\\w* " UP_TO(3) "(to|with) (the )?"
                  "(regulator|authorities|of(com|gem|wat)|fca|ftc|bbb|consumer)|"
                "(hear|hearing|letter|call) from (my|our) " EN_LAWYER "|"
                "("
                    "contact|call|instruct|involv|consult|hir|engag|retain|get|gett|speak|spoke|talk|pass|hand|forward|"
                    "referr?|send|sent|go|been|ask|tak|turn|bring|see|cc"
                ")(e|ed|n|ing)? ((this|it|the \\w+|everything) (on |over )?)?(to |with |in touch with )?(my|our|an?) "
                  EN_LAWYER "|"
                "(my|our) " EN_LAWYER " "
                  "(will|(is|are) (now )?(involved|dealing|looking|preparing|drafting|reviewing)|ha(s|ve) been)|"
                "(with|hands of) (my|our) " EN_LAWYER EN_END "|(lawyers?|solicitors?) involved|"
                "("
                    "^(?=suing)|"
                    "("
                        "i|we|'ll|will|'m|am|'re|are|be|gonna|considering|of|about|hesitation in|"
                        "(going|want|have|ready|intend|but|prepared|hesitate|plan) to"
                    ") "
                ")su(e|ing)(" EN_END "| you| your| for| the| this| them)"
            ")\\b",
          },
          .innocent =
            EN_INNOCENT },

        /* English keywords alone, unless the sentence is about the past or about other people, or is praise. */
        { .threats = {
            "^(?=.*\\b(i|we|me|us|my|our|your?|renewal|" EN_CONTRACT ")\\b).*?" WORD_START "("
                "(?<!noise.)cancel(l?ing)?|terminat(e|ing|ion)|elsewhere|somewhere else|competitors?|rivals?|"
                "(another|a different|a cheaper|a better) (\\w+ )?" EN_SELLER "|what else is (out there|available)|"
                "(i|we|me|us)\\S* " UP_TO(5) "(leave|leaving|switch|switching|quit)"
                  "(?=" CLAUSE_END "| (if|unless|because|soon|over)\\b)|"
                "(tak|mov|pull|withdraw|send|giv)(e|ing)? (all )?(my|our) (business|custom|money|orders|work)|"
                "(leave|leaving|exit|get out) early\\b(?=.*(penalty|fee|charge))|"
                "(penalty|fee|charge) " UP_TO(3) "(leave|leaving|exit|get out)|"
                "(exit|cancell?ation|termination) (fee|form|letter|request)|notice period|to court|"
                "(contract|term|subscription|deal|membership) "
                  "(to (end|expire|run out|finish)|(ends|expires|is up|runs out),? " UP_TO(2) "(i|we))|"
                "(get(ting)? rid of|quit(ting)?|leav(e|ing)|ditch(ing)?|drop(ping)?) (this|your|the|my|our) "
                  "(" EN_CONTRACT "|gym|bank|club|practice|company)|"
                "stopp(ed|ing) " EN_BUY " (\\w+ )?(you|here|your)|"
                "(fence|undecided|unsure|doubts?|concerns?) about (renew|stay|continu)\\w*"
            ")\\b",
          },
          .innocent =
            EN_INNOCENT "|"
            "^(?!.*" WORD_START "(will|\\w+'ll|going to|see (myself|us)|soon|unless)\\b).*?" WORD_START "("
                "was|were|had|did|came|went|made|found|got|can|could|should|they|he|she|staff|people|keeps?|not|no|never|"
                "\\w+n't|"
                "\\w+(?<!ne|fe|spe|tir|annoy|disappoint|frustrat|tempt|prepar|forc|stopp|start|decid|fix|resolv|sort)ed"
            ")\\b|"
            WORD_START "("
                "thanks?|great|good to|easy|easier|simple|quick|helpful|handy|glad|love|best|brilliant|excellent|nice|"
                "happy|recommend|than|unlike|compared|beats?|ahead|similar|same|able|free|next level|option|button|"
                "polic\\w+|(if|when) you (cancel|leave)|never|nothing|won't|wouldn't"
            ")\\b" },

        /* German */
        { .threats = {
            WORD_START "("
                DE_INTEND ",? (\\S+ ){0,10}?("
                    "(zu )?kundigen|verklagen|klagen|woanders(hin)?|zur konkurrenz|"
                    "wechseln(?=" CLAUSE_END "| (wenn|falls|und|weil)\\b)|"
                    "(vertrag|konto|abo|mitgliedschaft|zusammenarbeit)\\w* " UP_TO(3)
                      "(beenden|auf(zu)?losen|schliessen|loschen|widerrufen)"
                ")|"
                "(ich kundige|kundige ich|wir kundigen|kundigen wir|hiermit kundige|kundige hiermit)(?! .* an$)|"
                "(habe|haben) " UP_TO(5) "gekundigt|"
                "(meine|unsere|die) (fristlose )?kundigung (ist (raus|unterwegs|geschrieben)|folgt|kommt|geht)|"
                "(ich wechsle|wechsle ich|wir wechseln|wechseln wir)"
                  "((?=" CLAUSE_END "| (wenn|falls|und)\\b)| " UP_TO(4) "(" DE_SELLER "|konkurrenz))|"
                "(suchen?|schauen?|sehen?|gehen?|kaufen?|bestellen?|prufen?|holen?|wechseln?) " UP_TO(6)
                  "((anderen?|neuen?) " DE_SELLER "|alternativen|woanders(hin)?|(zur|der) konkurrenz|wettbewerb(er)?)|"
                "(loschen|schliessen|kundigen|beenden) sie " UP_TO(2) "(mein|unser)\\w* (kunden)?"
                  "(konto|vertrag|abo|mitgliedschaft)\\w*|"
                "anbieterwechsel|"
                "(bin ich|sind wir|ich bin|wir sind) (dann |bald |endgultig )?weg(?=" CLAUSE_END "| (und|wenn)\\b)"
            ")\\b",

            WORD_START "("
                "nie(mals)? (wieder|mehr)("
                    "(?=" CLAUSE_END "| (bei|hier)\\b)|"
                    " " UP_TO(3) "(bestellen|kaufen|einkaufen|buchen|kommen|nutzen|fliegen)"
                ")|"
                "(mich|uns) (sehen|seht) (sie|ihr) " UP_TO(2) "(nicht|nie) (wieder|mehr)|"
                "(nicht|nichts|keinen?) (mehr |wieder |noch einmal )" UP_TO(3)
                  "(bestellen|kaufen|einkaufen|buchen|wiederkommen|verlangern|kunde)|"
                "(bestellen?|kaufen?|kommen?|buchen?) " UP_TO(4) "(nicht|nichts|nie) (mehr|wieder)"
                  "(?=" CLAUSE_END "| (bei|hier|ein|etwas|was)\\b)|"
                "verlangerung " UP_TO(4) "(nicht|ausgeschlossen|unwahrscheinlich)|nicht (zu )?(verlangern|wiederkommen)|"
                "verlangern? " UP_TO(4) "nicht|(kunden|kundin|mich|uns) " UP_TO(2) "(verloren|verlieren)|"
                "verlieren (sie )?(mich|uns|einen \\w* ?kunden)|"
                "(das|zum) letzten? mal,? (dass|bei ihnen|hier)(?! .*(war|ging))|"
                "(meine|unsere) letzte bestellung(?=" CLAUSE_END "| (bei)\\b)(?! .* (kam|war))|"
                "(rechtliche|juristische|gerichtliche)n? schritte\\w*|vor gericht|klage (ein|er)\\w*|verklage|"
                "verbraucher(zentrale|schutz)|(meinem|meinen|unserem|unseren|einen|einem|zum|den) (rechts)?anwalt|"
                "(meiner|meine) anwaltin"
            ")\\b",
          },
          .innocent =
            WORD_START "("
                "(nicht|nie|niemals|keinesfalls|keinen grund|kein grund|nicht vor|nicht daran),? "
                  "((zu|den|mehr|anbieter|vertrag) ){0,3}(kundigen|wechseln|woanders|zur konkurrenz)|"
                "wollten?|(tarif|passwort|reifen|batterie|akku|filter|zimmer|(auf|in) \\w)\\w* " UP_TO(2) "wechseln|"
                "zu (ihnen|euch)|(alten|fruheren|bisherigen|vorherigen) \\w+|jederzeit"
            ")\\b" },

        /* German keywords alone */
        { .threats = {
            WORD_START "("
                "kundige|(zu )?kundigen|kundigung|woanders(hin)?|(zur|bei der) konkurrenz|raus aus dem (vertrag|abo)|"
                "(anderen|gunstigeren) " DE_SELLER "|(anbieter|bank|versicherung|lieferanten) (zu )?wechseln|"
                "(vertrag|abo|zusammenarbeit) (zu )?(beenden|auslaufen)"
            ")\\b",
          },
          .innocent =
            WORD_START "("
                "war|waren|hatten?|wurden?|wollten?|kann|konnte|konnen|man|lasst|danke|gut|super|toll|einfach|schnell|"
                "problemlos|besser|als|gegensatz|vergleich|jederzeit|monatlich|nicht|nie|niemals|nirgends|kein\\w*|"
                "zu (ihnen|euch)|alten|\\w*termin\\w*"
            ")\\b" },

        /* Spanish */
        { .threats = {
            WORD_START "("
                ES_INTEND " " UP_TO(2) "("
                    "cancelar\\w*|dar(me|nos|lo|la)? de baja|la baja|rescindir|cerrar (mi|la|nuestra) cuenta|"
                    "demandar\\w*|denunciar\\w*|"
                    "(irme|irnos|marcharme|cambiarme|cambiarnos)(?=" CLAUSE_END "| (si|y|porque|a otr\\w+|a la)\\b)|"
                    "dejar(los|les| de (ser|comprar|usar))"
                ")|"
                "cancelare(mos)?|(me|nos) (doy|dare|damos|daremos|he dado|di) de baja|"
                "(cancelo|cancelen|cierren|eliminen|cancelamos|he cancelado|cancele|cerrare|cierro) "
                  "(mi|el|la|nuestr[oa]) (cuenta|contrato|suscripcion|servicio|poliza|linea)|"
                "(me voy|me ire|nos vamos|nos iremos|me cambio|me cambiare|cancelo)(?=" CLAUSE_END "| (si|y|porque)\\b)|"
                "(cambiar\\w*|(?<!el )cambio|cambiamos) de " ES_SELLER "|"
                "("
                    "voy|vamos|ire|iremos|irme|irnos|cambi(o|amos|ar\\w*)|pas(o|ar\\w*)|busc(o|amos|ando|ar\\w*)|mirando|"
                    "evaluando|comprare(mos)?|llevare"
                ") " UP_TO(4) "(otr[oa]s? " ES_SELLER "|la competencia|alternativas|otras opciones)|"
                "(no|nunca|jamas)( mas)? (\\w+ )?(volvere(mos)?|vuelvo|volvemos|(pienso|voy a|vamos a) volver)("
                    "(?=" CLAUSE_END "| (nunca|mas|jamas|aqui)\\b)|"
                    " a (comprar|pedir|usar|contratar|reservar|volar|venir|este|esta|su)\\w*"
                ")|"
                "no (\\w+ ){0,3}(renovare(mos)?|renovar|renuev[oe]|renovemos)|"
                "nunca mas(?=" CLAUSE_END "| ((les |lo )?(compr|pid|ped|us|contrat|reserv)\\w+)\\b)|"
                "(perdido|pierden|perder\\w*|perdieron) (a )?(un|una|otro) (\\w+ )?client[ea]|"
                "(sera|es|fue|ha sido) (mi|nuestr[oa]) ultim[oa] (pedido|compra|visita|reserva|ano|mes)|"
                "ultima vez que (les )?(compro|pido|reservo|vengo|uso)|(acciones|medidas) legales|via (legal|judicial)|"
                "(demandare|denunciare)(mos)?|(poner|pondre|presentar\\w*) una (demanda|denuncia)|"
                "(a|de|con) (mi|mis|nuestros?|un) abogad[oa]s?|(a|en) (los tribunales|juicio)|profeco|"
                "no cuenten (mas )?con(migo| nosotros)"
            ")\\b",
          },
          .innocent =
            WORD_START "("
                "(no|nunca|jamas|ni|sin) "
                  "((loc[oa]|me|nos|voy|vamos|a|pienso|quiero|tengo|que|intencion|de|pensado) ){0,4}"
                  "(cancel|cambi|dar|doy|ir[em]|dejar)\\w*|"
                "iba a|estaba (a punto|pensando)|cancel\\w+ (mi|la|una|el) (cita|factura|reunion|visita|clase|turno)|"
                "(anterior|antigu[oa])|a ustedes"
            ")\\b" },

        /* Spanish keywords alone */
        { .threats = {
            WORD_START "("
                "dar(me|nos) de baja|(la|mi) baja|"
                "(cancelar|cancelando|rescindir|anular) (mi|el|la|nuestr[oa]) "
                  "(cuenta|contrato|suscripcion|servicio|poliza)|"
                "(a|con) la competencia|(a|en|con) otr[oa] " ES_SELLER "|cambi\\w+ de " ES_SELLER
            ")\\b",
          },
          .innocent =
            WORD_START "("
                "fue|era|estaba|habia|iba|tuve|\\w*pued[eo]\\w*|pude|poder|gracias|facil|rapid\\w+|mejor|buen\\w*|"
                "encantad[oa]|compar\\w+|que en|no|nunca|jamas|ni|sin|anterior|a ustedes"
            ")\\b" },

        /* French */
        { .threats = {
            WORD_START "("
                FR_INTEND " " UP_TO(3) "(d')?("
                    "resilier|desabonner|"
                    "(fermer|cloturer|supprimer|annuler|arreter|rompre|mettre fin a) (mon|mes|notre|le|ma) "
                      "(compte|abonnement|contrat|adhesion|commande)s?|"
                    "vous quitter|(partir|annuler)(?=" CLAUSE_END "| (si|et|car|chez|ailleurs)\\b)|"
                    "(vous )?(poursuivre|attaquer) en|vous poursuivre"
                ")|"
                "resilierai|resilierons|(je|nous|j'ai) (resilie|resilions)|"
                "je (vous quitte|me desabonne|(ferme|cloture) mon compte)|"
                "(je pars|je partirai|nous partirons|je m'en vais|j'annule)(?=" CLAUSE_END "| (si|et|car|chez)\\b)|"
                "(change|changer|changerai|changeons|changerons) d(e |')" FR_SELLER "|"
                "("
                    "vais|irai|irons|aller|allons|pars|partir\\w*|pass(e|er\\w*|ons)|cherch(e|er\\w*|ons)|regard(e|ons)|"
                    "etudions|acheterai|commanderai|tourner"
                ") " UP_TO(4)
                  "(ailleurs|(d')?(autres?|nouveau|nouvelle|nouvel) " FR_SELLER "|concurrence|concurrents?|alternatives)|"
                "(ne |n')(\\w+ )?("
                    "reviendr|retourner|commander|recommander(?=\\w+ plus)|acheter|racheter|utiliser|renouveller|"
                    "renouveler|remettr|fer(?=\\w+ plus appel)"
                ")(ai|ons) (pas|plus|jamais)|"
                "(ne (\\w+ )?pas|ne plus) (renouveler|reconduire|revenir)|ne (renouvelle|renouvelons) pas|"
                "n'(allons|entends) pas renouveler|(termine|fini) avec vous|"
                "(plus jamais|jamais plus)(?=" CLAUSE_END "| (chez|ca|je)\\b)|"
                "(perdu|perdez|perdre|perdrez) (un|une) (\\w+ )?cliente?|"
                "(etait|est|sera) (ma|notre) derniere (commande|visite|annee|reservation)|"
                "derniere fois que (je |j')(commande|achete|viens|reserve|fais)|(porter|porte|porterai|deposer) plainte|"
                "(action|poursuites?|attaquer|aller) en justice|poursuites|mise en demeure|(au|le|les) tribuna(l|ux)|"
                "(a|de|avec|contacter|contacte|saisir|saisi) (mon|notre|un) avocat|"
                "(mon|notre) avocat (va|vous \\w+ra|prendra)|saisir le mediateur"
            ")\\b",
          },
          .innocent =
            WORD_START "("
                "(pas|jamais|aucune?) ((l'intention|intention|envie|raison|besoin|question|de|vous) ){0,3}(d')?"
                  "(resilier|changer|partir|quitter|aller|ailleurs|annuler)|"
                "ne (resilierai|changerai|partirai)|(voulais|allais|pensais|failli)|ancien(ne)?|"
                "(passer|passe|venir) chez vous|a tout moment"
            ")\\b" },

        /* French keywords alone */
        { .threats = {
            WORD_START "("
                "resili(e|er|ation)|(a|chez) (la concurrence|un concurrent)|voir ailleurs|(un|une) autre " FR_SELLER "|"
                "(fermer|cloturer) (mon|mes|notre) comptes?|mettre (fin|un terme) au?|ne comptez plus sur"
            ")\\b",
          },
          .innocent =
            WORD_START "("
                "ete|etait|avais|voulais|allais|failli|peut|peux|pu|pouvoir|possib\\w+|merci|facile\\w*|simple|"
                "rapide\\w*|mieux|meilleure?|rapport|contrairement|pas|jamais|aucune?|sans|ancien(ne)?|chez vous"
            ")\\b" },

        /* Portuguese */
        { .threats = {
            WORD_START "("
                PT_INTEND " " UP_TO(2) "("
                    "cancelar|o cancelamento|rescindir|(encerrar|fechar) (a |o )?(minha |meu |nosso )?(conta|contrato)|"
                    "processar(?=" CLAUSE_END "| (voces|a empresa|se|por)\\b)|processa-los|"
                    "(sair|embora)(?=" CLAUSE_END "| (se|e|porque)\\b)|deixar de (ser|comprar|usar)|"
                    "(fazer|pedir) (a )?portabilidade"
                ")|"
                "cancelarei|cancelaremos|"
                "(cancelo|cancelem|cancelei|cancelando|encerrei) (a |o )?(minha |meu |nosso )?"
                  "(conta|contrato|assinatura|plano|subscricao|servico)|"
                "(eu )?cancelo(?=" CLAUSE_END "| (se|e|tudo)\\b)|(mud|troc)(o|ar\\w*|ando) de " PT_SELLER "|"
                "("
                    "vou|vamos|irei|mud(o|ar\\w*|ando)|migr(ar\\w*|ando)|procur(o|a|ando|ar\\w*)|busc(ando|ar\\w*)|"
                    "avaliando|cotando|pesquisando|negociando|comprarei"
                ") " UP_TO(4) "((n?outr[oa]s?) " PT_SELLER "|concorrencia|concorrentes?|alternativas|outras opcoes)|"
                "nunca mais("
                    "(?=" CLAUSE_END "| (aqui)\\b)|"
                    " (\\w+ )?(compr|volt|us|pe[cd]|contrat|reserv|encomend)(o|ar\\w*|amos|ir)"
                ")|"
                "nao (volto|voltarei|voltaremos|(vou|pretendo) voltar)"
                  "((?=" CLAUSE_END "| (mais|nunca)\\b)| a (comprar|usar|encomendar))|"
                "nao (compro|comprarei|vou comprar) mais|nao (\\w+ )?(renovar(ei|emos)?|renovo)|"
                "(perderam|perdeu|perder\\w*) (um|uma|mais um) (\\w+ )?cliente|"
                "(foi|e|sera) a (minha|nossa) ultima (compra|encomenda|visita|reserva)|"
                "ultima vez que (compro|peco|uso|venho|encomendo)|procon|medidas (legais|judiciais)|acao judicial|"
                "(na|a) justica|pequenas causas|(para|a|em) tribunal|nao contem mais co(migo|nn?osco)|ou (eu )?saio|"
                "processarei|(entrar com|abrir|mover) (um processo|uma acao)|"
                "(com|do|ao|acionar|acionei|procurar) (o |um )?(meu |nosso )?advogado"
            ")\\b",
          },
          .innocent =
            WORD_START "("
                "(nao|nunca|jamais|nem|sem) "
                  "((vou|vamos|pretendo|quero|penso|em|preciso|tenho|intencao|de) ){0,3}(cancel|troc|mud|sair)\\w*|"
                "ia cancelar|estava (pensando|prestes)|"
                "cancel\\w+ (a |o )?(minha |meu )?(consulta|reuniao|visita|aula|marcacao)|anterior|"
                "(?<!cliente )antig[oa]|para voces"
            ")\\b" },

        /* Portuguese keywords alone */
        { .threats = {
            WORD_START "("
                "(cancelar|rescindir|encerrar|cancelamento d[oa]) ([oa] )?(meu |minha |nosso )?"
                  "(conta|contrato|assinatura|plano|servico)|"
                "(para|pra|com) ([oa] |um )?concorren\\w+|(para|pra|em|com) outr[oa] " PT_SELLER "|"
                "(mud|troc)\\w+ de " PT_SELLER
            ")\\b",
          },
          .innocent =
            WORD_START "("
                "foi|era|estava|tinha|ia|tive|pode\\w*|posso|pude|consegui|obrigad[oa]|facil|rapid\\w+|melhor|bom|"
                "otim[oa]|compar\\w+|que em|nao|nunca|jamais|nem|sem|anterior|para voces"
            ")\\b" },

        /* Arabic: without hamza, with ه for ة and ي for ى. Particles attach to words, so there are no boundaries. */
        { .threats = {
            "س[ان]لغي|[هحب]لغي|"
            AR_INTEND UP_TO(2) "\\S*("
                "الغي|نلغي|لغاء|(اغلاق|اغلق|انهاء|فسخ) \\S*(حساب|عقد|اشتراك|تعامل)|ترككم|عدم (ال)?تجديد|"
                "تغيير (ال)?(بنك|شرك|مزود|مورد)|ترك (ال)?(خدم|شرك|بنك)|مقاضا"
            ")|"
            "(الغيت|الغوا|س[ان]غلق|س[ان]نهي|س[ان]فسخ) \\S*(اشتراك|حساب|عقد)|س[ان]تركك?م|"
            "س[ان]توقف عن (التعامل|الشراء|استخدام)|"
            "([ان]نتقل|انتقال|[ان]تحول|تحويل|[ان]بحث|س[ان]ذهب|س[ان]شتري|[ان]درس|[ان]قارن|س[ان]تعامل|[ان]حول) "
              UP_TO(3) "\\S*" AR_RIVAL "|"
            "س[ان]غير (الشركه|البنك|المزود)|لا (اظن|اعتقد) " UP_TO(1) "س[ان](جدد|عود|ستمر)|"
            "لن [ان](تعامل|عود|جدد|شتري|طلب|ستخدم|كرر|ستمر|حجز)|اخر مره [ان](تعامل|شتري|طلب)|"
            "(خسرتم|ستخسرون|فقدتم) (عميل|زبون)|([ان]رفع|رفع) (\\S+ )?(دعوي|قضيه)|اجراء\\S* (ال)?قانوني|س[ان]قاضي|"
            "(الي ال|لل)(قضاء|محكمه)|حمايه المستهلك|(مع|من|الي|[ان]وكل) (ال)?محامي?",
          },
          .innocent =
            "(^| )و?(لن|لا|لم|ما) ((اريد|افكر|انوي|احتاج|في|ان|الي) ){0,3}\\S*(لغي|لغاء|ترك|نتقل|انتقال|غير|بحث)|كنت |"
            "موعد|السابق|القديم|اليكم|لن \\S+ (مع|من) غيركم" },
};
