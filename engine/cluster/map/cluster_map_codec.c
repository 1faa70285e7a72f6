#include "engine/cluster/map/cluster_map_codec.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"

enum { FORMAT_FIRST = 1, CHECK_SIZE = 4, OWNER_COUNT_BITS = 4 };
static_assert(MAP_OWNERS_MAX == (1 << OWNER_COUNT_BITS) - 1, "any count in the bits is valid");

enum keyspace_flag {
    FLAG_SLOPPY = 1,
    FLAG_STRICT = 2,
    FLAG_SIBLINGS_ARE_ERRORS = 4,
    FLAG_CENTRES = 8,
};
enum { CLASS_HAS_FORMER = 128 };
/* Two bits each. */
enum { READ_PLACE_SHIFT = 4, WRITE_PLACE_SHIFT = 6, PLACE_MASK = 3 };

/* What a staged change carries, in this order. */
enum change_part { NAME = 1, MEMBER = 2, WEIGHT = 4, PLACE = 8, KEYSPACE = 16 };

static const uint8_t CHANGE_PARTS[] = {
    [MAP_ADD] = MEMBER,           [MAP_REMOVE] = NAME,        [MAP_REPLACE] = NAME | MEMBER,
    [MAP_WEIGHT] = NAME | WEIGHT, [MAP_PLACE] = NAME | PLACE, [MAP_KEYSPACE] = KEYSPACE,
    [MAP_GIVE_UP] = NAME,
};

uint32_t map_lineage_size(uint64_t version) {
    CHECK(version > 0);
    return version - 1 < MAP_LINEAGE_MAX ? (uint32_t)(version - 1) : MAP_LINEAGE_MAX;
}

static uint32_t count_keyspace_places(const struct map_contents *contents) {
    return contents->keyspace_count + contents->next_keyspace_count + contents->staged_count;
}

/* The keyspaces in force, the next ones, the staged changes. Null for a change of another kind. */
static struct keyspace_config *keyspace_at(const struct map_contents *contents, uint32_t place) {
    if (place < contents->keyspace_count)
        return &contents->keyspaces[place];
    place -= contents->keyspace_count;
    if (place < contents->next_keyspace_count)
        return &contents->next_keyspaces[place];
    struct map_change *change = &contents->staged[place - contents->next_keyspace_count];
    return change->kind == MAP_KEYSPACE ? &change->keyspace : NULL;
}

bool map_sets_added(const struct map_contents *contents, uint32_t number) {
    for (uint32_t i = 0; i < count_keyspace_places(contents); i++) {
        const struct keyspace_config *keyspace = keyspace_at(contents, i);
        if (keyspace != NULL && keyspace_sets_added(keyspace, number))
            return true;
    }
    return false;
}

bool map_has_dw_as_word(const struct map_contents *contents) {
    for (uint32_t i = 0; i < count_keyspace_places(contents); i++) {
        const struct keyspace_config *keyspace = keyspace_at(contents, i);
        if (keyspace != NULL && (keyspace->dw_is_w || keyspace->former.dw == DW_STORED_AS_W))
            return true;
    }
    return false;
}

bool map_is_wide(const struct map_contents *contents) {
    bool is_wide = false;
    for (uint32_t i = 0; i < count_keyspace_places(contents); i++) {
        const struct keyspace_config *keyspace = keyspace_at(contents, i);
        is_wide |= keyspace != NULL && keyspace->n > REPLICAS_NARROW_MAX;
    }
    for (uint32_t i = 0; i < contents->partition_count; i++) {
        const struct map_partition *partition = &contents->partitions[i];
        is_wide |= (partition->owners.count > REPLICAS_NARROW_MAX) ||
                   (partition->next.count > REPLICAS_NARROW_MAX);
    }
    return is_wide;
}

static struct bytes *text_of(const struct setting_row *row, struct keyspace_config *keyspace) {
    return (struct bytes *)((uint8_t *)keyspace + row->at);
}

/* Each format has one added setting more than the one before. A map has the first that will do. */
static uint32_t format_of(const struct map_contents *contents) {
    uint32_t count = KEYSPACE_ADDED;
    while (count > 0 && !map_sets_added(contents, count - 1))
        count--;
    return FORMAT_FIRST + count;
}

