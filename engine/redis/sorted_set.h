/* sorted_set: what the commands on a sorted set share. Its members are a collection (collection.h)
 * in the order of their ranks, each with the text of its score as its value. So replies and tools
 * copy scores, and only the few that a binary search visits are converted.
 *
 *     struct collection *members = key_call_edit(call, VALUE_ZSET);
 *     uint32_t rank;
 *     if (sorted_set_find(call->runner, name, &rank))
 *         resp_put_double(call->out, call->protocol, members->items[rank].value);
 *
 * The functions work on the runner's open collection, and add their work to its meter.
 */
#ifndef DUNLIN_REDIS_SORTED_SET_H
#define DUNLIN_REDIS_SORTED_SET_H

#include "engine/redis/key_call.h"
#include "engine/redis/script_host.h"

/* A place between two members: before those that equal it, or after them. What it lacks, the score
 * or the name, is not compared. */
struct sorted_bound {
    bool has_score, has_name, is_after;
    struct score score;
    struct bytes name;
};

/* Reads a word of a command. */
enum score_form sorted_set_parse(struct key_runner *runner, struct bytes word, struct score *score);
struct score sorted_set_score_at(struct key_runner *runner, uint32_t rank);
/* This function may walk all members, so a loop around it must watch the meter. */
MUST_USE bool sorted_set_find(struct key_runner *runner, struct bytes name, uint32_t *rank);
/* How many members lie before the bound. */
uint32_t sorted_set_rank_of(struct key_runner *runner, const struct sorted_bound *bound);
/* Adds a member that the set lacks. Its value is the text of the score. */
void sorted_set_insert(struct key_runner *runner, struct collection_field member,
                       struct score score);

#endif
