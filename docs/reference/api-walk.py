#!/usr/bin/env python3
"""One election through Yepiao's API, from registering the owners to verifying the signed result.

    docs/reference/api-walk.py

It starts a test service of its own on this machine, in a temporary folder, and removes both at the end. YEPIAO_PROGRAM names the
program; the default is the newest build in target/, or else `yepiao` on the PATH. An unexpected answer ends the walk with exit code 1.

Read it from top to bottom: `walk` lists the steps, each step is one function, and the HTTP client comes last. Every request is
described at /api/docs of a running service. Only two routes used here exist in a test service alone: /api/test-clock skips the legal
waiting periods, and /api/test-outbox stands in for the owners' phones. The cryptography is left to `yepiao vote`,
`yepiao trustee` and `yepiao verify`, which do what the pages do in a browser.
"""
import base64
import contextlib
import json
import os
import re
import secrets
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.parse
import urllib.request
from collections import namedtuple
from datetime import datetime, timedelta
from pathlib import Path

# Invented people: no district has the code 990104. Each owns one flat in building 1, stair 1.
Owner = namedtuple("Owner", "room area name id_number phone")
OWNERS = [
    Owner("101", "70.50", "丁文华", "990104196002010120", "19900000001"),
    Owner("102", "89.00", "王秀兰", "990104196003010149", "19900000002"),
    Owner("201", "70.50", "叶建国", "990104196004010167", "19900000003"),
    Owner("202", "89.00", "刘桂英", "990104196005010185", "19900000004"),
    Owner("301", "70.50", "李志强", "990104196006010208", "19900000005"),
    Owner("302", "89.00", "陈玉梅", "990104196007010226", "19900000006"),
    Owner("401", "70.50", "林永红", "990104196008010244", "19900000007"),
    Owner("402", "89.00", "赵小明", "990104196009010262", "19900000008"),
]
# The last flat was sold. The property company's list still has the seller.
BUYER, SELLER = OWNERS[-1], OWNERS[-1]._replace(name="高德福", id_number="990104196010010286", phone="19900000009")
SEATS = 5
PASSWORD = secrets.token_urlsafe(18)
# A white PNG of 8 by 8 pixels stands for every photo.
PHOTO = base64.b64decode("iVBORw0KGgoAAAANSUhEUgAAAAgAAAAICAAAAADhZOFXAAAADklEQVR42mP4DwUMlDEA98A/wa9cD80AAAAASUVORK5CYII=")

# Staff work below `path`. Owners and visitors read and post below `public`, without an account.
Resource = namedtuple("Resource", "path public")


def walk(anybody, operator_link):
    estate, chair, members = set_up_estate(anybody, operator_link)
    import_roll(chair, estate)
    roll_version = register_buyer(anybody, chair, estate)
    poll = call_election(anybody, chair, estate, roll_version)
    nominate(anybody, chair, members, poll)
    announce(anybody, chair, poll)
    trustees = generate_key(anybody, chair, poll)
    slips = issue_slips(chair, poll)
    vote(anybody, poll, slips[:-1])
    count(anybody, poll, trustees)
    publish_result(anybody, chair, poll)
    verify(anybody, poll, voters=len(slips) - 1)


def set_up_estate(anybody, operator_link):
    step("The operator creates the estate and invites the chair of the preparatory group, who invites two members.")
    # The first link comes from `yepiao admin invite`; all others come from the API.
    operator = join(anybody, operator_link, "operator", "钱运维")
    created = operator.post("/api/v1/communities", {"name": "青竹园小区", "address": "青竹路1号", "rules": "national"})
    estate = Resource(f"/api/v1/communities/{created['id']}", f"/api/v1/public/communities/{created['id']}")

    def invite(inviter, role, login, name):
        return join(anybody, inviter.post(f"{estate.path}/invitations", {"role": role})["link"], login, name)

    chair = invite(operator, "chair", "chair", "周组长")
    return estate, chair, [invite(chair, "member", "member1", "吴成员"), invite(chair, "member", "member2", "郑成员")]


def join(anybody, link, login, name):
    """Accepts an invitation. The part of its link behind `#` is the secret."""
    anybody.post("/api/v1/invitations/accept", {"secret": secret_of(link), "login": login, "name": name, "password": PASSWORD})
    return Client(anybody.origin, login)


