#include "engine/node/admin/node_backup.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/data/backup_merge.h"
#include "engine/data/backup_protocol.h"
#include "engine/data/backup_statement.h"
#include "engine/node/admin/admin.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"
#include "engine/store/store_disk_watch.h"
#include "engine/store/store_pin.h"

static struct node_backup *backup_of(struct node *node, struct link_id link) {
    struct node_backups *backups = &node->admin->backups;
    for (uint32_t i = 0; i < backups->count; i++) {
        if (backups->items[i].link.value == link.value)
            return &backups->items[i];
    }
    return NULL;
}

bool node_backup_is_on(struct node *node, struct link_id link) {
    return backup_of(node, link) != NULL;
}

static void release(struct node *node, struct node_backup *backup) {
    struct node_backups *backups = &node->admin->backups;
    if (backup->pin != NULL)
        store_pin_close(backup->pin);
    buffer_deinit(&backup->knowledge);
    buffer_deinit(&backup->statement);
    *backup = backups->items[--backups->count];
}

void node_backup_deinit(struct node *node) {
    while (node->admin->backups.count > 0)
        release(node, &node->admin->backups.items[0]);
}

/* Completing an operation may run the client's next command, so it comes last. */
static void give_up(struct node *node, struct node_backup *backup, enum operation_status status,
                    const char *reason) {
    struct operation waiting = {.link = backup->link, .tag = backup->tag};
    release(node, backup);
    operation_fail(node, &waiting, status, reason);
}

/* --- pinning the store ------------------------------------------------------------------------ */

static void encode_knowledge(const struct node *node, struct buffer *to) {
    uint32_t partitions = node->config.partition_count;
    struct timestamp *known =
        memory_allocate_zeroed((size_t)KEY_CLASSES * partitions, sizeof *known);
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace *keyspace = &node->keyspaces[i];
        for (uint32_t partition = 0; partition < partitions; partition++) {
            struct placement place = placement_in(node, keyspace, (uint16_t)partition);
            if (place.self_is_owner)
                known[keyspace->key_class * partitions + partition] = horizon_known(node, &place);
        }
    }
    backup_knowledge_encode(known, KEY_CLASSES * partitions, to);
    memory_release(known);
}

static void state_peers(const struct node *node, struct backup_statement *statement) {
    const struct trust *trust = replica_trust(node);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct stated_peer peer = {.id = node->member_ids[member],
                                   .is_uncompared = trust->peers[member].shares &&
                                                    trust_may_have_unsynced(trust, member),
                                   .is_unseen = !trust->peers[member].was_seen,
                                   .is_unmet = !trust->peers[member].was_met};
        if (!is_self(node, member) && (peer.is_uncompared || peer.is_unseen || peer.is_unmet))
            *LIST_ADD(&statement->peers) = peer;
    }
}

static void state_partitions(const struct node *node, struct backup_statement *statement) {
    const struct trust *trust = replica_trust(node);
    for (uint32_t i = 0; i < trust->own.count; i++) {
        uint16_t partition = trust->own.items[i];
        struct preference preference = preference_of(node, partition, KEYS_ANY);
        *LIST_ADD(&statement->partitions) =
            (struct stated_partition){.partition = partition,
                                      .is_in_sync = trust_is_in_sync(trust, partition),
                                      .first = statement->lists.count,
                                      .count = preference.size};
        for (uint32_t place = 0; place < preference.size; place++)
            *LIST_ADD(&statement->lists) = node->member_ids[preference.list[place]];
    }
}

static void encode_statement(const struct node *node, struct buffer *to) {
    struct backup_statement statement = {.least_w = node->coordinator->least_w,
                                         .loss_until = hint_doubts_of_loss(node),
                                         .move_until = hint_doubts_of_move(node)};
    state_peers(node, &statement);
    state_partitions(node, &statement);
    backup_statement_encode(&statement, to);
    backup_statement_deinit(&statement);
}

/* Opens the pin, or opens it again. */
static void pin_store(struct node *node, struct node_backup *backup) {
    if (backup->pin != NULL)
        store_pin_close(backup->pin);
    backup->pin = NULL;
    if (node->moving.phase != MOVING_NOT && !backup->vouches) {
        give_up(node, backup, OPERATION_REFUSED, "partitions are moving");
        return;
    }
    if (store_pin_open(node->store, &backup->pin) != STORE_OK) {
        give_up(node, backup, OPERATION_UNAVAILABLE, "the store of this node is busy flushing");
        return;
    }
    backup->map = node->map;
    buffer_clear(&backup->knowledge);
    encode_knowledge(node, &backup->knowledge);
    buffer_clear(&backup->statement);
    if (backup->vouches)
        encode_statement(node, &backup->statement);
}

