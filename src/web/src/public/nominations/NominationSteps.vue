<script setup lang="ts">
/**
 * The steps of a nomination form, with or without an SMS code. The default slot ends the first step, `check` the last,
 * and `every` all of them.
 */
import { computed } from 'vue';
import { room } from '../../base/figures.ts';
import type { ClaimedIdentity } from '../../base/identity/identity.ts';
import TickField from '../../base/parts/TickField.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import AnswerRow from '../steps/AnswerRow.vue';
import type { HeldPhotos } from '../steps/held-photos.ts';
import type { Sender } from '../steps/sender.ts';
import SenderFields from '../steps/SenderFields.vue';
import StepForm from '../steps/StepForm.vue';
import type { Steps } from '../steps/steps.ts';
import { STEP_TEXTS } from '../steps/words.ts';
import { statements, type Answers } from './answers.ts';
import BasicsStep from './BasicsStep.vue';
import { readBirth } from './birth.ts';
import type { StepName } from './form-steps.ts';
import { standAs, TEXTS } from './form-words.ts';
import './form.css';
import PortraitStep from './PortraitStep.vue';
import PreviewCard from './PreviewCard.vue';
import ProfileStep from './ProfileStep.vue';
import StatementsStep from './StatementsStep.vue';
import { STATEMENTS, W as NOMINATION_TEXTS } from './words.ts';

const { steps, nominee, photos, action, hasEarlierPhoto } = defineProps<{
  steps: Steps<StepName>;
  nominee: ClaimedIdentity;
  /** The fields of an extra first step, which asks who is standing. */
  sender?: Sender | undefined;
  community: string;
  photos: HeldPhotos;
  /** Whether the server already has a photo. It cannot be shown, because only reviewers may fetch it. */
  hasEarlierPhoto?: boolean;
  /** Overrides the last button's label. */
  action?: Bilingual | undefined;
  /** Changes who is standing. Omitted if that is not possible. */
  changeNominee?: (() => void) | undefined;
  leave?: (() => void) | undefined;
}>();
const answers = defineModel<Answers>({ required: true });

const portrait = computed(() => photos.list[0]?.url);
const frame = computed<{ heading: Bilingual; intro?: Bilingual; action?: Bilingual }>(
  () =>
    ({
      sender: { heading: STEP_TEXTS.whichFlat, intro: NOMINATION_TEXTS.introWithoutCode },
      statements: { heading: TEXTS.statementsHeading, intro: TEXTS.statementsIntro },
      basics: { heading: TEXTS.basicsHeading },
      profile: { heading: TEXTS.profileHeading, intro: TEXTS.profileIntro },
      portrait: {
        heading: TEXTS.portraitHeading,
        intro: TEXTS.portraitIntro,
        action: portrait.value ? TEXTS.usePhoto : hasEarlierPhoto ? STEP_TEXTS.next : STEP_TEXTS.withoutPhoto,
      },
      preview: { heading: TEXTS.previewHeading },
      check: { heading: STEP_TEXTS.check, action: action ?? standAs(nominee.name.trim()) },
    })[steps.current],
);

const admitted = computed<string>(() => {
  const names = statements.filter((name) => answers.value.statements[name] === 'yes');
  return names.map((name) => t(STATEMENTS[name])).join(t(bilingual('；', '; '))) || t(TEXTS.noneApply);
});

const basics = computed<string>(() => {
  const { sex, political, education } = answers.value;
  const { year, month } = readBirth(answers.value.year, answers.value.month);
  const birth = t(bilingual(`${year}年${month}月`, `born ${month}/${year}`));

  return [sex && t(NOMINATION_TEXTS[sex]), birth, political.trim(), education.trim()].filter(Boolean).join(' · ');
});
</script>

<template>
  <StepForm :steps="steps" :title="TEXTS.title" :is-busy="photos.isBusy" :leave="leave" v-bind="frame">
    <SenderFields
      v-if="sender && steps.current === 'sender'"
      :model-value="sender"
      :community="community"
      :wrong="steps.wrong"
      :name-remark="TEXTS.nameRemark"
      :phone-remark="TEXTS.phoneRemark"
    />
    <StatementsStep v-else-if="steps.current === 'statements'" v-model="answers" :wrong="steps.wrong" />
    <BasicsStep v-else-if="steps.current === 'basics'" v-model="answers" :wrong="steps.wrong" />
    <ProfileStep v-else-if="steps.current === 'profile'" v-model="answers" :wrong="steps.wrong" />
    <PortraitStep
      v-else-if="steps.current === 'portrait'"
      :photos="photos"
      :has-earlier-photo="hasEarlierPhoto === true"
      @skip="steps.next"
    />
    <template v-else-if="steps.current === 'preview'">
      <PreviewCard :nominee="nominee" :answers="answers" :photo="portrait" />
      <p class="preview-links">
        <button v-if="sender" type="button" class="quiet" @click="steps.edit('sender')">
          {{ t(TEXTS.changeSender) }}
        </button>
        <button type="button" class="quiet" @click="steps.edit('portrait')">
          {{ t(portrait || hasEarlierPhoto ? TEXTS.changePhoto : TEXTS.addPhoto) }}
        </button>
        <button type="button" class="quiet" @click="steps.edit('profile')">{{ t(TEXTS.changeProfile) }}</button>
      </p>
      <p v-if="hasEarlierPhoto && !portrait" class="small centre">{{ t(TEXTS.earlierPhoto) }}</p>
      <p class="small soft centre">{{ t(TEXTS.namesakes) }}</p>
    </template>
    <template v-else>
      <ul class="answer-rows">
        <AnswerRow v-if="changeNominee" :label="TEXTS.nominee" @edit="changeNominee">
          {{ nominee.name }} · {{ t(room(nominee.unit)) }}
        </AnswerRow>
        <AnswerRow :label="TEXTS.statements" @edit="steps.edit('statements')">{{ admitted }}</AnswerRow>
        <AnswerRow :label="TEXTS.basics" @edit="steps.edit('basics')">{{ basics }}</AnswerRow>
        <AnswerRow :label="TEXTS.published" :photo="portrait" @edit="steps.edit('preview')">
          {{ t(portrait || hasEarlierPhoto ? TEXTS.photoAndProfile : TEXTS.onlyProfile) }}
        </AnswerRow>
      </ul>
      <slot name="check" />
    </template>
    <slot v-if="steps.position === 1" />
    <slot name="every" />

    <template #agree>
      <TickField v-if="steps.current === 'preview'" v-model="answers.publishable" :wrong="steps.wrong['publishable']">
        {{ t(TEXTS.consent) }}
      </TickField>
      <TickField v-else-if="steps.current === 'check'" v-model="answers.pledged" :wrong="steps.wrong['pledged']">
        {{ t(TEXTS.pledge) }}
      </TickField>
    </template>
  </StepForm>
</template>