def import_roll(chair, estate):
    step(f"The chair uploads the list of {len(OWNERS)} flats and takes it as the owner roll.")
    # Building, stair, room, area, owner, ID number, mobile number. An Excel file is sent in the same way.
    rows = ["楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号"] + [",".join(["1", "1", *owner]) for owner in [*OWNERS[:-1], SELLER]]
    upload = chair.post(f"{estate.path}/roll/imports", "\n".join(rows).encode())
    # What has an ETag is changed only with it, so that nobody overwrites a colleague's work.
    chair.post(f"{estate.path}/roll/imports/{upload['id']}/take", {}, if_match=chair.etag)


def register_buyer(anybody, chair, estate):
    step(f"The buyer of flat {BUYER.room} registers with a photo of the deed, and the chair confirms the claim.")
    claim = anybody.post(f"{estate.public}/claims", {**identify(BUYER), "phone": BUYER.phone, "basis": "certificate"})
    anybody.post(f"/api/v1/public/claims/{claim['number']}/files", PHOTO, secret=claim["secret"])
    [waiting] = chair.get(f"{estate.path}/claims?state=open")["items"]
    # Lists have no personal data. Reading them is a POST, because it writes an audit entry.
    details = chair.post(f"{estate.path}/claims/{waiting['id']}/look")
    decision = {"base": details["base"], "becomes": "replaces", "id_number": BUYER.id_number, "answer": "已登记。"}
    return chair.post(f"{estate.path}/claims/{waiting['id']}/confirm", decision, if_match=chair.etag)["roll"]


def call_election(anybody, chair, estate, roll_version):
    step(f"The chair drafts an election of {SEATS} committee members and publishes the roll; ten days pass.")
    election = {"type": "committee", "title": "选举业主委员会委员", "scope": "whole", "seats": SEATS, "alternates": 0}
    created = chair.post(f"{estate.path}/polls", {"title": "青竹园小区第一次业主大会会议", "items": [election]})
    poll = Resource(f"{estate.path}/polls/{created['id']}", f"/api/v1/public/polls/{created['id']}")
    advance(chair, poll, "publish-roll", {"roll_version": roll_version})
    post_notice(chair, poll, "roll")
    skip_days(anybody, 10)
    return poll


def advance(chair, poll, action, body):
    """Takes the poll to its next state."""
    chair.get(poll.path)
    chair.post(f"{poll.path}/{action}", body, if_match=chair.etag)


def post_notice(chair, poll, kind):
    """A legal period starts when its notice hangs: fill in the draft, freeze it, and send a photo from each place."""
    draft = chair.post(f"{poll.path}/notices", {"kind": kind})
    notice = f"{poll.path}/notices/{draft['id']}"
    parts = [{**part, "text": part["text"].replace("【请填写】", "北门活动室")} for part in draft["parts"]]
    chair.request("PUT", notice, {"parts": parts, "places": draft["places"], "window": draft.get("window")}, if_match=chair.etag)
    chair.post(f"{notice}/freeze", if_match=chair.etag)
    for place in draft["places"]:
        chair.post(f"{notice}/postings?seen=hangs&place={urllib.parse.quote(place)}", PHOTO)


def nominate(anybody, chair, members, poll):
    step(f"{SEATS + 1} owners nominate themselves, each with a code sent by SMS, and two members accept each nomination.")
    advance(chair, poll, "open-nomination", {})
    obstacles = ["serves_property_company", "owes_property_fee", "owes_maintenance_fund", "illegal_building", "dishonest_or_convicted"]
    form = {
        "sex": "female", "birth": {"year": 1960, "month": 5}, "political_status": "群众", "education": "大专", "occupation": "退休",
        "resume": "2016年入住。", "plans": "公共收益每季度公布。",
        "statements": dict.fromkeys(obstacles, False), "pledged": True, "publishable": True,
    }
    # The buyer is one of them: the code goes to the phone that the claim put on the roll.
    for owner in [*OWNERS[:SEATS], BUYER]:
        earlier = read_codes(anybody)
        challenge = anybody.post(f"{poll.public}/nominations/code", identify(owner))["challenge"]
        code = wait_for_code(anybody, earlier)
        nomination = anybody.post(f"{poll.public}/nominations", {**identify(owner), "form": form, "challenge": challenge, "code": code})
        for member in members:
            member.post(f"{poll.path}/nominations/{nomination['id']}/look")
            member.post(f"{poll.path}/nominations/{nomination['id']}/reviews", {"verdict": "accept"}, if_match=member.etag)


