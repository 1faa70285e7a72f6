#include "engine/node/peers/peer_proof.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

static const struct secrets *keys_of(const struct node *node) {
    return &node->peers->secrets.keys;
}

void peer_proof_seed(struct node *node, struct bytes entropy) {
    node->peers->secrets.seed = sha256_of(entropy);
}

static struct sha256 draw_nonce(struct node *node) {
    struct peer_secrets *secrets = &node->peers->secrets;
    secrets->nonces++;
    return sha256_hmac(&secrets->seed, bytes_of(&secrets->nonces, sizeof secrets->nonces));
}

/* --- HMACs ------------------------------------------------------------------------------------ */

static void append_end(struct buffer *to, uint64_t id, const struct sha256 *nonce) {
    buffer_put_u64(to, id);
    buffer_append(to, bytes_of(nonce, sizeof *nonce));
}

/* What this end sends, or what it expects of the other. */
static struct secrets hmacs_of(const struct node *node, const struct node_link *link, bool is_own) {
    const struct peer_proof *proof = &link->proof;
    const uint64_t ids[] = {proof->other, node->member_ids[node->self]};
    const struct sha256 *nonces[] = {&proof->other_nonce, &proof->own_nonce};
    struct buffer message = {0};
    text_append(&message, link->dialled == is_own ? "dunlin dialler" : "dunlin acceptor");
    append_end(&message, ids[link->dialled], nonces[link->dialled]);
    append_end(&message, ids[!link->dialled], nonces[!link->dialled]);
    struct secrets hmacs = {.count = keys_of(node)->count};
    for (uint32_t i = 0; i < hmacs.count; i++)
        hmacs.digests[i] = sha256_hmac(&keys_of(node)->digests[i], buffer_bytes(&message));
    buffer_deinit(&message);
    return hmacs;
}

static bool shares_secret(const struct node *node, const struct node_link *link) {
    struct secrets expected = hmacs_of(node, link, false);
    uint32_t matches = 0;
    for (uint32_t i = 0; i < expected.count; i++)
        matches += secrets_contain(&link->proof.heard, &expected.digests[i]);
    return matches > 0;
}

static void send_proof(struct node *node, struct node_link *link, struct bytes payload) {
    struct peer_message message = {
        .kind = PEER_PROOF, .member = node->member_ids[node->self], .payload = payload};
    peer_message_encode(&message, link_output(node, link));
}

static void send_hmacs(struct node *node, struct node_link *link) {
    struct secrets hmacs = hmacs_of(node, link, true);
    send_proof(node, link, bytes_of(hmacs.digests, (size_t)hmacs.count * SHA256_BYTES));
}

/* --- refusals --------------------------------------------------------------------------------- */

__attribute__((noinline)) static enum proof_verdict
refuse(struct node *node, struct node_link *link, const char *why) {
    if (!link->dialled && !link->greeted)
        greeting_refuse(node, link);
    bool is_known = link->member != MEMBER_NONE;
    if (is_known ? !peer_may_warn(node, link->member, WARNING_OTHER_SECRET)
                 : !unknown_peers_may_be_told(node))
        return PROOF_REFUSED;
    struct buffer line = {0};
    text_append_quoted(&line,
                       is_known ? node->members[link->member].name : buffer_bytes(&link->remote),
                       MAP_TEXT_MAX);
    text_append(&line, " ");
    text_append(&line, why);
    narrate_bytes(node, NOTE_WARNING, "refuses a peer", buffer_bytes(&line));
    buffer_deinit(&line);
    return PROOF_REFUSED;
}

static const char NO_SECRET_SHARED[] = "has another `peer_secret` or `password`";

/* --- the steps -------------------------------------------------------------------------------- */

/* The first HELLO has none of the fields that a stranger must not see. */
void peer_proof_begin(struct node *node, struct node_link *link) {
    if (keys_of(node)->count == 0) {
        greeting_say(node, link);
        return;
    }
    link->proof = (struct peer_proof){.phase = PROOF_AWAITS_NONCE,
                                      .other = node->member_ids[link->member],
                                      .own_nonce = draw_nonce(node)};
    struct peer_message hello = {.kind = PEER_HELLO,
                                 .version = protocol_newest(node),
                                 .cluster = node->config.cluster,
                                 .secret = bytes_of(&link->proof.own_nonce, SHA256_BYTES),
                                 .member = node->member_ids[node->self]};
    peer_message_encode(&hello, link_output(node, link));
}

