/* problems.c - finds the current problems of this instance, and passes them to the operators. */
#include "base/clock.h"
#include "base/memory.h"
#include "config/credential_directory.h"
#include "config/operators.h"
#include "config/vacancies.h"
#include "deliver/oauth.h"
#include "engine/clock_guard.h"
#include "outbox/channel_problem.h"
#include "parts.h"
#include "store/counts.h"
#include "store/instances.h"

/* Returns the notifications that wait for this channel, or for its host if the whole host is failing; NULL if there
 * are none. */
static const Waiting *waiting_deliveries_find(const Service *s, const ChannelView *view)
{
        for (size_t i = 0; i < s->overview.wait_count; i++) {
                const Waiting *o = &s->overview.waits[i];
                if (o->host.data ? text_equal(o->host, view->host) : text_equal(o->channel, view->name))
                        return o;
        }
        return NULL;
}

/* If the failing host already has a problem in the list, counts one more channel there and returns true. A failing
 * host is one problem, however many channels use it. */
static bool channel_merge_into_host_problem(Problems *list, const Waiting *waiting)
{
        for (size_t i = 0; waiting && waiting->host.data && i < list->count; i++) {
                HealthProblem *other = &list->items[i];
                if (other->waiting != waiting)
                        continue;
                other->others++;
                return true;
        }
        return false;
}

static bool channel_problem_is_stored(const Problems *list, const ChannelView *view, NoticeId notice)
{
        for (size_t i = 0; i < list->stored_count; i++) {
                const ProblemRow *row = &list->stored[i];
                const ProblemType *type = problem_type_named(row->name);
                if (!is_channel_problem(type))
                        continue;
                const bool covers_notice = row->item.len == 0 || type->notice == notice;
                if (covers_notice && (text_equal(row->subject, view->name) || text_equal(row->subject, view->host)))
                        return true;
        }
        return false;
}

static bool channel_is_failing(const Service *s, const ChannelView *view, const Waiting *waiting, const Problems *list)
{
        /* A success for one recipient does not end the failures of another. */
        if (view->detail.data && waiting && waiting->has_retries)
                return true;
        if (view->failures <= 0)
                return false;
        if (!waiting && !config_channel(s->config, view->name))
                return false;
        /* A permanent rejection counts only while the database has it as an open problem. */
        const bool is_rejected = view->fate == FATE_GONE || view->fate == FATE_PERMANENT;
        return !is_rejected || channel_problem_is_stored(list, view, channel_problem_notice(view->fate, false));
}

static NoticeId failing_channel_notice(const ChannelView *view)
{
        if (view->fate == FATE_UNTRIED)
                return NOTICE_DELIVERIES_LATE;
        return channel_problem_notice(view->fate, view->was_blocking);
}

/* Returns what the operator should check first for a channel's problem. */
static const char *channel_problem_culprit(NoticeId notice)
{
        if (notice == NOTICE_WEBHOOK_PAGE)
                return "the channel's url or a proxy";
        if (notice == NOTICE_CHANNEL_GONE)
                return "the receiver or the recipient's address";
        if (notice == NOTICE_DELIVERY_REFUSED)
                return "the channel or the recipient's address";
        if (notice == NOTICE_CHANNEL_BLOCKED)
                return "the channel's login or the account's quota";
        return "the receiver or the network";
}

static void channel_problems_add(const Service *s, const ChannelView *view, Problems *list)
{
        const Waiting *waiting = waiting_deliveries_find(s, view);
        const bool is_failing = channel_is_failing(s, view, waiting, list);
        const bool got_page = view->got_page && config_channel(s->config, view->name) &&
                              !audit_watch_html_warning_is_dismissed(&s->audit, view->name, list->arena);
        if (view->is_used && !is_failing && !got_page)
                problems_add_recovery(list, NOTICE_WEBHOOK_PAGE, view->name);
        if (is_failing ? channel_merge_into_host_problem(list, waiting) : !got_page)
                return;
        const NoticeId notice = is_failing ? failing_channel_notice(view) : NOTICE_WEBHOOK_PAGE;
        const char *fault = channel_problem_culprit(notice);
        HealthProblem *p =
                problems_add(list, notice, fault, view->detail, is_failing ? view->failing_since : WALL_NONE);
        p->kind = "channel";
        p->subject = view->name;
        p->waiting = is_failing ? waiting : NULL;
        /* One recipient's temporary failure is recorded by the outbox, when the channel's `patience` timeout ends. */
        if (is_failing && notice != NOTICE_DELIVERIES_LATE)
                p->is_for_status = view->failures == 0 || !config_channel(s->config, view->name) ||
                                   channel_problem_is_stored(list, view, notice);
}

