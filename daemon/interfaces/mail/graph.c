#include "graph.h"

#include <errno.h>

#include "base/clock.h"
#include "base/json.h"
#include "base/notice.h"
#include "config/syntax.h"
#include "deliver/oauth.h"
#include "text/sink.h"

/* Graph has no numeric ids: here a ListedMail's uid is its position in the listing, from 1. */

enum {
        PAGES_MAX = 100,
        REQUEST_SECONDS_MAX = 60,
};

/* Returns the query string that lists new or unread messages. The oldest come first, so that an "undo" is processed
 * after the reply that it undoes. Graph requires the filter to begin with the sort property. */
static Text list_query_string(const MailReader *r, Arena *arena)
{
        char buffer[ISO8601_BYTES];
        const WallTime from = r->position.next > 0 ? (WallTime){ r->position.next * SPAN_SECOND.us } : clock_wall();
        return arena_join(
                arena, TEXT("$filter=receivedDateTime%20ge%201900-01-01T00:00:00Z%20and%20(receivedDateTime%20ge%20"),
                wall_format(from, buffer),
                TEXT("%20or%20isRead%20eq%20false)&$orderby=receivedDateTime&$select=id,receivedDateTime&$top=100"));
}

/* Sends a request. Returns true if Graph responded, with any HTTP status. The response body is truncated to
 * MAIL_BYTES_MAX. */
static bool graph_request_send(MailReader *r, const char *method, Text url, const char *json, Arena *arena,
                               HttpResponse *ret)
{
        const InboxAccess *inbox = &r->config->inbox;
        const HttpRequest http = {
                .method = text_from(method),
                .url = url,
                .headers = json ? TEXT("content-type: application/json\r\n") : TEXT_NONE,
                .body = text_from(json),
                .proxy = r->config->proxy,
                .ca_file = inbox->ca_file,
                .allows_private_network = inbox->allows_private_network,
                .allows_plain_http = inbox->allows_plain_http,
                .timeout = span_times(SPAN_SECOND, REQUEST_SECONDS_MAX),
                .response_bytes_max = MAIL_BYTES_MAX,
                .is_cancelled = &r->session.is_cancelled,
        };
        int result = http_fetch_with_oauth(inbox->oauth, &http, arena, ret);
        if (result < 0 && result != -EFBIG)
                return session_fail(&r->session, result == -EACCES ? MAIL_FAULT_LOGIN : MAIL_FAULT_UNREACHABLE,
                                    ret->error);
        notice_debug("inbox: Graph %s returned HTTP %d", method, ret->status);
        return true;
}

static bool session_fail_with_http_error(MailReader *r, const HttpResponse *response, Arena *arena)
{
        const JsonValue *root = NULL;
        (void)json_read_in(arena, response->body, &root);
        const JsonValue *error = json_get(root, TEXT("error"));
        int status = response->status;
        const char *hint = "";
        MailFault fault = MAIL_FAULT_REFUSED;
        if (status == 401) {
                hint = " (the scope must be https://graph.microsoft.com/.default)";
                fault = MAIL_FAULT_LOGIN;
        } else if (status == 403) {
                hint = " (the application needs Mail.ReadWrite for this mailbox)";
        } else if (status == 404) {
                hint = " (check the mailbox and folder in inbox.graph)";
        } else if (status >= 500) {
                fault = MAIL_FAULT_UNREACHABLE;
        }
        r->retry_after = response->retry_after;
        return session_fail(&r->session, fault,
                            arena_textf(arena, "HTTP %d " TEXT_F "%s: " TEXT_F, status,
                                        TEXT_ARG(json_text(json_get(error, TEXT("code")))), hint,
                                        TEXT_ARG(json_text(json_get(error, TEXT("message"))))));
}

static Text message_url(const MailReader *r, Text id, Arena *arena)
{
        return arena_join(arena, r->config->inbox.graph, TEXT("/messages/"), sink_url(arena, id));
}

/* Updates or deletes a listed message. A 404 counts as success, because somebody may have moved or deleted the
 * message. */
static bool message_update_or_delete(MailReader *r, uint32_t uid, const char *method, const char *json, Arena *arena)
{
        HttpResponse response;
        return graph_request_send(r, method, message_url(r, r->listed[uid - 1].graph_id, arena), json, arena,
                                  &response) &&
               (response.status / 100 == 2 || response.status == 404 ||
                session_fail_with_http_error(r, &response, arena));
}

bool graph_mark_taken(MailReader *r, Arena *scratch)
{
        bool deletes = r->config->inbox.deletes && !r->keeps;
        if (!message_update_or_delete(r, r->taken, deletes ? "DELETE" : "PATCH", deletes ? NULL : "{\"isRead\":true}",
                                      scratch))
                return false;
        r->taken = 0;
        return true;
}

