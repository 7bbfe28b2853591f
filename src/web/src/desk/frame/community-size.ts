/** Describes a community's number of owners and buildings, based on its latest roll. */
import { shallowRef, watch, type Ref } from 'vue';
import { count } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { api } from '../client.ts';
import { newestVersion, votingTotals } from '../roll/voters.ts';

const ROLES_WITH_ROLL_ACCESS = ['chair', 'member', 'supervisor', 'teller'];

async function readSize({ community, roles }: Schema<'CommunityWork'>): Promise<Bilingual | undefined> {
  const version = roles.some((role) => ROLES_WITH_ROLL_ACCESS.includes(role))
    ? await newestVersion(community)
    : undefined;
  if (!version) return undefined;

  const {
    items: { length: buildings },
  } = await api.GET('/api/v1/communities/{community}/roll/buildings', { params: { path: { community } } });

  const owners = count(votingTotals(version).people);
  return bilingual(
    `${owners} 位业主 · ${buildings} 栋楼`,
    `${owners} owners · ${buildings} ${buildings === 1 ? 'building' : 'buildings'}`,
  );
}

/** The value is undefined if there is no roll yet or the user may not read it. */
export function useCommunitySize(communityWork: () => Schema<'CommunityWork'>): Readonly<Ref<Bilingual | undefined>> {
  const size = shallowRef<Bilingual>();
  watch(
    communityWork,
    async (shown, previous) => {
      if (shown.community !== previous?.community) size.value = undefined;
      // Ignore errors. The switcher works without the size, and the screen reports its own errors.
      const answer = await readSize(shown).catch(() => undefined);
      if (shown === communityWork()) size.value = answer;
    },
    { immediate: true },
  );
  return size;
}
