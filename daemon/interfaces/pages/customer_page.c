/* customer_page.c - serves the page that messages to the customer link to. There the customer can send a message,
 * request a time for the call, answer "Is it resolved?", and stop or resume the messages. customer_view.c produces
 * the page's data. */
#include <errno.h>

#include "base/clock.h"
#include "calendar/future_time.h"
#include "customer_view.h"
#include "outbox/customer.h"
#include "outbox/customer_link.h"
#include "outbox/customer_zone.h"
#include "query/links.h"
#include "templates.h"
#include "visit.h"

enum {
        REPEAT_MINUTES = 10 /* An identical message within this time counts as a double click. */
};

typedef struct CustomerVisit {
        Visit *v;
        Text address_hash;
        bool is_past_expiry;
        unsigned status;   /* The HTTP status for a refused form. */
        const char *error; /* The reason for the refusal, as a PHRASE, or NULL. */
        /* The remaining members are set when the case is loaded. */
        bool is_valid; /* The case exists, and its customer still has the link's address. */
        AddressState address_state;
        Case c;
        WallTime due;    /* The posted time for the call; unset if it is missing or invalid. */
        Text view;       /* The output of customer_view_write(). */
        int32_t follows; /* The sequence number of the conversation's last event before the posted message. */
} CustomerVisit;

static void case_load_start(CustomerVisit *x);

/* ---- responses -------------------------------------------------------------------------------------------------- */

static bool mail_to_customer_is_blocked(const CustomerVisit *x)
{
        return !address_is_usable(x->address_state);
}

/* A link outlasts its expiry while the customer still waits for something, because they may get no newer one. */
static bool link_opens_page(const CustomerVisit *x)
{
        if (!x->is_valid)
                return false;
        if (!x->is_past_expiry || x->c.state != CASE_CLOSED)
                return true;
        return follow_up_last(x->c.follow_ups, FOLLOW_UP_COMMITMENT) ||
               follow_up_last(x->c.follow_ups, FOLLOW_UP_REPLY);
}

static void notice_respond(const CustomerVisit *x, unsigned status, const char *notice)
{
        Buffer b = buffer_in(x->v->request->arena);
        JsonWriter w = json_writer(&b);
        json_object(&w, J_WORD("notice", notice), J_TEXT("privacy_url", x->v->config->customers.privacy_url),
                    J_BOOL("has_page", link_opens_page(x)),
                    J_BOOL("can_resume", status == 410 && mail_to_customer_is_blocked(x)),
                    J_BOOL("can_unsubscribe", status == 410 && x->address_state != ADDRESS_UNSUBSCRIBED));
        visit_respond_public(x->v, status, PAGE_CUSTOMER_HTML, buffer_text(&b));
}

/* Responds with the customer's page. After an error, the typed text is shown again in the form that was posted, or
 * in the message form if that form is no longer offered. */
static void page_respond(const CustomerVisit *x)
{
        Visit *v = x->v;
        const bool is_answer = web_field(v->request, "resolved").data && case_takes_customer_view(&x->c);
        Buffer b = buffer_in(v->request->arena);
        JsonWriter w = json_writer(&b);
        const char *posted_form = NULL;
        if (x->error)
                posted_form = is_answer ? "answer" : "message";
        json_object(&w, J_RAW("view", x->view), J_WORD("error", x->error ? phrase(v->language, x->error) : NULL),
                    J_WORD("posted", posted_form), J_TEXT("comment", web_field(v->request, "comment")),
                    J_TEXT("when", web_field(v->request, "when")),
                    J_BOOL("is_saved", !x->error && visit_parameter(v, "saved").data),
                    J_BOOL("can_resume", mail_to_customer_is_blocked(x)),
                    J_BOOL("can_unsubscribe", x->address_state != ADDRESS_UNSUBSCRIBED),
                    J_TEXT("privacy_url", v->config->customers.privacy_url));
        visit_respond_public(v, x->error ? x->status : 200, PAGE_CUSTOMER_HTML, buffer_text(&b));
}

/* ---- forms ------------------------------------------------------------------------------------------------------ */

#define CHANGED PHRASE("Your request has been updated since you opened this page, so nothing was sent.")

static void form_refuse(CustomerVisit *x, unsigned status, const char *error)
{
        x->status = status;
        x->error = error;
        case_load_start(x);
}

