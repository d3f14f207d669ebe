/* digest_words.c - a digest in its reader's language: three numbers, bars, two customers, and a few notes. */
#include <math.h>
#include <stdlib.h>

#include "deliver/link.h"
#include "jobs/downtime.h"
#include "query/query.h"
#include "report/digest.h"
#include "report/summary.h"
#include "roster/person_label.h"
#include "stats/shifts.h"
#include "store/digests.h"
#include "text/grapheme.h"
#include "text/sink.h"
#include "txn/credit.h"

enum {
        NUMBERS = 3,
        BARS_MAX = 4,
        NAMES_MAX = 8,        /* of a list, in the mail */
        IMPROVEMENTS_MAX = 3, /* likewise */
        NAME_CHARACTERS = 40,
        TOPIC_MENTIONS_MIN = 2,    /* of the top topic */
        WELL_PERCENT = 90,         /* reached in time */
        NO_COMPLAINT_PERCENT = 20, /* of a rule's closed cases are many */
        UNANSWERED = 3,            /* digests in a row ... */
        ANSWER_DAYS = 3            /* ... for which there was so much time */
};

#define say_with(g, english, ...) phrase_with((g)->arena, (g)->notation.language, (english), __VA_ARGS__)

static Text say(const Digesting *g, const char *english)
{
        return text_from(phrase(g->notation.language, english));
}

static Text say_count(const Digesting *g, const char *one, const char *many, int64_t count)
{
        return localize_count(one, many, count, g->notation.language, g->arena);
}

static Text day_text(const Digesting *g, WallTime t)
{
        return wording_day(g->arena, &(Reader){ g->reader->zone, g->notation.language }, t);
}

static Text count_text(const Digesting *g, int64_t count)
{
        return quantity_text(QUANTITY_COUNT, (double)count, &g->notation, g->arena);
}

static Text name_text(const Digesting *g, Text name)
{
        return grapheme_isolate(g->arena, grapheme_excerpt(g->arena, name, NAME_CHARACTERS));
}

/* What there is of them. */
static Text both(const Digesting *g, Text one, const char *between, Text other)
{
        return !one.data ? other : !other.data ? one : arena_join(g->arena, one, text_from(between), other);
}

/* Absent: it has no links. */
static Text url_with(const Digesting *g, const char *page, int64_t sequence, CaseId id, Text query)
{
        const WebAccess *web = &g->config->web;
        const Link link = { 0, (int32_t)sequence, g->reader->id, g->links_until, id, .is_stable = g->has_stable_links,
                            .key = person_key(g->reader) };
        if (!wall_is_set(g->links_until) || !link_url(web, &link, g->arena).data)
                return TEXT_NONE;
        return arena_join(g->arena, web->url, text_from(page), link_token(web->key.value, &link, g->arena), query);
}

static Text url_of(const Digesting *g, const char *page, Text query)
{
        return url_with(g, page, g->digest.row, link_id(g->digest.due_at, person_key(g->reader)), query);
}

static Text leaders_url(const Digesting *g, const char *page, Text query)
{
        const int64_t days = g->days[1] * LINK_DAYS + g->days[0] - g->days[1];
        return g->has_board ? url_with(g, page, days, (CaseId){ 0 }, query) : TEXT_NONE;
}

/* "cause=billing"; absent without a value. */
static Text filter_text(const Digesting *g, const char *name, Text value)
{
        return value.data ? arena_join(g->arena, text_from(name), TEXT("="), sink_url(g->arena, value)) : TEXT_NONE;
}

/* The list behind a figure, in the digest's scope. period: 0 its own days, 1 those before, and so on. */
static Text list_url(const Digesting *g, const char *page, int period, const char *figure, Text filter)
{
        const Text scope = g->query.under.count ? TEXT("scope=team") : g->sees_all ? TEXT_NONE : TEXT("scope=all");
        const Text days = arena_join(g->arena, TEXT("?from="), tally_day_text(g->arena, g->days[period + 1]),
                                     TEXT("&until="), tally_day_text(g->arena, g->days[period] - 1));
        const Text whose = both(g, scope, "&", filter_text(g, grouping_text(g->query.scope), g->query.name));
        const Text what = both(g, filter, "&", filter_text(g, "figure", text_from(figure)));
        return url_with(g, page, 0, (CaseId){ 0 }, both(g, days, "&", both(g, whose, "&", what)));
}

static Text cases_url(const Digesting *g, int period, const char *figure, Text cause)
{
        return g->reach.has_cases ? list_url(g, "/cases/", period, figure, filter_text(g, "cause", cause)) : TEXT_NONE;
}

/* figures: of all cases or of one cause. Absent: the list would be empty. */
static Text figure_url(const Digesting *g, int period, const Figures *figures, FigureId id)
{
        const Moments *m = &figures->of[id].moments;
        const bool has_cases = FIGURE_KINDS[id].quantity == QUANTITY_MONEY ? fabs(m->sum) > 0 : m->n > 0;
        return has_cases ? cases_url(g, period, FIGURE_KINDS[id].key, figures->name) : TEXT_NONE;
}

static Text cause_comments_url(const Digesting *g, Text cause)
{
        if (!g->reach.has_comments ||
            reach_has_comment(session_store(g->session), g->config, &g->query, TEXT_NONE, cause) <= 0)
                return TEXT_NONE;
        return list_url(g, "/feedback/", 0, "cases", filter_text(g, "cause", cause));
}

static Text improvement_url(const Digesting *g, const Improvement *m)
{
        return leaders_url(g, "/improvements/", arena_textf(g->arena, "?number=%lld", (long long)m->number));
}

