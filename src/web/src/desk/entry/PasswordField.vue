<script setup lang="ts">
/** A password field with an option to show the text, which helps slow typists avoid mistakes. */
import { ref, useId } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';

defineProps<{
  label: string;
  autocomplete: 'current-password' | 'new-password';
  hint?: string;
  wrong?: string | undefined;
}>();
const password = defineModel<string>({ required: true });
const visible = ref(false);
const id = useId();
const SHOW = bilingual('显示密码', 'Show the password');
</script>

<template>
  <div class="field" :class="{ wrong }">
    <label :for="id">{{ label }}</label>
    <p v-if="hint" :id="`${id}-hint`" class="hint">{{ hint }}</p>
    <input
      :id="id"
      v-model="password"
      :type="visible ? 'text' : 'password'"
      :autocomplete="autocomplete"
      maxlength="1000"
      required
      :aria-invalid="wrong ? true : undefined"
      :aria-describedby="wrong ? `${id}-wrong` : hint ? `${id}-hint` : undefined"
    />
    <label class="tick">
      <input v-model="visible" type="checkbox" />{{ t(SHOW) }}
    </label>
    <p v-if="wrong" :id="`${id}-wrong`" class="complaint">
      <span aria-hidden="true">✗ </span>{{ wrong }}
    </p>
  </div>
</template>