/* By the mark of a wide map, older programs see that it is too new, and not damaged. */
static uint8_t first_byte_of(const struct map_contents *contents) {
    return (uint8_t)(format_of(contents) | (map_is_wide(contents) ? MAP_FORMAT_WIDE : 0));
}

/* --- encoding --------------------------------------------------------------------------------- */

static void put_place(const struct map_member *member, struct buffer *to) {
    buffer_put_bytes(to, member->host);
    buffer_put_bytes(to, member->rack);
    buffer_put_bytes(to, member->datacentre);
}

static void put_member(const struct map_member *member, struct buffer *to) {
    buffer_put_bytes(to, member->name);
    buffer_put_bytes(to, member->address);
    buffer_put_bytes(to, member->client_address);
    put_place(member, to);
    buffer_put_varint(to, member->weight);
    buffer_put_u8(to, (uint8_t)member->standing);
    buffer_put_varint(to, member->life);
}

static void put_keyspace(const struct keyspace_config *keyspace, struct buffer *to) {
    buffer_put_bytes(to, keyspace->prefix);
    buffer_put_bytes(to, keyspace->name);
    const uint8_t numbers[] = {keyspace->n,  keyspace->r, keyspace->w, keyspace_stored_dw(keyspace),
                               keyspace->pr, keyspace->pw};
    buffer_append(to, bytes_of(numbers, sizeof numbers));
    buffer_put_u8(
        to, (uint8_t)((keyspace->sloppy ? FLAG_SLOPPY : 0) | (keyspace->strict ? FLAG_STRICT : 0) |
                      (keyspace->siblings == KEYSPACE_ERROR ? FLAG_SIBLINGS_ARE_ERRORS : 0) |
                      (keyspace->centres.count > 0 ? FLAG_CENTRES : 0) |
                      (int)keyspace->r_place << READ_PLACE_SHIFT |
                      (int)keyspace->w_place << WRITE_PLACE_SHIFT));
    bool has_former = keyspace->linearizable && keyspace->former.n != 0;
    buffer_put_u8(to, (uint8_t)(keyspace->key_class | (has_former ? CLASS_HAS_FORMER : 0)));
    if (has_former)
        buffer_append(to, bytes_of(&keyspace->former, sizeof keyspace->former));
    if (keyspace->centres.count > 0)
        centres_encode(&keyspace->centres, to);
}

static void put_keyspaces(const struct keyspace_config *keyspaces, uint32_t count,
                          struct buffer *to) {
    buffer_put_varint(to, count);
    for (uint32_t i = 0; i < count; i++)
        put_keyspace(&keyspaces[i], to);
}

static void put_partition(const struct map_partition *partition, struct buffer *to) {
    const struct map_owners *lists[] = {&partition->owners, &partition->next};
    CHECK(lists[0]->count <= MAP_OWNERS_MAX && lists[1]->count <= MAP_OWNERS_MAX);
    buffer_put_varint(to, partition->since);
    buffer_put_varint(to, partition->moved);
    buffer_put_u8(to, (uint8_t)(lists[0]->count | lists[1]->count << OWNER_COUNT_BITS));
    for (uint32_t list = 0; list < 2; list++) {
        for (uint32_t i = 0; i < lists[list]->count; i++)
            buffer_put_varint(to, lists[list]->members[i]);
    }
}

static void put_change(const struct map_change *change, struct buffer *to) {
    CHECK(change->kind >= MAP_ADD && change->kind <= MAP_GIVE_UP);
    uint8_t parts = CHANGE_PARTS[change->kind];
    buffer_put_u8(to, (uint8_t)change->kind);
    if (parts & NAME)
        buffer_put_bytes(to, change->name);
    if (parts & MEMBER)
        put_member(&change->member, to);
    if (parts & WEIGHT)
        buffer_put_varint(to, change->member.weight);
    if (parts & PLACE)
        put_place(&change->member, to);
    if (parts & KEYSPACE)
        put_keyspace(&change->keyspace, to);
}

