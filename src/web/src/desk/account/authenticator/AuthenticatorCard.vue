<script setup lang="ts">
/** Shows whether the account has an authenticator app, and lets the user add or remove one. */
import { ref } from 'vue';
import type { Schema } from '../../../base/asked.ts';
import { say } from '../../../base/lang.ts';
import { findSecondFactor } from '../codes.ts';
import AddDialog from './AddDialog.vue';
import RemoveDialog from './RemoveDialog.vue';
import { T } from './words.ts';

defineProps<{ security: Schema<'AccountSecurity'> }>();
const emit = defineEmits<{ changed: [] }>();

const dialog = ref<'add' | 'remove'>();

function close(): void {
  dialog.value = undefined;
  emit('changed');
}
</script>

<template>
  <section class="card">
    <h2>{{ say(T.heading) }}</h2>
    <template v-if="security.recovery_codes_left === undefined">
      <p>{{ say(T.why) }}</p>
      <button type="button" class="button" @click="dialog = 'add'">{{ say(T.add) }}</button>
    </template>
    <template v-else>
      <p>{{ say(T.isOn(security.recovery_codes_left)) }}</p>
      <button type="button" class="button" @click="dialog = 'remove'">{{ say(T.remove) }}</button>
    </template>
  </section>
  <AddDialog v-if="dialog === 'add'" :factor="findSecondFactor(security)" @close="close" />
  <RemoveDialog v-if="dialog === 'remove'" @close="close" />
</template>
