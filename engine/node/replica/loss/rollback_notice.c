/* What a node concludes from the positions that a peer remembers (rollback.h). */
#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

static void lose_writes(struct node *node, const char *why) {
    MARK(node, ROLLBACK_NOTICED);
    narrate(node, NOTE_WARNING, why);
    replica_note_loss(node, LOSS_ROLLED_BACK, TRUST_ALL_PARTITIONS);
    divergence_note_old_disk(node);
    loss_note_news(node);
    rollback_refresh(node);
}

static void miss_life(struct node *node, uint64_t incarnation) {
    struct rollback *rollback = &node->replica->rollback;
    rollback->last_lost = max_u64(rollback->last_lost, incarnation);
}

static void check_own(struct node *node, const struct log_position *told) {
    struct loss_state *loss = &node->replica->loss;
    const struct own_lives *lives = &node->replica->rollback.lives;
    uint64_t first_life = lives->of[0].incarnation;
    if (told->directory != (uint32_t)loss->incomplete.directories.own) {
        /* A life on this disk went by the former id until it heard that the disk is old. */
        if (loss->has_old_disk && told->incarnation > first_life &&
            own_lives_find(lives, told->incarnation) == lives->count)
            miss_life(node, told->incarnation);
        if (!loss->incomplete.is_restored)
            return;
        miss_life(node, first_life - 1); /* A restored node knows no life of its original. */
        incomplete_miss_original(&loss->incomplete);
        lose_writes(node,
                    "was restored into a cluster that has gone on, and refills from the others");
        return;
    }
    switch (own_lives_check(&node->replica->rollback.lives, told, store_written(node->store))) {
    case LOG_IS_WHOLE:
        break;
    case LOG_LACKS_UNSYNCED:
        loss_doubt_log(node, "hears that its log has lost writes which were not synced: it answers "
                             "once it has compared with the others");
        loss->lacks_unsynced = loss->doubts_log;
        loss_note_news(node);
        rollback_save_again(node);
        break;
    case LOG_IS_ROLLED_BACK:
        miss_life(node, told->incarnation);
        incomplete_roll_back(&loss->incomplete, loss_draw_directory(node));
        lose_writes(node, "hears that its disk has gone back to an earlier state, and refills from "
                          "the others");
        break;
    }
}

/* The member may have vouched for its data without knowing of that life. */
static void pass_on(struct node *node, uint32_t member) {
    struct loss_state *loss = &node->replica->loss;
    if (loss->incomplete.count > 0) {
        incomplete_forget_sessions(&loss->incomplete);
        trust_void_sessions(&node->replica->trust, member);
    }
    loss_peer_of(loss, member)->told_digest = 0;
    loss_peer_of(loss, member)->is_due = true;
    loss_note_news(node);
}

bool rollback_hear_all(struct node *node, struct bytes positions) {
    struct reader reader = reader_of(positions);
    while (reader.left > 0) {
        uint64_t id = reader_u64(&reader);
        if (id == 0)
            break;
        uint32_t member = member_of_id(node, id);
        struct log_position told = log_position_decode(&reader);
        if (reader.failed)
            return false;
        if (member == MEMBER_NONE)
            continue;
        struct peer_positions *kept = &loss_peer_of(&node->replica->loss, member)->positions;
        if (is_self(node, member)) {
            check_own(node, &told);
        } else if (peer_positions_merge(kept, &told, false)) {
            node->replica->rollback.is_unsaved = true;
            bool is_of_present_life = node->peers->members[member]->has_told_floor &&
                                      log_position_is_of_life(&told, &kept->of[0]);
            if (!is_of_present_life)
                pass_on(node, member);
        }
    }
    refills_decode(node, &reader);
    return !reader.failed;
}
