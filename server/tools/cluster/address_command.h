/* address_command: `dunlin cluster address`, which shows where members are, or tells every node
 * where some have moved. It needs no majority: each node corrects its own address book
 * (engine/node/shape/address_book.h), and the map follows. */
#ifndef DUNLIN_SERVER_ADDRESS_COMMAND_H
#define DUNLIN_SERVER_ADDRESS_COMMAND_H

/* argv[0] is "address". Returns the exit code. */
int run_cluster_address(int argc, char **argv);

#endif
