<script setup lang="ts">
/** Shows a consultation's content and its result. While it runs, its questions are answered here. */
import { computed, onMounted, shallowRef, useTemplateRef } from 'vue';
import { Refused } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import { useSession } from '../../base/identity/session.ts';
import AnnexList from '../../base/parts/AnnexList.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { COMMON_TEXTS } from '../../base/words.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { apiUrl, communityId, type Community } from '../community.ts';
import ListObjections from '../issues/ListObjections.vue';
import RestoreNote from '../parts/RestoreNote.vue';
import AnswerFields from './AnswerFields.vue';
import AnswerForm from './AnswerForm.vue';
import { createResponseInput, toResponseBody, type ResponseInput } from './answers.ts';
import DisclosurePart from './DisclosurePart.vue';
import DraftComments from './DraftComments.vue';
import EvidencePart from './EvidencePart.vue';
import { isRunning, takesPhoneAnswers, type NamedList, type Shares } from './list.ts';
import ListHead from './ListHead.vue';
import ListWording from './ListWording.vue';
import { findRespondent, requestMyResponse } from './own.ts';
import TotalsPart from './TotalsPart.vue';
import { ACTION_LABELS, describeRecorded, getQuestionLabel, TEXTS } from './words.ts';

const { list } = defineProps<{ list: NamedList; shares: Shares | null; community: Community }>();
const emit = defineEmits<{ outdated: [] }>();
const input = defineModel<ResponseInput>({ required: true });
const isCancelled = computed(() => list.state === 'cancelled');
const objections = shallowRef<Schema<'IssueFigures'>>();
const myResponseLink = computed(() => `${linkTo('lists', list.id)}/own`);

/** The owner's response. If loading fails (for example, for another building's owner), the next screen explains why. */
const mine = useQuery(async () => {
  const owner = list.takes_lines ? await findRespondent(list) : undefined;
  return owner && { name: owner.name, response: await requestMyResponse(list) };
});
const response = computed(() => mine.value?.response);
const line = computed(() => (response.value?.line?.withdrawn ? undefined : response.value?.line));
const hasTakenPart = computed(() => Boolean(line.value ?? response.value?.comments.length));
const showsQuestions = computed(() => takesPhoneAnswers(list) && list.purpose !== 'comments' && !hasTakenPart.value);
const name = computed(() => (response.value?.left_out ? undefined : mine.value?.name));

const form = useForm();
const formProps = computed(() => ({ list, input: input.value, form, name: name.value, onSend: send }));

/** Sends the response if the owner is signed in. In either case, it then opens their response screen. */
function send(): Promise<void> {
  return form.send(async () => {
    try {
      if (name.value) {
        const content = toResponseBody(input.value);
        await requestMyResponse(list, { ...content, id: form.key(content)['Idempotency-Key'] });
        Object.assign(input.value, createResponseInput(list));
      }
    } catch (reason) {
      if (reason instanceof Refused && reason.code === 'list_ended') emit('outdated');
      // On an authentication error, continue to the sign-in step. The input is preserved.
      if (!(reason instanceof Refused && (reason.status === 401 || reason.code === 'owner_code_needed'))) throw reason;
    }

    location.assign(myResponseLink.value);
  });
}

// Focus the heading here, because it did not exist yet when the page first tried to focus it.
const heading = useTemplateRef<HTMLElement>('heading');
onMounted(() => heading.value?.focus({ preventScroll: true }));

function changeOwner(): void {
  useSession(communityId).choose();
  void mine.again();
}
</script>

<template>
  <ListHead :list="list"><h1 ref="heading" tabindex="-1" lang="zh-CN">{{ getQuestionLabel(list) }}</h1></ListHead>
  <RestoreNote v-if="isRunning(list)" :community="community" about="list" :since="list.published_at" />
  <p v-if="mine.waiting && takesPhoneAnswers(list)" class="soft" role="status">{{ t(COMMON_TEXTS.waiting) }}</p>
  <component :is="showsQuestions ? AnswerForm : 'div'" v-else v-bind="showsQuestions ? formProps : { class: 'task' }">
    <p v-if="line" class="panel good"><b>{{ t(describeRecorded(list, line)) }}</b></p>
    <ListWording :list="list" :shares="shares" :own-share="response?.share">
      <template #result>
        <TotalsPart
          v-if="list.totals && list.questions.length > 0"
          :list="list"
          :totals="list.totals"
          :objections="objections"
        />
        <p v-if="list.place_warning" class="panel warn">{{ t(list.place_warning) }}</p>
        <DisclosurePart :list="list" />
      </template>
      <template #draft><DraftComments :list="list" /></template>
      <template #annexes><AnnexList :base="apiUrl(`lists/${list.id}/annexes`)" :annexes="list.annexes" /></template>
      <template v-if="showsQuestions" #answers><AnswerFields v-model="input" :list="list" has-heading /></template>
    </ListWording>
    <p v-if="showsQuestions">
      <button v-if="name" type="button" class="quiet" @click="changeOwner">{{ t(TEXTS.otherOwner) }}</button>
      <a v-else class="quiet" :href="myResponseLink">{{ t(TEXTS.viewMyResponse) }}</a>
    </p>
    <template v-if="list.purpose === 'signed_vote' && !isCancelled">
      <ListObjections v-model:count="objections" :community="communityId" :list="list.id" />
      <p class="small">{{ t(TEXTS.objectionsNote) }}</p>
    </template>
    <p v-if="takesPhoneAnswers(list)" class="small">{{ t(TEXTS.alternativesToPhone) }}</p>
    <EvidencePart :list="list" />
    <FoldPart v-if="list.digest" :title="t(TEXTS.digest)">
      <code class="digest">{{ list.digest }}</code>
      <p class="small">{{ t(TEXTS.digestHint) }}</p>
    </FoldPart>
    <template v-if="!takesPhoneAnswers(list)">
      <a v-if="list.state !== 'published' && (!isCancelled || list.signed_end)" class="button" :href="myResponseLink">
        {{ t(TEXTS.viewMyResponse) }}
      </a>
    </template>
    <div v-else-if="!showsQuestions" class="foot">
      <a class="button" :class="{ main: !hasTakenPart }" :href="myResponseLink">
        {{ t(hasTakenPart ? ACTION_LABELS[list.purpose].again : TEXTS.beginComment) }}
      </a>
    </div>
  </component>
</template>
