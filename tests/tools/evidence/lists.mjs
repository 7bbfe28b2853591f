// Honest lists. Nothing is counted here: the totals, rows and circumstances are stated beside the lines that lead to them.

import { digest } from "./bytes.mjs";
import { writeWays, writeWeight } from "./texts.mjs";

export const SAME_ROLL = "从发布到截止，业主的人数和面积没有变动。";
export const CLOSED_BY_STAFF = "截止以前签好的答复，截止以后还可以补录两天；工作人员没有等满两天就结束了。";
export const writeRollChanges = (published, removed, added) =>
  `发布时共有业主 ${writeWeight(published)}。此后更正名册，减少 ${writeWeight(removed)}，增加 ${writeWeight(added)}（过户或改了面积的，减少和增加各算一次）。`;

export const hour = (count) => Date.UTC(2027, 4, 1) + count * 3_600_000;
const PERIOD = { opens_at: hour(0), closes_at: hour(360) };
export const [FOR, AGAINST, ABSTAIN] = [[[0]], [[1]], [[2]]];
export const NOBODY = { people: 0, area: 0 };
export const weigh = (...voters) => ({ people: voters.length, area: voters.reduce((sum, voter) => sum + voter.area, 0) });
export const flat = (room) => ({ building: "3", stair: "1", room });
const voter = (key, name, room, area) => ({ key, names: [name], holders: [`h-${key}`], units: [flat(room)], area });

export const [A, B, C] = [voter("a", "王安", "101", 8950), voter("b", "李波", "102", 9010), voter("c", "陈晨", "201", 8875)];
export const [D, E, I] = [voter("d", "邓达", "202", 9120), voter("e", "鄂恩", "301", 8800), voter("i", "易依", "302", 9200)];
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
export const sentBy = (owner, phone, is_number_changed = false) => ({
  sender: { holder: owner.holders[0], name: owner.names[0], phone, is_number_changed },
});
export const onPaper = (signedHour, more) => ({ way: "paper", entered_by: "clerk", signed_at: hour(signedHour), ...more });

/** A closed list with its entry, before anything is hashed. */
export function makeVote() {
  const everybody = [A, B, C, D, E, BUYER, G, H, I];
  return structuredClone({
    form: "full",
    madeAt: hour(900),
    opening: { list: "lift", purpose: "signed_vote", subject: "rebuilding", extent: [{ building: "3", stair: "1" }], ...PERIOD },
    wording: { title: "加装电梯", text: "三栋一单元加装电梯。" },
    questions: [{ text: "加装电梯", options: ["同意", "反对", "弃权"], allows_several: false }],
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
    end: { estate: "湖光小区", ended_at: hour(400), state: "closed", proved_from: hour(0), joined: 0, restores: [] },
    totals: {
      ...{ entitled: weigh(...everybody), answered: weigh(A, B, C, D, G, H, I), silent: weigh(E, BUYER), lapsed: 1 },
      ...{ questions: [{ options: [weigh(A, B, C, D, G, H), NOBODY, weigh(I)], skipped: NOBODY }], verdict: "carried" },
    },
    rows: [[A, 2], [B, 3, "改过登记"], [C, 6, "改过登记"], [D, 7, "改号后另有答复，未计入"], [G, 12], [H, 12], [I, 13]],
    circumstances: [
      writeRollChanges(weigh(A, B, C, D, E, SELLER, BOTH, I), weigh(SELLER, BOTH), weigh(BUYER, G, H)),
      "有 1 户的手机号在发布以后由工作人员更改或补登。",
      writeWays({ phone: 2, door: 2, paper: 2, mandate: 1 }),
      "有 1 户，工作人员注明是录入时写错、后来照纸更正的，按更正后的算。更正前后的记录都留着，街道和社区可以查。",
      "有 1 户，工作人员先后登记了不一样的答复，按签字日期最晚的一份算。每一份都留着，街道和社区可以查。",
      "有 1 户已用原手机号答复，改号以后的答复没有计入。",
      CLOSED_BY_STAFF,
    ],
    leaves: [
      { type: "start", at: hour(-50), next: 1 },
      { type: "entry", number: 1, kind: "notice", posted_at: hour(-40), digest: digest("first") },
      { type: "entry", number: 2, kind: "accounts", posted_at: hour(-30), digest: digest("second") },
    ],
    entry: { community: "lakeside", number: 3 },
    attachments: {},
  });
}

