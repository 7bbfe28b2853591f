<script setup lang="ts">
/**
 * The registration form. Its first step already creates the registration, because the server chooses the code for the
 * note. It can therefore also be opened for a registration that exists, to take or retake the photo.
 */
import { computed, reactive, ref } from 'vue';
import { fetchJson, Refused } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import { loadIdentity, saveIdentity, toAddress } from '../../base/identity/identity.ts';
import { forgetRegistration, withKey } from '../../base/identity/registrations.ts';
import { useSession } from '../../base/identity/session.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import TickField from '../../base/parts/TickField.vue';
import UploadQueueNote from '../../base/parts/UploadQueueNote.vue';
import { loadPhoto } from '../../base/photo-store.ts';
import type { Schema } from '../../base/query.ts';
import { service } from '../../base/service.ts';
import { toUpload } from '../../base/upload-queue.ts';
import { bilingual, locale, t } from '../../i18n/index.ts';
import { fileClaim, toClaimRoute } from '../claims/claims.ts';
import { saveReceipt } from '../parts/receipts.ts';
import { useFileOnce } from '../steps/file-once.ts';
import { useHeldPhotos } from '../steps/held-photos.ts';
import { toSenderStep } from '../steps/sender.ts';
import SenderFields from '../steps/SenderFields.vue';
import StepForm from '../steps/StepForm.vue';
import { useSteps, type Step } from '../steps/steps.ts';
import { STEP_TEXTS } from '../steps/words.ts';
import CameraButton from './CameraButton.vue';
import NoteExample from './NoteExample.vue';
import OwnerLine from './OwnerLine.vue';
import { drawSample } from './photo.ts';
import ProofPart from './ProofPart.vue';
import { changeWay, findHeld, refresh, withdraw, type Registry } from './registry.ts';
import { FORM_DRAFT } from './view.ts';
import { groupCode, NOTE_WORDS, TEXTS as SHARED_TEXTS } from './words.ts';

type StepName = 'sender' | 'note' | 'photo';

const { registry, firstPhoto } = defineProps<{ registry: Registry; firstPhoto: Blob | undefined }>();
const emit = defineEmits<{ sent: []; leave: [] }>();
/** Empty until the registration has been created. */
const number = defineModel<string>('number', { required: true });

const TEXTS = {
  name: bilingual('业主姓名', 'Owner’s name'),
  nameRemark: bilingual('（和身份证上一样）', ' (as on your ID card)'),
  phoneForPhoto: bilingual('（选填，照片不清楚时找您）', ' (optional, in case the photo is unclear)'),
  phoneForCheck: bilingual('（选填，方便工作人员找您）', ' (optional, so that staff can reach you)'),
  oneFlat: bilingual('有几套房的，填其中一套就行。', 'If you own several flats, enter any one of them.'),
  needsCookies: bilingual(
    '这个浏览器记不住您的登记。请在设置里允许 Cookie，或者换个浏览器',
    'This browser cannot remember your registration. Allow cookies, or use another browser',
  ),
  copy: bilingual('请在纸上抄下，再签名', 'Copy this onto paper, and sign it'),
  copyAgain: bilingual('数字换了，请重抄、签名', 'Copy these new digits, and sign'),
  cover: [
    bilingual('用纸条', 'The Chinese words mean “owner vote”. Use the note to '),
    bilingual('压住身份证的头像', 'cover the portrait on your ID card'),
    bilingual('，一起拍：', ', and photograph both:'),
  ],
  take: bilingual('写好了，拍照', 'Take the photo'),
  gallery: bilingual('拍好了，从相册选', 'Choose it from my photos'),
  live: bilingual('不想拍，当面或视频核对', 'Get checked in person or by video instead'),
  legible: bilingual('字都看得清吗？', 'Can you read everything?'),
  yourPhoto: bilingual('您拍的照片', 'Your photo'),
  preparing: bilingual('正在处理照片…', 'Preparing the photo…'),
  photoMissing: bilingual('照片没有保存下来，请点“重拍”', 'The photo was not saved. Please retake it'),
  proofMissing: bilingual('请加拍房产证或购房合同', 'Add a photo of your deed or purchase contract'),
  use: bilingual(
    '照片只给核对和监督的人看。核对半年后删除；投了票的，结果生效一年后删除。',
    'Only reviewers and supervisors see the photo. It is erased six months after the review or, if you vote, a year after the result is final. ',
  ),
  details: bilingual('详细说明', 'Details'),
  consent: bilingual('我同意用这张照片核对身份', 'I agree to an ID check with this photo'),
  consentMissing: bilingual('同意了，才能提交', 'You need to agree before you submit'),
  submit: bilingual('提交登记', 'Submit registration'),
} as const;

