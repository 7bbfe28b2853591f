<script setup lang="ts">
/** Opens the print preview for notices, with or without their attachments. */
import { computed, shallowRef } from 'vue';
import { useForm } from '../../base/form.ts';
import { findPart } from '../../base/notice.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import SheetView from '../parts/SheetView.vue';
import { TEXTS } from './words.ts';

const { community, notices, printsAtOnce } = defineProps<{
  community: string;
  notices: readonly Schema<'Notice'>[];
  main: boolean;
  printsAtOnce?: boolean;
}>();
const hasAnnexes = computed(() => notices.some(({ parts }) => findPart(parts, 'annexes') !== ''));
const title = computed(() => notices.map(({ parts }) => findPart(parts, 'title')).join('、'));

const html = shallowRef<string>();
const { sending, problem, send } = useForm();
const show = (annexes: boolean): Promise<void> =>
  send(async () => {
    const sheets = notices.map(({ id, poll }) => {
      const params = { path: { community, poll, notice: id }, query: { annexes } };
      return read(
        api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}/sheet', { params, parseAs: 'text' }),
      );
    });
    // An HTML parser puts the pages of consecutive documents into one body, so this is one print job.
    html.value = (await Promise.all(sheets)).join('');
  });

if (printsAtOnce) void show(hasAnnexes.value);
</script>

<template>
  <p>
    {{ t(TEXTS.printNote) }}
    <template v-if="hasAnnexes">
      {{ t(notices.some(({ kind }) => kind === 'roll') ? TEXTS.rollNote : TEXTS.annexNote) }}
    </template>
  </p>
  <FormProblem :problem="problem" />
  <template v-if="hasAnnexes">
    <button type="button" class="button" :class="{ main }" :disabled="sending" @click="show(true)">
      {{ t(TEXTS.printAll) }}
    </button>
    <button type="button" class="button" :disabled="sending" @click="show(false)">{{ t(TEXTS.printAlone) }}</button>
  </template>
  <button v-else type="button" class="button" :class="{ main }" :disabled="sending" @click="show(false)">
    {{ t(TEXTS.print) }}
  </button>
  <SheetView v-if="html" :html="html" :name="title" prints-at-once @close="html = undefined" />
</template>
