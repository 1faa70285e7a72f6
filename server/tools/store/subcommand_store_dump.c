/* dunlin store dump: what a store holds. */
#include "server/tools/store/subcommand_store.h"

#include "server/offline/store_view.h"
#include "server/subcommand.h"

#include "engine/data/entry_key.h"
#include "engine/data/object/full_key.h"
#include "engine/data/object/generation.h"
#include "server/tools/collection_json.h"

#include <inttypes.h>
#include <time.h>

void store_print_bytes(struct bytes bytes, const struct store_options *options) {
    if (options->raw) {
        fwrite(bytes.data, 1, bytes.size, stdout);
        return;
    }
    putchar('"');
    for (size_t i = 0; i < bytes.size; i++) {
        uint8_t byte = bytes.data[i];
        if (byte == '"' || byte == '\\')
            printf("\\%c", byte);
        else if (byte >= ' ' && byte < 0x7f)
            putchar(byte);
        else
            printf("\\x%02x", byte);
    }
    putchar('"');
}

void store_print_key(struct bytes key, const struct store_options *options) {
    struct entry_key decoded;
    if (!entry_key_decode(key, &decoded)) {
        fputs(key.size > 0 && key.data[0] == 0 ? "own " : "key ", stdout);
        store_print_bytes(key, options);
        return;
    }
    switch (decoded.space) {
    case ENTRY_DATA:
        printf("data %u/%u ", decoded.partition, decoded.leaf);
        break;
    case ENTRY_HINT:
        printf("hint for %016" PRIx64 " %u/%u ", decoded.target, decoded.partition, decoded.leaf);
        break;
    case ENTRY_DEADLINE:
        printf("deadline %" PRIu64 " %u/%u ", decoded.at, decoded.partition, decoded.leaf);
        break;
    case ENTRY_GRAVE:
        printf("grave %" PRIu64 " %u/%u ", decoded.at, decoded.partition, decoded.leaf);
        break;
    case ENTRY_META:
        fputs("meta ", stdout);
        break;
    }
    struct key_name parts = full_key_split(decoded.key);
    if (parts.database != 0)
        printf("database %u ", parts.database);
    store_print_bytes(parts.name, options);
}

static json_t *describe_key(struct bytes key) {
    static const char *const SPACES[] = {[ENTRY_DATA] = "data",
                                         [ENTRY_HINT] = "hint",
                                         [ENTRY_DEADLINE] = "deadline",
                                         [ENTRY_GRAVE] = "grave",
                                         [ENTRY_META] = "meta"};
    struct entry_key decoded;
    bool is_known = entry_key_decode(key, &decoded);
    json_t *entry =
        JSON_OBJECT_OF({"space", json_of_text(is_known ? SPACES[decoded.space] : "other")});
    if (is_known && decoded.space == ENTRY_HINT)
        json_set(entry, "target", json_sprintf("%016" PRIx64, decoded.target));
    if (is_known && (decoded.space == ENTRY_DEADLINE || decoded.space == ENTRY_GRAVE))
        json_set(entry, "at", json_of_count(decoded.at));
    if (is_known && decoded.space != ENTRY_META)
        json_extend(entry, JSON_FIELDS({"partition", json_of_count(decoded.partition)},
                                       {"leaf", json_of_count(decoded.leaf)}));
    if (is_known && full_key_split(decoded.key).database != 0)
        json_set(entry, "database", json_of_count(full_key_split(decoded.key).database));
    json_set_data(entry, "key", is_known ? full_key_split(decoded.key).name : key);
    return entry;
}

/* The siblings of a data entry, with null for a tombstone or a shed value, or the one value of
 * another entry. They last until the next call. Each includes its increments, and has a deadline or
 * 0, and a type. Returns their number. */
