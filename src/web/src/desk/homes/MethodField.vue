<script setup lang="ts">
/** Asks how a slip was delivered. */
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { DELIVERY_METHOD_LABELS } from '../roll/words.ts';
import { DELIVERY } from './words.ts';

const how = defineModel<Schema<'HandedHow'>>({ required: true });
</script>

<template>
  <ChoiceField
    :model-value="how"
    class="inline"
    :label="t(DELIVERY.how)"
    :choices="toChoices(DELIVERY_METHOD_LABELS)"
    @update:model-value="how = $event || how"
  />
</template>
