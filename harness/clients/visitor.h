/* visitor: a client that comes after the run, and has each node write and read in each keyspace.
 *
 *     SET visitor:n2 ... --> OK --> GET visitor:n2 --> a value --> the next keyspace --> done
 *          ^----- an error, or no answer: again a little later -----'
 *
 * Whatever faults a cluster has met, every node must serve again once they are over.
 *
 *     struct visitor *visitor = visitor_create(scenario, world);
 *     visitor_begin(visitor, may_ask);                     // its host has been started
 *     ... run the world ... visitor_is_done(visitor)
 *     visitor_complaint(visitor, &text);                   // what a node said last
 */
#ifndef DUNLIN_HARNESS_VISITOR_H
#define DUNLIN_HARNESS_VISITOR_H

#include "harness/scenario/scenario.h"

struct visitor;

struct visitor *visitor_create(const struct scenario *scenario, struct world *world);
void visitor_destroy(struct visitor *visitor);
struct program visitor_program(struct visitor *visitor);
/* Nodes that are no members are not visited. */
struct run;
void visitor_skip(struct visitor *visitor, const struct run *run,
                  bool (*has_node)(const struct run *run, uint32_t node));
/* Nor is a key for which `may_ask` is false. */
void visitor_begin(struct visitor *visitor,
                   bool (*may_ask)(const struct run *run, uint32_t node, struct bytes key));
/* Whether some node has yet to answer about a key for which this is true. */
bool visitor_waits_for(const struct visitor *visitor,
                       bool (*holds)(const struct run *run, uint32_t node, struct bytes key));
bool visitor_is_done(const struct visitor *visitor);
void visitor_complaint(const struct visitor *visitor, struct buffer *to);

#endif
