/* page_work.c - produces the data of "My work", and the link from one due work item to the next. */
#include "outbox/reviewer.h"
#include "page_parts.h"
#include "query/case_list.h"
#include "query/work_queue.h"
#include "text/grapheme.h"
#include "web/web.h"

enum {
        SECTION_ROWS = 50,
        SECTION_ROWS_MAX = 1000, /* The number of rows per section with ?all. */
        EXCERPT_CHARACTERS = 160,
        SEEN_BYTES_MAX = 1500 /* If the URL's list of skipped items is longer, no next item is offered. */
};

void page_facts_write(const PageView *p, const CaseSight *s)
{
        const Case *c = &s->outlook.c;
        JsonWriter *w = &p->q->json;
        json_field_text(w, "severity", s->values[WORDING_SEVERITY]);
        json_field_bool(w, "is_severe", c->severity >= SEVERITY_HIGH);
        if (c->measure.value.is_known && s->role != RECIPIENT_INFORM)
                json_field_text(w, "case_value", page_money_if_known(p, c->measure.value));
        if (c->attempts == 0 || c->state != CASE_OPEN)
                return;
        /* The last attempt used the phone number from before the correction. */
        const bool is_outdated = c->is_corrected && !wall_is_set(c->apart_until);
        json_key(w, "tried");
        json_object(w, J_INTEGER("count", c->attempts), J_TEXT("at", page_time(p, c->last_attempt_at)),
                    J_TEXT("result", is_outdated ? TEXT_NONE : c->last_attempt_result),
                    J_TEXT("channel", c->last_attempt_channel));
}

Text page_work_excerpt(const WorkItem *item, Arena *arena)
{
        return item->kind == WORK_REPLY ? grapheme_excerpt(arena, item->what, EXCERPT_CHARACTERS) : item->what;
}

/* Adds the case's unread note. Customer messages and call preferences are skipped, because the page shows them
 * separately. */
static int unread_note_write(const PageView *p, const Case *c, Arena *scratch)
{
        const CaseEvent *note;
        const int r = work_unread_note_load(session_store(p->session), c, scratch, &note);
        if (r < 0 || !note)
                return r;
        const bool is_customer_message = note->kind == EVENT_NOTE && case_event_is_customers(note);
        if (note->kind == EVENT_PREFER || is_customer_message)
                return r;
        if (case_event_is_nobodys(note)) {
                json_field_bool(&p->q->json, "declines_contact", true);
                return 0;
        }
        json_key(&p->q->json, "unread_note");
        json_object(&p->q->json, J_TEXT("by", event_kind_is_customers(note->kind) ? TEXT_NONE : page_name(p, note->by)),
                    J_TEXT("text", grapheme_excerpt(scratch, note->note, EXCERPT_CHARACTERS)));
        return 0;
}

void page_work_kind_and_due_write(const PageView *p, const WorkItem *item, const Case *c)
{
        const bool is_due_by_deadline =
                c->state == CASE_OPEN && !wall_is_set(c->agreed_at) && !page_case_lacks_deadline(p, c);
        const WallTime deadline = is_due_by_deadline ? c->window_ends_at : WALL_NONE;
        json_members(&p->q->json, J_WORD("kind", work_rules(item->kind)->name), J_TEXT("due", page_time(p, item->due)),
                     J_TEXT("due_by", page_deadline(p, item->due)), J_BOOL("is_overdue", item->is_overdue),
                     J_BOOL("is_later", item->section == WORK_LATER), J_BOOL("is_planned", item->event > 0),
                     J_TEXT("deadline", page_deadline(p, deadline)),
                     J_BOOL("is_deadline", item->due.us == c->window_ends_at.us),
                     J_BOOL("misses_deadline", is_due_by_deadline && wall_before(deadline, item->due)),
                     J_TEXT("resolve_by", page_deadline(p, c->state == CASE_CONTACTED ? c->resolve_by : WALL_NONE)));
        json_field_open(&p->q->json, "call", '{');
        page_call_due_write(p, c);
        json_close(&p->q->json, '}');
}

void page_other_work_write(const PageView *p, const WorkRow *row, const Case *c, bool has_words)
{
        JsonWriter *w = &p->q->json;
        json_field_open(w, "other_work", '[');
        for (size_t i = 1; i < row->count; i++) {
                const WorkItem *item = row->items[i];
                const bool shows_text = has_words || item->kind == WORK_COMMITMENT;
                const bool is_other_person = !text_equal(item->who, row->items[0]->who);
                json_open(w, '{');
                page_work_kind_and_due_write(p, item, c);
                json_members(w, J_TEXT("what", shows_text ? page_work_excerpt(item, p->q->arena) : TEXT_NONE),
                             J_TEXT("who", is_other_person ? page_name(p, item->who) : TEXT_NONE));
                json_close(w, '}');
        }
        json_close(w, ']');
}

