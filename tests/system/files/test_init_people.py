"""init with the paths of contact details, and with the company's files of people and territories."""

from __future__ import annotations

import csv
import json
import re
import shutil
from pathlib import Path

from harness.core import CTL, DAEMON, Env

from files.test_init import Terminal, init, responses, sample, values
from files.test_init_detection import Trial, rows
from files.test_inputs import ctl, run

PRESETS = Path(__file__).parents[3] / "conf" / "presets"
PEOPLE = (
    "Employee ID;Full Name;Work Email;Reports To\n"
    "ana;Ana Lima;a@shop.org;Joe Marsh\nben;Ben Okoye;b@shop.org;Joe Marsh\n"
    "joe;Joe Marsh;j@shop.org;ines\nines;Inês Reis;i@shop.org;\n"
)
TERRITORIES = 'territory,owner\n10000-14999,Ana Lima\n"60*, 61*",b@shop.org\n'
CONTACT = {"name": "Marta Reis", "email": "marta@shop.org", "phone": "+44 20 7946 0100", "territory": "60311"}


def tables(folder: Path, people: str = PEOPLE, territories: str = TERRITORIES) -> tuple:
    (folder / "people.csv").write_text(people, encoding="utf-16")
    (folder / "territories.csv").write_text(territories)
    return "--people", folder / "people.csv", "--territories", folder / "territories.csv"


def test_every_preset_takes_the_paths_and_the_files(env: Env) -> None:
    paths = [word for field in (*CONTACT, "id", "score") for word in (f"--{field}", f"my.{field}")]
    record = sample(env, {"my": CONTACT | {"id": "r1", "score": 1}, "answers": [{"type": "rating_scale"}]})
    for name in (path.stem for path in PRESETS.glob("*.conf")):
        done = init(env.folder / name, "--preset", name, *paths, "--scale", "0-10", *tables(env.folder))
        assert done.returncode == 0 and "Warning" not in done.stdout, done
        result = ctl("map", "test", "-c", env.folder / name, name, record)
        assert (CONTACT | {"customer": CONTACT["email"]}).items() <= values(result).items(), name
        assert (result["verdict"], result["owner"]) == ("call", "ben"), name


def test_google_forms_takes_question_ids_for_contact_details(env: Env) -> None:
    init(env.folder / "etc", "--preset", "google-forms", "--score", "1f3a9c02", "--phone", "1f3a9c03")
    texts = {"1f3a9c02": "2", "1f3a9c03": CONTACT["phone"]}
    answers = {key: {"textAnswers": {"answers": [{"value": text}]}} for key, text in texts.items()}
    record = sample(env, {"responseId": "r1", "answers": answers})
    read = values(ctl("map", "test", "-c", env.folder / "etc", "google-forms", record))
    assert read["phone"] == read["customer"] == CONTACT["phone"]


def test_unknown_territories_go_to_somebody_who_has_a_manager(env: Env) -> None:
    records = rows(nps=2, zip=lambda r: ("10001-2345", "61000", "99999", "")[r.n % 4])
    for people, options, catch_all in (
        (PEOPLE, (), "joe"),
        (PEOPLE.replace("org;ines", "org;"), (), "ana"),
        (PEOPLE, ("--rep", "Ben <B@shop.org>", "--manager", "Joe Marsh"), "ben"),
    ):
        trial = Trial(env, records, "--territory", "zip", *tables(env.folder, people), *options)
        assert "4 of 8 sampled responses would go to the catch-all rep because of an unknown territory, such as 99999" in trial.warnings, trial.text
        results = ctl("map", "test", "-c", trial.etc, "survey", trial.file)
        assert [result["owner"] for result in results[:4]] == ["ana", "ben", catch_all, catch_all]
        assert 'operators = [ "joe" ]' in (trial.etc / "closedloopd.conf").read_text()


def test_without_managers_in_the_file_cases_escalate_to_the_named_one(env: Env) -> None:
    people = "".join(line.rpartition(";")[0] + "\n" for line in PEOPLE.splitlines())
    etc = env.folder / "etc"
    etc.mkdir()
    done = init(etc, "--preset", "typeform", "--territory", "zip", "--manager", "joe", *tables(etc, people))
    assert "escalates to j@shop.org" in done.stdout, done
    assert 'tell = [ "owner", "joe" ]' in (etc / "closedloopd.conf").read_text()


