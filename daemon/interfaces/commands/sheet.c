#include "commands/sheet.h"

#include "answers.h"
#include "render/view.h"
#include "templates.h"

void sheet_put_framed(Buffer *b, const char *view, const JsonValue *root, const Language *language)
{
        const char *content = strstr(view, PAGE_MAIN);
        must(content != NULL);
        view_put_html(b, PAGE_HEAD_HTML, root, language);
        if (!json_is_true(json_get(root, TEXT("is_served")))) {
                buffer_put_literal(b, "<style>\n" PAGE_PAGE_CSS);
                view_put_html(b, "{brand.style}</style>\n", root, language);
        }
        const Text rest = arena_join(b->arena, (Text){ view, (size_t)(content - view) }, TEXT(PAGE_NAV_HTML),
                                     text_from(content), TEXT(PAGE_FOOT_HTML));
        view_put_html(b, rest.data, root, language);
}

void sheet_put_html(Buffer *b, const char *view, Text answer, const JsonValue *brand)
{
        const JsonValue *root;
        Buffer document = buffer_in(b->arena);
        JsonWriter w = json_writer(&document);
        must(json_read_in(b->arena, answer, &root) == JSON_FAULT_NONE);
        const Language *language = language_find(json_text(json_get(root, TEXT("language"))));
        json_open(&w, '{');
        json_members(&w, J_WORD("language", language_tag(language)),
                     J_BOOL("is_from_right", language_is_from_right(language)), J_RAW("page", answer));
        json_field_open(&w, "brand", '{');
        for (JsonWalk walk = json_walk(brand); json_next(&walk);) {
                json_key_text(&w, walk.key);
                json_put_text(&w, json_text(walk.value));
        }
        json_close(&w, '}');
        json_close(&w, '}');
        must(json_read_in(b->arena, buffer_text(&document), &root) == JSON_FAULT_NONE);
        sheet_put_framed(b, view, root, language);
}

/* ---- who asks, and for what ------------------------------------------------------------------------------------- */

bool sheet_reader(Request *q, const Config *config, WallTime now, SheetReader *ret)
{
        const AccessLevel level = access_decide(&q->principal, OPERATION_READ_REPORTS, NULL);
        const Person *person = roster_person(&config->roster, q->principal.person, now);
        *ret = (SheetReader){ person,
                              level == ACCESS_FULL ? (Leaders){ .count = 0 } : q->principal.teams,
                              person ? person->zone : config->zone,
                              request_notation(q, person ? language_find(person->language) : NULL, config->reports.currency) };
        return level != ACCESS_NONE ||
               request_fail(q, ERROR_NOT_FOUND, "this person is not a manager and is not listed in reports.readers");
}

bool sheet_reach(Request *q, Session *session, const FigureQuery *query, Reach *ret)
{
        *ret = (Reach){ 0 };
        return q->interface != INTERFACE_PAGE ||
               store_answered(q, session, reach_find(session_store(session), &q->principal, query, ret));
}

bool sheet_period(Request *q, OptionalInteger first, OptionalInteger last, const Zone *zone, WallTime *from,
                  WallTime *until)
{
        if (first.is_given)
                *from = zone_day_begins(zone, MAX_OF(first.value, INT64_C(1)));
        if (last.is_given)
                *until = zone_day_begins(zone, MAX_OF(last.value + 1, INT64_C(1)));
        if (!wall_is_set(*until) || wall_before(*from, *until))
                return true;
        const Person *reader = q->interface == INTERFACE_PAGE
                                       ? roster_person(&q->principal.config->roster, q->caller, q->principal.now)
                                       : NULL;
        return request_fail(
                q, ERROR_USAGE, "%s",
                reader ? phrase(language_find(reader->language), PHRASE("The end date cannot be before the start date."))
                       : "the period ends before it begins");
}
