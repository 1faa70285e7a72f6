#include "engine/cluster/agreement/agreement.h"

#include "engine/base/hash.h"
#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/cluster/agreement/agreement_state.h"

enum { FORMAT = 1, CHECK_SIZE = 4 };

struct agreement *agreement_create(const struct agreement_options *options) {
    CHECK(options->answer_within.nanoseconds > 0);
    struct agreement *agreement = memory_allocate_zeroed(1, sizeof *agreement);
    agreement->options = *options;
    agreement->marks = options->marks;
    prng_init(&agreement->prng, options->seed, options->self);
    proposal_reset(&agreement->proposal);
    return agreement;
}

void agreement_destroy(struct agreement *agreement) {
    if (agreement == NULL)
        return;
    for (uint32_t i = 0; i < agreement->waiting.count; i++)
        buffer_deinit(&agreement->waiting.items[i].payload);
    LIST_DEINIT(&agreement->waiting);
    LIST_DEINIT(&agreement->outcomes);
    proposal_reset(&agreement->proposal);
    vote_reset(&agreement->vote);
    cluster_map_destroy(agreement->map);
    buffer_deinit(&agreement->sent);
    buffer_deinit(&agreement->problem);
    memory_release(agreement);
}

/* --- the known map ---------------------------------------------------------------------------- */

const struct cluster_map *agreement_map(const struct agreement *agreement) {
    return agreement->map;
}

uint64_t agreement_proposer(const struct agreement *agreement) {
    return agreement->proposer;
}

uint64_t agreement_life(const struct agreement *agreement) {
    return agreement->life;
}

bool agreement_is_outlived(const struct agreement *agreement) {
    if (agreement->map == NULL)
        return false;
    uint16_t self = cluster_map_find(agreement->map, agreement->options.self);
    return self != MAP_MEMBER_NONE &&
           cluster_map_contents(agreement->map)->members[self].life != agreement->life;
}

bool agreement_is_asked(const struct agreement *agreement) {
    return agreement->vote.promised.round > 0;
}

static struct cluster_map *decode(struct agreement *agreement, struct bytes bytes) {
    buffer_clear(&agreement->problem);
    return cluster_map_decode(bytes, &agreement->problem);
}

struct cluster_map *agreement_copy(struct agreement *agreement, const struct cluster_map *map) {
    struct cluster_map *copy = decode(agreement, cluster_map_bytes(map));
    CHECK(copy != NULL);
    return copy;
}

struct cluster_map *agreement_successor(struct agreement *agreement, struct bytes bytes) {
    struct cluster_map *map = agreement->map == NULL ? NULL : decode(agreement, bytes);
    if (map == NULL)
        return NULL;
    const struct map_contents *contents = cluster_map_contents(map);
    bool is_next = contents->version == agreement_version(agreement) + 1 ||
                   cluster_map_is_forced(agreement->map, map);
    /* First maps come from each member's own settings, and so their addresses may differ. */
    bool stems_from_it = agreement_version(agreement) == 1
                             ? contents->birth == cluster_map_contents(agreement->map)->birth
                             : contents->lineage[0] == cluster_map_digest(agreement->map);
    if (is_next && stems_from_it)
        return map;
    cluster_map_destroy(map);
    return NULL;
}

struct voters agreement_voters_of(const struct cluster_map *map) {
    uint16_t places[MAP_VOTERS_MAX];
    struct voters voters = {.count = cluster_map_voters(map, places)};
    for (uint32_t i = 0; i < voters.count; i++) {
        const struct map_member *member = &cluster_map_contents(map)->members[places[i]];
        voters.ids[i] = member->id;
        voters.lives[i] = member->life;
    }
    return voters;
}

static void know(struct agreement *agreement, struct cluster_map *map) {
    cluster_map_destroy(agreement->map);
    agreement->map = map;
    agreement->voters = agreement_voters_of(map);
}

/* What was promised and accepted for this version no longer matters: a member that asks gets the
 * map. */
