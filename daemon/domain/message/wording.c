#include "message/wording.h"

#include "message/details.h"
#include "message/call_wording.h"
#include "message/layout.h"
#include "message/wording_names.h"
#include "roster/person_label.h"
#include "text/grapheme.h"
#include "text/outside.h"
#include "values/contact_address.h"

enum {
        TITLE_CHARACTERS = 60,
        FULL_TITLE_CHARACTERS = 100,
        BODY_CHARACTERS = 400,
        OPERATOR_FIRST_LINE_BYTES = 80,  /* With "closedloopd: ", it fits into a full title. */
        OPERATOR_BODY_CHARACTERS = 1600, /* a problem with its cause and remedy */
        RENDERED_BYTES_MAX = 512 * 1024,
};

/* What gives way when a part is too long, in this order. */
typedef struct Shrink {
        int value, rows; /* 2: the row behind it has the same at the start of a sentence */
        size_t least;    /* characters that stay */
        bool may_go;
} Shrink;

static const Shrink TITLE_SHRINKS[] = {
        { WORDING_ACCOUNT, 1, 8, true },    { WORDING_NOTE, 1, 20, false },  { WORDING_TERRITORY, 1, 6, true },
        { WORDING_MANAGER, 2, 10, false },  { WORDING_WHO, 2, 10, false },   { WORDING_OWNER, 2, 10, false },
        { WORDING_AUTHOR, 1, 10, false },   { WORDING_KEEPER, 1, 10, false },
        { WORDING_CUSTOMER, 2, 10, false }, { WORDING_READER, 1, 10, true },
};

static const Shrink BODY_SHRINKS[] = {
        { WORDING_HOW_TO_MARK, 1, BODY_CHARACTERS, true },
        { WORDING_DETAILS, 1, 20, true },
        { WORDING_COMMENT, 1, 20, true },   { WORDING_FLAGGED_FOR, 1, 30, true }, { WORDING_IN_FULL, 1, 20, true },
        { WORDING_ANSWER, 1, 20, true },    { WORDING_RATING, 1, 30, true },      { WORDING_LINKED, 1, 40, true },
        { WORDING_NOTE, 1, 20, false },     { WORDING_CUSTOMER, 2, 10, false },   { WORDING_OWNER, 2, 10, false },
};

typedef struct WordingPage { /* one message while it is made to fit */
        const Mustache *template;
        Arena *arena;
        Text values[WORDING_MAX + FIELDS_MAX]; /* see details_template_names() */
        Text first;                            /* a line before the body */
} WordingPage;

static Wording page_render(const WordingPage *page)
{
        Text rest = mustache_render(page->template, page->values, page->arena, RENDERED_BYTES_MAX), title;
        if (!text_split(&rest, '\n', &title))
                return (Wording){ .title = TEXT(""), .body = TEXT("") };
        if (page->first.data && rest.len > 0)
                rest = arena_join(page->arena, page->first, TEXT("\n"), text_trim(rest));
        return (Wording){ .title = text_trim(layout_expand(page->arena, title, outside_words)), .body = rest.data ? text_trim(rest) : TEXT("") };
}

static Text page_part(const WordingPage *page, bool is_title)
{
        Wording all = page_render(page);
        return is_title ? all.title : all.body;
}

static Text value_shrink(Arena *arena, Text value, size_t over, const Shrink *shrink)
{
        size_t characters = grapheme_count(arena, value);
        if (characters >= over + shrink->least)
                return grapheme_cut(arena, value, characters - over);
        if (shrink->may_go)
                return TEXT_NONE;
        return grapheme_cut(arena, value, shrink->least);
}

static size_t characters_over(Arena *arena, Text text, size_t characters_max)
{
        if (text.len <= characters_max)
                return 0;
        size_t characters = grapheme_count(arena, text);
        return characters > characters_max ? characters - characters_max : 0;
}

