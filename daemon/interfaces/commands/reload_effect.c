/* reload_effect.c - for reload --plan: classifies and routes the recent responses with the running configuration and with
 * the next one, and simulates both. */
#include "answers.h"
#include "base/clock.h"
#include "base/memory_bound.h"
#include "config/leave_calendar.h"
#include "recent.h"
#include "rehearsal/findings.h"

enum {
        /* The approximate limit on flagged responses to simulate per configuration. The simulation uses the daemon's
         * memory and its reader thread. */
        SIMULATED_MAX = 1000,
        /* The simulation runs this far into the future, so that today's cases get their reminders too. */
        FOLLOW_UP_DAYS = 3,
        MOVES_MAX = 20,
};

enum {
        RUNNING,
        NEXT,
        SIDES
};

/* The result of classifying and routing one response with one configuration. */
typedef struct Treatment {
        const Rule *rule; /* The rule that flagged the response, or NULL. */
        Text owner;       /* The case's owner; absent if no case would open. */
        bool alerts;
} Treatment;

typedef struct Side {
        Config *config;
        Config copy; /* A shallow copy for the simulation, which modifies its configuration. */
        Rehearsal *rehearsal;
        int64_t flagged, unclassified, anonymous, silent, informed, reviews;
} Side;

typedef struct Move {
        Text from, to;
        int64_t count;
} Move;

typedef struct Effect {
        RecentScan recent;
        WallTime now;
        Classifier *classifier;
        Arena *scratch;
        Side sides[SIDES];
        int64_t responses, simulated, unflagged, newly_flagged, rerouted, reclassified;
        Move moves[MOVES_MAX];
        size_t move_count;
        bool is_sample, is_decoded_differently;
        Text simulation; /* The simulation's findings as JSON. */
        Text fault;
} Effect;

/* Returns the source in `config` that corresponds to a source of the running configuration, or NULL. A renamed
 * source is recognised by its topic. */
static const Source *source_find_counterpart(const Config *config, const Source *running)
{
        const Source *source = config_source(config, running->name);
        if (!source)
                source = config_source_of(config, running->topic);
        return source == config->acts ? NULL : source;
}

static Treatment side_classify_and_route(Effect *e, Side *side, const Source *source, const Record *record)
{
        Treatment t = { 0 };
        KeptResponse answer;
        const char *reason;
        const WallTime arrived = record->place.is_undated ? e->now : record->place.record_time;
        const SurveyRecord survey_record = { side->config, source, &record->place, record->value, arrived };
        const RecordClass judged = classifier_process(e->classifier, &survey_record, &answer, &reason);
        side->unclassified += judged == RECORD_UNCLASSIFIED || judged == RECORD_UNREADABLE;
        if (judged == RECORD_FLAGGED) {
                Routed routed;
                route_resolve(&side->config->routes, &side->config->roster, answer.response, answer.rule->severity,
                              e->now, e->scratch, &routed);
                t.rule = answer.rule;
                t.owner = response_is_anonymous(answer.response) ? TEXT_NONE : party_id(routed.owner);
                t.alerts = !routed.is_shadow && !answer.is_too_old;
                side->flagged++;
                side->anonymous += !t.owner.data;
                side->silent += t.owner.data && !t.alerts;
                const bool alerts_owner = t.owner.data && t.alerts;
                side->informed += alerts_owner && routed.inform_count > 0;
        }
        side->reviews += answer.memory && answer.review == REVIEW_NEEDED;
        (void)arena_free(answer.memory);
        return t;
}

static void side_add_to_simulation(Effect *e, Side *side, const Source *source, const Record *record)
{
        Place place = record->place;
        const Sifted sifted = judge_sift(e->classifier, side->config, source, &place, record->value);
        place.record_time = wall_later(e->recent.since, wall_earlier(place.record_time, e->now));
        if (source != side->config->reports.confirm.source)
                past_add(&side->rehearsal->past, source, &place, record->value, sifted);
}

static void owner_change_count(Effect *e, Text from, Text to)
{
        size_t i = 0;
        while (i < e->move_count && !(text_equal(e->moves[i].from, from) && text_equal(e->moves[i].to, to)))
                i++;
        e->rerouted++;
        if (i == MOVES_MAX)
                return;
        e->moves[i] = (Move){ from, to, e->moves[i].count + 1 };
        e->move_count = MAX_OF(e->move_count, i + 1);
}

static void on_response(RecentScan *recent, const Record *record, const char *error)
{
        Effect *e = recent->userdata;
        Treatment t[SIDES] = { 0 };
        if (error || text_starts(record->key, TEXT(DRILL_KEY)))
                return;
        arena_reset(e->scratch);
        e->responses++;
        e->is_sample = e->sides[RUNNING].rehearsal->past.count + e->sides[NEXT].rehearsal->past.count >=
                       SIDES * (size_t)SIMULATED_MAX;
        e->simulated += !e->is_sample;
        for (size_t i = 0; i < SIDES; i++) {
                const Source *source = source_find_counterpart(e->sides[i].config, record->source);
                if (source)
                        t[i] = side_classify_and_route(e, &e->sides[i], source, record);
                if (source && !e->is_sample)
                        side_add_to_simulation(e, &e->sides[i], source, record);
        }
        const Rule *was = t[RUNNING].rule, *is = t[NEXT].rule;
        e->unflagged += was && !is;
        e->newly_flagged += !was && is;
        e->reclassified +=
                was && is && (was->severity != is->severity || !text_equal(was->policy->name, is->policy->name));
        const Text former =
                roster_id_in(&e->sides[NEXT].config->roster, &e->sides[RUNNING].config->roster, t[RUNNING].owner);
        if (former.data && t[NEXT].owner.data && !text_equal(former, t[NEXT].owner))
                owner_change_count(e, former, t[NEXT].owner);
}

