/* The writers that the simulator shares with the daemon. */
#include "server/text/quoting.h"
