/* Each source runs one step at a time:
 *
 *   idle -> load the state -> fetch a page -> compare a chunk -> produce it -> record it -> ... -> save the state -> idle
 *           (writer)          (own thread)    (reader)           (Kafka)       (writer)            (writer)
 *
 * The next page's URL is only in memory, because it may hold a key. After a restart the poll begins again at its cursor.
 * The daily recheck is a pass of its own after a complete poll, so its failure holds up no new response. */
#include "platforms/poller.h"

#include <errno.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/memory.h"
#include "base/number_set.h"
#include "deliver/answer.h"
#include "intake/producer.h"
#include "platforms/poll_page.h"
#include "platforms/poll_period.h"
#include "poll_item.h"
#include "store/discontinuities.h"

enum {
        CHUNK_ITEMS = 250, /* items per transaction; alerts may have to wait behind that transaction */
        PAGES_MAX = 20000,
        BARREN_PAGES_MAX = 20,      /* the most consecutive pages that are empty or repeat an earlier page's items */
        VOUCHED_PAGES_MAX = 1000,   /* replaces BARREN_PAGES_MAX while poll.more confirms further pages */
        TRANSIENT_FAILURES_MAX = 2, /* more consecutive transient failures than this are reported as a problem */
        PAGE_TRIES_MAX = 5,         /* after this many tries the poll restarts, as the page's token may have expired */
        ITEM_DAYS = 7,              /* how long an item is remembered after the platform stops listing it */
};

#define FIRST_RETRY span_times(SPAN_SECOND, 10)
#define LONG_WAIT span_times(SPAN_MINUTE, 5)

/* One pass over all pages. */
typedef struct PollPass {
        Text first_url, url; /* allocated with malloc; absent if no pass is running */
        WallTime began_at, platform_began_at;
        NumberSet urls, contents; /* hashes of the pages so far */
        int pages, barren_pages, tries;
        int64_t oversized; /* the number of items that were too large for the topic */
        bool is_recheck;
        bool has_extended_link, uses_exact_links; /* see PollRequest */
} PollPass;

typedef struct SourcePoller {
        struct SourcePoller *next;
        Poller *poller;
        int64_t number;
        JobThread *thread;
        Config *config; /* replaced only while the source is idle */
        const Source *source;
        bool is_busy;
        MonoTime wake_at;
        int failures; /* the number of consecutive failures */
        MonoTime sent_at[POLL_RATE_REQUESTS_MAX];
        size_t sent;

        Arena *row_arena;
        PollRow row;
        int64_t recheck_requests; /* the recheck's remaining requests for today; stored with the row */
        PollCutoff cutoff;
        PollPass pass;

        Arena *page_arena;
        PollPage page;
        PollItem *items;
        size_t item_count, chunk, chunk_end, unacknowledged;
        int error, kafka_error; /* the database error and the Kafka error of the current step */
} SourcePoller;

struct Poller {
        sd_event *event;
        Config *const *config;
        Feed *feed;
        Committer *committer;
        Viewer *viewer;
        Producer *producer;
        SourcePoller *sources;
        int64_t created;
        atomic_bool is_cancelled;
};

static void page_request_if_allowed(SourcePoller *p);
static void page_items_process_next(SourcePoller *p);

static void url_set(Text *url, Text value)
{
        free((void *)(uintptr_t)url->data);
        *url = value.data ? text_from(strndup(value.data, value.len)) : TEXT_NONE;
}

static void poll_pass_reset(PollPass *pass)
{
        url_set(&pass->first_url, TEXT_NONE);
        url_set(&pass->url, TEXT_NONE);
        number_set_done(&pass->urls);
        number_set_done(&pass->contents);
        *pass = (PollPass){ 0 };
}

/* Returns whether the hash is new. */
static bool hash_add_if_new(NumberSet *set, uint64_t hash)
{
        const int64_t number = (int64_t)(hash >> 1) | 1;
        const bool is_new = !number_set_has(set, number);
        if (is_new)
                number_set_add(set, number);
        return is_new;
}

