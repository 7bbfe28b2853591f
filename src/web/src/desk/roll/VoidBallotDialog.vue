<script setup lang="ts">
/** Voids an online ballot that somebody else cast, and replaces the slip so that they cannot vote again. */
import { ref } from 'vue';
import { Refused } from '../../base/api.ts';
import type { Form } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { FLAT_TEXTS } from './words.ts';

type Headers = ReturnType<Form['key']>;

const { voter, replaceSlip } = defineProps<{
  voter: { community: string; poll: string; number: number };
  /** Whether an independent authority prints the slips. */
  byAuthority: boolean;
  replaceSlip: (header: Headers) => Promise<void>;
}>();

const TEXTS = {
  effect: bilingual(
    '先向业主本人问清楚，再作废。作废不能撤销，理由和您的姓名会公开。旧通知单也一起作废：请把新的交给本人，请他在截止以前重新投票。没有重投的，结果里会写明。',
    'Check with the owner first. This cannot be undone, and your name and reason will be public. The slip is replaced too, so give the owner the new one and ask them to vote again before voting ends. If they do not, the result will say so.',
  ),
  reason: bilingual('理由', 'Reason'),
  reasonHint: bilingual('请不要写别人的姓名。', 'Do not name other people.'),
  submit: bilingual('作废这张票，补发通知单', 'Void the ballot and replace the slip'),
  halfDone: bilingual(
    '票已经作废，但旧通知单还能用。请再点一次，或者关掉这里，点“补一张通知单”。',
    'The ballot is void, but the old slip still works. Try again, or close this and replace the slip.',
  ),
  nothingToVoid: bilingual(
    '这一户没有可以作废的手机投票，什么也没有改。被冒用的是纸质选票的，请找计票人换一张。',
    'This flat has no online ballot to void, so nothing was changed. If a paper ballot was stolen, a teller can replace it.',
  ),
};

const reason = ref('');
/** If replacing the slip fails, a second attempt must repeat only that step. */
const isVoided = ref(false);

async function voidBallot(header: Headers): Promise<void> {
  try {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/voters/{number}/void-ballot', {
      params: { path: voter, header },
      body: { reason: reason.value },
    });
  } catch (error) {
    if (error instanceof Refused && error.code === 'nothing_to_void') error.message = t(TEXTS.nothingToVoid);
    throw error;
  }

  isVoided.value = true;
}

async function submit(key: Form['key']): Promise<void> {
  if (!isVoided.value) await voidBallot(key(reason.value));
  await replaceSlip(key(voter));
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong, problem }"
    :heading="t(FLAT_TEXTS.voidBallot)"
    :button="t(TEXTS.submit)"
    :submit="submit"
    danger
  >
    <p v-if="isVoided && problem" class="panel bad">{{ t(TEXTS.halfDone) }}</p>
    <p v-else class="panel warn">{{ t(TEXTS.effect) }}</p>
    <p v-if="byAuthority">{{ t(FLAT_TEXTS.replaceByAuthority) }}</p>
    <TextField
      v-model="reason"
      :label="t(TEXTS.reason)"
      :hint="t(TEXTS.reasonHint)"
      :most="400"
      :wrong="wrong['reason']"
    />
  </FormDialog>
</template>
