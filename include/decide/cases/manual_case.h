/* manual_case.h - a complaint that staff enter, such as one made by phone. It is stored as a response of the source
 * MANUAL_SOURCE, and from there takes the path of a flagged response. It never passes the classifier, which counts scores.
 * Errors:  those of the store. */
#pragma once

#include "access/access.h"
#include "txn/subject.h"

/* In the order of the form. */
typedef enum ComplaintField {
        COMPLAINT_NAME,
        COMPLAINT_PHONE,
        COMPLAINT_EMAIL,
        COMPLAINT_COMMENT,
        COMPLAINT_CUSTOMER,
        COMPLAINT_ACCOUNT,
        COMPLAINT_TERRITORY,
        COMPLAINT_SEVERITY,
        COMPLAINT_OWNER,
        COMPLAINT_KEY,
        COMPLAINT_FIELD_MAX,
} ComplaintField;

typedef struct StaffComplaint {
        Text values[COMPLAINT_FIELD_MAX]; /* absent: not given. The key becomes the response ID, and is required. */
        const char *problems[COMPLAINT_FIELD_MAX]; /* phrases; NULL: the value is valid */
        Principal author; /* the rights with which it is entered */
} StaffComplaint;

const char *complaint_field_text(ComplaintField field); /* the name of the option and of the form field */

/* Normalises the values and sets the problems. Returns the first invalid field; COMPLAINT_FIELD_MAX: all are valid. */
ComplaintField complaint_check(StaffComplaint *complaint, const Roster *roster, WallTime now, Arena *arena);

/* act->complaint has passed complaint_check(). */
int case_on_complaint(Txn *tx, Act *act) MUST_CHECK;
