"""People and territories as nightly exports: faulty rows, leavers, joiners and changed IDs."""

from __future__ import annotations

import json
import os
import random
import re
import shutil
import subprocess
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from delivery.test_customer_messages import Shop
from harness.chats import page
from harness.company import Company, complaint, day
from harness.core import DAEMON, PEOPLE, CtlError, Env, csv_text, eventually, person
from harness.mailserver import ADDRESS
from harness.reply_team import Team, reply_to
from intake.test_review import restart_later
from storage.test_erasure import back_up
from storage.test_restore import replace_database
from web.test_page import Phone, link_to


def owners(company: Company) -> dict[int, str]:
    return {case["number"]: case["owner"] for case in company.ctl("cases", "--open", "--limit", 500)}


def hints(company: Company) -> str:
    return json.dumps(company.ctl("status")["hints"])


def reload(company: Company, **files: Any) -> None:
    company.files |= {f"{name}.csv": rows for name, rows in files.items()}
    company.configure()
    company.ctl("reload")


def sent(company: Company) -> list[dict]:
    eventually(company.daemon.is_settled, "everything is sent")
    return [json.loads(record["body"]) for record in company.receivers.records("http")]


def test_a_holiday_calendar_that_runs_out_is_reported(env: Env) -> None:
    def calendar(days: int) -> str:
        return f"BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nDTSTART;VALUE=DATE:{day(days).replace('-', '')}\nEND:VEVENT\nEND:VCALENDAR\n"

    company = Company(env)
    company.main |= {"holidays": ["this.ics", "next.ics"], "operators": ["joe"]}
    company.files |= {"this.ics": calendar(-5), "next.ics": calendar(10)}
    company.start()
    assert "no future holidays" in hints(company) and "no holidays beyond the next 30 days" in hints(company)
    eventually(lambda: "next.ics" in str(sent(company)), "the operator is notified")

    company.files |= {"this.ics": calendar(10), "next.ics": calendar(300)}
    reload(company)
    assert "holiday_calendar_ends" not in hints(company)


def test_an_included_holiday_calendar_is_reported_before_it_runs_out(env: Env) -> None:
    last = max(re.findall(r"\b20\d{6}\b", (Path(__file__).parents[3] / "conf/holidays/gb.ics").read_text().replace("\n ", "")))
    company = Company(env)
    company.main["holidays"] = ["holidays/gb.ics"]
    company.start()
    restart_later(env, company.daemon, date.fromisoformat(last) - date.fromisoformat(day(10)))
    assert "holidays/gb.ics has no holidays beyond the next 30 days" in hints(company)


