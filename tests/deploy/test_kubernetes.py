"""The Kubernetes manifests are valid, hardened and consistent."""

import re
import shlex
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import kubernetes_validate  # type: ignore[import-untyped]
import pytest
import typer.main
import yaml  # type: ignore[import-untyped]

from aggregator.cli import app
from aggregator.config import Config
from aggregator.web import monitor

FOLDER = Path(__file__).parents[2] / "deploy" / "kubernetes"
OLDEST_VERSION, NEWEST_VERSION = "1.30", "1.36"
FILES = sorted(FOLDER.glob("*.yaml"))
DOCUMENTS: list[dict[str, Any]] = [document for path in FILES for document in yaml.safe_load_all(path.read_text())]
DOCUMENT_PARAMS = [
    pytest.param(document, id=f"{document['kind']}-{document['metadata']['name']}") for document in DOCUMENTS
]


def list_pod_templates() -> Iterator[Any]:
    """Yield each pod template as a test parameter, named after its workload."""
    for document in DOCUMENTS:
        spec = document.get("spec", {})
        template = spec.get("jobTemplate", {}).get("spec", spec).get("template")
        if template:
            yield pytest.param(template, id=document["metadata"]["name"])


PODS = [*list_pod_templates()]


@pytest.mark.parametrize("version", [OLDEST_VERSION, NEWEST_VERSION])
@pytest.mark.parametrize("document", DOCUMENT_PARAMS)
def test_the_manifest_matches_the_kubernetes_schema(document: dict[str, Any], version: str) -> None:
    kubernetes_validate.validate(document, version, strict=True)


def test_all_resources_are_in_one_namespace_and_have_unique_names() -> None:
    (namespace,) = (document["metadata"]["name"] for document in DOCUMENTS if document["kind"] == "Namespace")
    assert {document["metadata"]["namespace"] for document in DOCUMENTS if document["kind"] != "Namespace"} == {
        namespace
    }
    assert len({(document["kind"], document["metadata"]["name"]) for document in DOCUMENTS}) == len(DOCUMENTS)


@pytest.mark.parametrize("template", PODS)
def test_a_pod_is_hardened(template: dict[str, Any]) -> None:
    spec = template["spec"]
    assert spec["automountServiceAccountToken"] is False
    assert spec["securityContext"]["runAsNonRoot"] is True
    assert spec["securityContext"]["runAsUser"] == 10001
    assert spec["securityContext"]["seccompProfile"] == {"type": "RuntimeDefault"}
    for container in spec["containers"]:
        context = container["securityContext"]
        assert context["readOnlyRootFilesystem"] is True
        assert context["allowPrivilegeEscalation"] is False
        assert context["capabilities"] == {"drop": ["ALL"]}
        assert {"cpu", "memory"} <= container["resources"]["requests"].keys()
        assert "memory" in container["resources"]["limits"]
        assert {mount["mountPath"] for mount in container["volumeMounts"]} == {"/project/var", "/tmp"}


@pytest.mark.parametrize("template", PODS)
def test_the_config_maps_and_volume_claims_of_a_pod_exist(template: dict[str, Any]) -> None:
    names = {(document["kind"], document["metadata"]["name"]) for document in DOCUMENTS}
    for container in template["spec"]["containers"]:
        configs = [source["configMapRef"]["name"] for source in container["envFrom"] if "configMapRef" in source]
        assert {("ConfigMap", name) for name in configs} <= names
        assert "env" not in container  # values come from the Secret or the ConfigMap
    claims = [
        volume["persistentVolumeClaim"]["claimName"]
        for volume in template["spec"]["volumes"]
        if "persistentVolumeClaim" in volume
    ]
    assert {("PersistentVolumeClaim", name) for name in claims} <= names


def test_the_manifests_contain_no_secrets() -> None:
    assert not [document for document in DOCUMENTS if document["kind"] == "Secret"]
    (config,) = (document["data"] for document in DOCUMENTS if document["kind"] == "ConfigMap")
    known = {f"AGGREGATOR_{name.upper()}" for name in Config.model_fields}
    assert set(config) <= known
    assert not [name for name in config if re.search("KEY|PASSWORD|BROKER|INDEX$", name)]


