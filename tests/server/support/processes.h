/* processes: real nodes as child processes of a test, in a directory of their own. */
#ifndef DUNLIN_TESTS_PROCESSES_H
#define DUNLIN_TESTS_PROCESSES_H

#include <hiredis/hiredis.h>
#include <stdint.h>
#include <sys/types.h>

enum {
    TEST_NODES_MAX = 8,
    TEST_PATH_SIZE = 256,
    TEST_PATIENCE_SECONDS =
        120, /* for something that must come, and takes seconds on an idle machine */
};

/* Settings for clusters in which no node fails. On a busy machine, slow nodes then do not count as
 * dead, and no request is given up. */
#define TEST_NOBODY_FAILS "timing: {request_timeout: 60s, suspect_after: 60s, dead_after: 60s}\n"

struct test_cluster {
    char directory[TEST_PATH_SIZE];
    int nodes;
    int port; /* clients of node i (from 0) */
    pid_t processes[TEST_NODES_MAX];
    /* When not null, this program runs instead of dunlin: a path, or a name beside the test. The
     * faults that it reads (faulty_files.h) come from the file "faults" in the directory, names and
     * clocks (other_host.c) from "names" and "clock". */
    const char *program;
    bool by_name;          /* the members' addresses are n1:PORT and so on, not 127.0.0.1:PORT */
    const char *peer_host; /* where members dial each other, instead of 127.0.0.1; may be null */
    int descriptors_max;   /* that the system allows a node; 0: as many as the test */
    /* Of a node that has joined: the one that it asks, counted from 1. Its file names no others. */
    int asks[TEST_NODES_MAX];
    int notes; /* where the nodes' notes go; 0: to n1.notes and so on in the directory */
    bool has_shipped_timing; /* for benchmarks: the nodes get no long timeouts */
};

/* For loops that check again and again until something has happened. Pauses between two checks.
 * False when patience is at its end, which happens only in a test that fails.
 *
 *     for (uint64_t until = 0; keeps_waiting(&until);) ...
 */
bool keeps_waiting(uint64_t *until);

/* The path of the dunlin program beside the test. */
const char *dunlin_program(void);
/* A directory and ports, but no node yet; the fields below `processes` may be changed then. */
void cluster_prepare(struct test_cluster *cluster, int nodes, const char *program);
/* Writes one node's configuration file, with this text of further settings in it. Unless their
 * `timing: {...}` says otherwise, request_timeout and suspect_after are 20 seconds. */
void cluster_configure(const struct test_cluster *cluster, int node, const char *settings);
/* Writes a small file that a program reads: "faults", "names" or "clock". */
void cluster_tell(const struct test_cluster *cluster, const char *file, const char *text);
/* All of that, for nodes with the same settings, and starts them. */
void cluster_start_with(struct test_cluster *cluster, int nodes, const char *settings,
                        const char *program);
void cluster_start(struct test_cluster *cluster, int nodes, const char *settings);
void cluster_start_node(struct test_cluster *cluster, int node);
/* Starts a new node that comes to the cluster of another one; the change has to be committed. */
void cluster_join_node(struct test_cluster *cluster, int node, int known, const char *settings);
/* "127.0.0.1:PORT", where a node listens to clients. Valid until the next call but three. */
char *cluster_address(const struct test_cluster *cluster, int node);
/* Ends one node with this signal and returns its wait status. */
int cluster_end_node(struct test_cluster *cluster, int node, int signal);
/* The process stands still, and goes on where it stood. */
void cluster_pause_node(const struct test_cluster *cluster, int node);
void cluster_resume_node(const struct test_cluster *cluster, int node);
/* Kills the node, and empties its directory. */
void cluster_replace_disk(struct test_cluster *cluster, int node);
void cluster_stop(struct test_cluster *cluster);
/* Whether the node has said these words since the cluster began. */
bool cluster_has_noted(const struct test_cluster *cluster, int node, const char *words);
/* Waits for them; fails the test after a while. */
void cluster_await_note(const struct test_cluster *cluster, int node, const char *words);
/* A connection to a node that serves, waiting for it; fails the test after a while. An answer that
 * takes longer than a test's patience counts as none. */
redisContext *cluster_connect(const struct test_cluster *cluster, int node);
/* Runs the program with these arguments; returns its exit code and what it wrote to both outputs.
 */
int run_program(char *const arguments[], char *output, size_t size);
/* Starts the program and leaves it running, with both outputs in this file. It ends with the
 * test. */
pid_t start_program(char *const arguments[], const char *output_path);

#endif
