/* What faults take from the ledger's copies. A node *knows* a change while it has it, or what
 * superseded it. What it knew before a fault and not after is lost there.
 *
 *     ledger_remember(ledger, node);
 *     ... its disk is read, or a part of it is doubted ...
 *     ledger_find_losses(ledger, node, cause, now);
 */
#include "harness/judge/ledger/destroyed.h"
#include "harness/judge/ledger/generations.h"
#include "harness/judge/ledger/updates.h"

/* --- changes ---------------------------------------------------------------------------------- */

static void list_new_writes(const struct history *history, struct ledger_key *key, uint32_t last) {
    for (uint32_t id = last; id > key->writes_listed; id = history->writes[id].previous)
        *LIST_ADD(&key->under_way) = id;
}

static void list_writes_under_way(const struct history *history, struct ledger_key *key,
                                  uint32_t number) {
    list_new_writes(history, key, history->keys[number].last_write);
    list_new_writes(history, key, history->keys[number].last_update);
    key->writes_listed = history->write_count - 1;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < key->under_way.count; i++) {
        if (history->writes[key->under_way.items[i]].outcome == WRITE_UNDER_WAY)
            key->under_way.items[kept++] = key->under_way.items[i];
    }
    key->under_way.count = kept;
}

static bool may_cause(const struct write_record *write, const struct version *version,
                      const struct effect_record *effect) {
    if (effect == NULL)
        return version->deletes && write->deletes;
    return !action_is(write->action, ACTION_MINTS) &&
           (effect->amount == write->amount || effect->amount == 0);
}

static void add_change(struct ledger *ledger, struct change change) {
    *LIST_ADD(&ledger->keys[change.version->key].changes) = change;
    if (change.write == 0)
        return;
    struct write_record *write = &ledger->history->writes[change.write];
    write->lost_at = 0;
    /* A forwarded write is minted again when its first replica has died. */
    if (!write->deletes && !write->is_update)
        write->gone.until = write->gone.from;
    write->dated = larger_of(write->dated, change.version->at.value);
    /* Consensus stores a value again in rounds that may fail. */
    if (action_is(write->action, ACTION_VALUE) &&
        (write->stamp == 0 || !key_is_rewritten(&ledger->history->keys[write->key])))
        write->stamp = change.version->at.value;
}

/* A node may carry a delete out after its client has stopped waiting. Returns 0 for none. */
static uint32_t last_delete_in_doubt(const struct history *history, uint32_t key) {
    uint32_t id = history->keys[key].last_delete;
    while (id != 0 &&
           (!history->writes[id].deletes || history->writes[id].outcome != WRITE_IN_DOUBT))
        id = history->writes[id].previous_delete;
    return id;
}

/* A tombstone or an update does not name its command. It counts for each that can have made it. */
void ledger_note_change(struct ledger *ledger, struct version *version,
                        const struct effect_record *effect) {
    struct ledger_key *key = &ledger->keys[version->key];
    struct change change = {.version = version, .steps = effect == NULL ? NULL : effect->steps};
    uint32_t count = key->changes.count;
    bool is_named = effect == NULL && !version->deletes;
    if (!is_named)
        list_writes_under_way(ledger->history, key, version->key);
    for (uint32_t i = 0; !is_named && i < key->under_way.count; i++) {
        change.write = key->under_way.items[i];
        if (may_cause(&ledger->history->writes[change.write], version, effect))
            add_change(ledger, change);
    }
    if (key->changes.count > count || effect != NULL)
        return;
    change.write = is_named ? version->write : last_delete_in_doubt(ledger->history, version->key);
    add_change(ledger, change);
}

/* A context covers the tombstones beside its client's write, but not what they have deleted. So a
 * copy can have the dot of a delete without its effect. A value that the copy hides does not count:
 * one that was minted twice can stay beside its tombstone. */
static bool holds_deleted(const struct ledger *ledger, const struct copy *copy,
                          const struct change *change) {
    if (!change->version->deletes || change->write == 0 ||
        ledger->history->writes[change->write].blind)
        return false;
    for (uint32_t i = 0; i < copy->siblings.count; i++) {
        const struct version *held = copy->siblings.items[i].version;
        if (!held->deletes && held->write != 0 && held->write < change->write &&
            timestamp_is_later(held->at, copy->reach) &&
            history_supersedes(ledger->history, change->write, held->write))
            return true;
    }
    return false;
}

