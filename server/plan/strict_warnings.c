#include "server/plan/strict_warnings.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

static void begin_line(const struct keyspace_config *keyspace, struct buffer *to) {
    text_append(to, "keyspace ");
    text_append_quoted(to, keyspace->name, NODE_NAME_MAX);
    text_append(to, " is strict, but ");
}

void strict_warnings_append(const struct keyspace_config *keyspace, bool syncs_always,
                            struct buffer *to) {
    if (!keyspace->strict)
        return;
    if (keyspace->r + keyspace->w <= keyspace->n) {
        begin_line(keyspace, to);
        append_format(to,
                      "a read can miss an acknowledged write, because r + w (%d + %d) is not more "
                      "than n (%d): raise r or w\n",
                      keyspace->r, keyspace->w, keyspace->n);
    } else if (2 * keyspace->w <= keyspace->n) {
        begin_line(keyspace, to);
        append_format(to,
                      "clocks order its writes, because w (%d) is not more than half of n (%d): "
                      "raise w\n",
                      keyspace->w, keyspace->n);
    }
    if (keyspace->sloppy) {
        begin_line(keyspace, to);
        text_append(to, "a read can miss a write that fallbacks have acknowledged, and clocks "
                        "order its writes: set `sloppy: false`\n");
    }
    if (!syncs_always && keyspace->dw < keyspace->w) {
        begin_line(keyspace, to);
        append_format(to,
                      "a power loss can take back an acknowledged write, unless it has `dw: %d` or "
                      "all nodes have `sync: always`\n",
                      keyspace->w);
    }
}
