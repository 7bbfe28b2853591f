/** What is said about registrations. */
import type { ClaimState } from '../../api/enums.ts';
import { said, type Said } from '../../audit/said.ts';

export const W = {
  title: said('业主登记', 'Register as an owner'),
  phoneTitle: said('换手机号', 'Change my number'),
  onlyPhone: said('只是换手机号', 'Just change my number'),
  findHeading: said('查看办理结果', 'See the answer'),
  findPhone: said('办理时填的手机号', 'The phone number you gave'),
  findNoCode: said('也可以向工作人员或居委会问结果。', 'You can also ask staff or the residents’ committee.'),
  findNone: said('这个手机号没有办过，或者已经撤回。', 'There is no request for this phone number, or it was withdrawn.'),
  later: said('以后看结果：回到这一页，点“办过了，查看结果”，用您填的手机收验证码。', 'To see the answer, return here and request a code for the number you gave.'),
  toldBySms: said('核对以后，会发短信告诉您。', 'You will get an SMS after the review.'),
  lacksPhotos: said('还没有照片。没有证明，工作人员没法核对。', 'Add a photo so that staff can check your documents.'),
  photosFailed: said('申请已经收到，但有照片没有传上去。请再传一次，或者重新拍。', 'Your request was received, but a photo failed to upload. Try again or take another.'),
  retryPhotos: said('再传一次照片', 'Send the photos again'),
  phoneFilesHint: said('要有房产证和身份证的照片。照片加密保存，只有工作人员核对时看。', 'You need photos of your title deed and ID card. They are encrypted, and only reviewers see them.'),
  phoneTaken: said('换号申请已经收到', 'Phone number change requested'),
  phoneUse: said(
    '通过以后，就能用新号码进“我家”；没提交的调查，请到时再答。已经发了通知单的投票，仍用旧号码。',
    'Once the change is approved, you can use the new phone number to sign in to My Home and answer any survey that you could not submit. Polls whose slips have already been issued still use the old number.',
  ),
  findByReceipt: said('请识别回执截图上的二维码，或者用登记时的手机打开这一页。回执丢了，请问工作人员。', 'Scan the QR code on your receipt, or open this page on the phone that you registered with. If you have lost the receipt, ask staff.'),
  eraseByReceipt: said('撤回或删照片：请打开回执', 'Open your receipt to withdraw or remove a photo'),
  taken: said('登记已经收到', 'Registration received'),
  files: said('证明的照片', 'Photos of your documents'),
  filesHint: said('请拍下证明的内容页，看得清字就行，最多六张。照片加密保存，只有工作人员核对时看。', 'Add up to six clear photos of the relevant pages. They are encrypted, and only reviewers see them.'),
  remove: said('删除', 'Remove'),
  mine: said('办过了，查看结果', 'Check an earlier request'),
  answer: said('工作人员的答复', 'Reply from staff'),
  registered: said('登记于', 'Registered'),
  withdraw: said('撤回登记', 'Withdraw registration'),
  toErase: said('撤回或删照片：用当时留的手机号收验证码', 'To withdraw your request or remove a photo, ask for an SMS code for the phone number you gave'),
  withdrawSure: said('撤回以后，您填的内容和照片立即删除。确定撤回', 'Withdraw and erase my details and photos now'),
  withdrawn: said('已经撤回，内容已删除。', 'Your request was withdrawn and erased.'),
  another: said('再办一件', 'New request'),
  photo: said('照片', 'Photo'),
  paper: said('文件', 'Document'),
} satisfies Record<string, Said>;

export const CLAIM_STATES: Readonly<Record<ClaimState, Said>> = {
  open: said('等待核对', 'awaiting review'),
  confirmed: said('已通过', 'accepted'),
  rejected: said('没有通过', 'not accepted'),
  withdrawn: said('已撤回', 'withdrawn'),
};

/** What an accepted registration means for a poll that had already been announced. */
export const SECOND_REVIEWS = {
  waiting: said('还要另一位工作人员复核，您才能参加这次投票。请过后再看这一页，或者打公告上的电话。', 'A second staff member must approve this before you can vote in the current poll. Check this page later, or call the number on the notice.'),
  approved: said('两位工作人员都核对过了。下一步：带身份证找计票人，办理这次投票。', 'Two staff members have approved it. Next, take your ID card to a teller and ask about your ballot.'),
  declined: said('复核没有通过，您暂时不能参加这次投票。已经替您记了一条异议；补齐证明以后，可以重新登记。', 'The second reviewer declined it, so you cannot vote in the current poll yet. An objection was raised for you, and you can register again with better documents.'),
} satisfies Record<string, Said>;

export const LEFT_OUT = said(
  '有一次正在进行的表决，名册在发布会议公告时已经定下，这套房在那次表决里没有选票。有疑问，请打公告上的电话。',
  'This flat has no ballot in a poll that is under way, because that poll’s roll was fixed when it was announced. If you have questions, call the number on the notice.',
);

export const REASONS: Readonly<Record<string, Said>> = {
  not_proven: said('证明不够', 'insufficient proof'),
  unreadable: said('照片看不清，请重新登记并拍清楚', 'the photos are unreadable; register again with clearer ones'),
  other_holder: said('登记簿上是别的人', 'the property register lists a different owner'),
  unit_unknown: said('没有这个房号', 'there is no such flat'),
  repeated: said('已经登记过', 'registered already'),
  nothing_to_change: said('名册已经是对的', 'the roll is already correct'),
};
