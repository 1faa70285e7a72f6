#include "server/recording/recording_format.h"

#include "engine/base/hash.h"
#include "server/release/release.h"
#include "server/text/quoting.h"

#include <lz4.h>
#include <zstd.h>

void recording_append_build(struct buffer *to) {
    append_format(to, "%s+%s lz4 %s zstd %s", release_version(), release_commit(),
                  LZ4_versionString(), ZSTD_versionString());
}

static uint64_t word_of_file(struct file_id file) {
    return (uint64_t)file.kind << 56 ^ (uint64_t)file.checkpoint << 32 ^ file.number;
}

uint64_t recording_hash_effects(const struct effects *effects) {
    uint64_t hash = 0;
    for (size_t i = 0; i < effects->count; i++) {
        const struct effect *effect = &effects->items[i];
        if (effect->kind == EFFECT_NOTE)
            continue;
        uint64_t words[] = {(uint64_t)effect->kind << 1 | effect->drops,
                            effect->link.value ^ word_of_file(effect->to),
                            word_of_file(effect->file),
                            effect->ticket,
                            effect->offset,
                            effect->kind == EFFECT_JOB ? 0 : effect->size,
                            effect->bytes.size == 0 ? 0 : hash64(effect->bytes),
                            hash};
        hash = hash64(bytes_of(words, sizeof words));
    }
    return hash;
}

/* --- single values ---------------------------------------------------------------------------- */

static uint64_t number(struct recording_codec *codec, uint64_t value, uint64_t most) {
    if (codec->to != NULL) {
        buffer_put_varint(codec->to, value);
        return value;
    }
    value = reader_varint(&codec->from);
    codec->from.failed |= value > most;
    return codec->from.failed ? 0 : value;
}

/* For an enumeration that begins at 1. A failed decode gives 1, so that the field is valid. */
static uint64_t positive(struct recording_codec *codec, uint64_t value, uint64_t most) {
    value = number(codec, value, most);
    codec->from.failed |= value == 0;
    return value == 0 ? 1 : value;
}

#define POSITIVE(field, type, most) ((field) = (type)positive(codec, (field), (most)))
#define NUMBER(field, type, most) ((field) = (type)number(codec, (field), (most)))
#define U64(field) NUMBER(field, uint64_t, UINT64_MAX)
#define U32(field) NUMBER(field, uint32_t, UINT32_MAX)
#define SWITCH(field) NUMBER(field, bool, 1)

static void text(struct recording_codec *codec, struct bytes *bytes) {
    if (codec->to != NULL)
        buffer_put_bytes(codec->to, *bytes);
    else
        *bytes = reader_bytes(&codec->from);
}

static void raw(struct recording_codec *codec, void *field, size_t size) {
    if (codec->to != NULL) {
        buffer_append(codec->to, bytes_of(field, size));
        return;
    }
    struct bytes taken = reader_take(&codec->from, size);
    if (!codec->from.failed)
        memcpy(field, taken.data, size);
}

/* A copy of the items to encode, or room for those to decode. Each item takes at least a byte, so
 * a wrong count cannot ask for much memory. */
static void *array(struct recording_codec *codec, const void *items, uint32_t *count, size_t size) {
    NUMBER(*count, uint32_t, codec->from.left);
    void *copy = arena_allocate(&codec->arena, *count * size + 1);
    if (codec->to == NULL || *count == 0)
        return memset(copy, 0, *count * size);
    CHECK(items != NULL);
    return memcpy(copy, items, *count * size);
}

/* --- the configuration ------------------------------------------------------------------------ */

static void settings(struct recording_codec *codec, const struct setting_table *table,
                     void *config) {
    for (uint32_t i = 0; i < table->count; i++) {
        const struct setting_row *row = &table->rows[i];
        void *field = (char *)config + row->at;
        if (row->kind == SETTING_IS_TEXT)
            text(codec, field);
        else if (row->kind == SETTING_IS_CHOICE && row->size == sizeof(bool))
            SWITCH(*(bool *)field);
        else
            raw(codec, field, row->size);
    }
}

