<script setup lang="ts">
/** The buildings of a canvasser. */
import { ref } from 'vue';
import { Refused } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import DialogFrame from '../parts/DialogFrame.vue';
import { tell } from '../told.ts';
import { labelled, W } from '../words.ts';
import BuildingTicks from './BuildingTicks.vue';
import { assign, buildingsInWords, isSame, readStaff, type Colleague } from './staff.ts';
import { T } from './words.ts';

const { community, colleague, buildings, others } = defineProps<{
  community: string;
  colleague: Colleague;
  buildings: readonly Schema<'Building'>[];
  others: readonly Colleague[];
}>();
const emit = defineEmits<{ close: []; done: [] /** Somebody else changed it, or it was undone. */; changed: [] }>();

const before = colleague.buildings;
const ticked = ref<readonly string[]>(
  buildings.filter(({ name }) => before.some((own) => isSame(own, name))).map(({ name }) => name),
);
let { version } = colleague;
/** What a colleague assigned meanwhile. */
const newer = ref<readonly string[]>();
const { sending, problem, send } = useForm();

const save = (): Promise<void> =>
  send(async () => {
    try {
      const changed = await assign(community, colleague.account, ticked.value, version);
      tell(T.saved, async () => {
        await assign(community, colleague.account, before, changed);
        emit('changed');
      });
      emit('done');
    } catch (reason) {
      const now =
        reason instanceof Refused &&
        reason.code === 'stale' &&
        (await readStaff(community)).find((own) => own.account === colleague.account && own.role === 'canvasser');
      if (!now) throw reason;
      version = now.version;
      newer.value = now.buildings;
      emit('changed');
    }
  });
</script>

<template>
  <DialogFrame :heading="say(labelled(T.assign, colleague.name))" @close="$emit('close')">
    <form @submit.prevent="save">
      <FormProblem :problem="problem" />
      <p v-if="newer" class="panel warn" role="alert"
        >{{ say(T.stale) }} {{ say(T.now) }}{{ newer.length > 0 ? say(buildingsInWords(newer)) : say(T.alone) }}</p
      >
      <BuildingTicks v-model="ticked" :label="say(T.where)" :buildings="buildings" :others="others" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending || buildings.length === 0">{{
          say(W.save)
        }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
