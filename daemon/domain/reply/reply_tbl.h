/* reply_tbl.h - the vocabulary of replies: one row per meaning (see reply_words.h) and language, patterns separated by |.
 * Words are compared without case, accents, apostrophes and hyphens. SMALL words may stand between those of a pattern.
 *   a/b  either word          a?  optional           =a  only if typed with an accent ("parlé", not "parle")
 *   @    a WHO pattern        *   a word of the customer's name       %  the same, or any word if the name is unknown
 *   ~    any word             #   a small number     <   start of the reply       $  end of the clause
 * The longest match wins, so "no voicemail" under SMALL is not a voicemail. tests/replies measures every change. */
#pragma once

/*        meaning    language  patterns */
#define REPLY_WORDS(X) \
        X(SPOKE,     "en", "reached @|had a call with @|had a chat with @|had a word with @|was able to reach @" \
                           "|had a good call with @|had a good chat with @|had a good talk with @" \
                           "|got off the phone with @|spoke/spoken/talked/chatted to/with @|met with? @" \
                           "|met/caught up with @|sat down with @|got a? hold/ahold of @|got through to @" \
                           "|got through $|got/had/caught @ on the/her/his phone/line/mobile/cell" \
                           "|had good/long/quick/short/brief/nice/great/productive/constructive? phone/video/teams" \
                           "/zoom? call/chat/talk/word/conversation/meeting/discussion/coffee/lunch with @" \
                           "|good/long/nice/great/productive call/chat/talk/conversation/meeting with @" \
                           "|call/meeting/conversation with @ went well/fine|off the phone/call with @" \
                           "|off a call with @|was/been on the phone to/with @|managed to reach/catch/meet @" \
                           "|managed to speak/talk to/with @|managed to get hold of @" \
                           "|was able to speak/talk to/with @|discussed it/everything/things? with @" \
                           "|discussed the issue/problem/complaint/feedback/survey/score/matter/invoice with @" \
                           "|went/gone/talked through/over it/everything/things with @" \
                           "|talked it through/over with @" \
                           "|sorted/cleared/resolved/settled it/things? out/up? with @|customer/client reached" \
                           "|< spoke $") \
        X(LIKELY,    "en", "visited @|paid @ a visit|went round/over/out? to see/visit @|been to see @" \
                           "|dropped/popped/stopped in/by/round to see @|was with @" \
                           "|site/customer? visit done/completed|we met|touched base with @|made contact with @" \
                           "|@ and i spoke/talked/met|@ answered the phone|we spoke/talked/chatted/spoken" \
                           "|weve spoken|spoke/talked on the phone|saw customer/client/*" \
                           "|went/been to customer/client/*|was at customers/clients" \
                           "|was at her/his/their place/office/shop/site|we talked it through/over") \
        X(CALLED,    "en", "gave @ a call|gave @ a ring|called/phoned/rang/telephoned @? back?|contacted @" \
                           "|customer/client contacted/visited|got/been in touch with @|followed up with @" \
                           "|@ called/rang/phoned me? back|@ returned my call|visited" \
                           "|visited the/her/his/their site/shop/store/office/plant" \
                           "|dropped/stopped/popped/swung/went/drove by/in/round/over/there" \
                           "|dropped/stopped/went/drove by/to/into the/her/his/their site/shop/store/office/plant" \
                           "/house" \
                           "|was on site|we? had good/long/quick? phone/video/teams/zoom? call/chat/meeting|saw @" \
                           "|@ picked up|call done|site/customer? visit") \
        X(FINE,      "en", "all fine|all good|all ok|all okay|all well|all sorted|sorted|resolved|solved|all clear" \
                           "|fine|happy|happy again|satisfied|had a good talk" \
                           "|everything/issue/problem/matter/complaint fine/ok/sorted/resolved/solved/fixed/settled" \
                           "|pleased|reassured|sorted it? out|she/he/shes/hes/theyre ok/okay") \
        X(HEARD,     "en", "he/she/customer/client/* said/says/explained/confirmed/accepted/accepts/agreed" \
                           "/understands/understood/appreciated/thanked/glad/understanding" \
                           "|he/she/customer/client/* told me|they accepted/agreed/understand" \
                           "|we agreed/discussed/sorted/resolved/cleared" \
                           "|had? good/nice/long talk/chat/call/conversation|it? went well" \
                           "|he/she/customer/client/* wants/asked") \
        X(TOLD,      "en", "explained|apologised|apologized|discussed|agreed|went through" \
                           "|fixed/replaced/repaired/swapped|handed over") \
        X(VOICEMAIL, "en", "voicemail|voice mail|left a voicemail|left a voice mail|left a message|left a msg" \
                           "|left @ a message|left @ a msg|left @ a voicemail|left a message for @" \
                           "|answering machine|answerphone|got the machine|went to voicemail|mailbox|vm|lvm" \
                           "|went/goes/got/reached straight? her/his/their? voicemail/machine/answerphone" \
                           "|left @? voice? message/voicemail/msg/vm") \
        X(NO_ANSWER, "en", "no answer|no reply|no response|nobody answers|nobody answered|no one answers" \
                           "|no one answered|nobody picks up|nobody picked up|no one picks up|no one picked up" \
                           "|nobody there|no one there|does not answer|doesnt answer|did not answer|didnt answer" \
                           "|not answering|isnt answering|does not pick up|doesnt pick up|did not pick up" \
                           "|didnt pick up|not picking up|isnt picking up|could not reach @|couldnt reach @" \
                           "|cannot reach @|cant reach @|did not reach @|didnt reach @|not reached @" \
                           "|havent reached @|unable to reach @|could not get hold of @|couldnt get hold of @" \
                           "|cant get hold of @|didnt get hold of @|line is busy|line was busy|rang out" \
                           "|tried to call @|tried to reach @|tried calling @|tried @|called without success" \
                           "|could not reach|couldnt reach|cannot reach|cant reach|did not reach|didnt reach" \
                           "|unable to reach|tried to reach|tried to call|couldnt get through|could not get through" \
                           "|cant get through|didnt get through|switched off|tried $" \
                           "|tried twice/again/calling/ringing/phoning $" \
                           "|tried her/his/their phone/mobile/number/cell|tried ringing/phoning @|no luck" \
                           "|nobody home/in|no one home/in|line/number/phone busy/engaged" \
                           "|phone/mobile switched? off|havent/not been able to reach @|keeps ringing") \
        X(ABSENT,    "en", "not available/reachable|unavailable/unreachable") \
        X(LEAD,      "en", "only/got/get/there/it/number/phone/call/straight/yet|so far") \
        X(NOT_MINE,  "en", "not mine|isnt mine|im not responsible|not responsible|not my responsibility" \
                           "|not/isnt my customer/client/case/account/area/territory/region/patch") \
        X(CLAIM,     "en", "i take it|i take this|i take this one|ill take it|ill take this|ill take this one" \
                           "|i will take it|ill take over|i will take over|taking it|taking this|mine|this is mine" \
                           "|ive got it|ive got this|im on it|on it|i do it|ill do it|ill call @|i will call @" \
                           "|i call @|ill ring @|ill handle it|i will handle it") \
        X(UNDO,      "en", "undo|undo it|undo that|undo this|revert|please undo/revert it?|undo it/that? please") \
        X(MISTAKE,   "en", "that/it was a mistake|take it/that back|sent? by mistake") \
        X(CLOSE,     "en", "please? close it/case/ticket? as/please?|you? can close it/case/ticket?" \
                           "|it/case? can be closed|case/ticket closed as?|< closed as?|closing it/case/this as?") \
        X(RECOVERED, "en", "recovered|won back") \
        X(PARTLY,    "en", "partly/partially recovered/resolved/solved?") \
        X(LOST,      "en", "lost @?|churned") \
        X(OPEN,      "en", "not yet|call back|call again|call @ back|call @ again|ring back|try again|no time" \
                           "|was busy|hung up|wrong number|reception|receptionist|assistant|secretary|colleague" \
                           "|switchboard|husband|wife|i take it she|i take it he|i take it they|i take it that" \
                           "|about @|but not about|before|wrong person|son|daughter" \
                           "|mother/father/neighbour/neighbor|someone/somebody else|or rather|turned out to be" \
                           "|didnt/not/never show/showed/join/joined|no show|ive/have met @ $|met @ once" \
                           "|will/to call later") \
        X(CAVEAT,    "en", "last week/month/year/time/summer/spring/winter/autumn/quarter" \
                           "|week/weeks/month/months/year/years/ages/while ago" \
                           "|in january/february/march/april/may/june/july/august/september/october/november" \
                           "/december" \
                           "|i think/believe/guess|maybe|probably|apparently|not sure|later|busy|driving|bad time" \
                           "|cut off|couldnt/cant/not talk/speak|couldnt/cant/not talk/speak to/with @" \
                           "|on holiday/vacation/leave|was/is/were out/away|not/wasnt/isnt/werent there/home|closed" \
                           "|shut|awaiting|waiting to hear|waiting for her/his/their? reply/response/answer/call" \
                           "|but only|< was/has/is @|cancelled/canceled/postponed $|not/isnt in $|has left" \
                           "|he said/says she/*|she said/says he/*" \
                           "|no reply/answer/response needed/required/necessary") \
        X(RETRACT,   "en", "before/prior her/his/their? survey/complaint/feedback/alert/response/rating" \
                           "|before @ complained/answered/filled|not about this/that/it" \
                           "|not about the survey/complaint|about something else" \
                           "|another/different/wrong customer/client/case/matter/issue|unrelated|kidding" \
                           "|scratch/ignore that|not since") \
        X(ASIDE,     "en", "our/my? technician/engineer/manager/boss/driver/dispatcher/supplier/billing/support" \
                           "/accounts/accounting/sales/legal/finance/purchasing/hr/logistics/warehouse team" \
                           "/department?" \
                           "|by/via/over/through? email/mail/text/sms/whatsapp/letter|by/via? e mail|in writing" \
                           "|emailed|texted|tomorrow|next week|i/im not available/reachable" \
                           "|i/im unavailable/unreachable|she/he/customer/* left me? message/voicemail") \
        X(NEGATION,  "en", "no|not|nope|never|not really/quite|negative|false|pending|planned|todo|to do|failed" \
                           "|unsuccessful|unsuccessfully|almost|right|i wish") \
        X(WHO,       "en", "her|him|them|she|he|they|shes/hes/theyre|mr/mrs/ms/miss/dr % *?" \
                           "|the? customer/client *? *?|our/my/this customer/client") \
        X(BUT,       "en", "but/though/however/except|apart from") \
        X(BREAK,     "en", "and|about|regarding|so|then|re|because") \
        X(SMALL,     "en", "i|ive|have|has|just|already|now|today|this morning|this afternoon|on the phone|by phone" \
                           "|happy new year|merry/happy christmas/xmas|happy holidays/easter/thanksgiving/monday/friday" \
                           "|seasons? greetings|hope you/youre are? doing? well" \
                           "|by telephone|over the phone|finally|briefly|again|hi|hello|hey|dear|ok|okay|yes|thanks" \
                           "|thank you|good morning|good afternoon|good evening|all|is|was|are|were|very|twice|once" \
                           "|three times|sorry|unfortunately|the|a|to|at|am|its|this|that|this is|no voicemail" \
                           "|no message|no mailbox|no answering machine|did not leave a message" \
                           "|didnt leave a message|without a message|done|last night|hi team|hello team|hi all" \
                           "|anymore|any more|any longer|hi/hello/hey/dear/morning/thanks ~ $" \
                           "|good morning/afternoon/evening ~ $" \
                           "|on? monday/tuesday/wednesday/thursday/friday/saturday/sunday/yesterday morning" \
                           "/afternoon/evening?" \
                           "|this evening/week|tonight|earlier|at/around/after/over lunch/lunchtime/noon/coffee" \
                           "|around? # am/pm/oclock?|for? about? #/five/ten/twenty min/mins/minutes/hours ago?" \
                           "|for? half? an hour ago?|a few minutes ago|at length|in person|personally|directly" \
                           "|myself|face to face|on site|onsite|at home/work" \
                           "|at/in the/her/his/their office/offices/shop/store/site/depot/plant/factory/home/house" \
                           "/premises/branch/place/fair" \
                           "|on the/her/his mobile/cell/landline|on/via/over teams/zoom/phone/video" \
                           "|on? the? second/third try/attempt/time|# times|several times|we|weve|both|also|still" \
                           "|sadly|actually|eventually|successfully|yep|yeah|fyi|quick? update|good news" \
                           "|sorry for the delay|sorry for the late reply|as requested|well" \
                           "|in the morning/afternoon/evening|from the car/office/road") \
