/* turn.h - the former names of the engine's interface, until all callers are converted. */
#pragma once

#include "classify/growing.h"
#include "engine/clock_guard.h"
#include "engine/engine.h"
#include "jobs/commands.h"
#include "outbox/commands.h"
#include "query/query.h"

typedef Session Turn;
typedef BatchCounts TurnFigures;

#define turn_store session_store
#define turn_config session_config
#define turn_channels session_channels
#define turn_store_steal session_steal_store
#define turn_reply_key session_reply_key
#define turn_installation session_installation
#define turn_policy session_policy
#define turn_new_reader session_new_reader
#define turn_look session_begin_read
#define turn_look_end session_end_read
#define turn_forecast query_forecast
#define turn_sight query_case
#define turn_sight_of_promoter query_promoter
#define turn_explain query_working_time
#define turn_staff query_staff
#define turn_linked query_linked
#define turn_waiting query_waiting
#define turn_deeds deeds_load
#define turn_absences_replace absences_replace
#define turn_retry outbox_retry
#define turn_silence silence_request
#define turn_drill drill_request
#define turn_digest_send digest_request
#define turn_send_link outbox_send_link
#define turn_answer outbox_reply
#define turn_bounce(turn, number, person, ...) outbox_bounce(turn, number, person, FATE_GONE, __VA_ARGS__)
#define turn_enable_channel outbox_enable_channel
#define turn_letters_find erasure_find_letters
#define turn_forgotten_at erasure_requested_at
#define turn_forget erasure_request
#define turn_forget_state erasure_state
#define turn_change change_plan
#define turn_adopt(turn, ...) engine_reload(engine_of(turn), ##__VA_ARGS__)
#define turn_run(turn, ...) engine_run(engine_of(turn), ##__VA_ARGS__)
#define turn_join(turn, ...) engine_join(engine_of(turn), ##__VA_ARGS__)
#define turn_listen(turn, ...) engine_listen(engine_of(turn), ##__VA_ARGS__)
#define turn_clock_trust(turn, ...) engine_trust_clock(engine_of(turn), ##__VA_ARGS__)
#define turn_start(turn, ...) engine_start(engine_of(turn), ##__VA_ARGS__)
#define turn_start_among(turn, ...) engine_start_shared(engine_of(turn), ##__VA_ARGS__)
#define turn_offer(turn, ...) engine_offer(engine_of(turn), ##__VA_ARGS__)
#define turn_growing(turn) session_writer(turn)->growing
#define turn_silence_count(turn) session_silences(turn).count

static inline int turn_new(Store *database, Arena *memory, Turn **ret, Text *reterr_message)
{
        Engine *engine;
        int r = engine_new(database, memory, &engine, reterr_message);
        if (r >= 0)
                *ret = engine_session(engine);
        return r;
}

static inline Turn *turn_free(Turn *turn)
{
        if (!turn || !session_writer(turn)->engine)
                return session_free(turn);
        (void)engine_free(engine_of(turn));
        return NULL;
}
DEFINE_CLEANUP(Turn, turn_free)