/* ---- numbers ---------------------------------------------------------------------------------------------------- */

static Text figure_text(const Digesting *g, const Figures *figures, FigureId id)
{
        const Figure *f = &figures->of[id];
        if (!f->is_enough) { /* A small group's counts take the place of its percentage. */
                const Text counts = figure_counts(f, FIGURE_KINDS[id].quantity, &g->notation, g->arena);
                return counts.data ? counts : say(g, PHRASE("not enough data"));
        }
        const Text text = quantity_text(FIGURE_KINDS[id].quantity, f->estimate.value, &g->notation, g->arena);
        return text.data ? text : say(g, PHRASE("not known yet"));
}

static const char *const BEFORE[DIGEST_KIND_MAX] = { PHRASE("previous week: %figure%"), PHRASE("previous month: %figure%"),
                                                     PHRASE("previous year: %figure%") };

typedef struct DigestNumber {
        const char *key;
        Text name, text, before, url;
        Text counts, counts_before; /* behind a percentage */
        bool is_number;
} DigestNumber;

/* "previous week: 85%". Absent if there is nothing to compare with. */
static Text before_text(const Digesting *g, Text figure)
{
        const bool has_before = g->digest.kind != DIGEST_FIRST || g->tables[1].all.cases > 0;
        return has_before && figure.data ? say_with(g, BEFORE[g->digest.kind], { "figure", figure }) : TEXT_NONE;
}

static void number_write(const Digesting *g, DigestNumber number)
{
        json_object(g->json, J_WORD("key", number.key), J_TEXT("name", number.name), J_TEXT("text", number.text),
                    J_BOOL("is_number", number.is_number), J_TEXT("url", number.url),
                    J_TEXT("before", before_text(g, number.before)), J_TEXT("counts", number.counts),
                    J_TEXT("counts_before", number.counts_before),
                    J_TEXT("before_in_counts", before_text(g, number.counts_before)));
}

static Text counts_text(const Digesting *g, const Figures *figures, FigureId id)
{
        const Figure *f = &figures->of[id];
        return f->is_enough ? figure_counts(f, FIGURE_KINDS[id].quantity, &g->notation, g->arena) : TEXT_NONE;
}

static void figure_number_write(const Digesting *g, FigureId id)
{
        const Figures *now = &g->tables[0].all, *before = &g->tables[1].all;
        number_write(g, (DigestNumber){
                .key = FIGURE_KINDS[id].key,
                .name = say(g, FIGURE_KINDS[id].title),
                .text = figure_text(g, now, id),
                .before = figure_text(g, before, id),
                .url = figure_url(g, 0, now, id),
                .counts = now->of[id].is_enough ? figure_basis(now, id, &g->notation, g->arena) : TEXT_NONE,
                .counts_before = counts_text(g, before, id),
                .is_number = now->of[id].is_enough && isfinite(now->of[id].estimate.value),
        });
}

/* The most costly first, or where no cost is known the most frequent; as far as there is enough to say it. */
static FigureGroups causes_of(const Digesting *g)
{
        const FigureGroups all = g->tables[0].by[DIGEST_BY_CAUSE];
        FigureGroups causes = { arena_array(g->arena, Figures, all.count), 0 };
        for (size_t i = 0; i < all.count; i++)
                if (all.items[i].name.data && all.items[i].cases >= g->config->reports.at_least)
                        causes.items[causes.count++] = all.items[i];
        return causes;
}

/* Returns whether the first of causes_of() is the costliest of all causes. */
static bool causes_rank_by_cost(const Digesting *g)
{
        const FigureGroups all = g->tables[0].by[DIGEST_BY_CAUSE];
        return summary_ranks_by_cost(all) && all.items[0].cases >= g->config->reports.at_least;
}

static Text cause_text(const Digesting *g, Text cause)
{
        return name_text(g, cause_label(g->config, cause, g->notation.language));
}

static void cause_number_write(const Digesting *g, const Figures *cause)
{
        const FigureGroups before = g->tables[1].by[DIGEST_BY_CAUSE];
        int64_t cases = 0;
        for (size_t i = 0; i < before.count; i++)
                if (text_equal(before.items[i].name, cause->name))
                        cases = before.items[i].cases;
        number_write(g, (DigestNumber){
                .key = "cause",
                .name = say_with(g, PHRASE("cases about %cause%"), { "cause", cause_text(g, cause->name) }),
                .text = count_text(g, cause->cases),
                .before = count_text(g, cases),
                .url = cases_url(g, 0, "cases", cause->name),
                .is_number = true,
        });
}

static void numbers_write(const Digesting *g)
{
        static const FigureId OF_ROLE[ROLE_MAX][NUMBERS] = {
                [ROLE_DIRECTOR] = { FIGURE_IN_TIME, FIGURE_RECOVERY, FIGURE_KEPT },
                [ROLE_MANAGER] = { FIGURE_IN_TIME, FIGURE_WORKING_WAIT, FIGURE_RECOVERY },
                [ROLE_FINANCE] = { FIGURE_KEPT, FIGURE_AT_RISK, FIGURE_LOST_IN_PERIOD },
                [ROLE_OPERATIONS] = { FIGURE_IN_TIME, FIGURE_RECOVERY, FIGURE_COST },
                [ROLE_SERVICE] = { FIGURE_IN_TIME, FIGURE_WAIT, FIGURE_WORKING_WAIT },
                [ROLE_PROGRAMME] = { FIGURE_IN_TIME, FIGURE_WAIT, FIGURE_RECOVERY },
        };
        const Figures *now = &g->tables[0].all;
        const FigureGroups causes = causes_of(g);
        json_field_open(g->json, "numbers", '[');
        for (size_t i = 0; i < NUMBERS; i++) {
                FigureId id = OF_ROLE[g->role][i];
                if (id == FIGURE_KEPT && g->config->reports.hides_kept)
                        id = g->role == ROLE_FINANCE ? FIGURE_RECOVERY : FIGURE_AT_RISK;
                if (g->role != ROLE_FINANCE && FIGURE_KINDS[id].quantity == QUANTITY_MONEY && !now->of[id].is_enough)
                        id = FIGURE_WAIT;
                if (g->role == ROLE_OPERATIONS && i < causes.count)
                        cause_number_write(g, &causes.items[i]);
                else
                        figure_number_write(g, id);
        }
        json_close(g->json, ']');
}

