/** Strings shared across the staff console. Each folder also has its own. */
import type { Phase } from '../api/enums.ts';
import { at, said, type Said } from '../audit/said.ts';
import { DECIDED_NOTHING } from '../base/undecided.ts';
import { building } from '../base/figures.ts';
import { withTitles } from '../base/titles.ts';
import type { Grant } from './screen.ts';

export const W = {
  desk: said('工作台', 'Staff console'),
  today: said('今天', 'Today'),
  save: said('保存', 'Save'),
  saveSheet: said('存为 Excel', 'Save as Excel'),
  cancel: said('取消', 'Cancel'),
  close: said('关闭', 'Close'),
  menu: said('菜单', 'Menu'),
  help: said('使用说明', 'Help (in Chinese)'),
  refresh: said('刷新', 'Refresh'),
  done: said('已完成', 'done'),
  notDone: said('未完成', 'not yet'),
  noticePreview: said('业主会看到的公告', 'Notice preview'),
  back: said('返回', 'Back'),
} satisfies Record<string, Said>;

/** Separates a label from a value that has its own markup. For plain text, use `labelled`. */
export const COLON = said('：', ': ');

/** Wraps text in brackets, ready to append to other text. */
export const bracketed = ({ zh, en }: Said): Said => said(`（${zh}）`, ` (${en})`);

/** Joins names into a comma-separated list. */
export const listed = (all: readonly Said[]): Said =>
  said(all.map(({ zh }) => zh).join('、'), all.map(({ en }) => en).join(', '));

/** Formats a label and a value, such as `Teller: 王小明`. */
export const labelled = (label: Said, value: Said | string): Said =>
  at(label.zh, label.en, typeof value === 'string' ? said(value, value) : value);

export const ROLES: Readonly<Record<Grant, Said>> = {
  chair: withTitles(({ chair }) => chair),
  member: withTitles(({ member }) => member),
  supervisor: said('街道社区监督', 'supervisor'),
  teller: said('计票人', 'teller'),
  canvasser: said('三长（上门）', 'canvasser'),
  auditor: said('审计', 'auditor'),
  property_company: said('物业', 'property company'),
  operator: said('系统管理员', 'operator'),
};

/** The names of poll states in the staff console. */
export const STATES: Readonly<Record<Phase, Said>> = {
  draft: said('准备中', 'in preparation'),
  roll_published: said('名册公示', 'roll published'),
  nominating: said('候选人报名', 'nominations'),
  candidates_published: said('候选人公示', 'candidates published'),
  announced: said('会议公告', 'meeting announced'),
  open: said('投票中', 'voting'),
  closed: said('已截止', 'voting ended'),
  counted: said('已计票', 'counted'),
  published: said('结果公示', 'result published'),
  final: said('已生效', 'final'),
  filed: said('已备案', 'filed'),
  cancelled: said('已取消', 'cancelled'),
};

export const nameState = ({
  state,
  decided_nothing: isUndecided,
}: {
  state: Phase;
  decided_nothing?: boolean | undefined;
}): Said => (isUndecided ? DECIDED_NOTHING : STATES[state]);

/** Formats a building and stairwell, such as `3栋2单元`. */
export function nameStair(place: { readonly building: string; readonly stair: string }): Said {
  const { zh, en } = nameBuilding(place.building);
  if (!place.stair) return said(zh, en);
  return place.building
    ? said(`${zh}${place.stair}单元`, `${en}, Stairwell ${place.stair}`)
    : said(`${place.stair}单元`, `Stairwell ${place.stair}`);
}

/** The building name may be empty if the community is a single tower. */
export const nameBuilding = (name: string): Said => (name ? building(name) : said('整栋楼', 'the whole building'));
