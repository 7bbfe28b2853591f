<script setup lang="ts">
/** Shows the formal result statements and the totals they are based on. */
import { Scale, Table } from 'lucide';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { itemNumber, W } from '../words.ts';
import type { RecordView } from '../work/messages.ts';
import ItemPart from './ItemPart.vue';
import TurnoutPart from './TurnoutPart.vue';

defineProps<{ report: RecordView; valid: boolean }>();

const ANNULLED = said('结果已撤销，不再有效。', 'The result was annulled and has no effect.');
</script>

<template>
  <FoldPart v-if="report.items" :title="say(W.sentences)" :hint="say(W.law)" :icon="Scale">
    <p v-if="!valid" class="panel bad">{{ say(W.notRelied) }}</p>
    <template v-for="(item, index) in report.items" :key="index">
      <h3>{{ say(itemNumber(index + 1)) }}<span lang="zh-CN">{{ item.title }}</span></h3>
      <p v-if="item.isAnnulled">{{ say(ANNULLED) }}</p>
      <ul v-else class="sentences">
        <li v-for="(sentence, position) in item.sentences" :key="position">{{ say(sentence) }}</li>
      </ul>
    </template>
  </FoldPart>
  <FoldPart :title="say(W.figures)" :icon="Table">
    <p v-if="!valid" class="panel bad">{{ say(W.notRelied) }}</p>
    <h3>{{ say(W.turnout) }}</h3>
    <TurnoutPart :report="report" />
    <ItemPart v-for="(item, index) in report.items" :key="index" :item="item" :number="index + 1" />
  </FoldPart>
</template>
