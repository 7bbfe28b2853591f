<script setup lang="ts">
/** Lists committee changes that need a second approver, with buttons to confirm or reject them. */
import { shallowRef } from 'vue';
import type { Form } from '../../base/form.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { describeAuthor, describeLastDay, PROPOSALS } from './proposal-words.ts';
import './term.css';
import type { Proposal } from './term.ts';

type Verb = 'confirm' | 'reject';

const { community } = defineProps<{ community: string; proposals: readonly Proposal[] }>();
const emit = defineEmits<{ decided: [] }>();
const decision = shallowRef<{ readonly proposal: Proposal; readonly verb: Verb }>();

function describeState({ until, may_confirm: mayConfirm, waits_for: role }: Proposal): Bilingual {
  if (!until) return PROPOSALS.inForce;
  if (mayConfirm) return PROPOSALS.waitsForYou;
  return role === 'chair' ? PROPOSALS.waitsForChair : PROPOSALS.waitsForSupervisor;
}

function getButtonLabel(proposal: Proposal, verb: Verb): Bilingual {
  if (verb === 'confirm') return PROPOSALS.confirm;
  return proposal.may_confirm ? PROPOSALS.reject : PROPOSALS.withdraw;
}

function describeEffect({ until, replaces_term: replacesTerm }: Proposal, verb: Verb): Bilingual {
  if (!until) return PROPOSALS.markGoes;
  if (verb === 'reject') return PROPOSALS.rejectEffect;
  return replacesTerm ? PROPOSALS.replaceEffect : PROPOSALS.confirmEffect;
}

function choose(proposal: Proposal, verb: Verb): void {
  decision.value = { proposal, verb };
}

async function submit(key: Form['key']): Promise<void> {
  if (!decision.value) return;
  const { proposal, verb } = decision.value;
  const params = { path: { community, proposal: proposal.id } };
  await api.POST(`/api/v1/communities/{community}/term-proposals/{proposal}/${verb}`, {
    params,
    headers: key([proposal.id, verb]),
  });
}

function finish(): void {
  decision.value = undefined;
  emit('decided');
}
</script>

<template>
  <section class="card warn">
    <h2>{{ t(PROPOSALS.heading) }}</h2>
    <ul class="list term-steps">
      <li v-for="proposal in proposals" :key="proposal.id">
        <div class="grow">
          <strong>{{ t(describeState(proposal)) }}</strong>
          <p class="text" lang="zh-CN">{{ proposal.text }}</p>
          <p v-if="proposal.account">{{ proposal.account }}</p>
          <p>{{ t(describeAuthor(proposal.proposed_by, dayNamed(proposal.proposed_on))) }}</p>
          <p v-if="proposal.until">{{ t(describeLastDay(dayNamed(proposal.until))) }}</p>
        </div>
        <div class="term-buttons">
          <button v-if="proposal.may_confirm" type="button" class="button main" @click="choose(proposal, 'confirm')">
            {{ t(PROPOSALS.confirm) }}
          </button>
          <button v-if="proposal.may_reject" type="button" class="button" @click="choose(proposal, 'reject')">
            {{ t(getButtonLabel(proposal, 'reject')) }}
          </button>
        </div>
      </li>
    </ul>
  </section>
  <FormDialog
    v-if="decision"
    :heading="t(getButtonLabel(decision.proposal, decision.verb))"
    :submit="submit"
    @close="decision = undefined"
    @done="finish"
  >
    <p><strong>{{ t(describeEffect(decision.proposal, decision.verb)) }}</strong></p>
    <p class="panel text" lang="zh-CN">{{ decision.proposal.text }}</p>
    <p v-if="decision.proposal.account">{{ decision.proposal.account }}</p>
    <p v-if="decision.verb === 'confirm'" class="hint">{{ t(PROPOSALS.checkFirst) }}</p>
  </FormDialog>
</template>
