/* node_story: what a real node did in a step, a line each.
 *
 *     [   12.345678] step 4711  10.0.0.9:50412 > SET cart:7 (5 bytes)
 *     [   12.345678] step 4711  stores cart:7: 9f3a11c0:12 (5 bytes)
 *     [   12.345678] step 4711  sends 10.0.0.2:8000 "write" of cart:7
 *
 * Without `shows_values` the story has keys, but no value and no other argument of a command.
 *
 *     struct node_story story = {.key = bytes_of_text("cart:7"), .has_key = true};
 *     node_story_tell_event(&story, step, &event, &text); // for every step, from the first
 */
#ifndef DUNLIN_HARNESS_NODE_STORY_H
#define DUNLIN_HARNESS_NODE_STORY_H

#include "engine/base/effect.h"
#include "engine/base/id_map.h"
#include "engine/base/mark.h"

struct node_story {
    struct bytes key;
    bool has_key;
    bool has_details; /* else only the node's log */
    bool shows_values;
    struct duration from;
    struct id_map links; /* what has come of their commands and messages so far */
};

struct told_step {
    uint64_t number;
    struct duration at; /* since the node's start */
};

void node_story_deinit(struct node_story *story);
/* These are two functions, so that the event of a step that never ends is told too. */
void node_story_tell_event(struct node_story *story, struct told_step step,
                           const struct event *event, struct buffer *to);
void node_story_tell_effects(struct node_story *story, struct told_step step,
                             const struct mark_log *marks, const struct effects *effects,
                             struct buffer *to);

#endif
