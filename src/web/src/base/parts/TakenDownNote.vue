<script setup lang="ts">
/** Says who took a text down, when and why, and who can still read it or has put it back. */
import { bilingual, t } from '../../i18n/index.ts';
import { describeRestoration, describeTakeDown, type TakeDownMark } from '../take-down.ts';

defineProps<{ mark: TakeDownMark | undefined }>();
const RETENTION_NOTE = bilingual(
  '原来的内容，街道和社区三年内可以查看。',
  ' Supervisors can read the original for three years.',
);
</script>

<template>
  <p v-if="mark?.put_back" class="small soft">
    {{ mark.undone ? t(describeTakeDown(mark)) : '' }}{{ t(describeRestoration(mark.put_back)) }}
  </p>
  <!-- Take-downs with no recorded role date from before originals were retained. -->
  <p v-if="mark && !mark.undone" :class="mark.scope === 'replaced' ? 'small soft' : 'panel warn'">
    {{ t(describeTakeDown(mark)) }}{{ mark.by === 'staff' ? '' : t(RETENTION_NOTE) }}
  </p>
</template>
