/* findings.c - stores an audit's findings and warnings, which last until they are resolved or dismissed. In repair
 * mode, it queues new alerts for cases that reached nobody. */
#include "audit/consistency.h"
#include "case/delivery_key.h"
#include "checks.h"
#include "cluster/cluster.h"
#include "outbox/commands.h"
#include "outbox/customer_health.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/sync.h"
#include "store/meta.h"
#include "store/outbox.h"

/* The next audit starts this much before the last one, for records with a slightly earlier timestamp. */
#define OVERLAP SPAN_HOUR
/* Audits read back at most this far to recheck the records behind an open warning. */
#define WARNING_KEPT span_times(SPAN_DAY, 30)

/* Queues a new alert, which tries all of the recipient's channels again. The recipient's failed deliveries are
 * dropped, so that retrying them cannot duplicate the alert. */
static int alert_requeue_and_drop_failed(Txn *tx, const Case *c, const Step *step)
{
        const bool is_alert = step->message == MESSAGE_ALERT;
        const DeliveryFilter filter = { .case_number = c->number, .only_failed = true };
        Delivery *failed = NULL;
        const int count = store_deliveries(tx->store, &filter, tx->arena, &failed);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                if (!text_equal(failed[i].recipient, step->recipient))
                        continue;
                const int r = outbox_drop(tx, &failed[i], TEXT("failed; replaced by audit --repair"));
                if (r < 0)
                        return r;
        }
        return outbox_enqueue_plain(
                tx, &(Delivery){ .case_number = c->number,
                                 .epoch = c->epoch,
                                 .key = is_alert ? delivery_key_of_step(0, OCCURRENCE_OWN) : delivery_key_unique(),
                                 .sequence = c->sequence,
                                 .recipient = step->recipient,
                                 .why = is_alert ? RECIPIENT_OWNER : RECIPIENT_CATCH_ALL,
                                 .message = step->message,
                                 .due_at = step->due_at });
}

/* Queues the case's alert again if it still has reached nobody. That is rechecked inside the transaction, so that
 * two concurrent repairs alert only once. */
static int case_alert_again_if_unreached(Txn *tx, int64_t case_number)
{
        Subject s;
        AuditOutcome outcome;
        AuditReason reason;
        int r = subject_load(tx, case_number, false, &s);
        if (r < 0)
                return r;
        r = case_audit_outcome_find(tx, &s.c, tx->now, &outcome, &reason);
        const bool is_too_old = s.c.mode == MODE_TOO_OLD;
        if (is_too_old)
                s.scene.owner = s.scene.catch_all;
        const StepList steps = ladder_tell_owner(&s.scene, is_too_old ? MESSAGE_TOO_OLD : MESSAGE_ALERT, tx->arena);
        for (size_t i = 0; i < steps.count && r >= 0 && outcome == AUDIT_MISSING; i++)
                r = alert_requeue_and_drop_failed(tx, &s.c, &steps.items[i]);
        subject_done(&s);
        return r;
}

static int finding_update_or_alert_again(const Audit *a, Txn *tx, const AuditItem *item)
{
        const FindingRow row = { .source = a->source->name, .place = item->place, .reason = (int32_t)item->reason };
        if (a->repairs)
                return item->outcome == AUDIT_MISSING && item->case_number > 0
                               ? case_alert_again_if_unreached(tx, item->case_number)
                               : 0;
        if (item->change == FINDING_ADD)
                return store_finding_add(tx->store, &row);
        return item->change == FINDING_REMOVE ? store_finding_remove(tx->store, &row) : 0;
}

int audit_store(const Audit *a, const AuditBatch *batch, Session *session, WallTime now)
{
        /* A repair first re-enables the disabled channels, as a reload does. */
        int r = a->repairs ? outbox_enable_channel(session, TEXT_NONE, TEXT_NONE) : 0;
        if (r < 0)
                return r;
        Txn tx = txn_new(session, session_scratch(session), now);
        r = cluster_begin(&tx);
        for (size_t i = 0; i < batch->count && r >= 0; i++)
                r = finding_update_or_alert_again(a, &tx, &batch->items[i]);
        return cluster_end(&tx, r);
}

