"""A service, and customers that keep connecting to it.

usage: customers.py serve NAME
       customers.py connect ADDRESS...

`connect` opens 20 connections a second to each address until SIGTERM, and then prints them as JSON.
"""

import asyncio
import json
import signal
import socket
import sys
import time

PAUSE = 1 / 20  # seconds between two connections to an address
LIFETIME = 2  # seconds between the two requests of a connection
PATIENCE = 5  # seconds for each reply


async def serve(name: str) -> None:
    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        while await reader.readline():
            writer.write(f"{name}\n".encode())
        writer.close()

    listener = socket.create_server(("", 80), family=socket.AF_INET6, dualstack_ipv6=True)
    server = await asyncio.start_server(answer, sock=listener)
    await server.serve_forever()


async def ask(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> str:
    writer.write(b"name?\n")
    return (await asyncio.wait_for(reader.readuntil(), PATIENCE)).decode().strip()


async def visit(address: str) -> dict[str, object]:
    """Return a connection. `server` is null if it has never worked."""
    connection: dict[str, object] = {"address": address, "start": time.time(), "server": None, "error": None}
    try:
        reader, writer = await asyncio.wait_for(asyncio.open_connection(address, 80), PATIENCE)
        connection["server"] = await ask(reader, writer)
        await asyncio.sleep(LIFETIME)
        await ask(reader, writer)
        writer.close()
    except (OSError, EOFError) as error:
        connection["error"] = repr(error)
    return connection


async def connect(addresses: list[str]) -> None:
    stopped = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopped.set)
    visits = []
    start = time.monotonic()
    while not stopped.is_set():
        visits += [asyncio.create_task(visit(address)) for address in addresses]
        await asyncio.sleep(start + PAUSE * len(visits) / len(addresses) - time.monotonic())
    json.dump(await asyncio.gather(*visits), sys.stdout)


asyncio.run(serve(sys.argv[2]) if sys.argv[1] == "serve" else connect(sys.argv[2:]))
