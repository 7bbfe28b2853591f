/**
 * The lines of a notice between its title and its signature, as the service prints them
 * (`crates/server/src/render/print/notice.rs`).
 */

export interface NoticePart {
  readonly part: string;
  readonly text: string;
}

export interface NoticeLine {
  readonly role: 'salutation' | 'heading' | 'text';
  readonly text: string;
}

/** The heading of a part, by the kind of notice; `other` for the rest. */
const HEADINGS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  matter: {
    correction: '',
    roll: '公示内容',
    candidates: '公示内容',
    meeting: '表决事项',
    result: '表决结果',
    other: '主要内容',
  },
  time_window: { other: '时间安排' },
  place_and_way: {
    roll: '查阅方式',
    candidates: '查阅方式',
    draft_rules: '查阅方式',
    call_for_candidates: '报名方式',
    counting: '地点安排',
    first_committee_meeting: '地点安排',
    other: '投票方式',
  },
  counting_rules: { other: '计票规则' },
  objections: { other: '异议受理' },
};
const NUMERALS = '一二三四五六七八九十';
const ELSEWHERE = ['title', 'annexes', 'signature', 'date'];

/** The text of a part; empty if the notice has none. */
export const findPart = (parts: readonly NoticePart[], wanted: string): string =>
  parts.find(({ part }) => part === wanted)?.text ?? '';

const split = (text: string): NoticeLine[] =>
  text
    .split('\n')
    .filter((line) => line.trim())
    .map((line) => ({ role: 'text', text: line.trim() }));

export function listLines(kind: string, parts: readonly NoticePart[]): NoticeLine[] {
  const lines: NoticeLine[] = [];
  let headings = 0;
  for (const { part, text } of parts) {
    const heading = HEADINGS[part]?.[kind] ?? HEADINGS[part]?.['other'];
    if (heading) lines.push({ role: 'heading', text: `${NUMERALS.charAt(headings++)}、${heading}` });
    if (part === 'salutation') lines.push({ role: 'salutation', text });
    // A bare citation. Whoever wrote a sentence keeps it.
    else if (part === 'legal_basis' && text.startsWith('《') && !/[。：]$/.test(text))
      lines.push(...split(`根据${text}的规定，现将有关事项公告如下：`));
    else if (!ELSEWHERE.includes(part)) lines.push(...split(text));
  }
  if (!parts.some(({ text }) => text.includes('特此'))) lines.push(...split('特此公告。'));
  const annexes = findPart(parts, 'annexes');
  return annexes ? [...lines, ...split(`附件：${annexes}`)] : lines;
}
