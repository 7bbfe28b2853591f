<script setup lang="ts">
/**
 * Buttons to take down public content, restore it or view the original. Each appears only when it applies and the
 * user has permission.
 */
import { computed, reactive, ref } from 'vue';
import type { Form } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import TextField from '../../base/parts/TextField.vue';
import { GROUNDS, type Ground, type TakeDownMark } from '../../base/take-down.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { listed } from '../words.ts';
import { usePlace } from '../work.ts';
import OriginalDialog from './OriginalDialog.vue';
import UndoButton from './UndoButton.vue';
import { SCOPES, STILL_PUBLIC_NOTES, TEXTS, type Scope, type Subject } from './words.ts';

const { subject, id, number, hasFiles, needsSupervisor, mark, name } = defineProps<{
  subject: Subject;
  /** For a comment, the id of its list. For a reply, the number of its issue. */
  id: string;
  /** The number of the comment or reply. */
  number?: number;
  hasFiles?: boolean;
  /** Whether the committee is barred from taking this down. Petitions are always treated this way. */
  needsSupervisor?: boolean;
  mark?: TakeDownMark | undefined;
  /** The title, or the text itself. */
  name?: string | undefined;
  /** Overrides the default explanation of what stays public. */
  remains?: Bilingual | undefined;
}>();
const emit = defineEmits<{ done: [] }>();
const { community, hasRole, isInGroup } = usePlace();
const buttonClass = computed(() => (subject === 'entry' ? 'button' : 'small-button'));

const activeScope = computed(() => (mark && !mark.undone ? mark.scope : undefined));
const mayReadOriginal = computed(
  () => activeScope.value !== undefined && mark?.by !== 'staff' && hasRole('supervisor'),
);
const showsOriginal = ref(false);

const MAX_NAME_LENGTH = 60;
const shortName = computed(() =>
  name && name.length > MAX_NAME_LENGTH ? `${[...name].slice(0, MAX_NAME_LENGTH).join('')}…` : name,
);

const scopes = computed((): Scope[] => {
  const isIndependent = !isInGroup.value && hasRole('supervisor', 'operator');
  if (!isIndependent && (needsSupervisor || subject === 'petition' || !isInGroup.value)) return [];

  const isStillPublic: Record<Scope, boolean> = {
    files: hasFiles,
    text: activeScope.value !== 'text' && activeScope.value !== 'everything',
    everything: subject === 'list' && isIndependent && activeScope.value !== 'everything',
  };
  return (Object.keys(SCOPES) as Scope[]).filter((scope) => isStillPublic[scope]);
});
const scopeChoices = computed(() => scopes.value.map((value) => ({ value, name: t(SCOPES[value]) })));
const asksScope = computed(() => scopes.value.some((scope) => scope !== 'text'));

const isOpen = ref(false);
const fields = reactive<{ scope: Scope | ''; ground: Ground | ''; reason: string }>({
  scope: '',
  ground: '',
  reason: '',
});

async function takeDown(key: Form['key']): Promise<void> {
  const scope: Scope | '' = asksScope.value ? fields.scope : 'text';
  const { ground, reason } = fields;
  if (scope === '' || ground === '' || !community.value) return;

  const path = { community: community.value.community };
  const body = { subject, id, number: number ?? 0, scope, ground, reason };
  const result = await api.POST('/api/v1/communities/{community}/take-downs', {
    params: { path },
    headers: key(body),
    body,
  });

  isOpen.value = false;
  fields.scope = '';
  tell(
    result.still_named.length > 0
      ? TEXTS.stillNamed(listed(result.still_named.map(({ title }) => bilingual(title, title))))
      : TEXTS.done,
  );
  emit('done');
}
</script>

<template>
  <button v-if="scopes.length > 0" type="button" :class="buttonClass" @click="isOpen = true">
    {{ t(TEXTS.takeDown) }}
  </button>
  <UndoButton v-if="mark" :mark="mark" :large="subject === 'entry'" @done="emit('done')" />
  <button v-if="mayReadOriginal" type="button" :class="buttonClass" @click="showsOriginal = true">
    {{ t(TEXTS.readOriginal) }}
  </button>
  <OriginalDialog
    v-if="showsOriginal && mark && community"
    :community="community.community"
    :subject="subject"
    :mark="mark"
    @close="showsOriginal = false"
  />
  <FormDialog
    v-if="isOpen"
    v-slot="{ wrong }"
    :heading="t(TEXTS.takeDown)"
    :hint="shortName"
    :button="t(TEXTS.confirm)"
    problem-below
    danger
    :submit="takeDown"
    @close="isOpen = false"
  >
    <p class="panel warn">{{ t(isInGroup ? TEXTS.warning : TEXTS.supervisorWarning) }}</p>
    <p>{{ t(remains ?? STILL_PUBLIC_NOTES[subject]) }}</p>
    <ChoiceField
      v-if="asksScope"
      v-model="fields.scope"
      :label="t(TEXTS.scope)"
      :choices="scopeChoices"
      :wrong="wrong['scope']"
    />
    <ChoiceField v-model="fields.ground" :label="t(TEXTS.ground)" :choices="toChoices(GROUNDS)" />
    <TextField
      v-model="fields.reason"
      :label="t(TEXTS.reason)"
      :lines="2"
      :most="500"
      :optional="fields.ground !== 'other'"
      :wrong="wrong['reason']"
    />
  </FormDialog>
</template>
