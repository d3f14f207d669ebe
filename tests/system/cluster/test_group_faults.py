"""Three instances, three brokers and PostgreSQL with a synchronous standby, under load. One thing after the other goes wrong,
and at the end it is counted from outside that the promises S1 to S6 have held. Times are printed; none is asserted.
Lease and session are short, so that it is over sooner; LEASE=default in the environment leaves them as they are installed."""

from __future__ import annotations

import itertools
import json
import os
import signal
import sqlite3
import subprocess
import threading
import time
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import datetime, timezone
from typing import Iterator

from harness.group import HASTY, Group, await_dealt, share
from harness.core import HERE, Books, CtlError, Daemon, Env, Kafka, Produced, answers, eventually, instant_text, raw_line
from harness.postgres import conninfo
from mocks.fault_time import Faults
from intake.test_events import published
from mocks.wire import Wire

PARTITIONS, ACT_PARTITIONS = 6, 3
ANSWERS_A_SECOND = 10
RUNG_SECONDS = (0, 2, 4)
CLOCKS = (0, 600, -600)                 # seconds by which those of the three machines are wrong, all along
BROKERS = ("default.replication.factor=3", "offsets.topic.replication.factor=3", "min.insync.replicas=2",
           "broker.session.timeout.ms=9000")
POLICY = {"window": f"{RUNG_SECONDS[2]} seconds", "least_notice": "0 minutes", "ladder": (
    {"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
    {"after": f"{RUNG_SECONDS[1]} seconds", "tell": ["owner"], "message": "reminder", "at": "any time"},
    {"after": "window", "tell": ["manager"], "message": "window-missed", "at": "any time", "repeat": "1 day"})}


def port_of(address: str) -> int:
    return int(address.rstrip("/").rpartition(":")[2])


def metadata(broker: Kafka) -> dict:
    return json.loads(subprocess.run(["kcat", "-L", "-J", "-b", broker.bootstrap, "-m", "60"], capture_output=True, check=True).stdout)


class Site:
    """All of it, running. Each instance has wires of its own to the brokers, the databases and the receiver."""

    def __init__(self, env: Env):
        self.env, self.receivers = env, env.receivers()
        self.kafka = env.kafka(True, *BROKERS)
        with ThreadPoolExecutor() as pool:
            self.brokers = [self.kafka, *pool.map(lambda n: env.kafka_beside(self.kafka, str(n), f"node.id={n}", *BROKERS), (2, 3))]
        eventually(lambda: len(metadata(self.kafka)["brokers"]) == 3, "the brokers know each other")
        self.bootstrap = ",".join(broker.bootstrap for broker in self.brokers)
        self.topic, self.acts, self.events, self.dead = itertools.starmap(
            self.kafka.topic, {"answers": PARTITIONS, "acts": ACT_PARTITIONS, "events": 3, "dead": 1}.items())
        primary = env.postgres()
        self.standby = env.cleanup.enter_context(primary.standby(env.folder / "standby.txt"))
        self.replication = self.wire("127.0.0.10", primary.port)
        self.standby.set("primary_conninfo", conninfo(primary.port, user="postgres").replace("127.0.0.1", "127.0.0.10"))
        main = {"kafka.acts": self.acts, "kafka.events": self.events, "kafka.dead_letters": self.dead}
        self.group = Group(env, [primary, self.standby], self.bootstrap, self.topic, self.receivers, {
            "closedloopd.conf": main | ({} if os.environ.get("LEASE") == "default" else HASTY),
            "policies.d/one-day.conf": {"policy": POLICY}})
        self.wires: dict[tuple[Daemon, str], list[Wire]] = {}
        self.machines_make({"Kafka": [port_of(broker.bootstrap) for broker in self.brokers],
                            "the database": [primary.port, self.standby.port], "the receiver": [port_of(self.receivers.url())]})
        self.is_over = threading.Event()
        self.alerts: list[tuple[float, int, float]] = []    # when it was answered, its partition, how late its alert was
        self.answered: dict[str, float] = {}
        self.notes: list[str] = []                          # that an instance has said it has recorded
        self.phases: list[tuple[str, float, float]] = []

    def wire(self, address: str, port: int) -> Wire:
        wire = Wire(address, port)
        self.env.cleanup.callback(wire.close)
        return wire

    def machines_make(self, ports: dict[str, list[int]]) -> None:
        detour = self.env.folder / "detour.so"
        subprocess.run(["gcc", "-shared", "-fPIC", "-D_GNU_SOURCE", "-o", detour, HERE.parent / "mocks/detour.c"], check=True)
        for number, (daemon, wrong) in enumerate(zip(self.group.daemons, CLOCKS)):
            address, faults = f"127.0.0.{11 + number}", Faults(self.env.folder, f"wish-{number}")
            faults.clock(wrong)
            daemon.environment = faults.environment | {"LD_PRELOAD": f"{faults.environment['LD_PRELOAD']}:{detour}", "DETOUR": address}
            self.wires |= {(daemon, to): [self.wire(address, port) for port in theirs] for to, theirs in ports.items()}

    # --- the load

    def record(self, number: int, model: dict) -> bytes:
        """Of seven, two are of one customer, in two partitions; two are of one each; one cannot be read."""
        kind = number % 7
        customer = f"twice-{number // 7}" if kind < 2 else f"once-{number}"
        self.answered[f"r-{number}"] = time.time()
        answer = model | {"response_id": f"r-{number}", "submitted_at": instant_text(datetime.now(timezone.utc)),
                          "customer": model["customer"] | {"id": customer},
                          "answers": {"nps": 2 if kind < 4 else 9, "csat": 4, "contact_me": True, "reason": "It is as it is."}}
        return f"no JSON {number}".encode() if kind == 6 else json.dumps(answer).encode()

    def acts_of(self, heard: list[dict]) -> Iterator[dict]:
        """People act on some alerts. Without a key: an act that is read twice would be there twice."""
        for record in heard:
            message = json.loads(record.get("body") or "{}")
            if message.get("type") != "case.opened" or not (at := self.answered.pop(message["data"]["response"]["id"], None)):
                continue
            response, act = message["data"]["response"], {"case": message["data"]["case"]["number"], "by": "joe"}
            self.alerts.append((at, response["partition"], record["at_us"] / 1e6 - at))
            if int(response["id"].removeprefix("r-")) % 7 == 2:
                yield act | {"act": "note", "note": f"before calling {response['id']}"}
                yield act | {"act": "contact", "result": "spoke", "note": f"called {response['id']}"}

    def load(self) -> None:
        """What has reached Kafka is read back at the end."""
        def producer(topic: str) -> subprocess.Popen:
            return subprocess.Popen([self.kafka.producer, self.bootstrap, topic, "--raw"], stdin=subprocess.PIPE,
                                    stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, text=True, bufsize=1)
        with producer(self.topic) as survey, producer(self.acts) as crm:
            for number, model in enumerate(itertools.cycle(answers())):
                if self.is_over.wait(1 / ANSWERS_A_SECOND):
                    return
                print(raw_line(self.record(number, model), partition=number % PARTITIONS, headers=[("from", b"survey")]),
                      file=survey.stdin)
                known = len(self.receivers.seen)
                self.receivers.read_on()
                for act in self.acts_of(self.receivers.seen[known:]):
                    print(raw_line(json.dumps(act).encode(), partition=act["case"] % ACT_PARTITIONS), file=crm.stdin)

    # --- what is waited for

    def goes_on(self, daemons: list[Daemon]) -> None:
        """These share all partitions, new answers of each are told, and an act is taken."""
        await_dealt(daemons, PARTITIONS + ACT_PARTITIONS)
        since = time.time()
        eventually(lambda: len({partition for at, partition, _ in self.alerts if at > since}) == PARTITIONS, "alerts go on")
        note = f"note-{len(self.notes)}"

        def is_taken() -> bool:
            try:
                return bool(daemons[len(self.notes) % len(daemons)].ctl("note", 1, "--by", "joe", "--note", note, "--key", note))
            except CtlError:            # under the same key again
                return False
        eventually(is_taken, "an act is taken")
        self.notes.append(note)

    def await_published(self) -> None:
        """All events and dead letters until now."""
        for waiting in "kafka_event", "(SELECT * FROM v_dead_letter WHERE state = 'pending') AS letters":
            last = self.group.rows(f"SELECT coalesce(max(number), 0) AS n FROM {waiting}")[0]["n"]
            eventually(lambda: not self.group.rows(f"SELECT 1 FROM {waiting} WHERE number <= {last}"), f"published: {waiting}")

    def await_no_store(self) -> None:
        for daemon in self.group.daemons:
            eventually(lambda: daemon.get("/readyz")[1].startswith("store:"), f"{daemon.log.stem} says that it cannot store")

    def publisher(self) -> Daemon:
        """Of events."""
        query = "SELECT i.name FROM lease AS l JOIN instance AS i ON i.id = l.instance WHERE l.name = 'events'"
        name = eventually(lambda: self.group.rows(query), "somebody has that duty")[0]["name"]
        return next(daemon for daemon in self.group.daemons if daemon.log.stem == name)

    @contextmanager
    def sender(self) -> Iterator[Daemon]:
        """One that has a message on its way, which arrives afterwards."""
        wires = {daemon: self.wires[daemon, "the receiver"][0] for daemon in self.group.daemons}
        for wire in wires.values():
            wire.silence()
        yield eventually(lambda: [daemon for daemon, wire in wires.items() if wire.holds_back], "a message leaves")[0]
        for wire in wires.values():
            wire.flows.set()

    def remains_keep(self) -> None:
        """For whoever has to find out why."""
        with suppress(RuntimeError), open(self.env.folder / "remains.txt", "w", encoding="utf-8") as file:
            for rows in "instance", "lease", "news", "v_offset", "v_delivery WHERE state = 'pending' ORDER BY number LIMIT 20":
                print(self.group.primary.sql(f"SELECT * FROM {rows}"), file=file)

    @contextmanager
    def phase(self, name: str) -> Iterator[None]:
        began = time.time()
        for daemon in self.group.daemons:
            with open(daemon.log, "a", encoding="utf-8") as log:
                print(f"--- {name}", file=log)
        yield
        self.goes_on(self.group.daemons)
        self.phases.append((name, began, time.time()))


# --- what goes wrong

def instances_fail(site: Site) -> None:
    with site.phase("each instance is restarted in turn"):
        for daemon in site.group.daemons:
            assert daemon.stop() == 0, daemon.log_tail()
            daemon.start()
    with site.phase("the instance that sends is killed"):
        with site.sender() as daemon:
            daemon.kill()
        site.goes_on(site.group.without(daemon))
        daemon.start()
    with site.phase("the instance that sends is frozen, and wakes up"):
        with site.sender() as daemon:
            daemon.send(signal.SIGSTOP)
        site.goes_on(site.group.without(daemon))
        daemon.send(signal.SIGCONT)


def leader_of(site: Site, topic: str, partition: int) -> int:
    [partitions] = (each["partitions"] for each in metadata(site.kafka)["topics"] if each["topic"] == topic)
    return next(each["leader"] for each in partitions if each["partition"] == partition)


def leaders(site: Site, daemon: Daemon) -> set[int]:
    """The brokers from which it reads answers."""
    return {leader_of(site, topic, partition) for topic, partition in share(daemon) if topic == site.topic}


def coordinator(site: Site) -> int:
    """The leader of the one partition of Kafka's own topic that has the group's records."""
    found = subprocess.run(["kcat", "-C", "-e", "-q", "-f", r"%p\n", "-b", site.kafka.bootstrap, "-t", "__consumer_offsets"],
                           capture_output=True, check=True).stdout.split()
    return leader_of(site, "__consumer_offsets", int(found[-1]))


def networks_fail(site: Site) -> None:
    for to, (harm, how) in itertools.product(("the database", "Kafka"), ((Wire.cut, "cut"), (Wire.silence, "silent"))):
        with site.phase(f"the network between an instance and {to} is {how}"):
            daemon = site.publisher()
            for wire in site.wires[daemon, to]:
                harm(wire)
            site.goes_on(site.group.without(daemon))
            site.await_published()
            eventually(lambda: not share(daemon), "it knows that it has no partitions")
            for wire in site.wires[daemon, to]:
                wire.mend()
    with site.phase("the network between an instance and one broker is cut, which is not the group's coordinator"):
        daemon, wire = next((daemon, site.wires[daemon, "Kafka"][leader - 1]) for daemon in site.group.daemons
                            for leader in leaders(site, daemon) - {coordinator(site)})
        wire.cut()
        site.goes_on(site.group.without(daemon))
        wire.mend()
    with site.phase("the network between an instance and the receiver is cut"):
        with site.sender() as daemon:
            [wire] = site.wires[daemon, "the receiver"]
            wire.cut()
        site.goes_on(site.group.daemons)
        wire.mend()


def has_all_copies(broker: Kafka) -> bool:
    return all(len(partition["isrs"]) == 3 for topic in metadata(broker)["topics"] for partition in topic["partitions"])


def brokers_fail(site: Site) -> None:
    with site.phase("each broker is stopped in turn"):
        for broker in site.brokers:
            eventually(lambda: has_all_copies(broker), "each broker has every partition")
            broker.stop()
            if broker is not site.kafka:        # which is the only controller, too: without it nobody could be elected
                site.goes_on(site.group.daemons)
            broker.start()


def databases_fail(site: Site) -> None:
    primary = site.group.primary
    with site.phase("PostgreSQL is stopped at once, and started"):
        primary.kill()
        site.await_no_store()
        primary.start()
    with site.phase("PostgreSQL is read-only for a while"):
        primary.set("default_transaction_read_only", "on")
        site.await_no_store()
        primary.set("default_transaction_read_only", "off")
    with site.phase("PostgreSQL loses its standby and dies; the standby is promoted"):
        site.replication.silence()
        site.await_no_store()
        primary.kill()
        site.replication.cut()
        site.standby.promote()
        site.group.primary = site.standby


# --- the count

def read_back(site: Site, topic: str) -> list[Produced]:
    """answer is the text of the record."""
    return [Produced(topic, record["partition"], record["offset"], record["payload"]) for record in site.kafka.read(topic)]


def ladders_check(store: sqlite3.Connection, received: list[dict]) -> None:
    """S3, and S4 from the other side: the receiver has got what the store says it has."""
    wrong = {
        "open without an owner, a next step or its escalation":
            "SELECT number FROM v_case WHERE state = 'open' AND (owner IS NULL OR next_step_at IS NULL OR level <> 1)",
        "a rung decided twice":
            "SELECT case_number FROM v_delivery WHERE rung >= 0 GROUP BY case_number, rung, recipient HAVING count(*) > 1",
        "rungs out of order":
            "SELECT case_number FROM v_delivery a JOIN v_delivery b USING (case_number) WHERE a.rung < b.rung AND a.event > b.event",
        "a rung after the contact": "SELECT case_number FROM v_delivery d JOIN v_case_event e USING (case_number) "
                                    "WHERE e.event = 'contact' AND d.rung >= 0 AND d.event > e.sequence",
        "given up": "SELECT case_number FROM v_delivery WHERE state = 'failed'",
        "recorded by a machine's own clock":
            "SELECT case_number FROM v_case_event JOIN v_case ON number = case_number "
            f"WHERE recorded_at_us NOT BETWEEN submitted_at_us - 60e6 AND {(time.time() + 60) * 1e6}"}
    for what, query in wrong.items():
        assert not (found := store.execute(query).fetchall()), f"{what}: cases {found[:5]}"
    submitted, got = dict(store.execute("SELECT number, submitted_at_us FROM v_case")), set()
    for record in received:
        data = json.loads(record["body"])["data"]
        case, rung = data["case"]["number"], data.get("rung", {}).get("number")
        got.add((case, rung, data["recipient"]["id"]))
        assert record["at_us"] > submitted[case] + (RUNG_SECONDS[rung or 0] - 1) * 1e6, f"rung {rung} of case {case} has come early"
    accepted = set(store.execute("SELECT case_number, rung, recipient FROM v_delivery WHERE state = 'accepted'"))
    assert accepted <= got, accepted - got


def events_check(site: Site, store: sqlite3.Connection, acts: list[Produced]) -> None:
    """S5, without the daemon's case_step: what the events say is what the case says. And they are published, in order."""
    stored, told = defaultdict(list), defaultdict(list)
    for case, sequence, kind in store.execute("SELECT case_number, sequence, event FROM v_case_event ORDER BY 1, 2"):
        stored[case].append((sequence, kind))
    for case, last, *said in store.execute("SELECT number, events, state, responses FROM v_case"):
        sequences, kinds = zip(*stored[case])
        assert sequences == tuple(range(1, last + 1)), (case, stored[case])
        assert said == ["contacted" if "contact" in kinds else "open", kinds.count("flagged")], (case, said, kinds)
    for data in (event["data"] for event in published(site.kafka, site.events)):
        told[data["case"]["number"]].append((data["event"]["sequence"], data["event"]["kind"]))
    assert told == stored, [(case, told[case], stored[case]) for case in {*told, *stored} if told[case] != stored[case]][:3]
    done = Counter(note for note, in store.execute("SELECT note FROM v_case_event WHERE note IS NOT NULL"))
    wanted = Counter([*site.notes, *(json.loads(act.answer)["note"] for act in acts)])
    assert done == wanted, f"acts: lost {wanted - done}, doubled {done - wanted}"


def letters_check(site: Site, store: sqlite3.Connection, dead: list[Produced]) -> None:
    """S6: on their topic with their bytes and headers, in the order in which they were set aside."""
    letters, text = site.kafka.read(site.dead), {(record.partition, record.offset): record.answer for record in dead}
    wanted = [text[place] for place in store.execute('SELECT "partition", "offset" FROM v_dead_letter ORDER BY number')]
    assert list(dict.fromkeys(letter["payload"] for letter in letters)) == wanted
    assert all(letter["headers"][:2] == ["from", "survey"] for letter in letters)


def audit(site: Site) -> None:
    records, acts, group = read_back(site, site.topic), read_back(site, site.acts), site.group
    group.await_done(records + acts)
    eventually(lambda: not group.rows("SELECT 1 FROM v_case WHERE state = 'open' AND level = 0"), "every ladder is climbed")
    group.await_done(records)
    site.await_published()
    group.stop()
    dead = [record for record in records if not record.answer.startswith("{")]
    readable = [Produced(r.topic, r.partition, r.offset, json.loads(r.answer)) for r in records if r.answer.startswith("{")]
    store, received = group.store_copy(), [record for record in site.receivers.records("http") if record["body"]]
    count = Books(readable).add_received(received, site.env.secret()).add_store(store).add_dead_letters(store, dead).check()
    ladders_check(store, received)
    events_check(site, store, acts)
    letters_check(site, store, dead)
    print(f"        {len(records)} records, {count.stored_cases} cases, {len(acts)} acts, {count.attempts} messages; "
          f"{count.repeats} of these came again under the same id")


def test_the_promises_hold_whatever_fails_of_three_instances_three_brokers_and_two_databases(env: Env):
    site = Site(env)
    await_dealt(site.group.start().daemons, PARTITIONS + ACT_PARTITIONS)
    with ThreadPoolExecutor(1) as pool:
        load = pool.submit(site.load)
        try:
            with site.phase("their clocks are ten minutes apart"):
                pass
            for fail in instances_fail, networks_fail, databases_fail, brokers_fail:
                fail(site)
        except AssertionError:
            site.remains_keep()
            raise
        finally:
            site.is_over.set()
            load.result()
            for name, began, ended in site.phases:
                latest = max(late for at, _, late in site.alerts if began <= at <= ended)
                print(f"        {name}: over in {ended - began:.1f} s, the latest alert after {latest:.1f} s")
    audit(site)
    for fault, noticed, logged in (
            ("each of three is restarted in turn", "the others read its partitions meanwhile", "consumer group rebalanced"),
            ("one of three is killed, or frozen", "the others take over; what it was sending may come again, with the same id",
             "taking over from an instance"),
            ("one of three loses the database, Kafka or a receiver", "the others do what it cannot", "has released its partitions"),
            ("PostgreSQL stops, is read-only, or fails over to a synchronous standby", "/readyz; answers wait in Kafka",
             "the database is not writable")):
        env.fault(f"Instances: {fault}", noticed, within=60, over=60, logged=logged)
