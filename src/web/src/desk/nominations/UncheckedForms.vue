<script setup lang="ts">
/** Lists the forms whose senders have not been verified in person, with a search by receipt number or name. */
import { computed, ref, shallowRef } from 'vue';
import { groupedSerial } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { day } from '../calendar.ts';
import { formatAddress } from './address.ts';
import { linkToNomination, type Place } from './nominations.ts';
import { FORM_STATES, loadForms, type FormPage } from './unchecked.ts';
import { TEXTS as NOMINATION_TEXTS } from './words.ts';

const { place, firstPage } = defineProps<{ place: Place; firstPage: FormPage }>();

const TEXTS = {
  heading: bilingual('网上交来的报名表', 'Forms sent online'),
  hint: bilingual(
    '谁都能交表，看过本人和证件才算报名。没人来核对的，不耽误公布候选人。',
    'Anyone can send a form, so it counts only once you have seen the person and their ID. You can publish the candidate list without waiting for unchecked forms.',
  ),
  query: bilingual('回执编号或姓名', 'Receipt number or name'),
  search: bilingual('查找', 'Search'),
  nothing: bilingual('没有找到。', 'No form was found.'),
  more: bilingual('显示更多', 'Show more'),
};

const { sending, problem, send } = useForm();
const query = ref<string>('');
const loaded = shallowRef<FormPage>();
const page = computed<FormPage>(() => loaded.value ?? firstPage);
let filter: { q?: string } = {};

async function search(): Promise<void> {
  const q = query.value.trim();
  filter = q ? { q } : {};
  loaded.value = await loadForms(place, filter);
}

async function loadMore(): Promise<void> {
  const { items, next } = page.value;
  if (!next) return;

  const more = await loadForms(place, { ...filter, cursor: next });
  loaded.value = { ...more, items: [...items, ...more.items] };
}
</script>

<template>
  <section class="card">
    <h2>{{ t(TEXTS.heading) }} · {{ firstPage.count }}</h2>
    <p class="hint">{{ t(TEXTS.hint) }} {{ t(NOMINATION_TEXTS.listLooks) }}</p>
    <form v-if="firstPage.next" role="search" @submit.prevent="send(search)">
      <TextField v-model="query" :label="t(TEXTS.query)" :most="60" optional />
      <button type="submit" class="button" :disabled="sending">{{ t(TEXTS.search) }}</button>
    </form>
    <p v-if="page.items.length === 0" role="status">{{ t(TEXTS.nothing) }}</p>
    <div v-else class="scroll">
      <table class="list">
        <thead>
          <tr>
            <th scope="col">{{ t(NOMINATION_TEXTS.number) }}</th>
            <th scope="col">{{ t(NOMINATION_TEXTS.name) }}</th>
            <th scope="col" class="minor">{{ t(NOMINATION_TEXTS.unit) }}</th>
            <th scope="col">{{ t(NOMINATION_TEXTS.standing) }}</th>
            <th scope="col" class="minor">{{ t(NOMINATION_TEXTS.since) }}</th>
            <td></td>
          </tr>
        </thead>
        <tbody>
          <tr v-for="{ nomination, address, state } in page.items" :key="nomination.id">
            <td>{{ groupedSerial(nomination.number) }}</td>
            <td lang="zh-CN">{{ nomination.name }}</td>
            <td class="minor">{{ t(formatAddress(address)) }}</td>
            <td><span class="tag" :class="{ warn: state === 'ready' }">{{ t(FORM_STATES[state]) }}</span></td>
            <td class="minor">{{ t(day(nomination.created_at)) }}</td>
            <td>
              <RouterLink class="small-button" :to="linkToNomination(place, nomination.id)">
                {{ t(NOMINATION_TEXTS.look) }}
              </RouterLink>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <FormProblem :problem="problem" />
    <button v-if="page.next" type="button" class="button" :disabled="sending" @click="send(loadMore)">
      {{ t(TEXTS.more) }}
    </button>
  </section>
</template>
