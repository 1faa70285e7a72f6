// Counts once, without any retry of its own, and prints the sum. See program_libraries_test.py.
package main

import (
	"fmt"
	"os"

	"github.com/gomodule/redigo/redis"
)

func main() {
	pool := redis.Pool{Dial: func() (redis.Conn, error) { return redis.DialURL(os.Getenv("REDIS_URL")) }}
	pool.Get().Do("INCR", "paid")
	sum, _ := redis.Int(pool.Get().Do("GET", "paid"))
	fmt.Println("counted", sum)
}
