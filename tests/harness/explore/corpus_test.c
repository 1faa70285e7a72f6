#include "harness/explore/corpus.h"
#include "harness/explore/corpus_files.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* Each letter of the text is a feature. */
static bool offer(struct corpus *corpus, const char *text, uint64_t cost) {
    static struct features features;
    features.count = 0;
    for (const char *letter = text; *letter != 0; letter++)
        features.items[features.count++] = (uint8_t)*letter;
    return corpus_offer(corpus, bytes_of_text(text), &features, cost);
}

static void only_a_run_with_a_new_feature_stays(void **state) {
    (void)state;
    struct corpus *corpus = corpus_create(NULL);
    assert_true(offer(corpus, "ab", 100));
    assert_false(offer(corpus, "ba", 100));
    assert_true(offer(corpus, "bc", 100));
    assert_true(offer(corpus, "ab", 100)); /* it is there already */
    assert_int_equal(corpus_size(corpus), 2);
    assert_int_equal(corpus_feature_count(corpus), 3);
    corpus_destroy(corpus);
}

static void an_entry_goes_when_much_cheaper_ones_have_all_its_features(void **state) {
    (void)state;
    struct corpus *corpus = corpus_create(NULL);
    assert_true(offer(corpus, "ab", 1000));
    assert_false(offer(corpus, "a", 900));
    assert_true(offer(corpus, "a", 100));
    assert_int_equal(corpus_size(corpus), 2);
    assert_true(offer(corpus, "b", 100));
    assert_int_equal(corpus_size(corpus), 2);
    assert_false(offer(corpus, "ab", 1000));
    corpus_destroy(corpus);
}

static uint32_t count_turns(struct corpus *corpus, const char *text) {
    struct prng prng;
    uint32_t turns = 0;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < 100; i++)
        turns +=
            bytes_equal(buffer_bytes(&corpus_choose(corpus, &prng)->text), bytes_of_text(text));
    return turns;
}

static void a_rare_feature_gets_as_many_turns_as_a_common_one(void **state) {
    (void)state;
    struct corpus *corpus = corpus_create(NULL);
    for (uint32_t i = 0; i < 1000; i++)
        (void)offer(corpus, "a", 100);
    (void)offer(corpus, "b", 100);
    assert_in_range(count_turns(corpus, "b"), 35, 65);
    corpus_destroy(corpus);
}

static void every_cut_and_every_changed_byte_of_an_entry_is_noticed(void **state) {
    (void)state;
    struct buffer text = {0};
    corpus_text_make(bytes_of_text("duration: 1s\n"), &text);
    assert_true(corpus_text_is_whole(buffer_bytes(&text)));
    for (size_t i = 0; i < text.size; i++) {
        assert_false(corpus_text_is_whole(bytes_of(text.data, i)));
        text.data[i] ^= 1;
        assert_false(corpus_text_is_whole(buffer_bytes(&text)));
        text.data[i] ^= 1;
    }
    buffer_deinit(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_run_with_a_new_feature_stays),
        cmocka_unit_test(an_entry_goes_when_much_cheaper_ones_have_all_its_features),
        cmocka_unit_test(a_rare_feature_gets_as_many_turns_as_a_common_one),
        cmocka_unit_test(every_cut_and_every_changed_byte_of_an_entry_is_noticed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
