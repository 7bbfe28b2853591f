<script setup lang="ts">
/** Lists who approved a flat's owners, and how. The chair and supervisors can revoke an approval here. */
import { ref, shallowRef } from 'vue';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { describeCheckState } from '../../base/identity/check/state.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type RowOf } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { useCommunity } from '../parts/place.ts';
import { addressOf, type Address } from '../roll/flats.ts';
import { tell } from '../told.ts';
import { METHODS, TEXTS } from './words.ts';

const { flats } = defineProps<{
  /** This flat, and then its owners' others, since a check names only one of them. */
  flats: readonly Address[];
}>();

const { community, hasRole } = useCommunity();

const ROUTE = '/api/v1/communities/{community}/identity-checks';
type Row = RowOf<typeof ROUTE>;

/** A developer can own hundreds of flats. */
const MAX_FLATS = 6;

const path = { community };
const checksQuery = useQuery(async () => {
  const addresses = [...new Set(flats.map(addressOf))].slice(0, MAX_FLATS);
  const found = addresses.map(async (q) => {
    const { items } = await api.GET(ROUTE, { params: { path, query: { q, limit: 200 } } });
    return items.filter(({ unit }) => addressOf(unit) === q);
  });
  return (await Promise.all(found)).flat();
});

const chosen = shallowRef<Row>();
const revokesAll = ref(false);
const { sending, problem, clear, key, send } = useForm();

function choose(row: Row): void {
  chosen.value = row;
  revokesAll.value = false;
  clear();
}

const revoke = ({ check }: Row): Promise<void> =>
  send(async () => {
    const body = { check: check.id, all_by_witness: revokesAll.value };
    const { count } = await api.POST(`${ROUTE}/revoke`, { params: { path, header: key(body) }, body });
    chosen.value = undefined;
    tell(TEXTS.revoked(count));
    await checksQuery.again();
  });
</script>

<template>
  <AskedPart v-slot="{ value: rows }" :asked="checksQuery">
    <section v-if="rows.length > 0" class="card">
      <h2>{{ t(TEXTS.list) }}</h2>
      <ul class="list">
        <li v-for="row in rows" :key="row.check.id">
          <div class="grow">
            <b lang="zh-CN">{{ row.name }}</b>
            {{ t(describeCheckState(row.check)) }}
            <p>{{ row.check.witness }} · {{ t(METHODS[row.check.method]) }} · {{ t(moment(row.check.checked_at)) }}</p>
          </div>
          <button
            v-if="hasRole('chair', 'supervisor') && row.check.state === 'valid'"
            type="button"
            class="small-button"
            @click="choose(row)"
          >
            {{ t(TEXTS.revoke) }}
          </button>
        </li>
      </ul>
    </section>
  </AskedPart>
  <DialogFrame
    v-if="chosen"
    :heading="t(TEXTS.revokeCheck)"
    :hint="`${t(room(chosen.unit))} ${chosen.name}`"
    @close="chosen = undefined"
  >
    <p>{{ t(TEXTS.revokeEffect) }}</p>
    <p>
      <label class="row">
        <input v-model="revokesAll" type="checkbox" />{{ t(TEXTS.revokeAll(chosen.check.witness)) }}
      </label>
    </p>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button type="button" class="button danger" :disabled="sending" @click="revoke(chosen)">
        {{ t(TEXTS.revokeCheck) }}
      </button>
    </div>
  </DialogFrame>
</template>
