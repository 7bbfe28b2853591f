"""The docs' trial election, divided so that the service can fail between any two ballots."""

import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path

from installation import ROOT, expect

sys.path.insert(0, str(ROOT / "tests/tools"))
import trial

VOTING_PERIOD = timedelta(days=1)


class Election:
    def __init__(self, origin: str, invitation: str, folder: Path) -> None:
        """Takes a new community as far as open voting."""
        self.folder = folder
        self.visitor = trial.Client(origin)
        chair, self.community = trial.create_community(self.visitor, invitation)
        roll_version = trial.import_roll(chair, self.community)
        self.poll, self.public = trial.create_poll(chair, self.community)
        colleagues = trial.name_team(self.visitor, chair, self.poll)
        trial.nominate(self.visitor, chair, colleagues, self.poll, self.public, roll_version)

        trial.announce(chair, self.poll, int(VOTING_PERIOD.total_seconds()))
        self.trustees = trial.generate_key(self.visitor, [chair, *colleagues], self.poll, folder)
        trial.open_voting(self.visitor, chair, self.poll, self.public)

        self.after_voting = datetime.now(UTC) + VOTING_PERIOD + timedelta(hours=1)
        self.unused_slips = chair.post(f"{self.poll}/slips/print", {})["slips"]
        self.chair_login = chair.get("/me")["login"]
        self.witness_login = colleagues[0].get("/me")["login"]

    def sign_in(self, login: str) -> trial.Client:
        session = self.visitor.post("/sessions", {"login": login, "password": trial.PASSWORD})
        return trial.Client(self.visitor.origin, session["access_token"])

    def cast_ballot(self) -> None:
        trial.cast_ballot(self.sign_in(self.witness_login), self.poll, self.unused_slips.pop())

    def read_roll(self) -> dict:
        return self.sign_in(self.chair_login).get(f"{self.community}/roll/versions")

    def count_and_verify(self) -> None:
        trial.count(self.visitor, self.trustees, self.public, self.folder)
        report = trial.publish_and_verify(self.visitor, self.sign_in(self.chair_login), self.poll, self.public, self.folder)
        expect("the record is valid", report["verdict"] == "valid", report)

        votes = [candidate["both"]["people"] for candidate in report["items"][0]["options"]]
        expect("every owner's ballot was counted", votes == [len(trial.OWNERS)] * 5 + [0], votes)