\
        X(SPOKE,     "de", "@ am telefon gehabt|@ am telefon erreicht|@ heute erreicht|@ gerade erreicht" \
                           "|@ gerade gesprochen|@ heute gesprochen|@ eben erreicht|wir haben gesprochen" \
                           "|wir haben telefoniert|haben gesprochen|haben telefoniert|mit @ heute gesprochen" \
                           "|mit @ gerade gesprochen|mit @ eben gesprochen|mit @ heute telefoniert" \
                           "|mit @ gerade telefoniert|mit @ eben telefoniert|heute mit @ gesprochen" \
                           "|heute mit @ telefoniert|konnte @ erreichen|konnte @ sprechen|konnte mit @ sprechen" \
                           "|konnte mit @ telefonieren" \
                           "|mit @ gesprochen/telefoniert/geredet/gequatscht/besprochen/geklärt/durchgesprochen" \
                           "|mit @ alles/es besprochen/geklärt" \
                           "|alles/es/sache/problem/thema mit @ besprochen/geklärt" \
                           "|mit @ über/wegen die/das/den/der/des ~ gesprochen/telefoniert/geredet" \
                           "|mich/uns mit @ unterhalten/getroffen/ausgetauscht/zusammengesetzt" \
                           "|@ erreicht/gesprochen/erwischt/getroffen/angetroffen|hatte @ am telefon/apparat" \
                           "|hatte @ an der strippe|@ ans telefon bekommen" \
                           "|hatte/hatten gutes/langes/kurzes/nettes? gespräch/telefonat/videocall mit @" \
                           "|gutes/langes/kurzes/nettes? gespräch/telefonat/videocall/call mit @ geführt/gehabt" \
                           "|gutes/langes/nettes gespräch/telefonat mit @|gespräch/telefonat mit @ lief/verlief gut" \
                           "|gespräch/telefonat/kundengespräch geführt/erfolgt|gespräch/telefonat hat stattgefunden" \
                           "|telefonierte/sprach mit @|konnte mit @ reden" \
                           "|gespräch/telefonat mit @ hat stattgefunden") \
        X(LIKELY,    "de", "@ besucht|war/waren bei/beim @|bei/beim @ gewesen" \
                           "|besuch/kundenbesuch erledigt/erfolgt/gemacht/durchgeführt|erreicht $" \
                           "|telefonisch/persönlich geklärt/besprochen|hatte termin mit/bei/beim @") \
        X(CALLED,    "de", "angerufen|@ angerufen|rief @ an|@ zurückgerufen|@ kontaktiert|kontakt aufgenommen" \
                           "|@ hat mich? zurückgerufen|@ hat sich gemeldet|rückruf/anruf erfolgt/erledigt" \
                           "|telefoniert|war vor ort|war dort|vorbeigefahren/hingefahren/vorbeigeschaut" \
                           "|bei/beim @ vorbeigefahren/vorbeigeschaut/angerufen") \
        X(FINE,      "de", "alles ok|alles okay|alles klar|alles in ordnung|alles bestens|geklärt|erledigt|gelöst" \
                           "|zufrieden|wieder zufrieden|jetzt zufrieden" \
                           "|problem/sache/thema/alles behoben/gelöst/geklärt/erledigt/gut|passt|beruhigt") \
        X(HEARD,     "de", "@ sagt/sagte/meint/meinte/akzeptiert/versteht/einverstanden|@ hat verständnis" \
                           "|haben uns geeinigt|haben uns auf|gutes/nettes/langes gespräch|lief gut|stimmung gut" \
                           "|@ will/möchte/wünscht") \
        X(TOLD,      "de", "alles/sache? erklärt/besprochen|mich entschuldigt" \
                           "|den/die/das ~ getauscht/ausgetauscht/repariert/übergeben") \
        X(VOICEMAIL, "de", "anrufbeantworter|mailbox|voicemail|auf band gesprochen|aufs band gesprochen" \
                           "|auf die mailbox gesprochen|auf den ab gesprochen|auf den anrufbeantworter gesprochen" \
                           "|auf mailbox gesprochen|auf ab gesprochen|nachricht hinterlassen" \
                           "|eine nachricht hinterlassen|hinterließ eine nachricht|sprachnachricht hinterlassen" \
                           "|nur ab|nur der ab|war der ab|ab dran|nur mailbox/anrufbeantworter erreicht?" \
                           "|@ auf/aufs mailbox/band/ab gesprochen|mailbox erreicht") \
        X(NO_ANSWER, "de", "nicht erreicht|niemanden erreicht|niemand erreicht|keinen erreicht|noch nicht erreicht" \
                           "|bisher nicht erreicht|nicht erreichen|niemand geht ran|niemand ran|keiner geht ran" \
                           "|keiner ran|geht niemand ran|geht keiner ran|geht nicht ran|ging nicht ran" \
                           "|ging niemand ran|ging keiner ran|nimmt nicht ab|niemand nimmt ab|keiner nimmt ab" \
                           "|nimmt niemand ab|nimmt keiner ab|nahm niemand ab|nahm nicht ab|hebt nicht ab" \
                           "|hebt niemand ab|niemand hebt ab|geht niemand ans telefon|geht nicht ans telefon" \
                           "|keine antwort|keine reaktion|meldet sich nicht|meldet sich niemand|niemand da" \
                           "|keiner da|besetzt|vergeblich versucht|vergeblich angerufen" \
                           "|nicht/niemanden/keinen angetroffen|handy/telefon aus/ausgeschaltet" \
                           "|es? versucht/probiert $|ohne erfolg|erfolglos|geht/ging nicht/keiner/niemand dran") \
        X(ABSENT,    "de", "nicht erreichbar|nicht zu erreichen") \
        X(LEAD,      "de", "es/nur/noch/bisher/bislang/weiterhin/ging/geht/kam/nummer/leitung|kann @?") \
        X(NOT_MINE,  "de", "nicht meiner|nicht meine|nicht meins|nicht zuständig|bin ich nicht zuständig" \
                           "|bin nicht zuständig|gehört nicht mir" \
                           "|nicht mehr? mein/meine kunde/kundin/gebiet/fall/bezirk") \
        X(CLAIM,     "de", "übernehme ich|ich übernehme|übernehme|ich übernehme das|ich übernehme es" \
                           "|ich übernehme den fall|mache ich|ich mache das|mach ich|ich machs|ich kümmere mich" \
                           "|kümmere mich|kümmere mich darum|ich kümmere mich darum|ich rufe @ an|rufe @ an" \
                           "|ich rufe an|rufe an|meiner|meins") \
        X(UNDO,      "de", "rückgängig|rückgängig machen|bitte rückgängig machen?|rückgängig machen? bitte") \
        X(MISTAKE,   "de", "das? war ein versehen/fehler|bitte? zurücknehmen") \
        X(CLOSE,     "de", "bitte? fall/vorgang? bitte? schließen/abschließen als?" \
                           "|fall/vorgang? kann geschlossen/abgeschlossen werden" \
                           "|fall/vorgang geschlossen/abgeschlossen|< geschlossen/abgeschlossen") \
        X(RECOVERED, "de", "zurückgewonnen") \
        X(PARTLY,    "de", "teilweise gelöst?") \
        X(LOST,      "de", "verloren") \
        X(OPEN,      "de", "noch nicht|keine zeit|ruft zurück|rufe zurück|rufe wieder an|nochmal an|noch mal an" \
                           "|noch einmal an|aufgelegt|falsche nummer|empfang|zentrale|assistentin|assistent" \
                           "|sekretärin|sekretariat|kollegin|kollege|kollegen|vertretung|mann|frau von|wegen @" \
                           "|über @|aber nicht über|schon mal|schon einmal|falsche person|falscher ansprechpartner" \
                           "|ehemann|ehefrau|seine/seiner frau|sohn|tochter|mutter/vater/nachbar/nachbarin" \
                           "|nicht erschienen|< haben sie gesprochen/telefoniert") \
        X(CAVEAT,    "de", "letzte/letzten/letztes/vorige/vorigen woche/monat/jahr/sommer/mal" \
                           "|vor ~? wochen/monaten/jahren" \
                           "|im januar/februar/märz/april/mai/juni/juli/august/september/oktober/november/dezember" \
                           "|damals|glaube|vielleicht|wohl|angeblich|später|urlaub|nicht da|geschlossen" \
                           "|warte auf antwort/rückruf/rückmeldung|aber nur|nicht sprechen/reden|< wurde @|als @" \
                           "|wochen/monate/jahre/länger her|abgesagt/verschoben") \
        X(RETRACT,   "de", "vor ihrer/seiner? umfrage/befragung/beschwerde/bewertung/reklamation" \
                           "|nicht darüber/dazu/deswegen" \
                           "|anderen/anderes/anderer/andere/falscher sache/thema/kunde/fall|etwas anderes|scherz" \
                           "|seitdem/seither nicht") \
        X(ASIDE,     "de", "unser/unserem/unserer/meinem/meiner? techniker/technikerin/monteur/chef/chefin/fahrer" \
                           "/buchhaltung/einkauf/innendienst/vertrieb/support/lager" \
                           "|per/über/via? e? mail/email/sms/whatsapp/brief|schriftlich|angeschrieben|morgen" \
                           "|nächste woche|ich? bin ich? nicht erreichbar|ich? bin ich? nicht zu erreichen") \
        X(NEGATION,  "de", "nein|nicht|nie|nö|nee|negativ|nicht wirklich|fehlanzeige|offen|geplant|steht noch? aus" \
                           "|fast|oder") \
        X(WHO,       "de", "sie|ihn|ihr|ihm|ihnen|er|frau/herr/herrn/fr/hr dr? % *?" \
                           "|der/den/dem/die? kunde/kunden/kundin *? *?") \
        X(BUT,       "de", "aber/allerdings/jedoch/außer|bis auf") \
        X(BREAK,     "de", "und|wegen|dann|über|bezüglich|bzgl|weil") \
        X(SMALL,     "de", "ich|wir|habe|hab|haben|konnte|eben|gerade|soeben|schon|bereits|jetzt|nun|endlich|kurz" \
                           "|ein? frohes/gutes/gesundes neues jahr?|frohe/schöne weihnachten/ostern/feiertage|guten rutsch" \
                           "|telefonisch|am telefon|hallo|hi|guten morgen|guten tag|moin|servus|liebes team" \
                           "|zusammen|ja|ok|okay|danke|leider|ist|war|da|der|die|das|den|dem|mit|zweimal|dreimal" \
                           "|mehrmals|mehrfach|wieder|kein anrufbeantworter|keine mailbox|kein ab" \
                           "|keine nachricht hinterlassen|doch|dafür|auch|bin|eine" \
                           "|hallo/hi/moin/servus/liebe/lieber/danke herr/frau? ~ $|guten morgen/tag ~ $" \
                           "|am? montag/dienstag/mittwoch/donnerstag/freitag/samstag/heute/gestern morgen/früh" \
                           "/vormittag/mittag/nachmittag/abend?" \
                           "|am vormittag/nachmittag/abend/handy|vorhin|vorgestern|grad|grade|inzwischen" \
                           "|mittlerweile|um/gegen? # uhr?|vor? #/zehn min/minuten|vor einer stunde|lange" \
                           "|ausführlich|persönlich|direkt|selbst|erfolgreich|vor ort" \
                           "|im büro/laden/geschäft/werk/betrieb|in der filiale/firma|in ihrem/seinem büro/laden" \
                           "|auf der messe/baustelle|auf dem handy|zu hause|per/über/via telefon/teams/zoom/video" \
                           "|beim/im zweiten/dritten versuch/anlauf/mal|ein|einen|sehr|wurde|dauernd|ständig|immer" \
                           "|nochmal|miteinander|darüber|kurze? info|kurzes? update") \
