/* statement.c - the language of stories (.scn files), played over virtual time against the real bands: configuration,
 * rules, cases, store. No threads, no network, no real clock. Time moves only by `at` and `after`; on the way everything
 * that becomes due is done at its exact time, and each message is answered at once as the story says. */
#include "calendar/future_time.h"
#include "cases/manual_case.h"
#include "cases/mark.h"
#include "jobs/commands.h"
#include "outbox/commands.h"
#include "query/work_queue.h"
#include "rehearsal/world.h"
#include "store/cases.h"
#include "store/drills.h"
#include "store/events.h"
#include "store/outbox.h"
#include "store/reviews.h"
#include "txn/contact_details.h"

/* ---- statements: time and configuration ------------------------------------------------------------------------- */

static void do_config(World *w, StoryLine *line)
{
        if (w->has_started)
                misspelt(w, "config must come before the first \"at\" line");
        w->config_name = arena_text(w->arena, line->stars[0]);
}

static void do_nothing(World *w UNUSED, StoryLine *line UNUSED)
{
}

static WallTime time_to_come(World *w, WallTime t)
{
        if (t.us < w->stage.now.us)
                fail(w, "expected a future time; the current time is " TEXT_F,
                     TEXT_ARG(time_text(w, w->zone, w->stage.now)));
        return t;
}

static void time_pass(World *w, WallTime until, bool also_then)
{
        if (w->venue->waits)
                w->venue->waits(w, also_then ? until : wall_sub(until, (Span){ 1 }));
        world_advance(w, until, also_then);
        if (w->venue->waited)
                w->venue->waited(w);
}

static void do_at(World *w, StoryLine *line)
{
        size_t count = line->rest_count;
        bool waits = count > 3 && text_is(words_join(w, &line->rest[count - 3], 3), "before the clock");
        Moment m = moment_read(w, line->rest, waits ? count - 3 : count);
        WallTime t = moment_instant(w, &m);
        w->zone = m.zone;
        if (!w->has_started) {
                w->stage.now = t;
                world_start(w);
        }
        time_pass(w, time_to_come(w, t), !waits);
        w->clock_waits = waits;
}

static void do_after(World *w, StoryLine *line)
{
        WallTime t = wall_add(w->stage.now, span_read(w, words_join(w, line->rest, line->rest_count)));
        time_pass(w, t, true);
}

static Span jump_read(World *w, Text way, const StoryLine *line)
{
        Span by = span_read(w, words_join(w, line->rest, line->rest_count));
        if (text_is(way, "back")) {
                w->set_back.us += by.us;
                by.us = -by.us;
        } else if (!text_is(way, "forward")) {
                fail(w, "expected forward or back");
        }
        return by;
}

/* Somebody sets it: no time has passed. */
static void do_clock_jumps(World *w, StoryLine *line)
{
        Span by = jump_read(w, line->stars[0], line);
        w->stage.wake_at = w->stage.now; /* the service has run before, also if it was just started again */
        world_settle(w);
        w->stage.now = w->stage.wake_at = wall_add(w->stage.now, by);
        w->jumped.us += by.us;
        w->is_synchronised = false;
        world_settle(w);
}

static void do_clock_synchronised(World *w, StoryLine *line UNUSED)
{
        if (w->stage.instance_count > 0) /* of a database's clock only an operator can say so */
                (void)engine_trust_clock(w->stage.engine);
        w->is_synchronised = true;
        w->stage.wake_at = w->stage.now;
        world_settle(w);
}

static void do_clock_trusted(World *w, StoryLine *line UNUSED)
{
        w->stage.wake_at = w->stage.now;
        world_settle(w);
        if (!engine_trust_clock(w->stage.engine))
                fail(w, "the clock is already trusted");
        w->stage.wake_at = w->stage.now;
        world_settle(w);
}

static void do_restart(World *w, StoryLine *line UNUSED)
{
        world_restart(w);
        world_settle(w);
}

/* Killed now, started again then: nothing happens in between. */
static void do_down(World *w, StoryLine *line)
{
        Moment m = moment_read(w, line->rest, line->rest_count);
        w->stage.now = time_to_come(w, moment_instant(w, &m));
        do_restart(w, line);
}

/* The machine takes a minute to boot, and has no idea how long it was off. */
static void boot(World *w)
{
        w->boot_id++;
        w->booted_at = wall_sub(w->stage.now, (Span){ w->jumped.us + SPAN_MINUTE.us });
}

static void do_machine_off(World *w, StoryLine *line)
{
        Moment m = moment_read(w, line->rest, line->rest_count);
        w->stage.wake_at = w->stage.now; /* until now it has run: it keeps the time each minute */
        world_settle(w);
        w->stage.now = time_to_come(w, moment_instant(w, &m));
        boot(w);
        do_restart(w, line);
}

static void off_jump(World *w, StoryLine *line, bool is_machine)
{
        Span by = jump_read(w, line->stars[0], line);
        w->stage.wake_at = w->stage.now;
        world_settle(w);
        w->stage.now = wall_add(w->stage.now, SPAN_MINUTE);
        if (is_machine)
                boot(w);
        w->stage.now = wall_add(w->stage.now, by);
        w->jumped.us += by.us;
        w->is_synchronised = false;
        do_restart(w, line);
}

static void do_service_down_jump(World *w, StoryLine *line)
{
        off_jump(w, line, false);
}

static void do_machine_off_jump(World *w, StoryLine *line)
{
        off_jump(w, line, true);
}

