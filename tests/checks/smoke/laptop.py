"""Moves an open poll to a new laptop through the menu, with a folder in place of the USB stick."""

from pathlib import Path

import trial
from election import PaperElection
from program import Program, find_free_port

PROMPT = r"\)> "


def check_backup_and_restore(program: Program, _: Program) -> None:
    trial.YEPIAO = program.command
    Path("drives/U 盘").mkdir(parents=True)
    desktop = ["desktop", "--no-browser", "--port", str(find_free_port()), "--drives", program.path("drives"), "--folder"]

    with program.start(*desktop, program.path("旧电脑")) as window:
        link = window.wait_for(r"((http\S+)/invite#\S+)\s")
        election = PaperElection(link[2], link[1])
        election.receive(election.papers[:4])

        for answer in ["2", "", trial.PASSWORD]:
            window.wait_for(PROMPT)
            window.enter(answer)
        code = window.wait_for(r"\d{4}(-\d{4}){4}(?=\s)")[0]
        window.wait_for(PROMPT)
        window.enter(code)
        assert "complete and verified" in window.wait_for(f"(?s).*?{PROMPT}")[0]

    with program.start(*desktop, program.path("新电脑")) as window:
        assert "试用小区" in window.wait_for(f"(?s).*?{PROMPT}")[0]
        window.enter("")
        for answer in ["", trial.PASSWORD]:
            window.wait_for(PROMPT)
            window.enter(answer)
        assert "has been restored" in window.wait_for(f"(?s).*?{PROMPT}")[0]

        election.sign_in()
        assert election.count_received() == 4
        election.receive(election.papers[4:])

        [data] = Path("新电脑").glob("data-2-*")
        for path in [data.parent, data / "secrets.toml", data / "yepiao.db"]:
            program.assert_private(path)
