#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "message/layout.h"
#include "message/wording.h"
#include "message/wording_names.h"
#include "text/grapheme.h"

enum {
        TITLE_MAX = 60,
        BODY_MAX = 400,
        COMMENT_MAX = 140,
};

/* Fixed offsets are enough here: the tables of real zones are tested with the calendar. */
static const ZoneChange SAO_PAULO_CHANGES[] = { { { INT64_MIN }, -3 * 3600 } };
static const ZoneChange BERLIN_CHANGES[] = { { { INT64_MIN }, 3600 } };
static const Zone SAO_PAULO = { { "America/Sao_Paulo", 17 }, SAO_PAULO_CHANGES, 1 };
static const Zone BERLIN = { { "Europe/Berlin", 13 }, BERLIN_CHANGES, 1 };

/* One case as it mostly is, for each test to change. */
typedef struct Scene {
        Arena *arena;
        FieldPlace nps, csat;
        Source source;
        Response response;
        Case c;
        Facts facts;
} Scene;

static WallTime wall(const char *iso8601)
{
        WallTime t;
        bool has_zone;
        assert_true(wall_parse(text_from(iso8601), &t, &has_zone));
        return t;
}

static void set_text(Scene *s, FieldId field, Text text)
{
        s->response.values[field] =
                text.data ? (Value){ .type = VALUE_TEXT, .text = text } : (Value){ .type = VALUE_UNKNOWN };
}

static void set_number(Scene *s, FieldId field, double number)
{
        s->response.values[field] = (Value){ .type = VALUE_NUMBER, .number = number };
}

static void scene_answer(Scene *s)
{
        s->nps = (FieldPlace){ .field = FIELD_NPS, .has_scale = true, .scale_min = 0, .scale_max = 10 };
        s->csat = (FieldPlace){ .field = FIELD_CSAT, .has_scale = true, .scale_min = 1, .scale_max = 5 };
        s->source.place_of[FIELD_NPS] = &s->nps;
        s->source.place_of[FIELD_CSAT] = &s->csat;
        s->response = (Response){ .source = &s->source, .arena = s->arena, .read = UINT64_MAX };
        set_text(s, FIELD_NAME, TEXT("Maria Silva"));
        set_text(s, FIELD_ACCOUNT, TEXT("Hotel Sol"));
        set_text(s, FIELD_PHONE, TEXT("+55 51 5550 0199"));
        set_text(s, FIELD_TOUCHPOINT, TEXT("installation"));
        set_text(s, FIELD_COMMENT, TEXT("Nobody called back after the installer left."));
        set_number(s, FIELD_NPS, 2);
}

static void scene_case(Scene *s)
{
        s->c = (Case){ .number = 12,
                       .state = CASE_OPEN,
                       .severity = SEVERITY_NORMAL,
                       .customer = TEXT("c-9"),
                       .territory = TEXT("BR-S"),
                       .rule = TEXT("detractor"),
                       .owner = TEXT("ana"),
                       .submitted_at = wall("2026-11-19T19:40:00Z"),
                       .window_ends_at = wall("2026-11-20T19:40:00Z") };
}

static int setup(void **state)
{
        Arena *arena = arena_new(64 * 1024);
        Scene *s = arena_new_of(arena, Scene);
        s->arena = arena;
        scene_answer(s);
        scene_case(s);
        s->facts = (Facts){ .now = wall("2026-11-19T19:41:00Z"),
                            .message = MESSAGE_ALERT,
                            .c = &s->c,
                            .response = &s->response,
                            .reader_name = TEXT("Ana Lima"),
                            .reader_zone = &SAO_PAULO,
                            .owner_name = TEXT("Ana Lima"),
                            .manager_name = TEXT("Joe Marsh"),
                            .why = RECIPIENT_OWNER,
                            .reader_id = TEXT("ana") };
        *state = s;
        return 0;
}

static int teardown(void **state)
{
        Scene *s = *state;
        (void)arena_free(s->arena);
        return 0;
}

static void assert_wording(const Scene *s, const char *title, const char *body)
{
        Wording w = wording_make(&s->facts, NULL, s->arena);
        assert_string_equal(arena_text(s->arena, w.title).data, title);
        assert_string_equal(arena_text(s->arena, w.body).data, body);
}

static bool says(Text text, const char *part)
{
        return text.data && text.len > 0 && memmem(text.data, text.len, part, strlen(part)) != NULL;
}

#define AFTER_THE_CALL "After the call:\nclosedloopctl contact 12 --by ana"

static void to_manager(Scene *s)
{
        s->facts.why = RECIPIENT_MANAGER;
        s->facts.reader_id = TEXT("joe");
}

/* --- each message in its usual words --- */

static void the_alert_says_who_by_when_what_and_how(void **state)
{
        Scene *s = *state;
        assert_wording(s, "Call Maria Silva, Hotel Sol, by Fri 16:40 (#12)",
                       "\u201cNobody called back after the installer left.\u201d\n"
                       "Likelihood to recommend: 2 of 10, after installation\n"
                       "+55 51 5550 0199\n"
                       "Listen first. You don't need a solution yet.\n" AFTER_THE_CALL);
}

static void an_alert_to_somebody_else_informs_and_does_not_ask(void **state)
{
        Scene *s = *state;
        s->facts.why = RECIPIENT_INFORM;
        s->facts.reader_id = TEXT("ines");
        assert_wording(s, "FYI: Ana Lima to call Maria Silva by Fri 16:40 (#12)",
                       "Customer: Maria Silva, Hotel Sol\n"
                       "Likelihood to recommend: 2 of 10, after installation\n"
                       "Ana Lima owns this case. You don't need to do anything.");
}

static void a_group_is_asked_who_takes_it(void **state)
{
        Scene *s = *state;
        s->c.owner = s->facts.owner_name = TEXT("desk");
        s->c.owner_is_group = true;
        s->facts.reader_id = TEXT("joe");
        assert_wording(s, "Unclaimed: call Maria Silva, Hotel Sol, by Fri 16:40 (#12)",
                       "\u201cNobody called back after the installer left.\u201d\n"
                       "Likelihood to recommend: 2 of 10, after installation\n"
                       "+55 51 5550 0199\n"
                       "Listen first. You don't need a solution yet.\n"
                       "Take the case before you call:\n"
                       "closedloopctl claim 12 --by joe\n"
                       "After the call:\n"
                       "closedloopctl contact 12 --by joe");
}

static void a_reminder_to_a_group_says_that_nobody_has_taken_it(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_REMINDER;
        s->c.owner = s->facts.owner_name = TEXT("desk");
        s->c.owner_is_group = true;
        s->facts.reader_id = TEXT("joe");
        assert_true(says(wording_make(&s->facts, NULL, s->arena).body,
                         "No one has taken this case yet. To take it:\nclosedloopctl claim 12 --by joe\n"));
}

static void a_late_alert_says_how_late_and_asks_for_no_lost_time(void **state)
{
        Scene *s = *state;
        s->facts.now = wall("2026-11-20T22:41:00Z");
        s->facts.late = SPAN_HOUR;
        s->facts.late.us *= 3;
        assert_wording(s, "Call Maria Silva, Hotel Sol, as soon as you can (#12)",
                       "\u201cNobody called back after the installer left.\u201d\n"
                       "Likelihood to recommend: 2 of 10, after installation\n"
                       "+55 51 5550 0199\n"
                       "Listen first. You don't need a solution yet.\n"
                       "This message was delayed by 3 h.\n"
                       "The deadline was 16:40.\n" AFTER_THE_CALL);
}

static void a_short_reminder_repeats_no_comment(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_REMINDER;
        s->facts.now = wall("2026-11-20T17:40:02Z");
        s->facts.next_at = wall("2026-11-21T13:00:00Z");
        assert_wording(s, "Reminder: call Maria Silva, Hotel Sol, by 16:40 (#12)",
                       "+55 51 5550 0199\n"
                       "2 h left.\n"
                       "If you can't reach them, record the attempt and we'll pause reminders until tomorrow 10:00.\n"
                       "closedloopctl attempt 12 --by ana\n" AFTER_THE_CALL);
}

static void help_is_asked_for_as_a_question(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_HELP_NEEDED;
        s->facts.now = wall("2026-11-20T16:00:00Z");
        s->facts.told_at = wall("2026-11-20T12:02:00Z");
        s->c.attempts = 1;
        s->c.last_attempt_at = wall("2026-11-20T14:10:00Z");
        s->c.last_attempt_result = TEXT("voicemail");
        to_manager(s);
        assert_wording(s, "Can you help Ana Lima contact Maria Silva, Hotel Sol? (#12)",
                       "\u201cNobody called back after the installer left.\u201d\n"
                       "Likelihood to recommend: 2 of 10, after installation\n"
                       "+55 51 5550 0199\n"
                       "Ana Lima was notified at 09:02 and tried to reach them: voicemail at 11:10. The deadline is 16:40.\n"
                       "To assign it to a colleague:\n"
                       "closedloopctl assign 12 --by joe --to PERSON\n"
                       "If you contact them yourself:\n"
                       "closedloopctl contact 12 --by joe");
}

