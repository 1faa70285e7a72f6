#include "tests/node/support/whole/puppet.h"

#include "engine/base/hash.h"
#include "engine/cluster/member_record.h"

static uint64_t own_id(const struct puppet *puppet) {
    const char name[] = {'n', (char)('0' + puppet->member), 0};
    return hash64(bytes_of_text(name));
}

/* A record as members encode it, but for numbers that no member may say. */
static void put_record(struct buffer *to, uint64_t id, uint64_t incarnation, uint64_t heartbeat) {
    enum {
        BEFORE = 1 + 8,
        SMALL_NUMBERS = 2
    }; /* count and id; one byte each for numbers below 128 */
    struct buffer sound = {0};
    struct member_record record = {
        .id = id, .incarnation = 1, .heartbeat = 1, .status = MEMBER_ALIVE};
    member_records_encode(&record, 1, &sound);
    buffer_clear(to);
    buffer_append(to, bytes_of(sound.data, BEFORE));
    buffer_put_varint(to, incarnation);
    buffer_put_varint(to, heartbeat);
    buffer_append(to, bytes_slice(buffer_bytes(&sound), BEFORE + SMALL_NUMBERS,
                                  sound.size - BEFORE - SMALL_NUMBERS));
    buffer_deinit(&sound);
}

/* By what a request is answered; 0: by nothing. */
static const uint8_t ANSWERS[PEER_KIND_COUNT] = {
    [PEER_HELLO] = PEER_WELCOME,
    [PEER_GOSSIP] = PEER_GOSSIP_REPLY,
    [PEER_PROBE] = PEER_PROBE_REPLY,
    [PEER_PUT] = PEER_PUT_REPLY,
    [PEER_WRITE] = PEER_WRITE_REPLY,
    [PEER_READ] = PEER_READ_REPLY,
    [PEER_TREE_ROOTS] = PEER_TREE_SUMS,
    [PEER_TREE_LEAVES] = PEER_TREE_SUMS,
    [PEER_TREE_FETCH] = PEER_TREE_ENTRIES,
    [PEER_TREE_SYNC] = PEER_TREE_SYNC_REPLY,
    [PEER_FLOOR] = PEER_FLOOR,
    [PEER_UPDATE] = PEER_UPDATE_REPLY,
    [PEER_LIST] = PEER_LIST_REPLY,
    [PEER_CENSUS] = PEER_CENSUS_REPLY,
    [PEER_CLOCK] = PEER_CLOCK_REPLY,
    [PEER_DELETE_PAGE] = PEER_PUT_REPLY,
    [PEER_WRITE_PAGE] = PEER_WRITE_REPLY,
};

/* What a node that holds nothing would answer. False when nothing is to be said. */
static bool answer_of(struct puppet *puppet, const struct peer_message *asked,
                      struct peer_message *answer) {
    static const uint8_t NO_TREES[1] = {0};
    *answer = (struct peer_message){
        .kind = (enum peer_message_kind)ANSWERS[asked->kind],
        .request = asked->request,
        .clock = asked->clock,
        .version = PEER_PROTOCOL_VERSION,
        .incarnation = 1,
        .member = asked->kind == PEER_PROBE ? asked->member : own_id(puppet),
        .flags = asked->kind == PEER_WRITE ? PEER_FLAG_DURABLE : 0,
    };
    if (asked->kind == PEER_TREE_ROOTS)
        answer->payload = bytes_of(NO_TREES, sizeof NO_TREES);
    if (asked->kind == PEER_GOSSIP) {
        put_record(&puppet->payload, own_id(puppet), 1, ++puppet->heartbeat);
        answer->payload = buffer_bytes(&puppet->payload);
    }
    return ANSWERS[asked->kind] != 0;
}

/* All zero: the process that a HELLO without payload speaks for, of a cluster without identity. */
static void introduce(struct puppet *puppet, uint32_t node, struct link_id link) {
    static const uint8_t NOTHING[32] = {0};
    puppet_says(puppet, node, link,
                &(struct peer_message){.kind = PEER_INTRODUCTION,
                                       .member = own_id(puppet),
                                       .payload = bytes_of(NOTHING, sizeof NOTHING)});
}

static void hear(void *context, uint32_t node, struct link_id link, struct bytes bytes) {
    struct puppet *puppet = context;
    struct peer_message asked;
    size_t used;
    for (size_t at = 0; at < bytes.size; at += used) {
        if (peer_message_decode(bytes_slice(bytes, at, bytes.size - at), &used, &asked) !=
            PEER_FRAME_OK)
            return;
        puppet->heard[asked.kind]++;
        puppet->clock = asked.clock;
        puppet->node = node;
        puppet->link = link;
        if (asked.kind == PEER_HELLO) {
            puppet->layout = asked.digest;
            introduce(puppet, node, link);
        }
        struct peer_message answer;
        bool speaks = answer_of(puppet, &asked, &answer);
        if (speaks && (puppet->twist == NULL || puppet->twist(puppet, &asked, &answer)))
            puppet_says(puppet, node, link, &answer);
    }
}

void puppet_play(struct puppet *puppet, struct small_cluster *cluster, uint32_t member) {
    puppet->cluster = cluster;
    puppet->member = member;
    small_cluster_play(cluster, member, &(struct small_role){.context = puppet, .hear = hear});
}

void puppet_end(struct puppet *puppet) {
    small_cluster_play(puppet->cluster, puppet->member, &(struct small_role){0});
    buffer_deinit(&puppet->payload);
}

struct link_id puppet_dial(struct puppet *puppet, uint32_t node) {
    struct link_id link = small_cluster_open(puppet->cluster, node, LINK_PEER);
    struct peer_message hello = {
        .kind = PEER_HELLO,
        .version = PEER_PROTOCOL_VERSION,
        .cluster = bytes_of_text("test"),
        .member = own_id(puppet),
        .incarnation = 1,
        .digest = puppet->layout,
    };
    puppet_says(puppet, node, link, &hello);
    return link;
}

void puppet_says(struct puppet *puppet, uint32_t node, struct link_id link,
                 const struct peer_message *message) {
    struct buffer frame = {0};
    peer_message_encode(message, &frame);
    small_cluster_send_raw(puppet->cluster, node, link, buffer_bytes(&frame));
    buffer_deinit(&frame);
}

void puppet_gossips(struct puppet *puppet, uint32_t node, struct link_id link, const char *about,
                    uint64_t incarnation, uint64_t heartbeat) {
    put_record(&puppet->payload, hash64(bytes_of_text(about)), incarnation, heartbeat);
    puppet_says(
        puppet, node, link,
        &(struct peer_message){.kind = PEER_GOSSIP, .payload = buffer_bytes(&puppet->payload)});
}
