"""The intended differences from the baseline. A release empties this list.

Each function's docstring gives the reason, and its result says whether the change explains one Difference (see differences.py). Keep that
condition no wider than the change. With `diverges`, the builds take different courses from there on, so the rest of the input is not
compared. A change is not excused against a commit that already lists it under the same name."""

import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta

from differences import ABSENT, members


@dataclass(frozen=True)
class Change:
    name: str
    reason: str
    applies: Callable
    diverges: bool


CHANGES = []


def intended(diverges=False):
    def add(function):
        CHANGES.append(Change(function.__name__, " ".join(function.__doc__.split()), function, diverges))
        return function
    return add


# ---- Readings of a response

def responses_of(difference):
    """The record that the player has just explained or read. Scores, trails and a case's territory show only later, so all records count."""
    is_shown_later = difference.record.get("table") == "score" or re.search(r"territory$|^columns\.trail\.", difference.path)
    lines = difference.history if is_shown_later else [difference.cause]
    found = (re.fullmatch(r"\d+\t(?:explain|record)\t\S+\t(\{.*\})", line) for line in lines)
    return [json.loads(match[1]) for match in found if match]


def has_three_decimals(difference):
    values = (str(response.get("value")) for response in responses_of(difference))
    return any(re.fullmatch(r"\d{1,3}\.\d{3}", value) for value in values) and "decimal_mark" not in difference.files["closedloopd.conf"]


def has_unsplit_item(difference):
    values = (value for response in responses_of(difference) for value in response.values())
    return any(isinstance(value, list) and len(value) == 1 and re.search("[,;]", str(value[0])) for value in values)


def has_bracketed_text(difference):
    texts = (value for response in responses_of(difference) for key, value in response.items()
             if key not in ("id", "customer", "name", "account", "email", "comment"))
    return any(isinstance(text, str) and re.fullmatch(r"(?!\{\{|\$\{|%%|\*\|)[{[<%*$]\D+[]}>%*$]", text) for text in texts)


@intended()
def readings_in_map_test(difference):
    """`map test` explains the next three readings."""
    is_explanation = difference.record["record"] == "explanation"
    return is_explanation and (has_three_decimals(difference) or has_unsplit_item(difference) or has_bracketed_text(difference))


@intended(diverges=True)
def three_decimals(difference):
    """Without decimal_mark, "950.000" is a decimal, and causes a hint instead of an alarm."""
    is_reported = difference.record["record"] == "health" and "1.200" in json.dumps([difference.old, difference.new])
    return is_reported or has_three_decimals(difference)


@intended(diverges=True)
def array_items(difference):
    """The only item of a JSON array is not split."""
    return has_unsplit_item(difference)


@intended(diverges=True)
def bracketed_text(difference):
    """Text such as "[Billing]" or "$$$" is a value, unless its field says who the customer is."""
    return has_bracketed_text(difference)


@intended()
def unsplit_marker(difference):
    """A stored response names the lists whose only item is not split."""
    return ".unsplit-lists." in difference.path


# ---- A customer's message in a team channel

WAITING = "The customer is waiting for a reply."


@intended()
def quotation_table(difference):
    """A new table records which messages a team channel was sent."""
    return not difference.old and difference.new.get("table") == "quotation"


def customer_texts(difference):
    found = (re.match(r'customer (?:writes|prefers|rejects|confirms)\b.* note=(?:"([^"]*)"|(\S+))', line) for line in difference.history)
    return [(match[1] or match[2])[:20] for match in found if match]


@intended()
def message_not_quoted_to_team(difference):
    """A team channel reads a customer's message only for lack of a private channel."""
    old, new = difference.old, difference.new
    if not (old and new and new["record"] == "message" and new["is_team"]):
        return False
    is_hidden = any(old["body"].count(text) > new["body"].count(text) for text in customer_texts(difference))
    is_hand_over = WAITING in old["body"] and not any(text in new["body"] for text in customer_texts(difference))
    return (is_hidden or is_hand_over) and re.match(r"body|payload\.", difference.path)


@intended()
def hand_over_in_a_private_list(difference):
    """A hand-over quotes the customer's message on a private channel, now also as an entry of a list."""
    old, new = difference.old, difference.new
    is_private_list = old and new and new["record"] == "message" and new["kind"] == "list" and not new["is_team"]
    return is_private_list and old["body"].count(WAITING) > new["body"].count(WAITING) and re.match(r"body|payload\b", difference.path)