def test_faulty_rows_fall_back_and_the_rest_applies(env: Env) -> None:
    company = Company(env)
    (env.folder / "token").write_text("t" * 32)
    company.main |= {"api": {"tokens": ({"name": "crm", "token": {"file": str(env.folder / "token")}, "person": "ana"},)},
                     "reports": {"readers": ["rita", "Ana Lima"]}}
    company.files["groups.csv"] = [{"group": "desk", "member": "ana", "manager": "joe"}, {"group": "desk", "member": "ben", "manager": ""}]
    company.start(complaint("c1", "ana"))
    link, api = Phone(link_to(company.receivers, "ana")), Phone(f"{company.url}/v1/cases")
    assert link.ask().status == 200 and api.ask(Authorization="Bearer " + "t" * 32).status == 200
    assert "table_row_faulty" not in hints(company)

    del company.people["ana"]
    company.people["ben"]["manager"] = ""
    company.people["dan"] |= {"from": day(-5), "until": day(-9)}
    company.people["joe"] |= {"unit": "Sales-North", "from": day(-400)}      # a separator would move the date into until
    company.people["eva"]["id"] = "1,2E+05"
    company.people["new"] = company.people["finn"] | {"id": "nina", "name": "Nina Voss", "email": "nina@example.com", "from": day(5)}
    company.files["territories.csv"] += [{"territory": "CLEO", "owner": "dan"}, {"territory": "EMPTY", "owner": ""},
                                         {"territory": "*", "owner": "finn"}]
    company.configure()
    people = env.folder / "etc/people.csv"
    people.write_text(people.read_text().replace("Finn Shaw", "Shaw, Finn").replace("Sales-North", "Sales,North"))
    check = subprocess.run([DAEMON, "-t", "-c", company.daemon.config], capture_output=True, text=True, check=False)
    assert check.returncode == 0 and check.stderr.count("their previous row stays in effect") == 3
    assert "names a different owner" in json.dumps(company.daemon.ask("reload", "--plan"))
    company.ctl("reload")

    assert link.ask().status == 404 and api.ask(Authorization="Bearer " + "t" * 32).status == 401
    company.produce(*(complaint(f"c{n}", rep) for n, rep in enumerate(("ana", "cleo", "empty", "ben", "dan", "eva", "finn"), 2)))
    eventually(lambda: owners(company) == {1: "cara", 2: "cara", 3: "cara", 4: "cara", 5: "ben", 6: "dan", 7: "eva", 8: "finn"},
               "faulty territories go to the catch-all, and nobody else has left")
    assert "territory ANA" in hints(company) and "person finn" in hints(company)
    assert {"joe", "finn"} <= {each["id"] for each in company.ctl("people")["people"] if each["channels"]}
    company.ctl("status", "--check")
    eventually(lambda: "territory ANA" in json.dumps([m for m in sent(company) if m["data"]["recipient"]["id"] == "otto"]),
               "the operator gets a summary")

    first = date.fromisoformat(day(5))
    starts = f"Nina Voss starts on {first.day} {first:%B}"
    assert starts in company.output("people")
    for command in (("assign", 5, "--to", "nina", "--by", "joe"), ("assign", "--from-owner", "ben", "--to", "nina", "--by", "joe"),
                    ("queue", "nina")):
        with pytest.raises(CtlError, match=starts):
            company.ctl(*command)
    company.files["territories.csv"] = [row | {"owner": "nina"} if row["territory"] == "BEN" else row
                                        for row in company.files["territories.csv"]]
    company.configure()
    [detail] = [each for each in company.ctl("reload", "--plan")["change"]["details"] if each["text"].startswith("BEN")]
    assert starts in detail["text"] and detail["command"] is None

    del company.people["cara"]
    reload(company)
    eventually(lambda: owners(company)[1] == "ines", "the catch-all's manager takes over")
    assert "catch_all_left" in json.dumps(company.ctl("status"))
    assert company.daemon.stop() == 0
    assert "config_partly_rejected" not in json.dumps(company.daemon.start().ctl("status")) and owners(company)[7] == "eva"


