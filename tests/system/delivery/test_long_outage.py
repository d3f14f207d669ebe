"""Messages outlast an outage of several days, and a retry learns from the failure."""

from __future__ import annotations

import json
import re
import shutil
from collections import Counter
from datetime import timedelta

import pytest
from harness.core import Env, eventually
from harness.group import Group
from harness.outbound import LOOPBACK, Team, smtp_channel
from harness.postgres import Postgres
from intake.test_review import restart_later, send, started
from mocks.fault_time import Faults

from delivery.test_delivery_faults import NORTH, people, unhappy

BLOCKED_LINK = "https://bad.example/offer"
OUTAGES = {"quota": lambda receivers: receivers.smtp("DATA", {"reply": "550 5.4.5 Daily limit exceeded"}),
           "no connection": lambda receivers: receivers.listen(smtp=False),
           "local error": lambda receivers: receivers.smtp("RCPT", {"reply": "451 4.3.0 Temporary lookup failure"}),
           "no relay": lambda receivers: receivers.smtp("RCPT", {"reply": "554 5.7.1 Relay access denied"})}
LADDER = ({"after": "0 minutes", "tell": ["owner"], "message": "alert"},
          {"after": "4 hours", "tell": ["owner"], "message": "reminder"},
          {"after": "window", "tell": ["owner", "manager"], "message": "window-missed", "repeat": "7 days"})


class Company:
    """Everybody uses one mail channel, and works around the clock. Time passes while the daemons are stopped."""

    def __init__(self, env, instances=1, operator="main", **channel):
        self.receivers, self.kafka = env.receivers(http=0, smtp=0), env.kafka()
        self.topic, self.clocks, self.elapsed = env.topic(self.kafka), [Faults(env.folder)], timedelta()
        changes = {"closedloopd.conf": {"operators": ["ines"], "quiet": {"daily_summary": False}},
                   "people.csv": people(ana="main", ben="main", joe="main", ines=operator),
                   "policies.d/one-day.conf": {"policy.ladder": LADDER, "policy.least_notice": "4 hours"},
                   "channels.d/main.conf": {"channel": {"name": "main"} | smtp_channel(self.receivers) | channel}}
        if instances > 1:
            self.daemons = Group(env, [self.database_start(env)], self.kafka, self.topic, self.receivers, changes).daemons
        else:
            self.daemons = [env.daemon(env.config(self.kafka, self.topic, self.receivers, changes))]
        self.ctl = self.daemons[0].ctl
        for daemon in self.daemons:
            daemon.environment |= self.clocks[0].environment
        self.restart(timedelta())

    def database_start(self, env):
        """Instances go by the database's clock."""
        database = env.cleanup.enter_context(Postgres(env.folder / "postgres.txt"))
        self.clocks.append(clock := Faults(database.folder))
        for path in clock.environment.values():
            shutil.chown(path, database.folder.owner())
        database.how["env"] |= clock.environment
        return database.start()

    def stop(self):
        for daemon in self.daemons:
            assert daemon.stop() == 0

    def restart(self, delay):
        self.elapsed += delay
        for clock in self.clocks:
            clock.run_ahead(self.elapsed)
        for daemon in self.daemons:
            daemon.start(is_ready=False)
        for daemon in self.daemons:
            daemon.await_ready()

    def wait(self, **delay):
        self.stop()
        self.restart(timedelta(**delay))

    def complain(self, count, suffix):
        self.kafka.produce(self.topic, unhappy(count, NORTH, suffix))

    def deliveries(self, **wanted):
        return [row for row in self.ctl("deliveries", "--limit", 1000) if wanted.items() <= row.items()]

    def await_deliveries(self, count, **wanted):
        eventually(lambda: len([row for row in self.deliveries(**wanted) if row["detail"]]) == count, f"{count} deliveries are {wanted}")

    def mails(self, person):
        accepted = (mail for record, mail in self.receivers.mails() if record["answer"] == "250 OK" and person in mail["To"])
        return [mail["Subject"] + "\n" + mail.get_body("plain").get_content() for mail in accepted]

    def cases_named(self, person):
        """How many mails have named each case."""
        return Counter(int(number) for mail in self.mails(person) for number in set(re.findall(r"\(#(\d+)\)", mail)))

    def problems(self):
        return json.dumps(self.ctl("status")["troubles"])


