#include "harness/clients/visitor.h"

#include "engine/base/text.h"
#include "harness/clients/simulated_connection.h"

#include <stdlib.h>

enum { AGAIN_MILLISECONDS = 200, COMPLAINT_MAX = 160 };

/* Two steps for each keyspace: a write, then a read of the same key. */
struct visit {
    struct simulated_connection connection;
    bool is_ready; /* it is open, and no answer is awaited */
    uint32_t step;
    uint64_t left_out;  /* a bit for each keyspace */
    struct instant due; /* when to try again, or to give an answer up */
    char complaint[COMPLAINT_MAX];
};

struct visitor {
    const struct scenario *scenario;
    struct world *world;
    uint64_t links_made;
    bool begun;
    const struct run *run;
    bool (*has_node)(const struct run *run, uint32_t node);
    struct visit visits[]; /* one for each node */
};

struct visitor *visitor_create(const struct scenario *scenario, struct world *world) {
    struct visitor *visitor =
        calloc(1, sizeof *visitor + scenario->cluster.node_count * sizeof *visitor->visits);
    CHECK(visitor != NULL);
    visitor->scenario = scenario;
    visitor->world = world;
    return visitor;
}

void visitor_destroy(struct visitor *visitor) {
    if (visitor == NULL)
        return;
    for (uint32_t i = 0; i < visitor->scenario->cluster.node_count; i++)
        connection_deinit(&visitor->visits[i].connection);
    free(visitor);
}

static bool is_done(const struct visitor *visitor, const struct visit *visit) {
    if (visitor->has_node != NULL &&
        !visitor->has_node(visitor->run, (uint32_t)(visit - visitor->visits)))
        return true;
    return visit->step == 2 * visitor->scenario->cluster.node.keyspace_count;
}

static void try_again(struct visit *visit, struct bytes why, struct instant now) {
    size_t size = why.size < COMPLAINT_MAX - 1 ? why.size : COMPLAINT_MAX - 1;
    memcpy(visit->complaint, why.data, size);
    visit->complaint[size] = 0;
    visit->complaint[strcspn(visit->complaint, "\r")] = 0;
    visit->due = instant_after(now, duration_of_milliseconds(AGAIN_MILLISECONDS));
}

static void append_key(const struct visitor *visitor, uint32_t node, uint32_t keyspace,
                       struct buffer *key) {
    const struct keyspace_config *config = &visitor->scenario->cluster.keyspaces[keyspace];
    uint32_t database =
        config->database == SCOPE_ALL_DATABASES ? 0 : config->database - SCOPE_DATABASE_0;
    struct buffer name = {0};
    buffer_append(&name, config->prefix);
    text_append(&name, "visitor:");
    text_append(&name, visitor->scenario->cluster.nodes[node].name);
    full_key_append((struct key_name){buffer_bytes(&name), (uint8_t)database}, key);
    buffer_deinit(&name);
}

static void pass_left_out(struct visit *visit) {
    while ((visit->left_out >> visit->step / 2 & 1) != 0)
        visit->step += 2;
}

static void ask(struct visitor *visitor, uint32_t node, struct effects *effects) {
    struct visit *visit = &visitor->visits[node];
    struct buffer key = {0};
    append_key(visitor, node, visit->step / 2, &key);
    struct key_name parts = full_key_split(buffer_bytes(&key));
    connection_select(&visit->connection, parts.database, effects);
    bool writes = visit->step % 2 == 0;
    struct bytes words[3] = {bytes_of_text(writes ? "SET" : "GET"), parts.name,
                             bytes_of_text("was here")};
    connection_ask(&visit->connection, words, writes ? 3 : 2, effects);
    buffer_deinit(&key);
}

/* Does what is due with one node, and waits for its answer for as long as any client would. */
static void go_on(struct visitor *visitor, uint32_t node, struct instant now,
                  struct effects *effects) {
    struct visit *visit = &visitor->visits[node];
    uint64_t patience = 2 * visitor->scenario->cluster.node.request_timeout.nanoseconds;
    if (!visitor->begun || is_done(visitor, visit) || !instant_reached(now, visit->due))
        return;
    const char *name = visitor->scenario->cluster.nodes[node].name;
    visit->due = instant_after(now, (struct duration){patience});
    if (!connection_is_dialled(&visit->connection)) {
        connection_dial(&visit->connection, &visitor->links_made, bytes_of_text(name), effects);
    } else if (visit->is_ready) {
        ask(visitor, node, effects);
    } else {
        connection_hang_up(&visit->connection, effects);
        try_again(visit, bytes_of_text("no answer came"), now);
    }
    visit->is_ready = false;
}

