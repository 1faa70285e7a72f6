/* repair_rate: the least speed of repairs, which the scheduler keeps and the oracles demand. */
#ifndef DUNLIN_NODE_REPAIR_RATE_H
#define DUNLIN_NODE_REPAIR_RATE_H

/* However busy a node is, it repairs at `limits.repair_rate` divided by this. */
enum { REPAIR_SLOWDOWN_MAX = 4 };

#endif
