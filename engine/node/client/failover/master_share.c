#include "engine/node/client/failover/master_share.h"

#include "engine/base/hash.h"
#include "engine/cluster/map/member_address.h"
#include "engine/cluster/membership.h"
#include "engine/node/client/failover/slots.h"
#include "engine/node/client/session/crowd.h"
#include "engine/node/client/session/session.h"

/* Every master shows a partition that has none. */
static void find_own(struct master_share *share, const struct slot_view *view) {
    uint32_t all = node_ring(view->node)->partition_count;
    share->own = (struct partition_set){0};
    for (uint32_t partition = 0; partition < all; partition++) {
        uint16_t members[RING_LIST_MAX];
        if (slots_rank(view, (uint16_t)partition, members) > 0 &&
            members[0] != node_self(view->node))
            continue;
        partition_set_add(&share->own, partition);
    }
}

void master_share_review(struct node *node) {
    struct master_share *share = node_master_share(node);
    struct slot_view view = slots_view(node);
    uint64_t digest = hash_mix(node_map_version(node), view.is_cut_off);
    share->is_settled = !view.is_cut_off;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        enum health health = slots_health(&view, member);
        bool is_dead = membership_status(node_membership(node), member) == MEMBER_DEAD;
        bool has_address = member_client_address(node_member(node, member)).size > 0;
        share->is_settled &= health == HEALTH_SOUND || is_dead;
        digest = hash_mix(digest, (uint64_t)health << 1 | has_address);
    }
    if (share->epoch != 0 && digest == share->digest)
        return;
    share->digest = digest;
    share->epoch++;
    find_own(share, &view);
}

void master_share_note_question(struct session *session) {
    master_share_review(session->node);
    struct share_evidence *evidence = &session->share_evidence;
    uint64_t epoch = node_master_share(session->node)->epoch;
    evidence->has_strayed &= evidence->epoch == epoch;
    evidence->epoch = epoch;
    evidence->has_asked = true;
}

void master_share_note_key(struct session *session, struct bytes key) {
    struct share_evidence *evidence = &session->share_evidence;
    evidence->has_sent_key = true;
    if (!evidence->has_asked || evidence->has_strayed)
        return;
    uint16_t partition = partition_of_slot(slot_of_key(key), session->config->partition_count);
    evidence->has_strayed = !partition_set_has(&node_master_share(session->node)->own, partition);
}

const struct partition_set *master_share_of(struct session *session, enum share_use use) {
    const struct share_evidence *evidence = &session->share_evidence;
    if (session->database != 0 || !evidence->has_asked || evidence->has_strayed ||
        evidence->has_read_catalogue ||
        (use == SHARE_FOR_COUNT ? evidence->has_sent_key : !evidence->routes))
        return NULL;
    master_share_review(session->node);
    const struct master_share *share = node_master_share(session->node);
    return share->is_settled && evidence->epoch == share->epoch ? &share->own : NULL;
}
