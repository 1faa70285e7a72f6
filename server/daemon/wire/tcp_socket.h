/* tcp_socket: what the daemon tells the kernel about a TCP connection, and what it asks. Source:
 * tcp(7). */
#ifndef DUNLIN_SERVER_TCP_SOCKET_H
#define DUNLIN_SERVER_TCP_SOCKET_H

#include "engine/base/units.h"

/* An interval of 0 changes nothing. */
void tcp_socket_keep_alive(int descriptor, struct duration interval);
/* How long the connection was idle before the other side closed its sending side. */
struct duration tcp_socket_silence_before_end(int descriptor);
/* Time since data last arrived. */
uint32_t tcp_socket_milliseconds_since_data(int descriptor);
/* Whether the other side has closed or reset the connection, even if bytes are still unread. */
bool tcp_socket_has_ended(int descriptor);

#endif
