#include "server/tools/cluster/probe/cluster_probe.h"

#include "engine/base/check.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum question { ASKS_PING, ASKS_READ, ASKS_PEERS, ASKS_DISK, QUESTIONS };
/* To each member. One that asked all questions would find the way warmer than clients do. */
enum { CONNECTIONS = 4, ASKERS_MAX = CONNECTIONS * PROBE_MEMBERS_MAX };

static double now_in_microseconds(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (double)time.tv_sec * 1e6 + (double)time.tv_nsec / 1e3;
}

static void rest(double microseconds) {
    struct timespec time = {.tv_sec = (time_t)(microseconds / 1e6)};
    time.tv_nsec = (long)((microseconds - (double)time.tv_sec * 1e6) * 1e3);
    nanosleep(&time, NULL);
}

/* Follows the median: a microsecond up or down with each answer. */
static void follow(double *usual, double microseconds) {
    if (*usual == 0)
        *usual = microseconds;
    *usual += microseconds > *usual ? 1 : -1;
}

static int compare_with_node(const void *name, const void *node) {
    return strcmp(name, ((const struct probe_node *)node)->name);
}

/* What delays all answers alike has happened at the member that asks. So it belongs to that
 * member and not to the links: else a simulated request would wait for the quickest of its peers,
 * and never meet it. */
static void take_peers(struct probe_member *member, const redisReply *reply, double took) {
    const struct cluster_probe *probe = member->probe;
    double longest = 0, alike = took, times[PROBE_MEMBERS_MAX];
    uint32_t asked[PROBE_MEMBERS_MAX], count = 0;
    for (size_t i = 0; i + 1 < reply->elements && count < PROBE_MEMBERS_MAX; i += 2) {
        const struct probe_node *node = bsearch(reply->element[i]->str, probe->nodes,
                                                probe->node_count, sizeof *node, compare_with_node);
        if (node == NULL || !node->is_reached)
            continue;
        double time = (double)reply->element[i + 1]->integer / 1e3;
        asked[count] = node->member;
        times[count++] = time;
        follow(&member->usual[node->member], time);
        alike = fmin(alike, time - member->usual[node->member]);
        longest = fmax(longest, time);
    }
    if (count == 0)
        return;
    alike = count > 1 ? fmax(alike, 0) : 0;
    for (uint32_t i = 0; i < count; i++)
        probe_times_add(&member->peers[asked[i]], times[i] - alike);
    probe_times_add(&member->probe->ways, took - longest + alike);
}

static void take_disk(struct probe_member *member, const redisReply *reply) {
    if (reply->elements < 4) /* the log did not take it in time */
        return;
    double written = (double)reply->element[1]->integer / 1e3;
    probe_times_add(&member->written, written);
    probe_times_add(&member->synced, (double)reply->element[3]->integer / 1e3 - written);
}

static bool ask(struct probe_member *member, struct client *client, enum question question) {
    static const char *const COMMANDS[QUESTIONS] = {[ASKS_PING] = "PING",
                                                    [ASKS_READ] = "DLOCAL probe",
                                                    [ASKS_PEERS] = "DPROBE PEERS",
                                                    [ASKS_DISK] = "DPROBE DISK"};
    double began = now_in_microseconds();
    redisReply *reply = client_ask(client, COMMANDS[question]);
    double took = now_in_microseconds() - began;
    if (reply == NULL)
        return client_complain(client);
    pthread_mutex_lock(&member->probe->lock);
    if (question == ASKS_PING)
        probe_times_add(&member->probe->pings, took);
    else if (question == ASKS_READ)
        probe_times_add(&member->probe->reads, took);
    else if (question == ASKS_PEERS)
        take_peers(member, reply, took);
    else
        take_disk(member, reply);
    pthread_mutex_unlock(&member->probe->lock);
    freeReplyObject(reply);
    return true;
}

static const enum question TURNS[] = {
    ASKS_PEERS, ASKS_PING, ASKS_READ, ASKS_PEERS, ASKS_PEERS, ASKS_PING,  ASKS_READ, ASKS_DISK,
    ASKS_PEERS, ASKS_PING, ASKS_READ, ASKS_PEERS, ASKS_PEERS, ASKS_PEERS, ASKS_DISK, ASKS_PEERS};

struct asker {
    struct probe_member *member;
    const char *address;
    unsigned short random[3];
    pthread_t thread;
};

/* Random gaps, so that no question keeps step with something else that happens regularly. */
static void *ask_on(void *context) {
    struct asker *asker = context;
    struct cluster_probe *probe = asker->member->probe;
    struct client_options options = *probe->options;
    options.address = asker->address;
    struct client client = {0};
    bool good = (client_open(&client, &options) && client_claim_reserve(&client)) ||
                client_complain(&client);
    double end = now_in_microseconds() + probe->seconds * 1e6;
    double gap = 1e6 * CONNECTIONS * probe->asked_count / probe->rate;
    uint32_t turn = asker->random[2];
    while (good && now_in_microseconds() < end) {
        rest(-log(1 - erand48(asker->random)) * gap);
        good = ask(asker->member, &client, TURNS[turn++ % (sizeof TURNS / sizeof TURNS[0])]);
    }
    client_close(&client);
    pthread_mutex_lock(&probe->lock);
    probe->failed |= !good;
    pthread_mutex_unlock(&probe->lock);
    return NULL;
}

