/* print.c - prints what receivers would get, as lines of JSON, for tests/scenario/transcript. */
#include <stdio.h>

#include "case/delivery_key.h"
#include "channels/drivers.h"
#include "outbox/outbox.h"
#include "venue.h"

/* Whichever channel the message is for. */
static Text body_make(World *w, const Delivery *d, const ChannelDriver *driver)
{
        Channel channel = *d->about->channel;
        About about = *d->about;
        Delivery copy = *d;
        channel.driver = driver;
        about.channel = &channel;
        copy.about = &about;
        return driver->refuse && driver->refuse(&copy) ? TEXT_NONE : driver->render(&copy, w->stage.now, w->arena);
}

void message_print(World *w, const Delivery *d)
{
        Buffer b = buffer_in(w->arena);
        JsonWriter json = json_writer(&b);
        json_object(
                &json, J_WORD("kind", message_text(d->message)), J_TEXT("to", d->recipient), J_TIME("at", w->stage.now),
                J_TEXT("mail", body_make(w, d, &EMAIL_DRIVER)),
                J_TEXT("chat", d->about->customer || d->about->digest ? TEXT_NONE : body_make(w, d, &SLACK_DRIVER)));
        printf(TEXT_F "\n", TEXT_ARG(buffer_text(&b)));
}

/* "print KIND to PERSON": a message that nothing in a scenario causes. One about a case is about the first. */
void do_print_sample(World *w, StoryLine *line)
{
        Txn tx = txn_new(w->stage.session, w->arena, w->stage.now);
        tx.batch = arena_new_of(w->arena, Batch);
        const Text title = option_of(line, "title"), note = option_of(line, "note");
        Subject s = { .memory = w->arena };
        Delivery row = { .case_number = 1,
                         .rung = RUNG_OF_REPLIES,
                         .recipient = line->stars[1],
                         .channel = TEXT("mail"),
                         .why = RECIPIENT_PERSON,
                         .due_at = tx.now,
                         .note = title.data ? arena_join(w->arena, title, TEXT("\n"), note) : note };
        must(message_parse(line->stars[0], &row.message));
        if (!message_has(row.message, KIND_NO_CASE))
                check(w, subject_of_message(&tx, &row, w->arena, &s), "read the case");
        const FollowUp *appointment = follow_up_appointment(s.c.follow_ups, tx.now);
        row.occurrence = appointment ? appointment->number : 0;
        message_print(w, outbox_prepare(&tx, &s, subject_case(&s), &row));
}
