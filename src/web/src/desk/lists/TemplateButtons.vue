<script setup lang="ts">
/** A button for each template of a new list. */
import { say } from '../../base/lang.ts';
import '../next-vote/next-vote.css';
import { emptyList, TEMPLATES, type ListFields } from './form.ts';
import { T } from './words.ts';

defineEmits<{ pick: [text: ListFields] }>();
</script>

<template>
  <section class="card">
    <h2>{{ say(T.chooseTemplate) }}</h2>
    <p class="soft">{{ say(T.notSecret) }}</p>
    <div class="templates">
      <button
        v-for="(template, key) in TEMPLATES"
        :key="key"
        type="button"
        @click="$emit('pick', { ...emptyList(), ...template.fill() })"
      >
        <strong>{{ say(template.name) }}</strong>
        <small>{{ say(template.use) }}</small>
      </button>
    </div>
  </section>
</template>