static bool knows(const struct ledger *ledger, const struct copy *copy,
                  const struct change *change) {
    if (copy == NULL || copy_is_destroyed(copy))
        return false;
    const struct holding *holding =
        change->steps == NULL ? NULL : generation_held_by(change->steps->generation, copy);
    if (holding != NULL)
        return holding_includes(holding, change->steps);
    return copy_has_heard_of(copy, change->version) && !holds_deleted(ledger, copy, change);
}

/* --- what a node has collected ---------------------------------------------------------------- */

static struct collected *collected_by(const struct ledger_key *key, uint32_t node) {
    for (uint32_t i = 0; i < key->collected.count; i++) {
        if (key->collected.items[i].node == node)
            return &key->collected.items[i];
    }
    return NULL;
}

void ledger_note_collected(struct ledger *ledger, uint32_t number, uint32_t node,
                           struct timestamp up_to, uint64_t now) {
    struct ledger_key *key = &ledger->keys[number];
    struct collected *collected = collected_by(key, node);
    if (collected == NULL)
        *(collected = LIST_ADD(&key->collected)) = (struct collected){.node = node};
    collected->up_to = timestamp_later(collected->up_to, up_to);
    collected->at = now;
}

/* A checkpoint has the watermark of its time. */
static bool loses_watermark(const struct collected *collected, const struct disk_fate *fate) {
    return fate->may_lose_silently || (fate->is_replaced && collected->at >= fate->spares);
}

/* Its GC watermark then stands for the copy. A value that is still alive is never collected, nor
 * are the updates of one that the node still holds. */
static bool has_collected(const struct ledger *ledger, const struct change *change, uint32_t node) {
    const struct version *version = change->version;
    const struct collected *collected = collected_by(&ledger->keys[version->key], node);
    if (collected == NULL || timestamp_is_later(version->at, collected->up_to))
        return false;
    const struct copy *copy = ledger_copy(ledger, version->key, node, AS_DATA);
    if (change->steps != NULL && generation_held_by(change->steps->generation, copy) != NULL)
        return false;
    return version_has_ended(version) || !ledger_is_current(ledger, version);
}

/* Nobody asks a node that is given up for what it has. */
static bool node_knows(const struct ledger *ledger, const struct change *change, uint32_t node,
                       uint32_t target) {
    return !node_set_has(ledger->given_up, node) &&
           (knows(ledger, ledger_copy(ledger, change->version->key, node, target), change) ||
            (target == AS_DATA && has_collected(ledger, change, node)));
}

/* --- survivors -------------------------------------------------------------------------------- */

static bool is_removed(const struct history *history, uint32_t node) {
    return history->members[node].gone != 0;
}

static bool any_knows(const struct ledger *ledger, const struct change *change,
                      struct node_set nodes) {
    for (uint32_t node = 0; node_set_next(nodes, &node); node++) {
        if (node_knows(ledger, change, node, AS_DATA))
            return true;
    }
    return false;
}

/* A hint may yet reach a replica. Nobody will ask for the copy of a former replica. */
static bool is_hinted(const struct ledger *ledger, const struct change *change) {
    const struct ledger_key *key = &ledger->keys[change->version->key];
    for (uint32_t i = 0; i < key->copies.count; i++) {
        const struct copy *copy = &key->copies.items[i];
        if (copy->target != AS_DATA && knows(ledger, copy, change) &&
            !is_removed(ledger->history, copy->node) && !is_removed(ledger->history, copy->target))
            return true;
    }
    return false;
}

static void note_gone(struct write_record *write, uint64_t now) {
    write->gone = (struct span){write->was_gone ? write->gone.from : now, UINT64_MAX};
    write->was_gone = true;
}