void agreement_learn(struct agreement *agreement, struct cluster_map *map) {
    CHECK(cluster_map_contents(map)->version > agreement_version(agreement));
    MARK(agreement, MAP_LEARNT, .number = cluster_map_contents(map)->version);
    const struct vote *vote = &agreement->vote;
    bool has_voted = vote->map != NULL && cluster_map_digest(vote->map) == cluster_map_digest(map);
    agreement->proposer = has_voted ? vote->accepted.member : 0;
    know(agreement, map);
    vote_reset(&agreement->vote);
    agreement->changed++;
    agreement->ask_again_at = (struct instant){0};
    agreement->asked = 0;
    proposal_resolve(agreement);
}

/* --- what is durable -------------------------------------------------------------------------- */

void agreement_begin(struct agreement *agreement, uint64_t life, const struct cluster_map *map) {
    CHECK(agreement->changed == 0);
    agreement->life = life;
    agreement->changed = 1;
    if (map != NULL)
        know(agreement, agreement_copy(agreement, map));
}

void agreement_replace_first(struct agreement *agreement, const struct cluster_map *map) {
    CHECK(agreement_version(agreement) == 1 && cluster_map_contents(map)->version == 1);
    if (agreement->vote.map != NULL || agreement_is_proposing(agreement) ||
        cluster_map_digest(map) == cluster_map_digest(agreement->map))
        return;
    know(agreement, agreement_copy(agreement, map));
    agreement->changed++;
}

bool agreement_is_unsaved(const struct agreement *agreement) {
    return agreement->changed > agreement->given;
}

static struct bytes bytes_or_none(const struct cluster_map *map) {
    return map == NULL ? (struct bytes){0} : cluster_map_bytes(map);
}

uint64_t agreement_save(struct agreement *agreement, struct buffer *to) {
    size_t begun = to->size;
    buffer_put_u8(to, FORMAT);
    buffer_put_u64(to, agreement->life);
    buffer_put_varint(to, agreement->round);
    ballot_encode(agreement->vote.promised, to);
    ballot_encode(agreement->vote.accepted, to);
    buffer_put_bytes(to, bytes_or_none(agreement->map));
    buffer_put_bytes(to, bytes_or_none(agreement->vote.map));
    buffer_put_u32(to, checksum32(bytes_of(to->data + begun, to->size - begun)));
    agreement->given = agreement->changed;
    return agreement->given;
}

bool agreement_restore(struct agreement *agreement, struct bytes saved) {
    CHECK(agreement->changed == 0);
    if (saved.size <= CHECK_SIZE)
        return false;
    struct bytes checked = bytes_slice(saved, 0, saved.size - CHECK_SIZE);
    if (checksum32(checked) != load_u32(saved.data + checked.size))
        return false;
    struct reader from = reader_of(checked);
    from.failed = reader_u8(&from) != FORMAT;
    uint64_t life = reader_u64(&from);
    uint64_t round = reader_varint(&from);
    struct vote vote = {.promised = ballot_decode(&from)};
    vote.accepted = ballot_decode(&from);
    struct bytes map = reader_bytes(&from);
    struct bytes accepted = reader_bytes(&from);
    if (!reader_finished(&from))
        return false;
    struct cluster_map *known = map.size == 0 ? NULL : decode(agreement, map);
    if (known != NULL)
        know(agreement, known);
    vote.map = accepted.size == 0 ? NULL : agreement_successor(agreement, accepted);
    if ((known == NULL && map.size > 0) || (vote.map == NULL && accepted.size > 0)) {
        cluster_map_destroy(agreement->map);
        agreement->map = NULL;
        return false;
    }
    agreement->life = life;
    MARK_IF(agreement, vote.map != NULL, PAXOS_VOTE_RECOVERED);
    MARK_IF(agreement, vote.promised.round > 0, PAXOS_PROMISE_RECOVERED);
    agreement->round = round;
    agreement->vote = vote;
    return true;
}

/* --- messages --------------------------------------------------------------------------------- */

/* What a voter says, and the ballot of a proposer, must not be forgotten once others know it. Nor
 * must a map that has removed the one that is told of it: that member goes at once. */
static bool binds(const struct agreement *agreement, uint64_t target, enum peer_message_kind kind) {
    if (kind == PEER_MAP_KNOWN || kind == PEER_MAP_TOLD)
        return agreement->map != NULL &&
               cluster_map_find(agreement->map, target) == MAP_MEMBER_NONE;
    return kind != PEER_MAP_ASK && kind != PEER_MAP_ACCEPT;
}

