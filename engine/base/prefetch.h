/* prefetch: asks the processor for the cache line of an address, which need not be valid.
 *
 *     prefetch(&table->slots[hash & mask]);
 */
#ifndef DUNLIN_BASE_PREFETCH_H
#define DUNLIN_BASE_PREFETCH_H

/* gcc takes a function that only prefetches for one without any effect, and drops its calls. The
 * empty statement of assembly counts as an effect. */
static inline void prefetch(const void *address) {
    __builtin_prefetch(address);
    __asm__ volatile("");
}

#endif