\
        X(SPOKE,     "es", "he hablado con @|hablado con @|hemos hablado|ya hablamos|la localicé|lo localicé" \
                           "|=conversé/=platiqué/=charlé/conversado/platicado/charlado con @" \
                           "|ya conversé/platiqué/hablamos con @|hemos hablado con @|se =habló con @" \
                           "|acabo/acabamos de hablar/conversar/platicar/colgar/reunirme con @" \
                           "|estuve/estado hablando/reunido/reunida con @|me reuní con @|me he reunido con @" \
                           "|pude/logré/conseguí/podido/conseguido hablar/contactar/comunicarme con @" \
                           "|tuve/tuvimos/tenido larga/buena? llamada/reunión/conversación/charla/videollamada con @" \
                           "|aclarado/resuelto/solucionado/=aclaré con @|=localicé/localizado a/al @|hablamos ayer" \
                           "|ayer hablamos|=hablé con @|ya/ayer/yo hablé con @|< hablé con él/ella/ellos $") \
        X(LIKELY,    "es", "=visité/visitado @|la/lo/le/los =visité/visitado/=contacté/contactado" \
                           "|ya lo/la contacté/visité|=contacté/contactado con? @" \
                           "|@ contactado/contactada/visitado/visitada|me comuniqué con @|me puse en contacto con @" \
                           "|estuve/estado con @|fui/=pasé a verla/verlo/verle/verlos/visitarla/visitarlo" \
                           "|fui/=pasé a ver/visitar @|vi a/al @|visita realizada/hecha|me atendió" \
                           "|hablamos #/diez/quince/veinte minutos") \
        X(CALLED,    "es", "llamé|la llamé|lo llamé|le llamé|la he llamado|lo he llamado|le he llamado|llamada" \
                           "|llamado|@? me devolvió la llamada|@? me =llamó|llamé/llamado a/al @" \
                           "|fui/=pasé/estuve a/por/en su/la tienda/oficina/casa/local/planta" \
                           "|tuve/tuvimos llamada/reunión/videollamada|hablamos|nos reunimos|hablé con @|le =hablé") \
        X(FINE,      "es", "todo bien|todo ok|todo en orden|todo resuelto|todo solucionado|resuelto|solucionado" \
                           "|aclarado|está contenta|está contento" \
                           "|quedó? conforme/tranquilo/tranquila/satisfecho/satisfecha/contento/contenta" \
                           "|problema/asunto/tema/quedó resuelto/solucionado/aclarado/arreglado" \
                           "|sin problema/problemas|arreglado") \
        X(HEARD,     "es", "me? dijo/dice/=comentó/=contó/=explicó|=aceptó/acepta/entiende/entendió/agradeció" \
                           "|acordamos/aclaramos/resolvimos/revisamos/solucionamos|quedamos en|quiere/pidió") \
        X(TOLD,      "es", "expliqué|pedí disculpas/perdón|me disculpé|=cambié/=reparé/=arreglé/=entregué") \
        X(VOICEMAIL, "es", "buzón|buzón de voz|contestador|dejé un mensaje|dejé mensaje|dejé recado" \
                           "|he dejado un mensaje|le dejé un mensaje|le he dejado un mensaje|dejado mensaje" \
                           "|mensaje de voz|salta el buzón|salta el contestador" \
                           "|salta/saltó/sale/entra/manda buzón/contestador") \
        X(NO_ANSWER, "es", "no contesta|no contestan|no contestó|no responde|no responden|no respondió" \
                           "|nadie contesta|nadie responde|nadie contestó|no coge|no coge el teléfono|no lo coge" \
                           "|no atiende|no atendió|sin respuesta|no hay respuesta|no la localicé|no lo localicé" \
                           "|no la localizo|no lo localizo|no pude hablar|no pude hablar con @|no he podido hablar" \
                           "|no he podido hablar con @|no pude contactar|no logré hablar|no logré hablar con @" \
                           "|no localizada|comunica|no he podido contactar|no he podido contactar con @" \
                           "|no he podido localizar" \
                           "|no he? pude/podido/logré/consigo localizarlo/localizarla/contactarlo/contactarla" \
                           "/comunicarme" \
                           "|intenté/intentado llamar/llamarla/llamarlo/llamarle" \
                           "|tiene? móvil/celular/teléfono apagado|línea/da/suena ocupada/ocupado|no había nadie" \
                           "|sin éxito|no me contesta/contestó/coge/atiende") \
        X(ABSENT,    "es", "no está? disponible") \
        X(LEAD,      "es", "sigue/sigo/solo/siempre/me/número|otra vez") \
        X(NOT_MINE,  "es", "no es mío|no es mía|no es mi cliente|no es mi caso|no es mi zona|no me corresponde" \
                           "|no me toca|no soy el responsable|no soy la responsable") \
        X(CLAIM,     "es", "me encargo|yo me encargo|me encargo yo|lo tomo|lo tomo yo|yo lo tomo|tomo el caso" \
                           "|lo llevo yo|yo lo llevo|es mío|yo la llamo|yo lo llamo|la llamo yo|lo llamo yo" \
                           "|me ocupo|yo me ocupo|me ocupo yo|lo hago yo") \
        X(UNDO,      "es", "deshacer|por favor deshacer|deshacer por favor") \
        X(MISTAKE,   "es", "fue un error|ha sido un error|anular") \
        X(CLOSE,     "es", "cerrar/cierro/cierra/cierre caso? como?|se? puede/puedes/pueden cerrar caso?" \
                           "|caso cerrado como?|< cerrado como?") \
        X(RECOVERED, "es", "recuperado/recuperada") \
        X(PARTLY,    "es", "en parte|parcialmente resuelto?") \
        X(LOST,      "es", "perdido/perdida") \
        X(OPEN,      "es", "todavía no|aún no|vuelvo a llamar|volver a llamar|volveré a llamar|llamar más tarde" \
                           "|no tenía tiempo|colgó|número equivocado|recepción|asistente|secretaria|secretario" \
                           "|colega|compañera|compañero|marido|mujer|esposa|esposo|sobre @|pero no sobre" \
                           "|persona equivocada|recepcionista|hijo/hija|madre/padre/vecino/vecina|otra persona" \
                           "|no se presentó|no me acuerdo|por error") \
        X(CAVEAT,    "es", "semana/mes/año/verano pasado/pasada|hace ~? semana/semanas/mes/meses/año/años/tiempo" \
                           "|en enero/febrero/marzo/abril/mayo/junio/julio/agosto/septiembre/octubre/noviembre" \
                           "/diciembre" \
                           "|por última vez|por favor|porfa|cuando pueda|urgente|avíseme|creo|quizás|quizá" \
                           "|más tarde|vacaciones|ocupado/ocupada|no estaba $|cerrado/cerrada" \
                           "|esperando/espero su? respuesta|a la espera|pero solo|no podía hablar") \
        X(RETRACT,   "es", "antes de su? encuesta/queja/reclamación/valoración|no de/sobre esto/eso" \
                           "|otro/otra tema/asunto/cosa/cliente/caso|broma|otro motivo/pedido") \
        X(ASIDE,     "es", "nuestro/nuestra/mi? técnico/jefe/jefa/gerente/repartidor/facturación/contabilidad" \
                           "/ventas/compras/soporte/almacén" \
                           "|por/vía? e? correo/email/mail/whatsapp/sms/mensaje/escrito/carta electrónico?|escribí" \
                           "|mañana|luego") \
        X(NEGATION,  "es", "no|nunca|negativo|pendiente|casi|nada|verdad") \
        X(WHO,       "es", "ella|él|ellos|ellas|al cliente|el/la? señor/señora/sr/sra/don/doña/dr/dra % *?" \
                           "|el/la/los? cliente/clienta/clientes *? *?") \
        X(BUT,       "es", "pero/aunque/excepto/salvo") \
        X(BREAK,     "es", "y|sobre|entonces|por|porque|acerca|respecto") \
        X(SMALL,     "es", "ya|yo|he|hoy|ayer|ahora|ahora mismo|esta mañana|esta tarde|por teléfono|por fin" \
                           "|feliz año nuevo?|feliz navidad|felices fiestas/pascuas" \
                           "|brevemente|hola|buenos días|buenas tardes|buenas|sí|ok|vale|gracias|está|es|la|el|le" \
                           "|lo|dos veces|tres veces|varias veces|lo siento|perdón|lamentablemente|no hay buzón" \
                           "|sin buzón|no dejé mensaje|sin dejar mensaje|en el|en la|a|al|muy|acabo de|teléfono" \
                           "|el teléfono|de nuevo|todo|fue|hola equipo|hola/buenas/gracias/estimado/estimada ~ $" \
                           "|buenos/buenas días/tardes ~ $|el lunes/martes/miércoles/jueves/viernes/sábado" \
                           "|por/en la mañana/tarde|al/a mediodía|anoche|anteayer|recién|hace un rato/momento" \
                           "|hace una hora|hace? #/diez/veinte minutos|a las #|#|en persona|personalmente" \
                           "|directamente|telefónicamente|finalmente" \
                           "|en su/la/el oficina/tienda/casa/local/planta/fábrica/negocio/móvil/celular" \
                           "|en sus oficinas/instalaciones|por teams/zoom/videollamada|al segundo/tercer intento|un" \
                           "|una|listo|hecho|también") \
