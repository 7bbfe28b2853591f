<script setup lang="ts">
/** Leads from the list of registrations back to the queue, and exports the ID checks. */
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { TEXTS as CHECK_TEXTS } from '../checks/words.ts';
import { saveSheet } from '../file.ts';
import { linkTo } from '../link.ts';
import { QUEUE_TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();

const { sending, problem, send } = useForm();
const saveChecks = (): Promise<void> =>
  send(() => saveSheet(`/api/v1/communities/${community}/identity-checks`, t(CHECK_TEXTS.list)));
</script>

<template>
  <p class="back">
    <RouterLink :to="linkTo('claims', community)">← {{ t(QUEUE_TEXTS.heading) }}</RouterLink>
    <button type="button" class="small-button" :disabled="sending" @click="saveChecks">
      {{ t(CHECK_TEXTS.export) }}
    </button>
  </p>
  <FormProblem :problem="problem" />
</template>
