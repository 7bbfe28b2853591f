<script setup lang="ts">
/** The demo's polls, one on each line, oldest first. */
import { ChevronRight } from 'lucide';
import { fetchJson } from '../../base/api.ts';
import { day, short } from '../../base/figures.ts';
import { NEVER_BEGAN } from '../../base/lapse.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { toQueryString, useQuery, type Schema } from '../../base/query.ts';
import { locale, t, type Bilingual } from '../../i18n/index.ts';
import { STATES } from '../../public/words.ts';
import { subtitleOf } from '../subtitle-text.ts';
import { TEXTS } from './words.ts';

type Poll = Schema<'PublicPoll'>;

const polls = useQuery(async () => {
  const { items } = await fetchJson(`polls${toQueryString({ limit: 20 })}`);
  return Promise.all([...items].reverse().map(({ id }) => fetchJson(`polls/${id}`)));
});

function describeState({ state, state_name, meeting, periods, never_began }: Poll): Bilingual {
  if (never_began) return NEVER_BEGAN;

  const ends = periods.find(({ period }) => period === 'vote_window')?.ends;
  if (state === 'open' && ends) return TEXTS.openUntil(short(day(ends)));
  if (state === 'announced' && meeting) return TEXTS.opens(short(day(meeting.opens)));

  return state === 'nominating' ? TEXTS.nominating : (STATES[state] ?? state_name);
}

/** A line has no room for both the Chinese text and its subtitle. */
const translate = (text: string): string => (locale.value === 'en' && subtitleOf(text)) || text;
const titleOf = ({ title, community_name }: Poll): string => translate(title.replace(community_name, '') || title);
</script>

<template>
  <section class="card tour-votes">
    <h2>{{ t(TEXTS.votes) }}</h2>
    <AskedPart v-slot="{ value }" :asked="polls">
      <a v-for="poll in value" :key="poll.id" :href="`/p/${poll.id}`">
        <b>{{ titleOf(poll) }}</b>
        <span class="soft">{{ translate(poll.community_name) }}</span>
        <span class="tag" :class="{ good: poll.state === 'open' }">{{ t(describeState(poll)) }}</span>
        <AppIcon :icon="ChevronRight" class="soft" />
      </a>
    </AskedPart>
  </section>
</template>
