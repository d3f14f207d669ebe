/* customer_search.h - finds the stored customers that an ID, email address, phone number or name may mean.
 * Owns:    nothing; results are in the arena.
 * Errors:  those of the store.
 * Called:  with a reader. There is no index, so a search reads all stored responses. */
#pragma once

#include "text/search.h"
#include "txn/session.h"

/* The identifying fields of a response, or of a correction to its contact details. */
typedef struct Respondent {
        Text customer, response, name, email, phone, account;
} Respondent;

/* The ways in which a search text can match a respondent, from weakest to strongest. */
typedef enum MatchKind {
        MATCH_NONE,
        MATCH_PART, /* Part of a name, account or phone number matches. */
        MATCH_SENDER, /* The email address has sent a message to the customer's case. */
        MATCH_NAME,
        MATCH_RESPONSE,
        MATCH_SPELLING, /* The customer ID matches apart from case, spacing and leading zeros. */
        MATCH_PHONE,
        MATCH_EMAIL,
        MATCH_ID,
        MATCH_KIND_MAX,
} MatchKind;

const char *match_kind_text(MatchKind kind);

/* A search text with its normalised forms, which are computed once. */
typedef struct Clue {
        Text text, key, address;
        TextSearch search;
} Clue;

Clue clue_new(Text text, Arena *arena);
MatchKind clue_match(const Clue *clue, const Respondent *who, Arena *scratch);

typedef struct CustomerMatch {
        Text customer; /* The customer ID; absent if the match is a single case without one. */
        Text name;
        MatchKind kind;
        int64_t *cases;
        size_t case_count, case_capacity;
} CustomerMatch;

enum {
        CUSTOMER_MATCHES_MAX = 200
};

/* The customer whose data is to be exported or erased. */
typedef struct DataSubject {
        bool is_name; /* The text matches nobody and looks like a name: unlike most IDs, it has no digit or "@". */
        bool is_ambiguous; /* The text does not identify one customer. Only `others` is valid, and lists every match. */
        Text customer;     /* The customer ID. It may be absent, or have no stored data. */
        int64_t *cases;    /* The subject's cases that have no customer ID. */
        size_t case_count;
        Text *addresses; /* The subject's email addresses that no other customer has. */
        size_t address_count;
        Text *details; /* The subject's remaining addresses, names and phone numbers. */
        size_t detail_count;
        bool is_shared;        /* The subject's responses have more than one name or email address. */
        CustomerMatch *others; /* Other customers who may be the same person. */
        size_t other_count;
        bool has_more; /* There are more than CUSTOMER_MATCHES_MAX matches. */
} DataSubject;

/* Finds the customer that `who` identifies. It is taken as a customer ID if it is a stored one, if it matches
 * nobody, or if is_exact is set. An email address identifies a customer if only one has it. Any other match sets
 * is_ambiguous. */
int data_subject_find(Session *session, Text who, bool is_exact, Arena *arena, DataSubject *ret) MUST_CHECK;
/* Finds the data subject of a case: its customer, or only the case itself if it has no customer ID. */
int data_subject_of_case(Session *session, const Case *c, Arena *arena, DataSubject *ret) MUST_CHECK;
