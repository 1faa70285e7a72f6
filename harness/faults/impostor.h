/* impostor: a node that has a member's name and settings, and must never be taken for that member.
 *
 *     copy             a copy of the member's disk, started beside it at an address of its own
 *     other_cluster    the same member of a second cluster born from the same files, at the
 *                      member's addresses. Only the identity tells the two apart
 *     wrong_secret     a copy at the member's addresses. Only the peers' secret tells them apart
 *
 * The oracle `isolation` reads what the impostor sends. Anything but handshakes and refusals is a
 * violation.
 *
 *     impostor_start_copy(impostor, node);
 *     impostor_end_copy(impostor);
 */
#ifndef DUNLIN_HARNESS_IMPOSTOR_H
#define DUNLIN_HARNESS_IMPOSTOR_H

#include "sim/world.h"

struct impostor;
struct injector;

struct impostor *impostor_create(struct injector *injector, uint32_t host);
void impostor_destroy(struct impostor *impostor);
struct program impostor_program(struct impostor *impostor);
/* There is one impostor at a time: starting one ends the previous one. */
void impostor_start_copy(struct impostor *impostor, uint32_t node);
/* The node is a founder, and is down. */
void impostor_start_foreigner(struct impostor *impostor, uint32_t node);
/* The node must be down. impostor_end_foreigner() ends this impostor too. */
void impostor_start_outsider(struct impostor *impostor, uint32_t node);
bool impostor_stands_for(const struct impostor *impostor, uint32_t node);
void impostor_end_copy(struct impostor *impostor);
void impostor_end_foreigner(struct impostor *impostor);

#endif
