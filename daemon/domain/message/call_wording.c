#include "message/call_wording.h"

#include "text/grapheme.h"

Text call_wording_appointment(const Case *c, const Reader *reader, WallTime now, Arena *arena)
{
        const CallProgress progress = call_progress(c, now);
        const Text time = wording_time(arena, reader, now, progress.appointment_at, DAY_NAMED_AT);
        const bool has_failed = progress.stage == CALL_NOT_REACHED && (time.data || progress.is_deadline_met);
        const char *words;
        if (progress.stage == CALL_APPOINTMENT_CANCELLED)
                words = PHRASE("The appointment was cancelled");
        else if (progress.stage == CALL_APPOINTMENT_UNRECORDED && time.data)
                words = PHRASE("No result was recorded for the appointment %time%");
        else if (progress.stage == CALL_APPOINTMENT_UNRECORDED)
                words = PHRASE("No result was recorded for the appointment");
        else if (has_failed)
                words = PHRASE("The appointment did not lead to a contact");
        else
                return TEXT_NONE;
        return phrase_with(arena, reader->language, words, { "time", time });
}

Text call_wording_line(const Facts *entry, Arena *arena)
{
        const Case *c = entry->c;
        const WallTime now = entry->now;
        const Reader *reader = &(Reader){ entry->reader_zone, entry->language, entry->dates_past };
        const CallStage stage = call_progress(c, now).stage;
        if (stage == CALL_STAGE_MAX || stage == CALL_APPOINTMENT_AHEAD)
                return TEXT_NONE;
        if (stage == CALL_NOT_TRIED && entry->occasion.attempts.has_owner_note)
                return text_from(phrase(reader->language, PHRASE("only a note is recorded")));
        if (stage == CALL_NOT_TRIED)
                return text_from(phrase(reader->language, PHRASE("not tried")));
        Text attempt = wording_attempt_author(arena, entry, wording_attempt(arena, reader, now, c));
        if (attempt.data)
                attempt =
                        phrase_with(arena, reader->language, PHRASE("not reached: %attempt%"), { "attempt", attempt });
        Text missing = TEXT_NONE;
        if (entry->occasion.attempts.is_owner_missing && entry->owner_name.data)
                missing = phrase_with(arena, reader->language, PHRASE("no attempt by %who%"),
                                      { "who", grapheme_isolate(arena, entry->owner_name) });
        const Text parts[] = { call_wording_appointment(c, reader, now, arena), attempt, missing };
        return wording_join(parts, COUNT_OF(parts), arena);
}
