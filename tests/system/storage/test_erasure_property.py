"""Random customers are erased among edits, undone actions, a restore and a migration. Nothing of them stays in the state directory."""

from __future__ import annotations

import random
import sqlite3
import subprocess
from contextlib import closing, suppress
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import product
from pathlib import Path
from string import digits

import pytest
from compatibility.upgrade import FIXTURES
from harness.core import DAEMON, CtlError, Env, eventually, raw_line
from mocks.fault_time import Faults

from storage.test_erasure_repair import totals_of

CUSTOMERS = 30
BACKUPS_KEPT = 2
TERRITORIES = "territory,owner\nSW1-SW9,ana\n\"N1, N2\",ben\n"
DISTRICTS = ("SW1A", "SW7", "N1", "N2", "YO31")     # The last has no row.
LETTERS = "ABDEFGHJLNPQRSTUWXYZ"
FIELDS = {"email": "customer.email", "phone": "customer.phone", "street": "customer.street",
          "born": {"at": "customer.born", "type": "number"}, "value": {"at": "account.value", "type": "number"}}
RULES = ({"name": "promoter", "when": "nps >= 9", "then": "thank"}, {"name": "no-score", "when": "not exists nps and exists comment", "then": "review"})


@dataclass
class Customer:
    """`values` has everything personal that was sent or typed about the customer. No two customers share a value."""

    rng: random.Random
    postcodes: list[str]        # the unused ones, of all customers
    values: set[str] = field(default_factory=set)
    responses: list[dict] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.id = self.word("c-")
        self.details = {"id": self.id, "name": self.word("Name"), "email": self.word("mail") + "@customer.example",
                        "phone": self.number("+4477"), "street": self.word("Street"), "born": int(self.number("19"))}

    def note(self, value: str) -> str:
        self.values.add(value)
        return value

    def word(self, start: str) -> str:
        return self.note(start + "".join(self.rng.choices("abcdefghijklmnopqrstuvwxyz", k=10)))

    def number(self, start: str) -> str:
        return self.note(f"{start}{self.rng.randrange(10**8):08}")

    def postcode(self) -> str:
        return self.note(self.postcodes.pop())

    def respond(self) -> dict:
        """A new response, or an edit of an earlier one."""
        is_edit = self.responses and self.rng.random() < 0.4
        response = {"response_id": self.rng.choice(self.responses)["response_id"] if is_edit else self.word("r-"), "customer": self.details,
                    "account": {"territory": self.postcode(), "value": 1000 * self.rng.randrange(1, 50)},
                    "answers": {"nps": self.rng.choice([0, 2, 5, 6, 8, 10, None]), "reason": self.word("Comment")}}
        self.responses.append(response)
        return response


