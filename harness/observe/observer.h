/* observer: samples the state of a run's nodes into a state_log, for the views of its page.
 *
 * The observer reads the engine's own structures between two steps, and changes nothing, so the run
 * keeps its hash. Only a run that will get a page has an observer. Its owner passes on what it
 * sees:
 *
 *     struct observer *observer = observer_create(run, &names, &focus);
 *     observer_on_event(observer, at, host, event);      // before each step
 *     observer_on_entry(observer, at, host, &entry, size, &object);
 *     observer_look(observer, INSTANT_NEVER);            // after the last one
 *     state_log_append_json(observer_log(observer), &focus, &page);
 */
#ifndef DUNLIN_HARNESS_OBSERVER_H
#define DUNLIN_HARNESS_OBSERVER_H

#include "engine/cluster/peer_message.h"
#include "engine/data/entry_key.h"
#include "harness/observe/key_clocks.h"
#include "harness/observe/state_log.h"

struct event;
struct mark_hit;
struct run;

/* What the page calls things. */
struct observer_names {
    void *context;
    /* UINT32_MAX: no client uses this key. */
    uint32_t (*key)(void *context, struct bytes full_key);
    /* 0: no numbered write has made this sibling. */
    uint32_t (*write)(void *context, uint32_t key, uint32_t host, const struct sibling *sibling);
    const struct key_clocks *clocks; /* the clocks learn of each object before the observer does */
};

struct observer;

struct observer *observer_create(const struct run *run, const struct observer_names *names,
                                 const struct state_focus *focus);
void observer_destroy(struct observer *observer);
const struct state_log *observer_log(const struct observer *observer);

/* Samples what the last step, and faults before `now`, have changed. */
void observer_look(struct observer *observer, struct instant now);
void observer_on_event(struct observer *observer, struct instant at, uint32_t host,
                       const struct event *event);
/* A host or a link is about to fail or recover. */
void observer_on_fault(struct observer *observer, struct instant at);
void observer_on_mark(struct observer *observer, uint32_t host, const struct mark_hit *hit);
void observer_on_message(struct observer *observer, struct instant at, uint32_t from, uint32_t to,
                         const struct peer_message *message, size_t size);
/* A copy or a hint of `size` bytes is stored, or is removed if `object` is null. */
void observer_on_entry(struct observer *observer, struct instant at, uint32_t host,
                       const struct entry_key *entry, size_t size, const struct object *object);
void observer_on_drop(struct observer *observer, struct instant at, uint32_t host,
                      uint16_t partition);
/* Notes the key's place on the ring, and returns its number. */
uint32_t observer_place_key(struct observer *observer, struct bytes full_key);

#endif
