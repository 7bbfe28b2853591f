/** Titles for the chair and members: 组长 and 成员 in a preparatory group, 主任 and 委员 in a committee. */
import { bilingual, type Bilingual } from '../i18n/text.ts';

interface Titles {
  readonly chair: Bilingual;
  readonly member: Bilingual;
}

const GROUP: Titles = { chair: bilingual('组长', 'chair'), member: bilingual('成员', 'member') };
const COMMITTEE: Titles = { chair: bilingual('主任', 'director'), member: bilingual('委员', 'member') };

let getTitles = (): Titles => GROUP;

/** Uses the committee's titles whenever `hasCommittee` returns true. The callback may read reactive state. */
export function followCommittee(hasCommittee: () => boolean): void {
  getTitles = () => (hasCommittee() ? COMMITTEE : GROUP);
}

/** Wraps a text that mentions these roles. It is rebuilt on every read, because the user can switch communities. */
export function withTitles(build: (titles: Titles) => Bilingual): Bilingual {
  return {
    get zh() {
      return build(getTitles()).zh;
    },
    get en() {
      return build(getTitles()).en;
    },
  };
}
