"""Answers in the chat itself: buttons under the alert, words in reply to it, and messages that say how it is now."""

from __future__ import annotations

import time
from datetime import datetime
from typing import Any

from harness.core import PEOPLE, Daemon, Env, answers, eventually
from mocks.telegram import Telegram

ANA, JOE, STRANGER = 101, 102, 999


class Chat:
    """Ana and her manager Joe have Telegram and nothing else; Maria is unhappy."""

    def __init__(self, env: Env, at: datetime | None = None, **settings: Any):
        self.bot = env.cleanup.enter_context(Telegram())
        kafka = env.kafka()
        self.topic = env.topic(kafka)
        url = env.folder / "bot.secret"
        url.touch(0o600)
        url.write_text(self.bot.url(), encoding="ascii")
        channels = tuple({"name": f"tg-{who}", "type": "telegram", "url": {"file": str(url)}, "to": str(chat),
                          "private_network": True, "plain_http": True} for who, chat in (("ana", ANA), ("joe", JOE)))
        people = [row | ({"channels": f"tg-{row['id']}"} if row["id"] in ("ana", "joe") else {}) for row in PEOPLE]
        self.daemon: Daemon = env.daemon(env.config(kafka, self.topic, None, {
            "people.csv": people, "channels.d/chats.conf": {"channels": channels}, **settings})).start()
        answer = answers(1, at=at)[0] | {"response_id": "r-1"}
        answer["answers"] = {"nps": 2, "reason": "Nobody called back."}
        answer["account"]["territory"] = "UKI"
        kafka.produce(self.topic, [answer])
        self.alert = eventually(lambda: next(iter(self.bot.of(ANA)), None), "Ana is told")[0]

    def case(self) -> dict:
        return self.daemon.ctl("case", 1)["case"]

    def labels(self, number: int) -> list[str]:
        return [label for label, _ in self.bot.messages[number]["buttons"]]

    def says(self, query: str) -> dict:
        return eventually(lambda: self.bot.toast(query), "what came of it is said")


def test_a_rep_answers_with_a_thumb_and_the_message_says_how_it_is_now(env: Env) -> None:
    chat = Chat(env)
    assert "Call " in chat.bot.messages[chat.alert]["text"] and "closedloopctl" not in chat.bot.messages[chat.alert]["text"]
    assert chat.labels(chat.alert) == ["I spoke to them", "I left a message", "I could not reach them", "Not mine"]

    said = chat.says(chat.bot.press(chat.alert, "I left a message"))
    assert said == said | {"text": "Voicemail logged; we'll remind you later", "is_alert": False}
    assert chat.case()["attempts"] == 1

    chat.says(chat.bot.press(chat.alert, "I spoke to them"))
    assert chat.case()["state"] == "contacted"
    eventually(lambda: "Contacted by" in chat.bot.messages[chat.alert]["text"], "the alert says that they were reached")
    assert chat.labels(chat.alert) == ["Close as recovered", "Close as partly recovered", "Close as lost",
                                       "Undo my last action"]

    chat.says(chat.bot.press(chat.alert, "Undo my last action"))
    assert chat.case()["state"] == "open"
    eventually(lambda: "I spoke to them" in chat.labels(chat.alert), "it asks for the call again")
    chat.says(chat.bot.press(chat.alert, "I spoke to them"))
    eventually(lambda: "Close as recovered" in chat.labels(chat.alert), "what was the outcome?")
    chat.says(chat.bot.press(chat.alert, "Close as recovered"))
    assert chat.case() == chat.case() | {"state": "closed", "outcome": "recovered"}
    events = chat.daemon.ctl("case", 1)["events"]
    assert {event["detail"]["door"] for event in events if event["kind"] == "contact"} == {"telegram"}, events
    assert chat.daemon.stop() == 0
    assert "hunter2" not in chat.daemon.log.read_text(encoding="utf-8")


def test_who_was_overtaken_reads_it_and_a_late_thumb_changes_nothing(env: Env) -> None:
    chat = Chat(env)
    chat.daemon.ctl("escalate", 1, "--by", "ana", "--note", "She knows you.")
    plea = eventually(lambda: next(iter(chat.bot.of(JOE)), None), "Joe has been asked to help")[0]
    assert "I spoke to them" in chat.labels(plea)
    chat.says(chat.bot.press(chat.alert, "I spoke to them"))
    eventually(lambda: "Contacted by" in chat.bot.messages[plea]["text"], "Joe's message says that Ana has reached them")
    assert chat.labels(plea) == []
    chat.bot.write(JOE, "Thank you!", answers=plea)
    eventually(lambda: any("We can no longer tell" in message["text"] for _, message in chat.bot.of(JOE)), "his words are with no case")

    chat.daemon.ctl("undo", 1, "--by", "ana")
    chat.daemon.ctl("assign", 1, "--to", "joe")
    chat.daemon.ctl("contact", 1, "--by", "joe")
    eventually(lambda: "Contacted by Joe" in chat.bot.messages[chat.alert]["text"], "Ana's message says that Joe has reached them")
    assert chat.labels(chat.alert) == [], "how it ended is no question to her"
    assert chat.daemon.stop() == 0


