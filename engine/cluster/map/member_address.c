#include "engine/cluster/map/member_address.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map.h"

struct endpoint member_address_split(struct bytes address) {
    struct endpoint endpoint = {.host = address};
    size_t colon = address.size;
    while (colon > 0 && address.data[colon - 1] != ':')
        colon -= 1;
    if (colon == 0)
        return endpoint;
    endpoint.host = bytes_slice(address, 0, colon - 1);
    if (!text_parse_u64(bytes_slice(address, colon, address.size - colon), &endpoint.port) ||
        endpoint.port > UINT16_MAX)
        endpoint.port = 0;
    size_t size = endpoint.host.size;
    if (size >= 2 && endpoint.host.data[0] == '[' && endpoint.host.data[size - 1] == ']')
        endpoint.host = bytes_slice(endpoint.host, 1, size - 2);
    return endpoint;
}

bool member_address_is_wildcard(struct bytes address) {
    static const char MAPPED_IPV4[] = "::ffff:";
    const size_t mapped = sizeof MAPPED_IPV4 - 1;
    struct bytes host = member_address_split(address).host;
    if (host.size > mapped && text_equal_ignoring_case(bytes_slice(host, 0, mapped), MAPPED_IPV4))
        host = bytes_slice(host, mapped, host.size - mapped);
    for (size_t i = 0; i < host.size; i++) {
        if (host.data[i] != '0' && host.data[i] != '.' && host.data[i] != ':')
            return bytes_equal(host, bytes_of_text("*"));
    }
    return host.size > 0;
}

bool member_address_is_valid(struct bytes address) {
    for (size_t i = 0; i < address.size; i++) {
        if (address.data[i] <= ' ' || address.data[i] > '~')
            return false;
    }
    struct endpoint endpoint = member_address_split(address);
    return address.size <= MAP_TEXT_MAX && endpoint.host.size > 0 && endpoint.port != 0 &&
           !member_address_is_wildcard(address);
}
