/* load.c - files in, one configuration out: all that is read, in the order in which one needs the other. */
#include "config/channel_usage.h"
#include "config/file_encoding.h"
#include "config/loader.h"
#include "config/lookup_load.h"
#include "config/outbound.h"

#include <errno.h>
#include <search.h>
#include <string.h>
#include <unistd.h>

#include "base/memory_bound.h"
#include "config/team_channel.h"
#include "files/file.h"

enum {
        CONFIG_BYTES_MAX = 4 << 20,
        FIRST_BLOCK_BYTES = 64 << 10,
        SEARCH_NODE_BYTES = 32 /* what tsearch() allocates */
};

/* ---- files ------------------------------------------------------------------------------------------------------ */

static Text file_stem(Text file)
{
        const char *slash = strrchr(file.data, '/'), *name = slash ? slash + 1 : file.data, *dot = strrchr(name, '.');
        return dot && dot > name ? (Text){ name, (size_t)(dot - name) } : text_from(name);
}

static void section_take(Loader *l, Setting *element, Section section, unsigned number)
{
        element->option = option_find(SECTIONS[section].one);
        element->name = text_from(SECTIONS[section].one);
        setting_append(l->tree->sections[section], element);
        if (element->type != SETTING_GROUP) {
                setting_error(l, element, "%s must be a list of groups: ( { }, { } )", SECTIONS[section].many);
                element->is_bad = true;
        } else if (section != SECTION_ROUTE && !setting_child(element, "name")) {
                /* It has its file's, with a number where the file has several. */
                Text stem = file_stem(element->file);
                setting_add(l->arena, element, TEXT("name"), SETTING_TEXT)->text =
                        number == 0 ? arena_text(l->arena, stem)
                                    : arena_textf(l->arena, TEXT_F "-%u", TEXT_ARG(stem), number);
        }
}

/* Takes it if it is the section, alone or as a list. */
static bool section_collect(Loader *l, Setting *s, Section section)
{
        bool is_many = text_is(s->name, SECTIONS[section].many), is_list = is_many && s->type == SETTING_LIST;
        if (!is_many && !text_is(s->name, SECTIONS[section].one))
                return false;
        if (!is_list)
                section_take(l, s, section, 0);
        unsigned number = 0;
        for (Setting *element = is_list ? s->first : NULL, *next; element; element = next) {
                next = element->next;
                section_take(l, element, section, ++number);
        }
        return true;
}

/* All that a file says: in one of the folders its own section, in the main file (SECTION_MAX) everything. */
static bool file_collect(Loader *l, Text file, Section only)
{
        Text content;
        Setting *root = NULL;
        int r = loader_read(l, l->arena, file, CONFIG_BYTES_MAX, &content);
        if (r < 0)
                report_error(l->report, file, 0, "could not read the file: %s",
                             file_error_text(l->scratch, r, CONFIG_BYTES_MAX));
        else if (!loader_decode(l, l->scratch, NULL, file, &content) ||
                 setting_read(l->arena, file, content, l->report, &root) < 0)
                root = NULL;
        for (Setting *s = root ? root->first : NULL, *next; s; s = next) {
                bool is_section = false;
                next = s->next;
                for (Section i = 0; i < SECTION_MAX && !is_section; i++)
                        is_section = (only == i || only == SECTION_MAX) && section_collect(l, s, i);
                Suggestion nearest = suggestion_for(s->name);
                if (is_section)
                        continue;
                if (only == SECTION_MAX) {
                        setting_append(l->tree->main, s);
                        continue;
                }
                if (text_is(s->name, SECTIONS[SECTION_ROUTE].one) || text_is(s->name, SECTIONS[SECTION_ROUTE].many)) {
                        report_error(l->report, s->file, s->line, "routes must be in closedloopd.conf, because their order matters");
                        l->is_incomplete[SECTION_ROUTE] = true;
                        continue;
                }
                suggestion_offer(&nearest, text_from(SECTIONS[only].one));
                suggestion_offer(&nearest, text_from(SECTIONS[only].many));
                report_error(l->report, s->file, s->line, "unknown key %s (only %s belong in %s)%s", quoted(l, s->name),
                             SECTIONS[only].many, SECTIONS[only].folder, suggestion_text(&nearest, l->scratch));
        }
        for (Section i = 0; i < SECTION_MAX; i++)
                l->is_incomplete[i] |= !root && (only == i || only == SECTION_MAX);
        return root != NULL;
}

