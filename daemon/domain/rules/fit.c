#include "rules/fit.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "roster/people.h"
#include "rules/guest.h"
#include "text/sink.h"
#include "values/placeholder.h"

enum {
        TALLY_LOOKED_MAX = 1000,
        RUN_MIN = 30, /* answers in a row without what most had until then */
        SHARE_WINDOW = 100,
        SHARE_BEFORE_MAX = 4000,
        EXAMPLE_BYTES_MAX = 40,
        LAG_RUN_MIN = 10,    /* responses in a row whose times suggest another zone */
        LAG_HOURS_MAX = 14,
        LAG_SLACK_MINUTES = 3,
        MISFITS_NEEDED = 11, /* what the service itself needs finds a place, whatever else is missing */
};
static const double SURPRISE = 9; /* chance would need a milliard windows */

/* ---- what is known to be wrong ---------------------------------------------------------------------------------- */

static Misfit *misfit_find(Fit *fit, uint8_t what)
{
        for (size_t i = 0; i < fit->misfit_count; i++)
                if (fit->misfits[i].what == what)
                        return &fit->misfits[i];
        return NULL;
}

/* Without it nobody is called, or the wrong one, or too late. */
static bool is_needed(uint8_t what)
{
        return what == FIELD_ID || what == FIELD_CUSTOMER || what == FIELD_SUBMITTED || what == FIELD_TERRITORY ||
               what >= MISFIT_JUDGED;
}

static Misfit *misfit_begin(Fit *fit, uint8_t what, Text words)
{
        Misfit *m = misfit_find(fit, what);
        if (!m && fit->misfit_count >= (size_t)(is_needed(what) ? MISFITS_MAX : MISFITS_MAX - MISFITS_NEEDED))
                return NULL;
        if (!m)
                m = &fit->misfits[fit->misfit_count++];
        *m = (Misfit){ .what = what, .since = what >= MISFIT_SHARE ? fit->now.since : fit->tallies[what].since };
        memcpy(m->words, words.data, text_cut(words, sizeof(m->words) - 1).len);
        return m;
}

NoticeId misfit_notice(const Misfit *m)
{
        return m->what == MISFIT_JUDGED      ? NOTICE_NOTHING_JUDGED
               : m->what == MISFIT_SHARE     ? NOTICE_SHARE_CHANGED
               : m->what == MISFIT_SCORE     ? NOTICE_SCORE_UNREADABLE
               : m->what == MISFIT_DECIMALS  ? NOTICE_NUMBER_AMBIGUOUS
               : m->what == MISFIT_ZONE      ? NOTICE_TIME_SHIFTED
               : m->what == MISFIT_TERRITORY ? NOTICE_TERRITORY_UNKNOWN
               : m->what == MISFIT_OWNER     ? NOTICE_OWNER_UNKNOWN
               : m->is_hint                  ? NOTICE_FIELD_ABSENT
                                             : NOTICE_FIELD_MISSING;
}

static uint8_t recovery_bit(NoticeId notice)
{
        if (notice == NOTICE_TIME_SHIFTED)
                return 8;
        return notice == NOTICE_NOTHING_JUDGED ? 1 : notice == NOTICE_FIELD_MISSING ? 2 : notice == NOTICE_SCORE_UNREADABLE ? 4 : 0;
}

/* After a change of scale, a few responses still fit the old one. */
static bool classifies_half(const Fit *fit)
{
        return __builtin_popcount(fit->tallies[MISFIT_JUDGED].recent) >= 8;
}

bool fit_is_proven(const Fit *fit, NoticeId notice)
{
        if (notice == NOTICE_NOTHING_JUDGED && !classifies_half(fit))
                return false;
        const uint32_t enough = notice == NOTICE_NOTHING_JUDGED ? FIT_SOON : notice == NOTICE_FIELD_MISSING ? FIT_LATE : FIT_CLEAN;
        return (fit->recovered & recovery_bit(notice)) || fit->sampled >= enough;
}