/* Shrinks values until the part fits, then cuts what is still too long: a text of the operator's own. */
static Text page_fit(WordingPage *page, bool is_title, size_t characters_max, const Shrink *shrinks, size_t count)
{
        Text text = page_part(page, is_title);
        for (size_t i = 0; i < count; i++) {
                size_t over = characters_over(page->arena, text, characters_max);
                if (over == 0)
                        return text;
                for (Text *value = &page->values[shrinks[i].value], *end = value + shrinks[i].rows; value < end;
                     value++)
                        *value = value_shrink(page->arena, *value, over, &shrinks[i]);
                text = page_part(page, is_title);
        }
        return grapheme_cut(page->arena, text, characters_max);
}

/* Returns what was shortened in the title. A name gets a label, or it could pass for a line of ours. */
static Text in_full(const WordingPage *page, const WordingPage *shortened, const Facts *facts)
{
        const Text *full = page->values, *cut = shortened->values;
        if (!text_equal(full[WORDING_NOTE], cut[WORDING_NOTE]))
                return full[WORDING_NOTE];
        if (text_equal(full[WORDING_CUSTOMER], cut[WORDING_CUSTOMER]) &&
            text_equal(full[WORDING_ACCOUNT], cut[WORDING_ACCOUNT]))
                return TEXT_NONE;
        Text name = full[WORDING_CUSTOMER_FIRST];
        if (!text_is_empty(full[WORDING_ACCOUNT]))
                name = arena_join(page->arena, name, TEXT(", "), full[WORDING_ACCOUNT]);
        const bool begins_with_our_words = !text_equal(full[WORDING_CUSTOMER], full[WORDING_CUSTOMER_FIRST]); /* "A customer" */
        if (begins_with_our_words || (facts->c && facts->c->unit.data))
                return name;
        return phrase_with(page->arena, facts->language, PHRASE("%label%: %value%"),
                           { "label", text_from(phrase(facts->language, PHRASE("Customer"))) }, { "value", name });
}

/* Our own texts always compile: a test renders every one of them. */
static const Mustache *default_compile(const Facts *facts, Arena *arena)
{
        Mustache *template = NULL;
        TextFault fault;
        int r = mustache_compile(arena, wording_default(facts->message, facts->is_shared, facts->language),
                                 WORDING_NAMES, WORDING_NAME_COUNT, &template, &fault);
        must(r == 0);
        return template;
}

/* Before title and body, whatever the template says; so the customer's name needs no mark of its own. */
static Wording drill_marks(WordingPage *page, const Facts *facts)
{
        if (!facts->c || !facts->c->is_drill)
                return (Wording){ 0 };
        for (int i = WORDING_CUSTOMER; i <= WORDING_CUSTOMER_FIRST; i++)
                page->values[i] = text_from_offset(page->values[i], strlen(DRILL_MARK));
        const char *words = phrase(facts->language, PHRASE("This is only a drill. Do not call anyone."));
        return (Wording){ .title = TEXT(DRILL_MARK), .body = arena_textf(page->arena, DRILL_MARK "%s\n", words) };
}

static Text if_contained(Text text, Text part)
{
        return part.len > 0 && memmem(text.data, text.len, part.data, part.len) ? part : TEXT_NONE;
}

/* Returns the length of the longest start of the line that ends before ", ", ": ", "; " or ". " and is short enough for
 * a subject, or 0. */
static size_t leading_clauses_length(Text line)
{
        for (size_t end = MIN_OF(line.len - 2, (size_t)OPERATOR_FIRST_LINE_BYTES); end > 0; end--)
                if (strchr(",:;.", line.data[end]) && line.data[end + 1] == ' ')
                        return end;
        return 0;
}

/* The first line of a note is its subject. A long one loses whole clauses, so that a mail's subject is never cut off;
 * without a result, the template has its own subject. */
static Text operator_subject(Text note, Arena *arena)
{
        Text line = note;
        (void)text_split(&note, '\n', &line);
        if (line.len > OPERATOR_FIRST_LINE_BYTES)
                line.len = leading_clauses_length(line);
        return line.len > 0 ? grapheme_excerpt(arena, line, OPERATOR_FIRST_LINE_BYTES) : TEXT_NONE;
}

