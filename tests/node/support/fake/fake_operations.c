#include "tests/node/support/fake/fake_core_parts.h"

#include "engine/node/listing/key_page.h"

#include <stdlib.h>

static struct fake_entry *entry_of(struct node *node, struct bytes key) {
    for (uint32_t i = 0; i < node->entry_count; i++) {
        if (bytes_equal(buffer_bytes(&node->entries[i].key), key))
            return &node->entries[i];
    }
    node->entries = realloc(node->entries, (node->entry_count + 1) * sizeof *node->entries);
    CHECK(node->entries != NULL);
    struct fake_entry *entry = &node->entries[node->entry_count++];
    *entry = (struct fake_entry){0};
    buffer_append(&entry->key, key);
    return entry;
}

static void load(const struct fake_entry *entry, struct object *object) {
    object_clear(object);
    if (entry->object.size > 0)
        CHECK(object_decode(buffer_bytes(&entry->object), object));
}

static void complete(struct node *node, const struct operation *operation,
                     const struct operation_result *result) {
    struct session *session = node->links[operation->link.value].session;
    if (session != NULL)
        session_complete(session, operation->tag, result);
}

static void write_object(struct node *node, const struct operation *operation,
                         struct object *object, struct operation_result *result) {
    struct fake_entry *entry = entry_of(node, operation->key);
    load(entry, object);
    result->existed = object_live_count(object) > 0;
    struct object_write write = {
        .value = operation->value,
        .deadline = operation->deadline,
        .at = logical_clock_tick(&node->clock, node->wall),
        .tombstone = operation->kind == OPERATION_DELETE,
        .blind = operation->context == NULL,
    };
    static const struct version_vector NOTHING_SEEN;
    struct dot dot;
    CHECK(object_write(object, FAKE_ACTOR,
                       operation->context == NULL ? &NOTHING_SEEN : operation->context, &write,
                       &dot) == OBJECT_OK);
    struct buffer encoded = {0};
    object_encode(object, &encoded);
    buffer_deinit(&entry->object);
    entry->object = encoded;
    result->context = &object->vector;
}

/* With one replica, every update may as well be a write of its outcome. */
static void update(struct node *node, const struct operation *operation, struct object *object,
                   struct buffer *before) {
    load(entry_of(node, operation->key), object);
    bool siblings_are_errors = node_keyspace_of(node, operation->key)->siblings == KEYSPACE_ERROR;
    struct update_run run = {.state = key_state_of(object, node->wall, siblings_are_errors)};
    struct update_summary summary;
    CHECK(update_summarize(operation->value, &summary));
    struct runner_order order = {operation->value, UINT64_MAX, .lacks_consensus = true};
    CHECK(key_runner_apply(node_runner(node), &order, &summary, &run, before) == 0);
    struct operation write = {.kind = run.state.exists ? OPERATION_PUT : OPERATION_DELETE,
                              .key = operation->key,
                              .value = key_state_value(&run.state),
                              .deadline = run.state.deadline};
    if (run.replaces || run.adds || run.sets_deadline)
        write_object(node, &write, object, &(struct operation_result){0});
}

static void scan(struct node *node, const struct operation *operation,
                 struct operation_result *result, struct object *object) {
    static struct bytes keys[FAKE_SCAN_KEYS_MAX];
    uint64_t at = operation->cursor;
    while (at < node->entry_count && result->key_count < operation->count) {
        load(&node->entries[at], object);
        if (object_live_count(object) > 0 && (operation->hidden_types >> VALUE_STRING & 1) == 0)
            keys[result->key_count++] = buffer_bytes(&node->entries[at].key);
        at += 1;
    }
    result->keys = keys;
    result->cursor = at < node->entry_count ? at : 0;
}

/* One page has all keys. Each is left to a read, so that a command has many operations. */
static const struct key_page *list(struct node *node) {
    static struct paged_key keys[FAKE_SCAN_KEYS_MAX];
    static struct key_page page;
    CHECK(node->entry_count <= FAKE_SCAN_KEYS_MAX);
    page = (struct key_page){.keys = keys, .is_last = true};
    for (uint32_t i = 0; i < node->entry_count; i++) {
        if (node->entries[i].object.size > 0)
            keys[page.count++] =
                (struct paged_key){.key = full_key_split(buffer_bytes(&node->entries[i].key)),
                                   .state = PAGED_UNSETTLED,
                                   .r = 1};
    }
    return &page;
}

