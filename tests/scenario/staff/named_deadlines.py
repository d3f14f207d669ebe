"""Every deadline that a message names is the case's real one, in the reader's time zone."""

import re
from functools import cache

from .company import DAY
from .messages import passages

TIME = re.compile(r"(?:on )?(?:(?P<relative>yesterday|today|tomorrow) |(?P<weekday>[A-Z][a-z]{2}) (?:(?P<date>\d+ [A-Z][a-z]{2}) )?)?"
                  r"(?:at )?(?P<clock>\d\d:\d\d)")
DAYS_AHEAD = {"yesterday": -1, "today": 0, "tomorrow": 1, None: 0}
# What a time means, by the words just before it. The first match counts, so the last pattern catches new wording.
MEANINGS = (
    (r"resolution (was |is )?due( by)?|resolve by|outcome by|resolution deadline (is|was)", ("resolution",)),
    (r"commitment,? (was |is )?(still )?due( by)?", ("commitment",)),
    (r"reply (was )?due:?|reply by", ("reply",)),
    (r"call( customer c\d+)?( again)?( due)? by|deadline (is|was)", ("response",)),
    (r"appointment[,:]?( for)?|expecting you|planned for", ("appointment",)),
    (r"\b(deadline|due|by)\b( \w+)?:?", ("response", "resolution", "commitment", "reply")),
)


def real_times(case):
    return {
        "response": [case.call_by],
        "resolution": [case.resolution.deadline] if case.resolution else [],
        "commitment": [work.due for work in case.work_of("task")],
        "reply": [work.due for work in case.work_of("answer")],
        "appointment": [at for at in (case.last_appointment, case.plan and case.plan.due) if at],
    }


@cache
def meanings_after(words):
    return next((meanings for pattern, meanings in MEANINGS if re.search(f"(?i)(?:{pattern}) $", words)), ())


def is_time(named, at, today):
    """A weekday without a date must be within a week, and a time without a day today."""
    days_ahead = (at.date() - today) // DAY
    if named["date"]:
        is_day = (named["weekday"], named["date"]) == (f"{at:%a}", f"{at.day} {at:%b}")
    elif named["weekday"]:
        is_day = named["weekday"] == f"{at:%a}" and abs(days_ahead) < 7
    else:
        is_day = days_ahead == DAYS_AHEAD[named["relative"]]
    return is_day and named["clock"] == f"{at:%R}"


def check_named_deadlines(model, message):
    reader = model.roles.last_rows[message["to"]]
    today = reader.local(model.now).date()
    for number, line in passages(message):
        for named in TIME.finditer(line):
            words = line[:named.start()]
            meanings, times = meanings_after(words), real_times(model.cases[number])
            matches = [at for meaning in meanings for at in times[meaning] if is_time(named, reader.local(at), today)]
            if meanings and not matches:
                model.fault(f"wording: a message names a wrong time for the {' or '.join(meanings)}", message)
            elif matches and re.search(r"(deadline was|was due( by)?) $", words) and model.now < min(matches):
                model.fault("L6: a message says that a deadline has passed before it has", message)
