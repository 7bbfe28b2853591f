<script setup lang="ts">
/** Requests a phone number change. A code sent to the new number catches typos, and the photos prove ownership. */
import { Camera, Check } from 'lucide';
import { reactive, ref, shallowReactive } from 'vue';
import { Refused } from '../../base/api.ts';
import { forgetDraft, keepDraft } from '../../base/draft.ts';
import { dayNamed, room, short } from '../../base/figures.ts';
import { useForm, type Form } from '../../base/form.ts';
import FlatField from '../../base/identity/FlatField.vue';
import { findFlatError, loadIdentity, saveIdentity, type IdentityProof } from '../../base/identity/identity.ts';
import IdentityForm from '../../base/identity/IdentityForm.vue';
import { useSession } from '../../base/identity/session.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { sendsNotices } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import '../../public/claims/claims.css';
import { attachPhotos, cleanPhone, fileClaim, requestCode, requestPass } from '../../public/claims/claims.ts';
import { W as CLAIM_TEXTS } from '../../public/claims/words.ts';
import { useFileChoice } from '../../public/parts/file-choice.ts';
import type { Kept } from '../../public/parts/kept.ts';
import { linkTo } from '../../public/place.ts';
import type { Community } from '../community.ts';
import RunningVoteNote from './RunningVoteNote.vue';

const { community } = defineProps<{ community: Community }>();
const emit = defineEmits<{ made: [receipt: Kept, unsent: Blob[]] }>();

const TEXTS = {
  heading: bilingual('旧号码不用了？', 'Has your number changed?'),
  change: bilingual('修改', 'Change'),
  name: bilingual('业主姓名', 'Owner’s name'),
  phone: bilingual('新手机号', 'New mobile number'),
  photos: bilingual('拍两张照片', 'Take two photos'),
  checkedBy: bilingual('工作人员核对，', 'Staff will review it and reply '),
  due: ({ zh, en }: Bilingual): Bilingual => bilingual(`${zh}前`, `by ${en}`),
  bySms: bilingual('短信答复。', ', by SMS.'),
  withoutSms: bilingual('答复。', '.'),
  sendCode: bilingual('给新号码发验证码', 'Send a code to the new number'),
  submit: bilingual('提交', 'Submit'),
  noCode: bilingual(
    '不填验证码也能提交，由工作人员核对号码。',
    'You can submit without a code. Staff will check the number.',
  ),
  withoutCode: bilingual('不用验证码，直接提交', 'Submit without a code'),
};
const dueDay = community.phone_change_due && short(dayNamed(community.phone_change_due));
const DOCUMENTS = [
  { kind: 'deed', missing: bilingual('拍房产证', 'Title deed'), taken: bilingual('房产证已拍', 'Deed added') },
  { kind: 'card', missing: bilingual('拍身份证', 'ID card'), taken: bilingual('身份证已拍', 'ID card added') },
];

const known = loadIdentity(community.id);
const unit = ref(known.unit);
const name = ref(known.name);
const isEditing = ref(!known.name || !known.unit.room);
const fields = reactive({ phone: '' });
const clearDraft = keepDraft('phone', fields);
const session = useSession(community.id);
void session.findOwner().then((owner) => {
  if (owner && !name.value && !unit.value.room) {
    unit.value = owner.unit;
    name.value = owner.name;
    isEditing.value = false;
  }
});

const photos = shallowReactive(new Map<string, Blob>());
const { complaint, choose } = useFileChoice('photos');
function pick(kind: string, event: Event): void {
  const [file] = (event.target as HTMLInputElement).files ?? [];
  if (file) void choose(file, (photo) => photos.set(kind, photo));
}

const hasNoCode = ref(false);
async function sendCode(_: unknown, key: Form['key']): Promise<{ challenge: string }> {
  saveIdentity(community.id, { unit: unit.value, name: name.value.trim() });
  try {
    return await requestCode(community.id, fields.phone, key);
  } catch (reason) {
    hasNoCode.value = reason instanceof Refused && [409, 429].includes(reason.status);
    throw reason;
  }
}

/** The token is saved for retries, because a code works only once and the flat or name may still be rejected. */
let proven: { phone: string; secret: string } | undefined;

