"""Mocks of outside services, and libraries that are preloaded to inject faults."""
