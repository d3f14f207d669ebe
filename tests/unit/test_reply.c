#include "survey.h"

#include "base/buffer.h"
#include "reply/reply.h"
#include "reply/reply_pattern.h"
#include "text/phrase.h"

static const char *const kinds[] = {
        [REPLY_NOTE] = "note",           [REPLY_SPOKE] = "spoke",       [REPLY_VOICEMAIL] = "voicemail",
        [REPLY_NO_ANSWER] = "no answer", [REPLY_NOT_MINE] = "not mine", [REPLY_CLAIM] = "claim",
        [REPLY_UNDO] = "undo",
};

/* Lines with | between them. */
static void all_are(ReplyKind kind, const char *lines)
{
        Text rest = text_from(lines), line, note;
        bool is_wrong = false;
        while (text_split(&rest, '|', &line)) {
                ReplyKind is = reply_read(line, TEXT_NONE, arena, &note);
                if (is != kind)
                        print_error("\"" TEXT_F "\" is %s, not %s\n", TEXT_ARG(line), kinds[is], kinds[kind]);
                is_wrong = is_wrong || is != kind;
        }
        assert_false(is_wrong);
}

static void a_contact_is_told_in_ones_own_words(void **state UNUSED)
{
        all_are(REPLY_SPOKE,
                "called her, all fine|Spoke to him|spoke to her.|I've just spoken to Mrs. Silva"
                "|Reached her this morning|Called, all good|SPOKE TO HER|We spoke|Spoke to her. Sales has to call back."
                "|I spoke with them yesterday, they are happy again"
                "|Spoke to her about the invoice. She is still angry.|Called Mr Silva, all sorted"
                "|spoke briefly to her - she wants a refund|Called and spoke to her");
        all_are(REPLY_SPOKE,
                "habe sie erreicht|Habe sie erreicht 👍|Mit Frau Müller telefoniert|mit ihr gesprochen, alles geklärt"
                "|Ich habe heute Morgen mit dem Kunden gesprochen|Hab ihn gerade erreicht|Sprach mit ihr"
                "|Habe die Kundin angerufen, alles gut|Konnte Frau Silva heute endlich erreichen|Ich habe eben kurz "
                "mit ihr telefoniert und alles geklärt");
        all_are(REPLY_SPOKE,
                "ya hablé con ella|Ya he hablado con la clienta|Hablé con la Sra. Silva, quiere un reembolso"
                "|La llamé, todo bien|Hable con el");
        all_are(REPLY_SPOKE, "falei com ela|Já falei com o cliente|Liguei, tudo resolvido|Falei com a dona Ana hoje"
                             "|conversei com ele por telefone");
        all_are(REPLY_SPOKE,
                "je l'ai eue au téléphone|Je l’ai eu|J'ai parlé à la cliente ce matin|parlé avec elle, tout va bien"
                "|Je lai eue au telephone|J'ai eu Mme Silva au téléphone");
        all_are(REPLY_SPOKE, "تم التواصل|تحدثت معها|تم التواصل مع العميل|لقد تحدثت مع العميلة اليوم|كلمتها|تواصلتُ "
                             "معه|تم التواصل مع العميلة وهي راضية");
}

static void people_speak_of_the_customer_by_name(void **state UNUSED)
{
        const Text maria = TEXT("Maria da Silva");
        Text note;
        assert_int_equal(reply_read(TEXT("Spoke to Maria"), maria, arena, &note), REPLY_SPOKE);
        assert_int_equal(reply_read(TEXT("Habe mit Maria Silva telefoniert"), maria, arena, &note), REPLY_SPOKE);
        assert_int_equal(reply_read(TEXT("falei com a Maria"), maria, arena, &note), REPLY_SPOKE);
        assert_int_equal(reply_read(TEXT("Spoke to Ana"), maria, arena, &note), REPLY_NOTE);
        assert_int_equal(reply_read(TEXT("Spoke to Maria's husband"), maria, arena, &note), REPLY_NOTE);
        assert_int_equal(reply_read(TEXT("Maria called, not happy"), maria, arena, &note), REPLY_NOTE);
}

