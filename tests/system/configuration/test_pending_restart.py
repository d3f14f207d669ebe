"""Settings that a reload has read but that only a restart applies."""

import json
import subprocess

from delivery.test_customer_messages import DATABASES, Shop, link, text
from harness.company import complaint
from harness.core import CTL, Env, eventually, free_port
from harness.forms import Page


def shop_new(env: Env, database: str = "sqlite") -> Shop:
    shop = Shop(env, database)
    shop.main["metrics"] = {"listen": f"127.0.0.1:{free_port()}"}
    return shop


def reload(shop: Shop, settings: dict) -> dict:
    shop.main |= settings
    shop.configure()
    shop.ctl("reload")
    return shop.ctl("status")


@DATABASES
def test_no_link_is_sent_until_the_pages_are_served(env: Env, database: str) -> None:
    shop = shop_new(env, database)
    sections = {name: shop.main.pop(name) for name in ("web", "customer_messages")}
    shop.start()
    status = reload(shop, sections)
    assert status["restart_needed"] == ["web.listen", "web.url"]
    assert [(trouble["problem"], trouble["words"]) for trouble in status["troubles"]] == [
        ("restart_needed", "until then, notifications have no links; messages to customers are held")]

    shop.produce(complaint("Marta", "ana", mail="marta@example.org"))
    assert shop.listen not in text(shop.mail("ana@example.com", "Marta"))
    eventually(lambda: "a restart is needed to serve" in json.dumps(shop.ctl("deliveries")), "the customer's message waits")
    assert not shop.mails("marta@example.org")

    shop.kill()
    assert Page(link(shop.mail("marta@example.org", "will be in touch"))).status == 200
    status = shop.ctl("status")
    assert status["restart_needed"] == [] and status["troubles"] == []


def test_links_keep_the_previous_listener_and_status_lists_the_change_until_it_is_undone(env: Env) -> None:
    shop = shop_new(env).start()
    before, listen = shop.main["web"], f"127.0.0.1:{free_port()}"
    for _ in range(2):
        status = reload(shop, {"web": before | {"listen": listen, "url": f"http://{listen}"}})
        assert status["restart_needed"] == ["web.listen", "web.url"] and status["troubles"] == []
    assert "restart      needed to apply web.listen, web.url\n" in shop.output("status")
    doctor = subprocess.run([CTL, "--json", "doctor", "-c", shop.daemon.config], capture_output=True, check=False)
    assert ("warning", "a restart is needed to apply web.listen") in [
        (finding["level"], finding["words"]) for finding in json.loads(doctor.stdout)["findings"]]

    shop.produce(complaint("Marta", "ana", mail="marta@example.org"))
    assert shop.url in text(shop.mail("ana@example.com", "Marta"))
    assert Page(link(shop.mail("marta@example.org", "will be in touch"))).status == 200

    assert reload(shop, {"web": before})["restart_needed"] == []
    assert "restart  " not in shop.output("status")
