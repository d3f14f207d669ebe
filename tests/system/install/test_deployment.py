"""What the daemon needs to run in a container: probes from outside, volumes with fsGroup, JSON logs, updated ConfigMaps."""

import http.client
import json
import os
import re
import shutil
import stat
import subprocess
import tempfile
import time
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

from harness.core import CTL, ROOT, Daemon, Env, Skipped, answers, eventually, instant_text
from harness.patience import free_port
from intake.test_survey_webhooks import typeform
from mocks.receivers import Receivers


def test_probes_and_metrics_answer_on_all_addresses(env: Env):
    kafka, port = env.kafka(), free_port()
    daemon = env.daemon(env.config(kafka, env.topic(kafka), None, {"closedloopd.conf": {"metrics.listen": f"0.0.0.0:{port}"}}))
    daemon.listen = f"127.0.0.2:{port}"
    daemon.start()
    assert [daemon.get(path)[0] for path in ("/healthz", "/readyz", "/metrics")] == [200] * 3


def test_a_database_that_a_volume_made_group_writable_is_restricted_again(env: Env):
    kafka = env.kafka()
    daemon = env.daemon(env.config(kafka, env.topic(kafka))).start()
    daemon.kill()
    files = [daemon.store, daemon.store.with_name(f"{daemon.store.name}-wal")]
    for path in files:
        path.chmod(0o660)
    daemon.start()
    assert [stat.S_IMODE(path.stat().st_mode) for path in files] == [0o600] * 2


def test_a_volume_of_another_user_id_is_refused_with_a_step_that_works_in_a_pod(env: Env):
    if os.geteuid() != 0:
        raise Skipped("it needs root")
    folder = Path(env.cleanup.enter_context(tempfile.TemporaryDirectory()))
    pod = Env(env.name, folder, env.shared_kafka)
    env.cleanup.callback(pod.close)
    daemon = pod.daemon(pod.config(env.kafka(), env.topic(env.kafka())))
    daemon.program = Path(shutil.copy(daemon.program, folder))

    def mount_for(user: int) -> None:
        """As the kubelet applies fsGroup."""
        subprocess.run(["chmod", "-R", "g+rwX,o-rwx", folder], check=True)
        daemon.wrapper = ["setpriv", f"--reuid={user}", "--regid=0", "--clear-groups"]

    mount_for(1000670000)
    daemon.start().kill()
    mount_for(1000680000)
    assert daemon.start(is_ready=False).process.wait() == os.EX_NOPERM
    subprocess.run([*daemon.wrapper, "sh", "-c", re.search(r"find .*\\;", daemon.log_tail())[0]], cwd=folder, check=True)
    assert daemon.start().ctl("status")["store"] == "ok"


def test_doctor_accepts_a_world_writable_directory_only_if_it_is_mounted_read_only(env: Env):
    config = env.daemon(env.config(env.kafka(), env.topic(env.kafka()))).config
    config.parent.chmod(0o2777)
    for mode, level in ("rw", "fault"), ("ro", "ok"):
        script = f'mount --bind "$0" "$0" && mount -o remount,bind,{mode} "$0" && exec "$1" --json doctor -c "$0"'
        done = subprocess.run(["unshare", "-rm", "sh", "-c", script, config.parent, CTL], capture_output=True, check=False)
        assert [found["level"] for found in json.loads(done.stdout)["findings"] if found["check"] == "permissions"] == [level]


def test_the_probes_keep_a_pod_in_the_service_while_it_accepts_webhooks(env: Env):
    manifest = (ROOT / "conf/kubernetes/base/statefulset.yaml").read_text()
    assert re.findall(r"httpGet: (.*)", manifest) == ["{path: /readyz, port: intake}"] * 3


def test_the_manual_applies_on_the_server_side_because_annotations_hold_only_256_kib(env: Env):
    assert set(re.findall(r"kubectl apply (\S+)", (ROOT / "docs/start/containers.md").read_text())) == {"--server-side"}


def test_every_log_line_is_json(env: Env):
    kafka = env.kafka()
    topic = env.topic(kafka)
    changes = {"closedloopd.conf": {"log": {"format": "json", "level": "debug"}}, "sources.d/survey.conf": {"source.fields.id": None}}
    daemon = env.daemon(env.config(kafka, topic, None, changes)).start()
    kafka.produce(topic, answers(30))
    eventually(lambda: '"channel"' in daemon.log.read_text(), "a failed delivery is logged")
    assert daemon.stop() == 0
    env.config(kafka, topic, None, changes | {"rules.d/bad.conf": 'rule = { name = "bad"; when = "nps <"; };'})
    assert daemon.start(is_ready=False).process.wait() == 78

    lines = [json.loads(line) for line in daemon.log.read_text().splitlines()]
    assert all(datetime.fromisoformat(line["time"]).tzinfo for line in lines)
    assert {"debug", "notice", "warning", "error"} <= {line["level"] for line in lines}
    assert "no id field is mapped" in lines[0]["message"] and "bad.conf" in lines[-1]["message"]
    failed = next(line for line in lines if "delivery" in line)
    assert failed["channel"].startswith("hook-") and failed["case"] > 0 and len(failed["message_id"]) == 32


