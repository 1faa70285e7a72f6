/* anti_entropy: finds what two replicas hold differently, and merges it both ways.
 *
 *     initiator                                            responder (tree_reply.h)
 *     ROOTS   (tree, root) of some that both share ------->
 *             <------- SUMS over the leaves of each tree whose root differs
 *     LEAVES  "more": until they tell which leaves differ ->
 *     LEAVES  some leaves that differ -------------------->  both sum up their entries in these
 *             <------- SUMS over the entries of each leaf; and more, until they tell which differ
 *     SYNC    entries that only the initiator has -------->  merges them
 *             <------- SYNC_REPLY: those of which it had something else
 *     FETCH   ids of the other entries ------------------->
 *             <------- ENTRIES, a page
 *     FETCH   "more": several under way at once ---------->
 *             <------- ENTRIES, a page for each; the last ones may be empty
 *
 * Sums (difference.h) cost as much as what differs, however many keys a leaf has. Of a tree of
 * which the responder has more than twice as many keys, all entries are fetched: there the sums
 * would cost more than they save. replica/trees.h says which trees there are.
 *
 * A whole tree travels once. While one exchange fetches it, this node's other exchanges wait, and
 * compare it afterwards. A node does not push it to a peer that is about to fetch it.
 *
 * An entry that both have in different versions is worth moving in one direction only. Which one
 * that is, earlier entries tell: after an outage one side has missed all the writes.
 *
 * Every question is answered, if only with a status that refuses it. So the initiator need not
 * guess from the time whether an answer is lost: on a slow link it comes late, and a second
 * question would bring the same entries again, after the first copies. How many bytes are under way
 * follows from how soon they come (pace.h).
 *
 * A lost link does not send the work back to its start. The exchange goes on with the first tree
 * that it had not finished, as if the link had only been slow, and a whole tree with its next leaf.
 *
 * A move must end without space on the old replicas (docs/internals/map.md#full-disks). So an
 * exchange for a move goes on when the peer cannot store what it is sent, and a full initiator only
 * gives. Any other ends at the first refusal, and the next one begins with a single entry.
 *
 * Source: DeCandia et al., "Dynamo", SOSP 2007, section 4.7.
 */
#ifndef DUNLIN_NODE_ANTI_ENTROPY_H
#define DUNLIN_NODE_ANTI_ENTROPY_H

#include "engine/base/deadlines.h"
#include "engine/base/event.h"
#include "engine/base/list.h"
#include "engine/cluster/peer_message.h"
#include "engine/data/difference.h"
#include "engine/data/merkle.h"
#include "engine/node/core/scheduler.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/exchange_terms.h"
#include "engine/node/repair/leaf_walk.h"
#include "engine/node/replica/replica.h"

struct node;
struct replica_answer;

enum {
    EXCHANGE_TREES_MAX = 256,                                   /* in one ROOTS */
    EXCHANGE_LEAVES_MAX = DIFFERENCE_GROUPS_MAX,                /* in one LEAVES */
    EXCHANGE_LEAVES_WHOLE = EXCHANGE_TREES_MAX * MERKLE_LEAVES, /* in one FETCH of all */
    EXCHANGE_LEAVES_FIRST = 32, /* few, because they tell in which direction to move the others */
    EXCHANGE_SUMS_MAX = 4096, /* shared ones. When they do not tell, fewer leaves are asked about */
    EXCHANGE_WINDOW = 16,     /* SYNCs under way at once */
    EXCHANGE_BATCH_KEYS = 64, /* in one SYNC */
    EXCHANGE_BATCH_BYTES = 32 << 10,
    EXCHANGE_PAGE_BYTES = 256 << 10, /* of ENTRIES; the last entry may go beyond */
    EXCHANGE_PAGES = 32,             /* asked for at once */
    EXCHANGE_MEMORY_PARTS = 16,      /* of limits.memory, one is for pages of all exchanges */
    EXCHANGE_MERGES_MAX = 4096,      /* writes of fetched entries that wait for the log */
    EXCHANGE_LEAF_SLICE = 512,       /* entries that go into one empty leaf in one step */
    EXCHANGE_MANY_KEYS = 64,         /* in a tree: fewer are not worth fetching whole */
    EXCHANGE_LARGE_BYTES = 16 << 10, /* of an object: better waited for than moved twice */
    EXCHANGE_PRECEDENCE = 8,         /* request timeouts for which it is waited for */
    EXCHANGE_POSTPONED_MAX = 64,     /* times in a row */
    EXCHANGE_WAITS_MAX = 2,          /* whole waits for one, however often the link is lost */
    EXCHANGE_YIELD_MILLISECONDS = 5, /* until it looks again at the other exchanges */
    /* times peer_greeting_time() without any answer: more than a slow link needs */
    EXCHANGE_PATIENCE = 12,
};

