"""Works out who must own each case, and compares that with the daemon's choice.

The manual leaves a choice only among the members of a group. There the model goes on with the member that the daemon has chosen."""

from collections import defaultdict
from dataclasses import dataclass, field, replace
from itertools import takewhile

from .cases import LEAST_NOTICE
from .company import CATCH_ALL, GROUP, MEMBERS, MINUTE, SPECIALIST, people_of
from .deadlines import shown, time_of
from .duty import Chance, Duty
from .hours import after_working_time, next_at_work, shifts
from .open_work import assignees, next_manager

TAKING_VERBS = ("attempt", "reply", "contact", "appointment")  # by which a member takes a case of their group


@dataclass(frozen=True)
class Tenure:
    owner: str
    covers_for: str = ""  # whose absence has given them the case
    shift: tuple = ()  # their hours of duty for the case
    # These describe a transfer, and last only until the daemon has settled.
    usual: str = ""  # who would have had the case without an absence, a day off or duty
    duty: Chance | None = None  # if they get the case on duty
    cause: str = field(default="", compare=False)


def still_to_come(shift, now):
    return [(max(start, now), end) for start, end in shift if now < end]


class OwnerCheck:
    def __init__(self, model):
        self.model, self.roles = model, model.roles
        self.expected = {}  # by case number: the possible tenures, before absences and departures
        self.before_action = {}  # likewise, for an undo
        self.former_owners = defaultdict(set)  # by case number: all who have had it
        self.undone_at = {}  # by case number
        self.new_cases = set()  # the numbers of those that have opened since the daemon had last settled
        self.lacks_time = {}  # by case number: whether the daemon's figures spare the owner

    # ---- the manual's rules

    def named_by_routes(self, case):
        """If the owner of the territory has left, the next route supplies the owner."""
        if case.is_severe and not self.roles.has_left(SPECIALIST):
            return SPECIALIST
        return CATCH_ALL if self.roles.has_left(case.territory) else case.territory

    def routed(self, case):
        who = self.named_by_routes(case)
        return self.members(case) if who == GROUP and self.roles.company.assign else {who}

    def members(self, case):
        """A group prefers a member who is at work, and then one who starts work before the deadline."""
        present = {who for who in MEMBERS[GROUP] if not self.roles.is_absent(who)}
        starts = {who: next_at_work(self.roles.last_rows[who], self.model.now) for who in present}
        at_work = {who for who in present if starts[who] == self.model.now}
        has_own_deadline = not case.window and not case.owner  # a new one in working time waits for each member
        in_time = {who for who in present if has_own_deadline or starts[who] < case.call_by}
        return at_work or in_time or present or {GROUP}

    def after_days_off(self, who, deadline, shift=()):
        """If the owner lacks least_notice before the deadline, the delegate gets the case or the customer's message.

        The delegate must work on one of the owner's days off: before the deadline, or else before the owner is next at work."""
        roles, now, person = self.roles, self.model.now, self.roles.last_rows[who]
        has_notice = after_working_time(replace(person, duty=shift), now, LEAST_NOTICE) <= deadline
        if roles.is_absent(who) or not person.delegate or has_notice:
            return who
        end = max(deadline, next_at_work(person, now))
        for start, until in takewhile(lambda shift: shift[0] < end, shifts(roles.last_rows[person.delegate], now)):
            if any(roles.delegate_on(who, person.day(at)) for at in (start, min(until, end) - MINUTE)):
                return person.delegate
        return who

    def referred(self, case, action):
        """A day off is covered as for a new case, but a task neither leaves its author nor goes back to them."""
        who = self.after_days_off(action.to, action.until, case.shift_of(action.to))
        return action.to if action.who in (action.to, who) else who

    def present(self, who):
        """Who gets a new case that is meant for this person or group. If all are away, it stays with them."""
        substitute = self.roles.substitute(who) if self.roles.is_absent(who) else None
        return Tenure(substitute, who, usual=who) if substitute else Tenure(who)

    def is_rerouted(self, case):
        """Only if the higher severity changes whom the routes name. Otherwise a manager's reassignment stands."""
        has_risen = case.is_severe and not case.previous.is_severe
        return has_risen and case.territory != SPECIALIST and not self.roles.has_left(SPECIALIST)

    def after_transfer(self, case, who, cause, by=""):
        """An open case is covered as a new one is, unless the person takes it themselves."""
        if case.state != "open":
            return {Tenure(who, shift=case.shift_of(who))}
        tenure = Tenure(who) if who == by else self.present(who)
        return self.in_time(case, replace(tenure, shift=case.shift_of(tenure.owner)), cause, by)

    def in_time(self, case, tenure, cause, by="", absent=""):
        """Returns who makes the call: the owner on their own duty, the delegate on a day off, or somebody on duty.

        by: whose action causes the transfer; they are at work. absent: from whom the case is handed over."""
        is_opening = cause in ("a complaint", "a reopening")
        deadline = case.call_by if is_opening else case.work["call"].due
        if is_opening and case.unmet_call is not case.previous.unmet_call:  # a new deadline is by the owner's hours
            deadline = case.window_end(self.model.now, self.model.calendar(case, tenure.owner))
        duty = Duty(self.roles, self.named_by_routes(case), deadline, is_inherited=not is_opening)
        own = duty.own_enough(tenure.owner, tenure.shift)
        if not own and cause == "an assignment":
            own = duty.at_this_moment(tenure.owner)
        if own:
            return self.on_duty(tenure, own, cause)
        if tenure.owner != by and cause != "an absence":
            tenure = self.covered_on_days_off(tenure, deadline)
        may_replace = tenure.owner != by and cause not in ("an assignment", "a step")
        best = duty.best(tenure.owner, tenure.shift, may_replace, but=absent)
        return self.on_duty(tenure, best, cause) if best else {tenure}

    def covered_on_days_off(self, tenure, deadline):
        who = self.after_days_off(tenure.owner, deadline, tenure.shift)
        return tenure if who == tenure.owner else Tenure(who, tenure.covers_for, usual=tenure.usual or tenure.owner)

    def on_duty(self, tenure, chance, cause):
        """The case never returns from duty. A desk that shares out its cases picks any member who is not absent."""
        if chance.who == tenure.owner:
            return {replace(tenure, shift=chance.shift, usual="", duty=chance, cause=cause)}
        owners, usual = [chance.who], tenure.usual or tenure.owner
        if chance.who in MEMBERS and self.roles.company.assign:
            owners = [who for who in MEMBERS[chance.who] if not self.roles.is_absent(who)]
        return {Tenure(who, "", chance.shift, "" if usual in (who, *people_of(who)) else usual, chance, cause)
                for who in owners}

    def within_budget(self, tenure):
        """Duty has no budget."""
        who = tenure.owner if tenure.duty else self.model.budget.taker(tenure.owner, but=tenure.usual)
        return tenure if who == tenure.owner else Tenure(who)

    def step(self, case):
        """A step has reassigned the case, which still has its former owner. The oracle does not work out when."""
        self.expected[case.number] = self.after_transfer(case, next_manager(self.roles, case.owner), "a step")

    def after_opening(self, case, opened_by):
        """A case that reopens keeps its owner. Absences are covered first, and then days off, except for whoever reopens it."""
        is_routed = not case.owner or self.roles.has_left(case.owner) or self.is_rerouted(case)
        owners = self.routed(case) if is_routed else {case.owner}
        tenures = {self.present(who) for who in owners}
        tenures = {replace(tenure, shift=case.shift_of(tenure.owner)) for tenure in tenures}
        cause = "a reopening" if case.owner else "a complaint"
        tenures = {other for tenure in tenures for other in self.in_time(case, tenure, cause, opened_by)}
        return tenures if case.owner else set(map(self.within_budget, tenures))

    def after_departure(self, case):
        """The case is routed again, but not to a territory's owner who has given it away."""
        successors = {self.present(who) for who in self.routed(case)}
        if self.named_by_routes(case) == GROUP:
            return successors
        return {Tenure(self.by_next_route(case)) if tenure.owner in case.given_away_by else tenure for tenure in successors}

    def by_next_route(self, case):
        """After the specialist comes the owner of the territory, if they are there and have not had the case."""
        who = case.territory
        is_new = who not in self.former_owners[case.number] and who not in MEMBERS
        return who if self.named_by_routes(case) != who and is_new and not self.roles.is_absent(who) else CATCH_ALL

    def after_absences(self, case, tenure):
        """Returns the tenures that may follow this one now."""
        roles, who = self.roles, tenure.owner
        if case.state != "closed" and roles.has_left(who):
            successors = self.after_departure(case)
            if case.state != "open":
                return successors
            return {other for successor in successors for other in self.in_time(case, successor, "a departure")}
        if case.state != "open" or not roles.is_absent(who) or self.waits_for_return(case, tenure):
            return {tenure}
        successors = self.substitutes(case, tenure)
        if successors == {tenure}:
            return successors
        successors = {replace(other, shift=tenure.shift * (other.owner in people_of(who))) for other in successors}
        return {other for successor in successors for other in self.in_time(case, successor, "an absence", absent=who)}

    def waits_for_return(self, case, tenure):
        """The absent owner is back in time for an appointment, or for a part of their shift before the deadline."""
        if tenure.owner in MEMBERS:
            return False
        back_at, due = self.roles.back_at(tenure.owner), case.work["call"].due
        return case.can_wait_until(back_at) or any(max(start, back_at) < min(end, due) for start, end in tenure.shift)

    def substitutes(self, case, tenure):
        """If a substitute is away, the regular owner is the first choice."""
        roles, who = self.roles, tenure.owner
        regular = tenure.covers_for if tenure.covers_for and not roles.has_left(tenure.covers_for) else who
        if not roles.is_absent(regular):
            return set(map(Tenure, self.members(case))) if regular == GROUP and roles.company.assign else {Tenure(regular)}
        substitute = roles.substitute(who)
        if substitute in case.given_away_by:
            substitute = roles.substitute(who, but=substitute) or substitute
        return {Tenure(substitute, regular, usual=regular) if substitute else tenure}

    def is_return(self, case, owner):
        return any(tenure.covers_for == owner for tenure in self.expected[case.number])

    def action(self, case, action):
        """The case has just applied the action, and still has its former owner."""
        number, expected = case.number, self.expected.get(case.number)
        if action.verb == "undo":
            self.expected[number], self.undone_at[number] = self.before_action[number], action.at
            self.model.counts["shifts restored by an undo"] += any(tenure.shift for tenure in self.expected[number])
            return
        self.before_action[number] = expected
        if not expected:
            self.new_cases.add(number)
        is_opened = case.state == "open" and case.previous.state != "open"
        is_by_member = action.who in MEMBERS.get(case.owner, ())
        if action.verb in ("assign", "bulk"):
            self.expected[number] = self.after_transfer(case, action.to, "an assignment", action.who)
        elif is_opened:
            self.expected[number] = self.after_opening(case, action.who)
        elif self.is_rerouted(case):
            rerouted = self.after_transfer(case, SPECIALIST, "a threat")
            moved = {tenure for tenure in rerouted if tenure.owner != case.owner}  # otherwise nothing is transferred
            self.expected[number] = moved if moved == rerouted else moved | expected
        elif is_by_member and action.verb in TAKING_VERBS and case.previous.state == "open":
            needs_cover = case.state == "open" and self.roles.is_absent(action.who)
            self.expected[number] = {Tenure(case.owner if needs_cover else action.who, shift=case.shift)}

    # ---- the comparison

    def state(self, record):
        case = self.model.cases[record["case"]]
        case.shift = tuple((time_of(part["from"]), time_of(part["until"])) for part in record["shift"])
        self.lacks_time[case.number] = record["lacks_time"]
        self.compare_commitments(case, record)
        if "answer" in case.work:
            self.compare_answerer(case, case.work["answer"], record["answerer"])

    def compare_answerer(self, case, answer, who):
        """A customer's message goes to the day-off delegate by the same test as a new case.

        The manual does not say when a substitute hands one back, so the model then follows the daemon."""
        is_new = not answer.answerer
        is_decided = is_new and not self.roles.is_absent(case.owner)
        if is_decided and who != self.after_days_off(case.owner, answer.due, case.shift):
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
        """Runs when the daemon has done all that it does at this time.

        Returns each case that has just been taken on duty, with its tenure."""
        taken = []
        for number, case in self.model.cases.items():
            allowed = {other for tenure in self.expected[number] for other in self.after_absences(case, tenure)}
            chosen = {tenure for tenure in allowed if tenure.owner == case.owner}
            if not chosen:
                names = " or ".join(sorted(tenure.owner for tenure in allowed))
                self.model.fault(f"owner: {self.difference(case, allowed)}", f"#{number} belongs to {case.owner}, not {names}")
            chosen = self.with_same_shift(case, chosen)
            taken += self.transferred(case, chosen)
            self.former_owners[number].add(case.owner)
            settled = {Tenure(case.owner, tenure.covers_for, case.shift) for tenure in chosen}
            self.expected[number] = settled or {Tenure(case.owner, shift=case.shift)}
            for request in case.requests.values():
                request.assignee, = assignees(self.model, case, request)
        return taken

    def with_same_shift(self, case, tenures):
        now = self.model.now
        same = {tenure for tenure in tenures if still_to_come(tenure.shift, now) == still_to_come(case.shift, now)}
        if tenures and not same:
            actual, expected = (", ".join(f"{shown(start)} to {shown(end)}" for start, end in shift) or "none"
                                for shift in (case.shift, min(tenure.shift for tenure in tenures)))
            self.model.fault("duty: a case has the wrong shift", f"#{case.number} has {actual}; expected {expected}")
        return same

    def transferred(self, case, tenures):
        """Counts a new case against the budget, and compares the figures' view of duty."""
        on_duty = [tenure for tenure in tenures if tenure.duty]
        if not on_duty:
            if case.number in self.new_cases and self.model.budget.has_room(case.owner):
                self.model.budget.count(case.owner)
            self.new_cases.discard(case.number)
            return []
        self.new_cases.discard(case.number)
        tenure, is_spared = on_duty[0], self.lacks_time[case.number]
        if self.is_measured(case, tenure) and is_spared == tenure.duty.is_enough:
            self.model.fault("duty: the figures are wrong about whether the owner has time", f"#{case.number}")
        if len({other.usual for other in tenures}) > 1:  # a group may have picked either member
            tenure = replace(tenure, usual=GROUP)
        return [(case, tenure)]

    def is_measured(self, case, tenure):
        """The figures decide whether a person has time when they first get a deadline that is still open.

        An undo only restores what they had decided."""
        is_resumed = tenure.cause == "a reopening" and case.unmet_call is case.previous.unmet_call
        has_had_it = (is_resumed or tenure.cause == "an assignment") and case.owner in self.former_owners[case.number]
        if tenure.duty.who in MEMBERS or has_had_it or self.undone_at.get(case.number) == self.model.now:
            return False
        return self.model.now < case.call_by and not case.appointments

    def difference(self, case, allowed):
        owners = {tenure.owner for tenure in self.expected[case.number]}
        if case.owner in owners:
            return "a case stays that should move"
        if allowed == self.expected[case.number] and case.appointment and all(map(self.roles.is_absent, owners)):
            return "an absence moves a case although its appointment follows the return"
        return "a case goes to the wrong person"