Text replay_advice(const Audit *a)
{
        char since[ISO8601_BYTES];
        return arena_textf(a->arena, "run closedloopctl replay --source " TEXT_F " --since %s to send their alerts",
                           TEXT_ARG(a->source->name), wall_format(a->rule_changed.oldest, since).data);
}

static void sentence_append(Text *text, Text sentence, Arena *arena)
{
        if (sentence.len > 0)
                *text = text->data ? arena_join(arena, *text, TEXT(". "), sentence) : sentence;
}

static int hint_report_and_begin_or_end(Audit *a, Txn *tx, const ProblemRow *hint, bool is_whole)
{
        sentence_append(&a->mention, hint->detail, a->arena);
        sentence_append(&a->hints[problem_type_named(hint->name)->notice], hint->detail, a->arena);
        if (!is_whole)
                return 0;
        return hint->detail.len > 0 ? problem_begin(tx, hint) : problem_end(tx, hint);
}

static int hints_store(Audit *a, Txn *tx, AuditRow *state, const SharesVerdict *v, bool is_whole)
{
        ProblemRow volume = problem_row(NOTICE_VOLUME_LOW, "source", a->source->name, TEXT_NONE);
        int r = volume_check_and_notify(a, tx, state, is_whole, &volume);
        if (r < 0)
                return r;
        for (AuditSign sign = 0; sign < SIGN_MAX; sign++) {
                r = hint_report_and_begin_or_end(a, tx, &v->hints[sign], is_whole);
                if (r < 0)
                        return r;
        }
        r = hint_report_and_begin_or_end(a, tx, &volume, is_whole);
        return r < 0 ? r : hints_send_weekly_summary(tx);
}

static int rule_change_notify(const Audit *a, Txn *tx)
{
        Buffer b = buffer_in(tx->arena);
        buffer_put_count(&b, a->outcomes[AUDIT_RULE_CHANGED], "earlier response");
        return outbox_notify_operators(
                tx, arena_textf(tx->arena,
                                "the changed rules would flag earlier responses\nThe changed rules%s would "
                                "flag " TEXT_F " from source \"" TEXT_F "\". What to do: " TEXT_F,
                                a->config->fields.lookup_count > 0 ? " or lookup tables" : "",
                                TEXT_ARG(buffer_text(&b)), TEXT_ARG(a->source->name), TEXT_ARG(replay_advice(a))));
}

/* Evaluates the statistics, updates the warnings in *state, and stores the hints. An audit of only part of the
 * period (!is_whole) saves warnings only if it raises a new one. *ret_reach may be set to how far back the next
 * audit must read to see these records again. */
static int warnings_update(Audit *a, Txn *tx, AuditRow *state, bool is_whole, Span *ret_reach)
{
        SharesVerdict v;
        if (state->dismissed_at.us != a->state.dismissed_at.us)
                return 0; /* this audit's counts include records that were dismissed meanwhile */
        int r = shares_evaluate(a, tx->store, state, &v);
        /* A small source needs a longer period to prove a rise. Ending the period early would add the rise to the
         * baseline. */
        const Span period_max = v.has_unproven_rise ? WARNING_KEPT : LOOK_BACK;
        const bool is_inconclusive = !v.is_conclusive && wall_since(a->began_at, a->since).us < period_max.us;
        const bool is_normal = v.warnings == 0 && !is_inconclusive;
        Span reach = SPAN_ZERO;
        if (v.warnings != 0)
                reach = WARNING_KEPT;
        else if (is_inconclusive)
                reach = period_max;
        if (r >= 0)
                r = hints_store(a, tx, state, &v, is_whole);
        const int32_t new_warnings = v.warnings & ~state->warnings;
        a->has_new_warning = new_warnings != 0;
        a->warning = v.warning.len > 0 ? buffer_text(&v.warning) : TEXT_NONE;
        if (r < 0 || (!is_whole && !a->has_new_warning))
                return r;
        *ret_reach = wall_is_set(a->scope.since) && v.warnings == 0 ? SPAN_ZERO : reach;
        state->warnings = v.warnings;
        state->warning = a->warning;
        for (size_t i = 0; i < a->offset_count; i++) {
                r = store_audited_offset_set(tx->store, &a->offsets[i]);
                if (r < 0)
                        return r;
        }
        r = shares_store(a, tx->store, state, is_normal && !wall_is_set(a->scope.since));
        if (r < 0 || a->rule_changed.newly == 0 || (new_warnings & 1 << SIGN_RULE_CHANGED))
                return r;
        return rule_change_notify(a, tx);
}

