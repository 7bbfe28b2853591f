<script setup lang="ts">
/** The overview of a poll's questions, contact and main rules (表决事项与规则). */
import { computed, ref } from 'vue';
import { listAnnexes } from '../../base/annex.ts';
import { choiceRuleSaid } from '../../base/choice.ts';
import { CONVENERS } from '../../base/conveners.ts';
import { hasShares, isShared, money } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { withRelay } from '../../base/relay.ts';
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { describePrintedCopies } from '../annexes/annexes.ts';
import AnnexLinks from '../annexes/AnnexLinks.vue';
import { api } from '../client.ts';
import { useCommunity } from '../parts/place.ts';
import { hasParts } from '../scope/scope.ts';
import SharesCard from '../scope/SharesCard.vue';
import { TEXTS as SCOPE } from '../scope/words.ts';
import { linkTo } from '../link.ts';
import { findPollGaps, hasGap, namesPreparatoryGroup } from '../next-vote/leftovers.ts';
import { describeUnfilledGaps, TEXTS as NEXT } from '../next-vote/words.ts';
import PageActions from '../parts/PageActions.vue';
import NextTaskLink from '../today/NextTaskLink.vue';
import { tell } from '../told.ts';
import { COLON } from '../words.ts';
import ContactDialog from './ContactDialog.vue';
import './items.css';
import { isModel } from './models.ts';
import { OFFER_TEXTS } from './offer-words.ts';
import { lacksOffers, MIN_OFFERS } from './offers.ts';
import OffersPart from './OffersPart.vue';
import { readPollRules } from './poll.ts';
import { summaryOf } from './rules.ts';
import { describeItemMajority } from './subjects.ts';
import VotingMethodCard from './VotingMethodCard.vue';
import { describeSeatCounts, TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const params = { path: { community, poll } };
const { hasRole, isChair, isEditor } = useCommunity();

/** Loads warnings about unpublished candidates while nominations are open and there is still time to act. */
async function loadCandidateWarnings({ state }: Schema<'Poll'>): Promise<readonly Schema<'WarningShown'>[]> {
  if (state !== 'nominating' || !hasRole('chair', 'member', 'supervisor')) return [];

  const { groups, warnings } = await api.GET('/api/v1/communities/{community}/polls/{poll}/candidates', { params });
  return groups.length > 0 ? warnings : [];
}

/** Whether all owners would share the cost, although the poll could still be limited to part of the community. */
async function needsScopeWarning({ state, extent, items }: Schema<'Poll'>): Promise<boolean> {
  if (state !== 'draft' || extent || !items.some((item) => item.type !== 'committee' && isShared(item.subject)))
    return false;
  if (!hasRole('chair', 'member', 'supervisor')) return false;

  return hasParts(
    (await api.GET('/api/v1/communities/{community}/roll/stairs', { params: { path: { community } } })).items,
  );
}

const screenQuery = useQuery(async () => {
  const { own, rules } = await readPollRules(params.path);
  return {
    own,
    rules,
    warnings: [...own.value.warnings, ...(await loadCandidateWarnings(own.value))],
    allPay: await needsScopeWarning(own.value),
  };
});

/** If the server has no SMS or public address, that is shown first, so the chair reads it before publishing. */
const hasLimitedVotingMethods = computed(() => !hasSms() || !hasPublicAddress());
const changeable = computed(() =>
  ['draft', 'roll_published', 'nominating', 'candidates_published'].includes(screenQuery.value?.own.value.state ?? ''),
);
const canEditContact = computed(
  () => isEditor.value && !['final', 'filed', 'cancelled'].includes(screenQuery.value?.own.value.state ?? ''),
);
const isTextMissing = (item: Schema<'PollItem'>): boolean => item.type === 'matter' && item.text === '';
const isIncomplete = (own: Schema<'Poll'>): boolean => hasGap(own) || lacksOffers(own) || own.items.some(isTextMissing);

function explainEditing({ state, follows }: Schema<'Poll'>): Bilingual {
  if (changeable.value) return follows ? OFFER_TEXTS.fixed : TEXTS.changeable;
  return state === 'cancelled' ? TEXTS.cancelled : TEXTS.fixed;
}

const isContactDialogOpen = ref(false);
async function onContactSaved(): Promise<void> {
  isContactDialogOpen.value = false;
  await screenQuery.again();
  tell(TEXTS.saved);
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: { own, rules, warnings, allPay } }" :asked="screenQuery">
    <p class="soft">
      {{ t(explainEditing(own.value)) }}
    </p>
    <p v-if="hasGap(own.value)" class="panel warn">
      {{ t(NEXT.unfilled) }}
      <strong>{{ t(describeUnfilledGaps(findPollGaps(own.value))) }}</strong>
    </p>
    <div v-for="warning in warnings" :key="warning.code" class="panel warn">
      <p><strong>{{ t(warning.words) }}</strong></p>
      <p v-if="warning.code === 'unreachable' && changeable">{{ t(TEXTS.unreachable) }}</p>
    </div>

    <VotingMethodCard v-if="hasLimitedVotingMethods" :poll="own" :may-edit="isEditor" @changed="screenQuery.again()" />
    <div class="grid items">
      <section class="card">
        <h2>{{ t(TEXTS.asked) }}</h2>
        <p v-if="own.value.extent"><strong>{{ t(SCOPE.named(own.value.extent)) }}</strong></p>
        <p v-else-if="allPay" class="panel warn">{{ t(SCOPE.allPay) }}</p>
        <p v-if="own.value.items.length === 0" class="empty">{{ t(TEXTS.none) }}</p>
        <ol class="list asked">
          <li v-for="(item, index) in own.value.items" :key="item.title">
            <span class="tile good" aria-hidden="true">{{ index + 1 }}</span>
            <div class="grow">
              <strong lang="zh-CN">{{ item.title }}</strong>
              <p v-if="item.type === 'committee'">{{ t(describeSeatCounts(item.seats, item.alternates)) }}</p>
              <p v-if="item.type === 'matter' && item.amount">{{ t(money(item.amount)) }}</p>
              <template v-if="item.type === 'choice'">
                <p>
                  {{ t(choiceRuleSaid(item.majority, own.value.follows !== undefined)) }}
                  {{ t(own.value.meeting ? OFFER_TEXTS.ordered : OFFER_TEXTS.order) }}
                </p>
                <div v-if="item.offers.length < MIN_OFFERS && changeable" class="panel warn">
                  {{ t(OFFER_TEXTS.tooFew) }}
                </div>
                <OffersPart v-if="item.offers.length > 0" :columns="item.columns" :offers="item.offers" />
              </template>
              <p v-else>{{ t(describeItemMajority(item)) }}</p>
              <div v-if="isTextMissing(item) && changeable" class="panel warn">{{ t(TEXTS.document) }}</div>
              <div v-else-if="isModel(item) && changeable" class="panel warn small">
                {{ t(TEXTS.isModel) }}{{ item.type === 'matter' && item.subject === 'rules_of_procedure' ? t(TEXTS.evidenceClause) : '' }}
              </div>
              <details v-if="item.text">
                <summary>{{ t(TEXTS.whole) }}</summary>
                <div class="full-text" lang="zh-CN">{{ item.text }}</div>
              </details>
              <AnnexLinks v-if="item.type !== 'committee'" :community="community" :annexes="item.annexes" />
            </div>
          </li>
        </ol>
        <AnnexLinks :community="community" :annexes="own.value.annexes" />
        <p v-if="canEditContact && listAnnexes(own.value).length > 0" class="panel">
          {{ t(describePrintedCopies(own.value.contact?.place)) }}
        </p>
        <RouterLink v-if="isEditor && changeable" class="button" :to="linkTo('items/edit', community, poll)">
          {{ t(own.value.follows ? OFFER_TEXTS.editName : TEXTS.edit) }}
        </RouterLink>
        <RouterLink class="button" :to="linkTo('items/ballot', community, poll)">{{ t(TEXTS.ballot) }}</RouterLink>
      </section>

      <section class="card">
        <h2>{{ t(TEXTS.contact) }}</h2>
        <p>
          {{ t(NEXT.convener) }}{{ t(COLON) }}{{ t(withRelay(CONVENERS[own.value.convener], own.value.relayed_by)) }}
        </p>
        <p v-if="canEditContact && namesPreparatoryGroup(own.value)" class="panel warn">{{ t(NEXT.staleContact) }}</p>
        <p v-if="own.value.contact" lang="zh-CN">
          <strong>{{ own.value.contact.name }} {{ own.value.contact.phone }}</strong>
          <br />
          {{ [own.value.contact.place, own.value.contact.hours].filter(Boolean).join(' · ') }}
          <template v-if="own.value.contact.boxes?.length">
            <br />{{ t(TEXTS.boxesSaid) }}{{ own.value.contact.boxes.join('、') }}
          </template>
        </p>
        <p v-else class="panel warn">{{ t(TEXTS.contactNone) }}</p>
        <button
          v-if="canEditContact"
          type="button"
          class="button"
          :class="{ main: !own.value.contact && !isIncomplete(own.value) }"
          @click="isContactDialogOpen = true"
        >
          {{ t(own.value.contact ? TEXTS.change : TEXTS.contactSet) }}
        </button>
      </section>

      <section class="card">
        <h2>{{ t(TEXTS.rules) }}</h2>
        <ul class="lines">
          <li
            v-for="(sentence, index) in summaryOf(
              rules,
              own.value.extent,
              own.value.items.find((item) => item.type === 'committee'),
              own.value.paper_only,
            )"
            :key="index"
          >
            {{ t(sentence) }}
          </li>
        </ul>
        <RouterLink class="button" :to="linkTo('rules', community, poll)">
          {{ t(isChair && own.value.state === 'draft' ? TEXTS.rulesAll : TEXTS.rulesSee) }}
        </RouterLink>
      </section>
    </div>

    <VotingMethodCard v-if="!hasLimitedVotingMethods" :poll="own" :may-edit="isEditor" @changed="screenQuery.again()" />
    <SharesCard v-if="own.value.items.some(hasShares)" :poll="own.value" />

    <PageActions v-if="isEditor && changeable">
      <RouterLink v-if="isIncomplete(own.value)" class="button main" :to="linkTo('items/edit', community, poll)">
        {{ t(TEXTS.finish) }}
      </RouterLink>
      <NextTaskLink v-else-if="own.value.contact" :poll="poll" />
    </PageActions>
    <ContactDialog v-if="isContactDialogOpen" :own="own" @close="isContactDialogOpen = false" @done="onContactSaved" />
  </AskedPart>
</template>
