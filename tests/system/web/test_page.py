"""The page where a rep answers: what the link in a message leads to, and what sending its form does."""

from __future__ import annotations

import base64
import hashlib
import hmac
import http.client
import json
import re
import ssl
import struct
import subprocess
import time
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Optional
from urllib.parse import urlencode, urlsplit
from uuid import UUID

from harness.chats import LINK_KEY, browsed, page
from harness.core import PEOPLE, CtlError, Daemon, Env, answers, eventually, today
from mocks.receivers import Receivers


@dataclass
class Answer:
    status: int
    text: str
    headers: dict[str, str]


@dataclass
class Phone:
    """A browser as simple as can be: it gets, it sends a form, it follows a 303."""
    url: str
    asked: int = 0
    seen: list[str] = field(default_factory=list)

    def ask(self, method: str = "GET", form: Optional[dict] = None, **headers: str) -> Answer:
        place = urlsplit(self.url)
        connection = http.client.HTTPConnection(place.hostname or "", place.port, timeout=20)
        if form is not None:
            headers["Content-Type"] = "application/x-www-form-urlencoded"
        connection.request(method, f"{place.path}?{place.query}".rstrip("?"), urlencode(form) if form is not None else None, headers)
        answer = connection.getresponse()
        text = answer.read().decode()
        connection.close()
        return Answer(answer.status, text, {name.lower(): value for name, value in answer.getheaders()})

    def send(self, **form: str) -> Answer:
        """The form of the page as it is now, with these fields filled in; then what the browser shows."""
        hidden = dict(re.findall(r'<input type="hidden" name="(\w+)" value="([^"]*)"', self.ask().text))
        answer = self.ask("POST", hidden | form)
        return self.ask() if answer.status == 303 else answer


def opened(env: Env, comment: str = "Nobody called back after the installer left.", who: str = "ana", conf: Optional[dict] = None,
           policy: Optional[dict] = None, **people: Any) -> tuple[Daemon, Receivers, Phone]:
    """An unhappy customer of Ana's, and the page that her alert leads to."""
    kafka, receivers = env.kafka(), env.receivers(http=0, smtp=0)
    topic = env.topic(kafka)
    web = page(env) | people.get("web", {})
    web["url"] = f"http://{web['listen']}"
    staff = [row | people.get(row["id"], {}) for row in PEOPLE]
    mail = {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{receivers.ports['smtp']}", "from": "loop@example.com",
            "tls": "none"}
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "closedloopd.conf": {"web": web} | (conf or {}), "people.csv": staff, "channels.d/mail.conf": {"channels": (mail,)},
        "policies.d/one-day.conf": policy or {},
        "sources.d/survey.conf": {"source.fields.phone": "customer.phone", "source.fields.account": "account.name",
                                  "source.fields.touchpoint": "touchpoint"}})).start()
    answer = answers(1)[0] | {"response_id": "r-1"}
    answer["answers"] = {"nps": 2, "reason": comment}
    answer["account"]["territory"] = "UKI"
    answer["account"]["name"] = "Hotel Sol"
    answer["touchpoint"] = "installation"
    answer["customer"] |= {"name": "Maria Silva", "phone": "+44 20 5550 0199"}
    kafka.produce(topic, [answer])
    return daemon, receivers, Phone(link_to(receivers, who))


def links_to(receivers: Receivers, who: str) -> list[str]:
    said = [json.loads(record["body"])["data"] for record in receivers.records("http")]
    mails = "".join(mail.get_body(("html",)).get_content() for _, mail in receivers.mails() if f"{who}@" in mail["To"])
    return [s["case"]["url"] for s in said if s["recipient"]["id"] == who and "url" in s["case"]] + re.findall(r'href="(http[^"]+)"', mails)


def link_to(receivers: Receivers, who: str) -> str:
    return eventually(lambda: links_to(receivers, who), f"a message with a link reaches {who}")[0]


def test_a_contact_is_told_from_the_phone_and_taken_back(env: Env) -> None:
    daemon, _, ana = opened(env)
    first = ana.ask()
    assert first.status == 200 and "Maria Silva" in first.text and "Nobody called back" in first.text
    assert 'class="option open"' not in first.text
    after = ana.send(result="spoke", **{"spoke-note": "She gets a new card", "promise": "a new card", "due": (today() + timedelta(3)).isoformat()})
    case = daemon.ctl("case", 1)
    assert case["case"]["state"] == "contacted", after
    assert [f["what"] for f in case["case"]["follow_ups"] if f["kind"] == "commitment"] == ["a new card"]
    assert "<h1>Maria Silva</h1>" in after.text and ">Undo</button>" in after.text
    assert "What was the outcome?" in after.text
    after = ana.send(result="partly", cause="billing", promise="a new card")
    assert after.status == 422 and "<option selected>billing</option>" in after.text
    after = ana.send(result="undo")
    assert daemon.ctl("case", 1)["case"]["state"] == "open" and "What happened?" in after.text


