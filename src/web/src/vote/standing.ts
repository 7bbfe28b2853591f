/** Tells an owner how far this phone is from opening her ballot. */
import { day, room } from '../base/figures.ts';
import type { Schema } from '../base/query.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { listUsableChecks, listValidChecks, type HeldOwner } from './owners.ts';

export interface Standing {
  readonly title: Bilingual;
  readonly text: Bilingual;
  /** The label of the link to the registration. Missing if there is nothing to do there. */
  readonly action?: Bilingual;
  readonly owner?: HeldOwner;
  /** The registration that the link opens. Without it, the link opens the form. */
  readonly number?: string | undefined;
}

interface Poll {
  readonly id: string;
  readonly meeting?: { readonly closes: string };
}

const REGISTER = bilingual('去登记', 'Register');
const OPEN_REGISTRATION = bilingual('查看我的登记', 'See my registration');
const GET_CHECKED = bilingual('请工作人员核对', 'Get my ID checked');

const UNREGISTERED: Standing = {
  title: bilingual('请先登记', 'Register first'),
  text: bilingual(
    '这部手机上没有这一户的登记。登记一次，就能用手机投票。',
    'This phone has no registration for this flat. Register once to vote by phone.',
  ),
  action: REGISTER,
};

/** For a link that the service gave instead of a slip, on a phone without the registration. */
export const OTHER_PHONES_LINK: Standing = {
  title: bilingual('请用登记的那部手机', 'Use the phone that you registered'),
  text: bilingual(
    '这个链接只能在登记的那部手机上用。当时用的微信，就还用微信。有通知单的，也可以扫通知单。',
    'This link works only on the phone that you registered. If you used WeChat then, use it now. You can also scan your slip, if you have it.',
  ),
};

const STANDINGS = {
  ready: {
    title: bilingual('登记通过了', 'You are registered'),
    text: bilingual(
      '投票期间，用这部手机扫通知单就能投票。',
      'While voting is open, scan your slip with this phone to vote.',
    ),
  },
  needs_photo: {
    title: bilingual('登记还差一张照片', 'Your registration needs a photo'),
    text: bilingual('照片发来以后，工作人员才能核对。', 'Staff can review it once you have sent the photo.'),
    action: bilingual('继续登记', 'Continue registering'),
  },
  in_review: {
    title: bilingual('登记正在等核对', 'Your registration is waiting for review'),
    text: bilingual(
      '不用再登记。通过以后，用这部手机再扫一次通知单。',
      'You need not register again. Once it is approved, scan your slip again with this phone.',
    ),
    action: OPEN_REGISTRATION,
  },
  returned: {
    title: bilingual('登记要再核对一次', 'Your registration needs another review'),
    text: bilingual(
      '原来的核对人这次需要回避，照片正在等另一位工作人员核对，不用重拍。',
      'Your first reviewer’s approval does not count in this poll, so your photo is waiting for a colleague. You need not retake it.',
    ),
    action: OPEN_REGISTRATION,
  },
  needs_live_check: {
    title: bilingual('还要请工作人员核对', 'Staff still need to check your ID'),
    text: bilingual('登记收到了。请准备好身份证。', 'Your registration has been received. Have your ID card ready.'),
    action: GET_CHECKED,
  },
  rejected: {
    title: bilingual('登记被退回了', 'Your registration was not approved'),
    text: bilingual('请看原因，改好再交。', 'See the reason, then send it again.'),
    action: bilingual('看退回的原因', 'See the reason'),
  },
  moved: {
    title: bilingual('登记已换到别的手机', 'Your registration has moved'),
    text: bilingual(
      '请用那部手机扫通知单。不是您换的，请马上告诉工作人员。',
      'Scan your slip with the phone that it moved to. If you did not move it, tell staff now.',
    ),
    action: OPEN_REGISTRATION,
  },
  ended: {
    title: bilingual('请重新登记', 'Register again'),
    text: bilingual('这部手机上的登记已经失效。', 'The registration on this phone is no longer valid.'),
    action: REGISTER,
  },
} as const satisfies Record<string, Standing>;

const CANNOT_VOTE = bilingual('您现在还不能投票', 'You cannot vote yet');
const CHECK_AGAIN = bilingual('还要再核对一次', 'You need another ID check');
/** Another check would not lift any other hindrance, so offering one would send the owner in a circle. */
const LIFTED_BY_CHECK = ['check_witness_barred', 'check_method_barred', 'second_approval_needed'];

