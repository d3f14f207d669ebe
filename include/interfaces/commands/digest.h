/* digest.h - what a digest says. Mail, page and closedloopctl show one JSON, whose sentences are ready for its reader.
 * Owns:    nothing.
 * Called:  on the reader's connection: it reads all cases of several periods. */
#pragma once

#include "commands/page_view.h"
#include "stats/case_funnel.h"

/* Writes d->about->digest, in the message's memory; its head is absent if the store could not be read. */
void digest_fill(const Delivery *d, Session *session, WallTime now);

/* Of the digest that the link names. The query is the rating that was tapped in the mail, or the number of a won case. */
int digest_page(const PageView *p) MUST_CHECK;
int story_page(const PageView *p) MUST_CHECK;
/* The reader rates that digest. On the writer thread. */
int digest_rate(const PageView *p, Text word) MUST_CHECK;
/* Likewise, a read receipt of theirs has come to these addresses. Unless one is signed for their digest, nothing changes. */
int digest_opened(Session *session, Text reader, const Text *addresses, size_t count, Arena *arena) MUST_CHECK;

/* What follows title and days, as a view for plain text. Each paragraph stands between `begin` and `end`. */
#define DIGEST_TEXT(begin, end)                                                                                        \
        "{?welcome}\n" begin "{welcome}" end "{/}"                                                                     \
        "{*notes}{?kind=decision}" DIGEST_NOTE(begin, end) "{/}{/}"                                                    \
        "{?scores}\n" begin "{scores}" end "{/}"                                                                       \
        "\n{*numbers}{name}: {text}{?before} ({before}){/}\n"                                                          \
        "{?counts|before_in_counts}  {?counts}{counts}{?before_in_counts} {/}{/}"                                      \
        "{?before_in_counts}({before_in_counts}){/}\n{/}{/}"                                                           \
        "{?aside}" begin "{aside}" end "{/}"                                                                           \
        "{?bars}\n{bars_title}\n{*bars}  {name}: {text}{?counts} ({counts}){/}\n{/}{/}"                                \
        FUNNEL_TEXT                                                                                                    \
        "{*voices}{?is_page_only}{;}\n{?words}" begin "{words}" end "{/}" begin "{who}" end "{/}{/}"                    \
        "{*notes}{?is_in_mail}{?kind!=decision}" DIGEST_NOTE(begin, end) "{/}{/}{/}"                                   \
        "{?link}\n{*links}{name}:\n{url}\n{/}\n{small_print}\n{/}"
#define DIGEST_NOTE(begin, end) "\n{name}\n" begin "{text}" end "{?url}{url}\n{/}{*actions}{name}:\n{url}\n{/}"
