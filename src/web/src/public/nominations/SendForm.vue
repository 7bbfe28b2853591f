<script setup lang="ts">
/** The nomination form for someone without an SMS code. The reviewers check who they are later. */
import { reactive } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import FlatField from '../../base/identity/FlatField.vue';
import { findFlatError, loadIdentity } from '../../base/identity/identity.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import TextField from '../../base/parts/TextField.vue';
import { bilingual, t } from '../../i18n/index.ts';
import type { Kept } from '../parts/kept.ts';
import { saveReceipt } from '../parts/receipts.ts';
import type { Poll } from '../poll.ts';
import { newAnswers, toForm } from './answers.ts';
import FormFields from './FormFields.vue';
import { W as NOMINATION_TEXTS } from './words.ts';

const { poll } = defineProps<{ poll: Poll }>();
const emit = defineEmits<{ sent: [Kept] }>();

const TEXTS = {
  name: bilingual('您的姓名', 'Your name'),
  nameHint: bilingual('和房产证上一样', 'As on the title deed'),
  phone: bilingual('手机号（可以不填）', 'Mobile number (optional)'),
  phoneHint: bilingual('方便工作人员联系您，不公开', 'Staff use it to contact you. It is not published.'),
  submit: bilingual('提交报名表', 'Submit the form'),
};

const fields = reactive({ ...loadIdentity(poll.community), phone: '', answers: newAnswers() });
const forgetDraft = keepDraft('nomination.unchecked', fields);
const { sending, problem, wrong, key, send } = useForm('form/');

async function submit(): Promise<void> {
  const body = {
    unit: fields.unit,
    name: fields.name.trim(),
    phone: fields.phone.trim() || null,
    form: toForm(fields.answers),
  };
  const { number, secret } = await fetchJson(`polls/${encodeURIComponent(poll.id)}/nominations/forms`, {
    body,
    headers: key(body),
  });

  saveReceipt(poll.id, { number, secret });
  forgetDraft();
  emit('sent', { number, secret });
}
</script>

<template>
  <form class="task" @submit.prevent="send(submit)">
    <h2>{{ t(NOMINATION_TEXTS.form) }}</h2>
    <p class="card">{{ t(NOMINATION_TEXTS.introWithoutCode) }}</p>
    <FlatField v-model="fields.unit" :community="poll.community" :wrong="findFlatError(wrong)" />
    <TextField
      v-model="fields.name"
      :label="t(TEXTS.name)"
      :hint="t(TEXTS.nameHint)"
      :most="60"
      autocomplete="name"
      :wrong="wrong['name']"
    />
    <TextField
      v-model="fields.phone"
      :label="t(TEXTS.phone)"
      :hint="t(TEXTS.phoneHint)"
      :most="20"
      type="tel"
      inputmode="tel"
      autocomplete="tel"
      optional
      :wrong="wrong['phone']"
    />
    <FormFields :answers="fields.answers" :wrong="wrong" />
    <PrivacyNote />
    <FormProblem :problem="problem" />
    <div class="foot">
      <button type="submit" class="button main" :disabled="sending">
        {{ t(sending ? NOMINATION_TEXTS.sending : TEXTS.submit) }}
      </button>
    </div>
  </form>
</template>
