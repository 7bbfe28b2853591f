/** The values that each rule can take, with explanations. */
import { MAX_SEATS } from '../../audit/outcome/formation.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Place } from '../office/places.ts';

const ALTERNATE_SUCCEEDS = bilingual(
  '委员中途离任，候补的按名次顶上。',
  'If a member leaves, the next alternate takes the seat.',
);

/** Explains the effect of each value on owners, keyed by rule and then by value. */
const CHOICES: Readonly<Record<string, Readonly<Record<string, Bilingual>>>> = {
  candidate_vote: {
    up_to_seats: bilingual(
      '选票短，好填。候选人很多时票会分散，可能没有人过半数。',
      'The ballot is short, but many candidates can split the vote so that nobody wins a majority.',
    ),
    each: bilingual(
      '每位候选人都要答一次，选票长一些；候选人再多，票也不会分散。',
      'Owners answer for each candidate. The ballot is longer, but extra candidates do not split the vote.',
    ),
  },
  formation: {
    minimum: bilingual(
      '例如应选 11 人、下限 5 人，选出 5 人就成立，其余是缺额。',
      'With 11 seats and a minimum of 5, five winners form a committee. The other seats stay vacant.',
    ),
    over_half: bilingual(
      '例如应选 11 人，要选出 6 人；不够就要重新选举。',
      'With 11 seats, six winners are needed. With fewer, the election must be repeated.',
    ),
    all_seats: bilingual(
      '少选出一人，业委会就不成立，要重新选举。',
      'If even one seat stays vacant, there is no committee and the election must be repeated.',
    ),
  },
  alternates: {
    none: bilingual('委员中途离任，就要补选。', 'If a member leaves, there has to be another election.'),
    half_of_seats: ALTERNATE_SUCCEEDS,
    as_many_as_seats: ALTERNATE_SUCCEEDS,
  },
  ranking: {
    people_then_area: bilingual(
      '同意的人多的排前面；一样多，再比面积。',
      'Candidates are ranked by number of votes, with ties decided by area.',
    ),
    area_then_people: bilingual(
      '同意的面积大的排前面；一样大，再比人数。',
      'Candidates are ranked by area, with ties decided by number of votes.',
    ),
    sum_of_ratios: bilingual(
      '人数比例加上面积比例，大的排前面。',
      'Candidates are ranked by the sum of their percentage of voters and their percentage of area.',
    ),
  },
  tie: {
    revote: bilingual(
      '在票数相同的人中间再投一次票，要多花一次投票的时间。',
      'Owners vote again on the tied candidates, which takes another voting period.',
    ),
    lot: bilingual(
      '公开抽签，谁都可以重算一遍，不用再投票。',
      'The tie is decided by a public draw that anyone can verify. No further poll is needed.',
    ),
  },
  blank_or_invalid: {
    participates: bilingual(
      '交了空白票也算参加，三分之二容易达到，过半数难一些。',
      'Blank ballots count towards turnout, which makes the quorum easier to reach and a majority harder.',
    ),
    does_not_participate: bilingual(
      '交了空白票不算参加，三分之二难达到一些。',
      'Blank ballots do not count towards turnout, which makes the quorum harder to reach.',
    ),
  },
  parking_as_area: {
    false: bilingual('只算房屋的面积。', 'Only flats and shops count.'),
    true: bilingual('买了车位的业主，面积会多一些。', 'Parking spaces add to their owners’ voting area.'),
  },
  channel: {
    electronic_and_paper: bilingual('业主自己选用手机还是纸。', 'Owners choose between phone and paper.'),
    official_only: bilingual(
      '手机投票要到政府的平台；这里只管名册、纸质选票和核对。',
      'Owners vote online on the government’s platform. This service handles only the roll, paper ballots and checks.',
    ),
  },
  conflict: {
    first_valid: bilingual('先收到哪一张，就算哪一张。', 'The first ballot received counts.'),
    paper: bilingual(
      '交了纸质选票，手机上投的就不算。',
      'If there is a paper ballot, the electronic one does not count.',
    ),
  },
  revote: {
    no: bilingual('投出就定了，最简单。', 'The simplest option: a cast ballot is final.'),
    once: bilingual('投错了还可以改一次。', 'A mistake can be corrected once.'),
    until_close: bilingual(
      '被人当面催着投的业主，过后还可以自己改。',
      'An owner who was pressured can change their vote later in private.',
    ),
  },
  proxy_ban: {
    property_staff: bilingual('物业公司的人不能替业主投票。', 'Property company staff cannot act as proxies.'),
    nobody: bilingual('谁都可以受托。', 'Anybody may be a proxy.'),
  },
  live_turnout: {
    people_and_area: bilingual(
      '业主能看到已经投了多少，方便提醒邻居；看不到投给谁。',
      'Owners can see the turnout and remind their neighbours. They cannot see how anyone voted.',
    ),
    nothing: bilingual('投票结束才公布参加了多少。', 'Turnout is published only after voting ends.'),
  },
  non_response: {
    not_participating: bilingual(
      '没有投票的，不算参加，也不算同意。',
      'Non-voters count neither towards turnout nor in favour.',
    ),
    follows_majority: bilingual(
      '议事规则写明、票送到了、也提醒过后果的，才可以这样；另外单独统计。',
      'Allowed only if the rules of procedure say so, the ballot was delivered and the owner was warned. These votes are counted separately.',
    ),
  },
  chair_body: {
    community: bilingual(
      '由社区居委会的人当筹备组组长。',
      "An officer of the residents' committee leads the preparatory group.",
    ),
    subdistrict: bilingual(
      '由街道办事处的人当筹备组组长。',
      'An officer of the subdistrict office leads the preparatory group.',
    ),
    community_or_subdistrict: bilingual(
      '两边的人都可以当筹备组组长。',
      'An officer of the subdistrict office or the residents’ committee can lead the preparatory group.',
    ),
    named_by_subdistrict: bilingual(
      '街道办事处指定谁，谁当筹备组组长。',
      'The subdistrict office appoints the chair of the preparatory group.',
    ),
  },
};

