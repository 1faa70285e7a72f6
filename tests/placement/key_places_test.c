#include "engine/placement/key_places.h"

#include "engine/base/bits.h"
#include "engine/base/hash.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { CENTRES = 3, COUNTS = 4, LAYOUTS = COUNTS * COUNTS * COUNTS, KEYSPACES = 3 };

static const char *const NAMES[CENTRES] = {"arbiter", "eu", "us"};

/* The digits of the number are the replicas in each data centre. 0 is a plain n of 3. */
static struct keyspace_config keyspace_of(uint32_t layout) {
    struct keyspace_config keyspace = {.n = 3};
    for (uint32_t i = 0; i < CENTRES; i++, layout /= COUNTS) {
        if (layout % COUNTS == 0)
            continue;
        keyspace.centres.list[keyspace.centres.count++] =
            (struct centre){bytes_of_text(NAMES[i]), (uint8_t)(layout % COUNTS)};
        keyspace.n = (uint8_t)centres_total(&keyspace.centres);
    }
    return keyspace;
}

static void check_centres(const struct spread *spread, const struct keyspace_config *keyspace) {
    assert_int_equal(bits_count(key_places(keyspace)), keyspace->n);
    for (uint32_t i = 0; i < keyspace->centres.count; i++) {
        uint32_t there = 0;
        for (uint32_t place = 0; place < spread->count; place++)
            there += (key_places(keyspace) >> place & 1) != 0 &&
                     spread->centre[place] == hash64(keyspace->centres.list[i].name);
        assert_int_equal(there, keyspace->centres.list[i].n);
    }
}

static void check_all(struct keyspace_config keyspaces[KEYSPACES]) {
    struct keyspace_config reversed[KEYSPACES] = {keyspaces[2], keyspaces[1], keyspaces[0]};
    key_places_found(keyspaces, KEYSPACES);
    key_places_found(reversed, KEYSPACES);
    struct spread spread = key_places_spread(keyspaces, KEYSPACES);
    bool nest = key_places_find_unnested(keyspaces, KEYSPACES) == KEYSPACES;
    uint32_t used = 0;
    for (uint32_t i = 0; i < KEYSPACES; i++) {
        const struct keyspace_config *own = &keyspaces[i], *next = &keyspaces[(i + 1) % KEYSPACES];
        check_centres(&spread, own);
        assert_true(!nest || own->places == 0);
        assert_int_equal(own->places, reversed[KEYSPACES - 1 - i].places);
        assert_int_equal(own->key_class, reversed[KEYSPACES - 1 - i].key_class);
        assert_int_equal(own->key_class == next->key_class, key_places(own) == key_places(next));
        used |= key_places(own);
    }
    assert_int_equal(used, key_places_first(key_places_count(keyspaces, KEYSPACES)));
}

static void each_keyspace_gets_its_replicas_and_those_that_nest_get_the_first(void **state) {
    (void)state;
    for (uint32_t i = 0; i < LAYOUTS * LAYOUTS * LAYOUTS; i += 37)
        check_all((struct keyspace_config[]){keyspace_of(i % LAYOUTS),
                                             keyspace_of(i / LAYOUTS % LAYOUTS),
                                             keyspace_of(i / LAYOUTS / LAYOUTS)});
}

static struct keyspace_config keyspace_in(const char *centres) {
    struct keyspace_config keyspace = {0};
    assert_true(centres_parse(bytes_of_text(centres), &keyspace.centres));
    keyspace.n = (uint8_t)centres_total(&keyspace.centres);
    return keyspace;
}

/* Neither a map nor a tree says which places and which class its keys have. */
static void stored_data_relies_on_these_places_and_classes(void **state) {
    (void)state;
    struct keyspace_config keyspaces[] = {
        keyspace_in("us: 3"), keyspace_in("eu: 3"), keyspace_in("us: 2, eu: 2, tie: 1"), {.n = 3}};
    static const uint16_t PLACES[] = {0x2a, 0x15, 0x4f, 0x07};
    static const uint8_t CLASSES[] = {1, 0, 3, 2};
    key_places_found(keyspaces, 4);
    for (uint32_t i = 0; i < 4; i++) {
        assert_int_equal(key_places(&keyspaces[i]), PLACES[i]);
        assert_int_equal(keyspaces[i].key_class, CLASSES[i]);
    }
}

static void fifteen_places_are_the_most(void **state) {
    (void)state;
    struct keyspace_config keyspaces[] = {keyspace_in("us: 8"), keyspace_in("eu: 7"),
                                          keyspace_in("asia: 1")};
    assert_int_equal(key_places_count(keyspaces, 2), REPLICAS_MAX);
    assert_true(key_places_count(keyspaces, 3) > REPLICAS_MAX);
}

static void up_to_eight_different_n_get_classes_of_their_own(void **state) {
    (void)state;
    for (uint32_t set = 1; set < 1 << REPLICAS_MAX; set += 7) {
        struct keyspace_config keyspaces[REPLICAS_MAX];
        uint32_t count = 0, classes = 0;
        for (uint8_t n = REPLICAS_MAX; n >= 1; n--) {
            if ((set >> (n - 1) & 1) != 0)
                keyspaces[count++] = (struct keyspace_config){.n = n};
        }
        key_places_found(keyspaces, count);
        for (uint32_t i = 0; i < count; i++) {
            uint8_t n = keyspaces[i].n, key_class = keyspaces[i].key_class;
            assert_true(n > REPLICAS_NARROW_MAX || key_class == n - 1);
            classes |= 1U << key_class;
        }
        assert_int_equal(classes >> KEYSPACE_CLASSES_MAX, count > KEYSPACE_CLASSES_MAX);
        assert_true(count > KEYSPACE_CLASSES_MAX || bits_count(classes) == count);
    }
}

static void a_ring_for_some_places_has_them_first_and_keeps_the_order(void **state) {
    (void)state;
    uint16_t lists[] = {0, 1, 2, 3, 4, 4, 3, 2, 1, 0};
    static const uint16_t WANTED[] = {1, 3, 0, 2, 4, 3, 1, 4, 2, 0};
    struct ring all = {.partition_count = 2, .list_size = 5, .preference = lists}, ring = {0};
    key_places_build_ring(0x0a, &all, &ring);
    assert_memory_equal(ring.preference, WANTED, sizeof WANTED);
    ring_deinit(&ring);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_keyspace_gets_its_replicas_and_those_that_nest_get_the_first),
        cmocka_unit_test(stored_data_relies_on_these_places_and_classes),
        cmocka_unit_test(fifteen_places_are_the_most),
        cmocka_unit_test(up_to_eight_different_n_get_classes_of_their_own),
        cmocka_unit_test(a_ring_for_some_places_has_them_first_and_keeps_the_order),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
