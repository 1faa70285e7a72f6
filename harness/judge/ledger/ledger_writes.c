/* The ledger's entries on who has had a write, and who has lost it. ledger_losses.c finds the
 * losses, and truth_copies.c says what they excuse. */
#include "harness/judge/ledger.h"

void ledger_note_arrival(struct ledger *ledger, uint32_t id, uint32_t node, uint64_t now) {
    struct write_record *write = &ledger->history->writes[id];
    struct arrival *arrival = arena_allocate(&ledger->memory, sizeof *arrival);
    *arrival = (struct arrival){node, now, write->last_arrival};
    write->last_arrival = arrival;
}

/* A crash may take a repair back before it is synced. Returns the loss that it had made good. */
static const struct lost_copy *loss_undone(const struct history *history,
                                           const struct lost_copy *loss) {
    const struct lost_copy *last = history->writes[loss->write].last_loss;
    while (last != NULL && last->node != loss->node)
        last = last->earlier;
    if (last == NULL || (loss->kind != LOSS_UNSYNCED && loss->kind != LOSS_UNCOUNTED) ||
        loss_is_of_hint(loss) || loss_is_of_hint(last) || last->kind == LOSS_UNCOUNTED ||
        last->lacked.until == UINT64_MAX ||
        !truth_may_be_unsynced(history, loss->node, last->lacked.until, loss->at))
        return NULL;
    return last;
}

struct lost_copy *ledger_add_loss(struct ledger *ledger, uint32_t number, struct lost_copy loss) {
    struct history *history = ledger->history;
    struct ledger_key *key = &ledger->keys[number];
    const struct lost_copy *undone = loss_undone(history, &loss);
    loss.machines = history->serving_machines;
    loss.replicas = node_set_count(
        node_set_minus(truth_replicas(history, number).was, truth_given_up(history)));
    struct lost_copy *added = arena_allocate(&ledger->memory, sizeof *added);
    *added = undone != NULL ? *undone : loss;
    added->change = loss.change;
    added->lacked = (struct span){loss.at, UINT64_MAX};
    if (loss.write == 0)
        return added;
    added->earlier = history->writes[loss.write].last_loss;
    history->writes[loss.write].last_loss = added;
    key->lacked = (struct span){key->has_lost ? key->lacked.from : loss.at, UINT64_MAX};
    key->has_lost = true;
    return added;
}

/* --- losses that their node may not know of --------------------------------------------------- */

void ledger_end_hiding(struct ledger *ledger, uint32_t number, uint32_t node, uint64_t until) {
    const struct ledger_key *key = &ledger->keys[number];
    for (uint32_t i = 0; i < key->hidden.count; i++) {
        struct lost_copy *loss = key->hidden.items[i];
        if (loss->node == node && loss->hidden_until == UINT64_MAX)
            loss->hidden_until = until;
    }
}

bool ledger_was_hidden(const struct ledger *ledger, const struct version *version, uint32_t node,
                       uint64_t since) {
    const struct ledger_key *key = &ledger->keys[version->key];
    for (uint32_t i = 0; i < key->hidden.count; i++) {
        const struct lost_copy *loss = key->hidden.items[i];
        if (loss->node == node && loss->hidden_until > since &&
            key->changes.items[loss->change].version == version)
            return true;
    }
    return false;
}

void ledger_review_receipts(struct ledger *ledger, uint32_t node) {
    for (uint32_t number = 0; number < ledger->history->key_count; number++) {
        const struct ledger_key *key = &ledger->keys[number];
        for (uint32_t i = 0; i < key->unrepaired.count; i++) {
            struct lost_copy *loss = key->unrepaired.items[i];
            if (loss->node == node && truth_may_lack_receipt(ledger->history, node, loss->since))
                loss->lacks_receipt = true;
        }
    }
}
