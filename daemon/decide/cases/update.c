/* update.c - the same answer comes several times: page by page, with its comment later, corrected.
 *
 *     first unhappy record --> waits --complete, or settled--> in a case --edits are over--> only repeats
 *                              |   ^                           |   ^
 *                              `---' nobody knows of it        `---' the case follows
 *
 * One row holds all that its records have said, and is judged as a whole. While it waits, it is committed with its
 * offset like any other, and has no case. */
#include <errno.h>

#include "cases/actions.h"
#include "cases/age.h"
#include "cases/edit.h"
#include "cases/events.h"
#include "cases/open.h"
#include "cases/owners.h"
#include "cases/reused_id.h"
#include "cases/update.h"
#include "classify/classify.h"
#include "classify/growing.h"
#include "cluster/cluster.h"
#include "outbox/sync.h"
#include "rules/response_age.h"
#include "store/audit.h"
#include "store/id.h"
#include "store/responses.h"
#include "txn/scheduler.h"

/* After an outage the rest of an answer may stand in Kafka: so long is left to read it. */
#define CATCHING_UP SPAN_MINUTE

/* The trail of a waiting response that is older than max_age only because it was read late. */
#define TRAIL_READ_LATE "{\"read_late\":true}"

#define BIT(field) (UINT64_C(1) << (field))
static const uint64_t FIELDS_SAID = BIT(FIELD_NPS) | BIT(FIELD_CSAT) | BIT(FIELD_CES) | BIT(FIELD_COMMENT);
/* What the owner is told of when it changes: a new page number is not. */
static const uint64_t FIELDS_TOLD = FIELDS_SAID | BIT(FIELD_CONTACT_ME) | BIT(FIELD_PHONE) | BIT(FIELD_EMAIL);

/* The next record about it may be read by any instance. */
static void growing_note(const Txn *tx, const Source *source, Text id, WallTime from, Span lasts)
{
        if (!id.data || lasts.us == 0)
                return;
        const uint32_t mark = growing_mark(source, id);
        growing_mark_add(tx->writer->growing, mark, wall_add(from, lasts));
        cluster_publish(tx->writer->cluster,
                        &(ClusterEvent){ CLUSTER_UPDATABLE, { mark, wall_add(from, lasts).us / SPAN_DAY.us } });
}

/* ---- while it waits --------------------------------------------------------------------------------------------- */

/* By our clock, not the record's: what is read late is read together with what follows it. */
static void wait_on(Txn *tx, const Source *source, ResponseRow *row)
{
        WallTime until =
                wall_earlier(wall_add(tx->now, source->settle), wall_add(row->recorded_at, source->settle_at_most));
        row->settles_at = wall_later(row->settles_at, until);
        scheduler_hint(tx->writer->scheduler, JOB_SETTLE, row->settles_at);
}

/* It becomes the newest. Under another mapping its new record may have been stored as another answer: then it keeps
 * the place that it had. */
static int row_replace(Txn *tx, ResponseRow *row, Place had)
{
        const Source *source = config_source(tx->config, row->source);
        if (source)
                growing_note(tx, source, reused_id_given(row->id), tx->now, source_editable_for(source));
        int r = store_response_remove(tx->store, row->row);
        row->row = 0;
        if (r >= 0)
                r = store_response_add(tx->store, row);
        if (r == 0) {
                row->place = had;
                r = store_response_add(tx->store, row);
        }
        return MIN_OF(r, 0);
}

/* NULL: it asks for no call. One that did, and that today's rules cannot read, gets the mildest. */
static const Rule *rule_find(Txn *tx, Response *r, const ResponseRow *row, Verdict *ret)
{
        const RuleSet *rules = &tx->config->rules;
        rules_judge(rules, r, tx->arena, ret);
        if (ret->kind != VERDICT_UNJUDGEABLE || row->is_withdrawn)
                return ret->kind == VERDICT_CALL ? ret->rule : NULL;
        for (const Rule *rule = rules->rules; rule < rules->rules + rules->count; rule++)
                if (rule->then == THEN_CALL && (!ret->rule || rule->severity < ret->rule->severity))
                        ret->rule = rule;
        return ret->rule;
}