static void misfit_remove(Fit *fit, Misfit *m)
{
        *m = fit->misfits[--fit->misfit_count];
}

static void misfit_end(Fit *fit, uint8_t what)
{
        Misfit *m = misfit_find(fit, what);
        fit->recovered |= m ? recovery_bit(misfit_notice(m)) : 0;
        if (m && m->is_told)
                m->is_over = true;
        else if (m)
                misfit_remove(fit, m);
}

void fit_forget_over(Fit *fit)
{
        for (size_t i = fit->misfit_count; i-- > 0;)
                if (fit->misfits[i].is_over)
                        misfit_remove(fit, &fit->misfits[i]);
}

static bool is_wrong(Fit *fit, uint8_t what)
{
        const Misfit *m = misfit_find(fit, what);
        return m && !m->is_over;
}

/* ---- what is never as it should be ------------------------------------------------------------------------------ */

static void tally_add(FitTally *t, bool is_there)
{
        t->looked++;
        t->there += is_there;
        t->recent = (uint16_t)(t->recent << 1 | is_there);
        t->missed = is_there ? 0 : t->missed + 1;
        if (t->looked == TALLY_LOOKED_MAX) {
                t->looked /= 2;
                t->there = (t->there + 1) / 2; /* what was there once never becomes what never was */
        }
}

/* Before the last ones in a row, a twentieth lacked it. */
static bool is_often_absent(const FitTally *t)
{
        const uint32_t before = t->looked - MIN_OF(t->missed, t->looked), absent = before - MIN_OF(t->there, before);
        return absent >= FIT_SOON / 2 && absent * 20 >= before;
}

static bool is_missing(const Fit *fit, uint8_t what)
{
        const FitTally *t = &fit->tallies[what];
        if (t->there == 0)
                return t->looked >= (is_needed(what) ? FIT_SOON : FIT_LATE);
        const bool is_usual = what == MISFIT_JUDGED && is_often_absent(t); /* a sorted batch has them in a row */
        if (t->missed >= (is_usual ? FIT_LATE : RUN_MIN) && t->there * 2 >= t->looked - MIN_OF(t->missed, t->looked))
                return true;
        return is_needed(what) && t->looked >= FIT_LATE && t->there * 50 <= t->looked;
}

/* True: from now on it does not fit, and wants words. */
static bool fit_count(Fit *fit, uint8_t what, bool is_good, WallTime at)
{
        FitTally *t = &fit->tallies[what];
        /* A few responses fit by chance, such as a threat without its score, so only 16 in a row end a fault. */
        t->since = t->looked > 0 && t->recent != UINT16_MAX ? wall_earlier(t->since, at) : at;
        tally_add(t, is_good);
        bool was_wrong = is_wrong(fit, what), is_now = is_missing(fit, what);
        if (was_wrong && !is_now && (what != MISFIT_JUDGED || classifies_half(fit)))
                misfit_end(fit, what);
        else if (was_wrong) /* partitions are read one before the other */
                misfit_find(fit, what)->since = wall_earlier(misfit_find(fit, what)->since, t->since);
        return is_now && !is_good && !was_wrong;
}

static Text available_keys(Response *r, FieldId field, Arena *scratch)
{
        const Text near = response_near(r, field, scratch);
        return near.len > MISFIT_BYTES / 2 ? arena_join(scratch, text_cut(near, MISFIT_BYTES / 2), TEXT("...")) : near;
}

static Text unknown_reason(Response *r, FieldId field, Arena *scratch)
{
        return arena_join(scratch, r->fields->fields[field].name, TEXT(" is "), response_explain_unknown(r, field, scratch));
}

static Text unknown_words(Response *r, FieldId field, Arena *scratch)
{
        const Text reason = unknown_reason(r, field, scratch), keys = available_keys(r, field, scratch);
        return keys.len > 0 ? arena_join(scratch, reason, TEXT("; available keys: "), keys) : reason;
}

