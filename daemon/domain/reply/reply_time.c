#include "reply/reply_time.h"

#include "reply_words.h"
#include "rules/timestamp.h"
#include "text/phrase.h"
#include "values/datetime.h"
#include "values/spelling.h"

enum {
        LINES_MAX = 4,
        DATE_WORDS_MAX = 5, /* "4 Jan at 11:00" */
        CLOCK_BYTES_MAX = 32,
        AFTERNOON_HOUR_MAX = 6, /* "at 3" is 15:00 */
};

static const char *const DAYS_AGO[] = {
        "today|heute|hoy|hoje|aujourdhui|اليوم",
        "yesterday|gestern|ayer|anoche|ontem|hier|امس|بالامس|البارحه|امبارح",
        "vorgestern|anteayer|anteontem",
};
static const char BEFORE_HOUR[] = "at|around|about|um|gegen|las|as|a|vers|الساعه";
static const char AFTER_NOON[] = "afternoon|evening|tonight|nachmittag|abend|tarde|anoche|noite|soir|مساء";
/* Harmless words, as in "The call was on ...", that the vocabulary of replies lacks or gives another meaning. */
static const char FILLERS[] =
        "it|call|on|in|morning|actually|es|anruf|gesprach|llamada|sobre|ligacao|chamada|lappel|etait";
/* These words make a time ambiguous: they change the day or zone, or make the number a duration or count. The
 * vocabulary of replies would skip them. */
static const char OBSCURE[] = "night|avant|ago|min|mins|minutes|hours|pendant|times|mal|veces|vezes|fois|est";

/* The day and time of day that were found in one line. */
typedef struct TimeWords {
        bool is_used[REPLY_WORDS_MAX];
        size_t end; /* The index of the first word after the clause that completes the time. */
        int day_count, clock_count;
        int64_t day;
        TimeOfDay clock;
        bool is_after_noon, is_obscure;
} TimeWords;

/* Parses a word such as "yesterday" or a weekday as a day number. Abbreviated weekdays count only in English and
 * with a capital, because "mon" and "sat" are also ordinary words. */
static bool past_day_word_parse(const ReplyWord *word, int64_t today, int64_t *ret)
{
        for (size_t ago = 0; ago < COUNT_OF(DAYS_AGO); ago++)
                if (spelling_is_one_of(word->plain, DAYS_AGO[ago])) {
                        *ret = today - (int64_t)ago;
                        return true;
                }
        const bool is_capitalised = word->source.data[0] != word->plain.data[0];
        for (int language = 0; language < SPELLING_LANGUAGES; language++) {
                const size_t bytes_min = language == 0 && is_capitalised ? 3 : 5;
                const int weekday = word->plain.len < bytes_min ? -1 : weekday_parse(word->plain, language);
                if (weekday >= 0) {
                        *ret = today - (civil_from_days(today).weekday - weekday + 7) % 7;
                        return true;
                }
        }
        return false;
}

/* Returns the number of words in the time of day that starts at word `at`; 0: there is none. */
static size_t time_of_day_read(Text line, const ReplyWords *w, size_t at, Arena *arena, TimeWords *t)
{
        char buffer[PLAIN_BYTES];
        const Text source = text_from_offset(line, (size_t)(w->list[at].source.data - line.data));
        const Text plain = spelling_plain(text_cut(source, CLOCK_BYTES_MAX), buffer);
        Text rest = plain;
        if (!time_of_day_take(&rest, &t->clock))
                return 0;
        const bool is_announced = at > 0 && spelling_is_one_of(w->list[at - 1].plain, BEFORE_HOUR);
        const bool is_evident = t->clock.has_meridiem || memchr(plain.data, ':', plain.len - rest.len);
        const bool is_out_of_range = t->clock.hour > 23 || t->clock.minute > 59;
        const bool is_bare_number = !is_announced && !is_evident && t->day_count <= 0;
        t->is_obscure |= is_out_of_range || spelling_word(rest).len > 0 || is_bare_number;
        t->is_after_noon |= t->clock.hour <= AFTERNOON_HOUR_MAX && plain.data[0] != '0';
        t->clock_count++;
        return words_read((Text){ plain.data, plain.len - rest.len }, arena).count;
}

