"""forms - a minimal HTML client that can only follow the links and submit the controls that a page offers."""

from __future__ import annotations

import csv
import http.client
import io
import itertools
import re
import socket
import ssl
from dataclasses import dataclass, field
from html.parser import HTMLParser
from http.cookies import SimpleCookie
from urllib.parse import urlencode, urljoin, urlsplit

Fields = list[tuple[str, str]]
CLIENTS = itertools.count()


@dataclass
class Control:
    """An input, select, textarea, button, option or link."""
    kind: str
    attributes: dict[str, str]
    text: str = ""
    options: list[Control] = field(default_factory=list)
    choice: Control | None = None       # the radio button that reveals it

    @property
    def name(self) -> str:
        return self.attributes.get("name", "")

    @property
    def value(self) -> str:
        if self.options:
            return next((option for option in self.options if "selected" in option.attributes), self.options[0]).value
        return self.attributes.get("value", self.text)

    @property
    def is_enabled(self) -> bool:
        return "disabled" not in self.attributes


@dataclass
class Form:
    url: str
    is_post: bool
    browser: Browser | None = None
    controls: list[Control] = field(default_factory=list)

    def offers(self, name: str, value: str) -> bool:
        return any(c.name == name and c.is_enabled and (
            any(option.value == value and option.is_enabled for option in c.options) if c.options
            else c.kind not in ("radio", "checkbox", "button", "hidden") or c.value == value) for c in self.controls)

    def submit(self, entered: Fields) -> Page:
        names = {name for name, _ in entered}
        fields = entered + [(c.name, c.value) for c in self.controls if c.name and c.name not in names and c.kind != "button"
                            and (c.kind not in ("radio", "checkbox") or "checked" in c.attributes)]
        if self.is_post:
            return Page(self.url, fields, self.browser)
        return Page(f"{self.url.partition('#')[0].partition('?')[0]}?{urlencode(fields)}", browser=self.browser)


def request(url: str, fields: Fields | None = None) -> tuple[int, dict[str, str], str]:
    """Each request comes from another client of the local proxy: one test does the clicking of a whole team."""
    parts = urlsplit(url)
    assert parts.hostname == "127.0.0.1", url
    connection = http.client.HTTPConnection(parts.netloc, timeout=60)
    connection.request("GET" if fields is None else "POST", f"{parts.path}?{parts.query}".rstrip("?"),
                       None if fields is None else urlencode(fields),
                       {"Content-Type": "application/x-www-form-urlencoded", "X-Forwarded-For": f"192.0.2.{next(CLIENTS) % 250 + 1}"})
    response = connection.getresponse()
    body = response.read().decode()
    connection.close()
    return response.status, {name.lower(): value for name, value in response.getheaders()}, body


@dataclass
class Browser:
    """Keeps cookies and follows every redirect. Whatever the URL's host, it connects to this port of 127.0.0.1."""
    port: int
    tls: ssl.SSLContext | None = None
    headers: dict[str, str] = field(default_factory=dict)
    at_start: dict[str, str] = field(default_factory=dict)     # headers that a proxy adds on the start page only
    cookies: dict[str, str] = field(default_factory=dict)

    def request(self, url: str, fields: Fields | None = None) -> tuple[int, dict[str, str], str]:
        parts = urlsplit(url)
        connection = http.client.HTTPConnection(parts.netloc)
        plain = socket.create_connection(("127.0.0.1", self.port), timeout=60)
        connection.sock = self.tls.wrap_socket(plain, server_hostname=parts.hostname) if self.tls else plain
        headers = {"Cookie": "; ".join(map("=".join, self.cookies.items())), "X-Forwarded-For": f"192.0.2.{next(CLIENTS) % 250 + 1}"}
        if fields is not None:
            headers |= {"Content-Type": "application/x-www-form-urlencoded", "Origin": f"{parts.scheme}://{parts.netloc}"}
        connection.request("GET" if fields is None else "POST", f"{parts.path}?{parts.query}".rstrip("?"),
                           None if fields is None else urlencode(fields), headers | self.headers | (self.at_start if parts.path == "/" else {}))
        response = connection.getresponse()
        body = response.read().decode()
        connection.close()
        for line in response.headers.get_all("Set-Cookie", []):
            self.cookies |= {name: cookie.value for name, cookie in SimpleCookie(line).items()}
        self.cookies = {name: value for name, value in self.cookies.items() if value}
        return response.status, {"content-type": ""} | {name.lower(): value for name, value in response.getheaders()}, body

    def open(self, url: str, fields: Fields | None = None) -> Page:
        return Page(url, fields, self)


