// Measures compare-and-set and linearizable reads of Dunlin and etcd in turns, and prints medians.
// scripts/bench/consensus-benchmark builds and runs it.
package main

import (
	"flag"
	"fmt"
	"log"
	"sort"
	"strconv"
	"sync"
	"time"
)

var (
	dunlinProgram = flag.String("dunlin", "dunlin", "the program")
	etcdProgram   = flag.String("etcd", "etcd", "the program")
	parent        = flag.String("dir", "build", "where the nodes keep their data; it should be on a disk")
	port          = flag.Int("port", 17400, "the first of six ports")
	connections   = flag.Int("connections", 50, "spread over the nodes, each with one request at a time")
	length        = flag.Duration("time", 5*time.Second, "of one measurement")
	rounds        = flag.Int("rounds", 3, "each figure is the median of so many")
)

// After the kill, clients ask again this soon: etcd drops a request that went to a dead leader.
const patienceAfterKill = 250 * time.Millisecond

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// What one connection has seen.
type tally struct {
	latencies    []float64 // milliseconds, with the attempts that failed before
	wins, errors int
}

// A client adds 1 to the number in its key by compare-and-set, or only reads it.
type load struct {
	isHot, reads bool
	patience     time.Duration
	avoids       int // a node, or -1
	meanwhile    func()
}

func (l load) key(connection int) string {
	if l.isHot {
		return "hot"
	}
	return fmt.Sprint("key", connection)
}

func (l load) drive(s *session, key string, end time.Time) (t tally) {
	known := 0
	for begun := time.Now(); begun.Before(end); {
		var found string
		err := s.try(l.patience, func(c client) (err error) {
			if l.reads {
				found, err = c.get(key)
			} else {
				found, err = c.swap(key, strconv.Itoa(known), strconv.Itoa(known+1))
			}
			return err
		})
		if err != nil {
			t.errors++
			if time.Since(end) < time.Minute {
				continue
			}
		}
		must(err)
		number, err := strconv.Atoi(found)
		must(err)
		if !l.reads && number == known {
			t.wins++
			number++
		}
		now := time.Now()
		t.latencies = append(t.latencies, now.Sub(begun).Seconds()*1000)
		known, begun = number, now
	}
	return t
}

// The keys must add up to the swaps that were won, and at most those in doubt besides.
func (l load) verify(s *session, all tally) {
	sum := 0
	for i := 0; i < *connections && (i == 0 || !l.isHot); i++ {
		s.insist(func(c client) error {
			found, err := c.get(l.key(i))
			number, _ := strconv.Atoi(found)
			sum += number
			return err
		})
	}
	if sum < all.wins || sum > all.wins+all.errors {
		log.Fatalf("%s: %d swaps were won, and the keys add up to %d", s.cluster.name, all.wins, sum)
	}
}

type result struct {
	perSecond, winsPerSecond, p50, p99, longest, errors float64
	leastAnswered, leastWon                             float64 // of one connection, in % of the mean
}

func (l load) run(c *cluster) result {
	sessions, tallies := make([]*session, *connections), make([]tally, *connections)
	for i := range sessions {
		sessions[i] = &session{cluster: c, node: i % nodes}
		if l.avoids >= 0 {
			sessions[i].node = (l.avoids + 1 + i%(nodes-1)) % nodes
		}
		sessions[i].insist(func(cl client) error { return cl.put(l.key(i), "0") })
	}
	var group sync.WaitGroup
	begun := time.Now()
	for i := range sessions {
		group.Add(1)
		go func(i int) {
			defer group.Done()
			tallies[i] = l.drive(sessions[i], l.key(i), begun.Add(*length))
		}(i)
	}
	if l.meanwhile != nil {
		l.meanwhile()
	}
	group.Wait()
	seconds := time.Since(begun).Seconds()
	all, answered, won := tally{}, len(tallies[0].latencies), tallies[0].wins
	for _, t := range tallies {
		all = tally{append(all.latencies, t.latencies...), all.wins + t.wins, all.errors + t.errors}
		answered, won = least(answered, len(t.latencies)), least(won, t.wins)
	}
	l.verify(sessions[0], all)
	count, each := float64(len(all.latencies)), 100*float64(*connections)
	return result{count / seconds, float64(all.wins) / seconds, quantile(all.latencies, 0.5),
		quantile(all.latencies, 0.99), quantile(all.latencies, 1), float64(all.errors),
		each * float64(answered) / count, each * float64(won) / float64(all.wins)}
}

func least(a, b int) int {
	if a < b {
		return a
	}
	return b
}

func quantile(values []float64, share float64) float64 {
	sort.Float64s(values)
	return values[int(share*float64(len(values)-1))]
}

type figure struct {
	name  string
	value float64
}

func measure(s store) []figure {
	c := start(s)
	defer c.stop()
	usual := load{patience: 10 * time.Second, avoids: -1}
	hot, reads, hotReads := usual, usual, usual
	hot.isHot, reads.reads, hotReads.isHot, hotReads.reads = true, true, true, true
	own, shared, read, sharedRead := usual.run(c), hot.run(c), reads.run(c), hotReads.run(c)
	victim := c.victim()
	killed := load{patience: patienceAfterKill, avoids: victim, meanwhile: func() {
		time.Sleep(*length / 4)
		must(c.processes[victim].Process.Kill())
	}}.run(c)
	return []figure{
		{"compare-and-set, a key each: per second", own.perSecond},
		{"  median, ms", own.p50}, {"  p99, ms", own.p99},
		{"one hot key: attempts per second", shared.perSecond},
		{"  won per second", shared.winsPerSecond}, {"  longest wait, ms", shared.longest},
		{"  fewest answers of a client, % of the mean", shared.leastAnswered},
		{"  fewest wins of a client, % of the mean", shared.leastWon},
		{"linearizable reads, a key each: per second", read.perSecond},
		{"  median, ms", read.p50}, {"  p99, ms", read.p99},
		{"  of one key: per second", sharedRead.perSecond},
		{"errors in all of these", own.errors + shared.errors + read.errors + sharedRead.errors},
		{"kill -9 of the leader or an owner: longest wait, ms", killed.longest},
		{"  errors", killed.errors},
	}
}

func main() {
	flag.Parse()
	if *connections < 1 || *rounds < 1 || *length <= 0 || flag.NArg() > 0 {
		log.Fatal("it takes only options, and their numbers must be positive")
	}
	var measured [2][][]figure
	for round := 0; round < *rounds; round++ {
		for i, s := range []store{dunlin, etcd} {
			measured[i] = append(measured[i], measure(s))
		}
	}
	fmt.Printf("| %-52s | %9s | %9s | ratio |\n| --- | ---: | ---: | ---: |\n", "", dunlin.name, etcd.name)
	for row, first := range measured[0][0] {
		var medians [2]float64
		for i := range medians {
			var values []float64
			for _, figures := range measured[i] {
				values = append(values, figures[row].value)
			}
			medians[i] = quantile(values, 0.5)
		}
		ratio := ""
		if medians[1] > 0 {
			ratio = fmt.Sprintf("%.2f", medians[0]/medians[1])
		}
		fmt.Printf("| %-52s | %9.1f | %9.1f | %5s |\n", first.name, medians[0], medians[1], ratio)
	}
}
