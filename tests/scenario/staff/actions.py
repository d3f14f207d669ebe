"""The actions of a history, and their statements in a scenario."""

from dataclasses import dataclass, replace
from datetime import datetime

from .company import DIRECTOR, NEVER

OWNER = "owner"  # in place of a name: whoever has the case then
RESPONSE = "answer r-{text} customer=c{customer} email=address{customer}@example.org territory={to} comment={text}"
RELOAD = "reload {config} as it is meant"
STATEMENTS = {
    "complaint": RESPONSE + " nps=2",
    "threat": RESPONSE + " nps=0",
    "review": RESPONSE,
    "attempt": "{who} attempts {case} by phone: voicemail",
    "contact": "{who} contacts {case} by phone: spoke",
    "assign": "{who} assigns {case} to {to}",
    "bulk": "{who} moves to {to} {case}@0",
    "plan": '{who} plans {case} due="{until:%F %R}"',
    "note": "{who} notes {case} note={text}",
    "escalate": "{who} escalates {case} note={text}",
    "refer": '{who} refers {case} to {to} note={text} due="{until:%F %R}"',
    "commit": '{who} promises {case} note={text} due="{until:%F %R}"',
    "keep": "{who} keeps {case}",
    "decline": "{who} declines {case} note={text}",
    "appointment": '{who} appoints {case} due="{until:%F %R}"',
    "cancel": "{who} cancels {case}",
    "undo": "{who} undoes {case}",
    "reopen": "{who} reopens {case} note={text}",
    "close": "{who} closes {case} as {to} note={text}",
    "write": "customer writes {case} note={text}",
    "reject": "customer rejects {case} note={text}",
    "reply": "{who} writes {case} note={text}",
    "dismiss": "{who} dismisses {case}",
    "silence": DIRECTOR + ' silences territory={to} until="{until:%F %R}" reason=Recall',
    "away": "{who} is away until {until:%F %R}",
    "back": "{who} is back",
    "outage": "deliveries to {to} fail temporarily",
    "rejection": "deliveries to {to} fail permanently",
    "gone": "deliveries to {to} are gone",
    "repair": "deliveries to {to} are accepted again",
    "move": RELOAD + "\n# {who} now reports to {to}",
    "resign": RELOAD + "\n# {who} leaves at midnight",
    "remove": RELOAD + "\n# {who} is removed",
    "swap": RELOAD + "\n# {who} and {to} swap their shifts",
    "restart": "restart",
    "look": "",
}
# The event that records an action, where its name is not the verb.
EVENTS = {"complaint": "flagged", "threat": "flagged", "bulk": "assign", "keep": "kept", "write": "note", "reply": "message"}
CHANNEL_FAULTS, STAFF_CHANGES = ("outage", "rejection", "gone"), ("move", "resign", "remove", "swap")
# Each text is unique, and its prefix says what it is. The default is "note".
TEXT_PREFIXES = {"complaint": "comment", "review": "review", "write": "message", "reject": "no", "refer": "task", "commit": "task",
                 "escalate": "request", "threat": "comment"}


@dataclass(frozen=True)
class Action:
    at: datetime
    verb: str
    customer: int = 0
    who: str = ""
    to: str = ""  # a person, territory, channel or outcome
    until: datetime = NEVER
    text: str = ""
    undone_at: datetime = NEVER

    def company_after(self, company):
        if self.verb == "move":
            return company.changed(self.who, manager=self.to)
        if self.verb == "swap":
            return replace(company, plans=tuple(plan.swapped(self.who, self.to) for plan in company.plans))
        if self.verb == "resign":
            return company.changed(self.who, leaves=company.people[self.who].next_midnight(self.at))
        return company.without(self.who) if self.verb == "remove" else company
