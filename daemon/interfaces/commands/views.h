/* views.h - what each command's result looks like in a terminal; see render/view.h. The root is the reply of the control
 * socket. A line of the source is a line of the output where that is possible. */
#pragma once

#include "commands/digest.h"

/* ---- parts ------------------------------------------------------------------------------------------------------ */

#define MODE "{?drill} [DRILL]{/}{?mode!=live} ({mode}){/}{?silence} (silence {silence}){/}"
#define TIME_LINE(label, name) "{?" name "}  " label " {" name ":time}\n{/}"
#define PAGE "{*page}({first} to {last} of {all}, counted from the newest{?has_older}; use --skip {last} for older ones{/})\n{/}"

#define CASE_LINE \
        "{number:>6} {?unresolved}UNRESOLVED{;}{?overdue}OVERDUE   {;}{state:10}{/}{/} {severity:8} {owner:person=10} {window_ends_at:time} " \
        "{unit|customer_name|customer:name=20}" MODE "\n"

#define LINKED_LINES \
        "{*linked}  linked       case {number}, same {same}: {owner:person}, {?reached_at}reached {reached_at:time}{;}still to call{/}\n{/}"

/* No policy names "help-told", so administrators do not know the word. Its description is too long for a column. */
#define MESSAGE_NAME "{?message=help-told}notice{;}{message}{/}"
#define MESSAGE_FOOTNOTE "{?message=help-told}        ({message:description})\n{/}"

/* "claimed" also announces a reassignment, and up to 0.6.0 "window-missed" came early if the owner could not be alerted. */
#define MESSAGE_LABEL(is_early) \
        "{?message=claimed}owner-changed{;}{?message=window-missed}{?" is_early "}escalation{;}{message}{/}{;}" MESSAGE_NAME "{/}{/}"

#define HOLD_REASON \
        "{?held=storm}, held for grouping{/}{?held=rate-limit}, held by the rate limit{/}{?held=morning}, held for the daily summary{/}"

#define DELIVERY_LINE \
        "  {delivery:>5} {due_at:time} {<14}" MESSAGE_LABEL("early") "{/} {recipient:person=10} {channel:12} {state}{?case} #{case}{/}" \
        "{?list}, in list {list}{/}" HOLD_REASON "{?delay_seconds>59}, after {delay_seconds:clock}{/}" \
        "{?attempts>1}, {attempts} attempts{/}{?state!=accepted}{?detail}, {detail:prose}{/}{/}{?next_at}, next {next_at:time}{/}\n" \
        MESSAGE_FOOTNOTE

#define CORRECTION(name) \
        "{?detail." name "}\n      " name " {detail." name ":log}{?detail.original_" name "}, originally {detail.original_" name ":log}{/}{/}"
#define CORRECTIONS CORRECTION("name") CORRECTION("phone") CORRECTION("email")

#define EVENT_LINE \
        "  {sequence:>3} {at:time} {kind:8} {by:person=13} {?happened_at}(took place {happened_at:time}) {/}" \
        "{?kind=flagged}{?detail.unit}unusual change{;}{?detail.door}complaint entered{;}response {detail.response:log}{/}{/}, rule {detail.rule}{?detail.owner}, owner {detail.owner:person}{/}{/}" \
        "{?kind=changed}response {detail.response:log}, {?detail.rule}rule {detail.rule}{;}needs no call{/}{/}" \
        "{?kind=due}{?awaits_alert}waiting: the owner's alert has not been delivered yet{;}" \
                "{?alert_given_up}the owner's alert could not be delivered; {/}" \
                "{?said}{*said}{?message=help-told}{message:description} (to {recipient:person}){;}" \
                MESSAGE_LABEL("alert_given_up") " to {recipient:person}{/}{,}{/}{;}rescheduled{?detail.reschedules} after a clock correction{/}{/}{/}{/}" \
        "{?kind=attempt,contact}{detail.channel}{?detail.channel}{?detail.result}: {/}{/}{detail.result}{/}" \
        "{?kind=claim,assign,reopen}owner {detail.owner:person}{/}{?detail.choice}\n      {~}{detail.choice:prose}{/}{/}" \
        "{?kind=close,amend}outcome {detail.outcome}{?detail.cause}, cause {detail.cause:log}{/}" \
        "{?detail.amount}, amount {detail.amount}{/}{/}" \
        "{?detail.marked}{?kind!=undo}marked the customer's message: {/}{?kind=unsubscribe}stop{/}{/}" \
        "{?kind=prefer}preferred call time{/}{?kind=confirm}it is resolved{/}{?kind=reject}it is not resolved{/}" \
        "{?kind=plan,appointment,cancel}for {detail.due:time}{/}{?kind=undelivered}the message of event {detail.keeps}{/}" \
        "{?kind=commit,refer}{detail.keeper:person}, by {detail.due:time}{/}" \
        "{?kind=kept}event {detail.keeps} is done{/}{?kind=decline}event {detail.keeps} was declined{/}" \
        "{?kind=reschedule}event {detail.keeps} is now due {detail.due:time}{/}" CORRECTIONS \
        "{?kind=undo}event {detail.undoes} was undone: {back_to}{/}" \
        "{?detail.silence}; held by silence {detail.silence}{/}" \
        "{?detail.reached_in}; no second call after case {detail.reached_in}{/}" \
        "{?detail.note} ({?by=roster}{detail.note:prose}{;}{detail.note:log}{/}){/}{?detail.caller}, recorded by {detail.caller:log} via {detail.door}{/}\n"

/* What rules and routes said: which of them decided, and by what. */
#define TRAIL(list, name, note) \
        "{*" list "}{?decided}  > {;}    {/}{<20}" name "{/} {result:8} {~}{clause}" note \
        "{?words}; words: {*words}\"{.}\"{,}{/}{/}{/}\n{/}"

#define ROUTES_TRAIL(list) \
        TRAIL(list, "{route}{?name} {name}{/}", "{?why}; {why:prose}{/}{?informed}; inform: {*informed}{.:person}{,}{/}{/}{*not_informed}; not informed: {.:prose}{/}")

#define LOOKUPS_TRAIL(list) "{*" list "}    {file:20} {~}{result:prose}{/}\n{/}"

#define NEAR_KEYS "{?near}available keys\n{*near}    {~}{.}{/}\n{/}{/}"

/* What is read from one message, and what becomes of it. */
#define EXPLAINED \
        "id        {id}\n" \
        "submitted {submitted_at}{?submitted!=given} ({submitted}){/}\n" \
        "fields\n" \
        "{*fields}    {name:20} {~}{?why}({why}){;}{value}{/}{?remedy}; {remedy}{/}{/}\n{/}" \
        NEAR_KEYS \
        "{?lookups}lookups\n" LOOKUPS_TRAIL("lookups") "{/}" \
        "rules\n" TRAIL("rules", "{rule}", "") \
        "{?routes}routes\n" ROUTES_TRAIL("routes") "{/}" \
        "verdict   {verdict}\n" \
        "becomes   {~}{becomes:prose}{/}\n"

/* ---- cases ------------------------------------------------------------------------------------------------------ */

static const char CASES[] =
        "{?data}  case state      severity {<person=10}owner{/} deadline                customer\n"
        "{*data}" CASE_LINE "{/}{?about.is_cut}(showing the first {data:count}; use --limit N for more)\n{/}"
        "{;}no matching cases\n{/}";

static const char ACCOUNTS[] =
        "{?data}        value       kept    at risk       lost  open  overdue  cases  status   account\n"
        "{*data}{value:>13}{kept:>11}{at_risk:>11}{lost:>11}{open:>6}{overdue:>9}{case_count:>7}  {status:7}  {account:log}\n{/}"
        "{?about.is_cut}(showing the first {data:count}; use --limit N for more)\n{/}{;}no accounts found\n{/}";

static const char ACCOUNT[] =
        "{*data}{account:log}{?value}: {value}{?currency} {currency}{/}{/}{?status}, {status}{/}\n"
        "{?value}all time: {kept} kept, {at_risk} at risk, {lost} lost\n{/}"
        "{case_count:+case}, {open} open, {overdue} overdue\n"
        "{?people}\nperson                           cases  open\n"
        "{*people}{<32}{customer_name|customer:name=31}{/}{case_count:>6}{open:>6}\n{/}{/}"
        "\n  case state      severity {<person=10}owner{/} deadline                customer\n{*cases}" CASE_LINE "{/}"
        "{?is_cut}(showing the first {cases:count}; use --limit N for more)\n{/}"
        "{?commitments}\n  case {<person=10}assignee{/} due                     commitment\n"
        "{*commitments}{case:>6} {who:person=10} {due:time} {?overdue}OVERDUE {/}{~8}{what:log}{/}\n{/}{/}{/}";

