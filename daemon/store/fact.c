/* Cases for figures. There is no index for them, which each answer would pay for: an id begins with the time of the first
 * answer, so the index of ids says between which numbers a period lies. Most of a long report would be the database taking
 * rows of sixty columns apart, so a reader packs the facts of each block of numbers, and keeps them on its shelf. */
#include "backend.h"

#include <errno.h>

#include "base/beside.h"

enum {
        BLOCK_ARENA_BYTES = 96 * 1024,
        BLOCKS_A_WALK = 256,
        LOOKS_A_STEP = 2048, /* at the shelf, in a round */
        LOOKS_A_PACKING = 64 /* take as long as that of a block */
};

typedef struct FactWalk {
        Store *store;
        WallTime from, until;
        int64_t first, last; /* numbers */
        FactVisit visit;
        void *userdata;
} FactWalk;

typedef struct FactMember {
        size_t offset;
        enum {
                AS_INTEGER,
                AS_REAL,
                AS_ENUM,
                AS_OUTCOME,
                AS_TEXT,
                AS_NAME
        } kind;
} FactMember;

/* The columns of FACTS_WHERE. */
#define AT(member) offsetof(Fact, member)
static const FactMember MEMBERS[] = {
        { AT(number), AS_INTEGER },      { AT(mode), AS_ENUM },          { AT(asked_at), AS_INTEGER },
        { AT(promised_at), AS_INTEGER }, { AT(reached_at), AS_INTEGER }, { AT(closed_at), AS_INTEGER },
        { AT(waits_until), AS_INTEGER }, { AT(owner), AS_TEXT },         { AT(rep), AS_TEXT },
        { AT(unit), AS_TEXT },           { AT(department), AS_TEXT },    { AT(territory), AS_TEXT },
        { AT(rule), AS_TEXT },           { AT(source), AS_NAME },        { AT(outcome), AS_OUTCOME },
        { AT(cause), AS_TEXT },          { AT(worth), AS_REAL },         { AT(our_delay), AS_INTEGER },
        { AT(worked), AS_REAL },         { AT(score), AS_REAL },         { AT(second_score), AS_REAL },
        { AT(second_at), AS_INTEGER },   { AT(confirmation), AS_ENUM },
};

/* ---- from their rows -------------------------------------------------------------------------------------------- */

static Text text_if_any(Text text)
{
        return text.len > 0 ? text : TEXT_NONE;
}

static Text text_of(const Driver *d, Cursor *s, int column)
{
        return text_if_any(d->text(s, column));
}

static bool member_read(Store *store, const Driver *d, Cursor *s, int i, void *to)
{
        Text text;
        switch (MEMBERS[i].kind) {
        case AS_INTEGER:
                *(int64_t *)to = d->integer(s, i);
                break;
        case AS_REAL:
                *(Real *)to = d->real(s, i);
                break;
        case AS_ENUM:
                *(unsigned *)to = (unsigned)d->integer(s, i);
                break;
        case AS_OUTCOME:
                *(Outcome *)to = OUTCOME_MAX;
                text = text_of(d, s, i);
                return !text.data || outcome_parse(text, to);
        case AS_TEXT:
                *(Text *)to = text_of(d, s, i);
                break;
        case AS_NAME:
                return name_of_number(store, d->integer(s, i), NULL, to);
        }
        return true;
}

/* False: this program cannot have written them. */
static bool fact_read(const FactWalk *w, const Driver *d, Cursor *s, Fact *f)
{
        for (int i = 0; i < (int)COUNT_OF(MEMBERS); i++)
                if (!member_read(w->store, d, s, i, (char *)f + MEMBERS[i].offset))
                        return false;
        f->rep = f->rep.data ? f->rep : f->owner;
        return f->mode < MODE_MAX;
}

