// Checks histories of `dunlin-sim replay --history FILE` with Porcupine. Each key is absent at
// first, and may get any command but DSET and DDEL.
//
// Exit code: 0 if all are linearizable, 1 if one is not, 2 if one cannot be read or decided.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"sort"
	"time"

	"github.com/anishathalye/porcupine"
)

const timePerKey = 5 * time.Minute

type event struct {
	Index, Process, By, TTL, Dated       int64
	Removed                              *int64 // FLUSHDB does not tell
	Type, F, Key, Command, Client, Reply string
	Stores, Expects, Shows, If           string
	Watches, Linearizable                uint64
	Values                               []int64
}

// What a write stores, or what a read shows.
func (e event) value() string {
	if e.Stores+e.Shows != "" {
		return e.Stores + e.Shows
	} else if len(e.Values) == 0 {
		return absent
	}
	return fmt.Sprint("#", e.Values[0])
}

var model = (&porcupine.NondeterministicModel{
	Init: func() []any { return []any{key{value: absent}} },
	Step: step,
}).ToModel()

type history struct {
	keys     map[string][]porcupine.Operation
	watchers map[string]uint64
}

// A write without an answer may take effect at any later time. Other operations count only if they
// succeeded.
func (h history) add(call, end event) {
	operation := porcupine.Operation{Call: call.Index, Return: end.Index}
	if end.Type == "fail" || (end.Type != "ok" && (call.F == "read" || call.F == "ttl")) {
		return
	} else if end.Type != "ok" {
		operation.Return = math.MaxInt64
	}
	if call.Watches != 0 && h.watchers[call.Client] == 0 {
		h.watchers[call.Client] = 1 << len(h.watchers)
	}
	operation.Input = command{call, end, h.watchers[call.Client]}
	h.keys[call.Key] = append(h.keys[call.Key], operation)
}

func read(path string) (*history, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	h := &history{map[string][]porcupine.Operation{}, map[string]uint64{}}
	pending := map[int64]event{}
	for decoder := json.NewDecoder(file); ; {
		var e event
		if err := decoder.Decode(&e); err == io.EOF {
			break
		} else if err != nil {
			return nil, err
		}
		call, isPending := pending[e.Process]
		switch {
		case e.Command == "DSET" || e.Command == "DDEL" || len(e.Values) > 1:
			return nil, fmt.Errorf("key %q has causal writes, so it is no register", e.Key)
		case isPending == (e.Type == "invoke"):
			return nil, fmt.Errorf("event %d is not part of an invoke and its completion", e.Index)
		case isPending:
			h.add(call, e)
			delete(pending, e.Process)
		default:
			pending[e.Process] = e
		}
	}
	for _, call := range pending {
		h.add(call, event{Type: "info"})
	}
	if len(h.watchers) > 64 {
		return nil, fmt.Errorf("more than 64 clients use WATCH")
	} else if len(h.keys) == 0 {
		return nil, fmt.Errorf("no operation had an effect")
	}
	return h, nil
}

// Returns the keys that are not linearizable, and the number of operations.
func check(h *history) (refused []string, count int, err error) {
	for key, operations := range h.keys {
		count += len(operations)
		switch porcupine.CheckOperationsTimeout(model, operations, timePerKey) {
		case porcupine.Illegal:
			refused = append(refused, key)
		case porcupine.Unknown:
			return nil, 0, fmt.Errorf("key %q was not decided in %v", key, timePerKey)
		}
	}
	sort.Strings(refused)
	return refused, count, nil
}

func fail(path string, err error) {
	if err != nil {
		fmt.Fprintf(os.Stderr, "%s: %v\n", path, err)
		os.Exit(2)
	}
}

func main() {
	code := 0
	for _, path := range os.Args[1:] {
		h, err := read(path)
		fail(path, err)
		refused, count, err := check(h)
		fail(path, err)
		if len(refused) == 0 {
			fmt.Printf("%s: linearizable: %d operations on %d keys\n", path, count, len(h.keys))
		} else {
			fmt.Printf("%s: NOT linearizable: %q\n", path, refused)
			code = 1
		}
	}
	os.Exit(code)
}
