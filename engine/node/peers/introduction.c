#include "engine/node/peers/introduction.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/cluster/map/member_address.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

static struct bytes if_valid(struct bytes address) {
    return member_address_is_valid(address) ? address : (struct bytes){0};
}

void introduction_encode(const struct node *node, struct buffer *to) {
    buffer_put_u64(to, hash_mix(node->entropy, hash64(bytes_of_text("process"))));
    cluster_id_encode(&node->cluster_id_durable, to);
    buffer_put_bytes(to, if_valid(node->config.members[node->self].address));
    buffer_put_bytes(to, if_valid(member_client_address(&node->members[node->self])));
}

struct introduction introduction_decode(struct reader *from) {
    struct introduction introduction = {.process = reader_u64(from)};
    introduction.cluster = cluster_id_decode(from);
    introduction.address = if_valid(reader_bytes(from));
    introduction.client_address = if_valid(reader_bytes(from));
    return introduction;
}

void introduction_send(struct node *node, struct node_link *link) {
    struct buffer payload = {0};
    introduction_encode(node, &payload);
    /* A program that is too old to link would stop if it heard the version in use. */
    bool is_too_old = link->protocol.offered != 0 && link->protocol.offered < PEER_PROTOCOL_OLDEST;
    uint32_t version = is_too_old ? 0 : node_cluster_version(node);
    struct peer_message message = {
        .kind = PEER_INTRODUCTION,
        .clock = node->clock.last,
        .version_oldest = PEER_PROTOCOL_OLDEST,
        .version_in_use = version,
        .version_founded = version >= PROTOCOL_DEFAULTS ? node->peers->protocol.founded : 0,
        .member = node->member_ids[node->self],
        .payload = buffer_bytes(&payload)};
    peer_message_encode(&message, link_output(node, link));
    link->protocol.told = version;
    buffer_deinit(&payload);
}

static void append_cluster(struct buffer *line, const struct cluster_id *id) {
    if (id->is_restored)
        text_append(line, "a checkpoint of ");
    text_append(line, id->value == 0 ? "a cluster without identity" : "cluster ");
    if (id->value != 0)
        text_append_hex64(line, id->value);
}

static void log_other_cluster(struct node *node, const struct node_link *link, uint32_t member,
                              const struct cluster_id *other) {
    struct buffer line = {0};
    if (member == MEMBER_NONE)
        text_append(&line, "the process");
    else
        text_append_quoted(&line, node->members[member].name, NODE_NAME_MAX);
    text_append(&line, link->dialled ? " at " : " that dials from ");
    text_append_quoted(&line,
                       link->dialled ? node->members[member].address : buffer_bytes(&link->remote),
                       MAP_TEXT_MAX);
    text_append(&line, " has the data of ");
    append_cluster(&line, other);
    text_append(&line, ", this node of ");
    append_cluster(&line, &node->cluster_id);
    text_append(&line, ". Correct the address, or start the node that has the wrong data with an "
                       "empty directory");
    narrate_bytes(node, NOTE_ERROR, "refuses a node of another cluster", buffer_bytes(&line));
    buffer_deinit(&line);
}

bool introduction_is_of_cluster(struct node *node, const struct node_link *link, uint32_t member,
                                const struct cluster_id *other) {
    if (cluster_id_is_compatible(&node->cluster_id, other))
        return true;
    if (member == MEMBER_NONE ? unknown_peers_may_be_told(node)
                              : peer_may_warn(node, member, WARNING_OTHER_CLUSTER))
        log_other_cluster(node, link, member, other);
    return false;
}

static void remember(struct node *node, uint32_t member, const struct introduction *introduction) {
    struct acquaintance *known = &node->peers->members[member]->acquaintance;
    known->is_met = true;
    known->process = introduction->process;
    known->answers++;
    known->cluster = introduction->cluster;
    node->peers->has_heard_identity |= known->cluster.value != 0;
    buffer_clear(&known->address);
    buffer_append(&known->address, introduction->address);
    buffer_clear(&known->client_address);
    buffer_append(&known->client_address, introduction->client_address);
}

/* False when the other program no longer speaks any version of this one. */
static bool shares_version(struct node *node, const struct node_link *link,
                           const struct peer_message *message) {
    if (message->version_oldest <= protocol_newest(node))
        return true;
    if (unknown_peers_may_be_told(node))
        narrate_member(node, NOTE_WARNING, link->member,
                       "runs a program too new for this one: upgrade one version at a time");
    return false;
}

/* The member is not remembered then, so its own dial is not let in either (dial_back.h). */
static bool would_be_raised(struct node *node, const struct node_link *link) {
    if (link->protocol.heard == 0 || link->protocol.heard >= PEER_PROTOCOL_OLDEST)
        return false;
    if (peer_may_warn(node, link->member, WARNING_OLD_VERSION))
        narrate_member(node, NOTE_WARNING, link->member,
                       "still runs below cluster version 13, so this node waits for it. Stop it, "
                       "run `dunlin serve --migrate` there, and start it with the new program");
    return true;
}

bool introduction_take(struct node *node, struct node_link *link,
                       const struct peer_message *message) {
    link->protocol.heard = (uint32_t)min_u64(message->version_in_use, UINT32_MAX);
    link->protocol.founded = (uint32_t)min_u64(message->version_founded, link->protocol.heard);
    if (!link->dialled) {
        introduction_send(node, link);
        return true;
    }
    struct reader payload = reader_of(message->payload);
    struct introduction introduction = introduction_decode(&payload);
    if (payload.failed)
        return false;
    if (!introduction_is_of_cluster(node, link, link->member, &introduction.cluster))
        return false;
    if (message->member != node->member_ids[link->member]) {
        if (peer_may_warn(node, link->member, WARNING_OTHER_MEMBER))
            narrate_member(node, NOTE_WARNING, link->member,
                           "is not at its address: another member answers there");
        return false;
    }
    if (link->protocol.heard <= protocol_newest(node) && !shares_version(node, link, message))
        return false;
    if (would_be_raised(node, link))
        return false;
    remember(node, link->member, &introduction);
    peer_on_introduced(node, link->member);
    return true;
}
