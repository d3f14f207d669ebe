/* improvement_edit.c - starts, updates, completes and drops improvements. */
#include "calendar/date.h"
#include "cluster/cluster.h"
#include "commands/command.h"
#include "commands/improvements.h"
#include "config/taxonomy.h"
#include "jobs/jobs.h"
#include "rules/timestamp.h"
#include "store/case_scan.h"
#include "text/grapheme.h"

enum {
        LINE_CHARACTERS_MAX = 120
};

typedef struct ImprovementEdit {
        /* The new values. Number 0 adds an improvement. An absent text leaves its field unchanged, and an empty text
         * clears it. */
        ImprovementUpdateArgs fields;
        ImprovementState closes_as; /* The state to close with; IMPROVEMENT_OPEN if the edit does not close it. */
        Text done_on;
} ImprovementEdit;

/* Fails the request because of one field, and returns false. `reason` is a PHRASE, which a form shows beside the
 * field. */
static bool field_reject(const PageView *p, const char *field, Text value, const char *reason)
{
        (void)act_reject(&p->q->act, field, reason);
        return request_fail(p->q, ERROR_USAGE, "--%s \"" TEXT_F "\": %s", field, TEXT_ARG(text_cut(value, 40)), reason);
}

static Text trimmed_or_absent(Text written)
{
        return text_trim(written).len > 0 ? text_trim(written) : TEXT_NONE;
}

static bool short_text_read(const PageView *p, const char *field, Text written, Text *line)
{
        if (!written.data)
                return true;
        *line = grapheme_clean(p->q->arena, written, REQUEST_TEXT_BYTES_MAX);
        return grapheme_count(p->q->arena, *line) <= LINE_CHARACTERS_MAX ||
               field_reject(p, field, written, PHRASE("Enter 120 characters or fewer"));
}

static bool day_check(const PageView *p, const char *field, Text written, bool is_read, int64_t day)
{
        return (is_read && day >= civil_days(2000, 1, 1) && day < civil_days(2100, 1, 1)) ||
               field_reject(p, field, written, PHRASE("Enter a date such as 2027-03-31"));
}

static bool due_day_parse(const PageView *p, Text written, int64_t *day)
{
        FutureTime t = { 0 };
        if (!written.data)
                return true;
        const char *fault = future_time_read(written, &(TimeContext){ p->config->zone, p->now }, p->q->arena, &t);
        *day = t.day;
        return day_check(p, "due", written, !fault, *day);
}

static bool done_day_parse(const PageView *p, Text written, int64_t *day)
{
        if (!written.data)
                return true;
        const bool is_read = day_said(text_trim(written), zone_day(p->config->zone, p->now), false, day) ||
                             !date_parse(text_trim(written), p->q->arena, day);
        return day_check(p, "on", written, is_read, *day);
}

/* Accepts a cause or unit that is not in the configuration if stored cases still have it. Otherwise rejects the
 * field. */
static bool name_check_used_by_cases(const PageView *p, const char *field, Text name, CaseFilter filter,
                                     const char *reason)
{
        int64_t count = 0;
        return store_answered(p->q, p->session, store_case_count(session_store(p->session), &filter, &count)) &&
               ((count > 0 && !text_is(name, FILTER_UNSET)) || field_reject(p, field, name, reason));
}

static void error_append_choices(const PageView *p, bool of_causes)
{
        const Taxonomy *taxonomy = p->config->reports.taxonomy;
        for (size_t i = 0; i < (of_causes ? p->config->cause_count : taxonomy->topic_count); i++)
                p->q->reason = arena_join(p->q->arena, p->q->reason, i == 0 ? TEXT(". Choose from: ") : TEXT(", "),
                                          of_causes ? p->config->causes[i] : taxonomy->topics[i].name);
}