static void put_added(const struct map_contents *contents, uint32_t number, struct buffer *to) {
    const struct setting_row *row = keyspace_added_row(number);
    for (uint32_t i = 0; i < count_keyspace_places(contents); i++) {
        struct keyspace_config *keyspace = keyspace_at(contents, i);
        if (keyspace == NULL)
            continue;
        if (row->kind == SETTING_IS_TEXT)
            buffer_put_bytes(to, *text_of(row, keyspace));
        else
            buffer_put_varint(to, setting_number(row, keyspace));
    }
}

void map_contents_encode(const struct map_contents *contents, struct buffer *to) {
    size_t begun = to->size;
    uint32_t format = format_of(contents);
    buffer_put_u8(to, first_byte_of(contents));
    buffer_put_varint(to, contents->version);
    buffer_put_u64(to, contents->birth);
    for (uint32_t i = 0; i < map_lineage_size(contents->version); i++)
        buffer_put_u64(to, contents->lineage[i]);
    buffer_put_bytes(to, contents->cluster);
    buffer_put_u8(to, contents->is_joint);
    buffer_put_varint(to, contents->protocol);
    buffer_put_varint(to, contents->member_count);
    for (uint32_t i = 0; i < contents->member_count; i++)
        put_member(&contents->members[i], to);
    put_keyspaces(contents->keyspaces, contents->keyspace_count, to);
    put_keyspaces(contents->next_keyspaces, contents->next_keyspace_count, to);
    buffer_put_varint(to, contents->filed);
    buffer_put_varint(to, contents->partition_count);
    for (uint32_t i = 0; i < contents->partition_count; i++)
        put_partition(&contents->partitions[i], to);
    buffer_put_varint(to, contents->staged_count);
    for (uint32_t i = 0; i < contents->staged_count; i++)
        put_change(&contents->staged[i], to);
    buffer_put_varint(to, contents->banned_count);
    for (uint32_t i = 0; i < contents->banned_count; i++)
        buffer_put_u64(to, contents->banned[i]);
    for (uint32_t i = 0; FORMAT_FIRST + i < format; i++)
        put_added(contents, i, to);
    buffer_put_u32(to, checksum32(bytes_of(to->data + begun, to->size - begun)));
}

void map_keyspaces_encode(const struct keyspace_config *keyspaces, uint32_t count,
                          struct buffer *to) {
    const struct map_contents contents = {.keyspaces = (struct keyspace_config *)keyspaces,
                                          .keyspace_count = count};
    uint32_t format = format_of(&contents);
    buffer_put_u8(to, (uint8_t)format);
    put_keyspaces(keyspaces, count, to);
    for (uint32_t i = 0; FORMAT_FIRST + i < format; i++)
        put_added(&contents, i, to);
}

/* --- decoding --------------------------------------------------------------------------------- */

static uint32_t take_number(struct reader *from, uint64_t max) {
    uint64_t number = reader_varint(from);
    from->failed |= number > max;
    return from->failed ? 0 : (uint32_t)number;
}

static struct bytes take_text(struct reader *from, size_t size_max) {
    struct bytes text = reader_bytes(from);
    from->failed |= text.size > size_max;
    return text;
}

/* Each thing has at least one byte, so damaged bytes never make this ask for more memory than they
 * could fill. */
static void *take_list(struct reader *from, uint32_t count_max, size_t item_size, uint32_t *count) {
    uint32_t announced = take_number(from, count_max);
    from->failed |= announced > from->left;
    *count = from->failed ? 0 : announced;
    return *count == 0 ? NULL : memory_allocate_zeroed(*count, item_size);
}

static void take_place(struct reader *from, struct map_member *member) {
    member->host = take_text(from, MAP_TEXT_MAX);
    member->rack = take_text(from, MAP_TEXT_MAX);
    member->datacentre = take_text(from, MAP_TEXT_MAX);
}

static void take_member(struct reader *from, struct map_member *member) {
    member->name = take_text(from, MAP_NAME_MAX);
    member->id = hash64(member->name);
    member->address = take_text(from, MAP_TEXT_MAX);
    member->client_address = take_text(from, MAP_TEXT_MAX);
    take_place(from, member);
    member->weight = take_number(from, MAP_WEIGHT_MAX);
    uint8_t standing = reader_u8(from);
    from->failed |= standing < STANDING_JOINING || standing > STANDING_LOST;
    member->standing = from->failed ? STANDING_JOINING : (enum member_standing)standing;
    member->life = reader_varint(from);
}

