/* descriptor_limit: lets the process have as many files and sockets as the system allows. */
#ifndef DUNLIN_SERVER_DESCRIPTOR_LIMIT_H
#define DUNLIN_SERVER_DESCRIPTOR_LIMIT_H

#include <stdint.h>

/* Raises the soft limit to the hard one, and returns what is allowed now. */
uint64_t descriptors_raise(void);

#endif