static void reload_expect(World *w, Text name, Text refusal, bool is_meant)
{
        Change change;
        Text message = TEXT_NONE;
        Config *config = w->venue->config(w, name);
        check(w, change_plan(w->stage.session, config, w->stage.now, w->arena, &change),
              "plan the reload");
        int r = change_check(&change, is_meant, w->arena, &message);
        if (r >= 0)
                r = stage_adopt(&w->stage, config, &message);
        if (r < 0) {
                (void)config_unref(config);
                if (!refusal.data || !memmem(message.data, message.len, refusal.data, refusal.len))
                        fail(w, "the configuration was rejected: " TEXT_F, TEXT_ARG(message));
                return;
        }
        config_swap(w, config);
        if (refusal.data)
                fail(w, "expected the configuration to be rejected");
        w->stage.wake_at = w->stage.now; /* who is still there is looked up at once */
        world_settle(w);
}

static void do_reload(World *w, StoryLine *line)
{
        reload_expect(w, line->stars[0], TEXT_NONE, false);
}

static void do_reload_refused(World *w, StoryLine *line)
{
        reload_expect(w, line->stars[0], line->stars[1], false);
}

static void do_reload_meant(World *w, StoryLine *line)
{
        reload_expect(w, line->stars[0], TEXT_NONE, true);
}

static void do_restart_with(World *w, StoryLine *line)
{
        config_swap(w, w->venue->config(w, line->stars[0]));
        do_restart(w, line);
}

/* ---- statements: answers ---------------------------------------------------------------------------------------- */

static Moment moment_of(World *w, Text text)
{
        Text words[8], part;
        size_t count = 0;
        while (count < COUNT_OF(words) && text_split(&text, ' ', &part))
                words[count++] = part;
        return moment_read(w, words, count);
}

/* As commands read it. The notation of the scenario's clock comes first: it can name a time zone. */
static WallTime future_of(World *w, Text text)
{
        FutureTime t;
        const TimeContext context = { w->zone, w->stage.now };
        if (moment_is_valid(w, text) || !w->zone || future_time_read(text, &context, w->arena, &t)) {
                const Moment m = moment_of(w, text);
                return moment_instant(w, &m);
        }
        return t.at;
}

static WallTime date_option(World *w, const StoryLine *line, const char *name, WallTime fallback)
{
        Text text = option_of(line, name);
        if (!text.data)
                return fallback;
        Moment m = moment_of(w, text);
        if (!m.has_date)
                fail(w, "expected a date in %s", name);
        return moment_instant(w, &m);
}

static const Source *source_of(World *w, Text name)
{
        const Config *config = w->stage.config;
        must(config->sources != NULL);
        const Source *source = !name.data && config->source_count == 1
                                       ? config->sources
                                       : config_source(config, name.data ? name : TEXT("relationship"));
        if (!source)
                misspelt(w, "name the source of this response, such as source=" TEXT_F, TEXT_ARG(config->sources->name));
        return source;
}

static Text answer_json(World *w, const StoryLine *line, Text id, WallTime submitted)
{
        world_spend(w);
        *line->asked = UINT64_MAX;
        if (w->venue->is_company)
                return answer_of_fields(w, source_of(w, option_of(line, "source")), line, id);
        Buffer b = buffer_in(w->arena);
        JsonWriter json = json_writer(&b);
        json_open(&json, '{');
        json_field_text(&json, "id", id);
        json_field_time(&json, "submitted", submitted);
        for (size_t i = 0; i < line->option_count; i++) {
                if (text_is(line->options[i].name, "submitted") || text_is(line->options[i].name, "source"))
                        continue;
                json_key_text(&json, line->options[i].name);
                value_write(&json, line->options[i].value, line->options[i].is_quoted);
        }
        json_close(&json, '}');
        return buffer_text(&b);
}

static StoryTopic *topic_of(World *w, Text name)
{
        for (size_t i = 0; i < w->topic_count; i++)
                if (text_equal(w->topics[i].name, name))
                        return &w->topics[i];
        fail(w, "there is no topic \"" TEXT_F "\"", TEXT_ARG(name));
}

static void move_add(Batch *batch, const StoryTopic *topic, WallTime time)
{
        batch->moves =
                arena_grow(batch->arena, batch->moves, batch->move_count, &batch->move_capacity, sizeof(OffsetMove));
        batch->moves[batch->move_count++] = (OffsetMove){ .from = topic->next_offset,
                                                          .to = { .topic = topic->name,
                                                                  .next_offset = topic->next_offset + 1,
                                                                  .anchor_offset = topic->next_offset,
                                                                  .anchor_time = time } };
}

/* At the next offset. */
static void record_judge(World *w, const StoryRecord *record)
{
        static const char *const verdicts[RECORD_CLASS_MAX] = { [RECORD_SATISFIED] = "satisfied",
                                                                [RECORD_FLAGGED] = "flagged",
                                                                [RECORD_UNCLASSIFIED] = "unjudgeable",
                                                                [RECORD_UNREADABLE] = "unreadable" };
        StoryTopic *topic = topic_of(w, record->topic);
        Place place = { .topic = topic->name, .offset = topic->next_offset, .record_time = record->record_time };
        Batch *batch = stage_batch(&w->stage);
        const size_t index = batch->input_count;
        w->verdict = verdicts[stage_record(&w->stage, record->source, &place, record->value)];
        if (record->has_waited && index < batch->input_count && batch->inputs[index].kind == INPUT_RESPONSE)
                batch->inputs[index].response.kept.arrived_at = record->record_time;
        move_add(batch, topic, record->record_time);
        topic->next_offset++;
}

/* In a turn with whatever is due. */
static void record_deliver(World *w, const StoryRecord *record)
{
        record_judge(w, record);
        world_turn(w);
        world_settle(w);
}

static void record_add(World *w, StoryRecord record)
{
        w->records = arena_grow(w->arena, w->records, w->record_count, &w->record_capacity, sizeof(StoryRecord));
        w->records[w->record_count++] = record;
        record_deliver(w, &record);
        if (w->delivers_twice)
                record_deliver(w, &record);
}

