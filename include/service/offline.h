/* offline.h - the modes of closedloopd that do one task and exit. Each returns the exit code. */
#pragma once

#include "service/invocation.h"

/* Prints the configuration's warnings, compares it with the active one, and runs its scenario tests. */
int offline_check_config(Invocation *invocation);

/* The same for a checkout, without the comparison. It also lists the secrets that were not checked. */
int offline_check_checkout(Invocation *invocation);

/* Prints the effective configuration, with its secrets masked. */
int offline_print_config(Invocation *invocation);

/* Runs the scenario tests of the configuration in invocation->file, and prints their results as JSON. The service runs this
 * as a child process before a reload: see daemon/service/audition.c. */
int offline_run_scenarios(Invocation *invocation);

int offline_verify_backup(Invocation *invocation);
int offline_restore_backup(Invocation *invocation);

/* Adds the erasures in invocation->file to the journal that the next start applies. */
int offline_repeat_erasures(Invocation *invocation);

/* See service/people_prune.h. */
int offline_prune_people(Invocation *invocation);
