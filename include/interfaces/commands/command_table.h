/* command_table.h - every command, in one row each. Parsers, access checks, usage, completion, the man page, OpenAPI and
 * the reference tables are derived from it.
 *
 *     X(ID, name, help group, interfaces, Operation, where the handler runs, handler, its argument struct,
 *       ARG(ParameterType, member, placeholder in the usage, properties...) ...,
 *       description, further members of Command...)
 *
 * The struct and the handler's prototype are generated (command.h). An option is named after its member. The
 * description's first sentence is the line in --help, at most 62 characters. Properties of a parameter:
 *
 *     OPERAND     is given by position
 *     REQUIRED    command_run() rejects a request without it
 *     EXPECTED    the usage shows it as required, but the handler decides
 *     OR          is an alternative to the parameter before it
 *     CLI_ONLY, NO_PAGE, or any member of Parameter; every option needs an .about for `help COMMAND`
 *
 * A command with parameters needs an .example: the words after its name.
 * A .view names a template in daemon/interfaces/commands/views.h; without one, closedloopctl prints JSON. */
#pragma once

#define ARG_CASE ARG(CASE, number, "NUMBER", OPERAND, REQUIRED)
#define ARG_BY ARG(ACTOR, by, "PERSON", .about = "the person who did it; default: the token's owner or the " \
                                                 "administrator")
#define ARG_BY_REQUIRED ARG(ACTOR, by, "PERSON", REQUIRED, .missing = "is required: name the person who did it", .about = "who did it")
#define ARG_NOTE ARG(TEXT, note, "TEXT", .about = "a note for the case's history")
#define ARG_REASON ARG(TEXT, note, "WHY", REQUIRED, .missing = "is required: give the reason", .about = "the reason")
#define ARG_KEY ARG(TEXT, key, "KEY", .about = "idempotency key: repeating an action with the same key has no effect")
#define ARG_EVENT ARG(NUMBER, event, "NUMBER", .about = "the event's number in the case's history")
#define ARG_LIMIT ARG(LIMIT, limit, "N", .about = "the maximum number of rows")
#define ARG_SKIP ARG(NUMBER, skip, "N", .about = "the number of rows to skip")
#define ARG_FOR ARG(VIEWER, viewer, "PERSON", NO_PAGE, .name = "for", .about = "show only what this person may see")
#define ARG_CONFIG(...) ARG(CONFIG, config, __VA_ARGS__, .name = "c", .about = "the configuration's directory or main file")
#define ARG_HTML ARG(HTML, html, NULL, NO_PAGE, .about = "print a self-contained HTML page")
#define INIT_CHANNEL_DEFAULT "email"
#define INIT_CHANNEL_TYPES "email, slack, teams, google-chat, mattermost, discord or webhook"
#define ARG_INPUT ARG(TEXT, sheet, "NAME", .about = "the sheet of an .xlsx workbook, by name or number") \
        ARG(TEXT, encoding, "NAME", .about = "the encoding of files that are not UTF-8, such as windows-1252")
#define ARG_FORMATS ARG_HTML ARG(CSV, csv, NULL, OR, NO_PAGE, .about = "print the main table as CSV")
#define ARG_DAYS ARG(DAY, from, "DAY", .about = "first day") ARG(DAY, until, "DAY", .about = "last day")
#define OUTCOME_NAMES "recovered|partly|lost|declined|wrong-person|already-handled|duplicate|not-a-complaint|unreachable"
#define DATE_ORDER_NAMES "day-first|month-first"
#define WEBHOOK_SIGNATURES "typeform|tally|standard|token"
#define PERIOD_NAMES "30-days|week|month|last-month|quarter|last-quarter|year|last-year|all"
#define ARG_PERIOD ARG(CHOICE, period, "PERIOD", .choices = PERIOD_NAMES, .about = "default: 30-days") ARG_DAYS
#define ARG_GROUPING \
        ARG(TEXT, by, "GROUPING", .about = "add a row for each unit, week or other group") \
        ARG(TEXT, only, "GROUPING=NAME", .about = "one group, such as unit=South")
#define ARG_DIGEST \
        ARG(PERSON, person, "PERSON", OPERAND, REQUIRED) \
        ARG(CHOICE, of, .choices = "week|month|first", .about = "the weekly, monthly or introductory digest") \
        ARG(DAY, until, "DAY", .about = "the last day that the digest covers")
#define ARG_IMPROVEMENT ARG(NUMBER, number, "NUMBER", OPERAND, REQUIRED)
#define ARG_IMPROVEMENT_DETAILS \
        ARG(UNIT, unit, "NAME", .about = "match only this unit's cases") \
        ARG(TEXT, department, "NAME", .about = "the department that does the work and gets the credit") \
        ARG(TEXT, notes, "TEXT", .about = "free text")
#define ARG_CUSTOMER \
        ARG(TEXT, customer, "WHO", EXPECTED, .about = "a customer ID or email address; a name or phone number lists " \
                                                      "the matching IDs") \
        ARG(NUMBER, number, "NUMBER", OR, EXPECTED, .name = "case", .about = "the customer of this case, even one without an ID") \
        ARG(FLAG, exact, .about = "treat WHO as a customer ID, even if it matches something " \
                                                         "else")
#define ARG_PLANNED \
        ARG(TEXT, at, "TIME", REQUIRED, .missing = "is required: give the time", .about = "a time in the person's time zone, or a duration such as 90m") ARG_BY ARG_NOTE
#define ARG_CALL(results) \
        ARG_BY_REQUIRED ARG(CHOICE, channel, .choices = "phone|visit|email|chat", .about = "default: phone") \
        ARG(CHOICE, result, .choices = results, .about = "default: spoke for a contact, no-answer for an attempt") \
        ARG_NOTE ARG(TEXT, at, "TIME", .about = "2026-11-20T15:10:00+01:00, or \"Fri 15:10\" in the person's time zone") \
        ARG(NUMBER, minutes, "N", .max = 24 * 60, .about = "the time spent, in minutes")

/* Actions on a case share command_action() and ActionArgs. Each also takes the case's number and an idempotency key.
 *     X(ID, name, help group, interfaces, EventKind, parameters, description, .example) */
