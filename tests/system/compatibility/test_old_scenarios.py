"""Scenario tests of earlier releases pass, and still detect mistakes. scenarios.py describes the fixtures."""

import gzip
import json
import subprocess
import zlib

import pytest
from harness.core import CTL, DAEMON, PEOPLE, Env

from compatibility.scenarios import FIXTURES, Files, play

# As at a start or reload. Unlike closedloopctl test, it does not check the configuration against today's date.
RUNNER = [DAEMON, "--stories"]
# With this line, only later changes excuse a failure. The scenarios of 0.6.0 are the strict test of compatibility level 0.5.
RELEASE_LINES = {"5af6ffc4": "release 0.6.0\n", "f61a283a": "release 0.7.0\n"}
LEAVER = """at Tue 2026-11-17 10:00 UTC
answer r-1 customer=c-1 territory=North nps=2
answer r-2 customer=c-2 territory=North nps=3
expect ana gets alert of case 1
expect ana gets alert of case 2
at Wed 01:00
expect ana gets handed-on
expect ben gets alert of case 1
expect ben gets alert of case 2
"""


def recordings() -> dict[str, dict[str, Files]]:
    return {path.parent.name: json.loads(gzip.decompress(path.read_bytes())) for path in sorted(FIXTURES.glob("*/scenarios.json.gz"))}


def settings_of(files: Files) -> Files:
    return {name: text for name, text in files.items() if not name.startswith("stories.d/")}


@pytest.mark.parametrize("quarter", range(4))
def test_every_scenario_that_a_release_passed_still_passes(quarter: int) -> None:
    seen, failures = set(), []
    for release, configurations in recordings().items():
        for files in configurations.values():
            settings = settings_of(files)
            key = json.dumps(settings)
            stories = {name: RELEASE_LINES.get(release, "") + text for name, text in files.items()
                       if name not in settings and zlib.crc32(name.encode()) % 4 == quarter}
            new = {name: text for name, text in stories.items() if (key, text) not in seen}
            seen |= {(key, text) for text in new.values()}
            results = play(RUNNER, settings | new) if new else {}
            assert results.keys() == new.keys()
            failures += [f"{release}: {result['words']}" for result in results.values() if not result["passed"]]
    assert len(seen) > 250 and not failures, "\n".join(["Declare a deliberate change in rehearsal/outdated.c.", *failures])


START = "at Tue 2026-11-17 09:00 America/Sao_Paulo\nanswer r-1 customer=c-1 territory=BR-S nps=2 comment=told\nexpect ana gets alert\n"
HANDED_OVER = START + 'ana promises note="a part" due="Fri 12:00"\nana assigns to rui\nexpect rui gets alert\n'
SEVERE = START + "answer r-2 customer=c-1 territory=BR-S nps=2 value=300000\n"
ESCALATED = START + "at Wed 08:00\nexpect ana gets reminder\nexpect joe gets help-needed\nexpect ana gets help-told\n"
CONTACTED = START + "ana contacts by phone: spoke\n"
FAR = CONTACTED + 'ana promises note="a refund" due="2027-03-01 12:00"\n'
REOPENED = CONTACTED + "ana reopens note=again\nexpect ana gets reopened\n"
NO = CONTACTED + 'ana closes as recovered\nat Sat 09:00\ncustomer rejects note="Still broken"\n'
IN_ENGLISH = 'at Tue 2026-11-17 09:00 Europe/London\nanswer r-1 customer=c-1 territory=UKI nps=2 comment="charged twice"\nexpect ben gets alert\n'
QUOTED = IN_ENGLISH.replace("charged twice", "It's late")
REMINDED = IN_ENGLISH + "at 13:00\nexpect ben gets reminder\n"
UNSETTLED = "at Mon 2026-11-16 10:00 Europe/Berlin\nanswer r-1 customer=c-1 territory=DE-N nps=2\n"
AWAY = "at Tue 2026-11-17 09:00 Europe/London\neva is away until Mon 00:00 delegate=ben\nanswer r-1 customer=c-1 territory=DE-N nps=2\n" \
       "expect ben gets alert\n"


