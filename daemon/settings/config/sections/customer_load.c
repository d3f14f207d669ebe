/* customer_load.c - loads the section customer_messages. */
#include "config/loader.h"
#include "values/contact_address.h"

enum {
        RATE_SHARE = 4 /* customers take at most a quarter of a channel's rate limit, so that alerts find room */
};

static void message_kinds_read(Loader *l, const Setting *group, CustomerPlan *plan)
{
        size_t count;
        const Text *names = setting_texts(l->arena, group, "send", &count);
        for (size_t i = 0; i < count; i++) {
                const Text name = arena_join(l->scratch, TEXT("customer-"), names[i]);
                Message m = MESSAGE_CUSTOMER_RECEIVED;
                while (m <= MESSAGE_CUSTOMER_RESOLVED && !text_is(name, message_text(m)))
                        m++;
                if (m <= MESSAGE_CUSTOMER_RESOLVED)
                        plan->sends[m] = true;
                else
                        setting_error(l, setting_get(group, "send"),
                                      "customer_messages.send: unknown message %s; expected \"received\", \"tried\", "
                                      "\"appointment\" or \"resolved\"",
                                      quoted(l, names[i]));
        }
        plan->sends[MESSAGE_CUSTOMER_CANCELLED] = plan->sends[MESSAGE_CUSTOMER_APPOINTMENT];
        plan->sends[MESSAGE_CUSTOMER_UPDATE] = plan->sends[MESSAGE_CUSTOMER_RECEIVED];
        plan->sends[MESSAGE_CUSTOMER_MESSAGE] = true;
}

static const Channel *customer_channel_derive(Loader *l, const Channel *original)
{
        Channel *copy = arena_new_of(l->arena, Channel);
        *copy = *original;
        /* The name is unique, because no configured name contains a colon. */
        copy->name = arena_join(l->arena, original->name, TEXT(":customers"));
        copy->target = arena_join(l->arena, original->target, TEXT(" (customers)"));
        copy->original = original;
        copy->in_flight = 1;
        copy->person_count = 0;
        copy->rate_messages = (original->rate_messages + RATE_SHARE - 1) / RATE_SHARE;
        if (l->config->brand.name.data)
                copy->from_name = l->config->brand.name;
        return copy;
}

static void channel_read(Loader *l, const Setting *name, CustomerPlan *plan)
{
        const Channel *channel = config_channel(l->config, name->text);
        if (!channel && !l->is_incomplete[SECTION_CHANNEL])
                setting_error(l, name, "customer_messages.channel %s is not a configured channel%s",
                              quoted(l, name->text), loader_nearest(l, SECTION_CHANNEL, name->text));
        if (!channel || !channel->driver)
                return;
        if (channel->is_shared || !(channel->driver->is_mail || channel->driver->has_url_tags)) {
                setting_error(l, name, "customer_messages.channel %s must be of type email or webhook, and not shared",
                              quoted(l, name->text));
                return;
        }

        plan->channel = customer_channel_derive(l, channel);
        const FieldId field = channel_addresses_by_email(channel) ? FIELD_EMAIL : FIELD_PHONE;
        bool has_address = l->is_incomplete[SECTION_SOURCE];
        for (size_t i = 0; i < l->config->source_count; i++)
                has_address |= l->config->sources[i].place_of[field] != NULL;
        if (!has_address)
                setting_warning(l, name, "no source maps the field %s, so customers get no messages",
                                field_known(field)->name);
        else if (field == FIELD_PHONE && !plan->calling_code.data)
                setting_warning(l, name, "without customer_messages.calling_code, national phone numbers get no SMS");
}

static void urls_read(Loader *l, const Setting *group, CustomerPlan *plan)
{
        const Setting *url = setting_get(group, "url"), *privacy = setting_get(group, "privacy_url");
        const char *fault = url ? page_fault(l, url->text) : NULL;
        if (fault)
                setting_error(l, url, "customer_messages.url %s", fault);
        plan->url = url ? url->text : l->config->web.url;
        if (url && l->config->web.awaits_restart)
                plan->url = arena_text(l->arena, l->purpose.running->customers.url);
        while (text_ends(plan->url, TEXT("/")))
                plan->url.len--;
        const bool trusts_header_on_any_host = l->config->web.user_header.data && !l->config->web.checks_host;
        if (url && !fault && trusts_header_on_any_host &&
            !text_equal(url_origin(plan->url), url_origin(l->config->web.url)))
                setting_warning(l, url,
                                "if this host's proxy replaces the Host header, as nginx does by default, anybody "
                                "may be able to forge web.user_header; forward the Host header and set "
                                "web.check_host = true");

        plan->privacy_url = setting_text(group, "privacy_url");
        if (privacy && !text_starts(privacy->text, TEXT("https://")) && !text_starts(privacy->text, TEXT("http://")))
                setting_error(l, privacy, "customer_messages.privacy_url must begin with https:// or http://");
}

void load_customer_messages(Loader *l)
{
        const Setting *group = setting_get(l->tree->main, "customer_messages"),
                      *channel = setting_get(group, "channel");
        CustomerPlan *plan = &l->config->customers;
        if (!channel)
                return;
        if (!setting_child(l->tree->main, "web"))
                setting_error(l, group, "customer_messages requires the web section for the customer's page");

        if (!l->config->brand.name.data)
                setting_warning(l, group, "company.name is missing, so messages to customers do not name the company");

        const Text language = setting_text(group, "language");
        if (!language_is_known(language))
                setting_error(l, setting_get(group, "language"), "customer_messages.language %s has no translation",
                              quoted(l, language));
        plan->language = language_find(language);
        plan->ask_after = setting_delay(group, "ask_after");
        plan->per_address = setting_integer(group, "per_address");
        plan->per_hour = setting_integer(group, "per_hour");
        plan->calling_code = setting_text(group, "calling_code");
        if (plan->calling_code.data && !calling_code_is_valid(plan->calling_code))
                setting_error(
                        l, setting_get(group, "calling_code"),
                        "customer_messages.calling_code %s is invalid; use a country calling code such as \"+44\"",
                        quoted(l, plan->calling_code));
        message_kinds_read(l, group, plan);
        urls_read(l, group, plan);
        channel_read(l, channel, plan);
}
