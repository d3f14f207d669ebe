/* shares.c - detects when too large a share of the records has an outcome that reaches nobody (an AuditSign),
 * whatever the cause.
 *
 * Each partition's records are counted in SLOTS equal parts, in offset order, so that a fault which began late or
 * did not last is not diluted by the rest of the period. Every run of consecutive slots is compared with the
 * source's baseline (its "past"): the stored counts of earlier audits, and the slots before the run. Fixed
 * thresholds apply to the whole period.
 *
 * An unusual share becomes a warning, and so a problem, if it involves dissatisfied customers in a way that is new
 * to the source. Otherwise it becomes a hint. */
#include "checks.h"
#include "math/estimate.h"

#define LEARN_EVERY span_times(SPAN_HOUR, 20)
/* A dismissal lasts this long after the dismissed share was last seen, so that a weekly wave stays dismissed. */
#define ACCEPTED_FOR span_times(SPAN_DAY, 8)

enum {
        SLOTS = 64,
        CAUSES_MAX = 8,
        CAUSES_SHOWN = 2,
        EXAMPLES = 3,
        KINDS = 64,
        PAST_MIN = 100,    /* the fewest records that make a usable baseline */
        PAST_ENOUGH = 500, /* in a baseline with more records than this, older days lose weight */
        CONCLUSIVE = 50,   /* the fewest dissatisfied responses that make an audit with suspect records conclusive */
        OFTEN = 10,
        NOBODY_DAYS = 3, /* days in which no dissatisfied customer reaches anybody; longer than a weekend */
        PER_MILLE = 1000,
};
/* The least rise of a share that is reported. It is below 0.1, so that a rise of a tenth is found in a noisy sample. */
static const double RISE = 0.07;
/* The estimate_surprise() that proves a rise. Chance exceeds it about once in a million comparisons. */
static const double SURPRISE = 12;
/* A surprise above this is too small to report, but keeps the period out of the baseline. */
static const double SUSPICION = 3;

typedef enum ShareBase {
        OF_RECORDS,
        OF_CLASSIFIED,
        OF_DISSATISFIED,
        BASE_MAX
} ShareBase;

typedef struct Threshold {
        int64_t count; /* the least count; 0 disables the threshold */
        double share;
} Threshold;