def test_a_message_that_arrives_late_or_is_changed_late_says_how_it_is_now(env: Env) -> None:
    chat = Chat(env)
    chat.bot.answers.clear()
    chat.daemon.ctl("escalate", 1, "--by", "ana", "--note", "She knows you.")
    plea = eventually(lambda: next(iter(chat.bot.of(JOE)), None), "Joe has been asked to help")[0]
    chat.bot.changes_refused = 1
    chat.daemon.ctl("contact", 1, "--by", "ana", "--result", "spoke")     # Telegram has not said yet that Joe was told
    chat.bot.answers.set()
    eventually(lambda: "Contacted by Ana" in chat.bot.messages[plea]["text"], "Joe's message says that Ana has reached them")

    eventually(lambda: chat.bot.changes_refused == 0, "the change of Ana's message has failed")
    chat.daemon.ctl("undo", 1, "--by", "ana")
    eventually(lambda: not [row for row in chat.daemon.ctl("deliveries", "--case", 1) if row["state"] == "pending" and row["held"] != "morning"],
               "nothing is tried any more")
    assert "Contacted by" not in chat.bot.messages[chat.alert]["text"] and "I spoke to them" in chat.labels(chat.alert)
    assert chat.daemon.stop() == 0


def test_who_stands_in_is_asked_again_when_their_contact_was_a_mistake(env: Env) -> None:
    people = [row | {"channels": f"tg-{row['id']}" if row["id"] in ("ana", "joe") else row["channels"],
                     "delegate": "ines" if row["id"] == "joe" else "joe"} for row in PEOPLE]
    ladder = ({"after": "0 minutes", "tell": ["owner", "delegate"], "message": "alert", "at": "any time"},
              {"after": "window", "tell": ["manager"], "message": "window-missed", "repeat": "1 day"})
    chat = Chat(env, **{"people.csv": people, "policies.d/one-day.conf": {"policy.ladder": ladder}})
    alert = eventually(lambda: next(iter(chat.bot.of(JOE)), None), "Joe stands in for Ana")[0]
    chat.says(chat.bot.press(alert, "I spoke to them"))
    eventually(lambda: "Undo my last action" in chat.labels(alert), "it can be taken back")
    chat.says(chat.bot.press(alert, "Undo my last action"))
    eventually(lambda: "I spoke to them" in chat.labels(alert), "Joe is asked for the call again")
    assert chat.daemon.stop() == 0


def test_nobody_is_bothered_with_a_message_that_can_no_longer_be_changed(env: Env) -> None:
    chat = Chat(env)
    chat.bot.messages[chat.alert]["chat"] = 0               # "message to edit not found"
    chat.daemon.ctl("contact", 1, "--by", "joe", "--result", "spoke")
    eventually(lambda: {row["state"] for row in chat.daemon.ctl("deliveries", "--case", 1)} == {"accepted", "dropped"},
               "it was tried")
    assert chat.daemon.ctl("status")["outbox"]["failed"] == 0
    assert chat.daemon.stop() == 0
    assert "could not be delivered" not in chat.daemon.log.read_text(encoding="utf-8")


def test_a_button_is_about_what_its_message_says_whatever_has_happened_since(env: Env) -> None:
    chat = Chat(env)
    for what in ("a new pump", "a credit"):
        chat.daemon.ctl("commit", 1, "--by", "ana", "--what", what, "--due", time.strftime("%Y-%m-%d 12:00", time.gmtime(time.time() + 30 * 86400)))
    token = chat.bot.messages[chat.alert]["buttons"][0][1].partition("+")[2]
    chat.bot.messages[chat.alert]["buttons"].append(("Mark as done", f"kept-2+{token}"))    # as of a reminder of the pump
    chat.says(chat.bot.press(chat.alert, "Mark as done"))
    assert chat.says(chat.bot.press(chat.alert, "Mark as done"))["is_alert"]                # a second tap is not the credit
    assert [event["kind"] for event in chat.daemon.ctl("case", 1)["events"]].count("kept") == 1

    chat.says(chat.bot.press(chat.alert, "I spoke to them"))
    eventually(lambda: "Undo my last action" in chat.labels(chat.alert), "it can be taken back")
    chat.daemon.ctl("note", 1, "--by", "ana", "--note", "She is at lunch.")
    chat.says(chat.bot.press(chat.alert, "Undo my last action"))
    assert chat.case()["state"] == "open", "the contact is taken back, not the note"
    assert chat.daemon.stop() == 0