static void bar_write(const Digesting *g, Text name, const Figures *figures, FigureId id, double whole, Text url)
{
        const int64_t percent = (int64_t)fmin(100, fmax(0, 100 * figures->of[id].estimate.value / whole + 0.5));
        if (figures->of[id].is_enough)
                json_object(g->json, J_TEXT("name", name), J_TEXT("text", figure_text(g, figures, id)),
                            J_INTEGER("percent", percent), J_INTEGER("rest", 100 - percent), J_TEXT("url", url),
                            J_TEXT("counts", counts_text(g, figures, id)));
}

/* Two periods are in the numbers already. */
static void bars_write(const Digesting *g)
{
        const bool is_of_causes =
                g->role == ROLE_FINANCE || g->role == ROLE_OPERATIONS || g->digest.kind == DIGEST_FIRST;
        /* The programme's has more notes, and as little room. */
        const bool has_course = !is_of_causes && g->role != ROLE_PROGRAMME && g->tables[2].all.cases > 0;
        const FigureGroups all = g->tables[0].by[DIGEST_BY_CAUSE];
        const FigureGroups causes = causes_rank_by_cost(g) ? causes_of(g) : (FigureGroups){ 0 };
        const Figures *rest = causes.count > 0 ? &all.items[all.count - 1] : NULL;
        const bool has_rest =
                rest && !rest->name.data && rest->of[FIGURE_COST].is_enough && rest->of[FIGURE_COST].moments.sum > 0;
        const double longest = fmax(1, rest ? causes.items->of[FIGURE_COST].estimate.value : 0);
        json_field_text(g->json, "bars_title",
                        say(g, is_of_causes ? PHRASE("Causes by revenue lost or at risk") : PHRASE("Contacted on time")));
        json_field_open(g->json, "bars", '[');
        for (size_t i = 0; is_of_causes && i < MIN_OF(causes.count, (size_t)BARS_MAX); i++)
                bar_write(g, cause_text(g, causes.items[i].name), &causes.items[i], FIGURE_COST, longest,
                          figure_url(g, 0, &causes.items[i], FIGURE_COST));
        if (is_of_causes && has_rest)
                bar_write(g, say(g, PHRASE("No cause recorded")), rest, FIGURE_COST, INFINITY,
                          g->reach.has_cases ? list_url(g, "/cases/", 0, "cost", TEXT("group=cause%3D")) : TEXT_NONE);
        for (int i = DIGEST_PERIODS - 1; has_course && i >= 0; i--)
                bar_write(g,
                          say_with(g, PHRASE("From %day%"),
                                   { "day", day_text(g, zone_day_begins(g->reader->zone, g->days[i + 1])) }),
                          &g->tables[i].all, FIGURE_IN_TIME, 1, figure_url(g, i, &g->tables[i].all, FIGURE_IN_TIME));
        json_close(g->json, ']');
}

/* ---- customers -------------------------------------------------------------------------------------------------- */

/* "Marta Silva, Hotel Sol (2 of 10)"; without consent nothing that they could be known by. */
static int customer_text(const Digesting *g, const Voice *v, Text *ret)
{
        CaseSight s;
        int r = query_case(g->session, v->number, g->reader->id, g->now, g->arena, &s);
        if (r < 0)
                return r;
        *ret = v->may_quote ? both(g, s.values[WORDING_CUSTOMER_FIRST], ", ", s.values[WORDING_ACCOUNT])
                            : arena_capital(g->arena, say(g, PHRASE("a customer")));
        /* A reader with partial access could match a masked comment to a name by its score. */
        const bool hides_score = v->access == ACCESS_PARTIAL && !v->may_quote && v->words.data;
        if (s.values[WORDING_SCORE].data && !hides_score)
                *ret = arena_join(g->arena, *ret, TEXT(" ("), s.values[WORDING_SCORE], TEXT(")"));
        return 0;
}

/* When the first customer's words cannot be quoted. */
static bool leads_with_topic(const Digesting *g)
{
        const Voice *first = g->unhappy.count > 0 ? g->unhappy.items : g->won.items;
        const bool has_top_topic = g->topics.count > 0 && g->topics.items[0].count >= TOPIC_MENTIONS_MIN;
        return has_top_topic && !(first->may_quote && first->words.data);
}

static void topic_write(const Digesting *g)
{
        const TopicCount *top = g->topics.items;
        const Text label = name_text(g, topic_label(top->topic, g->notation.language));
        const Text share = say_with(g, PHRASE("Mentioned in %n% of %all% comments"), { "n", count_text(g, top->count) },
                                    { "all", count_text(g, g->topics.comments) });
        const Text before = say_with(g, BEFORE[g->digest.kind], { "figure", count_text(g, top->previous) });
        const Text url = list_url(g, "/feedback/", 0, FIGURE_OF_COMMENTS, filter_text(g, "topic", top->topic->name));
        json_object(g->json, J_TEXT("topic", top->topic->name), J_TEXT("url", g->reach.has_comments ? url : TEXT_NONE),
                    J_TEXT("words", say_with(g, PHRASE("Top topic: %topic%"), { "topic", label })),
                    J_TEXT("who", both(g, share, "; ", before)));
}

