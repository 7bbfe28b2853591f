// Writes tests/vectors/evidence-v1.json from docs/spec/evidence.md alone. It shares no code with either verifier, and it does not
// count: each total, status and fault is stated beside the lines that lead to it.
//
//     node tests/tools/evidence-vectors.mjs > tests/vectors/evidence-v1.json

import { build, KEY, pack, STRANGER, writeCheckpoint } from "./evidence/build.mjs";
import { digest, join, json, makeStamp, toLines, zip } from "./evidence/bytes.mjs";
import { A, ABSTAIN, B, decide, flat, FOR, hour, makeList, NOBODY, petition, replacedVotes } from "./evidence/lists.mjs";
import { SAME_ROLL, sentBy, survey, writeRollChanges } from "./evidence/lists.mjs";
import { writeWays } from "./evidence/texts.mjs";

const VOTE_STATUSES = "replaced counts counts replaced replaced counts counts replaced replaced withdrawal lapsed counts counts";

const set = (members) => (world) => Object.assign(world, structuredClone(members));
const packing = (beforePacking) => (world) => Object.assign(world, { beforePacking });
const without = (...names) => packing((files) => names.forEach((name) => delete files[name]));
const asPublic = set({ form: "public" });
const withoutBoard = set({ entry: null });
const cases = [];
const add = (name, bytes, expected) => cases.push({ name, fault: null, kept: [], ...expected, zip: bytes.toString("base64") });

/** A file that passes. Each of `kept` is `[text, outcome, status]`. */
function pass(name, built, kept = []) {
  add(name, pack(built), { kept: kept.map(([text, outcome, status = null]) => ({ text, outcome, status })) });
}

/** A file that has no fault, but leaves out the `omitted` parts. */
function omit(name, built, omitted, kept) {
  pass(name, built, kept);
  cases.at(-1).omitted = omitted;
}

