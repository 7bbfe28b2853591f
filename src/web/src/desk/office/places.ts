/** The places that an estate can be in, and what its staff have to know before they vote there. */
import { said, type Said } from '../../audit/said.ts';

interface Place {
  /** The id of its rule set, unless it is held back. */
  readonly value: string;
  readonly name: Said;
  /** How an address names it. Streets are named after cities too, so only with the word for city or province. */
  readonly address?: readonly Said[];
  /** The texts that its rules follow, each with the year of its latest amendment. */
  readonly texts?: Said;
  readonly note?: Said;
  /** The service has no rule set that would be lawful there. */
  readonly isHeldBack?: boolean;
}

const namedVotes = (articles: Said): Said =>
  said(
    `本地要求实名投票（${articles.zh}）。本系统的保密选票记下谁投了票，不记谁选了什么，街道可能不认可，请先问街道。选举以外的事项，也可以用记名表决。`,
    `Votes have to be named here (${articles.en}). A secret ballot records who voted, not who chose what, so the subdistrict may reject it; ask first. A recorded vote can decide other matters than elections.`,
  );

const heldBack = (value: string, name: Said, address: readonly Said[], why: Said): Place => ({
  value,
  name: said(`${name.zh}（暂不支持表决）`, `${name.en} (no voting yet)`),
  address,
  isHeldBack: true,
  note: said(
    `${why.zh}本系统没有${name.zh}的规则，请不要用它正式表决。小区会按全国规定建立，可以用来整理名册、受理报名、起草公告和彩排；天数和表决办法请问街道。`,
    `${why.en} There is no rule set for ${name.en}: do not hold a real vote here. The community is kept under national law, for the roll, nominations, drafts of notices and a rehearsal. Ask the subdistrict about days and voting.`,
  ),
});

const NATIONAL = 'national';

