/* open.c - the commands by which staff open a case: for a complaint that they enter, or from a review list. */
#include "answers.h"
#include "base/clock.h"
#include "cases/manual_case.h"
#include "store/id.h"

/* Writes the case as JSON. A user who may not read it gets only its identifiers and state, and the owner only if the
 * case is new. The state reveals nothing, because any case is open after a complaint. */
static void opened_case_write(Request *q, const Case *c, bool may_read)
{
        char id[ID_TEXT_BYTES];
        const bool is_new = c->responses == 1;
        if (may_read)
                case_write(&q->json, c, TEXT_NONE, clock_wall());
        else
                json_object(&q->json, J_INTEGER("number", c->number), J_TEXT("id", id_text(c->id, id)),
                            J_WORD("state", case_state_text(c->state)), J_INTEGER("sequence", c->sequence),
                            J_TEXT("owner", is_new ? c->owner : TEXT_NONE),
                            J_BOOL("owner_is_group", is_new && c->owner_is_group));
}

static void open_result_write(Request *q, const Act *act)
{
        JsonWriter *w = &q->json;
        const Text owner = act->complaint ? act->complaint->values[COMPLAINT_OWNER] : TEXT_NONE;
        const bool has_joined = !act->is_repeated && act->after.responses > 1;
        const bool may_read = access_decide(&q->principal, OPERATION_READ_CASES, &act->after) != ACCESS_NONE;
        json_open(w, '{');
        json_members(w, J_BOOL("done", true), J_BOOL("repeated", act->is_repeated), J_BOOL("joined", has_joined),
                     J_TEXT("by", act->by));
        if (may_read || !has_joined)
                json_field_bool(w, "reopened", act->has_reopened);
        if (has_joined && owner.data && (!may_read || !text_equal(owner, act->after.owner)))
                json_members(w, J_WORD("warning", "the customer's case keeps its owner; use assign to change the "
                                                  "owner"));
        json_key(w, "case");
        opened_case_write(q, &act->after, may_read);
        json_close(w, '}');
}

static void on_open_done(void *userdata, Act *act)
{
        Request *q = userdata;
        if (act->is_done)
                open_result_write(q, act);
        else if (act->is_put_off)
                (void)request_fail(q, ERROR_TEMPORARY, "%s: %s",
                                   act->is_in_doubt ? "the case may have been saved; check for it before you try again"
                                                    : "not saved because the database is not writable",
                                   act->reason);
        else
                (void)request_fail(q, ERROR_REFUSED, "%s", act->reason);
        request_end(q);
}

static bool open_action_submit(Request *q, Act act)
{
        act.kind = EVENT_FLAGGED;
        act.door = q->door;
        act.caller = q->caller;
        act.done = on_open_done;
        act.userdata = q;
        q->act = act;
        q->is_quick = true;
        committer_act(q->backend->committer, &q->act);
        return true;
}

bool command_review_open(Request *q, const ReviewOpenArgs *a)
{
        return open_action_submit(
                q, (Act){ .review = a->number, .by = a->by.len > 0 ? a->by : TEXT(AUTHOR_ADMINISTRATOR) });
}

bool command_open(Request *q, const OpenArgs *a)
{
        const Roster *roster = &(*q->backend->config)->roster;
        if (!arguments_are_storable(q))
                return false;
        StaffComplaint *complaint = arena_new_of(q->arena, StaffComplaint);
        *complaint = (StaffComplaint){ .author = q->principal };
        Text *values = complaint->values;
        for (ComplaintField f = 0; f < COMPLAINT_FIELD_MAX; f++)
                values[f] = *(const Text *)arguments_value(q, arguments_option(q, text_from(complaint_field_text(f))));
        if (text_trim(a->key).len == 0)
                values[COMPLAINT_KEY] = id_random(q->arena);
        if (text_trim(a->territory).len == 0)
                values[COMPLAINT_TERRITORY] = q->principal.territory;
        const ComplaintField invalid = complaint_check(complaint, roster, clock_wall(), q->arena);
        if (invalid < COMPLAINT_FIELD_MAX)
                return request_fail(q, ERROR_USAGE, "--%s: %s", complaint_field_text(invalid),
                                    complaint->problems[invalid]);
        if (access_decide(&q->principal, OPERATION_OPEN_CASE, &(Case){ .territory = values[COMPLAINT_TERRITORY] }) ==
            ACCESS_NONE)
                return request_fail(q, ERROR_FORBIDDEN, "this token may only open cases in its own territory");
        return open_action_submit(q, (Act){ .complaint = complaint, .by = a->by });
}
