/* inspector_internal: what the files of the inspector share.
 *
 *     inspector.c            the client: its links, questions and answers
 *     inspector_findings.c   what each owner of each key holds at the end, and whether they agree
 */
#ifndef DUNLIN_HARNESS_INSPECTOR_INTERNAL_H
#define DUNLIN_HARNESS_INSPECTOR_INTERNAL_H

#include "harness/clients/inspector.h"
#include "harness/clients/simulated_connection.h"

enum { UNDER_WAY_MAX = 16 };

struct question {
    uint32_t key, owner; /* which of the key's owners */
    struct instant asked;
    bool sample;
    bool selects; /* the reply to a SELECT comes first */
};

struct inspector_link {
    struct simulated_connection connection;
    struct question under_way[UNDER_WAY_MAX];
    uint32_t first, count;
    uint32_t next_key; /* how far the final inspection has come with this node */
    bool has_asked;    /* in this pass over the keys, so another pass may find something to ask */
    bool has_left_database_0;
};

struct inspector {
    struct inspector_setup setup;
    struct prng prng;
    struct instant due, next_sample;
    uint64_t links_made;
    bool inspecting;
    uint32_t answers_due;
    struct instant last_answer;
    uint64_t *digests;             /* [key][NODE_REPLICAS_MAX]; 0: not answered */
    struct final_answer **answers; /* likewise */
    struct replica_state state;
    struct buffer scratch;
    struct inspector_link links[]; /* one for each node */
};

/* The node that is this one of the key's owners; NO_OWNER behind the last. */
uint32_t inspector_owner_of(const struct inspector *inspector, uint32_t key, uint32_t owner);
uint32_t inspector_owner_count(const struct inspector *inspector, uint32_t key);
bool inspector_was_written(const struct inspector *inspector, uint32_t key);
bool inspector_is_answered(const struct inspector *inspector, uint32_t key, uint32_t owner);
/* Keeps inspector->state as the answer to this question of the final inspection. */
void inspector_keep_final(struct inspector *inspector, const struct question *question);
/* Takes an error as the last word of an owner that will never have another. */
void inspector_keep_refusal(struct inspector *inspector, const struct question *question,
                            struct bytes refusal);

#endif
