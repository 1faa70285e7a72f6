/* The claims on which tombstone GC rests (docs/internals/tombstones.md).
 *
 *     "I know all writes up to T"     no owner or hint has a current one that this node lacks
 *     "I promise T"                   it keeps no such hint, and never mints such a write
 *     "this tombstone may go"         no owner lacks the delete and still holds its value
 *     "this partition's watermark"    nor does a hint
 *     "this was deleted already"      some write has superseded it
 */
#include "harness/judge/claims/claims_internal.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

static void append_stamped(const struct claims *claims, struct timestamp at, struct buffer *to) {
    text_append(to, " (timestamp ");
    claims_append_timestamp(claims, at, to);
    text_append(to, ")");
}

static void append_known(const struct claims *claims, uint32_t key, const struct roles *roles,
                         struct buffer *to) {
    append_format(to, "knows all writes of partition %u",
                  ledger_named_key(claims->ledger, key)->partition);
    claims_append_move(claims, roles, to);
    text_append(to, " up to timestamp ");
    claims_append_timestamp(claims, roles->standing.known, to);
}

/* --- what may be collected -------------------------------------------------------------------- */

/* A value that the holder has had since before the delete, and that `own` has superseded. */
static const struct held_sibling *find_deleted(const struct copy *own, const struct copy *holder,
                                               const struct held_sibling *tombstone) {
    for (uint32_t i = 0; !copy_knows(holder, tombstone) && i < holder->siblings.count; i++) {
        const struct held_sibling *value = &holder->siblings.items[i];
        if (!value->version->deletes && value->since < tombstone->version->minted_at &&
            copy_sibling(own, value->version) == NULL && copy_knows(own, value))
            return value;
    }
    return NULL;
}

/* A replica that stays, has never had the tombstone, and holds such a value. Null: none. */
static const struct copy *find_unaware(const struct claims *claims, const struct copy *own,
                                       const struct held_sibling *tombstone) {
    const struct version *version = tombstone->version;
    const struct ledger_key *key = &claims->ledger->keys[version->key];
    for (uint32_t i = 0; !own->is_doubtful && i < key->copies.count; i++) {
        const struct copy *holder = &key->copies.items[i];
        struct roles roles;
        if (find_deleted(own, holder, tombstone) != NULL && holder->target == AS_DATA &&
            !holder->is_doubtful && !version_has(version, holder->node, DATA_STORED) &&
            claims_roles(claims, own->node, version->key, &roles) &&
            node_set_has(node_set_common(roles.was, roles.will), holder->node) &&
            claims_must_keep(version, &roles))
            return holder;
    }
    return NULL;
}

bool claims_may_be_collected(const struct claims *claims, const struct copy *holder,
                             const struct held_sibling *sibling) {
    const struct version *version = sibling->version;
    if (!claims_is_known(claims, version->key, sibling->at))
        return false;
    return version->is_excused || !ledger_is_current(claims->ledger, version) ||
           (version_has_ended(version) &&
            (holder == NULL || find_unaware(claims, holder, sibling) == NULL));
}

/* --- known ------------------------------------------------------------------------------------ */

static bool can_reach_owners(const struct claims *claims, uint32_t node, const struct copy *holder,
                             const struct roles *roles) {
    if (holder->is_doubtful || !claims_relies_on(claims, node, holder->node))
        return false;
    return holder->target == AS_DATA ? node_set_has(roles->owners, holder->node)
                                     : claims_relies_on(claims, node, holder->target);
}