static void pass_begin(PollPass *pass, Text url, bool is_recheck)
{
        poll_pass_reset(pass);
        pass->is_recheck = is_recheck;
        pass->began_at = pass->platform_began_at = clock_wall();
        url_set(&pass->first_url, url);
        url_set(&pass->url, url);
        (void)hash_add_if_new(&pass->urls, text_hash(url));
}

static void source_set_idle(void *userdata)
{
        SourcePoller *p = userdata;
        p->page_arena = arena_free(p->page_arena);
        p->is_busy = false;
}

static void writer_call(SourcePoller *p, void (*run)(void *, Session *, WallTime), void (*done)(void *))
{
        p->error = -EAGAIN;
        if (atomic_load(&p->poller->is_cancelled))
                source_set_idle(p);
        else
                committer_call(p->poller->committer, (Call){ run, done, p });
}

/* Returns the time until the next request is due; 0 or less means now. It uses the stored times, which pace the
 * polls across restarts and instances, and ignores those from a clock that was ahead. */
static Span time_until_next_request(const SourcePoller *p, WallTime now)
{
        const Span every = p->source->poll->every;
        const Span regular = p->pass.is_recheck ? SPAN_ZERO : wall_since(wall_add(p->row.polled_at, every), now);
        const Span retry = wall_since(p->row.retry_at, now);
        return (Span){ MAX_OF(regular.us <= every.us ? regular.us : 0, retry.us <= RETRY_AFTER_MAX.us ? retry.us : 0) };
}

/* ---- the end of a poll ------------------------------------------------------------------------------------------ */

static int state_save_and_expire_items(const SourcePoller *p, Store *store, WallTime now)
{
        int r = store_poll_save(store, &p->row);
        if (r < 0)
                return r;
        r = store_poll_recheck_budget_save(store, p->row.topic, p->recheck_requests);
        return r < 0 ? r : store_poll_items_expire(store, wall_sub(now, span_times(SPAN_DAY, ITEM_DAYS)), CHUNK_ITEMS);
}

/* Saves the poll's state in a transaction. If this fails, the next poll begins at the previous cursor, and the
 * database problem is reported elsewhere. */
static void state_save(void *userdata, Session *session, WallTime now)
{
        SourcePoller *p = userdata;
        Store *store = session_store(session);
        const int r = store_begin(store);
        p->error = store_end(store, r < 0 ? r : state_save_and_expire_items(p, store, now));
}

/* Ends the recheck. Unless is_final, it starts again after the next regular poll, as long as it has requests left. */
static void recheck_end(SourcePoller *p, Text error, bool is_final)
{
        if (is_final)
                p->recheck_requests = 0;
        if (error.data && p->recheck_requests == 0)
                notice_log(NOTICE_POLL_RECHECK_FAILED, about_topic(p->source->topic), "source \"%s\": " TEXT_F,
                           p->source->name.data, TEXT_ARG(error));
        poll_pass_reset(&p->pass);
        writer_call(p, state_save, source_set_idle);
}

/* Handles a failed poll, and schedules a retry after retry_after, or else after 10 seconds, doubling up to `every`.
 * A brief outage or a single throttled request is not reported as a problem. */
static void poll_fail(SourcePoller *p, Text error, bool is_transient, Span retry_after)
{
        if (p->pass.is_recheck && retry_after.us <= 0) {
                recheck_end(p, error, !is_transient);
                return;
        }
        const Span backoff = span_times(FIRST_RETRY, INT64_C(1) << MIN_OF(p->failures, 16));
        const Span wait = retry_after.us > 0 ? retry_after : (Span){ MIN_OF(backoff.us, p->source->poll->every.us) };
        const WallTime now = clock_wall();
        p->failures++;
        p->wake_at = mono_add(clock_mono(), wait);
        p->row.retry_at = retry_after.us > 0 ? wall_add(now, retry_after) : WALL_NONE;
        if (!is_transient || p->failures > TRANSIENT_FAILURES_MAX || wait.us >= LONG_WAIT.us || p->row.error.data) {
                if (!p->row.error.data || p->failures == 1)
                        notice_log(NOTICE_POLL_FAILED, about_topic(p->source->topic), "source \"%s\": " TEXT_F,
                                   p->source->name.data, TEXT_ARG(error));
                p->row.failing_since = p->row.error.data ? p->row.failing_since : now;
                p->row.error = arena_text(p->row_arena, error);
        }
        const bool is_throttled = retry_after.us > 0 || p->page.status == 429;
        if (!is_transient || (!is_throttled && ++p->pass.tries == PAGE_TRIES_MAX))
                poll_pass_reset(&p->pass);
        writer_call(p, state_save, source_set_idle);
}

