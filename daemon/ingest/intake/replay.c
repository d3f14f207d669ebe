/* replay.c - records that were set aside are judged again, after what was wrong has been mended. What can be read now
 * takes the road of every answer, and in the same transaction its dead letter is marked as replayed. What has killed
 * the process is tried by another one first. */
#include "base/clock.h"
#include "classify/judge.h"
#include "feeding.h"
#include "store/dead_letters.h"

/* What somebody has decided to leave is judged again only when it is asked for by its number. */
static bool is_wanted(const Replay *replay, const DeadLetterRow *row)
{
        if (replay->number > 0)
                return row->row == replay->number;
        return row->state != DEAD_LETTER_LEFT && (!replay->reason.data || text_equal(row->reason, replay->reason));
}

static bool is_suspect(const Feed *f, const DeadLetterRow *row)
{
        return text_is(row->reason, DEAD_LETTER_POISON) || suspect_find(f, &row->place);
}

static RecordContext letter_context(Feed *f, const DeadLetterRow *row)
{
        return record_context_of_letter(row->key, row->headers, f->decoding);
}

static DecodedRecord letter_decode(Feed *f, const Source *source, const DeadLetterRow *row)
{
        Place place = row->place;
        place.topic = source->topic;
        arena_reset(f->decoding);
        mark_set(f->mark, &place);
        DecodedRecord d =
                record_decode(source, row->value, letter_context(f, row), f->decoding);
        mark_clear(f->mark);
        return d;
}

static bool is_all_readable(Feed *f, const Source *source, Place place, DecodedRecord d)
{
        for (Text json; decoded_next(&d, &json);)
                if (judge_sift(f->classifier, f->config, source, &place, json).judged == RECORD_UNREADABLE)
                        return false;
        return !d.error;
}

/* While one response of a split record is unreadable, the others are processed and the dead letter stays. */
static void letter_judge(Replay *replay, const Source *source, const DeadLetterRow *row)
{
        Feed *f = replay->feed;
        DecodedRecord d = letter_decode(f, source, row);
        Place place = row->place;
        place.topic = source->topic;
        place.item = 0;
        mark_set(f->mark, &place);
        const bool is_readable = is_all_readable(f, source, place, d);
        observer_skip_scores(f->classifier->observer, !is_readable || text_ends(row->reason, TEXT(PARTLY_READ))); /* none counts twice */
        bool has_answer = false;
        for (Text json; decoded_next(&d, &json); place.item++) {
                KeptResponse answer;
                const char *reason;
                const SurveyRecord survey_record = { f->config, source, &place, json, clock_wall() };
                RecordClass judged = classifier_process(f->classifier, &survey_record, &answer, &reason);
                f->judged[source - f->config->sources][judged] += is_readable;
                replay->flagged += is_readable && judged == RECORD_FLAGGED;
                if (!answer.memory)
                        continue;
                answer.dead_letter = is_readable ? row->row : 0;
                answer.is_reread = !is_readable;
                committer_add(f->committer, INPUT_RESPONSE)->response.kept = answer;
                has_answer = true;
        }
        observer_skip_scores(f->classifier->observer, false);
        mark_clear(f->mark);
        replay->unreadable += !is_readable;
        replay->replayed += is_readable;
        if (is_readable)
                source_health_replayed(f, source);
        if (is_readable && !has_answer)
                letter_decide(f, row->row, DEAD_LETTER_REPLAYED);
}

static void replay_run(void *userdata, Session *session, WallTime now UNUSED)
{
        Replay *replay = userdata;
        arena_reset(replay->list.arena);
        replay->list.count = store_dead_letters_after(session_store(session), replay->after, LETTERS_AT_ONCE,
                                                      replay->list.arena, &replay->list.rows);
}

static void replay_end(void *userdata)
{
        Replay *replay = userdata;
        replay->feed->replays++;
        replay->error = MIN_OF(replay->list.count, 0);
        (void)arena_free(replay->list.arena);
        replay->done(replay);
}

/* The configuration may be another one than when it was tried. */
static void letter_take(Replay *replay, const DeadLetterRow *row, bool kills)
{
        const Source *source = config_source_of(replay->feed->config, row->place.topic);
        if (kills)
                replay->deadly++;
        else if (source && source == replay->feed->config->acts)
                act_again(replay, row);
        else if (source)
                letter_judge(replay, source, row);
        else
                replay->homeless++;
}

static void letters_take(Replay *replay);

static void letter_tried(void *userdata, const Place *place UNUSED, bool kills)
{
        Replay *replay = userdata;
        letter_take(replay, &replay->list.rows[replay->at++], kills);
        letters_take(replay);
}

static void schema_found(void *userdata, const char *error)
{
        Replay *replay = userdata;
        replay->recheck.is_unavailable = error != NULL;
        if (error)
                notice_log(NOTICE_SCHEMA_REGISTRY, ABOUT_NOTHING, "during a replay: %s", error);
        letters_take(replay);
}

/* Absent: no lookup is needed. */
static Text schema_needed(Replay *replay, const Source *source, const DeadLetterRow *row)
{
        Feed *f = replay->feed;
        if (!source || !source->format || replay->recheck.is_unavailable)
                return TEXT_NONE;
        if (is_suspect(f, row))
                return record_missing_schema(source, row->value, letter_context(f, row),
                                             f->decoding);
        const DecodedRecord d = letter_decode(f, source, row);
        return recheck_is_due(&replay->recheck, &d) ? d.schema_url : TEXT_NONE;
}

static void replay_done(void *userdata);

/* What has to be tried goes on with letter_tried(). */
static void letters_take(Replay *replay)
{
        Feed *f = replay->feed;
        for (; replay->at < replay->list.count; replay->at++) {
                const DeadLetterRow *row = &replay->list.rows[replay->at];
                const Source *source = config_source_of(f->config, row->place.topic);
                replay->after = row->row;
                if (!is_wanted(replay, row))
                        continue;
                const Text schema_url = schema_needed(replay, source, row);
                if (schema_url.data) {
                        feed_schema_lookup(f, schema_url, schema_found, replay);
                        return;
                }
                replay->found++;
                if (source && is_suspect(f, row)) {
                        trial_start(f, source, &row->place, row->value,
                                    letter_context(f, row), letter_tried, replay);
                        return;
                }
                letter_take(replay, row, false);
        }
        bool has_more = replay->list.count > 0 && replay->number == 0;
        /* Behind this batch: the answer comes when all is committed. */
        committer_call(f->committer, has_more ? (Call){ .run = replay_run, .done = replay_done, .userdata = replay }
                                              : (Call){ .done = replay_end, .userdata = replay });
}

static void replay_done(void *userdata)
{
        Replay *replay = userdata;
        replay->at = 0;
        letters_take(replay);
}

void feed_replay(Feed *f, Replay *replay)
{
        replay->feed = f;
        replay->recheck = (SchemaRecheck){ clock_wall() };
        replay->list.arena = arena_new(4096);
        replay->after = replay->number > 0 ? replay->number - 1 : 0;
        committer_call(f->committer, (Call){ .run = replay_run, .done = replay_done, .userdata = replay });
}
