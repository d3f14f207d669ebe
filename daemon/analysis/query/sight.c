/* sight.c - a case as one person is shown it. */
#include <errno.h>

#include "access/link.h"
#include "cases/events.h"
#include "query/query.h"
#include "stats/ledger.h"
#include "text/outside.h"

enum {
        COMMENT_CHARACTERS = 4000
};

static void values_take(const Txn *tx, const Subject *s, const Person *reader, Arena *arena, CaseSight *ret)
{
        const WallTime now = tx->now;
        const Case *c = subject_case(s);
        const Person *manager = c ? roster_person(s->scene.roster, party_manager(s->scene.owner), now) : NULL;
        bool is_asked = ret->role != RECIPIENT_INFORM;
        Facts facts = {
                .now = now,
                .message = !c         ? MESSAGE_THANKS
                           : is_asked ? MESSAGE_WINDOW_MISSED
                                      : MESSAGE_ALERT, /* which asks its reader to act, or not */
                .c = c,
                .response = s->response,
                .words = c && s->response ? rules_words(&tx->config->rules, s->response, arena) : (TextList){ 0 },
                .rules = &tx->config->rules,
                .reader_name = reader->name,
                .reader_zone = reader->zone,
                .dates_past = true,
                .language = language_find(reader->language),
                .owner_name = c ? party_name(s->scene.owner) : TEXT_NONE,
                .manager_name = manager ? manager->name : TEXT_NONE,
                .why = ret->role,
                .linked = c ? NULL : s->linked,
                .told_at = ret->outlook.c.told_at,
        };
        wording_values(&facts, arena, ret->values);
        for (size_t i = 0; i < WORDING_MAX; i++)
                ret->values[i] = arena_text(arena, ret->values[i]);
        const Text score = ret->values[WORDING_SCORE];
        if (s->response && score.data && source_is_manual(s->response->source->name))
                ret->values[WORDING_RATING] =
                        arena_join(arena, ret->values[WORDING_RATING], TEXT(" · "),
                                   phrase_with(arena, facts.language, PHRASE("last survey: %score%"), { "score", score }));
        const TextList others = wording_other_scores(&facts, arena);
        for (size_t i = 0; i < others.count; i++)
                ret->values[WORDING_RATING] = arena_join(arena, ret->values[WORDING_RATING], TEXT(" · "), others.texts[i]);
        if (is_asked && s->response)
                ret->comment = arena_text(
                        arena, outside_lines(arena, response_text(s->response, FIELD_COMMENT), COMMENT_CHARACTERS));
}

static int sight_load(Session *session, int64_t case_number, Text reader, bool is_in_full, WallTime now, Arena *arena,
                      CaseSight *ret)
{
        Txn tx = txn_new(session, arena, now);
        CaseSight sight = { .reader = roster_person(&session_config(session)->roster, reader, now) };
        Subject s;
        int r = sight.reader ? subject_load(&tx, case_number, true, &s) : -ENOENT;
        if (r < 0)
                return r;
        r = case_forecast(&tx, &s, WALL_NEVER, 8, arena, &sight.outlook);
        if (r >= 0)
                r = case_value_resolve(tx.store, tx.config, &sight.outlook.c);
        if (r >= 0) {
                sight.role = is_in_full ? RECIPIENT_PERSON : access_role(&s, reader);
                sight.has_to_answer = access_has_to_answer(&s, reader);
                values_take(&tx, &s, sight.reader, arena, &sight);
                *ret = sight;
        }
        subject_done(&s);
        return r;
}

int query_case(Session *session, int64_t case_number, Text reader, WallTime now, Arena *arena, CaseSight *ret)
{
        return sight_load(session, case_number, reader, false, now, arena, ret);
}

int query_case_widen(Session *session, WallTime now, Arena *arena, CaseSight *s)
{
        return s->role == RECIPIENT_INFORM ? sight_load(session, s->outlook.c.number, s->reader->id, true, now, arena, s) : 0;
}

int query_promoter(Session *session, int64_t number, const Person *reader, WallTime now, Arena *arena, CaseSight *ret)
{
        Txn tx = txn_new(session, arena, now);
        Subject s;
        int r = subject_of_promoter(&tx, number, arena, &s);
        if (r < 0)
                return r;
        *ret = (CaseSight){ .reader = reader, .role = RECIPIENT_OWNER, .outlook.c = s.c };
        values_take(&tx, &s, reader, arena, ret);
        return 0;
}

int query_review(Session *session, int64_t number, const Person *reader, WallTime now, Arena *arena, CaseSight *ret)
{
        Txn tx = txn_new(session, arena, now);
        Subject s;
        int64_t case_number;
        const int r = subject_of_review(&tx, number, arena, &s, &case_number);
        if (r < 0)
                return r;
        *ret = (CaseSight){ .reader = reader, .role = RECIPIENT_OWNER };
        values_take(&tx, &s, reader, arena, ret);
        return case_number > 0 ? store_case_load(tx.store, case_number, arena, &ret->outlook.c) : 0;
}

int query_linked(Session *session, const Case *c, WallTime now, Arena *arena, Linked **ret)
{
        Txn tx = txn_new(session, arena, now);
        return linked_find(&tx, c, ret);
}

int query_forecast(Session *session, int64_t case_number, WallTime now, size_t max, Arena *arena, CaseOutlook *ret)
{
        Txn tx = txn_new(session, arena, now);
        Subject s;
        int r = subject_load(&tx, case_number, true, &s);
        if (r < 0)
                return r;
        r = case_forecast(&tx, &s, WALL_NEVER, max, arena, ret);
        subject_done(&s);
        return r;
}

Staff query_staff(Session *session, WallTime now)
{
        Txn tx = txn_new(session, NULL, now);
        return txn_staff(&tx);
}
