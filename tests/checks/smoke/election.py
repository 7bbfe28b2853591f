"""Holds a paper-only election with three trustees, and kills the service during the vote."""

import json
from datetime import UTC, datetime, timedelta
from pathlib import Path

import trial
from program import Program, fetch, find_free_port
from trial import Client

VOTING_SECONDS = 24 * 3600
SEATS = 5
LIKE_A_LAPTOP = ["--test-without", "sms,public-url"]
TALLY_SHEET = Path(__file__).resolve().parents[3] / "src/cli/demo/assets/sheet.png"


class PaperElection:
    def __init__(self, origin: str, invitation: str) -> None:
        """Takes the election as far as open voting, and hands a ballot to every voter."""
        self.visitor = Client(origin)
        self.chair, community = trial.create_community(self.visitor, invitation)
        roll_version = trial.import_roll(self.chair, community)
        self.poll, self.public = trial.create_poll(self.chair, community, paper_only=True)
        self.tellers = trial.name_team(self.visitor, self.chair, self.poll)
        self.logins = {person: person.get("/me")["login"] for person in [self.chair, *self.tellers]}
        trial.nominate(self.visitor, self.chair, self.tellers, self.poll, self.public, roll_version)

        trial.announce(self.chair, self.poll, VOTING_SECONDS)
        self.trustees = trial.generate_key(self.visitor, [self.chair, *self.tellers], self.poll, Path())
        trial.open_voting(self.visitor, self.chair, self.poll, self.public)

        voters = [{"number": number + 1} for number in range(len(trial.OWNERS))]
        self.tellers[0].post(f"{self.poll}/papers", {"count": len(voters)})
        self.papers = self.tellers[0].post(f"{self.poll}/papers/issue", {"voters": voters, "handed": True})["papers"]

    def sign_in(self) -> None:
        for person, login in self.logins.items():
            person.token = self.visitor.post("/sessions", {"login": login, "password": trial.PASSWORD})["access_token"]

    def receive(self, papers: list[dict]) -> None:
        for paper in papers:
            envelope = self.tellers[1].post(f"{self.poll}/papers/return", {"serial": paper["serial"], "envelope": "sound"})
            assert envelope["fate"] == "valid", envelope

    def count_received(self) -> int:
        return self.tellers[0].get(f"{self.poll}/papers")["balance"]["valid"]

    def close(self) -> None:
        skip = json.dumps({"seconds": VOTING_SECONDS + 60}).encode()
        fetch(f"{self.visitor.origin}/api/test-clock", data=skip, headers={"Content-Type": "application/json"})
        trial.wait_for(self.visitor, self.public, "state", "closed")
        self.sign_in()

    def count(self) -> dict:
        """Everyone has marked the first five of the six candidates. Returns the verifier's report."""
        everyone = {"people": len(self.papers), "area": sum(paper["area"] for paper in self.papers)}
        nobody = {"people": 0, "area": 0}
        tally = {
            "pile": {"unused": 0, "valid": len(self.papers), "void": 0, "duplicate": 0},
            "questions": [{"options": [everyone] * SEATS + [nobody], "valid": everyone, "blank": nobody, "invalid": nobody}],
        }
        for teller in self.tellers:
            teller.post(f"{self.poll}/papers/tally", tally)

        scan = f"{self.poll}/papers/scan"
        headers = {"Authorization": f"Bearer {self.tellers[0].token}", "Content-Type": "application/octet-stream"}
        upload = fetch(f"{self.visitor.origin}/api/v1{scan}", method="PUT", data=TALLY_SHEET.read_bytes(), headers=headers)
        self.tellers[1].get(scan)
        self.tellers[1].post(f"{self.poll}/papers/seal", {"scan": json.loads(upload)["scan"]})

        trial.count(self.visitor, self.trustees, self.public, Path())
        return trial.publish_and_verify(self.visitor, self.chair, self.poll, self.public, Path())


def service_options(program: Program) -> list[str]:
    """The test clock skips the voting period."""
    files = ["--database", f"sqlite:{program.path('业票.db')}", "--secrets-file", program.path("密钥.toml")]
    return [*files, "--test-clock"]


def check_report(report: dict) -> None:
    assert report["verdict"] == "valid", report
    assert report["participation"]["paper"]["people"] == len(trial.OWNERS), report
    assert len(report["items"][0]["winners"]) == SEATS, report


def check_paper_election(program: Program, auditor: Program) -> None:
    trial.YEPIAO = program.command
    options = service_options(program)
    port = find_free_port()
    program.run("secrets", "--test", "--out", "密钥.toml")

    with program.serve(*options, *LIKE_A_LAPTOP, port=port) as origin:
        election = PaperElection(origin, program.invite(*options))
        election.receive(election.papers[:4])

    assert Path("业票.db-wal").stat().st_size > 0, "The service was not killed"
    with program.serve(*options, *LIKE_A_LAPTOP, port=port):
        assert election.count_received() == 4
        election.receive(election.papers[4:])
        election.close()
        check_report(election.count())

    # Signing has replaced the key file.
    program.assert_private(Path("1.key"))

    check_report(json.loads(auditor.run("verify", "record.zip", "--json")))
    later = datetime.now(UTC) + timedelta(seconds=2 * VOTING_SECONDS)
    Path("密钥.toml").chmod(0o600)
    with auditor.serve(*service_options(auditor), "--test-clock-from", later.isoformat()) as origin:
        assert Client(origin).get(f"{election.public}/record") == Path("record.zip").read_bytes()