static uint32_t find_values(const struct store_entry *entry, const struct bytes **values,
                            uint64_t *deadlines, enum value_type *types) {
    static struct object object;
    static uint8_t digits[OBJECT_SIBLINGS_MAX][COUNTER_DIGITS_MAX];
    struct entry_key decoded;
    values[0] = &entry->value;
    deadlines[0] = DEADLINE_NONE;
    types[0] = VALUE_STRING;
    if (!entry_key_decode(entry->key, &decoded) ||
        (decoded.space != ENTRY_DATA && decoded.space != ENTRY_HINT) ||
        !object_decode(entry->value, &object))
        return 1;
    for (uint32_t i = 0; i < object.sibling_count; i++) {
        struct sibling *sibling = &object.siblings[i];
        sibling->value = sibling_value(sibling, digits[i]);
        deadlines[i] = sibling_deadline(sibling);
        bool has_value = (sibling->flags & (SIBLING_TOMBSTONE | SIBLING_SHED)) == 0;
        values[i] = has_value ? &sibling->value : NULL;
        types[i] = has_value ? sibling_type(sibling) : VALUE_STRING;
    }
    return object.sibling_count;
}

struct wall_time store_wall(void) {
    struct timespec time;
    clock_gettime(CLOCK_REALTIME, &time);
    return (struct wall_time){(uint64_t)time.tv_sec * 1000 + (uint64_t)time.tv_nsec / 1000000};
}