def test_every_selector_matches_a_pod() -> None:
    labels = [template.values[0]["metadata"]["labels"] for template in PODS]
    for document in DOCUMENTS:
        selector = document.get("spec", {}).get("selector") or {}
        required_labels = selector.get("matchLabels", selector if document["kind"] == "Service" else {})
        if required_labels:
            assert [pod_labels for pod_labels in labels if required_labels.items() <= pod_labels.items()], document[
                "metadata"
            ]["name"]


def test_the_probes_use_existing_routes() -> None:
    (serve,) = (template.values[0] for template in PODS if template.id == "serve")
    (container,) = serve["spec"]["containers"]
    paths = {container[probe]["httpGet"]["path"] for probe in ("startupProbe", "readinessProbe", "livenessProbe")}
    assert paths == {"/readyz", "/healthz"}
    assert container["startupProbe"]["httpGet"]["path"] == "/healthz"  # an index outage must not restart pods
    assert paths <= {route.path for route in monitor.router.routes}  # type: ignore[attr-defined]


@pytest.mark.parametrize("template", PODS)
def test_a_pod_runs_an_existing_command_with_valid_options(template: dict[str, Any]) -> None:
    commands: Any = typer.main.get_command(app)
    for container in template["spec"]["containers"]:
        name, *options = (
            shlex.split(container["args"][-1].partition("aggregator ")[2].partition(" ||")[0]) or (container["args"])
        )
        if name == "$what":  # both `crawl` and `job`
            name = "crawl"
        known = {option for parameter in commands.commands[name].params for option in parameter.opts}
        assert {option for option in options if option.startswith("-")} <= known


def test_network_traffic_is_denied_by_default() -> None:
    policies = {
        document["metadata"]["name"]: document["spec"] for document in DOCUMENTS if document["kind"] == "NetworkPolicy"
    }
    assert policies["nobody"] == {"podSelector": {}, "policyTypes": ["Ingress", "Egress"]}
    outside = policies["outside"]["egress"][0]["to"][0]["ipBlock"]
    assert {"10.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.168.0.0/16"} <= set(outside["except"])


def test_serve_may_fetch_pictures_from_public_addresses() -> None:
    (outside,) = (document["spec"] for document in DOCUMENTS if document["metadata"]["name"] == "outside")
    selector = {rule["key"]: rule["values"] for rule in outside["podSelector"]["matchExpressions"]}
    assert "serve" in selector["app.kubernetes.io/component"]
    assert {80, 443} <= {port["port"] for port in outside["egress"][0]["ports"]}


@pytest.mark.parametrize("template", PODS)
def test_every_pod_may_reach_a_hosted_index(template: dict[str, Any]) -> None:
    (outside,) = (document["spec"] for document in DOCUMENTS if document["metadata"]["name"] == "outside")
    labels = template["metadata"]["labels"]
    assert all(labels[rule["key"]] in rule["values"] for rule in outside["podSelector"]["matchExpressions"])


def test_the_documented_commands_apply_every_file_and_the_two_schedulers_separately() -> None:
    lines = (FOLDER.parents[1] / "docs" / "containers.md").read_text(encoding="utf-8").splitlines()
    commands = [
        {Path(name).name for name in re.findall(r"-f (\S+)", line)} for line in lines if "kubectl apply" in line
    ]
    assert set().union(*commands) == {path.name for path in FILES}
    assert {"crawl.yaml"} in commands


@pytest.mark.parametrize(("statuses", "expected"), [("0 0", 0), ("3 3", 0), ("1 0", 1), ("3 1", 1)])
def test_a_site_that_failed_does_not_fail_the_job(tmp_path: Path, statuses: str, expected: int) -> None:
    (crawl,) = (template.values[0] for template in PODS if template.id == "crawl")
    (container,) = crawl["spec"]["containers"]
    crawl_status, job_status = statuses.split()
    program = tmp_path / "aggregator"
    program.write_text(
        f'#!/bin/sh\ntest "$2" = --due || exit 9\ntest $1 = crawl && exit {crawl_status}\nexit {job_status}\n'
    )
    program.chmod(0o755)
    path = {"PATH": f"{tmp_path}:/usr/bin:/bin"}
    assert subprocess.run([*container["command"], *container["args"]], env=path).returncode == expected
