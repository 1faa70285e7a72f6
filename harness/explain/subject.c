#include "harness/explain/subject.h"

#include "harness/explain/harms.h"

/* The reply to an update is judged as a read too. */
bool subject_counts_read(const struct subject *subject, const struct fact *fact) {
    const struct witness *read = subject->counted;
    return read != NULL && read->finding != NULL &&
           (fact->kind == FACT_READ || fact->kind == FACT_WRITE) && fact->key == read->key &&
           fact->connection == read->client && fact->until == read->at;
}

bool subject_has(const struct subject *subject, uint32_t id) {
    for (uint32_t i = 0; i < subject->id_count; i++) {
        if (subject->ids[i] == id)
            return true;
    }
    return false;
}

bool subject_meets(const struct subject *subject, const struct recording *recording,
                   const struct fact *fact) {
    for (uint32_t i = 0; i < fact->id_count; i++) {
        if (subject_has(subject, recording->ids[fact->ids_from + i]))
            return true;
    }
    return false;
}

void subject_add(struct subject *subject, const struct history *history, uint32_t id) {
    if (id == 0 || id >= history->write_count || subject->id_count == SUBJECT_IDS_MAX ||
        subject_has(subject, id))
        return;
    const struct write_record *write = &history->writes[id];
    if (subject->id_count == 0 || write->begun < subject->since)
        subject->since = write->begun;
    subject->ids[subject->id_count++] = id;
    subject->key = write->key;
}

void subject_add_contexts(struct subject *subject, const struct history *history) {
    for (uint32_t i = 0, count = subject->id_count; i < count; i++) {
        const struct write_record *write = &history->writes[subject->ids[i]];
        uint32_t id = write->blind ? 0 : write->previous;
        while (id != 0 && history->writes[id].client != write->client)
            id = history->writes[id].previous;
        if (id != 0 && history->writes[id].begun >= subject->since)
            subject_add(subject, history, id);
    }
}

void subject_add_successors(struct subject *subject, const struct recording *recording,
                            uint32_t id) {
    bool holds[SCENARIO_NODES_MAX] = {0};
    for (uint32_t i = 0; i < recording->count && recording->facts[i].at <= subject->until; i++) {
        const struct fact *fact = &recording->facts[i];
        if (fact->kind != FACT_HOLDS || fact->key != subject->key)
            continue;
        bool held = holds[fact->host];
        holds[fact->host] = fact_has_id(recording, fact, id);
        if (!held || holds[fact->host])
            continue;
        for (uint32_t j = 0; j < fact->id_count; j++)
            subject_add(subject, recording->history, recording->ids[fact->ids_from + j]);
        return;
    }
}

static void add_harm(struct subject *subject, const struct history *history,
                     const struct witness *harm) {
    subject->harm = harm;
    subject->clock_winner = harms_clock_winner(history, harm->write);
    subject_add(subject, history, harm->rival);
    subject_add(subject, history, subject->clock_winner);
    subject_add(subject, history, harm->write);
}

static void add_witness(struct subject *subject, const struct history *history,
                        const struct witness *witness) {
    subject->counted = witness;
    if (witness->at != 0)
        subject->until = witness->at;
    if (witness->finding != NULL)
        subject->key = witness->key;
    add_harm(subject, history, witness);
}

/* Of a broken bound: one of the operations that its metric has counted. */
static void add_counted(struct subject *subject, const struct recording *recording) {
    const struct broken_limit *limit = &recording->result.violation.limit;
    const struct history *history = recording->history;
    enum figure figure;
    if (limit->bound != BOUND_AT_MOST || !figure_find(limit->figure, &figure))
        return;
    const struct witness *witness = figure_witness_find(history, figure, limit->clients);
    if (witness != NULL)
        add_witness(subject, history, witness);
}

/* The verdict of `stale_reads` is about the first read that its metric has counted. */
static void add_stale_read(struct subject *subject, const struct recording *recording) {
    if (recording->result.violation.oracle != ORACLE_STALE_READS)
        return;
    const struct witness *read = figure_witness_find(recording->history, FIGURE_STALE_READS, "");
    if (read != NULL)
        add_harm(subject, recording->history, read);
}

/* What nodes keep for others of the key when the run fails: the last that was told of each, since
 * the keeper started. */
static void add_hinted(struct subject *subject, const struct recording *recording) {
    size_t nodes = recording->scenario->cluster.node_count;
    bool *is_known = memory_allocate_zeroed(nodes, nodes); /* [keeper * nodes + target] */
    for (uint32_t i = recording->count; i > 0; i--) {
        const struct fact *fact = &recording->facts[i - 1];
        if (fact->at > recording->result.violation.at.nanoseconds)
            continue;
        if (fact->kind == FACT_UP)
            memset(&is_known[fact->host * nodes], true, nodes);
        if (fact->kind != FACT_HINT || fact->key != subject->key || fact->other == HOST_NONE ||
            is_known[fact->host * nodes + fact->other])
            continue;
        is_known[fact->host * nodes + fact->other] = true;
        for (uint32_t j = 0; j < fact->id_count; j++)
            subject_add(subject, recording->history, recording->ids[fact->ids_from + j]);
    }
    memory_release(is_known);
}

uint32_t subject_discarded_write(const struct subject *subject, const struct recording *recording) {
    const struct violation *violation = &recording->result.violation;
    const struct witness *counted = subject->counted;
    if (counted == NULL)
        return violation->oracle == ORACLE_LOST_CONCURRENCY ? violation->writes[0] : 0;
    bool counts_them =
        counted->figure == FIGURE_CART_ITEMS_MISSING || counted->figure == FIGURE_UPDATES_DISCARDED;
    return counts_them ? counted->write : 0;
}

bool subject_excludes(const struct subject *subject, const struct recording *recording,
                      const struct fact *fact) {
    return subject->partition != 0 && fact->key != KEY_NONE &&
           recording_partition(recording, fact->key) != subject->partition;
}

/* Of a key alone, it is about the hints that are left. */
struct subject subject_of(const struct recording *recording) {
    const struct violation *violation = &recording->result.violation;
    struct subject subject = {.key = violation->key.is_named ? violation->key.id : KEY_NONE,
                              .node = violation->node.is_named ? violation->node.id : HOST_NONE,
                              .until = violation->at.nanoseconds};
    for (uint32_t i = 0; i < VIOLATION_WRITES_MAX; i++)
        subject_add(&subject, recording->history, violation->writes[i]);
    add_counted(&subject, recording);
    add_stale_read(&subject, recording);
    subject.partition = violation->partition.is_named ? violation->partition.id + 1
                                                      : recording_partition(recording, subject.key);
    if (subject.key != KEY_NONE && subject.id_count == 0 && subject.counted == NULL)
        add_hinted(&subject, recording);
    return subject;
}

struct subject subject_of_witness(const struct recording *recording,
                                  const struct witness *witness) {
    struct subject subject = {
        .key = KEY_NONE, .node = HOST_NONE, .until = recording->result.ended.nanoseconds};
    add_witness(&subject, recording->history, witness);
    subject.partition = recording_partition(recording, subject.key);
    return subject;
}
