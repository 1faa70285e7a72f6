// Four goroutines each sleep for ten seconds, and then append a random byte.
package main

import (
	"crypto/rand"
	"os"
	"runtime"
	"time"

	redis "gopkg.in/redis.v5"
)

func main() {
	db := redis.NewClient(&redis.Options{Addr: "localhost:" + os.Getenv("REDIS_PORT")})
	done := make(chan int64)
	for i := 0; i < 4; i++ {
		go func() {
			token := make([]byte, 1)
			rand.Read(token)
			time.Sleep(10 * time.Second)
			runtime.GC()
			done <- db.Append("cas:log", string(token)).Val()
		}()
	}
	println("sum", <-done+<-done+<-done+<-done)
}