/* Returns the lines of the note. The first is omitted if the title has all of it, or if the second repeats it. */
static Text operator_body(Text note, Text title_part, Arena *arena)
{
        Buffer b = buffer_in(arena);
        Text rest = note, line = note;
        (void)text_split(&rest, '\n', &line);
        const bool is_in_title = text_equal(title_part, grapheme_excerpt(arena, line, OPERATOR_BODY_CHARACTERS));
        if (!is_in_title && !text_starts(rest, line))
                rest = note;
        while (text_split(&rest, '\n', &line))
                buffer_putf(&b, TEXT_F "\n", TEXT_ARG(grapheme_excerpt(arena, line, OPERATOR_BODY_CHARACTERS)));
        const Text body = text_trim(buffer_text(&b));
        return body.len > 0 ? body : TEXT_NONE;
}

static Wording page_make(WordingPage page, const Facts *facts)
{
        const Wording marks = drill_marks(&page, facts);
        if (mustache_quotes(page.template, WORDING_COMMENT))
                page.values[WORDING_COMMENT] = outside_words_bare(page.values[WORDING_COMMENT]);
        WordingPage shortened = page;
        const bool is_operator_note = facts->message == MESSAGE_OPERATOR && page.values[WORDING_NOTE].data;
        if (is_operator_note)
                shortened.values[WORDING_NOTE] = operator_subject(facts->note, page.arena);
        const Text name = page.values[WORDING_CUSTOMER];
        const size_t room = (facts->has_full_layout ? FULL_TITLE_CHARACTERS : TITLE_CHARACTERS) - marks.title.len;
        Text title = page_fit(&shortened, true, room, TITLE_SHRINKS, COUNT_OF(TITLE_SHRINKS));
        if (facts->is_mail && !text_equal(name, shortened.values[WORDING_CUSTOMER])) {
                shortened = page;
                title = page_fit(&shortened, true, room + grapheme_count(page.arena, name), TITLE_SHRINKS,
                                 COUNT_OF(TITLE_SHRINKS));
        }
        page.values[WORDING_IN_FULL] = is_operator_note
                                               ? operator_body(facts->note, shortened.values[WORDING_NOTE], page.arena)
                                               : in_full(&page, &shortened, facts);
        const size_t body_characters = facts->has_full_layout               ? RENDERED_BYTES_MAX
                                       : facts->message == MESSAGE_OPERATOR ? OPERATOR_BODY_CHARACTERS
                                                                            : BODY_CHARACTERS;
        Text body = page_fit(&page, false, body_characters - marks.body.len, BODY_SHRINKS, COUNT_OF(BODY_SHRINKS));
        if (marks.title.data) {
                title = arena_join(page.arena, marks.title, title);
                body = arena_join(page.arena, marks.body, body);
        }
        const Text value = if_contained(body, page.values[WORDING_ACCOUNT_VALUE]);
        return (Wording){ .title = title,
                          .body = body,
                          .comment = if_contained(body, page.values[WORDING_COMMENT]),
                          .severe = if_contained(title, page.values[WORDING_SEVERE]),
                          .value = value.data ? value : if_contained(body, page.values[WORDING_VALUE]) };
}

/* Only what the template shows gets a button, and not a number or address that has just failed. A copy has none. */
static void reach_put(Wording *wording, const Facts *facts, const Text *values, Arena *arena)
{
        const Case *c = facts->c;
        if (!c || c->state == CASE_CLOSED || c->is_drill || !values[WORDING_TO_ACT].data)
                return;
        if (!contact_has_bounced(c, "phone") && phone_dialled(arena, values[WORDING_PHONE]).data)
                wording->phone = if_contained(wording->body, values[WORDING_PHONE]);
        if (!contact_has_bounced(c, "email") && !wording->phone.data)
                wording->email = if_contained(wording->body, values[WORDING_EMAIL]);
}

