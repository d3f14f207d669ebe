"""web.url and customer_messages.url may have a path, whether or not the proxy removes it."""

from __future__ import annotations

import json
import re
from urllib.parse import urljoin

import pytest
from delivery.test_customer_messages import Shop, link
from harness.company import complaint
from harness.core import Env
from harness.forms import Browser, Page
from harness.outbound import doctor
from harness.patience import free_port
from intake import test_survey_webhooks as webhooks

from web.test_login import HEADER
from web.test_page import token
from web.test_proxies import examples, running

ORIGIN = "http://intranet.example.com"


def shop_under(env: Env, staff: str, customers: str | None = None, **web: object) -> Shop:
    shop = Shop(env, **({"url": customers} if customers else {}))
    shop.main["web"] |= {"url": staff} | web
    return shop.start(complaint("Marta", "ana", mail="marta@example.org"))


def alert_link(shop: Shop) -> str:
    return re.search(r"http\S+/c/\S+", shop.mail("ana@example.com", "Marta").get_body(("plain",)).get_content())[0]


def assert_stays_under(page: Page, base: str) -> None:
    """The page has its stylesheet, and none of its links or forms leaves the base URL."""
    stylesheet = urljoin(page.url, re.search(r'href="([^"]*page\.css[^"]*)"', page.body)[1])
    assert page.status == 200 and "css" in page.browser.open(stylesheet).headers["content-type"], page.url
    links = [urljoin(page.url, link.attributes["href"]) for link in page.links]
    for url in page.url, stylesheet, *links, *(form.url for form in page.forms):
        assert url.startswith((f"{base}/", "tel:", "mailto:")), url


def assert_pages_work(shop: Shop, browser: Browser, base: str) -> None:
    case = browser.open(alert_link(shop))
    saved = case.submit(result="note", note="Under a path")
    receipt = browser.open(link(shop.mail("marta@example.org", "")))
    answered = receipt.submit(comment="After five")
    assert "Saved." in saved.text and "We've passed this on" in answered.text
    feedback = browser.open(f"{base}/feedback/{token('joe')}")
    assert "Nobody called back." in feedback.text
    for page in case, saved, receipt, answered, feedback:
        assert_stays_under(page, base)


@pytest.mark.parametrize("path", ["/tools/loop", "/feedback"])
@pytest.mark.parametrize("upstream_path", ["", "/"], ids=["kept", "removed"])
def test_everything_works_behind_nginx(env: Env, path: str, upstream_path: str) -> None:
    port = free_port()
    base = f"http://127.0.0.1:{port}{path}"
    shop = shop_under(env, base)
    config = f"server {{ listen 127.0.0.1:{port}; location {path}/ {{ proxy_pass http://127.0.0.1:8080{upstream_path}; }} }}"
    with running("nginx", config, shop, port):
        browser = Browser(port)
        assert_pages_work(shop, browser, base)
        sent = browser.open(f"{base}/").submit(email="ben@example.com")
        assert_stays_under(sent, base)
        assert_stays_under(browser.open(link(shop.mail("ben@example.com", ""))), base)
        assert browser.open(f"{base}/v1/cases").status == 401
        assert json.loads(browser.open(f"{base}/v1/openapi.json").body)["servers"] == [{"url": f"{path}/v1"}]
        assert doctor(shop.daemon)["pages"].startswith("ok")


def test_the_manuals_example_signs_in_under_a_path(env: Env) -> None:
    port, base = free_port(), f"{ORIGIN}/loop"
    shop = shop_under(env, base, user_header=HEADER, check_host=True)
    locations = examples("nginx", "Under a path").partition("\n")[2]
    login = "location /oauth2/ { proxy_pass http://127.0.0.1:4180; }"
    with running("nginx", f"server {{ listen 127.0.0.1:{port}; {login} {locations} }}", shop, port):
        ana = Browser(port, cookies={"provider": "ana"})
        assert ana.open(alert_link(shop)).url == f"{base}/c/1"
        assert_pages_work(shop, Browser(port, cookies={"provider": "joe"}), base)
        assert "; Path=/loop/;" in ana.request(f"{base}/")[1]["set-cookie"]
        assert Browser(port, headers={HEADER: "joe@example.com"}).open(f"{base}/").url.endswith("/oauth2/provider")


def test_every_route_answers_alike_with_and_without_the_path(env: Env) -> None:
    shop = shop_under(env, f"{ORIGIN}/loop")
    browser = Browser(int(shop.listen.rpartition(":")[2]))

    def answer(path: str, fields: list | None) -> tuple[int, str]:
        status, headers, _ = browser.request(ORIGIN + path, fields)
        return status, headers["content-type"]

    for route in "/", "/readyz", "/installation", "/v1/cases", "/intake/survey", "/chat/slack", "/chat/mattermost", "/page.css":
        for fields in None, []:
            assert answer(f"/loop{route}", fields) == answer(route, fields), route
    assert browser.open(f"{ORIGIN}/loop?sent").url == f"{ORIGIN}/loop/?sent"
    assert [browser.open(ORIGIN + path).status for path in ("/loopy/readyz", "/loop/loop/readyz")] == [404, 404]

    shop.main["web"]["url"] = f"{ORIGIN}/moved"
    shop.configure()
    shop.ctl("reload")
    assert [browser.open(f"{ORIGIN}/{path}/readyz").status for path in ("moved", "loop")] == [200, 404]


@pytest.mark.parametrize("path", ["/care", "/loop/care", "/customer"])
def test_the_customers_path_leads_only_to_their_pages(env: Env, path: str) -> None:
    shop = shop_under(env, f"{ORIGIN}/loop", ORIGIN + path, user_header=HEADER)
    browser = Browser(int(shop.listen.rpartition(":")[2]), headers={HEADER: "joe@example.com"})
    assert_stays_under(browser.open(link(shop.mail("marta@example.org", ""))).submit(comment="After five"), ORIGIN + path)
    for route in "", "/", "/v1/openapi.json", f"/me/{token('joe')}":
        assert browser.open(ORIGIN + path + route).status == 404 and not browser.cookies, route


@pytest.mark.parametrize("listener", ["web", "intake"])
def test_a_survey_webhook_is_accepted_under_the_path(env: Env, listener: str) -> None:
    platform = webhooks.Platform(env)
    web_port = platform.port if listener == "web" else free_port()
    web = {"web": {"listen": f"127.0.0.1:{web_port}", "url": f"{ORIGIN}/loop", "key": platform.secret(webhooks.OTHER)}}
    platform.main = web if listener == "web" else platform.main | web
    platform.start()
    for number, path in enumerate(("/loop/intake/survey", "/intake/survey")):
        assert platform.post(webhooks.complaint(number), path=path) == 200
    assert len(platform.records()) == 2