/* A mask knows only the names that came with the answer, and a mail cannot be taken back: masked words are for the page. */
static int voice_write(const Digesting *g, const Voice *v, const char *sentence)
{
        Text who = TEXT_NONE;
        int r = customer_text(g, v, &who);
        who = both(g, say_with(g, sentence, { "customer", who }), " ",
                   v->may_quote || leads_with_topic(g) ? TEXT_NONE : say(g, PHRASE("They haven't agreed to be quoted.")));
        if (v->second_score.is_known && v->may_quote)
                who = both(g, who, " ",
                           say_with(g, PHRASE("Their next score was %score% out of 10."),
                                    { "score",
                                      quantity_text(QUANTITY_COUNT, v->second_score.number, &g->notation, g->arena) }));
        json_object(g->json, J_TEXT(v->may_quote ? "words" : "masked", v->words), J_TEXT("who", who),
                    J_BOOL("is_page_only", !v->may_quote && leads_with_topic(g)));
        return r;
}

/* The story is of the first who was won back: if a second one may be quoted, they are. */
static int voices_write(const Digesting *g)
{
        json_field_open(g->json, "voices", '[');
        if (leads_with_topic(g))
                topic_write(g);
        int r = g->unhappy.count > 0 ? voice_write(g, g->unhappy.items, PHRASE("Dissatisfied: %customer%.")) : 0;
        if (r >= 0 && g->won.count > 0)
                r = voice_write(g, &g->won.items[g->won.items[1].may_quote && g->won.items[1].words.data],
                                PHRASE("Recovered: %customer%."));
        json_close(g->json, ']');
        return r;
}

/* ---- notes ------------------------------------------------------------------------------------------------------ */

typedef struct DigestNote {
        const char *name; /* a phrase */
        Text text;        /* absent: there is nothing to say */
        Text url;
        Text in_full;     /* for the page, where the mail's is shortened */
        bool is_left_out; /* of the mail */
        Text subject;     /* follows the name */
        struct {
                const char *name;
                Text url; /* absent: the reader has no access */
        } actions[3];
        const char *kind; /* "decision" leads the digest, and "loss" follows the figures; NULL: any other note */
} DigestNote;

static void note_write(const Digesting *g, DigestNote note)
{
        if (!note.text.data)
                return;
        json_open(g->json, '{');
        json_members(g->json, J_TEXT("name", both(g, say(g, note.name), ": ", note.subject)), J_TEXT("text", note.text),
                     J_TEXT("url", note.url), J_TEXT("in_full", note.in_full), J_BOOL("is_in_mail", !note.is_left_out),
                     J_WORD("kind", note.kind));
        json_field_open(g->json, "actions", '[');
        for (size_t i = 0; i < COUNT_OF(note.actions); i++)
                if (note.actions[i].url.data)
                        json_object(g->json, J_TEXT("name", say(g, note.actions[i].name)),
                                    J_TEXT("url", note.actions[i].url));
        json_close(g->json, ']');
        json_close(g->json, '}');
}

/* By the alphabet, which ranks nobody. */
static void names_write(const Digesting *g, const char *title, NameList names, Text why, Text url)
{
        Buffer b = buffer_in(g->arena);
        Text first = TEXT_NONE;
        if (names.count == 0)
                return;
        qsort(names.items, names.count, sizeof(Text), text_order);
        for (size_t i = 0; i < names.count; i++) {
                if (i == NAMES_MAX)
                        first = both(g, buffer_text(&b), ". ",
                                     say_with(g, PHRASE("And %n% more."),
                                              { "n", count_text(g, (int64_t)(names.count - i)) }));
                buffer_putf(&b, "%s" TEXT_F, i > 0 ? ", " : "", TEXT_ARG(names.items[i]));
        }
        const Text all = both(g, buffer_text(&b), ". ", why);
        note_write(g, (DigestNote){ title, first.data ? both(g, first, " ", why) : all, url, all });
}

/* Absent: they do not want to be named, or it is no person. */
static Text colleague_text(const Digesting *g, Text id)
{
        const Text name = credit_name(g->config, id, g->now);
        return name.data && roster_person(&g->config->roster, id, g->now) ? name_text(g, name) : TEXT_NONE;
}

static int story_write(const Digesting *g, const Voice *v)
{
        Text customer = TEXT_NONE, caller = v->is_in_time ? colleague_text(g, v->first_caller) : TEXT_NONE;
        int r = customer_text(g, v, &customer);
        const Text story = say_with(
                g,
                v->is_met_by_appointment
                        ? PHRASE("%customer% responded on %day%, and an appointment was agreed %time% later. %who% contacted them on %contact%, and the case was closed as recovered on %end%.")
                        : PHRASE("%customer% responded on %day%. %who% contacted them %time% later, and the case was closed as recovered on %end%."),
                { "customer", customer }, { "day", day_text(g, v->asked_at) },
                { "who", caller.data ? caller : say(g, PHRASE("A colleague")) },
                { "time", quantity_duration_words(fmax(v->waited_seconds, 60), &g->notation, g->arena) },
                { "contact", day_text(g, v->reached_at) }, { "end", day_text(g, v->closed_at) });
        const Text cause = v->cause.data ? say_with(g, PHRASE("Cause: %cause%."), { "cause", cause_text(g, v->cause) })
                                         : TEXT_NONE;
        const Text note =
                both(g, cause, " ",
                     v->ending.data ? say_with(g, PHRASE("Closing note: %note%"), { "note", v->ending }) : TEXT_NONE);
        const Text url = url_of(g, "/story/", arena_textf(g->arena, "?%lld", (long long)v->number));
        note_write(g,
                   (DigestNote){ PHRASE("Example case"), both(g, story, " ", note), v->is_forgotten ? TEXT_NONE : url });
        return r;
}

