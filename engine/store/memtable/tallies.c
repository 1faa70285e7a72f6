#include "engine/store/memtable/tallies.h"
#include "engine/base/memory.h"
#include "engine/base/prefetch.h"

enum { PAGE_BITMAP_SIZE = STORE_TALLIES_PER_PAGE / 8 };

static const uint8_t KEY_PREFIX[TALLIES_KEY_PREFIX_SIZE] = {0, 'T'};

void tallies_init(struct tallies *tallies, uint32_t tally_count) {
    CHECK(tally_count % STORE_TALLIES_PER_PAGE == 0);
    *tallies = (struct tallies){.page_count = tally_count / STORE_TALLIES_PER_PAGE};
}

void tallies_deinit(struct tallies *tallies) {
    for (uint32_t i = 0; i < tallies->made_count; i++)
        memory_release(tallies->made[i]);
    memory_release(tallies->pages);
    memory_release(tallies->made);
    memory_release(tallies->dirty);
    *tallies = (struct tallies){0};
}

struct bytes tallies_key_prefix(void) {
    return bytes_of(KEY_PREFIX, sizeof KEY_PREFIX);
}

static struct tally_page *page_at(struct tallies *tallies, uint32_t number) {
    if (tallies->pages == NULL) {
        tallies->pages = memory_allocate_zeroed(tallies->page_count, sizeof *tallies->pages);
        tallies->made = memory_allocate_zeroed(tallies->page_count, sizeof *tallies->made);
        tallies->dirty = memory_allocate_zeroed(tallies->page_count, sizeof *tallies->dirty);
    }
    if (tallies->pages[number] == NULL) {
        tallies->pages[number] = memory_allocate_zeroed(1, sizeof **tallies->pages);
        tallies->made[tallies->made_count++] = tallies->pages[number];
    }
    return tallies->pages[number];
}

static void mark_dirty(struct tallies *tallies, uint32_t number) {
    struct tally_page *page = tallies->pages[number];
    tallies->changed = number;
    if (page->dirty)
        return;
    page->dirty = true;
    tallies->dirty[tallies->dirty_count++] = number;
}

/* Counts are unsigned here, so that nonsense from a disk wraps instead of being undefined. */
static void add_to_totals(struct tallies *tallies, struct tally_page *page, uint64_t digest,
                          uint64_t count) {
    page->digest ^= digest;
    page->total += count;
    tallies->digest ^= digest;
    tallies->total = (int64_t)((uint64_t)tallies->total + count);
}

static uint64_t sum_of(const int64_t counts[STORE_SUBTOTALS]) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < STORE_SUBTOTALS; i++)
        sum += (uint64_t)counts[i];
    return sum;
}

static void clear_subtotals(struct tally_page *page) {
    memset(page->subtotals, 0, sizeof page->subtotals);
    page->lacks_subtotals = page->total != 0;
}

/* All subtotals of a page are set in a row, and none is negative. So they add up to its count only
 * with the last, also when a flush or a crash has come between them. */
static void set_subtotal(struct tally_page *page, uint8_t kind, int64_t count) {
    if (!page->lacks_subtotals)
        return;
    page->subtotals[kind] = count;
    page->lacks_subtotals = sum_of(page->subtotals) != page->total;
}

/* A correction may exchange keys of two kinds, and leave the count as it is. */
static void follow_tally(struct tallies *tallies, struct tally_page *page,
                         const struct store_batch *batch, struct subtotal_change subtotal) {
    const struct tally_change *change = &batch->tally;
    if (change->count == 0 && (batch->count > 0 || change->digest == 0))
        return;
    if (subtotal.how == SUBTOTAL_FOLLOWS && !page->lacks_subtotals) {
        int64_t *count = &page->subtotals[subtotal.kind];
        *count = (int64_t)((uint64_t)*count + (uint64_t)change->count);
        return;
    }
    clear_subtotals(page);
    tallies->subtotals_lost += subtotal.how == SUBTOTAL_UNNAMED;
}

bool tallies_apply(struct tallies *tallies, const struct store_batch *batch,
                   struct subtotal_change subtotal) {
    const struct tally_change *change = &batch->tally;
    uint32_t number = change->tally / STORE_TALLIES_PER_PAGE;
    if (number >= tallies->page_count)
        return false;
    struct tally_page *page = page_at(tallies, number);
    mark_dirty(tallies, number);
    if (subtotal.how == SUBTOTAL_IS_SET) {
        set_subtotal(page, subtotal.kind, change->count);
        return true;
    }
    uint32_t index = change->tally % STORE_TALLIES_PER_PAGE;
    page->digests[index] ^= change->digest;
    page->counts[index] = (int64_t)((uint64_t)page->counts[index] + (uint64_t)change->count);
    add_to_totals(tallies, page, change->digest, (uint64_t)change->count);
    follow_tally(tallies, page, batch, subtotal);
    return true;
}

