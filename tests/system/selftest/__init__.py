"""Tests of the harness and the mocks."""
