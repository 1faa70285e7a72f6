/* objects: writes and merges that must succeed, with texts as values.
 *
 *     objects_merge(&left, &right);
 *     assert_true(objects_hold(&left, "v"));
 */
#ifndef DUNLIN_TESTS_OBJECTS_H
#define DUNLIN_TESTS_OBJECTS_H

#include "engine/data/object/object.h"

static const struct version_vector NOTHING = {0};

/* Holds the bodies that merges have joined, until a test clears it. */
extern struct arena objects_arena;

/* A put of a text with what the client had seen; gives back the dot. */
struct dot objects_put(struct object *object, uint64_t actor, const struct version_vector *seen,
                       const char *value, uint64_t at);
void objects_merge(struct object *object, const struct object *other);
bool objects_hold(const struct object *object, const char *value);
void objects_assert_same(const struct object *left, const struct object *right);

#endif
