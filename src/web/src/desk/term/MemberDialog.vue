<script setup lang="ts">
/**
 * Corrects a member's name and flat. If `member` is not given, it adds the winner of a by-election that was held
 * outside this service.
 */
import { reactive, ref } from 'vue';
import type { Form } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { DESK_TEXTS } from '../words.ts';
import DayField from './DayField.vue';
import FormDialog from '../parts/FormDialog.vue';
import type { Member, Term } from './term.ts';
import { updateMember } from './update-member.ts';
import { TEXTS } from './words.ts';

const { community, term, today, member } = defineProps<{
  community: string;
  term: Term;
  today: string;
  member: Member | undefined;
}>();
const name = ref(member?.name ?? '');
const unit = reactive({ building: '', stair: '', room: '', ...member?.unit });
const day = ref(today);

function submit(key: Form['key']): Promise<unknown> {
  const person = { name: name.value, ...(unit.room.trim() !== '' && { unit }) };
  if (member) return updateMember(community, term, member.id, person);

  const body = { ...person, day: day.value };
  return api.POST('/api/v1/communities/{community}/terms/{term}/members', {
    params: { path: { community, term: term.id }, header: key(body) },
    body,
  });
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(member ? TEXTS.editMember : TEXTS.addMember)"
    :hint="t(member ? TEXTS.editHint : TEXTS.enterNextHint)"
    :button="t(member ? DESK_TEXTS.save : TEXTS.enter)"
    :submit="submit"
  >
    <TextField v-model="name" :label="t(TEXTS.name)" :most="40" :wrong="wrong['name']" />
    <p class="hint">{{ t(TEXTS.flatHint) }}</p>
    <div class="fields-row">
      <TextField v-model="unit.building" :label="t(TEXTS.building)" :most="40" optional />
      <TextField v-model="unit.stair" :label="t(TEXTS.stair)" :most="40" optional />
    </div>
    <TextField v-model="unit.room" :label="t(TEXTS.flat)" :most="40" :wrong="wrong['unit']" optional />
    <DayField v-if="!member" v-model="day" :label="t(TEXTS.day)" :latest="today" :wrong="wrong['day']" />
  </FormDialog>
</template>
