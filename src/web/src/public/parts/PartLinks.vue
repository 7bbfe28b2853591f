<script setup lang="ts">
/** Links to the sections of a poll's public page. */
import {
  CalendarDays,
  ChartNoAxesColumn,
  ChevronRight,
  ClipboardList,
  Download,
  House,
  Image,
  ListChecks,
  Mail,
  Megaphone,
} from 'lucide';
import {
  MessageSquareText,
  ScrollText,
  SearchCheck,
  ShieldCheck,
  SquarePen,
  UserPlus,
  Users,
  Vote,
  type IconNode,
} from 'lucide';
import { said, type Said } from '../../audit/said.ts';
import { people } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { namePart } from '../part-name.ts';
import { linkTo, place } from '../place.ts';
import type { Poll } from '../poll.ts';
import type { Part } from '../states.ts';
import { W } from '../words.ts';

const { poll } = defineProps<{ poll: Poll; parts: readonly Part[] }>();

const ICONS: Readonly<Record<Part, IconNode>> = {
  items: ClipboardList,
  result: ShieldCheck,
  picture: Image,
  participants: ListChecks,
  turnout: ChartNoAxesColumn,
  vote: Vote,
  request: Mail,
  check: SearchCheck,
  roll: House,
  claims: SquarePen,
  nominate: UserPlus,
  candidates: Users,
  notices: Megaphone,
  objections: MessageSquareText,
  calendar: CalendarDays,
  log: ScrollText,
  files: Download,
};

function describeCount(part: Part): Said | undefined {
  if (part === 'items') return said(`${poll.items.length} 项`, `${poll.items.length}`);
  const candidates =
    poll.items.flatMap((item) => (item.type === 'committee' ? item.candidates : [])).length - poll.struck.length;
  return part === 'candidates' && candidates > 0 ? people(candidates) : undefined;
}

const describeLink = (part: Part): { name: Said; amount: Said | undefined } => ({
  name: part === 'result' ? W.allFigures : namePart(part, poll),
  amount: describeCount(part),
});
</script>

<template>
  <a
    v-for="{ part, name, amount } in parts.map((part) => ({ part, ...describeLink(part) }))"
    :key="part"
    class="go"
    :href="linkTo(part)"
    :aria-current="part === place.part ? 'page' : undefined"
  >
    <AppIcon :icon="ICONS[part]" />
    <span class="grow">{{ say(name) }}</span>
    <span v-if="amount" class="soft small keep">{{ say(amount) }}</span>
    <AppIcon :icon="ChevronRight" />
  </a>
</template>