static void do_answer(World *w, StoryLine *line)
{
        const Source *source = source_of(w, option_of(line, "source"));
        const WallTime written = w->venue->is_company ? WALL_NONE : date_option(w, line, "written_at", WALL_NONE);
        WallTime submitted = date_option(w, line, "submitted", wall_is_set(written) ? written : w->stage.now);
        Text id = arena_text(w->arena, line->stars[0]);
        record_add(w, (StoryRecord){ .id = id,
                                     .topic = arena_text(w->arena, source->topic),
                                     .value = answer_json(w, line, id, submitted),
                                     .source = source,
                                     .record_time = wall_is_set(written) ? written : wall_earlier(submitted, w->stage.now),
                                     .has_waited = wall_is_set(written) });
}

static void do_record(World *w, StoryLine *line)
{
        const Source *source = source_of(w, TEXT_NONE);
        record_add(w, (StoryRecord){ .id = TEXT(""),
                                     .topic = arena_text(w->arena, source->topic),
                                     .value = arena_text(w->arena, line->stars[0]),
                                     .source = source,
                                     .record_time = w->stage.now });
}

static void do_kafka_repeats(World *w, StoryLine *line)
{
        for (size_t i = 0; i < w->record_count; i++)
                if (text_equal(w->records[i].id, line->stars[0])) {
                        record_deliver(w, &w->records[i]);
                        return;
                }
        fail(w, "there was no response \"" TEXT_F "\"", TEXT_ARG(line->stars[0]));
}

/* "every day 30 answers unhappy=3 territory=UKI", in the place of what was said of that territory before. */
static void do_habit(World *w, StoryLine *line)
{
        size_t i = 0;
        while (i < w->habit_count && !text_equal(option_of(&w->habits[i], "territory"), option_of(line, "territory")))
                i++;
        w->habits = arena_grow(w->arena, w->habits, w->habit_count, &w->habit_capacity, sizeof(StoryLine));
        *line->asked = UINT64_MAX;
        w->habits[i] = *line;
        w->habit_count += i == w->habit_count;
}

/* In one turn. */
static void habit_follow(World *w, const StoryLine *habit)
{
        static const char *const DAYS[] = { "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun" };
        int weekday = zone_local(w->zone, w->stage.now).weekday;
        int64_t count = 0, unhappy = 0;
        Text when = habit->stars[0];
        if (!text_is(when, "day") && !text_is(when, DAYS[weekday]) && !(text_is(when, "weekday") && weekday < 5))
                return;
        (void)text_integer(habit->stars[1], &count);
        (void)text_integer(option_of(habit, "unhappy"), &unhappy);
        const Source *source = source_of(w, option_of(habit, "source"));
        StoryLine line = *habit;
        line.options[line.option_count].is_quoted = false;
        line.options[line.option_count++].name = TEXT("nps");
        for (int64_t i = 0; i < count; i++) {
                Text id = arena_textf(w->arena, "h-%lld", (long long)topic_of(w, source->topic)->next_offset);
                line.options[habit->option_count].value = i < unhappy ? TEXT("2") : TEXT("9");
                record_judge(w, &(StoryRecord){ id, source->topic, answer_json(w, &line, id, w->stage.now), source,
                                                w->stage.now });
        }
        world_turn(w);
}

static void do_days_pass(World *w, StoryLine *line)
{
        for (int64_t days = span_read(w, words_join(w, line->words, 2)).us / SPAN_DAY.us; days > 0; days--) {
                world_spend(w);
                for (size_t i = 0; i < w->habit_count; i++)
                        habit_follow(w, &w->habits[i]);
                world_advance(w, wall_add(w->stage.now, SPAN_DAY), true);
        }
}

static void do_kafka_behind(World *w, StoryLine *line)
{
        w->is_behind = text_is(line->words[2], "behind");
}

static void do_kafka_twice(World *w, StoryLine *line UNUSED)
{
        w->delivers_twice = true;
}

/* ---- statements: acts ------------------------------------------------------------------------------------------- */

/* "ana contacts 2 by phone: spoke" and "ana contacts by phone: spoke" (case 1). */
static int64_t case_number_take(StoryLine *line)
{
        int64_t number = 1;
        if (line->count < 3 || !text_integer(line->words[2], &number))
                return 1;
        for (size_t i = 3; i < line->count; i++)
                line->words[i - 1] = line->words[i];
        line->count--;
        return number;
}

static void act_read(World *w, const StoryLine *line, Act *act)
{
        Text at = option_of(line, "told_at"), due = option_of(line, "due"), written = option_of(line, "written_at");
        Case c;
        bool is_owner = text_is(line->words[0], "owner") &&
                        store_case_load(session_store(w->stage.session), act->case_number, w->arena, &c) >= 0;
        act->by = is_owner ? c.owner : line->words[0];
        act->key = option_of(line, "key");
        act->note = option_of(line, "note");
        act->credit = option_of(line, "credit");
        act->may_quote = text_is(option_of(line, "may_quote"), "yes");
        act->cause = option_of(line, "cause");
        if (act->kind == EVENT_AMEND)
                act->omits_outcome = !outcome_parse(option_of(line, "outcome"), &act->outcome);
        act->has_amount = text_number(option_of(line, "amount"), &act->amount);
        act->may_quote = text_is(option_of(line, "may_quote"), "yes");
        for (ContactDetail d = 0; d < DETAIL_MAX && act->kind == EVENT_CORRECT; d++)
                act->details[d] = option_of(line, field_known(detail_field(d))->name);
        (void)text_integer(option_of(line, "event"), &act->event);
        act->at = WALL_NONE;
        if (at.data) {
                Moment m = moment_of(w, at);
                act->at = moment_instant(w, &m);
        }
        if (written.data) {
                Moment m = moment_of(w, written);
                act->told_at = moment_instant(w, &m);
        }
        if (due.data)
                act->due = future_of(w, due);
}