/* A pin with later writes may lack tombstones that were collected under later knowledge. */
static bool knowledge_fits(const struct node *node, const struct node_backup *backup) {
    if (!store_pin_has_later_writes(backup->pin))
        return true;
    struct buffer present = {0};
    encode_knowledge(node, &present);
    bool fits = bytes_equal(buffer_bytes(&present), buffer_bytes(&backup->knowledge));
    buffer_deinit(&present);
    return fits;
}

static void list_files(const struct store_pin *pin, struct buffer *to) {
    for (uint32_t i = 0; i < store_pin_file_count(pin); i++) {
        struct file_entry entry = store_pin_file(pin, i);
        char name[FILE_NAME_SIZE];
        file_name(entry.file, name);
        text_append(to, name);
        text_append(to, " ");
        text_append_u64(to, entry.size);
        text_append(to, "\n");
    }
}

static void answer(struct node *node, struct node_backup *backup,
                   const struct operation_result *result) {
    backup->phase = BACKUP_IDLE;
    backup->expires = instant_after(node->now, duration_of_seconds(BACKUP_LEASE_SECONDS));
    node->complete(node, backup->link, backup->tag, result);
}

static void answer_begin(struct node *node, struct node_backup *backup) {
    struct buffer files = {0}, problem = {0};
    const struct cluster_map *map = shape_map(node, &problem);
    if (map == NULL) {
        buffer_put_u8(&problem, 0);
        give_up(node, backup, OPERATION_REFUSED, (const char *)problem.data);
    } else if (cluster_map_contents(map)->version != backup->map) {
        give_up(node, backup, OPERATION_UNAVAILABLE, "the cluster map has just changed");
    } else {
        list_files(backup->pin, &files);
        struct bytes parts[BACKUP_PARTS] = {
            [BACKUP_PART_MAP] = cluster_map_bytes(map),
            [BACKUP_PART_KNOWLEDGE] = buffer_bytes(&backup->knowledge),
            [BACKUP_PART_FILES] = buffer_bytes(&files),
            [BACKUP_PART_STATEMENT] = buffer_bytes(&backup->statement)};
        uint32_t count = backup->vouches ? BACKUP_PARTS : BACKUP_PART_STATEMENT;
        narrate(node, NOTE_INFO, "is being backed up");
        answer(node, backup, &(struct operation_result){.keys = parts, .key_count = count});
    }
    buffer_deinit(&files);
    buffer_deinit(&problem);
}

static void settle_flush(struct node *node, struct node_backup *backup) {
    if (!store_pin_is_ready(backup->pin)) {
        if (store_condition(node->store) == STORE_CONDITION_STALLED)
            give_up(node, backup, OPERATION_FAILED, "the disk of this node does not answer");
        else if (!store_can_flush(node->store))
            give_up(node, backup, OPERATION_FULL, "this node cannot flush its memtable");
    } else if (knowledge_fits(node, backup)) {
        answer_begin(node, backup);
    } else {
        pin_store(node, backup);
    }
}

/* --- reading ---------------------------------------------------------------------------------- */

/* Holding back the next piece, or the answer that the client awaits, paces the backup. */
static bool awaits_turn(struct node *node) {
    struct task *task = &node->admin->backups.task;
    struct instant turn = scheduler_bulk_due(&node->scheduler, BULK_BACKUP);
    if (instant_reached(node->now, turn))
        return false;
    task->timer.kind = TASK_BACKUP;
    scheduler_wake_at(&node->scheduler, task, GROUP_STREAMING, turn);
    return true;
}

/* False when the chunk is whole. */
static bool read_piece(struct node *node, struct node_backup *backup) {
    uint64_t size = backup_piece_bytes(&backup->piece);
    uint64_t left =
        min_u64(store_pin_bytes_left(backup->pin), BACKUP_CHUNK_BYTES - backup->paced_bytes);
    if (left == 0)
        return false;
    store_pin_read_more(backup->pin, min_u64(size, left), node->effects);
    if (size <= left)
        backup_piece_begin(&backup->piece, node->now);
    return true;
}