static void what_is_no_contact_never_becomes_one(void **state UNUSED)
{
        static const char *const lines =
                "I have not spoken to her yet|didn't reach her|haven't spoken to him|Never spoke to her|I should have "
                "spoken to her"
                "|Spoke to her assistant|spoke to reception|Spoke to Reception|Spoke to her husband|spoke to "
                "accounting|Spoke to IT"
                "|I will speak to her tomorrow|If I spoke to her, she would shout|Spoke to her?|have you spoken to her?"
                "|Almost reached her|Tried to reach her|Called her|Called her, not happy|called her, no answer|She "
                "spoke to support"
                "|Eva spoke to her|I spoke to them last year|I spoke to them, but only the assistant|Have not yet "
                "spoken to them"
                "|called her but she had no time, all good I think|reached her voicemail|Not yet, spoke to her last "
                "month"
                "|I thought I had spoken to her|nobody spoke to her|spoke to her, she was busy, will call back"
                "|I spoke to them?|Spoke to the wrong person|I could not have reached her|Before I spoke to her|hardly "
                "spoke to her"
                "|No. Spoke to her boss|Spoke to somebody else|He said he spoke to her|It is not true that I spoke to "
                "her"
                "|Spoke to Eva, she will call the customer|Spoke to her, wrong person|Reached Berlin|We spoke about "
                "her in the meeting"
                "|Spoke to her team|Spoken to her and all fine?|I have spoken to her before|Habe schon mal mit ihr "
                "gesprochen|Kundin erreicht "
                "keinen"
                "|Konnte sie kaum erreichen|Je parle avec elle aujourd'hui|Have a call with her today|customer called, "
                "sorted"
                "|I hope to have spoken to her by Monday|without having spoken to her"
                "|noch nicht mit ihr gesprochen|Habe sie nicht erreicht|Ich habe sie noch nicht erreicht|mit der "
                "Assistentin gesprochen"
                "|habe ihren Mann erreicht|niemanden erreicht|konnte sie leider nicht erreichen|Ich werde mit ihr "
                "sprechen"
                "|Habe nur die Mailbox erreicht|Hat schon jemand mit ihr gesprochen?|Ich habe nie mit ihr gesprochen"
                "|Ich habe kaum mit ihr gesprochen|Mit wem soll ich sprechen?|Kollege hat mit ihr gesprochen"
                "|Wir haben wegen ihr gesprochen|Hablamos|Hablamos mañana|Falamos|aún no he hablado con ella|No hablé "
                "con ella|no he hablado con ella|hablé con su asistente|Hablaré con ella mañana"
                "|Nunca hablé con ella|hablé con su marido|¿Has hablado con ella?|Casi hablé con ella"
                "|não falei com ela|ainda não falei com ela|Não consegui falar com ela|falei com a secretária|Vou "
                "falar com ela"
                "|nunca falei com ela|falei com o marido dela"
                "|pas pu la joindre|Je ne l'ai pas eue|je n'ai pas parlé à la cliente|Je n'ai jamais parlé avec elle"
                "|Pas encore parlé avec elle|J'ai parlé à son assistante|je ne lui ai pas parlé|Je vais lui parler"
                "|Je n’ai parlé qu’à son mari|je l'ai presque eue|Je n'ai plus parlé avec elle"
                "|لم أتحدث معها|لم يتم التواصل|لم يتم التواصل مع العميل|ما كلمتها|لم أتواصل معها بعد|سأتحدث معها "
                "غدا|تحدثت مع السكرتيرة"
                "|ليس بعد|هل تحدثت معها؟|تحدثت مع زوجها|لم أكن قد تحدثت معها";
        Text rest = text_from(lines), line, note;
        bool is_wrong = false;
        while (text_split(&rest, '|', &line))
                if (reply_read(line, TEXT_NONE, arena, &note) == REPLY_SPOKE) {
                        print_error("\"" TEXT_F "\" is no contact\n", TEXT_ARG(line));
                        is_wrong = true;
                }
        assert_false(is_wrong);
}

