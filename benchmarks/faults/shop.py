"""An HTTP/1.1 shop that behaves in one of several ways. The first eleven are those of FaultTableTest."""

import itertools
import json
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

BEHAVIOURS = """
    healthy expires-tokens logs-users-out down-from-the-start dies hangs one-request-hangs
    one-request-fails becomes-slow rejects-tokens cuts-responses
    hangs-late becomes-slow-late crashes-quickly pauses-once fails-rarely lacks-icon
    """.split()

HEALTHY_CALLS = 5
USES_OF_SHORT_TOKEN = 3
LATE_SECONDS = 30
SLOW_SECONDS = 3


class Shop(ThreadingHTTPServer):
    """Serves on a free loopback port until the end of its `with` block."""

    request_queue_size = 100

    def __init__(self, behaviour):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.behaviour = behaviour
        self.calls = itertools.count(1)
        self.orders = itertools.count(1)
        self.uses_of_tokens = {}
        self.first_call = None
        self.stopped = threading.Event()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        if behaviour == "down-from-the-start":
            self.stop()

    def __exit__(self, *_):
        self.stop()

    def stop(self):
        self.stopped.set()
        self.shutdown()
        self.server_close()

    def log_in(self):
        token = uuid.uuid4().hex
        self.uses_of_tokens[token] = 0
        lifetime = {} if self.behaviour == "expires-tokens" else {"expires_in": 3600}
        return json.dumps({"access_token": token, **lifetime})

    def admits(self, token):
        if token not in self.uses_of_tokens:
            return False
        self.uses_of_tokens[token] += 1
        is_short = self.behaviour in ("expires-tokens", "rejects-tokens")
        return not is_short or self.uses_of_tokens[token] <= USES_OF_SHORT_TOKEN

    def seconds_under_load(self):
        self.first_call = self.first_call or time.monotonic()
        return time.monotonic() - self.first_call


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        shop = self.server
        token = self.headers.get("Authorization", "").removeprefix("Bearer ")
        if self.path == "/login":
            self.answer(200, shop.log_in())
        elif self.path == "/favicon.ico":
            self.answer(404 if shop.behaviour == "lacks-icon" else 200)
        elif not shop.admits(token):
            self.answer(401)
        elif self.path == "/logout":
            del shop.uses_of_tokens[token]
            self.answer(200)
        else:
            self.behave(shop, next(shop.calls), shop.seconds_under_load())

    do_POST = do_GET

    def behave(self, shop, call, seconds):
        status = 200
        match shop.behaviour if call > HEALTHY_CALLS else "healthy":
            case "dies":
                shop.stop()
            case "hangs":
                shop.stopped.wait()
            case "hangs-late" if seconds > LATE_SECONDS:
                shop.stopped.wait()
            case "one-request-hangs" if self.path == "/pay":
                shop.stopped.wait()
            case "becomes-slow":
                time.sleep(SLOW_SECONDS)
            case "becomes-slow-late" if seconds > LATE_SECONDS:
                time.sleep(SLOW_SECONDS)
            case "pauses-once" if 4 < seconds < 6:
                time.sleep(6 - seconds)
            case "one-request-fails" if self.path == "/pay":
                status = 500
            case "fails-rarely" if call % 300 == 0:
                status = 500
            case "crashes-quickly" if self.command == "POST" and next(shop.orders) % 5 == 0:
                self.close_connection = True
                return
            case "cuts-responses":
                self.wfile.write(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\no\r\n")
                self.close_connection = True
                return
        self.answer(status)

    def answer(self, status, body="{}"):
        """Sends a response, or drops the connection if the shop has stopped."""
        if self.server.stopped.is_set():
            self.close_connection = True
            return
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_):
        """Keeps the request log out of the table."""
