<script setup lang="ts">
/** Shows a button's keyboard shortcut once the user has used the keyboard. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { usesKeyboard } from './keyboard.ts';

defineProps<{ /** The label on the key. */ name: string | number }>();
const PRESS = said('或按 ', 'or press ');
</script>

<template>
  <kbd v-if="usesKeyboard" class="minor">{{ say(PRESS) }}{{ name }}</kbd>
</template>