def announce(anybody, chair, poll):
    step("The chair publishes the candidates and, ten days later, announces the days of the voting.")
    advance(chair, poll, "publish-candidates", {"rule": "strokes"})
    post_notice(chair, poll, "candidates")
    skip_days(anybody, 10)
    # The law asks for 15 days' notice.
    advance(chair, poll, "announce", {"opens": days_from_now(anybody, 17), "closes": days_from_now(anybody, 25)})
    post_notice(chair, poll, "meeting")


def generate_key(anybody, chair, poll):
    step("Three trustees generate the election's key together; any two of them can decrypt the totals.")
    appointed = chair.post(f"{poll.path}/trustees", {"members": ["街道办事处", "社区居民委员会", "业主代表"], "threshold": 2})
    trustees = {number: secret_of(link["link"]) for number, link in enumerate(appointed["links"], 1)}
    # Real trustees each use their own computer and send one another the files of this folder. They also leave out --work-factor,
    # which here makes the key files quick to open, and as quick to crack.
    Path("table").mkdir()
    for number in trustees:
        Path(f"{number}.passphrase").write_text(secrets.token_urlsafe(18))
        yepiao("trustee", "ceremony", *key_of(number), "--folder", "table", "--member", number, "--members", 3, "--threshold", 2,
               "--work-factor", 4)
    for _ in range(3):
        for number in trustees:
            yepiao("trustee", "ceremony", *key_of(number), "--folder", "table")
    # The service gets the messages of the three rounds, never a private key.
    for message in sorted(Path("table").glob("[123]-*.json")):
        round_number, *_, number = message.stem.split("-")
        body = {"secret": trustees[int(number)], "step": int(round_number), "message": message.read_text(encoding="utf-8")}
        anybody.post("/api/v1/public/trustee/messages", body)
    return trustees


def key_of(trustee):
    return ["--key", f"{trustee}.key", "--passphrase-file", f"{trustee}.passphrase"]


def issue_slips(chair, poll):
    step("The chair freezes the voter list, has the opening signed, and fetches each voter's slip with its QR link.")
    # With "authority", an outside party generates the credentials and the service never sees them: see docs/guide/trustees.md.
    chair.post(f"{poll.path}/voters", {"made_by": "service", "because": "业主同意由系统制作"})
    chair.post(f"{poll.path}/opening", {})
    slips = chair.post(f"{poll.path}/slips/print", {})["slips"]
    expect(len(slips) == len(OWNERS), "one slip for each owner", len(slips))
    picture = chair.post(f"{poll.path}/voters/{slips[0]['number']}/slip/code")
    expect(picture.startswith(b"\x89PNG"), "a QR code as PNG", picture[:20])
    # The credential stands behind `#`, so a browser never sends it to the server.
    print(f"   The first QR code leads to {slips[0]['link']}")
    return slips


def vote(anybody, poll, slips):
    step(f"The voting opens. {len(slips)} owners follow their links, confirm a code sent by SMS, and cast encrypted ballots.")
    skip_days(anybody, 17)
    wait_for("the voting to open", lambda: anybody.get(poll.public)["state"] == "open")
    [question] = anybody.get(f"{poll.public}/opening/election.json")["questions"]
    # One list for each question: 0 for "not a blank vote", then 1 or 0 for each candidate. Everybody marks the first five.
    marks = [int(position < SEATS) for position in range(len(question["answers"]))]
    Path("choices.json").write_text(json.dumps([[0] * question.get("blank", False) + marks]))
    for slip in slips:
        earlier = read_codes(anybody)
        # `yepiao vote` calls /challenges, /cast-sessions, /cast-sessions/code, /cast-sessions/confirm and /ballots, and checks the receipt.
        with start("vote", slip["link"], "--choices", "choices.json", "--receipt", f"{slip['number']}.receipt") as voter:
            code = wait_for_code(anybody, earlier, voter)
            output, _ = voter.communicate(code + "\n")
        expect(voter.returncode == 0, "`yepiao vote` to succeed", output)
    # Anybody can keep a signed checkpoint of the public log, and later hold the record against it.
    Path("checkpoint").write_bytes(anybody.get(f"{poll.public}/log/checkpoint"))