/* Returns whether the overview is older than the last dismissal. For up to a second, it may then still show
 * dismissed problems. */
static bool overview_predates_dismissal(const Service *s)
{
        const WallTime at = audit_watch_dismissed_at(&s->audit, s->config->sources[0].name);
        return wall_before(s->overview.at, at) && !wall_before(clock_wall(), at);
}

/* Adds the problems of channels, and of late and abandoned notifications. The latter two come from the database, so
 * they survive a restart or a success for another recipient. */
static void outbox_problems_add(const Service *s, Problems *list)
{
        const size_t others = list->count;
        const WallTime oldest = s->overview.counts.late_since;
        const GivenUp *lost = &s->overview.given_up;
        ChannelView view;
        for (size_t place = 0; channels_view(s->channels, &place, list->arena, &view);)
                channel_problems_add(s, &view, list);
        if (list->count == others && wall_is_set(oldest))
                problems_add(list, NOTICE_DELIVERIES_LATE, "a slow receiver or a channel's rate_limit", TEXT_NONE,
                             oldest);
        if (lost->count == 0 || overview_predates_dismissal(s))
                return;
        Buffer b = buffer_in(list->arena);
        buffer_put_count(&b, lost->count, "notification");
        buffer_putf(&b, "; the oldest is delivery %lld", (long long)lost->row);
        if (lost->case_number > 0)
                buffer_putf(&b, " of case %lld", (long long)lost->case_number);
        if (lost->erasures > 0) {
                buffer_put_literal(&b, "; a synced system may still hold customers' data, because ");
                buffer_put_count(&b, lost->erasures, "erasure");
                buffer_put_literal(&b, " failed");
        }
        problems_add(list, NOTICE_DELIVERIES_GIVEN_UP, "a channel or a recipient's address", buffer_text(&b),
                     lost->since)
                ->reply = text_from(lost->reply);
}

static void customer_message_problems_add(const Overview *o, Problems *list)
{
        const CustomerFault *sender = &o->customer_faults[CUSTOMER_FAULT_SENDER],
                            *addresses = &o->customer_faults[CUSTOMER_FAULT_ADDRESSES];
        if (wall_is_set(sender->since))
                problems_add(list, NOTICE_SENDER_REFUSED, "the sender's domain or account", sender->detail,
                             sender->since);
        if (wall_is_set(addresses->since))
                problems_add(list, NOTICE_CUSTOMERS_UNREACHED, "sources.d, the survey or the mail relay",
                             addresses->detail, addresses->since);
}

static void source_problems_add(const Service *s, size_t index, Problems *list)
{
        static const NoticeId misfits[] = { NOTICE_PASSED_OVER,  NOTICE_NOTHING_JUDGED,    NOTICE_FIELD_MISSING,
                                            NOTICE_FIELD_ABSENT, NOTICE_SCORE_UNREADABLE,  NOTICE_SHARE_CHANGED,
                                            NOTICE_TIME_SHIFTED, NOTICE_MOSTLY_UNREADABLE, NOTICE_NUMBER_AMBIGUOUS };
        const Source *source = &s->config->sources[index];
        for (size_t i = 0; i < COUNT_OF(misfits); i++) {
                problems_add_of_source(list, misfits[i], "sources.d or the survey", source->name,
                                       feed_misfits(s->feed, index, misfits[i], list->arena), WALL_NONE);
                if (fit_is_proven(feed_fit(s->feed, index), misfits[i]))
                        problems_add_recovery(list, misfits[i], source->name);
        }
        poll_problems_add(s, source, list);
        webhooks_add_problems(s->webhooks, source, audit_watch_dismissed_at(&s->audit, source->name), list);
}

static void oauth_problems_add(const Config *config, Problems *list)
{
        for (size_t i = 0; i < config->oauth_client_count; i++) {
                Text error = oauth_error(&config->oauth_clients[i], list->arena);
                if (error.data)
                        problems_add(list, NOTICE_OAUTH_FAILED, "the identity provider or the oauth settings", error,
                                     WALL_NONE);
        }
}