static bool act_match(StoryLine *line, Act *act)
{
        if (line_matches(line, "* attempts by * *") || line_matches(line, "* contacts by * *")) {
                act->kind = text_is(line->words[1], "attempts") ? EVENT_ATTEMPT : EVENT_CONTACT;
                act->channel = line->stars[1];
                act->result = line->stars[2];
                return true;
        }
        static const struct {
                const char *words;
                EventKind kind;
        } plain[] = { { "* amends", EVENT_AMEND },
                      { "customer prefers", EVENT_PREFER },
                      { "customer confirms", EVENT_CONFIRM },
                      { "customer rejects", EVENT_REJECT },
                      { "customer writes", EVENT_NOTE },
                      { "* writes", EVENT_MESSAGE },
                      { "* dismisses", EVENT_DISMISS },
                      { "* cancels", EVENT_CANCEL },
                      { "* unsubscribes", EVENT_UNSUBSCRIBE },
                      { "* unblocks", EVENT_UNBLOCK },
                      { "* opens", EVENT_FLAGGED },
                      { "* claims", EVENT_CLAIM },
                      { "* undoes", EVENT_UNDO },
                      { "* reopens", EVENT_REOPEN },
                      { "* plans", EVENT_PLAN },
                      { "* appoints", EVENT_APPOINTMENT },
                      { "* promises", EVENT_COMMIT },
                      { "* keeps", EVENT_KEPT },
                      { "* escalates", EVENT_ESCALATE },
                      { "* notes", EVENT_NOTE },
                      { "* passes", EVENT_ASSIGN },
                      { "* corrects", EVENT_CORRECT },
                      { "* declines", EVENT_DECLINE },
                      { "* reschedules", EVENT_RESCHEDULE } };
        for (size_t i = 0; i < COUNT_OF(plain); i++)
                if (line_matches(line, plain[i].words)) {
                        act->kind = plain[i].kind;
                        return true;
                }
        if (line_matches(line, "* assigns to *") || line_matches(line, "* refers to *")) {
                act->kind = text_is(line->words[1], "refers") ? EVENT_REFER : EVENT_ASSIGN;
                act->to = line->stars[1];
                return true;
        }
        if (line_matches(line, "* marks as *"))
                return mark_parse(line->stars[1], act);
        act->kind = EVENT_CLOSE;
        return line_matches(line, "* closes as *") && outcome_parse(line->stars[1], &act->outcome);
}

/* "ana opens name=Marta comment=...", with the options of the command. */
static const StaffComplaint *complaint_read(World *w, const StoryLine *line)
{
        StaffComplaint *c = arena_new_of(w->arena, StaffComplaint);
        c->author = PRINCIPAL_OF_ADMINISTRATOR;
        for (ComplaintField f = 0; f < COMPLAINT_FIELD_MAX; f++)
                c->values[f] = option_of(line, complaint_field_text(f));
        if (!c->values[COMPLAINT_KEY].data)
                c->values[COMPLAINT_KEY] = arena_textf(w->arena, "line-%d", (int)w->line);
        const ComplaintField invalid = complaint_check(c, &w->stage.config->roster, w->stage.now, w->arena);
        if (invalid < COMPLAINT_FIELD_MAX)
                misspelt(w, "%s: %s", complaint_field_text(invalid), c->problems[invalid]);
        return c;
}

/* "ana opens review=r-1". 0: that response is not listed. */
static int64_t review_number(World *w, Text id)
{
        const Config *config = w->stage.config;
        ReviewRow row;
        for (size_t i = 0; i < config->source_count; i++)
                if (store_review_find(session_store(w->stage.session), config->sources[i].name, id, w->arena, &row) >= 0)
                        return row.response.row;
        return 0;
}

static bool act_try(World *w, StoryLine *line)
{
        StoryLine copy = *line;
        Act act = { .case_number = case_number_take(&copy) };
        if (!act_match(&copy, &act))
                return false;
        act_read(w, &copy, &act);
        if (act.kind == EVENT_FLAGGED && option_of(&copy, "review").data)
                act.review = review_number(w, option_of(&copy, "review"));
        else if (act.kind == EVENT_FLAGGED)
                act.complaint = complaint_read(w, &copy);
        if ((event_kind_is_customers(act.kind) && !act.is_mark) || line_matches(&copy, "customer writes"))
                act_by_customer(&act);
        if (w->stage.is_busy) { /* nobody hears what comes of it */
                Act *kept = batch_add(stage_batch(&w->stage), INPUT_ACT)->act = arena_new_of(w->arena, Act);
                *kept = act;
                return true;
        }
        batch_add(stage_batch(&w->stage), INPUT_ACT)->act = &act;
        world_turn(w);
        w->reason = act.reason ? arena_text(w->arena, text_from(act.reason)).data : NULL;
        w->is_repeated = act.is_repeated;
        w->warning = act_warnings(&act, NULL, w->arena).data;
        w->refusal_is_open = act.reason != NULL;
        if (act.is_done == (act.reason != NULL))
                fail(w, "an action is either done or refused with a reason");
        world_settle(w);
        return true;
}

/* ---- statements: silences, drills ------------------------------------------------------------------------------- */

static void do_silence(World *w, StoryLine *line)
{
        Text until = option_of(line, "until");
        Silence s = {
                .state = text_is(line->words[1], "ends") ? SILENCE_ENDING : SILENCE_RUNS,
                .rule = option_of(line, "rule"),
                .source = option_of(line, "source"),
                .territory = option_of(line, "territory"),
                .customer = option_of(line, "customer"),
                .unit = option_of(line, "unit"),
                .author = line->words[0],
                .reason = option_of(line, "reason"),
        };
        if (line->count > 2 && !text_integer(line->stars[1], &s.number))
                fail(w, "expected the number of a silence");
        if (until.data)
                s.until = future_of(w, until);
        check(w, silence_request(w->stage.session, &s, w->stage.now, w->arena, &w->reason), "store a silence");
        w->refusal_is_open = w->reason != NULL;
        w->stage.wake_at = w->stage.now;
        world_settle(w);
}

