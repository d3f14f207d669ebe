#include <glob.h>

#include "base/buffer.h"
#include "calendar/ics.h"
#include "config/config.h"
#include "config/leave_calendar.h"
#include "files/file.h"
#include "survey.h"

#define EVENT(lines) "BEGIN:VEVENT\nUID:a\n" lines "\nEND:VEVENT\n"
#define BY(id) "\nORGANIZER:mailto:" id "@example.com"
#define DAY(date) "DTSTART;VALUE=DATE:" date "\n"

/* Of 2026 and 2027: "26-12-25 00+24", hours behind the plus; a Z where it is not by the reader's clock. */
static Text events_of(Text content)
{
        IcsEvents events;
        Buffer b = buffer_in(arena);
        const char *fault = ics_read(content, (WallTime){ civil_days(2026, 1, 3) * SPAN_DAY.us },
                                     (WallTime){ civil_days(2027, 12, 31) * SPAN_DAY.us }, arena, &events);
        for (size_t i = 0; !fault && i < events.count; i++) {
                const IcsEvent *e = &events.items[i];
                Civil c = civil_from_us(e->from.us);
                buffer_putf(&b, "%s%d-%02d-%02d %02d%s+%d", i ? ", " : "", c.year % 100, c.month, c.day, c.hour,
                            e->from.is_local ? "" : "Z", (int)((e->until.us - e->from.us) / SPAN_HOUR.us));
        }
        for (size_t i = 0; !fault && i < events.warning_count; i++)
                buffer_putf(&b, "%s%s", b.len > 0 ? "; " : "", events.warnings[i].data);
        return arena_join(arena, fault ? text_from(fault) : buffer_text(&b));
}