static const char QUEUE[] =
        "{*data}{?items}section kind          case due                     customer\n"
        "{*items}{section:7} {kind:11} {case:>6} {<23}{due:time}{/} {customer_name|customer:name=20}{?overdue} OVERDUE{/}\n"
        "{?what}        {~}{what:log} (event {event}){/}\n{/}{?note}        {~}{note.by:person}: {note.text:log}{/}\n{/}"
        "{?resolve_by}        resolve by {resolve_by:time}\n{/}{/}"
        "{?more}({more} more; see --limit and --skip)\n{/}{;}{?reviews}{;}nothing to do\n{/}{/}"
        "{?reviews}Responses to review, without a deadline:\n"
        "{*reviews}{review:>6} {submitted_at:time}  {customer_name|customer:name=20}{?customer_case} (has case {customer_case}){/}\n"
        "{?comment}       {~}{comment:log}{/}\n{/}{/}To open a case: closedloopctl review open NUMBER\n{/}{/}";

#define RESOLVE_MOVED "{?resolve_by!=$resolve_by_policy}\n               moved from {resolve_by_policy:time} by a commitment or appointment{/}"
#define SHIFT_LINES "  {~}{words}{/}\n{?cases}  {~}{case_count:+case}: {*cases}{number}{,}{/}{/}\n{/}"
static const char CASE[] =
        "{*data.case}case {number}: {state}, {severity}{?overdue}, OVERDUE{/}{?unresolved}, UNRESOLVED{/}" MODE "\n"
        "  id           {id}\n"
        "  owner        {owner:person}{?owner_is_group} (a group; not yet claimed){/}\n"
        "{?unit}  unit         {unit}{;}  customer     {customer:log} (source {source}){/}\n"
        "{*data.shift}" SHIFT_LINES "{/}"
        "{?territory}  territory    {territory:log}\n{/}"
        "  rule         {rule}{?unit}{;}, policy {policy.name} version {policy.version}{/}\n"
        TIME_LINE("submitted   ", "submitted_at")
        TIME_LINE("opened      ", "opened_at")
        TIME_LINE("deadline    ", "window_ends_at")
        "{?agreed_until}  agreed       not overdue until {agreed_until:time}, because of an appointment\n{/}"
        TIME_LINE("notified    ", "told_at")
        "{?attempts}  attempts     {attempts} (last: {last_attempt_result}); counted towards unreachable: {attempts_apart}{?apart_until}; the next counts from {apart_until:time}{/}\n{/}"
        "{?state=open}" TIME_LINE("paused until", "paused_until") "{/}"
        TIME_LINE("contacted   ", "contacted_at")
        "{?resolve_by}  resolve by   {resolve_by:time}" RESOLVE_MOVED "\n{/}"
        TIME_LINE("closed      ", "closed_at")
        TIME_LINE("erased      ", "forgotten_at")
        "{?outcome}  outcome      {outcome}{?cause}, cause {cause}{/}"
        "{?outcome_questioned}; a commitment was declined, so confirm or correct it with closedloopctl amend {number}{/}\n{/}"
        "{?customer_confirmed=yes}  confirmed    yes: the customer says the problem is resolved\n{/}"
        "{?customer_confirmed=no}  confirmed    no: the customer says the problem is not resolved\n{/}"
        "{*follow_ups}{?kind=help}  help         {who:person} was asked (event {event})\n{/}{?kind=commitment}  promised     {~}{what:log}: {who:person}, by {due_at:time} (event {event}){/}\n{/}"
        "{?kind=reply}  to answer    the customer has written (event {event}): {who:person}, by {due_at:time}\n{/}"
        "{?kind=did-you-meet}  planned      {who:person}, {due_at:time}\n{/}{/}"
        TIME_LINE("next step   ", "due_at")
        "{?customer_name}  name         {customer_name:name=60}\n{/}{/}"
        "{*data}{?address_state}  address      {address_state}\n{/}" LINKED_LINES "{/}"
        "{?data.conversation}conversation\n{*data.conversation}  {at:time} "
        "{?kind=received}from the customer{?action=confirm}: yes{/}{?action=reject}: no{/}{?wanted_at}: call {wanted_at:time}{/}"
        "{?awaits_answer}, UNANSWERED{/}{/}{?kind=unsubscribed}the customer has unsubscribed{/}"
        "{?state}{?by}from {by:person}{;}{message}{/}: {state}{?problem}, {problem:log}{/}{/}\n"
        "{?text}      {~}{text:log}{/}\n{/}{/}{/}"
        "events\n"
        "{*data.events}" EVENT_LINE "{/}"
        "{*data}" PAGE "{/}"
        "messages\n"
        "{*data.deliveries}" DELIVERY_LINE "{/}";

#define STEP_LINE \
        "  {at:time} {<13}" MESSAGE_NAME "{/} {recipient:person=8} {why:8} {?in_summary}in the daily summary{?reason}; {/}{/}" \
        "{?reason}{reason:prose}{/}\n" MESSAGE_FOOTNOTE

#define BRIEF_STEP_LINE "  {at:time} {~}" MESSAGE_NAME " to {recipient:person} ({why}){?in_summary}, in the daily summary{/}{/}\n"

static const char WHEN[] =
        "{*data}case {case}, deadline {window_ends_at:time}\n"
        "{?state=contacted}{?resolve_by}  resolve by   {resolve_by:time}" RESOLVE_MOVED "\n{/}{/}"
        "{?awaits_alert}  the owner's alert has not been delivered yet; these times assume delivery now\n{/}"
        "{?is_paused}  paused by an attempt or appointment until {paused_until:time}\n{/}"
        "{*silence}  {~}held by {author:person}'s silence {number} until {until:time}: {reason:log}{/}\n{/}"
        "{?hands_over_at}  the case may be reassigned at {hands_over_at:time}; later steps are not shown\n{/}"
        "{?queued}  already queued\n{*queued}" STEP_LINE "{/}{/}"
        "{?steps}  each step waits for the recipient's working hours unless marked \"any time\"\n"
        "{*steps}" STEP_LINE "{/}"
        "{;}  nothing{?queued} else{/}"
        " is scheduled{?state=closed}: the case is closed{/}{?state=contacted}: the customer has been reached{/}"
        "{?state=open}{?mode=shadow}: nobody is notified of a shadow case{/}{?mode=unit}: a unit's case is not escalated{/}"
                "{?mode=control}: nobody is notified of a control case{/}"
                "{?mode=too-old}: the response was too old for an alert; it is listed for the catch-all owner{/}{/}"
        "\n{/}{/}";

static const char EXPLAIN[] =
        "{*data}case {case}: working time of {owner} in time zone {time_zone}\n"
        "  day        time        counts    sum\n"
        "{*lines}  {day:10} {times:11} {?what=work}{counts:>6} {sum:>6}{?clock_changes}  the clocks changed{/}{;}               "
                "{?what=closed}{?holiday}{holiday:name=38}{;}closed{/}{/}{?what=answered}the complaint was made{/}"
                "{?what=told}the owner was notified{/}{?what=rung}{after}: {message}{/}{?what=notice}minimum notice ends: {after}{/}"
                "{?what=paused}the escalation pause ends{/}{?what=reached}the customer was reached{/}{?what=now}now{/}{/}\n{/}"
        "{?is_cut}  (further days are not shown)\n{/}"
        "This uses the current hours and holidays.\nTo see the schedule, run closedloopctl when {case}.\n{/}";

static const char PEOPLE[] =
        "{*data}id           name                 email                      manager\n"
        "{*people}{id:12} {name:20} {email:26} {manager:person}\n{/}"
        "{?joiners}\njoiner\n{/}{*joiners}{id:12} {note}\n{/}"
        "{?groups}\ngroup        members\n{/}{*groups}{id:12} {~}{*members}{.:person}{,}{/}{/}\n{/}"
        "{*duty}\non duty{?unit} for {unit}{/} in the next 7 days{?ends_at} ({rota}, until {ends_at:time}){/}\n"
        "{*on_duty}{?shifts}{id:person}\n{*shifts}    {from:time} to {until:time}\n{/}"
        "{;}{id:person}, in their working hours\n{/}{/}"
        "{?on_duty}{;}nobody\n{/}{/}{/}";

static const char TERRITORIES[] =
        "{*data}{?territories}territory                owner\n"
        "{*territories}{territory:24} {owner:person}{?until}, until {until:time}{/}"
        "{?owner_problem} ({owner_problem}; gets no cases){/}\n{/}"
        "{?used}{;}No route uses this table; closedloopd -t shows the line to add.\n{/}{;}no territories\n{/}{/}";

static const char AWAY[] =
        "{*data}{person:person=8} {first_day} to {last_day}, back {back}{?origin} ({origin}){/}\n"
        "{?has_times}         from {from:time} until {until:time}\n{/}         {~}{why:prose}{/}\n{/}"
        "{?data}{;}no current or upcoming absences\n{/}";

/* ---- why -------------------------------------------------------------------------------------------------------- */

#define STORED_FIELDS "{%fields}{?@!=unsplit-lists}    {@:20} {~}{?@=entered-by}{.:person}{;}{.}{/}{/}\n{/}{/}"
#define ANSWER \
        "{?manual}complaint {response:log} (entered by staff){;}" \
        "response {?response}{response:log}{;}without an ID{/} (source {source}, {topic}/{partition} offset {offset}){/}"