/* From here on it is an answer like any other; of one that has turned satisfied only a mark stays. memory: of the row. */
static int row_settle(Txn *tx, ResponseRow *row, Arena *memory)
{
        Verdict verdict;
        Response *r = arena_new_of(memory, Response);
        response_restore(tx, row, memory, r);
        if (!config_source(tx->config, row->source)) { /* a reload has taken it away */
                Source *gone = arena_new_of(memory, Source);
                *gone = (Source){
                        .name = row->source, .zone = &ZONE_UTC, .max_age = SPAN_DAY, .anonymous = ANONYMOUS_CASE
                };
                r->source = gone;
        }
        CaseRequest request = { .origin = ORIGIN_SURVEY, .memory = memory, .response = r, .waited = row };
        request.rule = rule_find(tx, r, row, &verdict);
        int error = store_response_remove(tx->store, row->row);
        if (error >= 0 && !request.rule)
                error = store_discarded_add(tx->store,
                                            id_mark(session_reply_key(tx->session), row->source, row->id, tx->arena),
                                            row->place.record_time);
        if (error < 0 || !request.rule)
                return error;
        request.rules_trail = rules_trail_json(&tx->config->rules, &verdict, r, tx->arena, tx->arena);
        request.is_too_old = response_is_too_old_to_replay(r->source, r->submitted, row->recorded_at) &&
                             !text_is(row->trail, TRAIL_READ_LATE);
        growing_note(tx, r->source, reused_id_given(r->id), row->recorded_at, source_editable_for(r->source));
        row->row = 0;
        row->settles_at = WALL_NONE;
        row->is_withdrawn = false;
        CaseResult result;
        error = case_on_request(tx, &request, &result);
        if (error >= 0 && result.kind == CASE_RESULT_OPENED) {
                Settled *settled = arena_new_of(tx->batch->arena, Settled);
                *settled = (Settled){ tx->batch->result.figures.settled, request.rule };
                tx->batch->result.figures.settled = settled;
        }
        return error;
}

int response_settle_next(Txn *tx)
{
        ResponseRow row;
        CLEANUP(arena_freep) Arena *memory = arena_new(8192);
        int r = store_response_waiting(tx->store, memory, &row);
        if (r < 0 || wall_before(tx->now, row.settles_at))
                return r == -ENOENT ? 0 : MIN_OF(r, 0);
        const bool is_late = wall_since(tx->now, row.settles_at).us > CATCHING_UP.us;
        if (is_late)
                row.settles_at = wall_add(tx->now, CATCHING_UP);
        r = is_late ? row_replace(tx, &row, row.place) : row_settle(tx, &row, memory);
        return r < 0 ? r : 1;
}

/* ---- in a case -------------------------------------------------------------------------------------------------- */

typedef struct Growth {
        ResponseRow row;  /* as it is now */
        uint64_t fields;  /* that have changed */
        const Rule *rule; /* NULL: it asks for no call */
        bool has_turned;  /* from asking for one to not, or back */
        bool declines;    /* they have just said that they want none */
        WallTime edited_at;
        bool is_too_old; /* the edit */
        bool is_resent;  /* as in ResponseVersion */
        const Source *source;
} Growth;

/* Unless `updates` is written, the source may just be repeating its records, so no edit makes a case less urgent. */
static bool may_relieve_case(const Growth *g)
{
        return g->source->updates.us > 0;
}

/* Down only while it is the one answer of a customer who waits. */
static Severity severity_after(const Case *c, const Growth *g)
{
        if (!g->rule)
                return c->severity;
        const bool may_fall = may_relieve_case(g) && c->state == CASE_OPEN && c->responses == 1;
        return may_fall ? g->rule->severity : MAX_OF(g->rule->severity, c->severity);
}

/* Returns whether the edit can matter to the case's owner. */
static bool is_news(const Case *c, const Growth *g)
{
        /* The case may have been closed only because of the version in between. */
        if (g->is_resent)
                return g->rule && g->has_turned && c->state == CASE_CLOSED && !wall_is_set(c->contacted_at);
        const uint64_t told = g->source->updates.us > 0 ? FIELDS_TOLD : edit_said_fields(g->source);
        return (g->fields & told) || g->has_turned || severity_after(c, g) != c->severity;
}