\
        X(SPOKE,     "pt", "já falei com @|consegui falar|consegui falar com @|já falámos|já conversámos" \
                           "|falei/conversei/falado/conversado/=falámos/=conversámos com @" \
                           "|já falamos/conversamos com @|acabei/acabo/acabamos de falar/conversar com @" \
                           "|consegui conversar/contato/contacto com @|me? reuni me? com @|me? encontrei me? com @" \
                           "|estive reunido/reunida/falando/conversando/falar com @" \
                           "|tive/tivemos/fiz/fizemos boa/longa? reunião/conversa/videochamada/call com @" \
                           "|resolvido/resolvi/esclarecido/esclareci/alinhei/alinhado com @|bati papo com @" \
                           "|=falámos/=conversámos|falamos/conversamos ontem") \
        X(LIKELY,    "pt", "visitei @|contactei/contatei com? @" \
                           "|@ contatado/contatada/contactado/contactada/visitado/visitada" \
                           "|entrei em contato/contacto com @|fiz contato com @|estive com/no/na @" \
                           "|fui/passei ao/no/na @|fui ver/visitar @|fiz visita ao? @" \
                           "|visita realizada/feita/efetuada|@ me? atendeu" \
                           "|contato/contacto feito/realizado/efetuado") \
        X(CALLED,    "pt", "liguei|liguei para @|liguei a @|liguei pra @|telefonei|telefonei para @|telefonei a @" \
                           "|entrei em contato/contacto|@ me? retornou ligação/chamada?|@ me? ligou de volta" \
                           "|liguei/telefonei pro/ao @|liguei lhe" \
                           "|fui/passei/estive até/na/no? lá/loja/escritório/empresa/local" \
                           "|fizemos/tivemos reunião/videochamada/chamada|falamos/conversamos") \
        X(FINE,      "pt", "tudo bem|tudo certo|tudo ok|tudo resolvido|está tudo resolvido|está tudo bem|resolvido" \
                           "|esclarecido|satisfeita|satisfeito|está satisfeita|está satisfeito|contente" \
                           "|ficou satisfeito/satisfeita/contente/tranquilo/tranquila" \
                           "|problema/assunto/situação resolvido/resolvida/solucionado|sem problema/problemas") \
        X(HEARD,     "pt", "me? disse/explicou/contou|aceitou/entendeu/compreendeu/agradeceu/concordou" \
                           "|combinamos/resolvemos/acertamos/esclarecemos/revisamos|correu bem|quer/pediu") \
        X(TOLD,      "pt", "expliquei|pedi desculpa/desculpas|troquei/consertei/reparei/entreguei") \
        X(VOICEMAIL, "pt", "caixa postal|caixa de correio|correio de voz|caixa de mensagens|deixei recado" \
                           "|deixei um recado|deixei mensagem|deixei uma mensagem|voicemail|secretária eletrônica" \
                           "|atendedor|atendedor de chamadas|caiu/cai/deu/foi direto? na/no/para? caixa postal?") \
        X(NO_ANSWER, "pt", "não atende|não atendem|não atendeu|não atenderam|ninguém atende|ninguém atendeu" \
                           "|não responde|não respondeu|sem resposta|não consegui falar|não consegui falar com @" \
                           "|não consegui contactar|não consegui contatar|não consegui contato|só dá ocupado" \
                           "|tentei ligar/contato/contacto/falar|celular/telemóvel/telefone desligado|linha ocupada" \
                           "|dá/deu/telefone ocupado|só chama|sem sucesso|não tinha/havia/estava ninguém" \
                           "|fora de área|< ocupado $") \
        X(ABSENT,    "pt", "indisponível/incontactável") \
        X(LEAD,      "pt", "continua/segue/só/sempre/número/novamente") \
        X(NOT_MINE,  "pt", "não é meu|não é minha|não é comigo|não é meu cliente|não é minha cliente" \
                           "|não é o meu cliente|não é a minha cliente|não é da minha área|não sou o responsável" \
                           "|não sou a responsável") \
        X(CLAIM,     "pt", "eu trato|eu trato disso|trato disso|eu assumo|assumo|assumo o caso|fico com ele" \
                           "|eu fico com ele|é meu|é minha|eu ligo|eu ligo para @|deixa comigo|deixe comigo" \
                           "|pode deixar|eu cuido|eu cuido disso") \
        X(UNDO,      "pt", "desfazer|por favor desfazer|desfazer por favor") \
        X(MISTAKE,   "pt", "foi um? engano/erro|anular") \
        X(CLOSE,     "pt", "pode/podem? fechar/encerrar caso? como?|caso fechado/encerrado como?" \
                           "|< fechado/encerrado como?") \
        X(RECOVERED, "pt", "recuperado/recuperada") \
        X(PARTLY,    "pt", "em parte|parcialmente resolvido?") \
        X(LOST,      "pt", "perdido/perdida") \
        X(OPEN,      "pt", "ainda não|volto a ligar|vou ligar|ligar mais tarde|ligar de novo|não tinha tempo" \
                           "|desligou|número errado|recepção|receção|assistente|secretária|colega|marido|esposa" \
                           "|mulher|sobre @|mas não sobre|pessoa errada|recepcionista|filho/filha" \
                           "|mãe/pai/vizinho/vizinha|outra pessoa|não apareceu|por engano") \
        X(CAVEAT,    "pt", "semana/mês/ano/verão passado/passada|há/faz ~? semanas/mês/meses/ano/anos/tempo" \
                           "|em janeiro/fevereiro/março/abril/maio/junho/julho/agosto/setembro/outubro/novembro" \
                           "/dezembro" \
                           "|acho|talvez|mais tarde|férias|ocupado/ocupada|não estava $|fechado/fechada" \
                           "|aguardando/aguardo retorno/resposta|à espera|sem retorno|mas só|não podia falar") \
        X(RETRACT,   "pt", "antes da/do pesquisa/inquérito/reclamação/avaliação|não sobre isso/isto" \
                           "|outro/outra assunto/coisa/cliente/caso|brincadeira|outro motivo/pedido") \
        X(ASIDE,     "pt", "nosso/nossa/meu/minha? técnico/chefe/gerente/motorista/financeiro/contabilidade/vendas" \
                           "/compras/suporte" \
                           "|por/pelo/via? e? mail/email/whatsapp/zap/sms/mensagem/escrito/carta|escrevi|amanhã" \
                           "|depois") \
        X(NEGATION,  "pt", "não|nunca|negativo|pendente|quase|nada|né") \
        X(WHO,       "pt", "ela|ele|eles|elas|o/a? senhor/senhora/sr/sra/dona/dr/dra % *?|seu/d *" \
                           "|o/a/os? cliente/clientes *? *?") \
        X(BUT,       "pt", "mas/porém/exceto") \
        X(BREAK,     "pt", "e|sobre|então|por|porque|a respeito") \
        X(SMALL,     "pt", "já|eu|hoje|ontem|agora|agora mesmo|hoje de manhã|por telefone|pelo telefone|finalmente" \
                           "|feliz/bom ano novo?|feliz/bom natal|boas festas|feliz/boa páscoa" \
                           "|rapidamente|olá|oi|bom dia|boa tarde|sim|ok|obrigado|obrigada|está|é|a|o|duas vezes" \
                           "|três vezes|várias vezes|desculpe|infelizmente|sem caixa postal|não deixei recado" \
                           "|não deixei mensagem|sem deixar recado|muito|telefone|o telefone|de novo|tudo|foi" \
                           "|olá equipe|olá equipa|olá/oi/obrigado/obrigada/prezado/prezada ~ $" \
                           "|bom/boa dia/tarde ~ $|na? segunda/terça/quarta/quinta/sexta feira?|no sábado" \
                           "|de/pela/à/esta manhã/tarde/noite|mais? cedo|anteontem|hj|há pouco" \
                           "|há/por? #/dez/vinte minutos|às #|#|pessoalmente|presencialmente|diretamente" \
                           "|na/no/em sua/seu? loja/fábrica/empresa/escritório/casa/local/celular/telefone dela" \
                           "/dele?" \
                           "|ao telefone|por/pelo/via teams/zoom/vídeo/telemóvel/celular" \
                           "|na/à segunda/terceira tentativa|um|uma|pronto|feito|também") \
