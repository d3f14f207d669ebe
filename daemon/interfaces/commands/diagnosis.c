#include "diagnosis.h"
#include "case/call_progress.h"

#include <errno.h>
#include <stdlib.h>

#include "audit/report.h"
#include "cases/reused_id.h"
#include "message/wording.h"
#include "query/query.h"
#include "rules/response_age.h"
#include "store/events.h"
#include "store/grouping.h"
#include "store/outbox.h"
#include "store/reviews.h"
#include "text/grapheme.h"
#include "text/outside.h"
#include "text/sink.h"
#include "txn/case_view.h"

enum {
        DELIVERIES_MAX = 1000,
        NAME_CHARACTERS = 40
};

typedef struct Diagnoser {
        const Config *config;
        Store *store;
        WallTime now;
        Arena *arena;
        CallDiagnosis *d;
} Diagnoser;

#define diagnosis_reason_set(x, name, ...) \
        ((x)->d->code = (name), (x)->d->reason = arena_textf((x)->arena, __VA_ARGS__))
#define diagnosis_advice_set(x, text, ...) \
        ((x)->d->advice = text_from(text), (x)->d->command = arena_textf((x)->arena, __VA_ARGS__))

static const char *time_format(const Diagnoser *x, WallTime t)
{
        return wording_time(x->arena, &(Reader){ x->config->zone, NULL, true }, x->now, t, DAY_NEAR_AT).data;
}

static const char *shell_quote(const Diagnoser *x, Text word)
{
        Buffer b = buffer_in(x->arena);
        buffer_put_shell_word(&b, word);
        return buffer_text(&b).data;
}

/* For free text inside a sentence: one line that cannot steer a terminal. Quotes stay as they are. */
static const char *free_text(const Diagnoser *x, Text text)
{
        return text.len > 0 ? arena_text(x->arena, grapheme_excerpt(x->arena, text, SINK_LOG_BYTES_MAX)).data : "";
}

static Text customer_label(Response *r, Arena *arena)
{
        const Text name = outside_name(arena, response_text(r, FIELD_NAME), NAME_CHARACTERS);
        const Text id = response_text(r, FIELD_CUSTOMER);
        return name.data || !id.data ? name : arena_join(arena, TEXT("customer "), sink_log(arena, id));
}

/* ---- Diagnosing a case ---- */

int case_response_load(Session *session, const Case *c, bool is_corrected, Arena *arena, Response *ret)
{
        Txn tx = txn_new(session, arena, WALL_NONE);
        Case shown = *c;
        shown.is_corrected &= is_corrected;
        const int r = case_view_load(&tx, &shown, arena, ret);
        return MIN_OF(r, 0);
}

static void contacted_or_closed_explain(const Diagnoser *x, const Case *c)
{
        const bool is_cooldown = text_is(c->outcome, outcome_text(OUTCOME_REACHED_BEFORE));
        x->d->is_settled = !is_cooldown;
        if (wall_is_set(c->contacted_at)) {
                diagnosis_reason_set(x, "contacted", "a contact was recorded %s", time_format(x, c->contacted_at));
                return;
        }
        if (case_is_forgotten(c)) {
                diagnosis_reason_set(x, "erased",
                                     "the case was closed without contact, and the customer's data has been erased");
                return;
        }
        if (is_cooldown)
                diagnosis_reason_set(x, "cooldown",
                                     "no alert was sent, because the customer was contacted in another case within "
                                     "the contact cooldown (quiet.quarantine)");
        else if (text_is(c->outcome, outcome_text(OUTCOME_WITHDRAWN)))
                diagnosis_reason_set(x, "withdrawn",
                                     "the customer changed the response, and it no longer needs a call");
        else
                diagnosis_reason_set(x, "closed", "the case was closed %s without contact, as " TEXT_F,
                                     time_format(x, c->closed_at), TEXT_ARG(c->outcome));
        diagnosis_advice_set(x, "To have the customer called anyway:", "reopen %lld --note WHY", (long long)c->number);
}

