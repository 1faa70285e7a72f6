#include "reports/tradeoff/tradeoff_load.h"

#include "harness/judge/truth/keyspace_guarantees.h"
#include "reports/tradeoff/tradeoff_settings.h"

/* --- refusals --------------------------------------------------------------------------------- */

/* A flush reaches all keyspaces of its database, whichever keys its group has. */
static bool reaches(const struct scenario *scenario, const struct client_group *group,
                    enum client_action action, const struct keyspace_config *own) {
    if (action == ACTION_FLUSH)
        return own->database == SCOPE_ALL_DATABASES ||
               own->database == scenario_scope_of(group).database;
    return workload_keyspace_of(scenario, group) == own;
}

struct workload_refusal load_refusal_of(const struct scenario *scenario,
                                        const struct keyspace_config *own,
                                        const struct keyspace_config *keyspace) {
    struct workload_refusal refusal = {0};
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        struct workload sent = workload_of(scenario, &scenario->groups[i]);
        for (enum client_action action = 0; action < ACTION_COUNT && refusal.command == NULL;
             action++) {
            if (sent.weights[action] > 0 && reaches(scenario, sent.group, action, own))
                refusal = workload_refusal_of(&sent, action, keyspace);
        }
    }
    return refusal;
}

/* --- guarantees ------------------------------------------------------------------------------- */

/* The least quorums that any request asks for by itself; 0: none does. */
struct requests {
    uint8_t r, w;
};

static uint8_t least_asked(uint8_t one, uint8_t other) {
    return one == 0 || (other != 0 && other < one) ? other : one;
}

static struct requests requests_of(const struct scenario *scenario) {
    struct requests requests = {0};
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        struct workload sent = workload_of(scenario, group);
        for (enum client_action action = 0; action < ACTION_COUNT; action++) {
            if (sent.weights[action] == 0 ||
                !reaches(scenario, group, action, tradeoff_subject(scenario)))
                continue;
            if (workload_sends_dget(&sent, action) || group->reads_after)
                requests.r = least_asked(requests.r, group->r);
            if (workload_sends_dset(&sent, action))
                requests.w = least_asked(requests.w, group->w);
        }
    }
    return requests;
}

/* For a read and a write that ask for these numbers of replicas; 0: for the keyspace's quorum. A
 * smaller quorum loses what `strict` adds. */
static uint32_t guarantees_with(const struct scenario *scenario, struct keyspace_config keyspace,
                                uint8_t r, uint8_t w) {
    if ((r != 0 && r < keyspace.r) || (w != 0 && w < keyspace.w))
        keyspace.strict = keyspace.linearizable = false;
    if (r != 0) {
        keyspace.r = r;
        keyspace.r_place = QUORUM_ANYWHERE;
    }
    if (w != 0) {
        keyspace.w = w;
        keyspace.w_place = QUORUM_ANYWHERE;
    }
    return keyspace_guarantees(&scenario->cluster, &keyspace);
}

struct load_guarantees load_guarantees_of(const struct scenario *scenario,
                                          const struct keyspace_config *keyspace) {
    struct requests asked = requests_of(scenario);
    uint32_t all = keyspace_guarantees(&scenario->cluster, keyspace);
    uint32_t left = guarantees_with(scenario, *keyspace, asked.r, 0) &
                    guarantees_with(scenario, *keyspace, 0, asked.w) &
                    guarantees_with(scenario, *keyspace, asked.r, asked.w);
    return (struct load_guarantees){.given = all & left, .lost_by_request = all & ~left};
}
