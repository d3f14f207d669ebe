"""Several instances on one PostgreSQL."""
