// Fails if verifying ten times the responses takes more than 12 times the CPU time.
//
//     node benches/evidence.mjs [PROGRAM] [RESPONSES]

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build, pack } from "../tests/tools/evidence/build.mjs";
import { decide } from "../tests/tools/evidence/lists.mjs";

const MAX_RATIO = 12;
const ROUNDS = 3;
const [program = "target/release/yepiao", smaller = "3000"] = process.argv.slice(2);

/** Returns the CPU seconds of one run, and throws if the file does not pass. */
function verify(file) {
  const script = 'TIMEFORMAT="%U %S"; { time "$0" verify "$1" >/dev/null; } 2>&1';
  const output = execFileSync("bash", ["-c", script, program, file], { encoding: "utf8", env: { ...process.env, LC_ALL: "C" } });
  const [user, system] = output.split(" ").map(Number);
  return user + system;
}

function measure(folder, responses) {
  const fifth = Math.floor(responses / 5);
  const file = join(folder, `${responses}.zip`);
  writeFileSync(file, pack(build(decide("use_of_fund", [responses - fifth, fifth, 0, fifth], "carried"))));

  const seconds = Math.min(...Array.from({ length: ROUNDS }, () => verify(file)));
  console.log(`${responses} responses: ${seconds.toFixed(3)} s`);
  return seconds;
}

const folder = mkdtempSync(join(tmpdir(), "yepiao-evidence-"));
try {
  const small = measure(folder, Number(smaller));
  const ratio = measure(folder, Number(smaller) * 10) / small;
  console.log(`ratio: ${ratio.toFixed(1)} (at most ${MAX_RATIO})`);
  process.exitCode = ratio <= MAX_RATIO ? 0 : 1;
} finally {
  rmSync(folder, { recursive: true });
}
