"""Notifications going out: channels, retries, grouping and messages to customers."""