/* Ends the completed pass, and begins the recheck's pass if one is due. A recheck with the same URL is skipped, as
 * it would find nothing new. */
static void pass_end_and_begin_due_recheck(SourcePoller *p)
{
        const Text url = source_poll_url(p->source->poll, poll_recheck_since(p->source, p->row.cursor), p->row_arena);
        if (text_equal(url, p->pass.first_url))
                p->recheck_requests = 0;
        poll_pass_reset(&p->pass);
        if (p->recheck_requests > 0)
                pass_begin(&p->pass, url, true);
}

/* Finishes a successful poll and advances the cursor. The cursor is never ahead of the platform's clock, by which
 * the platform filters; otherwise responses would be skipped. */
static void poll_complete(SourcePoller *p)
{
        if (p->row.error.data)
                notice_log(NOTICE_POLL_RECOVERED, about_topic(p->source->topic), "source \"%s\"", p->source->name.data);
        if (poll_recheck_is_due(p->source, &p->row, p->pass.began_at))
                p->recheck_requests = poll_recheck_daily_request_limit(p->source->poll);
        p->row.cursor = wall_later(p->row.cursor, p->pass.platform_began_at);
        p->row.polled_at = p->pass.began_at;
        p->row.retry_at = p->row.failing_since = WALL_NONE;
        p->row.error = TEXT_NONE;
        p->failures = 0;
        pass_end_and_begin_due_recheck(p);
        p->wake_at = mono_add(clock_mono(),
                              time_until_next_request(p, clock_wall())); /* also if the state cannot be saved */
        writer_call(p, state_save, source_set_idle);
}

/* ---- from page to page ------------------------------------------------------------------------------------------ */

/* Restarts the pass without adding the first request's parameters to the next links, because some platforms then
 * refuse or ignore the page token. The next poll adds them again, so that one stray error does not drop them for
 * good. */
static void pass_restart_with_exact_links(SourcePoller *p)
{
        pass_begin(&p->pass, arena_text(p->row_arena, p->pass.first_url), p->pass.is_recheck);
        p->pass.uses_exact_links = true;
        page_request_if_allowed(p);
}

static Text endless_paging_check(SourcePoller *p)
{
        PollPass *pass = &p->pass;
        uint64_t contents = 0;
        for (size_t i = 0; i < p->item_count; i++)
                contents += (uint64_t)p->items[i].undated_item;
        pass->barren_pages =
                p->item_count > 0 && hash_add_if_new(&pass->contents, contents) ? 0 : pass->barren_pages + 1;
        if (!hash_add_if_new(&pass->urls, text_hash(p->page.next_url)))
                return TEXT("pagination does not end: poll.next points to an earlier page; check poll.more");
        if (pass->barren_pages >= (p->page.has_more ? VOUCHED_PAGES_MAX : BARREN_PAGES_MAX))
                return arena_textf(p->page_arena,
                                   "pagination does not end: %d pages in a row had no new items; check poll.more",
                                   pass->barren_pages);
        if (pass->pages == PAGES_MAX)
                return arena_textf(p->page_arena, "more than %d pages; request larger pages, or set a later start",
                                   PAGES_MAX);
        return TEXT_NONE;
}

/* Continues after a page has been processed: requests the next page, or ends the pass. An empty page that links to
 * itself is the last, as on some platforms. */
