"""A mapping that does not fit the messages: noticed by the service, mended by an administrator, and nobody was forgotten."""

from __future__ import annotations

import subprocess

from harness.core import CTL, SOURCE, Env, answers, eventually, raw_line, unhappy
from engine.test_daemon import check_books, settled

WRONG = {"sources.d/survey.conf": {"source.fields.customer": "customer.idd"}}


def unhappy_ones(count: int) -> list[dict]:
    made = answers(count)
    for answer in made:
        answer["answers"] = {"nps": 1}
        answer["account"]["territory"] = "UKI"
    return made


def shown(daemon, *arguments) -> str:
    return subprocess.run([str(CTL), "-s", daemon.socket, *arguments], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          check=False).stdout


def test_a_wrong_path_for_the_customer_is_noticed_after_twenty_answers(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers, WRONG | {"closedloopd.conf": {"operators": ["joe"]}})).start()
    kafka.produce(topic, unhappy_ones(20))
    eventually(lambda: not daemon.ctl("status")["well"], "status says so")
    trouble = daemon.ctl("status")["troubles"][0]
    assert trouble["source"] == SOURCE and "customer.idd" in trouble["words"] and "customer.id," in trouble["words"], trouble
    assert shown(daemon, "status").startswith("UNHEALTHY: a mapped field is missing from all responses")
    eventually(lambda: "customer.idd" in str(list(receivers.records())), "an operator is told")
    eventually(lambda: daemon.ctl("status")["anonymous"] == [{**daemon.ctl("status")["anonymous"][0], "territory": "UKI",
                                                              "answers": 20}], "they are counted")
    assert daemon.metric("closedloop_source_misfits", f'source="{SOURCE}"') == 1
    assert daemon.metric("closedloop_responses_total", 'outcome="anonymous"') == 20
    env.fault("Configuration: a wrong path for the customer in sources.d", within=20,
              over="mend the path, closedloopctl reload, closedloopctl replay --source SOURCE --since TIME",
              noticed="closedloopctl status, the operators and closedloop_source_misfits say which field, where it was looked "
                      "for, and which keys are there", logged="a mapped field is missing from all responses")
    assert daemon.stop() == 0


def test_after_the_path_was_mended_one_command_judges_again_what_was_passed_over(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka, partitions=3)
    path = env.config(kafka, topic, receivers, WRONG)
    daemon = env.daemon(path).start()
    made = answers(1000)
    produced = kafka.produce(topic, made)
    unhappy_count = sum(map(unhappy, made))
    eventually(lambda: daemon.metric("closedloop_responses_total", 'outcome="anonymous"') == unhappy_count, "all are passed over")
    survey = env.folder / "etc" / "sources.d" / "survey.conf"
    survey.write_text(survey.read_text(encoding="utf-8").replace("customer.idd", "customer.id"), encoding="utf-8")
    eventually(lambda: not daemon.ctl("status")["well"], "it is noticed")
    daemon.ctl("reload")
    assert daemon.stop() == 0
    daemon.start()
    said = " ".join(shown(daemon, "status").split())
    assert said.startswith("UNHEALTHY: skipped responses have not been replayed"), said
    assert f"closedloopctl replay --source {SOURCE} --since 20" in said, said
    eventually(lambda: daemon.ctl("status")["kafka"]["health"] == "ok", "Kafka is read")
    eventually(lambda: daemon.ctl("status")["kafka"]["partitions_unknown"] == 0, "it knows where each partition ends")
    places = daemon.ctl("status")["kafka"]["partitions"]
    again = daemon.ctl("replay", "--source", SOURCE, "--since", "2 days")
    assert (again["read"], again["unhappy"], again["known"]) == (1000, unhappy_count, 0), again
    assert again["opened"] + again["joined"] == unhappy_count > 0 == again["without_customer"], again
    assert daemon.ctl("status")["kafka"]["partitions"] == places, "normal reading stands where it stood"
    assert "have not been replayed" not in shown(daemon, "status")
    second = daemon.ctl("replay", "--topic", topic, "--since", made[0]["submitted_at"])
    assert second["known"] == unhappy_count and second["opened"] == second["joined"] == 0, second
    one = daemon.ctl("replay", "--source", SOURCE, "--partition", 1, "--from", 5, "--to", 9)
    assert one["read"] == 4, one
    settled(daemon, produced, receivers)
    check_books(env, daemon, produced, receivers)


