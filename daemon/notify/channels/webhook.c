/* webhook.c - a delivery as one JSON document for any system, whose shape is published (docs/integrations/api.md) and only grows;
 * or as the channel's own body says. A shared channel gets no word of the customer. */
#include "case/delivery_key.h"
#include "config/file_encoding.h"
#include "config/loader.h"
#include "deliver/about.h"
#include "deliver/cloud_event.h"
#include "deliver/event_selection.h"
#include "deliver/reply_rule.h"
#include "deliver/signature.h"
#include "deliver/transport.h"
#include "message/sms.h"
#include "store/id.h"
#include "text/grapheme.h"
#include "values/contact_address.h"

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
        Text link = delivery_is_for_system(d) ? delivery_case_url(d, arena) : delivery_link(d, arena);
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
        json_field_integer(w, "number", delivery_step(d));
        if (policy && (size_t)delivery_step(d) < policy->rung_count)
                json_field_text(w, "after", delay_text(arena, policy->ladder[delivery_step(d)].after));
        json_members(w, J_WORD("message", message_text(d->message)),
                     J_INTEGER("late_seconds", d->late.us / SPAN_SECOND.us));
        json_close(w, '}');
}

/* Also if they have left, and without an address if their row was removed; NULL: a group, or nobody who is known. */
static const Person *owner_of(const About *about)
{
        return about->config && !about->c->owner_is_group ? roster_named(&about->config->roster, about->c->owner) : NULL;
}

/* ---- as the channel says ---------------------------------------------------------------------------------------- */

static Text time_value(WallTime t, Arena *arena)
{
        char time[ISO8601_BYTES];
        return wall_is_set(t) && t.us != WALL_NEVER.us ? arena_text(arena, wall_format(t, time)) : TEXT_NONE;
}

static void case_values_put(const Delivery *d, Arena *arena, Text *values)
{
        static const int STATES[CASE_STATE_MAX] = { BODY_OPEN, BODY_OPEN, BODY_CONTACTED, BODY_CLOSED };
        const Case *c = d->about->c;
        const Person *owner = owner_of(d->about);
        values[BODY_STATE] = text_from(case_state_text(c->state));
        values[STATES[c->state]] = TEXT("yes");
        values[BODY_ERASED] = case_is_forgotten(c) ? TEXT("yes") : TEXT_NONE;
        values[BODY_SEVERITY_CODE] = text_from(severity_text(c->severity));
        values[BODY_OUTCOME_CODE] = c->outcome;
        values[BODY_CAUSE_CODE] = c->cause;
        if (c->customer_view != CUSTOMER_SILENT) {
                const bool is_yes = c->customer_view == CUSTOMER_CONFIRMS;
                values[BODY_CONFIRMATION] = is_yes ? TEXT("yes") : TEXT("no");
                values[is_yes ? BODY_CONFIRMED : BODY_REJECTED] = TEXT("yes");
        }
        values[BODY_OPENED_AT] = time_value(c->opened_at, arena);
        values[BODY_CHANGED_AT] = time_value(d->due_at, arena);
        values[BODY_CONTACTED_AT] = time_value(c->contacted_at, arena);
        values[BODY_RESOLVE_BY_AT] = time_value(c->resolve_by, arena);
        values[BODY_CLOSED_AT] = time_value(c->closed_at, arena);
        values[BODY_OWNER_ID] = c->owner;
        values[BODY_OWNER_NAME] = owner ? owner->name : c->owner;
        /* A removed row's address is remembered only to recognise the person in settings. */
        const bool has_row = owner && roster_person_last(&d->about->config->roster, owner->id, WALL_NEVER);
        values[BODY_OWNER_EMAIL] = has_row ? owner->email : TEXT_NONE;
        values[BODY_CASE_URL] = delivery_case_url(d, arena);
}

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
        if (about->c && !about->customer)
                case_values_put(d, arena, values);
        values[BODY_LINK] = delivery_link(d, arena);
        if (about->customer)
                values[BODY_UNSUBSCRIBE_URL] = about->customer->unsubscribe_url;
        if (about->reader) {
                values[BODY_READER_ID] = about->reader->id;
                const Text phone = values[BODY_READER_PHONE] = phone_dialled(arena, about->reader->phone);
                values[BODY_READER_PHONE_DIGITS] = text_starts(phone, TEXT("+")) ? text_from_offset(phone, 1) : phone;
                values[BODY_READER_EMAIL] = about->reader->email;
                values[BODY_READER_CHAT_NAME] = about->reader->chat_name;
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
        const Value *value = value_raw(response_value(r, field));
        Buffer b = buffer_in(arena);
        if (value->type == VALUE_NUMBER)
                return number_written(value->number, arena);
        if (value->type == VALUE_FLAG)
                return value->flag ? TEXT("true") : TEXT_NONE;
        for (size_t i = 0; value->type == VALUE_LIST && i < value->list.count; i++)
                buffer_putf(&b, "%s" TEXT_F, i > 0 ? ", " : "", TEXT_ARG(value->list.items[i]));
        return grapheme_clean(arena, value->type == VALUE_TEXT ? value->text : buffer_text(&b), FIELD_BYTES_MAX);
}