static const struct {
        const char *finding, *advice;
        int64_t rise_count; /* the least count that can be a rise above the baseline; 0 disables the comparison */
        Threshold warn;     /* the fixed threshold for a warning, which needs no baseline */
        Threshold hint;     /* the fixed threshold for a hint, for signs that may be intended */
        ShareBase base;
} SIGNS[SIGN_MAX] = {
        /* clang-format off */
        [SIGN_TOO_OLD] = { "dissatisfied responses were too old to alert", "check fields.submitted and max_age",
                           8, { 15, 0.5 }, .base = OF_DISSATISFIED },
        [SIGN_ANONYMOUS] = { "dissatisfied responses have no customer ID", "check fields.customer",
                             8, { 15, 0.75 }, { 10, 0.2 }, OF_DISSATISFIED },
        [SIGN_DUPLICATE] = { "dissatisfied responses reuse an ID with different content",
                             "add a second field to fields.id", 8, { 15, 0.5 }, { 10, 0.2 }, OF_DISSATISFIED },
        [SIGN_ONE_CASE] = { "dissatisfied responses joined a case with ten or more responses",
                            "check that fields.customer identifies one person", 8, { 15, 0.5 }, .base = OF_DISSATISFIED },
        [SIGN_ALL_FLAGGED] = { "responses are flagged", "check the score's path and scale, and the rules",
                               0, { 29, 0.95 }, .base = OF_CLASSIFIED },
        [SIGN_LOST] = { "dissatisfied customers triggered no alert",
                        "correct the source's fields or the producer, reload, then run closedloopctl audit --repair",
                        5, { 5, 0.08 }, .base = OF_DISSATISFIED },
        [SIGN_RULE_CHANGED] = { "dissatisfied customers were not flagged by the rules in effect at the time",
                                NULL, /* replay_advice() supplies the advice */
                                0, { 5, 0.08 }, .base = OF_DISSATISFIED },
        [SIGN_UNCLASSIFIED] = { "records could not be classified", "check the source's fields",
                                10, { 10, 0.09 }, .base = OF_RECORDS },
        [SIGN_UNREADABLE] = { "records are unreadable", "see closedloopctl dead-letters",
                              10, { 10, 0.09 }, .base = OF_RECORDS },
        [SIGN_NO_RESPONSE] = { "records were ignored", "check the source's ignore and split options, and for tombstones",
                               0, { 20, 0.5 }, .base = OF_RECORDS },
        [SIGN_IGNORED] = { "responses that look dissatisfied were ignored", "check source.ignore",
                           8, { 10, 0.75 }, { 10, 0.2 }, OF_DISSATISFIED },
        [SIGN_UNFLAGGED] = { "responses that look dissatisfied match no rule that opens a case", "check the rules",
                             5, { 5, 0.75 }, { 8, 0.08 }, OF_DISSATISFIED },
        [SIGN_OTHER_SCORE] = { "responses that look dissatisfied were classified as satisfied", "check the score's path",
                               5, { 8, 0.3 }, { 8, 0.08 }, OF_DISSATISFIED },
        [SIGN_OVERRIDDEN] = { "responses that look dissatisfied were exempted by an overriding rule",
                              "check that rule and its fields", 8, { 15, 0.75 }, .base = OF_DISSATISFIED },
        [SIGN_SHADOW] = { "dissatisfied responses took a shadow or control route",
                          "check the routes and their fields; if these cases were meant to be live, call the customers that "
                          "closedloopctl cases marks as shadow",
                          8, .base = OF_DISSATISFIED },
        [SIGN_CLOSED] = { "dissatisfied responses were closed or erased before anybody was notified",
                          "see closedloopctl cases --state closed", 8, .base = OF_DISSATISFIED },
        [SIGN_FEW_FLAGGED] = { "responses are classified as satisfied",
                               "check the rules, and whether the survey fills in a default score",
                               10, .base = OF_CLASSIFIED },
        /* clang-format on */
};

typedef struct Ratio {
        int64_t count, base;
} Ratio;

typedef struct Cause {
        Text text;
        int64_t count;
} Cause;

typedef struct Evidence {
        int64_t slots[SLOTS];
        Cause causes[CAUSES_MAX];
        Place examples[EXAMPLES];
        int64_t count, kinds[KINDS];
        WallTime oldest, newest;
        int64_t remaining; /* how many records in the period of the existing warning still show the sign */
        ShareRow row;
        Ratio found; /* the reported share: that of the rise, or else of the whole period */
        double usual;
        bool is_rise;
        bool may_rise; /* the latest records suggest a rise, but do not prove it yet */
} Evidence;

struct AuditShares {
        int64_t bases[BASE_MAX][SLOTS];
        Evidence of[SIGN_MAX];
        /* The time of the oldest record, and that of the newest dissatisfied response without a sign. */
        WallTime oldest, newest_reached;
        /* A bit for each AuditItem.kind that was seen among the dissatisfied responses without a sign. */
        uint8_t live_kinds[(UINT16_MAX + 1) / 8];
        int64_t formerly_live; /* the number of shadow responses whose kind was in live_kinds */
};

/* ---- counting --------------------------------------------------------------------------------------------------- */

