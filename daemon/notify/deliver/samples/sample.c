#include "deliver/sample.h"

#include "store/id.h"
#include "values/contact_address.h"

static WallTime ten_am_after_days(const Zone *zone, WallTime now, int64_t days)
{
        Civil morning = civil_from_days(zone_day(zone, now) + days);
        morning.hour = 10;
        return zone_instant(zone, &morning);
}

void sample_fill(Delivery *d, About *about, Message message)
{
        const CustomerPlan *plan = &about->config->customers;
        const Person *colleague = about->reader;
        const WallTime now = d->due_at, appointment = ten_am_after_days(colleague->zone, now, 2);
        const Text url = arena_join(d->memory, plan->url, TEXT("/customer/sample"));
        const Language *language = colleague->language.len > 0 ? language_find(colleague->language) : plan->language;
        const bool is_closed = message == MESSAGE_CUSTOMER_RESOLVED;

        Case *c = arena_new_of(d->memory, Case);
        *c = (Case){ .id = id_of_case(WALL_NONE, TEXT("sample"), colleague->id),
                     .number = 1,
                     .state = is_closed ? CASE_CLOSED : CASE_OPEN,
                     .window_ends_at = wall_add(now, SPAN_DAY),
                     .contacted_at = is_closed ? now : WALL_NONE };
        AboutCustomer *customer = arena_new_of(d->memory, AboutCustomer);
        *customer = (AboutCustomer){
                .reader = { .id = colleague->id,
                            .email = colleague->email,
                            .phone = phone_normalise(colleague->phone, plan->calling_code, d->memory),
                            .zone = colleague->zone,
                            .language = text_from(language_tag(language)) },
                .url = url,
                .unsubscribe_url = arena_join(d->memory, url, TEXT("?unsubscribe")),
                .staff_name = colleague->name,
                .text = message == MESSAGE_CUSTOMER_MESSAGE
                                ? text_from(phrase(language, PHRASE("A colleague's note will appear here.")))
                                : TEXT_NONE,
                .appointment = message == MESSAGE_CUSTOMER_APPOINTMENT ? appointment : WALL_NONE,
                .former_appointment = message == MESSAGE_CUSTOMER_CANCELLED ? appointment : WALL_NONE,
                .is_sample = true,
        };
        about->c = c;
        about->customer = customer;
        about->reader = &customer->reader;
        d->message = message;
        d->why = RECIPIENT_CUSTOMER;
        d->sequence = (int32_t)message; /* so that the cancellation removes the calendar entry */
        d->id = id_of_case(now, text_from(message_text(message)), colleague->id);
}
