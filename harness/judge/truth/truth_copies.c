/* What the ledger's losses mean for a write: whether it may be gone, or be missed. A copy is the
 * write itself or what superseded it. On real nodes the ledger is empty, and truth_guesses.c
 * answers instead.
 *
 *     n1  -- write -- power lost ......... repaired -->   lacks it, and answers all the same
 *     n2  -- write -- emptied .................. repaired -->   must not answer meanwhile
 *     n3  -- write --------------------------------->     a copy is left: nothing may be lost
 */
#include "engine/base/min_max.h"
#include "harness/judge/ledger.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/truth_reports.h"

/* --- the losses of one write ------------------------------------------------------------------ */

struct losers {
    struct node_set synced, unsynced; /* by what they may have lost */
    uint32_t copies, durable_copies;  /* that its acknowledgement promised */
    bool has_unexplained;
};

/* Which of the losses are asked for. */
enum sight { LOSSES_EVER, LOSSES_UNREPAIRED, LOSSES_UNNOTICED };

/* A power loss may take only what the sync policy leaves unsynced. */
static bool is_allowed(const struct history *history, const struct lost_copy *lost) {
    const struct write_record *write = &history->writes[lost->write];
    if (lost->kind == LOSS_UNCOUNTED || lost->kind == LOSS_UNEXPLAINED ||
        (loss_is_of_hint(lost) && write->owners != 0))
        return false;
    return lost->kind != LOSS_UNSYNCED ||
           truth_may_be_unsynced(history, lost->node, write->completed, lost->at);
}

/* A store reports damage itself, and only a later fault can make it forget that. */
static bool is_unnoticed(const struct history *history, const struct lost_copy *lost,
                         struct span span) {
    return lost->is_irreparable || loss_is_of_hint(lost) || lost->kind == LOSS_UNSYNCED ||
           lost->kind == LOSS_SILENT ||
           truth_was_unaware(history, lost->node, lost->at + (lost->kind == LOSS_QUARANTINED),
                             span);
}

/* Members that share a host, or are few, hold fewer copies than are asked for. */
static struct losers find_losers(const struct history *history, uint32_t id, enum sight sight,
                                 struct span span) {
    const struct write_record *write = &history->writes[id];
    struct losers losers = {.copies = write->copies};
    for (const struct lost_copy *lost = write->last_loss; lost != NULL; lost = lost->earlier) {
        losers.has_unexplained |= lost->kind == LOSS_UNEXPLAINED;
        losers.copies = min_u32(losers.copies, lost->machines);
        if (!is_allowed(history, lost) ||
            (sight != LOSSES_EVER && !spans_overlap(lost->lacked, span)) ||
            (sight == LOSSES_UNNOTICED && !is_unnoticed(history, lost, span)))
            continue;
        node_set_add(lost->kind == LOSS_UNSYNCED ? &losers.unsynced : &losers.synced, lost->node);
    }
    if (history->owners != NULL)
        losers.copies =
            min_u32(losers.copies, node_set_count(history_owners_of(history, write->key)));
    /* A strict read syncs what it shows only if every acknowledged copy would be synced. */
    if (write->outcome == WRITE_ACKNOWLEDGED || write->durable_copies >= write->copies)
        losers.durable_copies = min_u32(write->durable_copies, losers.copies);
    losers.unsynced = node_set_minus(losers.unsynced, losers.synced);
    return losers;
}

/* How many of the promised copies these losses must have spared. */
static uint32_t copies_left(const struct losers *losers) {
    uint32_t lost =
        node_set_count(losers->synced) +
        min_u32(node_set_count(losers->unsynced), losers->copies - losers->durable_copies);
    return losers->copies - min_u32(lost, losers->copies);
}

