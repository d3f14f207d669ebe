/* absence_page.c - records and ends the absences of the user and their team, and previews which work would be handed
 * over. */
#include <errno.h>

#include "commands/absences.h"
#include "math/tally.h"
#include "query/absence_preview.h"
#include "team.h"
#include "templates.h"
#include "text/sink.h"
#include "visit.h"

enum {
        ROWS_MAX = 100, /* The preview lists at most this many items per AbsenceEffect. */
        QUERY_BYTES_MAX = 1000
};

/* The page on which an invalid absence form is shown again if it was posted to /me/. */
static const PageKind FORM_OF_OWN_PAGE = { absence_page, PAGE_ABSENCE_HTML, "absence" };

/* Returns a field from the posted form, or else from the URL. An empty field is absent. */
static Text form_or_url_field_read(const Visit *v, const char *name)
{
        const Text posted = web_field(v->request, name);
        const Text value = text_trim(posted.data ? posted : visit_parameter(v, name));
        return value.len > 0 ? value : TEXT_NONE;
}

static AwayArgs form_read(const Visit *v)
{
        const Text person = form_or_url_field_read(v, "person");
        const bool is_end = web_field(v->request, "back").data != NULL;
        return (AwayArgs){ .person = person.data ? roster_canonical_id(&v->config->roster, person) : v->link.person,
                           .from = form_or_url_field_read(v, is_end ? "back" : "from"),
                           .until = form_or_url_field_read(v, "until"),
                           .delegate = roster_canonical_id(&v->config->roster, form_or_url_field_read(v, "to")),
                           .back = is_end };
}

/* ---- the page ---------------------------------------------------------------------------------------------------- */

/* Returns the initial values of the form. The last day is today, or the end of the current absence, so that saving
 * does not shorten that absence by accident. */
static AwayArgs form_initial_values(const PageView *p, const Person *person)
{
        const Absence *current = absence_at(session_absences(p->session), person->id, p->now);
        const WallTime last = current ? wall_sub(current->until, SPAN_SECOND) : p->now;
        return (AwayArgs){ .person = person->id,
                           .until = tally_day_text(p->q->arena, zone_day(person->zone, last)),
                           .delegate = current ? arena_text(p->q->arena, current->delegate) : TEXT_NONE };
}

static void form_error_add(Visit *v, const char *argument, const AwayArgs *form, const Request *check)
{
        if (!form->until.data)
                visit_field_error_add(v, "until", PHRASE("Enter the last day"));
        /* A form from /me/ gets HTTP 409 with the command's own reason instead. */
        else if (v->kind == &FORM_OF_OWN_PAGE)
                return;
        else if (strcmp(argument, "delegate") == 0)
                visit_field_error_add(v, "to", PHRASE("Choose a colleague"));
        else
                visit_field_error_add(v, argument,
                                      check->error == ERROR_USAGE ? PHRASE("Enter a valid date") : check->reason.data);
        v->refused = TEXT_NONE;
}

static int preview_effect_write(const PageView *p, const AbsencePreview *preview, AbsenceEffect effect)
{
        static const char *const NAMES[ABSENCE_EFFECT_MAX] = { "moves", "covers", "keeps" };
        JsonWriter *w = &p->q->json;
        int count = 0;
        json_open(w, '{');
        json_field_open(w, "items", '[');
        for (size_t i = 0; i < preview->count; i++) {
                const PreviewItem *item = &preview->items[i];
                if (item->effect != effect || ++count > ROWS_MAX)
                        continue;
                const int r = team_item_write(p, &item->work, effect == ABSENCE_KEEPS ? TEXT_NONE : party_id(item->to));
                if (r < 0)
                        return r;
        }
        json_close(w, ']');
        json_members(w, J_WORD("effect", NAMES[effect]), J_INTEGER("count", count),
                     J_INTEGER("omitted", MAX_OF(count - ROWS_MAX, 0)));
        json_close(w, '}');
        return 0;
}

static int preview_write(const PageView *p, const Person *person, const Absence *a)
{
        JsonWriter *w = &p->q->json;
        const Reader local = { person->zone, p->eyes.language };
        AbsencePreview preview;
        int r = absence_preview(p->session, a, p->now, p->q->arena, &preview);
        if (r < 0)
                return r;
        const Text delegate = party_is_somebody(preview.delegate) ? party_id(preview.delegate) : TEXT_NONE;
        json_field_open(w, "preview", '{');
        json_members(w, J_TEXT("first_day", wording_day(p->q->arena, &local, a->from)),
                     J_TEXT("last_day", wording_day(p->q->arena, &local, wall_sub(a->until, SPAN_SECOND))),
                     J_TEXT("stand_in_name", page_name(p, delegate)), J_BOOL("is_later", wall_before(p->now, a->from)),
                     J_BOOL("is_unavailable", a->delegate.data && !text_equal(a->delegate, delegate)));
        json_field_open(w, "effects", '[');
        for (AbsenceEffect effect = 0; effect < ABSENCE_EFFECT_MAX; effect++) {
                r = preview_effect_write(p, &preview, effect);
                if (r < 0)
                        return r;
        }
        json_close(w, ']');
        json_close(w, '}');
        return r;
}

