#include "init_people.h"

#include "base/clock.h"
#include "config/loader.h"
#include "config/syntax.h"
#include "config/team_channel.h"
#include "init_columns.h"

/* ---- The rep and the manager ---- */

typedef struct StaffList {
        Roster roster;
        WallTime now;
} StaffList;

static const Person *manager_of(const StaffList *s, const Person *person)
{
        const Person *manager = roster_person(&s->roster, person->manager, s->now);
        return manager == person ? NULL : manager;
}

static bool person_is_active(const StaffList *s, const Person *person)
{
        return roster_person(&s->roster, person->id, s->now) == person;
}

/* Returns the person with the most direct reports, or NULL if nobody has a manager. */
static const Person *manager_propose(const StaffList *s, Arena *arena)
{
        const Person *all = s->roster.persons, *best = NULL;
        size_t *reports = arena_array(arena, size_t, s->roster.person_count + 1);
        for (size_t i = 0; i < s->roster.person_count; i++) {
                const Person *manager = person_is_active(s, &all[i]) ? manager_of(s, &all[i]) : NULL;
                if (!manager)
                        continue;
                reports[manager - all]++;
                if (!best || reports[manager - all] > reports[best - all])
                        best = manager;
        }
        return best;
}

/* Proposes the rep who gets the cases that no territory covers. Those cases must escalate too, so a manager who has
 * no manager is the last choice. Returns NULL if nobody is active. */
static const Person *catch_all_rep_propose(const StaffList *s, const Person *manager)
{
        const Person *best = manager;
        int best_rank = -1;
        if (manager && manager_of(s, manager))
                return manager;
        for (size_t i = 0; i < s->roster.person_count; i++) {
                const Person *person = &s->roster.persons[i], *above = manager_of(s, person);
                const int rank = 4 * (person->email.len > 0) + 2 * (above == manager) + (above != NULL);
                if (person != manager && person_is_active(s, person) && rank > best_rank) {
                        best = person;
                        best_rank = rank;
                }
        }
        return best;
}

static const Person *person_find(const StaffList *s, Text written)
{
        Text name, address = written;
        (void)mailbox_parse(written, &name, &address);
        return roster_person(&s->roster, roster_resolve(&s->roster, address), s->now);
}

/* Prompts for an active person in the staff list. Returns NULL after request_fail(). */
static const Person *person_ask(InitPrompt *p, const StaffList *s, const InitQuestion *question, Text given,
                                const Person *proposed)
{
        for (Text answer = proposed->id; prompt_ask(p, question, given, &answer); answer = proposed->id) {
                const Person *person = person_find(s, answer);
                if (person)
                        return person;
                if (given.data || !p->is_interactive) {
                        (void)request_fail(p->q, ERROR_USAGE,
                                           "--%s: \"%s\" does not match exactly one active person in \"%s\"; use an "
                                           "ID from that file, or add the person to it",
                                           question->option, answer.data, p->args->people.data);
                        break;
                }
                fprintf(stderr, "Please enter the ID, name or email address of an active person in the file.\n");
        }
        return NULL;
}

static bool rep_and_manager_ask_from_list(InitPrompt *p, const Config *config, InitAnswers *a)
{
        static const InitQuestion MANAGER = { "manager", "Manager to notify about problems with the service" };
        static const InitQuestion REP = { "rep", "Person who gets the cases that no territory covers" };
        const WallTime now = clock_wall();
        const StaffList s = { init_roster_read(config, a, now, p->q->arena), now };
        const Person *leader = manager_propose(&s, p->q->arena);
        const Person *proposed =
                leader ? leader : catch_all_rep_propose(&s, p->args->rep.data ? person_find(&s, p->args->rep) : NULL);
        if (!proposed)
                return init_fail_no_active_people(p->q, a, p->args->people);
        const Person *manager = person_ask(p, &s, &MANAGER, p->args->manager, proposed);
        const Person *rep = manager ? person_ask(p, &s, &REP, p->args->rep, catch_all_rep_propose(&s, manager)) : NULL;
        if (!rep)
                return false;
        a->rep_id = rep->id;
        a->manager_id = manager->id;
        a->rep = rep->email.data ? rep->email : rep->id;
        a->manager = manager->email.data ? manager->email : manager->id;
        a->lacks_managers = !leader;
        return true;
}

bool init_people_ask(InitPrompt *p, const Config *config, InitAnswers *a)
{
        static const InitQuestion REP = {
                "rep", "Email address of the rep who calls customers, such as Ana Lima <ana@example.com>",
                prompt_is_mailbox, AN_ADDRESS
        };
        static const InitQuestion MANAGER = { "manager", "Email address of their manager", prompt_is_mailbox,
                                              AN_ADDRESS };
        if (a->people.data)
                return rep_and_manager_ask_from_list(p, config, a);
        return prompt_ask(p, &REP, p->args->rep, &a->rep) && prompt_ask(p, &MANAGER, p->args->manager, &a->manager);
}

