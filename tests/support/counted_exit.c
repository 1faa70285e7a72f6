/* For coverage and profiles. The daemon and the simulator's children end by _exit(), which would
 * drop their counters. The linker's --wrap sends those calls here. */
void write_counters(void) __asm__("__gcov_dump");
[[noreturn]] void exit_at_once(int code) __asm__("__real__exit");
[[noreturn]] void exit_with_counters(int code) __asm__("__wrap__exit");

void exit_with_counters(int code) {
    write_counters();
    exit_at_once(code);
}