def test_installed_holiday_calendars_are_found(env: Env) -> None:
    etc = shutil.copytree(PRESETS.parent / "holidays", env.folder / "etc" / "holidays").parent
    files = tables(env.folder, "id,email,manager,country\nana,a@shop.org,ben,de\nben,b@shop.org,,de\n")
    done = run(CTL, "init", etc, "--yes", "--preset", "typeform", *files[:2])
    assert done.returncode == 0 and "could not be read" not in done.stdout, done


def test_faulty_rows_are_warnings(env: Env) -> None:
    files = tables(env.folder, territories=TERRITORIES + "7*,bem\n8*,ines\n")
    unknown, unmanaged = json.loads(Trial(env, rows(region="60311"), "--json", *files).done.stdout)["warnings"]
    assert "territories.csv:4" in unknown and '"ines" has no manager' in unmanaged


def test_only_the_columns_that_are_read_are_copied(env: Env) -> None:
    people = (
        'Payroll;SECRET total\n\nSalary;Employee ID;Full Name;"Work\nEmail";Date of Birth;Reports To;;Mobile;Status\n'
        'SECRET;ana;"Lima, Ana ""Nana""";a@shop.org;"SECRET;\nSECRET";joe;SECRET;+44 20 7946 0101;Active\n'
        "SECRET;SECRET;zoe;Zoe Kim;z@shop.org;SECRET;joe;;;Active\n"
        "SECRET;ben;Ben Okoye;b@shop.org;SECRET;joe;;;Terminated\n"
        "SECRET;joe;Jörg Marsh;j@shop.org;SECRET\n\nExported by SECRET\n"
    )
    files = tables(env.folder, people, 'Quota,territory,owner\nSECRET,"60*, 61*",ana\n')
    done = init(env.folder / "etc", "--preset", "typeform", "--territory", "zip", *files, "--column", "people.phone=Mobile")
    assert 'not copied to people.csv: "Salary", "Date of Birth"' in done.stdout and "line 7 of the --people file" in done.stdout, done
    assert not [path for path in (env.folder / "etc").rglob("*") if path.is_file() and b"SECRET" in path.read_bytes()]
    with (env.folder / "etc/people.csv").open(encoding="utf-8", newline="") as file:
        assert list(csv.reader(file))[1:] == [["ana", 'Lima, Ana "Nana"', "a@shop.org", "joe", "+44 20 7946 0101", "Active"],
                                              ["ben", "Ben Okoye", "b@shop.org", "joe", "", "Terminated"],
                                              ["joe", "Jörg Marsh", "j@shop.org", "", "", ""]]
    assert (env.folder / "etc/territories.csv").read_text().splitlines() == ["territory,owner", '"60*, 61*",ana']


def test_unusable_files_are_refused_and_nothing_is_written(env: Env) -> None:
    command = (CTL, "init", env.folder / "etc", "--yes", "--preset", "typeform")
    for people, territories, options, reason in (
        ("", TERRITORIES, (), "is empty"),
        ("id,email\n", TERRITORIES, (), "no active person"),
        ("name,email\nAna,a@shop.org\n", TERRITORIES, (), 'column "id" is missing'),
        (PEOPLE, "Postcode,Rep\n1*,ana\n", (), "--column territories.territory=HEADING"),
        ("UPN\tTitle\na@shop.org\tRep\n", TERRITORIES, ("--column", "people.id=UPN"), "--column people.email=HEADING"),
        (PEOPLE, TERRITORIES, ("--column", "people.id=UPN"), "2  Full Name"),
        (PEOPLE, TERRITORIES, ("--column", "id=UPN"), "is not a known column"),
        (PEOPLE, "territory,owner\n1*,zoe\n", (), "none of the owners in --territories"),
        (PEOPLE, TERRITORIES, ("--rep", "zoe@shop.org"), "add the person"),
    ):
        done = run(*command, "--territory", "zip", *tables(env.folder, people, territories), *options)
        assert done.returncode in (64, 78) and reason in done.stderr, done
    assert "--territory PATH" in run(*command, *tables(env.folder)).stderr
    assert "No such file" in run(*command, "--people", env.folder / "absent.csv").stderr
    assert not (env.folder / "etc").exists()


