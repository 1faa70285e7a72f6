#include "engine/data/stored_formats.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/data/node_record.h"
#include "engine/data/object/object.h"

enum { FORMAT_COUNT = NODE_RECORD_COUNT + 1, NAME_SHOWN_MAX = 64 };

static const char CLUSTER_VERSION[] = "cluster_version";

struct format {
    struct bytes name;
    uint64_t version;
    uint32_t since; /* the first version of the cluster that has it */
};

static struct format format_at(uint32_t index) {
    if (index == 0)
        return (struct format){bytes_of_text("object"), OBJECT_VERSION, PROTOCOL_DIRECTORIES};
    enum node_record_kind kind = (enum node_record_kind)(index - 1);
    return (struct format){bytes_of_text(node_record_name(kind)), node_record_version(kind),
                           node_record_cluster_version(kind)};
}

void stored_formats_encode(uint32_t cluster_version, struct buffer *to) {
    buffer_put_bytes(to, bytes_of_text(CLUSTER_VERSION));
    buffer_put_varint(to, cluster_version);
    uint32_t allowed = max_u32(cluster_version, PROTOCOL_DIRECTORIES);
    for (uint32_t i = 0; i < FORMAT_COUNT; i++) {
        if (format_at(i).since > allowed)
            continue;
        buffer_put_bytes(to, format_at(i).name);
        buffer_put_varint(to, format_at(i).version);
    }
}

uint32_t stored_formats_cluster_version(struct bytes list) {
    struct reader reader = reader_of(list);
    if (!bytes_equal(reader_bytes(&reader), bytes_of_text(CLUSTER_VERSION)))
        return PROTOCOL_FIRST;
    uint64_t version = reader_varint(&reader);
    return version > UINT32_MAX ? UINT32_MAX : (uint32_t)version;
}

void stored_formats_renew(struct bytes found, bool is_new_store, struct buffer *to) {
    stored_formats_encode(is_new_store ? 0 : stored_formats_cluster_version(found), to);
}

void stored_formats_explain_too_new(const char *what, uint32_t version, uint32_t newest,
                                    struct buffer *to) {
    text_append(to, what);
    text_append(to, " is at version ");
    text_append_u64(to, version);
    text_append(to, ", and this program speaks only up to ");
    text_append_u64(to, newest);
    text_append(to, ". Nothing is lost: use the newer program");
}

static bool is_readable(struct format found, struct buffer *why) {
    uint32_t own = 0;
    while (own < FORMAT_COUNT && !bytes_equal(format_at(own).name, found.name))
        own++;
    if (own < FORMAT_COUNT && found.version <= format_at(own).version)
        return true;
    text_append(why, "the directory was written by a later version: it has \"");
    text_append_quoted(why, found.name, NAME_SHOWN_MAX);
    text_append(why, "\" in format ");
    text_append_u64(why, found.version);
    if (own == FORMAT_COUNT) {
        text_append(why, ", which this program does not know");
    } else {
        text_append(why, ", and this program reads up to format ");
        text_append_u64(why, format_at(own).version);
    }
    return false;
}

bool stored_formats_are_readable(struct bytes list, uint32_t newest, struct buffer *why) {
    uint32_t version = stored_formats_cluster_version(list);
    if (version > newest) {
        stored_formats_explain_too_new("the directory's cluster", version, newest, why);
        return false;
    }
    struct reader reader = reader_of(list);
    while (reader.left > 0) {
        struct format found = {.name = reader_bytes(&reader)};
        found.version = reader_varint(&reader);
        if (!bytes_equal(found.name, bytes_of_text(CLUSTER_VERSION)) && !is_readable(found, why))
            return false;
    }
    return true;
}