/* The customer has just changed what they say, so the response is no longer too old. */
static bool is_woken(const Case *c, const Growth *g)
{
        return c->state == CASE_OPEN && c->mode == MODE_TOO_OLD && g->rule && (g->fields & FIELDS_SAID) && !g->is_too_old;
}

/* 1: the event restarts the escalation, whose alert says what has changed. */
static int escalation_follow(Txn *tx, Subject *s, const Growth *g, CaseEvent *event)
{
        const bool wakes = is_woken(&s->c, g);
        if (g->rule && (wakes || (event->severity > s->c.severity && s->c.mode != MODE_TOO_OLD)))
                policy_tighten(s, g->rule, event);
        if (wakes) {
                event->mode = MODE_LIVE;
                const int r = event_restart_escalation(tx, s, s->scene.owner, g->edited_at, event);
                return r < 0 ? r : 1;
        }
        if (!event->changes_policy || s->c.state != CASE_OPEN)
                return 0;
        event->mode = s->c.mode;
        int r = escalation_replan(tx, s, g->edited_at, event);
        return r < 0 ? r : 1;
}

/* Returns the time from which a case that an edit reopens counts its deadline. If the customer withdrew and is back before
 * the first deadline, that deadline resumes: a connector that repeats old versions must not postpone it. A stricter
 * policy may still give an earlier one. */
static WallTime reopening_time(const Txn *tx, const Subject *s)
{
        const Case *c = &s->c;
        const bool is_withdrawn_uncontacted = text_is(c->outcome, outcome_text(OUTCOME_WITHDRAWN)) && !wall_is_set(c->contacted_at);
        if (!is_withdrawn_uncontacted || !wall_before(tx->now, c->window_ends_at))
                return tx->now;
        return wall_before(ladder_deadline(&s->scene, tx->now), c->window_ends_at) ? tx->now : c->submitted_at;
}

static int case_follow(Txn *tx, Subject *s, const Growth *g)
{
        CaseOutcome outcome;
        CaseEvent event = {
                .kind = EVENT_CHANGED,
                .engine = CASE_ENGINE,
                .at = tx->now,
                .by = TEXT(AUTHOR_SURVEY),
                .response_id = g->row.id,
                .source = g->row.source,
                .submitted_at = g->row.submitted_at,
                .rule = g->rule ? g->rule->name : TEXT_NONE,
                .severity = is_news(&s->c, g) ? severity_after(&s->c, g) : s->c.severity,
        };
        if (!is_news(&s->c, g)) {
                if (g->fields & (BIT(FIELD_ACCOUNT) | BIT(tx->config->reports.value))) /* for the reports; nobody is notified */
                        return case_apply(tx, s, &event, &outcome);
                const int queued = tx->config->sync_channel_count > 0 ? sync_resend(tx, &s->c, NULL) : 0;
                return MIN_OF(queued, 0); /* systems get every field */
        }
        const int restarts = escalation_follow(tx, s, g, &event);
        if (restarts != 0)
                return restarts < 0 ? restarts : case_apply(tx, s, &event, &outcome);
        bool is_open = s->c.state == CASE_OPEN, is_worse = event.severity > s->c.severity;
        bool another_stands = s->response && !text_equal(s->response->id, g->row.id);
        const FollowUp *appointment = follow_up_appointment(s->c.follow_ups, tx->now);
        const bool withdraws = may_relieve_case(g) && g->has_turned && !another_stands && !appointment;
        bool ends = is_open && !g->rule && (g->declines || withdraws);
        bool goes_on = !is_open && g->rule && (is_worse || (g->has_turned && !wall_is_set(s->c.contacted_at)));
        bool is_told = !ends && !goes_on && (g->has_turned || !another_stands);
        if (appointment && is_told && g->has_turned) {
                subject_say(s, PHRASE("Appointment %when%."), TEXT_NONE, TEXT_NONE);
                s->when = appointment->due_at;
        }
        if (another_stands)
                subject_say(s, PHRASE("The customer changed another response, which no longer needs a call. This one still does."),
                            TEXT_NONE, TEXT_NONE);
        if (g->declines)
                subject_say(s, PHRASE("The customer no longer wants a call."), TEXT_NONE, TEXT_NONE);
        int r = goes_on ? cooldown_find_contact(tx, s->c.customer, s->response, g->rule->severity, &event.reached_in) : 0;
        bool is_spared = event.reached_in != 0;
        if (r >= 0 && s->c.mode == MODE_LIVE && (is_told || is_spared))
                r = case_postscript(tx, s, is_spared ? MESSAGE_NO_SECOND_CALL : MESSAGE_CHANGED, is_worse,
                                    &event.tells);
        if (r >= 0)
                r = case_apply(tx, s, &event, &outcome);
        if (r >= 0 && goes_on && !is_spared)
                return case_reopen(tx, s, event.by, reopening_time(tx, s));
        CaseEvent close = { .by = event.by, .outcome = g->declines ? OUTCOME_DECLINED : OUTCOME_WITHDRAWN };
        return r >= 0 && ends ? case_close(tx, s, &close, MESSAGE_CHANGED) : r;
}

