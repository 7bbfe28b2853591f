<script setup lang="ts">
/** Links to registrations. Each shows what is unusual about it, or else when it arrived. */
import { Circle, CircleDot } from 'lucide';
import { computed } from 'vue';
import { day, room } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { serviceNow } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { omitYear } from '../calendar.ts';
import { clock, DAY, toLocal } from '../local-time.ts';
import { flatOf, linkToClaim } from './claims.ts';
import type { Entry } from './queue.ts';
import { QUEUE_TEXTS, TEXTS } from './words.ts';

const { entries } = defineProps<{ community: string; entries: readonly Entry[]; selected: string | undefined }>();

function findTag(entry: Entry): Bilingual | undefined {
  if (entry.claim.is_phone_change) return TEXTS.phoneChange;
  if (!entry.is_listed) return TEXTS.unlisted;
  if (!entry.way) return QUEUE_TEXTS.correction;
  if (entry.live_approvals > 0) return QUEUE_TEXTS.oneMore;
  return entry.is_repeat ? QUEUE_TEXTS.repeat : undefined;
}

function formatArrival(time: string): Bilingual {
  const arrival = toLocal(time);
  const today = toLocal(new Date(serviceNow()).toISOString());
  const daysAgo = (Date.parse(today.day) - Date.parse(arrival.day)) / DAY;
  const minute = clock(arrival.minutes);

  if (daysAgo > 1) return omitYear(day(time));
  return daysAgo === 1 ? QUEUE_TEXTS.yesterday(minute) : bilingual(minute, minute);
}

/** A focused link would take the Enter key that approves the open registration. */
const releaseFocus = ({ currentTarget }: Event): void => (currentTarget as HTMLElement).blur();

const rows = computed(() => entries.map((entry) => ({ ...entry, tag: findTag(entry) })));
</script>

<template>
  <ul>
    <li v-for="entry in rows" :key="entry.claim.id">
      <RouterLink
        :to="linkToClaim(community, entry.claim)"
        :aria-current="entry.claim.number === selected ? 'true' : undefined"
        @click="releaseFocus"
      >
        <AppIcon :icon="entry.claim.number === selected ? CircleDot : Circle" />
        <span class="grow">{{ t(room(flatOf(entry.claim))) }}</span>
        <span v-if="entry.tag" class="tag warn">{{ t(entry.tag) }}</span>
        <small v-else>{{ t(formatArrival(entry.waits_since)) }}</small>
      </RouterLink>
    </li>
  </ul>
</template>
