<script setup lang="ts">
/** Says who took a text down, when and why, and who can still read it or has put it back. */
import { said } from '../../audit/said.ts';
import { say } from '../lang.ts';
import { describeRestoration, describeTakeDown, type TakeDownMark } from '../take-down.ts';

defineProps<{ mark: TakeDownMark | undefined }>();
const RETENTION_NOTE = said(
  '原来的内容，街道和社区三年内可以查看。',
  ' Supervisors can read the original for three years.',
);
</script>

<template>
  <p v-if="mark?.put_back" class="small soft"
    >{{ mark.undone ? say(describeTakeDown(mark)) : '' }}{{ say(describeRestoration(mark.put_back)) }}</p
  >
  <!-- Take-downs with no recorded role date from before originals were retained. -->
  <p v-if="mark && !mark.undone" :class="mark.scope === 'replaced' ? 'small soft' : 'panel warn'"
    >{{ say(describeTakeDown(mark)) }}{{ mark.by === 'staff' ? '' : say(RETENTION_NOTE) }}</p
  >
</template>
