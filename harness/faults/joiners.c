#include "harness/faults/joiners.h"

#include "harness/clients/simulated_connection.h"
#include "harness/faults/injector_internal.h"

enum { LOOK_EVERY_MILLISECONDS = 50, ASK_EVERY_MILLISECONDS = 500, PATIENCE_SECONDS = 3 };

enum joiner_phase { NOT_WAITING, RESTING, READING_MAP, TELLING };

struct joiner {
    enum joiner_phase phase;
    struct simulated_connection connection;
    struct instant due; /* the next question, or the end of its patience */
    uint64_t signs;
};

struct joiners {
    struct injector *injector;
    uint32_t host;
    struct prng prng;
    uint64_t links_made;
    struct instant due;
    struct joiner nodes[];
};

static uint32_t node_count(const struct joiners *joiners) {
    return joiners->injector->scenario->cluster.node_count;
}

static struct bytes name_of(const struct injector *injector, uint32_t node) {
    return bytes_of_text(injector->scenario->cluster.nodes[node].name);
}

static bool is_planned(const struct cluster_map *map, struct bytes name) {
    const struct map_contents *contents = cluster_map_contents(map);
    bool is = false;
    for (uint32_t i = 0; i < contents->staged_count; i++)
        is |= bytes_equal(contents->staged[i].member.name, name);
    return is;
}

static void rest(struct joiner *joiner, struct instant now) {
    joiner->phase = RESTING;
    joiner->due = instant_after(now, duration_of_milliseconds(ASK_EVERY_MILLISECONDS));
}

/* The next round asks another node. */
static void give_up_node(struct joiner *joiner, struct instant now, struct effects *effects) {
    connection_hang_up(&joiner->connection, effects);
    rest(joiner, now);
}

static void tell(struct joiner *joiner, const char *word, struct bytes what,
                 struct effects *effects) {
    const struct bytes words[] = {bytes_of_text("DMAP"), bytes_of_text(word), what};
    joiner->phase = TELLING;
    connection_ask(&joiner->connection, words, 3, effects);
}

static void take_map(struct joiners *joiners, uint32_t node, const struct cluster_map *map,
                     struct instant now, struct effects *effects) {
    struct injector *injector = joiners->injector;
    struct joiner *joiner = &joiners->nodes[node];
    struct bytes name = name_of(injector, node);
    if (cluster_map_contents(map)->version > 1)
        roll_note(injector->roll, MAP_ADD, node, map);
    if (is_planned(map, name)) {
        joiner->signs++;
        tell(joiner, "JOINING", name, effects);
        return;
    }
    struct cluster_map *next = administrator_plan_to_add(injector->scenario, map, node);
    if (next != NULL)
        tell(joiner, "PROPOSE", cluster_map_bytes(next), effects);
    else
        give_up_node(joiner, now, effects);
    cluster_map_destroy(next);
}

static void take_reply(struct joiners *joiners, uint32_t node, struct instant now,
                       struct effects *effects) {
    struct joiner *joiner = &joiners->nodes[node];
    struct reply_reader reader = {0};
    struct reply reply;
    if (connection_next_reply(&joiner->connection, &reader.bytes) == REPLY_CUT ||
        reply_next(&reader, &reply) != REPLY_WHOLE)
        return;
    if (reply.kind == REPLY_ERROR) {
        give_up_node(joiner, now, effects);
    } else if (joiner->phase == TELLING) {
        rest(joiner, now);
    } else {
        struct buffer problem = {0};
        struct cluster_map *map = cluster_map_decode(reply.text, &problem);
        CHECK(map != NULL);
        take_map(joiners, node, map, now, effects);
        cluster_map_destroy(map);
    }
}

static void ask_for_map(struct joiner *joiner, struct effects *effects) {
    struct bytes word = bytes_of_text("DMAP");
    connection_ask(&joiner->connection, &word, 1, effects);
}