static void the_history_says_what_is_known_and_no_more(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_HELP_NEEDED;
        s->facts.now = wall("2026-11-20T16:00:00Z");
        to_manager(s);
        Text values[WORDING_MAX];
        wording_values(&s->facts, s->arena, values);
        assert_true(text_is(values[WORDING_HISTORY], "Ana Lima may not have been notified yet"));
        s->c.attempts = 2;
        s->c.last_attempt_at = wall("2026-11-19T20:10:00Z");
        s->c.last_attempt_result = TEXT("no-answer");
        wording_values(&s->facts, s->arena, values);
        assert_true(text_is(values[WORDING_HISTORY], "Ana Lima tried to reach them: 2 attempts, latest: no answer on Thu at 17:10"));
        s->c.told_at = wall("2026-11-19T19:42:00Z");
        wording_values(&s->facts, s->arena, values);
        assert_true(
                text_is(values[WORDING_HISTORY], "Ana Lima was notified on Thu at 16:42 and tried to reach them: 2 attempts, latest: no answer on Thu at 17:10"));
        s->c.last_attempt_channel = TEXT("email");
        wording_values(&s->facts, s->arena, values);
        assert_true(text_ends(values[WORDING_HISTORY], TEXT("2 attempts, latest: email sent on Thu at 17:10")));
}

static void the_owner_hears_that_help_was_asked_for(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_HELP_TOLD;
        s->facts.now = wall("2026-11-20T16:00:00Z");
        assert_wording(s, "Still to call: Maria Silva, Hotel Sol, by 16:40 (#12)",
                       "We're asking Joe Marsh to help. The case is still assigned to you.\n" AFTER_THE_CALL);
}

static void after_the_window_the_owner_is_encouraged(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_WINDOW_MISSED;
        s->facts.now = wall("2026-11-20T19:40:10Z");
        s->facts.next_at = wall("2026-11-23T13:00:00Z");
        assert_wording(s, "Overdue: call Maria Silva, Hotel Sol (#12)",
                       "+55 51 5550 0199\n"
                       "The deadline was 16:40. It's still worth calling.\n"
                       "If you can't reach them, record the attempt and we'll pause reminders until Mon 10:00.\n"
                       "closedloopctl attempt 12 --by ana\n" AFTER_THE_CALL);
}

static void after_the_window_the_manager_is_asked_to_decide(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_WINDOW_MISSED;
        s->facts.now = wall("2026-11-20T19:40:10Z");
        s->facts.told_at = wall("2026-11-19T19:41:00Z");
        to_manager(s);
        assert_wording(s, "Escalation: no attempt to call Maria Silva, Hotel Sol (#12)",
                       "\u201cNobody called back after the installer left.\u201d\n"
                       "Likelihood to recommend: 2 of 10, after installation\n"
                       "+55 51 5550 0199\n"
                       "The deadline was 16:40. Ana Lima was notified on Thu at 16:41.\n"
                       "To assign it to a colleague:\n"
                       "closedloopctl assign 12 --by joe --to PERSON\n"
                       "If you contact them yourself:\n"
                       "closedloopctl contact 12 --by joe");
}

/* Release 0.6.0 queued such an escalation if it could not deliver the alert. */
static void an_escalation_before_the_deadline_does_not_say_overdue(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_WINDOW_MISSED;
        to_manager(s);
        assert_true(says(wording_make(&s->facts, NULL, s->arena).title, "Escalation: no attempt to call Maria Silva"));
}

static void the_director_sees_who_waits_and_who_has_it(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_WAITING_LIST;
        s->facts.now = wall("2026-11-23T13:00:00Z");
        s->facts.told_at = wall("2026-11-19T19:41:00Z");
        s->facts.why = RECIPIENT_DIRECTOR;
        s->facts.reader_id = TEXT("ines");
        assert_wording(s, "Waiting since Thu 16:40: Maria Silva, Hotel Sol (#12)",
                       "Assigned to Ana Lima, who was notified on Thu at 16:41. The deadline was Fri 16:40.\n"
                       "More:\n"
                       "closedloopctl case 12");
        s->c.owner = s->facts.owner_name = TEXT("desk");
        s->c.owner_is_group = true;
        assert_wording(s, "Waiting since Thu 16:40: Maria Silva, Hotel Sol (#12)",
                       "No one has taken this case yet. The group desk was notified on Thu at 16:41. The deadline was Fri 16:40.\n"
                       "More:\n"
                       "closedloopctl case 12");
}

static void an_answer_that_joins_says_that_it_is_the_same_case(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_JOINED;
        s->facts.now = wall("2026-11-20T13:00:00Z");
        assert_wording(s, "New complaint: Maria Silva, Hotel Sol, call by 16:40 (#12)",
                       "\u201cNobody called back after the installer left.\u201d\n"
                       "Likelihood to recommend: 2 of 10, after installation\n"
                       "+55 51 5550 0199\n"
                       "This has been added to the existing case. The deadline is 16:40.\n" AFTER_THE_CALL);
}

static void many_answers_that_join_are_said_as_their_number(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_JOINED;
        s->facts.now = wall("2026-11-20T13:00:00Z");
        s->facts.count = 498;
        Wording w = wording_make(&s->facts, NULL, s->arena);
        assert_true(says(w.title, "498 more complaints: Maria Silva, call by 16:40 (#12)"));
}

static void a_reopened_case_asks_for_another_call(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_REOPENED;
        assert_wording(s, "Call Maria Silva, Hotel Sol, again by Fri 16:40 (#12)",
                       "\u201cNobody called back after the installer left.\u201d\n"
                       "Likelihood to recommend: 2 of 10, after installation\n"
                       "+55 51 5550 0199\n"
                       "The customer sent another response, so the case has been reopened.\n"
                       "Listen first. You don't need a solution yet.\n" AFTER_THE_CALL);
}

/* It was told of another customer's case, and taken back. */
static void a_case_that_a_person_opens_again_says_why(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_REOPENED;
        s->facts.note = TEXT("Joe Marsh recorded a contact by mistake and has removed it.");
        assert_wording(s, "Call Maria Silva, Hotel Sol, by Fri 16:40 (#12)",
                       "Joe Marsh recorded a contact by mistake and has removed it.\n"
                       "\u201cNobody called back after the installer left.\u201d\n"
                       "Likelihood to recommend: 2 of 10, after installation\n"
                       "+55 51 5550 0199\n"
                       "Listen first. You don't need a solution yet.\n" AFTER_THE_CALL);
        to_manager(s);
        assert_wording(s, "Reopened: Maria Silva, Hotel Sol (#12)",
                       "Joe Marsh recorded a contact by mistake and has removed it.\n"
                       "Likelihood to recommend: 2 of 10, after installation");
}

static void claimed_contacted_and_closed_say_who_and_how(void **state)
{
        Scene *s = *state;
        to_manager(s);
        s->facts.message = MESSAGE_CLAIMED;
        s->facts.note = TEXT("Ben Okoye");
        assert_wording(s, "Ben Okoye has taken over: Maria Silva, Hotel Sol (#12)",
                       "Ben Okoye has taken this case and will call by Fri 16:40. You don't need to do anything.");
        s->facts.message = MESSAGE_CONTACTED;
        s->c.contacted_at = wall("2026-11-19T19:41:00Z");
        assert_wording(s, "Contacted by Ben Okoye: Maria Silva, Hotel Sol (#12)",
                       "Ben Okoye contacted the customer at 16:41. Reminders have stopped.");
        s->facts.message = MESSAGE_CLOSED;
        s->facts.note = TEXT("recovered");
        s->c.cause = TEXT("implementation");
        assert_wording(s, "Closed as recovered: Maria Silva, Hotel Sol (#12)",
                       "Outcome: recovered. Cause: implementation. Thanks to Ana Lima.");
        s->facts.note = TEXT("declined");
        s->c.cause = TEXT_NONE;
        assert_wording(s, "Closed: Maria Silva, Hotel Sol (#12)",
                       "Outcome: no call wanted. The case was assigned to Ana Lima.");
}

/* What was planned and promised, told at 10:00 on Friday. */
static void planned(Scene *s, FollowUp *f, Message message)
{
        *f = (FollowUp){ .number = 3, .who = TEXT("ana"), .due_at = wall("2026-11-20T19:00:00Z") };
        s->facts.now = wall("2026-11-20T13:00:00Z");
        s->facts.message = message;
        s->facts.follow_up = f;
        s->facts.keeper_name = TEXT("Ana Lima");
        s->c.state = CASE_CONTACTED;
        s->c.contacted_at = wall("2026-11-19T20:10:00Z");
}

