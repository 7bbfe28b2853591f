<script setup lang="ts">
/** A button for each template of a new list. */
import { t } from '../../i18n/index.ts';
import '../next-vote/next-vote.css';
import { emptyList, TEMPLATES, type ListFields } from './form.ts';
import { TEXTS } from './words.ts';

defineEmits<{ pick: [text: ListFields] }>();
</script>

<template>
  <section class="card">
    <h2>{{ t(TEXTS.chooseTemplate) }}</h2>
    <p class="soft">{{ t(TEXTS.notSecret) }}</p>
    <div class="templates">
      <button
        v-for="(template, key) in TEMPLATES"
        :key="key"
        type="button"
        @click="$emit('pick', { ...emptyList(), ...template.fill() })"
      >
        <strong>{{ t(template.name) }}</strong>
        <small>{{ t(template.use) }}</small>
      </button>
    </div>
  </section>
</template>
