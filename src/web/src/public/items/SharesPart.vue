<script setup lang="ts">
/** Looks up a flat's share of each cost. */
import { nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { ESTIMATE } from '../../base/comparison.ts';
import { area, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FlatField from '../../base/identity/FlatField.vue';
import { findFlatError, loadIdentity } from '../../base/identity/identity.ts';
import { money } from '../../base/money.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import { asRefused, toQueryString, type Answer } from '../../base/query.ts';
import '../../base/styles/cost.css';
import { bilingual, t } from '../../i18n/index.ts';

const { community, source } = defineProps<{
  community: string;
  /** The API path of the table of shares. */
  source: `polls/${string}/shares` | `communities/${string}/board/${string}/shares`;
  /** Whether the shares are of the final cost rather than the estimate. */
  final?: boolean;
}>();
const unit = ref(loadIdentity(community).unit);
const found = shallowRef<Answer<'/api/v1/public/polls/{poll}/shares'>>();
const isOutside = ref(false);
const { problem, wrong, send } = useForm();
const answer = useTemplateRef<HTMLElement>('answer');

/** Clears the result, so that it is never shown under a different flat's number. */
function clearResult(): void {
  found.value = undefined;
  isOutside.value = false;
}
watch(unit, clearResult, { deep: true });

const find = (): Promise<unknown> =>
  send(async () => {
    clearResult();
    const { building, stair, room: number } = unit.value;
    try {
      found.value = await fetchJson(
        `${source}${toQueryString({ building: building.trim(), stair: stair.trim(), room: number.trim() })}`,
      );
    } catch (reason) {
      const refused = asRefused(reason);
      if (refused.code !== 'outside_extent') throw refused;
      isOutside.value = true;
    }

    // On a phone, the result would otherwise be off screen.
    await nextTick();
    answer.value?.scrollIntoView({ block: 'center' });
  });

const TEXTS = {
  title: bilingual('查我家预计分摊多少', 'Look up a flat’s estimated share'),
  finalTitle: bilingual('查我家分摊多少', 'Look up a flat’s share'),
  item: (number: number) => bilingual(`第 ${String(number)} 项：`, `Item ${String(number)}: `),
  find: bilingual('查分摊', 'Look up'),
  none: bilingual(
    '分摊的房屋里没有这个房号。请检查写法；不在表决范围里的房屋不分摊。',
    'This flat is not listed. Check the number. Flats outside the poll’s scope pay nothing.',
  ),
  outside: bilingual(
    '这个房号不在这次的表决范围里：不用分摊这笔钱，也不用投票。',
    'This flat is outside the poll’s scope, so its owners do not pay or vote.',
  ),
  incomplete: bilingual(
    '没有查到。请点上面列出的房号，或者把楼栋、单元都填上，再查一次。',
    'Not found. Choose a flat above, or add the building and stairwell and try again.',
  ),
  more: bilingual(
    '还有同样房号的，请填上楼栋和单元。',
    'Several flats have this number. Add the building and stairwell.',
  ),
};
</script>

<template>
  <form class="card" aria-labelledby="shares" @submit.prevent="find">
    <h2 id="shares">{{ t(final ? TEXTS.finalTitle : TEXTS.title) }}</h2>
    <FlatField v-model="unit" :community="community" :wrong="findFlatError(wrong, '')" />
    <FormProblem :problem="problem" />
    <button class="button">{{ t(TEXTS.find) }}</button>
    <div ref="answer" role="status">
      <p v-if="isOutside" class="panel">{{ t(TEXTS.outside) }}</p>
      <template v-if="found">
        <div v-for="(flat, index) in found.items" :key="index" class="panel cost">
          <p><b>{{ t(room(flat)) }}</b> <span class="soft">{{ t(area(flat.area_centi_m2)) }}</span></p>
          <p v-for="(cost, at) in found.costs" :key="at" class="ruled">
            <span>
              {{ t(TEXTS.item(cost.item + 1)) }}<span lang="zh-CN">{{ cost.name }}</span>
            </span>{{ ' ' }}<b class="own-share">{{ t(money(flat.amounts[at] ?? 0)) }}</b>
          </p>
        </div>
        <p v-if="found.items.length === 0" class="panel warn">
          {{ t(unit.building.trim() && unit.stair.trim() ? TEXTS.none : TEXTS.incomplete) }}
        </p>
        <p v-else-if="found.next" class="panel warn">{{ t(TEXTS.more) }}</p>
      </template>
    </div>
    <p class="small soft">{{ t(ESTIMATE) }}</p>
    <PrivacyNote />
  </form>
</template>
