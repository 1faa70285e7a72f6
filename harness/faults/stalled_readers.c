#include "harness/faults/stalled_readers.h"

#include "engine/base/text.h"
#include "engine/node/core/budget.h"
#include "harness/clients/simulated_connection.h"
#include "harness/faults/injector_internal.h"

enum { READERS = 50, ECHOES = 2, WORDS_PER_PART = 64, SEND_BYTES = 64 << 10 };

struct stalled_readers {
    struct injector *injector;
    uint32_t host;
    uint64_t links_made;
    struct node_set to_dial;
    struct buffer echo;
};

static void put_echo(struct buffer *command, const struct node_config *config) {
    uint64_t size = config->memory_bytes_max / BUDGET_PARTS / WORDS_PER_PART;
    size = size < config->value_bytes_max ? size : config->value_bytes_max;
    uint8_t *word = memory_allocate_zeroed(size, 1);
    reply_put_command(command, (struct bytes[]){bytes_of_text("ECHO"), bytes_of(word, size)}, 2);
    memory_release(word);
}

static void dial(struct stalled_readers *readers, uint32_t node, struct effects *effects) {
    const char *name = readers->injector->scenario->cluster.nodes[node].name;
    for (uint32_t i = 0; i < READERS; i++) {
        struct simulated_connection connection = {0};
        connection_dial(&connection, &readers->links_made, bytes_of_text(name), effects);
    }
}

/* In pieces, as a socket would give them to the node. */
static void send_pipeline(const struct stalled_readers *readers, struct link_id link,
                          struct effects *effects) {
    struct bytes echo = buffer_bytes(&readers->echo);
    for (uint32_t i = 0; i < ECHOES; i++) {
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
    for (uint32_t node = 0; node_set_next(readers->to_dial, &node); node++)
        dial(readers, node, effects);
    readers->to_dial = (struct node_set){0};
}

static struct instant deadline(const void *instance) {
    const struct stalled_readers *readers = instance;
    return node_set_is_empty(readers->to_dial) ? INSTANT_NEVER : (struct instant){0};
}

struct program injector_stalled_readers(struct injector *injector, uint32_t host) {
    struct stalled_readers *readers = memory_allocate_zeroed(1, sizeof *readers);
    readers->injector = injector;
    readers->host = host;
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
    node_set_add(&readers->to_dial, node);
    world_ask_deadline(injector->world, readers->host);
}
