/* value_release.c - before a case is erased, decides which of its account's cases go on counting the value. */
#include <math.h>

#include "store/accounts.h"
#include "store/internal.h"
#include "store/reporting.h"

enum {
        RISK_DAYS =
                90 /* how far an erased risk overrules newer cases; retention would otherwise change the latest reports */
};

/* The cases of one account or customer, oldest first. */
typedef struct Siblings {
        Fact *items, *end;
        Fact *erased;
        Fact *loss;             /* the first that still stood when the erased case began, or came later; NULL: none */
        double value;           /* the latest up to that loss; 0: unknown */
        ErasedLoss erased_loss; /* of those that still stood when the erased case began */
} Siblings;

ROW_TYPE(SIBLING, "sibling", Fact, { OF(Fact, number) }, { OF(Fact, asked_at) }, { OF(Fact, closed_at) },
         { AS(LOST_AMOUNT, Fact, amount) }, ERASED_LOSS_COLUMNS(Fact),
         { CODED(outcome_codec, "outcome", Fact, outcome) }, VALUE_COLUMNS, DISPUTE_COLUMNS(Fact));
/* clang-format off */
#define COUNTED(which) " FROM cases WHERE " which " AND is_drill = 0 AND first_mode IN (0, 2) AND "
/* At most 400 around case ?2, so that erasing a huge account does not take quadratic time. */
#define SIBLINGS(which, number) \
        "SELECT {sibling}" COUNTED(which) number " > coalesce((SELECT number" COUNTED(which) number " < ?2 " \
        "ORDER BY " number " DESC LIMIT 1 OFFSET 200), 0) ORDER BY " number " LIMIT 400"
STATEMENT(SQL_SIBLINGS_OF_ACCOUNT, KEYED, SIBLINGS("account = ?1 AND account <> 0", "number"), .rows = &SIBLING);
STATEMENT(SQL_SIBLINGS_OF_CUSTOMER, KEYED, SIBLINGS(THEIRS("?1") " AND account = 0", NOT_BY("number")), .rows = &SIBLING);
/* clang-format on */
ROW_TYPE(MARKS, "marks", Fact, { AS("value_repeats", Fact, mark), .end = MARK_MAX },
         { AS("erasure_value", Fact, value) }, ERASED_LOSS_COLUMNS(Fact));
STATEMENT(SQL_VALUE_MARK, KEYED, "UPDATE cases SET {marks=} WHERE number = ?6", .rows = &MARKS);

static int mark_set(Store *store, const Siblings *s, Fact *f, ValueMark mark, double value)
{
        f->mark = mark;
        f->value = (Real){ value, s->value > 0 };
        if (f == s->erased)
                f->erased_loss = (ErasedLoss){ 0 };
        return statement_run(store->db, &SQL_VALUE_MARK, f, VALUES(V_INTEGER(f->number)));
}

static bool loss_stands(const Siblings *s, const Fact *f)
{
        return fact_is_lost(f) && wall_before(s->erased->asked_at, loss_expires_at(fact_lost_at(f)));
}

static bool erased_loss_covers(const ErasedLoss *loss, const Fact *f)
{
        return wall_is_set(loss->at) && wall_before(f->asked_at, loss_expires_at(loss->at));
}

static void siblings_assess(Siblings *s)
{
        for (const Fact *f = s->items; f < s->end; f++)
                if (erased_loss_covers(&f->erased_loss, s->erased))
                        s->erased_loss = f->erased_loss;
        for (Fact *f = s->items; f < s->end; f++)
                if (mark_shares_value(f->mark) && loss_stands(s, f) &&
                    (!s->loss || wall_before(fact_lost_at(f), fact_lost_at(s->loss))))
                        s->loss = f;
        for (const Fact *f = s->items; f < s->end; f++)
                if (f->value.number > 0 &&
                    !(s->value > 0 && s->loss && wall_before(fact_lost_at(s->loss), f->asked_at)))
                        s->value = f->value.number;
}

/* Tells the remaining cases of the account's erased losses. A case that knows of an expired one keeps that. */
static int erased_loss_hand_over(Store *store, const Siblings *s, ErasedLoss loss)
{
        int r = 0;
        for (Fact *f = s->items; f < s->end && r >= 0; f++) {
                if (!mark_shares_value(f->mark) || !erased_loss_covers(&loss, f))
                        continue;
                if (!wall_is_set(f->erased_loss.at) || erased_loss_covers(&f->erased_loss, s->erased))
                        f->erased_loss = loss;
                r = mark_set(store, s, f, f->mark, s->value);
        }
        return r;
}

