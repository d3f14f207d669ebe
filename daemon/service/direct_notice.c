#include "direct_notice.h"

#include "base/clock.h"
#include "case/delivery_key.h"
#include "config/operators.h"
#include "roster/person_label.h"
#include "store/id.h"

/* Starts the delivery on the first usable channel from the index `attempts` on, or frees it if there is none. */
static void next_channel_try(Notifier *notifier, Delivery *d)
{
        About *about = (About *)(uintptr_t)d->about;
        for (; (size_t)d->attempts < about->reader->channel_count; d->attempts++) {
                about->channel = config_channel(about->config, about->reader->channels[d->attempts]);
                if (!about->channel || about->channel->is_shared)
                        continue;
                d->channel = about->channel->name;
                if (notifier_send(notifier, d, clock_wall()))
                        return;
        }
        (void)delivery_free(d);
}

void direct_notice_continue(Notifier *notifier, Delivery *d)
{
        if (d->fate.kind == FATE_ACCEPTED) {
                (void)delivery_free(d);
                return;
        }
        d->attempts++;
        next_channel_try(notifier, d);
}

static bool readers_include_operator(const Config *config, TextList readers)
{
        for (size_t i = 0; i < readers.count; i++)
                if (text_is_among(readers.texts[i], config->operators, config->operator_count))
                        return true;
        return false;
}

void direct_notice_send(Notifier *notifier, const Config *config, TextList operators, Text text)
{
        const Text ending =
                readers_include_operator(config, operators) ? TEXT("") : TEXT("\n\n" OPERATORS_FALLBACK_NOTE);
        const WallTime now = clock_wall();
        for (size_t i = 0; i < operators.count; i++) {
                const Person *reader = roster_person(&config->roster, operators.texts[i], now);
                if (!reader)
                        continue;
                Arena *memory = arena_new(4096);
                About *about = arena_new_of(memory, About);
                Delivery *d = arena_new_of(memory, Delivery);
                *about = (About){ .config = config_ref(config), .reader = reader };
                *d = (Delivery){ .memory = memory,
                                 .about = about,
                                 .id = id_of_case(now, TEXT("operator"), reader->id),
                                 .recipient = reader->id,
                                 .why = RECIPIENT_PERSON,
                                 .message = MESSAGE_OPERATOR,
                                 .key = delivery_key_plain(0),
                                 .note = person_labels_insert(&config->roster, arena_join(memory, text, ending),
                                                              memory),
                                 .due_at = now };
                next_channel_try(notifier, d);
        }
}
