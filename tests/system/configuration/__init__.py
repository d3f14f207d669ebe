"""Checking and reloading the configuration, and the shipped examples."""