def count(anybody, poll, trustees):
    step("The voting closes. Two trustees check the full record, sign it, and decrypt the totals; no single ballot is decrypted.")
    skip_days(anybody, 8)
    # Real trustees compare digits by telephone before they sign, instead of --not-compared: see docs/guide/trustees.md.
    for stage, command, contribution in [("signing", ["sign", "--not-compared"], "signature"), ("decrypting", ["decrypt"], "share")]:
        wait_for(f"the stage {stage}", lambda: anybody.get(f"{poll.public}/count")["stage"] == stage)
        Path(f"{stage}.zip").write_bytes(anybody.request("GET", "/api/v1/public/trustee/record", secret=trustees[1]))
        for number in (1, 3):
            file = Path(f"{number}.{contribution}")
            yepiao("trustee", *command, f"{stage}.zip", *key_of(number), "--out", file)
            anybody.post(f"/api/v1/public/trustee/{contribution}", {"secret": trustees[number], contribution: file.read_text(encoding="utf-8")})
    wait_for("the count", lambda: anybody.get(poll.public)["state"] == "counted")


def publish_result(anybody, chair, poll):
    step("The chair publishes the result, which the service has signed.")
    advance(chair, poll, "publish-result", {})
    post_notice(chair, poll, "result")
    print(f"   The SHA-256 of the signed certificate is {anybody.get(f'{poll.public}/result')['certificate_digest']}")


def verify(anybody, poll, voters):
    step("Anybody downloads the record and verifies it without the service, with an owner's receipt and the checkpoint.")
    Path("record.zip").write_bytes(anybody.get(f"{poll.public}/record"))
    command = ["verify", "record.zip", "--receipt", min(Path().glob("*.receipt")), "--checkpoint", "checkpoint"]
    report = json.loads(yepiao(*command, "--json"))
    expect((report["verdict"], report["stage"]) == ("valid", "counted"), "a valid record with a result", report)
    expect(report["receipt"]["fate"] == "counts", "that the receipt's ballot counts", report["receipt"])
    [election] = report["items"]
    votes = [candidate["both"]["people"] for candidate in election["options"]]
    expect(votes == [voters] * SEATS + [0], "the votes that were cast", votes)
    elected = [winner["name"] for winner in election["winners"]]
    expect(len(elected) == SEATS, f"{SEATS} elected members", elected)
    print("\n" + yepiao(*command))
    print(f"Verified: {voters} of {len(OWNERS)} owners voted, and they elected {', '.join(elected)}.")


# ---- Helpers: time, phones, HTTP and the program ----


def identify(owner):
    return {"unit": {"building": "1", "stair": "1", "room": owner.room}, "name": owner.name}


def secret_of(link):
    return link.split("#")[1].split()[0]


def days_from_now(anybody, days):
    now = datetime.strptime(anybody.get("/api/v1/public/service")["now"][:19], "%Y-%m-%dT%H:%M:%S")
    return (now + timedelta(days=days)).isoformat() + "Z"


def skip_days(anybody, days):
    anybody.post("/api/test-clock", {"seconds": days * 24 * 3600})


def read_codes(anybody):
    """The codes that were sent to phones, by the id of their message."""
    messages = anybody.get("/api/test-outbox")
    return {message["id"]: re.search(r"\d{6}", message["text"])[0] for message in messages if message["template"].startswith("otp_")}


def wait_for_code(anybody, earlier, voter=None):
    def find_new_codes():
        if voter and voter.poll() is not None:
            raise Unexpected(f"`yepiao vote` ended early: {voter.stdout.read()}")
        return [code for message, code in read_codes(anybody).items() if message not in earlier]

    return wait_for("a code by SMS", find_new_codes)[0]


class Unexpected(Exception):
    """The service or the program did not answer as the walk expects."""


def expect(holds, wanted, got):
    if not holds:
        raise Unexpected(f"expected {wanted}, got: {got}")


def wait_for(what, find):
    deadline = time.monotonic() + 120
    while not (found := find()):
        expect(time.monotonic() < deadline, what, "nothing within two minutes")
        time.sleep(0.2)
    return found


def step(sentence):
    step.number = getattr(step, "number", 0) + 1
    print(f"{step.number}. {sentence}", flush=True)


