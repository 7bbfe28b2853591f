/** The staff console's screens by path. The router is built from them, and `frame/menu.ts` chooses the tabs. */
import { bilingual } from '../i18n/text.ts';
import { orIfSigned } from './ballot-kind.ts';
import type { Audience, Role, Screen } from './screen.ts';

type ScreensByPath = Readonly<Record<string, Omit<Screen, 'path' | 'of'>>>;

const EDITORS: readonly Role[] = ['chair', 'member'];
const MANAGERS: readonly Role[] = [...EDITORS, 'supervisor'];
const ALL_STAFF: readonly Role[] = [...MANAGERS, 'teller', 'canvasser', 'auditor'];

const CANDIDATES_SCREEN: ScreensByPath[string] = {
  name: bilingual('候选人', 'Candidates'),
  roles: MANAGERS,
  load: () => import('./nominations/CandidatesScreen.vue'),
};

const SERVICE_SCREENS: ScreensByPath = {
  account: {
    name: bilingual('我的账号', 'My account'),
    roles: [...ALL_STAFF, 'operator'],
    load: () => import('./account/AccountScreen.vue'),
  },
  new: {
    name: bilingual('新建小区', 'New community'),
    roles: ['operator'],
    load: () => import('./office/NewCommunityScreen.vue'),
  },
  security: {
    name: bilingual('登录安全', 'Sign-ins'),
    roles: ['operator'],
    load: () => import('./security/SecurityScreen.vue'),
  },
  overview: {
    name: bilingual('总览', 'Overview'),
    roles: ['office'],
    load: () => import('./street/OverviewScreen.vue'),
  },
  'overview/new': {
    name: bilingual('新建小区', 'New community'),
    roles: ['office'],
    load: () => import('./office/NewCommunityScreen.vue'),
  },
  estates: {
    name: bilingual('找小区', 'Find a community'),
    roles: ['office', 'operator'],
    load: () => import('./street/CommunitiesScreen.vue'),
  },
  offices: {
    name: bilingual('街道和区', 'Subdistrict offices'),
    roles: ['operator'],
    load: () => import('./street/OfficesScreen.vue'),
  },
  'offices/:office': {
    name: bilingual('街道和区', 'Subdistrict offices'),
    roles: ['operator'],
    load: () => import('./street/OfficeScreen.vue'),
  },
  system: { name: bilingual('系统', 'System'), roles: ['operator'], load: () => import('./system/SystemScreen.vue') },
};

