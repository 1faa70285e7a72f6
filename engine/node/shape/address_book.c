#include "engine/node/shape/address_book.h"

#include "engine/base/hash.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/map/member_address.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"

static bool are_equal(struct addresses left, struct addresses right) {
    return bytes_equal(left.peers, right.peers) && bytes_equal(left.clients, right.clients);
}

static struct addresses addresses_of(const struct member_config *member) {
    return (struct addresses){member->address, member->client_address};
}

static struct address_entry *find(const struct node *node, uint64_t id) {
    const struct address_book *book = &node->shape->addresses;
    for (uint32_t i = 0; i < book->entries.count; i++) {
        if (book->entries.items[i].member == id)
            return &book->entries.items[i];
    }
    return NULL;
}

static struct address_entry *find_or_add(struct node *node, uint64_t id) {
    struct address_entry *entry = find(node, id);
    if (entry == NULL) {
        entry = LIST_ADD(&node->shape->addresses.entries);
        *entry = (struct address_entry){.member = id};
    }
    return entry;
}

/* Null before the first change, while nodes go by their settings. */
static const struct cluster_map *agreed_map(const struct node *node) {
    const struct agreement *agreement = node->shape->agreement;
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    return map != NULL && cluster_map_contents(map)->version > 1 ? map : NULL;
}

/* Empty when there is no map, or the member is not in it. */
static struct addresses in_map(const struct node *node, uint64_t id) {
    const struct cluster_map *map = agreed_map(node);
    uint16_t place = map == NULL ? MAP_MEMBER_NONE : cluster_map_find(map, id);
    if (place == MAP_MEMBER_NONE)
        return (struct addresses){0};
    const struct map_member *member = &cluster_map_contents(map)->members[place];
    return (struct addresses){member->address, member->client_address};
}

static bool may_be_outdated(const struct address_entry *entry, struct addresses mapped) {
    return entry->correction != CORRECTION_NONE && !are_equal(entry->replaced, mapped);
}

static struct addresses keep(struct node *node, struct addresses addresses) {
    return (struct addresses){arena_copy(&node->memory, addresses.peers),
                              arena_copy(&node->memory, addresses.clients)};
}

static void put_on_record(struct node *node, uint32_t member, struct addresses addresses) {
    struct member_config config = node->members[member];
    config.address = addresses.peers;
    config.client_address = addresses.clients;
    peer_change_member(node, member, &config);
}

static void set_correction(struct node *node, struct address_entry *entry,
                           enum correction correction, struct addresses corrected) {
    struct addresses mapped = in_map(node, entry->member);
    entry->correction = are_equal(corrected, mapped) ? CORRECTION_NONE : correction;
    entry->corrected = keep(node, corrected);
    entry->replaced = keep(node, mapped);
    node->shape->addresses.is_unsaved = true;
    module_wake(node, MODULE_SHAPE);
}

static void drop_correction(struct node *node, struct address_entry *entry) {
    *entry = (struct address_entry){.member = entry->member, .configured = entry->configured};
    node->shape->addresses.is_unsaved = true;
    module_wake(node, MODULE_SHAPE);
}

/* --- the record ------------------------------------------------------------------------------- */

static void put_addresses(struct buffer *to, struct addresses addresses) {
    buffer_put_bytes(to, addresses.peers);
    buffer_put_bytes(to, addresses.clients);
}

static struct addresses take_addresses(struct node *node, struct reader *from) {
    struct addresses addresses = {.peers = reader_bytes(from)};
    addresses.clients = reader_bytes(from);
    return keep(node, addresses);
}

static void decode(struct node *node, struct bytes saved) {
    struct address_book *book = &node->shape->addresses;
    struct reader from = reader_of(saved);
    while (from.left > 0 && !from.failed) {
        struct address_entry entry = {.member = reader_u64(&from)};
        entry.configured = take_addresses(node, &from);
        uint8_t correction = reader_u8(&from);
        from.failed |= correction > CORRECTION_BY_COMMAND;
        if (correction != CORRECTION_NONE && !from.failed) {
            entry.correction = (enum correction)correction;
            entry.corrected = take_addresses(node, &from);
            entry.replaced = take_addresses(node, &from);
        }
        if (!from.failed && member_of_id(node, entry.member) != MEMBER_NONE)
            *LIST_ADD(&book->entries) = entry;
    }
}

void address_book_stage(struct node *node) {
    struct address_book *book = &node->shape->addresses;
    if (!book->is_unsaved)
        return;
    struct buffer body = {0};
    for (uint32_t i = 0; i < book->entries.count; i++) {
        const struct address_entry *entry = &book->entries.items[i];
        buffer_put_u64(&body, entry->member);
        put_addresses(&body, entry->configured);
        buffer_put_u8(&body, (uint8_t)entry->correction);
        if (entry->correction != CORRECTION_NONE) {
            put_addresses(&body, entry->corrected);
            put_addresses(&body, entry->replaced);
        }
    }
    replica_stage_record(node, NODE_RECORD_ADDRESSES, buffer_bytes(&body));
    buffer_deinit(&body);
    book->is_unsaved = false;
}

/* --- corrections ------------------------------------------------------------------------------ */

