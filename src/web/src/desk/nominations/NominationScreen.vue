<script setup lang="ts">
/**
 * Shows one nomination. Access is logged, so users who have not yet been told that, such as those following an external
 * link, must confirm first.
 */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useKeys } from '../keys.ts';
import KeyHint from '../parts/KeyHint.vue';
import { isInGroup, usePlace } from '../work.ts';
import { nominationsPath, loadNominations, linkToNomination, nextToReview } from './nominations.ts';
import OpenNomination from './OpenNomination.vue';
import { loadForms, selectReady } from './unchecked.ts';
import { TEXTS } from './words.ts';

const props = defineProps<{ community: string; poll: string; nomination: string }>();
const { look } = (history.state ?? {}) as { look?: unknown };
const isAccessConfirmed = ref(look === true);
const context = usePlace();
const canReview = computed(() => isInGroup(context.community.value));

const queueQuery = useQuery(async () => {
  const [nominations, forms] = await Promise.all([loadNominations(props), loadForms(props)]);
  return context.poll.value?.state === 'candidates_published' ? nominations : [...nominations, ...selectReady(forms)];
});
const next = computed(() => (canReview.value ? nextToReview(queueQuery.value ?? [], props.nomination) : undefined));
const router = useRouter();
useKeys({ j: () => next.value && router.push(linkToNomination(props, next.value.id)) });
</script>

<template>
  <p>
    <RouterLink class="small-button" :to="nominationsPath(props)">← {{ t(TEXTS.back) }}</RouterLink>{{ ' ' }}
    <RouterLink v-if="next" class="small-button" :to="linkToNomination(props, next.id)">
      {{ t(TEXTS.next) }}<KeyHint name="J" />
    </RouterLink>
  </p>
  <!-- Wait for the queue to load, so that the next form is known even if the review is very quick. -->
  <OpenNomination
    v-if="isAccessConfirmed && (queueQuery.value || queueQuery.problem)"
    :community="community"
    :poll="poll"
    :nomination="nomination"
    :next="next"
    @changed="queueQuery.again()"
  />
  <template v-else-if="!isAccessConfirmed">
    <h1>{{ t(TEXTS.heading) }}</h1>
    <div class="empty">
      <p>{{ t(TEXTS.gate) }}</p>
      <button type="button" class="button main" @click="isAccessConfirmed = true">{{ t(TEXTS.open) }}</button>
    </div>
  </template>
</template>
