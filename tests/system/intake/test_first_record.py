"""A new source reads the records that the daemon wrote before it knew where to start in the topic."""

import pytest
from harness.core import Env, eventually
from mocks.fault_time import Faults

from intake.test_kafka_health import MockCluster
from intake.test_poll import Site
from intake.test_survey_webhooks import Platform, complaint


@pytest.mark.parametrize("timestamps", ["CreateTime", "LogAppendTime"])
def test_the_first_polled_record_is_read_although_the_brokers_clock_is_behind(env: Env, timestamps):
    site, faults = Site(env, {"message_timestamp_type": timestamps}), Faults(env.folder)
    faults.clock(600)
    site.daemon.environment |= faults.environment
    site.api.add(1, 0)
    site.daemon.start()
    site.await_alerts(1)
    site.await_polls()
    site.sql("DELETE FROM kafka_offset")      # now the record certainly precedes the lookup
    site.daemon.start()
    eventually(lambda: site.daemon.metric("closedloop_responses_total", 'outcome="repeated"') == 1, "it is read")


def test_the_first_polled_record_is_read_although_the_broker_cannot_look_up_times(env: Env):
    site = Site(env)
    site.kafka = MockCluster(env, "--refuse-offsets", 6, f"{site.topic}:2").bootstrap
    site.daemon = env.daemon(site.configure())
    for number in range(5):
        site.api.add(number, 0)
    site.daemon.start()
    site.await_alerts(*range(5))


def test_a_webhook_from_before_the_first_database_connection_survives_a_restart(env: Env):
    platform, server = Platform(env), env.postgres()
    platform.topic = env.topic(platform.kafka, 1, "single")
    platform.start()
    for number in 1, 2:      # an earlier installation's responses remain history
        assert platform.post(complaint(number)) == 200
        platform.alerts(number)
    assert platform.daemon.stop() == 0
    platform.kafka.produce_lines(platform.topic, [complaint(3).decode()])

    platform.main |= {"store": {"sqlite": None, "postgresql": server.conninfo(), "folder": str(env.folder)}, "kafka.group": platform.topic}
    server.stop()
    platform.daemon = env.daemon(platform.configure("typeform")).start(is_ready=False)
    eventually(lambda: "could not connect to PostgreSQL" in env.logs(), "it waits for the database")
    assert platform.post(complaint(4)) == 200
    platform.daemon.kill()
    server.start()
    platform.daemon.start()
    assert [case["customer"] for case in eventually(lambda: platform.daemon.ctl("cases"), "a case")] == ["c-4"]
