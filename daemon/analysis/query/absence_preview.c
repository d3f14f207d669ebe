#include "query/absence_preview.h"

#include "case/work.h"
#include "cases/owners.h"
#include "cases/transfer.h"
#include "store/cases.h"

/* Finds who would take over the item's case. Sets *ret to an empty Party if the item would not move. */
static int new_owner_find(Txn *tx, const WorkItem *work, Party *ret)
{
        Subject s;
        CaseEvent event = transfer_event(tx, TEXT(AUTHOR_ROSTER));
        int r = subject_load(tx, work->case_number, false, &s);
        if (r < 0)
                return r;
        r = handover_resolve(tx, &s, &event, ret);
        if (r >= 0 && party_is_somebody(*ret) && work->kind == WORK_COMMITMENT) {
                r = transfer_plan(tx, &s, &(CaseTransfer){ TRANSFER_ABSENCE, *ret }, &event);
                if (!follow_up_find(event.follow_ups, work->event))
                        *ret = (Party){ 0 };
        }
        subject_done(&s);
        return r;
}

static Party substitute_or_nobody(Txn *tx, Text id)
{
        const Staff staff = txn_staff(tx);
        const Party party = roster_party(staff.roster, id, tx->now);
        return substitute_find(&staff, party, COVERING_CURRENT_WORK, TEXT_NONE, tx->arena).party;
}

/* Sets *ret to the substitute who would act on the item, or to nobody if it would wait. */
static int item_substitute_find(Txn *tx, const WorkItem *item, Party *ret)
{
        Case c;
        const int r = store_case_load(tx->store, item->case_number, tx->arena, &c);
        if (r < 0)
                return r;

        const Staff staff = txn_staff(tx);
        const FollowUp *f = item->event > 0 ? follow_up_find(c.follow_ups, item->event) : NULL;
        const Work work = work_of(&c, f, &staff, tx->arena);
        *ret = work.cover != COVER_NONE ? work.acting : (Party){ 0 };
        return 0;
}

static int absence_effect_find(Txn *tx, PreviewItem *item)
{
        int r = new_owner_find(tx, &item->work, &item->to);
        item->effect = ABSENCE_MOVES;
        if (r < 0 || party_is_somebody(item->to))
                return r;

        r = item_substitute_find(tx, &item->work, &item->to);
        item->effect = party_is_somebody(item->to) ? ABSENCE_COVERS : ABSENCE_KEEPS;
        return r;
}

int absence_preview(Session *session, const Absence *a, WallTime now, Arena *arena, AbsencePreview *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        Text person = a->person;
        WorkQueue *queue = NULL;
        int r = work_queues(session, (TextList){ &person, 1 }, now, arena, &queue);
        if (r < 0)
                return r;
        r = session_assume_absence(session, a);
        if (r < 0)
                return r;
        Txn tx = txn_new(session, scratch, wall_later(now, a->from));
        *ret = (AbsencePreview){ .delegate = substitute_or_nobody(&tx, person),
                                 .items = arena_array(arena, PreviewItem, queue->count),
                                 .count = queue->count - queue->counts[WORK_REFERRED] };
        for (size_t i = 0; i < ret->count && r >= 0; i++) {
                arena_reset(scratch);
                ret->items[i] = (PreviewItem){ .work = queue->items[i] };
                r = absence_effect_find(&tx, &ret->items[i]);
        }
        const int restored = session_reload(session, STALE_ABSENCES);
        return r < 0 ? r : restored;
}
