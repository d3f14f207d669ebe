"""Compares two dumps line by line. dump.h describes their format."""

import json
import re
from collections import Counter
from dataclasses import dataclass, field
from functools import cache, cached_property

TEMPORARY_PATH = re.compile(rb"(?<=/)closedloop-[a-z]+-\w{6,8}\b")
# Records are compared member by member only if they agree in these. Otherwise one dump has a record that the other lacks.
IDENTITY = ("record", "table", "kind", "case", "to", "channel", "person")
QUERIES = re.compile(r"dump |\d+\t(ask|health|audit)\t")
ABSENT = "(absent)"


def masked(dump, versions):
    dump = TEMPORARY_PATH.sub(b"TEMPORARY", dump)
    for version in versions:
        dump = dump.replace(version.encode(), b"VERSION")
    return dump.decode(errors="replace").split("\n")[:-1]


def record_read(line):
    if line is None:
        return {"record": "end"}
    try:
        return json.loads(line) if line.startswith('{"record":') else {"record": "log", "text": line}
    except ValueError:      # cut off by a crash
        return {"record": "log", "text": line}


def members(value, path=""):
    """Yields the path and value of each scalar, also of JSON that is stored in a string."""
    if isinstance(value, str) and value[:1] in ("{", "["):
        try:
            value = json.loads(value)
        except ValueError:
            pass
    if isinstance(value, (dict, list)):
        for key, member in value.items() if isinstance(value, dict) else enumerate(value):
            yield from members(member, f"{path}.{key}" if path else key)
    else:
        yield path, value


class Wording:
    """Reduces a text for people to what does not depend on its wording: its numbers, and what it quotes from the input."""

    def __init__(self, input_text, builds):
        self.builds = builds
        self.words = set(re.findall(r"\w+", input_text))
        self.phrases = {phrase[:24] for phrase in re.findall(r'"([^"\n]* [^"\n]*)"', input_text)}

    def content(self, text):
        numbers = re.findall(r"[A-Za-z]*\d+(?::\d\d)?", text)
        quotations = [*(self.words & set(re.findall(r"\w+", text))), *(phrase for phrase in self.phrases if phrase in text)]
        return sorted({*numbers, *(quotation for quotation in quotations if not is_built_in(quotation, self.builds))})

    def value_without(self, value):
        if isinstance(value, float):     # the last digits depend on the compiler's options
            return float(f"{value:.12g}")
        is_prose = isinstance(value, str) and value not in self.words and not re.fullmatch(r"[a-z0-9/][!-~]*|[-Fp]+", value)
        return self.content(value) if is_prose else value

    def members_without(self, record):
        record = dict(record)
        if record["record"] == "reply":
            del record["text"]      # its JSON says the same
        if record["record"] == "message" and not record["is_system"]:
            del record["payload"]   # likewise, and it is encoded
        if record["record"] == "message" and record["case"] == 0 and record["kind"] != "list":
            record = json.loads(json.dumps(record).replace(record["id"], "id"))     # a hash of the text
        return {path: self.value_without(value) for path, value in members(record)}


@cache
def is_built_in(text, builds):
    return any(text.encode() in build.image for build in builds)


@dataclass
class Difference:
    """One member of a record, or a whole record that only one build has; `path` is then empty."""
    files: dict  # of the input's configuration, by name
    history: list  # the lines of the input so far
    dump: list  # the lines of the working tree's whole dump
    old: dict | None
    new: dict | None
    path: str = ""  # such as "columns.state"
    before: object = None
    after: object = None

    @property
    def record(self):
        return self.new or self.old

    @property
    def cause(self):
        """The last line of the input that is not a query."""
        return next((line for line in reversed(self.history) if not QUERIES.match(line)), "")


@dataclass
class Comparison:
    """first: the lines that describe the first difference that is not intended. ended_by: the name of an intended one, after which the
    two builds are no longer comparable."""
    first: list = field(default_factory=list)
    intended: Counter = field(default_factory=Counter)
    ended_by: str = ""