/* "Joe Marsh, Finance" */
static Text owner_text(const Digesting *g, const Improvement *m)
{
        const Person *owner = roster_person_last(&g->config->roster, m->owner, g->now);
        const Text name = owner ? party_name((Party){ owner })
                                : person_label(&g->config->roster, m->owner, g->arena);
        return both(g, name_text(g, name), ", ", name_text(g, m->department));
}

/* Asks for an owner, unless an improvement is in progress. */
static DigestNote cause_note(const Digesting *g, Text cause, Text finding)
{
        const Text filter = filter_text(g, "cause", cause);
        const Text start =
                both(g, filter, "&", filter_text(g, "unit", g->query.scope == BY_UNIT ? g->query.name : TEXT_NONE));
        DigestNote note = { .text = both(g, finding, " ", say(g, PHRASE("Add an improvement and choose who will lead it."))),
                            .actions = {
                                    { PHRASE("View cases"), cases_url(g, 0, "cases", cause) },
                                    { PHRASE("Read comments"), cause_comments_url(g, cause) },
                                    { PHRASE("Add improvement"),
                                      leaders_url(g, "/improvements/", both(g, TEXT("?"), "", start)) },
                            } };
        for (size_t i = 0; i < g->improvement_count; i++) {
                const Improvement *m = g->improvements[i].row;
                if (m->state != IMPROVEMENT_OPEN || !text_equal(m->cause, cause))
                        continue;
                note.text = both(g, finding, " ",
                                 say_with(g, PHRASE("Check progress on “%title%” (%who%)."),
                                          { "title", grapheme_isolate(g->arena, m->title) },
                                          { "who", both(g, owner_text(g, m), "; ", name_text(g, m->unit)) }));
                note.url = improvement_url(g, m);
                break;
        }
        return note;
}

static DigestNote cause_question(const Digesting *g)
{
        const FigureGroups causes = causes_of(g);
        if (causes.count == 0)
                return (DigestNote){ 0 };
        const Figures *cause = causes.items, *frequent = cause;
        const bool is_costliest = causes_rank_by_cost(g);
        for (const Figures *other = causes.items; other < causes.items + causes.count; other++)
                frequent = other->cases > frequent->cases ? other : frequent;
        cause = is_costliest ? cause : frequent;
        const Text finding = say_with(
                g,
                is_costliest
                        ? PHRASE("Top cause by revenue: %cause% (%cases%, %cost% lost or at risk).")
                        : PHRASE("Most common cause: %cause% (%cases%)."),
                { "cause", cause_text(g, cause->name) }, { "cases", say_count(g, PHRASES("%n% case", "%n% cases"), cause->cases) },
                { "cost", figure_text(g, cause, FIGURE_COST) });
        const Text coverage =
                summary_cause_coverage(&g->tables[0].all, g->tables[0].by[DIGEST_BY_CAUSE], &g->notation, g->arena);
        return cause_note(g, cause->name, both(g, finding, " ", coverage));
}

static Text promise_question(const Digesting *g)
{
        if (g->promise.number == 0)
                return TEXT_NONE;
        return say_with(
                g,
                g->promise.is_call
                        ? PHRASE("The oldest overdue call was due on %day% (case #%number%). Decide who will call today.")
                        : PHRASE("The oldest open commitment was due on %day% (case #%number%). Find out what is holding it up."),
                { "day", day_text(g, g->promise.due_at) },
                { "number", arena_textf(g->arena, "%lld", (long long)g->promise.number) });
}

static void decision_write(const Digesting *g)
{
        const DigestNote cause = cause_question(g);
        const DigestNote promise = { .text = promise_question(g),
                                     .url = g->reach.has_cases ? leaders_url(g, "/board/", TEXT("")) : TEXT_NONE };
        const bool is_promise =
                promise.text.data && (!cause.text.data || g->role == ROLE_MANAGER || g->role == ROLE_SERVICE);
        const Figures *all = &g->tables[0].all;
        DigestNote first = is_promise ? promise : cause, second = is_promise ? cause : promise;
        first.name = PHRASE("Decision needed");
        first.kind = "decision";
        if (!first.text.data && all->unresolved > 0)
                first.text = say_count(g, PHRASES("%n% case is past its resolution deadline. Ask what help is needed.",
                                                  "%n% cases are past their resolution deadline. Ask what help is needed."), all->unresolved);
        if (!first.text.data && g->improvement_count > 0 && g->improvements[0].is_overdue)
                first.text = say(g, PHRASE("An improvement is overdue. Agree a new date with its owner."));
        if (!first.text.data && (all->cases > 0 || all->untold == 0)) {
                first.name = PHRASE("No decision needed");
                first.text = say(g, PHRASE("Nothing is overdue, and no cause stands out."));
        }
        second.name = PHRASE("Also needs attention");
        second.is_left_out = true;
        note_write(g, first);
        note_write(g, second);
}

