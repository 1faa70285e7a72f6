#include "engine/node/replica/loss/directories.h"

#include "engine/base/min_max.h"
#include "engine/data/ring.h"
#include "engine/data/slot.h"

enum { NOTES_MAX = 2 * RING_MEMBERS_MAX * DIRECTORIES_PER_MEMBER, BITMAP_MAX = SLOT_COUNT / 8 };
static const uint64_t GENERATION_MAX = UINT32_MAX;

void directories_forget_at(struct directories *known, uint32_t index) {
    CHECK(index < known->notes.count);
    struct directory *note = &known->notes.items[index];
    buffer_deinit(&note->unclaimed);
    buffer_deinit(&note->compared);
    memmove(note, note + 1, (--known->notes.count - index) * sizeof *note);
}

void directories_deinit(struct directories *known) {
    while (known->notes.count > 0)
        directories_forget_at(known, known->notes.count - 1);
    LIST_DEINIT(&known->notes);
}

static bool is_before(const struct directory *note, uint64_t member, uint64_t id) {
    return note->member != member ? note->member < member : note->id < id;
}

void directories_check(const struct directories *known) {
    for (uint32_t i = 0; i < known->notes.count; i++) {
        const struct directory *note = &known->notes.items[i];
        CHECK(i == 0 || is_before(note - 1, note->member, note->id));
        CHECK(i < DIRECTORIES_PER_MEMBER || note[-DIRECTORIES_PER_MEMBER].member != note->member);
        CHECK(!note->is_missed || (note->member == known->self && note->id != known->own));
    }
}

/* --- finding ---------------------------------------------------------------------------------- */

static uint32_t position_of(const struct directories *known, uint64_t member, uint64_t id) {
    uint32_t low = 0, high = known->notes.count;
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        if (is_before(&known->notes.items[middle], member, id))
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

struct directory *directories_find(const struct directories *known, uint64_t member, uint64_t id) {
    uint32_t at = position_of(known, member, id);
    struct directory *note = at < known->notes.count ? &known->notes.items[at] : NULL;
    return note != NULL && note->member == member && note->id == id ? note : NULL;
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
    while (first + *count < known->notes.count &&
           known->notes.items[first + *count].member == member)
        ++*count;
    return *count == 0 ? NULL : &known->notes.items[first];
}

/* --- changing --------------------------------------------------------------------------------- */

/* All members forget by the same order, so a forgotten note does not come back as news. */
static bool make_room(struct directories *known, const struct directory_note *note) {
    uint32_t count;
    struct directory *notes = directories_of(known, note->member, &count), *least = NULL;
    if (count < DIRECTORIES_PER_MEMBER)
        return known->notes.count < NOTES_MAX || note->member == known->self;
    for (uint32_t i = 0; i < count; i++) {
        if (notes[i].id != known->own && (least == NULL || notes[i].generation < least->generation))
            least = &notes[i];
    }
    CHECK(least != NULL);
    bool is_less = note->generation != least->generation ? note->generation < least->generation
                                                         : note->id < least->id;
    if (is_less && (note->member != known->self || note->id != known->own))
        return false;
    directories_forget_at(known, (uint32_t)(least - known->notes.items));
    return true;
}

static struct directory *insert(struct directories *known, uint64_t member, uint64_t id) {
    uint32_t at = position_of(known, member, id);
    (void)LIST_ADD(&known->notes);
    struct directory *note = &known->notes.items[at];
    memmove(note + 1, note, (known->notes.count - 1 - at) * sizeof *note);
    *note = (struct directory){.member = member, .id = id};
    return note;
}

/* A power loss can make a directory use one generation twice. The claims of both notes count. */
static bool add_claims(struct directory *kept, struct bytes unclaimed) {
    bool has_changed = false;
    for (size_t i = 0; i < 8 * kept->unclaimed.size; i++)
        has_changed |= !bitmap_has(unclaimed, i) && bitmap_put(&kept->unclaimed, i, false);
    return has_changed;
}

bool directories_merge(struct directories *known, const struct directory_note *note) {
    struct directory *kept = directories_find(known, note->member, note->id);
    if (kept != NULL && note->generation <= kept->generation)
        return note->generation == kept->generation && add_claims(kept, note->unclaimed);
    if (kept == NULL && !make_room(known, note))
        return false;
    if (kept == NULL)
        kept = insert(known, note->member, note->id);
    kept->generation = note->generation;
    buffer_clear(&kept->unclaimed);
    buffer_append(&kept->unclaimed, note->unclaimed);
    return true;
}

void directories_take_own(struct directories *known, uint64_t self, uint64_t id) {
    known->self = self;
    known->own = id;
    if (directories_find(known, self, id) == NULL)
        (void)directories_merge(known, &(struct directory_note){.member = self, .id = id});
}

void directories_renew(struct directories *known) {
    uint32_t count;
    const struct directory *notes = directories_of(known, known->self, &count);
    uint64_t greatest = 0;
    for (uint32_t i = 0; i < count; i++)
        greatest = max_u64(greatest, notes[i].generation);
    directories_own(known)->generation = min_u64(greatest + 1, GENERATION_MAX);
}

/* --- bytes ------------------------------------------------------------------------------------ */

void directories_encode(const struct directories *known, uint64_t member, struct buffer *to) {
    uint32_t count = known->notes.count;
    const struct directory *notes =
        member == 0 ? known->notes.items : directories_of(known, member, &count);
    for (uint32_t i = 0; i < count; i++) {
        buffer_put_u64(to, notes[i].member);
        buffer_put_u64(to, notes[i].id);
        buffer_put_varint(to, notes[i].generation);
        buffer_put_bytes(to, buffer_bytes(&notes[i].unclaimed));
        buffer_put_bytes(to, buffer_bytes(&notes[i].compared));
        buffer_put_u8(to, notes[i].is_missed);
    }
}

bool directories_next(struct reader *from, struct directory_note *note) {
    if (from->left == 0 || from->failed)
        return false;
    note->member = reader_u64(from);
    note->id = reader_u64(from);
    note->generation = reader_varint(from);
    note->unclaimed = reader_bytes(from);
    note->compared = reader_bytes(from);
    note->is_missed = reader_u8(from) != 0;
    from->failed |= note->generation > GENERATION_MAX || note->unclaimed.size > BITMAP_MAX;
    return !from->failed;
}

bool directories_look_up(struct bytes notes, const struct directory *directory,
                         struct directory_note *found) {
    for (struct reader reader = reader_of(notes); directories_next(&reader, found);) {
        if (found->member == directory->member && found->id == directory->id)
            return true;
    }
    return false;
}
