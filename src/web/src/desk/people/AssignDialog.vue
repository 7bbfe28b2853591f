<script setup lang="ts">
/** Assigns buildings to a canvasser. */
import { ref } from 'vue';
import { Refused } from '../../base/api.ts';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { DESK_TEXTS, labelled } from '../words.ts';
import BuildingTicks from './BuildingTicks.vue';
import { assign, formatBuildingList, isSame, readStaff, type Colleague } from './staff.ts';
import { TEXTS } from './words.ts';

const { community, colleague, buildings, others } = defineProps<{
  community: string;
  colleague: Colleague;
  buildings: readonly Schema<'Building'>[];
  others: readonly Colleague[];
}>();
const emit = defineEmits<{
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
    tell(TEXTS.saved, async () => {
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
    :heading="t(labelled(TEXTS.assign, colleague.name))"
    :button="t(DESK_TEXTS.save)"
    :disabled="buildings.length === 0"
    :submit="save"
  >
    <p v-if="conflictingBuildings" class="panel warn" role="alert">
      {{ t(TEXTS.stale) }}
      {{ t(TEXTS.now) }}{{ conflictingBuildings.length > 0 ? t(formatBuildingList(conflictingBuildings)) : t(TEXTS.alone) }}
    </p>
    <BuildingTicks v-model="selectedBuildings" :label="t(TEXTS.where)" :buildings="buildings" :others="others" />
  </FormDialog>
</template>
