<script setup lang="ts">
/** What has to be said beside the result although nothing is wrong: the second tally where the rules have one, and the remarks. */
import { Calculator, Info } from 'lucide';
import { computed } from 'vue';
import { detailsOf } from '../../audit/record/warnings.ts';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { decisionsOf, explainSecondTally, remarksOf } from '../remarks.ts';
import { W } from '../words.ts';
import type { RecordView } from '../work/messages.ts';

const { report, valid } = defineProps<{ report: RecordView; valid: boolean }>();

const second = computed(() => explainSecondTally(report));
const remarks = computed(() => [...detailsOf(report), ...decisionsOf(report), ...remarksOf(report)]);
const howMany = computed(() => said(`${remarks.value.length} 条`, `(${remarks.value.length})`));
</script>

<template>
  <FoldPart v-if="second" :title="say(W.second)" :icon="Calculator">
    <p v-if="!valid" class="panel bad">{{ say(W.notRelied) }}</p>
    <p>{{ say(second) }}</p>
  </FoldPart>
  <FoldPart v-if="remarks.length > 0" :title="say(W.remarks)" :hint="say(howMany)" :icon="Info">
    <p v-if="valid">{{ say(W.remarksIntro) }}</p>
    <ul class="sentences">
      <li v-for="(remark, index) in remarks" :key="index">{{ say(remark) }}</li>
    </ul>
  </FoldPart>
</template>