#define WAITS "waiting for further parts until {settles_at:time}"
#define LOOKED_THROUGH \
        "Searched {looked_through:+record} {?since_given}since that time{;}from the last week{/}; use --since TIME to search further back"

/* Of a case; of an answer, or of all that a customer gave. Where since_given is there, Kafka was asked, too. */
static const char WHY[] =
        "{*data}{*reasons}{?who}{who}{?case}, {/}{/}{?case}case {case}{/}{?who|case}: {/}{reason:prose}\n"
        "{?advice}  {~}{advice}{/}\n{/}{?command}  {command}\n{/}{/}"
        "{?reasons}\n{;}{?trouble}No case was found, and Kafka could not be searched completely."
        "{;}No such response was found, either in a case or in the Kafka records searched.{/}\n"
        "  Try another spelling or an earlier --since. closedloopctl status shows\n  rejected webhooks and lost records. Otherwise, check the survey platform.\n\n{/}"
        "{?unmapped}The match is in a field that the source does not map as name, email or phone.\n{/}"
        "{?case}{*case}case {number}: opened by rule {rule}, policy {policy.name} version {policy.version}, "
        "owner {owner:person}\n{/}{?choice}  first owner: {~}{choice:prose}{/}\n{/}" LINKED_LINES
        "{*responses}{~4}" ANSWER ", submitted {submitted_at:time}{?submitted!=given} ({submitted}){/}{/}\n"
        "{?changes}  {changes:+change}{?withdrawn}, no longer needs a call{/}; the fields are current, and the rules are as evaluated when it joined the case\n{/}"
        "  fields\n" STORED_FIELDS
        "{?trail.erased}  erased: the customer's comments{?trail.erased=person}, their identity{/} and the rule and route results\n{;}"
        "{?trail.lookups}  lookups\n" LOOKUPS_TRAIL("trail.lookups") "{/}"
        "  rules\n" TRAIL("trail.rules", "{rule}", "{?note} [{note}]{/}")
        "  routes\n" ROUTES_TRAIL("trail.routes") "{/}{/}" PAGE
        "{?acts}actions\n{*acts}" EVENT_LINE "{/}{/}"
        "{?queued}queued notifications\n{*queued}" BRIEF_STEP_LINE "{/}{/}"
        "{?steps}next notifications\n{*steps}" BRIEF_STEP_LINE "{/}{/}"

        "{;}{*answers}{~4}" ANSWER ": {?settles_at}" WAITS "{;}{?changes}in case {case}, with {changes:+change}{;}"
        "flagged, in case {case}. Any duplicates with this ID were ignored{/}{/}"
        "{/}\n{/}"
        "{*cases}" CASE_LINE "{/}"
        "{*in_kafka}{~4}" ANSWER ": "
        "{?judged_today.reason}cannot be read: {judged_today.reason}; see closedloopctl dead-letters"
        "{;}{?settles_at}" WAITS
        "{;}{?repeated}{?is_earlier}an earlier version of the response{;}{?changes}another version of the response"
        "{;}an ignored duplicate of the response{/}{/}{?case} in case {case}{/}"
        "{;}{?case}in case {case}; see closedloopctl why {case}"
        "{;}with the current configuration: {judged_today.becomes:prose}{/}{/}{/}{/}"
        "{/}\n"
        "{?by_response}{*judged_today}{?reason}{;}" EXPLAINED "{/}{/}{/}{/}"
        "{?since_given=yes,no}{~0}{?in_kafka|trouble}{;}Nothing was found in Kafka. {/}{?more}{more} more not shown. {/}"
        "{?trouble}{?looked_through}" LOOKED_THROUGH ". {/}The Kafka search is incomplete: {trouble}"
        "{;}" LOOKED_THROUGH ".{/}{/}\n{/}{/}{/}";

/* ---- acts ------------------------------------------------------------------------------------------------------- */

#define CASE_NOW "{?case.drill}[DRILL] {/}case {case.number} ({customer}) is {case.state}, owner {case.owner:person}"

static const char OPENED[] =
        "{*data}{?repeated}already recorded: {/}case {case.number} "
        "{?repeated}is {case.state}{;}{?reopened}was reopened{;}{?joined}already exists for this customer, so the complaint was added to it{;}was opened{/}{/}{/}"
        ", owner {case.owner:person}{?case.state=open}, call by {case.window_ends_at:time}{/}\n"
        "{?case.customer}customer ID: {case.customer:log}\n{/}{/}";

/* Who has mistyped a number sees whose case it was, and how to take it back. */
static const char ACT[] =
        "{*data}{?to}{*cases}{number:>6} {result:10} {customer:log}{?overdue} (overdue){/}"
"{?to_delegate}: to {owner:person}, who covers a day off{/}"
"{?result=changed,refused}: {reason:prose}; its owner is {owner:person}{/}\n{/}"
"{*work}{number:>6} {result:10} {?result=stays}task that was referred to them (--event {event}){;}{kind}{/}\n{/}"
"{?only_planned}{planned:+case}{;}{reassigned:+case}{/}{?work_reassigned} and {work_reassigned:+other item}{/}"
"{?only_planned} would be{/} reassigned to {to:person}"
"{?more}. Repeat the command to reassign the rest{/}"

"{;}{?done}{?repeated}already recorded: {/}" CASE_NOW
        "{?at}; recorded for {at:time}{/}{?due}; due {due:time}{/}"
        "{?answered_again_at}: the customer responded again at {answered_again_at:time}{/}"
        "{?counts_as_attempt}: \"{counts_as_attempt}\" counts as an attempt under the case's policy (reached_by){/}"
        "{?reopened}; the case was reopened because the customer can now be reached{/}"
        "{?pauses=no}; escalation is not paused: the policy allows only {pauses_used:+pause}{/}"
        "{?next_at}; the next reminder or escalation is at {next_at:time}{/}"
        "{*stands_by}. This is due to event {event}, recorded by {caller}; --event {event} undoes that too{/}"
        "{?can_undo}\nWrong customer? Run closedloopctl undo {case.number}{?by!=administrator} --by {by}{/}{/}"

        "{;}{?in_doubt}{reason}. When the database is available again, check the case before you repeat the command"
        "{;}{?put_off}not done: the database is not writable: {reason}. Nothing was changed. Check closedloopctl status, and try again when the database has recovered"
        "{;}not done: {reason:prose}{?case}. Currently, " CASE_NOW "{/}"
        "{?can_reopen}. To reopen it: closedloopctl reopen {case.number} --note WHY{/}{/}{/}{/}{/}\n{/}";

/* ---- silences, drills, signals ---------------------------------------------------------------------------------- */

static const char SILENCES[] =
        "{?data}{*data}silence {silence}: {scope}{?customer} ({customer:log}){/}\n"
        "  reason    {~}{reason:log}{/}\n"
        "  began     {began_at:time}, by {author:person}\n"
        "{?state=runs}  reminder  {remind_at:time}\n{/}"
        "  {?state=ending,over}ended{;}ends {/}     {until:time}{?changed_by}, set by {changed_by:person}{/}\n"
        "{?cases_held}  {?state=ending}releases{;}holds   {/}  {cases_held:+case}\n{/}{/}"
        "{;}no active silences\n{/}";

#define RATE_CHANGE \
        "{~}{verdict}. {text}{/}\n" \
        "{*periods}    {?#=1}before{;}after {/}    {rate_text} per 1,000 ({cases} of {responses} responses), {from} to {until}\n{/}" \
        "{?low_text}    interval  {low_text} to {high_text} of the earlier rate (95%)\n{/}"
static const char IMPROVEMENT[] =
        "{*data}improvement {number}: {~}{title:log}{/}\n"
        "  state       {state}{?done_on} on {done_on}{/}{?is_overdue}, overdue{/}\n"
        "  owner       {owner_name}{?department}, {department:log}{/}\n"
        "  due         {due}\n"
        "  {?cause}cause{;}topic{/}       {label:log}{?is_topic_missing} (no longer configured){/}{?unit}, in {unit}{/}\n"
        "{?notes}  notes       {~}{notes:log}{/}\n{/}"
        "{*matching}  matching    {cases:+case} since {since}{?cost.text}, {cost.text} lost or at risk{/}\n{/}"
        "{*effect}  effect      " RATE_CHANGE "{?periods}{*other_units}  other units " RATE_CHANGE "{/}"
        "{?is_preliminary}Preliminary until 90 days after completion.\n{/}"
        "A before-and-after comparison is not proof: other things may have changed too.\n{/}{/}{/}";

static const char IMPROVEMENTS[] =
        "{?data}NUMBER  STATE    DUE         EFFECT   {<person=13}OWNER{/} TITLE\n"
        "{*data}{number:>6}  {<8}{?is_overdue}overdue{;}{state}{/}{/} {due}  {<8}{?effect}{effect.verdict}{;}-{/}{/} {owner:person=13} {~}{title:log}{/}\n{/}"
        "{;}no improvements\n{/}";

