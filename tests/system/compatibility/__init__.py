"""Configurations, databases and requests of earlier releases."""
