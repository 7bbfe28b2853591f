<script setup lang="ts">
/** Asks how a slip was delivered. */
import ChoiceField from '../../base/parts/ChoiceField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { DELIVERY_METHOD_LABELS } from '../roll/words.ts';
import { DELIVERY } from './words.ts';

const METHODS = ['in_person', 'household', 'letterbox', 'post'] as const;
const how = defineModel<Schema<'HandedHow'>>({ required: true });
</script>

<template>
  <ChoiceField
    :model-value="how"
    class="inline"
    :label="t(DELIVERY.how)"
    :choices="METHODS.map((value) => ({ value, name: t(DELIVERY_METHOD_LABELS[value]) }))"
    @update:model-value="how = $event || how"
  />
</template>
