"""A response counts once in the scores, and history counts nowhere as a missed call."""

import json
import random
import sqlite3
from collections import Counter
from contextlib import closing

import pytest
from harness.core import Daemon, Env, eventually, raw_line
from harness.group import HASTY, Group, await_dealt, share
from monitoring.test_audit import MAIN, Site, response, responses
from storage.test_two_databases import migrate

PARTITIONS = 3


def total(daemon: Daemon) -> dict:
    return daemon.ctl("scores", "--period", "all")["total"]


def assert_counted(daemon: Daemon, made: list[dict]) -> None:
    """Waits until that many responses are counted. The last one that was sent must be new, so all repeats come before it."""
    eventually(lambda: total(daemon)["responses"] >= len(made), "all are counted")
    scores = Counter(answer["answers"]["nps"] for answer in made)
    said = total(daemon)
    assert (said["responses"], said["promoters"], said["passives"]) == (len(made), scores[9] + scores[10], scores[7] + scores[8])


def send(kafka, topic: str, made: list[dict], partition: int) -> list[tuple[int, int]]:
    return kafka.produce_lines(topic, [raw_line(json.dumps(answer).encode(), partition=partition) for answer in made], "--raw")


def test_updates_count_nothing_again_after_a_restart_a_restore_and_a_migration(env: Env) -> None:
    site = Site(env).start()
    made = responses("a", 50, every=5)
    site.produce(made)
    assert_counted(site.daemon, made)
    site.back_up()

    def repeat_all_and_add(name: str) -> None:
        site.produce([answer | {"unmapped": name} for answer in made] + [response(name, 9)])
        made.append(response(name, 9))

    site.daemon.kill()
    repeat_all_and_add("after-restart")
    assert_counted(site.start().daemon, made)

    # The backup has not counted "after-restart", so that one counts when it is read again.
    assert site.daemon.stop() == 0
    site.restore()
    repeat_all_and_add("after-restore")
    assert_counted(site.start().daemon, made)

    assert site.daemon.stop() == 0
    conninfo = env.postgres().conninfo()
    migrate(conninfo, "--from", site.daemon.store)
    repeat_all_and_add("after-migration")
    assert_counted(env.instance("a", conninfo, site.kafka, site.topic, site.receivers).start(), made)


@pytest.mark.parametrize("rereads", [False, True])
def test_mirrored_responses_count_once_after_a_move_to_another_cluster(env: Env, rereads: bool) -> None:
    site = Site(env).start()
    made = responses("a", 41, every=4)
    site.produce(made[:40])
    assert_counted(site.daemon, made[:40])
    assert site.daemon.stop() == 0

    site.kafka = env.kafka(own=True)
    site.kafka.topic(site.topic)
    site.produce(made[10:])
    site.configure({})
    site.daemon.start(is_ready=False)
    eventually(lambda: "other-cluster" in site.run("--json", "status")[1], "reading stops")
    site.daemon.ctl("cluster", "accept")
    if rereads:
        site.daemon.ctl("partition", site.topic, 0, "--from", "beginning")
    made.append(response("last", 9))
    site.produce(made[-1:])
    assert_counted(site.daemon, made)


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_a_stream_with_repeats_restarts_and_rebalances_has_the_scores_of_its_clean_twin(env: Env, database: str) -> None:
    """tests/unit/test_recent_ids.c plays many more streams."""
    rng, kafka = random.Random(1), env.kafka()
    topic = env.topic(kafka, PARTITIONS)
    if database == "sqlite":
        daemons = [env.daemon(env.config(kafka, topic, env.receivers())).start()]
    else:
        daemons = Group(env, [env.postgres()], kafka, topic, env.receivers(), {MAIN: HASTY}).start().daemons
    await_dealt(daemons, PARTITIONS)
    clean = [[] for _ in range(PARTITIONS)]

    def send_more(name: str) -> None:
        for partition, own in enumerate(clean):
            new = [response(f"{name}-{partition}-{i}", rng.randrange(11)) for i in range(15)]
            own += new
            send(kafka, topic, rng.sample(new[:-1] + rng.choices(own[:-1], k=20), 34) + new[-1:], partition)

    for name, end in enumerate([Daemon.stop, Daemon.kill, Daemon.stop]):
        send_more(f"before{name}")
        daemon = rng.choice(daemons)
        end(daemon)
        send_more(f"during{name}")
        if others := [other for other in daemons if other is not daemon]:
            await_dealt(others, PARTITIONS)
        daemon.start()
    send_more("last")
    eventually(lambda: all(d.ctl("status")["kafka"]["lag"] == 0 and d.is_settled() for d in daemons), "all is read")
    assert_counted(daemons[0], [answer for own in clean for answer in own])


def test_an_instance_learns_what_another_has_counted(env: Env) -> None:
    kafka = env.kafka()
    topic = env.topic(kafka, 2)
    group = Group(env, [env.postgres()], kafka, topic, env.receivers(), names="ab").start()
    await_dealt(group.daemons, 2)
    first, second = group.daemons
    [(_, of_first)], [(_, of_second)] = share(first), share(second)
    made = responses("a", 21, every=4)
    send(kafka, topic, made[:20], of_first)
    assert_counted(first, made[:20])

    # An instance looks into the database once a second, and its own satisfied responses wait for the same tick.
    for name in "xyz":
        made.insert(0, response(name, 9))
        send(kafka, topic, made[:1], of_second)
        assert_counted(second, made[:-1])
    send(kafka, topic, made, of_second)
    assert_counted(second, made)


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_history_counts_in_the_scores_but_is_never_waiting_overdue_or_late(env: Env, database: str) -> None:
    site = Site(env, postgres=env.postgres() if database == "postgresql" else None).start()
    daemon, made = site.daemon, responses("new", 10)
    site.produce(made)
    assert_counted(daemon, made)
    for number in range(1, 11):
        daemon.ctl("contact", number, "--by", "ana")
    history = responses("old", 300, every=5, days_ago=100)
    site.produce(history)
    assert_counted(daemon, made + history)
    daemon.ctl("contact", 11, "--by", "ana")

    for period in ("all", "month"):
        figures = daemon.ctl("report", "--period", period)["all"]
        assert (figures["waiting"], figures["overdue"], figures["delayed"]) == (0, 0, 0)
    in_time = daemon.ctl("report", "--period", "all")["all"]["in_time"]
    assert (in_time["n"], in_time["value"]) == (10, 1)
    assert daemon.ctl("cases", "--overdue") == []
    assert not any(case["overdue"] for case in daemon.ctl("cases"))
    eventually(lambda: daemon.ctl("status")["cases"]["open"] == 59, "status has counted them")
    assert daemon.ctl("status")["cases"]["overdue"] == 0 == daemon.metric("closedloop_cases_overdue")

    query = ("SELECT (SELECT count(*) FROM v_deadline), (SELECT count(promised_at) FROM v_fact), "
             "(SELECT count(is_in_time) FROM v_case), (SELECT count(*) FROM v_fact)")
    if site.postgres:
        assert site.postgres.sql(query).strip() == "10|10|10|70"
    else:
        assert daemon.stop() == 0
        with closing(sqlite3.connect(daemon.store)) as store:
            assert store.execute(query).fetchone() == (10, 10, 10, 70)