static void non_live_mode_explain(const Diagnoser *x, const Case *c)
{
        if (c->mode == MODE_UNIT) {
                diagnosis_reason_set(x, "unit", "the case is about a unit's scores and has no customer to call");
                return;
        }
        if (c->mode == MODE_TOO_OLD)
                diagnosis_reason_set(x, "too_old",
                                     "no alert was sent, because the response of %s was too old when it was read "
                                     "(see source.max_age); the case is only listed for the catch-all owner",
                                     time_format(x, c->submitted_at));
        else
                diagnosis_reason_set(x, case_mode_text(c->mode),
                                     "nobody was notified, because the route had mode = \"%s\"",
                                     case_mode_text(c->mode));
        diagnosis_advice_set(
                x, "Changing that setting affects only later responses. Call this customer, then record it:",
                "contact %lld --by %s", (long long)c->number, c->owner_is_group ? "PERSON" : shell_quote(x, c->owner));
}

/* Explains why an alert has not arrived. `carrier` is the grouped notification that contains the alert, or else the
 * alert itself. */
static void undelivered_alert_explain(const Diagnoser *x, const Case *c, const Delivery *alert, const Delivery *carrier)
{
        const char *to = alert->recipient.data, *detail = free_text(x, carrier->detail);
        if (carrier->state == DELIVERY_FAILED && carrier->channel.len == 0) {
                diagnosis_reason_set(x, "undelivered", "the alert could not be sent, because %s has no usable channel",
                                     to);
                diagnosis_advice_set(x, "Give them a channel in people.csv, reload, then:", "retry %lld",
                                     (long long)carrier->row);
        } else if (carrier->state == DELIVERY_FAILED) {
                diagnosis_reason_set(x, "undelivered", "the alert to %s failed on channel %s: %s", to,
                                     carrier->channel.data, detail);
                diagnosis_advice_set(x, "Fix the channel or the address, then:", "retry %lld", (long long)carrier->row);
        } else if (carrier->attempts > 0) {
                diagnosis_reason_set(x, "retrying",
                                     "the alert to %s is failing on channel %s and will be retried "
                                     "%s: %s",
                                     to, carrier->channel.data, time_format(x, carrier->next_at), detail);
                diagnosis_advice_set(x, "Fix the channel, then test it:", "notify test %s %s",
                                     shell_quote(x, carrier->channel), shell_quote(x, alert->recipient));
        } else if (wall_before(x->now, carrier->next_at)) {
                diagnosis_reason_set(x, "held", "the alert to %s is held until %s because of %s", to,
                                     time_format(x, carrier->next_at),
                                     alert->list > 0 ? "grouping or a rate limit (quiet)"
                                                     : "working hours or the channel's rate limit");
                diagnosis_advice_set(x, "To see its state:", "deliveries --case %lld", (long long)c->number);
        } else {
                diagnosis_reason_set(x, "queued", "the alert to %s is queued on channel %s", to, carrier->channel.data);
                diagnosis_advice_set(x, "If it stays queued, check for a failing channel:", "status");
        }
}

/* Explains the state of the owner's newest pending alert, or else of the newest alert that was not dropped. Returns
 * 1 if there is such an alert, 0 if not, or a negative errno. */
static int owner_alert_explain_if_any(const Diagnoser *x, const Case *c)
{
        Delivery *rows = NULL, *lists = NULL;
        const Delivery *alert = NULL;
        const DeliveryFilter filter = { .case_number = c->number, .limit = DELIVERIES_MAX };
        const int count = store_deliveries(x->store, &filter, x->arena, &rows);
        for (int i = 0; i < count; i++) {
                const Delivery *d = &rows[i];
                if (d->epoch != c->epoch || !is_owner_alert(d->message, d->why) || d->state == DELIVERY_DROPPED)
                        continue;
                if (!alert || (d->state == DELIVERY_PENDING && alert->state != DELIVERY_PENDING))
                        alert = d;
        }
        if (!alert)
                return MIN_OF(count, 0);
        const int list_count = alert->list > 0 ? store_list(x->store, alert->list, x->arena, &lists) : 0;
        undelivered_alert_explain(x, c, alert, list_count > 0 ? &lists[list_count - 1] : alert);
        return list_count < 0 ? list_count : 1;
}

