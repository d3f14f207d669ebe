"""Who is away, as they and their calendar say it, and working time that anybody can add up."""

from __future__ import annotations

import re
import subprocess
import threading
from datetime import date, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer

from harness.core import CTL, CtlError, Env, eventually, today
from web.test_page import Phone, link_to, opened, token


def day(ahead: int) -> date:
    return today() + timedelta(ahead)


def test_a_rep_says_on_her_page_that_she_is_away_and_who_stands_in_reads_why(env: Env) -> None:
    daemon, receivers, case = opened(env, ben={"channels": "mail"}, policy={"policy.after_absence": "return"})
    own = Phone(f"{case.url.rpartition('/c/')[0]}/me/{token('ana')}")
    assert own.send(until="").status == 422 and own.send(until=str(day(-3))).status == 409 and daemon.ctl("away") == []
    after = own.send(until=str(day(3)))
    assert "Ben Okoye will cover for you" in after.text
    assert "covering for Ana Lima" in Phone(link_to(receivers, "ben")).ask().text
    assert "You're covering for Ana Lima, who is away." in next(receivers.mails())[1].get_body(("plain",)).get_content()
    assert daemon.ctl("why", 1)["acts"][0]["detail"]["choice"] == "ana is away: ben stands in as delegate"
    assert "You are away" not in own.send(back=re.search(r'name="back" value="([^"]+)"', after.text)[1]).text
    eventually(lambda: daemon.ctl("case", 1)["case"]["owner"] == "ana", "it returns")

    [told] = daemon.ctl("away", "ben", "--from", day(8), "--until", "Monday", "--delegate", "joe")
    assert told["last_day"].startswith("Mon") and told["back"].startswith("Tue") and told["stand_in"] == "joe"
    for wrong in (("zoe", "--until", "Monday"), ("ana", "--until", "soon"), ("ana", "--until", "Monday", "--delegate", "ana")):
        try:
            raise AssertionError(daemon.ctl("away", *wrong))
        except CtlError:
            pass


def test_a_calendar_that_is_subscribed_to_counts_and_goes_on_while_it_cannot_be_read(env: Env) -> None:
    served = ["BEGIN:VCALENDAR\nEND:VCALENDAR\n"]

    class Calendar(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.wfile.write(f"HTTP/1.0 200 OK\r\n\r\n{served[-1]}".encode())

    server = env.cleanup.enter_context(HTTPServer(("127.0.0.1", 0), Calendar))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    env.cleanup.callback(server.shutdown)
    daemon, receivers, _ = opened(env, conf={"absences": [f"http://127.0.0.1:{server.server_port}/s3cret.ics"],
                                             "absences_every": "1 second", "operators": ["ines"]})
    served.append(f"BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Leave\nORGANIZER:mailto:ANA@example.com\n"
                  f"DTSTART;VALUE=DATE:{day(-1):%Y%m%d}\nDURATION:P5D\nEND:VEVENT\nEND:VCALENDAR\n")
    assert '"taken_over":{"from":"ana","why":"away"}' in receivers.await_records(1, path="/hook/ben")[0]["body"]
    served.append(served[-1][:60])
    assert "not a complete calendar" in receivers.await_records(1, path="/hook/ines")[0]["body"]
    assert daemon.stop() == 0
    assert [each["person"] for each in daemon.start().ctl("away")] == ["ana"]
    served.append(served[0])
    eventually(lambda: daemon.ctl("away") == [], "her leave is called off")
    assert "s3cret" not in daemon.log.read_text()


def test_the_spans_of_explain_add_up_to_the_time_at_which_the_reminder_comes(env: Env) -> None:
    ladder = ({"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
              {"after": "30 working hours", "tell": ["owner"], "message": "reminder", "repeat": "1 day"})
    daemon, _, page = opened(env, ana={"hours": "Mo-Su 08:00-12:00 13:00-18:00"}, conf={"closed": [str(day(2))]},
                             policy={"policy.ladder": ladder})
    lines = daemon.ctl("explain", 1)["lines"]
    assert sum(line["seconds"] for line in lines) == 30 * 3600 and lines[-1]["sum"] == "30:00"
    assert [line["times"] for line in lines if line["what"] == "closed"] == ["08:00-12:00", "13:00-18:00"]
    assert lines[-1]["from"] == daemon.ctl("when", 1)["steps"][0]["at"]
    assert "Non-working day" in page.ask().text and "30:00" in page.ask().text


def test_a_misspelt_person_gets_a_suggestion(env: Env) -> None:
    kafka = env.kafka()
    daemon = env.daemon(env.config(kafka, env.topic(kafka), env.receivers())).start()
    for words in ("away", "anna", "--until", "15 Feb"), ("queue", "anna"), ("open", "--by", "anna", "--name", "Marta", "--comment", "Cold"):
        done = subprocess.run([CTL, "-s", daemon.socket, *words], capture_output=True, text=True, check=False)
        assert done.returncode != 0 and 'did you mean "ana"?' in done.stderr + done.stdout, done