@pytest.mark.parametrize(("configuration", "outdated", "mistakes"), [
    ("example", HANDED_OVER + "expect rui gets commitment", [
        HANDED_OVER + "expect ben gets commitment", HANDED_OVER + "expect rui gets commitment\nexpect case 1 owner is ana",
        START + "expect ana gets commitment", START + 'ana refers to ben note="a part" due="Fri 12:00"']),
    ("example", SEVERE + "expect ana gets joined\nexpect case 1 policy is one-day 1", [
        SEVERE + "expect ana gets joined\nexpect case 1 owner is ben", SEVERE + "expect ana gets alert\nexpect case 1 policy is one-day 1"]),
    ("example", AWAY + 'expect it says "You stand in for Eva Brandt"', [
        AWAY + 'expect it says "You stand in for Ana Lima"', AWAY + 'expect it says "You never cover"', START + 'expect it says "3 of 10"']),
    ("example", START + 'expect the queue of ana is "later: call 1"', [
        START + 'expect the queue of ben is "now: call 1"', START + "expect the queue of ana is empty"]),
    ("example", NO, [CONTACTED + "ana closes as recovered\njoe reopens note=again"]),
    ("resolution", FAR + "at 2026-12-22 12:00", [CONTACTED + "at 2026-12-22 12:00"]),
    ("resolution", REOPENED + 'ana appoints due="2026-12-10 12:00"', [REOPENED + "ana escalates note=help"]),
    ("growing", UNSETTLED + "the service is down until Mon 2026-11-23 10:00\nafter 2 minutes\nexpect case 1 mode is too-old", [
        UNSETTLED + "anything may happen\nafter 1 hour\nexpect case 1 mode is too-old"]),
    ("customers", START + 'ana appoints due="Wed 14:00"\nana contacts by phone: spoke\nat Wed 15:00', [
        START + 'ana appoints due="Wed 14:00"\nat Wed 15:00']),
    ("example", ESCALATED + 'expect it says "Joe Marsh já sabe e pode ajudar"', [ESCALATED + 'expect it says "Ben Okoye já sabe e pode ajudar"']),
    ("example", IN_ENGLISH + 'expect it says "Would recommend us: 2 of 10"', [IN_ENGLISH + 'expect it says "Would recommend us: 7 of 10"']),
    ("example", REMINDED + 'expect it says "Customer c-1: 20 h left, until Wed 09:00 (#1)"', [REMINDED + 'expect it says "until Thu 09:00"']),
    ("example", REMINDED + 'expect it does not say "charged twice"', [IN_ENGLISH + 'expect it does not say "charged twice"']),
    ("example", QUOTED + 'expect it says "It’s late"', [QUOTED + 'expect it says "It’s early"']),
], ids=["hand-over", "stricter policy", "wording", "queue", "customer's no", "resolution limit", "late appointment", "outage",
        "early contact", "manager asked", "score", "title", "full layout", "punctuation"])
def test_a_change_excuses_only_what_it_explains(configuration: str, outdated: str, mistakes: list[str]) -> None:
    version = subprocess.run([DAEMON, "--version"], capture_output=True, text=True, check=True).stdout.split()[1]
    stories = [outdated, f"release 0.2.0\n{outdated}", f"release {version}\n{outdated}", *mistakes]
    files = settings_of(recordings()["9ae739c9"][configuration]) | {f"stories.d/{i}.scn": text for i, text in enumerate(stories)}
    results = list(play(RUNNER, files).values())
    assert [result["passed"] for result in results] == [True, True] + [False] * (len(stories) - 2), results
    assert results[0]["outdated"]


def test_a_change_does_not_excuse_a_scenario_of_the_release_that_made_it() -> None:
    stories = {f"stories.d/{release}.scn": f'release {release}\n{REMINDED}expect it does not say "charged twice"' for release in ("0.5.0", "0.6.0")}
    results = play(RUNNER, settings_of(recordings()["9ae739c9"]["example"]) | stories)
    assert [result["passed"] for result in results.values()] == [True, False], results


def test_a_scenario_that_quotes_a_flattened_comment_only_warns() -> None:
    story = f'release 0.6.0\n{QUOTED}expect it says "“It’s late”"'
    [result] = play(RUNNER, settings_of(recordings()["9ae739c9"]["example"]) | {"stories.d/flat.scn": story}).values()
    assert result["passed"] and result["outdated"], result