static void next_page_request_or_pass_end(SourcePoller *p)
{
        const PollPage *page = &p->page;
        const bool is_last = !page->next_url.data || (p->item_count == 0 && text_equal(page->next_url, p->pass.url));
        p->pass.pages++;
        Text error = is_last ? page->paging_error : endless_paging_check(p);
        if (is_last && !error.data && p->pass.oversized > 0)
                error = arena_textf(p->page_arena, "items that exceed max.message.bytes of topic \"%s\": %lld",
                                    p->source->topic.data, (long long)p->pass.oversized);
        if (error.data && !is_last && p->pass.has_extended_link) {
                pass_restart_with_exact_links(p);
        } else if (error.data) {
                poll_fail(p, error, false, SPAN_ZERO);
        } else if (is_last && p->pass.is_recheck) {
                recheck_end(p, TEXT_NONE, true);
        } else if (is_last) {
                poll_complete(p);
        } else {
                p->failures = p->row.error.data ? p->failures : 0;
                p->pass.tries = 0;
                p->pass.has_extended_link = page->is_link_extended;
                url_set(&p->pass.url, page->next_url);
                page_request_if_allowed(p);
        }
}

/* ---- the items of a page ---------------------------------------------------------------------------------------- */

static void chunk_store(void *userdata, Session *session, WallTime now)
{
        SourcePoller *p = userdata;
        Store *store = session_store(session);
        int r = store_begin(store);
        for (size_t i = p->chunk; i < p->chunk_end && r >= 0; i++)
                if (p->items[i].needs_save)
                        r = store_poll_item_save(store, &p->items[i].row);
        p->error = store_end(store, r < 0 ? r : state_save_and_expire_items(p, store, now));
}

/* Schedules a retry after a database error, and makes the source idle. If a page was already fetched, it has used
 * the platform's quota, so the retry waits a whole `every` instead of a second. */
static void database_error_schedule_retry(SourcePoller *p)
{
        p->wake_at = mono_add(clock_mono(), p->page_arena ? p->source->poll->every : SPAN_SECOND);
        source_set_idle(p);
}

static void on_chunk_stored(void *userdata)
{
        SourcePoller *p = userdata;
        if (p->error < 0)
                database_error_schedule_retry(p);
        else if (p->kafka_error < 0)
                poll_fail(p,
                          arena_textf(p->page_arena, "could not write the responses to topic \"%s\": %s",
                                      p->source->topic.data, topic_error_words(p->kafka_error)),
                          true, SPAN_ZERO);
        else
                page_items_process_next(p);
}

static void on_chunk_produced(SourcePoller *p)
{
        for (size_t i = p->chunk; i < p->chunk_end; i++)
                if (p->items[i].needs_save) {
                        writer_call(p, chunk_store, on_chunk_stored);
                        return;
                }
        on_chunk_stored(p);
}

/* Records Kafka's result for an item. An oversized item keeps the cursor from advancing, but does not block later
 * items. */
static void item_record_result(SourcePoller *p, PollItem *item, int error)
{
        item->needs_save = error == 0;
        p->row.produced += error == 0;
        if (error == -EMSGSIZE)
                p->pass.oversized++;
        else if (error < 0)
                p->kafka_error = error;
}

static void on_written(void *userdata, int64_t number, int error)
{
        SourcePoller *p = ((const Poller *)userdata)->sources;
        while (p->number != number / CHUNK_ITEMS)
                p = p->next;
        item_record_result(p, &p->items[p->chunk + (size_t)(number % CHUNK_ITEMS)], error);
        if (--p->unacknowledged == 0)
                on_chunk_produced(p);
}

static int item_produce(const SourcePoller *p, size_t index, Text previous_poll)
{
        const ProducerRecord record = {
                .number = p->number * CHUNK_ITEMS + (int64_t)(index - p->chunk),
                .topic = p->source->topic,
                .key = p->items[index].key,
                .value = p->items[index].json,
                .time = clock_wall(),
                .header = { POLL_HEADER, previous_poll },
        };
        return intake_is_foreign(feed_intake(p->poller->feed)) ? -EIO : producer_write(p->poller->producer, &record);
}

