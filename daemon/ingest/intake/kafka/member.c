/* member.c - with a shared store, Kafka's consumer group says which partitions are this instance's.
 * The member is a client of its own that fetches nothing. So no rebalance waits behind records for which there is no room,
 * and the client that reads may leave and take up single partitions, which librdkafka forbids a member of an eager group.
 * The group only saves work: that no record counts twice is up to the compare-and-swap of its offset.
 *
 *   OUT --the store takes writes--> JOINING --assigned--> SHARING --recalled--> YIELDING --stored--> JOINING
 *    ^------------- from any of them, whatever goes wrong: intake_resign() */
#include <stdio.h>

#include "reading.h"

static const Span yield_patience = { 2 * INT64_C(1000000) }; /* all others wait meanwhile */
static const Span store_patience = { 2 * INT64_C(1000000) }; /* a connection that is made anew is worth no rebalance */

static const char APART[] = "a partition leader is unreachable, so other instances take over temporarily";

/* In sessions. No rebalance takes longer than one, which is how long a dead member is waited for. */
enum {
        JOIN_IS_LATE = 2,
        JOIN_IS_HOPELESS = 3,
        APART_FOR_GOOD = 3, /* a broker that has died is nobody's leader by then */
        STANDS_BACK = 5,    /* the first time; then twice as long each time, up to ... */
        DOUBLINGS_MAX = 4,
};

static bool has_lasted(const Intake *intake, MonoTime since, Span span)
{
        return mono_since(intake_now(intake), since).us > span.us;
}

static void state_set(Intake *intake, MemberState state)
{
        Membership *m = &intake->member;
        if (m->state == MEMBER_SHARING)
                m->waits_since = intake_now(intake);
        m->state = state;
        m->since = intake_now(intake);
        m->apart_since.us = 0;
}

/* ---- leaving ---------------------------------------------------------------------------------------------------- */

void intake_yield(Intake *intake)
{
        if (intake->member.state != MEMBER_YIELDING)
                return;
        (void)rd_kafka_assign(intake->member.client, NULL);
        state_set(intake, MEMBER_JOINING);
}

/* Without a farewell the others wait for its session to end; but librdkafka may crash of one that no broker hears. */
static void client_close(Intake *intake)
{
        Membership *m = &intake->member;
        bool says_farewell = !intake->is_down && !rd_kafka_assignment_lost(m->client);
        intake_yield(intake);
        inbox_close(&m->inbox);
        (void)client_await(&m->ending, 0);
        m->ending = client_end(steal(m->client), says_farewell);
        partitions_disown(intake);
        state_set(intake, MEMBER_OUT);
}

void intake_resign(Intake *intake, const char *why)
{
        Membership *m = &intake->member;
        if (!m->client)
                return;
        bool had_share = m->state != MEMBER_JOINING;
        client_close(intake);
        m->has_resigned = true;
        if (had_share)
                intake->ops->lost(intake->userdata, why);
        intake_again(intake);
}

void intake_leave(Intake *intake)
{
        intake->member.joins_at = (MonoTime){ INT64_MAX };
        intake->member.stands_back = false;
        if (intake->member.client)
                client_close(intake);
}

/* ---- what the group says ---------------------------------------------------------------------------------------- */

static void share_take(Intake *intake, const rd_kafka_topic_partition_list_t *share)
{
        Membership *m = &intake->member;
        rd_kafka_topic_partition_list_t *none = rd_kafka_topic_partition_list_new(0);
        (void)rd_kafka_assign(m->client, none);
        rd_kafka_topic_partition_list_destroy(none);
        partitions_disown(intake);
        for (int i = 0; i < share->cnt; i++) {
                Topic *topic = intake_topic(intake, text_from(share->elems[i].topic));
                if (topic)
                        topic_partition(topic, share->elems[i].partition)->is_given = true;
        }
        state_set(intake, MEMBER_SHARING);
        m->has_joined = true;
        m->has_resigned = false;
        m->refusal[0] = '\0';
        health_connection_works(intake);
        intake->ops->given(intake->userdata);
}

/* These two give the reason to resign, or NULL. */
static const char *rebalance_follow(Intake *intake, rd_kafka_event_t *event)
{
        if (rd_kafka_event_error(event) == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS) {
                share_take(intake, rd_kafka_event_topic_partition_list(event));
                return NULL;
        }
        if (rd_kafka_assignment_lost(intake->member.client))
                return "the consumer group session timed out";
        partitions_disown(intake);
        state_set(intake, MEMBER_YIELDING);
        intake->ops->recalled(intake->userdata);
        return NULL;
}

