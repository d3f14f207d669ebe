/* vacancy_notice.h - notifies the operators of routes and territories whose owner leaves: once when the last day is
 * loaded, and once when the owner has left. The database records what they have been told.
 * Errors:  negative errno from the store.
 * Called:  by the roster job, which runs after each reload and departure. */
#pragma once

#include "txn/txn.h"

int vacancies_notify(Txn *tx) MUST_CHECK;
