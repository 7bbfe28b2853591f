// Signs and packs the description of a list, honest or not, as docs/spec/evidence.md specifies.

import { digest, findRoot, hashLeaf, json, makeKey, toLines, zip } from "./bytes.mjs";
import { makeVote } from "./lists.mjs";
import { writeDate, writeResult, writeTable } from "./texts.mjs";

const ORIGIN = "yepiao/lakeside";
export const [KEY, STRANGER] = [makeKey(ORIGIN, "estate"), makeKey(ORIGIN, "stranger")];

export function writeCheckpoint(leaves) {
  const number = leaves.findLast((leaf) => leaf.type === "entry")?.number ?? 0;
  const root = findRoot(leaves.map(hashLeaf)).toString("base64");
  return toLines([ORIGIN, leaves.length, root, `last ${number} ${leaves.at(-1).at ?? leaves.at(-1).posted_at}`]);
}

function addList(world, files) {
  const questions = world.questions.map(({ text, options }) => ({ text, options }));
  const wording = json({ ...world.wording, questions, annexes: [] });
  const shapes = world.questions.map(({ options, allows_several }) => ({ options: options.length, allows_several }));
  const opening = { questions: shapes, text: digest(wording), ...world.opening };
  const hashes = [hashLeaf(opening)];
  for (const line of world.lines) hashes[line.number] = hashLeaf(line);
  const figures = world.totals ? { "list/voters.json": json(world.voters), "list/table.csv": writeTable(world) } : {};
  const [voters = null, table = null] = Object.values(figures).map(digest);
  const root = findRoot(Array.from(hashes, (one) => one ?? Buffer.alloc(32))).toString("hex");
  const tree = { opening: hashes[0].toString("hex"), size: hashes.length, root };
  const end = { list: opening.list, ...tree, totals: world.totals, voters, table, ...world.end };
  const endText = toLines(["yepiao/list-end/v1", json(end)]);
  Object.assign(files, { "list/opening.json": json(opening), "list/text.json": wording, "list/end.txt": KEY.sign(endText) });
  files["list/hashes.txt"] = toLines(world.lines.map(({ number }) => `${number} ${hashes[number].toString("hex")}`));
  if (world.form === "full") Object.assign(files, figures, { "list/lines.jsonl": toLines(world.lines.map(json)) });
  const writeReceipt = (number) => {
    const [first, own] = [hashes[0], hashes[number]].map((one) => one.toString("base64"));
    return toLines(["yepiao/list-receipt/v1", opening.list, first, number, own, world.lines[number - 1].recorded_at]);
  };
  return { table, endText, writeReceipt };
}

/** What the service would sign and pack after `changes` have altered the honest vote. */
export function build(...changes) {
  const [world, files] = [makeVote(), { "README.txt": "Test vector.\n" }];
  for (const change of changes) change(world);
  const list = world.opening ? addList(world, files) : {};
  const leaves = [...world.leaves];
  if (world.entry) {
    const names = [list.table, ...[list.endText, ...Object.values(world.attachments)].filter(Boolean).map(digest)].filter(Boolean);
    const posted_at = world.leaf?.posted_at ?? world.end.ended_at;
    const content = world.opening ? writeResult(world) : { kind: "notice", title: "电梯检修", text: "已经结束。" };
    const entry = { version: 1, signature: "业主委员会", date: writeDate(posted_at, world), names, ...content, ...world.entry };
    files["entry.json"] = json(entry);
    leaves.push({ type: "entry", number: entry.number, kind: entry.kind, posted_at, digest: digest(files["entry.json"]), ...world.leaf });
    files["board/leaves.jsonl"] = toLines(leaves.map(json));
    files["board/checkpoint.txt"] = KEY.sign(writeCheckpoint(leaves));
    Object.assign(files, world.attachments);
  }
  world.beforePacking?.(files, { ...list, leaves });
  const manifest = { format: "yepiao/evidence/v1", form: world.form, key: KEY.text, made_at: world.madeAt };
  const digests = Object.fromEntries(Object.entries(files).map(([name, bytes]) => [name, digest(bytes)]));
  files["evidence.json"] = json({ ...manifest, entry: world.entry?.number ?? null, files: digests });
  files["evidence.txt"] = KEY.sign(toLines(["yepiao/evidence/v1", digest(files["evidence.json"])]));
  const receipt = (number) => KEY.sign(list.writeReceipt(number));
  return { files, ...list, receipt, checkpoint: (size) => KEY.sign(writeCheckpoint(leaves.slice(0, size))) };
}

export const pack = ({ files }) => zip(Object.entries(files));