static void evidence_add(Audit *a, AuditSign sign, const AuditItem *item, size_t slot)
{
        if (sign == SIGN_MAX)
                return;
        Evidence *e = &a->shares->of[sign];
        const WallTime at = item->place.record_time;
        e->slots[slot]++;
        e->kinds[item->kind % KINDS]++;
        e->oldest = e->count > 0 ? wall_earlier(e->oldest, at) : at;
        e->newest = wall_later(e->newest, at);
        e->remaining += !wall_before(at, e->row.raised_from) && !wall_before(e->row.raised_until, at);
        e->examples[e->count++ % EXAMPLES] = item->place;
        for (Cause *c = e->causes; item->cause.data && c < e->causes + CAUSES_MAX; c++) {
                if (!c->text.data)
                        c->text = arena_text(a->arena, item->cause);
                if (text_equal(c->text, item->cause)) {
                        c->count++;
                        break;
                }
        }
}

static AuditSign unclassified_record_sign(const AuditItem *item)
{
        if (item->unchecked == AUDIT_UNCLASSIFIED)
                return SIGN_UNCLASSIFIED;
        return item->unchecked == AUDIT_UNREADABLE ? SIGN_UNREADABLE : SIGN_NO_RESPONSE;
}

static void item_add_to_counts(Audit *a, const AuditItem *item, size_t slot)
{
        AuditShares *s = a->shares;
        const bool is_flagged = item->unchecked == AUDIT_MISSING;
        if (item->is_dissatisfied) {
                if (item->sign == SIGN_MAX) {
                        s->newest_reached = wall_later(s->newest_reached, item->place.record_time);
                        s->live_kinds[item->kind / 8] |= (uint8_t)(1 << item->kind % 8);
                }
                s->formerly_live += item->sign == SIGN_SHADOW && (s->live_kinds[item->kind / 8] >> item->kind % 8 & 1);
                s->bases[OF_DISSATISFIED][slot]++;
                evidence_add(a, item->sign, item, slot);
        }
        if (wall_before(item->place.record_time, a->mapped_since))
                return; /* the current mapping need not fit an older record */
        s->bases[OF_RECORDS][slot]++;
        if (!is_flagged && item->unchecked != AUDIT_SATISFIED) {
                evidence_add(a, unclassified_record_sign(item), item, slot);
        } else if (!wall_before(item->place.record_time, a->configured_since)) {
                s->bases[OF_CLASSIFIED][slot]++;
                evidence_add(a, is_flagged ? SIGN_ALL_FLAGGED : SIGN_FEW_FLAGGED, &(AuditItem){ item->place }, slot);
        }
}

static int share_rows_load(Audit *a, Store *store)
{
        ShareRow *rows = NULL;
        const int count = store_shares(store, a->source->name, a->arena, &rows);
        for (int32_t sign = 0; sign < SIGN_MAX; sign++) {
                ShareRow *row = &a->shares->of[sign].row;
                *row = (ShareRow){ .source = a->source->name, .sign = sign };
                for (int i = 0; i < count; i++)
                        *row = rows[i].sign == sign ? rows[i] : *row;
        }
        return MIN_OF(count, 0);
}

int shares_init(Audit *a, Store *store)
{
        a->shares = arena_new_of(a->arena, AuditShares);
        a->shares->oldest = WALL_NEVER;
        return share_rows_load(a, store);
}

void shares_count(Audit *a, const AuditBatch *batch, int64_t first_offset)
{
        const int64_t length = MAX_OF(batch->end_offset - first_offset, INT64_C(1));
        for (const AuditItem *item = batch->items; item < batch->items + batch->count; item++) {
                a->shares->oldest = wall_earlier(a->shares->oldest, item->place.record_time);
                const size_t slot =
                        (size_t)MIN_OF((item->place.offset - first_offset) * SLOTS / length, (int64_t)SLOTS - 1);
                if (!item->is_exempt)
                        item_add_to_counts(a, item, slot);
                else if (item->is_resent) /* count it, because copies of satisfied responses also count, unrecognised */
                        a->shares->bases[OF_CLASSIFIED][slot] +=
                                !wall_before(item->place.record_time, a->configured_since);
        }
}

/* ---- comparing -------------------------------------------------------------------------------------------------- */

static double fraction(Ratio s)
{
        return s.base > 0 ? (double)s.count / (double)s.base : 0;
}

