<script setup lang="ts">
/** A link to the issue form. It is on the first screen because most owners scan the QR code to report a fault, such as a leak. */
import { ChevronRight, Wrench } from 'lucide';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { T } from './words.ts';

defineOptions({ inheritAttrs: false });
</script>

<template>
  <div class="card lines">
    <a class="go" href="#/issues/new"><AppIcon :icon="Wrench" /><b class="grow">{{ say(T.reportOrRaise) }}</b><AppIcon :icon="ChevronRight" /></a>
  </div>
</template>
