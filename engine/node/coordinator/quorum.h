/* quorum: how many replicas a request waits for, and whether they have answered.
 *
 *     r, w, dw, pr, pw     so many answers, wherever they come from
 *     local                most replicas in this node's data centre, and no others are read
 *     each                 most replicas in each data centre
 *
 *     n {east: 3, west: 2}      asked in east       asked in west
 *     local                     2 in east           2 in west
 *     each                      2 in east, 2 in west
 *
 * While a partition moves, a write waits for enough of the owners before, and for enough of the
 * next ones (core/moving.h). A number over all of them would be greater, and a dead one that leaves
 * would stop writes. Only in single data centres it is such a number: so many that enough are among
 * both, whoever answers.
 *
 * An update that may replace a value needs most of the owners, whatever r and w are: most of the
 * local ones where w is `local`. So only one side of a partition can grant it.
 *
 * A node in a data centre without replicas of the key takes `local` for that of the first owner.
 *
 *     if (!quorum_plan(node, &place, &wished, plan)) ...      // more are wished than there are
 *     if (quorum_of_write_is_met(request)) ...
 */
#ifndef DUNLIN_NODE_QUORUM_H
#define DUNLIN_NODE_QUORUM_H

#include "engine/data/centres.h"
#include "engine/data/ring.h"

struct node;
struct placement;
struct request;
struct wished_quorums;

/* What is wanted of single data centres, beside the numbers of the request. */
struct centre_quorums {
    uint8_t count;                              /* of data centres; 0: the numbers alone decide */
    uint8_t of[RING_LIST_MAX];                  /* by place in the request's list */
    uint8_t r[RING_LIST_MAX], w[RING_LIST_MAX]; /* by data centre; 0: none need answer there */
    bool reads_own;                             /* only replicas in `own` count for a read's `r` */
    uint8_t own;
};

/* While a partition moves: so many of those that were its owners, or of those that will be. */
struct side_quorum {
    uint16_t owners; /* a bit for each place in the request's list; 0: the partition stays */
    uint8_t w;
};

/* Fills the plan's quorums, and puts near owners first in its list. False when a quorum is greater
 * than the number of replicas. */
MUST_USE bool quorum_plan(const struct node *node, const struct placement *place,
                          const struct wished_quorums *wished, struct request *plan);

/* Whether each read waits for a replica that has each write before it. */
bool quorums_meet(const struct request *request);
/* Whether a local read asks all data centres, because its `pr` is more than the local majority. */
bool quorum_reads_beyond_own(const struct request *request);
/* False until such a read has its local majority, which distant answers cannot replace. */
bool quorum_has_heard_own(const struct request *request);
/* Whether a read may ask this one of the owners. */
bool quorum_asks(const struct request *request, uint32_t place);
/* Whether its data centre has yet to be asked for as many answers as are wanted there. */
bool quorum_wants_more(const struct request *request, uint32_t place);
/* Whether an answer of the one owner makes up for that of the other. */
bool quorum_takes_instead(const struct request *request, uint32_t place, uint32_t other);
/* Whether this owner means the same as this node by the quorum of a write: what is local here must
 * be local there. */
bool quorum_hands_to(const struct request *request, uint32_t place);
/* Whether no such owner answers reads, as in a data centre that is being added or removed. */
bool quorum_hands_to_no_reader(const struct request *request);
/* Whether the next member of the list may stand in for this owner: in its data centre only, where
 * the keyspace names data centres. */
bool quorum_lets_stand_in(const struct request *request, uint32_t owner, uint32_t place);

/* Only an owner that holds the partition can say that a key is not there: r of them must have said
 * so. A stand-in counts for a value that it keeps, where `stand_ins_count`. */
bool quorum_of_read_is_met(const struct request *request, bool stand_ins_count);
/* Enough hold what a strict read is to answer. */
bool quorum_of_repair_is_met(const struct request *request);
bool quorum_of_write_is_met(const struct request *request);
/* Whether those that still owe an answer could bring it about. */
bool quorum_of_write_can_be_met(const struct request *request);

/* How many places these bits are. */
uint32_t quorum_count(uint32_t places);
/* Whether enough could answer in each data centre that counts: `usable` has a bit for each place of
 * the list. If not, and `missing` is not null, it becomes the data centre that has too few. */
bool quorum_of_read_is_near(const struct node *node, const struct request *plan, uint32_t usable,
                            struct bytes *missing);
/* The same for their number, wherever they are. */
bool quorum_of_write_has_enough(const struct request *plan, uint32_t usable);
bool quorum_of_write_is_near(const struct node *node, const struct request *plan, uint32_t usable,
                             struct bytes *missing);

#endif