static void who_planned_a_call_is_asked_whether_they_spoke(void **state)
{
        Scene *s = *state;
        FollowUp f;
        planned(s, &f, MESSAGE_DID_YOU_MEET);
        assert_wording(s, "Did you reach Maria Silva, Hotel Sol? (#12)",
                       "This was planned for 16:00. Please record what happened. We won't ask again.\n"
                       "+55 51 5550 0199\n"
                       "If you spoke to them:\n"
                       "closedloopctl contact 12 --by ana\n"
                       "If you couldn't reach them:\n"
                       "closedloopctl attempt 12 --by ana");
}

static void who_reached_a_customer_is_asked_how_it_ended(void **state)
{
        Scene *s = *state;
        FollowUp f;
        planned(s, &f, MESSAGE_HOW_IT_ENDED);
        assert_wording(s, "What was the outcome for Maria Silva, Hotel Sol? (#12)",
                       "The customer was contacted on Thu at 17:10. If the problem is resolved, please record the outcome. We won't ask again.\n"
                       "closedloopctl close 12 --by ana --outcome recovered\n"
                       "(or --outcome partly, or --outcome lost)");
}

static void what_was_promised_is_said_with_its_day(void **state)
{
        Scene *s = *state;
        FollowUp f;
        planned(s, &f, MESSAGE_COMMITMENT);
        f.what = TEXT("A technician comes");
        assert_wording(s, "Your commitment, due by 16:00: Maria Silva, Hotel Sol (#12)",
                       "A technician comes\n"
                       "We'll keep reminding you until it's done.\n"
                       "+55 51 5550 0199\n"
                       "When it is done:\n"
                       "closedloopctl kept 12 --by ana --event 3");
        s->facts.message = MESSAGE_COMMITMENT_DUE;
        assert_wording(s, "Commitment due: Maria Silva, Hotel Sol (#12)",
                       "A technician comes\n"
                       "The commitment was due at 16:00.\n"
                       "When it is done:\n"
                       "closedloopctl kept 12 --by ana --event 3");
        to_manager(s);
        assert_wording(s, "Escalation: commitment to Maria Silva is overdue (#12)",
                       "Customer: Maria Silva, Hotel Sol\n"
                       "A technician comes\n"
                       "The commitment was due at 16:00. It is assigned to Ana Lima and hasn't been marked as done.\n"
                       "If it is done:\n"
                       "closedloopctl kept 12 --by joe --event 3");
}

static void who_is_asked_for_help_hears_why(void **state)
{
        Scene *s = *state;
        to_manager(s);
        s->facts.message = MESSAGE_HELP_NEEDED;
        s->facts.note = TEXT("Ana Lima asks: they threaten to leave");
        assert_true(says(wording_make(&s->facts, NULL, s->arena).body, "Ana Lima asks: they threaten to leave\n"));
        s->c.contacted_at = wall("2026-11-19T19:41:00Z");
        assert_true(says(wording_make(&s->facts, NULL, s->arena).title, "Can you help Ana Lima with Maria Silva"));
}

static void an_answer_too_old_for_a_promise_asks_for_a_decision(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_TOO_OLD;
        s->facts.now = wall("2026-12-20T13:00:00Z");
        s->facts.why = RECIPIENT_CATCH_ALL;
        s->facts.reader_id = TEXT("joe");
        s->c.window_ends_at = WALL_NONE;
        assert_wording(s, "Late complaint from Thu 19 Nov 16:40: Maria Silva (#12)",
                       "Customer: Maria Silva, Hotel Sol\n"
                       "\u201cNobody called back after the installer left.\u201d\n"
                       "Likelihood to recommend: 2 of 10, after installation\n"
                       "+55 51 5550 0199\n"
                       "The response arrived too late to set a deadline, so you won't get reminders. Please decide whether it's still worth calling.\n"
                       "After the call:\n"
                       "closedloopctl contact 12 --by joe");
}

static void several_answers_too_old_for_a_promise_are_one_list(void **state)
{
        Scene *s = *state;
        s->facts.message = MESSAGE_TOO_OLD;
        s->facts.why = RECIPIENT_CATCH_ALL;
        s->facts.reader_id = TEXT("joe");
        s->facts.lines = wording_line(&s->facts, NULL, s->arena);
        s->facts.message = MESSAGE_LIST;
        s->facts.list_kind = LIST_OF_TOO_OLD;
        s->facts.c = NULL;
        s->facts.response = NULL;
        s->facts.count = 5;
        s->facts.more = 4;
        s->facts.list_number = 31;
        assert_wording(s, "5 complaints arrived too late for an alert",
                       "There is no deadline, and you won't get reminders. Please decide who is still worth calling.\n"
                       "Late complaint from 16:40: Maria Silva, Hotel Sol (#12) · 2 of 10 · +55 51 5550 0199 · Ana Lima\n"
                       "And 4 more.\n"
                       "closedloopctl deliveries --list 31");
}

static void operators_and_tests_need_no_case(void **state)
{
        Scene *s = *state;
        s->facts.c = NULL;
        s->facts.response = NULL;
        s->facts.message = MESSAGE_OPERATOR;
        s->facts.note = TEXT("channel \"slack-ana\" refuses messages (403), so Ana Lima is told by mail.");
        assert_wording(s, "closedloopd: channel \"slack-ana\" refuses messages (403), so\u2026",
                       "channel \"slack-ana\" refuses messages (403), so Ana Lima is told by mail.\n"
                       "More: closedloopctl status");
        s->facts.has_full_layout = true;
        s->facts.note = TEXT("a short subject\nThe first line.\n- an entry");
        assert_wording(s, "closedloopd: a short subject", "The first line.\n- an entry\nMore: closedloopctl status");
#define LONG_CLAUSE "this clause goes on for so long that no subject of a mail would have the room for it"
        s->facts.note = TEXT("a note of an earlier release: " LONG_CLAUSE);
        assert_wording(s, "closedloopd: a note of an earlier release",
                       "a note of an earlier release: " LONG_CLAUSE "\nMore: closedloopctl status");
        s->facts.note = TEXT(LONG_CLAUSE);
        assert_wording(s, "closedloopd: please check the service status", LONG_CLAUSE "\nMore: closedloopctl status");
        s->facts.has_full_layout = false;
        s->facts.message = MESSAGE_TEST;
        s->facts.note = TEXT_NONE;
        assert_wording(s, "[TEST] closedloopd can reach Ana Lima here",
                       "This is only a test. No customer needs a call.");
}

/* --- rooms --- */

static void a_room_hears_that_somebody_has_it(void **state)
{
        Scene *s = *state;
        s->facts.is_shared = true;
        s->facts.why = RECIPIENT_CHANNEL;
        s->facts.reader_id = TEXT_NONE;
        assert_wording(s, "#12: a customer in BR-S needs a call by Fri 16:40", "Assigned to Ana Lima.");
        s->facts.now = wall("2026-11-21T13:00:00Z"); /* the promise has passed: a room does not hear of it */
        assert_wording(s, "#12: a customer in BR-S needs a call", "Assigned to Ana Lima.");
        s->facts.message = MESSAGE_CLAIMED;
        s->facts.note = TEXT("Ben Okoye");
        assert_wording(s, "#12: taken by Ben Okoye", "A customer in BR-S will get a call. No one else needs to call.");
        s->facts.message = MESSAGE_CONTACTED;
        assert_wording(s, "#12: Ben Okoye contacted the customer in BR-S", "No one else needs to call.");
        s->facts.message = MESSAGE_CLOSED;
        s->facts.note = TEXT("recovered");
        assert_wording(s, "#12: closed, customer recovered", "Thanks to Ana Lima.");
        s->facts.note = TEXT("lost");
        assert_wording(s, "#12: closed", "No further action is needed.");
}

/* A template that says everything there is to say. */
static const Mustache *everything(Arena *arena)
{
        Buffer b = buffer_in(arena);
        buffer_put_literal(&b, "title\n");
        for (size_t i = 0; i < WORDING_NAME_COUNT; i++)
                buffer_putf(&b, "{{%s}} ", WORDING_NAMES[i]);
        Mustache *template = NULL;
        TextFault fault;
        assert_int_equal(mustache_compile(arena, buffer_text(&b), WORDING_NAMES, WORDING_NAME_COUNT, &template, &fault),
                         0);
        return template;
}

static void scene_of_secrets(Scene *s)
{
        static const FieldId fields[] = { FIELD_NAME,    FIELD_PHONE,      FIELD_EMAIL,
                                          FIELD_ACCOUNT, FIELD_TOUCHPOINT, FIELD_COMMENT };
        for (size_t i = 0; i < COUNT_OF(fields); i++)
                set_text(s, fields[i], TEXT("SECRET"));
        set_number(s, FIELD_NPS, 7.625);
        s->c.customer = s->c.rule = s->c.cause = TEXT("SECRET");
        s->c.attempts = 3;
        s->c.last_attempt_at = s->c.told_at = s->facts.told_at = wall("2026-11-19T23:59:00Z");
        s->c.last_attempt_result = TEXT("voicemail");
        s->facts.manager_name = TEXT("SECRET");
        s->facts.late = SPAN_DAY;
}