static void chunk_produce(void *userdata)
{
        SourcePoller *p = userdata;
        char digits[ISO8601_BYTES];
        const Text previous_poll = wall_format(wall_later(p->row.polled_at, p->row.created_at), digits);
        if (p->error < 0 || atomic_load(&p->poller->is_cancelled)) {
                database_error_schedule_retry(p);
                return;
        }
        for (size_t i = p->chunk; i < p->chunk_end; i++) {
                if (!p->items[i].is_wanted)
                        continue;
                const int r = item_produce(p, i, previous_poll);
                if (r < 0)
                        item_record_result(p, &p->items[i], r);
                else
                        p->unacknowledged++;
        }
        if (p->unacknowledged == 0)
                on_chunk_produced(p);
}

static void chunk_compare_with_stored(void *userdata, Session *session, WallTime now)
{
        SourcePoller *p = userdata;
        p->error = session_reload(session, STALE_CUSTOMER);
        for (size_t i = p->chunk; i < p->chunk_end && p->error == 0; i++)
                p->error = poll_item_compare_with_stored(session, p->source, p->cutoff, now, &p->items[i]);
}

static void page_items_process_next(SourcePoller *p)
{
        p->chunk = p->chunk_end;
        p->chunk_end = MIN_OF(p->chunk + CHUNK_ITEMS, p->item_count);
        p->error = -EAGAIN;
        p->kafka_error = 0;
        if (p->chunk == p->item_count)
                next_page_request_or_pass_end(p);
        else
                viewer_ask(p->poller->viewer, p->config, (Call){ chunk_compare_with_stored, chunk_produce, p });
}

/* ---- fetching --------------------------------------------------------------------------------------------------- */

/* Returns the memory budget for one page. All polled sources may hold a page at once, and a quarter is left for the
 * rest of the daemon. */
static size_t page_memory_budget(const SourcePoller *p)
{
        size_t sources = 1;
        for (const Source *other = p->config->sources; other < p->config->sources + p->config->source_count; other++)
                sources += other->poll && other != p->source;
        return memory_available() / 4 * 3 / sources;
}

static void page_fetch(void *userdata)
{
        SourcePoller *p = userdata;
        const PollRequest request = { p->source->poll,         p->pass.first_url, p->pass.url,
                                      page_memory_budget(p),   p->pass.pages,     &p->poller->is_cancelled,
                                      p->pass.uses_exact_links };
        p->page = poll_page_fetch(&request, p->page_arena);
        p->items = poll_items_make(p->config, p->source, p->page.items, p->pass.began_at, p->page_arena);
        p->item_count = json_count(p->page.items);
}

static void on_page_fetched(void *userdata)
{
        SourcePoller *p = userdata;
        const PollPage *page = &p->page;
        p->sent_at[p->sent++ % POLL_RATE_REQUESTS_MAX] = clock_mono();
        p->chunk_end = 0;
        if (p->pass.pages == 0 && wall_is_set(page->date))
                p->pass.platform_began_at = wall_earlier(p->pass.began_at, page->date);
        if (atomic_load(&p->poller->is_cancelled))
                source_set_idle(p);
        else if (p->pass.has_extended_link && (page->status == 400 || page->status == 422))
                pass_restart_with_exact_links(p);
        else if (page->error.data)
                poll_fail(p, page->error, page->is_transient, page->retry_after);
        else
                page_items_process_next(p);
}

static MonoTime next_request_allowed_at(const SourcePoller *p)
{
        const Channel *http = &p->source->poll->http;
        const size_t limit = (size_t)http->rate_messages;
        if (limit == 0 || p->sent < limit)
                return (MonoTime){ 0 };
        return mono_add(p->sent_at[(p->sent - limit) % POLL_RATE_REQUESTS_MAX], http->rate_window);
}

static void page_request(SourcePoller *p)
{
        p->page_arena = arena_new(64 * 1024);
        job_thread_add(p->thread, (Job){ page_fetch, on_page_fetched, p });
}