static bool was_destroyed(const struct history *history, uint32_t id, struct span span) {
    const struct write_record *write = &history->writes[id];
    if (write->is_below_floor || write->is_astray)
        return true;
    if (!write->was_gone || !spans_overlap(write->gone, span))
        return false;
    struct losers losers = find_losers(history, id, LOSSES_EVER, span);
    return !losers.has_unexplained && copies_left(&losers) == 0;
}

/* The replicas that had the value before the span, and all through it. While keys move, it is not
 * certain which replicas a request asks. */
static uint32_t count_sure_holders(const struct history *history, uint32_t id, struct span span) {
    const struct write_record *write = &history->writes[id];
    struct replicas replicas = truth_replicas(history, write->key);
    struct node_set had = {0};
    if (write->is_repeated || write->owners == 0 || replicas.phase != MOVING_NOT ||
        truth_map_changed_at(history) >= span.from)
        return 0;
    for (const struct arrival *came = write->last_arrival; came != NULL; came = came->earlier) {
        if (came->at < span.from)
            node_set_add(&had, came->node);
    }
    for (const struct lost_copy *lost = write->last_loss; lost != NULL; lost = lost->earlier) {
        if (spans_overlap(lost->lacked, span))
            node_set_remove(&had, lost->node);
    }
    return node_set_count(node_set_common(had, replicas.was));
}

struct question {
    enum sight sight; /* LOSSES_EVER: whether it was destroyed, and no more */
    uint32_t unasked;
    struct span span;
};

static bool answer_for(const struct history *history, uint32_t id, struct question question) {
    if (was_destroyed(history, id, question.span))
        return true;
    if (question.sight == LOSSES_EVER || history->writes[id].last_loss == NULL)
        return false;
    struct losers losers = find_losers(history, id, question.sight, question.span);
    return !node_set_is_empty(node_set_union(losers.synced, losers.unsynced)) &&
           copies_left(&losers) <= question.unasked &&
           count_sure_holders(history, id, question.span) <= question.unasked;
}

static bool guess(const struct history *history, uint32_t id, struct question question) {
    struct guessed_losses losses = truth_guess_losses(history, id, question.span.until);
    uint32_t lacking = question.sight == LOSSES_UNNOTICED    ? losses.unnoticed
                       : question.sight == LOSSES_UNREPAIRED ? losses.lost
                                                             : 0;
    return losses.lost >= losses.copies ||
           (lacking > 0 && losses.copies - lacking <= question.unasked);
}

/* An acknowledged write leaves nothing of its own if a newer one hides it at once, or if there is
 * nothing to delete. It rests on what the key held then. */
static bool answer(const struct history *history, uint32_t id, struct question question) {
    const struct write_record *write = &history->writes[id];
    if (history->truth.is_real)
        return guess(history, id, question);
    if (answer_for(history, id, question))
        return true;
    if (write->dated != 0 || write->outcome != WRITE_ACKNOWLEDGED ||
        !history->ledger->keys[write->key].has_lost)
        return false;
    for (uint32_t other = history->keys[write->key].last_write; other != 0;
         other = history->writes[other].previous) {
        if (history->writes[other].begun <= write->completed &&
            answer_for(history, other, question))
            return true;
    }
    return false;
}

/* --- questions -------------------------------------------------------------------------------- */

/* A delete leaves no tombstone if another command follows in the same round of consensus. */
bool truth_may_have_deleted(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    const struct ledger_key *key = &history->ledger->keys[write->key];
    return write->deletes && write->outcome != WRITE_NOT_WRITTEN &&
           (write->outcome == WRITE_ACKNOWLEDGED || key->newest == NULL ||
            history->truth.has_met_liar || key->buried_at >= write->begun ||
            history->keys[write->key].has_ballots ||
            (write->is_update && truth_has_ballots(&history->truth)));
}

bool truth_was_stored(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    return write->dated != 0 && !write->deletes && !write->is_update;
}

/* A round of consensus stores what it has read. So a write is gone once a majority has missed it
 * because of a loss that its node could not notice. */
