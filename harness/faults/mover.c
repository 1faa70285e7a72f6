#include "harness/faults/mover.h"

#include "engine/cluster/map/member_address.h"
#include "harness/clients/simulated_connection.h"
#include "harness/faults/injector_internal.h"

#include <stdio.h>
#include <stdlib.h>

enum {
    FIRST_PORT = 8000,
    ADDRESS_SIZE = SCENARIO_NAME_MAX + 16,
    LOOK_EVERY_MILLISECONDS = 20,
    PATIENCE_SECONDS = 10,
};

struct moved_node {
    uint32_t moves;
    char filed[ADDRESS_SIZE]; /* empty: the files have its first address */
    /* how many moves of each member this node knows of; then the command that is under way */
    uint32_t knows[SCENARIO_NODES_MAX];
    struct simulated_connection connection;
    uint32_t member, member_moves;
    struct instant until;
    bool is_outdated; /* the node has been restarted since it was dialled */
};

struct mover {
    struct injector *injector;
    uint64_t links_made;
    struct instant due;
    struct moved_node nodes[];
};

struct mover *mover_create(struct injector *injector) {
    uint32_t nodes = injector->scenario->cluster.node_count;
    struct mover *mover = calloc(1, sizeof *mover + nodes * sizeof *mover->nodes);
    CHECK(mover != NULL);
    mover->injector = injector;
    return mover;
}

void mover_destroy(struct mover *mover) {
    for (uint32_t i = 0; mover != NULL && i < mover->injector->scenario->cluster.node_count; i++)
        connection_deinit(&mover->nodes[i].connection);
    free(mover);
}

static uint32_t node_count(const struct mover *mover) {
    return mover->injector->scenario->cluster.node_count;
}

static const char *name_of(const struct mover *mover, uint32_t node) {
    return mover->injector->scenario->cluster.nodes[node].name;
}

static void write_address(const struct mover *mover, uint32_t node, uint32_t moves,
                          char address[ADDRESS_SIZE]) {
    (void)snprintf(address, ADDRESS_SIZE, "%s:%u", name_of(mover, node), FIRST_PORT + moves);
}

void mover_hand_addresses(struct mover *mover, uint32_t node, uint32_t host) {
    for (uint32_t i = 0; i <= mover->nodes[node].moves; i++) {
        char address[ADDRESS_SIZE];
        write_address(mover, node, i, address);
        bool is_vacant = host == node && i < mover->nodes[node].moves;
        world_route(mover->injector->world, bytes_of_text(address),
                    is_vacant ? WORLD_NO_HOST : host);
    }
}

void mover_move(struct mover *mover, uint32_t node, bool corrects_files) {
    struct moved_node *moved = &mover->nodes[node];
    moved->moves++;
    if (corrects_files)
        write_address(mover, node, moved->moves, moved->filed);
    mover_hand_addresses(mover, node, node);
}

static uint32_t node_called(const struct mover *mover, struct bytes name) {
    uint32_t node = 0;
    while (node < node_count(mover) && !bytes_equal(bytes_of_text(name_of(mover, node)), name))
        node++;
    CHECK(node < node_count(mover));
    return node;
}

void mover_read_file(const struct mover *mover, struct node_config *config,
                     struct member_config *members) {
    for (uint32_t i = 0; i < config->member_count; i++) {
        members[i] = config->members[i];
        const char *filed = mover->nodes[node_called(mover, members[i].name)].filed;
        if (filed[0] != 0)
            members[i].address = bytes_of_text(filed);
    }
    config->members = members;
}

void mover_note_start(struct mover *mover, uint32_t node, const struct node_config *config) {
    struct moved_node *started = &mover->nodes[node];
    memset(started->knows, 0, sizeof started->knows);
    started->is_outdated = true;
    for (uint32_t i = 0; i < config->member_count; i++)
        started->knows[node_called(mover, config->members[i].name)] =
            (uint32_t)member_address_split(config->members[i].address).port - FIRST_PORT;
}

/* The next member after the last one of which the node is to be told; false when there is none. */
static bool find_news(const struct mover *mover, uint32_t node, uint32_t *member) {
    const struct injector *injector = mover->injector;
    for (uint32_t i = 1; i <= node_count(mover) && world_host_is_up(injector->world, node); i++) {
        *member = (mover->nodes[node].member + i) % node_count(mover);
        if (mover->nodes[node].knows[*member] != mover->nodes[*member].moves &&
            (injector->roll == NULL || roll_needs(injector->roll, *member)))
            return true;
    }
    return false;
}

bool mover_is_busy(const struct mover *mover) {
    uint32_t member;
    for (uint32_t node = 0; node < node_count(mover); node++) {
        if (find_news(mover, node, &member))
            return true;
    }
    return false;
}

/* --- the program ------------------------------------------------------------------------------ */

static void look_after(struct mover *mover, uint32_t node, struct instant now,
                       struct effects *effects) {
    struct moved_node *told = &mover->nodes[node];
    uint32_t member;
    if (connection_is_dialled(&told->connection) && !told->is_outdated &&
        !instant_reached(now, told->until))
        return;
    connection_hang_up(&told->connection, effects);
    if (!find_news(mover, node, &member))
        return;
    told->member = member;
    told->is_outdated = false;
    told->until = instant_after(now, duration_of_seconds(PATIENCE_SECONDS));
    connection_dial(&told->connection, &mover->links_made, bytes_of_text(name_of(mover, node)),
                    effects);
}

static void send_command(struct mover *mover, struct moved_node *told, struct effects *effects) {
    char address[ADDRESS_SIZE], command[4 * ADDRESS_SIZE];
    const char *name = name_of(mover, told->member);
    told->member_moves = mover->nodes[told->member].moves;
    write_address(mover, told->member, told->member_moves, address);
    (void)snprintf(command, sizeof command, "DADDRESS %s %s %s:7000\r\n", name, address, name);
    connection_send(&told->connection, bytes_of_text(command), effects);
}

static void take_link_event(struct mover *mover, struct moved_node *told, const struct event *event,
                            struct effects *effects) {
    struct bytes reply;
    if (connection_hear(&told->connection, event) == CONNECTION_OPENED)
        send_command(mover, told, effects);
    if (connection_next_reply(&told->connection, &reply) == REPLY_CUT)
        return;
    if (reply.data[0] == '+' && !told->is_outdated)
        told->knows[told->member] = told->member_moves;
    connection_hang_up(&told->connection, effects);
}

static void step(void *instance, const struct event *event, struct effects *effects) {
    struct mover *mover = instance;
    bool is_time = event->kind == EVENT_START || event->kind == EVENT_TIMEOUT;
    for (uint32_t node = 0; node < node_count(mover); node++) {
        if (is_time)
            look_after(mover, node, event->now, effects);
        else
            take_link_event(mover, &mover->nodes[node], event, effects);
    }
    if (is_time)
        mover->due = instant_after(event->now, duration_of_milliseconds(LOOK_EVERY_MILLISECONDS));
}

static struct instant deadline(const void *instance) {
    return ((const struct mover *)instance)->due;
}

struct program mover_program(struct mover *mover) {
    return lasting_program(mover, step, deadline);
}