bool cluster_probe_run(struct cluster_probe *probe, double rate, double seconds) {
    struct asker askers[ASKERS_MAX];
    uint32_t started = 0, wanted = CONNECTIONS * probe->asked_count;
    probe->rate = rate;
    probe->seconds = seconds;
    for (; started < wanted; started++) {
        struct asker *asker = &askers[started];
        const struct probe_node *node = &probe->nodes[probe->asked[started % probe->asked_count]];
        *asker = (struct asker){
            .member = &probe->members[node->member],
            .address = node->address,
            .random = {1, (unsigned short)probe->ways.count, (unsigned short)started}};
        if (pthread_create(&asker->thread, NULL, ask_on, asker) != 0)
            break;
    }
    if (started < wanted)
        fputs("dunlin: a thread cannot be started\n", stderr);
    for (uint32_t i = 0; i < started; i++)
        pthread_join(askers[i].thread, NULL);
    return !probe->failed && started == wanted;
}

double cluster_probe_error(const struct cluster_probe *probe) {
    return probe_times_error(&probe->ways, 0.99);
}

static int compare_names(const void *left, const void *right) {
    return strcmp(map_text(*(redisReply *const *)left, "name"),
                  map_text(*(redisReply *const *)right, "name"));
}

/* The member of this name, which is new if there is none yet. The last takes all that are left. */
static uint32_t member_named(struct cluster_probe *probe, const char *name) {
    char kept[MEMBER_TEXT_SIZE];
    snprintf(kept, sizeof kept, "%s", name[0] == 0 ? "any node" : name);
    uint32_t place = 0;
    while (place < probe->count && strcmp(probe->members[place].name, kept) != 0)
        place++;
    if (place == PROBE_MEMBERS_MAX)
        return place - 1;
    probe->count += place == probe->count;
    probe->members[place].probe = probe;
    memcpy(probe->members[place].name, kept, sizeof kept);
    return place;
}

static void take_nodes(struct cluster_probe *probe, const redisReply *rows) {
    uint32_t reached = 0;
    probe->node_count = (uint32_t)rows->elements;
    probe->nodes = calloc(rows->elements + 1, sizeof *probe->nodes);
    CHECK(probe->nodes != NULL);
    for (uint32_t i = 0; i < probe->node_count; i++) {
        struct probe_node *node = &probe->nodes[i];
        snprintf(node->name, sizeof node->name, "%s", map_text(rows->element[i], "name"));
        snprintf(node->address, sizeof node->address, "%s", map_text(rows->element[i], "address"));
        node->is_reached = map_number(rows->element[i], "reached") != 0;
        reached += node->is_reached;
    }
    probe->is_pooled = reached > PROBE_MEMBERS_MAX;
    for (uint32_t i = 0; i < probe->node_count; i++) {
        struct probe_node *node = &probe->nodes[i];
        if (!node->is_reached)
            continue;
        node->member = member_named(
            probe, probe->is_pooled ? map_text(rows->element[i], "datacentre") : node->name);
        probe->members[node->member].node_count++;
    }
    /* One that is down is like the others of its data centre, if any of them is up. */
    for (uint32_t i = 0; probe->is_pooled && i < probe->node_count; i++) {
        for (uint32_t j = 0; !probe->nodes[i].is_reached && j < probe->count; j++) {
            if (strcmp(probe->members[j].name, map_text(rows->element[i], "datacentre")) == 0)
                probe->nodes[i].member = j;
        }
    }
}

/* As many for each member, evenly spread over its nodes. */
static void choose_asked(struct cluster_probe *probe) {
    uint32_t seen[PROBE_MEMBERS_MAX] = {0};
    for (uint32_t i = 0; i < probe->node_count; i++) {
        const struct probe_node *node = &probe->nodes[i];
        if (!node->is_reached)
            continue;
        uint32_t each = PROBE_MEMBERS_MAX / probe->count;
        uint32_t stride = (probe->members[node->member].node_count + each - 1) / each;
        if (seen[node->member]++ % stride == 0)
            probe->asked[probe->asked_count++] = i;
    }
}

struct cluster_probe *cluster_probe_create(const struct client_options *options) {
    struct client_problem problem;
    redisReply *rows = client_ask_once(options, &problem, "CLUSTER MEMBERS");
    if (rows == NULL) {
        fprintf(stderr, "dunlin: %s\n", problem.sentence);
        return NULL;
    }
    struct cluster_probe *probe = calloc(1, sizeof *probe);
    CHECK(probe != NULL);
    if (rows->elements > 0)
        qsort(rows->element, rows->elements, sizeof *rows->element, compare_names);
    probe->options = options;
    pthread_mutex_init(&probe->lock, NULL);
    take_nodes(probe, rows);
    choose_asked(probe);
    freeReplyObject(rows);
    if (probe->asked_count > 1)
        return probe;
    fputs("dunlin: this cluster has no second member that answers\n", stderr);
    cluster_probe_destroy(probe);
    return NULL;
}

void cluster_probe_destroy(struct cluster_probe *probe) {
    for (uint32_t i = 0; i < probe->count; i++) {
        struct probe_member *member = &probe->members[i];
        probe_times_deinit(&member->written);
        probe_times_deinit(&member->synced);
        for (uint32_t j = 0; j < probe->count; j++)
            probe_times_deinit(&member->peers[j]);
    }
    probe_times_deinit(&probe->ways);
    probe_times_deinit(&probe->pings);
    probe_times_deinit(&probe->reads);
    free(probe->nodes);
    free(probe);
}
