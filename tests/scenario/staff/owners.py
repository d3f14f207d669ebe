"""Works out who must own each case, and compares that with the daemon's choice.

The manual leaves a choice only among the members of a group. There the model goes on with the member that the daemon has chosen."""

from dataclasses import dataclass, replace
from itertools import takewhile

from .cases import LEAST_NOTICE
from .company import CATCH_ALL, GROUP, MEMBERS, SPECIALIST
from .hours import after_working_time, next_at_work, shifts
from .open_work import assignees, next_manager


@dataclass(frozen=True)
class Tenure:
    owner: str
    covers_for: str = ""  # whose absence has given them the case


class OwnerCheck:
    def __init__(self, model):
        self.model, self.roles = model, model.roles
        self.expected = {}  # by case number: the possible tenures, before absences and departures
        self.before_action = {}  # likewise, for an undo

    # ---- the manual's rules

    def routed(self, case):
        """If the owner of the territory has left, the next route supplies the owner."""
        if case.is_severe and not self.roles.has_left(SPECIALIST):
            return {SPECIALIST}
        if case.territory != GROUP:
            return {CATCH_ALL if self.roles.has_left(case.territory) else case.territory}
        return self.members(case) if self.roles.company.assign else {GROUP}

    def members(self, case):
        """A group prefers a member who is at work, and then one who starts work before the deadline."""
        present = {who for who in MEMBERS[GROUP] if not self.roles.is_absent(who)}
        starts = {who: next_at_work(self.roles.last_rows[who], self.model.now) for who in present}
        at_work = {who for who in present if starts[who] == self.model.now}
        in_time = {who for who in present if starts[who] < case.call_by}
        return at_work or in_time or present or {GROUP}

    def after_days_off(self, who, deadline):
        """If the owner lacks least_notice before the deadline, the delegate gets the case or the customer's message.

        The delegate must work on one of the owner's days off: before the deadline, or else before the owner is next at work."""
        roles, now, person = self.roles, self.model.now, self.roles.last_rows[who]
        if roles.is_absent(who) or not person.delegate or after_working_time(person, now, LEAST_NOTICE) <= deadline:
            return who
        end = max(deadline, next_at_work(person, now))
        for start, _ in takewhile(lambda shift: shift[0] < end, shifts(roles.last_rows[person.delegate], now)):
            if roles.delegate_on(who, person.local(start).date()):
                return person.delegate
        return who

    def referred(self, action):
        """A day off is covered as for a new case, but a task neither leaves its author nor goes back to them."""
        who = self.after_days_off(action.to, action.until)
        return action.to if action.who in (action.to, who) else who

    def present(self, who):
        """Who gets a new case that is meant for this person or group. If all are away, it stays with them."""
        substitute = self.roles.substitute(who) if self.roles.is_absent(who) else None
        return Tenure(substitute, who) if substitute else Tenure(who)

    def is_rerouted(self, case):
        """Only if the higher severity changes whom the routes name. Otherwise a manager's reassignment stands."""
        has_risen = case.is_severe and not case.previous.is_severe
        return has_risen and case.territory != SPECIALIST and not self.roles.has_left(SPECIALIST)

    def after_transfer(self, case, who, by=""):
        """An open case is covered as a new one is, unless the person takes it themselves."""
        if case.state != "open" or who == by:
            return {Tenure(who)}
        return {self.covered_on_days_off(case, self.present(who))}

    def covered_on_days_off(self, case, tenure):
        return replace(tenure, owner=self.after_days_off(tenure.owner, case.work["call"].due)) if case.state == "open" else tenure

    def step(self, case):
        """A step has reassigned the case, which still has its former owner. The oracle does not work out when."""
        self.expected[case.number] = self.after_transfer(case, next_manager(self.roles, case.owner))

    def after_opening(self, case, opened_by):
        """A case that reopens keeps its owner. Absences are covered first, and then days off, except for whoever reopens it."""
        is_routed = not case.owner or self.roles.has_left(case.owner) or self.is_rerouted(case)
        owners = self.routed(case) if is_routed else {case.owner}
        tenures = {self.present(who) for who in owners}
        return {tenure if tenure.owner == opened_by else replace(tenure, owner=self.after_days_off(tenure.owner, case.call_by))
                for tenure in tenures}

    def after_departure(self, case):
        """The case is routed again, but not to a territory's owner who has given it away."""
        successors = {self.present(who) for who in self.routed(case)}
        if case.territory == GROUP:
            return successors
        return {Tenure(CATCH_ALL) if tenure.owner in case.given_away_by else tenure for tenure in successors}

    def after_absences(self, case, tenure):
        """Returns the tenures that may follow this one now. If a substitute is away, the regular owner is the first choice."""
        roles, who = self.roles, tenure.owner
        if case.state != "closed" and roles.has_left(who):
            return {self.covered_on_days_off(case, successor) for successor in self.after_departure(case)}
        if case.state != "open" or not roles.is_absent(who) or case.can_wait_until(roles.back_at(who)):
            return {tenure}
        regular = tenure.covers_for if tenure.covers_for and not roles.has_left(tenure.covers_for) else who
        if not roles.is_absent(regular):
            return set(map(Tenure, self.members(case))) if regular == GROUP and roles.company.assign else {Tenure(regular)}
        substitute = roles.substitute(who)
        if substitute in case.given_away_by:
            substitute = roles.substitute(who, but=substitute) or substitute
        return {Tenure(substitute, regular) if substitute else tenure}

    def is_return(self, case, owner):
        return any(tenure.covers_for == owner for tenure in self.expected[case.number])

    def action(self, case, action):
        """The case has just applied the action, and still has its former owner."""
        number, expected = case.number, self.expected.get(case.number)
        if action.verb == "undo":
            self.expected[number] = self.before_action[number]
            return
        self.before_action[number] = expected
        is_opened = case.state == "open" and case.previous.state != "open"
        if action.verb in ("assign", "bulk"):
            self.expected[number] = self.after_transfer(case, action.to, action.who)
        elif is_opened:
            self.expected[number] = self.after_opening(case, action.who)
        elif self.is_rerouted(case) and (case.owner != SPECIALIST or self.roles.is_absent(SPECIALIST)):
            rerouted = self.after_transfer(case, SPECIALIST)
            if any(tenure.owner != case.owner for tenure in rerouted):  # otherwise nothing is transferred
                self.expected[number] = rerouted
        elif action.who in MEMBERS.get(case.owner, ()) and action.verb in ("attempt", "contact", "appointment"):
            needs_cover = case.state == "open" and self.roles.is_absent(action.who)
            self.expected[number] = {Tenure(case.owner if needs_cover else action.who)}

    # ---- the comparison

    def state(self, record):
        case = self.model.cases[record["case"]]
        self.compare_commitments(case, record)
        if "answer" in case.work:
            self.compare_answerer(case, case.work["answer"], record["answerer"])

    def compare_answerer(self, case, answer, who):
        """A customer's message goes to the day-off delegate by the same test as a new case.

        The manual does not say when a substitute hands one back, so the model then follows the daemon."""
        is_new = not answer.answerer
        if is_new and not self.roles.is_absent(case.owner) and who != self.after_days_off(case.owner, answer.due):
            self.model.fault("owner: a customer's message goes to the wrong person", f"{who} must answer in #{case.number}")
        answer.answerer = who

    def compare_commitments(self, case, record):
        """The commitments of a leaver pass to the case's owner. If that is a leaver too, the routes name a successor."""
        actual = {task["sequence"]: task["assignee"] for task in record["commitments"]}
        if actual.keys() != case.tasks().keys():
            self.model.fault("the open commitments differ from the manual's", f"#{case.number} has {actual}")
            return
        for sequence, task in case.tasks().items():
            allowed = {task.assignee, self.model.assignee(case, task)}
            if all(map(self.roles.has_left, allowed)):
                allowed |= {tenure.owner for tenure in self.after_departure(case)}
            if actual[sequence] not in allowed:
                self.model.fault("owner: a commitment has the wrong assignee", f"{actual[sequence]} has one in #{case.number}")
            task.assignee = actual[sequence]

    def settle(self):
        """Runs when the daemon has done all that it does at this time."""
        for number, case in self.model.cases.items():
            allowed = {other for tenure in self.expected[number] for other in self.after_absences(case, tenure)}
            chosen = {tenure for tenure in allowed if tenure.owner == case.owner}
            if not chosen:
                names = " or ".join(sorted(tenure.owner for tenure in allowed))
                self.model.fault(f"owner: {self.difference(case, allowed)}", f"#{number} belongs to {case.owner}, not {names}")
            self.expected[number] = chosen or {Tenure(case.owner)}
            for request in case.requests.values():
                request.assignee, = assignees(self.model, case, request)

    def difference(self, case, allowed):
        owners = {tenure.owner for tenure in self.expected[case.number]}
        if case.owner in owners:
            return "a case stays that should move"
        if allowed == self.expected[case.number] and case.appointment and all(map(self.roles.is_absent, owners)):
            return "an absence moves a case although its appointment follows the return"
        return "a case goes to the wrong person"
