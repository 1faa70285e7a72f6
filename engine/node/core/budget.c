#include "engine/node/core/budget.h"

#include "engine/base/memory.h"

enum { LINE_CAPACITY_MIN = 16 };

void budget_init(struct budget *budget, uint64_t bytes_max) {
    uint64_t part = bytes_max / BUDGET_PARTS;
    *budget = (struct budget){.bytes_max = bytes_max, .replies_most = part, .peers_most = part};
    uint64_t large = part / 2 < BUDGET_LARGE_MOST ? part / 2 : BUDGET_LARGE_MOST;
    budget->rooms[BUDGET_INPUT].most = part / 2;
    budget->pieces_most = part / 4;
    budget->queued_most = part / 4;
    budget->tails_most = part / 4;
    budget->rooms[BUDGET_WRITES].most = large / 2;
    budget->rooms[BUDGET_LARGE].most = large - large / 2;
    budget->asked_most = 2 * large;
    budget->rooms[BUDGET_SMALL].most = part - large - budget->tails_most;
}

void budget_deinit(struct budget *budget) {
    for (uint32_t i = 0; i < BUDGET_ROOMS; i++)
        memory_release(budget->rooms[i].line);
    *budget = (struct budget){0};
}

static bool fits(const struct budget *budget, enum budget_room_kind kind, uint64_t bytes) {
    const struct budget_room *room = &budget->rooms[kind];
    /* A large read ends in a large reply. */
    if (kind == BUDGET_LARGE &&
        (budget->replies >= budget->replies_most || budget->asked > budget->asked_most))
        return false;
    return room->taken + bytes <= room->most || room->taken == 0;
}

bool budget_take(struct budget *budget, enum budget_room_kind kind, uint64_t bytes,
                 bool is_served) {
    struct budget_room *room = &budget->rooms[kind];
    if ((room->count > 0 && !is_served) || !fits(budget, kind, bytes))
        return false;
    room->taken += bytes;
    return true;
}

void budget_take_anyway(struct budget *budget, enum budget_room_kind kind, uint64_t bytes) {
    budget->rooms[kind].taken += bytes;
}

void budget_give(struct budget *budget, enum budget_room_kind kind, uint64_t bytes) {
    CHECK(budget->rooms[kind].taken >= bytes);
    budget->rooms[kind].taken -= bytes;
}

static void grow(struct budget_room *room) {
    size_t capacity = room->capacity == 0 ? LINE_CAPACITY_MIN : 2 * room->capacity;
    struct budget_waiter *line = memory_allocate(capacity * sizeof *line);
    for (size_t i = 0; i < room->count; i++)
        line[i] = room->line[(room->first + i) & (room->capacity - 1)];
    memory_release(room->line);
    room->line = line;
    room->first = 0;
    room->capacity = capacity;
}

void budget_wait(struct budget *budget, enum budget_room_kind kind, struct link_id link,
                 uint64_t bytes) {
    struct budget_room *room = &budget->rooms[kind];
    if (room->count == room->capacity)
        grow(room);
    room->line[(room->first + room->count) & (room->capacity - 1)] =
        (struct budget_waiter){.link = link, .bytes = bytes};
    room->count++;
}

static struct budget_waiter *waiter_at(const struct budget_room *room, size_t place) {
    return &room->line[(room->first + place) & (room->capacity - 1)];
}

void budget_put_last_first(struct budget *budget, enum budget_room_kind kind) {
    struct budget_room *room = &budget->rooms[kind];
    struct budget_waiter last = *waiter_at(room, room->count - 1);
    room->first = (room->first - 1) & (room->capacity - 1);
    *waiter_at(room, 0) = last;
}

/* Deadlines pass in the order of the line, so the link is near its front. */
void budget_leave_line(struct budget *budget, enum budget_room_kind kind, struct link_id link) {
    struct budget_room *room = &budget->rooms[kind];
    size_t place = 0;
    while (place < room->count && waiter_at(room, place)->link.value != link.value)
        place++;
    CHECK(place < room->count);
    for (; place > 0; place--)
        *waiter_at(room, place) = *waiter_at(room, place - 1);
    room->first = (room->first + 1) & (room->capacity - 1);
    room->count--;
}

bool budget_next(struct budget *budget, enum budget_room_kind kind, struct link_id *link) {
    struct budget_room *room = &budget->rooms[kind];
    if (room->count == 0 || !fits(budget, kind, room->line[room->first].bytes))
        return false;
    *link = room->line[room->first].link;
    room->first = (room->first + 1) & (room->capacity - 1);
    room->count--;
    return true;
}

uint64_t budget_replies_share(const struct budget *budget) {
    uint64_t left =
        budget->replies < budget->replies_most ? budget->replies_most - budget->replies : 0;
    return left / 2 < BUDGET_SEND_TOLD ? BUDGET_SEND_TOLD : left / 2;
}

uint64_t budget_used(const struct budget *budget) {
    return budget->pieces + budget->queued + budget->slack + budget->replies + budget->peers +
           budget_operations(budget);
}

uint64_t budget_operations(const struct budget *budget) {
    uint64_t taken = budget->tails;
    for (uint32_t i = 0; i < BUDGET_ROOMS; i++)
        taken += budget->rooms[i].taken;
    return taken;
}

void budget_note_peak(struct budget *budget) {
    uint64_t used = budget_used(budget);
    if (used > budget->used_most)
        budget->used_most = used;
}
