"""Answers requests to the web application and to MCP in this process, and measures each. It is part of the probe."""

import asyncio
import gc
import json
import sys
import time
from collections.abc import Callable
from functools import partial
from io import BytesIO
from typing import Any
from zipfile import ZipFile

from fastapi.routing import iter_route_contexts
from fastapi.testclient import TestClient
from mcp.server import MCPServer
from mcp.server.mcpserver.exceptions import ToolError

import aggregator
from aggregator.config import Config
from aggregator.index import open_configured_index
from aggregator.people import load
from aggregator.python_api.mcp_server import create_mcp_server
from aggregator.utils.days import Clock
from aggregator.web.app import create_app
from aggregator.web.context import AppContext
from aggregator.web.requests import api_keys

GC_THRESHOLD = 20_000  # as in a server


def answer_requests(count_index_requests: Callable[[], int]) -> None:
    """Print the routes and the tools, and then an answer for each line of standard input. All are lines of JSON.

    A request has `method`, `target` and `body`. The server's cache of results is emptied before each.
    """
    config = Config.load()
    index = open_configured_index(config)
    context = AppContext(config, index, load(config.people_file), partial(Clock.of, config.timezone))
    app = create_app(context)
    app.state.reloader.load_for_visitors().prepare()
    key = api_keys.add(index, "benchmark", api_keys.SCOPES, context.now().now.date())
    with TestClient(app, follow_redirects=False) as client, aggregator.open() as news, asyncio.Runner() as runner:
        assistant = create_mcp_server(news)
        routes = [(method, route.path) for route in iter_route_contexts(app.routes) for method in route.methods or ()]
        tools = [("MCP", tool.name) for tool in runner.run(assistant.list_tools())]
        print(json.dumps([*routes, *tools]), flush=True)
        gc.freeze()
        gc.set_threshold(GC_THRESHOLD)
        needs_key = _list_keyed_routes(app.openapi())
        for request in map(json.loads, sys.stdin):
            app.state.reloader.current.cache.clear()
            headers = {"Authorization": f"Bearer {key}"} if (request["method"], request["route"]) in needs_key else {}
            count, cpu_s, wall_s = count_index_requests(), time.process_time(), time.perf_counter()
            if request["method"] == "MCP":
                status, text = runner.run(_call_tool(assistant, request["target"], request["body"]))
            else:
                status, text = _send(client, request, headers)
            answer = {
                "cpu_ms": 1000 * (time.process_time() - cpu_s),
                "wall_ms": 1000 * (time.perf_counter() - wall_s),
                "index_requests": count_index_requests() - count,
            }
            print(json.dumps(answer | {"status": status, "text": text}), flush=True)
    index.close()


def _list_keyed_routes(description: dict[str, Any]) -> set[tuple[str, str]]:
    """Return the method and path of each route that needs a key. The others are requested as a visitor."""
    paths = description["paths"]
    return {(method.upper(), path) for path in paths for method in paths[path] if "security" in paths[path][method]}


def _send(client: TestClient, request: dict[str, Any], headers: dict[str, str]) -> tuple[int, str]:
    """Return the status and the text of the response. That of a workbook is its XML, without the files' times."""
    response = client.request(request["method"], request["target"], json=request["body"], headers=headers)
    if not request["route"].endswith(".xlsx") or not response.is_success:
        return response.status_code, response.text
    with ZipFile(BytesIO(response.content)) as workbook:
        return response.status_code, "\n".join(workbook.read(name).decode() for name in workbook.namelist())


async def _call_tool(assistant: MCPServer[Any], name: str, arguments: dict[str, Any] | None) -> tuple[int, str]:
    """Return the status that HTTP would give, and the tool's answer."""
    try:
        result = await assistant.call_tool(name, arguments or {})
    except ToolError as error:
        return 400, str(error)
    return 200, json.dumps(result.model_dump(mode="json")["structured_content"])
