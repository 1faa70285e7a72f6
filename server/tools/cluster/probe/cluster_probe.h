/* cluster_probe: measures the network and the disks of a cluster while it runs, for dunlin-sim.
 *
 *     some connections to each member, all the time at random moments:
 *         DPROBE PEERS    the node measures the way to other members; the rest of the time that the
 *                         answer takes is the way between this machine and the node
 *         DPROBE DISK     ... and how long its log takes
 *         PING, DLOCAL    that way when the node asks no other; the work of a small read
 *
 * A question of the first kind goes the way of a request: client, node, its peers, and back. So
 * what is measured waits for processors as requests would.
 *
 * Of more than PROBE_MEMBERS_MAX nodes there are too many pairs. There each data centre counts as
 * one member, and only so many of the nodes are asked; they measure their ways to all.
 *
 *     struct cluster_probe *probe = cluster_probe_create(&options);    // null: nobody answers
 *     do
 *         good = cluster_probe_run(probe, 500, 20);
 *     while (good && cluster_probe_error(probe) > 0.05);
 *     cluster_probe_write(probe, "measured.yaml");                     // probe_file.c
 *     cluster_probe_destroy(probe);
 */
#ifndef DUNLIN_SERVER_CLUSTER_PROBE_H
#define DUNLIN_SERVER_CLUSTER_PROBE_H

#include "server/client/client.h"
#include "server/tools/cluster/probe/probe_times.h"

#include <pthread.h>

enum { PROBE_MEMBERS_MAX = 64, MEMBER_TEXT_SIZE = 64 };

/* What one member says, in microseconds. */
struct probe_member {
    char name[MEMBER_TEXT_SIZE];
    uint32_t node_count;                /* that it stands for, of those that are reached */
    struct probe_times written, synced; /* `synced` begins when the write is in the log */
    struct probe_times peers[PROBE_MEMBERS_MAX];
    double usual[PROBE_MEMBERS_MAX]; /* about the median of each */
    struct cluster_probe *probe;
};

struct probe_node {
    char name[MEMBER_TEXT_SIZE], address[ADDRESS_TEXT_SIZE];
    bool is_reached;
    uint32_t member; /* that it counts as */
};

/* Microseconds, as a scenario's `step_cost` and `work_cost` take them. */
struct probe_cpu {
    bool is_measured;
    double step, socket, kibibyte;
};

struct cluster_probe {
    struct probe_cpu cpu;
    const struct client_options *options;
    double rate, seconds;
    pthread_mutex_t lock; /* of what was measured, and of `failed` */
    bool failed;
    struct probe_times ways, pings, reads; /* how long it took to ask them all */
    uint32_t count;
    struct probe_member members[PROBE_MEMBERS_MAX];
    bool is_pooled;           /* its members are data centres */
    struct probe_node *nodes; /* in the order of their names */
    uint32_t node_count, asked_count;
    uint32_t asked[PROBE_MEMBERS_MAX]; /* places in `nodes` */
};

/* Null, with a sentence on standard error, when the members are not known. */
struct cluster_probe *cluster_probe_create(const struct client_options *options);
void cluster_probe_destroy(struct cluster_probe *probe);
/* `rate` questions a second to all members together; adds to what was measured before. False, with
 * a sentence on standard error, when a member cannot be asked. */
bool cluster_probe_run(struct cluster_probe *probe, double rate, double seconds);
/* Keeps the node at the options' address busy for some seconds. Fails as cluster_probe_run(). */
bool cluster_probe_cpu(struct cluster_probe *probe);
/* How far off the time may be within which 99 % of the ways to a node and back lie, as a part of
 * it. The rarest delays decide most of what requests take at 99 %. */
double cluster_probe_error(const struct cluster_probe *probe);
/* Also prints what was found. False, with a sentence, when the file cannot be written. */
bool cluster_probe_write(const struct cluster_probe *probe, const char *path);

#endif
