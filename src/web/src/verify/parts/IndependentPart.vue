<script setup lang="ts">
/** Who else can check the file, by which commands. */
import { Terminal } from 'lucide';
import { computed } from 'vue';
import type { Edition } from '../../audit/head-counts.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { W } from '../words.ts';

const { kind, file } = defineProps<{ kind: Edition | 'archive'; file: string }>();

/** As a shell reads it. */
const quoted = (name: string): string => (/^\w[\w.-]*$/.test(name) ? name : `'${name.replace(/'/g, "'\\''")}'`);
const theirs = computed(() => {
  const archives = kind === 'full' ? ['people', 'area'] : ['people'];
  const commands =
    kind === 'archive'
      ? ['mkdir archive', `cp ${quoted(file)} archive/`, 'belenios-tool election verify --dir archive']
      : [
          `unzip ${quoted(file)} ${archives.map((name) => `${name}.bel`).join(' ')}`,
          `mkdir ${archives.join(' ')}`,
          ...archives.map((name) => `cp ${name}.bel ${name}/`),
          ...archives.map((name) => `belenios-tool election verify --dir ${name}`),
        ];
  return ['apt install belenios-tool', ...commands].join('\n');
});
</script>

<template>
  <FoldPart :title="say(W.independent)" :icon="Terminal">
    <pre tabindex="0" role="group" :aria-label="say(W.independent)"><code>{{ theirs }}</code></pre>
    <p>{{ say(W.independentHint) }}</p>
    <p>{{ say(W.ours) }}</p>
    <pre tabindex="0" role="group" :aria-label="say(W.ours)"><code>yepiao verify {{ quoted(file) }}</code></pre>
  </FoldPart>
</template>
