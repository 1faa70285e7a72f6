/* run_internal: what the phases of a run share.
 *
 *     run.c            clients, the main loop
 *     run_nodes.c      nodes, and what settings they are started with
 *     run_stored.c     the data that the run begins with
 *     run_progress.c   lets time go on, and notices when time stands still
 *     watchers.h       the table of the watchers, which follow the run and inform the checker
 *     run_waits.c      faults and operations that wait for a mark
 *     run_audit.c      asks for every key through the replicas that know least
 *     run_members.c    which nodes are members, and whether they rest
 *     run_map.c        who owns which key, and whether the map has come to rest
 *     run_converge.c   after healing: do all owners agree?
 *     run_rest.c       what must be true when the cluster rests
 *     run_expired.c    expired values leave the stores
 *     run_left_hints.c the hints that are still undelivered at the end
 *     run_judge.c      at the end: what every owner holds, and whether anything happened at all
 *     run_figures.c    what the run measured, and its limits
 *     run_idle_keys.c  keys of the file that had no effect
 *     run_samples.c    whether an oracle or a figure had anything to go by
 *     run_service.c    objectives and groups of clients
 *     run_resources.c  how busy processors, disks and the network were
 */
#ifndef DUNLIN_HARNESS_RUN_INTERNAL_H
#define DUNLIN_HARNESS_RUN_INTERNAL_H

#include "engine/base/list.h"
#include "engine/base/mark.h"
#include "engine/data/entry_key.h"
#include "harness/clients/administrator.h"
#include "harness/clients/inspector.h"
#include "harness/clients/simulated_client.h"
#include "harness/clients/visitor.h"
#include "harness/faults/injector.h"
#include "harness/faults/liar.h"
#include "harness/judge/oracles/oracle_collection.h"
#include "harness/programs/programs.h"
#include "harness/run/run.h"

#include <signal.h>

enum load_phase { LOAD_AHEAD, LOAD_UNDER_WAY, LOAD_MEASURED };

/* Of one resource of one host. */
struct saturation {
    struct instant until;
    struct value_range latest, longest; /* spells, which a short pause does not end */
    struct duration lasted; /* in all, during the load */
    uint32_t busiest_link;  /* of a network, once it is measured: world_busiest_link() */
};

struct node_host {
    struct run *run;
    struct node_config config;
    struct liar liar;
    struct node *node; /* null while the node is down */
    struct buffer map; /* of a node that has joined */
    /* What survey_disk() found last, and a stamp of the disk as it was then; 0: nothing. */
    struct buffer surveyed, surveyed_damage;
    uint64_t surveyed_stamp;
    uint64_t steps;
    uint32_t busy_per_million[RESOURCES]; /* of the workload's time */
    bool moves; /* partitions, by the last map that the node took; then since when: */
    struct instant moves_since, ended_at;
    bool stops; /* the node's process has been asked to stop */
    struct instant stops_since;
    struct instant dead_since; /* since a member calls the leaving node dead; 0: none does */
    bool was_down_at_commit;   /* of a map in which the node leaves */
};

struct left_hint {
    uint64_t key_hash;
    uint32_t first_id, id_count; /* the hint's values, in `ids` */
    bool is_delayed; /* The holder has lost data, and delivers only once it has recovered. */
};

struct left_hints {
    LIST_OF(struct left_hint) hints;
    LIST_OF(uint32_t) ids;
};

/* What `health` said when an `await_health` last ended well. */
struct health_promise {
    struct node_set serving;
    uint64_t map, faults; /* the map's version, and how many faults had begun before the wait */
    uint32_t keyspaces;   /* a bit for each keyspace in which one more node may fail */
};

struct audit {
    struct audit_queue queue;
    LIST_OF(struct host_set) held; /* for each operation of the queue: who answers last */
    struct action hold;            /* that was begun last; the action's settings are the audit's */
    uint64_t held_until;           /* 0: nobody is held back */
    struct prng prng;
};

struct stored_keys {
    bool is_awaited, has_cluster; /* the latter: the cluster has formed */
    struct instant installed_at;
    struct wall_time written; /* by the slowest clock */
    uint32_t connection;      /* stands for the writer of the keys in the history */
};

