"""Tells schemathesis that a text's length limit applies after the service has cleaned it (docs/api/conventions.md)."""

from typing import Any

import schemathesis
from schemathesis.core.failures import AcceptedNegativeData


def is_shortened(value: object) -> bool:
    """Whether any text in a body has surrounding white space or invisible characters."""
    if isinstance(value, str):
        return value != value.strip() or not value.isprintable()
    if isinstance(value, dict):
        value = list(value.values())
    return isinstance(value, list) and any(map(is_shortened, value))


@schemathesis.hook
def filter_failure(_context: Any, failure: Any, case: Any, _response: Any) -> bool:
    is_about_length = isinstance(failure, AcceptedNegativeData) and "violates `maxLength`" in failure.message
    return not (is_about_length and is_shortened(case.body))
