/* audit.c - implements `closedloopctl audit`, which runs an audit or dismisses earlier findings. */
#include "answers.h"
#include "base/clock.h"

typedef struct AuditCommand {
        Request *q;
        AuditRequest request;
} AuditCommand;

typedef struct Dismissal {
        Text source;
        int live; /* The number of in-memory warnings that feed_dismiss() has dismissed. */
} Dismissal;

static void on_audit_done(void *userdata)
{
        Request *q = ((AuditCommand *)userdata)->q;
        const AuditRequest *request = &((AuditCommand *)userdata)->request;
        const AuditReport *report = &request->report;
        if (report->is_incomplete)
                q->error = ERROR_TEMPORARY;
        else
                q->error = audit_report_has_losses(report) ? ERROR_REFUSED : ERROR_NONE;
        json_open(&q->json, '{');
        json_field_bool(&q->json, "repair", request->parameters.repairs);
        audit_report_write(report, &q->json);
        json_close(&q->json, '}');
        request_end(q);
}

static void findings_dismiss(Request *q, Session *session, WallTime now)
{
        const Text source = ((const Dismissal *)q->arguments)->source;
        const int count = audit_dismiss(session, source, now), live = ((const Dismissal *)q->arguments)->live;
        if (count == 0 && source.data && !config_source(session_config(session), source))
                request_fail(q, ERROR_NOT_FOUND, "there is no source \"" TEXT_F "\"", TEXT_ARG(source));
        else if (count < 0)
                request_fail(q, ERROR_TEMPORARY, "could not dismiss the findings: %s",
                             store_error(session_store(session)));
        else
                json_object(&q->json, J_INTEGER("dismissed", MAX_OF(count, live)));
}

static void on_dismissal_published(void *userdata)
{
        request_end(userdata);
}

static void findings_reload_after_dismissal(Request *q)
{
        auditor_reload_findings(q->backend->auditor, on_dismissal_published, q);
}

bool command_audit(Request *q, const AuditArgs *a)
{
        const AuditParameters p = { .source = a->source, .repairs = a->repair, .scope.since = a->since };
        if (wall_before(clock_wall(), p.scope.since))
                return request_fail(q, ERROR_USAGE, "--since is in the future");
        if (p.source.data && !config_source(*q->backend->config, p.source) && !a->dismiss)
                return request_fail(q, ERROR_NOT_FOUND, "there is no source \"" TEXT_F "\"", TEXT_ARG(p.source));
        if (a->dismiss) {
                if (p.repairs || wall_is_set(p.scope.since))
                        return request_misused(q, TEXT("--dismiss cannot be combined with --repair or --since"));
                Dismissal *d = q->arguments = arena_new_of(q->arena, Dismissal);
                *d = (Dismissal){ p.source, feed_dismiss(q->backend->feed, p.source) };
                q->then = findings_reload_after_dismissal;
                request_update(q, findings_dismiss);
                return true;
        }
        AuditCommand *c = arena_new_of(q->arena, AuditCommand);
        *c = (AuditCommand){ q, { .parameters = p, .arena = q->arena, .done = on_audit_done, .userdata = c } };
        q->progress = &c->request.progress;
        auditor_submit(q->backend->auditor, &c->request);
        return true;
}
