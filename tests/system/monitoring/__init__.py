"""Status, logs, audits and alarms."""