static void do_drill(World *w, StoryLine *line UNUSED)
{
        DrillRow row;
        check(w, drill_request(w->stage.session, w->stage.now, w->arena, &row), "begin a drill");
        w->stage.wake_at = w->stage.now;
        world_settle(w);
}

/* ---- statements: people ----------------------------------------------------------------------------------------- */

static void absences_tell(World *w, Absence a, size_t count)
{
        check(w, absences_replace(w->stage.session, &a, (AbsenceList){ &a, count }, w->stage.now), "record an absence");
        w->stage.wake_at = w->stage.now;
        world_settle(w);
}

static void do_kafka_loses(World *w, StoryLine *line UNUSED)
{
        w->loses_drills = true;
}

static void do_away(World *w, StoryLine *line)
{
        Text from = option_of(line, "from");
        const WallTime until = future_of(w, words_join(w, line->rest, line->rest_count));
        absences_tell(w,
                      (Absence){ line->stars[0], from.data ? future_of(w, from) : w->stage.now, until,
                                 option_of(line, "delegate") },
                      1);
}

static void do_back(World *w, StoryLine *line)
{
        absences_tell(w, (Absence){ line->stars[0], w->stage.now, WALL_NEVER }, 0);
}

static void words_expect(World *w, Text said, Text wanted)
{
        if (!said.data || !memmem(said.data, said.len, wanted.data, wanted.len))
                fail(w, "expected \"" TEXT_F "\", got \"" TEXT_F "\"", TEXT_ARG(wanted), TEXT_ARG(said));
}

static void do_plan(World *w, StoryLine *line)
{
        Change change;
        Buffer b = buffer_in(w->arena);
        Config *config = w->venue->config(w, line->stars[0]);
        check(w, change_plan(w->stage.session, config, w->stage.now, w->arena, &change),
              "plan the reload");
        change_put(&change, &b);
        (void)config_unref(config);
        words_expect(w, buffer_text(&b), line->stars[1]);
}

static void do_expect_why(World *w, StoryLine *line)
{
        EventRow *events;
        int64_t number = 0;
        (void)text_integer(line->stars[0], &number);
        int count = store_events(session_store(w->stage.session), number, PAGE_ALL, w->arena, &events), i = 0;
        while (i < count && !events[i].event.owner.data)
                i++;
        words_expect(w, i < count ? events[i].event.choice : TEXT_NONE, line->stars[1]);
}

/* ---- statements: receivers -------------------------------------------------------------------------------------- */

static void do_deliveries(World *w, StoryLine *line)
{
        static const struct {
                const char *words;
                FateKind fate;
                bool is_silent;
        } fates[] = { { "fail temporarily", FATE_TEMPORARY, false },
                      { "get no answer", FATE_TEMPORARY, true },
                      { "fail permanently", FATE_PERMANENT, false },
                      { "are gone", FATE_GONE, false },
                      { "are accepted again", FATE_ACCEPTED, false } };
        Text words = words_join(w, line->rest, line->rest_count);
        Behaviour *b = behaviour_of(w, line->stars[0]);
        if (!config_channel(w->stage.config, line->stars[0]) && !w->anything_goes)
                fail(w, "there is no channel \"" TEXT_F "\"", TEXT_ARG(line->stars[0]));
        for (size_t i = 0; i < COUNT_OF(fates); i++)
                if (text_is(words, fates[i].words)) {
                        b->fate = fates[i].fate;
                        b->is_silent = fates[i].is_silent;
                        b->takes = SPAN_ZERO;
                        return;
                }
        if (!text_starts(words, TEXT("take ")))
                fail(w, "expected fail temporarily, get no answer, fail permanently, are gone, are accepted again or "
                        "take TIME");
        b->takes = span_read(w, text_from_offset(words, 5));
}

static void do_retry(World *w, StoryLine *line UNUSED)
{
        Delivery *failed;
        if (store_deliveries(session_store(w->stage.session), &(DeliveryFilter){ .only_failed = true }, w->arena,
                             &failed) < 1)
                fail(w, "no message has failed");
        check(w, outbox_retry(w->stage.session, failed->list > 0 ? failed->list : failed->row, w->stage.now),
              "retry the notification");
        w->stage.wake_at = w->stage.now;
        world_settle(w);
}

/* For stories that a machine makes up. */
static void do_anything(World *w, StoryLine *line UNUSED)
{
        w->anything_goes = true;
}

/* ---- statements: expectations ----------------------------------------------------------------------------------- */

Text told_text(World *w, const Told *t)
{
        Text count = t->count > 0 ? arena_textf(w->arena, " with %lld", (long long)t->count) : TEXT("");
        if (t->cases.len > 0)
                count = arena_textf(w->arena, TEXT_F " cases=\"" TEXT_F "\"", TEXT_ARG(count), TEXT_ARG(t->cases));
        return arena_textf(w->arena, TEXT_F " gets %s" TEXT_F " on " TEXT_F " at " TEXT_F, TEXT_ARG(t->recipient),
                           message_text(t->message), TEXT_ARG(count), TEXT_ARG(t->channel),
                           TEXT_ARG(time_text(w, w->zone, t->at)));
}

static bool message_is_optional(Message message)
{
        return message == MESSAGE_NOTE || message == MESSAGE_HANDED_OVER || message == MESSAGE_OUTCOME_QUESTIONED ||
               message == MESSAGE_UNANSWERED;
}

/* After a restart operators may hear the same again: that is not stored. */
static bool may_be_extra(const World *w, const Told *t)
{
        if (t->message == MESSAGE_SYNC) /* it notifies nobody */
                return true;
        if (w->venue->is_company)
                return message_is_optional(t->message) || is_for_customer(t->message) || (t->case_number == 0 && t->message != MESSAGE_LIST && !message_has(t->message, KIND_OF_RESPONSE));
        return w->has_crashed && t->message == MESSAGE_OPERATOR;
}