export const PLACES: readonly Place[] = [
  {
    value: 'jilin-changchun',
    name: said('长春市（吉林省）', 'Changchun, Jilin'),
    address: [said('长春市', 'Changchun')],
    texts: said('《吉林省物业管理条例》2025 年的文本', 'the province’s text of 2025'),
  },
  {
    value: 'beijing',
    name: said('北京市（只能用纸质选票）', 'Beijing (paper only)'),
    address: [said('北京市', 'Beijing')],
    texts: said('《北京市物业管理条例》2024 年的文本', 'the city’s text of 2024'),
    note: said(
      '在北京，网上表决必须用市里的电子投票系统（《北京市物业管理条例》第 35 条），所以本系统不收手机投的票，记名表决也一样，也不合并那边的票。名册、报名、公告、纸质选票的发放和计票、备案材料，都可以在这里办。',
      'In Beijing, votes by internet must use the city’s system (article 35 of its regulation). This service takes no votes by phone there, in recorded votes either, and adds none from that system. Roll, nominations, notices, paper ballots, their count and the filing work here.',
    ),
  },
  {
    value: 'shanghai',
    name: said('上海市', 'Shanghai'),
    address: [said('上海市', 'Shanghai')],
    texts: said(
      '《上海市住宅物业管理规定》2023 年的文本；2026 年修正后的条号和网上表决的规定，只见于一份第二手资料',
      'the city’s text of 2023; the article numbers of 2026 and its rule on votes by internet come from one secondary source',
    ),
    note: said(
      '据一份第二手资料，从 2026 年 11 月 1 日起，上海的网上表决要通过市里统一的平台（新的第 21 条）。没有查到原文，所以本系统仍然收手机投的票，但这些票可能不被认可。请先问街道；不能用手机的，到“全部规则”把“投票方式”改为“电子投票只在官方平台”，再点“存为本小区的规则”。纸质选票不受影响。',
      'According to one secondary source, votes by internet in Shanghai must use the city’s platform from 1 November 2026 (new article 21). The text itself was not found, so this service still takes votes by phone, but they may not be accepted. Ask the subdistrict first, and if so, choose the official platform under “All rules” and save it as the community’s rules. Paper ballots are not affected.',
    ),
  },
  {
    value: 'tianjin',
    name: said('天津市', 'Tianjin'),
    address: [said('天津市', 'Tianjin')],
    texts: said('《天津市物业管理条例》2021 年的文本', 'the city’s text of 2021'),
    note: said(
      '本市的规定只写了集体讨论和书面征求意见。要用手机投票，请把它写进议事规则，并先问街道；纸质选票不受影响。',
      'The city’s text names only discussion and writing. For votes by phone, the rules of procedure have to allow them; ask the subdistrict first. Paper ballots are not affected.',
    ),
  },
  {
    value: 'chongqing',
    name: said('重庆市', 'Chongqing'),
    address: [said('重庆市', 'Chongqing')],
    texts: said('《重庆市物业管理条例》2024 年的文本', 'the city’s text of 2024'),
    note: said(
      '在重庆，已经作出决定的事项，一年内不能再为它开会（《重庆市物业管理条例》第 24 条）。本系统不检查这一点。',
      'In Chongqing no meeting is called on a decided matter for a year (article 24 of its regulation). The service does not check this.',
    ),
  },
  {
    value: 'shandong',
    name: said('山东省', 'Shandong'),
    address: [said('山东省', 'Shandong')],
    texts: said('《山东省物业管理条例》2021 年的文本', 'the province’s text of 2021'),
    note: said(
      '这是省里的规定，各市可能不同，请问街道。潍坊的网上表决只能用政府的平台：在那里，请到“全部规则”把“投票方式”改为“电子投票只在官方平台”，再点“存为本小区的规则”，本系统只办纸质选票。',
      'This is the province’s text; ask the subdistrict about your city. Weifang allows electronic votes only on its own platform: there, choose that under “All rules”, save it as the community’s rules, and use this service for paper ballots.',
    ),
  },
  {
    value: 'shaanxi-xian',
    name: said('西安市（陕西省）', 'Xi’an, Shaanxi'),
    address: [said('西安市', 'Xi’an')],
    texts: said(
      '《西安市物业管理条例》2024 年的文本和《陕西省物业服务管理条例》2021 年的文本',
      'the city’s text of 2024 and the province’s of 2021',
    ),
    note: namedVotes(
      said(
        '《陕西省物业服务管理条例》第 39 条，《西安市物业管理条例》第 18、22 条',
        'article 39 of the province, 18 and 22 of the city',
      ),
    ),
  },
  {
    value: 'henan-zhengzhou',
    name: said('郑州市（河南省）', 'Zhengzhou, Henan'),
    address: [said('郑州市', 'Zhengzhou')],
    texts: said(
      '《郑州市物业管理条例》和《河南省物业管理条例》2021 年的文本',
      'the city’s and the province’s texts of 2021',
    ),
    note: namedVotes(said('《河南省物业管理条例》第 28 条', 'article 28 of the province')),
  },
  heldBack(
    'shenzhen',
    said('深圳', 'Shenzhen'),
    [said('深圳市', 'Shenzhen')],
    said(
      '深圳的网上表决必须用市里的系统，票数的算法也不同。',
      'Shenzhen requires its own system for votes by internet, and counts votes differently.',
    ),
  ),
  heldBack(
    'guangzhou',
    said('广州', 'Guangzhou'),
    [said('广州市', 'Guangzhou')],
    said(
      '广州优先用市里的系统，结果还要公布每一户的选择。',
      'Guangzhou gives its own system priority, and publishes each home’s choice.',
    ),
  ),
  heldBack(
    'hangzhou',
    said('杭州', 'Hangzhou'),
    [said('杭州市', 'Hangzhou')],
    said('杭州一般要用市里提供的系统电子投票。', 'Hangzhou votes, as a rule, on the city’s system.'),
  ),
  heldBack(
    'nanjing',
    said('南京', 'Nanjing'),
    [said('南京市', 'Nanjing')],
    said(
      '南京优先用市里的系统，首次会议还要公布每一户的选择。',
      'Nanjing gives its own system priority, and publishes each home’s choice in a first meeting.',
    ),
  ),
  heldBack(
    'wuhan',
    said('武汉', 'Wuhan'),
    [said('武汉市', 'Wuhan')],
    said('武汉要求用市里提供的系统电子投票。', 'Wuhan requires electronic votes on the city’s system.'),
  ),
  heldBack(
    'sichuan',
    said('四川、成都', 'Sichuan and Chengdu'),
    [said('四川省', 'Sichuan'), said('成都市', 'Chengdu')],
    said(
      '四川用省里的系统或纸质选票，而且领了票就算参加，表决结果可能和本系统算的不同。',
      'Sichuan votes on the province’s system or on paper, and whoever takes a ballot has taken part, which can change the outcome.',
    ),
  ),
  {
    value: NATIONAL,
    name: said('其他地方：全国规定', 'Elsewhere: national law'),
    texts: said(
      '《民法典》2020 年的文本和《物业管理条例》2018 年的文本',
      'the Civil Code of 2020 and the Property Management Regulation of 2018',
    ),
  },
];

const findPlace = (chosen: string): Place | undefined => PLACES.find(({ value }) => value === chosen);

/** The rule set that the service keeps for a choice. */
export const ruleSetFor = (chosen: string): string => (findPlace(chosen)?.isHeldBack ? NATIONAL : chosen);

/** Says which texts the rules for a choice follow. Nothing before a choice is made. */
export function describeTexts(chosen: string): Said | undefined {
  const texts = findPlace(ruleSetFor(chosen))?.texts;
  return (
    texts &&
    said(
      `本系统依据${texts.zh}。以后有没有修改，请问街道。`,
      `The service follows ${texts.en}. Ask the subdistrict about later changes.`,
    )
  );
}

/** What to know about the chosen place, and about the place in the address if that is another. */
export function listNotes(chosen: string, address: string): Said[] {
  const named = PLACES.find((place) => place.value !== chosen && place.address?.some(({ zh }) => address.includes(zh)));
  const other = named?.isHeldBack
    ? named.note
    : named && chosen
      ? said(
          `地址像是在${named.name.zh}，请看是不是该选它。`,
          `The address seems to be in ${named.name.en}; check your choice.`,
        )
      : undefined;
  return [findPlace(chosen)?.note, other].filter((note) => note !== undefined);
}