class Firm:
    def __init__(self, env: Env, seed: int):
        self.env, self.rng = env, random.Random(seed)
        postcodes = self.rng.sample([f"{district} {n}{a}{b}" for district, n, a, b in product(DISTRICTS, digits, LETTERS, LETTERS)], 500)
        self.customers, self.erased = [Customer(self.rng, postcodes) for _ in range(CUSTOMERS)], []
        self.kafka, self.state, self.clock = env.kafka(), env.folder / "state", Faults(env.folder)
        self.topic = env.topic(self.kafka)
        self.recorded: set[str] = set()
        self.state.mkdir()
        self.daemon = env.daemon(env.config(self.kafka, self.topic, env.receivers(), {
            "closedloopd.conf": {"store": {"sqlite": str(self.state / "closedloop.db"), "postgresql": None, "folder": None},
                                 "operators": ["joe"], "backup": {"keep": BACKUPS_KEPT}},
            "sources.d/survey.conf": {"source": {"fields": FIELDS, "updates": "7 days"}},
            "rules.d/60-others.conf": {"rules": RULES}, "territories.csv": TERRITORIES}))
        self.clock.set(is_synchronised=1)
        self.daemon.environment |= self.clock.environment
        self.daemon.start()

    def settle(self) -> None:
        def has_read_all() -> bool:
            partitions = self.daemon.ctl("status")["kafka"]["partitions"]
            return [partition["next_offset"] for partition in partitions] == [self.end] and self.daemon.is_settled()
        eventually(has_read_all, "all responses are read")

    def receive(self) -> None:
        sample = self.rng.sample(self.customers, len(self.customers) // 2)
        self.kafka.produce(self.topic, [customer.respond() for customer in sample])
        broken = f'{{"customer": {{"id": "{sample[0].id}", "postcode": "{sample[0].postcode()}", "na'
        self.end = self.kafka.produce_raw(self.topic, [raw_line(broken.encode())])[-1].offset + 1
        self.settle()

    def work(self) -> None:
        """An action that the case's state does not allow is refused, which is part of the history."""
        by_id = {customer.id: customer for customer in self.customers}
        for case in self.daemon.ctl("cases"):
            if not (customer := by_id.get(case.get("customer"))):
                continue
            actions = [lambda c: ("contact", "--note", c.word("Note")), lambda c: ("correct", "--phone", c.number("+4477")),
                       lambda c: ("close", "--outcome", self.rng.choice(["recovered", "lost"]), "--reference", c.word("Order")),
                       lambda c: ("undo",)]
            for action in self.rng.choices(actions, k=3):
                verb, *options = action(customer)
                with suppress(CtlError):
                    self.daemon.ctl(verb, case["number"], "--by", case["owner"], *options)
                    self.recorded.add(verb)

    def totals(self) -> list:
        return [totals_of(self.daemon), self.daemon.ctl("scores", "--period", "all", "--by", "territory")["groups"]]

    def erase(self) -> None:
        for customer in self.rng.sample(self.customers, 4):
            before = self.totals()
            self.daemon.ctl("forget", "--customer", customer.id, "--exact")
            assert self.totals() == before
            self.customers.remove(customer)
            self.erased.append(customer)

    def back_up(self) -> None:
        self.backup = self.daemon.ctl("backup")["words"]

    def restore(self) -> None:
        assert self.daemon.stop() == 0
        subprocess.run([DAEMON, "-c", self.daemon.config, "--restore", self.backup], check=True, capture_output=True)
        self.daemon.start()
        self.settle()

    def migrate(self) -> None:
        assert self.daemon.stop() == 0
        downgrade(self.daemon.store)
        self.daemon.start()
        self.settle()

    def copies(self) -> list[Path]:
        return [path for path in self.state.iterdir() if ".schema-" in path.name or ".before-" in path.name]

    def found(self, customers: list[Customer]) -> set[tuple[str, str]]:
        files = {path.name: path.read_bytes() for path in self.state.rglob("*") if path.is_file()}
        return {(name, value) for name, content in files.items() for c in customers for value in c.values if value.encode() in content}


def downgrade(store: Path) -> None:
    """Rewrites the database in the format of release 0.8.0, without the columns and tables that were added since."""
    newer = store.with_name("newer.db")
    with closing(sqlite3.connect(store)) as database:
        database.execute("VACUUM INTO ?", [str(newer)])
    store.write_bytes(b"")
    with closing(sqlite3.connect(store)) as database:
        database.executescript((FIXTURES / "6f6068fa" / "sqlite.sql").read_text())
        database.execute("ATTACH ? AS newer", [str(newer)])
        for table, in database.execute("SELECT name FROM main.sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'").fetchall():
            columns = ", ".join(f'"{column[1]}"' for column in database.execute(f'PRAGMA main.table_info("{table}")'))
            database.execute(f'DELETE FROM main."{table}"')
            database.execute(f'INSERT INTO main."{table}" ({columns}) SELECT {columns} FROM newer."{table}"')
        database.commit()
    newer.unlink()


@pytest.mark.parametrize("seed", [1, 2])
def test_no_file_keeps_a_value_of_an_erased_customer(env: Env, seed: int) -> None:
    firm = Firm(env, seed)
    firm.receive()
    firm.back_up()
    steps = [firm.receive] * 3 + [firm.work] * 3 + [firm.erase] * 3 + [firm.back_up, firm.restore, firm.migrate]
    firm.rng.shuffle(steps)
    for step in [*steps, firm.erase]:
        step()
    assert firm.recorded == {"contact", "correct", "close", "undo"}
    assert len(firm.copies()) >= 2
    assert firm.found(firm.erased), "the backups and copies still have them"

    for day in range(31, 31 + BACKUPS_KEPT):
        firm.clock.run_ahead(timedelta(days=day))
        firm.back_up()
    eventually(lambda: not firm.copies(), "the copies have expired")
    assert firm.found(firm.erased) == set()
    assert len({value for _, value in firm.found(firm.customers)}) > len(firm.customers), "the others are still there"