/* Writes one case's row. The comment and the attempts are included only for the case's owner, or for a help request
 * or customer message, because the assignee of another task may be a former owner. */
static int row_write(const PageView *p, const WorkRow *row)
{
        const WorkItem *item = row->items[0];
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        JsonWriter *w = &p->q->json;
        CaseSight s;
        int r = query_case(p->session, item->case_number, p->reader->id, p->now, scratch, &s);
        if (r < 0)
                return r;
        const Case *c = &s.outlook.c;
        json_open(w, '{');
        json_members(w, J_INTEGER("number", c->number), J_TEXT("token", page_token(p, c, c->sequence)),
                     J_TEXT("customer", c->unit.data ? c->unit : s.values[WORDING_CUSTOMER_FIRST]),
                     J_TEXT("account", s.values[WORDING_ACCOUNT]), J_TEXT("score", s.values[WORDING_SCORE]),
                     J_INTEGER("account_key", page_account_link_key(p, c, s.values[WORDING_ACCOUNT], scratch)));
        page_work_kind_and_due_write(p, item, c);
        json_members(w, J_TEXT("what", page_work_excerpt(item, scratch)),
                     J_TEXT("who", text_equal(item->who, p->reader->id) ? TEXT_NONE : page_name(p, item->who)));
        page_other_work_write(p, row, c, true);
        if (s.role == RECIPIENT_OWNER || item->kind == WORK_HELP || item->kind == WORK_REPLY) {
                json_field_text(w, "comment", grapheme_excerpt(scratch, s.comment, EXCERPT_CHARACTERS));
                json_field_text(w, "attempt",
                                c->state == CASE_OPEN ? wording_attempt(scratch, &p->eyes, p->now, c) : TEXT_NONE);
                page_facts_write(p, &s);
        }
        if (s.role == RECIPIENT_OWNER)
                r = unread_note_write(p, c, scratch);
        else
                json_field_text(w, "task_of", page_name(p, c->owner));
        if (r >= 0 && (s.role == RECIPIENT_OWNER || item->kind == WORK_REPLY))
                r = page_call_preference_write(p, c, scratch);
        json_close(w, '}');
        return r;
}

/* ---- the next item ----------------------------------------------------------------------------------------------- */

static bool item_is_due(const WorkItem *item)
{
        return item->section == WORK_NOW || item->section == WORK_OUTCOME;
}

static Text item_key(const WorkItem *item, Arena *arena)
{
        return arena_textf(arena, "%lld.%d.%d", (long long)item->case_number, (int)item->kind, (int)item->event);
}

static bool dash_separated_keys_contain(Text keys, Text key)
{
        for (Text each; text_split(&keys, '-', &each);)
                if (text_equal(each, key))
                        return true;
        return false;
}

/* Writes the user's next due case other than `current`. The URL parameter "seen" lists the due items that the user
 * has already been led to. Without that list, a skipped case would be offered again after every other case. */
static int due_count_and_next_case_write(const PageView *p, const WorkRows *all, bool is_partial, int64_t current)
{
        Arena *arena = p->q->arena;
        const Text before = web_parameter(arena, p->query, "seen");
        const WorkRow *next = NULL;
        Buffer seen = buffer_in(arena);
        bool is_unfinished = false;
        for (size_t i = 0; i < all->count; i++) {
                const WorkRow *row = &all->rows[i];
                const WorkItem *item = row->items[0];
                if (!item_is_due(item))
                        continue;
                const Text key = item_key(item, arena);
                const bool is_here = item->case_number == current;
                const bool is_seen =
                        before.data ? dash_separated_keys_contain(before, key) : is_here && item->section == WORK_NOW;
                is_unfinished |= is_here;
                if (!next && !is_here && !is_seen)
                        next = row;
                if (is_seen || row == next)
                        buffer_putf(&seen, "%s" TEXT_F, seen.len > 0 ? "-" : "", TEXT_ARG(key));
        }
        json_members(&p->q->json, J_INTEGER("due_count", all->counts[WORK_NOW] + all->counts[WORK_OUTCOME]),
                     J_BOOL("is_partial", is_partial), J_BOOL("is_unfinished", is_unfinished),
                     J_BOOL("is_last", is_unfinished && !next), J_TEXT("seen", buffer_text(&seen)));
        if (!next || seen.len > SEEN_BYTES_MAX)
                return 0;
        json_key(&p->q->json, "next");
        return row_write(p, next);
}

