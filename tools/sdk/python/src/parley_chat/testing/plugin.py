"""The fixture `parley`. pytest loads this module wherever the library is installed."""

import sys
from collections.abc import Iterator
from typing import Any

import pytest

from ._dev_node import DevNode, start_node


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line(
        "markers", "parley(setup, users, rooms, tenant, options, env, command): "
                   "the arguments of the fixture parley")


@pytest.fixture
def parley(request: pytest.FixtureRequest) -> Iterator[DevNode]:
    """A private node, with the arguments of the test's, its class's and its module's markers."""
    arguments: dict[str, Any] = {}
    for marker in request.node.iter_markers("parley"):  # The nearest comes first.
        if marker.args:
            raise TypeError("the marker parley takes only named arguments, such as setup=")
        arguments = {**marker.kwargs, **arguments}
    if arguments.get("setup"):
        arguments["setup"] = request.config.rootpath / arguments["setup"]
    with start_node(**arguments) as node:
        yield node
    sys.stderr.write(node.log)  # pytest shows it if the test has failed.