__attribute__((noinline)) static enum proof_verdict
take_first_hello(struct node *node, struct node_link *link, const struct peer_message *hello) {
    if (keys_of(node)->count == 0)
        return refuse(node, link, "has a `peer_secret` or `password`, and this node has none");
    if (hello->version < PROTOCOL_FIRST || hello->secret.size != SHA256_BYTES)
        return refuse(node, link, "has no `peer_secret` or `password`, or another version");
    link->proof = (struct peer_proof){
        .phase = PROOF_AWAITS_HMACS, .other = hello->member, .own_nonce = draw_nonce(node)};
    memcpy(&link->proof.other_nonce, hello->secret.data, SHA256_BYTES);
    send_proof(node, link, bytes_of(&link->proof.own_nonce, SHA256_BYTES));
    return PROOF_TAKEN;
}

__attribute__((noinline)) static enum proof_verdict
take_nonce(struct node *node, struct node_link *link, const struct peer_message *message) {
    if (message->member != link->proof.other)
        return refuse(node, link, "is not at its address: another member answers there");
    if (message->payload.size != SHA256_BYTES)
        return PROOF_REFUSED;
    memcpy(&link->proof.other_nonce, message->payload.data, SHA256_BYTES);
    link->proof.phase = PROOF_AWAITS_HMACS;
    send_hmacs(node, link);
    return PROOF_TAKEN;
}

/* The proof has taken two round trips, so the rest of the handshake gets its full time again. */
static void finish(struct node *node, struct node_link *link) {
    link->proof.phase = PROOF_DONE;
    if (link->dialled) {
        peer_on_introduced(node, link->member);
        greeting_say(node, link);
    } else {
        unknown_peers_renew(node, link);
        send_hmacs(node, link);
    }
}

__attribute__((noinline)) static enum proof_verdict
take_hmacs(struct node *node, struct node_link *link, struct bytes hmacs) {
    struct secrets *heard = &link->proof.heard;
    if (hmacs.size == 0 || hmacs.size > sizeof heard->digests || hmacs.size % SHA256_BYTES != 0)
        return PROOF_REFUSED;
    memcpy(heard->digests, hmacs.data, hmacs.size);
    heard->count = (uint32_t)(hmacs.size / SHA256_BYTES);
    if (!shares_secret(node, link))
        return refuse(node, link, NO_SECRET_SHARED);
    if (link->proof.phase != PROOF_DONE)
        finish(node, link);
    return PROOF_TAKEN;
}

enum proof_verdict peer_proof_take(struct node *node, struct node_link *link,
                                   const struct peer_message *message) {
    enum proof_phase phase = link->proof.phase;
    if (phase == PROOF_NOT_BEGUN) {
        bool asks_for_proof = keys_of(node)->count > 0 || message->secret.size > 0;
        if (message->kind == PEER_HELLO && !link->greeted && asks_for_proof)
            return take_first_hello(node, link, message);
        return message->kind == PEER_PROOF || asks_for_proof ? PROOF_REFUSED : PROOF_PASSES;
    }
    if (message->kind == PEER_PROOF)
        return phase == PROOF_AWAITS_NONCE ? take_nonce(node, link, message)
                                           : take_hmacs(node, link, message->payload);
    if (phase == PROOF_DONE)
        return PROOF_PASSES;
    if (message->kind == PEER_WELCOME && message->version >= PROTOCOL_FIRST)
        return refuse(node, link, NO_SECRET_SHARED);
    return PROOF_REFUSED;
}

/* --- new secrets ------------------------------------------------------------------------------ */

struct secrets peer_proof_keys(const struct node_config *config) {
    bool has_own = config->peer_secret.size > 0;
    struct secrets keys = {0};
    secrets_add(&keys, has_own ? config->peer_secret : config->password);
    secrets_add(&keys, has_own || config->second_peer_secret.size > 0 ? config->second_peer_secret
                                                                      : config->second_password);
    return keys;
}

/* A handshake that is under way is begun again by the dialler. */
static void follow(struct node *node, struct node_link *link) {
    bool is_proven = link->proof.phase == PROOF_DONE;
    if (is_proven && shares_secret(node, link)) {
        send_hmacs(node, link);
        return;
    }
    if (is_proven)
        (void)refuse(node, link, NO_SECRET_SHARED);
    peer_give_up(node, link);
}

void peer_proof_configure(struct node *node, const struct node_config *config) {
    struct secrets keys = peer_proof_keys(config);
    if (memcmp(&keys, keys_of(node), sizeof keys) == 0)
        return;
    node->peers->secrets.keys = keys;
    struct node_link *link;
    for (size_t position = 0; (link = link_at(node, position)) != NULL; position++) {
        if (link->role == LINK_PEER && !link->closing)
            follow(node, link);
    }
}
