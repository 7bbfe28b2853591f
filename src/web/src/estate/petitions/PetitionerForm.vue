<script setup lang="ts">
/** An owner shows who they are for a petition. Without a roll they state their phone and area too. */
import { computed, reactive, ref } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { path } from '../estate.ts';
import type { Claim, Proof } from '../parts/owner.ts';
import OwnerForm from '../parts/OwnerForm.vue';
import { parseArea } from './stated.ts';
import { T } from './words.ts';

const { hasRoll, codePath, submit } = defineProps<{
  hasRoll: boolean;
  /** Where the code is asked for, below the estate's path. */
  codePath: 'petition-code' | `petitions/${string}/code`;
  label: string;
  /** What to do if the roll's phone gets no code. */
  advice: string;
  submit: (proof: object, key: Form['key']) => Promise<void>;
}>();

const stated = reactive({ phone: '', area: '' });
const forget = keepDraft(`${codePath}.stated`, stated);
const isChecked = ref(false);
const area = computed(() => parseArea(stated.area));
const toOwner = ({ unit, name }: Claim): object => ({ unit, name, ...(hasRoll ? {} : { phone: stated.phone.trim(), area: area.value }) });

function check(): boolean {
  isChecked.value = true;
  return hasRoll || area.value !== undefined;
}

function sendCode(claim: Claim, key: Form['key']) {
  const body = toOwner(claim);
  return fetchJson(path(codePath), { body, headers: key(body) });
}

async function prove(proof: Proof, key: Form['key']): Promise<void> {
  await submit({ owner: toOwner(proof), challenge: proof.challenge, code: proof.code }, key);
  forget();
}
</script>

<template>
  <OwnerForm :draft="codePath" :label="label" :send-code="sendCode" :submit="prove" :check="check" :phone="hasRoll ? undefined : stated.phone">
    <template #default="{ wrong }">
      <slot />
      <template v-if="!hasRoll">
        <TextField v-model="stated.phone" type="tel" inputmode="tel" autocomplete="tel" :label="say(T.phone)" :most="20" :wrong="wrong['phone']" />
        <TextField v-model="stated.area" :label="say(T.area)" :hint="say(T.areaHint)" :most="20" :wrong="isChecked && area === undefined ? say(T.notArea) : wrong['area']" />
      </template>
    </template>
    <template #after><slot name="after" /></template>
    <template #no-code>
      <p>{{ say(T.spacing) }}</p>
      <p v-if="hasRoll">{{ advice }}</p>
    </template>
  </OwnerForm>
</template>