static const char REVIEWS[] =
        "{?data}{*data}{review:>6} {submitted_at:time}  {~}{?name}{name:log}{;}{customer:log}{/}: {?case}in case {case}"
        "{;}{?delivery=accepted}sent to{;}{?delivery=pending}on the next list of{;}not sent to{/}{/} {recipient:person}{/}{/}\n"
        "{?comment}       {~}{comment:log}{/}\n{/}{/}To open a case: closedloopctl review open NUMBER\n{;}no responses to review\n{/}";

static const char DRILLS[] =
        "{?data}{*data}{drill:>5} {began_at:time} {~}{?fault}FAILED: {fault:prose}"
        "{;}{?told_at}passed: the alert for case {case} was delivered"
        "{;}{?case}case {case} is open, waiting for its alert{;}waiting for the response from Kafka{/}; times out at {until:time}{/}{/}{/}\n{/}"
        "{;}no drills have been run yet\n{/}";

static const char SIGNALS[] =
        "{?data}{*data}{kind} {name:log}, found {found}\n  {~}{words}{/}\n{/}{;}no signals: no source or account has gone silent, and no unit shows an unusual change\n{/}";

#define CELL(figure) \
        "{*" figure "}{?text}{text:>14}{;}{?part!=}{?n>9}{part:>8}{;}{part:>9}{/} of {n}{;}             -{/}{/}{/}"
#define GROUP_NAME "{<person=17}{?name}{?by=rep,manager}{name:person=17}{;}{name:name=17}{/}{;}(none){/}{/}"
#define FIGURE_LINES(test) \
        "{*definitions}{?is_hidden}{;}{?" test "}" \
        "{?key=in_time_own,working_wait,kept_confirmed,lost_earlier}{title}\n{<31}{/}{;}{title:31}{/}" \
        "{*figure}{?text}{text:>15}{;}{?basis}{basis:>15}{;}{?is_enough}  not yet known{;}not enough data{/}{/}{/}" \
        "{?range}  {<22}{?basis}{basis}{;}n = {n}{/}{/}{range}{/}{/}\n{/}{/}{/}"
/* The labels are too long for column headings, so they stand above the table. */
#define GROUP_TABLE(a, b, c) \
        "\n(1) {labels." a "}\n(2) {labels." b "}\n(3) {labels." c "}\n" \
        "{<person=17}{by}{/}  cases           (1)           (2)           (3)\n" \
        "{*groups}" GROUP_NAME "{cases:>7}" CELL(a) CELL(b) CELL(c) "\n{/}" \
        "{*all}{<person=17}total{/}{cases:>7}" CELL(a) CELL(b) CELL(c) "\n{/}"
static const char REPORT[] =
        "{*data}{?from}{from} to {;}until {/}{until}{?only}, {?only_by=rep,manager}{only:person}{;}{only:log}{/}{/}: {all.cases:+case}\n"
        "{all.excused} needed no call, {all.delayed:+late alert}\n"
        "now: {all.waiting} waiting for a call ({all.overdue} overdue)\n"
        "{*all}{?contacted}{~0}now contacted and not closed: {contacted}{?unresolved} (resolution overdue: {unresolved}){/}; contacted in the last 7 days: "
        "{contacted_week}, 7 to 29 days ago: {contacted_month}, earlier: {contacted_older}{/}\n{/}{/}"
        "{?is_restricted}an account's figures count only the cases that this reader can read in full\n{/}"
        "{?unvalued_losses}lost with no known value, so not included in the totals: {unvalued_losses:+case}\n{/}"
        "{?untold}not counted: {untold:+case} in units where nobody is notified\n{/}\n"
        "{<48}{/}{<22}basis{/}95% interval\n"
        FIGURE_LINES("key!=kept,kept_confirmed,at_risk,cost,lost,lost_earlier,lost_in_period")
        FIGURE_LINES("key=kept,kept_confirmed,at_risk,lost_in_period") FIGURE_LINES("key=lost,lost_earlier")
        "{?added}{~0}{added}{/}\n{/}" FUNNEL_TEXT
        "{?groups}{?by=rep}" GROUP_TABLE("in_time_own", "working_wait", "recovery") "{;}" GROUP_TABLE("in_time", "wait", "recovery") "{/}"
        "{?all.cost.n|all.lost_in_period.n}{?has_kept}" GROUP_TABLE("kept", "at_risk", "lost_in_period")
        "{;}" GROUP_TABLE("cost", "at_risk", "lost_in_period") "{/}{/}{/}"
        "{?all.unresolved|all.answered.n}\nResolutions\n{<person=17}{by}{/} overdue now   median time{?all.answered.n}     confirmed    reply rate said no{/}\n"
        "{*groups}" GROUP_NAME "{unresolved:>12}" CELL("resolution")
        "{?all.answered.n}" CELL("recovery_confirmed") CELL("answered") "{noes:>8}{/}\n{/}{/}"
        "{?all.sampled}\nStaff recorded {all.claimed:+contact}, and we asked customers to verify {all.sampled}.\n{<person=17}{by}{/}claimed  asked  answered     confirmed\n"
        "{*groups}" GROUP_NAME "{claimed:>7}{sampled:>7}{confirmed.n:>10}" CELL("confirmed") "\n{/}{/}"
        "{?causes}\ncause              cases{?all.cost.n}  {labels.cost}{/}\n"
        "{*causes}{<17}{name:name=17}{/}{cases:>7}{?all.cost.n}" CELL("cost") "{/}\n{/}"
        "{*no_cause}{<17}no cause recorded{/}{cases:>7}{?all.cost.n}" CELL("cost") "{/}\n{/}{?cause_coverage}{~0}{cause_coverage}{/}\n{/}{/}{/}";

#define SCORE_LINE(title, key) \
        "{?" key "_responses}" title "{" key "_text:>15} {" key "_responses:>10}  {" key "_range:17}{previous." key "_text}\n{/}"
#define SCORE_CELL(key) "{?" key "_range}{" key "_text:>8}{;}       -{/}"
#define SCORE_CELLS \
        "{responses:>9}{?collected.nps}" SCORE_CELL("nps") "{nps_change_text:>8}{/}" \
        "{?collected.csat}" SCORE_CELL("csat") "{/}{?collected.ces}" SCORE_CELL("ces") "{/}\n"
static const char SCORES[] =
        "{*data}{?from}{from} to {;}until {/}{until}{?only}, {?is_only_person}{only:person}{;}{only:log}{/}{/}: "
        "{*total}{?responses}{responses:+response}\n\n{<21}{/}responses  95% interval     previous period\n"
        SCORE_LINE("NPS ", "nps") SCORE_LINE("CSAT", "csat") SCORE_LINE("CES ", "ces")
        "{?promoter_text}{promoter_text} promoters, {passive_text} passives, {detractor_text} detractors\n{/}{;}no data\n{/}{/}"
        "{?groups}\n{by:25}responses{?collected.nps}     NPS  change{/}{?collected.csat}    CSAT{/}{?collected.ces}     CES{/}\n"
        "{*groups}{<25}{?name}{?is_by_person}{name:person=24}{;}{name:name=24}{/}{;}(none){/}{/}" SCORE_CELLS "{/}"
        "{*total}{<25}total{/}" SCORE_CELLS "{/}{/}{/}";

static const char TOPICS[] =
        "{*data}{?from}{from} to {;}until {/}{until}: {comments:+comment}, {unmatched} without a topic\n"
        "{?topics}\n{<25}topic{/}comments{?from}  previous period{/}\n"
        "{*topics}{<25}{label}{/}{count:>8}{?from}{previous:>17}{/}\n{/}{/}{/}";

#define CAUTIONS "{*cautions}{~0}{.}{/}\n{/}"
#define SIDE "{?text}{text}{;}-{/} (n = {n})"
#define SIDES(arm) \
        "{*" arm "}{?before.n|since.n}  {<9}" arm "{/}{*before}{<28}before " SIDE "{/}{/}{*since}since " SIDE "{/}\n{/}{/}"
static const char PILOT[] =
        "{*data}{from} to {until}\n{*units}{?name}{name}{;}(none){/}: {words}{?since} since {since}{/}\n{/}" CAUTIONS "\n"
        "{*figures}{title}: {words}{?finding=too-early,same}{?difference.range} ({difference.range}){/}{/}\n"
        SIDES("live") SIDES("control") SIDES("shadow") "{/}"
        "{*roi}\nnet of costs: {words}{?finding=too-early}{?net.range} ({net.range}){/}{/}\n"
        "{?gain.range}  kept in the live units {kept.text:>18}\n  less kept anyway       {anyway.text:>18}\n"
        "  margin on the rest     {gain.text:>18}\n{?won.text}  won, only in the range {won.text:>18}\n{/}{/}"
        "{?cost.text}  cost of the calls      {cost.text:>18}\n{/}"
        "{*break_even}{?text}  it breaks even if {text} of {n} customers stayed because of the calls{?stayed.text}; about {stayed.text} did{/}\n{/}{/}{/}"
        "{?outlook}  {outlook}\n{/}\n{*method}{~0}{.}{/}\n{/}{/}";

