/* team.h - produces the data about the user's team and its work, for the team, rep and absence pages.
 * Errors:  negative errno from the store.
 * Called:  on a reader connection.
 * Sources: team.c, rep_page.c, workload.c, team_outcomes.c. */
#pragma once

#include "commands/page_view.h"
#include "query/work_queue.h"
#include "store/case_scan.h"

/* Returns whether `id` is the user or a current member of their team. */
bool person_is_user_or_team_member(const PageView *p, Text id);
TextList team_members_except_user(const PageView *p);      /* Returns the IDs of the team's members, sorted, without the user. */
/* Returns 1 if the owner has a case in this state, 0 if not, or a negative errno. */
int owner_has_cases_in_state(const PageView *p, Text owner, StateFilter state) MUST_CHECK;

/* Adds the person's ID, name and absences to the open JSON object. */
void person_and_absences_write(const PageView *p, Text id);

/* Writes a work item as an array element for part-team-items.html. `person` is the ID of the person to name in the
 * row, and may be absent. */
int team_item_write(const PageView *p, const WorkItem *item, Text person) MUST_CHECK;

int team_queue_page(const PageView *p) MUST_CHECK; /* Writes the data of the work queue page for ?person=ID. */
int rep_page(const PageView *p) MUST_CHECK;        /* Writes the data of the results page for ?person=ID, by default the user. */

/* Defined in workload.c: */
typedef struct TeamTasks {
        WorkQueue commitments; /* Overdue commitments, oldest first. */
        WorkQueue requests;    /* Requests for help, critical cases first. `who` is the case's owner. */
        WorkQueue replies;     /* Unanswered customer messages, earliest deadline first. */
} TeamTasks;

/* Collects the tasks of the whole company if is_of_company is set. Otherwise collects only those that are assigned
 * to the user or their team, or belong to their cases. */
int team_tasks_find(const PageView *p, bool is_of_company, TeamTasks *ret) MUST_CHECK;
/* Adds the three lists. A list is expanded if its name is a parameter of the URL. */
int team_tasks_write(const PageView *p, const TeamTasks *tasks) MUST_CHECK;
void owner_case_counts_write(JsonWriter *w, const OwnerLoad *load);
int team_workload_write(const PageView *p, const CaseFilter *open) MUST_CHECK;

/* Defined in team_outcomes.c: */

/* Adds the recent outcomes that a manager should review; see cases/outcome_check.h. */
int team_outcomes_write(const PageView *p) MUST_CHECK;
