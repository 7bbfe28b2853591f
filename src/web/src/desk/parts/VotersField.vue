<script setup lang="ts">
/** Collects voters by flat. Each flat is looked up and shown with its owner's masked name. */
import { ref, shallowRef, useId } from 'vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import type { ListedVoter } from './listed-voter.ts';

const { search, firstFlat = '' } = defineProps<{
  label: string;
  wrong: string | undefined;
  search: (flat: string) => Promise<readonly ListedVoter[]>;
  /** A flat to look up straight away. */
  firstFlat?: string | undefined;
}>();
const voters = defineModel<readonly ListedVoter[]>({ required: true });

const TEXTS = {
  hint: bilingual('逐户输入房号，例如 3-2-501，再按“加上”。', 'Type each flat, such as 3-2-501, and press “Add”.'),
  add: bilingual('加上', 'Add'),
  remove: bilingual('去掉', 'Remove'),
  noFlat: bilingual('公示的名册上没有这一户。', 'The published roll has no such flat.'),
  severalFlats: bilingual(
    '有几户都符合。请写全楼栋、单元和房号，例如 3-2-501。',
    'Several flats match. Enter the building, stairwell and flat, such as 3-2-501.',
  ),
};

const id = useId();
const flatInput = ref(firstFlat);
/** The error to show if the input matches no flat, or more than one. */
const lookupError = shallowRef<Bilingual>();
const [add, { sending, problem }] = useAction(async () => {
  const flat = flatInput.value.trim();
  if (flat === '') return;

  const [voter, other] = await search(flat);
  if (!voter || other) {
    lookupError.value = voter ? TEXTS.severalFlats : TEXTS.noFlat;
    return;
  }

  if (!voters.value.some(({ number }) => number === voter.number)) voters.value = [...voters.value, voter];
  lookupError.value = undefined;
  flatInput.value = '';
});

if (firstFlat) void add();
</script>

<template>
  <div class="field" :class="{ wrong: wrong || lookupError }">
    <label :for="id">{{ label }}</label>
    <p :id="`${id}-hint`" class="hint">{{ t(TEXTS.hint) }}</p>
    <ul v-if="voters.length > 0">
      <li v-for="voter in voters" :key="voter.number">
        <span lang="zh-CN">{{ voter.words }}</span>
        <button
          type="button"
          class="small-button"
          :aria-label="`${t(TEXTS.remove)} ${voter.words}`"
          @click="voters = voters.filter(({ number }) => number !== voter.number)"
        >
          {{ t(TEXTS.remove) }}
        </button>
      </li>
    </ul>
    <p class="beside">
      <input
        :id="id"
        v-model="flatInput"
        type="text"
        maxlength="60"
        autocomplete="off"
        :aria-invalid="wrong || lookupError ? true : undefined"
        :aria-describedby="`${id}-hint`"
        @keydown.enter.prevent="add"
      />
      <button type="button" class="small-button" :disabled="sending" @click="add">{{ t(TEXTS.add) }}</button>
    </p>
    <p v-if="lookupError || wrong || problem" class="complaint" role="alert">
      <span aria-hidden="true">✗ </span>{{ problem?.message ?? (lookupError ? t(lookupError) : wrong) }}
    </p>
  </div>
</template>
