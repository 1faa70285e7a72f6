#include "engine/node/client/failover/master_share.h"

#include "engine/base/bits.h"
#include "engine/base/hash.h"
#include "engine/cluster/map/member_address.h"
#include "engine/cluster/membership.h"
#include "engine/node/client/failover/slots.h"
#include "engine/node/client/session/crowd.h"
#include "engine/node/client/session/session.h"

enum { TELLING_SLOTS_MIN = 16, FILTER_BITS = 64, CHANCE_BITS = 32 };

/* So many slots that a plain client meets only own ones with a chance below one in 2^32. A node
 * with most of the slots needs more than the filter can count. */
static uint32_t count_telling(uint32_t own, uint32_t all) {
    uint32_t count = 0;
    for (uint64_t chance = (uint64_t)1 << CHANCE_BITS; chance > 0 && count <= FILTER_BITS; count++)
        chance = chance * own / all;
    return count < TELLING_SLOTS_MIN ? TELLING_SLOTS_MIN : count;
}

/* Every master shows a partition that has none. */
static void find_own(struct master_share *share, const struct slot_view *view) {
    uint32_t all = node_ring(view->node)->partition_count, own = 0;
    share->own = (struct partition_set){0};
    for (uint32_t partition = 0; partition < all; partition++) {
        uint16_t members[RING_LIST_MAX];
        if (slots_rank(view, (uint16_t)partition, members) > 0 &&
            members[0] != node_self(view->node))
            continue;
        partition_set_add(&share->own, partition);
        own++;
    }
    share->telling_slots = count_telling(own, all);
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

static struct share_evidence *evidence_of(struct session *session,
                                          const struct master_share *share) {
    struct share_evidence *evidence = &session->share_evidence;
    if (evidence->epoch != share->epoch)
        *evidence = (struct share_evidence){.epoch = share->epoch,
                                            .has_read_catalogue = evidence->has_read_catalogue};
    return evidence;
}

void master_share_note_question(struct session *session) {
    master_share_review(session->node);
    evidence_of(session, node_master_share(session->node))->has_asked = true;
}

void master_share_note_key(struct session *session, struct bytes key) {
    const struct master_share *share = node_master_share(session->node);
    if (share->epoch == 0 || session->share_evidence.epoch != share->epoch)
        master_share_review(session->node);
    struct share_evidence *evidence = evidence_of(session, share);
    if (evidence->has_strayed)
        return;
    uint16_t slot = slot_of_key(key);
    uint16_t partition = partition_of_slot(slot, session->config->partition_count);
    evidence->slots |= (uint64_t)1 << slot % FILTER_BITS;
    /* A node alone has all keys for its share, and need not look at any more of them. */
    evidence->has_strayed =
        !partition_set_has(&share->own, partition) || members_count(session->node) == 1;
}

const struct partition_set *master_share_of(struct session *session, enum share_use use) {
    const struct share_evidence *evidence = &session->share_evidence;
    if (session->database != 0 || evidence->has_strayed ||
        (!evidence->has_asked && evidence->slots == 0))
        return NULL;
    master_share_review(session->node);
    const struct master_share *share = node_master_share(session->node);
    if (!share->is_settled || evidence->epoch != share->epoch)
        return NULL;
    bool has_asked = evidence->has_asked && !evidence->has_read_catalogue;
    bool routes_keys =
        slots_are_offered(session) && (uint32_t)bits_count(evidence->slots) >= share->telling_slots;
    bool visits_masters =
        use == SHARE_FOR_SCAN ? has_asked || routes_keys : has_asked && evidence->slots == 0;
    return visits_masters ? &share->own : NULL;
}
