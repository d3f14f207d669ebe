/* hand_out.c - what waited in the store goes to the loop, or to its end. */
#include <errno.h>

#include "work.h"

static bool has_left(const Work *w, const Delivery *row)
{
        return !text_starts(row->recipient, TEXT("channel:")) && !work_reader(w, row);
}

static int fetched_of_nobody(Work *w, Delivery *row, Subject *s)
{
        row->detail =
                arena_textf(w->arena, "not sent: " TEXT_F " is not in people.csv any more", TEXT_ARG(row->recipient));
        delivery_end(row, DELIVERY_DROPPED, w->now);
        int r = store_delivery_save(w->store, row);
        if (r >= 0 && row->message == MESSAGE_TOO_OLD)
                return work_list_hand_on(w, row);
        if (r >= 0 && s && is_postscript(row->message))
                return work_postscript_hand_on(w, s, row);
        if (r < 0 || !s || row->rung < 0 || s->c.state != CASE_OPEN)
                return r;
        Text note = arena_textf(w->arena, TEXT_F " is not in people.csv any more: the " TEXT_F " goes to somebody else",
                                TEXT_ARG(row->recipient), TEXT_ARG(text_from(message_text(row->message))));
        return work_redirect(w, s, row, note);
}

/* What has waited longer than it should, during an outage or for its channel, does not come at night for that. */
static WallTime reader_is_there_at(const Work *w, const Delivery *row, const Subject *s)
{
        const Person *reader = roster_person(&w->config->roster, row->recipient, w->now);
        bool is_rung = s && row->rung >= 0 && (size_t)row->rung < s->policy->rung_count;
        bool is_asked_for = row->message == MESSAGE_ANSWER || row->changes.data; /* a change makes no sound */
        if (!reader || is_asked_for || (is_rung && s->policy->ladder[row->rung].any_time))
                return w->now;
        return hours_next_open(&reader->hours, reader->zone, w->now);
}

/* Of one case it says all that there is to say; of several, which they are. */
static int fetched_of_list(Work *w, Delivery *row)
{
        TooOldList list;
        WallTime there = reader_is_there_at(w, row, NULL);
        int r = work_list_read(w, row, &list);
        if (r < 0)
                return r;
        if (list.count == 0)
                delivery_end(row, DELIVERY_DROPPED, w->now); /* somebody has seen to all of them */
        row->next_at = there;
        if (list.count == 0 || there.us > w->now.us) {
                channels_expect(w->turn->channels, row->channel, there);
                return store_delivery_save(w->store, row);
        }
        if (list.count > 1) {
                work_send(w, NULL, NULL, row, &list);
                return 0;
        }
        Subject s;
        r = subject_load(w, list.first, true, &s);
        if (r < 0)
                return r;
        work_send(w, &s, &s.c, row, &list);
        subject_done(&s);
        return 0;
}

/* Who may take it back. */
static int last_act_find(Work *w, Subject *s)
{
        EventRow *act;
        int count = store_acts(w->store, s->c.number, (Page){ .limit = 1 }, w->arena, &act);
        if (count > 0 && act->event.kind != EVENT_UNDO)
                s->last_act = act;
        return MIN_OF(count, 0);
}

/* 1: its reader is away, and it does not go to them now. */
static int away_divert(Work *w, Delivery *row, Subject *s)
{
        StepList readers = { 0 };
        Diversion way = ladder_divert(&s->scene, row, w->arena, &readers);
        int r = 0;
        if (way == DIVERT_NOT)
                return 0;
        for (size_t i = 0; i < readers.count && r >= 0; i++) {
                Delivery other = *row;
                other.row = other.attempts = other.fate.code = 0;
                other.fell_over = false;
                other.detail = TEXT_NONE;
                other.instead_of = row->instead_of.data ? row->instead_of : row->recipient;
                other.recipient = readers.items[i].recipient;
                other.due_at = readers.items[i].due_at;
                r = work_tell_apart(w, &other);
        }
        row->detail = arena_join(w->arena, row->recipient, TEXT(" is away"),
                                 readers.count > 0 ? TEXT(": it goes to ") : TEXT(""),
                                 readers.count > 0 ? readers.items[0].recipient : TEXT(""));
        /* They may be back sooner. */
        row->next_at =
                wall_earlier(absence_ends(s->scene.absences, row->recipient, w->now), wall_add(w->now, SPAN_DAY));
        if (way == DIVERT_WAIT)
                channels_expect(w->turn->channels, row->channel, row->next_at);
        else
                delivery_end(row, DELIVERY_DROPPED, w->now);
        if (s->c.is_held)
                work_wake(w, s->c.number);
        if (r >= 0)
                r = store_delivery_save(w->store, row);
        return r < 0 ? r : 1;
}

static int fetched_of_case(Work *w, Delivery *row, Subject *s)
{
        WallTime there = reader_is_there_at(w, row, s);
        if (work_is_over(w, &s->c, row))
                delivery_end(row, DELIVERY_DROPPED, w->now);
        else if (has_left(w, row))
                return fetched_of_nobody(w, row, s);
        else /* in the morning the channel that was asked last goes first: if it is accepted, this one is dropped */
                row->next_at = there.us > w->now.us && row->fell_over ? wall_add(there, SPAN_MINUTE) : there;
        if (row->state == DELIVERY_DROPPED || there.us > w->now.us) {
                channels_expect(w->turn->channels, row->channel, there);
                return store_delivery_save(w->store, row);
        }
        int r = away_divert(w, row, s);
        if (r != 0)
                return MIN_OF(r, 0);
        r = row->changes.data ? last_act_find(w, s) : work_thread(w, row, &s->thread);
        if (r >= 0)
                r = subject_link(w, s, &s->c);
        if (r >= 0)
                work_send(w, s, &s->c, row, NULL);
        return r;
}

int work_hand_out(Work *w, Delivery *row)
{
        if (!config_channel(w->config, row->channel))
                return work_lose_channel(w, row);
        row->was_kept = true;
        if (row->case_number == 0 && has_left(w, row))
                return fetched_of_nobody(w, row, NULL);
        if (row->message == MESSAGE_TOO_OLD)
                return fetched_of_list(w, row);
        if (row->case_number == 0) {
                work_send(w, NULL, NULL, row, NULL);
                return 0;
        }
        Subject s;
        int r = subject_load(w, row->case_number, true, &s);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        r = fetched_of_case(w, row, &s);
        subject_done(&s);
        return r;
}