/* "rule.d" beside "rules.d". */
static void folder_look_beside(Loader *l, Section section)
{
        const SectionNames *names = &SECTIONS[section];
        Text wrong = arena_textf(l->scratch, "%s.d", names->folder ? names->one : names->many);
        if (access(loader_path(l, wrong).data, F_OK) == 0)
                report_warning(l->report, wrong, 0, "this directory is ignored; %s belong in %s", names->many,
                               names->folder ? names->folder : "closedloopd.conf");
}

static void folder_collect(Loader *l, Section section)
{
        const char *folder = SECTIONS[section].folder;
        FolderList list = { 0 };
        int r = loader_list(l, text_from(folder), &list);
        if (r < 0 && r != -ENOENT) {
                report_error(l->report, text_from(folder), 0, "could not list the directory: %s", strerror(-r));
                l->is_incomplete[section] = true;
        }
        for (size_t i = 0; i < list.count; i++) {
                Text name = arena_textf(l->arena, "%s/" TEXT_F, folder, TEXT_ARG(list.names[i]));
                if (!text_ends(name, TEXT(".conf"))) {
                        /* An editor saves nps.conf as nps.conf.txt, and a rule is gone without a word. */
                        if (!name_is_put_aside(list.names[i]))
                                report_warning(l->report, name, 0,
                                               "this file is ignored because its name does not end in .conf; to "
                                               "disable a file without this warning, add .off to its name");
                        continue;
                }
                (void)file_collect(l, name, section);
        }
}

/* Each of a policy's keys has a default, so one is made where none is written. */
static void policy_default(Loader *l)
{
        Setting *list = l->tree->sections[SECTION_POLICY];
        if (list->first || l->is_incomplete[SECTION_POLICY])
                return;
        Setting *policy = setting_add(l->arena, list, TEXT("policy"), SETTING_GROUP);
        policy->option = option_find("policy");
        policy->file = l->main_file;
        setting_add(l->arena, policy, TEXT("name"), SETTING_TEXT)->text = TEXT("default");
}

static int name_order(const void *left, const void *right)
{
        return text_compare(setting_text(left, "name"), setting_text(right, "name"));
}

static void forget(void *group UNUSED)
{
}

static void names_destroy(void *names)
{
        tdestroy(*(void **)names, forget);
}

/* Each can be called by its name; and there is one at least, but of channels, which perhaps nobody needs. */
static void section_check(Loader *l, Section section)
{
        bool is_channel = section == SECTION_CHANNEL; /* whose names stand in lists of people.csv */
        void *names = NULL;
        MemoryHold hold = { names_destroy, &names };
        memory_bound_hold(&hold);
        for (const Setting *s = NULL; (s = loader_next(l, section, s));) {
                if (!setting_get(s, "name")) /* a route needs none */
                        continue;
                memory_bound_request(SEARCH_NODE_BYTES);
                const Setting **first = tsearch(s, &names, name_order);
                must(first != NULL);
                if (*first != s)
                        setting_error(l, s, "a %s with this name is already defined in " TEXT_F ":%u",
                                      SECTIONS[section].one, TEXT_ARG((*first)->file), (*first)->line);
                Text name = setting_text(s, "name");
                if (is_channel ? !name_is_id(name) : !name_is_printable(name))
                        setting_error(l, s, "a %s name must have %sat most %d bytes", SECTIONS[section].one,
                                      is_channel ? "no spaces, colons or commas, and " : "", NAME_BYTES_MAX);
        }
        memory_bound_release(&hold);
        names_destroy(&names);
        if (is_channel || l->is_incomplete[section] || l->tree->sections[section]->first)
                return;
        if (section == SECTION_ROUTE)
                report_error(
                        l->report, l->main_file, 0,
                        "no route is defined; add routes, and end it with a route that names a person or group for all cases");
        else
                report_error(l->report, l->main_file, 0, "no %s is defined; add %s here or in %s",
                             SECTIONS[section].one, SECTIONS[section].many, SECTIONS[section].folder);
        l->is_incomplete[section] = true;
}

static Setting *tree_root(Loader *l, const char *name, SettingType type)
{
        Setting *root = arena_new_of(l->arena, Setting);
        *root = (Setting){ .name = text_from(name), .file = l->main_file, .type = type };
        return root;
}