@intended()
def team_link_shows_what_was_sent(difference):
    """A team link shows that a reply is due, and of the customer's messages only those that its channel was sent."""
    record = difference.record
    if record["record"] != "page" or not record["team"]:
        return False
    if difference.path.endswith(".note") and difference.after not in (ABSENT, None):
        sent = (json.loads(line) for line in difference.dump if line.startswith('{"record":"message"'))
        return any(message["channel"] == record["team"] and difference.after[:20] in message["body"] for message in sent)
    return re.match(r"data\.(waiting|wish|wanted|last_message|verdict\.(note|commitment|amount|cause)|can_converse|marks)", difference.path)


@intended()
def call_answers_hidden_message(difference):
    """The data of a page says whether a call answers the customer's message, and whether its text is hidden."""
    is_new_member = difference.path in ("data.settles_reply", "data.waiting.hides_latest") and difference.before == ABSENT
    return difference.record["record"] == "page" and is_new_member


@intended(diverges=True)
def words_of_a_no_follow_privately(difference):
    """If the alert for a customer's no goes to a team channel, a note brings its words to the private channel."""
    is_no = re.match(r"customer rejects\b.* note=", difference.cause) and any("team = true" in text for text in difference.files.values())
    return is_no and (difference.record["record"] == "batch" or (difference.new or {}).get("kind") == "note")


@intended(diverges=True)
def team_gets_every_message(difference):
    """A person with only a team channel is also notified of the fourth and later messages in a row, which the link would hide.
    Like any note, these go to the substitute while that person is away."""
    message = re.match(r"customer (?:writes|prefers)( \d+)? ", difference.cause)
    if not message or not any("team = true" in text for text in difference.files.values()):
        return False
    count = sum(bool(re.match(rf"customer \w+{message[1] or ''} ", line)) for line in difference.history)
    new = difference.new or {}
    is_their_note = new.get("kind") == "note" and (new["is_team"] or "covering for" in new["body"])
    return count >= 4 and (is_their_note or new.get("record") == "batch")


# ---- Revenue

@intended()
def rest_after_a_partial_loss(difference):
    """The cases that began before a partial loss share what it has left."""
    has_partial_loss = any(re.search(r"\blost\b", line) for line in difference.history) and any("amount" in line for line in difference.history)
    if not (has_partial_loss and difference.old and difference.new):
        return False
    totals = [[dict(members(record)).get(f"json.data.all.{key}.value") for record in (difference.old, difference.new)]
              for key in ("lost", "kept", "at_risk")]
    is_lost_same, *are_others_same = (before == after for before, after in totals)
    is_in_changed_report = is_lost_same and not all(are_others_same) and re.match(r"json\.data\.(groups|definitions)\.", difference.path)
    return is_in_changed_report or re.search(r"\b(kept|kept_confirmed|at_risk|cost|status)\b|definitions\.\d+\.figure\.(low|high|range)", difference.path)


# ---- Deadlines and waiting times

def has_action(difference, *names):
    """Whether the input so far has one of these actions, as a scenario or the player writes it."""
    return any(re.search(rf'^\S+ (?:{name})s\b|"act": ?"(?:{name})"|^\d+\t{name}\t', line) for name in names for line in difference.history)


def has_appointment(difference):
    is_simulated = any(re.match(r"\S+ works for ", line) for line in difference.history)     # these reps choose their own actions
    return has_action(difference, "appoint", "appointment") or (is_simulated and any('"action":"appointment"' in line for line in difference.dump))


def messages_to(difference, recipient):
    messages = (json.loads(line) for line in difference.dump if line.startswith('{"record":"message"'))
    return [message for message in messages if message["to"] == recipient]


@intended()
def call_progress_on_pages(difference):
    """The data of a page says what became of an appointment, and has the response deadline only while a call is due by it."""
    if difference.record["record"] != "page":
        return False
    is_new = difference.before == ABSENT and re.search(r"\.(has_ended|appointment_at|appointment_result|call\.ends)$", difference.path)
    return is_new or (difference.path.endswith(".ends") and difference.after is None)


@intended()
def real_deadline_after_an_appointment(difference):
    """Messages, pages and the work queue name the appointment or the real deadline, not the end of the pause that follows it."""
    record = difference.record
    if not (difference.path and has_appointment(difference)):
        return False
    if record["record"] == "message":
        kinds = "alert|alert-failed|reminder|help-needed|help-told|window-missed|waiting-list|joined|changed|claimed|reopened|list"
        return re.fullmatch(kinds, record["kind"]) and re.fullmatch(r"title|body|payload(\..*(text|title|body))?", difference.path)
    is_warning = difference.before == "the planned call is after the deadline"
    return is_warning or re.search(r"\.(ends|due|due_by|deadline|is_deadline|misses_deadline|warning|advice)$", difference.path)


