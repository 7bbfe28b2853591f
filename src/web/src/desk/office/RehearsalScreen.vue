<script setup lang="ts">
/** Rehearsal (彩排): starts a practice copy of the community, or ends it if the current community is that copy. */
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { tell } from '../told.ts';
import { loadWork, usePlace, work } from '../work.ts';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const router = useRouter();
const path = { community };
const { community: communityWork } = usePlace();
const isRehearsal = computed(() => communityWork.value?.rehearsal_until !== undefined);
const runningRehearsal = computed(() =>
  work.value?.communities.find((communityWork) => communityWork.rehearsal_of === community),
);

const { sending, problem, key, send } = useForm();
const startRehearsal = (): Promise<void> =>
  send(async () => {
    const { id } = await api.POST('/api/v1/communities/{community}/rehearsal', {
      params: { path, header: key('rehearsal') },
    });
    await loadWork();
    await router.push(linkTo('polls/new', id));
    tell(TEXTS.rehearsalStarted);
  });

const endRehearsal = (): Promise<void> =>
  send(async () => {
    await api.DELETE('/api/v1/communities/{community}/rehearsal', { params: { path } });
    await loadWork();
    await router.push('/');
    tell(TEXTS.rehearsalEnded);
  });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.rehearsal) }}</h1>
  <FormProblem :problem="problem" />
  <section v-if="isRehearsal" class="card">
    <p>{{ t(TEXTS.inRehearsal) }} {{ t(TEXTS.rehearsalFacts) }}</p>
    <button type="button" class="button danger" :disabled="sending" @click="endRehearsal">
      {{ t(TEXTS.endRehearsal) }}
    </button>
  </section>
  <section v-else class="card">
    <h2>{{ t(TEXTS.rehearsalHeading) }}</h2>
    <p>{{ t(TEXTS.rehearsalIntro) }}</p>
    <p class="soft">{{ t(TEXTS.rehearsalFacts) }}</p>
    <p v-if="runningRehearsal" class="panel">
      {{ t(TEXTS.rehearsalRunning) }}
      <RouterLink :to="linkTo('rehearsal', runningRehearsal.community)">{{ t(TEXTS.openRehearsal) }}</RouterLink>
    </p>
    <button v-else type="button" class="button main" :disabled="sending" @click="startRehearsal">
      {{ t(TEXTS.startRehearsal) }}
    </button>
  </section>
</template>
