"""An escalation and its summary line say truly how far the rep has got, and what became of an appointment."""

import re

from .messages import case_number, passages


def statements(case, now):
    """The wording of each statement, and whether it is true."""
    return {
        "no attempt to call|not tried": not case.attempts and not case.appointments,
        "could not reach|not reached": case.attempts > 0,
        "no appointment result|No result was recorded": case.appointment is not None and case.appointment <= now,
        "cancelled appointment|appointment was cancelled": case.is_appointment_cancelled,
    }


def check_progress(model, message):
    for number, line in passages(message):
        for wording, is_true in statements(model.cases[number], model.now).items():
            if not is_true and (found := re.search(wording, line)):
                model.fault(f"wording: \"{found[0]}\" is not true", message)
    if message["kind"] == "window-missed":
        case = model.cases[case_number(message)]
        has_moved_on = case.is_appointment_replaced and case.attempts > 0
        if case.appointments and not has_moved_on and not re.search("[Aa]ppointment", message["body"]):
            model.fault("wording: an escalation does not say what became of the appointment", message)