static bool may_be_outvoted(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    uint32_t unasked = write->owners > 0 ? write->owners - most_of(write->owners) : 0;
    return truth_consensus_has_begun(history, write->key) &&
           !truth_consensus_holds_in(history, write->key,
                                     (struct span){write->begun, UINT64_MAX}) &&
           answer(history, id, (struct question){LOSSES_UNNOTICED, unasked, WHOLE_RUN});
}

bool history_was_excused_since(const struct history *history, uint32_t id, uint64_t since) {
    return answer(history, id, (struct question){.span = {since, UINT64_MAX}}) ||
           may_be_outvoted(history, id);
}

bool history_is_excused(const struct history *history, uint32_t id) {
    return history_was_excused_since(history, id, UINT64_MAX);
}

/* With w: 1 among several replicas, any single disk may have a last copy, and nobody can tell. That
 * stays so if the other replicas leave after the loss. */
uint64_t truth_loss_to_report(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    struct node_set replicas = history_owners_of(history, write->key), aware = {0};
    uint64_t first = write->gone.from;
    uint32_t replicas_then = UINT32_MAX;
    if (!write->was_gone || write->outcome != WRITE_ACKNOWLEDGED || history->given.count > 1)
        return 0;
    for (const struct lost_copy *lost = write->last_loss; lost != NULL; lost = lost->earlier) {
        if (spans_overlap(lost->lacked, (struct span){write->gone.from, write->gone.from}) &&
            !loss_is_of_hint(lost) && !lost->lacks_receipt &&
            (lost->kind == LOSS_REPLACED || lost->kind == LOSS_QUARANTINED)) {
            node_set_add(&aware, lost->node);
            first = min_u64(first, lost->at);
            replicas_then = min_u32(replicas_then, lost->replicas);
        }
    }
    uint32_t telling = max_u32(2, promises_least_keyspace(history, write->key).w);
    if (truth_passes_for_new(history, aware, first) ||
        node_set_count(aware) < min_u32(telling, replicas_then))
        return 0;
    return node_set_count(node_set_common(aware, replicas)) >=
                       min_u32(telling, node_set_count(replicas)) &&
                   truth_must_report(history, replicas, first)
               ? first
               : 0;
}

bool history_was_lost_unsynced(const struct history *history, uint32_t id) {
    struct losers losers = find_losers(history, id, LOSSES_EVER, WHOLE_RUN);
    return !node_set_is_empty(losers.unsynced) && node_set_count(losers.synced) < losers.copies;
}

enum excuse excuse_for_loss(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    if (write->is_below_floor || write->is_astray ||
        (!write->was_gone && may_be_outvoted(history, id)))
        return EXCUSE_FAULTY_NODE;
    return history_was_lost_unsynced(history, id) ? EXCUSE_POWER_LOSS : EXCUSE_COPIES_DESTROYED;
}

bool history_may_be_lost(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    if (write->outcome == WRITE_ACKNOWLEDGED || write->is_below_floor)
        return answer(history, id, (struct question){.span = WHOLE_RUN}) ||
               may_be_outvoted(history, id);
    return write->outcome != WRITE_NOT_WRITTEN &&
           (history->truth.is_real ? history_is_excused(history, id) : write->was_gone);
}

const char *truth_refutes_excuse(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    if (write->last_loss == NULL || history_is_excused(history, id))
        return NULL;
    if (find_losers(history, id, LOSSES_EVER, WHOLE_RUN).has_unexplained)
        return "a disk has lost it without any fault";
    return write->was_gone && write->gone.until == UINT64_MAX
               ? "faults may take fewer copies than it was acknowledged with"
               : "a copy outlived the faults that destroyed others";
}