async function submitRequest(key: Form['key']): Promise<void> {
  const phone = cleanPhone(fields.phone);
  const phonePass = proven?.phone === phone ? proven.secret : null;
  const body = {
    unit: unit.value,
    name: name.value.trim(),
    phone,
    basis: 'certificate',
    is_phone_change: true,
    phone_pass: phonePass,
  };
  const receipt = await fileClaim(community.id, body, key, session.owner?.name === body.name).catch(
    (reason: unknown) => {
      isEditing.value ||= reason instanceof Refused && reason.fields.length > 0;
      throw reason;
    },
  );

  // The request is submitted even if an upload fails. The next screen reports the failure and offers a retry.
  const { unsent } = await attachPhotos(receipt, [...photos.values()]);

  clearDraft();
  // Discard any unfinished sign-in, which would keep waiting for a code sent to the old number.
  forgetDraft('owner');
  emit('made', receipt, unsent);
}

async function submit({ challenge, code }: IdentityProof, key: Form['key']): Promise<void> {
  const phone = cleanPhone(fields.phone);
  if (proven?.phone !== phone) {
    const { secret } = await requestPass(community.id, { phone, challenge, code }, key);
    proven = { phone, secret };
  }
  await submitRequest(key);
}

const { sending, problem, key, send } = useForm();
const fileWithoutCode = (): Promise<void> => send(() => submitRequest(key));
</script>

<template>
  <IdentityForm
    draft="phone.code"
    is-phone-only
    :community="community.id"
    :title="CLAIM_TEXTS.phoneTitle"
    :heading="TEXTS.heading"
    :send-label="t(TEXTS.sendCode)"
    :label="t(TEXTS.submit)"
    :phone="fields.phone"
    :ways="['call']"
    :send-code="sendCode"
    :submit="submit"
  >
    <template #default="{ wrong }">
      <template v-if="isEditing">
        <p class="claim-links small"><a :href="linkTo('register', 'find')">{{ t(CLAIM_TEXTS.mine) }}</a></p>
        <FlatField v-model="unit" :community="community.id" :wrong="findFlatError(wrong)" />
        <TextField v-model="name" :label="t(TEXTS.name)" :most="60" autocomplete="name" :wrong="wrong['name']" />
      </template>
      <p v-else class="row small claimant">
        <b class="grow">{{ t(room(unit)) }}&emsp;<span class="owner-name" lang="zh-CN">{{ name }}</span></b>
        <button type="button" class="quiet" @click="isEditing = true">{{ t(TEXTS.change) }}</button>
      </p>
      <TextField v-model="fields.phone" :label="t(TEXTS.phone)" type="tel" :wrong="wrong['phone']" />
      <fieldset class="photo-slots">
        <legend>{{ t(TEXTS.photos) }}</legend>
        <div class="pair">
          <label v-for="{ kind, missing, taken } in DOCUMENTS" :key="kind" :class="{ 'is-taken': photos.has(kind) }">
            <input class="unseen" type="file" accept="image/*" @change="pick(kind, $event)" />
            <AppIcon :icon="photos.has(kind) ? Check : Camera" />{{ t(photos.has(kind) ? taken : missing) }}
          </label>
        </div>
        <p v-if="complaint" class="panel bad" role="alert">{{ t(complaint) }}</p>
      </fieldset>
      <p class="small">
        {{ t(TEXTS.checkedBy) }}<b v-if="dueDay">{{ t(TEXTS.due(dueDay)) }}</b>{{ t(sendsNotices() ? TEXTS.bySms : TEXTS.withoutSms) }}
      </p>
      <RunningVoteNote :community="community" />
      <p v-if="!isEditing" class="claim-links small">
        <a :href="linkTo('register', 'find')">{{ t(CLAIM_TEXTS.mine) }}</a>
      </p>
      <template v-if="hasNoCode">
        <button type="button" class="button" :disabled="sending" @click="fileWithoutCode">
          {{ t(TEXTS.withoutCode) }}
        </button>
        <FormProblem :problem="problem" />
      </template>
    </template>
    <template #no-code>
      <p class="small">{{ t(TEXTS.noCode) }}</p>
      <button type="button" class="button" :disabled="sending" @click="fileWithoutCode">
        {{ t(TEXTS.withoutCode) }}
      </button>
      <FormProblem :problem="problem" />
    </template>
  </IdentityForm>
</template>
