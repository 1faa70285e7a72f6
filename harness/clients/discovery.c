#include "harness/clients/discovery.h"

#include "engine/cluster/map/member_address.h"
#include "engine/data/slot.h"
#include "harness/clients/node_choice.h"
#include "harness/clients/simulated_client_internal.h"
#include "harness/clients/simulated_connection.h"

#define FIRST_LINK (UINT64_C(1) << 61) /* above those that carry requests */
#define NOBODY UINT32_MAX

struct slot_range {
    int64_t first, last;
    uint32_t node;
};

struct discovery {
    const struct client_setup *setup;
    enum discovery_habit habit;
    struct prng prng;
    struct simulated_connection *connections; /* one for each node */
    uint64_t links_made;
    uint32_t asked, master;
    LIST_OF(struct slot_range) slots;
    struct instant now, due;
    struct buffer key;
};

struct discovery *discovery_create(const struct client_setup *setup) {
    if (setup->group->discovery == DISCOVERY_NONE)
        return NULL;
    struct discovery *discovery = memory_allocate_zeroed(1, sizeof *discovery);
    *discovery = (struct discovery){
        .setup = setup,
        .habit = setup->group->discovery,
        .connections = memory_allocate_zeroed(setup->node_count, sizeof *discovery->connections),
        .links_made = FIRST_LINK,
        .asked = NOBODY,
        .master = NOBODY};
    world_stream(setup->world, setup->client, "discovery", &discovery->prng);
    return discovery;
}

void discovery_destroy(struct discovery *discovery) {
    if (discovery == NULL)
        return;
    for (uint32_t i = 0; i < discovery->setup->node_count; i++)
        connection_deinit(&discovery->connections[i]);
    memory_release(discovery->connections);
    LIST_DEINIT(&discovery->slots);
    buffer_deinit(&discovery->key);
    memory_release(discovery);
}

static struct bytes name_of(const struct discovery *discovery, uint32_t node) {
    const struct client_setup *setup = discovery->setup;
    return bytes_of_text(setup->history->scenario->cluster.nodes[setup->nodes[node]].name);
}

static uint32_t find_node(const struct discovery *discovery, struct bytes host) {
    for (uint32_t node = 0; node < discovery->setup->node_count; node++) {
        if (bytes_equal(name_of(discovery, node), host))
            return node;
    }
    return NOBODY;
}

static struct bytes word_at(struct bytes text, uint32_t index) {
    size_t from = 0, to = 0;
    for (; to < text.size && (text.data[to] != ' ' || index > 0); to++) {
        if (text.data[to] == ' ' && --index == 0)
            from = to + 1;
    }
    return bytes_slice(text, from, to - from);
}

/* --- questions -------------------------------------------------------------------------------- */

static void send_question(struct discovery *discovery, uint32_t node, struct effects *effects) {
    struct simulated_connection *connection = &discovery->connections[node];
    const char *question = discovery->habit == DISCOVERY_CLUSTER
                               ? "CLUSTER SLOTS\r\n"
                               : "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster\r\n";
    connection_send(connection, bytes_of_text(question), effects);
    if (discovery->habit == DISCOVERY_SENTINEL_EVENTS)
        connection_send(connection, bytes_of_text("SUBSCRIBE +switch-master\r\n"), effects);
}

static void dial(struct discovery *discovery, uint32_t node, struct effects *effects) {
    connection_dial(&discovery->connections[node], &discovery->links_made, name_of(discovery, node),
                    effects);
}

/* Gives up the question before. */
static void ask(struct discovery *discovery, uint32_t node, struct effects *effects) {
    if (discovery->asked != NOBODY)
        connection_hang_up(&discovery->connections[discovery->asked], effects);
    discovery->asked = node;
    discovery->due = instant_after(discovery->now, duration_of_seconds(1));
    if (discovery->connections[node].is_open)
        send_question(discovery, node, effects);
    else
        dial(discovery, node, effects);
}

/* An application lists the nodes that it would also use without discovery. */
static bool is_seed(const struct discovery *discovery, uint32_t node) {
    return node_choice(discovery->setup, &(struct node_wish){.preferred = &node}) == node;
}

static uint32_t seed_after(const struct discovery *discovery, uint32_t node) {
    CHECK(discovery->setup->node_count > 0);
    do
        node = (node + 1) % discovery->setup->node_count;
    while (!is_seed(discovery, node));
    return node;
}

static void ask_next(struct discovery *discovery, struct effects *effects) {
    struct node_wish wish = {
        .prng = discovery->habit == DISCOVERY_SENTINEL_FIRST ? NULL : &discovery->prng};
    ask(discovery,
        discovery->asked != NOBODY ? seed_after(discovery, discovery->asked)
                                   : node_choice(discovery->setup, &wish),
        effects);
}

