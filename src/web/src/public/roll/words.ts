/** What is said about the roll. */
import { said, type Said } from '../../audit/said.ts';

export const W = {
  intro: said(
    '名册决定谁能投票、您这一票算多少面积。姓名只显示姓。',
    'The roll decides who may vote and how much area each vote has. Only surnames are shown.',
  ),
  until: said('公示到', 'On display until'),
  label: said('您家的房号', 'Your flat'),
  hint: said('例如：3-2-501（3 栋 2 单元 501），没有单元写 3-501', 'e.g. 3-2-501 (Building 3, Stairwell 2, Flat 501), or 3-501 with no stairwell'),
  find: said('查找', 'Look up'),
  none: said('名册上没有找到这个房号。', 'This flat is not on the roll.'),
  noneNext: said('请检查一下写法，再试一次。如果写对了还是没有，请办理业主登记。', 'Check the number and try again. If it is still missing, register as an owner.'),
  found: said('名册上是这样写的', 'The roll says'),
  counts: said('表决时算', 'Counts as'),
  one: said('1 人', '1 person'),
  notCounted: said('面积不计入', 'area does not count'),
  wrong: said('这里有错', 'Something is wrong here'),
  register: said('名册上没有我', 'I am not on the roll'),
  ownerUnknown: said('业主不详，登记以后才能投票', 'Owner unknown: they must register before voting'),
  registerAsOwner: said('我是业主，去登记', 'Register as the owner'),
  right: said('都对就不用做什么了。', 'If this is correct, there is nothing to do.'),
  all: said('看整个名册', 'See the whole roll'),
  total: said('全体业主', 'All owners'),
  totalWithin: said('表决范围内的业主', 'All eligible owners'),
  fromRegistrations: said('名册从业主登记开始建立。', 'This roll began with owners’ registrations. '),
  with: said('车位计入', 'with parking'),
  without: said('车位不计入', 'without parking'),
  used: said('本次采用', 'used in this poll'),
  over: said('名册公示期已满', 'The roll is no longer on display'),
  overNext: said('为了保护业主的个人信息，名册不再公开展示。现在发现名册有错，请提出异议。', 'The roll is now hidden to protect owners’ data. If you find a mistake, you can object.'),
  corrected: said('公示后更正', 'corrected'),
  corrections: said('公示后的更正', 'Corrections since the roll was published'),
  correctionsNote: said('表决按更正后的名册。更正后合计：', 'The poll uses the corrected roll. New totals: '),
  before: said('原来：', 'Before: '),
  after: said('现在：', 'Now: '),
  added: said('补进名册', 'added'),
  removed: said('已从名册去掉', 'taken off the roll'),
  newOwners: said('业主有变动', 'owners changed'),
  object: said('提出异议', 'Object'),
  digest: said('名册校验码', 'Roll digest'),
} satisfies Record<string, Said>;

export const onlyWithin = ({ zh, en }: Said): Said =>
  said(`这次只由${zh}的业主表决，名册上只有这些房屋。`, `Only the owners of ${en} vote, so the roll has only these flats.`);

export const USES: Readonly<Record<string, Said>> = {
  residential: said('住宅', 'flat'),
  shop: said('商铺', 'shop'),
  parking: said('车位', 'parking'),
  storage: said('储藏室', 'storage'),
};
