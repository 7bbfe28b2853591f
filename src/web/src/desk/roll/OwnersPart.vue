<script setup lang="ts">
/** Reveals the names and phone numbers of a flat's owners once the user has chosen a reason. */
import { computed, shallowRef, watch } from 'vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { readMobile } from '../../public/objections/phone.ts';
import { useAction } from '../action.ts';
import { day } from '../calendar.ts';
import { api } from '../client.ts';
import { useCommunity } from '../parts/place.ts';
import { bracketed } from '../words.ts';
import PhoneDialog from './PhoneDialog.vue';
import { FLAT_TEXTS, PURPOSES } from './words.ts';

const { unit, revision } = defineProps<{
  /** The unit's id. */
  unit: string;
  /** Incremented after each correction to trigger a reload, because changing a phone number keeps the unit's id. */
  revision: number;
}>();
const emit = defineEmits<{ corrected: [] }>();

const { community, hasRole, isEditor: mayCorrect } = useCommunity();
const showsPhones = computed(() => hasRole('chair', 'member', 'supervisor'));

const CHANGE_PHONE = bilingual('改手机号', 'Change the number');
const CHANGE_PHONE_HINT = bilingual(
  '要改手机号，请点“核对身份”。',
  'To change a phone number, choose “To verify their identity”.',
);

const details = shallowRef<Schema<'UnitOwners'>>();
let lastPurpose = '';

const [revealOwners, { sending, problem }] = useAction(async (purpose: string) => {
  lastPurpose = purpose;
  details.value = await api.POST('/api/v1/communities/{community}/roll/units/{unit}/look', {
    params: { path: { community, unit } },
    body: { purpose },
  });
});

watch(
  () => revision,
  async () => {
    if (details.value) await revealOwners(lastPurpose);
  },
);

const names = computed(() => details.value?.owners.map(({ name }) => name) ?? []);
/** A correction finds owners by name, so it cannot tell namesakes apart. */
const mayChangePhones = computed(() => mayCorrect.value && new Set(names.value).size === names.value.length);
const editedOwner = shallowRef<Schema<'UnitOwner'>>();

function finishEditing(): void {
  editedOwner.value = undefined;
  emit('corrected');
}
</script>

<template>
  <section class="card">
    <h2>{{ t(showsPhones ? FLAT_TEXTS.people : FLAT_TEXTS.names) }}</h2>
    <FormProblem :problem="problem" />
    <template v-if="details">
      <p v-for="owner in details.owners" :key="owner.name">
        <strong lang="zh-CN">{{ owner.name }}</strong>
        <template v-if="owner.kind === 'organisation'">{{ t(bracketed(FLAT_TEXTS.organisation)) }}</template>
        <template v-for="phone in owner.phones" :key="phone"> · <a :href="`tel:${phone}`">{{ phone }}</a></template>
        <small v-if="showsPhones && owner.phones.length === 0"> · {{ t(FLAT_TEXTS.noPhone) }}</small>
        <small v-if="owner.phone_changed_at">
          · {{ t(FLAT_TEXTS.phoneChanged) }}
          {{ t(day(owner.phone_changed_at)) }}
        </small>
        <small v-if="owner.last_four"> · {{ t(FLAT_TEXTS.lastFour) }} {{ owner.last_four }}</small>
        <small v-if="owner.is_deceased"> · {{ t(FLAT_TEXTS.deceased) }}</small>
        <small v-if="owner.guardian" lang="zh-CN"> · {{ t(FLAT_TEXTS.guardian) }} {{ owner.guardian }}</small>
        <template v-if="mayChangePhones">
          {{ ' ' }}<button type="button" class="small-button" @click="editedOwner = owner">{{ t(CHANGE_PHONE) }}</button>
        </template>
      </p>
      <p v-if="details.representative">
        {{ t(FLAT_TEXTS.representative) }}
        <span lang="zh-CN">{{ details.representative }}</span>
      </p>
    </template>
    <template v-else>
      <p>{{ t(FLAT_TEXTS.purpose) }}</p>
      <p v-if="mayCorrect" class="soft">{{ t(CHANGE_PHONE_HINT) }}</p>
      <p>
        <button
          v-for="purpose in PURPOSES"
          :key="purpose.value"
          type="button"
          class="button"
          :disabled="sending"
          @click="revealOwners(purpose.value)"
        >
          {{ t(purpose.name) }}
        </button>
      </p>
    </template>
    <PhoneDialog
      v-if="editedOwner"
      :community="community"
      :unit="unit"
      :names="names"
      :name="editedOwner.name"
      :mobiles="editedOwner.phones.filter((phone) => readMobile(phone) === phone || phone.startsWith('00'))"
      @close="editedOwner = undefined"
      @done="finishEditing"
    />
  </section>
</template>