const { community } = registry;
const { takes_photos: takesPhotos, needs_proof: needsProof } = registry.offer;
const registration = computed(() => findHeld(registry, number.value));
const code = computed(() => registration.value?.enrolment.own?.code ?? '');

const known = registration.value;
const identity = known ? { unit: toAddress(known.claim.unit), name: known.name } : loadIdentity(community);
/** `filed` has the answers with which the registration was created. */
const fields = reactive({ ...identity, phone: '', filed: '', hasNewCode: false });
const readAnswers = () => ({ unit: toAddress(fields.unit), name: fields.name.trim(), phone: fields.phone.trim() });
if (known) fields.filed = JSON.stringify(readAnswers());
const forgetFields = keepDraft(FORM_DRAFT, fields);

const photos = useHeldPhotos(FORM_DRAFT, 'portrait');
const hasConsent = ref(false);
const isSendingProof = ref(false);
const liveForm = useForm();

const session = useSession(community);

async function withdrawMade({ number: made, key = '' }: Schema<'ClaimMade'>): Promise<void> {
  await fetchJson(toClaimRoute({ number: made }), { method: 'DELETE', headers: withKey({ key }) });
  await forgetRegistration(made, key);
}

const fileOnce = useFileOnce<Schema<'NewClaim'>, Schema<'ClaimMade'>>(FORM_DRAFT, {
  file: async (body, headers) =>
    fileClaim(community, body, () => headers, (await session.findOwner())?.name === body.name),
  withdraw: withdrawMade,
});

/** The server cannot edit a registration, so changed answers replace it, with a new code. */
async function file(): Promise<void> {
  const answers = readAnswers();
  if (JSON.stringify(answers) !== fields.filed) {
    if (registration.value) {
      await withdraw(registry, registration.value);
      fields.hasNewCode = true;
    }
    for (const { id } of photos.list) photos.remove(id);
    fields.filed = '';

    const made = await fileOnce({ ...answers, way: takesPhotos ? 'photo' : 'live' });
    saveReceipt(community, made);
    saveIdentity(community, answers);
    fields.filed = JSON.stringify(answers);
    number.value = made.number;
  }

  await refresh(registry);
  if (registration.value) return;

  fields.filed = '';
  throw new Refused('cookies', t(TEXTS.needsCookies));
}

function close(): void {
  for (const { id } of photos.list) photos.remove(id);
  photos.release();
  forgetFields();
}

async function submit(): Promise<void> {
  const [held] = photos.list;
  if (held && registration.value) {
    const photo = await loadPhoto(held.id);
    if (!photo) throw new Refused('photo_lost', t(TEXTS.photoMissing));

    const route = `${toClaimRoute(registration.value)}/photo?consent=true` as const;
    await fetchJson(route, { ...toUpload(photo), method: 'PUT', headers: withKey(registration.value) });
    await refresh(registry);
  }

  close();
  emit('sent');
}

const senderStep: Step<StepName> = { ...toSenderStep(fields), complete: file };
const photoStep: Step<StepName> = {
  name: 'photo',
  fields: [],
  validate: () => ({
    photo: photos.list.length === 0 && TEXTS.photoMissing,
    proof: needsProof && !service.demo && registration.value?.claim.files.length === 0 && TEXTS.proofMissing,
    consent: !hasConsent.value && TEXTS.consentMissing,
  }),
};

// The tour has no action to spare, so it arrives with its sample already taken.
const startsWithPhoto = known !== undefined && (firstPhoto !== undefined || service.isTour);
const steps = useSteps(
  FORM_DRAFT,
  takesPhotos ? [senderStep, { name: 'note', fields: [] }, photoStep] : [senderStep],
  submit,
  startsWithPhoto ? 'photo' : known ? 'note' : 'sender',
);
if (known && startsWithPhoto) void Promise.resolve(firstPhoto ?? drawSample(known)).then(photos.add);

async function showPhoto(photo: Blob): Promise<void> {
  await photos.add(photo);
  if (!photos.complaint && steps.current === 'note') await steps.next();
}

