<script setup lang="ts">
/** Lets the chair remove a nominee before the announcement, after a confirmation. */
import { computed, ref } from 'vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { loadWork, usePlace } from '../work.ts';
import ChangeProblem from './ChangeProblem.vue';
import type { NominationPath } from './requests.ts';
import { REMOVAL_ACTIONS, TEXTS } from './ruling-words.ts';

const { path, version, cause } = defineProps<{
  path: NominationPath;
  version: string;
  cause: Schema<'NewNomineeRemoval'>['cause'];
  name: string;
}>();
const emit = defineEmits<{ done: [] }>();

const context = usePlace();
const isPublished = computed(() => context.poll.value?.state === 'candidates_published');
const label = computed(() => REMOVAL_ACTIONS[cause]);
const isOpen = ref(false);

async function remove(): Promise<void> {
  await read(
    api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/remove', {
      params: { path, header: { 'If-Match': version } },
      body: { cause },
    }),
  );

  isOpen.value = false;
  tell(TEXTS.removed);
  emit('done');
  await loadWork();
}
</script>

<template>
  <button type="button" class="button danger" @click="isOpen = true">{{ t(label) }}</button>
  <FormDialog
    v-if="isOpen"
    v-slot="{ problem }"
    :heading="t(labelled(label, name))"
    :submit="remove"
    :button="t(label)"
    danger
    custom-problem
    @close="isOpen = false"
  >
    <p>{{ t(TEXTS.removalEffect) }}</p>
    <p v-if="isPublished" class="panel warn">{{ t(TEXTS.republish) }}</p>
    <ChangeProblem :problem="problem" @stale="$emit('done')" />
  </FormDialog>
</template>
