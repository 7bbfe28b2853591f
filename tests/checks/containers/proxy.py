"""Checks the proxy of a public installation. Its domain is localhost, for which Caddy issues its own certificate."""

import http.client
import json
import secrets
import socket
import ssl
import subprocess
import time

from installation import Installation, expect

# These addresses are reserved for documentation. Each tuple holds the server's address and those of two visitors.
ADDRESSES = {
    "IPv4": ("192.0.2.1", "198.51.100.1", "203.0.113.1"),
    "IPv6": ("2001:db8::1", "2001:db8:1::1", "2001:db8:2::1"),
}
ATTEMPTS_PER_MINUTE = 3


def sign_in(server: str = "127.0.0.1", visitor: str = "127.0.0.1") -> http.client.HTTPResponse:
    """Tries to sign in to an account that does not exist."""
    # tests/checks/production verifies the certificate.
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE

    connection = http.client.HTTPSConnection("localhost", context=context)
    connection.sock = context.wrap_socket(socket.create_connection((server, 443), source_address=(visitor, 0)), server_hostname="localhost")

    account = {"login": f"nobody-{secrets.token_hex(4)}", "password": "not a real password"}
    connection.request("POST", "/api/v1/sessions", json.dumps(account), {"Content-Type": "application/json", "Connection": "close"})
    with connection.getresponse() as response:
        response.read()
        return response


def go_public(site: Installation) -> None:
    site.configure(YEPIAO_HOST="localhost", YEPIAO_RATE_ATTEMPTS=ATTEMPTS_PER_MINUTE)
    site.start()

    # Caddy listens before it has a certificate.
    while True:
        try:
            response = sign_in()
            break
        except (ssl.SSLError, ConnectionError):
            time.sleep(0.5)

    expect("the service answers over HTTPS", response.status == 401, response.status)
    expect("HSTS is sent once", len(response.headers.get_all("Strict-Transport-Security", [])) == 1, response.headers)
    expect("HTTP/3 is not announced", "Alt-Svc" not in response.headers, response.headers)


def check_rate_limits() -> None:
    """Adds addresses to the network, so it may only run in the isolated engine's namespace."""
    for family, (server, greedy, other) in ADDRESSES.items():
        for address in (server, greedy, other):
            subprocess.run(["ip", "address", "add", address, "dev", "lo"], check=True)

        statuses = [sign_in(server, greedy).status for _ in range(10 * ATTEMPTS_PER_MINUTE)]
        expect(f"an {family} visitor reaches the rate limit", set(statuses) == {401, 429}, statuses)

        statuses = [sign_in(server, other).status for _ in range(ATTEMPTS_PER_MINUTE)]
        expect(f"another {family} visitor is not affected", set(statuses) == {401}, statuses)
