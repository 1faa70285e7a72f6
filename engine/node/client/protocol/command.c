#include "engine/node/client/protocol/command.h"

#include "engine/data/object/full_key.h"
#include "engine/node/core/node_config.h"
#include "engine/redis/script_source.h"

bool command_word_is_key(const struct command *command, uint32_t index, uint32_t count) {
    if (command->first_key == 0 || index < command->first_key)
        return false;
    uint32_t last = command->last_key < 0 ? count - 1 : (uint32_t)command->last_key;
    return index <= last && (index - command->first_key) % command->key_step == 0;
}

uint64_t command_key_bytes_max(const struct command *command, uint64_t limit) {
    bool stores = (command->flags & COMMAND_WRITES) != 0 && command->place != PLACE_OF_DEL &&
                  command->place != PLACE_OF_UNLINK && command->place != PLACE_OF_DDEL;
    return stores ? limit : NODE_KEY_BYTES_MAX;
}

uint32_t command_count_several_keys(const struct call *call) {
    const struct command *command = call->command;
    uint32_t count = call->count;
    if (command->last_key == 0) {
        (void)script_count_keys(call_words(call), &count);
        return count;
    }
    uint32_t last = command->last_key < 0 ? count - 1 : (uint32_t)command->last_key;
    if (last > count - 1)
        last = count - 1;
    return (last - command->first_key) / command->key_step + 1;
}

struct bytes command_sent_word(const struct call *call, uint32_t index) {
    const struct command *command = call->command;
    bool is_key = call->has_marked_keys && index >= command->first_key &&
                  index < command->first_key + command_key_count(call) * command->key_step &&
                  (index - command->first_key) % command->key_step == 0;
    return is_key ? full_key_split(call->words[index]).name : call->words[index];
}

uint32_t command_public_words(const struct call *call) {
    uint16_t flags = call->command->flags;
    uint32_t most = (flags & COMMAND_BEFORE_AUTH) != 0 ? 1 : 2;
    return (flags & COMMAND_SECRET) != 0 && call->count > most ? most : call->count;
}
