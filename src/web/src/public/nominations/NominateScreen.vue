<script setup lang="ts">
/** Self-nomination (自荐), where an owner stands as a candidate, accepts a recommendation or reopens a nomination. */
import { computed, reactive } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import { PHONE_FALLBACKS } from '../../base/identity/identity.ts';
import OwnerGate from '../../base/identity/OwnerGate.vue';
import { useSession } from '../../base/identity/session.ts';
import { hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import FindKept from '../parts/FindKept.vue';
import { useKept, type Kept } from '../parts/kept.ts';
import SavedReceipts from '../parts/SavedReceipts.vue';
import type { Poll } from '../poll.ts';
import { takesNominations } from '../states.ts';
import { findUnfinishedReceipt, useSent, type SentForm } from '../steps/sent.ts';
import { INTENT_DRAFT } from './draft.ts';
import NomineePart from './NomineePart.vue';
import UncheckedForm from './UncheckedForm.vue';
import { W as TEXTS } from './words.ts';

const { poll, more } = defineProps<{ poll: Poll; more: string }>();
const kept = useKept('nominate', more);
const session = useSession(poll.community);
/** The user's intent. Viewing a nomination needs only a remembered sign-in. */
const intent = reactive({ toLook: false, toAct: false, toSkipCode: false });
keepDraft(INTENT_DRAFT, intent);
const sent = useSent('nominate');

kept.value ??= findUnfinishedReceipt(poll.id, sent.value);
// An owner who signed in has no receipt, and needs a new code to send the photo.
if (!kept.value && sent.value?.unsentPhotos && sent.value.getsSms) intent.toAct = true;

const isOpen = computed<boolean>(() => takesNominations(poll));
/** An owner who is signed in first sees whether they are already nominated. */
const showsForm = computed<boolean>(() => isOpen.value && (intent.toSkipCode || (!hasSms() && !session.owner)));
const needsCode = computed<boolean>(() => hasSms() && intent.toAct);
const showsGate = computed<boolean>(
  () => session.owner !== undefined || needsCode.value || (hasSms() && intent.toLook),
);
const isAskingForCode = computed<boolean>(() => !session.owner || (needsCode.value && !session.owner.hasCode));

function act(): void {
  // A recommendation's link does not prove identity, because staff have seen it.
  kept.value = undefined;
  intent.toAct = true;
  intent.toSkipCode = !hasSms();
}

function showSentForm(receipt: Kept, form: SentForm): void {
  Object.assign(intent, { toLook: false, toAct: false, toSkipCode: false });
  sent.value = form;
  kept.value = receipt;
}
</script>

<template>
  <NomineePart
    v-if="kept"
    :key="kept.secret"
    v-model:sent="sent"
    :poll="poll"
    :secret="kept.secret"
    :number="kept.number"
    may-act
    @act="act"
    @leave="kept = undefined"
  />
  <UncheckedForm v-else-if="showsForm" :poll="poll" @sent="showSentForm">
    <SavedReceipts :scope="poll.id" @found="kept = $event" />
    <p v-if="hasSms()" class="centre">
      <button type="button" class="quiet" @click="intent.toSkipCode = false">{{ t(TEXTS.withCode) }}</button>
    </p>
  </UncheckedForm>
  <template v-else>
    <SavedReceipts v-if="!showsGate || !session.owner?.hasCode" :scope="poll.id" @found="kept = $event" />
    <template v-if="showsGate">
      <button v-if="isOpen && isAskingForCode" type="button" class="quiet" @click="intent.toSkipCode = true">
        {{ t(TEXTS.withoutCode) }}
      </button>
      <OwnerGate
        v-slot="{ pass, name, flat, hasCode, leave }"
        :community="poll.community"
        :needs="needsCode ? 'code' : 'remembered'"
        :ways="PHONE_FALLBACKS"
        :advice="TEXTS.noCode"
      >
        <NomineePart
          :key="pass"
          v-model:sent="sent"
          :poll="poll"
          :secret="pass"
          :owner="{ name, unit: flat }"
          :may-act="hasCode"
          @act="act"
          @expired="leave('expired')"
          @leave="leave('other_owner')"
        />
      </OwnerGate>
    </template>
    <template v-else>
      <p class="card">{{ t(isOpen ? TEXTS.intro : TEXTS.closed) }}</p>
      <button v-if="isOpen" type="button" class="button" @click="intent.toSkipCode = true">
        {{ t(TEXTS.withoutCode) }}
      </button>
      <FindKept @found="kept = $event" />
      <div v-if="hasSms()" class="foot">
        <button type="button" class="button main" @click="intent.toLook = true">
          {{ t(isOpen ? TEXTS.begin : TEXTS.mine) }}
        </button>
      </div>
    </template>
  </template>
</template>