static void resolution_write(const Digesting *g)
{
        const Figures *all = &g->tables[0].all;
        Text text = TEXT_NONE;
        if (all->unresolved > 0)
                text = say_count(g, PHRASES("%n% resolution is overdue.", "%n% resolutions are overdue."), all->unresolved);
        if (all->resolutions_missed > 0)
                text = both(g, text, " ", say_count(g, PHRASES("Cases opened in this period missed %n% resolution deadline.",
                                                               "Cases opened in this period missed %n% resolution deadlines."), all->resolutions_missed));
        note_write(g, (DigestNote){ PHRASE("Resolution deadlines"), text,
                                    cases_url(g, 0, all->unresolved > 0 ? "unresolved" : "resolutions-missed", TEXT_NONE) });
}

/* What can be said if the period's losses are hidden. */
static Text hidden_loss_text(const Digesting *g, const Figures *all)
{
        const Figure *earlier = &all->of[FIGURE_LOST_EARLIER];
        const Text hidden = say(g, PHRASE("Revenue was lost in this period, but there are too few cases to show the amount."));
        if (earlier->moments.n == 0 || !earlier->is_enough)
                return hidden;
        return both(g, hidden, " ", say_with(g, PHRASE("It includes %amount% from earlier cases."),
                                             { "amount", figure_text(g, all, FIGURE_LOST_EARLIER) }));
}

/* The losses that the reader's three numbers do not show. */
static void losses_write(const Digesting *g)
{
        const Figures *all = &g->tables[0].all;
        const Figure *lost = &all->of[FIGURE_LOST_IN_PERIOD];
        Text amount = TEXT_NONE, unvalued = TEXT_NONE;
        if (lost->moments.n > 0 && !lost->is_enough)
                amount = hidden_loss_text(g, all);
        else if (lost->moments.n > 0 && g->role != ROLE_FINANCE)
                amount = say_with(g, PHRASE("%amount% was lost in this period."), { "amount", figure_text(g, all, FIGURE_LOST_IN_PERIOD) });
        if (all->unvalued_losses > 0)
                unvalued = say_count(g, PHRASES("%n% lost case has no known value and isn't included.",
                                                "%n% lost cases have no known value and aren't included."), all->unvalued_losses);
        note_write(g, (DigestNote){ PHRASE("Revenue lost"), both(g, amount, " ", unvalued), .kind = "loss", .actions = {
                { PHRASE("View lost cases"), amount.data ? figure_url(g, 0, all, FIGURE_LOST_IN_PERIOD) : TEXT_NONE } } });
}

static Text overdue_text(const Digesting *g, const Improvement *m)
{
        return say_with(g, PHRASE("Owner: %who%. Due date: %day%."), { "who", owner_text(g, m) },
                        { "day", wording_full_date(g->arena, g->notation.language, m->due_day) });
}

static Text rate_text(const Digesting *g, RateCounts counts)
{
        return quantity_text(QUANTITY_SCORE, rate_per_thousand(counts), &g->notation, g->arena);
}

static Text credit_text(const Digesting *g, const Improvement *m, const ImprovementEffect *effect)
{
        const Text who = both(g, colleague_text(g, m->owner), ", ", name_text(g, m->department));
        Text text = both(g, who.data ? say_with(g, PHRASE("Thanks to %who%."), { "who", who }) : TEXT_NONE, " ",
                         say_with(g, PHRASE("Matching cases fell from %before% to %after% per 1,000 responses."),
                                  { "before", rate_text(g, effect->own.before) },
                                  { "after", rate_text(g, effect->own.after) }));
        if (effect->others.finding == RATE_BETTER)
                text = both(g, text, " ", say(g, PHRASE("They also fell in the other units.")));
        if (effect->is_preliminary)
                text = both(g, text, " ", say(g, PHRASE("Results are provisional until 90 days after completion.")));
        return both(g, text, " ",
                    say(g, PHRASE("A before-and-after comparison isn't proof, as other things may have changed too.")));
}

/* Either those that have worked or the overdue ones. The page has all, the mail the first few. */
static void improvement_notes_write(const Digesting *g, bool have_worked)
{
        int64_t count = 0, written = 0;
        for (size_t i = 0; i < g->improvement_count; i++)
                count += have_worked ? g->improvements[i].has_worked : g->improvements[i].is_overdue;
        for (const DigestImprovement *item = g->improvements; written < count; item++) {
                if (!(have_worked ? item->has_worked : item->is_overdue))
                        continue;
                const Text text = have_worked ? credit_text(g, item->row, &item->effect) : overdue_text(g, item->row);
                DigestNote note = { have_worked ? PHRASE("Successful improvement") : PHRASE("Overdue improvement"), text,
                                    improvement_url(g, item->row), text,
                                    .subject = grapheme_isolate(g->arena, item->row->title) };
                note.is_left_out = ++written > IMPROVEMENTS_MAX;
                if (written == IMPROVEMENTS_MAX && count > written)
                        note.text = both(g, text, " ",
                                         say_with(g, PHRASE("And %n% more."), { "n", count_text(g, count - written) }));
                note_write(g, note);
        }
}

static void praise_write(const Digesting *g)
{
        const FigureGroups reps = g->tables[0].by[DIGEST_BY_REP];
        NameList names = { 0 };
        for (size_t i = 0; i < reps.count; i++) {
                const Figure *f = &reps.items[i].of[FIGURE_IN_TIME_OWN];
                if (f->is_enough && 100 * (int64_t)f->moments.sum >= WELL_PERCENT * f->moments.n)
                        name_add(g->arena, &names, colleague_text(g, reps.items[i].name));
        }
        for (size_t i = 0; i < g->callers.count; i++)
                if (!text_equal(g->callers.items[i], g->reader->id))
                        name_add(g->arena, &names, colleague_text(g, g->callers.items[i]));
        names_write(g, PHRASE("People to thank"), names,
                    say(g, PHRASE("They recovered a customer or contacted at least 9 in 10 on time.")), TEXT_NONE);
}

