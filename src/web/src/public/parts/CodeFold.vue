<script setup lang="ts">
/** Shows a document's digest in a collapsed section, since few users compare it with the posted notice. */
import { Hash } from 'lucide';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';

defineProps<{ name: Said; code: string }>();
const HOW = said('和纸质公告上印的相同，就说明内容没有改过。', 'If it matches the posted notice, nothing was changed.');
</script>

<template>
  <FoldPart :title="say(name)" :icon="Hash">
    <p class="small soft">{{ say(HOW) }}</p>
    <code class="digest">{{ code }}</code>
  </FoldPart>
</template>
