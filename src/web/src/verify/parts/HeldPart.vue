<script setup lang="ts">
/** Receipts, heads of the log and older copies, held against the record. */
import { ReceiptText } from 'lucide';
import type { Status } from '../../audit/report.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { SIGNS, STATUS, W } from '../words.ts';
import type { Held } from '../work/messages.ts';
import { isSingleFile } from '../work/start.ts';
import FilePick from './FilePick.vue';

const { held } = defineProps<{ held: readonly (Held & { readonly name: string })[] }>();
const emit = defineEmits<{ files: [files: File[]] }>();

const here = location.origin;
/** What waits for entries of the log is not compared yet: no accusation. */
const statusOf = ({ holds, needs, isOtherPoll }: Held): Status => (holds ? 'passed' : needs === undefined && !isOtherPoll ? 'failed' : 'impossible');
</script>

<template>
  <section class="kept">
    <FoldPart :title="say(W.kept)" :icon="ReceiptText">
      <p>{{ say(W.keptHint) }}</p>
      <FilePick :label="W.keptChoose" @files="emit('files', $event)" />
    </FoldPart>
    <ul class="checks" aria-live="polite">
      <li v-for="(own, index) in held" :key="index" :class="statusOf(own)">
        <span class="status">
          <span aria-hidden="true">{{ SIGNS[statusOf(own)] }}</span>
          {{ say(STATUS[statusOf(own)]) }}
        </span>
        <span class="name">{{ say(W[own.what]) }}</span>
        <span class="meaning">{{ own.name && own.name + say({ zh: '：', en: ': ' }) }}{{ say(own.said) }}</span>
        <code v-if="own.command" class="meaning">{{ own.command }}</code>
        <span v-if="own.needs && isSingleFile" class="meaning">{{ say(W.laterNeededOf) }}<code>{{ own.needs }}</code></span>
        <span v-else-if="own.needs" class="meaning">{{ say(W.laterNeeded) }}<a :href="own.needs" download="entries.json">{{ here + own.needs }}</a></span>
      </li>
    </ul>
  </section>
</template>