def test_everything_follows_a_person_whose_id_changes(env: Env) -> None:
    company = Company(env)
    (env.folder / "token").write_text("t" * 32)
    company.main["api"] = {"tokens": ({"name": "crm", "token": {"file": str(env.folder / "token")}, "person": "ana"},)}
    company.start(complaint("c1", "ana"), complaint("ana", "ana"), complaint("c3", "ben"))
    link = Phone(link_to(company.receivers, "ana"))
    company.ctl("contact", 2, "--by", "ana")
    company.ctl("commit", 2, "--by", "ana", "--what", "Send the credit note", "--due", f"{day(3)} 10:00")
    company.ctl("away", "ana", "--from", day(8), "--until", day(9), "--delegate", "ben")
    messages = len(sent(company))

    def renumber(**ids: str) -> None:
        for who, identity in ids.items():
            company.people[who]["id"] = identity
        company.configure()

    def check(ana: str, ben: str) -> None:
        assert owners(company) == {1: ana, 2: ana, 3: ben}
        assert link.ask().status == 200 and "Send the credit note" in json.dumps(company.ctl("queue", ana))
        assert [(each["person"], each["stand_in"]) for each in company.ctl("away")] == [(ana, ben)]
        assert company.ctl("case", 2)["case"]["customer"] == "ana"
        assert len(json.loads(Phone(f"{company.url}/v1/cases").ask(Authorization="Bearer " + "t" * 32).text)) > 0
        assert f'"{ana}"' in (report := json.dumps(company.ctl("report", "--by", "rep"))) and '"ana"' not in report
        assert sum(m["type"] != "operator" for m in sent(company)) == messages
        company.ctl("status", "--check")

    renumber(**{who: f"1{n:02}" for n, who in enumerate(company.people)})     # the other files keep the old IDs
    plan = company.output("reload", "--plan")
    assert "Ana Lima (100), formerly ana;" in plan and not any(words in plan for words in ("removed", "will be reassigned", "routed differently", ": owner"))
    company.ctl("reload")
    check("100", "101")
    renumber(ana="101", ben="100")
    plan = " ".join(company.output("reload", "--plan").split())
    assert "Ana Lima (101), formerly 100; Ben Okoye (100), formerly 101" in plan and "routed differently" not in plan
    assert company.daemon.stop() == 0
    company.daemon.start()
    check("101", "100")
    assert company.daemon.stop() == 0
    shutil.rmtree(next(env.folder.glob("*.in-force")))      # as on a new machine
    company.main["routes"] = (*company.main["routes"][:-1], {"owner": "cara@example.com"})
    renumber(ana="200")
    company.daemon.start()
    check("200", "100")
    assert link.send(result="spoke").status == 200 and company.ctl("why", 1)["acts"][-1]["detail"]["by"] == "200"


def test_a_reply_address_outlasts_a_new_id_but_not_a_new_holder_of_a_shared_mailbox(env: Env) -> None:
    web = page(env)
    team = Team(env, {"inbox": {"address": ADDRESS}, "web": web | {"url": f"http://{web['listen']}"}})
    alert = team.mail(team.open_case())
    link = Phone(link_to(team.receivers, "ana"))

    def export(**ana: str) -> None:
        rows = [row | {"channels": "mail"} | (ana if row["id"] == "ana" else {}) for row in PEOPLE]
        (env.folder / "etc/people.csv").write_text(csv_text(rows))
        team.daemon.ctl("reload")

    export(id="010403", name="LIMA, Ana")
    team.pipe(reply_to(alert, "I spoke to them"))
    eventually(lambda: team.daemon.ctl("case", 1)["case"]["state"] == "contacted", "her reply counts")
    assert link.ask().status == 200
    rows = [row | {"channels": "mail"} for row in PEOPLE]
    (env.folder / "etc/people.csv").write_text(csv_text(
        [rows[0] | {"id": "010403", "until": day(-3)}, rows[0] | {"id": "010404", "from": day(-2)}, *rows[1:]]))
    team.daemon.ctl("reload")       # HR has ended one contract and begun another
    assert team.daemon.ctl("case", 1)["case"]["owner"] == "010404" and link.ask().status == 200
    export(id="010500", name="Nina Voss")
    assert link.ask().status == 404
    eventually(lambda: team.daemon.ctl("case", 1)["case"]["owner"] == "joe", "she has left")


def test_a_name_or_address_means_the_person_at_work_rather_than_a_leaver(env: Env) -> None:
    company = Company(env)
    for who in ("ana", "otto"):
        company.people[f"old-{who}"] = company.people[who] | {"id": f"0{who}", "until": "2012-06-30"}
    company.people["namesake"] = company.people["ben"] | {"id": "ben2", "email": "ben2@example.com", "from": day(9)}
    company.main["operators"] = ["otto@example.com"]
    company.files["territories.csv"] = [{"territory": "ANA", "owner": "Ana Lima"}, {"territory": "BEN", "owner": "Okoye, Ben"}]
    company.start(complaint("c1", "ana"), complaint("c2", "ben"))
    assert owners(company) == {1: "ana", 2: "ben"} and "table_row_faulty" not in hints(company)
    company.ctl("contact", 2, "--by", "ana@example.com")
    assert company.ctl("why", 2)["acts"][-1]["detail"]["by"] == "ana"
    company.ctl("status", "--check")

    link = Phone(link_to(company.receivers, "ana"))
    company.people["ana"]["id"], company.people["old-ana"]["id"] = "200", "100"
    reload(company)
    assert owners(company)[1] == "200" and link.ask().status == 200


