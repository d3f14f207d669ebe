"""doctor checks the database of a stopped daemon, and whether web.url leads to the running one."""

from harness.chats import page
from harness.core import Env, answers, eventually
from storage.test_store_faults import damage

from monitoring.test_night import doctor, levels


def test_doctor_verifies_a_stopped_database_and_leaves_its_files_alone(env: Env):
    def store_finding(code):
        before = {path: path.read_bytes() for path in folder.iterdir() if path.is_file()}
        exit_code, found, said = doctor(env)
        assert exit_code == code, said
        assert {path: path.read_bytes() for path in folder.iterdir() if path.is_file()} == before
        return found["store"][0]

    kafka, folder = env.kafka(), env.folder / "state ?#50%"
    folder.mkdir()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), {"closedloopd.conf": {"store.sqlite": str(folder / "x.db")}}))
    kafka.produce(topic, answers(50))
    daemon.start()
    eventually(lambda: daemon.ctl("cases"), "cases")
    assert "integrity" not in doctor(env)[1]["store"][0]["words"], "a running daemon checks it itself"

    daemon.kill()
    assert (folder / "x.db-wal").exists()
    assert "passed the integrity check" in store_finding(0)["words"]
    assert daemon.start().stop() == 0
    assert "passed the integrity check" in store_finding(0)["words"]

    damage(daemon.store, "cases")
    finding = store_finding(69)
    assert finding["level"] == "fault" and "is corrupt" in finding["words"] and "--restore" in finding["advice"], finding


def test_doctor_warns_unless_web_url_reaches_this_installation(env: Env):
    def pages_finding(url):
        env.config(kafka, topic, receivers, {"closedloopd.conf": {"web": web | {"url": url}}})
        code, found, said = doctor(env)
        assert code == 0, said
        return "{level}: {words}".format(**found["pages"][0])

    kafka, receivers, web = env.kafka(), env.receivers(), page(env)
    topic, own = env.topic(kafka), f"http://{web['listen']}"
    daemon = env.daemon(env.config(kafka, topic, receivers, {"closedloopd.conf": {"web": web | {"url": own}}})).start()
    assert pages_finding(own) == f"ok: web.url {own} reaches this installation"

    other = receivers.url("/other")
    for status, words in ((200, "not from this installation"), (502, "not from this installation"), (401, "a login")):
        receivers.http("/other/installation", {"status": status})
        finding = pages_finding(other)
        assert finding.startswith("warning") and words in finding, finding
    assert pages_finding("http://127.0.0.1:1").startswith("warning: web.url http://127.0.0.1:1 is not reachable")

    assert daemon.stop() == 0
    assert levels(doctor(env)[1], "pages") == {"note"}


def test_doctor_does_not_contact_the_example_url_of_the_manual(env: Env):
    kafka, proxy = env.kafka(), env.receivers()
    main = {"web": page(env), "proxy": {"url": proxy.url("")}}  # so that a request would stay on this machine
    env.daemon(env.config(kafka, env.topic(kafka), proxy, {"closedloopd.conf": main})).start()
    (finding,) = doctor(env)[1]["pages"]
    assert finding["level"] == "warning" and "https://loop.example.com is an example" in finding["words"], finding