@intended(diverges=True)
def kept_work_holds_the_resolution_deadline(difference):
    """Keeping a commitment or appointment no longer brings the resolution deadline forward."""
    is_kept = has_action(difference, "keep", "kept") or (has_appointment(difference) and has_action(difference, "contact"))
    text = json.dumps([difference.before, difference.after] if difference.path else [difference.old, difference.new])
    is_about_deadline = re.search("resolve_by|resolutions|resolution-due|unresolved", difference.path + text)
    is_next_reminder = difference.path.endswith(".next_at") and re.search(r'^\S+ keeps\b|"act": ?"kept"', difference.cause)
    return is_kept and (is_about_deadline or is_next_reminder)


@intended(diverges=True)
def summary_follows_an_escalation(difference):
    """A summary waits for an escalation that is being sent to its reader, and omits the cases of those accepted within the hour."""
    old = difference.old or {}
    if old.get("kind") != "list":
        return False
    sent_at = datetime.fromisoformat(old["at"])
    escalations = (message for message in messages_to(difference, old["to"]) if message["kind"] == "window-missed")
    batch = f'{{"record":"batch","at":"{old["at"]}"'     # the escalation may have been grouped or forwarded
    is_simultaneous = any(line.startswith(batch) and "steps_window-missed" in line for line in difference.dump)
    return is_simultaneous or any(timedelta(minutes=-1) <= sent_at - datetime.fromisoformat(message["at"]) <= timedelta(hours=1)
                                  for message in escalations)


@intended()
def empty_summary_ends_a_second_later(difference):
    """A summary that has waited for an escalation, and has nothing to report, drops its entries a second later."""
    if not difference.path.endswith(".ended_at") or {difference.before, difference.after} & {None, ABSENT}:
        return False
    if isinstance(difference.after, int):
        return difference.after - difference.before == 1_000_000
    return datetime.fromisoformat(difference.after) - datetime.fromisoformat(difference.before) == timedelta(seconds=1)


@intended(diverges=True)
def summary_waits_for_a_slow_escalation(difference):
    """A summary waits at most a minute for an escalation that is being sent."""
    are_times = difference.path == "columns.ended_at" and isinstance(difference.before, int) and isinstance(difference.after, int)
    return are_times and difference.after - difference.before == 60_000_000


@intended(diverges=True)
def undone_loss_is_withdrawn_at_once(difference):
    """Whoever was told of a loss that is undone gets a message at once, instead of a line in the next summary."""
    is_undo = re.search(r"^\S+ undoes\b|^\d+\tundo\t", difference.cause)
    return is_undo and re.search("loss-undone", json.dumps(difference.new))


@intended()
def digest_omits_anonymous_customer(difference):
    """Below the top topic, a digest's mail omits a customer who may be neither named nor quoted."""
    old, new = difference.old, difference.new
    is_omitted = old and new and new.get("kind") == "digest" and old["body"].count("\n\n") > new["body"].count("\n\n")
    return difference.path.endswith(".is_page_only") or (is_omitted and re.match(r"body|payload\b", difference.path))


# ---- Cover

MESSAGE_CLAIMED = 8
MESSAGE_LOST = 47
DELIVERY_DROPPED = 3
OBSOLETE_LINE = "the line is no longer true or needed"


def has_absence(difference):
    return "absences.csv" in difference.files or any(re.search(r" is away |^\d+\taway\t", line) for line in difference.history)


def covers_days_off(difference):
    return any(re.search(r"^ *cover_days_off = true", text, re.MULTILINE) for text in difference.files.values())


def next_message_is_earlier(difference):
    is_next_message = re.search(r"\.next_at$|\.follow_ups\.\d+\.5$|^json\.data\.\d+\.due_at$", difference.path)
    are_times = type(difference.before) is type(difference.after) and not {difference.before, difference.after} & {None, ABSENT}
    return is_next_message and are_times and difference.after < difference.before


def added_message(difference):
    """The message that only the working tree has at this point, or an empty dictionary."""
    return difference.new if not difference.old and difference.new["record"] == "message" else {}


def listed_delivery(difference):
    """The new values of the delivery in a command's reply to which the difference belongs, or an empty dictionary."""
    prefix = re.match(r".*\.deliveries\.\d+\.", difference.path)
    return {path.removeprefix(prefix[0]): value for path, value in members(difference.new) if path.startswith(prefix[0])} if prefix else {}


def rows_of(difference, table):
    return [json.loads(line)["columns"] for line in difference.dump if line.startswith(f'{{"record":"row","table":"{table}"')]