\
        X(SPOKE,     "fr", "je lai eue|je lai eu|lai eue|lai eu|eu @ au téléphone|jai eu @|jai eu @ au téléphone" \
                           "|je lai eue au téléphone|je lai eu au téléphone|je lai jointe|je lai joint" \
                           "|jai pu la joindre|jai pu le joindre|jai réussi à la joindre|jai réussi à le joindre" \
                           "|jai joint @|nous avons parlé|nous avons discuté|on sest parlé" \
                           "|=parlé/=discuté avec/à/au @|jai/ai/avons parlé/discuté/échangé avec/à/au @" \
                           "|jen ai parlé/discuté avec/à/au @|je? lui/leur en? ai/avons parlé|pu lui/leur parler" \
                           "|pu parler/échanger/discuter avec/à/au @|pu joindre/avoir/rencontrer @" \
                           "|réussi à le/la/les joindre|réussi à joindre/avoir @|viens de lui/leur parler" \
                           "|viens de parler/discuter/raccrocher avec/à/au @|viens de lavoir|viens davoir @" \
                           "|les ai eus/joints/rencontrés|lai rencontré/rencontrée|jai/avons rencontré @" \
                           "|=rencontré @|@ joint/jointe/=rencontré/rencontrée|me suis entretenu/entretenue avec @" \
                           "|eu long/longue/bon/bonne? échange/entretien/discussion/conversation/appel avec @" \
                           "|long/longue/bon/bonne échange/entretien/discussion/conversation avec @" \
                           "|jai/avons fait point/visio avec @|on a fait point/visio avec @|=réglé/résolu/vu avec @" \
                           "|nous nous sommes parlé/rencontrés|on a parlé/discuté") \
        X(LIKELY,    "fr", "suis? =passé/passée/allé/allée chez @|suis passé/passée/allé/allée voir @?" \
                           "|jétais chez/avec @|me suis rendu/rendue chez @|lui/leur ai rendu visite" \
                           "|rendu visite à/au @|=visité @|visite client? effectuée/faite/réalisée|vu @" \
                           "|on sest vu/vus|eu @|=passé/passée voir @?|eu/eue au téléphone") \
        X(CALLED,    "fr", "appelé|jai appelé|jai appelé @|je lai appelée|je lai appelé|appelé @|appelée" \
                           "|@ =contacté/contactée/=appelé/appelée/=rappelé/rappelée|=contacté/=rappelé @" \
                           "|lai contacté/contactée/rappelé/rappelée|@ ma rappelé/rappelée" \
                           "|suis passé/passée/allé/allée|lui ai téléphoné|échangé avec @|lai vu/vue") \
        X(FINE,      "fr", "tout va bien|tout est réglé|tout est bon|tout est ok|cest réglé|réglé|résolu" \
                           "|tout est résolu|cest bon|contente|content|satisfaite|satisfait" \
                           "|problème/souci réglé/résolu|rassuré/rassurée/ravi/ravie|ras|pas de souci/problème") \
        X(HEARD,     "fr", "@ ma/a dit/expliqué/confirmé/accepté/compris/remercié|@ accepte/comprend/dit" \
                           "|on a trouvé/convenu/réglé|on a fait le point|nous avons convenu/trouvé/réglé" \
                           "|ça sest bien passé|bonne discussion|@ veut/souhaite/demande") \
        X(TOLD,      "fr", "expliqué|présenté mes/nos excuses|me suis excusé/excusée|=remplacé/=réparé/=changé") \
        X(VOICEMAIL, "fr", "répondeur|boîte vocale|messagerie|messagerie vocale|laissé un message" \
                           "|jai laissé un message|laissé message|laissé un message vocal" \
                           "|je suis tombé sur le répondeur|je suis tombée sur le répondeur|tombé sur le répondeur" \
                           "|je lui ai laissé un message|suis? tombé/tombée sur sa/son? messagerie/répondeur" \
                           "|eu sa/son? messagerie/répondeur|message laissé") \
        X(NO_ANSWER, "fr", "pas de réponse|sans réponse|aucune réponse|ne répond pas|ne répondent pas|répond pas" \
                           "|na pas répondu|pas répondu|personne ne répond|personne na répondu|ne décroche pas" \
                           "|décroche pas|personne ne décroche|pas pu la joindre|pas pu le joindre" \
                           "|pas pu les joindre|pas pu joindre|pas réussi à la joindre|pas réussi à le joindre" \
                           "|pas eu de réponse|pas pu lui parler|pas pu avoir @|je ne lai pas eue|je ne lai pas eu" \
                           "|pas réussi à joindre|ça sonne occupé|impossible de les? joindre|narrive pas à joindre" \
                           "|essayé/tenté de lappeler/joindre|essayé/tenté dappeler|portable/téléphone éteint" \
                           "|ligne occupée|sans succès|sonne dans le vide|nai pas pu/réussi à? les? joindre" \
                           "|nai pas pu lui parler|nai pas eu de réponse|nest pas joignable|personne $") \
        X(ABSENT,    "fr", "pas joignable|injoignable") \
        X(LEAD,      "fr", "encore/juste/seulement/numéro/eu") \
        X(NOT_MINE,  "fr", "pas pour moi|ce nest pas pour moi|pas mon client|pas ma cliente|ce nest pas mon client" \
                           "|ce nest pas ma cliente|pas à moi|pas le mien|pas la mienne|pas mon secteur" \
                           "|pas mon dossier|je ne suis pas responsable") \
        X(CLAIM,     "fr", "je men charge|men charge|je men occupe|je prends|je le prends|je la prends" \
                           "|je prends le dossier|cest pour moi|cest à moi|je lappelle|je vais lappeler|jappelle" \
                           "|je le fais") \
        X(UNDO,      "fr", "annuler ma réponse") \
        X(MISTAKE,   "fr", "cétait/cest une erreur|annuler/annulez svp?") \
        X(CLOSE,     "fr", "à? clore/clôturer/fermer dossier? comme?" \
                           "|vous/tu/on pouvez/peux/peut clore/clôturer/fermer dossier?|dossier clos/clôturé/fermé" \
                           "|< clos/clôturé") \
        X(RECOVERED, "fr", "récupéré/récupérée/reconquis") \
        X(PARTLY,    "fr", "en partie|partiellement résolu?") \
        X(LOST,      "fr", "perdu/perdue") \
        X(OPEN,      "fr", "pas encore|je rappelle|je rappellerai|rappeler|elle rappelle|il rappelle|pas le temps" \
                           "|raccroché|mauvais numéro|accueil|standard|assistante|assistant|secrétaire|collègue" \
                           "|mari|femme|concernant @|pour @|mais pas pour|je parle|je lui parle|je discute" \
                           "|mauvaise personne|fils/fille|mère/père/voisin/voisine|quelquun dautre|pas venu/venue" \
                           "|par erreur") \
        X(CAVEAT,    "fr", "lan/lannée/mois/semaine/lété dernier/dernière|il y a ~? semaines/mois/an/ans/longtemps" \
                           "|en janvier/février/mars/avril/mai/juin/juillet/août/septembre/octobre/novembre/décembre" \
                           "|je crois/pense|peut être $|plus tard|congé/congés/vacances|absent/absente" \
                           "|occupé/occupée|fermé/fermée|jattends son/sa? retour/réponse|en attente|mais seulement" \
                           "|pouvait pas parler") \
        X(RETRACT,   "fr", "avant sa/son? lenquête/sondage/questionnaire/réclamation/plainte/avis|pas de ça/cela" \
                           "|pas à ce sujet|autre/dautre sujet/chose/client/dossier|plaisante" \
                           "|autre commande/affaire|pas depuis") \
        X(ASIDE,     "fr", "notre/mon/ma? technicien/responsable/chef/livreur/compta/comptabilité/sav/support" \
                           "|par/via? e? mail/email/courriel/sms/whatsapp/écrit/courrier|demain") \
        X(NEGATION,  "fr", "non|pas|ne|jamais|négatif|pas vraiment|à faire|prévu|presque") \
        X(WHO,       "fr", "elle|lui|eux|il|madame/monsieur/mme/mr/m/dr % *?" \
                           "|le/la/les? client/cliente/clients *? *?") \
        X(BUT,       "fr", "mais/sauf") \
        X(BREAK,     "fr", "et|pour|alors|concernant|à propos|au sujet|car|puis|donc") \
        X(SMALL,     "fr", "je|jai|ai|aujourdhui|maintenant|à linstant|ce matin|cet après midi|au téléphone" \
                           "|bonne année|meilleurs voeux/vœux|joyeux noël|joyeuses/bonnes fêtes/pâques" \
                           "|par téléphone|enfin|brièvement|bonjour|salut|bonsoir|oui|ok|merci|est|la|le|un|une" \
                           "|deux fois|trois fois|plusieurs fois|désolé|désolée|malheureusement|pas de répondeur" \
                           "|pas laissé de message|sans laisser de message|déjà|bien|sur|sur le|sur la|viens de" \
                           "|tout|vient de|bonjour à tous|bonjour/salut/bonsoir/merci/cher/chère ~ $" \
                           "|lundi/mardi/mercredi/jeudi/vendredi/samedi/hier matin/soir/midi?|après midi" \
                           "|ce/à midi/soir|avant hier|tout à lheure|à/vers? # h/heures?" \
                           "|pendant? #/dix/vingt min/minutes|il y a une/# heure/minutes|longuement|directement" \
                           "|personnellement|finalement|en personne/ligne/visio/magasin|de vive voix|sur place/site" \
                           "|au bureau/magasin/tel|à lagence/lusine|dans ses/leurs locaux|à/dans son bureau/magasin" \
                           "|chez elle/lui/eux|sur son portable|par/sur teams/zoom/tel" \
                           "|au deuxième/second/troisième essai/appel|nous|très|ça|cest fait|cétait|toujours" \
                           "|pour info") \
