#include "engine/node/replica/scrub/scrub.h"

#include "engine/base/hash.h"
#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

enum { VERIFIED_SECONDS = 5 };

void scrub_schedule(struct node *node, enum scrub_lane lane, struct duration after) {
    struct scrub *scrub = &node->replica->scrub;
    struct instant due = instant_after(node->now, after);
    if (lane == SCRUB_IN_BACKGROUND && instant_before(due, scrub->rests_until))
        due = scrub->rests_until;
    scheduler_wake_at(&node->scheduler, &scrub->tasks[lane], GROUP_ANTI_ENTROPY, due);
}

void scrub_deinit(struct scrub *scrub) {
    for (uint32_t lane = 0; lane < SCRUB_LANES; lane++)
        tree_check_end(&scrub->checks[lane]);
    if (scrub->pin != NULL)
        store_pin_close(scrub->pin);
    LIST_DEINIT(&scrub->demands);
    id_map_deinit(&scrub->verified);
}

/* --- one check -------------------------------------------------------------------------------- */

/* Otherwise the trees are known not to match, or nobody relies on them. A quarantine is no
 * exception: it may last for good, and after its recount the trees sum up what is readable. */
static bool should_match(const struct node *node, uint16_t partition) {
    return !recount_is_due(node, partition) && member_owns(node, partition, KEYS_ANY, node->self);
}

void scrub_report_mismatch(struct node *node, uint16_t partition) {
    if (node->replica->scrub.mismatch == 0)
        node->replica->scrub.mismatch = partition + 1U;
    module_wake(node, MODULE_DAMAGE);
}

enum tree_verdict scrub_advance(struct node *node, enum scrub_lane lane, uint16_t partition,
                                uint16_t leaf) {
    struct scrub *scrub = &node->replica->scrub;
    struct tree_check *check = &scrub->checks[lane];
    if (!should_match(node, partition)) {
        tree_check_end(check);
        bool waits = lane == SCRUB_ON_DEMAND && recount_guards_watermark(node, partition);
        return waits ? TREE_CHECK_AWAITS_STORE : TREE_IS_UNREADABLE;
    }
    if (!tree_check_is_running(check))
        tree_check_begin(check, partition, leaf,
                         number_of_pool(NUMBER_SCRUB, ++scrub->checks_begun, lane));
    CHECK(check->partition == partition && check->leaf == leaf);
    enum tree_verdict verdict = tree_check_advance(node, check);
    if (verdict == TREE_IS_WRONG)
        scrub_report_mismatch(node, partition);
    return verdict;
}

/* A wrong tree is looked at once more, when it has been taken as damaged. */
bool scrub_is_settled(enum tree_verdict verdict) {
    return verdict == TREE_IS_RIGHT || verdict == TREE_IS_UNREADABLE;
}

void scrub_go_on(struct node *node, enum scrub_lane lane, enum tree_verdict verdict) {
    bool pauses = verdict == TREE_CHECK_AWAITS_STORE || verdict == TREE_IS_WRONG;
    if (verdict != TREE_CHECK_AWAITS_BLOCK)
        scrub_schedule(node, lane, duration_of_milliseconds(pauses ? SCRUB_RETRY_MILLISECONDS : 0));
}

bool scrub_take_mismatch(struct scrub *scrub, uint16_t *partition) {
    if (scrub->mismatch == 0)
        return false;
    *partition = (uint16_t)(scrub->mismatch - 1);
    scrub->mismatch = 0;
    return true;
}

/* --- on demand -------------------------------------------------------------------------------- */

static void forget_old_verdicts(struct scrub *scrub, struct instant now) {
    if (instant_before(now, scrub->verified_until))
        return;
    id_map_deinit(&scrub->verified);
    scrub->verified_until = instant_after(now, duration_of_seconds(VERIFIED_SECONDS));
}

bool scrub_awaits_leaf(struct node *node, uint16_t partition, uint8_t leaf, uint64_t waiter) {
    struct scrub *scrub = &node->replica->scrub;
    uint32_t position = (uint32_t)partition << 8 | leaf;
    forget_old_verdicts(scrub, node->now);
    if (id_map_get(&scrub->verified, hash_mix(waiter, position)) != NULL ||
        (!should_match(node, partition) && !recount_guards_watermark(node, partition)))
        return false;
    for (uint32_t i = 0; i < scrub->demands.count; i++) {
        const struct scrub_demand *demand = &scrub->demands.items[i];
        if (demand->position == position && demand->waiter == waiter)
            return true;
    }
    if (scrub->demands.count == 0)
        scrub_schedule(node, SCRUB_ON_DEMAND, (struct duration){0});
    *LIST_ADD(&scrub->demands) = (struct scrub_demand){position, waiter};
    return true;
}

/* A key can be lost at any moment, so a verdict holds only for those who had missed their keys
 * before the check began. */
static void release_demands(struct node *node, struct scrub *scrub, uint32_t position) {
    forget_old_verdicts(scrub, node->now);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < scrub->demands.count; i++) {
        struct scrub_demand demand = scrub->demands.items[i];
        if (demand.position != position || i >= scrub->demands_before_check) {
            scrub->demands.items[kept++] = demand;
            continue;
        }
        id_map_put(&scrub->verified, hash_mix(demand.waiter, position), scrub);
        replica_await_log(node, demand.waiter);
    }
    scrub->demands.count = kept;
}

void scrub_serve_demand(struct node *node, struct scrub *scrub) {
    uint32_t position = scrub->demands.items[0].position;
    if (!tree_check_is_running(&scrub->checks[SCRUB_ON_DEMAND]))
        scrub->demands_before_check = scrub->demands.count;
    enum tree_verdict verdict =
        scrub_advance(node, SCRUB_ON_DEMAND, (uint16_t)(position >> 8), position & 255);
    scrub->demand_slices += verdict != TREE_CHECK_AWAITS_STORE;
    MARK_IF(node, verdict == TREE_IS_RIGHT, LEAF_VERIFIED, .partition = position >> 8);
    if (scrub_is_settled(verdict))
        release_demands(node, scrub, position);
    if (scrub->demands.count > 0)
        scrub_go_on(node, SCRUB_ON_DEMAND, verdict);
}

void scrub_check(const struct scrub *scrub) {
    CHECK(scrub->demands.count > 0 || !tree_check_is_running(&scrub->checks[SCRUB_ON_DEMAND]));
    CHECK(scrub->left > 0 || !tree_check_is_running(&scrub->checks[SCRUB_IN_BACKGROUND]));
}
