#include "engine/node/core/map_promises.h"

_Static_assert((int)ATOMICITY_AUTO == (int)MAP_ATOMICITY_AUTO &&
                   (int)ATOMICITY_BEST_EFFORT == (int)MAP_BEST_EFFORT &&
                   (int)ATOMICITY_REFUSE == (int)MAP_REFUSES_BEST_EFFORT,
               "the setting and the map have the same numbers");

struct map_keyspace promises_for_map(const struct keyspace_config *config) {
    return (struct map_keyspace){.name = config->name,
                                 .prefix = config->prefix,
                                 .n = config->n,
                                 .r = config->r,
                                 .w = config->w,
                                 .dw = config->dw,
                                 .pr = config->pr,
                                 .pw = config->pw,
                                 .centres = config->centres,
                                 .r_place = config->r_place,
                                 .w_place = config->w_place,
                                 .sloppy = config->sloppy,
                                 .strict = config->strict,
                                 .atomicity = (enum map_atomicity)config->atomicity,
                                 .siblings_are_errors = config->siblings == KEYSPACE_ERROR};
}

struct keyspace_config promises_from_map(const struct map_keyspace *keyspace) {
    return (struct keyspace_config){.name = keyspace->name,
                                    .prefix = keyspace->prefix,
                                    .n = keyspace->n,
                                    .r = keyspace->r,
                                    .w = keyspace->w,
                                    .dw = keyspace->dw,
                                    .pr = keyspace->pr,
                                    .pw = keyspace->pw,
                                    .centres = keyspace->centres,
                                    .r_place = keyspace->r_place,
                                    .w_place = keyspace->w_place,
                                    .sloppy = keyspace->sloppy,
                                    .strict = keyspace->strict,
                                    .atomicity = (enum keyspace_atomicity)keyspace->atomicity,
                                    .siblings = keyspace->siblings_are_errors ? KEYSPACE_ERROR
                                                                              : KEYSPACE_WINNER};
}
