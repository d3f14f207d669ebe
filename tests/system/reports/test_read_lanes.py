"""Long reads have a lane of their own, with limits. A lock on the table of scores makes the command `scores` long."""

import json
import select
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from harness.company import Company, complaint
from harness.core import CTL, Env, eventually
from harness.postgres import Postgres, program
from web.test_lists import api_client
from web.test_page import Phone, token

CLIENTS_MAX = 16


def company_on(env: Env, server: Postgres) -> Company:
    company = Company(env)
    company.main |= {"store": {"sqlite": None, "postgresql": server.conninfo(), "folder": str(env.folder)}, "kafka.group": company.topic}
    return company


def blocked(server: Postgres) -> int:
    return int(server.sql("SELECT count(*) FROM pg_locks WHERE relation = 'score'::regclass AND NOT granted"))


@contextmanager
def scores_locked(server: Postgres) -> Iterator[None]:
    with subprocess.Popen([program("psql"), "-XqAt", "-d", server.conninfo()], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as psql:
        print("BEGIN; LOCK score; SELECT 1;", file=psql.stdin, flush=True)
        assert psql.stdout.readline() == "1\n"
        yield


def test_cases_are_served_while_long_reads_wait_and_these_end_with_their_clients(env: Env) -> None:
    server = env.postgres()
    company = company_on(env, server)
    api = api_client(company)
    company.start(complaint("Marta Reis", "ana"))
    eventually(lambda: server.sql("SELECT count(*) > 0 FROM score") == "t" and company.daemon.is_settled(), "the writer is done with scores")
    with scores_locked(server):
        with ExitStack() as clients:
            host, port = company.listen.split(":")
            browser = clients.enter_context(socket.create_connection((host, int(port))))
            browser.sendall(f"GET /report/{token('rita')}?page=scores HTTP/1.1\r\nHost: x\r\n\r\n".encode())
            eventually(lambda: blocked(server), "the browser's report is running")
            peers = [clients.enter_context(socket.socket(socket.AF_UNIX)) for _ in range(CLIENTS_MAX)]
            for peer in peers:
                peer.connect(company.daemon.socket)
                peer.sendall(b'{"args": ["scores"]}\n')
            refused, = eventually(lambda: select.select(peers, [], [], 0)[0], "one is too many")
            answer = json.loads(refused.recv(4096))
            assert answer["exit"] == 75 and answer["reason"].startswith("busy")
            search = api.ask("cases?search=marta")
            assert search.status == 503 and "busy" in search.said["detail"] and search.headers["retry-after"]
            page = company.page("joe", "board")
            assert page.status == 503 and "busy with reports" in page.text

            link = json.loads(company.receivers.await_records(1, "http")[0]["body"])["data"]["case"]["url"]
            assert "Marta Reis" in Phone(link).ask().text
            assert "Marta Reis" in company.page("ana").text and company.page("ana", "cases").customers() == ["Marta Reis"]
            company.ctl("contact", 1, "--by", "ana")
            assert company.ctl("case", 1)["case"]["state"] == api.ask("cases/1").said["case"]["state"] == "contacted"
            assert select.select([browser, *peers], [], [], 0)[0] == [refused]
        eventually(lambda: not blocked(server) and api.ask("cases?search=marta").status == 200, "the lane is free again")
        assert "lock timeout" not in server.log.read_text(), "the query was cancelled"
    assert company.ctl("scores")


def test_a_long_read_has_a_time_limit(env: Env) -> None:
    server = env.postgres()
    company = company_on(env, server)
    company.main["store"]["query_timeout"] = "1 second"
    company.start()
    with scores_locked(server):
        answer = company.daemon.ask("scores")
    assert answer["exit"] == 75 and "store.query_timeout" in answer["reason"] and answer["data"] is None
    eventually(lambda: company.daemon.ask("scores")["exit"] == 0, "the next one has a new connection")


def test_a_statement_may_take_as_long_as_the_time_limit(env: Env) -> None:
    server = env.postgres()
    company = company_on(env, server)
    company.main["store"]["query_timeout"] = "10 minutes"
    company.start()
    with scores_locked(server):
        client = subprocess.Popen([CTL, "-s", company.daemon.socket, "scores"], stdout=subprocess.DEVNULL)
        waited = "SELECT count(*) FROM pg_locks WHERE relation = 'score'::regclass AND waitstart < now() - interval '35 seconds'"
        eventually(lambda: client.poll() is not None or server.sql(waited) == "1", "it outlasts the timeout of other reads")
    assert client.wait() == 0
