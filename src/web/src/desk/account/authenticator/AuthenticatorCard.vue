<script setup lang="ts">
/** Shows whether the account has an authenticator app, and lets the user add or remove one. */
import { ref } from 'vue';
import type { Schema } from '../../../base/query.ts';
import { t } from '../../../i18n/index.ts';
import { findSecondFactor } from '../codes.ts';
import AddDialog from './AddDialog.vue';
import RemoveDialog from './RemoveDialog.vue';
import { TEXTS } from './words.ts';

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
    <h2>{{ t(TEXTS.heading) }}</h2>
    <template v-if="security.recovery_codes_left === undefined">
      <p>{{ t(TEXTS.why) }}</p>
      <button type="button" class="button" @click="dialog = 'add'">{{ t(TEXTS.add) }}</button>
    </template>
    <template v-else>
      <p>{{ t(TEXTS.isOn(security.recovery_codes_left)) }}</p>
      <button type="button" class="button" @click="dialog = 'remove'">{{ t(TEXTS.remove) }}</button>
    </template>
  </section>
  <AddDialog v-if="dialog === 'add'" :factor="findSecondFactor(security)" @close="close" />
  <RemoveDialog v-if="dialog === 'remove'" @close="close" @done="close" />
</template>
