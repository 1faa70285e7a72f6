/* peer_proof: both ends of a peer link prove that they know a secret, and neither sends it.
 *
 *     the member that dialled                 the one that accepted
 *     HELLO   its id, a nonce      -->
 *                                  <--        PROOF   its id, a nonce
 *     PROOF   an HMAC per secret   -->
 *                                  <--        PROOF   an HMAC per secret, if one of those matched
 *     HELLO   as in greeting.h     -->
 *
 * An HMAC covers both nonces, both ids and which end made it. So it is worthless on another link,
 * towards another member, and when it is sent back. The dialler proves first: a stranger that
 * connects gets nothing to test guesses against.
 *
 * One secret in common is enough. After a reload each node sends new HMACs on its open links, and a
 * link lives as long as its ends share a secret. So a change of the secret closes no link, except
 * those to a node that was left behind. Without a secret the link begins with the last HELLO.
 */
#ifndef DUNLIN_NODE_PEER_PROOF_H
#define DUNLIN_NODE_PEER_PROOF_H

#include "engine/cluster/peer_message.h"
#include "engine/node/core/secret.h"

struct node;
struct node_config;
struct node_link;

enum proof_phase {
    PROOF_NOT_BEGUN,
    PROOF_AWAITS_NONCE, /* only the dialler */
    PROOF_AWAITS_HMACS,
    PROOF_DONE,
};

/* The state of the proof on one link. */
struct peer_proof {
    enum proof_phase phase;
    uint64_t other; /* the id of the member at the other end */
    struct sha256 own_nonce, other_nonce;
    struct secrets heard; /* the other end's latest HMACs */
};

/* The node's secrets, which all its links use. */
struct peer_secrets {
    struct secrets keys;
    struct sha256 seed; /* of nonces: the entropy of this process' start */
    uint64_t nonces;    /* drawn so far */
};

enum proof_verdict {
    PROOF_PASSES,  /* the message is not about the proof, and the link may carry it */
    PROOF_TAKEN,   /* The message was a step of the proof. */
    PROOF_REFUSED, /* the link must close */
};

void peer_proof_seed(struct node *node, struct bytes entropy);
/* The digests of the secrets that a node with this configuration proves. */
struct secrets peer_proof_keys(const struct node_config *config);
/* At the start and after a reload. Closes the links whose ends no longer share a secret. */
void peer_proof_configure(struct node *node, const struct node_config *config);
/* On a link that this node dialled. Ends with greeting_say(). */
void peer_proof_begin(struct node *node, struct node_link *link);
/* Sees every message of every peer link first. */
enum proof_verdict peer_proof_take(struct node *node, struct node_link *link,
                                   const struct peer_message *message);

#endif
