/* findings.c - what an audit writes: findings and warnings, which last until they are resolved or dismissed, and alerts
 * for cases that reached nobody. */
#include "audit/consistency.h"
#include "base/notice.h"
#include "checks.h"
#include "cluster/cluster.h"
#include "outbox/commands.h"
#include "outbox/customer_health.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "store/meta.h"
#include "store/outbox.h"
#include "store/problems.h"

/* The next audit starts this much before the last one, for records with a slightly earlier timestamp. */
#define OVERLAP SPAN_HOUR
#define WARNING_KEPT span_times(SPAN_DAY, 30) /* audits go back so far for the records of an open warning */

/* A new alert tries all of the recipient's channels again. It replaces what has failed, so that a retry does not repeat it. */
static int alert_enqueue(Txn *tx, const Case *c, const Step *step)
{
        const bool is_alert = step->message == MESSAGE_ALERT;
        const DeliveryFilter filter = { .case_number = c->number, .only_failed = true };
        Delivery *failed = NULL;
        const int count = store_deliveries(tx->store, &filter, tx->arena, &failed);
        int r = count;
        for (int i = 0; i < count && r >= 0; i++)
                if (text_equal(failed[i].recipient, step->recipient))
                        r = outbox_drop(tx, &failed[i], TEXT("failed; replaced by audit --repair"));
        if (r < 0)
                return r;
        return outbox_enqueue_plain(tx, &(Delivery){ .case_number = c->number,
                                                     .epoch = c->epoch,
                                                     .rung = is_alert ? 0 : -1,
                                                     .occurrence = OCCURRENCE_OWN,
                                                     .sequence = c->sequence,
                                                     .recipient = step->recipient,
                                                     .why = is_alert ? RECIPIENT_OWNER : RECIPIENT_CATCH_ALL,
                                                     .message = step->message,
                                                     .due_at = step->due_at });
}

/* Checked again inside the transaction, so that two repairs at once alert once. */
static int case_alert_again(Txn *tx, int64_t case_number)
{
        Subject s;
        AuditOutcome outcome;
        AuditReason reason;
        int r = subject_load(tx, case_number, false, &s);
        if (r < 0)
                return r;
        r = case_outcome_find(tx, &s.c, tx->now, &outcome, &reason);
        const bool is_too_old = s.c.mode == MODE_TOO_OLD;
        if (is_too_old)
                s.scene.owner = s.scene.catch_all;
        const StepList steps = ladder_tell_owner(&s.scene, is_too_old ? MESSAGE_TOO_OLD : MESSAGE_ALERT, tx->arena);
        for (size_t i = 0; i < steps.count && r >= 0 && outcome == AUDIT_MISSING; i++)
                r = alert_enqueue(tx, &s.c, &steps.items[i]);
        subject_done(&s);
        return r;
}

static int item_store(const Audit *a, Txn *tx, const AuditItem *item)
{
        const FindingRow row = { .source = a->source->name, .place = item->place, .reason = (int32_t)item->reason };
        if (a->repairs)
                return item->outcome == AUDIT_MISSING && item->case_number > 0 ? case_alert_again(tx, item->case_number)
                                                                               : 0;
        if (item->change == FINDING_ADD)
                return store_finding_add(tx->store, &row);
        return item->change == FINDING_REMOVE ? store_finding_remove(tx->store, &row) : 0;
}

int audit_store(const Audit *a, const AuditBatch *batch, Session *session, WallTime now)
{
        int r = a->repairs ? outbox_enable_channel(session, TEXT_NONE, TEXT_NONE) : 0; /* as a reload does */
        if (r < 0)
                return r;
        Txn tx = txn_new(session, session_scratch(session), now);
        r = cluster_begin(&tx);
        for (size_t i = 0; i < batch->count && r >= 0; i++)
                r = item_store(a, &tx, &batch->items[i]);
        return cluster_end(&tx, r);
}

static int operators_notify(const Audit *a, Txn *tx, NoticeId id, Text detail)
{
        const NoticeRow *notice = notice_row(id);
        return outbox_notify_operators(tx, arena_textf(tx->arena, "%s, source \"" TEXT_F "\": " TEXT_F ". %s",
                                                       notice->subject, TEXT_ARG(a->source->name), TEXT_ARG(detail),
                                                       notice->cure));
}

Text replay_advice(const Audit *a)
{
        char since[ISO8601_BYTES];
        return arena_textf(a->arena, "run closedloopctl replay --source " TEXT_F " --since %s to alert for them",
                           TEXT_ARG(a->source->name), wall_format(a->rule_changed.oldest, since).data);
}

