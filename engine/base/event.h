/* event: everything that can happen to a node. A host gives the events to node_step(), one at a
 * time.
 *
 * All bytes in an event are borrowed for the call. `now` never goes back within one run of a
 * process; `wall` may.
 *
 * Links carry bytes in order until they close. The host chooses even numbers for links that it
 * accepted, the node odd numbers for links that it asked for with EFFECT_CONNECT; a number is used
 * once in a node's life.
 */
#ifndef DUNLIN_BASE_EVENT_H
#define DUNLIN_BASE_EVENT_H

#include "engine/base/bytes.h"
#include "engine/base/file.h"
#include "engine/base/units.h"

struct link_id {
    uint64_t value;
};

enum link_role { LINK_CLIENT = 1, LINK_PEER = 2 };

/* Each names the fields that it uses, beside now, wall and memory_is_short. */
enum event_kind {
    /* entropy, boot. Once, before all other events. */
    EVENT_START,
    /* node_deadline() was reached. */
    EVENT_TIMEOUT,
    /* link, role, remote */
    EVENT_LINK_ACCEPTED,
    /* link, bytes: an EFFECT_CONNECT succeeded, or TLS is set up on an accepted peer link. `bytes`
     * has the names in the certificate of the other side. */
    EVENT_LINK_OPENED,
    /* link, bytes, waited. Or link, ends_input, silence, and no bytes: a client has closed its
     * sending side or its whole connection, and the link stays open for replies. */
    EVENT_LINK_BYTES,
    /* link, left: of all that was sent so far, only `left` bytes are still in the host's queue */
    EVENT_LINK_DRAINED,
    /* link. Comes also when a connect failed. No event of this link follows, and the node need not
     * close it. */
    EVENT_LINK_CLOSED,
    /* disk. Also of an EFFECT_JOB */
    EVENT_DISK_DONE,
    /* The node is to finish gracefully: it answers with EFFECT_HALT once all is durable. The host
     * accepts no more links. */
    EVENT_STOP,
    /* config: a valid one. The node takes its users, secrets, log level and `compared`. */
    EVENT_RELOAD,
    /* link: one that the node has dialled. It is to dial again, once its requests allow that. */
    EVENT_LINK_OUTDATED,
    /* After events with `more_follows`, if node_awaits_end_of_turn(). */
    EVENT_TURN_ENDED,
};

enum disk_status {
    DISK_OK,
    DISK_ERROR, /* EIO: the operation may have happened in part */
    DISK_FULL,  /* ENOSPC */
    DISK_NO_FILE,
    /* The system refuses, and an operator can put that right: see disk_status.h. */
    DISK_DENIED,
    DISK_READ_ONLY,
    DISK_NO_DESCRIPTOR,
    DISK_NO_MEMORY,
    DISK_IN_USE,
    DISK_UNREACHABLE,
    DISK_NO_KEY,
    DISK_WRONG_PATH,
    DISK_UNSUPPORTED,
};

struct file_entry {
    struct file_id file;
    uint64_t size; /* bytes */
};

/* The outcome of the disk effect that carried the same ticket. */
struct disk_done {
    uint64_t ticket;
    enum disk_status status;
    struct bytes bytes; /* of a read: may be shorter than asked for, at the end of the file */
    const struct file_entry *files; /* of a list, in no particular order */
    size_t file_count;
};

/* A client whose input ends after so much silence may have given up waiting for a reply. */
static const struct duration CLIENTS_WAITED = {20 * 1000 * 1000};

struct host_report; /* host_report.h */
struct node_config;

struct event {
    enum event_kind kind;
    struct instant now;
    struct wall_time wall;
    bool memory_is_short; /* the host has used up its reserve, and can give little more memory */
    /* The host has further events at hand, or will end the turn before it sleeps. */
    bool more_follows;
    const struct host_report *report; /* of any event, for metrics; null in the simulator */
    struct link_id link;
    enum link_role role; /* of an accepted link: by the port that it came in on */
    struct bytes remote; /* of an accepted link: the other side's address as text */
    struct bytes bytes;
    struct duration waited; /* the host has put off reading these bytes of a client for so long */
    bool ends_input;
    struct duration silence; /* before the input ended: no bytes passed in either direction */
    uint64_t left;           /* of a drained link; 0: everything has left */
    struct disk_done disk;
    const struct node_config *config; /* of a reload */
    uint8_t entropy[32]; /* of a start: fresh random bytes */
    /* of a start: it differs once the page cache has been lost. 0: the host cannot tell */
    uint64_t boot;
    uint64_t disk_free_bytes; /* of some timeouts, for operators to read; 0: no news */
    bool brings_mark;         /* of a timeout: the operator has just set the founding mark */
};

#endif