struct ended_request;
struct layout;

struct run {
    const struct scenario *scenario;
    uint64_t seed;
    struct run_setup setup;
    struct world *world;
    struct history *history;
    struct replica_samples *samples;
    struct injector *injector;
    struct inspector *inspector;
    struct visitor *visitor;
    struct administrator *administrators[ADMINISTRATORS]; /* null: the map stays, and so roll */
    struct roll *roll;
    uint32_t impostor_host; /* 0: there is none */
    struct schedule schedule;
    uint32_t next_action;
    uint64_t last_action_at;
    struct collection_watch collection;
    struct audit audit;
    struct stored_keys stored;
    /* Is told of each stored key that a node gets, because no step of the node shows the key. */
    struct {
        void *context;
        void (*take)(void *context, uint32_t host, const struct entry_key *entry, uint64_t digest);
    } stored_watch;
    struct left_hints left_hints;
    struct health_promise promise;
    uint64_t waits_since;     /* of an `await_health`; 0: none waits */
    /* When its last command began, the faults by then, and whether the map could not change. */
    uint64_t checked_at, faults_at_check;
    bool was_stuck_at_check;
    struct mark_log mark_log; /* of the step that is under way; all nodes share the log */
    /* Each watcher's state. Only the watcher's file defines the type, except for `decisions`. */
    struct run_marks *marks;
    struct work_watch *work;    /* by node */
    struct disk_truth *disks;   /* by node */
    struct lost_key *lost_keys; /* by node */
    struct version_watch *versions;
    struct run_claims *claims;
    struct decisions *decisions;
    struct plan_watch *plans; /* run_auto_commit.c; null: none yet */
    struct agreement_watch *agreement;
    struct run_backlogs *backlogs; /* null: backlogs are not watched */
    struct founding_watch *founding;
    struct margin_watch *margins;
    struct loss_watch *losses;
    LIST_OF(void *) watcher_memory;
    uint64_t own_commits; /* that the oracle `auto_commit` has judged */
    struct node_host *nodes;
    const struct scenario_cluster *cluster; /* the latest configuration */
    struct layout *layouts;
    struct client_setup *clients;
    uint32_t client_count;
    struct programs *programs;   /* null: all clients are built in */
    struct instant workload_end; /* `duration`, or earlier if the last client was a program */
    enum load_phase load_phase;
    struct instant load_began, load_ended;
    uint64_t disk_reads_before, disk_reads;      /* before the load; during the load */
    struct saturation (*saturations)[RESOURCES]; /* by host: the nodes, and then the clients */
    struct busiest_resource busiest, busiest_with_syncs; /* run_busiest() chooses */
    struct written_operations *log; /* null: nobody wants a log */
    uint16_t *owners;               /* [key][NODE_REPLICAS_MAX] */
    uint64_t expired_by; /* deadlines up to this wall time are waited for; 0: not yet */
    uint64_t happenings; /* so far: what run_on() counts */
    bool has_stopped_node, has_moved; /* gracefully; partitions */
    bool map_is_changing;             /* at the last look: `owners` may be out of date */
    bool is_agreement_confirmed;      /* by the inspection at the end */
    bool counts_wrongly;              /* the owners agree, but see run_counts_keys() */
    volatile sig_atomic_t is_judging; /* The watchdog's signal handler reads this. */
    char why_not[512];                /* the last reason for not having converged */
    struct violation obstacle;        /* the same as data */
    /* If differing trees are the reason: the two nodes, and the partition. */
    uint32_t unlike_nodes[2], unlike_partition;
    void *watch_context;
    void (*watch)(void *context, struct instant at, const struct action *action);
};

