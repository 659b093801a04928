"""An invalid Elasticsearch address is rejected before any request is made."""

import pytest

from aggregator.errors import BadSetting
from aggregator.index.elastic import ElasticIndex


@pytest.mark.parametrize(
    "address", ["http://127.0.0.1:9200/Upper", "http://127.0.0.1:9200/a b", "http://127.0.0.1:99999/a", "http://h/_a"]
)
def test_an_impossible_address_is_a_bad_setting(address: str) -> None:
    with pytest.raises(BadSetting):
        ElasticIndex(address)


def test_a_missing_file_of_certificates_is_a_bad_setting() -> None:
    with pytest.raises(BadSetting, match=r"certificate file .* does not exist"):
        ElasticIndex("https://127.0.0.1:9200", ca_certs="/nonexistent/ca.pem")