static int fact_visit(const Driver *reads, Cursor *row, void *userdata)
{
        const FactWalk *w = userdata;
        Fact fact = { 0 };
        return fact_read(w, reads, row, &fact) ? w->visit(&fact, w->userdata)
                                               : row_unreadable(w->store, "case", fact.number);
}

static int facts_walk(FactWalk *w, StatementId id)
{
        const Driver *d = w->store->driver;
        const int64_t until = wall_is_set(w->until) ? w->until.us - 1 : INT64_MAX;
        const bool has_numbers = id == STATEMENT_FACTS || id == STATEMENT_FACTS_WOKEN;
        Cursor *s = d->ask(
                w->store, id,
                has_numbers ? VALUES(V_INTEGER(w->from.us), V_INTEGER(until), V_INTEGER(w->first), V_INTEGER(w->last))
                            : VALUES(V_INTEGER(w->from.us), V_INTEGER(until)),
                true);
        int r = d->walk(w->store, s, fact_visit, w);
        d->done(w->store, s);
        return r;
}

static int numbers_find(FactWalk *w)
{
        const Driver *d = w->store->driver;
        if (w->from.us <= 0)
                return number_find(w->store, STATEMENT_CASE_LAST, NULL, 0, &w->last);
        const int64_t most = (INT64_C(1) << 48) - 1;
        const int64_t ms[] = { w->from.us / 1000, wall_is_set(w->until) ? MIN_OF(w->until.us / 1000 + 1, most) : most };
        char ids[2][6];
        for (int i = 0; i < 2; i++)
                for (int j = 0; j < 6; j++)
                        ids[i][j] = (char)(ms[i] >> (40 - 8 * j));
        Cursor *s =
                d->ask(w->store, STATEMENT_FACT_NUMBERS,
                       VALUES({ BOUND_BYTES, .text = { ids[0], 6 } }, { BOUND_BYTES, .text = { ids[1], 6 } }), false);
        int r = d->step(w->store, s);
        w->first = r > 0 ? d->integer(s, 0) : 0;
        w->last = r > 0 ? d->integer(s, 1) : 0;
        d->done(w->store, s);
        return r;
}

/* ---- from the cases that a store in a hurry holds: what FACTS_WHERE would find in their rows ------------------------- */

static bool is_asked_within(const FactWalk *w, const Fact *f)
{
        return f->asked_at.us >= w->from.us && (f->asked_at.us < w->until.us || !wall_is_set(w->until));
}

static Fact fact_of_case(const Case *c)
{
        const Measure *m = &c->measure;
        const bool waits = c->state == CASE_OPEN && (c->mode == MODE_LIVE || c->mode == MODE_TOO_OLD);
        Fact f = {
                .number = c->number,
                .mode = m->mode,
                .asked_at = m->asked_at,
                .promised_at = m->promised_at,
                .reached_at = c->first_contact_at,
                .closed_at = c->closed_at,
                .waits_until = waits ? c->window_ends_at : WALL_NONE,
                .owner = text_if_any(c->owner),
                .rep = text_if_any(m->rep.len > 0 ? m->rep : c->owner),
                .unit = text_if_any(m->unit),
                .department = text_if_any(m->department),
                .territory = text_if_any(c->territory),
                .rule = text_if_any(c->rule),
                .source = c->source,
                .cause = text_if_any(c->cause),
                .our_delay = m->our_delay,
                .worth = m->amount.is_known ? m->amount : m->value,
                .worked = m->worked,
                .score = m->score,
        };
        if (!outcome_parse(c->outcome, &f.outcome))
                f.outcome = OUTCOME_MAX;
        return f;
}

static int held_walk(const FactWalk *w)
{
        const Case *c;
        int r = 0;
        for (int64_t number = 1; r >= 0 && (c = hurry_case(w->store, number)); number++) {
                const Fact f = fact_of_case(c);
                if (!c->is_drill && f.mode != MODE_UNIT && is_asked_within(w, &f))
                        r = w->visit(&f, w->userdata);
        }
        return MIN_OF(r, 0);
}