static int unalerted_explain(const Diagnoser *x, const CaseOutlook *o)
{
        const Case *c = &o->c;
        const int r = owner_alert_explain_if_any(x, c);
        if (r != 0)
                return MIN_OF(r, 0);
        if (o->silence) {
                diagnosis_reason_set(x, "silenced", "the alert is held by silence %lld of %s until %s: %s",
                                     (long long)o->silence->number, o->silence->author.data,
                                     time_format(x, o->silence->until), free_text(x, o->silence->reason));
                diagnosis_advice_set(x, "To end the silence and release its notifications:", "silence end %lld --by %s",
                                     (long long)o->silence->number, shell_quote(x, o->silence->author));
        } else if (o->said.count > 0) {
                diagnosis_reason_set(x, "scheduled",
                                     "the first notification, to %s, is held until %s because of working hours, the "
                                     "policy or quiet.budget",
                                     o->said.items->recipient.data, time_format(x, o->said.items->due_at));
                diagnosis_advice_set(x, "To see the schedule:", "when %lld", (long long)c->number);
        } else {
                diagnosis_reason_set(x, "no_person", "no notification to a person was sent or is scheduled");
                diagnosis_advice_set(x, "To alert somebody:", "assign %lld --to PERSON", (long long)c->number);
        }
        return 0;
}

static void alerted_explain(const Diagnoser *x, const CaseOutlook *o)
{
        const Case *c = &o->c;
        const CallProgress progress = call_progress(c, x->now);
        const FollowUp *plan = NULL;
        for (size_t i = 0; i < c->follow_ups.count; i++)
                if (c->follow_ups.items[i].kind == FOLLOW_UP_CALL && wall_before(x->now, c->follow_ups.items[i].due_at))
                        plan = &c->follow_ups.items[i];
        if (plan)
                diagnosis_reason_set(x, "planned", "%s has planned the call for %s", plan->who.data,
                                     time_format(x, plan->due_at));
        else if (c->attempts > 0)
                diagnosis_reason_set(x, "attempted",
                                     "the customer has not been reached; attempt %d was %s (" TEXT_F ")", c->attempts,
                                     time_format(x, c->last_attempt_at), TEXT_ARG(c->last_attempt_result));
        else
                diagnosis_reason_set(x, "alerted", "%s was alerted %s, but %s", c->owner.data,
                                     time_format(x, c->told_at),
                                     c->owner_is_group ? "no member has claimed the case" : "has recorded no call");
        if (progress.stage == CALL_APPOINTMENT_CANCELLED)
                x->d->reason = arena_textf(x->arena, "%s; the appointment was cancelled", x->d->reason.data);
        if (progress.stage == CALL_APPOINTMENT_UNRECORDED)
                x->d->reason = arena_textf(x->arena, "%s; the appointment has no recorded result", x->d->reason.data);
        if (wall_before(x->now, c->paused_until))
                x->d->reason = arena_textf(x->arena, "%s; escalation is paused until %s", x->d->reason.data,
                                           time_format(x, c->paused_until));
        if (o->silence)
                x->d->reason = arena_textf(x->arena, "%s; silence %lld holds the reminders until %s", x->d->reason.data,
                                           (long long)o->silence->number, time_format(x, o->silence->until));
        const Text advice =
                arena_textf(x->arena, "The deadline %s %s%s. To have somebody else call:",
                            wall_before(c->window_ends_at, x->now) ? "was" : "is", time_format(x, c->window_ends_at),
                            progress.is_deadline_met ? ", and the appointment met it" : "");
        diagnosis_advice_set(x, advice.data, "assign %lld --to PERSON", (long long)c->number);
}

