/** The roll of a large community as a property company saves it, without ID numbers and with the usual flaws. */

export interface Flat {
  readonly building: string;
  readonly stair: string;
  readonly room: string;
  /** Empty if the owner is unknown. */
  readonly name: string;
  readonly phone: string;
  readonly area: string;
}

const FLATS_PER_STAIRWELL = 12;
const FLATS_PER_BUILDING = 5 * FLATS_PER_STAIRWELL;
/** How many owners have two flats, share their name with a stranger, are a couple, and are unknown. */
export const CASE_COUNT = 12;

const SURNAMES = '王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗高';
const MIDDLE_NAMES = '秀桂淑玉建国志德春凤永文海金明红';
const LAST_NAMES = '英兰珍华军平芳梅荣福林生强丽';

const pick = (characters: string, index: number): string => characters.charAt(Math.floor(index) % characters.length);
/** No name occurs twice among the first 4,480. */
const makeName = (index: number): string =>
  pick(SURNAMES, index) + pick(MIDDLE_NAMES, index / 20) + pick(LAST_NAMES, 5 * index + index / 320);
const makePhone = (index: number): string => `1390431${1000 + index}`;

function makeOwner(index: number, flatCount: number): Pick<Flat, 'name' | 'phone'> {
  switch (index % (flatCount / CASE_COUNT)) {
    case 1:
      return { name: makeName(index - 1), phone: makePhone(index - 1) };
    case 3:
      return { name: makeName(index - 1), phone: makePhone(index) };
    case 5:
      return { name: '', phone: '' };
    case 7:
      return { name: `${makeName(index)}、${makeName(index + flatCount)}`, phone: makePhone(index) };
    default:
      return { name: makeName(index), phone: makePhone(index) };
  }
}

/** `count` must be a multiple of 60, and at least 120. */
export function makeFlats(count: number): Flat[] {
  return Array.from({ length: count }, (_, index) => ({
    building: String(1 + Math.floor(index / FLATS_PER_BUILDING)),
    stair: String(1 + Math.floor((index % FLATS_PER_BUILDING) / FLATS_PER_STAIRWELL)),
    room: `${1 + Math.floor((index % FLATS_PER_STAIRWELL) / 2)}0${1 + (index % 2)}`,
    area: (60 + ((index * 37) % 6000) / 100).toFixed(2),
    ...makeOwner(index, count),
  }));
}

/** The last flat lacks its area, and the one before it also has a row for its previous owner. */
export function saveRoll(flats: readonly Flat[]): Buffer {
  const toRow = ({ building, stair, room, area, name, phone }: Flat, remark = ''): string =>
    [`${building}栋`, `${stair}单元`, room, area, name, phone, remark].join();

  const rows = flats.flatMap((flat, index) => {
    if (index === flats.length - 1) return toRow({ ...flat, area: '' });
    if (index < flats.length - 2) return toRow(flat);
    return [toRow({ ...flat, name: '白雪峰', phone: '' }), toRow(flat, '2025年过户 新业主')];
  });
  return Buffer.from(['棉纺厂宿舍业主清册', '楼栋,单元,房号,建筑面积,业主姓名,联系电话,备注', ...rows].join('\r\n'));
}
