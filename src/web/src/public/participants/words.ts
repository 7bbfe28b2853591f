/** What is said about the list of those who took part. */
import { said, type Said } from '../../audit/said.ts';

export const W = {
  intro: said(
    '名单按房号列出谁参加了表决，不写怎么选的。没投过票却在名单上，请马上提出。',
    'This list shows which flats voted, but not what they chose. If you are listed but did not vote, report it now.',
  ),
  none: said('名单上没有这个房号。', 'This flat is not on the list.'),
  noneNext: said('没有投票，就不会在名单上。投过票却不在，请先检查写法，再点“查我的票”。', 'Only flats that voted are listed. If you voted, check the flat number, then check your ballot.'),
  check: said('查我的票', 'Check my ballot'),
  found: said('名单上有：参加了表决', 'On the list: took part'),
  right: said('投过票，就不用做什么了。', 'If you voted, there is nothing to do.'),
  wrong: said('我没投过票', 'I did not vote'),
  neighbour: said('这户邻居不可能投过票', 'This neighbour cannot have voted'),
  extract: said('下载参加证明', 'Download proof of participation'),
  extractFile: said('参加证明', 'extract'),
  extractMeaning: said(
    '参加证明有系统的签名，只写这一户有一张票计入了结果。公示期满就不能下载了。提出异议以后，监督人员可以查这张票是什么时候、怎么来的。',
    'The signed proof shows only that this flat’s ballot was counted, and is available while the list is public. If you object, a supervisor can see when the ballot was cast and by which method.',
  ),
  total: said('参加表决的业主', 'Owners who took part'),
  same: said('人数和面积与结果证书相同', 'The headcount and area match the result certificate'),
  differs: said('人数或面积与结果证书不同！请告诉居委会', "The headcount or area does not match the certificate! Tell the residents’ committee"),
  all: said('看整个名单', 'See the whole list'),
  see: said('看谁参加了表决', 'See who took part'),
  over: said('参加名单公示期已满', 'The list is no longer on display'),
  overNext: said('为了保护业主的个人信息，名单不再公开展示。您自己的票，请点“查我的票”。', "To protect the owners' data the list is not shown any more. You can still check your own ballot."),
} satisfies Record<string, Said>;