/* It is a problem if its path has never matched, or if flagged responses open no case without it. A classified response
 * that lacks one score has another. */
static void field_look(Fit *fit, Response *r, const FieldPlace *place, Arena *scratch)
{
        const Value *value = response_value(r, place->field);
        const FitTally *t = &fit->tallies[place->field];
        const uint64_t bit = UINT64_C(1) << place->field;
        const bool is_there = response_has(r, place->field), was_seen = fit->memory.seen & bit;
        /* A template variable that is never filled in is the producer's fault, not a skipped question. */
        const bool is_empty = !is_there && (value->why == WHY_NULL || value->why == WHY_NOBODY) &&
                              !placeholder_is_variable(response_raw_text(r, place->field));
        fit->memory.seen |= is_there ? bit : 0;
        if (is_there && was_seen && (t->missed >= RUN_MIN || is_often_absent(t)))
                fit->memory.optional |= bit;
        if (is_empty || !fit_count(fit, place->field, is_there, r->place.record_time) || (fit->memory.optional & bit))
                return;
        Misfit *m = misfit_begin(fit, place->field, unknown_reason(r, place->field, scratch));
        if (!m)
                return;
        (void)snprintf(m->keys, sizeof(m->keys), TEXT_F, TEXT_ARG(available_keys(r, place->field, scratch)));
        const bool opens_no_case = place->field == FIELD_CUSTOMER && response_is_anonymous(r);
        m->is_hint = place->has_scale || (was_seen && !opens_no_case);
}

/* Returns the lag in half hours if it looks like a zone's offset, and otherwise 0. */
static int zone_lag_find(Response *r)
{
        const int64_t half_hour_us = SPAN_HOUR.us / 2;
        Span lag;
        if (!response_time_lag(r, &lag) || llabs(lag.us) > span_times(SPAN_HOUR, LAG_HOURS_MAX + 1).us)
                return 0;
        const int64_t half_hours = llround((double)lag.us / (double)half_hour_us);
        const bool is_exact = llabs(lag.us - half_hours * half_hour_us) <= span_times(SPAN_MINUTE, LAG_SLACK_MINUTES).us;
        return is_exact && llabs(half_hours) >= 2 ? (int)half_hours : 0;
}

static void zone_look(Fit *fit, Response *r, const FieldPlace *place, Arena *scratch)
{
        const int lag = zone_lag_find(r);
        fit->lag_run = lag == fit->lag_half_hours ? fit->lag_run + 1 : 1;
        fit->lag_half_hours = lag;
        if (fit->lag_run != LAG_RUN_MIN)
                return;
        if (lag == 0) {
                misfit_end(fit, MISFIT_ZONE);
                return;
        }
        if (is_wrong(fit, MISFIT_ZONE))
                return;

        Misfit *m = misfit_begin(fit, MISFIT_ZONE,
                                 arena_textf(scratch, "submitted (at " TEXT_F ") is %g h %s than Kafka's timestamp in %d consecutive responses",
                                             TEXT_ARG(place->paths[0].text), abs(lag) / 2.0, lag > 0 ? "earlier" : "later", LAG_RUN_MIN));
        must(m != NULL);
        m->since = r->place.record_time;
        m->is_hint = true;
}

/* Another format, or the time of another zone: then the record's time is used, and the window is a wrong one. */
static void time_look(Fit *fit, Response *r, const FieldPlace *place, Arena *scratch)
{
        if (!response_text(r, FIELD_SUBMITTED).data) {
                field_look(fit, r, place, scratch);
                return;
        }
        zone_look(fit, r, place, scratch);
        response_date(r);
        fit->memory.seen |= UINT64_C(1) << FIELD_SUBMITTED;
        if (fit_count(fit, FIELD_SUBMITTED, r->submitted_note == SUBMITTED_GIVEN, r->place.record_time))
                misfit_begin(fit, FIELD_SUBMITTED,
                             arena_textf(scratch, "submitted (at " TEXT_F ") is %s", TEXT_ARG(place->paths[0].text),
                                         submitted_note_text(r->submitted_note)));
}

