/* reply_text: replies of RESP2 and RESP3 on their way to a program.
 *
 *     if (reply_measure(bytes, &size) == REPLY_WHOLE)
 *         reply_describe(bytes_slice(bytes, 0, size), &text);       // ["a", 2, nil]
 */
#ifndef DUNLIN_HARNESS_REPLY_TEXT_H
#define DUNLIN_HARNESS_REPLY_TEXT_H

#include "harness/clients/reply_reader.h"
#include "harness/scenario/scenario.h"

enum reply_state reply_measure(struct bytes bytes, size_t *size);
/* Takes one whole reply. The reader fails if there is none. */
struct bytes reply_take(struct reader *from);
/* A short, printable line. */
void reply_describe(struct bytes reply, struct buffer *to);
/* Copies a reply of CLUSTER, with these ports on loopback as the addresses of the nodes. */
void reply_readdress(struct bytes reply, const struct scenario_cluster *cluster,
                     const uint16_t *ports, struct buffer *to);
/* Like reply_readdress(), for a reply of SENTINEL or one of its events. */
void reply_readdress_sentinel(struct bytes reply, const struct scenario_cluster *cluster,
                              const uint16_t *ports, struct buffer *to);
/* Like reply_readdress(), for "HOST PORT" and "HOST:PORT" among words, as in the error MOVED. */
void reply_readdress_words(struct bytes words, const struct scenario_cluster *cluster,
                           const uint16_t *ports, struct buffer *to);

enum push_kind { PUSH_NONE, PUSH_MESSAGE, PUSH_CONFIRMATION };
/* Classifies what a connection with subscriptions receives. Any other RESP3 push is a message. */
enum push_kind reply_push_kind(struct bytes reply);

struct confirmation {
    struct bytes command;
    bool has_subscriptions; /* Whether any are left. Shard channels are counted apart. */
};
struct confirmation reply_confirmation(struct bytes reply);

#endif
