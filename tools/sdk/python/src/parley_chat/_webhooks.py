"""Verifies the requests that a node sends to a backend."""

from collections.abc import Iterable
from typing import Protocol

from standardwebhooks.webhooks import Webhook, WebhookVerificationError

from ._errors import SignatureError
from .models import HookQuestion, WebhookBatch, WebhookEvent


class Headers(Protocol):
    """A dict, or the headers of a web framework."""

    def items(self) -> Iterable[tuple[str, str]]: ...


def verify_webhook(body: bytes, headers: Headers, secret: str) -> list[WebhookEvent]:
    """Returns the events of a request. `body` must be the bytes as they came."""
    _verify(body, headers, secret)
    return WebhookBatch.model_validate_json(body).data


def verify_question(body: bytes, headers: Headers, secret: str) -> HookQuestion:
    """Returns the question of a request to the before-send hook."""
    _verify(body, headers, secret)
    return HookQuestion.model_validate_json(body)


def _verify(body: bytes, headers: Headers, secret: str) -> None:
    try:
        Webhook(secret).verify(body, dict(headers.items()), json_parse=False)
    except WebhookVerificationError as error:
        raise SignatureError("bad_signature", str(error)) from error