/* A cause is a common one if it went beyond its limit in none of the reader's units. */
static int variation_write(const Digesting *g)
{
        enum {
                UNITS_MAX = 50 /* among more, some chart is always beyond its limit by chance */
        };
        NameList common = { 0 }, special = { 0 };
        Text first = TEXT_NONE; /* unit with a special cause */
        size_t count = g->query.scope == BY_UNIT;
        if (g->config->signals.reader_count == 0 || g->digest.kind == DIGEST_FIRST)
                return 0;
        const Text *units =
                g->query.scope ? &g->query.name : units_under(g->config, &g->query.under, g->now, g->arena, &count);
        for (size_t i = 0; i < g->config->cause_count && count <= UNITS_MAX; i++) {
                const Text cause = g->config->causes[i], said = cause_text(g, cause);
                Variation most = VARIATION_UNKNOWN, found;
                for (size_t j = 0; j < count; j++) {
                        int r = series_variation(session_store(g->session), g->config, (ChartSeries){ units[j], cause },
                                                 g->days[1], g->days[0], &found);
                        if (r < 0)
                                return r;
                        if (found == VARIATION_SPECIAL)
                                name_add(g->arena, &special, series_name(name_text(g, units[j]), said, g->arena));
                        first = special.count == 0 || first.data ? first : units[j];
                        most = MAX_OF(most, found);
                }
                name_add(g->arena, &common, most == VARIATION_COMMON ? said : TEXT_NONE);
        }
        names_write(g, PHRASE("Causes above their normal range"), special, say(g, PHRASE("The increase is unlikely to be a coincidence.")),
                    leaders_url(g, "/report/", both(g, TEXT("?page=chart"), "&unit=", sink_url(g->arena, first))));
        names_write(g, PHRASE("Causes within their normal range"), common,
                    say(g, PHRASE("The most recent week isn't included yet.")), TEXT_NONE);
        return 0;
}

/* ---- for who runs the programme --------------------------------------------------------------------------------- */

static void rules_write(const Digesting *g)
{
        NameList names = { 0 };
        for (size_t i = 0; i < g->config->rules.count; i++) {
                const RuleCount *c = &g->rules[i];
                if (c->no_complaint >= g->config->reports.at_least &&
                    100 * c->no_complaint >= NO_COMPLAINT_PERCENT * c->closed)
                        name_add(g->arena, &names,
                                 say_with(g, PHRASE("%rule% (%n% of %all%)"),
                                          { "rule", name_text(g, g->config->rules.rules[i].name) },
                                          { "n", count_text(g, c->no_complaint) },
                                          { "all", count_text(g, c->closed) }));
        }
        names_write(g, PHRASE("Rules to review"), names,
                    say(g, PHRASE("The figures show how many of each rule's recent cases were closed as “not a complaint”.")), TEXT_NONE);
}

/* The last that they have said of their last few digests, or else whether they have opened any; RATING_MAX: they have not had
 * enough of them. */
static int rating_find(const Digesting *g, Text id, Rating *ret)
{
        Digest *got;
        int count = store_digests_got(session_store(g->session), id, 2 * UNANSWERED, g->arena, &got), unanswered = 0;
        Rating silence = RATING_NONE;
        *ret = RATING_MAX;
        for (int i = 0; i < count && *ret == RATING_MAX; i++) {
                unanswered += wall_since(g->now, got[i].due_at).us >= ANSWER_DAYS * SPAN_DAY.us;
                if (got[i].rating == RATING_OPENED)
                        silence = RATING_OPENED;
                if (got[i].rating == RATING_USEFUL || got[i].rating == RATING_NOT_USEFUL)
                        *ret = got[i].rating;
                else if (unanswered == UNANSWERED)
                        *ret = silence;
        }
        return MIN_OF(count, 0);
}

static int ratings_write(const Digesting *g)
{
        const DigestPlan *plan = &g->config->digest;
        NameList names[RATING_MAX + 1] = { 0 };
        for (size_t i = 0; i < plan->reader_count && (g->config->web.url.data || plan->asks_receipts); i++) {
                const Person *person = roster_person(&g->config->roster, plan->readers[i].id, g->now);
                Rating rating;
                int r = rating_find(g, plan->readers[i].id, &rating);
                if (r < 0)
                        return r;
                if (person && person != g->reader)
                        name_add(g->arena, &names[rating], name_text(g, party_name((Party){ person })));
        }
        names_write(g, PHRASE("Readers who rated the digest not useful"), names[RATING_NOT_USEFUL],
                    say(g, PHRASE("Ask them what's missing.")), TEXT_NONE);
        names_write(g, PHRASE("People who may not be reading the digest"), names[RATING_NONE],
                    say(g, plan->asks_receipts
                                   ? PHRASE("We received no read receipt or rating for their last three digests.")
                                   : PHRASE("They didn't rate their last three digests. We don't track whether emails are opened.")),
                    TEXT_NONE);
        return 0;
}

static int notes_write(const Digesting *g)
{
        json_field_open(g->json, "notes", '[');
        if (g->role == ROLE_DIRECTOR || g->role == ROLE_FINANCE || g->role == ROLE_MANAGER)
                losses_write(g);
        int r = g->won.count > 0 ? story_write(g, g->won.items) : 0;
        decision_write(g);
        resolution_write(g);
        improvement_notes_write(g, false);
        improvement_notes_write(g, true);
        if (r >= 0 && g->role != ROLE_FINANCE && g->role != ROLE_SERVICE)
                r = variation_write(g);
        if (g->role == ROLE_MANAGER)
                praise_write(g);
        if (g->role == ROLE_PROGRAMME && r >= 0) {
                rules_write(g);
                r = ratings_write(g);
        }
        json_close(g->json, ']');
        return r;
}

