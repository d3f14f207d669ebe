"""The poller against a platform whose every answer the test decides. Vendors' formats are in test_poll_presets."""

import json
import resource
import sqlite3
import subprocess
import threading
import time
from contextlib import closing
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qsl, urlsplit

from harness.core import CTL, Env, eventually

from intake.test_kafka_health import password_file

TOKEN, DAY = "platform-t0ken-of-the-test", 86400


class Api(ThreadingHTTPServer):
    """Lists `items` from `since` on, two a page. `answer(query, page)` may replace a page by (status, body, headers)."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.items, self.requests, self.answer, self.clock_offset = {}, [], lambda query, page: None, 0
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def add(self, number, nps, age=0, **more):
        at = time.time() + self.clock_offset - age
        self.items[number] = {"id": f"r{number}", "customer": f"c{number}", "nps": nps, "modified": at,
                              "at": datetime.fromtimestamp(at, UTC).isoformat()} | more

    def page(self, query):
        listed = [item for item in list(self.items.values()) if item["modified"] >= int(query["since"])]
        start = int(query.get("from", 0))
        return {"data": listed[start:start + 2], "links": {"next": f"?since={query['since']}&from={start + 2}"} if listed[start + 2:] else {}}


class Handler(BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def date_time_string(self, timestamp=None):
        return super().date_time_string(time.time() + self.server.clock_offset)

    def do_GET(self):
        query = dict(parse_qsl(urlsplit(self.path).query))
        self.server.requests.append(query | {"time": time.monotonic(), "login": self.headers["Authorization"]})
        page = self.server.page(query)
        status, body, headers = self.server.answer(query, page) or (200, page, {})
        data = body if isinstance(body, bytes) else (body if isinstance(body, str) else json.dumps(body)).encode()
        self.send_response(status)
        for name, value in ({"Content-Length": len(data)} | headers).items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(data)


class Site:
    def __init__(self, env, topic_settings=None, **poll):
        self.env, self.kafka, self.receivers = env, env.kafka(), env.receivers()
        self.topic, self.api = env.topic(self.kafka, **topic_settings or {}), env.cleanup.enter_context(Api())
        self.daemon = env.daemon(self.configure(**poll))

    def configure(self, source=None, **poll):
        options = {"url": self.api.url + "/responses?since={{since_epoch}}", "token": password_file(self.env, TOKEN), "every": "1 second",
                   "items": "data", "next": "links.next", "private_network": True, "plain_http": True} | poll
        fields = {"id": "id", "submitted": "at", "customer": "customer", "comment": "comment",
                  "nps": {"at": "nps", "type": "number", "scale": [0, 10]}}
        return self.env.config(self.kafka, self.topic, self.receivers, {
            "closedloopd.conf": {"routes": ({"owner": "ana"},)},
            "rules.d/50-everybody.conf": {"rules": ({"name": "detractor", "when": "nps <= 6", "policy": "one-day"},)},
            "sources.d/survey.conf": {"source": {"name": "survey", "topic": self.topic, "fields": fields, "start": None,
                                                 "poll": {k: v for k, v in options.items() if v is not None}} | (source or {})}})

    def reload(self, source=None, **poll):
        self.configure(source, **poll)
        self.daemon.ctl("reload")

    def state(self):
        return self.daemon.ctl("status")["polls"][0]

    def await_polls(self, count=1):
        """Until so many polls that began after this call are complete."""
        for _ in range(count):
            now = datetime.now(UTC)
            eventually(lambda now=now: (at := self.state()["polled_at"]) and datetime.fromisoformat(at) > now, "a complete poll")

    def problem(self):
        return next((t["words"] for t in self.daemon.ctl("status")["troubles"] if t["problem"] == "poll_failing"), "")

    def await_problem(self, text):
        eventually(lambda: text in self.problem(), f"the problem says {text}")

    def await_alerts(self, *numbers):
        def alerted():
            bodies = [json.loads(record["body"]) for record in self.receivers.records("http")]
            return sorted(body["data"]["response"]["id"] for body in bodies if body["type"] == "case.opened")
        eventually(lambda: alerted() == sorted(f"r{number}" for number in numbers), f"one alert for each of {numbers}")

    def await_scores(self, responses, detractors):
        expected = {"nps_responses": responses, "detractors": detractors}
        eventually(lambda: expected.items() <= self.daemon.ctl("scores", "--period", "all")["total"].items(), f"scores are {expected}")

    def produced(self):
        return [json.loads(record["payload"])["id"] for record in self.kafka.read(self.topic)]

    def sql(self, statement):
        assert self.daemon.stop() == 0
        with closing(sqlite3.connect(self.daemon.store)) as store, store:
            store.execute(statement)

    def output(self, *arguments):
        done = subprocess.run([CTL, "-s", self.daemon.socket, *arguments], capture_output=True, text=True, check=False)
        return " ".join((done.stdout + done.stderr).split())


def test_a_page_is_read_in_its_declared_character_set(env: Env):
    site = Site(env)
    site.api.answer = lambda _, page: (200, json.dumps(page, ensure_ascii=False).encode("windows-1250"),
                                       {"Content-Type": "application/json; charset=windows-1250"})
    site.daemon.start()
    site.api.add(1, 2, comment="Přijel pozdě")
    site.await_alerts(1)
    assert [json.loads(record["payload"])["comment"] for record in site.kafka.read(site.topic)] == ["Přijel pozdě"]


def test_each_version_is_produced_once_and_each_response_counts_once(env: Env):
    site = Site(env)
    for number, nps in enumerate([2, 9, 10, 5, 8]):
        site.api.add(number, nps, age=60)
    site.api.add(99, 0, age=4 * DAY)
    site.daemon.start()
    site.await_alerts(0, 3)
    site.await_polls(2)
    site.daemon.kill()
    site.daemon.start()
    site.api.add(1, 1)
    site.await_alerts(0, 1, 3)
    site.await_polls()
    assert site.produced() == ["r0", "r1", "r2", "r3", "r4", "r1"]
    assert {request["login"] for request in site.api.requests} == {f"Bearer {TOKEN}"}
    assert 'source "survey": 6 records written to Kafka; last complete poll' in site.output("status")
    site.await_scores(5, 3)

    site.sql("DELETE FROM poll_item")       # as if it was killed between Kafka's acknowledgement and its own commit
    site.daemon.start()
    eventually(lambda: len(site.produced()) == 11, "all is produced again")
    site.reload({"start": "earliest"})
    site.await_scores(6, 4)
    site.await_alerts(0, 1, 3)


def test_a_failing_poll_is_a_problem_and_loses_nothing(env: Env):
    site, other = Site(env, overlap="0 seconds"), env.cleanup.enter_context(Api())
    site.daemon.start()
    faults = [
        ("HTTP 401: token *** has expired", lambda q, page: (401, {"error": {"message": f"token {TOKEN} has expired"}}, {})),
        ("HTTP 503: Try later", lambda q, page: "from" in q and (503, "Try later", {})),
        ("not JSON but HTML", lambda q, page: (200, "<html>Sign in</html>", {})),
        ("it has results", lambda q, page: (200, {"results": page["data"] or [{}]}, {})),
        ("redirects are not followed", lambda q, page: (302, "", {"Location": other.url})),
        ("was not followed", lambda q, page: (200, page | {"links": {"next": f"{other.url}/responses?since=0"}}, {})),
        ("points to an earlier page", lambda q, page: (200, {"data": [{"id": "same", "nps": 9}], "links": {"next": "?since=0&from=0"}}, {})),
        ("20 pages in a row", lambda q, page: (200, {"data": [], "links": {"next": f"?since=0&from={int(q.get('from', 0)) + 1}"}}, {})),
        ("exceeds 16 MiB", lambda q, page: (200, " " * (17 << 20), {})),
    ]
    for text, answer in faults:
        site.api.answer = answer
        for _ in range(3):
            site.api.add(len(site.api.items), 0)
        site.await_problem(text)
        if text.startswith("HTTP 401"):
            assert text in site.output("doctor", "-c", site.daemon.config)
            assert site.daemon.metric("closedloop_healthy") == 0
    site.api.answer = lambda query, page: None
    site.await_alerts(*site.api.items)
    eventually(lambda: not site.problem(), "the problem is over")
    assert "the first page since" in site.output("doctor", "-c", site.daemon.config)
    site.api.answer = lambda query, page: (200, {"data": [{"id": "r0", "score": 0}]}, {})
    assert "no item of the first page has a readable ID and score" in site.output("doctor", "-c", site.daemon.config)
    assert other.requests == []
    assert TOKEN not in env.logs()


def test_waits_and_the_schedule_hold_across_a_restart(env: Env):
    site, seen = Site(env, every="1 hour"), []

    def throttle_twice(query, page):
        if "from" in query and len(seen) < 2:
            seen.append(time.monotonic())
            return 429, {"message": "slow down"}, {"Retry-After": 3 if len(seen) == 1 else 10}
        return None

    site.api.answer = throttle_twice
    for number in range(3):
        site.api.add(number, 0)
    site.daemon.start()
    eventually(lambda: len(seen) == 2, "the second page is tried again")
    assert [request.get("from") for request in site.api.requests] == [None, "2", "2"]
    second_wait = datetime.now(UTC) + timedelta(seconds=4)
    eventually(lambda: (at := site.state()["retry_at"]) and datetime.fromisoformat(at) > second_wait, "the wait is recorded")
    assert not site.problem()
    assert site.daemon.stop() == 0
    site.daemon.start()
    site.await_alerts(0, 1, 2)
    assert seen[1] - seen[0] >= 3 and site.api.requests[3]["time"] - seen[1] >= 10
    eventually(lambda: site.state()["polled_at"], "the poll is complete")
    assert site.daemon.stop() == 0
    site.daemon.start()
    eventually(lambda: site.daemon.ctl("status")["uptime_seconds"] >= 2, "it had time to poll")
    assert len(site.api.requests) == 5

    site.reload(rate_limit={"requests": 2, "per": "3 seconds"})
    eventually(lambda: len(site.api.requests) >= 8, "the next polls")
    assert site.api.requests[7]["time"] - site.api.requests[5]["time"] >= 3


def test_responses_that_waited_on_the_platform_still_alert(env: Env):
    site = Site(env)
    site.daemon.start()
    site.await_polls()
    week = 7 * DAY * 10**6
    site.sql(f"UPDATE poll SET cursor_at = cursor_at - {week}, polled_at = polled_at - {week}, created_at = created_at - {week}")
    with closing(sqlite3.connect(site.daemon.store)) as store, store:
        assert store.execute(f"UPDATE meta SET value = value - {week} WHERE key LIKE 'configured_at %'").rowcount == 1
    site.api.add(1, 0, age=6 * DAY)
    site.daemon.start()
    eventually(lambda: site.daemon.metric("closedloop_responses_total", 'outcome="flagged"') == 1, "it is not too old")
    eventually(lambda: site.receivers.records("http"), "an alert")


def test_a_platform_whose_clock_is_behind_loses_nothing(env: Env):
    site = Site(env)
    site.api.clock_offset = -5 * 3600
    site.daemon.start()
    site.await_polls(2)
    site.api.add(1, 0)
    site.await_alerts(1)


def test_an_item_that_the_topic_refuses_holds_up_no_other(env: Env):
    site = Site(env, {"max_message_bytes": 50000})
    site.api.add(0, 0, padding="x" * 60000)
    for number in range(1, 5):
        site.api.add(number, 0)
    site.daemon.start()
    site.await_alerts(1, 2, 3, 4)
    site.await_problem("max.message.bytes")
    site.api.add(0, 0)
    site.await_alerts(0, 1, 2, 3, 4)
    eventually(lambda: not site.problem(), "the problem is over")

    site.api.answer = lambda query, page: (403, "", {})
    site.await_problem("HTTP 403")
    site.reload({"poll": None})
    eventually(lambda: site.daemon.ctl("status")["polls"] == [] and not site.problem(), "it is no longer polled")
    assert site.daemon.stop() == 0


def test_a_link_header_leads_to_the_next_page(env: Env):
    site = Site(env, next=None)
    site.api.answer = lambda query, page: (200, {"data": page["data"]}, {
        "Link": '<?first>; rel="first"' + "".join(f', <{url}>; rel="next"' for url in page["links"].values())})
    for number in range(5):
        site.api.add(number, 0)
    site.daemon.start()
    site.await_alerts(0, 1, 2, 3, 4)


def test_many_empty_pages_are_followed_while_the_platform_says_that_more_come(env: Env):
    site = Site(env, more="has_more", next="after", next_parameter="page")
    site.api.answer = lambda query, page: (200, page | {"has_more": False} if (number := int(query.get("page", 0))) == 30
                                           else {"data": [], "has_more": True, "after": number + 1}, {})
    site.api.add(1, 0)
    site.daemon.start()
    site.await_alerts(1)


def test_start_applies_to_the_response_although_the_platform_filters_by_the_invitation(env: Env):
    site = Site(env, source={"start": datetime.now(UTC).isoformat()}, overlap="29 days")
    site.api.add(1, 0, age=60)
    site.api.add(2, 0, modified=time.time() - 5 * DAY)
    site.daemon.start()
    site.await_alerts(2)
    assert site.produced() == ["r2"]


def test_an_edit_counts_from_the_previous_poll(env: Env):
    site = Site(env, source={"updates": "1 second"})
    site.api.add(1, 3)
    site.daemon.start()
    site.await_alerts(1)
    site.await_polls(3)
    site.sql("UPDATE poll SET polled_at = created_at")       # the daemon has been down since then
    site.api.add(1, 10)
    site.daemon.start()
    eventually(lambda: site.daemon.ctl("case", 1)["case"].get("outcome") == "withdrawn", "the edit is applied")


def test_erased_data_is_not_fetched_back(env: Env):
    source = {"updates": "30 days", "max_age": "30 days", "retention": {"comments": "1 day"}}
    site = Site(env, source=source)
    site.api.add(1, 3, comment="Private words")
    site.api.add(2, 3, age=5 * DAY, comment="Old words")
    site.daemon.start()
    eventually(lambda: len(site.daemon.ctl("cases")) == 2, "two cases")
    [old] = site.daemon.ctl("cases", "--customer", "c2")
    site.daemon.ctl("close", old["number"], "--by", "ana", "--outcome", "duplicate")
    assert f"platform {site.api.url}" in site.output("forget", "--customer", "c1")
    assert site.daemon.stop() == 0
    site.daemon.start()
    eventually(lambda: "Old words" not in site.output("case", str(old["number"])), "retention erases the comment")
    site.reload(source | {"start": "earliest"})
    eventually(lambda: site.daemon.metric("closedloop_responses_total", 'outcome="repeated"') == 1, "the other response is a repeat")
    assert site.produced() == ["r1", "r2", "r2"]
    assert "Old words" not in site.output("case", str(old["number"]))


def test_a_new_database_polls_from_the_last_event_of_the_lost_one(env: Env):
    site = Site(env, overlap="0 seconds")
    site.daemon.start()
    site.await_polls()
    lost_at = int((time.time() - 6 * DAY) * 10**6)
    site.sql(f"INSERT INTO meta VALUES ('former_event_at', '{lost_at}')")
    with closing(sqlite3.connect(site.daemon.store)) as store, store:
        store.execute("INSERT INTO discontinuity (number, kind, at) VALUES (1, 0, ?)", [int(time.time() * 10**6)])
    site.api.add(1, 0, age=5 * DAY)
    site.daemon.start()
    eventually(lambda: site.daemon.ctl("cases"), "the response from the gap has a case")


def test_a_page_that_exceeds_the_memory_limit_is_a_problem(env: Env):
    site = Site(env)
    pid = site.daemon.start().process.pid
    site.api.add(0, 0)
    site.await_alerts(0)
    for body in (" " * ((16 << 20) + 1), json.dumps({"data": [{"id": f"r{i}", "nps": 9, "comment": "x" * 900} for i in range(15000)]}),
                 '{"data": [[' + "0," * 1000000 + '"\\ud83d"]]}'):      # small, but parsed twice into a million values
        used = int(Path(f"/proc/{pid}/statm").read_text().split()[5]) * resource.getpagesize()
        resource.prlimit(pid, resource.RLIMIT_DATA, (used + (64 << 20), resource.RLIM_INFINITY))
        site.api.answer = lambda query, page, body=body: (200, body, {})
        site.await_problem("memory limit")
        site.api.answer = lambda query, page: (200, page | {"padding": "x" * 100000}, {})
        site.api.add(len(site.api.items), 0)
        eventually(lambda: not site.problem(), "an ordinary page fits")
    site.await_alerts(*site.api.items)


def test_only_the_old_responses_that_were_there_at_the_start_are_left_out(env: Env):
    site = Site(env)
    for number in 1, 2:
        site.api.add(number, 0, age=9 * DAY, modified=time.time())
    site.daemon.start()
    site.await_polls(2)
    site.api.items[2] = site.api.items[2] | {"comment": "Still broken"}
    site.api.add(3, 0, age=9 * DAY, modified=time.time())      # as if `submitted` were the date of the order
    site.await_polls()
    assert site.produced() == ["r2", "r3"]


def day_pass(site):
    """Leaves the daemon stopped."""
    site.sql(f"UPDATE poll SET created_at = created_at - {DAY * 10**6}, polled_at = polled_at - {DAY * 10**6}")
    site.api.requests.clear()


def reaches_back(query):
    return int(query["since"]) < time.time() - 2 * DAY


def test_a_daily_recheck_finds_responses_that_were_listed_late(env: Env):
    site = Site(env)
    site.api.add(0, 0, age=DAY)
    site.api.add(1, 9, age=DAY)
    site.daemon.start()
    site.await_polls()
    site.api.add(2, 0, age=7200)
    site.api.add(3, 0, age=2.5 * DAY)
    day_pass(site)
    site.api.answer = lambda query, page: "from" in query and reaches_back(query) and (503, "", {})
    site.api.add(4, 0)
    site.daemon.start()
    site.await_polls(4)
    site.await_alerts(0, 4)
    assert not site.problem()
    site.daemon.kill()
    site.api.answer = lambda query, page: None
    site.daemon.start()
    site.await_alerts(0, 2, 3, 4)
    site.await_polls()
    site.daemon.kill()
    site.api.requests.clear()
    site.daemon.start()
    site.await_polls(2)
    assert not any(map(reaches_back, site.api.requests))
    assert site.produced() == ["r0", "r1", "r4", "r2", "r3"]
    site.await_scores(5, 4)


def test_the_daily_recheck_keeps_to_its_requests_across_a_restart(env: Env):
    site = Site(env, rate_limit={"requests": 100, "per": "1 day"})
    site.daemon.start()
    site.await_polls()
    for number in range(80):
        site.api.add(number, 9, age=DAY)
    for _ in range(2):
        day_pass(site)
        site.api.answer = lambda query, page: query.get("from") == "20" and (429, "", {"Retry-After": 2})
        site.daemon.start()
        eventually(lambda: site.state()["retry_at"], "the recheck is throttled")
        site.daemon.kill()
        site.api.answer = lambda query, page: None
        site.daemon.start()
        site.await_polls(3)
        assert sum(map(reaches_back, site.api.requests)) == 25
    assert "the daily limit of 25 requests has been reached" in env.logs()


def test_links_are_followed_unchanged_if_the_first_parameters_do_harm(env: Env):
    site = Site(env)
    site.api.page = lambda query: {"data": list(site.api.items.values())} if "since" not in query else {"data": [], "links": {"next": "?token=a"}}
    site.api.answer = lambda query, page: len(query) > 1 and (400, "token excludes other parameters", {})
    site.api.add(1, 0)
    site.daemon.start()
    site.await_alerts(1)
    site.api.answer = lambda query, page: "since" in query and (200, page | {"data": [site.api.items[1]]}, {})      # ignores the token
    site.await_polls()
    site.api.add(2, 0)
    site.await_alerts(1, 2)
    assert "could not poll a survey platform" not in env.logs()
