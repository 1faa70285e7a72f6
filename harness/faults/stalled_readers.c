#include "harness/faults/stalled_readers.h"

#include "engine/base/text.h"
#include "engine/node/core/budget.h"
#include "harness/clients/simulated_connection.h"
#include "harness/faults/injector_internal.h"

enum { WORDS_PER_PART = 64, SEND_BYTES = 64 << 10, GAP_MILLISECONDS = 100 };

/* The first take what the node lets them have. The later ones each add a reply to that. */
static const struct wave {
    uint32_t readers, echoes;
} WAVES[] = {{8, 8}, {20, 1}};
enum { WAVE_COUNT = sizeof WAVES / sizeof WAVES[0], LINKS_PER_WAVE = 1 << 30 };

struct stalled_readers {
    struct injector *injector;
    uint32_t host;
    uint64_t links_made[WAVE_COUNT]; /* in ranges of their own, so a link's number tells its wave */
    struct node_set to_dial[WAVE_COUNT];
    struct instant due;
    struct buffer echo;
};

static void put_echo(struct buffer *command, const struct node_config *config) {
    uint64_t size = config->memory_bytes_max / BUDGET_PARTS / WORDS_PER_PART;
    size = size < config->value_bytes_max ? size : config->value_bytes_max;
    uint8_t *word = memory_allocate_zeroed(size, 1);
    reply_put_command(command, (struct bytes[]){bytes_of_text("ECHO"), bytes_of(word, size)}, 2);
    memory_release(word);
}

static void dial(struct stalled_readers *readers, uint32_t node, uint32_t wave,
                 struct effects *effects) {
    const char *name = readers->injector->scenario->cluster.nodes[node].name;
    for (uint32_t i = 0; i < WAVES[wave].readers; i++) {
        struct simulated_connection connection = {0};
        connection_dial(&connection, &readers->links_made[wave], bytes_of_text(name), effects);
    }
}

/* In pieces, as a socket would give them to the node. */
static void send_pipeline(const struct stalled_readers *readers, struct link_id link,
                          struct effects *effects) {
    struct bytes echo = buffer_bytes(&readers->echo);
    for (uint32_t i = 0; i < WAVES[link.value / 2 / LINKS_PER_WAVE].echoes; i++) {
        for (size_t at = 0; at < echo.size; at += SEND_BYTES) {
            size_t left = echo.size - at;
            effects_send(effects, link,
                         bytes_slice(echo, at, left < SEND_BYTES ? left : SEND_BYTES));
        }
    }
    effects_send(effects, link, bytes_of_text("QUIT\r\n"));
}

static void step(void *instance, const struct event *event, struct effects *effects) {
    struct stalled_readers *readers = instance;
    if (event->kind == EVENT_LINK_OPENED)
        send_pipeline(readers, event->link, effects);
    if (!instant_reached(event->now, readers->due))
        return;
    for (uint32_t wave = 0; wave < WAVE_COUNT; wave++) {
        for (uint32_t node = 0; node_set_next(readers->to_dial[wave], &node); node++)
            dial(readers, node, wave, effects);
    }
    readers->to_dial[1] = readers->to_dial[0];
    readers->to_dial[0] = (struct node_set){0};
    readers->due = node_set_is_empty(readers->to_dial[1])
                       ? INSTANT_NEVER
                       : instant_after(event->now, duration_of_milliseconds(GAP_MILLISECONDS));
}

static struct instant deadline(const void *instance) {
    return ((const struct stalled_readers *)instance)->due;
}

struct program injector_stalled_readers(struct injector *injector, uint32_t host) {
    struct stalled_readers *readers = memory_allocate_zeroed(1, sizeof *readers);
    readers->injector = injector;
    readers->host = host;
    readers->links_made[1] = LINKS_PER_WAVE;
    put_echo(&readers->echo, &injector->scenario->cluster.node);
    injector->readers = readers;
    return lasting_program(readers, step, deadline);
}

void stalled_readers_destroy(struct stalled_readers *readers) {
    if (readers != NULL)
        buffer_deinit(&readers->echo);
    memory_release(readers);
}

void injector_stall_readers(struct injector *injector, const struct action *action, uint32_t node) {
    struct stalled_readers *readers = injector->readers;
    bool begins = action->kind == ACT_STALL_READERS;
    world_link(injector->world, node, readers->host)->unread = begins;
    world_links_changed(injector->world);
    if (!begins)
        return;
    node_set_add(&readers->to_dial[0], node);
    readers->due = (struct instant){0};
    world_ask_deadline(injector->world, readers->host);
}