def test_a_leavers_link_does_not_return_with_a_joiner_of_a_similar_name(env: Env) -> None:
    company = Company(env).start(complaint("c1", "ana"), complaint("c2", "ben"))
    links = [Phone(link_to(company.receivers, who)) for who in ("ana", "ben")]
    for who in "ana", "ben":
        company.people[who]["until"] = day(-3)
    company.configure()
    company.ctl("reload", "--yes")
    company.people["ivo"] = company.people["ana"] | {"id": "ivo", "name": "Ivo Lima", "from": day(-1), "until": ""}
    company.people["ben"] |= {"name": "Ben Chen", "email": "chen@example.com", "from": day(-1), "until": ""}
    company.configure()
    company.ctl("reload", "--yes")
    assert [link.ask().status for link in links] == [404, 404]


def test_tables_may_keep_a_former_name_or_address(env: Env) -> None:
    company = Company(env)
    company.main["absences"] = ["leave.csv", "leave.ics"]
    company.files |= {
        "territories.csv": [{"territory": "ANA", "owner": "Lima, Ana"}, {"territory": "BEN", "owner": "ana@example.com"}],
        "leave.csv": f"person,from,until\nAna Lima,{day(10)},{day(11)}\n",
        "leave.ics": f"BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nSUMMARY:Ana Lima: leave\nDTSTART;VALUE=DATE:{day(20).replace('-', '')}\nEND:VEVENT\nEND:VCALENDAR\n"}
    company.start()
    leave = company.output("away")
    company.people["ana"] |= {"name": "Ana Roth", "email": "roth@example.com"}
    reload(company)
    assert company.daemon.stop() == 0
    company.daemon.start()
    company.produce(complaint("c1", "ana"), complaint("c2", "ben"))
    assert owners(company) == {1: "ana", 2: "ana"} and "table_row_faulty" not in hints(company)
    assert "(leave.csv)" in leave and "(leave.ics)" in leave and company.output("away").replace("Roth", "Lima") == leave

    company.people["namesake"] = company.people["ben"] | {"id": "lima", "name": "Ana Lima", "email": "lima@example.com"}
    reload(company)
    del company.people["namesake"]
    company.configure()
    company.ctl("reload", "--yes")
    assert r'owner \"lima\" has left' in hints(company)        # The name last meant the namesake.


@pytest.mark.parametrize(("before", "after", "is_same"), [
    ({}, {}, True),
    ({}, {"name": "Ana Roth", "former_id": "ana"}, True),
    ({"from": "2019-04-01"}, {"name": "Ana Roth"}, True),
    ({}, {"name": "Ana Roth"}, False),
    ({"from": "2019-04-01"}, {"from": "2024-04-01"}, False),
    ({}, {"manager": "ben"}, False),
    ({"name": "Ben Okoye"}, {}, False)])
def test_a_new_id_and_address_keep_the_leave_of_the_same_person_only(env: Env, before: dict, after: dict, is_same: bool) -> None:
    company = Company(env)
    company.people = {who: row | {"former_id": ""} for who, row in company.people.items()}
    company.people["ana"] |= before
    company.start()
    company.ctl("away", "ana", "--until", day(5))
    company.people["ana"] |= {"id": "roth", "email": "roth@example.com"} | after
    company.files["territories.csv"] = [{"territory": "ANA", "owner": "roth"}]
    company.configure()
    assert ("dropped with the row of ana" in company.output("reload", "--yes")) != is_same
    assert company.daemon.stop() == 0
    company.daemon.start()
    company.produce(complaint("c1", "ana"))
    assert (owners(company)[1] != "roth") == is_same


