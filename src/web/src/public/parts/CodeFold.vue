<script setup lang="ts">
/** Shows a document's digest in a collapsed section, since few users compare it with the posted notice. */
import { Hash } from 'lucide';
import FoldPart from '../../base/parts/FoldPart.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';

defineProps<{
  name: Bilingual;
  code: string;
  /** What to compare the code with, if no notice prints it. */
  hint?: Bilingual;
}>();
const HOW = bilingual(
  '和纸质公告上印的相同，就说明内容没有改过。',
  'If it matches the posted notice, nothing was changed.',
);
</script>

<template>
  <FoldPart :title="t(name)" :icon="Hash">
    <p class="small soft">{{ t(hint ?? HOW) }}</p>
    <code class="digest">{{ code }}</code>
  </FoldPart>
</template>
