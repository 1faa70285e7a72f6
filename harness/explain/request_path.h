/* request_path: the facts of one request, from its client through the nodes and back, and the
 * faults that it met.
 *
 *     app3 --SET--> n4 --forwarded write--> n1 (paused) --write--> n2 ... n4 --OK--> app3
 *
 * Messages do not name the request that caused them. A message belongs to an attempt if it is about
 * the same key and write, and is the first of its kind that a node sends another after the attempt
 * has reached that node. Its reply belongs to the attempt too. On a hot key, this may pick the
 * identical message of a concurrent read.
 *
 *     struct request_path path = request_path_of(recording, request);
 *     if (path.has[i]) ... recording->facts[i] ...
 *     request_path_deinit(&path);
 */
#ifndef DUNLIN_HARNESS_REQUEST_PATH_H
#define DUNLIN_HARNESS_REQUEST_PATH_H

#include "harness/explain/recording.h"
#include "harness/judge/record/request_log.h"

struct request_path {
    bool *has; /* [the fact's place in the sorted recording] */
    uint32_t key;
    /* The longest time in which nothing happened to the request, and its last fact before that. */
    uint64_t longest_wait;
    const struct fact *waits_after;
};

/* The request must have been sent. */
struct request_path request_path_of(const struct recording *recording,
                                    const struct request_record *request);
void request_path_deinit(struct request_path *path);

#endif