static Text told_left(World *w)
{
        Buffer b = buffer_in(w->arena);
        for (size_t i = 0; i < w->told_count && (!w->venue->is_company || b.len < 200); i++)
                if (!w->told[i].is_expected && !may_be_extra(w, &w->told[i]))
                        buffer_putf(&b, "%s" TEXT_F, b.len > 0 ? ", " : "", TEXT_ARG(told_text(w, &w->told[i])));
        return b.len > 0 ? buffer_text(&b) : TEXT("nothing");
}

static void message_check(World *w, Text name)
{
        Message message;
        Suggestion nearest = suggestion_for(name);
        if (message_parse(name, &message))
                return;
        for (message = 0; message < MESSAGE_MAX; message++)
                suggestion_offer(&nearest, text_from(message_text(message)));
        misspelt(w, "there is no message \"" TEXT_F "\"%s", TEXT_ARG(name), suggestion_text(&nearest, w->arena));
}

/* RECIPIENT, MESSAGE, [of case N] [with COUNT] [on CHANNEL] [at TIME] */
typedef struct Wanted {
        Text recipient, message, channel;
        Text cases;                 /* absent: any */
        int64_t case_number, count; /* -1: any */
        const Text *time;           /* NULL: any */
        size_t time_count;
} Wanted;

static Wanted wanted_read(World *w, const StoryLine *line)
{
        Wanted wanted = { .recipient = line->stars[0], .message = line->stars[1], .case_number = -1, .count = -1 };
        message_check(w, wanted.message);
        wanted.cases = option_of(line, "cases");
        const Text *at = line->rest, *end = line->rest + line->rest_count;
        if (end - at >= 3 && text_is(at[0], "of") && text_is(at[1], "case") && text_integer(at[2], &wanted.case_number))
                at += 3;
        if (end - at >= 2 && text_is(at[0], "with") && text_integer(at[1], &wanted.count))
                at += 2;
        if (end - at >= 2 && text_is(at[0], "on")) {
                wanted.channel = at[1];
                at += 2;
        }
        if (end - at >= 2 && text_is(at[0], "at")) {
                wanted.time = at + 1;
                wanted.time_count = (size_t)(end - at - 1);
        } else if (at != end) {
                fail(w, "expected of case N, with COUNT, on CHANNEL or at TIME, got \"" TEXT_F "\"", TEXT_ARG(*at));
        }
        return wanted;
}

static bool told_goes_to(const Told *t, Text name)
{
        return text_equal(t->recipient, name) || text_is(name, recipient_kind_text(t->why));
}

static bool told_is(World *w, const Told *t, const Wanted *wanted)
{
        return !t->is_expected && told_goes_to(t, wanted->recipient) &&
               text_is(wanted->message, message_text(t->message)) &&
               (wanted->case_number < 0 || t->case_number == wanted->case_number) &&
               (!wanted->cases.data || text_equal(t->cases, wanted->cases)) &&
               (wanted->count < 0 || t->count == wanted->count) &&
               (!wanted->channel.data || text_equal(t->channel, wanted->channel)) &&
               (!wanted->time || time_is(w, t->at, wanted->time, wanted->time_count));
}

static bool told_take(World *w, const StoryLine *line)
{
        Wanted wanted = wanted_read(w, line);
        for (size_t i = 0; i < w->told_count; i++)
                if (told_is(w, &w->told[i], &wanted)) {
                        w->words = w->told[i].words;
                        return w->told[i].is_expected = true;
                }
        return false;
}

static void do_expect_gets(World *w, StoryLine *line)
{
        if (!told_take(w, line))
                fail(w, "expected " TEXT_F ", got " TEXT_F, TEXT_ARG(words_join(w, line->words + 1, line->count - 1)),
                     TEXT_ARG(told_left(w)));
}

/* What a crash in between may prevent. */
static void do_may_get(World *w, StoryLine *line)
{
        (void)told_take(w, line);
}

static Text words_quoted(World *w)
{
        Buffer b = buffer_in(w->arena);
        for (Text rest = w->words, part; text_split(&rest, '\n', &part);)
                buffer_putf(&b, "\n    > " TEXT_F, TEXT_ARG(part));
        return buffer_text(&b);
}

/* Of the message that was expected last. */
static void do_expect_says(World *w, StoryLine *line)
{
        Text wanted = line->stars[0];
        bool is_wanted = line->count == 4;
        if (!w->words.data)
                misspelt(w, "\"it\" refers to the last expected message, but none has been expected yet");
        const bool is_said = memmem(w->words.data, w->words.len, wanted.data, wanted.len) != NULL;
        if (is_said != is_wanted)
                fail(w, "expected it %sto say \"" TEXT_F "\", but it says:" TEXT_F, is_wanted ? "" : "not ",
                     TEXT_ARG(wanted), TEXT_ARG(words_quoted(w)));
}

static void do_show(World *w, StoryLine *line UNUSED)
{
        if (w->venue->shows)
                buffer_putf(w->said, TEXT_F "\n\n", TEXT_ARG(w->words));
}

static void do_expect_nothing(World *w, StoryLine *line UNUSED)
{
        Text left = told_left(w);
        if (!text_is(left, "nothing"))
                fail(w, "expected nothing else, got " TEXT_F, TEXT_ARG(left));
}

static Case case_read(World *w, Text number)
{
        Case c;
        int64_t n = 0;
        if (!text_integer(number, &n) || store_case_load(session_store(w->stage.session), n, w->arena, &c) < 0)
                fail(w, "there is no case " TEXT_F, TEXT_ARG(number));
        return c;
}

static Text number_text(World *w, int64_t number)
{
        return arena_textf(w->arena, "%lld", (long long)number);
}

