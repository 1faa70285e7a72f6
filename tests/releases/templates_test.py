"""The nodes' files that the last release wrote still load, and today's repeat no default.

RELEASE/files/ has what that release's `dunlin init`, package and Kubernetes manifest gave a node.
"""
import pathlib
import re
import shutil
import sys
import unittest

import yaml

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "server/tools"))
from real_cluster import Cluster, ClusterTest, ask_all  # noqa: E402

PACKAGING = HERE.parents[1] / "server/packaging"


class Templates(ClusterTest):
    def test_the_files_of_the_last_release_load_without_a_warning(self):
        folder = pathlib.Path(shutil.copytree(HERE / "0.9/files", f"{self.directory}/files"))
        self.dunlin("certificate", "authority", "--out", folder)
        self.dunlin("certificate", "node", "n1", "db1.example", "--authority", folder)
        secret = folder / "secret"
        secret.write_text("of a pod")
        of_a_pod = "--node", "dunlin-0", "--password-file", secret, "--peer-secret-file", secret
        for name in "init", "init_join", "init_one_node", "package", "kubernetes":
            with self.subTest(name):
                said = self.dunlin("serve", "--check", "--config", folder / f"{name}.yaml",
                                   "--dir", folder, *(of_a_pod if name == "kubernetes" else ()))
                self.assertRegex(said, r"\A[^\n]*: valid, for node [^\n]*\n\Z")

    def test_a_node_serves_by_the_packaged_file_of_the_last_release(self):
        nodes = self.enterContext(Cluster(self.directory, 1))
        self.dunlin("serve", "--found", "--dir", nodes.data("n1"))
        nodes.spawn("n1", nodes.program, "serve", "--config", str(HERE / "0.9/files/package.yaml"),
                    "--dir", nodes.data("n1"), "--listen", nodes.address,
                    "--listen-peers", f"127.0.0.1:{nodes.ports['n1'][1]}")
        nodes.wait()
        self.assertEqual(ask_all(nodes.port, [("SELECT", 15), ("HSET", "cas:a", "f", 1),
                                              ("DBSIZE",)]), [b"OK", 1, 1])
        self.assertIn("of cluster dunlin", nodes.log("n1"))

    def test_no_template_repeats_a_default(self):
        defaults = dict(re.findall(r"^\| `(\w+)` \| (.*?) \|", self.dunlin("settings"), re.M))
        self.dunlin("init", "db1.example", "--out", self.directory)
        *_, pods = yaml.safe_load_all((PACKAGING / "kubernetes/dunlin.yaml").read_text())
        for text in (pathlib.Path(self.directory, "n1.yaml").read_text(),
                     (PACKAGING / "dunlin.yaml").read_text(),
                     pods["spec"]["template"]["metadata"]["annotations"]["dunlin.yaml"]):
            file = yaml.safe_load(text)
            given = {**file, **file.get("store", {}), **file.get("timing", {})}
            repeated = {key for key in given if str(given[key]).lower() == defaults.get(key)}
            self.assertLessEqual(repeated, {"listen", "listen_peers"})
            self.assertLessEqual(set(file) - set(defaults), {
                "cluster", "node", "members", "keyspaces", "users", "tls", "timing", "password",
                "password_file", "peer_secret", "peer_secret_file"})


if __name__ == "__main__":
    unittest.main()