/* Of a group's case there is something to decide first: who takes it. */
static void button_put(Wording *wording, const Facts *facts, const Text *values)
{
        unsigned asks = values[WORDING_TO_OWNER].data ? message_kind(facts->message)->properties & (KIND_ASKS_FOR_CALL | KIND_ASKS_FOR_RESULT) : 0;
        wording->is_asked = values[WORDING_TO_ACT].data;
        wording->asks_for_call = asks == KIND_ASKS_FOR_CALL && facts->takes_replies;
        if (!facts->link.data)
                return;
        if (asks == KIND_ASKS_FOR_CALL && values[WORDING_TO_GROUP].data)
                asks = 0;
        wording->link = facts->link;
        const char *label = facts->message == MESSAGE_LINK   ? PHRASE("Sign in")
                            : facts->message == MESSAGE_IMPROVEMENT ? PHRASE("Open the improvement")
                            : facts->message == MESSAGE_TEST ? PHRASE("Test the link")
                            : facts->message == MESSAGE_LIST ? PHRASE("Open the list")
                            : facts->message == MESSAGE_REVIEW ? PHRASE("Review the response")
                            : asks == 0           ? PHRASE("Open the case")
                                                             : PHRASE("Record what happened");
        wording->label = text_from(phrase(facts->language, label));
        wording->lead = asks == KIND_ASKS_FOR_CALL
                                ? text_from(phrase(facts->language, PHRASE("After the call, record what happened:")))
                                : TEXT_NONE;
}

Text wording_cover(Arena *arena, const Roster *roster, const Person *reader, Cover cover, WallTime now)
{
        static const char *const words[COVER_WHY_MAX] = {
                [COVER_AWAY] = PHRASE("You're covering for %who%, who is away."),
                [COVER_DAY_OFF] = PHRASE("You're covering for %who%, who has a day off."),
                [COVER_LEFT] = PHRASE("You're taking over from %who%, who has left."),
                [COVER_BUDGET] = PHRASE("You're helping out because %who% has had a lot of cases this week."),
                [COVER_BACK] = PHRASE("This case is back with you. %who% covered it while you were away."),
                [COVER_UNREACHABLE] = PHRASE("You're receiving this because we can't deliver messages to %who%."),
                [COVER_DUTY] = PHRASE("You're on duty, and %who% has too little working time before the deadline."),
        };
        if (cover.why == COVER_NONE || !reader)
                return TEXT_NONE;
        const Person *other = roster_party_or_leaver(roster, cover.of, now).person;
        const Text who = other ? party_name((Party){ other }) : person_label(roster, cover.of, arena);
        Text name = grapheme_isolate(arena, grapheme_excerpt(arena, who, 40));
        const char *sentence = words[cover.why];
        if (text_equal(cover.of, reader->id) && cover.why == COVER_DUTY)
                sentence = PHRASE("You had too little working time before the deadline, so a colleague on duty took over.");
        else if (text_equal(cover.of, reader->id))
                sentence = PHRASE("We held this until the morning because you've had a lot of cases this week.");
        return phrase_with(arena, language_find(reader->language), sentence, { "who", name });
}

/* Below the words of whatever template: the entries of a list, and why it has waited. */
static void foot_put(Wording *wording, const Facts *facts, const Text *values, Arena *arena)
{
        static const char *const WHY[HOLD_MAX] = {
                [HOLD_STORM] = PHRASE("Held for %time% to combine several notifications into one message."),
                [HOLD_LIMIT] = PHRASE("Held for %time% because you had reached your message limit."),
                [HOLD_MORNING] = PHRASE("Held for %time%, until the start of your working day."),
        };
        if (!facts->lines.data && !values[WORDING_HELD].data)
                return;
        Buffer b = buffer_in(arena);
        buffer_put(&b, wording->body);
        if (facts->lines.data)
                buffer_putf(&b, "\n" TEXT_F, TEXT_ARG(facts->lines));
        if (facts->more > 0) {
                buffer_put_char(&b, '\n');
                buffer_put(&b, layout_more_row((size_t)facts->more, facts->language, arena).value);
        }
        if (facts->more > 0 && facts->list_number > 0 && !facts->link.data && !facts->is_shared)
                buffer_putf(&b, "\nclosedloopctl deliveries --list %lld", (long long)facts->list_number);
        if (values[WORDING_HELD].data) {
                buffer_put_char(&b, '\n');
                buffer_put(&b, phrase_with(arena, facts->language, WHY[facts->hold], { "time", values[WORDING_HELD] }));
        }
        wording->body = buffer_text(&b);
}

