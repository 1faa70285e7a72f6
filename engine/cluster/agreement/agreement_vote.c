#include "engine/cluster/agreement/agreement_state.h"

#include "engine/base/mark.h"

void vote_reset(struct vote *vote) {
    cluster_map_destroy(vote->map);
    *vote = (struct vote){0};
}

void vote_on_prepare(struct agreement *agreement, uint64_t from, uint64_t request,
                     const struct agreement_message *message) {
    struct vote *vote = &agreement->vote;
    if (ballot_compare(message->ballot, vote->promised) > 0) {
        MARK(agreement, PAXOS_PROMISE_MADE);
        vote->promised = message->ballot;
        agreement->changed++;
    }
    struct agreement_message reply = {
        .version = message->version, .ballot = message->ballot, .promised = vote->promised};
    if (vote->map != NULL) {
        MARK(agreement, PAXOS_PROMISE_CARRIES_VOTE);
        reply.accepted = vote->accepted;
        reply.map = cluster_map_bytes(vote->map);
    }
    agreement_send(agreement, from, PEER_MAP_PROMISE, request, &reply);
}

bool vote_on_accept(struct agreement *agreement, uint64_t from, uint64_t request,
                    const struct agreement_message *message) {
    struct vote *vote = &agreement->vote;
    struct cluster_map *map = agreement_successor(agreement, message->map);
    if (map == NULL)
        return false;
    if (ballot_compare(message->ballot, vote->promised) >= 0) {
        MARK_IF(agreement, vote->map != NULL, PAXOS_VOTE_REPLACED);
        /* A request is repeated until it is answered. Saving each would starve a slow disk. */
        bool is_repeated = vote->map != NULL &&
                           ballot_compare(message->ballot, vote->accepted) == 0 &&
                           cluster_map_digest(map) == cluster_map_digest(vote->map);
        vote_reset(vote);
        *vote = (struct vote){.promised = message->ballot, .accepted = message->ballot, .map = map};
        MARK(agreement, PAXOS_MAP_ACCEPTED);
        if (cluster_map_is_forced(agreement->map, map))
            agreement->forced = cluster_map_contents(map)->version;
        agreement->changed += !is_repeated;
    } else {
        MARK(agreement, PAXOS_ACCEPT_REFUSED);
        cluster_map_destroy(map);
    }
    struct agreement_message reply = {
        .version = message->version, .ballot = message->ballot, .promised = vote->promised};
    agreement_send(agreement, from, PEER_MAP_ACCEPTED, request, &reply);
    return true;
}
