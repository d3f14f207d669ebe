/* download.c - serves a list as a page or, with ?export, streams it as CSV. */
#include <errno.h>

#include "access/link.h"
#include "visit.h"

enum {
        ROWS_PER_PIECE = 200
};

typedef struct ListDownload {
        WebStream stream; /* This must be the first member: the callbacks cast it to ListDownload. */
        Visit *visit;
        ListExport export;
        Arena *piece_arena;
        Request q;
} ListDownload;

static void csv_chunk_read(Request *q, Session *session, WallTime now)
{
        ListDownload *d = q->userdata;
        q->principal = principal_at_work(session, d->visit->link.person, now);
        q->principal.has_counted_cases = d->export.has_counted_cases;
        const PageView p = page_view(q, session, now);
        (void)store_answered(q, session,
                             p.reader ? list_export_rows(&p, &d->export, ROWS_PER_PIECE, &q->data) : -ENOENT);
}

static void on_csv_chunk_ready(Request *q)
{
        ListDownload *d = q->userdata;
        d->stream.piece = buffer_text(&q->data);
        d->stream.is_last = d->export.written == d->export.count;
        d->stream.has_failed = q->error != 0;
        web_stream_resume(&d->stream);
}

static void on_next_chunk_wanted(WebStream *s)
{
        ListDownload *d = (ListDownload *)s;
        arena_reset(d->piece_arena);
        request_init(&d->q, d->visit->backend, d->piece_arena, on_csv_chunk_ready, d);
        request_query_more(&d->q, csv_chunk_read);
}

static void on_closed(WebStream *s)
{
        ListDownload *d = (ListDownload *)s;
        d->piece_arena = arena_free(d->piece_arena);
}

static int export_begin(const PageView *p)
{
        const Visit *v = p->q->userdata;
        Listing l;
        if (listing_init_from_url(p, v->kind->data == feedback_page, &l) && listing_run(&l))
                list_export_begin(&l, &p->q->data, &v->download->export);
        return 0;
}

static void csv_stream_start(Request *q)
{
        Visit *v = q->userdata;
        ListDownload *d = v->download;
        if (q->error) {
                visit_render(q);
                return;
        }
        const char *const *headers = visit_csv_download_headers(v, v->kind->name);
        v->config = config_unref(v->config);
        d->piece_arena = arena_new(1 << 17);
        d->stream = (WebStream){
                .pull = on_next_chunk_wanted, .closed = on_closed, .request = v->request, .piece = buffer_text(&q->data)
        };
        web_stream_start(&d->stream, WEB_CSV, headers);
}

void list_get(Visit *v)
{
        const Text table = visit_parameter(v, "export");
        if (!table.data || text_is(table, "topics")) {
                visit_show(v);
                return;
        }
        v->download = arena_new_of(v->request->arena, ListDownload);
        v->download->visit = v;
        visit_run_on_database_thread(v, request_query, export_begin, csv_stream_start);
}
