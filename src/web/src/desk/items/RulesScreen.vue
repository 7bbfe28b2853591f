<script setup lang="ts">
/**
 * 全部规则: every rule with its value in words and what it rests on. Until the roll is published, the chair can choose
 * others.
 */
import { computed, shallowRef } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { sourceSaid } from '../../base/known-rules.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { withTitles } from '../../base/titles.ts';
import { KEYS } from '../../public/items/words.ts';
import { api, read, readVersion } from '../client.ts';
import { linkTo } from '../link.ts';
import EstateRulesCard from '../next-vote/EstateRulesCard.vue';
import { tell } from '../told.ts';
import { rolesIn, usePlace } from '../work.ts';
import { COLON } from '../words.ts';
import './items.css';
import RuleDialog from './RuleDialog.vue';
import { assumed, summaryOf, wordsOf } from './rules.ts';
import { CHOICES, latitudeOf, OFTEN } from './variants.ts';
import { T as ITEMS } from './words.ts';

type Rule = Schema<'Rule'>;

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const place = usePlace();
const asked = ask(async () => {
  const [own, { name, rules }] = await Promise.all([
    readVersion(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/rules', { params: { path } })),
  ]);
  return {
    version: own.version,
    state: own.value.state,
    extent: own.value.extent,
    name,
    rules,
    seats: own.value.items.find((item) => item.type === 'committee')?.seats,
  };
});
const chooses = computed(() => asked.value?.state === 'draft' && rolesIn(place.community.value).includes('chair'));
const mayChange = ({ key, basis, value }: Rule): boolean =>
  chooses.value &&
  (basis !== 'L' || latitudeOf({ key, value }) !== undefined) &&
  key !== 'calendar' &&
  (typeof value !== 'string' || CHOICES[key] !== undefined);
/** Without an election its rules are folded away with the rest. */
const shownKeys = computed(() =>
  OFTEN.filter((key) => asked.value?.seats !== undefined || !/^(?:candidate_|alternates|tie)/.test(key)),
);
const often = (rules: readonly Rule[]): Rule[] =>
  shownKeys.value.flatMap((key) => rules.filter((own) => own.key === key));
const rest = (rules: readonly Rule[]): Rule[] => rules.filter((own) => !shownKeys.value.includes(own.key));

const open = shallowRef<Rule>();
const form = useForm();

/** The service takes all choices at once and forgets the others, so each goes along as it is. */
const listChoices = (rules: readonly Rule[]): Schema<'Variant'>[] =>
  rules.flatMap(({ key, value, basis, source }): Schema<'Variant'>[] =>
    basis === 'S' || basis === 'A' ? [{ key, value, basis, source }] : [],
  );
const choose = async (rules: readonly Rule[]): Promise<void> => {
  const changes = listChoices(rules);
  const params = { path, header: { 'If-Match': asked.value?.version ?? '' } };
  await read(api.PUT('/api/v1/communities/{community}/polls/{poll}/rules', { params, body: { changes } }));
  await asked.again();
};
const save = (chosen: Schema<'Variant'>): Promise<void> =>
  form.send(async () => {
    const before = asked.value?.rules ?? [];
    await choose(before.map((own) => (own.key === chosen.key ? chosen : own)));
    open.value = undefined;
    tell(T.changed, () => choose(before));
  });

const T = {
  heading: said('全部规则', 'All rules'),
  place: said('用的是这里的规则：', 'These are the rules of: '),
  enough: said('大多数小区不用改，看完这几句就可以了', 'Most communities keep the defaults, summarised here'),
  until: withTitles(({ chair }) =>
    said(
      `名册公布以前，${chair.zh}可以改；公布以后就定了。`,
      `The ${chair.en} can change them until the roll is published.`,
    ),
  ),
  fixed: said('名册已经公布，规则不能再改。', 'The roll is published, so the rules are locked.'),
  often: said('各地不一样、常有人问的', 'Rules that often vary by location'),
  rest: said('其余的规则', 'All others'),
  change: said('改', 'Change'),
  law: said('法律规定，不能改', 'Fixed by law'),
  text: said('有规定可以参考', 'Based on a written rule'),
  assumed: said('没有明文，先这样定', 'No written rule'),
  changed: said('规则改好了', 'The rule is changed'),
  back: said('返回表决事项', 'Back to the questions'),
};
const BASES: Readonly<Record<string, typeof T.law>> = { L: T.law, S: T.text, A: T.assumed };
const basisOf = (rule: Rule): Said =>
  (rule.basis === 'L' ? latitudeOf(rule) : undefined) ?? BASES[rule.basis] ?? T.assumed;
const ASSUMED = computed(() => {
  const count = assumed(asked.value?.rules ?? []);
  return said(
    `有 ${count} 条没有查到明文规定，本次先这样定。请向街道核实。`,
    `No written rule was found for ${count} of these settings. Confirm them with the subdistrict office.`,
  );
});
</script>

<template>
  <h1>{{ say(T.heading) }}</h1>
  <AskedPart v-slot="{ value: { state, extent, name, rules, seats } }" :asked="asked">
    <p>{{ say(T.place) }}<strong lang="zh-CN">{{ name }}</strong></p>
    <section class="card">
      <h2>{{ say(T.enough) }}</h2>
      <ul class="lines">
        <li v-for="(sentence, index) in summaryOf(rules, extent, seats)" :key="index">{{ say(sentence) }}</li>
        <li>{{ say(ASSUMED) }}</li>
      </ul>
      <RouterLink class="button main" :to="linkTo('items', community, poll)">{{ say(T.back) }}</RouterLink>
    </section>
    <p class="soft">{{ say(state === 'draft' ? T.until : state === 'cancelled' ? ITEMS.cancelled : T.fixed) }}</p>

    <component
      :is="index === 0 ? 'section' : 'details'"
      v-for="(part, index) in [often(rules), rest(rules)]"
      :key="index"
      class="card"
    >
      <component :is="index === 0 ? 'h2' : 'summary'">{{ say(index === 0 ? T.often : T.rest) }}</component>
      <ul class="rules">
        <li v-for="rule in part" :key="rule.key">
          <button v-if="mayChange(rule)" type="button" class="small-button" @click="open = rule"
            >{{ say(T.change)
            }}<span class="unseen">{{ ' ' }}{{ say(KEYS[rule.key] ?? said(rule.key, rule.key)) }}</span></button
          >
          {{ say(KEYS[rule.key] ?? said(rule.key, rule.key)) }}{{ say(COLON)
          }}<strong>{{ say(wordsOf(rule.key, rule.value)) }}</strong>
          <br /><span class="tag basis">{{ say(basisOf(rule)) }}</span>
          <small :lang="sourceSaid(rule).en === sourceSaid(rule).zh ? 'zh-CN' : undefined">{{
            say(sourceSaid(rule))
          }}</small>
        </li>
      </ul>
    </component>
    <EstateRulesCard
      v-if="rolesIn(place.community.value).includes('chair')"
      :community="community"
      :changes="listChoices(rules)"
    />
    <RuleDialog v-if="open" :key="open.key" :rule="open" :form="form" @close="open = undefined" @save="save" />
  </AskedPart>
</template>
