<script setup lang="ts">
/** The overview table, with one row per community. */
import { computed } from 'vue';
import { count, shortPercent } from '../../base/figures.ts';
import { NEVER_BEGAN } from '../../base/lapse.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { t } from '../../i18n/index.ts';
import { twoThirds } from '../../public/turnout/quorum.ts';
import { dayNamed } from '../calendar.ts';
import { linkTo } from '../link.ts';
import ListTable from '../parts/ListTable.vue';
import { hasLapsed } from '../timeline/lapse.ts';
import { nameState } from '../words.ts';
import { choosePlace } from '../work.ts';
import ChairPhone from './ChairPhone.vue';
import { describeStatus, findHiddenBlocker, type CommunityRow } from './status.ts';
import { describeRemainingTasks, TEXTS } from './words.ts';

const { rows } = defineProps<{ rows: readonly CommunityRow[]; withStreet: boolean }>();

/** Prefers a public poll. The service lists the newest poll first, even if it is only a draft. */
function leadWithPublicPoll(row: CommunityRow): CommunityRow {
  const { poll, other_polls: others } = row;
  const lead = others.find(({ state }) => state !== 'draft');
  return poll?.state === 'draft' && lead
    ? { ...row, poll: lead, other_polls: [poll, ...others.filter((other) => other !== lead)] }
    : row;
}

const rowsWithStatus = computed(() =>
  rows.map((row) => {
    const status = describeStatus(row);
    return { ...leadWithPublicPoll(row), status, blocker: findHiddenBlocker(row, status) };
  }),
);
const MEASURES = ['people', 'area'] as const;
/** Removes the community's name from the start of a poll's title, because it would fill the narrow cell. */
const shortTitle = (title: string, communityName: string): string =>
  (title.startsWith(communityName) && title.slice(communityName.length)) || title;
</script>

<template>
  <ListTable
    :headings="[
      TEXTS.community,
      TEXTS.owners,
      TEXTS.matter,
      TEXTS.stage,
      TEXTS.people,
      TEXTS.area,
      TEXTS.nextDate,
      TEXTS.status,
    ]"
    :numbers="[TEXTS.owners]"
  >
    <tr
      v-for="{ community, name, street, chair, owners, poll, other_polls: otherPolls, tasks, next, term_ends_on: termEnd, status, blocker } in rowsWithStatus"
      :key="community"
    >
      <td class="estate" lang="zh-CN">
        <RouterLink to="/" :aria-current="undefined" @click="choosePlace(community, poll?.id)">
          {{ name }}
        </RouterLink>
        <small v-if="withStreet">{{ street }}</small>
        <ChairPhone v-if="chair" :community="community" :name="name" :account="chair" />
      </td>
      <td class="number">{{ owners === undefined ? '' : count(owners) }}</td>
      <template v-if="poll">
        <td class="matter">
          <span lang="zh-CN">{{ shortTitle(poll.title, name) }}</span>
          <small v-for="{ id, title } in otherPolls" :key="id">
            {{ t(TEXTS.alsoPrefix) }}<RouterLink :to="linkTo('', community, id)" lang="zh-CN">{{ shortTitle(title, name) }}</RouterLink>
          </small>
        </td>
        <td class="keep">
          <span class="pips" aria-hidden="true">
            <b v-for="step in poll.stages" :key="step" :class="{ done: step <= poll.stage }" />
          </span>{{ t(hasLapsed(tasks, poll.id) ? NEVER_BEGAN : nameState(poll)) }}
        </td>
      </template>
      <td v-else colspan="2" class="soft">{{ t(TEXTS.noPoll) }}</td>
      <td v-for="measure in MEASURES" :key="measure">
        <div v-if="poll?.took_part && poll.entitled" class="row">
          <ShareMeter
            :part="poll.took_part[measure]"
            :whole="poll.entitled[measure]"
            :needed="twoThirds(poll.entitled[measure])"
          />
          {{ shortPercent(poll.took_part[measure], poll.entitled[measure]) }}
        </div>
      </td>
      <td class="due">
        <template v-if="status.line">
          <RouterLink :to="status.line.to">{{ t(status.line.task.title) }}</RouterLink>
          <small
            v-if="status.line.task.about && otherPolls.some(({ id }) => id === status.line?.task.poll)"
            lang="zh-CN"
          >
            {{ shortTitle(status.line.task.about, name) }}
          </small>
          <small>
            {{ status.line.task.due && t(dayNamed(status.line.task.due)) }}
            <RouterLink
              v-if="tasks.length > 1"
              to="/"
              :aria-current="undefined"
              @click="choosePlace(community, poll?.id)"
            >
              {{ t(describeRemainingTasks(tasks.length - 1)) }}
            </RouterLink>
          </small>
          <RouterLink v-if="blocker" :to="blocker.to">
            {{ t(blocker.task.title) }}
            {{ blocker.task.when && t(blocker.task.when) }}
          </RouterLink>
        </template>
        <template v-else-if="next">{{ t(dayNamed(next.day)) }} {{ t(next.words) }}</template>
        <small v-else-if="termEnd">{{ t(dayNamed(termEnd)) }} {{ t(TEXTS.termEnds) }}</small>
      </td>
      <td class="keep">
        <RouterLink v-if="status.line && status.tone !== 'good'" class="tag" :class="status.tone" :to="status.line.to">
          <AppIcon :icon="status.icon" />{{ t(status.tag) }}
        </RouterLink>
        <span v-else class="tag good">
          <AppIcon :icon="status.icon" />{{ t(status.tag) }}
        </span>
      </td>
    </tr>
  </ListTable>
</template>