static void calendars_are_read_as_programs_write_them(void **state UNUSED)
{
        static const char *const rows[][2] = {
                { EVENT(DAY("20261225") "DESCRIPTION:"), "26-12-25 00+24" },
                { EVENT("DTSTART:20261225"), "26-12-25 00+24" },
                { EVENT(DAY("20261225") "DTEND;VALUE=DATE:20261225"), "26-12-25 00+24" },
                { EVENT(DAY("20261228") "DTEND;VALUE=DATE:20270101"), "26-12-28 00+96" },
                { EVENT(DAY("20261225") "STATUS:CANCELLED"), "" },
                { EVENT("DTSTART:20261224T120000\nDURATION:PT12H"), "26-12-24 12+12" },
                { EVENT(DAY("19001225") "RRULE:FREQ=YEARLY"), "26-12-25 00+24, 27-12-25 00+24" },
                { EVENT(DAY("20201126") "RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH"), "26-11-26 00+24, 27-11-25 00+24" },
                { EVENT(DAY("20201225") "RRULE:FREQ=YEARLY;UNTIL=20261225"), "26-12-25 00+24" },
                { EVENT(DAY("20201225") "RRULE:FREQ=YEARLY;UNTIL=20211225"), "" },
                { EVENT(DAY("20301225") "RRULE:FREQ=YEARLY"), "" },
                { EVENT(DAY("20260605") "RRULE:FREQ=WEEKLY;COUNT=4\nEXDATE;VALUE=DATE:20260605,20260619"),
                  "26-06-12 00+24, 26-06-26 00+24" },
                { EVENT(DAY("20201225") "RRULE:FREQ=YEARLY\nEXDATE;TZID=Europe/Berlin:20261225T000000"),
                  "27-12-25 00+24" },
                { EVENT(DAY("20250418") "RDATE;VALUE=DATE:20260403,2027\n 0326"), "26-04-03 00+24, 27-03-26 00+24" },
                { EVENT(DAY("20250418") "RDATE;VALUE=PERIOD:20260403T080000Z/PT5H"), "26-04-03 08Z+5" },
                { EVENT(DAY("20201226") "RRULE:FREQ=YEARLY") EVENT(DAY("20261228") "RECURRENCE-ID;VALUE=DATE:20261226"),
                  "27-12-26 00+24, 26-12-28 00+24" },
                { EVENT("DTSTART;TZID=Europe/"
                        "Berlin:20260327T130000\nDURATION:PT5H\nRRULE:FREQ=WEEKLY;UNTIL=20260403T110000Z"),
                  "26-03-27 12Z+5, 26-04-03 11Z+5" },
                { "BEGIN:VTIMEZONE\nTZID:Arab Standard "
                  "Time\nBEGIN:STANDARD\nDTSTART:16010101T000000\nTZOFFSETFROM:+0300\nTZOFFSETTO:+0300\nEND:"
                  "STANDARD\nEND:VTIMEZONE\n" EVENT("DTSTART;TZID=Arab Standard Time:20260301T080000\nDURATION:PT8H"),
                  "26-03-01 05Z+8" },
                { EVENT("DTSTART;TZID=Mars:20260301T080000"), "skipped event 1: its time zone is unknown" },
                { EVENT(DAY("20260230")), "skipped event 1: its date does not exist" },
                { EVENT(DAY("20261225") "DTEND;VALUE=DATE:20261220"), "skipped event 1: it ends before it begins" },
                { EVENT(DAY("20261225") "RRULE:FREQ=SECONDLY"),
                  "skipped event 1: its recurrence rule matches no day, or repeats more often than daily" },
                { EVENT(DAY("20261225") "RRULE:FREQ=YEARLI"), "skipped event 1: it has an invalid date or recurrence "
                                                              "rule; write a date as DTSTART;VALUE=DATE:20261225" },
                { EVENT(DAY("20261225") "SUMMARY:F\xC3\r\n \xA9rias"), "26-12-25 00+24" },
                { EVENT("DTSTART:19000101T000000\nRRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30;BYSECOND=1,2"),
                  "skipped event 1: its recurrence rule matches no day, or repeats more often than daily" },
                { "BEGIN:VTIMEZONE\nTZID:X\nBEGIN:STANDARD\nDTSTART:16010101T000000\nTZOFFSETFROM:+0300\nTZOFFSETTO:+"
                  "0300\n"
                  "RRULE:FREQ=SECONDLY\nEND:STANDARD\nEND:VTIMEZONE\n" EVENT("DTSTART;TZID=X:20260301T080000"),
                  "skipped event 1: its time zone is unknown" },
                { EVENT(DAY("20260230")) EVENT(DAY("20261225")),
                  "26-12-25 00+24; skipped event 1: its date does not exist" },
                { EVENT("DTSTART;TZID=Mars:20260301T080000\nDTEND;TZID=Mars:20260302T080000"),
                  "skipped event 1: its time zone is unknown" },
                { EVENT("DTSTART;TZID=W. Europe Standard Time:20260701T080000\nDURATION:PT8H"), "26-07-01 06Z+8" },
                { EVENT("DTSTART;TZID=\"(UTC+01:00) Amsterdam, Berlin\":20260701T080000\nDURATION:PT8H"),
                  "26-07-01 06Z+8" },
                { EVENT("DTSTART;TZID=/example.org/1/Asia/Tokyo:20260701T100000\nDURATION:PT8H"), "26-07-01 01Z+8" },
                { EVENT(DAY("20261225") "RRULE: \nEXDATE;VALUE=DATE:\nRECURRENCE-ID:"), "26-12-25 00+24" },
                { EVENT(DAY("20261225") "SUMMARY:F\xE9rias"), "26-12-25 00+24" },
                { EVENT(DAY("20261226") "SEQUENCE:10") EVENT(DAY("20261225") "SEQUENCE:9"), "26-12-26 00+24" },
                { EVENT(DAY("20261225")) EVENT("SEQUENCE:1\nSTATUS:CANCELLED"), "" },
                { EVENT(DAY("20261225") "DTSTAMP:20260101T000000Z") EVENT(DAY("20261226") "DTSTAMP:20260102T000000Z"),
                  "26-12-26 00+24" },
                { EVENT(DAY("20261225")) "END:VCALENDAR\nBEGIN:VCALENDAR\n" EVENT(DAY("20261226")),
                  "26-12-25 00+24, 26-12-26 00+24" },
                { EVENT(DAY("20201226") "RRULE:FREQ=YEARLY")
                          EVENT("RECURRENCE-ID;VALUE=DATE:20261226\nSEQUENCE:1\nSUMMARY:Abgesagt: frei"),
                  "27-12-26 00+24" },
                { "BEGIN:VEVENT\n", "it is not a complete calendar from BEGIN:VCALENDAR to END:VCALENDAR" },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                assert_text(events_of(arena_textf(arena,
                                                  "\xEF\xBB\xBF"
                                                  "BEGIN:VCALENDAR\n%sEND:VCALENDAR",
                                                  rows[i][0])),
                            rows[i][1]);
        assert_text(events_of(TEXT("BEGIN:VCALENDAR\n" EVENT(DAY("20261225") "SUMMARY:a\0b") "END:VCALENDAR")),
                    "26-12-25 00+24");
        assert_true(text_starts(events_of(TEXT("<html>Please log in</html>")), TEXT("it is not a complete")));
}

static Text event_with(const char *first, const char *more, int times)
{
        Buffer b = buffer_in(arena);
        while (times-- > 0)
                buffer_put(&b, text_from(more));
        return arena_textf(arena, "BEGIN:VCALENDAR\n" EVENT(DAY("20261225") "%s" TEXT_F) "END:VCALENDAR", first,
                           TEXT_ARG(buffer_text(&b)));
}

static void what_would_take_hours_or_gigabytes_is_passed_over_or_refused(void **state UNUSED)
{
        assert_text(events_of(event_with("", "x\n", 3000000)), "26-12-25 00+24");
        assert_text(events_of(event_with("", "DTEND:x\n", 500000)),
                    "it has more than 500000 values or 500 time zones; export a shorter period");
        assert_text(events_of(event_with("RDATE:20261201", ",20261202", 500)),
                    "skipped event 1: it is too large (limits: 2000 values, and 500 values or 10000 bytes per line)");
        assert_text(events_of(event_with("", "RRULE:FREQ=DAILY\n", 100)),
                    "skipped event 1: it has more than 20000 occurrences");
}

static void a_title_is_of_whom_it_names_in_full(void **state UNUSED)
{
        static const char *const rows[][2] = {
                { "Ana Lima Souza: leave", "als" },
                { "Ana de Melo", "adm" },
                { "Ana Lima’s leave", "ana" },
                { "🌴Ana Lima", "ana" },
                { "ana – ill", "ana" },
                { "Ana Álvarez", "nobody" },
                { "LIMA\\, Ana - Vacation" BY("jm"), "ana" },
                { "Melo\\, Ana de", "adm" },
                { "Ana\u00a0 Lima", "ana" },
                { "JOSE MUNOZ", "jm" },
                { "Jose\u0301 Mun\u0303oz", "jm" },
                { "Leave of JM@example.com", "jm" },
                { "Annual Leave" BY("ana"), "ana" },
                { "Out Of Office" BY("ana"), "ana" },
                { "Vacation in New York" BY("ana"), "ana" },
                { "Vacation (cover: José Muñoz)" BY("ana"), "ana" },
                { "Vacation" BY("ana") "\nATTENDEE:mailto:jm@example.com", "ana" },
                { "Vacation" BY("jm") "\nATTENDEE:mailto:ana@example.com", "ana" },
                { "Urlaub José" BY("ana") "\nATTENDEE:mailto:jm@example.com", "jm" },
                { "Urlaub José" BY("ana"), "nobody" },
                { "Weber\\, Tom - Urlaub" BY("ana"), "nobody" },
                { "Tom's vacation" BY("ana"), "nobody" },
                { "Annulé : Ana Lima", "nobody" },
                { "Ana Lima: leave (rejected)", "nobody" },
                { "Ana Lima ill\\, meetings cancelled", "ana" },
                { "Ana Lima - Télétravail", "nobody" },
                { "Ana Lima\nCATEGORIES:Home-Office", "nobody" },
                { "Ana Lima\nX-MICROSOFT-CDO-BUSYSTATUS:WORKINGELSEWHERE", "nobody" },
                { "Ana Lima\nX-MICROSOFT-CDO-BUSYSTATUS:FREE", "ana" },
                { "Ana Lima not in the office", "ana" },
                { "Ana Lima: birthday leave", "ana" },
        };
        Person people[] = { { .id = TEXT("adm"), .name = TEXT("Ana de Melo") },
                            { .id = TEXT("als"), .name = TEXT("Ana Lima Souza") },
                            { .id = TEXT("ana"), .name = TEXT("Ana Lima"), .manager = TEXT("jm") },
                            { .id = TEXT("jm"), .name = TEXT("José Muñoz") } };
        const Config config = { .roster = { .persons = people, .person_count = COUNT_OF(people) } };
        for (size_t i = 0; i < COUNT_OF(people); i++) {
                people[i].email = arena_join(arena, people[i].id, TEXT("@example.com"));
                people[i].zone = &ZONE_UTC;
                people[i].until = WALL_NEVER;
        }
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                LeaveCalendar leave;
                assert_null(leave_calendar_read(&config, TEXT("feed"), event_with("SUMMARY:", rows[i][0], 1),
                                                (WallTime){ civil_days(2026, 12, 1) * SPAN_DAY.us }, arena, &leave));
                Text who = leave.absences.count > 0 ? leave.absences.items[0].person : TEXT("nobody");
                if (!text_is(who, rows[i][1]))
                        fail_msg("\"%s\" is the leave of " TEXT_F, rows[i][0], TEXT_ARG(who));
        }
}

