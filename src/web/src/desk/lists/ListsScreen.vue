<script setup lang="ts">
/** Shows the community's consultations, and the templates for a new one. */
import { ClipboardList } from 'lucide';
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { saveDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { usePlace } from '../work.ts';
import { draftKey, type ListFields } from './form.ts';
import type { NamedList } from './list.ts';
import ListRows from './ListRows.vue';
import TemplateButtons from './TemplateButtons.vue';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const { isInGroup } = usePlace();
const router = useRouter();
const listsQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/lists', { params: { path: { community } } }),
);
const findLists = (states: readonly NamedList['state'][]): NamedList[] =>
  listsQuery.value?.items.filter(({ state }) => states.includes(state)) ?? [];
const running = computed(() => findLists(['published', 'open']));
const drafts = computed(() => findLists(['draft']));
const pastDeadlineCount = computed(
  () => running.value.filter((list) => list.state === 'open' && !list.takes_lines).length,
);
const note = computed(() => {
  const sentences = [
    pastDeadlineCount.value > 0 && TEXTS.pastDeadline(pastDeadlineCount.value),
    drafts.value.length > 0 && TEXTS.drafts(drafts.value.length),
  ];
  return sentences.flatMap((sentence) => (sentence ? [t(sentence)] : [])).join(' ');
});
const ended = computed(() => findLists(['closed', 'cancelled']));

function startFromTemplate(fields: ListFields): void {
  saveDraft(draftKey(community), fields);
  void router.push(linkTo('lists/new', community));
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart :asked="listsQuery">
    <VerdictCard :icon="ClipboardList" :heading="t(TEXTS.running(running.length - pastDeadlineCount))" :note="note" />
    <section v-if="running.length + drafts.length > 0" class="card">
      <ListRows :community="community" :lists="[...running, ...drafts]" />
    </section>
    <TemplateButtons v-if="isInGroup" @pick="startFromTemplate" />
    <section v-if="ended.length > 0" class="card">
      <h2>{{ t(TEXTS.endedLists) }}</h2>
      <ListRows :community="community" :lists="ended" />
    </section>
  </AskedPart>
  <PageActions>
    <RouterLink v-if="isInGroup" class="button" :to="linkTo('polls/new', community)">
      {{ t(TEXTS.newPoll) }}
    </RouterLink>
  </PageActions>
</template>
