#!/usr/bin/env python3
"""The Helm chart. tools/checks/operating.sh installs `helm` and runs this."""
import pathlib
import re
import subprocess
import unittest

import yaml

ROOT = pathlib.Path(__file__).resolve().parents[2]
CHART = ROOT / "packaging/helm/parley"


def helm(*words, values=None):
    return subprocess.run(["helm", *words, CHART, "--kube-version", "1.28.0", "--values", "-"],
                          input=yaml.dump(values or {}), capture_output=True, text=True,
                          check=False)


def objects_in(text):
    return {(x["kind"], x["metadata"]["name"]): x for x in yaml.safe_load_all(text) if x}


class Chart(unittest.TestCase):
    def render(self, release, **values):
        self.assertEqual(helm("lint", "--strict", values=values).returncode, 0)
        said = helm("template", release, values=values)
        self.assertEqual(said.returncode, 0, said.stderr)
        return objects_in(said.stdout)

    def test_it_gives_the_manifests(self):
        for nodes, name in (1, "one-node"), (3, "three-nodes"):
            text = "\n---\n".join((ROOT / f"packaging/kubernetes/{x}.yaml").read_text()
                                  for x in (name, "services"))
            self.assertEqual(self.render("parley", nodes=nodes), objects_in(text))

    def test_values_reach_the_pods_as_options_that_the_node_has(self):
        made = self.render("chat", nodes=5, secret="s3", ingress={"enabled": False}, env={
            "PARLEY_FILES": "s3://chat/files", "PARLEY_FILE_CACHE": 2_000_000,
            "PARLEY_S3_KEY_FILE": "/etc/parley-secrets/s3.key", "PARLEY_RESTORE": '/a "b": c'})
        self.assertNotIn(("Ingress", "chat"), made)
        pod = made["StatefulSet", "chat"]["spec"]["template"]["spec"]
        container, = pod["containers"]
        env = {x["name"]: x.get("value") for x in container["env"]}
        self.assertTrue(env["PARLEY_NODES"].endswith(", 5=chat-5.chat-nodes:7713"))
        self.assertEqual((env["PARLEY_FILE_CACHE"], env["PARLEY_RESTORE"]),
                         ("2000000", '/a "b": c'))
        self.assertEqual([x["secret"]["secretName"] for x in pod["volumes"]],
                         ["parley-nodes", "s3"])
        self.assertGreater(container["startupProbe"]["failureThreshold"], 300)
        known = re.findall(r"PARLEY_\w+", (ROOT / "docs/reference/options.md").read_text())
        self.assertLessEqual(set(env), set(known))

    def test_two_nodes_and_unknown_values_are_refused(self):
        for values in {"nodes": 2}, {"replicas": 3}:
            self.assertIn(next(iter(values)), helm("template", "chat", values=values).stderr)


if __name__ == "__main__":
    unittest.main()