static enum quorum_place take_quorum_place(struct reader *from, int number) {
    from->failed |= number >= QUORUM_PLACES;
    return from->failed ? QUORUM_ANYWHERE : (enum quorum_place)number;
}

static void take_former(struct reader *from, struct plain_terms *former) {
    static_assert(sizeof *former == 11, "the map has these bytes in their order");
    for (size_t i = 0; i < sizeof *former; i++)
        ((uint8_t *)former)[i] = reader_u8(from);
    from->failed |= former->n == 0 || (former->sloppy | former->strict | former->siblings) > 1 ||
                    former->r_place >= QUORUM_PLACES || former->w_place >= QUORUM_PLACES;
}

static void take_keyspace(struct reader *from, struct keyspace_config *keyspace) {
    keyspace->prefix = take_text(from, MAP_TEXT_MAX);
    keyspace->name = take_text(from, MAP_TEXT_MAX);
    uint8_t *const numbers[] = {&keyspace->n,  &keyspace->r,  &keyspace->w,
                                &keyspace->dw, &keyspace->pr, &keyspace->pw};
    for (uint32_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
        *numbers[i] = reader_u8(from);
    keyspace_take_stored_dw(keyspace, keyspace->dw);
    uint8_t flags = reader_u8(from);
    keyspace->sloppy = (flags & FLAG_SLOPPY) != 0;
    keyspace->strict = (flags & FLAG_STRICT) != 0;
    keyspace->siblings = (flags & FLAG_SIBLINGS_ARE_ERRORS) != 0 ? KEYSPACE_ERROR : KEYSPACE_WINNER;
    keyspace->r_place = take_quorum_place(from, flags >> READ_PLACE_SHIFT & PLACE_MASK);
    keyspace->w_place = take_quorum_place(from, flags >> WRITE_PLACE_SHIFT & PLACE_MASK);
    uint8_t key_class = reader_u8(from);
    keyspace->key_class = key_class % CLASS_HAS_FORMER;
    if (key_class >= CLASS_HAS_FORMER)
        take_former(from, &keyspace->former);
    if ((flags & FLAG_CENTRES) == 0)
        return;
    centres_decode(from, &keyspace->centres);
    from->failed |= keyspace->centres.count == 0;
}

static struct keyspace_config *take_keyspaces(struct reader *from, uint32_t *count) {
    struct keyspace_config *keyspaces =
        take_list(from, MAP_KEYSPACES_MAX, sizeof *keyspaces, count);
    for (uint32_t i = 0; i < *count; i++)
        take_keyspace(from, &keyspaces[i]);
    return keyspaces;
}

static void take_owners(struct reader *from, uint32_t count, struct map_owners *owners) {
    for (uint32_t i = 0; i < count && !from->failed; i++)
        owners->members[owners->count++] = (uint16_t)take_number(from, MAP_MEMBERS_MAX - 1);
}

static void take_partition(struct reader *from, struct map_partition *partition) {
    partition->since = reader_varint(from);
    partition->moved = take_number(from, UINT32_MAX);
    uint8_t counts = reader_u8(from);
    take_owners(from, counts & ((1 << OWNER_COUNT_BITS) - 1), &partition->owners);
    take_owners(from, counts >> OWNER_COUNT_BITS, &partition->next);
}

static void take_change(struct reader *from, struct map_change *change) {
    uint8_t kind = reader_u8(from);
    from->failed |= kind < MAP_ADD || kind > MAP_GIVE_UP;
    change->kind = from->failed ? MAP_ADD : (enum map_change_kind)kind;
    uint8_t parts = CHANGE_PARTS[change->kind];
    if (parts & NAME)
        change->name = take_text(from, MAP_NAME_MAX);
    if (parts & MEMBER)
        take_member(from, &change->member);
    if (parts & WEIGHT)
        change->member.weight = take_number(from, MAP_WEIGHT_MAX);
    if (parts & PLACE)
        take_place(from, &change->member);
    if (parts & KEYSPACE)
        take_keyspace(from, &change->keyspace);
}

static void take_added(struct reader *from, uint32_t number, struct map_contents *contents) {
    const struct setting_row *row = keyspace_added_row(number);
    for (uint32_t i = 0; i < count_keyspace_places(contents); i++) {
        struct keyspace_config *keyspace = keyspace_at(contents, i);
        if (keyspace == NULL)
            continue;
        if (row->kind == SETTING_IS_TEXT)
            *text_of(row, keyspace) = take_text(from, MAP_TEXT_MAX);
        else if (!setting_set_number(row, keyspace, reader_varint(from)))
            from->failed = true;
    }
}

static void take_head(struct reader *from, struct map_contents *contents) {
    contents->version = reader_varint(from);
    from->failed |= contents->version == 0;
    contents->birth = reader_u64(from);
    for (uint32_t i = 0; !from->failed && i < map_lineage_size(contents->version); i++)
        contents->lineage[i] = reader_u64(from);
    contents->cluster = take_text(from, MAP_TEXT_MAX);
    uint8_t joint = reader_u8(from);
    from->failed |= joint > 1;
    contents->is_joint = joint == 1;
    contents->protocol = take_number(from, UINT32_MAX);
}

bool map_contents_decode(struct bytes bytes, struct map_contents *contents) {
    *contents = (struct map_contents){0};
    if (bytes.size <= CHECK_SIZE || bytes.size > MAP_BYTES_MAX)
        return false;
    struct bytes checked = bytes_slice(bytes, 0, bytes.size - CHECK_SIZE);
    if (checksum32(checked) != load_u32(bytes.data + checked.size))
        return false;
    struct reader from = reader_of(checked);
    uint8_t first_byte = reader_u8(&from);
    uint32_t format = first_byte & ~(uint32_t)MAP_FORMAT_WIDE;
    from.failed |= format < FORMAT_FIRST || format > MAP_FORMAT_VERSION;
    take_head(&from, contents);
    contents->members =
        take_list(&from, MAP_MEMBERS_MAX, sizeof *contents->members, &contents->member_count);
    for (uint32_t i = 0; i < contents->member_count; i++)
        take_member(&from, &contents->members[i]);
    contents->keyspaces = take_keyspaces(&from, &contents->keyspace_count);
    contents->next_keyspaces = take_keyspaces(&from, &contents->next_keyspace_count);
    contents->filed = reader_varint(&from);
    contents->partitions = take_list(&from, MAP_PARTITIONS_MAX, sizeof *contents->partitions,
                                     &contents->partition_count);
    for (uint32_t i = 0; i < contents->partition_count; i++)
        take_partition(&from, &contents->partitions[i]);
    contents->staged =
        take_list(&from, MAP_STAGED_MAX, sizeof *contents->staged, &contents->staged_count);
    for (uint32_t i = 0; i < contents->staged_count; i++)
        take_change(&from, &contents->staged[i]);
    contents->banned =
        take_list(&from, MAP_BANNED_MAX, sizeof *contents->banned, &contents->banned_count);
    for (uint32_t i = 0; i < contents->banned_count; i++)
        contents->banned[i] = reader_u64(&from);
    for (uint32_t i = 0; !from.failed && FORMAT_FIRST + i < format; i++)
        take_added(&from, i, contents);
    /* A map has only one encoding, so its format must be needed. */
    return reader_finished(&from) && first_byte == first_byte_of(contents);
}

bool map_keyspaces_decode(struct reader *from, struct map_contents *contents) {
    uint32_t format = reader_u8(from);
    from->failed |= format > MAP_FORMAT_VERSION;
    *contents = (struct map_contents){0};
    contents->keyspaces = take_keyspaces(from, &contents->keyspace_count);
    for (uint32_t i = 0; !from->failed && FORMAT_FIRST + i < format; i++)
        take_added(from, i, contents);
    return !from->failed;
}

void map_contents_deinit(struct map_contents *contents) {
    memory_release(contents->members);
    memory_release(contents->partitions);
    memory_release(contents->keyspaces);
    memory_release(contents->next_keyspaces);
    memory_release(contents->staged);
    memory_release(contents->banned);
    *contents = (struct map_contents){0};
}
