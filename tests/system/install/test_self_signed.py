"""The key of init's certificate, under the service's unit in a booted systemd."""

from __future__ import annotations

import json

from harness.core import Env, eventually, free_port
from harness.machine import UNIT

from install.test_common_tasks import machine_boot, response


def test_only_the_service_reads_the_key_even_if_root_alone_may_read_its_file(env: Env) -> None:
    def pages_level() -> str:
        findings = json.loads(machine.run("closedloopctl", "--json", "doctor").stdout)["findings"]
        return next(finding["level"] for finding in findings if finding["check"] == "pages")

    kafka, address, key = env.kafka(), f"127.0.0.1:{free_port()}", "/etc/closedloop/credentials/tls-key"
    topic, machine = env.topic(kafka), machine_boot(env)
    machine.file("/root/sample.json").write_text("".join(json.dumps(response(f"Earlier {n}", 1 + n % 5)) + "\n" for n in range(10)))
    machine.ask("closedloopctl", "init", "/etc/closedloop", "--yes", "--sample", "/root/sample.json", "--score", "csat", "--scale", "1-5",
                "--brokers", kafka.bootstrap, "--topic", topic, "--url", f"https://{address}", "--listen", address)
    main = machine.file("/etc/closedloop/closedloopd.conf")
    main.write_text(main.read_text().replace("kafka = {", f'kafka = {{ group = "{topic}";'))
    assert machine.run("stat", "-c", "%a %U:%G", key).stdout.strip() == "440 root:closedloop"

    for _ in range(2):
        machine.ask("systemctl", "restart", UNIT)
        eventually(lambda: pages_level() == "ok", "doctor reaches the pages")
        machine.ask("closedloopctl", "reload")
        machine.ask("chown", "root:root", key)      # as after a copy from another directory