static void calls_that_failed_are_told_apart(void **state UNUSED)
{
        all_are(REPLY_VOICEMAIL,
                "voicemail|left a msg|Left her a message|No answer, left a voicemail|Called twice, went to voicemail"
                "|Mailbox|Anrufbeantworter|Habe auf die Mailbox gesprochen|Nachricht hinterlassen"
                "|buzón de voz|Le dejé un mensaje|caixa postal|Deixei recado|répondeur|Je lui ai laissé un message"
                "|تركت رسالة|البريد الصوتي");
        all_are(REPLY_NO_ANSWER,
                "There was no answer|Es geht niemand ran|Kann sie nicht erreichen|Sigue sin respuesta|"
                "no answer|nobody picks up|didn't reach her|Couldn't reach Anna|No reply from her office"
                "|called her, no answer|No answer and no voicemail|She doesn't pick up|Tried twice"
                "|niemand geht ran|Leider niemanden erreicht|Da geht keiner ran|Frau Müller nimmt nicht ab"
                "|konnte sie nicht erreichen|no contesta|La clienta no contesta|No pude hablar con ella"
                "|Llamé pero no contesta|Liguei mas não atendeu|não atende|ninguém atende|Não consegui falar com "
                "ela|pas pu la joindre|ça ne répond pas"
                "|Je n'ai pas pu la joindre|injoignable|لا يرد|العميلة لا ترد|اتصلت بها ولم ترد|لا أحد يرد");
}

static void other_answers_are_known(void **state UNUSED)
{
        all_are(REPLY_NOT_MINE,
                "not mine|Not my customer|Not mine, can you ask Eva?|Not mine - ask "
                "Eva"
                "|nicht meiner|Nicht mein Kunde|Dafür bin ich nicht zuständig|no es mío"
                "|No es mi cliente|não é meu|Não é minha cliente|pas mon client|Ce n'est pas pour moi|ليس عميلي");
        all_are(REPLY_CLAIM,
                "I take it|I'll take it|I'm on it|mine|Ich übernehme|übernehme ich|Ich kümmere mich darum|me encargo"
                "|Yo me encargo|eu trato disso|Deixa comigo|je m'en charge|Je m’en occupe|سأتولى الأمر");
        all_are(REPLY_UNDO,
                "undo|Sorry, that was a mistake|Rückgängig machen|Das war ein Versehen|fue un error|foi engano"
                "|c'était une erreur|Annuler|كان ذلك خطأ");
        all_are(REPLY_NOTE,
                "wrong person|Sorry, wrong person|falsche Person|My mistake|Called, wrong person|"
                "Her number is wrong, I need another one|Who is this?|Thanks|ok|👍|...|Is she not mine?|mine?"
                "|She complained that nobody answers the phone in support and I have to agree with her"
                "|She is undoing the contract|Ihre Nummer ist falsch|not a mistake|Das ist nicht mein Fehler"
                "|I take it she is unhappy|Not mine or is it?|Bitte um Rückruf der Technik|Necesito su "
                "número|Merci|شكرا");
}

/* --- what is ready to be sent --- */

static void the_ready_replies_count_in_every_language(void **state UNUSED)
{
        assert_null(reply_ready(REPLY_NOTE));
        for (size_t i = 0; i < LANGUAGE_MAX; i++) {
                for (ReplyKind kind = REPLY_SPOKE; kind < REPLY_SAID_MAX; kind++) {
                        const char *ready = phrase(language_of(i), reply_ready(kind));
                        assert_true(i == 0 || strcmp(ready, reply_ready(kind)) != 0);
                        Text note = TEXT("left");
                        if (reply_read(text_from(ready), TEXT_NONE, arena, &note) != kind)
                                fail_msg("%s is not %s", ready, kinds[kind]);
                        assert_null(note.data);
                        Text more = arena_textf(arena, "\n %s.\nAna\n", ready);
                        assert_int_equal(reply_read(more, TEXT_NONE, arena, &note), kind);
                        assert_text(note, "Ana");
                }
        }
        Text note;
        assert_int_equal(reply_read(TEXT("j'ai  LAISSÉ un message"), TEXT_NONE, arena, &note), REPLY_VOICEMAIL);
        assert_null(note.data);
}

