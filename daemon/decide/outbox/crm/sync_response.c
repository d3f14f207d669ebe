#include "outbox/sync_response.h"

enum {
        COMMENT_ROWS_MAX = 10 /* how many of a case's newest responses are searched for a comment */
};

static bool has_value(Response *r, FieldId field)
{
        const Value *value = response_value(r, field);
        return value->type != VALUE_UNKNOWN && (value->type != VALUE_TEXT || text_trim(value->text).len > 0);
}

static MustacheUse url_template_field_use(const Channel *channel, FieldId field)
{
        return channel->url_template ? mustache_use(channel->url_template, BODY_FIELDS + field) : MUSTACHE_UNUSED;
}

/* Copies the case's latest comment into s->response. A notification quotes only the newest response, but a CRM
 * record would lose its description to a later response that has only a score. */
static int response_use_last_comment(Txn *tx, Subject *s)
{
        ResponseRow *rows;
        Response r;
        const int count =
                store_responses_of_case(tx->store, s->c.number, (Page){ .limit = COMMENT_ROWS_MAX }, s->memory, &rows);
        for (int i = 0; i < count && !has_value(s->response, FIELD_COMMENT); i++) {
                response_restore(tx, &rows[i], s->memory, &r);
                if (!rows[i].is_withdrawn)
                        s->response->values[FIELD_COMMENT] = r.values[FIELD_COMMENT];
        }
        return MIN_OF(count, 0);
}

/* Returns whether response a was first stored before b. It compares times, because an edit makes a row the newest
 * but keeps its times. */
static bool response_was_stored_before(const ResponseRow *a, const ResponseRow *b)
{
        return a->recorded_at.us != b->recorded_at.us ? wall_before(a->recorded_at, b->recorded_at)
                                                      : !wall_before(b->submitted_at, a->submitted_at);
}

static int response_use_first_value(Txn *tx, Subject *s, FieldId field)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        ResponseRow *rows, *first = NULL;
        Response r;
        const int count = store_responses_of_case(tx->store, s->c.number, PAGE_ALL, scratch, &rows);
        for (int i = 0; i < count; i++) {
                response_restore(tx, &rows[i], scratch, &r);
                if (has_value(&r, field) && (!first || response_was_stored_before(&rows[i], first)))
                        first = &rows[i];
        }
        if (first) {
                first->fields = arena_text(s->memory, first->fields);
                response_restore(tx, first, s->memory, &r);
                s->response->values[field] = r.values[field];
        }
        return MIN_OF(count, 0);
}

/* Returns whether an erasure may have removed the field. The external system may then have a record that can no
 * longer be addressed, so the request must fail instead of being dropped. */
static bool field_may_be_erased(const Config *config, const Case *c, FieldId field)
{
        for (size_t i = 0; i < config->source_count; i++) {
                const FieldPlace *place = config->sources[i].place_of[field];
                if (place && place->erased_with != ERASURE_NONE &&
                    (place->erased_with == ERASURE_COMMENTS || case_is_forgotten(c)))
                        return true;
        }
        return false;
}

int sync_response_fill_fields(Txn *tx, const Channel *channel, Subject *s, Text *ret_missing)
{
        if (!s->response)
                return 0;
        const FieldTable *fields = &tx->config->fields;
        const bool has_others = s->c.responses > 1;
        int r = has_others && !case_is_forgotten(&s->c) && !has_value(s->response, FIELD_COMMENT)
                        ? response_use_last_comment(tx, s)
                        : 0;
        for (FieldId field = 0; field < fields->count && r >= 0; field++) {
                const MustacheUse use = url_template_field_use(channel, field);
                if (use != MUSTACHE_UNUSED && has_others)
                        r = response_use_first_value(tx, s, field);
                if (use == MUSTACHE_INSERTED && !has_value(s->response, field) &&
                    !field_may_be_erased(tx->config, &s->c, field))
                        *ret_missing = fields->fields[field].name;
        }
        return r;
}
