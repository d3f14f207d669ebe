#include "rehearsal/stories.h"

#include <errno.h>

#include "files/file.h"
#include "query/query.h"
#include "rehearsal/world.h"
#include "store/case_scan.h"

enum {
        STORIES_MAX = 500,
        STORY_BYTES_MAX = 64 << 10,
        WORDS_BYTES_MAX = 8 << 10, /* that are said of one */
        REFUSAL_STORIES = 3,
        SHOWN_MESSAGES = 12,
        SHOWN_CASES = 3,
};

static Config *config_make(World *w, Text name)
{
        if (name.data)
                fail(w,
                     "a scenario in stories.d always uses the configuration that contains it: remove the line "
                     "that names \"" TEXT_F "\"",
                     TEXT_ARG(name));
        Config *config = NULL;
        Report *report = report_new();
        Buffer b = buffer_in(w->arena);
        int r = config_load_trial(w->venue->place, w->stage.now, report, &config);
        report_write(report, &b);
        (void)report_free(report);
        if (r < 0)
                fail(w, "the configuration is not valid on this day:\n" TEXT_F, TEXT_ARG(text_trim(buffer_text(&b))));
        config->web.key.value = TEXT("no secret"); /* messages with a link have other words */
        config->drill.time_count = 0;              /* a drill would take the number of a case */
        config->digest.reader_count = 0;           /* the backend writes those, and a stage has none */
        return config;
}

/* ---- what a story that fails has come to ------------------------------------------------------------------------ */

static void case_explain(World *w, const Case *c)
{
        CaseOutlook outlook;
        buffer_putf(w->said, "    Case %lld is %s (%s): rule " TEXT_F ", owner " TEXT_F ", policy " TEXT_F " %d.\n",
                    (long long)c->number, case_state_text(c->state),
                    case_mode_tells_nobody(c->mode) ? "its route is not live: nobody is notified"
                                                    : case_mode_text(c->mode),
                    TEXT_ARG(c->rule), TEXT_ARG(c->owner), TEXT_ARG(c->policy_name), c->policy_version);
        if (query_forecast(w->stage.session, c->number, w->stage.now, 2, w->arena, &outlook) < 0)
                return;
        for (size_t i = 0; i < outlook.said.count; i++) {
                const Step *s = &outlook.said.items[i];
                buffer_putf(w->said, "        scheduled: " TEXT_F " gets %s at " TEXT_F "\n",
                            TEXT_ARG(s->recipient), message_text(s->message),
                            TEXT_ARG(time_text(w, w->zone, s->due_at)));
        }
}

static void failure_explain(World *w)
{
        Case *cases;
        if (!w->has_started || w->stage.fault.data || w->is_misspelt)
                return;
        buffer_putf(w->said, "    The time is " TEXT_F " in the scenario.", TEXT_ARG(time_text(w, w->zone, w->stage.now)));
        if (w->verdict)
                buffer_putf(w->said, " The last response was %s.", w->verdict);
        buffer_putf(w->said, " %s\n",
                    w->told_count == 0               ? "Nothing was sent."
                    : w->told_count > SHOWN_MESSAGES ? "Most recently sent:"
                                                     : "Sent so far:");
        for (size_t i = w->told_count - MIN_OF(w->told_count, (size_t)SHOWN_MESSAGES); i < w->told_count; i++)
                buffer_putf(w->said, "        " TEXT_F "\n", TEXT_ARG(told_text(w, &w->told[i])));
        for (int i = store_cases(session_store(w->stage.session), &(CaseFilter){ .limit = SHOWN_CASES }, w->arena,
                                 &cases);
             i-- > 0;)
                case_explain(w, &cases[i]);
}

/* ---- the folder ------------------------------------------------------------------------------------------------- */

static const char *path_beside(const char *path, const char *name, Arena *arena)
{
        const char *slash = strrchr(path, '/');
        return arena_textf(arena, "%.*s%s", slash ? (int)(slash + 1 - path) : 0, path, name).data;
}

/* Also what an editor has saved as friday.scn.txt: it would guard nothing, and nobody would know. */
static int stories_list(const char *path, Arena *arena, FolderList *list)
{
        size_t kept = 0;
        *list = (FolderList){ 0 };
        int r = folder_list(arena, path_beside(path, "stories.d", arena), list);
        for (size_t i = 0; i < list->count; i++)
                if (text_ends(list->names[i], TEXT(".scn")) || !name_is_put_aside(list->names[i]))
                        list->names[kept++] = list->names[i];
        list->count = kept;
        return r == -ENOENT ? 0 : r;
}

bool stories_exist(const char *path)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        FolderList list;
        return stories_list(path, arena, &list) < 0 || list.count > 0;
}

typedef struct StoryResult {
        Text file;
        bool has_passed;
        Text words;
} StoryResult;

