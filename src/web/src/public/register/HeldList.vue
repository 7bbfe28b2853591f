<script setup lang="ts">
/** Asks which owner is using a phone that several have registered on. */
import { UserPlus } from 'lucide';
import { useHead } from '../../base/frame.ts';
import GoRow from '../../base/parts/GoRow.vue';
import { bilingual, t } from '../../i18n/index.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import HeldRow from './HeldRow.vue';
import { MAX_HELD, type Registry } from './registry.ts';
import { TEXTS } from './words.ts';

defineProps<{ registry: Registry; isFull: boolean }>();
defineEmits<{ choose: [number: string]; start: [] }>();

const WHO = bilingual('您是哪一位？', 'Who are you?');
const FULL = bilingual(`一部手机最多登记 ${MAX_HELD} 位业主`, `A phone holds up to ${MAX_HELD} owners`);
const MAKE_ROOM = bilingual(
  '请换一部手机登记。也可以点开下面的一位，从这部手机移除。',
  'Please register on another phone, or open one of these and remove it from this phone.',
);

useHead(() => ({ title: TEXTS.title }));
</script>

<template>
  <div class="task register">
    <FocusedHeading :key="String(isFull)">{{ t(isFull ? FULL : WHO) }}</FocusedHeading>
    <p v-if="isFull">{{ t(MAKE_ROOM) }}</p>
    <div class="card lines register-held">
      <HeldRow
        v-for="held in registry.held"
        :key="held.number"
        :registration="held"
        @click="$emit('choose', held.number)"
      />
      <GoRow v-if="!isFull" :icon="UserPlus" :label="TEXTS.another" @click="$emit('start')" />
    </div>
  </div>
</template>
