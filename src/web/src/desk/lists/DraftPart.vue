<script setup lang="ts">
/** The preview of a list that is not published, with the button that publishes it. */
import { Eye } from 'lucide';
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import { overlap } from '../../base/extent.ts';
import { isShared } from '../../base/money.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { findGaps } from '../next-vote/leftovers.ts';
import FormDialog from '../parts/FormDialog.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { tell } from '../told.ts';
import type { ListPath, NamedList } from './list.ts';
import ListContent from './ListContent.vue';
import { TEXTS } from './words.ts';

const { path, list, onChanged } = defineProps<{
  path: ListPath;
  list: NamedList;
  mayAct: boolean;
  onChanged: () => Promise<void>;
}>();
const router = useRouter();
const hasPlaceholders = computed(() => findGaps(list.text).length > 0);

const listsQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/lists', { params: { path: { community: path.community } } }),
);
const isOverlappingVote = (other: Pick<NamedList, 'purpose' | 'state' | 'extent'>): boolean =>
  other.purpose === 'signed_vote' && ['published', 'open'].includes(other.state) && overlap(other.extent, list.extent);
const overlappingVotes = computed(() =>
  list.purpose === 'signed_vote' ? (listsQuery.value?.items ?? []).filter(isOverlappingVote) : [],
);

const isRemoving = ref(false);
const [publish, { sending, problem, key }] = useAction(async () => {
  await api.POST('/api/v1/communities/{community}/lists/{list}/publish', { params: { path }, headers: key(path) });
  await onChanged();
  tell(TEXTS.listPublished);
  window.scrollTo(0, 0);
});

async function remove(): Promise<void> {
  await api.DELETE('/api/v1/communities/{community}/lists/{list}', { params: { path } });
  await router.replace(linkTo('lists', path.community));
}
</script>

<template>
  <VerdictCard
    :icon="Eye"
    :heading="t(TEXTS.notPublished)"
    :note="mayAct ? t(hasPlaceholders ? TEXTS.placeholdersLeft : TEXTS.readFirst) : undefined"
    :is-warning="hasPlaceholders"
  >
    <div v-if="mayAct">
      <button type="button" class="button main" :disabled="sending || hasPlaceholders" @click="publish">
        {{ t(TEXTS.publishList) }}
      </button>
      <RouterLink class="button" :to="linkTo(`lists/${list.id}/edit`, path.community)">
        {{ t(TEXTS.editButton) }}
      </RouterLink>
      <button type="button" class="button" @click="isRemoving = true">{{ t(TEXTS.removeDraft) }}</button>
    </div>
  </VerdictCard>
  <template v-if="mayAct">
    <FormProblem :problem="problem" />
    <p v-for="vote in overlappingVotes" :key="vote.id" class="panel warn">
      {{ t(TEXTS.alreadyVoting) }}<RouterLink :to="linkTo(`lists/${vote.id}`, path.community)" lang="zh-CN">{{ vote.title }}</RouterLink>
    </p>
    <p class="panel warn">{{ t(TEXTS.publishWarning) }}</p>
  </template>
  <section class="card">
    <h2>{{ t(TEXTS.previewHeading) }}</h2>
    <ListContent :community="path.community" :list="list" />
  </section>
  <p v-if="mayAct && isShared(list.subject)" class="hint">{{ t(TEXTS.sharesLater) }}</p>
  <FormDialog
    v-if="isRemoving"
    :heading="t(TEXTS.removeDraft)"
    :warning="t(TEXTS.removeNote)"
    :submit="remove"
    @close="isRemoving = false"
  />
</template>