def test_a_terminal_asks_for_the_territory_and_for_people_of_the_file(env: Env) -> None:
    file = sample(env, *responses(zip="60311"))
    terminal = Terminal(env, "init", env.folder / "etc", "--sample", file, *tables(env.folder))
    for prompt in "Kafka brokers", "Topic", "Scale", "Highest score":
        terminal.expect(prompt, "")
    terminal.expect("Which field is the territory?", "zip")
    terminal.expect("service [joe]", "zoe")
    terminal.expect("service [joe]", "ines")
    terminal.expect("covers [joe]", "")
    terminal.expect("Send alerts by")


def test_contact_details_stand_in_for_a_customer_id(env: Env) -> None:
    records = rows(customer_id=None, q7=lambda r: f"+44 20 7946 010{r.n}")
    assert Trial(env, records, "--phone", "q7").first["customer"] == CONTACT["phone"]
    assert "customer" not in Trial(env, records, "--phone", "q7", "--customer", "none").first
    records = rows(customer_id=None, email=lambda r: f"shop{r.n}@shop.org", q8=lambda r: f"c{r.n}@home.org")
    assert Trial(env, records, "--email", "q8").first["customer"] == "c0@home.org"
    assert "name" not in Trial(env, rows(first_name="Marta", last_name="Reis"), "--name", "none").first


def chat(env: Env, kind: str = "slack") -> tuple:
    (env.folder / "url").write_text("https://127.0.0.1:1/hook")
    return "--preset", "typeform", "--notify", kind, "--notify-url-file", env.folder / "url"


def alert_channel(etc: Path, channel: str) -> None:
    """Plays a scenario in which the catch-all, Ana, is alerted on this channel."""
    (etc / "stories.d").mkdir(exist_ok=True)
    (etc / "stories.d" / "alert.scn").write_text(
        f"at Tue 2026-11-17 10:00 UTC\nanswer r-1 customer=c nps=1\nexpect ana gets alert on {channel}\n")
    done = run(DAEMON, "-t", "-c", etc)
    assert done.returncode == 0 and "no usable channel" not in done.stderr, done


def test_imported_people_get_the_chosen_channels_and_keep_them(env: Env) -> None:
    hook = 'channel = { type = "webhook"; url = "https://crm.example.com/"; };'
    mail = 'channel = { type = "email"; smtp = "smtp://mail.example.com"; from = "a@shop.org"; };'
    empty_cells = PEOPLE.replace("\n", ";\n").replace("Reports To;", "Reports To;channels")
    for i, (people, options, first, all_of_them) in enumerate((
        (PEOPLE, (*chat(env), "--smtp", "smtp://127.0.0.1:25"), "slack", '"slack", "mail"'),
        (PEOPLE, chat(env), "slack", '"slack"'),
        (empty_cells, chat(env), "slack", '"slack"'),
        (PEOPLE, ("--preset", "typeform"), "mail", '"mail"'),
    )):
        etc = env.folder / f"etc{i}"
        done = init(etc, *options, *tables(env.folder, people)[:2], "--rep", "ana", "--url", "https://loop.example.com")
        assert f"Alerts go to a@shop.org by {first.replace('mail', 'email')}." in done.stdout and "nobody gets alerts" not in done.stdout, done
        assert f"default_channels = [ {all_of_them} ];" in (etc / "closedloopd.conf").read_text()
        alert_channel(etc, first)
        (etc / "channels.d").mkdir()
        for name, text in ("second-mail", mail), ("crm", hook):
            (etc / "channels.d" / f"{name}.conf").write_text(text)
            alert_channel(etc, first)


def test_init_names_the_channel_that_the_staff_list_prescribes(env: Env) -> None:
    people = PEOPLE.replace("\n", ";mail\n").replace("Reports To;mail", "Reports To;channels")
    options = (*chat(env), "--smtp", "smtp://127.0.0.1:25", "--rep", "ana")
    said = run(CTL, "init", env.folder / "one", "--yes", *options, *tables(env.folder, people)[:2]).stdout
    assert "nobody gets alerts by slack" in said and "a@shop.org by email" in said and "notify test mail ana" in said, said
    assert "Everybody in the chat channel" not in said
    files = tables(env.folder, people.replace("Marsh;mail", "Marsh;", 1))
    said = run(CTL, "init", env.folder / "two", "--yes", *options, "--territory", "zip", *files).stdout
    assert "by their channel in people.csv" in said, said


