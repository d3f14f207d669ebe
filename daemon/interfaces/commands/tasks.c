/* tasks.c - commands that other parts of the service carry out: status, reload, backup, tests ... */
#include <errno.h>

#include "answers.h"
#include "base/clock.h"
#include "commands/map_test.h"

bool command_status(Request *q, const StatusArgs *a)
{
        json_open(&q->json, '{');
        if (!q->backend->status(q->backend->service, request_notation(q, NULL, TEXT_NONE).is_for_programs, &q->json, q->arena) && a->check)
                q->error = ERROR_UNAVAILABLE;
        json_close(&q->json, '}');
        return false;
}

void restart_needed_write(JsonWriter *w, Text restart_keys)
{
        json_field_open(w, "restart_needed", '[');
        for (Text key; restart_keys.len > 0 && text_split(&restart_keys, ',', &key);)
                json_put_text(w, text_trim(key));
        json_close(w, ']');
}

static void reload_answer(void *userdata, ReloadEnd end, Text words, Text restart_keys, const Change *change)
{
        static const struct {
                const char *text;
                RequestError error;
        } ENDS[RELOAD_END_MAX] = {
                [RELOAD_TAKEN] = { "loaded", 0 },
                [RELOAD_WAITS] = { "waits", 0 },
                [RELOAD_PLANNED] = { "planned", 0 },
                [RELOAD_REFUSED] = { "refused", ERROR_CONFIG },
                [RELOAD_LATER] = { "later", ERROR_TEMPORARY },
        };
        Request *q = userdata;
        Buffer changes = buffer_in(q->arena);
        q->error = ENDS[end].error;
        json_open(&q->json, '{');
        json_members(&q->json, J_BOOL("loaded", end == RELOAD_TAKEN), J_WORD("end", ENDS[end].text),
                     J_BOOL("only_planned", ((const ReloadArgs *)q->arguments)->plan),
                     J_TEXT("words", text_trim(words)));
        restart_needed_write(&q->json, restart_keys);
        if (change) {
                if (change->next)
                        request_names_add(q, &change->next->roster);
                json_key(&q->json, "change");
                change_write(change, &q->json);
                config_diff_put(&change->diff, &changes);
                buffer_put(&changes, changes.len > 0 ? TEXT("\n") : TEXT(""));
                change_put(change, &changes);
        }
        const bool wants_effect = change && changes.len > 0 && ((const ReloadArgs *)q->arguments)->plan && end != RELOAD_LATER;
        const bool has_effect = wants_effect && reload_effect_fits(*q->backend->config, change);
        if (wants_effect && !has_effect)
                buffer_put_literal(&changes, "The effect on recent responses is not shown, because of the memory limit.\n");
        json_field_text(&q->json, "changes", text_trim(buffer_text(&changes)));
        if (has_effect) {
                reload_effect_find(q, change);
                return;
        }
        json_close(&q->json, '}');
        request_end(q);
}

bool command_reload(Request *q, const ReloadArgs *a)
{
        ReloadWish wish = a->plan ? RELOAD_PLAN : a->yes ? RELOAD_ANYWAY : RELOAD_CAREFULLY;
        q->is_quick = !stories_exist((*q->backend->config)->path.data);
        request_names_add(q, &(*q->backend->config)->roster);
        q->backend->reload(q->backend->service, wish, reload_answer, q);
        return true;
}

void stories_answer(Request *q, const StoryResults *stories)
{
        if (!stories->json.data) {
                (void)request_fail(q, ERROR_TEMPORARY, TEXT_F, TEXT_ARG(text_trim(stories->refusal)));
                return;
        }
        q->error = stories->refusal.data ? ERROR_CONFIG : 0;
        json_put_raw(&q->json, stories->json);
}

static void stories_done(void *userdata, const StoryResults *stories)
{
        stories_answer(userdata, stories);
        request_end(userdata);
}

bool command_test(Request *q, const TestArgs *a UNUSED)
{
        q->backend->stories(q->backend->service, stories_done, q);
        return true;
}

static RequestError backup_exit(int error)
{
        if (error == -EEXIST || error == -EACCES || error == -EROFS || error == -ENOENT)
                return ERROR_CANNOT_CREATE;
        return error == -EUCLEAN ? ERROR_REFUSED : ERROR_IO;
}

static void backup_answer(void *userdata, int error, Text words)
{
        Request *q = userdata;
        q->error = error == 0 ? 0 : backup_exit(error);
        json_object(&q->json, J_BOOL("made", error == 0), J_TEXT("words", words));
        request_end(q);
}

