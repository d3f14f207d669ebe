#include "base/notice.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <syslog.h>
#include <systemd/sd-daemon.h>
#include <systemd/sd-journal.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/json.h"
#include "base/notice_limit.h"

static const NoticeRow ROWS[NOTICE_MAX] = {
#define NOTICE_ROW(symbol, priority, message_id, subject, cause, cure) \
        [NOTICE_##symbol] = { #symbol, LOG_##priority, message_id, subject, cause, cure },
        NOTICES(NOTICE_ROW)
#undef NOTICE_ROW
};

static NoticeLimit limit;
static _Atomic int level = LOG_INFO;
static _Atomic bool writes_json;

void notice_set_level(int priority)
{
        level = priority;
}

void notice_set_json(bool is_json)
{
        writes_json = is_json;
}

bool notice_is_json(void)
{
        return writes_json;
}

bool notice_is_debug(void)
{
        return level >= LOG_DEBUG;
}

const NoticeRow *notice_row(NoticeId id)
{
        must(id < NOTICE_MAX);
        return &ROWS[id];
}

/* systemd says by device and inode which stream is the journal's; anything else is a terminal, a pipe or a file. */
bool notice_has_journal(void)
{
        const char *stream = getenv("JOURNAL_STREAM");
        unsigned long long device, inode;
        struct stat st;
        if (!stream || sscanf(stream, "%llu:%llu", &device, &inode) != 2 || fstat(STDERR_FILENO, &st) < 0)
                return false;
        return st.st_dev == device && st.st_ino == inode;
}

/* Control characters would forge lines and colours, and what is no UTF-8 is not shown at all. Line ends pass: those of
 * outside text are gone before (sink_log), ours stand in the report on a configuration. */
static void text_clean(char *text)
{
        for (Text rest = text_from(text); rest.len > 0;) {
                Character c = text_next(&rest);
                if (c.is_broken || (character_steers(c.code) && c.code != '\n'))
                        memset((char *)(uintptr_t)c.bytes.data, '?', c.bytes.len);
        }
}

/* ---- sending ---------------------------------------------------------------------------------------------------- */

/* The journal's fields in lower case, without CL_. */
static void json_fields_put(JsonWriter *w, const NoticeLine *line, Arena *arena)
{
        json_members(w, J_WORD("message_id", notice_row(line->id)->message_id));
        for (const char *f = line->fields; f < line->fields + line->fields_len; f += strlen(f) + 1) {
                Text value = text_from(f), name;
                if (!text_split(&value, '=', &name) || !text_starts(name, TEXT("CL_")))
                        continue;
                Buffer key = buffer_in(arena);
                for (size_t i = strlen("CL_"); i < name.len; i++)
                        buffer_put_char(&key, (char)tolower(name.data[i]));
                json_key_ours(w, buffer_text(&key));
                (text_is(name, "CL_CHANNEL") || text_is(name, "CL_TOPIC") ? json_put_text : json_put_raw)(w, value);
        }
}

/* line may be NULL. */
static const char *json_line(Arena *arena, int priority, Text message, const NoticeLine *line)
{
        static const char *const LEVELS[] = { [LOG_ERR] = "error",
                                              [LOG_WARNING] = "warning",
                                              [LOG_NOTICE] = "notice",
                                              [LOG_INFO] = "info",
                                              [LOG_DEBUG] = "debug" };
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_members(&w, J_TIME("time", clock_wall()), J_WORD("level", LEVELS[priority]), J_TEXT("message", message));
        if (line)
                json_fields_put(&w, line, arena);
        json_close(&w, '}');
        return buffer_text(&b).data;
}

static void json_send(int priority, Text message)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        const char *json = json_line(arena, priority, message, NULL);
        if (notice_has_journal())
                fprintf(stderr, "<%d>%s\n", priority, json);
        else
                fprintf(stderr, "%s\n", json);
}

static void line_send(void *userdata UNUSED, const NoticeLine *line, int64_t stands_for)
{
        enum {
                FIELDS_MAX = 16
        };
        int priority = notice_row(line->id)->priority;
        char text[NOTICE_MESSAGE_BYTES + 64], last_of[48] = "";
        const char *message = text + strlen("MESSAGE=");
        if (stands_for > 1)
                (void)snprintf(last_of, sizeof(last_of), " (the last of %" PRId64 " in a minute)", stands_for);
        (void)snprintf(text, sizeof(text), "MESSAGE=%s%s", line->message, last_of);
        CLEANUP(arena_freep) Arena *arena = writes_json ? arena_new(1024) : NULL;
        if (arena)
                message = json_line(arena, priority, text_from(message), line);
        if (!notice_has_journal()) {
                fprintf(stderr, "%s%s\n",
                        arena                     ? ""
                        : priority <= LOG_ERR     ? "closedloopd: error: "
                        : priority == LOG_WARNING ? "closedloopd: warning: "
                                                  : "closedloopd: ",
                        message);
                return;
        }
        const Text first = arena ? arena_textf(arena, "MESSAGE=%s", message) : text_from(text);
        struct iovec fields[FIELDS_MAX] = { { (char *)(uintptr_t)first.data, first.len } };
        int count = 1;
        for (const char *f = line->fields; f < line->fields + line->fields_len && count < FIELDS_MAX;
             f += strlen(f) + 1)
                fields[count++] = (struct iovec){ (char *)(uintptr_t)f, strlen(f) };
        if (sd_journal_sendv(fields, count) < 0)
                fprintf(stderr, "<%d>%s\n", priority, message);
}

