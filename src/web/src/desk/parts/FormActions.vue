<script setup lang="ts">
/** A form's submit and cancel buttons. */
import { t } from '../../i18n/index.ts';
import { DESK_TEXTS } from '../words.ts';

defineProps<{ label: string; disabled: boolean }>();
defineEmits<{ cancel: [] }>();
</script>

<template>
  <div class="actions">
    <button type="submit" class="button main" :disabled="disabled">{{ label }}</button>
    <button type="button" class="button" @click="$emit('cancel')">{{ t(DESK_TEXTS.cancel) }}</button>
  </div>
</template>