/* ---- packed: of each fact a bit for each member that is not as in the one before, then these; a text behind its length ---- */

typedef uint32_t MemberBits;
_Static_assert(COUNT_OF(MEMBERS) <= 8 * sizeof(MemberBits), "a bit for each");

enum {
        REAL_BYTES = offsetof(Real, is_known) + sizeof(bool) /* without its padding */
};

typedef struct Packing {
        const FactWalk *walk; /* that sees them meanwhile ... */
        int seen;             /* ... and what it has said to the last */
        int64_t block, next;  /* that is being packed; the first number that has not been read */
        Arena *arena;
        Buffer bytes;
        Fact before;
} Packing;

/* False: it is as before. */
static bool member_pack(Packing *p, const Fact *f, FactMember member)
{
        const void *from = (const char *)f + member.offset;
        void *before = (char *)&p->before + member.offset;
        if (member.kind < AS_TEXT) {
                const size_t bytes = member.kind == AS_INTEGER ? sizeof(int64_t)
                                     : member.kind == AS_REAL  ? REAL_BYTES
                                                               : sizeof(unsigned);
                if (memcmp(before, from, bytes) == 0)
                        return false;
                buffer_put(&p->bytes, (Text){ memcpy(before, from, bytes), bytes });
                return true;
        }
        const Text text = *(const Text *)from;
        const uint32_t len = (uint32_t)text.len;
        if (text_equal(text, *(Text *)before))
                return false;
        buffer_put(&p->bytes, (Text){ (const char *)&len, sizeof(len) });
        buffer_put(&p->bytes, text);
        *(Text *)before = (Text){ p->bytes.data + p->bytes.len - len, len }; /* also when the buffer has grown */
        return true;
}

static void fact_pack(Packing *p, const Fact *f)
{
        const size_t start = p->bytes.len;
        MemberBits changed = 0;
        buffer_put(&p->bytes, (Text){ (const char *)&changed, sizeof(changed) });
        for (size_t i = 0; i < COUNT_OF(MEMBERS); i++)
                changed |= (MemberBits)member_pack(p, f, MEMBERS[i]) << i;
        memcpy(p->bytes.data + start, &changed, sizeof(changed));
}

static const char *bytes_take(const char *at, void *to, size_t count)
{
        memcpy(to, at, count);
        return at + count;
}

/* Over the one before; gives where the next begins. The shelf gives back nothing but what was put there. */
static const char *fact_unpack(const char *at, Fact *f)
{
        MemberBits changed;
        for (at = bytes_take(at, &changed, sizeof(changed)); changed != 0; changed &= changed - 1) {
                const FactMember member = MEMBERS[__builtin_ctz(changed)];
                void *to = (char *)f + member.offset;
                if (member.kind == AS_INTEGER) {
                        at = bytes_take(at, to, sizeof(int64_t));
                } else if (member.kind == AS_REAL) {
                        at = bytes_take(at, to, REAL_BYTES);
                } else if (member.kind < AS_TEXT) {
                        at = bytes_take(at, to, sizeof(unsigned));
                } else {
                        uint32_t len;
                        at = bytes_take(at, &len, sizeof(len));
                        *(Text *)to = (Text){ len > 0 ? at : NULL, len };
                        at += len;
                }
        }
        return at;
}

/* ---- in blocks -------------------------------------------------------------------------------------------------- */

static int block_begin(Store *reader)
{
        give_way();
        return shelf_is_interrupted(reader->shelf) ? store_refuse(reader, -ECANCELED, "interrupted") : 0;
}

/* Goes on to the first one that has a case. 0: there is none. */
static int block_find(Store *reader, int64_t *block)
{
        int64_t number = -1;
        int r = number_find(reader, STATEMENT_CASE_FROM, VALUES(V_INTEGER(*block * BLOCK_CASES)), -1, &number);
        *block = number / BLOCK_CASES;
        return r < 0 ? r : number >= 0;
}