static void on_recorded(void *userdata, Act *act)
{
        CustomerVisit *x = userdata;
        const bool was_rejected = act->kind == EVENT_REJECT && act->after.state == CASE_OPEN && act->note.len == 0;
        if (act->is_done || was_rejected)
                visit_redirect(x->v, TEXT("?saved"));
        else if (act->is_put_off)
                form_refuse(x, 503, PHRASE("Please try again in a minute."));
        else if (act->invalid && strcmp(act->invalid, "due") == 0)
                form_refuse(x, 422, PHRASE("Please choose a time in the next three months."));
        else if (act->invalid)
                form_refuse(x, 429,
                            PHRASE("This message was not sent. We've received your earlier messages and will be in "
                                   "touch."));
        else
                form_refuse(x, 409, CHANGED);
}

static Text comment_read_without_link_tokens(const Visit *v)
{
        return customer_link_tokens_remove(form_lines(v, "comment"), v->request->arena);
}

/* Submits the customer's action to the writer. `key` is its idempotency key, so that a double click records one
 * action. */
static void customer_action_submit(CustomerVisit *x, EventKind kind, WallTime due, Text key)
{
        Visit *v = x->v;
        v->q.act = (Act){ .kind = kind,
                          .case_number = x->c.number,
                          .case_id = x->c.id,
                          .key = key,
                          .note = comment_read_without_link_tokens(v),
                          .due = due,
                          .done = on_recorded,
                          .userdata = x };
        act_by_customer(&v->q.act);
        committer_act(v->backend->committer, &v->q.act);
}

static void resolved_answer_handle(CustomerVisit *x, Text resolved)
{
        int64_t closed_us = 0;
        const bool names_closing = text_integer(web_field(x->v->request, "closed"), &closed_us);
        const Text key = arena_textf(x->v->request->arena, "customer %lld %lld " TEXT_F, (long long)x->c.number,
                                     (long long)closed_us, TEXT_ARG(resolved));
        if (!text_is(resolved, "yes") && !text_is(resolved, "no"))
                form_refuse(x, 422, PHRASE("Please answer yes or no."));
        else if (names_closing && x->c.state == CASE_CLOSED && closed_us != x->c.closed_at.us)
                form_refuse(x, 409, CHANGED);
        else
                customer_action_submit(x, text_is(resolved, "yes") ? EVENT_CONFIRM : EVENT_REJECT, WALL_NONE,
                                       names_closing ? key : TEXT_NONE);
}

static void message_form_handle(CustomerVisit *x)
{
        const Text comment = comment_read_without_link_tokens(x->v);
        const WallTime due = x->due;
        const bool has_time = text_trim(web_field(x->v->request, "when")).len > 0;
        const EventKind kind = customer_view_accepts_call_time(&x->c, clock_wall()) ? EVENT_PREFER : EVENT_NOTE;
        const Text key = arena_textf(x->v->request->arena, "customer %lld message %d %lld %08x", (long long)x->c.number,
                                     (int)x->follows, (long long)due.us, (uint32_t)text_hash(comment));
        if (has_time && kind != EVENT_PREFER)
                form_refuse(x, 409, CHANGED);
        else if (has_time && !wall_is_set(due))
                form_refuse(x, 422, PHRASE("Please choose a time in the next three months."));
        else if (!has_time && comment.len == 0)
                form_refuse(x, 422,
                            kind == EVENT_PREFER ? PHRASE("Please tell us when to call.")
                                                 : PHRASE("Please enter a message."));
        else
                customer_action_submit(x, kind, due, key);
}

static void posted_form_handle(CustomerVisit *x)
{
        const Text resolved = web_field(x->v->request, "resolved");
        if (comment_read_without_link_tokens(x->v).len > REQUEST_TEXT_BYTES_MAX)
                form_refuse(x, 422, PHRASE("Please shorten your message."));
        else if (resolved.data)
                resolved_answer_handle(x, resolved);
        else
                message_form_handle(x);
}

static void messages_resume(Request *q, Session *session, WallTime now)
{
        const CustomerVisit *x = q->userdata;
        (void)store_answered(q, session,
                             customer_resubscribe(session, x->address_hash, x->is_valid ? x->c.number : 0, now));
}

static void on_resumed(Request *q)
{
        notice_respond(q->userdata, q->error ? 503 : 200, q->error ? "busy" : "resumed");
}

static void address_unsubscribe(Request *q, Session *session, WallTime now)
{
        const CustomerVisit *x = q->userdata;
        const int64_t number = case_is_forgotten(&x->c) ? 0 : x->c.number;
        (void)store_answered(q, session, customer_unsubscribe(session, x->address_hash, number, now));
}

/* Responds directly, because RFC 8058 forbids a redirect after a one-click unsubscription. */
static void on_unsubscribed(Request *q)
{
        notice_respond(q->userdata, q->error ? 503 : 200, q->error ? "busy" : "unsubscribed");
}

/* ---- the request ------------------------------------------------------------------------------------------------ */

