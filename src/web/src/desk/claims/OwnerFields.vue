<script setup lang="ts">
/** Fields for the new owner's details, and for the flat if it is missing from the roll. */
import { useId } from 'vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { USES } from '../roll/words.ts';
import type { OwnerInput } from './owner.ts';
import { AREA_BASES, DECISION_TEXTS } from './words.ts';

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
      <TextField v-model="fields.area" :label="t(DECISION_TEXTS.area)" :wrong="wrong['unit/area_centi_m2']" />
      <p class="field">
        <label :for="`${id}-use`">{{ t(DECISION_TEXTS.use) }}</label>
        <select :id="`${id}-use`" v-model="fields.use">
          <option v-for="(name, value) in USES" :key="value" :value="value">{{ t(name) }}</option>
        </select>
      </p>
      <p class="field whole-row">
        <label :for="`${id}-basis`">{{ t(DECISION_TEXTS.areaBasis) }}</label>
        <select :id="`${id}-basis`" v-model="fields.areaBasis">
          <option v-for="basis in AREA_BASES" :key="basis.value" :value="basis.value">{{ t(basis.name) }}</option>
        </select>
      </p>
    </template>
    <p v-if="becomes === 'replaces' && holders.length > 1" class="field whole-row">
      <label :for="`${id}-instead`">{{ t(DECISION_TEXTS.insteadOf) }}</label>
      <select :id="`${id}-instead`" v-model="fields.insteadOf">
        <option value="">{{ t(DECISION_TEXTS.everybody) }}</option>
        <option v-for="name in holders" :key="name" :value="name">{{ name }}</option>
      </select>
    </p>
    <TextField
      v-model="idNumber"
      class="whole-row"
      :label="t(DECISION_TEXTS.idNumber)"
      :hint="t(DECISION_TEXTS.idHint)"
      :most="40"
      optional
      :wrong="wrong['id_number']"
    />
    <TextField
      v-model="fields.certificate"
      class="whole-row"
      :label="t(needsCertificate ? DECISION_TEXTS.requiredCertificate : DECISION_TEXTS.certificate)"
      :most="60"
      :optional="!needsCertificate"
      :wrong="wrong['certificate']"
    />
    <TextField v-model="fields.share" :label="t(DECISION_TEXTS.share)" :most="60" optional :wrong="wrong['share']" />
    <TextField
      v-model="fields.guardian"
      :label="t(DECISION_TEXTS.guardian)"
      :most="60"
      optional
      :wrong="wrong['guardian']"
    />
  </div>
</template>