static void reply_problems_add(const Service *s, Problems *list)
{
        const char *inbox = mail_door_state(s->mail);
        const char *const chats[] = { telegram_door_state(s->telegram), slack_socket_state(s->slack) };
        if (inbox)
                problems_add(list, mail_door_notice(s->mail), "the inbox settings or the mail server", text_from(inbox),
                             WALL_NONE);
        for (size_t i = 0; i < COUNT_OF(chats); i++)
                if (chats[i])
                        problems_add(list, NOTICE_ANSWERS_UNREACHABLE, "the channel or the network",
                                     text_from(chats[i]), WALL_NONE);
}

static void machine_problems_add(const Service *s, Problems *list)
{
        const FeedFigures feed = feed_figures(s->feed);
        if (memory_limit() < MEMORY_ENOUGH)
                problems_add(
                        list, NOTICE_MEMORY_LITTLE, "the unit's or the container's limits",
                        arena_textf(list->arena, "the memory limit is %lld MiB", (long long)(memory_limit() >> 20)),
                        WALL_NONE);
        if (wall_is_set(feed.dying_since))
                problems_add(list, NOTICE_DIES_OFTEN, "this machine's memory or a bug in closedloopd",
                             arena_textf(list->arena, "the service crashed %lld times in a row and was restarted",
                                         (long long)feed.deaths),
                             feed.dying_since);
}

static void kafka_problems_add(const Service *s, Problems *list)
{
        const FeedFigures feed = feed_figures(s->feed);
        Text words = TEXT_NONE;
        const KafkaHealth health = intake_health(feed_intake(s->feed), &words);
        list->doubtful_parts |= (unsigned)(health != KAFKA_OK) << PART_KAFKA;
        if (health != KAFKA_OK && KAFKA_HEALTHS[health].notice != NOTICE_MAX)
                problems_add(list, KAFKA_HEALTHS[health].notice, KAFKA_HEALTHS[health].fault, words, feed.out_since);
        if (feed.unread > 0)
                problems_add(list, NOTICE_PARTITIONS_UNREAD, "another consumer in kafka.group",
                             arena_textf(list->arena, "%lld unassigned", (long long)feed.unread), WALL_NONE);
        if (feed.is_full)
                problems_add(list, NOTICE_DEAD_LETTERS_FULL, "the producer or store.dead_letters", TEXT_NONE,
                             WALL_NONE);
}

static void output_topic_problems_add(const Service *s, Problems *list)
{
        const FeedFigures feed = feed_figures(s->feed);
        const StoreCounts *counts = &s->overview.counts;
        if (feed.letters_error < 0)
                problems_add(list, NOTICE_DEAD_LETTERS_WAIT, "Kafka's dead-letter topic", TEXT_NONE, WALL_NONE);
        if (feed.events_error < 0)
                problems_add(list, NOTICE_EVENTS_WAIT, "Kafka's events topic",
                             arena_textf(list->arena, "%lld queued", (long long)counts->events_out),
                             counts->events_since);
        const SpoolState spool = webhook_spool_state(webhooks_spool(s->webhooks));
        if (spool.error < 0)
                problems_add(list, NOTICE_WEBHOOKS_WAIT, "the topic of a source with a webhook",
                             arena_textf(list->arena, "%lld stored; %s", (long long)spool.count,
                                         topic_error_words(spool.error)),
                             spool.since);
}

static void data_problems_add(const Overview *o, Problems *list)
{
        const Text stranded = consistency_text(&o->consistency.found, list->arena);
        if (stranded.len > 0)
                problems_add(list, NOTICE_INCONSISTENT, "a bug in closedloopd or a manual database edit", stranded,
                             WALL_NONE);
        if (o->counts.poison > 0)
                problems_add(list, NOTICE_POISON, "a bug in closedloopd",
                             arena_textf(list->arena,
                                         "%lld record%s a decision; see closedloopctl dead-letters for the offsets",
                                         (long long)o->counts.poison, o->counts.poison > 1 ? "s need" : " needs"),
                             o->counts.poison_since);
}

