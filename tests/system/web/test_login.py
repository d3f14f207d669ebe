"""Single sign-on: addresses without a credential, which open with the rights of whoever is signed in."""

from __future__ import annotations

import re
import time
from urllib.parse import urljoin, urlsplit

from delivery.test_customer_messages import Shop, text
from harness.chats import LINK_KEY
from harness.company import Company, complaint, day
from harness.core import Env, eventually
from harness.forms import Browser, Page

from web.test_page import case_token, token

HEADER = "X-Auth-Request-Email"
TOKEN = re.compile(r"/A[\w-]{26,}")
NOTE = 'She said "no" <twice>,\r\nthen & only then: sí'


def company_with_login(env: Env) -> Company:
    company = Company(env)
    company.main["web"]["user_header"] = HEADER
    return company


def browser(company: Company, who: str = "") -> Browser:
    """Behind a proxy that asks for the login on the start page only."""
    return Browser(urlsplit(company.url).port, at_start={HEADER: f"{who}@example.com"} if who else {})


def signed_in(company: Company, who: str) -> Browser:
    client = browser(company, who)
    assert client.open(f"{company.url}/").url == f"{company.url}/me/"
    return client


def authors(company: Company, kind: str) -> list[str]:
    return [event["by"] for event in company.ctl("case", 1)["events"] if event["kind"] == kind]


def test_addresses_hold_no_credential_and_open_with_the_readers_rights(env: Env) -> None:
    company = company_with_login(env).start(complaint("Norma", "ana", "noisy", company="Acme"), complaint("Sully", "dan"), complaint("Quinn", "quiet"))
    url, joe = company.url, signed_in(company, "joe")
    seen, waiting = set(), [f"{url}/me/"]
    while waiting:
        page = joe.open(waiting.pop())
        assert page.status == 200 and not TOKEN.search(page.url + page.body), page.url
        for address in {urljoin(page.url, link.attributes["href"]) for link in page.links}:
            if address.startswith(url) and (path := urlsplit(address).path) not in seen:
                seen.add(path)
                waiting.append(address)
    assert {"/c/1", "/board/", "/report/", "/cases/", "/rep/", "/absence/", "/feedback/", "/new/", "/improvements/"} <= seen
    assert joe.open(f"{url}/cases/?state=nonsense").follow("Clear filters").url == f"{url}/cases/"

    for who, address, status in (("ana", "c/1", 200), ("dan", "c/1", 404), ("ben", "c/1", 404), ("joe", "c/2", 404), ("ana", "c/3", 404),
                                 ("joe", "c/9", 404), ("joe", "c/", 404), ("joe", "list/", 404), ("joe", "digest/1", 404),
                                 ("rita", "report/?by=unit", 200), ("ana", "report/?by=unit", 404), ("rita", "c/1", 404)):
        page = browser(company, who).open(f"{url}/{address}")
        assert (page.url, page.status) == (f"{url}/{address}", status), (who, page.text)
        assert ("noisy" in page.text) == (address == "c/1" and status == 200) and (status == 200 or "Ana Lima" not in page.text or who == "ana")
    assert "noisy" not in (summary := browser(company, "otto").open(f"{url}/c/1")).text and "Norma" in summary.text
    assert signed_in(company, "dan").open(f"{url}/c/1", [("result", "undo"), ("event", "1")]).status == 404

    company.ctl("refer", 1, "--by", "ana", "--to", "dan", "--what", "A new card", "--due", f"{day(2)} 12:00")
    assert "A new card" in browser(company, "dan").open(f"{url}/c/1").text
    ana = signed_in(company, "ana")
    handed = ana.open(f"{url}/c/1").submit(result="not-mine", to="ben")
    assert "Saved." in handed.text and "This case is now assigned to Ben Okoye" in handed.text and "Saved." not in ana.open(f"{url}/c/1").text
    assert "noisy" in handed.submit(result="undo").text
    assert ana.open(f"{url}/c/1", [("result", "note"), ("note", "x"), ("restored", "1")]).status == 410, "the number may be another case's"