/* A message that finds no room is dropped, as one that a link loses. */
void agreement_send(struct agreement *agreement, uint64_t target, enum peer_message_kind kind,
                    uint64_t request, const struct agreement_message *message) {
    if (agreement->waiting.count == WAITING_MESSAGES_MAX)
        return;
    struct waiting_message *waiting = LIST_ADD(&agreement->waiting);
    *waiting = (struct waiting_message){
        .kind = kind,
        .target = target,
        .request = request,
        .depends_on = binds(agreement, target, kind) ? agreement->changed : 0};
    struct agreement_message signed_message = *message;
    signed_message.life = agreement->life;
    agreement_message_encode(&signed_message, &waiting->payload);
}

/* The oldest message to this node, or to others, that waits for nothing any more. */
static bool take_waiting(struct agreement *agreement, bool to_self, struct waiting_message *taken) {
    for (uint32_t i = 0; i < agreement->waiting.count; i++) {
        struct waiting_message *waiting = &agreement->waiting.items[i];
        bool is_to_self = waiting->target == agreement->options.self;
        if (is_to_self != to_self || waiting->depends_on > agreement->saved)
            continue;
        *taken = *waiting;
        agreement->waiting.count--;
        memmove(waiting, waiting + 1, (agreement->waiting.count - i) * sizeof *waiting);
        return true;
    }
    return false;
}

bool agreement_next_message(struct agreement *agreement, uint64_t *target,
                            struct peer_message *message) {
    struct waiting_message taken;
    if (!take_waiting(agreement, false, &taken))
        return false;
    buffer_deinit(&agreement->sent);
    agreement->sent = taken.payload;
    *target = taken.target;
    *message = (struct peer_message){
        .kind = taken.kind, .request = taken.request, .payload = buffer_bytes(&agreement->sent)};
    return true;
}

static void tell(struct agreement *agreement, uint64_t from, uint64_t request, uint64_t known) {
    struct agreement_message message = {.version = agreement_version(agreement)};
    if (message.version > known)
        message.map = cluster_map_bytes(agreement->map);
    agreement_send(agreement, from, PEER_MAP_TOLD, request, &message);
}

void agreement_give(struct agreement *agreement, uint64_t target) {
    tell(agreement, target, 0, 0);
}

void agreement_tell(struct agreement *agreement, uint64_t target) {
    struct agreement_message known = {.version = agreement_version(agreement),
                                      .digest = cluster_map_digest(agreement->map)};
    agreement_send(agreement, target, PEER_MAP_KNOWN, 0, &known);
}

void agreement_ask_again(struct agreement *agreement, uint64_t target) {
    struct agreement_message message = {.version = agreement_version(agreement)};
    if (agreement->asked == target)
        agreement_send(agreement, target, PEER_MAP_ASK, 0, &message);
}

/* Of all who know a newer map, one is asked at a time. It may be gone, and still be the first that
 * others tell of: so it is passed over once before it is asked again. */
static void ask(struct agreement *agreement, uint64_t from) {
    if (instant_before(agreement->now, agreement->ask_again_at))
        return;
    bool was_asked = agreement->asked == from;
    agreement->asked = was_asked ? 0 : from;
    MARK_IF(agreement, was_asked, MAP_SOURCE_PASSED_OVER);
    if (was_asked)
        return;
    agreement->ask_again_at = instant_after(agreement->now, agreement->options.answer_within);
    struct agreement_message message = {.version = agreement_version(agreement)};
    agreement_send(agreement, from, PEER_MAP_ASK, 0, &message);
}

/* A voter often has the chosen map already: it has accepted it. */
static void hear(struct agreement *agreement, uint64_t from, uint64_t version, uint64_t digest) {
    if (version <= agreement_version(agreement))
        return;
    const struct cluster_map *accepted = agreement->vote.map;
    if (accepted != NULL && version == cluster_map_contents(accepted)->version &&
        digest == cluster_map_digest(accepted))
        agreement_learn(agreement, agreement_copy(agreement, accepted));
    else
        ask(agreement, from);
}

