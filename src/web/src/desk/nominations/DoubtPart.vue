<script setup lang="ts">
/** Explains why a nomination cannot go on the ballot, and lets the chair resolve it. */
import { reactive, ref } from 'vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import ChangeProblem from './ChangeProblem.vue';
import { TEXTS as FORM } from './form-words.ts';
import { candidatesPath, isReviewPeriod, isStrikePeriod } from './nominations.ts';
import RemoveDialog from './RemoveDialog.vue';
import type { NominationPath } from './requests.ts';
import { DOUBTS, REMOVAL_ACTIONS, TEXTS } from './ruling-words.ts';

const { path, version, nominee } = defineProps<{
  path: NominationPath;
  version: string;
  nominee: Schema<'Nominee'>;
  doubt: Schema<'DoubtedCandidate'>['doubt'];
  poll: Schema<'Poll'>;
  isChair: boolean;
}>();
const emit = defineEmits<{ done: [] }>();

const isRemoving = ref(false);
const isMatching = ref(false);
const name = ref(nominee.form.name);
const unit = reactive({ ...nominee.form.address });

async function match(): Promise<void> {
  await api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/match', {
    params: { path, header: { 'If-Match': version } },
    body: { name: name.value, unit },
  });

  isMatching.value = false;
  tell(TEXTS.matched);
  emit('done');
}

function finishRemoving(): void {
  isRemoving.value = false;
  emit('done');
}
</script>

<template>
  <section class="panel warn">
    <h3>{{ t(DOUBTS[doubt]) }}</h3>
    <p v-if="doubt === 'not_on_roll'">{{ t(TEXTS.askNominee) }}</p>
    <p v-if="doubt === 'sitting'">{{ t(TEXTS.askNamesake) }}</p>
    <div v-if="isChair">
      <button v-if="doubt === 'not_on_roll'" type="button" class="button" @click="isMatching = true">
        {{ t(TEXTS.stillOwner) }}
      </button>
      <button v-if="isReviewPeriod(poll)" type="button" class="button danger" @click="isRemoving = true">
        {{ t(REMOVAL_ACTIONS[doubt]) }}
      </button>
      <RouterLink v-if="isStrikePeriod(poll)" class="button" :to="candidatesPath(path)">
        {{ t(TEXTS.strike) }}
      </RouterLink>
    </div>
    <p v-else>{{ t(TEXTS.chairOnly) }}</p>

    <RemoveDialog
      v-if="isRemoving"
      :path="path"
      :version="version"
      :cause="doubt"
      :state="poll.state"
      :name="nominee.form.name"
      @close="isRemoving = false"
      @done="finishRemoving"
      @stale="$emit('done')"
    />
    <FormDialog
      v-if="isMatching"
      v-slot="{ wrong, problem }"
      :heading="t(labelled(TEXTS.stillOwner, nominee.form.name))"
      :submit="match"
      :button="t(TEXTS.match)"
      custom-problem
      @close="isMatching = false"
    >
      <p>{{ t(TEXTS.matchHint) }}</p>
      <TextField v-model="name" :label="t(FORM.name)" :most="60" :wrong="wrong['name']" />
      <div class="short-fields">
        <TextField v-model="unit.building" :label="t(FORM.building)" optional :wrong="wrong['unit/building']" />
        <TextField v-model="unit.stair" :label="t(FORM.stair)" optional :wrong="wrong['unit/stair']" />
        <TextField v-model="unit.room" :label="t(FORM.room)" :wrong="wrong['unit/room']" />
      </div>
      <ChangeProblem :problem="problem" @stale="$emit('done')" />
    </FormDialog>
  </section>
</template>
