"""What becomes of answers when there is too little of something: memory, file descriptors."""

from __future__ import annotations

import os
import random
import resource
import signal
import socket
import subprocess
import time
from contextlib import suppress
from pathlib import Path
from typing import Optional

from harness.core import HERE, Books, CtlError, Daemon, Env, Skipped, answers, eventually

MIB = 1 << 20
LARGE_BYTES = 60000                     # as one customer in a thousand writes


class MemoryLimit:
    """A control group with a limit of memory, for the daemon alone."""

    def __init__(self, env: Env, limit_bytes: int):
        groups = {line.split(":", 2)[1]: line.split(":", 2)[2] for line in
                  Path("/proc/self/cgroup").read_text(encoding="ascii").splitlines()}
        is_old = "memory" in groups
        tree = Path("/sys/fs/cgroup/memory" if is_old else "/sys/fs/cgroup")
        self.path = tree / groups["memory" if is_old else ""].lstrip("/") / f"closedloop-{os.getpid()}-{time.monotonic_ns()}"
        try:
            self.path.mkdir()
            (self.path / ("memory.limit_in_bytes" if is_old else "memory.max")).write_text(str(limit_bytes), encoding="ascii")
        except OSError as error:
            raise Skipped(f"no control group with a limit of memory can be made: {error}") from None
        self.events = self.path / ("memory.oom_control" if is_old else "memory.events")
        env.cleanup.callback(self.close)

    def wrapper(self) -> list[str]:
        return ["sh", "-c", 'echo $$ > "$0" && exec "$@"', str(self.path / "cgroup.procs")]

    def kills(self) -> int:
        return int(next(line.split()[1] for line in self.events.read_text(encoding="ascii").splitlines() if line.startswith("oom_kill ")))

    def close(self) -> None:
        for _ in range(100):
            with suppress(OSError):
                self.path.rmdir()
                return
            time.sleep(0.05)