static uint64_t mix(uint64_t hash, uint64_t more)
{
        return (hash ^ more) * UINT64_C(0x9fb21c651e98df25) + (hash >> 29);
}

static uint64_t mix_number(uint64_t hash, double number)
{
        uint64_t bits;
        memcpy(&bits, &number, sizeof(bits));
        return mix(hash, bits);
}

/* The id of the survey in place of the answer's: all but the first would be taken for repeats. */
static void id_look(Fit *fit, Response *r, const FieldPlace *place, Arena *scratch)
{
        bool is_new = true;
        uint64_t id = text_hash(r->id);
        uint64_t copy = mix(id, text_hash(response_text(r, FIELD_CUSTOMER)));
        for (const FieldPlace *p = r->source->places; p < r->source->places + r->source->place_count; p++)
                if (p->has_scale && response_value(r, p->field)->type == VALUE_NUMBER)
                        copy = mix_number(copy, response_value(r, p->field)->number);
        for (size_t i = 0; i < IDS_KNOWN; i++) {
                if (fit->copies[i] == copy && response_names_customer(r))
                        return; /* as from polls that overlap */
                is_new &= fit->ids[i] != id;
        }
        fit->copies[fit->id_next % IDS_KNOWN] = copy;
        fit->ids[fit->id_next++ % IDS_KNOWN] = id;
        if (fit->id_next > IDS_KNOWN && fit_count(fit, FIELD_ID, is_new, r->place.record_time))
                misfit_begin(fit, FIELD_ID,
                             arena_textf(scratch,
                                         "id (at " TEXT_F ") is the same in consecutive responses, so all but the "
                                         "first are treated as duplicates",
                                         TEXT_ARG(place->paths[0].text)));
}

/* Of the first score that could not be read. */
static Text unjudged_words(Response *r, Arena *scratch)
{
        for (size_t i = 0; i < r->source->place_count; i++) {
                const FieldPlace *place = &r->source->places[i];
                if (place->has_scale && response_value(r, place->field)->type == VALUE_UNKNOWN)
                        return unknown_words(r, place->field, scratch);
        }
        return TEXT("the scores are readable, but every rule also needs a field that is missing");
}

void fit_look_unreadable(Fit *fit, Response *r, const char *reason, WallTime at, Arena *scratch)
{
        if (fit_count(fit, MISFIT_JUDGED, false, at))
                misfit_begin(fit, MISFIT_JUDGED, r ? unknown_words(r, FIELD_ID, scratch) : text_from(reason));
}

/* ---- the share of unhappy ones ---------------------------------------------------------------------------------- */

/* Half of what it was, or twice as much and a tenth of all. */
static bool is_other(double before, double now)
{
        return now * 2 <= before || (now >= before * 2 && now - before >= 0.1);
}

static double surprise_of(double before, double now)
{
        return now > 0 ? now * log10(now / before) : 0;
}

/* Chance does this once in ten to the power of it (the relative entropy of the two shares, for so many answers). */
static double surprise(double before, double now, const Fit *fit)
{
        if (fit->before.answers < SHARE_WINDOW || fit->now.answers < SHARE_WINDOW / 2)
                return 0;
        double answers = 1 / (1.0 / fit->before.answers + 1.0 / fit->now.answers);
        return answers * (surprise_of(before, now) + surprise_of(1 - before, 1 - now));
}

