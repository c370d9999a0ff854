from parley_chat import Backend


def open_chat(parley: Backend, order: int, buyer: str) -> str:
    room = parley.put_room(f"key:order-{order}", title=f"Order {order}", members=[f"id:{buyer}"])
    sent = parley.send_message(room.room, text="Thank you! Any questions?",
                               idempotency_key=f"greeting-{order}")
    parley.set_reminder(room.room, sent.seq, seconds=900)
    return room.room
