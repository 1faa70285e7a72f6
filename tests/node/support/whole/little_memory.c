#include "tests/node/support/whole/little_memory.h"

#include "engine/base/prng.h"
#include "engine/base/text.h"
#include "engine/node/client/session/session.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
/* cmocka wants these before it. */
#include <cmocka.h>

void little_memory_configure(struct node_config *config) {
    config->memory_bytes_max = MEMORY;
    config->value_bytes_max = VALUE_MAX;
    config->client_output_bytes_max = 2 << 20;
    config->peer_output_bytes_max = 4 << 20;
    config->clients_max = 1000;
    config->pipeline_max = 64;
}

void little_memory_fill(struct small_cluster *cluster) {
    char *value = malloc(VALUE_MAX);
    assert_non_null(value);
    memset(value, 'b', VALUE_MAX - 1);
    value[VALUE_MAX - 1] = 0;
    for (uint32_t i = 0; i < BIG_KEYS; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "big:%u", i);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, value, NULL), "+OK");
    }
    free(value);
}