/* The result has no title if the template's title or body is empty, which receivers would refuse. */
static Wording template_apply(const Facts *facts, const Mustache *template, bool is_custom, Arena *arena)
{
        WordingPage page = { template, arena, .first = facts->cover };
        const bool customer_speaks_first = facts->has_full_layout && facts->occasion.is_from_customer;
        if (facts->next_steps.data && !customer_speaks_first)
                page.first = arena_join(arena, page.first, page.first.data ? TEXT("\n") : TEXT(""), facts->next_steps);
        if (facts->occasion.latest_note.data)
                page.first = arena_join(arena, page.first, page.first.data ? TEXT("\n") : TEXT(""), facts->occasion.latest_note);
        wording_values(facts, arena, page.values);
        const FactTable table = layout_values(facts, arena, page.values);
        if (is_custom && wording_shows_response(facts))
                details_template_values(facts->response, facts->language, arena, page.values + WORDING_MAX);
        Wording wording = page_make(page, facts);
        if (is_custom && wording.body.len == 0)
                return (Wording){ 0 };
        if (facts->next_steps.data && customer_speaks_first)
                wording.body = arena_join(arena, wording.body, TEXT("\n"), facts->next_steps);
        if (if_contained(wording.body, table.text).data)
                wording.table = table;
        if (facts->has_full_layout)
                layout_quote_message(facts, arena, &wording);
        reach_put(&wording, facts, page.values, arena);
        button_put(&wording, facts, page.values);
        foot_put(&wording, facts, page.values, arena);
        return wording;
}

/* A customised template keeps the short limits, unless it asks for a part of the full layout. */
static bool uses_full_layout(const Facts *facts, const Mustache *template)
{
        return mustache_use(template, WORDING_WORDS) != MUSTACHE_UNUSED || mustache_use(template, WORDING_FACTS) != MUSTACHE_UNUSED ||
               text_equal(mustache_source(template), wording_default(facts->message, facts->is_shared, facts->language));
}

Wording wording_make(const Facts *facts, const Mustache *template, Arena *arena)
{
        Wording wording = { 0 };
        if (template && (!facts->is_shared || message_has(facts->message, KIND_FOR_ROOMS))) {
                Facts custom = *facts;
                custom.has_full_layout &= uses_full_layout(facts, template);
                wording = template_apply(&custom, template, true, arena);
        }
        return wording.title.len > 0 ? wording : template_apply(facts, default_compile(facts, arena), false, arena);
}

Text wording_join(const Text *parts, size_t count, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < count; i++)
                if (parts[i].len > 0)
                        buffer_putf(&b, "%s" TEXT_F, b.len > 0 ? " \u00b7 " : "", TEXT_ARG(parts[i]));
        return buffer_text(&b);
}

/* The reviewer decides by the comment, so a mail has all of it. */
Text wording_review_details(const Facts *facts, const Text *values, Arena *arena)
{
        const Text parts[] = { values[WORDING_ACCOUNT], values[WORDING_SCORE],
                               values[WORDING_PHONE].data ? values[WORDING_PHONE] : values[WORDING_EMAIL],
                               facts->is_mail ? layout_quote(arena, response_text(facts->response, FIELD_COMMENT), QUOTE_CHARACTERS)
                                              : values[WORDING_COMMENT],
                               values[WORDING_LINKED], facts->cover, values[WORDING_REVIEW_COMMAND] };
        return wording_join(parts, COUNT_OF(parts), arena);
}