static void keyspace(struct recording_codec *codec, struct keyspace_config *config) {
    settings(codec, &KEYSPACE_TABLE, config);
    NUMBER(config->r_place, enum quorum_place, QUORUM_PLACES - 1);
    NUMBER(config->w_place, enum quorum_place, QUORUM_PLACES - 1);
    SWITCH(config->dw_is_w);
    SWITCH(config->omits_dw);
    SWITCH(config->omits_sloppy);
    NUMBER(config->centres.count, uint8_t, CENTRES_MAX);
    for (uint32_t i = 0; i < config->centres.count; i++) {
        text(codec, &config->centres.list[i].name);
        NUMBER(config->centres.list[i].n, uint8_t, UINT8_MAX);
    }
}

static void member(struct recording_codec *codec, struct member_config *config) {
    struct bytes *texts[] = {&config->name,     &config->address,    &config->client_address,
                             &config->host,     &config->datacentre, &config->rack,
                             &config->announced};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        text(codec, texts[i]);
    U32(config->weight);
}

static void user(struct recording_codec *codec, struct user_config *config) {
    text(codec, &config->name);
    U32(config->rights);
    U32(config->denied_databases);
    NUMBER(config->passwords.count, uint32_t, SECRETS_MAX);
    raw(codec, config->passwords.digests, config->passwords.count * sizeof(struct sha256));
    struct bytes *patterns =
        array(codec, config->patterns, &config->pattern_count, sizeof *patterns);
    for (uint32_t i = 0; i < config->pattern_count; i++)
        text(codec, &patterns[i]);
    config->patterns = patterns;
}

static void store(struct recording_codec *codec, struct store_config *config) {
    settings(codec, &STORE_TABLE, config);
    U64(config->manifest_bytes);
    U64(config->partition_above);
    U32(config->tally_count);
    U64(config->first_ticket);
    SWITCH(config->salvages);
}

static void node(struct recording_codec *codec, struct node_config *config) {
    struct bytes *texts[] = {
        &config->cluster,         &config->name,        &config->map,
        &config->release,         &config->compared,    &config->password,
        &config->second_password, &config->peer_secret, &config->second_peer_secret};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        text(codec, texts[i]);
    U32(config->protocol_newest);
    SWITCH(config->omits_scripts);
    SWITCH(config->omits_keyspaces);
    SWITCH(config->lacks_mark);
    SWITCH(config->takes_jobs);
    settings(codec, &GENERAL_TABLE, config);
    settings(codec, &TIMING_TABLE, config);
    settings(codec, &LIMITS_TABLE, config);
    store(codec, &config->store);
    struct user_config *users = array(codec, config->users, &config->user_count, sizeof *users);
    for (uint32_t i = 0; i < config->user_count; i++)
        user(codec, &users[i]);
    struct member_config *members =
        array(codec, config->members, &config->member_count, sizeof *members);
    for (uint32_t i = 0; i < config->member_count; i++)
        member(codec, &members[i]);
    struct keyspace_config *keyspaces =
        array(codec, config->keyspaces, &config->keyspace_count, sizeof *keyspaces);
    for (uint32_t i = 0; i < config->keyspace_count; i++)
        keyspace(codec, &keyspaces[i]);
    config->users = users;
    config->members = members;
    config->keyspaces = keyspaces;
}

void recording_put_config(struct recording_codec *codec, const struct node_config *config) {
    struct node_config copy = *config;
    node(codec, &copy);
    arena_clear(&codec->arena);
}

bool recording_take_config(struct recording_codec *codec, struct node_config *config) {
    struct buffer problem = {0};
    *config = (struct node_config){0};
    node(codec, config);
    bool is_valid = !codec->from.failed && node_config_is_valid(config, &problem);
    buffer_deinit(&problem);
    return is_valid;
}

/* --- events ----------------------------------------------------------------------------------- */