@pytest.mark.parametrize(("outage", "instances", "operator"), [("quota", 1, "main"), ("no connection", 1, "hook-ines"),
                                                               ("local error", 1, "main"), ("no relay", 1, "main"), ("quota", 3, "main")])
def test_after_three_days_without_mail_each_message_that_is_still_needed_arrives_once(env: Env, outage, instances, operator):
    company = Company(env, instances, operator)
    company.complain(1, "before")
    company.await_deliveries(1, state="accepted")
    company.ctl("contact", 1, "--by", "ben")

    OUTAGES[outage](company.receivers)
    company.ctl("escalate", 1, "--by", "ben", "--note", "She wants a refund")
    company.ctl("refer", 1, "--by", "ben", "--to", "ana", "--what", "Check the invoice", "--due", "20 days")
    company.complain(4, "during")
    company.await_deliveries(4, message="alert", state="pending")
    company.wait(hours=25)
    eventually(lambda: company.deliveries(state="failed"), "messages fail after give_up")
    company.ctl("contact", 5, "--by", "ben")
    assert "retry --failed" not in eventually(lambda: company.ctl("status")["troubles"] and company.problems(), "status is unhealthy")

    company.stop()
    company.receivers.clear()
    company.receivers.listen(smtp=True)
    company.restart(timedelta(hours=47))
    eventually(lambda: company.cases_named("ana") and company.cases_named("joe") and len(company.cases_named("ben")) > 1, "mail arrives")
    company.wait(minutes=40)
    eventually(lambda: len(company.cases_named("ben")) == 4, "Ben has his alerts")
    eventually(lambda: company.ctl("status")["well"], "status is healthy")
    assert [company.cases_named("ben")[number] for number in (2, 3, 4, 5)] == [1, 1, 1, 0] and company.cases_named("ana") == {1: 1}
    assert company.cases_named("joe") == {1: 1}, "no escalation comes before Ben has had a chance"

    company.ctl("contact", 2, "--by", "ben")
    company.wait(hours=4)
    eventually(lambda: len(company.cases_named("joe")) > 1, "the first escalation arrives")
    company.wait(minutes=5)     # The others are grouped.
    eventually(lambda: len(company.cases_named("joe")) == 3, "Joe hears of the customers who still wait")
    assert company.cases_named("joe") == {1: 1, 3: 1, 4: 1}
    assert not any("may not have been notified" in mail for mail in company.mails("joe"))
    subjects = [mail.splitlines()[0] for mail in company.mails("ines") if "could not be delivered" in mail or "quota" in mail]
    assert len(subjects) <= 3 and sum("resolved" in subject for subject in subjects) == (operator == "main"), "one outage is one problem"


def test_a_channel_that_states_give_up_sends_nothing_again(env: Env):
    company = Company(env, give_up="24 hours")
    OUTAGES["quota"](company.receivers)
    company.complain(1, "during")
    company.await_deliveries(1, message="alert", state="pending")
    company.wait(hours=25)
    company.await_deliveries(1, message="alert", state="failed")
    eventually(lambda: "retry --failed" in company.problems(), "status says what to do")

    company.receivers.clear()
    company.wait(hours=1)
    eventually(lambda: any("works again" in mail for mail in company.mails("ines")), "the channel recovers")
    assert len(company.deliveries(message="alert", state="failed")) == 1


