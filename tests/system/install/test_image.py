"""The container image, built on a bootstrapped base image because no registry is needed for that, and the manifests."""

import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from harness.core import ROOT, Env, Skipped, eventually, free_port
from harness.machine import CACHE, apt_configure, checked, installed_system, need_container, running_release

from install.test_compose import complain, documented_init_options
from install.test_deployment import Pod, await_alert, servers
from install.test_package import package


class Buildah:
    """With its own storage, and without a container runtime."""

    def __init__(self, env: Env):
        need_container()
        CACHE.mkdir(parents=True, exist_ok=True)
        self.folder = Path(env.cleanup.enter_context(tempfile.TemporaryDirectory(prefix="image-", dir=CACHE)))
        storage = self.folder / "storage.conf"
        storage.write_text(f'[storage]\ndriver = "vfs"\ngraphroot = "{self.folder}/graph"\nrunroot = "{self.folder}/run"\n')
        self.environment = os.environ | {"BUILDAH_ISOLATION": "chroot", "CONTAINERS_STORAGE_CONF": str(storage)}

    def __call__(self, *arguments: object) -> str:
        return checked(["buildah", *arguments], env=self.environment).strip()

    def image(self) -> Path:
        """The archive that make image writes, from the package that test_package builds."""
        root, tree = self.folder / "root", self.folder / "tree"
        checked(["cp", "-a", installed_system(running_release()), root])
        apt_configure(root)
        checked(["sh", "-c", "rm -rf var/cache/apt/archives/*.deb var/lib/apt/lists/*"], cwd=root)
        base = self("from", "scratch")
        self("add", "--quiet", base, root, "/")
        self("config", "--env", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", base)
        self("commit", "--quiet", "--rm", base, "localhost/base")

        (tree / "build").mkdir(parents=True)
        for path in ROOT.iterdir():
            if path.name != "build":
                (tree / path.name).symlink_to(path)
        name, content = package(running_release())
        (tree / "build" / name).write_bytes(content)
        checked(["make", "--old-file=deb", "image", "BASE_IMAGE=localhost/base"], cwd=tree, env=self.environment)
        archive, = tree.glob("build/*.oci.tar")
        return archive

    @contextmanager
    def daemon(self, env: Env, run: list[str]) -> Iterator[None]:
        with (env.folder / "daemon.log").open("ab") as log:
            process = subprocess.Popen(["buildah", *run, "closedloopd"], env=self.environment, stdin=subprocess.DEVNULL, stderr=log)
        try:
            eventually(lambda: subprocess.run(["buildah", *run, "closedloopctl", "status", "--check"], env=self.environment,
                                              capture_output=True, check=False).returncode == 0, "the daemon is healthy")
            yield
        finally:
            process.send_signal(signal.SIGTERM)
            process.wait()


def test_init_in_the_image_writes_a_configuration_that_starts(env: Env):
    buildah, receivers, kafka = Buildah(env), env.receivers(smtp=0), env.kafka()
    container = buildah("from", "--quiet", f"docker-archive:{buildah.image().with_name('closedloopd.docker.tar')}")
    assert "/closedloopd:latest" in buildah("images", "--format", "{{.Name}}:{{.Tag}}")
    for user in 0, 10001:       # as Compose does, and as podman does with :U
        config, port, topic = env.folder / f"config-{user}", free_port(), env.topic(kafka, 1, str(user))
        config.mkdir(0o755)
        os.chown(config, user, user)
        buildah("run", f"--user={user}", f"--volume={config}:/etc/closedloop", container, "closedloopctl", "init", "/etc/closedloop",
                *documented_init_options(), "--brokers", kafka.bootstrap, "--topic", topic, "--rep", f"ana{user}@example.com",
                "--smtp", f"smtp://127.0.0.1:{receivers.ports['smtp']}")
        main = config / "closedloopd.conf"
        main.write_text(main.read_text().replace("0.0.0.0:8080", f"127.0.0.1:{port}").replace("0.0.0.0:9464", f"127.0.0.1:{free_port()}"))
        with buildah.daemon(env, ["run", f"--volume={config}:/etc/closedloop:ro", container]):
            assert complain(port, "/intake/typeform", (config / "credentials/webhook").read_text().strip()) == 200
            await_alert(receivers, f"ana{user}@", "Marta Reis")
        buildah("run", container, "find", "/var/lib/closedloop", "-mindepth", "1", "-delete")


def test_the_image_turns_a_signed_webhook_into_an_alert(env: Env):
    buildah, receivers = Buildah(env), env.receivers(smtp=0)
    container = buildah("from", "--quiet", f"oci-archive:{buildah.image()}")
    pod = Pod(env.folder, "sqlite", servers(env, receivers) | {"operators =": 'holidays = [ "holidays/de.ics" ]; operators ='})
    mounts = {pod.config.path: "/etc/closedloop:ro", pod.secrets.path: "/run/secrets:ro",
              env.folder / "run": "/run/closedloop", env.folder / "data": "/var/lib/closedloop"}
    for path in mounts:
        path.mkdir(exist_ok=True)
    run = ["run", *(f"--volume={path}:{inside}" for path, inside in mounts.items()), container]
    assert buildah(*run, "sh", "-c", "id -u; command -v systemctl gcc || true") == "10001"

    for customer in "Marta", "Omar":
        checked(["sh", "-c", 'chgrp -R 10001 "$@" && chmod -R g+rwX "$@"', "fsGroup", *mounts])
        with buildah.daemon(env, run):
            assert [pod.complain(customer, secret) for secret in ("wrong", "first", "first")] == [401, 200, 200]
            await_alert(receivers, "ana@", customer)
            eventually(lambda: list(env.folder.glob("data/backups/*.db")), "a backup is made")
    assert len({mail["Message-ID"] for _, mail in receivers.mails() if "ana@" in mail["To"]}) == 2


@pytest.mark.parametrize("variant", ["sqlite", "postgresql"])
def test_the_manifests_match_the_kubernetes_schemas(env: Env, variant: str):
    if not shutil.which("kubectl") or not shutil.which("kubernetes-validate"):
        raise Skipped("it needs kubectl and kubernetes-validate")
    manifests = env.folder / "manifests.yaml"
    manifests.write_text(checked(["kubectl", "kustomize", ROOT / "conf/kubernetes" / variant]))
    assert "passed for resource statefulset" in checked(["kubernetes-validate", "--strict", manifests])
