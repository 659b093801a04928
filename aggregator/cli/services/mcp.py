"""`aggregator mcp`."""

import os
from pathlib import Path
from typing import Annotated

import typer

from aggregator.cli.arguments.options import IndexAddress
from aggregator.config import Config, project
from aggregator.errors import BadInput
from aggregator.python_api.mcp_server import create_mcp_server
from aggregator.python_api.news import NewsIndex


def serve_mcp(
    index_address: IndexAddress = None,
    folder: Annotated[
        Path | None,
        typer.Option("--project", metavar="DIR", help="Run in this project, with its settings, people and index."),
    ] = None,
) -> None:
    """Give AI assistants read-only access through the Model Context Protocol.

    The server uses stdin and stdout. It requires an extra: pip install 'celebrity-aggregator[mcp]'

    Examples:

        aggregator mcp

        aggregator mcp --project /srv/gossip
    """
    if folder:
        _enter_project(folder.expanduser())
    config = Config.load()
    if index_address:
        config = config.model_copy(update={"index": index_address})
    with NewsIndex(config) as index:
        create_mcp_server(index).run()


def _enter_project(folder: Path) -> None:
    """Change the working directory to the project's folder. Raises BadInput if it is not a project.

    An AI assistant starts the command in a folder of its own, and not every assistant lets you choose it.
    """
    if not folder.is_dir() or not project.is_inside_project(folder.resolve()):
        raise BadInput(
            f"--project: {str(folder)!r} is not a project; give the folder with scrapy.cfg, settings/ and pipelines/"
        )
    os.chdir(folder)
