<script setup lang="ts">
/** Shows the homes by stairwell, each with a checkbox and a button for its next action. */
import { computed } from 'vue';
import { room } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { nameStair } from '../words.ts';
import { linkToAction, mayAct } from './actions.ts';
import { groupByStairwell, isSameStairwell, type Home, type ListContext, type Stairwell } from './homes.ts';
import type { Selection } from './selection.ts';
import { ACTIONS, describeHome, MARKS, nameHomeState, OTHERS_ACTIONS, sameOwner, TEXTS } from './words.ts';

const { context, homes, selection, listsFurtherFlats } = defineProps<{
  context: ListContext;
  homes: readonly Home[];
  selection: Selection;
  /** Whether to show the flats whose row is in another stairwell, which can be ticked at a box too. */
  listsFurtherFlats: boolean;
}>();
defineEmits<{
  selectGroup: [stairwell: Stairwell | undefined, isSelected: boolean];
  selectOwner: [flat: Schema<'VoterFlat'>, isSelected: boolean];
  open: [home: Home];
  act: [home: Home];
}>();

const TONES: Readonly<Record<Home['state'], string>> = {
  took_part: 'good',
  seen_at_box: 'good',
  wants_paper: 'warn',
  in_review: 'warn',
  needs_call: 'warn',
  photo_rejected: 'bad',
  has_paper: '',
  registered: '',
  delivered: 'outlined',
  waiting: 'outlined',
};

const maySelect = computed(() => context.mayRecord || context.mayPrint);
const furtherFlats = computed(() =>
  context.summary.shared_flats.filter(
    ({ is_main: isMain, address, others: [main] }) => !isMain && main && !isSameStairwell(address, main),
  ),
);
const groups = computed(() =>
  groupByStairwell(homes).map((group) => ({
    ...group,
    rows: group.homes.map((home) => ({ home, note: describeHome(home), link: linkToAction(home, context) })),
    further:
      listsFurtherFlats && context.mayRecord
        ? furtherFlats.value.filter(({ address }) => isSameStairwell(address, group))
        : [],
  })),
);
const areSelected = (group: readonly Home[]): boolean => group.every(({ number }) => selection.has(number));
</script>

<template>
  <table class="list">
    <thead>
      <tr>
        <td v-if="maySelect" class="select">
          <label>
            <input
              type="checkbox"
              :aria-label="t(TEXTS.selectAll)"
              :checked="areSelected(homes)"
              @change="$emit('selectGroup', undefined, !areSelected(homes))"
            />
          </label>
        </td>
        <th scope="col">{{ t(TEXTS.flat) }}</th>
        <th scope="col" class="minor">{{ t(TEXTS.owner) }}</th>
        <th scope="col">{{ t(TEXTS.state) }}</th>
        <th scope="col" class="minor"><span class="unseen">{{ t(TEXTS.note) }}</span></th>
        <th scope="col" class="action">{{ t(TEXTS.action) }}</th>
      </tr>
    </thead>
    <tbody v-for="group in groups" :key="nameStair(group).zh">
      <tr v-if="maySelect && groups.length > 1" class="stairwell">
        <td class="select">
          <label>
            <input
              type="checkbox"
              :aria-label="t(nameStair(group))"
              :checked="areSelected(group.homes)"
              @change="$emit('selectGroup', group, !areSelected(group.homes))"
            />
          </label>
        </td>
        <th scope="rowgroup" colspan="5">{{ t(nameStair(group)) }}</th>
      </tr>
      <tr v-for="{ home, note, link } in group.rows" :key="home.number" :class="{ chosen: selection.has(home.number) }">
        <td v-if="maySelect" class="select">
          <label>
            <input
              type="checkbox"
              :aria-label="t(room(home))"
              :checked="selection.has(home.number)"
              @change="selection.set([home], !selection.has(home.number))"
            />
          </label>
        </td>
        <th scope="row">
          <button type="button" class="flat" @click="$emit('open', home)">{{ t(room(home)) }}</button>
        </th>
        <td class="minor owner">
          <template v-if="home.is_owner_unknown">{{ t(TEXTS.unknownOwner) }}</template>
          <span v-else lang="zh-CN">{{ home.name }}</span>
          <small v-if="home.marks.includes('away')" class="is-warn apart">{{ t(MARKS.away) }}</small>
        </td>
        <td><span class="tag" :class="TONES[home.state]">{{ t(nameHomeState(home.state, context.summary)) }}</span></td>
        <td class="minor soft details">{{ note && t(note) }}</td>
        <td class="action">
          <template v-if="home.action">
            <small v-if="!mayAct(home, context)">{{ t(OTHERS_ACTIONS[home.action]) }}</small>
            <RouterLink v-else-if="link" class="small-button" :to="link">{{ t(ACTIONS[home.action]) }}</RouterLink>
            <button v-else type="button" class="small-button" @click="$emit('act', home)">
              {{ t(ACTIONS[home.action]) }}
            </button>
          </template>
        </td>
      </tr>
      <tr v-for="flat in group.further" :key="flat.address.room" :class="{ chosen: selection.has(flat.number) }">
        <td class="select">
          <label>
            <input
              type="checkbox"
              :aria-label="t(room(flat.address))"
              :checked="selection.has(flat.number)"
              @change="$emit('selectOwner', flat, !selection.has(flat.number))"
            />
          </label>
        </td>
        <th scope="row" class="soft">{{ t(room(flat.address)) }}</th>
        <td colspan="4" class="soft">{{ t(sameOwner(flat.others.slice(0, 1).map(room))) }}</td>
      </tr>
    </tbody>
  </table>
</template>
