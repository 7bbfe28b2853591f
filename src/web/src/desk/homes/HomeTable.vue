<script setup lang="ts">
/** Shows the homes by stairwell, each with a checkbox and a button for its next action. */
import { computed } from 'vue';
import { room } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { groupByStair, isSameStair, type Stairwell } from '../../doors/stairs.ts';
import { STATES } from '../../doors/words.ts';
import { t } from '../../i18n/index.ts';
import { nameStair } from '../words.ts';
import { linkToAction, mayAct } from './actions.ts';
import type { Home, ListContext } from './homes.ts';
import SelectCell from './SelectCell.vue';
import type { Selection } from './selection.ts';
import { ACTIONS, describeHome, MARKS, OTHERS_ACTIONS, sameOwner, TEXTS } from './words.ts';

const { context, homes, selection, furtherFlats } = defineProps<{
  context: ListContext;
  homes: readonly Home[];
  selection: Selection;
  /** The flats whose owner's row is in another stairwell. */
  furtherFlats: readonly Schema<'VoterFlat'>[];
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
const groups = computed(() =>
  groupByStair(homes).map((neighbours) => ({
    building: neighbours[0].building,
    stair: neighbours[0].stair,
    homes: neighbours,
    rows: neighbours.map((home) => ({ home, note: describeHome(home), link: linkToAction(home, context) })),
    further: furtherFlats.filter(({ address }) => isSameStair(address, neighbours[0])),
  })),
);
const areSelected = (group: readonly Home[]): boolean => group.every(({ number }) => selection.has(number));
</script>

<template>
  <table class="list">
    <thead>
      <tr>
        <SelectCell
          v-if="maySelect"
          :name="TEXTS.selectAll"
          :is-selected="areSelected(homes)"
          @select="$emit('selectGroup', undefined, $event)"
        />
        <th scope="col">{{ t(TEXTS.flat) }}</th>
        <th scope="col" class="minor">{{ t(TEXTS.owner) }}</th>
        <th scope="col">{{ t(TEXTS.state) }}</th>
        <th scope="col" class="minor"><span class="unseen">{{ t(TEXTS.note) }}</span></th>
        <th scope="col" class="action">{{ t(TEXTS.action) }}</th>
      </tr>
    </thead>
    <tbody v-for="group in groups" :key="nameStair(group).zh">
      <tr v-if="maySelect && groups.length > 1" class="stairwell">
        <SelectCell
          :name="nameStair(group)"
          :is-selected="areSelected(group.homes)"
          @select="$emit('selectGroup', group, $event)"
        />
        <th scope="rowgroup" colspan="5">{{ t(nameStair(group)) }}</th>
      </tr>
      <tr v-for="{ home, note, link } in group.rows" :key="home.number" :class="{ chosen: selection.has(home.number) }">
        <SelectCell
          v-if="maySelect"
          :name="room(home)"
          :is-selected="selection.has(home.number)"
          @select="selection.set([home], $event)"
        />
        <th scope="row">
          <button type="button" class="flat" @click="$emit('open', home)">{{ t(room(home)) }}</button>
        </th>
        <td class="minor owner">
          <template v-if="home.is_owner_unknown">{{ t(TEXTS.unknownOwner) }}</template>
          <span v-else lang="zh-CN">{{ home.name }}</span>
          <small v-if="home.marks.includes('away')" class="is-warn apart">{{ t(MARKS.away) }}</small>
        </td>
        <td><span class="tag" :class="TONES[home.state]">{{ t(STATES[home.state]) }}</span></td>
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
        <SelectCell
          :name="room(flat.address)"
          :is-selected="selection.has(flat.number)"
          @select="$emit('selectOwner', flat, $event)"
        />
        <th scope="row" class="soft">{{ t(room(flat.address)) }}</th>
        <td colspan="4" class="soft">{{ t(sameOwner(flat.others.slice(0, 1).map(room))) }}</td>
      </tr>
    </tbody>
  </table>
</template>