void ledger_review(struct ledger *ledger, uint32_t number, uint64_t now) {
    const struct ledger_key *key = &ledger->keys[number];
    if (key->unrepaired.count == 0)
        return;
    struct replicas replicas = truth_replicas(ledger->history, number);
    bool has_destroyed = false;
    for (uint32_t i = 0; i < key->unrepaired.count; i++) {
        struct lost_copy *loss = key->unrepaired.items[i];
        struct change *change = &key->changes.items[loss->change];
        bool by_current = any_knows(ledger, change, replicas.was);
        bool by_next = any_knows(ledger, change, replicas.will);
        loss->is_irreparable |= !by_current || (replicas.phase == MOVING_JOINT && !by_next);
        if (by_current || by_next || is_hinted(ledger, change))
            continue;
        change->version->is_excused |= change->steps == NULL;
        if (change->write != 0)
            note_gone(&ledger->history->writes[change->write], now);
        has_destroyed |= destroyed_note(ledger, change, now);
    }
    if (has_destroyed)
        destroyed_settle(ledger, number, now);
}

/* A replica that has gone on without a lost write cannot tell it from a deleted one. So the write
 * is safe again only when every replica holds it, or if they had to wait for it. Nobody asks
 * replicas that are being given up, whatever disks they have by now. A write that has come since
 * the loss hides the lost one, and does not bring it back. */
static bool is_back(const struct ledger *ledger, const struct change *change) {
    const struct version *version = change->version;
    if (!version->is_excused || version->deletes || change->steps != NULL)
        return false;
    struct replicas replicas = truth_replicas(ledger->history, version->key);
    struct node_set all = node_set_union(replicas.was, replicas.will);
    if (node_set_includes(ledger->history->truth.destroyed, all))
        return false;
    if (truth_loss_to_report(ledger->history, change->write) != 0)
        return change->destroyed_at == 0;
    for (uint32_t node = 0; node_set_next(all, &node); node++) {
        const struct copy *copy = ledger_copy(ledger, version->key, node, AS_DATA);
        if (copy_sibling(copy, version) == NULL || copy->is_doubtful)
            return false;
    }
    return true;
}

/* The node whose copy can make up for the loss. */
static uint32_t lacking_node(const struct lost_copy *loss) {
    return loss_is_of_hint(loss) ? loss->target : loss->node;
}

/* Several nodes may share one. */
static uint64_t bit_of(uint32_t node) {
    return (uint64_t)1 << node % 64;
}

static void look_for_destroyed(struct ledger *ledger, uint32_t number, uint32_t node) {
    const struct ledger_key *key = &ledger->keys[number];
    const struct copy *copy = ledger_copy(ledger, number, node, AS_DATA);
    for (uint32_t i = 0; i < key->unrepaired.count; i++) {
        struct change *change = &key->changes.items[key->unrepaired.items[i]->change];
        if (change->destroyed_at != 0 && knows(ledger, copy, change))
            destroyed_note_known(ledger, change, copy);
    }
}

void ledger_note_repairs(struct ledger *ledger, uint32_t number, uint32_t node, uint64_t now) {
    struct ledger_key *key = &ledger->keys[number];
    if (key->has_destroyed && !node_set_has(ledger->given_up, node))
        look_for_destroyed(ledger, number, node);
    if ((key->lacking & bit_of(node)) == 0)
        return;
    uint32_t kept = 0;
    bool lacks_command = false;
    key->lacking = 0;
    for (uint32_t i = 0; i < key->unrepaired.count; i++) {
        struct lost_copy *loss = key->unrepaired.items[i];
        const struct change *change = &key->changes.items[loss->change];
        struct write_record *write = &ledger->history->writes[loss->write];
        if (lacking_node(loss) != node || !node_knows(ledger, change, node, AS_DATA)) {
            key->unrepaired.items[kept++] = loss;
            key->lacking |= bit_of(lacking_node(loss));
            lacks_command |= loss->write != 0;
            continue;
        }
        loss->lacked.until = now;
        if (write->gone.until == UINT64_MAX && is_back(ledger, change))
            write->gone.until = now;
    }
    key->unrepaired.count = kept;
    if (!lacks_command && key->lacked.until == UINT64_MAX)
        key->lacked.until = now;
}

/* --- a fault ---------------------------------------------------------------------------------- */

