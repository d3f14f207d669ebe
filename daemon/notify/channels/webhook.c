/* webhook.c - a delivery as one JSON document for any system, whose shape is published (docs/api.md) and only grows;
 * or as the channel's own body says. A shared channel gets no word of the customer. */
#include "config/loader.h"
#include "deliver/about.h"
#include "deliver/cloud_event.h"
#include "deliver/reply_rule.h"
#include "deliver/signature.h"
#include "deliver/transport.h"
#include "message/sms.h"
#include "store/id.h"
#include "text/grapheme.h"

enum {
        BODY_BYTES = 2048
}; /* most bodies; longer ones grow */

static void put_case(JsonWriter *w, const Delivery *d, WallTime now, Arena *arena)
{
        const Case *c = d->about->c;
        json_field_open(w, "case", '{');
        case_put_members(w, c, now);
        json_key(w, "owner");
        json_object(w, J_TEXT("id", c->owner), J_TEXT("name", d->about->owner_name));
        Text link = delivery_link(d, arena);
        if (link.data)
                json_field_text(w, "url", link);
        if (d->about->linked && !d->about->channel->is_shared) {
                json_key(w, "linked");
                linked_put_object(w, d->about->linked);
        }
        json_close(w, '}');
}

static void put_response(JsonWriter *w, Response *r, TextList words, bool is_shy)
{
        json_key(w, "response");
        json_open(w, '{');
        json_members(w, J_TEXT("id", r->id), J_TEXT("source", r->source->name), J_TIME("submitted_at", r->submitted),
                     J_TEXT("topic", r->place.topic), J_INTEGER("partition", r->place.partition),
                     J_INTEGER("offset", r->place.offset));
        if (!is_shy) {
                json_key(w, "fields");
                response_write_fields(r, w);
                rules_write_words(words, w);
        }
        json_close(w, '}');
}

static void put_rung(JsonWriter *w, const Delivery *d, Arena *arena)
{
        const Policy *policy = d->about->policy;
        json_key(w, "rung");
        json_open(w, '{');
        json_field_integer(w, "number", d->rung);
        if (policy && (size_t)d->rung < policy->rung_count)
                json_field_text(w, "after", delay_text(arena, policy->ladder[d->rung].after));
        json_members(w, J_WORD("message", message_text(d->message)),
                     J_INTEGER("late_seconds", d->late.us / SPAN_SECOND.us));
        json_close(w, '}');
}

/* ---- as the channel says ---------------------------------------------------------------------------------------- */

/* Those that the URL may have, too: nothing that a customer wrote. A room learns of no severity, but takes one. */
static void own_values_put(const Delivery *d, Arena *arena, Text *values)
{
        const About *about = d->about;
        char id[ID_TEXT_BYTES];
        values[BODY_ID] = arena_text(arena, id_text(d->id, id));
        values[BODY_KEY] = about->c ? arena_text(arena, id_text(about->c->id, id)) : values[BODY_ID];
        values[BODY_TYPE] = text_from(delivery_type(d));
        values[BODY_TOKEN] = about->channel->token.value;
        values[BODY_LOW + (int)(about->channel->is_shared ? SEVERITY_NORMAL : delivery_severity(d))] = TEXT("yes");
        if (about->channel->is_shared)
                return;
        char time[ISO8601_BYTES];
        if (about->c)
                values[BODY_ENDS_AT] = arena_text(arena, wall_format(about->c->window_ends_at, time));
        values[BODY_LINK] = delivery_link(d, arena);
        if (about->customer)
                values[BODY_UNSUBSCRIBE_URL] = about->customer->unsubscribe_url;
        if (about->reader) {
                values[BODY_READER_ID] = about->reader->id;
                const Text phone = values[BODY_READER_PHONE] = phone_dialled(arena, about->reader->phone);
                values[BODY_READER_PHONE_DIGITS] = text_starts(phone, TEXT("+")) ? text_from_offset(phone, 1) : phone;
                values[BODY_READER_EMAIL] = about->reader->email;
        }
}