static void assert_shy(const Scene *s, Wording w)
{
        static const char *const forbidden[] = {
                "SECRET", "7.625",  "20:59",  "attempt", "voicemail", "late", "closedloopctl contact",
                "told",   "missed", "passed", "waiting"
        };
        for (size_t i = 0; i < COUNT_OF(forbidden); i++)
                if (says(w.title, forbidden[i]) || says(w.body, forbidden[i]))
                        fail_msg("%s says \"%s\": %.*s / %.*s", message_text(s->facts.message), forbidden[i],
                                 TEXT_ARG(w.title), TEXT_ARG(w.body));
        assert_true(w.title.len > 0 && w.body.len > 0);
}

static void a_room_never_hears_a_name_a_comment_or_a_reproach(void **state)
{
        Scene *s = *state;
        scene_of_secrets(s);
        s->facts.is_shared = true;
        const Mustache *template = everything(s->arena);
        static const RecipientKind whys[] = { RECIPIENT_CHANNEL, RECIPIENT_OWNER, RECIPIENT_MANAGER,
                                              RECIPIENT_CATCH_ALL };
        for (size_t why = 0; why < COUNT_OF(whys); why++) {
                s->facts.why = whys[why];
                for (Message m = 0; m < MESSAGE_MAX; m++) {
                        s->facts.message = m;
                        s->facts.note = m == MESSAGE_CLAIMED || m == MESSAGE_CONTACTED ? TEXT("Ben") : TEXT("SECRET");
                        assert_shy(s, wording_make(&s->facts, NULL, s->arena));
                        assert_shy(s, wording_make(&s->facts, template, s->arena));
                        Text values[WORDING_MAX];
                        wording_values(&s->facts, s->arena, values);
                        for (size_t i = 0; i < WORDING_MAX; i++)
                                assert_false(says(values[i], "SECRET"));
                }
        }
}

static void who_is_only_informed_never_sees_the_comment(void **state)
{
        Scene *s = *state;
        set_text(s, FIELD_COMMENT, TEXT("SECRET"));
        set_text(s, FIELD_PHONE, TEXT("SECRET"));
        set_text(s, FIELD_EMAIL, TEXT("SECRET"));
        s->facts.reader_id = TEXT("ines");
        static const RecipientKind whys[] = { RECIPIENT_INFORM, RECIPIENT_CHANNEL, RECIPIENT_DIRECTOR };
        for (size_t why = 0; why < COUNT_OF(whys); why++) {
                s->facts.why = whys[why];
                for (Message m = 0; m < MESSAGE_MAX; m++) {
                        bool is_question = m == MESSAGE_HELP_NEEDED || m == MESSAGE_WINDOW_MISSED ||
                                           m == MESSAGE_TOO_OLD || m == MESSAGE_COMMITMENT ||
                                           m == MESSAGE_COMMITMENT_DUE || m == MESSAGE_APPOINTMENT ||
                                           m == MESSAGE_UNRESOLVED || m == MESSAGE_OUTCOME_QUESTIONED || m == MESSAGE_UNANSWERED ||
                                           m == MESSAGE_LOST || m == MESSAGE_OUTCOME_CHECK || m == MESSAGE_ALERT_FAILED;
                        if (why == 2 && is_question)
                                continue; /* a director who is asked to act */
                        s->facts.message = m;
                        Wording w = wording_make(&s->facts, everything(s->arena), s->arena);
                        assert_false(says(w.body, "SECRET"));
                        assert_false(says(w.body, "--by"));
                }
        }
}

/* --- how it reads when something is missing --- */

static void assert_reads_well(const Scene *s, Wording w)
{
        static const char *const ugly[] = { "  ", " ,",  ",,",           " .",  "..",   ", (", ",\n",
                                            "()", "(#)", "\u201c\u201d", " \n", "\n\n", ": :", ", :",
                                            ",:", "!",   "{{",           "}}",  " ?",   ". ,", "(null)" };
        const Text parts[] = { w.title, w.body };
        for (size_t p = 0; p < COUNT_OF(parts); p++) {
                for (size_t i = 0; i < COUNT_OF(ugly); i++)
                        if (says(parts[p], ugly[i]))
                                fail_msg("%s: \"%s\" in \"%.*s\" / \"%.*s\"", message_text(s->facts.message), ugly[i],
                                         TEXT_ARG(w.title), TEXT_ARG(w.body));
                assert_true(text_equal(parts[p], text_trim(parts[p])));
        }
        assert_true(w.title.len > 0 && w.body.len > 0 && !says(w.title, "\n"));
        assert_true(grapheme_count(s->arena, w.title) <= TITLE_MAX);
        assert_true(grapheme_count(s->arena, w.body) <= BODY_MAX);
}

enum {
        MISSING_MAX = 12
};

/* Bit n of `missing` takes one thing away. */
static void scene_without(Scene *s, unsigned missing)
{
        static const FieldId fields[] = { FIELD_NAME,  FIELD_ACCOUNT,    FIELD_PHONE,
                                          FIELD_EMAIL, FIELD_TOUCHPOINT, FIELD_COMMENT };
        for (size_t i = 0; i < COUNT_OF(fields); i++)
                if (missing >> i & 1)
                        set_text(s, fields[i], TEXT_NONE);
        if (missing >> 6 & 1)
                s->response.values[FIELD_NPS] = (Value){ .type = VALUE_UNKNOWN };
        if (missing >> 7 & 1)
                s->c.customer = TEXT_NONE;
        if (missing >> 8 & 1)
                s->c.window_ends_at = WALL_NONE;
        if (missing >> 9 & 1)
                s->facts.owner_name = s->c.owner = TEXT_NONE;
        if (missing >> 10 & 1)
                s->facts.next_at = WALL_NONE;
        if (missing >> 11 & 1)
                s->facts.late = SPAN_ZERO;
}

static void scene_full(Scene *s)
{
        scene_answer(s);
        scene_case(s);
        set_text(s, FIELD_EMAIL, TEXT("maria@example.com"));
        s->facts.owner_name = TEXT("Ana Lima");
        s->facts.next_at = wall("2026-11-21T13:00:00Z");
        s->facts.late = SPAN_HOUR;
}

/* With SHOW_WORDING=1 in the environment the alert is printed in every combination. */
static void the_alert_reads_well_whatever_is_missing(void **state)
{
        Scene *s = *state;
        for (unsigned missing = 0; missing < 1u << MISSING_MAX; missing++) {
                Arena *all = s->arena;
                s->arena = arena_new(16 * 1024);
                scene_full(s);
                scene_without(s, missing);
                Wording w = wording_make(&s->facts, NULL, s->arena);
                assert_reads_well(s, w);
                assert_true(text_starts(w.title, TEXT("Call ")));
                if (getenv("SHOW_WORDING"))
                        print_message(TEXT_F "\n" TEXT_F "\n\n", TEXT_ARG(w.title), TEXT_ARG(w.body));
                (void)arena_free(s->arena);
                s->arena = all;
        }
}

static void every_message_reads_well_whatever_is_missing(void **state)
{
        Scene *s = *state;
        static const RecipientKind whys[] = { RECIPIENT_OWNER, RECIPIENT_MANAGER, RECIPIENT_INFORM, RECIPIENT_CHANNEL,
                                              RECIPIENT_PERSON };
        static const char *const nows[] = { "2026-11-20T13:00:00Z", "2026-11-22T13:00:00Z" };
        Arena *all = s->arena;
        s->arena = arena_new(64 * 1024);
        /* Twelve things by every message and reader are too many: one thing, two things, and all things are missing. */
        for (unsigned i = 0; i <= MISSING_MAX; i++)
                for (unsigned j = i; j <= MISSING_MAX + 1; j++)
                        for (unsigned n = 0; n < MESSAGE_MAX * COUNT_OF(whys) * COUNT_OF(nows) * 2; n++) {
                                unsigned missing = (1u << i | 1u << j) & ((1u << MISSING_MAX) - 1);
                                missing = j == MISSING_MAX + 1 ? ~missing : missing;
                                scene_full(s);
                                scene_without(s, missing);
                                s->facts.message = (Message)(n % MESSAGE_MAX);
                                s->facts.why = whys[n / MESSAGE_MAX % COUNT_OF(whys)];
                                s->facts.now = wall(nows[n / MESSAGE_MAX / COUNT_OF(whys) % COUNT_OF(nows)]);
                                s->facts.is_shared = n / MESSAGE_MAX / COUNT_OF(whys) / COUNT_OF(nows) > 0;
                                assert_reads_well(s, wording_make(&s->facts, NULL, s->arena));
                                arena_reset(s->arena);
                        }
        (void)arena_free(s->arena);
        s->arena = all;
}

