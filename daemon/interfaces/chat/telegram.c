#include "chat/telegram.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/notice.h"
#include "case/retry.h"
#include "channels/receiver.h"
#include "commands/message_reply.h"
#include "rules/timestamp.h"
#include "deliver/answer.h"
#include "deliver/transport.h"
#include "text/sink.h"

enum {
        ASKS_SECONDS = 50, /* Telegram ends a question after that */
        WORDS_BYTES = 256,
        TOAST_BYTES_MAX = 190 /* of 200 characters */
};

typedef struct Bot Bot;

struct TelegramDoor {
        const Backend *backend;
        sd_event *event;
        Transport *transport;
        Bot *bots;
};

/* Somebody's answer, under way. One at a time: what they do stays in its order. */
typedef struct ChatAnswer {
        Bot *bot;
        Arena *arena;
        Config *config; /* a reference: the person's */
        int64_t number, chat;
        Text query;      /* id of a button that was pressed; absent: words */
        Text pressed;    /* "spoke+TOKEN": the button, or one of those under the message that the words reply to */
        int64_t message; /* with the words */
        bool is_reply;   /* they are below a message, which may have no buttons any more */
        size_t next_person;
        MessageReply reply;
} ChatAnswer;

struct Bot {
        TelegramDoor *door;
        Bot *next;
        Config *config; /* a reference: the channel's */
        const Channel *channel;
        sd_event_source *timer;
        int64_t next_number;
        int failures;
        bool is_busy; /* it asks, or answers: one at a time, however fast people write */
        bool is_gone;
        bool rests; /* another instance asks: Telegram refuses two at once */
        ChatAnswer *answer;
        char why[WORDS_BYTES]; /* it fails */
};

static void bot_ask(Bot *bot);

static bool is_polled(const Channel *channel)
{
        return channel->has_buttons && channel->driver->replies == REPLIES_BY_POLLING;
}

static Bot *bot_free(Bot *bot)
{
        (void)sd_event_source_disable_unref(bot->timer);
        (void)config_unref(bot->config);
        free(bot);
        return NULL;
}

/* Its connection, or the backend, may still have it. */
static void bot_leave(Bot *bot)
{
        Bot **at = &bot->door->bots;
        bot->is_gone = true;
        if (bot->is_busy || bot->answer)
                return;
        while (*at != bot)
                at = &(*at)->next;
        *at = bot->next;
        (void)bot_free(bot);
}

/* ---- asking ------------------------------------------------------------------------------------------------------ */

static void bot_post(Bot *bot, const char *method, Buffer *body, Span timeout, bool is_question)
{
        Channel way = *bot->channel;
        way.timeout = timeout;
        Exchange *x = transport_open(bot->door->transport, &way);
        x->url = receiver_method(&way, method, x->arena);
        x->headers = TEXT("content-type: application/json\r\n");
        x->body = arena_text(x->arena, buffer_text(body));
        x->is_question = is_question;
        x->userdata = bot;
        bot->is_busy = true;
        transport_start(x);
}

static int on_timer(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        bot_ask(userdata);
        return 0;
}

static void bot_wait(Bot *bot)
{
        must(sd_event_source_set_time_relative(bot->timer, (uint64_t)retry_pause(bot->failures++).us) >= 0);
        must(sd_event_source_set_enabled(bot->timer, SD_EVENT_ONESHOT) >= 0);
}

/* One at a time: an answer of Telegram's then fits into what is read of it, whatever people write. */
static void bot_ask(Bot *bot)
{
        bot->rests = !committer_has_duty(bot->door->backend->committer, DUTY_TELEGRAM);
        if (bot->rests) {
                bot->why[0] = '\0';
                bot->next_number = 0; /* after a quiet week Telegram counts from anywhere */
                return;
        }
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_members(&w, J_INTEGER("offset", bot->next_number), J_INTEGER("limit", 1),
                     J_INTEGER("timeout", ASKS_SECONDS));
        json_field_open(&w, "allowed_updates", '[');
        json_put_text(&w, TEXT("callback_query"));
        json_put_text(&w, TEXT("message"));
        json_close(&w, ']');
        json_close(&w, '}');
        bot_post(bot, "getUpdates", &b, span_times(SPAN_SECOND, ASKS_SECONDS + 10), true);
}

/* ---- answering --------------------------------------------------------------------------------------------------- */

/* is_late: it could not be kept now, and comes again. */
static void answer_end(ChatAnswer *a, bool is_late)
{
        Bot *bot = a->bot;
        bot->answer = NULL;
        if (!is_late)
                bot->next_number = a->number + 1;
        (void)config_unref(a->config);
        (void)arena_free(a->arena);
        if (bot->is_gone)
                bot_leave(bot);
        else if (is_late)
                bot_wait(bot);
        else if (!bot->is_busy)
                bot_ask(bot);
}