/* What is wrong with connections and topics is told by the client that reads. */
static const char *error_follow(Intake *intake, rd_kafka_event_t *event)
{
        Membership *m = &intake->member;
        rd_kafka_resp_err_t error = rd_kafka_event_error(event);
        if (error == RD_KAFKA_RESP_ERR__MAX_POLL_EXCEEDED)
                return "the process stalled for longer than max.poll.interval.ms";
        if (error == RD_KAFKA_RESP_ERR_GROUP_AUTHORIZATION_FAILED ||
            error == RD_KAFKA_RESP_ERR_INVALID_SESSION_TIMEOUT ||
            error == RD_KAFKA_RESP_ERR_INCONSISTENT_GROUP_PROTOCOL || error == RD_KAFKA_RESP_ERR_GROUP_MAX_SIZE_REACHED)
                (void)snprintf(m->refusal, sizeof(m->refusal), "%s", rd_kafka_err2str(error));
        if (!rd_kafka_fatal_error(m->client, m->refusal, sizeof(m->refusal)))
                return NULL;
        m->joins_at = mono_add(intake_now(intake), m->session); /* two of one name throw each other out */
        return m->refusal;
}

/* Whoever wakes up has records in its queue before librdkafka has found out that they are somebody else's. */
void member_wake(Intake *intake)
{
        Membership *m = &intake->member;
        if (m->client && has_lasted(intake, m->polled_at, m->session))
                intake_resign(intake, "the process stalled for longer than the session timeout");
}

static void events_drain(void *userdata)
{
        Intake *intake = userdata;
        Membership *m = &intake->member;
        member_wake(intake);
        m->polled_at = intake_now(intake);
        for (rd_kafka_event_t *event; m->client && (event = rd_kafka_queue_poll(m->inbox.queue, 0));) {
                rd_kafka_event_type_t type = rd_kafka_event_type(event);
                const char *why = type == RD_KAFKA_EVENT_REBALANCE ? rebalance_follow(intake, event)
                                  : type == RD_KAFKA_EVENT_ERROR   ? error_follow(intake, event)
                                                                   : NULL;
                rd_kafka_event_destroy(event);
                if (why)
                        intake_resign(intake, why);
        }
}

/* ---- joining ---------------------------------------------------------------------------------------------------- */

/* Of the topics that are there, and how many partitions they have. */
static uint64_t topics_hash(const Intake *intake)
{
        uint64_t hash = 0;
        for (const Topic *topic = intake->topics; topic; topic = topic->next)
                hash += text_hash(topic->name) * topic->count;
        return hash;
}

static void topics_subscribe(Intake *intake)
{
        rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(8);
        for (const Topic *topic = intake->topics; topic; topic = topic->next)
                (void)rd_kafka_topic_partition_list_add(list, topic->name.data, RD_KAFKA_PARTITION_UA);
        if (rd_kafka_subscribe(intake->member.client, list) == RD_KAFKA_RESP_ERR_NO_ERROR)
                intake->member.subscribed = topics_hash(intake);
        rd_kafka_topic_partition_list_destroy(list);
}

void intake_rebalance(Intake *intake)
{
        intake->member.subscribed = 0;
}

static void client_open(Intake *intake)
{
        Membership *m = &intake->member;
        char why[ERROR_TEXT_BYTES];
        m->joins_at = mono_add(intake_now(intake), SPAN_SECOND);
        const KafkaConfig kafka = intake_kafka(intake);
        m->client = client_new_member(&kafka, &m->session, why);
        if (!m->client) {
                (void)snprintf(m->refusal, sizeof(m->refusal), "%.*s", TROUBLE_BYTES - 1, why);
                return;
        }
        m->subscribed = 0;
        m->stands_back = false;
        state_set(intake, MEMBER_JOINING);
        if (inbox_open(&m->inbox, intake->event, rd_kafka_queue_get_consumer(m->client), events_drain, intake) < 0)
                client_close(intake);
}

