import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  leave: bilingual('换人或退出', 'Switch or sign out'),
  otherPerson: bilingual('换一位业主', 'Another owner'),
  signOut: bilingual('退出', 'Sign out'),
  signOutHint: bilingual('这部手机不再记住我', 'Forget me on this phone'),
  signOutAll: bilingual('在所有手机上退出', 'Sign out everywhere'),
  signOutAllHint: bilingual('手机丢了，或借过别人的手机', 'If a phone was lost or borrowed'),
  polls: bilingual('小区的投票', 'Polls in the community'),
  waiting: bilingual('等我办的', 'To do'),
  nothingWaits: bilingual('现在没有要您办的事。', 'No action is needed right now.'),
  noSecondVote: bilingual('已经投过的，不用再投', 'If you have voted, there is nothing more to do'),
  ballotNotShown: bilingual('投没投过，这里不显示', 'Whether you have voted is not shown here'),
  flats: bilingual('我的房屋', 'My flats'),
  correct: bilingual('更正', 'Correct'),
  parking: bilingual('车位', 'Parking'),
  storage: bilingual('储藏室', 'Storage'),
  done: bilingual('我办过的', 'My activity'),
  nothingDone: bilingual(
    '回答过的调查、提过的问题和申请，都会列在这里。',
    'Your answers, issues and requests will be listed here.',
  ),
  nomination: bilingual('报名当候选人', 'Standing as a candidate'),
  recommended: bilingual('有人推荐您当候选人', 'You were recommended as a candidate'),
  receipt: bilingual('回执', 'Receipt'),
  enteredByStaff: bilingual('由工作人员录入', 'Entered by the staff'),
  leftOut: bilingual('您已不在名册上，这条不计入', 'You were taken off the roll, so your response does not count'),
  data: bilingual('我的资料', 'My data'),
  phone: bilingual('手机号', 'Phone'),
  noPhone: bilingual('名册上没有您的手机号。', 'The roll has no phone number for you.'),
  alsoForget: bilingual('同时从这部手机移除我的登记', 'Also remove my registration from this phone'),
  staysRegistered: bilingual(
    '登记还留着：这部手机还能投票，也能再打开“我家”',
    'Your registration stays, so this phone can still vote and open My Home again',
  ),
  losesRegistration: bilingual(
    '这部手机就不能再用您的登记投票',
    'This phone can then no longer vote with your registration',
  ),
  signOutCheckedHint: bilingual('以后再用，要重新当面核验', 'You will need a new ID check to sign in again'),
  lentPhone: bilingual(
    '名册上没有您的手机号，验证码发给共有人。',
    'Your number is not on the roll, so codes go to a co-owner.',
  ),
  removePhone: bilingual('删除我的手机号', 'Remove my number'),
  notShown: bilingual('业主大会的投票和联名，这里都不显示。', 'Your ballots and petitions are never shown here.'),
} satisfies Record<string, Bilingual>;

/** The prompt for an owner who has not responded, for each kind of consultation. */
export const CALLS = {
  opinion: { line: bilingual('您还没有回答', 'You have not answered'), action: bilingual('去回答', 'Answer') },
  comments: {
    line: bilingual('草案在征求意见', 'A draft is open for comments'),
    action: bilingual('提意见', 'Comment'),
  },
  signed_vote: { line: bilingual('您还没有表决', 'You have not voted'), action: bilingual('去表决', 'Vote') },
};

export const ACTS = {
  'leave-all': {
    title: TEXTS.signOutAll,
    question: (name: string): Bilingual =>
      bilingual(`让所有手机都不再记住${name}？`, `Sign ${name} out on every phone?`),
    effects: [
      bilingual(
        '办过的事都还在。下次打开“我家”，要再收一次验证码。',
        'Your activity is kept. You will need a new code to sign in.',
      ),
      bilingual(
        '如果用这个手机号发起过联名，也一起退出，联名照常进行。用别的号码发起的，请到“我发起的联名”里勾“手机丢了”。',
        'This also signs you out of any petition started with this phone number. The petition stays open. If you used another number, tick “I lost my phone” when you sign in to your petitions.',
      ),
    ],
    effectsAfterCheck: [
      bilingual(
        '办过的事都还在。这部手机也会退出，下次要重新核验。',
        'Your activity is kept. This phone is signed out too, so you will need another ID check.',
      ),
      bilingual(
        '发起过联名的手机，仍能打开那份联名。',
        'A phone on which you started a petition can still open that petition.',
      ),
    ],
    done: bilingual('已在所有手机上退出', 'Signed out everywhere'),
    next: bilingual(
      '手机卡也丢了的，请挂失，或者申请换手机号。',
      'If the SIM card was lost too, have it blocked, or ask to change your phone number.',
    ),
  },
  'remove-phone': {
    title: TEXTS.removePhone,
    question: (name: string): Bilingual =>
      bilingual(`从名册上删除${name}的手机号？`, `Remove ${name}’s phone number from the roll?`),
    effects: [
      bilingual(
        '删除后，这个号码收不到验证码，也打不开“我家”。共有人留了手机号的，验证码改发给共有人。',
        'You will no longer receive codes or be able to sign in with this number. If a co-owner has a number, your codes will go there.',
      ),
      bilingual(
        '您仍是业主，可以用纸质选票。已开始的投票和联名，仍用这个号码。',
        'You remain an owner and can vote on paper. Polls and petitions already under way will still use this number.',
      ),
    ],
    effectsAfterCheck: [
      bilingual(
        '您仍是业主，这部手机照样能用。已开始的投票和联名，仍留着这个号码。',
        'You remain an owner and stay signed in on this phone. Polls and petitions already under way keep the number.',
      ),
    ],
    done: bilingual('手机号已删除', 'Phone number removed'),
    next: bilingual(
      '想再登记，请找工作人员，或在小区主页申请。',
      'To add a number later, ask staff or apply on the community page.',
    ),
  },
};