static const char BASELINE[] =
        "{*data}{from} to {until}\n" CAUTIONS "\n{<41}{/}  95% interval         n  detectable\n"
        "{*figures}{title:30}{*all}{?text}{text:>11}  {range:16}{n:>6}  {can_see.text}"
        "{;}{?is_recorded}not enough data{;}unknown{/}{/}{/}\n{/}"
        "\nunit          customers      on time    mean wait second score         kept\n"
        "{*units}{<16}{?name}{name:name=16}{;}(none){/}{/}{customers:>7}"
        "{%.}{?@!=name,customers}{?text}{text:>13}{;}            -{/}{/}{/}\n{/}{/}";

static const char CHART[] =
        "{*data}{?points_missing}no control limit yet: it needs {points_missing:+more point}"
        "{;}usually {usual}% are dissatisfied; sigma z is {sigma_z}{/}\n"
        "from       to       responses flagged      %  limit\n"
        "{*points}{from} {to} {answers:>7} {unhappy:>7} {percent:>6} {limit:>6}{?above}  ABOVE{/}\n{/}\n"
        "{*charts}{unit}, {plot.title}: {?has_line}usually {usually}, {beyond:+point} beyond the limit ({kind}){;}too early to say{/}\n{/}"
        "{*shifts}case {case}, {from} to {to}{?cause}, {cause}{/}\n" SHIFT_LINES "{/}{/}";

/* ---- a customer ------------------------------------------------------------------------------------------------- */

#define FORGOTTEN_BEFORE "{?forgotten_before_at}An earlier erasure was requested at {forgotten_before_at:time}.\n{/}"
#define SUBJECT "{?customer}customer {customer:log}{;}the customer without an ID{/}"
#define OTHER_MATCHES \
        "{*other_matches}  {~4}{?customer}--customer {customer:log}{;}--case {*case_numbers}{.}{/}{/}  ({?name}{name:log}; {/}" \
        "matches by {match}{?customer}{?case_numbers}; case {*case_numbers}{.}{,}{/}{/}{/}){/}\n{/}" \
        "{?has_more_matches}  and more\n{/}" \
        "{?other_dead_letters}  {~4}--exact --customer TEXT  (their name, phone number or shared address is in dead letter " \
        "{*other_dead_letters}{.}{,}{/}){/}\n{/}"
#define AMBIGUOUS(done) \
        "{~0}Nothing was " done ": \"{customer:log}\" is not a stored customer ID and may match more than one person. Repeat the command for each match that is this person:{/}\n" OTHER_MATCHES \
        "{~0}If it is the ID of a customer who is not listed, add --exact.{/}\n"
#define SHARED_ID "{?is_shared}{~0}This ID has more than one name or email address, so it may belong to several people, or the details may have been corrected.{/}\n{/}"
#define PLACE "{topic}/{partition} offset {offset}"

static const char EXPORT[] =
        "{*data}{?is_ambiguous}" AMBIGUOUS("exported") "{;}"
        "Data stored about " SUBJECT ", {at:time}\n" FORGOTTEN_BEFORE SHARED_ID
        "{?cases|beside|dead_letters|stored_webhooks}{;}Nothing was found.\n{/}"
        "{?other_matches|other_dead_letters}\nNot included, but possibly the same person\n" OTHER_MATCHES "{/}"
        "{*cases}\n{*case}case {number}: {state}{?outcome}, {outcome}{/}{?cause}, cause {cause}{/}, owner {owner:person}\n{/}"
        "{*responses}{~4}" ANSWER ", submitted {submitted_at:time}{/}\n" STORED_FIELDS "{/}"
        "{?second_at}their next score: {second_score} of 10, {second_at:time}\n{/}"
        "events\n{*events}  {at:time} {kind:8} {by:person}{?detail.result}: {detail.result}{/}"
        "{?detail.reference}, reference {detail.reference}{/}{?detail.amount}, amount {detail.amount}{/}" CORRECTIONS "\n"
        "{?detail.note}    {~}{?by=roster}{detail.note:prose}{;}{detail.note}{/}{/}\n{/}{/}"
        "{?confirmed}asked whether they were reached: {confirmed}\n{/}"
        "messages\n{*deliveries}" DELIVERY_LINE "{/}{/}"
        "{*beside}\n{what}\n{%row}    {@:20} {~}{.}{/}\n{/}{/}"
        "{*dead_letters}\ndead letter {dead_letter} (" PLACE ")\n"
        "    {?is_theirs}{value}{;}contains their ID, but may belong to somebody else; see v_dead_letter{/}\n{/}"
        "{*stored_webhooks}\nwebhook that waits for Kafka ({topic}), received {received_at:time}\n"
        "    {?is_theirs}{value}{;}contains their ID, but may belong to somebody else{/}\n{/}{/}{/}";

static const char FORGET[] =
        "{*data}{?is_ambiguous}" AMBIGUOUS("erased") "{;}"
        "{~0}{?only_planned}Nothing was changed. This is what erasing " SUBJECT " would do."
        "{;}{?cases|beside|dead_letters|stored_webhooks}{?customer}Customer {customer:log}{;}The customer without an ID{/} was erased"
        "{;}Nothing was found for {customer:log}, so nothing was erased. The request was recorded{/}"
        ": {at:time}, requested by {by:log}.{/}{/}\n" FORGOTTEN_BEFORE SHARED_ID
        "{?is_in_files}{~0}NOT FINISHED: a backup is running, or the database is not writable. The erasure will finish automatically. Keep this report, and repeat the command to confirm.{/}\n{/}"
        "{?cases|beside|dead_letters|stored_webhooks}\n{?only_planned}Would be erased{;}Erased{/} here\n{;}{?only_planned}\nNothing is stored under this ID.\n{/}{/}"
        "{?cases}  cases         {~}{*cases}number {case.number}{?case.is_anonymous} with ID {case.id}{/}"
        "{?case.state!=closed} ({case.state} until now){/}{,}{/}: "
        "the customer's identity{/}\n"
        "  responses     {~}{answers}: {*fields}{name}{,}{/}{/}\n{/}"
        "{?notes}  notes         {notes}\n{/}"
        "{?unsent}  messages      {unsent} not yet sent\n{/}"
        "{*cases}{*task_holders}  open task     {~}a commitment or appointment of {.} in case {case.number}; "
        "please tell them{/}\n{/}{/}"
        "{?dead_letters}  dead letters  {~}{*dead_letters}number {dead_letter}{,}{/}{/}\n{/}"
        "{?stored_webhooks}  webhooks      {~}waiting for Kafka: {*stored_webhooks}received {received_at:time}{,}{/}{/}\n{/}"
        "{*beside}{?is_first}{?is_personal}  other data    {~}{what}{/}\n{/}{/}{/}"
        "{?other_matches|other_dead_letters}\nNOT ERASED, but possibly the same person. If so, repeat the command with:\n" OTHER_MATCHES "{/}"
        "\nKept here\n"
        "{?cases}  statistics    scores, times, territory, owner, outcome\n{/}"
        "{?kept_fields}  fields        {~}{*kept_fields}{name}{,}{/}{/}\n{/}"
        "{*beside}{?row.kind=unsubscribed,stopped,bounced}  a hash        of an address that must not receive messages ({row.kind})\n{/}{/}"
        "  a marker      {~}to reject earlier responses with this ID if they are read again{/}\n"
        "  mentions      {~}in other cases' comments, notes and email senders; these were not searched{/}\n"
        "{?elsewhere.sync_channels}\nErased through sync\n{*elsewhere.sync_channels}  channel       {~}{.}: blanking "
        "{?only_planned}would be{;}is{/} queued; closedloopctl deliveries --case NUMBER shows when it is accepted{/}\n{/}{/}"
        "\nCopies to remove in other systems\n"
        "{*cases}{*responses}{?topic!=" MANUAL_TOPIC "}  Kafka         " PLACE ", response {response:log}\n{/}{/}{/}"
        "{*beside}{?row.topic}  Kafka         {row.topic}/{row.partition} offset {row.record_offset}\n{/}{/}"
        "{*dead_letters}  Kafka         {~}" PLACE "{?elsewhere.dead_letter_topic}, and its copy in "
        "{elsewhere.dead_letter_topic}{/}{/}\n{/}"
        "{*elsewhere}  Kafka         {~}{*topics}{.}{,}{/}: responses that were never stored here, and earlier versions of "
        "edited ones; closedloopctl why --customer ID --since TIME finds them{/}\n"
        "{*platforms}  platform      {.}: the customer's responses\n{/}"
        "{?events_topic}{*cases}  Kafka         {events_topic}, key {case.id}\n{/}{/}"
        "{?cases}{?acts_topic}  Kafka         {acts_topic}: actions on these cases\n{/}{/}"
        "{*messages}  messages      {count} to {name:prose}\n{/}"
        "{?cases}{?digest_readers}  digests       {~}to {*digest_readers}{.}{,}{/}, which may name or quote the customer{/}\n{/}{/}"
        "{?cases}{?inbox}  mailbox       {inbox}: replies to these messages\n{/}{/}"
        "{?postgresql}  PostgreSQL    {~}the old rows stay in its files until VACUUM FULL, and in its write-ahead log and "
        "WAL archives for as long as those are kept{/}\n{/}"
        "{*copy_details}  copy          {file}{?expires_at}: will be deleted automatically at {expires_at:time}{/}\n{/}"
        "{*tables}  table         {.}: the customer's row, if it has one\n{/}"
        "{*backups}  backup        {.}\n{/}"
        "  backups       {~}all existing ones{?last_backup}, such as {last_backup}{/}; a restore on this machine "
        "repeats the erasure{/}\n{/}{/}{/}";

