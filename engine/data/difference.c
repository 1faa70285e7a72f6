#include "engine/data/difference.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"

/* --- GF(2^48) --------------------------------------------------------------------------------- */

/* Polynomials over GF(2), modulo x^48 + x^5 + x^3 + x^2 + 1. */
static const uint64_t MODULUS = (uint64_t)1 << 48 | 45;

static uint64_t multiply(uint64_t value, uint32_t by) {
    uint64_t product = 0;
    for (; by != 0; by >>= 1) {
        product ^= value & -(uint64_t)(by & 1);
        value <<= 1;
        value ^= MODULUS & -(value >> 48);
    }
    return product;
}

static uint64_t multiply_all(uint64_t left, uint64_t right) {
    uint64_t high = multiply(left, (uint32_t)(right >> 24));
    return multiply(left, (uint32_t)(right & 0xffffff)) ^ multiply(high, 1u << 24);
}

static int degree(uint64_t value) {
    return 63 - __builtin_clzll(value);
}

/* Of a value that is not 0, by Euclid's algorithm. Invariant: value * factor = rest and
 * value * other_factor = other, modulo the modulus. */
static uint64_t invert(uint64_t value) {
    uint64_t rest = value, factor = 1;
    uint64_t other = MODULUS, other_factor = 0;
    while (rest != 1) {
        int shift = degree(rest) - degree(other);
        if (shift < 0) {
            uint64_t swapped = rest;
            rest = other;
            other = swapped;
            swapped = factor;
            factor = other_factor;
            other_factor = swapped;
            shift = -shift;
        }
        rest ^= other << shift;
        factor ^= other_factor << shift;
    }
    return factor;
}

/* --- which sums have an entry ----------------------------------------------------------------- */

/* Walks over the shared sums that have an entry, from the first one on. */
struct places {
    uint64_t random;
    uint64_t place;
};

static struct places places_of(uint32_t id) {
    return (struct places){.random = id};
}

/* From place p the next one is at or before q with a chance of 1 - ((p + 1.5) / (q + 1.5))^2. The
 * greater of two uniform numbers is distributed as the root of one: so this needs no root. */
static void places_next(struct places *places) {
    places->random = hash_mix(places->random, places->place);
    uint64_t high = places->random >> 32, low = places->random & UINT32_MAX;
    uint64_t root = (high > low ? high : low) + 1;
    uint64_t all = (uint64_t)1 << 32;
    places->place += (2 * places->place + 3) * (all - root) / (2 * root) + 1;
}

static bool has_entry(const struct difference *difference, uint32_t sum, uint32_t id) {
    if (sum < difference->groups)
        return difference_group(id) == sum;
    struct places places = places_of(id);
    while (places.place < sum - difference->groups)
        places_next(&places);
    return places.place == sum - difference->groups;
}

static void add(struct difference_sum *sum, uint64_t digest, uint64_t product) {
    sum->digest ^= digest;
    sum->product ^= product;
}

/* --- sums ------------------------------------------------------------------------------------- */

void difference_begin(struct difference *difference, uint32_t groups, uint32_t shared) {
    CHECK(groups <= DIFFERENCE_GROUPS_MAX);
    difference_deinit(difference);
    difference->groups = groups;
    difference->count = groups + shared;
    difference->sums = memory_allocate_zeroed(difference->count + 1, sizeof *difference->sums);
}

void difference_deinit(struct difference *difference) {
    memory_release(difference->sums);
    memory_release(difference->rows);
    *difference = (struct difference){0};
}

static void add_to_shared(struct difference *difference, uint32_t id, uint64_t digest,
                          uint64_t product) {
    uint32_t shared = difference->count - difference->groups;
    for (struct places places = places_of(id); places.place < shared; places_next(&places))
        add(&difference->sums[difference->groups + places.place], digest, product);
}

void difference_add(struct difference *difference, uint32_t id, uint64_t digest) {
    CHECK(difference_group(id) < difference->groups);
    digest = difference_digest(digest);
    uint64_t product = multiply(digest, id);
    add(&difference->sums[difference_group(id)], digest, product);
    add_to_shared(difference, id, digest, product);
}

/* Products are linear. So one product for each bit of the ids is enough: that of the XOR of all
 * digests whose id has the bit. They are the upper half, which is then folded onto the lower. */
void difference_add_row(struct difference *difference, uint32_t group,
                        const uint64_t digests[DIFFERENCE_ROW]) {
    CHECK(group < difference->groups);
    if (difference->rows == NULL)
        difference->rows = memory_allocate_zeroed(difference->groups, sizeof *difference->rows);
    uint64_t folded[DIFFERENCE_ROW], product = 0;
    for (uint32_t i = 0; i < DIFFERENCE_ROW; i++) {
        folded[i] = difference_digest(digests[i]);
        difference->rows[group][i] ^= folded[i];
    }
    for (uint32_t bit = DIFFERENCE_ROW / 2; bit > 0; bit /= 2) {
        uint64_t upper = 0;
        for (uint32_t i = 0; i < bit; i++) {
            upper ^= folded[bit + i];
            folded[i] ^= folded[bit + i];
        }
        product ^= multiply(upper, bit);
    }
    add(&difference->sums[group], folded[0],
        product ^ multiply(folded[0], difference_id(group, 0)));
}

/* Afterwards the sums before `end` have all entries. */
static void complete_sums(struct difference *difference, uint32_t end) {
    if (end <= difference->groups || difference->rows == NULL)
        return;
    for (uint32_t group = 0; group < difference->groups; group++) {
        for (uint32_t i = 0; i < DIFFERENCE_ROW; i++) {
            uint64_t digest = difference->rows[group][i];
            uint32_t id = difference_id(group, i);
            if (digest != 0)
                add_to_shared(difference, id, digest, multiply(digest, id));
        }
    }
    memory_release(difference->rows);
    difference->rows = NULL;
}