/* The report's numbers lie between its time and its margins, which only a scrape has. */
static void report(struct recording_codec *codec, const struct host_report *given) {
    enum {
        FROM = offsetof(struct host_report, process),
        END = offsetof(struct host_report, margins)
    };
    char *numbers = (char *)&codec->report + FROM;
    bool has_changed =
        given != NULL && memcmp(numbers, (const char *)given + FROM, END - FROM) != 0;
    if (has_changed)
        memcpy(numbers, (const char *)given + FROM, END - FROM);
    if (SWITCH(has_changed))
        raw(codec, numbers, END - FROM);
    uint64_t since = given == NULL ? 0 : codec->now.nanoseconds - given->step_ended.nanoseconds;
    codec->report.step_ended.nanoseconds = codec->now.nanoseconds - U64(since);
}

static void disk(struct recording_codec *codec, struct disk_done *done) {
    U64(done->ticket);
    NUMBER(done->status, enum disk_status, DISK_UNSUPPORTED);
    text(codec, &done->bytes);
    uint32_t count = (uint32_t)done->file_count;
    if (count == 0 && codec->to != NULL) {
        U32(count);
        return;
    }
    struct file_entry *files = array(codec, done->files, &count, sizeof *files);
    for (uint32_t i = 0; i < count; i++) {
        POSITIVE(files[i].file.kind, enum file_kind, FILE_VOUCHER);
        U64(files[i].file.number);
        U32(files[i].file.checkpoint);
        U64(files[i].size);
    }
    done->files = files;
    done->file_count = count;
}

static void fields_of_kind(struct recording_codec *codec, struct event *event) {
    switch (event->kind) {
    case EVENT_START:
        raw(codec, event->entropy, sizeof event->entropy);
        U64(event->boot);
        break;
    case EVENT_TIMEOUT:
        U64(event->disk_free_bytes);
        SWITCH(event->brings_mark);
        break;
    case EVENT_LINK_ACCEPTED:
        POSITIVE(event->role, enum link_role, LINK_PEER);
        text(codec, &event->remote);
        break;
    case EVENT_LINK_OPENED:
    case EVENT_LINK_BYTES:
        text(codec, &event->bytes);
        U64(event->waited.nanoseconds);
        if (SWITCH(event->ends_input))
            U64(event->silence.nanoseconds);
        break;
    case EVENT_LINK_DRAINED:
        U64(event->left);
        break;
    case EVENT_DISK_DONE:
        disk(codec, &event->disk);
        break;
    case EVENT_RELOAD: /* the caller's */
    case EVENT_LINK_CLOSED:
    case EVENT_LINK_OUTDATED:
    case EVENT_TURN_ENDED:
    case EVENT_STOP:
        break;
    }
}

static void any_event(struct recording_codec *codec, struct event *event) {
    uint64_t later = event->now.nanoseconds - codec->now.nanoseconds;
    uint64_t wall_later = event->wall.milliseconds - codec->wall.milliseconds;
    NUMBER(event->kind, enum event_kind, EVENT_TURN_ENDED);
    SWITCH(event->more_follows);
    codec->now.nanoseconds += NUMBER(later, uint64_t, INT64_MAX - codec->now.nanoseconds);
    codec->wall.milliseconds += U64(wall_later);
    event->now = codec->now;
    event->wall = codec->wall;
    SWITCH(event->memory_is_short);
    U64(event->link.value);
    report(codec, event->report);
    event->report = &codec->report;
    fields_of_kind(codec, event);
}

void recording_put_event(struct recording_codec *codec, const struct event *event) {
    struct event copy = *event;
    any_event(codec, &copy);
    if (event->kind == EVENT_RELOAD)
        recording_put_config(codec, event->config);
    else if (event->disk.files != NULL)
        arena_clear(&codec->arena);
}

bool recording_take_event(struct recording_codec *codec, struct event *event) {
    arena_clear(&codec->arena);
    *event = (struct event){0};
    any_event(codec, event);
    if (event->kind != EVENT_RELOAD)
        return !codec->from.failed;
    struct node_config *config = arena_allocate(&codec->arena, sizeof *config);
    event->config = config;
    return recording_take_config(codec, config);
}
