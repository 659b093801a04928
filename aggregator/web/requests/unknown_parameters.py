"""Refuses query parameters that a route of the API doesn't declare, so that no route silently ignores a filter."""

from collections import defaultdict
from functools import cached_property
from typing import Any

from fastapi import APIRouter, Request
from fastapi.exceptions import RequestValidationError
from fastapi.openapi.utils import get_openapi

LENIENT_PATHS = ("/health",)  # monitors add parameters to get past caches


class ParameterCheck:
    """A dependency for all routes of a router. It allows the parameters that their OpenAPI description lists.

    prefix: the path under which the application includes the router.
    """

    def __init__(self, router: APIRouter, prefix: str) -> None:
        self._router = router
        self._prefix = prefix

    async def __call__(self, request: Request) -> None:
        """Raise RequestValidationError if the request has an unknown parameter."""
        path = request.scope["path"].removeprefix(self._prefix)
        if not request.query_params or path in LENIENT_PATHS:
            return
        parameters = self._find_operation(path, request).get("parameters", ())
        known = {parameter["name"] for parameter in parameters if parameter["in"] == "query"}
        unknown = [name for name in request.query_params if name not in known]
        if unknown:
            errors = [{"type": "extra_forbidden", "loc": ("query", name), "msg": "unknown"} for name in unknown]
            raise RequestValidationError(errors)

    def _find_operation(self, path: str, request: Request) -> dict[str, Any]:
        """Return the description of the route that the request has reached, or {} if OpenAPI leaves it out."""
        method = request.method.lower()
        path_values = defaultdict(str, request.path_params)
        for template, operations in self._paths.items():
            if method in operations and template.format_map(path_values) == path:
                return operations[method]
        return {}

    @cached_property
    def _paths(self) -> dict[str, dict[str, dict[str, Any]]]:
        """Describe the routes by path and method. Describing the whole application would delay a first request."""
        paths: dict[str, Any] = get_openapi(title="API", version="1", routes=self._router.routes)["paths"]
        return paths