static int result_store(Audit *a, Txn *tx, Text error)
{
        AuditRow state;
        OpenFindings open;
        int r = store_audit_add_if_absent(tx->store, a->source->name, a->state.configured_at);
        if (r < 0)
                return r;
        r = store_audit_load(tx->store, a->source->name, tx->arena, &state);
        if (r < 0)
                return r;
        r = store_findings_open(tx->store, a->source->name, tx->arena, &open);
        if (r < 0)
                return r;
        r = store_findings_advance(tx->store, a->source->name, FINDING_REPORTED);
        a->has_new_findings = r > 0;
        if (r > 0) { /* Open the problem now, so that operators also hear of a loss that is repaired at once. */
                const ProblemRow row = problem_row(NOTICE_AUDIT_MISSING, "source", a->source->name,
                                                   audit_missing_text(&open, tx->arena));
                r = problem_begin(tx, &row);
        }
        if (r < 0)
                return r;
        const bool is_whole = !error.data && !wall_before(state.resume_at, a->since);
        Span reach = SPAN_ZERO;
        r = error.data ? 0 : warnings_update(a, tx, &state, is_whole, &reach);
        if (r < 0)
                return r;
        r = suspect_records_notify(a, tx, is_whole);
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

static bool is_dismissible(const ProblemRow *row, Text source)
{
        const ProblemType *type = problem_type_named(row->name);
        if (source.data || text_is(row->kind, "source"))
                return text_is(row->kind, "source") && text_equal(row->subject, source);
        if (row->kind.len > 0)
                return true;
        return type && (type->notice == NOTICE_SENDER_REFUSED || type->notice == NOTICE_CUSTOMERS_UNREACHED ||
                        type->notice == NOTICE_DELIVERIES_GIVEN_UP);
}

/* Dismisses the problems of a source, or the delivery problems if `source` is absent. Returns how many there were.
 * Sets *ret_has_volume to true if one of them was about low volume. */
static int problems_dismiss(Txn *tx, Text source, bool *ret_has_volume)
{
        ProblemRow *rows = NULL;
        const int count = store_problems(tx->store, tx->arena, &rows);
        if (count < 0)
                return count;
        int dismissed = 0;
        for (int i = 0; i < count; i++) {
                if (!is_dismissible(&rows[i], source))
                        continue;
                *ret_has_volume |= text_is(rows[i].name, problem_type(NOTICE_VOLUME_LOW)->name);
                const int r = problem_forget(tx, &rows[i]);
                if (r < 0)
                        return r;
                dismissed++;
        }
        return dismissed;
}

/* Dismisses everything that is open for one source, and returns how many items that was. Findings and warnings
 * become problems only seconds later, so the larger of the two counts is returned. */
static int source_findings_dismiss(Txn *tx, AuditRow *state)
{
        const bool is_removed = audit_source_is_removed(state, tx->config);
        bool has_volume = false;
        const int problems = problems_dismiss(tx, state->source, &has_volume);
        if (problems < 0)
                return problems;
        const int findings = store_findings_advance(tx->store, state->source, FINDING_DISMISSED);
        if (findings < 0)
                return findings;
        const int cases = unnotified_dismiss(tx->store, state->source, tx->now, tx->arena);
        if (cases < 0)
                return cases;
        const int count = findings + cases + __builtin_popcount((unsigned)state->warnings) + is_removed;
        const bool has_other_problems = problems > has_volume;
        if (state->warnings != 0 || has_other_problems) {
                const int r = store_warnings_dismiss(tx->store, state, tx->now);
                if (r < 0)
                        return r;
        }
        state->topic = is_removed ? TEXT_NONE : state->topic;
        state->dismissed |= has_volume << SIGN_VOLUME;
        state->dismissed_at = tx->now;
        state->warnings = 0;
        state->warning = TEXT_NONE;
        const int r = store_audit_save(tx->store, state);
        return r < 0 ? r : MAX_OF(count, problems);
}

bool audit_html_warning_is_dismissed(Text accepted, Text channel, Arena *scratch)
{
        return accepted.data && strstr(accepted.data, arena_join(scratch, TEXT("\n"), channel, TEXT("\n")).data);
}

/* Dismisses the warning for each channel that has received an HTML page, which is normal for some receivers. Returns
 * the number of these channels. */
static int html_warnings_dismiss(Session *session, Arena *arena)
{
        Text accepted = TEXT_NONE;
        ChannelView view;
        int r = store_meta_get(session_store(session), HTML_ACCEPTED_KEY, arena, &accepted), count = 0;
        if (r < 0)
                return r;
        for (size_t place = 0; channels_view(session_channels(session), &place, arena, &view);) {
                if (!view.got_page || audit_html_warning_is_dismissed(accepted, view.name, arena))
                        continue;
                accepted = arena_join(arena, accepted.data ? accepted : TEXT("\n"), view.name, TEXT("\n"));
                r = store_meta_set(session_store(session), HTML_ACCEPTED_KEY, accepted);
                if (r < 0)
                        return r;
                count++;
        }
        return count;
}

static int problems_without_source_dismiss(Txn *tx)
{
        const ProblemRow given_up = problem_row(NOTICE_DELIVERIES_GIVEN_UP, NULL, TEXT_NONE, TEXT_NONE);
        const int problems = problems_dismiss(tx, TEXT_NONE, &(bool){ false });
        if (problems < 0)
                return problems;
        const int pages = html_warnings_dismiss(tx->session, tx->arena);
        if (pages < 0)
                return pages;
        int r = customer_faults_dismiss(tx->store, tx->arena);
        if (r < 0)
                return r;
        r = sync_failures_dismiss(tx);
        if (r < 0)
                return r;
        /* This problem is dismissed even if it is not recorded yet; see query_given_up(). */
        r = problem_forget(tx, &given_up);
        return r < 0 ? r : MAX_OF(problems, pages);
}

/* Does the work of audit_dismiss() inside its transaction. Returns how many items were dismissed. */
static int findings_and_problems_dismiss(Txn *tx, Text source)
{
        AuditRow *rows = NULL;
        const int count = store_audits(tx->store, tx->arena, &rows);
        if (count < 0)
                return count;
        int dismissed = 0;
        for (int i = 0; i < count; i++) {
                if (source.data && !text_equal(source, rows[i].source))
                        continue;
                const int r = source_findings_dismiss(tx, &rows[i]);
                if (r < 0)
                        return r;
                dismissed += r;
        }
        if (source.data)
                return dismissed;
        const int r = problems_without_source_dismiss(tx);
        return r < 0 ? r : dismissed + r;
}

int audit_dismiss(Session *session, Text source, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = cluster_begin(&tx);
        const int dismissed = r < 0 ? r : findings_and_problems_dismiss(&tx, source);
        r = cluster_end(&tx, dismissed);
        if (r >= 0 && !source.data) /* otherwise an address would stay disabled with no problem to show it */
                r = outbox_enable_channel(session, TEXT_NONE, TEXT_NONE);
        return r < 0 ? r : dismissed;
}
