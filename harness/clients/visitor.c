#include "harness/clients/visitor.h"

#include "engine/base/text.h"
#include "harness/clients/reply_reader.h"

#include <stdlib.h>

enum { AGAIN_MILLISECONDS = 200, COMPLAINT_MAX = 160 };

/* Two steps for each keyspace: a write, then a read of the same key. */
struct visit {
    enum { VISIT_AWAY, VISIT_CONNECTING, VISIT_READY, VISIT_WAITING } state;
    struct link_id link;
    struct buffer input;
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
    struct visit visits[SCENARIO_NODES_MAX];
};

struct visitor *visitor_create(const struct scenario *scenario, struct world *world) {
    struct visitor *visitor = calloc(1, sizeof *visitor);
    CHECK(visitor != NULL);
    visitor->scenario = scenario;
    visitor->world = world;
    return visitor;
}

void visitor_destroy(struct visitor *visitor) {
    if (visitor == NULL)
        return;
    for (uint32_t i = 0; i < SCENARIO_NODES_MAX; i++)
        buffer_deinit(&visitor->visits[i].input);
    free(visitor);
}

static bool is_done(const struct visitor *visitor, const struct visit *visit) {
    if (visitor->has_node != NULL &&
        !visitor->has_node(visitor->run, (uint32_t)(visit - visitor->visits)))
        return true;
    return visit->step == 2 * visitor->scenario->cluster.node.keyspace_count;
}

static void complain(struct visit *visit, struct bytes why) {
    size_t size = why.size < COMPLAINT_MAX - 1 ? why.size : COMPLAINT_MAX - 1;
    memcpy(visit->complaint, why.data, size);
    visit->complaint[size] = 0;
    visit->complaint[strcspn(visit->complaint, "\r")] = 0;
}

static void give_up(struct visit *visit, const char *why, struct instant now) {
    complain(visit, bytes_of_text(why));
    visit->state = VISIT_AWAY;
    visit->due = instant_after(now, duration_of_milliseconds(AGAIN_MILLISECONDS));
    buffer_clear(&visit->input);
}

static void connect_to(struct visitor *visitor, uint32_t node, struct effects *effects) {
    struct visit *visit = &visitor->visits[node];
    struct buffer address = {0};
    text_append(&address, visitor->scenario->cluster.nodes[node].name);
    text_append(&address, ":7000");
    visit->link = (struct link_id){2 * visitor->links_made++ + 1};
    visit->state = VISIT_CONNECTING;
    effects_connect(effects, visit->link, arena_copy(&effects->arena, buffer_bytes(&address)));
    buffer_deinit(&address);
}

static void append_key(const struct visitor *visitor, uint32_t node, uint32_t keyspace,
                       struct buffer *key) {
    buffer_append(key, visitor->scenario->cluster.keyspaces[keyspace].prefix);
    text_append(key, "visitor:");
    text_append(key, visitor->scenario->cluster.nodes[node].name);
}

static void pass_left_out(struct visit *visit) {
    while ((visit->left_out >> visit->step / 2 & 1) != 0)
        visit->step += 2;
}

static void ask(struct visitor *visitor, uint32_t node, struct effects *effects) {
    struct visit *visit = &visitor->visits[node];
    struct buffer key = {0}, command = {0};
    append_key(visitor, node, visit->step / 2, &key);
    bool writes = visit->step % 2 == 0;
    struct bytes words[3] = {bytes_of_text(writes ? "SET" : "GET"), buffer_bytes(&key),
                             bytes_of_text("was here")};
    reply_put_command(&command, words, writes ? 3 : 2);
    effects_send(effects, visit->link, arena_copy(&effects->arena, buffer_bytes(&command)));
    visit->state = VISIT_WAITING;
    buffer_deinit(&key);
    buffer_deinit(&command);
}

/* Does what is due with one node, and waits for its answer for as long as any client would. */
static void go_on(struct visitor *visitor, uint32_t node, struct instant now,
                  struct effects *effects) {
    struct visit *visit = &visitor->visits[node];
    uint64_t patience = 2 * visitor->scenario->cluster.node.request_timeout.nanoseconds;
    if (!visitor->begun || is_done(visitor, visit) || !instant_reached(now, visit->due))
        return;
    switch (visit->state) {
    case VISIT_CONNECTING:
    case VISIT_WAITING:
        effects_close(effects, visit->link);
        give_up(visit, "no answer came", now);
        return;
    case VISIT_AWAY:
        connect_to(visitor, node, effects);
        break;
    case VISIT_READY:
        ask(visitor, node, effects);
        break;
    }
    visit->due = instant_after(now, (struct duration){patience});
}

static void take_reply(struct visitor *visitor, uint32_t node, struct bytes bytes,
                       struct instant now, struct effects *effects) {
    struct visit *visit = &visitor->visits[node];
    size_t size;
    buffer_append(&visit->input, bytes);
    if (reply_is_complete(buffer_bytes(&visit->input), &size) == REPLY_CUT)
        return;
    bool failed = visit->input.data[0] == '-';
    visit->state = VISIT_READY;
    visit->step += !failed;
    pass_left_out(visit);
    visit->due = now;
    if (failed) {
        complain(visit, buffer_bytes(&visit->input));
        visit->due = instant_after(now, duration_of_milliseconds(AGAIN_MILLISECONDS));
    }
    buffer_clear(&visit->input);
    go_on(visitor, node, now, effects);
}

static void *visitor_start(void *context, uint32_t host) {
    (void)host;
    return context;
}

/* The run asks for its findings after the world has stopped. */
static void visitor_stop(void *instance) {
    (void)instance;
}

static void visitor_step(void *instance, const struct event *event, struct effects *effects) {
    struct visitor *visitor = instance;
    effects_clear(effects);
    for (uint32_t i = 0; i < visitor->scenario->cluster.node_count; i++) {
        struct visit *visit = &visitor->visits[i];
        bool concerned = visit->state != VISIT_AWAY && visit->link.value == event->link.value;
        if (event->kind == EVENT_TIMEOUT || event->kind == EVENT_START) {
            go_on(visitor, i, event->now, effects);
        } else if (concerned && event->kind == EVENT_LINK_OPENED) {
            visit->state = VISIT_READY;
            visit->due = event->now;
            go_on(visitor, i, event->now, effects);
        } else if (concerned && event->kind == EVENT_LINK_BYTES) {
            take_reply(visitor, i, event->bytes, event->now, effects);
        } else if (concerned && event->kind == EVENT_LINK_CLOSED) {
            give_up(visit, "the connection was closed", event->now);
        }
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
    return (struct program){.context = visitor,
                            .create = visitor_start,
                            .destroy = visitor_stop,
                            .step = visitor_step,
                            .deadline = visitor_deadline};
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
