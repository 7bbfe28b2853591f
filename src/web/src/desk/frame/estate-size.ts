/** How large an estate is by its newest roll. */
import { shallowRef, watch, type Ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { count } from '../../base/figures.ts';
import { api, read } from '../client.ts';
import { newestVersion } from '../roll/voters.ts';

const READERS = ['chair', 'member', 'supervisor', 'teller'];

async function readSize({ community, roles }: Schema<'CommunityWork'>): Promise<Said | undefined> {
  const version = roles.some((role) => READERS.includes(role)) ? await newestVersion(community) : undefined;
  if (!version) return undefined;
  const {
    items: { length: buildings },
  } = await read(api.GET('/api/v1/communities/{community}/roll/buildings', { params: { path: { community } } }));
  const owners = count((version.parking_counts ? version.with_parking : version.without_parking).people);
  return said(
    `${owners} 位业主 · ${buildings} 栋楼`,
    `${owners} owners · ${buildings} ${buildings === 1 ? 'building' : 'buildings'}`,
  );
}

/** Nothing before the first roll, or for somebody who may not read it. */
export function useEstateSize(estate: () => Schema<'CommunityWork'>): Readonly<Ref<Said | undefined>> {
  const size = shallowRef<Said>();
  watch(
    estate,
    async (shown, before) => {
      if (shown.community !== before?.community) size.value = undefined;
      // The switch does without it, and the screen itself says what went wrong.
      const answer = await readSize(shown).catch(() => undefined);
      if (shown === estate()) size.value = answer;
    },
    { immediate: true },
  );
  return size;
}
