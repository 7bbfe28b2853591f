<script setup lang="ts">
/** Says how owners will vote, and switches a draft to or from paper only. */
import { computed } from 'vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { api, type Versioned } from '../client.ts';
import { loadWork } from '../work.ts';
import { bodyOf, textOf } from './questions.ts';
import { explainMethod, METHOD } from './voting-method.ts';

const { poll, mayEdit } = defineProps<{ poll: Versioned<Schema<'Poll'>>; mayEdit: boolean }>();
const emit = defineEmits<{ changed: [] }>();
const { sending, problem, send } = useForm();

const isPaperOnly = computed(() => poll.value.paper_only === true);
const lines = computed(() => explainMethod(isPaperOnly.value));
const canSwitch = computed(() => mayEdit && poll.value.state === 'draft' && (hasPublicAddress() || !isPaperOnly.value));

const switchMethod = (): Promise<void> =>
  send(async () => {
    const path = { community: poll.value.community, poll: poll.value.id };
    await api.PUT('/api/v1/communities/{community}/polls/{poll}', {
      params: { path, header: { 'If-Match': poll.version } },
      body: { ...bodyOf(textOf(poll.value)), paper_only: !isPaperOnly.value },
    });

    emit('changed');
    await loadWork();
  });
</script>

<template>
  <section v-if="lines.length > 0 || canSwitch" class="card">
    <h2>{{ t(METHOD.heading) }}</h2>
    <p v-for="line in lines" :key="line.en">{{ t(line) }}</p>
    <FormProblem :problem="problem" />
    <template v-if="canSwitch">
      <button type="button" class="button" :disabled="sending" @click="switchMethod">
        {{ t(isPaperOnly ? METHOD.toPhones : METHOD.toPaper) }}
      </button>
      <span class="hint">{{ t(METHOD.fixed) }}</span>
    </template>
  </section>
</template>
