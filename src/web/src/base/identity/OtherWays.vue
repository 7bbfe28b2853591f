<script setup lang="ts">
/** The ways that remain when no code comes. Every code screen shows them, unfolded. */
import { ChevronRight, Mail, MapPin, Smartphone } from 'lucide';
import { computed, useId } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { fetchJson } from '../api.ts';
import { ask, type Schema } from '../asked.ts';
import { say } from '../lang.ts';
import AppIcon from '../parts/AppIcon.vue';
import './other-ways.css';

const { community, poll, contact } = defineProps<{
  community: string;
  /** The poll for which the code is needed, if it is for one. */
  poll?: string | undefined;
  /** Whom to call. Without it, the contact of the estate's running poll is offered. */
  contact?: Schema<'PollContact'> | undefined;
}>();

const T = {
  title: said('收不到？', 'No code?'),
  phone: said('换手机号', 'Change my number'),
  away: said('人在外地', 'I am away'),
  awayHint: said('可以委托', 'by proxy'),
  paper: said('用纸质', 'On paper'),
  paperHint: said('送上门', 'at your door'),
  call: (name: string): Said => said(`打电话问${name}`, `Call ${name}`),
};

async function findRunningContact(): Promise<Schema<'PollContact'> | undefined> {
  if (contact !== undefined || poll !== undefined) return undefined;
  const { polls } = await fetchJson(`communities/${encodeURIComponent(community)}`);
  const running = polls.find(({ state }) => !['final', 'filed', 'cancelled'].includes(state));
  return running && (await fetchJson(`polls/${encodeURIComponent(running.id)}`)).contact;
}

const runningContact = ask(findRunningContact);
const helper = computed(() => contact ?? runningContact.value);
const titleId = useId();
const linkTo = (screen: string, more = ''): string => `/e/${encodeURIComponent(community)}#/${screen}${more && `/${encodeURIComponent(more)}`}`;
</script>

<template>
  <section class="panel other-ways" :aria-labelledby="titleId">
    <h2 :id="titleId">{{ say(T.title) }}</h2>
    <a class="go" :href="linkTo('phone')"><AppIcon :icon="Smartphone" /><span class="grow">{{ say(T.phone) }}</span><AppIcon :icon="ChevronRight" /></a>
    <a class="go" :href="linkTo('away', poll)">
      <AppIcon :icon="MapPin" /><span class="grow">{{ say(T.away) }}</span><span class="soft small">{{ say(T.awayHint) }}</span><AppIcon :icon="ChevronRight" />
    </a>
    <a class="go" :href="linkTo('paper', poll)">
      <AppIcon :icon="Mail" /><span class="grow">{{ say(T.paper) }}</span><span class="soft small">{{ say(T.paperHint) }}</span><AppIcon :icon="ChevronRight" />
    </a>
  </section>
  <a v-if="helper" class="other-ways-call small" :href="`tel:${helper.phone.replace(/[^+\d]/g, '')}`">{{ say(T.call(helper.name)) }}</a>
</template>
