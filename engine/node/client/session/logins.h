/* logins: slows down the guessing of passwords, and logs failed logins and administration.
 *
 * Failures are counted by the client's host, so a new connection changes nothing. A login from a
 * host with failures waits before its password is checked: had only a wrong one to wait, silence
 * would tell it. The wait doubles up to a second, so the right password always gets in.
 *
 * Hosts share a fixed number of counters. No flood can push a host out of the table, and the worst
 * that it does to others is that second.
 */
#ifndef DUNLIN_NODE_LOGINS_H
#define DUNLIN_NODE_LOGINS_H

#include "engine/base/units.h"

struct node;
struct node_config;

enum { LOGIN_COUNTERS = 1024, POLLS_REMEMBERED = 64 };

struct login_failures {
    uint32_t count;
    struct instant forgotten_at;
};

/* A command that tools repeat, of one user at one host. */
struct logged_poll {
    uint64_t hash;
    struct instant quiet_until;
};

/* The zero value knows of no failure. */
struct logins {
    struct login_failures *failures; /* LOGIN_COUNTERS of them, from the first failure on */
    struct instant quiet_until;
    uint64_t unlogged; /* failures since the last line */
    struct logged_poll polls[POLLS_REMEMBERED];
};

void logins_deinit(struct logins *logins);
/* Takes the users of a new configuration. Open connections get their user's new rights, and are
 * closed when that user is gone. */
void logins_reload(struct node *node, const struct node_config *config);

#endif