static void check_known_against(struct claims *claims, uint32_t node, uint32_t key,
                                const struct copy *holder) {
    const struct copy *own = ledger_copy(claims->ledger, key, node, AS_DATA);
    for (uint32_t i = 0; i < holder->siblings.count; i++) {
        const struct held_sibling *sibling = &holder->siblings.items[i];
        const struct version *version = sibling->version;
        struct roles roles;
        if (!claims_is_known(claims, key, version->at) || !copy_lacks(own, sibling) ||
            !ledger_is_current(claims->ledger, version) ||
            !claims_roles(claims, node, key, &roles) ||
            timestamp_is_later(version->at, roles.standing.known) ||
            !claims_must_keep(version, &roles) || !can_reach_owners(claims, node, holder, &roles))
            continue;
        /* The node cannot know of this loss. claims_discarded() judges what it does about it. */
        if (version->is_hidden && version_has(version, node, COPY_LOST))
            continue;
        /* A node that is filled after the watermark has passed a delete is not sent it. */
        if (claims_is_passed(claims, version) && claims_may_be_collected(claims, holder, sibling))
            continue;
        struct falsehood *falsehood = claims_refute(claims, ORACLE_WATERMARK, node, version);
        if (falsehood == NULL)
            return;
        append_known(claims, key, &roles, &falsehood->claim);
        claims_append_lack(claims, holder, sibling, &falsehood->truth);
        append_stamped(claims, version->at, &falsehood->truth);
        claims_fail(claims, ORACLE_WATERMARK);
    }
}

void claims_check_known(struct claims *claims, uint32_t node, uint32_t key) {
    const struct ledger_key *record = &claims->ledger->keys[key];
    for (uint32_t i = 0; i < record->copies.count; i++)
        check_known_against(claims, node, key, &record->copies.items[i]);
}

void claims_known(struct claims *claims, uint32_t node, uint32_t partition, struct timestamp known,
                  enum learning learning) {
    claims->most_known[partition] = timestamp_later(claims->most_known[partition], known);
    const struct suspects *keys = claims_suspects(claims, node, partition, SUSPICION_LACKS_VERSION);
    for (uint32_t i = 0; i < keys->count; i++)
        claims_check_known(claims, node, keys->items[i]);
    evidence_note_known(claims, node, partition, learning);
}

void claims_tell_discard(const struct claims *claims, uint32_t node, const struct version *version,
                         struct buffer *to) {
    struct roles roles;
    text_append(to, "discards ");
    claims_append_version(claims, version, to);
    append_stamped(claims, version->at, to);
    text_append(to, " as already deleted");
    if (!claims_roles(claims, node, version->key, &roles))
        return;
    text_append(to, ", because it ");
    append_known(claims, version->key, &roles, to);
}

void claims_discarded(struct claims *claims, uint32_t node, struct bytes name, struct dot dot) {
    uint32_t key;
    struct roles roles;
    struct version *version = ledger_find_key(claims->ledger, name, &key)
                                  ? ledger_version(claims->ledger, key, dot)
                                  : NULL;
    if (version == NULL)
        return;
    version_note(version, node, COPY_DISCARDED);
    if (copy_is_doubtful(ledger_copy(claims->ledger, key, node, AS_DATA)) ||
        version_has_ended(version) || !ledger_is_current(claims->ledger, version) ||
        !claims_roles(claims, node, key, &roles) || !claims_must_keep(version, &roles))
        return;
    struct falsehood *falsehood = claims_refute(claims, ORACLE_WATERMARK, node, version);
    if (falsehood == NULL)
        return;
    claims_tell_discard(claims, node, version, &falsehood->claim);
    text_append(&falsehood->truth, "no write has superseded it");
    claims_fail(claims, ORACLE_WATERMARK);
}

/* --- promises --------------------------------------------------------------------------------- */

static void report_promise(struct claims *claims, uint32_t node, const struct version *version,
                           const char *deed) {
    struct falsehood *falsehood = claims_refute(claims, ORACLE_WATERMARK, node, version);
    if (falsehood == NULL)
        return;
    text_append(&falsehood->claim, "has promised to bring no more writes up to timestamp ");
    claims_append_timestamp(claims, claims->nodes[node].promised, &falsehood->claim);
    text_append(&falsehood->truth, deed);
    claims_append_version(claims, version, &falsehood->truth);
    append_stamped(claims, version->at, &falsehood->truth);
    claims_fail(claims, ORACLE_WATERMARK);
}

static void check_hint(struct claims *claims, const struct copy *hint) {
    for (uint32_t i = 0; i < hint->siblings.count; i++) {
        const struct held_sibling *sibling = &hint->siblings.items[i];
        if (!timestamp_is_later(sibling->at, claims->nodes[hint->node].promised) &&
            claims_relies_on(claims, hint->node, hint->target))
            report_promise(claims, hint->node, sibling->version, "it keeps a hint with ");
    }
}