def test_a_long_outage_of_the_operators_channels_is_not_too_large() -> None:
    outage = "".join(f"deliveries to {channel} fail temporarily\n" for channel in ("mail", "slack-joe"))
    story = START.replace("answer", outage + "answer").replace("expect ana gets alert",
                                                               "anything may happen\nafter 1 hour\nana closes as duplicate\nafter 20 days")
    [result] = play(RUNNER, settings_of(recordings()["9ae739c9"]["example"]) | {"stories.d/outage.scn": story}).values()
    assert result["passed"], result


def test_an_outdated_scenario_warns_and_still_guards_reloads(env: Env) -> None:
    kafka = env.kafka()
    people = [row | {"channels": "mail", "time_zone": "UTC", "delegate": "", "until": "2026-11-17" * (row["id"] == "ana")} for row in PEOPLE]
    daemon = env.daemon(env.config(kafka, env.topic(kafka), None, {
        "stories.d/leaver.scn": LEAVER, "people.csv": people,
        "territories.csv": "territory,owner,from,until\nNorth,ana,,2026-11-17\nNorth,ben,2026-11-18,\n",
        "channels.d/hooks.conf": {"channels": ({"name": "mail", "type": "email", "smtp": "smtp://127.0.0.1:1", "from": "loop@example.com",
                                                "tls": "none", "private_network": True},)},
        "policies.d/one-day.conf": {"policy.ladder": (
            {"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
            {"after": "window", "tell": ["manager"], "message": "window-missed", "at": "any time", "repeat": "1 day"})}})).start()
    folder = daemon.config.parent

    def check(code: int, words: str) -> None:
        reload = daemon.ask("reload")
        checked = subprocess.run([DAEMON, "-t", "-c", folder], capture_output=True, text=True, check=False)
        assert reload["exit"] == checked.returncode == code and words in reload["data"]["words"] and words in checked.stderr, (reload, checked)

    tested = subprocess.run([CTL, "-s", daemon.socket, "test"], capture_output=True, text=True, check=True)
    assert "warning: stories.d/leaver.scn:8: expected ben gets alert of case 1 (changed since" in tested.stdout
    for name, edits, words in [
            ("territories.csv", {"North,ben": "North,joe"}, "leaver.scn:8: expected ben gets alert of case 1, got"),
            # A message to the manager after a hand-over looks like a change of 0.4.0, but it is new with this reload.
            ("policies.d/one-day.conf", {"24 hours": "15 hours", "version = 1": "version = 2"}, "did not expect joe gets window-missed")]:
        text = original = (folder / name).read_text()
        for old, new in edits.items():
            text = text.replace(old, new)
        (folder / name).write_text(text)
        check(78, words)
        (folder / name).write_text(original)
        check(0, "warning: stories.d/leaver.scn expects the behaviour of an earlier release")
    assert "failing scenario tests" not in env.logs()


def test_a_scenario_may_quote_a_deadline_without_the_overdue_mark() -> None:
    start = f"release 0.6.0\n{CONTACTED}anything may happen\nat 2026-11-25 09:00\nana assigns to ben\nexpect ben gets handed-over\n"
    stories = {f"stories.d/{day}.scn": f'{start}expect it says "by {day} 12:00."' for day in ("Tue", "Wed")}
    results = play(RUNNER, settings_of(recordings()["9ae739c9"]["resolution"]) | stories)
    assert [result["passed"] for result in results.values()] == [True, False], results


def test_a_scenario_may_expect_a_second_case_for_a_response_that_now_joins_a_complaint() -> None:
    start = ("at Tue 2026-11-17 09:00 America/Sao_Paulo\nanything may happen\nana opens name=Jo email=jo@example.org comment=Phoned\n"
             "answer r-2 customer=c-2 name=Jo email=jo@example.org territory=BR-S nps=2\n")
    checks = "expect case 2 owner is ana", "expect 2 cases", "expect ana gets alert of case 2", "ana contacts 2 by phone: spoke"
    stories = [*(f"release 0.6.0\n{start}{check}" for check in checks), f"release 0.7.0\n{start}expect 2 cases",
               f"release 0.6.0\n{start.replace('jo@', 'al@', 1)}expect 3 cases"]
    files = settings_of(recordings()["5af6ffc4"]["customers"]) | {f"stories.d/{i}.scn": text for i, text in enumerate(stories)}
    results = list(play(RUNNER, files).values())
    assert [result["passed"] for result in results] == [True] * 4 + [False] * 2, results


def test_a_change_for_the_manager_excuses_neither_the_reps_message_nor_any_words() -> None:
    start = f"release 0.5.0\n{CONTACTED}anything may happen\n"
    helped = start + 'ana escalates note=help\nexpect joe gets help-needed\nexpect it says '
    stories = [start + "at Tue 2026-11-24 12:00\nexpect ana gets unresolved", start + "at Thu 12:00\nexpect ana gets unresolved",
               helped + '"Can you help"', helped + '"The deadline is"', helped + '"purple elephant"']
    files = settings_of(recordings()["9ae739c9"]["resolution"]) | {f"stories.d/{i}.scn": text for i, text in enumerate(stories)}
    results = list(play(RUNNER, files).values())
    assert [result["passed"] for result in results] == [True, False, True, True, False], results
    assert ["passes_strictly_with" in result for result in results] == [True, False, True, False, False], results


def test_a_scenario_may_quote_amounts_and_times_in_their_former_notation():
    alert = "release 0.6.0\n" + IN_ENGLISH.replace("nps=2", "nps=2 value=48000")
    escalation = alert + "anything may happen\nat Wed 08:00\nexpect joe gets help-needed\n"
    quotes = [(alert, "Account value: 48\u00a0000 USD", True), (alert, "48\u00a0000", True), (alert, "49\u00a0000 USD", False),
              (alert, "48\u00a0000 EUR", False), (escalation, "was notified 09:00", True), (escalation, "was notified 10:00", False)]
    stories = {f"stories.d/{i}.scn": f'{start}expect it says "{quote}"' for i, (start, quote, _) in enumerate(quotes)}
    settings = {name: text.replace('type = "number";', 'type = "number"; unit = "USD";')
                for name, text in settings_of(recordings()["5af6ffc4"]["example"]).items()}
    results = play(RUNNER, settings | stories)
    assert [result["passed"] for result in results.values()] == [passes for _, _, passes in quotes], results


def office(**edits: tuple[str, str]) -> Files:
    """The recorded configuration "office" of 0.7.0, with one replacement in each named file."""
    files = settings_of(recordings()["f61a283a"]["office"])
    for stem, (old, new) in edits.items():
        [name] = [name for name in files if name.rpartition("/")[2].partition(".")[0] == stem.replace("_", "-")]
        assert old in files[name]
        files[name] = files[name].replace(old, new)
    return files


def test_a_manager_who_has_left_excuses_only_the_changed_recipient() -> None:
    start = "release 0.6.0\nat Mon 2026-11-16 10:00 Europe/London\nanswer r-1 customer=c-1 territory=PT nps=2\nanything may happen\nat Tue 12:00\n"
    stories = {f"stories.d/{who}.scn": f"{start}expect {who} gets window-missed" for who in ("rui", "lea")}
    has_left = ("17:00,ines,,\njoe", "17:00,ines,,2026-10-31\njoe")
    operator = ('operators = [ "lea" ]', 'operators = [ "joe" ]')

    def passing(**edits: tuple[str, str]) -> list[str]:
        results = play(RUNNER, office(people=has_left, closedloopd=operator, **edits) | stories)
        assert len(results) == 2
        return sorted(name[10:13] for name, result in results.items() if result["passed"])

    assert passing() == ["lea", "rui"]
    assert passing(one_day=('after = "window"', 'after = "9 days"')) == []
    assert passing(one_day=('tell = [ "owner", "manager" ]', 'tell = [ "manager" ]')) == ["lea"]


def test_a_scenario_may_expect_the_customers_words_in_the_team_channel() -> None:
    start = ("at Mon 2026-11-16 09:00 Europe/London\nanswer r-1 customer=c-1 territory=UKI nps=2 email=c@example.org\n"
             "expect ben gets alert\nexpect customer gets customer-received\n")
    reminded = start + 'customer writes note="In hospital"\nexpect ben gets note\nat 13:30\nexpect ben gets reminder\nexpect it says "In hospital"'
    rejected = start + ('ben contacts by phone: spoke\nben closes as recovered\ncustomer rejects note="In hospital"\n'
                        'expect ben gets reopened\nexpect it says "In hospital"\nexpect lea gets outcome-questioned')
    stories = {f"stories.d/{release}-{i}.scn": f"release {release}\n{story}" for release in ("0.7.0", "0.8.0")
               for i, story in enumerate((reminded, rejected))}
    results = play(RUNNER, office() | stories)
    assert [result["passed"] for result in results.values()] == [True, True, False, False], results


MONDAY = "at Mon 2026-11-16 10:00 Europe/London\nanswer r-1 customer=c-1 territory={} nps=2\nexpect {} gets alert\n"
BENS, ANAS, RUIS = MONDAY.format("UKI", "ben"), MONDAY.format("BR-S", "ana"), MONDAY.format("PT", "rui")
ILL = 'ben appoints due="{}"\nben is away until Wed 00:00 from="Tue 00:00"\nat Tue 10:00\n'
CLOSED = "{0} contacts by phone: spoke\n{0} closes as recovered\n"
REJECTED = "anything may happen\ncustomer rejects\nat Mon 10:00\nexpect {} gets outcome-questioned"
PROMISED = BENS + 'ben contacts by phone: spoke\nben promises note=part due="2026-12-04 10:00"\n'
OUTAGE = "at Tue 2026-11-17 10:00 Europe/London\ndeliveries to mail fail temporarily\nanswer r-1 customer=c-1 territory=UKI nps=2\n"


@pytest.mark.parametrize(("outdated", "mistake"), [
    (BENS + "ben contacts by phone: spoke\njoe assigns to eva\nexpect eva gets handed-over", BENS + "joe assigns to eva\nexpect eva gets alert"),
    (BENS + ILL.format("Fri 10:00") + "expect ana gets alert\nexpect case 1 owner is ana",
     BENS + ILL.format("Tue 15:00") + "expect ana gets alert\nexpect case 1 owner is ben"),
    (ANAS + CLOSED.format("ana") + "at Thu 10:00\njoe reopens note=again\nexpect case 1 owner is ana",
     ANAS + CLOSED.format("ana") + "at Tue 10:00\njoe reopens note=again\nexpect case 1 owner is ben"),
    (RUIS + CLOSED.format("rui") + "at Wed 10:00\n" + REJECTED.format("mia"),
     RUIS + CLOSED.format("rui") + "at Tue 10:00\n" + REJECTED.format("joe")),
    (RUIS + 'rui contacts by phone: spoke\nat Wed 10:00\nrui escalates note=help\nexpect joe gets help-needed\nexpect the queue of joe is "empty"',
     RUIS + 'rui escalates note=help\nexpect mia gets help-needed\nexpect the queue of mia is "empty"'),
    (PROMISED + "ben keeps\nexpect case 1 resolve_by is Mon 2026-11-23 10:00",
     PROMISED + "ben declines note=no\nanything may happen\nexpect case 1 resolve_by is Fri 2026-12-04 10:00"),
    (OUTAGE + "at Thu 10:00\ndeliveries to mail are accepted again\nat 10:30\nexpect ben gets reminder\nanything may happen",
     OUTAGE + "at 10:05\ndeliveries to mail are accepted again\nat 10:30\nexpect ben gets reminder\nanything may happen"),
], ids=["former owner", "appointment", "reopening", "manager's day off", "request for help", "kept commitment", "outage"])
def test_the_changes_to_cover_and_deadlines_excuse_only_themselves(outdated: str, mistake: str) -> None:
    stories = [f"release 0.7.0\n{outdated}", f"release 0.8.0\n{outdated}", f"release 0.7.0\n{mistake}"]
    files = settings_of(recordings()["f61a283a"]["part-time"]) | {f"stories.d/{i}.scn": text for i, text in enumerate(stories)}
    results = list(play(RUNNER, files).values())
    assert [result["passed"] for result in results] == [True, False, False], results


@pytest.mark.parametrize(("name", "quoted"), [("May Chen", "Call “May Chen”"), ("3M (UK) plc", "Call 3M UK plc"), ("Ann O'Neil", "Ann O’Neil")])
def test_a_scenario_that_quotes_a_rewritten_name_only_warns(name: str, quoted: str) -> None:
    story = "release 0.7.0\n" + IN_ENGLISH.replace("nps=2", f'nps=2 name="{name}"') + f'expect it says "{quoted}"'
    [result] = play(RUNNER, settings_of(recordings()["9ae739c9"]["example"]) | {"stories.d/name.scn": story}).values()
    assert result["passed"] and result["outdated"], result
