#include "server/daemon/config/advertise.h"

#include "engine/base/text.h"
#include "engine/cluster/map/member_address.h"

#include <stdio.h>

static void announce(struct server_config *config, struct member_config *self) {
    struct bytes listen = bytes_of_text(config->listen);
    self->announced = listen;
    if (!member_address_is_wildcard(listen))
        return;
    if (member_address_is_valid(self->address)) {
        size_t host_size = self->address.size - 1;
        while (self->address.data[host_size] != ':')
            host_size--;
        buffer_append(&config->announced, bytes_slice(self->address, 0, host_size));
    }
    text_append(&config->announced, ":");
    text_append_u64(&config->announced, member_address_split(listen).port);
    self->announced = buffer_bytes(&config->announced);
}

void advertise_apply(struct server_config *config) {
    for (uint32_t i = 0; i < config->node.member_count; i++) {
        struct member_config *self = &config->members[i];
        if (!bytes_equal(self->name, config->node.name))
            continue;
        bool has_client_address = !bytes_equal(self->client_address, self->address);
        if (config->advertise_peers != NULL)
            self->address = bytes_of_text(config->advertise_peers);
        if (config->advertise != NULL)
            self->client_address = bytes_of_text(config->advertise);
        else if (!has_client_address)
            self->client_address = self->address;
        announce(config, self);
    }
}

static bool refuse(struct buffer *problem, const char *key, struct bytes address) {
    text_append(problem, key);
    text_append(problem, ": '");
    text_append_quoted(problem, address, 255);
    text_append(problem, member_address_is_wildcard(address)
                             ? "' is a wildcard: write the address at which others reach the node"
                             : "' is not an address: write HOST:PORT");
    return false;
}

static bool check_setting(const char *key, const char *address, struct buffer *problem) {
    return address == NULL || member_address_is_valid(bytes_of_text(address)) ||
           refuse(problem, key, bytes_of_text(address));
}

bool advertise_check(const struct server_config *config, struct buffer *problem) {
    if (!check_setting("advertise", config->advertise, problem) ||
        !check_setting("advertise_peers", config->advertise_peers, problem))
        return false;
    for (uint32_t i = 0; i < config->node.member_count && config->node.member_count > 1; i++) {
        char key[48];
        (void)snprintf(key, sizeof key, "members[%u].address", i);
        if (member_address_is_wildcard(config->members[i].address))
            return refuse(problem, key, config->members[i].address);
    }
    return true;
}
