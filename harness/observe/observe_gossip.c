/* What each node believes of the others, and what is true. */
#include "harness/observe/observer_internal.h"
#include "harness/run/run_internal.h"
#include "sim/world_inspect.h"

/* Unknown, alive, suspect, dead; or alive by gossip, but it does not answer this node. */
static uint8_t letter_of(const struct membership *membership, uint32_t member) {
    enum member_status status = membership_status(membership, member);
    if (status == MEMBER_ALIVE)
        return membership_is_usable(membership, member) ? 'a' : 'u';
    return status == MEMBER_SUSPECT ? 's' : status == MEMBER_DEAD ? 'd' : '?';
}

static uint64_t digest_of_gossip(const struct node *node) {
    uint64_t digest = node->map;
    for (uint32_t member = 0; members_next(node, &member); member++)
        digest = digest * 1000003 + (membership_heartbeat(node->membership, member) << 8) +
                 letter_of(node->membership, member);
    return digest;
}

static void put_beliefs(struct state_log *log, uint32_t host, uint64_t at, uint64_t map,
                        struct bytes letters) {
    state_log_put(log, (struct track_name){TRACK_BELIEFS, 0, host, 0}, at,
                  JSON_OBJECT_OF({"map", json_of_count(map)}, {"of", json_of_bytes(letters)}));
}

void observe_gossip(struct observer *observer, const struct node_look *look) {
    const struct node *node = look->node;
    struct state_log *log = &observer->log;
    if (!observed_change(&look->seen->gossip, digest_of_gossip(node)))
        return;
    uint8_t letters[SCENARIO_NODES_MAX];
    uint64_t heartbeats[SCENARIO_NODES_MAX] = {0};
    memset(letters, '-', sizeof letters);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        uint32_t host = run_node_of_member(observer->run, node, member);
        letters[host] = letter_of(node->membership, member);
        heartbeats[host] = membership_heartbeat(node->membership, member);
    }
    put_beliefs(log, look->host, look->at, node->map, bytes_of(letters, observer->node_count));
    state_log_put(log, (struct track_name){TRACK_HEARTBEATS, 0, look->host, 0}, look->at,
                  json_of_counts(heartbeats, observer->node_count));
}

/* A new process believes nothing until it serves. */
void observe_end_of_beliefs(struct observer *observer, uint32_t host, uint64_t at) {
    put_beliefs(&observer->log, host, at, 0, bytes_of_text(""));
}

void observe_truth(struct observer *observer, uint64_t at) {
    const struct world *world = observer->run->world;
    struct state_log *log = &observer->log;
    for (uint32_t host = 0; host < observer->node_count; host++) {
        const char *running = world_host_is_paused(world, host) ? "paused" : "up";
        const char *process = world_host_is_up(world, host) ? running : "down";
        json_t *blocked = json_array();
        for (uint32_t to = 0; to < observer->node_count; to++) {
            if (to != host && world_link_is_blocked(world, host, to))
                json_add(blocked, json_integer(to));
        }
        state_log_put(log, (struct track_name){TRACK_TRUTH, 0, host, 0}, at,
                      JSON_OBJECT_OF({"process", json_string(process)}, {"blocked", blocked}));
    }
}