static int volume_add(const Audit *a, Store *store, AuditRow *state, SharesVerdict *v)
{
        Text text;
        const int r = volume_judge(a, store, &text);
        if (r >= 0 && !text.data)
                state->dismissed &= ~(1 << SIGN_VOLUME);
        if (r < 0 || !text.data || (state->dismissed & 1 << SIGN_VOLUME))
                return r;
        v->warnings |= 1 << SIGN_VOLUME;
        buffer_putf(&v->warning, "%s" TEXT_F, v->warning.len > 0 ? ". Also, " : "", TEXT_ARG(text));
        return 0;
}

static int warnings_notify(Audit *a, Txn *tx, int32_t new_warnings)
{
        int r = new_warnings != 0 ? operators_notify(a, tx, NOTICE_FUNNEL_IMPLAUSIBLE, a->warning) : 0;
        if (r >= 0 && a->mention.data)
                r = operators_notify(a, tx, NOTICE_AUDIT_MENTION, a->mention);
        if (r < 0 || a->rule_changed.newly == 0 || (new_warnings & 1 << SIGN_RULE_CHANGED))
                return r;
        Buffer b = buffer_in(tx->arena);
        buffer_put_count(&b, a->outcomes[AUDIT_RULE_CHANGED], "earlier response");
        return outbox_notify_operators(
                tx, arena_textf(tx->arena, "the changed rules would flag " TEXT_F " of source \"" TEXT_F "\": " TEXT_F,
                                TEXT_ARG(buffer_text(&b)), TEXT_ARG(a->source->name), TEXT_ARG(replay_advice(a))));
}

/* A short audit can raise a warning but not clear one. *ret_reach: how far the next audit goes back for these records. */
static int warnings_update(Audit *a, Txn *tx, AuditRow *state, bool is_whole, Span *ret_reach)
{
        SharesVerdict v;
        if (state->dismissed_at.us != a->state.dismissed_at.us)
                return 0; /* it has counted records that were dismissed meanwhile */
        int r = shares_judge(a, tx->store, state, &v);
        const bool is_inconclusive = !v.is_conclusive && wall_since(a->began_at, a->since).us < LOOK_BACK.us;
        const bool is_normal = v.warnings == 0 && !is_inconclusive;
        const Span reach = v.warnings != 0 ? WARNING_KEPT : is_inconclusive ? LOOK_BACK : SPAN_ZERO;
        if (r >= 0)
                r = volume_add(a, tx->store, state, &v);
        const int32_t new_warnings = v.warnings & ~state->warnings;
        a->has_new_warning = new_warnings != 0;
        a->warning = v.warning.len > 0 ? buffer_text(&v.warning) : TEXT_NONE;
        a->mention = v.mention.len > 0 ? buffer_text(&v.mention) : TEXT_NONE;
        if (r < 0 || (!is_whole && !a->has_new_warning))
                return r;
        *ret_reach = wall_is_set(a->scope.since) && v.warnings == 0 ? SPAN_ZERO : reach;
        state->warnings = v.warnings;
        state->warning = a->warning;
        for (size_t i = 0; i < a->offset_count && r >= 0; i++)
                r = store_audit_offset_advance(tx->store, &a->offsets[i]);
        if (r >= 0)
                r = shares_store(a, tx->store, state, is_normal && !wall_is_set(a->scope.since));
        return r < 0 ? r : warnings_notify(a, tx, new_warnings);
}

static int result_store(Audit *a, Txn *tx, Text error)
{
        AuditRow state;
        OpenFindings open;
        int r = store_audit_add(tx->store, a->source->name, a->state.configured_at);
        if (r >= 0)
                r = store_audit_load(tx->store, a->source->name, tx->arena, &state);
        if (r >= 0)
                r = store_findings_open(tx->store, a->source->name, tx->arena, &open);
        if (r >= 0)
                r = store_findings_advance(tx->store, a->source->name, FINDING_REPORTED);
        a->has_new_findings = r > 0;
        if (r > 0)
                r = operators_notify(a, tx, NOTICE_AUDIT_MISSING, audit_missing_text(&open, tx->arena));
        if (r < 0)
                return r;
        const bool is_whole = !error.data && !wall_before(state.resume_at, a->since);
        Span reach = SPAN_ZERO;
        r = error.data ? 0 : warnings_update(a, tx, &state, is_whole, &reach);
        if (r < 0)
                return r;
        a->open_findings = open.count;
        state.error = error;
        if (is_whole && !wall_before(a->began_at, state.changed_at)) {
                state.changed_at = WALL_NONE;
                state.resume_at = wall_later(wall_sub(a->began_at, OVERLAP), state.configured_at);
        }
        if (is_whole)
                state.audited_at = a->began_at;
        if (reach.us > 0)
                state.resume_at = wall_earlier(state.resume_at, wall_later(a->since, wall_sub(a->began_at, reach)));
        if (wall_is_set(a->oldest_undecided))
                state.resume_at = wall_earlier(state.resume_at, a->oldest_undecided);
        return store_audit_save(tx->store, &state);
}