const COMMUNITY_SCREENS: ScreensByPath = {
  board: { name: bilingual('公告栏', 'Board'), roles: MANAGERS, load: () => import('./board/BoardScreen.vue') },
  'board/new': {
    name: bilingual('发公告', 'Post a notice'),
    roles: EDITORS,
    load: () => import('./board/WriteScreen.vue'),
  },
  'board/:id': { name: bilingual('公告', 'Notice'), roles: MANAGERS, load: () => import('./board/EntryScreen.vue') },
  'board/:id/correct': {
    name: bilingual('发更正', 'Post a correction'),
    roles: EDITORS,
    load: () => import('./board/WriteScreen.vue'),
  },
  claims: {
    name: bilingual('核对登记', 'Registrations'),
    roles: MANAGERS,
    load: () => import('./claims/QueueScreen.vue'),
  },
  'claims/all': {
    name: bilingual('全部登记', 'All registrations'),
    roles: MANAGERS,
    load: () => import('./claims/AllClaimsScreen.vue'),
  },
  'claims/live': {
    name: bilingual('当面或视频核对', 'Check in person or by video'),
    roles: MANAGERS,
    load: () => import('./claims/LiveScreen.vue'),
  },
  filed: {
    name: bilingual('以往的表决', 'Past polls'),
    roles: MANAGERS,
    load: () => import('./filing/FiledScreen.vue'),
  },
  'roll/import': {
    name: bilingual('导入名册', 'Import the roll'),
    roles: MANAGERS,
    load: () => import('./import/UploadScreen.vue'),
  },
  'roll/import/:import': {
    name: bilingual('核对名册', 'Check the roll'),
    roles: MANAGERS,
    load: () => import('./import/CheckScreen.vue'),
  },
  issues: { name: bilingual('议事厅', 'Issues'), roles: MANAGERS, load: () => import('./issues/IssuesScreen.vue') },
  'polls/new': {
    name: bilingual('新建表决', 'New poll'),
    roles: EDITORS,
    load: () => import('./items/NewPollScreen.vue'),
  },
  lists: {
    name: bilingual('意见与签名', 'Asking owners'),
    roles: MANAGERS,
    load: () => import('./lists/ListsScreen.vue'),
  },
  'lists/new': {
    name: bilingual('问业主', 'Ask the owners'),
    roles: EDITORS,
    load: () => import('./lists/FormScreen.vue'),
  },
  'lists/:id': {
    name: bilingual('意见与签名', 'Asking owners'),
    roles: MANAGERS,
    load: () => import('./lists/ListScreen.vue'),
  },
  'lists/:list/edit': {
    name: bilingual('修改内容', 'Edit the content'),
    roles: EDITORS,
    load: () => import('./lists/FormScreen.vue'),
  },
  'lists/:id/shares': {
    name: bilingual('费用分摊', 'Shares of the cost'),
    roles: MANAGERS,
    load: () => import('./lists/SharesScreen.vue'),
  },
  meetings: {
    name: bilingual('会议', 'Meetings'),
    roles: MANAGERS,
    load: () => import('./meetings/MeetingsScreen.vue'),
  },
  'meetings/new': {
    name: bilingual('安排会议', 'Plan a meeting'),
    roles: EDITORS,
    load: () => import('./meetings/PlanScreen.vue'),
  },
  'meetings/:id': {
    name: bilingual('业委会会议', 'Committee meeting'),
    roles: MANAGERS,
    load: () => import('./meetings/MeetingScreen.vue'),
  },
  'meetings/:id/plan': {
    name: bilingual('修改草稿', 'Change the draft'),
    roles: EDITORS,
    load: () => import('./meetings/PlanScreen.vue'),
  },
  'meetings/:id/minutes': {
    name: bilingual('填写会议记录', 'Enter the minutes'),
    roles: EDITORS,
    load: () => import('./meetings/MinutesScreen.vue'),
  },
  messages: {
    name: bilingual('短信', 'Messages'),
    roles: [...MANAGERS, 'operator'],
    load: () => import('./office/MessagesScreen.vue'),
  },
  log: {
    name: bilingual('操作记录', 'Audit log'),
    roles: ['chair', 'supervisor', 'auditor'],
    load: () => import('./office/LogScreen.vue'),
  },
  retention: {
    name: bilingual('资料保存', 'Retention'),
    roles: MANAGERS,
    load: () => import('./office/RetentionScreen.vue'),
  },
  rehearsal: {
    name: bilingual('彩排', 'Rehearsal'),
    roles: ['chair'],
    load: () => import('./office/RehearsalScreen.vue'),
  },
  settings: {
    name: bilingual('小区资料', 'Community details'),
    roles: ['chair', 'operator', 'community_office'],
    load: () => import('./office/SettingsScreen.vue'),
  },
  people: {
    name: bilingual('人员与分工', 'People'),
    roles: [...MANAGERS, 'teller', 'auditor', 'operator'],
    load: () => import('./people/PeopleScreen.vue'),
  },
  petitions: {
    name: bilingual('联名', 'Petitions'),
    roles: MANAGERS,
    load: () => import('./petitions/PetitionsScreen.vue'),
  },
  roll: {
    name: bilingual('名册', 'Owner roll'),
    roles: [...MANAGERS, 'teller', 'canvasser'],
    load: () => import('./roll/FlatsScreen.vue'),
  },
  // Auditors cannot view flats, so their menu links to the voter list. Other roles reach it from the flat list.
  'roll/voters': {
    name: bilingual('名册：谁算一票', 'Roll: who has a vote'),
    roles: ['auditor'],
    load: () => import('./roll/VotersScreen.vue'),
  },
  'roll/check-owner': {
    name: bilingual('名册：核验业主', 'Roll: check an owner'),
    roles: ['teller', 'canvasser'],
    load: () => import('./checks/ScanScreen.vue'),
  },
  'roll/versions': {
    name: bilingual('名册的版本', 'Roll versions'),
    roles: [...MANAGERS, 'teller', 'auditor'],
    load: () => import('./roll/VersionsScreen.vue'),
  },
  'roll/versions/:version': {
    name: bilingual('名册改了什么', 'Roll changes'),
    roles: [...MANAGERS, 'teller', 'auditor'],
    load: () => import('./roll/ChangesScreen.vue'),
  },
  'roll/namesakes': {
    name: bilingual('同名业主', 'Namesakes'),
    roles: MANAGERS,
    load: () => import('./roll/namesakes/NamesakesScreen.vue'),
  },
  'roll/overlaps': {
    name: bilingual('产权人部分相同', 'Overlapping ownership'),
    roles: MANAGERS,
    load: () => import('./roll/OverlapsScreen.vue'),
  },
  'roll/totals': {
    name: bilingual('总套数和总面积', 'Official totals'),
    roles: MANAGERS,
    load: () => import('./roll/totals/TotalsScreen.vue'),
  },
  'roll/:unit': {
    name: bilingual('一户', 'Flat details'),
    roles: [...MANAGERS, 'teller', 'canvasser'],
    load: () => import('./roll/FlatScreen.vue'),
  },
  'retention/taken-down': {
    name: bilingual('撤下的内容', 'Taken down'),
    roles: ['supervisor', 'operator'],
    load: () => import('./take-downs/TakenDownScreen.vue'),
  },
  term: { name: bilingual('业委会', 'Committee'), roles: MANAGERS, load: () => import('./term/TermScreen.vue') },
};

