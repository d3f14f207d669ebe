"""As each role, from the start page and the digest: no link leads to an empty or refused page, and each count equals its list."""

from __future__ import annotations

import html
import os
import random
import re
from collections import Counter, deque
from urllib.parse import parse_qsl, urldefrag, urljoin, urlsplit

from harness.company import Company, day
from harness.core import Env, eventually
from harness.forms import Page
from harness.history import ROLES, company_with_history

from web.test_case_page import filled_in
from web.test_conversation_pages import case_page, in_conversation

EMPTY = ("No results match", "No cases in this period", "No data for this period", "This case is now assigned to", "no matching cases that you have access to")
LINK = re.compile(r'<a\b[^>]*?\shref="([^"]+)"[^>]*>(.*?)</a>(?: \((\d+)\))?', re.DOTALL)
SAME_KIND_MAX = 2       # links that differ only in a name or number
NAMES = {"owner", "person", "cause", "topic", "unit", "only", "seen", "key", "name"}
CONVERSATION = {"message", "dismiss", "mark-yes", "mark-no", "mark-stop", "move", "cancel", "unsubscribe", "unblock", "correct-address"}
DAYS = {"from", "until", "period"}


def links_of(markup: str, base: str) -> list[tuple[str, int | None]]:
    """Each with the count that it shows. The menus of periods and the filter chips are choices, which may match nothing."""
    header, start, content = markup.rpartition("<main ")
    markup = header + start + re.sub(r'<details class="menu".*?</details>|<p class="chips">.*?</p>', "", content, flags=re.DOTALL)
    links = []
    for target, label, total in LINK.findall(markup):
        count = total or re.sub(r"<[^>]+>|(?<=\d) (case|missed|call|resolution).*|[\s,]", "", label)
        links.append((urljoin(base, html.unescape(target)), int(count) if count.isdigit() else None))
    return [link for link in links if link[0].startswith("http")]


def kind_of(url: str, count: int | None) -> tuple:
    parts = urlsplit(url)
    query = [(name, "" if name in NAMES else value.partition("=")[0]) for name, value in parse_qsl(parts.query, keep_blank_values=True)
             if name not in DAYS]
    return parts.path.split("/")[1], count is None, *sorted(query)


def check(url: str, count: int | None, page: Page) -> None:
    fragment = urldefrag(url).fragment
    assert page.status == 200 and not any(text in page.text for text in EMPTY), (url, page.text[:400])
    assert not fragment or fragment in page.ids, url
    if page.total is not None:
        rows = page.body.count("<blockquote>") + page.body.count("<li>")
        assert "page=" in url or rows == min(page.total, 50), url
    if count is not None and not url.split("/")[3].startswith("report"):
        heading = re.search(rf'id="{fragment}">[^<]* · (\d+)<', page.body)
        deadlines = re.search(r"The report counts (\d+)", page.text)
        assert (int((heading or deadlines)[1]) if heading or deadlines else page.total) == count, (url, count)


def digest_links(company: Company, who: str) -> list[tuple[str, int | None]]:
    def mails() -> list:
        return [mail for record, mail in company.receivers.mails() if record["to"][0].startswith(f"{who}@") and day_text in mail["Subject"]]

    day_text = company.ctl("digest", who, "--of", "month", "--until", day(0))["title"]
    company.ctl("digest", "send", who, "--of", "month", "--until", day(0))
    markup = eventually(mails, "the digest arrives")[-1].get_body(("html",)).get_content()
    url = re.search(r'href="([^"]+)"', markup)[1]
    markup += Page(url).body
    links = dict(links_of(markup, url))
    for pattern, label in ((r": \w+ \((\d+) cases", "View cases"), (r"Mentioned in (\d+)", "Top topic")):
        if (count := re.search(pattern, markup)) and (link := re.search(rf'href="([^"]+)"[^>]*>{label}', markup)):
            links[html.unescape(link[1])] = int(count[1])
    return list(links.items())


def crawl(company: Company, who: str, with_digest: bool = True) -> Counter:
    """Returns how many pages of each route were opened. Of each kind of page the first leads on, and of lists only the simple ones."""
    start = company.page(who)
    queue = deque([*(digest_links(company, who) if with_digest else ()), *links_of(start.body, start.url)])
    kinds, seen = Counter(), set()
    while queue:
        url, count = queue.popleft()
        kind = kind_of(url, count)
        if (url, count) in seen or kinds[kind] >= (1 if "group=" in url and count is None else SAME_KIND_MAX):
            continue
        seen.add((url, count))
        kinds[kind] += 1
        page = Page(url)
        check(url, count, page)
        is_list = kind[0] in ("cases", "feedback")
        if not (is_list and (len(kind) > 3 or "figure=" in url)) and (kinds[kind] == 1 or kind[0] in ("rep", "c")):
            queue += links_of(page.body, page.url)
    return Counter(kind[0] for kind in kinds.elements())


def test_no_role_finds_a_dead_end_or_a_wrong_count(env: Env) -> None:
    company = company_with_history(env, reps=9, days=100, count=260).start()
    routes = {role: set(crawl(company, who)) for role, who in (ROLES | {"unit leader": "mia"}).items()}
    leaders = {"me", "board", "rep", "cases", "c", "report", "improvements", "digest"}
    assert all(routes[role] >= leaders for role in ("manager", "manager's manager", "director", "operator", "programme manager")), routes
    assert routes["rep"] >= {"rep", "cases", "c", "accounts", "account"} and "improvements" in routes["improvement owner"]
    assert "report" in routes["finance reader"] and not routes["finance reader"] & {"cases", "feedback", "c"}


def test_each_link_and_form_of_a_conversation_works(env: Env) -> None:
    shop, links = in_conversation(env)
    assert all({"rep", "cases", "c"} <= set(crawl(shop, who, with_digest=False)) for who in ("ana", "joe"))

    seed = int(os.environ.get("SEED", "1"))
    rng, used = random.Random(seed), set()
    cases = [case_page(shop, customer=name).url for name in ("Marta", "Olga", "Tom", "Nobody")]
    for _ in range(100):
        forms = [form for form in Page(rng.choice(links + cases)).forms if not form.offers("result", "not-mine")]
        form = rng.choice(forms + [form for form in forms if any(form.offers("result", result) for result in CONVERSATION - used)] * 20)
        entered = filled_in(form, rng)
        after = form.submit(entered)
        assert after.status == 200 and 'role="alert"' not in after.body, f"SEED={seed}: {entered}: {after.status} {after.text[:400]}"
        used.add(dict(entered).get("result"))
    assert len(used & CONVERSATION) >= 4, f"SEED={seed} tried only {used}"
