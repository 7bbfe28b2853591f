<script setup lang="ts">
/** Edits the value of a rule and records the basis for the change. */
import { computed, reactive, ref, useId } from 'vue';
import { KNOWN, sourceSaid } from '../../base/known-rules.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import SelectField from '../../base/parts/SelectField.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import type { Place } from '../office/places.ts';
import FormDialog from '../parts/FormDialog.vue';
import { COLON, DESK_TEXTS } from '../words.ts';
import { describeRuleValue, nameRule } from './rules.ts';
import { describeLegalLeeway, listValues, NUMBERS, ID_METHODS, PROXIES, SEATS } from './variants.ts';

const { rule, place, save } = defineProps<{
  rule: Schema<'Rule'>;
  place: Place | undefined;
  save: (variant: Schema<'Variant'>) => Promise<void>;
}>();
const id = useId();
const { value, key } = rule;

const choices = listValues(key, place);
const localPractice = KNOWN[key];
const legalLeeway = rule.basis === 'L' ? describeLegalLeeway(rule, place) : undefined;
const chosen = ref(String(value));
const proofs = ref<string[]>(Array.isArray(value) ? value.map(String) : []);
/** The values of a compound rule, which can include numbers, a unit and a flag. */
const parts = reactive<Record<string, unknown>>(
  typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {},
);
const numericValue = ref(typeof value === 'number' ? value : 0);

/** The rule's numeric fields in display order, with the minimum before the maximum. */
const numbers = Object.keys(NUMBERS).filter((name) => typeof parts[name] === 'number');
const limits = (name: string): { name: Bilingual; least: number; most: number; step?: number } => {
  const range = NUMBERS[name] ?? { name: bilingual(name, name), least: 0, most: 10_000 };
  return key === 'seats' && (name === 'min' || name === 'max') ? { ...range, ...SEATS } : range;
};

const result = computed((): unknown => {
  if (choices) return chosen.value === 'true' ? true : chosen.value === 'false' ? false : chosen.value;
  if (Array.isArray(value)) return ID_METHODS.filter((proof) => proofs.value.includes(proof));
  return typeof value === 'number' ? numericValue.value : { ...parts };
});

const basis = ref<Schema<'VariantBasis'> | ''>('');
const source = ref('');
const isMethodMissing = ref(false);
async function submit(): Promise<void> {
  isMethodMissing.value = Array.isArray(value) && proofs.value.length === 0;
  if (basis.value && !isMethodMissing.value)
    await save({ key, value: result.value, basis: basis.value, source: source.value.trim() });
}

const TEXTS = {
  now: bilingual('现在：', 'Current value: '),
  known: bilingual('各地怎么定：', 'Elsewhere: '),
  unit: bilingual('怎么算', 'Counted as'),
  days: bilingual('自然天', 'days'),
  working: bilingual('工作日', 'working days'),
  elections: bilingual('选举业委会时也可以延期', 'Also allow extensions in committee elections'),
  proofs: bilingual('可以用哪几种', 'Allowed methods'),
  oneProof: bilingual('至少选一种。', 'Choose at least one.'),
  basis: bilingual('有没有明文规定？', 'Is there a written rule?'),
  text: bilingual('有：本地规定或者议事规则', 'Yes: a local rule, or the rules of procedure'),
  agreed: bilingual('没有：召集人商量定的', 'No: the convener decided it'),
  source: bilingual('依据（会公开）', 'Basis (published)'),
  sourceHint: bilingual(
    '例：议事规则第九条；或者：4 月 2 日的会议决定',
    'For example: article 9 of the rules of procedure, or the decision of 2 April',
  ),
};
</script>

<template>
  <FormDialog v-slot="{ wrong }" :heading="t(nameRule(key))" :button="t(DESK_TEXTS.save)" :submit="submit">
    <!-- The API reports an error for each part of the rule, but the dialog shows them as one message. -->
    <p v-if="Object.keys(wrong).length > 0" class="complaint">✗ {{ Object.values(wrong).join(' ') }}</p>
    <p>
      {{ t(TEXTS.now) }}<strong>{{ t(describeRuleValue(key, value)) }}</strong>
    </p>
    <p v-if="legalLeeway" class="panel">
      {{ t(legalLeeway) }}{{ t(COLON) }}<span lang="zh-CN">{{ t(sourceSaid(rule)) }}</span>
    </p>
    <p v-else-if="localPractice" class="soft">
      {{ t(TEXTS.known) }}{{ t(localPractice) }}
    </p>

    <fieldset v-if="choices" class="field">
      <legend class="unseen">{{ t(nameRule(key)) }}</legend>
      <label v-for="[ option, explanation ] in choices" :key="option" class="choice explained">
        <input v-model="chosen" type="radio" :name="`${id}-choice`" :value="option" />
        <span>
          {{ t(describeRuleValue(key, option === 'true' ? true : option === 'false' ? false : option)) }}<br />
          <small>{{ t(explanation) }}</small>
        </span>
      </label>
    </fieldset>
    <fieldset v-else-if="Array.isArray(value)" class="field" :class="{ wrong: isMethodMissing }">
      <legend>{{ t(TEXTS.proofs) }}</legend>
      <label v-for="proof in ID_METHODS" :key="proof" class="tick">
        <input v-model="proofs" type="checkbox" :value="proof" />{{ t(describeRuleValue(key, proof)) }}
      </label>
      <p v-if="isMethodMissing" class="complaint">✗ {{ t(TEXTS.oneProof) }}</p>
    </fieldset>
    <div v-else-if="typeof value === 'number'" class="field">
      <label :for="`${id}-single`">{{ t(PROXIES.name) }}</label>
      <input
        :id="`${id}-single`"
        v-model.number="numericValue"
        type="number"
        required
        :min="PROXIES.least"
        :max="PROXIES.most"
      />
    </div>
    <div v-else class="numbers">
      <div v-for="name in numbers" :key="name" class="field">
        <label :for="`${id}-${name}`">{{ t(limits(name).name) }}</label>
        <input
          :id="`${id}-${name}`"
          v-model.number="parts[name]"
          type="number"
          required
          :min="limits(name).least"
          :max="limits(name).most"
          :step="limits(name).step ?? 1"
        />
      </div>
      <SelectField v-if="'unit' in parts" v-model="parts['unit']" :label="t(TEXTS.unit)">
        <option value="days">{{ t(TEXTS.days) }}</option>
        <option value="working_days">{{ t(TEXTS.working) }}</option>
      </SelectField>
      <label v-if="'elections' in parts" class="tick">
        <input v-model="parts['elections']" type="checkbox" />{{ t(TEXTS.elections) }}
      </label>
    </div>

    <ChoiceField v-model="basis" :label="t(TEXTS.basis)" :choices="toChoices({ S: TEXTS.text, A: TEXTS.agreed })" />
    <TextField v-model="source" :label="t(TEXTS.source)" :hint="t(TEXTS.sourceHint)" :lines="2" :most="500" />
  </FormDialog>
</template>