static bool take_told(struct agreement *agreement, struct bytes bytes) {
    if (bytes.size == 0)
        return true;
    struct cluster_map *map = decode(agreement, bytes);
    if (map == NULL)
        return false;
    const struct map_contents *told = cluster_map_contents(map);
    bool is_ours =
        agreement->map == NULL || told->birth == cluster_map_contents(agreement->map)->birth;
    if (is_ours && told->version > agreement_version(agreement))
        agreement_learn(agreement, map);
    else
        cluster_map_destroy(map);
    return is_ours;
}

/* Only the version after the known map can be voted on. */
static bool take_request(struct agreement *agreement, uint64_t from, enum peer_message_kind kind,
                         uint64_t request, const struct agreement_message *message) {
    uint64_t known = agreement_version(agreement);
    if (message->version <= known) {
        MARK(agreement, PAXOS_PROPOSER_BEHIND);
        tell(agreement, from, request, 0);
    } else if (known == 0 || message->version > known + 1) {
        MARK(agreement, PAXOS_VOTER_BEHIND);
        ask(agreement, from);
    } else if (kind == PEER_MAP_PREPARE) {
        vote_on_prepare(agreement, from, request, message);
    } else {
        return vote_on_accept(agreement, from, request, message);
    }
    return true;
}

static bool take(struct agreement *agreement, uint64_t from, enum peer_message_kind kind,
                 uint64_t request, struct bytes payload) {
    struct agreement_message message;
    if (!agreement_message_decode(payload, &message))
        return false;
    bool is_next = message.version == agreement_version(agreement) + 1;
    if (kind == PEER_MAP_KNOWN)
        hear(agreement, from, message.version, message.digest);
    else if (kind == PEER_MAP_ASK)
        tell(agreement, from, request, message.version);
    else if (kind == PEER_MAP_TOLD)
        return take_told(agreement, message.map);
    else if (kind == PEER_MAP_PREPARE || kind == PEER_MAP_ACCEPT)
        return take_request(agreement, from, kind, request, &message);
    else if (kind == PEER_MAP_PROMISE)
        return !is_next || proposal_on_promise(agreement, from, &message);
    else if (kind == PEER_MAP_ACCEPTED && is_next)
        proposal_on_accepted(agreement, from, &message);
    return true;
}

/* --- events ----------------------------------------------------------------------------------- */

/* This node votes as every other: by messages, which wait until it has saved what they say. */
static void deliver_to_self(struct agreement *agreement) {
    struct waiting_message taken;
    while (take_waiting(agreement, true, &taken)) {
        bool good = take(agreement, agreement->options.self, taken.kind, taken.request,
                         buffer_bytes(&taken.payload));
        CHECK(good);
        buffer_deinit(&taken.payload);
    }
}

bool agreement_receive(struct agreement *agreement, uint64_t from,
                       const struct peer_message *message, struct instant now) {
    agreement->now = now;
    if (force_shuts_out(agreement, from, message->kind))
        return true;
    bool good = take(agreement, from, message->kind, message->request, message->payload);
    deliver_to_self(agreement);
    return good;
}

void agreement_hear(struct agreement *agreement, uint64_t from, uint64_t version, uint64_t digest,
                    struct instant now) {
    agreement->now = now;
    hear(agreement, from, version, digest);
    deliver_to_self(agreement);
}

void agreement_tick(struct agreement *agreement, struct instant now) {
    agreement->now = now;
    proposal_tick(agreement);
    deliver_to_self(agreement);
}

struct instant agreement_deadline(const struct agreement *agreement) {
    return instant_earlier(agreement->proposal.due, agreement->proposal.give_up_at);
}

void agreement_saved(struct agreement *agreement, uint64_t number, struct instant now) {
    CHECK(number <= agreement->given);
    agreement->now = now;
    if (number > agreement->saved)
        agreement->saved = number;
    deliver_to_self(agreement);
}

bool agreement_has_output(const struct agreement *agreement) {
    return agreement->waiting.count > 0 || agreement_is_unsaved(agreement);
}

bool agreement_has_outcome(const struct agreement *agreement) {
    return agreement->outcomes.count > 0;
}