static void prepared_replies_are_read(void **state UNUSED)
{
        static const char *const CLOSINGS[][2] = {
                { "Close as recovered", "recovered" },
                { "Close as lost", "lost" },
                { "Close as partly recovered", "partly" },
        };
        for (size_t i = 0; i < COUNT_OF(CLOSINGS); i++)
                assert_string_equal(reply_intent(text_from(CLOSINGS[i][0]), TEXT_NONE, arena).outcome, CLOSINGS[i][1]);
        assert_int_equal(reply_intent(TEXT("I'll take this case"), TEXT_NONE, arena).kind, REPLY_CLAIM);
        assert_int_equal(reply_intent(TEXT("Undo my last action"), TEXT_NONE, arena).kind, REPLY_UNDO);
        assert_true(reply_begins_with(TEXT("Mark as done"), REPLY_KEPT, arena));
        assert_true(reply_begins_with(TEXT("No reply needed"), REPLY_DISMISS, arena));
}

static void a_note_is_what_says_more(void **state UNUSED)
{
        static const struct {
                const char *text;
                ReplyKind kind;
                const char *note;
        } cases[] = {
                { "I spoke to them, she wants a refund", REPLY_SPOKE, "she wants a refund" },
                { "I spoke to them\n\nShe wants a refund.\nBy Monday.", REPLY_SPOKE,
                  "She wants a refund.\nBy Monday." },
                { "spoke to her", REPLY_SPOKE, NULL },
                { "Just spoke to her on the phone.", REPLY_SPOKE, NULL },
                { "called her, all fine", REPLY_SPOKE, "called her, all fine" },
                { "spoke to her\nShe wants a refund", REPLY_SPOKE, "spoke to her\nShe wants a refund" },
                { "Hi,\n\nspoke to her", REPLY_SPOKE, NULL },
                { "Dear Mrs Smith,\nnot mine", REPLY_NOT_MINE, NULL },
                { "no answer, left a message", REPLY_VOICEMAIL, NULL },
                { "Not mine, ask Eva", REPLY_NOT_MINE, "ask Eva" },
                { "What is her number?", REPLY_NOTE, "What is her number?" },
                { "What is her number?\nI spoke to them", REPLY_NOTE, "What is her number?\nI spoke to them" },
                { "Spoke to her and she was very happy with all that we did for them in\nspring, but her husband was "
                  "not reached",
                  REPLY_NOTE,
                  "Spoke to her and she was very happy with all that we did for them in\nspring, but her husband was "
                  "not reached" },
                { "", REPLY_NOTE, NULL },
                { " \n ", REPLY_NOTE, NULL },
                { NULL, REPLY_NOTE, NULL },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                Text note = TEXT("left");
                ReplyKind kind = reply_read(text_from(cases[i].text), TEXT_NONE, arena, &note);
                if (kind != cases[i].kind || !note.data != !cases[i].note || !text_is(note, cases[i].note))
                        fail_msg("\"%s\" is %s with \"" TEXT_F "\"", cases[i].text, kinds[kind], TEXT_ARG(note));
        }
}

static void no_text_is_too_long_or_too_strange(void **state UNUSED)
{
        Buffer b = buffer_in(arena);
        Text note;
        buffer_put_literal(&b, "spoke to her");
        for (int i = 0; i < 20000; i++)
                buffer_put_literal(&b, ", no");
        assert_int_equal(reply_read(buffer_text(&b), TEXT_NONE, arena, &note),
                         REPLY_NOTE); /* who knows what comes behind */
        b.len = 0;
        for (uint32_t i = 1; i < 3000; i++)
                buffer_put_character(&b, i);
        (void)reply_read(buffer_text(&b), TEXT_NONE, arena, &note);
        (void)reply_read(TEXT("spoke to \xff\xfe her"), TEXT_NONE, arena, &note);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_contact_is_told_in_ones_own_words),
                cmocka_unit_test(people_speak_of_the_customer_by_name),
                cmocka_unit_test(what_is_no_contact_never_becomes_one),
                cmocka_unit_test(calls_that_failed_are_told_apart),
                cmocka_unit_test(other_answers_are_known),
                cmocka_unit_test(the_ready_replies_count_in_every_language),
                cmocka_unit_test(prepared_replies_are_read),
                cmocka_unit_test(a_note_is_what_says_more),
                cmocka_unit_test(no_text_is_too_long_or_too_strange),
        };
        return cmocka_run_group_tests_name("reply", tests, make_arena, free_arena);
}