/* The title of an appointment has its time, so a line keeps only the appointment's note and the other next steps. */
static Text line_next_steps(const Facts *facts, Text title, Text due_at, Arena *arena)
{
        const Text steps = facts->next_steps;
        const bool title_has_time = due_at.data && memmem(title.data, title.len, due_at.data, due_at.len);
        if (facts->message != MESSAGE_APPOINTMENT || !steps.data || !title_has_time)
                return steps;
        const Text repeats[] = {
                phrase_with(arena, facts->language, PHRASE("Appointment %when%."), { "when", due_at }),
                phrase_with(arena, facts->language, PHRASE("Appointment %when%: %what%"), { "when", due_at }, { "what", TEXT("") }),
        };
        for (size_t i = 0; i < COUNT_OF(repeats); i++) {
                const char *at = memmem(steps.data, steps.len, repeats[i].data, repeats[i].len);
                if (!at)
                        continue;
                const Text before = { steps.data, (size_t)(at - steps.data) };
                const Text after = text_trim(text_from_offset(steps, before.len + repeats[i].len));
                const Text rest = text_trim(arena_join(arena, before, after));
                return rest.len > 0 ? rest : TEXT_NONE;
        }
        return steps;
}

Text wording_line(const Facts *facts, const Mustache *template, Arena *arena)
{
        Text values[WORDING_MAX];
        wording_values(facts, arena, values);
        if (facts->message == MESSAGE_REVIEW)
                return wording_join((Text[]){ values[WORDING_CUSTOMER_FIRST], wording_review_details(facts, values, arena) }, 2, arena);
        bool is_above = !values[WORDING_TO_OWNER].data && facts->c && facts->c->state == CASE_OPEN;
        bool is_changed = facts->message == MESSAGE_CHANGED; /* its title does not say whether to call */
        const bool is_waiting = facts->message == MESSAGE_WAITING_LIST && !facts->is_shared;
        const bool is_commitment = is_of_commitment(facts->message);
        const Text title = wording_make(facts, template, arena).title;
        const Text parts[] = { values[is_commitment ? WORDING_PROMISED : WORDING_SCORE],
                               is_commitment ? values[WORDING_DUE] : TEXT_NONE,
                               values[WORDING_PHONE].data ? values[WORDING_PHONE] : values[WORDING_EMAIL],
                               is_above && !facts->is_shared ? values[WORDING_OWNER] : TEXT_NONE,
                               is_waiting ? call_wording_line(facts, arena) : TEXT_NONE,
                               is_changed ? values[WORDING_NOTE] : TEXT_NONE,
                               is_changed || facts->message == MESSAGE_CLOSED ? values[WORDING_OUTCOME] : TEXT_NONE,
                               values[WORDING_KEEPER],
                               facts->message == MESSAGE_REMINDER && values[WORDING_LEFT].data
                                       ? phrase_with(arena, facts->language, PHRASE("%left% left"), { "left", values[WORDING_LEFT] })
                                       : TEXT_NONE,
                               facts->message == MESSAGE_HELP_TOLD
                                       ? phrase_with(arena, facts->language, PHRASE("%who% has been asked to help"), { "who", values[WORDING_MANAGER] })
                                       : TEXT_NONE,
                               values[WORDING_LINKED],
                               line_next_steps(facts, title, values[WORDING_DUE_AT], arena),
                               facts->occasion.latest_note,
                               facts->cover };
        Buffer b = buffer_in(arena);
        buffer_put(&b, title);
        for (size_t i = 0; i < COUNT_OF(parts); i++)
                if (parts[i].data && !memmem(title.data, title.len, parts[i].data, parts[i].len))
                        buffer_putf(&b, " \u00b7 " TEXT_F, TEXT_ARG(parts[i]));
        return buffer_text(&b);
}