/* Returns the sequence number of the conversation's last event, or 0. A recently stored copy of the posted message
 * is skipped, so that a double click gets the same number, and so the same idempotency key. */
static int32_t last_event_sequence_ignoring_repeat(const CustomerVisit *x, const Conversation *all, WallTime now)
{
        const Text comment = comment_read_without_link_tokens(x->v);
        for (size_t i = all->count; i-- > 0;) {
                const ConversationEntry *e = &all->entries[i];
                const bool is_same = e->kind == CONVERSATION_RECEIVED && text_equal(e->text, comment) &&
                                     e->event->due_at.us == x->due.us &&
                                     wall_since(now, e->at).us < REPEAT_MINUTES * SPAN_MINUTE.us;
                if (e->event && !is_same)
                        return e->sequence;
        }
        return 0;
}

static int view_load(CustomerVisit *x, const Txn *tx, const Subject *s)
{
        const Text when = text_trim(web_field(x->v->request, "when"));
        Conversation all;
        Buffer b = buffer_in(x->v->request->arena);
        JsonWriter w = json_writer(&b);
        const int r = conversation_load(tx, s, &all);
        if (r < 0)
                return r;
        const Reader reader = { customer_zone(tx, s, &all.history, tx->arena), x->v->language };
        customer_view_write(tx, s, &all, &reader, &w);
        x->view = buffer_text(&b);
        const TimeContext context = { reader.zone, tx->now };
        FutureTime t;
        if (when.len > 0)
                x->due = future_time_read(when, &context, tx->arena, &t) || t.is_day ? WALL_NONE : t.at;
        x->follows = last_event_sequence_ignoring_repeat(x, &all, tx->now);
        return 0;
}

static void case_and_view_load(Request *q, Session *session, WallTime now)
{
        CustomerVisit *x = q->userdata;
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Txn tx = txn_new(session, scratch, now);
        Subject s;
        int r = customer_address_state_by_hash(&tx, x->address_hash, &x->address_state);
        x->is_valid = false;
        if (r >= 0)
                r = link_resolve_case(tx.store, &x->v->link, scratch);
        if (r >= 0)
                r = subject_load(&tx, x->v->link.case_number, true, &s);
        if (r >= 0) {
                x->c = case_copy(q->arena, &s.c);
                x->is_valid = !case_is_forgotten(&s.c) && customer_address_has_hash(&tx, &s, x->address_hash);
                x->v->language = customer_language(tx.config, s.response);
                r = x->is_valid ? view_load(x, &tx, &s) : 0;
                subject_done(&s);
        }
        (void)store_answered(q, session, r == -ESTALE || r == -ENOENT ? 0 : r);
}

/* Handles the request once the case is loaded. Even an expired link can unsubscribe and resume, because a customer
 * who has unsubscribed receives no newer link. */
static void customer_request_dispatch(Request *q)
{
        CustomerVisit *x = q->userdata;
        Visit *v = x->v;
        const bool is_post = v->request->is_post;
        const bool unsubscribes =
                (visit_parameter(v, "unsubscribe").data || web_field(v->request, "List-Unsubscribe").data) &&
                !web_field(v->request, "resolved").data;
        if (q->error) {
                notice_respond(x, 503, "busy");
        } else if (is_post && (unsubscribes || visit_parameter(v, "resume").data)) {
                request_init(q, v->backend, v->request->arena, unsubscribes ? on_unsubscribed : on_resumed, x);
                request_update(q, unsubscribes ? address_unsubscribe : messages_resume);
        } else if (unsubscribes) {
                notice_respond(x, 200, x->address_state == ADDRESS_UNSUBSCRIBED ? "unsubscribed" : "unsubscribe");
        } else if (!link_opens_page(x)) {
                notice_respond(x, 410, "invalid");
        } else if (is_post && !x->error) {
                posted_form_handle(x);
        } else {
                page_respond(x);
        }
}

static void case_load_start(CustomerVisit *x)
{
        request_init(&x->v->q, x->v->backend, x->v->request->arena, customer_request_dispatch, x);
        request_query(&x->v->q, case_and_view_load);
}

void customer_page_serve(Visit *v)
{
        Arena *arena = v->request->arena;
        const LinkState state = link_read(&v->config->web, v->request->path, clock_wall(), arena, &v->link);
        CustomerVisit *x = arena_new_of(arena, CustomerVisit);
        *x = (CustomerVisit){ v, link_address_hash(&v->link), state == LINK_EXPIRED };
        if (state == LINK_BAD || !x->address_hash.data) {
                notice_respond(x, 404, "invalid");
                return;
        }
        v->is_verified = true;
        case_load_start(x);
}
