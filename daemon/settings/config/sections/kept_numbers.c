/* kept_numbers.c - exempts from erasure the custom numbers that the configuration still needs afterwards. The sources
 * are read before the reports and the channels, so this is a step of its own. A written erased_with always wins. */
#include "config/loader.h"
#include "message/body.h"

void loader_note_default_erasure(Loader *l, FieldPlace *place)
{
        if (l->config->fields.fields[place->field].type != FIELD_TYPE_NUMBER || place->erased_with == ERASURE_NONE)
                return;
        l->personal_numbers = arena_grow(l->scratch, l->personal_numbers, l->personal_number_count,
                                         &l->personal_number_capacity, sizeof(FieldPlace *));
        l->personal_numbers[l->personal_number_count++] = place;
}

/* Without such a number, an erasure could not find the record that it must blank in the CRM. */
static bool addresses_synced_record(const Config *config, FieldId field)
{
        for (size_t i = 0; i < config->sync_channel_count; i++) {
                const Mustache *url = config->sync_channels[i]->url_template;
                if (url && mustache_use(url, BODY_FIELDS + field) != MUSTACHE_UNUSED)
                        return true;
        }
        return false;
}

void load_kept_numbers(Loader *l)
{
        for (size_t i = 0; i < l->personal_number_count; i++) {
                FieldPlace *place = l->personal_numbers[i];
                if (place->field == l->config->reports.value || addresses_synced_record(l->config, place->field))
                        place->erased_with = ERASURE_NONE;
        }
}
