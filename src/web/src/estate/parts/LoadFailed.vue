<script setup lang="ts">
/**
 * Shown when the code of a screen or card fails to load. It offers a reload, because browsers do not retry a failed
 * import.
 */
import { say } from '../../base/lang.ts';
import { W } from '../words.ts';

defineOptions({ inheritAttrs: false });

function reload(): void {
  location.reload();
}
</script>

<template>
  <div class="panel bad" role="alert">
    <p>{{ say(W.loadFailed) }}</p>
    <button type="button" class="button" @click="reload">{{ say(W.reload) }}</button>
  </div>
</template>