static TimeWords time_words_find(Text line, const ReplyWords *w, int64_t today, Arena *arena)
{
        TimeWords t = { .day = today };
        while (t.end < w->count) {
                const ReplyWord *word = &w->list[t.end];
                const bool is_day = !word->is_name && past_day_word_parse(word, today, &t.day);
                if (t.clock_count > 0 && (word->sign != 0 || spelling_is_one_of(word->plain, "and|und|y|e|et")) &&
                    !is_day)
                        break;
                const size_t clock_words = time_of_day_read(line, w, t.end, arena, &t);
                const bool is_after_noon = spelling_is_one_of(word->plain, AFTER_NOON);
                t.day_count += is_day;
                t.is_after_noon |= is_after_noon;
                t.is_obscure |= spelling_is_one_of(word->plain, OBSCURE);
                const bool is_time_word = clock_words > 0 || is_day || is_after_noon;
                const bool is_used = is_time_word || spelling_is_one_of(word->plain, BEFORE_HOUR) ||
                                     spelling_is_one_of(word->plain, FILLERS);
                for (size_t i = 0; i < MAX_OF(clock_words, (size_t)1) && t.end < w->count; i++)
                        t.is_used[t.end++] = is_used;
        }
        t.is_obscure |= sign_is_question(t.end < w->count ? w->list[t.end].sign : w->sign);
        return t;
}

/* Returns whether the line reports at most one call, and no failed attempt or other matter to which the time could
 * refer. */
static bool is_about_one_call(const ReplyLanguage *language, const ReplyWords *w, const TimeWords *t)
{
        const ReplyScan scan = reply_scan(language, w);
        int calls = 0;
        for (size_t at = 0, count; at < w->count; at += count) {
                const Meaning meaning = meaning_at(&scan, at, &count);
                if (meaning == NO_ANSWER || meaning == VOICEMAIL)
                        return false;
                if (meaning == SPOKE || meaning == CALLED || meaning == LIKELY) {
                        calls++;
                } else if (at < t->end && meaning != SMALL && meaning != WHO) {
                        if (!t->is_used[at] || (calls > 0 && spelling_is_one_of(w->list[at].plain, "call|anruf")))
                                return false;
                        count = 1;
                }
        }
        return calls <= 1;
}

static bool is_about_one_call_in_any_language(const ReplyWords *w, const TimeWords *t, Arena *arena)
{
        for (size_t i = 0; i < LANGUAGE_MAX; i++) {
                const ReplyLanguage language = language_words(language_tag(language_of(i)), arena);
                if (is_about_one_call(&language, w, t))
                        return true;
        }
        return false;
}

static WallTime time_words_to_wall_time(const TimeWords *t, const Zone *zone)
{
        if (t->is_obscure || t->clock_count != 1 || t->day_count > 1)
                return WALL_NONE;
        Civil c = civil_from_days(t->day);
        c.hour = (int8_t)(t->clock.hour + (t->is_after_noon && !t->clock.has_meridiem && t->clock.hour < 12 ? 12 : 0));
        c.minute = (int8_t)t->clock.minute;
        return zone_instant(zone, &c);
}

ReplyTime reply_time(Text text, Text customer, const Zone *zone, WallTime sent_at, Arena *arena)
{
        Text line;
        for (int i = 0; i < LINES_MAX && text_split(&text, '\n', &line); i++) {
                ReplyWords w = words_read(line, arena);
                names_mark(&w, customer, arena);
                const TimeWords t = time_words_find(line, &w, zone_day(zone, sent_at), arena);
                const bool is_clear = is_about_one_call_in_any_language(&w, &t, arena);
                ReplyTime found = { is_clear ? time_words_to_wall_time(&t, zone) : WALL_NONE,
                                    t.day_count + t.clock_count > 0 && (is_clear || w.count <= DATE_WORDS_MAX) };
                if (!wall_is_set(found.at) && t.clock_count > 1) /* The line may hold just a full date and time. */
                        (void)timestamp_said(line, zone, sent_at, false, &found.at);
                if (found.is_mentioned || !is_clear)
                        return found;
        }
        return (ReplyTime){ 0 };
}