static void tree_read(Loader *l)
{
        l->config->tree = l->tree = arena_new_of(l->arena, ConfigTree);
        l->tree->main = tree_root(l, NULL, SETTING_GROUP);
        for (Section i = 0; i < SECTION_MAX; i++)
                l->tree->sections[i] = tree_root(l, SECTIONS[i].many, SETTING_LIST);
        bool is_main_read = file_collect(l, l->main_file, SECTION_MAX);
        for (Section i = 0; i < SECTION_MAX; i++) {
                folder_look_beside(l, i);
                if (SECTIONS[i].folder)
                        folder_collect(l, i);
        }
        (void)loader_charge_to(l, l->main_file);
        edition_begin(l);
        policy_default(l);
        if (is_main_read)
                option_check(l, l->tree->main, "");
        for (Section i = 0; i < SECTION_MAX; i++) {
                for (Setting *s = l->tree->sections[i]->first; s; s = s->next) {
                        (void)loader_charge_to(l, s->file);
                        if (!s->is_bad)
                                option_check(l, s, SECTIONS[i].one);
                }
                section_check(l, i);
        }
}

/* ---- the whole -------------------------------------------------------------------------------------------------- */

/* Without this nothing can be said of the other files, which are as closed as it is. */
static bool is_forbidden(Loader *l, const char *path)
{
        if (access(path, R_OK) == 0 || errno != EACCES)
                return false;
        report_error(l->report, l->main_file, 0,
                     "permission denied; run this command with sudo, or as the service's user");
        return true;
}

static Loader loader_in(Arena *arena, WallTime now, Config *config, Report *report)
{
        return (Loader){
                .arena = arena,
                .scratch = report->arena,
                .report = report,
                .now = now,
                .config = config,
                .drivers = CHANNEL_DRIVERS,
                .zones = zone_cache_new(arena, NULL),
                .zone = &ZONE_UTC,
        };
}

static void days_off_mark(Loader *l)
{
        config_days_off_mark(l->config);
}

static void parts_load(void *userdata)
{
        static void (*const STEPS[])(Loader *l) = {
                tree_read,
                load_encodings,
                load_outbound,
                load_main,
                load_brand,
                load_inbox,
                load_sources,
                load_models,
                load_channels,
                load_units,
                load_roster,
                load_absences,
                load_api,
                load_policies,
                load_duty,
                load_quiet,
                days_off_mark,
                load_rules,
                load_routes,
                load_reports,
                load_kept_numbers,
                load_lookups_complete,
                load_lookup_owners,
                load_drill,
                load_customer_messages,
                load_templates,
                load_team_channels,
                check_people,
                load_channel_usage,
                edition_end,
        };
        Loader *l = userdata;
        for (size_t i = 0; i < COUNT_OF(STEPS); i++) {
                (void)loader_charge_to(l, l->main_file);
                STEPS[i](l);
        }
}

/* Prepares the load of an empty configuration, which the caller owns. */
static Loader loader_begin(const char *path, WallTime now, const Text *lists, Purpose purpose, Report *report)
{
        Arena *arena = arena_new(FIRST_BLOCK_BYTES);
        Config *config = arena_new_of(arena, Config);
        const char *slash = strrchr(path, '/');
        *config = (Config){
                .arena = arena,
                .references = 1,
                .loaded_at = now,
                .zone = &ZONE_UTC,
                .manual_source = SOURCE_MANUAL,
                .path = arena_text(arena, text_from(path)),
                /* "/x.conf" is in "/", "x.conf" in the folder where we are. */
                .folder = arena_text(arena, slash ? (Text){ path, MAX_OF((size_t)(slash - path), 1u) } : TEXT(".")),
        };
        Loader l = loader_in(arena, now, config, report);
        l.lists = lists;
        l.purpose = purpose;
        if (wall_is_set(purpose.since))
                config->reaches_back = wall_since(now, wall_earlier(purpose.since, now));
        l.main_file = arena_text(arena, text_from(slash ? slash + 1 : path));
        return l;
}

/* Loads as much as there is. Returns false if the memory did not suffice; nothing is reported about that yet. */
static bool loader_run(Loader *l)
{
        const size_t errors_before = l->report->errors;
        if (!l->purpose.own && is_forbidden(l, l->config->path.data))
                return true;
        const bool is_complete = memory_bound_run(parts_load, l);
        (void)loader_charge_to(l, TEXT_NONE);
        if (!is_complete)
                return false;
        return !l->purpose.needs_room || l->report->errors > errors_before || loader_leaves_room(l);
}

