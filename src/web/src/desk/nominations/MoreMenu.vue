<script setup lang="ts">
/** The rarely used actions on a nomination or form. Each opens a dialog. */
import { ChevronDown } from 'lucide';
import { computed, ref } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import DropMenu from '../frame/DropMenu.vue';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import DismissDialog from './DismissDialog.vue';
import EndDialog from './EndDialog.vue';
import { acceptsChanges, candidatesPath, isReviewPeriod, isStrikePeriod, type OpenNomination } from './nominations.ts';
import PhotoDialog from './PhotoDialog.vue';
import RemoveDialog from './RemoveDialog.vue';
import { REMOVAL_ACTIONS, TEXTS as RULING_TEXTS } from './ruling-words.ts';
import { TEXTS } from './words.ts';

type Action = 'photo' | 'reopen' | 'withdraw' | 'died' | 'dismiss';

const { details, nominee, poll, isChair, reload } = defineProps<OpenNomination>();

const standing = computed(() => details.nomination.standing);

function isAvailable(action: Action): boolean {
  if (details.form_state) return action === 'dismiss' && acceptsChanges(poll) && !nominee.dismissal;
  if (standing.value === 'withdrawn') return false;

  switch (action) {
    case 'photo': {
      const isOnPaper = !nominee.identified_by_code && !nominee.is_sent_without_code;
      return acceptsChanges(poll) && isOnPaper && standing.value !== 'awaits_consent';
    }
    case 'reopen':
      return isReviewPeriod(poll) && (nominee.reviews.length > 0 || nominee.removal !== undefined);
    case 'withdraw': {
      const isInTime = acceptsChanges(poll) || isStrikePeriod(poll);
      return isInTime && !nominee.identified_by_code && nominee.withdrawal_seen_by !== session.me?.id;
    }
    case 'died':
      return isChair && isReviewPeriod(poll) && standing.value !== 'rejected';
    case 'dismiss':
      return false;
  }
}

const labels = computed<Record<Action, Bilingual>>(() => ({
  photo: nominee.form.photo ? TEXTS.newPhoto : TEXTS.addPhoto,
  reopen: TEXTS.reopen,
  withdraw: TEXTS.withdraw,
  died: REMOVAL_ACTIONS.died,
  dismiss: TEXTS.dismiss,
}));
const actions = computed<Action[]>(() => (Object.keys(labels.value) as Action[]).filter(isAvailable));
const canStrike = computed<boolean>(() => isChair && isStrikePeriod(poll) && standing.value === 'accepted');
const isSelfManaged = computed<boolean>(() => nominee.identified_by_code && standing.value !== 'withdrawn');

const openDialog = ref<Action>();

function close(): void {
  openDialog.value = undefined;
}

function finish(): void {
  close();
  void reload();
}

function finishEnding(): void {
  const needsColleague = nominee.is_sent_without_code && !nominee.withdrawal_seen_by;
  const withdrawal = needsColleague ? TEXTS.withdrawalWaits : TEXTS.withdrawn;
  const message = openDialog.value === 'reopen' ? TEXTS.reopened : withdrawal;

  tell(labelled(nominee.form.name, message));
  finish();
}
</script>

<template>
  <DropMenu v-if="actions.length > 0 || canStrike || isSelfManaged" class="more-menu">
    <template #button>
      {{ t(TEXTS.more) }}<AppIcon :icon="ChevronDown" />
    </template>
    <button v-for="action in actions" :key="action" type="button" @click="openDialog = action">
      {{ t(labels[action]) }}
    </button>
    <RouterLink v-if="canStrike" :to="candidatesPath(path)">{{ t(RULING_TEXTS.strike) }}</RouterLink>
    <p v-if="isSelfManaged" class="hint">{{ t(TEXTS.onlyNominee) }}</p>
  </DropMenu>

  <PhotoDialog v-if="openDialog === 'photo'" v-bind="$props" :heading="t(labels.photo)" @close="close" @done="finish" />
  <DismissDialog v-else-if="openDialog === 'dismiss'" v-bind="$props" @close="close" @done="finish" />
  <RemoveDialog v-else-if="openDialog === 'died'" v-bind="$props" cause="died" @close="close" @done="finish" />
  <EndDialog v-else-if="openDialog" v-bind="$props" :act="openDialog" @close="close" @done="finishEnding" />
</template>