enum exchange_phase {
    EXCHANGE_IDLE,
    EXCHANGE_ROOTS,    /* awaits which trees differ */
    EXCHANGE_YIELDING, /* waits for other exchanges or changes, and then asks again */
    EXCHANGE_LEAVES,   /* awaits more sums over leaves */
    EXCHANGE_SUMMING,  /* sums up its own entries of the set */
    EXCHANGE_KEYS,     /* awaits sums over entries */
    EXCHANGE_PUSHING,  /* sends entries of the set */
    EXCHANGE_FETCHING, /* gets entries of the set */
};

/* Entries that were sent, and are not answered yet. */
struct exchange_batch {
    bool in_use;
    uint64_t size;
    struct instant sent_at;
    struct buffer entries; /* as they were sent */
    uint32_t ids[EXCHANGE_BATCH_KEYS], count;
    uint64_t known; /* XOR of the digests that the peer should have had */
};

/* How much differed last time in those groups that their own sums did not tell: as much will differ
 * in the next ones. */
struct group_density {
    uint32_t groups, entries;
};

struct exchange {
    enum exchange_phase phase;
    uint32_t generation; /* replies to an earlier message are told apart by it */
    struct deadline timer;
    struct task task;            /* more than one step's work */
    struct exchange_terms terms;
    uint32_t postponed;          /* times in a row, for the peer's own exchange */
    uint32_t left_to_peer;       /* times in a row, because the peer fetches whole trees itself */
    uint32_t left_to_hints;      /* times in a row, because a backlog crosses between the two */
    struct instant began_at;

    /* What outlasts a link. */
    uint32_t halvings;          /* Each timeout halves the sets: release 0.7 tells no progress. */
    bool is_suspended;          /* it is idle, and goes on at `tree_batch` */
    uint32_t streamed;          /* tree << 8 | leaf at which a whole tree was interrupted */
    struct id_map brought;      /* trees that have come whole since the last complete session */
    struct instant waits_since; /* for the next one, on the present link */
    struct duration waited;     /* on earlier links, since the last one ended */

    /* All trees that this exchange is about; those of the last ROOTS; and which of them differ. */
    LIST_OF(uint32_t) trees;
    LIST_OF(struct timestamp) known; /* of each so far: up to when the peer knew it */
    struct kept_statement peer;      /* where the peer says it is incomplete */
    bool can_close_ranges;           /* loss_can_close_ranges() at the session's beginning */
    uint32_t tree_batch, tree_next, trees_at_once;
    uint32_t tree_fetched; /* the trees before this one were fetched whole, or need not be */
    uint32_t *differing, differing_count; /* room for all that were asked about */

    /* Of the trees from `tree_batch` to `suspects_end`, only these leaves were never equal. */
    struct id_map suspects;
    uint32_t suspects_end;
    struct duration paused; /* The present trees have been waited for so long. */

    /* Sums over leaves, then over entries; and what they tell. */
    struct difference sums;
    struct difference_entries found;
    uint32_t sums_asked;
    uint32_t unexplained, found_first; /* by the sums of the groups alone */
    struct group_density of_trees, of_leaves;

    /* The leaves that differ: place in `differing` << 8 | leaf. They are worked off in sets. */
    LIST_OF(uint32_t) leaves;
    uint32_t leaf_next, leaves_at_once, leaves_most;
    uint32_t *set, set_count; /* tree << 8 | leaf */
    uint64_t salt;
    struct leaf_walk walk;
    bool walk_has_ended;
    bool is_whole;             /* the leaves are all of some trees, to be fetched whole */
    bool is_richer;            /* something that was fetched lacked what this node has */
    bool is_cut;               /* an answer had no room for all */
    bool pushes;               /* entries that both have: the peer's are older, most likely */
    uint32_t pushed, returned; /* of the set's entries that both have */

    /* EXCHANGE_WINDOW of them, and one more that is being filled; null until it pushes. */
    struct exchange_batch *batches, *next_batch;
    uint32_t in_flight;
    uint64_t bytes_in_flight;

    struct buffer page, arrived; /* what is worked off, and what has come since */
    struct reader reader;        /* over the page */
    bool has_arrived;            /* sums, while this node still adds up its own */
    bool has_more;
    struct instant asked_at[EXCHANGE_PAGES]; /* a ring, for pages that have not come yet */
    uint32_t asked_first, asked;
    uint64_t page_bytes; /* of each of these */
    uint64_t last_bytes; /* of the last page that has come */
    uint32_t place;      /* of the last entry's leaf in the set */
    uint32_t merging;    /* writes of fetched entries that the log does not hold yet */
    struct pace pace;
    uint64_t synced;
    bool has_moved_much; /* so the peer postpones its own exchange */
};