static Text case_field(World *w, const Case *c, Text name)
{
        static const char *const VIEWS[CUSTOMER_VIEW_MAX] = { "unknown", "no", "yes" };
        const struct {
                const char *name;
                Text value;
        } fields[] = { { "state", text_from(case_state_text(c->state)) },
                       { "mode", text_from(case_mode_text(c->mode)) },
                       { "severity", text_from(severity_text(c->severity)) },
                       { "owner", c->owner },
                       { "customer", c->customer.data ? c->customer : TEXT("nobody") },
                       { "rule", c->rule },
                       { "policy", arena_textf(w->arena, TEXT_F " %d", TEXT_ARG(c->policy_name), c->policy_version) },
                       { "epoch", number_text(w, c->epoch) },
                       { "attempts", number_text(w, c->attempts) },
                       { "level", number_text(w, c->level) },
                       { "responses", number_text(w, c->responses) },
                       { "outcome", c->outcome.data ? c->outcome : TEXT("none") },
                       { "cause", c->cause.data ? c->cause : TEXT("none") },
                       { "window", time_text(w, w->zone, c->window_ends_at) },
                       { "due", time_text(w, w->zone, c->due_at) },
                       { "paused", time_text(w, w->zone, c->paused_until) },
                       { "reached", time_text(w, w->zone, c->contacted_at) },
                       { "resolve_by", time_text(w, w->zone, c->resolve_by) },
                       { "overdue", case_is_overdue(c, w->stage.now) ? TEXT("yes") : TEXT("no") },
                       { "confirmed", text_from(VIEWS[c->customer_view]) },
                       { "held", c->is_held ? TEXT("yes") : TEXT("no") } };
        for (size_t i = 0; i < COUNT_OF(fields); i++)
                if (text_is(name, fields[i].name))
                        return fields[i].value;
        fail(w, "there is no \"" TEXT_F "\" field in a case", TEXT_ARG(name));
}

static void case_expect(World *w, Text number, Text field, Text wanted)
{
        Case c = case_read(w, number);
        Text is = case_field(w, &c, field);
        if (!text_equal(is, wanted))
                fail(w, "expected " TEXT_F " of case " TEXT_F " to be " TEXT_F ", got " TEXT_F, TEXT_ARG(field),
                     TEXT_ARG(number), TEXT_ARG(wanted), TEXT_ARG(is));
}

static void do_expect_state(World *w, StoryLine *line)
{
        case_expect(w, line->stars[0], TEXT("state"), line->stars[1]);
}

static void do_expect_field(World *w, StoryLine *line)
{
        case_expect(w, line->stars[0], line->stars[1], words_join(w, line->rest, line->rest_count));
}

/* expect the queue of ana is "now: call 2, commitment 1; later: call 3" */
static void do_expect_queue(World *w, StoryLine *line)
{
        WorkQueue *queue = NULL;
        Buffer b = buffer_in(w->arena);
        check(w, work_queues(w->stage.session, (TextList){ line->stars, 1 }, w->stage.now, w->arena, &queue),
              "read a queue");
        for (size_t i = 0; i < queue->count; i++) {
                const WorkItem *item = &queue->items[i];
                if (i == 0 || item->section != item[-1].section)
                        buffer_putf(&b, "%s%s:", i > 0 ? "; " : "", work_section_text(item->section));
                else
                        buffer_put_char(&b, ',');
                buffer_putf(&b, " %s %lld", work_rules(item->kind)->name, (long long)item->case_number);
        }
        const Text is = queue->count > 0 ? buffer_text(&b) : TEXT("empty");
        if (!text_equal(is, line->stars[1]))
                fail(w, "expected the queue to be \"" TEXT_F "\", got \"" TEXT_F "\"", TEXT_ARG(line->stars[1]),
                     TEXT_ARG(is));
}

static void do_expect_cases(World *w, StoryLine *line)
{
        size_t count = cases_read(w, w->arena).count;
        if (!text_equal(number_text(w, (int64_t)count), line->stars[0]))
                fail(w, "expected " TEXT_F " cases, got %zu", TEXT_ARG(line->stars[0]), count);
}

static void do_expect_verdict(World *w, StoryLine *line)
{
        if (!w->verdict || !text_is(line->stars[0], w->verdict))
                fail(w, "expected the response to be " TEXT_F ", got %s", TEXT_ARG(line->stars[0]),
                     w->verdict ? w->verdict : "none");
}

static void do_expect_count(World *w, StoryLine *line)
{
        const struct {
                const char *name;
                int64_t value;
        } counts[] = { { "opened", w->figures.opened },       { "joined", w->figures.joined },
                       { "reopened", w->figures.reopened },   { "repeated", w->figures.repeated },
                       { "anonymous", w->figures.anonymous }, { "too-old", w->figures.too_old },
                       { "unreadable", w->figures.dead } };
        for (size_t i = 0; i < COUNT_OF(counts); i++) {
                if (!text_is(line->stars[0], counts[i].name))
                        continue;
                if (!text_equal(number_text(w, counts[i].value), line->stars[1]))
                        fail(w, "expected " TEXT_F " responses %s, got %lld", TEXT_ARG(line->stars[1]), counts[i].name,
                             (long long)counts[i].value);
                return;
        }
        fail(w, "there is no count \"" TEXT_F "\"", TEXT_ARG(line->stars[0]));
}

static void do_expect_refused(World *w, StoryLine *line)
{
        const Text wanted = line->stars[0];
        if (!w->reason || !memmem(w->reason, strlen(w->reason), wanted.data, wanted.len))
                fail(w, "expected to be refused with \"" TEXT_F "\", got \"%s\"", TEXT_ARG(wanted),
                     w->reason ? w->reason : "it was done");
}

static void do_expect_repeated(World *w, StoryLine *line UNUSED)
{
        if (!w->is_repeated)
                fail(w, "expected the action to be a duplicate");
}

