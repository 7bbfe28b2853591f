<script setup lang="ts">
/** Opens the ballot of an owner who needs no slip. One who shares some flats with other people has several. */
import { shallowRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import type { Registration } from './registry.ts';

const { poll, registration } = defineProps<{ poll: string; registration: Registration }>();

const OPEN = bilingual('打开我的选票', 'Open my ballot');
const nameBallot = ({ zh, en }: Bilingual): Bilingual => bilingual(`${zh}的选票`, `Ballot for ${en}`);

const { sending, problem, send } = useForm();
const ballots = shallowRef<readonly Schema<'DeliveredLink'>[]>([]);
const follow = (link: string): void => location.assign(link);

const open = (): Promise<void> =>
  send(async () => {
    const body = { key: registration.key };
    const { items } = await fetchJson(`polls/${encodeURIComponent(poll)}/ballot-links`, { body });
    const [first, second] = items;
    if (first && !second) follow(first.link);
    else ballots.value = items;
  });
</script>

<template>
  <FormProblem :problem="problem" />
  <div v-if="ballots.length > 0" class="register-ballots" role="status">
    <!-- These are buttons, because a phone offers to share a link that is held. -->
    <button v-for="{ unit, link } in ballots" :key="link" type="button" class="button main" @click="follow(link)">
      {{ t(nameBallot(room(unit))) }}
    </button>
  </div>
  <button v-else type="button" class="button main" :disabled="sending" @click="open">{{ t(OPEN) }}</button>
</template>