#define ACTION_ROWS(X) \
        X(CONTACT, "contact", WORK, ANY, EVENT_CONTACT, ARG_CALL("spoke|visited|customer-replied"), \
          "record that the customer was reached; stops escalation", .example = "12 --by ana --note \"Refund agreed\"") \
        X(ATTEMPT, "attempt", WORK, ANY, EVENT_ATTEMPT, ARG_CALL("no-answer|voicemail|bounced"), \
          "record an unsuccessful attempt; pauses escalation", .example = "12 --by ana --result voicemail") \
        X(PLAN, "plan", WORK, ANY & ~REPLY, EVENT_PLAN, ARG_PLANNED, \
          "plan a call. Reminders pause until then, and the caller is asked for the result afterwards", \
          .example = "12 --by ana --at \"Fri 15:00\"") \
        X(APPOINTMENT, "appointment", WORK, ANY & ~REPLY, EVENT_APPOINTMENT, ARG_PLANNED, \
          "record an appointment with the customer. Escalation pauses until then, and the caller is asked for the " \
          "result afterwards", \
          .example = "12 --by ana --at \"Mon 10:00\"") \
        X(CANCEL, "cancel", WORK, ANY & ~REPLY, EVENT_CANCEL, ARG_BY ARG_NOTE, \
          "cancel the appointment. A customer who was sent a confirmation is notified", .example = "12 --by ana") \
        X(MESSAGE, "message", WORK, ANY & ~REPLY, EVENT_MESSAGE, \
          ARG(TEXT, text, "TEXT", REQUIRED, .missing = "is required: give the message to send", .about = "the message to the customer") ARG_BY, \
          "send a message to the customer. This marks their messages as answered. If they have not been reached " \
          "yet, it also counts as an attempt", \
          .example = "12 --by ana --text \"The part comes on Friday.\"") \
        X(DISMISS, "dismiss", WORK, ANY, EVENT_DISMISS, ARG_BY ARG_NOTE, \
          "mark the customer's messages as needing no reply", .example = "12 --by ana") \
        X(MARK, "mark", WORK, ANY, EVENT_CONFIRM, \
          ARG(CHOICE, as, .choices = "yes|no|stop", REQUIRED, .missing = "is required: yes, no or stop", \
              .about = "yes (resolved), no (not resolved; reopens the case) or stop (send no more messages)") ARG_BY, \
          "record the customer's answer as yes, no or stop. Use it for a written reply, or if they say by phone that the problem is not resolved", .example = "12 --by ana --as no") \
        X(UNSUBSCRIBE, "unsubscribe", WORK, ANY & ~REPLY, EVENT_UNSUBSCRIBE, ARG_BY ARG_NOTE, \
          "stop all messages to the customer's address. This also applies to later cases", \
          .example = "12 --by ana --note \"Asked by phone\"") \
        X(UNBLOCK, "unblock", WORK, ANY & ~REPLY, EVENT_UNBLOCK, ARG_BY ARG_NOTE, \
          "allow messages to a bounced or stopped address again. A customer who unsubscribed must resubscribe " \
          "themselves", \
          .example = "12 --by ana") \
        X(COMMIT, "commit", WORK, ANY & ~REPLY, EVENT_COMMIT, ARG(TEXT, what, "TEXT", EXPECTED, .about = "what was promised") \
          ARG(TEXT, due, "TIME", REQUIRED, .missing = "is required: give the due time", \
              .about = "when it is due, such as \"Fri 15:00\" or 2d") ARG_BY, \
          "record a commitment to the customer. Reminders are sent until it is kept", \
          .example = "12 --by ana --what Refund --due \"Fri 15:00\"") \
        X(REFER, "refer", WORK, ANY & ~REPLY, EVENT_REFER, \
          ARG(PERSON, to, "PERSON", REQUIRED, .missing = "is required: name a person or group", .about = "a person or a group") \
          ARG(TEXT, what, "TEXT", EXPECTED, .about = "the task") \
          ARG(TEXT, due, "TIME", EXPECTED, .about = "when it is due, such as \"Fri 15:00\" or 2d") ARG_BY, \
          "refer a task to a colleague or department. The case stays with its owner", \
          .example = "12 --by ana --to ben --what Refund --due \"Fri 15:00\"") \
        X(KEPT, "kept", WORK, ANY, EVENT_KEPT, ARG_EVENT ARG_BY ARG_NOTE, \
          "mark a commitment as done. --event selects one of several", .example = "12 --by ana") \
        X(RESCHEDULE, "reschedule", WORK, ANY & ~REPLY, EVENT_RESCHEDULE, \
          ARG(TEXT, due, "TIME", REQUIRED, .missing = "is required: give the new due time", .about = "the new due time") ARG_REASON \
          ARG_EVENT ARG_BY, \
          "move a commitment to another time. --event selects one of several", \
          .example = "12 --by ana --due \"Mon 12:00\" --note \"Out of stock\"") \
        X(DECLINE, "decline", WORK, ANY & ~REPLY, EVENT_DECLINE, ARG_REASON ARG_EVENT ARG_BY, \
          "decline a commitment that will not be kept. The case's owner is notified", \
          .example = "12 --by ben --note \"Out of warranty\"") \
        X(CORRECT, "correct", WORK, ANY & ~REPLY, EVENT_CORRECT, \
          ARG(TEXT, phone, "NUMBER", .about = "the correct phone number") \
          ARG(TEXT, email, "ADDRESS", .about = "the correct email address") \
          ARG(TEXT, name, "NAME", .about = "the correct name") ARG_BY ARG_NOTE, \
          "correct the customer's phone number, email address or name", .example = "12 --by ana --phone \"+49 30 901820\"") \
        X(ESCALATE, "escalate", WORK, ANY & ~REPLY, EVENT_ESCALATE, \
          ARG(TEXT, note, "WHY", REQUIRED, .missing = "is required: say what the manager can help with", \
              .about = "what the manager can help with") ARG_BY, \
          "ask the owner's manager for help now, or the next manager up", .example = "12 --by ana --note \"Needs a refund\"") \
        X(NOTE, "note", WORK, ANY, EVENT_NOTE, \
          ARG(TEXT, note, "TEXT", REQUIRED, .missing = "is required: give the text of the note", .about = "the text") ARG_BY, \
          "add a note to a case", .example = "12 --by ana --note \"Prefers mornings\"") \
        X(CLAIM, "claim", TEAM, ANY, EVENT_CLAIM, ARG_BY_REQUIRED ARG_NOTE, "take a case that belongs to your group", \
          .example = "12 --by ana") \
        X(ASSIGN, "assign", TEAM, ANY, EVENT_ASSIGN, \
          ARG(PERSON, from_owner, "ID", OR, EXPECTED, CLI_ONLY, .about = "reassign all open cases and commitments of this person or group") \
          ARG(TEXT, territory, "T", CLI_ONLY, .about = "reassign the open cases of this territory or row of territories.csv") \
          ARG(FLAG, plan, NULL, CLI_ONLY, .about = "dry run: only list the cases") \
          ARG(PERSON, to, "PERSON", EXPECTED, .about = "the new owner: a person or a group") ARG_BY ARG_NOTE, \
          "reassign a case. --from-owner and --territory select all matching open cases; --plan is a dry run", \
          .example = "--from-owner ana --territory North --to ben") \
        X(NOT_MINE, "not-mine", TEAM, ANY, EVENT_ASSIGN, ARG_BY ARG_NOTE, \
          "pass a case to the next matching route or the catch-all", .example = "12 --by ana") \
        X(CLOSE, "close", WORK, ANY, EVENT_CLOSE, \
          ARG(CHOICE, outcome, "OUTCOME", REQUIRED, .choices = OUTCOME_NAMES, .about = "how the case ended") ARG_BY \
          ARG(TEXT, cause, "CAUSE", .about = "the root cause, one of outcomes.causes") ARG_NOTE \
          ARG(AMOUNT, amount, "N", .about = "yearly revenue kept or lost, if it is not the account's whole value " \
                                            "(this is not a refund)") \
          ARG(TEXT, reference, "TEXT", .about = "an order or ticket number") \
          ARG(TEXT, credit, "TEXT", .about = "the department that helped") \
          ARG(FLAG, may_quote, .about = "the customer agrees to be quoted by name"), \
          "close a case with an outcome. Outcomes: recovered and partly (both require a contact), lost, declined, " \
          "wrong-person, already-handled, duplicate, not-a-complaint, unreachable", \
          .example = "12 --by ana --outcome recovered --cause billing") \
        X(AMEND, "amend", WORK, ANY, EVENT_AMEND, \
          ARG(CHOICE, outcome, "OUTCOME", .choices = OUTCOME_NAMES, .about = "the new outcome; default: unchanged") \
          ARG(TEXT, cause, "CAUSE", .about = "the root cause; an empty value removes it") \
          ARG(AMOUNT, amount, "N", .about = "the yearly revenue kept or lost; default: unchanged, or none if the outcome changes") ARG_BY ARG_NOTE, \
          "correct the outcome, cause or amount of a closed case", \
          .example = "12 --by ana --cause delivery") \
        X(UNDO, "undo", WORK, ANY, EVENT_UNDO, ARG_BY ARG_EVENT ARG_NOTE, \
          "undo your last action on a case. After ten minutes, only an administrator can undo it, by omitting --by", \
          .example = "12 --by ana") \
        X(REOPEN, "reopen", WORK, ANY & ~REPLY, EVENT_REOPEN, ARG_REASON ARG_BY, \
          "reopen a contacted or closed case", .example = "12 --by ana --note \"Still broken\"")

