#include "deliver/sample_alert.h"

#include "store/id.h"

enum {
        SAMPLE_CASE_NUMBER = 999999999, /* A receiver that updates its records by number must not find a real case. */
        SAMPLE_ACCOUNT_VALUE = 1000,
};

static bool step_names_channel(const Rung *step, Text name)
{
        for (size_t i = 0; i < step->tell_count; i++)
                if (step->tell[i].kind == RECIPIENT_CHANNEL && text_equal(step->tell[i].name, name))
                        return true;
        return false;
}

/* Returns the first policy that names the channel, or NULL. */
static const Policy *policy_naming(const Config *config, const Channel *channel)
{
        for (const Policy *policy = config->policies; policy < config->policies + config->policy_count; policy++)
                for (size_t i = 0; i < policy->rung_count; i++)
                        if (step_names_channel(&policy->ladder[i], channel->name))
                                return policy;
        return NULL;
}

bool sample_alert_is_wanted(const Config *config, const Channel *channel, const Person *person)
{
        if (!channel_is_system(channel) || text_is_among(channel->name, person->channels, person->channel_count))
                return false;
        return channel->event_count > 0 || policy_naming(config, channel);
}

static Text sample_text(FieldId field)
{
        static const char *const TEXTS[FIELDS_MAX] = {
                [FIELD_NAME] = "Test Customer",
                [FIELD_ACCOUNT] = "Test Company",
                [FIELD_PHONE] = "+44 20 7946 0958", /* Ofcom reserves this range for fiction. */
                [FIELD_EMAIL] = "customer@example.com",
                [FIELD_COMMENT] = "This is only a test.\nNo customer needs a call.",
        };
        return text_from(TEXTS[field] ? TEXTS[field] : "test");
}

static Value sample_value(const Config *config, const FieldPlace *place, Arena *arena)
{
        const FieldType type = config->fields.fields[place->field].type;
        if (type == FIELD_TYPE_NUMBER)
                return (Value){ VALUE_NUMBER, .number = place->is_money ? SAMPLE_ACCOUNT_VALUE : place->scale_min };
        if (type == FIELD_TYPE_FLAG)
                return (Value){ VALUE_FLAG, .flag = true };
        if (type == FIELD_TYPE_TEXT)
                return (Value){ VALUE_TEXT, .text = sample_text(place->field) };

        Text *item = arena_new_of(arena, Text);
        *item = sample_text(place->field);
        return (Value){ VALUE_LIST, .list = { item, 1, .is_array = true } };
}

/* Only the fields that a source maps have a value, as in a real response. Their scales and labels are the first source's. */
static Response *sample_response(const Config *config, WallTime now, Arena *arena)
{
        Response *r = arena_new_of(arena, Response);
        *r = (Response){ .source = config->sources,
                         .fields = &config->fields,
                         .place.topic = config->sources->topic,
                         .id = TEXT("test"),
                         .submitted = now,
                         .arena = arena,
                         .read = UINT64_MAX };
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++)
                for (const FieldPlace *place = source->places; place < source->places + source->place_count; place++)
                        if (r->values[place->field].type == VALUE_UNKNOWN)
                                r->values[place->field] = sample_value(config, place, arena);
        return r;
}

static Case *sample_case(const About *about, WallTime now, Arena *arena)
{
        const Config *config = about->config;
        const Policy *policy = policy_naming(config, about->channel) ?: config->policies;
        Case *c = arena_new_of(arena, Case);
        *c = (Case){ .id = id_of_case(now, TEXT("sample"), about->reader->id),
                     .number = SAMPLE_CASE_NUMBER,
                     .state = CASE_OPEN,
                     .severity = SEVERITY_NORMAL,
                     .epoch = 1,
                     .source = config->sources->name,
                     .customer = sample_text(FIELD_CUSTOMER),
                     .rule = TEXT("test"),
                     .policy_name = policy->name,
                     .policy_version = policy->version,
                     .owner = about->reader->id,
                     .submitted_at = now,
                     .opened_at = now,
                     .window_ends_at = wall_add(now, delay_nominal(policy->window)) };
        if (config->reports.value != FIELD_ID)
                c->measure.value = (Real){ .is_known = true, .number = SAMPLE_ACCOUNT_VALUE };
        return c;
}

void sample_alert_fill(Delivery *d, About *about)
{
        const Person *owner = about->reader;
        const Person *manager = roster_person(&about->config->roster, owner->manager, d->due_at);
        about->c = sample_case(about, d->due_at, d->memory);
        about->response = sample_response(about->config, d->due_at, d->memory);
        about->owner_name = party_name((Party){ owner });
        about->manager_name = manager ? manager->name : TEXT_NONE;
        about->reader = NULL;
        d->recipient = arena_join(d->memory, TEXT("channel:"), about->channel->name);
        d->why = RECIPIENT_CHANNEL;
}