/* The peer became usable. */
void exchange_kick(struct node *node, uint32_t member);
/* With each heartbeat: sessions that lacked space here go on as soon as there is some. */
void exchange_look_at_space(struct node *node);
void exchange_on_timer(struct node *node, uint32_t member);
void exchange_on_sums(struct node *node, uint32_t member, const struct peer_message *message);
void exchange_on_entries(struct node *node, uint32_t member, const struct peer_message *message);
void exchange_on_sync_reply(struct node *node, uint32_t member, const struct peer_message *message);
/* An object that came was merged into the store, or could not be. */
void exchange_on_merged(struct node *node, const struct replica_answer *answer);
/* Goes on with what is more than one step's work. */
void exchange_continue(struct node *node, uint32_t member);
void exchange_wake(struct node *node, uint64_t waiter);
/* Follows a peer's removal front, and tells whether trees that differ are better compared later. */
MUST_USE bool exchange_trees_are_changing(struct node *node, const uint32_t *trees, uint32_t count,
                                          struct bytes front);
/* Its link is gone, or a dial has failed. */
void exchange_lose_link(struct node *node, uint32_t member);
/* What it has compared counts for nothing. */
void exchange_stop(struct node *node, uint32_t member);
void exchange_deinit(struct exchange *exchange);

/* --- shared by the files of the initiator */

/* In the digest of an entry that was found: it was pushed, so it need not be fetched. */
#define EXCHANGE_IS_PUSHED ((uint64_t)1 << 63)

struct exchange *exchange_at(struct node *node, uint32_t member);
void exchange_begin(struct node *node, uint32_t member);
MUST_USE bool exchange_resume(struct node *node, uint32_t member);
void exchange_fail(struct node *node, uint32_t member);
/* Whether it streams partitions that this node lacks, or is an ordinary session. */
enum task_group exchange_group(const struct exchange *exchange);
/* The slice is used up: the exchange goes on in another. */
void exchange_pause(struct node *node, uint32_t member);
/* False when the peer cannot be asked now. */
MUST_USE bool exchange_ask(struct node *node, uint32_t member, struct peer_message *question,
                           uint32_t place);
/* What blocks and the log wake. */
uint64_t exchange_waiter(struct node *node, uint32_t member);
void exchange_next_roots(struct node *node, uint32_t member);
uint32_t exchange_finished_trees(const struct exchange *exchange);
static inline bool exchange_has_set(const struct exchange *exchange) {
    return exchange->phase == EXCHANGE_SUMMING || exchange->phase == EXCHANGE_KEYS ||
           exchange->phase == EXCHANGE_PUSHING || exchange->phase == EXCHANGE_FETCHING;
}
/* Returns tree << 8 | leaf for a place in `leaves`. */
static inline uint32_t exchange_leaf_at(const struct exchange *exchange, uint32_t place) {
    uint32_t leaf = exchange->leaves.items[place];
    return exchange->differing[leaf >> 8] << 8 | (leaf & 255);
}
/* Of a set of whole trees: the place at which the tree after this one begins. */
static inline uint32_t exchange_next_tree(const struct exchange *exchange, uint32_t place) {
    return place + MERKLE_LEAVES - exchange->set[place] % MERKLE_LEAVES;
}
/* anti_entropy_schedule.c */
bool exchange_is_eager(const struct node *node, uint32_t member);
void exchange_count_wait(const struct node *node, struct exchange *exchange);
void exchange_schedule_next(struct node *node, uint32_t member, bool failed);
void exchange_take_turns(struct node *node, uint32_t member);
void exchange_touch(struct node *node, uint32_t member);
/* True: the exchange goes on when the rate allows the next piece. */
MUST_USE bool exchange_awaits_rate(struct node *node, uint32_t member);
/* anti_entropy_scope.c */
void exchange_choose_trees(struct node *node, uint32_t member);
void exchange_credit_trees(struct node *node, uint32_t member);
/* anti_entropy_settle.c. True: the exchange pauses, and will ask about the same trees again. */
MUST_USE bool exchange_awaits_changes(struct node *node, uint32_t member,
                                      const struct peer_message *sums);
MUST_USE bool exchange_looks_again(struct node *node, uint32_t member);
/* anti_entropy_sums.c */
void exchange_yield_for(struct node *node, uint32_t member, struct duration pause);
void exchange_yield(struct node *node, uint32_t member);
void exchange_next_set(struct node *node, uint32_t member);
void exchange_sum_up(struct node *node, uint32_t member);
/* anti_entropy_entries.c */
void exchange_begin_pushing(struct node *node, uint32_t member);
void exchange_push(struct node *node, uint32_t member);
void exchange_count_entry(struct node *node, uint32_t member, struct bytes key,
                          struct bytes object);
/* False when nothing was or will be written. */
bool exchange_merge(struct node *node, uint32_t member, struct bytes key, struct bytes object);
void exchange_end_set(struct node *node, uint32_t member);
/* anti_entropy_fetch.c */
void exchange_begin_fetching(struct node *node, uint32_t member);
void exchange_begin_fetching_all(struct node *node, uint32_t member);
void exchange_fetch(struct node *node, uint32_t member);

#endif
