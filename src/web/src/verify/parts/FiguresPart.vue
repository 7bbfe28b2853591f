<script setup lang="ts">
/** Shows the formal result statements and the totals they are based on. */
import { Scale, Table } from 'lucide';
import FoldPart from '../../base/parts/FoldPart.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { itemNumber, W as VERIFY_TEXTS } from '../words.ts';
import type { RecordView } from '../work/messages.ts';
import ItemPart from './ItemPart.vue';
import TurnoutPart from './TurnoutPart.vue';

defineProps<{ report: RecordView; valid: boolean }>();

const ANNULLED = bilingual('结果已撤销，不再有效。', 'The result was annulled and has no effect.');
</script>

<template>
  <FoldPart v-if="report.items" :title="t(VERIFY_TEXTS.sentences)" :hint="t(VERIFY_TEXTS.law)" :icon="Scale">
    <p v-if="!valid" class="panel bad">{{ t(VERIFY_TEXTS.notRelied) }}</p>
    <template v-for="(item, index) in report.items" :key="index">
      <h3>
        {{ t(itemNumber(index + 1)) }}<span lang="zh-CN">{{ item.title }}</span>
      </h3>
      <p v-if="item.isAnnulled">{{ t(ANNULLED) }}</p>
      <ul v-else class="sentences">
        <li v-for="(sentence, position) in item.sentences" :key="position">{{ t(sentence) }}</li>
      </ul>
    </template>
  </FoldPart>
  <FoldPart :title="t(VERIFY_TEXTS.figures)" :icon="Table">
    <p v-if="!valid" class="panel bad">{{ t(VERIFY_TEXTS.notRelied) }}</p>
    <h3>{{ t(VERIFY_TEXTS.turnout) }}</h3>
    <TurnoutPart :report="report" />
    <ItemPart v-for="(item, index) in report.items" :key="index" :report="report" :item="item" :number="index + 1" />
  </FoldPart>
</template>