/* ---- Mentions ---- */

/* Gets one person's chat ID, which may be empty, from its flag or the terminal. `role` is "rep" or "manager". */
static bool chat_name_ask(InitPrompt *p, const MentionRules *rules, const char *role, Text given, Text *ret)
{
        const char *prompt = arena_textf(p->q->arena, "Chat ID of the %s, or press Enter to skip", role).data;
        *ret = given.data ? given : TEXT("");
        for (;;) {
                if (!given.data && p->is_interactive && !rules->by_email && !prompt_line(p, prompt, TEXT(""), ret))
                        return false;
                (void)text_scan(ret, "@");
                if (ret->len == 0 || mention_id(rules, &(Person){ .chat_name = *ret }).data)
                        return true;
                if (given.data)
                        return request_fail(p->q, ERROR_USAGE, "--%s-chat-name must be %s", role,
                                            rules->chat_name_help);
                fprintf(stderr, "Please enter %s.\n", rules->chat_name_help);
        }
}

bool init_chat_names_ask(InitPrompt *p, InitAnswers *a)
{
        const MentionRules *rules = a->http.driver ? a->http.driver->mentions : NULL;
        const Text rep = p->args->rep_chat_name, manager = p->args->manager_chat_name;
        const bool has_mentions = rules != NULL;
        const bool has_chat_name_flag = rep.data || manager.data;
        if (has_chat_name_flag && (!has_mentions || a->people.data))
                return request_fail(p->q, ERROR_USAGE, "--rep-chat-name and --manager-chat-name %s",
                                    has_mentions ? "cannot be used with --people; use --column people.chat_name=HEADING"
                                                 : "require --notify with a chat service");
        if (!has_mentions)
                return true;
        if (a->people.data)
                return rules->by_email || init_chat_column_ask(p, a, rules->chat_name_help);
        if (p->is_interactive && !rules->by_email && !(rep.data && manager.data))
                fprintf(stderr,
                        "People may miss messages that do not mention them. To mention somebody, closedloopd needs "
                        "their chat ID:\n%s.\n",
                        rules->chat_name_help);
        return chat_name_ask(p, rules, "rep", rep, &a->rep_chat_name) &&
               chat_name_ask(p, rules, "manager", manager, &a->manager_chat_name);
}

/* ---- Checks ---- */

static bool has_known_territory_owner(const Roster *roster)
{
        for (size_t i = 0; i < roster->territory_count; i++)
                if (roster_named(roster, roster->territories[i].owner))
                        return true;
        return false;
}

/* Appends a line for each row that the copies lack. The numbers are those of the user's own files. */
static void uncopied_rows_put(Buffer *b, const InitAnswers *a)
{
        CLEANUP(report_freep) Report *report = report_new();
        (void)init_table_copy(b->arena, a, LIST_PEOPLE, TEXT("--people"), report);
        (void)init_table_copy(b->arena, a, LIST_TERRITORIES, TEXT("--territories"), report);
        for (const Problem *p = report->problems; p < report->problems + report->count; p++)
                buffer_putf(b, "line %u of the " TEXT_F " file: " TEXT_F "\n", MAX_OF(p->line, 1U), TEXT_ARG(p->file),
                            TEXT_ARG(p->message));
}

bool init_people_check(Request *q, const InitAnswers *a, Buffer *warnings)
{
        if (!a->people.data && !a->territories.data)
                return true;
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *config = init_config_try_load_with_report(q, a, report);
        if (!config)
                return false;
        Buffer faults = buffer_in(q->arena);
        uncopied_rows_put(&faults, a);
        init_table_problems_put(&faults, report);
        if (a->territories.data && !has_known_territory_owner(&config->roster))
                return request_fail(
                        q, ERROR_CONFIG,
                        "none of the owners in --territories is in --people, so nothing was written%s" TEXT_F,
                        faults.len > 0 ? ":\n" : "", TEXT_ARG(text_trim(buffer_text(&faults))));
        buffer_put(warnings, buffer_text(&faults));
        /* The faults that name closedloopd.conf are about owners without a manager. */
        for (size_t i = 0; i < config->faults.count; i++)
                if (text_starts(config->faults.first[i].detail, TEXT("closedloopd.conf")))
                        buffer_putf(warnings, "%s\n", config->faults.first[i].detail.data);
        if (config_channel(config, text_from(init_channel_name(a)))->person_count == 0)
                buffer_putf(warnings, "nobody gets alerts by %s. Add it to the \"channels\" column of people.csv\n",
                            init_channel_name(a));
        return true;
}