static Ratio ratio_pool(Ratio a, Ratio b)
{
        return (Ratio){ a.count + b.count, a.base + b.base };
}

static Ratio slots_ratio(const AuditShares *s, AuditSign sign, size_t from, size_t to)
{
        Ratio sum = { 0 };
        for (size_t i = from; i < to; i++)
                sum = ratio_pool(sum, (Ratio){ s->of[sign].slots[i], s->bases[SIGNS[sign].base][i] });
        return sum;
}

/* Returns by how much the share must exceed `usual` to count as a rise. Shares of all records need less, because a
 * few records without a score may be a large part of the dissatisfied responses. */
static double share_increase_needed(AuditSign sign, double usual)
{
        if (sign == SIGN_FEW_FLAGGED)
                return MAX_OF((1 - usual) / 2, RISE / 2);
        return SIGNS[sign].base == OF_RECORDS ? RISE / 4 + usual / 2 : RISE + usual / 4;
}

static Ratio baseline_ratio(const AuditShares *s, AuditSign sign, Ratio before, Ratio run, Ratio whole)
{
        const ShareRow *row = &s->of[sign].row;
        Ratio past = { row->count, row->base };
        /* For losses, the baseline includes the slots after the run too, so that a run of losses that has ended is
         * also found. */
        if (sign == SIGN_LOST)
                past = ratio_pool(past, (Ratio){ whole.count - run.count, whole.base - run.base });
        else
                past = ratio_pool(past, before);
        return row->accepted > fraction(past) * PER_MILLE ? (Ratio){ row->accepted, PER_MILLE } : past;
}

/* Returns how surprising the run's share is, given the baseline, or 0 if the run is too small or too low to be a
 * rise. */
static double rise_surprise(AuditSign sign, Ratio past, Ratio run)
{
        if (SIGNS[sign].rise_count == 0 || run.count < SIGNS[sign].rise_count ||
            fraction(run) < fraction(past) + share_increase_needed(sign, fraction(past)))
                return 0;
        return estimate_surprise(past.count, past.base, run.count, run.base);
}

/* A sign that was never seen before needs less proof, if it is now seen often. */
static double surprise_needed(Ratio past, Ratio run)
{
        return past.count == 0 && run.count >= OFTEN ? SURPRISE / 2 : SURPRISE;
}

/* Finds the most surprising run of slots, and renews a dismissal that still applies. Runs of only a few records are
 * skipped. */
static void rise_find_and_renew_dismissal(AuditShares *s, AuditSign sign, WallTime now)
{
        Evidence *e = &s->of[sign];
        const Ratio whole = slots_ratio(s, sign, 0, SLOTS);
        const int64_t base_min = MIN_OF(whole.base, SIGNS[sign].base == OF_DISSATISFIED ? INT64_C(30) : INT64_C(100));
        double most = 0;
        for (size_t from = 0; from < SLOTS; from++) {
                const Ratio before = slots_ratio(s, sign, 0, from);
                Ratio run = { 0 };
                for (size_t to = from; to < SLOTS; to++) {
                        run = ratio_pool(run, slots_ratio(s, sign, to, to + 1));
                        const bool is_part =
                                /* Shares of the classified responses are compared only as a whole, because part of a
                                 * sorted batch would stand out. */
                                run.base < whole.base && SIGNS[sign].base == OF_CLASSIFIED;
                        if (run.count == 0 || is_part || (run.base < base_min && run.count * 2 < base_min))
                                continue;
                        if (fraction(run) * PER_MILLE * 2 >= e->row.accepted)
                                e->row.accepted_at = now;
                        const Ratio past = baseline_ratio(s, sign, before, run, whole);
                        const double surprise = rise_surprise(sign, past, run);
                        e->may_rise |= to == SLOTS - 1 && surprise > SUSPICION;
                        if (surprise <= MAX_OF(most, surprise_needed(past, run)))
                                continue;
                        most = surprise;
                        e->found = run;
                        e->usual = fraction(past);
                        e->is_rise = true;
                }
        }
}

