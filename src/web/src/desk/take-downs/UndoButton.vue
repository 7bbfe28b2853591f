<script setup lang="ts">
/** Restores content that was taken down, after confirmation. Shown only if the user's role may restore it. */
import { computed, ref } from 'vue';
import { say } from '../../base/lang.ts';
import { describeTakeDown, type TakeDownMark } from '../../base/take-down.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { rolesIn, usePlace } from '../work.ts';
import ReturningText from './ReturningText.vue';
import { T } from './words.ts';

const { mark, large = false } = defineProps<{ mark: TakeDownMark; large?: boolean }>();
const emit = defineEmits<{ done: [] }>();
const { community } = usePlace();

/** In order of precedence, for users who have several roles. */
const ROLES = ['chair', 'member', 'supervisor', 'operator'] as const;
const role = computed(() => ROLES.find((candidate) => rolesIn(community.value).includes(candidate)));
const mayUndo = computed(() => role.value !== undefined && mark.undoable_by.includes(role.value));
const isStaff = computed(() => role.value === 'chair' || role.value === 'member');
const needsSupervisor = computed(() => isStaff.value && !mayUndo.value && mark.undoable_by.includes('supervisor'));
const timeLimit = computed(() =>
  isStaff.value && mark.staff_undo_until ? T.undoUntil(moment(mark.staff_undo_until)) : undefined,
);

const isOpen = ref(false);

async function undo(): Promise<void> {
  if (!community.value) return;
  const path = { community: community.value.community, take_down: mark.id };
  await api.POST('/api/v1/communities/{community}/take-downs/{take_down}/undo', { params: { path } });
  isOpen.value = false;
  tell(T.undone);
  emit('done');
}
</script>

<template>
  <button v-if="mayUndo" type="button" :class="large ? 'button' : 'small-button'" @click="isOpen = true">{{
    say(T.undo)
  }}</button>
  <small v-else-if="needsSupervisor && large">{{ say(T.supervisorUndoes) }}</small>
  <small v-if="timeLimit && large">{{ say(timeLimit) }}</small>
  <FormDialog
    v-if="isOpen"
    :heading="say(T.undo)"
    :hint="say(describeTakeDown(mark))"
    :button="say(T.confirmUndo)"
    problem-below
    :submit="undo"
    @close="isOpen = false"
  >
    <p>{{ say(T.undoWarning) }}</p>
    <p v-if="timeLimit">{{ say(timeLimit) }}</p>
    <ReturningText v-if="community" :community="community.community" :mark="mark" />
  </FormDialog>
</template>
