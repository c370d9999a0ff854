import pytest
from orders import open_chat
from parley_chat import Backend
from parley_chat.testing import DevNode


@pytest.mark.parley(setup="parley-setup.toml", users=["ada"])
def test_the_shop_learns_that_a_buyer_has_not_read_its_message(parley: DevNode) -> None:
    open_chat(Backend(parley.url, parley.keys["shop/backend"]), 17, "ada")
    assert parley.events("timer.unread") == []
    parley.advance(900)
    parley.wait_for_event("timer.unread", user="ada", room="order-17")