static void roster_problems_add(const Config *config, Problems *list)
{
        const RowFaults *faults = &config->faults;
        const Text catch_all = config->absent_catch_all.data ? config->absent_catch_all
                                                             : config->routes.routes[config->routes.count - 1].owner;
        if (config->absent_catch_all.data || !roster_has(&config->roster, catch_all, clock_wall()))
                problems_add(list, NOTICE_CATCH_ALL_LEFT, "the configuration", catch_all, WALL_NONE);
        bool has_operator = false;
        for (size_t i = 0; i < config->operator_count; i++)
                has_operator |= roster_person(&config->roster, config->operators[i], clock_wall()) != NULL;
        if (config->names_operators && !has_operator)
                problems_add(list, NOTICE_OPERATORS_LEFT, "the configuration", TEXT_NONE, WALL_NONE);
        for (size_t i = 0; i < faults->count + (faults->more > 0); i++) {
                const RowFault fault = i < faults->count
                                               ? faults->first[i]
                                               : (RowFault){ arena_textf(list->arena, "%zu more", faults->more),
                                                             TEXT("closedloopctl reload --plan lists them") };
                problems_add_of_entry(list, NOTICE_ROW_FAULTY, fault.subject, fault.detail);
        }
}

/* Shows in `status` what has no owner now. The roster job has notified the operators. */
static void vacancy_hints_add(const Config *config, Problems *list)
{
        const Vacancies all = vacancies_find(config, clock_wall(), list->arena);
        size_t shown = 0;
        for (size_t i = 0; i < all.count && shown < COUNT_OF(config->faults.first); i++) {
                if (wall_is_set(all.items[i].from))
                        continue;
                const Text subject = vacancy_subject(config, &all.items[i], list->arena);
                const Text detail =
                        arena_join(list->arena, subject, TEXT(": "), vacancy_cause(&all.items[i], list->arena));
                HealthProblem *p = problems_add_of_entry(list, NOTICE_ROW_FAULTY, subject, detail);
                p->is_for_status = true;
                shown++;
        }
}

/* Reports holiday files that have run out. The last file is reported a month ahead, because the operators are often
 * away between the last holiday of a year and the first of the next. */
static void holiday_problems_add(const Config *config, Problems *list)
{
        const WallTime now = clock_wall(), soon = wall_add(now, span_times(SPAN_DAY, 30));
        for (const HolidayFile *file = config->holiday_files; file; file = file->next) {
                if (wall_before(file->is_last ? soon : now, file->ends_at))
                        continue;
                const Text detail = arena_textf(list->arena, "%s has %s", file->name.data,
                                                wall_before(now, file->ends_at) ? "no holidays beyond the next 30 days"
                                                                                : "no future holidays");
                problems_add_of_entry(list, NOTICE_HOLIDAYS_END, file->name, detail);
        }
}

static void rota_problems_add(const Config *config, Problems *list)
{
        const WallTime now = clock_wall(), soon = wall_add(now, span_times(SPAN_DAY, 7));
        for (const DutyPlan *plan = config->duty_plans; plan < config->duty_plans + config->duty_plan_count; plan++) {
                const DutyPlan *first = config->duty_plans; /* Several units may share a rota. */
                while (!text_equal(first->rota, plan->rota))
                        first++;
                if (!plan->rota.data || first != plan || wall_before(soon, plan->ends_at))
                        continue;
                const Text detail = arena_textf(list->arena, "%s has %s", plan->rota.data,
                                                wall_before(now, plan->ends_at) ? "no shifts beyond the next 7 days"
                                                                                : "no future shifts");
                problems_add_of_entry(list, NOTICE_ROTA_ENDS, plan->rota, detail);
        }
}

static void duty_problems_add(const Overview *o, Problems *list)
{
        for (const UnattendedDuty *duty = o->unattended; duty < o->unattended + o->unattended_count; duty++) {
                const Text detail = arena_text(list->arena, duty->detail);
                problems_add_of_entry(list, NOTICE_DUTY_UNATTENDED, arena_text(list->arena, duty->subject), detail);
        }
}

