#include "harness/judge/claims/wiretap.h"

#include "engine/base/hash.h"
#include "engine/cluster/agreement/agreement_message.h"
#include "engine/cluster/peer_kind.h"
#include "engine/node/replica/key_range.h"

/* Short runs never need to forget. */
enum { SHELF_REQUESTS_MIN = 4096 };

/* --- answers ---------------------------------------------------------------------------------- */

static void empty_shelf(struct answer_shelf *shelf) {
    id_map_deinit(&shelf->by_request);
    arena_deinit(&shelf->memory);
    *shelf = (struct answer_shelf){0};
}

static struct answer *shelve(struct answer_shelf *shelf, const struct answer *answer,
                             const struct answer *next) {
    struct answer *kept = arena_allocate(&shelf->memory, sizeof *kept);
    *kept = *answer;
    kept->payload = arena_copy(&shelf->memory, answer->payload);
    kept->next = next;
    return kept;
}

void wiretap_add(struct wiretap *tap, uint64_t request, const struct answer *answer,
                 struct instant now) {
    if (tap->recent.by_request.count >= SHELF_REQUESTS_MIN &&
        now.nanoseconds - tap->recent.begun > tap->patience) {
        empty_shelf(&tap->older);
        tap->older = tap->recent;
        tap->recent = (struct answer_shelf){.begun = now.nanoseconds};
    }
    const struct answer *first = id_map_get(&tap->recent.by_request, request);
    const struct answer *old = first == NULL ? id_map_get(&tap->older.by_request, request) : NULL;
    for (; old != NULL; old = old->next)
        first = shelve(&tap->recent, old, first);
    id_map_put(&tap->recent.by_request, request, shelve(&tap->recent, answer, first));
}

const struct answer *wiretap_answers(const struct wiretap *tap, uint64_t request) {
    const struct answer *first = id_map_get(&tap->recent.by_request, request);
    return first != NULL ? first : id_map_get(&tap->older.by_request, request);
}

uint64_t wiretap_ballot(uint64_t version, uint64_t round) {
    return hash_mix(version, round);
}

/* --- messages --------------------------------------------------------------------------------- */

static void take_vote(struct wiretap *tap, struct answer *answer, struct bytes payload,
                      struct instant now) {
    struct agreement_message vote;
    answer->payload = payload;
    if (agreement_message_decode(payload, &vote) && ballot_compare(vote.promised, vote.ballot) <= 0)
        wiretap_add(tap, wiretap_ballot(vote.version, vote.ballot.round), answer, now);
}

static void take(struct wiretap *tap, struct tapped_link *link, const struct peer_message *message,
                 struct instant now) {
    struct bytes payload = message->payload;
    bool has_digest = message->kind == PEER_READ_REPLY && message->digest != 0;
    struct answer answer = {
        .from = link->peer, .kind = message->kind, .is_empty = payload.size == 0 && !has_digest};
    bool is_welcome = message->kind == PEER_WELCOME && message->status == PEER_OK;
    if (is_welcome || message->kind == PEER_FLOOR)
        *LIST_ADD(&tap->greetings) =
            (struct tapped_greeting){link->peer, is_welcome, link->opened_at, message->map};
    if (message->kind == PEER_FLOOR && tap->floors[link->peer] != FLOOR_TOLD_VALID)
        tap->floors[link->peer] = message->status == PEER_OK ? FLOOR_TOLD_VALID : FLOOR_TOLD;
    if (!link->is_dialled || (message->status != PEER_OK && message->status != PEER_UNWRITTEN))
        return;
    if (message->kind == PEER_LIST_REPLY)
        answer.payload = bytes_slice(
            payload, 0,
            payload.size < KEY_RANGE_PARTITIONS_MAX ? payload.size : KEY_RANGE_PARTITIONS_MAX);
    if (message->kind == PEER_READ_REPLY && message->status == PEER_OK)
        answer.digest = has_digest ? message->held : hash64(payload);
    if (message->kind == PEER_HINT_COUNT_REPLY)
        node_set_add(&tap->counted, link->peer);
    else if (message->kind == PEER_WELCOME)
        link->version = message->version;
    else if (message->kind == PEER_MAP_PROMISE || message->kind == PEER_MAP_ACCEPTED)
        take_vote(tap, &answer, payload, now);
    else if (message->request != 0)
        wiretap_add(tap, message->request, &answer, now);
}