static void simulation_run(void *userdata, Session *session UNUSED, WallTime now UNUSED)
{
        Effect *e = userdata;
        Buffer b = buffer_in(e->recent.q->arena);
        JsonWriter w = json_writer(&b);
        for (size_t i = 0; i < SIDES; i++) {
                Rehearsal *r = e->sides[i].rehearsal;
                if (rehearsal_begin(r, e->recent.since, wall_add(e->now, span_times(SPAN_DAY, FOLLOW_UP_DAYS))) < 0 ||
                    rehearsal_play(r) < 0) {
                        e->fault = arena_text(b.arena, r->stage.fault);
                        return;
                }
        }
        json_open(&w, '{');
        findings_write(&w, e->sides[NEXT].rehearsal, e->sides[RUNNING].rehearsal,
                       &(Notation){ .is_for_programs = e->recent.q->wants_data }, e->scratch);
        json_close(&w, '}');
        e->simulation = buffer_text(&b);
}

static void side_write(JsonWriter *w, const char *key, const Side *side)
{
        json_key(w, key);
        json_object(w, J_INTEGER("flagged", side->flagged), J_INTEGER("unclassified", side->unclassified),
                    J_INTEGER("anonymous", side->anonymous), J_INTEGER("silent", side->silent),
                    J_INTEGER("informed", side->informed), J_INTEGER("reviews", side->reviews),
                    J_INTEGER("customer_messages", side->rehearsal->to_customers));
}

static void effect_write_and_finish(void *userdata)
{
        Effect *e = userdata;
        Request *q = e->recent.q;
        JsonWriter *w = &q->json;
        json_field_open(w, "effect", '{');
        json_members(w, J_INTEGER("days", LOOK_BACK_DAYS), J_INTEGER("responses", e->responses),
                     J_TEXT("error", e->recent.error), J_BOOL("decoded_differently", e->is_decoded_differently),
                     J_INTEGER("no_longer_flagged", e->unflagged), J_INTEGER("newly_flagged", e->newly_flagged),
                     J_INTEGER("reclassified", e->reclassified), J_INTEGER("rerouted", e->rerouted));
        side_write(w, "running", &e->sides[RUNNING]);
        side_write(w, "planned", &e->sides[NEXT]);
        json_field_open(w, "moves", '[');
        for (const Move *m = e->moves; m < e->moves + e->move_count; m++)
                json_object(w, J_TEXT("from", m->from), J_TEXT("to", m->to), J_INTEGER("responses", m->count));
        json_close(w, ']');
        json_members(w, J_INTEGER("simulated", e->simulated), J_RAW("simulation", e->simulation),
                     J_TEXT("simulation_error", e->fault));
        json_close(w, '}');
        json_close(w, '}');
        for (size_t i = 0; i < SIDES; i++) {
                (void)rehearsal_free(e->sides[i].rehearsal);
                (void)config_unref(e->sides[i].config);
        }
        (void)classifier_free(e->classifier);
        (void)arena_free(e->scratch);
        request_end(q);
}

static void on_scan_done(RecentScan *recent)
{
        Effect *e = recent->userdata;
        if (e->sides[RUNNING].flagged + e->sides[NEXT].flagged > 0)
                viewer_ask(recent->q->backend->viewer, e->sides[RUNNING].config,
                           (Call){ simulation_run, effect_write_and_finish, e });
        else
                effect_write_and_finish(e);
}

static void side_init(Side *side, const Config *config)
{
        side->config = config_ref(config);
        /* The copy shares the original's arena, so an extra reference keeps it from ever being freed. */
        memcpy(&side->copy, config, offsetof(Config, references));
        side->copy.references = 2;
        side->rehearsal = rehearsal_new(&side->copy, REACTION_DEFAULT);
        side->copy.customers = config->customers;
}

/* Returns whether the change affects how records are fetched or decoded. The preview cannot show the effect of such
 * a change, because it reads the records with the running configuration. */
static bool change_affects_decoding(const Change *change)
{
        static const char *const OPTIONS[] = { "source.topic",       "source.split",
                                               "source.schema_file", "source.message_type",
                                               "source.framing",     "source.key_type",
                                               "kafka.brokers",      "kafka.schema_registry.url" };
        for (size_t i = 0; i < change->diff.count; i++)
                if (text_is_one_of(text_from(change->diff.edits[i].option), OPTIONS))
                        return true;
        return false;
}

bool reload_effect_fits(const Config *running, const Change *change)
{
        enum {
                PREVIEW_BYTES = 8 << 20, /* The two simulations, and the records that are fetched. */
                PREVIEW_THREADS = 4,     /* Those of a further Kafka client. */
        };
        const size_t absences = running->absences.count + change->next->absences.count;
        return memory_fits_with_threads(PREVIEW_BYTES + absences * ABSENCE_SERVICE_BYTES, PREVIEW_THREADS, 0);
}

void reload_effect_find(Request *q, const Change *change)
{
        Effect *e = arena_new_of(q->arena, Effect);
        e->recent = (RecentScan){ q, .look = on_response, .done = on_scan_done, .userdata = e };
        e->now = clock_wall();
        e->classifier = classifier_new(NULL);
        e->scratch = arena_new(4096);
        e->is_decoded_differently = change_affects_decoding(change);
        e->classifier->keep.omits_trail = true;
        side_init(&e->sides[RUNNING], *q->backend->config);
        side_init(&e->sides[NEXT], change->next);
        recent_read(&e->recent);
}