static void maintenance_problems_add(const Service *s, Problems *list)
{
        const Text backup = backup_trouble(&s->maintenance);
        if (s->overview.drill.fault.data)
                problems_add(list, NOTICE_DRILL_FAILED, "the stage named in the detail", s->overview.drill.fault,
                             s->overview.drill.began_at);
        const ProblemRow *no_backup = problems_find_stored(list, NOTICE_BACKUP_FAILED, TEXT(""));
        if (backup.data)
                problems_add(list, NOTICE_BACKUP_FAILED, "the backup directory or the backup timer", backup, WALL_NONE);
        else if (no_backup && (service_is_shared(s) || wall_before(clock_wall(), no_backup->since) ||
                               wall_before(wall_sub(no_backup->since, SPAN_MINUTE), s->maintenance.last_backup.at)))
                problems_add_recovery(list, NOTICE_BACKUP_FAILED, TEXT(""));
        if (service_skipped_absences(s).data)
                problems_add(list, NOTICE_ABSENCES_SKIPPED, "the absence file or the memory limit",
                             service_skipped_absences(s), WALL_NONE);
        if (s->own->rescued.data)
                problems_add(list, NOTICE_PART_KEPT, "the configuration", s->own->rescued, WALL_NONE);
        else if (s->reload_failed)
                problems_add(list, NOTICE_RELOAD_REFUSED, "the configuration", TEXT_NONE, WALL_NONE);
        restart_problems_add(s, list);
        const Text unloadable = credential_directory_fault(s->own->folder, list->arena);
        if (unloadable.data)
                problems_add(list, NOTICE_CREDENTIALS_UNLOADABLE, "the credentials directory", unloadable, WALL_NONE);
}

/* Adds one problem for another instance, naming the first of its problems that this instance does not have. */
static void other_instance_problem_add(const InstanceRow *row, Problems *list)
{
        Problems theirs = { .arena = list->arena };
        problems_read_from_other_instance(&theirs, row->state);
        for (size_t i = 0; i < theirs.count; i++) {
                const ProblemType *type = theirs.items[i].type;
                if (type->is_shared || type->kind == KIND_HINT || problems_have(list, type))
                        continue;
                problems_add(list, NOTICE_INSTANCE_UNWELL, arena_text(list->arena, row->name).data,
                             text_from(notice_row(type->notice)->subject), WALL_NONE);
                return;
        }
}

static void cluster_problems_add(const Service *s, Problems *list)
{
        Buffer differing = buffer_in(list->arena);
        for (size_t i = 0; i < s->overview.company.count; i++) {
                const InstanceRow *row = &s->overview.company.instances[i];
                if (!company_is_self(s, row))
                        other_instance_problem_add(row, list);
                if (company_differs(s, row))
                        buffer_putf(&differing, "%s" TEXT_F, differing.len > 0 ? ", " : "the files differ on ",
                                    TEXT_ARG(row->name));
        }
        if (differing.len > 0)
                problems_add(list, NOTICE_CONFIG_DIFFERS, "the configuration", buffer_text(&differing), WALL_NONE);
}

static Text database_failure_advice(const Service *s)
{
        return service_is_shared(s)
                       ? TEXT(". PostgreSQL needs a writable primary among its hosts, free disk space, and its "
                              "synchronous standby if it has one")
                       : TEXT(". The disk may be full or read-only, or the file was removed or replaced");
}

/* Returns the current problems, worst first: nothing works without the database, and nothing arrives without Kafka. */
Problems service_problems(const Service *s, Arena *arena)
{
        Problems list = audit_watch_empty_problem_list(&s->audit, arena);
        NoticeId id;
        const Text words = text_from(committer_trouble(s->committer, &id));
        if (words.len > 0)
                problems_add(&list, id, service_is_shared(s) ? "PostgreSQL or the network" : "this machine's disk",
                             id == NOTICE_STORE_WAITING ? arena_join(arena, words, database_failure_advice(s)) : words,
                             WALL_NONE);
        if (s->descriptor_ticks > 0)
                problems_add(&list, NOTICE_DESCRIPTORS_OUT, "this process or its open file limit", TEXT_NONE,
                             WALL_NONE);
        oauth_problems_add(s->config, &list);
        kafka_problems_add(s, &list);
        if (s->clock.doubt.is_open)
                problems_add(&list, service_is_shared(s) ? NOTICE_DATABASE_CLOCK : NOTICE_CLOCK_DOUBT,
                             service_is_shared(s) ? "the database server" : "this machine's clock",
                             clock_words(&s->clock.doubt, arena), WALL_NONE);
        for (size_t i = 0; i < s->config->source_count; i++)
                source_problems_add(s, i, &list);
        outbox_problems_add(s, &list);
        if (!overview_predates_dismissal(s))
                customer_message_problems_add(&s->overview, &list);
        reply_problems_add(s, &list);
        data_problems_add(&s->overview, &list);
        machine_problems_add(s, &list);
        output_topic_problems_add(s, &list);
        roster_problems_add(s->config, &list);
        vacancy_hints_add(s->config, &list);
        holiday_problems_add(s->config, &list);
        rota_problems_add(s->config, &list);
        duty_problems_add(&s->overview, &list);
        maintenance_problems_add(s, &list);
        audit_watch_add_problems(&s->audit, &list);
        problems_add_stored(&list);
        cluster_problems_add(s, &list);
        return list;
}