def test_retry_failed_sends_only_the_latest_of_several_reminders(env: Env):
    company = Company(env)
    company.receivers.smtp("RCPT", {"match": "ben", "reply": "552 5.2.2 Mailbox full"})
    company.complain(1, "during")
    for count, hours in enumerate((5, 20, 0), 1):
        company.await_deliveries(count, recipient="ben", state="failed")
        company.wait(hours=hours)
    company.receivers.clear()
    assert company.ctl("retry", "--failed") == {"queued": 2, "skipped": 1}


def test_retry_failed_ends_the_problem_that_advises_it(env: Env):
    company = Company(env, give_up="1 hour")
    company.receivers.smtp("RCPT", {"match": "ben", "reply": "552 5.2.2 Mailbox full"})
    company.complain(1, "during")
    for count, hours in enumerate((5, 20, 0), 1):
        company.await_deliveries(count, recipient="ben", state="failed")
        company.wait(hours=hours)
    eventually(lambda: "notifications_given_up" in company.problems(), "the failures are a problem")

    company.receivers.clear()
    company.ctl("retry", "--failed")
    company.await_deliveries(1, message="alert", state="accepted")
    company.wait(minutes=5)
    eventually(lambda: not company.deliveries(state="pending"), "the late alert covers the steps")
    assert not company.deliveries(state="failed")
    eventually(lambda: "notifications_given_up" not in company.problems(), "the problem ends")


def test_mail_to_another_customer_after_an_outage_is_no_all_clear(env: Env):
    company, daemon = started(env)
    company.main.write_text(company.main.read_text() + 'customer_messages = { channel = "mail"; send = [ "appointment" ]; };\n')
    daemon.ctl("reload", "--yes")
    send(company, daemon, [{"id": name, "customer_id": name, "name": name, "nps": 1, "email": f"{name}@customer.example"} for name in ("marta", "earl")])
    eventually(lambda: company.mails("ana", "earl"), "the alerts arrive")
    daemon.ctl("contact", 1, "--by", "ana")

    def customer_mail(case):
        return [row["state"] for row in daemon.ctl("deliveries", "--case", case) if row["channel"] == "mail:customers" and row["detail"]]

    def problems():
        return json.dumps(daemon.ctl("status")["troubles"])

    company.receivers.smtp("RCPT", {"match": "customer.example", "reply": "451 4.3.0 Temporary lookup failure"})
    daemon.ctl("appointment", 1, "--by", "ana", "--at", "9 days")
    eventually(lambda: customer_mail(1), "the confirmation is tried")
    restart_later(env, daemon, timedelta(hours=25))
    eventually(lambda: customer_mail(1) == ["failed"], "it is given up")

    company.receivers.clear()
    restart_later(env, daemon, timedelta(hours=26))
    daemon.ctl("message", 2, "--by", "ana", "--text", "We are sorry")
    eventually(lambda: "accepted" in customer_mail(2), "another customer gets a mail")
    restart_later(env, daemon, timedelta(hours=27))
    eventually(lambda: "notifications_given_up" in problems(), "the confirmation is still missing")

    daemon.ctl("retry", "--failed")
    eventually(lambda: customer_mail(1) == ["accepted"] and "notifications_given_up" not in problems(), "the remedy ends the problem")


