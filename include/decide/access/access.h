/* access.h - decides who may see or do what. An interface authenticates a Principal, and access_decide() alone
 * applies the rules:
 *
 *     Principal                                    Access
 *     the administrator, a token without a person  every case in full; for a token, only within its territory
 *     the owner, the owning group, their tokens    the case in full
 *     the owner's substitute, while covering       the owner's rights, in a case whose work they were sent
 *     the owner's manager and director             the case in full
 *     managers further up, operators               the case and the customer's name; managers also the masked comment
 *     a manager's delegate, during the absence     the manager's rights over the team
 *     reports.case_readers                         every case in full, read-only
 *     reports.feedback_readers                     all comments, masked
 *     reports.readers, operators                   all reports; may read and edit all improvements
 *     managers                                     their teams' reports; may read all improvements, and edit
 *                                                  those of their teams
 *     an improvement's owner                       may read and edit that improvement
 *     the holder of a team link                    the linked case as its message showed it, without notes; may not
 *                                                  write to the customer
 *
 * Drills, shadow and control cases are hidden from people and personal tokens, since nobody is meant to act on them.
 * Owns:    nothing; the functions are pure. A principal points into its Config, which the caller keeps alive. */
#pragma once

#include "case/case.h"
#include "config/config.h"

typedef enum PrincipalKind {
        PRINCIPAL_NOBODY, /* may do nothing, so a principal that was never set is refused */
        PRINCIPAL_ADMINISTRATOR,
        PRINCIPAL_PERSON,
        PRINCIPAL_TOKEN,
        PRINCIPAL_TEAM, /* A reader of a team channel. `person` is their unverified claim, and confers no rights. */
} PrincipalKind;

typedef struct Principal {
        PrincipalKind kind;
        const Config *config; /* NULL for the administrator */
        WallTime now;
        Text person, territory; /* The person and the territory that limit the principal's access; absent: no such limit. */
        ApiScope scope;
        int64_t linked_case; /* a case that a signed link or reply address has opened to the person; 0: none */
        bool is_summary;     /* For PRINCIPAL_TEAM: the linked case is shown without the comment and the contact details. */
        /* The person's roles. All are false for a token. */
        bool is_operator, is_catch_all, is_manager, is_report_reader, is_feedback_reader, is_case_reader;
        /* Set for a single query that lists the cases behind one of the person's report figures or improvements. The
         * person may then read the masked comments of those cases. */
        bool has_counted_cases;
        Leaders teams; /* The managers whose teams the person leads: the person, then each manager for whom they stand in. */
        int64_t covered_case; /* a case in which the person has the owner's rights: see principal_add_cover(); 0: none */
} Principal;

#define PRINCIPAL_OF_ADMINISTRATOR ((Principal){ .kind = PRINCIPAL_ADMINISTRATOR, .scope = API_ADMIN })
/* Returns the person's principal, or PRINCIPAL_NOBODY if the person is not in the roster at `now`. */
Principal principal_of_person(const Config *config, Text id, WallTime now);
/* Gives the principal a manager's rights over the teams of these absent managers: see principal_at_work(). */
void principal_add_covered_teams(Principal *p, const Leaders *managers);
Principal principal_of_token(const Config *config, const ApiToken *token, WallTime now);

/* Returns whether `owner` is the principal's person or one of their groups. Always true for the administrator and
 * for a token without a person. */
bool principal_has_owner_rights(const Principal *p, Text owner);
/* Returns whether the principal is an operator, or a manager at any level above `owner`. */
bool principal_supervises(const Principal *p, Text owner);
bool principal_has_team(const Principal *p);
/* Returns whether the principal may record an action in the name of `by`, which is a person's ID or "administrator". */
bool principal_may_act_as(const Principal *p, Text by);
/* Returns whether the principal may record this kind of event, provided that access_decide() lets it act on the
 * case. */
bool principal_may_record(const Principal *p, EventKind kind);

typedef enum Operation {
        OPERATION_UNSET,      /* always refused */
        OPERATION_READ_CASES, /* read cases, with their events and deliveries */
        OPERATION_ACT,
        /* Keep, reschedule or decline a commitment. The commitment's assignee and their managers may also do this. */
        OPERATION_SETTLE,
        OPERATION_AMEND,  /* Correct a closed case's outcome. The owner, their substitute and superiors may; a link alone does not suffice. */
        OPERATION_READ_COMMENTS,
        OPERATION_READ_REPORTS,
        OPERATION_RECORD_ABSENCE, /* Record an absence of the case's owner, who must be the principal or a member of their team. */
        /* For both operations on improvements, pass a dummy case whose owner is the improvement's owner. */
        OPERATION_READ_IMPROVEMENTS,
        OPERATION_EDIT_IMPROVEMENTS,
        OPERATION_OPEN_CASE, /* Enter a complaint, which all staff may do. Pass a dummy case that has the complaint's territory. */
        OPERATION_ADMINISTER,
} Operation;

typedef enum AccessLevel {
        ACCESS_NONE,
        ACCESS_PARTIAL, /* A case is shown without the customer's words and contact details; a comment is masked. */
        ACCESS_FULL,
} AccessLevel;

/* Returns the principal's level of access to the case for this operation. If c is NULL, returns whether the
 * operation is allowed for no case, for some (ACCESS_PARTIAL) or for all (ACCESS_FULL). */
AccessLevel access_decide(const Principal *p, Operation operation, const Case *c);
/* Returns whether the Accounts page shows the principal the value of the case's account. That takes full access to
 * the case, or partial access and membership of reports.readers. */
bool principal_sees_value(const Principal *p, const Case *c);

/* Returns whether the principal gets the case's comments only masked, but sees its customer's name elsewhere. Anything
 * that both places show, such as a time or a score, would then tell who wrote the comment. */
bool principal_could_identify_comment(const Principal *p, const Case *c);
