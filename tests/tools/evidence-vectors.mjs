// Writes tests/vectors/evidence-v1.json from docs/spec/evidence.md alone. It shares no code with either verifier, and it does not
// count: each total, status and fault is stated beside the lines that lead to it.
//
//     node tests/tools/evidence-vectors.mjs > tests/vectors/evidence-v1.json

import { createHash, createPrivateKey, createPublicKey, sign } from "node:crypto";
import { deflateRawSync } from "node:zlib";

const join = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const hash = (...parts) => createHash("sha256").update(join(...parts)).digest();
const digest = (bytes) => hash(bytes).toString("hex");
const sortMembers = (_, value) =>
  value?.constructor === Object ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
const json = (value) => JSON.stringify(value, sortMembers);
const toLines = (items) => items.map((item) => `${item}\n`).join("");
const hashLeaf = (value) => hash([0], json(value));

function findRoot(hashes) {
  if (hashes.length <= 1) return hashes[0] ?? hash();
  const half = 2 ** Math.floor(Math.log2(hashes.length - 1));
  return hash([1], findRoot(hashes.slice(0, half)), findRoot(hashes.slice(half)));
}

function makeKey(name, seed) {
  const der = join(Buffer.from("302e020100300506032b657004220420", "hex"), hash(seed));
  const secret = createPrivateKey({ key: der, format: "der", type: "pkcs8" });
  const bytes = join([1], createPublicKey(secret).export({ format: "der", type: "spki" }).subarray(-32));
  const id = hash(name, "\n", bytes).subarray(0, 4);
  const signLine = (text) => `— ${name} ${join(id, sign(null, Buffer.from(text), secret)).toString("base64")}\n`;
  return { text: `${name}+${id.toString("hex")}+${bytes.toString("base64")}`, signLine, sign: (text) => `${text}\n${signLine(text)}` };
}

