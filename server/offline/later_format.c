#include "server/offline/later_format.h"

#include "engine/base/text.h"
#include "engine/cluster/peer_message.h"
#include "engine/data/stored_formats.h"
#include "engine/store/log/log_record.h"
#include "engine/store/table/table_format.h"

static bool is_later(const struct stopped_store *stopped, const struct file_entry *entry) {
    struct file_id file = entry->file;
    struct buffer bytes = {0};
    struct table_footer footer;
    bool later = false;
    if (file.kind == FILE_LOG || file.kind == FILE_MANIFEST)
        later = stopped_store_read(stopped, file, 0, RECORD_FILE_HEADER_SIZE, &bytes) &&
                record_check_file_header(file, buffer_bytes(&bytes)) == RECORD_TOO_NEW;
    else if (file.kind == FILE_TABLE && entry->size >= TABLE_FOOTER_SIZE)
        later = stopped_store_read(stopped, file, entry->size - TABLE_FOOTER_SIZE,
                                   TABLE_FOOTER_SIZE, &bytes) &&
                bytes.size == TABLE_FOOTER_SIZE &&
                table_footer_parse(buffer_bytes(&bytes), &footer) == TABLE_TOO_NEW;
    buffer_deinit(&bytes);
    return later;
}

bool later_format_find(const struct stopped_store *stopped, struct buffer *why) {
    for (size_t i = 0; i < stopped->file_count; i++) {
        if (!is_later(stopped, &stopped->files[i]))
            continue;
        char name[FILE_NAME_SIZE];
        file_name(stopped->files[i].file, name);
        text_append(why, name);
        text_append(why, " was written by a later version");
        return true;
    }
    struct found_manifest found;
    stopped_store_manifest(stopped, &found);
    bool later = !stored_formats_are_readable(buffer_bytes(&found.state.facts.formats),
                                              PEER_PROTOCOL_VERSION, why);
    manifest_state_deinit(&found.state);
    return later;
}
