// A client of failover_test.py, which explains it.
package main

import (
	"fmt"
	"os"
	"strings"
	"time"

	redis "gopkg.in/redis.v5"
)

func main() {
	// Three retries are the default from release 8 on.
	db := redis.NewFailoverClient(&redis.FailoverOptions{MasterName: "any", MaxRetries: 3,
		SentinelAddrs: strings.Split(os.Getenv("DUNLIN_NODES"), ",")})
	for number := 0; ; number++ {
		if err := db.Set("go-redis", number, 0).Err(); err != nil {
			fmt.Println("failed:", err)
		} else {
			fmt.Println("ok")
		}
		time.Sleep(5 * time.Millisecond)
	}
}
