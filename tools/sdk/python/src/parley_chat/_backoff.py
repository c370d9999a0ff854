"""The pause between failed attempts."""

import random


def backoff(failures: int) -> float:
    """Half of the pause is random, because thousands of clients lose their node at once."""
    return min(5, 0.1 * (1 << min(failures, 6))) * random.uniform(0.5, 1)
