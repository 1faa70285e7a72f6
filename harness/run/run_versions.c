/* The oracle `versions`. Until a cluster's version is raised, the old program can take the place of
 * the new one on any node. For that:
 *
 *     the version rises only by a map that an administrator has proposed, or in a new cluster
 *     a node sends and stores nothing new while its own version is the old one
 *     the old program refuses nothing before the version has risen somewhere
 */
#include "engine/base/mark.h"
#include "engine/cluster/agreement.h"
#include "engine/cluster/peer_message.h"
#include "engine/data/entry_key.h"
#include "engine/data/object.h"
#include "engine/node/core/view.h"
#include "harness/run/run_internal.h"

#include <string.h>

static void fail(struct run *run, uint32_t host, const char *what, const char *detail) {
    history_fail(run->history, ORACLE_VERSIONS, world_now(run->world),
                 "%s %s%s before the cluster's version was raised",
                 run->scenario->cluster.nodes[host].name, what, detail);
}

/* Each of its members has had the new program, and a disk that names no version. */
static bool may_found_cluster(const struct run *run, const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if ((run->versions.founders >> run_node_of_member(run, node, member) & 1) == 0)
            return false;
    }
    return true;
}

static bool has_raised_map(const struct node *node) {
    const struct agreement *agreement = node_agreement(node);
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    return map != NULL && cluster_map_contents(map)->version > 1 &&
           cluster_map_protocol(map) == PEER_PROTOCOL_VERSION;
}

static void check_first_rise(struct run *run, uint32_t host, const struct node *node) {
    if (!has_raised_map(node) && !may_found_cluster(run, node))
        fail(run, host, "takes the new version into use", "");
    run->versions.has_risen = true;
}

static void check_frames(struct run *run, uint32_t host, struct bytes sent) {
    struct peer_message message;
    size_t used;
    /* What goes to a client is no frame. */
    for (; peer_message_decode(sent, &used, &message) == PEER_FRAME_OK;
         sent = bytes_slice(sent, used, sent.size - used)) {
        bool has_object = message.kind == PEER_WRITE || message.kind == PEER_READ_REPLY;
        if (peer_message_version(&message) > PEER_PROTOCOL_OLDEST ||
            (has_object && object_needs_types(message.payload)))
            fail(run, host, "sends something new in a message: ", peer_message_name(message.kind));
    }
}

static void check_entries(struct run *run, uint32_t host, const struct mark_log *log) {
    for (uint32_t i = 0; i < log->count; i++) {
        const struct mark_hit *hit = &log->items[i];
        if (hit->mark != MARK_ENTRY_STORED || hit->key.size == 0)
            continue;
        uint8_t space = hit->key.data[0];
        if (space == ENTRY_DEADLINE ||
            ((space == ENTRY_DATA || space == ENTRY_HINT) && object_needs_types(hit->value)))
            fail(run, host, "stores a deadline or a counter", "");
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
    bool has_just_founded = version == PEER_PROTOCOL_VERSION && members_count(node) == 1;
    for (uint32_t i = 0; i < log->count; i++)
        has_just_founded &= log->items[i].mark != MARK_VERSION_RAISED;
    return store_was_born(node_store(node)) ||
           (node_phase(node) == NODE_SERVING && (version == 0 || has_just_founded));
}

void run_check_versions(struct run *run, uint32_t host, const struct mark_log *log,
                        const struct effects *effects) {
    const struct node *node = run->nodes[host].node;
    struct version_watch *watch = &run->versions;
    uint32_t version = node_cluster_version(node);
    bool is_old = node_configuration(node)->protocol_newest < PEER_PROTOCOL_VERSION;
    if (!watch->has_risen && !is_old && knew_no_version(node, log))
        watch->founders |= 1ull << host;
    if (version == PEER_PROTOCOL_VERSION) {
        if (!watch->has_risen)
            check_first_rise(run, host, node);
        return;
    }
    if (is_old && halts_as_outdated(effects)) {
        if (!watch->has_risen && !has_raised_map(node))
            fail(run, host, "cannot run the old program", "");
        run->history->figures[FIGURE_OUTDATED_PROGRAMS]++;
        injector_note_outdated(run->injector, host);
    }
    if ((watch->has_met_liar |= injector_node_lies(run->injector, host)))
        return;
    check_entries(run, host, log);
    for (size_t i = 0; i < effects->count; i++) {
        if (effects->items[i].kind == EFFECT_SEND)
            check_frames(run, host, effects->items[i].bytes);
    }
}
