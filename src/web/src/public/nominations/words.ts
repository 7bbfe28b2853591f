/** What is said about nominations. */
import { said, type Said } from '../../audit/said.ts';

export const W = {
  intro: said(
    '先确认是您本人，再填报名表、传照片。报过名或被人推荐的，也从这里查看。',
    'Confirm your identity, then fill in the form and add a photo. You can also view your nomination, or see whether someone has recommended you.',
  ),
  introWithoutCode: said('先交表，再带身份证找工作人员核对。', 'Fill in the form, then show your ID card to staff.'),
  withoutCode: said('不用验证码，直接填表', 'Fill in the form without a code'),
  withCode: said('改用验证码', 'Use an SMS code instead'),
  consentOnPaper: said('请带身份证找工作人员，在纸质报名表上签字。', 'Take your ID card to staff and sign a paper form.'),
  manageByReceipt: said('要修改或退出，请打开报名回执。回执丢了，可以找工作人员书面退出。', 'Open your receipt to edit or withdraw. If you have lost it, give the staff a written withdrawal.'),
  recommended: said('有人推荐您当候选人。同意的话，请填报名表；不同意，不用填。', 'Somebody recommended you. If you agree, fill in the form; if not, do nothing.'),
  begin: said('我要报名', 'Nominate myself'),
  answer: said('我同意，去填表', 'Accept and continue'),
  again: said('重新报名', 'Stand again'),
  manage: said('修改或退出', 'Change or withdraw'),
  notMe: said('换人', 'Not me'),
  toldBySms: said('审查以后，会发短信告诉您。', 'You will get an SMS after the review.'),
  later: said('以后在“我家”或这一页看结果。', 'Check the result here or in My Home.'),
  noCode: said('也可以当面找工作人员，填纸质报名表。', 'You can also see the staff, and fill in the form on paper.'),
  closed: said('现在不能报名。', 'Nominations are closed.'),
  mine: said('查看我的报名', 'See my nomination'),
  form: said('报名表', 'The form'),
  sex: said('性别', 'Sex'),
  male: said('男', 'male'),
  female: said('女', 'female'),
  resume: said('简历', 'Résumé'),
  plans: said('当选后想做什么', 'Plans'),
  yes: said('是', 'yes'),
  no: said('否', 'no'),
  photo: said('照片', 'Photo'),
  photoMissing: said('还没有照片。', 'There is no photo yet.'),
  photoThere: said('照片已经收到', 'Photo received'),
  reasons: said('没有通过的原因', 'Why it was not accepted'),
  stays: said('公告以后退出的，名字仍在选票上，公告栏会说明。', 'If you withdraw after the announcement, your name stays on the ballot and a notice explains why.'),
  edit: said('修改报名表或照片', 'Edit the form or photo'),
  restarted: said(
    '这次表决取消了。重新发起时，报名会自动带过去，不用重报。不想参选了，凭原来的回执就能退出。',
    'This poll was cancelled. If it is restarted, your nomination carries over. You can still withdraw with your receipt.',
  ),
  carriedOver: said(
    '这次表决已经不再投票，这份报名不能再改。重新选举的，它可能已经带过去，换了新的编号，不用重报；在新的报名期间，到“我家”里可以查看、修改或退出。',
    'This poll is over, so you cannot change the nomination here. If it was carried over to a new election, it has a new number, and you can manage it in My Home while nominations are open.',
  ),
  notYetOpen: said('名册公示期满后开始审查，到时这里会更新。', 'Reviews begin after the roll’s display period. This page will be updated then.'),
  notSaved: said(
    '这次修改没有保存，因为报名刚有了变化。请先看下面的最新情况，再决定要不要改。',
    'Your changes were not saved, because the nomination changed in the meantime. Read its status below before you edit it again.',
  ),
  withdraw: said('退出报名', 'Withdraw'),
  withdrawSure: said('确定退出报名', 'Yes, withdraw'),
  withdrawn: said('已经退出。', 'You have withdrawn.'),
  other: said('返回报名', 'Back'),
} satisfies Record<string, Said>;

export const STATEMENTS = {
  serves_property_company: said('在本小区物业企业任职', 'You work for the property company'),
  owes_property_fee: said('欠缴物业费', 'You owe property fees'),
  owes_maintenance_fund: said('欠缴维修资金', 'You owe the maintenance fund'),
  illegal_building: said('有违法搭建', 'You have built illegally'),
  dishonest_or_convicted: said('是失信被执行人，或受过刑事处罚', 'You are a listed defaulter, or have a criminal record'),
} satisfies Record<string, Said>;

export const STANDINGS: Readonly<Record<string, Said>> = {
  awaits_consent: said('等您同意', 'awaiting your consent'),
  in_review: said('正在审查', 'under review'),
  accepted: said('审查通过', 'accepted'),
  // This includes nominees who passed the review, and then died or sold their flat.
  rejected: said('不列为候选人', 'not a candidate'),
  withdrawn: said('已退出', 'withdrawn'),
};

export const REASONS: Readonly<Record<string, Said>> = {
  not_an_owner: said('不是本小区业主', 'not an owner here'),
  no_full_capacity: said('不具有完全民事行为能力', 'without full legal capacity'),
  serves_property_company: said('在本小区物业企业任职', 'works for the property company'),
  owes_property_fee: said('欠缴物业费', 'owes property fees'),
  owes_maintenance_fund: said('欠缴维修资金', 'owes money to the maintenance fund'),
  illegal_building: said('有违法搭建未改正', 'illegal building not removed'),
  dishonest_or_convicted: said('有失信或刑事记录', 'on the courts’ list of defaulters, or has a criminal record'),
  untrue_statement: said('报名陈述不属实', 'an untrue statement'),
  conflict_of_office: said('仍在组织本次表决，或担任监票、计票、上门工作', 'helps to run this poll'),
  objection_upheld: said('公示异议成立', 'an objection was upheld'),
  local_rule: said('不符合议事规则或地方规定', 'excluded by local rule'),
};
