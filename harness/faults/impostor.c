#include "harness/faults/impostor.h"

#include "engine/cluster/peer_message.h"
#include "harness/faults/injector_internal.h"

#include <stdlib.h>

enum { BIRTH_SECONDS = 2 };

struct impostor {
    struct injector *injector;
    uint32_t host;
    uint32_t member;  /* that it poses as */
    bool is_foreign;  /* it has the member's addresses */
    bool is_outsider; /* it has a wrong secret */
    struct node *node;
};

struct impostor *impostor_create(struct injector *injector, uint32_t host) {
    struct impostor *impostor = calloc(1, sizeof *impostor);
    CHECK(impostor != NULL);
    *impostor = (struct impostor){.injector = injector, .host = host};
    return impostor;
}

void impostor_destroy(struct impostor *impostor) {
    free(impostor);
}

/* --- the second cluster ----------------------------------------------------------------------- */

static void *founder_create(void *context, uint32_t host) {
    const struct injector *injector = context;
    struct node_config config = *injector->nodes[host].config;
    config.map = (struct bytes){0};
    return node_create(&config);
}

static void founder_destroy(void *node) {
    node_destroy(node);
}

static void founder_step(void *node, const struct event *event, struct effects *effects) {
    node_step(node, event, effects);
}

static struct instant founder_deadline(const void *node) {
    return node_deadline(node);
}

/* Lets the founders be born once more, in a world of their own. False when they have not drawn an
 * identity, as with settings that differ. */
static bool take_foreign_disk(struct impostor *impostor, uint32_t node) {
    struct injector *injector = impostor->injector;
    const struct scenario_cluster *cluster = &injector->scenario->cluster;
    const struct program founder = {.context = injector,
                                    .create = founder_create,
                                    .destroy = founder_destroy,
                                    .step = founder_step,
                                    .deadline = founder_deadline};
    struct world_defaults defaults;
    struct node_figures figures = {0};
    world_defaults_fill(&defaults);
    struct world *world = world_create(world_hash(injector->world), &defaults);
    for (uint32_t i = 0; i < cluster->founder_count; i++)
        world_add_host(world, cluster->nodes[i].name, &founder);
    for (uint32_t i = 0; i < cluster->founder_count; i++)
        world_start_host(world, i);
    world_run_until(world, (struct instant){duration_of_seconds(BIRTH_SECONDS).nanoseconds});
    if (world_host_is_up(world, node))
        node_figures(world_program(world, node), &figures);
    world_copy_disk(injector->world, impostor->host, world, node);
    world_destroy(world);
    return figures.cluster_id != 0;
}

/* --- starting and ending ---------------------------------------------------------------------- */

static void end(struct impostor *impostor) {
    struct injector *injector = impostor->injector;
    if (world_host_is_up(injector->world, impostor->host))
        world_crash_host(injector->world, impostor->host, CRASH_KILL);
    if (impostor->is_foreign)
        mover_hand_addresses(injector->mover, impostor->member, impostor->member);
    impostor->is_foreign = impostor->is_outsider = false;
}

bool impostor_stands_for(const struct impostor *impostor, uint32_t node) {
    return impostor->member == node;
}

void impostor_end_copy(struct impostor *impostor) {
    if (!impostor->is_foreign)
        end(impostor);
}

void impostor_end_foreigner(struct impostor *impostor) {
    if (impostor->is_foreign)
        end(impostor);
}

void impostor_start_copy(struct impostor *impostor, uint32_t node) {
    struct world *world = impostor->injector->world;
    end(impostor);
    /* The host may have had a member's address. A dial of that must not reach the copy. */
    for (uint32_t i = 0; i < impostor->injector->scenario->cluster.node_count; i++)
        world_cut_links(world, i, impostor->host);
    impostor->member = node;
    world_copy_disk(world, impostor->host, world, node);
    world_start_host(world, impostor->host);
}

static void take_place(struct impostor *impostor, uint32_t node) {
    impostor->member = node;
    impostor->is_foreign = true;
    mover_hand_addresses(impostor->injector->mover, node, impostor->host);
    world_start_host(impostor->injector->world, impostor->host);
}

void impostor_start_foreigner(struct impostor *impostor, uint32_t node) {
    end(impostor);
    if (take_foreign_disk(impostor, node))
        take_place(impostor, node);
}

void impostor_start_outsider(struct impostor *impostor, uint32_t node) {
    struct world *world = impostor->injector->world;
    end(impostor);
    impostor->is_outsider = true;
    world_copy_disk(world, impostor->host, world, node);
    take_place(impostor, node);
}

/* --- the program, and its oracle -------------------------------------------------------------- */

static void judge_frames(const struct impostor *impostor, struct bytes sent) {
    struct history *history = impostor->injector->history;
    struct peer_message message;
    size_t used;
    while (peer_message_decode(sent, &used, &message) == PEER_FRAME_OK) {
        sent = bytes_slice(sent, used, sent.size - used);
        history->figures[FIGURE_IMPOSTOR_GREETINGS] += message.kind == PEER_HELLO;
        /* An outsider must not get beyond the proof. */
        bool is_proof = message.kind == PEER_PROOF || message.secret.size > 0;
        bool is_greeting = message.kind == PEER_HELLO || message.kind == PEER_INTRODUCTION;
        if (is_proof || (is_greeting && !impostor->is_outsider) ||
            (message.kind == PEER_WELCOME && message.status != PEER_OK))
            continue;
        history_fail(history,
                     VIOLATION(ORACLE_ISOLATION, world_now(impostor->injector->world),
                               .node = named(impostor->member)),
                     "%s %s has linked with a member, and sends it \"%s\"",
                     impostor->is_outsider  ? "with a wrong secret,"
                     : impostor->is_foreign ? "another cluster's"
                                            : "a copy of",
                     history->scenario->cluster.nodes[impostor->member].name,
                     peer_message_name(message.kind));
    }
}

static void step(void *instance, const struct event *event, struct effects *effects) {
    const struct impostor *impostor = instance;
    node_step(impostor->node, event, effects);
    for (size_t i = 0; i < effects->count; i++) {
        if (effects->items[i].kind == EFFECT_SEND)
            judge_frames(impostor, effects->items[i].bytes);
    }
}

static void *start(void *context, uint32_t host) {
    (void)host;
    struct impostor *impostor = context;
    struct member_config members[SCENARIO_NODES_MAX];
    struct node_config config = *impostor->injector->nodes[impostor->member].config;
    mover_read_file(impostor->injector->mover, &config, members);
    if (impostor->is_outsider)
        config.peer_secret = bytes_of_text("a guess");
    else
        injector_give_secrets(impostor->injector, impostor->member, &config);
    config.map = (struct bytes){0};
    config.note_level = config.note_level > NOTE_WARNING ? NOTE_WARNING : config.note_level;
    impostor->node = node_create(&config);
    return impostor;
}

static void stop(void *instance) {
    node_destroy(((struct impostor *)instance)->node);
}

static struct instant deadline(const void *instance) {
    return node_deadline(((const struct impostor *)instance)->node);
}

struct program impostor_program(struct impostor *impostor) {
    return (struct program){
        .context = impostor, .create = start, .destroy = stop, .step = step, .deadline = deadline};
}