/* What the customer answered, on one line: they could write one that looks like ours. */
static Text field_value(Response *r, Text name, Arena *arena)
{
        enum {
                FIELD_BYTES_MAX = 16 * 1024
        };
        FieldId field;
        if (!field_find(r->fields, name, &field)) /* it was read by an earlier configuration */
                return TEXT_NONE;
        const Value *value = response_value(r, field);
        Buffer b = buffer_in(arena);
        if (value->type == VALUE_NUMBER)
                return number_written(value->number, arena);
        if (value->type == VALUE_FLAG)
                return value->flag ? TEXT("true") : TEXT_NONE;
        for (size_t i = 0; value->type == VALUE_LIST && i < value->list.count; i++)
                buffer_putf(&b, "%s" TEXT_F, i > 0 ? ", " : "", TEXT_ARG(value->list.items[i]));
        return grapheme_clean(arena, value->type == VALUE_TEXT ? value->text : buffer_text(&b), FIELD_BYTES_MAX);
}

/* A system may know all fields, a person what they need to act. */
static bool may_see_fields(const Delivery *d, const Text *values)
{
        const About *about = d->about;
        return about->response && !about->channel->is_shared &&
               (!about->reader || values[BODY_WORDING + WORDING_TO_ACT].data);
}

static Text own_body(const Delivery *d, WallTime now, Arena *arena)
{
        const Body *body = &d->about->channel->body;
        Text values[BODY_NAMES_MAX] = { 0 };
        Wording wording = delivery_wording(d, now, arena);
        own_values_put(d, arena, values);
        values[BODY_TITLE] = wording.title.len > 0 ? wording.title : TEXT("-");
        values[BODY_TEXT] = wording.body;
        delivery_values(d, now, arena, &values[BODY_WORDING]);
        if (mustache_use(body->template, BODY_SMS) != MUSTACHE_UNUSED) {
                const Sms sms =
                        sms_make(&wording, &values[BODY_WORDING], d->about->customer, delivery_language(d), arena);
                values[BODY_SMS] = sms.text;
                values[BODY_SMS_UNICODE] = sms.is_unicode ? TEXT("yes") : TEXT_NONE;
        }
        for (size_t i = 0; i < body->fields->count && may_see_fields(d, values); i++)
                if (mustache_use(body->template, BODY_FIELDS + i) != MUSTACHE_UNUSED)
                        values[BODY_FIELDS + i] = field_value(d->about->response, body->fields->fields[i].name, arena);
        return body_render(body, values, arena);
}

static Text webhook_url(const Delivery *d, Arena *arena)
{
        Text values[BODY_TITLE] = { 0 };
        if (!d->about->channel->url_template)
                return d->about->channel->url;
        own_values_put(d, arena, values);
        return body_url_render(d->about->channel->url_template, values, arena);
}

/* ---- as it is published ----------------------------------------------------------------------------------------- */

/* All but the end of its data, and its own. */
static void message_open(JsonWriter *w, const Delivery *d, WallTime now, Arena *arena)
{
        const About *about = d->about;
        bool is_shy = about->channel->is_shared;
        bool is_due = wall_is_set(d->due_at) && wall_before(d->due_at, now);
        json_open(w, '{');
        json_members(w, J_WORD("type", delivery_type(d)), J_TIME("timestamp", is_due ? d->due_at : now));
        json_field_open(w, "data", '{');
        if (about->c)
                put_case(w, d, now, arena);
        const bool has_text = !about->c || d->message == MESSAGE_SHIFT || d->message == MESSAGE_NOTE ||
                              d->message == MESSAGE_OUTCOME_QUESTIONED;
        if (has_text && d->note.data && !is_shy && !about->list)
                json_field_text(w, "text", d->note);
        if (d->message == MESSAGE_LINK || d->message == MESSAGE_IMPROVEMENT)
                json_field_text(w, "url", delivery_link(d, arena));
        if (about->count > 1 || about->list)
                json_field_integer(w, "count", about->count);
        if (about->response)
                put_response(w, about->response, delivery_words(d, arena), is_shy);
        if (d->rung >= 0)
                put_rung(w, d, arena);
        if (about->credit) {
                json_key(w, "credit");
                json_object(w, J_TEXT("callers", about->credit->callers), J_TEXT("helpers", about->credit->helpers),
                            J_TEXT("departments", about->credit->departments));
        }
        const Cover cover = delivery_cover(d);
        if (cover.why != COVER_NONE) {
                json_key(w, "taken_over");
                json_object(w, J_TEXT("from", cover.of), J_WORD("why", cover_why_text(cover.why)));
        }
        if (about->handover.data)
                json_field_text(w, "reassignment", about->handover);
        if (about->next_steps.data)
                json_field_text(w, "next_steps", about->next_steps);
        if (delivery_hold(d) > HOLD_NONE) {
                json_key(w, "held");
                json_object(w, J_WORD("why", hold_text(delivery_hold(d))),
                            J_INTEGER("seconds", about->delay.us / SPAN_SECOND.us));
        }
        json_key(w, "recipient");
        json_object(w, J_TEXT("id", d->recipient), J_TEXT("name", about->reader ? about->reader->name : d->channel),
                    J_WORD("why", recipient_kind_text(d->why)));
}