/* Buttons below a question, signed like those of the message that was replied to. */
static void choices_put(JsonWriter *w, const ChatAnswer *a)
{
        Text token = a->pressed, kind;
        if (!a->reply.choices || !text_split(&token, '+', &kind))
                return;
        json_field_open(w, "reply_markup", '{');
        json_field_open(w, "inline_keyboard", '[');
        for (const ReplyKind *choice = a->reply.choices; *choice != REPLY_NOTE; choice++) {
                const char *label = phrase(language_find(a->reply.person->language), reply_ready(*choice));
                Text data = arena_join(a->arena, text_from(reply_kind_text(*choice)), TEXT("+"), token);
                json_open(w, '[');
                json_object(w, J_WORD("text", label), J_TEXT("callback_data", data));
                json_close(w, ']');
        }
        json_close(w, ']');
        json_close(w, '}');
}

/* Where it was pressed, or below the words. Without words a button only stops to look pressed. */
static void answer_say(ChatAnswer *a, Text words, bool is_refused)
{
        Buffer b = buffer_in(a->arena);
        JsonWriter w = json_writer(&b);
        Text said = arena_capital(a->arena, a->query.data ? text_cut(words, TOAST_BYTES_MAX) : words);
        json_open(&w, '{');
        if (a->query.data) {
                json_members(&w, J_TEXT("callback_query_id", a->query), J_TEXT("text", said),
                             J_BOOL("show_alert", is_refused));
        } else {
                json_members(&w, J_INTEGER("chat_id", a->chat), J_TEXT("text", said));
                json_key(&w, "reply_parameters");
                json_object(&w, J_INTEGER("message_id", a->message), J_BOOL("allow_sending_without_reply", true));
                choices_put(&w, a);
        }
        json_close(&w, '}');
        bot_post(a->bot, a->query.data ? "answerCallbackQuery" : "sendMessage", &b, a->bot->channel->timeout, false);
        answer_end(a, false);
}

/* ---- whose it is ------------------------------------------------------------------------------------------------- */

static bool is_their_chat(const ChatAnswer *a, const Channel *channel)
{
        int64_t chat;
        return channel && is_polled(channel) && text_equal(channel->url, a->bot->channel->url) &&
               text_integer(channel->to, &chat) && chat == a->chat;
}

/* Who reads this chat; there may be several in people.csv, and the button knows for whom it was made. */
static const Person *person_next(ChatAnswer *a)
{
        const Roster *roster = &a->config->roster;
        while (a->next_person < roster->person_count) {
                const Person *p = &roster->persons[a->next_person++];
                for (size_t i = 0; i < p->channel_count; i++)
                        if (is_their_chat(a, config_channel(a->config, p->channels[i])) &&
                            roster_person(roster, p->id, clock_wall()) == p)
                                return p;
        }
        return NULL;
}

static void reply_try(ChatAnswer *a)
{
        const Person *person = person_next(a);
        a->reply.person = person ? person : a->reply.person;
        if (person)
                message_reply_find(&a->reply);
        else if (a->reply.person) /* one of ours, with a message that names no case of theirs */
                answer_say(a,
                           text_from(phrase(language_find(a->reply.person->language),
                                            PHRASE("we can no longer tell which case this is about"))),
                           true);
        else if (a->query.data)
                answer_say(a, TEXT(""), false);
        else
                answer_end(a, false);
}

static void on_reply(MessageReply *r)
{
        ChatAnswer *a = r->userdata;
        if (r->is_put_off)
                answer_end(a, true);
        else if (r->case_number == 0 && !r->said)
                reply_try(a);
        else if (r->said)
                answer_say(a, text_from(r->said), r->is_refused || r->asks_when);
        else
                message_reply_act(r);
}

/* ---- what came --------------------------------------------------------------------------------------------------- */

/* Any of the buttons says which case it is about. */
static Text button_first(const JsonValue *message)
{
        const JsonValue *rows = json_get(json_get(message, TEXT("reply_markup")), TEXT("inline_keyboard"));
        for (JsonWalk row = json_walk(rows); json_next(&row);)
                for (JsonWalk button = json_walk(row.value); json_next(&button);) {
                        Text data = json_text(json_get(button.value, TEXT("callback_data")));
                        if (data.data)
                                return data;
                }
        return TEXT_NONE;
}

