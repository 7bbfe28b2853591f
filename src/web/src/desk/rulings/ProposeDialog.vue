<script setup lang="ts">
/** The form for proposing one of the rulings that the service currently offers to this user. */
import { computed, reactive, ref, watch } from 'vue';
import type { Form } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import TickField from '../../base/parts/TickField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { nameRuling, RULING_NAMES } from '../../public/result/ruling-words.ts';
import type { Ruling } from '../../public/result/shape.ts';
import { api } from '../client.ts';
import { splitNames } from '../papers/witnesses.ts';
import FormDialog from '../parts/FormDialog.vue';
import { DESK_TEXTS } from '../words.ts';
import type { Agenda, Rulings } from './rulings.ts';
import { EFFECTS, TEXTS } from './words.ts';

const { community, poll, rulings } = defineProps<{
  community: string;
  poll: string;
  rulings: Rulings;
  agenda: Agenda;
}>();

const kind = ref<Ruling['kind'] | ''>('');
const items = ref<number[]>([]);
const fields = reactive({ reason: '', witnesses: '', areSealsBroken: false, issuer: '', number: '', revokes: '' });
// Each kind offers its own items, so an earlier selection could include one that is no longer shown.
watch(kind, () => (items.value = []));

const option = computed(() => rulings.options.find((offered) => offered.kind === kind.value));
/** A recount corrects the figures, but cannot settle which ballots should have counted. */
const canRecountHelp = computed(() => rulings.miscount || rulings.doubtful_items.length === 0);
const rank = (value: Ruling['kind']): number => Number((value === 'recount') !== canRecountHelp.value);
const kinds = computed(() =>
  rulings.options
    .map(({ kind: value }) => ({ value, name: t(RULING_NAMES[value]) }))
    .sort((one, other) => rank(one.value) - rank(other.value)),
);
const revocable = computed(() =>
  rulings.rulings
    .filter(({ number }) => option.value?.rulings.includes(number))
    .map((ruling) => ({ value: String(ruling.number), name: t(nameRuling(ruling)) })),
);

function buildRequest(chosen: Ruling['kind']): Schema<'NewRuling'> {
  const common = { kind: chosen, reason: fields.reason.trim() };
  switch (chosen) {
    case 'recount':
      return { ...common, witnesses: splitNames(fields.witnesses) };
    case 'annul':
      return { ...common, items: items.value, seals_broken: fields.areSealsBroken };
    case 'order':
      return { ...common, items: items.value, order: { issuer: fields.issuer, number: fields.number } };
    case 'revoke':
      return { ...common, revokes: Number(fields.revokes) };
    default:
      return common;
  }
}

async function submit(key: Form['key']): Promise<void> {
  if (!kind.value) return;

  const body = buildRequest(kind.value);
  await api.POST('/api/v1/communities/{community}/polls/{poll}/rulings', {
    params: { path: { community, poll } },
    headers: key(body),
    body,
  });
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(TEXTS.propose)"
    :hint="t(TEXTS.how)"
    :button="t(TEXTS.submit)"
    :close-label="t(DESK_TEXTS.back)"
    :submit="submit"
  >
    <ChoiceField v-model="kind" :label="t(TEXTS.kind)" :choices="kinds" :wrong="wrong['kind']" />
    <p v-if="rulings.awaiting === 'ruling' && kinds.every(({ value }) => value !== 'annul')" class="hint">
      {{ t(TEXTS.whoAnnuls) }}
    </p>
    <template v-if="option">
      <p class="panel warn">{{ t(EFFECTS[option.kind]) }}</p>
      <p v-if="kind === 'stands' && rulings.miscount" class="panel bad">{{ t(TEXTS.miscountRemains) }}</p>
      <p v-if="kind === 'recount' && !canRecountHelp" class="panel bad">{{ t(TEXTS.recountAddsNothing) }}</p>
      <fieldset v-if="option.items.length > 0" class="field" :class="{ wrong: wrong['items'] }">
        <legend>{{ t(TEXTS.items) }}</legend>
        <label v-for="index in option.items" :key="index" class="tick" lang="zh-CN">
          <input v-model="items" type="checkbox" :value="index" />{{ agenda[index]?.title }}
        </label>
        <p v-if="wrong['items']" class="complaint">✗ {{ wrong['items'] }}</p>
      </fieldset>
      <TickField v-if="option.needs_broken_seals" v-model="fields.areSealsBroken" :wrong="wrong['seals_broken']">
        {{ t(TEXTS.sealsBroken) }}
      </TickField>
      <TextField
        v-if="kind === 'recount'"
        v-model="fields.witnesses"
        :label="t(TEXTS.witnesses)"
        :lines="2"
        :wrong="wrong['witnesses']"
      />
      <div v-if="kind === 'order'" class="fields-row">
        <TextField v-model="fields.issuer" :label="t(TEXTS.issuer)" :most="100" :wrong="wrong['order/issuer']" />
        <TextField v-model="fields.number" :label="t(TEXTS.orderNumber)" :most="100" :wrong="wrong['order/number']" />
      </div>
      <ChoiceField
        v-if="kind === 'revoke'"
        v-model="fields.revokes"
        :label="t(TEXTS.revokes)"
        :choices="revocable"
        :wrong="wrong['revokes']"
      />
      <TextField
        v-model="fields.reason"
        :label="t(TEXTS.reason)"
        :hint="t(TEXTS.reasonHint)"
        :most="400"
        :wrong="wrong['reason']"
      />
    </template>
  </FormDialog>
</template>