static void message_close(JsonWriter *w)
{
        json_close(w, '}');
        json_close(w, '}');
}

static void put_list(JsonWriter *w, const Delivery *d, WallTime now, Arena *arena)
{
        const AboutList *list = d->about->list;
        Text link = delivery_link(d, arena);
        json_members(w, J_INTEGER("list", d->occurrence), J_TEXT("text", delivery_wording(d, now, arena).title));
        if (link.data)
                json_field_text(w, "url", link);
        json_field_open(w, "cases", '[');
        for (size_t i = 0; i < list->case_count; i++)
                json_put_integer(w, list->cases[i]);
        json_close(w, ']');
        json_field_open(w, "entries", '[');
        for (size_t i = 0; i < list->shown_count; i++) {
                message_open(w, list->shown[i], now, arena);
                message_close(w);
        }
        json_close(w, ']');
}

/* A gateway learns nothing of the case beyond the message. */
static void put_customer_message(JsonWriter *w, const Delivery *d, WallTime now, Arena *arena)
{
        const AboutCustomer *customer = d->about->customer;
        const Wording wording = delivery_wording(d, now, arena);
        json_open(w, '{');
        json_members(w, J_WORD("type", delivery_type(d)), J_TIME("timestamp", wall_earlier(d->due_at, now)));
        json_field_open(w, "data", '{');
        json_members(w, J_TEXT("title", wording.title), J_TEXT("text", wording.body), J_TEXT("url", customer->url),
                     J_TEXT("unsubscribe_url", customer->unsubscribe_url));
        json_key(w, "case");
        json_object(w, J_INTEGER("number", d->about->c->number));
        json_key(w, "recipient");
        json_object(w, J_TEXT("id", d->recipient), J_WORD("why", recipient_kind_text(d->why)),
                    J_TEXT("phone", customer->reader.phone), J_TEXT("language", customer->reader.language));
}

static Text webhook_body(const Delivery *d, WallTime now, Arena *arena)
{
        if (d->about->channel->body.template)
                return own_body(d, now, arena);
        Buffer b = buffer_in(arena);
        (void)buffer_room(&b, BODY_BYTES);
        JsonWriter w = json_writer(&b);
        (d->about->customer ? put_customer_message : message_open)(&w, d, now, arena);
        if (d->about->list)
                put_list(&w, d, now, arena);
        message_close(&w);
        return buffer_text(&b);
}

/* version "-" trace "-" parent "-" flags, in lower case hexadecimal digits */
static bool traceparent_is_good(Text text)
{
        static const char SHAPE[] = "xx-xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx-xxxxxxxxxxxxxxxx-xx";
        if (text.len != sizeof(SHAPE) - 1)
                return false;
        for (size_t i = 0; i < text.len; i++) {
                char c = text.data[i];
                bool is_digit = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
                if (SHAPE[i] == 'x' ? !is_digit : c != '-')
                        return false;
        }
        return true;
}