static void do_expect_warning(World *w, StoryLine *line)
{
        if (!w->warning || !strstr(w->warning, arena_text(w->arena, line->stars[0]).data))
                fail(w, "expected the warning \"" TEXT_F "\", got \"%s\"", TEXT_ARG(line->stars[0]), w->warning ?: "");
}

static void do_expect_tries(World *w, StoryLine *line)
{
        int tries = behaviour_of(w, line->stars[0])->tries;
        if (!text_equal(number_text(w, tries), line->stars[1]))
                fail(w, "expected " TEXT_F " to be tried " TEXT_F " times, got %d", TEXT_ARG(line->stars[0]),
                     TEXT_ARG(line->stars[1]), tries);
}

/* ---- stories ---------------------------------------------------------------------------------------------------- */

static const StoryStatement statements[] = {
        { "config *", do_config },
        { "release *", do_nothing },
        { "at ...", do_at },
        { "after ...", do_after },
        { "anything may happen", do_anything },
        { "the clock jumps * ...", do_clock_jumps },
        { "the clock is synchronised", do_clock_synchronised },
        { "the clock is trusted", do_clock_trusted },
        { "restart", do_restart },
        { "restart with *", do_restart_with },
        { "the service is down until ...", do_down },
        { "the machine is off until ...", do_machine_off },
        { "while the service is down the clock jumps * ...", do_service_down_jump },
        { "while the machine is off the clock jumps * ...", do_machine_off_jump },
        { "reload * is refused *", do_reload_refused },
        { "reload * as it is meant", do_reload_meant },
        { "reload *", do_reload },
        { "the plan of * says *", do_plan },
        { "* is away until ...", do_away },
        { "* is back", do_back },
        { "expect why * says *", do_expect_why },
        { "answer *", do_answer },
        { "record *", do_record },
        { "kafka repeats *", do_kafka_repeats },
        { "kafka delivers everything twice", do_kafka_twice },
        { "deliveries to * ...", do_deliveries },
        { "what failed last is retried", do_retry },
        { "expect it says *", do_expect_says },
        { "expect it does not say *", do_expect_says },
        { "* silences", do_silence },
        { "* extends silence *", do_silence },
        { "* ends silence *", do_silence },
        { "drill", do_drill },
        { "kafka loses drills", do_kafka_loses },
        { "show it", do_show },
        { "every * * answers", do_habit },
        { "* days pass", do_days_pass },
        { "* day passes", do_days_pass },
        { "reading is behind", do_kafka_behind },
        { "reading has caught up", do_kafka_behind },
        { "expect nothing else", do_expect_nothing },
        { "expect nothing", do_expect_nothing },
        { "expect refused *", do_expect_refused },
        { "expect repeated", do_expect_repeated },
        { "expect warning *", do_expect_warning },
        { "expect the queue of * is *", do_expect_queue },
        { "expect * cases", do_expect_cases },
        { "expect answer is *", do_expect_verdict },
        { "expect count * is *", do_expect_count },
        { "expect * tried * times", do_expect_tries },
        { "expect case * is *", do_expect_state },
        { "expect case * * is ...", do_expect_field },
        { "expect * gets * ...", do_expect_gets },
        { "* may get * ...", do_may_get },
        { NULL },
};

static void refusal_check(World *w, StoryLine *line)
{
        if (w->refusal_is_open && !w->anything_goes && !(line && line_matches(line, "expect refused *")))
                fail(w, "the preceding action was refused: %s", w->reason);
        w->refusal_is_open = false;
}

static bool statement_try(World *w, StoryLine *line, const StoryStatement *s)
{
        while (s && s->pattern && !line_matches(line, s->pattern))
                s++;
        if (!s || !s->pattern)
                return false;
        s->run(w, line);
        return true;
}

static void statement_run(World *w, StoryLine *line)
{
        refusal_check(w, line);
        if (!statement_try(w, line, w->venue->statements) && !statement_try(w, line, statements) && !act_try(w, line))
                misspelt(w,
                         "\"" TEXT_F "\" is not a scenario statement; see docs/configuration/simulation.md. Quote values that "
                         "contain spaces",
                         TEXT_ARG(words_join(w, line->words, line->count)));
        for (size_t i = 0; w->venue->is_company && i < line->option_count; i++)
                if (!(*line->asked >> i & 1))
                        misspelt(w, "\"" TEXT_F "=\" is not valid in this statement", TEXT_ARG(line->options[i].name));
}

static void lines_play(World *w, Text story)
{
        for (Text text; story.len > 0 && text_split(&story, '\n', &text);) {
                StoryLine line;
                w->line++;
                line_read(w, arena_text(w->arena, text).data, &line);
                if (line.count + line.option_count == 0)
                        continue;
                world_spend(w);
                if (!w->has_started && !line_matches(&line, "config *") && !line_matches(&line, "release *") &&
                    !line_matches(&line, "at ..."))
                        misspelt(w, "a scenario must begin with a time, as in: at Fri 2026-11-20 17:00 Europe/Berlin");
                if (w->has_started)
                        stage_switch(&w->stage, w->has_instances
                                                        ? w->instance
                                                        : w->instance++ % MAX_OF(w->stage.instance_count, (size_t)1));
                statement_run(w, &line);
                if (w->venue->restarts_everywhere && !w->has_instances && !w->stage.is_busy)
                        world_restart(w);
        }
        refusal_check(w, NULL);
        if (!w->anything_goes)
                do_expect_nothing(w, NULL);
}

bool story_play(const Venue *venue, const char *file, Text story, Buffer *words)
{
        static World world; /* not on the stack: it is used after longjmp() */
        world = (World){ .venue = venue, .said = words, .file = file };
        world.arena = arena_new(1 << 16);
        world.zones = zone_cache_new(world.arena, NULL);
        volatile bool passed = false;
        if (setjmp(world.failed) == 0) {
                lines_play(&world, story);
                passed = true;
        }
        if (!passed && venue->failed)
                venue->failed(&world);
        world_end(&world);
        return passed;
}