static void on_recheck_count_saved(void *userdata)
{
        SourcePoller *p = userdata;
        if (p->error < 0 || atomic_load(&p->poller->is_cancelled))
                database_error_schedule_retry(p);
        else
                page_request(p);
}

/* Requests the recheck's next page, or ends the recheck if the day's requests are used up. The count is saved before
 * the request, so that restarts cannot exceed the quota. */
static void recheck_request_next_page(SourcePoller *p)
{
        if (p->recheck_requests == 0) {
                recheck_end(p,
                            arena_textf(p->row_arena, "the daily limit of %lld requests has been reached",
                                        (long long)poll_recheck_daily_request_limit(p->source->poll)),
                            true);
                return;
        }
        p->recheck_requests--;
        writer_call(p, state_save, on_recheck_count_saved);
}

static void page_request_if_allowed(SourcePoller *p)
{
        Poller *poller = p->poller;
        source_set_idle(p);
        p->wake_at = next_request_allowed_at(p);
        if (mono_before(clock_mono(), p->wake_at) || p->config != *poller->config ||
            atomic_load(&poller->is_cancelled) || !feed_may_publish(poller->feed, DUTY_POLLS))
                return;
        p->is_busy = true;
        if (p->pass.is_recheck)
                recheck_request_next_page(p);
        else
                page_request(p);
}

/* ---- the start of a poll ---------------------------------------------------------------------------------------- */

/* Moves the cursor back after a restore; a database that replaces a lost one continues at the lost one's last event.
 * *ret_since is the time from which responses may be missing, or WALL_NEVER. A restore over a day before the
 * source's first poll is ignored. */
static int cursor_rewind_after_restore(Store *store, const Source *source, PollRow *row, WallTime *ret_since)
{
        Discontinuity restore;
        WallTime since = WALL_NEVER;
        int r = store_last_restore(store, WALL_NEVER, &restore);
        if (r < 0)
                return r;
        if (wall_before(wall_sub(row->created_at, SPAN_DAY), restore.at))
                r = store_discontinuity_missing_since(store, &restore, source->max_age, &since);
        if (restore.number != row->restore)
                row->cursor = wall_earlier(row->cursor, since);
        row->restore = restore.number;
        *ret_since = since;
        return r;
}

/* Loads the poll's state. The cursor is reset if the query has changed, since the new one may list responses that
 * the old one missed, or if it is in the future because of a wrong clock. */
static void state_load_and_adjust_cursor(void *userdata, Session *session, WallTime now)
{
        SourcePoller *p = userdata;
        Store *store = session_store(session);
        PollRow *row = &p->row;
        arena_reset(p->row_arena);
        int r = store_poll_load(store, p->source->topic, p->row_arena, row);
        if (r == -ENOENT)
                *row = (PollRow){ arena_text(p->row_arena, p->source->topic), .cursor = WALL_NEVER, .created_at = now };
        const PollRow stored = *row;
        if (row->query_hash != p->source->poll->query_hash || wall_before(now, row->cursor))
                row->cursor = wall_earlier(row->cursor, poll_first_cursor(p->source, now));
        row->query_hash = p->source->poll->query_hash;
        WallTime lost_since = WALL_NEVER;
        if (r >= 0 || r == -ENOENT)
                r = store_poll_recheck_budget_load(store, row->topic, &p->recheck_requests);
        p->error = r < 0 ? r : cursor_rewind_after_restore(store, p->source, row, &lost_since);
        p->cutoff = poll_cutoff(p->source, row, lost_since, now);
        if (p->error < 0 || (row->cursor.us == stored.cursor.us && row->query_hash == stored.query_hash &&
                             row->restore == stored.restore))
                return;
        poll_pass_reset(&p->pass);
        state_save(p, session, now);
}

