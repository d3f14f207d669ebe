#include "commands/page_view.h"

#include <errno.h>

#include "roster/person_label.h"
#include "store/case_scan.h"
#include "store/responses.h"
#include "txn/case_view.h"

PageView page_view(Request *q, Session *session, WallTime now)
{
        const Config *config = session_config(session);
        const Person *reader =
                q->principal.kind == PRINCIPAL_PERSON ? roster_person(&config->roster, q->principal.person, now) : NULL;
        const Reader eyes =
                reader ? (Reader){ reader->zone, language_find(reader->language), true } : (Reader){ config->zone };
        return (PageView){ q, session, config, reader, eyes, q->principal, now };
}

Text page_name(const PageView *p, Text id)
{
        const Party party = roster_party_or_leaver(&p->config->roster, id, p->now);
        return party_is_somebody(party) ? party_name(party) : person_label(&p->config->roster, id, p->q->arena);
}

int page_response_load(const PageView *p, const Case *c, int64_t row, Arena *arena, Response *ret)
{
        Txn tx = txn_new(p->session, arena, p->now);
        ResponseRow stored;
        const int r =
                row > 0 ? store_response_by_number(tx.store, row, arena, &stored) : case_view_load(&tx, c, arena, ret);
        if (row > 0)
                response_restore(&tx,
                                 r >= 0 && stored.case_number == c->number ? &stored
                                                                           : &(ResponseRow){ .fields = TEXT("{}") },
                                 arena, ret);
        return r == -ENOENT ? 0 : MIN_OF(r, 0);
}