/** Lists the values that a rule can take in a place, or returns `undefined` if the rule is not a choice. */
export function listValues(key: string, place: Place | undefined): [value: string, effect: Bilingual][] | undefined {
  const choices = CHOICES[key];
  const isForbidden = (value: string): boolean => value === 'follows_majority' && place?.forbids_second_tally === true;
  return choices && Object.entries(choices).filter(([value]) => !isForbidden(value));
}

/** The methods of verifying identity. A poll can allow more than one. */
export const ID_METHODS = ['sms', 'witness', 'official', 'digits', 'photo', 'two_witnesses'] as const;

/** The labels and allowed ranges of the numeric fields in rules. */
export const NUMBERS: Readonly<
  Record<string, { readonly name: Bilingual; readonly least: number; readonly most: number; readonly step?: number }>
> = {
  count: { name: bilingual('多少天', 'Number of days'), least: 1, most: 366 },
  min: { name: bilingual('最少', 'At least'), least: 1, most: 366 },
  max: { name: bilingual('最多', 'At most'), least: 1, most: 366 },
  max_days: {
    name: bilingual('最多延长几天（0 是不能延期）', 'Maximum extension in days (0 for none)'),
    least: 0,
    most: 366,
  },
  after_term: { name: bilingual('任期届满后几年', 'Years after the committee’s term ends'), least: 0, most: 100 },
  after_result: { name: bilingual('结果公布后至少几年', 'Minimum years after the result'), least: 3, most: 100 },
  small_households: {
    name: bilingual(
      '不超过多少户算小的小区（0 是没有这种规定）',
      'Maximum households in a small community (0: no such rule)',
    ),
    least: 0,
    most: 10_000,
  },
  small_seats: { name: bilingual('小的小区选几位委员', 'Seats in a small community'), least: 0, most: 3 },
};
/** A committee has an odd number of seats. The service checks any narrower range that local law sets. */
export const SEATS = { least: 5, most: MAX_SEATS[2], step: 2 };
export const PROXIES = { name: bilingual('最多几户', 'Maximum number of homes'), least: 1, most: 100 };

/** The rules that people ask about most often. The others are shown in a collapsed section. */
export const COMMON_RULES = [
  'candidate_vote',
  'formation',
  'alternates',
  'revote',
  'parking_as_area',
  'roll_publish_days',
  'candidate_publish_days',
  'vote_window_days',
  'tie',
  'proxy_cap',
];

const MAY_BE_LONGER = bilingual('法律规定的最少天数，可以延长', 'Legal minimum; it can be longer');
const MAY_BE_EARLIER = bilingual('法律规定的期限，可以提前', 'Legal deadline; it can be earlier');
const MAY_BE_STRICTER = bilingual('法律规定的范围，可以从严', 'Legal limit; it can be stricter');
/** How each statutory rule may be adjusted. Statutory rules that are not listed cannot be changed. */
const LEGAL_LEEWAY: Readonly<Record<string, Bilingual>> = {
  roll_publish_days: MAY_BE_LONGER,
  candidate_publish_days: MAY_BE_LONGER,
  notice_days: MAY_BE_LONGER,
  result_comment_days: MAY_BE_LONGER,
  prep_limit_days: MAY_BE_EARLIER,
  result_publish_days: MAY_BE_EARLIER,
  filing_days: MAY_BE_EARLIER,
  seats: MAY_BE_STRICTER,
  formation: MAY_BE_STRICTER,
  alternates: MAY_BE_STRICTER,
  proxy_cap: MAY_BE_STRICTER,
  channel: MAY_BE_STRICTER,
  non_response: bilingual(
    '法律这样算；议事规则可以要求另算一份',
    'Set by law; the rules of procedure can ask for a second count',
  ),
};

/** Describes how a statutory rule may be adjusted, or returns `undefined` if it is fixed. */
export function describeLegalLeeway(
  { key, value }: { key: string; value: unknown },
  place: Place | undefined,
): Bilingual | undefined {
  const isStrictest = value === 'official_only' || value === 'all_seats';
  const isOnlyValue = listValues(key, place)?.length === 1;
  return isStrictest || isOnlyValue ? undefined : LEGAL_LEEWAY[key];
}
