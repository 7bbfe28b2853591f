<script setup lang="ts">
/** The last step of a nomination. It comes before the receipt, because whoever has read "received" stops. */
import { onMounted, ref, useTemplateRef } from 'vue';
import { say } from '../../base/lang.ts';
import type { Kept } from '../parts/kept.ts';
import PhotoPart from './PhotoPart.vue';
import { W } from './words.ts';

defineProps<{ kept: Kept }>();
defineEmits<{ finished: [] }>();
const isThere = ref(false);
const heading = useTemplateRef<HTMLElement>('heading');
onMounted(() => heading.value?.focus());
</script>

<template>
  <h2 ref="heading" tabindex="-1">{{ say(W.lastStep) }}</h2>
  <div class="card"><PhotoPart :kept="kept" :is-there="isThere" @added="isThere = true" /></div>
  <div class="foot">
    <button type="button" class="button" :class="{ main: isThere }" @click="$emit('finished')">{{
      say(isThere ? W.finish : W.photoLater)
    }}</button>
  </div>
</template>
