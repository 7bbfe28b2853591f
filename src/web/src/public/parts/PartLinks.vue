<script setup lang="ts">
/** Links to the sections of a poll's public page. */
import {
  CalendarDays,
  ChartNoAxesColumn,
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
import { people } from '../../base/figures.ts';
import GoRow from '../../base/parts/GoRow.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { namePart } from '../part-name.ts';
import { linkTo, place } from '../place.ts';
import type { Poll } from '../poll.ts';
import type { Part } from '../states.ts';
import { W as PUBLIC_TEXTS } from '../words.ts';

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

function describeCount(part: Part): Bilingual | undefined {
  if (part === 'items') return bilingual(`${poll.items.length} 项`, `${poll.items.length}`);
  const candidates =
    poll.items.flatMap((item) => (item.type === 'committee' ? item.candidates : [])).length - poll.struck.length;
  return part === 'candidates' && candidates > 0 ? people(candidates) : undefined;
}

const describeLink = (part: Part): { name: Bilingual; amount: Bilingual | undefined } => ({
  name: part === 'result' ? PUBLIC_TEXTS.allFigures : namePart(part, poll),
  amount: describeCount(part),
});
</script>

<template>
  <GoRow
    v-for="{ part, name, amount } in parts.map((part) => ({ part, ...describeLink(part) }))"
    :key="part"
    :icon="ICONS[part]"
    :label="name"
    :href="linkTo(part)"
    :aria-current="part === place.part ? 'page' : undefined"
  >
    <span v-if="amount" class="soft small keep">{{ t(amount) }}</span>
  </GoRow>
</template>
