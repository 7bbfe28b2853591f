<script setup lang="ts">
/** Shows a button's keyboard shortcut once the user has used the keyboard. */
import { bilingual, t } from '../../i18n/index.ts';
import { usesKeyboard } from './keyboard.ts';

defineProps<{ /** The label on the key. */ name: string | number }>();
const PRESS = bilingual('或按 ', 'or press ');
</script>

<template>
  <kbd v-if="usesKeyboard" class="minor">
    {{ t(PRESS) }}{{ name }}
  </kbd>
</template>
