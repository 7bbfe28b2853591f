"""Holds an election with every operation of openapi.yaml and no others, for tests/checks/generated-client.

It follows the tutorial, and adds the other ways to nominate and to identify a voter. Its calls become the document's examples.
"""

import importlib
import json
import re
from decimal import Decimal
from pathlib import Path

from client_relay import Relay

walk = importlib.import_module("api-walk")

REASON = "试用，结果不作数。"
OBSTACLES = ["serves_property_company", "owes_property_fee", "owes_maintenance_fund", "illegal_building", "dishonest_or_convicted"]
FORM = {
    "sex": "female",
    "birth": {"year": 1960, "month": 2},
    "resume": "退休会计。",
    "plans": "每季度公布账目。",
    "statements": dict.fromkeys(OBSTACLES, False),
    "pledged": True,
    "publishable": True,
}


def hold_election(relay: Relay) -> None:
    """Needs a test service that has the walk's operator."""
    visitor = walk.Client(relay.origin)
    community, chair, member = set_up(visitor)
    import_owners(chair, community)
    poll = create_poll(chair, community)
    witness = name_team(visitor, chair, poll)
    key = register(visitor, member, community)
    nominate(visitor, chair, member, poll)

    # The election API cannot read the test clock.
    announce(walk.Client(str(relay.service.base_url)), chair, poll)
    trustees = walk.generate_key(visitor, chair, poll)
    slips = open_voting(visitor, chair, poll)
    vote_with_registration(slips[0], key)
    vote_with_code(visitor, slips[1])
    vote_with_witness(relay, witness, poll, slips[2])
    for slip in slips[3:]:
        vote_with_code(visitor, slip)

    Path("checkpoint").write_bytes(visitor.get(f"{poll.public}/log/checkpoint"))
    # `yepiao vote` asks for an inclusion proof only if a checkpoint happens to cover its ballot already.
    visitor.get(f"{poll.public}/log/inclusion?index=1&size=4")
    visitor.get(f"{poll.public}/turnout")

    walk.count(visitor, poll, trustees)
    walk.advance(chair, poll, "publish-result", {})
    for path in ("result", "certificate.jws", "jwks.json"):
        visitor.get(f"{poll.public}/{path}")
    walk.verify(visitor, poll, voters=len(slips))


def set_up(visitor: walk.Client) -> tuple:
    operator = walk.Client(visitor.origin, "operator")
    created = operator.post("/api/v1/communities", {"name": "湖光小区", "address": "湖光路1号", "rules": "national"})
    community = walk.Resource(f"/api/v1/communities/{created['id']}", f"/api/v1/public/communities/{created['id']}")

    def invite(inviter: walk.Client, role: str) -> str:
        return inviter.post(f"{community.path}/invitations", {"role": role})["link"]

    chair = walk.join(visitor, invite(operator, "chair"), "zhouming", "周明")
    member = walk.join(visitor, invite(chair, "member"), "wufang", "吴芳")
    chair.get("/api/v1/communities")

    token = chair.post("/api/v1/me/tokens", {"name": "物业系统", "password": walk.PASSWORD, "read_only": True})
    chair.request("DELETE", f"/api/v1/tokens/{token['id']}")
    return community, chair, member


def import_owners(chair: walk.Client, community: walk.Resource) -> None:
    rows = []
    for owner in walk.OWNERS[:2]:
        flat = {"building": "1", "stair": "1", "room": owner.room, "area_centi_m2": int(Decimal(owner.area) * 100)}
        rows.append({**flat, "name": owner.name, "id_number": owner.id_number, "phone": owner.phone})
    chair.post(f"{community.path}/roll/import-rows", {"take": True, "rows": rows})

    # The other flats come from a file.
    walk.import_roll(chair, community)
    chair.get(f"{community.path}/roll/units?limit=1")


def create_poll(chair: walk.Client, community: walk.Resource) -> walk.Resource:
    election = {"type": "committee", "title": "选举业主委员会委员", "scope": "whole", "seats": walk.SEATS}
    poll_id = chair.post(f"{community.path}/polls", {"title": "第一次业主大会会议", "items": [election]})["id"]
    poll = walk.Resource(f"{community.path}/polls/{poll_id}", f"/api/v1/public/polls/{poll_id}")
    walk.advance(chair, poll, "publish-roll", {"roll_version": chair.get(f"{poll.path}/road")["next"]["roll_version"]})
    return poll


def name_team(visitor: walk.Client, chair: walk.Client, poll: walk.Resource) -> walk.Client:
    """Returns a teller who may confirm voters' identities. He has an account from the walk."""
    colleagues = [{"name": name, "side": "owners"} for name in ("郑成员", "冯丽")]
    team = chair.post(f"{poll.path}/team", {"chair_side": "office", "colleagues": colleagues, "key_holders": "team"})
    teller = walk.Client(visitor.origin, "member2")
    teller.post("/api/v1/invitations/join", {"secret": walk.secret_of(team["invitations"][0]["link"])})

    # Other trustees replace the team later.
    link = chair.post(f"{poll.path}/team/trustee-link")["link"]
    visitor.post("/api/v1/public/trustee/table", {"secret": walk.secret_of(link)})
    return teller


