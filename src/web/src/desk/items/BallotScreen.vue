<script setup lang="ts">
/**
 * The ballot in the words and the order in which owners see it. The voting page itself needs a slip and the sealed
 * questions of an opened poll, so this screen shows its words (`vote/words.ts`) without its machinery.
 */
import { said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { buildingOf } from '../../base/candidate.ts';
import { lang, say } from '../../base/lang.ts';
import { money } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { answerSaid } from '../../vote/asks.ts';
import { T as ITEM } from '../../vote/parts/item-words.ts';
import { W } from '../../vote/words.ts';
import AnnexLinks from '../annexes/AnnexLinks.vue';
import { api, read } from '../client.ts';
import { T as EXTENT } from '../extent/words.ts';
import { linkTo } from '../link.ts';
import './items.css';
import { O } from './offer-words.ts';
import OffersPart from './OffersPart.vue';
import { T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const params = { path: { community, poll } };
const asked = ask(async () => {
  const [own, { rules }] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/rules', { params })),
  ]);
  const again = rules.find(({ key }) => key === 'revote')?.value;
  return {
    own,
    questions: own.items.flatMap(questionsOf),
    final: W.final[again === 'once' || again === 'until_close' ? again : 'no'],
  };
});

interface Shown {
  readonly title: string;
  readonly text: string;
  readonly candidates: readonly Schema<'Candidate'>[];
  /** How many may be chosen; 0 where one answers 同意, 反对, 弃权. */
  readonly most: number;
  /** Whether the candidates are still to come. */
  readonly waits: boolean;
  /** Unless it is an election. */
  readonly item?: Exclude<Schema<'PollItem'>, { type: 'committee' }>;
}

/** The screens of a question: several where owners vote on each candidate. */
function questionsOf(item: Schema<'PollItem'>): Shown[] {
  const { title, text } = item;
  if (item.type !== 'committee') return [{ title, text, candidates: [], most: 0, waits: false, item }];
  const { candidates } = item;
  if (item.vote === 'up_to_seats')
    return [
      {
        title,
        text,
        candidates,
        most: Math.min(item.seats, candidates.length || item.seats),
        waits: candidates.length === 0,
      },
    ];
  if (candidates.length === 0) return [{ title, text, candidates, most: 0, waits: true }];
  return candidates.map((own) => ({ title, text, candidates: [own], most: 0, waits: false }));
}
const ANSWERS = [said('同意', 'for'), said('反对', 'against'), said('弃权', 'abstain')].map(({ zh }) => answerSaid(zh));
const AT_MOST = said('最多选', 'at most');
const LAST_ANSWERS = [said('都不同意', 'none of them'), said('弃权', 'abstain')].map(({ zh }) => answerSaid(zh));
const answersOf = ({ item }: Shown) =>
  item?.type === 'choice' ? [...item.offers.map(({ name }) => said(name, name)), ...LAST_ANSWERS] : ANSWERS;
/** Where two have the same name, the ballot adds the building. */
const labelOf = ({ name, building }: Schema<'Candidate'>, all: readonly Schema<'Candidate'>[]): string =>
  all.filter((other) => other.name === name).length > 1 ? `${name}（${building}）` : name;
const factsOf = (candidate: Schema<'Candidate'>): string =>
  [buildingOf(candidate), `${candidate.age_band} ${say(ITEM.age)}`, candidate.political_status, candidate.occupation]
    .filter(Boolean)
    .join(' · ');
</script>

<template>
  <p class="back"><RouterLink :to="linkTo('items', community, poll)">← {{ say(T.back) }}</RouterLink></p>
  <h1>{{ say(T.ballotHeading) }}</h1>
  <p v-if="!asked.value?.own.paper_only" class="soft">{{ say(T.ballotNote) }}</p>
  <AskedPart v-slot="{ value: { own, questions, final } }" :asked="asked">
    <div class="ballot">
      <p lang="zh-CN"><strong>{{ own.title }}</strong></p>
      <p v-if="own.extent">{{ say(EXTENT.named(own.extent)) }}</p>
      <p v-if="!own.meeting && own.items.some(({ type }) => type === 'choice')" class="panel">{{ say(O.order) }}</p>
      <section
        v-for="(question, index) in questions"
        :key="index"
        class="card ballot-page"
        :aria-labelledby="`question-${index}`"
      >
        <p class="soft">{{ say(W.step(index + 1, questions.length)) }}</p>
        <h2 :id="`question-${index}`"
          ><span lang="zh-CN">{{ question.title }}</span
          ><template v-if="question.most > 0">{{
            lang === 'zh' ? `（${AT_MOST.zh} ${question.most} 人）` : ` (at most ${question.most})`
          }}</template></h2
        >
        <details v-if="question.text">
          <summary>{{ say(ITEM.wholeText) }}</summary>
          <p class="full-text" lang="zh-CN">{{ question.text }}</p>
        </details>
        <p v-if="question.item?.type === 'matter' && question.item.amount"
          ><strong>{{ say(money(question.item.amount)) }}</strong></p
        >
        <AnnexLinks :community="community" :annexes="question.item?.annexes" />
        <OffersPart
          v-if="question.item?.type === 'choice'"
          :columns="question.item.columns"
          :offers="question.item.offers"
        />
        <p v-if="question.waits" class="panel">{{ say(T.candidatesLater) }}</p>
        <div v-for="(candidate, place) in question.candidates" :key="place" class="ballot-answer">
          <span v-if="question.most > 0" class="ballot-mark several" aria-hidden="true"></span>
          <img
            v-if="candidate.photo"
            :src="`/api/v1/public/polls/${poll}/candidates/photos/${candidate.photo}`"
            alt=""
            width="64"
            height="64"
          />
          <div>
            <strong lang="zh-CN"
              >{{ question.most > 0 ? `${place + 1}. ` : '' }}{{ labelOf(candidate, question.candidates) }}</strong
            ><br />
            <small>{{ factsOf(candidate) }}</small>
            <details v-if="candidate.resume || candidate.plans">
              <summary
                >{{ say(ITEM.resume) }}<span class="unseen" lang="zh-CN">{{ ' ' }}{{ candidate.name }}</span></summary
              >
              <p class="full-text" lang="zh-CN">{{ [candidate.resume, candidate.plans].filter(Boolean).join('\n') }}</p>
            </details>
          </div>
        </div>
        <p v-if="question.most > 0" class="ballot-answer"
          ><span class="ballot-mark several" aria-hidden="true"></span
          ><span>{{ say(ITEM.blank) }}<br /><small>{{ say(ITEM.blankHint) }}</small></span></p
        >
        <template v-else>
          <p v-for="answer in answersOf(question)" :key="answer.zh" class="ballot-answer"
            ><span class="ballot-mark" aria-hidden="true"></span><strong>{{ say(answer) }}</strong></p
          >
        </template>
      </section>
      <section v-if="!own.paper_only" class="card ballot-page">
        <h2>{{ say(W.review) }}</h2>
        <p>{{ say(final) }}</p>
      </section>
    </div>
  </AskedPart>
</template>
