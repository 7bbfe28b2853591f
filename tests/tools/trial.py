"""The steps of a small election without SMS, for the checks of containers, Windows and release files.

Staff work under the path `poll`, and everyone else under `public`.
"""

from __future__ import annotations

import json
import os
import re
import secrets
import subprocess
import sys
import time
import urllib.error
import urllib.request
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

YEPIAO = [os.environ.get("YEPIAO_PROGRAM", "yepiao"), "--lang", "en"]
OWNERS = {"101": "丁文华", "102": "王秀兰", "201": "叶建国", "202": "刘桂英", "301": "李志强", "302": "陈玉梅"}
PASSWORD = secrets.token_urlsafe(18)
# "This is a trial, and its result is not binding." The reason is published for every legal period that we shorten.
REASON = "试用，结果不作数。"


class Client:
    """A visitor, or a member of staff once they have a token."""

    def __init__(self, origin: str, token: str | None = None) -> None:
        self.origin = origin
        self.token = token
        self.etag: str | None = None

    def request(self, method: str, path: str, body: Any = None, if_match: str | None = None, secret: str | None = None) -> Any:
        headers = {"Accept-Language": "en", "Content-Type": "application/json"}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        if if_match:
            headers["If-Match"] = if_match
        if secret:
            headers["Yepiao-Secret"] = secret

        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.origin}/api/v1{path}", data, headers, method=method)
        try:
            with urllib.request.urlopen(request) as response:
                self.etag = response.headers["ETag"]
                return json.load(response) if response.headers.get_content_type() == "application/json" else response.read()
        except urllib.error.HTTPError as error:
            if error.code == 429 and (seconds := error.headers["Retry-After"]):
                print(f"Rate limited. Retrying in {seconds} s.", file=sys.stderr)
                time.sleep(int(seconds))
                return self.request(method, path, body, if_match, secret)

            sys.exit(f"{method} {path} returned {error.code}: {error.read().decode()}")
        except urllib.error.URLError as error:
            sys.exit(f"Cannot reach {self.origin}: {error.reason}")

    def get(self, path: str) -> Any:
        return self.request("GET", path)

    def post(self, path: str, body: Any = None, if_match: str | None = None) -> Any:
        return self.request("POST", path, body, if_match)


def create_community(visitor: Client, invitation: str) -> tuple[Client, str]:
    """Operators cannot run polls, so ours also takes the chair's role."""
    chair = accept_invitation(visitor, invitation, "chair", "周明")
    created = chair.post("/communities", {"name": "试用小区", "address": "青竹路1号", "rules": "national"})
    community = f"/communities/{created['id']}"

    link = chair.post(f"{community}/invitations", {"role": "chair"})["link"]
    chair.post("/invitations/join", {"secret": secret_of(link)})
    return chair, community


def accept_invitation(visitor: Client, link: str, role: str, name: str) -> Client:
    account = {"login": f"{role}-{secrets.token_hex(3)}", "password": PASSWORD}
    visitor.post("/invitations/accept", {**account, "name": name, "secret": secret_of(link)})
    return Client(visitor.origin, visitor.post("/sessions", account)["access_token"])


def import_roll(chair: Client, community: str) -> str:
    """Returns the ID of the roll's version."""
    rows = [{"building": "1", "room": room, "area_centi_m2": 8900, "name": name} for room, name in OWNERS.items()]
    created = chair.post(f"{community}/roll/import-rows", {"rows": rows})
    upload = f"{community}/roll/imports/{created['id']}"

    [cause] = chair.get(f"{upload}/causes")["causes"]
    decision = {"cause": cause["id"], "actions": [{"action": "confirm", "code": "id_missing"}]}
    chair.post(f"{upload}/causes/decisions", decision, if_match='"1"')
    return chair.post(f"{upload}/take", {}, if_match=chair.etag)["version"]["id"]


def create_poll(chair: Client, community: str, **options: Any) -> tuple[str, str]:
    election = {"type": "committee", "title": "选举业主委员会委员", "scope": "whole", "seats": 5}
    created = chair.post(f"{community}/polls", {"title": "试选", "items": [election], **options})
    return f"{community}/polls/{created['id']}", f"/public/polls/{created['id']}"


def name_team(visitor: Client, chair: Client, poll: str, key_holders: str = "team") -> list[Client]:
    """The chair's two colleagues review nominations and check IDs. All three hold a part of the key."""
    names = ["吴芳", "郑刚"]
    team = {"chair_side": "office", "colleagues": [{"name": name, "side": "owners"} for name in names], "key_holders": key_holders}
    invitations = chair.post(f"{poll}/team", team)["invitations"]
    return [accept_invitation(visitor, invitation["link"], "teller", name) for invitation, name in zip(invitations, names)]


def nominate(visitor: Client, chair: Client, colleagues: list[Client], poll: str, public: str, roll_version: str) -> None:
    """Instead of entering an SMS code, each nominee shows their ID to two reviewers."""
    advance(chair, poll, "publish-roll", {"roll_version": roll_version})
    advance(chair, poll, "open-nomination", {"override_reasons": {"roll": REASON}})

    obstacles = ["serves_property_company", "owes_property_fee", "owes_maintenance_fund", "illegal_building", "dishonest_or_convicted"]
    form = {
        "sex": "female",
        "birth": {"year": 1960, "month": 5},
        "resume": "退休会计。",
        "plans": "每季度公布账目。",
        "statements": dict.fromkeys(obstacles, False),
        "pledged": True,
        "publishable": True,
    }
    for room, name in OWNERS.items():
        created = visitor.post(f"{public}/nominations/forms", {"unit": {"building": "1", "room": room}, "name": name, "form": form})
        nomination = f"{poll}/nominations/{created['id']}"
        for reviewer in colleagues:
            reviewer.post(f"{nomination}/look")
            reviewer.post(f"{nomination}/reviews", {"verdict": "accept", "saw_document": True}, if_match=reviewer.etag)

    advance(chair, poll, "publish-candidates", {"rule": "strokes"})