def register(visitor: walk.Client, member: walk.Client, community: walk.Resource) -> str:
    """Approves the first owner's photo, and rejects a stranger's document. Returns the owner's key."""

    def find_open_claim() -> str:
        [claim] = member.get(f"{community.path}/claims?state=open")["items"]
        return f"{community.path}/claims/{claim['id']}"

    owner = visitor.post(f"{community.public}/claims", {**walk.identify(walk.OWNERS[0]), "way": "photo"})
    own_claim = f"/api/v1/public/claims/{owner['number']}"
    visitor.request("PUT", f"{own_claim}/photo?consent=true", walk.PHOTO, secret=owner["key"])

    claim = find_open_claim()
    member.get(claim)
    details = member.post(f"{claim}/look")
    version = member.etag
    member.get(f"{claim}/files/{details['enrolment']['photo']['id']}")
    member.post(f"{claim}/confirm", {}, if_match=version)
    visitor.request("GET", own_claim, secret=owner["secret"])

    stranger = visitor.post(f"{community.public}/claims", {**walk.identify(walk.OWNERS[1]), "name": "孙立"})
    visitor.post(f"/api/v1/public/claims/{stranger['number']}/files", walk.PHOTO, secret=stranger["secret"])
    claim = find_open_claim()
    member.post(f"{claim}/look")
    member.post(f"{claim}/reject", {"reason": "unreadable", "answer": "照片看不清，请重新登记。"}, if_match=member.etag)
    return owner["key"]


def nominate(visitor: walk.Client, chair: walk.Client, member: walk.Client, poll: walk.Resource) -> None:
    walk.advance(chair, poll, "open-nomination", {"override_reasons": {"roll": REASON}})

    *others, last = [walk.identify(owner) for owner in walk.OWNERS[: walk.SEATS + 1]]
    nominations = [visitor.post(f"{poll.public}/nominations/forms", {**owner, "form": FORM}) for owner in others]

    earlier = walk.read_codes(visitor)
    challenge = visitor.post(f"{poll.public}/nominations/code", last)["challenge"]
    proof = {"challenge": challenge, "code": walk.wait_for_code(visitor, earlier)}
    nominations.append(visitor.post(f"{poll.public}/nominations", {**last, **proof, "form": FORM}))
    member.get(f"{poll.path}/nominations/forms")
    member.get(f"{poll.path}/nominations?limit=1")

    for nomination in nominations:
        path = f"{poll.path}/nominations/{nomination['id']}"
        for reviewer in (member, chair):
            reviewer.post(f"{path}/look")
            reviewer.post(f"{path}/reviews", {"verdict": "accept", "saw_document": True}, if_match=reviewer.etag)
        member.get(path)

    walk.advance(chair, poll, "publish-candidates", {"rule": "strokes"})
    visitor.get(f"{poll.public}/candidates")


def announce(clock: walk.Client, chair: walk.Client, poll: walk.Resource) -> None:
    dates = {"opens": walk.days_from_now(clock, 1), "closes": walk.days_from_now(clock, 9)}
    walk.advance(chair, poll, "announce", {**dates, "override_reasons": {"candidates": REASON, "notice": REASON}})


def open_voting(visitor: walk.Client, chair: walk.Client, poll: walk.Resource) -> list[dict]:
    chair.post(f"{poll.path}/opening", {})
    walk.skip_days(visitor, 1)
    walk.advance(chair, poll, "open", {"override_reasons": {"notice": REASON}})

    slips = chair.post(f"{poll.path}/slips/print", {})["slips"]
    picture = chair.post(slips[0]["qr_code_path"])
    walk.expect(picture.startswith(b"\x89PNG"), "a QR code as PNG", picture[:20])

    # Everybody marks the first five candidates, after 0 for "not a blank vote".
    [question] = visitor.get(f"{poll.public}/opening/election.json")["questions"]
    marks = [int(position < walk.SEATS) for position in range(len(question["answers"]))]
    Path("choices.json").write_text(json.dumps([[0] * question.get("blank", False) + marks]))
    return slips


def vote_command(slip: dict) -> list[str]:
    return ["vote", slip["link"], "--choices", "choices.json", "--receipt", f"{slip['number']}.receipt"]


def vote_with_registration(slip: dict, key: str) -> None:
    Path("registration.key").write_text(key)
    walk.yepiao(*vote_command(slip), "--key-file", "registration.key")


def vote_with_code(visitor: walk.Client, slip: dict) -> None:
    earlier = walk.read_codes(visitor)
    with walk.start(*vote_command(slip)) as voter:
        output, _ = voter.communicate(walk.wait_for_code(visitor, earlier, voter) + "\n")
    walk.expect(voter.returncode == 0, "a vote with a code", output)


def vote_with_witness(relay: Relay, witness: walk.Client, poll: walk.Resource, slip: dict) -> None:
    with walk.start(*vote_command(slip), "--witness") as voter:
        pairing = next((found[1] for line in voter.stdout if (found := re.search(r"digits: (\d{4})", line))), None)
        walk.expect(pairing, "digits for the witness", "none")

        # The voter could go to the real-name service instead. Nobody opens its link.
        session = [call.response["session"] for call in relay.exchanges if call.operation_id == "voting_begin"][-1]
        walk.Client(relay.origin).post(f"{poll.public}/cast-sessions/official", {"session": session})

        check = {"serial": slip["serial"], "pairing": pairing}
        witness.post(f"{poll.path}/attestations/look", check)
        witness.post(f"{poll.path}/attestations", check)
        output, _ = voter.communicate()
    walk.expect(voter.returncode == 0, "a vote with a witness", output)