/* False: nothing that anybody waits for an answer to, such as what is said in a group. */
static bool answer_read(ChatAnswer *a, const JsonValue *update)
{
        const JsonValue *query = json_get(update, TEXT("callback_query")), *message = json_get(update, TEXT("message"));
        const JsonValue *from = json_get(query ? query : message, TEXT("from"));
        MessageReply *r = &a->reply;
        if (!json_integer(json_get(from, TEXT("id")), &a->chat)) /* of a chat with one person it is the chat's, too */
                return false;
        a->query = json_text(json_get(query, TEXT("id")));
        if (query) {
                a->pressed = json_text(json_get(query, TEXT("data")));
                r->key = arena_textf(a->arena, "telegram " TEXT_F, TEXT_ARG(a->query));
        } else {
                (void)json_integer(json_get(message, TEXT("message_id")), &a->message);
                int64_t date; /* a button press has none */
                if (json_integer(json_get(message, TEXT("date")), &date))
                        (void)timestamp_of_record(date, clock_wall(), &r->sent_at);
                r->words = json_text(json_get(message, TEXT("text")));
                r->key = arena_textf(a->arena, "telegram %lld/%lld", (long long)a->chat, (long long)a->message);
                const JsonValue *about = json_get(message, TEXT("reply_to_message"));
                a->is_reply = about != NULL;
                a->pressed = button_first(about);
        }
        int64_t chat;
        bool is_private = json_integer(json_get(json_get(message, TEXT("chat")), TEXT("id")), &chat) && chat == a->chat;
        return query || (is_private && r->words.data);
}

/* A chat's number has to be known before anybody can be told there. */
static void number_say(ChatAnswer *a)
{
        answer_say(a,
                   arena_textf(a->arena, "Your chat ID is %lld. Use it as \"to\" in your channel.", (long long)a->chat),
                   false);
}

static void hint_say(ChatAnswer *a)
{
        const Person *person = person_next(a);
        if (person)
                answer_say(a,
                           text_from(phrase(language_find(person->language),
                                            PHRASE("Please reply directly to the message about the case."))),
                           false);
        else
                answer_end(a, false);
}

static void answer_take(Bot *bot, const JsonValue *update, int64_t number, Arena *arena)
{
        ChatAnswer *a = bot->answer = arena_new_of(arena, ChatAnswer);
        *a = (ChatAnswer){
                .bot = bot, .arena = arena, .number = number, .config = config_ref(*bot->door->backend->config)
        };
        MessageReply *r = &a->reply;
        *r = (MessageReply){ .backend = bot->door->backend,
                             .arena = arena,
                             .door = text_from(bot->channel->driver->type),
                             .config = a->config,
                             .done = on_reply,
                             .userdata = a };
        if (!answer_read(a, update)) {
                answer_end(a, false);
        } else if (!a->query.data && text_starts(r->words, TEXT("/"))) {
                number_say(a);
        } else if (!a->pressed.data && !a->is_reply) {
                hint_say(a);
        } else {
                Text kind, rest = a->pressed;
                r->address = a->pressed;
                if (a->query.data && text_split(&rest, '+', &kind))
                        (void)message_reply_choose(r, kind);
                reply_try(a);
        }
}

/* ---- polling ----------------------------------------------------------------------------------------------------- */

static void bot_fail(Bot *bot, Text why)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Text words = sink_log(arena, secrets_hide(bot->channel, why, arena));
        if (!bot->why[0])
                notice_log(NOTICE_ANSWERS_UNREACHABLE, about_channel(bot->channel->name),
                           "channel \"" TEXT_F "\": \"" TEXT_F "\"", TEXT_ARG(bot->channel->name), TEXT_ARG(words));
        (void)snprintf(bot->why, sizeof(bot->why), "channel \"" TEXT_F "\": " TEXT_F, TEXT_ARG(bot->channel->name),
                       TEXT_ARG(words));
        bot_wait(bot);
}

static void bot_works(Bot *bot)
{
        if (bot->why[0])
                notice_log(NOTICE_ANSWERS_AGAIN, about_channel(bot->channel->name), "channel \"" TEXT_F "\"",
                           TEXT_ARG(bot->channel->name));
        bot->why[0] = '\0';
        bot->failures = 0;
}

/* What is too long, or no JSON, would come again for ever: its number stands before all that people write. */
static bool bot_skip(Bot *bot, Text body)
{
        const Text member = TEXT("\"update_id\":");
        const char *at = memmem(body.data, body.len, member.data, member.len);
        Text number = at ? text_from_offset(body, (size_t)(at - body.data) + member.len) : TEXT("");
        number = text_trim((Text){ number.data, strcspn(number.data, ",}") });
        int64_t value;
        if (!text_integer(number, &value))
                return false;
        bot->next_number = value + 1;
        return true;
}