/* ---- making a line ---------------------------------------------------------------------------------------------- */

static void field_put(NoticeLine *line, const char *format, ...) PRINTF_LIKE(2, 3);
static void field_put(NoticeLine *line, const char *format, ...)
{
        char *at = line->fields + line->fields_len;
        size_t room = sizeof(line->fields) - line->fields_len;
        va_list args;
        va_start(args, format);
        int len = vsnprintf(at, room, format, args);
        va_end(args);
        if (len < 0 || (size_t)len >= room)
                return;
        text_clean(at);
        line->fields_len += (size_t)len + 1;
}

static void fields_put(NoticeLine *line, const NoticeAbout *about)
{
        field_put(line, "MESSAGE_ID=%s", notice_row(line->id)->message_id);
        field_put(line, "PRIORITY=%d", notice_row(line->id)->priority);
        if (about->case_number)
                field_put(line, "CL_CASE=%" PRId64, about->case_number);
        if (about->delivery)
                field_put(line, "CL_DELIVERY=%" PRId64, about->delivery);
        if (about->channel.data)
                field_put(line, "CL_CHANNEL=" TEXT_F, TEXT_ARG(about->channel));
        if (about->topic.data)
                field_put(line, "CL_TOPIC=" TEXT_F, TEXT_ARG(about->topic));
        if (about->has_partition)
                field_put(line, "CL_PARTITION=%" PRId32, about->partition);
        if (about->has_offset)
                field_put(line, "CL_OFFSET=%" PRId64, about->offset);
}

static uint64_t subject_hash(NoticeId id, const NoticeAbout *about)
{
        uint64_t parts[] = { (uint64_t)id, text_hash(about->channel), text_hash(about->topic),
                             about->has_partition ? (uint64_t)about->partition + 1 : 0 };
        return text_hash((Text){ (const char *)parts, sizeof(parts) });
}

static void line_log(NoticeLine *line, const NoticeAbout *about, bool is_limited)
{
        if (notice_row(line->id)->priority > level)
                return;
        text_clean(line->message);
        fields_put(line, about);
        if (is_limited)
                notice_limit_put(&limit, subject_hash(line->id, about), line, clock_mono(), line_send, NULL);
        else
                line_send(NULL, line, 1);
}

void notice_log(NoticeId id, NoticeAbout about, const char *format, ...)
{
        NoticeLine line = { .id = id };
        int len = snprintf(line.message, sizeof(line.message), "%s: ", notice_row(id)->subject);
        must(len > 0 && (size_t)len < sizeof(line.message));
        va_list args;
        va_start(args, format);
        (void)vsnprintf(line.message + len, sizeof(line.message) - (size_t)len, format, args);
        va_end(args);
        line_log(&line, &about, true);
}

void notice_log_plain(NoticeId id, NoticeAbout about)
{
        NoticeLine line = { .id = id };
        (void)snprintf(line.message, sizeof(line.message), "%s", notice_row(id)->subject);
        line_log(&line, &about, true);
}

void notice_log_unlimited(NoticeId id, NoticeAbout about, Text detail)
{
        NoticeLine line = { .id = id };
        (void)snprintf(line.message, sizeof(line.message), "%s: " TEXT_F, notice_row(id)->subject, TEXT_ARG(detail));
        line_log(&line, &about, false);
}

void notice_debug(const char *format, ...)
{
        char message[NOTICE_MESSAGE_BYTES];
        if (!notice_is_debug())
                return;
        va_list args;
        va_start(args, format);
        (void)vsnprintf(message, sizeof(message), format, args);
        va_end(args);
        message[strcspn(message, "\r\n")] = '\0';
        text_clean(message);
        if (writes_json)
                json_send(LOG_DEBUG, text_from(message));
        else
                fprintf(stderr, "%s%s\n", notice_has_journal() ? SD_DEBUG : "closedloopd: debug: ", message);
}

void notice_warnings(Text lines)
{
        if (!writes_json)
                fprintf(stderr, TEXT_F, TEXT_ARG(lines));
        else if (lines.len > 0)
                json_send(LOG_WARNING, text_trim(lines));
}

void notice_flush(bool is_end)
{
        notice_limit_flush(&limit, clock_mono(), is_end, line_send, NULL);
}