int diagnose_case(Session *session, int64_t number, WallTime now, Arena *arena, CallDiagnosis *ret)
{
        const Diagnoser x = { session_config(session), session_store(session), now, arena, ret };
        CaseOutlook o;
        Response response;
        int r = query_forecast(session, number, now, 1, arena, &o);
        if (r < 0)
                return r;
        r = case_response_load(session, &o.c, true, arena, &response);
        if (r < 0)
                return r;
        *ret = (CallDiagnosis){ .who = customer_label(&response, arena),
                                .case_number = number,
                                .at = o.c.submitted_at };
        if (o.c.state != CASE_OPEN)
                contacted_or_closed_explain(&x, &o.c);
        else if (o.c.mode != MODE_LIVE)
                non_live_mode_explain(&x, &o.c);
        else if (o.alert == ALERT_ACCEPTED || o.c.attempts > 0)
                alerted_explain(&x, &o);
        else
                r = unalerted_explain(&x, &o);
        return r;
}

CallDiagnosis diagnose_waiting(const Session *session, const ResponseRow *row, WallTime now, Arena *arena)
{
        CallDiagnosis d = { .who = arena_join(arena, TEXT("response "), sink_log(arena, row->id)),
                            .at = row->submitted_at };
        const Diagnoser x = { session_config(session), NULL, now, arena, &d };
        diagnosis_reason_set(&x, "settling",
                             "the response is waiting for further parts until %s (source.settle, source.complete)",
                             time_format(&x, row->settles_at));
        return d;
}

/* ---- Diagnosing a record that has no case ---- */

static void replay_advise(const Diagnoser *x, const Source *source, const Place *place, const char *first)
{
        const bool is_too_old = response_is_too_old_to_replay(source, x->d->at, x->now);
        diagnosis_advice_set(
                x,
                arena_textf(x->arena, "%s%s:", first, is_too_old ? " (for an alert, first raise source.max_age)" : "")
                        .data,
                "replay --source %s --partition %d --from %lld --to %lld", shell_quote(x, source->name),
                place->partition, (long long)place->offset, (long long)place->offset + 1);
}

/* Lists the response's scores in parentheses, as in " (nps = 9)". With are_missing, lists the unreadable scores
 * instead, as in " (nps: missing from the record at answers.nps)". */
static const char *scores_text(const Diagnoser *x, Response *r, bool are_missing)
{
        Buffer b = buffer_in(x->arena);
        for (size_t i = 0; i < r->fields->count; i++) {
                const Value *value = response_value(r, (FieldId)i);
                if (!r->source->place_of[i] || !r->fields->fields[i].has_scale ||
                    are_missing != (value->type != VALUE_NUMBER))
                        continue;
                buffer_putf(&b, "%s" TEXT_F, b.len > 0 ? "; " : " (", TEXT_ARG(r->fields->fields[i].name));
                if (are_missing)
                        buffer_putf(&b, ": %s", response_explain_unknown(r, (FieldId)i, x->arena).data);
                else
                        buffer_putf(&b, " = %g", value->number);
        }
        buffer_put(&b, b.len > 0 ? TEXT(")") : TEXT(""));
        return buffer_text(&b).data;
}

/* If the response is on a review list, appends that fact to the reason and advises `review open`. */
static int review_explain(const Diagnoser *x, const Response *r)
{
        ReviewRow row;
        Delivery request;
        int error = store_review_find(x->store, r->source->name, r->id, x->arena, &row);
        if (error >= 0)
                error = store_review_delivery(x->store, row.response.row, x->arena, &request);
        if (error < 0)
                return error == -ENOENT ? 0 : error;
        x->d->reason = arena_textf(x->arena, "%s; it %s review list of %s", x->d->reason.data,
                                   request.state == DELIVERY_ACCEPTED  ? "was on the"
                                   : request.state == DELIVERY_PENDING ? "is on the next"
                                                                       : "could not be sent on the",
                                   request.recipient.data);
        diagnosis_advice_set(x, "To open its case:", "review open %lld", (long long)row.response.row);
        return 0;
}