static void bot_hear(Bot *bot, const Reply *reply)
{
        const Span at_once = SPAN_SECOND;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const JsonValue *root = NULL;
        int64_t number;
        Text body = arena_text(arena, reply->body.data ? reply->body : TEXT(""));
        bool is_json = reply->fault == FAULT_NONE && json_read_in(arena, body, &root) == JSON_FAULT_NONE;
        if (reply->status == 200 && !is_json && bot_skip(bot, body)) {
                bot_ask(bot);
                return;
        }
        if (!is_json || !json_is_true(json_get(root, TEXT("ok")))) {
                Text said = json_text(json_get(root, TEXT("description")));
                bot_fail(bot, said.data ? said : reply->reason.data ? reply->reason : TEXT("unexpected response"));
                return;
        }
        bot_works(bot);
        const JsonValue *update = json_at(json_get(root, TEXT("result")), 0);
        if (json_integer(json_get(update, TEXT("update_id")), &number))
                answer_take(bot, update, number, steal(arena));
        else if (reply->took.us < at_once.us) /* who does not wait would be asked without end */
                bot_wait(bot);
        else
                bot_ask(bot);
}

static void on_answer(void *userdata UNUSED, Exchange *x, const Reply *reply)
{
        Bot *bot = x->userdata;
        bot->is_busy = false;
        if (bot->is_gone)
                bot_leave(bot);
        else if (x->is_question)
                bot_hear(bot, reply);
        else
                bot_ask(bot);
        transport_close(x);
}

/* ---- building ---------------------------------------------------------------------------------------------------- */

static Bot *bot_of(const TelegramDoor *door, const Channel *channel)
{
        Bot *bot = door->bots;
        while (bot && (bot->is_gone || !text_equal(bot->channel->url, channel->url)))
                bot = bot->next;
        return bot;
}

static void bot_configure(TelegramDoor *door, Config *config, const Channel *channel)
{
        Bot *bot = bot_of(door, channel);
        bool is_new = !bot;
        if (is_new) {
                bot = calloc(1, sizeof(*bot));
                must(bot != NULL);
                *bot = (Bot){ .door = door, .next = door->bots };
                door->bots = bot;
                must(sd_event_add_time(door->event, &bot->timer, CLOCK_MONOTONIC, UINT64_MAX, 0, on_timer, bot) >= 0);
        }
        if (bot->config == config)
                return;
        (void)config_unref(bot->config);
        bot->config = config_ref(config);
        bot->channel = channel;
        bool is_waiting = !is_new && !bot->is_busy && !bot->answer;
        if (is_waiting) /* somebody may have mended what was wrong */
                must(sd_event_source_set_enabled(bot->timer, SD_EVENT_OFF) >= 0);
        if (is_new || is_waiting)
                bot_ask(bot);
}

void telegram_door_configure(TelegramDoor *door)
{
        Config *config = *door->backend->config;
        for (size_t i = 0; i < config->channel_count; i++)
                if (is_polled(&config->channels[i]))
                        bot_configure(door, config, &config->channels[i]);
        for (Bot *bot = door->bots, *next; bot; bot = next) {
                next = bot->next;
                if (bot->config != config && !bot->is_gone)
                        bot_leave(bot);
        }
}

void telegram_door_tick(TelegramDoor *door)
{
        for (Bot *bot = door->bots; bot; bot = bot->next)
                if (bot->rests)
                        bot_ask(bot);
}

const char *telegram_door_state(const TelegramDoor *door)
{
        for (const Bot *bot = door ? door->bots : NULL; bot; bot = bot->next)
                if (bot->why[0] && !bot->is_gone)
                        return bot->why;
        return NULL;
}

int telegram_door_new(sd_event *event, const Backend *backend, TelegramDoor **ret)
{
        TelegramDoor *door = calloc(1, sizeof(*door));
        must(door != NULL);
        *door = (TelegramDoor){ .backend = backend, .event = event };
        int r = transport_new(event, on_answer, door, &door->transport);
        if (r < 0) {
                free(door);
                return r;
        }
        telegram_door_configure(door);
        *ret = door;
        return 0;
}

TelegramDoor *telegram_door_free(TelegramDoor *door)
{
        if (!door)
                return NULL;
        (void)transport_free(door->transport);
        while (door->bots) {
                Bot *bot = door->bots;
                door->bots = bot->next;
                if (bot->answer) {
                        (void)config_unref(bot->answer->config);
                        (void)arena_free(bot->answer->arena);
                }
                (void)bot_free(bot);
        }
        free(door);
        return NULL;
}
