"""An example SMS gateway that checks signatures and prints each message. See gateways.md. Needs Python 3.11 or later."""

import base64, hashlib, hmac, http.server, json, time, tomllib, urllib.request

SERVICE = "http://localhost:8080"
ring = tomllib.load(open("secrets.toml", "rb"))["gateway"]
keys = {name: base64.b64decode(key) for name, key in ring["keys"].items()}

def sign(name, subject, seconds, body):
    text = f"yepiao/{subject}|{seconds}|".encode() + body
    return hmac.new(keys[name], text, hashlib.sha256).hexdigest()

def report(id, state):
    seconds, name = int(time.time()), ring["current"]
    body = json.dumps({"reports": [{"id": id, "state": state}]}).encode()
    headers = {"Content-Type": "application/json", "Yepiao-Timestamp": str(seconds), "Yepiao-Key": name,
               "Yepiao-Signature": sign(name, "gateway/v1|report", seconds, body)}
    urllib.request.urlopen(urllib.request.Request(SERVICE + "/api/v1/messages/reports", body, headers))

def hand_over(message):
    """204 if the provider took it, 422 if it never will, 503 to be asked again."""
    print(message["phone"], message["text"], flush=True)
    return 204

taken = set()  # Keep these on disk, so that they survive a restart.

class Gateway(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        seconds, name = int(self.headers["Yepiao-Timestamp"]), self.headers["Yepiao-Key"]
        good = name in keys and hmac.compare_digest(self.headers["Yepiao-Signature"], sign(name, "gateway/v1|send", seconds, body))
        if not good or abs(time.time() - seconds) > 300:
            return self.send_error(401)
        message = json.loads(body)
        status = 204 if message["id"] in taken else hand_over(message)
        if status == 204:
            taken.add(message["id"])
        self.send_response(status)
        self.end_headers()

http.server.ThreadingHTTPServer.request_queue_size = 256
http.server.ThreadingHTTPServer(("127.0.0.1", 9000), Gateway).serve_forever()