def large(count: int) -> list[dict]:
    """Unhappy answers of 60 kB, each of another customer."""
    made = answers(count)
    words = [word for answer in answers(300) for said in answer["answers"].values() for word in str(said).split()]
    for i, answer in enumerate(made):
        comment = " ".join(random.choices(words, k=LARGE_BYTES // 5))[:LARGE_BYTES]
        answer.update(response_id=f"large-{i}", answers={"nps": 1, "comment": comment})
        answer["customer"]["id"] = f"c-{i}"
    return made


def status_of(daemon: Daemon) -> Optional[dict]:
    with suppress(CtlError):
        return daemon.ctl("status")
    return None


def read_to(daemon: Daemon, topic: str, end: int) -> bool:
    status = status_of(daemon)
    return bool(status) and sum(p["next_offset"] for p in status["kafka"]["partitions"] if p["topic"] == topic) >= end


def next_of(daemon: Daemon, topic: str, partition: int) -> int:
    return next((p["next_offset"] for p in daemon.ctl("status")["kafka"]["partitions"]
                 if (p["topic"], p["partition"]) == (topic, partition)), -1)


def test_answers_of_60_kb_are_read_and_told_within_64_megabytes(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    receivers.http("/hook/*", {"delay": 0.1})
    topic = env.topic(kafka, 16, compression_type="zstd")
    produced = kafka.produce(topic, large(600))
    limit = MemoryLimit(env, 64 * MIB)
    daemon = env.daemon(env.config(kafka, topic, receivers), wrapper=limit.wrapper()).start()
    eventually(lambda: read_to(daemon, topic, len(produced)) and daemon.is_settled(), "all are read and told", 120)
    receivers.http("/hook/*", {"status": 503})
    produced += kafka.produce(topic, large(1200)[600:])
    eventually(lambda: read_to(daemon, topic, len(produced)), "they are read while nobody can be told", 120)
    daemon.kill()
    receivers.http("/hook/*", {"delay": 0.1})
    daemon.start()
    eventually(lambda: sum(record["answer"] == 200 for record in receivers.records()) >= len(produced),
               "what had waited in the store is told", 180)
    assert limit.kills() == 0
    assert daemon.ctl("status")["memory_limit"] == 64 * MIB
    assert daemon.stop() == 0
    store = daemon.store_copy(env.folder / "copy.db")
    Books(produced).add_received(receivers.records(), env.secret()).add_store(store).check()


def test_a_service_that_dies_again_and_again_says_so(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    limit = MemoryLimit(env, 48 * MIB)
    changes = {"closedloopd.conf": {"operators": ["joe"]}}
    daemon = env.daemon(env.config(kafka, topic, receivers, changes), wrapper=limit.wrapper())
    for _ in range(2):
        daemon.start()
        daemon.kill()
    daemon.start()
    said = [trouble["what"] for trouble in daemon.ctl("status")["troubles"]]
    assert said == ["the memory limit is low"], said
    daemon.kill()
    daemon.start()
    said = [trouble["what"] for trouble in daemon.ctl("status")["troubles"]]
    assert said == ["the memory limit is low", "the service is in a crash loop"], said
    assert daemon.metric("closedloop_deaths_in_a_row") == 3
    eventually(lambda: "crashed 3 times" in str(list(receivers.records())), "operators are told")
    assert daemon.stop() == 0
    daemon.start()
    assert daemon.metric("closedloop_deaths_in_a_row") == 0, "a stop in good order ends the row"
    env.fault("Memory: the service is in a crash loop", within=60, over="give it more memory",
              noticed="the first lines of status say so, and operators get a message each hour",
              logged="the service is in a crash loop")


def test_a_record_that_was_being_judged_when_memory_ran_out_is_not_set_aside(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka, 2)
    library, pressure = env.folder / "poison.so", env.folder / "pressure"
    subprocess.run(["gcc", "-shared", "-fPIC", "-O1", "-o", library, HERE.parent / "mocks/poison.c", "-ldl"], check=True)
    made = answers(60)
    produced = kafka.produce(topic, made[:20])
    produced += kafka.produce(topic, [dict(made[20], answers={"nps": 0, "comment": "UNLUCKY"})])
    produced += kafka.produce(topic, made[21:])
    pressure.touch()
    daemon = env.daemon(env.config(kafka, topic, receivers))
    daemon.environment = {"LD_PRELOAD": str(library), "PRESSURE": str(pressure)}
    daemon.start(is_ready=False)
    assert daemon.process is not None and daemon.process.wait(30) == -signal.SIGKILL
    daemon.start()
    unlucky = produced[20].partition
    others = [record for record in produced if record.partition != unlucky]
    eventually(lambda: next_of(daemon, topic, 1 - unlucky) == len(others), "the other partition is read meanwhile")
    time.sleep(3)                       # it is tried, and killed, again and again
    assert next_of(daemon, topic, unlucky) == produced[20].offset, "its own stands before it"
    pressure.unlink()
    eventually(lambda: read_to(daemon, topic, len(produced)) and daemon.is_settled(), "all are read and told")
    status = daemon.ctl("status")
    assert status["well"] and status["dead_letters"] == 0
    assert daemon.stop() == 0
    Books(produced).add_received(receivers.records(), env.secret()).add_store(daemon.store_copy(env.folder / "copy.db")).check()
    env.fault("Memory: the kernel ends the process while it judges a record", within=60, over=60,
              noticed="the record is tried by a process of its own, its partition waits for that; no record is set aside",
              logged="the daemon crashed while classifying a record")


def cpu_seconds(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text(encoding="ascii").rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def test_without_file_descriptors_the_loop_rests_and_status_still_answers(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    produced = kafka.produce(topic, answers(20))
    daemon = env.daemon(env.config(kafka, topic, receivers)).start()
    eventually(lambda: read_to(daemon, topic, 20) and daemon.is_settled(), "all is well before")
    pid = daemon.process.pid if daemon.process else 0
    most = max(int(name) for name in os.listdir(f"/proc/{pid}/fd")) + 8
    before = resource.prlimit(pid, resource.RLIMIT_NOFILE)
    resource.prlimit(pid, resource.RLIMIT_NOFILE, (most, before[1]))
    waiting = [socket.socket(socket.AF_UNIX) for _ in range(60)]        # people who ask nothing
    for connection in waiting:
        connection.connect(daemon.socket)
    host, _, port = daemon.listen.rpartition(":")
    waiting += [socket.create_connection((host, int(port))) for _ in range(8)]
    spent = cpu_seconds(pid)
    time.sleep(2)
    spent = cpu_seconds(pid) - spent
    assert spent < 0.4, f"{spent} s of 2 with nothing to do"
    eventually(lambda: "out of file descriptors" in env.logs(), "it has noticed")
    assert daemon.ctl("status")["troubles"][0]["what"] == "out of file descriptors"
    for connection in waiting:
        connection.close()
    resource.prlimit(pid, resource.RLIMIT_NOFILE, before)
    produced += kafka.produce(topic, [dict(answer, response_id=f"later-{i}") for i, answer in enumerate(answers(20))])
    eventually(lambda: read_to(daemon, topic, 40) and daemon.is_settled(), "it goes on")
    eventually(lambda: daemon.ctl("status")["well"], "all is well again")
    assert env.logs().count("out of file descriptors") == 1
    env.fault("Memory: no file descriptor is left", within=60, over=60,
              noticed="status says so, and answers still: some descriptors are kept for those who ask",
              logged="out of file descriptors")