/* A CRM refuses the whole record for an address such as foo@bar or john@gmail.c. */
static Text customer_email(Response *r, Arena *arena)
{
        const Text address = email_normalise(response_text(r, FIELD_EMAIL), arena);
        size_t letters = 0;
        while (letters < address.len && !strchr(".@", address.data[address.len - 1 - letters]))
                letters++;
        return letters >= 2 && letters < address.len && address.data[address.len - 1 - letters] == '.' ? address : TEXT_NONE;
}

static void customer_values_put(const Delivery *d, const Mustache *template, Arena *arena, Text *values)
{
        const About *about = d->about;
        const FieldTable *fields = about->channel->body.fields;
        if (!about->response || !delivery_shows_response(d))
                return;
        values[BODY_CUSTOMER_ID] = about->c ? about->c->customer : TEXT_NONE;
        if (mustache_use(template, BODY_CUSTOMER_EMAIL) != MUSTACHE_UNUSED)
                values[BODY_CUSTOMER_EMAIL] = customer_email(about->response, arena);
        for (size_t i = 0; i < fields->count; i++)
                if (mustache_use(template, BODY_FIELDS + i) != MUSTACHE_UNUSED)
                        values[BODY_FIELDS + i] = field_value(about->response, fields->fields[i].name, arena);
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
        customer_values_put(d, body->template, arena, values);
        return body_render(body, values, arena);
}

/* Absent: it lacks a value. */
static Text webhook_url(const Delivery *d, Arena *arena)
{
        const Mustache *template = d->about->channel->url_template;
        if (!template)
                return d->about->channel->url;
        Text values[BODY_NAMES_MAX] = { 0 };
        own_values_put(d, arena, values);
        customer_values_put(d, template, arena, values);
        return body_url_is_complete(template, values) ? body_url_render(template, values, arena) : TEXT_NONE;
}