def test_what_the_call_was_worth_and_who_helped_is_told_with_its_end(env: Env) -> None:
    daemon, _, phone = opened(env, conf={"reports.second_score": "60 days", "pilot.hourly_rate": 60})
    assert "how many minutes" in phone.ask().text
    assert "More details" in phone.send(result="spoke", minutes="20").text
    assert [event["detail"]["minutes"] for event in daemon.ctl("case", 1)["events"] if event["kind"] == "contact"] == [20]
    end = {"result": "recovered", "reference": "SO-4711", "credit": "Ben", "may-quote": "yes"}
    wrong = phone.send(**end, amount="a lot")
    assert wrong.status == 422 and "as a number" in wrong.text and 'value="SO-4711"' in wrong.text
    assert phone.send(**end, amount="1.250,50 ").status == 200
    closed = next(event["detail"] for event in daemon.ctl("case", 1)["events"] if event["kind"] == "close")
    assert closed == closed | {"amount": 1250.5, "reference": "SO-4711", "credit": "Ben", "may_quote": True}, closed
    assert daemon.stop() == 0


def test_a_later_response_without_contact_details_keeps_the_earlier_ones(env: Env) -> None:
    daemon, receivers, ana = opened(env)
    topic = daemon.ctl("why", 1)["responses"][0]["topic"]

    def page_after(comment: str, **customer: str) -> str:
        response = answers(1)[0] | {"response_id": comment, "answers": {"nps": 1, "reason": comment}}
        response["customer"] = {"id": response["customer"]["id"], **customer}
        env.kafka().produce(topic, [response])
        eventually(lambda: comment in ana.ask().text, "the response joins the case")
        return ana.ask().text

    daemon.ctl("close", 1, "--by", "ana", "--outcome", "already-handled")
    for comment in ("Still waiting", "And again"):
        text = page_after(comment)
        assert "Maria Silva" in text and "5550 0199" in text
    alerts = eventually(lambda: [r["body"] for r in receivers.records("http") if "Still waiting" in r["body"]], "Ana is alerted again")
    assert "5550 0199" in alerts[0]
    assert "Maria Silva" in daemon.ctl("cases")[0].values()
    assert "5550 0199" not in page_after("New number", phone="+44 20 5550 0123")
    assert "5550 0123" in page_after("Call me", name="MARIA SILVA")
    assert "5550 01" not in page_after("I am her colleague", name="Tom Reed")
    text = page_after("Anyone there")
    assert "Tom Reed" in text and "5550 01" not in text


def test_an_earlier_case_of_the_customer_stands_there_with_its_own_ending(env: Env) -> None:
    daemon, receivers, ana = opened(env, policy={"policy.reopens": "0 days"})
    ana.send(result="spoke")
    daemon.ctl("close", 1, "--by", "ana", "--outcome", "lost")
    again = answers(1)[0] | {"response_id": "r-2"}
    again["answers"] = {"nps": 1}
    again["account"]["territory"] = "UKI"
    env.kafka().produce(daemon.ctl("why", 1)["responses"][0]["topic"], [again])
    second = eventually(lambda: [link for link in links_to(receivers, "ana") if link != ana.url], "Ana hears of the second case")
    assert "Ana Lima: lost" in Phone(second[-1]).ask().text


def test_looking_and_sending_without_a_choice_change_nothing(env: Env) -> None:
    daemon, _, ana = opened(env)
    eventually(lambda: [d["state"] for d in daemon.ctl("case", 1)["deliveries"]] == ["accepted"], "the alert's fate is stored")
    before = daemon.ctl("case", 1)
    for method in ("GET", "HEAD"):
        assert ana.ask(method).status == 200
    answer = ana.send()
    assert answer.status == 422 and "Choose what happened" in answer.text and "<title>Error: " in answer.text
    answer = ana.send(result="spoke", promise="a new card", **{"spoke-note": "typed <b>once</b>"})
    assert answer.status == 422 and "typed &lt;b&gt;once&lt;/b&gt;" in answer.text and 'value="a new card"' in answer.text
    assert ana.ask("PUT").status == 405
    assert daemon.ctl("case", 1) == before