static bool cause_or_topic_set(const PageView *p, Text cause, Text topic, Improvement *m)
{
        const char *unknown = PHRASE("This cause or topic does not exist");
        const Config *config = p->config;
        const bool is_omitted = !cause.data && !topic.data;
        const bool is_unchanged = text_equal(cause, m->cause) && text_equal(topic, m->topic);
        if (m->number > 0 && (is_omitted || is_unchanged))
                return true;
        if (!cause.data == !topic.data)
                return request_misused(p->q, TEXT("specify either --cause or --topic"));
        m->cause = cause.data ? cause_canonical(config, cause, p->q->arena) : TEXT_NONE;
        m->topic = topic.data ? topic_canonical(config, topic, p->q->arena) : TEXT_NONE;
        if (topic.data && !topic_find(config, m->topic))
                (void)field_reject(p, "topic", topic, unknown);
        if (cause.data && config->cause_count > 0 && !text_is_among(m->cause, config->causes, config->cause_count))
                (void)name_check_used_by_cases(p, "cause", cause, (CaseFilter){ .cause = cause }, unknown);
        if (p->q->error == ERROR_USAGE)
                error_append_choices(p, cause.data != NULL);
        return !p->q->error;
}

/* Validates the given fields and copies them to *m. An unchanged owner or unit is not checked, so that its removal
 * from the roster does not block other changes. */
static bool fields_apply(const PageView *p, const ImprovementUpdateArgs *a, Improvement *m)
{
        const Roster *roster = &p->config->roster;
        const Text unit = a->unit.data ? trimmed_or_absent(a->unit) : m->unit;
        if (!short_text_read(p, "title", a->title, &m->title) ||
            !short_text_read(p, "department", a->department, &m->department))
                return false;
        if (!m->title.data)
                return field_reject(p, "title", a->title, PHRASE("Enter a title"));
        if (a->owner.data && !text_equal(a->owner, m->owner) && !roster_person(roster, a->owner, p->now))
                return field_reject(p, "owner", a->owner, PHRASE("The owner must be a current member of staff"));
        if (unit.data && !text_equal(unit, m->unit) && !roster_has_unit(roster, unit) &&
            !name_check_used_by_cases(p, "unit", unit, (CaseFilter){ .unit = unit },
                                      PHRASE("This unit does not exist")))
                return false;
        m->unit = unit;
        m->owner = a->owner.data ? a->owner : m->owner;
        m->notes = a->notes.data ? trimmed_or_absent(a->notes) : m->notes;
        return due_day_parse(p, a->due, &m->due_day) &&
               cause_or_topic_set(p, trimmed_or_absent(a->cause), trimmed_or_absent(a->topic), m);
}

static bool state_change_apply(const PageView *p, const ImprovementEdit *edit, Improvement *m)
{
        const int64_t today = zone_day(p->config->zone, p->now);
        if (edit->fields.reopen) {
                m->state = IMPROVEMENT_OPEN;
                m->done_day = 0;
                m->closed_at = WALL_NONE;
        }
        if (edit->closes_as == IMPROVEMENT_OPEN)
                return true;
        if (m->state == IMPROVEMENT_OPEN) {
                m->state = edit->closes_as;
                m->done_day = m->state == IMPROVEMENT_DONE ? today : 0;
                m->closed_at = p->now;
        }
        if (m->state != edit->closes_as)
                return request_fail(p->q, ERROR_REFUSED, "%s",
                                    PHRASE("this improvement is already closed; reopen it first"));
        if (!done_day_parse(p, edit->done_on, &m->done_day))
                return false;
        if (edit->done_on.data && m->done_day > MAX_OF(today, zone_day(p->eyes.zone, p->now)))
                return field_reject(p, "on", edit->done_on, PHRASE("The completion date cannot be in the future"));
        return true;
}

static bool improvements_are_equal(const Improvement *a, const Improvement *b)
{
        return a->state == b->state && a->due_day == b->due_day && a->done_day == b->done_day &&
               text_equal(a->title, b->title) && text_equal(a->owner, b->owner) && text_equal(a->notes, b->notes) &&
               text_equal(a->department, b->department) && text_equal(a->cause, b->cause) &&
               text_equal(a->topic, b->topic) && text_equal(a->unit, b->unit);
}