/* False when the event changes nothing for this visit. */
static bool take_link_event(struct visit *visit, const struct event *event) {
    enum connection_news news = connection_hear(&visit->connection, event);
    struct bytes reply;
    bool is_answered = connection_next_reply(&visit->connection, &reply) != REPLY_CUT;
    if (news == CONNECTION_CLOSED)
        try_again(visit, bytes_of_text("the connection was closed"), event->now);
    if (news != CONNECTION_OPENED && !is_answered)
        return false;
    visit->is_ready = true;
    visit->due = event->now;
    if (is_answered && reply.data[0] == '-')
        try_again(visit, reply, event->now);
    else
        visit->step += is_answered;
    pass_left_out(visit);
    return true;
}

static void visitor_step(void *instance, const struct event *event, struct effects *effects) {
    struct visitor *visitor = instance;
    effects_clear(effects);
    for (uint32_t i = 0; i < visitor->scenario->cluster.node_count; i++) {
        if (event->kind == EVENT_TIMEOUT || event->kind == EVENT_START ||
            take_link_event(&visitor->visits[i], event))
            go_on(visitor, i, event->now, effects);
    }
}

static struct instant visitor_deadline(const void *instance) {
    const struct visitor *visitor = instance;
    struct instant next = INSTANT_NEVER;
    for (uint32_t i = 0; visitor->begun && i < visitor->scenario->cluster.node_count; i++) {
        if (!is_done(visitor, &visitor->visits[i]))
            next = instant_earlier(next, visitor->visits[i].due);
    }
    return next;
}

struct program visitor_program(struct visitor *visitor) {
    return lasting_program(visitor, visitor_step, visitor_deadline);
}

void visitor_skip(struct visitor *visitor, const struct run *run,
                  bool (*has_node)(const struct run *run, uint32_t node)) {
    visitor->run = run;
    visitor->has_node = has_node;
}

void visitor_begin(struct visitor *visitor,
                   bool (*may_ask)(const struct run *run, uint32_t node, struct bytes key)) {
    const struct scenario_cluster *cluster = &visitor->scenario->cluster;
    struct buffer key = {0};
    CHECK(cluster->node.keyspace_count < 64);
    for (uint32_t node = 0; node < cluster->node_count; node++) {
        for (uint32_t keyspace = 0; keyspace < cluster->node.keyspace_count; keyspace++) {
            buffer_clear(&key);
            append_key(visitor, node, keyspace, &key);
            if (!may_ask(visitor->run, node, buffer_bytes(&key)))
                visitor->visits[node].left_out |= (uint64_t)1 << keyspace;
        }
        pass_left_out(&visitor->visits[node]);
    }
    buffer_deinit(&key);
    visitor->begun = true;
}

bool visitor_waits_for(const struct visitor *visitor,
                       bool (*holds)(const struct run *run, uint32_t node, struct bytes key)) {
    struct buffer key = {0};
    bool waits = false;
    for (uint32_t node = 0; !waits && node < visitor->scenario->cluster.node_count; node++) {
        if (is_done(visitor, &visitor->visits[node]))
            continue;
        buffer_clear(&key);
        append_key(visitor, node, visitor->visits[node].step / 2, &key);
        waits = holds(visitor->run, node, buffer_bytes(&key));
    }
    buffer_deinit(&key);
    return waits;
}

bool visitor_is_done(const struct visitor *visitor) {
    for (uint32_t i = 0; i < visitor->scenario->cluster.node_count; i++) {
        if (!is_done(visitor, &visitor->visits[i]))
            return false;
    }
    return visitor->begun;
}

void visitor_complaint(const struct visitor *visitor, struct buffer *to) {
    for (uint32_t i = 0; i < visitor->scenario->cluster.node_count; i++) {
        const struct visit *visit = &visitor->visits[i];
        if (is_done(visitor, visit))
            continue;
        text_append(to, "through ");
        text_append(to, visitor->scenario->cluster.nodes[i].name);
        text_append(to, visit->step % 2 == 0 ? ", a write: " : ", a read: ");
        text_append(to, visit->complaint);
        return;
    }
}