void difference_put(struct difference *difference, uint32_t first, uint32_t count,
                    struct buffer *to) {
    CHECK(first <= difference->count && count <= difference->count - first);
    complete_sums(difference, first + count);
    for (uint32_t i = first; i < first + count; i++) {
        const struct difference_sum *sum = &difference->sums[i];
        buffer_put_u32(to, (uint32_t)sum->digest);
        buffer_put_u32(to, (uint32_t)(sum->digest >> 32 | sum->product << 16));
        buffer_put_u32(to, (uint32_t)(sum->product >> 16));
    }
}

bool difference_compare(struct difference *difference, struct reader *from, uint32_t count) {
    if (count > difference->count - difference->compared)
        return false;
    complete_sums(difference, difference->compared + count);
    for (uint32_t i = 0; i < count; i++) {
        uint64_t low = reader_u32(from), middle = reader_u32(from), high = reader_u32(from);
        add(&difference->sums[difference->compared + i], low | (middle & 0xffff) << 32,
            middle >> 16 | high << 16);
    }
    difference->compared += count;
    return !from->failed;
}

/* --- finding ---------------------------------------------------------------------------------- */

/* A copy of the sums, from which the differences are taken out one by one. */
struct search {
    struct difference rest;
    bool *changed; /* since the sum was looked at */
};

static bool names_one(const struct search *search, uint32_t sum, struct difference_entry *entry) {
    const struct difference_sum *rest = &search->rest.sums[sum];
    if (rest->digest == 0)
        return false;
    uint64_t id = multiply_all(rest->product, invert(rest->digest));
    *entry = (struct difference_entry){.id = (uint32_t)id, .digest = rest->digest};
    return id <= UINT32_MAX && difference_group(entry->id) < search->rest.groups &&
           has_entry(&search->rest, sum, entry->id);
}

static void take_out(struct search *search, const struct difference_entry *entry) {
    struct difference *rest = &search->rest;
    uint64_t product = multiply(entry->digest, entry->id);
    add(&rest->sums[difference_group(entry->id)], entry->digest, product);
    search->changed[difference_group(entry->id)] = true;
    uint32_t shared = rest->count - rest->groups;
    for (struct places places = places_of(entry->id); places.place < shared; places_next(&places)) {
        add(&rest->sums[rest->groups + places.place], entry->digest, product);
        search->changed[rest->groups + places.place] = true;
    }
}

/* One look at all sums that have changed. No more differences are taken out than there are sums:
 * honest ones need no more, and others would keep the search busy for ever. */
static bool look_again(struct search *search, struct difference_entries *found) {
    bool has_found = false;
    for (uint32_t sum = 0; sum < search->rest.count; sum++) {
        struct difference_entry entry;
        bool changed = search->changed[sum];
        search->changed[sum] = false;
        if (!changed || found->count == search->rest.count || !names_one(search, sum, &entry))
            continue;
        take_out(search, &entry);
        *LIST_ADD(found) = entry;
        has_found = true;
    }
    return has_found;
}

/* Byte by byte, from the lowest. */
static void sort_by_id(struct difference_entries *found) {
    size_t size = found->count * sizeof *found->items;
    struct difference_entry *before = memory_allocate(size);
    for (uint32_t shift = 0; found->count > 1 && shift < 32; shift += 8) {
        uint32_t starts[257] = {0};
        memcpy(before, found->items, size);
        for (uint32_t i = 0; i < found->count; i++)
            starts[(before[i].id >> shift & 255) + 1]++;
        for (uint32_t byte = 0; byte < 256; byte++)
            starts[byte + 1] += starts[byte];
        for (uint32_t i = 0; i < found->count; i++)
            found->items[starts[before[i].id >> shift & 255]++] = before[i];
    }
    memory_release(before);
}

/* What was taken out in error was taken out again when its sums were looked at later. */
static void join_equal_ids(struct difference_entries *found) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < found->count; i++) {
        struct difference_entry entry = found->items[i];
        for (; i + 1 < found->count && found->items[i + 1].id == entry.id; i++)
            entry.digest ^= found->items[i + 1].digest;
        if (entry.digest != 0)
            found->items[kept++] = entry;
    }
    found->count = kept;
}

uint32_t difference_find(const struct difference *difference, struct difference_entries *found) {
    CHECK(difference->compared >= difference->groups);
    size_t size = (difference->compared + 1) * sizeof *difference->sums;
    struct search search = {.rest = *difference};
    search.rest.count = difference->compared;
    search.rest.sums = memory_allocate(size);
    search.changed = memory_allocate(difference->compared + 1);
    memcpy(search.rest.sums, difference->sums, size);
    memset(search.changed, 1, difference->compared + 1);
    found->count = 0;
    while (look_again(&search, found))
        ;
    uint32_t left = 0;
    for (uint32_t i = 0; i < search.rest.count; i++)
        left += search.rest.sums[i].digest != 0 || search.rest.sums[i].product != 0;
    memory_release(search.rest.sums);
    memory_release(search.changed);
    sort_by_id(found);
    join_equal_ids(found);
    return left;
}

struct difference_entry *difference_entry_at(const struct difference_entries *entries,
                                             uint32_t id) {
    uint32_t first = 0, end = entries->count;
    while (first < end) {
        uint32_t middle = first + (end - first) / 2;
        if (entries->items[middle].id < id)
            first = middle + 1;
        else
            end = middle;
    }
    return first < entries->count && entries->items[first].id == id ? &entries->items[first] : NULL;
}
