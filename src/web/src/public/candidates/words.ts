/** What is said about candidates and their order. */
import { said, type Said } from '../../audit/said.ts';

export const W = {
  intro: said('排在前面不代表推荐，排序办法见文末。', 'Candidates are not listed in order of preference. The order is explained below.'),
  photoOf: said('照片：', 'Photo of '),
  noPhoto: said('没有照片', 'no photo'),
  resume: said('简历', 'Résumé'),
  plans: said('当选后想做什么', 'Plans'),
  order: said('为什么是这个顺序', 'How the order was decided'),
  strokes: said('按姓氏笔画排列：笔画少的在前，笔画相同的按起笔笔形。外文姓名一般按字母排在最后。', 'By the stroke count of their surnames, fewest first. Other names normally come last, alphabetically.'),
  undecided: said('这几位里，至少有一位按笔画定不了位置：', 'At least one of these names cannot be sorted by stroke count: '),
  because: said('这样排的理由：', 'The reason for their order: '),
  draw: said('公开抽签决定。抽签用的数字（种子）从哪里来，在它公布之前就公告了，谁也不能挑。', 'By public lot. The source of the random seed was announced before its value was known, so nobody could choose it.'),
  source: said('种子来自', 'The seed comes from'),
  announced: said('公告于', 'announced'),
  from: said('从这时起可以知道', 'available from'),
  seed: said('种子', 'Seed'),
  waits: said('种子还没有公布。', 'The seed is not known yet.'),
  recomputed: said('在这部设备上重新抽了一遍：顺序相同', 'This device repeated the draw and got the same order'),
  differs: said('在这部设备上重新抽了一遍：顺序不同！请告诉居委会', 'This device repeated the draw and got a different order! Tell the residents’ committee'),
  yourself: said('您也可以自己验算', 'Check it yourself'),
  how: said('对每个名字算一次，再按结果从小到大排：', 'Compute this for each name, then sort the results:'),
  digest: said('名单校验码', 'List digest'),
  object: said('对候选人有异议', 'Object to a candidate'),
  published: said('公示于', 'Published'),
} satisfies Record<string, Said>;
