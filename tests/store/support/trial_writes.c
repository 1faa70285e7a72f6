/* The writes of a trial go to its store and to its model alike. */
#include "tests/store/support/trial.h"

static void add_entry(struct trial *trial, struct store_batch *batch,
                      const struct trial_write *write) {
    struct buffer *value = &trial->values[batch->count];
    buffer_clear(value);
    if (!write->removed)
        trial_write_value(write, value);
    batch->entries[batch->count++] =
        (struct store_entry){.key = buffer_bytes(&trial->model.names[write->key]),
                             .value = buffer_bytes(value),
                             .removed = write->removed,
                             .expires = {write->expires}};
    batch->has_tally = write->expires == 0;
    trial_model_change(&trial->model, write, &batch->tally);
}

static enum store_status send(struct trial *trial, const struct store_batch *batch,
                              const struct trial_write *range, uint64_t *sequence) {
    if (range == NULL)
        return store_write(trial->store, batch, trial->now, sequence);
    return store_remove_prefix(trial->store, trial_model_prefix(&trial->model, range), range->page,
                               trial->now, sequence);
}

/* Until the store takes it. */
static void insist(struct trial *trial, const struct store_batch *batch,
                   const struct trial_write *range) {
    uint64_t sequence = 0;
    enum store_status status;
    uint32_t steps = 0;
    while ((status = send(trial, batch, range, &sequence)) == STORE_BUSY || status == STORE_FULL) {
        TRIAL_REQUIRE(trial, ++steps < TRIAL_STEPS_MAX, "the store stays busy");
        trial_end_step(trial);
        TRIAL_REQUIRE(trial, trial_step(trial), "the store is busy and waits for nothing");
    }
    TRIAL_REQUIRE(trial, status == STORE_OK && sequence == trial->last + 1,
                  "a write is answered %d with sequence %llu, expected %llu", (int)status,
                  (unsigned long long)sequence, (unsigned long long)trial->last + 1);
    trial->last = sequence;
}

/* All writes of a batch count for one tally; the same key may come twice. */
static void write_batch(struct trial *trial, const struct trial_write *writes, uint32_t count) {
    struct store_batch batch = {.count = 0};
    for (uint32_t i = 0; i < count; i++) {
        add_entry(trial, &batch, &writes[i]);
        trial_model_apply(&trial->model, writes[i]);
    }
    insist(trial, &batch, NULL);
}

void trial_remove_range(struct trial *trial, const uint64_t *numbers) {
    struct trial_write range = {.sequence = trial->last + 1,
                                .key = (uint32_t)(numbers[0] % trial->model.keys),
                                .size = (uint32_t)numbers[1] + (numbers[1] == 0),
                                .range = true,
                                .page = (uint32_t)numbers[2] - 1};
    trial_model_apply(&trial->model, range);
    insist(trial, NULL, &range);
}

static struct trial_write write_of(const struct trial *trial, uint64_t key, uint64_t size,
                                   bool removed) {
    return (struct trial_write){.sequence = trial->last + 1,
                                .key = (uint32_t)(key % trial->model.keys),
                                .size = removed ? 0 : (uint32_t)size,
                                .removed = removed};
}

/* Keys of one tally: every eighth one. */
void trial_write_drawn(struct trial *trial, uint64_t count, uint64_t seed) {
    struct trial_write writes[TRIAL_BATCH_MAX];
    struct prng prng;
    prng_init(&prng, seed, 3);
    uint32_t first = prng_below(&prng, trial->model.keys);
    uint32_t taken = count < TRIAL_BATCH_MAX ? (uint32_t)count : TRIAL_BATCH_MAX;
    for (uint32_t i = 0; i < taken; i++) {
        uint32_t key = first % 8 + 8 * prng_below(&prng, trial->model.keys / 8 + 1);
        key = key < trial->model.keys ? key : first;
        uint32_t size = prng_below(&prng, (uint32_t)trial->options.values[TRIAL_VALUES] + 1);
        writes[i] = write_of(trial, key, size, prng_chance(&prng, 1, 3));
    }
    write_batch(trial, writes, taken);
}

void trial_put_expiring(struct trial *trial, const uint64_t *numbers) {
    struct trial_write write = write_of(trial, numbers[0], numbers[1], false);
    write.expires = trial->model.wall + numbers[2];
    write_batch(trial, &write, 1);
}

void trial_write_one(struct trial *trial, const uint64_t *numbers, bool removed) {
    struct trial_write write = write_of(trial, numbers[0], numbers[1], removed);
    write_batch(trial, &write, 1);
}
