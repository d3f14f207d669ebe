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


# ---- Cover

MESSAGE_CLAIMED = 8


def has_absence(difference):
    return "absences.csv" in difference.files or any(re.search(r" is away |^\d+\taway\t", line) for line in difference.history)


def next_message_is_earlier(difference):
    is_next_message = re.search(r"\.next_at$|\.follow_ups\.\d+\.5$", difference.path)
    are_times = type(difference.before) is type(difference.after) and not {difference.before, difference.after} & {None, ABSENT}
    return is_next_message and are_times and difference.after < difference.before


def covers_days_off(difference):
    return any(re.search(r"^ *cover_days_off = true", text, re.MULTILINE) for text in difference.files.values())


@intended()
def former_owner_notice_has_its_own_key(difference):
    """The notice to a former owner is kept apart from other `claimed` messages, so it has another ID, and can be grouped."""
    record = difference.record
    is_claimed = record.get("kind") == "claimed" or record.get("columns", {}).get("message") in ("claimed", MESSAGE_CLAIMED)
    planned = re.fullmatch(r"(.*\.tells\.\d+)\.1", difference.path)     # a stored step: rung, occurrence, role, message
    if planned:
        return (difference.before, difference.after) == (0, 1) and dict(members(record))[f"{planned[1]}.3"] == MESSAGE_CLAIMED
    listed = re.fullmatch(r"(.*\.deliveries\.\d+)\.(id|occurrence|held)", difference.path)
    if listed:
        return dict(members(record))[f"{listed[1]}.message"] == "claimed"
    return is_claimed and re.search(r"(^|\.)(id|occurrence|hold|rank)$", difference.path)


@intended(diverges=True)
def former_owner_is_told(difference):
    """Whoever loses a case is told when they are next at work, also of a contacted case or after an absence."""
    new = difference.new or {}
    has_more_notices = difference.path == "counts.steps_claimed" or (not difference.path and "steps_claimed" in new.get("counts", {}))
    if difference.path == "link" and new["kind"] == "list":     # which holds the number of a row that follows the notices
        return any(line.startswith(f'{{"record":"batch","at":"{new["at"]}"') and "steps_claimed" in line for line in difference.dump)
    return has_more_notices or (not difference.old and new.get("kind") == "claimed")


@intended(diverges=True)
def attempt_keeps_the_wait_for_an_appointment(difference):
    """An attempt does not shorten the pause that an appointment has caused."""
    is_pause = re.search(r"paused_until|\.paused$|\.clock\.lines\.", difference.path)
    is_later_escalation = difference.path.endswith(".next_at") and re.search(r"^\S+ (assigns|undoes)\b", difference.cause)
    return (is_pause or is_later_escalation) and has_appointment(difference) and has_action(difference, "attempt", "write")


@intended()
def cover_on_pages(difference):
    """The data of a page says whether its reader may report a call as a former owner, or correct the outcome."""
    is_new = difference.before == ABSENT and re.search(r"^data\.(call_report|can_amend|can_answer)", difference.path)
    return difference.record["record"] == "page" and is_new


@intended()
def substitute_answers_on_the_page(difference):
    """A substitute who was sent a case's work, or a request for help, has the same rights on its page as by reply."""
    is_granted = difference.path in ("data.can_amend", "data.can_answer", "data.forms.answer.is_open") and difference.after is True
    return is_granted and (covers_days_off(difference) or has_absence(difference))


@intended(diverges=True)
def case_stays_for_its_appointment(difference):
    """An open case stays with an absent owner if its appointment follows their return."""
    old = difference.old or {}
    is_hand_over = old.get("kind") == "alert" and re.match(r"(.*\n)?You're covering for", old["body"])
    return has_appointment(difference) and has_absence(difference) and not difference.new and is_hand_over


@intended(diverges=True)
def message_goes_to_day_off_delegate(difference):
    """With cover_days_off, a customer's message that the owner would get too late goes to their delegate."""
    is_message = re.match(r"customer (writes|prefers|rejects|confirms)\b", difference.cause)
    new = difference.new or {}
    return is_message and new.get("kind") == "note" and "who has a day off" in new["body"]


@intended(diverges=True)
def commitment_reminder_on_last_working_day(difference):
    """The reminder of a commitment comes on the assignee's last working day, if it would otherwise follow the due time."""
    return next_message_is_earlier(difference) and has_action(difference, "promise", "refer", "commit", "reschedule")


@intended(diverges=True)
def substitute_is_asked_about_the_appointment(difference):
    """The question about an appointment goes to the substitute, instead of waiting, if it fell within the absence."""
    is_forwarded = (difference.new or {}).get("kind") == "did-you-meet" and "covering for" in difference.new["body"]
    return has_appointment(difference) and has_absence(difference) and (next_message_is_earlier(difference) or is_forwarded)


# ---- Truthful messages

@intended()
def attempt_names_its_author(difference):
    """If somebody other than the owner has tried, a message names them, and says if the owner has made no attempt."""
    is_text = difference.record["record"] == "message" and re.match(r"body|payload\b", difference.path)
    return is_text and has_action(difference, "attempt") and re.search(r" \((by|von|por|par) ", difference.new["body"])


@intended()
def summary_says_who_had_no_chance(difference):
    """A summary line says if its assignee took the work over late."""
    is_text = difference.record.get("kind") == "list" and re.match(r"body|payload\b", difference.path)
    return is_text and re.search(" · (taken over from|übernommen von) ", difference.new["body"])


@intended(diverges=True)
def summary_drops_obsolete_line(difference):
    """A summary omits a queued line that an appointment, its cancellation or an undone loss has made obsolete."""
    old = difference.old or {}
    if old.get("kind") != "list":
        return False
    sent_at = round(datetime.fromisoformat(old["at"]).timestamp() * 1_000_000)
    dropped = (json.loads(line)["columns"] for line in difference.dump
               if line.startswith('{"record":"row"') and '"detail":"the line is no longer true or needed"' in line)
    return any(row["recipient"] == old["to"] and row["ended_at"] == sent_at for row in dropped)
