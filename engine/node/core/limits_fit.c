#include "engine/node/core/limits_fit.h"

#include "engine/base/quantity.h"
#include "engine/base/text.h"
#include "engine/node/core/budget.h"

enum { VALUES_PER_PART = 4 };

static uint64_t fit(const char *key, uint64_t value, uint64_t most,
                    void (*append)(struct buffer *, uint64_t), struct buffer *warnings) {
    if (value <= most)
        return value;
    text_append(warnings, key);
    text_append(warnings, ": ");
    append(warnings, value);
    text_append(warnings, " does not fit limits.memory, so it is ");
    append(warnings, most);
    text_append(warnings, ": set a larger limits.memory to have more\n");
    return most;
}

void limits_fit(struct node_config *config, struct buffer *warnings) {
    /* A lower limit on values would refuse writes that applications rely on, so the budget grows
     * instead. */
    uint64_t needed = config->value_bytes_max * VALUES_PER_PART * BUDGET_PARTS;
    if (needed > config->memory_bytes_max) {
        config->memory_bytes_max = needed;
        text_append(warnings, "limits.memory: raised to ");
        quantity_append_size(warnings, needed);
        text_append(warnings, ", which limits.value needs\n");
    }
    uint64_t part = config->memory_bytes_max / BUDGET_PARTS;
    config->client_output_bytes_max = fit("limits.client_output", config->client_output_bytes_max,
                                          part, quantity_append_size, warnings);
    config->peer_output_bytes_max = fit("limits.peer_output", config->peer_output_bytes_max, part,
                                        quantity_append_size, warnings);
    config->clients_max = (uint32_t)fit("limits.clients", config->clients_max,
                                        part / BUDGET_CLIENT_BYTES, text_append_u64, warnings);
}

void limits_fit_values(struct node_config *config, struct buffer *warnings) {
    uint64_t needed = config->value_bytes_max * VALUES_PER_PART;
    if (config->peer_output_bytes_max >= needed)
        return;
    config->peer_output_bytes_max = needed;
    text_append(warnings, "limits.peer_output: raised to ");
    quantity_append_size(warnings, needed);
    text_append(warnings, ", which limits.value needs\n");
}
