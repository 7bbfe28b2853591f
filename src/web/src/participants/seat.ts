/** A member's progress in the key ceremony: takes the messages that are there, and makes the next one. */
import type { DigestText } from '../audit/json.ts';
import { said } from '../audit/said.ts';
import { writeInOrder } from '../crypto/json.ts';
import type { Random } from '../crypto/random.ts';
import { assemble, checkCertificates, checkPolynomials, deal, openShare, receive } from './ceremony.ts';
import type { Answer, Seat } from './custody.ts';
import { digestOf } from './digits.ts';
import { deriveRandom } from './draw.ts';
import { Member } from './member.ts';
import { Trouble } from './trouble.ts';

/** The message of a member in a round, both from 1, if it has come. */
export type Table = (round: number, member: number) => string | undefined;

export const exchangedMessages = (round: number): Trouble =>
  new Trouble(
    said(
      `第 ${round} 轮的材料和您上次看到的不一样，有人换过。不要再做下去，请马上告诉其他保管人和监督人。`,
      `The messages of round ${round} are not those that you answered: somebody exchanged one. Do not go on; tell the other trustees and the supervisor.`,
    ),
  );

export const otherMessage = (round: number): Trouble =>
  new Trouble(
    said(
      `您名下第 ${round} 轮的材料不是这个钥匙文件做的。请换成这次表决最新的钥匙文件；如果没有别的文件，请告诉负责人和监督人。`,
      `The message of round ${round} under your name was not made with this key file. Open your newest key file of this vote; if you have no other, tell the chair and the supervisor.`,
    ),
  );

/** The member's own messages so far, by round. */
export const messagesOf = ({ certificate, polynomial, key }: Seat): string[] => [
  certificate,
  ...[polynomial, key].flatMap((own) => own?.message ?? []),
];

/** All messages of a round with the own one among them; nothing while one is missing. */
function collect(seat: Seat, table: Table, round: number): string[] | undefined {
  const own = messagesOf(seat)[round - 1];
  if ((table(round, seat.index) ?? own) !== own) throw otherMessage(round);
  const all = Array.from({ length: seat.members }, (_, at) => (at + 1 === seat.index ? own : table(round, at + 1)));
  return all.every((message) => message !== undefined) ? all : undefined;
}

/** The answer to the messages of a round: the one that was given, or a new one. */
function answer(
  seed: string,
  round: number,
  messages: readonly string[],
  given: Answer | undefined,
  make: (random: Random) => string,
): Answer {
  const to: DigestText = digestOf(messages.map((message) => `${message}\n`).join(''));
  if (given && given.to !== to) throw exchangedMessages(round);
  return given ?? { to, message: make(deriveRandom(seed, `round ${round + 1}|${to}`)) };
}

/** The seat after all rounds that the table allows. */
export function advanceSeat(before: Seat, table: Table): Seat {
  // Made with another program: its messages are not known here, and nothing is drawn again.
  if (before.joint && !before.polynomial) return before;
  const { seed, index } = before;
  const member = new Member(seed);
  let seat = before;

  const certificates = collect(seat, table, 1);
  if (!certificates) return seat;
  const senders = checkCertificates(seat, certificates);
  seat = {
    ...seat,
    polynomial: answer(seed, 1, certificates, seat.polynomial, (random) => deal(member, before, senders, random)),
  };

  const polynomials = collect(seat, table, 2);
  if (!polynomials) return seat;
  const dealers = checkPolynomials(seat, senders, polynomials);
  seat = { ...seat, key: answer(seed, 2, polynomials, seat.key, (random) => receive(member, index, dealers, random)) };

  const keys = collect(seat, table, 3);
  if (!keys) return seat;
  const { joint, shares } = assemble(seat, dealers, keys);
  const [item, share = ''] = [writeInOrder(['Pedersen', joint]), shares[index - 1]];
  openShare(member, index, joint, share);
  if (seat.joint && seat.joint.item !== item) throw exchangedMessages(3);
  return { ...seat, joint: { item, share } };
}