static void carry_out(struct node *node, const struct operation *operation,
                      enum operation_status status, const char *reason) {
    struct object *object = malloc(sizeof *object);
    CHECK(object != NULL);
    struct operation_result result = {.status = status, .reason = reason};
    bool happens = status == OPERATION_OK || status == OPERATION_IN_DOUBT;
    struct buffer before = {0};
    struct key_state state;
    struct key_counts counts;
    switch (operation->kind) {
    case OPERATION_GET:
    case OPERATION_LOCAL:
        load(entry_of(node, operation->key), object);
        result.object = object;
        result.bytes = entry_of(node, operation->key)->object.size;
        result.again = operation;
        if (status == OPERATION_OK && result.bytes > operation->room)
            result.status = OPERATION_LARGE;
        break;
    case OPERATION_PUT:
    case OPERATION_DELETE:
        if (happens)
            write_object(node, operation, object, &result);
        break;
    case OPERATION_UPDATE:
        if (happens)
            update(node, operation, object, &before);
        if (!key_state_decode(buffer_bytes(&before), &state))
            state = (struct key_state){0};
        result.before = &state;
        if (update_reply_has_answers(buffer_bytes(&before)))
            result.answers = buffer_bytes(&before);
        break;
    case OPERATION_LIST:
        result.page = list(node);
        break;
    case OPERATION_COUNT: /* It leaves all to a listing. */
        counts = (struct key_counts){.left = *operation->partitions, .left_count = 1};
        result.counts = &counts;
        break;
    case OPERATION_SCAN:
        scan(node, operation, &result, object);
        break;
    case OPERATION_CHECKPOINT_BEGIN:
    case OPERATION_CHECKPOINT_REMOVE:
    case OPERATION_MAP:
    case OPERATION_MAP_PROPOSE:
    case OPERATION_FLUSH:
    case OPERATION_SPREAD_SCRIPT:
    case OPERATION_PROBE_PEERS:
    case OPERATION_PROBE_DISK:
    case OPERATION_BACKUP_BEGIN:
    case OPERATION_BACKUP_READ:
    case OPERATION_BACKUP_RENEW:
    case OPERATION_BACKUP_SCRUB:
        break;
    case OPERATION_CHECKPOINT:
        result.cursor = 7;
        break;
    case OPERATION_KINDS:
        CHECK_UNREACHABLE("an operation has a kind");
    }
    complete(node, operation, &result);
    buffer_deinit(&before);
    free(object);
}

static enum operation_status status_of_next(struct node *node) {
    if (node->failure == OPERATION_OK)
        return OPERATION_OK;
    if (node->fail_after == 0)
        return node->failure;
    node->fail_after -= 1;
    return OPERATION_OK;
}

static void wait_in_line(struct node *node, const struct operation *operation) {
    node->waiting = realloc(node->waiting, (node->waiting_count + 1) * sizeof *node->waiting);
    CHECK(node->waiting != NULL);
    struct fake_operation *waiting = &node->waiting[node->waiting_count++];
    *waiting = (struct fake_operation){.operation = *operation};
    buffer_append(&waiting->key, operation->key);
    buffer_append(&waiting->value, operation->value);
    if (operation->context != NULL)
        waiting->context = *operation->context;
    if (node->waiting_count > node->waiting_most)
        node->waiting_most = node->waiting_count;
}

void node_submit(struct node *node, const struct operation *operation) {
    node->operations += 1;
    node->last = *operation;
    if (node->hold)
        wait_in_line(node, operation);
    else
        carry_out(node, operation, status_of_next(node), node->reason);
}

void fake_core_hold(struct node *node, bool hold) {
    node->hold = hold;
}

uint32_t fake_core_waiting(const struct node *node) {
    return node->waiting_count;
}

uint32_t fake_core_waiting_most(const struct node *node) {
    return node->waiting_most;
}

void fake_core_finish(struct node *node, uint32_t place) {
    CHECK(place < node->waiting_count);
    struct fake_operation *taken = malloc(sizeof *taken);
    CHECK(taken != NULL);
    *taken = node->waiting[place];
    node->waiting_count -= 1;
    memmove(&node->waiting[place], &node->waiting[place + 1],
            (node->waiting_count - place) * sizeof *node->waiting);
    taken->operation.key = buffer_bytes(&taken->key);
    taken->operation.value = buffer_bytes(&taken->value);
    if (taken->operation.context != NULL)
        taken->operation.context = &taken->context;
    carry_out(node, &taken->operation, status_of_next(node), node->reason);
    buffer_deinit(&taken->key);
    buffer_deinit(&taken->value);
    free(taken);
}

void fake_core_fail(struct node *node, uint32_t after, enum operation_status status,
                    const char *reason) {
    node->fail_after = after;
    node->failure = status;
    node->reason = reason;
}

struct operation fake_core_last_operation(const struct node *node) {
    return node->last;
}

uint64_t fake_core_operation_count(const struct node *node) {
    return node->operations;
}
