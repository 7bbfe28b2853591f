<script setup lang="ts">
/** Keeps the first signed tally readable after a ruling has superseded it. */
import { History } from 'lucide';
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FiguresTable from './FiguresTable.vue';
import { T } from './ruling-words.ts';
import { electedOf } from './verdict.ts';

const { poll } = defineProps<{ poll: string }>();
const original = ask(() => fetchJson(`polls/${poll}/result?original=true`));
</script>

<template>
  <FoldPart :icon="History" :title="say(T.original)">
    <AskedPart v-slot="{ value }" :asked="original">
      <template v-for="(item, index) in value.certified.items" :key="index">
        <h3>{{ index + 1 }}. <span lang="zh-CN">{{ item.title }}</span></h3>
        <p v-if="item.type === 'committee' && electedOf(item).length > 0"
          >{{ say(T.originalWinners) }}<span lang="zh-CN">{{ electedOf(item).join('、') }}</span></p
        >
        <FiguresTable :item="item" />
      </template>
      <p>{{ say(T.originalCode) }}<br /><code>{{ value.certificate_digest.replace(/.{8}/g, '$& ') }}</code></p>
      <a class="button" :href="`/api/v1/public/polls/${poll}/certificate.jws?original=true`" download="original.jws">{{
        say(T.originalCertificate)
      }}</a>
    </AskedPart>
  </FoldPart>
</template>