/* A wildcard corrects nothing, and settings without a client address know nothing of it. */
static struct addresses with_changes(struct addresses current, struct addresses before,
                                     struct addresses now) {
    bool moves = !bytes_equal(now.peers, before.peers) && !bytes_equal(now.peers, current.peers) &&
                 !member_address_is_wildcard(now.peers);
    bool has_clients = member_address_is_valid(now.clients) && !bytes_equal(now.clients, now.peers);
    if (moves)
        current.peers = now.peers;
    if (has_clients ? !bytes_equal(now.clients, before.clients) : moves)
        current.clients = now.clients;
    return current;
}

static void take_settings(struct node *node, const struct member_config *config,
                          bool has_saved_map) {
    uint64_t id = hash64(config->name);
    uint32_t member = member_of_id(node, id);
    if (member == MEMBER_NONE)
        return;
    struct address_entry *entry = find_or_add(node, id);
    struct addresses now = addresses_of(config);
    if (are_equal(entry->configured, now))
        return;
    struct addresses current = entry->correction != CORRECTION_NONE
                                   ? entry->corrected
                                   : addresses_of(&node->members[member]);
    bool is_all_there_is = node->map == 1 && entry->correction != CORRECTION_BY_COMMAND;
    set_correction(node, entry, CORRECTION_BY_SETTINGS,
                   is_all_there_is ? now : with_changes(current, entry->configured, now));
    if (!has_saved_map)
        entry->replaced = (struct addresses){0};
    entry->configured = now;
}

void address_book_load(struct node *node, struct bytes saved, bool has_saved_map) {
    decode(node, saved);
    for (uint32_t i = 0; i < node->config.member_count; i++)
        take_settings(node, &node->config.members[i], has_saved_map);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct member_config config = node->members[member];
        address_book_apply(node, node->member_ids[member], &config);
        put_on_record(node, member, addresses_of(&config));
    }
}

void address_book_apply(struct node *node, uint64_t id, struct member_config *config) {
    struct address_entry *entry = find(node, id);
    if (entry == NULL || entry->correction == CORRECTION_NONE)
        return;
    struct addresses mapped = in_map(node, id);
    /* No failing dial would ever end these. */
    bool is_never_tried =
        id == node->member_ids[node->self] || bytes_equal(entry->corrected.peers, mapped.peers);
    if (is_never_tried && may_be_outdated(entry, mapped)) {
        drop_correction(node, entry);
        return;
    }
    config->address = entry->corrected.peers;
    config->client_address = entry->corrected.clients;
}

void address_book_correct(struct node *node, uint32_t member, struct addresses wanted) {
    struct addresses current = addresses_of(&node->members[member]);
    if (wanted.peers.size == 0)
        wanted.peers = current.peers;
    /* The member will say where it takes clients now. */
    if (wanted.clients.size == 0 && bytes_equal(wanted.peers, current.peers))
        wanted.clients = current.clients;
    struct address_entry *entry = find_or_add(node, node->member_ids[member]);
    set_correction(node, entry, CORRECTION_BY_COMMAND, wanted);
    put_on_record(node, member, wanted);
    shape_refresh_first_map(node);
}

void address_book_dial_failed(struct node *node, uint32_t member) {
    struct addresses mapped = in_map(node, node->member_ids[member]);
    struct address_entry *entry =
        mapped.peers.size == 0 ? NULL : find(node, node->member_ids[member]);
    if (entry == NULL || !may_be_outdated(entry, mapped))
        return;
    bool has_tried_map = bytes_equal(node->members[member].address, mapped.peers);
    put_on_record(node, member, has_tried_map ? entry->corrected : mapped);
}

void address_book_linked(struct node *node, uint32_t member) {
    struct address_entry *entry = find(node, node->member_ids[member]);
    if (entry != NULL && entry->correction != CORRECTION_NONE &&
        !bytes_equal(node->members[member].address, entry->corrected.peers))
        drop_correction(node, entry);
}

/* --- the map catches up ----------------------------------------------------------------------- */

static bool can_vouch_for(const struct node *node, const struct address_entry *entry,
                          uint32_t member, struct addresses mapped) {
    bool moves = !bytes_equal(entry->corrected.peers, mapped.peers);
    if (is_self(node, member))
        return !moves || members_count(node) == 1;
    const struct peer *peer = node->peers->members[member];
    if (peer->phase != PEER_READY ||
        !bytes_equal(node->members[member].address, entry->corrected.peers))
        return false;
    if (entry->correction == CORRECTION_BY_COMMAND && !may_be_outdated(entry, mapped))
        return true;
    return moves && bytes_equal(buffer_bytes(&peer->acquaintance.address), entry->corrected.peers);
}

struct cluster_map *address_book_next_map(const struct node *node, struct buffer *problem) {
    const struct address_book *book = &node->shape->addresses;
    if (agreed_map(node) == NULL || node->is_newcomer ||
        member_parting(node, node->self) != MEMBER_STAYS)
        return NULL;
    for (uint32_t i = 0; i < book->entries.count; i++) {
        const struct address_entry *entry = &book->entries.items[i];
        if (entry->correction == CORRECTION_NONE)
            continue;
        uint32_t member = member_of_id(node, entry->member);
        struct addresses mapped = in_map(node, entry->member);
        if (member == MEMBER_NONE || mapped.peers.size == 0 ||
            are_equal(entry->corrected, mapped) || !can_vouch_for(node, entry, member, mapped))
            continue;
        struct bytes clients = member_client_address(&node->members[member]);
        return cluster_map_readdress(
            agreed_map(node), entry->member, entry->corrected.peers,
            member_address_is_valid(clients) ? clients : entry->corrected.clients, problem);
    }
    return NULL;
}