static void on_timer(struct discovery *discovery, struct effects *effects) {
    const struct client_setup *setup = discovery->setup;
    /* Like the load, it waits for the cluster. A node that is not ready may name any other. */
    if (request_log_is_early(setup->history->requests, world_now(setup->world).nanoseconds)) {
        discovery->due = instant_after(discovery->now, (struct duration){CLIENT_WAIT_NANOSECONDS});
        return;
    }
    bool is_over =
        world_now(setup->world).nanoseconds >= setup->history->scenario->duration.nanoseconds;
    discovery->due =
        is_over ? INSTANT_NEVER : instant_after(discovery->now, duration_of_seconds(1));
    for (uint32_t node = 0; node < setup->node_count; node++) {
        if (is_over)
            connection_hang_up(&discovery->connections[node], effects);
        else if (discovery->habit == DISCOVERY_SENTINEL_EVENTS &&
                 !discovery->connections[node].is_open && is_seed(discovery, node))
            dial(discovery, node, effects);
    }
    if (!is_over && (discovery->asked != NOBODY || discovery->habit == DISCOVERY_SENTINEL_RANDOM))
        ask_next(discovery, effects);
}

/* --- answers ---------------------------------------------------------------------------------- */

/* An address, or a message "NAME OLD-HOST PORT NEW-HOST PORT". */
static bool take_master(struct discovery *discovery, struct bytes reply) {
    struct reply_reader reader = {.bytes = reply};
    struct reply parts[4] = {0};
    uint32_t count = 0;
    while (count < 4 && reply_next(&reader, &parts[count]) == REPLY_WHOLE)
        count++;
    uint32_t node = find_node(discovery, count == 4 ? word_at(parts[3].text, 3) : parts[1].text);
    if (node != NOBODY)
        discovery->master = node;
    return node != NOBODY;
}

/* Each range begins with two numbers and an array, whose first element is the master's host. */
static bool take_slots(struct discovery *discovery, struct bytes reply) {
    struct reply_reader reader = {.bytes = reply};
    struct reply last[4] = {0};
    discovery->slots.count = 0;
    while (reply_next(&reader, &last[3]) == REPLY_WHOLE) {
        if (last[0].kind == REPLY_INTEGER && last[1].kind == REPLY_INTEGER)
            *LIST_ADD(&discovery->slots) = (struct slot_range){last[0].integer, last[1].integer,
                                                               find_node(discovery, last[3].text)};
        memmove(last, last + 1, 3 * sizeof *last);
    }
    return discovery->slots.count > 0;
}

static void hear(struct discovery *discovery, uint32_t node, const struct event *event,
                 struct effects *effects) {
    struct simulated_connection *connection = &discovery->connections[node];
    if (connection_hear(connection, event) == CONNECTION_OPENED)
        send_question(discovery, node, effects);
    for (struct bytes reply; connection_next_reply(connection, &reply) == REPLY_WHOLE;) {
        bool has_learnt = discovery->habit == DISCOVERY_CLUSTER ? take_slots(discovery, reply)
                                                                : take_master(discovery, reply);
        if (has_learnt && discovery->asked == node)
            discovery->asked = NOBODY;
    }
}

/* --- for the client --------------------------------------------------------------------------- */

bool discovery_step(struct discovery *discovery, const struct event *event,
                    struct effects *effects) {
    if (discovery == NULL)
        return false;
    discovery->now = event->now;
    if (event->kind == EVENT_START) {
        discovery->due = instant_after(event->now, discovery->setup->group->start);
        if (discovery->habit != DISCOVERY_SENTINEL_EVENTS)
            discovery->asked = discovery->setup->node_count - 1; /* so the first is next */
    }
    if (event->kind == EVENT_TIMEOUT && instant_reached(event->now, discovery->due))
        on_timer(discovery, effects);
    if (event->link.value < FIRST_LINK)
        return false;
    for (uint32_t node = 0; node < discovery->setup->node_count; node++)
        hear(discovery, node, event, effects);
    return true;
}

struct instant discovery_deadline(const struct discovery *discovery) {
    return discovery == NULL ? INSTANT_NEVER : discovery->due;
}

uint32_t discovery_master(const struct discovery *discovery) {
    return discovery->master == NOBODY ? NOBODY : discovery->setup->nodes[discovery->master];
}

void discovery_choose(struct discovery *discovery, uint32_t key, uint32_t *node) {
    if (discovery == NULL)
        return;
    uint32_t chosen = discovery->master;
    buffer_clear(&discovery->key);
    (void)history_key_name(discovery->setup->history, key, &discovery->key);
    uint16_t slot = slot_of_name(buffer_bytes(&discovery->key));
    for (uint32_t i = 0; i < discovery->slots.count; i++) {
        const struct slot_range *range = &discovery->slots.items[i];
        if (range->first <= slot && slot <= range->last)
            chosen = range->node;
    }
    if (chosen != NOBODY)
        *node = chosen;
}

void discovery_note_lost_connection(struct discovery *discovery, struct effects *effects) {
    if (discovery != NULL && discovery->asked == NOBODY &&
        (discovery->habit == DISCOVERY_SENTINEL_FIRST || discovery->habit == DISCOVERY_CLUSTER))
        ask_next(discovery, effects);
}

void discovery_note_reply(struct discovery *discovery, struct bytes reply,
                          struct effects *effects) {
    if (discovery == NULL || discovery->habit != DISCOVERY_CLUSTER || discovery->asked != NOBODY ||
        !bytes_start_with(reply, bytes_of_text("-MOVED ")))
        return;
    struct bytes address = word_at(bytes_slice(reply, 0, reply.size - strlen("\r\n")), 2);
    uint32_t node = find_node(discovery, member_address_split(address).host);
    if (node != NOBODY)
        ask(discovery, node, effects);
}
