/* `dunlin cluster` changes every node and every quorum of a cluster of real processes, while
 * clients read and write, and one process is killed in each phase. */
#include "tests/server/support/conversation.h"
#include "tests/server/support/writers.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include <cmocka.h>

enum { OUTPUT_SIZE = 1 << 14, CHANGES_MAX = 2, WORDS_MAX = 8, ARGUMENTS_MAX = 24 };

/* On a busy machine, only a killed node may count as dead. */
#define TIMING                                                                                     \
    "timing: {request_timeout: 60s, suspect_after: 60s, dead_after: 60s, gossip_interval: 50ms, "  \
    "anti_entropy_interval: 100ms}\n"

static const char SETTINGS[] = "partitions: 16\n" TIMING "keyspaces:\n"
                               "  - {name: default, n: 3, r: 2, w: 2, strict: true}\n";

/* Nodes are counted from 1 here, as in their names. */
struct phase {
    int newcomers, leavers;                /* a bit for each */
    char *changes[CHANGES_MAX][WORDS_MAX]; /* `dunlin cluster ...`, beside what newcomers plan */
    int killed;                            /* once the change has begun; it starts again */
    int first, last;                       /* the nodes afterwards */
};

#define NODE(number) (1 << (number))

static const struct phase PHASES[] = {
    {.newcomers = NODE(4) | NODE(5), .killed = 1, .first = 1, .last = 5},
    {.changes = {{"keyspace", "n=5", "r=3", "w=3"}}, .killed = 2, .first = 1, .last = 5},
    {.changes = {{"keyspace", "n=3", "r=2", "w=2"}}, .killed = 5, .first = 1, .last = 5},
    {.newcomers = NODE(6) | NODE(7),
     .changes = {{"replace", "n1", "n6"}, {"replace", "n2", "n7"}},
     .leavers = NODE(1) | NODE(2),
     .killed = 6,
     .first = 3,
     .last = 7},
    {.newcomers = NODE(8),
     .changes = {{"replace", "n3", "n8"}, {"remove", "n4"}},
     .leavers = NODE(3) | NODE(4),
     .killed = 3,
     .first = 5,
     .last = 8},
    {.changes = {{"remove", "n5"}}, .leavers = NODE(5), .killed = 7, .first = 6, .last = 8},
};

/* --- the operator ----------------------------------------------------------------------------- */

/* `dunlin cluster` with these words, through any node that serves before and after the phase. */
static void fill_arguments(const struct test_cluster *cluster, const struct phase *phase,
                           char *const words[WORDS_MAX], char *arguments[ARGUMENTS_MAX]) {
    int count = 0;
    arguments[count++] = "dunlin";
    arguments[count++] = "cluster";
    for (int i = 0; i < WORDS_MAX && words[i] != NULL; i++)
        arguments[count++] = words[i];
    for (int node = phase->first, given = 0; given < 2; node++) {
        if (node == phase->killed || (phase->newcomers & NODE(node)) != 0)
            continue;
        arguments[count++] = "--address";
        arguments[count++] = cluster_address(cluster, node - 1);
        given++;
    }
    arguments[count] = NULL;
}

static void expect_done(int code, const char *output) {
    if (code != 0)
        fail_msg("the command ended with %d:\n%s", code, output);
}

static void plan(const struct test_cluster *cluster, const struct phase *phase) {
    static char output[OUTPUT_SIZE];
    char *arguments[ARGUMENTS_MAX];
    for (int i = 0; i < CHANGES_MAX && phase->changes[i][0] != NULL; i++) {
        fill_arguments(cluster, phase, phase->changes[i], arguments);
        expect_done(run_program(arguments, output, sizeof output), output);
    }
}

/* Newcomers plan themselves when they ask to join. */
static void start_newcomers(struct test_cluster *cluster, const struct phase *phase) {
    static char output[OUTPUT_SIZE];
    char *arguments[ARGUMENTS_MAX], name[8];
    fill_arguments(cluster, phase, (char *[WORDS_MAX]){"plan"}, arguments);
    for (int node = 1; node <= TEST_NODES_MAX; node++) {
        if ((phase->newcomers & NODE(node)) == 0)
            continue;
        cluster_join_node(cluster, node - 1, phase->first == 1 ? 0 : phase->first - 1, TIMING);
        snprintf(name, sizeof name, "add n%d", node);
        for (uint64_t until = 0; keeps_waiting(&until) && strstr(output, name) == NULL;)
            expect_done(run_program(arguments, output, sizeof output), output);
    }
}

