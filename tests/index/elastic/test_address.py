"""The address of a search server is parsed, and rejected if it is invalid, before any request is made."""

import pytest

from aggregator.errors import BadSetting
from aggregator.index import open_index
from aggregator.index.elastic import ElasticIndex
from aggregator.index.elastic.address import ElasticAddress, node_urls


@pytest.mark.parametrize(
    "address", ["http://127.0.0.1:9200/Upper", "http://127.0.0.1:9200/a b", "http://127.0.0.1:99999/a", "http://h/_a"]
)
def test_an_invalid_address_raises_bad_setting(address: str) -> None:
    with pytest.raises(BadSetting):
        ElasticIndex(address)


def test_a_missing_certificate_file_raises_bad_setting() -> None:
    with pytest.raises(BadSetting, match=r"certificate file .* does not exist"):
        ElasticIndex("https://127.0.0.1:9200", ca_certs="/nonexistent/ca.pem")


def test_several_nodes_share_the_user_the_prefix_and_the_name() -> None:
    address = ElasticAddress.parse("https://ada:a,b@one.example,Two.example:9201, [::1]:443/search/news")
    assert address.user == ("ada", "a,b")
    assert address.name == "news"
    assert address.hosted_url == ""
    assert node_urls(address.url) == [
        "https://one.example:9200/search",
        "https://two.example:9201/search",
        "https://[::1]:443/search",
    ]


@pytest.mark.parametrize(
    "address", ["https://a.example/news,https://b.example/news", "https://a.example/news,b.example", "https://a,/news"]
)
def test_a_malformed_list_of_nodes_is_rejected_with_an_example(address: str) -> None:
    with pytest.raises(BadSetting, match="https://A:9200,B:9200/NAME"):
        ElasticAddress.parse(address)


def test_only_https_without_a_port_may_be_a_hosted_service() -> None:
    assert ElasticAddress.parse("https://search.example/news").hosted_url == "https://search.example:443"
    assert not ElasticAddress.parse("https://search.example:9200/news").hosted_url
    assert not ElasticAddress.parse("http://search.example/news").hosted_url


@pytest.mark.parametrize("address", ["https://ada:sec/ret@search.example/news", "htps://ada:secret@search.example"])
def test_an_error_does_not_show_the_password(address: str) -> None:
    with pytest.raises(BadSetting) as error:
        open_index(address)
    assert "sec" not in str(error.value)
