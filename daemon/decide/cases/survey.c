#include "cases/survey.h"

#include "cases/contact_wish.h"
#include "cases/events.h"
#include "cases/open.h"
#include "cases/review.h"
#include "cases/thanks.h"
#include "cases/update.h"
#include "cases/version.h"

static int survey_open(Txn *tx, const KeptResponse *kept, const ResponseVersion *version, CaseResult *ret)
{
        const CaseRequest request = {
                .origin = ORIGIN_SURVEY,
                .memory = kept->memory,
                .response = kept->response,
                .rule = kept->rule,
                .rules_trail = kept->rules_trail,
                .is_too_old = version->is_too_old,
                .is_reread = kept->is_reread,
                .is_replayed = kept->dead_letter != 0,
        };
        return case_on_request(tx, &request, ret);
}

/* The stage "follow up": optional features record what the response means to them, whether or not it has a case. */
static int survey_follow_up(Txn *tx, const KeptResponse *kept, const CaseResult *result)
{
        const bool is_new = case_result_is_new_response(result);
        int r;

        if (kept->may_be_second && is_new) {
                r = second_score_record(tx, kept->response);
                if (r < 0)
                        return r;
        }

        r = confirmation_record(tx, kept->response);
        if (r < 0)
                return r;

        if (kept->is_promoter) {
                r = promoter_record(tx, kept);
                if (r < 0)
                        return r;
        }
        if (kept->review != REVIEW_UNAFFECTED) {
                r = review_record(tx, kept);
                if (r < 0)
                        return r;
        }
        if (kept->declines_contact && is_new) {
                r = no_contact_request_record(tx, kept->response);
                if (r < 0)
                        return r;
        }
        if (is_new) {
                r = tallies_store(tx, kept->tallies);
                if (r < 0)
                        return r;
        }
        if (kept->may_be_second || kept->has_left) {
                r = cohort_on_response(tx, kept, result);
                if (r < 0)
                        return r;
        }
        if (kept->dead_letter != 0)
                return store_dead_letter_save(tx->store, kept->dead_letter, DEAD_LETTER_REPLAYED);
        return 0;
}

int survey_process(Txn *tx, const KeptResponse *input, CaseResult *ret)
{
        update_announce(tx, input);

        CLEANUP(version_clear) ResponseVersion version = { 0 };
        int r = version_decide(tx, input, &version);
        if (r < 0)
                return r;

        const KeptResponse *kept = &version.kept;
        switch (version.kind) {
        case VERSION_NEW:
                r = survey_open(tx, kept, &version, ret);
                break;
        case VERSION_WAITING:
                r = update_wait(tx, kept, &version, ret);
                break;
        case VERSION_CHANGED:
                *ret = (CaseResult){ .kind = CASE_RESULT_CHANGED };
                r = update_apply(tx, kept, &version);
                break;
        case VERSION_REPEATED:
                *ret = (CaseResult){ .kind = CASE_RESULT_REPEATED };
                tx->batch->result.figures.repeated++;
                break;
        case VERSION_UNFLAGGED:
                *ret = (CaseResult){ .kind = CASE_RESULT_NONE };
                break;
        }
        if (r < 0)
                return r;

        return survey_follow_up(tx, kept, ret);
}
