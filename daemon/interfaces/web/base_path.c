#include "web/base_path.h"

#include "config/syntax.h"

Text base_path_of(Text url)
{
        return url.data ? text_from_offset(url, url_origin(url).len) : TEXT("");
}

/* Sets *ret to what follows the URL's path. Returns false if the URL has no path, or `path` is not within it. */
static bool path_within(Text url, Text path, Text *ret)
{
        const Text base = base_path_of(url);
        if (base.len == 0 || !text_starts(path, base))
                return false;
        const Text rest = text_from_offset(path, base.len);
        if (rest.len > 0 && rest.data[0] != '/')
                return false;
        *ret = rest;
        return true;
}

/* Like web_route_find(), but without the route "/", which takes every path that no other route has. */
static const WebRoute *named_route_find(const Web *web, Text path)
{
        const WebRoute *route = web_route_find(web, path);
        return route && strcmp(route->path, "/") != 0 ? route : NULL;
}

/* Returns whether the start of `path` is the base path, and not a route of the same name. With the base path /feedback,
 * one proxy forwards a case as "/feedback/c/TOKEN", and another the Feedback page as "/feedback/TOKEN". */
static bool starts_with_base_path(const Config *config, const Web *web, Text path, Text rest)
{
        const WebRoute *of_path = named_route_find(web, path);
        const WebRoute *of_rest = named_route_find(web, rest);
        if (!of_path)
                return true;
        if (of_path->takes_json) /* The API's paths resemble those of pages: "/v1/cases/12". */
                return of_rest == of_path;
        if (text_is(rest, "/")) /* Only a login opens a page without a token. */
                return !config->web.user_header.data;
        return of_rest != NULL;
}

Text base_path_remove(const Config *config, const Web *web, Text path)
{
        Text rest;
        /* The proxy may not guard the customers' path, so it must not lead to the start page, which trusts a header. */
        if (path_within(config->customers.url, path, &rest)) {
                const WebRoute *route = named_route_find(web, rest);
                if (route && route->is_public)
                        return rest;
        }
        if (path_within(config->web.url, path, &rest) && starts_with_base_path(config, web, path, rest))
                return rest;
        return path;
}