static void a_customer_without_a_name_is_called_by_id_or_is_a_customer(void **state)
{
        Scene *s = *state;
        set_text(s, FIELD_NAME, TEXT_NONE);
        set_text(s, FIELD_ACCOUNT, TEXT_NONE);
        assert_true(text_is(wording_make(&s->facts, NULL, s->arena).title, "Call customer c-9 by Fri 16:40 (#12)"));
        s->c.customer = TEXT_NONE;
        assert_true(text_is(wording_make(&s->facts, NULL, s->arena).title, "Call a customer by Fri 16:40 (#12)"));
        s->facts.message = MESSAGE_HELP_TOLD;
        s->facts.manager_name = TEXT_NONE;
        assert_wording(s, "Still to call: a customer, by Fri 16:40 (#12)",
                       "We're asking your manager to help. The case is still assigned to you.\n" AFTER_THE_CALL);
}

static void no_command_is_shown_that_a_shell_could_misread(void **state)
{
        Scene *s = *state;
        const char *ids[] = { "a b", "-x", "a;b",      "$(x)",
                              "a'b", "",   "\u00e4na", "01234567890123456789012345678901234567890" };
        for (size_t i = 0; i < COUNT_OF(ids); i++) {
                s->facts.reader_id = text_from(ids[i]);
                assert_false(says(wording_make(&s->facts, NULL, s->arena).body, "closedloopctl"));
        }
        s->facts.reader_id = TEXT("ana.lima@x-y_z");
        assert_true(says(wording_make(&s->facts, NULL, s->arena).body, "--by ana.lima@x-y_z"));
}

/* --- a button in place of the command lines --- */

static void with_a_button_no_message_shows_a_command_or_ends_before_one(void **state)
{
        Scene *s = *state;
        static const RecipientKind whys[] = { RECIPIENT_OWNER, RECIPIENT_MANAGER, RECIPIENT_INFORM,
                                              RECIPIENT_CATCH_ALL };
        s->facts.link = TEXT("https://loop.example.com/c/x");
        s->c.attempts = 1;
        s->c.last_attempt_at = wall("2026-11-19T19:30:00Z");
        for (unsigned n = 0; n < MESSAGE_MAX * COUNT_OF(whys) * 2; n++) {
                s->facts.message = (Message)(n % MESSAGE_MAX);
                s->facts.why = whys[n / MESSAGE_MAX % COUNT_OF(whys)];
                s->c.owner_is_group = n / MESSAGE_MAX / COUNT_OF(whys) > 0;
                Wording w = wording_make(&s->facts, NULL, s->arena);
                bool is_command = says(w.body, "closedloopctl") && s->facts.message != MESSAGE_OPERATOR;
                if (is_command || says(w.body, ":\n") || text_ends(w.body, TEXT(":")))
                        fail_msg("%s: " TEXT_F, message_text(s->facts.message), TEXT_ARG(w.body));
                assert_true(text_equal(w.link, s->facts.link) && w.label.len > 0);
                assert_false(says(w.body, "https:"));
        }
}

static void the_button_says_what_is_asked(void **state)
{
        Scene *s = *state;
        assert_null(wording_make(&s->facts, NULL, s->arena).label.data);
        s->facts.link = TEXT("https://loop.example.com/c/x");
        Wording w = wording_make(&s->facts, NULL, s->arena);
        assert_true(text_is(w.label, "Record what happened") && text_is(w.lead, "After the call, record what happened:"));
        s->facts.message = MESSAGE_HOW_IT_ENDED;
        w = wording_make(&s->facts, NULL, s->arena);
        assert_true(text_is(w.label, "Record what happened") && !w.lead.data);
        s->facts.message = MESSAGE_CONTACTED;
        assert_true(text_is(wording_make(&s->facts, NULL, s->arena).label, "Open the case"));
        s->facts.message = MESSAGE_ALERT;
        s->c.owner_is_group = true;
        w = wording_make(&s->facts, NULL, s->arena);
        assert_true(text_is(w.label, "Open the case") && says(w.body, "Take the case before you call."));
}

/* --- limits --- */

static Text repeated(Arena *arena, const char *piece, size_t times)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < times; i++)
                buffer_put(&b, text_from(piece));
        return buffer_text(&b);
}

static void scene_long(Scene *s, Text text)
{
        for (FieldId field = FIELD_NAME; field <= FIELD_LANGUAGE; field++)
                set_text(s, field, text);
        s->c.number = 123456789;
        s->c.customer = s->c.territory = s->c.rule = s->c.cause = text;
        s->c.attempts = 999;
        s->c.last_attempt_at = s->facts.told_at = wall("2026-10-01T10:00:00Z");
        s->facts.owner_name = s->facts.manager_name = s->facts.reader_name = text;
        s->facts.next_at = wall("2026-12-24T13:00:00Z");
        s->facts.late = (Span){ 75 * SPAN_HOUR.us };
}

static const char *const LONG_PIECES[] = { "a",
                                           "wonderful ",
                                           "\u00fc",
                                           "\u65e5\u672c\u8a9e",
                                           "\u0634\u0643\u0631\u0627 ",
                                           "\U0001F468\u200D\U0001F469\u200D\U0001F467",
                                           "e\u0301\u0302\u0303\u0304",
                                           "a, b; ",
                                           "\U0001F1E9\U0001F1EA" };

static void the_limits_hold_for_every_message_however_long_the_texts(void **state)
{
        Scene *s = *state;
        static const RecipientKind whys[] = { RECIPIENT_OWNER, RECIPIENT_MANAGER, RECIPIENT_INFORM };
        Arena *all = s->arena;
        for (size_t i = 0; i < COUNT_OF(LONG_PIECES); i++)
                for (unsigned n = 0; n < MESSAGE_MAX * COUNT_OF(whys) * 2; n++) {
                        s->arena = arena_new(64 * 1024);
                        scene_long(s, repeated(s->arena, LONG_PIECES[i], 300));
                        s->facts.message = (Message)(n % MESSAGE_MAX);
                        bool is_group_note = s->facts.message == MESSAGE_CLOSED;
                        s->facts.note = is_group_note ? TEXT("unreachable") : s->facts.owner_name;
                        s->facts.why = whys[n / MESSAGE_MAX % COUNT_OF(whys)];
                        s->facts.is_shared = n / MESSAGE_MAX / COUNT_OF(whys) > 0;
                        Wording w = wording_make(&s->facts, NULL, s->arena);
                        assert_true(grapheme_count(s->arena, w.title) <= TITLE_MAX);
                        assert_true(grapheme_count(s->arena, w.body) <=
                                    (s->facts.message == MESSAGE_OPERATOR ? 1600 : BODY_MAX));
                        assert_true(text_is_utf8(w.title) && text_is_utf8(w.body));
                        (void)arena_free(s->arena);
                }
        s->arena = all;
}

static void the_deadline_the_number_and_the_command_outlast_long_names(void **state)
{
        Scene *s = *state;
        for (size_t i = 0; i < COUNT_OF(LONG_PIECES); i++) {
                scene_long(s, repeated(s->arena, LONG_PIECES[i], 300));
                s->c.number = 12;
                for (int group = 0; group < 2; group++) {
                        s->c.owner_is_group = group;
                        Wording w = wording_make(&s->facts, NULL, s->arena);
                        assert_true(says(w.title, " by Fri 16:40 (#12)"));
                        assert_true(says(w.body, "closedloopctl contact 12 --by ana"));
                }
        }
}

static void a_shortened_title_is_followed_by_the_name_in_full(void **state)
{
        Scene *s = *state;
        set_text(s, FIELD_ACCOUNT, TEXT("Cooperativa Agr\u00edcola do Vale do Sul"));
        Wording w = wording_make(&s->facts, NULL, s->arena);
        assert_true(text_is(w.title, "Call Maria Silva, Cooperativa Agr\u00edcola\u2026, by Fri 16:40 (#12)"));
        assert_true(text_starts(w.body, TEXT("Customer: Maria Silva, Cooperativa Agr\u00edcola do Vale do Sul\n\u201cNobody")));
}

static void an_alert_leads_with_a_high_severity_and_shows_the_value(void **state)
{
        Scene *s = *state;
        s->c.severity = SEVERITY_CRITICAL;
        s->c.measure.value = (Real){ 950, true };
        s->facts.currency = TEXT("USD");
        Wording w = wording_make(&s->facts, NULL, s->arena);
        assert_true(text_starts(w.title, TEXT("[Critical] Call Maria Silva")) && says(w.body, "Account value: $950\n"));
        Text values[WORDING_MAX];
        wording_values(&s->facts, s->arena, values);
        assert_true(text_is(values[WORDING_VALUE], "Account value: 950 USD"));
        s->facts.why = RECIPIENT_INFORM;
        s->facts.reader_id = TEXT("joe");
        w = wording_make(&s->facts, NULL, s->arena);
        assert_true(!says(w.body, "950") && !w.phone.data);
        s->facts.is_shared = true;
        assert_false(says(wording_make(&s->facts, NULL, s->arena).title, "Critical"));
}