def test_an_outage_of_customer_mail_ends_with_that_of_staff_mail(env: Env):
    company, daemon = started(env)
    company.main.write_text(company.main.read_text() + 'customer_messages = { channel = "mail"; send = [ "resolved" ]; };\n')
    daemon.ctl("reload", "--yes")
    send(company, daemon, [{"id": "r1", "customer_id": "c1", "name": "Marta Reis", "nps": 1, "email": "marta@customer.example"}])
    eventually(lambda: company.mails("ana", "Marta Reis"), "the alert arrives")

    def customer_mail():
        return [row["state"] for row in daemon.ctl("deliveries") if row["channel"] == "mail:customers" and row["detail"]]

    def problems():
        return json.dumps(daemon.ctl("status")["troubles"])

    company.receivers.listen(smtp=False)
    daemon.ctl("message", 1, "--by", "ana", "--text", "We are sorry")
    eventually(customer_mail, "the mail to the customer is tried")
    restart_later(env, daemon, timedelta(minutes=30))
    eventually(lambda: "mail:customers" in problems(), "the outage is reported")
    restart_later(env, daemon, timedelta(hours=25))
    eventually(lambda: "pending" not in customer_mail(), "it is given up", 180)
    company.receivers.listen(smtp=True)
    daemon.ctl("escalate", 1, "--by", "ana", "--note", "Please help")
    eventually(lambda: company.mails("joe", "Can you help"), "mail to staff arrives", 120)
    eventually(lambda: "could not connect" not in problems(), "the outage is over for customers too")
    eventually(lambda: company.mails("joe", "closed, not verified"), "the operator is not told that mail to customers works")


def test_a_slow_receiver_gets_one_repeat_and_then_enough_time(env: Env):
    receivers = env.receivers(http=0, smtp=0)
    hook = {"name": "slow", "url": receivers.url("/slow")} | LOOPBACK
    team = Team(env, receivers, smtp_channel(receivers), hook, ana="slow").start()
    receivers.smtp("END", {"delay": 17})
    receivers.http("/slow", {"delay": 17})
    team.alert("ana")
    team.alert("ben")
    for channel in ("main", "slow"):
        [row] = eventually(lambda channel=channel: team.deliveries(channel, state="accepted"), f"{channel} accepts the alert", 120)
        assert row["attempts"] == 2
    assert len({mail["Message-ID"] for _, mail in receivers.mails()}) == 1


def test_a_mail_that_is_rejected_for_a_link_arrives_without_the_comment(env: Env):
    company, daemon = started(env)
    company.receivers.smtp("END", {"match": "bad.example", "reply": "550 5.7.1 Message content rejected"})
    send(company, daemon, [{"id": "r1", "customer_id": "c1", "name": "Marta Reis", "nps": 1, "phone": "+44 20 7946 0958",
                            "comment": f"Nobody came, and {BLOCKED_LINK} is wrong"}])
    eventually(lambda: [row for row in daemon.ctl("deliveries") if row["state"] == "accepted"], "the alert is accepted")
    (rejected, first), (accepted, second) = company.receivers.mails()
    text = second.get_body("plain").get_content()
    assert (rejected["answer"][:3], accepted["answer"][:3]) == ("550", "250") and first["Message-ID"] == second["Message-ID"]
    assert "Nobody came" not in text and "the mail server rejected it" in text and "7946" in text and company.url in text

    daemon.ctl("escalate", 1, "--by", "ana", "--note", f"She quotes {BLOCKED_LINK}")
    eventually(lambda: len(company.mails("joe", "Marta Reis")) == 2, "the request for help is repeated")
    eventually(lambda: all(row["state"] == "accepted" for row in daemon.ctl("deliveries")), "and accepted")
    assert all("without the customer's comments" in row["detail"] for row in daemon.ctl("deliveries")) and daemon.ctl("status")["well"]


def test_a_rejected_mail_is_repeated_only_once_and_the_next_channel_gets_all_of_it(env: Env):
    receivers = env.receivers(http=0, smtp=0)
    team = Team(env, receivers, smtp_channel(receivers), ana="main hook-ana").start()
    receivers.smtp("END", {"reply": "550 5.7.1 Message content rejected"})
    team.kafka.produce(team.topic, [answer | {"answers": {"nps": 1, "comment": "Nobody came"}} for answer in unhappy(1, "UKI", "one")])
    team.await_deliveries(1, "accepted", channel="hook-ana")
    eventually(lambda: not team.deliveries(state="pending"), "the mail is given up")
    assert len(list(receivers.mails())) <= 2
    assert "Nobody came" in next(receivers.records("http", "/hook/ana"))["body"]
