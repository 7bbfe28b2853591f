/** Everything that can stop a vote: what happened, what it means for the vote, and what to do. Never a code alone. */
import { said, type Said } from '../audit/said.ts';
import { saidIf } from '../base/said-if.ts';
import { sendsNotices } from '../base/service.ts';
import { W } from './words.ts';

export interface Words {
  readonly title: Said;
  /** What it means for the vote. */
  readonly what: Said;
  /** What to do. */
  readonly next: Said;
  /** Whether to offer 我没投过. */
  readonly denial?: true;
  /** Whether to show who helps. */
  readonly helper?: true;
}

const STAFF = said('请打通知单上的电话，找工作人员。', 'Call staff; their number is on your slip.');
const REGISTER = said('请业主凭产权证明登记。两位工作人员核对以后，再扫这张通知单。', 'Register with a title document. Once two staff members have approved it, scan this slip again.');
const PAPER = said('您可以用纸质选票投票。', 'You can vote on paper.');

export const TROUBLES: Readonly<Record<string, Words>> = {
  no_slip: {
    title: said('请扫描通知单上的二维码', 'Scan the code on your slip'),
    what: said('这个网址不能用来投票。为了安全，收藏或转发的网址不能用。', 'You cannot vote from this link. For your security, bookmarked and forwarded links do not work.'),
    next: saidIf(sendsNotices, said('请再扫一次通知单上的二维码；收到短信编号的，请照短信再输入编号。都没有，请打公告上的电话。', 'Scan the code on your slip again, or enter the number from the message. If you have neither, call the number on the notice.'), said('请再扫一次通知单上的二维码。没有通知单，请打公告上的电话。', 'Scan the code on the slip again. If you have none, call the number on the notice.')),
    helper: true,
  },
  browser: {
    title: said('这部手机的浏览器太旧', 'This browser is too old'),
    what: said('它不能在手机上加密，所以不能投票。什么都没有发出去。', 'It cannot encrypt your ballot. Nothing was sent.'),
    next: said('请换一部手机扫码，请家人帮忙，或用纸质选票投票。', 'Use another phone, ask your family, or vote on paper.'),
    helper: true,
  },
  differs: {
    title: said('先不要投票', 'Do not vote yet'),
    what: said('网站给出的选票资料前后不一致，可能被改动过。您的票还没有投出。', 'The ballot details are inconsistent and may have been altered. Your ballot was not cast.'),
    next: said('请告诉工作人员和计票人，或用纸质选票投票。', 'Tell staff and the tellers, or vote on paper.'),
    helper: true,
  },
  receipt_false: {
    title: said('回执不对，请告诉计票人', 'Invalid receipt: tell the tellers'),
    what: said('网站收下了您的票，但给的回执对不上。您的票可能没有计入。', 'The site accepted your ballot, but the receipt does not match. Your ballot may not be counted.'),
    next: said('请截图保留这一页，保存回执文件，马上打通知单上的电话。不要再投纸质选票，先问清楚。', 'Take a screenshot, save the receipt file, and call the number on your slip at once. Ask before you vote on paper.'),
    helper: true,
  },
  unknown_fate: {
    title: said('网络断了', 'Connection lost'),
    what: said('还不知道您的票有没有送到。加密好的票还在这部手机上。', 'Your ballot may not have arrived. It is still on this phone, encrypted.'),
    next: said('请检查网络，然后按“再试一次”。会先查有没有收到，不会投两次。', 'Check your connection, then try again. Your ballot cannot count twice.'),
  },
  cleared: {
    title: said('已清除', 'Cleared'),
    what: said('这部手机上不再有您的选择和通知单。您还没有投票。', 'Your choices and your slip are no longer on this phone. You have not voted.'),
    next: saidIf(sendsNotices, said('想投票时，请再扫一次通知单上的二维码，或照短信再输入编号。', 'To vote, scan the code on your slip again, or enter the number from the message again.'), said('想投票时，请再扫一次通知单上的二维码。', 'To vote, scan the code on your slip again.')),
  },
  sending_busy: {
    title: said('现在人太多', 'The service is busy'),
    what: said('还不知道您的票有没有收下。加密好的票还在这部手机上。', 'Your ballot may not have arrived. It is still on this phone, encrypted.'),
    next: said('请等一会儿，再按“再试一次”。会先查有没有收到，不会投两次。', 'Wait a moment, then try again. Your ballot cannot count twice.'),
  },
  offline: {
    title: said('网络断了', 'No connection'),
    what: said('您的票还没有投出，选择还在这部手机上。', 'Your ballot was not cast; your choices are still on this phone.'),
    next: said('请检查网络，然后按“再试一次”。', 'Check your connection, then try again.'),
  },
  busy: {
    title: said('现在人太多', 'The service is busy'),
    what: said('系统一时忙不过来。您的票还没有投出；选过的，都还在这部手机上。', 'Your ballot was not cast. Your choices are still on this phone.'),
    next: said('请等一会儿，再按“再试一次”。', 'Wait a moment, then try again.'),
  },
  restored: {
    title: said('暂时不能投票', 'Voting is paused'),
    what: said('服务器出过故障，正在核对记录。', 'The server failed, and its log is being checked.'),
    next: said('请晚些再试，或打通知单上的电话。', 'Try again later, or call the number on your slip.'),
  },
  not_found: {
    title: said('没有找到这次表决', 'Poll not found'),
    what: said('网址可能不完整。您的票还没有投出。', 'The address may be incomplete. Your ballot was not cast.'),
    next: saidIf(sendsNotices, said('请再扫一次通知单上的二维码，或照短信再输入编号。', 'Scan the code on your slip again, or enter the number from the message again.'), said('请再扫一次通知单上的二维码。', 'Scan the code on your slip again.')),
  },
  not_open_yet: {
    title: said('还没有开始投票', 'Voting has not opened yet'),
    what: said('投票时，还要确认您是业主本人。', 'To vote, you must also prove that you are the owner.'),
    next: saidIf(sendsNotices, said('请留好通知单或短信，开始以后再扫码或打开网址。', 'Keep your slip or the message, and scan or open it again then.'), said('请留好通知单，开始以后再扫码。', 'Keep your slip, and scan it again then.')),
  },
  never_began: {
    title: said('投票没有开始', 'Voting never opened'),
    what: said('原定的投票时间已经过了。', 'The voting period has passed.'),
    next: STAFF,
    helper: true,
  },
  voting_ended: {
    title: said('投票已经截止', 'Voting has ended'),
    what: said('截止以后，手机票和纸质选票都不再收。', 'Online and paper ballots are no longer accepted.'),
    next: said('结果和进展，请看公开页或公告栏。', 'See the public page or the notice board for the result.'),
  },
  poll_cancelled: {
    title: said('这次表决取消了', 'This poll was cancelled'),
    what: said('已经投的票不再计算。', 'Ballots that were cast are not counted.'),
    next: said('原因在公开页和公告栏上。', 'See the public page or the notice board for the reason.'),
  },
  voting_elsewhere: {
    title: said('这里不收手机票', 'Online voting is not available here'),
    what: said('按本地规定，电子投票在政府的平台上进行。', 'Local rules allow electronic votes only on the official platform.'),
    next: said('请按公告上的方法投票，或用纸质选票投票。', 'Follow the instructions on the notice, or vote on paper.'),
    helper: true,
  },
  owner_unknown: {
    title: said('请业主先登记', 'The owner must register first'),
    what: said('这套房业主不详，暂时不能投票。租户不能投票。', 'This flat cannot vote while its owner is unknown. Tenants cannot vote.'),
    next: REGISTER,
    helper: true,
  },
  owner_deceased: {
    title: said('请继承人先登记', 'An heir must register first'),
    what: said('名册上的业主已故。继承人不用先过户。', 'The listed owner has died. You need not transfer the title first.'),
    next: REGISTER,
    helper: true,
  },
  owner_change_pending: {
    title: said('请等工作人员复核', 'Waiting for approval'),
    what: W.changePending,
    next: said('复核以后，再扫这张通知单。', 'Scan this slip again once it is approved.'),
    helper: true,
  },
  earlier_ballot_stands: {
    title: said('这套房已经投过票了', 'This flat has already voted'),
    what: said('业主变更以前投的票仍然算数。', 'The ballot cast before the owner changed still counts.'),
    next: said('不是原业主投的，请按“我没投过”。', 'If the former owner did not cast it, tap “I did not vote”.'),
    denial: true,
    helper: true,
  },
  nobody_confirms: {
    title: said('手机上不能确认您的身份', 'We cannot check your ID online'),
    what: said('本次表决的规则里，没有适合您的确认方法。您还没有投票。', 'None of this poll’s ID methods is available to you. You have not voted.'),
    next: said('请用纸质选票投票，或打通知单上的电话，找工作人员。', 'Vote on paper, or call staff; their number is on your slip.'),
    helper: true,
  },
  voted_already: {
    title: said('您已经投过票了', 'You have already voted'),
    what: said('一户只有一票，家里人投过也算。票已经计入，选了什么不再显示。', 'Each household has one ballot, and yours has been recorded. Your choices cannot be shown again.'),
    next: said('如果您家没有人投过，请按“我没投过”，工作人员必须查清并答复您。', 'If nobody in your home voted, tap “I did not vote”. Staff must investigate and reply.'),
    denial: true,
    helper: true,
  },
  voted_on_paper: {
    title: said('您已经用纸质选票投过了', 'You have voted on paper'),
    what: said('一户只有一票，家里人投过也算，不能再用手机投。', 'Each household has one ballot, so you cannot also vote online.'),
    next: said('如果您没有投过，请按“我没投过”，工作人员必须查清并答复您。', 'If you have not voted, tap “I did not vote”. Staff must investigate and reply.'),
    denial: true,
    helper: true,
  },
  slip_void: {
    title: said('这张通知单已经作废', 'This slip is void'),
    what: said('多半是换过新的。您的票还没有投出。', 'It was probably replaced. Your ballot was not cast.'),
    next: said('请用新的通知单。没有新的，或者您没有要求换，请马上打通知单上的电话。', 'Use the new one. If you have none, or did not ask for it, call the number on your slip at once.'),
    helper: true,
  },
  slip_unknown: {
    title: said('这张通知单不是这次表决的', 'This slip is not for this poll'),
    what: said('二维码和通知单编号对不上，您的票还没有投出。', 'Its code and number do not match. Your ballot was not cast.'),
    next: STAFF,
    helper: true,
  },
  not_proven: {
    title: said('这张通知单不是这次表决的', 'This slip is not for this poll'),
    what: said('名单上没有这张通知单，您的票还没有投出。', 'Its code is not on the list. Your ballot was not cast.'),
    next: STAFF,
    helper: true,
  },
  ballot_false: {
    title: said('选票没有收下', 'Your ballot was not accepted'),
    what: said('加密的选票没有通过检查，您的票还没有投出。', 'The encrypted ballot did not pass the checks. Your ballot was not cast.'),
    next: saidIf(sendsNotices, said('请再扫一次通知单上的二维码，或照短信再输入编号，重新投票；还是不行，请用纸质选票。', 'Scan your slip, or enter the number from the message, and vote again; if it fails again, vote on paper.'), said('请再扫一次通知单上的二维码，重新投票；还是不行，请用纸质选票。', 'Scan your slip and vote again; if it fails again, vote on paper.')),
    helper: true,
  },
  otherwise: {
    title: said('现在不能继续', 'Unable to continue'),
    what: said('您的票还没有投出。', 'Your ballot was not cast.'),
    next: said(`${STAFF.zh}${PAPER.zh}`, `${STAFF.en} ${PAPER.en}`),
    helper: true,
  },
};
