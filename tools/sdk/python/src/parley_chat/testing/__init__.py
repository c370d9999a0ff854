"""A private node for a test. docs/build/testing.md explains it."""

from ._captures import Push, WebhookRequest
from ._dev_node import DevNode, start_node
from ._server import Feed, Webhook

__all__ = ["DevNode", "Feed", "Push", "Webhook", "WebhookRequest", "start_node"]
