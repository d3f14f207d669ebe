"""Responses coming in: Kafka, record formats, survey webhooks and field mapping."""
