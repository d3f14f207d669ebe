"""Pages, the API and access control."""