def test_a_kill_while_it_judges_again_is_harmless(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers, WRONG)).start()
    produced = kafka.produce(topic, unhappy_ones(3000))
    eventually(lambda: daemon.metric("closedloop_responses_total", 'outcome="anonymous"') == 3000, "all are passed over")
    survey = env.folder / "etc" / "sources.d" / "survey.conf"
    survey.write_text(survey.read_text(encoding="utf-8").replace("customer.idd", "customer.id"), encoding="utf-8")
    daemon.ctl("reload")
    with subprocess.Popen([str(CTL), "-s", daemon.socket, "replay", "--source", SOURCE, "--since", "1 day"],
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
        receivers.await_records(100)
        daemon.kill()
    daemon.start()
    again = daemon.ctl("replay", "--source", SOURCE, "--since", "1 day")
    assert again["read"] == 3000 and again["known"] > 0 and again["known"] + again["opened"] + again["joined"] == 3000, again
    settled(daemon, produced, receivers)
    check_books(env, daemon, produced, receivers)


def test_what_became_of_any_answer_can_be_asked(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers)).start()
    called, content, nobody, old = unhappy_ones(4)
    for answer, name in ((called, "r-called"), (content, "r-content"), (nobody, "r-nobody"), (old, "r-old")):
        answer["response_id"] = name
        answer["customer"]["id"] = "c-1"
    content["answers"] = {"nps": 10}
    del nobody["customer"]["id"]
    old["submitted_at"] = "2026-01-01T00:00:00Z"
    old["customer"]["id"] = "c-old"
    kafka.produce(topic, [called, content, nobody, old, called])
    kafka.produce_raw(topic, [raw_line(b'{"response_id": "r-broken", ')])
    eventually(lambda: daemon.ctl("status")["answers_read"] == 6, "all are read")
    assert "in case 1" in shown(daemon, "why", "--response", "r-called")
    assert "no call is needed" in shown(daemon, "why", "--response", "r-content")
    assert "it has no customer" in shown(daemon, "why", "--response", "r-nobody")
    assert "in case 2" in shown(daemon, "why", "--response", "r-old")
    assert "cannot be read: not JSON" in shown(daemon, "why", "--response", "r-broken")
    again = shown(daemon, "why", "--response", "r-called", "--since", "1 day")
    assert "an ignored duplicate of the response in case 1" in again, again
    nothing = shown(daemon, "why", "--response", "r-none")
    assert "Nothing was found in Kafka. Searched 6 records from the last week" in nothing, nothing
    customer = daemon.ctl("why", "--customer", "c-1")
    assert [case["number"] for case in customer["cases"]] == [1], customer
    assert [(found["offset"], found["case"], found["repeated"]) for found in customer["in_kafka"]] == [
        (0, 1, False), (1, 0, False), (4, 1, True)], customer
    assert daemon.stop() == 0


def test_without_a_broker_it_is_said_that_nothing_could_be_read_again(env: Env):
    kafka, receivers = env.kafka(True), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers)).start()
    produced = kafka.produce(topic, unhappy_ones(3))
    settled(daemon, produced, receivers)
    kafka.stop()
    said = shown(daemon, "replay", "--source", SOURCE, "--since", "1 day")
    assert "(records read: 0): " in said and "nobody will be notified twice" in said, said
    said = shown(daemon, "why", "--response", "r-none")
    assert "The Kafka search is incomplete" in said and "Nothing was found" not in said
    assert daemon.stop() == 0, daemon.log_tail()