bool tallies_reset(struct tallies *tallies, uint32_t number) {
    if (number >= tallies->page_count)
        return false;
    if (tallies->pages == NULL || tallies->pages[number] == NULL)
        return true;
    struct tally_page *page = tallies->pages[number];
    add_to_totals(tallies, page, page->digest, 0 - page->total);
    memset(page->digests, 0, sizeof page->digests);
    memset(page->counts, 0, sizeof page->counts);
    clear_subtotals(page);
    mark_dirty(tallies, number);
    return true;
}

const uint64_t *tallies_digests(const struct tallies *tallies, uint32_t page) {
    CHECK(page < tallies->page_count);
    if (tallies->pages == NULL || tallies->pages[page] == NULL)
        return NULL;
    return tallies->pages[page]->digests;
}

void tallies_prefetch(const struct tallies *tallies, uint32_t tally) {
    uint32_t number = tally / STORE_TALLIES_PER_PAGE;
    CHECK(number < tallies->page_count);
    const struct tally_page *page = tallies->pages == NULL ? NULL : tallies->pages[number];
    if (page == NULL)
        return;
    prefetch(&page->digests[tally % STORE_TALLIES_PER_PAGE]);
    prefetch(&page->counts[tally % STORE_TALLIES_PER_PAGE]);
    prefetch(&page->dirty);
}

int64_t tallies_count(const struct tallies *tallies, uint32_t tally) {
    uint32_t number = tally / STORE_TALLIES_PER_PAGE;
    CHECK(number < tallies->page_count);
    if (tallies->pages == NULL || tallies->pages[number] == NULL)
        return 0;
    return tallies->pages[number]->counts[tally % STORE_TALLIES_PER_PAGE];
}

int64_t tallies_page_count(const struct tallies *tallies, uint32_t page) {
    return tallies_digests(tallies, page) == NULL ? 0 : (int64_t)tallies->pages[page]->total;
}

const int64_t *tallies_subtotals(const struct tallies *tallies, uint32_t page) {
    static const int64_t NONE[STORE_SUBTOTALS] = {0};
    if (tallies_digests(tallies, page) == NULL)
        return NONE;
    return tallies->pages[page]->lacks_subtotals ? NULL : tallies->pages[page]->subtotals;
}

bool tallies_add_up(const struct tallies *tallies, uint32_t page,
                    const int64_t counts[STORE_SUBTOTALS]) {
    CHECK(tallies_digests(tallies, page) != NULL);
    for (uint32_t i = 0; i < STORE_SUBTOTALS; i++) {
        if (counts[i] < 0)
            return false;
    }
    return sum_of(counts) == tallies->pages[page]->total;
}

uint64_t tallies_page_digest(const struct tallies *tallies, uint32_t page) {
    return tallies_digests(tallies, page) == NULL ? 0 : tallies->pages[page]->digest;
}

static uint64_t zigzag(int64_t value) {
    return ((uint64_t)value << 1) ^ (value < 0 ? UINT64_MAX : 0);
}

static int64_t unzigzag(uint64_t value) {
    return (int64_t)((value >> 1) ^ ((value & 1) != 0 ? UINT64_MAX : 0));
}

/* Under random writes each freeze encodes every page within one step. So a tally is written in any
 * case, and kept if it is in use: a branch on that would often be mispredicted. */
static void encode_page(const struct tally_page *page, struct buffer *to) {
    enum { TALLY_BYTES_MAX = sizeof(uint64_t) + VARINT_BYTES_MAX };
    uint8_t *bitmap =
        buffer_reserve(to, PAGE_BITMAP_SIZE + STORE_TALLIES_PER_PAGE * TALLY_BYTES_MAX);
    uint8_t *at = bitmap + PAGE_BITMAP_SIZE;
    for (uint32_t byte = 0; byte < PAGE_BITMAP_SIZE; byte++) {
        uint32_t used = 0;
        for (uint32_t bit = 0; bit < 8; bit++) {
            uint64_t digest = page->digests[8 * byte + bit];
            uint64_t count = zigzag(page->counts[8 * byte + bit]);
            uint32_t is_used = (digest | count) != 0;
            memcpy(at, &digest, sizeof digest);
            at += (size_t)(varint_put(at + sizeof digest, count) - at) * is_used;
            used |= is_used << bit;
        }
        bitmap[byte] = (uint8_t)used;
    }
    to->size += (size_t)(at - bitmap);
}

