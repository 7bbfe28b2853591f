/** What is said about items and rules. */
import { said, type Said } from '../../audit/said.ts';

export const W = {
  each: said('对每位候选人分别投同意、反对或弃权。', 'For each candidate you vote for, against or abstain.'),
  electLaw: said(
    '当选：参加表决的业主中，人数过半数、面积过半数都同意。《民法典》第二百七十八条',
    'A candidate needs the votes of more than half of those who take part, by number of owners and by area. Civil Code, article 278',
  ),
  tooFew: said('过半数的候选人不足委员的最低人数，业主委员会就不能产生，要重新选举。', 'If too few candidates have that majority to form a committee, the election must be repeated.'),
  ordinary: said(
    '通过：参加表决的业主中，人数过半数、面积过半数都同意。《民法典》第二百七十八条',
    'To pass, it needs more than half of the participating owners and of their floor area. Civil Code, article 278',
  ),
  special: said(
    '通过：参加表决的业主中，人数四分之三以上、面积四分之三以上都同意。《民法典》第二百七十八条',
    'To pass, it needs at least three quarters of the participating owners and of their floor area. Civil Code, article 278',
  ),
  oneOf: said('只选一个方案，也可以选“都不同意”或“弃权”。', 'Choose one offer, reject them all, or abstain.'),
  annexes: said('会议的附件', 'Meeting attachments'),
  fullText: said('看全文', 'The full text'),
  candidates: said('看候选人', 'See the candidates'),
  notFixed: said('事项到会议公告时才定下来，之前还可能改。', 'The agenda may change until the meeting is announced.'),
  fixed: said('事项已经公告，不能再改。', 'The items are announced and cannot be changed.'),
  digest: said('事项校验码', 'Agenda digest'),
  rules: said('按什么规则', 'Voting rules'),
  set: said('规则', 'Rule set'),
  convener: said('召集人：', 'Convened by: '),
  paperOnly: said('这次只用纸质选票', 'paper ballots only in this poll'),
  participationLaw: said(
    '全体业主中，人数三分之二以上、面积三分之二以上参加，表决才有效。《民法典》第二百七十八条',
    'Valid if at least two thirds of all owners take part, by number of owners and by area. Civil Code, article 278',
  ),
  source: said('出处：', 'Source: '),
  assumed: said('没有查到明文规定，本次表决这样做。请向街道核实。', 'No written rule was found, so this setting is an assumption. Confirm it with the subdistrict office.'),
  all: said('看全部规则', 'See all rules'),
  yes: said('是', 'yes'),
  no: said('否', 'no'),
} satisfies Record<string, Said>;

export const participationWithin = (extent: Said): Said =>
  said(
    `这次只由${extent.zh}的业主表决。其中人数三分之二以上、面积三分之二以上参加，表决才有效。《民法典》第二百七十八条`,
    `Only the owners of ${extent.en} vote. Valid if at least two thirds of them take part, by number of owners and by area. Civil Code, article 278`,
  );
export const seatsSaid = (seats: number): Said => said(`应选 ${seats} 人`, `${seats} seats`);
export const alternatesSaid = (alternates: number): Said => said(`候补最多 ${alternates} 人`, `alternates: ${alternates} at most`);
export const upToSeats = (seats: number): Said =>
  said(`在选票上最多选 ${seats} 人，可以少选；一个也不选，就是空白票。`, `Choose up to ${seats}, or cast a blank ballot.`);

/** The matters of 民法典 278, in the words of the law, shortened. */
export const SUBJECTS: Readonly<Record<string, Said>> = {
  rules_of_procedure: said('制定或修改业主大会议事规则', 'rules of procedure'),
  management_rules: said('制定或修改管理规约', 'management rules'),
  committee: said('选举或更换业主委员会成员', 'electing or replacing the committee'),
  property_company: said('选聘或解聘物业服务企业', 'hiring or dismissing the property company'),
  use_of_fund: said('使用维修资金', 'using the maintenance fund'),
  raising_of_fund: said('筹集维修资金', 'raising the maintenance fund'),
  rebuilding: said('改建、重建', 'rebuilding'),
  common_parts: said('改变共有部分用途或用它经营', 'changing the use of common parts'),
  other_major: said('其他重大事项', 'another major matter'),
};

/** Rules that say nothing where nobody is elected. */
export const ELECTION_KEYS: readonly string[] = ['candidate_publish_days', 'seats', 'formation', 'alternates', 'candidate_vote', 'tie'];