/* What the program has written so far. */
static const char *read_output(const char *path) {
    static char output[OUTPUT_SIZE];
    FILE *file = fopen(path, "r");
    size_t size = file == NULL ? 0 : fread(output, 1, sizeof output - 1, file);
    output[size] = 0;
    if (file != NULL)
        fclose(file);
    return output;
}

static void commit(struct test_cluster *cluster, struct writers *writers,
                   const struct phase *phase) {
    char *arguments[ARGUMENTS_MAX], path[TEST_PATH_SIZE + 32];
    snprintf(path, sizeof path, "%s/commit%d", cluster->directory, (int)(phase - PHASES));
    fill_arguments(cluster, phase, (char *[WORDS_MAX]){"commit", "--wait", "100s"}, arguments);
    pid_t command = start_program(arguments, path);
    for (uint64_t until = 0;
         keeps_waiting(&until) && strstr(read_output(path), "committed") == NULL;) {
    }
    writers_lose_node(writers, cluster, phase->killed - 1);
    cluster_start_node(cluster, phase->killed - 1);
    int status;
    assert_int_equal(waitpid(command, &status, 0), command);
    expect_done(WIFEXITED(status) ? WEXITSTATUS(status) : -1, read_output(path));
}

/* A node that has left ends by itself. */
static void await_leavers(struct test_cluster *cluster, const struct phase *phase) {
    for (int node = 1; node <= TEST_NODES_MAX; node++) {
        if ((phase->leavers & NODE(node)) != 0)
            assert_int_equal(cluster_end_node(cluster, node - 1, 0), 0);
    }
}

/* --- what is left ----------------------------------------------------------------------------- */

/* Whether the node's own copy of the key has the value. */
static bool has_copy(redisContext *client, int writer, int index, uint32_t number) {
    redisReply *reply = redisCommand(client, "DLOCAL c%d:%d", writer, index);
    assert_non_null(reply);
    bool found = false;
    for (size_t i = 0; reply->type == REDIS_REPLY_ARRAY && i < reply->elements; i++) {
        const redisReply *value = reply->element[i]->element[reply->element[i]->elements - 1];
        found |= value->str != NULL && strtoul(value->str, NULL, 10) == number;
    }
    freeReplyObject(reply);
    return found;
}

/* Each of the three nodes that are left gets a copy of every key. */
static void await_all_copies(const struct test_cluster *cluster, const struct writers *writers) {
    for (int node = 5; node < 8; node++) {
        redisContext *client = cluster_connect(cluster, node);
        for (int i = 0; i < writers->count * WRITER_KEYS; i++) {
            int writer = i / WRITER_KEYS, index = i % WRITER_KEYS;
            const struct writer_key *key = &writers->each[writer].keys[index];
            bool is_there = key->acknowledged.number == 0 || key->acknowledged.is_deletion ||
                            key->doubt_count > 0;
            for (uint64_t until = 0; !is_there && keeps_waiting(&until);)
                is_there = has_copy(client, writer, index, key->acknowledged.number);
            if (!is_there)
                fail_msg("n%d has no copy of c%d:%d", node + 1, writer, index);
        }
        redisFree(client);
    }
}

/* An operator sees the nodes that are left, whichever node tells, and no other one. */
static void expect_status(const struct test_cluster *cluster, int first, int last) {
    static char output[OUTPUT_SIZE];
    for (int asked = first; asked <= last; asked++) {
        char *address = cluster_address(cluster, asked - 1);
        char *health[] = {"dunlin", "cluster",   "health", "--wait",
                          "100s",   "--address", address,  NULL};
        char *status[] = {"dunlin", "cluster", "status", "--address", address, NULL};
        expect_done(run_program(health, output, sizeof output), output);
        expect_done(run_program(status, output, sizeof output), output);
        for (int node = 1; node <= TEST_NODES_MAX; node++) {
            char line[8];
            snprintf(line, sizeof line, "\nn%d ", node);
            if ((strstr(output, line) != NULL) != (node >= first && node <= last))
                fail_msg("the status of n%d is wrong about n%d:\n%s", asked, node, output);
        }
    }
}

