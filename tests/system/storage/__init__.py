"""The databases: faults, backup, restore, erasure and migration between them."""
