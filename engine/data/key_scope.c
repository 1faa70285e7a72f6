#include "engine/data/key_scope.h"

enum { DATABASE_BYTES = 2 };

int key_scope_compare(struct key_scope left, struct key_scope right) {
    int order = bytes_compare(left.prefix, right.prefix);
    return order != 0 ? order : (int)left.database - (int)right.database;
}

void key_scope_put(struct buffer *to, struct key_scope scope) {
    if (scope.database == SCOPE_ALL_DATABASES) {
        buffer_put_bytes(to, scope.prefix);
        return;
    }
    buffer_put_varint(to, DATABASE_BYTES + scope.prefix.size);
    buffer_put_u8(to, 0);
    buffer_put_u8(to, (uint8_t)(scope.database - SCOPE_DATABASE_0));
    buffer_append(to, scope.prefix);
}

struct key_scope key_scope_take(struct reader *from) {
    struct bytes bytes = reader_bytes(from);
    if (bytes.size < DATABASE_BYTES || bytes.data[0] != 0 || bytes.data[1] >= DATABASES_MAX)
        return (struct key_scope){.prefix = bytes};
    return key_scope_of((struct key_name){
        bytes_slice(bytes, DATABASE_BYTES, bytes.size - DATABASE_BYTES), bytes.data[1]});
}
