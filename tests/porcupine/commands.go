// What Redis does with one key, written from its documentation and not from the simulator's model.
// Time is left out: a key with a deadline may vanish at any moment.
package main

import (
	"fmt"
	"strconv"
	"strings"
)

// A value is "nil", "#12" for the text of write 12, or "#12+5" for its number plus 5.
const absent = "nil"

type key struct {
	value    string
	expires  bool
	watchers uint64 // clients whose WATCH has seen no change
}

type command struct {
	call, end event
	client    uint64 // its bit
}

func (k key) with(value string, expires bool) key {
	return key{value: value, expires: expires && value != absent}
}

func plus(value string, by int64) (sum string, isNumber bool) {
	if value == absent {
		value = "#0+0"
	}
	sign := strings.IndexAny(value, "+-")
	if sign < 0 {
		return value, false
	}
	number, _ := strconv.ParseInt(value[sign:], 10, 64)
	return fmt.Sprintf("%s%+d", value[:sign], number+by), true
}

// Whether PEXPIRE may set the deadline, and whether it may decline.
func (k key) datable(option string) (may, mayNot bool) {
	switch {
	case k.value == absent:
		return false, true
	case option == "NX":
		return !k.expires, k.expires
	case option == "XX":
		return k.expires, !k.expires
	case option == "GT":
		return k.expires, true
	case option == "LT":
		return true, k.expires
	}
	return true, false
}

// One way in which a command may end: the key afterwards, and whether the reply fits.
type outcome struct {
	key  key
	fits bool
}

func (c command) onlyIf(k key, condition bool, next key) []outcome {
	if condition {
		return []outcome{{next, c.end.Reply == "ok"}}
	}
	return []outcome{{k, c.end.Reply == "no"}}
}

func (c command) expire(k key, fitsDone, fitsDeclined bool) (outcomes []outcome) {
	may, mayNot := k.datable(c.call.If)
	if may {
		outcomes = append(outcomes, outcome{k.with(k.value, true), fitsDone})
	}
	if mayNot {
		outcomes = append(outcomes, outcome{k, fitsDeclined})
	}
	return outcomes
}

func (c command) add(k key) outcome {
	sum, isNumber := plus(k.value, c.call.By)
	if !isNumber {
		return outcome{k, c.end.Shows == "#0"}
	}
	return outcome{k.with(sum, k.expires), c.end.Shows == sum}
}

// Both do nothing to an absent key.
func (c command) showThen(k key, next key) []outcome {
	if k.value == absent {
		next = k
	}
	return []outcome{{next, c.end.Shows == k.value}}
}

func (c command) run(k key) []outcome {
	stored, exists := k.with(c.call.value(), c.call.TTL != 0), k.value != absent
	switch c.call.Command {
	case "GET", "DGET":
		k.watchers |= c.client * c.call.Watches
		return []outcome{{k, c.end.value() == k.value}}
	case "SET":
		return []outcome{{stored, true}}
	case "DEL":
		if !exists {
			stored = k
		}
		// Only a linearizable keyspace promises the count.
		isExact := c.call.Linearizable != 0 && c.end.Removed != nil
		return []outcome{{stored, !isExact || (*c.end.Removed == 1) == exists}}
	case "SET NX":
		return c.onlyIf(k, !exists, stored)
	case "SET XX":
		return c.onlyIf(k, exists, stored)
	case "SET IFEQ":
		return c.onlyIf(k, k.value == c.call.Expects, stored)
	case "DELIFEQ":
		return c.onlyIf(k, exists && k.value == c.call.Expects, stored)
	case "SET KEEPTTL":
		return []outcome{{k.with(stored.value, k.expires), true}}
	case "SET GET":
		return []outcome{{stored, c.end.Shows == k.value}}
	case "GETDEL":
		return c.showThen(k, stored)
	case "GETEX":
		return c.showThen(k, k.with(k.value, true))
	case "GETEX PERSIST":
		if !k.expires {
			return c.showThen(k, k)
		}
		return c.showThen(k, k.with(k.value, false))
	case "PERSIST":
		return c.onlyIf(k, k.expires, k.with(k.value, false))
	case "PEXPIRE":
		return c.expire(k, c.end.Reply == "ok", c.end.Reply == "no")
	case "INCRBY", "DECRBY":
		return []outcome{c.add(k)}
	case "MULTI":
		added := c.add(k)
		return c.expire(added.key, added.fits && c.end.Dated == 1, added.fits && c.end.Dated == 0)
	case "EXEC": // it may always say that the key has changed
		return append(c.onlyIf(k, k.watchers&c.client != 0, stored), c.onlyIf(k, false, k)...)
	}
	if c.call.F != "ttl" {
		panic("unknown command " + c.call.Command)
	}
	return []outcome{{k, (c.end.Reply == "-2") == !exists && (c.end.Reply == "-1") == (exists && !k.expires)}}
}

func step(state, input, _ any) (states []any) {
	c, k := input.(command), state.(key)
	outcomes := c.run(k)
	if k.expires {
		outcomes = append(outcomes, c.run(key{value: absent})...)
	}
	for _, o := range outcomes {
		if o.fits || c.end.Type != "ok" {
			states = append(states, o.key)
		}
	}
	return states
}
