<script setup lang="ts">
/**
 * Previews the ballot with the wording and order that owners will see. The real voting page needs a voting slip and an
 * open poll, so this screen reuses only its texts (`vote/words.ts`).
 */
import { buildingOf } from '../../base/candidate.ts';
import { money } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, chineseOnly, t, type Bilingual } from '../../i18n/index.ts';
import { answerSaid } from '../../vote/asks.ts';
import { TEXTS as ITEM } from '../../vote/parts/item-words.ts';
import { W as VOTE_TEXTS } from '../../vote/words.ts';
import AnnexLinks from '../annexes/AnnexLinks.vue';
import { TEXTS as SCOPE } from '../scope/words.ts';
import { linkTo } from '../link.ts';
import './items.css';
import { OFFER_TEXTS } from './offer-words.ts';
import OffersPart from './OffersPart.vue';
import { readPollRules } from './poll.ts';
import { TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const ballotQuery = useQuery(async () => {
  const { own, rules } = await readPollRules({ community, poll });

  const revoteRule = rules.find(({ key }) => key === 'revote')?.value;
  return {
    pollDetails: own.value,
    questions: own.value.items.flatMap(toBallotPages),
    final: VOTE_TEXTS.final[revoteRule === 'once' || revoteRule === 'until_close' ? revoteRule : 'no'],
  };
});

interface BallotPage {
  readonly title: string;
  readonly text: string;
  readonly candidates: readonly Schema<'Candidate'>[];
  /** The maximum number of selections, or 0 for a question with a single answer such as for, against or abstain. */
  readonly most: number;
  /** Whether the candidates have yet to be published. */
  readonly waits: boolean;
  /** The agenda item. It is omitted for an election. */
  readonly item?: Exclude<Schema<'PollItem'>, { type: 'committee' }>;
}

/** Returns the ballot pages for an item. If owners vote on each candidate separately, each gets a page. */
function toBallotPages(item: Schema<'PollItem'>): BallotPage[] {
  const { title, text } = item;
  if (item.type !== 'committee') return [{ title, text, candidates: [], most: 0, waits: false, item }];

  const { candidates } = item;
  const page = { title, text, candidates, most: 0, waits: candidates.length === 0 };
  if (item.vote === 'up_to_seats') return [{ ...page, most: Math.min(item.seats, candidates.length || item.seats) }];

  return page.waits ? [page] : candidates.map((candidate) => ({ ...page, candidates: [candidate] }));
}

const ANSWERS = [chineseOnly('同意'), chineseOnly('反对'), chineseOnly('弃权')].map((answer) => answerSaid(answer));
const LAST_ANSWERS = [chineseOnly('都不同意'), chineseOnly('弃权')].map((answer) => answerSaid(answer));
const describeLimit = (limit: number): Bilingual => bilingual(`（最多选 ${limit} 人）`, ` (at most ${limit})`);
const answersOf = ({ item }: BallotPage) =>
  item?.type === 'choice' ? [...item.offers.map(({ name }) => bilingual(name, name)), ...LAST_ANSWERS] : ANSWERS;

/** The ballot adds the building if two candidates share a name. */
const labelOf = ({ name, building }: Schema<'Candidate'>, all: readonly Schema<'Candidate'>[]): string =>
  all.filter((other) => other.name === name).length > 1 ? `${name}（${building}）` : name;
const describeCandidate = (candidate: Schema<'Candidate'>): string =>
  [buildingOf(candidate), `${candidate.age_band} ${t(ITEM.age)}`, candidate.political_status, candidate.occupation]
    .filter(Boolean)
    .join(' · ');
</script>

<template>
  <p class="back"><RouterLink :to="linkTo('items', community, poll)">← {{ t(TEXTS.back) }}</RouterLink></p>
  <h1>{{ t(TEXTS.ballotHeading) }}</h1>
  <p v-if="!ballotQuery.value?.pollDetails.paper_only" class="soft">{{ t(TEXTS.ballotNote) }}</p>
  <AskedPart v-slot="{ value: { pollDetails, questions, final } }" :asked="ballotQuery">
    <div class="ballot">
      <p lang="zh-CN"><strong>{{ pollDetails.title }}</strong></p>
      <p v-if="pollDetails.extent">{{ t(SCOPE.named(pollDetails.extent)) }}</p>
      <p v-if="!pollDetails.meeting && pollDetails.items.some(({ type }) => type === 'choice')" class="panel">
        {{ t(OFFER_TEXTS.order) }}
      </p>
      <section
        v-for="(question, index) in questions"
        :key="index"
        class="card ballot-page"
        :aria-labelledby="`question-${index}`"
      >
        <p class="soft">{{ t(VOTE_TEXTS.step(index + 1, questions.length)) }}</p>
        <h2 :id="`question-${index}`">
          <span lang="zh-CN">{{ question.title }}</span>
          <template v-if="question.most > 0">{{ t(describeLimit(question.most)) }}</template>
        </h2>
        <details v-if="question.text">
          <summary>{{ t(ITEM.wholeText) }}</summary>
          <p class="full-text" lang="zh-CN">{{ question.text }}</p>
        </details>
        <p v-if="question.item?.type === 'matter' && question.item.amount">
          <strong>{{ t(money(question.item.amount)) }}</strong>
        </p>
        <AnnexLinks :community="community" :annexes="question.item?.annexes" />
        <OffersPart
          v-if="question.item?.type === 'choice'"
          :columns="question.item.columns"
          :offers="question.item.offers"
        />
        <p v-if="question.waits" class="panel">{{ t(TEXTS.candidatesLater) }}</p>
        <div v-for="(candidate, position) in question.candidates" :key="position" class="ballot-answer">
          <span v-if="question.most > 0" class="ballot-mark several" aria-hidden="true"></span>
          <img
            v-if="candidate.photo"
            :src="`/api/v1/public/polls/${poll}/candidates/photos/${candidate.photo}`"
            alt=""
            width="64"
            height="64"
          />
          <div>
            <strong lang="zh-CN">
              {{ question.most > 0 ? `${position + 1}. ` : '' }}{{ labelOf(candidate, question.candidates) }}
            </strong>
            <br />
            <small>{{ describeCandidate(candidate) }}</small>
            <details v-if="candidate.resume || candidate.plans">
              <summary>
                {{ t(ITEM.resume) }}<span class="unseen" lang="zh-CN">
                  {{ ' ' }}{{ candidate.name }}
                </span>
              </summary>
              <p class="full-text" lang="zh-CN">{{ [candidate.resume, candidate.plans].filter(Boolean).join('\n') }}</p>
            </details>
          </div>
        </div>
        <p v-if="question.most > 0" class="ballot-answer">
          <span class="ballot-mark several" aria-hidden="true"></span>
          <span>
            {{ t(ITEM.blank) }}<br />
            <small>{{ t(ITEM.blankHint) }}</small>
          </span>
        </p>
        <template v-else>
          <p v-for="answer in answersOf(question)" :key="answer.zh" class="ballot-answer">
            <span class="ballot-mark" aria-hidden="true"></span>
            <strong>{{ t(answer) }}</strong>
          </p>
        </template>
      </section>
      <section v-if="!pollDetails.paper_only" class="card ballot-page">
        <h2>{{ t(VOTE_TEXTS.review) }}</h2>
        <p>{{ t(final) }}</p>
      </section>
    </div>
  </AskedPart>
</template>