void claims_promise(struct claims *claims, uint32_t node, struct timestamp promised) {
    const struct ledger *ledger = claims->ledger;
    if (timestamp_is_later(promised, claims->most_promised))
        claims->most_promised = promised;
    if (!timestamp_is_later(promised, claims->nodes[node].promised))
        return;
    claims->nodes[node].promised = promised;
    if (ledger->nodes[node].hint_count == 0 ||
        timestamp_is_later(ledger->nodes[node].oldest_hint, promised))
        return;
    for (uint32_t key = 0; key < claims->history->key_count; key++) {
        for (uint32_t i = 0; i < ledger->keys[key].copies.count; i++) {
            const struct copy *copy = &ledger->keys[key].copies.items[i];
            if (copy->node == node && copy->target != AS_DATA && !copy->is_doubtful)
                check_hint(claims, copy);
        }
    }
}

/* A tombstone may be that of any delete that is still open. */
static void note_below_floor(struct history *history, struct version *version) {
    version->is_excused = true;
    history->keys[version->key].below_floor_at =
        larger_of(history->keys[version->key].below_floor_at, version->minted_at);
    if (version->generation != NULL)
        version->generation->is_below_floor = true;
    if (version->write != 0)
        history->writes[version->write].is_below_floor = true;
    bool is_unknown_delete = version->deletes && version->write == 0;
    uint32_t id = is_unknown_delete ? history->keys[version->key].last_delete : 0;
    for (; id != 0; id = history->writes[id].previous_delete) {
        if (history->writes[id].deletes && history->writes[id].outcome == WRITE_UNDER_WAY)
            history->writes[id].is_below_floor = true;
    }
}

/* Members that are all restored or founded anew have no floor. That is harmless until a former
 * disk returns, whose timestamps may be ahead of theirs. */
static void excuse_if_outranked(struct claims *claims, struct version *version) {
    if (claims->has_former_disk && truth_may_have_begun_anew(claims->history) &&
        version->minted_at >= truth_floor_lost_at(claims->history) &&
        !timestamp_is_later(version->at, claims->forgotten))
        note_below_floor(claims->history, version);
}

void claims_note_replaced(struct claims *claims, uint32_t node) {
    if (truth_floor_lost_at(claims->history) == claims_now(claims))
        claims->forgotten = timestamp_later(claims->most_promised, claims->most_minted);
    if (claims->forgotten.value == 0 || !truth_was_rolled_back(claims->history, node))
        return;
    claims->has_former_disk = true;
    for (uint32_t key = 0; key < claims->history->key_count; key++) {
        for (struct version *it = claims->ledger->keys[key].newest; it != NULL; it = it->older)
            excuse_if_outranked(claims, it);
    }
}

/* A disk that has silently gone back to an old state has an old floor, and passes it on to empty
 * nodes: docs/internals/tombstones.md, "The write floor". */
void claims_check_minted(struct claims *claims, struct version *version) {
    uint32_t minter = version->minter;
    claims->most_minted = timestamp_later(claims->most_minted, version->at);
    excuse_if_outranked(claims, version);
    if (timestamp_is_later(version->at, claims->most_promised) &&
        !claims_is_known(claims, version->key, version->at))
        return;
    if (!timestamp_is_later(version->at, claims->nodes[minter].promised))
        report_promise(claims, minter, version, "it mints ");
    if (truth_has_old_floor(claims->history, minter))
        note_below_floor(claims->history, version);
    for (uint32_t node = 0; node < claims->ledger->node_count; node++) {
        if (node != minter)
            claims_check_known(claims, node, version->key);
    }
}

/* --- the watermark ---------------------------------------------------------------------------- */

