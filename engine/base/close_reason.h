/* close_reason: why a node closes a connection. Engine and daemon count by it, and the metric
 * dunlin_connections_closed_total adds the two up. docs/monitoring.md explains each reason.
 */
#ifndef DUNLIN_BASE_CLOSE_REASON_H
#define DUNLIN_BASE_CLOSE_REASON_H

/* X(enumerator, label) */
#define CLOSE_REASONS(X)                                                                           \
    X(IDLE, "idle")                                                                                \
    X(CLIENT_LIMIT, "client_limit")                                                                \
    X(NO_LOGIN, "no_login")                                                                        \
    X(USER_REMOVED, "user_removed")                                                                \
    X(KILLED, "killed")                                                                            \
    X(PROTOCOL_ERROR, "protocol_error")                                                            \
    X(UNREAD_REPLIES, "unread_replies")                                                            \
    X(REPLY_MEMORY, "reply_memory")                                                                \
    X(LONG_PIPELINE, "long_pipeline")                                                              \
    X(SLOW_REQUEST, "slow_request")                                                                \
    X(INPUT_MEMORY, "input_memory")                                                                \
    X(STARTING, "starting")                                                                        \
    X(STOPPING, "stopping")                                                                        \
    X(NOT_READY, "not_ready")                                                                      \
    X(PEER_UNIDENTIFIED, "peer_unidentified")                                                      \
    X(PEER_REPLACED, "peer_replaced")                                                              \
    X(PEER_GIVEN_UP, "peer_given_up")                                                              \
    X(TLS_ERROR, "tls_error")                                                                      \
    X(TLS_TIMEOUT, "tls_timeout")                                                                  \
    X(TLS_LIMIT, "tls_limit")                                                                      \
    X(TLS_SETTINGS, "tls_settings")

#define CLOSE_ENUMERATOR(enumerator, label) CLOSE_##enumerator,
enum close_reason {
    CLOSE_NO_REASON, /* of the node's own: the client has sent QUIT, or ended its input */
    CLOSE_REASONS(CLOSE_ENUMERATOR) CLOSE_REASON_COUNT,
};
#undef CLOSE_ENUMERATOR

#endif
