/* fake_core_parts: what a fake_core consists of. Only the files that implement it use this.
 *
 *     fake_core.c          its life, and what it lends its sessions
 *     fake_operations.c    reads, writes and scans, at once or when a test lets them finish
 */
#ifndef DUNLIN_TESTS_FAKE_CORE_PARTS_H
#define DUNLIN_TESTS_FAKE_CORE_PARTS_H

#include "engine/node/client/session/command_stats.h"
#include "engine/node/client/session/crowd.h"
#include "engine/node/client/session/script_cache.h"
#include "engine/node/client/session/users.h"
#include "engine/redis/key_runner.h"
#include "tests/node/support/fake/fake_core.h"

enum { FAKE_MEMBERS_MAX = 9, FAKE_SCAN_KEYS_MAX = 1024, FAKE_ACTOR = 0xac7 };

struct fake_entry {
    struct buffer key;
    struct buffer object;
};

struct fake_operation {
    struct operation operation;
    struct buffer key;
    struct buffer value;
    struct version_vector context;
};

struct fake_link {
    struct session *session;
    struct buffer output;
    struct buffer taken;
    bool closed;
};

struct node {
    struct node_config config;
    struct users users;
    struct keyspace_config keyspace, lone;
    struct member_config members[FAKE_MEMBERS_MAX];
    char names[FAKE_MEMBERS_MAX][32];
    char addresses[FAKE_MEMBERS_MAX][32];
    struct ring ring;
    struct membership *membership;
    struct store *store;
    struct fake_link links[FAKE_LINKS_MAX];
    struct fake_entry *entries;
    uint32_t entry_count;
    struct fake_operation *waiting;
    uint32_t waiting_count, waiting_most;
    bool hold;
    uint64_t operations;
    uint32_t web_pages;
    struct budget budget;
    struct command_stats stats;
    struct master_share master_share;
    struct script_cache scripts;
    struct key_runner runner;
    struct operation last;
    uint32_t fail_after;
    enum operation_status failure;
    const char *reason;
    struct instant now, started_at;
    struct wall_time wall;
    struct logical_clock clock;
};

#endif