/** A list without a verdict, in which `answered` answer and the other `voters` do not. */
export const makeList = (purpose, voters, answered, rows, questions = [], sums = []) => (world) => {
  const lastNumbers = new Map(rows.map(([owner], index) => [owner, index + 1]));
  const silent = weigh(...voters.filter((one) => !lastNumbers.has(one)));
  const withSender = ([owner, answers, more]) => [owner, answers, { ...sentBy(owner, `p-${owner.key}`), ...more }];
  Object.assign(world.opening, { purpose, subject: null, extent: [] });
  if (purpose === "petition") Object.assign(world, { entry: null, end: { ...world.end, ended_at: hour(300) } });

  world.questions = structuredClone(questions);
  world.lines = structuredClone(makeLines(purpose === "petition" ? rows : rows.map(withSender)));
  // Copied together, so that a change to a voter also changes their row.
  const tableRows = answered.map((owner) => [owner, lastNumbers.get(owner)]);
  Object.assign(world, structuredClone({ voters: { ...world.voters, voters, spellings: {} }, rows: tableRows }));
  world.circumstances = [SAME_ROLL, writeWays({ phone: answered.length }), CLOSED_BY_STAFF];
  world.totals = { entitled: weigh(...voters), answered: weigh(...answered), silent, lapsed: 0, questions: structuredClone(sums), verdict: null };
};
export const survey = makeList(
  "opinion",
  [A, B, C],
  [A, B],
  [[A, [[0, 1], []]], [B, [[1], [0]], { comment: { paragraph: null, text: '-1 "好" \\' } }]],
  [true, false].map((allows_several) => ({ text: "<b>怎么改</b>", options: ["绿化", "车位"], allows_several })),
  [{ options: [weigh(A), weigh(A, B)], skipped: NOBODY }, { options: [weigh(B), NOBODY], skipped: weigh(A) }],
);

const typed = (owner, more) => ({
  petition: { unit: owner.units[0], name: owner.names[0], is_from_changed_number: false, is_entered_again: false, ...more },
});

export function petition(world) {
  const rows = [[A, [], typed(A, { is_from_changed_number: true })], [B, [], { ...typed(B, { is_entered_again: true }), way: "paper" }]];
  makeList("petition", [A, B], [A, B], rows)(world);
  world.rows[0].push("号码改过");
  world.rows[1].push("撤回后重新登记");

  world.voters.others = weigh(C, D);
  Object.assign(world.totals, { silent: weigh(C, D), entitled: weigh(A, B, C, D) });
}

/** A vote by phone with these numbers of owners. Each has one square metre, and `areaShift` moves area from no to yes. */
export const decide = (subject, counts, verdict, areaShift = 0) => (world) => {
  const [yes, no, abstain, silent] = counts;
  const part = (people, shift = 0) => ({ people, area: people * 100 + shift });
  const sums = [{ options: [part(yes, areaShift), part(no, -areaShift), part(abstain)], skipped: NOBODY }];

  const answers = [FOR, AGAINST, ABSTAIN].flatMap((answer, option) => Array(counts[option]).fill(answer));
  const voters = Array.from({ length: answers.length + silent }, (_, index) => voter(`v${index}`, `业主${index}`, `${101 + index}`, 100));
  const rows = answers.map((answer, index) => [voters[index], answer, { signed_at: hour(1) + index, recorded_at: hour(1) + index }]);
  makeList("signed_vote", voters, voters.slice(0, answers.length), rows, world.questions, sums)(world);
  world.opening.subject = subject;
  world.totals.verdict = verdict;
};

/** Three owners say no by phone. The staff then enter yes for them and for six others, the last one after the deadline. */
export function replacedVotes(world) {
  decide("rebuilding", [9, 0, 0, 3], "carried")(world);
  const answered = world.voters.voters.slice(0, 9);
  world.lines = makeLines([
    ...answered.slice(0, 3).map((owner) => [owner, AGAINST, sentBy(owner, `p-${owner.key}`)]),
    ...answered.map((owner) => [owner, FOR, onPaper(3.5, { scan: digest("scan") })]),
  ]);
  world.lines[11].recorded_at = hour(407);
  world.end.ended_at = hour(408);

  world.rows = answered.map((owner, index) => [owner, index + 4, ...(index < 3 ? ["取代了手机答复"] : [])]);
  world.rows[8].push("截止后补录");
  world.circumstances = [
    "请注意：如果不算发布以后更改或补登的手机号发来的答复，并且以业主自己用手机作的答复为准，结果是“未形成有效决定”。",
    SAME_ROLL,
    writeWays({ paper: 9 }),
    "有 3 户的手机答复被工作人员登记的答复或撤回取代。",
    "有 1 户是截止以后补录的。",
    "补录期满，由系统自动结束。",
  ];
}
