/* view.h - words for people, from the same JSON that programs read: a view is a text that looks like what it becomes.
 *     {a.b}               the value; {a|b}: the first of them that is something; {.}: the element itself
 *     {a:FORM}            20: padded to 20 characters; >6: the same, to the right; time: in the zone of TZ; log, name=20:
 *                         what somebody wrote, by sink_log() and outside_name(); count; +case: "1 case", "2 cases";
 *                         clock: seconds as 1:02:03; phrase: a word of ours, in the reader's language; plot: see plot.h;
 *                         in a terminal only: person: an ID as "Ana Lima (010403)", by the root's "names"; person=10: the
 *                         same in a column of at least 10; prose: a sentence of ours, with the people in it named;
 *                         description: of the kind of message with that name;
 *                         on pages only: url: percent-encoded; capital; date: "20 Nov 2026"; number: "12,345"; percent;
 *                         money: exact, but "€4.08m" from a million, with the value named "currency"; estimate: the same, rounded;
 *                         written: what somebody wrote, as the content of <bdi> or an element with dir="auto" (see bidi.h)
 *     {?a} .. {;} .. {/}  the first part if a is something: not null, no, 0 or empty; else the second, if there is one
 *     {?a=x,y} {?a!=x}    if it is one of these words, or is not
 *     {?a=$b}             if it equals another value
 *     {&name}             a fragment that several pages share: daemon/interfaces/pages/html/parts/part-NAME.html
 *     {?a>1}              if it is more, or a list of more
 *     {*a} .. {/}         for each element of a list, once for an object. In it {#} is the element's number from 1 on, and
 *                         {,} puts ", " behind all but the last
 *     {%a} .. {/}         for each member of an object; {@} is its key
 *     {~4} .. {/}         broken at 80 columns, with that many spaces before what goes on; {~}: below where it begins
 *     {<20} .. {/}        padded; {<person=10}: as wide as a column of people
 * A name is looked for in the element, then in what it stands in.
 *     {=Call by %ends%.}  a phrase of ours in the reader's language (see phrase.h), with values in it
 *     {=%n% day|%n% days} on pages only: the plural form for the first value
 * A page is the same with each value escaped for HTML.
 * Owns:    nothing. Views are ours: one that is wrong ends the process. */
#pragma once

#include "base/json.h"
#include "text/phrase.h"

void view_put(Buffer *b, const char *view, const JsonValue *root); /* in its data.language, if it has one */
void view_put_html(Buffer *b, const char *view, const JsonValue *root, const Language *language);
const JsonValue *view_value(const JsonValue *root, Text paths); /* what {paths} stands for; NULL: nothing */
