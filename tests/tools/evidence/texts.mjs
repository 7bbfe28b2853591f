// Writes the table and the posted result of a list. `world.quoted` replaces the words that they quote, and `world.editTable` and
// `world.editResult` change them before they are signed.

const WAYS = { phone: "手机", door: "上门", paper: "纸质", mandate: "委托" };
const PURPOSES = { opinion: "意见调查", comments: "草案意见", petition: "联名", signed_vote: "记名表决" };
const VERDICTS = { carried: "表决通过", rejected: "表决未通过", no_decision: "未形成有效决定", too_few_took_part: "未达参与比例，未形成有效决定" };

const writeArea = (area) => (area / 100).toFixed(2);
export const writeWeight = ({ people, area }) => `${people} 人、${writeArea(area)} 平方米`;
export const writeWays = ({ phone = 0, door = 0, paper = 0, mandate = 0 }) =>
  `答复的方式：手机 ${phone} 户；由工作人员登记的，上门 ${door} 户、纸质 ${paper} 户、委托 ${mandate} 户。`;

const addWord = (name, word) => (/[a-z0-9]$/i.test(name) ? name + word : name);
const writePart = ({ building, stair = "", room = "" }) => addWord(building, "栋") + addWord(stair, "单元") + room;
const writeScope = (extent) => extent.slice(0, 3).map(writePart).join("、") + (extent.length > 3 ? `等 ${extent.length} 处` : "");
const writeQuestion = ({ text, allows_several }) => text + (allows_several ? "（可多选）" : "");
const findQuoted = (world) => world.quoted ?? { title: world.wording.title, questions: world.questions };
const writeDay = (time, { utcOffset = 8 }) => new Date(time + utcOffset * 3_600_000).toISOString().slice(0, 10);

export function writeDate(time, world) {
  const [year, month, day] = writeDay(time, world).split("-").map(Number);
  return `${year}年${month}月${day}日`;
}

/** Each of `world.rows` has a voter, the number of their line, and its marks. */
export function writeTable(world) {
  const { title, questions } = findQuoted(world);
  const { extent } = world.opening;
  const rows = [
    [`${world.end.estate} ${title}${extent.length > 0 ? `（限${writeScope(extent)}业主）` : ""}`],
    ["房号", "姓名", "面积（平方米）", ...questions.map(writeQuestion), "日期", "方式"],
  ];

  // The public form has only the table's digest.
  for (const [voter, number, ...marks] of world.form === "full" ? world.rows : []) {
    const line = world.lines[number - 1];
    const choices = line.answers.map((chosen, index) => chosen.map((option) => questions[index]?.options[option]).join("；"));
    const way = WAYS[line.way] + (marks.length > 0 ? `（${marks.join("；")}）` : "");
    const flats = voter.units.map(writePart).join("、");
    rows.push([flats, voter.names.join("、"), writeArea(voter.area), ...choices, writeDay(line.signed_at, world), way]);
  }
  rows.push(["随机数（使别人不能从校验码猜出内容）", "5f1c".repeat(8)]);
  world.editTable?.(rows);

  const quote = (cell) => `"${/^[-=+@]/.test(cell) ? "'" : ""}${cell.replaceAll('"', '""')}"`;
  return `\ufeff${rows.map((cells) => `${cells.map(quote).join(",")}\r\n`).join("")}`;
}

function writeTotals({ opening, totals }, questions) {
  const scope = writeScope(opening.extent) || "全小区";
  const [entitled, answered, silent] = [totals.entitled, totals.answered, totals.silent].map(writeWeight);
  const lines = [`这次${PURPOSES[opening.purpose]}已经结束。${scope}共有业主 ${entitled}；答复的 ${answered}；没有答复的 ${silent}。`];

  for (const [index, question] of questions.entries()) {
    const { options, skipped } = totals.questions[index];
    lines.push(`“${writeQuestion(question)}”：`, ...options.map((sum, option) => `“${question.options[option]}” ${writeWeight(sum)}`));
    if (skipped.people > 0) lines.push(`没有选的 ${writeWeight(skipped)}`);
  }
  if (questions.some((question) => question.allows_several)) {
    lines.push("可多选的题，一位业主选了几项就在每一项里各算一次，各项相加可能多于答复的人数和面积。");
  }
  if (totals.lapsed > 0) lines.push(`另有 ${totals.lapsed} 人答复以后不再是名册上的业主，没有计入。`);

  if (totals.verdict) {
    const needed = ["raising_of_fund", "rebuilding", "common_parts"].includes(opening.subject) ? "四分之三以上" : "过半数";
    lines.push(`按《民法典》第 278 条，人数和面积都要有三分之二以上参与，其中${needed}同意。结果：${VERDICTS[totals.verdict]}。`);
    lines.push("异议另行处理，不因表决而消除；即使通过，要办的审批手续仍然要办。");
  } else {
    lines.push("这不是表决，不产生决定。");
  }
  return [...lines, "以下情况由系统自动列出，每次都公布，供业主核对："];
}

export function writeResult(world) {
  const { opening, totals, circumstances } = world;
  const { title, questions } = findQuoted(world);
  const lines = totals ? writeTotals(world, questions) : ["这次记名表决已经取消，不产生决定。取消的理由见小区页面。"];
  lines.push(...circumstances);
  if (opening.purpose === "comments") lines.push("意见答复以后，和答复一起在小区页面上公布，不写姓名。");

  const text = lines.join("\n");
  return {
    kind: totals?.verdict ? "decision" : "notice",
    title: `${PURPOSES[opening.purpose]}${totals ? "结果" : "取消"}：${title}`,
    text: world.editResult?.(text) ?? text,
    link: `lists/${opening.list}`,
  };
}
