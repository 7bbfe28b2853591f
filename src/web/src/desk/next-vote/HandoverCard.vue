<script setup lang="ts">
/** Lists the settings that a new poll inherits from the previous one. */
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { linkTo } from '../link.ts';
import { namesPreparatoryGroup } from './leftovers.ts';
import './next-vote.css';
import RuleChanges from './RuleChanges.vue';
import { describePreviousPoll, describeRollChanges, T } from './words.ts';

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
      <h2>{{ say(T.handover) }}</h2>
      <p>{{ say(describePreviousPoll(handover.title)) }} {{ say(T.handoverNote) }}</p>
    </header>
    <p v-if="handover.erased" class="panel warn">{{ say(T.erased) }}</p>
    <dl class="handover">
      <template v-if="handover.roll">
        <dt>{{ say(T.roll) }}</dt>
        <dd v-if="handover.roll.changed_units">
          {{ say(describeRollChanges(handover.roll.changed_units)) }}
          <RouterLink
            :to="{
              path: linkTo(`roll/versions/${handover.roll.version}`, community),
              query: { since: handover.roll.since },
            }"
            >{{
              say(T.seeChanges)
            }}</RouterLink
          >
        </dd>
        <dd v-else>{{ say(handover.roll.since ? T.rollSame : T.rollPresent) }}</dd>
      </template>
      <dt>{{ say(T.rules) }}</dt>
      <dd><RuleChanges :rules="handover.rules" /></dd>
      <template v-if="handover.contact">
        <dt>{{ say(T.contact) }}</dt>
        <dd lang="zh-CN">{{ handover.contact.name }} {{ handover.contact.phone }} · {{ handover.contact.place }}</dd>
      </template>
      <template v-if="handover.contact?.boxes?.length">
        <dt>{{ say(T.boxes) }}</dt>
        <dd lang="zh-CN">{{ joinNames(handover.contact.boxes) }}</dd>
      </template>
      <template v-if="handover.notice_places.length > 0 && !isPartial">
        <dt>{{ say(T.places) }}</dt>
        <dd lang="zh-CN">{{ joinNames(handover.notice_places) }}</dd>
      </template>
      <template v-if="handover.staff.length > 0">
        <dt>{{ say(T.staff) }}</dt>
        <dd lang="zh-CN">{{ joinNames(handover.staff.map(({ name }) => name)) }}</dd>
      </template>
      <template v-if="handover.trustees">
        <dt>{{ say(T.trustees) }}</dt>
        <dd
          ><span lang="zh-CN">{{ joinNames(handover.trustees.names) }}</span>{{ ' '
          }}<small>{{ say(T.trusteesNote) }}</small></dd
        >
      </template>
    </dl>
    <p v-if="convener && namesPreparatoryGroup({ convener, contact: handover.contact })" class="panel warn">{{
      say(T.staleHandover)
    }}</p>
  </section>
</template>
