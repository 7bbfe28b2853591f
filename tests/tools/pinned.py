"""Installs the tools that checks need into target/tools, each at a fixed version."""

import os
import platform
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# A virtual environment remembers its own path, so use the real one, which outlives a clone.
TOOLS = (ROOT / "target/tools").resolve()


def install_from_pypi(name: str, version: str, *other_requirements: str) -> Path:
    """Returns the `bin` folder of a virtual environment that has the package."""
    folder = TOOLS / f"{name}-{version}-python-{platform.python_version()}"
    _install_unless_working(
        folder / "bin" / name,
        [sys.executable, "-m", "venv", "--clear", folder],
        [folder / "bin/pip", "install", "-q", f"{name}=={version}", *other_requirements],
    )
    return folder / "bin"


def install_from_npm(package: str, version: str, command: str, *other_packages: str) -> Path:
    """Returns the path of the package's command."""
    folder = TOOLS / f"{command}-{version}"
    program = folder / "node_modules/.bin" / command
    options = ["--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund"]
    _install_unless_working(program, ["npm", "install", *options, f"{package}@{version}", *other_packages])
    return program


def _install_unless_working(program: Path, *commands: list) -> None:
    """If the installation fails, exits with 3 for a skipped check, or with 1 if CI is set."""
    try:
        subprocess.run([program, "--version"], capture_output=True, check=True)
        return
    except (OSError, subprocess.CalledProcessError):
        pass

    try:
        for command in commands:
            subprocess.run(command, check=True)
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"SKIPPED {program.name}: it cannot be installed: {error}", file=sys.stderr)
        sys.exit(1 if os.environ.get("CI") else 3)
