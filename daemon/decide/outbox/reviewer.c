#include "outbox/reviewer.h"

#include <errno.h>

#include "case/delivery_key.h"
#include "case/substitute.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "store/outbox.h"
#include "store/reviews.h"

enum {
        RECENT_MAX = 2000 /* The limit for the whole company. Each review is routed whenever a work queue is shown. */
};

/* ---- the reviewer ------------------------------------------------------------------------------------------------ */

static bool reviewer_is_reachable(const Txn *tx, Text person, WallTime at)
{
        return roster_person(&tx->config->roster, person, at) &&
               !absence_at(session_absences(tx->session), person, at) && outbox_private_channel(tx, person);
}

static WallTime review_list_send_time(const Txn *tx, const Person *reader, const Delivery *request)
{
        return list_sending_time(request, reader, LIST_OF_REVIEWS, tx->now);
}

/* Returns the person, or one member of the group, who gets the request; NULL if there is none. A review cannot be
 * claimed, so it does not go to a whole group. */
static const Person *member_choose(const Txn *tx, Party party, const Delivery *request, bool must_be_reachable)
{
        const size_t count = party.group ? party.group->member_count : 1;
        for (size_t i = 0; i < count; i++) {
                const size_t at = ((size_t)delivery_review_number(request) + i) % count;
                const Person *p = party.group ? roster_person(&tx->config->roster, party.group->members[at], tx->now)
                                              : party.person;
                if (p &&
                    (!must_be_reachable || reviewer_is_reachable(tx, p->id, review_list_send_time(tx, p, request))))
                        return p;
        }
        return NULL;
}

/* Sets the request's recipient: the owner or their substitute, or else the manager or the catch-all owner. If none
 * of them can be reached, the request waits for the owner's return, or the outbox reports it to the operators. */
static void request_set_recipient(Txn *tx, Party owner, Delivery *request)
{
        Staff staff = txn_staff(tx);
        if (owner.person)
                staff.now = review_list_send_time(tx, owner.person, request);
        const Substitute substitute = substitute_find(&staff, owner, COVERING_CURRENT_WORK, TEXT_NONE, tx->arena);
        const bool is_away = substitute.why == COVER_AWAY;
        const Party candidates[] = { is_away ? substitute.party : owner,
                                     roster_party(staff.roster, roster_manager(staff.roster, owner, tx->now), tx->now),
                                     staff.catch_all };
        const Person *reviewer = NULL;
        for (size_t i = 0; i < COUNT_OF(candidates) && !reviewer; i++)
                reviewer = member_choose(tx, candidates[i], request, true);
        if (reviewer && is_away && owner.person)
                request->instead_of = owner.person->id;
        if (!reviewer)
                reviewer = member_choose(tx, owner, request, false);
        request->recipient = reviewer ? reviewer->id : party_id(owner);
}

/* Returns the rule for the response's case, or a default one of normal severity. It applies today's rules, which may
 * have changed since the response was listed. */
const Rule *review_case_rule_or_default(const Txn *tx, Response *r, Arena *arena, Verdict *ret)
{
        rules_judge(&tx->config->rules, r, tx->arena, ret);
        if (ret->rule && ret->rule->policy)
                return ret->rule;
        Rule *own = arena_new_of(arena, Rule);
        *own = (Rule){ .name = TEXT("review"),
                       .then = THEN_REVIEW,
                       .severity = SEVERITY_NORMAL,
                       .policy = config_policy_of_severity(tx->config, SEVERITY_NORMAL) };
        return own;
}

Routed review_route(const Txn *tx, Response *r)
{
        Verdict verdict;
        Routed routed;
        route_resolve(&tx->config->routes, &tx->config->roster, r,
                      review_case_rule_or_default(tx, r, tx->arena, &verdict)->severity, tx->now, tx->arena, &routed);
        return routed;
}

/* Decides who the reviewer is: the owner of the customer's unclosed case, or else the routed owner, or their substitute.
 * Absences count at the time of the first list after due_at, or now if that has passed. */
Delivery review_request_make(Txn *tx, const Subject *s, int64_t number, WallTime due_at)
{
        const Party owner = s->linked ? roster_owner(&tx->config->roster, s->linked->owner, tx->now) : (Party){ 0 };
        Delivery request = {
                .key = delivery_key_plain(number), .why = RECIPIENT_OWNER, .message = MESSAGE_REVIEW, .due_at = due_at
        };
        request_set_recipient(tx, party_is_somebody(owner) ? owner : review_route(tx, s->response).owner, &request);
        return request;
}

typedef struct RequestHistory {
        int32_t next_epoch; /* each change of reviewer starts an epoch */
        Delivery *pending;
        bool has_reached_reviewer;
        bool has_reached_absentee; /* The request has reached somebody who is now away or has left. */
} RequestHistory;

