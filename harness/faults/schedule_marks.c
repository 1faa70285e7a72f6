/* Faults that wait for a mark. They are drawn with all others, as if the mark came at their `at`,
 * and stand aside. When it comes, their actions are moved by the time that has passed, and the node
 * that reached the mark takes the place of `marked`. */
#include "harness/faults/schedule_internal.h"

void schedule_set_aside(struct schedule *schedule) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < schedule->count; i++) {
        if (schedule->items[i].settings->when.is_set)
            *LIST_ADD(&schedule->waiting) = schedule->items[i];
        else
            schedule->items[kept++] = schedule->items[i];
    }
    schedule->count = kept;
}

/* The other side of a partition or a link was named before it was known who is on this one. */
static void put_host(struct host_set *side, struct host_set *other, uint32_t name, uint32_t host) {
    if (!host_set_has(side, name))
        return;
    host_set_remove(side, name);
    host_set_add(side, host);
    if (!host_set_has(other, name))
        host_set_remove(other, host);
}

/* Behind all that are due no later: those may have been performed already. */
void schedule_insert(struct schedule *schedule, struct action action, uint32_t node,
                     uint32_t sender) {
    uint32_t place = schedule->count;
    action.marked = node;
    put_host(&action.from, &action.to, HOST_MARKED, node);
    put_host(&action.to, &action.from, HOST_MARKED, node);
    put_host(&action.from, &action.to, HOST_SENDER, sender);
    put_host(&action.to, &action.from, HOST_SENDER, sender);
    (void)LIST_ADD(schedule);
    for (; place > 0 && schedule->items[place - 1].at > action.at; place--)
        schedule->items[place] = schedule->items[place - 1];
    schedule->items[place] = action;
}

void schedule_name_master(struct schedule *schedule, uint32_t fault, uint32_t node) {
    for (struct action *one = schedule->items; one < schedule->items + schedule->count; one++) {
        if (one->fault != fault)
            continue;
        put_host(&one->from, &one->to, HOST_MASTER, node);
        put_host(&one->to, &one->from, HOST_MASTER, node);
    }
}

static void release(struct schedule *schedule, const struct mark_wait *wait) {
    for (uint32_t i = 0; i < schedule->waiting.count; i++) {
        struct action action = schedule->waiting.items[i];
        if (&action.settings->when != wait->when)
            continue;
        action.at += wait->due - wait->from;
        schedule_insert(schedule, action, wait->node, HOST_SENDER);
    }
}

bool schedule_hear_mark(struct schedule *schedule, uint32_t mark, uint32_t node, uint64_t now) {
    bool any = false;
    for (uint32_t i = 0; i < schedule->waits.count; i++) {
        if (!mark_wait_hear(&schedule->waits.items[i], mark, node, now))
            continue;
        release(schedule, &schedule->waits.items[i]);
        any = true;
    }
    return any;
}
