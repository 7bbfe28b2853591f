<script setup lang="ts">
/** Says how many tellers the poll's place requires, if it has such a rule. */
import { Info } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { findPlace, loadPlaces, type Place } from '../office/places.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();

const required = useQuery(async () => {
  const [{ rules }, places] = await Promise.all([
    api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path: { community, poll } } }),
    loadPlaces(),
  ]);
  return findPlace(places, rules.id)?.tellers;
});

function describe({ min, max }: NonNullable<Place['tellers']>): Bilingual {
  const number = max
    ? bilingual(` ${min} 至 ${max}`, `${min} to ${max}`)
    : bilingual(`不少于 ${min}`, `at least ${min}`);
  return bilingual(
    `本地规定，纸质选票要有${number.zh} 位计票人。其中两位用账号录入；其余的请业主担任，计票时到场，在计票单上签字，不用账号。`,
    `Local law requires ${number.en} tellers for paper ballots. Two of them need accounts to enter the count. Ask owners to be the others. They attend the count and sign the tally sheet, and need no account.`,
  );
}
</script>

<template>
  <p v-if="required.value" class="note">
    <AppIcon :icon="Info" />{{ t(describe(required.value)) }}
  </p>
</template>