static int request_history_load(Txn *tx, const Delivery *request, RequestHistory *ret)
{
        for (*ret = (RequestHistory){ 0 };; ret->next_epoch++) {
                Delivery *rows;
                const int count = store_review_requests(tx->store, delivery_review_number(request), ret->next_epoch,
                                                        tx->arena, &rows);
                if (count <= 0)
                        return count;
                for (Delivery *row = rows; row < rows + count; row++) {
                        if (row->state == DELIVERY_PENDING)
                                ret->pending = row;
                        if (row->state != DELIVERY_ACCEPTED)
                                continue;
                        ret->has_reached_reviewer |= text_equal(row->recipient, request->recipient);
                        ret->has_reached_absentee |= !txn_recipient(tx, row) ||
                                                     absence_at(session_absences(tx->session), row->recipient, tx->now);
                }
        }
}

int review_forward_if_reviewer_changed(Txn *tx, Subject *s, Delivery *row)
{
        /* The original due time keeps the request on this morning's list. */
        Delivery request = review_request_make(tx, s, delivery_review_number(row), row->due_at);
        RequestHistory history;
        if (text_equal(request.recipient, row->recipient))
                return 0;
        int r = request_history_load(tx, &request, &history);
        if (r < 0)
                return r;
        request.epoch = history.next_epoch;
        r = outbox_drop(tx, row, arena_join(tx->arena, TEXT("it goes to "), request.recipient));
        if (r < 0)
                return r;
        if (history.has_reached_reviewer)
                return 1;
        r = outbox_enqueue(tx, s, NULL, &request);
        return r < 0 ? r : 1;
}

int review_request_again(Txn *tx, Subject *s, int64_t number)
{
        int r = subject_link_review(tx, s);
        if (r < 0)
                return r;
        Delivery request = review_request_make(tx, s, number, tx->now);
        RequestHistory history;
        r = request_history_load(tx, &request, &history);
        if (r < 0 || history.pending) /* A waiting request is worded when it leaves. */
                return r;
        request.epoch = history.next_epoch;
        return outbox_enqueue(tx, s, NULL, &request);
}

/* ---- unopened reviews -------------------------------------------------------------------------------------------- */

static int recent_reviews_without_case_load(Txn *tx, ReviewRow **ret)
{
        const WallTime since = wall_sub(tx->now, span_times(SPAN_DAY, REVIEW_RECENT_DAYS));
        return store_reviews_without_case(tx->store, since, RECENT_MAX, tx->arena, ret);
}

int reviews_of_person(Session *session, Text person, WallTime now, Arena *arena, ReviewItem **ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        Txn tx = txn_new(session, scratch, now);
        ReviewRow *rows;
        const int count = recent_reviews_without_case_load(&tx, &rows);
        int found = 0;
        *ret = arena_array(arena, ReviewItem, (size_t)MAX_OF(count, 0));
        for (int i = 0; i < count; i++) {
                const ResponseRow *row = &rows[i].response;
                const ArenaMark start = arena_mark(scratch);
                Subject s = { .memory = scratch, .response = arena_new_of(scratch, Response) };
                response_restore(&tx, row, scratch, s.response);
                const int r = subject_link_review(&tx, &s);
                if (r < 0)
                        return r;
                if (text_equal(review_request_make(&tx, &s, row->row, row->submitted_at).recipient, person))
                        (*ret)[found++] = (ReviewItem){ row->row, s.linked ? s.linked->number : 0, row->submitted_at };
                arena_rewind(scratch, start);
        }
        return count < 0 ? count : found;
}

/* Moves a request now, because the substitute's list may leave before the list that it is on. A list that is due may be
 * in flight, and is left to the outbox. */
static int pending_request_forward(Txn *tx, Subject *s, Delivery *row)
{
        Delivery list = *row;
        const int r = row->list > 0 ? store_delivery_load(tx->store, row->list, tx->arena, &list) : 0;
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        const bool is_waiting = list.state == DELIVERY_PENDING && !list.fell_over && wall_before(tx->now, list.next_at);
        if (!is_waiting)
                return r;
        return review_forward_if_reviewer_changed(tx, s, row);
}

static int review_pass_to_substitute(Txn *tx, int64_t number)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(4096);
        Subject s;
        RequestHistory history;
        int r = subject_of_review(tx, number, memory, &s, &(int64_t){ 0 });
        if (r < 0)
                return r;
        Delivery request = review_request_make(tx, &s, number, tx->now);
        r = request_history_load(tx, &request, &history);
        if (r < 0)
                return r;
        if (history.pending)
                return pending_request_forward(tx, &s, history.pending);
        if (history.has_reached_reviewer || !history.has_reached_absentee ||
            !outbox_private_channel(tx, request.recipient))
                return r;
        request.epoch = history.next_epoch;
        return outbox_enqueue(tx, &s, NULL, &request);
}

int reviews_cover(Txn *tx)
{
        ReviewRow *rows;
        const int count = recent_reviews_without_case_load(tx, &rows);
        if (count < 0)
                return count;
        for (int i = count - 1; i >= 0; i--) {
                const int r = review_pass_to_substitute(tx, rows[i].response.row);
                if (r < 0)
                        return r;
        }
        return 0;
}