EXPORT = (
    "Staff list, October\n\nPersNr;Vorname;Nachname;UPN;Vorgesetzter;Abteilung;Slack\n"
    "101;Ana;Lima;a@shop.org;103;Vertrieb;U012AB3CD\n102;Jürgen;Okoye;b@shop.org;103;Vertrieb;\n103;Joe;Marsh;j@shop.org;;Leitung;U012AB3CE\n"
)
AREAS = "EmployeeID,TerritoryID\n101,10000-14999\n102,60*\n"


def finish(terminal: Terminal, *dialogue: tuple[str, str | None]) -> None:
    for prompt, answer in ("Send a test", "no"), *dialogue, ("Time zone", "UTC"), ("Working hours", ""), ("Deadline", ""), ("URL of the web pages", "none"):
        terminal.expect(prompt, answer)


def test_a_terminal_asks_which_column_is_which(env: Env) -> None:
    file, etc = sample(env, *responses(zip="60311")), env.folder / "etc"
    known = ("--sample", file, "--brokers", "k:1", "--topic", "t", "--scale", "0-10", "--threshold", "6", "--territory", "zip")
    terminal = Terminal(env, "init", etc, *known, *tables(env.folder, EXPORT, AREAS))
    terminal.expect("4  UPN                           a@shop.org")
    for prompt, answer in (("a unique ID", ""), ("a unique ID", "8"), ("a unique ID", "1"), ("the name", "2, 3"), ("the email address", "upn"),
                           ("the manager's", "5"), ("the territory", "TerritoryID"), ("the owner's", "1")):
        terminal.expect(f"Which column contains {prompt}", answer)
    for prompt in "service [103]", "covers [101]", "Send alerts by", "Mail server", "Username", "Sender":
        terminal.expect(prompt, "")
    finish(terminal)
    terminal.expect('not copied to people.csv: "Abteilung", "Slack"')
    terminal.expect("Write the configuration?", "")
    assert terminal.process.wait() == 0
    assert (etc / "people.csv").read_text().splitlines()[::2] == ["PersNr,Vorname,Nachname,UPN,Vorgesetzter", "102,Jürgen,Okoye,b@shop.org,103"]
    assert ctl("map", "test", "-c", etc, "survey", file)[0]["owner"] == "102"
    assert "people.csv" not in run(DAEMON, "-t", "-c", etc).stderr
    written = (etc / "closedloopd.conf").read_text()
    flags = ("people.id=PersNr", "people.name=Vorname", "people.name=Nachname", "people.email=UPN", "people.manager=Vorgesetzter",
             "territories.territory=TerritoryID", "territories.owner=EmployeeID")
    done = init(env.folder / "flags", *known, *tables(env.folder, EXPORT, AREAS), *(word for flag in flags for word in ("--column", flag)))
    mapping = written[written.index("columns = "):written.index("kafka = ")]
    assert 'email = "UPN";' in mapping and mapping in (env.folder / "flags" / "closedloopd.conf").read_text(), done


def test_one_column_can_be_the_id_and_the_address(env: Env) -> None:
    people = tables(env.folder, "Display Name,UPN\nAna Lima,a@shop.org\nJoe Marsh,j@shop.org\n")[:2]
    terminal = Terminal(env, "init", env.folder / "etc", "--sample", sample(env, *responses()), *people)
    for prompt in "Kafka brokers", "Topic", "Scale", "Highest score":
        terminal.expect(prompt, "")
    terminal.expect("a unique ID", "2")
    terminal.expect("Which column contains the email address", "2")
    terminal.expect("service [a@shop.org]")


def test_a_customer_id_that_is_an_address_is_the_address_too(env: Env) -> None:
    records = rows(customer_id=None, owner=lambda r: f"c{r.n}@home.org")      # by its name, it is a colleague's
    assert Trial(env, records, "--customer", "owner").first["email"] == "c0@home.org"
    assert "email" not in Trial(env, records, "--customer", "owner", "--email", "none").first
    assert "email" not in Trial(env, rows(q9=lambda r: f"k{r.n}"), "--customer", "q9").first


