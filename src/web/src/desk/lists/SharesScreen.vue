<script setup lang="ts">
/** Splits the cost of a recorded vote by weights, among the flats that pay. */
import { Coins } from 'lucide';
import { computed, ref } from 'vue';
import { room } from '../../base/figures.ts';
import { money } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Answer } from '../../base/query.ts';
import { shares } from '../../base/shares.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import AmountField from '../items/AmountField.vue';
import { linkTo } from '../link.ts';
import ListTable from '../parts/ListTable.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { tell } from '../told.ts';
import { usePlace } from '../work.ts';
import { readList } from './list.ts';
import './lists.css';
import { TEXTS } from './words.ts';

/** `typedWeight` is the weight as the user enters it. The service's `weight` is 100 times as large. */
type Flat = Answer<'/api/v1/communities/{community}/lists/{list}/shares'>['flats'][number] & {
  typedWeight: number | '';
};

const { community, id } = defineProps<{ community: string; id: string }>();
const path = { community, list: id };
const { isInGroup } = usePlace();
const amount = ref<number | null>(null);
const flats = ref<Flat[]>([]);
const sharesQuery = useQuery(async () => {
  const [list, plan] = await Promise.all([
    readList(path),
    api.GET('/api/v1/communities/{community}/lists/{list}/shares', { params: { path } }),
  ]);

  amount.value = plan.published?.amount ?? plan.suggested_amount ?? null;
  flats.value = plan.flats.map((flat) => ({ ...flat, typedWeight: flat.weight / 100 }));
  return { list, isAgreed: plan.published?.agreed === true };
});

const toWeight = ({ pays, typedWeight }: Flat): number =>
  pays ? Math.max(0, Math.round(Number(typedWeight) * 100)) : 0;
const amounts = computed(() => shares(amount.value ?? 0, flats.value.map(toWeight)) ?? []);
const floors = computed(() =>
  [...new Set(flats.value.flatMap(({ floor }) => floor ?? []))].sort((lower, higher) => lower - higher),
);

/** Returns the weight shared by all flats on a floor, or an empty string if their weights differ. */
function findFloorWeight(floor: number): Flat['typedWeight'] {
  const [first = '', ...others] = new Set(
    flats.value.filter((flat) => flat.floor === floor).map(({ typedWeight }) => typedWeight),
  );
  return others.length === 0 ? first : '';
}

function setFloorWeight(floor: number, { valueAsNumber: typedWeight }: HTMLInputElement): void {
  for (const flat of flats.value)
    if (flat.floor === floor) flat.typedWeight = Number.isNaN(typedWeight) ? '' : typedWeight;
}

const [save, { sending, problem, wrong, key }] = useAction(async () => {
  const body = {
    amount: amount.value ?? 0,
    payers: flats.value
      .filter((flat) => toWeight(flat) > 0)
      .map((flat) => ({ unit: flat.unit, weight: toWeight(flat) })),
  };
  await api.POST('/api/v1/communities/{community}/lists/{list}/shares', {
    params: { path },
    headers: key(body),
    body,
  });

  await sharesQuery.again();
  tell(TEXTS.sharesSaved);
  window.scrollTo(0, 0);
});
</script>

<template>
  <p class="back">
    <RouterLink :to="linkTo(`lists/${id}`, community)" lang="zh-CN">
      {{ '←' }}
      {{ sharesQuery.value?.list.title ?? t(TEXTS.heading) }}
    </RouterLink>
  </p>
  <h1>{{ t(TEXTS.shares) }}</h1>
  <AskedPart v-slot="{ value: { list, isAgreed } }" :asked="sharesQuery">
    <p v-if="list.state === 'cancelled' || (list.totals && list.totals.verdict !== 'carried')" class="panel">
      {{ t(TEXTS.notCarried) }}
    </p>
    <form v-else @submit.prevent="save">
      <VerdictCard
        :icon="Coins"
        :heading="t(TEXTS.sharesTotal(money(amount ?? 0), flats.filter((flat) => toWeight(flat) > 0).length))"
        :note="isAgreed ? undefined : t(list.totals ? TEXTS.confirmPayers : TEXTS.estimateNote)"
        :is-warning="!isAgreed"
      />
      <FormProblem :problem="problem" />
      <section class="card">
        <AmountField v-model="amount" :label="t(TEXTS.amount)" :hint="t(TEXTS.amountHint)" :wrong="wrong['amount']" />
        <fieldset v-if="floors.length > 0" class="field">
          <legend>{{ t(TEXTS.byFloor) }}</legend>
          <p class="hint">{{ t(TEXTS.byFloorHint) }}</p>
          <div class="list-floors">
            <label v-for="floor in floors" :key="floor">
              {{ t(TEXTS.floor(floor)) }}<input
                type="number"
                min="0"
                max="10000"
                step="0.01"
                :value="findFloorWeight(floor)"
                @change="setFloorWeight(floor, $event.target as HTMLInputElement)"
              />
            </label>
          </div>
        </fieldset>
      </section>
      <ListTable :headings="[TEXTS.paysColumn, TEXTS.weight, TEXTS.share]" :numbers="[TEXTS.share]">
        <tr v-for="(flat, index) in flats" :key="index">
          <td>
            <label class="tick">
              <input v-model="flat.pays" type="checkbox" />
              <span>
                {{ t(room(flat.unit)) }}
                <small v-if="flat.in_favour === false">{{ t(TEXTS.notInFavour) }}</small>
              </span>
            </label>
          </td>
          <td>
            <input
              v-if="flat.pays"
              v-model.number="flat.typedWeight"
              class="list-weight"
              type="number"
              min="0"
              max="10000"
              step="0.01"
              required
              :aria-label="`${t(room(flat.unit))} ${t(TEXTS.weight)}`"
            />
          </td>
          <td class="number">{{ t(money(amounts[index] ?? 0)) }}</td>
        </tr>
        <tr class="sum">
          <td colspan="2">{{ t(TEXTS.sum) }}</td>
          <td class="number">{{ t(money(amounts.reduce((sum, share) => sum + share, 0))) }}</td>
        </tr>
      </ListTable>
      <div v-if="isInGroup" class="actions kept">
        <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.saveShares) }}</button>
        <span class="soft">{{ t(TEXTS.sharesPublic) }}</span>
      </div>
    </form>
  </AskedPart>
</template>
