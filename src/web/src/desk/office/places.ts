/** The jurisdictions that a community can be in, with the legal notes that staff need before holding a vote. */
import type { Schema } from '../../base/query.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';

type UnsupportedPlace = NonNullable<Schema<'Community'>['unsupported_place']>;

interface Jurisdiction {
  /** The id of the jurisdiction's rule set, if it is supported. */
  readonly value: string;
  readonly name: Bilingual;
  /** Names to look for in an address. They include 市 or 省, because streets are also named after cities. */
  readonly address?: readonly string[];
  /** The laws that the rule set is based on, each with the year of its latest amendment. */
  readonly texts?: Bilingual;
  readonly note?: Bilingual;
  /** Set if no rule set complies with this jurisdiction's law. */
  readonly unsupportedPlace?: UnsupportedPlace;
}

const realNameVotingNote = (articles: Bilingual): Bilingual =>
  bilingual(
    `本地要求实名投票（${articles.zh}）。本系统的保密选票记下谁投了票，不记谁选了什么，街道可能不认可，请先问街道。选举以外的事项，也可以用记名表决。`,
    `Local law requires real-name voting (${articles.en}). A secret ballot records who voted but not how, so ask the subdistrict office whether it will accept one. For matters other than elections, you can use a recorded vote.`,
  );

const unsupported = (
  value: UnsupportedPlace,
  name: Bilingual,
  address: readonly string[],
  why: Bilingual,
): Jurisdiction => ({
  value,
  name: bilingual(`${name.zh}（暂不支持表决）`, `${name.en} (voting not supported yet)`),
  address,
  unsupportedPlace: value,
  note: bilingual(
    `${why.zh}本系统没有${name.zh}的规则，请不要用它正式表决。小区会按全国规定建立，可以用来整理名册、受理报名、起草公告和彩排；天数和表决办法请问街道。`,
    `${why.en} Yepiao has no rules for ${name.en}, so do not use it for an official poll. The community will use the national rules, and you can prepare the roll, take nominations, draft notices and rehearse. Ask the subdistrict office about deadlines and voting methods.`,
  ),
});

const NATIONAL = 'national';

