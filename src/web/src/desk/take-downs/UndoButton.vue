<script setup lang="ts">
/** Restores content that was taken down, after confirmation. Shown only if the user's role may restore it. */
import { computed, ref } from 'vue';
import { describeTakeDown, type TakeDownMark } from '../../base/take-down.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { usePlace } from '../work.ts';
import ReturningText from './ReturningText.vue';
import { TEXTS } from './words.ts';

const { mark, large } = defineProps<{ mark: TakeDownMark; large?: boolean }>();
const emit = defineEmits<{ done: [] }>();
const { community, hasRole } = usePlace();

/** In order of precedence, for users who have several roles. */
const ROLES = ['chair', 'member', 'supervisor', 'operator'] as const;
const role = computed(() => ROLES.find((candidate) => hasRole(candidate)));
const mayUndo = computed(() => role.value !== undefined && mark.undoable_by.includes(role.value));
const isStaff = computed(() => role.value === 'chair' || role.value === 'member');
const needsSupervisor = computed(() => isStaff.value && !mayUndo.value && mark.undoable_by.includes('supervisor'));
const timeLimit = computed(() =>
  isStaff.value && mark.staff_undo_until ? TEXTS.undoUntil(moment(mark.staff_undo_until)) : undefined,
);

const isOpen = ref(false);

async function undo(): Promise<void> {
  if (!community.value) return;
  const path = { community: community.value.community, take_down: mark.id };
  await api.POST('/api/v1/communities/{community}/take-downs/{take_down}/undo', { params: { path } });
  isOpen.value = false;
  tell(TEXTS.undone);
  emit('done');
}
</script>

<template>
  <button v-if="mayUndo" type="button" :class="large ? 'button' : 'small-button'" @click="isOpen = true">
    {{ t(TEXTS.undo) }}
  </button>
  <small v-else-if="needsSupervisor && large">{{ t(TEXTS.supervisorUndoes) }}</small>
  <small v-if="timeLimit && large">{{ t(timeLimit) }}</small>
  <FormDialog
    v-if="isOpen"
    :heading="t(TEXTS.undo)"
    :hint="t(describeTakeDown(mark))"
    :button="t(TEXTS.confirmUndo)"
    problem-below
    :submit="undo"
    @close="isOpen = false"
  >
    <p>{{ t(TEXTS.undoWarning) }}</p>
    <p v-if="timeLimit">{{ t(timeLimit) }}</p>
    <ReturningText v-if="community" :community="community.community" :mark="mark" />
  </FormDialog>
</template>
