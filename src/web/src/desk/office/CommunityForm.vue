<script setup lang="ts">
/** Fields for a community's name, address and jurisdiction, and the date its preparatory group was formed. */
import { computed, useId } from 'vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import type { CommunityFields } from './community.ts';
import { describeLegalSources, listNotes, PLACES } from './places.ts';
import { TEXTS } from './words.ts';

defineProps<{ wrong: Readonly<Record<string, string>> }>();
const fields = defineModel<CommunityFields>({ required: true });
const id = useId();
const legalSources = computed(() => describeLegalSources(fields.value.rules));
</script>

<template>
  <TextField v-model="fields.name" :label="t(TEXTS.name)" :most="60" :wrong="wrong['name']" />
  <TextField v-model="fields.address" :label="t(TEXTS.address)" :wrong="wrong['address']" />
  <ChoiceField
    v-model="fields.rules"
    class="inline"
    :label="t(TEXTS.rules)"
    :choices="PLACES.map(({ value, name }) => ({ value, name: t(name) }))"
    :wrong="wrong['rules']"
  />
  <div role="status">
    <p v-if="legalSources" class="small soft">{{ t(legalSources) }}</p>
    <p v-for="note in listNotes(fields.rules, fields.address)" :key="note.zh" class="panel warn">{{ t(note) }}</p>
  </div>
  <div class="field" :class="{ wrong: wrong['group_formed_on'] }">
    <label :for="id">{{ t(TEXTS.formed) }}</label>
    <p :id="`${id}-hint`" class="hint">{{ t(TEXTS.formedHint) }}</p>
    <input
      :id="id"
      v-model="fields.formed"
      type="date"
      :aria-describedby="`${id}-hint`"
      :aria-invalid="wrong['group_formed_on'] ? true : undefined"
    />
    <p v-if="wrong['group_formed_on']" class="complaint">
      <span aria-hidden="true">✗ </span>{{ wrong['group_formed_on'] }}
    </p>
  </div>
</template>
