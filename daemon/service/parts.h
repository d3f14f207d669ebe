/* parts.h - what a Service is put together from. */
#pragma once

#include "audit_watch.h"
#include "audition.h"
#include "chat/slack_socket.h"
#include "chat/telegram.h"
#include "clock_watch.h"
#include "control/control.h"
#include "commands/tasks.h"
#include "cases/case_log.h"
#include "funnel.h"
#include "mail/door.h"
#include "audit/consistency.h"
#include "outbox/customer_health.h"
#include "platforms/poller.h"
#include "query/query.h"
#include "runtime/subscriber.h"
#include "runtime/viewer.h"
#include "sender.h"
#include "service/problem_watch.h"
#include "service/service.h"
#include "stats/figures.h"
#include "store/counts.h"
#include "store/drills.h"
#include "store/instances.h"
#include "store/polls.h"
#include "store/responses.h"
#include "web/metrics.h"
#include "pages/pages.h"
#include "web/web.h"
#include "webhooks.h"

enum {
        WAITS_MAX = 16,      /* channels that do not work */
        ANONYMOUS_MAX = 256, /* territories */
};

/* The figures of RECENT_DAYS. */
typedef struct Recent {
        Figures figures;
        WallTime at; /* unset: there are none */
        int64_t cases[CASE_STATE_MAX], overdue; /* in the store then */
        MonoTime rests_until;
} Recent;

/* The instances that run on a shared store, by name. */
typedef struct Company {
        InstanceRow *instances;
        size_t count;
        LeaseRow *leases;
        int lease_count;
} Company;

/* A time at which nobody is on duty. */
typedef struct UnattendedDuty {
        Text subject, detail;
} UnattendedDuty;

/* What is known of the store, as of the last look at it. */
typedef struct Overview {
        Arena *arena; /* NULL: not looked at */
        WallTime at;
        StoreCounts counts;
        Waiting waits[WAITS_MAX]; /* messages, for channels that do not work */
        size_t wait_count;
        GivenUp given_up;
        CustomerFault customer_faults[CUSTOMER_FAULT_MAX];
        AnonymousRow *anonymous; /* unhappy answers without a customer; most first */
        int anonymous_count;
        size_t silences; /* in force */
        DrillRow drill;  /* the last one that has passed or failed; zeros: none */
        Discontinuity restore; /* the last one; zeros: none */
        Recent recent;
        Consistency consistency;
        FunnelCounts funnel;
        Company company;
        TextList operators; /* see recipient_operators(); for messages that cannot wait for the database */
        PollRow *polls;
        int poll_count;
        UnattendedDuty *unattended; /* each subject once */
        size_t unattended_count;
} Overview;

/* Whom the stories are played for: none waits for another. */
enum {
        AUDITION_START,
        AUDITION_RELOAD,
        AUDITION_ASKED,
        AUDITION_MAX,
};

struct Service {
        const char *config_path;
        sd_event *event;
        Config *config;
        Config *own;          /* of this machine's files: the same, unless other instances have others */
        Config *started_with; /* what only a restart can change is still as it says */
        Feed *feed;
        Sender *sender;
        Channels *channels;
        Committer *committer;
        Viewer *viewer;
        JobThread *worker; /* for what blocks and decides nothing */
        Metrics *metrics;
        Web *web;   /* figures */
        Web *pages; /* for people */
        Web *intake_web; /* for survey webhooks, if they are not served with the pages */
        Webhooks *webhooks;
        Poller *poller;
        MailDoor *mail;
        TelegramDoor *telegram;
        SlackSocket *slack;
        Control *control;
        Backend backend;
        char installation[32];

        bool is_stopping;
        MonoTime stop_at;
        int exit_code;

        Overview overview, overview_found; /* the latter is the viewer's until the call is done */
        bool overview_is_asked;
        Maintenance maintenance;
        Subscriber *subscriber;
        ClockWatch clock;
        AuditWatch audit;
        Funnel funnel;
        CaseLog case_log;
        ProblemWatch problem_watch;
        struct {
                Arena *arena; /* NULL: none is being stored */
                const ProblemNews *list;
        } problem_news;
        bool is_follower; /* another instance was the first by name when the database last worked */
        Audition auditions[AUDITION_MAX];
        char *failing_stories;        /* see STORIES_TOLERATED; NULL: none */
        struct Reload *reload_parked; /* waits for AUDITION_START */

        sd_event_source *tick;
        int quiet_ticks; /* since something was read, sent or stored */
        int64_t quiet_since_answer;
        int backlog_ticks;   /* until the backlog counts as read */
        int64_t memory_mark; /* see memory_has_grown() */
        uint64_t notified;    /* what the service manager was told last, as a hash */
        int descriptor_ticks; /* until the lack of file descriptors is over; 0: there is none */
        uint64_t watchdog_us;
        WallTime started_at, reloaded_at;
        bool reload_failed, reload_under_way;
        bool reload_is_asked; /* by SIGHUP, or by an updated volume */
        uint64_t volume_version;
        bool told_skew, told_difference;
};

static inline bool service_is_shared(const Service *s)
{
        return s->started_with->postgresql.conninfo.data != NULL;
}

/* company.c */
bool service_files_differ(const Service *s); /* from what is in force */
Text service_skipped_absences(const Service *s); /* of the cluster's files, or else of its own */
void company_tick(Service *s);
Company company_find(Store *store, WallTime now, Arena *arena);
bool company_is_self(const Service *s, const InstanceRow *row);
bool company_differs(const Service *s, const InstanceRow *row);
void company_status(const Service *s, JsonWriter *w);
/* overview.c */
void service_overview_ask(Service *s);
/* poll_status.c */
void poll_problems_add(const Service *s, const Source *source, Problems *list);
void poll_status(const Service *s, JsonWriter *w);
/* problems.c */
Problems service_problems(const Service *s, Arena *arena);
void service_problems_notify(Service *s); /* each second */
/* restart.c */
/* These two return names, separated by commas; absent: none. */
Text restart_keys(const Service *s, const Config *config, Arena *arena); /* all of `config` that needs a restart */
Text restart_stale_credentials(const Config *config, Arena *arena);
void restart_problems_add(const Service *s, Problems *list); /* only if something does not work meanwhile */
/* status.c */
bool service_status(Service *s, bool is_for_programs, JsonWriter *w, Arena *arena); /* see commands/tasks.h */
extern const WebRoute SERVICE_PAGES[];
void service_outcomes_flush(Service *s); /* what was counted by the configuration's sources */
void service_figures_add(Service *s, const Batch *batch);
void service_notify(Service *s, const char *state);
