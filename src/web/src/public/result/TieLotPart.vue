<script setup lang="ts">
/** The lot of a tie. There is none where the rules have the owners vote again, and before it is announced. */
import { json } from '../../base/api.ts';
import { ask, orNone, type Schema } from '../../base/asked.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { path } from '../poll.ts';
import type { Committee } from './shape.ts';
import TieLotView from './TieLotView.vue';

defineProps<{ item: Committee }>();
const asked = ask(() => orNone(json<Schema<'TieLot'>>(path('tie-lot'))));
</script>

<template>
  <AskedPart v-slot="{ value: lot }" :asked="asked">
    <TieLotView v-if="lot" :lot="lot" :item="item" />
  </AskedPart>
</template>