static double loss_part(const Fact *f, double room)
{
        return f->amount.is_known ? fmin(fmax(f->amount.number, 0), room) : room;
}

static WallTime day_start(WallTime t)
{
        return (WallTime){ t.us / SPAN_DAY.us * SPAN_DAY.us };
}

/* The erased case keeps its part of what the account's earlier losses have left. */
static int loss_detach(Store *store, const Siblings *s)
{
        const WallTime began_on = day_start(s->erased->asked_at), lost_at = fact_lost_at(s->erased);
        const ErasedLoss *before = &s->erased_loss;
        double room = fmax(s->value - before->amount.number, 0);
        for (const Fact *f = s->items; f < s->end; f++)
                if (mark_shares_value(f->mark) && loss_stands(s, f) && wall_before(fact_lost_at(f), lost_at))
                        room -= loss_part(f, room);
        const ErasedLoss after = {
                .from = wall_is_set(before->at) ? wall_earlier(before->from, began_on) : began_on,
                .at = wall_later(before->at, day_start(lost_at)),
                .amount = { before->amount.number + loss_part(s->erased, room), true },
        };
        const int r = mark_set(store, s, s->erased, MARK_OVERRULED, room);
        return r < 0 ? r : erased_loss_hand_over(store, s, after);
}

/* Without the erased case, a colleague's recovery would turn revenue at risk into revenue kept. A case that is unclosed or was
 * closed against a no also overrules newer ones. */
static int risk_hand_over(Store *store, const Siblings *s)
{
        const bool holds_risk = s->erased->outcome == OUTCOME_FORGOTTEN || fact_is_disputed(s->erased);
        const WallTime until = wall_add(s->erased->asked_at, span_times(SPAN_DAY, holds_risk ? RISK_DAYS : 0));
        Fact *latest = NULL;
        for (Fact *f = s->items; f < s->end; f++) {
                if (f == s->erased || !mark_shares_value(f->mark) || fact_value_class(f) == VALUE_CLASS_MAX)
                        continue;
                if (f > s->erased && !holds_risk) /* the erased case did not decide */
                        return 0;
                latest = wall_before(until, f->asked_at) ? latest : f;
        }
        return latest && fact_value_class(latest) == VALUE_KEPT ? mark_set(store, s, latest, MARK_AT_RISK, s->value)
                                                                : 0;
}

/* The remaining cases take over the value; if there are none, the erased case keeps it. */
static int value_hand_over(Store *store, const Siblings *s)
{
        bool has_heir = false;
        int r = 0;
        for (Fact *f = s->items; f < s->end && r >= 0; f++) {
                has_heir |= f != s->erased && mark_shares_value(f->mark);
                if (mark_shares_value(f->mark) && !(f->value.number > 0))
                        r = mark_set(store, s, f, f->mark, s->value);
        }
        return r >= 0 && has_heir ? mark_set(store, s, s->erased, MARK_RELEASED, 0) : r;
}

int store_value_release(Store *store, const Case *before_erasure)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        const Case *c = before_erasure;
        Siblings s = { 0 };
        int r = c->account != 0 ? rows_find(store->db, &SQL_SIBLINGS_OF_ACCOUNT,
                                            VALUES(V_INTEGER(c->account), V_INTEGER(c->number)), scratch, &s.items)
                                : rows_find(store->db, &SQL_SIBLINGS_OF_CUSTOMER,
                                            VALUES(V_TEXT(c->customer), V_INTEGER(c->number)), scratch, &s.items);
        for (int i = 0; i < r; i++)
                s.erased = s.items[i].number == c->number ? &s.items[i] : s.erased;
        if (!s.erased || !mark_shares_value(s.erased->mark) || (r == 1 && !wall_is_set(s.erased->erased_loss.at)))
                return MIN_OF(r, 0);
        s.end = s.items + r;
        siblings_assess(&s);
        if (fact_is_lost(s.erased))
                return loss_detach(store, &s);
        if (wall_is_set(s.erased_loss.at)) {
                r = mark_set(store, &s, s.erased, MARK_RELEASED, 0);
                return r < 0 ? r : erased_loss_hand_over(store, &s, s.erased_loss);
        }
        if (c->account != 0 && !s.loss && fact_value_class(s.erased) == VALUE_AT_RISK)
                r = risk_hand_over(store, &s);
        return r >= 0 && s.value > 0 ? value_hand_over(store, &s) : MIN_OF(r, 0);
}