@intended()
def former_owner_notice_has_its_own_key(difference):
    """The notice to a former owner is kept apart from other `claimed` messages, so it has another ID."""
    record = difference.record
    planned = re.fullmatch(r"(.*\.tells\.\d+)\.1", difference.path)     # a stored step: rung, occurrence, role, message
    if planned:
        return (difference.before, difference.after) == (0, 1) and dict(members(record))[f"{planned[1]}.3"] == MESSAGE_CLAIMED
    kinds = record.get("kind"), record.get("columns", {}).get("message"), listed_delivery(difference).get("message")
    return ("claimed" in kinds or MESSAGE_CLAIMED in kinds) and re.search(r"(^|\.)(id|occurrence|held)$", difference.path)


@intended(diverges=True)
def former_owner_notice_is_retried_at_other_times(difference):
    """The jitter of a retry follows from the message's ID, which has changed."""
    return any(record.get("kind") == "claimed" and record["attempts"] > 0 for record in (difference.old, difference.new) if record)


@intended(diverges=True)
def former_owner_is_told(difference):
    """Whoever loses a case is told when they are next at work, whatever has become of it. The notices can be grouped, and one
    replaces the note that a request for help was acted on."""
    new = difference.new or {}
    if new.get("record") == "batch":
        return "steps_claimed" in new["counts"] and difference.path in ("", "counts.steps_claimed", "counts.steps_note")
    if difference.path == "columns.hold":
        return new["columns"]["message"] == MESSAGE_CLAIMED
    if difference.path == "link" and new["kind"] == "list":     # It holds the number of a row that follows the notices.
        return any(line.startswith(f'{{"record":"batch","at":"{new["at"]}"') and "steps_claimed" in line for line in difference.dump)
    if difference.path.endswith(".state"):
        return difference.before == "dropped" and listed_delivery(difference).get("message") == "claimed"
    added = added_message(difference)
    return any(each.get("kind") == "claimed" for each in (added, *added.get("entries", ())))


@intended(diverges=True)
def owner_of_a_silenced_case_is_told(difference):
    """An owner who has worked on a silenced case hears what becomes of it."""
    new = difference.new or {}
    is_new_step = re.fullmatch(r"counts\.steps_(contacted|closed)", difference.path) and difference.before == ABSENT
    is_new_batch = not difference.old and {"steps_contacted", "steps_closed"} & set(new.get("counts", ()))
    return has_action(difference, "silence") and (is_new_step or is_new_batch or added_message(difference).get("kind") in ("contacted", "closed"))


@intended(diverges=True)
def attempt_keeps_the_wait_for_an_appointment(difference):
    """An attempt does not shorten the pause that an appointment has caused."""
    is_pause = re.search(r"paused_until|\.paused$|\.clock\.lines\.", difference.path)
    is_next_escalation = difference.path.endswith(".next_at") and re.search(r"^\S+ (assigns|undoes)\b", difference.cause)
    return (is_pause or is_next_escalation) and has_appointment(difference) and has_action(difference, "attempt", "write")


@intended()
def cover_on_pages(difference):
    """The data of a page says whether its reader may report a call as a former owner."""
    return difference.record["record"] == "page" and difference.before == ABSENT and difference.path.startswith("data.call_report")


@intended()
def substitute_amends_on_the_page(difference):
    """A substitute who was sent a case's work can correct its outcome on the page, as by reply."""
    return difference.path == "data.can_amend" and difference.after is True and (covers_days_off(difference) or has_absence(difference))


@intended(diverges=True)
def request_for_help_is_for_those_who_can_answer(difference):
    """Pages and queues offer a request for help to exactly those whose note answers it, such as a day-off delegate."""
    is_offer = re.fullmatch(r"data\.(can_answer|forms\.answer\.is_open)", difference.path)
    return is_offer and has_action(difference, "escalate")


@intended(diverges=True)
def delegate_has_the_request_in_their_queue(difference):
    """A day-off delegate's queue has the requests for help that they were sent."""
    is_count = difference.path in ("data.due_count", "json.data.counts.now") and difference.after > difference.before
    return is_count and has_action(difference, "escalate") and covers_days_off(difference)


@intended(diverges=True)
def access_follows_the_substitute(difference):
    """Access and notifications choose a substitute by the same rule, also if days off are involved."""
    is_added = not difference.old and difference.new["record"] == "access"
    return is_added and " is away " in difference.cause and covers_days_off(difference)


