<script setup lang="ts">
/** Shows each flat's share of a poll's estimated costs and, once the work is done, of the final cost. */
import { computed, reactive, shallowRef } from 'vue';
import { area, room } from '../../base/figures.ts';
import { hasShares, money } from '../../base/money.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import AmountField from '../items/AmountField.vue';
import './scope.css';
import ShareButtons from './ShareButtons.vue';
import { TEXTS } from './words.ts';

const { poll } = defineProps<{ poll: Schema<'Poll'> }>();
const path = { community: poll.community, poll: poll.id };

const lastPage = shallowRef<Schema<'Shares'>>();
async function loadPage(cursor: string | undefined): Promise<Schema<'Shares'>> {
  lastPage.value = await api.GET('/api/v1/communities/{community}/polls/{poll}/shares', {
    params: { path, query: cursor ? { cursor } : {} },
  });
  return lastPage.value;
}

const isFinal = computed(() => ['final', 'filed'].includes(poll.state));
const finalSums = reactive<Record<number, number | null>>({});
</script>

<template>
  <section class="card">
    <h2>{{ t(TEXTS.shares) }}</h2>
    <MoreRows v-slot="{ rows }" :page="loadPage">
      <template v-if="lastPage">
        <p class="soft">
          {{ t(TEXTS.rule(lastPage.unit_count, lastPage.area_centi_m2)) }}
          {{ poll.meeting ? '' : t(TEXTS.agreedHint) }}
        </p>
        <ShareButtons v-bind="path" />
        <div class="share-table" tabindex="0" role="region" :aria-label="t(TEXTS.table)">
          <table>
            <thead>
              <tr>
                <th scope="col">{{ t(TEXTS.flat) }}</th>
                <th scope="col">{{ t(TEXTS.area) }}</th>
                <th v-for="(cost, column) in lastPage.costs" :key="column" scope="col">
                  <span lang="zh-CN">{{ cost.name }}</span>
                  <br />{{ t(money(cost.amount)) }}
                </th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="(unit, row) in rows" :key="row">
                <td>{{ t(room(unit)) }}</td>
                <td>{{ t(area(unit.area_centi_m2)) }}</td>
                <td v-for="(amount, column) in unit.amounts" :key="column">{{ t(money(amount)) }}</td>
              </tr>
            </tbody>
          </table>
        </div>
      </template>
    </MoreRows>
    <template v-for="(item, index) in poll.items" :key="index">
      <details v-if="isFinal && hasShares(item)">
        <summary>{{ t(TEXTS.settle) }} <small lang="zh-CN">{{ item.title }}</small></summary>
        <AmountField
          :model-value="finalSums[index] ?? null"
          :label="t(TEXTS.finalSum)"
          :hint="t(TEXTS.finalHint)"
          @update:model-value="finalSums[index] = $event"
        />
        <ShareButtons v-if="finalSums[index]" v-bind="path" :sum="{ item: index, final_sum: finalSums[index] }" />
      </details>
    </template>
  </section>
</template>
