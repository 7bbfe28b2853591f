<script setup lang="ts">
/** Shows a notice for printing: with its annexes, or alone for the other boards. */
import { shallowRef } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { findPart } from '../../base/notice.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read } from '../client.ts';
import SheetView from '../parts/SheetView.vue';
import { T } from './words.ts';

const { community, notice } = defineProps<{ community: string; notice: Schema<'Notice'>; main: boolean }>();
const html = shallowRef<string>();
const { sending, problem, send } = useForm();
const show = (annexes: boolean): Promise<void> =>
  send(async () => {
    const params = { path: { community, poll: notice.poll, notice: notice.id }, query: { annexes } };
    html.value = await read(
      api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}/sheet', { params, parseAs: 'text' }),
    );
  });
</script>

<template>
  <p
    >{{ say(T.printNote) }}
    <template v-if="findPart(notice.parts, 'annexes')">{{
      say(notice.kind === 'roll' ? T.rollNote : T.annexNote)
    }}</template></p
  >
  <FormProblem :problem="problem" />
  <template v-if="findPart(notice.parts, 'annexes')">
    <button type="button" class="button" :class="{ main }" :disabled="sending" @click="show(true)">{{
      say(T.printAll)
    }}</button>
    <button type="button" class="button" :disabled="sending" @click="show(false)">{{ say(T.printAlone) }}</button>
  </template>
  <button v-else type="button" class="button" :class="{ main }" :disabled="sending" @click="show(false)">{{
    say(T.print)
  }}</button>
  <SheetView v-if="html" :html="html" :name="findPart(notice.parts, 'title')" @close="html = undefined" />
</template>
