#include "audit/report.h"

#define OUTCOME_NAME(id, name) name,
static const char *const OUTCOMES[] = { AUDIT_OUTCOMES(OUTCOME_NAME) };

static const struct {
        const char *name, *cause, *remedy;
} REASONS[MISSING_REASON_MAX] = {
        [MISSING_NOT_PROCESSED] = { "not_processed",
                                    "the record was consumed, but the response is not in the database" },
        [MISSING_SKIPPED] = { "skipped", "the partition's offset was moved past the record" },
        [MISSING_BEFORE_START] = { "before_start", "the record is older than source.start" },
        [MISSING_UNREAD] = { "unread", "the daemon has not reached the record and is making no progress",
                             "Run closedloopctl status to see why" },
        [MISSING_DEAD_LETTER] = { "dead_letter", "the record became a dead letter, but is now readable" },
        [MISSING_SOURCE_CHANGED] = { "source_changed",
                                     "the record was skipped before the source's mapping or topic changed" },
        [MISSING_ID_CONFLICT] = { "id_conflict", "an earlier release took the response for another customer's" },
        [MISSING_UNDELIVERED] = { "undelivered", "the case's notifications failed on every channel",
                                  "Fix the channel (see closedloopctl deliveries --failed) and run audit --repair, "
                                  "or assign the "
                                  "case to somebody else" },
        [MISSING_NO_PERSON] = { "no_person", "no notification to a person is queued or scheduled for the case" },
        [MISSING_ID_REUSED] = { "id_reused", "an edit was not applied to a response whose case had ended" },
};

const char *audit_reason_name(AuditReason reason)
{
        return REASONS[reason].name;
}

const char *audit_reason_cause(AuditReason reason)
{
        return REASONS[reason].cause;
}

AuditReport audit_report_new(Arena *arena)
{
        return (AuditReport){ .arena = arena,
                              .since = WALL_NEVER,
                              .missing = buffer_in(arena),
                              .expired = buffer_in(arena),
                              .sources = buffer_in(arena) };
}

static JsonWriter element_writer(Buffer *b)
{
        return (JsonWriter){ b, b->len > 0 };
}

void audit_report_batch(AuditReport *report, const Audit *a, const AuditBatch *batch)
{
        JsonWriter w = element_writer(&report->missing);
        for (const AuditItem *item = batch->items; item < batch->items + batch->count; item++) {
                if (item->outcome != AUDIT_MISSING)
                        continue;
                report->reasons[item->reason]++;
                if (report->listed == STORE_LIST_MAX)
                        continue;
                report->listed++;
                json_open(&w, '{');
                json_members(&w, J_TEXT("source", a->source->name), J_TEXT("topic", a->source->topic),
                             J_INTEGER("partition", item->place.partition), J_INTEGER("offset", item->place.offset),
                             J_TEXT("response_id", item->answer.response->id),
                             J_TIME("submitted_at", item->answer.response->submitted),
                             J_WORD("reason", REASONS[item->reason].name));
                if (item->case_number > 0)
                        json_field_integer(&w, "case", item->case_number);
                json_close(&w, '}');
        }
}

void audit_report_add_expired(AuditReport *report, const Audit *a, int32_t partition, int64_t offset, WallTime before)
{
        JsonWriter w = element_writer(&report->expired);
        json_object(&w, J_TEXT("source", a->source->name), J_INTEGER("partition", partition),
                    J_INTEGER("first_offset", offset), J_TIME("held_from", before));
}

void audit_report_source(AuditReport *report, const Audit *a, Text error)
{
        JsonWriter w = element_writer(&report->sources);
        for (AuditOutcome i = 0; i < AUDIT_OUTCOME_MAX; i++)
                report->outcomes[i] += a->outcomes[i];
        report->since = wall_earlier(report->since, a->since);
        report->expired_unread += a->expired_unread;
        report->is_incomplete |= error.data != NULL;
        json_object(&w, J_TEXT("source", a->source->name), J_TIME("since", a->since), J_TEXT("error", error),
                    J_TEXT("warning", a->warning), J_INTEGER("open_findings", a->open_findings),
                    J_TEXT("note", a->mention), J_TEXT("unnotified", a->unnotified));
        report->has_warnings |= a->warning.data || a->unnotified.data;
}

static void array_write(JsonWriter *w, const char *key, const Buffer *elements)
{
        json_field_open(w, key, '[');
        buffer_put(w->buffer, (Text){ elements->data, elements->len });
        json_close(w, ']');
}

void audit_report_write(const AuditReport *report, JsonWriter *w)
{
        int64_t responses = 0;
        json_field_open(w, "outcomes", '{');
        for (AuditOutcome i = 0; i < AUDIT_OUTCOME_MAX; i++) {
                json_field_integer(w, OUTCOMES[i], report->outcomes[i]);
                responses += report->outcomes[i];
        }
        json_close(w, '}');
        json_members(w, J_INTEGER("records", report->records), J_INTEGER("responses", responses),
                     J_TIME("since", report->since), J_BOOL("complete", !report->is_incomplete),
                     J_BOOL("clean", !report->is_incomplete && !audit_report_has_losses(report)),
                     J_BOOL("has_warnings", report->has_warnings), J_INTEGER("repaired", report->repaired),
                     J_INTEGER("expired_unread", report->expired_unread),
                     J_INTEGER("more_missing", report->outcomes[AUDIT_MISSING] - report->listed));
        array_write(w, "missing", &report->missing);
        array_write(w, "expired", &report->expired);
        array_write(w, "sources", &report->sources);
        json_field_open(w, "reasons", '[');
        for (AuditReason i = 0; i < MISSING_REASON_MAX; i++)
                if (report->reasons[i] > 0)
                        json_object(w, J_WORD("reason", REASONS[i].name), J_INTEGER("count", report->reasons[i]),
                                    J_WORD("cause", REASONS[i].cause),
                                    J_WORD("remedy", REASONS[i].remedy ? REASONS[i].remedy
                                                                       : "Run the audit again with --repair"));
        json_close(w, ']');
}
