"""Reads the trace's messages: which cases they name, and which work they ask for."""

import re

# The work that each kind of message asks for. Escalations may also go to the assignee's manager.
REQUESTS = {"alert": "call", "reminder": "call", "joined": "call", "handed-over": "resolution", "resolution-due": "resolution",
            "commitment": "task"}
ESCALATIONS = {"window-missed": "call", "reopened": "call", "unresolved": "resolution", "unanswered": "answer", "commitment-due": "task"}
NOT_CONTACTED = "Not contacted yet"
OVERDUE_SECTIONS = (NOT_CONTACTED, "Waiting for a reply", "Resolution or commitment overdue")


def case_number(message):
    """None for a list, and for a message about no case."""
    found = re.search(r"\(#(\d+)\)", message["title"])
    return int(found[1]) if found and message["kind"] != "list" else None


def summary_lines(body):
    """Yields the section and case number of each line. Mail has headings, and in chat each line begins with its section."""
    section = ""
    for line in body.splitlines():
        if found := re.match(r"(?:•|([^:•]+):) #(\d+)", line):
            yield found[1] or section, int(found[2])
        elif line[:1].isalpha():
            section = line


def passages(message):
    """Yields each line that is about a case, with the case's number. In a list, an entry may have several lines."""
    number = case_number(message)
    for line in (message["title"], *message["body"].splitlines()):
        if message["kind"] == "list" and (found := re.search(r"#(\d+)", line)):
            number = int(found[1])
        if number:
            yield number, line