/* Window by window. One that is odd goes on until it is clear whether chance is enough to explain it. */
static void share_look(Fit *fit, bool is_unhappy, WallTime at, Arena *scratch)
{
        Share *before = &fit->before, *now = &fit->now;
        now->since = now->answers++ > 0 ? wall_earlier(now->since, at) : at;
        now->unhappy += is_unhappy;
        double was = (before->unhappy + 0.5) / (before->answers + 1.0), is = (double)now->unhappy / now->answers;
        double odd = surprise(was, is, fit);
        bool has_changed = odd >= SURPRISE && (is_other(was, is) || is_other(1 - was, 1 - is));
        if (has_changed && !is_wrong(fit, MISFIT_SHARE))
                misfit_begin(fit, MISFIT_SHARE,
                             arena_textf(scratch,
                                         "%u of the last %u responses are dissatisfied, compared with %u of %u before",
                                         now->unhappy, now->answers, before->unhappy, before->answers));
        if (now->answers < SHARE_WINDOW || (!has_changed && odd >= SURPRISE / 4 && now->answers < SHARE_WINDOW * 4))
                return;
        if (!has_changed) { /* else it is compared with what was before the change, until somebody has looked */
                misfit_end(fit, MISFIT_SHARE);
                *before = (Share){ before->answers + now->answers, before->unhappy + now->unhappy, at };
        }
        if (before->answers > SHARE_BEFORE_MAX)
                *before = (Share){ before->answers / 2, before->unhappy / 2, at };
        *now = (Share){ 0 };
}

/* ---- unreadable scores and unknown territories ------------------------------------------------------------------ */

/* A wrong path may lead to a comment, an address or a phone number, which must stay out of the log. */
static Text example_text(const Response *r, Text value, Arena *scratch)
{
        size_t digits = 0;
        for (size_t i = 0; i < value.len; i++)
                digits += char_is_digit(value.data[i]);
        if (r->source->is_confidential || value.len == 0 || value.len > EXAMPLE_BYTES_MAX ||
            memchr(value.data, '@', value.len) || digits > 6)
                return TEXT("");
        return arena_join(scratch, TEXT(", for example \""), sink_log(scratch, value), TEXT("\""));
}

/* Updates the text without notifying again. */
static void sporadic_report(Fit *fit, uint8_t what, WallTime at, Text words)
{
        const Misfit before = is_wrong(fit, what) ? *misfit_find(fit, what) : (Misfit){ .since = at };
        Misfit *m = misfit_begin(fit, what, words);
        must(m != NULL);
        m->since = wall_earlier(before.since, at);
        m->is_told = before.is_told;
}

/* Counts a response without the fault. */
static bool sporadic_is_over(FitSporadic *s)
{
        if (s->count == 0 || ++s->clean < FIT_CLEAN)
                return false;
        *s = (FitSporadic){ 0 };
        return true;
}

/* A further field takes the last place. */
static void unreadable_count(Fit *fit, Response *r, FieldId field, Arena *scratch)
{
        FitUnreadable *u = fit->unreadable;
        while (u->count > 0 && u->field != field && u < fit->unreadable + UNREADABLE_FIELDS_MAX - 1)
                u++;
        *u = (FitUnreadable){ field, u->field == field ? u->count + 1 : 1 };
        Buffer b = buffer_in(scratch);
        buffer_put(&b, arena_join(scratch, unknown_words(r, field, scratch), TEXT(" in ")));
        buffer_put_count(&b, u->count, "response");
        /* The value may be a customer's words, and this text is stored and sent where erasure does not reach it. */
        buffer_putf(&b, ", most recently at partition %d, offset %lld: %s", (int)r->place.partition,
                    (long long)r->place.offset, response_remedy(r, field));
        memcpy(u->words, b.data, text_cut(buffer_text(&b), MISFIT_BYTES - 1).len);
}

