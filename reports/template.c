#include "reports/template.h"

#include "engine/base/memory.h"
#include "engine/base/text.h"

static const struct template_value *find_value(const char *at, const struct template_value *values,
                                               uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        size_t size = strlen(values[i].name);
        if (strncmp(at + 1, values[i].name, size) == 0 && at[size + 1] == '@')
            return &values[i];
    }
    return NULL;
}

void template_fill(const char *text, const struct template_value *values, uint32_t count,
                   struct buffer *to) {
    for (const char *at = text; *at != 0;) {
        const struct template_value *value = *at == '@' ? find_value(at, values, count) : NULL;
        if (value == NULL) {
            buffer_put_u8(to, (uint8_t)*at++);
            continue;
        }
        text_append(to, value->value);
        at += strlen(value->name) + 2;
    }
}

void template_fill_parts(const char *text, const char *const *names, struct buffer *parts,
                         uint32_t count, struct buffer *to) {
    struct template_value *values = memory_allocate_zeroed(count, sizeof *values);
    for (uint32_t i = 0; i < count; i++) {
        buffer_put_u8(&parts[i], 0);
        values[i] = (struct template_value){names[i], (const char *)parts[i].data};
    }
    template_fill(text, values, count, to);
    for (uint32_t i = 0; i < count; i++)
        buffer_deinit(&parts[i]);
    memory_release(values);
}