def test_a_reused_id_makes_a_leaver_and_a_joiner(env: Env) -> None:
    company = Company(env).start(complaint("c1", "ana"), complaint("c2", "ben"))
    company.ctl("contact", 2, "--by", "ben")
    link = Phone(link_to(company.receivers, "ana"))
    company.people["ana"] |= {"name": "Pia Lima", "email": "pia@example.com"}
    company.people["dan"] |= {"name": company.people["dan"]["name"].split()[0] + " Wed", "email": "wed@example.com"}
    ben = company.people.pop("ben")
    company.configure()
    plan = company.output("reload", "--plan")
    assert "#1 from Ana Lima (ana:former) to Pia Lima (ana)" in plan and "1 new" in plan and "renumbered" not in plan
    assert plan.count("both the name and the email address have changed") == 1
    company.ctl("reload")
    eventually(lambda: owners(company) == {1: "ana", 2: "cara"}, "the cases are handed over")
    eventually(lambda: any(m["data"]["recipient"]["name"] == "Pia Lima" for m in sent(company)), "she is alerted")
    assert "Ana Lima (ana:former)" in company.output("case", "1") and link.ask().status == 404

    assert company.daemon.stop() == 0       # an ID that has been free for a while
    company.people["ben"] = ben | {"name": "Tom Weber", "email": "tom@example.com"}
    company.configure()
    company.daemon.start()
    assert [act["detail"]["by"] for act in company.ctl("why", 2)["acts"]].count("ben:former") == 1
    assert '"ben:former"' in json.dumps(company.ctl("report", "--by", "rep")) and owners(company) == {1: "ana", 2: "cara"}
    company.ctl("status", "--check")


def test_a_rebuilt_machine_knows_the_people_from_its_database(env: Env) -> None:
    company = Company(env).start(complaint("c1", "ana"))
    company.main["operators"] = ["otto", "rita"]
    company.people["cara"]["id"] = "100"        # the last route still says cara
    reload(company)
    company.ctl("backup", backup := env.folder / "backup.db")
    assert company.daemon.stop() == 0
    shutil.rmtree(next(env.folder.glob("*.in-force")))
    for who in ("ana", "ben", "dan", "otto"):
        del company.people[who]
    company.configure()
    restore = subprocess.run([DAEMON, "-c", company.daemon.config, "--restore", backup], capture_output=True, text=True, check=True)
    assert "gets its cases" not in restore.stderr
    for _ in range(2):
        company.daemon.start()
        assert "4 of 13 removed" in json.dumps(company.ctl("status")) and owners(company) == {1: "ana"}
        eventually(lambda: "partly rejected" in json.dumps([m for m in sent(company) if m["data"]["recipient"]["id"] == "otto"]),
                   "the operator is told, although the export lacks him")
        assert company.daemon.stop() == 0
    assert "gets its cases" not in company.daemon.log.read_text()
    company.daemon.start().ctl("reload", "--yes")
    eventually(lambda: owners(company) == {1: "100"}, "the change is confirmed")


def test_a_restored_postgresql_does_not_bring_leavers_back(env: Env) -> None:
    shop = Shop(env, "postgresql").start(complaint("c1", "cara"))
    backup = back_up(shop)
    for who in ("ana", "ben", "dan", "rita"):
        del shop.people[who]
    shop.configure()
    shop.ctl("reload", "--yes")
    shop.produce(complaint("c2", "ana"))
    replace_database(env, shop.daemon, backup)
    shop.start()
    eventually(lambda: owners(shop) == {1: "cara", 2: "cara"}, "the response is read again")
    assert not shop.mails("ana@example.com")


def test_a_rebuilt_machine_starts_although_all_settings_name_former_ids(env: Env) -> None:
    company = Company(env)
    company.main["operators"] = ["cara"]
    company.start(complaint("c1", "ana"))
    company.people["cara"]["id"] = "100"
    reload(company)
    company.ctl("backup", backup := env.folder / "backup.db")
    assert company.daemon.stop() == 0
    shutil.rmtree(next(env.folder.glob("*.in-force")))
    company.daemon.store.unlink()
    start = [DAEMON, "-c", company.daemon.config]
    assert subprocess.run(start, capture_output=True, check=False).returncode == 78 and not company.daemon.store.exists()
    subprocess.run([*start, "--restore", backup], capture_output=True, check=True)
    company.daemon.start()
    company.produce(complaint("c2", "nowhere"))
    assert owners(company) == {1: "ana", 2: "100"}