static void on_time(struct joiners *joiners, uint32_t node, struct instant now,
                    struct effects *effects) {
    struct joiner *joiner = &joiners->nodes[node];
    if (!instant_reached(now, joiner->due))
        return;
    if (joiner->phase != RESTING) {
        give_up_node(joiner, now, effects);
        return;
    }
    joiner->phase = READING_MAP;
    joiner->due = instant_after(now, duration_of_seconds(PATIENCE_SECONDS));
    if (connection_is_dialled(&joiner->connection)) {
        ask_for_map(joiner, effects);
        return;
    }
    uint32_t asked = prng_below(&joiners->prng, node_count(joiners));
    if (!roll_needs(joiners->injector->roll, asked))
        asked %= joiners->injector->scenario->cluster.founder_count;
    connection_dial(&joiner->connection, &joiners->links_made, name_of(joiners->injector, asked),
                    effects);
}

static void step_joiner(struct joiners *joiners, uint32_t node, const struct event *event,
                        struct effects *effects) {
    struct joiner *joiner = &joiners->nodes[node];
    enum connection_news news = connection_hear(&joiner->connection, event);
    if (!injector_joiner_waits(joiners->injector, node)) {
        connection_hang_up(&joiner->connection, effects);
        joiner->phase = NOT_WAITING;
    } else if (joiners->injector->meant_down[node] || news == CONNECTION_CLOSED) {
        give_up_node(joiner, event->now, effects);
    } else if (news == CONNECTION_OPENED) {
        ask_for_map(joiner, effects);
    } else if (news == CONNECTION_BYTES) {
        take_reply(joiners, node, event->now, effects);
    } else {
        on_time(joiners, node, event->now, effects);
    }
}

static void step(void *instance, const struct event *event, struct effects *effects) {
    struct joiners *joiners = instance;
    joiners->due = INSTANT_NEVER;
    for (uint32_t node = 0; node < node_count(joiners); node++) {
        step_joiner(joiners, node, event, effects);
        if (joiners->nodes[node].phase != NOT_WAITING)
            joiners->due =
                instant_after(event->now, duration_of_milliseconds(LOOK_EVERY_MILLISECONDS));
    }
}

static struct instant deadline(const void *instance) {
    return ((const struct joiners *)instance)->due;
}

struct program injector_joiners(struct injector *injector, uint32_t host) {
    size_t size = injector->scenario->cluster.node_count * sizeof(struct joiner);
    struct joiners *joiners = memory_allocate_zeroed(1, sizeof *joiners + size);
    joiners->injector = injector;
    joiners->host = host;
    world_stream(injector->world, 0, "joiners", &joiners->prng);
    injector->joiners = joiners;
    return lasting_program(joiners, step, deadline);
}

void joiners_destroy(struct joiners *joiners) {
    for (uint32_t node = 0; joiners != NULL && node < node_count(joiners); node++)
        connection_deinit(&joiners->nodes[node].connection);
    memory_release(joiners);
}

void injector_arrive(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    struct joiners *joiners = injector->joiners;
    if (joiners->nodes[node].phase != NOT_WAITING)
        return;
    joiners->nodes[node].phase = RESTING;
    joiners->due = (struct instant){0};
    world_ask_deadline(injector->world, joiners->host);
}

bool injector_joiner_waits(const struct injector *injector, uint32_t node) {
    return injector->joiners != NULL && injector->joiners->nodes[node].phase != NOT_WAITING &&
           roll_is_outside(injector->roll, node);
}

uint64_t injector_joiner_signs(const struct injector *injector, uint32_t node) {
    return injector->joiners == NULL ? 0 : injector->joiners->nodes[node].signs;
}

bool injector_joiner_fits(const struct injector *injector, uint32_t node,
                          const struct cluster_map *map) {
    struct cluster_map *next = administrator_plan_to_add(injector->scenario, map, node);
    bool fits = next != NULL || is_planned(map, name_of(injector, node));
    cluster_map_destroy(next);
    return fits;
}

void injector_add_joiner_by_hand(struct injector *injector, uint32_t node) {
    injector->joiners->nodes[node].phase = NOT_WAITING;
    administrator_ask(injector->administrators[injector->orders++ % ADMINISTRATORS], MAP_ADD, node);
}