static int form_and_preview_write(const PageView *p, const Person *person)
{
        Visit *v = p->q->userdata;
        const AwayArgs given = form_read(v);
        const bool is_filled = !given.back && (v->request->is_post || visit_parameter(v, "until").data);
        const AwayArgs form = is_filled ? given : form_initial_values(p, person);
        json_key(&p->q->json, "form");
        json_object(&p->q->json, J_TEXT("from", form.from), J_TEXT("until", form.until), J_TEXT("to", form.delegate),
                    J_TEXT("to_name", page_name(p, form.delegate)), J_BOOL("is_filled", is_filled));
        Request check;
        Absence a;
        request_init(&check, NULL, p->q->arena, NULL, NULL);
        const char *invalid = absence_parse(&check, &form, &p->config->roster, p->now, &a);
        if (invalid && is_filled)
                form_error_add(v, invalid, &form, &check);
        return invalid ? 0 : preview_write(p, person, &a);
}

static void members_write(const PageView *p)
{
        const TextList members = team_members_except_user(p);
        json_field_open(&p->q->json, "members", '[');
        for (size_t i = 0; i < members.count; i++) {
                json_open(&p->q->json, '{');
                person_and_absences_write(p, members.texts[i]);
                json_close(&p->q->json, '}');
        }
        json_close(&p->q->json, ']');
}

int absence_page(const PageView *p)
{
        const Visit *v = p->q->userdata;
        JsonWriter *w = &p->q->json;
        const Person *person = roster_person(&p->config->roster, form_read(v).person, p->now);
        if (!person || !person_is_user_or_team_member(p, person->id))
                return -ENOENT;
        json_open(w, '{');
        person_and_absences_write(p, person->id);
        json_members(w, J_BOOL("is_own", person == p->reader), J_TEXT("saved", visit_parameter(v, "saved")));
        if (person == p->reader)
                members_write(p);
        int r = page_colleagues_write_and_count_present(p, person->id, true);
        if (r < 0)
                return r;
        r = form_and_preview_write(p, person);
        json_close(w, '}');
        return r;
}

/* ---- the forms --------------------------------------------------------------------------------------------------- */

static Text absence_page_url(const Visit *v, Text person)
{
        Arena *arena = v->request->arena;
        return arena_join(arena, TEXT("../absence/"), v->request->path, TEXT("?person="), sink_url(arena, person));
}

static void on_saved(Request *q)
{
        Visit *v = q->userdata;
        const AwayArgs *a = q->arguments;
        v->refused = q->error ? request_refusal(q) : TEXT_NONE;
        if (q->error)
                visit_show(v);
        else if (v->kind == &FORM_OF_OWN_PAGE)
                visit_redirect(v, v->request->path);
        else
                visit_redirect(v, arena_join(q->arena, absence_page_url(v, a->person),
                                             a->back ? TEXT("&saved=end") : TEXT("&saved=absence")));
}

/* Redirects to the preview's URL. Preview and Save are buttons of one POST form, and the preview needs its own URL
 * so that Reload and Back work. */
static void preview_redirect(Visit *v, const AwayArgs *form)
{
        Arena *arena = v->request->arena;
        visit_redirect(v, arena_join(arena, absence_page_url(v, form->person), TEXT("&from="),
                                     sink_url(arena, form->from), TEXT("&until="), sink_url(arena, form->until),
                                     TEXT("&to="), sink_url(arena, form->delegate)));
}

void absence_form_post(Visit *v)
{
        const AwayArgs form = form_read(v);
        const bool is_preview = web_field(v->request, "preview").data != NULL;
        if (v->kind->data != absence_page && (form.back || web_field(v->request, "until").data))
                v->kind = &FORM_OF_OWN_PAGE;
        if (is_preview && v->request->body.len <= QUERY_BYTES_MAX) {
                preview_redirect(v, &form);
        } else if (!is_preview && (form.back || form.until.data)) {
                visit_request_init(v, &v->q, on_saved);
                *(AwayArgs *)arguments_begin(&v->q, command_get(COMMAND_AWAY)) = form;
                visit_command_run(v, &v->q);
        } else {
                visit_show(v);
        }
}
