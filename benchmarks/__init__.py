"""Benchmarks, each of which compares this project with other tools (peers). floors.toml has the minimum results."""

import sys
from importlib.machinery import ModuleSpec
from importlib.util import spec_from_file_location
from pathlib import Path

RENAMED_MODULES = {
    "benchmarks.addresses": "story_urls.py",
    "benchmarks.bench": "crawl_setup.py",
    "benchmarks.breaking": "fault_injection.py",
    "benchmarks.left_out": "held_out.py",
    "benchmarks.line": "crawl.py",
    "benchmarks.load": "search_speed.py",
    "benchmarks.peers.yardstick": "peers/baseline.py",
    "benchmarks.readers": "extractor_runs.py",
    "benchmarks.scores": "crawl_checks.py",
    "benchmarks.sizes": "commands.py",
    "benchmarks.systems": "taggers.py",
    "benchmarks.tagged": "tagging_scores.py",
    "benchmarks.watch": "resources.py",
    "benchmarks.works": "workloads.py",
}


class _RenamedModuleFinder:
    """Finds a module by its old name, for `import` and for `python -m`."""

    def find_spec(self, name: str, path: object, target: object = None) -> ModuleSpec | None:
        if name not in RENAMED_MODULES:
            return None
        return spec_from_file_location(name, Path(__file__).parent / RENAMED_MODULES[name])


sys.meta_path.append(_RenamedModuleFinder())