/* `watermark` is 0 when the node removes the tombstone. */
static void report_unaware(struct claims *claims, const struct copy *own,
                           const struct held_sibling *tombstone, struct timestamp watermark,
                           const struct copy *holder) {
    const struct version *version = tombstone->version;
    struct falsehood *falsehood = claims_refute(claims, ORACLE_WATERMARK, own->node, version);
    if (falsehood == NULL)
        return;
    text_append(&falsehood->claim,
                watermark.value == 0 ? "removes the tombstone of " : "moves the GC watermark to ");
    if (watermark.value != 0) {
        claims_append_timestamp(claims, watermark, &falsehood->claim);
        text_append(&falsehood->claim, ", past ");
    }
    claims_append_version(claims, version, &falsehood->claim);
    append_stamped(claims, tombstone->at, &falsehood->claim);
    append_format(&falsehood->truth, "%s has not heard of it, and still holds ",
                  claims_name(claims, holder->node));
    claims_append_version(claims, find_deleted(own, holder, tombstone)->version, &falsehood->truth);
    text_append(&falsehood->truth, holder->target == AS_DATA ? "" : " as a hint");
    claims_fail(claims, ORACLE_WATERMARK);
}

static void check_hints_know(struct claims *claims, const struct copy *own,
                             const struct held_sibling *tombstone, struct timestamp watermark) {
    const struct ledger_key *key = &claims->ledger->keys[tombstone->version->key];
    for (uint32_t i = 0; !own->is_doubtful && i < key->copies.count; i++) {
        const struct copy *hint = &key->copies.items[i];
        if (claims_is_sound_hint(claims, hint) && find_deleted(own, hint, tombstone) != NULL &&
            claims_relies_on(claims, own->node, hint->node))
            report_unaware(claims, own, tombstone, watermark, hint);
    }
}

void claims_check_stale_hints(struct claims *claims, uint32_t node, uint32_t partition,
                              struct timestamp watermark) {
    const struct suspects *keys =
        claims_suspects(claims, node, partition, SUSPICION_UNHEARD_DELETE);
    for (uint32_t at = 0; at < keys->count; at++) {
        const struct copy *own = ledger_copy(claims->ledger, keys->items[at], node, AS_DATA);
        for (uint32_t i = 0; own != NULL && i < own->siblings.count; i++) {
            const struct held_sibling *sibling = &own->siblings.items[i];
            if (sibling->version->deletes && !timestamp_is_later(sibling->version->at, watermark))
                check_hints_know(claims, own, sibling, watermark);
        }
    }
}

bool claims_only_shrinks(const struct claims *claims, uint32_t key, const struct copy *copy,
                         const struct object *next) {
    for (uint32_t i = 0; next != NULL && i < next->sibling_count; i++) {
        if (copy_sibling(copy, ledger_version(claims->ledger, key, next->siblings[i].dot)) == NULL)
            return false;
    }
    return true;
}

/* A merge drops a tombstone that a write has superseded, even if that write's successor is here
 * already. That is no collection while a remaining sibling hides what the tombstone hid. */
static bool is_taken_over(const struct held_sibling *tombstone, const struct held_sibling *deleted,
                          const struct object *next) {
    for (uint32_t i = 0; next != NULL && i < next->sibling_count; i++) {
        if (!timestamp_is_later(deleted->at, sibling_reach(&next->siblings[i])))
            return tombstone->version->is_superseded;
    }
    return false;
}

void claims_check_collected(struct claims *claims, uint32_t key, const struct copy *copy,
                            const struct object *next) {
    claims_check_expired(claims, key, copy, next);
    for (uint32_t i = 0; copy->target == AS_DATA && i < copy->siblings.count; i++) {
        const struct held_sibling *sibling = &copy->siblings.items[i];
        bool is_removed = sibling->version->deletes &&
                          (next == NULL || object_sibling(next, sibling->version->dot) == NULL) &&
                          claims_only_shrinks(claims, key, copy, next);
        const struct copy *holder = is_removed ? find_unaware(claims, copy, sibling) : NULL;
        struct roles roles;
        if (holder != NULL && !is_taken_over(sibling, find_deleted(copy, holder, sibling), next) &&
            claims_roles(claims, copy->node, key, &roles) && node_set_has(roles.owners, copy->node))
            report_unaware(claims, copy, sibling, (struct timestamp){0}, holder);
    }
}
