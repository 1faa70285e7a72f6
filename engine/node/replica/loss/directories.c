#include "engine/node/replica/loss/directories.h"

#include "engine/base/min_max.h"
#include "engine/data/ring.h"
#include "engine/data/slot.h"

enum { RECORDS_MAX = 2 * RING_MEMBERS_MAX * DIRECTORIES_PER_MEMBER, BITMAP_MAX = SLOT_COUNT / 8 };
static const uint64_t GENERATION_MAX = UINT32_MAX;

void directories_forget_at(struct directories *known, uint32_t index) {
    CHECK(index < known->records.count);
    struct directory *record = &known->records.items[index];
    buffer_deinit(&record->unlisted);
    buffer_deinit(&record->compared);
    memmove(record, record + 1, (--known->records.count - index) * sizeof *record);
}

void directories_deinit(struct directories *known) {
    while (known->records.count > 0)
        directories_forget_at(known, known->records.count - 1);
    LIST_DEINIT(&known->records);
}

static bool is_before(const struct directory *record, uint64_t member, uint64_t id) {
    return record->member != member ? record->member < member : record->id < id;
}

void directories_check(const struct directories *known) {
    for (uint32_t i = 0; i < known->records.count; i++) {
        const struct directory *record = &known->records.items[i];
        CHECK(i == 0 || is_before(record - 1, record->member, record->id));
        CHECK(i < DIRECTORIES_PER_MEMBER ||
              record[-DIRECTORIES_PER_MEMBER].member != record->member);
        CHECK(!record->is_missed || (record->member == known->self && record->id != known->own));
    }
}

/* --- finding ---------------------------------------------------------------------------------- */

static uint32_t position_of(const struct directories *known, uint64_t member, uint64_t id) {
    uint32_t low = 0, high = known->records.count;
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        if (is_before(&known->records.items[middle], member, id))
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

struct directory *directories_find(const struct directories *known, uint64_t member, uint64_t id) {
    uint32_t at = position_of(known, member, id);
    struct directory *record = at < known->records.count ? &known->records.items[at] : NULL;
    return record != NULL && record->member == member && record->id == id ? record : NULL;
}

struct directory *directories_own(const struct directories *known) {
    struct directory *own = directories_find(known, known->self, known->own);
    CHECK(own != NULL);
    return own;
}

struct directory *directories_of(const struct directories *known, uint64_t member,
                                 uint32_t *count) {
    uint32_t first = position_of(known, member, 0);
    *count = 0;
    while (first + *count < known->records.count &&
           known->records.items[first + *count].member == member)
        ++*count;
    return *count == 0 ? NULL : &known->records.items[first];
}

/* --- changing --------------------------------------------------------------------------------- */

/* All members forget by the same order, so a forgotten record does not come back as news. */
static bool make_room(struct directories *known, const struct directory_record *record) {
    uint32_t count;
    struct directory *records = directories_of(known, record->member, &count), *least = NULL;
    if (count < DIRECTORIES_PER_MEMBER)
        return known->records.count < RECORDS_MAX || record->member == known->self;
    for (uint32_t i = 0; i < count; i++) {
        if (records[i].id != known->own &&
            (least == NULL || records[i].generation < least->generation))
            least = &records[i];
    }
    CHECK(least != NULL);
    bool is_less = record->generation != least->generation ? record->generation < least->generation
                                                           : record->id < least->id;
    if (is_less && (record->member != known->self || record->id != known->own))
        return false;
    directories_forget_at(known, (uint32_t)(least - known->records.items));
    return true;
}

static struct directory *insert(struct directories *known, uint64_t member, uint64_t id) {
    uint32_t at = position_of(known, member, id);
    (void)LIST_ADD(&known->records);
    struct directory *record = &known->records.items[at];
    memmove(record + 1, record, (known->records.count - 1 - at) * sizeof *record);
    *record = (struct directory){.member = member, .id = id};
    return record;
}

/* A power loss can make a directory use one generation twice. What either record lists counts. */
static bool add_listed(struct directory *kept, struct bytes unlisted) {
    bool has_changed = false;
    for (size_t i = 0; i < 8 * kept->unlisted.size; i++)
        has_changed |= !bitmap_has(unlisted, i) && bitmap_put(&kept->unlisted, i, false);
    return has_changed;
}

bool directories_merge(struct directories *known, const struct directory_record *record) {
    struct directory *kept = directories_find(known, record->member, record->id);
    if (kept != NULL && record->generation <= kept->generation)
        return record->generation == kept->generation && add_listed(kept, record->unlisted);
    if (kept == NULL && !make_room(known, record))
        return false;
    if (kept == NULL)
        kept = insert(known, record->member, record->id);
    kept->generation = record->generation;
    buffer_clear(&kept->unlisted);
    buffer_append(&kept->unlisted, record->unlisted);
    return true;
}

void directories_take_own(struct directories *known, uint64_t self, uint64_t id) {
    known->self = self;
    known->own = id;
    if (directories_find(known, self, id) == NULL)
        (void)directories_merge(known, &(struct directory_record){.member = self, .id = id});
}

void directories_renew(struct directories *known) {
    uint32_t count;
    const struct directory *records = directories_of(known, known->self, &count);
    uint64_t greatest = 0;
    for (uint32_t i = 0; i < count; i++)
        greatest = max_u64(greatest, records[i].generation);
    directories_own(known)->generation = min_u64(greatest + 1, GENERATION_MAX);
}

/* --- bytes ------------------------------------------------------------------------------------ */

void directories_encode(const struct directories *known, uint64_t member, struct buffer *to) {
    uint32_t count = known->records.count;
    const struct directory *records =
        member == 0 ? known->records.items : directories_of(known, member, &count);
    for (uint32_t i = 0; i < count; i++) {
        buffer_put_u64(to, records[i].member);
        buffer_put_u64(to, records[i].id);
        buffer_put_varint(to, records[i].generation);
        buffer_put_bytes(to, buffer_bytes(&records[i].unlisted));
        buffer_put_bytes(to, buffer_bytes(&records[i].compared));
        buffer_put_u8(to, records[i].is_missed);
    }
}

bool directories_next(struct reader *from, struct directory_record *record) {
    if (from->left == 0 || from->failed)
        return false;
    record->member = reader_u64(from);
    record->id = reader_u64(from);
    record->generation = reader_varint(from);
    record->unlisted = reader_bytes(from);
    record->compared = reader_bytes(from);
    record->is_missed = reader_u8(from) != 0;
    from->failed |= record->generation > GENERATION_MAX || record->unlisted.size > BITMAP_MAX;
    return !from->failed;
}

bool directories_look_up(struct bytes records, const struct directory *directory,
                         struct directory_record *found) {
    for (struct reader reader = reader_of(records); directories_next(&reader, found);) {
        if (found->member == directory->member && found->id == directory->id)
            return true;
    }
    return false;
}
