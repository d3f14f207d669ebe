/* pages_probe.h - checks for `closedloopctl doctor` that web.url leads to this installation.
 * Called:  by a command, never by the daemon: it blocks. */
#pragma once

#include "deliver/probe.h"

/* The result is never a fault: split DNS or a firewall may hide from the server a URL that works for the reps.
 * ca_file has further certificates to trust, and may be absent. */
Diagnosis pages_probe(Text url, Text installation, const Proxy *proxy, Text ca_file, Arena *arena);
