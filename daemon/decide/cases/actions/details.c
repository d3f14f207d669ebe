/* details.c - handles corrections by staff of the customer's name, phone number or email address. */
#include "case/call_progress.h"
#include "cases/actions.h"
#include "cases/events.h"
#include "outbox/customer_address.h"
#include "text/grapheme.h"
#include "text/outside.h"
#include "txn/contact_details.h"
#include "values/contact_address.h"

enum {
        NAME_CHARACTERS_MAX = 100,
        PHONE_DIGITS_MIN = 5,
        PHONE_DIGITS_MAX = 20 /* E.164 allows 15; the rest is for an extension */
};

static size_t digit_count(Text text)
{
        size_t count = 0;
        for (size_t i = 0; i < text.len; i++)
                count += char_is_digit(text.data[i]);
        return count;
}

static bool has_letters(Text text)
{
        for (size_t i = 0; i < text.len; i++)
                if (char_is_letter(text.data[i]))
                        return true;
        return false;
}

/* Returns the phone number, or absent unless the text is exactly one number, since notifications would show only the
 * first. Letters are allowed only in an extension. */
static Text phone_parse(Text typed, Arena *arena)
{
        const Text phone = outside_phone(arena, typed);
        const size_t digits = digit_count(phone);
        const size_t typed_digits = digit_count(outside_phone_without_fraction(typed));
        const bool is_whole = digits >= typed_digits && has_letters(phone) == has_letters(typed);
        return is_whole && digits >= PHONE_DIGITS_MIN && digits <= PHONE_DIGITS_MAX ? phone : TEXT_NONE;
}

static Text name_parse(Text typed, Arena *arena)
{
        const Text name = grapheme_clean(arena, typed, typed.len);
        const bool is_name = outside_name(arena, name, NAME_CHARACTERS_MAX).len > 0;
        return is_name && grapheme_count(arena, name) <= NAME_CHARACTERS_MAX ? name : TEXT_NONE;
}

static const struct {
        Text (*parse)(Text typed, Arena *arena); /* returns absent for an invalid value */
        const char *problem;
} PARSERS[DETAIL_MAX] = {
        [DETAIL_NAME] = { name_parse, PHRASE("enter a name of 100 characters or fewer") },
        [DETAIL_PHONE] = { phone_parse, PHRASE("enter one phone number, such as +44 20 7946 0958") },
        [DETAIL_EMAIL] = { email_normalise, PHRASE("enter one email address, such as name@example.com") },
};

const char *detail_parse(ContactDetail detail, Text typed, Arena *arena, Text *ret)
{
        *ret = PARSERS[detail].parse(typed, arena);
        return ret->data ? NULL : PARSERS[detail].problem;
}

static int new_address_warn_if_opted_out(const Txn *tx, const Subject *s, Act *act)
{
        AddressState state = ADDRESS_WORKING;
        const bool is_address = act->details[customer_channel_is_email(tx->config) ? DETAIL_EMAIL : DETAIL_PHONE].data;
        const int r = is_address && !act->is_repeated ? customer_address_state(tx, s, &state) : 0;
        if (address_is_opted_out(state))
                act->customer_warning = PHRASE("messages to the customer are still stopped; only unblock them if the "
                                               "previous address belonged to someone else");
        return r;
}

int resolve_correct(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        EventRow *events = NULL;
        bool is_given = false, is_changed = false;
        const int r = subject_answer(tx, s);
        const int count = r < 0 ? r : store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &events);
        if (count < 0)
                return count;
        for (ContactDetail d = 0; d < DETAIL_MAX; d++) {
                if (!act->details[d].data)
                        continue;
                const Text value = PARSERS[d].parse(text_trim(act->details[d]), tx->arena);
                const Text current = s->response ? response_text(s->response, detail_field(d)) : TEXT_NONE;
                const Correction *last = correction_latest(events, count, d);
                if (!value.data)
                        return act_reject(act, field_known(detail_field(d))->name, PARSERS[d].problem);
                event->correction.value[d] = value;
                event->correction.original[d] =
                        last && text_equal(last->value[d], current) ? last->original[d] : current;
                is_given = true;
                is_changed |= !text_equal(value, current);
                event->resets_attempts |= d != DETAIL_NAME && !detail_equal(d, value, current, tx->arena);
        }
        const Text phone = event->correction.value[DETAIL_PHONE];
        if (phone.data && !customer_channel_is_email(tx->config) &&
            !phone_normalise(phone, tx->config->customers.calling_code, tx->arena).data)
                act->warning = PHRASE("we cannot text this number; enter it with + and the country code");
        act->is_done = act->is_repeated = is_given && !is_changed;
        return is_given ? new_address_warn_if_opted_out(tx, s, act)
                        : act_refuse(tx->batch, act, "a correction needs a phone number, email address or name");
}

/* The reminder is an event of its own, because a message of the correction itself would show the former details. */
static int retry_remind(Txn *tx, Subject *s)
{
        AlertState alert;
        WallTime told_at;
        const int r = case_alert_state(tx, &s->c, &alert, &told_at);
        if (r < 0)
                return r;

        CaseEvent due = ladder_due(&s->scene, &s->c, alert, told_at, tx->arena);
        ladder_remind_of_retry(&s->scene, &s->c, tx->arena, &due);
        CaseOutcome outcome;
        return case_apply(tx, s, &due, &outcome);
}

/* Returns whether a colleague's correction ends the owner's wait for the next attempt. */
static bool correction_starts_retry(const Txn *tx, const Case *before, const CaseEvent *event)
{
        if (before->state != CASE_OPEN || before->mode != MODE_LIVE || text_equal(event->by, before->owner))
                return false;
        return wall_is_set(call_retry_starts_at(before)) && !follow_up_appointment(before->follow_ups, tx->now);
}

int correction_resume_call(Txn *tx, Subject *s, const Case *before, const CaseEvent *event, Act *act)
{
        if (!event->resets_attempts)
                return 0;
        act->has_reopened = text_is(s->c.outcome, outcome_text(OUTCOME_UNREACHABLE));
        if (!act->has_reopened && !correction_starts_retry(tx, before, event))
                return 0;

        s->response = NULL; /* Reload the response, so that the message has the new details. */
        const int r = subject_answer(tx, s);
        if (r < 0)
                return r;
        return act->has_reopened ? case_reopen(tx, s, event->by, tx->now) : retry_remind(tx, s);
}

bool correction_is_repeated(const Txn *tx, const Act *act, const CaseEvent *known)
{
        for (ContactDetail d = 0; d < DETAIL_MAX; d++)
                if (act->details[d].data &&
                    !text_equal(PARSERS[d].parse(text_trim(act->details[d]), tx->arena), known->correction.value[d]))
                        return false;
        return true;
}

int bounce_record(Txn *tx, Subject *s, CaseEvent *event)
{
        const ContactDetail d = text_is(event->channel, "email") ? DETAIL_EMAIL : DETAIL_PHONE;
        if (!text_is(event->result, "bounced") || (d == DETAIL_PHONE && !text_is(event->channel, "phone")))
                return 0;
        const int r = subject_answer(tx, s);
        if (r >= 0 && s->response)
                event->correction.original[d] = response_text(s->response, detail_field(d));
        return r;
}
