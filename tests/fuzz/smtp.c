/* A mail server's replies, from its bytes to the result of the delivery. */
#include "channels/drivers.h"
#include "deliver/answer.h"
#include "deliver/dialogue.h"
#include "harness.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Dialogue d;
        dialogue_begin(&d, TEXT("loop@example.com"), TEXT("ana@example.com"), TEXT("Subject: x\r\n\r\nx\r\n"), arena);
        Text rest = { (const char *)data, size };
        while (rest.len > 0 && !dialogue_is_over(&d)) {
                const char *end = memchr(rest.data, '\n', rest.len);
                const size_t len = end ? (size_t)(end - rest.data) + 1 : rest.len;
                (void)dialogue_hear(&d, (Text){ rest.data, len });
                rest = text_from_offset(rest, len);
        }
        if (d.state != DIALOGUE_REFUSED)
                return 0;

        const Channel channel = { .name = TEXT("mail"), .driver = &EMAIL_DRIVER };
        const Reply reply = { .status = d.status,
                              .line = dialogue_line(&d),
                              .was_greeted = true,
                              .is_of_sender = d.steps == DIALOGUE_MAIL,
                              .is_of_recipient = d.steps == DIALOGUE_RCPT,
                              .is_of_content = d.steps == DIALOGUE_END };
        Fate fate;
        answer_judge(&reply, &channel, (WallTime){ civil_days(2026, 11, 17) * SPAN_DAY.us }, arena, &fate);
        must(text_is_utf8(text_from(fate.said)));
        return 0;
}
