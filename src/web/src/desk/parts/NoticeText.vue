<script setup lang="ts">
/** A notice as owners read it on the board. */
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
/** What people have to fill in before it is frozen. */
const GAP = /(【请填写[^】]*】)/;
</script>

<template>
  <article class="paper" lang="zh-CN" tabindex="0">
    <p class="issuer">{{ signature }}</p>
    <!-- No headings: the paper is quoted, and its titles are none of this page. -->
    <p class="title">{{ findPart(parts, 'title') }}</p>
    <p v-for="(line, at) in listLines(kind, parts)" :key="at" :class="`as-${line.role}`">
      <template v-for="(piece, index) in line.text.split(GAP)" :key="index"
        ><mark v-if="GAP.test(piece)">{{ piece }}</mark><template v-else>{{ piece }}</template></template
      >
    </p>
    <p class="end">{{ signature }}<br />{{ findPart(parts, 'date') }}</p>
  </article>
</template>