/* If STATEMENT_FACTS would find it. */
static int fact_offer(const FactWalk *w, const Fact *f)
{
        return f->number >= w->first && f->number <= w->last && is_asked_within(w, f) ? w->visit(f, w->userdata) : 0;
}

/* All before that one are complete. */
static int packing_move(Packing *p, int64_t block)
{
        int r = 0;
        for (; r >= 0 && p->block < block; p->block++) {
                shelf_put(p->walk->store->shelf, p->block, buffer_text(&p->bytes));
                arena_reset(p->arena);
                p->bytes = buffer_in(p->arena);
                p->before = (Fact){ 0 };
                r = block_begin(p->walk->store);
        }
        return r;
}

static int fact_take(const Fact *f, void *userdata)
{
        Packing *p = userdata;
        int r = packing_move(p, f->number / BLOCK_CASES);
        if (r < 0)
                return r;
        fact_pack(p, f);
        p->next = f->number + 1;
        return p->seen = fact_offer(p->walk, f);
}

/* With one question: *block, which the shelf lacks, and all such behind it before `limit`. Of a gap in the numbers it only finds
 * the end. *block is then the next to look at. Gives of how many blocks that was the work; 0: there are no more cases. */
static int blocks_pack(const FactWalk *w, int64_t *block, int64_t limit, Arena *arena)
{
        const int64_t wanted = *block;
        int r = block_find(w->store, block);
        if (r <= 0 || *block != wanted)
                return r;
        int64_t end = wanted + 1;
        while (end < limit && !shelf_has(w->store->shelf, end))
                end++;
        arena_reset(arena);
        Packing p = { w, 0, *block, *block * BLOCK_CASES, arena, buffer_in(arena) };
        FactWalk rows = { w->store, { INT64_MIN }, WALL_NONE, p.next, end * BLOCK_CASES - 1, fact_take, &p };
        r = facts_walk(&rows, STATEMENT_FACTS);
        if (r >= 0)
                r = packing_move(&p, end);
        /* a row that cannot be read may be of another time */
        if (r == -EUCLEAN && p.seen >= 0 && store_failure(w->store) == 0) {
                end = p.block + 1;
                rows = *w;
                rows.first = MAX_OF(w->first, p.next);
                rows.last = MIN_OF(w->last, end * BLOCK_CASES - 1);
                r = facts_walk(&rows, STATEMENT_FACTS);
        }
        *block = end;
        return r < 0 ? r : (int)(end - wanted);
}

static int packed_walk(const FactWalk *w, Text bytes)
{
        int r = 0;
        Fact f = { 0 };
        for (const char *at = bytes.data; r >= 0 && at < bytes.data + bytes.len; r = fact_offer(w, &f))
                at = fact_unpack(at, &f);
        return r;
}

static int blocks_walk(const FactWalk *w)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(BLOCK_ARENA_BYTES);
        const int64_t end = w->last > 0 ? w->last / BLOCK_CASES + 1 : 0;
        int r = shelf_catch_up(w->store);
        for (int64_t block = w->first / BLOCK_CASES; r >= 0 && block < end && (r = block_begin(w->store)) >= 0;) {
                arena_reset(arena);
                const Text bytes = shelf_get(w->store->shelf, block, arena);
                if (bytes.data) {
                        r = packed_walk(w, bytes);
                        block++;
                } else if ((r = blocks_pack(w, &block, MIN_OF(end, block + BLOCKS_A_WALK), arena)) == 0) {
                        break;
                }
        }
        return r;
}

int store_facts(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata)
{
        FactWalk w = { store, from, until, 0, 0, visit, userdata };
        if (store->hurry)
                return held_walk(&w);
        int r = numbers_find(&w);
        if (r >= 0)
                r = store->shelf && store->has_begun && !shelf_fault(store->shelf) ? blocks_walk(&w)
                                                                                   : facts_walk(&w, STATEMENT_FACTS);
        return r < 0 ? r : facts_walk(&w, STATEMENT_FACTS_WOKEN);
}