/* Only a hint, because databases write every decimal with three places in this way. */
static void decimals_report(Fit *fit, const Response *r, Arena *scratch)
{
        fit->decimals = (FitSporadic){ .count = 1 };
        if (is_wrong(fit, MISFIT_DECIMALS))
                return;
        const Text name = r->fields->fields[__builtin_ctzll(r->ambiguous_fields)].name;
        const Text words = arena_textf(scratch,
                                       TEXT_F " has numbers such as 1.200, which are read as 1.2. The first is at "
                                              "partition %d, offset %lld",
                                       TEXT_ARG(name), (int)r->place.partition, (long long)r->place.offset);
        sporadic_report(fit, MISFIT_DECIMALS, r->place.record_time, words);
        misfit_find(fit, MISFIT_DECIMALS)->is_hint = true;
}

void fit_look_values(Fit *fit, Response *r, uint64_t unreadable, Arena *scratch)
{
        if (r->ambiguous_fields != 0)
                decimals_report(fit, r, scratch);
        if (unreadable == 0)
                return;
        if (fit->scores.count == 0) {
                memset(fit->unreadable, 0, sizeof(fit->unreadable));
                fit->unreadable_fields = 0;
        }
        uint64_t others = fit->unreadable_fields |= unreadable;
        fit->scores = (FitSporadic){ .count = 1 };
        for (; unreadable; unreadable &= unreadable - 1)
                unreadable_count(fit, r, (FieldId)__builtin_ctzll(unreadable), scratch);
        Buffer b = buffer_in(scratch);
        for (size_t i = 0; i < UNREADABLE_FIELDS_MAX && fit->unreadable[i].count > 0; i++) {
                buffer_putf(&b, "%s%s", i > 0 ? "; " : "", fit->unreadable[i].words);
                others &= ~(UINT64_C(1) << fit->unreadable[i].field);
        }
        for (const char *lead = "; also unreadable: "; others; others &= others - 1, lead = ", ")
                buffer_putf(&b, "%s" TEXT_F, lead, TEXT_ARG(r->fields->fields[__builtin_ctzll(others)].name));
        sporadic_report(fit, MISFIT_SCORE, r->place.record_time, buffer_text(&b));
}

void fit_look_territory(Fit *fit, const Roster *roster, Response *r, WallTime now, Arena *scratch)
{
        Text territory = roster->territory_count > 0 ? response_text(r, FIELD_TERRITORY) : TEXT_NONE;
        if (!territory.data || roster_territory(roster, territory, now)) {
                if (sporadic_is_over(&fit->territories))
                        fit_forget_routing(fit, MISFIT_TERRITORY);
                return;
        }
        fit->territories = (FitSporadic){ .count = fit->territories.count + 1 };
        Text example = example_text(r, territory, scratch);
        sporadic_report(fit, MISFIT_TERRITORY, r->place.record_time,
                        arena_textf(scratch, "unknown territory in %u of the sampled responses" TEXT_F,
                                    fit->territories.count, TEXT_ARG(example)));
}

void fit_look_owner(Fit *fit, Response *r, FieldId unknown, Arena *scratch)
{
        if (unknown == FIELDS_MAX) {
                if (sporadic_is_over(&fit->owners))
                        fit_forget_routing(fit, MISFIT_OWNER);
                return;
        }
        fit->owners = (FitSporadic){ .count = fit->owners.count + 1 };
        const Text owner = response_text(r, unknown);
        Buffer b = buffer_in(scratch);
        buffer_putf(&b, "unknown owner in field " TEXT_F " of ", TEXT_ARG(r->fields->fields[unknown].name));
        buffer_put_count(&b, fit->owners.count, "response");
        /* Unlike a territory, an owner is often an email address or a long ID. */
        if (!r->source->is_confidential && owner.len <= EXAMPLE_BYTES_MAX && !response_is_known_as(r, owner) &&
            !text_equal(owner, response_text(r, FIELD_NAME)) && !text_equal(owner, response_text(r, FIELD_COMMENT)))
                buffer_putf(&b, ", most recently \"%s\"", sink_log(scratch, owner).data);
        if (r->fields->roster && roster_is_ambiguous(r->fields->roster, owner))
                buffer_putf(&b, " (%s)", roster_ambiguity_text(r->fields->roster, owner, scratch).data);
        buffer_put_literal(&b, "; a later route's owner gets their cases");
        sporadic_report(fit, MISFIT_OWNER, r->place.record_time, buffer_text(&b));
}

