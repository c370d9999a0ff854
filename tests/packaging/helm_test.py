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

    def pod_of(self, made):
        return made["StatefulSet", "chat"]["spec"]["template"]

    def test_env_replaces_each_variable_of_the_chart(self):
        def variables(**env):
            made = self.render("chat", metrics={"enabled": True}, env=env)
            return self.pod_of(made)["spec"]["containers"][0]["env"]
        names = sorted(x["name"] for x in variables())
        self.assertEqual(variables(**dict.fromkeys(names, False)),
                         [{"name": x, "value": "false"} for x in names])

    def test_values_place_the_pods_and_give_them_logins_and_a_port_for_metrics(self):
        given = {"imagePullSecrets": [{"name": "registry"}], "nodeSelector": {"disk": "fast"},
                 "tolerations": [{"key": "chat", "operator": "Exists"}]}
        role = {"eks.amazonaws.com/role-arn": "arn:aws:iam::1:role/chat"}
        made = self.render("chat", **given, serviceAccount={"create": True, "annotations": role},
                           metrics={"enabled": True}, podAnnotations={"prometheus.io/port": 7712})
        pod = self.pod_of(made)
        self.assertEqual({x: pod["spec"][x] for x in given}, given)
        self.assertEqual(pod["metadata"]["annotations"], {"prometheus.io/port": "7712"})
        self.assertEqual(pod["spec"]["serviceAccountName"], "chat")
        self.assertEqual(made["ServiceAccount", "chat"]["metadata"]["annotations"], role)
        self.assertIn({"name": "metrics", "port": 7712},
                      made["Service", "chat-nodes"]["spec"]["ports"])
        made = self.render("chat", serviceAccount={"name": "mine"})
        self.assertEqual(self.pod_of(made)["spec"]["serviceAccountName"], "mine")
        self.assertNotIn(("ServiceAccount", "mine"), made)

    def test_gateways_get_a_route_to_the_clients_port_in_place_of_the_ingress(self):
        gateways = [{"name": "public", "namespace": "gateways"}]
        made = self.render("chat", gateways=gateways, ingress={"host": "talk.example.org"})
        self.assertNotIn(("Ingress", "chat"), made)
        port, = (x["port"] for x in made["Service", "chat"]["spec"]["ports"]
                 if x["name"] == "clients")
        self.assertEqual(made["HTTPRoute", "chat"]["spec"], {
            "parentRefs": gateways, "hostnames": ["talk.example.org"],
            "rules": [{"backendRefs": [{"name": "chat", "port": port}],
                       "timeouts": {"request": "0s"}}]})

    def test_the_ingress_has_the_settings_of_the_manuals_nginx(self):
        nginx = dict(re.findall(r"(\w+) (\w+?)s?;", (ROOT / "docs/proxies/nginx.conf").read_text()))
        self.assertEqual(self.render("chat")["Ingress", "chat"]["metadata"]["annotations"], {
            "nginx.ingress.kubernetes.io/proxy-read-timeout": nginx["proxy_read_timeout"],
            "nginx.ingress.kubernetes.io/proxy-request-buffering": nginx["proxy_request_buffering"],
            "nginx.ingress.kubernetes.io/proxy-body-size": nginx["client_max_body_size"]})

    def test_two_nodes_and_unknown_values_are_refused(self):
        for values in {"nodes": 2}, {"replicas": 3}:
            self.assertIn(next(iter(values)), helm("template", "chat", values=values).stderr)


if __name__ == "__main__":
    unittest.main()
