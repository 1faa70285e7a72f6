#include "tests/cluster/support/sample_message.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const struct version_vector CONTEXT = {
    .count = 2, .dots = {{.actor = 3, .counter = 300}, {.actor = UINT64_MAX, .counter = 1}}};
static const struct peer_tree_item ITEMS[] = {
    {.position = 1, .digest = 2},
    {.position = (1u << 24) - 1, .digest = ((uint64_t)1 << 48) - 1},
    {0}};

struct peer_message sample_message(uint32_t kind) {
    return (struct peer_message){
        .kind = (enum peer_message_kind)kind,
        .request = 0x0123456789abcdef,
        .clock = {0xfedcba9876543210},
        .status = PEER_FULL,
        .flags = PEER_FLAG_DURABLE | PEER_FLAG_EXISTED,
        .version = PROTOCOL_FIRST,
        .cluster = bytes_of_text("flock"),
        .secret = bytes_of_text("tide"),
        .member = 0xfeedfacecafebeef,
        .incarnation = 41,
        .key = bytes_of_text("cart:17"),
        .payload = bytes_of_text("two eggs"),
        .dot = {.actor = 99, .counter = 128},
        .at = {0x0198765432100007},
        .seal = {{5, 0xfedcba9876543210}},
        .digest = 0x5555aaaa5555aaaa,
        .quorum = {.w = 3, .dw = 2, .pw = 1, .timeout_milliseconds = 70000},
        .context = &CONTEXT,
        .items = ITEMS,
        .item_count = 3,
    };
}
