/** A request for a slip or a paper ballot, in the owner's words: who comes, by when, and what became of it. */
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../asked.ts';
import { day, deadline, short } from '../figures.ts';
import { serviceNow } from '../service.ts';

export type OwnRequest = Schema<'OwnRequest'>;
export type Way = OwnRequest['way'];

export interface RequestWords {
  readonly title: Said;
  readonly tag: Said;
  readonly tone: 'warn' | 'good' | '';
  readonly line: Said;
}

const DAY_MS = 86_400_000;

const TITLES: Readonly<Record<Way, Said>> = {
  slip: said('补领投票通知单', 'A new slip'),
  paper: said('要纸质选票', 'A paper ballot'),
  sms: said('要短信通知单', 'A slip by SMS'),
  post: said('邮寄纸质选票', 'A paper ballot by post'),
  proxy: said('委托别人代投', 'Voting by proxy'),
};

const ENDS: Readonly<Record<Exclude<OwnRequest['state'], 'waiting' | 'ready'>, Omit<RequestWords, 'title'>>> = {
  delivered: {
    tag: said('已送到', 'Delivered'),
    tone: 'good',
    line: said('投票时扫这张通知单。投没投过，这里不显示。', 'Scan that slip to vote. Whether you have voted is not shown here.'),
  },
  sent: {
    tag: said('已发短信', 'Sent'),
    tone: 'good',
    line: said(
      '通知单发到了名册上原来的手机号，请照短信投票。换了号码收不到的，请再申请邮寄或委托。',
      'It went to the number that was on the roll. Follow the message. If that number is gone, ask again for post or a proxy.',
    ),
  },
  // It looks the same whether paper was handed over or not, so it must not look like a success.
  closed: {
    tag: said('申请已结束', 'Closed'),
    tone: '',
    line: said(
      '工作人员结束了这个申请。没有收到的话，请打电话问，或再申请一次。',
      'The staff have ended this request. If you have received nothing, call or ask again.',
    ),
  },
  expired: { tag: said('已结束', 'Over'), tone: '', line: said('这次投票已经结束。', 'The voting is over.') },
};

const PAPER_ISSUED: Omit<RequestWords, 'title'> = {
  tag: said('已发出', 'Issued'),
  tone: 'good',
  line: said(
    '纸质选票已经发出，要在截止前交回；补发过的，只有最新的一张算数。没有收到，请打电话问。',
    'The paper ballot is issued, and has to be back before the end. If it was replaced, only the newest counts. If it does not come, call.',
  ),
};

export const isForPaper = (way: Way): boolean => way !== 'slip' && way !== 'sms';
export const isRemote = (way: Way): boolean => way !== 'slip' && way !== 'paper';
export const isPending = ({ state }: OwnRequest): boolean => state === 'waiting' || state === 'ready';

/** 今天, 明天 or the date. */
function nameDay(due: string): Said {
  // A request that is due at midnight belongs to the day before.
  const dayAt = (millis: number): Said => day(new Date(millis).toISOString());
  const dueDay = dayAt(Date.parse(due) - 1);
  if (dueDay.zh === dayAt(serviceNow()).zh) return said('今天', 'today');
  return dueDay.zh === dayAt(serviceNow() + DAY_MS).zh ? said('明天', 'tomorrow') : short(dueDay);
}

function nameClock(due: string): Said {
  const clock = deadline(due).en.slice(-5);
  return clock === '19:00' ? said('晚 7 点', '19:00') : { zh: `${clock} `, en: clock };
}

function nameCourier({ canvasser }: OwnRequest): Said {
  if (!canvasser) return said('工作人员', 'The staff');
  // Some accounts are named after the office.
  const office = said('楼栋长', '').zh;
  return said(canvasser.includes(office) ? canvasser : office + canvasser, canvasser);
}

function describePending(request: OwnRequest, due: string): Omit<RequestWords, 'title'> {
  if (Date.parse(due) <= serviceNow()) {
    const contact = [request.contact_name, request.contact_phone].filter(Boolean).join(' ');
    const line = said(
      `过了约好的时间。还没办好的话，请打电话问${contact || '工作人员'}。`,
      `The time has passed. If you still wait, call ${contact || 'the staff'}.`,
    );
    return { tag: said('已过时间', 'Overdue'), tone: 'warn', line };
  }
  const [when, clock, courier] = [nameDay(due), nameClock(due), nameCourier(request)];
  if (isRemote(request.way) && request.state === 'waiting') {
    return {
      tag: said(`${when.zh}回电话`, `Call ${when.en}`),
      tone: 'warn',
      line: said(`工作人员给您打电话，${clock.zh}前`, `The staff will call you by ${clock.en}`),
    };
  }
  return {
    tag: said(`${when.zh}送到`, `Comes ${when.en}`),
    tone: 'warn',
    line: said(`${courier.zh}上门，${clock.zh}前`, `${courier.en} will come by ${clock.en}`),
  };
}

export function describeRequest(request: OwnRequest): RequestWords {
  const { way, state, due = '' } = request;
  if (state === 'delivered' && isForPaper(way)) return { title: TITLES[way], ...PAPER_ISSUED };
  return { title: TITLES[way], ...(state === 'waiting' || state === 'ready' ? describePending(request, due) : ENDS[state]) };
}
