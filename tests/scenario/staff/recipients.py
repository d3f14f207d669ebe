"""S11: a message quotes only what its reader may read."""

import re

from .company import NEVER, ROOM

TEXT = re.compile(r"\b(comment|review|message|no|task|request|note|address)(\d+)\b")
PREFER_PRIVATE = ("note", "unanswered", "commitment", "commitment-due", "commitment-settled", "lost", "outcome-questioned")
# These bring a customer's message to the team channel if their recipient has no other. Alerts, reminders and hand-overs never do.
CARRY_MESSAGES = (*PREFER_PRIVATE, "reopened", "list")


def check_recipient(model, message):
    if model.roles.has_left(message["to"]) and message["kind"] != "handed-on":
        model.fault(f"S11: {message['kind']} goes to somebody who has left", message)
    for text in TEXT.finditer(message["title"] + "\n" + message["body"]):
        check_channel(model, message, text[1])
        check_quotation(model, message, text)


def check_channel(model, message, text_kind):
    has_private_channel = model.roles.has_private_channel(message["to"])
    if text_kind in ("message", "no"):
        # Unlike the policy's step of the same kind, a colleague's request for help is a note.
        kind = "note" if message["kind"] == "help-needed" and "asked for help" in message["body"] else message["kind"]
        is_private = has_private_channel or kind not in CARRY_MESSAGES
    else:
        is_private = text_kind in ("note", "request", "review") or (message["kind"] in PREFER_PRIVATE and has_private_channel)
    if message["channel"] == ROOM and is_private:
        model.fault(f"S11: the team channel reads the {text_kind} in {message['kind']}", message)


def check_quotation(model, message, text):
    if text[1] == "review":
        readers = reviewers(model, model.reviews[text[0]])
    elif text[1] == "address":
        readers = {who for case in model.cases.values() if case.customer == int(text[2]) for who in model.readers(case, text[1])}
        readers |= {message["to"]} if message["kind"] == "review" or "review" in message["title"] else set()
    else:
        readers = {who for case in model.cases_of_text[text[0]] for who in model.readers(case, text[1]) | answered(model, case, message)}
    if message["to"] not in readers:
        model.fault(f"S11: {message['kind']} quotes the {text[1]} to somebody without access", message)


def answered(model, case, message):
    """Who may read this message without access to the case, because it answers their own request or ends their own task."""
    if message["kind"] == "commitment-settled":
        return {other for who in case.task_parties for other in model.roles.acting_for(who)}
    return case.askers if "replied to your request" in message["body"] else set()


def reviewers(model, review):
    roles, found = model.roles, set()
    owners = [case.owner for case in model.cases.values() if case.customer == review.customer and case.state != "closed"]
    for owner in owners or [review.to]:
        acting = roles.acting_for(owner) - {None}
        can_review = all(roles.has_private_channel(who) and roles.last_rows[who].leaves == NEVER for who in acting)
        found |= acting if can_review else acting | set(roles.chain(owner))
    return found
