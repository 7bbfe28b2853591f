/** Titles for the chair and members: 组长 and 成员 in a preparatory group, 主任 and 委员 in a committee. */
import { said, type Said } from '../audit/said.ts';

interface Titles {
  readonly chair: Said;
  readonly member: Said;
}

const GROUP: Titles = { chair: said('组长', 'chair'), member: said('成员', 'member') };
const COMMITTEE: Titles = { chair: said('主任', 'director'), member: said('委员', 'member') };

let getTitles = (): Titles => GROUP;

/** Uses the committee's titles whenever `hasCommittee` returns true. The callback may read reactive state. */
export function followCommittee(hasCommittee: () => boolean): void {
  getTitles = () => (hasCommittee() ? COMMITTEE : GROUP);
}

/** Wraps a text that mentions these roles. It is rebuilt on every read, because the user can switch communities. */
export function withTitles(build: (titles: Titles) => Said): Said {
  return {
    get zh() {
      return build(getTitles()).zh;
    },
    get en() {
      return build(getTitles()).en;
    },
  };
}
