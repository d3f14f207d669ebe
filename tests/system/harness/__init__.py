"""What the system tests share: the daemon, real servers, containers and clients."""
