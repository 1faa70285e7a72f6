/* A node's program in the world. It lives as long as the node's process, and has a socket for each
 * of the world's links.
 *
 *     n1 dials n2's proxy --> n1's relay dials n2 in the world --> n2's relay dials n2's own port
 *
 * Files and maps name only the proxies, so no byte between nodes can avoid the world's network.
 * The world is never ahead of the real clock, and hears of bytes no earlier than they were read.
 * So a request is stamped before it is sent, and a reply after it has come. */
#include "harness/real/real_internal.h"

#include "engine/base/text.h"
#include "harness/base/machine.h"
#include "harness/judge/oracles/oracle_updates.h"

#include <signal.h>

/* A node then feels a narrow or blocked link. The world tells of draining from 64 KiB on. */
enum { UNDRAINED_BYTES_MAX = 256 << 10 };

struct relay_link {
    struct real_node *node;
    struct real_socket socket;
    struct link_id id;
    enum { RELAY_TO_DIAL, RELAY_DIALLING, RELAY_OPEN } state;
    const char *peer; /* whom the node has dialled */
    bool is_of_client;
    uint64_t undrained;
};

/* While the cluster forms, the world's time all but stands still. */
struct instant real_now(const struct real *real) {
    return (struct instant){real->zero == 0 ? real_world_now(real).nanoseconds + 1
                                            : wall_nanoseconds() - real->zero};
}

static void relay_wake(struct real_node *node) {
    node->due = real_now(node->real);
    world_ask_deadline(node->real->run->world, node->index);
}

/* --- links ------------------------------------------------------------------------------------ */

static void on_link_news(void *owner) {
    const struct relay_link *link = owner;
    relay_wake(link->node);
}

static struct relay_link *link_create(const struct real *real) {
    struct relay_link *link = memory_allocate_zeroed(1, sizeof *link);
    link->socket = (struct real_socket){.loop = real->loop, .on_news = on_link_news, .owner = link};
    return link;
}

static void link_destroy(struct relay_link *link) {
    socket_close(&link->socket);
    memory_release(link);
}

/* NOLINTBEGIN(bugprone-sizeof-expression): the items of the list are pointers. */
static void add_link(struct real_node *node, struct relay_link *link) {
    link->node = node;
    *LIST_ADD(&node->links) = link;
}
/* NOLINTEND(bugprone-sizeof-expression) */

static void remove_link(struct real_node *node, uint32_t place) {
    link_destroy(node->links.items[place]);
    node->links.items[place] = node->links.items[--node->links.count];
}

/* Null for any other process, which is turned away. */
static struct real_node *find_dialler(struct real *real, unsigned long long inode) {
    for (uint32_t i = 0; inode != 0 && i < real->scenario->cluster.node_count; i++) {
        if (real->nodes[i].process != 0 && process_has_socket(real->nodes[i].process, inode))
            return &real->nodes[i];
    }
    return NULL;
}

static void on_proxy_dialled(void *owner) {
    struct real_node *target = owner;
    struct relay_link *link = link_create(target->real);
    unsigned long long inode = 0;
    struct real_node *dialler =
        socket_accept(&target->listener, &link->socket, target->process != 0 ? &inode : NULL)
            ? find_dialler(target->real, inode)
            : NULL;
    if (dialler == NULL) {
        link_destroy(link);
        return;
    }
    link->peer = target->name;
    link->id = (struct link_id){2 * dialler->links_made++ + 1};
    add_link(dialler, link);
    relay_wake(dialler);
}

static void accept_link(struct real_node *node, const struct event *event) {
    struct relay_link *link = link_create(node->real);
    link->id = event->link;
    link->state = RELAY_OPEN;
    link->is_of_client = event->role == LINK_CLIENT;
    add_link(node, link);
    socket_connect(&link->socket, link->is_of_client ? node->clients : node->peers,
                   link->is_of_client ? node->real->tls : NULL);
}

/* A real client sends nothing before its TLS handshake has ended. If the relay sent the command of
 * one that has given up meanwhile, no node could tell that it is old. */
static bool gives_up_in_handshake(const struct relay_link *link, const struct event *event) {
    return event->ends_input && event->silence.nanoseconds >= CLIENTS_WAITED.nanoseconds &&
           link->socket.tls != NULL && tls_session_phase(link->socket.tls) == TLS_HANDSHAKE;
}

/* False when the link is over. */
static bool take_link_event(struct relay_link *link, const struct event *event) {
    struct real *real = link->node->real;
    if (event->kind == EVENT_LINK_CLOSED && link->is_of_client)
        real->run->history->truth.reset_at[link->node->index] = real_world_now(real).nanoseconds;
    if (event->kind == EVENT_LINK_CLOSED)
        return false;
    if (event->kind == EVENT_LINK_BYTES) {
        if (gives_up_in_handshake(link, event))
            buffer_clear(&link->socket.output);
        link->socket.ends_output |= event->ends_input;
        socket_send(&link->socket, event->bytes);
        return true;
    }
    link->state = RELAY_OPEN;
    link->undrained = event->left;
    link->socket.is_full = false;
    socket_update(&link->socket);
    relay_wake(link->node);
    return true;
}

/* Hands the world what the node has sent. False when the link is over. */
static bool forward(struct relay_link *link, struct effects *effects) {
    struct real_socket *socket = &link->socket;
    struct run *run = link->node->real->run;
    if (link->state == RELAY_TO_DIAL) {
        struct buffer address = {0};
        text_append(&address, link->peer);
        text_append(&address, ":8000");
        effects_connect(effects, link->id, arena_copy(&effects->arena, buffer_bytes(&address)));
        buffer_deinit(&address);
        link->state = RELAY_DIALLING;
    }
    if (link->state == RELAY_OPEN && socket->input.size > 0) {
        effects_send(effects, link->id, arena_copy(&effects->arena, buffer_bytes(&socket->input)));
        link->undrained += socket->input.size;
        socket->is_full = link->undrained >= UNDRAINED_BYTES_MAX;
        buffer_clear(&socket->input);
    }
    if (!socket->has_ended)
        return true;
    effects_close(effects, link->id);
    history_note_link_closed(run->history, link->node->index, link->id, world_now(run->world));
    return false;
}

