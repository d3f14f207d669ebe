"""The header: the company's name, logo and colour, on pages and in report files."""

from __future__ import annotations

import base64
import subprocess
from urllib.parse import urljoin

import pytest
from harness.chats import browsed
from harness.company import Company, complaint
from harness.core import DAEMON, Env
from harness.forms import Page, request

LOGO = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 2 1"><rect width="2" height="1" fill="#fd0"/></svg>'


def test_a_pale_company_colour_stays_legible_and_files_are_self_contained(env: Env) -> None:
    company = Company(env)
    company.main["company"] = {"name": "North & <Wind>", "logo": "logo.svg", "color": "#FFDD00"}
    company.files["logo.svg"] = LOGO
    company.start(complaint("Zoe", "ana"))
    start, home = Page(company.url + "/"), company.page("ana")
    assert "North & <Wind>" in start.text and "My work" not in start.text
    assert "North & <Wind> My work Cases My results Menu Accounts Absence Ana Lima" in home.text
    _, headers, logo = request(urljoin(home.url, home.body.split('<img src="')[1].split('"')[0]))
    assert (headers["content-type"], logo.strip()) == ("image/svg+xml", LOGO) and "sandbox" in headers["content-security-policy"]

    file = env.folder / "report.html"
    file.write_text(report := company.output("report", "--html"), encoding="utf-8")
    assert "North &amp; &lt;Wind&gt;" in report and "--brand: #ffdd00" in report and "<link" not in report and "<nav" not in report
    assert f'src="data:image/svg+xml;base64,{base64.b64encode(logo.encode()).decode()}"' in report
    assert browsed({"pages": [company.page("joe", "cases").url, file.as_uri()]})["faults"] == {}


@pytest.mark.parametrize(("option", "value", "error"), [
    ("color", "red; }", 'is not a valid colour; write it as "#0b5d4e"'), ("logo", "people.csv", "not a PNG, JPEG or SVG image"),
    ("logo", "missing.png", "No such file")])
def test_an_unusable_logo_or_colour_is_a_configuration_error(env: Env, option: str, value: str, error: str) -> None:
    company = Company(env)
    company.main["company"] = {"name": "Northwind", option: value}
    check = subprocess.run([DAEMON, "-t", "-c", env.daemon(company.configure()).config], capture_output=True, text=True, check=False)
    assert check.returncode != 0 and f"company.{option}" in check.stderr and error in check.stderr
