/* play_server: serves the playground on loopback, with libmicrohttpd.
 *
 *     GET  /TOKEN/       the page
 *     POST /TOKEN/run    play_run() in a child process, which ends if the browser hangs up
 *
 * The random token keeps other users of the machine out. The checks of Host and Origin keep other
 * sites out, even those that have been shown a link with the token.
 */
#ifndef DUNLIN_REPORTS_PLAY_SERVER_H
#define DUNLIN_REPORTS_PLAY_SERVER_H

#include "engine/base/bytes.h"

/* Prints the address, and serves until SIGINT or SIGTERM. Port 0 takes a free port. False if the
 * server cannot listen; standard error then says why. */
bool play_serve(struct bytes page, uint16_t port);

#endif
