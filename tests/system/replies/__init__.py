"""Replies from reps and customers: email, chat buttons and confirmation surveys."""
