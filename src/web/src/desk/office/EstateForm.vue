<script setup lang="ts">
/** Fields for a community's name, address and jurisdiction, and the date its preparatory group was formed. */
import { computed, useId } from 'vue';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import type { EstateFields } from './estate.ts';
import { describeLegalSources, listNotes, PLACES } from './places.ts';
import { T } from './words.ts';

defineProps<{ wrong: Readonly<Record<string, string>> }>();
const fields = defineModel<EstateFields>({ required: true });
const id = useId();
const legalSources = computed(() => describeLegalSources(fields.value.rules));
</script>

<template>
  <TextField v-model="fields.name" :label="say(T.name)" :most="60" :wrong="wrong['name']" />
  <TextField v-model="fields.address" :label="say(T.address)" :wrong="wrong['address']" />
  <ChoiceField
    v-model="fields.rules"
    class="inline"
    :label="say(T.rules)"
    :choices="PLACES.map(({ value, name }) => ({ value, name: say(name) }))"
    :wrong="wrong['rules']"
  />
  <div role="status">
    <p v-if="legalSources" class="small soft">{{ say(legalSources) }}</p>
    <p v-for="note in listNotes(fields.rules, fields.address)" :key="note.zh" class="panel warn">{{ say(note) }}</p>
  </div>
  <div class="field" :class="{ wrong: wrong['group_formed_on'] }">
    <label :for="id">{{ say(T.formed) }}</label>
    <p :id="`${id}-hint`" class="hint">{{ say(T.formedHint) }}</p>
    <input
      :id="id"
      v-model="fields.formed"
      type="date"
      :aria-describedby="`${id}-hint`"
      :aria-invalid="wrong['group_formed_on'] ? true : undefined"
    />
    <p v-if="wrong['group_formed_on']" class="complaint"
      ><span aria-hidden="true">✗ </span>{{ wrong['group_formed_on'] }}</p
    >
  </div>
</template>
