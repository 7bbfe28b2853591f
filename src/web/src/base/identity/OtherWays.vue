<script setup lang="ts">
/** The fallback options for when no SMS code arrives. Every code screen shows them, and can add advice in the slot. */
import { Mail, MapPin, Smartphone } from 'lucide';
import { computed, useId } from 'vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { fetchJson } from '../api.ts';
import GoRow from '../parts/GoRow.vue';
import { useQuery, type Schema } from '../query.ts';
import type { FallbackOption } from './identity.ts';
import './other-ways.css';

const { community, typed, ways, poll, contact } = defineProps<{
  /** The community's ID. If omitted, only the slot is shown. */
  community?: string;
  /** The details entered to request the code. A typo means that no SMS is sent, so the first tip is to check them. */
  typed?: 'identity' | 'phone';
  /** The options to offer. The defaults suit the sign-in and ballot screens. */
  ways?: readonly FallbackOption[] | undefined;
  /** The poll's ID, if the code is needed to open a ballot. */
  poll?: string | undefined;
  /** The person to call. Defaults to the contact for the community's current poll. */
  contact?: Schema<'PollContact'> | undefined;
}>();
defineSlots<{ default?(): unknown }>();

const TEXTS = {
  title: bilingual('收不到？', 'No code?'),
  identity: bilingual(
    '先核对房号、姓名，写错就不发短信',
    'Check the flat and name first: if either is wrong, no SMS is sent',
  ),
  phone: bilingual('先核对上面的手机号', 'Check the number above first'),
  call: (name: string): Bilingual => bilingual(`打电话问${name}`, `Call ${name}`),
};
const CHANGE_PHONE = { screen: 'phone', icon: Smartphone, name: bilingual('换手机号', 'Change my number') };
const LINKS = {
  phone: { ...CHANGE_PHONE, hint: undefined },
  later_phone: { ...CHANGE_PHONE, hint: bilingual('下次才生效', 'for future polls') },
  away: {
    screen: 'away',
    icon: MapPin,
    name: bilingual('人在外地', 'I am away'),
    hint: bilingual('可以委托', 'use a proxy'),
  },
  paper: {
    screen: 'paper',
    icon: Mail,
    name: bilingual('用纸质', 'On paper'),
    hint: bilingual('送上门', 'at your door'),
  },
};

const offered: readonly FallbackOption[] =
  ways ?? (poll === undefined ? ['phone', 'away', 'paper', 'call'] : ['paper', 'away', 'later_phone', 'call']);
const links = offered.flatMap((way) => (community === undefined || way === 'call' ? [] : [LINKS[way]]));

async function findRunningContact(): Promise<Schema<'PollContact'> | undefined> {
  if (community === undefined || !offered.includes('call') || contact !== undefined || poll !== undefined)
    return undefined;
  const { polls } = await fetchJson(`communities/${encodeURIComponent(community)}`);
  const running = polls.find(({ state }) => !['final', 'filed', 'cancelled'].includes(state));
  return running && (await fetchJson(`polls/${encodeURIComponent(running.id)}`)).contact;
}

const runningContact = useQuery(findRunningContact);
const helper = computed(() => contact ?? runningContact.value);
const titleId = useId();
const linkTo = (screen: string): string =>
  `/e/${encodeURIComponent(community ?? '')}#/${screen}${poll === undefined || screen === 'phone' ? '' : `/${encodeURIComponent(poll)}`}`;
</script>

<template>
  <section class="panel other-ways" :aria-labelledby="titleId">
    <h2 :id="titleId">{{ t(TEXTS.title) }}</h2>
    <p v-if="typed" id="check-typed" class="small typed">{{ t(TEXTS[typed]) }}</p>
    <slot />
    <GoRow
      v-for="{ screen, icon, name, hint } in links"
      :key="screen"
      :icon="icon"
      :label="name"
      :href="linkTo(screen)"
    >
      <span v-if="hint" class="soft small">{{ t(hint) }}</span>
    </GoRow>
  </section>
  <a v-if="helper" class="other-ways-call small" :href="`tel:${helper.phone.replace(/[^+\d]/g, '')}`">
    {{ t(TEXTS.call(helper.name)) }}
  </a>
</template>
