// Checks histories of `dunlin-sim replay --history FILE` with Porcupine. Each key is a register
// that is empty at first, and may be written only with SET and DEL.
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
	Index, Process        int64
	Type, F, Key, Command string
	Values                []int64
}

// Each SET has a number of its own, and 0 stands for an absent key.
func (e event) value() int64 {
	if len(e.Values) == 0 {
		return 0
	}
	return e.Values[0]
}

type access struct {
	writes bool
	value  int64
}

var register = porcupine.Model{
	Init: func() any { return int64(0) },
	Step: func(state, input, _ any) (bool, any) {
		a := input.(access)
		return a.writes || state == a.value, a.value
	},
}

type history map[string][]porcupine.Operation

// A write without an answer may take effect at any later time. Other operations count only if they
// succeeded.
func (h history) add(call, end event) {
	operation := porcupine.Operation{Call: call.Index, Return: end.Index}
	switch {
	case call.F != "read" && end.Type != "fail":
		operation.Input = access{writes: true, value: call.value()}
		if end.Type != "ok" {
			operation.Return = math.MaxInt64
		}
	case end.Type == "ok":
		operation.Input = access{value: end.value()}
	default:
		return
	}
	h[call.Key] = append(h[call.Key], operation)
}

func read(path string) (history, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	h, pending := history{}, map[int64]event{}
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
	if len(h) == 0 {
		return nil, fmt.Errorf("no operation had an effect")
	}
	return h, nil
}

// Returns the keys that are not linearizable, and the number of operations.
func check(h history) (refused []string, count int, err error) {
	for key, operations := range h {
		count += len(operations)
		switch porcupine.CheckOperationsTimeout(register, operations, timePerKey) {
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
			fmt.Printf("%s: linearizable: %d operations on %d keys\n", path, count, len(h))
		} else {
			fmt.Printf("%s: NOT linearizable: %q\n", path, refused)
			code = 1
		}
	}
	os.Exit(code)
}