def spreadsheet(text: str, delimiter: str = ",") -> list[dict[str, str]]:
    assert text.startswith("\ufeff"), text[:200]
    header, *rows = csv.reader(io.StringIO(text[1:], newline=""), delimiter=delimiter, strict=True)
    return [dict(zip(header, row, strict=True)) for row in rows]


class Page(HTMLParser):
    """What a browser shows after a GET or a POST, redirect included."""

    def __init__(self, url: str, fields: Fields | None = None, browser: Browser | None = None):
        super().__init__()
        self.url, self.browser = url, browser
        send = browser.request if browser else request
        self.status, self.headers, self.body = send(url, fields)
        for _ in range(10 if browser else 1):
            if self.status in (302, 303, 307):
                self.url, fields = urljoin(self.url, self.headers["location"]), fields if self.status == 307 else None
                self.status, self.headers, self.body = send(self.url, fields)
        self.text = ""
        self.links: list[Control] = []
        self.forms: list[Form] = []
        self.ids: list[str] = []
        self.suggestions: list[str] = []    # of a datalist
        self.is_in_datalist = False
        self.element: Control | None = None
        self.choice: Control | None = None
        if "html" in self.headers["content-type"]:
            self.feed(self.body)
        self.text = " ".join(self.text.split())
        assert len(self.ids) == len(set(self.ids)), f"an id occurs twice: {self.ids}"

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = {name: value or "" for name, value in attrs}
        control = Control("email" if attributes.get("inputmode") == "email" else attributes.get("type", "text" if tag == "input" else tag), attributes, choice=self.choice)
        if "id" in attributes:
            self.ids.append(attributes["id"])
        if tag == "form":
            self.forms.append(Form(urljoin(self.url, attributes.get("action", "")), attributes.get("method") == "post", self.browser))
        elif tag == "a" and "href" in attributes:
            self.links.append(control)
        elif tag == "datalist":
            self.is_in_datalist = True
        elif tag == "option" and self.is_in_datalist:
            self.suggestions.append(control.value)
        elif tag == "option":
            self.forms[-1].controls[-1].options.append(control)
        elif tag in ("input", "select", "textarea", "button") and "readonly" not in attributes:
            self.forms[-1].controls.append(control)
        elif attributes.get("class") == "more":
            self.choice = self.forms[-1].controls[-1]
        if tag in ("a", "option", "textarea", "button"):
            self.element = control

    def handle_endtag(self, tag: str) -> None:
        if tag in ("a", "option", "textarea", "button"):
            self.element = None
        elif tag == "datalist":
            self.is_in_datalist = False
        elif tag == "div":
            self.choice = None

    def handle_data(self, data: str) -> None:
        self.text += data
        if self.element:
            self.element.text += data

    def open(self, link: Control) -> Page:
        return Page(urljoin(self.url, link.attributes["href"]), browser=self.browser)

    def follow(self, text: str) -> Page:
        links = [link for link in self.links if link.text == text]
        assert links, f"no link {text!r} in: {self.text}"
        return self.open(links[0])

    def controls(self, name: str) -> list[Control]:
        return [control for form in self.forms for control in form.controls if control.name == name and control.is_enabled]

    def submit(self, *fields: tuple[str, str], **named: str) -> Page:
        """Fills in the form that offers all of these; "_" in a name stands for "-"."""
        entered = [*fields, *((name.replace("_", "-"), value) for name, value in named.items())]
        forms = [form for form in self.forms if all(form.offers(name, value) for name, value in entered)]
        assert forms, f"no form offers {entered} in: {self.text}"
        return forms[0].submit(entered)

    @property
    def total(self) -> int | None:
        """How many cases or comments a list says it has."""
        found = re.search(r"<b>([\d,]+) (?:case|comment)s?</b>", self.body)
        return int(found[1].replace(",", "")) if found else None

    def customers(self) -> list[str]:
        """The texts of the links to cases."""
        return [link.text for link in self.links if link.attributes["href"].startswith("../c/")]
