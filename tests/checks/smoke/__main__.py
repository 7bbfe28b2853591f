"""Tries a built program as its users would, in a folder with a Chinese name.

It needs only Python, so that the same checks run on Windows, on macOS and under Wine.
"""

import argparse
import contextlib
import os
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[3] / "tests/tools"))
import basics
import election
import laptop
from program import Program

CHECKS = {
    "first-start": basics.check_first_start,
    "shared-secrets": basics.check_shared_secrets,
    "terminal": basics.check_terminal,
    "election": election.check_paper_election,
    "laptop": laptop.check_backup_and_restore,
    "demo": basics.check_demo,
}


def main() -> None:
    parser = argparse.ArgumentParser(prog="python tests/checks/smoke", description=__doc__)
    parser.add_argument("program", type=Path, help="on Linux, an .exe runs under Wine")
    parser.add_argument("--auditor", type=Path, help="another platform's program, which must accept the database and records")
    parser.add_argument("--only", choices=CHECKS, action="append", help="run only this check")
    arguments = parser.parse_args()

    program = Program(arguments.program.resolve())
    auditor = Program((arguments.auditor or arguments.program).resolve())

    # No setting may lead the program to a real database or SMS provider.
    for name in [name for name in os.environ if name.startswith("YEPIAO_")]:
        del os.environ[name]
    os.environ["no_proxy"] = "*"

    # Without these, the Windows program prints its commands for PowerShell.
    os.environ.pop("MSYSTEM", None)
    os.environ.pop("PROMPT", None)
    sys.stdout.reconfigure(encoding="utf-8", line_buffering=True)

    for name in arguments.only or CHECKS:
        with tempfile.TemporaryDirectory(prefix="业委会 选举#", ignore_cleanup_errors=True) as folder, contextlib.chdir(folder):
            CHECKS[name](program, auditor)
        print(f"Passed: {name}")


main()