int page_next_write(const PageView *p, int64_t current)
{
        WorkQueue *queue = NULL;
        const int r = work_queue_build_first_items(p->session, p->reader->id, p->now, p->q->arena, &queue);
        if (r < 0)
                return r;
        const WorkRows rows = work_rows_group(queue, p->q->arena);
        return due_count_and_next_case_write(p, &rows, queue->is_partial, current);
}

/* ---- the page ---------------------------------------------------------------------------------------------------- */

static int review_write(const PageView *p, const ReviewItem *review)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        CaseSight s;
        const int r = query_review(p->session, review->number, p->reader, p->now, scratch, &s);
        if (r < 0)
                return r;
        json_object(&p->q->json, J_INTEGER("review", review->number), J_TEXT("comment", s.comment),
                    J_TEXT("customer", s.values[WORDING_CUSTOMER_FIRST]), J_TEXT("account", s.values[WORDING_ACCOUNT]),
                    J_TEXT("phone", s.values[WORDING_PHONE]), J_TEXT("email", s.values[WORDING_EMAIL]),
                    J_TEXT("answer", s.values[WORDING_ANSWER]), J_TEXT("linked", s.values[WORDING_LINKED]),
                    J_TEXT("submitted", page_time(p, review->submitted_at)));
        return 0;
}

/* Writes one section of the work queue, whose rows begin at index `first`. The section "Later" also lists the
 * responses that wait for review. */
static int section_write(const PageView *p, const WorkRows *all, WorkSection section, size_t first)
{
        JsonWriter *w = &p->q->json;
        ReviewItem *reviews = NULL;
        int r = section == WORK_LATER ? reviews_of_person(p->session, p->reader->id, p->now, p->q->arena, &reviews) : 0;
        const size_t count = all->counts[section], total = count + (size_t)MAX_OF(r, 0);
        if (r < 0 || total == 0)
                return r;
        const bool shows_all = web_parameter(p->q->arena, p->query, "all").data != NULL;
        const size_t shown = MIN_OF(total, (size_t)(shows_all ? SECTION_ROWS_MAX : SECTION_ROWS));
        json_open(w, '{');
        json_members(w, J_WORD("section", work_section_text(section)), J_INTEGER("total", total),
                     J_INTEGER("n", total - shown), J_BOOL("shows_all", shows_all));
        json_field_open(w, "items", '[');
        for (size_t i = 0; i < MIN_OF(count, shown); i++) {
                r = row_write(p, &all->rows[first + i]);
                if (r < 0)
                        return r;
        }
        json_close(w, ']');
        json_field_open(w, "reviews", '[');
        for (size_t i = count; i < shown; i++) {
                r = review_write(p, &reviews[i - count]);
                if (r < 0)
                        return r;
        }
        json_close(w, ']');
        json_close(w, '}');
        return 0;
}

/* Adds the team's overdue counts, because a manager's own queue may be empty while their team is behind. */
static int team_overdue_counts_write(const PageView *p)
{
        const CaseQuery query = {
                p->principal, p->config, { .state = STATE_FILTER_OPEN, .now = p->now }, SCOPE_FILTER_TEAM
        };
        const CaseFilter filter = case_list_filter(&query, p->q->arena);
        OwnerLoad *loads = NULL, all = { 0 };
        const int count = store_owner_loads(session_store(p->session), &filter, p->q->arena, &loads);
        for (int i = 0; i < count; i++) {
                all.overdue += loads[i].overdue;
                all.unresolved += loads[i].unresolved;
        }
        json_members(&p->q->json, J_INTEGER("team_overdue", all.overdue), J_INTEGER("team_unresolved", all.unresolved));
        return MIN_OF(count, 0);
}

int own_page(const PageView *p)
{
        JsonWriter *w = &p->q->json;
        WorkQueue *queue = NULL;
        Text reader = p->reader->id;
        int r = work_queues(p->session, (TextList){ &reader, 1 }, p->now, p->q->arena, &queue);
        if (r < 0)
                return r;
        const WorkRows rows = work_rows_group(queue, p->q->arena);
        json_open(w, '{');
        json_key(w, "absences");
        absences_write(p->q, p->session, p->reader->id, p->eyes.language, p->now);
        r = due_count_and_next_case_write(p, &rows, queue->is_partial, 0);
        if (r < 0)
                return r;
        r = page_own_open_improvements_write(p);
        if (r < 0)
                return r;
        if (principal_has_team(&p->principal)) {
                r = team_overdue_counts_write(p);
                if (r < 0)
                        return r;
        }
        json_field_open(w, "sections", '[');
        size_t first = 0;
        for (WorkSection section = 0; section < WORK_SECTION_MAX; section++) {
                r = section_write(p, &rows, section, first);
                if (r < 0)
                        return r;
                first += rows.counts[section];
        }
        json_close(w, ']');
        json_close(w, '}');
        return r;
}
