#include "engine/node/core/members.h"

#include "engine/base/hash.h"
#include "engine/node/core/core.h"

/* Its texts live as long as the node: a member that has gone still has a name. */
static struct member_config copy(struct node *node, struct member_config member) {
    member.name = arena_copy(&node->memory, member.name);
    member.address = arena_copy(&node->memory, member.address);
    member.client_address = arena_copy(&node->memory, member.client_address);
    member.announced = arena_copy(&node->memory, member.announced);
    member.host = member.host.size == 0 ? member.name : arena_copy(&node->memory, member.host);
    member.rack = arena_copy(&node->memory, member.rack);
    member.datacentre = arena_copy(&node->memory, member.datacentre);
    return member;
}

static void take_place(struct node *node, uint32_t index, struct member_config member) {
    node->members[index] = member;
    node->member_ids[index] = hash64(member.name);
    node->member_is_gone[index] = false;
    node->member_partings[index] = MEMBER_STAYS;
}

static void make_places(struct node *node, uint32_t places) {
    node->member_places = places;
    node->members = memory_resize(node->members, places * sizeof *node->members);
    node->member_ids = memory_resize(node->member_ids, places * sizeof *node->member_ids);
    node->member_is_gone =
        memory_resize(node->member_is_gone, places * sizeof *node->member_is_gone);
    node->member_partings =
        memory_resize(node->member_partings, places * sizeof *node->member_partings);
}

void members_init(struct node *node, const struct node_config *config) {
    uint32_t count = config->member_count;
    struct member_config *sorted = arena_allocate(&node->memory, count * sizeof *sorted);
    make_places(node, count);
    for (uint32_t i = 0; i < count; i++)
        id_order_add(&node->members_by_id, hash64(config->members[i].name), i);
    for (uint32_t i = 0; i < count; i++) {
        struct id_order_item *item = &node->members_by_id.list.items[i];
        sorted[i] = copy(node, config->members[item->index]);
        take_place(node, i, sorted[i]);
        item->index = i;
    }
    node->config.members = sorted;
    node->self = member_of_id(node, hash64(config->name));
    CHECK(node->self != MEMBER_NONE);
}

void members_deinit(struct node *node) {
    memory_release(node->members);
    memory_release(node->member_ids);
    memory_release(node->member_is_gone);
    memory_release(node->member_partings);
    id_order_deinit(&node->members_by_id);
}

uint32_t members_add(struct node *node, const struct member_config *config) {
    uint32_t member = node->member_places;
    CHECK(member < MEMBER_NONE);
    make_places(node, member + 1);
    take_place(node, member, copy(node, *config));
    id_order_add(&node->members_by_id, node->member_ids[member], member);
    return member;
}

void members_remove(struct node *node, uint32_t member) {
    CHECK(is_member(node, member) && !is_self(node, member));
    node->member_is_gone[member] = true;
    id_order_remove(&node->members_by_id, node->member_ids[member]);
}

void member_set_parting(struct node *node, uint32_t member, enum member_parting parting) {
    node->member_partings[member] = parting;
}

enum member_parting member_parting(const struct node *node, uint32_t member) {
    return node->member_partings[member];
}

static bool is_same(const struct member_config *left, const struct member_config *right) {
    return bytes_equal(left->address, right->address) &&
           bytes_equal(left->client_address, right->client_address) &&
           bytes_equal(left->host, right->host) && bytes_equal(left->rack, right->rack) &&
           bytes_equal(left->datacentre, right->datacentre) && left->weight == right->weight;
}

void member_change(struct node *node, uint32_t member, const struct member_config *config) {
    struct member_config changed = *config;
    changed.announced = node->members[member].announced;
    if (!is_same(&node->members[member], config))
        node->members[member] = copy(node, changed);
}

void member_announces(struct node *node, uint32_t member, struct bytes client_address) {
    if (!bytes_equal(node->members[member].announced, client_address))
        node->members[member].announced = arena_copy(&node->memory, client_address);
}

bool is_member(const struct node *node, uint32_t index) {
    return index < node->member_places && !node->member_is_gone[index];
}

bool members_next(const struct node *node, uint32_t *member) {
    while (*member < node->member_places && node->member_is_gone[*member])
        ++*member;
    return *member < node->member_places;
}

uint32_t members_count(const struct node *node) {
    return node->members_by_id.list.count;
}

uint32_t members_at(const struct node *node, uint32_t place) {
    return node->members_by_id.list.items[place].index;
}

uint32_t member_of_id(const struct node *node, uint64_t id) {
    uint32_t member = id_order_find(&node->members_by_id, id);
    return member == ID_ORDER_NONE ? MEMBER_NONE : member;
}

void members_check(const struct node *node) {
    uint32_t count = 0;
    id_order_check(&node->members_by_id);
    for (uint32_t member = 0; members_next(node, &member); member++, count++)
        CHECK(member_of_id(node, node->member_ids[member]) == member);
    CHECK(count == members_count(node) && is_member(node, node->self));
}
