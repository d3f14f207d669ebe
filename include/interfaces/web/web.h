/* web.h - HTTP for a program that reads figures and for people in front of a browser: routes answer what is below a path.
 * Owns:    a libmicrohttpd daemon with an external epoll descriptor on our loop, a timer for its timeouts, the connections,
 *          and each request until its answer is sent.
 * Errors:  -EINVAL no address and port, -EADDRINUSE and others from binding; requests cannot fail the loop.
 * Called:  from the loop thread only. A route may hand a request to another thread, which reads it and builds the answer in
 *          its arena; web_answer() is called on the loop again. */
#pragma once

#include <systemd/sd-event.h>

#include "base/buffer.h"
#include "base/instant.h"
#include "config/certificate.h"
#include "config/network.h"

#define WEB_PLAIN "text/plain; charset=utf-8"
#define WEB_CSV "text/csv; charset=utf-8"

enum { WEB_BODY_BYTES_MAX = 64 * 1024 }; /* two long notes, in any script */

/* Read only. All of it is valid until web_answer(), also if the client has long gone. */
typedef struct WebRequest {
        Arena *arena;
        Text path;  /* behind the route's path, as it came: nothing is unescaped */
        Text query; /* "a=b&c", as it came; absent: there is no "?" */
        bool is_post, is_head;
        Text body; /* of a POST; absent otherwise */
        const void *route_data;
} WebRequest;

typedef struct WebRoute {
        const char *path; /* "/metrics"; ending in "/": all that begins so. The first that fits counts. */
        bool takes_posts; /* of forms, from pages of the same site; else only GET and HEAD */
        /* Calls web_answer() once, now or later. HEAD looks like GET; the library leaves the body out. */
        void (*answer)(void *userdata, WebRequest *r);
        bool takes_json; /* for programs: posts are JSON instead of forms, and refusals are problems, too (RFC 9457) */
        /* Optional, called once the headers are read: posts may be of any type, and of so many bytes. */
        size_t (*body_limit)(void *userdata, const WebRequest *r);
        /* Optional: the server has refused a request before it reached answer(). */
        void (*refused)(void *userdata, const WebRequest *r, unsigned status, Text reason);
        const void *data;
        bool is_public; /* served on every host: see web_set_gate() */
} WebRoute;

Text web_header(const WebRequest *r, const char *name); /* absent: there is none */
Text web_header_list(const WebRequest *r, const char *name); /* of all its lines, with commas between them */
bool web_has_type(const WebRequest *r, const char *wanted); /* its Content-Type, without parameters */
Text web_decode(Arena *arena, Text coded);                /* "a+b%21" is "a b!"; the result may be any bytes */

/* Of a WebRequest that is to be answered later: its client has closed the connection, or was told to try again. */
bool web_has_left(const void *request);

/* The request no longer counts against its address's rate limit. Only during the route's answer(). */
void web_refund(const WebRequest *r);

/* Of the form in the body, decoded; name is of letters, digits, "_" and "-". The first of several. Absent: there is none, or
 * it has a NUL in it or is not UTF-8. */
Text web_field(const WebRequest *r, const char *name);
Text web_parameter(Arena *arena, Text pairs, const char *name); /* the same of any "a=b&c" */

/* "a=b&c", piece by piece and decoded; false at the end. An absent value: it has a NUL in it or is not UTF-8. */
bool web_pair(Arena *arena, Text *rest, Text *ret_name, Text *ret_value);

/* body: in the request's arena, which is freed once it is sent, or constant. headers: names and values in turn, NULL at the
 * end, or NULL; unless they have others, "Cache-Control: no-store" is sent, and "Retry-After: 5" with 429 and 503. One with a
 * line end in it ends the connection instead. The request is gone afterwards. */
void web_answer(WebRequest *r, unsigned status, const char *type, Text body, const char *const *headers);

/* A body that is produced piece by piece, as fast as the client takes it. It lives in the request's arena. */
typedef struct WebStream WebStream;
struct WebStream {
        void (*pull)(WebStream *s);   /* the last piece is sent: call web_stream_resume(), but not before returning */
        void (*closed)(WebStream *s); /* called once; while a pull is outstanding, only by web_free() */
        WebRequest *request;
        Text piece; /* valid until the next pull */
        bool is_last;
        bool has_failed; /* the connection is cut, so that the client does not take a part for the whole */
};

/* In place of web_answer(), with status 200. The request stays valid until the stream is closed. */
void web_stream_start(WebStream *s, const char *type, const char *const *headers);
void web_stream_resume(WebStream *s);

typedef struct Web Web;

/* listen: "127.0.0.1:9464", "[::1]:9464"; port 0 picks one, see web_port(). routes: up to one without a path.
 * certificate: for https, which one web of a process can speak; NULL, or an absent one: http. */
int web_new(sd_event *event, Text listen, const Certificate *certificate, const WebRoute *routes,
            void *userdata, Web **ret) MUST_CHECK;
/* Also frees the requests that are not answered: whoever would has been stopped before. */
Web *web_free(Web *web);
DEFINE_CLEANUP(Web, web_free)
uint16_t web_port(const Web *web);

void web_set_routes(Web *web, const WebRoute *routes, void *userdata); /* for requests to come */

/* A request that this does not admit finds only the public routes. It gets the userdata of web_set_routes(). */
void web_set_gate(Web *web, bool (*admits)(void *userdata, const WebRequest *r));

/* Returns the route for the path, or NULL. */
const WebRoute *web_route_find(const Web *web, Text path);

/* Returns the end of the path by which the request is routed. If that is empty, the client is redirected to the same
 * path with a "/" appended. */
typedef Text WebPathMap(void *userdata, const Web *web, Text path);
void web_set_path_map(Web *web, WebPathMap *map, void *userdata);

/* One more route, with its own userdata; it is tried first. */
void web_mount(Web *web, const WebRoute *route, void *userdata);

/* How long a client may take for one request, and for taking its answer, and how long it waits for one that comes later: then
 * it is told to try again. 10 seconds unless set; for connections to come. Between requests it may idle 62 times as long. */
void web_set_patience(Web *web, Span patience);

/* Whose X-Forwarded-For says where a request comes from; this machine's, unless set. An address has a part of the places,
 * and so many requests a second; where nobody knows it, they are not counted. */
void web_set_proxy(Web *web, const Network *proxy);

/* For connections to come. Whether it is http or https stays. */
void web_renew(const Web *web, const Certificate *certificate);