#define COMMAND_ROWS(X) \
        X(STATUS, "status", OPERATIONS, CLI, ADMINISTER, TASK, command_status, StatusArgs, \
          ARG(FLAG, check, .about = "exit with 69 unless healthy, for monitoring probes"), \
          "show the health of Kafka, the database and the channels. --check exits with 69 unless healthy", .view = STATUS, \
          .reports_failures = true, .example = "--check") \
        X(OPEN, "open", WORK, CLI | API | WEB, OPEN_CASE, TASK, command_open, OpenArgs, \
          ARG(ACTOR, by, "PERSON", REQUIRED, .missing = "is required: name the person entering the complaint", .about = "the person entering the complaint") \
          ARG(TEXT, name, "NAME", REQUIRED, .missing = "is required: give the customer's name", .about = "the customer's name") \
          ARG(TEXT, comment, "TEXT", REQUIRED, .missing = "is required: describe the complaint", .about = "the complaint") \
          ARG(TEXT, phone, "NUMBER", .about = "the customer's phone number") \
          ARG(TEXT, email, "ADDRESS", .about = "the customer's email address") \
          ARG(TEXT, customer, "ID", .about = "the customer ID used in the responses; default: looked up by email " \
                                             "address, or by phone number and name") \
          ARG(TEXT, account, "NAME", .about = "the customer's account") \
          ARG(TEXT, territory, "NAME", .about = "the territory, used for routing") \
          ARG(CHOICE, severity, "LEVEL", .choices = "low|normal|high|critical", \
              .about = "default: normal, or higher if a matching rule says so") \
          ARG(PERSON, owner, "PERSON", .about = "a person or group; default: chosen by the routes") \
          ARG(TEXT, key, "KEY", .about = "idempotency key: repeating the same key opens only one case"), \
          "open a case for a complaint made by phone or in person. If the customer already has a case, the complaint is added to it, which may reopen it", \
          .view = OPENED, .route = { "cases", "openCase", "Opened", .is_post = true }, \
          .example = "--by ana --name \"Marta Reis\" --phone \"+44 20 7946 0958\" --comment \"Charged twice\"") \
        X(REVIEW_OPEN, "review open", WORK, CLI | WEB, OPEN_CASE, TASK, command_review_open, ReviewOpenArgs, \
          ARG(NUMBER, number, "NUMBER", OPERAND, REQUIRED) ARG_BY, \
          "open a case for a response on a review list. Its deadline starts now", .view = OPENED, .example = "7 --by ana") \
        X(REVIEWS, "reviews", FIND, CLI, ADMINISTER, READ, command_reviews, ReviewsArgs, ARG_LIMIT, \
          "list the responses on review lists, newest first", .view = REVIEWS, .example = "--limit 200") \
        X(CASES, "cases", FIND, CLI | API, READ_CASES, READ, command_cases, CasesArgs, \
          ARG(TEXT, search, "TEXT", .about = "words in the name, account, phone, email or comment, or a case number") \
          ARG(FLAG, open, .about = "only cases that are not closed") \
          ARG(FLAG, overdue, NULL, OR, .about = "only cases that are past their deadline without a contact") \
          ARG(PERSON, owner, "ID", .about = "only cases owned by this person or group") \
          ARG(TEXT, customer, "ID", .about = "only this customer's cases") \
          ARG(TEXT, account, "NAME", .about = "only this account's cases") \
          ARG(TEXT, state, .choices = "open|waiting|overdue|contacted|unresolved|closed", \
              .about = "open: not closed; waiting: not contacted; overdue: waiting past the deadline; unresolved: contacted, " \
                       "and past the resolution deadline") \
          ARG(UNIT, unit, "NAME", .about = "only cases in this unit") \
          ARG(TEXT, territory, "T", .about = "only cases in this territory: a row of territories.csv, one of its items, or a full postcode") \
          ARG(TEXT, department, "NAME", .about = "only cases about this department") \
          ARG(TEXT, severity, "LEVEL", .choices = "low|normal|high|critical", .about = "only cases with this severity") \
          ARG(TEXT, source, "NAME", .about = "only cases from this source, such as staff-entry; !NAME excludes a " \
                                             "source") \
          ARG(TEXT, topic, "NAME", .about = "only cases whose comment has this topic") \
          ARG(TEXT, period, "PERIOD", .choices = PERIOD_NAMES, .about = "only responses from this period") \
          ARG(TEXT, from, "DAY", .about = "first day of submission") ARG(TEXT, until, "DAY", .about = "last day of submission") \
          ARG(TEXT, sort, .choices = "newest|urgent|value", .about = "the sort order; default: newest") ARG_LIMIT \
          ARG(NUMBER, before, "NUMBER", .api_name = "cursor", .about = "only cases with a lower number; in the API, " \
                                                                       "see the Link header") ARG_SKIP \
          ARG(VIEWER, viewer, "PERSON", CLI_ONLY, .name = "for", .about = "use this person's access and language") \
          ARG(CSV, csv, NULL, CLI_ONLY, .about = "export all matches for a spreadsheet"), \
          "list and search cases. --csv exports all matches; --for uses that person's access and language", .view = CASES, .is_filtered = true, \
          .route = { "cases", "listCases", "Case", .is_list = true }, .example = "--overdue --owner ana") \
        X(QUEUE, "queue", FIND, CLI | API, READ_CASES, READ, command_queue, QueueArgs, \
          ARG(PERSON, person, "PERSON", OPERAND, EXPECTED, .api_name = "person", .about = "default: the token's owner") \
          ARG_LIMIT ARG_SKIP, \
          "show a person's work queue, most urgent first", .view = QUEUE, .is_filtered = true, \
          .route = { "queue", "getQueue", "Queue" }, .example = "ana") \
        X(ACCOUNTS, "accounts", FIND, CLI | API, READ_CASES, READ, command_accounts, AccountsArgs, \
          ARG(TEXT, search, "TEXT", .about = "words in the account's name; letter case and accents are ignored") \
          ARG_LIMIT ARG_SKIP ARG_FOR, \
          "list accounts by value at risk", .view = ACCOUNTS, .is_filtered = true, \
          .route = { "accounts", "listAccounts", "Account", .is_list = true }, .example = "--limit 10") \
        X(ACCOUNT, "account", FIND, CLI | API, READ_CASES, READ, command_account, AccountArgs, \
          ARG(TEXT, name, "NAME", OPERAND, REQUIRED, .api_name = "name", .about = "the account's name; letter case and spacing are ignored") ARG_LIMIT ARG_FOR, \
          "show an account's people, cases and commitments", .view = ACCOUNT, .is_filtered = true, \
          .route = { "account", "getAccount", "Account" }, .example = "\"Acme Ltd\"") \
        X(CASE, "case", FIND, CLI | API, READ_CASES, READ, command_case, CaseArgs, ARG_CASE ARG_LIMIT ARG_SKIP, \
          "show a case with its events and notifications", .view = CASE, \
          .route = { "cases/{number}", "getCase", "CaseHistory" }, .example = "12") \
        X(WHY, "why", FIND, CLI, READ_CASES, READ, command_why, WhyArgs, \
          ARG(TEXT, who, "WHO", OPERAND, EXPECTED, .about = "a case number, name, email address, phone number, customer ID or response ID") \
          ARG_LIMIT ARG_SKIP ARG(TEXT, response, "ID", OR, EXPECTED, .about = "only the survey response with this ID") \
          ARG(TEXT, customer, "ID", OR, EXPECTED, .about = "a customer, even if the ID looks like a case number") \
          ARG(SINCE, since, "TIME", .about = "how far back to search Kafka: a time, or a " \
                                                                   "duration such as 2d; default: 7d"), \
          "explain why a customer has not been called. WHO is a case number, name, email address, phone number or ID. " \
          "A case is shown with every rule and route that was tried", .view = WHY, .example = "\"Marta Reis\" --since 30d") \
        X(WHEN, "when", FIND, CLI, READ_CASES, READ, command_when, WhenArgs, ARG_CASE, \
          "show a case's upcoming reminders and escalations", .view = WHEN, .example = "12") \
        X(EXPLAIN, "explain", FIND, CLI, READ_CASES, READ, command_explain, ExplainArgs, ARG_CASE, \
          "show how a case's working time was counted", .view = EXPLAIN, .example = "12") \
        X(STORY, "story", REPORTS, CLI, READ_CASES, READ, command_story, StoryArgs, ARG_CASE ARG_FOR ARG_HTML, \
          "print a one-page case story for a presentation. A similar case that was missed is shown beside it", .view = STORY, .html = PAGE_STORY_HTML, .example = "12 --html") \
        X(SILENCE_EXTEND, "silence extend", TEAM, CLI, ADMINISTER, WRITE, command_silence_extend, SilenceExtendArgs, \
          ARG(NUMBER, number, "NUMBER", OPERAND, REQUIRED) \
          ARG(TEXT, until, "TIME", EXPECTED, .about = "the new end: a time, or a duration from now") \
          ARG(PERSON, by, "PERSON", EXPECTED, .about = "the person responsible for the silence"), \
          "extend a silence", .view = SILENCES, .example = "3 --until 2d --by joe") \
        X(SILENCE_END, "silence end", TEAM, CLI, ADMINISTER, WRITE, command_silence_end, SilenceEndArgs, \
          ARG(NUMBER, number, "NUMBER", OPERAND, REQUIRED) ARG(PERSON, by, "PERSON", EXPECTED, .about = "the person ending the silence"), \
          "end a silence and release its held notifications", .view = SILENCES, .example = "3 --by joe") \
        X(SILENCE, "silence", TEAM, CLI, ADMINISTER, WRITE, command_silence, SilenceArgs, \
          ARG(TEXT, until, "TIME", EXPECTED, .about = "the end: a time such as \"Fri 15:00\", a day, or a duration " \
                                                      "such as 2d") \
          ARG(TEXT, reason, "WHY", EXPECTED, .about = "why the notifications are held") \
          ARG(PERSON, by, "PERSON", EXPECTED, .about = "the person responsible, who is reminded before the silence " \
                                                       "ends") \
          ARG(TEXT, rule, "NAME", .about = "only cases opened by this rule") \
          ARG(TEXT, source, "NAME", .about = "only cases from this source") \
          ARG(TEXT, territory, "T", .about = "only this territory; a trailing * is a wildcard") \
          ARG(TEXT, customer, "ID", .about = "only this customer") \
          ARG(UNIT, unit, "NAME", .about = "only cases whose owner is in this unit"), \
          "hold the notifications of matching cases", .view = SILENCES, \
          .example = "--territory North --until 2d --reason Outage --by joe") \
        X(SILENCES, "silences", TEAM, CLI, ADMINISTER, READ, command_silences, SilencesArgs, \
          ARG(FLAG, all, .about = "include expired silences"), \
          "list active silences. --all includes expired ones", .view = SILENCES, .example = "--all") \
        X(REPORT, "report", REPORTS, CLI | API | WEB, READ_REPORTS, READ, command_report, ReportArgs, ARG_PERIOD ARG_FOR \
          ARG_FORMATS ARG_GROUPING, \
          "report response times, recovery, revenue and root causes. Groupings: rep, manager, unit, department, territory, " \
          "rule, source, cause, account, week, month, year, or a labelled or kept field. Periods: 30-days (default), week, " \
          "month, " \
          "last-month, quarter, last-quarter, year, last-year, all. --for shows only what that person may see", .view = REPORT, \
          .html = PAGE_REPORT_HTML, .csv = "groups", .is_filtered = true, .route = { "report", "getReport", "Report" }, \
          .example = "--period last-month --by unit") \
        X(SCORES, "scores", REPORTS, CLI | API | WEB, READ_REPORTS, READ, command_scores, ScoresArgs, ARG_PERIOD ARG_FOR \
          ARG_FORMATS ARG_GROUPING, \
          "report NPS, CSAT and CES over all responses. Groupings: unit, manager, rep, territory, department, source, " \
          "day, week, month, quarter, year, or a text field with erased_with = \"nothing\". " \
          "The periods are the same as for report", .view = SCORES, .html = PAGE_SCORES_HTML, .csv = "groups", \
          .is_filtered = true, .route = { "scores", "getScores", "Scores" }, .example = "--period year --by month") \
        X(TOPICS, "topics", REPORTS, CLI | API, READ_REPORTS, READ, command_topics, TopicsArgs, ARG_PERIOD ARG_FOR, \
          "rank the topics of stored comments. --json also prints each topic's condition", \
          .view = TOPICS, .is_filtered = true, .route = { "topics", "getTopics", "Topics" }, .example = "--period quarter") \
        X(IMPROVEMENT_ADD, "improvement add", REPORTS, CLI | API | WEB, EDIT_IMPROVEMENTS, WRITE, command_improvement_add, \
          ImprovementAddArgs, ARG(TEXT, title, "TEXT", REQUIRED, .about = "what to improve") \
          ARG(PERSON, owner, "PERSON", REQUIRED, .about = "who is responsible") \
          ARG(TEXT, due, "DAY", REQUIRED, .about = "the target date") \
          ARG(TEXT, cause, "NAME", EXPECTED, .about = "the root cause that it addresses") \
          ARG(TEXT, topic, "NAME", OR, EXPECTED, .about = "the comment topic that it addresses") ARG_IMPROVEMENT_DETAILS, \
          "start an improvement for a root cause or topic. Its owner is notified now and reminded when it is due", \
          .view = IMPROVEMENT, .is_filtered = true, \
          .route = { "improvements", "addImprovement", "Improvement", .is_post = true }, \
          .example = "--title \"Clearer invoices\" --cause billing --owner joe --due 2027-03-31") \
        X(IMPROVEMENT_UPDATE, "improvement update", REPORTS, CLI | API | WEB, EDIT_IMPROVEMENTS, WRITE, \
          command_improvement_update, ImprovementUpdateArgs, ARG_IMPROVEMENT ARG(TEXT, title, "TEXT", .about = "the new title") \
          ARG(PERSON, owner, "PERSON", .about = "the new owner") ARG(TEXT, due, "DAY", .about = "the new target date") \
          ARG(TEXT, cause, "NAME", .about = "the new root cause") \
          ARG(TEXT, topic, "NAME", OR, .about = "the new comment topic") ARG_IMPROVEMENT_DETAILS \
          ARG(FLAG, reopen, .about = "reopen a done or dropped improvement") \
          ARG(NUMBER, if_version, "N", .about = "update only if the improvement still has this version"), \
          "change or reopen an improvement. An empty value clears the unit, department or notes", .view = IMPROVEMENT, \
          .is_filtered = true, .route = { "improvements/{number}", "updateImprovement", "Improvement", .is_post = true }, \
          .example = "4 --owner ines") \
        X(IMPROVEMENT_DONE, "improvement done", REPORTS, CLI | API | WEB, EDIT_IMPROVEMENTS, WRITE, command_improvement_done, \
          ImprovementDoneArgs, ARG_IMPROVEMENT ARG(TEXT, on, "DAY", .about = "default: today"), \
          "complete an improvement. --on backdates it, or corrects the date", .view = IMPROVEMENT, .is_filtered = true, \
          .route = { "improvements/{number}/done", "completeImprovement", "Improvement", .is_post = true }, \
          .example = "4 --on yesterday") \
        X(IMPROVEMENT_DROP, "improvement drop", REPORTS, CLI | API | WEB, EDIT_IMPROVEMENTS, WRITE, command_improvement_drop, \
          ImprovementDropArgs, ARG_IMPROVEMENT, \
          "abandon an improvement", .view = IMPROVEMENT, .is_filtered = true, \
          .route = { "improvements/{number}/drop", "dropImprovement", "Improvement", .is_post = true }, .example = "4") \
        X(IMPROVEMENT, "improvement", REPORTS, CLI | API, READ_IMPROVEMENTS, READ, command_improvement, ImprovementArgs, \
          ARG_IMPROVEMENT, \
          "show an improvement and whether it worked", .view = IMPROVEMENT, .is_filtered = true, \
          .route = { "improvements/{number}", "getImprovement", "Improvement" }, .example = "4") \
        X(IMPROVEMENTS, "improvements", REPORTS, CLI | API, READ_IMPROVEMENTS, READ, command_improvements, ImprovementsArgs, \
          ARG(CHOICE, state, .choices = "open|done|dropped", .about = "only improvements in this state"), \
          "list improvements, open ones first", .view = IMPROVEMENTS, .is_filtered = true, \
          .route = { "improvements", "listImprovements", "Improvement", .is_list = true }, .example = "--state open") \
        X(DIGEST_SEND, "digest send", REPORTS, CLI, ADMINISTER, WRITE, command_digest_send, DigestSendArgs, ARG_DIGEST, \
          "send an additional digest now", .view = DIGEST_SEND, .example = "ines --of month") \
        X(DIGEST, "digest", REPORTS, CLI, ADMINISTER, READ, command_digest, DigestArgs, ARG_DIGEST ARG_HTML, \
          "preview a person's digest. Covers the last full week or month, or the one that ends on --until", .view = DIGEST, \
          .html = PAGE_DIGEST_HTML, .example = "ines --html") \
        X(SIGNALS, "signals", REPORTS, CLI, ADMINISTER, READ, command_signals, SignalsArgs, , \
          "list silent sources and unusual changes in dissatisfaction. Also lists accounts that have stopped " \
          "sending responses", .view = SIGNALS) \
        X(CHART, "chart", REPORTS, CLI | WEB, READ_REPORTS, READ, command_chart, ChartArgs, \
          ARG(UNIT, name, "UNIT", OPERAND, EXPECTED) ARG(UNIT, unit, "UNIT", OR, EXPECTED, .about = "the same as UNIT") \
          ARG_LIMIT ARG_FOR ARG_FORMATS, \
          "chart a unit's share of dissatisfied customers over time. The control chart also shows the normal range", .view = CHART, .html = PAGE_CHART_HTML, .csv = "points", .is_filtered = true, \
          .example = "South") \
        X(BASELINE, "baseline", REPORTS, CLI | WEB, READ_REPORTS, READ, command_baseline, BaselineArgs, ARG_DAYS ARG_FOR \
          ARG_FORMATS, \
          "report the period before the first unit went live. Also estimates what a pilot could detect", .view = BASELINE, \
          .html = PAGE_BASELINE_HTML, .csv = "units", .example = "--html") \
        X(PILOT, "pilot", REPORTS, CLI | WEB, READ_REPORTS, READ, command_pilot, PilotArgs, ARG_DAYS ARG_FOR ARG_FORMATS, \
          "compare live units with control units", .view = PILOT, .html = PAGE_PILOT_HTML, .csv = "figures", \
          .example = "--from 2027-01-01") \
        X(PEOPLE, "people", TEAM, CLI, ADMINISTER, READ, command_people, PeopleArgs, , \
          "list the people and groups of the active configuration, and who is on duty", .view = PEOPLE) \
        X(TERRITORIES, "territories", TEAM, CLI, ADMINISTER, READ, command_territories, TerritoriesArgs, , \
          "list the active territories, with their owners", .view = TERRITORIES) \
        X(AWAY, "away", TEAM, CLI | WEB, RECORD_ABSENCE, TASK, command_away, AwayArgs, ARG(ACTOR, person, "PERSON", OPERAND) \
          ARG(TEXT, until, "DAY", .about = "the last day of the absence") \
          ARG(TEXT, from, "DAY", .about = "the first day; default: now") \
          ARG(PERSON, delegate, "PERSON", .about = "the person who covers; default: the delegate in people.csv") \
          ARG(FLAG, back, .about = "end the absence"), \
          "list or record absences and delegates. --until records an absence up to that day, and --back ends it", .view = AWAY, \
          .is_filtered = true, .example = "ana --until Friday --delegate ben") \
        X(EXPORT, "export", PRIVACY, CLI, ADMINISTER, TASK, command_export, ExportArgs, ARG_CUSTOMER, \
          "export all data about a customer (GDPR access request)", .view = EXPORT, .example = "--customer c-1042") \
        X(FORGET, "forget", PRIVACY, CLI, ADMINISTER, TASK, command_forget, ForgetArgs, ARG_CUSTOMER \
          ARG(FLAG, plan, .about = "dry run: only show what would be erased"), \
          "permanently erase a customer's data. Lists copies in other systems; --plan is a dry run", \
          .view = FORGET, .example = "--customer c-1042 --plan") \
        X(DELIVERIES, "deliveries", OPERATIONS, CLI | API, READ_CASES, READ, command_deliveries, DeliveriesArgs, \
          ARG(FLAG, failed, .about = "only failed notifications") \
          ARG(NUMBER, number, "NUMBER", .name = "case", .about = "only notifications about this case") \
          ARG(NUMBER, list, "NUMBER", .about = "only the entries of this grouped notification") ARG_LIMIT, \
          "list notifications and their delivery state", .view = DELIVERIES, \
          .route = { "deliveries", "listDeliveries", "Delivery", .is_list = true }, .example = "--failed") \
        X(CASE_DELIVERIES, "deliveries", OPERATIONS, API, READ_CASES, READ, command_case_deliveries, CaseDeliveriesArgs, \
          ARG(FLAG, failed, .about = "only failed notifications") ARG(CASE, number, "NUMBER", REQUIRED, .name = "case") \
          ARG(NUMBER, list, "NUMBER", .about = "only the entries of this grouped notification") ARG_LIMIT, \
          "list the notifications about a case", \
          .route = { "cases/{number}/deliveries", "listDeliveriesOfCase", "Delivery", .is_list = true }) \
        X(RETRY, "retry", OPERATIONS, CLI, ADMINISTER, WRITE, command_retry, RetryArgs, \
          ARG(NUMBER, delivery, "DELIVERY", OPERAND, EXPECTED) \
          ARG(FLAG, failed, NULL, OR, EXPECTED, .about = "all failed notifications that are still needed") \
          ARG(TEXT, channel, "NAME", .about = "with --failed: only those on this channel"), \
          "retry failed notifications now", .view = RETRY, .example = "--failed --channel mail") \
        X(SYNC, "sync", OPERATIONS, CLI, ADMINISTER, WRITE, command_sync, SyncArgs, \
          ARG(NUMBER, number, "NUMBER", OPERAND, .about = "only this case") \
          ARG(FLAG, all, NULL, OR, .about = "include closed cases") \
          ARG(TEXT, channel, "NAME", .about = "only to this channel"), \
          "resend cases to a CRM. Applies to channels with sync = true. Closed cases are sent only with NUMBER or " \
          "--all", .view = SYNC, .example = "--all --channel crm") \
        X(DEAD_LETTERS, "dead-letters", OPERATIONS, CLI, ADMINISTER, TASK, command_dead_letters, DeadLettersArgs, ARG_LIMIT \
          ARG(NUMBER, leave, "NUMBER", OR, .about = "dismiss this dead letter; it can still be replayed"), \
          "list unreadable records with the reason. --leave dismisses one", .view = DEAD_LETTERS, .example = "--limit 10") \
        X(REPLAY, "replay", OPERATIONS, CLI, ADMINISTER, TASK, command_replay, ReplayArgs, \
          ARG(NUMBER, number, "NUMBER", OPERAND, EXPECTED, .about = "one dead letter") \
          ARG(TEXT, reason, "TEXT", OR, EXPECTED, .about = "only dead letters with this reason") \
          ARG(FLAG, all, NULL, OR, EXPECTED, .about = "all dead letters") \
          ARG(TEXT, source, "NAME", OR, EXPECTED, .about = "read this source's topic again") \
          ARG(TEXT, topic, "TOPIC", OR, EXPECTED, .about = "read this topic again") \
          ARG(SINCE, since, "TIME", .about = "start at this time, or go back a duration such as 2d") \
          ARG(OFFSET, partition, "NUMBER", .max = INT32_MAX, .about = "only this partition") \
          ARG(OFFSET, from, "OFFSET", .about = "the first offset") \
          ARG(OFFSET, to, "OFFSET", .about = "stop before this offset"), \
          "process dead letters or Kafka records again", .view = REPLAY, .progress = "Replaying", \
          .example = "--source survey --since 2d") \
        X(AUDIT, "audit", OPERATIONS, CLI, ADMINISTER, TASK, command_audit, AuditArgs, \
          ARG(SINCE, since, "TIME", .about = "start at this time, or go back a duration such as 2d; default: one day") \
          ARG(TEXT, source, "NAME", .about = "only this source") \
          ARG(FLAG, repair, .about = "open cases and send alerts for the missing responses") \
          ARG(FLAG, dismiss, NULL, OR, .about = "accept the findings and warnings of earlier audits"), \
          "check that every flagged response has reached a person. Exits with 65 if any is missing, or 75 if it could " \
          "not read everything", .view = AUDIT, .progress = "Auditing", \
          .reports_failures = true, .example = "--since 7d") \
        X(PARTITION, "partition", OPERATIONS, CLI, ADMINISTER, TASK, command_partition, PartitionArgs, \
          ARG(TEXT, topic, "TOPIC", OPERAND, REQUIRED) ARG(TEXT, number, "NUMBER", OPERAND, REQUIRED) \
          ARG(TEXT, from, "beginning|end|OFFSET", EXPECTED, .choices = "beginning|end", .about = "where to resume consuming"), \
          "set a partition's offset. Responses read twice are deduplicated by ID", .view = PARTITION, \
          .example = "survey-responses 0 --from beginning") \
        X(CLUSTER_ACCEPT, "cluster accept", OPERATIONS, CLI, ADMINISTER, TASK, command_cluster_accept, ClusterAcceptArgs, , \
          "accept a replaced Kafka cluster", .view = CLUSTER_ACCEPT) \
        X(MAP_TEST, "map test", SETUP, CLI, ADMINISTER, TASK, command_map_test, MapTestArgs, ARG_CONFIG("DIR") \
          ARG(TEXT, source, "SOURCE", OPERAND, REQUIRED) ARG(TEXT, file, "FILE", OPERAND, EXPECTED) \
          ARG(TEXT, header, "NAME=HEX", .about = "the record header that holds the schema ID") ARG_INPUT, \
          "test the field mapping and rules on sample records. FILE may be - for standard input. With -c, no daemon " \
          "is needed", .view = MAP_TEST, .example = "-c /etc/closedloop survey response.json") \
        X(NOTIFY_TEST, "notify test", SETUP, CLI, ADMINISTER, TASK, command_notify_test, NotifyTestArgs, \
          ARG(TEXT, channel, "CHANNEL", OPERAND, REQUIRED) ARG(PERSON, person, "PERSON", OPERAND, REQUIRED) \
          ARG(FLAG, customer_messages, .about = "send PERSON a sample of each customer message instead") \
          ARG(FLAG, show_message, .about = "also print the raw message"), \
          "send a notification marked [TEST]", .view = NOTIFY_TEST, .example = "mail ana") \
        X(DRILL, "drill", OPERATIONS, CLI, ADMINISTER, WRITE, command_drill, DrillArgs, , \
          "run a synthetic check from Kafka to the case owner. Its alert is marked [DRILL]", .view = DRILL) \
        X(DRILLS, "drills", OPERATIONS, CLI, ADMINISTER, READ, command_drills, DrillsArgs, , \
          "show recent synthetic checks", .view = DRILLS) \
        X(MAIL, "mail", OPERATIONS, CLI, ADMINISTER, TASK, command_mail, MailArgs, , \
          "process an email reply from standard input. For mail servers; see the inbox options", .view = "") \
        X(CLOCK_TRUST, "clock trust", OPERATIONS, CLI, ADMINISTER, WRITE, command_clock_trust, ClockTrustArgs, , \
          "confirm that the system clock is right. Releases held escalations, and reschedules those that a wrong clock postponed", \
          .view = CLOCK_TRUST) \
        X(TEST, "test", SETUP, CLI, ADMINISTER, TASK, command_test, TestArgs, ARG_CONFIG("DIR"), \
          "run the scenario tests in stories.d. Uses the files on disk. With -c, no daemon is needed", \
          .view = TEST, .example = "-c /etc/closedloop") \
        X(RELOAD, "reload", SETUP, CLI, ADMINISTER, TASK, command_reload, ReloadArgs, \
          ARG(FLAG, plan, .about = "dry run: show the changes and their effects, without applying them") \
          ARG(FLAG, yes, NULL, OR, .about = "confirm a change that removes many people, territories or rules, or names an unknown owner"), \
          "check and activate the configuration files. --plan is a dry run; --yes confirms a large change", .view = RELOAD, .example = "--plan") \
        X(BACKUP, "backup", OPERATIONS, CLI, ADMINISTER, TASK, command_backup, BackupArgs, \
          ARG(TEXT, file, "FILE", OPERAND, .about = "a file in a directory that the service can write to, such as " \
                                                    "/var/lib/closedloop"), \
          "make and verify an online backup of the database. Without FILE, the backup goes to backup.directory and " \
          "old ones are rotated", .view = BACKUP, \
          .example = "/var/lib/closedloop/before-upgrade.db") \
        X(ASSESS, "assess", SETUP, LOCAL, ADMINISTER, CLIENT, command_assess, AssessArgs, \
          ARG(TEXT, file, "FILE", OPERAND, REQUIRED) ARG_HTML ARG(TEXT, score, "COLUMN", .about = "the column with the score") \
          ARG(TEXT, scale, "MIN-MAX", .about = "the scale of the score, from worst to best") \
          ARG(TEXT, threshold, "N", .about = "responses with this score or a worse one need a call, such as 6 for NPS") \
          ARG(TEXT, question, "TEXT", .about = "for exports with one row per question: words from the score " \
                                               "question, or \"all\" to use every row") \
          ARG(TEXT, id, "COLUMN", .about = "the column with the response ID") \
          ARG(TEXT, time, "COLUMN", .about = "the column with the time of the response") \
          ARG(TEXT, customer, "COLUMN", .about = "the column with the customer ID") \
          ARG(TEXT, comment, "COLUMN", .about = "the column with the comment") \
          ARG(TEXT, unit, "COLUMN", .about = "the column with the shop, team or region") \
          ARG(TEXT, value, "COLUMN", .about = "the column with the customer's value") \
          ARG(TEXT, currency, "NAME", .about = "the currency of that value") \
          ARG(TEXT, account, "COLUMN", .about = "the column with the account that the value belongs to") \
          ARG(CHOICE, value_per, .choices = "account|case", \
              .about = "count each account's latest value once (the default), or the value of every response, such " \
                       "as an order value") \
          ARG(CHOICE, date_order, .choices = "day-first|month-first", .about = "how to read dates such as 03/04/2026") \
          ARG(NUMBER, minutes, "N", .max = 24 * 60, .about = "minutes of work per call; default: 30") \
          ARG(CHOICE, language, .choices = "en|de|es|fr|pt|ar", .about = "the language of the HTML page") ARG_INPUT \
          ARG(FLAG, no_quotes, .about = "do not quote comments"), \
          "summarise a survey export and estimate the calls needed. Reads CSV, JSON or .xlsx, and needs no daemon or " \
          "configuration. Columns are detected automatically; pass \"none\" to leave one out", .view = ASSESS, .html = PAGE_ASSESSMENT_HTML, \
          .example = "export.csv --html") \
        X(INIT, "init", SETUP, LOCAL, ADMINISTER, CLIENT, command_init, InitArgs, \
          ARG(TEXT, directory, "DIR", OPERAND, REQUIRED) \
          ARG(TEXT, add_source, "NAME", .about = "add a survey with this name to the configuration in DIR") \
          ARG(TEXT, sample, "FILE", .about = "take the sample from this CSV, JSON or .xlsx file instead of the topic") ARG_INPUT \
          ARG(TEXT, preset, "NAME", .about = "use this survey platform's field mapping") \
          ARG(TEXT, split, "PATH", .about = "the path of an array of responses in each record, or none") \
          ARG(FLAG, yes, .about = "do not prompt; use defaults for missing values") \
          ARG(TEXT, brokers, "LIST", .about = "Kafka brokers: HOST:PORT, separated by commas") \
          ARG(TEXT, topic, "NAME", .about = "the topic with the survey responses") \
          ARG(TEXT, registry, "URL", .about = "the Schema Registry, for Avro and Protobuf") \
          ARG(TEXT, registry_user, "NAME", .about = "the user name for the registry") \
          ARG(TEXT, registry_password_file, "FILE", .about = "a file with the registry's password") \
          ARG(LIST, kafka_property, "NAME=VALUE", .about = "a librdkafka property; repeatable") \
          ARG(TEXT, kafka_password_file, "FILE", .about = "a file with the SASL password") \
          ARG(TEXT, score, "PATH", .about = "the path of the score") \
          ARG(TEXT, scale, "MIN-MAX", .about = "the scale, from worst to best: 1-5, 5-1 or \"bad|okay|good\"") \
          ARG(TEXT, threshold, "N", .about = "responses with this score or a worse one need a call, such as 6 for NPS") \
          ARG(TEXT, question, "TEXT", .about = "for exports with one row per question: words from the score " \
                                               "question, or \"all\" to use every row") \
          ARG(TEXT, id, "PATH", .about = "the path of the response ID, or none") \
          ARG(TEXT, customer, "PATH", .about = "the path of the customer ID, or none") \
          ARG(TEXT, comment, "PATH", .about = "the path of the comment, or none") \
          ARG(TEXT, time, "PATH", .about = "the path of the response's time, or none") \
          ARG(TEXT, name, "PATH", .about = "the path of the customer's name, or none") \
          ARG(TEXT, email, "PATH", .about = "the path of the customer's email address, or none") \
          ARG(TEXT, phone, "PATH", .about = "the path of the customer's phone number, or none") \
          ARG(TEXT, territory, "PATH", .about = "the path of the territory, such as a postcode, or none") \
          ARG(TEXT, account, "PATH", .about = "the path of the customer's account (company), or none") \
          ARG(TEXT, value, "PATH", .about = "the path of the account's value, such as its annual revenue, or none; needed for revenue figures") \
          ARG(TEXT, currency, "NAME", \
              .about = "the currency of that value, such as EUR; default: as in the sample or --accounts") \
          ARG(TEXT, people, "FILE", .about = "a CSV or .xlsx file with the columns id, name, email and manager") \
          ARG(TEXT, territories, "FILE", .about = "a CSV or .xlsx file with the columns territory and owner") \
          ARG(TEXT, accounts, "FILE", \
              .about = "a CSV or .xlsx file with a row for each account, and its manager or revenue") \
          ARG(LIST, column, "TABLE.COLUMN=HEADING", \
              .about = "the heading of a column in one of those files, or - to leave it out: people.id=UPN, " \
                       "territories.region=Area, accounts.match=Customer or accounts.FIELD=HEADING; repeatable") \
          ARG(CHOICE, date_order, "ORDER", .choices = DATE_ORDER_NAMES, \
              .about = "how to read 03/04/2026 in those files, if no other date shows it") \
          ARG(TEXT, rep, "ADDRESS", .about = "the rep who calls customers that no territory covers: \"Name " \
                                             "<address>\", or an ID from --people") \
          ARG(TEXT, manager, "ADDRESS", .about = "the manager who is notified of escalations and service problems") \
          ARG(TEXT, notify, "TYPE", .about = "where alerts go: " INIT_CHANNEL_TYPES "; default: " INIT_CHANNEL_DEFAULT) \
          ARG(TEXT, notify_url_file, "FILE", \
              .about = "a file with the URL of the chat channel or webhook that gets the alerts; - is standard input") \
          ARG(TEXT, rep_chat_name, "ID", .about = "the rep's ID in the chat service, for mentions") \
          ARG(TEXT, manager_chat_name, "ID", .about = "the manager's ID in the chat service; with --people, use " \
                                                      "--column people.chat_name=HEADING") \
          ARG(TEXT, from, "ADDRESS", .about = "the sender address of emails") \
          ARG(TEXT, smtp, "URL", .about = "the mail server: smtp://HOST:PORT or smtps://HOST:PORT") \
          ARG(TEXT, smtp_user, "NAME", .about = "the user name for the mail server") \
          ARG(TEXT, smtp_password_file, "FILE", .about = "a file with the mail server's password") \
          ARG(TEXT, time_zone, "ZONE", .about = "the time zone, such as Europe/Berlin; default: this machine's") \
          ARG(TEXT, window, "TIME", .about = "the response deadline, such as \"8 working hours\"; default: 24h") \
          ARG(TEXT, hours, "HOURS", .about = "when reminders and escalations are sent, or always; default: \"Mo-Fr 09:00-17:00\"") \
          ARG(FLAG, alert_recent, .about = "also send alerts for responses from the last three days that are " \
                                           "already in the topic") \
          ARG(CHOICE, webhook, "SIGNATURE", .choices = WEBHOOK_SIGNATURES, \
              .about = "receive responses through the survey platform's webhook; for alerts, see --notify") \
          ARG(TEXT, poll, "ID", .about = "poll the preset's platform: the survey or form ID, or the Zendesk host") \
          ARG(TEXT, api_host, "HOST", .about = "with --poll: the Salesforce host, or a regional SurveyMonkey host") \
          ARG(TEXT, client_id, "ID", .about = "with --poll: the OAuth client in Zendesk or Salesforce") \
          ARG(TEXT, token_file, "FILE", \
              .about = "with --poll: a file with the token, client secret or Google key; - is standard input") \
          ARG(FLAG, container, .about = "write settings for a container; the default in the container image") \
          ARG(TEXT, url, "URL", .about = "the URL of the web pages where reps record calls; also used for --webhook. " \
                                         "https://IP-ADDRESS:PORT gets a self-signed certificate if --listen has that port") \
          ARG(TEXT, listen, "ADDRESS:PORT", \
              .about = "where those pages are served; default: 127.0.0.1:8080, which other machines reach only through a proxy"), \
          "create a first configuration from sample responses, or add a survey to it. Asks for missing values on a " \
          "terminal; otherwise, or with --yes, uses defaults. " \
          "Never overwrites a file. Presets: delighted, formbricks, google-forms, hubspot, " \
          "medallia, microsoft-forms, qualtrics, qualtrics-workflow, salesforce, surveymonkey, typeform, zendesk, " \
          "zendesk-csat", .view = "", \
          .example = "/etc/closedloop --brokers kafka:9092 --topic responses --rep ana@example.com --manager joe@example.com") \
        X(REHEARSE, "rehearse", SETUP, LOCAL, ADMINISTER, CLIENT, command_rehearse, RehearseArgs, ARG_CONFIG("NEW", EXPECTED) \
          ARG(DAY, from, "DAY", EXPECTED, .about = "first day") ARG(DAY, until, "DAY", .about = "last day; default: today") \
          ARG(TEXT, against, "OLD", .about = "compare with the configuration in this directory") ARG_FORMATS \
          ARG(TEXT, file, "FILE", .about = "read this CSV, JSON or .xlsx file instead of Kafka") ARG_INPUT \
          ARG(TEXT, source, "NAME", .about = "only this source; with --file, the source that maps it") \
          ARG(TEXT, react, "PERCENT", .about = "the share of notifications that lead to a call; default: 60") \
          ARG(TEXT, within, "TIME", .about = "how soon those calls are made; default: \"4 working hours\"") \
          ARG(NUMBER, minutes, "N", .max = 24 * 60, .about = "minutes of work per case; default: 30"), \
          "simulate a configuration on past responses. This dry run reads Kafka or a file, sends nothing and needs " \
          "no daemon", \
          .view = REHEARSE, .html = PAGE_REHEARSAL_HTML, .csv = "people", \
          .example = "-c ./new --against /etc/closedloop --from 2027-01-01") \
        X(MODEL_TRAIN, "model train", SETUP, LOCAL, ADMINISTER, CLIENT, command_model_train, ModelTrainArgs, \
          ARG(TEXT, output, "MODEL", REQUIRED, .about = "the model file to write") \
          ARG(TEXT, file, "FILE", .about = "a CSV, JSON or .xlsx file with comments") ARG_INPUT \
          ARG(TEXT, text, "COLUMN", .about = "the column with the comments") \
          ARG(TEXT, label, "COLUMN", .about = "the column with the labels") \
          ARG(CHOICE, from, NULL, OR, .choices = "scores|causes", .about = "take the labels from scores or from root causes") \
          ARG(TEXT, score, "COLUMN", .about = "the column with the score") \
          ARG(TEXT, scale, "MIN-MAX", .about = "the scale of that column, from worst to best") \
          ARG(TEXT, max_score, "N", .about = "this score and worse ones count as dissatisfied") ARG_CONFIG("DIR") \
          ARG(TEXT, source, "NAME", .about = "the source whose responses are read") \
          ARG(SINCE, since, "TIME", .about = "how far back to read Kafka: a time, or a duration such as 2d"), \
          "train a text model and cross-validate it. Labels come from a column (several in a cell: a|b), from scores, " \
          "or from the causes of closed cases", .view = MODEL_TRAIN, \
          .example = "--file comments.csv --text comment --label topic --output topics.model") \
        X(MODEL_PREDICT, "model predict", SETUP, LOCAL, ADMINISTER, CLIENT, command_model_predict, ModelPredictArgs, \
          ARG(TEXT, model, "MODEL", REQUIRED, .about = "the model file") \
          ARG(TEXT, file, "FILE", REQUIRED, .about = "a CSV, JSON or .xlsx file with comments") ARG_INPUT \
          ARG(TEXT, text, "COLUMN", REQUIRED, .about = "the column with the comments"), \
          "label the comments in a file. Prints one line per row, in order", .view = "", \
          .example = "--model topics.model --file new.csv --text comment") \
        X(MIGRATE_STORE, "migrate-store", OPERATIONS, LOCAL, ADMINISTER, CLIENT, command_migrate_store, MigrateStoreArgs, \
          ARG(TEXT, from, "FILE", .about = "import this SQLite file into PostgreSQL") \
          ARG(TEXT, to, "FILE", .about = "export PostgreSQL to this new SQLite file") \
          ARG(FLAG, tables, .about = "only create or upgrade the schema") ARG_CONFIG("DIR") \
          ARG(TEXT, postgresql, "CONNECTION", .about = "the connection string; default: store.postgresql"), \
          "copy the data between SQLite and PostgreSQL. --from imports a SQLite file and --to exports one; stop all " \
          "daemons first. --tables only creates or upgrades the schema", .view = MIGRATE_STORE, \
          .example = "--from /var/lib/closedloop/closedloop.db") \
        X(DOCTOR, "doctor", OPERATIONS, LOCAL, ADMINISTER, CLIENT, command_doctor, DoctorArgs, ARG_CONFIG("FILE"), \
          "check the installation, connections and logins. Works while the daemon is down; \"check\" is an alias", \
          .view = DOCTOR, .reports_failures = true, .example = "-c /etc/closedloop")