int store_facts_pack(Store *reader, int64_t *next)
{
        const FactWalk nobody = { reader, .last = -1 };
        int64_t block = *next / BLOCK_CASES;
        *next = 0;
        if (!reader->shelf || !reader->has_begun)
                return 0;
        int r = shelf_catch_up(reader);
        if (r < 0 || (block == 0 && !shelf_round_begin(reader->shelf)))
                return r;
        CLEANUP(arena_freep) Arena *arena = arena_new(BLOCK_ARENA_BYTES);
        for (int looks = 0; looks < LOOKS_A_STEP; looks++) {
                if (shelf_fault(reader->shelf))
                        return store_refuse(reader, -EAGAIN, "%s", shelf_fault(reader->shelf));
                if ((r = block_begin(reader)) < 0)
                        return r;
                if (shelf_has(reader->shelf, block)) {
                        block++;
                        continue;
                }
                r = blocks_pack(&nobody, &block, block + LOOKS_A_STEP / LOOKS_A_PACKING, arena);
                if (r == 0)
                        shelf_round_end(reader->shelf);
                if (r <= 0)
                        return r;
                looks += r * LOOKS_A_PACKING;
        }
        *next = block * BLOCK_CASES;
        return 0;
}

/* ---- the rest --------------------------------------------------------------------------------------------------- */

int store_fact_acts(Store *store, WallTime from, WallTime until, EventKind kind, ActVisit visit, void *userdata)
{
        const Driver *d = store->driver;
        FactWalk w = { store, from, until };
        int r = numbers_find(&w);
        if (r < 0)
                return r;
        Cursor *s = d->ask(store, STATEMENT_FACT_ACTS, VALUES(V_INTEGER(w.first), V_INTEGER(w.last), V_INTEGER(kind)),
                           true);
        while (r >= 0 && (r = d->step(store, s)) > 0)
                r = visit(d->integer(s, 0), text_of(d, s, 1), userdata);
        d->done(store, s);
        return r;
}

int store_facts_waiting(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata)
{
        return facts_walk(&(FactWalk){ store, from, until, .visit = visit, .userdata = userdata },
                          STATEMENT_FACTS_WAITING);
}

int store_contact_sample(Store *store, int64_t number, WallTime now)
{
        return statement_run(store, STATEMENT_CONTACT_SAMPLE, NULL, VALUES(V_TIME(now), V_INTEGER(number)));
}

int store_contact_confirm(Store *store, Text customer, WallTime said_at, bool was_reached)
{
        return statement_run(
                store, STATEMENT_CONTACT_CONFIRM, NULL,
                VALUES(V_INTEGER(was_reached ? CONFIRMATION_YES : CONFIRMATION_NO), V_TEXT(customer), V_TIME(said_at)));
}

int store_confirmation(Store *store, int64_t number)
{
        int64_t found;
        int r = number_find(store, STATEMENT_CONFIRMATION, VALUES(V_INTEGER(number)), CONFIRMATION_NONE, &found);
        return r < 0 ? r : (int)found;
}

int store_second_score(Store *store, Text source, Text customer, WallTime since, const SecondScore *second)
{
        int64_t number;
        int r = number_of_name(store, source, &number);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        return statement_run(store, STATEMENT_SECOND_SCORE, second,
                             VALUES(V_TEXT(customer), V_INTEGER(number), V_INTEGER(since.us)));
}

int store_facts_followed_up(Store *store, FactVisit visit, void *userdata)
{
        return facts_walk(&(FactWalk){ store, .visit = visit, .userdata = userdata }, STATEMENT_FACTS_FOLLOWED_UP);
}

int store_second_score_of(Store *store, int64_t case_number, SecondScore *ret)
{
        return row_find(store, STATEMENT_SECOND_SCORE_OF, VALUES(V_INTEGER(case_number)), NULL, ret);
}
