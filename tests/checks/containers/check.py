"""Takes one Compose installation through an election and several failures. Start it with ./run, which chooses the engine."""

import os
import re
import signal
import sys
import tempfile
from pathlib import Path

import proxy
from election import Election
from installation import Installation, expect


def install(site: Installation) -> str:
    """Returns the link for the first account."""
    output = site.follow("install.md", "docker compose up")

    running = site.run("docker compose ps --services --status running").split()
    expect("every container runs", sorted(running) == ["backup", "database", "proxy", "yepiao-1", "yepiao-2"], running)

    return re.search(r"http://\S+/invite#\S+", output)[0]


def lose_an_instance(site: Installation, election: Election) -> None:
    site.run("docker compose kill yepiao-1")
    election.cast_ballot()
    site.start()


def lose_the_machine(site: Installation) -> None:
    site.follow("backup.md", "backup backup --rotate")
    site.follow("backup.md", "docker compose cp")
    site.run("docker compose down --volumes")

    volumes = site.run(f"docker volume ls --quiet --filter name={site.name}")
    expect("no volume is left", not volumes, volumes)

    deleted = site.run("docker compose run --rm --entrypoint find init /backups -mindepth 1 -print -delete")
    expect("the backups outlived the volumes", "yepiao-auto-" in deleted, deleted)


def restore(site: Installation, election: Election, roll: dict) -> None:
    site.follow("backup.md", "--entrypoint tar")
    site.follow("backup.md", "yepiao-1 restore")

    restored = election.read_roll()
    expect("the roll is back", restored["items"] and restored == roll, restored)


def check_restores(site: Installation, election: Election) -> None:
    roll = election.read_roll()

    # This operator starts the new machine first, so its empty database has the newest backup.
    lose_the_machine(site)
    site.start()
    restore(site, election, roll)
    election.cast_ballot()

    # This one restores before anything has run, and then repeats every step.
    lose_the_machine(site)
    restore(site, election, roll)
    restore(site, election, roll)
    election.cast_ballot()


def check_doctor(site: Installation) -> None:
    # `script` provides a terminal, without which doctor prints its format for programs.
    report = site.run("docker compose exec yepiao-1 script --quiet --return --command 'yepiao doctor' /dev/null")
    expect("doctor's advice suits a container", "docker compose" in report and "sudo" not in report, report)


def check_rebuild(site: Installation) -> None:
    """Reads the report of the stand-in for Cargo."""
    source = site.folder / "src/main.rs"
    source.write_bytes(source.read_bytes() + b"\n")
    # Files from a source archive can be older than the last build.
    os.utime(source, (0, 0))
    site.configure(BUILD_JOBS=1)

    reports = re.findall(r"cargo: (.*)", site.run("docker compose --progress plain build"))
    expect("a rebuild limits its jobs and sees only the changed file", reports == ["jobs=1 changed=src/main.rs"], reports)


def end_voting(site: Installation, election: Election) -> None:
    """Only a test service can skip ahead in time. Until now, the installation has had production settings."""
    site.run("docker compose run --rm --entrypoint sed init -i -e '1i test = true' -e '/^test =/d' /run/yepiao/yepiao.toml")
    site.override(f'command: [serve, --test-clock, --test-clock-from, "{election.after_voting.isoformat()}"]')
    site.start()


def check(site: Installation, folder: Path, is_isolated: bool) -> None:
    election = Election(site.origin, install(site), folder)
    election.cast_ballot()
    lose_an_instance(site, election)
    check_restores(site, election)
    check_doctor(site)

    if is_isolated:
        check_rebuild(site)
    site.follow("upgrade.md", "docker compose build")
    while election.unused_slips:
        election.cast_ballot()

    end_voting(site, election)
    election.count_and_verify()

    proxy.go_public(site)
    if is_isolated:
        proxy.check_rate_limits()


def main() -> None:
    if sys.argv[1:] not in (["installed"], ["isolated"]):
        sys.exit(__doc__)
    # Clean up after `kill` too.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))

    with tempfile.TemporaryDirectory() as folder:
        site = Installation(Path(folder))
        try:
            check(site, Path(folder), is_isolated=sys.argv[1] == "isolated")
        except BaseException:
            site.run("docker compose logs --tail 15", may_fail=True)
            raise
        finally:
            site.remove()


if __name__ == "__main__":
    main()
