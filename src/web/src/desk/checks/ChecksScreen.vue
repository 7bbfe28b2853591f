<script setup lang="ts">
/** ID checks (核验记录): lists who approved each owner, and how. The chair and supervisors can revoke checks here. */
import { ref, shallowRef } from 'vue';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { describeCheckState } from '../../base/identity/check/state.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Page, RowOf } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import RecordTabs from '../claims/RecordTabs.vue';
import { api, read } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import ListFrame from '../parts/ListFrame.vue';
import { tell } from '../told.ts';
import { rolesIn, usePlace } from '../work.ts';
import { METHODS, TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();

const ROUTE = '/api/v1/communities/{community}/identity-checks';
type Row = RowOf<typeof ROUTE>;

const path = { community };
const mayRevoke = rolesIn(usePlace().community.value).some((role) => ['chair', 'supervisor'].includes(role));
const loadPage = (query: ListQuery): Promise<Page<Row>> => read(api.GET(ROUTE, { params: { path, query } }));

const chosen = shallowRef<Row>();
const revokesAll = ref(false);
const listVersion = ref(0);
const { sending, problem, clear, key, send } = useForm();

function choose(row: Row): void {
  chosen.value = row;
  revokesAll.value = false;
  clear();
}

const revoke = ({ check }: Row): Promise<void> =>
  send(async () => {
    const body = { check: check.id, all_by_witness: revokesAll.value };
    const { count } = await read(api.POST(`${ROUTE}/revoke`, { params: { path, header: key(body) }, body }));
    chosen.value = undefined;
    listVersion.value += 1;
    tell(TEXTS.revoked(count));
  });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.list) }}</h1>
  <RecordTabs :community="community" />
  <ListFrame
    :key="listVersion"
    :page="loadPage"
    :search="t(TEXTS.find)"
    :sheet="{ path: `/api/v1/communities/${community}/identity-checks`, name: t(TEXTS.list) }"
  >
    <template #default="{ rows }">
      <div class="scroll">
        <table class="list">
          <thead>
            <tr>
              <th scope="col">{{ t(TEXTS.flat) }}</th>
              <th scope="col">{{ t(TEXTS.witness) }}</th>
              <th scope="col">{{ t(TEXTS.state) }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="row in rows" :key="row.check.id">
              <td>
                {{ t(room(row.unit)) }}<br />{{ row.name }}
              </td>
              <td>
                {{ row.check.witness }} · {{ t(METHODS[row.check.method]) }}<br />{{ t(moment(row.check.checked_at)) }}
              </td>
              <td>
                {{ t(describeCheckState(row.check)) }}
                <button
                  v-if="mayRevoke && row.check.state === 'valid'"
                  type="button"
                  class="small-button"
                  @click="choose(row)"
                >
                  {{ t(TEXTS.revoke) }}
                </button>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
    </template>
    <template #none><p class="empty">{{ t(TEXTS.none) }}</p></template>
  </ListFrame>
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