/* At a start, a load that runs out of memory is repeated without the absence file that cost the most. */
static int config_make(const char *path, WallTime now, const Text *lists, Purpose purpose, Report *report, Config **ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        const Report report_before = *report;
        const ArenaMark mark = arena_mark(report->arena);
        for (;;) {
                Loader l = loader_begin(path, now, lists, purpose, report);
                CLEANUP(config_unrefp) Config *config = l.config;
                if (loader_run(&l)) {
                        if (report->errors > report_before.errors)
                                return -EINVAL;
                        *ret = steal(config);
                        return 0;
                }

                const Text file = purpose.is_start ? loader_costliest_absence_file(&l) : TEXT_NONE;
                if (!file.data) {
                        loader_report_shortage(&l);
                        return -ENOMEM;
                }
                purpose.unaffordable = arena_join(arena, purpose.unaffordable, TEXT("\n"), file);
                arena_rewind(report->arena, mark);
                *report = report_before;
        }
}

int config_load_to_run(const char *path, WallTime now, bool is_start, Report *report, Config **ret)
{
        return config_make(path, now, NULL, (Purpose){ .needs_room = true, .is_start = is_start }, report, ret);
}

int config_load_with(const char *path, WallTime now, const Text lists[LIST_MAX], const TableCopy *copies, Report *report,
                     Config **ret)
{
        return config_make(path, now, lists, (Purpose){ .copies = copies, .needs_room = true, .is_start = true }, report, ret);
}

int config_load_trial(const char *path, WallTime now, Report *report, Config **ret)
{
        return config_make(path, now, NULL, (Purpose){ .is_trial = true }, report, ret);
}

int config_load_trial_with(const char *path, WallTime now, const AddedFile *added, Report *report, Config **ret)
{
        return config_make(path, now, NULL, (Purpose){ .is_trial = true, .added = added }, report, ret);
}

int config_load_trial_with_people(const char *path, WallTime now, Text known_people, Report *report, Config **ret)
{
        return config_make(path, now, NULL, (Purpose){ .is_trial = true, .known_people = known_people }, report, ret);
}

int config_load_offline(const char *path, WallTime now, Report *report, Config **ret)
{
        const Purpose purpose = { .is_trial = true, .is_offline = true, .known_people = TEXT("[]"), .needs_room = true };
        return config_make(path, now, NULL, purpose, report, ret);
}

int config_load_past(const char *path, WallTime now, WallTime since, bool reads_kafka, Report *report, Config **ret)
{
        return config_make(path, now, NULL, (Purpose){ true, reads_kafka, .since = since }, report, ret);
}

int config_load(const char *path, WallTime now, Report *report, Config **ret)
{
        return config_make(path, now, NULL, (Purpose){ 0 }, report, ret);
}

int config_load_provisional(const char *path, WallTime now, Config **ret)
{
        CLEANUP(report_freep) Report *report = report_new();
        const int r = config_make(path, now, NULL, (Purpose){ .is_provisional = true, .is_start = true }, report, ret);
        if (r >= 0)
                (*ret)->is_provisional = true;
        return r;
}

int config_reload(const Config *running, Text known_people, WallTime now, Report *report, Config **ret)
{
        return config_make(running->path.data, now, NULL, (Purpose){ .running = running, .known_people = known_people, .needs_room = true },
                           report, ret);
}

int config_load_edition(const Config *own, Edition edition, Text known_people, bool is_start, WallTime now,
                        Report *report, Config **ret)
{
        const Purpose purpose = { .own = own, .edition = edition, .running = own, .known_people = known_people,
                                  .needs_room = true, .is_start = is_start };
        return config_make(own->path.data, now, NULL, purpose, report, ret);
}

Config *config_load_partial(const char *path, WallTime now)
{
        CLEANUP(report_freep) Report *ignored = report_new();
        Loader l = loader_begin(path, now, NULL, (Purpose){ .is_trial = true }, ignored);
        (void)loader_run(&l);
        return l.config;
}

Text config_store_path(const char *path, WallTime now, Arena *arena)
{
        CLEANUP(config_unrefp) Config *config = config_load_partial(path, now);
        return arena_text(arena, config->sqlite_path);
}

