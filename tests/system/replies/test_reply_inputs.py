"""Replies, bounces and calendars as people and their programs write them; the samples are in tests/replies/inputs."""

from __future__ import annotations

import json
import subprocess
import threading
from email.message import EmailMessage
from email.utils import parseaddr
from http.server import BaseHTTPRequestHandler, HTTPServer

from harness.core import CTL, PEOPLE, ROOT, Env, eventually, today
from harness.mailserver import ADDRESS
from harness.reply_team import Team, reply_to, tap
from mocks.receivers import certificate_make

INPUTS = ROOT / "tests" / "replies" / "inputs"
SAMPLES = json.loads((INPUTS / "cases.json").read_text(encoding="utf-8"))
PIPED = {"inbox": {"address": ADDRESS}}


def sample_mail(name: str, alert: EmailMessage) -> bytes | EmailMessage:
    text = (INPUTS / name).read_text(encoding="utf-8")
    if name.endswith(".txt"):
        return reply_to(alert, text)
    return text.format(REP="ana@example.com", REPLY_TO=parseaddr(alert["Reply-To"])[1], ALERT_ID=alert["Message-ID"]).encode()


def test_sample_replies_have_the_expected_result(env: Env) -> None:
    team = Team(env, PIPED)
    samples = [sample for sample in SAMPLES if "want" in sample and "bounce" not in sample["file"]]
    assert len(samples) == 17
    for sample in samples:
        number = team.open_case()
        alert = team.mail(number)
        if "before" in sample:
            team.pipe(reply_to(alert, sample["before"]))
        team.pipe(sample_mail(sample["file"], alert))
        case, notes = team.case(number), team.notes(number)
        result = "contact" if case["state"] == "contacted" else "attempt" if case["attempts"] else "note" if notes else "told"
        assert result in sample["want"].split("|") and case["owner"] == "ana", (sample, result)
        assert sample.get("keeps", "") in "".join(notes)
        if result == "told":
            team.pipe(tap(team.mail(number, "ana.lima@example.com was not recorded"), "I spoke to them"))
            assert team.case(number)["state"] == "contacted"


def test_every_bounce_fails_the_delivery_and_only_an_unknown_address_is_disabled(env: Env) -> None:
    team = Team(env, PIPED)
    for name, status in ("08-bounce-not-gone", "5.2.2"), ("09-bounce-gave-up", "4.4.7"), ("10-bounce-plain-text", "5.1.1"):
        number = team.open_case()
        team.pipe(sample_mail(f"{name}.eml", team.mail(number)))
        assert f"the email bounced: {status}" in [row["detail"] for row in team.daemon.ctl("deliveries", "--failed")]
        team.receivers.await_records(number, path="/hook/ana")
    number = team.open_case()
    team.receivers.await_records(number, path="/hook/ana")
    assert not team.mails(number)


def test_an_unclear_reply_is_asked_back_and_taps_close_the_case(env: Env) -> None:
    team = Team(env, PIPED)
    for who, territory, label, outcome in (("ana", "UKI", "Close as recovered", "recovered"), ("ana", "UKI", "Close as lost", "lost"),
                                           ("ben", "EMEA-1", "Close as partly recovered", "partly")):
        number = team.open_case(territory)
        team.pipe(reply_to(team.mail(number, who=who), "Called her"))
        assert team.case(number)["state"] == "open" and team.notes(number) == ["Called her"]
        team.pipe(tap(team.mail(number, "Did you reach", who), "I spoke to them"))
        team.pipe(tap(team.mail(number, "call logged", who), label))
        assert team.case(number)["outcome"] == outcome


def test_one_reply_records_the_contact_and_closes_but_closing_alone_does_not_skip_the_contact(env: Env) -> None:
    team = Team(env, PIPED)
    alert = team.mail(team.open_case())
    team.pipe(reply_to(alert, "Close as recovered. I sent a voucher."))
    assert team.case(1)["state"] == "open" and "voucher" in team.notes(1)[0]
    team.mail(1, "must be contacted before")
    mail = reply_to(alert, "Spoke to her, she is happy, please close the case")
    for _ in range(2):
        team.pipe(mail)
        assert team.case(1)["outcome"] == "recovered" and len(team.notes(1)) == 2
    team.pipe(reply_to(alert, "undo"))
    assert team.case(1)["state"] == "contacted"
    team.pipe(reply_to(team.mail(team.open_case()), "close: duplicate"))
    assert team.case(2)["outcome"] == "duplicate"


def test_text_is_found_in_the_subject_below_a_banner_and_before_a_large_attachment(env: Env) -> None:
    team = Team(env, PIPED)
    banner = "CAUTION: This email originated from outside of the organization. Do not\nclick unless you know the sender.\n"
    for subject, body in (("spoke to her", ""), ("RE: {} - spoke to her", "Sent from my iPhone"), ("Spoke to her Re: {}", "Ana"),
                          ("[EXTERNAL] Re: {}", banner + "_" * 32 + "\n\nspoke to her")):
        number = team.open_case()
        alert = team.mail(number)
        mail = reply_to(alert, body, Subject=subject.format(alert["Subject"]))
        mail.add_attachment(bytes(2_000_000), maintype="image", subtype="jpeg", filename="pump.jpg")
        team.pipe(mail)
        assert team.case(number)["state"] == "contacted", subject


