<script setup lang="ts">
/** Assigns buildings to a canvasser. */
import { ref } from 'vue';
import { Refused } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { labelled, W } from '../words.ts';
import BuildingTicks from './BuildingTicks.vue';
import { assign, formatBuildingList, isSame, readStaff, type Colleague } from './staff.ts';
import { T } from './words.ts';

const { community, colleague, buildings, others } = defineProps<{
  community: string;
  colleague: Colleague;
  buildings: readonly Schema<'Building'>[];
  others: readonly Colleague[];
}>();
const emit = defineEmits<{
  close: [];
  done: [];
  /** Emitted after an undo, or when someone else has changed the assignment. */
  changed: [];
}>();

const originalBuildings = colleague.buildings;
const selectedBuildings = ref<readonly string[]>(
  buildings.filter(({ name }) => originalBuildings.some((assigned) => isSame(assigned, name))).map(({ name }) => name),
);
let { version } = colleague;
/** The assignment that someone else saved while this dialog was open. */
const conflictingBuildings = ref<readonly string[]>();

async function save(): Promise<void> {
  try {
    const savedVersion = await assign(community, colleague.account, selectedBuildings.value, version);
    tell(T.saved, async () => {
      await assign(community, colleague.account, originalBuildings, savedVersion);
      emit('changed');
    });
    emit('done');
  } catch (reason) {
    const current =
      reason instanceof Refused &&
      reason.code === 'stale' &&
      (await readStaff(community)).find(
        (person) => person.account === colleague.account && person.role === 'canvasser',
      );
    if (!current) throw reason;

    version = current.version;
    conflictingBuildings.value = current.buildings;
    emit('changed');
  }
}
</script>

<template>
  <FormDialog
    :heading="say(labelled(T.assign, colleague.name))"
    :button="say(W.save)"
    :disabled="buildings.length === 0"
    :submit="save"
    @close="$emit('close')"
  >
    <p v-if="conflictingBuildings" class="panel warn" role="alert"
      >{{ say(T.stale) }} {{ say(T.now) }}{{
        conflictingBuildings.length > 0 ? say(formatBuildingList(conflictingBuildings)) : say(T.alone)
      }}</p
    >
    <BuildingTicks v-model="selectedBuildings" :label="say(T.where)" :buildings="buildings" :others="others" />
  </FormDialog>
</template>
