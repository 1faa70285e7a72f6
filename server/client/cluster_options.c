#include "server/client/cluster_options.h"

#include "engine/base/quantity.h"
#include "server/text/quoting.h"

static bool take_address(const struct option_value *value) {
    struct cluster_access *access = value->to;
    if (access->count == CLUSTER_ADDRESSES_MAX) {
        append_format(value->why, "--address is given more than %d times", CLUSTER_ADDRESSES_MAX);
        return false;
    }
    access->addresses[access->count++] = value->text;
    return true;
}

struct option_row cluster_address_option(struct cluster_access *access, const char *help) {
    return option_repeatable(option_call("--address HOST:PORT", take_address, access, help));
}

static bool take_wait(const struct option_value *value) {
    struct cluster_options *options = value->to;
    options->waits = true;
    return value->text == NULL ||
           quantity_parse_duration(bytes_of_text(value->text), &options->patience) ||
           option_wants(value, "a time, such as 5m");
}

struct option_row cluster_wait_option(struct cluster_options *options, const char *help) {
    return option_call("--wait [TIME]", take_wait, options, help);
}

void cluster_options_settle(struct cluster_options *options) {
    if (options->access.count == 0)
        options->access.addresses[options->access.count++] = CLIENT_DEFAULT_ADDRESS;
}
