"""The digest as a mail, as a page and at the terminal; and what its reader says of it."""

from __future__ import annotations

import html
import re
import struct
import subprocess
from contextlib import closing
from datetime import datetime, timedelta, timezone
from urllib.error import HTTPError
from urllib.request import urlopen

from harness.chats import browsed, page
from harness.forms import Page
from harness.core import CTL, PEOPLE, ROOT, Env, answers, eventually, today
from web.test_page import Phone

COMMENT = "<img src=x> Nobody called back after the installer left, and nobody has answered my letters. Maria Silva"
KEPT = 'figure=kept"><bdi>400</bdi>'
SCREEN_AND_A_HALF = 780 * 3 // 2


def fetched(url: str) -> str:
    try:
        with urlopen(url) as answer:
            return answer.read().decode()
    except HTTPError as error:
        return str(error.code)


def test_mail_page_and_report_agree_and_only_a_button_rates(env: Env) -> None:
    kafka, receivers = env.kafka(), env.receivers(http=0, smtp=0)
    topic, web = env.topic(kafka), page(env)
    web["url"] = f"http://{web['listen']}"
    smtp = {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{receivers.ports['smtp']}", "from": "loop@example.com",
            "tls": "none"}
    conf = {"web": web, "digest": {"readers": ({"to": "ines", "role": "finance"}, {"to": ["joe", "ben"], "role": "manager"})}}
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "closedloopd.conf": conf, "channels.d/mail.conf": {"channels": (smtp,)},
        "people.csv": [row | {"channels": f"hook-{row['id']} mail"} for row in PEOPLE]})).start()
    made = answers(6)
    for i, answer in enumerate(made):
        answer["answers"] = {"nps": 2, "reason": COMMENT}
        answer["account"]["territory"] = "UKI"
        answer["customer"] |= {"id": f"c-{i}", "name": "Maria Silva"}
    kafka.produce(topic, made)
    eventually(lambda: len(daemon.ctl("cases")) == 6, "six cases")
    for number in range(1, 7):
        daemon.ctl("contact", number, "--by", "ana")
        daemon.ctl("close", number, "--by", "ana", "--outcome", "recovered" if number > 2 else "lost", "--cause", "billing",
                   "--amount", 100, "--note", COMMENT, *["--may-quote"] * (number > 2))
    until = today() + timedelta(days=2)
    shown = daemon.ctl("digest", "ines", "--until", until)
    report = daemon.ctl("report", "--from", shown["from"], "--until", until)
    assert shown["definitions"] == report["definitions"]
    assert [number["text"] for number in shown["numbers"]] == ["400", "0", "200"]

    for who in ("joe", "ben", "ines"):
        daemon.ctl("digest", "send", who, "--until", until)

    def mails() -> dict:
        return {record["to"][0].partition("@")[0]: mail for record, mail in receivers.mails() if mail["Subject"] == shown["title"]}

    eventually(lambda: len(mails()) == 3, "each has their mail")
    text, markup = (mails()["ines"].get_body((kind,)).get_content() for kind in ("plain", "html"))
    assert "revenue kept: 400" in text and text.count(COMMENT) == 2, "one customer and our note, but not who has not agreed"
    assert "<bdi>400</bdi>" in markup and not re.search("<img|<svg|url\\(", markup), markup
    assert "Maria" not in mails()["ben"].get_body(("plain",)).get_content(), "he manages nobody"

    tapped = re.findall(r'href="([^"]+)\?not-useful"', markup)[0]
    assert "Please confirm your rating" in fetched(tapped + "?not-useful")
    phone = Phone(tapped)
    seen = phone.ask().text
    assert "Your rating" not in seen and "<dd>400</dd>" in seen and html.escape(COMMENT) in seen, seen
    assert seen.count("my letters.") == 3 and seen.count("my letters. Maria") == 2, "without consent it is masked"
    story, figures = map(html.unescape, re.findall(r'href="(http[^"]+/(?:story|report)/[^"]+)"', seen))
    for name, count in ("Revenue kept", 4), ("Revenue lost", 2), ("View cases", 6), ("Read comments", 6):
        assert Page(tapped).follow(name).total == count
    assert story in text and "Ana Lima contacted the customer." in fetched(story) and KEPT in fetched(figures)
    by_month = html.unescape(re.findall(r'href="([^"]+by=month)[#"]', fetched(figures))[0])
    assert by_month.startswith("?period=digest") and shown["from"] in fetched(figures.partition("?")[0] + by_month), "the same days, by month"
    assert KEPT in fetched(figures.partition("?")[0] + by_month)
    assert KEPT in fetched(figures + "&until=2020-01-01&from=2020-01-01"), "the days of a digest are fixed"
    bens = re.findall(r"/digest/([-\w]+)", mails()["ben"].get_body(("plain",)).get_content())[0]
    assert fetched(re.sub(r"(?<=/story/)[-\w]+", bens, story)) == fetched(story.partition("?")[0] + "?1") == "404"
    assert phone.send(rating="so-so").status == 400
    assert "Your rating: Not useful" in phone.send(rating="not-useful").text

    file, picture = daemon.log.with_name("digest.html"), daemon.log.with_name("digest.png")
    file.write_text(markup, encoding="utf-8")
    found = browsed({"pages": [tapped], "printed": [tapped],
                     "pictures": [{"url": file.as_uri(), "width": 360, "path": str(picture), "fullPage": True}]})
    width, height = struct.unpack(">II", picture.read_bytes()[16:24])
    assert not found["faults"] and found["sheets"] == [1] and width == 360 and height <= SCREEN_AND_A_HALF, (found, width, height)

    missed = answers(7, at=datetime.now(timezone.utc) - timedelta(days=2))[-1]
    kafka.produce(topic, [missed | {"answers": {"nps": 2, "reason": "Far away"}, "account": {}}])
    eventually(lambda: "Far away" in fetched(story), "a case that was missed stands beside the story")
    joes = fetched(re.findall(r"http\S+/story/\S+", mails()["joe"].get_body(("plain",)).get_content())[0])
    assert "Ana Lima contacted the customer." in joes and "Far away" not in joes, "it is of nobody under him"

    for i in range(6):
        daemon.ctl("forget", "--customer", f"c-{i}")
    seen = phone.ask().text
    assert "<dd>400</dd>" in seen and "Maria" not in seen and "installer" not in seen, seen
    assert fetched(story) == "404"