def test_the_advice_on_further_fields_and_on_checking_can_be_followed(env: Env) -> None:
    etc, file = env.folder / "etc", sample(env, *responses(state="BY", revenue=300000))
    said = init(etc, "--sample", file, "--scale", "0-10").stdout
    assert "to the fields in sources.d/survey.conf" in said and " 1 response would trigger an alert if received today" in said, said
    advice = re.search(r'such as\n(territory = .*;) to the fields[\s\S]*\n  (value = .*;)\n', said)
    source = etc / "sources.d" / "survey.conf"
    fields = advice[1].replace("PATH", "state") + advice[2]
    source.write_text(source.read_text().replace("fields = {", "fields = {" + fields))
    assert {"territory": "BY", "value": "300000"}.items() <= {k: str(v) for k, v in values(ctl("map", "test", "-c", etc, "survey", file)[0]).items()}.items()
    assert "closedloopctl reload --plan" in (etc / "closedloopd.conf").read_text()


def test_the_prompt_for_teams_names_the_workflow_template(env: Env) -> None:
    options = ("--brokers", "k:1", "--topic", "t", "--scale", "0-10", "--threshold", "6", "--rep", "a@shop.org", "--manager", "j@shop.org")
    terminal = Terminal(env, "init", env.folder / "etc", "--sample", sample(env, *responses()), *options, "--notify", "teams")
    terminal.expect('the template "Send webhook alerts to a channel"')
    terminal.expect("Webhook URL")


def chat_terminal(env: Env, *options) -> Terminal:
    known = ("--brokers", "k:1", "--topic", "t", "--scale", "0-10", "--threshold", "6", "--sample", sample(env, *responses()))
    return Terminal(env, "init", env.folder / "etc", *known, *chat(env)[2:], *options)


def chat_names(etc: Path) -> list[str]:
    with (etc / "people.csv").open() as file:
        return [row["chat_name"] for row in csv.DictReader(file)]


def test_a_terminal_asks_for_the_chat_ids(env: Env) -> None:
    terminal = chat_terminal(env, "--rep", "ana@shop.org", "--manager", "joe@shop.org")
    finish(terminal, ("Copy member ID", None), ("Chat ID of the rep", "@ana.lima"), ("Chat ID of the rep", "U012AB3CD"), ("Chat ID of the manager", ""))
    terminal.expect("Write the configuration?", "")
    assert terminal.process.wait() == 0 and chat_names(env.folder / "etc") == ["U012AB3CD", ""]


def test_a_staff_list_needs_one_question_for_all_chat_ids(env: Env) -> None:
    people = PEOPLE.replace("\n", ";U012AB3CD\n").replace("Reports To;U012AB3CD", "Reports To;Slack")
    terminal = chat_terminal(env, *tables(env.folder, people)[:2], "--rep", "ana", "--manager", "joe")
    finish(terminal, ("chat ID for mentions", "5"))
    terminal.expect("Write the configuration?", "")
    assert terminal.process.wait() == 0 and 'chat_name = "Slack";' in (env.folder / "etc" / "closedloopd.conf").read_text()


def test_flags_give_the_chat_ids(env: Env) -> None:
    done = init(env.folder / "etc", *chat(env, "mattermost"), "--rep-chat-name", "@ana.lima", "--manager-chat-name", "joe", "--url", "https://loop.example.com")
    assert chat_names(env.folder / "etc") == ["ana.lima", "joe"] and "cannot mention" not in done.stdout, done
    for options, reason in ((chat(env), "must be the member ID"), (("--preset", "typeform"), "with a chat service"),
                            ((*chat(env), *tables(env.folder)[:2]), "--column people.chat_name")):
        done = init(env.folder / "refused", *options, "--rep-chat-name", "ana.lima")
        assert done.returncode == 64 and reason in done.stderr, done


def test_init_ends_by_naming_who_cannot_be_mentioned(env: Env) -> None:
    people = ("--rep", "ana@shop.org", "--manager", "joe@shop.org", "--url", "https://loop.example.com")
    last = init(env.folder / "slack", *chat(env), *people, "--rep-chat-name", "U012AB3CD").stdout.splitlines()[-1]
    assert "cannot mention joe," in last and "set chat_name in people.csv" in last, last
    assert "cannot mention" not in init(env.folder / "teams", *chat(env, "teams"), *people).stdout
