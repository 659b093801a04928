import subprocess
import sys

import pytest


@pytest.mark.parametrize("module", ["spiders.base", "pipeline.components.processor", "pipeline.reprocess.pipelines"])
def test_spiders_crawls_and_replays_register_the_adapter_once(module):
    code = f"import aggregator.{module}, itemadapter; print(*itemadapter.ItemAdapter.ADAPTER_CLASSES)"
    result = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert result.stdout.count("ItemFieldsAdapter") == 1
    assert result.stdout.index("ItemFieldsAdapter") < result.stdout.index("DataclassAdapter")