function describeExpiry({ expires_at: expiry }: Schema<'AdvanceCheck'>): Bilingual {
  const { zh, en } = day(expiry);
  return bilingual(
    `您的登记 ${zh}到期，那时投票还没有截止。`,
    `Your registration expires on ${en}, before voting closes.`,
  );
}

function describeEnd(check: Schema<'AdvanceCheck'> | undefined): Bilingual {
  if (!check?.ended_by || !check.ended_at) return STANDINGS.ended.text;

  const { zh, en } = day(check.ended_at);
  const what =
    check.state === 'revoked'
      ? bilingual(`${zh}，${check.ended_by}撤销了对您的核对。`, `${check.ended_by} revoked your ID check on ${en}.`)
      : bilingual(
          `${zh}，${check.ended_by}做了新的核对，原来的不再有效。`,
          `${check.ended_by} replaced your ID check with a new one on ${en}.`,
        );
  return bilingual(
    `${what.zh}您不知道这件事的话，请马上告诉居委会或街道。`,
    `${what.en} If you did not expect this, tell the residents’ committee or the subdistrict office now.`,
  );
}

function findHindrance(owner: HeldOwner, poll: Poll): { code: string; advice: Bilingual } | undefined {
  const ballots = listValidChecks(owner).flatMap((check) => check.ballots ?? []);
  const { hindrance, advice } = ballots.find((ballot) => ballot.poll === poll.id && ballot.hindrance) ?? {};
  if (hindrance && advice && (owner.refusal?.code ?? hindrance) === hindrance) return { code: hindrance, advice };

  // The service has already worded its refusal in the page's language.
  const { refusal } = owner;
  return refusal && { code: refusal.code, advice: { zh: refusal.message, en: refusal.message } };
}

function describe(owner: HeldOwner, poll: Poll): Standing {
  const [usable] = owner.refusal ? [] : listUsableChecks(owner, poll.id);
  if (usable) {
    const expiresEarly = Date.parse(usable.expires_at) < Date.parse(poll.meeting?.closes ?? '');
    return expiresEarly ? { ...STANDINGS.ended, text: describeExpiry(usable) } : STANDINGS.ready;
  }

  const stage = owner.registration?.stage ?? 'ended';
  const hindrance = findHindrance(owner, poll);
  if (hindrance) {
    if (!LIFTED_BY_CHECK.includes(hindrance.code)) return { title: CANNOT_VOTE, text: hindrance.advice };
    return stage === 'in_review'
      ? STANDINGS.returned
      : { title: CHECK_AGAIN, text: hindrance.advice, action: GET_CHECKED };
  }

  const [newest] = owner.checks;
  if (stage === 'ended') return { ...STANDINGS.ended, text: describeEnd(newest) };
  if (stage === 'in_review' && newest?.state === 'revoked') return { ...STANDINGS.returned, text: describeEnd(newest) };
  // An approval that does not cover this poll is of no use here.
  return stage === 'enrolled' ? UNREGISTERED : STANDINGS[stage];
}

/** Describes whichever of the flat's owners on this phone is ready, or else the newest registration that still lives. */
export function findStanding(owners: readonly HeldOwner[], poll: Poll): Standing {
  const standings = owners.map((owner): Standing => {
    const standing = describe(owner, poll);
    return { ...standing, owner, number: standing.action === REGISTER ? undefined : owner.registration?.number };
  });
  const isOver = ({ title }: Standing): boolean => title === STANDINGS.ended.title || title === STANDINGS.moved.title;

  return (
    standings.find(({ title }) => title === STANDINGS.ready.title) ??
    standings.find((standing) => !isOver(standing)) ??
    standings[0] ??
    UNREGISTERED
  );
}

export const nameFlat = ({ unit }: HeldOwner): Bilingual => room({ building: '', room: '', ...unit });

/** Describes each flat that these owners have registered, or else says that there is none. */
export function listStandings(owners: readonly HeldOwner[], poll: Poll): Standing[] {
  const flats = [...new Set(owners.map((owner) => nameFlat(owner).zh))];
  const groups = flats.map((flat) => owners.filter((owner) => nameFlat(owner).zh === flat));
  return groups.length > 0 ? groups.map((group) => findStanding(group, poll)) : [UNREGISTERED];
}
