"""Ports for programs that cannot choose one themselves."""
import random
import socket

given: set[int] = set()


def free_port() -> int:
    """Below those that the kernel gives to connections, so that it stays free."""
    while True:
        port = random.randint(12000, 19999)
        with socket.socket() as probe:
            if port not in given and probe.connect_ex(("127.0.0.1", port)) != 0:
                given.add(port)
                return port