def test_a_double_tap_is_one_act_and_two_people_both_see_the_truth(env: Env) -> None:
    daemon, receivers, ana = opened(env)
    form = dict(re.findall(r'<input type="hidden" name="(\w+)" value="([^"]*)"', ana.ask().text)) | {"result": "voicemail"}
    assert [ana.ask("POST", form).status for _ in range(3)] == [303] * 3
    assert daemon.ctl("case", 1)["case"]["attempts"] == 1
    daemon.ctl("escalate", 1, "--by", "ana", "--note", "she wants a manager")
    joe = Phone(link_to(receivers, "joe"))
    assert "Assigned to Ana Lima." in joe.ask().text
    ana.send(result="spoke")
    assert "Maria Silva was contacted" in joe.ask().text


def test_who_reached_a_groups_customer_can_say_so_though_another_has_claimed_the_case(env: Env) -> None:
    daemon, receivers, _ = opened(env, who="joe", conf={"routes": ({"owner": "desk"},)})
    joe, ben = Phone(link_to(receivers, "joe")), Phone(link_to(receivers, "ben"))
    assert "I'll take this case" in ben.ask().text
    joe.send(result="mine")
    assert "Assigned to Joe Marsh." in ben.ask().text
    ben.send(result="spoke")
    assert daemon.ctl("case", 1)["case"]["state"] == "contacted"


def test_a_link_ends_with_the_hand_over_and_tells_a_stranger_nothing(env: Env) -> None:
    daemon, receivers, ana = opened(env)
    after = ana.send(result="not-mine", to="ben")
    assert "This case is now assigned to Ben Okoye" in after.text and "Maria" not in after.text
    ben = Phone(link_to(receivers, "ben"))
    assert "Maria Silva" in ben.ask().text
    base, _, token = ana.url.rpartition("/")
    other = Phone(f"{base}/{token[:-1]}{'A' if token[-1] != 'A' else 'B'}").ask()
    short = Phone(f"{base}/x").ask()
    assert other.status == short.status == 404 and other.text == short.text
    for name, value in (("referrer-policy", "no-referrer"), ("cache-control", "no-store"), ("x-robots-tag", "noindex, nofollow")):
        assert other.headers[name] == value
    after = ana.send(result="undo")
    assert "What happened?" in after.text and daemon.ctl("case", 1)["case"]["owner"] == "ana"


def test_who_had_the_case_before_neither_acts_on_it_nor_sees_more_of_it(env: Env) -> None:
    daemon, receivers, ana = opened(env, ben={"delegate": "joe"})
    form = dict(re.findall(r'<input type="hidden" name="(\w+)" value="([^"]*)"', ana.ask().text))
    daemon.ctl("assign", 1, "--by", "joe", "--to", "ben")
    assert ana.ask("POST", form | {"result": "spoke"}).status == 303
    assert [event["kind"] for event in daemon.ctl("case", 1)["events"] if event["by"] == "ana"] == ["note"]
    for said in ({"result": "not-mine", "to": "ines"}, {"result": "help", "help-note": "why"}):
        assert "This case is now assigned to Ben Okoye" in ana.ask("POST", form | said).text
    case = daemon.ctl("case", 1)["case"]
    assert (case["state"], case["owner"]) == ("open", "ben")
    links = eventually(lambda: [link for link in links_to(receivers, "ana") if link != ana.url], "Ana hears that Ben has it")
    assert "Maria" not in Phone(links[0]).ask().text
    daemon.ctl("assign", 1, "--by", "ben", "--to", "desk")
    base = ana.url.rpartition("/c/")[0]
    assert "Maria Silva" in Phone(f"{base}/me/{token('ben')}").ask().text
    for i in range(51):
        daemon.ctl("note", 1, "--by", "ben", "--note", f"note {i}")
    assert "Maria" not in ana.ask().text


def test_a_long_note_in_any_script_neither_undoes_half_of_it_nor_stops_it(env: Env) -> None:
    daemon, _, ana = opened(env)
    ana.send(result="spoke", promise="a new card", due=(today() + timedelta(3)).isoformat(), **{"spoke-note": "話" * 2000})
    assert daemon.ctl("case", 1)["case"]["state"] == "contacted"


