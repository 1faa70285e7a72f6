/* One step of one program: what waited becomes an event, and what the program answers is
 * performed. */
#include "sim/world_internal.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"

enum { PORT_CLIENT = 7000, PORT_EPHEMERAL_MIN = 32768, PORT_EPHEMERALS = 28000 };

/* "n1:7001" is host n1; a name without a port, or an unknown name, is no host. */
static struct simulated_host *find_target(const struct world *world, struct bytes address,
                                          enum link_role *role) {
    size_t colon = address.size;
    while (colon > 0 && address.data[colon - 1] != ':')
        colon--;
    uint64_t port;
    if (colon == 0 || !text_parse_u64(bytes_slice(address, colon, address.size - colon), &port))
        return NULL;
    *role = port == PORT_CLIENT ? LINK_CLIENT : LINK_PEER;
    void *routed = id_map_get(&world->routes, hash64(address));
    if (routed != NULL)
        return routed == world ? NULL : routed;
    return world_find_host(world, bytes_slice(address, 0, colon - 1));
}

static void connect_link(struct world *world, struct simulated_host *host,
                         const struct effect *effect, struct instant at) {
    enum link_role role = LINK_PEER;
    const struct simulated_host *target = find_target(world, effect->bytes, &role);
    network_connect(&world->network, host->index, effect->link,
                    target == NULL ? NETWORK_NO_HOST : target->index, role, at);
}

static void perform_effect(struct world *world, struct simulated_host *host,
                           const struct effect *effect, struct instant at) {
    switch (effect->kind) {
    case EFFECT_CONNECT:
        connect_link(world, host, effect, at);
        break;
    case EFFECT_SEND:
        network_send(&world->network, host->index, effect->link, effect->bytes, at);
        break;
    case EFFECT_CLOSE:
        network_close(&world->network, host->index, effect->link, at);
        break;
    case EFFECT_WRITE:
    case EFFECT_ALLOCATE:
    case EFFECT_READ:
    case EFFECT_SYNC:
    case EFFECT_SYNC_DIRECTORY:
    case EFFECT_RENAME:
    case EFFECT_LINK:
    case EFFECT_REMOVE:
    case EFFECT_LIST:
        simulated_disk_submit(&host->disk, effect, at);
        break;
    case EFFECT_JOB:
        simulated_host_begin_job(host, effect, at);
        break;
    case EFFECT_NOTE:
        break;
    case EFFECT_HALT:
        buffer_clear(&host->halt_reason);
        buffer_append(&host->halt_reason, effect->bytes);
        host->halting = true;
        break;
    }
}

static void perform_effects(struct world *world, struct simulated_host *host,
                            const struct effects *effects) {
    for (size_t i = 0; i < effects->count; i++) {
        const struct effect *effect = &effects->items[i];
        rolling_hash_effect(&world->hash, world->timeline.now, host->index, effect);
        if (world->timeline.observer != NULL && world->timeline.observer->effect != NULL)
            world->timeline.observer->effect(world->timeline.observer->context, world->timeline.now,
                                             host->index, effect);
        perform_effect(world, host, effect, host->busy_until);
    }
}

static void end_step(struct world *world, struct simulated_host *host) {
    if (host->halting)
        world_end_process(world, host, CRASH_KILL);
    else
        simulated_host_set_timer(host);
}

/* The host takes over the step's effects and the event's chunk, until it wakes. */
static void hold_step(struct world *world, struct simulated_host *host, struct chunk *chunk) {
    world->holds_step = false;
    host->is_interrupted = true;
    host->held_effects = world->effects;
    host->held_chunk = chunk;
    world->effects = (struct effects){0};
    simulated_host_wake(host);
}

static void finish_held_step(struct world *world, struct simulated_host *host) {
    host->busy_until = instant_later(host->busy_until, world->timeline.now);
    perform_effects(world, host, &host->held_effects);
    simulated_host_end_interruption(host);
    end_step(world, host);
}

static void fill_remote(struct world *world, const struct delivery *delivery, struct event *event) {
    const struct link_end *other = &delivery->end->connection->ends[0];
    buffer_clear(&world->remote);
    text_append(&world->remote, world->hosts[other->host]->name);
    text_append(&world->remote, ":");
    text_append_u64(&world->remote, PORT_EPHEMERAL_MIN + other->link.value / 2 % PORT_EPHEMERALS);
    event->remote = buffer_bytes(&world->remote);
}

/* Whether the program is still to hear of what waited; fills what the host does not know. */
static bool take(struct world *world, struct simulated_host *host, const struct delivery *delivery,
                 struct event *event) {
    switch (delivery->kind) {
    case EVENT_TIMEOUT:
        return simulated_host_take_timeout(host);
    case EVENT_LINK_ACCEPTED:
        if (!network_take(&world->network, delivery, event))
            return false;
        fill_remote(world, delivery, event);
        return true;
    case EVENT_LINK_OPENED:
    case EVENT_LINK_BYTES:
    case EVENT_LINK_DRAINED:
    case EVENT_LINK_CLOSED:
        return network_take(&world->network, delivery, event);
    case EVENT_START:
    case EVENT_DISK_DONE:
    case EVENT_STOP:
    case EVENT_RELOAD:
    case EVENT_LINK_OUTDATED:
    case EVENT_TURN_ENDED:
        return true;
    }
    CHECK_UNREACHABLE("an event of unknown kind");
}

/* False when the program need not hear of it any more. */
static bool step(struct world *world, struct simulated_host *host,
                 const struct delivery *delivery) {
    struct event event = {0};
    bool taken = take(world, host, delivery, &event);
    if (taken) {
        simulated_host_fill_event(host, delivery, &event);
        world->event_count++;
        rolling_hash_event(&world->hash, world->timeline.now, host->index, &event, delivery->chunk);
        if (world->timeline.observer != NULL && world->timeline.observer->event != NULL)
            world->timeline.observer->event(world->timeline.observer->context, world->timeline.now,
                                            host->index, &event);
        effects_clear(&world->effects);
        host->program.step(host->instance, &event, &world->effects);
        simulated_host_spend(host, &world->effects);
        if (world->holds_step) {
            hold_step(world, host, delivery->chunk);
            return true;
        }
        perform_effects(world, host, &world->effects);
        end_step(world, host);
    }
    if (delivery->chunk != NULL)
        chunk_release(&world->timeline.chunks, delivery->chunk);
    return taken;
}

void world_deliver(struct world *world, const struct delivery *delivery) {
    struct simulated_host *host = world->hosts[delivery->host];
    if (host->instance == NULL) {
        if (delivery->chunk != NULL)
            chunk_release(&world->timeline.chunks, delivery->chunk);
    } else if (simulated_host_is_free(host) && !simulated_host_lines_up(host, delivery)) {
        (void)step(world, host, delivery);
    } else {
        simulated_host_defer(host, delivery);
    }
}

void world_wake_host(struct world *world, struct simulated_host *host) {
    host->wake_scheduled = false;
    if (host->paused)
        return;
    if (host->is_interrupted)
        finish_held_step(world, host);
    bool stepped = false;
    struct delivery delivery;
    while (!stepped && client_line_next(&host->clients, &host->inbox, &host->program,
                                        host->instance, world->timeline.now, &delivery))
        stepped = step(world, host, &delivery);
    /* Otherwise nothing waits but bytes that the program does not want. */
    if (stepped && host->instance != NULL)
        simulated_host_wake(host);
}
