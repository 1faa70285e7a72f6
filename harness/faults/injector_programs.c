/* Which program each node has installed: this one, or an old one, which is this engine held to the
 * last release's version. A change counts from the node's next start. */
#include "engine/cluster/peer_message.h"
#include "harness/faults/injector_internal.h"

static void apply_to(struct injector *injector, enum action_kind kind, uint32_t node) {
    struct action action = {.kind = kind};
    host_set_add(&action.from, node);
    injector_apply(injector, &action);
}

void injector_install(struct injector *injector, const struct action *action, uint32_t node) {
    injector->nodes[node].has_old_program = action->kind == ACT_DOWNGRADE;
    /* A process that was paused when it should have stopped has not heard of it. */
    if (injector->paused[node])
        apply_to(injector, ACT_KILL, node);
}

struct bytes injector_release_lines(const struct injector *injector, uint32_t node) {
    static_assert(PEER_PROTOCOL_OLDEST == 13 && PEER_PROTOCOL_VERSION == 14, "the texts below");
    return bytes_of_text(injector->nodes[node].has_old_program ? "format_peer_protocol:13\r\n"
                                                               : "format_peer_protocol:14\r\n");
}

void injector_raise_version(struct injector *injector, const struct action *action) {
    (void)action;
    administrator_ask_upgrade(injector->administrators[injector->orders++ % ADMINISTRATORS]);
}

void injector_note_outdated(struct injector *injector, uint32_t node) {
    injector->nodes[node].has_old_program = false;
    injector->nodes[node].was_outdated = true;
}

bool injector_restart_outdated(struct injector *injector, uint32_t node) {
    if (!injector->nodes[node].was_outdated)
        return false;
    injector_start(injector, node);
    return true;
}