def test_an_assignee_reads_the_case_only_while_the_task_is_open(env: Env) -> None:
    daemon, receivers, _ = opened(env, ana={"delegate": "joe"})
    daemon.ctl("refer", 1, "--by", "ana", "--to", "ben", "--what", "a new card", "--due", "23:59")
    ben = Phone(link_to(receivers, "ben"))
    daemon.ctl("attempt", 1, "--by", "ana", "--note", "her husband says she is furious")
    assert "Nobody called back" in ben.ask().text and "furious" in ben.ask().text
    daemon.ctl("kept", 1, "--by", "ben")
    after = ben.ask().text
    assert "Maria Silva" not in after and "Nobody called back" not in after and "furious" not in after



def token(person: str, case: int = 0, until: float = 0, sequence: int = 0, key: str = LINK_KEY, purpose: str = "link",
          identity: bytes = b"") -> str:
    """As daemon/notify/deliver/link.c makes them, written apart from it."""
    def number(n: int) -> bytes:
        return bytes([n]) if n < 128 else bytes([128 | n & 127]) + number(n >> 7)
    version = b"\2" if identity else b"\1"
    said = version + number(int((until or time.time() + 86400) // 60)) + number(case) + number(sequence) + identity + person.encode()
    mac = hmac.new(key.encode(), f"closedloop {purpose}\0".encode() + said, hashlib.sha256).digest()[:16]
    return base64.urlsafe_b64encode(said + mac).rstrip(b"=").decode()


def case_token(site, person: str, number: int, *more, **options) -> str:
    """site: a daemon, or whatever else has its ctl()."""
    return token(person, number, *more, identity=UUID(site.ctl("case", number)["case"]["id"]).bytes, **options)


def list_token(site, person: str, delivery: int) -> str:
    [due_at] = (datetime.fromisoformat(row["due_at"]) for row in site.ctl("deliveries") if row["delivery"] == delivery)
    hashed = hashlib.sha256(b"".join(struct.pack("=I", len(part)) + part for part in (b"link", person.encode()))).digest()
    identity = bytearray(round(due_at.timestamp() * 1000).to_bytes(6, "big") + hashed[:10])
    identity[6], identity[8] = 0x80 | identity[6] & 0x0f, 0x80 | identity[8] & 0x3f
    return token(person, sequence=delivery, identity=bytes(identity))


def test_who_has_an_old_link_or_none_is_sent_a_new_one(env: Env) -> None:
    daemon, receivers, ana = opened(env)
    base = ana.url.rpartition("/c/")[0]

    def links() -> list[str]:
        said = [json.loads(record["body"]) for record in receivers.records("http")]
        return [s["data"]["url"] for s in said if s["type"] == "link"]
    old = Phone(f"{base}/c/{case_token(daemon, 'ana', 1, time.time() - 3600)}")
    first = old.ask()
    assert first.status == 410 and "This link has expired" in first.text and "Maria" not in first.text
    assert old.ask("POST", {}).status == 410 and links() == []
    assert "sent you a link in the last few minutes" in Phone(old.url + old.ask("POST", {"result": "new-link"}).headers["location"]).ask().text
    url, = eventually(links, "the link arrives")
    assert "Maria Silva" in Phone(url).ask().text
    start = Phone(f"{base}/")
    assert start.ask("POST", {"email": "ana@example.com"}).headers["location"] == start.ask("POST", {"email": "x@example.com"}).headers["location"]
    assert "If this address is registered, we" in Phone(f"{base}/?sent").ask().text
    mistyped = start.ask("POST", {"email": "ana.example.com"})
    assert mistyped.status == 422 and 'value="ana.example.com"' in mistyped.text
    assert start.ask("POST", {"email": "Ben@Example.com"}).status == 303
    eventually(lambda: len(links()) == 3, "Ana and Ben each have a link to their work")


def test_the_board_has_the_figures_of_status_and_is_for_those_above(env: Env) -> None:
    daemon, _, ana = opened(env, ana={"language": "de"})
    base = ana.url.rpartition("/c/")[0]
    assert "Was ist passiert?" in ana.ask().text
    assert Phone(f"{base}/board/{token('ana')}").ask().status == 404
    waiting = eventually(lambda: daemon.ctl("status")["cases"]["open"], "status knows the case")
    for who in ("joe", "ines"):
        board = Phone(f"{base}/board/{token(who)}").ask()
        assert f'state=waiting">{waiting}</a></dd>' in board.text and "Maria Silva" in board.text
        assert board.headers["content-security-policy"].startswith("default-src 'none'")


def test_who_comes_through_the_companys_login_has_their_cases_at_once(env: Env) -> None:
    _, _, ana = opened(env, web={"user_header": "X-Auth-Request-Email", "require_login": False})
    start = Phone(f"{ana.url.rpartition('/c/')[0]}/")
    answer = start.ask(**{"X-Auth-Request-Email": "ANA@example.com"})
    assert answer.status == 303
    assert "Maria Silva" in Phone(start.url + answer.headers["location"]).ask().text
    assert start.ask(**{"X-Auth-Request-Email": "nobody@example.com"}).status == 200


def test_a_browser_without_scripts_a_keyboard_and_a_checker_of_accessibility_get_along_with_it(env: Env) -> None:
    daemon, receivers, ana = opened(env, ana={"channels": "mail"}, ben={"language": "ar"})
    base = ana.url.rpartition("/c/")[0]
    daemon.ctl("refer", 1, "--by", "ana", "--to", "ben", "--what", "a new card", "--due", "23:59")
    arabic = link_to(receivers, "ben")
    pages = [ana.url, arabic, f"{base}/me/{token('ana')}", f"{base}/board/{token('joe')}", f"{base}/",
             f"{base}/c/{case_token(daemon, 'ana', 1, time.time() - 3600)}"]
    said = browsed({"case": ana.url, "pages": pages})
    assert said["faults"] == {}, json.dumps(said["faults"], indent=1)
    story = said["story"]
    assert story["askedAt"] < 600 and story["said"] == [], story
    assert "Maria Silva" in story["first"] and "You contacted the customer." in story["after"] and "What happened?" in story["undone"]
    assert 'dir="rtl"' in Phone(arabic).ask().text
    notes = [event["detail"].get("note") for event in daemon.ctl("case", 1)["events"] if event["kind"] == "contact"]
    assert notes == ["She is glad that we called"]
    assert daemon.ctl("case", 1)["case"]["owner"] == "ben"
    assert all(len(Phone(page).ask().text) < 30000 for page in pages)


def test_the_page_speaks_https_by_itself_and_shows_a_renewed_certificate_after_a_reload(env: Env) -> None:
    files = {name: env.folder / f"{name}.pem" for name in ("certificate", "private_key")}

    def renewed() -> ssl.SSLContext:
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", files["private_key"], "-out", files["certificate"],
                        "-subj", "/CN=127.0.0.1", "-addext", "subjectAltName=IP:127.0.0.1"], check=True, capture_output=True)
        return ssl.create_default_context(cafile=str(files["certificate"]))

    def asked(trust: ssl.SSLContext, form: Optional[dict] = None) -> Answer:
        place = urlsplit(ana.url)
        connection = http.client.HTTPSConnection(place.hostname or "", place.port, timeout=20, context=trust)
        connection.request("POST" if form else "GET", place.path, urlencode(form or {}), {"Content-Type": "application/x-www-form-urlencoded"} if form else {})
        assert connection.sock.version() in ("TLSv1.2", "TLSv1.3")
        answer = connection.getresponse()
        return Answer(answer.status, answer.read().decode(), {})
    first = renewed()
    daemon, _, ana = opened(env, web={name: str(path) for name, path in files.items()})
    assert "Maria Silva" in asked(first).text
    assert asked(first, {"result": "voicemail", "sequence": "1"}).status == 303
    second = renewed()
    assert asked(first).status == 200
    daemon.ctl("reload")
    assert asked(second).status == 200
    try:
        asked(first)
        raise AssertionError("the old certificate is shown still")
    except ssl.SSLCertVerificationError:
        pass
    files["private_key"].write_text("no key", encoding="ascii")
    try:
        daemon.ctl("reload")
        raise AssertionError("a broken key was taken")
    except CtlError as error:
        assert "web.certificate" in str(error)
    assert asked(second).status == 200
    assert daemon.stop() == 0


def test_a_rep_records_the_same_actions_on_several_cases_in_a_row(env: Env) -> None:
    daemon, receivers, _ = opened(env)
    more = answers(3)[1:]
    for answer in more:
        answer["answers"] = {"nps": 1}
        answer["account"]["territory"] = "UKI"
    env.kafka().produce(daemon.ctl("why", 1)["responses"][0]["topic"], more)
    eventually(lambda: len(links_to(receivers, "ana")) == 3, "Ana has three alerts")
    for link in links_to(receivers, "ana"):
        assert [Phone(link).send(result=result).status for result in ("voicemail", "spoke", "recovered")] == [200] * 3
    assert [(case["attempts"], case["outcome"]) for case in daemon.ctl("cases")] == [(1, "recovered")] * 3
