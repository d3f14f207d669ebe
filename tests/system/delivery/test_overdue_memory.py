"""Cases that stay overdue for weeks fit into the 64 MiB that the manual calls enough, also during a mail outage."""

from __future__ import annotations

import json
from datetime import timedelta

import pytest
from files.test_inputs import run
from harness.chats import page
from harness.core import DAEMON, Env, Skipped, eventually, instant_text, person, raw_line
from harness.outbound import smtp_channel
from mocks.fault_time import FUTURE_RECORDS, Faults, next_monday

# This limit counts each thread's whole stack, used or not, so the stacks are kept small.
LIMITED = ("prlimit", f"--data={64 << 20}", f"--stack={256 << 10}")
REPS = [f"rep{number}" for number in range(40)]
OFFICE = {"channels": "mail", "time_zone": "UTC", "hours": "Mo-Fr 09:00-17:00"}
LADDER = ({"after": "0 minutes", "tell": ["owner"], "message": "alert"},
          {"after": "4 hours", "tell": ["owner"], "message": "reminder"},
          {"after": "window", "tell": ["owner", "manager"], "message": "window-missed", "repeat": "1 day"})


class Company:
    """Forty reps with one manager. Nobody calls a customer."""

    def __init__(self, env: Env, cases: int):
        if "asan" in run("ldd", DAEMON).stdout:
            raise Skipped("the address sanitizer needs more memory than the limit")
        self.kafka, self.receivers, self.clock = env.kafka(), env.receivers(smtp=0), Faults(env.folder)
        self.topic, self.cases, self.now = env.topic(self.kafka, **FUTURE_RECORDS), cases, next_monday("UTC")
        self.daemon = env.daemon(env.config(self.kafka, self.topic, None, {
            "closedloopd.conf": {"web": page(env), "groups": None}, "groups.csv": None,
            "channels.d/hooks.conf": {"channels": ({"name": "mail"} | smtp_channel(self.receivers),)},
            "policies.d/one-day.conf": {"policy.ladder": LADDER},
            "people.csv": [person("joe", "Joe Marsh", **OFFICE), *(person(rep, rep.title(), manager="joe", **OFFICE) for rep in REPS)],
            "territories.csv": [{"territory": rep, "owner": rep} for rep in REPS]}), LIMITED)
        self.clock.run_to(self.now)
        self.daemon.environment |= self.clock.environment
        self.daemon.start()

    def complain(self) -> None:
        responses = [json.dumps({
            "response_id": f"r{number}", "submitted_at": instant_text(self.now), "customer": {"id": f"c{number}", "name": f"Customer {number}"},
            "account": {"territory": REPS[number % len(REPS)]}, "answers": {"nps": 2, "reason": "The boiler still leaks."}})
            for number in range(self.cases)]
        self.kafka.produce_raw(self.topic, [raw_line(response.encode(), at_ms=int(self.now.timestamp() * 1000)) for response in responses])
        eventually(lambda: self.daemon.metric("closedloop_cases", 'state="open"') == self.cases, "each response has a case")

    def is_day_done(self) -> bool:
        assert self.daemon.process.poll() is None, f"the daemon has ended:\n{self.daemon.log_tail()}"
        due_at = self.daemon.ctl("case", self.cases)["case"]["due_at"]      # None while a step waits for the alert's result
        return due_at is not None and due_at > instant_text(self.now) and not self.daemon.ctl("status")["outbox"]["on_their_way"]

    def next_working_day(self) -> None:
        weekday = self.now.weekday()
        self.now = self.now.replace(hour=16, minute=0) + timedelta(days=7 - weekday if weekday >= 4 else 1)
        self.clock.run_to(self.now)
        eventually(self.is_day_done, "the day's steps are taken")

    def drain_outbox(self) -> None:
        """Lets time pass until every queued message has ended. Otherwise the escalations of one day could arrive on the next,
        and a summary leaves out what its reader has just received."""
        def is_empty() -> bool:
            # The count in `status` is up to a second old, so the newest messages are read as well.
            if not self.daemon.ctl("status")["outbox"]["pending"]:
                return all(row["state"] != "pending" for row in self.daemon.ctl("deliveries", "--limit", 1000))
            self.now += timedelta(minutes=5)
            self.clock.run_to(self.now)
            return False

        eventually(is_empty, "the outbox is empty", 300)      # the long outage leaves about 80,000 list entries

    def summaries(self) -> int:
        """Counts the manager's summaries that name all cases as overdue."""
        return sum(f"Subject: Your team: {self.cases} overdue" in record["text"] for record in self.receivers.records("mail"))

    def await_next_summary(self) -> None:
        before = self.summaries()
        self.next_working_day()
        eventually(lambda: self.is_day_done() and self.summaries() > before, "the manager gets the summary")


@pytest.mark.parametrize(("cases", "working_days"), [(200, 15), (2000, 65)])
@pytest.mark.parametrize("is_outage", [False, True], ids=["mail", "outage"])
def test_overdue_cases_fit_into_64_mib(env: Env, is_outage: bool, cases: int, working_days: int) -> None:
    company = Company(env, cases)
    if is_outage:
        company.receivers.smtp("RCPT", {"reply": "451 4.3.0 Temporary lookup failure"})
    company.complain()
    for _ in range(working_days):
        company.next_working_day()
    company.receivers.clear()
    for _ in range(2):      # for the messages that the outage has held
        company.next_working_day()
    company.drain_outbox()
    company.await_next_summary()
    assert company.daemon.stop() == 0