export const PLACES: readonly Jurisdiction[] = [
  {
    value: 'jilin-changchun',
    name: bilingual('长春市（吉林省）', 'Changchun, Jilin'),
    address: [chineseOnly('长春市')],
    texts: bilingual('《吉林省物业管理条例》2025 年的文本', 'the provincial regulation of 2025'),
  },
  {
    value: 'beijing',
    name: bilingual('北京市（只能用纸质选票）', 'Beijing (paper only)'),
    address: [chineseOnly('北京市')],
    texts: bilingual('《北京市物业管理条例》2024 年的文本', 'the municipal regulation of 2024'),
    note: bilingual(
      '在北京，网上表决必须用市里的电子投票系统（《北京市物业管理条例》第 35 条），所以本系统不收手机投的票，记名表决也一样，也不合并那边的票。名册、报名、公告、纸质选票的发放和计票、备案材料，都可以在这里办。',
      'In Beijing, online voting must use the city’s system (article 35 of its regulation). Yepiao therefore does not accept votes by phone, even in recorded votes, and does not merge votes from that system. You can still use it for the roll, nominations, notices, paper ballots, counting and filing.',
    ),
  },
  {
    value: 'shanghai',
    name: bilingual('上海市', 'Shanghai'),
    address: [chineseOnly('上海市')],
    texts: bilingual(
      '《上海市住宅物业管理规定》2023 年的文本；2026 年修正后的条号和网上表决的规定，只见于一份第二手资料',
      'the municipal regulation of 2023 (the article numbers and online voting rule of the 2026 revision come from a single secondary source)',
    ),
    note: bilingual(
      '据一份第二手资料，从 2026 年 11 月 1 日起，上海的网上表决要通过市里统一的平台（新的第 21 条）。没有查到原文，所以本系统仍然收手机投的票，但这些票可能不被认可。请先问街道；不能用手机的，到“全部规则”把“投票方式”改为“电子投票只在官方平台”，再点“存为本小区的规则”。纸质选票不受影响。',
      'According to one secondary source, online voting in Shanghai must use the city’s platform from 1 November 2026 (new article 21). The text itself was not found, so this service still takes votes by phone, but they may not be accepted. Ask the subdistrict office first. If it confirms the requirement, choose the official platform under “All rules” and save it as the community’s rules. Paper ballots are not affected.',
    ),
  },
  {
    value: 'tianjin',
    name: bilingual('天津市', 'Tianjin'),
    address: [chineseOnly('天津市')],
    texts: bilingual('《天津市物业管理条例》2021 年的文本', 'the municipal regulation of 2021'),
    note: bilingual(
      '本市的规定只写了集体讨论和书面征求意见。要用手机投票，请把它写进议事规则，并先问街道；纸质选票不受影响。',
      'The municipal regulation mentions only meetings and written ballots. To vote by phone, allow it in your rules of procedure and ask the subdistrict office first. Paper ballots are not affected.',
    ),
  },
  {
    value: 'chongqing',
    name: bilingual('重庆市', 'Chongqing'),
    address: [chineseOnly('重庆市')],
    texts: bilingual('《重庆市物业管理条例》2024 年的文本', 'the municipal regulation of 2024'),
    note: bilingual(
      '在重庆，已经作出决定的事项，一年内不能再为它开会（《重庆市物业管理条例》第 24 条）。本系统不检查这一点。',
      'In Chongqing, a matter that has been decided cannot be put to another meeting for a year (article 24 of its regulation). Yepiao does not check this.',
    ),
  },
  {
    value: 'shandong',
    name: bilingual('山东省', 'Shandong'),
    address: [chineseOnly('山东省')],
    texts: bilingual('《山东省物业管理条例》2021 年的文本', 'the provincial regulation of 2021'),
    note: bilingual(
      '这是省里的规定，各市可能不同，请问街道。潍坊的网上表决只能用政府的平台：在那里，请到“全部规则”把“投票方式”改为“电子投票只在官方平台”，再点“存为本小区的规则”，本系统只办纸质选票。',
      'These are the provincial rules, so ask the subdistrict office about your city. Weifang allows electronic votes only on its own platform. In Weifang, choose the official platform under “All rules”, save it as the community’s rules, and use this service for paper ballots.',
    ),
  },
  {
    value: 'shaanxi-xian',
    name: bilingual('西安市（陕西省）', 'Xi’an, Shaanxi'),
    address: [chineseOnly('西安市')],
    texts: bilingual(
      '《西安市物业管理条例》2024 年的文本和《陕西省物业服务管理条例》2021 年的文本',
      'the municipal regulation of 2024 and the provincial regulation of 2021',
    ),
    note: realNameVotingNote(
      bilingual(
        '《陕西省物业服务管理条例》第 39 条，《西安市物业管理条例》第 18、22 条',
        'article 39 of the provincial regulation, and articles 18 and 22 of the municipal one',
      ),
    ),
  },
  {
    value: 'henan-zhengzhou',
    name: bilingual('郑州市（河南省）', 'Zhengzhou, Henan'),
    address: [chineseOnly('郑州市')],
    texts: bilingual(
      '《郑州市物业管理条例》和《河南省物业管理条例》2021 年的文本',
      'the municipal and provincial regulations of 2021',
    ),
    note: realNameVotingNote(bilingual('《河南省物业管理条例》第 28 条', 'article 28 of the provincial regulation')),
  },
  unsupported(
    'shenzhen',
    bilingual('深圳', 'Shenzhen'),
    [chineseOnly('深圳市')],
    bilingual(
      '深圳的网上表决必须用市里的系统，票数的算法也不同。',
      'Shenzhen requires the city’s system for online voting, and counts votes differently.',
    ),
  ),
  unsupported(
    'guangzhou',
    bilingual('广州', 'Guangzhou'),
    [chineseOnly('广州市')],
    bilingual(
      '广州优先用市里的系统，结果还要公布每一户的选择。',
      'Guangzhou gives priority to the city’s voting system, and publishes each home’s choice.',
    ),
  ),
  unsupported(
    'hangzhou',
    bilingual('杭州', 'Hangzhou'),
    [chineseOnly('杭州市')],
    bilingual(
      '杭州一般要电子投票，市里免费提供系统，条例没有说只能用它（第 20 条）。当选的委员要超过应选人数的一半，业委会才成立（第 27 条）。',
      'Voting in Hangzhou should normally be electronic. The city offers a free system, but its regulation does not make that system compulsory (article 20). A committee is formed only if more than half of its seats are filled (article 27).',
    ),
  ),
  unsupported(
    'nanjing',
    bilingual('南京', 'Nanjing'),
    [chineseOnly('南京市')],
    bilingual(
      '南京优先用市里的系统，首次会议还要公布每一户的选择。',
      'Nanjing gives priority to the city’s voting system, and publishes each home’s choice at a community’s first owners’ assembly.',
    ),
  ),
  unsupported(
    'wuhan',
    bilingual('武汉', 'Wuhan'),
    [chineseOnly('武汉市')],
    bilingual(
      '武汉要求电子投票，业主提出要求才用纸质选票。市里免费提供系统，条例没有说只能用它，具体规则由市里另定（第 29 条）。',
      'Voting in Wuhan must be electronic unless an owner asks for paper. The city offers a free system and sets the detailed rules, but its regulation does not make that system compulsory (article 29).',
    ),
  ),
  unsupported(
    'sichuan',
    bilingual('四川、成都', 'Sichuan and Chengdu'),
    [chineseOnly('四川省'), chineseOnly('成都市')],
    bilingual(
      '四川用省里的系统或纸质选票，而且领了票就算参加，表决结果可能和本系统算的不同。',
      'Sichuan uses the provincial system or paper ballots, and counts everyone who collects a ballot as taking part, which can change the outcome.',
    ),
  ),
  {
    value: NATIONAL,
    name: bilingual('其他地方：全国规定', 'Elsewhere: national law'),
    texts: bilingual(
      '《民法典》2020 年的文本和《物业管理条例》2018 年的文本',
      'the Civil Code of 2020 and the Property Management Regulation of 2018',
    ),
  },
];