static void remember_copy(struct ledger *ledger, uint32_t number, uint32_t node, uint32_t target) {
    const struct ledger_key *key = &ledger->keys[number];
    const struct copy *copy = ledger_copy(ledger, number, node, target);
    for (uint32_t i = 0; i < key->changes.count; i++) {
        const struct change *change = &key->changes.items[i];
        if (!node_knows(ledger, change, node, target))
            continue;
        const struct held_sibling *held =
            change->steps == NULL ? copy_sibling(copy, change->version) : NULL;
        uint64_t sequence = copy == NULL ? 0 : copy->sequence;
        *LIST_ADD(&ledger->remembered) =
            (struct remembered){.key = number,
                                .change = i,
                                .target = target,
                                .sequence = held != NULL ? held->sequence : sequence,
                                .copy_sequence = sequence,
                                .since = held != NULL ? held->since : UINT64_MAX,
                                .is_held = held != NULL};
    }
}

void ledger_remember(struct ledger *ledger, uint32_t node) {
    ledger->remembered.count = 0;
    for (uint32_t number = 0; number < ledger->history->key_count; number++) {
        const struct ledger_key *key = &ledger->keys[number];
        if (key->changes.count > 0)
            remember_copy(ledger, number, node, AS_DATA);
        for (uint32_t i = 0; i < key->copies.count; i++) {
            if (key->copies.items[i].node == node && key->copies.items[i].target != AS_DATA)
                remember_copy(ledger, number, node, key->copies.items[i].target);
        }
    }
}

static enum loss_kind kind_of(const struct ledger *ledger, uint32_t node,
                              const struct remembered *was, const struct loss_cause *cause) {
    const struct ledger_node *store = &ledger->nodes[node];
    const struct disk_fate *fate = &cause->fate;
    const struct copy *copy = ledger_copy(ledger, was->key, node, was->target);
    const struct change *change = &ledger->keys[was->key].changes.items[was->change];
    /* A tombstone that is still there has lost only its effect, which a later write had brought. */
    bool keeps_dot = was->is_held && copy_sibling(copy, change->version) != NULL;
    uint64_t sequence = keeps_dot ? was->copy_sequence : was->sequence;
    if (fate->is_replaced)
        return change->write != 0 && ledger->history->writes[change->write].completed < fate->spares
                   ? LOSS_UNCOUNTED
                   : LOSS_REPLACED;
    if (copy != NULL && copy->is_doubtful)
        return cause->doubts_silently ? LOSS_SILENT : LOSS_QUARANTINED;
    if ((fate->may_lose_silently &&
         truth_may_lack_receipt(ledger->history, node, keeps_dot ? UINT64_MAX : was->since)) ||
        (fate->may_drop_unsynced && sequence > store->durable))
        return LOSS_SILENT;
    if (fate->has_lost_power && sequence > store->durable)
        return store->syncs_always || fate->was_shut_down ? LOSS_UNCOUNTED : LOSS_UNSYNCED;
    return sequence > store->written ? LOSS_UNCOUNTED : LOSS_UNEXPLAINED;
}

static bool awaits_sync(const struct ledger *ledger, uint32_t key, uint32_t node) {
    const struct copy *copy = ledger_copy(ledger, key, node, AS_DATA);
    return copy != NULL && copy->sequence > ledger->nodes[node].durable;
}

/* A hint stands for its replica, so its loss matters until that one has synced the change. */
static void note_loss(struct ledger *ledger, uint32_t node, const struct remembered *was,
                      enum loss_kind kind, uint64_t now) {
    struct ledger_key *key = &ledger->keys[was->key];
    const struct change *change = &key->changes.items[was->change];
    bool is_hint = was->target != AS_DATA;
    if (change->steps == NULL && (was->is_held || !is_hint))
        version_note(change->version, node, COPY_LOST);
    if (is_hint && node_knows(ledger, change, was->target, AS_DATA) &&
        !awaits_sync(ledger, was->key, was->target))
        return;
    struct lost_copy *loss = ledger_add_loss(ledger, was->key,
                                             (struct lost_copy){.change = was->change,
                                                                .write = change->write,
                                                                .node = node,
                                                                .target = was->target,
                                                                .kind = kind,
                                                                .at = now,
                                                                .since = was->since});
    /* NOLINTNEXTLINE(bugprone-sizeof-expression): the items are pointers. */
    *LIST_ADD(&key->unrepaired) = loss;
    key->lacking |= bit_of(lacking_node(loss));
    const struct copy *copy = ledger_copy(ledger, was->key, node, was->target);
    if (kind != LOSS_SILENT || is_hint || copy == NULL || !copy->is_doubtful)
        return;
    loss->hidden_until = UINT64_MAX;
    /* NOLINTNEXTLINE(bugprone-sizeof-expression): the items are pointers. */
    *LIST_ADD(&key->hidden) = loss;
}

