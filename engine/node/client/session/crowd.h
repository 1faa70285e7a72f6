/* crowd: what the sessions of one node share. ../clients.h serves them. */
#ifndef DUNLIN_NODE_CROWD_H
#define DUNLIN_NODE_CROWD_H

#include "engine/node/client/session/admission_queue.h"
#include "engine/node/client/session/command_stats.h"
#include "engine/node/client/session/logins.h"
#include "engine/node/client/session/reserve.h"
#include "engine/node/client/session/script_cache.h"
#include "engine/node/client/session/strangers.h"
#include "engine/node/client/session/users.h"
#include "engine/node/core/partition_set.h"

static const struct duration SLICE_INTERVAL = {1000000};

/* Sessions that have more to do than one step should. The first gets a slice in each interval. */
struct slice_line {
    struct link_id *items;
    uint32_t count, capacity;
    struct deadline timer;
};

/* See master_share.h. */
struct master_share {
    uint64_t digest; /* of all that the slots follow from */
    uint64_t epoch;  /* how often that has changed */
    bool is_settled; /* Every member is sound or dead, so all name the same masters. */
    struct partition_set own;
};

struct clients {
    struct users users;
    struct logins logins;
    struct command_stats stats;
    struct script_cache scripts;
    const struct host_report *report; /* of the step that is under way */
    struct strangers strangers;
    struct reserve reserve;
    struct admission_queue admission;
    struct slice_line slices;
    struct master_share master_share;
    struct sentinel *sentinel; /* null until it is needed */
    bool is_replica;           /* what ROLE would have said when it was last examined */
    uint64_t slot_hosts;       /* a filter of the hosts that have asked some node for the slots */
    struct deadline timer;     /* when to look for those who stand still */
    bool may_have_stuck;       /* a session has `may_be_stuck` */
    /* Until then, the node does not log again that a client speaks HTTP. */
    struct instant web_page_quiet_until;
};

struct master_share *node_master_share(struct node *node);

#endif
