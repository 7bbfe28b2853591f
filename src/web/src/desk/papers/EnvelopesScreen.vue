<script setup lang="ts">
/** The envelope desk's own tab. It moves on to the count as soon as the box opening is recorded. */
import { watch } from 'vue';
import { useRouter } from 'vue-router';
import AskedPart from '../../base/parts/AskedPart.vue';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { useRepeat } from '../repeat.ts';
import { loadWork } from '../work.ts';
import EnvelopeDesk from './EnvelopeDesk.vue';
import { usePapers } from './papers.ts';
import { TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const { asked, isTeller, isChair } = usePapers(community, poll);
const router = useRouter();

useRepeat(
  () => ['announced', 'open', 'closed'].includes(asked.value?.details.state ?? ''),
  () => asked.again(),
);

watch(
  () => asked.value?.boxes.takes_entries,
  async (takesEntries, tookEntries) => {
    if (tookEntries && takesEntries === false)
      await Promise.all([router.push(linkTo('count', community, poll)), loadWork()]);
  },
);
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.desk) }}</h1>
  <p v-if="!isTeller && !isChair" class="empty">{{ t(TEXTS.forTellers) }}</p>
  <AskedPart v-else v-slot="{ value }" :asked="asked">
    <p v-if="value.details.state === 'announced'" class="panel warn">{{ t(TEXTS.tooEarly) }}</p>
    <p v-else-if="!['open', 'closed'].includes(value.details.state)" class="empty">{{ t(TEXTS.deskWhen) }}</p>
    <EnvelopeDesk v-else :overview="value" :is-teller="isTeller" @changed="asked.again()" />
  </AskedPart>
</template>
