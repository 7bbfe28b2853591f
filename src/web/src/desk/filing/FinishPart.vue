<script setup lang="ts">
/** The poll's last step, taken once the office has accepted the filing. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { readProgress } from '../road/progress.ts';
import StepButton from '../road/StepButton.vue';
import { rolesIn, usePlace } from '../work.ts';
import { T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
defineEmits<{ done: [] }>();
const progressQuery = ask(() => readProgress(community, poll));
const context = usePlace();
</script>

<template>
  <AskedPart
    v-if="rolesIn(context.community.value).includes('chair')"
    v-slot="{ value: progress }"
    :asked="progressQuery"
  >
    <StepButton :progress="progress" main :label="T.finish" @done="$emit('done')" />
  </AskedPart>
  <p v-else>{{ say(T.chairFinishes) }}</p>
</template>
