#include "engine/node/coordinator/quorum/verdict.h"

bool verdict_is_lost(const struct copies *copies, struct key_scope keyspace, uint32_t partition) {
    const uint8_t *incomplete = copies_incomplete_of(copies, keyspace);
    CHECK(partition < copies->ring.partition_count);
    for (uint32_t member = 0; incomplete != NULL && member < copies->member_count; member++) {
        if ((incomplete[(size_t)partition * copies->member_count + member] &
             (COPY_IS_HOPELESS | COPY_IS_LOST)) != 0)
            return true;
    }
    return false;
}

void verdict_judge(struct keyspace_verdict *verdict, const struct copies *copies,
                   enum failure_unit unit) {
    for (enum loss loss = 0; loss < LOSSES; loss++) {
        verdict->now[unit][loss] = tolerance_of(copies, &verdict->config, unit, loss);
        if (verdict->allowed[loss] == 0)
            verdict->allowed[loss] = tolerance_at_best(copies, &verdict->config, loss);
    }
    verdict->lost_partitions = 0;
    for (uint32_t i = 0; i < copies->ring.partition_count; i++)
        verdict->lost_partitions += verdict_is_lost(copies, keyspace_scope(&verdict->config), i);
}

bool verdict_is_at_risk(const struct keyspace_verdict *verdict, enum failure_unit unit) {
    for (uint32_t loss = 0; loss < LOSSES; loss++) {
        uint32_t failures = verdict->now[unit][loss].failures;
        if (failures == 0 || (failures == 1 && verdict->allowed[loss] > 1))
            return true;
    }
    return false;
}
