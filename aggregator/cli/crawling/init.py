"""`aggregator init`."""

import sys
from collections.abc import Collection
from difflib import get_close_matches
from pathlib import Path
from shlex import quote
from typing import Annotated

import typer

from aggregator.cli.arguments.completion import complete_site
from aggregator.cli.terminal.output import print_lines, print_message
from aggregator.config import project
from aggregator.config.settings import ENGLISH, list_digest_languages
from aggregator.crawl.specs.loading import scan_sites
from aggregator.errors import BadInput
from aggregator.fetch.identity import user_agent
from aggregator.index.elastic.address import ElasticAddress
from aggregator.index.open import is_server_address
from aggregator.utils.files import flush_tree, report_write_errors
from aggregator.utils.machine_zone import describe_zone_mismatch
from aggregator.watch.hours import normalise_timezone

CONTACT_QUESTION = (
    "How can the sites that you crawl contact you? Enter a URL or mail address, or nothing to decide later"
)


def create_project(
    folder: Annotated[Path, typer.Argument(metavar="DIR", help="A new or empty directory.")],
    sites: Annotated[
        list[str] | None,
        typer.Option(
            "--site", "-s", metavar="NAME", help="Include this site. Can be repeated.", autocompletion=complete_site
        ),
    ] = None,
    languages: Annotated[
        list[str] | None,
        typer.Option("--language", "-l", metavar="CODE", help="Include the sites in this language. Can be repeated."),
    ] = None,
    contact: Annotated[
        str, typer.Option("--contact", metavar="ADDRESS", help="Your URL or mail address, which crawled sites see.")
    ] = "",
    empty: Annotated[bool, typer.Option("--empty", help="Include no built-in site, to crawl only your own.")] = False,
    timezone: Annotated[str, typer.Option(metavar="ZONE", help="Your time zone, such as Europe/London.")] = "UTC",
    index: Annotated[
        str | None,
        typer.Option(
            metavar="URL",
            help="Store the stories on Elasticsearch or OpenSearch, at https://HOST:9200/NAME. "
            "Default: an embedded index in the project.",
        ),
    ] = None,
) -> None:
    """Create a project with its own settings, pipelines and spiders.

    Inside the new directory, `aggregator` and `scrapy` use the project's settings and spiders. Without `--site` or
    `--language`, the command asks which built-in sites to include, and for your contact address. If it does not run in
    a terminal, it asks nothing and includes all sites. A built-in site that forbids all crawlers is crawled only if you
    name it, as with `--site`.

    Examples:

        aggregator init gossip && cd gossip && aggregator doctor

        aggregator init gossip --empty --index http://localhost:9200/stories

        aggregator init chismes --language es --site tmz --timezone America/Mexico_City
    """
    if empty and (sites or languages):
        raise BadInput("--empty includes no built-in site; leave it out, or leave out --site and --language")
    timezone = normalise_timezone(timezone)
    index = "" if index is None else _validate_index(index)
    if not sites and not languages and not empty and sys.stdin.isatty():
        sites, languages = _prompt_for_sites()
        contact = contact or typer.prompt(CONTACT_QUESTION, default="", show_default=False, err=True)
    contact = contact.strip()
    user_agent(contact)  # rejects one that cannot be sent
    modules = () if empty else _spider_modules(sites or (), languages or ())
    paths = project.write(folder, modules, contact=contact, timezone=timezone, index=index)
    with report_write_errors(folder):
        flush_tree(folder)
    print_lines(map(str, paths))
    _explain_credentials(index)
    if mismatch := describe_zone_mismatch(timezone):
        print_message(mismatch)
    _mention_digest_language(languages or ())
    _print_next_steps(folder, contact, has_sites=not empty)


def _validate_index(address: str) -> str:
    """Return the address of an index if its form is right. No server is asked. Raises BadInput, BadSetting."""
    address = address.strip()
    scheme, _, path = address.partition(":")
    is_embedded = scheme == "embedded" and bool(path)
    if not address.isprintable() or not (is_embedded or is_server_address(address)):
        raise BadInput("--index is not the address of an index; use https://HOST:9200/NAME or embedded:DIR")
    if is_embedded:
        return address
    credentials = path.removeprefix("//").rpartition("@")[0]
    if "/" in credentials or "?" in address or "#" in address:  # a secret could be taken for another part
        raise BadInput("--index: use https://HOST:9200/NAME, and percent-encode '/', '?' and '#' in a password")
    ElasticAddress.parse(address)
    return address


def _mention_digest_language(languages: Collection[str]) -> None:
    codes = [f'"{code}"' for code in list_digest_languages() if code in languages and code != ENGLISH]
    if codes:
        advice = f"set DIGEST_LANGUAGE to {' or '.join(codes)} in settings/digest.py"
        print_message(f"the digest's headings and dates are in English; to translate them, {advice}")


def _explain_credentials(index: str) -> None:
    if project.has_password(index):
        print_message(
            "the index's password was written to settings/index.py, which only you can read; before you commit or "
            "share that file, move the address to the environment variable AGGREGATOR_INDEX"
        )
    elif is_server_address(index):
        print_message("if the server needs an API key, put it into the environment variable AGGREGATOR_INDEX_API_KEY")


def _print_next_steps(folder: Path, contact: str, *, has_sites: bool) -> None:
    print_message(f"created the project; next: cd {quote(str(folder))}")
    if not contact:
        print_message("set CONTACT in settings/crawl.py to your URL or mail address, so that sites can reach you")
    if has_sites:
        print_message("check the setup with `aggregator doctor`, then fetch stories with `aggregator crawl`")
    else:
        print_message("add a site with `aggregator sites add URL`, then fetch its stories with `aggregator crawl`")


def _spider_modules(sites: Collection[str], languages: Collection[str]) -> tuple[str, ...]:
    """Return the module names of the selected built-in spiders, or their whole package if none is selected.

    Raises BadInput for an unknown site or language.
    """
    if not sites and not languages:
        return project.SITES
    spiders = scan_sites(project.SITES).news_spiders
    available_languages = sorted({spider.language for spider in spiders.values()})
    _reject_unknown("site", sites, spiders, "see `aggregator sites list`")
    _reject_unknown("language", languages, available_languages, f"there are sites in {', '.join(available_languages)}")
    by_language = (name for name, spec in spiders.items() if spec.language in languages and not spec.disabled_because)
    return tuple(sorted({spiders[name].__module__ for name in (*sites, *by_language)}))


def _reject_unknown(kind: str, names: Collection[str], valid_names: Collection[str], hint: str) -> None:
    for name in names:
        if name in valid_names:
            continue
        if matches := get_close_matches(name, valid_names, 1):
            hint = f"did you mean {matches[0]}?"
        raise BadInput(f"unknown {kind} {name!r}; {hint}")


def _prompt_for_sites() -> tuple[list[str], list[str]]:
    """Ask the user which sites to crawl, and return the answer as (sites, languages).

    Any word that is not a language code counts as a site name.
    """
    spiders = scan_sites(project.SITES).news_spiders
    codes = sorted({spider.language for spider in spiders.values()})
    question = f"Which sites? Enter names or languages ({', '.join(codes)}), or nothing for all"
    words = typer.prompt(question, default="", show_default=False, err=True).replace(",", " ").lower().split()
    return [word for word in words if word not in codes], [word for word in words if word in codes]
