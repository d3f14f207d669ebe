/* manual_case.h - a complaint that staff enter, such as one made by phone. It is stored as a response of the source
 * MANUAL_SOURCE, and from there takes the path of a flagged response. It never passes the classifier, which counts scores.
 * Errors:  those of the store. */
#pragma once

#include "access/access.h"
#include "txn/subject.h"

/* The fields of a complaint, in the order of the form. */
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
        /* A value that was not given is absent. The key is required, and becomes the response's ID. */
        Text values[COMPLAINT_FIELD_MAX];
        const char *problems[COMPLAINT_FIELD_MAX]; /* a translatable error for each field; NULL: the value is valid */
        Principal author; /* whoever enters the complaint, with their rights */
} StaffComplaint;

const char *complaint_field_text(ComplaintField field); /* Returns the name of the option and of the form field. */

/* Normalises the values and fills `problems`. Returns the first invalid field, or COMPLAINT_FIELD_MAX if all are
 * valid. */
ComplaintField complaint_check(StaffComplaint *complaint, const Roster *roster, WallTime now, Arena *arena);

/* Records the complaint, which opens or joins a case. act->complaint must have passed complaint_check(). */
int case_on_complaint(Txn *tx, Act *act) MUST_CHECK;
