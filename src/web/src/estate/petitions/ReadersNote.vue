<script setup lang="ts">
/** Stands on every screen where somebody gives their name: who reads it, and whom they have to trust. */
import { Eye } from 'lucide';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { T } from './words.ts';
</script>

<template>
  <p class="note warn"><AppIcon :icon="Eye" /><span><b>{{ say(T.notSecret) }}</b> {{ say(T.readers) }} {{ say(T.operator) }}</span></p>
</template>
