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
    return has_action(difference, "appoint", "appointment")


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
    return re.search(r"\.(ends|due|due_by|deadline|is_deadline|misses_deadline|warning|advice)$", difference.path)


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