/* Returns whether the whole period's share exceeds threshold t, unless the sign was dismissed. A small sample must
 * exceed it by more, and so must a sign that is common in this source. */
static bool exceeds_threshold(const Evidence *e, AuditSign sign, Ratio whole, Threshold t)
{
        const bool has_past = e->row.base >= PAST_MIN && SIGNS[sign].rise_count > 0;
        const double usual = has_past ? fraction((Ratio){ e->row.count, e->row.base }) : 0;
        const double above_usual = sign == SIGN_LOST ? MIN_OF(usual * 3, t.share) : usual * 3;
        if (t.count <= 0 || e->row.accepted != 0)
                return false;
        const bool reaches_threshold = whole.count >= t.count && fraction(whole) >= t.share;
        return reaches_threshold && estimate_share(whole.count, whole.base).low >= MAX_OF(t.share * 0.55, above_usual);
}

static void causes_put(Buffer *b, Evidence *e)
{
        for (int shown = 0; shown < CAUSES_SHOWN; shown++) {
                Cause *most = e->causes;
                for (Cause *c = e->causes; c < e->causes + CAUSES_MAX; c++)
                        most = c->count > most->count ? c : most;
                if (most->count > 0)
                        buffer_putf(b, " In %lld of them, " TEXT_F ".", (long long)most->count, TEXT_ARG(most->text));
                most->count = 0;
        }
}

static void evidence_put(Buffer *b, const Audit *a, AuditSign sign, Ratio whole)
{
        Evidence *e = &a->shares->of[sign];
        buffer_putf(b, "%s%lld of %lld %s", b->len > 0 ? ". " : "", (long long)whole.count, (long long)whole.base,
                    SIGNS[sign].finding);
        if (e->is_rise)
                buffer_putf(b, " (up to %.0f%%, normally %.0f%%)", fraction(e->found) * 100, e->usual * 100);
        buffer_put_char(b, '.');
        causes_put(b, e);
        buffer_put_literal(b, " Examples (partition/offset):");
        for (int64_t i = MAX_OF(e->count - EXAMPLES, INT64_C(0)); i < e->count; i++)
                buffer_putf(b, " %d/%lld", e->examples[i % EXAMPLES].partition,
                            (long long)e->examples[i % EXAMPLES].offset);
        buffer_put_literal(b, ". What to do: ");
        buffer_put(b, sign == SIGN_RULE_CHANGED ? replay_advice(a) : text_from(SIGNS[sign].advice));
}

static int64_t period_hours(const Audit *a)
{
        return MAX_OF(wall_since(a->began_at, wall_earlier(a->shares->oldest, a->began_at)).us / SPAN_HOUR.us,
                      INT64_C(6));
}

static int64_t seen_kinds_mask(const Evidence *e)
{
        uint64_t kinds = 0;
        for (unsigned kind = 0; kind < KINDS; kind++)
                kinds |= (uint64_t)(e->kinds[kind] > 0) << kind;
        return (int64_t)kinds;
}

/* Returns whether the records with the sign are mostly of kinds that are usual or were dismissed. Another survey, a
 * campaign or a weekend merely changes the mix of such records. */
static bool has_mostly_usual_or_dismissed_kinds(const Evidence *e)
{
        const bool is_usual = e->usual >= RISE / 2;
        const uint64_t known = (uint64_t)(e->row.accepted_kinds | (is_usual ? e->row.kinds : 0));
        int64_t unfamiliar = 0;
        for (unsigned kind = 0; kind < KINDS; kind++)
                unfamiliar += known >> kind & 1 ? 0 : e->kinds[kind];
        if (is_usual && e->row.base < PAST_MIN)
                return true;
        return unfamiliar < OFTEN && (is_usual || unfamiliar * 2 < e->count);
}