static void no_request_fails_and_nothing_is_lost_while_all_nodes_are_exchanged(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, SETTINGS);
    await_calm(&cluster);
    struct writers writers = {.cluster = &cluster,
                              .count = 3,
                              .seed = 1,
                              .reads_of_ten = 5,
                              .reads_are_strict = true,
                              .pause_milliseconds = 2};
    writers_know(&writers, 0, 3);
    writers_start(&writers);
    for (size_t i = 0; i < sizeof PHASES / sizeof *PHASES; i++) {
        start_newcomers(&cluster, &PHASES[i]);
        plan(&cluster, &PHASES[i]);
        commit(&cluster, &writers, &PHASES[i]);
        writers_know(&writers, PHASES[i].first - 1, PHASES[i].last - PHASES[i].first + 1);
        await_leavers(&cluster, &PHASES[i]);
    }
    writers_stop(&writers);
    writers_tell_errors(&writers);
    assert_int_equal(writers.answers[ANSWER_REFUSED], 0);
    assert_int_equal(writers.answers[ANSWER_IN_DOUBT], 0);
    assert_int_equal(writers.answers[ANSWER_STALE], 0);
    assert_int_equal(writers_check(&writers), 0);
    await_all_copies(&cluster, &writers);
    expect_status(&cluster, 6, 8);
    writers_free(&writers);
    cluster_stop(&cluster);
}

/* --- dead nodes, and false ones --------------------------------------------------------------- */

/* Asks n1, and returns what the command has said. */
static const char *expect_said(const struct test_cluster *cluster, char *const words[WORDS_MAX],
                               int code, const char *said) {
    static char output[OUTPUT_SIZE];
    char *arguments[ARGUMENTS_MAX];
    fill_arguments(cluster, &(struct phase){.first = 1}, words, arguments);
    int found = run_program(arguments, output, sizeof output);
    if (found != code || strstr(output, said) == NULL)
        fail_msg("the command ended with %d, not with %d and '%s':\n%s", found, code, said, output);
    return output;
}

/* On a busy machine the moves may need several such waits to come to where they are stuck. */
static const char *await_stuck(const struct test_cluster *cluster, char *time, const char *why) {
    const char *said = "";
    for (uint64_t until = 0; strstr(said, why) == NULL && keeps_waiting(&until);)
        said = expect_said(cluster, (char *[WORDS_MAX]){"commit", "--wait", time}, 3, "");
    if (strstr(said, why) == NULL)
        fail_msg("the command does not say '%s':\n%s", why, said);
    return said;
}

static void start_with_dead_n4(struct test_cluster *cluster, const char *keyspaces) {
    char settings[256];
    snprintf(settings, sizeof settings,
             "partitions: 16\ntiming: {request_timeout: 60s, suspect_after: 2s, dead_after: 2s}\n"
             "keyspaces: %s\n",
             keyspaces);
    cluster_start(cluster, 4, settings);
    await_calm(cluster);
    cluster_end_node(cluster, 3, SIGKILL);
    cluster_await_note(cluster, 0, "n4 is dead");
}

/* With r = 1 the dead node might be cut off and answer reads alone, so its removal waits until the
 * operator says that it is lost. */
static void the_removal_of_a_dead_node_ends_when_it_is_given_up(void **state) {
    (void)state;
    const char *why = "the moves wait for n4, which is down: keyspace default has r = 1";
    struct test_cluster cluster;
    start_with_dead_n4(&cluster, "[{name: default, n: 3, r: 1, w: 3}]");
    expect_said(&cluster, (char *[WORDS_MAX]){"remove", "n4"}, 0, why);
    expect_said(&cluster, (char *[WORDS_MAX]){"commit"}, 0, "`dunlin cluster give-up n4 --now`");
    const char *said = await_stuck(&cluster, "15s", why);
    assert_null(strstr(said, "go on by themselves"));
    expect_said(&cluster, (char *[WORDS_MAX]){"status"}, 4, why);
    expect_said(&cluster, (char *[WORDS_MAX]){"give-up", "n4", "--now", "--wait", "100s"}, 0, "");
    expect_status(&cluster, 1, 3);
    cluster_stop(&cluster);
}

static void a_node_that_is_back_before_the_commit_is_not_given_up(void **state) {
    (void)state;
    struct test_cluster cluster;
    start_with_dead_n4(&cluster, "[{name: default, n: 3, r: 2, w: 2}]");
    expect_said(&cluster, (char *[WORDS_MAX]){"give-up", "n4"}, 0, "give up n4");
    cluster_start_node(&cluster, 3);
    redisFree(cluster_connect(&cluster, 3));
    expect_said(&cluster, (char *[WORDS_MAX]){"commit"}, 1,
                "n4 answers, so it is not lost: after `dunlin cluster cancel`");
    expect_said(&cluster, (char *[WORDS_MAX]){"plan"}, 0, "give up n4");
    cluster_stop(&cluster);
}

