import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  title: bilingual('业主变更', 'Changes of owner'),
  helpTitle: bilingual('业主去世或换人了？', 'Has the owner died or changed?'),
  seeDocuments: bilingual(
    '查看新业主的身份证和房产证。继承的不用先过户，再看死亡证明和结婚证或户口本；有几位继承人的，请他们推一位投票。',
    'Check the person’s ID and the title document. An heir need not transfer the title first, but must show the death certificate and proof of kinship. Several heirs choose one of them to vote.',
  ),
  correctRoll: bilingual('把名册上这一户改成现在的业主。', 'Enter the flat’s current owners on the roll.'),
  askToCorrect: bilingual(
    '请负责名册的同事把这一户改成现在的业主。业主也可以自己在小区主页点“业主登记”。',
    'Ask the chair or a member to enter the flat’s current owners. The owner can also register on the community’s page.',
  ),
  getApproval: bilingual(
    '请另一位同事登录，在“今天”点“去复核”。通过以后，新业主就能投票。',
    'Ask another colleague to sign in and choose Review under Today. The new owner can vote once it is approved.',
  ),
  tooLate: bilingual(
    '投票已经截止，这次表决不能再变更业主。业主对这一票有疑问的，可以提出异议。',
    'Voting has ended, so the owners cannot change for this poll. An owner who disputes this ballot can raise an objection.',
  ),
  enter: bilingual('登记业主变更', 'Enter a change of owner'),
  flat: bilingual('房号', 'Flat'),
  flatHint: bilingual('例如 3-2-501', 'For example, 3-2-501'),
  find: bilingual('找到这一户', 'Find the flat'),
  noSuchFlat: bilingual(
    '没有找到。请写全楼栋、单元和房号。',
    'Not found. Enter the building, stairwell and flat number.',
  ),
  enteredBy: (name: string): Bilingual => bilingual(`${name}登记`, `Entered by ${name}`),
  documents: bilingual('看业主交的证明', 'See the owner’s documents'),
  toFlat: bilingual('去给这一户发选票', 'Give this flat a ballot'),

  heading: bilingual('这位业主能参加这次投票吗？', 'May this owner vote in the current poll?'),
  added: bilingual('新业主', 'New owners'),
  removed: bilingual('不再是业主', 'Former owners'),
  namesake: bilingual('姓名相同，证件号码不同。', 'The name is the same, but the ID number differs.'),
  how: bilingual(
    '请您亲自再看一遍证明。准予以后，票权和已经投出的票不变，公开页会写明房号和两位核对人；不准予的，系统会替新业主记一条异议。',
    'Check the documents yourself. If you approve, the public page lists the flat and both reviewers, and neither its weight nor a ballot already cast changes. If you decline, an objection is recorded for the new owner.',
  ),
  approve: bilingual('证明属实，准予投票', 'Approve for voting'),
  decline: bilingual('证明有疑问，不准予', 'Decline'),
  waiting: bilingual(
    '还要请另一位同事用自己的账号登录，在“今天”点“去复核”。复核以前，新业主不能投票。',
    'Another colleague must sign in with their own account and choose Review under Today. The new owner cannot vote until then.',
  ),
  approved: bilingual(
    '复核通过。纸质选票请新业主签自己的名字；用手机投票的，要先核对身份。原来的票或通知单不在新业主手里的，请补发。',
    'Approved. The new owner signs a paper ballot in their own name, or needs an ID check to vote by phone. Issue a replacement if they do not have the flat’s ballot or slip.',
  ),
  declined: bilingual(
    '复核没有通过，这次表决仍按原来的业主。证明补齐以后，业主可以重新登记。',
    'Declined, so this poll keeps the previous owners. The new owner can register again with better documents.',
  ),
};

/** Replaces the review's texts if nobody takes the former owner's place, as after a death. */
export const REMOVAL_TEXTS: typeof TEXTS = {
  ...TEXTS,
  heading: bilingual('这位业主已去世，或者不再是业主了吗？', 'Has this owner died, or ceased to own the flat?'),
  removed: bilingual('不能再投票', 'No longer able to vote'),
  how: bilingual(
    '请您亲自再看一遍证明。确认以后，已经投出的票不变，公开页会写明房号和两位核对人。',
    'Check the documents yourself. If you confirm, the public page lists the flat and both reviewers. A ballot already cast still counts.',
  ),
  approve: bilingual('证明属实，确认', 'Confirm'),
  waiting: bilingual(
    '还要请另一位同事用自己的账号登录，在“今天”点“去复核”。复核以前，这次表决仍按原来的业主。',
    'Another colleague must sign in with their own account and choose Review under Today. Until then, this poll keeps the previous owners.',
  ),
  approved: bilingual(
    '复核通过。这一户还有别的业主的，由他们投票；没有的，继承人或新业主登记以后才能投票。',
    'Confirmed. Any remaining owner can vote for the flat. Otherwise, the heir or new owner must register first.',
  ),
  declined: bilingual('复核没有通过，这次表决仍按原来的业主。', 'Declined, so this poll keeps the previous owners.'),
};