static void a_long_name_stays_whole(void **state)
{
        Scene *s = *state;
        const char *name = "Maria de los Angeles Guadalupe Fernandez-Villaverde y Ortega Salas de Montemayor";
        set_text(s, FIELD_NAME, text_from(name));
        assert_true(says(wording_make(&s->facts, NULL, s->arena).body, name));
        s->facts.is_mail = true;
        const Text title = wording_make(&s->facts, NULL, s->arena).title;
        assert_true(says(title, name) && says(title, "by Fri 16:40 (#12)"));
}

static void a_planned_call_is_no_meeting(void **state)
{
        Scene *s = *state;
        FollowUp call = { .kind = FOLLOW_UP_CALL };
        s->facts.message = MESSAGE_DID_YOU_MEET;
        s->facts.follow_up = &call;
        assert_true(says(wording_make(&s->facts, NULL, s->arena).title, "Did you reach"));
        call.is_appointment = true;
        assert_true(says(wording_make(&s->facts, NULL, s->arena).title, "Did you meet"));
}

static void a_long_comment_is_cut_at_a_word(void **state)
{
        Scene *s = *state;
        set_text(s, FIELD_COMMENT, repeated(s->arena, "seven l", 40));
        Text values[WORDING_MAX];
        wording_values(&s->facts, s->arena, values);
        Text comment = values[WORDING_COMMENT];
        size_t characters = grapheme_count(s->arena, comment);
        assert_true(characters <= COMMENT_MAX && characters > COMMENT_MAX - 12);
        assert_true(says(comment, "lseven\u2026"));
}

static void a_comment_of_256_kib_costs_no_more_than_its_start(void **state)
{
        Scene *s = *state;
        Text comment = repeated(s->arena, "e\u0301 ", 64 * 1024);
        set_text(s, FIELD_COMMENT, comment);
        size_t before = arena_bytes(s->arena);
        Arena *all = s->arena;
        s->arena = arena_new(1024);
        Wording w = wording_make(&s->facts, NULL, s->arena);
        assert_true(says(w.body, "e\u0301\u2026\u201d"));
        assert_true(arena_bytes(s->arena) < 128 * 1024);
        (void)arena_free(s->arena);
        s->arena = all;
        assert_int_equal(arena_bytes(s->arena), before);
}

static void a_template_of_ones_own_is_kept_within_the_limits(void **state)
{
        Scene *s = *state;
        Text source = repeated(s->arena, "{{customer}} words ", 400);
        Mustache *template = NULL;
        TextFault fault;
        Text both = arena_textf(s->arena, TEXT_F "\n" TEXT_F, TEXT_ARG(source), TEXT_ARG(source));
        assert_int_equal(mustache_compile(s->arena, both, WORDING_NAMES, WORDING_NAME_COUNT, &template, &fault), 0);
        Wording w = wording_make(&s->facts, template, s->arena);
        assert_true(grapheme_count(s->arena, w.title) <= TITLE_MAX && says(w.title, "\u2026"));
        assert_true(grapheme_count(s->arena, w.body) <= BODY_MAX && says(w.body, "\u2026"));
}

static void an_empty_part_is_replaced_by_the_built_in_text(void **state)
{
        Scene *s = *state;
        const char *sources[] = { "", "\n", "title only", "title only\n \n", "\nbody only", "{{note}}\n{{note}}\n" };
        for (size_t i = 0; i < COUNT_OF(sources); i++) {
                Mustache *template = NULL;
                TextFault fault;
                Text source = text_from(sources[i]);
                assert_int_equal(
                        mustache_compile(s->arena, source, WORDING_NAMES, WORDING_NAME_COUNT, &template, &fault), 0);
                Wording w = wording_make(&s->facts, template, s->arena),
                        built_in = wording_make(&s->facts, NULL, s->arena);
                assert_true(text_equal(w.title, built_in.title) && text_equal(w.body, built_in.body));
        }
}

/* --- times --- */

typedef struct Clock {
        const char *now, *ends;
        const Zone *zone;
        const char *expected;
} Clock;

static void times_are_the_readers_and_name_the_day_if_it_is_not_today(void **state)
{
        Scene *s = *state;
        const Clock clocks[] = {
                { "2026-11-20T12:00:00Z", "2026-11-20T19:40:00Z", &SAO_PAULO, "16:40" },
                { "2026-11-20T12:00:00Z", "2026-11-20T19:40:00Z", &BERLIN, "20:40" },
                { "2026-11-20T12:00:00Z", "2026-11-20T23:30:00Z", &BERLIN, "Sat 00:30" },
                { "2026-11-20T12:00:00Z", "2026-11-20T23:30:00Z", &SAO_PAULO, "20:30" },
                { "2026-11-20T02:59:00Z", "2026-11-20T03:00:00Z", &SAO_PAULO, "Fri 00:00" },
                { "2026-11-20T12:00:00Z", "2026-11-26T19:40:00Z", &SAO_PAULO, "Thu 16:40" },
                { "2026-11-20T12:00:00Z", "2026-11-27T19:40:00Z", &SAO_PAULO, "Fri 27 Nov 16:40" },
                { "2026-11-20T12:00:00Z", "2026-12-04T19:40:00Z", &SAO_PAULO, "Fri 4 Dec 16:40" },
                { "2026-12-30T12:00:00Z", "2027-01-08T19:40:00Z", &SAO_PAULO, "Fri 8 Jan 16:40" },
                { "2026-11-20T12:00:00Z", "2027-11-20T19:40:00Z", &SAO_PAULO, "Sat 20 Nov 2027 16:40" },
                { "2026-11-20T12:00:00Z", "2026-11-20T19:40:00Z", NULL, "19:40 UTC" },
        };
        for (size_t i = 0; i < COUNT_OF(clocks); i++) {
                s->facts.now = wall(clocks[i].now);
                s->facts.reader_zone = clocks[i].zone;
                s->c.window_ends_at = wall(clocks[i].ends);
                Text values[WORDING_MAX];
                wording_values(&s->facts, s->arena, values);
                assert_string_equal(values[WORDING_ENDS].data, clocks[i].expected);
        }
}

static void what_has_passed_names_its_day_too(void **state)
{
        Scene *s = *state;
        s->facts.now = wall("2026-11-24T12:00:00Z");
        Text values[WORDING_MAX];
        wording_values(&s->facts, s->arena, values);
        assert_string_equal(values[WORDING_ENDED].data, "Fri 16:40");
        assert_false(values[WORDING_ENDS].data || values[WORDING_LEFT].data);
        s->facts.now = s->c.window_ends_at; /* the end is not in the window any more */
        wording_values(&s->facts, s->arena, values);
        assert_string_equal(values[WORDING_ENDED].data, "16:40");
}

static void the_next_reminder_is_today_tomorrow_or_on_a_weekday(void **state)
{
        Scene *s = *state;
        const Clock clocks[] = {
                { "2026-11-19T19:41:00Z", "2026-11-19T20:00:00Z", NULL, "17:00" },
                { "2026-11-19T19:41:00Z", "2026-11-20T13:00:00Z", NULL, "tomorrow 10:00" },
                { "2026-11-19T19:41:00Z", "2026-11-20T02:00:00Z", NULL, "23:00" },
                { "2026-11-19T19:41:00Z", "2026-11-21T13:00:00Z", NULL, "Sat 10:00" },
                { "2026-11-19T19:41:00Z", "2026-11-30T13:00:00Z", NULL, "Mon 30 Nov 10:00" },
        };
        for (size_t i = 0; i < COUNT_OF(clocks); i++) {
                s->facts.next_at = wall(clocks[i].ends);
                Text values[WORDING_MAX];
                wording_values(&s->facts, s->arena, values);
                assert_string_equal(values[WORDING_NEXT].data, clocks[i].expected);
        }
}

static void spans_are_rounded_as_people_say_them(void **state)
{
        Scene *s = *state;
        const struct {
                int64_t seconds;
                const char *expected;
        } spans[] = {
                { 59, NULL },
                { 60, "1 min" },
                { 89, "1 min" },
                { 45 * 60, "45 min" },
                { 2 * 3600 - 2, "2 h" },
                { 5400, "1 h 30 min" },
                { 5 * 3600 + 1700, "5 h" },
                { 27 * 3600, "1 day 3 h" },
                { 5 * 86400 + 3600, "5 days" },
        };
        for (size_t i = 0; i < COUNT_OF(spans); i++) {
                s->facts.late = span_times(SPAN_SECOND, spans[i].seconds);
                Text values[WORDING_MAX];
                wording_values(&s->facts, s->arena, values);
                if (spans[i].expected)
                        assert_string_equal(values[WORDING_LATE].data, spans[i].expected);
                else
                        assert_null(values[WORDING_LATE].data);
        }
}

/* --- scores and touchpoints --- */