const struct remembered *ledger_find_losses(struct ledger *ledger, uint32_t node,
                                            const struct loss_cause *cause, uint64_t now) {
    const struct remembered *all = ledger->remembered.items, *unexplained = NULL;
    bool has_lost = false; /* of the present key */
    for (uint32_t i = 0; i < ledger->remembered.count; i++) {
        const struct remembered *was = &all[i];
        struct ledger_key *key = &ledger->keys[was->key];
        const struct copy *copy = ledger_copy(ledger, was->key, node, AS_DATA);
        struct collected *collected = collected_by(key, node);
        if (collected != NULL &&
            (loses_watermark(collected, &cause->fate) || (copy != NULL && copy->is_doubtful)))
            collected->up_to = (struct timestamp){0};
        const struct change *change = &key->changes.items[was->change];
        if (!node_knows(ledger, change, node, was->target)) {
            enum loss_kind kind = kind_of(ledger, node, was, cause);
            unexplained = kind == LOSS_UNEXPLAINED && was->is_held ? was : unexplained;
            note_loss(ledger, node, was, kind, now);
            has_lost = true;
        }
        if (has_lost && (i + 1 == ledger->remembered.count || all[i + 1].key != was->key)) {
            ledger_review(ledger, was->key, now);
            has_lost = false;
        }
    }
    return unexplained;
}

/* --- a node is given up ----------------------------------------------------------------------- */

static void write_off_copy(struct ledger *ledger, uint32_t number, const struct copy *copy,
                           uint64_t now) {
    const struct ledger_key *key = &ledger->keys[number];
    for (uint32_t i = 0; i < key->changes.count; i++) {
        struct change *change = &key->changes.items[i];
        if (change->written_off == copy->node + 1 || !knows(ledger, copy, change))
            continue;
        struct remembered was = {.key = number,
                                 .change = i,
                                 .target = copy->target,
                                 .since = UINT64_MAX,
                                 .is_held = copy_sibling(copy, change->version) != NULL};
        note_loss(ledger, copy->node, &was, LOSS_REPLACED, now);
        if (copy->target == AS_DATA)
            change->written_off = copy->node + 1;
    }
}

void ledger_write_off(struct ledger *ledger, uint32_t number, uint64_t now) {
    const struct ledger_key *key = &ledger->keys[number];
    for (uint32_t i = 0; i < key->copies.count; i++) {
        if (node_set_has(ledger->given_up, key->copies.items[i].node))
            write_off_copy(ledger, number, &key->copies.items[i], now);
    }
    ledger_review(ledger, number, now);
}

/* A forced map may have dropped the one that gave the node up. */
static void take_back(struct ledger *ledger, uint32_t number, uint32_t node, uint64_t now) {
    const struct ledger_key *key = &ledger->keys[number];
    for (uint32_t i = 0; i < key->changes.count; i++)
        key->changes.items[i].written_off = 0;
    ledger_note_repairs(ledger, number, node, now);
}

void ledger_follow_map(struct ledger *ledger, uint64_t now) {
    struct node_set given_up = truth_given_up(ledger->history);
    struct node_set back = node_set_minus(ledger->given_up, given_up);
    ledger->given_up = given_up;
    for (uint32_t number = 0; number < ledger->history->key_count; number++) {
        for (uint32_t node = 0; node_set_next(back, &node); node++)
            take_back(ledger, number, node, now);
        ledger_write_off(ledger, number, now);
    }
}
