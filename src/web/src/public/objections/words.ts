/** What is said about objections. */
import { said, type Said } from '../../audit/said.ts';

export const W = {
  intro: said(
    '对已经公布的内容有不同意见，可以在这里提。每一条都要答复，答复公开；您的全名、房号、联系方式不公开。',
    'You can object here to anything published. Each objection is answered in public; your full name, flat and contact are not shown.',
  ),
  new: said('我要提异议', 'Object'),
  over: said('异议期已过，不能再提。', 'The time to object is over.'),
  none: said('还没有人提出异议。', 'Nobody has objected so far.'),
  number: said('第', 'No. '),
  numberEnd: said('号', ''),
  by: said('提出人', 'by'),
  waits: said('等待答复', 'not answered yet'),
  aboutWhat: said('关于什么', 'Subject'),
  summary: said('异议内容', 'Summary'),
  answer: said('答复', 'Answer'),
  toResult: said('看现在的结果', 'See the current result'),
  withdrawn: said('已撤回', 'withdrawn'),
  own: said('我提的异议，在“我家”里', 'My objections are in My Home'),
  name: said('您的姓名', 'Your name'),
  nameHint: said('公开时只显示姓，例如 王**', 'Only the first character is shown, e.g. 王**'),
  room: said('您家的房号', 'Your flat'),
  roomHint: said('例如：3 栋 2 单元 501。不公开', 'e.g. Building 3, Stairwell 2, Flat 501. Not shown'),
  contact: said('怎么联系您', 'How to reach you'),
  contactHint: said('手机号就可以。不公开', 'A phone number will do. Not shown'),
  text: said('您的意见', 'Your objection'),
  textHint: said('写清楚哪里不对、应该是什么。公开的是工作人员写的摘要', 'Explain what needs correcting. Only a summary by staff is published'),
  send: said('提出异议', 'Send'),
  sending: said('正在发送…', 'Sending…'),
  taken: said('已经收到', 'Received'),
  takenNumber: said('您的编号是', 'Your number is'),
  seeOwn: said('看我的异议', 'See my objection'),
  list: said('看全部异议', 'See all objections'),
  fix: said('有的地方要改一下', 'Please correct the marked fields'),
} satisfies Record<string, Said>;

export const ABOUT: Readonly<Record<string, Said>> = {
  roll: said('业主名册', 'the roll'),
  candidates: said('候选人', 'the candidates'),
  notice: said('会议公告', 'the notice'),
  ballot: said('不是本人投的票', 'a ballot that the voter did not cast'),
  result: said('表决结果', 'the result'),
};

export const DECISIONS: Readonly<Record<string, Said>> = {
  upheld: said('成立', 'upheld'),
  partly: said('部分成立', 'upheld in part'),
  rejected: said('不成立', 'rejected'),
};
