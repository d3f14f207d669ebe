/* delivery_link.c - chooses and builds the link to the web pages that a notification carries. */
#include "case/delivery_key.h"
#include "deliver/about.h"
#include "deliver/link.h"

bool delivery_links_to_team(const Delivery *d)
{
        const AboutList *list = d->about->list;
        if (!list || !list->summary.is_about_team || !d->about->channel->driver->is_mail ||
            list->counts.pending > (int64_t)list->shown_count)
                return false;
        for (size_t i = 0; i < list->shown_count; i++)
                if (list->shown[i]->why == RECIPIENT_MANAGER && !list->shown[i]->instead_of.data)
                        return true;
        return false;
}

static int32_t delivery_link_sequence(const Delivery *d)
{
        if (d->about->list)
                return delivery_list_number(d);
        if (d->message == MESSAGE_REVIEW)
                return (int32_t)d->row;
        return d->message == MESSAGE_IMPROVEMENT ? 0 : d->sequence;
}

static CaseId delivery_link_id(const Delivery *d)
{
        const About *about = d->about;
        if (about->c)
                return about->c->id;
        if (about->list || d->message == MESSAGE_REVIEW)
                return link_id(d->due_at, person_key(about->reader));
        return (CaseId){ { 0 } };
}

WallTime delivery_link_issue_time(const Delivery *d, WallTime at)
{
        if (d->about->is_former_address)
                return wall_earlier(at, wall_sub(d->about->links_from, SPAN_MINUTE));
        return wall_later(at, d->about->links_from);
}

/* Only the expiry is new, so the link opens no more than the ended one did. */
static Text team_link_renew(const Delivery *d, Arena *arena)
{
        Link link;
        if (link_read_team(d->about->config, d->note, WALL_NEVER, arena, &link) == LINK_BAD)
                return TEXT_NONE;
        link.until = wall_add(delivery_link_issue_time(d, d->due_at), LINK_LASTS);
        return link_url(&d->about->config->web, &link, arena);
}

Text delivery_case_url(const Delivery *d, Arena *arena)
{
        const WebAccess *web = d->about->config ? &d->about->config->web : NULL;
        if (!d->about->c || !web || !web->url.data || !web->user_header.data)
                return TEXT_NONE;
        return arena_textf(arena, TEXT_F "/c/%lld", TEXT_ARG(web->url), (long long)d->about->c->number);
}

static Text start_page_url(const About *about, Arena *arena)
{
        return about->config && about->config->web.url.data ? arena_join(arena, about->config->web.url, TEXT("/"))
                                                            : TEXT_NONE;
}

/* Anybody may read a ticket, so its link must not act as a person. The start page offers staff a link of their own. */
static Text system_link(const Delivery *d, Arena *arena)
{
        const Text case_url = delivery_case_url(d, arena);
        return case_url.data ? case_url : start_page_url(d->about, arena);
}

Text delivery_link(const Delivery *d, Arena *arena)
{
        if (delivery_is_team_link(d))
                return team_link_renew(d, arena);

        const About *about = d->about;
        const bool is_improvement = d->message == MESSAGE_IMPROVEMENT;
        const bool is_review = d->message == MESSAGE_REVIEW; /* a review's page is a list with one entry */
        if (about->customer)
                return about->customer->url;
        if (delivery_is_for_system(d))
                return system_link(d, arena);
        if (d->message == MESSAGE_TEST && !about->channel->is_shared)
                /* A test message carries a link too, to reveal whether the service refuses links to this host. */
                return start_page_url(about, arena);
        const bool has_own_page = is_review || is_improvement || d->message == MESSAGE_LINK || delivery_is_work_list(d);
        const bool has_target = about->c || about->list || has_own_page;
        if (!has_target || !about->reader || about->channel->is_shared || !about->config)
                return TEXT_NONE;
        const bool is_team = about->channel->is_team;
        if (is_team && !about->c)
                return TEXT_NONE;
        const Link link = {
                .case_number = about->c ? about->c->number : 0,
                .sequence = delivery_link_sequence(d),
                .key = person_key(about->reader),
                .until = wall_add(delivery_link_issue_time(d, d->due_at), LINK_LASTS),
                .id = delivery_link_id(d),
                .team = is_team ? about->channel->name : TEXT_NONE,
                .is_summary = is_team && !delivery_requests_action(d),
        };
        if (delivery_links_to_team(d))
                return link_page_url(&about->config->web, &(Link){ .key = link.key, .until = link.until }, "board",
                                     TEXT(""), arena);
        if (is_improvement)
                return link_page_url(&about->config->web, &link, "improvements",
                                     arena_textf(arena, "?number=%d", (int)d->sequence), arena);
        const Text renewed =
                d->message == MESSAGE_LINK ? link_renew(&about->config->web, d->note, &link, arena) : TEXT_NONE;
        return renewed.data ? renewed : link_url(&about->config->web, &link, arena);
}
