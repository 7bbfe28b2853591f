/** Strings shared across the staff console. Each folder also has its own. */
import type { Phase } from '../api/enums.ts';
import { at } from '../audit/said.ts';
import { DECIDED_NOTHING } from '../base/undecided.ts';
import { building } from '../base/figures.ts';
import { withTitles } from '../base/titles.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Grant } from './screen.ts';

export const DESK_TEXTS = {
  desk: bilingual('工作台', 'Staff console'),
  today: bilingual('今天', 'Today'),
  save: bilingual('保存', 'Save'),
  saveSheet: bilingual('存为 Excel', 'Save as Excel'),
  cancel: bilingual('取消', 'Cancel'),
  close: bilingual('关闭', 'Close'),
  menu: bilingual('菜单', 'Menu'),
  help: bilingual('使用说明', 'Help (in Chinese)'),
  refresh: bilingual('刷新', 'Refresh'),
  done: bilingual('已完成', 'done'),
  notDone: bilingual('未完成', 'not yet'),
  noticePreview: bilingual('业主会看到的公告', 'Notice preview'),
  back: bilingual('返回', 'Back'),
} satisfies Record<string, Bilingual>;

/** Separates a label from a value that has its own markup. For plain text, use `labelled`. */
export const COLON = bilingual('：', ': ');

/** Wraps text in brackets, ready to append to other text. */
export const bracketed = ({ zh, en }: Bilingual): Bilingual => bilingual(`（${zh}）`, ` (${en})`);

/** Joins names into a comma-separated list. */
export const listed = (all: readonly Bilingual[]): Bilingual =>
  bilingual(all.map(({ zh }) => zh).join('、'), all.map(({ en }) => en).join(', '));

const inBoth = (text: Bilingual | string): Bilingual => (typeof text === 'string' ? bilingual(text, text) : text);

/** Formats a label and a value, such as `Teller: 王小明`. */
export const labelled = (label: Bilingual | string, value: Bilingual | string): Bilingual =>
  at(inBoth(label).zh, inBoth(label).en, inBoth(value));

export const ROLES: Readonly<Record<Grant, Bilingual>> = {
  chair: withTitles(({ chair }) => chair),
  member: withTitles(({ member }) => member),
  supervisor: bilingual('街道社区监督', 'supervisor'),
  teller: bilingual('计票人', 'teller'),
  canvasser: bilingual('三长（上门）', 'canvasser'),
  auditor: bilingual('审计', 'auditor'),
  property_company: bilingual('物业', 'property company'),
  operator: bilingual('系统管理员', 'operator'),
};

/** The names of poll states in the staff console. */
export const STATES: Readonly<Record<Phase, Bilingual>> = {
  draft: bilingual('准备中', 'in preparation'),
  roll_published: bilingual('名册公示', 'roll published'),
  nominating: bilingual('候选人报名', 'nominations'),
  candidates_published: bilingual('候选人公示', 'candidates published'),
  announced: bilingual('会议公告', 'meeting announced'),
  open: bilingual('投票中', 'voting'),
  closed: bilingual('已截止', 'voting ended'),
  counted: bilingual('已计票', 'counted'),
  published: bilingual('结果公示', 'result published'),
  final: bilingual('已生效', 'final'),
  filed: bilingual('已备案', 'filed'),
  cancelled: bilingual('已取消', 'cancelled'),
};

export const nameState = ({
  state,
  decided_nothing: isUndecided,
}: {
  state: Phase;
  decided_nothing?: boolean | undefined;
}): Bilingual => (isUndecided ? DECIDED_NOTHING : STATES[state]);

/** Formats a building and stairwell, such as `3栋2单元`. */
export function nameStair(place: { readonly building: string; readonly stair: string }): Bilingual {
  const { zh, en } = nameBuilding(place.building);
  if (!place.stair) return bilingual(zh, en);
  return place.building
    ? bilingual(`${zh}${place.stair}单元`, `${en}, Stairwell ${place.stair}`)
    : bilingual(`${place.stair}单元`, `Stairwell ${place.stair}`);
}

/** The building name may be empty if the community is a single tower. */
export const nameBuilding = (name: string): Bilingual =>
  name ? building(name) : bilingual('整栋楼', 'the whole building');
