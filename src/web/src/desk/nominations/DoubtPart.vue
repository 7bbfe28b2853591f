<script setup lang="ts">
/** Explains why a nomination cannot go on the ballot, and lets the chair resolve it. */
import { reactive, ref } from 'vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import ChangeProblem from './ChangeProblem.vue';
import { TEXTS as FORM } from './form-words.ts';
import { candidatesPath, isReviewPeriod, isStrikePeriod, type OpenNomination } from './nominations.ts';
import RemoveDialog from './RemoveDialog.vue';
import { DOUBTS, REMOVAL_ACTIONS, TEXTS } from './ruling-words.ts';

const { path, version, nominee, reload } = defineProps<OpenNomination>();

const openDialog = ref<'match' | 'remove'>();
const name = ref(nominee.form.name);
const unit = reactive({ ...nominee.form.address });

async function match(): Promise<void> {
  await api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/match', {
    params: { path, header: { 'If-Match': version } },
    body: { name: name.value, unit },
  });

  tell(TEXTS.matched);
}

function finish(): Promise<void> {
  openDialog.value = undefined;
  return reload();
}
</script>

<template>
  <section v-if="details.doubt" class="panel warn">
    <h3>{{ t(DOUBTS[details.doubt]) }}</h3>
    <p v-if="details.doubt === 'not_on_roll'">{{ t(TEXTS.askNominee) }}</p>
    <p v-if="details.doubt === 'sitting'">{{ t(TEXTS.askNamesake) }}</p>
    <div v-if="isChair">
      <button v-if="details.doubt === 'not_on_roll'" type="button" class="button" @click="openDialog = 'match'">
        {{ t(TEXTS.stillOwner) }}
      </button>
      <button v-if="isReviewPeriod(poll)" type="button" class="button danger" @click="openDialog = 'remove'">
        {{ t(REMOVAL_ACTIONS[details.doubt]) }}
      </button>
      <RouterLink v-if="isStrikePeriod(poll)" class="button" :to="candidatesPath(path)">
        {{ t(TEXTS.strike) }}
      </RouterLink>
    </div>
    <p v-else>{{ t(TEXTS.chairOnly) }}</p>

    <RemoveDialog
      v-if="openDialog === 'remove'"
      v-bind="$props"
      :cause="details.doubt"
      @close="openDialog = undefined"
      @done="finish"
    />
    <FormDialog
      v-if="openDialog === 'match'"
      v-slot="{ wrong, problem }"
      :heading="t(labelled(TEXTS.stillOwner, nominee.form.name))"
      :submit="match"
      :button="t(TEXTS.match)"
      custom-problem
      @close="openDialog = undefined"
      @done="finish"
    >
      <p>{{ t(TEXTS.matchHint) }}</p>
      <TextField v-model="name" :label="t(FORM.name)" :most="60" :wrong="wrong['name']" />
      <div class="short-fields">
        <TextField v-model="unit.building" :label="t(FORM.building)" optional :wrong="wrong['unit/building']" />
        <TextField v-model="unit.stair" :label="t(FORM.stair)" optional :wrong="wrong['unit/stair']" />
        <TextField v-model="unit.room" :label="t(FORM.room)" :wrong="wrong['unit/room']" />
      </div>
      <ChangeProblem :problem="problem" @stale="reload" />
    </FormDialog>
  </section>
</template>