static bool page_fetch(MailReader *r, Text url, Arena *arena, const JsonValue **ret)
{
        HttpResponse response;
        /* The request carries the access token, so it must not go to another server. */
        url = url_resolve_same_origin(r->config->inbox.graph, url, arena);
        if (!url.data)
                return session_fail(&r->session, MAIL_FAULT_REFUSED, TEXT("@odata.nextLink leads to another server"));
        if (!graph_request_send(r, "GET", url, NULL, arena, &response))
                return false;
        if (response.status != 200)
                return session_fail_with_http_error(r, &response, arena);
        if (json_read_in(arena, response.body, ret) != JSON_FAULT_NONE ||
            json_type(json_get(*ret, TEXT("value"))) != JSON_ARRAY)
                return session_fail(&r->session, MAIL_FAULT_UNREACHABLE,
                                    TEXT("the response is not a list of messages"));
        return true;
}

static int failed_fetch_count(const MailReader *r, Text id)
{
        for (size_t i = 0; i < r->listed_count; i++)
                if (text_equal(r->listed[i].graph_id, id))
                        return r->listed[i].tries;
        return 0;
}

/* Lists up to LISTED_MAX messages into r->listed. All pages are read before any message is marked, because marking a
 * message shifts the offsets in the links to further pages. */
static bool messages_list(MailReader *r)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const InboxAccess *inbox = &r->config->inbox;
        ListedMail listed[LISTED_MAX];
        uint32_t count = 0;
        Text url = arena_join(arena, inbox->graph, TEXT("/mailFolders/"), inbox->folder, TEXT("/messages?"),
                              list_query_string(r, arena));
        for (int pages = 0; url.data && count < LISTED_MAX && pages < PAGES_MAX; pages++) {
                const JsonValue *page = NULL;
                if (!page_fetch(r, url, arena, &page))
                        return false;
                for (JsonWalk w = json_walk(json_get(page, TEXT("value"))); count < LISTED_MAX && json_next(&w);
                     count++) {
                        Text id = json_text(json_get(w.value, TEXT("id")));
                        listed[count] = (ListedMail){ count + 1, failed_fetch_count(r, id), id };
                        (void)wall_parse(json_text(json_get(w.value, TEXT("receivedDateTime"))),
                                         &listed[count].graph_received_at, &(bool){ false });
                }
                url = json_text(json_get(page, TEXT("@odata.nextLink")));
        }
        memcpy(r->listed, listed, count * sizeof(*listed));
        r->listed_count = count;
        r->listed_next = 0;
        (void)arena_free(r->listing);
        r->listing = steal(arena);
        return true;
}

/* Downloads a message into r->mail. A failure that affects only this message is counted in m->tries and returns
 * true, so that it does not block the other messages. */
static bool message_fetch_or_skip(MailReader *r, ListedMail *m)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        HttpResponse response;
        if (!graph_request_send(r, "GET", arena_join(arena, message_url(r, m->graph_id, arena), TEXT("/$value")), NULL,
                                arena, &response))
                return false;
        if (response.status == 401 || response.status == 403 || response.status == 429 || response.status > 500)
                return session_fail_with_http_error(r, &response, arena);
        if (response.status == 200 && response.body.len > 0) {
                r->mail = response.body;
                r->uid = m->uid;
                r->arrived_at = m->graph_received_at;
                r->arena = steal(arena);
        } else {
                m->tries++;
                r->is_partial = true;
        }
        return true;
}

bool graph_step(MailReader *r, Arena *scratch)
{
        static const char set_aside[] = "{\"isRead\":true,\"flag\":{\"flagStatus\":\"flagged\"}}";
        if (r->taken > 0 && !graph_mark_taken(r, scratch))
                return false;
        if (r->listed_next == r->listed_count && !messages_list(r))
                return false;
        for (; !r->mail.data && r->broken == 0 && r->listed_next < r->listed_count; r->listed_next++) {
                ListedMail *m = &r->listed[r->listed_next];
                if (m->tries >= MAIL_TRIES_MAX) {
                        if (!message_update_or_delete(r, m->uid, "PATCH", set_aside, scratch))
                                return false;
                        r->broken = m->uid;
                } else if (!message_fetch_or_skip(r, m)) {
                        return false;
                }
        }
        return true;
}

/* Write access is tested by an empty update of a message that does not exist. That changes nothing, and a 403 shows
 * that the permission is missing. */
bool graph_probe(MailReader *r, Arena *scratch)
{
        HttpResponse response;
        return messages_list(r) &&
               graph_request_send(r, "PATCH", message_url(r, TEXT("AAAA"), scratch), "{}", scratch, &response) &&
               (response.status != 403 || session_fail_with_http_error(r, &response, scratch));
}