def test_a_pasted_link_never_acts_as_its_holder_for_somebody_else(env: Env) -> None:
    company = company_with_login(env)
    company.main["web"]["require_login"] = False
    company.start(complaint("Norma", "ana", "noisy"))
    url, link = company.url, f"{company.url}/c/{case_token(company, 'joe', 1, sequence=1)}"
    ana = signed_in(company, "ana")
    assert ana.open(link).url == f"{url}/c/1" and ana.open(f"{url}/board/{token('joe')}").status == 404
    assert "Saved." in ana.open(link, [("result", "note"), ("note", "one"), ("sequence", "1")]).text
    assert signed_in(company, "dan").open(link).status == 404
    assert ana.open(f"{url}/c/{case_token(company, 'joe', 1, time.time() - 3600)}").url == f"{url}/c/1"

    everywhere = Browser(ana.port, headers={HEADER: "dan@example.com"}, cookies=dict(ana.cookies))
    assert everywhere.open(link).status == 404, "the proxy names another person than the cookie"
    everywhere.headers[HEADER] = "guest@example.com"
    assert "signed in as guest@example.com, but" in everywhere.open(link).text and "closedloop" not in everywhere.cookies

    for who, holder in (("ana", "Ana Lima"), ("joe", "Joe Marsh")):
        lapsed = Browser(ana.port, at_start=ana.at_start, cookies={"closedloop": token(who, until=time.time() - 3600, key=f"{LINK_KEY}\nlogin")})
        assert lapsed.request(f"{url}/c/1")[0] == 303 and f'class="me">{holder}' in lapsed.open(link).body, "an expired login"

    assert "Saved." in Page(link).submit(result="note", note="two").text, "without a login, the link is its holder's"
    assert authors(company, "note") == ["ana", "joe"]
    for forged in (Browser(ana.port, headers={HEADER: "joe@example.com"}), Browser(ana.port, cookies={"closedloop": token("joe")})):
        assert forged.request(f"{url}/c/1")[0] == 303
    for target in ("//example.org/", "https://example.org/", "/\\example.org", "me/%0d%0aX:%20y"):
        assert ana.open(f"{url}/?return={target}").url == f"{url}/me/"

    for headers in ({"Origin": "http://wiki.example.com"}, {"Origin": "null"}, {"Sec-Fetch-Site": "same-site"}, {"Sec-Fetch-Site": "cross-site"}):
        for cookies in (ana.cookies, {}):
            refused = Browser(ana.port, headers=headers, cookies=dict(cookies)).open(f"{url}/c/1", [("result", "note"), ("note", "planted")])
            assert refused.status == 403 and "planted" not in refused.body
    assert "signed out" in ana.open(f"{url}/sign-out").text and ana.request(f"{url}/c/1")[0] == 303

    del company.main["web"]["require_login"]
    company.configure()
    company.ctl("reload")
    eventually(lambda: Page(link).url == f"{url}/?return=c%2F1", "a link only names the page")
    assert browser(company).open(link, [("result", "note"), ("note", "three")]).status == 403
    assert browser(company, "ana").open(link).url == f"{url}/c/1" and not browser(company).open(link).forms
    assert "You need to allow cookies for this site to sign in" in Page(f"{url}/me/{token('ana')}?return=me%2F").text
    assert authors(company, "note") == ["ana", "joe"]


def test_what_a_notification_opened_is_open_to_its_recipient_after_the_login(env: Env) -> None:
    shop = Shop(env)
    shop.main["web"] |= {"user_header": HEADER}
    shop.main["digest"] = {"readers": ({"to": "ines", "role": "director"},)}
    shop.main["routes"] = ({"when": "exists territory", "owner": "territory", "inform": ["rita"]}, {"owner": "cara"})
    shop.files["policies.d/one-day.conf"] = {"policy.ladder": (
        {"after": "0 minutes", "tell": ["owner", "inform"], "message": "alert", "at": "any time"},
        {"after": "window", "tell": ["manager"], "message": "window-missed", "repeat": "1 day"})}
    shop.start(complaint("Norma", "ana", "noisy", hours_ago=3))
    shop.ctl("digest", "send", "ines", "--until", day(0))

    def opened(who: str, route: str) -> Page:
        return browser(shop, who).open(re.search(rf"http\S+/{route}/[-\w]+", text(shop.mail(f"{who}@example.com", f"/{route}/")))[0])

    informed = opened("rita", "c")
    assert informed.url == f"{shop.url}/c/1" and "Norma" in informed.text and "noisy" not in informed.text
    shop.ctl("assign", 1, "--by", "ana", "--to", "ben")
    assert "Norma" not in browser(shop, "ana").open(informed.url).text

    digest = opened("ines", "digest")
    assert digest.url == f"{shop.url}/digest/1" and not TOKEN.search(digest.body) and browser(shop, "joe").open(digest.url).status == 404
    assert "Thank you" in digest.submit(rating="useful").text and digest.follow("View by unit, department and cause").status == 200

    pam = signed_in(shop, "pam")
    del shop.people["pam"], shop.main["reports"]
    shop.configure()
    shop.ctl("reload")
    assert pam.request(f"{shop.url}/me/")[0] == 303, "a leaver's login ends"


def test_typed_text_survives_an_expired_link_or_login(env: Env) -> None:
    company = company_with_login(env).start(complaint("Norma", "ana"))
    expired = f"{company.url}/c/{case_token(company, 'ana', 1, time.time() - 3600, 1)}"
    for count, address in enumerate((f"{company.url}/c/1", expired), 1):
        ana = signed_in(company, "ana")
        form = next(form for form in ana.open(f"{company.url}/c/1").forms if form.offers("result", "note"))
        ana.cookies.clear()
        form.url = address
        lapsed = form.submit([("result", "note"), ("note", NOTE)])
        assert "Nothing has been saved yet" in lapsed.text and " ".join(NOTE.split()) in lapsed.text
        assert lapsed.follow("Sign in").url == f"{company.url}/c/1"
        assert "Saved." in lapsed.submit(result="note").text
        notes = [event["detail"]["note"] for event in company.ctl("case", 1)["events"] if event["kind"] == "note"]
        assert notes == [NOTE] * count

    del company.main["web"]["user_header"]
    company.configure()
    company.ctl("reload")
    eventually(lambda: ana.open(f"{company.url}/c/1").status == 404, "logins end with single sign-on")
    assert ana.open(f"{company.url}/sign-out").status == 404
    lapsed = Page(f"{company.url}/new/{token('ana', until=time.time() - 3600)}", [("name", "Olga"), ("comment", NOTE)])
    assert lapsed.status == 410 and all(words in lapsed.body for words in ("Copy your text", "Olga", "only then")) and "Sign in" not in lapsed.text
    assert "we've sent you a link" in lapsed.submit(result="new-link").text