static void each_country_that_is_shipped_has_holidays(void **state UNUSED)
{
        glob_t files;
        assert_int_equal(glob("conf/holidays/*.ics", 0, NULL, &files), 0);
        for (size_t i = 0; i < files.gl_pathc; i++) {
                Text content;
                assert_int_equal(file_read(arena, files.gl_pathv[i], ICS_BYTES_MAX, &content), 0);
                const char *events = events_of(content).data;
                if (!strstr(events, strstr(files.gl_pathv[i], "de.ics") ? "27-03-26 00+24" : ", 27-"))
                        fail_msg("%s: %s", files.gl_pathv[i], events);
        }
        globfree(&files);
}

static void shipped_calendars_have_customary_and_substitute_days(void **state UNUSED)
{
        static const char *const rows[][2] = { { "se", "26-12-24 00+24" }, { "se", "26-12-31 00+24" },
                                               { "au", "26-12-28 00+24" }, { "dk", "26-12-24 00+24" },
                                               { "ch", "27-03-26 00+24" } };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                const Text path = arena_textf(arena, "conf/holidays/%s.ics", rows[i][0]);
                Text content;
                assert_int_equal(file_read(arena, path.data, ICS_BYTES_MAX, &content), 0);
                if (!strstr(events_of(content).data, rows[i][1]))
                        fail_msg("%s lacks %s", path.data, rows[i][1]);
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(calendars_are_read_as_programs_write_them),
                cmocka_unit_test(a_title_is_of_whom_it_names_in_full),
                cmocka_unit_test(what_would_take_hours_or_gigabytes_is_passed_over_or_refused),
                cmocka_unit_test(each_country_that_is_shipped_has_holidays),
                cmocka_unit_test(shipped_calendars_have_customary_and_substitute_days),
        };
        return cmocka_run_group_tests(tests, make_arena, free_arena);
}
