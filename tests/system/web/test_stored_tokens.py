"""No staff member's token is stored, however it enters a case."""

from __future__ import annotations

import json
import re
from email.utils import parseaddr
from urllib.parse import quote

import pytest
from delivery.test_customer_messages import link, text
from harness.company import complaint, day
from harness.core import Env
from harness.forms import Page
from replies.test_cover import ANA, JOE, Office

WORDS = "Ana, please ring her today."


def assert_is_nowhere(office: Office, token: str) -> None:
    """The database, its log, and whatever was sent to others."""
    stored = b"".join(path.read_bytes() for path in office.env.folder.rglob("*") if path.is_file() and re.search(r"\.(db|sqlite)", path.name))
    assert b"Marta" in stored
    assert token[-16:].encode() not in stored
    assert token[-16:] not in json.dumps(office.ctl("case", 1))


def test_a_token_is_removed_in_every_form(env: Env) -> None:
    office = Office(env)
    url = link(office.alert)
    base, token = url.rsplit("/", 1)
    tag = parseaddr(office.alert["Reply-To"])[1].split("+")[1].split("@")[0]
    gateway, removed = "https://gateway.example/?url=", f"{base}/[…]"
    forms = {
        url: removed,
        f"({token})": "([…])",
        f"see{token}thanks": "see[…]thanks",
        f"100%{token}": "100%[…]",
        f"{gateway}{quote(url, safe='')}&data=05": f"{gateway}{quote(base + '/', safe='')}[…]&data=05",
        gateway + quote(quote(url, safe=""), safe=""): gateway + quote(quote(base + "/", safe=""), safe="") + "[…]",
        "".join(f"%{ord(c):02X}" for c in token): "[…]",
        "".join(f"%25{ord(c):02x}" for c in token): "[…]",
        "u=c_" + token.replace("-", "-2D").replace("_", "-5F") + "&d=1": "u=c_[…]&d=1",
        f"{base}/{token[:20]}\n> {token[20:]} ok": f"{removed} ok",
        f"{token[:30]} {token[30:]} ok": "[…] ok",
        url[:-2]: removed,
        f"{url} and {url}": f"{removed} and {removed}",
        parseaddr(office.alert["Reply-To"])[1].replace(tag, tag.upper()): parseaddr(office.alert["Reply-To"])[1].replace(tag, "[…]"),
    }
    harmless = "An order at https://shop.example/o/AQIDBAUGBwgJCgsMDQ4PEBESExQVFhcYGRobHB0eHyA for 100%, from marta+shop@example.org"
    for written, stored in (forms | {harmless: harmless}).items():
        office.ctl("note", 1, "--by", "joe", "--note", written)
        assert office.acts("joe")[-1] == ("note", stored), written
    assert_is_nowhere(office, token)


def test_a_token_is_removed_on_every_way_into_a_case(env: Env) -> None:
    office = Office(env)
    url = link(office.alert)
    Page(url).submit(result="note", note=url)
    office.reply(office.alert, f"See {url}")
    Page(office.customers_link, [("comment", url)])
    office.ctl("contact", 1, "--by", "ana", "--note", url)
    office.ctl("refer", 1, "--by", "ana", "--to", "cleo", "--what", url, "--due", "2 days")
    office.ctl("close", 1, "--by", "ana", "--outcome", "partly", "--reference", url)
    office.produce(complaint("Otto", "ben", "You sent me this") | {"answers": {"nps": 2, "reason": f"You sent me {url}"}})
    office.ctl("open", "--by", "joe", "--name", "Zoe", "--phone", "+44 20 5550 0199", "--comment", url)
    office.ctl("improvement", "add", "--title", url, "--owner", "eva", "--due", day(9), "--cause", "billing")
    assert url not in text(office.mail("ben@example.com", "You sent me"))
    assert_is_nowhere(office, url)


QUOTES = {
    "Dutch": "\n\nVan: Alerts <loop@example.com>\nVerzonden: dinsdag 5 januari 2027 09:14\nAan: Joe Marsh\nOnderwerp: {subject}\n\n{body}",
    "Italian, without an address": "\n\nDa: Alerts\nInviato: martedì 5 gennaio 2027 09:14\nA: Joe Marsh\nOggetto: {subject}\n\n{body}",
    "Swedish, directly below": "\nFrån: Alerts [mailto:loop@example.com]\nSkickat: den 5 januari 2027 09:14\nTill: Joe\nÄmne: Other\n\n{body}",
    "Chinese": "\n\n发件人：Alerts <loop@example.com>\n发送时间：2027年1月5日 9:14\n收件人：Joe\n主题：{subject}\n\n{body}",
    "on one line": "-------- Original message --------From: Alerts <loop@example.com> Date: 05/01/2027 09:14 Subject: {subject} {body}",
    "Italian Gmail": "\n\nIl giorno mar 5 gen 2027 alle ore 09:14 Alerts <loop@example.com> ha scritto:\n{body}",
}


@pytest.mark.parametrize("layout", QUOTES)
def test_a_note_has_only_its_authors_words(env: Env, layout: str) -> None:
    office = Office(env)
    office.ctl("escalate", 1, "--by", "ana", "--note", "What now?")
    mail = office.mail(JOE, "What now?")
    office.reply(mail, WORDS + QUOTES[layout].format(subject=mail["Subject"], body=text(mail)))
    assert office.acts("joe") == [("note", WORDS)]
    assert link(mail) not in text(office.mail(ANA, WORDS))


def test_labelled_lines_of_the_author_stay(env: Env) -> None:
    office = Office(env)
    words = "New contact\nEmail: otto@example.org\nFree from: 12 January 2027 14:00\nRole: buyer\nPrice ---- too high ---- she says"
    office.reply(office.alert, words)
    assert office.acts("ana") == [("note", words)]