def announce(chair: Client, poll: str, voting_seconds: int) -> None:
    opens = datetime.now().astimezone() + timedelta(seconds=10)
    closes = opens + timedelta(seconds=voting_seconds)
    reasons = {"candidates": REASON, "notice": REASON, "vote_window": REASON}
    advance(chair, poll, "announce", {"opens": opens.isoformat(), "closes": closes.isoformat(), "override_reasons": reasons})


def generate_key(visitor: Client, team: list[Client], poll: str, folder: Path) -> dict[int, str]:
    """Returns each trustee's link secret. Real trustees use their own devices, and leave out the weak --work-factor."""
    trustees = {number: secret_of(person.post(f"{poll}/team/trustee-link")["link"]) for number, person in enumerate(team, 1)}
    passphrase = folder / "passphrase"
    passphrase.touch(mode=0o600)
    passphrase.write_text(PASSWORD)

    for number in trustees:
        run_trustee(folder, number, "ceremony", "--folder", folder, "--member", number, "--members", 3, "--threshold", 2, "--work-factor", 4)
    for _ in range(3):
        for number in trustees:
            run_trustee(folder, number, "ceremony", "--folder", folder)

    for step in (1, 2, 3):
        for number, secret in trustees.items():
            [message] = folder.glob(f"{step}-*-{number}.json")
            visitor.post("/public/trustee/messages", {"secret": secret, "step": step, "message": message.read_text(encoding="utf-8")})
    return trustees


def open_voting(visitor: Client, chair: Client, poll: str, public: str, **options: Any) -> None:
    """Voting would open by itself if we had posted the meeting notice in time."""
    chair.post(f"{poll}/voters", {"made_by": "service"})
    chair.post(f"{poll}/opening", options)
    advance(chair, poll, "open", {"override_reasons": {"notice": REASON, "vote_window": REASON}})
    wait_for(visitor, public, "state", "open")


def cast_ballot(witness: Client, poll: str, slip: dict) -> None:
    """The voter shows their ID and four digits to a witness, who must not have printed the slips."""
    command = [*YEPIAO, "vote", "-", "--witness"]
    voter = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8")
    try:
        print(slip["link"], "1 2 3 4 5", sep="\n", file=voter.stdin, flush=True)

        output = ""
        for line in voter.stdout:
            output += line
            if pairing := re.search(r"digits: (\d{4})", line):
                check = {"serial": slip["serial"], "pairing": pairing[1]}
                # The witness compares the names in this response with the voter's ID.
                witness.post(f"{poll}/attestations/look", check)
                witness.post(f"{poll}/attestations", check)

        if voter.wait():
            sys.exit(output)
    finally:
        voter.kill()


def count(visitor: Client, trustees: dict[int, str], public: str, folder: Path) -> None:
    """Two trustees sign the full record and decrypt the totals. Real ones compare digits instead of passing --not-compared."""
    for stage, command, field in [("signing", ["sign", "--not-compared"], "signature"), ("decrypting", ["decrypt"], "share")]:
        wait_for(visitor, f"{public}/count", "stage", stage)
        record = folder / "full-record.zip"
        record.write_bytes(visitor.request("GET", "/public/trustee/record", secret=trustees[1]))

        for number in (1, 2):
            output = folder / f"{number}.{field}"
            run_trustee(folder, number, *command, record, "--out", output)
            visitor.post(f"/public/trustee/{field}", {"secret": trustees[number], field: output.read_text(encoding="utf-8")})


def publish_and_verify(visitor: Client, chair: Client, poll: str, public: str, folder: Path) -> dict:
    wait_for(visitor, public, "state", "counted")
    advance(chair, poll, "publish-result", {})
    return json.loads(run("verify", download_record(visitor, public, folder), "--json"))


def advance(chair: Client, poll: str, step: str, body: dict) -> None:
    chair.get(poll)
    chair.post(f"{poll}/{step}", body, if_match=chair.etag)


def wait_for(visitor: Client, path: str, field: str, value: str) -> None:
    print(f'Waiting for the {field} "{value}".', flush=True)
    while visitor.get(path)[field] != value:
        time.sleep(1)


def download_record(visitor: Client, public: str, folder: Path) -> Path:
    record = folder / "record.zip"
    record.write_bytes(visitor.get(f"{public}/record"))
    return record


def secret_of(link: str) -> str:
    return link.partition("#")[2]


def run_trustee(folder: Path, number: int, *arguments: object) -> None:
    run("trustee", *arguments, "--key", folder / f"{number}.key", "--passphrase-file", folder / "passphrase")


def run(*arguments: object) -> str:
    process = subprocess.run([*YEPIAO, *map(str, arguments)], input="", capture_output=True, encoding="utf-8", check=False)
    if process.returncode:
        sys.exit(process.stdout + process.stderr)
    return process.stdout
