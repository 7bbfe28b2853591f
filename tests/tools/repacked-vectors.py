#!/usr/bin/env python3
"""Writes tests/vectors/repacked: one honest evidence file, zipped again in many ways.

The folder of each zip is the expected verdict. This needs Info-ZIP, a JDK, GNU tar and zstd. The
zips named after Windows and macOS programs imitate their layout, and are not their real output.
"""

import io
import shutil
import struct
import subprocess
import tempfile
import zipfile
import zlib
from dataclasses import dataclass, replace
from pathlib import Path

TESTS = Path(__file__).resolve().parent.parent
OUT = TESTS / "vectors/repacked"
HAS_DESCRIPTOR = 8


@dataclass
class Entry:
    path: bytes
    content: bytes = b""
    flags: int = 0
    is_stored: bool = False
    attributes: int = 0
    extra: bytes = b""
    local_extra: bytes = b""
    hidden: bytes = b""
    descriptor_error: int = 0


def pack(entries):
    body = directory = b""
    for entry in entries:
        is_stored = entry.is_stored or not entry.content
        data = (entry.content if is_stored else zlib.compress(entry.content)[2:-4]) + entry.hidden
        start = struct.pack("<HHHI", 20, entry.flags, 0 if is_stored else 8, 0x5D748A1B)
        crc = zlib.crc32(entry.content)
        sizes = struct.pack("<III", crc, len(data), len(entry.content))

        place = struct.pack("<HH6xII", len(entry.path), len(entry.extra), entry.attributes, len(body))
        directory += b"PK\1\2\x14\3" + start + sizes + place + entry.path + entry.extra

        if entry.flags & HAS_DESCRIPTOR:
            data += b"PK\7\x08" + struct.pack("<III", crc, len(data), len(entry.content) + entry.descriptor_error)
            sizes = bytes(12)
        lengths = struct.pack("<HH", len(entry.path), len(entry.local_extra))
        body += b"PK\3\4" + start + sizes + lengths + entry.path + entry.local_extra + data

    end = struct.pack("<4xHHII2x", len(entries), len(entries), len(directory), len(body))
    return body + directory + b"PK\5\6" + end


def field(tag, data):
    return struct.pack("<HH", tag, len(data)) + data


def unicode_path(path, other):
    return field(0x7075, struct.pack("<BI", 1, zlib.crc32(path)) + other)


def within(folder, entries):
    return [replace(entry, path=folder + entry.path) for entry in entries]


def like_finder(files):
    metadata = [Entry(b"evidence/.DS_Store", b"Bud1"), Entry(b"__MACOSX/evidence/._README.txt", b"\0\5\x16\7")]
    times = {"extra": field(0x5855, bytes(8)), "local_extra": field(0x5855, bytes(12))}
    folders = [Entry(path, attributes=0o40755 << 16, **times) for path in [b"evidence/", b"__MACOSX/"]]
    entries = within(b"evidence/", files) + metadata
    return folders + [replace(entry, flags=HAS_DESCRIPTOR, attributes=0o100644 << 16, **times) for entry in entries]


def like_winrar(entry):
    alias = unicode_path(entry.path, entry.path.decode("gbk").encode())
    return replace(entry, extra=field(0x000A, bytes(32)) + alias, local_extra=alias)


