"""A change of the cluster waits for keys whose only copy is lost, and says how to go on."""
import glob
import unittest

from real_cluster import ClusterTest, ReplyError, ask, ask_all, wait_until

KEYS = [f"key:{i}" for i in range(600)]
VALUE = b"a value of some length, so that there are blocks"
WAITS = "the moves wait for n2, whose disk has lost keys that have no other replica"


class LostKeysTest(ClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.cluster(3, "keyspaces: [{name: all, prefix: '', n: 1, r: 1, w: 1}]\n")
        self.at = ("--address", self.nodes.address)
        ask_all(self.nodes.port, [("SET", key, VALUE) for key in KEYS])
        self.nodes.stop("n2")
        table = max(glob.glob(f"{self.nodes.data('n2')}/*.table"))
        with open(table, "r+b") as file:
            file.seek(file.read().index(b"some length"))
            file.write(b"S")
        self.start()

    def start(self):
        self.nodes.launch("n2")
        wait_until(lambda: self.nodes.info("n2")["partitions_not_held"] == "0", "n2 is back")

    def read_all(self):
        """The values that the keys have, with "error" for those that answer with one."""
        values = set()
        for key in KEYS:
            try:
                values.add(ask(self.nodes.port, "GET", key))
            except ReplyError:
                values.add("error")
        return values

    def wait_for_operator(self, state):
        wait_until(lambda: self.nodes.info("n2").get("move_waits_for_lost_keys") == "1",
                   "n2 holds the move up")
        said = self.dunlin("cluster", "status", *self.at, code=state)
        self.assertIn(WAITS, said)
        self.assertIn("dunlin store repair --give-up", said)
        wait_until(lambda: self.read_all() == {VALUE, "error"}, "only the lost keys fail")

    def assert_given_up(self):
        wait_until(lambda: self.read_all() == {VALUE, None}, "the lost keys are absent")
        wait_until(lambda: "under way" not in self.dunlin("cluster", "plan", *self.at),
                   "the move has ended")

    def test_a_higher_n_waits_for_store_repair(self):
        wait_until(lambda: "error" in self.read_all() and
                   self.nodes.info("n2")["damages_beyond_healing"] != "0", "n2 knows of its loss")
        self.dunlin("cluster", "keyspace", "n=3", *self.at)
        self.assertIn("the moves may wait for n2", self.dunlin("cluster", "plan", *self.at))
        self.dunlin("cluster", "commit", "--wait", "1s", *self.at, code=3)
        self.wait_for_operator(state=4)  # at risk: the margins fall short of those of n = 3
        self.nodes.stop("n2")
        self.dunlin("store", "repair", "--give-up", "--yes", self.nodes.data("n2"))
        self.start()
        self.assert_given_up()

    def test_a_removal_finds_the_damage_and_waits_until_the_node_is_given_up(self):
        self.dunlin("cluster", "remove", "n2", "--now", *self.at)
        self.wait_for_operator(state=3)
        self.nodes.wait()
        self.nodes.stop("n2")
        self.assertIn("Keyspace all may lose writes",
                      self.dunlin("cluster", "give-up", "n2", "--now", *self.at, code=1))
        self.dunlin("cluster", "give-up", "n2", "--now", "--accept-loss", "--wait", *self.at)
        self.assert_given_up()


if __name__ == "__main__":
    unittest.main()