static const char *webhook_refuse(const Delivery *d)
{
        if (!d->about->channel->url_template)
                return NULL;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        return webhook_url(d, arena).data ? NULL : "not sent: a variable in url is empty, \".\" or \"..\"";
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
                              d->message == MESSAGE_OUTCOME_QUESTIONED || d->message == MESSAGE_LOST || d->message == MESSAGE_OUTCOME_CHECK ||
                              d->message == MESSAGE_LOSS_UNDONE;
        if (has_text && d->note.data && !is_shy && !about->list && d->message != MESSAGE_LINK)
                json_field_text(w, "text", d->note);
        if (d->message == MESSAGE_REVIEW)
                json_field_integer(w, "review", delivery_review_number(d));
        if (d->message == MESSAGE_LINK || d->message == MESSAGE_IMPROVEMENT || d->message == MESSAGE_REVIEW ||
            delivery_is_work_list(d))
                json_field_text(w, "url", delivery_link(d, arena));
        if (about->count > 1 || about->list)
                json_field_integer(w, "count", about->count);
        if (about->response)
                put_response(w, about->response, delivery_words(d, arena), is_shy);
        if (delivery_step(d) >= 0)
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
        json_members(w, J_INTEGER("list", delivery_list_number(d)), J_TEXT("text", delivery_wording(d, now, arena).title));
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

static void put_sync(JsonWriter *w, const Delivery *d, WallTime now, Arena *arena)
{
        const Case *c = d->about->c;
        const Person *owner = owner_of(d->about);
        json_open(w, '{');
        json_members(w, J_WORD("type", delivery_type(d)), J_TIME("timestamp", d->due_at));
        json_field_open(w, "data", '{');
        json_field_open(w, "case", '{');
        case_put_members(w, c, now);
        json_key(w, "owner");
        json_object(w, J_TEXT("id", c->owner), J_TEXT("name", owner ? owner->name : c->owner),
                    J_TEXT("email", owner ? owner->email : TEXT_NONE), J_BOOL("is_group", c->owner_is_group));
        case_put_progress(w, c);
        json_members(w, J_BOOL("erased", case_is_forgotten(c)), J_TEXT("url", delivery_case_url(d, arena)));
        json_close(w, '}');
        if (d->about->response && !case_is_forgotten(c))
                put_response(w, d->about->response, delivery_words(d, arena), false);
}

static Text webhook_body(const Delivery *d, WallTime now, Arena *arena)
{
        if (d->about->channel->body.template)
                return own_body(d, now, arena);
        Buffer b = buffer_in(arena);
        (void)buffer_room(&b, BODY_BYTES);
        JsonWriter w = json_writer(&b);
        (d->about->customer ? put_customer_message : d->message == MESSAGE_SYNC ? put_sync : message_open)(&w, d, now, arena);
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
        else if (loader_decode(l, l->arena, NULL, file->text, &content) &&
                 body_compile(l->arena, content, body, &fault) < 0 && !l->is_incomplete[SECTION_SOURCE])
                report_at(l->report, file->text, content, fault.offset, fault.message);
        body->merges_by_case = r >= 0 && merges_by_case(content, l->scratch);
}

static void body_read(Loader *l, const Setting *group, Channel *channel)
{
        const Setting *file = setting_get(group, "body"), *type = setting_get(group, "content_type");
        const Channel *other = l->config->channels;
        Body *body = &channel->body;
        const bool is_of_case = channel->is_sync || (channel->event_count > 0 && !channel->is_shared); /* a room gets lists */
        *body = (Body){ .file = setting_text(group, "body"), .fields = &l->config->fields, .is_of_case = is_of_case };
        (void)markup_parse(setting_text(group, "markup"), &body->markup);
        if (type && !body_kind_of(type->text, &body->kind)) {
                setting_error(l, type,
                              "content_type %s is not supported; use JSON, XML, text/plain or "
                              "application/x-www-form-urlencoded",
                              quoted(l, type->text));
                return;
        }
        if (body->kind != BODY_JSON && !setting_child(group, "body"))
                setting_error(l, type, "content_type applies only to a custom body, but key \"body\" is missing");
        while (other < channel && !(text_equal(other->body.file, body->file) && other->body.kind == body->kind &&
                                    other->body.is_of_case == body->is_of_case))
                other++;
        if (file && other < channel) { /* one file is read once, however many channels it is the body of */
                body->template = other->body.template;
                body->merges_by_case = other->body.merges_by_case;
        } else if (file) {
                template_read(l, file, body);
        }
}

static void max_lengths_read(Loader *l, const Setting *group, Body *body)
{
        const Setting *list = setting_get(group, "max_length");
        int32_t *lengths = list && list->first ? arena_array(l->arena, int32_t, BODY_NAMES_MAX) : NULL;
        for (const Setting *s = lengths ? list->first : NULL; s; s = s->next) {
                const size_t name = body_name_find(body->fields, s->name, l->scratch);
                if (name < BODY_NAMES_MAX && !s->is_bad)
                        lengths[name] = (int32_t)setting_integer(list, s->name.data);
                else if (!s->is_bad && !l->is_incomplete[SECTION_SOURCE])
                        setting_error(l, s, "max_length: the body has no variable %s", quoted(l, s->name));
        }
        if (lengths && !setting_child(group, "body"))
                setting_error(l, list, "max_length applies only to a custom body, but key \"body\" is missing");
        body->max_lengths = lengths;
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

static bool is_present(Text id)
{
        return id.len > 0;
}

/* For a body that uses {{reader_chat_name}}. Only its author knows which IDs the receiver accepts. */
static const MentionRules READER_MENTION = {
        .is_valid_id = is_present,
        .chat_name_help = "the person's ID in the chat service, such as @ana:example.com for Matrix",
        .per_message = 1,
};

static void webhook_check(Loader *l, Setting *group, Channel *channel)
{
        const Setting *secret = setting_get(group, "secret"), *token = setting_child(group, "token");
        channel->method = setting_text(group, "method");
        channel->content_type = setting_text(group, "content_type");
        channel->is_sync = setting_flag(group, "sync");
        if (channel->is_sync && channel->is_shared)
                setting_error(l, setting_child(group, "sync"), "sync cannot be used with a shared channel, because "
                                                               "it sends customer data");
        channel_events_read(l, group, channel);
        body_read(l, group, channel);
        max_lengths_read(l, group, &channel->body);
        channel_url_read(l, group, channel);
        channel_login_read(l, group, channel);
        channel_token_read(l, group, channel);
        channel->is_bearer = token && name_use(channel, BODY_TOKEN) == MUSTACHE_UNUSED;
        channel->needs_phone = name_use(channel, BODY_READER_PHONE) == MUSTACHE_INSERTED ||
                               name_use(channel, BODY_READER_PHONE_DIGITS) == MUSTACHE_INSERTED;
        channel->needs_email = name_use(channel, BODY_READER_EMAIL) == MUSTACHE_INSERTED;
        if (name_use(channel, BODY_READER_CHAT_NAME) == MUSTACHE_INSERTED)
                channel->mentions = &READER_MENTION;
        if (!token && name_use(channel, BODY_TOKEN) != MUSTACHE_UNUSED)
                setting_error(l, group, "token is missing, but the body or url uses it");
        channel_headers_read(l, group, channel);
        channel->replies = reply_rules_read(l, group);
        if (!setting_child(group, "secret") && !setting_child(group, "body"))
                setting_warning(l, group, "without a secret, its requests are not signed");
        else if (secret && secret_read(l, group, "secret", &channel->secret) &&
                 !webhook_secret_is_good(channel->secret.value))
                setting_error(l, secret, "secret must be \"whsec_\" followed by 24 to 64 bytes in base64");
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
        .options = "url|secret|body|content_type|markup|method|headers|events|sync|max_length|replies|token|oauth|user|password",
        .check = webhook_check,
        .warn = webhook_warn,
        .refuse = webhook_refuse,
        .render = webhook_body,
        .request = webhook_request,
        .is_system = true,
        .has_url_tags = true,
};
