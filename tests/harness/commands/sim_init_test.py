"""What `dunlin-sim init` writes.   usage: sim_init_test.py DUNLIN_SIM

scripts/checks/check-workflows runs the whole workflows in bare systems.
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

import jsonschema
import yaml

SIM = os.path.abspath(sys.argv.pop(1))
WORKFLOWS = ("--github", "--gitlab", "--url", "/srv/dunlin", "--revision", "main")
NODE = """node: db1
password: hidden-password  # hidden-comment
peer_secret: hidden-secret
partitions: 16
databases: 4
users: [{name: hidden-user, password: hidden-too, allow: [read]}]
members:
  - {name: db1, address: "hidden-host:8000", datacentre: east}
  - {name: db2, address: "hidden-host:8001", datacentre: east}
  - {name: db3, address: "hidden-host:8002", datacentre: west}
keyspaces: [{n: 3, w: 3}, {name: cas, prefix: "cas:", linearizable: true}, {name: b, database: 2}]
"""


class Init(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / ".git").mkdir()

    def sim(self, *words, code=0, folder="."):
        done = subprocess.run([SIM, *words], cwd=self.root / folder, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def load(self, path):
        return yaml.safe_load((self.root / path).read_text())

    def files(self):
        return [path for path in self.root.rglob("*") if path.is_file()]

    def test_the_scenario_passes_fits_its_schema_and_fails_as_it_says(self):
        self.sim("init")
        self.assertNotRegex(self.sim("run", "scenarios", "--seeds", "1..5", "--pretty"),
                            "warning|note")
        path = self.root / "scenarios/one_crash.yaml"
        schema = path.parent / path.read_text().splitlines()[0].split("$schema=")[1]
        jsonschema.Draft7Validator(json.loads(schema.read_text())).validate(self.load(path))
        path.write_text(path.read_text().replace("nodes: random", "nodes: all"))
        self.sim("run", "scenarios", code=1)

    def test_a_nodes_cluster_is_taken_without_its_secrets(self):
        for text, taken in (NODE, "datacentre: west"), ("node: alone", "[alone]"):
            (self.root / "node.yaml").write_text(text)
            self.sim("init", "--config", "node.yaml")
            (self.root / "node.yaml").unlink()
            self.assertNotIn("warning", self.sim("run", "scenarios"))
            self.assertEqual([path for path in self.files() if "hidden" in path.read_text()], [])
            self.assertIn(taken, (self.root / "scenarios/our_cluster.yaml").read_text())
            (self.root / "scenarios/our_cluster.yaml").unlink()

    def test_nothing_is_overwritten(self):
        self.sim("init", *WORKFLOWS)
        for path in self.files():
            path.write_text("mine")
        self.assertIn("include:", self.sim("init", *WORKFLOWS))
        self.assertEqual([path.read_text() for path in self.files()], ["mine"] * 5)

    def test_the_workflow_goes_to_the_root_of_the_repository(self):
        (self.root / "tests").mkdir()
        self.sim("init", *WORKFLOWS, folder="tests")
        self.assertEqual(self.load(".github/workflows/dunlin.yml")["env"]["SCENARIOS"],
                         "tests/scenarios")

    def test_the_gitlab_job_takes_a_stage_that_the_project_has(self):
        for pipeline, stage in [("stages: [.pre, 'a: b', ship]\n", "a: b"),
                                ("\ufeffstages:\r\n  - build\r\n  - test\r\n", "test"),
                                ("stages: [build]\njob: {script: !reference [.a, b]}\n", "build"),
                                ("include: other.yml\n", ".post"), ("", "test"),
                                ("include: [{project: a/b, file: c.yml}]\n", ".post"),
                                ("spec: {inputs: {a: }}\n---\nstages: [build]\n", ".post"),
                                (".all: &all [build]\nstages: *all\n", "build"),
                                (".a: &a {stages: [build]}\n<<: *a\n", "build"),
                                (".a: &a {<<: {stages: [a]}}\n<<: [{}, *a, {stages: [b]}]\n", "a"),
                                ("<<: {stages: [a]}\nstages: [b]\n", "b"),
                                ("stages: [a]\n<<: {stages: [b]}\n", "b"),
                                ("<<: {include: other.yml}\n", ".post"),
                                ("a: &a {<<: *a}\n", ".post"), ("? [a]\n: b\n", ".post"),
                                ("a0: &a0 [x]\n" + "".join(
                                    f"a{i + 1}: &a{i + 1} [*a{i}, *a{i}]\n" for i in range(60)),
                                 ".post"),
                                ("job: {<<: {stages: [a]}}\n", "test"),
                                ("stages: [[build], [ship]]\n", ".post"),
                                ("include: [{local: /.gitlab/dunlin.yml}]\n", "test"),
                                ("job: {script: [make]}\n", "test")]:
            (self.root / ".gitlab-ci.yml").write_text(pipeline)
            (self.root / ".gitlab/dunlin.yml").unlink(missing_ok=True)
            self.sim("init", *WORKFLOWS)
            self.assertEqual(self.load(".gitlab/dunlin.yml")["dunlin-scenarios"]["stage"], stage)

    def test_the_advice_for_gitlab_keeps_the_projects_own_includes(self):
        for pipeline, advice in [("job: {script: [make]}", ["It needs this line"]),
                                 ("include: a.yml", ["Its list `include` needs this entry"]),
                                 ("<<: {include: a.yml}", ["Its list `include` needs this entry"]),
                                 ("include: {<<: {local: .gitlab/dunlin.yml}}", []),
                                 ("include: [a.yml, .gitlab/dunlin.yml]", [])]:
            (self.root / ".gitlab-ci.yml").write_text(pipeline)
            said = self.sim("init", *WORKFLOWS).splitlines()
            self.assertEqual([line.split(":")[0] for line in said if "needs" in line], advice)

    def test_users_text_stays_text_and_each_night_has_new_seeds(self):
        odd = "-it's \"$HOME\": `id` #1 @URL@ *"
        self.sim("init", "--github", "--gitlab", "--url", odd, "--revision", "1e10", "--", odd)
        job = self.load(".gitlab/dunlin.yml")["dunlin-scenarios"]
        for name, value in ("SCENARIOS", odd), ("DUNLIN_URL", odd), ("DUNLIN_REVISION", "1e10"):
            self.assertEqual(self.load(".github/workflows/dunlin.yml")["env"][name], value)
            self.assertEqual(job["variables"][name], {"value": value, "expand": False})
        program = self.root / ".dunlin/bin/dunlin-sim"
        program.parent.mkdir(parents=True)
        program.write_text('#!/bin/sh\nprintf "%s\\n" "$2" "$4"')
        program.chmod(0o755)
        for event, number, seeds in (("push", "1", "1..50"), ("schedule", "1", "1001..2000"),
                                     ("schedule", "2", "2001..3000")):
            said = subprocess.check_output(
                job["script"][0], shell=True, cwd=self.root, text=True,
                env={"SCENARIOS": odd, "EVENT": event, "RUN_NUMBER": number})
            self.assertEqual(said.splitlines(), ["./" + odd, seeds])

    def test_a_refusal_leaves_no_file(self):
        for words, why in ((["--github"], "needs --url"), (["--url", "x"], "go with --github"),
                           (["--config", "missing"], "No such file"),
                           (["--github", "--url", "https://token@example.org/d"], "login"),
                           ([*WORKFLOWS, "${{ github.token }}"], "without ${{")):
            self.assertIn(why, self.sim("init", *words, code=2))
            self.assertEqual(self.files(), [])


if __name__ == "__main__":
    unittest.main()