/* Returns whether the records with the sign have replaced the normal ones: no dissatisfied customer has reached
 * anybody for days, and these records arrive at 1.5 times their usual rate or more, which a pause of the main survey
 * would not cause. */
static bool has_displaced_normal_responses(const Audit *a, const Evidence *e)
{
        const WallTime since = wall_later(a->shares->newest_reached, a->shares->oldest);
        const int64_t days = NOBODY_DAYS + config_days_off(a->config, zone_day(a->config->zone, since),
                                                           zone_day(a->config->zone, a->began_at));
        return wall_since(e->newest, since).us >= days * SPAN_DAY.us && e->row.hours > 0 && e->row.base > 0 &&
               e->count * e->row.hours * 2 >= e->row.count * period_hours(a) * 3;
}

/* Returns whether the records with the sign look like an extra campaign: they alone arrive as fast as all
 * dissatisfied responses usually do, while the other responses have kept at least half of that rate. */
static bool is_extra_campaign(const Audit *a, const Evidence *e, Ratio whole)
{
        const int64_t hours = MAX_OF(wall_since(e->newest, e->oldest).us / SPAN_HOUR.us, INT64_C(24));
        return e->row.hours > 0 && e->row.base > 0 && whole.count * e->row.hours >= e->row.base * hours &&
               (whole.base - whole.count) * e->row.hours * 2 >= e->row.base * period_hours(a);
}

/* Returns whether an unusual share means that dissatisfied customers are being missed, and so deserves a warning. */
static bool sign_means_missed_customers(const Audit *a, AuditSign sign, Ratio whole)
{
        const AuditShares *s = a->shares;
        const Evidence *e = &s->of[sign];
        /* Only kinds that were also live count, so a campaign in a shadow territory raises no warning. */
        if (sign == SIGN_SHADOW)
                return s->formerly_live >= SIGNS[sign].rise_count || has_displaced_normal_responses(a, e);
        /* later parts of a partial response need no score */
        if (sign == SIGN_UNCLASSIFIED && source_grows_for(a->source).us > 0)
                return s->of[SIGN_LOST].count > 0 || fraction(whole) >= 0.9;
        /* Warn if some look dissatisfied, or if more lack a score than skipped questions explain. */
        if (sign == SIGN_UNCLASSIFIED)
                return s->of[SIGN_LOST].count > 0 || fraction(whole) >= MAX_OF(e->usual * 3, 1.0 / 3) ||
                       has_displaced_normal_responses(a, e);
        if (sign == SIGN_IGNORED && is_extra_campaign(a, e, whole))
                return has_displaced_normal_responses(a, e);
        if (sign == SIGN_TOO_OLD) /* an import of old responses is already listed for the catch-all owner */
                return (fraction(whole) >= 0.9 && !has_mostly_usual_or_dismissed_kinds(e)) ||
                       has_displaced_normal_responses(a, e);
        if (sign == SIGN_ANONYMOUS || sign == SIGN_IGNORED || sign == SIGN_UNFLAGGED)
                return !has_mostly_usual_or_dismissed_kinds(e) || has_displaced_normal_responses(a, e);
        return SIGNS[sign].base == OF_DISSATISFIED || sign == SIGN_UNREADABLE;
}

/* Returns whether an earlier warning still holds. A warning ends only when its records are read again and fewer show
 * the sign, not when they expire or newer records outnumber them. */
static bool warning_is_unrepaired(const AuditShares *s, const Evidence *e)
{
        return e->row.raised_count > 0 &&
               (wall_before(e->row.raised_from, s->oldest) || e->remaining * 4 >= e->row.raised_count * 3);
}

