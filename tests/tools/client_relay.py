"""A loopback server that passes each request on to Yepiao through a client made by openapi-python-client.

It lets existing programs, such as the API walkthrough and `yepiao vote`, exercise that client. Each request is turned into the
generated models and sent by the generated function, and the parsed response must still hold everything that the service sent.
"""

import importlib
import io
import json
import re
import traceback
import typing
from dataclasses import dataclass
from datetime import datetime
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import httpx

# These routes exist only in a test service, so the document and the client do not have them.
TEST_ROUTES = ("/api/test-clock", "/api/test-outbox")


@dataclass
class Exchange:
    """One call. A body is parsed JSON or text, or None if it is empty or binary."""

    operation_id: str
    request: Any
    status: int
    response: Any


class Relay(HTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), RelayHandler)
        self.origin = f"http://127.0.0.1:{self.server_port}"
        self.exchanges: list[Exchange] = []

    def connect(self, service: httpx.Client, document: dict, package: str) -> None:
        """Call this before any request. The service can start only after the relay, because its links contain the relay's port."""
        self.service = service
        self.package = package
        self.shared_parameters = document["components"].get("parameters", {})
        self.client = importlib.import_module(package).Client(str(service.base_url)).set_httpx_client(service)

        # Fixed segments take precedence over parameters.
        templates = sorted(document["paths"], key=lambda template: template.count("{"))
        self.routes = [(re.compile(re.sub(r"\{\w+\}", "([^/]+)", path)), document["paths"][path]) for path in templates]

    def find_operation(self, method: str, path: str) -> tuple[dict, tuple[str, ...]]:
        """Returns the operation and the values of its path parameters."""
        for pattern, operations in self.routes:
            match = pattern.fullmatch(path)
            if match and method.lower() in operations:
                return operations[method.lower()], match.groups()
        raise LookupError(f"{method} {path} is not in the document")


class RelayHandler(BaseHTTPRequestHandler):
    server: Relay

    def relay(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        try:
            if self.path in TEST_ROUTES:
                headers = {"Content-Type": "application/json"}
                response = self.server.service.request(self.command, self.path, content=body, headers=headers)
            else:
                response = self.call_generated_client(body)
        except Exception:
            traceback.print_exc()
            response = httpx.Response(500, text="The generated client failed. See the traceback above.")

        self.send_response_only(response.status_code)
        for name, value in response.headers.items():
            if name not in ("connection", "content-encoding", "content-length", "transfer-encoding"):
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(response.content)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(response.content)

    do_GET = do_POST = do_PUT = do_DELETE = relay

    def call_generated_client(self, body: bytes) -> Any:
        url = urlsplit(self.path)
        operation, path_values = self.server.find_operation(self.command, url.path)
        call = importlib.import_module(f"{self.server.package}.api.{operation['tags'][0]}.{operation['operationId']}").sync_detailed

        arguments = dict(parse_qsl(url.query))
        for entry in operation.get("parameters", []):
            parameter = self.server.shared_parameters[entry["$ref"].split("/")[-1]] if "$ref" in entry else entry
            name = parameter["name"]
            if parameter["in"] == "header" and name in self.headers:
                arguments[name.lower().replace("-", "_")] = self.headers[name]
        if "requestBody" in operation:
            arguments["body"] = build_model(call.__annotations__["body"], body)

        # Like most generated clients, send a token only if the operation declares a credential.
        self.server.service.headers.pop("Authorization", None)
        if "Authorization" in self.headers and operation.get("security") != [{}]:
            self.server.service.headers["Authorization"] = self.headers["Authorization"]

        response = call(*path_values, client=self.server.client, **arguments)
        check_parsed(response.parsed, response.content)

        request = decode(body) if "body" in arguments else None
        exchange = Exchange(operation["operationId"], request, int(response.status_code), decode(response.content))
        self.server.exchanges.append(exchange)
        return response


def build_model(annotation: Any, body: bytes) -> Any:
    """Converts a request body to the first of the annotated types that accepts it."""
    errors = []
    for model in typing.get_args(annotation) or [annotation]:
        if model.__name__ == "File":
            return model(payload=io.BytesIO(body))
        try:
            return model.from_dict(json.loads(body))
        except (KeyError, ValueError) as error:
            errors.append(error)
    raise ValueError(f"{annotation} does not accept the request: {errors}")


def check_parsed(parsed: Any, content: bytes) -> None:
    if hasattr(parsed, "to_dict"):
        is_complete = parse_times(parsed.to_dict()) == parse_times(json.loads(content))
    elif hasattr(parsed, "payload"):
        is_complete = parsed.payload.read() == content
    else:
        is_complete = parsed == decode(content)

    if not is_complete:
        raise ValueError(f"the client read {content[:2000]!r} as {parsed}")


def parse_times(value: Any) -> Any:
    """Makes times comparable. Python writes `+00:00` where the service writes `Z`."""
    if isinstance(value, dict):
        return {name: parse_times(field) for name, field in value.items()}
    if isinstance(value, list):
        return [parse_times(item) for item in value]
    if isinstance(value, str) and re.fullmatch(r"\d{4}-\d\d-\d\dT[\d:.]+(Z|\+00:00)", value):
        return datetime.fromisoformat(value)
    return value


def decode(body: bytes) -> Any:
    try:
        text = body.decode()
    except UnicodeDecodeError:
        return None
    return json.loads(text) if text.startswith(("{", "[")) else text or None