/** A file with nothing but the board's leaf for a plain post. Only `kept` can stop it from being valid. */
function omitPlainText(name, built, kept) {
  pass(name, built, kept);
  const added = cases.at(-1);
  added.verdict = findVerdict(added);
  added.omitted = ["entry"];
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
const rename = (world) => (world.opening.list = "gate");
const twin = build(rename, (world) => Object.assign(world.lines[0], { salt: digest("twin"), recorded_at: hour(2) }));
pass("receipt of another list", open, [[twin.receipt(1), "unrelated"]]);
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
  for (const line of world.lines.slice(10)) Object.assign(line, { salt: digest(`again ${line.number}`), recorded_at: hour(20) });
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
omit("texts taken down", build(asPublic, without("entry.json", "list/text.json")), ["entry", "wording"]);
const stamp = packing((files, { endText, leaves }) => {
  Object.assign(files, { "stamps/end.tsr": makeStamp(endText), "stamps/board-4.tsr": makeStamp(writeCheckpoint(leaves)) });
});
const stamped = build(asPublic, stamp);
pass("time stamps", stamped);

const cancel = (world) => Object.assign(world, { totals: null, end: { ...world.end, state: "cancelled", ended_at: hour(300) } });
const cancelled = build(survey, withoutBoard, cancel);
pass("cancelled without an entry", cancelled, [[cancelled.receipt(1), "included"], [open.checkpoint(2), "unrelated"]]);

pass("survey", build(survey));
pass("list without lines", build(makeList("comments", [A], [], [])));
const remark = { comment: { paragraph: 1, text: "第一条太严" } };
const comments = build(makeList("comments", [A, B], [A], [[A, [], remark], [A, [], remark]]));
pass("comments", comments, [1, 2].map((number) => [comments.receipt(number), "included", "counts"]));
pass("petition", build(petition));
const withoutRoll = (world) => {
  world.voters.has_roll = false;
  world.totals.lapsed = 1;
};
const declared = build(withoutBoard, makeList("petition", [A], [A], [[A, []], [{ ...A, key: "twin" }, []]]), withoutRoll);
pass("petition without a roll", declared, [[declared.receipt(2), "included", "lapsed"]]);
const withMinutes = set({ opening: null, attachments: { "named/minutes.json": '{"salt":"77"}', "named/scan-1.pdf": "%PDF" } });
const minutes = build(withMinutes);
pass("resolution with minutes", minutes, [[open.receipt(1), "unrelated"]]);
const accounts = build(asPublic, set({ opening: null }), (world) => (world.entry.accounts = { opening: 5, income: 2, spent: 8, closing: -1 }));
pass("entry with a deficit", accounts);

pass("exactly two thirds and three quarters", build(asPublic, decide("rebuilding", [6, 2, 0, 4], "carried")));
pass("three quarters by people only", build(asPublic, decide("rebuilding", [6, 2, 0, 4], "no_decision", -1)));
pass("exactly one half", build(asPublic, decide("use_of_fund", [4, 4, 0, 0], "no_decision")));
pass("more than half against", build(asPublic, decide("use_of_fund", [3, 5, 0, 0], "rejected")));
pass("below two thirds", build(asPublic, decide("use_of_fund", [7, 0, 0, 4], "too_few_took_part")));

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
const moveVote = (world) => (world.totals.questions[0].options = [world.totals.answered, NOBODY, NOBODY]);
refuse("other totals than the lines give", build(moveVote), "other_totals");
refuse("totals that do not add up", build(asPublic, (world) => world.totals.silent.area++), "other_totals");
refuse("option above those who answered", build(asPublic, survey, (world) => world.totals.questions[0].options[1].people++), "other_totals");
refuse("other verdict", build(asPublic, decide("rebuilding", [5, 3, 0, 0], "carried")), "other_verdict");
refuse("verdict of a survey", build(asPublic, survey, (world) => (world.totals.verdict = "carried")), "other_verdict");
tamper("stamp for another digest", stamped, put("stamps/end.tsr", makeStamp("other")), "other_stamp");
tamper("stamp of a longer board", stamped, put("stamps/board-5.tsr", stamped.files["stamps/board-4.tsr"]), "other_stamp");

// Honest files that come close to a rule.

const edit = (find, members) => (world) => Object.assign(find(world), members);
const inOpening = (members) => edit((world) => world.opening, members);
const inEnd = (members) => edit((world) => world.end, members);
const inLine = (number, members) => edit((world) => world.lines[number - 1], members);
const inVoter = (position, members) => edit((world) => world.voters.voters[position], members);
const inEntry = (members) => edit((world) => world.entry, members);
const inTable = (editTable) => (world) => Object.assign(world, { editTable });
const inResult = (old, text) => (world) => (world.editResult = (result) => result.replace(old, text));
const dated = (time) => ({ signed_at: time, recorded_at: time });
const withoutWording = without("list/text.json");
const smallVote = decide("use_of_fund", [2, 1, 0, 1], "carried");

const replaced = build(replacedVotes);
pass("phone votes replaced by the staff", replaced, [[replaced.receipt(1), "included", "replaced"]]);
pass("phone votes replaced, public form", build(asPublic, replacedVotes));
pass("full form after a restore", build(restoreList, restoreBoard, inLine(11, dated(hour(20)))), [[full.receipt(11), "lost"]]);
const joined = build(
  replacedVotes,
  inEnd({ joined: 12, proved_from: hour(600), ended_at: hour(648) }),
  inLine(1, { sender: null, holders: [] }),
  inLine(12, { recorded_at: hour(500), area: 99 }),
);
pass("lines of a release that signed nothing", joined);
const closeEarly = inResult(/.*$/, "由工作人员在截止时间以前结束。");
pass("clocks that differ", build(survey, inEnd({ ended_at: hour(1) }), closeEarly, set({ madeAt: hour(0) })));
pass("Urumqi time", build(survey, set({ utcOffset: 6 }), inLine(2, dated(hour(17)))));
pass("remembered browser", build(survey, (world) => world.rows[0].push("未另收验证码")));
const changeNumber = (world) => {
  world.lines[0].sender.is_number_changed = true;
  world.rows[0].push("号码改过");
  world.circumstances.splice(2, 0, "有 1 户用发布以后更改或补登的手机号作了答复（撤回答复的也算在内）。");
  world.circumstances.splice(1, 0, "发布前 30 天内，名册减少 0 户，增加 2 户；有 1 户更改或补登了手机号。");
};
pass("changed number", build(survey, changeNumber));
const renamedOwner = [
  "进行期间名册更正过 2 次，最后的人数和面积与发布时相同。",
  "有 1 户在发布以后改了姓名或共有人。",
  "发布前 30 天内名册有没有增减，因为当时的名册已过保存期限，无法核对；有 0 户更改或补登了手机号。",
];
pass("corrected name", build(survey, inVoter(0, { names: ["王岸"] }), inResult(SAME_ROLL, renamedOwner.join("\n"))));
const correctedArea = [
  "请注意：结果取决于发布以后对名册的更正。按发布时的名册计算，结果是“未形成有效决定”。",
  writeRollChanges({ people: 4, area: 600 }, { people: 1, area: 300 }, { people: 1, area: 100 }),
];
pass("corrected area", build(smallVote, inLine(3, { area: 300 }), inResult(SAME_ROLL, correctedArea.join("\n"))));
pass("long extent", build(survey, inOpening({ extent: ["东楼", "A", "2", "3"].map((building) => ({ building })) })));
const oddOptions = (world) => (world.questions[0].options = ['="甲","乙"', "” 有 3 户是截止以后补录的。"]);
pass("options that look like syntax", build(survey, oddOptions));
const takenDown = inResult(/$/, "\n正文在公布以后由小区工作人员（成员）撤下，街道和社区可以查看原文。");
omit("wording taken down before the end", build(survey, oddOptions, takenDown, withoutWording), ["wording"]);
const quotePlaceholders = (world) => {
  const questions = world.questions.map((question, index) => ({ ...question, text: `问题 ${index + 1}`, options: ["选项 1", "选项 2"] }));
  world.quoted = { title: "（标题已撤下）", questions };
};
pass("take-down undone after the end", build(survey, quotePlaceholders));
const HINT = "【本文按范本起草】";
pass("hint removed from the result", build(survey, (world) => (world.questions[0].text += HINT), inResult(HINT, "")));
const cancelVote = (world) => {
  decide("use_of_fund", [1, 4, 0, 1], null)(world);
  cancel(world);
  world.circumstances = ["取消时，6 位业主中有 5 位已经表决：同意 1 人，反对 4 人，弃权 0 人。", SAME_ROLL, writeWays({ phone: 5 })];
};
pass("cancelled vote", build(cancelVote));

// Excuses that the file contradicts.

const claimRestore = (kept, at = hour(12.5)) => inEnd({ restores: [{ at, kept }] });
pass("restore claimed for a changed line", build(changeLine, claimRestore(0), restoreBoard), [[full.receipt(1), "receipt_fork"]]);
pass("restore claimed for a changed opening", build(asPublic, restoreList, restoreBoard, inOpening({ extent: [] })), [
  [open.receipt(11), "receipt_fork"],
]);
pass("list renamed", build(asPublic, rename), [[open.receipt(2), "receipt_fork"]]);
pass("vote renamed and line changed", build(rename, changeLine), [[full.receipt(1), "receipt_fork"]]);
pass("survey renamed and line changed", build(asPublic, survey, rename, changeLine), [[build(survey).receipt(1), "receipt_fork"]]);
const beforeStamp = build((world) => (world.entry.number = 4), inEnd({ ended_at: hour(500) })).checkpoint(4);
pass("backdated before its time stamp", build(asPublic, stamp, set({ madeAt: hour(450) })), [[beforeStamp, "checkpoint_fork"]]);

// Files that were changed and signed again. Each row is a name and its changes.

function refuseAll(check, rows) {
  for (const [name, ...changes] of rows) refuse(name, build(...changes), check);
}

refuseAll("impossible_time", [
  ["packed before the end", survey, set({ madeAt: hour(399) - 1 })],
  ["packed before the entry", asPublic, set({ opening: null, madeAt: hour(300) })],
]);
refuseAll("false_restore", [
  ["restore that the board does not show", asPublic, changeLine, claimRestore(0)],
  ["restore at another time than on the board", asPublic, restoreBoard, claimRestore(0, hour(13))],
  ["restore of more lines than there are", petition, claimRestore(3)],
  ["restore after the end", petition, claimRestore(0, hour(302))],
  ["restore before a line that it kept", petition, claimRestore(2, hour(0))],
  ["restores out of order", petition, inEnd({ restores: [1, 0].map((kept) => ({ at: hour(5), kept })) })],
]);
refuseAll("file_missing", [["result without its board", asPublic, withoutBoard], ["petition without its lines", petition, asPublic]]);
refuseAll("file_unknown", [["cancelled survey with a board", survey, cancel]]);
refuseAll("impossible_opening", [
  ["for and against swapped", asPublic, (world) => (world.questions[0].options = ["反对", "同意", "弃权"])],
  ["vote without a subject", asPublic, inOpening({ subject: null })],
  ["deadline before the start", asPublic, inOpening({ closes_at: hour(0) })],
  ["wording with other questions", survey, inOpening({ questions: [{ options: 2, allows_several: true }] })],
]);
refuseAll("impossible_end", [
  ["vote closed early with silent owners", asPublic, inEnd({ ended_at: hour(359) }), closeEarly],
  ["vote cancelled after the deadline", cancelVote, inEnd({ ended_at: hour(360) })],
  ["more joined lines than lines", asPublic, inEnd({ joined: 14 })],
  ["proved from after the end", asPublic, inEnd({ proved_from: hour(401) })],
]);
for (const [name, number, members, ...changes] of [
  ["line signed at the deadline", 2, dated(hour(360)), survey],
  ["line signed before the start", 1, dated(hour(0) - 1), survey],
  ["line recorded after the end", 13, { recorded_at: hour(401) + 1 }],
  ["line recorded after late entry", 12, { recorded_at: hour(408) }, replacedVotes],
  ["line recorded before it was signed", 4, { signed_at: hour(5) }],
  ["line from a phone dated back", 2, { signed_at: hour(1) }, survey],
  ["line with the salt of another", 2, { salt: digest("salt 0").slice(0, 32) }, survey],
  ["line outside the extent", 11, { units: [{ ...flat("401"), stair: "2" }] }],
  ["line with an unknown option", 1, { answers: [[3]] }],
  ["line with two choices", 1, { answers: [[0, 1]] }],
  ["withdrawal with an answer", 10, { answers: FOR }],
  ["paper that nobody entered", 4, { entered_by: null, signed_at: hour(4) }],
  ["line from a phone without a sender", 1, { sender: null }, survey],
  ["line sent by a neighbour", 1, sentBy(B, "p-b"), survey],
  ["mandate without a proxy", 13, { agent: null }],
  ["correction of a neighbour's line", 6, { corrects: 3 }],
  ["correction of an owner's own line", 4, { corrects: 1 }, replacedVotes],
]) {
  refuse(name, build(...changes, inLine(number, members)), "impossible_line", number);
}

/** Six of twelve answered, which is too few. Listing their flats again makes it twelve of eighteen. */
function listFlatsTwice(world) {
  decide("use_of_fund", [12, 0, 0, 6], "carried")(world);
  world.lines.length = 6;
  for (const [index, { units, names }] of world.lines.entries()) {
    Object.assign(world.voters.voters[index + 6], { units, names });
    world.rows[index + 6][1] = index + 1;
  }
}
refuseAll("impossible_electorate", [
  ["flats listed twice", listFlatsTwice],
  ["key listed twice", inVoter(5, { key: "i" })],
  ["owner listed twice", survey, inVoter(2, { holders: A.holders })],
  ["voter without a flat", survey, inVoter(2, { units: [] })],
  ["voter outside the extent", inVoter(5, { units: [{ ...flat("401"), building: "4" }] })],
  ["survey without a roll", survey, (world) => (world.voters.has_roll = false)],
  ["area changed on an unchanged roll", smallVote, inLine(3, { area: 300 })],
  ["area changed in a petition", petition, inLine(1, { area: 300 })],
]);
refuseAll("other_totals", [
  ["answers without lines", asPublic, set({ lines: [] })],
  ["area without people", asPublic, decide("use_of_fund", [3, 0, 0, 0], "carried", -1)],
  ["choices that cover too few", asPublic, survey, (world) => (world.totals.questions[0].options[1] = NOBODY)],
]);
refuseAll("table_contradicts", [
  ["table with another answer", smallVote, inTable((rows) => (rows[4][3] = "同意"))],
  ["table with another answer, without the wording", smallVote, withoutWording, inTable((rows) => (rows[4][3] = "同意"))],
  ["table with a skipped answer filled in", survey, withoutWording, inTable((rows) => (rows[2][4] = "绿化"))],
  ["table with a row left out", survey, inTable((rows) => rows.splice(2, 1))],
  ["table with a row after the salt", survey, inTable((rows) => rows.push(rows[2]))],
  ["table with another title", survey, inTable((rows) => (rows[0][0] = "别的事"))],
  ["table without a mark", replacedVotes, (world) => world.rows[0].pop()],
]);
refuseAll("other_end", [["result that links to another list", asPublic, inEntry({ link: "lists/gate" })]]);
refuseAll("entry_contradicts", [
  ["more voters than lines on an unchanged roll", asPublic, listFlatsTwice],
  ["result with another verdict", asPublic, inResult("表决通过", "表决未通过")],
  ["result with another total", asPublic, withoutWording, inResult("“反对” 0 人", "“反对” 1 人")],
  ["result with another option", asPublic, survey, inResult("绿化", "车位")],
  ["result with another title", asPublic, inEntry({ title: "记名表决结果：拆除电梯" })],
  ["result with an added sentence", asPublic, inResult(/$/, "\n以上作废。")],
  ["result with ways that do not add up", asPublic, inResult("手机 2 户", "手机 3 户")],
  ["result with roll changes that do not add up", asPublic, inResult("减少 2 人", "减少 1 人")],
  ["result that hides replaced votes", replacedVotes, inResult(/有 3 户.*\n/, "")],
  ["result that hides the other verdict", replacedVotes, inResult(/请注意.*\n/, "")],
  ["result that hides an early end", survey, inEnd({ ended_at: hour(5) })],
  ["result posted at another time", asPublic, set({ leaf: { posted_at: hour(401) } })],
  ["survey posted as a decision", survey, inEntry({ kind: "decision" })],
  ["head count that does not add up", cancelVote, inResult("反对 4", "反对 3")],
  ["entry with another date", asPublic, set({ opening: null }), inEntry({ date: "2027年5月1日" })],
  ["accounts that do not add up", asPublic, set({ opening: null }), inEntry({ accounts: { opening: 5, income: 2, spent: 8, closing: 1 } })],
]);

// Files that avoid a check by leaving out the part that would fail it.

const defeated = build(decide("use_of_fund", [1, 2, 0, 1], "rejected"));
const keepPost = set({ leaf: { digest: digest(defeated.files["entry.json"]) } });
omit("vote reversed without its post", build(smallVote, keepPost, without("entry.json")), ["entry"], [
  [defeated.receipt(1), "included", "counts"],
  [defeated.checkpoint(4), "included"],
]);
omit("fork without the post", build(smallVote, keepPost, without("entry.json")), ["entry"], [[defeated.receipt(2), "receipt_fork"]]);
const withoutText = (kind) => build(asPublic, set({ opening: null, leaf: { kind } }), without("entry.json"));
for (const kind of ["notice", "service_contract", "contract", "expenses", "accounts"]) {
  omitPlainText(`${kind} without its text`, withoutText(kind));
}
for (const kind of ["decision", "committee", "rules", "fund", "unknown kind"]) {
  omit(`${kind} without its text`, withoutText(kind), ["entry"]);
}
omit("survey without its post", build(asPublic, survey, without("entry.json")), ["entry"]);
const withOnlyBoard = without("entry.json", "list/opening.json", "list/text.json", "list/hashes.txt", "list/end.txt");
const relabelled = build(asPublic, set({ leaf: { kind: "notice" } }), withOnlyBoard);
omitPlainText("decision passed off as a notice", relabelled, [[build().checkpoint(4), "checkpoint_fork"]]);
const strippedSurvey = build(asPublic, survey, withOnlyBoard);
omitPlainText("survey passed off as a notice", strippedSurvey, [[strippedSurvey.receipt(1), "unrelated"]]);
omit("option renamed without the wording", build(asPublic, survey, inResult("绿化", "车位"), withoutWording), ["wording"]);
const withoutList = without("list/opening.json", "list/text.json", "list/hashes.txt", "list/end.txt");
omit("false result without its list", build(asPublic, inResult("表决通过", "表决未通过"), withoutList), ["list"]);
pass("result from before the log", build(asPublic, withoutList, (world) => Object.assign(world.leaves[0], { at: hour(500), next: 4 })));
omit("scan without its minutes", build(withMinutes, without("named/minutes.json")), ["attachments"]);
const copyScan = packing((files) => (files["named/minutes.json"] = files["named/scan-1.pdf"]));
omit("scan in place of the minutes", build(withMinutes, copyScan), ["attachments"]);
pass("more voters than lines after a roll correction", build(asPublic, listFlatsTwice, inResult(SAME_ROLL, renamedOwner[0])));

function findVerdict({ fault, kept, omitted }) {
  const outcomes = kept.map(({ outcome }) => outcome);
  if (fault || outcomes.some((outcome) => /_fork|other_key|false_note/.test(outcome))) return "invalid";
  return !omitted && outcomes.every((outcome) => outcome === "included") ? "valid" : "incomplete";
}

const fingerprint = digest(KEY.text).toUpperCase().match(/.{4}/g).slice(0, 5).join(" ");
const rows = cases.map((one) => JSON.stringify({ name: one.name, verdict: findVerdict(one), ...one }));
console.log(`{"key":${json(KEY.text)},"fingerprint":${json(fingerprint)},"cases":[\n${rows.join(",\n")}\n]}`);
