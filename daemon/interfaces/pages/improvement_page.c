/* improvement_page.c - produces the data of /improvements/: the list and the form for a new improvement, or with
 * ?number= a single improvement. */
#include <errno.h>
#include <stdlib.h>

#include "commands/improvements.h"
#include "config/taxonomy.h"
#include "report/digest.h"
#include "text/sink.h"
#include "visit.h"

enum {
        ROWS_SHOWN = 5,        /* The number of matching cases shown, and of matching comments. */
        OWNER_ROWS_SHOWN = 20, /* The owner sees more comments, because they may lack access to the full list. */
};

static Text url_parameter(const PageView *p, const char *name)
{
        const Text value = text_trim(web_parameter(p->q->arena, p->query, name));
        return value.len > 0 && !text_is(value, FILTER_UNSET) ? value : TEXT_NONE;
}

static void option_write(const PageView *p, const char *prefix, Text name, Text label)
{
        json_object(&p->q->json, J_TEXT("value", arena_join(p->q->arena, text_from(prefix), name)),
                    J_TEXT("label", label));
}

/* Adds the causes and topics that the form offers. The lists include the current value even if the configuration no
 * longer has it. */
static void cause_and_topic_options_write(const PageView *p, const Improvement *m)
{
        JsonWriter *w = &p->q->json;
        const Config *config = p->config;
        const Taxonomy *taxonomy = config->reports.taxonomy;
        json_field_open(w, "causes", '[');
        for (size_t i = 0; i < config->cause_count; i++)
                option_write(p, "cause:", config->causes[i], cause_label(config, config->causes[i], p->eyes.language));
        if (m->cause.data && !text_is_among(m->cause, config->causes, config->cause_count))
                option_write(p, "cause:", m->cause, m->cause);
        json_close(w, ']');
        json_field_open(w, "topics", '[');
        for (size_t i = 0; i < taxonomy->topic_count; i++)
                option_write(p, "topic:", taxonomy->topics[i].name,
                             topic_label(&taxonomy->topics[i], p->eyes.language));
        if (m->topic.data && !topic_find(config, m->topic))
                option_write(p, "topic:", m->topic, m->topic);
        json_close(w, ']');
}

static int party_compare_by_name(const void *a, const void *b)
{
        return text_compare(party_name(*(const Party *)a), party_name(*(const Party *)b));
}

static void owner_options_write(const PageView *p, const Improvement *m)
{
        const Roster *roster = &p->config->roster;
        Party *staff = arena_array(p->q->arena, Party, roster->person_count);
        size_t count = 0;
        for (const Person *row = roster->persons; row < roster->persons + roster->person_count; row++)
                if (roster_person(roster, row->id, p->now) == row)
                        staff[count++].person = row;
        qsort(staff, count, sizeof(*staff), party_compare_by_name);
        json_field_open(&p->q->json, "owners", '[');
        for (size_t i = 0; i < count; i++) {
                const bool has_namesake = (i > 0 && party_compare_by_name(&staff[i - 1], &staff[i]) == 0) ||
                                          (i + 1 < count && party_compare_by_name(&staff[i], &staff[i + 1]) == 0);
                const Text id = party_id(staff[i]), name = party_name(staff[i]);
                option_write(p, "", id, has_namesake ? arena_join(p->q->arena, name, TEXT(" \u00b7 "), id) : name);
        }
        if (m->owner.data && !roster_person(roster, m->owner, p->now))
                option_write(p, "", m->owner, page_name(p, m->owner));
        json_close(&p->q->json, ']');
}

static void unit_options_write(const PageView *p, const Improvement *m)
{
        const Roster *roster = &p->config->roster;
        NameList units = { 0 };
        name_add(p->q->arena, &units, m->unit);
        for (size_t i = 0; i < roster->person_count; i++)
                name_add(p->q->arena, &units, roster->persons[i].unit);
        if (units.count > 0)
                qsort(units.items, units.count, sizeof(Text), text_order);
        json_field_open(&p->q->json, "units", '[');
        for (size_t i = 0; i < units.count; i++)
                json_put_text(&p->q->json, units.items[i]);
        json_close(&p->q->json, ']');
}

/* Writes a form field's posted value if there is one, as after a refusal, and otherwise its stored value. */
static void posted_or_stored_field_write(const PageView *p, const char *name, Text stored)
{
        const Visit *v = p->q->userdata;
        const Text typed = web_field(v->request, name);
        json_field_text(&p->q->json, name, typed.data ? typed : stored);
}

static void form_write(const PageView *p, const Improvement *m)
{
        Arena *arena = p->q->arena;
        json_field_open(&p->q->json, "form", '{');
        posted_or_stored_field_write(p, "title", m->title);
        posted_or_stored_field_write(p, "subject",
                                     m->cause.data   ? arena_join(arena, TEXT("cause:"), m->cause)
                                     : m->topic.data ? arena_join(arena, TEXT("topic:"), m->topic)
                                                     : TEXT_NONE);
        posted_or_stored_field_write(p, "unit", m->unit);
        posted_or_stored_field_write(p, "owner", m->owner);
        posted_or_stored_field_write(p, "department", m->department);
        posted_or_stored_field_write(p, "due", m->due_day > 0 ? tally_day_text(arena, m->due_day) : TEXT_NONE);
        posted_or_stored_field_write(p, "notes", m->notes);
        posted_or_stored_field_write(
                p, "on", tally_day_text(arena, m->done_day > 0 ? m->done_day : zone_day(p->eyes.zone, p->now)));
        cause_and_topic_options_write(p, m);
        owner_options_write(p, m);
        unit_options_write(p, m);
        json_close(&p->q->json, '}');
}

