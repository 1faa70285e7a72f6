#include "engine/store/store_marks.h"

#include "engine/store/store_rooms.h"

void store_lend_marks(struct store *store, struct mark_log *log) {
    store->marks = log;
}
