"""Compares the daemon's deadlines with the model's, and checks that finishing work earlier never causes a miss."""

from datetime import UTC, datetime

FINISHES_WORK = ("keep", "contact", "attempt", "reply", "dismiss")


def time_of(text):
    return text and datetime.fromisoformat(text)


def shown(at):
    return f"{at.astimezone(UTC):%a %F %R}" if at else "none"


class DeadlineCheck:
    def __init__(self, model):
        self.model = model
        self.last_states = {}  # by case number

    def state(self, record, action):
        """action: the one on the record's line, if the case has accepted it."""
        case = self.model.cases[record["case"]]
        case.pass_time(self.model.now)
        if action and action.verb in FINISHES_WORK:
            self.check_finishing(self.last_states[case.number], record)
        self.last_states[case.number] = record
        self.compare(case, record)
        for resolution in record["resolutions"]:
            missed_at = time_of(resolution["missed_at"])
            if missed_at and missed_at not in case.missed_resolutions:
                self.model.fault("deadline: a resolution counts as missed before its deadline",
                                 f"#{case.number} counts as missed at {shown(missed_at)}")

    def check_finishing(self, before, after):
        """Uses only the daemon's own values, so it holds even where the model has the same mistake as the daemon."""
        if "closed" in (before["state"], after["state"]):
            return
        for deadline in ("call_by", "resolve_by"):
            was, now_is = time_of(before[deadline]), time_of(after[deadline])
            if was and now_is and now_is < was:
                self.model.fault("deadline: finishing work brings a deadline forward",
                                 f"{deadline} of #{after['case']} was {shown(was)}, and is now {shown(now_is)}")

    def compare(self, case, record):
        if record["state"] != case.state:
            self.model.fault("the state differs from the manual's", f"#{case.number} is {record['state']}, not {case.state}")
        elif case.state == "open":
            self.compare_time(case, "response", time_of(record["call_by"]), case.call_by)
        elif case.state == "contacted":
            self.compare_time(case, "resolution", time_of(record["resolve_by"]), case.resolution.deadline)

    def compare_time(self, case, name, actual, expected):
        if actual != expected:
            self.model.fault(f"deadline: the {name} deadline differs from the manual's",
                             f"#{case.number} is due {shown(actual)}, not {shown(expected)}")