/* ---- the operators ---------------------------------------------------------------------------------------------- */

static void problem_news_store_on_writer(void *userdata, Session *session, WallTime now)
{
        const Service *s = userdata;
        /* After a failure, problem_watch_update() returns the same entries again. */
        (void)!problem_news_store(s->problem_news.list, session, now);
}

static void on_problem_news_stored(void *userdata)
{
        Service *s = userdata;
        s->problem_news.arena = arena_free(s->problem_news.arena);
}

/* Adds a note on what may have been lost to each problem that has ended, because recovery does not bring that back.
 * If records were skipped, it also requests an audit. */
static void ended_problems_note_losses_and_audit(Service *s, ProblemNews *news)
{
        static const char SKIPPED[] =
                "new records are being read correctly; closedloopctl audit shows what happened to the earlier ones";
        static const char UNREAD[] = "consuming has resumed; records that expired unread must be sent again";
        static const char *const REMAINING[NOTICE_MAX] = {
                [NOTICE_NOTHING_JUDGED] = SKIPPED,
                [NOTICE_FIELD_MISSING] = SKIPPED,
                [NOTICE_SCORE_UNREADABLE] = SKIPPED,
                [NOTICE_MOSTLY_UNREADABLE] = SKIPPED,
                [NOTICE_KAFKA_OFFSET_GONE] = UNREAD,
                [NOTICE_KAFKA_TOPIC_REPLACED] = UNREAD,
                [NOTICE_KAFKA_OTHER_CLUSTER] =
                        "unread responses that exist only on the previous cluster must be sent again",
                [NOTICE_WEBHOOK_REFUSED] = "webhooks are accepted again; the platform must resend the rejected ones",
                [NOTICE_WEBHOOK_PAGE] = "earlier notifications were not resent; see closedloopctl cases --open",
        };
        for (; news; news = news->next) {
                const char *remaining = news->is_over ? REMAINING[news->type->notice] : NULL;
                news->row.detail = remaining ? text_from(remaining) : news->row.detail;
                s->audit.is_requested |= remaining == SKIPPED;
        }
}

void service_problems_notify(Service *s)
{
        const Company *company = &s->overview.company;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        NoticeId id;
        ProblemState state = {
                .own = service_problems(s, arena),
                .others = { .arena = arena },
                .can_store = !committer_trouble(s->committer, &id)[0] || id == NOTICE_STORE_LOW,
        };
        if (state.can_store && s->problem_news.arena)
                return;
        if (state.can_store && company->count > 0)
                s->is_follower = !company_is_self(s, &company->instances[0]);
        for (size_t i = 0; i < company->count; i++)
                if (!company_is_self(s, &company->instances[i]))
                        problems_read_from_other_instance(&state.others, company->instances[i].state);
        if (!state.can_store && s->is_follower)
                return;
        if (state.can_store)
                webhooks_take_unreported_refusals(s->webhooks, &state.own);
        ProblemNews *news = problem_watch_update(&s->problem_watch, &state, clock_wall(), arena);
        ended_problems_note_losses_and_audit(s, news);
        if (news && !state.can_store) {
                const TextList operators = s->overview.arena
                                                   ? s->overview.operators
                                                   : operators_without_database(s->config, clock_wall(), arena);
                sender_notify_operators(s->sender, s->config, operators, problem_message(&news->row, false, arena));
        } else if (news) {
                s->problem_news.list = news;
                s->problem_news.arena = steal(arena);
                committer_call(
                        s->committer,
                        (Call){ .run = problem_news_store_on_writer, .done = on_problem_news_stored, .userdata = s });
        }
}
