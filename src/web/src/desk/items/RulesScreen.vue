<script setup lang="ts">
/**
 * Lists all of a poll's rules (全部规则) with their values and sources. The chair can change them until the roll is
 * published.
 */
import { computed, shallowRef } from 'vue';
import { sourceSaid } from '../../base/known-rules.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { ELECTION_KEYS } from '../../public/items/words.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import CommunityRulesCard from '../next-vote/CommunityRulesCard.vue';
import { findPlace, loadPlaces } from '../office/places.ts';
import { useCommunity } from '../parts/place.ts';
import { tell } from '../told.ts';
import { COLON } from '../words.ts';
import './items.css';
import { readPollRules } from './poll.ts';
import RuleDialog from './RuleDialog.vue';
import { countAssumedRules, describeRuleValue, nameRule, summaryOf } from './rules.ts';
import { COMMON_RULES, describeLegalLeeway, listValues } from './variants.ts';
import { TEXTS as ITEMS } from './words.ts';

type Rule = Schema<'Rule'>;

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const { isChair } = useCommunity();
const rulesQuery = useQuery(async () => {
  const [{ own, id, name, rules }, places] = await Promise.all([readPollRules(path), loadPlaces()]);
  const { state, extent, items } = own.value;
  const election = items.find((item) => item.type === 'committee');

  return { version: own.version, state, extent, name, rules, place: findPlace(places, id), election };
});
const place = computed(() => rulesQuery.value?.place);

const canEdit = computed(() => rulesQuery.value?.state === 'draft' && isChair.value);
const mayChange = ({ key, basis, value }: Rule): boolean =>
  canEdit.value &&
  (basis !== 'L' || describeLegalLeeway({ key, value }, place.value) !== undefined) &&
  key !== 'calendar' &&
  (typeof value !== 'string' || listValues(key, place.value) !== undefined);

/** If the poll has no election, the election rules move to the collapsed section. */
const shownKeys = computed(() =>
  COMMON_RULES.filter((key) => rulesQuery.value?.election !== undefined || !ELECTION_KEYS.includes(key)),
);
const selectCommonRules = (rules: readonly Rule[]): Rule[] =>
  shownKeys.value.flatMap((key) => rules.filter((rule) => rule.key === key));
const selectOtherRules = (rules: readonly Rule[]): Rule[] =>
  rules.filter((rule) => !shownKeys.value.includes(rule.key));

const editedRule = shallowRef<Rule>();

/** The API replaces all custom rules at once, so unchanged ones must be sent too. */
const listChoices = (rules: readonly Rule[]): Schema<'Variant'>[] =>
  rules.flatMap(({ key, value, basis, source }): Schema<'Variant'>[] =>
    basis === 'S' || basis === 'A' ? [{ key, value, basis, source }] : [],
  );

const saveRules = async (rules: readonly Rule[]): Promise<void> => {
  const changes = listChoices(rules);
  const params = { path, header: { 'If-Match': rulesQuery.value?.version ?? '' } };
  await api.PUT('/api/v1/communities/{community}/polls/{poll}/rules', { params, body: { changes } });
  await rulesQuery.again();
};

async function save(chosen: Schema<'Variant'>): Promise<void> {
  const before = rulesQuery.value?.rules ?? [];
  await saveRules(before.map((rule) => (rule.key === chosen.key ? chosen : rule)));
  editedRule.value = undefined;
  tell(TEXTS.changed, () => saveRules(before));
}

const TEXTS = {
  heading: bilingual('全部规则', 'All rules'),
  place: bilingual('用的是这里的规则：', 'Jurisdiction: '),
  enough: bilingual('大多数小区不用改，看完这几句就可以了', 'Most communities keep the defaults, summarised here'),
  until: withTitles(({ chair }) =>
    bilingual(
      `名册公布以前，${chair.zh}可以改；公布以后就定了。`,
      `The ${chair.en} can change the rules until the roll is published.`,
    ),
  ),
  fixed: bilingual('名册已经公布，规则不能再改。', 'The roll is published, so the rules are locked.'),
  often: bilingual('各地不一样、常有人问的', 'Rules that often vary by location'),
  rest: bilingual('其余的规则', 'Other rules'),
  change: bilingual('改', 'Change'),
  law: bilingual('法律规定，不能改', 'Fixed by law'),
  text: bilingual('有规定可以参考', 'Based on a written rule'),
  assumed: bilingual('没有明文，先这样定', 'No written rule'),
  changed: bilingual('规则改好了', 'The rule has been changed'),
  back: bilingual('返回表决事项', 'Back to the questions'),
};

const BASES: Readonly<Record<string, typeof TEXTS.law>> = { L: TEXTS.law, S: TEXTS.text, A: TEXTS.assumed };
const basisOf = (rule: Rule): Bilingual =>
  (rule.basis === 'L' ? describeLegalLeeway(rule, place.value) : undefined) ?? BASES[rule.basis] ?? TEXTS.assumed;
const assumptionNote = computed(() => {
  const count = countAssumedRules(rulesQuery.value?.rules ?? []);
  return bilingual(
    `有 ${count} 条没有查到明文规定，本次先这样定。请向街道核实。`,
    `No written rule was found for ${count} of these settings. Confirm them with the subdistrict office.`,
  );
});
</script>

<template>
  <h1>{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: { state, extent, name, rules, election } }" :asked="rulesQuery">
    <p>
      {{ t(TEXTS.place) }}<strong lang="zh-CN">{{ name }}</strong>
    </p>
    <section class="card">
      <h2>{{ t(TEXTS.enough) }}</h2>
      <ul class="lines">
        <li v-for="(sentence, index) in summaryOf(rules, extent, election)" :key="index">{{ t(sentence) }}</li>
        <li>{{ t(assumptionNote) }}</li>
      </ul>
      <RouterLink class="button main" :to="linkTo('items', community, poll)">{{ t(TEXTS.back) }}</RouterLink>
    </section>
    <p class="soft">{{ t(state === 'draft' ? TEXTS.until : state === 'cancelled' ? ITEMS.cancelled : TEXTS.fixed) }}</p>

    <component
      :is="index === 0 ? 'section' : 'details'"
      v-for="(part, index) in [selectCommonRules(rules), selectOtherRules(rules)]"
      :key="index"
      class="card"
    >
      <component :is="index === 0 ? 'h2' : 'summary'">{{ t(index === 0 ? TEXTS.often : TEXTS.rest) }}</component>
      <ul class="rules">
        <li v-for="rule in part" :key="rule.key">
          <button v-if="mayChange(rule)" type="button" class="small-button" @click="editedRule = rule">
            {{ t(TEXTS.change) }}<span class="unseen">
              {{ ' ' }}{{ t(nameRule(rule.key)) }}
            </span>
          </button>
          {{ t(nameRule(rule.key)) }}{{ t(COLON) }}<strong>{{ t(describeRuleValue(rule.key, rule.value)) }}</strong>
          <br />
          <span class="tag basis">{{ t(basisOf(rule)) }}</span>
          <small :lang="sourceSaid(rule).en === sourceSaid(rule).zh ? 'zh-CN' : undefined">
            {{ t(sourceSaid(rule)) }}
          </small>
        </li>
      </ul>
    </component>
    <CommunityRulesCard v-if="isChair" :community="community" :changes="listChoices(rules)" />
    <RuleDialog
      v-if="editedRule"
      :key="editedRule.key"
      :rule="editedRule"
      :place="place"
      :save="save"
      @close="editedRule = undefined"
    />
  </AskedPart>
</template>
