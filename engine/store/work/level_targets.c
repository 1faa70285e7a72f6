#include "engine/store/work/level_targets.h"

struct level_targets level_targets_of(const struct version *version, uint64_t run_bytes) {
    struct level_targets targets = {.base = LEVEL_LAST};
    uint64_t target = version_level_weight(&version->levels[LEVEL_LAST]);
    targets.bytes[LEVEL_LAST] = UINT64_MAX;
    while (targets.base > 1 && target / LEVEL_BASE_RUNS_MAX > run_bytes) {
        target /= LEVEL_FACTOR;
        targets.bytes[--targets.base] = target;
    }
    return targets;
}

uint64_t level_table_bytes(uint64_t configured, const struct version *version, uint32_t level) {
    if (configured > 0)
        return configured;
    if (level == VERSION_VALUES)
        return LEVEL_TABLE_BYTES_MAX;
    uint64_t bytes = level == 0 ? 0 : version->levels[level].bytes / LEVEL_TABLES;
    if (bytes > LEVEL_TABLE_BYTES_MAX)
        return LEVEL_TABLE_BYTES_MAX;
    return bytes < LEVEL_TABLE_BYTES_MIN ? LEVEL_TABLE_BYTES_MIN : bytes;
}
