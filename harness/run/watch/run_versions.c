/* The oracle `versions`. Until a cluster's version is raised, the old program can take the place of
 * the new one on any node. For that:
 *
 *     the version rises only by a map that an administrator has proposed, or in a new cluster
 *     a node sends and stores nothing that is newer than its own version
 *     an old program refuses nothing before the version has outgrown it somewhere
 */
#include "engine/base/mark.h"
#include "engine/cluster/agreement/agreement.h"
#include "engine/cluster/peer_message.h"
#include "engine/data/entry_key.h"
#include "engine/data/node_record.h"
#include "engine/node/core/core.h"
#include "engine/node/core/view.h"
#include "engine/store/store_rooms.h"
#include "harness/run/watch/watchers.h"

#include "harness/judge/claims/decisions.h"
#include <string.h>

struct version_watch {
    uint32_t founds[SCENARIO_NODES_MAX]; /* the newest that each node has spoken on an empty disk */
    uint32_t highest;                    /* that some node has used */
};

WATCHER_STATE(run_begin_versions, versions, 1)

static void fail(struct run *run, uint32_t host, const char *what, const char *detail) {
    history_fail(run->history,
                 VIOLATION(ORACLE_VERSIONS, world_now(run->world), .node = named(host)),
                 "%s %s%s before the cluster's version was raised",
                 run->scenario->cluster.nodes[host].name, what, detail);
}

/* Each of its members has had a program that speaks the version, and a disk that names none. */
static bool may_found_cluster(const struct run *run, const struct node *node, uint32_t version) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (run->versions->founds[run_node_of_member(run, node, member)] < version)
            return false;
    }
    return true;
}

/* The version that the node's map names; 0 while that is the founders' own. */
static uint32_t version_of_chosen_map(const struct node *node) {
    const struct agreement *agreement = node_agreement(node);
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    return map != NULL && cluster_map_contents(map)->version > 1 ? cluster_map_protocol(map) : 0;
}

static void check_rise(struct run *run, uint32_t host, const struct node *node, uint32_t version) {
    if (version <= run->versions->highest)
        return;
    if (version > PEER_PROTOCOL_OLDEST && version_of_chosen_map(node) < version &&
        !may_found_cluster(run, node, version))
        fail(run, host, "takes the new version into use", "");
    run->versions->highest = run->decisions->version = version;
}

/* The first version that may store it. */
static uint32_t version_of_entry(struct bytes key) {
    for (enum node_record_kind kind = 0; key.data[0] == ENTRY_META && kind < NODE_RECORD_COUNT;
         kind++) {
        if (bytes_equal(bytes_slice(key, 1, key.size - 1), bytes_of_text(node_record_name(kind))))
            return node_record_cluster_version(kind);
    }
    return PEER_PROTOCOL_OLDEST;
}

static void check_frames(struct run *run, uint32_t host, struct bytes sent, uint32_t allowed) {
    struct peer_message message;
    size_t used;
    /* What goes to a client is no frame. */
    for (; peer_message_decode(sent, &used, &message) == PEER_FRAME_OK;
         sent = bytes_slice(sent, used, sent.size - used)) {
        if (peer_message_version(&message) > allowed)
            fail(run, host, "sends something new in a message: ", peer_message_name(message.kind));
    }
}

static void check_entries(struct run *run, uint32_t host, const struct mark_log *log,
                          uint32_t allowed) {
    for (uint32_t i = 0; i < log->count; i++) {
        const struct mark_hit *hit = &log->items[i];
        if (hit->mark == MARK_ENTRY_STORED && hit->key.size > 0 &&
            version_of_entry(hit->key) > allowed)
            fail(run, host, "stores something new", "");
    }
}

static bool halts_as_outdated(const struct effects *effects) {
    static const char ADVICE[] = "use the newer program";
    for (size_t i = 0; i < effects->count; i++) {
        struct bytes why = effects->items[i].bytes;
        if (effects->items[i].kind == EFFECT_HALT &&
            memmem(why.data, why.size, ADVICE, sizeof ADVICE - 1) != NULL)
            return true;
    }
    return false;
}

/* A cluster is new until its founders have all met, however often they restart before. A lone
 * founder has met them all in the step in which it begins to serve. */
static bool knew_no_version(const struct node *node, const struct mark_log *log) {
    uint32_t version = node_cluster_version(node);
    bool has_just_founded =
        version == node_configuration(node)->protocol_newest && members_count(node) == 1;
    for (uint32_t i = 0; i < log->count; i++)
        has_just_founded &= log->items[i].mark != MARK_VERSION_RAISED;
    return store_was_born(node_store(node)) ||
           (node_phase(node) == NODE_SERVING && (version == 0 || has_just_founded));
}

/* A node that knows no version in a cluster that has the new one is empty, and owns no key yet. */
static void note_version(struct truth *truth, uint32_t version, uint64_t now) {
    if (version >= PROTOCOL_DEFAULTS && !truth_has_ballots(truth))
        truth->ballots_from = now;
    else if (version != 0 && version < PROTOCOL_DEFAULTS)
        truth->old_version_until = now;
}

void run_check_versions(struct run *run, const struct watched_step *step) {
    uint32_t host = step->host;
    const struct node *node = run->nodes[host].node;
    struct version_watch *watch = run->versions;
    uint32_t version = node_cluster_version(node);
    uint32_t spoken = node_configuration(node)->protocol_newest;
    if (watch->founds[host] < spoken && knew_no_version(node, &run->mark_log))
        watch->founds[host] = spoken;
    check_rise(run, host, node, version);
    note_version(&run->history->truth, version, world_now(run->world).nanoseconds);
    if (version == PEER_PROTOCOL_VERSION)
        return;
    if (spoken < PEER_PROTOCOL_VERSION && halts_as_outdated(step->effects)) {
        if (watch->highest <= spoken && version_of_chosen_map(node) <= spoken)
            fail(run, host, "cannot run the old program", "");
        run->history->figures[FIGURE_OUTDATED_PROGRAMS]++;
        injector_note_outdated(run->injector, host);
    }
    if (run->history->truth.has_met_liar ||
        expectations_skip(&run->scenario->expect, ORACLE_VERSIONS))
        return;
    uint32_t allowed = version > PEER_PROTOCOL_OLDEST ? version : PEER_PROTOCOL_OLDEST;
    check_entries(run, host, &run->mark_log, allowed);
    if (node_store(node)->keeps_subtotals)
        fail(run, host, "stores counts of databases", "");
    for (size_t i = 0; i < step->effects->count; i++) {
        if (step->effects->items[i].kind == EFFECT_SEND)
            check_frames(run, host, step->effects->items[i].bytes, allowed);
    }
}
