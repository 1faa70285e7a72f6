#include "harness/judge/oracles/oracle.h"

#include "engine/base/id_map.h"
#include "engine/base/text.h"
#include "harness/judge/truth/truth_consensus.h"

#include <stdlib.h>

/* What a replica was last seen to hold. A few siblings are enough to notice that some have gone. */
enum { SAMPLE_IDS_MAX = 4 };

struct sample {
    uint64_t since, at; /* when it was first and last seen */
    uint32_t epoch, count;
    uint32_t ids[SAMPLE_IDS_MAX];
};

struct replica_samples {
    uint32_t node_count, key_count;
    uint32_t *epochs;   /* per node; a loss begins a new one */
    uint64_t *since;    /* per node: when it began */
    uint64_t *damaged;  /* per node: when it last found damage */
    struct id_map held; /* from (node, key) to struct sample */
};

struct replica_samples *replica_samples_create(uint32_t node_count, uint32_t key_count) {
    struct replica_samples *samples = calloc(1, sizeof *samples);
    CHECK(samples != NULL);
    samples->node_count = node_count;
    samples->key_count = key_count;
    samples->epochs = calloc(node_count, sizeof *samples->epochs);
    samples->since = calloc(node_count, sizeof *samples->since);
    samples->damaged = calloc(node_count, sizeof *samples->damaged);
    CHECK(samples->epochs != NULL && samples->since != NULL && samples->damaged != NULL);
    return samples;
}

void replica_samples_destroy(struct replica_samples *samples) {
    if (samples == NULL)
        return;
    size_t position = 0;
    uint64_t id;
    for (void *held; (held = id_map_next(&samples->held, &position, &id)) != NULL;)
        free(held);
    id_map_deinit(&samples->held);
    free(samples->epochs);
    free(samples->since);
    free(samples->damaged);
    free(samples);
}

void replica_samples_forget(struct replica_samples *samples, uint32_t node, struct instant now) {
    CHECK(node < samples->node_count);
    samples->epochs[node]++;
    samples->since[node] = now.nanoseconds;
}

void replica_samples_note_damage(struct replica_samples *samples, uint32_t node, bool is_alone,
                                 struct instant now) {
    samples->damaged[node] = now.nanoseconds;
    if (!is_alone)
        replica_samples_forget(samples, node, now);
}

static struct sample *sample_of(struct replica_samples *samples, uint32_t node, uint32_t key) {
    uint64_t id = (uint64_t)node * samples->key_count + key;
    struct sample *sample = id_map_get(&samples->held, id);
    if (sample == NULL) {
        sample = calloc(1, sizeof *sample);
        CHECK(sample != NULL);
        sample->epoch = UINT32_MAX;
        id_map_put(&samples->held, id, sample);
    }
    return sample;
}

/* A context says "all up to here", so it tells that a value was superseded, and not by which one.
 * When a write brings such a context to a replica that lacks the successor, the replica drops the
 * old value, and still lacks the successor. */
static bool is_known_superseded(struct history *history, uint32_t id, const struct id_set *live,
                                struct instant now) {
    const struct key_record *key = &history->keys[history->writes[id].key];
    uint64_t superseded = UINT64_MAX;
    for (uint32_t other = key->last_write; other > id; other = history->writes[other].previous) {
        const struct write_record *write = &history->writes[other];
        bool supersedes = history_saw(history, other, id) ||
                          (write->blind && history_may_cover(history, other, id));
        if (write->outcome != WRITE_NOT_WRITTEN && supersedes)
            superseded = write->begun;
    }
    for (uint32_t i = 0; i < live->count; i++) {
        if (history->writes[live->ids[i]].begun > superseded)
            return true;
    }
    uint32_t other = key->last_delete;
    for (; other > id; other = history->writes[other].previous_delete) {
        const struct write_record *write = &history->writes[other];
        if (write->outcome != WRITE_NOT_WRITTEN && write->begun > superseded &&
            write->begun <= now.nanoseconds)
            return true;
    }
    return false;
}

static bool is_written_after(const struct history *history, uint32_t id) {
    const struct key_record *key = &history->keys[history->writes[id].key];
    for (uint32_t other = key->last_write; other > id; other = history->writes[other].previous) {
        if (history->writes[other].outcome != WRITE_NOT_WRITTEN)
            return true;
    }
    return false;
}

/* A value that consensus has not chosen, or has lost, gives way to the one before it. */
static bool may_be_unchosen(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    return truth_consensus_has_begun(history, write->key) &&
           (write->outcome != WRITE_ACKNOWLEDGED || history_is_excused(history, id));
}

