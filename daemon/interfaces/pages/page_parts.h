/* page_parts.h - declares the functions that produce the JSON data for the pages' templates. Functions named *_write
 * add members to the open JSON object.
 * Errors:  negative errno from the store.
 * Called:  on a reader connection. */
#pragma once

#include "case/work.h"
#include "commands/lists.h"
#include "query/conversation.h"
#include "query/query.h"
#include "query/work_queue.h"
#include "store/events.h"
#include "store/quotations.h"
#include "work_rows.h"

/* Each of these functions writes one page's data as a JSON object. Unless the function has failed the request
 * itself, the user sees "not found" for -ENOENT and "busy" for any other error. */
int case_page(const PageView *p) MUST_CHECK;
/* Writes the data of case_page() without the user's work queue, which is expensive. Posted forms are checked against
 * this data. */
int case_form_context(const PageView *p) MUST_CHECK;
/* Writes the data of "My work". */
int own_page(const PageView *p) MUST_CHECK;
/* Writes the entries of a grouped notification. The query string is the number of entries to skip. */
int list_page(const PageView *p) MUST_CHECK;
int board_page(const PageView *p) MUST_CHECK;
int cases_page(const PageView *p) MUST_CHECK;
int accounts_page(const PageView *p) MUST_CHECK;
int account_page(const PageView *p) MUST_CHECK;
int feedback_page(const PageView *p) MUST_CHECK;
int improvements_page(const PageView *p) MUST_CHECK;

/* Initializes a Listing with the filters in the URL (list_pages.c). Returns false after failing the request. */
bool listing_init_from_url(const PageView *p, bool lists_comments, Listing *ret);
bool page_can_reassign(const PageView *p, const Case *c);
/* Returns the key for a link from this account name to its page, for part-account-name.html, or 0 if the case does not
 * let the user open that page. Access to this one case, as a link or a task gives it, is not enough. */
int64_t page_account_link_key(const PageView *p, const Case *c, Text name, Arena *scratch);
int list_row_write(const PageView *p, ListRow *row, bool is_comment, Arena *scratch) MUST_CHECK;
/* Adds the customer's request for the coming call, for part-case-row.html (case_row.c). */
int page_call_preference_write(const PageView *p, const Case *c, Arena *scratch) MUST_CHECK;

/* Defined in page_values.c: */
Text page_time(const PageView *p, WallTime t);
Text page_deadline(const PageView *p, WallTime t); /* Formats a time so that it can follow "by" or "since". */
Text page_time_input_value(const PageView *p, WallTime t); /* Formats a time for a datetime-local input. */
/* Writes an open case's response deadline, unless an appointment stands in its place, and what became of that. */
void page_call_due_write(const PageView *p, const Case *c);
/* Imported history has no first deadline in reports, so pages name none either. */
bool page_case_lacks_deadline(const PageView *p, const Case *c);
Text page_token(const PageView *p, const Case *c, int32_t sequence);  /* Returns the token for the user's link to a case. */
/* Returns the token for a link to the case as it is now. */
Text page_listed_token(const PageView *p, const Case *c);

/* The data from which a case page is written for one user. */
typedef struct CasePage {
        const PageView *p;
        const CaseSight *s;
        const Case *c;
        const EventRow *newest; /* All events of the case, newest first. */
        int count;
        /* A former owner cannot read what others wrote from this event number on. For anybody else it is INT32_MAX. */
        int32_t history_end;
        bool has_words;      /* The user may see comments and notes. */
        Text focus;          /* The name of the form that is initially expanded, or absent. */
        WorkList work;       /* The open work of the case. */
        /* The next two members are set only for a team link, whose page quotes only the customer. */
        const Quotation *quotations; /* The customer's messages that were sent to the team channel. */
        int quotation_count;
        /* page_conversation_load() sets the remaining members. */
        Conversation conversation;
        const Language *customer_language;
        const Zone *customer_zone; /* Set only with has_messages. */
        bool has_messages;         /* The option customer_messages applies to the case. */
        bool confirms_appointment; /* The customer is notified if the appointment is moved or cancelled. */
        bool is_appointment_blocked;
} CasePage;

/* Returns whether later history is hidden because the user is a former owner. */
static inline bool case_page_is_cut(const CasePage *page)
{
        return page->history_end != INT32_MAX;
}

/* Defined in page.c: */
WorkList page_case_work(const PageView *p, const Case *c, Arena *arena);
Text page_outcome(const PageView *p, const Case *c); /* Returns the case's localized outcome, or its state if it has no outcome. */
/* Adds the customer's earlier complaints and the response's labelled fields. */
int page_details_write(const PageView *p, const Case *c, Response *response) MUST_CHECK;

/* Defined in team_case_page.c: */

/* The interface name that is recorded with an action made through a team link. The action's caller is the channel. */
#define DOOR_TEAM "team-channel"
int team_case_page(const PageView *view) MUST_CHECK;
/* Returns the person whose language and time zone a team link's page uses, or NULL if the channel has no people. */
const Person *team_link_locale_person(const Principal *p, const Link *link);

/* Defined in page_history.c: */