@intended(diverges=True)
def case_stays_for_its_appointment(difference):
    """An open case stays with an absent owner if its appointment follows their return."""
    absence = re.search(r" is away until (\d{4}-.*)", difference.cause)
    appointments = (re.search(r' appoints .*due="(\d{4}-[^"]*)"', line) for line in difference.history)
    follows_return = absence and any(found and found[1][:10] >= absence[1][:10] for found in appointments)
    return follows_return and difference.old and difference.old["record"] in ("access", "message")


@intended(diverges=True)
def reopening_follows_the_rules_of_a_new_case(difference):
    """A reopened case goes to the day-off delegate, or to a member of a leaver's group, like a new one."""
    added = added_message(difference)
    if added.get("kind") != "reopened":
        return False
    details = (row["detail"] for row in rows_of(difference, "case_event") if row["case_number"] == added["case"] and row["sequence"] > 1)
    return any(re.search("has a day off and would have less than least_notice|of those in ", detail) for detail in details)


@intended(diverges=True)
def message_goes_to_day_off_delegate(difference):
    """With cover_days_off, the delegate gets a customer's message that the owner would get too late, and a manager's notice of a no."""
    added = added_message(difference)
    is_message = added.get("kind") == "note" and re.match(r"customer (writes|prefers|rejects|confirms)\b", difference.cause)
    return (is_message or added.get("kind") == "outcome-questioned") and "who has a day off" in added["body"]


@intended(diverges=True)
def commitment_reminder_on_last_working_day(difference):
    """The reminder of a commitment comes on the assignee's last working day, if it would otherwise follow the due time."""
    is_reminder = added_message(difference).get("kind") == "commitment" and re.match(r"at |after ", difference.cause)
    return (is_reminder or next_message_is_earlier(difference)) and has_action(difference, "promise", "refer", "commit", "reschedule")


@intended(diverges=True)
def substitute_is_asked_about_the_appointment(difference):
    """The question about an appointment goes to the substitute, instead of waiting, if it fell within the absence."""
    added = added_message(difference)
    is_forwarded = added.get("kind") == "did-you-meet" and "covering for" in added["body"]
    return has_appointment(difference) and has_absence(difference) and (is_forwarded or next_message_is_earlier(difference))


# ---- Truthful messages

def is_text_of(difference, *kinds):
    return difference.record.get("kind") in kinds and re.match(r"body|payload\b", difference.path)


@intended()
def attempt_names_its_author(difference):
    """If somebody other than the owner has tried, a message names them, and says if the owner has made no attempt."""
    is_text = is_text_of(difference, "alert", "reminder", "help-needed", "window-missed", "waiting-list", "list")
    return is_text and has_action(difference, "attempt", "write") and re.search(r" \((by|von|por|par) ", difference.new["body"])


@intended()
def summary_says_who_had_no_chance(difference):
    """A summary line says if its assignee took the work over late."""
    return is_text_of(difference, "list") and re.search(" · (taken over from|übernommen von|antes a cargo de) ", difference.new["body"])


@intended()
def loss_quotes_the_customer(difference):
    """The notice of a loss quotes the customer's message that is waiting for a reply."""
    return is_text_of(difference, "lost") and difference.new["body"].count("> ") > difference.old["body"].count("> ")


@intended(diverges=True)
def withdrawn_loss_is_not_retried(difference):
    """The notice of a loss is not sent again after a failure if the case is no longer lost."""
    old = difference.old or {}
    if old.get("kind") != "lost" or old["attempts"] == 0 or difference.new:
        return False
    rows = (row for row in rows_of(difference, "delivery") if (row["case_number"], row["recipient"]) == (old["case"], old["to"]))
    return any(row["message"] == MESSAGE_LOST and row["state"] == DELIVERY_DROPPED for row in rows)


@intended(diverges=True)
def call_is_overdue_when_due(difference):
    """A summary lists a call from the instant of its deadline, like other work."""
    old = difference.old or {}
    if old.get("kind") not in ("window-missed", "list"):
        return False
    reader, sent_at = old["to"], old["at"]
    summaries = (message for message in messages_to(difference, reader) if message["kind"] == "list" and message["at"][:16] == sent_at[:16])
    return any(re.search(rf"deadline was {sent_at[11:16]}\b", message["body"]) for message in summaries)


@intended(diverges=True)
def summary_drops_obsolete_line(difference):
    """A summary omits a queued line that an appointment, its cancellation or an undone loss has made obsolete."""
    old = difference.old or {}
    if old.get("kind") != "list":
        return listed_delivery(difference).get("detail") == OBSOLETE_LINE
    sent_at = round(datetime.fromisoformat(old["at"]).timestamp() * 1_000_000)
    return any((row.get("detail"), row["recipient"], row.get("ended_at")) == (OBSOLETE_LINE, old["to"], sent_at)
               for row in rows_of(difference, "delivery"))


