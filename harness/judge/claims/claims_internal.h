/* claims_internal: what the files of claims.h share. */
#ifndef DUNLIN_HARNESS_CLAIMS_INTERNAL_H
#define DUNLIN_HARNESS_CLAIMS_INTERNAL_H

#include "harness/judge/claims/evidence.h"
#include "harness/judge/ledger/generations.h"

/* A key_standing, with sets of nodes in place of its owners. */
struct roles {
    struct key_standing standing;
    struct keyspace_config keyspaces[2]; /* what `standing` points to */
    struct node_set was, will, owners, leaving, uncounted;
};

/* What one version of a node's record of the cluster map says. */
struct map_record {
    uint64_t sequence, version;
    struct ballot promised, accepted;
};

struct adoption {
    uint64_t version, at;
};

enum suspicion {
    SUSPICION_LACKS_VERSION,  /* the node lacks what another copy has */
    SUSPICION_UNHEARD_DELETE, /* another copy has not heard of the node's tombstone */
    SUSPICIONS
};

/* Keys of one partition. */
struct suspects {
    uint32_t *items;
    uint32_t count, capacity;
    uint64_t change; /* the ledger's change_count when the keys were found */
};

struct claimant {
    uint64_t started_at;
    struct timestamp promised;
    uint64_t *sessions_begun;           /* by peer */
    LIST_OF(struct adoption) adoptions; /* by this process */
    LIST_OF(struct map_record) map_records;
    struct suspects (*suspects)[SUSPICIONS]; /* by partition; null: none were sought */
    struct evidence evidence;
};

struct claims {
    struct history *history;
    struct beliefs beliefs;
    struct ledger *ledger; /* the history's */
    struct claimant *nodes;
    struct timestamp most_promised; /* by any node so far */
    struct timestamp most_minted;   /* likewise */
    struct timestamp forgotten;     /* the later, when all members lost their disks */
    bool has_former_disk;           /* An old disk has returned since then. */
    struct timestamp *most_known, *most_watermark; /* maxima over all nodes, by partition */
    uint32_t *sample_keys; /* by partition: the first key that clients may use, plus one */
    uint64_t newest_map;
    bool is_reading;       /* a disk is being read */
    struct disk_fate fate; /* what happened to that disk */
    bool has_failed;
    struct falsehood falsehood;
    struct object object;
};

static inline uint64_t claims_now(const struct claims *claims) {
    return claims->beliefs.now(claims->beliefs.context).nanoseconds;
}

/* Whether the node adopted a map in this step. If so, a claim that is wrong by the new map may have
 * been right earlier in the step. */
static inline bool claims_has_new_map(const struct claims *claims, uint32_t node) {
    const struct claimant *claimant = &claims->nodes[node];
    return claimant->adoptions.count > 0 &&
           claimant->adoptions.items[claimant->adoptions.count - 1].at == claims_now(claims);
}

/* Whether some node has claimed to know this time in the key's partition. */
static inline bool claims_is_known(const struct claims *claims, uint32_t key, struct timestamp at) {
    return !timestamp_is_later(
        at, claims->most_known[ledger_named_key(claims->ledger, key)->partition]);
}

/* Whether some node's watermark has passed the version. */
static inline bool claims_is_passed(const struct claims *claims, const struct version *version) {
    uint32_t partition = claims->ledger->keys[version->key].partition;
    return !timestamp_is_later(version->at, claims->most_watermark[partition]);
}

static inline bool copy_is_doubtful(const struct copy *copy) {
    return copy != NULL && copy->is_doubtful;
}

/* An old or damaged disk may bring back hints that were delivered. */
static inline bool claims_is_sound_hint(const struct claims *claims, const struct copy *copy) {
    return copy->target != AS_DATA && !copy->is_doubtful &&
           truth_data_lost_at(claims->history, copy->node) == 0;
}

/* The owners that stay, also in the cluster. */
static inline struct node_set roles_staying(const struct roles *roles) {
    return node_set_minus(node_set_common(roles->was, roles->will), roles->leaving);
}

/* --- claims.c */