/* A node with an old disk may also ask replicas that the key has left. */
bool truth_may_miss(const struct history *history, uint32_t id, uint32_t unasked,
                    struct span read) {
    uint32_t key = history->writes[id].key;
    struct node_set founders = truth_founding_replicas(history, key);
    return answer(history, id, (struct question){LOSSES_UNNOTICED, unasked, read}) ||
           may_be_outvoted(history, id) ||
           (truth_had_old_map(history, founders, UINT64_MAX, read) &&
            truth_had_old_map(history, founders, truth_replicas(history, key).since, read));
}

bool truth_may_pass_over(const struct history *history, uint32_t id, uint32_t unasked,
                         struct span write) {
    return answer(history, id, (struct question){LOSSES_UNREPAIRED, unasked, write});
}

/* Goes through the key's writes, then through its updates. 0 begins, and ends. */
static uint32_t next_of_key(const struct history *history, uint32_t key, uint32_t id) {
    uint32_t next = id == 0 ? history->keys[key].last_write : history->writes[id].previous;
    bool is_update =
        id != 0 && !action_is((enum client_action)history->writes[id].action, ACTION_MINTS);
    return next != 0 || is_update ? next : history->keys[key].last_update;
}

/* A restart does not count: every node knows of that. */
static uint32_t count_hidden_losses(const struct history *history, uint32_t id, struct span span) {
    struct node_set losers = {0};
    for (const struct lost_copy *lost = history->writes[id].last_loss; lost != NULL;
         lost = lost->earlier) {
        if (spans_overlap(lost->lacked, span) &&
            (lost->kind == LOSS_SILENT ||
             (lost->kind == LOSS_REPLACED && truth_was_rolled_back(history, lost->node) &&
              truth_was_unaware(history, lost->node, lost->at, span))))
            node_set_add(&losers, lost->node);
    }
    return node_set_count(losers);
}

bool truth_backup_cannot_know(const struct history *history, uint32_t key,
                              const struct keyspace_config *keyspace, uint32_t absent,
                              struct span backup) {
    uint32_t w = min_u32(keyspace->w, node_set_count(history_owners_of(history, key)));
    for (uint32_t id = next_of_key(history, key, 0); id != 0; id = next_of_key(history, key, id)) {
        const struct write_record *write = &history->writes[id];
        if (write->outcome != WRITE_ACKNOWLEDGED || write->completed >= backup.from)
            continue;
        struct losers losers = find_losers(history, id, LOSSES_UNREPAIRED, backup);
        bool is_unknown = write->copies < w || count_hidden_losses(history, id, backup) > 0;
        if (is_unknown && copies_left(&losers) <= absent)
            return true;
    }
    return false;
}

bool truth_have_last_copies(const struct history *history, uint32_t key, struct node_set nodes,
                            struct span span) {
    for (uint32_t id = next_of_key(history, key, 0); id != 0; id = next_of_key(history, key, id)) {
        struct losers losers = find_losers(history, id, LOSSES_UNREPAIRED, span);
        losers.synced = node_set_union(losers.synced, nodes);
        losers.unsynced = node_set_minus(losers.unsynced, nodes);
        if (history->writes[id].outcome == WRITE_ACKNOWLEDGED && copies_left(&losers) == 0)
            return true;
    }
    return false;
}

bool truth_has_lost_copy(const struct history *history, uint32_t id) {
    if (history->truth.is_real)
        return truth_guess_losses(history, id, UINT64_MAX).lost > 0;
    return history->writes[id].last_loss != NULL;
}

bool truth_has_left_replicas(const struct history *history, uint32_t id) {
    const struct lost_copy *lost = history->writes[id].last_loss;
    while (lost != NULL && !lost->is_irreparable)
        lost = lost->earlier;
    return lost != NULL;
}

bool truth_key_has_lost(const struct history *history, uint32_t key, struct span span) {
    const struct ledger_key *entry = &history->ledger->keys[key];
    if (history->truth.is_real)
        return truth_last_loss(history) != 0;
    return (entry->astray_at != 0 && entry->astray_at >= span.from) ||
           (entry->has_lost && spans_overlap(entry->lacked, span));
}