# ---- Outages

OBSTACLES_OF_OUTAGE = (4, 5, 6)
MESSAGE_ALERT, MESSAGE_REOPENED, DELIVERY_ACCEPTED, DELIVERY_GIVEN_UP = 0, 7, 1, 2


def has_temporary_failure(difference):
    return any(re.match(r"deliveries to \S+ (fail temporarily|get no answer)|instance \d+ reaches no", line) for line in difference.history)


MESSAGE_OPERATOR = 12


def is_operator_text(difference, pattern):
    """Whether the difference lies in a notice to operators, as sent or stored, that matches the pattern."""
    is_text = re.search(r"(^|\.)(title|body|payload|note|detail)\b", difference.path)
    is_same_record = difference.old and difference.new
    return is_text and is_same_record and re.search(pattern, json.dumps(difference.new))


@intended()
def notice_explains_resending(difference):
    """A notice of a failing channel says what becomes of its messages, and gives long outages in hours or days."""
    return is_operator_text(difference, r"Delivery is retried until channel\.give_up|(works again after|has been failing for) \d+ (h|day)")


@intended()
def notice_has_a_subject_line(difference):
    """A notice to operators begins with a short subject, and a single hint comes with its cause and remedy. No number is lost."""
    is_notice = is_operator_text(difference, rf'"kind": "operator"|"message": {MESSAGE_OPERATOR}\b')
    if not is_notice or not isinstance(difference.before, str):
        return False
    return set(re.findall(r"\d+", difference.before.removesuffix("…"))) <= set(re.findall(r"\d+", json.dumps(difference.new)))


@intended()
def when_says_if_a_pause_lasts(difference):
    """The JSON of `when` has the new member `is_paused`."""
    return difference.path.endswith("data.is_paused") and difference.before == ABSENT


@intended()
def clock_notice_omits_uptime(difference):
    """The distance of a clock that is behind no longer includes the machine's uptime."""
    return is_operator_text(difference, "behind the latest time in the")


@intended()
def digest_says_if_it_is_incomplete(difference):
    """The JSON of a digest has the new member `incomplete`."""
    return difference.path.endswith(".incomplete") and (difference.before, difference.after) == (ABSENT, False)


@intended(diverges=True)
def outage_delays_messages(difference):
    """Messages that an outage has failed are sent again, and steps that are caught in it wait for the owner's alert."""
    rows = rows_of(difference, "delivery") if has_temporary_failure(difference) else []
    has_waited_to_the_end = any(row["state"] == DELIVERY_GIVEN_UP and row["attempts"] == 0 and row["rung"] > 0 for row in rows)
    return has_waited_to_the_end or any(row["obstacle"] in OBSTACLES_OF_OUTAGE for row in rows)


@intended(diverges=True)
def reworded_notice_has_another_jitter(difference):
    """A notice's ID comes from its text, and the jitter of its retries from its ID. So a channel is probed at other moments."""
    messages = (json.loads(line) for line in difference.dump if line.startswith('{"record":"message"') and '"kind":"operator"' in line)
    is_retried = any(message["attempts"] > 0 for message in messages)
    return has_temporary_failure(difference) and is_retried and difference.record["record"] != "reply"


@intended(diverges=True)
def reminder_counts_as_alert(difference):
    """If a reminder reaches the owner before the alert does, they have been notified, and least_notice counts from then."""
    steps = [row for row in rows_of(difference, "delivery") if row["why"] == 0 and row["case_number"] > 0]
    alerted = {(row["case_number"], row["epoch"]): row["ended_at"] for row in steps
               if row["message"] in (MESSAGE_ALERT, MESSAGE_REOPENED) and row["state"] == DELIVERY_ACCEPTED}
    reminders = (row for row in steps if row["rung"] > 0 and row["state"] == DELIVERY_ACCEPTED)
    cases = {row["case_number"] for row in reminders if row["ended_at"] < alerted.get((row["case_number"], row["epoch"]), row["ended_at"] + 1)}
    has_failure = any(re.match(r"deliveries to \S+ (fail|get no|are gone)", line) for line in difference.history)
    return has_failure and cases and difference.record.get("case", 0) in (0, *cases)


@intended(diverges=True)
def customer_outage_ends_with_that_of_staff(difference):
    """The problem of the customers' channel is closed when its server accepts a message to staff, and nothing is due on it."""
    return "no message to a customer has been sent since" in json.dumps(difference.new)


