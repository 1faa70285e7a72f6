/* tickets: the disk operations of a store that are under way, and the function that completes each.
 *
 *     draw a ticket --> effect --> the host works --> store_on_disk() --> wait->complete()
 *
 * A disk_wait is part of the struct that asks for an operation, so no memory is allocated for one.
 * A new kind of operation needs nothing but a wait with a function of its own.
 *
 *     output->sync_wait = (struct disk_wait){.complete = on_synced, .owner = output};
 *     effects_sync(effects, tickets_draw(&store->tickets, &output->sync_wait), output->file);
 */
#ifndef DUNLIN_STORE_TICKETS_H
#define DUNLIN_STORE_TICKETS_H

#include "engine/base/check.h"
#include "engine/base/effect.h"
#include "engine/base/event.h"
#include "engine/base/id_map.h"

struct store;
struct disk_wait;

/* Takes the outcome of an operation. Its wait may be used again at once. */
typedef void disk_completion(struct store *store, struct disk_wait *wait,
                             const struct disk_done *done, struct effects *effects);

struct disk_wait {
    disk_completion *complete;
    void *owner;  /* null where there is only one wait that the function completes */
    bool pending; /* the operation is under way */
    uint32_t looks; /* of store_disk_watch.h that have met it */
};

struct tickets {
    uint64_t first, next; /* drawn so far: from first, below next */
    struct id_map waiting;
};

static inline void tickets_init(struct tickets *tickets, uint64_t first) {
    *tickets = (struct tickets){.first = first, .next = first};
}
static inline void tickets_deinit(struct tickets *tickets) {
    id_map_deinit(&tickets->waiting);
}

static inline uint64_t tickets_draw(struct tickets *tickets, struct disk_wait *wait) {
    CHECK(!wait->pending);
    wait->pending = true;
    wait->looks = 0;
    id_map_put(&tickets->waiting, tickets->next, wait);
    return tickets->next++;
}

/* Null when no operation with this ticket is under way. */
static inline struct disk_wait *tickets_take(struct tickets *tickets, uint64_t ticket) {
    struct disk_wait *wait = id_map_remove(&tickets->waiting, ticket);
    if (wait != NULL)
        wait->pending = false;
    return wait;
}

static inline bool tickets_drew(const struct tickets *tickets, uint64_t ticket) {
    return ticket >= tickets->first && ticket < tickets->next;
}

#endif