/* SCENARIO_NODES_MAX when no node has this id. */
uint32_t claims_node_of(const struct claims *claims, uint64_t id);
const char *claims_name(const struct claims *claims, uint32_t node);
/* Finds the roles by the map that the node goes by. False when the node does not serve. */
bool claims_roles(const struct claims *claims, uint32_t node, uint32_t key, struct roles *roles);
/* Whether the node's map has `other`, and has not given it up. */
bool claims_relies_on(const struct claims *claims, uint32_t node, uint32_t other);
/* Whether the cluster must not lose the version, even if no client was told that it is written. */
bool claims_must_keep(const struct version *version, const struct roles *roles);
/* Whether a node has lost the version without noticing, and so vouches for what it lacks. */
bool claims_was_lost_unnoticed(const struct claims *claims, const struct version *version);
/* " n1 n2", or " no node" */
void claims_append_nodes(const struct claims *claims, struct node_set nodes, struct buffer *to);
/* "it lacks #12 of k3, which n1 has held since 1.500000 s" */
void claims_append_lack(const struct claims *claims, const struct copy *holder,
                        const struct held_sibling *sibling, struct buffer *to);
/* " (streaming from n1 n2 to n2 n3)"; nothing when the key does not move. */
void claims_append_move(const struct claims *claims, const struct roles *roles, struct buffer *to);
/* Returns the falsehood, empty, for the caller to put into words before claims_fail(). Null when
 * the oracle is not checked, or the run has failed already. */
struct falsehood *claims_refute(struct claims *claims, enum oracle oracle, uint32_t node,
                                const struct version *version);
/* Each function that refutes a claim is a rule of its own (violation.h). */
#define claims_fail(claims, oracle) claims_fail_rule(claims, oracle, __func__)
void claims_fail_rule(struct claims *claims, enum oracle oracle, const char *rule);
/* For a claim about no key, with the verdict's words after the node's name. */
#define CLAIMS_REFUTE(claims, oracle, who, words, ...)                                             \
    history_fail((claims)->history, VIOLATION(oracle, {claims_now(claims)}, .node = named(who)),   \
                 "%s " words, claims_name(claims, who), __VA_ARGS__)

/* --- claims_copies.c */

/* Appends the entry key under which the store has the copy (entry_key.h). */
void claims_append_entry_name(const struct claims *claims, uint32_t key, uint32_t target,
                              struct buffer *to);
bool claims_is_in_range(const struct claims *claims, uint32_t key, uint32_t target,
                        struct bytes from, struct bytes to);

/* --- claims_suspects.c */

/* The keys of the partition that may give grounds for the suspicion. No other key does. */
const struct suspects *claims_suspects(struct claims *claims, uint32_t node, uint32_t partition,
                                       enum suspicion suspicion);
/* The node goes by another map now, so every key needs a new look. */
void claims_forget_suspects(struct claims *claims, uint32_t node);

/* --- claims_watermark.c */

/* Whether a replica may lack the sibling: no reader is shown it, and no replica holds what it has
 * removed. Always false until some node claims to know the sibling's time. `holder` may be null. */
bool claims_may_be_collected(const struct claims *claims, const struct copy *holder,
                             const struct held_sibling *sibling);

/* A watermark that leaves members out also claims that their hints know the deletes below it. */
void claims_check_stale_hints(struct claims *claims, uint32_t node, uint32_t partition,
                              struct timestamp watermark);

/* --- what claims_copies.c asks before a copy changes, and after */

/* Before a disk is read that a fault has replaced. */
void claims_note_replaced(struct claims *claims, uint32_t node);
void claims_check_minted(struct claims *claims, struct version *version);
/* Whether `next` has no sibling that the copy lacks, so that nothing replaces removed siblings. */
bool claims_only_shrinks(const struct claims *claims, uint32_t key, const struct copy *copy,
                         const struct object *next);
/* `next` is null when the entry is removed. */
void claims_check_collected(struct claims *claims, uint32_t key, const struct copy *copy,
                            const struct object *next);
void claims_check_expired(struct claims *claims, uint32_t key, const struct copy *copy,
                          const struct object *next);
/* After the node has stored claims->object. */
void claims_check_shed(struct claims *claims, uint32_t key, uint32_t node);
void claims_check_given_away(struct claims *claims, uint32_t key, const struct copy *copy);
void claims_check_known(struct claims *claims, uint32_t node, uint32_t key);
void claims_check_handover(struct claims *claims, uint32_t node, uint32_t key);
void claims_note_map_record(struct claims *claims, uint32_t node, struct bytes value,
                            uint64_t sequence);

#endif
