"""A client that works through an upgrade, and checks each reply."""
import random
import threading

from nodes import YEAR_3000, Node, until

LARGE_BYTES = 3000  # such values go into value tables
HASH, SORTED_SET = "cas:upgrade-hash", "cas:upgrade-scores"


class Load(threading.Thread):
    """Writes, counts and reads through the nodes that run, and knows what each key must hold."""

    def __init__(self, nodes, has_consensus, prefixes_of=lambda name: [""]):
        """With `has_consensus`, it needs the keyspace cas: and numbered databases. Other keys begin
        with one of the prefixes of the node that is asked."""
        super().__init__(daemon=True)
        self.has_consensus, self.scores = has_consensus, {}
        self.prefixes_of = prefixes_of
        self.links = {node.name: Node(node.cluster, node.name) for node in nodes}
        self.running, self.lock = set(self.links), threading.Lock()
        self.expected, self.fields, self.problems, self.count = {}, {}, [], 0
        self.ends = threading.Event()

    def use_lock(self, link, key):
        """Takes it if it is free. Otherwise it must be refused, and its holder lets go."""
        holder = self.expected.get(key)
        is_granted = link.ask("SET", key, self.count, "NX", "EX", 9000) == "OK"
        if is_granted != (holder is None) or (holder and link.ask("DELIFEQ", key, holder) != 1):
            self.problems.append(f"{key} was not held by {holder}")
        self.expected[key] = str(self.count) if is_granted else None

    def request(self, link, chance):
        key, what = f"k{chance.randrange(200)}", chance.random()
        plain = chance.choice(self.prefixes_of(link.name))
        prefix = "cas:" if self.has_consensus and chance.random() < 0.3 else plain
        key = prefix + key
        if what < 0.1:
            key = f"{plain}causal{chance.randrange(5)}"
            context, *values = link.ask("DGET", key)
            if values != ([self.expected[key]] if key in self.expected else []):
                self.problems.append(f"{key} holds {values}, not {self.expected.get(key)}")
            link.ask("DSET", key, context, self.count)
            self.expected[key] = str(self.count)
        elif what < 0.2:
            key = f"{prefix}counter{chance.randrange(5)}"
            self.expected[key] = str(int(self.expected.get(key, 0)) + 1)
            if str(found := link.ask("INCR", key)) != self.expected[key]:
                self.problems.append(f"{key} counts {found}, not {self.expected[key]}")
        elif what < 0.3:
            link.ask("SET", key, self.count, *chance.choice([("PXAT", YEAR_3000), ("EX", 9000)]))
            self.expected[key] = str(self.count)
        elif what < 0.5:
            value = str(self.count).ljust(chance.choice([0, 0, 0, LARGE_BYTES]), "v")
            link.ask("SET", key, value)
            self.expected[key] = value
        elif what < 0.6:
            link.ask("DEL", key)
            self.expected[key] = None
        elif what < 0.65 and self.has_consensus:
            self.use_lock(link, f"cas:upgrade-lock{chance.randrange(3)}")
        elif what < 0.7 and self.has_consensus:
            field = f"field{chance.randrange(20)}"
            self.fields[field] = self.fields.get(field, 0) + 1
            if (found := link.ask("HINCRBY", HASH, field, 1)) != self.fields[field]:
                self.problems.append(f"{field} counts {found}, not {self.fields[field]}")
        elif what < 0.75 and self.has_consensus:
            member = f"member{chance.randrange(20)}"
            self.scores[member] = self.scores.get(member, 0) + 1
            found = link.ask_other_database("ZINCRBY", SORTED_SET, 1, member)
            if int(found) != self.scores[member]:
                self.problems.append(f"{member} scores {found}, not {self.scores[member]}")
        elif (found := link.ask("GET", key)) != self.expected.get(key):
            self.problems.append(f"{key} is {found}, not {self.expected.get(key)}")

    def run(self):
        chance = random.Random(1)
        while not self.ends.wait(0.002):
            with self.lock:
                name = chance.choice(sorted(self.running))
                try:
                    self.request(self.links[name], chance)
                except Exception as error:
                    self.problems.append(f"{name}: {error!r}")
                self.count += 1

    def use(self, node, is_running):
        with self.lock:
            self.links[node.name].client = None
            (self.running.add if is_running else self.running.discard)(node.name)

    def go_on(self):
        goal = self.count + 200
        until("the load goes on", lambda: self.count >= goal)

    def end(self):
        self.ends.set()
        self.join()

    def check(self, test, node):
        """After its end: no reply was wrong, and this node reads all that was written."""
        test.assertEqual(self.problems, [])
        test.assertEqual({key: node.ask("GET", key) for key in self.expected}, self.expected)
        test.assertEqual({field: int(node.ask("HGET", HASH, field)) for field in self.fields},
                         self.fields)
        test.assertEqual({member: int(node.ask_other_database("ZSCORE", SORTED_SET, member))
                          for member in self.scores}, self.scores)
