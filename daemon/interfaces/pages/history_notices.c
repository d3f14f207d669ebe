#include "history_notices.h"

#include "case/delivery_key.h"

struct Notice {
        WallTime at;
        Message message;
        Text recipient;
        bool is_asked; /* The notification asks its recipient to act. */
};

/* The notices of one kind. */
typedef struct NoticeSeries {
        const Notice *first, *last;
        size_t count;
        TextList recipients; /* Each recipient is listed once. */
} NoticeSeries;

static bool delivery_is_in_history(const Delivery *d)
{
        if (text_starts(d->recipient, TEXT("channel:")))
                return false;
        if (delivery_is_of_step(d))
                return true;
        return d->message == MESSAGE_JOINED || d->message == MESSAGE_UNRESOLVED || d->message == MESSAGE_UNANSWERED;
}

void history_notices_add(const PageView *p, const CaseEvent *e, const CaseOutcome *outcome, HistoryNotices *notices)
{
        if (e->kind != EVENT_DUE && e->kind != EVENT_FLAGGED)
                return;
        for (size_t i = 0; i < outcome->tell_count; i++) {
                const Delivery *d = &outcome->tells[i];
                if (!delivery_is_in_history(d))
                        continue;
                const bool is_asked = wording_asks_to_act(&(Facts){ .message = d->message, .why = d->why });
                notices->items =
                        arena_grow(p->q->arena, notices->items, notices->count, &notices->capacity, sizeof(Notice));
                notices->items[notices->count++] = (Notice){ e->at, d->message, d->recipient, is_asked };
        }
}

static NoticeSeries series_find(const HistoryNotices *notices, Message message, Arena *arena)
{
        NoticeSeries series = { .recipients.texts = arena_array(arena, Text, notices->count) };
        for (const Notice *notice = notices->items; notice < notices->items + notices->count; notice++) {
                if (notice->message != message)
                        continue;
                if (series.count++ == 0)
                        series.first = notice;
                series.last = notice;
                if (!text_is_among(notice->recipient, series.recipients.texts, series.recipients.count))
                        series.recipients.texts[series.recipients.count++] = notice->recipient;
        }
        return series;
}

static void notice_write(const PageView *p, const Notice *notice)
{
        json_object(&p->q->json, J_TEXT("at", page_time(p, notice->at)), J_WORD("kind", "told"),
                    J_TEXT("who", page_name(p, notice->recipient)),
                    J_BOOL("is_you", text_equal(notice->recipient, p->reader->id)),
                    J_BOOL("is_asked", notice->is_asked), J_WORD("message", message_text(notice->message)));
}

static Text recipient_names(const PageView *p, TextList recipients)
{
        Text names = page_name(p, recipients.texts[0]);
        for (size_t i = 1; i < recipients.count; i++) {
                const bool is_last = i + 1 == recipients.count;
                const char *words = is_last ? PHRASE("%first% and %more%") : PHRASE("%first%, %more%");
                names = phrase_with(p->q->arena, p->eyes.language, words, { "first", names },
                                    { "more", page_name(p, recipients.texts[i]) });
        }
        return names;
}

static void series_write(const PageView *p, const NoticeSeries *series)
{
        json_object(&p->q->json, J_TEXT("at", page_time(p, series->first->at)), J_WORD("kind", "repeated"),
                    J_WORD("message", message_text(series->first->message)), J_INTEGER("count", series->count),
                    J_TEXT("recipients", recipient_names(p, series->recipients)),
                    J_TEXT("last", page_time(p, series->last->at)));
}

void history_notices_flush(const PageView *p, HistoryNotices *notices)
{
        NoticeSeries by_message[MESSAGE_MAX] = { 0 };
        for (size_t i = 0; i < notices->count; i++) {
                const Notice *notice = &notices->items[i];
                NoticeSeries *series = &by_message[notice->message];
                if (series->count == 0)
                        *series = series_find(notices, notice->message, p->q->arena);

                const bool is_repeated = series->count > series->recipients.count;
                if (!is_repeated)
                        notice_write(p, notice);
                else if (notice == series->first)
                        series_write(p, series);
        }
        notices->count = 0;
}
