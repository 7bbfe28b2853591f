<script setup lang="ts">
/**
 * One nomination. It opens only for somebody who was told that the look is recorded: a link from elsewhere asks first.
 */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { useKeys } from '../keys.ts';
import KeyHint from '../parts/KeyHint.vue';
import { isInGroup, usePlace } from '../work.ts';
import { addressOf, loadNominations, lookAt, nextToReview } from './nominations.ts';
import OpenNomination from './OpenNomination.vue';
import { loadForms, selectReady } from './unchecked.ts';
import { T } from './words.ts';

const place = defineProps<{ community: string; poll: string; nomination: string }>();
const { look } = (history.state ?? {}) as { look?: unknown };
const open = ref(look === true);
const here = usePlace();
const works = computed(() => isInGroup(here.community.value));

const all = ask(async () => {
  const [nominations, forms] = await Promise.all([loadNominations(place), loadForms(place)]);
  return here.poll.value?.state === 'candidates_published' ? nominations : [...nominations, ...selectReady(forms)];
});
const next = computed(() => (works.value ? nextToReview(all.value ?? [], place.nomination) : undefined));
const router = useRouter();
useKeys({ j: () => next.value && router.push(lookAt(place, next.value.id)) });
</script>

<template>
  <p>
    <RouterLink class="small-button" :to="addressOf(place)">← {{ say(T.back) }}</RouterLink>{{ ' ' }}
    <RouterLink v-if="next" class="small-button" :to="lookAt(place, next.id)"
      >{{ say(T.next) }}<KeyHint name="J" /></RouterLink
    >
  </p>
  <!-- The queue comes first, so that even a quick review leads on to the next form. -->
  <OpenNomination
    v-if="open && (all.value || all.problem)"
    :community="community"
    :poll="poll"
    :nomination="nomination"
    :next="next"
    @changed="all.again()"
  />
  <template v-else-if="!open">
    <h1>{{ say(T.heading) }}</h1>
    <div class="empty">
      <p>{{ say(T.gate) }}</p>
      <button type="button" class="button main" @click="open = true">{{ say(T.open) }}</button>
    </div>
  </template>
</template>
