#include "message/wording_customer.h"

#include "message/wording_names.h"
#include "text/grapheme.h"
#include "text/outside.h"

enum {
        NAME_CHARACTERS = 60,
        TITLE_CHARACTERS = 120,
        RENDERED_BYTES_MAX = 16 * 1024,
};

/* Formats a time with its date and time zone, because the customer may read the message days later and in another
 * zone. */
static Text time_text(const Facts *facts, WallTime t, Arena *arena)
{
        const Text time =
                wording_time(arena, &(Reader){ facts->reader_zone, facts->language }, WALL_NONE, t, DAY_NAMED);
        return time.data && facts->reader_zone
                       ? arena_join(arena, time, TEXT(" ("), wording_zone(arena, facts->reader_zone), TEXT(")"))
                       : time;
}

/* Returns the date of the feedback, as shown on the customer's page. The date lets a customer distinguish their
 * cases. */
static Text feedback_date(const Facts *facts, Arena *arena)
{
        const WallTime at = wall_earlier(facts->c->opened_at, facts->c->submitted_at);
        return wall_is_set(at)
                       ? wording_full_date(arena, facts->language, zone_day(facts->reader_zone ?: &ZONE_UTC, at))
                       : TEXT_NONE;
}

void wording_customer_values(const Facts *facts, Arena *arena, Text *ret_values)
{
        const Text name = facts->response ? response_text(facts->response, FIELD_NAME) : TEXT_NONE;
        for (size_t i = 0; i < WORDING_MAX; i++)
                ret_values[i] = TEXT_NONE;
        ret_values[WORDING_NUMBER] = arena_textf(arena, "%lld", (long long)facts->c->number);
        ret_values[WORDING_CUSTOMER] = ret_values[WORDING_CUSTOMER_FIRST] = outside_name(arena, name, NAME_CHARACTERS);
        ret_values[WORDING_OWNER] = ret_values[WORDING_OWNER_FIRST] = grapheme_isolate(arena, facts->owner_name);
        ret_values[WORDING_OUR_NAME] = facts->reader_name;
        if (facts->c->state == CASE_OPEN && wall_before(facts->now, facts->c->window_ends_at))
                ret_values[WORDING_ENDS] = time_text(facts, facts->c->window_ends_at, arena);
        ret_values[WORDING_SINCE] = feedback_date(facts, arena);
        ret_values[WORDING_DUE] = time_text(facts, facts->appointment, arena);
        ret_values[WORDING_FORMER] = time_text(facts, facts->former_appointment, arena);
        ret_values[WORDING_REACHED] = time_text(facts, facts->c->contacted_at, arena);
        ret_values[WORDING_NOTE] = facts->note;
        if (facts->is_mail)
                ret_values[WORDING_BY_MAIL] = TEXT("yes");
}

bool wording_customer_has(size_t name)
{
        static const bool HAS[WORDING_MAX] = {
                [WORDING_NUMBER] = true, [WORDING_CUSTOMER] = true,    [WORDING_CUSTOMER_FIRST] = true,
                [WORDING_OWNER] = true,  [WORDING_OWNER_FIRST] = true, [WORDING_OUR_NAME] = true,
                [WORDING_ENDS] = true,   [WORDING_DUE] = true,         [WORDING_BY_MAIL] = true,
                [WORDING_FORMER] = true, [WORDING_REACHED] = true,     [WORDING_NOTE] = true,
                [WORDING_SINCE] = true,
        };
        return name < WORDING_MAX && HAS[name];
}

static Wording title_and_body_render(const Mustache *template, const Text *values, Arena *arena)
{
        Text body = mustache_render(template, values, arena, RENDERED_BYTES_MAX), title = TEXT("");
        (void)text_split(&body, '\n', &title);
        return (Wording){ .title = grapheme_cut(arena, text_trim(title), TITLE_CHARACTERS), .body = text_trim(body) };
}

const char *wording_customer_link_label(Message message)
{
        if (message == MESSAGE_CUSTOMER_RESOLVED)
                return PHRASE("Answer yes or no");
        if (message <= MESSAGE_CUSTOMER_TRIED)
                return PHRASE("Tell us when to call");
        if (message == MESSAGE_CUSTOMER_MESSAGE)
                return PHRASE("Write to us");
        return PHRASE("Check progress");
}

Wording wording_customer_make(const Facts *facts, const Mustache *template, Arena *arena)
{
        Text values[WORDING_MAX + FIELDS_MAX] = { 0 };
        wording_customer_values(facts, arena, values);
        Wording wording = template ? title_and_body_render(template, values, arena) : (Wording){ 0 };
        const bool omits_text =
                facts->note.data && template && mustache_use(template, WORDING_NOTE) != MUSTACHE_INSERTED;
        if (wording.title.len == 0 || wording.body.len == 0 || omits_text) {
                Mustache *fallback = NULL;
                TextFault fault;
                must(mustache_compile(arena, wording_default(facts->message, false, facts->language), WORDING_NAMES,
                                      WORDING_NAME_COUNT, &fallback, &fault) == 0);
                wording = title_and_body_render(fallback, values, arena);
        }

        wording.link = facts->link;
        wording.label = text_from(phrase(facts->language, wording_customer_link_label(facts->message)));
        return wording;
}