/* ---- Kafka and configuration ------------------------------------------------------------------------------------ */

static const char DEAD_LETTERS[] =
        "{?data.left}dead letter {data.left} was dismissed; you can still reprocess it with closedloopctl replay {data.left}\n"
        "{;}{?data}{*data}{dead_letter:>7} {recorded_at:time} {topic}/{partition} offset {offset}, {bytes} bytes: {reason:log} "
        "({state})\n{/}"
        "{;}no dead letters\n{/}{/}";

/* Of a source; or dead letters. */
static const char PARTITION[] = "{*data}partition {partition} of \"{topic}\" resumes at offset {to}\n"
                                "{?skipped>0}{skipped:+record} skipped and recorded as a gap\n{/}{/}";
static const char CLOCK_TRUST[] = "{?data.was_in_doubt}The clock is now trusted. Held reminders and escalations resume."
                                  "{;}The clock was already trusted, so nothing was held.{/}\n"
                                  "Any steps that an incorrect clock postponed are rescheduled.\n";
static const char DELIVERIES[] = "{?data}{*data}" DELIVERY_LINE "{/}{;}no matching messages\n{/}";

static const char REPLAY[] =
        "{*data}{?source}{read} read again: {satisfied} satisfied, {unjudgeable} unclassified, {unreadable} unreadable, {unhappy} flagged.\nFlagged: {known} already known, {opened} opened a case, {joined} joined one, {without_customer} without a customer ID"
        "{?growing}, {growing:+part} of multi-part responses{/}.\n"
        "{?too_old}New cases older than max_age: {too_old}. These are listed for staff, but trigger no alert or escalation.\n{/}"

        "{;}{found} found: {replayed} replayed, {flagged} of them flagged; {unreadable} still unreadable"
        "{?without_source}; {without_source} from topics that no source reads{/}"
        "{?deadly}; {deadly} skipped because of the risk of another crash{/}"
        "{?refused}; {refused:+action} still refused: {refusal:log}{/}\n{/}{/}";

static const char AUDIT[] =
        "{*data}{?outcomes}{records:+record} since {since:time}{?responses=$records}{;}, containing {responses:+item}{/}\n"
        "{%outcomes}{?.}{.:>8} {@}\n{/}{/}"
        "{?outcomes.rule_changed}{~}rule_changed: the current rules flag these responses, but the earlier rules did not. To send their alerts, run closedloopctl replay.{/}\n{/}"
        "{?outcomes.before_start}{~}before_start: these responses precede source.start, so they were never read. "
        "To send their alerts, use --since TIME --repair.{/}\n{/}"
        "{*expired}{~2}Source \"{source}\", partition {partition}{?held_from}: Kafka holds nothing before {held_from:time} "
        "(offset {first_offset}), so the earlier period was not checked"
        "{;}{?first_offset>0}: Kafka has deleted all records{;} is empty{/}, so no records were checked{/}.{/}\n{/}"
        "{?missing}\nsource       partition    offset reason         response\n"
        "{*missing}{?#>100}{;}{source:12} {partition:>9} {offset:>9} {reason:14} {response_id:log}{?case} (case {case}){/}\n{/}{/}"
        "{?missing>100}(showing the first 100; --json lists up to 10,000)\n{/}"
        "{*reasons}{~2}{reason} ({count}): {cause}. {remedy}.{/}\n{/}{/}"
        "{*sources}{?warning}{~2}WARNING, source \"{source}\": {warning}. If this is intended, use --dismiss.{/}\n{/}"
        "{?unnotified}{~2}WARNING, source \"{source}\": {unnotified:prose}. See closedloopctl when NUMBER.{/}\n{/}"
        "{?note}{~2}Note, source \"{source}\": {note}. No action is needed if this is intended.{/}\n{/}"
        "{?error}{~2}INCOMPLETE, source \"{source}\": {error}{/}\n{/}"
        "{?clean}{?open_findings}{~2}Source \"{source}\" still has {open_findings:+finding} outside these records. If Kafka "
        "no longer holds them, use --dismiss.{/}\n{/}{/}{/}"
        "{?repair}{repaired:+response} repaired.\n{?outcomes.too_old}{~2}In this period, {outcomes.too_old:+response} arrived too late for an alert (source.max_age). The catch-all owner gets a daily list of such responses.{/}\n{/}{/}"
        "{?expired_unread}{~2}LOST: {expired_unread:+record} expired unread (see v_gap). Resend the lost records, then use --dismiss.{/}\n{/}"
        "{?outcomes.missing}MISSING: {outcomes.missing:+flagged response} {?repair}could not be repaired{;}triggered no alert{/}.\n{/}"
        "{?clean}{?has_warnings}Customers may have been missed; see the warnings above"
        "{;}Nothing is missing{?expired} among the records that Kafka still holds{/}{/}.\n{/}"
        "{;}{dismissed:+finding} dismissed.\n{/}{/}";

/* Of one message, or of several. */
static const char MAP_TEST[] =
        "{?data.source}{*data}{?reason}cannot be read: {reason}{?limit}; {limit}{/}{*id_at}{?#=1} at {;} or {/}{.}{/}\n" NEAR_KEYS "{;}" EXPLAINED "{/}{/}"

        "{;}{*data}{?reason}{<20}(record {#}){/} cannot be read: {reason}{?limit}; {limit}{/}"
        "{;}{id:20} {verdict:16} {~}{becomes:prose}{*routes}{?decided} (route {route}{?name}, {name}{/}){/}{/}{/}{/}\n{/}"
        /* A wrong path is missing from every message, so the first stands for all. */
        "{*data}{?#=1}{?near}\n{~4}paths missing from the first record{?fields}:{*fields}{?why}{?near} {name}{/}{/}{/}{/}{/}\n"
        NEAR_KEYS "\n{/}{/}{/}"
        "{data:+record}:{*about.verdicts}{?#>1},{/} {count} {verdict}{/}"
        "{?about.unreadable}{?about.verdicts},{/} {about.unreadable} cannot be read{/}\n{/}";

static const char STORY[] =
        "{*data}{%.}{?@=story,counterpart}{?number}"
        "{?@=counterpart}\n---- {?is_won}{=A similar case that we recovered}{;}{=A similar case that missed its deadline}{/}\n\n{/}"
        "{customer}{?account}, {account}{/}: {ending} (#{number}, {year})\n"
        "{~2}{answer}{?comment}{?answer}: {/}{comment}{/}{/}\n\n"
        "{*steps}  {day:10} {time}  {~}{words}{?note} {note}{/}{/}\n{/}"
        "{?left_out}  {=Steps not shown: %left_out%.}\n{/}\n"
        "{?numbers}{*numbers}{title}: {text}{,}{/}.\n{/}{?cause}{=Cause: %cause%.}\n{/}"
        "{?callers}{=Thanks to %callers%.}\n{/}{?helpers}{=Also involved: %helpers%.}\n{/}"
        "{?departments}{=The fix came from %departments%.}\n{/}"
        "{?may_quote}{;}{=Names are hidden because the customer hasn't agreed to be quoted.}\n{/}"
        "{/}{/}{/}{?counterpart}{;}\n{=No similar case was found within %days% days.}\n{/}{/}";

static const char TEST[] =
        "{*data}{*stories}{?passed}ok    {;}FAILS {/}{file}\n"
        "{?words}{words}\n{/}{/}"
        "{?stories}{passed} passed, {failed} failed{;}there are no scenario tests in stories.d{/}\n{/}";

#define EFFECT_LINE(title, key) \
        "{?running." key "|planned." key "}  {<34}" title "{/}{running." key ":>9}{planned." key ":>9}\n{/}"
