<script setup lang="ts">
/** Shows how the rules of a new poll differ from the jurisdiction's defaults. */
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { KEYS } from '../../public/items/words.ts';
import { describeRuleValue } from '../items/rules.ts';
import { COLON } from '../words.ts';
import { T } from './words.ts';

defineProps<{ rules: Schema<'EstateRules'> }>();
const describeRule = ({ key, value }: Schema<'Rule'>): string =>
  say(KEYS[key] ?? said(key, key)) + say(COLON) + say(describeRuleValue(key, value));
</script>

<template>
  <p>{{ say(rules.changes.length === 0 ? T.rulesUsual : rules.saved ? T.rulesSaved : T.rulesLast) }}</p>
  <p v-for="rule in rules.changes" :key="rule.key">{{ describeRule(rule) }}</p>
  <div v-if="rules.dropped.length > 0" class="panel warn">
    <p>{{ say(T.rulesDropped) }}</p>
    <p v-for="rule in rules.dropped" :key="rule.key">{{ describeRule(rule) }}</p>
  </div>
</template>