@pytest.mark.parametrize("catch_all", ["cara", "Cara Bell"], ids=["former ID", "name"])
def test_what_is_said_about_absent_owners_is_true(env: Env, catch_all: str) -> None:
    company = Company(env)
    company.main["routes"] = (*company.main["routes"][:-1], {"owner": catch_all})
    company.start(complaint("c1", "ana"))
    company.people["cara"]["id"] = "100"
    company.people["ana"]["until"] = day(-2)
    company.people["ben"]["from"] = day(5)
    company.files["territories.csv"] += [{"territory": "NEW", "owner": "Tom Weber"}]
    company.configure()
    company.ctl("reload", "--yes")
    eventually(lambda: owners(company) == {1: "100"}, "the leaver's case moves")
    assert "ana has left" in (case := json.dumps(company.ctl("why", 1))) and "not in people.csv" not in case
    assert {row["territory"]: row["owner_problem"] for row in company.ctl("territories")["territories"] if row["owner_problem"]} == {
        "ANA": "has left", "BEN": "has not started yet", "NEW": "is not in people.csv"}
    assert "ana (has left; gets no cases)" in company.output("territories")
    del company.people["cara"]
    company.configure()
    assert "#1 from Cara Bell (100) to ines" in company.output("reload", "--plan")


class Exports:
    """An HR system, and a CRM that lags behind it. People are known here by the name of their mailbox."""

    def __init__(self, company: Company, seed: int):
        self.company, self.dice, self.hired, self.numbers = company, random.Random(seed), 0, 1000
        self.working: list[str] = []
        self.left: list[str] = []
        self.free_ids: list[str] = []
        self.crm: dict[str, str] = {}

    def number(self) -> str:
        self.numbers += 1
        return f"0{self.numbers}"

    def hire(self) -> str:
        self.hired += 1
        who = f"rep{self.hired}"
        identity = self.free_ids.pop() if self.free_ids and self.dice.random() < 0.5 else self.number()
        self.company.people[who] = person(identity, f"First{self.hired} Last{self.hired}", email=f"{who}@example.com",
                                          channels="hook-ana", time_zone="UTC", manager="joe")
        self.working.append(who)
        self.crm[who] = identity
        return who

    def leave(self) -> list[str]:
        """Returns the ID if it becomes free."""
        who = self.working.pop(self.dice.randrange(len(self.working)))
        self.left.append(who)
        if self.dice.random() < 0.5:
            return [self.company.people.pop(who)["id"]]
        self.company.people[who]["until"] = day(-2)
        return []

    def renumber(self) -> None:
        people = self.company.people
        a, b = self.dice.sample(self.working, 2)
        if self.dice.random() < 0.3:
            people[a]["id"], people[b]["id"] = people[b]["id"], people[a]["id"]
            self.crm |= {who: people[who]["id"] for who in (a, b)}
        else:
            people[a]["id"] = self.number()

    def write(self, spared: list[str]) -> None:
        """With one damaged row of HR's, unless its person has changed tonight."""
        self.company.files["territories.csv"] = [{"territory": who.upper(), "owner": owner} for who, owner in self.crm.items()] + [
            {"territory": "NONE", "owner": ""}, {"territory": "TWO", "owner": "ana"}, {"territory": "TWO", "owner": "ben"}]
        self.company.configure()
        rows = dict(self.company.people)
        who = self.dice.choice([each for each in self.working if each not in spared] or ["ana"])
        damage = self.dice.choice([{"id": ""}, {"id": "#REF!"}, {"manager": ""}, {"manager": "gone"}, {"until": "soon"},
                                   {"from": day(-3), "until": day(-30)}, {"name": rows[who]["name"].replace(" ", "SEPARATOR")}])
        rows[who] = rows[who] | damage
        rows["twice"] = rows["ben"] | {"phone": "+44 20 5550 0100"}
        shuffled = self.dice.sample(list(rows.values()), len(rows))
        (self.company.env.folder / "etc/people.csv").write_text(csv_text(shuffled).replace("SEPARATOR", ","))


