"""Installation: bare systems, the package, the systemd unit and containers."""
