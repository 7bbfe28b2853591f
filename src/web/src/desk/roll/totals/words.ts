import { bilingual, type Bilingual } from '../../../i18n/text.ts';

export const TEXTS = {
  heading: bilingual('总套数和总面积', 'Official totals'),
  why: bilingual(
    '这份名册是从业主登记开始建的。没有登记的房屋也要算在总数里，所以名册和全小区的总数对上以后，才能表决。',
    'This roll began with registrations. Flats whose owners have not registered count too, so you can hold a vote only once the roll matches the totals of the whole community.',
  ),
  where: bilingual(
    '请照测绘报告填，或者问街道、不动产登记中心。不要只数已经登记的。',
    'Copy the figures from the survey report, or ask the subdistrict office or the property registry. Do not count only the flats that are registered.',
  ),
  units: bilingual('全小区一共多少套', 'Number of flats in the community'),
  withParking: bilingual('住宅、商铺、储藏室和车位都算', 'Include homes, shops, storage rooms and parking spaces'),
  withoutParking: bilingual(
    '住宅、商铺和储藏室都算，车位不算',
    'Include homes, shops and storage rooms, but not parking spaces',
  ),
  area: bilingual('这些房屋的总面积（平方米）', 'Their total area (m²)'),
  areaHint: bilingual('各套房的面积加起来，不是占地面积', 'The sum of the flats’ areas, not the area of the site'),
  source: bilingual('数字的依据', 'Source of the figures'),
  sourceHint: bilingual(
    '例如：2009 年房产测绘报告。会和名册一起公示。',
    'For example, the 2009 survey report. This is published with the roll.',
  ),
  save: bilingual('保存总数', 'Save the totals'),
  saved: bilingual('总数已经保存', 'The totals were saved'),
  complete: bilingual(
    '名册和总数对上了，可以用来表决。',
    'The roll has matched the totals, and can be used for a vote.',
  ),
  incomplete: bilingual(
    '名册还没有和全小区的总数对上，现在不能用来表决。',
    'The roll does not match the official totals yet, so it cannot be used for a vote.',
  ),
  importFlats: bilingual('导入缺少的房屋', 'Import the missing flats'),
  seeRoll: bilingual('看名册', 'See the roll'),
  toToday: bilingual('看今天还要做什么', 'See today’s tasks'),
  notEntered: bilingual(
    '总数还没有填。您的账号不能填。',
    'The totals have not been entered, and your account cannot enter them.',
  ),
  unneeded: bilingual(
    '只有从业主登记开始建的名册，才要填总数。',
    'Only a roll that began with registrations needs official totals.',
  ),
} satisfies Record<string, Bilingual>;