static void encode_subtotals(const struct tally_page *page, struct buffer *to) {
    if (page->lacks_subtotals || page->total == 0)
        return;
    uint32_t used = 0;
    for (uint32_t i = 0; i < STORE_SUBTOTALS; i++)
        used |= (uint32_t)(page->subtotals[i] != 0) << i;
    buffer_put_varint(to, used);
    for (uint32_t i = 0; used >> i != 0; i++) {
        if (page->subtotals[i] != 0)
            buffer_put_varint(to, zigzag(page->subtotals[i]));
    }
}

void tallies_freeze(struct tallies *tallies, struct memtable *table) {
    struct buffer value = {0};
    for (uint32_t i = 0; i < tallies->dirty_count; i++) {
        uint32_t number = tallies->dirty[i];
        uint8_t key[TALLIES_KEY_SIZE] = {KEY_PREFIX[0],           KEY_PREFIX[1],
                                         (uint8_t)(number >> 24), (uint8_t)(number >> 16),
                                         (uint8_t)(number >> 8),  (uint8_t)number};
        buffer_clear(&value);
        encode_page(tallies->pages[number], &value);
        encode_subtotals(tallies->pages[number], &value);
        memtable_put(table, bytes_of(key, sizeof key), buffer_bytes(&value), false);
        tallies->pages[number]->dirty = false;
    }
    tallies->dirty_count = 0;
    buffer_deinit(&value);
}

static bool decode_page(struct bytes value, struct tally_page *page) {
    struct reader reader = reader_of(value);
    struct bytes bitmap = reader_take(&reader, PAGE_BITMAP_SIZE);
    if (reader.failed)
        return false;
    for (uint32_t i = 0; i < STORE_TALLIES_PER_PAGE; i++) {
        if ((bitmap.data[i / 8] & 1u << i % 8) == 0)
            continue;
        page->digests[i] = reader_u64(&reader);
        page->counts[i] = unzigzag(reader_varint(&reader));
    }
    uint64_t used = reader.left > 0 ? reader_varint(&reader) : 0;
    for (uint32_t i = 0; i < STORE_SUBTOTALS; i++)
        page->subtotals[i] = (used >> i & 1) != 0 ? unzigzag(reader_varint(&reader)) : 0;
    return used >> STORE_SUBTOTALS == 0 && reader_finished(&reader);
}

bool tallies_load(struct tallies *tallies, struct bytes key, struct bytes value) {
    if (key.size != TALLIES_KEY_SIZE || !bytes_start_with(key, tallies_key_prefix()))
        return false;
    uint32_t number = (uint32_t)key.data[2] << 24 | (uint32_t)key.data[3] << 16 |
                      (uint32_t)key.data[4] << 8 | key.data[5];
    if (number >= tallies->page_count || tallies_digests(tallies, number) != NULL)
        return false;
    struct tally_page *page = page_at(tallies, number);
    if (!decode_page(value, page))
        return false;
    for (uint32_t i = 0; i < STORE_TALLIES_PER_PAGE; i++)
        add_to_totals(tallies, page, page->digests[i], (uint64_t)page->counts[i]);
    if (sum_of(page->subtotals) != page->total)
        clear_subtotals(page);
    return true;
}

static void check_page(const struct tally_page *page) {
    uint64_t total = 0, digest = 0;
    for (uint32_t i = 0; i < STORE_TALLIES_PER_PAGE; i++) {
        total += (uint64_t)page->counts[i];
        digest ^= page->digests[i];
    }
    CHECK(page->total == total && page->digest == digest);
    CHECK(page->lacks_subtotals || sum_of(page->subtotals) == total);
}

void tallies_check(const struct tallies *tallies) {
    uint64_t total = 0, digest = 0;
    uint32_t dirty = 0;
    if (tallies->pages != NULL && tallies->pages[tallies->changed] != NULL)
        check_page(tallies->pages[tallies->changed]);
    for (uint32_t i = 0; i < tallies->made_count; i++) {
        const struct tally_page *page = tallies->made[i];
        total += page->total;
        digest ^= page->digest;
        dirty += page->dirty;
    }
    CHECK((uint64_t)tallies->total == total && tallies->digest == digest);
    CHECK(tallies->dirty_count == dirty);
}