static StoryResult file_play(const char *path, Text file, Arena *arena)
{
        StoryResult result = { file };
        Buffer words = buffer_in(arena);
        CLEANUP(report_freep) Report *report = report_new();
        const Venue venue = {
                .config = config_make, .place = path, .is_company = true, .shows = true, .failed = failure_explain
        };
        Text story;
        int r = file_read(report->arena, path_beside(path, file.data, report->arena), STORY_BYTES_MAX, &story);
        if (!text_ends(file, TEXT(".scn")))
                report_error(report, file, 0, "a scenario's file name must end in .scn. To disable it, add .off");
        else if (r < 0)
                report_error(report, file, 0, "could not be read: %s",
                             file_error_text(report->arena, r, STORY_BYTES_MAX));
        else if (file_is_text(file, &story, report))
                result.has_passed = story_play(&venue, file.data, story, &words);
        if (!result.has_passed && words.len == 0) /* It could not be played. */
                report_write(report, &words);
        result.words = buffer_text(&words);
        return result;
}

static Text refusal_end(Buffer *refusal, size_t failed, size_t all)
{
        buffer_putf(refusal,
                    "Failed scenario tests: %zu of %zu; closedloopctl test runs them all.\n"
                    "If the change is intended, update the scenario, or disable it by adding .off to its name.\n",
                    failed, all);
        return failed > 0 ? buffer_text(refusal) : TEXT_NONE;
}

static void result_add(StoryResults *all, JsonWriter *json, Buffer *refusal, StoryResult result)
{
        const Text words = text_trim(text_cut(result.words, WORDS_BYTES_MAX));
        json_object(json, J_TEXT("file", result.file), J_BOOL("passed", result.has_passed), J_TEXT("words", words));
        all->passed += result.has_passed;
        all->failed += !result.has_passed;
        if (!result.has_passed && all->failed <= REFUSAL_STORIES)
                buffer_putf(refusal, TEXT_F "\n", TEXT_ARG(words));
}

StoryResults stories_play(const char *path, Arena *arena)
{
        StoryResults all = { 0 };
        FolderList list;
        Buffer b = buffer_in(arena), refusal = buffer_in(arena);
        JsonWriter json = json_writer(&b);
        json_open(&json, '{');
        json_field_open(&json, "stories", '[');
        int r = stories_list(path, arena, &list);
        if (r < 0 || list.count > STORIES_MAX) {
                const Text words = r < 0 ? arena_textf(arena, "stories.d: could not be listed: %s", strerror(-r))
                                         : arena_textf(arena, "stories.d: more than %d scenarios", STORIES_MAX);
                result_add(&all, &json, &refusal, (StoryResult){ TEXT("stories.d"), .words = words });
                list.count = 0;
        }
        for (size_t i = 0; i < list.count; i++) {
                CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
                Text file = arena_join(scratch, TEXT("stories.d/"), list.names[i]);
                result_add(&all, &json, &refusal, file_play(path, file, scratch));
        }
        json_close(&json, ']');
        all.refusal = refusal_end(&refusal, all.failed, all.failed + all.passed);
        json_members(&json, J_INTEGER("passed", all.passed), J_INTEGER("failed", all.failed),
                     J_TEXT("refusal", all.refusal));
        json_close(&json, '}');
        all.json = buffer_text(&b);
        return all;
}

static bool is_listed(Text lines, Text name)
{
        for (Text line; text_split(&lines, '\n', &line);)
                if (text_equal(line, name))
                        return true;
        return false;
}

StoryVerdict stories_judge(const StoryResults *results, Text tolerated, Arena *arena)
{
        Buffer refusal = buffer_in(arena), warning = buffer_in(arena), failing = buffer_in(arena);
        const JsonValue *root;
        size_t all = 0, broken = 0;
        if (!results->json.data || json_read_in(arena, results->json, &root) != JSON_FAULT_NONE)
                return (StoryVerdict){ .refusal = results->refusal };
        for (JsonWalk story = json_walk(json_get(root, TEXT("stories"))); json_next(&story); all++) {
                const Text file = json_text(json_get(story.value, TEXT("file")));
                if (json_is_true(json_get(story.value, TEXT("passed"))))
                        continue;
                buffer_putf(&failing, TEXT_F "\n", TEXT_ARG(file));
                if (is_listed(tolerated, file))
                        buffer_putf(&warning,
                                    "warning: " TEXT_F " has been failing since the daemon started, so it does not "
                                                       "block reloads; "
                                    "closedloopctl test shows why\n",
                                    TEXT_ARG(file));
                else if (++broken <= REFUSAL_STORIES)
                        buffer_putf(&refusal, TEXT_F "\n", TEXT_ARG(json_text(json_get(story.value, TEXT("words")))));
        }
        return (StoryVerdict){ refusal_end(&refusal, broken, all), buffer_text(&warning), buffer_text(&failing) };
}
