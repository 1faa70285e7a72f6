#include "harness/judge/oracles/matching.h"

void matching_init(struct matching *matching, uint32_t seeker_count, uint32_t partner_count) {
    *matching = (struct matching){
        .seekers = memory_allocate_zeroed(seeker_count + 1, sizeof *matching->seekers),
        .partners = memory_allocate_zeroed(partner_count + 1, sizeof *matching->partners),
        .seeker_count = seeker_count};
}

void matching_deinit(struct matching *matching) {
    for (uint32_t i = 0; i < matching->seeker_count; i++)
        LIST_DEINIT(&matching->seekers[i].fits);
    LIST_DEINIT(&matching->queue);
    memory_release(matching->seekers);
    memory_release(matching->partners);
}

void matching_allow(struct matching *matching, uint32_t seeker, uint32_t partner) {
    *LIST_ADD(&matching->seekers[seeker].fits) = partner + 1;
}

/* Each seeker on the way to this free partner takes the one that it wanted, and frees its own. */
static void move_on(struct matching *matching, uint32_t free) {
    while (free != 0) {
        struct partner *partner = &matching->partners[free - 1];
        struct seeker *seeker = &matching->seekers[partner->wanted_by - 1];
        uint32_t former = seeker->partner;
        partner->taken_by = partner->wanted_by;
        seeker->partner = free;
        free = former;
    }
}

bool matching_serve(struct matching *matching, uint32_t seeker) {
    matching->queue.count = 0;
    *LIST_ADD(&matching->queue) = seeker + 1;
    for (uint32_t next = 0; next < matching->queue.count; next++) {
        uint32_t asker = matching->queue.items[next];
        const struct seeker *asking = &matching->seekers[asker - 1];
        for (uint32_t i = 0; i < asking->fits.count; i++) {
            struct partner *partner = &matching->partners[asking->fits.items[i] - 1];
            if (partner->search == seeker + 1)
                continue;
            partner->search = seeker + 1;
            partner->wanted_by = asker;
            if (partner->taken_by == 0) {
                move_on(matching, asking->fits.items[i]);
                return true;
            }
            *LIST_ADD(&matching->queue) = partner->taken_by;
        }
    }
    return false;
}
