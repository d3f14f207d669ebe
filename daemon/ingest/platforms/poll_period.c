#include "platforms/poll_period.h"

enum {
        RECHECK_REQUESTS_MIN = 50 /* the daily budget of a rarely polled source, unless its rate limit is lower */
};

WallTime poll_first_cursor(const Source *source, WallTime now)
{
        /* The earliest cursor is not 1970, because some platforms read a time of 0 as "no filter". */
        const WallTime year_2000 = { civil_days(2000, 1, 1) * SPAN_DAY.us };
        if (source->start == START_LATEST)
                return wall_earlier(now, wall_add(wall_sub(now, source->max_age), source->poll->overlap));
        return source->start == START_TIME ? source->start_time : year_2000;
}

/* The platform may filter by the time of the invitation. So if `submitted` is mapped, `start` is applied to that
 * field instead of limiting the query. */
WallTime poll_since(const Source *source, WallTime cursor)
{
        const WallTime since = wall_sub(cursor, source->poll->overlap);
        return source->start == START_TIME && !source->place_of[FIELD_SUBMITTED] ? wall_later(since, source->start_time)
                                                                                 : since;
}

/* row->created_at is capped at `now`, because it may come from a clock that was ahead. */
PollCutoff poll_cutoff(const Source *source, const PollRow *row, WallTime lost_since, WallTime now)
{
        if (source->start != START_LATEST)
                return (PollCutoff){ source->start == START_TIME ? source->start_time : WALL_NONE };
        const WallTime at = wall_earlier(wall_sub(wall_earlier(row->created_at, now), source->max_age), lost_since);
        return (PollCutoff){ at, !wall_is_set(row->polled_at) || !wall_before(at, poll_since(source, row->cursor)) };
}

/* The recheck is due once a day. A source's day begins at the time of day of its first poll. */
bool poll_recheck_is_due(const Source *source, const PollRow *row, WallTime now)
{
        const int64_t shift = row->created_at.us % SPAN_DAY.us;
        return source->poll->overlap.us < source->max_age.us && wall_is_set(row->polled_at) &&
               (now.us - shift) / SPAN_DAY.us != (row->polled_at.us - shift) / SPAN_DAY.us;
}

WallTime poll_recheck_since(const Source *source, WallTime cursor)
{
        const WallTime since = wall_sub(cursor, source->max_age);
        return source->start == START_TIME ? wall_later(since, poll_since(source, source->start_time)) : since;
}

/* Allows half as many requests as there are regular polls, and at most a quarter of a configured rate limit. The
 * platform's daily quota is unknown, but `every` was chosen to fit it: SurveyMonkey's 500 allow 288 polls and 144
 * more requests. */
int64_t poll_recheck_daily_request_limit(const SourcePoll *poll)
{
        const Channel *http = &poll->http;
        const int64_t requests = MAX_OF(SPAN_DAY.us / poll->every.us / 2, (int64_t)RECHECK_REQUESTS_MIN);
        if (http->rate_messages == 0)
                return requests;
        return MIN_OF(requests, (http->rate_messages * SPAN_DAY.us / http->rate_window.us + 3) / 4);
}