void run_add_nodes(struct run *run);
void run_forget_nodes(struct run *run);
uint32_t run_visitor_host(const struct run *run);
/* False of a node that has yet to join, or is to leave. */
bool run_has_node(const struct run *run, uint32_t node);
void run_start_newcomers(struct run *run);
/* What the node is started with from its next start on. `context` is the run. */
void run_change_settings(void *context, uint32_t node, const struct scenario_cluster *cluster);
/* Fills run->owners from the ring, which is a pure function of the members. */
void run_place_keys(struct run *run);
/* Whether the node is no owner of the key by the node's present map. `context` is the run. */
bool run_has_given_away(const void *context, uint32_t node, uint32_t key);
/* A member that runs and does not leave; null: there is none. */
struct node *run_any_member(const struct run *run);
/* The index in the scenario of a member that the ring counts. */
uint32_t run_node_of_member(const struct run *run, const struct node *node, uint32_t member);
struct administrator_view run_view_of_members(struct run *run);
bool run_map_is_stuck(const struct run *run);
/* Tells the administrators whether only a forced map can follow. */
void run_watch_voters(struct run *run);
/* Counts a move or a stop that is under way, up to now. */
void run_time_node(const struct node_host *node_host);
/* Sets why_not. Returns the obstacle, in which the caller may name the node or key concerned. */
__attribute__((format(printf, 2, 3))) struct violation *run_note_obstacle(struct run *run,
                                                                          const char *format, ...);
/* False, with the reason in why_not, while the map changes. Else places the keys. */
bool run_map_rests(struct run *run);
/* After the figures are finished. */
void run_name_idle_keys(struct run *run, struct run_result *result);
void run_name_unjudged(const struct run *run, struct run_result *result);
/* No later step is charged for what the node's store has done so far. */
void run_skip_work(struct run *run, uint32_t host);
/* A client was told that a request is unavailable. `context` is the run. */
void run_check_refusal(void *context, const struct ended_request *request);
/* Why `backlogs` cannot judge; null: the oracle can judge. */
const char *run_backlogs_obstacle(const struct run *run);
/* When the node goes by another map. */
void run_uptime_note_map(struct run *run, uint32_t host, uint64_t former);
/* Before a node's process is created; before each of the node's steps. */
void run_decisions_note_start(struct run *run, uint32_t host);
void run_decisions_hear(struct run *run, uint32_t host, const struct event *event);
/* When a node has noticed damage; when its process ends. */
void run_note_lost_keys(struct run *run, uint32_t host);
void run_forget_lost_key(struct run *run, uint32_t host);
/* Performs the action on the world, and tells all who watch. */
void run_perform(struct run *run, const struct action *action);
/* Tells the clients that follow changes of the cluster. */
void run_note_change(struct run *run);
/* An audit takes the place of one that is still under way. */
void run_begin_audit(struct run *run, const struct action *action);
/* Whenever the workload stands still, and at `held_until`. */
void run_continue_audit(struct run *run);
void run_forget_audit(struct run *run);
void run_begin_waits(struct run *run, struct client_setup *client);
void run_forget_waits(struct run *run);
/* Starts what has waited for this hit of a mark. The world is interrupted for a fault. */
void run_end_waits(struct run *run, uint32_t mark, uint32_t host);
/* Declares a run without failures out of date if the run has missed a required mark. */
void run_check_marks(const struct run *run, struct run_result *result);
/* Of a node that is down: tells the ledger what is left. */
void run_read_disk(struct run *run, uint32_t host);
/* The same, before time goes on, for each disk that has lost power or was replaced. */
void run_read_hit_disks(struct run *run);
/* Before each action, and when the workload is over. */
void run_check_repair(struct run *run);
/* Lets the world go on until then; a run in which too much happens for that fails, and its time
 * stands still. */
void run_on(struct run *run, struct instant until);
/* Runs on from the end of the faults until the owners agree or the time is over. False when there
 * is nothing more to judge: the run has failed, or was to stop earlier. */
bool run_converge(struct run *run, struct instant until);
/* False, with the reason in why_not, while a member does not serve, or keeps hints. */
bool run_nodes_serve(struct run *run, bool is_over);
/* All members serve, keep no hints, and go by one map by which nothing moves. Changes nothing. */
bool run_nodes_rest(struct run *run);
bool run_map_is_changing(struct run *run);
/* Whether all members have lost the map in which a node left, and so wait for that node. */
bool run_has_forgotten_a_removal(struct run *run);
/* A fault begins or ends: the time to converge counts from here. */
void run_note_fault(struct run *run);
void run_watch_agreement(struct run *run);
/* When the inspection finds a difference that the trees did not show; when it finds none. */
void run_doubt_agreement(struct run *run);
void run_confirm_agreement(struct run *run, uint64_t at);
/* For a cluster that is otherwise at rest. False, with the reason in why_not, while a node waits to
 * join. If the cluster owes that node no commit, an administrator takes over. */