class Client:
    """A user of the API: a visitor, or with a login a member of the staff. `etag` is that of the latest answer."""

    # The service is on this machine, so no proxy is asked.
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def __init__(self, origin, login=None):
        self.origin, self.login, self.token, self.etag = origin, login, None, None

    def get(self, path):
        return self.request("GET", path)

    def post(self, path, body=None, **options):
        return self.request("POST", path, body, **options)

    def request(self, method, path, body=None, if_match=None, secret=None):
        """Bytes are sent as a file, all else as JSON. Returns parsed JSON, or the bytes of another kind of answer."""
        headers = {"Accept-Language": "en", "If-Match": if_match, "Yepiao-Secret": secret}
        if isinstance(body, bytes):
            headers["Content-Type"] = "application/octet-stream"
        elif body is not None:
            headers["Content-Type"], body = "application/json", json.dumps(body).encode()
        for may_sign_in in (self.login is not None, False):
            headers["Authorization"] = self.token and f"Bearer {self.token}"
            request = urllib.request.Request(self.origin + path, body, {name: text for name, text in headers.items() if text}, method=method)
            try:
                with self.opener.open(request, timeout=120) as answer:
                    self.etag, content = answer.headers["ETag"], answer.read()
                    return json.loads(content) if answer.headers.get_content_type() == "application/json" else content
            except urllib.error.HTTPError as problem:
                if problem.code != 401 or not may_sign_in:
                    raise Unexpected(f"{method} {path} answered {problem.code}: {problem.read().decode()}") from None
            # There is no token yet, or its 15 minutes are over.
            self.token = Client(self.origin).post("/api/v1/sessions", {"login": self.login, "password": PASSWORD})["access_token"]


def find_program():
    target = Path(__file__).resolve().parents[2] / "target"
    builds = [path for path in (target / "debug/yepiao", target / "release/yepiao") if path.exists()]
    name = os.environ.get("YEPIAO_PROGRAM") or str(max(builds, key=os.path.getmtime, default="yepiao"))
    path = shutil.which(name)
    if path is None:
        sys.exit(f"There is no program {name}. Run `cargo build`, or set YEPIAO_PROGRAM to its path.")
    return Path(path).resolve()


PROGRAM = find_program()


@contextlib.contextmanager
def start(*arguments, output=subprocess.PIPE):
    """Runs the program until the block ends. Its environment is empty, so that no setting leads it to a real database or SMS provider."""
    command = [PROGRAM, "--lang", "en", *map(str, arguments)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output, stderr=subprocess.STDOUT, encoding="utf-8", env={}) as process:
        try:
            yield process
        finally:
            process.kill()


def yepiao(*arguments):
    """Runs a command to its end and returns what it printed."""
    done = subprocess.run([PROGRAM, "--lang", "en", *map(str, arguments)], input="", capture_output=True, encoding="utf-8", env={})
    expect(done.returncode == 0, f"`yepiao {arguments[0]}` to succeed", done.stdout + done.stderr)
    return done.stdout


def main():
    # The links on slips contain the port, so it has to be known before the service starts.
    with socket.create_server(("127.0.0.1", 0)) as probe:
        address = f"127.0.0.1:{probe.getsockname()[1]}"
    yepiao("secrets", "--test", "--out", "secrets.toml")
    settings = ["--database", "sqlite:walk.db", "--secrets-file", "secrets.toml", "--public-url", f"http://{address}"]
    # A fixed date, so that no holiday moves a deadline.
    settings += ["--test-clock", "--test-clock-from", "2026-06-01T01:00:00Z"]
    # Everybody in this walk has the same address, and is faster than people are.
    rates = ["--rate-address", 100_000, "--rate-attempts", 100_000, "--rate-account", 100_000]
    log = Path("service.log")
    with log.open("w") as output, start("serve", "--listen", address, *settings, *rates, output=output) as service:
        wait_for("the service to start", lambda: service.poll() is not None or b"listening on" in log.read_bytes())
        expect(service.poll() is None, "the service to start", log.read_text(encoding="utf-8"))
        print(f"A test service runs at http://{address}.")
        walk(Client(f"http://{address}"), yepiao("admin", "invite", "--role", "operator", *settings))


if __name__ == "__main__":
    # Clean up after `kill` too.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    # The program refuses secrets in files that others can read.
    os.umask(0o077)
    with tempfile.TemporaryDirectory(prefix="yepiao-walk-") as folder:
        os.chdir(folder)
        try:
            main()
        except Unexpected as error:
            sys.exit(f"The walk failed: {error}")
