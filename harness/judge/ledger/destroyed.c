#include "harness/judge/ledger/destroyed.h"

#include "harness/judge/ledger/generations.h"

static bool brings_value_back(const struct ledger *ledger, uint32_t deletion) {
    struct history *history = ledger->history;
    const struct ledger_key *key = &ledger->keys[history->writes[deletion].key];
    for (uint32_t i = 0; i < key->copies.count; i++) {
        const struct copy *copy = &key->copies.items[i];
        for (uint32_t j = 0; !copy_is_destroyed(copy) && j < copy->siblings.count; j++) {
            const struct version *held = copy->siblings.items[j].version;
            if (!version_has_ended(held) && held->write != 0 &&
                history_removes(history, deletion, held->write))
                return true;
        }
    }
    return false;
}

/* Nobody misses a value that has expired, or an update of one that was replaced. */
static bool is_missed(const struct ledger *ledger, const struct change *change) {
    if (change->version->deletes)
        return brings_value_back(ledger, change->write);
    return !version_has_ended(change->version) &&
           (change->steps == NULL || ledger_is_current(ledger, change->version));
}

bool destroyed_note(struct ledger *ledger, struct change *change, uint64_t now) {
    if (change->destroyed_at != 0)
        return false;
    change->destroyed_at = now;
    ledger->keys[change->version->key].has_destroyed = true;
    if (change->write != 0 && is_missed(ledger, change))
        ledger->history->writes[change->write].lost_at = now;
    return true;
}

/* Consensus stores only the sum. So an increment is lost if it began after the last version that is
 * left, or that has ended its counter. */
static void note_increments(struct history *history, uint32_t key, uint64_t since, uint64_t now) {
    for (uint32_t id = history->keys[key].last_update; id != 0 && history->writes[id].begun > since;
         id = history->writes[id].previous) {
        struct write_record *write = &history->writes[id];
        if (write->amount != 0 && write->outcome == WRITE_ACKNOWLEDGED && write->lost_at == 0)
            write->lost_at = now;
    }
}

/* A command can have several changes, and one that is left may be its own. */
void destroyed_settle(struct ledger *ledger, uint32_t number, uint64_t now) {
    struct history *history = ledger->history;
    const struct ledger_key *key = &ledger->keys[number];
    uint64_t since = 0;
    for (uint32_t i = 0; i < key->changes.count; i++) {
        const struct change *change = &key->changes.items[i];
        if (change->destroyed_at == 0 && history->writes[change->write].lost_at == now)
            history->writes[change->write].lost_at = 0;
        if (change->destroyed_at == 0 || version_has_ended(change->version))
            since = change->steps != NULL ? now : change->version->minted_at;
    }
    if (key_is_rewritten(&history->keys[number]))
        note_increments(history, number, since, now);
}

void destroyed_note_known(struct ledger *ledger, struct change *change, const struct copy *copy) {
    struct history *history = ledger->history;
    const struct key_record *key = &history->keys[change->version->key];
    bool is_back = false;
    for (uint32_t i = 0; i < copy->siblings.count; i++)
        is_back |= copy->siblings.items[i].version->minted_at < change->destroyed_at;
    if (!is_back)
        return;
    for (uint32_t id = key_is_rewritten(key) ? key->last_update : 0; id != 0;
         id = history->writes[id].previous) {
        struct write_record *update = &history->writes[id];
        if (update->lost_at == change->destroyed_at && update->begun <= change->version->minted_at)
            update->lost_at = 0;
    }
    history->writes[change->write].lost_at = change->destroyed_at = 0;
}
