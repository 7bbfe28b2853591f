<script setup lang="ts">
/**
 * A button and its question that put back what was taken down. It shows only while the service says that the user's
 * role can.
 */
import { computed, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { describeTakeDown, type TakeDownMark } from '../../base/take-down.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { tell } from '../told.ts';
import { W } from '../words.ts';
import { rolesIn, usePlace } from '../work.ts';
import ReturningText from './ReturningText.vue';
import { T } from './words.ts';

const { mark, large = false } = defineProps<{ mark: TakeDownMark; large?: boolean }>();
const emit = defineEmits<{ done: [] }>();
const { community } = usePlace();

/** Somebody with several roles acts in the first of these. */
const ROLES = ['chair', 'member', 'supervisor', 'operator'] as const;
const role = computed(() => ROLES.find((candidate) => rolesIn(community.value).includes(candidate)));
const mayUndo = computed(() => role.value !== undefined && mark.undoable_by.includes(role.value));
const isStaff = computed(() => role.value === 'chair' || role.value === 'member');
const needsSupervisor = computed(() => isStaff.value && !mayUndo.value && mark.undoable_by.includes('supervisor'));
const timeLimit = computed(() =>
  isStaff.value && mark.staff_undo_until ? T.undoUntil(moment(mark.staff_undo_until)) : undefined,
);

const isOpen = ref(false);
const { sending, problem, send } = useForm();
const undo = (): Promise<void> =>
  send(async () => {
    if (!community.value) return;
    const path = { community: community.value.community, take_down: mark.id };
    await api.POST('/api/v1/communities/{community}/take-downs/{take_down}/undo', { params: { path } });
    isOpen.value = false;
    tell(T.undone);
    emit('done');
  });
</script>

<template>
  <button v-if="mayUndo" type="button" :class="large ? 'button' : 'small-button'" @click="isOpen = true">{{
    say(T.undo)
  }}</button>
  <small v-else-if="needsSupervisor && large">{{ say(T.supervisorUndoes) }}</small>
  <small v-if="timeLimit && large">{{ say(timeLimit) }}</small>
  <DialogFrame v-if="isOpen" :heading="say(T.undo)" :hint="say(describeTakeDown(mark))" @close="isOpen = false">
    <p>{{ say(T.undoWarning) }}</p>
    <p v-if="timeLimit">{{ say(timeLimit) }}</p>
    <ReturningText v-if="community" :community="community.community" :mark="mark" />
    <FormProblem :problem="problem" />
    <div class="actions">
      <button type="button" class="button main" :disabled="sending" @click="undo">{{ say(T.confirmUndo) }}</button>
      <button type="button" class="button" @click="isOpen = false">{{ say(W.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
