<script setup lang="ts">
/** Checks with what each means and what was found. */
import { isWrong, type Ran } from '../../audit/report.ts';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import type { Words } from '../../audit/check-words.ts';
import type { CheckGroup, Finding } from '../checks.ts';
import { DEMAND, SIGNS, STATUS, W } from '../words.ts';

const { checks, words } = defineProps<{ title?: Said; checks: CheckGroup['checks']; words: CheckGroup['words'] }>();

const meaning = (ran: Ran<string, Finding>): string =>
  (isWrong(ran) ? say(DEMAND) : '') + say((words[ran.check] as Words).meaning);

/** Faults of the archive as a container name their place themselves, to the byte. */
function place({ file, offset, height, said: what }: Finding): string {
  if (file !== undefined) return file === '' ? '' : `${file}${say(said('：', ': '))}`;
  if (offset === undefined || /^(?:字节|byte) /.test(say(what))) return '';
  const at = height === undefined ? said(`字节 ${offset}：`, `byte ${offset}: `) : said(`字节 ${offset}，记录 ${height}：`, `byte ${offset}, event ${height}: `);
  return say(at);
}
</script>

<template>
  <h3 v-if="title">{{ say(title) }}</h3>
  <ul class="checks">
    <li v-for="ran in checks" :key="ran.check" :class="ran.status">
      <span class="status"><span aria-hidden="true">{{ SIGNS[ran.status] }}</span> {{ say(STATUS[ran.status]) }}</span>
      <span class="name">{{ say((words[ran.check] as Words).name) }}</span>
      <span class="meaning">{{ meaning(ran) }}</span>
      <ul v-if="ran.findings.length > 0" class="findings">
        <li v-for="(finding, index) in ran.findings" :key="index">{{ place(finding) }}{{ say(finding.said) }}</li>
        <li v-if="ran.failures > ran.findings.length">
          {{ say(W.more) }} {{ ran.failures - ran.findings.length }} {{ say(W.moreEnd) }}
        </li>
      </ul>
    </li>
  </ul>
</template>
