<script setup lang="ts">
/** 自荐: an owner puts themselves forward, agrees to a recommendation, or comes back to a nomination. */
import { computed, reactive, ref } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import { PHONE_WAYS } from '../../base/identity/identity.ts';
import OwnerGate from '../../base/identity/OwnerGate.vue';
import { useSession } from '../../base/identity/session.ts';
import { say } from '../../base/lang.ts';
import { hasSms } from '../../base/service.ts';
import FindKept from '../parts/FindKept.vue';
import { useKept, type Kept } from '../parts/kept.ts';
import SavedReceipts from '../parts/SavedReceipts.vue';
import type { Poll } from '../poll.ts';
import { takesNominations } from '../states.ts';
import NomineePart from './NomineePart.vue';
import SendForm from './SendForm.vue';
import { W } from './words.ts';

const { poll, more } = defineProps<{ poll: Poll; more: string }>();
const kept = useKept('nominate', more);
const session = useSession(poll.community);
/** What the visitor has asked for. Being remembered is enough to look. */
const wish = reactive({ toLook: false, toAct: false, toSkipCode: false });
keepDraft('nomination.wish', wish);

const sentNumber = ref<string>();
const isOpen = computed<boolean>(() => takesNominations(poll));
/** An owner who is signed in first sees whether they are already nominated. */
const showsForm = computed<boolean>(() => isOpen.value && (wish.toSkipCode || (!hasSms() && !session.owner)));
const needsCode = computed<boolean>(() => hasSms() && wish.toAct);
const showsGate = computed<boolean>(() => session.owner !== undefined || needsCode.value || (hasSms() && wish.toLook));
const isAskingForCode = computed<boolean>(() => !session.owner || (needsCode.value && !session.owner.hasCode));

function act(): void {
  // A recommendation's link proves nothing: the staff have seen it.
  kept.value = undefined;
  wish.toAct = true;
  wish.toSkipCode = !hasSms();
}

function showSentForm(receipt: Kept): void {
  Object.assign(wish, { toLook: false, toAct: false, toSkipCode: false });
  sentNumber.value = receipt.number;
  kept.value = receipt;
  scrollTo(0, 0);
}

function closeReceipt(): void {
  kept.value = undefined;
  sentNumber.value = undefined;
}
</script>

<template>
  <NomineePart
    v-if="kept"
    :key="kept.secret"
    :poll="poll"
    :secret="kept.secret"
    :number="kept.number"
    :is-just-sent="kept.number === sentNumber"
    may-act
    @act="act"
    @leave="closeReceipt"
  />
  <template v-else>
    <SavedReceipts :scope="poll.id" @found="kept = $event" />
    <template v-if="showsForm">
      <button v-if="hasSms()" type="button" class="quiet" @click="wish.toSkipCode = false">{{
        say(W.withCode)
      }}</button>
      <SendForm :poll="poll" @sent="showSentForm" />
    </template>
    <template v-else-if="showsGate">
      <button v-if="isOpen && isAskingForCode" type="button" class="quiet" @click="wish.toSkipCode = true">{{
        say(W.withoutCode)
      }}</button>
      <OwnerGate
        v-slot="{ pass, name, hasCode, leave }"
        :community="poll.community"
        :needs="needsCode ? 'code' : 'remembered'"
        :ways="PHONE_WAYS"
        :advice="W.noCode"
      >
        <NomineePart
          :key="pass"
          :poll="poll"
          :secret="pass"
          :name="name"
          :may-act="hasCode"
          @act="act"
          @expired="leave('expired')"
          @leave="leave('other_owner')"
        />
      </OwnerGate>
    </template>
    <template v-else>
      <p class="card">{{ say(isOpen ? W.intro : W.closed) }}</p>
      <button v-if="isOpen" type="button" class="button" @click="wish.toSkipCode = true">{{
        say(W.withoutCode)
      }}</button>
      <FindKept @found="kept = $event" />
      <div v-if="hasSms()" class="foot">
        <button type="button" class="button main" @click="wish.toLook = true">{{
          say(isOpen ? W.begin : W.mine)
        }}</button>
      </div>
    </template>
  </template>
</template>
