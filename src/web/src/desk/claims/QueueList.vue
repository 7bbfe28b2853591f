<script setup lang="ts">
/** Lists the registrations that wait. It has no names or photos, because viewing those is logged. */
import { ChevronDown, Search } from 'lucide';
import { computed, ref, useTemplateRef, watch } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { serviceNow } from '../../base/service.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { toLocal } from '../local-time.ts';
import type { Claim } from './claims.ts';
import type { Entry, Part, Queue } from './queue.ts';
import QueueRows from './QueueRows.vue';
import { QUEUE_TEXTS } from './words.ts';

const { queue, selected, openPart } = defineProps<{
  community: string;
  queue: Queue;
  /** The number of the open registration, and the part that it is in. */
  selected: string | undefined;
  openPart: Part | undefined;
}>();
const emit = defineEmits<{ open: [claim: Claim | undefined] }>();

const days = computed<{ heading: Bilingual; entries: Entry[] }[]>(() => {
  const { items } = queue.in_review;
  const today = toLocal(new Date(serviceNow()).toISOString()).day;
  // A change of number has longer, but keeps its place in the order.
  const dueCount = items.map((entry) => toLocal(entry.due_at).day <= today).lastIndexOf(true) + 1;

  return [
    { heading: QUEUE_TEXTS.dueToday(dueCount), entries: items.slice(0, dueCount) },
    { heading: QUEUE_TEXTS.dueLater(items.length - dueCount), entries: items.slice(dueCount) },
  ].filter(({ entries }) => entries.length > 0);
});

const folds = computed(() => (['live_checks', 'rejected'] as const).filter((part) => queue[part].count > 0));
const unfolded = ref<Part>();
watch(
  () => openPart,
  (part) => (unfolded.value = part),
  { immediate: true },
);

function toggle(part: Part): void {
  unfolded.value = unfolded.value === part ? undefined : part;
  if (unfolded.value && openPart !== part) emit('open', queue[part].items[0]?.claim);
}

// `scrollIntoView` would move the page too, and take the photo off a phone's screen.
const nav = useTemplateRef<HTMLElement>('nav');
function revealSelected(): void {
  const row = nav.value?.querySelector<HTMLElement>('[aria-current=true]');
  const list = row?.closest('.claim-rows');
  if (!row || !list) return;

  const lowest = row.offsetTop + 2 * row.offsetHeight - list.clientHeight;
  list.scrollTop = Math.min(Math.max(list.scrollTop, lowest), row.offsetTop - row.offsetHeight);
}
watch([() => selected, nav], revealSelected, { flush: 'post' });
</script>

<template>
  <nav ref="nav" class="card review-queue claim-queue" :aria-label="t(QUEUE_TEXTS.list)">
    <div class="claim-rows">
      <p v-if="queue.for_colleagues" class="note">
        <b>{{ t(QUEUE_TEXTS.forColleagues(queue.for_colleagues.count)) }}</b>
        <br />
        {{ t(queue.for_colleagues.reason) }}
      </p>
      <section v-for="({ heading, entries }, index) in days" :key="index">
        <h2>{{ t(heading) }}</h2>
        <QueueRows :community="community" :entries="entries" :selected="selected" />
      </section>
      <h2 v-if="queue.in_review.count === 0 && !queue.for_colleagues">{{ t(QUEUE_TEXTS.dueToday(0)) }}</h2>
      <p v-if="queue.in_review.count > queue.in_review.items.length" class="soft small">
        {{ t(QUEUE_TEXTS.more(queue.in_review.count - queue.in_review.items.length)) }}
      </p>
    </div>

    <details v-for="part in folds" :key="part" :open="unfolded === part">
      <summary @click.prevent="toggle(part)">
        <span class="grow">{{ t(QUEUE_TEXTS[part]) }} {{ queue[part].count }}</span>
        <AppIcon :icon="ChevronDown" />
      </summary>
      <div class="claim-rows">
        <QueueRows :community="community" :entries="queue[part].items" :selected="selected" />
        <p v-if="queue[part].count > queue[part].items.length" class="soft small">
          {{ t(QUEUE_TEXTS.more(queue[part].count - queue[part].items.length)) }}
        </p>
      </div>
    </details>

    <RouterLink class="all-claims" :to="linkTo('claims/all', community)">
      <span class="grow">{{ t(QUEUE_TEXTS.findAndExport) }}</span>
      <AppIcon :icon="Search" />
    </RouterLink>
  </nav>
</template>