static void webhook_request(const Delivery *d, Exchange *x)
{
        const Channel *channel = d->about->channel;
        char id[ID_TEXT_BYTES];
        int64_t seconds = x->now.us / SPAN_SECOND.us;
        Buffer b = buffer_in(x->arena);
        buffer_put_literal(&b, "content-type: ");
        buffer_put(&b, channel->content_type.data ? channel->content_type : TEXT("application/json"));
        if (d->about->response && traceparent_is_good(d->about->response->traceparent))
                buffer_put(&b, arena_join(x->arena, TEXT("\r\ntraceparent: "), d->about->response->traceparent));
        buffer_put_literal(&b, "\r\nwebhook-id: ");
        buffer_put(&b, id_text(d->id, id));
        buffer_put_literal(&b, "\r\nwebhook-timestamp: ");
        buffer_put_integer(&b, seconds);
        if (channel->secret.value.len > 0) {
                buffer_put_literal(&b, "\r\nwebhook-signature: ");
                buffer_put(&b, webhook_sign(channel->secret.value, text_from(id), seconds, x->body, x->arena));
        }
        buffer_put_literal(&b, "\r\n");
        buffer_put(&b, channel->headers);
        x->headers = buffer_text(&b);
        x->method = channel->method;
        x->url = webhook_url(d, x->arena);
}

/* ---- options ---------------------------------------------------------------------------------------------------- */

/* The deduplication keys of Opsgenie, PagerDuty, Splunk On-Call and ilert. */
static bool merges_by_case(Text template, Arena *arena)
{
        static const char *const MEMBERS[] = { "\"alias\":\"{{key}}\"", "\"dedup_key\":\"{{key}}\"",
                                               "\"entity_id\":\"{{key}}\"", "\"alertKey\":\"{{key}}\"" };
        Buffer squeezed = buffer_in(arena);
        for (size_t i = 0; i < template.len; i++)
                if (!strchr(" \t\r\n", template.data[i]))
                        buffer_put_char(&squeezed, template.data[i]);
        for (size_t i = 0; squeezed.len > 0 && i < COUNT_OF(MEMBERS); i++)
                if (strstr(buffer_text(&squeezed).data, MEMBERS[i]))
                        return true;
        return false;
}

static void template_read(Loader *l, const Setting *file, Body *body)
{
        enum {
                BODY_BYTES_MAX = 64 * 1024
        };
        Text content;
        TextFault fault;
        int r = loader_read(l, l->arena, file->text, BODY_BYTES_MAX, &content);
        if (r < 0)
                setting_error(l, file, "body %s could not be read: %s", quoted(l, file->text),
                              file_error_text(l->scratch, r, BODY_BYTES_MAX));
        else if (file_is_text(file->text, &content, l->report) && body_compile(l->arena, content, body, &fault) < 0 &&
                 !l->is_incomplete[SECTION_SOURCE])
                report_at(l->report, file->text, content, fault.offset, fault.message);
        body->merges_by_case = r >= 0 && merges_by_case(content, l->scratch);
}

static void body_read(Loader *l, const Setting *group, Channel *channel)
{
        const Setting *file = setting_get(group, "body"), *type = setting_get(group, "content_type");
        const Channel *other = l->config->channels;
        Body *body = &channel->body;
        *body = (Body){ .file = setting_text(group, "body"), .fields = &l->config->fields };
        (void)markup_parse(setting_text(group, "markup"), &body->markup);
        if (type && !body_kind_of(type->text, &body->kind)) {
                setting_error(l, type,
                              "content_type %s is not supported; use JSON, XML, text/plain or "
                              "application/x-www-form-urlencoded",
                              quoted(l, type->text));
                return;
        }
        if (body->kind != BODY_JSON && !setting_child(group, "body"))
                setting_error(l, type, "content_type applies to a custom body; key \"body\" is missing");
        while (other < channel && !(text_equal(other->body.file, body->file) && other->body.kind == body->kind))
                other++;
        if (file && other < channel) { /* one file is read once, however many channels it is the body of */
                body->template = other->body.template;
                body->merges_by_case = other->body.merges_by_case;
        } else if (file) {
                template_read(l, file, body);
        }
}

/* Of the body and the URL together. */
static MustacheUse name_use(const Channel *channel, size_t name)
{
        const Mustache *templates[] = { channel->body.template, channel->url_template };
        MustacheUse use = MUSTACHE_UNUSED;
        for (size_t i = 0; i < COUNT_OF(templates); i++)
                if (templates[i])
                        use = MAX_OF(use, mustache_use(templates[i], name));
        return use;
}

