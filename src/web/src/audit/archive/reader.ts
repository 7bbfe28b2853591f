/**
 * Reading an archive event by event.
 *
 * Goes on after every fault that leaves the next member's place known, and hands out what was found together with the faults. The
 * memory is bounded by the largest group of members, not by their number.
 */
import type { Input } from '../input.ts';
import type { DigestText } from '../json.ts';
import { Chain, KIND_NAMES, mayFollow, readEvent, type Event } from './events.ts';
import { Group, type Payload } from './group.ts';
import { readHead } from './head.ts';
import { faultAt, Members, NOT_AN_ARCHIVE, type ArchiveFault, type Member } from './members.ts';

/** One event with its payloads, and all that was found wrong since the entry before. */
export interface Entry {
  /** Byte of the file where its first member begins. */
  readonly offset: number;
  /** What happened; `undefined` where there is no event or none that can be read: `faults` then says why. */
  readonly content: Content | undefined;
  readonly faults: readonly ArchiveFault[];
}

export interface Content {
  readonly event: Event;
  /** SHA-256 of the event's JSON as it stands in the file. */
  readonly digest: DigestText;
  readonly payload: Payload;
}

export class ArchiveReader {
  private readonly members: Members;
  /** Seconds since 1970 in the first member, which every header must carry; `undefined` if it cannot be read there. */
  readonly timestamp: number | undefined;
  private readonly chain = new Chain();
  private events = 0;
  private faults: ArchiveFault[] = [];
  private done = false;

  constructor(input: Input) {
    this.members = new Members(input);
    this.timestamp = this.readHead();
  }

  /** Bytes of the file read so far. */
  get bytesRead(): number {
    return this.members.offset;
  }

  private readHead(): number | undefined {
    const member = this.members.next(this.faults);
    if (!member) return undefined;
    const read = readHead(member.body, member.offset + 512);
    if ('time' in read) {
      const { time } = read;
      if (member.time === time) {
        this.members.time = time;
      } else {
        // Which of the two is right, the next member says; not one fault for every member.
        this.fail(
          'bytes',
          136,
          `开头写的时间与内容里的时间（${time}）不同`,
          `the time in the BELENIOS header does not match the time in its body, ${time}`,
        );
      }
      return time;
    }
    if (member.name?.kind !== 'head') {
      this.faults = [NOT_AN_ARCHIVE];
      this.members.lost = true;
    } else {
      this.faults.push(read.fault);
      this.members.time = member.time;
    }
    return undefined;
  }

  /** The next entry, or `undefined` at the end. */
  next(): Entry | undefined {
    if (this.done) return undefined;
    const group = new Group();
    for (let member = this.members.next(this.faults); member; member = this.members.next(this.faults)) {
      if (isEvent(member)) return this.entry(group, member);
      group.push(member);
      if (group.isFull) {
        const offset = group.offset ?? this.members.offset;
        group.reportUnreferenced(this.faults);
        return this.handOut(offset, undefined);
      }
    }
    return this.finish(group);
  }

  private entry(group: Group, member: Member): Entry {
    this.events += 1;
    const { value: event, fault } = readEvent(member.body);
    if (fault) {
      const { height } = this.chain;
      this.fail('chain', member.offset, `记录 ${height}：${fault.zh}`, `event ${height}: ${fault.en}`);
    }
    const offset = group.offset ?? member.offset;
    let content: Content | undefined;
    if (event) {
      this.checkChain(event, member.offset);
      content = { event, digest: member.digest, payload: group.resolve(event, member.offset, this.faults) };
    }
    this.chain.advance(event, member.digest);
    return this.handOut(offset, content);
  }

  private checkChain(event: Event, offset: number): void {
    const { parent, height, furthest } = this.chain;
    const found = event.height;
    if (found !== height) {
      this.fail('chain', offset, `这里应是记录 ${height}，却是记录 ${found}`, `found event ${found}, expected event ${height}`);
    }
    if (event.parent !== parent) {
      this.fail(
        'chain',
        offset,
        `记录 ${found} 接的前一条不对：应是 ${parent ?? '（无）'}，写的是 ${event.parent ?? '（无）'}`,
        `event ${found} has parent ${event.parent ?? 'none'} instead of ${parent ?? 'none'}`,
      );
    }
    if (!mayFollow(event.type, furthest)) {
      const kind = KIND_NAMES[event.type];
      const zh = furthest ? `“${KIND_NAMES[furthest]}”之后不能再有“${kind}”` : `文件应以“设定”开始，却是“${kind}”`;
      const after = furthest ?? 'the header; the first event must be Setup';
      this.fail('grammar', offset, `记录 ${found}：${zh}`, `event ${found}: ${event.type} cannot follow ${after}`);
    }
  }

  /** The end of the file, or where it was lost. */
  private finish(group: Group): Entry | undefined {
    this.done = true;
    const end = this.members.offset;
    const offset = group.offset ?? end;
    if (!this.members.lost) {
      if (group.length > 0) {
        this.fail(
          'bytes',
          end,
          `文件到此结束，但最后 ${group.length} 段内容没有对应的记录`,
          `the file ends after ${group.length} data members with no event after them`,
        );
      }
      group.reportUnreferenced(this.faults);
      if (this.events === 0) {
        this.fail('grammar', end, '文件结束了，一条记录也没有', 'the file contains no events');
      }
    }
    return this.faults.length > 0 ? this.handOut(offset, undefined) : undefined;
  }

  private handOut(offset: number, content: Content | undefined): Entry {
    const faults = this.faults;
    this.faults = [];
    return { offset, content, faults };
  }

  private fail(check: ArchiveFault['check'], offset: number, zh: string, en: string): void {
    this.faults.push(faultAt(check, offset, zh, en));
  }
}

/** The name decides; where it is none, the content. */
const isEvent = ({ name, body }: Member): boolean =>
  name ? name.kind === 'event' : readEvent(body).value !== undefined;
