<script setup lang="ts">
/** Stands on every screen where somebody gives their name: who reads it, and whom they have to trust. In full on the first, briefly on the others. */
import { Eye } from 'lucide';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { T } from './words.ts';

defineProps<{ isBrief?: boolean }>();
</script>

<template>
  <p v-if="isBrief" class="small"><b>{{ say(T.notSecret) }}</b> {{ say(T.readersInBrief) }} <b>{{ say(T.hiddenInBrief) }}</b></p>
  <p v-else class="note warn"><AppIcon :icon="Eye" /><span><b>{{ say(T.hidden) }}</b><br /><b>{{ say(T.notSecret) }}</b> {{ say(T.readers) }} {{ say(T.operator) }}</span></p>
</template>