bool command_backup(Request *q, const BackupArgs *a)
{
        const char *reason;
        if ((*q->backend->config)->postgresql.conninfo.data)
                return request_fail(
                        q, ERROR_CONFIG,
                        "no backup was made because the database is in PostgreSQL. Use pg_dump --format=custom, "
                        "which works while the service is running");
        return backup_start(q->backend->maintenance, a->file, backup_answer, q, &reason) ||
               request_fail(q, ERROR_TEMPORARY, "no backup was made: %s", reason);
}

static void partition_fail(Request *q, const Placement *p)
{
        if (p->error == -EAGAIN)
                request_fail(q, ERROR_UNAVAILABLE,
                             "could not get the offsets of partition %d of \"" TEXT_F "\" from Kafka; try again later",
                             p->partition, TEXT_ARG(p->topic));
        else if (p->error == -ENOENT)
                request_fail(q, ERROR_NOT_FOUND, "topic \"" TEXT_F "\" has no partition %d", TEXT_ARG(p->topic),
                             p->partition);
        else if (p->error == -ERANGE)
                request_fail(q, ERROR_REFUSED, "offset %lld is out of range: the log runs from %lld to %lld",
                             (long long)p->offset, (long long)p->begin, (long long)p->end);
        else
                request_fail(
                        q, ERROR_TEMPORARY,
                        "could not store the offset; closedloopctl status shows the reason and the current offset");
}

static void partition_answer(Placement *p)
{
        Request *q = p->userdata;
        if (p->error < 0)
                partition_fail(q, p);
        else
                json_object(&q->json, J_TEXT("topic", p->topic), J_INTEGER("partition", p->partition),
                            J_INTEGER("from", p->from), J_INTEGER("to", p->to), J_INTEGER("skipped", p->skipped));
        request_end(q);
}

static bool placement_read(Request *q, const PartitionArgs *a, Placement *p)
{
        Text from = a->from;
        int64_t number;
        if (!text_integer(a->number, &number) || number < 0 || number > INT32_MAX)
                return request_fail(q, ERROR_USAGE, "\"" TEXT_F "\" is not a partition number (partitions start at 0)",
                                    TEXT_ARG(a->number));
        p->topic = a->topic;
        p->partition = (int32_t)number;
        p->where = text_is(from, "beginning") ? PLACE_BEGINNING : text_is(from, "end") ? PLACE_END : PLACE_OFFSET;
        if (p->where != PLACE_OFFSET || (from.data && text_integer(from, &p->offset) && p->offset >= 0))
                return true;
        return request_misused(q, TEXT("--from must be beginning, end or an offset"));
}

bool command_partition(Request *q, const PartitionArgs *a)
{
        Placement *p = arena_new_of(q->arena, Placement);
        *p = (Placement){ .done = partition_answer, .userdata = q };
        if (!placement_read(q, a, p))
                return false;
        return feed_place(q->backend->feed, p) ||
               request_fail(q, ERROR_NOT_FOUND, "no source reads topic \"" TEXT_F "\"", TEXT_ARG(p->topic));
}

static void cluster_accept_answer(ClusterAcceptance *acceptance)
{
        Request *q = acceptance->userdata;
        if (acceptance->error == -EALREADY)
                request_fail(q, ERROR_REFUSED,
                             "the Kafka cluster has not changed, so there is nothing to accept");
        else if (acceptance->error == -ENOTCONN)
                request_fail(q, ERROR_REFUSED,
                             "no broker has responded, so there is no cluster to accept; closedloopctl status shows "
                             "why");
        else if (acceptance->error < 0)
                request_fail(q, ERROR_TEMPORARY, "could not store the new cluster; closedloopctl status shows why");
        request_end(q);
}

bool command_cluster_accept(Request *q, const ClusterAcceptArgs *a UNUSED)
{
        ClusterAcceptance *acceptance = arena_new_of(q->arena, ClusterAcceptance);
        *acceptance = (ClusterAcceptance){ .arena = q->arena, .done = cluster_accept_answer, .userdata = q };
        return feed_accept_cluster(q->backend->feed, acceptance) ||
               request_fail(q, ERROR_TEMPORARY, "a cluster is already being accepted, or the daemon is stopping");
}

static void replay_answer(Replay *p)
{
        Request *q = p->userdata;
        if (p->number > 0 && p->found == 0)
                request_fail(
                        q, ERROR_NOT_FOUND,
                        "cannot replay dead letter %lld: it does not exist, its payload was erased, or it was already "
                        "replayed",
                        (long long)p->number);
        else if (p->error < 0)
                request_fail(q, ERROR_TEMPORARY, "could not read the database after replaying %zu of the dead letters",
                             p->replayed);
        else
                json_object(&q->json, J_INTEGER("found", p->found), J_INTEGER("replayed", p->replayed),
                            J_INTEGER("flagged", p->flagged), J_INTEGER("unreadable", p->unreadable),
                            J_INTEGER("without_source", p->homeless), J_INTEGER("deadly", p->deadly),
                            J_INTEGER("refused", p->refused), J_WORD("refusal", p->refusal[0] ? p->refusal : NULL));
        request_end(q);
}

