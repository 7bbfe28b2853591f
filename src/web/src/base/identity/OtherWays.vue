<script setup lang="ts">
/** The fallback options for when no SMS code arrives. Every code screen shows them, and can add advice in the slot. */
import { ChevronRight, Mail, MapPin, Smartphone } from 'lucide';
import { computed, useId } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { fetchJson } from '../api.ts';
import { ask, type Schema } from '../asked.ts';
import { say } from '../lang.ts';
import AppIcon from '../parts/AppIcon.vue';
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

const T = {
  title: said('收不到？', 'No code?'),
  identity: said(
    '先核对房号、姓名，写错就不发短信',
    'Check the flat and name first: if either is wrong, no SMS is sent',
  ),
  phone: said('先核对上面的手机号', 'Check the number above first'),
  call: (name: string): Said => said(`打电话问${name}`, `Call ${name}`),
};
const CHANGE_PHONE = { screen: 'phone', icon: Smartphone, name: said('换手机号', 'Change my number') };
const LINKS = {
  phone: { ...CHANGE_PHONE, hint: undefined },
  later_phone: { ...CHANGE_PHONE, hint: said('下次才生效', 'for future polls') },
  away: { screen: 'away', icon: MapPin, name: said('人在外地', 'I am away'), hint: said('可以委托', 'use a proxy') },
  paper: { screen: 'paper', icon: Mail, name: said('用纸质', 'On paper'), hint: said('送上门', 'at your door') },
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

const runningContact = ask(findRunningContact);
const helper = computed(() => contact ?? runningContact.value);
const titleId = useId();
const linkTo = (screen: string): string =>
  `/e/${encodeURIComponent(community ?? '')}#/${screen}${poll === undefined || screen === 'phone' ? '' : `/${encodeURIComponent(poll)}`}`;
</script>

<template>
  <section class="panel other-ways" :aria-labelledby="titleId">
    <h2 :id="titleId">{{ say(T.title) }}</h2>
    <p v-if="typed" id="check-typed" class="small typed">{{ say(T[typed]) }}</p>
    <slot />
    <a v-for="{ screen, icon, name, hint } in links" :key="screen" class="go" :href="linkTo(screen)">
      <AppIcon :icon="icon" /><span class="grow">{{ say(name) }}</span
      ><span v-if="hint" class="soft small">{{ say(hint) }}</span><AppIcon :icon="ChevronRight" />
    </a>
  </section>
  <a v-if="helper" class="other-ways-call small" :href="`tel:${helper.phone.replace(/[^+\d]/g, '')}`">{{
    say(T.call(helper.name))
  }}</a>
</template>