static void status_tells_what_each_node_has_yet_to_do_for_a_move(void **state) {
    (void)state;
    struct test_cluster cluster;
    start_with_dead_n4(&cluster, "[{name: default, n: 3, r: 2, w: 2}]");
    expect_said(&cluster, (char *[WORDS_MAX]){"remove", "n3", "--now"}, 0, "committed");
    const char *said = expect_said(&cluster, (char *[WORDS_MAX]){"status"}, 4,
                                   "partitions move: n1 has yet to get or compare");
    assert_non_null(strstr(said, "n4 does not answer"));
    assert_non_null(strstr(said, "`dunlin cluster remove n4 --now`"));
    cluster_stop(&cluster);
}

static void the_removal_of_a_dead_node_gives_it_up_and_says_so(void **state) {
    (void)state;
    struct test_cluster cluster;
    start_with_dead_n4(&cluster, "[{name: default, n: 3, r: 2, w: 2}]");
    char *remove[WORDS_MAX] = {"remove", "n4", "--now", "--wait", "100s"};
    const char *said = expect_said(&cluster, remove, 0, "n4 is dead, and is given up");
    assert_non_null(strstr(said, "have moved"));
    assert_null(strstr(said, "give-up"));
    cluster_stop(&cluster);
}

static void a_plan_tells_that_an_owner_without_its_copy_waits_for_a_dead_leaver(void **state) {
    (void)state;
    struct test_cluster cluster;
    start_with_dead_n4(&cluster, "[{name: default, n: 3, r: 2, w: 2}]");
    expect_said(&cluster, (char *[WORDS_MAX]){"remove", "n4"}, 0, "remove n4");
    cluster_replace_disk(&cluster, 2);
    cluster_start_node(&cluster, 2);
    redisFree(cluster_connect(&cluster, 2));
    expect_said(&cluster, (char *[WORDS_MAX]){"status"}, 4, "\nn3: has yet to get or compare");
    expect_said(&cluster, (char *[WORDS_MAX]){"status", "--json"}, 4,
                "\"reads_wait_for\":\"has yet to get or compare");
    expect_said(&cluster, (char *[WORDS_MAX]){"plan"}, 0,
                "n4, which is down: n3 must compare with it after a start with an empty");
    expect_said(&cluster, (char *[WORDS_MAX]){"commit"}, 0, "committed");
    await_stuck(&cluster, "5s", "with n4 (which it does not reach) after a start with an empty");
    cluster_stop(&cluster);
}

static void expect_no_twin(struct test_cluster *cluster, const char *why) {
    char directory[TEST_PATH_SIZE + 8], notes[TEST_PATH_SIZE + 32], peers[32];
    snprintf(directory, sizeof directory, "%s/twin", cluster->directory);
    snprintf(notes, sizeof notes, "%s/twin%zu", cluster->directory, strlen(why));
    snprintf(peers, sizeof peers, "127.0.0.1:%d", cluster->port + TEST_NODES_MAX + 7);
    char *known = cluster_address(cluster, 0), *clients = cluster_address(cluster, 7);
    char *twin[] = {"dunlin", "serve",    "--node", "n2",    "--join",  known, "--listen-peers",
                    peers,    "--listen", clients,  "--dir", directory, NULL};
    pid_t process = start_program(twin, notes);
    int status = 0;
    for (uint64_t until = 0; keeps_waiting(&until) && waitpid(process, &status, WNOHANG) == 0;)
        assert_null(strstr(read_output(notes), "is linked"));
    assert_int_equal(WEXITSTATUS(status), 1);
    assert_non_null(strstr(read_output(notes), why));
}

static void only_the_member_itself_joins_under_its_name(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, SETTINGS);
    await_calm(&cluster);
    expect_said(&cluster, (char *[WORDS_MAX]){"weight", "n1", "2", "--now", "--wait"}, 0, "");
    expect_no_twin(&cluster, "n2 is a member already, and answers at");
    cluster_replace_disk(&cluster, 1);
    expect_no_twin(&cluster, "n2 is a member already, with peers at");
    cluster_join_node(&cluster, 1, 0, TIMING);
    expect_status(&cluster, 1, 3);
    cluster_stop(&cluster);
}

/* TIER push COST 2000 */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_request_fails_and_nothing_is_lost_while_all_nodes_are_exchanged),
        cmocka_unit_test(the_removal_of_a_dead_node_ends_when_it_is_given_up),
        cmocka_unit_test(a_node_that_is_back_before_the_commit_is_not_given_up),
        cmocka_unit_test(status_tells_what_each_node_has_yet_to_do_for_a_move),
        cmocka_unit_test(the_removal_of_a_dead_node_gives_it_up_and_says_so),
        cmocka_unit_test(a_plan_tells_that_an_owner_without_its_copy_waits_for_a_dead_leaver),
        cmocka_unit_test(only_the_member_itself_joins_under_its_name),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