#define EFFECT \
        "\n{?responses}{<36}{responses:+response}, last {days} days{/}  running  planned\n" \
        "  {<34}flagged{/}{running.flagged:>9}{planned.flagged:>9}\n" \
        EFFECT_LINE("  no case: no customer ID", "anonymous") EFFECT_LINE("  no alert: shadow or too old", "silent") \
        EFFECT_LINE("  copy sent to others (inform)", "informed") \
        EFFECT_LINE("unreadable or unclassified", "unclassified") EFFECT_LINE("  matched by a review rule", "reviews") \
        "{*simulation}{%totals}{?@=cases,alerts,reminders,escalated,messages}" \
                "  {<34}simulated {title}{/}{old:>9}{value:>9}\n{/}{/}" \
                "{?simulated!=$responses}  (only {simulated} were simulated; closedloopctl rehearse simulates all)\n{/}{/}" \
        EFFECT_LINE("simulated messages to customers", "customer_messages") \
        "{?simulation_error}  {~}not simulated: {simulation_error}{/}\n{/}" \
        "{?no_longer_flagged}{no_longer_flagged:+response} would NO LONGER be flagged.\n{/}" \
        "{?newly_flagged}{newly_flagged:+response} would newly be flagged.\n{/}" \
        "{?reclassified}{reclassified:+response} would get a different severity or policy.\n{/}" \
        "{?rerouted}{~2}{rerouted:+response} would be routed differently: {*moves}{responses} from {from:person} to {to:person}{,}{/}.{/}\n{/}" \
        "{;}{?error}{;}Kafka has no responses from the last {days} days to test this change with.\n{/}{/}" \
        "{?error}{~0}{?responses}Not all{;}No{/} recent responses were compared: {error}{/}\n{/}" \
        "{?decoded_differently}{~0}The comparison reads and decodes records with the running settings; closedloopctl " \
        "rehearse uses the new ones.{/}\n{/}\n"

static const char RELOAD[] =
        "{*data}{?words}{words:prose}\n{/}{?changes}{?end=loaded}{changes:prose}\n{;}{?only_planned}{changes:prose}\n{/}{/}{/}"
        "{*effect}" EFFECT "{/}"
        "{?only_planned}{?change.is_large}A change this large can mean a truncated or wrongly sorted file.\n{/}{/}"
        "{?end=loaded}configuration loaded{/}"
        "{?end=waits}accepted: the configuration becomes active when every instance has it{/}"
        "{?end=planned}{?changes}Plan: {change.edits:+edit}, not applied. To apply: closedloopctl reload{?change.needs_yes} --yes{/}"
                "{;}{?restart_needed}Nothing to reload, but a restart is needed.{;}No changes: the files match the running configuration.{/}{/}{/}"
        "{?end=refused}rejected: keeping the previous configuration{/}"
        "{?end=later}not reloaded; try again later{/}\n{/}";

/* ---- status ----------------------------------------------------------------------------------------------------- */

#define TROUBLE \
        "{~2}{?#=1}UNHEALTHY{;}ALSO{/}: {what}{?source}, source \"{source}\"{/}{?channel}, channel \"{channel}\"{/}" \
        "{?person}, person \"{person:person}\"{/}{?host}{?channel} and {other_channels} more{/} at {host}{/}." \
        "{?fault!=unknown} Where to look: {fault}{/}{/}\n" \
        "{?words}  detail     {~}{words:prose}{/}\n{/}" \
        "{?reply}  reply      {~}{reply:log}{/}\n{/}" \
        "{?since}  since      {since}\n{/}" \
        "{*waiting}  waiting    {~}{messages:+message}{?and_more} or more{/}, the oldest due at {since}" \
        "{?fell_over}. {fell_over} timed out here, so the recipient's next channel or manager was tried too. Retries continue on this channel.{/}{/}\n" \
        "{?next_at}  next       {~}at {next_at}, the oldest message {?next_channel}also goes to {reader:person} via \"{next_channel}\"" \
        "{;}times out (channel.patience). {reader:person} has no other channel, " \
        "so if it is an owner's alert, their manager is notified{/}{/}\n{/}{/}" \
        "  why        {~}{cause}{/}\n" \
        "  what to do {~}{advice}{/}\n"

static const char STATUS[] =
        "{*data}{?well}{?starting}Starting: waiting for a Kafka broker."
        "{;}{?all_shadow}All is well, but nobody is notified because every route has mode = \"shadow\"."
        "{;}All is well. Responses are being processed and notifications are being sent.{/}{/}\n"
        "{;}{*troubles}" TROUBLE "{/}"
        "{?more_troubles}{more_troubles:+more problem}\n{/}{/}"
        "{*hints}{~13}HINT         {what}{?source}, source \"{source}\"{/}{?person}, person \"{person:person}\"{/}{/}\n"
        "{?words}  detail     {~}{words:prose}{/}\n{/}  why        {~}{cause}{/}\n  what to do {~}{advice}{/}\n{/}\n"

        "{*restore}{~13}RESTORED     {at}: {words}{/}\n{/}"
        "{~13}closedloopd  {version}, up {uptime_seconds:clock}, {records_read:+record} read{/}\n"
        "{~13}config       {?configuration}{configuration}, {/}loaded at {configuration_loaded_at}"
        "{?last_reload_successful}{;}; the last reload was rejected{/}{/}\n"
        "{?restart_needed}{~13}restart      needed to apply {*restart_needed}{.}{,}{/}{/}\n{/}"
        "{*instances}{~13}instance     {name}{?is_this} (this one){/}: {version}, last seen at {seen_at}, config {files}"
        "{?differs} (NOT ACTIVE){/}{?state.clock}; its clock is {state.clock}{/}{/}\n"
        "{?state.partitions}{~13}  reads      {state.reads}; {state.lag} behind{/}\n{/}"
        "{?leases}{~13}  leases     {*leases}{?#>8}{;}{?#>1}, {/}{name}{/}{/}{?leases>8}, ...{/}{/}\n{/}{/}"
        "{*kafka}{~13}kafka        {health}; {partitions:+partition}, {lag:+record}{?acts} and {acts_lag:+action}{/} behind"
        "{?partitions_unknown}; the lag of {partitions_unknown:+partition} is not known yet{/}{/}\n"
        "{?gaps}{~13}gaps         {gaps:+gap} with {gap_records:+unread record}; see the SQL view v_gap{/}\n{/}{/}"
        "{~13}database     {?store=ok}ok{;}see above{/}"
        "{?store_check}{;}; PostgreSQL (use its tools for backups and integrity checks){/}{*store_check}"
        "{?is_done}{?is_too_large}; too large to check while in use, so each backup is checked instead"
        "{;}; integrity check passed{/}"
        "{;}; integrity check running, {checked} of {tables} tables done{/}{/}{/}\n"
        "{*backup}{~13}backup       {?last_at}last verified at {last_at}, \"{file}\"{;}{?restore}none since the restore{;}NONE YET{/}; run closedloopctl backup{/}"
        "{?under_way}; a backup is running ({percent}% done){/}{/}\n{/}"
        "{*clock}{?in_doubt}{~13}clock        see above; {cases_held:+case} with reminders or escalations on hold{/}\n{/}{/}"
        "{*cases}{~13}cases        {open} open ({overdue} overdue), {contacted} contacted, {closed} closed{/}\n"
        "{/}"
        "{*webhooks}{~13}webhook      source \"{source}\": {accepted} accepted{?accepted}, the last at {accepted_at}{/}"
        "{?refused}; {refused} REJECTED, the last at {refused_at} ({reason}){/}{/}\n{/}"
        "{?webhooks_waiting}{~13}webhook      {webhooks_waiting} stored until Kafka takes them, the oldest since {webhooks_since}{/}\n{/}"
        "{*polls}{~13}poll         source \"{source}\": {produced:+record} written to Kafka; "
        "{?polled_at}last complete poll at {polled_at}{;}no complete poll yet{/}{?error}; FAILING, see above{/}"
        "{?retry_at}; paused until {retry_at} at the platform's request{/}{/}\n{/}"
        "{*funnel}{~13}last day     {readable:+response}: {satisfied} satisfied, {flagged} flagged"
        "{?unclassified}, {unclassified} unclassified{/}{?unreadable}; {unreadable:+unreadable record}{/}"
        "{?ignored}; {ignored:+ignored record}{/}{/}\n"
        "{?flagged}{~13}  flagged    {opened} opened a case{?joined}, {joined} joined one{/}{?too_old}, {too_old} too old{/}"
        "{?anonymous}, {anonymous} anonymous{/}{?duplicate}, {duplicate:+duplicate}{/}{?updated}, {updated:+update}{/}; "
        "{delivered:+notification} delivered{/}\n{/}{/}"
        "{*audit}{~13}audit        {?audited_at}last completed at {audited_at}{;}none yet; it runs every six hours{/}"
        "{?missing}; {missing} MISSING{/}{?running}; an audit is running{;}{?due}; an audit is due{/}{/}"
        "{*sources}{?error}; the last audit of \"{source}\" was incomplete{/}{/}{/}\n{/}"
        "{*figures}{~13}30 days      {?in_time.text}{in_time.text} contacted on time{;}not enough data{/}"
        "{?wait.text}, half within {wait.text}{/}{?recovery.text}; {recovery.text} recovered{/}{/}\n{/}"
        "{?silences}{~13}silences     {silences} active; see closedloopctl silences{/}\n{/}"
        "{?drill_passed_at}{~13}drill        last passed at {drill_passed_at}{/}\n{/}"
        "{?dead_letters}{~13}dead letters {dead_letters:+record}; see closedloopctl dead-letters{/}\n"
        "{?paused_by_dead_letters}             dead-letter storage is full, so CONSUMING IS PAUSED\n{/}{/}"
        "{?events_waiting}{~13}events       {events_waiting} queued for Kafka, the oldest since {events_since}{/}\n{/}"
        "{?anonymous}{~13}anonymous    {anonymous_answers:+flagged response} without a customer ID opened no case; by territory: "
        "{*anonymous}{?#>6}{;}{?#>1}, {/}{?territory}{territory}{;}unknown{/} {answers}{/}{/}"
        "{?anonymous>6}, ... (see the SQL view v_anonymous){/}{/}\n{/}"
        "{*unknown_owners}{~13}owners       source \"{source}\": {words}{/}\n{/}"
        "{*unknown_territories}{~13}territories  source \"{source}\": {words}{/}\n{/}"
        "{*outbox}{~13}messages     {pending} queued, {on_their_way} in flight"
        "{?failed}; {failed} failed (see closedloopctl deliveries --failed){/}{/}\n{/}{/}";

