/* improvements.c - notifies the owner of an improvement when it becomes theirs, and once more when it is due. */
#include <errno.h>

#include "config/taxonomy.h"
#include "deliver/token_removal.h"
#include "jobs/jobs.h"
#include "outbox/outbox.h"
#include "text/grapheme.h"
#include "txn/scheduler.h"

/* Returns the sentence that says who assigned the improvement, and which complaints it should reduce. `by` is absent
 * for the administrator or a token. */
static Text assignment_sentence(const Txn *tx, const Improvement *m, Text by, const Language *language)
{
        const Person *asker = roster_person(&tx->config->roster, by, tx->now);
        const Category *topic = m->topic.data ? topic_find(tx->config, m->topic) : NULL;
        Text subject = m->cause.data ? cause_label(tx->config, m->cause, language)
                       : topic       ? topic_label(topic, language)
                                     : m->topic;
        if (m->unit.data)
                subject = arena_join(tx->arena, subject, TEXT(" ("), m->unit, TEXT(")"));
        return phrase_with(tx->arena, language,
                           asker ? PHRASE("%who% has asked you to reduce complaints about %subject%.")
                                 : PHRASE("An administrator has asked you to reduce complaints about %subject%."),
                           { "who", grapheme_isolate(tx->arena, asker ? party_name((Party){ asker }) : TEXT("")) },
                           { "subject", grapheme_isolate(tx->arena, subject) });
}

static int person_notify(Txn *tx, const Improvement *m, const Person *reader, const char *headline, Text request,
                         const char *body)
{
        const Language *language = language_find(reader->language);
        const Text title = grapheme_isolate(tx->arena, m->title);
        Text due = wording_full_date(tx->arena, language, m->due_day);
        if (m->due_day < zone_day(reader->zone, hours_next_open(&reader->hours, reader->zone, tx->now)))
                due = arena_join(tx->arena, due, TEXT(" "), text_from(phrase(language, OVERDUE_MARK)));
        Text text = phrase_with(tx->arena, language, body, { "day", due });
        if (request.data)
                text = arena_join(tx->arena, request, TEXT(" "), text);
        if (m->notes.data) /* The notes come last, since a long text is truncated. */
                text = arena_join(tx->arena, text, TEXT(" "),
                                  phrase_with(tx->arena, language, PHRASE("Notes: %notes%"), { "notes", m->notes }));
        Delivery row = {
                .sequence = (int32_t)m->number,
                .recipient = reader->id,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_IMPROVEMENT,
                .due_at = hours_next_open(&reader->hours, reader->zone, tx->now),
                .note = arena_join(tx->arena, phrase_with(tx->arena, language, headline, { "title", title }),
                                   TEXT("\n"), text),
        };
        return outbox_enqueue_plain(tx, &row);
}

int improvement_save(Txn *tx, Text by, const Improvement *before, Improvement *m)
{
        const Person *owner = roster_person(&tx->config->roster, m->owner, tx->now);
        const bool is_open = m->state == IMPROVEMENT_OPEN;
        const bool is_assigned = is_open && (before->state != IMPROVEMENT_OPEN || !text_equal(before->owner, m->owner));
        if (!is_open) {
                m->remind_at = WALL_NONE;
        } else if (is_assigned || before->due_day != m->due_day) {
                m->remind_at = owner ? wall_later(digest_morning(owner, m->due_day),
                                                  hours_next_open(&owner->hours, owner->zone, tx->now))
                                     : zone_day_begins(tx->config->zone, m->due_day);
                scheduler_hint(tx->writer->scheduler, JOB_IMPROVEMENTS, m->remind_at);
        }
        m->title = staff_tokens_remove(tx->config, m->title, tx->arena);
        m->notes = staff_tokens_remove(tx->config, m->notes, tx->arena);
        m->version++;
        const int r = store_improvement_save(tx->store, m);
        if (r < 0 || !is_assigned || !owner)
                return r;
        return person_notify(tx, m, owner, PHRASE("Improvement assigned to you: %title%"),
                             assignment_sentence(tx, m, by, language_find(owner->language)),
                             PHRASE("Due date: %day%. Mark it as done when the change is in place."));
}

static int reminder_send(Txn *tx, const Improvement *m)
{
        const Person *owner = roster_person(&tx->config->roster, m->owner, tx->now);
        if (owner)
                return person_notify(tx, m, owner, PHRASE("Improvement due: %title%"), TEXT_NONE,
                                     PHRASE("Due date: %day%. Mark it as done, or set a new date."));
        return outbox_notify_operators(
                tx,
                arena_textf(tx->arena,
                            "the owner of improvement %lld has left\nThe improvement is due, but its owner \"" TEXT_F
                            "\" is no longer in people.csv. "
                            "To reassign it, run closedloopctl improvement update %lld --owner PERSON",
                            (long long)m->number, TEXT_ARG(m->owner), (long long)m->number));
}

static int improvements_next_due(Txn *tx, void *state UNUSED, WallTime *ret)
{
        Improvement m;
        const int r = store_improvement_next_reminder(tx->store, tx->arena, &m);
        if (r >= 0)
                *ret = m.remind_at;
        return r == -ENOENT ? 0 : r;
}

/* Sends one reminder per transaction. The same transaction clears the reminder's time, so no other instance repeats
 * it. */
static int improvements_run(Txn *tx, void *state UNUSED)
{
        Improvement m;
        int r = store_improvement_next_reminder(tx->store, tx->arena, &m);
        if (r < 0 || wall_before(tx->now, m.remind_at))
                return r == -ENOENT ? 0 : r;
        m.remind_at = WALL_NONE;
        r = store_improvement_save(tx->store, &m);
        return r < 0 ? r : reminder_send(tx, &m);
}

const JobType IMPROVEMENTS_JOB = { .needs_clock = true, .next_due = improvements_next_due, .run = improvements_run };