static void report_loss(struct history *history, uint32_t node, uint32_t id,
                        const struct id_set *live, struct instant now) {
    struct buffer name = {0}, present = {0};
    history_key_text(history, history->writes[id].key, &name);
    if (live->count == 0)
        text_append(&present, "nothing");
    for (uint32_t i = 0; i < live->count; i++) {
        text_append(&present, i == 0 ? "#" : " and #");
        text_append_u64(&present, live->ids[i]);
    }
    history_fail(history,
                 VIOLATION(ORACLE_REPLICA_MONOTONE, now, .node = named(node),
                           .writes = {id, live->count == 0 ? 0 : live->ids[0]}),
                 "%s held #%u of %.*s, and holds neither it nor what superseded it any more, "
                 "but %.*s",
                 history->scenario->cluster.nodes[node].name, id, (int)name.size,
                 (const char *)name.data, (int)present.size, (const char *)present.data);
    buffer_deinit(&name);
    buffer_deinit(&present);
}

void oracle_check_sample(struct history *history, struct replica_samples *samples, uint32_t node,
                         uint32_t key, const struct replica_state *state, struct instant asked,
                         struct instant now) {
    CHECK(node < samples->node_count && key < samples->key_count);
    history->figures[FIGURE_REPLICA_SAMPLES]++;
    if (!history_admit(history, key, &state->live, now))
        return;
    if (asked.nanoseconds <= samples->since[node] && samples->since[node] != 0)
        return;
    struct sample *sample = sample_of(samples, node, key);
    /* Two questions that overlap may be answered in either order: one that waits is answered with
     * what is held afterwards. */
    if (sample->epoch == samples->epochs[node] && asked.nanoseconds <= sample->at)
        return;
    /* The answer may be from a time when a value still counted as expired. */
    if (asked.nanoseconds < history->keys[key].revived_at)
        return;
    for (uint32_t i = 0; sample->epoch == samples->epochs[node] && i < sample->count; i++) {
        if (may_be_unchosen(history, sample->ids[i]) ||
            history_is_covered(history, sample->ids[i], &state->live, now) ||
            is_known_superseded(history, sample->ids[i], &state->live, now) ||
            (sample->at <= samples->damaged[node] && is_written_after(history, sample->ids[i])))
            continue;
        report_loss(history, node, sample->ids[i], &state->live, now);
    }
    uint32_t count = state->live.count < SAMPLE_IDS_MAX ? state->live.count : SAMPLE_IDS_MAX;
    bool is_same = sample->epoch == samples->epochs[node] && sample->count == count &&
                   memcmp(sample->ids, state->live.ids, count * sizeof sample->ids[0]) == 0;
    if (!is_same)
        sample->since = now.nanoseconds;
    sample->at = now.nanoseconds;
    sample->epoch = samples->epochs[node];
    sample->count = count;
    memcpy(sample->ids, state->live.ids, count * sizeof sample->ids[0]);
}

/* Once partitions have moved, those who hold a value may be the next owners, whom the read need not
 * ask. Then only the promise counts: w of the owners acknowledged the write, r and w meet, and
 * faults have not destroyed the copies that took the place of these. */
static bool must_be_met(const struct history *history, uint32_t id,
                        const struct read_record *read) {
    const struct write_record *write = &history->writes[id];
    return history->newest_map == 0 ||
           (write->outcome == WRITE_ACKNOWLEDGED && write->completed < read->begun &&
            write->owners > 0 && write->copies > read->unasked && !history_is_excused(history, id));
}

/* Whether the node was seen, before the read began, to hold a value that nothing can have taken
 * away since. */
static bool must_hold(struct history *history, uint32_t node, const struct read_record *read,
                      struct instant now) {
    const struct replica_samples *samples = history->samples;
    const struct sample *sample =
        id_map_get(&samples->held, (uint64_t)node * samples->key_count + read->key);
    if (sample == NULL || sample->at >= read->begun)
        return false;
    if (sample->epoch != samples->epochs[node] &&
        !history_is_on_disk(history, node, sample->since, sample->at))
        return false;
    const struct id_set nothing = {0};
    for (uint32_t i = 0; i < sample->count; i++) {
        if (must_be_met(history, sample->ids[i], read) &&
            !history_is_covered(history, sample->ids[i], &nothing, now) &&
            !is_known_superseded(history, sample->ids[i], &nothing, now))
            return true;
    }
    return false;
}

void oracle_check_absence(struct history *history, const struct read_record *read,
                          struct instant now) {
    uint32_t holders = 0;
    for (uint32_t node = 0; history->samples != NULL && node < history->samples->node_count; node++)
        holders += must_hold(history, node, read, now);
    if (holders <= read->unasked)
        return;
    struct buffer name = {0};
    history_key_text(history, read->key, &name);
    history_fail(history, VIOLATION(ORACLE_FALSE_ABSENCE, now, .key = named(read->key)),
                 "a read of %.*s that began at %.6f s gave nothing, but %u of its replicas hold a "
                 "value that nobody deleted",
                 (int)name.size, (const char *)name.data, (double)read->begun / 1e9, holders);
    buffer_deinit(&name);
}
