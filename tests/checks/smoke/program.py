"""Runs the program under test."""

import contextlib
import re
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path, PureWindowsPath


class Running:
    """A process whose output goes to a file, so that it never blocks."""

    def __init__(self, process: subprocess.Popen, log: Path) -> None:
        self.process = process
        self.log = log
        self.position = 0

    def read_output(self) -> str:
        return self.log.read_text(encoding="utf-8", errors="replace")

    def wait_for(self, pattern: str) -> re.Match:
        """Searches the output after the previous match."""
        while True:
            has_exited = self.process.poll() is not None
            if match := re.compile(pattern).search(self.read_output(), self.position):
                self.position = match.end()
                return match

            assert not has_exited, f"The program exited without printing {pattern}"
            time.sleep(0.1)

    def enter(self, line: str) -> None:
        print(line, file=self.process.stdin, flush=True)


class Program:
    def __init__(self, file: Path) -> None:
        self.is_for_windows = file.suffix == ".exe"
        self.uses_wine = self.is_for_windows and sys.platform != "win32"
        self.launcher = ["wine", str(file)] if self.uses_wine else [str(file)]
        self.command = [*self.launcher, "--lang", "en"]

    def path(self, name: str | Path) -> str:
        """An absolute path as the program's users would type it. Wine shows the machine's files as drive Z."""
        path = Path(name).resolve()
        return str(PureWindowsPath("Z:", path)) if self.uses_wine else str(path)

    def run(self, *arguments: str, exit_codes: tuple[int, ...] = (0,)) -> str:
        process = subprocess.run([*self.command, *arguments], input="", capture_output=True, encoding="utf-8", check=False)
        output = process.stdout + process.stderr
        assert process.returncode in exit_codes, f"{arguments} exited with {process.returncode}:\n{output}"
        return output

    @contextlib.contextmanager
    def start(self, *arguments: str) -> Iterator[Running]:
        """Kills the process at the end of the block, without letting it save anything."""
        with (
            tempfile.NamedTemporaryFile(dir=".", suffix=".log", delete=False) as log,
            subprocess.Popen([*self.command, *arguments], stdin=subprocess.PIPE, stdout=log, stderr=log, encoding="utf-8") as process,
        ):
            running = Running(process, Path(log.name))
            try:
                yield running
            except BaseException:
                print(running.read_output()[-4000:])
                raise
            finally:
                process.kill()

    @contextlib.contextmanager
    def serve(self, *options: str, port: int = 0) -> Iterator[str]:
        """Yields the service's origin."""
        with self.start("serve", "--listen", f"127.0.0.1:{port}", *options) as service:
            yield service.wait_for(r"listening on (http://[\d.:]+)\s")[1]

    def invite(self, *options: str) -> str:
        return re.search(r"http\S+/invite#\S+", self.run("admin", "invite", "--role", "operator", *options))[0]

    def assert_private(self, path: Path) -> None:
        """Asks the system instead of the program."""
        if sys.platform == "win32":
            # Two other entries are allowed, for SYSTEM and Administrators. "(I)" marks an inherited one.
            entries = subprocess.check_output(["icacls", path], encoding="ascii", errors="replace")
            assert entries.count(":(") == 3 and "(I)" not in entries, entries
        else:
            # Wine stores an ACL as permission bits, and gives the user's rights to their group too.
            assert path.stat().st_mode & (0o007 if self.uses_wine else 0o077) == 0, f"Others can use {path}"


def share(path: Path) -> None:
    """Lets everyone read a file, or a folder and its future contents."""
    if sys.platform == "win32":
        inheritance = "(OI)(CI)" if path.is_dir() else ""
        subprocess.run(["icacls", path, "/grant", f"*S-1-1-0:{inheritance}R"], check=True)
    else:
        path.chmod(0o755 if path.is_dir() else 0o644)


def find_free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


def fetch(url: str, **options: object) -> bytes:
    with urllib.request.urlopen(urllib.request.Request(url, **options)) as response:
        return response.read()
