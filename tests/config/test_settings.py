"""Loading and validating settings."""

import sys
from pathlib import Path

import pytest
from scrapy.settings import default_settings

import settings
from aggregator.config import Config
from aggregator.config.diagnostics import find_misspelled_settings
from aggregator.errors import BadSetting


def test_the_shipped_settings_are_complete() -> None:
    config = Config.load()
    assert config.index.startswith("embedded:/")
    assert config.archive_dir.is_absolute()


def test_environment_variables_override_the_settings_modules(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{tmp_path}")
    monkeypatch.setenv("AGGREGATOR_DOWNLOAD_DELAY", "0.25")
    config = Config.load()
    assert config.index == f"embedded:{tmp_path}"
    assert config.download_delay == 0.25


def test_a_mapping_is_parsed_as_json_and_an_empty_value_is_allowed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_ITEM_PIPELINES", '{"pipelines.read.Read": 100}')
    monkeypatch.setenv("AGGREGATOR_CONTACT", "")
    config = Config.load()
    assert config.item_pipelines == {"pipelines.read.Read": 100}
    assert config.contact == ""


def test_a_tilde_is_the_home_folder(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("AGGREGATOR_INDEX", "embedded:~/news")
    monkeypatch.setenv("AGGREGATOR_ARCHIVE_DIR", "~/pages")
    config = Config.load()
    assert config.index == f"embedded:{tmp_path / 'news'}"
    assert config.archive_dir == tmp_path / "pages"


def test_the_log_level_is_case_insensitive(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_LOG_LEVEL", "info")
    assert Config.load().log_level == "INFO"


@pytest.mark.parametrize("value", ["127.0.0.1:8901,localhost:8902", '["127.0.0.1:8901", "localhost:8902"]'])
def test_a_list_in_the_environment_is_json_or_comma_separated(monkeypatch: pytest.MonkeyPatch, value: str) -> None:
    monkeypatch.setenv("AGGREGATOR_ALLOWED_PRIVATE_HOSTS", value)
    assert Config.load().allowed_private_hosts == ("127.0.0.1:8901", "localhost:8902")


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("DOWNLOAD_DELAY", "-1", "DOWNLOAD_DELAY: .*greater than or equal to 0.*'-1'"),
        ("DOWNLOAD_DELAY", "soon", "DOWNLOAD_DELAY: .*'soon'"),
        ("TIMEZONE", "Mars/Olympus", "unknown time zone 'Mars/Olympus'; use a name such as Europe/London"),
        ("ALLOWED_PRIVATE_HOSTS", "localhost", "'localhost' is not host:port"),
        ("ALLOWED_PRIVATE_HOSTS", "[broken", "cannot be read|ALLOWED_PRIVATE_HOSTS"),
        ("READ_PROCESSES", "1.5", "READ_PROCESSES"),
        ("ITEM_PIPELINES", "{broken", "ITEM_PIPELINES: .*'{broken'"),
        ("ARCHIVE_DAYS", "30d", "ARCHIVE_DAYS: expected a whole number without a unit .got '30d'.; change it"),
        ("WEB_ADDRESS", "news.example", "WEB_ADDRESS: expected a URL such as https://news.example"),
    ],
)
def test_the_error_names_a_malformed_setting(
    monkeypatch: pytest.MonkeyPatch, name: str, value: str, message: str
) -> None:
    monkeypatch.setenv(f"AGGREGATOR_{name}", value)
    with pytest.raises(BadSetting, match=message):
        Config.load()


@pytest.mark.parametrize(
    ("value", "suggestion"), [("INDX", "INDEX"), ("ARCHIVE", "ARCHIVE_DIR"), ("TIME_ZONE", "TIMEZONE")]
)
def test_a_misspelt_environment_variable_is_rejected_with_a_suggestion(
    monkeypatch: pytest.MonkeyPatch, value: str, suggestion: str
) -> None:
    monkeypatch.setenv(f"AGGREGATOR_{value}", "var/other")
    with pytest.raises(BadSetting, match=f"unknown setting AGGREGATOR_{value}; did you mean AGGREGATOR_{suggestion}"):
        Config.load()


@pytest.mark.parametrize("name", ["DEBUG", "PORT", "SERVICE_HOST", "SERVICE_PORT", "PORT_8900_TCP_ADDR", "IMAGE"])
def test_unrelated_variables_with_the_same_prefix_are_ignored(monkeypatch: pytest.MonkeyPatch, name: str) -> None:
    monkeypatch.setenv(f"AGGREGATOR_{name}", "1")  # Kubernetes sets such variables for a service
    assert Config.load()


def test_every_missing_setting_is_named_at_once() -> None:
    with pytest.raises(BadSetting) as error:
        Config.load({"CONTACT": "desk@news.example"})
    assert "INDEX is not set; set it in settings/ or as AGGREGATOR_INDEX" in str(error.value)
    assert "ARCHIVE_DIR is not set" in str(error.value)


def test_the_api_key_is_hidden_in_the_repr(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_INDEX_API_KEY", "c2VjcmV0")
    assert "c2VjcmV0" not in repr(Config.load())


def test_scrapy_settings_are_not_reported_as_misspelt() -> None:
    known = {name.upper() for name in Config.model_fields}
    assert not find_misspelled_settings({name for name in vars(default_settings) if name.isupper()} - known, known)


def test_a_misspelt_project_setting_is_logged(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    project_settings = {name: value for name, value in vars(settings).items() if name.isupper()}
    monkeypatch.setattr("aggregator.config.settings._import_project_settings", lambda: project_settings)
    project_settings["TIMEZON"] = project_settings.pop("TIMEZONE")
    assert Config.load().timezone == Config.model_fields["timezone"].default
    assert "Unknown setting TIMEZON in settings/; did you mean TIMEZONE?" in caplog.text


def test_an_import_error_in_the_settings_names_the_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for part in ("settings", "pipelines"):
        (tmp_path / part).mkdir()
    (tmp_path / "scrapy.cfg").write_text("[settings]\ndefault = settings\n")
    (tmp_path / "settings" / "__init__.py").write_text("INDEX = undefined_name\n")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", list(sys.path))
    original_modules = {
        name: sys.modules.pop(name) for name in list(sys.modules) if name.partition(".")[0] == "settings"
    }
    try:
        with pytest.raises(BadSetting, match=rf"settings of '{tmp_path}' cannot be imported: name 'undefined_name'"):
            Config.load()
    finally:
        sys.modules.update(original_modules)


@pytest.mark.parametrize("name", ["TIMEZOME", "TIMEZON", "TIME_ZONE", "TIMEZOEN", "XIMEZONE"])
def test_a_name_one_letter_away_is_reported_beside_the_real_setting(name: str) -> None:
    assert find_misspelled_settings({name, "TIMEZONE"}, ["TIMEZONE"]) == {name: "TIMEZONE"}


@pytest.mark.parametrize("names", [{"MY_TIMEZONE"}, {"MY_TIMEZONE", "_TIMEZONE", "TIMEZONE_2", "TIMELINE", "TIMEZONE"}])
def test_a_projects_own_setting_is_not_reported(names: set[str]) -> None:
    assert not find_misspelled_settings(names, ["TIMEZONE"])
