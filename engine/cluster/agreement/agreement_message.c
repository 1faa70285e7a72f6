#include "engine/cluster/agreement/agreement_message.h"

int ballot_compare(struct ballot left, struct ballot right) {
    if (left.round != right.round)
        return left.round < right.round ? -1 : 1;
    if (left.member != right.member)
        return left.member < right.member ? -1 : 1;
    return (left.life > right.life) - (left.life < right.life);
}

void ballot_encode(struct ballot ballot, struct buffer *to) {
    buffer_put_varint(to, ballot.round);
    if (ballot.round == 0)
        return;
    buffer_put_u64(to, ballot.member);
    buffer_put_u64(to, ballot.life);
}

struct ballot ballot_decode(struct reader *from) {
    struct ballot ballot = {.round = reader_varint(from)};
    from->failed |= ballot.round > BALLOT_ROUND_MAX;
    if (ballot.round == 0)
        return ballot;
    ballot.member = reader_u64(from);
    ballot.life = reader_u64(from);
    return ballot;
}

void agreement_message_encode(const struct agreement_message *message, struct buffer *to) {
    buffer_put_varint(to, message->version);
    buffer_put_u64(to, message->life);
    buffer_put_u64(to, message->digest);
    ballot_encode(message->ballot, to);
    ballot_encode(message->promised, to);
    ballot_encode(message->accepted, to);
    buffer_append(to, message->map);
}

bool agreement_message_decode(struct bytes payload, struct agreement_message *message) {
    struct reader from = reader_of(payload);
    *message = (struct agreement_message){.version = reader_varint(&from)};
    message->life = reader_u64(&from);
    message->digest = reader_u64(&from);
    message->ballot = ballot_decode(&from);
    message->promised = ballot_decode(&from);
    message->accepted = ballot_decode(&from);
    message->map = reader_take(&from, from.left);
    return reader_finished(&from);
}
