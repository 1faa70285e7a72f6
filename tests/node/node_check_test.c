/* node_check() finds each of these contradictions. A process of its own breaks one and checks. */
#include "engine/node/client/clients.h"
#include "engine/node/client/session/session.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/lifecycle.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

/* Which check has to fail, and what to do for it. */
#define CONTRADICTIONS(X)                                                                          \
    X("node_check.c", node->lifecycle->start.phase = START_READ_HELD)                              \
    X("MODULE_IDENTITY", (node->awake &= ~(1u << MODULE_IDENTITY), node->identity.is_unsaved = 1)) \
    X("core_check.c", node->close_began = true)                                                    \
    X("core_check.c",                                                                              \
      (node->phase = NODE_STOPPING, node->close_began = node->identity.is_unsaved = true))         \
    X("members.c", node->member_ids[1] = node->member_ids[0])                                      \
    X("core_check.c", node->budget.rooms[BUDGET_INPUT].count = 1000)                               \
    X("seals.c", node->seals.known[1] = node->seals.known[0])                                      \
    X("deadlines.c", node->deadlines.heap[0]->position = 2)                                        \
    X("deadlines.c", node->deadlines.heap[0]->due = INSTANT_NEVER)                                 \
    X("peers.c", node->peers->links.client_count++)                                                \
    X("peers.c", node->peers->members[other]->dialled = NULL)                                      \
    X("peers.c", node->peers->members[other]->phase = PEER_GREETING)                               \
    X("peers.c", node->peers->members[other]->accepted = node->peers->members[other]->dialled)     \
    X("settings_match.c", node->peers->settings_match.agreeing++)                                  \
    X("replica_check.c", node->replica->jobs_in_use++)                                             \
    X("replica_check.c", node->replica->job_bytes++)                                               \
    X("replica_wait.c", node->replica->last_sequence = UINT64_MAX)                                 \
    X("replica_wait.c", node->replica->to_release++)                                               \
    X("hints.c", node->replica->hints.count++)                                                     \
    X("hints.c", node->replica->hints.members[other].bytes++)                                      \
    X("trust.c", node->replica->trust.out_of_sync++)                                               \
    X("trust.c", node->replica->trust.to_compare++)                                                \
    X("trust_events.c", node->replica->trust.peer_count--)                                         \
    X("recount.c", node->replica->recount.left++)                                                  \
    X("horizon_saved.c", node->replica->horizon.promised.value = UINT64_MAX)                       \
    X("horizon_saved.c", node->replica->horizon.known_least.value = UINT64_MAX)                    \
    X("hint_pass.c", node->repair->partners[other]->handoff.pass.in_flight++)                      \
    X("repair.c", node->repair->partners[other]->exchange.bytes_in_flight++)                       \
    X("repair.c", (hints_count(node, other, 0, 1), node->config.handoff_interval.nanoseconds++))   \
    X("core_check.c", node->classes[KEYS_ALL].after++)                                             \
    X("coordinator_check.c", node->coordinator->requests.under_way++)                              \
    X("coordinator_check.c", node->coordinator->requests.tails++)                                  \
    X("coordinator_check.c", node->coordinator->requests.tail_first = 1)                           \
    X("coordinator_check.c", node->coordinator->requests.free_first = 0)                           \
    X("coordinator_check.c", node->budget.tails++)                                                 \
    X("coordinator_check.c", node->budget.asked++)                                                 \
    X("coordinator_check.c", deadlines_cancel(&node->deadlines, &request->timer))                  \
    X("coordinator_check.c", request->round.kind = ROUND_QUERY)                                    \
    X("quorum_round.c", request->round.slot_count--)                                               \
    X("quorum_round.c", request->round.slots[2].stands_for = 3)                                    \
    X("clients_check.c", session->is_running = true)                                               \
    X("clients_check.c", node->phase = NODE_STOPPING)                                              \
    X("clients_check.c", session->wait = SESSION_WAITS_FOR_ROOM)                                   \
    X("clients_check.c", session->waits.lines = 1U << BUDGET_LARGE)                                \
    X("clients_check.c", session->waits.lines = 1U << BUDGET_INPUT)                                \
    X("clients_check.c", session->output_stored++)                                                 \
    X("clients_check.c", session->gathered++)                                                      \
    X("clients_check.c", session->queue.writes_running = 0)                                        \
    X("clients_check.c", session->claimed[BUDGET_SMALL]++)                                         \
    X("clients_check.c", session->input_room++)                                                    \
    X("clients_check.c", node->budget.replies++)                                                   \
    X("clients_check.c", node->clients->strangers.count++)

#define FILE_OF(file, statement) file,
static const char *const FILES[] = {CONTRADICTIONS(FILE_OF)};
enum { COUNT = sizeof FILES / sizeof FILES[0] };

static struct session *the_session(const struct node *node) {
    size_t position = 0;
    while (link_at(node, position) != NULL && link_at(node, position)->session == NULL)
        position++;
    assert_non_null(link_at(node, position));
    return link_at(node, position)->session;
}

static void contradict(struct node *node, uint32_t which) {
    struct session *session = the_session(node);
    struct request *request = request_at(node, 0);
    uint32_t other = node->self == 0 ? 1 : 0;
    uint32_t at = 0;
    assert_non_null(request);
#define IF_CHOSEN(file, statement)                                                                 \
    if (at++ == which)                                                                             \
        statement;
    CONTRADICTIONS(IF_CHOSEN)
}

/* What the failed check says; nothing when none fails. */
static void say_what_fails(struct node *node, uint32_t which, char *said, size_t size) {
    int ends[2];
    assert_int_equal(pipe(ends), 0);
    if (fork() == 0) {
        dup2(ends[1], STDERR_FILENO);
        contradict(node, which);
        node_check(node);
        _exit(0);
    }
    close(ends[1]);
    size_t used = 0;
    for (ssize_t got; (got = read(ends[0], said + used, size - 1 - used)) > 0;)
        used += (size_t)got;
    said[used] = 0;
    close(ends[0]);
    wait(NULL);
}

/* A write that waits for the third replica, so that there is a request and a client who waits. */
static void every_contradiction_is_found(void **state) {
    (void)state;
    struct small_cluster_options options = {.nodes = 3, .n = 3, .r = 2, .w = 3};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    small_cluster_freeze(cluster, 2, true);
    small_cluster_send(cluster, 0, "SET", "k", "v", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(20));
    struct node *node = small_cluster_node(cluster, 0);
    node_check(node);
    for (uint32_t i = 0; i < COUNT; i++) {
        char said[1024];
        say_what_fails(node, i, said, sizeof said);
        if (strstr(said, FILES[i]) == NULL)
            fail_msg("contradiction %u is not found by %s: '%s'", i, FILES[i], said);
    }
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_contradiction_is_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