@intended()
def staff_success_resets_customer_failures(difference):
    """A message to staff that is accepted resets the count of temporary failures on the customers' copy of that channel."""
    is_state = difference.record.get("table") in ("channel_state", "news") and "mail:customers" in json.dumps([difference.old, difference.new])
    return is_state and "deliveries to mail:customers fail temporarily" in difference.history


@intended()
def summary_says_that_the_alert_was_late(difference):
    """A summary line says if a failing channel left the owner less than least_notice."""
    return is_text_of(difference, "list") and re.search("the alert did not arrive|kam nicht rechtzeitig|no llegó a tiempo", difference.new["body"])


@intended(diverges=True)
def limit_counts_only_commitments(difference):
    """A case holds 32 commitments, also beside other follow-ups."""
    return sum(bool(re.match(r"\S+ (promises|refers)\b", line)) for line in difference.history) >= 32


# ---- Counting and history

MODE_TOO_OLD, EVENT_REOPEN = 2, 8


@intended()
def tables_of_schema_37(difference):
    """A new table holds the hashes of counted responses, and a new column marks history."""
    is_new_table = not difference.old and difference.new.get("table") == "counted_ids"
    return is_new_table or (difference.path == "columns.is_history" and difference.before == ABSENT)


def has_too_old_case(difference):
    return any(row["is_history"] or MODE_TOO_OLD in (row["mode"], row["first_mode"]) for row in rows_of(difference, "cases"))


@intended()
def too_old_case_is_not_overdue(difference):
    """A too-old case is neither waiting nor overdue."""
    is_less = isinstance(difference.before, int) and isinstance(difference.after, int) and difference.after < difference.before
    return is_less and re.search(r"\.(overdue|is_overdue|waiting|is_late)$", difference.path) and has_too_old_case(difference)


@intended()
def too_old_case_is_listed_later(difference):
    """Among an account's cases, a too-old one follows those that wait for a call."""
    if not difference.path.startswith("data.account_cases."):
        return False
    before, after = ([case["number"] for case in record["data"]["account_cases"]] for record in (difference.old, difference.new))
    too_old = {row["number"] for row in rows_of(difference, "cases") if row["mode"] == MODE_TOO_OLD}
    return before != after and sorted(before) == sorted(after) and [n for n in before if n not in too_old] == [n for n in after if n not in too_old]


@intended()
def history_has_no_deadline(difference):
    """Reports do not measure a response from before its source's first start against a deadline."""
    figures = r"\.(delayed|story|in_time|wait|working_wait|resolution|course|definitions\.\d+\.figure)\b"
    is_figure = difference.record["record"] == "reply" and re.search(figures, difference.path)
    return is_figure and any(row["is_history"] for row in rows_of(difference, "cases"))


def repeats_an_id(difference):
    found = (re.match(r'answer (\S+)|\d+\trecord\t.*"id": "([^"]*)"', line) for line in difference.history)
    ids = [match[1] or match[2] for match in found if match]
    return len(set(ids)) < len(ids) or any(line.startswith("kafka repeats ") for line in difference.history)


@intended(diverges=True)
def repeat_counts_once(difference):
    """A repeated response does not count again in the tallies of signals, nor in the scores after a restart."""
    return (difference.old or {}).get("table") in ("tally", "score") and repeats_an_id(difference)


@intended(diverges=True)
def withdrawn_case_resumes_its_deadline(difference):
    """A withdrawn case that an edit reopens before its deadline keeps that deadline, on which the life of its links depends."""
    events = [row for row in rows_of(difference, "case_event") if row["kind"] == EVENT_REOPEN and '"by":"survey"' in row["detail"]]
    resumed = {row["case_number"] for row in events if json.loads(row["detail"]).get("submitted", row["at"]) < row["at"]}
    return repeats_an_id(difference) and difference.record.get("case") in resumed


@intended(diverges=True)
def address_from_the_customer_id(difference):
    """A customer ID that is an address replaces a missing `email`."""
    responses = responses_of(difference)
    return any("@" in str(each.get("customer")) and "@" not in str(each.get("email")) for each in responses) and (
        difference.record["record"] == "explanation" or "@" in str(difference.after))


# ---- The case page

@intended()
def case_page_choices(difference):
    """The data of a case page says which forms come first. A unit's review, which never offered a call, no longer claims to take one."""
    if difference.record["record"] != "page":
        return False
    if difference.path == "data.takes_calls":
        return difference.new["data"].get("unit") is not None
    return difference.before == ABSENT and difference.path.startswith(("data.choices.", "data.forms.mark."))


def has_repeated_notice(story):
    return any(entry["kind"] == "repeated" for entry in story)