\
        X(SPOKE,     "ar", "تحدثت إليها|تحدثت إليه|كلمتها|كلمته|تم الحديث مع @|تم الحديث معها|تم الحديث معه" \
                           "|تحدثت/تحدثنا/تكلمت/تكلمنا/اتكلمت/حكيت/اجتمعت/اجتمعنا/جلست/تفاهمت/التقيت مع/إلى @" \
                           "|تحدثت/تحدثنا/تكلمت/تكلمنا/اتكلمت/حكيت/اجتمعت/اجتمعنا/جلست/تفاهمت معه/معها/معهم/معاه" \
                           "/معاها" \
                           "|كلمت/كلمنا/قابلت/قابلنا/التقيت @|كلمتهم/قابلته/قابلتها/قابلتهم" \
                           "|التقيت/اجتمعت به/بها/بهم/بالعميل/بالعميلة/بالزبون|تم التحدث/الاجتماع مع/إلى @" \
                           "|تم التحدث معه/معها|تمت مقابلة @|تمكنت من التحدث/الوصول/التواصل معه/معها/إليه/إليها/@" \
                           "|أجريت مكالمة/اجتماعا معه/معها/@|ناقشت الموضوع/المشكلة/الأمر/الشكوى معه/معها/@" \
                           "|تحدثنا/تكلمنا") \
        X(LIKELY,    "ar", "زرت/زرنا @|زرته/زرتها/زرتهم|تمت/قمت زيارة/بزيارة @|تمت الزيارة|كنت عند/مع @" \
                           "|تم التواصل معه/معها/معهم?|تم التواصل مع @|تواصلت/تواصلنا معه/معها/معهم" \
                           "|تواصلت/تواصلنا مع @") \
        X(CALLED,    "ar", "اتصلت بها|اتصلت به|اتصلت|تم الاتصال|تم الاتصال بها|تم الاتصال به|تم الاتصال بالعميل" \
                           "|اتصلت بالعميل|اتصلت بالعميلة|اتصلت عليه/عليها/فيه/فيها/بهم/بالزبون|اتصلت على @" \
                           "|عاود/عاودت الاتصال بي|اتصل/اتصلت بي|ذهبت/مررت إلى/على المحل/المكتب/الموقع/@|رد/ردت علي" \
                           "|ذهبت إليه/إليها/إليهم") \
        X(FINE,      "ar", "كل شيء بخير|كل شيء تمام|كل شيء على ما يرام|تمام|تم الحل|تم حل المشكلة|راضية|راض|راضي" \
                           "|وحل المشكلة|الأمور تمام/طيبة|انحلت/حللنا/حلينا المشكلة|لا توجد مشكلة" \
                           "|مبسوط/مبسوطة/سعيد/سعيدة") \
        X(HEARD,     "ar", "قال/قالت/أخبرني/أخبرتني/وافق/وافقت/تفهم/تفهمت|اتفقنا/تفاهمنا/راجعنا/ناقشنا|يريد/تريد") \
        X(TOLD,      "ar", "شرحت/اعتذرت/وضحت/أوضحت|أصلحت/استبدلت/سلمت") \
        X(VOICEMAIL, "ar", "تركت رسالة|تركت لها رسالة|تركت له رسالة|تركت رسالة صوتية|البريد الصوتي|بريد صوتي" \
                           "|رسالة صوتية|المجيب الآلي") \
        X(NO_ANSWER, "ar", "لا يرد|لا ترد|لا يردون|لم يرد|لم ترد|ما يرد|ما ترد|ما رد|ما ردت|لا أحد يرد|لم يرد أحد" \
                           "|لا يجيب|لا تجيب|لم يجب|لم تجب|لا يوجد رد|لا رد|بدون رد|لم أتمكن من التواصل" \
                           "|لم أتمكن من الوصول|لم أتمكن من التحدث|الهاتف مغلق|الخط مشغول|حاولت الاتصال" \
                           "|الجوال/هاتفه/هاتفها/جواله/الرقم مغلق/مشغول|لم أجد أحدا|لم أجده/أجدها|مردش/ماردش") \
        X(ABSENT,    "ar", "غير متاح/متاحة") \
        X(LEAD,      "ar", "فقط/الرقم/حتى/أيضا") \
        X(NOT_MINE,  "ar", "ليس لي|ليست لي|ليس عميلي|ليست عميلتي|ليست حالتي|ليس من اختصاصي|ليس من مسؤوليتي" \
                           "|لست المسؤول|لست المسؤولة|لا يخصني") \
        X(CLAIM,     "ar", "سأتولى الأمر|سأتولى الحالة|سأتولاها|أتولى الأمر|أنا أتولى الأمر|سأتصل بها|سأتصل به" \
                           "|سأتصل بالعميل|أنا أتصل") \
        X(UNDO,      "ar", "تراجع|التراجع") \
        X(MISTAKE,   "ar", "كان ذلك? خطأ|إلغاء") \
        X(CLOSE,     "ar", "يرجى/يمكن/تم? إغلاق/أغلق الحالة|< إغلاق") \
        X(RECOVERED, "ar", "تمت? استعادة @") \
        X(PARTLY,    "ar", "جزئيا") \
        X(LOST,      "ar", "خسرناه/خسرناها|خسرنا @") \
        X(OPEN,      "ar", "ليس بعد|سأعاود الاتصال|سأتصل لاحقا|لاحقا|رقم خطأ|الرقم خطأ|لكن ليس|الاستقبال|السكرتيرة" \
                           "|السكرتير|المساعدة|المساعد|زميلها|زميلته|زوجها|زوجته|الشخص الخطأ|شخص خطأ|ابنه/ابنها" \
                           "|والده/والدها/والدته/والدتها|شخص آخر|لم يحضر/تحضر") \
        X(CAVEAT,    "ar", "الأسبوع/الشهر/العام/السنة الماضي/الماضية" \
                           "|قبل/منذ أسبوع/أسبوعين/أسابيع/شهر/شهرين/أشهر/سنة|أعتقد/أظن/ربما|إجازة|مشغول/مشغولة" \
                           "|غير/يكن/تكن موجود/موجودا/موجودة|مغلق/مغلقا|أنتظر/بانتظار/انتظار الرد/رده/ردها") \
        X(RETRACT,   "ar", "قبل الاستبيان/الاستطلاع/الشكوى/التقييم|موضوع/عميل/أمر آخر|أمزح") \
        X(ASIDE,     "ar", "الفني/مديري/المدير/زميلي/المحاسبة/الدعم/المبيعات" \
                           "|عبر? البريد/بالبريد/الإيميل/بالإيميل/واتساب/الواتساب/بالواتساب/برسالة الإلكتروني?" \
                           "|أرسلت|غدا/بكرة") \
        X(NEGATION,  "ar", "لا|لم|لن|ما|ليس|كلا|مش|غير|لسه") \
        X(WHO,       "ar", "هي|هو|السيد/السيدة/الأستاذ/الأستاذة % *?|العميل/العميلة/الزبون/الزبونة *? *?") \
        X(BUT,       "ar", "لكن/لكنه/لكنها") \
        X(BREAK,     "ar", "بخصوص|ثم|و|بشأن|حول") \
        X(SMALL,     "ar", "لقد|قد|اليوم|أمس|الآن|صباح اليوم|هذا الصباح|بالهاتف|هاتفيا|مرحبا|السلام عليكم" \
                           "|كل عام وأنتم بخير|سنة جديدة? سعيدة|عيد مبارك/سعيد|رمضان كريم/مبارك" \
                           "|صباح الخير|مساء الخير|نعم|شكرا|للأسف|مرتين|ثلاث مرات|عدة مرات|أنا|جدا|الحالة|هذه|هذا" \
                           "|على الهاتف|على|في|مع|مرحبا/أهلا/شكرا يا? ~ $" \
                           "|يوم? السبت/الأحد/الاثنين/الثلاثاء/الأربعاء/الخميس/الجمعة" \
                           "|صباحا/مساء/ظهرا/صباح/الصبح/البارحة/بالأمس/امبارح/النهارده|بعد الظهر" \
                           "|قبل/منذ قليل/ساعة/شوي|للتو|أخيرا|شخصيا|مباشرة|بالفعل|بنجاح|الساعة? #" \
                           "|لمدة ~ دقيقة/دقائق|عبر الهاتف" \
                           "|في مكتبه/مكتبها/المكتب/المحل/المتجر/الموقع/المصنع/الفرع/منزله/منزلها" \
                           "|في المحاولة الثانية|الحمد لله|كان|ذلك")
