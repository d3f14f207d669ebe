/* verb_tbl.h - every verb: what people may ask and do, in one row each: id, how it is answered (see desk.c), by which
 * function or, of an act, as which event, how many operands it takes at least and at most, its usage, and what it does.
 *
 * The usage is not only read by people. Its first words are the verb. An option is known if it stands there; what
 * follows it says whether it takes a value, and of which words, the first of them being what is meant without it. */
#pragma once

/* Where a line of a usage goes on: below "  VERB " of the help. */
#define GO_ON "\n          "

#define VERB_ROWS(X)                                                                                                   \
        X(STATUS, task, desk_status, 0, 0, "status", "how it goes: Kafka, cases, messages, store")                     \
        X(CASES, look, desk_cases, 0, 0,                                                                               \
          "cases [--open|--overdue] [--owner ID] [--customer ID]" GO_ON                                                \
          "[--territory T] [--limit N] [--before NUMBER]",                                                             \
          "cases, the newest first")                                                                                   \
        X(CASE, look, desk_case, 1, 1, "case NUMBER [--limit N] [--skip N]",                                           \
          "one case with its events and deliveries")                                                                   \
        X(WHY, look, desk_why, 0, 1,                                                                                   \
          "why NUMBER [--limit N] [--skip N] | --response ID | --customer ID" GO_ON "[--since TIME]",                  \
          "what was read, which rules and routes were tried, which decided; or what became of an answer")              \
        X(WHEN, look, desk_when, 1, 1, "when NUMBER", "every step still to come, with its time and reason")            \
        X(EXPLAIN, look, desk_explain, 1, 1, "explain NUMBER",                                                         \
          "each span of the owner's working time that was counted")                                                    \
        X(STORY, look, desk_story, 1, 1, "story NUMBER [--for PERSON] [--html]",                                       \
          "one case to read aloud, beside one of its kind that was missed; --for: in their language and time")         \
        X(CONTACT, act, EVENT_CONTACT, 1, 1,                                                                           \
          "contact NUMBER --by PERSON [--channel phone|visit|email|chat]" GO_ON                                        \
          "[--result spoke|visited|customer-replied]" GO_ON "[--note TEXT] [--at TIME] [--minutes N] [--key KEY]",     \
          "the customer was reached: the ladder stops")                                                                \
        X(ATTEMPT, act, EVENT_ATTEMPT, 1, 1,                                                                           \
          "attempt NUMBER --by PERSON [--channel phone|visit|email|chat]" GO_ON                                        \
          "[--result no-answer|voicemail|bounced]" GO_ON "[--note TEXT] [--at TIME] [--minutes N] [--key KEY]",        \
          "somebody tried: the ladder pauses")                                                                         \
        X(PLAN, act, EVENT_PLAN, 1, 1, "plan NUMBER --at TIME --by PERSON [--note TEXT] [--key KEY]",                  \
          "when you mean to call: no reminders until then; afterwards you are asked whether you met")                  \
        X(APPOINTMENT, act, EVENT_APPOINTMENT, 1, 1,                                                                   \
          "appointment NUMBER --at TIME --by PERSON [--note TEXT] [--key KEY]",                                        \
          "when the customer expects you: the ladder waits until then, and asks whether you met")                      \
        X(COMMIT, act, EVENT_COMMIT, 1, 1, "commit NUMBER --what TEXT --due TIME --by PERSON [--key KEY]",             \
          "you have promised something to the customer: you are reminded of it until it is kept")                      \
        X(REFER, act, EVENT_REFER, 1, 1,                                                                               \
          "refer NUMBER --to PERSON --what TEXT --due TIME [--by PERSON]" GO_ON "[--key KEY]",                         \
          "a colleague or a department does something for the customer; the case stays with its owner")                \
        X(KEPT, act, EVENT_KEPT, 1, 1, "kept NUMBER [--event NUMBER] [--by PERSON] [--note TEXT] [--key KEY]",         \
          "what was promised is done; --event says which, if there are several")                                       \
        X(ESCALATE, act, EVENT_ESCALATE, 1, 1, "escalate NUMBER --note WHY [--by PERSON] [--key KEY]",                 \
          "ask the next above for help, now")                                                                          \
        X(NOTE, act, EVENT_NOTE, 1, 1, "note NUMBER --note TEXT [--by PERSON] [--key KEY]",                            \
          "what whoever has the case should know; nothing else changes")                                               \
        X(CLAIM, act, EVENT_CLAIM, 1, 1, "claim NUMBER --by PERSON [--note TEXT] [--key KEY]",                         \
          "a group's case is mine")                                                                                    \
        X(ASSIGN, act, EVENT_ASSIGN, 1, 1, "assign NUMBER --to PERSON [--by PERSON] [--note TEXT] [--key KEY]",        \
          "somebody else has it from now on")                                                                          \
        X(NOT_MINE, act, EVENT_ASSIGN, 1, 1, "not-mine NUMBER --by PERSON [--note TEXT] [--key KEY]",                  \
          "it goes to whom the next route names, or to the catch-all")                                                 \
        X(CLOSE, act, EVENT_CLOSE, 1, 1,                                                                               \
          "close NUMBER --outcome OUTCOME [--by PERSON] [--cause CAUSE]" GO_ON                                         \
          "[--note TEXT] [--amount N] [--reference TEXT] [--credit TEXT]" GO_ON "[--may-quote] [--key KEY]",           \
          "done, with its outcome: recovered, partly, lost (these need a contact), declined, wrong-person, "           \
          "already-handled, duplicate, not-a-complaint, unreachable")                                                  \
        X(UNDO, act, EVENT_UNDO, 1, 1, "undo NUMBER [--by PERSON] [--event NUMBER] [--note TEXT] [--key KEY]",         \
          "take back what you did last with a case, for ten minutes; later without --by, as an administrator")         \
        X(REOPEN, act, EVENT_REOPEN, 1, 1, "reopen NUMBER --note WHY [--by PERSON] [--key KEY]",                       \
          "a contacted or closed case goes on")                                                                        \
        X(SILENCE_EXTEND, work, desk_silence, 1, 1, "silence extend NUMBER --until TIME --by PERSON",                  \
          "a silence lasts longer")                                                                                    \
        X(SILENCE_END, work, desk_silence, 1, 1, "silence end NUMBER --by PERSON",                                     \
          "it ends now: what it has held back goes on")                                                                \
        X(SILENCE, work, desk_silence, 0, 0,                                                                           \
          "silence --until TIME --reason WHY --by PERSON [--rule NAME]" GO_ON                                          \
          "[--source NAME] [--territory T] [--customer ID] [--unit NAME]",                                             \
          "alerts, reminders and escalations of these cases wait until then")                                          \
        X(SILENCES, look, desk_silences, 0, 0, "silences [--all]", "those in force; --all: also those that are over")  \
        X(REPORT, look, desk_report, 0, 0,                                                                             \
          "report [--period 30-days|week|month|last-month|year|last-year|all]" GO_ON                                   \
          "[--from DAY] [--until DAY] [--for PERSON] [--html|--csv]" GO_ON "[--by GROUPING] [--only GROUPING=NAME]",   \
          "reached in time, waits, recovery, second score, revenue and causes; by rep, unit, department, territory, "  \
          "rule, source, cause, week, month or year; --for: as that leader sees it")                                   \
        X(DIGEST_SEND, work, desk_digest_send, 1, 1, "digest send PERSON [--of week|month|first] [--until DAY]",       \
          "mail them a digest now, beside those of the calendar")                                                      \
        X(DIGEST, look, desk_digest, 1, 1, "digest PERSON [--of week|month|first] [--until DAY] [--html]",             \
          "their digest of the last whole week or month, or of the one that ends with that day; nothing is sent")      \
        X(SIGNALS, look, desk_signals, 0, 0, "signals", "what has fallen silent or has shifted, and by which rule")    \
        X(CHART, look, desk_chart, 0, 1, "chart UNIT | --unit UNIT [--limit N] [--for PERSON] [--html|--csv]",         \
          "its control charts: unhappy answers, each cause, waits")                                                    \
        X(BASELINE, look, desk_baseline, 0, 0, "baseline [--from DAY] [--until DAY] [--for PERSON] [--html|--csv]",    \
          "how things were before the first unit went live, and what a pilot could show")                              \
        X(PILOT, look, desk_pilot, 0, 0, "pilot [--from DAY] [--until DAY] [--for PERSON] [--html|--csv]",             \
          "live units against control units, and what the difference is worth")                                        \
        X(AWAY, task, desk_away, 0, 1, "away [PERSON] [--until DAY] [--from DAY] [--delegate PERSON] [--back]",        \
          "who is away, and who stands in; --until, the last day, tells of an absence; --back ends it")                \
        X(EXPORT, task, desk_export, 0, 0, "export --customer ID", "all that is stored about a customer")              \
        X(FORGET, task, desk_forget, 0, 0, "forget --customer ID [--plan]",                                            \
          "erase it for good, and say what lies elsewhere; --plan only shows what would be erased")                    \
        X(DELIVERIES, look, desk_deliveries, 0, 0,                                                                     \
          "deliveries [--failed] [--case NUMBER] [--list NUMBER] [--limit N]", "messages and what became of them")     \
        X(RETRY, work, desk_retry, 1, 1, "retry DELIVERY", "try a failed message again now")                           \
        X(DEAD_LETTERS, task, desk_dead_letters, 0, 0, "dead-letters [--limit N | --leave NUMBER]",                    \
          "records that were set aside, with the reason; one that shall stay as it is")                                \
        X(REPLAY, task, desk_replay, 0, 1,                                                                             \
          "replay NUMBER | --reason TEXT | --all | --source NAME | --topic TOPIC" GO_ON                                \
          "[--since TIME] [--partition NUMBER [--from OFFSET] [--to OFFSET]]",                                         \
          "judge again, after the cause was mended: dead letters, or what is in Kafka")                                \
        X(PARTITION, task, desk_partition, 2, 2, "partition TOPIC NUMBER --from beginning|end|OFFSET",                 \
          "go on reading a partition there; what is read twice is known by its id")                                    \
        X(CLUSTER_ACCEPT, task, desk_cluster_accept, 0, 0, "cluster accept",                                           \
          "read the Kafka cluster that has taken the other one's place")                                               \
        X(MAP_TEST, task, desk_map_test, 1, 2, "map test [-c DIR] SOURCE FILE",                                        \
          "what would become of the messages in a file (-: standard input), field by field if it is one; -c: by the "  \
          "configuration in DIR, without the daemon")                                                                  \
        X(NOTIFY_TEST, task, desk_notify_test, 2, 2, "notify test CHANNEL PERSON", "send a message marked [TEST] now") \
        X(DRILL, work, desk_drill, 0, 0, "drill",                                                                      \
          "send an unhappy answer marked [DRILL] the whole way, from Kafka to its owner")                              \
        X(DRILLS, look, desk_drills, 0, 0, "drills", "how far the last ones have come")                                \
        X(MAIL, task, desk_take_mail, 0, 0, "mail",                                                                    \
          "a mail on standard input: what a mail server hands over, see inbox")                                        \
        X(CLOCK_TRUST, work, desk_clock_trust, 0, 0, "clock trust",                                                    \
          "the machine's clock is right: what is held for it goes on")                                                 \
        X(TEST, task, desk_test, 0, 0, "test [-c DIR]",                                                                \
          "play the stories in stories.d by the files as they are now; -c: those in DIR, without the daemon")          \
        X(RELOAD, task, desk_reload, 0, 0, "reload [--plan|--yes]",                                                    \
          "check the configuration and use it, or refuse it and say why; --plan only shows what it would change, "     \
          "--yes "                                                                                                     \
          "says that it is meant")                                                                                     \
        X(BACKUP, task, desk_backup, 1, 1, "backup FILE", "copy the store while it is in use, and check the copy")