static void on_state_loaded(void *userdata)
{
        SourcePoller *p = userdata;
        const WallTime now = clock_wall();
        if (p->error < 0) {
                database_error_schedule_retry(p);
                return;
        }
        const Span wait = time_until_next_request(p, now);
        if (wait.us > 0) {
                p->wake_at = mono_add(clock_mono(), wait);
                source_set_idle(p);
                return;
        }
        if (!p->pass.url.data) {
                const Text url = source_poll_url(p->source->poll, poll_since(p->source, p->row.cursor), p->row_arena);
                pass_begin(&p->pass, url, false);
        }
        page_request_if_allowed(p);
}

/* ---- the sources ------------------------------------------------------------------------------------------------ */

static const Source *polled_source_find(const Config *config, Text topic)
{
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++)
                if (source->poll && text_equal(source->topic, topic))
                        return source;
        return NULL;
}

static bool source_poller_stop_and_free(SourcePoller *p, Span timeout)
{
        if (!job_thread_stop(p->thread, timeout))
                return false;
        poll_pass_reset(&p->pass);
        (void)arena_free(p->page_arena);
        (void)arena_free(p->row_arena);
        (void)config_unref(p->config);
        free(p);
        return true;
}

/* Creates a poller for the source, unless its topic has one. If no thread can be started, the next tick tries again. */
static void source_poller_add_if_missing(Poller *poller, const Source *source)
{
        JobThread *thread;
        for (const SourcePoller *p = poller->sources; p; p = p->next)
                if (text_equal(p->source->topic, source->topic))
                        return;
        if (job_thread_new(poller->event, "poll", 10, &thread) < 0)
                return;
        SourcePoller *p = calloc(1, sizeof(*p));
        must(p != NULL);
        *p = (SourcePoller){ poller->sources,
                             poller,
                             poller->created++,
                             thread,
                             config_ref(*poller->config),
                             source,
                             .row_arena = arena_new(4096) };
        poller->sources = p;
}

/* Starts the source's next step if it is due. After a reload the backoff is dropped, because the token may have been
 * corrected. */
static void source_tick(SourcePoller *p, const Source *source, bool has_duty)
{
        Config *config = *p->poller->config;
        if (!has_duty)
                poll_pass_reset(&p->pass);
        if (config != p->config) {
                (void)config_unref(p->config);
                p->config = config_ref(config);
                p->source = source;
                p->wake_at = (MonoTime){ 0 };
        }
        if (!has_duty || mono_before(clock_mono(), p->wake_at))
                return;
        p->is_busy = true;
        writer_call(p, state_load_and_adjust_cursor, on_state_loaded);
}

void poller_tick(Poller *poller)
{
        const Config *config = *poller->config;
        producer_tick(poller->producer);
        for (size_t i = 0; i < config->source_count; i++)
                if (config->sources[i].poll)
                        source_poller_add_if_missing(poller, &config->sources[i]);
        if (!poller->sources)
                committer_resign(poller->committer, DUTY_POLLS);
        const bool has_duty = poller->sources && feed_may_publish(poller->feed, DUTY_POLLS);
        for (SourcePoller **at = &poller->sources, *p; (p = *at);) {
                const Source *source = p->is_busy ? p->source : polled_source_find(config, p->source->topic);
                if (source && !p->is_busy)
                        source_tick(p, source, has_duty);
                if (source) {
                        at = &p->next;
                } else {
                        *at = p->next;
                        (void)source_poller_stop_and_free(p, SPAN_SECOND);
                }
        }
}

Poller *poller_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, Feed *feed, Committer *committer,
                   Viewer *viewer)
{
        Poller *poller = calloc(1, sizeof(*poller));
        must(poller != NULL);
        *poller = (Poller){ event, config, feed, committer, viewer };
        poller->producer = producer_new(event, kafka, config, on_written, poller);
        return poller;
}

void poller_cancel(Poller *poller)
{
        atomic_store(&poller->is_cancelled, true);
}

bool poller_stop(Poller *poller, Span timeout)
{
        if (!poller)
                return true;
        poller_cancel(poller);
        (void)producer_free(poller->producer);
        for (SourcePoller *p; (p = poller->sources);) {
                poller->sources = p->next;
                if (!source_poller_stop_and_free(p, timeout))
                        return false;
        }
        free(poller);
        return true;
}