/* ---- a record --------------------------------------------------------------------------------------------------- */

static int row_change(Txn *tx, Growth *g, Response *all, const KeptResponse *kept)
{
        const Response *later = kept->response;
        Verdict verdict;
        Subject s;
        ResponseRow *row = &g->row;
        const Place had = row->place;
        const Value *wish = response_value(all, FIELD_CONTACT_ME);
        g->rule = rule_find(tx, all, row, &verdict);
        g->has_turned = row->is_withdrawn != !g->rule;
        g->declines = !g->rule && (g->fields & BIT(FIELD_CONTACT_ME)) && wish->type == VALUE_FLAG && !wish->flag;
        g->edited_at = response_edit_time(wall_later(row->submitted_at, row->changed_at), later->submitted,
                                          wall_earlier(later->place.record_time, tx->now), all->source->edit_period);
        row->is_withdrawn = !g->rule;
        row->fields = response_to_row(tx, all).fields;
        row->place = later->place;
        row->place.topic = later->source->topic;
        row->changes++;
        if (later->submitted_note == SUBMITTED_GIVEN)
                row->changed_at = later->submitted;
        if (row->case_number == 0)
                wait_on(tx, all->source, row);
        int r = age_check(tx, later->source, g->edited_at, kept->arrived_at, &g->is_too_old);
        if (r >= 0)
                r = row_replace(tx, row, had);
        if (r >= 0)
                r = retention_track(tx, row->case_number, row->source, row->submitted_at);
        if (r < 0)
                return r;
        if (row->case_number == 0) /* a satisfied one waits on: its first page may come once more */
                return g->rule && !response_is_partial(all, tx->arena) ? row_settle(tx, row, all->arena) : 0;
        r = subject_load(tx, row->case_number, true, &s);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        const Severity before = s.c.severity;
        r = case_follow(tx, &s, g);
        if (r >= 0)
                r = case_reroute(tx, &s, all, before);
        subject_done(&s);
        return r;
}

int update_apply(Txn *tx, const KeptResponse *kept, const ResponseVersion *version)
{
        Growth g = { .row = version->stored,
                     .fields = version->changed_fields,
                     .is_resent = version->is_resent,
                     .source = kept->response->source };
        g.row.versions = version->versions;
        return row_change(tx, &g, version->merged, kept);
}

int update_wait(Txn *tx, const KeptResponse *kept, const ResponseVersion *version, CaseResult *ret)
{
        const Source *source = kept->response->source;
        ResponseRow row = response_to_row(tx, kept->response);
        if (!version->is_too_old && response_is_too_old_to_replay(source, row.submitted_at, tx->now))
                row.trail = TEXT(TRAIL_READ_LATE);
        wait_on(tx, source, &row);
        int r = store_response_add(tx->store, &row);
        if (r < 0)
                return r;
        *ret = (CaseResult){ r > 0 ? CASE_RESULT_WAITING : CASE_RESULT_REPEATED, .is_too_old = version->is_too_old };
        return 0;
}

void update_announce(const Txn *tx, const KeptResponse *kept)
{
        Response *r = kept->response;
        if (tx->writer->cluster && (kept->rule || kept->review == REVIEW_NEEDED)) /* as the stage "keep" has done here */
                growing_note(tx, r->source, r->id, tx->now, source_editable_for(r->source));
        if (tx->writer->cluster && kept->rule)
                growing_note(tx, r->source, response_text(r, FIELD_CUSTOMER), tx->now, tx->config->reports.second_score);
}
