/** Advances a member through the key ceremony by checking the available messages and creating the next one. */
import type { DigestText } from '../audit/json.ts';
import { writeInOrder } from '../crypto/json.ts';
import type { Random } from '../crypto/random.ts';
import { bilingual } from '../i18n/text.ts';
import { assemble, checkCertificates, checkPolynomials, deal, openShare, receive } from './ceremony.ts';
import type { Answer, Seat } from './custody.ts';
import { digestOf } from './digits.ts';
import { deriveRandom } from './draw.ts';
import { Member } from './member.ts';
import { ParticipantError } from './trouble.ts';

/** Looks up a member's message for a round, if it has arrived. Both numbers start at 1. */
export type Table = (round: number, member: number) => string | undefined;

export const exchangedMessages = (round: number): ParticipantError =>
  new ParticipantError(
    bilingual(
      `第 ${round} 轮的材料和您上次看到的不一样，有人换过。不要再做下去，请马上告诉其他保管人和监督人。`,
      `The messages from round ${round} have changed since you last saw them, so someone has replaced one. Stop and tell the other trustees and the supervisor.`,
    ),
  );

export const otherMessage = (round: number): ParticipantError =>
  new ParticipantError(
    bilingual(
      `您名下第 ${round} 轮的材料不是这个钥匙文件做的。请换成这次表决最新的钥匙文件；如果没有别的文件，请告诉负责人和监督人。`,
      `The round ${round} message sent in your name was not made with this key file. Open your newest key file for this poll. If you have no other file, tell the chair and the supervisor.`,
    ),
  );

/** The member's own messages so far, by round. */
export const messagesOf = ({ certificate, polynomial, key }: Seat): string[] => [
  certificate,
  ...[polynomial, key].flatMap((own) => own?.message ?? []),
];

/** Returns all messages of a round, including this member's, or `undefined` if any is missing. */
function collect(seat: Seat, table: Table, round: number): string[] | undefined {
  const own = messagesOf(seat)[round - 1];
  if ((table(round, seat.index) ?? own) !== own) throw otherMessage(round);
  const all = Array.from({ length: seat.members }, (_, at) => (at + 1 === seat.index ? own : table(round, at + 1)));
  return all.every((message) => message !== undefined) ? all : undefined;
}

/** Returns the earlier reply to a round's messages, or creates one. */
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

/** Completes every round whose messages have all arrived, and returns the updated seat. */
export function advanceSeat(before: Seat, table: Table): Seat {
  // Another program generated this key. Its messages are not available, and must not be regenerated.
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
  const item = writeInOrder(['Pedersen', joint]);
  const share = shares[index - 1] ?? '';
  openShare(member, index, joint, share);
  if (seat.joint && seat.joint.item !== item) throw exchangedMessages(3);
  return { ...seat, joint: { item, share } };
}
