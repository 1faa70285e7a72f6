#include "harness/explain/request_path.h"

/* What nodes and faults did so long before a request may still explain it. */
#define LEAD_IN UINT64_C(1000000000)

struct attempt {
    const struct recording *recording;
    const struct fact *operation;
    uint32_t value; /* the write that its messages carry; 0: it makes no value */
    bool reads;     /* from replicas; updates and strict writes do too */
    uint64_t reached[SCENARIO_NODES_MAX]; /* when it came to each node; NOT_YET: never */
    LIST_OF(struct fact) questions;
};

static uint32_t first_from(const struct recording *recording, uint64_t at) {
    uint32_t low = 0, high = recording->count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (recording->facts[middle].at < at)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool is_strict(const struct recording *recording, uint32_t key) {
    struct buffer name = {0};
    history_full_key(recording->history, key, &name);
    bool strict = scenario_keyspace_of(&recording->scenario->cluster, buffer_bytes(&name))->strict;
    buffer_deinit(&name);
    return strict;
}

static void attempt_init(struct attempt *attempt, const struct recording *recording,
                         const struct fact *operation) {
    *attempt = (struct attempt){.recording = recording, .operation = operation, .reads = true};
    memset(attempt->reached, 0xff, sizeof attempt->reached);
    if (operation->kind != FACT_WRITE)
        return;
    uint32_t id = recording->ids[operation->ids_from];
    const struct write_record *write = &recording->history->writes[id];
    attempt->value = action_is(write->action, ACTION_VALUE) ? id : 0;
    attempt->reads = write->is_update || is_strict(recording, operation->key);
}

static void reach(struct attempt *attempt, const struct fact *message) {
    if (message->until < attempt->reached[message->other])
        attempt->reached[message->other] = message->until;
}

static bool fits(const struct attempt *attempt, const struct fact *question) {
    if (strcmp(question->text, "read") == 0)
        return attempt->reads;
    if (attempt->operation->kind == FACT_READ)
        return false;
    return attempt->value == 0 || (attempt->reads && question->id_count == 0) ||
           fact_has_id(attempt->recording, question, attempt->value);
}

static bool takes_message(struct attempt *attempt, const struct fact *message) {
    for (uint32_t i = 0; i < attempt->questions.count; i++) {
        const struct fact *question = &attempt->questions.items[i];
        if (message->question == question->order + 1)
            return true;
        if (question->host == message->host && question->other == message->other &&
            strcmp(question->text, message->text) == 0)
            return false;
    }
    if (message->question != 0 || message->at < attempt->reached[message->host] ||
        !fits(attempt, message))
        return false;
    *LIST_ADD(&attempt->questions) = *message;
    if (strcmp(message->text, "read") != 0)
        reach(attempt, message);
    return true;
}

static bool takes(struct attempt *attempt, const struct fact *fact) {
    const struct fact *operation = attempt->operation;
    if (fact->key != operation->key ||
        (fact->kind == FACT_TALK && fact->connection != operation->connection))
        return false;
    if (fact->kind == FACT_MESSAGE)
        return takes_message(attempt, fact);
    if (fact->kind == FACT_TALK && fact->host == operation->host && fact->at < operation->until) {
        reach(attempt, fact);
        return true;
    }
    if (fact->kind == FACT_TALK)
        return fact->other == operation->host;
    bool shows_copies =
        fact->kind == FACT_HOLDS || fact->kind == FACT_HINT || fact->claim == CLAIM_QUORUM;
    return shows_copies && operation->kind == FACT_WRITE &&
           fact_has_id(attempt->recording, fact, attempt->recording->ids[operation->ids_from]);
}

static void note_wait(struct request_path *path, const struct fact *after, uint64_t until) {
    if (after != NULL && until - after->at > path->longest_wait) {
        path->longest_wait = until - after->at;
        path->waits_after = after;
    }
}

static void follow(struct request_path *path, const struct recording *recording,
                   const struct fact *operation) {
    struct attempt attempt;
    const struct fact *last = NULL;
    attempt_init(&attempt, recording, operation);
    for (uint32_t i = first_from(recording, operation->at);
         i < recording->count && recording->facts[i].at <= operation->until; i++) {
        const struct fact *fact = &recording->facts[i];
        if (!takes(&attempt, fact))
            continue;
        path->has[i] = true;
        note_wait(path, last, fact->at);
        last = fact;
    }
    note_wait(path, last, operation->until);
    LIST_DEINIT(&attempt.questions);
}

static bool surrounds(const struct fact *fact, uint64_t from) {
    if (fact->kind == FACT_FAULT)
        return fact->at >= from || (fact->until != NOT_YET && fact->until >= from);
    bool is_warning = fact->kind == FACT_NOTE && fact->level <= NOTE_WARNING;
    return fact->at >= from && (fact->kind == FACT_UP || fact->kind == FACT_DOWN || is_warning);
}

struct request_path request_path_of(const struct recording *recording,
                                    const struct request_record *request) {
    const struct history *history = recording->history;
    uint32_t client = recording->scenario->cluster.node_count + request->client;
    bool has_pool = scenario_group_of(recording->scenario, request->client)->pool_size != 0;
    /* The cluster's start explains nothing. */
    uint64_t from = request->begun > LEAD_IN ? request->begun - LEAD_IN : 1;
    const struct logged_operation *last = &history->log->operations[request->operation];
    struct request_path path = {.has = memory_allocate_zeroed(recording->count + 1, sizeof(bool)),
                                .key = last->key};
    for (uint32_t i = 0; i < recording->count && recording->facts[i].at <= request->ended; i++) {
        const struct fact *fact = &recording->facts[i];
        bool is_attempt = (fact->kind == FACT_READ || fact->kind == FACT_WRITE) &&
                          fact->host == client && fact->connection == last->connection &&
                          fact->at >= request->begun && fact->until <= request->ended &&
                          (!has_pool || fact->key == path.key);
        path.has[i] |= is_attempt || surrounds(fact, from);
        if (is_attempt)
            follow(&path, recording, fact);
    }
    return path;
}

void request_path_deinit(struct request_path *path) {
    memory_release(path->has);
    *path = (struct request_path){0};
}