static void unflagged_explain(const Diagnoser *x, AuditOutcome outcome, Response *r)
{
        x->d->is_settled = outcome != AUDIT_UNCLASSIFIED;
        if (outcome == AUDIT_IGNORED) {
                diagnosis_reason_set(x, "ignored",
                                     "the record was ignored because it matches source.ignore or marks a deleted row");
                return;
        }
        Verdict verdict;
        rules_judge(&x->config->rules, r, x->arena, &verdict);
        const Text near_miss = rules_explain_near_miss(&x->config->rules, &verdict, r, x->arena);
        const char *code = outcome == AUDIT_UNCLASSIFIED ? "unclassified" : "not_flagged";
        const char *advice = "To call such customers, change the rules, reload, then replay the record";
        if (near_miss.data) {
                diagnosis_reason_set(x, code, "no rule requires a call%s; %s", scores_text(x, r, false),
                                     near_miss.data);
        } else if (outcome == AUDIT_UNCLASSIFIED) {
                diagnosis_reason_set(x, code, "none of the scores that the rules use could be read%s",
                                     scores_text(x, r, true));
                advice = "If the record has a score, correct source.fields, reload, then replay it";
        } else if (verdict.rule && verdict.rule->overrides) {
                diagnosis_reason_set(x, code, "rule \"%s\" overrides the others and requires no call%s",
                                     verdict.rule->name.data, scores_text(x, r, false));
        } else {
                diagnosis_reason_set(x, code, "no rule requires a call%s", scores_text(x, r, false));
        }
        replay_advise(x, r->source, &r->place, advice);
}

static void anonymous_explain(const Diagnoser *x, Response *r)
{
        if (r->is_guest) {
                diagnosis_reason_set(
                        x, "anonymous",
                        "the response is flagged, but opened no case because it does not say who the customer is");
                return;
        }
        diagnosis_reason_set(
                x, "anonymous", "the response is flagged, but was only counted because it has no customer ID (%s)",
                r->source->place_of[FIELD_CUSTOMER] ? response_explain_unknown(r, FIELD_CUSTOMER, x->arena).data
                                                    : "the source does not map one");
        replay_advise(x, r->source, &r->place,
                      "Correct the mapping of source.fields.customer, or set source.anonymous = \"case\". Reload, then "
                      "replay the record");
}

static void unstored_explain(const Diagnoser *x, const AuditItem *item, Response *r)
{
        const char *advice = "To open its case";
        if (item->outcome == AUDIT_BEFORE_START)
                diagnosis_reason_set(x, "before_start",
                                     "the response was never processed because it is older than source.start");
        else if (item->outcome == AUDIT_RULE_CHANGED)
                diagnosis_reason_set(x, "rule_changed",
                                     "the rules in effect at the time did not flag the response, "
                                     "but the current rules do");
        else if (item->outcome == AUDIT_ANONYMOUS)
                diagnosis_reason_set(x, "anonymous",
                                     "the response was only counted, because it has no customer ID and %s at that time",
                                     r->lacks_customer_id && !r->is_guest ? "contact details did not replace one"
                                                                          : "source.anonymous was \"count\"");
        else
                diagnosis_reason_set(
                        x, audit_reason_name(item->reason), "the response is flagged, but has no case: %s",
                        audit_reason_cause(item->outcome == AUDIT_DISMISSED ? MISSING_DEAD_LETTER : item->reason));
        if (item->reason == MISSING_UNREAD)
                diagnosis_advice_set(x, "To see the backlog, or why consuming has stopped:", "status");
        else
                replay_advise(x, r->source, &r->place, advice);
}

