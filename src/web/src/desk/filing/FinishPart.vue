<script setup lang="ts">
/** The poll's last step, taken once the office has accepted the filing. */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { readProgress } from '../timeline/progress.ts';
import StepButton from '../timeline/StepButton.vue';
import { usePlace } from '../work.ts';
import { TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string; opensAtOnce: boolean }>();
defineEmits<{ done: [] }>();
const progressQuery = useQuery(() => readProgress(community, poll));
const { isChair } = usePlace();
</script>

<template>
  <AskedPart v-if="isChair" v-slot="{ value: progress }" :asked="progressQuery">
    <StepButton :progress="progress" main :opens-at-once="opensAtOnce" :label="TEXTS.finish" @done="$emit('done')" />
  </AskedPart>
  <p v-else>{{ t(TEXTS.chairFinishes) }}</p>
</template>