/* Why it cannot stay; NULL: it can. */
static const char *hindrance_of(const Intake *intake)
{
        const Membership *m = &intake->member;
        if (has_lasted(intake, m->could_store_at, store_patience))
                return "this instance cannot write to the database";
        if (m->state == MEMBER_JOINING && intake_share(intake).all > 0 &&
            has_lasted(intake, m->since, span_times(m->session, JOIN_IS_HOPELESS)))
                return "the group coordinator is not responding"; /* the client may be waiting for a broker that is gone */
        return NULL;
}

void member_reaches(Intake *intake, bool all_leaders)
{
        Membership *m = &intake->member;
        if (m->state != MEMBER_SHARING)
                return;
        if (all_leaders && m->apart_since.us == 0 && has_lasted(intake, m->since, span_times(m->session, STANDS_BACK)))
                m->stood_back = 0;
        if (all_leaders || m->apart_since.us == 0)
                m->apart_since = all_leaders ? (MonoTime){ 0 } : intake_now(intake);
}

/* Kafka deals a partition to whoever reaches the group's coordinator, whether or not they reach its leader. Who does not
 * keeps out of the group for a while, as long as others are in it. */
static void reach_follow(Intake *intake)
{
        Membership *m = &intake->member;
        const bool others_can = intake->ops->others_can_read(intake->userdata);
        if (others_can)
                m->others_could_at = intake_now(intake);
        if (m->stands_back && has_lasted(intake, m->others_could_at, span_times(m->session, JOIN_IS_LATE)))
                m->joins_at = intake_now(intake);
        if (m->state != MEMBER_SHARING || m->apart_since.us == 0 || !others_can ||
            !has_lasted(intake, m->apart_since, span_times(m->session, APART_FOR_GOOD)))
                return;
        intake_resign(intake, APART);
        m->stands_back = true;
        m->joins_at = mono_add(intake_now(intake),
                               span_times(m->session, STANDS_BACK << MIN_OF(m->stood_back, (int)DOUBLINGS_MAX)));
        m->stood_back++;
}

void member_follow(Intake *intake)
{
        Membership *m = &intake->member;
        if (m->state == MEMBER_ALONE)
                return;
        events_drain(intake); /* also when there are none: a member that does not poll is thrown out */
        MonoTime now = intake_now(intake);
        bool can_store = intake->ops->can_store(intake->userdata);
        if (can_store)
                m->could_store_at = now;
        const char *why = hindrance_of(intake);
        if (why)
                intake_resign(intake, why);
        reach_follow(intake);
        if (!can_store || intake_share(intake).all == 0 || intake->is_foreign)
                m->waits_since = now; /* not for the group */
        else if (!m->client && !mono_before(now, m->joins_at))
                client_open(intake);
        if (m->state == MEMBER_YIELDING && has_lasted(intake, m->since, yield_patience))
                intake_yield(intake);
        if (m->client && m->subscribed != topics_hash(intake))
                topics_subscribe(intake);
}

/* A rebalance is no trouble, nor is it to get no partition. */
KafkaHealth member_health(const Intake *intake, const char **ret_why)
{
        const Membership *m = &intake->member;
        *ret_why = m->refusal[0]    ? m->refusal
                   : m->stands_back ? APART
                                    : "the group has not assigned partitions to this instance yet";
        if (m->state == MEMBER_ALONE || m->state == MEMBER_SHARING)
                return KAFKA_OK;
        if (m->refusal[0] || m->stands_back || has_lasted(intake, m->waits_since, span_times(m->session, JOIN_IS_LATE)))
                return KAFKA_NO_GROUP;
        return m->has_joined ? KAFKA_OK : KAFKA_CONNECTING;
}

/* A network that is silent shows first in a session that ends. A refusal is an answer. */
bool intake_is_cut_off(const Intake *intake)
{
        const Membership *m = &intake->member;
        return m->state != MEMBER_ALONE &&
               (!intake->has_met || intake->is_down || intake->is_foreign || (m->has_resigned && !m->refusal[0]));
}

bool member_is_spare(const Intake *intake)
{
        return intake->member.state == MEMBER_SHARING && intake_share(intake).own == 0;
}

void member_open(Intake *intake)
{
        if (intake->config->kafka.lease.us > 0)
                intake->member = (Membership){ .state = MEMBER_OUT,

                                               .session = intake->config->kafka.lease,
                                               .waits_since = intake_now(intake) };
}

void member_close(Intake *intake)
{
        intake_leave(intake);
        (void)client_await(&intake->member.ending, INTAKE_CLOSE_SECONDS);
}