int audit_finish(Audit *a, Text error, Session *session, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        const int r = cluster_begin(&tx);
        return cluster_end(&tx, r < 0 ? r : result_store(a, &tx, error));
}

Text audit_missing_text(const OpenFindings *open, Arena *arena)
{
        char oldest[ISO8601_BYTES];
        Buffer b = buffer_in(arena);
        buffer_put_count(&b, open->count, "flagged response");
        buffer_putf(&b, " since %s", wall_format(open->oldest, oldest).data);
        return buffer_text(&b);
}

bool audit_source_is_removed(const AuditRow *row, const Config *config)
{
        return row->topic.data && !config_source(config, row->source) && !config_source_of(config, row->topic);
}

static int source_dismiss(Store *store, const Config *config, AuditRow *state, WallTime now)
{
        const bool is_removed = audit_source_is_removed(state, config);
        int r = store_findings_advance(store, state->source, FINDING_DISMISSED);
        const int count = r + __builtin_popcount((unsigned)(state->warnings & ~state->dismissed)) + is_removed;
        if (r >= 0 && (state->warnings & ~(1 << SIGN_VOLUME)) != 0)
                r = store_warnings_dismiss(store, state, now);
        if (r >= 0 && is_removed)
                r = store_problem_remove(store, &(ProblemRow){ TEXT("source_removed"), state->source });
        state->topic = is_removed ? TEXT_NONE : state->topic;
        state->dismissed |= state->warnings & 1 << SIGN_VOLUME;
        state->dismissed_at = now;
        state->warnings = 0;
        state->warning = TEXT_NONE;
        r = r < 0 ? r : store_audit_save(store, state);
        return r < 0 ? r : count;
}

bool audit_html_is_accepted(Text accepted, Text channel, Arena *scratch)
{
        return accepted.data && strstr(accepted.data, arena_join(scratch, TEXT("\n"), channel, TEXT("\n")).data);
}

/* Some receivers do answer with a page. */
static int html_dismiss(Session *session, Arena *arena)
{
        Text accepted = TEXT_NONE;
        ChannelView view;
        int r = store_meta_get(session_store(session), HTML_ACCEPTED_KEY, arena, &accepted), count = 0;
        for (size_t place = 0; r >= 0 && channels_view(session_channels(session), &place, arena, &view);) {
                if (!view.got_page || audit_html_is_accepted(accepted, view.name, arena))
                        continue;
                accepted = arena_join(arena, accepted.data ? accepted : TEXT("\n"), view.name, TEXT("\n"));
                r = store_meta_set(session_store(session), HTML_ACCEPTED_KEY, accepted);
                count++;
        }
        return r < 0 ? r : count;
}

int audit_dismiss(Session *session, Text source, WallTime now)
{
        Store *store = session_store(session);
        Arena *arena = session_scratch(session);
        AuditRow *rows = NULL;
        int r = store_begin(store), dismissed = 0;
        const int count = r = r < 0 ? r : store_audits(store, arena, &rows);
        for (int i = 0; i < count && r >= 0; i++) {
                if (source.data && !text_equal(source, rows[i].source))
                        continue;
                dismissed += r = source_dismiss(store, session_config(session), &rows[i], now);
                if (r >= 0)
                        dismissed += r = unnotified_dismiss(store, rows[i].source, now, arena);
                if (r >= 0)
                        r = store_problem_remove(store, &(ProblemRow){ TEXT("cases_unnotified"), rows[i].source });
        }
        if (r >= 0 && !source.data)
                dismissed += r = html_dismiss(session, arena);
        if (r >= 0 && !source.data)
                dismissed += r = customer_faults_dismiss(store, now, arena);
        r = store_end(store, r);
        return r < 0 ? r : dismissed;
}