static void settle_read(struct node *node, struct node_backup *backup) {
    enum disk_status status;
    struct bytes bytes;
    /* The pieces of the manifest are in memory, so no disk event follows them. */
    do {
        if (!store_pin_outcome(backup->pin, &status, &bytes))
            return;
        backup_piece_end(&backup->piece, node->config.request_timeout, node->now);
        if (awaits_turn(node))
            return;
        scheduler_note_bulk(&node->scheduler, BULK_BACKUP, bytes.size - backup->paced_bytes);
        backup->paced_bytes = bytes.size;
    } while (status == DISK_OK && read_piece(node, backup));
    if (status == DISK_OK)
        answer(node, backup, &(struct operation_result){.keys = &bytes, .key_count = 1});
    else
        give_up(node, backup, OPERATION_FAILED, "the disk cannot read the file");
}

static void begin_read(struct node *node, struct node_backup *backup,
                       const struct operation *operation) {
    char name[FILE_NAME_SIZE] = {0};
    struct file_id file;
    if (operation->key.size > 0 && operation->key.size < sizeof name)
        memcpy(name, operation->key.data, operation->key.size);
    bool has_begun = file_parse(name, &file) &&
                     (operation->kind == OPERATION_BACKUP_SCRUB
                          ? store_pin_scrub(backup->pin, file, node->effects)
                          : store_pin_read(backup->pin, file, operation->cursor,
                                           backup_piece_bytes(&backup->piece), node->effects));
    if (!has_begun) {
        operation_fail(node, operation, OPERATION_REFUSED,
                       "the backup has no such file, or the offset is past its end");
        return;
    }
    if (store_pin_bytes_left(backup->pin) > 0)
        backup_piece_begin(&backup->piece, node->now);
    backup->paced_bytes = 0;
    backup->phase = BACKUP_READING;
    settle_read(node, backup);
}

/* --- operations ------------------------------------------------------------------------------- */

static void begin(struct node *node, const struct operation *operation) {
    struct node_backups *backups = &node->admin->backups;
    struct node_backup *backup = backup_of(node, operation->link);
    if (backup != NULL)
        release(node, backup);
    if (backups->count == NODE_BACKUPS_MAX) {
        operation_fail(node, operation, OPERATION_REFUSED, "too many backups are under way");
        return;
    }
    backup = &backups->items[backups->count++];
    *backup = (struct node_backup){
        .link = operation->link, .tag = operation->tag, .vouches = operation->vouches};
    pin_store(node, backup);
    /* With an empty memtable no disk event will follow. */
    backup = backup_of(node, operation->link);
    if (backup != NULL && backup->phase == BACKUP_FLUSHING)
        settle_flush(node, backup);
}

void node_backup_submit(struct node *node, const struct operation *operation) {
    module_wake(node, MODULE_ADMIN);
    struct node_backup *backup = backup_of(node, operation->link);
    CHECK(backup == NULL || backup->phase == BACKUP_IDLE); /* the command waits for earlier ones */
    if (operation->kind == OPERATION_BACKUP_BEGIN) {
        begin(node, operation);
    } else if (backup == NULL) {
        operation_fail(node, operation, OPERATION_REFUSED,
                       "this connection has begun no backup, or its lease has expired");
    } else {
        backup->tag = operation->tag;
        if (operation->kind != OPERATION_BACKUP_RENEW)
            begin_read(node, backup, operation);
        else
            answer(node, backup, &(struct operation_result){.status = OPERATION_OK});
    }
}

void node_backup_settle(struct node *node) {
    struct node_backups *backups = &node->admin->backups;
    /* From the end, because a release moves the last one. */
    for (uint32_t i = backups->count; i-- > 0;) {
        struct node_backup *backup = &backups->items[i];
        if (i < backups->count && backup->phase == BACKUP_FLUSHING)
            settle_flush(node, backup);
        else if (i < backups->count && backup->phase == BACKUP_READING)
            settle_read(node, backup);
        bool is_idle = i < backups->count && backup->phase == BACKUP_IDLE;
        if (is_idle &&
            (link_find(node, backup->link) == NULL || instant_reached(node->now, backup->expires)))
            release(node, backup);
    }
}
