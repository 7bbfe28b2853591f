<script setup lang="ts">
/** Asks what a question about the property company decides, or how a cost is divided. */
import { isShared } from '../../base/money.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import SelectField from '../../base/parts/SelectField.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { COMPANY_DECISIONS, SHARE_BASES, type CompanyDecision, type ShareBasis } from './meaning.ts';

const TEXTS = {
  decision: bilingual('这一项定的是什么', 'What this item decides'),
  decisionHint: bilingual(
    '通过以后，系统按这个提醒下一步。',
    'If it passes, you will be reminded of the steps that follow.',
  ),
  basis: bilingual('费用怎么分到各户', 'How the cost is divided'),
  agreementHint: bilingual(
    '请在下面附上约定的表。系统不再算各户出多少。',
    'Attach the agreed table below. Each flat’s share of the cost will not be calculated automatically.',
  ),
};

const { subject, wrong } = defineProps<{
  subject: string;
  /** Returns the validation error for a field. */
  wrong: (field: string) => string | undefined;
}>();
const decision = defineModel<CompanyDecision>('decision', { required: true });
const basis = defineModel<ShareBasis>('basis', { required: true });
</script>

<template>
  <SelectField
    v-if="subject === 'property_company'"
    v-model="decision"
    :label="t(TEXTS.decision)"
    :hint="t(TEXTS.decisionHint)"
  >
    <option v-for="(name, value) in COMPANY_DECISIONS" :key="value" :value="value">{{ t(name) }}</option>
  </SelectField>
  <template v-else-if="isShared(subject)">
    <ChoiceField
      v-model="basis"
      class="inline"
      :label="t(TEXTS.basis)"
      :choices="toChoices(SHARE_BASES)"
      :wrong="wrong('meaning/share_basis')"
    />
    <p v-if="basis === 'agreement'" class="panel">{{ t(TEXTS.agreementHint) }}</p>
  </template>
</template>