def test_a_reply_counts_although_the_phone_drops_its_line_breaks(env: Env) -> None:
    team = Team(env, PIPED)
    for signature in ("Sent from my Galaxy", "Inviato dal mio Galaxy"):
        number = team.open_case()
        alert = team.mail(number)
        for words, state in (("I could not reach them", "open"), ("I spoke to them", "contacted")):
            mail = reply_to(alert, words + signature)
            mail.add_alternative(f"<div>{words}</div><div><br></div><div>{signature}</div>", subtype="html")
            team.pipe(mail)
            assert (team.case(number)["state"], team.case(number)["attempts"]) == (state, 1)


def test_a_signed_reply_is_read_and_an_unreadable_one_is_answered_truthfully(env: Env) -> None:
    team = Team(env, PIPED)
    certificate, key = certificate_make(env.folder / "smime")

    def cms(*options: object) -> bytes:
        entity = b"Content-Type: text/plain\n\nI spoke to them\n"
        return subprocess.run(["openssl", "cms", "-outform", "DER", *options], input=entity, capture_output=True, check=True).stdout

    def reply_with(content: bytes, subtype: str, name: str, subject: str = "Re: {}") -> int:
        number = team.open_case()
        alert = team.mail(number)
        mail = reply_to(alert, "", Subject=subject.format(alert["Subject"]))
        mail.set_content(content, maintype="application", subtype=subtype, filename=name)
        team.pipe(mail)
        return number

    for form in ((), ("-stream",)):
        signed = cms("-sign", "-nodetach", "-signer", certificate, "-inkey", key, *form)
        assert team.case(reply_with(signed, "pkcs7-mime", "smime.p7m"))["state"] == "contacted"

    tnef = (b"\x78\x9f\x3e\x22\x01\x00", "ms-tnef", "winmail.dat")
    for part in ((cms("-encrypt", "-aes256", certificate), "pkcs7-mime", "smime.p7m"), tnef, (*tnef, "About Maria")):
        number = reply_with(*part)
        team.mail(number, "could not be read because of its format")
        assert team.case(number)["state"] == "open" and not team.notes(number)
    assert team.case(reply_with(*tnef, "I spoke to them"))["state"] == "contacted"


def test_a_reply_that_cannot_be_recorded_is_answered_or_logged(env: Env) -> None:
    team = Team(env, PIPED)
    alert = team.mail(team.open_case())
    team.pipe(reply_to(alert, "> Call Maria"))
    team.mail(1, "your reply was empty")
    team.pipe(reply_to(alert, "I spoke to them", To=ADDRESS))
    team.mail(1, "was not recorded")
    team.pipe(reply_to(alert, "I spoke to them", To=ADDRESS, From="tom@example.org"))
    assert "not in people.csv: it has no valid reply address" in team.daemon.log.read_text(encoding="utf-8")
    assert team.case(1)["state"] == "open" and not team.notes(1)


def test_sample_calendars_have_the_expected_result(env: Env) -> None:
    samples = [sample for sample in SAMPLES if "story" in sample]
    assert len(samples) == 7
    steps = ({"after": "0 minutes", "tell": ["owner"], "message": "alert"},
             {"after": "4 working hours", "tell": ["owner"], "message": "reminder"},
             {"after": "window", "tell": ["manager"], "message": "window-missed", "repeat": "1 day"})
    for sample in samples:
        people = [row | {"time_zone": "Europe/Berlin", "hours": "Mo-Fr 09:00-17:00"} for row in PEOPLE]
        people[0]["name"] = sample.get("name", "Ana Lima")
        stories = {f"stories.d/{i}.scn": f"at {at} Europe/Berlin\nanything may happen\n"
                                         f"answer r-1 customer=c-1 territory=UKI nps=2\n{expectation}\n"
                   for i, (at, expectation) in enumerate(sample["story"])}
        env.config("127.0.0.1:1", "unused", changes=stories | {
            "closedloopd.conf": {sample["as"]: ["sample.ics"]}, "sample.ics": (INPUTS / sample["file"]).read_text(encoding="utf-8"),
            "people.csv": people, "policies.d/one-day.conf": {"policy.ladder": steps, "policy.window": "5 days"}})
        done = subprocess.run([CTL, "test", "-c", env.folder / "etc"], capture_output=True, text=True, check=False)
        assert done.returncode == 0 and f"{len(stories)} passed" in done.stdout, (sample["file"], done.stdout, done.stderr)


def test_a_bad_event_in_a_feed_is_logged_and_the_others_count(env: Env) -> None:
    events = [f"BEGIN:VEVENT\nSUMMARY:{name}\nDTSTART;VALUE=DATE:{day}\nDURATION:P5D\nEND:VEVENT\n"
              for name, day in (("Ben Okoye: surgery", "20260230"), ("LIMA\\, ANA", f"{today():%Y%m%d}"))]

    class Feed(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + f"BEGIN:VCALENDAR\n{''.join(events)}END:VCALENDAR\n".encode("utf-16"))

    server = env.cleanup.enter_context(HTTPServer(("127.0.0.1", 0), Feed))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    env.cleanup.callback(server.shutdown)
    daemon = Team(env, {"absences": [f"http://127.0.0.1:{server.server_port}/leave.ics"]}).daemon
    eventually(lambda: "skipped event 1: its date does not exist" in daemon.log.read_text(encoding="utf-8"), "the warning is logged")
    assert [row["person"] for row in daemon.ctl("away")] == ["ana"]
    assert "surgery" not in daemon.log.read_text(encoding="utf-8")