void store_print_expiry(struct wall_time expires) {
    time_t seconds = (time_t)(expires.milliseconds / 1000);
    struct tm parts;
    char text[64];
    /* The time of a key that is kept practically for ever may lie after all years that have
     * names. */
    if (expires.milliseconds / 1000 < (uint64_t)1 << 40 && gmtime_r(&seconds, &parts) != NULL &&
        strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%S", &parts) > 0)
        printf("%s.%03" PRIu64 "Z", text, expires.milliseconds % 1000);
    else
        printf("%" PRIu64, expires.milliseconds);
}

/* One for each value, if any has one. */
static void set_deadlines(json_t *object, const uint64_t *deadlines, uint32_t count) {
    uint64_t any = 0;
    for (uint32_t i = 0; i < count; i++)
        any |= deadlines[i];
    if (any == 0)
        return;
    json_t *array = json_array();
    for (uint32_t i = 0; i < count; i++)
        json_add(array, json_of_known(deadlines[i] != DEADLINE_NONE, deadlines[i]));
    json_set(object, "deadlines", array);
}

/* One for each value, if any is a collection. */
static void set_collections(json_t *object, const struct bytes *const *values,
                            const enum value_type *types, uint32_t count) {
    bool has_any = false;
    for (uint32_t i = 0; i < count; i++)
        has_any |= types[i] != VALUE_STRING;
    if (!has_any)
        return;
    json_t *array = json_array();
    struct collection collection = {0};
    for (uint32_t i = 0; i < count; i++) {
        if (types[i] != VALUE_STRING)
            collection_decode(&collection, types[i], *values[i]);
        json_add(array, types[i] == VALUE_STRING ? json_null()
                                                 : json_set_collection(json_object(), &collection));
    }
    LIST_DEINIT(&collection);
    json_set(object, "collections", array);
}

static void print_collection(enum value_type type, struct bytes value,
                             const struct store_options *options) {
    struct collection collection = {0};
    collection_decode(&collection, type, value);
    printf("%s {", value_type_name(type));
    for (uint32_t i = 0; i < collection.count; i++) {
        fputs(i > 0 ? ", " : "", stdout);
        store_print_bytes(collection.items[i].name, options);
        if (collection_has_values(&collection)) {
            fputs(": ", stdout);
            store_print_bytes(collection.items[i].value, options);
        }
    }
    putchar('}');
    LIST_DEINIT(&collection);
}

static json_t *describe_entry(const struct store_entry *entry) {
    json_t *object = describe_key(entry->key);
    if (entry->removed)
        return json_extend(object, JSON_FIELDS({"removed", json_true()}));
    if (entry->expires.milliseconds != 0) {
        json_set(object, "expires", json_of_count(entry->expires.milliseconds));
        json_set(object, "expired", json_boolean(has_expired(entry->expires, store_wall())));
    }
    const struct bytes *values[OBJECT_SIBLINGS_MAX];
    uint64_t deadlines[OBJECT_SIBLINGS_MAX];
    enum value_type types[OBJECT_SIBLINGS_MAX];
    uint32_t count = find_values(entry, values, deadlines, types);
    json_set_values(object, "values", values, count);
    set_deadlines(object, deadlines, count);
    set_collections(object, values, types, count);
    return object;
}

void store_print_entry(const struct store_entry *entry, const struct store_options *options) {
    if (options->json) {
        json_print(describe_entry(entry));
        return;
    }
    store_print_key(entry->key, options);
    if (entry->expires.milliseconds != 0) {
        fputs(has_expired(entry->expires, store_wall()) ? " expired " : " expires ", stdout);
        store_print_expiry(entry->expires);
    }
    fputs(entry->removed ? " removed" : " =", stdout);
    const struct bytes *values[OBJECT_SIBLINGS_MAX];
    uint64_t deadlines[OBJECT_SIBLINGS_MAX];
    enum value_type types[OBJECT_SIBLINGS_MAX];
    uint32_t count = entry->removed ? 0 : find_values(entry, values, deadlines, types);
    for (uint32_t i = 0; i < count; i++) {
        putchar(' ');
        if (values[i] == NULL)
            fputs(deadlines[i] == DEADLINE_NONE ? "deleted" : "shed", stdout);
        else if (types[i] != VALUE_STRING)
            print_collection(types[i], *values[i], options);
        else
            store_print_bytes(*values[i], options);
        if (deadlines[i] != DEADLINE_NONE) {
            fputs(" until ", stdout);
            store_print_expiry((struct wall_time){deadlines[i]});
        }
    }
    putchar('\n');
}

void store_print_reference(struct bytes key, struct bytes encoded,
                           const struct store_options *options) {
    struct value_reference reference = value_reference_of(encoded);
    if (options->json) {
        json_print(json_extend(describe_key(key),
                               JSON_FIELDS({"value_table", json_of_count(reference.table)},
                                           {"offset", json_of_count(reference.block.offset)},
                                           {"bytes", json_of_count(reference.block.size)})));
        return;
    }
    store_print_key(key, options);
    printf(" in table %" PRIu64 " at %" PRIu64 ", %" PRIu64 " bytes\n", reference.table,
           reference.block.offset, reference.block.size);
}

static bool is_wanted(struct bytes key, const struct store_options *options) {
    struct entry_key decoded;
    if (options->prefix == NULL)
        return true;
    struct bytes prefix = bytes_of_text(options->prefix);
    return bytes_start_with(
        entry_key_decode(key, &decoded) ? full_key_split(decoded.key).name : key, prefix);
}

int store_dump(const struct stopped_store *stopped, const struct store_options *options) {
    struct buffer problem = {0};
    struct store_view *view = store_view_open(stopped, &problem);
    if (view == NULL) {
        fprintf(stderr,
                "dunlin: %.*s; --file dumps one file, `dunlin store check` says what is damaged\n",
                (int)problem.size, (const char *)problem.data);
        buffer_deinit(&problem);
        return EXIT_FAILED;
    }
    struct store_entry entry;
    enum store_status status;
    while ((status = store_view_next(view, (struct bytes){0}, &entry)) == STORE_OK) {
        if (is_wanted(entry.key, options))
            store_print_entry(&entry, options);
    }
    struct store_figures figures;
    store_figures(store_view_store(view), &figures);
    store_view_close(view);
    store_warn_of_quarantine(stopped->path, figures.damages);
    if (status == STORE_ABSENT)
        return figures.damages == 0 ? EXIT_DONE : EXIT_FAILED;
    fputs("dunlin: the entries after this cannot be read: `dunlin store check` says why\n", stderr);
    return EXIT_FAILED;
}
