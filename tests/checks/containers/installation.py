"""A copy of the checkout in which an operator runs the docs' commands."""

import os
import re
import secrets
import shutil
import socket
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]


def expect(what: str, holds: object, detail: object = "") -> None:
    if not holds:
        sys.exit(f"WRONG {what}: {detail}")
    print(f"ok    {what}", flush=True)


class Installation:
    def __init__(self, home: Path) -> None:
        # Compose names containers and volumes after the folder, so a real installation on the same engine is safe.
        self.name = f"yepiao-check-{secrets.token_hex(4)}"
        self.folder = home / self.name
        self.copy_checkout()
        self.override()

        with socket.create_server(("127.0.0.1", 0)) as probe:
            port = probe.getsockname()[1]
        self.origin = f"http://localhost:{port}"
        self.configure(YEPIAO_PORT=port, YEPIAO_LANG="en")

    def copy_checkout(self) -> None:
        """Gives the files the permissions that `git clone` gives them under umask 027."""
        os.umask(0o027)
        names = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=ROOT, encoding="utf-8")

        for name in names.split("\0"):
            source = ROOT / name
            if source.is_file():
                copy = self.folder / name
                copy.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(source, copy)
                copy.chmod(0o750 if os.access(source, os.X_OK) else 0o640)

    def override(self, instance_setting: str = "") -> None:
        """Always renames the image, which would otherwise replace that of a real installation."""
        settings = {"init": "", "backup": "", "yepiao-1": instance_setting, "yepiao-2": instance_setting}
        services = "".join(f"  {service}:\n    image: {self.name}\n    {setting}\n" for service, setting in settings.items())
        (self.folder / "docker-compose.override.yml").write_text("services:\n" + services)

    def configure(self, **settings: object) -> None:
        with (self.folder / ".env").open("a") as file:
            file.writelines(f"{name}={value}\n" for name, value in settings.items())

    def run(self, command: str, may_fail: bool = False) -> str:
        """Runs a shell command, and both shows and returns its output."""
        print(f"$ {command}", flush=True)
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("YEPIAO_", "COMPOSE_"))}
        output = ""

        with subprocess.Popen(
            ["bash", "-o", "pipefail", "-c", command],
            cwd=self.folder,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
        ) as process:
            for line in process.stdout:
                print(f"  {line}", end="", flush=True)
                output += line

        if process.returncode and not may_fail:
            sys.exit(f"WRONG `{command}` exited with {process.returncode}")
        return output

    def follow(self, page: str, words: str) -> str:
        """Runs the one code block on a page of docs/operate that contains these words. The docs' /mnt becomes a temporary folder."""
        text = (ROOT / "docs/operate" / page).read_text(encoding="utf-8")
        blocks = [block for block in re.findall(r"^```\w*\n(.*?)^```$", text, re.MULTILINE | re.DOTALL) if words in block]
        if len(blocks) != 1:
            sys.exit(f"WRONG {page} has {len(blocks)} code blocks with `{words}`")

        return "".join(self.run(command.replace("/mnt/", "../")) for command in blocks[0].splitlines())

    def start(self) -> None:
        self.run("docker compose up --detach --wait")

    def remove(self) -> None:
        # Containers created these files, so the caller may not be allowed to delete them.
        self.run("docker compose run --rm --entrypoint chmod init -R 777 /run/yepiao /backups", may_fail=True)
        self.run("docker compose down --volumes --remove-orphans", may_fail=True)
        self.run(f"docker image rm {self.name}", may_fail=True)