def test_a_month_of_nightly_exports(env: Env) -> None:
    seed = int(os.environ.get("SEED", "57"))
    print(f"repeat with SEED={seed}")
    company = Company(env)
    exports = Exports(company, seed)
    joiners = [exports.hire() for _ in range(12)]
    exports.write(joiners)
    company.start()
    cases: dict[str, int] = {}
    links: dict[str, Phone] = {}
    for night in range(30):
        before = {who: row["id"] for who, row in company.people.items()}
        freed = exports.leave() if night > 0 and len(exports.working) > 6 and exports.dice.random() < 0.5 else []
        for _ in range(exports.dice.randrange(3) if night > 0 else 0):
            exports.renumber()
        joiners += [exports.hire() for _ in range(exports.dice.randrange(2))]
        exports.free_ids += freed
        exports.write(joiners + [who for who in exports.working if before.get(who) != company.people[who]["id"]])
        if night % 10 == 5:
            assert company.daemon.stop() == 0
            company.daemon.start()
        else:
            company.ctl("reload")
        for who in [each for each in joiners if each in exports.working]:
            exports.crm[who] = company.people[who]["id"]
            cases[who] = len(cases) + 1
            company.produce(complaint(who, who))
            links[who] = Phone(eventually(lambda: [m["data"]["case"]["url"] for m in sent(company)
                                                   if m["data"].get("case", {}).get("number") == len(cases)], "the alert")[0])
        joiners = []

        at_work = {each["id"] for each in company.ctl("people")["people"]}
        assert {company.people[who]["id"] for who in exports.working} <= at_work, f"night {night}"
        eventually(lambda there=at_work: set(owners(company).values()) <= there, f"every case has an owner at work in night {night}")
        found = owners(company)
        assert all(found[cases[who]] == company.people[who]["id"] for who in exports.working), f"night {night}"
        assert {who: link.ask().status for who, link in links.items()} == {
            who: 200 if who in exports.working else 404 for who in links}, f"night {night}"
    company.ctl("status", "--check")
    kept = {cases[who] for who in exports.working}
    alerts = [m["data"]["case"]["number"] for m in sent(company) if m["data"].get("case", {}).get("number") in kept]
    assert sorted(alerts) == sorted(kept), "nobody was alerted twice"
    assert sum("configuration entry is invalid" in json.dumps(m) for m in sent(company)) == 1, "the operator gets one summary a week"


def test_company_hours_apply_to_people_who_have_none(env: Env) -> None:
    company = Company(env)
    company.main["hours"] = "Mo-Su 03:00-04:00"
    company.files["policies.d/one-day.conf"] = {"policy.ladder": (
        {"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
        {"after": "3 working hours", "tell": ["owner"], "message": "reminder", "repeat": "1 day"})}
    company.start(complaint("c1", "ana"))
    assert "03:00-04:00" in company.output("explain", "1")
    del company.main["hours"]
    company.configure()
    assert "nobody has working hours" in json.dumps(company.daemon.ask("reload"))
    assert "nobody has working hours" not in json.dumps(company.daemon.ask("reload"))


def test_a_deleted_row_leaves_its_cases_in_the_managers_figures(env: Env) -> None:
    company = Company(env)
    company.people["ana"]["director"] = "mia"
    company.start(complaint("c1", "ana"), complaint("c2", "ben"))
    company.ctl("contact", 1, "--by", "ana")
    del company.people["ana"]
    reload(company)
    assert [company.ctl("report", "--for", who)["all"]["cases"] for who in ("joe", "mia")] == [2, 1]
