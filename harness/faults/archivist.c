#include "harness/faults/archivist.h"

#include "engine/base/hash.h"
#include "engine/node/core/core.h"
#include "harness/clients/simulated_connection.h"
#include "harness/faults/backup_job.h"
#include "harness/faults/injector_internal.h"

#include <stdlib.h>

enum { LOOK_EVERY_MILLISECONDS = 20 };

struct errand {
    bool is_asked;
    struct simulated_connection connection;
    struct instant started_at; /* of the process that is asked */
    struct instant dialled_at;
    struct kept_checkpoint wanted, kept;
};

struct archivist {
    struct injector *injector;
    struct backup_job *job;
    uint64_t links_made;
    struct instant due;
    struct errand errands[]; /* one for each node */
};

struct archivist *archivist_create(struct injector *injector) {
    uint32_t nodes = injector->scenario->cluster.node_count;
    struct archivist *archivist = calloc(1, sizeof *archivist + nodes * sizeof *archivist->errands);
    CHECK(archivist != NULL);
    archivist->injector = injector;
    archivist->job =
        backup_job_create(injector->world, injector->history, injector_tool_watch(injector));
    return archivist;
}

void archivist_destroy(struct archivist *archivist) {
    if (archivist == NULL)
        return;
    for (uint32_t i = 0; i < archivist->injector->scenario->cluster.node_count; i++)
        connection_deinit(&archivist->errands[i].connection);
    backup_job_destroy(archivist->job);
    free(archivist);
}

void archivist_back_up(struct archivist *archivist, uint32_t node) {
    backup_job_ask(archivist->job, node);
}

static struct node_set members_known(const struct injector *injector, uint32_t node) {
    const struct scenario_cluster *cluster = &injector->scenario->cluster;
    const struct node *running = *injector->nodes[node].running;
    struct node_set members = node_set_of(node);
    for (uint32_t i = 0; running != NULL && i < cluster->node_count; i++) {
        uint64_t id = hash64(bytes_of_text(cluster->nodes[i].name));
        if (member_of_id(running, id) != MEMBER_NONE)
            node_set_add(&members, i);
    }
    /* A real node hears of a newcomer within moments. */
    for (uint32_t i = 0; injector->history->truth.is_real && i < cluster->node_count; i++) {
        if (injector->roll == NULL || roll_needs(injector->roll, i))
            node_set_add(&members, i);
    }
    return members;
}

void archivist_ask(struct archivist *archivist, uint32_t node, bool settled) {
    const struct injector *injector = archivist->injector;
    struct errand *errand = &archivist->errands[node];
    errand->is_asked = true;
    errand->started_at = injector->started_at[node];
    errand->wanted =
        (struct kept_checkpoint){.exists = true,
                                 .map = injector->history->newest_map,
                                 .own_map = injector->nodes[node].last_map,
                                 .members = members_known(injector, node),
                                 .covers = settled ? world_now(injector->world).nanoseconds : 0};
}

const struct kept_checkpoint *archivist_kept(const struct archivist *archivist, uint32_t node) {
    return &archivist->errands[node].kept;
}

void archivist_forget(struct archivist *archivist, uint32_t node) {
    archivist->errands[node].kept.exists = false;
}

/* --- the program ------------------------------------------------------------------------------ */

static void dial(struct archivist *archivist, uint32_t node, struct effects *effects) {
    struct errand *errand = &archivist->errands[node];
    const char *name = archivist->injector->scenario->cluster.nodes[node].name;
    errand->is_asked = false;
    errand->dialled_at = world_now(archivist->injector->world);
    connection_dial(&errand->connection, &archivist->links_made, bytes_of_text(name), effects);
}

/* `dunlin store restore` refuses a checkpoint that is damaged, so none is taken from a disk that
 * may have damaged it. */
static void take_copy(struct archivist *archivist, uint32_t node) {
    const struct injector *injector = archivist->injector;
    struct errand *errand = &archivist->errands[node];
    bool is_same_process = world_host_is_up(injector->world, node) &&
                           injector->started_at[node].nanoseconds == errand->started_at.nanoseconds;
    bool is_sound = !injector->damaged[node] && injector->nodes[node].trees.key_count == 0 &&
                    truth_data_lost_at(injector->history, node) != UINT64_MAX;
    if (!is_same_process || !is_sound || errand->is_asked)
        return;
    if (world_keep_checkpoint(injector->world, node)) {
        errand->kept = errand->wanted;
        injector->check_checkpoint(injector->nodes_context, node, errand->dialled_at);
    } else {
        history_fail(
            injector->history,
            VIOLATION(ORACLE_ACKNOWLEDGEMENTS, world_now(injector->world), .node = named(node)),
            "%s answers SAVE with OK, but its disk has no complete checkpoint",
            injector->scenario->cluster.nodes[node].name);
    }
}

static void take_link_event(struct archivist *archivist, uint32_t node, const struct event *event,
                            struct effects *effects) {
    struct simulated_connection *connection = &archivist->errands[node].connection;
    struct bytes reply;
    if (connection_hear(connection, event) == CONNECTION_OPENED)
        connection_send(connection, bytes_of_text("SAVE\r\n"), effects);
    if (connection_next_reply(connection, &reply) == REPLY_CUT)
        return;
    if (reply.data[0] == '+')
        take_copy(archivist, node);
    connection_hang_up(connection, effects);
}

static void step(void *instance, const struct event *event, struct effects *effects) {
    struct archivist *archivist = instance;
    bool is_timer = event->kind == EVENT_START || event->kind == EVENT_TIMEOUT;
    bool is_time = is_timer && instant_reached(event->now, archivist->due);
    effects_clear(effects);
    backup_job_step(archivist->job, event, effects);
    for (uint32_t node = 0; node < archivist->injector->scenario->cluster.node_count; node++) {
        if (is_time && archivist->errands[node].is_asked)
            dial(archivist, node, effects);
        else if (!is_timer)
            take_link_event(archivist, node, event, effects);
    }
    if (is_time)
        archivist->due =
            instant_after(event->now, duration_of_milliseconds(LOOK_EVERY_MILLISECONDS));
}

static struct instant deadline(const void *instance) {
    const struct archivist *archivist = instance;
    return instant_earlier(archivist->due, backup_job_deadline(archivist->job));
}

struct program archivist_program(struct archivist *archivist) {
    return lasting_program(archivist, step, deadline);
}