/** What the keys of a rule set decide. */
export const KEYS: Readonly<Record<string, Said>> = {
  chair_body: said('谁主持筹备', 'Who chairs the preparation'),
  prep_limit_days: said('筹备最长', 'Preparation time limit'),
  roll_publish_days: said('名册公示', 'Roll display period'),
  candidate_publish_days: said('候选人公示', 'Candidate display period'),
  notice_days: said('会议提前公告', 'Notice before the meeting'),
  vote_window_days: said('投票时间', 'Voting period'),
  extension: said('延期', 'Extension'),
  result_publish_days: said('结果公布，计票后', 'Result published within'),
  result_comment_days: said('结果公示', 'Result display period'),
  filing_days: said('备案期限', 'Filed within'),
  seats: said('委员人数', 'Committee seats'),
  formation: said('选出几人，业委会才成立', 'Winners needed to form a committee'),
  alternates: said('候补委员', 'Alternates'),
  candidate_vote: said('怎么选候选人', 'How candidates are chosen'),
  ranking: said('当选排序', 'Ranking'),
  tie: said('票数相同', 'A tie'),
  non_response: said('没有投票的业主', 'Owners who do not vote'),
  blank_or_invalid: said('空白票、无效票', 'Blank and invalid ballots'),
  parking_as_area: said('车位面积', 'Parking area'),
  merge_owner: said('几套房的业主', 'Owners of several flats'),
  channel: said('投票方式', 'Voting methods'),
  conflict: said('电子、纸质都投了', 'Both electronic and paper'),
  revote: said('重新投票', 'Voting again'),
  proxy_cap: said('一人最多代理', 'Maximum owners per proxy'),
  proxy_ban: said('不能做代理人', 'Who cannot be a proxy'),
  identity_level: said('怎么确认是本人', 'ID methods'),
  live_turnout: said('投票期间公布', 'Shown during voting'),
  retention_years: said('档案保存', 'Record retention'),
  calendar: said('节假日', 'Holidays'),
};

/** What the words among the values mean. */
export const VALUES: Readonly<Record<string, Said>> = {
  community: said('社区居委会', 'residents\' committee'),
  subdistrict: said('街道办事处', 'subdistrict office'),
  community_or_subdistrict: said('社区居委会或街道办事处', 'the residents\' committee or the subdistrict office'),
  named_by_subdistrict: said('街道办事处指定的人', 'somebody named by the subdistrict office'),
  nobody: said('没有限制', 'nobody is excluded'),
  minimum: said('达到委员人数的下限', 'the minimum committee size'),
  over_half: said('达到委员人数的下限，并且超过应选人数的一半', 'the minimum committee size, and more than half of the seats'),
  all_seats: said('应选几人就要选出几人', 'one for every seat'),
  as_many_as_seats: said('不超过委员人数', 'as many as there are seats'),
  half_of_seats: said('不超过委员人数的一半', 'half as many as there are seats'),
  none: said('没有', 'none'),
  up_to_seats: said('最多选应选人数', 'choose up to the number of seats'),
  each: said('对每人投同意、反对、弃权', 'for, against or abstain on each'),
  people_then_area: said('先比人数，再比面积', 'by number of owners, then by area'),
  area_then_people: said('先比面积，再比人数', 'by area, then by number of owners'),
  sum_of_ratios: said('两个比例相加', 'by the sum of both ratios'),
  revote: said('相同的人再选一次', 'a run-off between tied candidates'),
  lot: said('公开抽签', 'by a public lot'),
  not_participating: said('不算参加', 'do not count towards turnout'),
  follows_majority: said('按议事规则随多数', 'are counted with the majority, under the rules of procedure'),
  participates: said('算参加，但不算赞成', 'count towards turnout only'),
  does_not_participate: said('不算参加', 'do not count towards turnout'),
  identical_sets: said('同一业主合并算一人；部分相同的逐一核对', 'flats with identical owners count as one voter; overlapping ownership is reviewed case by case'),
  electronic_and_paper: said('电子、纸质都可以', 'electronic and paper'),
  official_only: said('电子投票只在官方平台', 'electronic votes only on the official platform'),
  first_valid: said('先投的有效票算', 'the first valid ballot counts'),
  paper: said('纸质选票算', 'the paper ballot counts'),
  no: said('不可以，投出后不能改', 'not allowed'),
  once: said('可以一次', 'once'),
  until_close: said('截止前可以，算最后一次', 'until voting closes; the last ballot counts'),
  property_staff: said('物业公司人员', 'staff of the property company'),
  sms: said('短信验证码', 'a code by SMS'),
  witness: said('工作人员当面看证件', 'an ID check by staff'),
  official: said('官方实名认证', 'an official real-name service'),
  digits: said('证件号后四位（较弱）', 'the last four digits of the ID (weak)'),
  photo: said('工作人员核对证件照片', 'a photo of the ID that staff approve'),
  two_witnesses: said('两位工作人员核对本人（不用通知单）', 'live ID checks by two staff members instead of the slip'),
  people_and_area: said('参加人数和面积', 'turnout by number of owners and area'),
  nothing: said('不公布', 'nothing'),
};
