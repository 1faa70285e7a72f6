#!/bin/sh
# A rate limiter with two common bugs, and a test of it that passes:
#
#     dunlin-sim test -- sh limiter_test.sh

db() {
    redis-cli -u "$REDIS_URL" "$@" || redis-cli -u "$REDIS_URL" "$@"
}

allow() {
    hits=$(db INCR "hits:$1")
    [ "$hits" != 1 ] || db EXPIRE "hits:$1" 60 >/dev/null
    [ "$hits" -le 2 ]
}

if allow 17 && allow 17 && ! allow 17; then
    echo "ok 1 - allows two requests"
else
    echo "not ok 1 - allows two requests"
    exit 1
fi