/* What two would say differently, and what decides where a request ends. */
static bool header_is_ours(Text name)
{
        static const char *const OURS[] = {
                "accept", "connection",  "content-length",    "content-type", "expect",
                "host",   "traceparent", "transfer-encoding", "upgrade",      "user-agent"
        };
        for (size_t i = 0; i < COUNT_OF(OURS); i++)
                if (text_is_in_any_case(name, OURS[i]))
                        return true;
        return text_is_in_any_case((Text){ name.data, MIN_OF(name.len, strlen("webhook-")) }, "webhook-");
}

static void headers_read(Loader *l, const Setting *group, Channel *channel)
{
        Setting *headers = setting_child(group, "headers");
        Buffer b = buffer_in(l->arena);
        for (Setting *s = headers ? headers->first : NULL; s; s = s->next) {
                Secret secret;
                if (s->is_bad || !secret_read(l, headers, s->name.data, &secret))
                        continue;
                Text value = secret.kind == SECRET_NONE ? s->text : secret.value;
                if (header_is_ours(s->name))
                        setting_error(l, s, "header %s is set by closedloopd itself", quoted(l, s->name));
                else if (text_is_in_any_case(s->name, "authorization") &&
                         (channel->user.data || channel->is_bearer || channel->oauth))
                        setting_error(l, s, "header %s is made of user and password, or of token", quoted(l, s->name));
                else if (!text_is_word(value, " !\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~"))
                        setting_error(l, s, "header %s has characters that no header has", quoted(l, s->name));
                buffer_putf(&b, TEXT_F ": " TEXT_F "\r\n", TEXT_ARG(s->name), TEXT_ARG(value));
                setting_note_hidden(s, value);
                if (secret.kind == SECRET_NONE)
                        s->text = TEXT("***"); /* -T prints it, and many are keys */
        }
        channel->headers = b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

static void webhook_check(Loader *l, Setting *group, Channel *channel)
{
        const Setting *secret = setting_get(group, "secret"), *token = setting_child(group, "token");
        channel->method = setting_text(group, "method");
        channel->content_type = setting_text(group, "content_type");
        body_read(l, group, channel);
        channel_url_read(l, group, channel);
        channel_login_read(l, group, channel);
        channel_token_read(l, group, channel);
        channel->is_bearer = token && name_use(channel, BODY_TOKEN) == MUSTACHE_UNUSED;
        channel->needs_phone = name_use(channel, BODY_READER_PHONE) == MUSTACHE_INSERTED ||
                               name_use(channel, BODY_READER_PHONE_DIGITS) == MUSTACHE_INSERTED;
        channel->needs_email = name_use(channel, BODY_READER_EMAIL) == MUSTACHE_INSERTED;
        if (!token && name_use(channel, BODY_TOKEN) != MUSTACHE_UNUSED)
                setting_error(l, group, "token is missing, which its body or url names");
        if (channel->is_bearer && channel->user.data)
                setting_error(l, token, "token and user are two ways to log in; there can be one");
        headers_read(l, group, channel);
        channel->replies = reply_rules_read(l, group);
        if (!setting_child(group, "secret") && !setting_child(group, "body"))
                setting_warning(l, group, "without secret its messages are not signed");
        else if (secret && secret_read(l, group, "secret", &channel->secret) &&
                 !webhook_secret_is_good(channel->secret.value))
                setting_error(l, secret, "secret must be \"whsec_\" and 24 to 64 bytes in base64");
}

static void webhook_warn(const Config *config, const Setting *group, const char *place, Buffer *b)
{
        if (config_channel(config, setting_text(group, "name"))->body.merges_by_case)
                buffer_putf(b,
                            "%s: the receiver merges an escalation into the case's open alert and pages nobody; "
                            "deduplicate by {{key}}-{{reader_id}}\n",
                            place);
}

const ChannelDriver WEBHOOK_DRIVER = {
        .type = "webhook",
        .options = "url|secret|body|content_type|markup|method|headers|replies|token|oauth|user|password",
        .check = webhook_check,
        .warn = webhook_warn,
        .render = webhook_body,
        .request = webhook_request,
        .is_system = true,
        .has_url_tags = true,
};