static int audit_item_explain(const Diagnoser *x, Session *session, const AuditItem *item, Response *r)
{
        ResponseRow row;
        if (item->outcome == AUDIT_ERASED) {
                diagnosis_reason_set(x, "erased",
                                     "the customer's data was erased, so the response is not processed again");
                return 0;
        }
        /* Look for a stored response even if the current rules would not flag this one, or if it is a duplicate. */
        Txn tx = txn_new(session, x->arena, x->now);
        const int error = item->case_number <= 0 ? reused_id_row_find(&tx, r, &row) : -ENOENT;
        if (error < 0 && error != -ENOENT)
                return error;
        const bool is_stored = error >= 0;
        const int64_t case_number = is_stored ? row.case_number : item->case_number;
        if (case_number > 0)
                return diagnose_case(session, case_number, x->now, x->arena, x->d);
        if (is_stored)
                *x->d = diagnose_waiting(session, &row, x->now, x->arena);
        else if (item->unchecked != AUDIT_MISSING)
                unflagged_explain(x, item->unchecked, r);
        else if (response_is_anonymous(r))
                anonymous_explain(x, r);
        else if (item->outcome == AUDIT_UPDATED)
                diagnosis_reason_set(x, "withdrawn",
                                     "a later part of the response replaced this one and needs no call");
        else
                unstored_explain(x, item, r);
        const bool may_be_listed = item->unchecked == AUDIT_UNCLASSIFIED || r->is_guest;
        return !is_stored && may_be_listed ? review_explain(x, r) : 0;
}

static int response_explain(const Diagnoser *x, Session *session, Response *r, Text json)
{
        CLEANUP(classifier_freep) Classifier *classifier = classifier_new(NULL);
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Audit audit = { x->arena, x->config, r->source, .scope.at_least_since = r->place.record_time };
        AuditBatch batch = { scratch };
        int error = audit_open(&audit, session, x->now);
        audit_add(&audit, &batch, classifier, &r->place, json, x->now);
        if (error >= 0)
                error = audit_check(&audit, &batch, session);
        if (error >= 0)
                error = audit_item_explain(x, session, batch.items, r);
        audit_batch_clear(&batch);
        return error;
}

int diagnose_record(Session *session, const Source *source, const Place *place, Text json, const char *error,
                    WallTime now, Arena *arena, CallDiagnosis *ret)
{
        const Diagnoser x = { session_config(session), session_store(session), now, arena, ret };
        const JsonValue *root = NULL;
        Response r;
        *ret = (CallDiagnosis){ .at = place->record_time };
        const JsonFault fault = error ? JSON_FAULT_NONE : json_read(arena, json_unframed(json), source->limits, &root);
        if (!error)
                error = fault ? json_fault_text(fault)
                              : response_read(source, &x.config->fields, root, place, arena, &r);
        /* An ignored record, such as a survey preview, may lack an ID. */
        if (error && json_type(root) == JSON_OBJECT && response_is_ignored(&r)) {
                unflagged_explain(&x, AUDIT_IGNORED, &r);
                return 0;
        }
        if (error) {
                diagnosis_reason_set(&x, "unreadable", "the record cannot be read: %s", error);
                replay_advise(
                        &x, source, place,
                        "Have the record resent, or correct the source's format or fields.id, reload, then replay it");
                return 0;
        }
        response_date(&r);
        ret->at = r.submitted;
        ret->who = customer_label(&r, arena);
        return response_explain(&x, session, &r, json);
}

/* ---- Output ---- */

static int diagnosis_compare_unsettled_first(const void *left, const void *right)
{
        const CallDiagnosis *a = left, *b = right;
        return a->is_settled != b->is_settled ? a->is_settled - b->is_settled
                                              : (a->at.us < b->at.us) - (a->at.us > b->at.us);
}

void diagnoses_write(JsonWriter *w, CallDiagnosis *list, size_t count)
{
        if (count > 0) /* An empty list may be NULL, which qsort() does not allow. */
                qsort(list, count, sizeof(*list), diagnosis_compare_unsettled_first);
        json_field_open(w, "reasons", '[');
        for (const CallDiagnosis *d = list; d < list + count; d++)
                json_object(w, J_WORD("code", d->code), J_TEXT("who", d->who), J_INTEGER("case", d->case_number),
                            J_TIME("submitted_at", d->at), J_TEXT("reason", d->reason), J_TEXT("advice", d->advice),
                            J_TEXT("command", d->command.data
                                                      ? arena_join(w->buffer->arena, TEXT("closedloopctl "), d->command)
                                                      : TEXT_NONE));
        json_close(w, ']');
}
