<script setup lang="ts">
/** What an archive by itself counts: voters, ballots, and the totals of each question. */
import { computed } from 'vue';
import { isWeighted, type ArchiveReport } from '../../audit/archive/report.ts';
import { said, type Said } from '../../audit/said.ts';
import { count } from '../figures.ts';
import { langOf, say } from '../../base/lang.ts';
import { W } from '../words.ts';

const { report, valid } = defineProps<{ report: ArchiveReport; valid: boolean }>();

/** Where everybody counts 1, the weight would only repeat the number. */
const weighted = computed(() => isWeighted(report));

function voters({ voters: own, weight }: ArchiveReport['entitled']): Said {
  return weighted.value
    ? said(`${own} 人，合计 ${count(weight)} 票`, `${own} voters, weight ${count(weight)}`)
    : said(`${own} 人，每人 1 票`, `${own} voters, 1 vote each`);
}

/** None where the numbers do not fit the questions: nobody could say whose they are. */
const questions = computed(() => {
  const { election, totals } = report;
  if (!election || !totals || totals.rows.length !== election.parameters.questions.length) return undefined;
  const rows = election.parameters.questions.map(({ question, answers, blank }, index) => {
    const row = totals.rows[index] as readonly bigint[];
    const first = blank === true ? 1 : 0;
    if (row.length !== answers.length + first) return undefined;
    const own = answers.map((name, position) => ({ name: said(name, name), votes: row[first + position] as bigint }));
    // Last, as on the ballot.
    return { question, rows: first === 1 ? [...own, { name: W.blank, votes: row[0] as bigint }] : own };
  });
  return rows.every((own) => own !== undefined) ? rows : undefined;
});
</script>

<template>
  <p v-if="report.election" class="panel">{{ say(W.onlineOnly) }}</p>
  <section v-if="questions" class="card" aria-labelledby="result">
    <h2 id="result">{{ say(report.totals?.source === 'opened' ? W.unpublished : W.result) }}</h2>
    <p v-if="!valid" class="panel bad">{{ say(W.notRelied) }}</p>
    <section v-for="(question, index) in questions" :key="index">
      <h3>{{ index + 1 }}. <span lang="zh-CN">{{ question.question }}</span></h3>
      <table>
        <caption class="unseen" lang="zh-CN">{{ question.question }}</caption>
        <thead>
          <tr>
            <th scope="col">{{ say(W.answer) }}</th>
            <th scope="col">{{ say(W.votes) }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, position) in question.rows" :key="position">
            <th scope="row" :lang="langOf(row.name)">{{ say(row.name) }}</th>
            <td>{{ count(row.votes) }}</td>
          </tr>
        </tbody>
      </table>
    </section>
  </section>
  <section v-if="report.election" class="card" aria-labelledby="turnout">
    <h2 id="turnout">{{ say(W.turnout) }}</h2>
    <dl class="facts">
      <dt>{{ say(W.entitled) }}</dt>
      <dd>{{ say(voters(report.entitled)) }}</dd>
      <dt>{{ say(said('已经计入', 'Counted')) }}</dt>
      <dd>{{ say(voters(report.counted)) }}</dd>
      <dt>{{ say(said('选票', 'Ballots')) }}</dt>
      <dd>
        {{ say(said(`${report.ballots} 张，重投的只算最后一张`, `${report.ballots}; only each voter's last ballot counts`)) }}
      </dd>
    </dl>
  </section>
</template>
