/* wording.h - what a message says: the facts of a case as named texts for the templates, and the templates' defaults.
 * Limits:  title <= 60 characters (in a mail, beside a long name), body <= 400 beside the lines of a list and why it has waited,
 *          comment <= 140 cut at a word (characters are grapheme clusters). In the full layout of mail and chat, the title has
 *          100, and the body no limit but those of its parts: see layout.h.
 *          What customers wrote has a form of its own (see outside.h); it is never escaped here (see sink.h).
 * Pure.    Times are written in the reader's zone: "16:40" today, "Fri 16:40" within six days, else "Fri 4 Dec 16:40".
 *          No zone: in UTC, and they say so. */
#pragma once

#include "case/case.h"
#include "case/quiet.h"
#include "render/mustache.h"
#include "roster/people.h"
#include "rules/rules.h"
#include "text/phrase.h"

/* Whom a win is owed to: names with commas between them. Absent: nobody who may be named. */
typedef struct Credit {
        Text callers, helpers, departments;
} Credit;

typedef struct TableRow {
        Text label, value;
        Text url; /* http, https, tel or mailto; absent: none */
        Text section; /* the heading above it and its neighbours; absent: the table has none */
} TableRow;

typedef struct FactTable {
        TableRow *rows;
        size_t count;
        Text text; /* a line for each row, as it stands in the body */
} FactTable;

/* Who made the case's attempts. All zeros: the present owner made all of them. */
typedef struct AttemptAuthors {
        bool has_others;       /* somebody else made at least one */
        bool is_owner_missing; /* the owner has recorded neither an attempt nor an appointment */
        bool has_owner_note;   /* the owner has written a note, which may well report a call or a visit */
        Text latest;           /* the name of whoever made the latest; absent unless has_others, or if it is unknown */
} AttemptAuthors;

/* Why an assignee had no chance to do overdue work in time. */
typedef enum MissReason {
        MISS_UNEXPLAINED,
        MISS_TAKEN_OVER,
        MISS_AWAY,
        MISS_DAY_OFF,
        MISS_ALERT_DELAYED,
        MISS_NO_WORKING_TIME, /* They have still had less than the policy's least_notice. */
} MissReason;

typedef struct MissContext {
        MissReason reason;
        Text former; /* MISS_TAKEN_OVER: the name of whoever had the work before */
} MissContext;

/* What a summary line says of one item of work, beyond what the case has stored. */
typedef struct WorkContext {
        bool is_overdue;
        MissContext miss;
        WallTime back_at; /* when the assignee returns; unset: they work today */
        Text substitute;  /* the name of whoever acts on the item now; absent: the assignee does */
} WorkContext;

/* What the case's history adds to a message. */
typedef struct Occasion {
        EventKind kind; /* only if it is from the customer */
        bool is_from_customer;
        bool awaits_mark; /* see events_await_mark() */
        Text author;  /* of a colleague's note, or of a closing */
        Text note;    /* of the event, as written */
        Text message; /* the customer's, as written */
        Text excerpt; /* of that message, as the note or the next steps quote it */
        int32_t quoted_event; /* the sequence of that message; 0: none is quoted */
        Text latest_note; /* an escalation or a hand-over: the sentence that quotes a colleague's latest note */
        FactTable earlier; /* complaints that the newest response would otherwise hide; without a text */
        AttemptAuthors attempts;
        WorkContext own_work;              /* a summary line: of the case's own item */
        const WorkContext *follow_up_work; /* likewise, one for each of the case's follow-ups; may be NULL */
} Occasion;

/* Everything a message can be about. Persons may be NULL. Texts absent where unknown. */
typedef struct Facts {
        WallTime now;
        Message message;
        const Case *c;
        Response *response; /* NULL: none (operator messages, tests) */
        TextList words;     /* rules_words() of it */
        const RuleSet *rules; /* that can read it, to find the score that decided; NULL: the first score leads */
        Text reader_name;
        const Zone *reader_zone;
        bool dates_past; /* see Reader */
        const Language *language; /* the reader's */
        Text currency;
        Text owner_name;
        Text manager_name;
        RecipientKind why;  /* the reader is told */
        bool is_shared;     /* the shy form: no name, comment or reproach */
        Span late;          /* how late this message is; 0 if not */
        int64_t count;      /* of cases that a list is about, of answers that are new; 0: the one */
        Text note;          /* operator messages, tests: the text; closed: the outcome; claimed, contacted: who;
                               reopened by a person, help needed: why; a commitment that is settled:
                               what became of it */
        Hold hold;          /* why it has waited on a list ... */
        Span held;          /* ... and how long; of a list: its first entry */
        ListKind list_kind; /* of a list, as are these: */
        int64_t list_number; /* for the command that shows the whole list; 0: the readers cannot run it */
        Text lines;         /* its first entries, each by wording_line() */
        int64_t more;       /* how many others it has */
        bool has_other_work; /* one of the first entries asks for something other than a call */
        const FollowUp *follow_up; /* that the message asks about; NULL: none */
        WallTime appointment, former_appointment; /* see AboutCustomer */
        Text keeper_name;          /* whose that is */
        Text cover;                /* of wording_cover(): the body begins with it, whatever the template says */
        Text next_steps;           /* of a hand-over: they follow that, likewise */
        WallTime told_at;   /* when the owner's alert was accepted */
        WallTime next_at;   /* when the ladder goes on by itself; reminder: if an attempt is told now */
        Text link;          /* to the reader's page of the case; absent: none, and there are command lines in its place */
        Occasion occasion;
        bool has_full_layout; /* mail and chat; texts for systems, SMS, ntfy and pagers stay short */
        bool is_mail;
        bool is_restricted; /* the reader has no access to the case */
        bool is_full_copy;  /* it asks nothing of the reader, who may read the response all the same */
        bool takes_replies; /* by mail or button: no command lines either */
        bool takes_mail;    /* they come by mail, so they can be in the reader's own words */
        Text reader_id; /* for the command lines; absent: the owner's id where the owner is the reader, else no commands
                         */
        const Linked *linked; /* the nearest; NULL: none */
        const Credit *credit; /* NULL: all is owed to the owner */
        int64_t review; /* of MESSAGE_REVIEW: its number */
} Facts;

