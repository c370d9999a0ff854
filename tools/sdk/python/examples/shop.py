import os
import sys

from parley_chat import Backend

with Backend(sys.argv[1], os.environ["PARLEY_KEY"]) as backend:
    print(backend.send_message("@ada", text="Paid", idempotency_key="order-17").seq)
