"""Commands and replies that name a person whose name two people have, or that leave out a name's accents."""

from __future__ import annotations

import subprocess

from harness.core import CTL, PEOPLE, Env, eventually, person
from harness.mailserver import ADDRESS
from harness.reply_team import Team, complaint, reply_to

AMBIGUOUS = "people have this name: 10011, 10024"
COLLEAGUES = [person("10011", "Dave Smith", manager="joe"), person("10024", "Dave Smith", manager="joe"),
              person("10030", "Zoë Clarke", manager="joe")]


def start(env: Env) -> Team:
    """Ana has case 1. A response's engineer, if it has one, is its owner."""
    team = Team(env, {"inbox": {"address": ADDRESS}})
    routes = ({"when": "exists engineer", "owner": "field:engineer"}, {"owner": "ana"})
    env.config(team.kafka, team.topic, team.receivers, {
        "closedloopd.conf": {"inbox": {"address": ADDRESS}, "routes": routes},
        "sources.d/survey.conf": {"source.fields": {"engineer": "engineer"}},
        "people.csv": [row | {"channels": "mail"} for row in (*PEOPLE, *COLLEAGUES)],
        "channels.d/team.conf": {"channels": (team.channel,)}})
    team.daemon.ctl("reload", "--yes")
    team.mail(team.open_case())
    return team


def test_every_command_lists_the_people_who_have_a_name(env: Env) -> None:
    team = start(env)
    for words in (("away", "Dave Smith", "--until", "3d"), ("away", "ana", "--until", "3d", "--delegate", "Smith, Dave"),
                    ("queue", "Dave Smith"), ("digest", "Dave Smith"), ("notify", "test", "mail", "Dave Smith"),
                    ("cases", "--owner", "Dave Smith"), ("cases", "--for", "Dave Smith"),
                    ("assign", "1", "--to", "Dave Smith"), ("assign", "--from-owner", "Dave Smith", "--to", "ben"),
                    ("contact", "1", "--by", "dave smith"), ("silence", "--territory", "UKI", "--until", "2d", "--by", "Dave Smith"),
                    ("open", "--by", "ana", "--name", "Marta", "--comment", "Cold", "--owner", "Dave Smith")):
        done = subprocess.run([CTL, "-s", team.daemon.socket, *words], capture_output=True, text=True, check=False)
        assert done.returncode != 0 and AMBIGUOUS in done.stderr, done

    team.kafka.produce(team.topic, [complaint(2) | {"engineer": "Dave Smith"}])
    eventually(lambda: AMBIGUOUS in str(team.daemon.ctl("status")), "status explains the unknown owner")

    main = team.daemon.config
    main.write_text(main.read_text().replace('"field:engineer"', '"Dave Smith"'))
    done = subprocess.run([CTL, "-s", team.daemon.socket, "reload"], capture_output=True, text=True, check=False)
    assert done.returncode != 0 and AMBIGUOUS in done.stderr and "is not in" not in " ".join(done.stderr.split()), done


def test_a_reply_that_assigns_a_case_lists_them_too(env: Env) -> None:
    team = start(env)
    alert = team.mail(1)
    team.pipe(reply_to(alert, "Dave Smith should call"))
    assert team.mail(1, AMBIGUOUS) and team.case(1)["owner"] == "ana"
    team.pipe(reply_to(alert, "10024 should call"))
    assert team.case(1)["owner"] == "10024"


def test_commands_and_replies_find_a_name_without_its_accents(env: Env) -> None:
    team = start(env)
    team.pipe(reply_to(team.mail(1), "Zoe Clarke should call"))
    assert team.case(1)["owner"] == "10030"
    assert [case["number"] for case in team.daemon.ctl("cases", "--owner", "Clarke, Zoe")] == [1]