def test_only_the_readers_own_receipt_says_that_a_digest_was_opened(env: Env) -> None:
    kafka, receivers = env.kafka(), env.receivers(http=0, smtp=0)
    smtp = {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{receivers.ports['smtp']}", "from": "loop@example.com",
            "tls": "none"}
    daemon = env.daemon(env.config(kafka, env.topic(kafka), receivers, {
        "closedloopd.conf": {"inbox": {"address": "loop@example.com"}, "digest": {"receipts": True, "readers": ({"to": ["ines", "joe"]},)}},
        "channels.d/mail.conf": {"channels": (smtp,)}, "people.csv": [row | {"channels": "mail"} for row in PEOPLE]})).start()
    daemon.ctl("digest", "send", "ines")
    envelope, mail = eventually(lambda: next(receivers.mails(), None), "she has her digest")
    address = mail["Disposition-Notification-To"].strip("<>")
    assert address == envelope["from"], "or mail programs do not answer by themselves: RFC 8098, 2.1"
    assert not mail["Reply-To"] and not {"All", "RN"} & set(mail["X-Auto-Response-Suppress"].split(", "))
    receipt = (ROOT / "tests" / "data" / "replies" / "45-outlook-read-receipt-en.eml").read_text(encoding="utf-8")

    def rating_after(sender: str, to: str, disposition: str) -> str:
        text = receipt.replace("eva.smith@", f"{sender}@").replace("closedloop@example.com", to).replace("displayed", disposition)
        subprocess.run([CTL, "-s", daemon.socket, "mail"], input=text, text=True, capture_output=True, check=True)
        daemon.stop()
        with closing(daemon.store_copy(env.folder / "copy.db")) as store:
            rating = store.execute("SELECT rating FROM v_digest").fetchone()[0]
        daemon.start()
        return rating

    assert rating_after("joe", address, "displayed") == rating_after("ines", "loop@example.com", "displayed") == "none"
    assert rating_after("ines", address, "deleted") == "none"
    assert rating_after("ines", address, "displayed") == "opened"
