#include "query/work_list.h"

#include "deliver/about.h"
#include "message/layout.h"
#include "query/query.h"
#include "query/work_queue.h"
#include "text/sink.h"

enum {
        LINES_IN_FULL_LAYOUT = 50,
        LINES_IN_SHORT_TEXT = 10,
};

static const struct {
        const char *label;
        bool has_deadline;
} KINDS[WORK_KIND_MAX] = {
        [WORK_CALL] = { PHRASE("Call"), true },
        [WORK_REVIEW] = { PHRASE("Review"), false },
        [WORK_PLANNED_CALL] = { PHRASE("Call"), true },
        [WORK_APPOINTMENT] = { PHRASE("Appointment"), true },
        [WORK_COMMITMENT] = { PHRASE("Commitment"), true },
        [WORK_HELP] = { PHRASE("Request for help"), false },
        [WORK_REPLY] = { PHRASE("Reply to the customer"), true },
        [WORK_RESOLUTION] = { PHRASE("Record the outcome"), false },
        [WORK_RESULT] = { PHRASE("Record the outcome"), false },
        [WORK_QUESTIONED_RESULT] = { PHRASE("Record the outcome"), false },
};

/* Writes a line such as "• Marta Reis (#12) · Call · Tue 14:00". */
static int line_write(Buffer *b, Session *session, const Person *reader, const WorkItem *item, WallTime now)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        CaseSight s;
        const int r = query_case(session, item->case_number, reader->id, now, scratch, &s);
        if (r < 0)
                return r;

        const Reader eyes = { reader->zone, language_find(reader->language) };
        const Text name = s.outlook.c.unit.data ? s.outlook.c.unit : s.values[WORDING_CUSTOMER_FIRST];
        buffer_putf(b, "\u2022 " TEXT_F " (#%lld) \u00b7 %s", TEXT_ARG(name), (long long)item->case_number,
                    phrase(eyes.language, KINDS[item->kind].label));
        if (KINDS[item->kind].has_deadline && wall_is_set(item->due)) {
                const Text due = wording_deadline(scratch, &eyes, now, item->due);
                buffer_putf(b, " \u00b7 " TEXT_F, TEXT_ARG(due));
        }
        buffer_put_char(b, '\n');
        return 0;
}

static int lines_write(Buffer *b, const Delivery *d, Session *session, WallTime now)
{
        const Person *reader = d->about->reader;
        Text id = reader->id;
        WorkQueue *queue;
        int r = work_queues(session, (TextList){ &id, 1 }, now, b->arena, &queue);
        if (r < 0)
                return r;

        const size_t count = queue->count - queue->counts[WORK_REFERRED]; /* Those are last, and others' work. */
        const size_t room = d->about->channel->driver->has_full_layout ? LINES_IN_FULL_LAYOUT : LINES_IN_SHORT_TEXT;
        for (size_t i = 0; i < MIN_OF(count, room); i++) {
                r = line_write(b, session, reader, &queue->items[i], now);
                if (r < 0)
                        return r;
        }

        const Language *language = language_find(reader->language);
        if (count > room)
                buffer_put(b, layout_more_row(count - room, language, b->arena).value);
        else if (count == 0)
                buffer_put(b, text_from(phrase(language, PHRASE("Nothing to do right now"))));
        return 0;
}

void work_list_fill(const Delivery *d, Session *session, WallTime now)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(16384);
        Buffer b = buffer_in(arena);
        *d->about->digest = (AboutDigest){ 0 };
        if (!d->about->reader || lines_write(&b, d, session, now) < 0)
                return;

        const Text lines = text_trim(buffer_text(&b));
        *d->about->digest = (AboutDigest){
                .head = d->note,
                .text = arena_text(d->memory, lines),
                .html = arena_join(d->memory, TEXT("<tr><td dir=\"auto\" style=\"padding:0 0 12px 0\">"),
                                   sink_html_lines(arena, lines), TEXT("</td></tr>\n")),
        };
}