static void reread_answer(Reread *r)
{
        Request *q = r->userdata;
        if (r->error < 0)
                request_fail(q, ERROR_TEMPORARY,
                             "the replay stopped early (records read: %zu): " TEXT_F ". Run the same command again; "
                                                                                     "nobody will be notified twice", r->read,
                             TEXT_ARG(r->words));
        else
                json_object(&q->json, J_TEXT("source", r->source), J_INTEGER("read", r->read),
                            J_INTEGER("satisfied", r->judged[RECORD_SATISFIED]),
                            J_INTEGER("unhappy", r->judged[RECORD_FLAGGED]),
                            J_INTEGER("unjudgeable", r->judged[RECORD_UNCLASSIFIED]),
                            J_INTEGER("unreadable", r->judged[RECORD_UNREADABLE]), J_INTEGER("opened", r->became.opened),
                            J_INTEGER("growing", r->became.growing), J_INTEGER("joined", r->became.joined),
                            J_INTEGER("known", r->became.known), J_INTEGER("without_customer", r->became.anonymous),
                            J_INTEGER("too_old", r->became.too_old));
        request_end(q);
}

/* From Kafka: what was passed over because of a wrong mapping or rule. */
static bool reread_start(Request *q, const ReplayArgs *a)
{
        Reread *r = arena_new_of(q->arena, Reread);
        *r = (Reread){
                .arena = q->arena, .source = a->source, .since = a->since, .done = reread_answer, .userdata = q
        };
        const Source *source = config_source_of(*q->backend->config, a->topic);
        if (source && !r->source.data)
                r->source = source->name;
        r->partition = a->partition.is_given ? (int32_t)a->partition.value : -1;
        r->from = a->from.is_given ? a->from.value : -1;
        r->to = a->to.is_given ? a->to.value : -1;
        if (!wall_is_set(r->since) && (r->from < 0 || r->partition < 0))
                return request_fail(q, ERROR_USAGE,
                                    "replay needs a starting point: --since TIME, or --partition NUMBER --from OFFSET");
        q->progress = &r->read;
        const char *reason = feed_reread(q->backend->feed, r);
        return !reason || request_fail(q, ERROR_NOT_FOUND, "%s", reason);
}

bool command_replay(Request *q, const ReplayArgs *a)
{
        if (a->source.data || a->topic.data)
                return reread_start(q, a);
        if ((a->number > 0) + (a->reason.data != NULL) + a->all != 1)
                return request_misused(q, TEXT(""));
        Replay *p = arena_new_of(q->arena, Replay);
        *p = (Replay){ .number = a->number, .reason = a->reason, .done = replay_answer, .userdata = q };
        q->progress = &p->found;
        feed_replay(q->backend->feed, p);
        return true;
}

typedef struct ChannelTest {
        Request *q;
        bool shows_message;
} ChannelTest;

static void test_answer(void *userdata, bool is_accepted, Text sent, Text answer)
{
        const ChannelTest *test = userdata;
        Request *q = test->q;
        if (!is_accepted)
                q->error = ERROR_TEMPORARY;
        json_object(&q->json, J_BOOL("accepted", is_accepted), J_TEXT("sent", sent), J_TEXT("answer", answer),
                    J_BOOL("show_message", test->shows_message));
        request_end(q);
}

bool command_notify_test(Request *q, const NotifyTestArgs *a)
{
        ChannelTest *test = arena_new_of(q->arena, ChannelTest);
        *test = (ChannelTest){ q, a->show_message };
        const char *reason =
                q->backend->test(q->backend->service, a->channel, a->person, a->customer_messages, test_answer, test);
        return !reason || request_fail(q, ERROR_NOT_FOUND, "%s", reason);
}

/* ---- mail -------------------------------------------------------------------------------------------------------- */

static void on_mail_taken(void *userdata, MailFate fate)
{
        Request *q = userdata;
        if (fate == MAIL_REFUSED)
                (void)request_fail(q, ERROR_REFUSED, "your message was not accepted; please contact us in the usual way");
        if (fate == MAIL_PUT_OFF)
                (void)request_fail(q, ERROR_TEMPORARY, "the email could not be stored; try again later");
        request_end(q);
}

bool command_mail(Request *q, const MailArgs *a UNUSED)
{
        if (q->input.len == 0)
                return request_fail(q, ERROR_NOT_FOUND, "there is no email on standard input");
        q->backend->mail(q->backend->service, q->input, on_mail_taken, q);
        return true;
}
