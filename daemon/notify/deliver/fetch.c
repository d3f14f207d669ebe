#include "deliver/fetch.h"

#include <errno.h>

#include "base/clock.h"
#include "config/syntax.h"
#include "deliver/answer.h"
#include "multi.h"
#include "text/sink.h"
#include "transfer.h"

static Text error_text(const HttpRequest *request, const Reply *reply, Arena *arena)
{
        Text origin = url_origin(request->url);
        if (reply->fault == FAULT_PROXY)
                return reply->reason;
        if (reply->fault == FAULT_PRIVATE)
                return arena_textf(arena, "address " TEXT_F " is private; set private_network = true to allow it",
                                   TEXT_ARG(reply->reason));
        return arena_join(arena, TEXT("request to "), origin, TEXT(" failed: "), sink_log(arena, reply->reason));
}

int http_fetch(const HttpRequest *request, Arena *arena, HttpResponse *ret)
{
        HttpTransfer t = { 0 };
        transfer_prepare(&t, request, arena);
        CURLcode code = multi_run_alone(t.easy.handle, request->is_cancelled);
        Reply reply = transfer_reply(&t, code);
        if (reply.fault == FAULT_NONE && code != CURLE_OK) /* the body is incomplete */
                reply = easy_failure(&t.easy, code, arena);
        transfer_cleanup(&t);
        if (code == CURLE_WRITE_ERROR && t.status > 0) {
                *ret = (HttpResponse){ .status = t.status,
                                       .body = buffer_text(&t.body),
                                       .error =
                                               arena_textf(arena, "the response exceeds %zu bytes", t.body_bytes_max) };
                return -EFBIG;
        }
        if (reply.fault != FAULT_NONE) {
                *ret = (HttpResponse){ .error = error_text(request, &reply, arena) };
                return code == CURLE_ABORTED_BY_CALLBACK ? -ECANCELED : -EIO;
        }
        *ret = (HttpResponse){ .status = reply.status, .body = reply.body };
        (void)retry_after_parse(reply.retry_after, clock_wall(), &ret->retry_after);
        return 0;
}
