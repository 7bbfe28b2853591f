<script setup lang="ts">
/** Fields for the new owner's details, and for the flat if it is missing from the roll. */
import { useId } from 'vue';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { USES } from '../roll/words.ts';
import type { OwnerInput } from './owner.ts';
import { AREA_BASES, D } from './words.ts';

defineProps<{
  /** The parent form's fields, which this component edits in place. */
  fields: OwnerInput;
  becomes: string;
  needsCertificate: boolean;
  /** The names of the flat's current owners. */
  holders: readonly string[];
  wrong: Readonly<Record<string, string>>;
}>();
const idNumber = defineModel<string>('idNumber', { required: true });
const id = useId();
</script>

<template>
  <!-- eslint-disable vue/no-mutating-props -- the form's own fields, which are reactive -->
  <div class="details">
    <template v-if="becomes === 'new_unit'">
      <p class="field">
        <label :for="`${id}-use`">{{ say(D.use) }}</label>
        <select :id="`${id}-use`" v-model="fields.use">
          <option v-for="(name, value) in USES" :key="value" :value="value">{{ say(name) }}</option>
        </select>
      </p>
      <TextField v-model="fields.area" :label="say(D.area)" :wrong="wrong['unit/area_centi_m2'] && say(D.areaWrong)" />
      <p class="field">
        <label :for="`${id}-basis`">{{ say(D.areaBasis) }}</label>
        <select :id="`${id}-basis`" v-model="fields.areaBasis">
          <option v-for="basis in AREA_BASES" :key="basis.value" :value="basis.value">{{ say(basis.name) }}</option>
        </select>
      </p>
    </template>
    <p v-if="becomes === 'replaces' && holders.length > 1" class="field">
      <label :for="`${id}-instead`">{{ say(D.insteadOf) }}</label>
      <select :id="`${id}-instead`" v-model="fields.insteadOf">
        <option value="">{{ say(D.everybody) }}</option>
        <option v-for="name in holders" :key="name" :value="name">{{ name }}</option>
      </select>
    </p>
    <TextField
      v-model="idNumber"
      :label="say(D.idNumber)"
      :hint="say(D.idHint)"
      :most="40"
      optional
      :wrong="wrong['id_number'] && say(D.idWrong)"
    />
    <TextField
      v-model="fields.certificate"
      :label="say(needsCertificate ? D.requiredCertificate : D.certificate)"
      :most="60"
      :optional="!needsCertificate"
      :wrong="wrong['certificate']"
    />
    <TextField v-model="fields.share" :label="say(D.share)" :most="60" optional :wrong="wrong['share']" />
    <TextField v-model="fields.guardian" :label="say(D.guardian)" :most="60" optional :wrong="wrong['guardian']" />
  </div>
</template>
