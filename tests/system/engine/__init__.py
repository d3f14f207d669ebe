"""The daemon as a whole: crashes, clocks, resource limits and bulk actions."""
