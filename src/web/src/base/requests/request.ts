/** Describes a request for a slip or paper ballot to the owner: its status, who will deliver it, and when. */
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';
import { day, deadline, short } from '../figures.ts';
import type { Schema } from '../query.ts';
import { serviceNow } from '../service.ts';

export type OwnRequest = Schema<'OwnRequest'>;
export type Way = OwnRequest['way'];

export interface RequestWords {
  readonly title: Bilingual;
  readonly tag: Bilingual;
  readonly tone: 'warn' | 'good' | '';
  readonly line: Bilingual;
}

type Progress = Omit<RequestWords, 'title'>;

const DAY_MS = 86_400_000;

const TITLES: Readonly<Record<Way, Bilingual>> = {
  slip: bilingual('补领投票通知单', 'A new slip'),
  paper: bilingual('要纸质选票', 'A paper ballot'),
  sms: bilingual('要短信通知单', 'A slip by SMS'),
  post: bilingual('邮寄纸质选票', 'A paper ballot by post'),
  proxy: bilingual('委托别人代投', 'Voting by proxy'),
};

const OVER = bilingual('这次投票已经结束。', 'Voting is over.');

export const isForPaper = (way: Way): boolean => way !== 'slip' && way !== 'sms';
export const isRemote = (way: Way): boolean => way !== 'slip' && way !== 'paper';
export const isPending = ({ state }: OwnRequest): boolean => state === 'waiting' || state === 'ready';

/** Returns "today", "tomorrow" or the date. */
function formatDueDay(due: string): Bilingual {
  // A request that is due at midnight belongs to the day before.
  const dayAt = (millis: number): Bilingual => day(new Date(millis).toISOString());
  const dueDay = dayAt(Date.parse(due) - 1);
  if (dueDay.zh === dayAt(serviceNow()).zh) return bilingual('今天', 'today');
  return dueDay.zh === dayAt(serviceNow() + DAY_MS).zh ? bilingual('明天', 'tomorrow') : short(dueDay);
}

function formatDueTime(due: string): Bilingual {
  const clock = deadline(due).en.slice(-5);
  return clock === '19:00' ? bilingual('晚 7 点', '19:00') : { zh: `${clock} `, en: clock };
}

function describeCourier({ canvasser }: OwnRequest): Bilingual {
  if (!canvasser) return bilingual('工作人员', 'The staff');
  // Some account names already include the job title.
  const jobTitle = chineseOnly('楼栋长');
  return bilingual(canvasser.includes(jobTitle) ? canvasser : jobTitle + canvasser, canvasser);
}

function describeContact({ contact_name: name, contact_phone: phone }: OwnRequest): Bilingual {
  const contact = [name, phone].filter(Boolean).join(' ');
  return contact ? bilingual(contact, contact) : bilingual('工作人员', 'the staff');
}

function describePending(request: OwnRequest, due: string): Progress {
  if (Date.parse(due) <= serviceNow()) {
    const contact = describeContact(request);
    const line = bilingual(
      `过了约好的时间。还没办好的话，请打电话问${contact.zh}。`,
      `This is overdue. If you are still waiting, call ${contact.en}.`,
    );
    return { tag: bilingual('已过时间', 'Overdue'), tone: 'warn', line };
  }

  const when = formatDueDay(due);
  const clock = formatDueTime(due);
  const courier = describeCourier(request);
  if (isRemote(request.way) && request.state === 'waiting') {
    return {
      tag: bilingual(`${when.zh}回电话`, `Call ${when.en}`),
      tone: 'warn',
      line: bilingual(`工作人员给您打电话，${clock.zh}前`, `Staff will call you by ${clock.en}`),
    };
  }

  return {
    tag: bilingual(`${when.zh}送到`, `Due ${when.en}`),
    tone: 'warn',
    line: bilingual(`${courier.zh}上门，${clock.zh}前`, `${courier.en} will come by ${clock.en}`),
  };
}

function describeIssuedPaper(request: OwnRequest, issuedAt: string): Progress {
  const date = short(day(issuedAt));
  const contact = describeContact(request);
  const next = request.voting_over
    ? OVER
    : bilingual(
        `要在截止前交回；手里有两张的，只交一张。没有收到，请打电话问${contact.zh}。`,
        `Return it before voting closes. If you have two ballots, return only one. If it does not arrive, call ${contact.en}.`,
      );
  return {
    tag: bilingual('已发出', 'Issued'),
    tone: 'good',
    line: bilingual(`纸质选票已在 ${date.zh}发出。${next.zh}`, `The paper ballot was issued on ${date.en}. ${next.en}`),
  };
}

/** This text is the same whether or not a ballot was issued, so it must suggest neither success nor rejection. */
function describeClosed(request: OwnRequest): Progress {
  const contact = describeContact(request);
  const line = isForPaper(request.way)
    ? bilingual(
        `选票已经发出，或者不用再发。还在等选票的，请打电话问${contact.zh}。`,
        `The ballot was issued, or is no longer needed. If you are still waiting, call ${contact.en}.`,
      )
    : bilingual(
        `手里还没有能用的通知单，请打电话问${contact.zh}，或再申请一次。`,
        `If you still need a slip, call ${contact.en} or ask again.`,
      );
  return { tag: bilingual('已处理', 'Closed'), tone: '', line };
}

function describeProgress(request: OwnRequest): Progress {
  switch (request.state) {
    case 'waiting':
    case 'ready':
      return describePending(request, request.due ?? '');
    case 'delivered':
      return {
        tag: bilingual('已送到', 'Delivered'),
        tone: 'good',
        line: bilingual(
          '投票时，请用微信扫通知单上的二维码。补发过的，旧的那张已经作废。',
          'Scan the slip to vote. If it is a replacement, the old one no longer works.',
        ),
      };
    case 'sent':
      return {
        tag: bilingual('已发短信', 'Sent'),
        tone: 'good',
        line: bilingual(
          '通知单发到了名册上原来的手机号，请照短信投票；纸质的通知单已经作废。换了号码收不到的，请再申请邮寄或委托。',
          'The slip was sent to your number on the roll, and the printed slip no longer works. If your number has changed, ask to vote by post or by proxy.',
        ),
      };
    case 'closed':
      return describeClosed(request);
    case 'expired':
      return { tag: bilingual('已结束', 'Over'), tone: '', line: OVER };
  }
}

export function describeRequest(request: OwnRequest): RequestWords {
  const title = TITLES[request.way];
  if (request.issued_at) return { title, ...describeIssuedPaper(request, request.issued_at) };
  return { title, ...describeProgress(request), ...(request.voting_over && { line: OVER }) };
}