bool config_logs_json(const char *path, WallTime now)
{
        CLEANUP(config_unrefp) Config *config = config_load_partial(path, now);
        return config->logs_json;
}

/* ---- parts of what was in force earlier ------------------------------------------------------------------------- */

static int kept_policy_read(Arena *arena, Text text, Policy *ret, Setting **ret_group)
{
        CLEANUP(report_freep) Report *report = report_new();
        Loader l = loader_in(arena, WALL_NONE, NULL, report);
        Setting *root;
        if (setting_read(arena, TEXT("policy"), text, report, &root) < 0)
                return -EINVAL;
        Setting *policy = root->first;
        if (!policy || policy->next || policy->type != SETTING_GROUP ||
            !text_is(policy->name, SECTIONS[SECTION_POLICY].one) || !setting_child(policy, "name"))
                return -EINVAL;
        policy->option = option_find("policy");
        option_check(&l, policy, "policy");
        *ret_group = policy;
        return report->errors > 0 || !policy_read(&l, policy, ret) || report->errors > 0 ? -EINVAL : 0;
}

int config_policy_read(Arena *arena, Text text, Policy *ret)
{
        return kept_policy_read(arena, text, ret, &(Setting *){ NULL });
}

int config_policy_restore(Config *config, Text name, Text kept)
{
        Policy policy;
        const Policy *place = config_policy(config, name);
        Setting *group;
        int r = kept_policy_read(config->arena, kept, &policy, &group);
        if (r < 0)
                return r;
        policy.text = kept;
        *(Policy *)(uintptr_t)place = policy; /* rules point to it */
        for (Setting *s = config->tree->sections[SECTION_POLICY]->first; s; s = s->next)
                if (text_equal(setting_text(s, "name"), name))
                        s->first = group->first; /* the next reload is compared with what is in force */
        return 0;
}

void config_operators_resolve(Config *config)
{
        const Roster *roster = &config->roster;
        size_t name_count, count = 0;
        const Text *names = setting_texts(config->arena, config->tree->main, "operators", &name_count);
        Text *ids = arena_array(config->arena, Text, roster->person_count + 1);
        for (size_t i = 0; i < name_count; i++) {
                const Text id = roster_canonical_id(roster, names[i]);
                const Group *group = roster_group(roster, id);
                for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                        if ((text_equal(p->id, id) || group_has(group, p->id)) && !text_is_among(p->id, ids, count))
                                ids[count++] = p->id;
        }
        config->operators = ids;
        config->operator_count = count;
}

static void roster_part_load(void *l)
{
        load_roster(l);
}

Roster config_roster_read(const Config *config, const Text *lists, Text known_people, WallTime now, Arena *arena)
{
        CLEANUP(report_freep) Report *ignored = report_new();
        Config earlier = *config;
        earlier.roster = (Roster){ 0 };
        Loader l = loader_in(arena, now, &earlier, ignored);
        l.lists = lists;
        l.purpose.known_people = known_people;
        l.people_are_incomplete = l.is_incomplete[SECTION_CHANNEL] = true;
        l.zone = config->zone;
        const ArenaMark mark = arena_mark(arena);
        if (memory_bound_run(roster_part_load, &l))
                return earlier.roster;
        arena_rewind(arena, mark);
        return (Roster){ .tables = arena_array(arena, ListTable, LIST_MAX) };
}

typedef struct LookupsRead {
        Loader l;
        FieldLookup *lookups;
} LookupsRead;

static void lookups_part_load(void *userdata)
{
        LookupsRead *read = userdata;
        for (size_t i = 0; i < read->l.config->fields.lookup_count; i++)
                lookup_rows_recall(&read->l, &read->lookups[i]);
}

const FieldLookup *config_lookups_read(const Config *config, const TableCopy *copies, Arena *arena)
{
        const size_t count = config->fields.lookup_count;
        if (count == 0)
                return NULL;
        CLEANUP(report_freep) Report *ignored = report_new();
        Config earlier = *config;
        const ArenaMark mark = arena_mark(arena);
        LookupsRead read = { loader_in(arena, WALL_NONE, &earlier, ignored), arena_array(arena, FieldLookup, count) };
        read.l.purpose.copies = copies;
        memcpy(read.lookups, config->fields.lookups, count * sizeof(FieldLookup));
        if (memory_bound_run(lookups_part_load, &read))
                return read.lookups;
        arena_rewind(arena, mark);
        return config->fields.lookups;
}
