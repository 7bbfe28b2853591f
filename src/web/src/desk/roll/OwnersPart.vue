<script setup lang="ts">
/** Names and phones of a flat's owners, after a click that says why. */
import { computed, shallowRef, watch } from 'vue';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { readMobile } from '../../public/objections/phone.ts';
import { day } from '../calendar.ts';
import { api, read } from '../client.ts';
import { bracketed } from '../words.ts';
import PhoneDialog from './PhoneDialog.vue';
import { F, PURPOSES } from './words.ts';

const { community, unit, phones, mayCorrect, revision } = defineProps<{
  community: string;
  /** The unit's id. */
  unit: string;
  /** Whether the reader gets more than the names. */
  phones: boolean;
  mayCorrect: boolean;
  /** Grows with each correction of the unit. A new number does not change its id. */
  revision: number;
}>();
const emit = defineEmits<{ corrected: [] }>();
const CHANGE_PHONE = said('改手机号', 'Change the number');
const TO_CHANGE = said('要改手机号，请点“核对身份”。', 'To change a phone number, choose “To check who they are”.');
const shown = shallowRef<Schema<'UnitOwners'>>();
const { sending, problem, send } = useForm();
let lastPurpose = '';
const look = (purpose: string): Promise<void> =>
  send(async () => {
    lastPurpose = purpose;
    shown.value = await read(
      api.POST('/api/v1/communities/{community}/roll/units/{unit}/look', {
        params: { path: { community, unit } },
        body: { purpose },
      }),
    );
  });
watch(
  () => revision,
  async () => {
    if (shown.value) await look(lastPurpose);
  },
);

const names = computed(() => shown.value?.owners.map(({ name }) => name) ?? []);
/** A correction finds owners by name, so it cannot tell namesakes apart. */
const mayChangePhones = computed(() => mayCorrect && new Set(names.value).size === names.value.length);
const edited = shallowRef<Schema<'UnitOwner'>>();
function finishEditing(): void {
  edited.value = undefined;
  emit('corrected');
}
</script>

<template>
  <section class="card">
    <h2>{{ say(phones ? F.people : F.names) }}</h2>
    <FormProblem :problem="problem" />
    <template v-if="shown">
      <p v-for="owner in shown.owners" :key="owner.name">
        <strong lang="zh-CN">{{ owner.name }}</strong>
        <template v-if="owner.kind === 'organisation'">{{ say(bracketed(F.organisation)) }}</template>
        <template v-for="phone in owner.phones" :key="phone"> · <a :href="`tel:${phone}`">{{ phone }}</a></template>
        <small v-if="phones && owner.phones.length === 0"> · {{ say(F.noPhone) }}</small>
        <small v-if="owner.phone_changed_at"> · {{ say(F.phoneChanged) }} {{ say(day(owner.phone_changed_at)) }}</small>
        <small v-if="owner.last_four"> · {{ say(F.lastFour) }} {{ owner.last_four }}</small>
        <small v-if="owner.guardian" lang="zh-CN"> · {{ say(F.guardian) }} {{ owner.guardian }}</small>
        <template v-if="mayChangePhones"
          >{{ ' '
          }}<button type="button" class="small-button" @click="edited = owner">{{
            say(CHANGE_PHONE)
          }}</button></template
        >
      </p>
      <p v-if="shown.representative"
        >{{ say(F.representative) }} <span lang="zh-CN">{{ shown.representative }}</span></p
      >
    </template>
    <template v-else>
      <p>{{ say(F.purpose) }}</p>
      <p v-if="mayCorrect" class="soft">{{ say(TO_CHANGE) }}</p>
      <p>
        <button
          v-for="own in PURPOSES"
          :key="own.value"
          type="button"
          class="button"
          :disabled="sending"
          @click="look(own.value)"
          >{{
            say(own.name)
          }}</button
        >
      </p>
    </template>
    <PhoneDialog
      v-if="edited"
      :community="community"
      :unit="unit"
      :names="names"
      :name="edited.name"
      :mobiles="edited.phones.filter((phone) => readMobile(phone) === phone || phone.startsWith('00'))"
      @close="edited = undefined"
      @done="finishEditing"
    />
  </section>
</template>