const chooseLiveCheck = (): Promise<void> =>
  liveForm.send(async () => {
    if (registration.value) await changeWay(registry, registration.value, 'live');
    close();
    steps.finish();
    emit('sent');
  });

function leave(): void {
  close();
  steps.finish();
  emit('leave');
}

const heading = computed(() => {
  const note = fields.hasNewCode ? TEXTS.copyAgain : TEXTS.copy;
  return { sender: STEP_TEXTS.whichFlat, note, photo: TEXTS.legible }[steps.current];
});
</script>

<template>
  <StepForm
    class="register"
    :steps="steps"
    :title="SHARED_TEXTS.title"
    :heading="heading"
    :action="steps.current === 'photo' ? TEXTS.submit : undefined"
    :is-busy="photos.isBusy || isSendingProof"
    :leave="leave"
  >
    <template v-if="steps.current === 'sender'">
      <SenderFields
        :model-value="fields"
        :community="community"
        :wrong="steps.wrong"
        :name-label="TEXTS.name"
        :name-remark="TEXTS.nameRemark"
        :phone-remark="takesPhotos ? TEXTS.phoneForPhoto : TEXTS.phoneForCheck"
      />
      <p class="small soft">{{ t(TEXTS.oneFlat) }}</p>
    </template>
    <template v-else-if="registration && steps.current === 'note'">
      <p class="sent-ticket note-code">
        <b lang="zh-CN">{{ NOTE_WORDS }}</b>
        <strong>{{ groupCode(code) }}</strong>
      </p>
      <p class="small">
        {{ t(TEXTS.cover[0]) }}<b>{{ t(TEXTS.cover[1]) }}</b>{{ t(TEXTS.cover[2]) }}
      </p>
      <p v-if="photos.complaint" class="panel bad" role="alert">{{ t(photos.complaint) }}</p>
      <NoteExample :name="registration.name" :code="code" />
      <div class="register-asides">
        <button type="button" class="quiet" :disabled="liveForm.sending.value" @click="chooseLiveCheck">
          {{ t(TEXTS.live) }}
        </button>
        <CameraButton :registration="registration" :label="TEXTS.gallery" uses-gallery @taken="showPhoto" />
      </div>
      <FormProblem :problem="liveForm.problem.value" />
    </template>
    <template v-else-if="registration">
      <p v-if="photos.complaint" class="panel bad" role="alert">{{ t(photos.complaint) }}</p>
      <p v-if="photos.isBusy" role="status">{{ t(TEXTS.preparing) }}</p>
      <img v-else-if="photos.list[0]" class="register-shot" :src="photos.list[0].url" :alt="t(TEXTS.yourPhoto)" />
      <p v-else-if="steps.wrong['photo']" class="panel bad" role="alert">{{ steps.wrong['photo'] }}</p>
      <ProofPart
        v-model:is-busy="isSendingProof"
        :registry="registry"
        :registration="registration"
        :wrong="steps.wrong['proof']"
      />
      <UploadQueueNote v-if="steps.isSending" />
    </template>

    <template v-if="registration && steps.current !== 'sender'" #above>
      <div class="row register-owner">
        <OwnerLine class="grow" :registration="registration" />
        <button type="button" class="quiet" :disabled="steps.isSending" @click="steps.redo('sender')">
          {{ t(STEP_TEXTS.change) }}
        </button>
      </div>
    </template>
    <template v-if="registration && steps.current === 'photo'" #aside>
      <CameraButton :registration="registration" :label="SHARED_TEXTS.retake" @taken="showPhoto" />
    </template>
    <template #privacy>
      <PrivacyNote v-if="steps.current === 'sender'" />
      <p v-else-if="steps.current === 'photo'" class="small soft">
        {{ t(TEXTS.use) }}<a :href="locale === 'zh' ? '/privacy' : '/privacy/en'" target="_blank">{{ t(TEXTS.details) }}</a>
      </p>
    </template>
    <template v-if="steps.current === 'photo'" #agree>
      <TickField v-model="hasConsent" :wrong="steps.wrong['consent']">{{ t(TEXTS.consent) }}</TickField>
    </template>
    <template v-if="registration && steps.current === 'note'" #action>
      <p v-if="photos.isBusy" class="centre" role="status">{{ t(TEXTS.preparing) }}</p>
      <CameraButton v-else :registration="registration" :label="TEXTS.take" is-main @taken="showPhoto" />
    </template>
  </StepForm>
</template>