static void warning_raise(Audit *a, AuditSign sign, Ratio whole, SharesVerdict *v)
{
        Evidence *e = &a->shares->of[sign];
        ShareRow *row = &e->row;
        if (row->raised_count == 0 || !wall_before(row->raised_from, a->shares->oldest))
                row->raised_from = e->oldest;
        row->raised_count = e->count + (wall_before(row->raised_from, a->shares->oldest)
                                                ? MAX_OF(row->raised_count - e->remaining, INT64_C(0))
                                                : 0);
        row->raised_until = e->newest;
        row->raised_kinds =
                /* for these signs, a kind identifies a survey or a rule */
                sign == SIGN_IGNORED || sign == SIGN_UNFLAGGED ? seen_kinds_mask(e) : 0;
        /* Dismissing a loss accepts only its own records, so no share is stored for a dismissal to accept. */
        if (sign == SIGN_LOST || sign == SIGN_RULE_CHANGED ||
            (SIGNS[sign].base == OF_RECORDS && a->shares->of[SIGN_LOST].count > 0))
                row->found = 0;
        v->warnings |= 1 << sign;
        evidence_put(&v->warning, a, sign, whole);
}

static void unrepaired_warning_repeat(const ShareRow *row, SharesVerdict *v)
{
        char from[ISO8601_BYTES], until[ISO8601_BYTES];
        v->warnings |= 1 << row->sign;
        buffer_putf(&v->warning, "%sfrom %s to %s, %lld %s, and no later audit has found them repaired",
                    v->warning.len > 0 ? ". Also, " : "", wall_format(row->raised_from, from).data,
                    wall_format(row->raised_until, until).data, (long long)row->raised_count, SIGNS[row->sign].finding);
}

/* Returns whether the sign has a harmless explanation. Too old responses were an import if they ended at least an
 * hour before the last normal response. Ignored records are harmless if the topic has always had them. */
static bool sign_has_harmless_cause(const AuditShares *s, AuditSign sign)
{
        if (sign == SIGN_TOO_OLD)
                return wall_since(s->newest_reached, s->of[sign].newest).us >= SPAN_HOUR.us;
        return sign == SIGN_NO_RESPONSE && s->of[sign].usual >= RISE / 2;
}

static ProblemRow hint_row_for_base(ShareBase base, Text source)
{
        if (base == OF_DISSATISFIED)
                return problem_row(NOTICE_AUDIT_MENTION, "source", source, TEXT_NONE);
        if (base == OF_RECORDS)
                return problem_row(NOTICE_RECORDS_SKIPPED, "source", source, TEXT_NONE);
        return problem_row(NOTICE_SHARE_CHANGED, "source", source, TEXT_NONE);
}

/* Returns the sign's hint, without its detail. The hint's level is in records per week, because a share also grows
 * when another survey pauses. */
static ProblemRow hint_make(const Audit *a, AuditSign sign)
{
        const ShareBase base = SIGNS[sign].base;
        ProblemRow hint = hint_row_for_base(base, a->source->name);
        hint.item = arena_textf(a->arena, "%d", (int)sign);
        if (base != OF_CLASSIFIED)
                hint.level = (int32_t)(a->shares->of[sign].count * 7 * 24 / period_hours(a));
        return hint;
}

static void sign_evaluate(Audit *a, AuditSign sign, SharesVerdict *v)
{
        const AuditShares *s = a->shares;
        Evidence *e = &a->shares->of[sign];
        const Ratio whole = slots_ratio(s, sign, 0, SLOTS);
        const ShareBase base = SIGNS[sign].base;
        v->hints[sign] = hint_make(a, sign);
        e->found = whole;
        e->usual = fraction((Ratio){ e->row.count, e->row.base });
        e->row.found = 0;
        rise_find_and_renew_dismissal(a->shares, sign, a->began_at);
        if (wall_since(a->began_at, e->row.accepted_at).us > ACCEPTED_FOR.us)
                e->row.accepted = 0;
        const bool stands_out = !sign_has_harmless_cause(s, sign) &&
                                (e->is_rise || exceeds_threshold(e, sign, whole, SIGNS[sign].warn));
        const bool is_hint = stands_out || exceeds_threshold(e, sign, whole, SIGNS[sign].hint);
        e->row.found = is_hint ? (int32_t)(fraction(e->found) * PER_MILLE) : 0;
        if (stands_out && sign_means_missed_customers(a, sign, whole)) {
                warning_raise(a, sign, whole, v);
        } else if (!sign_has_harmless_cause(s, sign) && warning_is_unrepaired(s, e)) {
                unrepaired_warning_repeat(&e->row, v);
        } else {
                Buffer b = buffer_in(a->arena);
                e->row.raised_count = 0;
                /* A warning about another sign makes a hint about all records redundant. */
                if (is_hint && (base == OF_DISSATISFIED || v->warnings == 0))
                        evidence_put(&b, a, sign, whole);
                v->hints[sign].detail = b.len > 0 ? buffer_text(&b) : TEXT_NONE;
                e->row.found = b.len > 0 ? e->row.found : 0;
        }
}

