/* page_parts.h - what the files that produce the pages' data share. The writers add members to the open JSON object.
 * Errors:  those of the store.
 * Called:  on a reader connection. */
#pragma once

#include "commands/lists.h"
#include "query/conversation.h"
#include "query/query.h"
#include "query/work_queue.h"
#include "store/events.h"
#include "store/quotations.h"

/* The pages' data. Each writes one JSON object; an error is answered as "not found" or "busy", unless the request has failed. */
int case_page(const PageView *p) MUST_CHECK;
int case_form_context(const PageView *p) MUST_CHECK; /* the same without the cost of the reader's queue */
int own_page(const PageView *p) MUST_CHECK;
int list_page(const PageView *p) MUST_CHECK; /* the entries of a grouped notification; the query says how many to skip */
int board_page(const PageView *p) MUST_CHECK;
int cases_page(const PageView *p) MUST_CHECK;
int accounts_page(const PageView *p) MUST_CHECK;
int account_page(const PageView *p) MUST_CHECK;
int feedback_page(const PageView *p) MUST_CHECK;
int improvements_page(const PageView *p) MUST_CHECK;

/* list_pages.c: takes the filters from the query. False: the request has failed. */
bool listing_begin_page(const PageView *p, bool lists_comments, Listing *ret);
bool page_can_reassign(const PageView *p, const Case *c);
int list_row_write(const PageView *p, ListRow *row, bool is_comment, Arena *scratch) MUST_CHECK;
/* case_row.c: when the customer of an open case would like to be called, for part-row-wish.html. */
int page_wish_write(const PageView *p, const Case *c, Arena *scratch) MUST_CHECK;

/* page_values.c */
Text page_time(const PageView *p, WallTime t);
Text page_deadline(const PageView *p, WallTime t); /* after "by" or "since" */
Text page_token(const PageView *p, const Case *c, int32_t sequence);  /* of the reader's link to a case */
Text page_listed_token(const PageView *p, const Case *c);             /* the same, with no more than access_decide() allows */

/* A case as one reader's page shows it. */
typedef struct CasePage {
        const PageView *p;
        const CaseSight *s;
        const Case *c;
        const EventRow *newest; /* all its events */
        int count;
        int32_t history_end; /* a former owner reads nothing that others wrote from this event on; else INT32_MAX */
        bool has_words;      /* the reader may see comments and notes */
        Text focus;          /* the form that is open at first; absent: none */
        /* of a team link, which quotes only the customer */
        const Quotation *quotations; /* the customer's messages that the channel was sent */
        int quotation_count;
        /* from page_conversation_load() */
        Conversation conversation;
        const Language *customer_language;
        bool has_messages;         /* customer_messages applies to the case */
        bool confirms_appointment; /* the customer is notified when it moves or ends */
        bool is_appointment_blocked;
} CasePage;

static inline bool case_page_is_cut(const CasePage *page)
{
        return page->history_end != INT32_MAX;
}

/* page.c */
Text page_outcome(const PageView *p, const Case *c); /* or its state, if it has none */
int page_details_write(const PageView *p, const Case *c, Response *response) MUST_CHECK; /* earlier complaints, labelled fields */

/* team_case_page.c */
#define DOOR_TEAM "team-channel" /* of an action by a team link; its caller is the channel */
int team_case_page(const PageView *view) MUST_CHECK;
/* Whose language and time zone the page has. NULL: the channel has no people. */
const Person *team_reader(const Principal *p, const Link *link);

/* page_history.c */
const CaseEvent *page_event(const CasePage *page, int32_t sequence);     /* an empty event if there is none */
const CaseEvent *page_last_event(const CasePage *page, EventKind kind); /* that was not undone; likewise */
Text page_amount(const PageView *p, double amount); /* exact, with the currency */
Text page_money(const PageView *p, Real amount);    /* rounded as in reports; absent if it is unknown */
bool page_event_is_by_person(const PageView *p, const CaseEvent *e);
bool page_shows_words(const CasePage *page, const CaseEvent *e);                  /* its note, if it has one */
void page_event_write(const CasePage *page, const char *key, const CaseEvent *e); /* key NULL: in an array */
void page_saved_write(const CasePage *page); /* after page_conversation_load(), whose results it uses */
int page_history_write(const CasePage *page) MUST_CHECK;

/* page_status.c: where the case stands and what waits for the reader. It chooses the focus. */
void page_status_write(CasePage *page);
void page_progress_write(const CasePage *page); /* only the deadlines and the planned calls */

/* page_conversation.c */
int page_conversation_load(CasePage *page) MUST_CHECK;
const ConversationEntry *page_conversation_entry(const CasePage *page, int32_t sequence); /* of this event; NULL: none */
/* The customer's last wish since they were reached, or the last that has a time. NULL: none. */
const EventRow *events_wish(const EventRow *newest, int count, bool with_time);
void page_messages_write(const CasePage *page);     /* those that wait, or else the latest */
void page_conversation_write(const CasePage *page); /* the same, and what the reader can do about them */
void page_delivery_write(const CasePage *page, const ConversationEntry *entry); /* of a message to the customer */
/* is_reported_dead: a rep has recorded that the address does not work. */
void page_address_write(const CasePage *page, Response *response, bool is_reported_dead);
Text page_mail_subject(const CasePage *page); /* for a mailto: link */

/* page_actions.c */
void page_members_write(const PageView *p, const Channel *channel); /* the people who list it */
int page_actions_write(const PageView *p, const CaseSight *s, bool is_former_owner) MUST_CHECK;
/* Whom the reader may pick as an owner or stand-in. Returns how many of them are present. */
int page_colleagues_write(const PageView *p, Text except, bool with_groups) MUST_CHECK;

/* page_work.c */
void page_work_write(const PageView *p, const WorkItem *item, const Case *c); /* for part-work-tag.html */
Text page_work_excerpt(const WorkItem *item, Arena *arena);         /* its `what`; a customer's message is shortened */
void page_facts_write(const PageView *p, const CaseSight *s);       /* severity, account value and attempts */
int page_next_write(const PageView *p, int64_t current) MUST_CHECK; /* the reader's next due item in another case */

/* account_pages.c */
int page_account_write(const PageView *p, const Case *c) MUST_CHECK; /* its link, and its other open cases */

/* improvement_page.c */
int page_improvements_write(const PageView *p) MUST_CHECK; /* the reader's own open ones */

/* page_contact.c */
void page_contact_write(const CasePage *page, Response *response);
void page_correctable_write(const PageView *p, Response *response);
void page_correction_write(const PageView *p, const Correction *correction);

/* page_fields.c */
void page_fields_write(const PageView *p, int32_t commitment); /* its event; 0: the fields of the case itself */
void page_form_write(const CasePage *page, Text name);         /* the state of one form, for part-form.html */
void page_forms_write(const CasePage *page);
const char *page_field_label(Text name);                       /* NULL: not a field of the case page */
const char *page_typed_label(Text name); /* of a field with free text, on any staff page; NULL: it is none */