const findJurisdiction = (chosen: string): Jurisdiction | undefined => PLACES.find(({ value }) => value === chosen);

export const findUnsupportedPlace = (chosen: string): UnsupportedPlace | undefined =>
  findJurisdiction(chosen)?.unsupportedPlace;

/** Returns the id of the rule set to store for a jurisdiction. */
export const ruleSetFor = (chosen: string): string => (findUnsupportedPlace(chosen) ? NATIONAL : chosen);

/** Describes the laws behind a jurisdiction's rule set. Returns undefined if none is chosen. */
export function describeLegalSources(chosen: string): Bilingual | undefined {
  const texts = findJurisdiction(ruleSetFor(chosen))?.texts;
  return (
    texts &&
    bilingual(
      `本系统依据${texts.zh}。以后有没有修改，请问街道。`,
      `The service follows ${texts.en}. Ask the subdistrict office about later changes.`,
    )
  );
}

/** Lists the notes for the chosen jurisdiction, and for the one in the address if it differs. */
export function listNotes(chosen: string, address: string): Bilingual[] {
  const addressJurisdiction = PLACES.find(
    (place) => place.value !== chosen && place.address?.some((name) => address.includes(name)),
  );
  const other = addressJurisdiction?.unsupportedPlace
    ? addressJurisdiction.note
    : addressJurisdiction && chosen
      ? bilingual(
          `地址像是在${addressJurisdiction.name.zh}，请看是不是该选它。`,
          `The address seems to be in ${addressJurisdiction.name.en}; check your choice.`,
        )
      : undefined;
  return [findJurisdiction(chosen)?.note, other].filter((note) => note !== undefined);
}
