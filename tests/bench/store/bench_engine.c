#include "tests/bench/store/bench_engine.h"

static const struct bench_engine *const ENGINES[BENCH_ENGINES] = {&BENCH_DUNLIN, &BENCH_ROCKSDB,
                                                                  &BENCH_LEVELDB};

const struct bench_engine *bench_engine_at(uint32_t number) {
    CHECK(number < BENCH_ENGINES);
    return ENGINES[number];
}