void fit_forget_routing(Fit *fit, uint8_t what)
{
        Misfit *m = misfit_find(fit, what);
        *(what == MISFIT_OWNER ? &fit->owners : &fit->territories) = (FitSporadic){ 0 };
        if (m)
                misfit_remove(fit, m);
}

/* ---- all of it -------------------------------------------------------------------------------------------------- */

void fit_look(Fit *fit, Response *r, VerdictKind kind, Arena *scratch)
{
        bool is_judged = kind != VERDICT_UNJUDGEABLE;
        if (fit_count(fit, MISFIT_JUDGED, is_judged, r->place.record_time))
                misfit_begin(fit, MISFIT_JUDGED, unjudged_words(r, scratch));
        for (size_t i = 0; i < r->source->place_count; i++) {
                const FieldPlace *place = &r->source->places[i];
                if (place->field == FIELD_ID)
                        id_look(fit, r, place, scratch);
                else if (place->field == FIELD_SUBMITTED)
                        time_look(fit, r, place, scratch);
                else if (is_judged || !place->has_scale) /* else it was told just now */
                        field_look(fit, r, place, scratch);
        }
        if (!is_judged)
                return;
        fit->sampled += fit->sampled < FIT_CLEAN;
        share_look(fit, kind == VERDICT_CALL, r->place.record_time, scratch);
        if (sporadic_is_over(&fit->scores))
                misfit_end(fit, MISFIT_SCORE);
        if (sporadic_is_over(&fit->decimals))
                misfit_end(fit, MISFIT_DECIMALS);
}

uint64_t fit_mapping(const Source *source, const RuleSet *rules)
{
        uint64_t hash = mix(text_hash(source->topic), (uint64_t)source->timestamp_format);
        hash = mix(hash, text_hash(source->timestamp_pattern));
        for (size_t i = 0; i < source->place_count; i++) {
                const FieldPlace *place = &source->places[i];
                hash = mix(hash, place->field);
                for (size_t j = 0; j < place->path_count; j++)
                        hash = mix(hash, text_hash(place->paths[j].text));
                for (size_t j = 0; j < place->label_count; j++)
                        hash = mix_number(mix(hash, text_hash(place->labels[j].label)), place->labels[j].number);
                for (size_t j = 0; place->has_scale && j < place->placeholder_count; j++)
                        hash = mix(hash, text_hash(place->placeholders[j]));
                if (place->has_scale)
                        hash = mix_number(mix_number(hash, place->scale_min), place->scale_max) + place->is_reversed;
        }
        for (size_t i = 0; i < rules->count; i++)
                hash = mix(hash, text_hash(rules->rules[i].when_text) + rules->rules[i].then +
                                         rules->rules[i].overrides * 8U + expr_flags(rules->rules[i].when) * 16U);
        return hash;
}

uint64_t fit_settings(const Source *source, const FieldTable *fields, const RuleSet *rules)
{
        uint64_t hash = fit_mapping(source, rules);
        if (source->counts_local_time) /* The hash is stored, so it stays the same for all other sources. */
                hash = mix(hash, text_hash(source->zone->name));
        for (const FieldPlace *place = source->places; place < source->places + source->place_count; place++) {
                hash = mix(mix(hash, fields->fields[place->field].type), (uint64_t)place->decimal_mark);
                hash = mix(hash, place->unit.data != NULL);
                for (size_t i = 0; i < place->placeholder_count; i++)
                        hash = mix(hash, text_hash(place->placeholders[i]));
        }
        return hash;
}

int64_t fit_field_mapping(const Source *source)
{
        return (int64_t)fit_mapping(source, &(RuleSet){ 0 });
}
