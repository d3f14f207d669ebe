/* work_rules.c - the table of the kinds of work. It calls nothing, so that case_step() can read it too. */
#include "case/work.h"

static const WorkRules RULES[WORK_KIND_MAX] = {
        /* An absent owner's open case is transferred, so the call needs no substitute. */
        [WORK_CALL] = {
                .name = "call",
                .is_owners = true,
                .has_due_time = true,
                .can_be_overdue = true,
                .can_be_silenced = true,
                .announcement = MESSAGE_ALERT,
                .overdue = MESSAGE_WINDOW_MISSED,
        },
        [WORK_REVIEW] = {
                .name = "review",
                .is_owners = true,
                .can_be_silenced = true,
                .announcement = MESSAGE_SHIFT,
        },
        [WORK_PLANNED_CALL] = {
                .name = "call",
                .if_transferred = TRANSFER_RULE_END,
                .if_away = ABSENCE_RULE_COVER_IF_WITHIN,
                .is_shown_to_owner = true,
                .has_due_time = true,
                .announcement = MESSAGE_APPOINTMENT,
                .reminder = MESSAGE_DID_YOU_MEET,
        },
        [WORK_APPOINTMENT] = {
                .name = "appointment",
                .if_transferred = TRANSFER_RULE_MOVE,
                .if_away = ABSENCE_RULE_COVER_IF_WITHIN,
                .is_shown_to_owner = true,
                .has_due_time = true,
                .announcement = MESSAGE_APPOINTMENT,
                .reminder = MESSAGE_DID_YOU_MEET,
        },
        /* No silence holds a commitment, because the customer was promised its date. */
        [WORK_COMMITMENT] = {
                .name = "commitment",
                .if_transferred = TRANSFER_RULE_MOVE,
                .if_away = ABSENCE_RULE_COVER,
                .is_shown_to_owner = true,
                .has_due_time = true,
                .can_be_overdue = true,
                .announcement = MESSAGE_COMMITMENT,
                .reminder = MESSAGE_COMMITMENT,
                .overdue = MESSAGE_COMMITMENT_DUE,
                .repeat_days = 1,
        },
        [WORK_HELP] = {
                .name = "help",
                .if_left = DEPARTURE_RULE_MANAGER,
                .if_away = ABSENCE_RULE_COVER,
                .is_covered_on_day_off = true,
                .excludes_owner = true,
                .announcement = MESSAGE_HELP_NEEDED,
        },
        [WORK_REPLY] = {
                .name = "reply",
                .if_transferred = TRANSFER_RULE_FOLLOW,
                .if_away = ABSENCE_RULE_COVER,
                .has_due_time = true,
                .can_be_overdue = true,
                .can_be_silenced = true,
                .announcement = MESSAGE_UNANSWERED,
                .reminder = MESSAGE_UNANSWERED,
                .overdue = MESSAGE_UNANSWERED,
                .repeat_days = 1,
        },
        [WORK_RESOLUTION] = {
                .name = "outcome",
                .is_owners = true,
                .if_away = ABSENCE_RULE_COVER_IF_DUE,
                .has_due_time = true,
                .can_be_overdue = true,
                .can_be_silenced = true,
                .announcement = MESSAGE_RESOLUTION_DUE,
                .reminder = MESSAGE_RESOLUTION_DUE,
                .overdue = MESSAGE_UNRESOLVED,
                .repeat_days = 2,
        },
        [WORK_RESULT] = {
                .name = "outcome",
                .is_owners = true,
                .can_be_silenced = true,
                .announcement = MESSAGE_HOW_IT_ENDED,
                .reminder = MESSAGE_HOW_IT_ENDED,
        },
        [WORK_QUESTIONED_RESULT] = {
                .name = "outcome",
                .if_away = ABSENCE_RULE_COVER,
                .can_be_silenced = true,
                .announcement = MESSAGE_HOW_IT_ENDED,
                .reminder = MESSAGE_HOW_IT_ENDED,
        },
};

const WorkRules *work_rules(WorkKind kind)
{
        must(kind < WORK_KIND_MAX);
        return &RULES[kind];
}

WorkKind follow_up_kind(const FollowUp *f)
{
        static const WorkKind KINDS[FOLLOW_UP_KIND_MAX] = {
                [FOLLOW_UP_CALL] = WORK_PLANNED_CALL,
                [FOLLOW_UP_OUTCOME] = WORK_RESULT,
                [FOLLOW_UP_COMMITMENT] = WORK_COMMITMENT,
                [FOLLOW_UP_RESOLUTION] = WORK_RESOLUTION,
                [FOLLOW_UP_HELP] = WORK_HELP,
                [FOLLOW_UP_REPLY] = WORK_REPLY,
        };
        return f->is_appointment ? WORK_APPOINTMENT : KINDS[f->kind];
}

const WorkRules *follow_up_rules(const FollowUp *f)
{
        return &RULES[follow_up_kind(f)];
}
