<script setup lang="ts">
/** Shows a notice as it will appear on the notice board. */
import { computed } from 'vue';
import { findPart, listLines, type NoticePart } from '../../base/notice.ts';
import { withRelay, type Enterer } from '../../base/relay.ts';

const { parts, relayedBy } = defineProps<{
  kind: string;
  parts: readonly NoticePart[];
  relayedBy?: Enterer | undefined;
}>();
const signature = computed(() => {
  const body = findPart(parts, 'signature');
  return withRelay({ zh: body, en: body }, relayedBy).zh;
});
/** Matches the placeholders that must be filled in before the notice is finalised. */
const GAP = /(【请填写[^】]*】)/;
</script>

<template>
  <article class="paper" lang="zh-CN" tabindex="0">
    <p class="issuer">{{ signature }}</p>
    <!-- The notice's titles are not headings, because they are not part of this page's outline. -->
    <p class="title">{{ findPart(parts, 'title') }}</p>
    <p v-for="(line, lineIndex) in listLines(kind, parts)" :key="lineIndex" :class="`as-${line.role}`">
      <template v-for="(piece, index) in line.text.split(GAP)" :key="index">
        <mark v-if="GAP.test(piece)">{{ piece }}</mark>
        <template v-else>{{ piece }}</template>
      </template>
    </p>
    <p class="end">
      {{ signature }}<br />{{ findPart(parts, 'date') }}
    </p>
  </article>
</template>