def list_cases(files):
    readme, *rest = files
    chinese = within("证据 (1)/".encode("gbk"), [Entry(b"", attributes=0x10), *files, Entry(b"desktop.ini", b"[]")])
    renamed = unicode_path(readme.path, b"entry.json")
    metadata = Entry(b".DS_Store", b"Bud1")

    return {
        "valid/finder": like_finder(files),
        "valid/explorer": chinese,
        "valid/winrar": [like_winrar(entry) for entry in chinese],
        "valid/powershell": [replace(entry, path=b"a\\" + entry.path.replace(b"/", b"\\")) for entry in files],
        "valid/bsdtar": within(b"./", [Entry(b""), *files]),
        "valid/three-folders": within(b"a/b/c/", files),
        "invalid/changed-file": like_finder([replace(readme, content=b"changed"), *rest]),
        "invalid/added-file": like_finder([*files, Entry(b"result.txt", b"passed")]),
        "invalid/file-twice": like_finder([*files, readme]),
        "invalid/second-copy-in-a-folder": files + within(b"a/", [readme]),
        "invalid/file-among-metadata": files + within(b"__MACOSX/", [readme]),
        "invalid/folder-named-like-a-file": [*files, Entry(b"readme.txt/")],
        "invalid/folder-below-a-file": [Entry(b"README.txt/a/"), *files],
        "invalid/folder-with-a-trailing-dot": [Entry(b"README.txt./"), *files],
        "invalid/metadata-below-a-file": within(b"readme.txt/", [metadata]) + files,
        "invalid/files-below-metadata": [metadata, *within(b".DS_Store/", files)],
        "invalid/folder-with-content": [*files, Entry(b"a/", b"hidden")],
        "invalid/mixed-separators": [replace(entry, path=entry.path.replace(b"/leaves", b"\\leaves")) for entry in files],
        "invalid/renamed-in-the-directory": [replace(readme, extra=renamed), *rest],
        "invalid/renamed-in-the-local-header": [replace(readme, local_extra=renamed), *rest],
        "invalid/renamed-metadata": [*files, replace(metadata, extra=unicode_path(metadata.path, b"entry.json"))],
        "invalid/zip64-in-the-local-header": [replace(readme, local_extra=field(1, bytes(16))), *rest],
        "invalid/wrong-descriptor": [replace(readme, flags=HAS_DESCRIPTOR, descriptor_error=1), *rest],
        "invalid/stored-with-descriptor": [replace(readme, flags=HAS_DESCRIPTOR, is_stored=True), *rest],
        "invalid/hidden-behind-metadata": [*files, replace(metadata, flags=HAS_DESCRIPTOR, hidden=b"PK\3\4")],
        "invalid/metadata-bomb": [*files, replace(metadata, content=bytes(1 << 19))],
        "invalid/metadata-link": [*files, replace(metadata, attributes=0o120777 << 16)],
        "invalid/metadata-outside": files + within(b"../", [metadata]),
        "unusable/four-folders": within(b"a/b/c/d/", files),
        "unusable/parent-folder": within(b"../", files),
        "unusable/two-copies": within(b"a/", files) + within(b"b/", files),
        "unusable/two-gbk-folders": within(b"\xb0\xa1/", [readme]) + within(b"\xb0\xa2/", rest),
        "unusable/zip-in-a-zip": [Entry(b"evidence.zip", pack(files))],
    }


def main():
    release = TESTS / "released/77508635/poll.tar.zst"
    original = subprocess.check_output(["tar", "--zstd", "-xOf", release, "./evidence/board.zip"])
    archive = zipfile.ZipFile(io.BytesIO(original))

    shutil.rmtree(OUT, ignore_errors=True)
    files = [Entry(name.encode(), archive.read(name)) for name in sorted(archive.namelist())]
    for name, entries in list_cases(files).items():
        path = OUT / f"{name}.zip"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(pack(entries))

    valid = OUT / "valid"
    with tempfile.TemporaryDirectory() as folder:
        unpacked = Path(folder, "evidence")
        archive.extractall(unpacked)
        subprocess.check_call(["zip", "-qr9", valid / "info-zip.zip", "."], cwd=unpacked)
        (valid / "info-zip-piped.zip").write_bytes(subprocess.check_output(["zip", "-qr", "-", "evidence"], cwd=folder))
        subprocess.check_call(["jar", "cMf", valid / "jar.zip", "evidence"], cwd=folder)
        shutil.make_archive(str(valid / "python"), "zip", folder, "evidence")


main()