/* ---- around it -------------------------------------------------------------------------------------------------- */

/* What the numbers do not say by themselves. */
static Text aside_text(const Digesting *g, const Figures *all)
{
        Text delayed = TEXT_NONE, untold = TEXT_NONE;
        if (all->delayed > 0)
                delayed = say_count(g, PHRASES("%n% alert reached the rep late.", "%n% alerts reached reps late."), all->delayed);
        if (all->untold > 0)
                untold = say_count(g, PHRASES("%n% case isn't counted because its unit doesn't get alerts.",
                                              "%n% cases aren't counted because their units don't get alerts."), all->untold);
        return both(g, both(g, g->added, " ", untold), " ", delayed);
}

/* "NPS +20 (60 responses); previous week: NPS +15 (55 responses) - Whole company: NPS +31 (410 responses)" */
static Text scores_text(const Digesting *g)
{
        const ScoreLine *own = &g->scores;
        const Text all = g->company_scores.current;
        const Text company = all.data ? both(g, say(g, PHRASE("Whole company")), ": ", all) : TEXT_NONE;
        if (!own->current.data)
                return company;
        const Text before =
                own->previous.data ? say_with(g, BEFORE[g->digest.kind], { "figure", own->previous }) : TEXT_NONE;
        return both(g, both(g, own->current, "; ", before), " \u00b7 ", company);
}

static void head_write(const Digesting *g, bool is_incomplete)
{
        static const char *const TITLES[DIGEST_KIND_MAX] = { PHRASE("Dissatisfied customers: week ending %day%"),
                                                             PHRASE("Dissatisfied customers: month ending %day%"),
                                                             PHRASE("Welcome: how we follow up with dissatisfied customers") };
        static const char *const WELCOME[] = {
                PHRASE("When a survey shows that a customer is dissatisfied, their rep calls them by a set deadline."),
                PHRASE("If no one calls, a manager steps in. Here are the results, and what your customers are saying."),
        };
        const Figures *all = &g->tables[0].all;
        const bool is_first = g->digest.kind == DIGEST_FIRST;
        const Text whose = g->query.name.data
                                   ? name_text(g, g->query.name)
                                   : say(g, g->query.under.count ? PHRASE("Your teams") : PHRASE("Whole company"));
        const Text cases = is_first ? say_count(g, PHRASES("%n% case in the last 12 months", "%n% cases in the last 12 months"), all->cases)
                                    : say_count(g, PHRASES("%n% new case", "%n% new cases"), all->cases);
        const Text caveat = is_incomplete ? say(g, PHRASE("Incomplete: after an outage, some responses may not be included yet"))
                                          : TEXT_NONE;
        json_members(g->json, J_BOOL("incomplete", is_incomplete), J_WORD("language", language_tag(g->notation.language)),
                     J_WORD("kind", digest_kind_text(g->digest.kind)),
                     J_TEXT("from", tally_day_text(g->arena, g->days[1])),
                     J_TEXT("until", tally_day_text(g->arena, g->days[0] - 1)),
                     J_TEXT("title", say_with(g, TITLES[g->digest.kind],
                                              { "day", day_text(g, wall_sub(g->query.until, SPAN_SECOND)) })),
                     J_TEXT("scope", both(g, both(g, whose, " \u00b7 ", cases), " \u00b7 ", caveat)),
                     J_TEXT("welcome", is_first ? both(g, say(g, WELCOME[0]), " ", say(g, WELCOME[1])) : TEXT_NONE),
                     J_TEXT("scores", scores_text(g)), J_TEXT("aside", aside_text(g, all)));
}

static void link_write(const Digesting *g, const char *name, Text query)
{
        json_object(g->json, J_TEXT("name", say(g, name)), J_TEXT("url", url_of(g, "/digest/", query)));
}

static void links_write(const Digesting *g)
{
        const Text query = both(g, TEXT("?period=digest"), "",
                                g->has_board && !g->sees_all ? TEXT_NONE : summary_scope_query(&g->query, g->arena));
        json_members(g->json, J_TEXT("link", url_of(g, "/digest/", TEXT(""))),
                     J_TEXT("report", leaders_url(g, "/report/", query)),
                     J_TEXT("small_print", say(g, PHRASE("These links are personal to you. Please don't forward this email."))));
        json_field_open(g->json, "links", '[');
        link_write(g, PHRASE("View the full digest"), TEXT(""));
        link_write(g, PHRASE("Useful"), TEXT("?useful"));
        link_write(g, PHRASE("Not useful"), TEXT("?not-useful"));
        json_close(g->json, ']');
}

int digest_write(Digesting *g, JsonWriter *w)
{
        const int is_incomplete = downtime_leaves_unread(session_store(g->session), g->query.until, g->arena);
        if (is_incomplete < 0)
                return is_incomplete;
        g->json = w;
        head_write(g, is_incomplete);
        numbers_write(g);
        bars_write(g);
        links_write(g);
        if (g->tables[0].all.cases >= g->config->reports.at_least) {
                json_field_text(w, "cases_url", cases_url(g, 0, NULL, TEXT_NONE));
                figures_funnel_write(w, &g->tables[0], 0, &g->notation);
        }
        definitions_write(w, g->config, &g->tables[0].all, &g->tables[1].all, &g->notation);
        int r = voices_write(g);
        return r < 0 ? r : notes_write(g);
}