/* The names a template may use, in the order of the values that wording_values() gives. */
extern const char *const WORDING_NAMES[];
extern const size_t WORDING_NAME_COUNT;

/* The default template of a message. The first line is the title, the rest the body. is_shared: the shy form, which is in
 * English: a room has many readers. */
Text wording_default(Message message, bool is_shared, const Language *language);

typedef struct Wording {
        Text title;
        Text body;
        Text comment; /* the excerpt as it stands in the body, for who can show that it is not ours; absent: none */
        FactTable table;
        bool is_list; /* the table has the entries of a list ... */
        size_t more;  /* ... and so many were left out, which the next line says */
        bool is_asked; /* the reader is asked to act */
        Text link;    /* that of the facts, in no text: each receiver has a button for it, and it is never cut */
        Text label;   /* of the button */
        bool asks_for_call; /* and takes replies: ready ones can be offered */
        Text severe, value; /* as they stand in the title and the body; absent: they do not */
        Text phone, email;  /* for a button that starts the call, or failing that a mail; absent: none */
        Text lead;    /* words before it, where there is room for a line; absent: the label says it all */
} Wording;

bool wording_asks_to_act(const Facts *facts);
/* Returns whether the reader sees the comment, the contact details, the account's value and the fields. */
bool wording_shows_response(const Facts *facts);

/* The value of each name. What a shared channel or a reader with partial access must not see is absent, so that no
 * template can say it. */
void wording_values(const Facts *facts, Arena *arena, Text *ret_values);

/* Renders within the limits: in the title the account gives way first, then the customer, so that the deadline and the
 * number stay; in the body the comment, so that the phone number and the commands stay. template NULL: the default,
 * which also replaces a template whose title or body comes out empty, and any for what is not for rooms in a room. */
Wording wording_make(const Facts *facts, const Mustache *template, Arena *arena);

/* A message as an entry of a list: its title, and what is needed to make the call. */
Text wording_line(const Facts *facts, const Mustache *template, Arena *arena);

/* What follows the customer's name in the line of a review. values: of wording_values(). */
Text wording_review_details(const Facts *facts, const Text *values, Arena *arena);
/* The parts that are present, with dots between them. */
Text wording_join(const Text *parts, size_t count, Arena *arena);

/* With the day, when it is not today. In a week's distance its name is enough; the year only where it could be mistaken.
 * No zone: UTC, and it says so. */
typedef enum WordingDay {
        DAY_NAMED,
        DAY_TOMORROW, /* that is said as well */
        DAY_NEAR,     /* yesterday, today and tomorrow */
        DAY_NEAR_AT,  /* for pages: "tomorrow at 09:00", "Fri at 09:00" */
        DAY_NEAR_LAST, /* for pages, after "by" or "since": "09:00 tomorrow", "09:00 on Fri" */
        DAY_NAMED_AT, /* for messages, after a verb: "at 09:00", "on Fri at 09:00" */
} WordingDay;
typedef struct Reader {
        const Zone *zone;
        const Language *language;
        bool dates_past; /* past days carry their date, so a weekday alone is always the coming one */
} Reader;
Text wording_time(Arena *arena, const Reader *reader, WallTime now, WallTime t, WordingDay day);
#define OVERDUE_MARK PHRASE("(overdue)")
Text wording_deadline(Arena *arena, const Reader *reader, WallTime now, WallTime t); /* "Mon 10:00 (overdue)" once it has passed */
Text wording_score(Arena *arena, const Language *language, const RuleSet *rules, Response *response); /* "2 of 10"; absent: none */
TextList wording_other_scores(const Facts *facts, Arena *arena); /* than that of {{rating}}: "Satisfaction: 4 of 5" */
Text wording_attempt(Arena *arena, const Reader *reader, WallTime now, const Case *c); /* "voicemail at 10:05"; absent: none */
Text wording_attempt_author(Arena *arena, const Facts *facts, Text attempt); /* adds "(by Ana Lima)" unless only the owner has tried */

/* Returns one sentence that says who has the case that is linked to c. It may be the reader. */
Text wording_linked(Arena *arena, const Reader *reader, Text reader_id, WallTime now, const Case *c, const Linked *linked);

Text wording_zone(Arena *arena, const Zone *zone); /* for customers: "Europe/London", "UTC", "UTC+2" */
Text wording_date(Arena *arena, const Language *language, Civil at); /* "25 Dec" */
Text wording_full_date(Arena *arena, const Language *language, int64_t day); /* "25 Dec 2026", from days since 1970 */
Text wording_day(Arena *arena, const Reader *reader, WallTime t); /* "Fri 25 Dec" */
/* Why this reader has what was somebody else's, in a sentence; absent: it was not. */
Text wording_cover(Arena *arena, const Roster *roster, const Person *reader, Cover cover, WallTime now);
const char *outcome_words(Outcome outcome); /* "recovered", "no call wanted": a phrase */