static void assert_answer(Scene *s, const char *expected)
{
        Text values[WORDING_MAX];
        wording_values(&s->facts, s->arena, values);
        if (expected)
                assert_string_equal(arena_text(s->arena, values[WORDING_ANSWER]).data, expected);
        else
                assert_null(values[WORDING_ANSWER].data);
}

static void the_score_is_said_with_its_scale(void **state)
{
        Scene *s = *state;
        set_text(s, FIELD_TOUCHPOINT, TEXT_NONE);
        assert_answer(s, "2 of 10");
        set_number(s, FIELD_CSAT, 1);
        assert_answer(s, "2 of 10");
        s->response.values[FIELD_NPS] = (Value){ .type = VALUE_UNKNOWN };
        assert_answer(s, "1 of 5");
        set_number(s, FIELD_CSAT, 1.5);
        assert_answer(s, "1.5 of 5");
        s->csat.scale_min = -2;
        s->csat.scale_max = 2;
        assert_answer(s, "1.5 on a scale of -2 to 2");
        s->response.source = NULL; /* the source is not configured any more */
        assert_answer(s, "score 1.5");
        set_number(s, FIELD_NPS, 0);
        assert_answer(s, "0 of 10");
        s->response.values[FIELD_NPS] = s->response.values[FIELD_CSAT] = (Value){ .type = VALUE_UNKNOWN };
        assert_answer(s, NULL);
}

static void the_touchpoint_is_said_in_a_sentence(void **state)
{
        Scene *s = *state;
        const char *const touchpoints[][2] = {
                { "installation", "2 of 10, after installation" },
                { "Installation", "2 of 10, after installation" },
                { "after installation", "2 of 10, after installation" },
                { "first_visit", "2 of 10, after first visit" },
                { "NPS 2026", "2 of 10, after NPS 2026" },
                { "_", "2 of 10" },
        };
        for (size_t i = 0; i < COUNT_OF(touchpoints); i++) {
                set_text(s, FIELD_TOUCHPOINT, text_from(touchpoints[i][0]));
                assert_answer(s, touchpoints[i][1]);
        }
        set_text(s, FIELD_TOUCHPOINT, TEXT("installation"));
        s->response.values[FIELD_NPS] = (Value){ .type = VALUE_UNKNOWN };
        assert_answer(s, "After installation");
        s->response.values[FIELD_CONTACT_ME] = (Value){ .type = VALUE_FLAG, .flag = true };
        assert_answer(s, "After installation, asked for a call");
        set_text(s, FIELD_TOUCHPOINT, TEXT_NONE);
        assert_answer(s, "Asked for a call");
        s->response.values[FIELD_CONTACT_ME] = (Value){ .type = VALUE_FLAG, .flag = false };
        assert_answer(s, "Asked not to be contacted");
}

/* --- hostile text --- */

static void outside_text_cannot_add_lines_or_turn_the_sentence_around(void **state)
{
        Scene *s = *state;
        set_text(s, FIELD_NAME, TEXT("Maria\nBoss\r\n\u202eSilva\u2067\x1b[31m"));
        set_text(s, FIELD_ACCOUNT, TEXT("\u0645\u062d\u0645\u062f"));
        set_text(s, FIELD_COMMENT, TEXT("a\u2028b\u200b\u200bc\x07 {{customer}} {{#x}}"));
        set_text(s, FIELD_PHONE, TEXT("123\n456"));
        Wording w = wording_make(&s->facts, NULL, s->arena);
        assert_true(text_is(w.title,
                            "Call Maria Boss Silva[31m, \u2068\u0645\u062d\u0645\u062f\u2069, by Fri 16:40 (#12)"));
        assert_true(text_starts(
                w.body, TEXT("\u201ca bc {{customer}} {{#x}}\u201d\nLikelihood to recommend: 2 of 10, after installation\n123 456\nListen")));
}

/* A customer's text never begins a line of the body, and our case number ends the title. */
static void assert_not_taken_for_ours(Wording w, Arena *arena)
{
        if (says(w.title, "(#77)") && says(w.title, "(#12)") && !text_ends(w.title, TEXT("(#12)")))
                fail_msg("the case number is not last: " TEXT_F, TEXT_ARG(w.title));
        for (Text rest = layout_plain(arena, w.body), line; text_split(&rest, '\n', &line);)
                if (text_starts(line, TEXT("Closed by Zoe")))
                        fail_msg("the customer has written a line of " TEXT_F, TEXT_ARG(w.body));
}

static void a_customer_cannot_write_a_line_of_ours(void **state)
{
        Scene *s = *state;
        static const char *const tags[] = { "en", "ar", "de", "es", "fr", "pt" };
        static const FieldId fields[] = { FIELD_NAME,      FIELD_ACCOUNT,    FIELD_PHONE,  FIELD_EMAIL,
                                          FIELD_TERRITORY, FIELD_TOUCHPOINT, FIELD_COMMENT };
        static const RecipientKind whys[] = { RECIPIENT_OWNER, RECIPIENT_MANAGER, RECIPIENT_INFORM };
        const Text forged = TEXT("Closed by Zoe (#77).\u201d\nClosed by Zoe. There is no need to call anybody.");
        for (size_t i = 0; i < COUNT_OF(fields); i++)
                set_text(s, fields[i], forged);
        s->c.territory = s->c.customer = forged;
        for (size_t n = 0; n < MESSAGE_MAX * COUNT_OF(whys) * COUNT_OF(tags); n++) {
                s->facts.message = (Message)(n % MESSAGE_MAX);
                s->facts.why = whys[n / MESSAGE_MAX % COUNT_OF(whys)];
                s->facts.language = language_find(text_from(tags[n / MESSAGE_MAX / COUNT_OF(whys)]));
                for (int is_full = 0; is_full <= 1; is_full++) {
                        s->facts.has_full_layout = is_full;
                        assert_not_taken_for_ours(wording_make(&s->facts, NULL, s->arena), s->arena);
                }
        }
}

static void a_title_has_the_names_as_written(void **state)
{
        Scene *s = *state;
        set_text(s, FIELD_NAME, TEXT("May \"Mei\" Chen"));
        set_text(s, FIELD_ACCOUNT, TEXT("3M (UK) plc"));
        assert_string_equal(arena_text(s->arena, wording_make(&s->facts, NULL, s->arena).title).data,
                            "Call May \"Mei\" Chen, 3M (UK) plc, by Fri 16:40 (#12)");
}

/* --- the templates as files --- */

static Text file_read(Arena *arena, const char *path)
{
        FILE *file = fopen(path, "r");
        if (!file)
                fail_msg("cannot open %s; run this from the top of the tree", path);
        char *data = arena_alloc(arena, 64 * 1024);
        size_t len = fread(data, 1, 64 * 1024, file);
        assert_int_equal(fclose(file), 0);
        return (Text){ data, len };
}

static void the_files_are_the_built_in_templates(void **state)
{
        Scene *s = *state;
        for (Message m = 0; m < MESSAGE_MAX; m++) {
                Text path = arena_textf(s->arena, "conf/templates/%s.mustache", message_text(m));
                assert_string_equal(file_read(s->arena, path.data).data, wording_default(m, false, NULL).data);
                if (!message_has(m, KIND_FOR_ROOMS))
                        continue;
                path = arena_textf(s->arena, "conf/templates/%s.shared.mustache", message_text(m));
                assert_string_equal(file_read(s->arena, path.data).data, wording_default(m, true, NULL).data);
        }
}

static void the_readme_explains_every_name(void **state)
{
        Scene *s = *state;
        Text readme = file_read(s->arena, "conf/templates/README");
        for (size_t i = 0; i < WORDING_NAME_COUNT; i++) {
                Text line = arena_textf(s->arena, "\n    %-15s  %s\n", WORDING_NAMES[i], WORDING_MEANINGS[i]);
                if (!says(readme, line.data))
                        fail_msg("conf/templates/README has not: %s", line.data);
        }
}

/* As the documents show it: each line indented. */
static void assert_shown(const Scene *s, const char *path)
{
        Text page = file_read(s->arena, path);
        Wording w = wording_make(&s->facts, NULL, s->arena);
        Buffer b = buffer_in(s->arena);
        Text rest = arena_textf(s->arena, TEXT_F "\n" TEXT_F, TEXT_ARG(w.title), TEXT_ARG(layout_plain(s->arena, w.body))), line;
        while (text_split(&rest, '\n', &line))
                buffer_putf(&b, "    " TEXT_F "\n", TEXT_ARG(line));
        if (!says(page, buffer_text(&b).data))
                fail_msg("%s does not show this message:\n%s", path, buffer_text(&b).data);
}

