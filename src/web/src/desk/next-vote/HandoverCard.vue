<script setup lang="ts">
/** Lists the settings that a new poll inherits from the previous one. */
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { namesPreparatoryGroup } from './leftovers.ts';
import './next-vote.css';
import RuleChanges from './RuleChanges.vue';
import { describePreviousPoll, describeRollChanges, TEXTS } from './words.ts';

defineProps<{
  community: string;
  handover: Schema<'Handover'>;
  /** The convener of the new poll, if one has been chosen. */
  convener?: string;
  /** Whether the poll covers only part of the community, in which case it has its own posting locations. */
  isPartial?: boolean;
}>();
const joinNames = (names: readonly string[]): string => [...new Set(names)].join('、');
</script>

<template>
  <section class="card">
    <header>
      <h2>{{ t(TEXTS.handover) }}</h2>
      <p>{{ t(describePreviousPoll(handover.title)) }} {{ t(TEXTS.handoverNote) }}</p>
    </header>
    <p v-if="handover.erased" class="panel warn">{{ t(TEXTS.erased) }}</p>
    <dl class="handover">
      <template v-if="handover.roll">
        <dt>{{ t(TEXTS.roll) }}</dt>
        <dd v-if="handover.roll.changed_units">
          {{ t(describeRollChanges(handover.roll.changed_units)) }}
          <RouterLink
            :to="{
              path: linkTo(`roll/versions/${handover.roll.version}`, community),
              query: { since: handover.roll.since },
            }"
          >
            {{ t(TEXTS.seeChanges) }}
          </RouterLink>
        </dd>
        <dd v-else>{{ t(handover.roll.since ? TEXTS.rollSame : TEXTS.rollPresent) }}</dd>
      </template>
      <dt>{{ t(TEXTS.rules) }}</dt>
      <dd><RuleChanges :rules="handover.rules" /></dd>
      <template v-if="handover.contact">
        <dt>{{ t(TEXTS.contact) }}</dt>
        <dd lang="zh-CN">{{ handover.contact.name }} {{ handover.contact.phone }} · {{ handover.contact.place }}</dd>
      </template>
      <template v-if="handover.contact?.boxes?.length">
        <dt>{{ t(TEXTS.boxes) }}</dt>
        <dd lang="zh-CN">{{ joinNames(handover.contact.boxes) }}</dd>
      </template>
      <template v-if="handover.notice_places.length > 0 && !isPartial">
        <dt>{{ t(TEXTS.places) }}</dt>
        <dd lang="zh-CN">{{ joinNames(handover.notice_places) }}</dd>
      </template>
      <template v-if="handover.staff.length > 0">
        <dt>{{ t(TEXTS.staff) }}</dt>
        <dd lang="zh-CN">{{ joinNames(handover.staff.map(({ name }) => name)) }}</dd>
      </template>
      <template v-if="handover.trustees">
        <dt>{{ t(TEXTS.trustees) }}</dt>
        <dd>
          <span lang="zh-CN">{{ joinNames(handover.trustees.names) }}</span>
          {{ ' ' }}
          <small>{{ t(TEXTS.trusteesNote) }}</small>
        </dd>
      </template>
    </dl>
    <p v-if="convener && namesPreparatoryGroup({ convener, contact: handover.contact })" class="panel warn">
      {{ t(TEXTS.staleHandover) }}
    </p>
  </section>
</template>
