<script setup lang="ts">
/** Shows how the rules of a new poll differ from the jurisdiction's defaults. */
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { KEYS } from '../../public/items/words.ts';
import { describeRuleValue } from '../items/rules.ts';
import { COLON } from '../words.ts';
import { TEXTS } from './words.ts';

defineProps<{ rules: Schema<'EstateRules'> }>();
const describeRule = ({ key, value }: Schema<'Rule'>): string =>
  t(KEYS[key] ?? bilingual(key, key)) + t(COLON) + t(describeRuleValue(key, value));
</script>

<template>
  <p>{{ t(rules.changes.length === 0 ? TEXTS.rulesUsual : rules.saved ? TEXTS.rulesSaved : TEXTS.rulesLast) }}</p>
  <p v-for="rule in rules.changes" :key="rule.key">{{ describeRule(rule) }}</p>
  <div v-if="rules.dropped.length > 0" class="panel warn">
    <p>{{ t(TEXTS.rulesDropped) }}</p>
    <p v-for="rule in rules.dropped" :key="rule.key">{{ describeRule(rule) }}</p>
  </div>
</template>