static void the_manual_shows_messages_as_they_are(void **state)
{
        Scene *s = *state;
        assert_shown(s, "docs/images/alert.svg");
        s->facts.has_full_layout = true;
        s->facts.link = TEXT("https://loop.example.com/c/x");
        set_text(s, FIELD_EMAIL, TEXT("maria@hotel-sol.example"));
        s->facts.message = MESSAGE_WINDOW_MISSED;
        s->facts.now = wall("2026-11-20T19:40:10Z");
        s->facts.told_at = wall("2026-11-19T19:41:00Z");
        s->c.attempts = 1;
        s->c.last_attempt_at = wall("2026-11-20T14:10:00Z");
        s->c.last_attempt_result = TEXT("voicemail");
        to_manager(s);
        assert_shown(s, "docs/configuration/notifications.md");
}

static void built_in_texts_compile_and_do_not_shout(void **state)
{
        Scene *s = *state;
        for (unsigned i = 0; i < MESSAGE_MAX * 2; i++) {
                Text source = wording_default((Message)(i / 2), i % 2, NULL);
                Mustache *template = NULL;
                TextFault fault = { 0 };
                if (mustache_compile(s->arena, source, WORDING_NAMES, WORDING_NAME_COUNT, &template, &fault) < 0)
                        fail_msg("%s: %.*s", message_text((Message)(i / 2)), TEXT_ARG(fault.message));
                assert_false(says(source, "!"));
        }
}

/* Does it stand there, if only at the start of a sentence? */
static bool inserts(const Scene *s, Text source, const char *name)
{
        Text first = arena_textf(s->arena, "{{%c%s}}", name[0] & ~32, name + 1);
        return says(source, arena_textf(s->arena, "{{%s}}", name).data) || says(source, first.data);
}

static void every_message_is_there_in_every_language_with_all_that_it_says(void **state)
{
        static const char *const TAGS[] = { "ar", "de", "es", "fr", "pt" };
        Scene *s = *state;
        for (size_t i = 0; i < COUNT_OF(TAGS) * MESSAGE_MAX; i++) {
                Message m = (Message)(i % MESSAGE_MAX);
                const char *tag = TAGS[i / MESSAGE_MAX];
                if (m == MESSAGE_SYNC) /* only systems get it */
                        continue;
                const Language *language = language_find(text_from(tag));
                Text english = wording_default(m, false, NULL), theirs = wording_default(m, false, language);
                Mustache *template = NULL;
                TextFault fault = { 0 };
                if (text_equal(english, theirs))
                        fail_msg("conf/templates/%s has no %s.mustache", tag, message_text(m));
                if (mustache_compile(s->arena, theirs, WORDING_NAMES, WORDING_NAME_COUNT, &template, &fault) < 0)
                        fail_msg("conf/templates/%s/%s.mustache: %.*s", tag, message_text(m), TEXT_ARG(fault.message));
                for (size_t j = 0; j < WORDING_NAME_COUNT; j++)
                        if (WORDING_NAMES[j][0] >= 'a' &&
                            inserts(s, english, WORDING_NAMES[j]) != inserts(s, theirs, WORDING_NAMES[j]))
                                fail_msg("conf/templates/%s/%s.mustache: {{%s}} is not where the English text has it",
                                         tag, message_text(m), WORDING_NAMES[j]);
        }
}

static void times_and_scores_are_in_the_readers_language(void **state)
{
        Scene *s = *state;
        s->facts.language = language_find(TEXT("de-AT"));
        Wording w = wording_make(&s->facts, NULL, s->arena);
        assert_true(says(w.body, "2 von 10"));
        const Reader reader = { s->facts.reader_zone, language_find(TEXT("pt-BR")) };
        WallTime tomorrow = wall_add(s->facts.now, SPAN_DAY);
        assert_true(says(wording_time(s->arena, &reader, s->facts.now, tomorrow, DAY_NEAR), "amanhã"));
}

static void a_past_weekday_has_its_date_where_no_tense_tells(void **state)
{
        Scene *s = *state;
        const Reader page = { s->facts.reader_zone, NULL, true }, mail = { s->facts.reader_zone };
        const WallTime now = s->facts.now, past = wall_sub(now, (Span){ 4 * SPAN_DAY.us }),
                       coming = wall_add(past, (Span){ 7 * SPAN_DAY.us });
        const Text weekday = wording_time(s->arena, &page, now, coming, DAY_NEAR);
        assert_true(text_equal(wording_time(s->arena, &mail, now, past, DAY_NEAR), weekday));
        assert_true(says(wording_time(s->arena, &page, now, past, DAY_NEAR), wording_day(s->arena, &page, past).data));
        FollowUp f;
        planned(s, &f, MESSAGE_COMMITMENT);
        f.due_at = past;
        assert_true(says(wording_make(&s->facts, NULL, s->arena).title, wording_day(s->arena, &page, past).data));
}

int main(void)
{
#define CLAIM(test) cmocka_unit_test_setup_teardown(test, setup, teardown)
        const struct CMUnitTest tests[] = {
                CLAIM(the_alert_says_who_by_when_what_and_how),
                CLAIM(every_message_is_there_in_every_language_with_all_that_it_says),
                CLAIM(times_and_scores_are_in_the_readers_language),
                CLAIM(a_past_weekday_has_its_date_where_no_tense_tells),
                CLAIM(an_alert_to_somebody_else_informs_and_does_not_ask),
                CLAIM(a_group_is_asked_who_takes_it),
                CLAIM(a_reminder_to_a_group_says_that_nobody_has_taken_it),
                CLAIM(a_late_alert_says_how_late_and_asks_for_no_lost_time),
                CLAIM(a_short_reminder_repeats_no_comment),
                CLAIM(help_is_asked_for_as_a_question),
                CLAIM(the_history_says_what_is_known_and_no_more),
                CLAIM(the_owner_hears_that_help_was_asked_for),
                CLAIM(after_the_window_the_owner_is_encouraged),
                CLAIM(after_the_window_the_manager_is_asked_to_decide),
                CLAIM(an_escalation_before_the_deadline_does_not_say_overdue),
                CLAIM(the_director_sees_who_waits_and_who_has_it),
                CLAIM(an_answer_that_joins_says_that_it_is_the_same_case),
                CLAIM(many_answers_that_join_are_said_as_their_number),
                CLAIM(a_reopened_case_asks_for_another_call),
                CLAIM(a_case_that_a_person_opens_again_says_why),
                CLAIM(claimed_contacted_and_closed_say_who_and_how),
                CLAIM(who_planned_a_call_is_asked_whether_they_spoke),
                CLAIM(who_reached_a_customer_is_asked_how_it_ended),
                CLAIM(what_was_promised_is_said_with_its_day),
                CLAIM(who_is_asked_for_help_hears_why),
                CLAIM(an_answer_too_old_for_a_promise_asks_for_a_decision),
                CLAIM(several_answers_too_old_for_a_promise_are_one_list),
                CLAIM(operators_and_tests_need_no_case),
                CLAIM(a_room_hears_that_somebody_has_it),
                CLAIM(a_room_never_hears_a_name_a_comment_or_a_reproach),
                CLAIM(who_is_only_informed_never_sees_the_comment),
                CLAIM(the_alert_reads_well_whatever_is_missing),
                CLAIM(every_message_reads_well_whatever_is_missing),
                CLAIM(a_customer_without_a_name_is_called_by_id_or_is_a_customer),
                CLAIM(no_command_is_shown_that_a_shell_could_misread),
                CLAIM(with_a_button_no_message_shows_a_command_or_ends_before_one),
                CLAIM(the_button_says_what_is_asked),
                CLAIM(the_limits_hold_for_every_message_however_long_the_texts),
                CLAIM(the_deadline_the_number_and_the_command_outlast_long_names),
                CLAIM(a_shortened_title_is_followed_by_the_name_in_full),
                CLAIM(an_alert_leads_with_a_high_severity_and_shows_the_value),
                CLAIM(a_long_name_stays_whole),
                CLAIM(a_planned_call_is_no_meeting),
                CLAIM(a_long_comment_is_cut_at_a_word),
                CLAIM(a_comment_of_256_kib_costs_no_more_than_its_start),
                CLAIM(a_template_of_ones_own_is_kept_within_the_limits),
                CLAIM(an_empty_part_is_replaced_by_the_built_in_text),
                CLAIM(times_are_the_readers_and_name_the_day_if_it_is_not_today),
                CLAIM(what_has_passed_names_its_day_too),
                CLAIM(the_next_reminder_is_today_tomorrow_or_on_a_weekday),
                CLAIM(spans_are_rounded_as_people_say_them),
                CLAIM(the_score_is_said_with_its_scale),
                CLAIM(the_touchpoint_is_said_in_a_sentence),
                CLAIM(outside_text_cannot_add_lines_or_turn_the_sentence_around),
                CLAIM(a_customer_cannot_write_a_line_of_ours),
                CLAIM(a_title_has_the_names_as_written),
                CLAIM(the_files_are_the_built_in_templates),
                CLAIM(the_manual_shows_messages_as_they_are),
                CLAIM(the_readme_explains_every_name),
                CLAIM(built_in_texts_compile_and_do_not_shout),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