@intended()
def repeated_notices_are_folded(difference):
    """Repeated notices are one entry of a page's history, and timer events do not count towards its limit."""
    if difference.record["record"] != "page" or not re.match(r"data\.(story\.|is_shortened$)", difference.path):
        return False
    return has_repeated_notice(difference.new["data"]["story"]) or difference.old["data"]["is_shortened"]


@intended()
def one_row_for_a_case(difference):
    """A page counts the cases that are left to do, not their items. The next one comes with its other work, and is offered once."""
    if difference.record["record"] != "page":
        return False
    if difference.path == "data.due_count":
        return difference.after < difference.before
    if difference.path == "data.seen":
        return len(difference.new["data"]["seen"]) < len(difference.old["data"]["seen"])
    return difference.before == ABSENT and difference.path.startswith("data.next.other_work.")


# ---- Reports and digests

def numbers_in(text):
    return set(re.findall(r"\d+", str(text)))


def is_digest_text(difference):
    """Whether the difference lies in the sentences of a digest, as a message or as JSON."""
    if not (difference.old and difference.new):
        return False
    if difference.record.get("kind") == "digest":
        return re.match(r"body|payload\b", difference.path)
    return '"rating"' in json.dumps(difference.new).replace("\\", "") and re.search(r"\.(scores$|notes\.|numbers\.|voices\.)", difference.path)


@intended()
def new_members_of_reports(difference):
    """Reports and digests have the funnel `progress`, the figure `lost_in_period`, and the counts behind their percentages."""
    new = r"\.(progress|lost_in_period|definitions\.21|counts|counts_before|before_in_counts|csat_satisfied|lost_later)(\.|$)"
    return difference.before == ABSENT and re.search(new, difference.path)


@intended()
def sentences_give_counts(difference):
    """Two sentences of a report give counts or amounts instead of a percentage."""
    if not (isinstance(difference.before, str) and isinstance(difference.after, str)):
        return False
    is_coverage = difference.path.endswith(".cause_coverage") or (is_digest_text(difference) and "Causes are known" in difference.after)
    return "%" in difference.before and (is_coverage or difference.path.endswith(".first_time"))


@intended()
def digest_gives_counts(difference):
    """A digest adds the counts behind its percentages and scores."""
    return is_digest_text(difference) and numbers_in(difference.before) <= numbers_in(difference.after)


@intended()
def digest_counts_a_loss_in_its_period(difference):
    """A digest's "Revenue lost" is one amount: what was lost in the period."""
    return is_digest_text(difference) and any(re.search(r"\b(lost|leaving)\b", line) for line in difference.history) and (
        "evenue lost" in json.dumps(difference.old))


@intended()
def one_mention_is_no_top_topic(difference):
    """A digest names no top topic for a single mention."""
    return is_digest_text(difference) and "Mentioned in 1 of" in json.dumps(difference.old)


@intended()
def example_case_agrees_with_its_summary(difference):
    """A digest's example case gives the first response and the wait that the case's summary shows."""
    is_other_wait = has_appointment(difference) or any(row["epoch"] > 1 for row in rows_of(difference, "cases"))
    return is_digest_text(difference) and is_other_wait and "/story/" in json.dumps(difference.new)


@intended()
def lost_is_defined_by_its_cases(difference):
    """The definition of `lost` has passed its sentence about the next 12 months to `lost_in_period`."""
    return difference.path.endswith("definitions.9.definition") and "12" in str(difference.before)


# ---- Names and punctuation

@intended()
def punctuation_stays_as_written(difference):
    """Quotation marks and apostrophes in a name or an excerpt are no longer rewritten."""
    if not (isinstance(difference.before, str) and isinstance(difference.after, str)):
        return False
    before, after = (re.sub("[\"'`‘’]", "'", text) for text in (difference.before, difference.after))
    return before == after


# ---- Tasks

@intended()
def task_names_its_author(difference):
    """The title of a task names the colleague who assigned it."""
    if not (difference.old and difference.new) or difference.record.get("kind") not in ("commitment", "list"):
        return False
    is_text = re.match(r"title|body|payload\b", difference.path)
    return is_text and any(re.search(r"\brefers?\b", line) for line in difference.history) and numbers_in(difference.before) == numbers_in(difference.after)


@intended()
def why_says_at(difference):
    """The reasons of `why` put "at" between a day and a time."""
    is_reason = re.search(r"\.reasons\.\d+\.(reason|advice)$", difference.path) and isinstance(difference.after, str)
    return is_reason and re.sub(r" at (?=\d\d:\d\d)", " ", difference.after) == difference.before
