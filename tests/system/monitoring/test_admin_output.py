"""What the administrator reads is short and true: the operators' mail, notify test, when, why, status and audit."""

import json
import time

from harness.core import Env, eventually, raw_line

from monitoring.test_audit import SOURCE, Site, response, responses
from monitoring.test_problems import Watched


def text_of(site, *arguments):
    return " ".join(site.run(*arguments)[1].split())


def await_read(site, count):
    eventually(lambda: site.daemon.ctl("status")["records_read"] == count, f"{count} records are read")


def test_missing_fields_are_counted_in_the_subject_and_listed_with_the_keys_once(env: Env):
    fields = {name: {"at": path, "type": "text"} for name, path in (("order", "order"), ("shop", "store"), ("till", "desk"))}
    site = Watched(env, {SOURCE: {"source": {"fields": fields}}}, kafka=env.kafka()).start()
    for batch, present in enumerate(({"order": "1", "store": "2", "desk": "3"}, {})):
        site.produce(responses(f"{batch}-", 40, every=40, **present))
        await_read(site, 40 * (batch + 1))
        time.sleep(1.2)     # only 50 responses a second are checked
    [body] = site.await_note("mapped fields")
    subject, _, order, shop, till, keys, *_ = json.loads(body)["data"]["text"].splitlines()
    assert subject == "3 mapped fields are missing from recent responses"
    assert [line.split()[:2] for line in (order, shop, till)] == [["-", "order"], ["-", "shop"], ["-", "till"]]
    assert keys.startswith("Available keys: response_id") and body.count("submitted_at, customer") == 1, body


def test_notify_test_prints_the_message_only_on_request(env: Env):
    site = Site(env).start()
    assert site.run("notify", "test", "hook-ana", "ana") == (0, "accepted: HTTP 200\n")
    assert '"type":"test"' in site.run("notify", "test", "hook-ana", "ana", "--show-message")[1]
    assert '"type":"test"' in site.daemon.ctl("notify", "test", "hook-ana", "ana")["sent"]


def test_when_omits_a_pause_that_has_ended(env: Env):
    site = Watched(env, kafka=env.kafka()).start()
    site.produce([response("late")])
    eventually(site.alerts, "the alert")
    site.daemon.ctl("attempt", 1, "--by", "ana")
    assert "paused" in text_of(site, "when", "1")
    site.advance(7 * 86400)
    assert site.daemon.ctl("when", 1)["paused_until"] and "paused" not in text_of(site, "when", "1")


def test_why_tells_an_earlier_version_from_a_duplicate(env: Env):
    site = Site(env).start()
    flagged = response("edited")
    site.produce([flagged | {"answers": {"nps": 9}}, flagged, flagged])
    await_read(site, 3)
    eventually(site.alerts, "the alert")
    text = text_of(site, "why", "--response", "edited", "--since", "1 day")
    assert "offset 0): an earlier version of the response in case 1" in text, text
    assert "offset 2): an ignored duplicate of the response in case 1" in text, text


def test_an_unreadable_record_is_not_called_a_response(env: Env):
    site = Site(env).start()
    site.produce([response("fine", 9)])
    site.kafka.produce_raw(site.topic, [raw_line(b"not a survey")])
    await_read(site, 2)
    eventually(lambda: "1 response: 1 satisfied, 0 flagged; 1 unreadable record" in text_of(site, "status"), "the counts")
    assert "2 records read" in text_of(site, "status") and "0 records behind" in text_of(site, "status")
    assert text_of(site, "audit").startswith("2 records since") and "2 responses" not in text_of(site, "audit")