/* Writes the improvement's latest matching cases or comments that the user may see, as the member `key`. */
static bool matching_rows_write(const PageView *p, const Improvement *m, const char *key, bool lists_comments)
{
        Request *q = p->q;
        const Category *topic = m->topic.data ? topic_find(p->config, m->topic) : NULL;
        const CaseFilter filter = { .now = p->now,
                                    .unit = m->unit,
                                    .cause = m->cause,
                                    .limit = p->principal.has_counted_cases ? OWNER_ROWS_SHOWN : ROWS_SHOWN,
                                    .from = zone_day_begins(p->eyes.zone, improvement_cost_period_first_day(p, m)) };
        const CaseQuery query = { p->principal,
                                  p->config,
                                  filter,
                                  .topic = topic ? topic->when : NULL,
                                  .grantors = improvement_grantors(p, m),
                                  .lists_comments = lists_comments,
                                  .is_counted = true };
        CaseResults found = { 0 };
        if ((m->topic.data && !topic) ||
            (lists_comments && access_decide(&p->principal, OPERATION_READ_COMMENTS, NULL) == ACCESS_NONE))
                return true;
        int r = case_list(session_store(p->session), &query, q->arena, &found);
        if (!store_answered(q, p->session, r))
                return false;
        json_field_open(&q->json, key, '{');
        json_field_integer(&q->json, "total", found.total);
        json_field_open(&q->json, "rows", '[');
        for (size_t i = 0; i < found.count; i++) {
                ListRow row;
                r = list_row_load(p, &found.hits[i], q->arena, &row);
                if (!store_answered(q, p->session, r))
                        return false;
                json_open(&q->json, '{');
                r = list_row_write(p, &row, lists_comments, q->arena);
                if (!store_answered(q, p->session, r))
                        return false;
                json_close(&q->json, '}');
        }
        json_close(&q->json, ']');
        json_close(&q->json, '}');
        return true;
}

static bool improvement_details_write(const PageView *p, int64_t number)
{
        Arena *arena = p->q->arena;
        Improvement m;
        if (!improvement_load_or_fail_request(p, number, &m) || !improvement_write_with_effect_and_cost(p, &m))
                return false;
        if (improvement_allows(&m, &p->principal, OPERATION_EDIT_IMPROVEMENTS))
                form_write(p, &m);
        const Text filter = arena_join(arena, m.cause.data ? TEXT("cause=") : TEXT("topic="),
                                       sink_url(arena, m.cause.data ? m.cause : m.topic),
                                       m.unit.data ? TEXT("&unit=") : TEXT(""), sink_url(arena, m.unit));
        json_field_text(&p->q->json, "filter", filter);
        PageView owner = *p;
        owner.principal.has_counted_cases = true;
        return matching_rows_write(p, &m, "case_list", false) && matching_rows_write(p, &m, "comments", true) &&
               (!improvement_is_own(&m, &p->principal) || matching_rows_write(&owner, &m, "all_comments", true));
}

static bool improvement_list_write(const PageView *p)
{
        const Text cause = url_parameter(p, "cause"), topic = url_parameter(p, "topic");
        const Improvement proposed = {
                .cause = cause.data ? cause_canonical(p->config, cause, p->q->arena) : TEXT_NONE,
                .topic = topic.data ? topic_canonical(p->config, topic, p->q->arena) : TEXT_NONE,
                .unit = roster_canonical_unit(&p->config->roster, url_parameter(p, "unit")),
        };
        const Visit *v = p->q->userdata;
        const bool may_start = improvement_may_create(&p->principal);
        const bool is_starting = may_start && (p->query.len > 0 || v->request->is_post);
        if (is_starting)
                form_write(p, &proposed);
        json_field_bool(&p->q->json, "may_start", may_start);
        json_key(&p->q->json, "improvements");
        return improvements_write(p, is_starting ? TEXT("open") : TEXT_NONE);
}

int page_own_open_improvements_write(const PageView *p)
{
        const Visit *v = p->q->userdata;
        Improvement *rows = NULL;
        const int count =
                v->improvements_owned > 0 ? store_improvements(session_store(p->session), p->q->arena, &rows) : 0;
        json_field_open(&p->q->json, "improvements", '[');
        for (int i = 0; i < count; i++)
                if (rows[i].state == IMPROVEMENT_OPEN && improvement_is_own(&rows[i], &p->principal)) {
                        json_open(&p->q->json, '{');
                        improvement_write(p, &rows[i]);
                        json_close(&p->q->json, '}');
                }
        json_close(&p->q->json, ']');
        return MIN_OF(count, 0);
}

int improvements_page(const PageView *p)
{
        const Text given = url_parameter(p, "number");
        int64_t number = 0;
        if (given.data && !text_integer(given, &number))
                return -ENOENT;
        json_open(&p->q->json, '{');
        json_field_bool(&p->q->json, "is_saved", url_parameter(p, "saved").data != NULL);
        if (!(given.data ? improvement_details_write(p, number) : improvement_list_write(p)))
                return -EINVAL;
        json_close(&p->q->json, '}');
        return 0;
}