bool run_joiners_rest(struct run *run);
/* False, with the reason in why_not, while a node holds anything for operations. */
bool run_holds_nothing(struct run *run);
/* The same while a node has keys of which the map gives it no copy. */
bool run_keeps_no_moved_keys(struct run *run);
/* The same while an owner stores a value that has expired, or is about to. */
bool run_keeps_nothing_expired(struct run *run);
/* After an inspection: false while the nodes together count other keys than there are. */
bool run_counts_keys(struct run *run);
/* Before each inspection, so that a hint which is delivered meanwhile is not missed. */
void run_note_left_hints(struct run *run);
bool run_may_keep_hints(const struct run *run, uint32_t host);
/* Before the verdict: tells the ledger of copies that damage has taken, unknown to their node. */
void run_note_unseen_damage(struct run *run);
/* Counts each of those hints for the key as one more replica. */
void run_add_left_hints(const struct run *run, uint32_t key, struct key_end *end);
void run_forget_left_hints(struct run *run);
/* Appends the key and the target of each hint on a running node's disk: ": k4 for n1, k9 for n2".
 * Returns the key of the first hint. */
struct named run_name_hints(struct run *run, uint32_t node, struct buffer *to);
/* Appends the keys whose entries on a running node differ from the partition's Merkle tree. */
void run_name_unsummed(struct run *run, uint32_t node, uint32_t partition, struct buffer *to);
/* The node that a member's id stands for; UINT32_MAX: none. */
uint32_t run_node_of_id(const struct run *run, uint64_t id);
/* Until the user's programs have ended; `last`: starts `expect.program` first. False when the run
 * was to stop earlier, or has failed. */
bool run_await_programs(struct run *run, bool last, struct instant until);
/* When nothing is wrong any more, each node must write and read again. False when the run was to
 * stop earlier, or has failed. */
bool run_visit(struct run *run, struct instant until);
/* Adds what a node counted in the life that ends. */
void run_collect_node(struct run *run, const struct node *node);
/* After the run: percentiles and availability. */
void run_finish_figures(struct run *run);
/* The limits that the scenario sets. */
void run_check_limits(struct run *run);
/* What the oracle would have needed to judge anything, such as "read after a write"; null: the
 * oracle has had a sample. */
const char *run_missing_sample(const struct run *run, enum oracle oracle);
/* Whenever time is to go on. Returns the time of the next call. */
struct instant run_install_stored_keys(struct run *run);
/* Tells the history and the ledger of the key's first value. `context` is the run. */
void run_follow_stored_key(void *context, uint32_t key);
void run_begin_resources(struct run *run);
/* Whenever time is to go on. Returns the time of the next call. */
struct instant run_watch_load(struct run *run);
/* When the workload is over, or the run has ended before that. */
void run_measure_nodes(struct run *run);
/* Per million. This and the next three are for a load that has ended. */
uint32_t run_share_of_load(const struct run *run, struct duration busy);
void run_measure_busiest(struct run *run);
void run_name_resource(const struct run *run, uint32_t host, enum resource resource,
                       char name[RESOURCE_NAME_SIZE]);
struct busiest_resource run_busiest(const struct run *run, bool misses_rate, bool is_overloaded);
/* Once, before the last visit: what the checker reads is no traffic of the scenario. */
void run_count_traffic(struct run *run);
void run_check_objectives(struct run *run);
void run_fill_service(const struct run *run, struct service_report *report);
/* Of the group with this name; with null, of the whole run. */
const uint64_t *run_figures_of(const struct run *run, const char *clients);
/* After the figures are complete: everything that can be said only of a run that is over. */
void run_judge(struct run *run);
/* The network has delivered a whole message to the host. */
void run_note_message(struct run *run, uint32_t host, uint32_t sender);
/* The node's incomplete ranges have changed: each loss that the node reports must have a cause. */
void run_check_loss_causes(struct run *run, uint32_t host);
void run_check_loss_reports(struct run *run);

#endif
