<script setup lang="ts">
/** Asks for the key's parameters when the chair sent no file. They match `yepiao trustee keygen` and `ceremony`. */
import { Hash } from 'lucide';
import { reactive } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import TextField from '../../base/parts/TextField.vue';
import { runTask } from '../../guide/task.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { isPlace } from '../../participants/custody.ts';
import { ParticipantError } from '../../participants/trouble.ts';
import { plainBoard } from '../inbox.ts';
import { state } from '../state.ts';
import { TROUBLES } from '../words.ts';

const TEXTS = {
  without: bilingual('负责人没有发文件，只告诉了我号数', 'The chair gave me a number instead of a file'),
  alone: bilingual('我单独保管一把钥匙', 'I hold a separate key'),
  name: bilingual('姓名（和负责人登记的一样）', 'Name, as the chair entered it'),
  index: bilingual('我是第几号', 'My number'),
  members: bilingual('一共几位', 'Number of trustees'),
  threshold: bilingual('开票要几位', 'Trustees needed to decrypt'),
  go: bilingual('下一步', 'Next'),
} satisfies Record<string, Bilingual>;

const NUMBERS = ['index', 'members', 'threshold'] as const;
const form = reactive({ alone: false, name: '', index: '', members: '3', threshold: '2' });
const numberOf = (typed: string): number => Number(/^\d+$/.exec(typed.normalize('NFKC').trim())?.[0]);

const submit = (): Promise<void> =>
  runTask(() => {
    const place = form.alone
      ? undefined
      : { index: numberOf(form.index), members: numberOf(form.members), threshold: numberOf(form.threshold) };
    if (place && !isPlace(place)) throw new ParticipantError(TROUBLES.shape);
    state.receivedBoard = plainBoard(form.name.trim(), place);
  });
</script>

<template>
  <FoldPart :title="t(TEXTS.without)" :icon="Hash">
    <form @submit.prevent="submit">
      <label class="choice">
        <input v-model="form.alone" type="checkbox" />{{ t(TEXTS.alone) }}
      </label>
      <TextField v-if="form.alone" v-model="form.name" :label="t(TEXTS.name)" :most="40" />
      <template v-else>
        <TextField
          v-for="name in NUMBERS"
          :key="name"
          v-model="form[name]"
          :label="t(TEXTS[name])"
          inputmode="numeric"
          :most="3"
        />
      </template>
      <button type="submit" class="button">{{ t(TEXTS.go) }}</button>
    </form>
  </FoldPart>
</template>