int shares_evaluate(Audit *a, Store *store, AuditRow *state, SharesVerdict *ret)
{
        AuditShares *s = a->shares;
        const int r = share_rows_load(a, store);
        bool has_suspects = s->of[SIGN_UNCLASSIFIED].count + s->of[SIGN_UNREADABLE].count > 0, may_rise = false;
        *ret = (SharesVerdict){ .warning = buffer_in(a->arena) };
        for (AuditSign sign = 0; sign < SIGN_MAX; sign++) {
                ShareRow *row = &s->of[sign].row;
                if (state->dismissed & 1 << sign) { /* convert a dismissal that release 0.3.0 stored */
                        row->accepted = PER_MILLE;
                        row->accepted_at = a->began_at;
                        state->dismissed &= ~(1 << sign);
                }
                if (row->raised_count > 0 && !(state->warnings & 1 << sign)) { /* the warning was dismissed */
                        row->accepted_kinds |= row->raised_kinds;
                        row->raised_count = 0;
                }
                sign_evaluate(a, sign, ret);
                has_suspects |= SIGNS[sign].base == OF_DISSATISFIED && s->of[sign].count > 0;
                may_rise |= s->of[sign].may_rise;
                ret->has_unproven_rise |= s->of[sign].may_rise && !s->of[sign].is_rise;
        }
        ret->is_conclusive = !may_rise && (!has_suspects || slots_ratio(s, SIGN_LOST, 0, SLOTS).base >= CONCLUSIVE);
        return r;
}

/* Returns whether at least twice the usual share of responses was flagged. Such a day is kept out of the baseline,
 * where it would make the return to normal look unusual. */
static bool is_flagged_share_doubled(AuditSign sign, const ShareRow *row, Ratio whole)
{
        return sign == SIGN_FEW_FLAGGED && row->base >= PAST_MIN &&
               1 - fraction(whole) >= 2 * (1 - fraction((Ratio){ row->count, row->base }));
}

int shares_store(Audit *a, Store *store, AuditRow *state, bool is_normal)
{
        const bool learns = is_normal && wall_since(a->began_at, state->learnt_at).us >= LEARN_EVERY.us;
        int r = 0;
        if (learns)
                state->learnt_at = a->began_at;
        for (AuditSign sign = 0; sign < SIGN_MAX && r >= 0; sign++) {
                ShareRow *row = &a->shares->of[sign].row;
                const Ratio whole = slots_ratio(a->shares, sign, 0, SLOTS);
                row->kinds |= is_normal ? seen_kinds_mask(&a->shares->of[sign]) : 0;
                if (learns && !is_flagged_share_doubled(sign, row, whole)) {
                        const int64_t tenths = row->base > PAST_ENOUGH && whole.base > 0 ? 9 : 10;
                        /* estimate the hours, which earlier releases did not store */
                        if (row->hours == 0 && whole.base > 0)
                                row->hours = period_hours(a) * row->base / whole.base;
                        row->hours = row->hours * tenths / 10 + period_hours(a);
                        row->count = row->count * tenths / 10 + whole.count;
                        row->base = row->base * tenths / 10 + whole.base;
                }
                r = store_share_save(store, row);
        }
        return r;
}
