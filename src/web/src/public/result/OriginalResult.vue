<script setup lang="ts">
/** Keeps the first signed tally readable after a ruling has superseded it. */
import { History } from 'lucide';
import { fetchJson } from '../../base/api.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery } from '../../base/query.ts';
import type { Struck } from '../../base/struck.ts';
import { t } from '../../i18n/index.ts';
import { listCurrentItems } from './current.ts';
import FiguresTable from './FiguresTable.vue';
import { TEXTS } from './ruling-words.ts';

const { poll } = defineProps<{ poll: string; struck: readonly Struck[] }>();
const original = useQuery(() => fetchJson(`polls/${poll}/result?original=true`));
</script>

<template>
  <FoldPart :icon="History" :title="t(TEXTS.original)">
    <AskedPart v-slot="{ value }" :asked="original">
      <template v-for="({ item, elected }, index) in listCurrentItems(value, null)" :key="index">
        <h3>{{ index + 1 }}. <span lang="zh-CN">{{ item.title }}</span></h3>
        <p v-if="elected.length > 0">
          {{ t(TEXTS.originalWinners) }}<span lang="zh-CN">{{ elected.join('、') }}</span>
        </p>
        <FiguresTable :item="item" :struck="struck" />
      </template>
      <p>
        {{ t(TEXTS.originalCode) }}<br />
        <code>{{ value.certificate_digest.replace(/.{8}/g, '$& ') }}</code>
      </p>
      <a class="button" :href="`/api/v1/public/polls/${poll}/certificate.jws?original=true`" download="original.jws">
        {{ t(TEXTS.originalCertificate) }}
      </a>
    </AskedPart>
  </FoldPart>
</template>