def test_words_in_reply_count_and_other_peoples_thumbs_do_not(env: Env) -> None:
    chat = Chat(env)
    said = chat.says(chat.bot.press(chat.alert, "I spoke to them", by=STRANGER))
    assert said["text"] == "" and chat.case()["state"] == "open"
    said = chat.says(chat.bot.press(chat.alert, "I spoke to them", by=JOE))           # the button was made for Ana
    assert said["is_alert"] and chat.case()["state"] == "open"
    chat.bot.write(ANA, "hello?")
    eventually(lambda: any("Please reply directly to the message" in message["text"] for _, message in chat.bot.of(ANA)), "she is told how")
    chat.bot.write(STRANGER, "/start")
    eventually(lambda: any(str(STRANGER) in message["text"] for _, message in chat.bot.of(STRANGER)), "a number for `to`")
    chat.bot.write(ANA, "Called her", answers=chat.alert)
    question = eventually(lambda: next((n for n, message in chat.bot.of(ANA) if "did you reach them?" in message["text"]), None),
                          "she is asked back")
    chat.bot.press(question, "I left a message")
    eventually(lambda: chat.case()["attempts"] == 1, "her choice is recorded")
    chat.bot.write(ANA, "Called her, all fine", answers=chat.alert)
    eventually(lambda: chat.case()["state"] == "contacted", "her words are a contact")
    eventually(lambda: any("Call logged" in message["text"] for _, message in chat.bot.of(ANA)), "she hears of it")
    assert chat.daemon.stop() == 0


def test_what_strangers_and_groups_write_holds_nobody_up_and_bothers_nobody(env: Env) -> None:
    chat = Chat(env)
    chat.bot.write(STRANGER, "\U0001f44d" * 10000)           # more than is read of an answer
    chat.bot.write(STRANGER, "half of a sign: \ud83d")
    chat.bot.write(STRANGER, "hello")
    chat.bot.write(ANA, "lunch?", group=-100)
    chat.bot.answers.clear()                                # Telegram is slow, while somebody writes and writes
    for _ in range(30):
        chat.bot.write(STRANGER, "/start")
    eventually(lambda: chat.bot.of(STRANGER), "the first is answered")
    chat.bot.answers.set()
    chat.says(chat.bot.press(chat.alert, "I spoke to them"))
    assert chat.case()["state"] == "contacted" and all("Your chat ID" in told["text"] for _, told in chat.bot.of(STRANGER))
    assert not any("Reply to" in told["text"] for _, told in chat.bot.of(ANA))
    chat.bot.poll_seconds_max, polls = 0, chat.bot.polls    # a server, or something before it, that does not wait
    eventually(lambda: chat.bot.polls > polls + 1, "it is asked again")
    begin, polls = time.monotonic(), chat.bot.polls
    eventually(lambda: chat.bot.polls > polls + 1, "and again")
    assert time.monotonic() - begin > 2, "but not without end"
    assert chat.daemon.stop() == 0


def test_what_was_pressed_while_the_service_was_away_or_telegram_was_down_is_not_lost(env: Env) -> None:
    chat = Chat(env)
    chat.daemon.kill()
    query = chat.bot.press(chat.alert, "I could not reach them")
    chat.daemon.start()
    chat.says(query)
    assert chat.case()["attempts"] == 1
    chat.bot.down = True
    eventually(lambda: "Unauthorized" in (chat.daemon.ctl("status")["chats"] or ""), "status says that nothing is fetched")
    query = chat.bot.press(chat.alert, "I spoke to them")
    chat.bot.down = False
    chat.says(query)
    assert chat.case()["state"] == "contacted" and chat.daemon.ctl("status")["chats"] is None
    assert chat.daemon.stop() == 0
    env.fault("Answers: Telegram cannot be asked for them, or another program has the bot", within=60, over=60,
              noticed="closedloopctl status shows the error; what was pressed waits there",
              logged="could not fetch chat replies")