/* Adds the improvement, unless an identical one exists. A repeated request, such as a double click, gets the
 * existing improvement in *m. */
static int improvement_add_unless_duplicate(Txn *tx, Improvement *m)
{
        Improvement *rows;
        const int count = store_improvements(tx->store, tx->arena, &rows);
        for (int i = 0; i < count; i++)
                if (improvements_are_equal(&rows[i], m)) {
                        *m = rows[i];
                        return 0;
                }
        return count < 0 ? count : improvement_save(tx, m->created_by, &(Improvement){ 0 }, m);
}

/* Checks that the user may make the edit, and loads the improvement unless it is new (number 0). */
static bool edit_authorize_and_load(const PageView *p, int64_t number, Improvement *m)
{
        if (number == 0)
                return improvement_may_create(&p->principal) ||
                       request_fail(p->q, ERROR_FORBIDDEN, "starting an improvement requires access to reports");
        return improvement_load_or_fail_request(p, number, m) &&
               (improvement_allows(m, &p->principal, OPERATION_EDIT_IMPROVEMENTS) ||
                request_fail(p->q, ERROR_FORBIDDEN, "this improvement belongs to another team"));
}

/* Validates and saves the edit. Returns a negative errno only for store errors: a refused edit fails the request,
 * writes nothing and returns 0. */
static int edit_validate_and_save(const PageView *p, Txn *tx, const ImprovementEdit *edit, Improvement *m)
{
        if (!arguments_are_storable(p->q) || !edit_authorize_and_load(p, edit->fields.number, m))
                return 0;
        const Improvement before = *m;
        if (!fields_apply(p, &edit->fields, m) || !state_change_apply(p, edit, m) || improvements_are_equal(&before, m))
                return 0;
        if (edit->fields.if_version > 0 && edit->fields.if_version != before.version) {
                (void)request_fail(p->q, ERROR_REFUSED, "%s",
                                   PHRASE("someone else has changed this improvement; check it and save again"));
                return 0;
        }
        if (m->number == 0)
                return improvement_add_unless_duplicate(tx, m);
        improvement_note_editor(&p->principal, &before, m);
        return improvement_save(tx, p->principal.person, &before, m);
}

static void edit_run(Request *q, const ImprovementEdit *edit, Session *session, WallTime now)
{
        const PageView p = page_view(q, session, now);
        Txn tx = txn_new(session, q->arena, now);
        Improvement m = { .created_by = q->principal.person, .created_at = now };
        const int r = cluster_begin(&tx);
        if (cluster_end(&tx, r < 0 ? r : edit_validate_and_save(&p, &tx, edit, &m)) < 0)
                (void)request_fail(q, ERROR_TEMPORARY, "could not save the improvement: %s", store_error(tx.store));
        if (q->error)
                return;
        json_open(&q->json, '{');
        improvement_write(&p, &m);
        json_close(&q->json, '}');
}

void command_improvement_add(Request *q, const ImprovementAddArgs *a, Session *session, WallTime now)
{
        const ImprovementUpdateArgs fields = { .title = a->title,
                                               .owner = a->owner,
                                               .due = a->due,
                                               .cause = a->cause,
                                               .topic = a->topic,
                                               .unit = a->unit,
                                               .department = a->department,
                                               .notes = a->notes };
        edit_run(q, &(ImprovementEdit){ fields }, session, now);
}

void command_improvement_update(Request *q, const ImprovementUpdateArgs *a, Session *session, WallTime now)
{
        edit_run(q, &(ImprovementEdit){ *a }, session, now);
}

void command_improvement_done(Request *q, const ImprovementDoneArgs *a, Session *session, WallTime now)
{
        edit_run(q, &(ImprovementEdit){ { a->number }, IMPROVEMENT_DONE, a->on }, session, now);
}

void command_improvement_drop(Request *q, const ImprovementDropArgs *a, Session *session, WallTime now)
{
        edit_run(q, &(ImprovementEdit){ { a->number }, IMPROVEMENT_DROPPED }, session, now);
}