def excerpts(old, new, width=200):
    """Two long texts, from shortly before their first difference."""
    start = next((i for i, (a, b) in enumerate(zip(old, new, strict=False)) if a != b), min(len(old), len(new)))
    start = 0 if start < width - 40 else start - 60
    return [("..." * (start > 0) + text[start:start + width] + "..." * (len(text) > start + width)) for text in (old, new)]


def identity(record):
    return [record.get(key) for key in IDENTITY]


def title(record):
    return " ".join(f"{key}={record[key]}" if i else record[key] for i, key in enumerate(IDENTITY) if key in record)


class Comparer:
    def __init__(self, source, builds, is_exact, changes):
        self.source, self.builds, self.is_exact = source, builds, is_exact
        self.changes = sorted(changes, key=lambda change: change.diverges)
        self.history, self.dump, self.result = [], [], Comparison()

    @cached_property
    def files(self):
        """Of a scenario, the files of the configuration that it begins with."""
        folder = self.source.folder
        names = [line.split()[1] for line in self.history if line.startswith("config ")]
        folders = [folder / name for name in ("example", *names)] if names else [folder]
        return {str(path.relative_to(each)): path.read_text(encoding="utf-8", errors="replace")
                for each in folders for path in sorted(each.rglob("*")) if path.suffix in (".conf", ".csv")}

    def wording(self, lines):
        texts = (json.loads(line)["text"] for line in lines if line.startswith('{"record":"input"'))
        return Wording("\n".join([*texts, *(text for name, text in self.files.items() if name.endswith(".csv"))]), self.builds)

    def change_of(self, difference):
        """The intended change that explains it, if any. One after which the comparison goes on is preferred."""
        change = next((change for change in self.changes if change.applies(difference)), None)
        if change and not change.diverges:      # A new member recurs in thousands of records, and some conditions read the whole dump.
            self.changes.remove(change)
            self.changes.insert(0, change)
        if change:
            self.result.intended[change.name] += 1
            self.result.ended_by = change.name if change.diverges else ""
        return change

    def report(self, heading, old, new):
        self.result.first = [f"after: {self.history[-1][:300]}"] if self.history else []
        self.result.first += [heading, *(f"{sign} {text}" for sign, text in zip("-+", excerpts(old, new), strict=True))]

    def members_compare(self, old, new, wording):
        raw = [dict(members(record)) for record in (old, new)]
        before, after = raw if self.is_exact else map(wording.members_without, (old, new))
        for path in before | after:
            values = before.get(path, ABSENT), after.get(path, ABSENT)
            if values[0] == values[1]:
                continue
            written = [each.get(path, ABSENT) for each in raw]
            if not self.change_of(Difference(self.files, self.history, self.dump, old, new, path, *written)):
                self.report(f"in: {title(new)}, {path}", *(json.dumps(value, ensure_ascii=False) for value in written))
            if self.result.first or self.result.ended_by:
                return

    def compare(self, old_lines, new_lines):
        i, j, wording, self.dump = 0, 0, None, new_lines
        while (i < len(old_lines) or j < len(new_lines)) and not (self.result.first or self.result.ended_by):
            old_line, new_line = (lines[at] if at < len(lines) else None for lines, at in ((old_lines, i), (new_lines, j)))
            if old_line == new_line:
                if old_line.startswith('{"record":"input"'):
                    self.history.append(json.loads(old_line)["text"])
                i, j = i + 1, j + 1
                continue
            old, new = record_read(old_line), record_read(new_line)
            if identity(old) == identity(new):
                wording = wording or self.wording(old_lines)
                self.members_compare(old, new, wording)
                if self.is_exact and not self.result.first:     # only the order or the notation differs
                    self.report(f"in: {title(new)}", old_line, new_line)
                i, j = i + 1, j + 1
            elif new_line and self.change_of(Difference(self.files, self.history, self.dump, None, new)):
                j += 1
            elif old_line and self.change_of(Difference(self.files, self.history, self.dump, old, None)):
                i += 1
            else:
                self.report("another record follows:", old_line or ABSENT, new_line or ABSENT)
        return self.result
