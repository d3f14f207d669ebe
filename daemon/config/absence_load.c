/* Who is away, from tables and calendars; and how much one person is given. */
#include <string.h>

#include "config/absence_table.h"
#include "config/file.h"
#include "config/ics.h"
#include "config/loader.h"
#include "config/syntax.h"

/* ---- calendars -------------------------------------------------------------------------------------------------- */

/* Where a name stands in a title, and not as a part of another; SIZE_MAX: nowhere. Both end with a NUL. */
static size_t name_place(Text title, Text name)
{
        for (const char *at = title.data; at && name.len > 0 && (at = strcasestr(at, name.data)); at++)
                if ((at == title.data || !character_is_of_word(at - 1)) && !character_is_of_word(at + name.len))
                        return (size_t)(at - title.data);
        return SIZE_MAX;
}

/* "ana", "Ana: leave", "ana (ill)"; but Ana Souza, who is not in people.csv, is not she. */
static bool begins_with_id(Text title, Text id)
{
        if (name_place(title, id) != 0)
                return false;
        Text rest = text_trim(text_from_offset(title, id.len));
        return rest.len == 0 || rest.data[0] == ':' || (title.data[id.len] == ' ' && !character_is_capital(rest.data));
}

/* Whom its title names first, and most fully; else who has entered it, else its only attendee.
 * NULL: nobody, or two who are called alike. */
static const Person *event_person(const Roster *roster, const IcsEvent *e, WallTime at)
{
        const Person *best = NULL;
        size_t best_rank = SIZE_MAX;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++) {
                if (wall_before(at, p->from) || !wall_before(at, p->until))
                        continue;
                size_t named = name_place(e->summary, p->name);
                size_t place = begins_with_id(e->summary, p->id) ? 0 : MIN_OF(named, name_place(e->summary, p->email));
                size_t unsaid = e->summary.len - (named == place && named != SIZE_MAX ? p->name.len : 0);
                size_t by_address = p->email.len == 0                                  ? 2
                                    : text_is_in_any_case(e->organizer, p->email.data) ? 0
                                    : text_is_in_any_case(e->attendee, p->email.data)  ? 1
                                                                                       : 2;
                size_t rank = (MIN_OF(place, e->summary.len) * (e->summary.len + 1) + unsaid) * 3 + by_address;
                if ((place == SIZE_MAX && by_address == 2) || rank > best_rank)
                        continue;
                best = rank < best_rank ? p : NULL;
                best_rank = rank;
        }
        return best;
}

static WallTime known_since(const Config *config, WallTime now)
{
        return wall_sub(wall_sub(now, config->reaches_back), span_times(SPAN_DAY, 7));
}

const char *config_absences_read(const Config *config, Text origin, Text calendar, WallTime now, Arena *arena,
                                 AbsenceList *list, size_t *ret_strangers)
{
        const Span least = span_times(SPAN_HOUR, 4); /* nobody's cases are handed over for a visit to the dentist */
        IcsEvents events = { 0 };
        const char *fault =
                ics_read(calendar, known_since(config, now), wall_add(now, span_times(SPAN_DAY, 366)), arena, &events);
        *ret_strangers = 0;
        for (size_t i = 0; i < events.count; i++) {
                const IcsEvent *e = &events.items[i];
                const Person *p = event_person(
                        &config->roster, e, wall_later(wall_sub(now, config->reaches_back), (WallTime){ e->from.us }));
                *ret_strangers += !p;
                if (p && e->from.us > SPAN_DAY.us && e->until.us - e->from.us >= least.us)
                        absences_add(list,
                                     &(Absence){ p->id, ics_instant(e->from, p->zone), ics_instant(e->until, p->zone),
                                                 TEXT_NONE, origin },
                                     arena);
        }
        return fault;
}

static void calendar_read(Loader *l, Text file, Text content)
{
        size_t strangers;
        const char *fault =
                config_absences_read(l->config, file, content, l->now, l->arena, &l->config->absences, &strangers);
        if (fault)
                report_error(l->report, file, 0, "%s", fault);
        else if (strangers > 0 && !l->people_are_incomplete)
                report_warning(l->report, file, 0,
                               "events that name nobody of people.csv, by name or mail address: %zu", strangers);
}

static void file_take(Loader *l, const Setting *item)
{
        Text content;
        int r = loader_read(l, l->scratch, item->text, ICS_BYTES_MAX, &content);
        if (r < 0)
                setting_error(l, item, "absences: %s could not be read: %s", quoted(l, item->text), strerror(-r));
        else if (text_ends(item->text, TEXT(".ics")))
                calendar_read(l, item->text, content);
        else
                absence_table_read(l, item->text, content, known_since(l->config, l->now));
}

/* ---- the settings ----------------------------------------------------------------------------------------------- */

static AbsenceFeed feed_take(Loader *l, Setting *item)
{
        Text url = item->text;
        if (text_starts(url, TEXT("webcal:")))
                url = arena_join(l->arena, TEXT("https"), text_from_offset(url, strlen("webcal")));
        const char *fault = url_fault(url, "https|http", true, l->scratch), *host = strstr(url.data, "://") + 3;
        if (fault)
                setting_error(l, item, "absences: the address %s", fault);
        Text name =
                arena_textf(l->arena, "%.*s/%04x", (int)strcspn(host, "/?"), host, (unsigned)(text_hash(url) & 0xffff));
        item->text =
                arena_join(l->arena, (Text){ url.data, (size_t)(host - url.data) }, name, TEXT("***")); /* for -T */
        return (AbsenceFeed){ url, name };
}

static void budget_read(Loader *l, Budget *ret)
{
        static const char *const ways[] = { "delegate", "manager", "list" };
        const Setting *quiet = setting_get(l->tree->main, "quiet"), *budget = setting_get(quiet, "budget");
        Text rest = setting_text(quiet, "budget"), number;
        if (budget && !(text_split(&rest, ' ', &number) && text_integer(number, &ret->cases) && ret->cases > 0 &&
                        text_is(rest, "a week")))
                setting_error(l, budget, "quiet.budget %s is none; write it as \"20 a week\"", quoted(l, budget->text));
        ret->above = setting_texts(l->arena, quiet, "above_budget", &ret->above_count);
        for (size_t i = 0; i < ret->above_count; i++)
                if (!text_is_one_of(ret->above[i], ways))
                        setting_error(l, setting_get(quiet, "above_budget"),
                                      "quiet.above_budget %s is none of delegate, manager, list",
                                      quoted(l, ret->above[i]));
}

void load_absences(Loader *l)
{
        const Setting *list = setting_get(l->tree->main, "absences");
        AbsenceFeed *feeds = arena_array(l->arena, AbsenceFeed, (list ? setting_count(list) : 0) + 1);
        l->config->absence_feeds = feeds;
        l->config->absences_every = setting_span(l->tree->main, "absences_every");
        for (const Setting *item = NULL; (item = setting_item(list, item));)
                if (!item->is_bad && strstr(item->text.data, "://"))
                        feeds[l->config->absence_feed_count++] = feed_take(l, (Setting *)(uintptr_t)item);
                else if (!item->is_bad)
                        file_take(l, item);
        budget_read(l, &l->config->budget);
}