const POLL_SCREENS: ScreensByPath = {
  heirs: {
    name: bilingual('业主变更', 'Changes of owner'),
    roles: MANAGERS,
    load: () => import('./owner-changes/OwnerChangesScreen.vue'),
  },
  filing: { name: bilingual('备案', 'Filing'), roles: MANAGERS, load: () => import('./filing/FilingScreen.vue') },
  homes: {
    name: bilingual('各户', 'Homes'),
    roles: [...MANAGERS, 'teller', 'canvasser'],
    load: () => import('./homes/HomesScreen.vue'),
  },
  items: {
    name: bilingual('表决事项与规则', 'Questions and rules'),
    roles: [...MANAGERS, 'auditor'],
    load: () => import('./items/ItemsScreen.vue'),
  },
  'items/edit': {
    name: bilingual('修改表决事项', 'Change the questions'),
    roles: EDITORS,
    load: () => import('./items/EditScreen.vue'),
  },
  'items/ballot': {
    name: bilingual('业主看到的选票', 'Ballot contents'),
    roles: [...MANAGERS, 'auditor'],
    load: () => import('./items/BallotScreen.vue'),
  },
  rules: {
    name: bilingual('全部规则', 'All rules'),
    roles: [...MANAGERS, 'auditor'],
    below: 'items',
    load: () => import('./items/RulesScreen.vue'),
  },
  mandates: {
    name: bilingual('委托与帮扶', 'Proxies and help'),
    roles: ['teller', 'canvasser', 'chair', 'supervisor'],
    load: () => import('./mandates/MandatesScreen.vue'),
  },
  candidates: CANDIDATES_SCREEN,
  'candidates/publish': { ...CANDIDATES_SCREEN, partOf: 'candidates' },
  'candidates/:nomination': { ...CANDIDATES_SCREEN, partOf: 'candidates' },
  'candidates/new': {
    name: bilingual('录入纸质报名', 'Enter a paper form'),
    roles: MANAGERS,
    load: () => import('./nominations/PaperScreen.vue'),
  },
  notices: {
    name: bilingual('公告与张贴', 'Notices'),
    roles: ALL_STAFF,
    load: () => import('./notices/NoticesScreen.vue'),
  },
  'notices/write/:kind': {
    name: bilingual('公告', 'Notice'),
    roles: ALL_STAFF,
    load: () => import('./notices/WriteScreen.vue'),
  },
  'notices/:notice': {
    name: bilingual('公告', 'Notice'),
    roles: ALL_STAFF,
    load: () => import('./notices/NoticeScreen.vue'),
  },
  objections: {
    name: bilingual('异议', 'Objections'),
    roles: MANAGERS,
    load: () => import('./objections/ObjectionsScreen.vue'),
  },
  opening: {
    name: bilingual('投票准备', 'Prepare for voting'),
    roles: [...MANAGERS, 'auditor'],
    load: () => import('./opening/OpeningScreen.vue'),
  },
  papers: {
    name: bilingual('纸质选票', 'Paper ballots'),
    roles: ['teller'],
    load: () => import('./papers/PrintScreen.vue'),
  },
  envelopes: {
    name: orIfSigned(bilingual('收票台', 'Envelope desk'), bilingual('收票台', 'Ballot desk')),
    roles: ['teller', 'chair'],
    load: () => import('./papers/EnvelopesScreen.vue'),
  },
  count: {
    name: bilingual('计票', 'Count paper ballots'),
    roles: ['teller', 'chair', 'supervisor'],
    load: () => import('./papers/CountScreen.vue'),
  },
  staff: {
    name: bilingual('计票和上门人员', 'Tellers and canvassers'),
    roles: [...MANAGERS, 'teller', 'auditor'],
    load: () => import('./people/ServingScreen.vue'),
  },
  confirmations: {
    name: bilingual('同事确认', 'Confirmations'),
    roles: [...MANAGERS, 'teller'],
    load: () => import('./people/ConfirmationsScreen.vue'),
  },
  result: {
    name: bilingual('结果', 'Result'),
    roles: [...MANAGERS, 'teller', 'auditor'],
    load: () => import('./result/ResultScreen.vue'),
  },
  team: { name: bilingual('本次分工', 'Team'), roles: MANAGERS, load: () => import('./team/TeamScreen.vue') },
  'team/key': { name: bilingual('我的钥匙', 'My key'), roles: EDITORS, load: () => import('./team/KeyScreen.vue') },
  '': { name: bilingual('进度', 'Progress'), roles: ALL_STAFF, load: () => import('./timeline/TimelineScreen.vue') },
  turnout: {
    name: bilingual('投票情况', 'Turnout'),
    roles: [...MANAGERS, 'canvasser'],
    load: () => import('./voting/TurnoutScreen.vue'),
  },
  witness: {
    name: bilingual('当面核验', 'Confirm a voter'),
    roles: ['teller', 'canvasser'],
    load: () => import('./voting/WitnessScreen.vue'),
  },
};

const listScreens = (of: Screen['of'], screens: ScreensByPath): Screen[] =>
  Object.entries(screens).map(([path, screen]) => ({ path, of, ...screen }));

export const SCREENS: readonly Screen[] = [
  ...listScreens('service', SERVICE_SCREENS),
  ...listScreens('community', COMMUNITY_SCREENS),
  ...listScreens('poll', POLL_SCREENS),
];

/** Whether any of these roles has the screen in its menu. Used to hide links that the user cannot follow. */
export const mayOpen = (path: string, roles: readonly Audience[]): boolean =>
  SCREENS.some((screen) => screen.path === path && screen.roles.some((role) => roles.includes(role)));

/**
 * The tabs of the Community menu entry. Each name is also a source folder, the path of the tab's first screen, and a
 * section of the manual's `estate` page.
 */
export const COMMUNITY_TABS: readonly string[] = ['lists', 'petitions', 'issues', 'board', 'meetings', 'term'];