class Volume:
    """A ConfigMap or Secret, updated as the kubelet does it."""

    def __init__(self, path: Path, files: dict[str, str]):
        self.path, self.files = path, files
        path.mkdir(parents=True)
        self.update({})

    def update(self, changes: dict[str, str]) -> None:
        self.files = self.files | changes
        link, fresh = self.path / "..data", self.path / f"..{time.time_ns()}"
        old = link.resolve() if link.exists() else None
        fresh.mkdir()
        for name, content in self.files.items():
            (fresh / name).write_text(content)
            (fresh / name).chmod(0o440)
            if not (self.path / name).is_symlink():
                (self.path / name).symlink_to(f"..data/{name}")
        (self.path / "..data_tmp").symlink_to(fresh.name)
        (self.path / "..data_tmp").replace(link)
        if old:
            shutil.rmtree(old)


class Pod:
    """The configuration of conf/kubernetes/VARIANT, with the test's addresses."""

    def __init__(self, folder: Path, variant: str, replacements: dict[str, str]):
        self.ports = {port: free_port() for port in (8080, 8081, 9464)}
        files = {name: (ROOT / "conf/kubernetes" / variant / name).read_text() for name in ("closedloopd.conf", "people.csv")}
        for example, ours in (replacements | {f"0.0.0.0:{old}": f"127.0.0.1:{new}" for old, new in self.ports.items()}).items():
            files["closedloopd.conf"] = files["closedloopd.conf"].replace(example, ours)
        self.config = Volume(folder / "config", files)
        self.secrets = Volume(folder / "credentials", {"link-key": "k" * 32, "typeform": "first", "db": "unused"})

    def complain(self, name: str, secret: str) -> int:
        body = json.dumps({"form_response": {
            "token": f"r-{name}", "submitted_at": instant_text(datetime.now(UTC)), "hidden": {"customer_id": f"c-{name}", "name": name},
            "answers": [{"type": "number", "number": 2, "field": {"ref": "nps"}}]}}).encode()
        with closing(http.client.HTTPConnection("127.0.0.1", self.ports[8081], timeout=60)) as connection:
            connection.request("POST", "/intake/nps", body, typeform(body, secret) | {"Content-Type": "application/json"})
            return connection.getresponse().status


def servers(env: Env, receivers: Receivers) -> dict[str, str]:
    kafka = env.kafka()
    topic = env.topic(kafka, 2, "webhooks")
    return {'kafka.example.com:9092";': f'{kafka.bootstrap}"; group = "{topic}";', "survey-responses": topic,
            'smtp://mail.example.com:587";': f'smtp://127.0.0.1:{receivers.ports["smtp"]}"; tls = "none";'}


def await_alert(receivers: Receivers, recipient: str, customer: str) -> None:
    eventually(lambda: any(recipient in mail["To"] and customer in mail["Subject"] for _, mail in receivers.mails()),
               f"{recipient} is alerted of {customer}")


def test_two_pods_follow_their_config_map_and_secret(env: Env):
    receivers, database = env.receivers(smtp=0), env.postgres()
    shared = servers(env, receivers)
    pods, daemons = [], []
    for name in "a", "b":
        folder = env.folder / name
        store = f'{database.conninfo()}"; instance = "{name}"; folder = "{folder}";'
        pod = Pod(folder, "postgresql", shared | {'host=db.example.com dbname=closedloop user=closedloop";': store,
                                                  "log     =": f'control = {{ socket = "{folder}/control"; }}; log ='})
        settings = {"metrics": {"listen": f"127.0.0.1:{pod.ports[9464]}"}, "control": {"socket": f"{folder}/control"}}
        daemon = Daemon(pod.config.path / "closedloopd.conf", settings, env.folder / f"{name}.log")
        daemon.environment["CREDENTIALS_DIRECTORY"] = str(pod.secrets.path)
        env.cleanup.callback(daemon.kill)
        pods.append(pod)
        daemons.append(daemon.start())
    assert [pod.complain("Marta", "first") for pod in pods] == [200, 200]
    await_alert(receivers, "ana@", "Marta")

    before = daemons[0].ctl("status")["configuration"]
    for pod in pods:
        pod.config.update({"people.csv": pod.config.files["people.csv"].replace("ana@", "ana.lima@")})
    eventually(lambda: all(daemon.ctl("status")["configuration"] != before for daemon in daemons), "both have reloaded")
    for pod in pods:
        pod.secrets.update({"typeform": "second"})
        eventually(lambda pod=pod: pod.complain("Omar", "second") == 200, "the new secret is used")
    await_alert(receivers, "ana.lima@", "Omar")
    assert len(daemons[1].ctl("cases")) == 2