static bool is_of_interest(struct bytes frame) {
    static const enum peer_message_kind KINDS[] = {
        PEER_WRITE_REPLY, PEER_READ_REPLY,  PEER_LIST_REPLY,   PEER_WELCOME,
        PEER_FLOOR,       PEER_MAP_PROMISE, PEER_MAP_ACCEPTED, PEER_HINT_COUNT_REPLY};
    bool is = false;
    for (size_t i = 0; i < sizeof KINDS / sizeof KINDS[0]; i++)
        is |= (frame.data[PEER_PREFIX_SIZE] & PEER_KIND_MASK) == KINDS[i];
    return is;
}

/* Returns how many bytes were whole frames. After a damaged frame the node closes the link, so it
 * does not matter what is made of the rest. */
static size_t take_frames(struct wiretap *tap, struct tapped_link *link, struct bytes bytes,
                          struct instant now) {
    size_t taken = 0;
    while (bytes.size - taken > PEER_PREFIX_SIZE) {
        struct bytes rest = bytes_slice(bytes, taken, bytes.size - taken);
        struct reader prefix = reader_of(rest);
        size_t size = PEER_PREFIX_SIZE + (size_t)reader_u32(&prefix), used;
        struct peer_message message;
        if (size > rest.size)
            break;
        if (is_of_interest(rest) && peer_message_decode(rest, &used, &message) == PEER_FRAME_OK)
            take(tap, link, &message, now);
        else if (tap->work != NULL && repeated_work_concerns(rest) &&
                 peer_message_decode(rest, &used, &message) == PEER_FRAME_OK)
            repeated_work_hear(tap->work, link->peer, &message, now);
        taken += size;
    }
    return taken;
}

/* --- links ------------------------------------------------------------------------------------ */

static struct tapped_link *find_link(const struct wiretap *tap, struct link_id id) {
    return id_map_get(&tap->links, id.value);
}

static void free_link(struct tapped_link *link) {
    buffer_deinit(&link->input);
    memory_release(link);
}

void wiretap_open(struct wiretap *tap, struct link_id link, uint32_t peer, bool is_dialled,
                  struct instant now) {
    CHECK(peer < SCENARIO_NODES_MAX);
    if (find_link(tap, link) != NULL)
        return;
    struct tapped_link *opened = memory_allocate(sizeof *opened);
    *opened = (struct tapped_link){
        .id = link, .peer = peer, .is_dialled = is_dialled, .opened_at = now.nanoseconds};
    id_map_put(&tap->links, link.value, opened);
    if (tap->work != NULL)
        repeated_work_note_link(tap->work, peer);
}

void wiretap_close(struct wiretap *tap, struct link_id link) {
    struct tapped_link *found = id_map_remove(&tap->links, link.value);
    if (found != NULL)
        free_link(found);
}

bool wiretap_hear(struct wiretap *tap, struct link_id link, struct bytes bytes,
                  struct instant now) {
    struct tapped_link *found = find_link(tap, link);
    if (found == NULL)
        return false;
    bool is_continued = found->input.size > 0;
    if (is_continued)
        buffer_append(&found->input, bytes);
    size_t taken = take_frames(tap, found, is_continued ? buffer_bytes(&found->input) : bytes, now);
    if (is_continued)
        buffer_consume(&found->input, taken);
    else
        buffer_append(&found->input, bytes_slice(bytes, taken, bytes.size - taken));
    return taken > 0;
}

const struct tapped_link *wiretap_link(const struct wiretap *tap, struct link_id link) {
    return find_link(tap, link);
}

uint32_t wiretap_version_of(const struct wiretap *tap, uint32_t peer) {
    uint32_t newest = 0;
    size_t position = 0;
    uint64_t id;
    for (const struct tapped_link *link; (link = id_map_next(&tap->links, &position, &id));) {
        if (link->peer == peer && link->version > newest)
            newest = link->version;
    }
    return newest;
}

void wiretap_clear(struct wiretap *tap) {
    size_t position = 0;
    uint64_t id;
    for (struct tapped_link *link; (link = id_map_next(&tap->links, &position, &id));)
        free_link(link);
    id_map_deinit(&tap->links);
    LIST_DEINIT(&tap->greetings);
    tap->counted = (struct node_set){0};
    empty_shelf(&tap->recent);
    empty_shelf(&tap->older);
}