static const char DOCTOR[] =
        "{*data}{*findings}{~8}{<7}{?level=fault}FAULT{;}{level}{/}{/} {check}: {words:prose}{/}\n"
        "{?advice}        -> {~}{advice}{/}\n{/}{/}\n"
        "{?faults|warnings}{faults:+fault}, {warnings:+warning}.{;}No problems found.{/}\n{/}";

/* ---- the others ------------------------------------------------------------------------------------------------- */

static const char SYNC[] = "{*data}sending {?case}case {case}{;}{?all}all cases{;}all cases that are not closed{/}{/}; "
                           "closedloopctl deliveries shows the results\n{/}";
static const char RETRY[] = "{*data}{?delivery}retrying delivery {delivery} now{;}{queued:+notification} queued again"
                            "{?skipped}; {skipped} skipped as no longer needed{/}{/}\n{/}";
static const char CLUSTER_ACCEPT[] = "Kafka cluster accepted; closedloopctl status shows the progress\n";
static const char NOTIFY_TEST[] =
        "{*data}{?accepted}accepted{;}NOT accepted{/}: {answer}\n{?show_message}\nThe message was:\n{sent}\n{/}{/}";
static const char DIGEST[] = "{*data}{title}\n{scope}\n" DIGEST_TEXT("{~0}", "{/}\n") "{/}";
static const char DIGEST_SEND[] = "digest {data.digest} is on its way to {data.reader:person}\n";
static const char DRILL[] = "drill {data.drill} is on its way; closedloopctl drills shows its progress\n";
static const char BACKUP[] = "{*data}{?made}backup made and verified: {words}{;}no backup was made: {words}{/}\n{/}";

#define BURDEN "{per_week.text:>9}{most:>9}{stood_in:>9}{reminders:>11}{escalations:>10}{off_hours:>9}\n"
#define SCORE_VALUES(key, title) "{?" key "}  {<18}" title "{/}{~}{*" key "}{value:log} ({count_text}){,}{/}{/}\n{/}"
static const char ASSESS[] =
        "{*data}{*warnings}{~2}Warning: {.}{/}\n\n{/}"
        "{~0}{finding}.{/}\n{responses:+response}{?from_text}, {from_text} to {until_text}{/}\n\n"
        "{*figures}{title:18}{text:>12}  {note}\n{/}{?change}{score_name}: {change}.\n{/}"
        "{?top_units}\n{<30}Unit{/}dissatisfied   share{score_name:>7}\n{/}"
        "{*top_units}{<30}{name:name=28}{/}{count_text:>12}{share_text:>8}{score_text:>7}\n{/}"
        "{?comments}\nTopics of {comments:+comment} from dissatisfied customers:\n{/}{*topics}{count_text:>8}  {name}{?word} (most often “{word}”){/}\n{/}"
        "{?unmatched}{unmatched_text:>8}  in none of the topics\n{/}"
        "\n{*workload}{~0}Calling everyone within 24 hours would mean {calls:+call} of {minutes} minutes each (--minutes).{?rate_note} {rate_note}{/}{/}\n{/}"
        "{?pilot_advice}{~0}{pilot_advice}{/}\n{;}{*pilot}{~0}To detect a {gain}-point rise in retention, a pilot needs {customers_text} dissatisfied customers"
        "{?weeks_text} ({weeks_text} weeks){/}.{/}\n{/}{/}"
        "\nHow the file was read{?sheet} (sheet {sheet:log}){/}, with the count of each value:\n"
        "{*scores}  {~}\"{question}\": {title}{/}\n" SCORE_VALUES("dissatisfied", "dissatisfied")
        SCORE_VALUES("others", "not dissatisfied") SCORE_VALUES("not_counted", "not counted") "{/}"
        "\nColumns used:\n{*columns}  --{role:10}{column}{?is_guess} (a guess){/}\n{/}"
        "{?not_comments}Not used as comments (praise, choices or unrelated):\n{/}{*not_comments}  {.}\n{/}"
        "{?guesses}\nGuesses:\n{/}{*guesses}  {~}{text} (--{option}){/}\n{/}"
        "{?left_out}\nNot included:\n{;}{?unused_columns}\nNot included:\n{/}{/}{*left_out}  {~}{text}{?option} (--{option}){/}{/}\n{/}"
        "{?unused_columns}  {~}Unused columns: {*unused_columns}“{.}”{,}{/}.{/}\n{/}"
        "\nUse --html for a one-page report with charts, quotes and the method.\n{/}";

static const char REHEARSE[] =
        "{*data}{from} to {until}{?begins_later} (no earlier response was found){/}; nothing was sent\n"
        "{*answers}{~0}{read:+response}; flagged: {flagged}{?joined}; joined an existing case: {joined}{/}"
        "{?repeated}; repeated: {repeated}{/}{?anonymous}; anonymous: {anonymous}{/}"
        "{?too_old}; too old to alert: {too_old}{/}{?unjudgeable}; could not be classified: {unjudgeable}{/}"
        "{?unreadable}; unreadable: {unreadable}{/}{?undated}; left out, without a readable ID or time: {undated}{/}{/}{/}\n"
        "{*answers}{?shadow}{~0}Left out: {shadow} of {flagged}, whose routes are shadow or control. To include them, simulate a copy of the configuration in which these routes are live.{/}\n{/}{/}"
        "{~0}Assumed: {assumed.react}% of the alerts, reminders and requests for help lead to a call within {assumed.within}, "
        "and every call reaches the customer (--react, --within). Each case takes {assumed.minutes} minutes of work (--minutes).{/}\n\n"
        "{?is_compared}{<28}{/}         new         old   difference\n{/}"
        "{%totals}{title:28}{?text}{text:>12}{;}           -{/}"
        "{?is_compared}{?old_text}{old_text:>12}{;}           -{/}{?change}{change:>13}{/}{/}\n{/}"
        "{?people}\n{<20}{/}   alerts  most in  as sub-            asked for  outside\n"
                   "{<20}{/}   a week   a week  stitute  reminders      help    hours\n{/}"
        "{*people}{<20}{name:name=20}{/}" BURDEN "{*old}{<20}  old{/}" BURDEN "{/}{/}"
        "\n{*hours}{title}\n{*points}{?label=00:00,12:00}{label}{/}{value:>6}{?label=11:00,23:00}\n{/}{/}{/}"
        "\n{<32}{/}   cases  not on time\n{*absences}{<32}Handled by a substitute{/}{cases:>8}{missed:>13}\n{/}"
        "{*holidays}{<32}{name:name=32}{/}{cases:>8}{missed:>13}\n{/}"
        "{?calendars_not_read}Subscribed leave calendars were not read.\n{/}{/}";

#define RATIOS "{precision:>11}{recall:>8}{f1:>6}"
static const char MODEL_TRAIN[] =
        "{*data}{~0}Wrote {output}, trained on {comments:+comment}."
        "{?without_text} Left out without text: {without_text}.{/}{?without_label} Left out without a label: {without_label}.{/}{/}\n"
        "{*warnings}{~4}Warning: {.}{/}\n{/}"
        "\nCross-validation ({folds} folds):\n{<40}{/}comments  precision  recall    F1\n"
        "{*labels}{<40}{label}{/}{comments:>8}" RATIOS "\n{/}{?binary}{;}{<48}all labels{/}" RATIOS "\n{/}"
        "{?from!=causes}{*labels}{?is_main}\nA rule \"{field} >= threshold\" on these comments:\n"
        "threshold  precision  recall    F1  flagged  more cases\n"
        "{*thresholds}{threshold:>9}" RATIOS "{flagged:>9}{more_cases:>12}\n{/}{/}{/}"
        "{~0}{?flagged_by}More cases: in addition to the {cases} flagged by {flagged_by}."
        "{;}Without scores (--score), every flagged comment counts as one more case.{/}{/}\n{/}{/}";

static const char MIGRATE_STORE[] =
        "{*data}{?tables}table                 rows  checksum (identical in both)\n{*tables}{table:14}{rows:>12}  {digest}\n{/}\n"
        "{~0}{?to}All data is now in \"{to}\". Set store.sqlite to this file on one machine. Do not start an instance on PostgreSQL again"
        "{;}All data is now in PostgreSQL. The SQLite file still holds customer data, so remove it once the service is working. Do not start "
        "closedloopd on that file again{/}, or people will be notified twice.{/}\n"
        "{;}The tables and views are up to date.\n{/}{/}";
