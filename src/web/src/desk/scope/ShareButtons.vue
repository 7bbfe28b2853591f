<script setup lang="ts">
/** Prints or exports each flat's share of the cost, based on the amounts on the ballot or on an item's final cost. */
import { shallowRef } from 'vue';
import { useForm } from '../../base/form.ts';
import { toQueryString } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { saveSheet } from '../file.ts';
import SheetView from '../parts/SheetView.vue';
import { TEXTS } from './words.ts';

const {
  community,
  poll,
  sum = {},
} = defineProps<{ community: string; poll: string; sum?: { item?: number; final_sum?: number } }>();
const html = shallowRef<string>();
const { sending, problem, wrong, send } = useForm();
const print = (): Promise<void> =>
  send(async () => {
    const params = { path: { community, poll }, query: sum };
    html.value = await api.GET('/api/v1/communities/{community}/polls/{poll}/shares/sheet', {
      params,
      parseAs: 'text',
    });
  });
const save = (): Promise<void> =>
  send(() =>
    saveSheet(`/api/v1/communities/${community}/polls/${poll}/shares/workbook${toQueryString(sum)}`, t(TEXTS.table)),
  );
</script>

<template>
  <p class="actions">
    <button type="button" class="button" :disabled="sending" @click="print">{{ t(TEXTS.print) }}</button>
    <button type="button" class="button" :disabled="sending" @click="save">{{ t(TEXTS.save) }}</button>
  </p>
  <p v-if="problem" class="complaint" role="alert">✗ {{ wrong['final_sum'] ?? problem.message }}</p>
  <SheetView v-if="html" :html="html" :name="t(TEXTS.table)" @close="html = undefined" />
</template>
