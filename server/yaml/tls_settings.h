/* tls_settings: the `tls` mapping of a node's file. TLS is the daemon's work, so scenarios have no
 * such settings. engine/base/setting.h explains the rows. */
#ifndef DUNLIN_SERVER_TLS_SETTINGS_H
#define DUNLIN_SERVER_TLS_SETTINGS_H

#include "engine/base/setting.h"

#define TLS_SETTINGS(X)                                                                            \
    X(tls, certificate, SETTING_TEXT, certificate, "",                                             \
      "PEM file with the node's certificate, followed by any intermediate ones")                   \
    X(tls, key, SETTING_TEXT, key, "", "PEM file with its private key, without a passphrase")      \
    X(tls, authority, SETTING_TEXT, authority, "",                                                 \
      "PEM file with the certificates of the authorities that the node trusts")                    \
    X(tls, peers, SETTING_CHOICE(tls_peers, "accept, dial, require"), peers, "require",            \
      "`accept` takes TLS and plain text, and dials in plain text; `dial` takes both, and dials "  \
      "with TLS; `require` uses only TLS")                                                         \
    X(tls, clients, SETTING_CHOICE(tls_clients, "accept, require, certificate"), clients,          \
      "require",                                                                                   \
      "`accept` takes TLS and plain text; `require` only TLS; `certificate` only TLS with a "      \
      "client certificate")

enum tls_peers { TLS_PEERS_ACCEPT, TLS_PEERS_DIAL, TLS_PEERS_REQUIRE };
enum tls_clients { TLS_CLIENTS_ACCEPT, TLS_CLIENTS_REQUIRE, TLS_CLIENTS_CERTIFICATE };

struct tls_texts {
    TLS_SETTINGS(SETTING_AS_TEXT)
};

/* The zero value is that of a node without TLS. */
struct tls_settings {
    TLS_SETTINGS(SETTING_AS_FIELD)
};

extern const struct setting_table TLS_TABLE;

#endif