function findCrc(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

const u16 = (number) => Buffer.from([number & 255, (number >>> 8) & 255]);
const u32 = (number) => join(u16(number), u16(number >>> 16));

function zip(entries) {
  let [body, directory] = [join(), join()];
  for (const [name, content] of entries) {
    const [bytes, packed] = [Buffer.from(content), deflateRawSync(content)];
    const sizes = [findCrc(bytes), packed.length, bytes.length].map(u32);
    const common = join(u16(20), u16(0), u16(8), u32(0x210000), ...sizes, u16(name.length), u16(0));
    directory = join(directory, "PK\x01\x02", u16(20), common, Buffer.alloc(10), u32(body.length), name);
    body = join(body, "PK\x03\x04", common, name, packed);
  }
  const count = u16(entries.length);
  return join(body, directory, "PK\x05\x06", u32(0), count, count, u32(directory.length), u32(body.length), u16(0));
}

/** A `TimeStampResp` without a signer, which the verifiers do not read. */
function makeStamp(text) {
  const der = (tag, ...parts) => {
    const body = join(...parts);
    return join([tag], body.length < 128 ? [body.length] : [0x81, body.length], body);
  };
  const oid = (hex) => der(6, Buffer.from(hex, "hex"));
  const algorithm = der(0x30, oid("608648016503040201"), der(5));
  const imprint = der(0x30, algorithm, der(4, hash(text)));
  const info = der(0x30, der(2, [1]), oid("2a030401"), imprint, der(2, [7]), der(0x18, "20270601040000Z"));
  const content = der(0x30, oid("2a864886f70d0109100104"), der(0xa0, der(4, info)));
  const signedData = der(0x30, der(2, [3]), der(0x31, algorithm), content, der(0x31));
  return der(0x30, der(0x30, der(2, [0])), der(0x30, oid("2a864886f70d010702"), der(0xa0, signedData)));
}

const ORIGIN = "yepiao/lakeside";
const [KEY, STRANGER] = [makeKey(ORIGIN, "estate"), makeKey(ORIGIN, "stranger")];
const hour = (count) => Date.UTC(2027, 4, 1) + count * 3_600_000;
const [FOR, AGAINST, ABSTAIN] = [[[0]], [[1]], [[2]]];
const NOBODY = { people: 0, area: 0 };
const weigh = (...voters) => ({ people: voters.length, area: voters.reduce((sum, voter) => sum + voter.area, 0) });
const flat = (room) => ({ building: "3", stair: "1", room });
const voter = (key, name, room, area) => ({ key, names: [name], holders: [`h-${key}`], units: [flat(room)], area });

const [A, B, C] = [voter("a", "王安", "101", 8950), voter("b", "李波", "102", 9010), voter("c", "陈晨", "201", 8875)];
const [D, E, I] = [voter("d", "邓达", "202", 9120), voter("e", "鄂恩", "301", 8800), voter("i", "易依", "302", 9200)];
const [SELLER, BUYER] = [voter("s", "孙山", "401", 8700), voter("j", "江杰", "401", 8700)];
// The owner of two flats. One keeps her holder key; in the other she has a new key, another spelling and a co-owner.
const BOTH = { ...voter("old", "郭 歌", "501", 18100), units: [flat("501"), flat("502")] };
const G = { ...voter("g", "郭戈", "501", 9000), holders: ["h-old"] };
const H = { ...voter("h", "郭歌", "502", 9100), names: ["何禾", "郭歌"] };

function makeLines(rows) {
  return rows.map(([{ key, ...owner }, answers, more], index) => ({
    ...{ number: index + 1, salt: digest(`salt ${index}`).slice(0, 32), voter: key, ...owner, answers, comment: null },
    ...{ is_withdrawal: false, way: "phone", signed_at: hour(index + 1), recorded_at: hour(index + 1), entered_by: null },
    ...{ corrects: null, sender: null, agent: null, scan: null, signature: null, petition: null, ...more },
  }));
}
const sentBy = (owner, phone, is_number_changed = false) => ({
  sender: { holder: owner.holders[0], name: owner.names[0], phone, is_number_changed },
});
const onPaper = (signedHour, more) => ({ way: "paper", entered_by: "clerk", signed_at: hour(signedHour), ...more });

/** A closed list with its entry, before anything is hashed. */
function makeVote() {
  const everybody = [A, B, C, D, E, BUYER, G, H, I];
  return structuredClone({
    form: "full",
    madeAt: hour(900),
    opening: { list: "lift", purpose: "signed_vote", subject: "rebuilding", extent: [{ building: "3", stair: "1" }] },
    questions: [{ text: "是否同意加装电梯", options: ["同意", "反对", "弃权"], allows_several: false }],
    lines: makeLines([
      [A, AGAINST, sentBy(A, "p-a")],
      [A, FOR, sentBy(A, "p-a")],
      [B, FOR, onPaper(2.5, { scan: digest("scan") })],
      [B, AGAINST, onPaper(0.5)],
      [C, AGAINST, onPaper(4.5)],
      [C, FOR, onPaper(0.5, { corrects: 5 })],
      [D, FOR, sentBy(D, "p-d")],
      [D, AGAINST, sentBy(D, "p-new", true)],
      [E, FOR, sentBy(E, "p-e")],
      [E, [], { ...sentBy(E, "p-e"), is_withdrawal: true }],
      [SELLER, AGAINST, sentBy(SELLER, "p-s")],
      [BOTH, FOR, { ...onPaper(11), way: "door", signature: digest("signature") }],
      [I, ABSTAIN, { ...onPaper(12), way: "mandate", agent: "易尔" }],
    ]),
    voters: { salt: digest("voters"), voters: everybody, others: NOBODY, has_roll: true, spellings: { "郭 歌": "郭歌" } },
    end: { state: "closed", proved_from: hour(0), joined: 0, restores: [] },
    totals: {
      ...{ entitled: weigh(...everybody), answered: weigh(A, B, C, D, G, H, I), silent: weigh(E, BUYER), lapsed: 1 },
      ...{ questions: [{ options: [weigh(A, B, C, D, G, H), NOBODY, weigh(I)], skipped: NOBODY }], verdict: "carried" },
    },
    leaves: [
      { type: "start", at: hour(-50), next: 1 },
      { type: "entry", number: 1, kind: "notice", posted_at: hour(-40), digest: digest("first") },
      { type: "entry", number: 2, kind: "accounts", posted_at: hour(-30), digest: digest("second") },
    ],
    entry: { community: "lakeside", number: 3, kind: "decision", title: "记名表决结果：加装电梯" },
    attachments: {},
  });
}
const VOTE_STATUSES = "replaced counts counts replaced replaced counts counts replaced replaced withdrawal lapsed counts counts";

function writeCheckpoint(leaves) {
  const number = leaves.findLast((leaf) => leaf.type === "entry")?.number ?? 0;
  const root = findRoot(leaves.map(hashLeaf)).toString("base64");
  return toLines([ORIGIN, leaves.length, root, `last ${number} ${leaves.at(-1).at ?? leaves.at(-1).posted_at}`]);
}

function addList(world, files) {
  const questions = world.questions.map(({ text, options }) => ({ text, options }));
  const wording = json({ title: "加装电梯", text: "三栋一单元加装电梯。", questions, annexes: [] });
  const shapes = world.questions.map(({ options, allows_several }) => ({ options: options.length, allows_several }));
  const opening = { ...world.opening, questions: shapes, opens_at: hour(0), closes_at: hour(360), text: digest(wording) };
  const hashes = [hashLeaf(opening)];
  for (const line of world.lines) hashes[line.number] = hashLeaf(line);
  const figures = world.totals ? { "list/voters.json": json(world.voters), "list/table.csv": "房号,姓名\r\n随机数,5f1c\r\n" } : {};
  const [voters = null, table = null] = Object.values(figures).map(digest);
  const root = findRoot(Array.from(hashes, (one) => one ?? Buffer.alloc(32))).toString("hex");
  const tree = { opening: hashes[0].toString("hex"), size: hashes.length, root };
  const end = { list: opening.list, estate: "湖光小区", ended_at: hour(400), ...tree, totals: world.totals, voters, table, ...world.end };
  const endText = toLines(["yepiao/list-end/v1", json(end)]);
  Object.assign(files, { "list/opening.json": json(opening), "list/text.json": wording, "list/end.txt": KEY.sign(endText) });
  files["list/hashes.txt"] = toLines(world.lines.map(({ number }) => `${number} ${hashes[number].toString("hex")}`));
  if (world.form === "full") Object.assign(files, figures, { "list/lines.jsonl": toLines(world.lines.map(json)) });
  const writeReceipt = (number) => {
    const [first, own] = [hashes[0], hashes[number]].map((one) => one.toString("base64"));
    return toLines(["yepiao/list-receipt/v1", opening.list, first, number, own, world.lines[number - 1].recorded_at]);
  };
  return { endText, writeReceipt };
}

/** What the service would sign and pack after `changes` have altered the honest vote. */
function build(...changes) {
  const [world, files] = [makeVote(), { "README.txt": "Test vector.\n" }];
  for (const change of changes) change(world);
  const list = world.opening ? addList(world, files) : {};
  const leaves = [...world.leaves];
  if (world.entry) {
    const names = [list.endText, ...Object.values(world.attachments)].filter(Boolean).map(digest);
    const { number, kind } = world.entry;
    files["entry.json"] = json({ version: 1, text: "已经结束。", signature: "业主委员会", date: "2027年5月18日", names, ...world.entry });
    leaves.push({ type: "entry", number, kind, posted_at: hour(400), digest: digest(files["entry.json"]), ...world.leaf });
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

const set = (members) => (world) => Object.assign(world, structuredClone(members));
const packing = (beforePacking) => (world) => Object.assign(world, { beforePacking });
const asPublic = set({ form: "public" });
const withoutBoard = set({ entry: null });
const cases = [];
const add = (name, bytes, expected) => cases.push({ name, fault: null, kept: [], ...expected, zip: bytes.toString("base64") });
const pack = ({ files }) => zip(Object.entries(files));

/** A file that passes. Each of `kept` is `[text, outcome, status]`. */
function pass(name, built, kept = []) {
  add(name, pack(built), { kept: kept.map(([text, outcome, status = null]) => ({ text, outcome, status })) });
}

/** A file that the service itself signed wrongly. */
const refuse = (name, built, check, number = null) => add(name, pack(built), { fault: { check, number } });

/** A file that somebody without the key changed, who also put the new digests into `evidence.json`. */
function tamper(name, built, change, check, number) {
  const files = { ...built.files };
  change(files);
  const others = Object.entries(files).filter(([file]) => !file.startsWith("evidence."));
  const digests = Object.fromEntries(others.map(([file, bytes]) => [file, digest(bytes)]));
  if (files["evidence.json"] === built.files["evidence.json"]) {
    files["evidence.json"] = json({ ...JSON.parse(files["evidence.json"]), files: digests });
  }
  refuse(name, { files }, check, number);
}
const replace = (file, old, text) => (files) => {
  if (!files[file].includes(old)) throw new Error(`${file} lacks ${old}`);
  files[file] = files[file].replace(old, text);
};
const editLines = (file, edit) => (files) => {
  const lines = files[file].split("\n").slice(0, -1);
  edit(lines);
  files[file] = toLines(lines);
};
const remove = (file) => (files) => delete files[file];
const put = (file, bytes) => (files) => (files[file] = bytes);

// Files that pass, and what was kept.

const [full, open] = [build(), build(asPublic)];
const toLink = (note) => `https://vote.example.cn/verify#c=lakeside&note=${Buffer.from(note).toString("base64url")}`;
pass("full vote", full, VOTE_STATUSES.split(" ").map((status, index) => [full.receipt(index + 1), "included", status]));
pass("public vote", open, [
  [toLink(open.receipt(2)), "included"],
  [`  ${open.receipt(13).replace("\n\n", "\n").replaceAll("\n", " \r\n")}`, "included"],
  ...[1, 2, 4].map((size) => [open.checkpoint(size), "included"]),
]);
pass("receipt of another list", open, [[build((world) => (world.opening.list = "gate")).receipt(1), "unrelated"]]);
pass("notes that the estate did not sign", open, [
  [STRANGER.sign(open.writeReceipt(2)), "other_key"],
  [open.receipt(2).replace("\n2\n", "\n3\n"), "false_note"],
  [KEY.sign(open.checkpoint(2).split("\n\n")[0].replace("lakeside", "hillside") + "\n"), "false_note"],
]);
const changeLine = (world) => (world.lines[0].answers = FOR);
pass("line changed before the end", build(asPublic, changeLine), [[open.receipt(1), "receipt_fork"], [open.receipt(2), "included"]]);
pass("last line dropped before the end", build(asPublic, (world) => world.lines.pop()), [[open.receipt(13), "receipt_fork"]]);
pass("opening changed before the end", build(asPublic, (world) => (world.opening.extent = [])), [[open.receipt(1), "receipt_fork"]]);
const rewriteEntry = (world) => (world.leaves[2].digest = digest("other accounts"));
pass("entry rewritten and signed again", build(asPublic, rewriteEntry), [
  [open.checkpoint(3), "checkpoint_fork"],
  [open.checkpoint(2), "included"],
]);
const longer = build((world) => {
  world.leaves.push(JSON.parse(open.files["board/leaves.jsonl"].split("\n")[3]));
  Object.assign(world, { entry: { ...world.entry, number: 4 }, leaf: { posted_at: hour(1000) } });
});
pass("checkpoint newer than the file", open, [[longer.checkpoint(5), "newer"]]);
pass("newest entry dropped", build(asPublic, set({ madeAt: hour(1001) })), [[longer.checkpoint(5), "checkpoint_fork"]]);

const restoreList = (world) => {
  world.end.restores = [{ at: hour(12.5), kept: 10 }];
  for (const line of world.lines.slice(10)) Object.assign(line, { salt: digest("again"), recorded_at: hour(20) });
};
const restoreBoard = (world) => {
  world.leaves[2] = { type: "restore", at: hour(12.5), next: 1002 };
  world.entry.number = 1002;
};
const restored = build(asPublic, restoreList, restoreBoard);
pass("honest restore", restored, [
  [open.receipt(10), "included"],
  [open.receipt(11), "lost"],
  [open.checkpoint(2), "included"],
  [open.checkpoint(3), "lost"],
  [longer.checkpoint(5), "lost"],
]);
const cheat = (world) => (world.lines[0].answers = world.lines[11].answers = ABSTAIN);
pass("a restore excuses nothing else", build(asPublic, restoreList, restoreBoard, cheat, (world) => (world.leaves[1].kind = "fund")), [
  [restored.receipt(1), "receipt_fork"],
  [restored.receipt(12), "receipt_fork"],
  [restored.checkpoint(2), "checkpoint_fork"],
  [restored.checkpoint(4), "checkpoint_fork"],
]);
const inventRestore = (world) => {
  world.leaves[2].digest = digest("other");
  world.leaves.splice(2, 0, { type: "restore", at: hour(450), next: 2 });
};
pass("restore declared in front of a rewritten entry", build(asPublic, inventRestore), [
  [open.checkpoint(3), "checkpoint_fork"],
  [open.checkpoint(4), "checkpoint_fork"],
]);
pass("entry rewritten after a restore", build(asPublic, restoreBoard, (world) => (world.leaves[1].kind = "fund")), [
  [restored.checkpoint(3), "checkpoint_fork"],
]);
const shorter = build(asPublic, restoreBoard, set({ leaf: { posted_at: hour(1000) } }), (world) => (world.leaves[2].at = hour(900)));
pass("file saved before a restore", open, [[shorter.checkpoint(4), "newer"]]);
const restoreOlder = (world) => {
  world.leaves[0] = { type: "start", at: hour(12), next: 3 };
  world.leaves.push({ type: "restore", at: hour(12), next: 1003 });
  world.entry.number = 1003;
};
pass("restore of a backup from before the log", build(asPublic, restoreOlder), [[open.checkpoint(2), "lost"]]);
const joinLater = (world) => {
  Object.assign(world.leaves[0], { at: hour(3.5), next: 2001 });
  world.leaves[2].number = 2000;
  world.entry.number = 2001;
  Object.assign(world.end, { proved_from: hour(3.5), joined: 3 });
};
pass("board and list that joined", build(asPublic, joinLater));
pass("texts taken down", build(asPublic, packing((files) => ["entry.json", "list/text.json"].forEach((file) => delete files[file]))));
const stamp = packing((files, { endText, leaves }) => {
  Object.assign(files, { "stamps/end.tsr": makeStamp(endText), "stamps/board-4.tsr": makeStamp(writeCheckpoint(leaves)) });
});
const stamped = build(asPublic, stamp);
pass("time stamps", stamped);

const cancel = (world) => Object.assign(world, { totals: null, end: { ...world.end, state: "cancelled" } });
const cancelled = build(withoutBoard, cancel);
pass("cancelled without an entry", cancelled, [[cancelled.receipt(1), "included"], [open.checkpoint(2), "unrelated"]]);

/** A list without a verdict, in which `answered` answer and the other `voters` do not. */
const makeList = (purpose, voters, answered, rows, questions = [], sums = []) => (world) => {
  const silent = weigh(...voters.filter((one) => !answered.includes(one)));
  Object.assign(world.opening, { purpose, subject: null, extent: [] });
  Object.assign(world, { lines: makeLines(rows), questions, voters: { ...world.voters, voters, spellings: {} } });
  world.totals = { entitled: weigh(...voters), answered: weigh(...answered), silent, lapsed: 0, questions: structuredClone(sums), verdict: null };
};
const survey = makeList(
  "opinion",
  [A, B, C],
  [A, B],
  [[A, [[0, 1], []]], [B, [[1], [0]], { comment: { paragraph: null, text: '-1 "好" \\' } }]],
  [true, false].map((allows_several) => ({ text: "<b>怎么改</b>", options: ["绿化", "车位"], allows_several })),
  [{ options: [weigh(A), weigh(A, B)], skipped: NOBODY }, { options: [weigh(B), NOBODY], skipped: weigh(A) }],
);
pass("survey", build(survey));
pass("list without lines", build(makeList("comments", [A], [], [])));
const remark = { comment: { paragraph: 1, text: "第一条太严" } };
const comments = build(makeList("comments", [A, B], [A], [[A, [], remark], [A, [], remark]]));
pass("comments", comments, [1, 2].map((number) => [comments.receipt(number), "included", "counts"]));
const typed = { petition: { unit: flat("101"), name: "王安", is_from_changed_number: false, is_entered_again: false } };
const hideRoll = (world) => {
  world.voters.others = world.totals.silent = weigh(B, C, D);
  world.totals.entitled = weigh(A, B, C, D);
};
pass("petition", build(withoutBoard, makeList("petition", [A], [A], [[A, [], typed]]), hideRoll));
const withoutRoll = (world) => {
  world.voters.has_roll = false;
  world.totals.lapsed = 1;
};
const declared = build(withoutBoard, makeList("petition", [A], [A], [[A, []], [{ ...A, key: "twin" }, []]]), withoutRoll);
pass("petition without a roll", declared, [[declared.receipt(2), "included", "lapsed"]]);
const minutes = build(set({ opening: null, attachments: { "named/minutes.json": '{"salt":"77"}', "named/scan-1.pdf": "%PDF" } }));
pass("resolution with minutes", minutes, [[open.receipt(1), "unrelated"]]);
const accounts = build(asPublic, set({ opening: null }), (world) => (world.entry.accounts = { closing: -1 }));
pass("entry with a deficit", accounts);

/** The public form of a vote whose voters have one square metre each. */
const decide = (subject, [yes, no, abstain, silent], verdict, areaShift = 0) => (world) => {
  const part = (people, shift = 0) => ({ people, area: people * 100 + shift });
  const answered = yes + no + abstain;
  const options = [part(yes, areaShift), part(no, -areaShift), part(abstain)];
  Object.assign(world, { form: "public", entry: null, lines: [], opening: { ...world.opening, subject } });
  world.totals = { entitled: part(answered + silent), answered: part(answered), silent: part(silent), lapsed: 0, verdict };
  world.totals.questions = [{ options, skipped: NOBODY }];
};
pass("exactly two thirds and three quarters", build(decide("rebuilding", [6, 2, 0, 4], "carried")));
pass("three quarters by people only", build(decide("rebuilding", [6, 2, 0, 4], "no_decision", -1)));
pass("exactly one half", build(decide("use_of_fund", [4, 4, 0, 0], "no_decision")));
pass("more than half against", build(decide("use_of_fund", [3, 5, 0, 0], "rejected")));
pass("below two thirds", build(decide("use_of_fund", [7, 0, 0, 4], "too_few_took_part")));

// Files that must be refused.

const small = Object.entries(accounts.files);
add("file doubled", zip([...small, small[0]]), { fault: { check: "file_doubled", number: null } });
add("bytes behind the zip", join(zip(small), "x"), { fault: { check: "container", number: null } });
tamper("file unknown", accounts, put("notes.txt", "x"), "file_unknown");
tamper("lines in the public form", open, put("list/lines.jsonl", full.files["list/lines.jsonl"]), "file_unknown");
tamper("minutes in the public form", accounts, put("named/minutes.json", "{}"), "file_unknown");
tamper("table of a cancelled list", cancelled, put("list/table.csv", "x"), "file_unknown");
tamper("checkpoint missing", accounts, remove("board/checkpoint.txt"), "file_missing");
tamper("electorate missing", comments, remove("list/voters.json"), "file_missing");
tamper("readme changed", accounts, put("README.txt", "All is well.\n"), "file_changed");
tamper("entry withheld by a stranger", accounts, remove("entry.json"), "file_changed");
refuse("readme changed alone", { files: { ...accounts.files, "README.txt": "x" } }, "file_changed");
tamper("JSON not canonical", accounts, replace("evidence.json", '{"entry":', '{ "entry":'), "malformed");
tamper("member unknown", accounts, replace("board/leaves.jsonl", '"start"}', '"start","z":1}'), "malformed");
tamper("member left out", cancelled, replace("list/lines.jsonl", '"agent":null,', ""), "malformed");
refuse("negative number", build(asPublic, withoutBoard, (world) => (world.end.joined = -1)), "malformed");
refuse("cancelled with totals", build(asPublic, withoutBoard, (world) => (world.end.state = "cancelled")), "malformed");
tamper("seal of another form", accounts, put("evidence.txt", KEY.sign("x\n")), "malformed");
tamper("another key", accounts, replace("evidence.json", KEY.text, STRANGER.text), "signature");
tamper("second signature", accounts, (files) => (files["evidence.txt"] += STRANGER.signLine("x\n")), "signature");
tamper("end changed without the key", open, replace("list/end.txt", '"lapsed":1', '"lapsed":0'), "signature");

tamper("entry rewritten", accounts, replace("entry.json", "已经结束", "尚未结束"), "entry_rewritten", 3);
refuse("entry of another estate", build(set({ opening: null }), (world) => (world.entry.community = "side")), "entry_rewritten", 3);
tamper("leaf rewritten", accounts, replace("board/leaves.jsonl", digest("second"), digest("other")), "board_rewritten");
tamper("leaf dropped", accounts, editLines("board/leaves.jsonl", (lines) => lines.splice(1, 1)), "board_rewritten");
refuse("entry dropped and signed again", build(set({ opening: null }), (world) => world.leaves.splice(1, 1)), "entry_dropped");
refuse("jump without a restore", build(set({ opening: null }), (world) => (world.entry.number = 1002)), "entry_dropped");
tamper("other minutes", minutes, put("named/minutes.json", "{}"), "other_attachment");

refuse("end of another list", build(asPublic, withoutBoard, (world) => (world.end.list = "gate")), "other_end");
refuse("entry names another end", build(asPublic, (world) => (world.entry.names = [digest("other")])), "other_end");
tamper("text changed", open, replace("list/text.json", "三栋", "四栋"), "text_changed");
tamper("subject changed", open, replace("list/opening.json", "rebuilding", "other_major"), "text_changed");
for (const [built, file] of [[open, "list/hashes.txt"], [full, "list/lines.jsonl"]]) {
  const append = (lines) => lines.push(lines[12].replace(/^13 /, "14 ").replace('"number":13', '"number":14'));
  tamper(`${file}: line dropped`, built, editLines(file, (lines) => lines.splice(6, 1)), "line_dropped", 7);
  tamper(`${file}: line added`, built, editLines(file, append), "line_added", 14);
  tamper(`${file}: line doubled`, built, editLines(file, (lines) => lines.push(lines[1])), "line_added", 2);
  tamper(`${file}: lines reordered`, built, editLines(file, (lines) => lines.splice(0, 2, lines[1], lines[0])), "line_reordered", 2);
}
tamper("list/hashes.txt: line changed", open, editLines("list/hashes.txt", (lines) => (lines[0] = `1 ${digest("x")}`)), "line_changed");
tamper("list/lines.jsonl: line changed", full, replace("list/lines.jsonl", "[[2]]", "[[0]]"), "line_changed", 13);
const gap = build(asPublic, withoutBoard, (world) => world.lines.splice(6, 1));
refuse("line dropped before the end", gap, "line_dropped", 7);
tamper("gap filled with zeros", gap, replace("list/hashes.txt", "\n8 ", `\n7 ${"0".repeat(64)}\n8 `), "line_dropped", 7);
tamper("another electorate", full, replace("list/voters.json", "8950", "8951"), "other_electorate");
tamper("another table", full, replace("list/table.csv", "5f1c", "5f1d"), "other_table");
const moveVote = (world) => (world.totals.questions[0].options = [weigh(A, B, C, D, G, H, I), NOBODY, NOBODY]);
refuse("other totals than the lines give", build(moveVote), "other_totals");
refuse("totals that do not add up", build(asPublic, (world) => world.totals.silent.area++), "other_totals");
refuse("option above those who answered", build(asPublic, survey, (world) => world.totals.questions[0].options[1].people++), "other_totals");
refuse("other verdict", build(decide("rebuilding", [5, 3, 0, 0], "carried")), "other_verdict");
refuse("verdict of a survey", build(asPublic, survey, (world) => (world.totals.verdict = "carried")), "other_verdict");
tamper("stamp for another digest", stamped, put("stamps/end.tsr", makeStamp("other")), "other_stamp");
tamper("stamp of a longer board", stamped, put("stamps/board-5.tsr", stamped.files["stamps/board-4.tsr"]), "other_stamp");

function findVerdict({ fault, kept }) {
  const outcomes = kept.map(({ outcome }) => outcome);
  if (fault || outcomes.some((outcome) => /_fork|other_key|false_note/.test(outcome))) return "invalid";
  return outcomes.every((outcome) => outcome === "included") ? "valid" : "incomplete";
}

const fingerprint = digest(KEY.text).toUpperCase().match(/.{4}/g).slice(0, 5).join(" ");
const rows = cases.map((one) => JSON.stringify({ name: one.name, verdict: findVerdict(one), ...one }));
console.log(`{"key":${json(KEY.text)},"fingerprint":${json(fingerprint)},"cases":[\n${rows.join(",\n")}\n]}`);
