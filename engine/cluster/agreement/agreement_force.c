/* A forced map is chosen by all members that it keeps. Each of them tells what it has accepted, so
 * a map that any of them knows, or has voted for, comes first. Only what the lost members and the
 * lost disks knew alone is passed over. */
#include "engine/cluster/agreement/agreement_state.h"

bool force_is_proposed(const struct agreement *agreement) {
    return cluster_map_is_forced(agreement->map, agreement->proposal.own);
}

bool agreement_has_forced(const struct agreement *agreement, uint64_t version) {
    return agreement->forced == version;
}

static bool is_awaited(const struct proposal *proposal, uint32_t place) {
    return cluster_map_contents(proposal->own)->members[place].standing != STANDING_LOST &&
           (proposal->consents[place / 64] >> place % 64 & 1) == 0;
}

void force_ask(struct agreement *agreement, enum peer_message_kind kind,
               const struct agreement_message *message) {
    const struct map_contents *own = cluster_map_contents(agreement->proposal.own);
    for (uint32_t i = 0; i < own->member_count; i++) {
        if (is_awaited(&agreement->proposal, i))
            agreement_send(agreement, own->members[i].id, kind, 0, message);
    }
}

/* With another life than the map names, a member could not vote after it. */
bool force_count(struct agreement *agreement, uint64_t from, uint64_t life) {
    struct proposal *proposal = &agreement->proposal;
    const struct map_contents *own = cluster_map_contents(proposal->own);
    bool all_agree = true;
    for (uint32_t i = 0; i < own->member_count; i++) {
        const struct map_member *member = &own->members[i];
        if (member->id == from && (member->life == life || map_member_is_absent(member)))
            proposal->consents[i / 64] |= (uint64_t)1 << i % 64;
        all_agree &= !is_awaited(proposal, i);
    }
    return all_agree;
}

/* A forced map that this node has accepted may be chosen by now, and a member that it gives up may
 * come back with another one. Later such a member may only ask for the map: it may have
 * a forced one, too, and so a greater version. */
bool force_shuts_out(const struct agreement *agreement, uint64_t from,
                     enum peer_message_kind kind) {
    const struct cluster_map *accepted = agreement->vote.map;
    if (accepted != NULL && cluster_map_is_forced(agreement->map, accepted))
        return !cluster_map_keeps(accepted, from);
    return kind != PEER_MAP_ASK && agreement_version(agreement) > MAP_FORCED_LEAP &&
           !cluster_map_keeps(agreement->map, from);
}
