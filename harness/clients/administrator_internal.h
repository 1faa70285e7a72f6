/* administrator_internal: what an administrator's orders and its commands share. */
#ifndef DUNLIN_HARNESS_ADMINISTRATOR_INTERNAL_H
#define DUNLIN_HARNESS_ADMINISTRATOR_INTERNAL_H

#include "engine/base/list.h"
#include "harness/clients/administrator.h"

struct administrator {
    const struct scenario *scenario;
    struct world *world;
    struct prng prng;
    LIST_OF(struct order) orders;
    uint32_t done;
    struct buffer refusal; /* the last one of the present order */
    struct roll *roll;
    struct administrator_view view;
    struct scenario_cluster changed; /* see administrator_last_keyspaces() */
    /* administrator_commands.c */
    struct simulated_tool *tool;
    uint64_t links_made;
    uint32_t asked;                       /* the node that the present command is given */
    const struct cluster_map *const *map; /* the newest that this command has read */
    struct instant due;                   /* of the next command */
    struct instant repeat_at;             /* before that, it repeats no removal */
    struct instant now;
};

/* `map` is the one that has what the present order asked for, or one that refuses it for good. */
void administrator_note_done(struct administrator *administrator, const struct cluster_map *map);
/* Other orders may wait for a member that is lost. One that was replaced need not be given up. */
void administrator_put_losses_first(struct administrator *administrator);
/* A `change_edit` that plans the present order by the rules of the map alone. */
struct cluster_map *administrator_stage_order(const struct cluster_map *map,
                                              const void *administrator, struct buffer *problem);
/* The watch of its tool. */
void administrator_hear_exchange(void *context, const struct tool_exchange *exchange);
bool administrator_is_killed(void *context, bool is_of_job);
bool administrator_finds_serving(void *context, uint32_t node);

#endif