/* Returns the event with this sequence number, or an empty event if there is none. */
const CaseEvent *page_event(const CasePage *page, int32_t sequence);
/* Returns the latest event of this kind that was not undone, or an empty event. */
const CaseEvent *page_last_event(const CasePage *page, EventKind kind);
Text page_money_exact(const PageView *p, double amount); /* Formats an exact amount with its currency. */
Text page_money_if_known(const PageView *p, Real amount);    /* The same; absent if the amount is unknown. */
bool page_event_is_by_staff(const PageView *p, const CaseEvent *e);
/* Returns whether the user may see the event's note. */
bool page_shows_note(const CasePage *page, const CaseEvent *e);
/* Writes the event as the member `key`, or as an array element if `key` is NULL. Writes nothing for an empty event. */
void page_event_write(const CasePage *page, const char *key, const CaseEvent *e);
/* Adds the confirmation of the user's last action, and its Undo button. Call page_conversation_load() first. */
void page_saved_write(const CasePage *page);
int page_history_write(const CasePage *page) MUST_CHECK;

/* Adds the case's status and the tasks that wait for the user, and sets page->focus (page_status.c). */
int page_status_write(CasePage *page) MUST_CHECK;
void page_deadlines_and_calls_write(const CasePage *page); /* Adds only the case's deadlines and planned calls. */

/* Defined in page_conversation.c: */
int page_conversation_load(CasePage *page) MUST_CHECK;
/* Returns the conversation entry of the event with this sequence number, or NULL. */
const ConversationEntry *page_conversation_entry(const CasePage *page, int32_t sequence);
/* Adds the customer's unanswered messages, and what they asked of the coming call or else their latest message. */
void page_customer_messages_write(const CasePage *page);
/* Adds the output of page_customer_messages_write(), and the actions that the user can take on those messages. */
void page_reply_section_write(const CasePage *page);
/* Adds the delivery state of a message to the customer. */
void page_delivery_write(const CasePage *page, const ConversationEntry *entry);
/* Adds the customer's address, whether messages can be sent to it, and a draft message. is_reported_dead means that
 * a rep has recorded that the address does not work. */
void page_address_and_draft_write(const CasePage *page, Response *response, bool is_reported_dead);
Text page_mailto_subject_encoded(const CasePage *page); /* Returns the URL-encoded subject for a mailto: link. */

/* Defined in page_actions.c: */

/* Adds the people who have this channel in their roster entry. */
void page_channel_people_write(const PageView *p, const Channel *channel);
int page_actions_write(const PageView *p, const CaseSight *s, bool is_former_owner) MUST_CHECK;
/* Adds the colleagues whom the user may choose as an owner or substitute. Returns how many of them are not away. */
int page_colleagues_write_and_count_present(const PageView *p, Text except, bool with_groups) MUST_CHECK;

/* Defined in page_choices.c: */
bool page_takes_calls(const CasePage *page); /* Returns whether the user can record a call to the customer. */
void page_form_states_write(const CasePage *page); /* Adds the state of every form. */
/* Adds the order of the forms, for part-choices.html. Call page_status_write() first. */
void page_choices_write(const CasePage *page);

/* Defined in page_work.c: */

/* Adds a work item's kind and due times, for part-work-tag.html. */
void page_work_kind_and_due_write(const PageView *p, const WorkItem *item, const Case *c);
/* Adds the row's items after the first. Requests for help and customer messages are quoted only with has_words. */
void page_other_work_write(const PageView *p, const WorkRow *row, const Case *c, bool has_words);
/* Returns item->what, shortened if it is a customer's message. */
Text page_work_excerpt(const WorkItem *item, Arena *arena);
void page_facts_write(const PageView *p, const CaseSight *s);       /* Adds the case's severity, account value and attempts. */
/* Adds the user's next due work item outside the case `current`. */
int page_next_write(const PageView *p, int64_t current) MUST_CHECK;

/* Defined in account_pages.c: */

/* Adds the link to the case's account, and the account's other open cases. */
int page_account_write(const PageView *p, const Case *c) MUST_CHECK;

/* Defined in improvement_page.c: */
int page_own_open_improvements_write(const PageView *p) MUST_CHECK; /* Adds the open improvements that the user owns. */

/* Defined in page_contact.c: */
void page_contact_write(const CasePage *page, Response *response);
/* Adds the customer's current name, phone and email as the initial values of the correction form. */
void page_correctable_write(const PageView *p, Response *response);
void page_correction_write(const PageView *p, const Correction *correction);

/* Defined in page_fields.c: */

/* Adds the input fields of one commitment, given by its event number, or those of the case itself if `commitment` is
 * 0. */
void page_input_fields_write(const PageView *p, int32_t commitment);
void page_form_state_write(const CasePage *page, Text name);         /* Adds the state of one form, for part-form.html. */
void page_forms_write(const CasePage *page);
/* Returns the label of a field of the case page, or NULL if there is no such field. */
const char *page_field_label(Text name);
/* Returns the label of a free-text field on any staff page, or NULL if `name` is not such a field. */
const char *page_free_text_label(Text name);

/* board_duty.c: adds "duty", with the plans that serve these leaders' people, or anybody if there are no leaders. */
void board_duty_write(const PageView *p, const Leaders *leaders);