/* --- the program ------------------------------------------------------------------------------ */

static struct node_config config_of(const struct real_node *node, struct member_config *members) {
    struct run *run = node->real->run;
    struct node_config config = run->nodes[node->index].config;
    injector_prepare_start(run->injector, node->index, &config, members);
    return config;
}

static void *relay_create(void *context, uint32_t host) {
    struct real_node *node = context;
    struct member_config members[SCENARIO_NODES_MAX];
    struct node_config config = config_of(node, members);
    (void)host;
    node->due = INSTANT_NEVER;
    node->links_made = 0;
    if (node->gives_up)
        operator_give_up_keys(node);
    daemon_start(node, &config);
    return node;
}

static void relay_destroy(void *instance) {
    struct real_node *node = instance;
    process_kill(&node->process);
    node->has_exited = false;
    while (node->links.count > 0)
        remove_link(node, 0);
    reports_forget(node);
    injector_note_report(node->real->run->injector, node->index, false, 0);
    history_note_node_ended(node->real->run->history, node->index, real_world_now(node->real));
    real_truth_disturb(node->real);
}

static void send_signal(struct real_node *node, const struct event *event) {
    struct member_config members[SCENARIO_NODES_MAX];
    if (event->kind == EVENT_RELOAD) {
        struct node_config config = config_of(node, members);
        node_file_write(node, &config);
    }
    node->was_told_to_stop |= event->kind == EVENT_STOP;
    if (node->was_told_to_stop)
        injector_note_report(node->real->run->injector, node->index, false, 0);
    if (node->process != 0)
        kill(node->process, event->kind == EVENT_STOP ? SIGTERM : SIGHUP);
}

/* How the cluster forms is no part of the story. */
static void tell_log(struct real_node *node, struct effects *effects) {
    struct bytes lines = arena_copy(&effects->arena, buffer_bytes(&node->log_lines));
    for (size_t from = 0, at = 0; node->real->zero != 0 && at < lines.size; at++) {
        if (lines.data[at] != '\n')
            continue;
        effects_note(effects, NOTE_INFO, bytes_slice(lines, from, at - from));
        from = at + 1;
    }
    buffer_clear(&node->log_lines);
}

static void tell_news(struct real_node *node, struct effects *effects) {
    node->due = INSTANT_NEVER;
    for (uint32_t i = node->links.count; i-- > 0;) {
        if (!forward(node->links.items[i], effects))
            remove_link(node, i);
    }
    tell_log(node, effects);
    if (node->has_exited)
        effects_halt(effects, bytes_of_text(node->last_words));
}

static void relay_step(void *instance, const struct event *event, struct effects *effects) {
    struct real_node *node = instance;
    struct real *real = node->real;
    struct instant now = real_world_now(real);
    struct wall_time wall = {real->scenario->world.epoch.milliseconds +
                             now.nanoseconds / MILLISECOND};
    if (real->zero != 0)
        updates_note_step(real->run->history, node->index, wall, now);
    if (event->kind == EVENT_START)
        node->clock_zero.nanoseconds = event->now.nanoseconds - now.nanoseconds;
    else if (event->kind == EVENT_STOP || event->kind == EVENT_RELOAD)
        send_signal(node, event);
    else if (event->kind == EVENT_LINK_ACCEPTED)
        accept_link(node, event);
    else if (event->kind == EVENT_TIMEOUT && instant_reached(now, node->due))
        tell_news(node, effects);
    for (uint32_t i = 0; event->kind != EVENT_LINK_ACCEPTED && i < node->links.count; i++) {
        if (node->links.items[i]->id.value == event->link.value &&
            !take_link_event(node->links.items[i], event))
            remove_link(node, i);
    }
}

static struct instant relay_deadline(const void *instance) {
    const struct real_node *node = instance;
    if (node->due.nanoseconds == INSTANT_NEVER.nanoseconds)
        return INSTANT_NEVER;
    return (struct instant){node->clock_zero.nanoseconds + node->due.nanoseconds};
}

/* The sockets of a process that has exited still hold its last replies. */
void relay_tend(struct real_node *node) {
    if (!daemon_tend(node))
        return;
    for (uint32_t i = 0; node->has_exited && i < node->links.count; i++) {
        node->links.items[i]->socket.is_full = false;
        socket_update(&node->links.items[i]->socket);
    }
    if (node->has_exited)
        sockets_wait(node->real->loop, (struct duration){0});
    relay_wake(node);
}

static bool relay_suffer(void *context, const struct host_fault *fault) {
    struct real_node *node = context;
    if (fault->kind != HOST_PAUSED && fault->kind != HOST_RESUMED)
        return disk_suffer(node, fault);
    node->is_paused = fault->kind == HOST_PAUSED;
    node->real->next_tending = 0;
    return true;
}

struct program relay_program(struct real_node *node) {
    node->listener =
        (struct real_socket){.loop = node->real->loop, .on_news = on_proxy_dialled, .owner = node};
    socket_listen(&node->listener, node->proxy);
    return (struct program){.context = node,
                            .create = relay_create,
                            .destroy = relay_destroy,
                            .step = relay_step,
                            .deadline = relay_deadline,
                            .serves_half_closed = true,
                            .suffer = relay_suffer};
}
